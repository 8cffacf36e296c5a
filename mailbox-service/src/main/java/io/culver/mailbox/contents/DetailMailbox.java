package io.culver.mailbox.contents;

import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.MailboxState;
import io.culver.model.MailboxName;
import io.culver.model.SpecialUse;
import java.util.Optional;

/** The mailbox for mail to an address with a detail, as in {@code alice+lists@example.org}. */
final class DetailMailbox {
    private DetailMailbox() {}

    /**
     * Finds a mailbox whose name is the detail, ignoring case, as login names have no case. Drafts
     * and sent mail count as written by the user, so nobody else can put messages there.
     */
    static Optional<MailboxName> find(AccountState account, String detail) {
        return account.mailboxes().stream()
                .filter(it -> it.name().value().equalsIgnoreCase(detail))
                .filter(it -> it.use().stream().noneMatch(DetailMailbox::isOfUser))
                .map(MailboxState::name)
                .sorted()
                .findFirst();
    }

    private static boolean isOfUser(SpecialUse use) {
        return use == SpecialUse.DRAFTS || use == SpecialUse.SENT;
    }
}
