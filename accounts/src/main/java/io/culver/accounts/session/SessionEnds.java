package io.culver.accounts.session;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.culver.accounts.access.Grant;
import io.culver.accounts.store.GrantRecords;
import io.culver.accounts.store.SessionEnd;
import io.culver.model.AccountId;
import io.culver.model.time.Clocks;
import io.culver.runtime.memory.HeapShare;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The recorded ends of sessions. One read serves the renewals of all sessions of an account, at all
 * front ends. Thread-safe.
 */
final class SessionEnds {
    /** How long a read serves. Grants are renewed after a third of their time. */
    static final Duration AGE = Grants.VALIDITY.dividedBy(3);

    private static final int ENTRY_OCTETS = 200;

    private final GrantRecords records;
    private final Clock clock;
    private final Cache<AccountId, Read> reads;

    /** The ends of an account's sessions that were recorded before this time. */
    record Read(Instant time, List<SessionEnd> ends) {
        Read and(Read other) {
            return new Read(
                    time.isBefore(other.time) ? time : other.time,
                    Stream.concat(ends.stream(), other.ends.stream()).toList());
        }
    }

    SessionEnds(GrantRecords records, Clock clock) {
        this.records = records;
        this.clock = clock;
        reads =
                Caffeine.newBuilder()
                        .maximumWeight(HeapShare.GRANTS.entries(ENTRY_OCTETS))
                        .<AccountId, Read>weigher((_, read) -> 1 + read.ends().size())
                        .executor(Runnable::run)
                        .build();
    }

    /** For each grant, the ends that may concern it, from recent reads that are newer than it. */
    Map<Grant, Read> newerThan(List<Grant> grants) {
        Map<AccountId, Read> found = read(grants);
        Map<Grant, Read> byGrant = new HashMap<>();
        for (Grant grant : grants) {
            accounts(grant)
                    .forEach(it ->
                            byGrant.merge(grant, Objects.requireNonNull(found.get(it)), Read::and));
        }
        return byGrant;
    }

    /** A session for another user also ends with the account that acts. */
    static List<AccountId> accounts(Grant grant) {
        return Stream.concat(Stream.of(grant.account()), grant.identity().actingAccount().stream())
                .toList();
    }

    private Map<AccountId, Read> read(List<Grant> grants) {
        Instant now = clock.instant().truncatedTo(ChronoUnit.MILLIS);
        Map<AccountId, Read> found = new HashMap<>();
        Set<AccountId> unread = new HashSet<>();
        for (Grant grant : grants) {
            for (AccountId account : accounts(grant)) {
                Read known = reads.getIfPresent(account);
                if (known != null
                        && known.time().isAfter(grant.end().minus(Grants.VALIDITY))
                        && Clocks.isRecent(known.time(), AGE, now)) {
                    found.put(account, known);
                } else {
                    unread.add(account);
                }
            }
        }
        Map<AccountId, List<SessionEnd>> ends =
                records.sessionEnds(unread).stream()
                        .collect(Collectors.groupingBy(SessionEnd::account));
        for (AccountId account : unread) {
            var read = new Read(now, List.copyOf(ends.getOrDefault(account, List.of())));
            found.put(account, read);
            reads.put(account, read);
        }
        return found;
    }

    void add(SessionEnd end) {
        records.add(end);
        reads.invalidate(end.account());
    }
}
