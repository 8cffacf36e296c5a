package io.culver.mailbox;

import io.culver.accounts.AccountsConfig;
import io.culver.accounts.history.Countries;
import io.culver.model.DataSize;
import io.culver.model.QuotaLimits;
import java.time.Duration;

/**
 * The settings of the mailbox service.
 *
 * @param hashingThreads passwords that are hashed at a time: each takes a core and the hash memory
 * @param hashMemory the memory, and with it the time, that a password's hash takes
 * @param accountHeap heap for loaded accounts; sort keys may take half as much again
 * @param retention how long deleted mail can be restored
 * @param sweptPerSecond accounts per second that are checked for mail beyond the retention; none if
 *     zero
 * @param scannedMessages messages that one search may scan if there is no index; none if zero
 * @param standardQuota of accounts without settings of their own
 * @param defaultDomain the domain that users may omit from their login names; none if empty
 * @param scram whether users can log in by SCRAM, for which keys derived from their passwords are
 *     stored
 * @param countries finds the country of a client, to notice logins from a new country
 */
public record MailboxServiceConfig(
        int hashingThreads,
        DataSize hashMemory,
        DataSize accountHeap,
        Duration retention,
        int sweptPerSecond,
        int scannedMessages,
        QuotaLimits standardQuota,
        String defaultDomain,
        boolean scram,
        Countries countries) {
    /** The default for {@code hashMemory}, by which a verification takes about 80 ms of a core. */
    public static final DataSize HASH_MEMORY = DataSize.ofMebibytes(19);

    /** The default retention. */
    public static final Duration RETENTION = Duration.ofDays(14);

    /** The default for {@code scannedMessages}: scanning them takes one core a few seconds. */
    public static final int SCANNED_MESSAGES = 2_000;

    private static final int MOST_SCANNED_MESSAGES = 100_000;
    private static final int MOST_SWEPT_PER_SECOND = 1000;

    /** Sort keys take half as much again, and calls need the rest. */
    private static final int MOST_ACCOUNT_HEAP_PERCENT = 50;

    public MailboxServiceConfig {
        if (hashingThreads < 1) {
            throw new IllegalArgumentException("at least one hashing thread is required");
        }
        if (retention.isNegative()) {
            throw new IllegalArgumentException("the retention must not be negative");
        }
        if (scannedMessages < 0 || scannedMessages > MOST_SCANNED_MESSAGES) {
            throw new IllegalArgumentException(
                    "messages scanned by a search must be 0 to " + MOST_SCANNED_MESSAGES);
        }
        if (sweptPerSecond < 0 || sweptPerSecond > MOST_SWEPT_PER_SECOND) {
            throw new IllegalArgumentException(
                    "accounts swept per second must be 0 to " + MOST_SWEPT_PER_SECOND);
        }
    }

    /** Settings without a default domain, SCRAM or countries. */
    public MailboxServiceConfig(
            int hashingThreads,
            DataSize accountHeap,
            Duration retention,
            int sweptPerSecond,
            int scannedMessages,
            QuotaLimits standardQuota) {
        this(
                hashingThreads,
                HASH_MEMORY,
                accountHeap,
                retention,
                sweptPerSecond,
                scannedMessages,
                standardQuota,
                "",
                false,
                Countries.NONE);
    }

    /** These settings with a default domain. */
    public MailboxServiceConfig withDefaultDomain(String domain) {
        return new MailboxServiceConfig(
                hashingThreads,
                hashMemory,
                accountHeap,
                retention,
                sweptPerSecond,
                scannedMessages,
                standardQuota,
                domain,
                scram,
                countries);
    }

    /** These settings, with or without SCRAM. */
    public MailboxServiceConfig withScram(boolean isEnabled) {
        return new MailboxServiceConfig(
                hashingThreads,
                hashMemory,
                accountHeap,
                retention,
                sweptPerSecond,
                scannedMessages,
                standardQuota,
                defaultDomain,
                isEnabled,
                countries);
    }

    /** These settings with another cost of passwords. */
    public MailboxServiceConfig withHashMemory(DataSize memory) {
        return new MailboxServiceConfig(
                hashingThreads,
                memory,
                accountHeap,
                retention,
                sweptPerSecond,
                scannedMessages,
                standardQuota,
                defaultDomain,
                scram,
                countries);
    }

    /** These settings with another share of this process's heap for accounts. */
    public MailboxServiceConfig withAccountHeapPercent(int percent) {
        if (percent < 1 || percent > MOST_ACCOUNT_HEAP_PERCENT) {
            throw new IllegalArgumentException(
                    "account-heap-percent must be 1 to %d, not %d"
                            .formatted(MOST_ACCOUNT_HEAP_PERCENT, percent));
        }
        return new MailboxServiceConfig(
                hashingThreads,
                hashMemory,
                new DataSize(Runtime.getRuntime().maxMemory() / 100 * percent),
                retention,
                sweptPerSecond,
                scannedMessages,
                standardQuota,
                defaultDomain,
                scram,
                countries);
    }

    /** These settings with a database of countries. */
    public MailboxServiceConfig withCountries(Countries other) {
        return new MailboxServiceConfig(
                hashingThreads,
                hashMemory,
                accountHeap,
                retention,
                sweptPerSecond,
                scannedMessages,
                standardQuota,
                defaultDomain,
                scram,
                other);
    }

    /**
     * Settings that depend on this machine: half of the cores for hashing, and a quarter of the
     * heap for accounts.
     */
    public static MailboxServiceConfig forThisMachine(
            Duration retention,
            int sweptPerSecond,
            int scannedMessages,
            QuotaLimits standardQuota) {
        Runtime machine = Runtime.getRuntime();
        return new MailboxServiceConfig(
                Math.max(1, machine.availableProcessors() / 2),
                new DataSize(machine.maxMemory() / 4),
                retention,
                sweptPerSecond,
                scannedMessages,
                standardQuota);
    }

    /** The settings of accounts and logins. */
    AccountsConfig accounts() {
        return new AccountsConfig(hashingThreads, hashMemory, defaultDomain, scram, countries);
    }
}
