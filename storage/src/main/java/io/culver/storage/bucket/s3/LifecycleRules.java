package io.culver.storage.bucket.s3;

import io.culver.storage.bucket.BucketFault;
import io.culver.storage.bucket.BucketPolicy;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import software.amazon.awssdk.services.s3.model.ExpirationStatus;
import software.amazon.awssdk.services.s3.model.LifecycleExpiration;
import software.amazon.awssdk.services.s3.model.LifecycleRule;

/** Judges the rules of a bucket. Their filters are ignored: all objects in it are Culver's. */
final class LifecycleRules {
    /** Storage classes whose objects can be read at once. */
    private static final Set<String> READABLE =
            Set.of("STANDARD", "STANDARD_IA", "ONEZONE_IA", "GLACIER_IR", "INTELLIGENT_TIERING");

    private LifecycleRules() {}

    /** Each argument is empty if the server has refused to say. */
    static BucketPolicy policy(Optional<List<LifecycleRule>> rules, Optional<Boolean> hasVersions) {
        List<LifecycleRule> enabled =
                rules.orElse(List.of()).stream()
                        .filter(it -> it.status() != ExpirationStatus.DISABLED)
                        .toList();
        return new BucketPolicy(
                enabled.stream().flatMap(it -> fault(it).stream()).min(Comparator.naturalOrder()),
                hasVersions.orElse(false)
                        && enabled.stream()
                                .allMatch(it -> it.noncurrentVersionExpiration() == null),
                rules.isPresent() && hasVersions.isPresent());
    }

    private static Optional<BucketFault> fault(LifecycleRule rule) {
        LifecycleExpiration expiration = rule.expiration();
        if (expiration != null
                && (expiration.date() != null
                        || Objects.requireNonNullElse(expiration.days(), 0) > 0)) {
            return Optional.of(BucketFault.EXPIRY);
        }
        return rule.transitions().stream()
                        .allMatch(
                                it -> READABLE.contains(String.valueOf(it.storageClassAsString())))
                ? Optional.empty()
                : Optional.of(BucketFault.ARCHIVED);
    }
}
