package io.culver.standalone.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.model.LoginName;
import io.culver.model.Secret;
import io.culver.node.admin.account.AddAccounts;
import io.culver.node.frame.access.Access;
import io.culver.testkit.Moment;
import io.culver.testkit.imap.ImapClient;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** What users and support see of the past, and how the history names them. */
@Tag("slow")
class PastAccessTest {
    @TempDir private static Path data;
    private static ServedApi api;
    private static String support;

    @BeforeAll
    static void start() throws IOException {
        api = new ServedApi(data, Map.of());
        support = api.administrator("help", true, false, "a.org");
    }

    @AfterAll
    static void stop() {
        api.close();
    }

    /** Adds an account that has lost one message. Returns the user's token. */
    private static String add(String name) {
        api.run(AddAccounts.of(new LoginName(name), Secret.of(ServedApi.PASSWORD)));
        try (ImapClient imap = api.imap(name)) {
            imap.command("CREATE Bills").orThrow();
            imap.append(
                            "Bills",
                            "From: x@y\r\nSubject: secret\r\n\r\n"
                                    .getBytes(StandardCharsets.US_ASCII))
                    .orThrow();
            imap.command("DELETE Bills").orThrow();
        }
        return api.logIn(name, ServedApi.PASSWORD);
    }

    private static JsonNode lastChange(String token, String account) {
        return api.call(token, "account history", "account", account, "newestFirst", true)
                .ok()
                .at("/changes/0");
    }

    private static boolean seesSubject(String token, String account) {
        String loss =
                api.call(token, "account missing", "account", account)
                        .ok()
                        .at("/losses/0/id")
                        .asString();
        JsonNode message =
                api.call(token, "message list", "account", account, "loss", loss)
                        .ok()
                        .at("/messages/0");
        List<Boolean> sees =
                Stream.of(
                                message.toString(),
                                api.call(
                                                token,
                                                "message story",
                                                "account",
                                                account,
                                                "emailId",
                                                message.get("emailId").asString())
                                        .ok()
                                        .toString(),
                                api.call(
                                                token,
                                                "account bring-back",
                                                "account",
                                                account,
                                                "preview",
                                                true)
                                        .ok()
                                        .toString(),
                                api.call(token, "message find", "account", account, "text", "SECR")
                                        .body())
                        .map(it -> it.contains("secret"))
                        .distinct()
                        .toList();
        assertEquals(1, sees.size());
        return sees.getFirst();
    }

    @Test
    void supportSeesSubjectsOnlyWhileTheUserConsents() {
        String name = "ada@a.org";
        String user = add(name);
        assertTrue(seesSubject(user, name));
        assertFalse(seesSubject(support, name));
        assertEquals(403, api.call(support, "account consent give", "account", name).status());

        JsonNode until = api.call(user, "account consent give", "account", name).ok().get("until");
        assertTrue(seesSubject(support, name));
        for (String token : List.of(user, support)) {
            JsonNode change = lastChange(token, name);
            assertEquals("consent user " + name, text(change, "/kind", "/by/kind", "/by/name"));
            assertEquals(until, change.get("consentUntil"));
        }

        api.call(user, "account consent withdraw", "account", name).ok();
        assertFalse(seesSubject(support, name));
        assertFalse(lastChange(support, name).has("consentUntil"));
    }

    private static String text(JsonNode object, String... pointers) {
        return Stream.of(pointers)
                .map(it -> object.at(it).asString("-"))
                .collect(Collectors.joining(" "));
    }

    @Test
    void twoPeopleBringBackAFolderOnceAndTheHistoryNamesWho() {
        String name = "bob@a.org";
        String user = add(name);

        var first = api.call(support, "account bring-back", "account", name);
        var second = api.call(user, "account bring-back", "account", name);

        List<Long> counts =
                Stream.of(api.awaited(support, first), api.awaited(user, second))
                        .map(it -> it.ok().at("/result/messages").asLong(-1))
                        .toList();
        assertEquals(Set.of(0L, 1L), Set.copyOf(counts));
        assertEquals(
                counts.getFirst() == 1 ? "append administrator help" : "append user " + name,
                text(lastChange(user, name), "/kind", "/by/kind", "/by/name"));
    }

    @Test
    void theDeviceOfAGuestOfAnotherDomainIsHiddenAndItsChangesCanBeUndone() {
        String name = "carol@a.org";
        String user = add(name);
        var _ = add("guest@b.org");
        String since = Moment.between().toString();
        try (ImapClient owner = api.imap(name);
                ImapClient guest = api.imap("guest@b.org")) {
            owner.append("INBOX", "Subject: shared\r\n\r\n".getBytes(StandardCharsets.US_ASCII))
                    .orThrow();
            owner.command("SETACL INBOX guest@b.org lrste").orThrow();
            guest.command("ID (\"name\" \"Foreign\")").orThrow();
            guest.command("SELECT \"Other Users/carol@a.org/INBOX\"").orThrow();
            guest.command("STORE 1 +FLAGS (\\Deleted)").orThrow();
            guest.command("EXPUNGE").orThrow();
        }

        String[] author = {"/by/name", "/by/address", "/by/program"};
        assertEquals("guest@b.org 127.0.0.1 name=Foreign", text(lastChange(user, name), author));
        assertEquals(Access.HIDDEN + " - -", text(lastChange(support, name), author));
        for (String command : List.of("account history", "account missing", "account activity")) {
            String body = api.call(support, command, "account", name).ok().toString();
            assertFalse(body.contains("b.org") || body.contains("Foreign"), body);
        }

        var undo =
                api.call(
                        user,
                        "account undo",
                        "account",
                        name,
                        "guest",
                        "guest@b.org",
                        "since",
                        since);
        assertEquals(1, api.awaited(user, undo).ok().at("/result/messages").asLong());
        // Support could be a guest of INBOX.
        assertEquals(
                403,
                api.call(
                                support,
                                "message undelete",
                                "account",
                                name,
                                "into",
                                "INBOX/x",
                                "preview",
                                true)
                        .status());
        api.call(support, "message undelete", "account", name, "into", "Back", "preview", true)
                .ok();
    }
}
