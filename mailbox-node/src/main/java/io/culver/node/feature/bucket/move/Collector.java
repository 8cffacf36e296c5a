package io.culver.node.feature.bucket.move;

import io.culver.mailbox.limits.ObjectLimits;
import io.culver.model.AccountId;
import io.culver.model.MailException;
import io.culver.node.feature.bucket.access.ObjectEnvironment;
import io.culver.node.feature.bucket.domain.ObjectName;
import io.culver.storage.bucket.Bucket;
import io.culver.storage.bucket.BucketException;
import io.micrometer.core.instrument.Counter;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;

/**
 * Deletes objects that nothing names: replaced parcels and index files, those of removed accounts,
 * failed writes, and what a restored store does not know. Thread-safe.
 *
 * <p>An object is named before it is written, and never again once its name was dropped. So it is
 * noted when a list first shows it unnamed, and deleted {@code keep} later. Every backup that is
 * younger than that finds its objects. It stays longer while another copy of the store may name it.
 */
public final class Collector {
    private final ObjectEnvironment environment;
    private final MoverPorts ports;
    private final Counter deleted;

    public Collector(ObjectEnvironment environment, MoverPorts ports) {
        this.environment = environment;
        this.ports = ports;
        deleted = environment.meters().counter("culver_objects_collected_total");
    }

    /**
     * Lists the objects with a prefix, if that is due. Fails with {@link BucketException}.
     *
     * @param failures receives what has failed for an account
     */
    public void collectIfDue(int prefix, BiConsumer<AccountId, MailException> failures) {
        Instant now = environment.now();
        Duration audit = environment.times().audit();
        if (Duration.between(environment.records().collected(prefix), now).abs().compareTo(audit)
                < 0) {
            return;
        }
        for (int bucket = 0; bucket < environment.buckets().size(); bucket++) {
            new Listing(bucket, now, failures).run(prefix);
        }
        if (audit.isPositive()) {
            environment.records().setCollected(prefix, now);
        }
    }

    /**
     * After an outage, this store may be a snapshot, and its original stopped: nothing else shows
     * that. So a short {@code keep} does not hold until that original has had time to come back.
     */
    private Duration keep() {
        Duration keep = environment.times().keep();
        Duration least = ObjectLimits.OTHER_COPY;
        return keep.compareTo(least) < 0 && ports.hadOutageWithin(least) ? least : keep;
    }

    /** One list of one bucket, account by account. */
    private final class Listing {
        private final int index;
        private final Bucket bucket;
        private final Instant begun;
        private final BiConsumer<AccountId, MailException> failures;
        private final List<ObjectName> objects = new ArrayList<>();

        private final Duration keep = keep();

        /** Absent until the first object is due. */
        private Optional<Boolean> mayDelete = Optional.empty();

        Listing(int index, Instant begun, BiConsumer<AccountId, MailException> failures) {
            this.index = index;
            this.bucket = environment.buckets().get(index);
            this.begun = begun;
            this.failures = failures;
        }

        void run(int prefix) {
            bucket.list(
                    ObjectName.prefix(prefix),
                    it -> ObjectName.parse(it.object()).ifPresent(this::add));
            finishAccount();
        }

        private void add(ObjectName object) {
            if (!objects.isEmpty() && !objects.getFirst().account().equals(object.account())) {
                finishAccount();
            }
            objects.add(object);
        }

        private void finishAccount() {
            if (objects.isEmpty()) {
                return;
            }
            AccountId account = objects.getFirst().account();
            try {
                environment.pause().forAbout(Duration.ZERO);
                environment.watch().requireSound();
                collect(account);
            } catch (MailException e) {
                failures.accept(account, e);
            }
            objects.clear();
        }

        private void collect(AccountId account) {
            Set<UUID> named = named(account);
            Instant now = environment.now();
            Map<UUID, Instant> known = environment.records().unnamed(account, index);
            Map<UUID, Instant> next = new LinkedHashMap<>();
            for (ObjectName object : objects) {
                Instant since = known.getOrDefault(object.id(), now);
                if (named.contains(object.id())) {
                    continue;
                }
                if (known.containsKey(object.id()) && isDue(since) && mayDelete()) {
                    bucket.delete(object.toString());
                    deleted.increment();
                } else if (next.size() < ObjectLimits.UNNAMED) {
                    next.put(object.id(), since);
                }
            }
            if (!next.equals(known)) {
                environment.records().setUnnamed(account, index, next);
            }
        }

        private boolean isDue(Instant unnamedSince) {
            return !unnamedSince.plus(keep).isAfter(begun)
                    && environment.hasPassed(keep, unnamedSince);
        }

        /** A damaged label fails: it may name anything. */
        private Set<UUID> named(AccountId account) {
            BooleanSupplier isRemoved =
                    () -> environment.store().accountLog().head(account).isEmpty();
            if (isRemoved.getAsBoolean()) { // by a node without a bucket, or while it was moved
                environment.records().forget(account, isRemoved);
            }
            Set<UUID> named = new HashSet<>(ports.indexFiles(account));
            environment
                    .records()
                    .forEachLabel(
                            account,
                            0,
                            (_, label) -> label.get().parcels().forEach(it -> named.add(it.id())));
            return named;
        }

        private boolean mayDelete() {
            if (mayDelete.isEmpty()) {
                mayDelete =
                        Optional.of(
                                environment.watch().mayDeleteFrom(bucket, ObjectLimits.OTHER_COPY));
            }
            return mayDelete.orElseThrow();
        }
    }
}
