package io.culver.mailbox.upkeep;

import io.culver.accounts.store.AccountDirectory;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.mailbox.maildrop.AccountUidls;
import io.culver.mailbox.owner.AccountOwner;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.mailbox.store.AccountLog;
import io.culver.mailbox.store.Head;
import io.culver.mailbox.store.Store;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.OpId;
import io.culver.storage.UnusableStoreException;
import java.time.Instant;
import java.util.UUID;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives every mailbox a new UIDVALIDITY after the store has lost changes. Their UIDs and
 * mod-sequences are unknown, and would be given again. RFC 9051 §2.3.1.1
 */
public final class ResyncAccounts {
    private static final Logger log = LoggerFactory.getLogger(ResyncAccounts.class);

    private final AccountLog logs;
    private final AccountOwners owners;
    private final AccountUidls uidls;
    private final RandomGenerator random;
    private Instant lastKept = Instant.EPOCH;
    private long accounts;

    private ResyncAccounts(Store store, AccountOwners owners, RandomGenerator random) {
        this.logs = store.accountLog();
        this.uidls = new AccountUidls(store.uidls(), owners);
        this.owners = owners;
        this.random = random;
    }

    /**
     * Does nothing unless the store has lost changes. To be called before any client is served.
     *
     * @throws UnusableStoreException if the store fails; the next start begins again
     */
    public static void afterLoss(
            Store store, AccountDirectory directory, AccountOwners owners, RandomGenerator random) {
        if (store.lostChanges().exist()) {
            var resync = new ResyncAccounts(store, owners, random);
            try {
                directory.forEach(resync::renew);
            } catch (MailException e) {
                throw new UnusableStoreException(
                        "the store has lost changes, and mailboxes cannot get a new UIDVALIDITY: "
                                + e.getMessage(),
                        e);
            }
            store.lostChanges().forget();
            log.atWarn()
                    .addKeyValue("accounts", resync.accounts)
                    .addKeyValue("after", resync.lastKept)
                    .log("Changes are lost; all mailboxes have a new UIDVALIDITY");
        }
    }

    private void renew(DirectoryEntry entry) {
        AccountOwner owner = owners.owner(entry.account());
        try {
            owner.current()
                    .window()
                    .lastTime()
                    .filter(lastKept::isBefore)
                    .ifPresent(it -> lastKept = it);
            var op = new OpId(new UUID(random.nextLong(), random.nextLong()));
            uidls.renewUidValidity(entry.account(), op);
            accounts++;
        } catch (MailException e) {
            if (isOpen(entry) && e.error() != MailError.CORRUPTION) {
                throw e;
            }
            log.atWarn()
                    .addKeyValue("account", entry.account())
                    .addKeyValue("reason", e.getMessage())
                    .log("Account accepts no changes; run culver account resync once it does");
        }
    }

    private boolean isOpen(DirectoryEntry entry) {
        return logs.head(entry.account()).filter(Head::isOpen).isPresent();
    }
}
