package io.culver.node.feature.bucket;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.model.Octets;
import io.culver.storage.bucket.Bucket;
import io.culver.storage.bucket.BucketException;
import io.culver.storage.bucket.BucketFault;
import io.culver.storage.bucket.BucketPolicy;
import io.culver.testkit.bucket.FakeObjects;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** {@link FakeObjects} as a bucket, without a network. */
public record FakeBucket(String name, FakeObjects objects) implements Bucket {
    private interface Request<T> {
        T send() throws FakeObjects.Refusal;
    }

    @CanIgnoreReturnValue
    private <T> T call(Request<T> request) {
        try {
            return request.send();
        } catch (FakeObjects.Refusal e) {
            throw new BucketException(this, BucketFault.AWAY, String.valueOf(e.getMessage()));
        }
    }

    @Override
    public void put(String object, List<Octets> pieces) {
        ByteBuffer all = ByteBuffer.allocate(pieces.stream().mapToInt(Octets::size).sum());
        pieces.forEach(it -> all.put(it.shared()));
        call(() -> {
            objects.put(object, Octets.wrap(all.array()));
            return true;
        });
    }

    @Override
    public Optional<Download> get(String object, long offset, int length) {
        return call(() -> objects.get(object, offset, length))
                .map(it -> new Download(it.octets(), it.modified(), it.time(), it.expires()));
    }

    @Override
    public void list(String prefix, Consumer<Listed> visitor) {
        call(() -> objects.list(prefix))
                .forEach((object, size) -> visitor.accept(new Listed(object, size)));
    }

    @Override
    public void delete(String object) {
        call(() -> {
            objects.delete(object);
            return true;
        });
    }

    @Override
    public BucketPolicy policy() {
        return BucketPolicy.NONE;
    }

    @Override
    public void close() {}
}
