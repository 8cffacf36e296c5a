package io.culver.standalone.whole;

import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.standalone.Culver;
import io.culver.standalone.past.PastSite;
import io.culver.testkit.AttachedFile;
import io.culver.testkit.EarlierVersion;
import io.culver.testkit.cassandra.CassandraNode;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.proof.Proof;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/**
 * A cluster with a standby goes from the last release to this version, back, and forward again,
 * while clients append. Then the upgrade is finalized. A third site stays at the last release.
 */
@Proof
@Timeout(3600)
class RollbackIT {
    private static final List<String> USERS = List.of("ada", "bob", "cy", "di");
    private static final String FOUR_EYES = "holds.four-eyes";
    private static final String FINALIZE = "cluster finalize-upgrade";

    /** Long enough for the format of chunks that decodes base64. */
    private static final byte[] FILE = AttachedFile.of(300_000);

    /** Appended messages in each arrangement of versions. */
    private static final int MESSAGES = 12;

    private enum Version {
        LAST,
        THIS
    }

    private final List<Integer> ports = Stream.generate(CulverProcess::freePort).limit(2).toList();
    private final List<Integer> sitePorts =
            Stream.generate(CulverProcess::freePort).limit(2).toList();
    private final Map<String, CulverProcess> running = new HashMap<>();
    private final List<Load> loads = new ArrayList<>();
    private final List<String> matters = new ArrayList<>();

    @TempDir private Path folder;
    private Path release;
    private Cluster cluster;
    private PastSite standby;
    private PastSite other;
    private int imap;

    @AfterEach
    void stop() {
        running.values().forEach(CulverProcess::close);
        loads.forEach(Load::end);
    }

    @Test
    void nothingIsLostAndTheLastReleaseIsRefusedAtTheEnd() throws Exception {
        hold("before");

        replaceStandby(Version.THIS);
        hold("standby-ahead");
        replaceCluster(Version.THIS);
        hold("upgraded");
        moveInBothDirections();

        replaceCluster(Version.LAST);
        hold("primary-back");
        replaceStandby(Version.LAST);
        assertPrimaryIsWhole(Version.LAST);

        replaceStandby(Version.THIS);
        replaceCluster(Version.THIS);
        finalizeBothSites();
        assertRefused(
                "has the formats of 0.8",
                () -> must(primary(), "account move ada --to=" + other.data));
        loads.getLast().end();
        assertPrimaryIsWhole(Version.THIS);
        assertStandbyIsWhole();
        assertTheLastReleaseRefusesBothStores();
    }

    @BeforeEach
    void startTheLastRelease() throws IOException, InterruptedException {
        release = EarlierVersion.last().checkout();
        cluster = new Cluster(folder, CassandraNode.shared(), "rollback");
        cluster.route(ports);
        standby = new PastSite(folder, "standby", Map.of(FOUR_EYES, false));
        other = new PastSite(folder, "other");
        running.put("standby", standby.start(EarlierVersion.last()));
        running.put("other", other.start(EarlierVersion.last()));
        use(Version.LAST);
        startMailbox(0);
        startMailbox(1);
        running.put("search", cluster.startSearch(ports.getFirst()));
        USERS.forEach(it -> addAccount(primary(), it));
        beginLoadAtNewFrontEnd();

        String invitation = must(primary(), "site add north").lines().findFirst().orElseThrow();
        must(
                standby.data,
                "site follow 127.0.0.1:%s --invitation=%s"
                        .formatted(
                                sitePorts.getFirst(),
                                Files.writeString(folder.resolve("invitation"), invitation)));
        standby.awaitAllChanges();
    }

    private void use(Version version) {
        cluster.use(
                switch (version) {
                    case LAST -> arguments -> CulverProcess.startIn(release, arguments);
                    case THIS -> CulverProcess::start;
                });
    }

    private void startMailbox(int node) throws IOException, InterruptedException {
        cluster.configure("site.port: %s\n  %s: false".formatted(sitePorts.get(node), FOUR_EYES));
        running.put("mailbox " + node, cluster.startMailbox(ports.get(node)));
    }

    /** The clients leave the former front end only when those of the new one are at work. */
    private void beginLoadAtNewFrontEnd() throws IOException, InterruptedException {
        imap = CulverProcess.freePort();
        CulverProcess frontend = cluster.startFrontend(ports.getFirst(), imap);
        List<Load> former = List.copyOf(loads);
        loads.add(Load.begin(imap, USERS));
        awaitLoad();
        former.forEach(Load::end);
        stop("front end");
        running.put("front end", frontend);
    }

    private void stop(String name) throws InterruptedException {
        CulverProcess process = running.remove(name);
        if (process != null) {
            process.stop();
        }
    }

    private void awaitLoad() {
        Load load = loads.getLast();
        int goal = load.commands() + 3 * MESSAGES;
        eventually(() -> load.commands() >= goal || !load.failures().isEmpty());
        loads.forEach(it -> assertEquals(List.of(), it.failures()));
    }

    private void replaceStandby(Version version) throws IOException, InterruptedException {
        stop("standby");
        running.put(
                "standby",
                version == Version.LAST ? standby.start(EarlierVersion.last()) : standby.start());
        awaitLoad();
        standby.awaitAllChanges();
    }

    private void replaceCluster(Version version) throws IOException, InterruptedException {
        use(version);
        for (int node = 0; node < ports.size(); node++) {
            stop("mailbox " + node);
            startMailbox(node);
            awaitLoad();
            if (version == Version.THIS && node == 0) {
                assertRefused(
                        "mailbox node 127.0.0.1:%s is upgraded: it runs 0.7"
                                .formatted(ports.getLast()),
                        () -> must(primary(), FINALIZE));
            }
        }
        stop("search");
        running.put("search", cluster.startSearch(ports.getFirst()));
        beginLoadAtNewFrontEnd();
        standby.awaitAllChanges();
    }

    /** Places a hold on an account of this name, whose only message is then expunged. */
    private void hold(String matter) throws IOException {
        addAccount(primary(), matter);
        try (ImapClient client = Load.logIn(imap, matter)) {
            client.append("INBOX", FILE).orThrow();
            must(primary(), "hold add " + matter + " " + matter);
            for (String it : List.of("SELECT INBOX", "STORE 1 +FLAGS (\\Deleted)", "EXPUNGE")) {
                client.command(it).orThrow();
            }
        }
        must(primary(), "account delete --now " + matter);
        matters.add(matter);
        standby.awaitAllChanges();
    }

    /** Each move is made by the command line of its source. */
    private void moveInBothDirections() throws IOException, InterruptedException {
        addAccount(primary(), "leaving");
        appendFile(imap, "leaving");
        must(primary(), "account move leaving --to=" + other.data);
        assertHasFile(other.imap.getPort(), "leaving");

        addAccount(other.data, "arriving");
        appendFile(other.imap.getPort(), "arriving");
        other.run(EarlierVersion.last(), "account", "move", "arriving", "--to=" + primary());
        assertHasFile(imap, "arriving");
    }

    private void finalizeBothSites() {
        awaitStatus(primary(), "standby north has not reported");
        assertRefused("standby north has not reported", () -> must(primary(), FINALIZE));
        for (Path site : List.of(standby.data, primary())) {
            awaitStatus(site, "is due");
            assertHas("the upgrade to 0.8 is finalized", must(site, FINALIZE));
            assertHas("upgrade: finalized", must(site, "cluster status"));
            awaitLoad();
        }
    }

    private static void awaitStatus(Path site, String words) {
        try {
            eventually(() -> run(site, "cluster status").output().contains(words));
        } catch (AssertionError late) {
            throw new AssertionError(run(site, "cluster status").output(), late);
        }
    }

    /** A message that is being appended is not flagged yet, so the clients pause. */
    private void assertPrimaryIsWhole(Version version) throws IOException {
        loads.getLast().end();
        assertWhole(primary(), imap, "primary-" + version);
        if (version == Version.LAST) {
            loads.add(Load.begin(imap, USERS));
        }
    }

    private void assertStandbyIsWhole() throws IOException {
        standby.awaitAllChanges();
        must(primary(), "site demote");
        must(standby.data, "site promote");
        assertWhole(standby.data, standby.imap.getPort(), "standby");
    }

    private void assertWhole(Path data, int port, String name) throws IOException {
        for (Load load : loads) {
            assertEquals(List.of(), load.failures());
            assertEquals(List.of(), load.differences(port));
        }
        assertHasFile(port, "arriving");
        must(data, "account verify --all --content");
        for (String matter : matters) {
            Path export = folder.resolve(name + "-" + matter + ".zip");
            must(data, "hold export " + matter + " --output=" + export);
            assertEquals(List.of(text(FILE)), messagesIn(export), matter);
        }
    }

    private void assertTheLastReleaseRefusesBothStores() throws InterruptedException {
        for (String name : List.of("front end", "search", "mailbox 0", "mailbox 1", "standby")) {
            Objects.requireNonNull(running.get(name)).kill();
        }
        use(Version.LAST);
        assertRefused("keyspace rollback was upgraded by a newer version", () -> startMailbox(0));
        assertRefused(
                "was written by a newer Culver",
                () -> standby.start(EarlierVersion.last()).close());
    }

    private Path primary() {
        return Cluster.data(folder, "mailbox", ports.getFirst(), 0);
    }

    private static void addAccount(Path data, String name) {
        String[] words = {
            "account", "add", name, "--password=" + CulverProcess.PASSWORD, "--data=" + data
        };
        assertEquals(0, Culver.run(words));
    }

    private static void appendFile(int port, String account) {
        try (ImapClient client = Load.logIn(port, account)) {
            client.append("INBOX", FILE).orThrow();
        }
    }

    private static void assertHasFile(int port, String account) {
        try (ImapClient client = Load.logIn(port, account)) {
            client.command("EXAMINE INBOX").orThrow();
            var fetched = client.command("FETCH 1 BODY[]").orThrow().untagged();
            assertEquals(text(FILE), text(fetched.getFirst().literal()));
        }
    }

    private static List<String> messagesIn(Path export) throws IOException {
        List<String> messages = new ArrayList<>();
        try (var zip = new ZipFile(export.toFile())) {
            for (ZipEntry entry : zip.stream().toList()) {
                if (entry.getName().endsWith(".eml")) {
                    messages.add(text(zip.getInputStream(entry).readAllBytes()));
                }
            }
        }
        return messages;
    }

    private static String text(byte[] octets) {
        return new String(octets, StandardCharsets.ISO_8859_1);
    }

    private record Ended(int exit, String output) {}

    @CanIgnoreReturnValue
    private static String must(Path data, String command) {
        Ended ended = run(data, command);
        assertEquals(0, ended.exit(), () -> command + ": " + ended.output());
        return ended.output();
    }

    private static Ended run(Path data, String command) {
        var output = new StringWriter();
        var writer = new PrintWriter(output, true);
        String[] words = (command + " --data=" + data).split(" ", -1);
        int exit =
                Culver.commandLine(words)
                        .setOut(writer)
                        .setErr(writer)
                        .setExecutionExceptionHandler((failure, _, _) -> {
                            writer.println(failure.getMessage());
                            return 1;
                        })
                        .execute(words);
        return new Ended(exit, output.toString());
    }

    private static void assertRefused(String words, Executable step) {
        assertHas(words, assertThrows(Throwable.class, step).toString());
    }

    private static void assertHas(String words, String output) {
        assertTrue(output.contains(words), output);
    }
}
