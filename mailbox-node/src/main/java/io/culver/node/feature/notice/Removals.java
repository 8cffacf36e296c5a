package io.culver.node.feature.notice;

import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.Change;
import io.culver.mailbox.domain.DiscardedMail;
import io.culver.mailbox.owner.LogReceiver;
import io.culver.model.AccountId;
import io.culver.model.Actor;
import io.culver.model.LoginName;
import io.culver.model.MailboxId;
import io.culver.model.MailboxName;
import io.culver.model.Origin;
import io.culver.model.UidSet;
import io.culver.model.login.ProgramName;
import io.culver.node.feature.past.history.PastLimits;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;

/**
 * Counts the messages that mail programs remove at this node, to find the few accounts whose
 * timeline is worth reading. It may count too many, as only the timeline decides what is lost.
 * Reads nothing. Thread-safe.
 */
final class Removals implements LogReceiver {
    /** An account is examined once its devices have paused for this long. */
    static final Duration QUIET = Duration.ofMinutes(1);

    /** Or after this time, if a device never pauses. */
    static final Duration LONGEST_WAIT = Duration.ofMinutes(15);

    /** Accounts with removals in the last minutes: about 300 octets each. */
    static final int ACCOUNTS = 100_000;

    /**
     * The removals of an account.
     *
     * @param byPop3 how many of the messages POP3 has deleted
     * @param actor who made the latest one, with this {@code login}
     */
    record Count(
            long messages,
            long byPop3,
            Instant first,
            Instant last,
            Actor actor,
            Optional<LoginName> login) {
        private Count plus(Count next) {
            return new Count(
                    messages + next.messages,
                    byPop3 + next.byPop3,
                    first,
                    next.last,
                    next.actor,
                    next.login);
        }
    }

    private final Map<AccountId, Count> counts = new ConcurrentHashMap<>();
    private final int large;

    Removals(int large) {
        this.large = large;
    }

    @Override
    public Ended beforeCommit(AccountId account, List<Decided> entries) {
        for (Decided it : entries) {
            long messages =
                    it.origin() instanceof Origin.Login && it.before().wantsLossNotices()
                            ? removed(it.before(), it.change(), it.downloaded())
                            : 0;
            if (messages > 0) {
                Instant time = it.entry().time().truncatedTo(ChronoUnit.MILLIS);
                long byPop3 = isPop3(it.origin()) ? messages : 0;
                add(
                        account,
                        new Count(messages, byPop3, time, time, it.entry().actor(), it.login()));
            }
        }
        return (_, _) -> {};
    }

    void add(AccountId account, Count more) {
        if (counts.size() < ACCOUNTS || counts.containsKey(account)) {
            counts.merge(account, more, Count::plus);
        }
    }

    static boolean isPop3(Origin origin) {
        return origin instanceof Origin.Login it && it.client().program().equals(ProgramName.POP3);
    }

    /**
     * Emptying Trash or Junk and filing mail are frequent, and must not count. Nor do help desks,
     * which delete what they have fetched.
     */
    private static long removed(AccountState before, Change change, UidSet downloaded) {
        return switch (change) {
            case Change.MessagesExpunged it when isKept(before, it.mailbox()) ->
                    it.uids().minus(downloaded).size();
            case Change.MessagesMoved it
                    when isKept(before, it.source()) && !isKept(before, it.target()) ->
                    it.sourceUids().minus(downloaded).size();
            case Change.MailboxDeleted it when isKept(before, it.mailbox()) ->
                    before.requireMailbox(it.mailbox()).messages().count();
            case Change.MailboxesRenamed it when DiscardedMail.isInTrash(before, it.to()) ->
                    inTree(before, it.from());
            case Change.InboxEmptied it -> it.uids().size();
            default -> 0;
        };
    }

    private static boolean isKept(AccountState state, MailboxId mailbox) {
        return DiscardedMail.kindOf(state, state.requireMailbox(mailbox)).isEmpty();
    }

    private static long inTree(AccountState state, MailboxName root) {
        return state.mailboxes().stream()
                .filter(it -> it.name().equals(root) || it.name().isBelow(root))
                .mapToLong(it -> it.messages().count())
                .sum();
    }

    /** Passes on each account that may have a large loss, and forgets it. */
    void forEachDue(Instant now, BiConsumer<AccountId, Count> action) {
        counts.forEach((account, it) -> {
            if (hasEnded(it, now) && counts.remove(account, it) && it.messages >= large) {
                action.accept(account, it);
            }
        });
    }

    private boolean hasEnded(Count it, Instant now) {
        return it.messages >= large
                ? isFurther(it.last, QUIET, now) || isFurther(it.first, LONGEST_WAIT, now)
                : isFurther(it.last, PastLimits.LOSS_PAUSE, now);
    }

    /** In either direction, as the clock may have been set back. */
    private static boolean isFurther(Instant time, Duration distance, Instant now) {
        return Duration.between(time, now).abs().compareTo(distance) > 0;
    }
}
