package io.culver.standalone.http;

import static io.culver.standalone.http.JmapUser.texts;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.accounts.store.DirectoryEntry;
import io.culver.model.LoginName;
import io.culver.model.MailException;
import io.culver.model.MailboxName;
import io.culver.node.admin.mailbox.MailboxTopic;
import io.culver.node.admin.sender.Delegates;
import io.culver.node.feature.past.RestoreMailboxes;
import io.culver.node.feature.transfer.PackAccount;
import io.culver.node.feature.transfer.UnpackAccount;
import io.culver.node.frame.api.StoredFile;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.net.FakeRspamd;
import io.culver.testkit.net.LmtpClient;
import io.culver.testkit.proof.Proof;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.Semaphore;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** JMAP where it meets the other features. */
class JmapTogetherTest extends JmapFixture {
    private final FakeRspamd rspamd = new FakeRspamd();

    @Override
    Map<String, Object> settings(Path data) throws IOException {
        return Map.of(
                "culver.spam.rspamd",
                rspamd.start().address().toString(),
                "culver.lmtp.enabled",
                true,
                "culver.lmtp.port",
                0,
                "culver.jmap.url",
                "https://jmap.example.org",
                "culver.store",
                "embedded");
    }

    @AfterAll
    void stopFilter() {
        rspamd.close();
    }

    @Test
    void aChangeTeachesTheSpamFilterMakesEventsAndCanBeUndone() throws InterruptedException {
        var lessons = new Semaphore(0);
        rspamd.answer(_ -> {
            lessons.release();
            return FakeRspamd.Reply.LEARNED;
        });
        String id = ada.append("INBOX", "Subject: offer\n\nText\n");
        assertEquals("", ada.update("Email", id, ada.into("Junk")));
        lessons.acquire();
        assertEquals("", ada.destroy("Email", id));
        String state = ada.state();
        assertEquals(
                List.of("moved", "deleted"),
                api.call(root, "event list", "account", ada.name(), "since", 0)
                        .ok()
                        .path("events")
                        .valueStream()
                        .map(it -> it.path("kind").asString())
                        .toList()
                        .reversed()
                        .subList(0, 2)
                        .reversed());
        String token = api.logIn(ada.name(), ada.password());
        JsonNode row = api.call(token, "timeline show", "account", ada.name()).ok().at("/rows/0");
        assertTrue(row.path("by").toString().contains("Java-http-client"), row::toString);
        api.awaited(
                        token,
                        api.call(
                                token,
                                "timeline undo",
                                "account",
                                ada.name(),
                                "row",
                                row.path("id").asString()))
                .ok();
        assertEquals(
                List.of(id),
                texts(ada.call("Email/changes", "sinceState: '" + state + "'").path("created")));
    }

    /**
     * Each event must be that of the next visible change, so one for a hidden change would come too
     * early.
     */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void aGuestGetsEventsOnlyForWhatTheySee(long seed) {
        var random = new SplittableRandom(seed);
        JmapUser bob = JmapUser.add(api, root).in(ada);
        ada.imap("SETACL Archive " + bob.name() + " lr");
        bob.session();
        try (Stream<String> lines =
                api.send(bob.request("/jmap/events"), HttpResponse.BodyHandlers.ofLines()).body()) {
            Iterator<String> events =
                    lines.filter(it -> it.startsWith("data:") && it.contains(ada.account()))
                            .iterator();
            for (int round = 0; round < 10; round++) {
                String before = bob.state();
                for (int left = random.nextInt(1, 4); left > 0; left--) {
                    changeHidden(random);
                }
                assertEquals(before, bob.state(), "round " + round);

                ada.append("Archive", "A: b\n\n");

                JsonNode event = JmapUser.json(events.next().substring("data:".length()));
                assertEquals(
                        bob.state(),
                        event.path("changed").path(ada.account()).path("Email").asString(),
                        "round " + round);
            }
        }
    }

    private void changeHidden(RandomGenerator random) {
        String fresh = "m" + random.nextLong(Long.MAX_VALUE);
        switch (random.nextInt(7)) {
            case 0 -> ada.imap("SELECT INBOX", "UID STORE 1:* +FLAGS " + fresh);
            case 1 -> ada.imap("SELECT INBOX", "UID MOVE 1:* Trash");
            case 2 -> ada.imap("CREATE " + fresh, "SUBSCRIBE " + fresh, "DELETE " + fresh);
            case 3 -> ada.imap("EXAMINE Archive", "UID COPY 1:* INBOX");
            case 4 -> ada.imap("SETMETADATA \"\" (/private/comment \"" + fresh + "\")");
            default -> ada.append("INBOX", "A: b\n\n");
        }
    }

    private List<String> emailsIn(String mailbox) {
        return texts(
                ada.call("Email/query", "filter: {inMailbox: '" + ada.id(mailbox) + "'}")
                        .path("ids"));
    }

    @Test
    void aRestoredFolderHasEmailsAndThreadsOfItsOwn() {
        ada.imap("CREATE a", "CREATE b");
        String first = ada.append("a", "Message-ID: <1@x>\n\n" + "a long line\n".repeat(30_000));
        String second = ada.append("a", "References: <1@x>\n\nneedle\n");
        ada.imap("SELECT a", "COPY 2 b");
        var restore =
                new RestoreMailboxes(
                        new LoginName(ada.name()),
                        Instant.now(),
                        Optional.empty(),
                        Optional.of(new MailboxName("Then")),
                        false,
                        false);
        ada.imap("SELECT a", "STORE 1:2 +FLAGS \\Seen");
        JsonNode live = ada.email(first, "properties: ['threadId', 'keywords', 'mailboxIds']");

        api.run(restore);
        assertTrue(
                assertThrows(MailException.class, () -> api.run(restore))
                        .toString()
                        .contains("nothing is left to restore"));
        ada.imap("RENAME Then/a a2", "RENAME Then/b b2");
        List<String> copies = emailsIn("a2");
        assertEquals(live, ada.email(first, "properties: ['threadId', 'keywords', 'mailboxIds']"));
        assertTrue(copies.containsAll(emailsIn("b2")));
        JsonNode thread =
                ada.email(copies.getFirst(), "properties: ['threadId', 'keywords', 'mailboxIds']")
                        .path("threadId");
        assertEquals(
                Set.copyOf(copies),
                Set.copyOf(
                        texts(
                                ada.call("Thread/get", "ids: [" + thread + "]")
                                        .at("/list/0/emailIds"))));
        assertEquals(2, ada.call("Email/query", "filter: {body: 'needle'}").path("ids").size());
        String fetch = "FETCH 1:2 (INTERNALDATE BODY.PEEK[])";
        assertEquals(ada.imapResponse("EXAMINE a", fetch), ada.imapResponse("EXAMINE a2", fetch));

        assertEquals("", ada.update("Email", copies.getFirst(), ada.into("b")));
        assertEquals("", ada.destroy("Email", copies.getLast()));
        assertEquals(Set.of(first, second), Set.copyOf(emailsIn("a")));
    }

    @Test
    void whatAFilterFilesTwiceIsOneEmailUnlessItEditsTheHeader() throws IOException {
        String script =
                """
                require ["fileinto", "editheader", "imap4flags"];
                fileinto :flags "filed" "Archive"; keep; addheader "A" "b"; fileinto "Drafts";
                """;
        api.call(root, "sieve put", "account", ada.name(), "name", "own", "script", script).ok();
        api.call(root, "sieve activate", "account", ada.name(), "name", "own").ok();
        try (var mta = new LmtpClient(api.server.lmtp().orElseThrow().address())) {
            mta.greet();
            mta.deliver(ada.name(), "Subject: once\r\n\r\nText\r\n".getBytes(UTF_8));
        }

        assertEquals(emailsIn("INBOX"), emailsIn("Archive"));
        assertNotEquals(emailsIn("INBOX").getFirst(), emailsIn("Drafts").getFirst());
        String fetch = "FETCH 1 (THREADID INTERNALDATE BODY.PEEK[])";
        assertEquals(
                ada.imapResponse("EXAMINE INBOX", fetch),
                ada.imapResponse("EXAMINE Archive", fetch));
        assertEquals("* SEARCH", ada.imapResponse("EXAMINE INBOX", "SEARCH KEYWORD filed"));
    }

    /** RFC 9698 §3, §4; rule L13 */
    @Test
    void imapNamesTheSession() {
        assertTrue(ada.imapResponse("CAPABILITY").contains(" JMAPACCESS"));
        assertEquals(
                "* JMAPACCESS \"https://jmap.example.org/.well-known/jmap\"",
                ada.imapResponse("GETJMAPACCESS"));
    }

    private static String reply(JmapUser user, int number) {
        return user.append(
                "INBOX",
                "Message-ID: <"
                        + number
                        + "@x>\n"
                        + (number == 0 ? "" : "In-Reply-To: <" + (number - 1) + "@x>\n")
                        + "\n");
    }

    /** Ids stay, and none is given again. RFC 8620 §1.6.2, §1.6.3; RFC 8621 §3 */
    @Test
    void threadsAndIdentitiesContinueAfterAnUnpackButStatesDoNot() {
        List<String> ids = new ArrayList<>(List.of(reply(ada, 0), reply(ada, 1), reply(ada, 2)));
        String identity = ada.create("Identity", "email: '" + ada.name() + "'");
        StoredFile pack = api.run(new PackAccount(new LoginName(ada.name()))).file().orElseThrow();
        String lost = ada.append("INBOX", "A: b\n\n");
        String state = ada.state();
        api.call(root, "account delete", "account", ada.name()).ok();
        api.run(new UnpackAccount(pack, true, true));
        ids.add(reply(ada, 3));
        assertFalse(ids.contains(lost));
        assertEquals(
                List.of(ids),
                ada.call("Thread/get", "").findValues("emailIds").stream()
                        .map(JmapUser::texts)
                        .toList());
        assertEquals("", ada.destroy("Identity", identity));
        assertEquals(
                "cannotCalculateChanges",
                ada.error("Email/changes", "sinceState: '" + state + "'"));
        assertEquals("stateMismatch", ada.error("Email/set", "ifInState: '" + state + "'"));
    }

    @Test
    void aRenamedAccountDoesNotSendUnderItsFormerName() {
        String mail =
                "emailId: '"
                        + ada.append("Drafts", "From: " + ada.name() + "\nTo: b@x\n\n")
                        + "', identityId: ";
        api.call(root, "account rename", "account", ada.name(), "newName", "new" + ada.name()).ok();
        assertEquals(401, ada.post("{}").status());
        var renamed = new JmapUser(api, "new" + ada.name(), ada.account());
        assertEquals(
                "forbiddenFrom",
                renamed.tryCreate(
                        "EmailSubmission",
                        mail + renamed.call("Identity/get", "").at("/list/0/id")));
    }

    /** RFC 8620 §8.5; RFC 8621 §3 */
    @Test
    void aThreadOfFiftyThousandIsListedAndChanged() {
        String message = "References: <root@x>\r\n\r\n";
        try (ImapClient imap = api.imap(ada.name())) {
            for (int i = 0; i < 50; i++) {
                imap.command(
                                "APPEND INBOX"
                                        + (" {" + message.length() + "+}\r\n" + message)
                                                .repeat(1_000))
                        .orThrow();
            }
        }
        JsonNode ids = ada.call("Thread/get", "").at("/list/0/emailIds");
        String state = ada.state();
        assertEquals(50_000, ids.size());
        assertEquals("", ada.destroy("Email", ids.path(0).asString()));
        assertEquals(
                1,
                ada.call("Thread/changes", "sinceState: '" + state + "'").path("updated").size());
        assertEquals("requestTooLarge", ada.error("Email/get", "ids: " + ids));
    }

    /** RFC 8620 §6 */
    @Test
    @Proof
    void theOldestUploadMakesRoomBeyond500Mebibytes() {
        String oldest = ada.upload("a");
        byte[] largest = new byte[50 << 20];
        for (int i = 0; i < 10; i++) {
            assertEquals(200, api.send(ada.download(oldest)).status());
            assertEquals(201, ada.upload(HttpRequest.BodyPublishers.ofByteArray(largest)).status());
        }
        assertEquals(404, api.send(ada.download(oldest)).status());
    }

    @Test
    void aNameOpensOnlyTheAccountThatHasItNow() {
        String alias = "a" + ada.name();
        api.call(root, "account alias", "account", ada.name(), "alias", alias).ok();
        var byAlias = new JmapUser(api, alias, ada.account());
        assertTrue(byAlias.session().path("accounts").has(ada.account()));
        api.call(root, "account alias", "remove", true, "account", ada.name(), "alias", alias).ok();
        assertEquals(401, byAlias.post("{}").status());

        assertTrue(ada.session().path("accounts").has(ada.account()));
        var _ = rename(ada, "old" + ada.name());
        JmapUser successor = addNamed(ada.name());
        assertTrue(ada.session().path("accounts").has(successor.account()));
    }

    @Test
    void aFrontEndThatMissedARenameEndsTheLoginItself() {
        var directory = api.server.node().orElseThrow().core().accounts().store().directory();
        DirectoryEntry entry = directory.find(new LoginName(ada.name())).orElseThrow();
        var _ = directory.replace(entry, entry.with(new LoginName("m" + ada.name()), Set.of()));
        ada.session(); // instead of five minutes
        assertEquals(401, ada.post("{}").status());
    }

    @Test
    void identitiesOutliveARename() {
        assertEquals(
                "",
                ada.update(
                        "Identity",
                        ada.call("Identity/get", "").at("/list/0/id").asString(),
                        "name: 'Ada', textSignature: 'Regards'"));
        var _ =
                ada.create(
                        "Identity",
                        "email: '"
                                + ada.name().replace("@", "+shop@")
                                + "', textSignature: 'Yours'");
        JmapUser king = rename(ada, "king" + ada.name());
        JsonNode found = king.call("Identity/get", "");
        assertEquals(
                List.of(king.name(), king.name().replace("@", "+shop@")),
                found.findValuesAsString("email"));
        assertEquals(List.of("Ada", ""), found.findValuesAsString("name"));
        assertEquals(List.of("Regards", "Yours"), found.findValuesAsString("textSignature"));
    }

    @Test
    void delegatesAreSingleUsersAndBoundedAndErased() {
        for (String wrong : List.of("anyone", "$team", ada.name(), "nobody@example.org")) {
            assertEquals(4, letSend(wrong).status() / 100, wrong);
        }
        JmapUser bob = JmapUser.add(api, root);
        letSend(bob.name()).ok();
        var core = api.server.node().orElseThrow().core();
        Delegates delegates = MailboxTopic.sendingRights(core.accounts()).delegates();
        DirectoryEntry owner = core.accounts().accounts().names().entry(new LoginName(ada.name()));
        IntStream.range(1, 50).forEach(it -> delegates.add(owner, new LoginName("unknown" + it)));
        String next = JmapUser.add(api, root).name();
        assertTrue(letSend(next).body().contains("50 senders"));

        api.call(root, "account delete", "account", bob.name()).ok();
        api.awaited(root, api.call(root, "site erase", "account", bob.name())).ok();
        letSend(next).ok();

        // An unpack would bring the same id back.
        api.call(root, "account delete", "account", ada.name(), "now", true).ok();
        assertEquals(List.of(), delegates.given(owner.account()));
    }

    @Test
    void aUserSendsForFiftyAccountsAtMost() {
        JmapUser bob = JmapUser.add(api, root);
        for (int i = 0; i < 50; i++) {
            String team = i + ada.name();
            api.call(root, "account add", "account", team, "hash", ServedApi.HASH).ok();
            api.call(root, "mailbox sender", "account", team, "user", bob.name()).ok();
        }

        assertTrue(letSend(bob.name()).body().contains("as many accounts"));
        assertEquals(51, bob.call("Identity/get", "").path("list").size());
    }

    private ServedApi.Answer letSend(String user) {
        return api.call(root, "mailbox sender", "account", ada.name(), "user", user);
    }
}
