package io.culver.standalone.http;

import static io.culver.standalone.http.MarkedAccount.DOMAIN;
import static io.culver.standalone.http.MarkedAccount.NAME;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.accounts.store.DirectorySlice;
import io.culver.accounts.store.Registry;
import io.culver.mailbox.store.CoreSections;
import io.culver.model.AccountId;
import io.culver.node.NodeCatalogue;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.standalone.erasure.Traces;
import io.culver.storage.catalogue.Section;
import io.culver.testkit.Eventually;
import io.culver.testkit.net.LmtpClient;
import io.culver.transfer.grpc.AccountMoves;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CancellationException;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;

/** Gives a store each kind of row, and notes which kinds its rotations have met. */
final class RowKinds {
    /** For {@code culver.console.notice-from}. */
    static final int NOTICE_FROM = 6;

    /** More than the figures count on demand. */
    private static final int MANY_ACCOUNTS = 201;

    private static final String REPLACED = "replaced@example.org";

    private final KeyedServer server;
    private final Set<Section> met = new HashSet<>();

    RowKinds(KeyedServer server) {
        this.server = server;
    }

    void useEachFeature(Path folder, OtherServers others) throws Exception {
        try (var pushes = new PushService()) {
            var _ = new MarkedAccount(server.api, pushes);
        }
        server.add("held@example.org");
        server.add("deleted@example.org");
        server.add(BusyAccount.NAME);
        server.api.officer("second-officer");
        Path script = Files.writeString(folder.resolve("script"), "if false { stop; }");
        for (String it :
                List.of(
                        "search rebuild " + NAME,
                        "sieve put-global before " + script,
                        "hold add order held@example.org",
                        "account alias deleted@example.org former@example.org",
                        "account delete deleted@example.org",
                        "account alias held@example.org foreign@" + DOMAIN,
                        "group address add " + MarkedAccount.GROUP + " team@" + DOMAIN,
                        "domain add suspended.example",
                        "domain suspend suspended.example",
                        "domain add removed.example",
                        "account add former@removed.example --hash=HASH",
                        "account delete former@removed.example",
                        "domain remove removed.example")) {
            server.must(it);
        }
        server.fails("hold release order", "request");
        others.useEach(server);
        interruptAnUnpack(folder.resolve("pack"));
        countManyAccounts();
        loseMail();
        deferUnknownMail();
    }

    private void deferUnknownMail() throws IOException {
        server.must("recipient start-waiting");
        try (var mta = new LmtpClient(server.api.server.lmtp().orElseThrow().address())) {
            mta.greet();
            mta.play("C: MAIL FROM:<eve@example.net>\nS: 250");
            mta.play("C: RCPT TO:<unknown@example.org>\nS: 451");
        }
        server.must("recipient waiting"); // it stores the address at once
    }

    /** The unpack has begun to replace the deleted account when its command ends. */
    private void interruptAnUnpack(Path pack) throws IOException {
        server.add(REPLACED);
        assertEquals(2, server.deliver(REPLACED, "packed"));
        server.must("account pack %s %s".formatted(REPLACED, pack));
        server.must("account delete " + REPLACED);
        LongConsumer interrupt =
                messages -> {
                    if (messages > 0) {
                        Eventually.eventually(() -> has("replaced-XYZ"));
                        throw new CancellationException();
                    }
                };
        try (AdministrationClient client = AdministrationClient.open(server.data)) {
            var moves = new AccountMoves(client);
            var terms = new AccountMoves.Terms(true, false, true);
            var later = AccountMoves.Later.of(false, false);
            assertThrows(
                    CancellationException.class,
                    () ->
                            moves.unpack(
                                    () -> Files.newInputStream(pack),
                                    "pack",
                                    terms,
                                    later,
                                    interrupt));
        }
    }

    /** The counts of the slices stay when the accounts have gone. */
    private void countManyAccounts() {
        ServedApi api = server.api;
        String token = api.administrator("counter", false, false);
        List<String> names =
                IntStream.range(0, MANY_ACCOUNTS).mapToObj(it -> it + "@many.example").toList();
        names.forEach(
                it -> api.call(token, "account add", "account", it, "hash", ServedApi.HASH).ok());
        server.runRound("account-totals");
        for (String name : names) {
            AccountId id = server.idOf(name);
            api.call(token, "account delete", "account", name, "now", true).ok();
            server.purge(id);
        }
    }

    private void loseMail() throws IOException {
        String name = "careless@example.org";
        server.add(name);
        for (int i = 0; i < NOTICE_FROM; i++) {
            assertEquals(2, server.deliver(name, "lost"));
        }
        new JmapUser(server.api, name, "")
                .imap("SELECT INBOX", "STORE 1:* +FLAGS (\\Deleted)", "CLOSE");
        server.advance(Duration.ofMinutes(2)); // the loss has ended
        Eventually.eventually(() -> has("notice-XYZ"));
    }

    /** The rows that last only for days still serve their commands, without the first key. */
    void checkAfterFirstRotation(Path folder) {
        String waiting = server.must("recipient waiting");
        assertTrue(waiting.contains("unknown@example.org"), waiting);
        server.must("recipient stop-waiting");
        String matter = server.must("hold show order");
        assertTrue(matter.contains("request"), matter);
        String unpacked = server.must("account unpack --replace " + folder.resolve("pack"));
        assertFalse(unpacked.contains("not read"), unpacked);
        assertEquals(List.of("packed"), server.words(REPLACED));
    }

    /** Leaves an export, an administrator's upload and a user's upload, and returns their check. */
    Runnable leaveFiles(String user, int month) {
        ServedApi before = server.api;
        String token = before.administrator("operator" + month, false, false);
        JsonNode task = before.awaited(token, before.call(token, "export", "account", user)).ok();
        String export = task.requiredAt("/result/file").asString();
        String text = "A file of month " + month;
        HttpRequest.Builder upload =
                before.request(token, "/api/v1/file/upload?name=own")
                        .POST(HttpRequest.BodyPublishers.ofString(text));
        String own = before.send(upload).ok().required("file").asString();
        String account =
                new JmapUser(before, user, "")
                        .session()
                        .path("primaryAccounts")
                        .iterator()
                        .next()
                        .asString();
        String blob = new JmapUser(before, user, account).upload(text);
        return () -> {
            ServedApi api = server.api;
            assertEquals(
                    "done",
                    api.call(token, "task show", "task", task.required("task").asLong())
                            .ok()
                            .path("state")
                            .asString());
            HttpResponse<String> zip =
                    api.send(
                            api.request(token, "/api/v1/file/download?file=" + export),
                            HttpResponse.BodyHandlers.ofString());
            assertTrue(zip.statusCode() == 200 && zip.body().startsWith("PK"), zip::toString);
            assertEquals(
                    text, api.send(api.request(token, "/api/v1/file/download?file=" + own)).body());
            assertEquals(text, api.send(new JmapUser(api, user, account).download(blob)).body());
        };
    }

    private void scan(Consumer<Registry.Row> visitor) {
        server.registry()
                .forEach(DirectorySlice.ALL.getFirst(), DirectorySlice.ALL.getLast(), visitor);
    }

    void noteKinds() {
        scan(it -> met.add(NodeCatalogue.ALL.require(it.section())));
    }

    /** Whether the store has a row of this kind now. */
    boolean has(String form) {
        Set<String> forms = new HashSet<>();
        scan(it -> forms.add(NodeCatalogue.ALL.require(it.section()).form()));
        return forms.contains(form);
    }

    /** A scan shows the hidden rows under their plain names, so this searches a backup's files. */
    void noteHiddenRows(Path backup) throws IOException {
        String beginning = CoreSections.HIDDEN.at("").text();
        if (!met.contains(CoreSections.HIDDEN)
                && new Traces().words(beginning).inFiles(backup).missing().isEmpty()) {
            met.add(CoreSections.HIDDEN);
        }
    }

    /** The kinds of the catalogue that no rotation has met. */
    Set<String> unmet() {
        return NodeCatalogue.ALL.sections().stream()
                .filter(it -> !met.contains(it))
                .map(Section::form)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** A row that no key opens is returned as ciphertext, which begins with C0, C1 or C2. */
    void requireReadable() {
        scan(row -> {
            if (NodeCatalogue.ALL.require(row.section()).encryption() != Section.Key.NONE
                    && row.value().size() > 0) {
                boolean isCiphertext = (row.value().shared()[0] & 0xFC) == 0xC0;
                assertFalse(
                        isCiphertext || row.value().equals(Registry.LOCKED),
                        row.section() + " " + row.name());
            }
        });
    }
}
