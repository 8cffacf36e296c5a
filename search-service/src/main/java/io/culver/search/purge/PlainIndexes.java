package io.culver.search.purge;

import io.culver.model.AccountId;
import io.culver.model.Cause;
import io.culver.model.MailException;
import io.culver.search.index.OpenIndexes;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The indexes on this disk that are still plain, although the store is encrypted. {@link Purges}
 * has them encrypted on its thread; any thread may count them.
 */
final class PlainIndexes {
    private static final Logger log = LoggerFactory.getLogger(PlainIndexes.class);

    private final OpenIndexes indexes;

    /** Has all plain indexes while {@link #isListed}, so that few need to be read again. */
    private final Set<AccountId> suspects = ConcurrentHashMap.newKeySet();

    private volatile boolean isListed;

    PlainIndexes(OpenIndexes indexes) {
        this.indexes = indexes;
    }

    /** Makes the next {@link #due} check the whole disk. */
    void forget() {
        isListed = false;
    }

    /** The indexes that may have to be encrypted. Reads no file in a plain store. */
    List<AccountId> due() throws IOException {
        boolean isEncrypted = indexes.keys().checkStore();
        suspects.addAll(indexes.keys().takeKeyless());
        if (!isEncrypted) {
            isListed = false;
            suspects.clear();
        } else if (!isListed) {
            suspects.addAll(indexes.accounts());
            isListed = true;
        }
        return List.copyOf(suspects);
    }

    /**
     * Encrypts an index, if it is plain and has a key. It stays due until that is seen to be done.
     *
     * @throws MailException if the other accounts would fail, too
     */
    void encrypt(AccountId account) {
        try {
            if (indexes.isPlain(account)) {
                indexes.requireRoom();
                indexes.encrypt(account);
            } else {
                suspects.remove(account);
            }
        } catch (MailException e) {
            if (!e.has(Cause.MISSING_KEY)) { // which the mailbox node reports
                throw e;
            }
        } catch (IOException e) {
            log.atWarn()
                    .addKeyValue("account", account)
                    .setCause(e)
                    .log("Search index could not be checked for plain files; this is retried");
        }
    }

    long count() throws IOException {
        long count = 0;
        Set<AccountId> accounts = new HashSet<>(indexes.keys().keyless());
        accounts.addAll(isListed ? suspects : indexes.accounts());
        for (AccountId account : accounts) {
            if (indexes.isPlain(account)) {
                count++;
            }
        }
        return count;
    }
}
