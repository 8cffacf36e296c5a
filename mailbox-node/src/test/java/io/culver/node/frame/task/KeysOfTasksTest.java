package io.culver.node.frame.task;

import static io.culver.node.frame.task.TaskFixture.refuses;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.accounts.store.DirectorySlice;
import io.culver.accounts.store.Registry;
import io.culver.mailbox.store.Encryption;
import io.culver.model.BlobId;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.Octets;
import io.culver.model.Release;
import io.culver.node.admin.account.DeleteAccount;
import io.culver.node.admin.domain.RecountDomains;
import io.culver.node.admin.encryption.RetireKey;
import io.culver.node.frame.api.StoredFile;
import io.culver.node.frame.api.StoredFiles;
import io.culver.node.frame.file.ChunkedFiles;
import io.culver.node.frame.file.DeleteFile;
import io.culver.node.frame.file.DeleteOwnFiles;
import io.culver.node.frame.file.UploadedBlobs;
import java.io.IOException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tasks and files through rotations, and without their keys. ADR 0132 */
@Tag("slow")
class KeysOfTasksTest extends KeyFixture {
    private static final byte[] TEXT = "plum".getBytes(US_ASCII);

    /** One of each kind of row. */
    private record Left(
            long ofAda, long ofNobody, StoredFile input, StoredFile file, String blob) {}

    private ChunkedFiles files() {
        return (ChunkedFiles) node.tasks().files();
    }

    private UploadedBlobs uploads() {
        return new UploadedBlobs(files(), store.accounts().registry(), clock);
    }

    private Left leaveRows() {
        StoredFile input = node.upload("ada.mbox", TEXT);
        var count = new Count(new LoginName("ada"), 0, Optional.empty(), Optional.of(input));
        StoredFiles.Writer writer = uploads().begin(ada);
        writer.write(TEXT, 0, TEXT.length);
        return new Left(
                node.start(OPERATOR, count),
                node.start(OPERATOR, new RecountDomains(Optional.empty())),
                input,
                node.upload("people.csv", TEXT),
                uploads().finish(ada, writer, TEXT.length));
    }

    private void assertWhole(Left left) throws IOException {
        assertArrayEquals(TEXT, files().open(left.input).readAllBytes());
        assertArrayEquals(TEXT, files().open(left.file).readAllBytes());
        assertArrayEquals(TEXT, uploads().read(ada, left.blob, 0));
        assertEquals(List.of(left.ofNobody, left.ofAda), listed());
        assertEquals(TaskState.DONE, node.finish(left.ofAda).state());
        assertEquals(TaskState.DONE, node.finish(left.ofNobody).state());
    }

    private List<Long> listed() {
        var list = new ListTasks(Optional.empty(), Optional.empty(), Optional.empty());
        return node.run(OPERATOR, list).tasks().stream().map(Task::task).toList();
    }

    private List<Registry.Row> passingRows() {
        return rows("task-[0-9]+|file/.*");
    }

    private static BlobId blobOf(Registry.Row file) {
        return new BlobId(
                new UUID(
                        HexFormat.fromHexDigitsToLong(file.name(), 0, 16),
                        HexFormat.fromHexDigitsToLong(file.name(), 16, 32)));
    }

    private void assertNoChunk(Registry.Row file, int chunk) {
        refuses(MailError.NO_SUCH_MESSAGE, () -> below.blobs().getUnencrypted(blobOf(file), chunk));
    }

    private void sweep() {
        TaskRows rows = node.tasks().rows();
        TaskSweep.run(rows, rows.queue(), clock);
        DirectorySlice.ALL.forEach(files()::sweep);
    }

    @ParameterizedTest
    @EnumSource(names = {"V0_7", "V0_8"})
    void theyOutliveTwoMasterKeys(Release writer) throws IOException {
        below.marks().lowerTo(writer);
        Left left = leaveRows();
        below.marks().raiseTo(Release.V0_8);

        for (int key = 2; key <= 3; key++) {
            rotateTo(key);
            retire(key - 1);
            restartWith(key);
        }

        assertWhole(left);
        assertEquals(
                List.of("common-key-" + fingerprint(3)),
                rows("store").stream()
                        .map(Registry.Row::name)
                        .filter(it -> it.startsWith("common"))
                        .toList());
    }

    @ParameterizedTest
    @EnumSource(names = {"V0_7", "V0_8"})
    void theBackupAfterARotationNeedsNoOlderKey(Release writer) throws IOException {
        below.marks().lowerTo(writer);
        Left left = leaveRows();
        below.marks().raiseTo(Release.V0_8);
        rotateTo(2);

        restartWith(2);

        assertWhole(left);
    }

    @Test
    void untilTheUpgradeIsFinalizedTheyKeepTheirFormatAndTheirKey() throws IOException {
        below.marks().lowerTo(Release.V0_7);
        Left left = leaveRows();
        List<Registry.Row> before = passingRows();
        rotateTo(2);

        String refusal = refuses(MailError.CANNOT, () -> retire(1));

        Stream.of("task 1", "task 2", "file people.csv", "culver cluster finalize-upgrade")
                .forEach(it -> assertTrue(refusal.contains(it), refusal));
        assertEquals(Set.copyOf(before), Set.copyOf(passingRows()));
        before.forEach(it -> assertEquals((byte) 0xC0, (byte) (it.value().toArray()[0] & ~1)));

        below.marks().raiseTo(Release.V0_8);
        clock.advance(Duration.ofHours(1));
        var retired = node.run(OPERATOR, new RetireKey(fingerprint(1)));
        assertEquals(clock.instant(), retired.rotated(), "the last backup has the old rows");
        restartWith(2);
        assertWhole(left);
    }

    @Test
    void aMasterKeyThatWasRemovedTooEarlyIsAwaitedForAWeek() throws IOException {
        below.marks().lowerTo(Release.V0_7);
        Left left = leaveRows();
        rotateTo(2);
        below.marks().raiseTo(Release.V0_8);
        restartWith(2);

        sweep();
        assertEquals(List.of(), listed());
        assertEquals(0, node.run(OPERATOR, new DeleteOwnFiles()).files());
        refuses(MailError.UNAVAILABLE, () -> node.show(left.ofAda));
        String refusal = refuses(MailError.CANNOT, () -> retire(1));
        assertTrue(refusal.contains("add it to the nodes' file"), refusal);
        restartWith(2, 1);
        assertEquals(List.of(left.ofNobody, left.ofAda), listed());

        restartWith(2);
        clock.advance(Duration.ofDays(8));
        retire(1);
        sweep();
        assertEquals(List.of(), passingRows());
    }

    @ParameterizedTest
    @ValueSource(strings = {"sweep", "retire", "commands"})
    void thoseThatTheLastReleaseHasRotatedToDeathCanBeDeleted(String way) throws IOException {
        below.marks().lowerTo(Release.V0_7);
        Left left = leaveRows();
        var _ = node.upload("large", new byte[5 * 128 * 1024]);
        rotateTo(2);
        keys.changeChain(it -> it.retiring(fingerprint(1)));
        restartWith(2);
        List<Registry.Row> dead = rows("file/.*");
        assertEquals(4, dead.size());
        assertEquals(List.of(), listed());

        switch (way) {
            case "sweep" -> sweep();
            case "retire" -> retire(1);
            default -> {
                node.run(OPERATOR, new DeleteAccount(new LoginName("ada"), true));
                node.run(OPERATOR, new DeleteFile(left.file.value()));
                assertEquals(2, node.run(OPERATOR, new DeleteOwnFiles()).files());
            }
        }

        assertEquals(List.of(), way.equals("commands") ? rows("file/.*") : passingRows());
        dead.forEach(it -> List.of(0, 1, 2, 3, 4).forEach(chunk -> assertNoChunk(it, chunk)));
    }

    @Test
    void aKeyThatTheLastReleaseHasRetiredCanBeRetiredAgain() throws IOException {
        below.marks().lowerTo(Release.V0_7);
        Left left = leaveRows();
        rotateTo(2);
        keys.changeChain(it -> it.retiring(fingerprint(1)));
        below.marks().raiseTo(Release.V0_8);

        retire(1);

        assertEquals(Set.of(fingerprint(2)), keys.find(ada).orElseThrow().forms().keySet());
        restartWith(2);
        assertWhole(left);
    }

    @Test
    void thoseOfAnAccountWaitForItsKeyAndStopNoOthers() throws IOException {
        Left left = leaveRows();
        Registry.Row key = removeKeyOf(ada);

        refuses(MailError.UNAVAILABLE, () -> node.show(left.ofAda));
        refuses(MailError.UNAVAILABLE, () -> files().describe(left.input));
        refuses(MailError.UNAVAILABLE, () -> uploads().read(ada, left.blob, 0));
        assertEquals(List.of(left.ofNobody), listed());
        assertEquals(TaskState.DONE, node.finish(left.ofNobody).state());
        clock.advance(TaskLimits.SILENCE);
        node.round();
        sweep();
        node.accounts().findOrAdd(new LoginName("bob"));
        node.run(OPERATOR, new DeleteAccount(new LoginName("bob"), true));

        assertTrue(stored.add(key));
        assertWhole(left);
    }

    @Test
    void aTaskStartsWithoutTheKeyOfItsAccountOrOfTheInstallation() throws IOException {
        var _ = removeKeyOf(ada);
        var _ = removeKeyOf(Encryption.INSTALLATION);

        long task = node.tasks().queue(Count.of("ada", 0), OPERATOR);

        assertEquals(TaskState.DONE, node.finish(task).state());
        assertFalse(
                new String(passingRows().getFirst().value().toArray(), US_ASCII).contains("count"));
    }

    @Test
    void aFileIsDeletedWithoutItsKey() throws IOException {
        Left left = leaveRows();
        List<Registry.Row> before = rows("file/.*");
        var _ = removeKeyOf(ada);

        Stream.of(left.input.value(), left.file.value(), left.blob)
                .forEach(it -> node.run(OPERATOR, new DeleteFile(it)));

        assertEquals(List.of(), rows("file/.*"));
        before.forEach(it -> assertNoChunk(it, 0));
    }

    /** Today's keys, which a restore can take, open nothing of the time before. */
    @Test
    void theRowsOfAnOldBackupAreShreddedWithTheirAccountOrTheirMasterKey() throws IOException {
        Left left = leaveRows();
        List<Registry.Row> backup = passingRows();
        rotateTo(2);
        retire(1);
        deleteLog(ada);
        var _ = removeKeyOf(ada);
        restartWith(2, 1);

        passingRows().forEach(stored::delete);
        backup.forEach(stored::add);

        assertEquals(List.of(), listed());
        Stream.of(left.input, left.file, new StoredFile(left.blob))
                .forEach(it -> refuses(MailError.CORRUPTION, () -> files().describe(it)));
        sweep();
        assertEquals(List.of(), passingRows());
    }

    @Test
    void aDamagedCommonKeyIsReplaced() throws IOException {
        var _ = node.upload("people.csv", TEXT);
        Registry.Row key = stored.find("store", "common-key-" + fingerprint(1)).orElseThrow();
        assertTrue(stored.replace(key, Octets.wrap(new byte[60])));

        StoredFile next = node.upload("people.csv", TEXT);

        restartWith(1);
        assertArrayEquals(TEXT, files().open(next).readAllBytes());
    }
}
