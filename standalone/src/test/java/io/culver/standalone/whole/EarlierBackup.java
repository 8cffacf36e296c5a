package io.culver.standalone.whole;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.culver.testkit.EarlierVersion;
import io.culver.testkit.cassandra.CassandraNode;
import io.culver.testkit.cassandra.CassandraProcess;
import io.culver.testkit.cassandra.CommitLogSync;
import io.culver.testkit.cassandra.NodeSetting;
import io.culver.testkit.cassandra.OperatorPrograms;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.imap.ResponseLine;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;

/**
 * An earlier version stores mail in Cassandra and takes a backup. This version restores it. Each
 * release has its own class, so that they run side by side, in the shards that build them.
 */
abstract class EarlierBackup {
    private final int port = CulverProcess.freePort();
    @TempDir private Path folder;

    void assertMailComesBackWhole(EarlierVersion version, boolean isShared) throws Exception {
        Path earlier = version.checkout();
        var programs = new OperatorPrograms(folder.resolve("programs"));
        var setting =
                new NodeSetting(CommitLogSync.BATCH, Map.of(), NodeSetting.BRIEF)
                        .managed(List.of());
        try (CassandraProcess node = CassandraNode.ring(1, _ -> setting).getFirst()) {
            programs.reach(List.of(node));
            programs.loadInto(node);
            String on = "--on=" + programs.bin() + "/ssh {}";
            String backup = folder.resolve("backup").toString();
            String config = config("earlier", node);
            List<String> mail;
            try (CulverProcess _ =
                    CulverProcess.startIn(
                            earlier,
                            "serve",
                            config,
                            "--account=" + CulverProcess.ACCOUNT,
                            "--password=" + CulverProcess.PASSWORD)) {
                fill();
                mail = mail();
                if (isShared) {
                    CulverProcess.runIn(earlier, "backup", config, on, "--shared", backup);
                    backup = onlyBackupIn(Path.of(backup)).toString();
                } else {
                    CulverProcess.runIn(earlier, "backup", config, on, backup);
                }
            }

            String restored = config("restored", node);
            CulverProcess.run("backup", "--check", backup);
            CulverProcess.run(
                    "restore", restored, "--loader=" + programs.bin() + "/sstableloader", backup);

            try (CulverProcess _ = CulverProcess.start("serve", restored)) {
                assertEquals(2, mail.size());
                assertEquals(mail, mail());
                CulverProcess.run(
                        "account",
                        "verify",
                        "--all",
                        "--content",
                        "--data=" + folder.resolve("restored"));
            }
        }
    }

    /** Shared backups are in directories that are named by their time. */
    private static Path onlyBackupIn(Path shared) throws IOException {
        try (DirectoryStream<Path> backups = Files.newDirectoryStream(shared, "*-*-*T*Z")) {
            return backups.iterator().next();
        }
    }

    /** Writes a configuration, and returns its option. */
    private String config(String keyspace, CassandraProcess node) throws IOException {
        String text =
                """
                culver:
                  store: cassandra
                  warm-up: false
                  data: %s
                  imap: {port: %s, insecure-plaintext-login: true}
                  cassandra: {contact-points: "%s:%s", keyspace: %s, replication-factor: 1}
                """
                        .formatted(
                                folder.resolve(keyspace),
                                port,
                                node.address(),
                                node.contactPoint().getPort(),
                                keyspace);
        return "--config=" + Files.writeString(folder.resolve(keyspace + ".yml"), text);
    }

    private void fill() {
        try (ImapClient client = CulverProcess.logIn(port)) {
            for (int size : List.of(10, 20_000, 300_000)) {
                String message = "Subject: %s\r\n\r\n%s\r\n".formatted(size, "x".repeat(size));
                client.append("INBOX", message.getBytes(StandardCharsets.US_ASCII)).orThrow();
            }
            for (String command :
                    List.of(
                            "SELECT INBOX",
                            "STORE 1 +FLAGS (\\Seen $Label1)",
                            "STORE 2 +FLAGS (\\Deleted)",
                            "EXPUNGE")) {
                client.command(command).orThrow();
            }
        }
    }

    private List<String> mail() {
        try (ImapClient client = CulverProcess.logIn(port)) {
            client.command("ENABLE IMAP4rev2").orThrow(); // without \Recent, which is not restored
            client.command("EXAMINE INBOX").orThrow();
            return client
                    .command("FETCH 1:* (UID FLAGS INTERNALDATE BODY[])")
                    .orThrow()
                    .untagged()
                    .stream()
                    .map(ResponseLine::text)
                    .toList();
        }
    }
}
