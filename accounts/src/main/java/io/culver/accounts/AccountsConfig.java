package io.culver.accounts;

import io.culver.accounts.history.Countries;
import io.culver.accounts.password.Passwords;
import io.culver.model.DataSize;
import io.culver.storage.codec.SealingKeys;
import java.time.Duration;

/**
 * The settings of accounts and logins.
 *
 * @param hashingThreads passwords that are hashed at a time: each takes a core and the hash memory
 * @param hashMemory the memory, and with it the time, that a password's hash takes
 * @param passwordsRemembered how long a verified password needs no hash
 * @param defaultDomain the domain that users may omit from their login names; none if empty
 * @param scram whether users can log in by SCRAM, for which keys derived from their passwords are
 *     stored
 * @param countries finds the country of a client, to notice logins from a new country
 * @param credentialKeys encrypt app passwords and second factors in the store
 */
public record AccountsConfig(
        int hashingThreads,
        DataSize hashMemory,
        Duration passwordsRemembered,
        String defaultDomain,
        boolean scram,
        Countries countries,
        SealingKeys credentialKeys) {
    /** The default for {@code hashMemory}, by which a verification takes about 80 ms of a core. */
    public static final DataSize HASH_MEMORY = DataSize.ofMebibytes(19);

    /** The default for {@code hashingThreads}: half of this machine's cores. */
    public static final int HASHING_THREADS =
            Math.max(1, Runtime.getRuntime().availableProcessors() / 2);

    public AccountsConfig {
        if (hashingThreads < 1) {
            throw new IllegalArgumentException("at least one hashing thread is required");
        }
    }

    /** Settings without a default domain, SCRAM, countries or keys. */
    public static AccountsConfig of(int hashingThreads) {
        return new AccountsConfig(
                hashingThreads,
                HASH_MEMORY,
                Passwords.REMEMBERED,
                "",
                false,
                Countries.NONE,
                SealingKeys.none());
    }

    /** These settings with the least memory for a hash, for tests that are not about passwords. */
    public AccountsConfig withCheapHashes() {
        return new AccountsConfig(
                hashingThreads,
                DataSize.ofKibibytes(8),
                passwordsRemembered,
                defaultDomain,
                scram,
                countries,
                credentialKeys);
    }
}
