package io.culver.search.index;

import io.culver.model.AccountId;
import io.culver.model.Cause;
import io.culver.model.MailException;
import io.culver.model.ModSeq;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the indexes of a disk without opening them for use. Thread-safe. */
record StoredIndexes(Path root, IndexKeys keys) {
    private static final Logger log = LoggerFactory.getLogger(StoredIndexes.class);

    IndexDirectory directory(AccountId account) throws IOException {
        return IndexDirectory.of(root, account, keys);
    }

    boolean isOutdated(AccountId account, Instant since) {
        if (!Files.isDirectory(root.resolve(account.toString()))) {
            return false;
        }
        try (IndexDirectory directory = directory(account)) {
            return !directory.lastUsed().isBefore(since) && directory.isOutdated();
        } catch (IOException | RuntimeException e) {
            rethrowIfAllFail(e);
            return false;
        }
    }

    Map<AccountId, ModSeq> unused(Set<AccountId> closed, Instant since) {
        Map<AccountId, ModSeq> unused = new HashMap<>();
        for (AccountId account : closed) {
            try (IndexDirectory directory = directory(account)) {
                if (directory.lastUsed().isBefore(since)) {
                    unused.put(account, directory.lastCommit().indexedSeq());
                }
            } catch (IOException | MailException e) {
                rethrowIfAllFail(e);
                log.atDebug()
                        .addKeyValue("account", account)
                        .setCause(e)
                        .log("Unused search index could not be read");
            }
        }
        return unused;
    }

    /** A missing key concerns one account, a mailbox service that is away all of them. */
    private static void rethrowIfAllFail(Exception failure) {
        if (failure instanceof MailException refusal && !refusal.has(Cause.MISSING_KEY)) {
            throw refusal;
        }
    }

    boolean hasPlainFiles(AccountId account) throws IOException {
        return FileHeader.ofFiles(root.resolve(account.toString())).contains(Optional.empty());
    }

    /** The key that an account's index should have. */
    Optional<IndexKey> key(AccountId account) throws IOException {
        return keys.find(account, FileHeader.keyOfFiles(root.resolve(account.toString())), false);
    }
}
