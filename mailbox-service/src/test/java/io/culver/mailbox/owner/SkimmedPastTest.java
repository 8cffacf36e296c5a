package io.culver.mailbox.owner;

import static org.junit.jupiter.api.Assertions.assertIterableEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.Change;
import io.culver.mailbox.domain.Entry;
import io.culver.mailbox.domain.MailboxState;
import io.culver.mailbox.domain.RandomRequests;
import io.culver.mailbox.domain.Request;
import io.culver.mailbox.domain.SelectedRows;
import io.culver.model.Flag;
import io.culver.model.FlagChange;
import io.culver.model.Flags;
import io.culver.model.MailException;
import io.culver.model.MailboxId;
import io.culver.model.ModSeq;
import io.culver.model.UidSet;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;

/** A replay that skims shows what it promises just as an exact one does. */
class SkimmedPastTest {
    private static final class Notes implements PastVisitor {
        private final boolean skims;
        private final List<Object> seen = new ArrayList<>();

        Notes(boolean skims) {
            this.skims = skims;
        }

        @Override
        public boolean skims() {
            return skims;
        }

        @Override
        public boolean visit(AccountState before, ModSeq seq, Entry entry) {
            switch (entry.change()) {
                case Change.FlagsChanged it -> note(before, it.mailbox(), it.changed());
                case Change.MessagesExpunged it -> note(before, it.mailbox(), it.uids());
                case Change.MessagesCopied it -> note(before, it.source(), it.sourceUids());
                case Change.MessagesMoved it -> note(before, it.source(), it.sourceUids());
                case Change.MessagesAppended _, Change.EmailIdsReserved _ -> seen.add(before.seq());
                default -> note(before);
            }
            return true;
        }

        void note(AccountState state) {
            state.mailboxes().stream()
                    .sorted(Comparator.comparing(MailboxState::name))
                    .forEach(it -> note(state, it.id(), it.messages().uids()));
        }

        private void note(AccountState state, MailboxId id, UidSet uids) {
            MailboxState mailbox = state.requireMailbox(id);
            seen.add(
                    List.of(
                            state.seq(),
                            mailbox.name(),
                            mailbox.messages().select(uids).stream()
                                    .flatMap(SelectedRows::stream)
                                    .map(it ->
                                            List.of(
                                                    it.uid(),
                                                    it.email(),
                                                    it.flags().contains(Flag.DRAFT)))
                                    .toList()));
        }
    }

    private static List<Object> replay(AccountOwner owner, boolean skims) {
        var notes = new Notes(skims);
        notes.note(owner.replay(Optional.empty(), notes));
        return notes.seen;
    }

    @RepeatedTest(3)
    void afterRandomRequests(RepetitionInfo seed) {
        var requests = new RandomRequests(new Random(seed.getCurrentRepetition()));
        AccountOwner owner = new OwnerRig(1).owner();
        for (int i = 0; i < 600; i++) {
            try {
                owner.executeAll(List.of(withDraft(requests.next(owner.current()))));
            } catch (MailException _) { // Some are meant to be refused.
            }
        }
        assertTrue(owner.current().seq().value() > 100);
        assertIterableEquals(replay(owner, false), replay(owner, true));
    }

    private static Request withDraft(Request request) {
        if (request instanceof Request.StoreFlags it
                && it.change().flags().contains(Flag.FLAGGED)) {
            Flags draft = Flags.of(Flag.DRAFT);
            return new Request.StoreFlags(
                    it.mailbox(),
                    it.uids(),
                    it.change() instanceof FlagChange.Remove
                            ? new FlagChange.Remove(draft)
                            : new FlagChange.Add(draft));
        }
        return request;
    }
}
