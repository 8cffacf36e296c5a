package io.culver.lmtp;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.lmtp.filter.RedirectSender;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * By default a forward passes SPF, and makes no forged From pass DMARC. The host is
 * mail.example.org.
 */
class AutomaticSenderTest {
    private static final String ADA = "ada@a.example";
    private static final String BOSS = "boss@a.example";
    private static final String REDIRECT = "redirect \"private@example.net\";";

    @TempDir private Path directory;
    private DeliveryHost host;

    @BeforeEach
    void start() throws IOException {
        host =
                new DeliveryHost(
                        directory,
                        false,
                        DeliveryHost.filters("", RedirectSender.parse("auto").orElseThrow()));
        host.addAccount(ADA, "INBOX");
        host.setScript(ADA, REDIRECT);
    }

    @AfterEach
    void stop() {
        host.close();
    }

    /** Returns the envelope sender of the forward. */
    private String forward(String sender, String recipient, String header) throws IOException {
        host.deliver(sender, recipient, header + "\n\nText\n");
        String sent = host.relay.sent.getLast();
        return sent.substring(0, sent.indexOf(" to "));
    }

    private List<String> fields(String name) {
        return host.relay.sent.getLast().lines().filter(it -> it.startsWith(name + ":")).toList();
    }

    /** Each character is sent as one octet, so the last rows are Latin-1 and UTF-8. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    ada@a.example      | bank@example.com                        | true
                    ada@a.example      | "boss@a.example via Files" <x@files.com> | true
                    ada@a.example      | boss@nota.example                       | true
                    ada@a.example      | bob@other-hosted.example                | true
                    ada@shop.co.uk     | bank@bank.co.uk                         | true
                    ada@a.example      | boss@a.example                          | false
                    ada@a.example      | Boss <BOSS@Pay.A.Example>               | false
                    ada@eu.a.example   | boss@us.a.example                       | false
                    ada@eu.shop.co.uk  | boss@us.shop.co.uk                      | false
                    ada@a.example      | boss@a.example.                         | false
                    ada@a.example      | x@example.com, boss@a.example           | false
                    ada@a.example      | boss@a(comment).example                 | false
                    ada@a.example      | boss@a.example <x@example.com>          | false
                    ada@a.example      | =?utf-8?q?boss=40a=2Eexample?=          | false
                    ada@xn--bcher-kva.example | boss@bücher.example       | false
                    ada@xn--bcher-kva.example | boss@bÃ¼cher.example      | false
                    """)
    void isTheUsersUnlessFromIsOfTheirOrganization(String user, String from, boolean isOwn)
            throws IOException {
        if (!user.equals(ADA)) {
            host.addAccount(user, "INBOX");
            host.setScript(user, REDIRECT);
        }
        assertEquals(
                isOwn ? user : "eve@evil.test", forward("eve@evil.test", user, "From: " + from));
        assertEquals(1, fields("From").size());
        assertEquals(List.of(), fields("X-Original-From"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"From: x@example.com\nfrom : %s", "From: Boss\n <%s>", "X: y\rFrom: %s"})
    void findsEachFromThatAReceiverMayFind(String header) throws IOException {
        assertEquals("eve@evil.test", forward("eve@evil.test", ADA, header.formatted(BOSS)));
    }

    /** SPF would pass for the forged envelope, as the forward comes from our server. */
    @Test
    void namesTheUserAsAuthorIfTheEnvelopeIsOfOurDomainToo() throws IOException {
        assertEquals(ADA, forward(BOSS, ADA, "From: The Boss <" + BOSS + ">"));

        assertEquals(List.of("From: \"The Boss (forwarded)\" <" + ADA + ">"), fields("From"));
        assertEquals(List.of("Reply-To: " + BOSS), fields("Reply-To"));
        assertEquals(
                List.of("X-Original-From: The Boss <" + BOSS + ">"), fields("X-Original-From"));
    }

    /** RFC 7208 §2.4 */
    @Test
    void anEmptySenderStaysAndLendsNoDomainOfTheHost() throws IOException {
        assertEquals("", forward("", ADA, "From: bank@example.com"));
        assertEquals(List.of("From: bank@example.com"), fields("From"));

        for (String forged : List.of("boss@example.org", BOSS)) {
            assertEquals("", forward("", ADA, "From: " + forged));
            assertFalse(fields("From").getFirst().contains(forged), fields("From")::toString);
        }
    }

    @Test
    void keepsTheFromOfAColleagueWhoHasLoggedInAtTheMta() throws IOException {
        String received =
                "Received: from pc (unknown [192.0.2.1])\n\t(using TLSv1.3 with cipher X (256/256 bits))\n\tby mx (Postfix) with %s id 1%s;\n";
        String from = "From: " + BOSS;

        assertEquals(ADA, forward(BOSS, ADA, received.formatted("ESMTPSA", 1) + from));
        assertEquals(List.of(from), fields("From"));

        forward(
                BOSS,
                ADA,
                received.formatted("ESMTPS", 2) + received.formatted("ESMTPSA", 3) + from);
        assertEquals(1, fields("X-Original-From").size());

        forward("bob@a.example", ADA, received.formatted("ESMTPSA", 4) + from);
        assertEquals(1, fields("X-Original-From").size());
    }

    @Test
    void keepsTheFromThatTheUsersScriptHasWritten() throws IOException {
        host.setScript(
                ADA,
                "require \"editheader\"; deleteheader \"From\"; addheader \"From\" \"ada@a.example\";"
                        + REDIRECT);

        assertEquals(ADA, forward("bank@example.com", ADA, "From: bank@example.com"));
        assertEquals(List.of("From: " + ADA), fields("From"));
    }

    @Test
    void keepsTheSenderForAColleague() throws IOException {
        host.addAccount(BOSS, "INBOX");
        host.setScript(ADA, "redirect \"" + BOSS + "\";");
        assertEquals(
                "bank@example.com", forward("bank@example.com", ADA, "From: bank@example.com"));

        host.setScript(ADA, "redirect \"elsewhere@a.example\";");
        assertEquals(ADA, forward("bank@example.com", ADA, "From: bank@example.com"));
    }

    @ParameterizedTest
    @CsvSource({
        "'',                        text/plain,       X-Culver-Redirected-From: ada@a.example",
        "'',                        text/plain,       <Private@example.net> is unknown",
        "MAILER-DAEMON@example.net, text/plain,       private@example.net is unknown",
        "bounces@example.net,       multipart/report, X-Culver-Redirected-From: ada@a.example"
    })
    void theBounceOfAForwardReachesTheUser(String sender, String type, String text)
            throws IOException {
        host.deliver(sender, ADA, "Content-Type: " + type + "\n\n" + text + "\n");

        assertEquals(List.of(), host.relay.sent);
        assertTrue(host.messages(ADA, "INBOX").getFirst().contains(text));
    }

    /** The test plays the MTA, which delivers each forward to its address. */
    @Test
    void usersOfTwoDomainsWhoForwardToEachOtherKeepTheMessage() throws IOException {
        String bob = "bob@b.example";
        host.addAccount(bob, "INBOX");
        host.setScript(ADA, "redirect \"" + bob + "\";");
        host.setScript(bob, "redirect \"" + ADA + "\";");

        String sender = forward("bank@example.com", ADA, "From: bank@example.com");
        assertEquals(ADA, sender);
        host.deliver(sender, bob, lastText());
        assertTrue(host.relay.sent.getLast().startsWith(" to " + ADA), "it can cause no bounce");
        host.deliver("", ADA, lastText());

        assertEquals(2, host.relay.sent.size());
        assertTrue(host.messages(ADA, "INBOX").getFirst().contains("From: bank@example.com"));
    }

    private String lastText() {
        String sent = host.relay.sent.getLast();
        return sent.substring(sent.indexOf('\n') + 1);
    }

    @Test
    void whatMayBeABounceCausesNoFurtherOne() throws IOException {
        assertEquals("", forward("mailer-daemon@example.net", ADA, "Subject: failure"));
        assertEquals(
                "",
                forward(
                        "robot@example.net",
                        ADA,
                        "Subject: failure\n\nX-Culver-Redirected-From: " + ADA));
    }
}
