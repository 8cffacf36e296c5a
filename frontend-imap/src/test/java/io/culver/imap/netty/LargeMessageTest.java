package io.culver.imap.netty;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.imap.host.CulverHost;
import io.culver.imap.limits.FrontendLimits;
import io.culver.imap.limits.UploadConfig;
import io.culver.model.DataSize;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.imap.ResponseLine;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Messages larger than all buffers on their way, from a client that sends without pausing.
 *
 * <p>Rule H17.
 */
@Tag("slow")
class LargeMessageTest {
    private static final CulverHost HOST = new CulverHost(Optional.empty());

    @AfterAll
    static void stop() {
        HOST.close();
    }

    @ParameterizedTest
    @ValueSource(ints = {300_000, 2_000_000, 20_000_000})
    void areReturnedUnchanged(int size) {
        assertReturnedUnchanged(message(size), HOST);
    }

    private static void assertReturnedUnchanged(byte[] message, CulverHost host) {
        host.newAccount();
        try (ImapClient client = host.connect()) {
            client.read();
            host.login(client);
            client.append("INBOX", message).orThrow();
            client.command("SELECT INBOX").orThrow();
            byte[] fetched =
                    client.command("FETCH 1 BODY.PEEK[]").orThrow().untagged().stream()
                            .filter(line -> line.startsWith("* 1 FETCH"))
                            .map(ResponseLine::literal)
                            .findFirst()
                            .orElseThrow();
            assertArrayEquals(message, fetched);
        }
    }

    /** Operators may raise the limit for imported mail. RFC 7889 §2 */
    @Test
    void mayExceedTheDefaultLimitIfConfigured() {
        byte[] message = message(60 << 20);
        assertTrue(message.length > FrontendLimits.MESSAGE.octets());
        try (var host = new CulverHost(new UploadConfig(DataSize.ofMebibytes(64), true))) {
            assertReturnedUnchanged(message, host);
        }
    }

    /** A header, then random letters, which do not compress well. */
    private static byte[] message(int size) {
        byte[] octets = new byte[size];
        var random = new SplittableRandom(size);
        for (int i = 0; i < size; i++) {
            octets[i] =
                    (byte) (i % 78 == 77 ? '\n' : i % 78 == 76 ? '\r' : 'a' + random.nextInt(26));
        }
        byte[] header = "Subject: large\r\n\r\n".getBytes(StandardCharsets.US_ASCII);
        System.arraycopy(header, 0, octets, 0, header.length);
        return octets;
    }
}
