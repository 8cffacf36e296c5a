package io.culver.lmtp;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.testkit.net.LmtpClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What happens to mail whose recipient has a script. */
class FilteredMailTest {
    private static final String ADA = "ada@example.org";
    private static final String REQUIRE =
            "require [\"fileinto\", \"mailbox\", \"editheader\", \"ereject\"];";
    private static final String REDIRECT = "redirect \"bob@example.net\";";
    private static final String FORWARDED =
            "eve@example.com to bob@example.net\nX-Culver-Redirected-From: ada@example.org\r\n";

    @TempDir private Path directory;
    private DeliveryHost host;
    private LmtpClient client;

    @BeforeEach
    void start() throws IOException {
        host = new DeliveryHost(directory);
        host.addAccount(ADA, "INBOX", "Lists");
        client = host.connect();
        client.greet();
    }

    @AfterEach
    void stop() throws IOException {
        client.close();
        host.close();
    }

    /** Delivers a message, and returns the reply. */
    private String deliver(String script, String recipient, String message) throws IOException {
        host.setScript(ADA, REQUIRE + script);
        client.play(
                """
                C: MAIL FROM:<eve@example.com>
                S: 250
                C: RCPT TO:<%s>
                S: 250
                C: DATA
                S: 354
                """
                        .formatted(recipient));
        client.send(message + ".\r\n");
        return client.reply();
    }

    private String deliver(String script) throws IOException {
        return deliver(script, ADA, "Subject: news\r\n\r\nText\r\n");
    }

    @Test
    void storesMailWhereTheScriptWants() throws IOException {
        String script = "fileinto :create \"New\"; fileinto \"Lists\"; keep;";
        assertEquals("250 2.0.0 Delivered", deliver(script));

        for (String mailbox : List.of("New", "Lists", "INBOX")) {
            List<String> messages = host.messages(ADA, mailbox);
            assertEquals(1, messages.size(), mailbox);
            assertTrue(messages.getFirst().startsWith("Return-Path: <eve@example.com>\r\n"));
        }
    }

    @Test
    void keepsMailInTheMailboxOfTheAddress() throws IOException {
        deliver("keep;", "ada+lists@example.org", "Subject: news\r\n\r\n");
        assertEquals(1, host.messages(ADA, "Lists").size());
    }

    @Test
    void replacesTheHeader() throws IOException {
        deliver(
                "deleteheader \"Subject\"; addheader :last \"Subject\" \"other\"; fileinto \"Lists\";"
                        + REDIRECT);

        List<String> stored = host.messages(ADA, "Lists");
        assertEquals(1, stored.size());
        String edited = stored.getFirst().replace("Return-Path: <eve@example.com>\r\n", "");
        assertTrue(edited.endsWith("\r\nSubject: other\r\n\r\nText\r\n"), edited);
        assertFalse(edited.contains("news"), edited);
        assertEquals(List.of(FORWARDED + edited), host.relay.sent);
    }

    @Test
    void redirectsMailOnceWithoutItsReturnPath() throws IOException {
        assertEquals("250 2.0.0 Delivered", deliver(REDIRECT));

        assertEquals(List.of(), host.messages(ADA, "INBOX"));
        String sent = host.relay.sent.getFirst();
        String beginning = FORWARDED + "Delivered-To: ada@example.org\r\n";
        assertTrue(sent.startsWith(beginning), sent);
        assertTrue(sent.endsWith("\r\nSubject: news\r\n\r\nText\r\n"), sent);

        String returned = sent.substring(sent.indexOf('\n') + 1);
        assertEquals("250 2.0.0 Delivered", deliver(REDIRECT, ADA, returned));
        List<String> kept = host.messages(ADA, "INBOX");
        assertTrue(kept.getFirst().endsWith(returned), kept::toString);
        assertTrue(kept.getLast().contains("was redirected before"), kept::toString);
        assertEquals(1, host.relay.sent.size());
    }

    /** Mail that is fetched or forwarded from the user's former server has its fields. */
    @Test
    void redirectsMailThatAnotherServerHasDelivered() throws IOException {
        String fields =
                "Delivered-To: %1$s\r\nX-Sieve-Redirected-From: %1$s\r\n\r\n".formatted(ADA);
        assertEquals("250 2.0.0 Delivered", deliver(REDIRECT, ADA, fields));
        assertEquals(1, host.relay.sent.size());
    }

    @Test
    void refusesMailWithTheReasonOfTheScript() throws IOException {
        assertEquals("550 5.7.1 Not today", refuse("Not \t today "));
        assertEquals("550 5.7.1 The recipient refuses this message", refuse("ä"));
        assertEquals("550-5.7.1 " + "x".repeat(480), refuse("x".repeat(500)));
        assertEquals("550 5.7.1 " + "x".repeat(20), client.reply());
        assertEquals("550-5.7.1" + " word".repeat(96), refuse(" word".repeat(100)));
        assertEquals("550 5.7.1" + " word".repeat(4), client.reply());
        assertEquals("550-5.7.1 Not today", refuse("Not today\r\nPerhaps tomorrow"));
        assertEquals("550 5.7.1 Perhaps tomorrow", client.reply());
        assertEquals(List.of(), host.messages(ADA, "INBOX"));
    }

    private String refuse(String reason) throws IOException {
        return deliver("ereject \"" + reason + "\";");
    }

    /** The MTA did not get the reply. */
    @Test
    void storesRepeatedMailOnce() throws IOException {
        String message =
                """
                Received: from a.example by mx.example.org with ESMTPS id 4dZ9X21LQjz5;
                	Mon, 5 Jan 2026 10:00:00 +0000
                Subject: news

                """
                        .replace("\n", "\r\n");
        for (int i = 0; i < 2; i++) {
            assertEquals("250 2.0.0 Delivered", deliver("fileinto \"Lists\"; keep;", ADA, message));
        }
        assertEquals(1, host.messages(ADA, "Lists").size());
        assertEquals(1, host.messages(ADA, "INBOX").size());
    }
}
