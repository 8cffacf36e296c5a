package io.culver.node.feature.bucket;

import static io.culver.node.feature.bucket.ModelMail.ACCOUNT;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.mailbox.ingest.FileChunks;
import io.culver.mailbox.search.IndexCopies;
import io.culver.mailbox.search.IndexFiles;
import io.culver.mailbox.store.AccountLog;
import io.culver.mailbox.store.ParcelRows;
import io.culver.model.BlobId;
import io.culver.model.DataSize;
import io.culver.model.EmailId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Octets;
import io.culver.node.feature.bucket.domain.ObjectName;
import io.culver.node.feature.bucket.move.Collector;
import io.culver.node.feature.bucket.read.ObjectReaders;
import io.culver.storage.bucket.BucketException;
import io.culver.storage.bucket.BucketFault;
import io.culver.storage.codec.SealingKeys;
import io.culver.testkit.bucket.ObjectFault;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Damage, keys, and the objects that stay or go. */
class ParcelUpkeepTest extends MovingNode {
    @Test
    void damagedMailStaysAndIsReported() {
        EmailId damaged = add(255, 100).get(7);
        store.blobs().putUnencrypted(blob(damaged).id(), 0, Octets.wrap(new byte[50]));
        assertTrue(pass(9) > 0);
        assertEquals(254, moved());
        assertEquals(Set.of(damaged), mail.damaged);
        assertEquals(50, store.blobs().getUnencrypted(blob(damaged).id(), 0).size());
    }

    @Test
    @Tag("slow")
    void aLostParcelIsDamageAndAnEmptyBucketIsNot() {
        EmailId email = add(255, 100).getFirst();
        pass(9);
        Map<String, Octets> lost = first.lose(it -> it.contains("/"));
        assertEquals(MailError.CORRUPTION, refusal(email, blob(email)));
        pass(22);
        assertEquals(1, locationCounts().doubted());
        Map<String, Octets> marks = first.lose(_ -> true);
        assertEquals(MailError.UNAVAILABLE, refusal(email, blob(email)));
        first.place(marks);
        first.place(lost);
        pass(9);
        assertEquals(0, locationCounts().doubted());
        assertReadable();
    }

    @Test
    void aSecondBucketGetsAllAndReplacesWhatTheFirstDamages() {
        add(255, 100);
        pass(9);
        node = node(SealingKeys.none(), first, second);
        pass(9);
        String parcel = parcels(second).getFirst();
        byte[] octets = Objects.requireNonNull(first.contents().get(parcel)).toArray();
        octets[octets.length - 1000] ^= 1;
        first.place(Map.of(parcel, Octets.wrap(octets)));
        assertReadable();
        assertEquals(1, locationCounts().doubted());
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
        add(255, 100);
        pass(9);
        String foreign = ObjectName.prefix(ACCOUNT) + "notes.txt";
        first.place(Map.of(foreign, Octets.EMPTY));
        AccountLog.close(store.accountLog(), ACCOUNT);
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
                                Optional.of(new ObjectReaders(node, (_, _) -> {}).files())),
                        _ -> {},
                        clock,
                        random);
        byte[] file = "lucene".repeat(400_000).getBytes(StandardCharsets.US_ASCII);
        var size = new DataSize(file.length);

        List<BlobId> blobs =
                copies.plan(ACCOUNT, Optional.empty(), List.of(size, new DataSize(10)))
                        .orElseThrow()
                        .blobs();
        copies.write(ACCOUNT, blobs.getLast(), 0, Octets.wrap(new byte[10]));
        for (int at = 0; at < file.length; at += 1 << 20) {
            copies.write(
                    ACCOUNT,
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
        copies.read(ACCOUNT, blobs.getFirst(), size, it -> read.writeBytes(it.shared()));
        assertArrayEquals(file, read.toByteArray());
        assertArrayEquals(
                Arrays.copyOfRange(file, 18 << 17, file.length),
                copies.readChunk(ACCOUNT, blobs.getFirst(), size, 18 << 17).shared());
        assertThrows(
                MailException.class,
                () -> store.blobs().get(ACCOUNT, blobs.getFirst(), 0),
                "the file is only in the bucket");
        mail.indexFiles.clear();
        pass(70);
        assertEquals(List.of(), parcels(first));
    }
}
