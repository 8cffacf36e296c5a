package io.culver.standalone.whole;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.node.admin.cluster.CheckCluster;
import io.culver.node.admin.cluster.Health;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.imap.ResponseLine;
import io.culver.testkit.net.LmtpClient;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** One process with the embedded store, and a record of what it has said about each message. */
final class TroubledServer implements AutoCloseable {
    final int imap = CulverProcess.freePort();
    final int lmtp = CulverProcess.freePort();
    final int management = CulverProcess.freePort();

    private final Path data;
    private final ProcessBuilder program;
    private final Set<String> acknowledged = new HashSet<>();
    private final Set<String> refused = new HashSet<>();
    private CulverProcess process;

    /**
     * Starts the server.
     *
     * @param wrapper the command that runs the JVM, if any
     */
    TroubledServer(
            Path data, List<String> wrapper, List<String> options, Map<String, String> environment)
            throws IOException, InterruptedException {
        this.data = data;
        List<String> command = new ArrayList<>(wrapper);
        command.addAll(CulverProcess.command(List.of("-Xmx256m", "-XX:ActiveProcessorCount=2")));
        command.addAll(
                List.of(
                        "serve",
                        "--store=embedded",
                        "--data=" + data,
                        "--port=" + imap,
                        "--lmtp-port=" + lmtp,
                        "--insecure-plaintext-login",
                        "--account=" + CulverProcess.ACCOUNT,
                        "--password=" + CulverProcess.PASSWORD));
        command.addAll(options);
        program = new ProcessBuilder(command);
        program.environment().putAll(environment);
        program.environment().put("CULVER_MANAGEMENT_ENABLED", "true");
        program.environment().put("CULVER_MANAGEMENT_PORT", Integer.toString(management));
        program.environment().put("CULVER_LIMITS_CONNECTIONS_PER_MINUTE", "100000");
        process = CulverProcess.launch(program).awaitReady();
    }

    void kill() throws InterruptedException {
        assertTrue(process.isAlive(), process::output);
        process.kill();
    }

    void start() throws IOException, InterruptedException {
        process = CulverProcess.launch(program).awaitReady();
    }

    String output() {
        return process.output();
    }

    /** Returns whether the message was accepted. It must never be bounced. */
    boolean deliver(String message) throws IOException {
        try (var mta = new LmtpClient(CulverProcess.loopback(lmtp))) {
            mta.greet();
            String reply = mta.deliver(CulverProcess.ACCOUNT, octets(message));
            assertTrue(reply.startsWith("250") || reply.startsWith("45"), reply);
            return reply.startsWith("250") && acknowledged.add(message);
        }
    }

    /** Returns whether the message was accepted. After BYE, it may exist or not. */
    boolean append(String message) {
        try (ImapClient client = CulverProcess.logIn(imap)) {
            return append(client, message);
        }
    }

    boolean append(ImapClient client, String message) {
        client.sendLine("a APPEND INBOX {" + message.length() + "+}\r\n" + message);
        String reply = client.read().text();
        while (!reply.startsWith("a ") && !reply.startsWith("* BYE")) {
            reply = client.read().text();
        }
        if (reply.startsWith("a ") && !reply.startsWith("a OK")) {
            assertTrue(reply.startsWith("a NO [UNAVAILABLE]"), reply);
            refused.add(message);
        }
        return reply.startsWith("a OK") && acknowledged.add(message);
    }

    private static byte[] octets(String message) {
        return message.getBytes(StandardCharsets.US_ASCII);
    }

    /** Each acknowledged message is whole, none exists twice, and none that was refused. */
    void assertHasWhatItSaid() {
        Map<String, Integer> stored = new HashMap<>();
        try (ImapClient client = CulverProcess.logIn(imap)) {
            client.command("EXAMINE INBOX").orThrow();
            for (ResponseLine line : client.command("FETCH 1:* BODY.PEEK[]").orThrow().untagged()) {
                if (line.text().contains("BODY[]")) {
                    var text = new String(line.literal(), StandardCharsets.US_ASCII);
                    stored.merge(text.substring(text.indexOf("Subject: ")), 1, Integer::sum);
                }
            }
        }
        acknowledged.forEach(it -> assertTrue(stored.containsKey(it), () -> subject(it)));
        refused.forEach(it -> assertFalse(stored.containsKey(it), () -> subject(it)));
        stored.forEach((text, count) -> assertEquals(1, count, () -> subject(text)));
    }

    private static String subject(String message) {
        return message.substring(0, message.indexOf('\r'));
    }

    /** Whether a search finds each message. */
    boolean findsInAll(String word) {
        try (ImapClient client = CulverProcess.logIn(imap)) {
            client.command("EXAMINE INBOX").orThrow();
            var missed = client.command("SEARCH NOT BODY " + word);
            return missed.isOk()
                    && missed.untagged().stream().anyMatch(it -> it.text().equals("* SEARCH"));
        }
    }

    AdministrationClient operator() {
        return AdministrationClient.open(data);
    }

    Health health() {
        try (AdministrationClient operator = operator()) {
            return operator.run(new CheckCluster());
        }
    }

    /** A page for monitoring. Fails unless its status is 200. */
    String page(String path) throws IOException {
        var address = URI.create("http://127.0.0.1:" + management + path);
        try (var in = address.toURL().openStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @Override
    public void close() {
        process.close();
    }
}
