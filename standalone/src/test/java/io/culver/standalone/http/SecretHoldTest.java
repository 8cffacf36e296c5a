package io.culver.standalone.http;

import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.accounts.store.Deletion;
import io.culver.mailbox.MailboxService;
import io.culver.model.AccountId;
import io.culver.model.EmailId;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.node.feature.hold.AddHold;
import io.culver.node.feature.standby.EraseAccount;
import io.culver.testkit.ManualClock;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/**
 * Twins in two domains make the same steps, and one is under legal hold. Neither they nor an
 * administrator with the right {@code system} get another answer.
 */
@Tag("slow")
@Timeout(300)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SecretHoldTest {
    private final ManualClock clock = new ManualClock();
    private ServedApi api;
    private MailboxService core;
    private String root;
    private Twin free;
    private Twin held;

    @BeforeAll
    void start(@TempDir Path data) throws IOException {
        api =
                JmapUser.serve(
                        data,
                        Map.of("culver.search.copies", "always", "culver.search.copy-messages", 1),
                        clock);
        core = api.server.node().orElseThrow().core();
        root = api.administrator("root", false, false);
    }

    @BeforeEach
    void addTwins() {
        free = new Twin();
        held = new Twin();
        api.run(AddHold.of(held.label, new LoginName(held.name)));
    }

    @AfterAll
    void stop() {
        api.close();
    }

    /** An account that has deleted its only message. */
    private final class Twin {
        private final String domain = UUID.randomUUID() + ".example";
        private final String name = "ada@" + domain;
        private final String label = "m" + domain.substring(0, 8);
        private final JmapUser user;
        private final AccountId id;

        private final String email;
        private final String row;

        Twin() {
            api.call(root, "domain add", "domain", domain).ok();
            api.call(
                            root,
                            "receiver add",
                            "name",
                            label,
                            "domain",
                            domain,
                            "kinds",
                            List.of("account", "task"))
                    .ok();
            api.call(root, "account add", "account", name, "hash", ServedApi.HASH).ok();
            id = core.accounts().accounts().find(new LoginName(name));
            JsonNode session = new JmapUser(api, name, "").session();
            user =
                    new JmapUser(
                            api,
                            name,
                            session.path("primaryAccounts").iterator().next().asString());

            email =
                    user.append(
                            "INBOX",
                            "Subject: plot\nMessage-ID: <2@a>\nIn-Reply-To: <1@a>\n\nplot\n");
            ask("search rebuild");
            user.imap("SELECT INBOX", "STORE 1 +FLAGS (\\Deleted)", "EXPUNGE");
            row =
                    api.call(root, "timeline show", "account", name)
                            .ok()
                            .requiredAt("/rows/0/id")
                            .asString();
        }

        @CanIgnoreReturnValue
        String ask(String command, Object... more) {
            return call(
                    command, Stream.concat(Stream.of("account", name), Stream.of(more)).toArray());
        }

        boolean hasMail() {
            return !core.mail()
                    .store()
                    .messages()
                    .get(id, List.of(new EmailId(1)))
                    .found()
                    .isEmpty();
        }

        String withoutNames(Object answer) {
            return answer.toString()
                    .replace(domain, "DOMAIN")
                    .replace(label, "NAME")
                    .replace(row, "ROW")
                    .replace(user.account(), "ID")
                    .replaceAll("\\w{8}(-\\w{4}){3}-\\w{12}", "ID")
                    .replaceAll("\"(task|session)\":[^,}]*", "$1");
        }
    }

    private String call(String command, Object... arguments) {
        ServedApi.Answer answer = api.awaited(root, api.call(root, command, arguments));
        assertFalse(answer.body().contains("INVALID"), answer::body);

        return answer.status() + " " + answer.body();
    }

    private void same(Function<Twin, Object> step) {
        assertEquals(free.withoutNames(step.apply(free)), held.withoutNames(step.apply(held)));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void mailPastTheRetentionShowsNowhere(boolean isDropped) {
        String then = clock.instant().minusSeconds(1).toString();
        if (isDropped) {
            same(it -> it.ask("account retention", "period", "0d", "now", true));
        } else {
            clock.advance(Duration.ofDays(15));
        }
        List.of(free, held).forEach(it -> core.hooks().sweep(it.id));
        same(it -> it.ask("account retention", "period", "365d"));
        assertTrue(held.hasMail() && !free.hasMail());

        for (String command :
                List.of(
                        "account show",
                        "account quota",
                        "account history",
                        "account activity",
                        "account missing",
                        "account verify",
                        "account access-history",
                        "timeline show",
                        "event list",
                        "message undelete")) {
            same(it -> it.ask(command));
        }
        same(it -> it.ask("event list", "since", 1));
        same(it -> it.ask("account history", "after", "1"));
        same(it -> it.ask("account past", "at", then));
        same(it -> it.ask("account restore", "at", then));
        same(it -> it.ask("message story", "emailId", it.email));
        same(it -> it.ask("message story", "messageId", "<2@a>"));
        same(it -> it.ask("timeline undo", "row", it.row));
        same(it -> it.ask("timeline messages", "row", it.row));
        same(it ->
                api.call(
                                api.logIn(it.name, ServedApi.PASSWORD),
                                "message find",
                                "account",
                                it.name,
                                "text",
                                "plot")
                        .ok());
        same(it -> api.send(it.user.download("B1")).status());
        same(it ->
                it.user.email(
                        it.user.append("INBOX", "In-Reply-To: <2@a>\n\n"),
                        "properties: ['threadId']"));
    }

    @Test
    void theIndexLosesMailPastTheRetention() {
        eventually(() -> core.mail().indexCopies().find(held.id).copy().isPresent());
        assertEquals(1, indexed(held));
        clock.advance(Duration.ofDays(15));
        List.of(free, held).forEach(it -> core.hooks().sweep(it.id));

        eventually(() -> indexed(free) == 0 && indexed(held) == 0);
        same(it -> it.ask("search verify"));
        same(it -> it.ask("search rebuild"));
    }

    private long indexed(Twin twin) {
        return api.call(root, "search status", "account", twin.name)
                .ok()
                .requiredAt("/accounts/0/index/messages")
                .asLong();
    }

    @Test
    void anErasedAccountShowsNowhereAndOutlastsItsDomain() {
        JmapUser neighbour = JmapUser.add(api, root);
        String rights = neighbour.imapResponse("GETACL INBOX");
        same(it -> neighbour.imapResponse("SETACL INBOX " + it.name + " lr"));
        same(it -> it.user.imapResponse("SETACL INBOX " + neighbour.name() + " lr"));
        same(it -> call("group add", "group", "team@" + it.domain, "user", it.name));
        same(it -> it.ask("account delete", "now", true));
        clock.advance(Duration.ofDays(1));
        List.of(free, held).forEach(this::remove);

        assertEquals(rights, neighbour.imapResponse("GETACL INBOX"));
        assertEquals("", neighbour.imapResponse("LIST \"\" \"Other Users/*\""));
        assertFalse(call("account deleted", "limit", 1).contains(held.id.toString()));
        same(it -> it.ask("account undelete"));
        same(it -> call("account show", "account", "id:" + it.id));
        same(it -> call("group list", "group", "team@" + it.domain));
        same(it -> call("event directory", "name", it.label));
        for (String command :
                List.of("domain recount", "domain show", "domain audit", "domain remove")) {
            same(it -> call(command, "domain", it.domain));
        }
        same(it -> it.ask("account add", "hash", ServedApi.HASH));
        same(it -> it.ask("account logins"));
        same(it -> it.ask("account history"));
        assertTrue(held.hasMail() && !free.hasMail());
        assertTrue(core.mail().owners().guard().keeps(held.id));
    }

    @Test
    void aDomainsAuditLacksWhatTheHoldHasRefused() {
        held.ask("account delete");
        String before = call("domain audit", "domain", held.domain);

        var erase = new EraseAccount(new LoginName(held.name), Optional.empty());
        assertEquals(
                MailError.CANNOT, assertThrows(MailException.class, () -> api.run(erase)).error());

        assertEquals(before, call("domain audit", "domain", held.domain));
    }

    private void remove(Twin twin) {
        eventually(() -> {
            Optional<Deletion> left =
                    core.accounts()
                            .store()
                            .directory()
                            .findDeletion(twin.id)
                            .filter(it -> !it.isErased());
            left.ifPresent(it -> core.removal().remove(it, () -> {}));
            return left.isEmpty();
        });
    }
}
