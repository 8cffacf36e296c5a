package io.culver.mailbox.email;

import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.Change;
import io.culver.mailbox.domain.MailboxState;
import io.culver.mailbox.domain.Permissions;
import io.culver.model.Actor;
import io.culver.model.Life;
import io.culver.model.ListedMailbox;
import io.culver.model.ModSeq;
import io.culver.model.Right;
import io.culver.model.email.EmailState;
import java.nio.charset.StandardCharsets;
import java.util.zip.CRC32C;

/**
 * Names what a guest sees of an account. Nothing of a hidden mailbox enters it, so many entries of
 * the log can have the same name.
 */
final class GuestState {
    private GuestState() {}

    /** Needs only an outline, and is the same on each node. */
    static EmailState of(AccountState account, Actor guest) {
        // After `account resync`, each client must start anew.
        var seen = new StringBuilder();
        account.lives().later().stream()
                .filter(Life::renews)
                .forEach(it -> seen.append(it.first().value()).append(' '));
        long last = 0;
        for (ListedMailbox it : new Permissions(account, guest).list()) {
            MailboxState mailbox = account.requireMailbox(it.name());
            seen.append('\n').append(mailbox.id().value());
            seen.append(' ').append(it.rights()).append(' ').append(it.name().value());
            if (it.rights().contains(Right.READ)) {
                seen.append(' ').append(mailbox.highestModSeq().value());
                seen.append(' ').append(mailbox.uidNext().value());
                last = Math.max(last, mailbox.highestModSeq().value());
            }
        }
        var check = new CRC32C();
        check.update(seen.toString().getBytes(StandardCharsets.UTF_8));
        return new EmailState(new ModSeq(last), (int) check.getValue());
    }

    /** Whether a change can lead to a state that has the number of an earlier entry. */
    static boolean mayKeepNumber(Change change) {
        return change instanceof Change.MailboxesCreated
                || change instanceof Change.MailboxDeleted
                || change instanceof Change.MailboxesRenamed
                || change instanceof Change.InboxEmptied
                || change instanceof Change.AclChanged
                || change instanceof Change.LifeBegun;
    }
}
