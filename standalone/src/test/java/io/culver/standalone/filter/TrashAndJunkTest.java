package io.culver.standalone.filter;

import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.mailbox.contents.DeleteContents;
import io.culver.mailbox.domain.MailboxState;
import io.culver.mailbox.domain.Request;
import io.culver.mailbox.owner.AccountOwner;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.mailbox.owner.DeletionGuard;
import io.culver.mailbox.owner.LogBounds;
import io.culver.mailbox.owner.OwnerEnvironment;
import io.culver.mailbox.owner.OwnerMetrics;
import io.culver.mailbox.store.Store;
import io.culver.mailbox.store.embedded.EmbeddedStore;
import io.culver.model.AccountId;
import io.culver.model.DataSize;
import io.culver.model.MailboxName;
import io.culver.model.QuotaLimits;
import io.culver.standalone.Commands;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.standalone.server.CulverServer;
import io.culver.standalone.server.LoggedLines;
import io.culver.storage.embedded.EmbeddedConfig;
import io.culver.testkit.Moment;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.imap.ResponseLine;
import io.culver.testkit.net.FakeRspamd;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.opentelemetry.api.trace.TracerProvider;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Learning and {@code culver account expiry}, as mail programs and operators see them. */
@Tag("slow")
class TrashAndJunkTest {
    @TempDir private Path data;
    @TempDir private Path files;

    private List<String> run(String noun, String verb, String... rest) {
        return Commands.run(0, command(noun, verb, rest));
    }

    private String[] command(String noun, String verb, String... rest) {
        return Stream.concat(Stream.of(noun, verb, "--data=" + data), Stream.of(rest))
                .toArray(String[]::new);
    }

    private AccountId addAda() {
        try (AdministrationClient administration = AdministrationClient.open(data)) {
            return Commands.addAccount(administration, "ada");
        }
    }

    private static void append(ImapClient client, String mailbox, String subject) {
        client.append(mailbox, message(subject).getBytes(StandardCharsets.US_ASCII)).orThrow();
    }

    private static String message(String subject) {
        return "Subject: " + subject + "\r\n\r\nHello.\r\n";
    }

    private static void assertCount(int count, ImapClient client, String mailbox) {
        String status =
                client.command("STATUS " + mailbox + " (MESSAGES)")
                        .orThrow()
                        .untagged()
                        .getFirst()
                        .text();
        assertTrue(status.endsWith("(MESSAGES " + count + ")"), status);
    }

    @Test
    void onlyWhatPeopleMoveIsLearned() throws IOException, InterruptedException {
        Path password = Files.writeString(files.resolve("password"), "wrong\n");
        Path mbox =
                Files.writeString(
                        files.resolve("takeout.mbox"),
                        "From 1@xxx Mon Jan 02 10:00:00 +0000 2023\nX-Gmail-Labels: Inbox,Junk,Work\nSubject: imported\n\nText\n");
        var log = new LoggedLines("TEXT");
        try (var rspamd = new FakeRspamd().start();
                CulverServer server =
                        Commands.serve(
                                data,
                                Map.of(
                                        "culver.spam.rspamd",
                                        rspamd.address().toString(),
                                        "culver.spam.password-file",
                                        password.toString()))) {
            log.listen();
            rspamd.answer(it ->
                    it.password().equals("right")
                            ? FakeRspamd.Reply.LEARNED
                            : new FakeRspamd.Reply(401, "Unauthorized"));
            AccountId ada = addAda();
            try (ImapClient client = Commands.logIn(server, "ada")) {
                append(client, "INBOX", "one");
                append(client, "Junk", "appended");
                client.command("SELECT INBOX").orThrow();
                client.command("UID COPY 1 Junk").orThrow();
                client.command("UID STORE 1 +FLAGS.SILENT (\\Deleted)").orThrow();
                client.command("EXPUNGE").orThrow();
                Commands.run(0, "import", "--data=" + data, "--account=ada", mbox.toString());
                assertCount(3, client, "Junk");
                run("account", "restore", "ada", "--at=" + Instant.now(), "--into=Junk/Restored");
                client.command("SELECT Junk").orThrow();
                client.command("UID MOVE 1 Trash").orThrow();
                client.command("UID MOVE 2 Archive").orThrow();
            }
            log.await("Spam filter does not learn", "responds 401 Unauthorized");

            Files.writeString(password, "right\n");

            eventually(() -> rspamd.learned().size() >= 2);
            assertEquals(
                    List.of(
                            new FakeRspamd.Call("/learnspam", ada + "-M1", "right", message("one")),
                            new FakeRspamd.Call("/learnham", ada + "-M1", "right", message("one"))),
                    rspamd.learned());
        } finally {
            log.leave();
        }
    }

    @Test
    void expiredMailIsExpungedForOpenSessionsAndCanBeRestored() throws IOException {
        AccountId ada;
        try (CulverServer server = Commands.serve(data)) {
            ada = addAda();
            try (ImapClient client = Commands.logIn(server, "ada")) {
                append(client, "INBOX", "old");
            }
        }
        trashInboxLongAgo(ada);
        try (CulverServer server = Commands.serve(data, Map.of("culver.expiry.junk", "14d"));
                ImapClient client = Commands.logIn(server, "ada")) {
            append(client, "Trash", "new");
            client.command("SELECT Trash").orThrow();
            var idle = client.idle();
            assertEquals(
                    List.of("trash: never (default)", "junk: 14d (default)"),
                    run("account", "expiry", "ada"));
            Instant before = Moment.between();
            Commands.refuses(
                    "not a number of days: 12h",
                    command("account", "expiry", "ada", "--trash=12h"));

            assertEquals(
                    List.of("trash: 30d", "junk: never", "1 messages expunged"),
                    run("account", "expiry", "ada", "--trash=30d", "--junk=never", "--now"));

            assertEquals(
                    Optional.of("* 1 EXPUNGE"),
                    idle.next(ImapClient.TIMEOUT).map(ResponseLine::text));
            idle.done().orThrow();
            run(
                    "account",
                    "restore",
                    "ada",
                    "--at=" + before,
                    "--mailbox=Trash",
                    "--into=Restored");
            assertCount(2, client, "Restored/Trash");
            assertEquals(
                    List.of("trash: 30d", "junk: 14d (default)"),
                    run("account", "expiry", "ada", "--junk=default"));
        }
    }

    /** Moves the messages of INBOX to Trash, by a clock that is 31 days behind. */
    private void trashInboxLongAgo(AccountId account) {
        try (Store store = EmbeddedStore.open(EmbeddedConfig.in(data.resolve("store")))) {
            var environment =
                    new OwnerEnvironment(
                            store.accountLog(),
                            store.snapshots(),
                            store.retentions(),
                            DeletionGuard.of(store),
                            new DeleteContents(store.messages(), store.blobs()),
                            Clock.offset(Clock.systemUTC(), Duration.ofDays(-31)),
                            new SecureRandom(),
                            _ -> {},
                            Thread::startVirtualThread,
                            new OwnerMetrics(
                                    new SimpleMeterRegistry(), TracerProvider.noop().get("test")),
                            Duration.ofDays(14),
                            LogBounds.STANDARD,
                            QuotaLimits.NONE);
            AccountOwner owner =
                    new AccountOwners(environment, DataSize.ofMebibytes(16)).owner(account);
            MailboxState inbox = owner.current().requireMailbox(MailboxName.INBOX);
            owner.executeAll(
                    List.of(
                            new Request.MoveMessages(
                                    inbox.id(),
                                    inbox.messages().uids(),
                                    new MailboxName("Trash"))));
        }
    }
}
