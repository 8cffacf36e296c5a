package io.culver.mailbox.owner;

import io.culver.mailbox.domain.ObjectId;
import io.culver.mailbox.limits.RetentionLimits;
import io.culver.mailbox.store.Head;
import io.culver.model.AccountId;
import io.culver.model.EmailId;
import io.culver.model.Lives;
import io.culver.model.MailError;
import io.culver.model.MailException;
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;

/**
 * Deletes all data of a deleted account: first its contents, then the log, without which the
 * contents could not be found, then the checkpoint objects, which can be found without the log. So
 * the removal can be repeated after a failure at any point.
 */
final class AccountRemover {
    private final AccountId account;
    private final OwnerEnvironment environment;
    private final RemovalProgress progress;

    AccountRemover(AccountId account, OwnerEnvironment environment, RemovalProgress progress) {
        this.account = account;
        this.environment = environment;
        this.progress = progress;
    }

    /**
     * Does nothing if the log is not closed, as the account is in use again. Fails as {@link
     * DeletionGuard#require}.
     */
    void remove() {
        environment.guard().giveUpLostKey(account);
        Optional<Head> head = environment.log().head(account);
        if (head.isPresent()) {
            if (!head.get().isClosed()) {
                return;
            }
            deleteContents(head.get());
            environment.guard().deleteLog(environment.log(), account);
            if (environment.log().head(account).isPresent()) {
                // It was opened or written anew meanwhile, so its objects must stay.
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
        environment.guard().giveUpLostKey(account);
        environment.log().head(account).filter(Head::isClosed).ifPresent(this::deleteContents);
    }

    /**
     * Deletes the newest contents first. After an interruption, a search from the first id then
     * still finds those that are left.
     */
    private void deleteContents(Head head) {
        environment.guard().require(account); // before the log is read, whose key may be missing
        var emails = new ReservedEmails(account, environment);
        long unswept = emails.firstUnswept(head);
        for (Lives.Emails it : emails.skipped(head)) {
            delete(it.from(), it.to(), unswept, _ -> {});
        }
        for (Lives.Emails it : emails.ranges(head).reversed()) {
            delete(
                    it.from(),
                    Math.min(it.to(), progress.removedFrom()),
                    unswept,
                    progress::reached);
        }
        environment.contents().forget(account);
    }

    private void delete(long from, long end, long unswept, LongConsumer reached) {
        for (long to = end; to > from; to -= RetentionLimits.SWEPT_AT_ONCE) {
            List<EmailId> batch = ReservedEmails.emailsBefore(to, from);
            environment.metrics().swept(environment.contents().deleteAll(account, batch, unswept));
            reached.accept(batch.getFirst().value());
            progress.pause();
        }
    }
}
