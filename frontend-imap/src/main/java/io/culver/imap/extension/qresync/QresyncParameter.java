package io.culver.imap.extension.qresync;

import io.culver.imap.protocol.MailboxView;
import io.culver.imap.protocol.Responder;
import io.culver.imap.protocol.SelectParameter;
import io.culver.imap.protocol.Session;
import io.culver.imap.protocol.State;
import io.culver.imap.wire.ArgumentReader;
import io.culver.model.MailboxStatus;
import io.culver.model.MessageRow;
import io.culver.model.ModSeq;
import io.culver.model.Uid;
import io.culver.model.UidSet;
import io.culver.model.UidValidity;
import java.util.List;
import java.util.Optional;

/**
 * The SELECT parameter {@code QRESYNC}: announces which messages were expunged or changed since the
 * client's last session. RFC 7162 §3.2.5
 */
final class QresyncParameter implements SelectParameter {

    @Override
    public String name() {
        return "QRESYNC";
    }

    /**
     * {@code "QRESYNC" SP "(" uidvalidity SP mod-sequence-value [SP known-uids] [SP seq-match-data]
     * ")"} RFC 7162 §7
     */
    @Override
    public Request parse(ArgumentReader in) {
        in.space().open();
        var validity = new UidValidity(in.positive());
        ModSeq since = in.space().modSeq();
        boolean hasMore = in.accept(' ');
        Optional<UidSet> known = Optional.empty();
        if (hasMore && !in.isNext('(')) {
            known = Optional.of(KnownSet.uids(in));
            hasMore = in.accept(' ');
        }
        SequenceMatch match = hasMore ? SequenceMatch.parse(in) : SequenceMatch.NONE;
        in.close();
        return new Resynchronization(validity, since, known, match);
    }

    /**
     * The state of the mailbox as the client knows it.
     *
     * @param known the UIDs that the client knows; empty for all, also those from UIDNEXT on, which
     *     a store that has gone back may have given
     */
    private record Resynchronization(
            UidValidity validity, ModSeq since, Optional<UidSet> known, SequenceMatch match)
            implements Request {

        @Override
        public void check(Session session) {
            QresyncExtension.check(session);
        }

        /** Sends nothing if UIDVALIDITY has changed: the client must then start from scratch. */
        @Override
        public void finish(State.Selected selected, Responder out) {
            MailboxStatus status = selected.mailbox().snapshot().status();
            if (!status.uidValidity().equals(validity)) {
                return;
            }
            MailboxView view = selected.view();
            UidSet uids = known.orElseGet(() -> UidSet.of(new Uid(1), new Uid(Uid.MAX)));
            VanishedEarlier.send(since, uids.minus(match.unchanged(view)), selected, out);
            UidSet present = uids.intersect(view.span());
            if (!present.isEmpty()) {
                selected.mailbox()
                        .rowsChangedSince(since, present, rows -> send(rows, selected, out));
            }
        }

        private static void send(List<MessageRow> rows, State.Selected selected, Responder out) {
            MailboxView view = selected.view();
            for (MessageRow row : rows) {
                view.keywords().add(row.flags(), selected.rights(), out);
                view.number(row.uid())
                        .map(number ->
                                selected.session()
                                        .responseOptions()
                                        .flagsChanged(
                                                number,
                                                row.uid(),
                                                row.flags(),
                                                view.isRecent(row.uid()),
                                                row.modSeq()))
                        .ifPresent(out::send);
            }
        }
    }
}
