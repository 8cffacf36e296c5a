package io.culver.storage.bucket.s3;

import io.culver.storage.bucket.BucketFault;
import io.culver.storage.bucket.BucketPolicy;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import software.amazon.awssdk.services.s3.model.ExpirationStatus;
import software.amazon.awssdk.services.s3.model.LifecycleExpiration;
import software.amazon.awssdk.services.s3.model.LifecycleRule;

/** Judges the rules of a bucket. Their filters are ignored: all objects in it are Culver's. */
final class LifecycleRules {
    /** Storage classes whose objects can be read at once. */
    private static final Set<String> READABLE =
            Set.of("STANDARD", "STANDARD_IA", "ONEZONE_IA", "GLACIER_IR", "INTELLIGENT_TIERING");

    /**
     * Those whose objects must be restored first. Ceph's operators invent further names for
     * ordinary pools.
     */
    private static final Set<String> ARCHIVES =
            Set.of(
                    "GLACIER",
                    "DEEP_ARCHIVE",
                    "ARCHIVE",
                    "COLDARCHIVE",
                    "DEEPCOLDARCHIVE",
                    "ACCELERATED");

    private LifecycleRules() {}

    /** Each argument is empty if the server has refused to say. */
    static BucketPolicy policy(Optional<List<LifecycleRule>> rules, Optional<Boolean> hasVersions) {
        List<LifecycleRule> enabled =
                rules.orElse(List.of()).stream()
                        .filter(it -> it.status() != ExpirationStatus.DISABLED)
                        .toList();
        List<String> classes = enabled.stream().flatMap(LifecycleRules::storageClasses).toList();
        Optional<BucketFault> fault = Optional.empty();
        if (enabled.stream().anyMatch(LifecycleRules::mayDelete)) {
            fault = Optional.of(BucketFault.EXPIRY);
        } else if (classes.stream().anyMatch(ARCHIVES::contains)) {
            fault = Optional.of(BucketFault.ARCHIVED);
        }
        return new BucketPolicy(
                fault,
                hasVersions.orElse(false)
                        && enabled.stream()
                                .allMatch(it -> it.noncurrentVersionExpiration() == null),
                rules.isPresent() && hasVersions.isPresent(),
                classes.stream().anyMatch(it -> !READABLE.contains(it) && !ARCHIVES.contains(it)));
    }

    /**
     * The SDK skips elements that it does not know, such as Google's {@code Action}. So a rule that
     * seems to do nothing may delete.
     */
    private static boolean mayDelete(LifecycleRule rule) {
        LifecycleExpiration expiration = rule.expiration();
        if (expiration != null) {
            return expiration.date() != null
                    || Objects.requireNonNullElse(expiration.days(), 0) > 0
                    || expiration.expiredObjectDeleteMarker() == null;
        }
        return rule.transitions().isEmpty()
                && rule.noncurrentVersionTransitions().isEmpty()
                && rule.noncurrentVersionExpiration() == null
                && rule.abortIncompleteMultipartUpload() == null;
    }

    private static Stream<String> storageClasses(LifecycleRule rule) {
        return rule.transitions().stream()
                .map(it -> String.valueOf(it.storageClassAsString()).toUpperCase(Locale.ROOT));
    }
}
