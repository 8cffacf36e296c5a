package io.culver.mailbox.objects;

import static io.culver.mailbox.objects.ModelMail.ACCOUNT;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.mailbox.codec.meta.Blob;
import io.culver.mailbox.contents.DeleteContents;
import io.culver.mailbox.ingest.FileChunks;
import io.culver.mailbox.limits.MailboxLimits;
import io.culver.mailbox.limits.ObjectLimits;
import io.culver.mailbox.objects.access.KeyDeleter;
import io.culver.mailbox.objects.access.ObjectEnvironment;
import io.culver.mailbox.objects.access.ObjectsConfig;
import io.culver.mailbox.objects.domain.Label;
import io.culver.mailbox.objects.domain.ObjectName;
import io.culver.mailbox.objects.domain.ObjectTimes;
import io.culver.mailbox.objects.domain.PackedMessage;
import io.culver.mailbox.objects.domain.Parcel;
import io.culver.mailbox.objects.move.Census;
import io.culver.mailbox.objects.move.Collector;
import io.culver.mailbox.objects.move.Mover;
import io.culver.mailbox.objects.move.Tally;
import io.culver.mailbox.objects.read.ObjectReaders;
import io.culver.mailbox.search.IndexCopies;
import io.culver.mailbox.search.IndexFiles;
import io.culver.mailbox.store.BlobStore;
import io.culver.mailbox.store.ParcelRows;
import io.culver.mailbox.store.Store;
import io.culver.mailbox.store.memory.MemoryStore;
import io.culver.model.AccountId;
import io.culver.model.BlobId;
import io.culver.model.DataSize;
import io.culver.model.EmailId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Octets;
import io.culver.storage.bucket.Bucket;
import io.culver.storage.bucket.BucketException;
import io.culver.storage.bucket.BucketFault;
import io.culver.storage.codec.SealingKeys;
import io.culver.testkit.ManualClock;
import io.culver.testkit.bucket.FakeObjects;
import io.culver.testkit.bucket.ObjectFault;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What moves when, with the standard times and messages of real sizes. */
class MoverTest {
    private static final Duration DAY = Duration.ofDays(1);

    private final ManualClock clock = new ManualClock();
    private final SplittableRandom random = new SplittableRandom(1);
    private final Store store = MemoryStore.open();
    private final ModelMail mail = new ModelMail();
    private final FakeObjects first = new FakeObjects(clock, random, Duration.ZERO);
    private final FakeObjects second = new FakeObjects(clock, random, Duration.ZERO);

    private ObjectEnvironment node = node(SealingKeys.none(), first);

    private ObjectEnvironment node(SealingKeys keys, FakeObjects... buckets) {
        var config =
                new ObjectsConfig(
                        Stream.of(buckets).<Bucket>map(it -> new FakeBucket("fake", it)).toList(),
                        keys,
                        ObjectTimes.STANDARD,
                        true,
                        true,
                        DataSize.ofMebibytes(64));
        return ObjectEnvironment.of(
                config,
                store,
                clock,
                random,
                clock::advance,
                Runnable::run,
                new SimpleMeterRegistry());
    }

    @BeforeEach
    void createAccount() {
        store.accountLog().create(ACCOUNT);
    }

    private List<EmailId> add(int count, int size) {
        return IntStream.range(0, count)
                .mapToObj(_ -> {
                    byte[] body = new byte[size];
                    random.nextBytes(body);
                    return mail.add(store, body, clock.instant());
                })
                .toList();
    }

    /** Runs the rounds of some days, and returns how many messages were skipped. */
    private long pass(int days) {
        var mover = new Mover(node, mail, new ObjectReaders(node).blobs());
        var tally = new Tally(node.meters());
        for (int round = 0; round < 4 * days; round++) {
            clock.advance(DAY.dividedBy(4));
            node.watch().check();
            mover.visitIfDue(ACCOUNT, tally);
            new Collector(node, mail).collectIfDue(ObjectName.hash(ACCOUNT), (_, _) -> {});
        }
        return tally.count(Tally.Kind.SKIPPED);
    }

    private Census census() {
        var census = new Census(node.records());
        census.add(ACCOUNT, mail.survey(ACCOUNT));
        return census;
    }

    private long moved() {
        return census().in(Census.Place.BUCKET).messages();
    }

    private static List<String> parcels(FakeObjects bucket) {
        return bucket.contents().keySet().stream().filter(it -> it.contains("/")).toList();
    }

    private void assertReadable() {
        BlobStore blobs = new ObjectReaders(node).blobs();
        mail.living.forEach(
                (email, it) -> assertEquals(it.octets(), ModelMail.read(blobs, email, it.blob())));
    }

    private MailError refusal(EmailId email, Blob blob) {
        return assertThrows(
                        MailException.class,
                        () -> ModelMail.read(new ObjectReaders(node).blobs(), email, blob))
                .error();
    }

    private Blob blob(EmailId email) {
        return Objects.requireNonNull(mail.living.get(email)).blob();
    }

    private void expire(List<EmailId> emails) {
        emails.forEach(mail.living::remove);
        assertEquals(
                emails.size(),
                new KeyDeleter(
                                new DeleteContents(store.messages(), store.blobs()),
                                node.records(),
                                _ -> {})
                        .delete(ACCOUNT, emails));
    }

    @Test
    void aCompletePartitionMovesAfterAWeekAndTheRestAfterFour() {
        var _ = add(300, 100);
        pass(6);
        assertEquals(List.of(), parcels(first));
        pass(3);
        assertEquals(255, moved());
        pass(18);
        assertEquals(1, parcels(first).size());
        pass(3);
        assertEquals(300, moved());
        assertEquals(2, parcels(first).size());
        assertReadable();
    }

    @Test
    void aSearchThatCanWaitForItsIndexReadsNoBucket() {
        EmailId old = add(255, 100).getFirst();
        pass(9);
        EmailId recent = add(1, 100).getFirst();
        first.set(ObjectFault.HIDES, 1);
        BlobStore blobs = new ObjectReaders(node).blobs().withoutBuckets();
        assertEquals(
                MailError.UNAVAILABLE,
                assertThrows(MailException.class, () -> ModelMail.read(blobs, old, blob(old)))
                        .error());
        assertEquals(
                blob(recent).size().octets(), ModelMail.read(blobs, recent, blob(recent)).size());
        assertEquals(Map.of(), first.injected());
    }

    @Test
    void aMessageADayIsNoObjectADay() {
        for (int day = 0; day < 100; day++) {
            var _ = add(1, 100);
            pass(1);
        }
        assertEquals(4, parcels(first).size());
    }

    @Test
    void expungedMailThatIsRetainedMovesAfterFourWeeks() {
        EmailId expunged = add(255, 100).getFirst();
        Blob blob = blob(expunged);
        mail.living.remove(expunged);
        pass(20);
        assertTrue(store.blobs().get(blob.id(), 0).size() > 100);
        pass(20);
        assertThrows(MailException.class, () -> store.blobs().get(blob.id(), 0));
        assertEquals(
                blob.size().octets(),
                ModelMail.read(new ObjectReaders(node).blobs(), expunged, blob).size());
    }

    @Test
    void noObjectIsMuchLargerThanSixteenMebibytes() {
        var _ = List.of(add(3, 7 << 20), add(1, 33 << 20), add(1, 100));
        pass(30);
        assertEquals(5, moved());
        assertEquals(6, parcels(first).size());
        assertEquals(6, census().objects());
        first.contents()
                .values()
                .forEach(it -> assertTrue(it.size() < ObjectLimits.PARCEL_OCTETS + 10_000));
        assertReadable();
    }

    @Test
    void theLargestLabelFitsIntoItsRow() {
        List<Integer> lengths =
                Collections.nCopies(
                        ObjectLimits.LABEL_CHUNKS / Label.EMAILS + 1,
                        MailboxLimits.STORED_CHUNK_OCTETS);
        List<Parcel> parcels =
                IntStream.range(0, 2 * Label.EMAILS)
                        .mapToObj(it ->
                                new Parcel(
                                        UUID.randomUUID(),
                                        Parcel.Stage.ALONE,
                                        clock.instant(),
                                        2,
                                        1 << 30,
                                        List.of(
                                                new PackedMessage(
                                                        new EmailId((1L << 40) + it / 2),
                                                        Octets.wrap(new byte[32]),
                                                        -1,
                                                        1 << 24,
                                                        1 << 20,
                                                        1 << 24,
                                                        lengths))))
                        .toList();
        var label = new Label(parcels, clock.instant());
        assertEquals(label, node.records().changeLabel(ACCOUNT, 0, _ -> label));
    }

    @Test
    void mailForWhichItsLabelHasNoRoomStays() {
        EmailId email = add(255, 100).getFirst();
        var huge =
                new PackedMessage(
                        email,
                        Octets.wrap(new byte[32]),
                        0,
                        0,
                        0,
                        0,
                        Collections.nCopies(ObjectLimits.LABEL_CHUNKS, 1));
        var _ =
                node.records()
                        .changeLabel(
                                ACCOUNT,
                                0,
                                _ ->
                                        new Label(
                                                List.of(
                                                        new Parcel(
                                                                UUID.randomUUID(),
                                                                Parcel.Stage.WRITTEN,
                                                                clock.instant()
                                                                        .plus(DAY.multipliedBy(99)),
                                                                1,
                                                                0,
                                                                List.of(huge))),
                                                Instant.EPOCH));
        assertTrue(pass(8) >= 254);
        assertEquals(List.of(), parcels(first));
    }

    @Test
    void anExpiredMessageHasNoKeyAndAQuarterOfThemRewritesTheParcel() {
        List<EmailId> emails = add(255, 1000);
        pass(9);
        List<String> before = parcels(first);
        Blob blob = blob(emails.getFirst());
        expire(emails.subList(0, 60));
        assertEquals(MailError.NO_SUCH_MESSAGE, refusal(emails.getFirst(), blob));
        pass(15);
        assertEquals(before, parcels(first));
        expire(emails.subList(60, 70));
        pass(35);
        assertEquals(2, parcels(first).size());
        pass(40);
        assertEquals(1, parcels(first).size());
        assertNotEquals(before, parcels(first));
        assertReadable();
    }

    @Test
    void aParcelThatIsWrittenAgainLeavesNoKeyOfWhatAnEarlierVersionHasDeleted() {
        EmailId deleted = add(255, 100).getFirst();
        pass(9);
        mail.living.remove(deleted);
        assertEquals(
                1,
                new DeleteContents(store.messages(), store.blobs())
                        .delete(ACCOUNT, List.of(deleted)));
        node = node(SealingKeys.none(), first, second);
        pass(9);
        assertEquals(
                Set.copyOf(mail.living.keySet()),
                node.records().label(ACCOUNT, 0).emails(_ -> true));
    }

    @Test
    void damagedMailStaysAndIsReported() {
        EmailId damaged = add(255, 100).get(7);
        store.blobs().put(blob(damaged).id(), 0, Octets.wrap(new byte[50]));
        assertTrue(pass(9) > 0);
        assertEquals(254, moved());
        assertEquals(Set.of(damaged), mail.damaged);
        assertEquals(50, store.blobs().get(blob(damaged).id(), 0).size());
    }

    @Test
    void aLostParcelIsDamageAndAnEmptyBucketIsNot() {
        EmailId email = add(255, 100).getFirst();
        pass(9);
        Map<String, Octets> lost = first.lose(it -> it.contains("/"));
        assertEquals(MailError.CORRUPTION, refusal(email, blob(email)));
        pass(22);
        assertEquals(1, census().doubted());
        Map<String, Octets> marks = first.lose(_ -> true);
        assertEquals(MailError.UNAVAILABLE, refusal(email, blob(email)));
        first.place(marks);
        first.place(lost);
        pass(9);
        assertEquals(0, census().doubted());
        assertReadable();
    }

    @Test
    void aSecondBucketGetsAllAndReplacesWhatTheFirstDamages() {
        var _ = add(255, 100);
        pass(9);
        node = node(SealingKeys.none(), first, second);
        pass(9);
        String parcel = parcels(second).getFirst();
        byte[] octets = Objects.requireNonNull(first.contents().get(parcel)).toArray();
        octets[octets.length - 1000] ^= 1;
        first.place(Map.of(parcel, Octets.wrap(octets)));
        assertReadable();
        assertEquals(1, census().doubted());
        pass(9);
        node = node(SealingKeys.none(), first);
        assertReadable();
    }

    /** It may name any object. */
    @Test
    void aDamagedLabelKeepsAllObjectsAndStopsNoOtherMail() {
        List<EmailId> emails = add(511, 100);
        pass(9);
        ParcelRows.Stored row = store.parcels().find(ACCOUNT, 0).orElseThrow();
        byte[] octets = row.value().toArray();
        octets[100] ^= 1;
        assertTrue(
                store.parcels()
                        .swap(
                                ACCOUNT,
                                Optional.of(row.version()),
                                new ParcelRows.Stored(0, row.version(), Octets.wrap(octets))));
        List<MailError> failures = new ArrayList<>();
        for (int i = 0; i < 2; i++) {
            clock.advance(DAY.multipliedBy(50));
            new Collector(node, mail)
                    .collectIfDue(ObjectName.hash(ACCOUNT), (_, e) -> failures.add(e.error()));
        }
        assertEquals(List.of(MailError.CORRUPTION, MailError.CORRUPTION), failures);
        assertEquals(2, parcels(first).size());
        assertEquals(MailError.CORRUPTION, refusal(emails.getFirst(), blob(emails.getFirst())));
        emails.subList(0, 255).forEach(mail.living::remove);
        assertReadable();
    }

    @Test
    void theObjectsOfARemovedAccountStayForBackupsAndThoseOfOthersForEver() {
        var _ = add(255, 100);
        pass(9);
        String foreign = ObjectName.prefix(ACCOUNT) + "notes.txt";
        first.place(Map.of(foreign, Octets.EMPTY));
        store.accountLog().close(ACCOUNT);
        store.accountLog().delete(ACCOUNT);
        for (int left : List.of(2, 2, 2, 1)) {
            clock.advance(DAY.multipliedBy(14));
            new Collector(node, mail).collectIfDue(ObjectName.hash(ACCOUNT), (_, _) -> {});
            assertEquals(Optional.empty(), node.keys().find(ACCOUNT));
            assertEquals(left, parcels(first).size());
        }
        assertEquals(List.of(foreign), parcels(first));
        node.records().forEachAccount(it -> assertNotEquals(ACCOUNT, it));
    }

    @Test
    void theOperatorsKeyIsReplacedWithoutWritingParcels() {
        String old = Base64.getEncoder().encodeToString(new byte[32]);
        String next = "B" + old.substring(1);
        node = node(SealingKeys.parse(List.of(old), random), first);
        EmailId email = add(255, 100).getFirst();
        pass(9);
        List<String> before = parcels(first);
        node = node(SealingKeys.parse(List.of(next), random), first);
        assertEquals(MailError.UNAVAILABLE, refusal(email, blob(email)));
        node = node(SealingKeys.parse(List.of(next, old), random), first);
        pass(8);
        node = node(SealingKeys.parse(List.of(next), random), first);
        assertReadable();
        assertEquals(before, parcels(first));
    }

    @Test
    void aClockThatIsADayOffPausesMoving() {
        first.set(ObjectFault.WRONG_CLOCK, 1);
        assertEquals(
                BucketFault.CLOCK,
                assertThrows(BucketException.class, node.watch()::check).fault());
        assertEquals(
                1,
                node.meters().get("culver_objects_paused").tag("cause", "clock").gauge().value());
        first.heal();
        node.watch().check();
        assertEquals(
                0,
                node.meters().get("culver_objects_paused").tag("cause", "clock").gauge().value());
    }

    @Test
    void oneBucketIsNoSecondCopy() {
        node = node(SealingKeys.none(), first, first);
        assertEquals(
                BucketFault.TWICE,
                assertThrows(BucketException.class, node.watch()::check).fault());
    }

    @Test
    void indexFilesAreEncryptedPiecesThatTheirManifestKeeps() {
        node.watch().check();
        var copies =
                new IndexCopies(
                        store.indexManifests(),
                        new IndexFiles(
                                new FileChunks(store.blobs(), Runnable::run),
                                Optional.of(new ObjectReaders(node).files())),
                        clock,
                        random);
        byte[] file = "lucene".repeat(400_000).getBytes(StandardCharsets.US_ASCII);
        var size = new DataSize(file.length);
        Optional<AccountId> account = Optional.of(ACCOUNT);
        List<BlobId> blobs =
                copies.plan(ACCOUNT, Optional.empty(), List.of(size, new DataSize(10)), true)
                        .orElseThrow()
                        .blobs();
        copies.write(account, blobs.getLast(), 0, Octets.wrap(new byte[10]));
        for (int at = 0; at < file.length; at += 1 << 20) {
            copies.write(
                    account,
                    blobs.getFirst(),
                    at,
                    Octets.wrap(
                            Arrays.copyOfRange(file, at, Math.min(file.length, at + (1 << 20)))));
        }
        assertEquals(3, parcels(first).size());
        first.contents()
                .values()
                .forEach(it ->
                        assertFalse(
                                new String(it.shared(), StandardCharsets.ISO_8859_1)
                                        .contains("lucene")));
        mail.indexFiles.add(blobs.getFirst().value());
        pass(70);
        var read = new ByteArrayOutputStream();
        copies.read(account, blobs.getFirst(), size, it -> read.writeBytes(it.shared()));
        assertArrayEquals(file, read.toByteArray());
        assertArrayEquals(
                Arrays.copyOfRange(file, 18 << 17, file.length),
                copies.readChunk(account, blobs.getFirst(), size, 18 << 17).shared());
        assertEquals(
                MailError.NO_SUCH_MESSAGE,
                assertThrows(
                                MailException.class,
                                () ->
                                        copies.read(
                                                Optional.empty(), blobs.getFirst(), size, _ -> {}))
                        .error());
        mail.indexFiles.clear();
        pass(70);
        assertEquals(List.of(), parcels(first));
    }
}
