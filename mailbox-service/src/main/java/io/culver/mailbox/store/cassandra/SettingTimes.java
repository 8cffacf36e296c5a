package io.culver.mailbox.store.cassandra;

import io.culver.accounts.store.Registry;
import io.culver.mailbox.store.CoreSections;
import io.culver.model.AccountId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Octets;
import io.culver.runtime.WritePermit;
import io.culver.storage.cassandra.CqlClient;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * The timestamps for plain writes that overwrite an account's settings. Each is taken by
 * compare-and-set, and is later than all that were taken before. So the later write wins, whatever
 * the nodes' clocks say and however late the earlier one arrives. Thread-safe. ADR 0110
 *
 * @param clock this node's, in microseconds
 */
record SettingTimes(Registry registry, LongSupplier clock) {
    private static final String ROW = "last";

    /** Each lost race is won by another writer of the same row. */
    private static final int ATTEMPTS = 20;

    /**
     * A time that is further ahead came from a clock that was far off. Earlier versions could not
     * overwrite rows that follow it.
     */
    static final long AHEAD_MICROS = TimeUnit.HOURS.toMicros(1);

    /** Fails with {@code UNAVAILABLE}; the setting is unchanged then. */
    long next(AccountId account) {
        // Taking a time changes nothing that a caller could see, so it needs no permit.
        return WritePermit.NONE.get(() -> take(CoreSections.SETTING_TIME.of(account).text()));
    }

    private long take(String section) {
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            Optional<Registry.Row> row = registry.find(section, ROW);
            long now = clock.getAsLong();
            long time =
                    row.flatMap(SettingTimes::decode)
                            .filter(it -> it < now + AHEAD_MICROS)
                            .map(it -> Math.max(now, it + 1))
                            .orElse(now);
            if (store(section, row, time)) {
                return time;
            }
        }
        throw new MailException(
                MailError.UNAVAILABLE, "Too many settings change at once; try again");
    }

    private boolean store(String section, Optional<Registry.Row> before, long time) {
        Octets value = Octets.wrap(ByteBuffer.allocate(Long.BYTES).putLong(time).array());
        try {
            return Registry.put(registry, before, new Registry.Row(section, ROW, value));
        } catch (MailException failure) {
            failure.rethrowUnless(MailError.OUTCOME_UNKNOWN);
            throw CqlClient.unavailable();
        }
    }

    private static Optional<Long> decode(Registry.Row row) {
        return Optional.of(row.value())
                .filter(it -> it.size() == Long.BYTES)
                .map(it -> it.asReadOnlyBuffer().getLong());
    }
}
