package io.culver.standalone.whole;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.culver.model.LoginName;
import io.culver.model.Secret;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.standalone.config.ConfigFile;
import io.culver.standalone.config.Settings;
import io.culver.standalone.server.CulverServer;
import io.culver.standalone.server.SelfSignedCertificate;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.net.Postfix;
import io.culver.testkit.net.ReservedPort;
import io.culver.testkit.net.SmtpSink;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Culver and Postfix as {@code docs/integrating/postfix.md} sets them up, but with other ports and
 * directories.
 */
final class PostfixPage {
    static final String ADA = "ada@example.org";
    static final String PASSWORD = "correct horse";

    final int submission = ReservedPort.next();
    final int submissions = ReservedPort.next();
    final int lmtp = ReservedPort.next();

    private final int auth = ReservedPort.next();
    private final int lookup = ReservedPort.next();
    private final String page = Files.readString(Path.of("../docs/integrating/postfix.md"));
    private final Path folder;
    private final SelfSignedCertificate pair;

    /** Skips the test if Postfix cannot be started. */
    PostfixPage(Path folder) throws IOException {
        assumeTrue(Postfix.isUsable(), "postfix is not installed, or this user is not root");
        this.folder = folder;
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-xr-x"));
        pair = SelfSignedCertificate.in(folder, Instant.now());
    }

    /** Starts Postfix with the commands for receiving, sending and forwarding. */
    Postfix startPostfix(SmtpSink outside) throws IOException, InterruptedException {
        Path directory = Files.createDirectory(folder.resolve("postfix"));
        String commands =
                page.substring(page.indexOf("## Receiving"), page.indexOf("## Spam filter"))
                        .lines()
                        .filter(line ->
                                line.startsWith("    ")
                                        && !line.matches(" +(postfix reload|swaks .*)"))
                        .collect(Collectors.joining("\n"))
                        .replace(":1024", ":" + lmtp)
                        .replace(":1026", ":" + auth)
                        .replace(":1027", ":" + lookup)
                        .replace("submissions", String.valueOf(submissions))
                        .replace("submission", String.valueOf(submission))
                        .replace("/etc/culver/chain.pem", pair.certificate().toString())
                        .replace("/etc/culver/key.pem", pair.key().toString())
                        .replace("/etc/postfix", directory.toString());
        return new Postfix(directory, commands, outside);
    }

    /** Starts Culver with the page's keys, and with these. */
    CulverServer startCulver(Postfix postfix, Map<String, Object> more) throws IOException {
        String keys =
                page.replaceFirst("(?s).*?```yaml\n(.*?)```.*", "culver:\n$1")
                        .replace(":25", ":" + postfix.port());
        Map<String, Object> all =
                new HashMap<>(
                        ConfigFile.read(Files.writeString(folder.resolve("culver.yml"), keys)));
        all.put("culver.data", data().toString());
        all.put("culver.imap.port", 0);
        all.put("culver.imap.tls-port", 0);
        all.put("culver.imap.certificate", pair.certificate().toString());
        all.put("culver.imap.key", pair.key().toString());
        all.put("culver.imap.insecure-plaintext-login", true);
        all.put("culver.lmtp.port", lmtp);
        all.put("culver.auth.port", auth);
        all.put("culver.lookup.port", lookup);
        all.putAll(more);
        return CulverServer.start(Settings.of(all));
    }

    Path data() {
        return folder.resolve("culver");
    }

    void addAccount(String name) {
        try (var client = AdministrationClient.open(data())) {
            client.addAccount(new LoginName(name), Secret.of(PASSWORD));
        }
    }

    /** The subjects in the INBOX of {@link #ADA}. */
    static List<String> subjects(CulverServer server) {
        try (ImapClient client =
                ImapClient.connect(server.frontend().orElseThrow().address().orElseThrow())) {
            client.read();
            client.login(ADA, PASSWORD).orThrow();
            client.command("EXAMINE INBOX").orThrow();
            return client
                    .command("UID FETCH 1:* BODY.PEEK[HEADER.FIELDS (SUBJECT)]")
                    .orThrow()
                    .untagged()
                    .stream()
                    .map(message -> message.text().replaceFirst("(?s).*Subject: ([^\r]*).*", "$1"))
                    .toList();
        }
    }
}
