package io.culver.mailbox.domain;

import io.culver.mailbox.limits.MailboxLimit;
import io.culver.model.QuotaLimits;
import io.culver.model.QuotaResource;
import java.util.function.Supplier;
import org.roaringbitmap.longlong.Roaring64NavigableMap;

/**
 * Refuses requests that would exceed the account's quota. An account's requests are decided one
 * after the other, so concurrent requests cannot exceed it together. RFC 9208 §4.3.1
 */
final class QuotaCheck {
    private final AccountState state;
    private final Supplier<QuotaLimits> standard;

    QuotaCheck(AccountState state, Supplier<QuotaLimits> standard) {
        this.state = state;
        this.standard = standard;
    }

    /** Refuses with {@code OVER_QUOTA} if there is no room for these messages. */
    void requireMessages(long count, long octets) {
        require(QuotaResource.MESSAGE, count);
        require(QuotaResource.STORAGE, octets);
    }

    /** Whether these messages fit into a multiple of the quota. */
    boolean hasRoom(long count, long octets, int times) {
        return Math.ceilDiv(held(QuotaResource.MESSAGE) + count, times)
                        <= limit(QuotaResource.MESSAGE)
                && Math.ceilDiv(held(QuotaResource.STORAGE) + octets, times)
                        <= limit(QuotaResource.STORAGE);
    }

    /**
     * As {@link #requireMessages}, for copies in the trash: programs that delete by COPY and
     * EXPUNGE need them to make room. They may fill the account to twice its quota; or, if the
     * quota is lower than what the account has without any copies, to twice that. Copies store no
     * new content.
     */
    void requireCopiesInTrash(long count, long octets) {
        Usage allowed = new Usage(limit(QuotaResource.MESSAGE), limit(QuotaResource.STORAGE));
        Usage after =
                new Usage(
                        held(QuotaResource.MESSAGE) + count, held(QuotaResource.STORAGE) + octets);
        if (!after.isAtMostTwice(allowed) && !after.isAtMostTwice(allowed.max(withoutCopies()))) {
            throw MailboxLimit.QUOTA.refusal();
        }
    }

    /** The usage if each content counted once. Visits all messages. */
    private Usage withoutCopies() {
        var contents = new Roaring64NavigableMap();
        long octets = 0;
        for (MailboxState mailbox : state.mailboxes()) {
            for (Segment segment : mailbox.messages().segments()) {
                for (int row = 0; row < segment.count(); row++) {
                    long email = segment.contents().emails[row];
                    if (!contents.contains(email)) {
                        contents.addLong(email);
                        octets += segment.contents().sizes[row];
                    }
                }
            }
        }
        return new Usage(contents.getLongCardinality(), octets);
    }

    /** Refuses with {@code OVER_QUOTA} if there is no room for more mailboxes. */
    void requireMailboxes(int count) {
        require(QuotaResource.MAILBOX, count);
    }

    private void require(QuotaResource resource, long more) {
        if (more > 0 && more > limit(resource) - held(resource)) {
            throw MailboxLimit.QUOTA.refusal();
        }
    }

    private long held(QuotaResource resource) {
        return state.quota(QuotaLimits.NONE).usage().getOrDefault(resource, 0L);
    }

    private long limit(QuotaResource resource) {
        return AccountState.limits(standard.get(), state.quotaSettings())
                .of(resource)
                .orElse(Long.MAX_VALUE);
    }
}
