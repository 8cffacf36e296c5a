package io.culver.standalone.transfer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.culver.standalone.Commands;
import io.culver.standalone.comparison.PipedDovecot;
import io.culver.standalone.server.CulverServer;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.imap.ResponseLine;
import io.culver.testkit.net.LmtpClient;
import io.culver.testkit.net.Pop3Client;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code culver import --keep-uids} and {@code culver account open}, with sources that work. */
@Tag("slow")
class KeepUidsTest extends KeepUidsFixture {
    @Test
    void anAccountBecomesEqualRunAfterRun() {
        assertHas("imported 18 messages", follow(0));
        assertHas("imported 0 messages (0 octets), 18 were there already", follow(0));

        there.command("SELECT INBOX").orThrow();
        there.command("UID STORE 1 +FLAGS (\\Flagged $Later)").orThrow();
        expunge(there, "3");
        append(there, "INBOX", "new");
        there.command("RENAME Work Done").orThrow();
        there.command("DELETE Drafts").orThrow();
        there.command("UNSUBSCRIBE INBOX").orThrow();

        String output = follow(0);
        assertHas("imported 1 messages", output);
        assertHas("flags of 1, 1 deleted", output);
        assertOpensAs(there);
    }

    @Test
    void theQuotaOfTheSourceMustFitIntoTheDomain() {
        culver(0, "account", "quota", THERE, "--storage=3M");
        // bob has the standard quota.
        culver(0, "domain", "add", "example.org", "--storage=1M", "--max-storage=6M");
        try {
            assertHas("exceed its storage", follow(1));
            culver(0, "domain", "set", "example.org", "--max-storage=7M");
            assertHas("imported 18 messages", follow(0));
            assertHas(
                    "allotted storage: 7340032 of 7340032",
                    culver(0, "domain", "show", "example.org"));
        } finally {
            culver(0, "domain", "remove", "example.org");
        }
    }

    @Test
    void nobodyUsesTheAccountUntilItIsOpen() throws IOException {
        there.command("SETACL Work bob lr").orThrow();
        follow(0);

        assertFollows();
        assertHas("451", deliver());
        try (Pop3Client client = Pop3Client.connect(server.pop3().orElseThrow().address())) {
            client.command("USER " + HERE);
            assertHas("-ERR [SYS/TEMP]", client.command("PASS " + Commands.PASSWORD));
        }
        assertHas("follows another server", culver(1, "account", "resync", HERE));
        culver(0, "account", "verify", HERE);
        culver(0, "account", "delete", HERE);
        culver(0, "account", "undelete", HERE);
        assertFollows();

        assertHas("imported 0 messages", follow(0));
        assertOpensAs(there);
        assertHas("250", deliver());
        assertHas("was opened", follow(1));
        try (ImapClient bob = Commands.logIn(server, "bob")) {
            assertHas("here", String.join("", lines(bob, "LIST \"\" *Work")));
        }
    }

    private String deliver() throws IOException {
        try (var client = new LmtpClient(server.lmtp().orElseThrow().address())) {
            client.greet();
            return client.deliver(HERE + "@example.org", message("delivered"));
        }
    }

    @Test
    void aProgramThatWasAwayLearnsWhatChanged() {
        String selected = String.join("", lines(there, "SELECT INBOX (CONDSTORE)"));
        String known =
                find("UIDVALIDITY (\\d+)", selected) + " " + find("HIGHESTMODSEQ (\\d+)", selected);
        expunge(there, "4");
        there.command("UID STORE 5 +FLAGS (\\Flagged)").orThrow();
        follow(0);
        open(0);

        try (ImapClient here = Commands.logIn(server, HERE)) {
            append(here, "INBOX", "new");
            here.command("ENABLE QRESYNC").orThrow();
            List<String> changes = lines(here, "SELECT INBOX (QRESYNC (" + known + "))");

            assertHas("VANISHED (EARLIER) 2,4,8", String.join("", changes));
            assertEquals(
                    List.of("5", "9"),
                    changes.stream()
                            .filter(it -> it.contains(" FETCH "))
                            .map(it -> find("UID (\\d+)", it))
                            .toList());
            assertEquals(
                    List.of("* SEARCH 3"),
                    here.command("UID SEARCH BODY \"message 3\"").untagged().stream()
                            .map(ResponseLine::text)
                            .toList());
        }
    }

    @Test
    void theOpenedAccountIsLikeAnyOther(@TempDir Path other) throws IOException {
        follow(0);
        open(0);
        List<String> before;
        try (ImapClient here = Commands.logIn(server, HERE)) {
            here.command("SELECT INBOX").orThrow();
            for (int i = 0; i < 600; i++) { // more than a checkpoint takes
                here.command("STORE 1 FLAGS ($K" + i % 2 + ")").orThrow();
            }
            expunge(here, "3");
            before = view(here);
        }
        culver(0, "account", "verify", HERE);
        culver(0, "account", "history", HERE);
        culver(0, "account", "pack", HERE, other.resolve("pack").toString());

        try (CulverServer second = Commands.serve(other.resolve("data"))) {
            Commands.run(
                    0,
                    "account",
                    "unpack",
                    other.resolve("pack").toString(),
                    "--data=" + other.resolve("data"));
            try (ImapClient here = Commands.logIn(second, HERE)) {
                assertEquals(withoutStatus(before), withoutStatus(view(here)));
            }
        }
    }

    /** An unpack renews UIDVALIDITY. */
    private static List<String> withoutStatus(List<String> view) {
        return view.stream().map(it -> it.replaceFirst("\\[[^\\[]*uidvalidity]", "")).toList();
    }

    @Test
    void keepsQuotaScriptsAndUidls() throws IOException {
        culver(0, "account", "quota", THERE, "--storage=3M", "--messages=77");
        culver(0, "account", "uidls", THERE, "3=UID7-1", "5=" + "long".repeat(20));
        Path script =
                Files.writeString(
                        data.resolve("s.sieve"), "require \"fileinto\"; fileinto \"Work\";");
        culver(0, "sieve", "put", THERE, "sort", script.toString());
        culver(0, "sieve", "activate", THERE, "sort");
        InetSocketAddress pop3 = server.pop3().orElseThrow().address();

        follow(
                0,
                "--pop3-from=pop3://127.0.0.1:" + pop3.getPort(),
                "--sieve-from=sieve://127.0.0.1:" + server.scripts().orElseThrow().getPort());

        assertOpensAs(there);
        assertEquals(culver(0, "account", "uidls", THERE), culver(0, "account", "uidls", HERE));
        try (Pop3Client old = Pop3Client.connect(pop3).logIn(THERE, Commands.PASSWORD);
                Pop3Client now = Pop3Client.connect(pop3).logIn(HERE, Commands.PASSWORD)) {
            assertEquals(old.lines("UIDL"), now.lines("UIDL"));
        }
        try (ImapClient here = Commands.logIn(server, HERE)) {
            assertEquals(lines(there, "GETQUOTAROOT INBOX"), lines(here, "GETQUOTAROOT INBOX"));
            assertHas("250", deliver());
            assertHas("MESSAGES 7", lines(here, "STATUS Work (MESSAGES)").getLast());
        }
    }

    @Test
    void readsScriptsFromDovecotsFiles(@TempDir Path homes) throws IOException {
        Path scripts = Files.createDirectories(homes.resolve(THERE).resolve("sieve"));
        Files.writeString(scripts.resolve("spare.sieve"), "keep;");
        Path active =
                Files.writeString(scripts.resolve("main.sieve"), "require \"vnd.dovecot.pipe\";");
        Files.createSymbolicLink(scripts.resolveSibling(".dovecot.sieve"), active);

        assertHas(
                "the script main: it is active there", follow(1, "--sieve-from=" + homes + "/%n"));
        open(1);

        Files.writeString(active, "discard;");
        follow(0, "--sieve-from=" + homes + "/%n");
        open(0);
        assertHas("spare", culver(0, "sieve", "list", HERE));
        assertHas("250", deliver());
        try (ImapClient here = Commands.logIn(server, HERE)) {
            assertHas("MESSAGES 6", lines(here, "STATUS INBOX (MESSAGES)").getLast());
        }
    }

    @ParameterizedTest
    @CsvSource({
        "'', /, Work, Work/&ANw-bersicht 1.0",
        "INBOX., ., INBOX.Work, INBOX.Work.&ANw-bersicht"
    })
    void followsDovecot(
            String prefix, String separator, String first, String second, @TempDir Path directory)
            throws IOException {
        assumeTrue(PipedDovecot.isInstalled(), "dovecot-imapd is not installed");
        var dovecot =
                new PipedDovecot(directory)
                        .with(
                                "namespace inbox {\n inbox = yes\n prefix = %s\n separator = %s\n}\n"
                                        .formatted(prefix, separator));
        try (var port = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
                ImapClient old = dovecot.open()) {
            dovecot.serve(port);
            fill(old, first, second);
            assertHas("imported 18 messages", followFrom(port.getLocalPort(), 0));

            old.command("RENAME " + ImapClient.quoted(second) + " " + prefix + "Renamed").orThrow();
            assertHas("Renamed: is new", open(1));
            assertHas("imported 0 messages", followFrom(port.getLocalPort(), 0));
            assertOpensAs(old);
        }
    }
}
