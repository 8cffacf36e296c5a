package io.culver.jmap.mail;

import io.culver.imap.store.AccountEmails;
import io.culver.jmap.core.MethodError;
import io.culver.model.EmailId;
import io.culver.model.email.EmailFilter;
import io.culver.model.email.EmailLimits;
import io.culver.model.email.EmailQuery;
import io.culver.model.email.EmailState;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Lists all emails and reads them at the same state, for {@code /get} without ids. RFC 8620 §5.1
 *
 * <p>Another node may answer the read, from a later state. The list then lacks what has arrived in
 * between, and {@code /changes} since that state would never name it.
 */
final class AllEmails {
    /** A node keeps the state of its last answer, so a second attempt is usually enough. */
    static final int ATTEMPTS = 3;

    private AllEmails() {}

    /**
     * Fails with {@code serverUnavailable} if the state moves in each attempt.
     *
     * @param reader reads from the same account, and may be called again
     */
    static <T> T read(
            AccountEmails account, boolean collapsesThreads, Function<List<EmailId>, T> reader) {
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            List<EmailId> ids = list(account, collapsesThreads);
            EmailState listed = account.state();
            T result = reader.apply(ids);
            if (account.state().equals(listed)) {
                return result;
            }
        }
        throw new MethodError("serverUnavailable", "The account kept changing while it was read");
    }

    private static List<EmailId> list(AccountEmails account, boolean collapsesThreads) {
        var everything = new EmailFilter.Group(EmailFilter.Operator.AND, List.of());
        var query = new EmailQuery(everything, List.of(), collapsesThreads);
        // One more than the limit, so that too many are refused instead of being cut off.
        var window = new EmailQuery.Window(Optional.empty(), 0, EmailLimits.OBJECTS + 1);
        return MailCall.bounded(account.query(query, window).ids());
    }
}
