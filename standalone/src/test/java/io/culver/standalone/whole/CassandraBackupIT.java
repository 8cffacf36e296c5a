package io.culver.standalone.whole;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.Row;
import io.culver.mailbox.store.Store;
import io.culver.mailbox.store.cassandra.CassandraStore;
import io.culver.model.LoginName;
import io.culver.model.Secret;
import io.culver.node.admin.lastbackup.LastBackup;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.standalone.config.ConfigFile;
import io.culver.standalone.server.Stores;
import io.culver.testkit.bucket.FakeS3;
import io.culver.testkit.cassandra.CassandraNode;
import io.culver.testkit.cassandra.CassandraProcess;
import io.culver.testkit.cassandra.CommitLogSync;
import io.culver.testkit.cassandra.NodeSetting;
import io.culver.testkit.cassandra.OperatorPrograms;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.proof.Proof;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.opentelemetry.api.OpenTelemetry;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import jdk.jfr.consumer.RecordingFile;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows the part of docs/operating/backup.md for clusters word for word, and with bad input.
 * Three accounts have their mail in a bucket, and one of them is erased under legal hold.
 */
@Proof
class CassandraBackupIT {
    private static final List<String> LOGINS = List.of("ada", "bob", "cy", "dee", "eve", "fay");
    private static final List<String> MAILBOXES = List.of("INBOX", "Archive");
    private static final NodeSetting NODE =
            new NodeSetting(CommitLogSync.BATCH, Map.of("cluster_name", "mail"), NodeSetting.BRIEF)
                    .managed(List.of());
    private static final String TAKE = "--on 'ssh root@{}'";
    private static final String RESTORE = "./culver restore";

    @TempDir private Path folder;
    private final FakeS3 bucket = new FakeS3();

    CassandraBackupIT() throws IOException {}

    @AfterEach
    void stopBucket() {
        bucket.close();
    }

    @Test
    void oneAccountAndAllMailAreRestored() throws Exception {
        launcher(folder.resolve("culver"));
        launcher(programs().bin().resolve("culver"));
        var _ = programs().install();
        List<CassandraProcess> old = CassandraNode.ring(2, _ -> NODE);
        List<String> mail;
        try {
            programs().reach(old);
            Culver culver = new Culver("culver.yml", old.getFirst());
            try (CulverProcess _ = culver.start()) {
                culver.fill(LOGINS);
                mail = culver.mail();
                culver.fill(List.of("gus"));
                run("./culver objects move ada bob gus");
                run("./culver hold add order-17 gus && ./culver account delete gus --now");
                takeBackups(old);
                restoreOneAccount(culver, mail);
            }
            refuses(
                    "keyspace culver is in use",
                    documented(RESTORE).replace("new.yml", "culver.yml"));
            refuseBackups(old.getLast());
        } finally {
            old.forEach(CassandraNode::close);
        }
        try (CassandraProcess next = CassandraNode.ring(1, _ -> NODE).getFirst()) {
            restoreAll(next, mail);
        }
        run(documented("--check"));
    }

    @Test
    void nodesCopyOnlyNewFilesAndLoadThemAgain() throws Exception {
        launcher(folder.resolve("culver"));
        List<CassandraProcess> nodes = CassandraNode.ring(2, _ -> NODE);
        try {
            programs().reach(nodes);
            programs().loadInto(nodes.getFirst());
            var culver = new Culver("culver.yml", nodes.getFirst());
            var restored = new Culver("new.yml", nodes.getFirst());
            run(
                    "sed -i /objects/d culver.yml new.yml; echo '  cassandra.keyspace: restored' >> new.yml");
            List<String> mail;
            String name;
            try (CulverProcess _ = culver.start()) {
                for (CassandraProcess node : nodes) {
                    run("ssh %s 'nodetool disableautocompaction'".formatted(node.address()));
                }
                name = takeTwoSharedBackups(culver);
                mail = culver.mail();
            }
            String example = "2026-12-28T020004Z";
            run(documented("--check --config").replace(example, name));
            String said = run(documented("new.yml --on").replace(example, name));
            nodes.forEach(it ->
                    assertTrue(
                            said.matches(
                                    "(?s).*loading \\w+ of \\S+ on node " + it.address() + "\n.*"),
                            said));
            try (CulverProcess _ = restored.start()) {
                run(documented("account verify --all --content", "data/store"));
                run("./culver cluster adopt");
                assertEquals(withoutValidity(mail), withoutValidity(restored.mail()));
            }
            refuses(
                    "another cluster or keyspace",
                    documented("--shared").replace("culver.yml", "new.yml"));
        } finally {
            nodes.forEach(CassandraNode::close);
        }
    }

    /** Returns the name of the second, for which the first was deleted. */
    private String takeTwoSharedBackups(Culver culver) throws IOException, InterruptedException {
        String take = documented("--shared");
        String copied = "have copied (\\d+) of";
        culver.fill(LOGINS);
        culver.appendRandom(100);
        launcher(
                folder.resolve("watched"),
                "-XX:StartFlightRecording:filename=reads.jfr,settings=none,+jdk.FileRead#enabled=true");
        OperatorPrograms.script(
                programs().bin().resolve("tapped"),
                "#!/bin/sh\nssh \"$@\" 2>&1 | tee -a received\n");
        long first =
                Long.parseLong(
                        find(
                                copied,
                                run(
                                        take.replace("./culver", "./watched")
                                                .replace("'ssh", "'tapped"))));
        List<String> read =
                RecordingFile.readAllEvents(folder.resolve("reads.jfr")).stream()
                        .map(it -> String.valueOf(it.getString("path")))
                        .toList();
        assertTrue(read.stream().anyMatch(it -> it.contains("manifest.json@")));
        assertEquals(List.of(), read.stream().filter(it -> it.contains(".db")).toList());
        long received = Files.size(folder.resolve("received"));
        culver.appendRandom(1);
        String said = run(take.replace("--keep 7", "--keep 1"));
        long second = Long.parseLong(find(copied, said));
        System.out.printf(
                Locale.ROOT,
                "copied %d octets, then %d; the command received %d%n",
                first,
                second,
                received);
        assertTrue(second < first / 10 && received < first / 50);
        assertFalse(Files.exists(Path.of(find("deleted (/\\S+)", said))));
        try (Store store = culver.openStore()) {
            assertEquals(
                    Instant.parse(find("before (\\S+)", said)).getEpochSecond(),
                    LastBackup.of(store.accounts().registry())
                            .orElseThrow()
                            .begun()
                            .getEpochSecond());
        }
        return find("([^/]+) is whole", said);
    }

    private static String find(String pattern, String text) {
        return Pattern.compile(pattern).matcher(text).results().findFirst().orElseThrow().group(1);
    }

    private static void launcher(Path file, String... options) throws IOException {
        List<String> all = Stream.concat(Stream.of("-Xmx256m"), Stream.of(options)).toList();
        OperatorPrograms.script(
                file,
                CulverProcess.command(all).stream()
                        .collect(Collectors.joining("' '", "#!/bin/sh\nexec '", "' \"$@\"\n")));
    }

    private OperatorPrograms programs() {
        return new OperatorPrograms(folder.resolve("programs"));
    }

    private void takeBackups(List<CassandraProcess> nodes)
            throws IOException, InterruptedException {
        String said = run(documented(TAKE));
        assertTrue(
                said.contains("today is whole: it has every change acknowledged before 20"), said);
        assertTrue(said.contains("it can be restored until 20"), said);
        assertTrue(said.contains("backing up the keyspace culver\n"), said);
        assertFalse(said.contains(" of 0 MiB"), said);
        assertFalse(said.contains("RejectedExecutionException"), said);
        try (Stream<Path> files = Files.walk(folder.resolve("backup/today"))) {
            assertEquals(
                    Boolean.getBoolean("culver.cassandra.latest"),
                    files.anyMatch(it -> it.toString().matches(".*_\\w+-bti-Data\\.db")));
        }
        refuses("exists already", documented(TAKE));
        Path manifest = folder.resolve("backup/today/backup.json");
        Path aside = Files.move(manifest, folder.resolve("backup.json"));
        refuses("as an unfinished backup", documented(TAKE));
        Files.move(aside, manifest);
        said = run(documented("sh backup.sh"));
        assertTrue(said.contains("by-hand is whole"), said);
        for (CassandraProcess node : nodes) {
            try (Stream<Path> files = Files.walk(node.directory().resolve("data/culver"), 3)) {
                assertEquals(
                        List.of(),
                        files.filter(it -> it.toString().contains("/snapshots/")).toList());
            }
        }
    }

    private void restoreOneAccount(Culver culver, List<String> mail)
            throws IOException, InterruptedException {
        culver.append("ada", "INBOX", 30);
        run("./culver account delete ada --now");
        String pack = documented("account pack").lines().findFirst().orElseThrow();
        refuses("is of Cassandra cluster 'mail', not of 'test'", pack + " --from-cluster test");
        refuses("Cassandra is not installed in /nowhere", pack + " --cassandra /nowhere");
        refuses("Cassandra does not start with false", pack + " --cassandra-java false");
        run(documented("account pack"));
        run(documented("account verify --all --content", "data/store"));
        List<String> back = culver.mail();
        assertNotEquals(mail, back);
        assertEquals(withoutValidity(mail), withoutValidity(back));
    }

    private static List<String> withoutValidity(List<String> mail) {
        return mail.stream()
                .map(it -> it.replaceAll("(UIDVALIDITY|HIGHESTMODSEQ) \\d+", "$1"))
                .toList();
    }

    private void refuseBackups(CassandraProcess node) throws IOException, InterruptedException {
        String take = documented(TAKE).replace("today", "tomorrow").strip();
        Path small = Files.createDirectory(folder.resolve("small"));
        if (shell("mount -t tmpfs -o size=64k none small").exit() == 0) {
            try {
                refuses("has room for 0", take.replace(folder + "/backup", small.toString()));
            } finally {
                run("umount small");
            }
        }
        refuses("failed: ", take + " --nodetool 'nodetool --no-such-option'");
        node.kill();
        refuses("Cassandra node " + node.address() + " is down", take);
        assertFalse(Files.exists(folder.resolve("backup/tomorrow")));
    }

    private void restoreAll(CassandraProcess node, List<String> mail)
            throws IOException, InterruptedException {
        var culver = new Culver("new.yml", node);
        String restore = documented(RESTORE).strip();
        refuses("trying the loader", restore);
        programs().loadInto(node);
        OperatorPrograms.script(
                programs().bin().resolve("failing"),
                "#!/bin/sh\n[ $1 = --help ] || { echo no space; exit 1; }\n");
        refuses("failed: no space", restore + " --loader failing");
        refuses("A backup is being restored", "./culver serve --config new.yml");
        refuses("the loader has skipped", restore + " " + TAKE + " --loader true");
        refuses("has parts of another backup", restore.replace("today", "by-hand"));
        OperatorPrograms.script(programs().bin().resolve("silent"), "#!/bin/sh\n");
        refuses("the loader has skipped", restore + " --loader silent");
        assertTrue(graceDays(node, "credential") > 10_000);
        String said = run(restore);
        assertTrue(said.contains("logins and deliveries wait for"), said);
        assertEquals(10, graceDays(node, "credential"));
        try (Store store = culver.openStore()) {
            assertTrue(store.marks().hasHolds(), "versions that would sweep are kept out");
        }
        assertTrue(said.contains(": " + LOGINS.size() + "\n"), said);
        refuses(
                "old mail of this store is in a bucket",
                "grep -v objects new.yml > plain.yml; ./culver serve --config plain.yml");
        try (CulverProcess _ = culver.start()) {
            assertTrue(
                    run(documented("account verify --all --content", "data/store"))
                            .contains("fay"));
            run("./culver cluster adopt --rehearsal");
            assertEquals(withoutValidity(mail), withoutValidity(culver.mail()));
            List<String> restored = culver.mail();
            assertNotEquals(mail, restored);
            refuses("run 'culver objects adopt'", "./culver objects move");
            run("./culver objects adopt; ./culver objects move");
            assertEquals(restored, culver.mail());
            said = run("./culver hold export order-17 --output order-17.zip");
            assertTrue(said.contains("3 of 3 messages found"), said);
            run(documented("account resync"));
            culver.append("ada", "INBOX", 10);
        }
        programs().reach(List.of(node));
        said = run(documented(TAKE).replace("today", "streamed").replace("culver.yml", "new.yml"));
        assertTrue(said.contains("streamed is whole"), said);
    }

    private static long graceDays(CassandraProcess node, String table) {
        try (var session =
                CqlSession.builder()
                        .addContactPoint(node.contactPoint())
                        .withLocalDatacenter("datacenter1")
                        .build()) {
            Row row =
                    session.execute(
                                    "SELECT gc_grace_seconds FROM system_schema.tables WHERE keyspace_name = 'culver' AND table_name = ?",
                                    table)
                            .one();
            return Duration.ofSeconds(Objects.requireNonNull(row).getInt(0)).toDays();
        }
    }

    private String documented(String text) throws IOException {
        return documented(text, "is whole");
    }

    /** The first commands in docs/operating/backup.md that contain one text and not the other. */
    private String documented(String text, String not) throws IOException {
        return Stream.of(Files.readString(Path.of("../docs/operating/backup.md")).split("\n\n"))
                .filter(it -> it.startsWith("    ") && it.contains(text) && !it.contains(not))
                .findFirst()
                .orElseThrow()
                .replace("/backup/", folder + "/backup/");
    }

    private record Ended(int exit, String output) {}

    private String run(String commands) throws IOException, InterruptedException {
        Ended ended = shell(commands);
        assertEquals(0, ended.exit(), ended::output);
        return ended.output();
    }

    private void refuses(String cause, String command) throws IOException, InterruptedException {
        Ended ended = shell(command);
        assertEquals(1, ended.exit(), ended::output);
        assertTrue(
                ended.output()
                        .lines()
                        .anyMatch(it -> it.startsWith("culver: ") && it.contains(cause)),
                ended::output);
    }

    private Ended shell(String commands) throws IOException, InterruptedException {
        var shell =
                new ProcessBuilder("sh", "-ec", commands)
                        .directory(folder.toFile())
                        .redirectErrorStream(true);
        shell.environment().merge("PATH", programs().bin() + ":", (path, bin) -> bin + path);
        shell.environment().put("CASSANDRA_HOME", programs().directory() + "/cassandra");
        Process process = shell.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        System.out.println("$ " + commands.strip() + "\n" + output);
        return new Ended(process.waitFor(), output);
    }

    /** Culver in one process that uses this Cassandra node. */
    private final class Culver {
        private final Path data;
        private final Path config;
        private final int port = CulverProcess.freePort();

        Culver(String name, CassandraNode node) throws IOException {
            data = folder.resolve("data");
            config = folder.resolve(name);
            Files.writeString(
                    config,
                    String.format(
                            Locale.ROOT,
                            """
                            culver:
                              store: cassandra
                              warm-up: false
                              holds.four-eyes: false
                              data: %s
                              imap: {port: %d, insecure-plaintext-login: true}
                              cassandra: {contact-points: "%s:%d", replication-factor: 1}
                              objects: {endpoint: "%s", bucket: mail, access-key: culver, secret-key: any}
                              objects.after: 0s
                              objects.settle: 0s
                              objects.delete-after: 0s
                              objects.delete-rows: true
                              objects.single-copy: true
                            """,
                            data,
                            port,
                            node.contactPoint().getHostString(),
                            node.contactPoint().getPort(),
                            bucket.endpoint()));
        }

        Store openStore() throws IOException {
            return CassandraStore.open(
                    Stores.cassandra(ConfigFile.read(config)).orElseThrow(),
                    OpenTelemetry.noop(),
                    new SimpleMeterRegistry());
        }

        CulverProcess start() throws IOException, InterruptedException {
            return CulverProcess.start("serve", "--config=" + config);
        }

        void fill(List<String> logins) {
            try (var administration = AdministrationClient.open(data)) {
                for (String login : logins) {
                    administration.addAccount(
                            new LoginName(login), Secret.of(CulverProcess.PASSWORD));
                }
            }
            for (String login : logins) {
                append(login, "INBOX", 10);
                append(login, "INBOX", 300_000);
                append(login, "Archive", 20_000);
                try (ImapClient client = logIn(login)) {
                    client.command("SELECT INBOX").orThrow();
                    client.command("STORE 1 +FLAGS (\\Seen $Label1)").orThrow();
                }
            }
        }

        /** Appends messages that Cassandra cannot compress away. */
        void appendRandom(int count) {
            var random = new Random(count);
            byte[] body = new byte[150_000];
            for (int i = 0; i < count; i++) {
                random.nextBytes(body);
                append(
                        LOGINS.get(i % LOGINS.size()),
                        "INBOX",
                        Base64.getMimeEncoder().encodeToString(body));
            }
        }

        void append(String login, String mailbox, int size) {
            append(login, mailbox, "x".repeat(size));
        }

        private void append(String login, String mailbox, String body) {
            String message = "Subject: to %s\r\n\r\n%s\r\n".formatted(login, body);
            try (ImapClient client = logIn(login)) {
                client.append(mailbox, message.getBytes(StandardCharsets.US_ASCII)).orThrow();
            }
        }

        private ImapClient logIn(String login) {
            ImapClient client = ImapClient.connect(CulverProcess.loopback(port));
            client.read();
            client.login(login, CulverProcess.PASSWORD).orThrow();
            client.command("ENABLE IMAP4rev2").orThrow(); // without \Recent
            return client;
        }

        /** All mail of all accounts, as clients see it. */
        List<String> mail() {
            List<String> lines = new ArrayList<>();
            for (String login : LOGINS) {
                try (ImapClient client = logIn(login)) {
                    for (String mailbox : MAILBOXES) {
                        for (String command :
                                List.of(
                                        "STATUS " + mailbox + " (UIDVALIDITY UIDNEXT)",
                                        "EXAMINE " + mailbox,
                                        "FETCH 1:* (UID FLAGS MODSEQ INTERNALDATE BODY[])")) {
                            client.command(command).orThrow().untagged().stream()
                                    .forEach(it -> lines.add(it.text()));
                        }
                    }
                }
            }
            return lines;
        }
    }
}
