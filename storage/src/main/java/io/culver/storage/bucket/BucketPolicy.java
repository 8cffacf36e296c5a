package io.culver.storage.bucket;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What a server says that it does to the objects of a bucket by itself.
 *
 * @param fault a rule that deletes or archives them
 * @param keepsVersions whether it keeps deleted objects for ever
 * @param isKnown false if the key may not ask
 * @param hasUnknownClass whether a rule moves objects to a storage class that Culver does not know
 */
public record BucketPolicy(
        Optional<BucketFault> fault,
        boolean keepsVersions,
        boolean isKnown,
        boolean hasUnknownClass) {
    public static final BucketPolicy NONE = new BucketPolicy(Optional.empty(), false, true, false);

    /**
     * What operators should know, though the bucket can be used. Each follows the bucket's name.
     */
    public List<String> warnings() {
        List<String> all = new ArrayList<>();
        if (keepsVersions) {
            all.add(
                    "keeps versions, so deleted mail frees no room: add a rule that deletes former versions");
        }
        if (!isKnown) {
            all.add(
                    "does not say whether it has rules or versions: check that yourself, or let the key ask");
        }
        if (hasUnknownClass) {
            all.add(
                    "moves objects to a storage class that Culver does not know: make sure that they can be read at once there");
        }
        return all;
    }
}
