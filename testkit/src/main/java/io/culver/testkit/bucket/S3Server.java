package io.culver.testkit.bucket;

import java.net.URI;
import java.util.Map;

/** An S3 server on loopback with one bucket. */
public interface S3Server extends AutoCloseable {
    String BUCKET = "mail";
    String REGION = "us-east-1";
    String ACCESS_KEY = "culver";
    String SECRET_KEY = "correct-horse";

    URI endpoint();

    /**
     * The configuration keys by which Culver reaches it.
     *
     * @param prefix such as {@code culver.objects}
     */
    default Map<String, Object> settings(String prefix) {
        return Map.of(
                prefix + ".endpoint",
                endpoint().toString(),
                prefix + ".bucket",
                BUCKET,
                prefix + ".access-key",
                ACCESS_KEY,
                prefix + ".secret-key",
                SECRET_KEY);
    }

    @Override
    void close();
}
