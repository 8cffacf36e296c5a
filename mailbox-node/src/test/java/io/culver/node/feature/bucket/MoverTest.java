package io.culver.node.feature.bucket;

import static io.culver.node.feature.bucket.ModelMail.ACCOUNT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.mailbox.codec.meta.Blob;
import io.culver.mailbox.contents.DeleteContents;
import io.culver.mailbox.limits.MailboxLimits;
import io.culver.mailbox.limits.ObjectLimits;
import io.culver.mailbox.store.BlobStore;
import io.culver.model.EmailId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Octets;
import io.culver.node.feature.bucket.domain.Label;
import io.culver.node.feature.bucket.domain.PackedMessage;
import io.culver.node.feature.bucket.domain.Parcel;
import io.culver.node.feature.bucket.read.ObjectReaders;
import io.culver.storage.codec.SealingKeys;
import io.culver.testkit.bucket.ObjectFault;
import io.culver.testkit.proof.Proof;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What moves when, with messages of real sizes. */
class MoverTest extends MovingNode {
    @Test
    void aCompletePartitionMovesAfterAWeekAndTheRestAfterFour() {
        add(300, 100);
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
        BlobStore blobs = new ObjectReaders(node, (_, _) -> {}).store().blobs().withoutBuckets();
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
            add(1, 100);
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
        assertTrue(store.blobs().getUnencrypted(blob.id(), 0).size() > 100);
        pass(20);
        assertThrows(MailException.class, () -> store.blobs().getUnencrypted(blob.id(), 0));
        assertEquals(
                blob.size().octets(),
                ModelMail.read(
                                new ObjectReaders(node, (_, _) -> {}).store().blobs(),
                                expunged,
                                blob)
                        .size());
    }

    @Test
    @Proof
    void noObjectIsMuchLargerThanSixteenMebibytes() {
        var _ = List.of(add(3, 7 << 20), add(1, 33 << 20), add(1, 100));
        pass(30);
        assertEquals(5, moved());
        assertEquals(6, parcels(first).size());
        assertEquals(6, locationCounts().objects());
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
                                                        clock.instant().plus(DAY.multipliedBy(99)),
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
}
