package io.culver.storage.bucket.s3;

import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.X509TrustManager;

/**
 * How to reach a bucket. Nothing else is consulted: no profile, variable or metadata service.
 *
 * @param isPathStyle whether the bucket's name is in the path instead of the host name
 * @param accessKey asked for each request, so that it can be replaced
 * @param secretKey likewise
 * @param authorities the certificates that are trusted; absent: those of the JDK
 */
public record S3Config(
        URI endpoint,
        String region,
        String bucket,
        boolean isPathStyle,
        Supplier<String> accessKey,
        Supplier<String> secretKey,
        Optional<X509TrustManager> authorities) {
    public S3Config {
        if (!List.of("http", "https").contains(String.valueOf(endpoint.getScheme()))
                || endpoint.getHost() == null
                || endpoint.getUserInfo() != null) {
            throw new IllegalArgumentException(
                    "endpoint must be a URL without a user, such as https://s3.example.org");
        }
        if (!bucket.matches("[A-Za-z0-9][A-Za-z0-9._-]{1,254}")) {
            throw new IllegalArgumentException(
                    "bucket must be a bucket's name, not '" + bucket + "'");
        }
        if (!region.matches("[A-Za-z0-9_-]{1,63}")) {
            throw new IllegalArgumentException(
                    "region must be a name such as us-east-1, not '" + region + "'");
        }
    }
}
