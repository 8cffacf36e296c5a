package io.culver.imap.netty;

import static io.culver.testkit.Eventually.eventually;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.imap.admission.AdmissionConfig;
import io.culver.imap.host.CulverHost;
import io.culver.imap.host.RawTls;
import io.culver.imap.host.ScratchCertificate;
import io.culver.imap.limits.FrontendLimits;
import io.culver.imap.limits.Timeouts;
import io.culver.runtime.memory.TransferMemory;
import io.culver.testkit.AttachedFile;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.imap.ResponseLine;
import io.culver.testkit.imap.RunningIdle;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Slow clients, each against a server with one short timeout. */
@Tag("slow")
class SlowClientTest {

    private static final Duration LONG = Duration.ofMinutes(10);
    private static final Duration TICK = Duration.ofMillis(50);

    @TempDir private static Path folder;
    private static TlsFiles certificate;

    @BeforeAll
    static void makeCertificate() throws IOException, GeneralSecurityException {
        certificate = ScratchCertificate.in(folder);
    }

    private static CulverHost host(Timeouts timeouts) {
        var host = new CulverHost(Optional.of(certificate), AdmissionConfig.STANDARD, timeouts);
        host.newAccount();
        return host;
    }

    private static ImapClient loggedIn(CulverHost host) {
        ImapClient client = ImapClient.connectTlsTrustingAll(host.tlsAddress());
        client.read();
        host.login(client);
        return client;
    }

    private static void servesOthers(CulverHost host) {
        try (ImapClient other = loggedIn(host)) {
            other.command("SELECT INBOX").orThrow();
        }
    }

    @Test
    void mustStartTheHandshakeInTime() throws IOException, GeneralSecurityException {
        var timeouts = new Timeouts(Duration.ofSeconds(2), LONG, LONG, LONG, LONG, LONG, LONG);
        try (CulverHost host = host(timeouts)) {
            try (RawTls silent = new RawTls(host.tlsAddress());
                    RawTls half = new RawTls(host.tlsAddress())) {
                byte[] hello = RawTls.clientHello();
                half.send(Arrays.copyOf(hello, hello.length / 2));
                assertEquals(0, silent.readToEnd().length);
                assertEquals(0, half.readToEnd().length);
            }
            assertEquals(2, host.hits("tls-time"));
            servesOthers(host);
        }
    }

    @Test
    void mustFinishTheHandshakeInTime() throws IOException, GeneralSecurityException {
        var timeouts = new Timeouts(LONG, Duration.ofSeconds(2), LONG, LONG, LONG, LONG, LONG);
        try (CulverHost host = host(timeouts)) {
            try (RawTls client = new RawTls(host.tlsAddress())) {
                client.send(RawTls.clientHello());
                assertTrue(client.readToEnd().length > 0);
            }
            assertEquals(1, host.hits("tls-time"));
            servesOthers(host);
        }
    }

    /** Sending single octets does not extend the timeout. */
    @Test
    void mustLogInInTime() {
        var timeouts = new Timeouts(LONG, LONG, Duration.ofSeconds(3), LONG, LONG, LONG, LONG);
        try (CulverHost host = host(timeouts)) {
            try (ImapClient plain = host.connect();
                    ImapClient tls = ImapClient.connectTlsTrustingAll(host.tlsAddress())) {
                plain.read();
                tls.read();
                dribblesUntil("* BYE Login timed out", plain);
                dribblesUntil("* BYE Login timed out", tls);
            }
            assertEquals(2, host.hits("login-time"));
            servesOthers(host);
        }
    }

    /** Sends an octet every {@link #TICK} until the server responds. */
    private static void dribblesUntil(String expected, ImapClient client) {
        Optional<ResponseLine> line = client.read(TICK);
        while (line.isEmpty()) {
            client.send(new byte[] {'a'});
            line = client.read(TICK);
        }
        assertEquals(expected, line.get().text());
        assertTrue(client.readsEnd());
    }

    /** Rule A14. */
    @Test
    void isLoggedOutWhenIdle() {
        Duration autologout = Duration.ofSeconds(1);
        var timeouts =
                new Timeouts(LONG, LONG, LONG, autologout, autologout.dividedBy(4), LONG, LONG);
        try (CulverHost host = host(timeouts)) {
            try (ImapClient client = loggedIn(host)) {
                long start = System.nanoTime();
                client.command("NOOP").orThrow();
                assertEquals("* BYE Disconnected for inactivity", client.read().text());
                Duration silent = Duration.ofNanos(System.nanoTime() - start);
                assertTrue(silent.compareTo(autologout) >= 0, silent::toString);
                assertTrue(client.readsEnd());
            }
            assertEquals(1, host.hits("idle-time"));
            servesOthers(host);
        }
    }

    /** RFC 9051 §6.3.13; rule G15 */
    @Test
    void receivesKeepAlivesInIdle() {
        Duration autologout = Duration.ofSeconds(1);
        var timeouts =
                new Timeouts(LONG, LONG, LONG, autologout, autologout.dividedBy(4), LONG, LONG);
        try (CulverHost host = host(timeouts);
                ImapClient client = loggedIn(host)) {
            RunningIdle idle = client.idle();
            client.showNotices();
            for (int beat = 0; beat < 8; beat++) {
                assertEquals("* OK Still here", client.read().text());
            }
            assertTrue(idle.done().isOk());
        }
    }

    /** A slow upload does not count as idle. */
    @Test
    void isNotLoggedOutForALongUpload() {
        Duration autologout = Duration.ofSeconds(1);
        var timeouts =
                new Timeouts(LONG, LONG, LONG, autologout, autologout.dividedBy(4), LONG, LONG);
        try (CulverHost host = host(timeouts);
                ImapClient client = loggedIn(host)) {
            client.sendLine("a APPEND INBOX {40}");
            assertTrue(client.read().isContinuation());
            for (int i = 0; i < 40; i++) {
                client.send(new byte[] {'x'});
                assertEquals(Optional.empty(), client.read(TICK));
            }
            client.sendLine("");
            assertTrue(client.readTo("a", line -> {}).startsWith("a OK"));
        }
    }

    @Test
    void isDisconnectedWhenItStopsSending() {
        try (CulverHost host = host(stallsAfter(Duration.ofSeconds(1)))) {
            try (ImapClient client = loggedIn(host)) {
                client.sendLine("a APPEND INBOX {1000}");
                assertTrue(client.read().isContinuation());
                client.send("x".repeat(10).getBytes(US_ASCII));
                assertTrue(client.readsEnd());
            }
            assertEquals(1, host.hits("stall"));
            servesOthers(host);
        }
    }

    /** Rules G12, H17. */
    @Test
    void isDisconnectedWhenItDoesNotRead() {
        try (CulverHost host = host(stallsAfter(Duration.ofSeconds(2)))) {
            try (ImapClient client = loggedIn(host)) {
                client.append("INBOX", "x".repeat(5_000_000).getBytes(US_ASCII)).orThrow();
                client.command("SELECT INBOX").orThrow();
                for (int i = 0; i < 10; i++) {
                    client.sendLine("a FETCH 1 BODY.PEEK[]");
                }
                eventually(() -> host.hits("stall") == 1);
                eventually(client::readsEnd);
            }
            servesOthers(host);
        }
    }

    /** At this pace, the kernel's own buffer would take longer to drain than a stall may last. */
    @Test
    void aSlowReaderHasNotStalled() {
        try (CulverHost host = host(stallsAfter(Duration.ofSeconds(5)));
                ImapClient client = loggedIn(host)) {
            client.append("INBOX", "x".repeat(8_000).getBytes(US_ASCII)).orThrow();
            client.command("SELECT INBOX").orThrow();
            for (int i = 0; i < 10; i++) {
                client.command("COPY 1:* INBOX").orThrow();
            }
            client.sendLine("a FETCH 1:* BODY.PEEK[]");
            for (int i = 0; i < 1024; i++) {
                client.read();
                LockSupport.parkNanos(i < 200 ? TICK.toNanos() : 0);
            }
            assertEquals(0, host.hits("stall"));
        }
    }

    /** It stops reading amid a large message that was read with others, and so loses its lease. */
    @Test
    void aSlowReaderHoldsNoLargeMessageAndStillGetsAll() {
        try (CulverHost host = host(stallsAfter(LONG));
                ImapClient client = loggedIn(host)) {
            List<byte[]> mail =
                    IntStream.range(0, 40)
                            .mapToObj(it -> AttachedFile.of(it % 3 == 0 ? 1_000 : 1_200_000 + it))
                            .toList();
            mail.forEach(it -> client.append("INBOX", it).orThrow());
            client.command("SELECT INBOX").orThrow();

            client.sendLine("a FETCH 1:* BODY.PEEK[]");
            assertArrayEquals(mail.getFirst(), client.read().literal());
            eventually(() -> TransferMemory.OF_THIS_PROCESS.used() == FrontendLimits.SLOW_DOWNLOAD);

            mail.stream().skip(1).forEach(it -> assertArrayEquals(it, client.read().literal()));
            assertTrue(client.read().startsWith("a OK"));
        }
    }

    private static Timeouts stallsAfter(Duration stall) {
        return new Timeouts(LONG, LONG, LONG, LONG, LONG, stall, LONG);
    }
}
