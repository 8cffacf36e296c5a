package io.culver.storage.bucket.s3;

import java.net.URI;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.X509TrustManager;

/**
 * How to reach a bucket.
 *
 * @param isPathStyle whether the bucket's name is in the path instead of the host name
 * @param authorities the certificates that are trusted; absent: those of the JDK
 */
public record S3Config(
        URI endpoint,
        String region,
        String bucket,
        boolean isPathStyle,
        S3Credentials credentials,
        Optional<X509TrustManager> authorities) {
    public S3Config {
        requireUrl("endpoint", endpoint);
        if (!bucket.matches("[A-Za-z0-9][A-Za-z0-9._-]{1,254}")) {
            throw new IllegalArgumentException(
                    "bucket must be a bucket's name, not '" + bucket + "'");
        }
        if (!region.matches("[A-Za-z0-9_-]{1,63}")) {
            throw new IllegalArgumentException(
                    "region must be a name such as us-east-1, not '" + region + "'");
        }
    }

    static void requireUrl(String key, URI url) {
        if (!List.of("http", "https").contains(String.valueOf(url.getScheme()))
                || url.getHost() == null
                || url.getUserInfo() != null) {
            throw new IllegalArgumentException(
                    key + " must be a URL without a user, such as https://s3.example.org");
        }
    }
}
