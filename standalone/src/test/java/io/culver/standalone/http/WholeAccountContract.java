package io.culver.standalone.http;

import static io.culver.standalone.http.MarkedAccount.DOMAIN;
import static io.culver.standalone.http.MarkedAccount.NAME;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.accounts.store.AccountDirectory;
import io.culver.mailbox.MailboxService;
import io.culver.mailbox.owner.Pause;
import io.culver.mailbox.round.Pass;
import io.culver.mailbox.round.Round;
import io.culver.mailbox.search.IndexCopies;
import io.culver.model.AccountId;
import io.culver.node.MailboxNode;
import io.culver.node.NodeCatalogue;
import io.culver.standalone.Culver;
import io.culver.standalone.console.LateClock;
import io.culver.standalone.erasure.ScannedRows;
import io.culver.standalone.erasure.Traces;
import io.culver.storage.catalogue.Fate;
import io.culver.storage.catalogue.Section;
import io.culver.testkit.Eventually;
import io.culver.testkit.bucket.FakeS3;
import io.culver.testkit.net.ReservedPort;
import io.culver.testkit.net.SmtpSink;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** By marker words: an account moves whole, and is then erased whole at both places. */
@Timeout(600)
abstract class WholeAccountContract {
    /**
     * These need version 0.4, encryption, a restore, a legal hold, a standby, another server or a
     * large loss. {@code DeclaredRowsTest} erases them.
     */
    private static final Set<String> UNUSED =
            Set.of(
                    "access-XYZ",
                    "data-key-XYZ", // EncryptionContract erases it
                    "moved-XYZ",
                    "intents/SLICE", // only while an operation runs
                    "arriving-XYZ",
                    "replaced-XYZ",
                    "journal-former-XYZ", // only of deleted accounts
                    "journal-left-XYZ",
                    "unconfirmed-groups HASH",
                    "journal-ldap-XYZ",
                    "journal-oidc-XYZ",
                    "journal-deleted-XYZ",
                    "hold-XYZ",
                    "lingering-hold-XYZ",
                    "restored-XYZ",
                    "notice-XYZ",
                    "site-used-XYZ",
                    "site-rescued-XYZ",
                    "site-changed ACCOUNT",
                    "tasks-of ACCOUNT",
                    "import-source",
                    "import-source/HASH");

    /** The longest time on the page <i>Erasing a person</i>. */
    private static final Duration STATED_TIME = Duration.ofDays(92);

    @TempDir Path folder;
    private final LateClock clock = new LateClock();
    private final int relayPort = ReservedPort.next();

    abstract Map<String, Object> storeSettings(String site);

    abstract Traces inRows(Traces traces, String site) throws IOException;

    @Test
    void movesWholeAndIsErasedWhole() throws Exception {
        AccountId id;
        try (var pushes = new PushService();
                var _ = new SmtpSink(relayPort, "SIZE 1000000");
                var bucket = new FakeS3();
                ServedApi source = serve("source", bucket.settings("culver.objects"));
                ServedApi target = serve("target", Map.of())) {
            var _ = new MarkedAccount(source, pushes);
            id = ScannedRows.of(source.server).record(NAME).entry().account();
            run("source", "objects move");
            run("source", "search rebuild " + NAME);
            assertEverythingIsFound(source, id, bucket);

            assertMovesWhole(source, target, id);

            erase(source, "source", id);
            erase(target, "target", id);
            Eventually.eventually(() -> markers(id).inBucket(bucket).places().isEmpty());
            clock.lag(STATED_TIME.negated());
            letExpire(source, clock);
            letExpire(target, clock);
        }
        for (String site : List.of("source", "target")) {
            assertEquals(
                    Map.of(),
                    inRows(markers(id), site).inFiles(folder.resolve(site)).places(),
                    site);
        }
    }

    private ServedApi serve(String site, Map<String, ?> bucket) throws IOException {
        Map<String, Object> settings = new HashMap<>(storeSettings(site));
        settings.putAll(bucket);
        settings.putAll(features(relayPort));
        return JmapUser.serve(folder.resolve(site), settings, clock);
    }

    /** The settings that {@link MarkedAccount} needs, and a bucket that waits for nothing. */
    static Map<String, Object> features(int relayPort) {
        Map<String, Object> settings = new HashMap<>();
        Stream.of(
                        "lmtp.enabled=true",
                        "lmtp.port=0",
                        "lmtp.relay=127.0.0.1:" + relayPort,
                        "http.private-targets=127.0.0.1,::1",
                        "console.address=https://mail.example.org",
                        "search.copies=always",
                        "search.copy-messages=1",
                        "objects.after=0s",
                        "objects.settle=0s",
                        "objects.keep=0s",
                        "objects.audit=0s",
                        "objects.round=1s")
                .map(it -> it.split("=", 2))
                .forEach(it -> settings.put("culver." + it[0], it[1]));
        return settings;
    }

    private static Traces markers(AccountId id) {
        return new Traces().words(MarkedAccount.CARRIED).words(MarkedAccount.LEFT).id(id.value());
    }

    private void assertEverythingIsFound(ServedApi source, AccountId id, FakeS3 bucket)
            throws IOException {
        ScannedRows rows = ScannedRows.of(source.server);
        Set<Section> used = rows.usedBy(id);
        assertEquals(
                UNUSED,
                NodeCatalogue.ALL.sections().stream()
                        .filter(it ->
                                it.fate().holder() == Fate.Holder.ACCOUNT && !used.contains(it))
                        .map(Section::form)
                        .collect(Collectors.toSet()),
                "MarkedAccount must use each feature that stores rows of an account");
        IndexCopies copies = rows.core().mail().indexCopies();
        Eventually.eventually(() -> copies.find(id).copy().isPresent());
        assertEquals(List.of(), inRows(markers(id), "source").missing());
        assertEquals(
                List.of(),
                new Traces().words(MarkedAccount.word("body")).inCopy(copies, id).missing());
        assertEquals(List.of(), new Traces().id(id.value()).inBucket(bucket).missing());
    }

    private void assertMovesWhole(ServedApi source, ServedApi target, AccountId id)
            throws IOException {
        String output = run("source", "account move " + NAME + " --to=" + folder.resolve("target"));

        ScannedRows before = ScannedRows.of(source.server);
        ScannedRows after = ScannedRows.of(target.server);
        Predicate<Fate> isCarried = it -> it.pack() == Fate.Pack.CARRIED;
        assertEquals(before.with(id, isCarried), after.with(id, isCarried));
        assertEquals(before.record(NAME), after.record(NAME));
        for (Section section : before.usedBy(id)) {
            assertEquals(
                    section.fate().pack() == Fate.Pack.DROPPED,
                    output.contains("dropped: " + section.content()),
                    section + " in " + output);
        }
        assertTrue(output.contains("the group " + MarkedAccount.GROUP), output);
        assertEquals(
                List.of(), inRows(new Traces().words(MarkedAccount.CARRIED), "target").missing());
        assertTrue(run("target", "account find " + MarkedAccount.word("person")).contains(NAME));
        run("target", "account verify --content " + NAME);
    }

    /** The commands of the page, and what the next round of sweeping does. */
    private void erase(ServedApi api, String site, AccountId id) {
        run(site, "account delete --now " + NAME);
        run(site, "domain remove " + DOMAIN);
        MailboxService core = api.server.node().orElseThrow().core();
        AccountDirectory directory = core.accounts().store().directory();
        Eventually.eventually(() -> {
            directory.findDeletion(id).ifPresent(it -> core.removal().remove(it, () -> {}));
            return directory.findDeletion(id).isEmpty();
        });
        Eventually.eventually(() -> Files.notExists(folder.resolve(site + "/search/" + id)));
    }

    /** Takes one pass of each round that would have run meanwhile. */
    static void letExpire(ServedApi api, Clock clock) {
        MailboxNode node = api.server.node().orElseThrow();
        for (Round round : node.rounds()) {
            if (round.period().compareTo(Duration.ofMinutes(5)) >= 0
                    || round.name().equals("intents")) {
                runOnce(node, round);
            }
        }
        node.core().accounts().grants().deleteOldRecords();
        node.core()
                .mail()
                .store()
                .disk()
                .scrub()
                .ifPresent(it -> assertTrue(it.runIfDue(clock.instant().plus(Duration.ofDays(7)))));
    }

    static void runOnce(MailboxNode node, Round round) {
        var hasRun = new AtomicBoolean();
        Consumer<Pass> once =
                pass -> {
                    try {
                        round.work().accept(pass);
                    } finally {
                        hasRun.set(true);
                    }
                };
        Pause endsAfterwards =
                _ -> {
                    if (hasRun.get()) {
                        throw new CancellationException();
                    }
                };
        node.core()
                .node()
                .rounds()
                .run(Round.every(round.period(), round.name(), once).waitingBy(endsAfterwards));
    }

    /** Returns what the command has printed. */
    private String run(String site, String command) {
        return run(folder.resolve(site), command);
    }

    static String run(Path data, String command) {
        return run(0, data, command);
    }

    static String run(int exit, Path data, String command) {
        String[] words = (command + " --data=" + data).split(" ", -1);
        var output = new StringWriter();
        var writer = new PrintWriter(output, true);
        assertEquals(
                exit,
                Culver.commandLine(words).setOut(writer).setErr(writer).execute(words),
                () -> command + ": " + output);
        return output.toString();
    }
}
