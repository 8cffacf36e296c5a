package io.culver.mailbox.owner;

import io.culver.mailbox.domain.ObjectId;
import io.culver.model.AccountId;
import io.culver.model.MailException;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Deletes checkpoint objects of one account that are no longer needed. */
final class ObjectDeleter {
    private static final Logger log = LoggerFactory.getLogger(ObjectDeleter.class);

    private final AccountId account;
    private final OwnerEnvironment environment;

    ObjectDeleter(AccountId account, OwnerEnvironment environment) {
        this.account = account;
        this.environment = environment;
    }

    /** All stored objects of the account; none if the store fails. */
    List<ObjectId> list() {
        try {
            return environment.snapshots().list(account);
        } catch (MailException failure) {
            log.atWarn()
                    .addKeyValue("account", account)
                    .setCause(failure)
                    .log("Objects of failed checkpoints not deleted; a later checkpoint retries");
            return List.of();
        }
    }

    /**
     * Deletes objects that were written for checkpoints which were never installed.
     *
     * @param old objects of checkpoints that either were installed or never will be
     * @param installed the installed checkpoint, which names all objects that are still needed
     */
    void deleteOrphans(List<ObjectId> old, InstalledCheckpoint installed) {
        Set<ObjectId> needed = installed.named();
        delete(old.stream().filter(it -> !needed.contains(it)).toList());
    }

    void delete(Collection<ObjectId> objects) {
        if (!objects.isEmpty()) {
            environment.snapshots().delete(account, objects);
        }
    }
}
