package io.culver.node.frame.audit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.accounts.AccountService;
import io.culver.mailbox.contents.Upload;
import io.culver.mailbox.domain.Request;
import io.culver.mailbox.owner.AccountOwner;
import io.culver.mailbox.owner.Pause;
import io.culver.mailbox.peer.Peers;
import io.culver.mailbox.round.Rounds;
import io.culver.mailbox.store.Store;
import io.culver.mailbox.store.memory.MemoryStore;
import io.culver.model.AccountId;
import io.culver.model.AclIdentifier;
import io.culver.model.Attempt;
import io.culver.model.DataSize;
import io.culver.model.Flags;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MailboxName;
import io.culver.model.OpId;
import io.culver.model.Rights;
import io.culver.model.RightsChange;
import io.culver.model.Secret;
import io.culver.model.sieve.ScriptName;
import io.culver.model.sieve.SeenIds;
import io.culver.model.sieve.UserScripts;
import io.culver.node.admin.account.TestNode;
import io.culver.node.feature.standby.Hook;
import io.culver.node.frame.api.Caller;
import io.culver.node.frame.api.TextForms;
import io.culver.testkit.ManualClock;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which commits get a line, and what the others cost. */
class TrailCommitsTest {
    private static final Request SHARE = share(false, "lr");

    private final ManualClock clock = new ManualClock();
    private final Store store = MemoryStore.open();
    private final List<String> historyCalls = new CopyOnWriteArrayList<>();
    private final List<String> writes = new CopyOnWriteArrayList<>();
    private volatile String failing = "";
    private TestNode node;
    private LoginName ada;
    private AccountOwner owner;

    @BeforeEach
    void start(@TempDir Path data) throws IOException {
        node = new TestNode(data, Hook.before(store, () -> this::around), clock);
        ada = node.add("ada");
        owner = node.core().mail().owners().owner(node.accounts().find(ada));
    }

    @AfterEach
    void stop() {
        node.close();
    }

    private Optional<Object> around(
            String name, List<Object> arguments, Supplier<Optional<Object>> call) {
        if (name.equals(failing)) {
            throw new MailException(MailError.UNAVAILABLE, "The store is down");
        }
        if (name.startsWith("Registry") && arguments.toString().contains("access")) {
            historyCalls.add(name);
        }
        // Former passwords are remembered first, which changes no access.
        if (name.matches(".*\\.(add|append|replace|delete)")
                && !arguments.toString().contains("demands")) {
            writes.add(name + arguments);
        }
        return call.get();
    }

    private static Request share(boolean isNegative, String rights) {
        return new Request.SetAcl(
                MailboxName.INBOX,
                new AclIdentifier.Anyone(),
                isNegative,
                new RightsChange.Replace(Rights.parse(rights)));
    }

    private void commit(Request request) {
        owner.executeAll(List.of(request));
    }

    private UserScripts scripts() {
        return UserScripts.of(owner.current().annotations().values());
    }

    private void put(String name, String text) {
        commit(
                new Request.SetMetadata(
                        Optional.empty(), scripts().put(new ScriptName(name), text)));
    }

    private void activate(String text) {
        put("main", text);
        commit(
                new Request.SetMetadata(
                        Optional.empty(), scripts().activate(new ScriptName("main"))));
    }

    private String lines() {
        var show = new ShowAccessTrail(ada, Optional.empty(), Optional.empty());
        return node.node.dispatcher().run(show, Caller.OPERATOR).changes().reversed().stream()
                .map(TrailCommitsTest::line)
                .collect(Collectors.joining(", "));
    }

    private static String line(AccessTrail.Step step) {
        return TextForms.format(step.kind())
                + " "
                + step.share()
                        .map(AccessEvent.SharedRights::rights)
                        .orElse(step.detail().orElseThrow().value());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    keep;             | redirect "a@b";                                   | forward_added a@b
                    keep;             | notify :message "m" "mailto:a@b";                 | forward_added mailto:a@b
                    keep;             | include "x"; include "main";                      | forward_added x@b
                    keep;             | require "encoded-character"; include "${hex:78}"; | forward_added x@b
                    keep;             | include "${hex:78}";                              | ''
                    keep;             | if false { discard; }                             | ''
                    keep;             | if false {} else { DISCARD; }                     | discard_added main
                    keep;             | ereject "no";                                     | discard_added main
                    keep;             | redirect {{                                       | ''
                    discard;          | discard; reject "no";                             | discard_added main
                    discard;          | keep;                                             | discard_removed main
                    redirect "a@b";   | redirect "c@b";                                   | forward_removed a@b, forward_added c@b
                    redirect "${to}"; | set "to" "a@b"; redirect "${to}";                 | filter_changed main
                    keep;             | vacation "Write to Eve";                          | filter_changed main
                    vacation "Away";  | keep;                                             | filter_changed main
                    """)
    void findsWhatAScriptBeginsAndCeasesToDo(String before, String after, String expected) {
        put("x", "redirect \"x@b\";");
        activate(before);
        clock.advance(Duration.ofDays(TrailLimits.DAYS + 1));

        put("main", after);

        assertEquals(expected, lines());
    }

    @Test
    void aScriptCountsWhileItRuns() {
        put("spare", "redirect \"spare@b\";");
        activate("include :optional \"later\";");
        put("later", "redirect \"a@b\";");
        commit(new Request.SetMetadata(Optional.empty(), UserScripts.deactivate()));

        assertEquals("forward_added a@b, forward_removed a@b", lines());
    }

    @Test
    void liftingADenialGivesAccess() {
        Stream.of(SHARE, SHARE, share(true, "r"), share(true, ""), share(false, "ri"))
                .forEach(this::commit);

        assertEquals(
                "share_added lr, share_removed r, share_added r, share_removed l, share_added i",
                lines());
    }

    @Test
    void deliveriesAndOrdinaryChangesDoNotTouchTheHistory() {
        activate("redirect \"a@b\";");
        assertEquals(List.of("Registry.find", "Registry.add"), historyCalls);
        historyCalls.clear();

        Upload upload =
                node.core()
                        .mail()
                        .appends()
                        .begin(
                                owner.account(),
                                Attempt.first(new OpId(new UUID(1, 1))),
                                MailboxName.INBOX);
        upload.start(new DataSize(2), Flags.NONE, Optional.empty());
        upload.write(ByteBuffer.wrap(new byte[] {'\r', '\n'}));
        upload.commit();
        commit(
                new Request.RememberIds(
                        Map.of(SeenIds.key("a"), clock.instant().plusSeconds(90)),
                        clock.instant(),
                        false));
        commit(new Request.CreateMailbox(new MailboxName("a"), Optional.empty()));

        assertEquals(List.of(), historyCalls);
    }

    @Test
    void aCommitThatFailsHasNoLine() {
        failing = "AccountLog.append";
        assertThrows(MailException.class, () -> commit(SHARE));

        assertEquals("", lines());
    }

    @Test
    void givesNoAccessWithoutALineButTakesIt() {
        failing = "Registry.add";
        assertThrows(MailException.class, () -> commit(SHARE));
        assertEquals(0, owner.current().aclEntries());

        failing = "";
        commit(SHARE);
        failing = "Registry.replace";
        commit(share(false, ""));
        assertEquals(0, owner.current().aclEntries());
    }

    @Test
    void aRepetitionThatFailsLeavesTheEarlierLine() {
        commit(SHARE);
        commit(share(false, ""));
        failing = "AccountLog.append";
        assertThrows(MailException.class, () -> commit(SHARE));

        var show = new ShowAccessTrail(ada, Optional.empty(), Optional.empty());
        var steps = node.node.dispatcher().run(show, Caller.OPERATOR).changes();
        assertEquals(2, steps.size());
        assertTrue(steps.stream().allMatch(it -> it.repeated().isEmpty()));
    }

    @Test
    void aLineIsStoredBeforeItsChange() {
        AccountId id = owner.account();
        AccountService accounts = node.core().accounts();
        List<Runnable> changes =
                List.of(
                        () -> commit(SHARE),
                        () -> node.accounts().setPassword(ada, Secret.of("another one")),
                        () -> accounts.actingUsers().add(id),
                        () -> accounts.actingUsers().remove(id),
                        () -> accounts.secondFactors().require(id),
                        () -> accounts.secondFactors().remove(id));
        for (Runnable change : changes) {
            writes.clear();
            change.run();
            assertTrue(
                    writes.size() > 1 && writes.getFirst().contains("access"), writes.toString());
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theRoundDeletesOldLinesOnlyAtAPrimary(boolean isPrimary) {
        commit(SHARE);
        AuditTopic own = node.node.history();
        Instant end = clock.instant().plus(Duration.ofDays(TrailLimits.DAYS + 2));
        Pause pause =
                time -> {
                    clock.advance(time);
                    if (clock.instant().isAfter(end)) {
                        throw new CancellationException();
                    }
                };
        clock.advance(Duration.ofDays(TrailLimits.DAYS));

        new Rounds(Runnable::run, Peers.NONE, pause, new SimpleMeterRegistry())
                .run(new AuditTopic(own.trail(), own.rows(), () -> isPrimary).rounds().getFirst());

        assertEquals(isPrimary, storesNothing());
    }

    @Test
    void theHistoryIsErasedWithItsAccount() {
        commit(SHARE);
        assertFalse(storesNothing());

        node.accounts().deletion().deleteNow(ada);

        assertTrue(storesNothing());
    }

    private boolean storesNothing() {
        return store.accounts()
                .registry()
                .list(TrailSections.DAYS.of(owner.account()).text(), "", 1)
                .isEmpty();
    }
}
