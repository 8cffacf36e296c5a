package io.culver.storage.bucket.s3;

import java.net.URI;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * With what requests are signed. Nothing else is consulted: no profile, variable or metadata
 * service.
 */
public sealed interface S3Credentials {
    /**
     * Each is asked for each request, so that it can be replaced.
     *
     * @param sessionToken of keys that expire
     */
    record Keys(
            Supplier<String> accessKey,
            Supplier<String> secretKey,
            Optional<Supplier<String>> sessionToken)
            implements S3Credentials {}

    /**
     * Keys that a security token service gives for a token, such as that of a Kubernetes service
     * account. They are renewed before they expire.
     *
     * @param role its ARN
     * @param tokenFile read for each renewal
     */
    record WebIdentity(URI endpoint, String role, Path tokenFile) implements S3Credentials {
        public WebIdentity {
            S3Config.requireUrl("sts-endpoint", endpoint);
        }
    }
}
