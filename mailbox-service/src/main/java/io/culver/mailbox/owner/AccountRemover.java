package io.culver.mailbox.owner;

import io.culver.mailbox.domain.ObjectId;
import io.culver.mailbox.limits.RetentionLimits;
import io.culver.mailbox.store.Head;
import io.culver.model.AccountId;
import io.culver.model.Lives;
import io.culver.model.MailError;
import io.culver.model.MailException;
import java.util.List;
import java.util.Optional;

/**
 * Deletes all data of a deleted account: first its contents, then the log, without which the
 * contents could not be found, then the checkpoint objects, which can be found without the log. So
 * the removal can be repeated after a failure at any point.
 */
final class AccountRemover {
    private final AccountId account;
    private final OwnerEnvironment environment;
    private final Runnable pause;

    AccountRemover(AccountId account, OwnerEnvironment environment, Runnable pause) {
        this.account = account;
        this.environment = environment;
        this.pause = pause;
    }

    /**
     * Does nothing if the log is not closed, as the account is in use again. Fails as {@link
     * DeletionGuard#require}.
     */
    void remove() {
        Optional<Head> head = environment.log().head(account);
        if (head.isPresent()) {
            if (!head.get().isClosed()) {
                return;
            }
            deleteContents(head.get());
            environment.guard().deleteLog(environment.log(), account);
            if (environment.log().head(account).isPresent()) {
                // A node before 0.6, which knows no claims, has opened it or written it anew.
                throw new MailException(MailError.UNAVAILABLE, "The account is in use again");
            }
        }
        List<ObjectId> objects = environment.snapshots().list(account);
        if (!objects.isEmpty()) {
            environment.snapshots().delete(account, objects);
        }
    }

    /** Deletes the contents that a closed log names, and keeps the rest for {@link #remove}. */
    void removeContents() {
        environment.log().head(account).filter(Head::isClosed).ifPresent(this::deleteContents);
    }

    /**
     * Deletes the newest contents first. After an interruption, a search from the first id then
     * still finds those that are left.
     */
    private void deleteContents(Head head) {
        var emails = new ReservedEmails(account, environment);
        long unswept = emails.firstUnswept(head);
        emails.skipped(head).forEach(it -> delete(it, unswept));
        emails.ranges(head).reversed().forEach(it -> delete(it, unswept));
        environment.contents().forget(account);
    }

    private void delete(Lives.Emails range, long unswept) {
        for (long to = range.to(); to > range.from(); to -= RetentionLimits.SWEPT_AT_ONCE) {
            int deleted =
                    environment
                            .contents()
                            .deleteAll(
                                    account,
                                    ReservedEmails.emailsBefore(to, range.from()),
                                    unswept);
            environment.metrics().swept(deleted);
            pause.run();
        }
    }
}
