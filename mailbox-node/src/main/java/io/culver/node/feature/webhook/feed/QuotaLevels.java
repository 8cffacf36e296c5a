package io.culver.node.feature.webhook.feed;

import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.Change;
import io.culver.model.Quota;
import io.culver.model.QuotaLimits;
import io.culver.model.QuotaResource;
import io.culver.node.feature.webhook.feed.AccountEvent.NearlyFull;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Finds the changes with which an account becomes nearly full. */
record QuotaLevels(QuotaLimits standard) {
    private static final List<QuotaResource> WATCHED =
            List.of(QuotaResource.STORAGE, QuotaResource.MESSAGE);

    /**
     * The resources that are nearly used up after a change, and were not before.
     *
     * @param after is not called for a change that cannot have this effect
     */
    List<NearlyFull> reachedBy(AccountState before, Change change, Supplier<AccountState> after) {
        boolean grows = !change.contents().isEmpty() || change instanceof Change.MessagesCopied;
        if (change.isOfForward() || (!grows && !(change instanceof Change.QuotaChanged))) {
            return List.of();
        }
        Quota earlier = before.quota(standard);
        if (grows && WATCHED.stream().allMatch(it -> earlier.limits().of(it).isEmpty())) {
            return List.of();
        }
        Quota later = after.get().quota(standard);
        return WATCHED.stream()
                .filter(it -> nearlyFull(earlier, it).isEmpty())
                .flatMap(it -> nearlyFull(later, it).stream())
                .toList();
    }

    private static Optional<NearlyFull> nearlyFull(Quota quota, QuotaResource resource) {
        long used = quota.usage().getOrDefault(resource, 0L);
        return quota.limits()
                .of(resource)
                .filter(limit ->
                        used > 0
                                && 100.0 * used >= (double) limit * EventLimits.NEARLY_FULL_PERCENT)
                .map(limit -> new NearlyFull(resource, used, limit));
    }
}
