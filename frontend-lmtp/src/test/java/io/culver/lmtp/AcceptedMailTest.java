package io.culver.lmtp;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.lmtp.filter.RedirectSender;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Mail that is accepted although the account is full, a script rejects it, or its domain is
 * suspended.
 */
class AcceptedMailTest {
    private static final String ADA = "ada@example.org";
    private static final String EVE = "eve@example.com";
    private static final String REQUIRE =
            "require [\"fileinto\", \"copy\", \"reject\", \"vacation\", \"enotify\"];";

    @TempDir private Path directory;

    /** Mail for a full account bounces. */
    private DeliveryHost host(String before, String script) throws IOException {
        String global = before.isEmpty() ? "" : REQUIRE + before;
        var host =
                new DeliveryHost(
                        directory,
                        true,
                        DeliveryHost.filters(global, new RedirectSender.Automatic()));
        host.addAccount(ADA, "INBOX", "Archive");
        host.setScript(ADA, REQUIRE + script);
        return host;
    }

    private static String message(int octets) {
        return "To: " + ADA + "\n\n" + ("x".repeat(98) + "\n").repeat(octets / 100);
    }

    /** The one copy leaves too little room for the notice. */
    @Test
    void theUserLearnsOfACopyThatHadNoRoom() throws IOException {
        try (DeliveryHost host = host("", "fileinto :copy \"Archive\";")) {
            host.deliver(EVE, ADA, message(DeliveryHost.QUOTA - 400));

            assertEquals(1, host.messages(ADA, "Archive").size());
            List<String> inbox = host.messages(ADA, "INBOX");
            assertEquals(1, inbox.size());
            assertTrue(inbox.getFirst().contains("Storing it in INBOX"), inbox::toString);
            assertTrue(host.offer(EVE, ADA, message(1000)).startsWith("552"));
        }
    }

    @Test
    void aMessageThatAnEarlierScriptHasStoredIsNotRejected() throws IOException {
        try (DeliveryHost host = host("fileinto :copy \"Archive\";", "reject \"no\";")) {
            host.deliver(EVE, ADA, message(100));

            assertEquals(1, host.messages(ADA, "Archive").size());
            assertTrue(host.messages(ADA, "INBOX").getLast().contains("Your mail filter failed"));
            assertEquals(List.of(), host.relay.sent);
        }
    }

    @Test
    void anAccountForwardsWhatExceedsItsQuota() throws IOException {
        try (DeliveryHost host = host("", "redirect \"bob@example.net\";")) {
            host.deliver(EVE, ADA, message(DeliveryHost.QUOTA + 1000));

            assertEquals(1, host.relay.sent.size());
            assertEquals(List.of(), host.messages(ADA, "INBOX"));
        }
    }

    /** The store recognizes a repetition only for minutes, and the MTA tries for days. */
    @Test
    void aForwardThatTheRelayDefersIsKeptAsDeletedMailOnce() throws IOException {
        String queued = "Received: by mx id 4dZ9;\n" + message(100);
        try (DeliveryHost host = host("", "redirect \"bob@example.net\";")) {
            host.relay.defers = true;
            assertTrue(host.offer(EVE, ADA, queued).startsWith("451"));
            long first = appends(host);
            host.relay.defers = false;
            host.deliver(EVE, ADA, queued);

            assertEquals(1, host.relay.sent.size());
            assertEquals(2, first, "one returns the filter, and one keeps the message");
            assertEquals(3, appends(host));
        }
    }

    private static long appends(DeliveryHost host) {
        return host.calls.stream().filter(it -> it.startsWith("Append")).count();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "redirect \"bob@example.net\";",
                "redirect :copy \"bob@example.net\";",
                "vacation \"away\";",
                "notify \"mailto:bob@example.net\";",
                "reject \"später\";"
            })
    void theFiltersOfASuspendedDomainSendNothing(String script) throws IOException {
        DeliveryHost host = host("", script);
        try (host) {
            host.suspend("example.org");
            host.deliver(EVE, ADA, message(100));
            assertEquals(1, host.messages(ADA, "INBOX").size());
        }
        assertEquals(List.of(), host.relay.sent); // closing has waited for the outbox
    }

    @Test
    void aSuspendedDomainFilesItsMailAndNeverBouncesItForQuota() throws IOException {
        try (DeliveryHost host = host("", "fileinto \"Archive\"; redirect \"bob@example.net\";")) {
            host.suspend("example.org");
            host.deliver(EVE, ADA, message(100));

            assertEquals(1, host.messages(ADA, "Archive").size());
            assertEquals(List.of(), host.messages(ADA, "INBOX"));
            assertTrue(host.offer(EVE, ADA, message(DeliveryHost.QUOTA)).startsWith("452"));
        }
    }
}
