package io.culver.lmtp;

import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.lmtp.filter.RedirectSender;
import io.culver.model.MailError;
import io.culver.model.MailException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The envelopes of redirected mail, and the notifications that scripts send. */
class SentMailTest {
    private static final String ADA = "ada@example.org";

    @TempDir private Path directory;

    private DeliveryHost host(String redirectSender, String script) throws IOException {
        var host =
                new DeliveryHost(
                        directory,
                        false,
                        DeliveryHost.filters(
                                "", RedirectSender.parse(redirectSender).orElseThrow()));
        host.addAccount(ADA, "INBOX");
        host.setScript(ADA, script);
        return host;
    }

    @ParameterizedTest
    @CsvSource({
        "sender,              eve@example.com, no,             eve@example.com",
        "sender,              bob@example.net, auto-replied,   bob@example.net",
        "recipient,           eve@example.com, auto-generated, ada@example.org",
        "fwd@example.org,     eve@example.com, no,             fwd@example.org",
        "<fwd@example.org>,   eve@example.com, no,             fwd@example.org",
        "<>,                  eve@example.com, no,             ''",
        "recipient,           '',              no,             ''",
        "fwd@example.org,     '',              no,             ''",
        "recipient,           eve@example.com, Auto-Replied,   ''",
        "recipient,           bob@example.net, no,             ''"
    })
    void redirectsWithTheConfiguredSender(
            String setting, String sender, String submitted, String sent) throws IOException {
        try (DeliveryHost host = host(setting, "redirect \"bob@example.net\";")) {
            host.deliver(sender, ADA, "Auto-Submitted: " + submitted + "\n\nText\n");

            assertEquals(
                    sent + " to bob@example.net",
                    host.relay.sent.getFirst().lines().findFirst().orElseThrow());
        }
    }

    /** Sent after the message, it would be refused as well, and nobody would learn of either. */
    @Test
    void keepsTheBounceOfARedirectedMessage() throws IOException {
        try (DeliveryHost host = host("recipient", "redirect \"bob@example.net\";")) {
            host.deliver("eve@example.com", ADA, "Subject: news\n\nText\n");
            String returned = host.relay.sent.getFirst().split("\n", 2)[1];
            host.deliver("", ADA, "Subject: Undelivered Mail\n\nNo such user\n\n" + returned);

            assertEquals(1, host.relay.sent.size());
            List<String> kept = host.messages(ADA, "INBOX");
            assertTrue(kept.getFirst().endsWith(returned), kept::toString);
            assertTrue(
                    kept.getLast().contains("a redirected one was not delivered"), kept::toString);
        }
    }

    /** Each call costs statements. These are the calls that 0.7 makes for the same deliveries. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "keep;                                     | FindRecipient Append Append",
                "if false { redirect \"b@example.net\"; } | FindRecipient Append Append",
                "discard;                                  | FindRecipient Append NoteUndelivered",
                "require \"vacation\"; vacation \"Away\"; | FindRecipient Append Append"
            })
    void aDeliveryThatSendsNothingAsksForNoPermit(String script, String calls) throws IOException {
        try (DeliveryHost host = host("sender", script)) {
            host.deliver("eve@example.com", ADA, "To: " + ADA + "\n\n");
            assertEquals(script.contains("vacation"), host.calls.contains("PermitSending"));
            eventually(() -> host.relay.sent.isEmpty() != script.contains("vacation"));
            host.calls.clear();

            host.deliver("eve@example.com", ADA, "To: " + ADA + "\n\n");

            assertEquals(calls, String.join(" ", host.calls));
        }
    }

    @Test
    void redirectsWhileTheNodeIsOfTheLastRelease() throws IOException {
        try (DeliveryHost host = host("sender", "redirect \"bob@example.net\";")) {
            host.unknown.add("PermitSending");
            host.deliver("eve@example.com", ADA, "Subject: news\n\n");
            assertEquals(1, host.relay.sent.size());
        }
    }

    @Test
    void sendsNothingWithoutAPermit() throws IOException {
        var error = new AtomicReference<>(MailError.UNAVAILABLE);
        DeliveryHost host = host("sender", "redirect \"bob@example.net\";");
        try (host) {
            host.checkSending((_, _, _) -> {
                throw new MailException(Objects.requireNonNull(error.get()), "No permit");
            });
            assertTrue(host.offer("eve@example.com", ADA, "Subject: waits\n\n").startsWith("451"));
            assertEquals(List.of(), host.messages(ADA, "INBOX"));

            error.set(MailError.CORRUPTION);
            host.deliver("eve@example.com", ADA, "Subject: stays\n\n");
            assertTrue(host.messages(ADA, "INBOX").getFirst().contains("stays"));

            error.set(MailError.UNAVAILABLE);
            host.setScript(ADA, "require \"vacation\"; vacation \"Away\";");
            host.deliver("eve@example.com", ADA, "To: " + ADA + "\n\n");
        }
        assertEquals(List.of(), host.relay.sent);
    }

    /** RFC 5436 §2.7 */
    @Test
    void writesNotifications() throws IOException, InterruptedException {
        String script =
                """
                require "enotify";
                notify :from "Zoë <ada+zoe@example.org>" :message "Grüße"
                  "mailto:a@b%C3%BCcher.example?x-note=a%0D%0ABcc:%20b@example.net&body=One%0Atwo";
                """;
        try (DeliveryHost host = host("sender", script)) {
            host.deliver("eve@example.com", ADA, "Subject: news\n\nText\n");
            host.relay.await(1);

            assertEquals(
                    """
                    ada@example.org to a@bücher.example
                    Auto-Submitted: auto-notified; owner-email="ada@example.org"
                    Date: …
                    Message-ID: <…@example.org>
                    From: =?UTF-8?Q?Zo=C3=AB?= <ada+zoe@example.org>
                    To: a@xn--bcher-kva.example
                    Subject: =?UTF-8?Q?Gr=C3=BC=C3=9Fe?=
                    X-note: a Bcc: b@example.net
                    MIME-Version: 1.0
                    Content-Type: text/plain; charset=utf-8

                    One
                    two
                    """,
                    host.relay
                            .sent
                            .getFirst()
                            .replace("\r\n", "\n")
                            .replaceFirst("Date: .*", "Date: …")
                            .replaceFirst("<[-0-9a-f.]+@", "<…@"));
        }
    }

    @Test
    void notifiesOnceAndNeverOfNotifications() throws IOException, InterruptedException {
        String queued =
                """
                Received: from a.example by mx.example.org with ESMTPS id 4dZ9X21LQjz5;
                \tMon, 5 Jan 2026 10:00:00 +0000
                Subject: =?utf-8?q?=C3=A4?=

                """;
        DeliveryHost host =
                host("sender", "require \"enotify\"; notify \"mailto:ada@example.org\";");
        try (host) {
            host.deliver("", ADA, queued);
            host.deliver("", ADA, queued);
            host.relay.await(1);
            host.deliver(ADA, ADA, host.relay.sent.getFirst().split("\n", 2)[1]);
            assertEquals(2, host.messages(ADA, "INBOX").size());
        }

        // Closing has waited for the outbox.
        assertEquals(1, host.relay.sent.size());
        String sent = host.relay.sent.getFirst();
        assertTrue(sent.startsWith(" to ada@example.org\n"), sent);
        assertTrue(sent.endsWith("base64\r\n\r\nRnJvbTogDQpTdWJqZWN0OiDDpA0K\r\n"), sent);
    }
}
