package io.culver.accounts.hosting;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;
import io.culver.accounts.limits.DomainLimits;
import io.culver.accounts.store.AccountSections;
import io.culver.accounts.store.Registry;
import io.culver.model.AccountId;
import io.culver.model.DomainName;
import io.culver.model.MailException;
import io.culver.model.Octets;
import io.culver.model.QuotaResource;
import io.culver.model.QuotaSetting;
import io.culver.model.time.Clocks;
import java.nio.ByteBuffer;
import java.time.Clock;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the standard quota of an account's domain. Until some domain has one, this reads nothing.
 * Afterwards it caches what it reads, and drops its caches when the <i>generation</i> changes: a
 * row that each change of a standard quota counts up. Thread-safe.
 */
public final class StandardQuotas {
    private static final Logger log = LoggerFactory.getLogger(StandardQuotas.class);
    private static final String SECTION = AccountSections.QUOTAS.at().text();
    private static final String GENERATION = "generation";

    private final Registry registry;
    private final DomainRows rows;
    private final Clock clock;
    private final AtomicReference<Optional<Caches>> caches =
            new AtomicReference<>(Optional.empty());

    /** Reads the generation. */
    public StandardQuotas(Registry registry, Clock clock) {
        this.registry = registry;
        this.rows = new DomainRows(registry);
        this.clock = clock;
        check();
    }

    /** What was read in one generation. */
    private record Caches(
            long generation,
            Cache<AccountId, Map<QuotaResource, QuotaSetting>> accounts,
            LoadingCache<DomainName, Optional<Standard>> domains) {}

    private record Standard(long firstCount, Map<QuotaResource, QuotaSetting> quota) {}

    /**
     * What the account's domain changes of the server's limits. Can fail with {@code UNAVAILABLE}.
     */
    public Map<QuotaResource, QuotaSetting> of(AccountId account) {
        return caches().map(it -> it.accounts.get(account, _ -> read(account, it)))
                .orElse(Map.of());
    }

    private Optional<Caches> caches() {
        return Objects.requireNonNull(caches.get());
    }

    private Map<QuotaResource, QuotaSetting> read(AccountId account, Caches now) {
        for (var membership : rows.memberships(account).entrySet()) {
            Optional<Standard> standard =
                    now.domains
                            .get(membership.getKey())
                            .filter(it -> it.firstCount <= membership.getValue().count());
            if (standard.isPresent()) {
                return standard.get().quota;
            }
        }
        return Map.of();
    }

    private Optional<Standard> read(DomainName domain) {
        return rows.find(domain)
                .map(DomainRows.Stored::ledger)
                .map(it -> new Standard(it.firstCount(), it.settings().quota()));
    }

    /** Notices changes by other nodes. To be called every {@link DomainLimits#QUOTA_CHECK}. */
    public void check() {
        try {
            registry.find(SECTION, GENERATION)
                    .map(StandardQuotas::generation)
                    .ifPresent(this::enter);
        } catch (MailException failure) {
            log.atDebug()
                    .setCause(failure)
                    .log("Standard quotas were not checked; the known ones stay");
        }
    }

    private void enter(long generation) {
        caches.updateAndGet(known ->
                known.filter(it -> it.generation >= generation)
                        .or(() -> Optional.of(newCaches(generation))));
    }

    private Caches newCaches(long generation) {
        return new Caches(
                generation,
                cache().expireAfterWrite(DomainLimits.QUOTA_CACHED).build(),
                cache().refreshAfterWrite(DomainLimits.QUOTA_CACHED)
                        .build(new LastKnown<DomainName, Optional<Standard>>(this::read)));
    }

    private Caffeine<Object, Object> cache() {
        return Caffeine.newBuilder()
                .maximumSize(DomainLimits.CACHED_QUOTAS)
                .ticker(() -> Clocks.ticks(clock))
                .executor(Runnable::run);
    }

    /** Makes this node read the domain of an account again. */
    void forget(AccountId account) {
        caches().ifPresent(it -> it.accounts.invalidate(account));
    }

    /** As {@link #announce}, unless no domain has ever had a standard quota. */
    void announceIfUsed() {
        if (registry.find(SECTION, GENERATION).isPresent()) {
            announce();
        }
    }

    /** Makes this node read all quotas again at once, and the others after their next check. */
    void announce() {
        Optional<Registry.Row> row = registry.find(SECTION, GENERATION);
        long next = row.map(StandardQuotas::generation).orElse(0L) + 1;
        Octets value = Octets.wrap(ByteBuffer.allocate(Long.BYTES).putLong(next).array());
        // If this fails, another node has counted up since the change, which serves as well.
        Registry.put(registry, row, new Registry.Row(SECTION, GENERATION, value));
        enter(next);
    }

    private static long generation(Registry.Row row) {
        return row.value().asReadOnlyBuffer().getLong();
    }
}
