package io.culver.node.feature.bucket;

import static io.culver.node.feature.bucket.ModelMail.ACCOUNT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.mailbox.codec.meta.ContentBlob;
import io.culver.mailbox.codec.meta.StoredMeta;
import io.culver.mailbox.contents.DeleteContents;
import io.culver.mailbox.owner.ContentDeleter;
import io.culver.mailbox.store.BlobStore;
import io.culver.mailbox.store.MessageStore;
import io.culver.mailbox.store.ParcelRows;
import io.culver.mailbox.store.SlimMetas;
import io.culver.mailbox.store.Store;
import io.culver.model.DataSize;
import io.culver.model.EmailId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.node.feature.bucket.Actors.Actor;
import io.culver.node.feature.bucket.access.KeyDeleter;
import io.culver.node.feature.bucket.access.ObjectEnvironment;
import io.culver.node.feature.bucket.access.ObjectsConfig;
import io.culver.node.feature.bucket.domain.Installation;
import io.culver.node.feature.bucket.domain.ObjectName;
import io.culver.node.feature.bucket.domain.ObjectTimes;
import io.culver.node.feature.bucket.domain.Parcel;
import io.culver.node.feature.bucket.move.Collector;
import io.culver.node.feature.bucket.move.Mover;
import io.culver.node.feature.bucket.move.Returner;
import io.culver.node.feature.bucket.move.Tally;
import io.culver.node.feature.bucket.read.ObjectReaders;
import io.culver.storage.NeedsBucket;
import io.culver.storage.bucket.Bucket;
import io.culver.storage.bucket.BucketException;
import io.culver.storage.bucket.BucketFault;
import io.culver.storage.codec.SealingKeys;
import io.culver.testkit.bucket.FakeObjects;
import io.culver.testkit.bucket.ObjectFault;
import io.micrometer.core.instrument.composite.CompositeMeterRegistry;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * One seed of the life of parcels. Two nodes move and collect, a user adds and expunges mail, a
 * client reads it, and an operator takes backups, restores them, and returns all mail. Any call of
 * the store or a bucket can be late, fail, lose its response, or be the last of its process. Then
 * all is quiet for 70 days.
 */
final class ObjectSimulation {
    private static final Duration STORM = Duration.ofDays(45);
    private static final Duration QUIET = Duration.ofDays(70);

    /** Processes wake at the same times, so that their calls interleave. */
    private static final Duration TICK = Duration.ofHours(12);

    /** A defect that the invariants must find. */
    enum Mutant {
        NONE,
        VERIFIED_AT_ONCE,
        ROWS_DELETED_TOO_EARLY,
        COLLECTED_TOO_EARLY,
        NEVER_COLLECTED,
        RETURN_IGNORES_THE_LEASE
    }

    private final SplittableRandom random;
    private final Mutant mutant;
    private final SimulatedWorld world;
    private final Actors actors;
    private final Map<String, Long> events;
    private final boolean returns;
    private boolean isStorm = true;
    private Optional<SimulatedWorld.Snapshot> backup = Optional.empty();

    /**
     * @param events counts what has happened
     */
    ObjectSimulation(long seed, Mutant mutant, Map<String, Long> events) {
        this.random = new SplittableRandom(seed);
        this.mutant = mutant;
        this.events = events;
        world = new SimulatedWorld(random, random.nextInt(3) == 0 ? 2 : 1);
        actors = new Actors(world.clock);
        returns = random.nextInt(3) == 0;
    }

    private void count(String event, long times) {
        events.merge(event, times, Long::sum);
    }

    /** Throws an {@link AssertionError} if an invariant breaks. */
    void run() {
        Instant begin = world.clock.instant();
        Instant upgraded = begin.plus(Duration.ofDays(random.nextInt(12)));
        world.mail.hasEarlierNodes = () -> world.clock.instant().isBefore(upgraded);
        try {
            startAll();
            while (world.clock.instant().isBefore(begin.plus(STORM))) {
                changeFaults();
                runFor(Duration.ofHours(random.nextLong(1, 200)));
                sometimesRestore();
            }
            isStorm = false;
            world.buckets.forEach(FakeObjects::heal);
            runFor(Duration.ofDays(30)); // paused processes wake, and the last mail moves
            runFor(QUIET);
            world.checkAtRest();
            world.buckets.forEach(
                    it -> it.injected().forEach((fault, times) -> count(fault.name(), times)));
        } finally {
            actors.endAll();
        }
    }

    private void runFor(Duration time) {
        actors.runUntil(
                world.clock.instant().plus(time),
                () -> world.buckets.forEach(FakeObjects::catchUp));
        world.check();
    }

    private void startAll() {
        Stream.<Consumer<Node>>of(this::move, this::move, this::use, this::read, this::operate)
                .forEach(work ->
                        actors.start(actor -> {
                            var process = new Node(actor);
                            while (true) {
                                long tick = (isStorm ? TICK : TICK.multipliedBy(4)).toMillis();
                                actor.sleep(
                                        Duration.ofMillis(
                                                tick
                                                        - world.clock.millis() % tick
                                                        + random.nextInt(20)));
                                try {
                                    work.accept(process);
                                } catch (MailException | BucketException _) {
                                    count("failed steps", 1);
                                }
                            }
                        }));
    }

    private void changeFaults() {
        for (FakeObjects bucket : world.buckets) {
            bucket.heal();
            for (ObjectFault fault : ObjectFault.values()) {
                if (random.nextInt(4) == 0) {
                    bucket.set(
                            fault,
                            random.nextInt(12) == 0
                                    ? 1
                                    : fault == ObjectFault.LOSES_YOUNG
                                            ? 0.05
                                            : 0.1 * random.nextDouble());
                }
            }
        }
    }

    private void sometimesRestore() {
        Instant oldest =
                world.clock.instant().minus(UsualTimes.OF_OBJECTS.keep()).plus(Duration.ofDays(1));
        if (backup.filter(it -> it.begun().isAfter(oldest)).isPresent() && random.nextInt(5) == 0) {
            actors.endAll();
            backup.orElseThrow().restore();
            backup = Optional.empty();
            count("restores", 1);
            world.check();
            startAll();
        }
    }

    private void move(Node node) {
        node.environment.watch().check();
        var tally = new Tally(node.environment.meters());
        try {
            if (random.nextInt(4) == 0) {
                node.mover.visitNow(ACCOUNT, node.environment.now(), tally);
            } else {
                node.mover.visitIfDue(ACCOUNT, tally);
            }
        } finally {
            count("messages installed", tally.count(Tally.Kind.INSTALLED));
            count("messages freed", tally.count(Tally.Kind.FREED));
            node.actor.requireAlive();
            if (mutant != Mutant.NEVER_COLLECTED) {
                new Collector(node.environment, world.mail)
                        .collectIfDue(ObjectName.hash(ACCOUNT), (_, _) -> {});
            }
        }
    }

    /** Earlier versions leave the keys of contents that they delete. */
    private void use(Node node) {
        ModelMail mail = world.mail;
        Instant now = world.clock.instant();
        while (isStorm && random.nextInt(mail.living.size() < 3 ? 2 : 6) == 0) {
            mail.nextEmail += random.nextInt(60);
            byte[] body = new byte[random.nextInt(100) == 0 ? 140_000 : random.nextInt(100)];
            var _ = mail.add(world.store, body, now);
        }
        if (isStorm && !mail.living.isEmpty() && random.nextInt(7) == 0) {
            EmailId email = any(mail);
            mail.living.remove(email);
            mail.expunged.put(email, now);
        }
        List<EmailId> expired =
                mail.expunged.entrySet().stream()
                        .filter(it -> it.getValue().plus(TICK).isBefore(now))
                        .map(Map.Entry::getKey)
                        .toList();
        if (!expired.isEmpty()) {
            Store store = node.environment.store();
            ContentDeleter deleter =
                    mail.hasEarlierNodes.getAsBoolean()
                            ? new DeleteContents(world.store.messages(), world.store.blobs())
                            : new KeyDeleter(
                                    new DeleteContents(store.messages(), store.blobs()),
                                    node.environment.records(),
                                    _ -> {});
            count("messages expired", deleter.delete(ACCOUNT, expired));
            expired.forEach(mail.expunged::remove);
        }
    }

    private EmailId any(ModelMail mail) {
        return List.copyOf(mail.living.keySet()).get(random.nextInt(mail.living.size()));
    }

    /** A bucket that hides or damages an object again and again is taken to have lost it. */
    private void read(Node node) {
        ModelMail mail = world.mail;
        for (int i = 0; i < (isStorm ? 2 : 1) && !mail.living.isEmpty(); i++) {
            EmailId email = any(mail);
            ModelMail.Message message = Objects.requireNonNull(mail.living.get(email));
            boolean wasQuiet = !isStorm;
            try {
                assertEquals(
                        message.octets(),
                        ModelMail.read(node.readers.store().blobs(), email, message.blob()),
                        "wrong octets");
                count(world.hasRows(message.blob()) ? "reads of rows" : "reads of parcels", 1);
                Optional<StoredMeta> whole =
                        ModelMail.meta(node.readers.store(), email).filter(it -> !it.isSlim());
                whole.ifPresent(it -> assertEquals(message.meta(), it.decode(), "wrong meta"));
                assertTrue(whole.isPresent() || !wasQuiet, "no whole meta");
            } catch (MailException e) {
                assertTrue(
                        !mail.living.containsKey(email)
                                || (!wasQuiet && e.error() != MailError.NO_SUCH_MESSAGE),
                        "a living message is refused with " + e.error());
            }
        }
    }

    private void operate(Node node) {
        Optional<Installation> installation = world.records().installation();
        if (!isStorm
                || random.nextInt(4) == 0
                || installation.filter(Installation::isCopy).isPresent()) {
            node.environment.watch().adopt();
        }
        if (installation
                        .filter(it -> it.direction() != Installation.Direction.TO_BUCKETS)
                        .isPresent()
                && (!isStorm || random.nextInt(4) == 0)) {
            node.environment
                    .records()
                    .changeInstallation(it -> it.withDirection(Installation.Direction.TO_BUCKETS));
        } else if (isStorm && returns && random.nextInt(6) == 0) {
            bringBack(node);
        } else if (isStorm && installation.isPresent() && random.nextInt(15) == 0) {
            SimulatedWorld.Snapshot snapshot = world.new Snapshot();
            node.actor.sleep(Duration.ofMillis(random.nextInt(1_000_000)));
            backup = snapshot.finish() ? Optional.of(snapshot) : backup;
        }
    }

    private void bringBack(Node node) {
        ObjectEnvironment it = node.environment;
        Clock clock =
                mutant == Mutant.RETURN_IGNORES_THE_LEASE
                        ? Clock.fixed(Instant.parse("2100-01-01T00:00:00Z"), ZoneOffset.UTC)
                        : it.clock();
        var returner =
                new Returner(
                        new ObjectEnvironment(
                                it.config(),
                                it.store(),
                                it.buckets(),
                                it.records(),
                                it.keys(),
                                it.watch(),
                                clock,
                                random,
                                it.pause(),
                                it.threads(),
                                it.meters()),
                        world.mail,
                        node.readers.store());
        int number = returner.begin();
        for (int pass = 0; pass < 5; pass++) {
            var tally = new Tally(it.meters());
            returner.visit(ACCOUNT, tally);
            count("messages returned", tally.count(Tally.Kind.RETURNED));
            if (tally.waiting().isEmpty() && tally.count(Tally.Kind.SKIPPED) == 0) {
                returner.end(number);
                count("returns", 1);
                return;
            }
            node.actor.sleep(Duration.ofMinutes(random.nextInt(60)).plusMillis(1));
        }
    }

    /** A process from its start to its death. */
    private final class Node {
        private final Actor actor;
        private final ObjectEnvironment environment;
        private final ObjectReaders readers;
        private final Mover mover;

        Node(Actor actor) {
            this.actor = actor;
            ObjectTimes usual = UsualTimes.OF_OBJECTS;
            var times =
                    new ObjectTimes(
                            Duration.ofDays(1),
                            mutant == Mutant.VERIFIED_AT_ONCE ? Duration.ZERO : usual.settle(),
                            usual.deleteAfter(),
                            usual.abandon(),
                            mutant == Mutant.COLLECTED_TOO_EARLY
                                    ? Duration.ofDays(1)
                                    : usual.keep(),
                            Duration.ofDays(7),
                            TICK);
            List<Bucket> buckets =
                    world.buckets.stream()
                            .map(it -> remote(Bucket.class, new FakeBucket("fake", it)))
                            .toList();
            Store it = world.store;
            var store =
                    new Store(
                            it.accountLog(),
                            it.snapshots(),
                            remote(MessageStore.class, it.messages()),
                            remote(BlobStore.class, it.blobs()),
                            it.indexManifests(),
                            remote(ParcelRows.class, it.parcels()),
                            it.retentions(),
                            it.uidls(),
                            it.expiries(),
                            it.positions(),
                            it.marks(),
                            it.accounts(),
                            it.disk(),
                            it.backup(),
                            it.lostChanges(),
                            Optional.empty(),
                            it.layout(),
                            () -> {});
            var config =
                    new ObjectsConfig(
                            buckets,
                            SealingKeys.parse(List.of(), random),
                            times,
                            true,
                            true,
                            DataSize.ofMebibytes(1 << 20),
                            Optional.of(new DataSize(130)));
            environment =
                    ObjectEnvironment.of(
                            config,
                            store,
                            world.clock,
                            random,
                            actor::sleep,
                            Runnable::run,
                            new CompositeMeterRegistry());
            readers = new ObjectReaders(environment, (_, _) -> {});
            mover = new Mover(environment, world.mail, readers.store());
        }

        private <T> T remote(Class<T> port, T real) {
            return port.cast(
                    Proxy.newProxyInstance(
                            port.getClassLoader(),
                            new Class<?>[] {port},
                            (proxy, method, arguments) -> {
                                String name = method.getName();
                                if (name.equals("uncached")) {
                                    return proxy;
                                }
                                if (name.equals("slimMetas")) {
                                    return ((MessageStore) real)
                                            .slimMetas()
                                            .map(it -> remote(SlimMetas.class, it));
                                }
                                if (Set.of("name", "compresses", "needsBucket", "mark")
                                        .contains(name)) {
                                    Object result = method.invoke(real, arguments);
                                    return result instanceof NeedsBucket mark
                                            ? remote(NeedsBucket.class, mark)
                                            : result;
                                }
                                disturb(real, Set.of("deleteOctets", "slim").contains(name));
                                try {
                                    Object result = method.invoke(real, arguments);
                                    afterCall(name);
                                    disturb(real, false);
                                    return result;
                                } catch (InvocationTargetException e) {
                                    throw Objects.requireNonNull(e.getCause());
                                }
                            }));
        }

        private void afterCall(String method) {
            if (mutant == Mutant.ROWS_DELETED_TOO_EARLY && method.equals("swap")) {
                world.labels().values().stream()
                        .flatMap(it ->
                                it
                                        .emails(parcel -> parcel.stage() == Parcel.Stage.WRITTEN)
                                        .stream())
                        .forEach(it -> world.store.blobs().delete(ContentBlob.of(ACCOUNT, it), 1));
            }
            if (Set.of("swap", "delete", "deleteOctets", "set", "put", "slim").contains(method)) {
                world.check();
            }
        }

        /**
         * @param isLeased whether the call must arrive within the lease for deleting rows
         */
        private void disturb(Object callee, boolean isLeased) {
            actor.requireAlive();
            int chance = isStorm ? random.nextInt(2_000) : Integer.MAX_VALUE;
            if (chance < 3) {
                count("deaths", 1);
                actor.die();
            } else if (chance < 9) {
                throw callee instanceof Bucket bucket
                        ? new BucketException(bucket, BucketFault.AWAY)
                        : new MailException(MailError.UNAVAILABLE, "The store does not answer");
            } else if (isLeased && chance < 1_000) {
                actor.sleep(Duration.ofMinutes(random.nextInt(25)));
            } else if (chance < 12) {
                actor.sleep(TICK.multipliedBy(1L << random.nextInt(5)));
            } else if (chance < 20) {
                actor.sleep(Duration.ofMinutes(random.nextInt(120)));
            } else if (chance < 300) {
                actor.sleep(Duration.ofMillis(random.nextInt(10)));
            }
        }
    }
}
