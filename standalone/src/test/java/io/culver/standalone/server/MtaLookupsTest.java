package io.culver.standalone.server;

import static io.culver.standalone.server.LookupClient.netstring;
import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.lmtp.limits.QuestionLimits;
import io.culver.model.LoginName;
import io.culver.model.Undelivered;
import io.culver.node.feature.past.ListUndelivered;
import io.culver.standalone.Culver;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.standalone.config.Settings;
import io.culver.testkit.net.LmtpClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Postfix' lookups, by the socketmap and policy protocols. */
@Timeout(120)
@Tag("slow")
class MtaLookupsTest {
    private static final String NOT_FOUND = "NOTFOUND ";
    private static final String FULL = "action=552 5.2.2 The mailbox is full";
    private static final String UNDECIDED = "action=DUNNO";

    @TempDir private static Path data;
    private static CulverServer server;

    private LookupClient postfix;

    @BeforeAll
    static void start() throws IOException {
        server =
                CulverServer.start(
                        Settings.of(
                                Map.ofEntries(
                                        Map.entry("culver.store", "memory"),
                                        Map.entry("culver.data", data.toString()),
                                        Map.entry("culver.accounts.default-domain", "example.org"),
                                        Map.entry("culver.quota.storage", "1000"),
                                        Map.entry("culver.quota.messages", "1"),
                                        Map.entry("culver.imap.port", 0),
                                        Map.entry("culver.imap.insecure-plaintext-login", true),
                                        Map.entry("culver.lmtp.enabled", true),
                                        Map.entry("culver.lmtp.port", 0),
                                        Map.entry("culver.lmtp.reject-over-quota", true),
                                        Map.entry("culver.lookup.enabled", true),
                                        Map.entry("culver.lookup.port", 0))));
        for (String user : List.of("ada", "paweł@example.org")) {
            assertEquals(
                    0, Culver.run("account", "add", user, "--password=secret", "--data=" + data));
        }
        // An operator cannot give this name; LDAP can.
        server.node()
                .orElseThrow()
                .core()
                .accounts()
                .accounts()
                .findOrAdd(new LoginName("ada,eve@example.org"));
        assertEquals(
                0,
                Culver.run(
                        "account",
                        "alias",
                        "ada",
                        "lovelace@example.net",
                        "@all.example",
                        "--data=" + data));
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @BeforeEach
    void connect() throws IOException {
        postfix = new LookupClient(server.lookup().orElseThrow());
    }

    @AfterEach
    void disconnect() throws IOException {
        postfix.close();
    }

    @ParameterizedTest
    @CsvSource({
        "ada@example.org, ada",
        "Ada+lists@Example.org, ada",
        "\"ada\"@example.org, ada",
        "lovelace@example.net, ada",
        "paweł@example.org, paweł@example.org"
    })
    void findsAddressesAndWhoSendsAsThem(String address, String user) throws IOException {
        assertEquals("OK " + address, postfix.find("recipients", address));
        assertEquals("OK " + user, postfix.find("senders", address));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "eve@example.org",
                "ada@example.net",
                "@example.org",
                "",
                "\"",
                "ada\t@example.org",
                "ada@example.org\n",
                "ada x"
            })
    void findsNoOthers(String address) throws IOException {
        assertEquals(NOT_FOUND, postfix.find("recipients", address));
        assertEquals(NOT_FOUND, postfix.find("senders", address));
        assertEquals(UNDECIDED, postfix.policy(address.replace("\n", "\r\r"), "5000"));
    }

    /** Postfix would let {@code ada} send as this address. */
    @Test
    void nobodySendsAsANameWithAComma() throws IOException {
        assertEquals("OK ada,eve@example.org", postfix.find("recipients", "ada,eve@example.org"));
        assertEquals(NOT_FOUND, postfix.find("senders", "ada,eve@example.org"));
    }

    @Test
    void refusesWhatDoesNotFit() throws IOException {
        assertEquals(UNDECIDED, postfix.policy("ada@example.org", "1000"));
        assertEquals(UNDECIDED, postfix.policy("ada@example.org", "many"));
        assertEquals(FULL, postfix.policy("ada+lists@example.org", "1001"));
        try (AdministrationClient client = AdministrationClient.open(data)) {
            var noted =
                    client.run(
                            new ListUndelivered(
                                    new LoginName("ada"),
                                    Optional.empty(),
                                    Optional.empty(),
                                    Optional.empty()));
            assertEquals(Undelivered.Reason.OVER_QUOTA, noted.messages().getFirst().reason());
        }

        try (var lmtp = new LmtpClient(server.lmtp().orElseThrow().address())) {
            lmtp.greet();
            assertTrue(lmtp.deliver("ada@example.org", new byte[0]).startsWith("250"));
        }
        assertEquals(FULL, postfix.policy("ada@example.org", "0"));
    }

    @Test
    void staysInStepAfterLongAndUnknownRequests() throws IOException {
        String tooLong = "ada+" + "x".repeat(QuestionLimits.LOOKUP) + "@example.org";
        postfix.send(
                netstring("recipients " + tooLong)
                        + netstring("aliases ada")
                        + netstring("")
                        + netstring("senders ada"));

        assertEquals(NOT_FOUND, postfix.reply());
        assertEquals(
                "PERM No such table; there are recipients, senders, groups and blocked",
                postfix.reply());
        assertEquals(
                "PERM No such table; there are recipients, senders, groups and blocked",
                postfix.reply());
        assertEquals("OK ada", postfix.reply());
        assertEquals(UNDECIDED, postfix.policy(tooLong, "5000"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"3:abcd", "1x", "1234567"})
    void endsTheConnectionAfterAMalformedNetstring(String request) throws IOException {
        postfix.send(request);

        assertEquals("PERM The request is no netstring", postfix.reply());
        assertEquals("", postfix.upTo(","));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "request=other\n\n",
                "recipient=ada\n\n",
                "request=smtpd_access_policy\nada\n"
            })
    void endsTheConnectionAfterAMalformedPolicyRequest(String request) throws IOException {
        postfix.send(request);

        assertEquals("", postfix.upTo(","));
    }

    @Test
    void halfARequestDisturbsNoOther() throws IOException {
        try (var slow = new LookupClient(server.lookup().orElseThrow())) {
            slow.send("11:send");
            assertEquals("OK ada", postfix.find("senders", "ada"));
            slow.send("ers ada,request=smtpd_access_policy\nrecipi");
            assertEquals("OK ada", slow.reply());
        }
        assertEquals("OK ada", postfix.find("senders", "ada"));
    }

    @Test
    void boundsItsConnections() throws IOException {
        eventually(() -> connections() == 1);
        var closers = new Closers();
        try {
            for (int i = 1; i < QuestionLimits.CONNECTIONS; i++) {
                closers.add(new LookupClient(server.lookup().orElseThrow()));
            }
            assertEquals(
                    "", closers.add(new LookupClient(server.lookup().orElseThrow())).upTo(","));
            assertEquals("OK ada", postfix.find("senders", "ada"));
        } finally {
            closers.close();
        }
        eventually(() -> connections() == 1);
    }

    private static double connections() {
        return server.meters().get("lmtp_question_connections").gauge().value();
    }

    @Test
    void aCatchAllGetsMailButSendsAsNobody() throws IOException {
        assertEquals("OK any@all.example", postfix.find("recipients", "any@all.example"));
        assertEquals(NOT_FOUND, postfix.find("senders", "any@all.example"));
    }

    @Test
    void aDisabledOrDeletedAccountStopsSending() throws IOException {
        String name = "strauß@example.org";
        String folded = "strauss@example.org";
        assertEquals(0, Culver.run("account", "add", name, "--password=secret", "--data=" + data));
        assertEquals(NOT_FOUND, postfix.find("blocked", folded));
        assertEquals(NOT_FOUND, postfix.find("blocked", "ada"));
        for (String command : List.of("disable", "delete")) {
            assertEquals(0, Culver.run("account", command, name, "--data=" + data));
            assertEquals(NOT_FOUND, postfix.find("senders", folded));
            assertEquals("OK REJECT This account may not send", postfix.find("blocked", folded));
        }
    }
}
