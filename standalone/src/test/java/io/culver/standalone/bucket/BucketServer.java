package io.culver.standalone.bucket;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import io.culver.standalone.Commands;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.standalone.server.CulverServer;
import io.culver.testkit.bucket.S3Server;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.imap.ResponseLine;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/** A server with the embedded store and a fake bucket, in which mail moves without waiting. */
final class BucketServer implements AutoCloseable {
    private final Path data;
    private final CulverServer server;

    /**
     * @param more keys below {@code culver.objects}
     */
    BucketServer(Path data, S3Server bucket, Map<String, Object> more) throws IOException {
        this(data, bucket, more, Map.of());
    }

    /**
     * @param others whole keys
     */
    BucketServer(Path data, S3Server bucket, Map<String, Object> more, Map<String, Object> others)
            throws IOException {
        this.data = data;
        Map<String, Object> settings = new HashMap<>(bucket.settings("culver.objects"));
        Map.of(
                        "after",
                        "0s",
                        "settle",
                        "0s",
                        "delete-after",
                        "0s",
                        "delete-rows",
                        true,
                        "single-copy",
                        true,
                        "mebibytes-per-second",
                        1000)
                .forEach((key, value) -> settings.put("culver.objects." + key, value));
        more.forEach((key, value) -> settings.put("culver.objects." + key, value));
        settings.putAll(others);
        server = Commands.serve(data, settings);
    }

    /** Opens a restored backup for a rehearsal. */
    BucketServer rehearsing() {
        run("cluster adopt --rehearsal");
        return this;
    }

    /** Adds the account ada with this mail. */
    void fill(List<byte[]> mail) {
        try (var administration = AdministrationClient.open(data)) {
            Commands.addAccount(administration, "ada");
        }
        try (ImapClient client = inbox()) {
            mail.forEach(it -> client.append("INBOX", it).orThrow());
        }
    }

    static byte[] mail(int number, int size) {
        byte[] body = new byte[size * 3 / 4];
        new SplittableRandom(number).nextBytes(body);
        return ("From: eve@example.org\r\nSubject: mail "
                        + number
                        + "\r\n\r\nharbour"
                        + number
                        + "x\r\n"
                        + Base64.getMimeEncoder().encodeToString(body))
                .getBytes(StandardCharsets.US_ASCII);
    }

    MeterRegistry meters() {
        return server.node().orElseThrow().core().node().meters();
    }

    int port() {
        return server.frontend().orElseThrow().address().orElseThrow().getPort();
    }

    ImapClient inbox() {
        return inbox(server);
    }

    static ImapClient inbox(CulverServer server) {
        ImapClient client = Commands.logIn(server, "ada");
        client.command("SELECT INBOX").orThrow();
        return client;
    }

    static void assertMail(List<byte[]> expected, ImapClient client) {
        List<ResponseLine> lines = client.command("FETCH 1:* BODY.PEEK[]").orThrow().untagged();
        assertArrayEquals(expected.toArray(), lines.stream().map(ResponseLine::literal).toArray());
    }

    /** Runs a command that must succeed, and returns its lines. */
    List<String> run(String command) {
        return Commands.run(0, arguments(command));
    }

    void refuses(String cause, String command) {
        Commands.refuses(cause, arguments(command));
    }

    private String[] arguments(String command) {
        return Stream.concat(Stream.of(command.split(" ", -1)), Stream.of("--data=" + data))
                .toArray(String[]::new);
    }

    @Override
    public void close() {
        server.close();
    }
}
