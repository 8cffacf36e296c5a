package io.culver.standalone.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.http.api.Route;
import io.culver.mailbox.MailParts;
import io.culver.mailbox.MailboxService;
import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.NewContents;
import io.culver.mailbox.store.Head;
import io.culver.model.AccountId;
import io.culver.model.EmailId;
import io.culver.model.LoginName;
import io.culver.node.Operations;
import io.culver.node.frame.api.Field;
import io.culver.standalone.StoreKeys;
import io.culver.standalone.operator.ModelledOperationsTest;
import io.culver.testkit.imap.ImapClient;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * An operation that is no step of the simulated operator under legal hold must destroy no mail and
 * no history. The calls are made from the operations' records, so a new one is tested without a
 * line here.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class HarmlessOperationsTest {
    /** Arguments that can do more harm than the samples. */
    private static final Map<String, Object> HARSHER = Map.of("mailbox", "Project", "period", "0d");

    private TwoDomains domains;

    /** What an account keeps, and for how long. */
    private record Kept(long present, int restorable, Duration retention) {}

    static Stream<Named<Route>> harmless() {
        return Route.all().stream()
                .filter(it -> ModelledOperationsTest.countsAsHarmless(it.type()))
                .map(it -> Named.of(it.path(), it));
    }

    @BeforeAll
    void start(@TempDir Path data) throws IOException {
        domains = new TwoDomains(data, StoreKeys.MEMORY);
    }

    @AfterAll
    void stop() {
        domains.close();
    }

    @ParameterizedTest
    @MethodSource("harmless")
    void destroysNothing(Route route) {
        assertFalse(destroys(route), "it must be a Step of HoldSimulation");
    }

    @ParameterizedTest
    @ValueSource(strings = {"account delete", "account retention", "mailbox delete"})
    void findsAnOperationThatIsNotHarmless(String command) {
        assertTrue(destroys(new Route(Operations.named(command).orElseThrow())));
    }

    /** Calls the route for a new account, without switches and with each. */
    private boolean destroys(Route route) {
        ServedApi api = domains.api;
        String name = accountWithPast();
        AccountId account = core().accounts().accounts().find(new LoginName(name));
        Kept before = kept(account);
        assertEquals(new Kept(2, 3, Duration.ofDays(14)), before);

        Map<String, Object> plain = new SampleArguments(domains).own(route, name);
        route.type().arguments().stream()
                .map(Field::name)
                .filter(HARSHER::containsKey)
                .forEach(it -> plain.put(it, HARSHER.get(it)));
        List<Map<String, Object>> calls = new ArrayList<>(List.of(plain));
        for (Field field : route.type().arguments()) {
            if (field.type() == boolean.class) {
                calls.add(new HashMap<>(plain));
                calls.getLast().put(field.name(), true);
            }
        }
        for (Map<String, Object> arguments : calls) {
            ServedApi.Answer answer =
                    api.awaited(
                            domains.root,
                            api.call(api.request(domains.root, ""), route, arguments));
            assertTrue(answer.status() != 401 && answer.status() < 500, answer.body());
        }
        api.call(domains.root, "domain resume", "domain", TwoDomains.OWN).ok();
        return core().mail().store().accountLog().head(account).map(Head::isClosed).orElse(true)
                || !kept(account).equals(before);
    }

    private String accountWithPast() {
        String name = domains.scratch();
        try (ImapClient client = domains.api.imap(name)) {
            client.command("CREATE Project").orThrow();
            for (String mailbox : List.of("INBOX", "INBOX", "Project")) {
                client.append(mailbox, "Subject: a\r\n\r\n".getBytes(StandardCharsets.UTF_8))
                        .orThrow();
            }
            Stream.of("SELECT INBOX", "STORE 1 +FLAGS (\\Deleted)", "EXPUNGE")
                    .forEach(it -> client.command(it).orThrow());
        }
        return name;
    }

    private MailboxService core() {
        return domains.api.server.node().orElseThrow().core();
    }

    private Kept kept(AccountId account) {
        MailParts mail = core().mail();
        List<EmailId> arrived = new ArrayList<>();
        AccountState now =
                mail.owners()
                        .owner(account)
                        .replayAll((_, _, entry) -> {
                            entry.change().contents().forEach(it -> arrived.add(it.email()));
                            return true;
                        });
        return new Kept(
                NewContents.of(now).getLongCardinality(),
                mail.store().messages().get(account, arrived).found().size(),
                mail.owners().retention().period(account));
    }
}
