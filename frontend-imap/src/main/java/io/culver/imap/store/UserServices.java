package io.culver.imap.store;

import io.culver.model.EmailId;
import io.culver.model.email.MailEnvelope;
import io.culver.model.email.PushSubscription;
import io.culver.model.email.VacationResponse;
import io.culver.model.sieve.UserScripts;
import java.io.InputStream;
import java.util.List;
import java.util.Optional;

/** What JMAP gives a user beside mailboxes and emails. Changes can fail with a {@link SetError}. */
public interface UserServices {
    /**
     * What depends on the settings of the mailbox nodes.
     *
     * @param settingsHash changes with the account's names and its standard quota
     */
    record Offers(boolean hasRelay, Optional<String> pushKey, String settingsHash) {}

    Offers offers();

    /** Returns the key of the upload. */
    String upload(OctetWriter blob);

    /** Reading it fails with NO_SUCH_MESSAGE if there is no such upload. */
    InputStream openUpload(String key);

    /** Those under which the user may send. */
    List<String> addresses();

    /** Is never retried. After OUTCOME_UNKNOWN, the mail may have left. */
    MailEnvelope submit(EmailId email, String identity, Optional<MailEnvelope> envelope);

    UserScripts scripts();

    VacationResponse vacation();

    VacationResponse setVacation(VacationResponse note);

    /** Those of the login's credential. */
    List<PushSubscription> subscriptions();

    /** Creates one if it has a target. An expiry in the past destroys one. */
    PushSubscription subscribe(PushSubscription terms, Optional<PushSubscription.Target> target);
}
