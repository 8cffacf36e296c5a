package io.culver.node.frame.task;

import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.accounts.store.DirectoryEntry;
import io.culver.accounts.store.DirectorySlice;
import io.culver.accounts.store.Registry;
import io.culver.model.DomainName;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Octets;
import io.culver.model.Secret;
import io.culver.node.admin.account.DeleteAccount;
import io.culver.node.feature.webhook.domain.EventKind;
import io.culver.node.feature.webhook.domain.EventReceiver;
import io.culver.node.feature.webhook.feed.Receivers;
import io.culver.node.frame.access.AddAdministrator;
import io.culver.node.frame.access.ListSupport;
import io.culver.node.frame.access.LogIn;
import io.culver.node.frame.api.Caller;
import io.culver.node.frame.api.OperationType;
import io.culver.node.frame.api.RecordJson;
import io.culver.node.frame.api.TextForms;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Rights end with their maker, their account and their domain. */
class PassedRightsTest extends TaskFixture {
    private static final String SAM = "sam@a.example";
    private static final String APPOINTED = "'domain':'a.example','account':'sam@a.example'";
    private static final String ONE_DAY = "'expires':'2026-01-02T00:00:00Z'";
    private static final String OF_A = "'domains':['a.example']";
    private static final DomainName A = new DomainName("a.example");

    private TaskNode node;

    @BeforeEach
    void addSam() throws IOException {
        node = node("only");
        call(OPERATOR, "account add", "'account':'sam@a.example','password':'correct horse'");
    }

    private Record result(Caller caller, String command, String arguments) {
        OperationType type = node.node.dispatcher().named(command).orElseThrow();
        return node.run(
                caller, RecordJson.readArguments(type, "{" + arguments.replace('\'', '"') + "}"));
    }

    private void call(Caller caller, String command, String arguments) {
        var _ = result(caller, command, arguments);
    }

    private void assertDenied(Caller caller, String command, String arguments) {
        assertEquals(
                MailError.PERMISSION_DENIED,
                assertThrows(MailException.class, () -> call(caller, command, arguments)).error());
    }

    private Caller add(Caller maker, String name, String... options) {
        String arguments =
                Stream.concat(Stream.of("'name':'" + name + "'"), Stream.of(options))
                        .collect(Collectors.joining(","));
        return from(
                "127.0.0.5",
                ((AddAdministrator.Added) result(maker, "administrator add", arguments)).token());
    }

    private Caller from(String address, Secret token) {
        return node.node
                .access()
                .callers()
                .byToken(
                        TextForms.format(token),
                        Optional.of(new InetSocketAddress(InetAddress.ofLiteral(address), 1)));
    }

    private boolean holds(Caller caller) {
        return node.node.access().callers().byKey(caller.key()).isPresent();
    }

    private boolean supports(String user) {
        return node.user(user).has(A);
    }

    private List<String> support() {
        return node.run(OPERATOR, new ListSupport(A)).names().stream()
                .map(LoginName::value)
                .toList();
    }

    private void rename(String from, String to) {
        node.accounts().rename(new LoginName(from), new LoginName(to), false);
    }

    /** The sections of administrators, receivers and journals in which a row has this text. */
    private Set<String> sectionsWith(String text) {
        List<Registry.Row> rows = new ArrayList<>();
        DirectorySlice.ALL.forEach(it -> store.accounts().registry().forEach(it, it, rows::add));
        return rows.stream()
                .filter(it ->
                        (it.section()
                                        + it.name()
                                        + new String(it.value().toArray(), StandardCharsets.UTF_8))
                                .contains(text))
                .map(it -> it.section().replaceFirst("[ /].*", ""))
                .filter(it -> it.matches("(administrator|receiver|journal|console|domain-audit).*"))
                .collect(Collectors.toSet());
    }

    @Test
    void supportHasTheTimeAndNetworksOfItsMaker() {
        call(
                add(OPERATOR, "it", OF_A, ONE_DAY, "'networks':['127.0.0.5/32']"),
                "support add",
                APPOINTED);
        Secret login =
                ((LogIn.LoggedIn)
                                result(
                                        OPERATOR,
                                        "console login",
                                        "'account':'sam@a.example','password':'correct horse'"))
                        .token();
        assertTrue(from("127.0.0.5", login).has(A));
        assertFalse(from("127.0.0.6", login).has(A));

        call(OPERATOR, "administrator renew", "'name':'it','expires':'2026-01-01T00:01:00Z'");
        clock.advance(Duration.ofMinutes(1));
        assertFalse(from("127.0.0.5", login).has(A));
        assertEquals(List.of(), support());

        call(OPERATOR, "administrator renew", "'name':'it'," + ONE_DAY);
        assertTrue(supports(SAM));
        clock.advance(Duration.ofDays(1));
        call(add(OPERATOR, "next", OF_A), "support add", APPOINTED);
        assertTrue(supports(SAM));
    }

    @Test
    void aChainEndsWithItsFirstMemberWhoseNameRevivesNothing() {
        Caller it = add(add(OPERATOR, "root"), "it", OF_A);
        call(it, "support add", APPOINTED);
        call(OPERATOR, "administrator remove", "'name':'root'");
        var _ = add(OPERATOR, "root");
        assertFalse(holds(it));
        assertFalse(supports(SAM));

        call(OPERATOR, "administrator renew", "'name':'it'");
        assertTrue(supports(SAM));
        call(OPERATOR, "administrator remove", "'name':'it'");
        assertEquals(Set.of(), sectionsWith(SAM));
    }

    @Test
    void tokensAndTheirLoginsEndWithTheMaker() {
        Caller root = add(OPERATOR, "root", "'networks':['127.0.0.5/32']");
        Secret token =
                ((AddAdministrator.Added) result(root, "administrator add", "'name':'second'"))
                        .token();
        Caller browser =
                Caller.NOBODY.at(
                        Optional.of(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.5"), 1)));
        Secret login =
                node.run(browser, new LogIn(Optional.empty(), token, Optional.empty())).token();
        assertTrue(from("127.0.0.5", login).hasAllDomains());
        assertThrows(MailException.class, () -> from("127.0.0.6", token));

        call(OPERATOR, "administrator remove", "'name':'root'");
        assertThrows(MailException.class, () -> from("127.0.0.5", token));
        assertThrows(MailException.class, () -> from("127.0.0.5", login));
        call(OPERATOR, "administrator remove", "'name':'second'");
        assertEquals(Set.of(), sectionsWith("second"));
    }

    @Test
    void nobodyGetsMoreByAddingOrRenewing() {
        Caller temp = add(OPERATOR, "temp", ONE_DAY);
        Caller other = add(OPERATOR, "other");
        Caller made = add(temp, "made");
        Caller narrow = add(OPERATOR, "narrow", "'rights':['system']");
        assertDenied(narrow, "administrator add", "'name':'wide'");
        assertDenied(narrow, "administrator add", "'name':'panel','rights':['links']");
        assertDenied(narrow, "administrator renew", "'name':'other'");
        assertDenied(narrow, "administrator remove", "'name':'temp','takeOver':true");
        assertDenied(made, "administrator renew", "'name':'temp'");
        assertDenied(made, "administrator remove", "'name':'temp','takeOver':true");
        call(temp, "administrator renew", "'name':'temp'");
        call(temp, "administrator renew", "'name':'other'");
        call(made, "administrator renew", "'name':'made'");
        call(OPERATOR, "administrator renew", "'name':'made'");

        clock.advance(Duration.ofDays(1));
        assertEquals(
                List.of(narrow), Stream.of(temp, other, made, narrow).filter(this::holds).toList());
    }

    @Test
    void anHeirTakesOverWhatWasPassedOn() {
        Caller customer = add(add(OPERATOR, "old"), "customer", OF_A);
        call(
                add(OPERATOR, "heir", ONE_DAY),
                "administrator remove",
                "'name':'old','takeOver':true");
        assertTrue(holds(customer));
        clock.advance(Duration.ofDays(1));
        assertFalse(holds(customer));
    }

    @Test
    void aChainHasEightMembersAtMost() {
        List<Caller> chain = new ArrayList<>(List.of(OPERATOR));
        for (int i = 0; i < 8; i++) {
            chain.add(add(chain.getLast(), "root" + i));
        }
        assertEquals(
                MailError.LIMIT,
                assertThrows(MailException.class, () -> add(chain.getLast(), "ninth")).error());
    }

    @Test
    void eachAdministratorOfTheDomainLocksSupportOutButOnlyItsMakerGetsIn() {
        Caller maker = add(OPERATOR, "it", OF_A);
        Caller colleague = add(OPERATOR, "colleague", OF_A);
        call(maker, "support add", APPOINTED);
        String password = "'account':'sam@a.example','password':'another horse'";
        assertDenied(
                add(OPERATOR, "desk", OF_A, "'support':true"),
                "session end",
                "'target':'sam@a.example'");
        assertDenied(colleague, "account password", password);
        call(maker, "account password", password);
        for (Caller caller : List.of(maker, colleague)) {
            call(caller, "session end", "'target':'sam@a.example'");
            call(caller, "account quota", "'account':'sam@a.example','storage':'1G'");
            call(caller, "account disable", "'account':'sam@a.example'");
        }

        node.user("bea@a.example");
        call(OPERATOR, "support add", "'domain':'b.example','account':'bea@a.example'");
        assertDenied(maker, "account disable", "'account':'bea@a.example'");
    }

    @Test
    void anAppointmentFollowsItsAccountWithinTheDomain() {
        call(OPERATOR, "support add", APPOINTED);
        rename(SAM, "samuel@a.example");
        assertEquals(List.of("samuel@a.example"), support());
        assertTrue(supports("samuel@a.example"));
        assertFalse(supports(SAM));
        call(OPERATOR, "support add", APPOINTED);

        rename("samuel@a.example", "samuel@b.example");
        assertEquals(Set.of(), sectionsWith("samuel"));
        call(OPERATOR, "account delete", "'account':'sam@a.example'");
        assertEquals(List.of(), support());
        call(OPERATOR, "account undelete", "'account':'sam@a.example'");
        assertTrue(supports(SAM));
        call(OPERATOR, "account delete", "'account':'sam@a.example','now':true");
        assertEquals(Set.of(), sectionsWith(SAM));
    }

    @Test
    void anAppointmentOfTheLastReleaseHoldsUntilThatRenamesItsAccountAway() {
        DirectoryEntry sam = node.accounts().names().entry(new LoginName(SAM));
        storeRow(
                "administrator",
                SAM,
                "{'name':'sam@a.example','id':'01','domains':['a.example'],'support':true,'account':'%s','tokenHash':'x'}"
                        .formatted(sam.account()));
        storeRow(
                "administrator-account",
                sam.account().toString(),
                "{'administrator':'sam@a.example'}");
        assertTrue(supports(SAM));
        call(add(OPERATOR, "it", OF_A), "session end", "'target':'sam@a.example'");

        var _ =
                store.accounts()
                        .directory()
                        .replace(sam, sam.with(new LoginName("sam@b.example"), Set.of()));
        assertFalse(supports("sam@b.example"));
        call(OPERATOR, "account delete", "'account':'sam@b.example','now':true");
        assertEquals(Set.of(), sectionsWith("sam@"));
    }

    private void storeRow(String section, String name, String json) {
        byte[] value = json.replace('\'', '"').getBytes(StandardCharsets.UTF_8);
        assertTrue(
                store.accounts()
                        .registry()
                        .add(new Registry.Row(section, name, Octets.wrap(value))));
    }

    @Test
    void anErasedAccountEndsItsAdministratorAndLeavesNoId() {
        Caller byToken = add(OPERATOR, SAM, OF_A);
        Caller sam = node.user(SAM);
        String id = sam.account().orElseThrow().toString();
        var ownerOfLastRelease = new EventReceiver.Owner(sam.key(), new LoginName(SAM));
        var _ =
                node.node
                        .events()
                        .receivers()
                        .add(
                                new EventReceiver.Name("panel", Optional.of(A)),
                                Set.of(EventKind.ARRIVED),
                                Optional.empty(),
                                Optional.of(ownerOfLastRelease),
                                () -> {});
        assertEquals(
                Set.of("administrator", "administrator-account", "receivers-of"), sectionsWith(id));

        call(OPERATOR, "account delete", "'account':'sam@a.example','now':true");
        assertEquals(Set.of(), sectionsWith(id));
        assertFalse(holds(byToken));
        assertFalse(supports(SAM));
    }

    @Test
    void aRemovedDomainLeavesNoRightsAndNoReceivers() {
        call(OPERATOR, "domain add", "'domain':'a.example'");
        Caller only = add(OPERATOR, "only", OF_A);
        Caller both = add(OPERATOR, "both", "'domains':['a.example','b.example']");
        call(both, "support add", APPOINTED);
        call(both, "receiver add", "'name':'panel','domain':'a.example','kinds':['account']");
        Receivers receivers = node.node.events().receivers();
        receivers.note(receivers.of(Set.of(A)).getFirst(), "status 500");
        storeRow("receivers-of @a.example", "damaged@a.example", "x");
        node.user("ada@a.example");
        assertEquals(
                Set.of(
                        "administrator",
                        "administrator-account",
                        "administrators-of",
                        "receivers-of",
                        "receiver-domains",
                        "receiver-error",
                        "journal-pages",
                        "journal-receivers"),
                sectionsWith("a.example"));

        for (String name : List.of(SAM, "ada@a.example")) {
            node.run(OPERATOR, new DeleteAccount(new LoginName(name), true));
        }
        call(OPERATOR, "domain remove", "'domain':'a.example'");
        assertEquals(Set.of(), sectionsWith("a.example"));
        assertFalse(holds(only));
        assertEquals(
                Set.of(new DomainName("b.example")),
                node.node.access().callers().byKey(both.key()).orElseThrow().domains());
    }

    @Test
    void aRunningTaskStopsWithTheRightsOfItsCallersMaker() {
        long task = node.start(add(add(OPERATOR, "root"), "it", OF_A), Count.of(SAM, 2));
        node.round();
        node.permits.release();
        eventually(() -> node.steps.size() == 1);
        call(OPERATOR, "administrator remove", "'name':'root'");
        assertEquals(Optional.of(MailError.PERMISSION_DENIED), node.finish(task).error());
        assertEquals(List.of("1"), node.steps);
    }

    @Test
    void theRoundsDeleteTheNamesInQuietJournals() {
        call(OPERATOR, "domain add", "'domain':'a.example'");
        call(OPERATOR, "receiver add", "'name':'panel','kinds':['account']");
        var domains = node.node.domains();
        var deletion = new DeleteAccount(new LoginName(SAM), true);
        node.run(OPERATOR, deletion);
        domains.audit().record(deletion, OPERATOR, Optional.empty());
        assertEquals(Set.of("journal-pages", "domain-audit"), sectionsWith(SAM));

        clock.advance(Duration.ofDays(90));
        domains.audit().expireAll(() -> {});
        node.node.events().rounds().forEach(node.service.node().rounds()::start);
        eventually(() -> sectionsWith(SAM).equals(Set.of("domain-audit")));
        clock.advance(Duration.ofSeconds(1));
        domains.rounds().forEach(node.service.node().rounds()::start);
        eventually(() -> sectionsWith(SAM).isEmpty());
    }
}
