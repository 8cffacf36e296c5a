package io.culver.http.web;

import io.culver.node.frame.grpc.OperationsClient;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/** The way to the mailbox nodes. */
public interface Backend {
    /** Runs operations for the client of a request, with its token if it has one. */
    OperationsClient client(Request request, Optional<String> token);

    /**
     * How long the certificates of this process last: that for {@code clients}, and that for other
     * {@code nodes}.
     */
    default Map<String, Duration> certificates() {
        return Map.of();
    }

    /** How many certificates of this process cannot be read, or are not valid yet. */
    default long unusableCertificates() {
        return 0;
    }
}
