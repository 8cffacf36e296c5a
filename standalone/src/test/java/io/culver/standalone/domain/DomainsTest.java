package io.culver.standalone.domain;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Version;
import io.culver.standalone.Commands;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.standalone.server.CulverServer;
import io.culver.testkit.Eventually;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.net.LmtpClient;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Domains, lists of accounts and the cluster's state in a running server. */
@Tag("slow")
class DomainsTest {
    @TempDir private static Path data;
    private static CulverServer server;
    private static AdministrationClient client;

    @BeforeAll
    static void start() throws IOException {
        server =
                Commands.serve(
                        data,
                        Map.of(
                                "culver.lmtp.enabled",
                                true,
                                "culver.lmtp.port",
                                0,
                                "culver.quota.messages",
                                "500"));
        client = AdministrationClient.open(data);
    }

    @AfterAll
    static void stop() {
        client.close();
        server.close();
    }

    private static String[] words(String line) {
        return Stream.concat(Stream.of(line.split(" ", -1)), Stream.of("--data=" + data))
                .toArray(String[]::new);
    }

    private static List<String> run(String line) {
        return Commands.run(0, words(line));
    }

    private static byte[] message(int octets) {
        return ("Subject: a\r\n\r\n" + "x".repeat(octets - 16) + "\r\n")
                .getBytes(StandardCharsets.US_ASCII);
    }

    private static String append(ImapClient imap, int octets) {
        return imap.append("INBOX", message(octets)).status();
    }

    private static String quota(ImapClient imap) {
        return imap.command("GETQUOTAROOT INBOX").untagged().getLast().text();
    }

    private static String deliver(String recipient) throws IOException {
        try (var mta = new LmtpClient(server.lmtp().orElseThrow().address())) {
            mta.greet();
            return mta.deliver(recipient, message(900));
        }
    }

    private static void assertHas(String part, Object text) {
        assertTrue(text.toString().contains(part), text::toString);
    }

    @Test
    void theStandardQuotaReachesImapAndLmtp() throws IOException {
        Commands.addAccount(client, "ada@quota.example");
        try (ImapClient imap = Commands.logIn(server, "ada@quota.example")) {
            assertHas("APPENDUID", append(imap, 900));
            run("domain add quota.example --storage 1K");
            assertHas("STORAGE 1 1 MESSAGE 1 500", quota(imap));
            assertHas("OVERQUOTA", append(imap, 900));
            assertHas(".2.2", deliver("ada@quota.example"));

            run("domain set quota.example --storage 4K --messages 7");
            assertHas("STORAGE 1 4 MESSAGE 1 7", quota(imap));
            assertHas("APPENDUID", append(imap, 900));
            assertHas("250 ", deliver("ada@quota.example"));

            run("account quota ada@quota.example --storage 9K");
            assertHas(" 9 MESSAGE 3 7", quota(imap));
            run("domain remove quota.example");
            assertHas(" 9 MESSAGE 3 500", quota(imap));
        }
    }

    @Test
    void theLimitsHoldForCommandsAndTheCallAddAccount(@TempDir Path elsewhere) throws IOException {
        Path file = elsewhere.resolve("eve.culver");
        try (var _ = Commands.serve(elsewhere.resolve("data"), Map.of("culver.store", "memory"))) {
            String other = "--data=" + elsewhere.resolve("data");
            Commands.run(0, "account", "add", "eve@full.example", "--password=x", other);
            Commands.run(0, "account", "quota", "eve@full.example", "--storage=3M", other);
            Commands.run(0, "account", "pack", "eve@full.example", file.toString(), other);
        }
        assertEquals(
                List.of("domain full.example added; accounts: 0 of 2"),
                run(
                        "domain add full.example --storage 1M --max-accounts 2 --max-storage 4M --display-name Full"));
        Commands.addAccount(client, "ada@full.example");
        run("account add bob@full.example --password=x");
        run("account add bob@free.example --password=x");
        assertEquals(
                MailError.LIMIT,
                assertThrows(
                                MailException.class,
                                () -> Commands.addAccount(client, "third@full.example"))
                        .error());
        Commands.refuses("too many accounts", words("account add third@full.example --password=x"));
        Commands.refuses(
                "too many accounts", words("account rename bob@free.example third@full.example"));
        Commands.refuses("too many accounts", words("account unpack " + file));
        Commands.refuses(
                "exceed its storage", words("account quota bob@full.example --storage 4M"));
        Commands.refuses(
                "would be unlimited", words("account quota bob@full.example --storage unlimited"));

        run("account quota bob@full.example --storage 3M");
        run("account delete bob@full.example");
        run("account unpack " + file);
        run("account delete ada@full.example");
        Commands.refuses("add up to 6291456 octets", words("account undelete bob@full.example"));
        run("administrator add boss@full.example --domain full.example");
        List<String> shown =
                List.of(
                        "domain: full.example",
                        "display name: Full",
                        "accounts: 1 of 2",
                        "allotted storage: 3145728 of 4194304",
                        "standard storage: 1048576",
                        "standard messages: 500 (default)",
                        "standard mailboxes: unlimited (default)",
                        "administrators: boss@full.example");
        assertEquals(shown, run("domain show full.example"));
        assertEquals(List.of("domains counted: 1"), run("domain recount full.example"));
        assertEquals(shown, run("domain show full.example"));
        assertHas(
                "full.example  accounts: 1 of 2  storage: 3145728 of 4194304  Full",
                run("domain list"));
    }

    @Test
    void namesWhatIsWrong() {
        Commands.refuses("not a domain", words("domain add ada@example.org"));
        Commands.refuses("No such domain", words("domain show unknown.example"));
        Commands.refuses("No such domain", words("domain set unknown.example --storage 1G"));
        Commands.refuses(
                "needs a standard quota", words("domain add wrong.example --max-storage 1G"));
        assertHas(
                "not a limit: 5G",
                Commands.output(2, words("domain add wrong.example --max-accounts 5G")));
        Commands.refuses("arguments.text", "account", "find", "ada\tking", "--data=" + data);
        assertFalse(run("domain list").toString().contains("wrong"));
    }

    @Test
    void listsByFilters() {
        Stream.of("full", "idle", "off")
                .forEach(it -> Commands.addAccount(client, it + "@filter.example"));
        run("domain add filter.example --storage 1000");
        run("account disable off@filter.example");
        try (ImapClient imap = Commands.logIn(server, "full@filter.example")) {
            assertHas("APPENDUID", append(imap, 850));
            assertEquals(List.of(), run("account list --domain filter.example --nearly-full"));
            assertHas("APPENDUID", append(imap, 50));
        }
        assertEquals(
                List.of("full@filter.example"),
                run("account list --domain filter.example --nearly-full"));
        assertEquals(List.of("off@filter.example"), run("account list --disabled"));
        Eventually.eventually(() ->
                run("account list --domain filter.example --not-logged-in-since 2020-01-01T00:00:00Z")
                        .equals(List.of("idle@filter.example", "off@filter.example")));
        assertEquals(
                3,
                run("account list --domain filter.example --not-logged-in-since 2999-01-01T00:00:00Z")
                        .size());
        assertHas("\"last_login\"", run("account list --domain filter.example --json").getFirst());
        assertEquals(
                "off@filter.example   disabled  -",
                run("account list --domain filter.example -l").getLast());
    }

    @Test
    void findsAPersonByAnyName() {
        Commands.addAccount(client, "grace");
        Commands.addAccount(client, "disgrace@find.example");
        Commands.addAccount(client, "hopper@xn--bcher-kva.example");
        run("account alias hopper@bücher.example grace@navy.example");
        assertEquals(
                List.of(
                        "grace",
                        "hopper@xn--bcher-kva.example  alias grace@navy.example",
                        "disgrace@find.example"),
                run("account find GRACE"));
        assertEquals(List.of("grace"), run("account find grace@example.org"));
        assertEquals(List.of("grace"), run("account list --domain example.org"));
        assertEquals(List.of("hopper@xn--bcher-kva.example"), run("account find @büch"));
        assertEquals(
                List.of("disgrace@find.example"), run("account find grace --domain find.example"));
    }

    @Test
    void showsOneProcessAsACluster() {
        Commands.addAccount(client, "ada@status.example");
        try (var _ = Commands.logIn(server, "ada@status.example")) {
            List<String> expected =
                    List.of(
                            "mailbox node this process: ready, weight 100",
                            "search node this process: ready",
                            "front end this process: sessions 1",
                            "store embedded: responds",
                            "tasks: 0 running, 0 waiting",
                            "version of this node: " + Version.OWN,
                            "upgrade: finalized");
            Eventually.eventually(() -> run("cluster status").equals(expected));
        }
    }
}
