package io.culver.standalone.past;

import io.culver.model.LoginName;
import io.culver.model.MailboxName;
import io.culver.model.Secret;
import io.culver.node.admin.account.ChangeQuota;
import io.culver.node.admin.account.QuotaAmount;
import io.culver.node.admin.account.SetPassword;
import io.culver.node.feature.past.RestoreMailboxes;
import io.culver.node.frame.grpc.OperationsClient;
import io.culver.sample.MailGenerator;
import io.culver.sample.MailShape;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.imap.Response;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Base64;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Creates accounts with every kind of data that the earlier version stores. */
final class PastMail {
    /** The account with every kind of change. */
    static final String ALICE = "alice";

    /** The account whose changes are so large that the oldest are archived. */
    static final String BOB = "bob@example.org";

    /** An account that is deleted but still stored. */
    static final String CAROL = "Zoë";

    static final List<String> LOGINS = List.of(ALICE, BOB, CAROL);

    private static final String FIRST_PASSWORD = "not any more";

    /**
     * The size limit of generated messages, in octets. They are small, because every clone of the
     * repository contains the stores.
     */
    private static final int LARGEST = 6_000;

    /** The earlier version returned file names in RFC 2231's encoding differently. */
    private static final Set<MailShape> SHAPES =
            EnumSet.complementOf(EnumSet.of(MailShape.EXTENDED_NAMES));

    private static final int LARGE_CHANGES = 440;

    private final InetSocketAddress server;
    private final AdministrationClient administration;
    private final MailGenerator mail = new MailGenerator(new SplittableRandom(1));

    PastMail(InetSocketAddress server, AdministrationClient administration) {
        this.server = server;
        this.administration = administration;
    }

    static String password(String login) {
        return "correct horse of " + login;
    }

    /** Opens a connection and logs in by SASL, because LOGIN accepts only ASCII. */
    static ImapClient logIn(InetSocketAddress server, String login) {
        ImapClient client = ImapClient.connect(server);
        client.read();
        byte[] plain = ("\0" + login + "\0" + password(login)).getBytes(StandardCharsets.UTF_8);
        client.command("AUTHENTICATE PLAIN " + Base64.getEncoder().encodeToString(plain)).orThrow();
        return client;
    }

    void fill() {
        for (String login : LOGINS) {
            administration.addAccount(new LoginName(login), Secret.of(FIRST_PASSWORD));
            administration.run(SetPassword.of(new LoginName(login), Secret.of(password(login))));
            administration.run(
                    new ChangeQuota(
                            new LoginName(login),
                            Optional.of(new QuotaAmount("100000000")),
                            Optional.of(new QuotaAmount("unlimited")),
                            Optional.of(new QuotaAmount("500"))));
        }
        try (ImapClient alice = logIn(server, ALICE)) {
            everyChange(alice);
        }
        try (ImapClient bob = logIn(server, BOB)) {
            largeChanges(bob);
        }
        try (ImapClient carol = logIn(server, CAROL)) {
            append(carol, "INBOX", MailShape.PLAIN);
        }
    }

    /** Only the first account, which is quick and small. */
    void fillAlice() {
        administration.addAccount(new LoginName(ALICE), Secret.of(password(ALICE)));
        try (ImapClient alice = logIn(server, ALICE)) {
            everyChange(alice);
        }
    }

    /** Restores deleted mail, which is stored as copies of past messages. */
    void restore() {
        try (ImapClient alice = logIn(server, ALICE)) {
            Instant before = Instant.now();
            run(alice, "SELECT Offers", "UID STORE 2:4 +FLAGS (\\Deleted)", "EXPUNGE");
            var offers = Optional.of(new MailboxName("Offers"));
            var restore =
                    new RestoreMailboxes(
                            new LoginName(ALICE),
                            before,
                            offers,
                            Optional.of(new MailboxName("Restored")),
                            false,
                            false);
            new OperationsClient(administration.channel()).run(restore);
        }
    }

    static void run(ImapClient client, String... commands) {
        for (String command : commands) {
            client.command(command).orThrow();
        }
    }

    private void append(ImapClient client, String mailbox, MailShape shape) {
        byte[] message =
                Stream.generate(() -> mail.next(shape).octets())
                        .filter(octets -> octets.length < LARGEST)
                        .findFirst()
                        .orElseThrow();
        client.append(mailbox, message).orThrow();
    }

    private void everyChange(ImapClient client) {
        run(
                client,
                "CREATE Entw&APw-rfe",
                "CREATE \"a \\\"quoted\\\" \\\\ name\"",
                "CREATE &ZeVnLIqe-/&U9dP4Q-/deep",
                "CREATE Gone",
                "CREATE Offers (USE (\\Important))",
                "SUBSCRIBE \"never made\"",
                "SUBSCRIBE Gone",
                "SUBSCRIBE Offers",
                "UNSUBSCRIBE Offers");
        for (MailShape shape : SHAPES) {
            append(client, "INBOX (\\Seen $Forwarded) \"24-Dec-2019 18:00:00 +0530\"", shape);
            append(client, "Gone", MailShape.ONE_FIELD);
        }
        client.appendBinary("INBOX", new byte[] {'A', ':', ' ', 'b', '\r', '\n', '\r', '\n', 0, 1})
                .orThrow();
        String line = "The harbour is calm, and the lantern is attached to the pier.\r\n";
        client.append("INBOX", text("three chunks", line.repeat(5_000))).orThrow();
        run(
                client,
                "SELECT INBOX",
                "UID STORE 2:9 +FLAGS (\\Answered Important)",
                "UID STORE 5 -FLAGS (\\Seen)",
                "UID STORE 6,7 FLAGS.SILENT (\\Draft)",
                "UID STORE 1:* (UNCHANGEDSINCE 5) +FLAGS (\\Flagged)",
                "UID COPY 1:12 Offers",
                "UID COPY 3 INBOX",
                "UID MOVE 10:14 Entw&APw-rfe",
                "UID STORE 15,17 +FLAGS.SILENT (\\Deleted)",
                "UID EXPUNGE 15");
        byte[] newer = text("newer", line);
        String tag = client.nextTag();
        client.sendLine(tag + " UID REPLACE 16 Offers (\\Seen) {" + newer.length + "+}");
        client.send(newer);
        client.sendLine("");
        new Response(List.of(), client.readTo(tag, _ -> {})).orThrow();
        run(
                client,
                "RENAME &ZeVnLIqe- \"a \\\"quoted\\\" \\\\ name/below\"",
                "DELETE Gone",
                "RENAME INBOX \"Old inbox\"");
        append(client, "INBOX", MailShape.NESTED);
        append(client, "INBOX", MailShape.FORWARDED);
    }

    private static byte[] text(String subject, String body) {
        return ("Subject: " + subject + "\r\n\r\n" + body).getBytes(StandardCharsets.UTF_8);
    }

    /** Stores more than 1.5 MiB of keywords: above that, old entries move to an archive. */
    private void largeChanges(ImapClient client) {
        append(client, "INBOX", MailShape.ATTACHMENTS);
        append(client, "INBOX", MailShape.ALTERNATIVE);
        run(client, "SELECT INBOX");
        for (int i = 0; i < LARGE_CHANGES; i++) {
            int half = i % 2;
            String keywords =
                    IntStream.range(0, 60)
                            .mapToObj(k -> half + "-" + k + "-" + "x".repeat(57))
                            .collect(Collectors.joining(" "));
            run(client, "UID STORE 1 FLAGS.SILENT (" + keywords + ")");
        }
    }
}
