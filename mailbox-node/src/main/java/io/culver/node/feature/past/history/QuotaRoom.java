package io.culver.node.feature.past.history;

import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.NewMessage;
import io.culver.mailbox.limits.MailboxLimit;
import io.culver.mailbox.limits.MailboxLimits;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MailboxName;
import io.culver.model.QuotaLimits;
import io.culver.model.QuotaResource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Adds up what is to come back, and compares it with the quota before anything is changed. */
final class QuotaRoom {
    private final AccountState now;
    private final Set<MailboxName> mailboxes = new HashSet<>();
    private long messages;
    private long octets;

    QuotaRoom(AccountState now) {
        this.now = now;
    }

    /** Counts the mailbox and its parents, as far as they do not exist. */
    void addMailbox(MailboxName name) {
        for (var it = Optional.of(name); it.isPresent(); it = it.get().parent()) {
            if (now.mailbox(it.get()).isEmpty()) {
                mailboxes.add(it.get());
            }
        }
    }

    /** Returns the number of these messages. */
    long add(Stream<NewMessage> more) {
        var sizes = more.mapToLong(it -> it.size().octets()).summaryStatistics();
        messages += sizes.getCount();
        octets += sizes.getSum();
        return sizes.getCount();
    }

    /**
     * What does not fit. Fails with {@code OVER_QUOTA} instead, unless the run is a preview; and
     * with {@code LIMIT} for too many mailboxes.
     */
    List<Recovered.Shortage> check(QuotaLimits limits, RecoveryRun run) {
        if (mailboxes.size() > MailboxLimits.MAILBOXES - now.mailboxCount()) {
            throw MailboxLimit.MAILBOXES.refusal();
        }
        Map<QuotaResource, Long> usage = now.quota(limits).usage();
        List<Recovered.Shortage> shortages = new ArrayList<>();
        for (QuotaResource it : QuotaResource.values()) {
            long free =
                    Math.max(0, limits.of(it).orElse(Long.MAX_VALUE) - usage.getOrDefault(it, 0L));
            if (needed(it) > free) {
                shortages.add(new Recovered.Shortage(it, needed(it), free));
            }
        }
        if (!shortages.isEmpty() && !run.isPreview()) {
            throw refusal(shortages.getFirst());
        }
        return shortages;
    }

    private long needed(QuotaResource resource) {
        return switch (resource) {
            case STORAGE -> octets;
            case MESSAGE -> messages;
            case MAILBOX -> mailboxes.size();
        };
    }

    private static MailException refusal(Recovered.Shortage it) {
        String unit =
                switch (it.resource()) {
                    case STORAGE -> "bytes";
                    case MESSAGE -> "messages";
                    case MAILBOX -> "mailboxes";
                };
        return new MailException(
                MailError.OVER_QUOTA,
                "The quota has room for %s more %s, and %s would come back. Nothing was changed"
                        .formatted(it.free(), unit, it.needed()));
    }
}
