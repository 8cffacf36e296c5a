package io.culver.lmtp;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.lmtp.filter.RedirectSender;
import io.culver.model.sieve.GlobalScripts.Place;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Scripts for all users, and the calls that they cost. */
class GlobalScriptsTest {
    private static final String ADA = "ada@example.org";

    @TempDir private Path directory;

    private DeliveryHost host(String before) throws IOException {
        var host =
                new DeliveryHost(
                        directory,
                        false,
                        DeliveryHost.filters(before, new RedirectSender.Original()));
        host.addAccount(ADA, "INBOX", "Lists", "Junk");
        return host;
    }

    private static String ifSubject(String subject, String command) {
        return """
        require ["fileinto", "mailbox", "editheader", "include", "environment"];
        if header :contains "Subject" "%s" { %s }
        """
                .formatted(subject, command);
    }

    /** Delivers a message, and returns how often it was offered to the mailbox service. */
    private static long appends(DeliveryHost host, String recipient, String subject)
            throws IOException {
        host.calls.clear();
        host.deliver("eve@example.com", recipient, "Subject: " + subject + "\n\nText\n");
        return host.calls.stream().filter("Append"::equals).count();
    }

    private static List<Integer> counts(DeliveryHost host) {
        return Stream.of("INBOX", "Lists", "Junk")
                .map(it -> host.messages(ADA, it).size())
                .toList();
    }

    @Test
    void mailThatTheyOnlyKeepTakesOneCall() throws IOException {
        try (DeliveryHost host = host(ifSubject("spam", "fileinto :create \"Junk\";"))) {
            assertEquals(1, appends(host, ADA, "news"));
            assertEquals(1, appends(host, "ada+lists@example.org", "news"));
            assertEquals(2, appends(host, "ada+lists@example.org", "spam"));
            assertFalse(host.calls.contains("Create"), host.calls::toString);
            assertEquals(List.of(1, 1, 1), counts(host));
        }
    }

    @Test
    void storedScriptsApplyFromTheFirstMessageOn() throws IOException {
        try (DeliveryHost host = host("")) {
            host.setGlobalScript(
                    Place.AFTER,
                    ifSubject("spam", "if mailboxexists \"Junk\" { fileinto \"Junk\"; }"));

            assertEquals(2, appends(host, ADA, "spam"));
            assertEquals(1, appends(host, ADA, "news"));
            assertEquals(2, appends(host, ADA, "spam"));
            assertEquals(List.of(1, 0, 2), counts(host));
        }
    }

    @Test
    void theyRunAroundTheUsersScript() throws IOException {
        try (DeliveryHost host = host(ifSubject("", "addheader :last \"X\" \"file\";"))) {
            host.setGlobalScript(Place.BEFORE, ifSubject("", "addheader :last \"X\" \"before\";"));
            host.setGlobalScript(Place.AFTER, ifSubject("", "addheader :last \"X\" \"after\";"));
            host.setScript(ADA, ifSubject("", "addheader :last \"X\" \"own\";"));

            assertEquals(2, appends(host, ADA, "news"));
            String stored = host.messages(ADA, "INBOX").getFirst();
            assertTrue(
                    stored.endsWith("X: file\r\nX: before\r\nX: own\r\nX: after\r\n\r\nText\r\n"),
                    stored);
        }
    }

    @Test
    void theyKnowTheMtaAndCanIncludeTheUsersScripts() throws IOException {
        String script = "if environment \"remote-ip\" \"127.0.0.1\" { include \"main\"; }";
        try (DeliveryHost host = host(ifSubject("", script))) {
            host.setScript(ADA, "require \"fileinto\"; fileinto \"Lists\";");

            appends(host, ADA, "news");
            assertEquals(List.of(0, 1, 0), counts(host));
        }
    }

    /** The user could do nothing about it, so they get no notice. */
    @Test
    void mailIsInInboxIfTheyFail() throws IOException {
        try (DeliveryHost host = host(ifSubject("spam", "fileinto \"Missing\";"))) {
            host.setGlobalScript(Place.AFTER, "discard; nonsense");

            appends(host, ADA, "spam");
            appends(host, ADA, "news");
            appends(host, ADA, "news");
            assertEquals(List.of(3, 0, 0), counts(host));
        }
    }
}
