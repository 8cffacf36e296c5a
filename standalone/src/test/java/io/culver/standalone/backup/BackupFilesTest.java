package io.culver.standalone.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.culver.file.PrivateFiles;
import io.culver.node.feature.backup.DeletionsMeanwhile;
import io.culver.storage.cassandra.ClusterSurvey.Member;
import io.culver.testkit.disk.FileDamage;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/**
 * A backup that is not whole never looks whole. The nodes are directories with files of the names
 * that Cassandra uses, and are copied by the real commands.
 */
@Tag("slow")
class BackupFilesTest {
    private static final List<String> TABLES =
            List.of(
                    "login",
                    "account_log",
                    "account_object",
                    "blob_chunk",
                    "message_meta",
                    "parcel");
    private static final Instant BEGUN = Instant.parse("2026-12-01T02:00:00Z");
    private static final String DATA = "nb-7-big-Data.db";
    private static final Progress SILENT =
            new Progress() {
                @Override
                public void step(String line) {}

                @Override
                public void meanwhile(String line) {}
            };

    @TempDir private Path folder;

    @SuppressWarnings("NullAway.Init") // takeSnapshots comes first
    private Plan plan;

    private Path backup() {
        return folder.resolve("it's a backup");
    }

    /** The first node has a relative data directory, the second has two. */
    @BeforeEach
    void takeSnapshots() throws IOException {
        Files.createDirectory(folder.resolve("bin"));
        List<Member> nodes =
                List.of(
                        new Member(UUID.randomUUID(), "10.0.0.1", List.of("bin/../one")),
                        new Member(
                                UUID.randomUUID(),
                                "10.0.0.2",
                                List.of(folder + "/two a", folder + "/two b")));
        plan =
                new Plan(
                        UUID.randomUUID(),
                        "mail",
                        "Murmur3",
                        "culver",
                        BEGUN.toEpochMilli(),
                        List.of(1, 1001),
                        TABLES.stream().collect(Collectors.toMap(it -> it, _ -> UUID.randomUUID())),
                        nodes);
        for (String table : TABLES) {
            Instant time = BEGUN.plusSeconds(10L * Plan.step(table));
            snapshot("one", table, time);
            snapshot(table.equals("login") ? "two a" : "two b", table, time.plusSeconds(1));
        }
    }

    private Path snapshot(String node, String table, Instant time) throws IOException {
        Path place =
                Files.createDirectories(folder.resolve(node + "/culver/" + plan.snapshot(table)));
        var crc = new CRC32();
        crc.update(node.getBytes(StandardCharsets.UTF_8));
        Files.writeString(place.resolve(DATA), node);
        Files.writeString(place.resolve("nb-7-big-Digest.crc32"), Long.toString(crc.getValue()));
        for (String component : List.of("Filter", "Index", "Statistics", "CompressionInfo")) {
            Files.writeString(place.resolve("nb-7-big-" + component + ".db"), component);
        }
        Files.writeString(
                place.resolve("nb-7-big-TOC.txt"), "Data.db\nDigest.crc32\nFilter.db\nTOC.txt\n");
        Files.writeString(
                place.resolve("manifest.json"),
                "{\"files\": [\"%s\"], \"created_at\": \"%s\"}".formatted(DATA, time));
        return place;
    }

    private NodeCommands commands() {
        return new NodeCommands("NODE={} sh -c", "nodetool", folder.toString(), 2);
    }

    private BackupFiles copy() throws IOException, InterruptedException {
        PrivateFiles.deleteDirectory(backup());
        for (Member node : plan.nodes()) {
            Files.createDirectories(backup().resolve(node.address()));
            for (String line : commands().copy(plan, node, backup())) {
                Shell.run("the copy", line);
            }
        }
        return new BackupFiles(plan, backup());
    }

    private void finish() throws IOException, InterruptedException {
        Manifest.of(plan, copy().checkPresence(), new DeletionsMeanwhile(Set.of(), List.of()))
                .writeTo(backup());
    }

    private Path file(String table, String name) {
        return backup().resolve("10.0.0.2").resolve(plan.snapshot(table)).resolve(name);
    }

    private void assertRefused(String cause) {
        assertRefused(cause, () -> ClusterBackup.check(backup(), SILENT));
    }

    private static void assertRefused(String cause, Executable step) {
        String message = String.valueOf(assertThrows(BackupException.class, step).getMessage());
        assertTrue(message.contains(cause), message);
    }

    @Test
    void aBackupIsWholeOnlyOnceItIsFinished() throws Exception {
        BackupFiles files = copy();
        files.checkOrder();
        files.checkDuration();
        assertRefused("is no finished backup");
        finish();
        assertEquals(BEGUN, ClusterBackup.check(backup(), SILENT));
    }

    @Test
    void everyFileThatIsMissingOrChangedIsNoticed() throws Exception {
        finish();
        List<Path> all;
        try (Stream<Path> files = Files.walk(backup().resolve("10.0.0.2"))) {
            all = files.filter(Files::isRegularFile).toList();
        }
        assertEquals(8 * TABLES.size() + 1, all.size());
        for (Path file : all) {
            byte[] sound = Files.readAllBytes(file);
            Files.delete(file);
            assertRefused("the backup lacks");
            Files.write(file, Arrays.copyOf(sound, sound.length - 2));
            assertRefused("10.0.0.2");
            byte[] flipped = sound.clone();
            flipped[3] ^= 1;
            Files.write(file, flipped);
            assertRefused("10.0.0.2");
            Files.write(file, sound);
        }
        Files.writeString(file("login", "nb-7-big-Index.db"), "Inbex");
        assertEquals(1, new BackupFiles(plan, backup()).damageOfIndexes().size());
    }

    @Test
    void aMissingTableOrNodeIsNamed() throws Exception {
        finish();
        PrivateFiles.deleteDirectory(file("blob_chunk", ""));
        assertRefused("lacks table blob_chunk of node 10.0.0.2");
        PrivateFiles.deleteDirectory(backup().resolve("10.0.0.2"));
        assertRefused("lacks node 10.0.0.2");
    }

    @Test
    void damageOnTheNodeIsNoticed() throws Exception {
        Path place = snapshot("one", "login", BEGUN);
        Files.writeString(place.resolve(DATA), "owe");
        finish();
        assertRefused("run nodetool verify on node 10.0.0.1");
        Files.delete(place.resolve("nb-7-big-Filter.db"));
        assertRefused("nb-7-big-Filter.db", this::finish);
    }

    @Test
    void oneNodeDoesNotPassForTwo() throws Exception {
        var _ = copy();
        Shell.run(
                "copying",
                "cd %s; rm -r 10.0.0.2; cp -r 10.0.0.1 10.0.0.2".formatted(Shell.quote(backup())));
        assertRefused(
                "are of the same node", () -> new BackupFiles(plan, backup()).checkPresence());
    }

    @Test
    void snapshotsMustBeInOrderAndInTime() throws Exception {
        snapshot("one", "account_log", BEGUN.plusSeconds(31));
        assertRefused("step 3 began before step 2", copy()::checkOrder);
        snapshot("one", "parcel", BEGUN.plus(Duration.ofMinutes(26)));
        assertRefused("26 minutes after the backup began", copy()::checkDuration);
        snapshot("one", "login", BEGUN.minus(Duration.ofDays(365)));
        assertRefused("set the clocks", copy()::checkDuration);
    }

    @Test
    void aBackupOfANewerVersionOrAnotherClusterIsRefused() throws Exception {
        finish();
        Manifest manifest = Manifest.of(backup());
        assertRefused(
                "give --from-cluster 'mail'",
                () -> manifest.requireCluster("test", Optional.empty()));
        manifest.requireCluster("test", Optional.of("mail"));
        Path file = backup().resolve("backup.json");
        String json = Files.readString(file);
        Files.writeString(file, json.replace("[ 1, 1001 ]", "[ 1, 1001, 1999 ]"));
        assertRefused("newer version");
        Files.writeString(file, "{\"format\": 3}");
        assertRefused("newer version");
        Files.writeString(file, json.substring(0, json.length() / 2));
        assertRefused("backup.json is damaged");
    }

    @Test
    void sstablesOfAllNodesGetNamesOfTheirOwn() throws Exception {
        Path links = folder.resolve("links");
        BackupFiles.link(copy().sstables("login"), links);
        assertEquals("one", Files.readString(links.resolve("nb-1-big-Data.db")));
        assertEquals("two a", Files.readString(links.resolve("nb-2-big-Data.db")));
        assertFalse(Files.isSymbolicLink(links.resolve("nb-2-big-TOC.txt")));
    }

    @Test
    void anSstableThatWasStreamedNeedsItsComponentsButNoTableOfThem() throws Exception {
        Path place = folder.resolve("one/culver/" + plan.snapshot("login"));
        Files.delete(place.resolve("nb-7-big-TOC.txt"));
        finish();
        assertEquals(BEGUN, ClusterBackup.check(backup(), SILENT));
        Files.delete(place.resolve("nb-7-big-Index.db"));
        assertRefused("nb-7-big-Index.db", this::finish);
    }

    @Test
    void aRelativeDataDirectoryNamesTheOption() {
        String line =
                new NodeCommands("NODE={} sh -c", "nodetool", "", 1)
                        .copy(plan, plan.nodes().getFirst(), folder)
                        .getFirst();
        assertRefused("give --node-directory", () -> Shell.run("the copy", line));
    }

    private SharedStorage storage() {
        return new SharedStorage(backup(), SILENT);
    }

    private static Instant day(int day) {
        return BEGUN.plus(Duration.ofDays(day));
    }

    private SharedCopy copyTo(Path place) {
        return new SharedCopy(plan, place, commands(), SILENT);
    }

    private Path begin(int day) throws IOException {
        Path place = storage().next(day(day));
        for (Member node : plan.nodes()) {
            Files.createDirectories(place.resolve(node.address()));
        }
        copyTo(place).begin();
        return place;
    }

    private Path share(int day) throws IOException {
        Path place = begin(day);
        try {
            copyTo(place).copy();
            Manifest.of(
                            plan,
                            new BackupFiles(plan, place).checkPresence(),
                            new DeletionsMeanwhile(Set.of(), List.of()))
                    .shared()
                    .writeTo(place);
        } finally {
            copyTo(place).end();
        }
        return place;
    }

    /** Gives the first node's SSTable of logins another content, under the same name and time. */
    private Path rewrite(String content) throws IOException {
        Path file = folder.resolve("one/culver/" + plan.snapshot("login")).resolve(DATA);
        var crc = new CRC32();
        crc.update(content.getBytes(StandardCharsets.UTF_8));
        Files.writeString(file.resolveSibling("nb-7-big-Digest.crc32"), "" + crc.getValue());
        FileTime time = Files.getLastModifiedTime(file);
        return Files.setLastModifiedTime(Files.writeString(file, content), time);
    }

    private Path logins(Path place) throws IOException {
        return new BackupFiles(plan, place)
                .sstables("login").getFirst().stream()
                        .filter(it -> NodeCopy.name(it).equals(DATA))
                        .findFirst()
                        .orElseThrow()
                        .normalize();
    }

    private void checkOnNodes(Path place) throws IOException {
        new ReadingNodes(plan.nodes(), commands(), SILENT)
                .check(BackupFiles.of(Manifest.of(place), place));
    }

    @Test
    void aNameThatRepeatsWithOtherContentIsCopiedAgain() throws Exception {
        Path first = share(1);
        assertEquals(logins(first), logins(share(2)));
        rewrite("eno");
        assertEquals("eno", Files.readString(logins(share(3))));
        assertEquals("one", Files.readString(logins(first)));
        assertEquals(BEGUN, ClusterBackup.check(first, SILENT));
    }

    @Test
    void aSharedFileThatIsLostIsNamedAndCopiedAgain() throws Exception {
        Path first = share(1);
        Path second = share(2);
        Path file = logins(first);
        Files.writeString(file, "owe");
        assertRefused("damaged, such as " + file, () -> checkOnNodes(second));
        Files.delete(file);
        assertRefused(DATA, () -> checkOnNodes(first));
        assertRefused("the backup lacks", () -> storage().keep(1, false, day(2)));
        checkOnNodes(share(3));
        Files.writeString(file, "on");
        assertRefused("another size", () -> checkOnNodes(second));
        share(4);
        checkOnNodes(first);
    }

    @Test
    void theNextBackupMendsAllSharedFilesThatAreDamaged() throws Exception {
        Path first = share(1);
        for (Path file : FileDamage.filesIn(backup().resolve(SharedStorage.FILES))) {
            if (!file.toString().endsWith(".sha256")) {
                FileDamage.flip(file, 0, 0);
            }
        }

        checkOnNodes(share(2));

        checkOnNodes(first);
    }

    @Test
    void aNodeRefusesItsDamagedFileAndTheNextBackupCopiesOnlyTheRest() throws Exception {
        Files.writeString(rewrite("one"), "owe");
        assertRefused("does not match its Digest.crc32", () -> share(1));
        Path other =
                new NodeCopy(plan, backup().resolve("2026-12-02T020000Z"), "10.0.0.2")
                        .sstables("login")
                        .iterator()
                        .next()
                        .getFirst();
        Files.setLastModifiedTime(other, FileTime.from(BEGUN));
        Files.writeString(rewrite("x".repeat(2_000_000)), "y".repeat(2_000_000));
        assertRefused("does not match its Digest.crc32", () -> share(2));
        rewrite("x".repeat(2_000_000));
        checkOnNodes(share(3));
        assertEquals(BEGUN, Files.getLastModifiedTime(other).toInstant());
    }

    @Test
    void deletingSparesNewerAndUnfinishedBackups() throws Exception {
        Path first = share(1);
        Path old = logins(first);
        rewrite("killed");
        Path unfinished = begin(2);
        copyTo(unfinished).copy();
        Path wanted = logins(unfinished);
        rewrite("new");
        Path newest = share(3);
        Path beginning = begin(4);
        storage().keep(1, false, day(4));
        assertFalse(Files.exists(first));
        assertTrue(Files.exists(old));
        copyTo(beginning).copy();
        storage().keep(1, false, day(4));
        assertFalse(Files.exists(old));
        new BackupFiles(plan, unfinished).checkContents(_ -> {});
        storage().keep(1, false, day(10));
        assertFalse(Files.exists(unfinished) || Files.exists(wanted));
        checkOnNodes(newest);
    }

    @Test
    void aFullStorageIsNamedAndHarmsNoBackup() throws Exception {
        String place = Shell.quote(Files.createDirectory(backup()));
        assumeTrue(
                Shell.run("mount", "mount -t tmpfs -o size=2m none " + place + " || echo no")
                        .isEmpty());
        try {
            Path first = share(1);
            rewrite("x".repeat(2_000_000));
            assertRefused("No space left on device", () -> share(2));
            assertFalse(Manifest.isIn(backup().resolve("2026-12-03T020000Z")));
            storage().keep(1, false, day(2));
            checkOnNodes(first);
            Shell.run("mount", "mount -o remount,size=4m " + place);
            checkOnNodes(share(3));
        } finally {
            Shell.run("umount", "umount " + place);
        }
    }

    @Test
    void aNodeThatChecksNothingDoesNotPass() throws Exception {
        var nodes =
                new ReadingNodes(
                        plan.nodes(),
                        new NodeCommands("echo " + Shell.MARK + "; true {}", "", "", 2),
                        SILENT);
        assertRefused("has not reported all files", () -> nodes.check(copy()));
    }

    /**
     * As {@code kubectl exec} when its connection is cut: the output ends early, and the status is
     * 0.
     */
    private NodeCommands cut() {
        String remote = "cut() { sh -c \"$1\" | sed '$d'; }; NODE={} cut";
        return new NodeCommands(remote, "true", folder.toString(), 2);
    }

    @Test
    void aCommandCountsOnlyWithItsMark() throws Exception {
        var nodes = new ReadingNodes(plan.nodes(), cut(), SILENT);
        BackupFiles files = copy();
        var loader = new Loader("sh -c 'echo Streaming relevant part of \"$0\"/*-Data.db'", "");
        new ReadingNodes(plan.nodes(), commands(), SILENT).load(plan, files, "restored", loader);

        String cause = "has not reported its end";
        assertRefused(cause, () -> nodes.load(plan, files, "restored", loader));
        assertRefused(cause, () -> nodes.check(files));
        assertRefused(cause, () -> nodes.tryOnAll("trying", "true"));
        assertRefused(cause, new SharedCopy(plan, backup(), cut(), SILENT)::begin);
        assertRefused(cause, new SharedCopy(plan, backup(), cut(), SILENT)::copy);
    }

    @Test
    void theLinesOfAScriptCheckTheirMarks() throws Exception {
        Member node = plan.nodes().getFirst();
        String whole = NodeCommands.checked(commands().on(node, "printf taken"));
        assertEquals(List.of("taken"), Shell.run("the line", whole));

        Files.createDirectories(backup().resolve(node.address()));
        String snapshot = NodeCommands.checked(cut().snapshot(plan, node, 1));
        String sums = cut().copy(plan, node, backup()).getLast();
        assertRefused("its connection was cut", () -> Shell.run("the line", snapshot));
        assertRefused("its connection was cut", () -> Shell.run("the line", sums));
    }

    @Test
    void aKeyspaceThatWasCreatedAgainIsAnother() {
        UUID derived = UUID.randomUUID();
        Function<UUID, Plan> withLogin =
                id ->
                        new Plan(
                                UUID.randomUUID(),
                                "mail",
                                "Murmur3",
                                "culver",
                                0,
                                List.of(1),
                                Map.of("schema_version", derived, "login", id),
                                List.of());
        UUID login = UUID.randomUUID();
        assertTrue(withLogin.apply(login).isOfSameKeyspace(withLogin.apply(login)));
        assertFalse(withLogin.apply(login).isOfSameKeyspace(withLogin.apply(UUID.randomUUID())));
    }
}
