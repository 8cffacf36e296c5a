package io.culver.node.notice;

import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.Change;
import io.culver.mailbox.domain.DiscardedMail;
import io.culver.mailbox.owner.LogReceiver;
import io.culver.model.AccountId;
import io.culver.model.Flag;
import io.culver.model.Flags;
import io.culver.model.MailboxId;
import io.culver.model.Origin;
import io.culver.node.past.history.PastLimits;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;

/**
 * Counts the messages that mail programs discard at this node, to find the few accounts whose
 * timeline is worth reading. Reads nothing. Thread-safe.
 */
final class Removals implements LogReceiver {
    /** A loss is reported once its device has paused for this long. */
    static final Duration QUIET = Duration.ofMinutes(1);

    /** Accounts with removals in the last minutes: about 150 octets each. */
    private static final int ACCOUNTS = 100_000;

    private record Count(long messages, Instant first, Instant last) {}

    private final Map<AccountId, Count> counts = new ConcurrentHashMap<>();
    private final int large;

    Removals(int large) {
        this.large = large;
    }

    @Override
    public Ended beforeCommit(AccountId account, List<Decided> entries) {
        for (Decided it : entries) {
            long messages = it.origin() instanceof Origin.Login ? discarded(it) : 0;
            if (messages > 0 && (counts.size() < ACCOUNTS || counts.containsKey(account))) {
                Instant time = it.entry().time().truncatedTo(ChronoUnit.MILLIS);
                counts.merge(
                        account,
                        new Count(messages, time, time),
                        (known, _) -> new Count(known.messages + messages, known.first, time));
            }
        }
        return (_, _) -> {};
    }

    /** Counts marking and not expunging, so mail that POP3 has fetched is no loss. */
    private static long discarded(Decided entry) {
        AccountState before = entry.before();
        return switch (entry.change()) {
            case Change.FlagsChanged it
                    when it.change().applyTo(Flags.NONE).contains(Flag.DELETED)
                            && !isDiscarded(before, it.mailbox()) ->
                    it.changed().size();
            case Change.MessagesMoved it when isDiscarded(before, it.target()) ->
                    it.sourceUids().size();
            case Change.MailboxDeleted it -> before.requireMailbox(it.mailbox()).messages().count();
            case Change.MailboxesRenamed it
                    when DiscardedMail.kindOf(before, it.to()).isPresent() ->
                    before.messageCount();
            default -> 0;
        };
    }

    private static boolean isDiscarded(AccountState state, MailboxId mailbox) {
        return DiscardedMail.kindOf(state, state.requireMailbox(mailbox)).isPresent();
    }

    /**
     * Passes on each account that may have a large loss, with the time of its beginning, and
     * forgets it.
     */
    void forEachDue(Instant now, BiConsumer<AccountId, Instant> action) {
        counts.forEach((account, it) -> {
            boolean isLarge = it.messages >= large;
            if (now.isAfter(it.last.plus(isLarge ? QUIET : PastLimits.LOSS_PAUSE))
                    && counts.remove(account, it)
                    && isLarge) {
                action.accept(account, it.first);
            }
        });
    }
}
