package io.culver.mailbox.domain;

import io.culver.model.EmailId;
import io.culver.model.Life;
import io.culver.model.MailboxId;
import io.culver.model.ModSeq;
import io.culver.model.Uid;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Where \Recent begins in the mailboxes of an account. Immutable. RFC 3501 §2.3.2
 *
 * @param life the first entry of the account's {@link Life} that these are for; zero for the first
 * @param first has no entry for a mailbox in which all messages are recent
 */
public record RecentMarks(ModSeq life, Map<MailboxId, Uid> first) {
    public static final RecentMarks NONE = new RecentMarks(ModSeq.ZERO, Map.of());

    private static final Uid FIRST = new Uid(1);

    public RecentMarks {
        first = Map.copyOf(first);
    }

    /** The marks with which no message of this state is recent. */
    public static RecentMarks aboveAll(AccountState state) {
        return of(state, MailboxState::uidNext);
    }

    private static RecentMarks of(AccountState state, Function<MailboxState, Uid> mark) {
        Map<MailboxId, Uid> first = new HashMap<>();
        state.mailboxes().forEach(it -> first.put(it.id(), mark.apply(it)));
        first.values().removeIf(FIRST::equals);
        List<Life> lives = state.lives().deliberate();
        return new RecentMarks(lives.isEmpty() ? ModSeq.ZERO : lives.getLast().first(), first);
    }

    /**
     * The marks for the present life of this state. Mail of an earlier life is not recent: sessions
     * may have been notified of it in the time that was lost.
     */
    public RecentMarks inLifeOf(AccountState state) {
        List<Life> lives = state.lives().deliberate();
        if (lives.isEmpty() || !lives.getLast().first().isAfter(life)) {
            return this;
        }
        return of(state, it -> afterEmailsBelow(lives.getLast().firstEmail(), it));
    }

    private static Uid afterEmailsBelow(EmailId bound, MailboxState mailbox) {
        for (Segment segment : mailbox.messages().segments().reversed()) {
            for (int row = segment.count() - 1; row >= 0; row--) {
                if (segment.email(row).value() < bound.value()) {
                    return new Uid(segment.uid(row).value() + 1);
                }
            }
        }
        return FIRST;
    }

    /** The first UID that is recent. */
    public Uid from(MailboxId mailbox) {
        return first.getOrDefault(mailbox, FIRST);
    }

    /** With no recent message below this UID. */
    public RecentMarks plus(MailboxId mailbox, Uid next) {
        return next.compareTo(from(mailbox)) > 0
                ? plus(new RecentMarks(life, Map.of(mailbox, next)))
                : this;
    }

    /** The higher mark of each mailbox, or those of the later life. */
    public RecentMarks plus(RecentMarks other) {
        if (!life.equals(other.life)) {
            return life.isAfter(other.life) ? this : other;
        }
        Map<MailboxId, Uid> both = new HashMap<>(first);
        other.first.forEach((id, uid) -> both.merge(id, uid, RecentMarks::higher));
        return new RecentMarks(life, both);
    }

    private static Uid higher(Uid one, Uid other) {
        return one.compareTo(other) < 0 ? other : one;
    }

    /** Without the mailboxes that were deleted up to this state. Their ids are not used again. */
    public RecentMarks withoutDeleted(AccountState state) {
        long next = state.counters().nextMailbox();
        Map<MailboxId, Uid> left = new HashMap<>(first);
        left.keySet().removeIf(it -> it.value() < next && state.mailbox(it).isEmpty());
        return new RecentMarks(life, left);
    }
}
