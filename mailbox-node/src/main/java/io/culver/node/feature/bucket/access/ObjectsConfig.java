package io.culver.node.feature.bucket.access;

import io.culver.model.DataSize;
import io.culver.node.feature.bucket.domain.ObjectTimes;
import io.culver.storage.bucket.Bucket;
import io.culver.storage.codec.SealingKeys;
import java.util.List;
import java.util.Optional;

/**
 * The settings of object storage.
 *
 * @param buckets one, or two that get the same parcels; closed by the caller, after the service
 * @param keys encrypt the keys of accounts
 * @param deletesRows whether the store's own copy of moved mail is deleted
 * @param isSingleCopy whether one bucket is enough for that
 * @param rate octets that a node writes and reads back in a second
 * @param large messages above this size move early
 */
public record ObjectsConfig(
        List<Bucket> buckets,
        SealingKeys keys,
        ObjectTimes times,
        boolean deletesRows,
        boolean isSingleCopy,
        DataSize rate,
        Optional<DataSize> large) {

    public ObjectsConfig {
        buckets = List.copyOf(buckets);
        if (rate.octets() == 0) {
            throw new IllegalArgumentException("mebibytes-per-second must be at least 1");
        }
    }

    /** Why rows are kept; empty if they are deleted. */
    public Optional<String> keepsRows() {
        if (!deletesRows) {
            return Optional.of("culver.objects.delete-rows is off");
        }
        return buckets.size() > 1 || isSingleCopy
                ? Optional.empty()
                : Optional.of("there is no second bucket, and culver.objects.single-copy is off");
    }

    public boolean isLarge(long octets) {
        return large.isPresent() && octets > large.get().octets();
    }
}
