package io.culver.node.feature.bucket;

import static io.culver.node.feature.bucket.ModelMail.ACCOUNT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.mailbox.codec.meta.Blob;
import io.culver.mailbox.contents.DeleteContents;
import io.culver.mailbox.store.BlobStore;
import io.culver.mailbox.store.Head;
import io.culver.mailbox.store.Store;
import io.culver.mailbox.store.memory.MemoryStore;
import io.culver.model.DataSize;
import io.culver.model.EmailId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.node.feature.bucket.access.KeyDeleter;
import io.culver.node.feature.bucket.access.ObjectEnvironment;
import io.culver.node.feature.bucket.access.ObjectsConfig;
import io.culver.node.feature.bucket.domain.ObjectName;
import io.culver.node.feature.bucket.move.Collector;
import io.culver.node.feature.bucket.move.LocationCounts;
import io.culver.node.feature.bucket.move.Mover;
import io.culver.node.feature.bucket.move.Tally;
import io.culver.node.feature.bucket.read.ObjectReaders;
import io.culver.storage.bucket.Bucket;
import io.culver.storage.codec.SealingKeys;
import io.culver.testkit.ManualClock;
import io.culver.testkit.bucket.FakeObjects;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;

/** One node with the standard times, an account and two buckets, on a manual clock. */
abstract class MovingNode {
    static final Duration DAY = Duration.ofDays(1);

    final ManualClock clock = new ManualClock();
    final SplittableRandom random = new SplittableRandom(1);
    final Store store = MemoryStore.open();
    final ModelMail mail = new ModelMail();
    final FakeObjects first = new FakeObjects(clock, random, Duration.ZERO);
    final FakeObjects second = new FakeObjects(clock, random, Duration.ZERO);

    Optional<DataSize> large = Optional.empty();
    ObjectEnvironment node = node(SealingKeys.none(), first);

    ObjectEnvironment node(SealingKeys keys, FakeObjects... buckets) {
        return nodeOn(store, keys, buckets);
    }

    ObjectEnvironment nodeOn(Store view, SealingKeys keys, FakeObjects... buckets) {
        var config =
                new ObjectsConfig(
                        Stream.of(buckets).<Bucket>map(it -> new FakeBucket("fake", it)).toList(),
                        keys,
                        UsualTimes.OF_OBJECTS,
                        true,
                        true,
                        DataSize.ofMebibytes(64),
                        large);
        return ObjectEnvironment.of(
                config,
                view,
                clock,
                random,
                clock::advance,
                Runnable::run,
                new SimpleMeterRegistry());
    }

    @BeforeEach
    void createAccount() {
        store.accountLog().create(ACCOUNT, Head.EMPTY);
    }

    @CanIgnoreReturnValue
    List<EmailId> add(int count, int size) {
        return IntStream.range(0, count)
                .mapToObj(_ -> {
                    byte[] body = new byte[size];
                    random.nextBytes(body);
                    return mail.add(store, body, clock.instant());
                })
                .toList();
    }

    /** Runs the rounds of some days, and returns how many messages were skipped. */
    long pass(int days) {
        var mover = new Mover(node, mail, new ObjectReaders(node, (_, _) -> {}).store());
        var tally = new Tally(node.meters());
        for (int round = 0; round < 4 * days; round++) {
            clock.advance(DAY.dividedBy(4));
            node.watch().check();
            mover.visitIfDue(ACCOUNT, tally);
            new Collector(node, mail).collectIfDue(ObjectName.hash(ACCOUNT), (_, _) -> {});
        }
        return tally.count(Tally.Kind.SKIPPED);
    }

    LocationCounts locationCounts() {
        var locationCounts = new LocationCounts(node.records());
        locationCounts.add(ACCOUNT, mail.contentAges(ACCOUNT));
        return locationCounts;
    }

    long moved() {
        return locationCounts().in(LocationCounts.Place.BUCKET).messages();
    }

    static List<String> parcels(FakeObjects bucket) {
        return bucket.contents().keySet().stream().filter(it -> it.contains("/")).toList();
    }

    void assertReadable() {
        Store readers = new ObjectReaders(node, (_, _) -> {}).store();
        mail.living.forEach((email, it) ->
                assertEquals(it.meta(), ModelMail.meta(readers, email).orElseThrow().decode()));
        BlobStore blobs = readers.blobs();
        mail.living.forEach(
                (email, it) -> assertEquals(it.octets(), ModelMail.read(blobs, email, it.blob())));
    }

    MailError refusal(EmailId email, Blob blob) {
        return assertThrows(
                        MailException.class,
                        () ->
                                ModelMail.read(
                                        new ObjectReaders(node, (_, _) -> {}).store().blobs(),
                                        email,
                                        blob))
                .error();
    }

    Blob blob(EmailId email) {
        return Objects.requireNonNull(mail.living.get(email)).blob();
    }

    void expire(List<EmailId> emails) {
        emails.forEach(mail.living::remove);
        assertEquals(
                emails.size(),
                new KeyDeleter(
                                new DeleteContents(store.messages(), store.blobs()),
                                node.records(),
                                _ -> {})
                        .delete(ACCOUNT, emails));
    }
}
