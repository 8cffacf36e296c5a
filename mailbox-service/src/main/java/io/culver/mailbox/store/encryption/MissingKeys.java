package io.culver.mailbox.store.encryption;

import io.culver.mailbox.store.Encryption;
import io.culver.model.AccountId;
import io.culver.model.Cause;
import io.culver.model.MailException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The keys that were found missing, until they are back or no longer needed. Thread-safe. */
final class MissingKeys {
    private static final Logger log = LoggerFactory.getLogger(MissingKeys.class);

    /** Each becomes a series of a metric. */
    private static final int ACCOUNTS = 10;

    /**
     * @param isOver tries the key again
     */
    private record Failure(String key, BooleanSupplier isOver) {}

    private final Map<AccountId, Failure> failures = new ConcurrentHashMap<>();

    /**
     * Notes that an account's own key is lost, damaged or wrong, and returns the error for that.
     */
    MailException ofAccount(AccountId account, BooleanSupplier isOver) {
        note(
                account,
                Encryption.DATA_KEY_OF
                        + (account.equals(Encryption.INSTALLATION)
                                ? "the installation"
                                : "account " + account),
                isOver);
        return Cause.MISSING_KEY.because("the data key");
    }

    void note(AccountId account, String key, BooleanSupplier isOver) {
        boolean hasRoom = failures.size() < ACCOUNTS || failures.containsKey(account);
        if (hasRoom && failures.put(account, new Failure(key, isOver)) == null) {
            log.atError()
                    .addKeyValue("account", account)
                    .addKeyValue("key", key)
                    .log("Encrypted mail cannot be read: a key is missing");
        }
    }

    List<String> list() {
        failures.values().removeIf(it -> it.isOver.getAsBoolean());
        return failures.values().stream().map(Failure::key).distinct().sorted().toList();
    }
}
