package io.culver.imap.store;

import io.culver.model.AccountId;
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
     * @param sendsFor the other accounts under whose addresses the user may send
     * @param names those of the account
     * @param hasLostName whether the name of the login no longer leads to its account
     */
    record Offers(
            boolean hasRelay,
            Optional<String> pushKey,
            String settingsHash,
            List<AccountId> sendsFor,
            List<String> names,
            boolean hasLostName) {
        public static final Offers NONE =
                new Offers(false, Optional.empty(), "", List.of(), List.of(), false);

        /** Whether a name has stopped leading to the account since earlier offers. */
        public boolean lacksNameOf(Offers earlier) {
            return hasLostName || (!names.isEmpty() && !names.containsAll(earlier.names));
        }
    }

    Offers offers();

    /** Returns the key of the upload. */
    String upload(OctetWriter blob);

    /** Reading it fails with NO_SUCH_MESSAGE if there is no such upload. */
    InputStream openUpload(String key);

    /**
     * Those under which the user may send: all in their own account, and in another one those of
     * that.
     */
    List<String> addresses(AccountId in);

    /** Is never retried. After OUTCOME_UNKNOWN, the mail may have left. */
    MailEnvelope submit(
            AccountId in, EmailId email, String identity, Optional<MailEnvelope> envelope);

    UserScripts scripts();

    VacationResponse vacation();

    VacationResponse setVacation(VacationResponse note);

    /** Those of the login's credential. */
    List<PushSubscription> subscriptions();

    /** Creates one if it has a target. An expiry in the past destroys one. */
    PushSubscription subscribe(PushSubscription terms, Optional<PushSubscription.Target> target);
}
