package io.culver.node.feature.bucket.access;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.model.Octets;
import io.culver.storage.bucket.Bucket;
import io.culver.storage.bucket.BucketPolicy;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Counts and times the requests to a bucket. */
final class MeteredBucket implements Bucket {
    private final Bucket bucket;
    private final String role;
    private final MeterRegistry meters;

    MeteredBucket(Bucket bucket, boolean isFirst, MeterRegistry meters) {
        this.bucket = bucket;
        this.role = isFirst ? "first" : "second";
        this.meters = meters;
    }

    @Override
    public String name() {
        return bucket.name();
    }

    @Override
    public void put(String object, List<Octets> pieces) {
        run("put", () -> bucket.put(object, pieces));
    }

    @Override
    public Optional<Download> get(String object, long offset, int length) {
        return call("get", () -> bucket.get(object, offset, length));
    }

    /** Not timed: the visitor works meanwhile. */
    @Override
    public void list(String prefix, Consumer<Listed> visitor) {
        bucket.list(prefix, visitor);
    }

    @Override
    public void delete(String object) {
        run("delete", () -> bucket.delete(object));
    }

    @Override
    public BucketPolicy policy() {
        return bucket.policy();
    }

    private void run(String method, Runnable request) {
        call(
                method,
                () -> {
                    request.run();
                    return true;
                });
    }

    @CanIgnoreReturnValue
    private <T> T call(String method, Supplier<T> request) {
        Timer.Sample sample = Timer.start(meters);
        String result = "failed";
        try {
            T response = request.get();
            result = "ok";
            return response;
        } finally {
            sample.stop(
                    meters.timer(
                            "culver_objects_request_seconds",
                            "bucket",
                            role,
                            "method",
                            method,
                            "result",
                            result));
        }
    }

    @Override
    public void close() {
        bucket.close();
    }
}
