package io.culver.perf.scale;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.culver.model.LoginName;
import io.culver.model.Secret;
import io.culver.perf.server.CulverCluster;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.net.LmtpClient;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;

/** The accounts of the cases: their names, their mail, and clients for them. */
final class Accounts {
    static final String PASSWORD = "correct horse";

    /** A digest of the password, so that adding an account takes no time. */
    private static final String DIGEST = "{SHA256}QQTTb42iwlQ0n4WDZ5Pr4CngyVcGOjTJHC6SAxh7VjE=";

    static final byte[] MAIL =
            ("From: eve@example.com\r\nSubject: harbour\r\n\r\n"
                            + "The ferry leaves the harbour at nine.\r\n".repeat(100))
                    .getBytes(US_ASCII);

    private Accounts() {}

    static String login(int number) {
        return "person" + number + "@example.org";
    }

    static List<String> logins(int count) {
        return IntStream.range(0, count).mapToObj(Accounts::login).toList();
    }

    static void add(CulverCluster cluster, List<String> logins) {
        cluster.addAccounts(logins, DIGEST);
    }

    /** Adds accounts whose password costs a real hash to check. All share that of the first. */
    static void addHashed(Trial trial, CulverCluster cluster, List<String> logins) {
        try (var administration = cluster.administration()) {
            administration.addAccount(new LoginName(logins.getFirst()), Secret.of(PASSWORD));
        }
        String hash = trial.keyspaces().passwordHash(cluster.keyspace(), logins.getFirst());
        cluster.addAccounts(logins.subList(1, logins.size()), hash);
    }

    /** Adds accounts whose INBOX has copies of one message. */
    static void addFilled(Trial trial, CulverCluster cluster, int count, int messages)
            throws IOException, InterruptedException {
        add(cluster, logins(count));
        trial.forEach("filling accounts", count, it -> fill(login(it), messages, cluster));
    }

    private static void fill(String login, int messages, CulverCluster cluster) {
        try (ImapClient client = selecting(login, cluster.imap().getFirst())) {
            client.append("INBOX", MAIL).orThrow();
            for (int stored = 1; stored < messages; stored *= 2) {
                int copies = Math.min(stored, messages - stored);
                client.command("COPY 1:" + copies + " INBOX").orThrow();
            }
        }
    }

    /** A client that has selected INBOX. */
    static ImapClient selecting(String login, InetSocketAddress frontEnd) {
        ImapClient client = ImapClient.connect(frontEnd);
        try {
            client.read();
            client.login(login, PASSWORD).orThrow();
            client.command("SELECT INBOX").orThrow();
            return client;
        } catch (RuntimeException e) {
            client.close();
            throw e;
        }
    }

    /** Waits until the other processes have found a mailbox node that was restarted. */
    static void awaitService(Trial trial, CulverCluster cluster) throws Exception {
        String login = "probe-" + UUID.randomUUID() + "@example.org";
        add(cluster, List.of(login));
        trial.await("mail is accepted", () -> deliver(login, cluster));
    }

    /** Delivers a message, and returns whether it was accepted. */
    static boolean deliver(String login, CulverCluster cluster) throws IOException {
        try (var client = new LmtpClient(cluster.lmtp().getFirst())) {
            client.greet();
            return client.deliver(login, MAIL).startsWith("250");
        } catch (AssertionError _) {
            return false; // the recipient was refused
        }
    }
}
