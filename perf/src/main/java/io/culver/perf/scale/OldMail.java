package io.culver.perf.scale;

import com.github.luben.zstd.Zstd;
import io.culver.sample.MailGenerator;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.imap.ResponseLine;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Base64;
import java.util.Locale;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.random.RandomGenerator;

/**
 * Generated mail of two years ago, in which every twentieth message has an attachment that does not
 * compress. Thread-safe.
 */
final class OldMail {
    private static final int AT_ONCE = 50;
    private static final int ONE_IN = 20;
    private static final int ATTACHMENT_OCTETS = 75_000;
    private static final int LEVEL = 3;

    private final AtomicLong octets = new AtomicLong();
    private final AtomicLong compressed = new AtomicLong();

    /** Appends messages to the selected INBOX. */
    void append(ImapClient client, int seed, int count) throws IOException {
        var random = new Random(seed);
        var generator = new MailGenerator(random);
        String date =
                DateTimeFormatter.ofPattern("dd-MMM-yyyy HH:mm:ss Z", Locale.ENGLISH)
                        .format(Instant.now().minus(Duration.ofDays(730)).atOffset(ZoneOffset.UTC));
        for (int first = 0; first < count; first += AT_ONCE) {
            String tag = client.nextTag();
            var command = new ByteArrayOutputStream();
            command.write(ascii(tag + " APPEND INBOX"));
            for (int i = first; i < Math.min(first + AT_ONCE, count); i++) {
                byte[] message =
                        i % ONE_IN == 0 ? withAttachment(random) : generator.next().octets();
                octets.addAndGet(message.length);
                compressed.addAndGet(Zstd.compress(message, LEVEL).length);
                command.write(ascii(" \"" + date + "\" {" + message.length + "+}\r\n"));
                command.write(message);
            }
            command.write(ascii("\r\n"));
            client.send(command.toByteArray());
            ResponseLine response = client.readTo(tag, _ -> {});
            if (!response.startsWith(tag + " OK")) {
                throw new IOException(response.text());
            }
        }
    }

    private static byte[] withAttachment(RandomGenerator random) {
        byte[] photo = new byte[ATTACHMENT_OCTETS];
        random.nextBytes(photo);
        return ascii(
                "From: eve@example.com\r\nSubject: a photo\r\nMIME-Version: 1.0\r\nContent-Type: image/jpeg\r\nContent-Transfer-Encoding: base64\r\n\r\n"
                        + Base64.getMimeEncoder().encodeToString(photo)
                        + "\r\n");
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    long octets() {
        return octets.get();
    }

    /** The size of all messages, each compressed by itself. */
    long compressed() {
        return compressed.get();
    }
}
