package io.culver.node.mailbox;

import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.Request;
import io.culver.mailbox.owner.AccountOwner;
import io.culver.model.AccountId;
import io.culver.model.AnnotationName;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MailboxName;
import io.culver.model.Octets;
import io.culver.node.api.Call;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The mailboxes of one account, for one operation. */
final class Mailboxes {
    private final AccountOwner owner;

    /** Fails with {@code NO_SUCH_ACCOUNT}. */
    Mailboxes(Call<MailboxTopic> on, LoginName account) {
        owner = on.topic().owners().owner(on.accounts().find(account));
    }

    AccountId account() {
        return owner.account();
    }

    AccountState current() {
        return owner.current();
    }

    void change(Request request) {
        owner.executeAll(List.of(request));
    }

    void annotate(MailboxName mailbox, AnnotationName name, String value) {
        Octets octets = Octets.wrap(value.getBytes(StandardCharsets.US_ASCII));
        change(new Request.SetMetadata(Optional.of(mailbox), Map.of(name, Optional.of(octets))));
    }

    /**
     * Follows a change that is made: so it does without the subscriptions for which there is no
     * room.
     */
    void changeSubscriptions(List<Request> requests) {
        try {
            owner.executeAll(requests);
        } catch (MailException refusal) {
            if (refusal.error() != MailError.LIMIT) {
                throw refusal;
            }
        }
    }
}
