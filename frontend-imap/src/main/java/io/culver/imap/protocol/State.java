package io.culver.imap.protocol;

import io.culver.imap.store.Account;
import io.culver.imap.store.OpenMailbox;
import io.culver.model.MailboxId;
import io.culver.model.ModSeq;
import io.culver.model.Rights;
import io.culver.model.UidSet;
import java.util.Optional;

/** The state of a session, and the objects that commands can use in it. RFC 9051 §3 */
public sealed interface State {

    /** RFC 9051 §3.1 */
    record NotAuthenticated(Session session) implements State {}

    /** Authenticated, with or without a mailbox selected. */
    sealed interface LoggedIn extends State {
        Session session();

        Account account();
    }

    /** RFC 9051 §3.2 */
    record Authenticated(Session session, Account account) implements LoggedIn {}

    /**
     * RFC 9051 §3.3
     *
     * @param view the mailbox as the client knows it
     * @param isReadOnly whether it was opened by EXAMINE
     */
    record Selected(
            Session session,
            Account account,
            OpenMailbox mailbox,
            MailboxView view,
            boolean isReadOnly)
            implements LoggedIn {

        /**
         * The OK of a command that has expunged messages; with HIGHESTMODSEQ if the client uses
         * mod-sequences. RFC 7162 §3.2.7, §3.2.9
         */
        public Reply expunged(UidSet uids, String text) {
            return session.responseOptions().showsModSeqs() && !uids.isEmpty()
                    ? Reply.ok(new HighestModSeq(view.sync()::highest), text)
                    : Reply.ok(text);
        }

        /**
         * The change after which the end of this command will announce all others. Absent if it
         * announces none, or must leave out an earlier silent STORE.
         */
        public Optional<ModSeq> announcesAfter() {
            SyncState sync = view.sync();
            return session.notifications().includesMessages()
                            && sync.ownChange().equals(ModSeq.ZERO)
                    ? Optional.of(sync.announced())
                    : Optional.empty();
        }

        /** The user's rights, of which EXAMINE leaves none. */
        public Rights rights() {
            return isReadOnly ? Rights.NONE : mailbox.rights();
        }

        /** Whether the mailbox is in the user's own account. */
        public boolean isInOwnAccount() {
            return mailbox.account().id().equals(account.id());
        }

        /** Whether the selected mailbox has this id. */
        public boolean isOf(MailboxId id) {
            return mailbox.snapshot().status().id().equals(id);
        }
    }

    /** RFC 9051 §3.4 */
    record LoggedOut() implements State {}
}
