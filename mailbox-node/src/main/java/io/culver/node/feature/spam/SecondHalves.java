package io.culver.node.feature.spam;

import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.Change;
import io.culver.mailbox.domain.DiscardedMail;
import io.culver.mailbox.domain.Entry;
import io.culver.mailbox.domain.MailboxState;
import io.culver.mailbox.domain.NewMessage;
import io.culver.mailbox.domain.Segment;
import io.culver.mailbox.domain.TwinKey;
import io.culver.model.EmailId;
import io.culver.model.Flag;
import io.culver.model.Flags;
import io.culver.model.MailboxId;
import io.culver.model.Origin;
import io.culver.model.SpecialUse;
import io.culver.model.UidSet;
import io.culver.node.feature.past.history.PastLimits;
import io.culver.node.feature.past.timeline.TimelineLimits;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Picks the few entries that may complete a move by upload into Junk or out of it. It reads
 * nothing; the log then decides.
 */
final class SecondHalves {
    private SecondHalves() {}

    static boolean include(AccountState before, Entry entry, Origin origin) {
        return origin instanceof Origin.Login
                && switch (entry.change()) {
                    case Change.MessagesAppended it ->
                            DiscardedMail.kindOf(before, before.requireMailbox(it.mailbox()))
                                    .equals(Optional.of(SpecialUse.JUNK));
                    case Change.FlagsChanged it ->
                            it.change().applyTo(Flags.NONE).contains(Flag.DELETED)
                                    && haveNewTwin(
                                            before, it.mailbox(), it.changed(), entry.time());
                    case Change.MessagesExpunged it ->
                            haveNewTwin(before, it.mailbox(), it.uids(), entry.time());
                    default -> false;
                };
    }

    private static boolean haveNewTwin(
            AccountState state, MailboxId mailbox, UidSet uids, Instant time) {
        MailboxState source = state.requireMailbox(mailbox);
        Optional<SpecialUse> from = DiscardedMail.kindOf(state, source);
        Map<TwinKey, EmailId> arrived = new HashMap<>();
        for (MailboxState it : state.mailboxes()) {
            if (Verdict.between(from, DiscardedMail.kindOf(state, it)).isPresent()) {
                addSince(time.minus(PastLimits.LOSS_PAUSE).minusSeconds(1), it, arrived);
            }
        }
        return !arrived.isEmpty()
                && NewMessage.stream(source.messages().select(uids))
                        .limit(TimelineLimits.REUPLOADS)
                        .anyMatch(it -> hasTwin(it, arrived));
    }

    /** A copy has the same content, and has taught its lesson. */
    private static boolean hasTwin(NewMessage original, Map<TwinKey, EmailId> arrived) {
        return TwinKey.ofUploads(original).stream()
                .map(arrived::get)
                .anyMatch(it -> it != null && !it.equals(original.email()));
    }

    private static void addSince(
            Instant oldest, MailboxState mailbox, Map<TwinKey, EmailId> arrived) {
        for (Segment segment : mailbox.messages().segments().reversed()) {
            for (int row = segment.count() - 1; row >= 0; row--) {
                if (segment.saved(row).isBefore(oldest)
                        || arrived.size() >= TimelineLimits.REUPLOADS) {
                    return;
                }
                arrived.put(TwinKey.of(NewMessage.of(segment, row)), segment.email(row));
            }
        }
    }
}
