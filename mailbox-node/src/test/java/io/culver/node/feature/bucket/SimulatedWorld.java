package io.culver.node.feature.bucket;

import static io.culver.node.feature.bucket.ModelMail.ACCOUNT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.mailbox.codec.meta.Blob;
import io.culver.mailbox.store.Head;
import io.culver.mailbox.store.Store;
import io.culver.mailbox.store.memory.MemoryStore;
import io.culver.model.AccountId;
import io.culver.model.EmailId;
import io.culver.model.MailException;
import io.culver.model.Octets;
import io.culver.node.feature.backup.RestoredLabels;
import io.culver.node.feature.bucket.access.ParcelRecords;
import io.culver.node.feature.bucket.domain.Installation;
import io.culver.node.feature.bucket.domain.Label;
import io.culver.node.feature.bucket.domain.Location;
import io.culver.node.feature.bucket.domain.ObjectName;
import io.culver.testkit.ManualClock;
import io.culver.testkit.bucket.FakeObjects;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** The store and the buckets of a simulation, and what must hold for them after each change. */
final class SimulatedWorld {
    /** Buckets lose objects up to this age: half of {@code settle}. */
    private static final Duration YOUNG = Duration.ofHours(12);

    private static final AccountId NO_ACCOUNT = new AccountId(new UUID(0, 0));

    final ManualClock clock = new ManualClock();
    final List<FakeObjects> buckets;
    Store store = MemoryStore.open();
    ModelMail mail = new ModelMail();

    private final RandomGenerator random;

    SimulatedWorld(RandomGenerator random, int count) {
        this.random = random;
        buckets =
                Stream.generate(() -> new FakeObjects(clock, random, YOUNG)).limit(count).toList();
        buckets.forEach(it ->
                it.onDeletion(
                        name -> assertFalse(named().contains(name), "a named object is deleted")));
        store.accountLog().create(ACCOUNT, Head.EMPTY);
    }

    ParcelRecords records() {
        return new ParcelRecords(store.parcels(), random);
    }

    Map<Long, Label> labels() {
        Map<Long, Label> labels = new HashMap<>();
        records()
                .forEachLabel(ACCOUNT, 0, (partition, label) -> labels.put(partition, label.get()));
        return labels;
    }

    /** The parcels of a simulation have one object each. */
    Set<String> named() {
        return labels().values().stream()
                .flatMap(it -> it.parcels().stream())
                .map(it -> new ObjectName(ACCOUNT, it.id(), 0).toString())
                .collect(Collectors.toSet());
    }

    boolean hasRows(Blob blob) {
        return IntStream.range(0, blob.chunks()).allMatch(it -> chunk(store, blob, it).isPresent());
    }

    private static Optional<Octets> chunk(Store from, Blob blob, int index) {
        try {
            return Optional.of(from.blobs().getUnencrypted(blob.id(), index));
        } catch (MailException _) {
            return Optional.empty();
        }
    }

    /**
     * Each living message has its rows, or is in an installed parcel that a bucket has, of a store
     * that earlier versions refuse.
     */
    void check() {
        Map<Long, Label> labels = new HashMap<>();
        mail.living.forEach((email, message) -> {
            boolean isSlim = isSlim(email);
            assertTrue(
                    !isSlim || store.messages().slimMetas().orElseThrow().mark().isSet(),
                    "0.4 would start");

            if (isSlim || !hasRows(message.blob())) {
                Optional<Location> location =
                        labels.computeIfAbsent(
                                        Label.partition(email), it -> records().label(ACCOUNT, it))
                                .locate(ACCOUNT, email);
                assertTrue(location.isPresent(), "rows are gone without an installed parcel");
                String object = location.get().extent(0).object();
                assertTrue(buckets.stream().anyMatch(it -> it.has(object)), "mail is lost");
                assertTrue(store.parcels().needsBucket().isSet(), "earlier versions would start");
            }
        });
    }

    private boolean isSlim(EmailId email) {
        return ModelMail.meta(store, email).orElseThrow().isSlim();
    }

    /** What must hold after a quiet time. */
    void checkAtRest() {
        for (FakeObjects bucket : buckets) {
            Set<String> parcels = new HashSet<>(bucket.contents().keySet());
            parcels.removeIf(it -> !it.contains("/"));
            assertTrue(named().containsAll(parcels), "an unnamed object exists");
            assertTrue(parcels.containsAll(named()), "a named object is missing");
            assertTrue(
                    bucket.overwritten().stream().noneMatch(it -> it.contains("/")),
                    "a name has had two contents");
        }
        Set<EmailId> withKeys =
                labels().values().stream()
                        .flatMap(it -> it.emails(_ -> true).stream())
                        .collect(Collectors.toSet());
        assertEquals(
                Set.copyOf(mail.living.keySet()),
                withKeys,
                "exactly the living messages have keys");
        mail.living
                .values()
                .forEach(
                        it -> assertTrue(chunk(store, it.blob(), 0).isEmpty(), "rows have stayed"));
        assertTrue(mail.living.keySet().stream().allMatch(this::isSlim), "whole metas have stayed");
    }

    /** A backup: its labels are copied some time after the rest. */
    final class Snapshot {
        private final Instant begun = clock.instant();
        private final Store copy = MemoryStore.open();
        private final ModelMail mailThen = mail.copy();
        private final Optional<Installation> before = records().installation();

        Snapshot() {
            copy.accountLog().create(ACCOUNT, Head.EMPTY);
            List<EmailId> emails =
                    Stream.concat(mail.living.keySet().stream(), mail.expunged.keySet().stream())
                            .toList();
            store.messages()
                    .get(ACCOUNT, emails)
                    .found()
                    .forEach((email, meta) -> {
                        copy.messages().put(ACCOUNT, email, meta.decodeListed());
                        if (meta.isSlim()) {
                            copy.messages().slimMetas().orElseThrow().slim(ACCOUNT, List.of(email));
                        }
                        for (int i = 0; i < meta.blob().chunks(); i++) {
                            int index = i;
                            chunk(store, meta.blob(), i)
                                    .ifPresent(it ->
                                            copy.blobs()
                                                    .putUnencrypted(meta.blob().id(), index, it));
                        }
                    });
        }

        /** Returns false if the command would fail, as mail is being returned. */
        boolean finish() {
            for (AccountId account : List.of(NO_ACCOUNT, ACCOUNT)) {
                Stream.concat(
                                LongStream.range(-4, 0)
                                        .boxed()
                                        .flatMap(it -> store.parcels().find(account, it).stream()),
                                store.parcels().list(account, 0, Integer.MAX_VALUE).stream())
                        .forEach(it -> copy.parcels().swap(account, Optional.empty(), it));
            }
            return before.filter(it -> it.direction() == Installation.Direction.RETURNING).isEmpty()
                    && before.map(Installation::returns)
                            .orElse(0)
                            .equals(records().installation().map(Installation::returns).orElse(0));
        }

        Instant begun() {
            return begun;
        }

        void restore() {
            var labels = new RestoredLabels(copy, begun);
            labels.markAsCopy();
            labels.repair(ACCOUNT, new EmailId(mailThen.nextEmail));
            store = copy;
            mail = mailThen;
        }
    }
}
