package io.culver.standalone.config;

import io.culver.accounts.AccountsConfig;
import io.culver.node.admin.account.PasswordRules;
import io.culver.runtime.memory.HeapShare;
import io.micronaut.context.annotation.Property;
import jakarta.inject.Singleton;
import java.time.Duration;

/** The names and passwords of accounts. */
@Singleton
public record AccountSettings(
        @Property(name = "culver.accounts.default-domain") String defaultDomain,
        @Property(name = "culver.accounts.password-length") int passwordLength,
        @Property(name = "culver.accounts.hashing-cores") int hashingCores,
        @Property(name = "culver.accounts.remember-passwords") Duration rememberPasswords) {
    private static final int PASSWORD_LENGTH_MAX = 128;
    private static final int HASHING_CORES_MAX = 1024;
    private static final Duration REMEMBERED_MAX = Duration.ofDays(30);

    /** How many passwords are hashed at a time. Fails with {@link ConfigurationException}. */
    public int hashingThreads() {
        int cores =
                NumberRange.between(
                        0, HASHING_CORES_MAX, "culver.accounts.hashing-cores", hashingCores);
        long hash = AccountsConfig.HASH_MEMORY.octets();
        long fitting = 1 + HeapShare.PASSWORD_HASHES.size().octets() / hash;
        return cores == 0 ? (int) Math.min(AccountsConfig.HASHING_THREADS, fitting) : cores;
    }

    /** Fails with {@link ConfigurationException}. */
    public Duration passwordsRemembered() {
        if (rememberPasswords.isNegative() || rememberPasswords.compareTo(REMEMBERED_MAX) > 0) {
            throw new ConfigurationException(
                    "culver.accounts.remember-passwords is out of range: give a time from 0s to 30d");
        }
        return rememberPasswords;
    }

    /** Fails with {@link ConfigurationException}. */
    public PasswordRules passwordRules() {
        return new PasswordRules(
                NumberRange.between(
                        1, PASSWORD_LENGTH_MAX, "culver.accounts.password-length", passwordLength));
    }

    /**
     * Checks the default domain, which may be empty.
     *
     * @throws ConfigurationException if it is not a domain
     */
    public String checkedDomain() {
        if (!defaultDomain.matches("[^@\\s]{0,200}")) {
            throw new ConfigurationException(
                    "culver.accounts.default-domain is %s: give a domain such as example.org"
                            .formatted(defaultDomain));
        }
        return defaultDomain;
    }
}
