package io.culver.standalone.operator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.accounts.AccountService;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.node.MailboxNode;
import io.culver.node.feature.standby.ConfirmSite;
import io.culver.node.feature.standby.RestoreSite;
import io.culver.node.feature.standby.RestoreWalk;
import io.culver.node.frame.api.Caller;
import io.culver.node.frame.api.Continuation;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.RecordJson;
import io.culver.standalone.server.LookupClient;
import io.culver.testkit.Eventually;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.net.LmtpClient;
import io.culver.testkit.net.ReservedPort;
import io.culver.testkit.proof.Proof;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The steps of the page "When a site is lost", on whole servers with buckets. */
@Tag("slow")
class LostSiteTest {
    private static final String ADA = "ada@example.org";
    private static final String BOB = "bob@example.org";
    private static final String DUE = "a rescue is due";

    @TempDir private Path folder;
    private final Desk.AheadClock clock = new Desk.AheadClock();
    private final List<Site> sites = new ArrayList<>();
    private Site south;
    private Site north;

    private Site open() throws IOException {
        sites.add(
                new Site(folder.resolve("site" + sites.size()), clock, keys(ReservedPort.next())));
        return sites.getLast();
    }

    private static String[] keys(int port) {
        return new String[] {
            "site.port=" + port,
            "http.enabled=true",
            "http.port=0",
            "lookup.enabled=true",
            "lookup.port=0"
        };
    }

    @BeforeEach
    void start() throws IOException {
        south = open();
        north = open();
        south.must("account add " + ADA + " --password=PASSWORD");
        deliver(south, ADA, "one");
        north.must(south.invite());
    }

    @AfterEach
    void stop() {
        sites.reversed().forEach(Site::close);
    }

    private static int portOf(Site site) {
        return site.server().site().orElseThrow().getPort();
    }

    private static MailboxNode nodeOf(Site site) {
        return site.server().node().orElseThrow();
    }

    /** Without a port, it serves users, and no site reaches it. */
    private static void cutOff(Site site) throws IOException {
        site.awaitStandby();
        site.restart("site.port=");
    }

    private static void deliver(Site site, String name, String word) throws IOException {
        try (var mta = new LmtpClient(site.lmtp())) {
            mta.greet();
            assertHas(mta.deliver(name, Site.message(word)), "250");
        }
    }

    private static List<String> words(Site site, String name) {
        try (ImapClient client = site.logIn(name)) {
            client.command("SELECT INBOX").orThrow();
            return Inspection.words(client).values().stream().sorted().toList();
        }
    }

    private static void assertHas(String text, String part) {
        assertTrue(text.contains(part), text);
    }

    private static void assertRefused(Site site, String command, String reason) {
        Site.Ended ended = site.run(command);
        assertEquals(1, ended.exit(), ended::output);
        assertHas(ended.output(), reason);
    }

    private static void assertUnknownNamesGet(Site site, int code, String lookup)
            throws IOException {
        try (var mta = new LmtpClient(site.lmtp());
                var postfix = new LookupClient(site.server().lookup().orElseThrow())) {
            mta.greet();
            mta.play(
                    "C: MAIL FROM:<eve@example.com>\nS: 250\nC: RCPT TO:<who@example.org>\nS: "
                            + code);
            mta.play("C: RCPT TO:<" + ADA + ">\nS: 250");
            assertHas(postfix.find("recipients", "who@example.org"), lookup);
            // Postfix asks these two about foreign addresses, too.
            assertEquals("NOTFOUND ", postfix.find("senders", "eve@example.com"));
            assertEquals("action=DUNNO", postfix.policy("eve@example.com", "1"));
        }
    }

    private static String tokenIn(String output) {
        return List.of(output.split("\\s+", -1)).getLast();
    }

    private static Caller caller(Site site, String token) {
        return nodeOf(site).access().callers().byToken(token);
    }

    private static HttpResponse<String> attention(Site site, String name)
            throws IOException, InterruptedException {
        URI console =
                URI.create("http://127.0.0.1:" + site.server().http().orElseThrow().getPort());
        try (HttpClient browser = HttpClient.newHttpClient()) {
            HttpRequest login =
                    HttpRequest.newBuilder(
                                    console.resolve(
                                            "/login?name="
                                                    + name
                                                    + "&password="
                                                    + Site.PASSWORD.replace(" ", "%20")))
                            .header("Sec-Fetch-Site", "same-origin")
                            .POST(HttpRequest.BodyPublishers.noBody())
                            .build();
            String cookies =
                    browser
                            .send(login, HttpResponse.BodyHandlers.discarding())
                            .headers()
                            .allValues("Set-Cookie")
                            .stream()
                            .map(it -> it.split(";", 2)[0])
                            .collect(Collectors.joining("; "));
            return browser.send(
                    HttpRequest.newBuilder(console.resolve("/attention"))
                            .header("Cookie", cookies)
                            .build(),
                    HttpResponse.BodyHandlers.ofString());
        }
    }

    @Test
    @Proof
    void rescuesTwoLostSitesWhoseAddressHasMovedOn() throws Exception {
        int moving = portOf(south);
        south.must("administrator add " + ADA);
        south.must("receiver add panel --kind=account");
        cutOff(south);
        deliver(south, ADA, "south");
        south.must("account add " + BOB + " --password=PASSWORD");
        deliver(south, BOB, "his");
        south.must("objects move");
        assertHas(south.must("event directory panel"), BOB);

        assertHas(north.must("site promote --force"), DUE);
        assertUnknownNamesGet(north, 451, "TEMP");
        assertHas(attention(north, ADA).body(), "A rescue is due");
        north.must("account add cy --none");
        assertHas(north.must("event directory panel --since=1"), "\"cy\"");
        north.restart(keys(moving));
        assertRefused(north, "site rescue", "--from");

        Site west = open();
        west.must(north.invite());
        cutOff(north);
        deliver(north, ADA, "north");
        west.must("site promote --force");
        west.restart(keys(moving));
        Eventually.eventually(
                () -> west.meters().get("culver_site_rescues_due").gauge().value() == 2);

        for (Site old : List.of(south, north)) {
            assertUnknownNamesGet(west, 451, "TEMP");
            old.restart(keys(ReservedPort.next()));
            west.must("site rescue --from 127.0.0.1:" + portOf(old) + " --preview");
            assertHas(old.must("site status"), "role: fenced");
            assertRefused(old, "site promote --force", "has just called");
            west.must("site rescue");
            assertHas(old.must("site status"), "role: rescued");
        }
        assertEquals(List.of(), west.status().rescuesDue());
        assertUnknownNamesGet(west, 550, "NOTFOUND");

        south.must(west.invite());
        SiteSwitch.hand(west, south);
        assertEquals(List.of("north", "one", "south"), words(south, ADA));
        assertEquals(List.of("his"), words(south, BOB));
        assertEquals(List.of(), south.status().rescuesDue());
        south.must("account verify --all --content");
    }

    @Test
    void aReceiverThatWasShippedLastGetsTheFirstEvent() {
        south.awaitStandby();
        south.must("receiver add panel --kind=account");
        south.awaitStandby();
        south.must("site remove other");
        north.must("site promote --force");
        north.must("account add cy --none");

        assertHas(north.must("event directory panel"), "\"cy\"");
    }

    @Test
    void rescuesByInvitationASiteThatHasRemovedItsStandby() throws IOException {
        south.awaitStandby();
        south.must("site remove other");
        deliver(south, ADA, "two");
        north.must("site promote --force");
        assertRefused(north, "site rescue", "--invitation");
        assertRefused(
                north, north.invite().replace("follow", "rescue --from"), "not of another site");
        north.must(south.invite().replace("follow", "rescue --from"));
        assertEquals(List.of("one", "two"), words(north, ADA));
        assertEquals(List.of(), north.status().rescuesDue());
    }

    private static boolean bobActsForAda(Site site) {
        byte[] plain = (ADA + "\0" + BOB + "\0" + Site.PASSWORD).getBytes(StandardCharsets.UTF_8);
        try (ImapClient client = site.connect()) {
            return client.command("AUTHENTICATE PLAIN " + Base64.getEncoder().encodeToString(plain))
                    .status()
                    .contains("OK");
        }
    }

    @Test
    void nothingOfAnIntruderWorksUntilItIsConfirmed() throws Exception {
        try (var receiver = new Ledger()) {
            south.must("administrator add root");
            Instant before = south.awaitPass().complete().orElseThrow();
            south.must("account add " + BOB + " --password=PASSWORD");
            String intruder = tokenIn(south.must("administrator add " + BOB));
            south.must("account acts-for-others " + BOB + " on");
            south.must(
                    "sieve put-global before "
                            + Files.writeString(folder.resolve("script"), "discard;"));
            south.must("account delete --now " + ADA);
            south.must("receiver add hook --address=" + receiver.address());
            south.awaitStandby();

            north.must("site pause");
            assertHas(north.must("site promote --force --resync"), "suspended until");
            assertHas(north.must("site give-up --all"), "is given up");
            assertRefused(north, "site rescue", "no link to a site whose rescue is due");
            assertHas(
                    assertThrows(MailException.class, () -> caller(north, intruder)).toString(),
                    "suspended");
            assertEquals(403, attention(north, BOB).statusCode());
            String restored = north.must("site restore --at " + before);
            assertHas(restored, "1 accounts undeleted");
            assertHas(restored, "can read all mail: " + BOB);
            assertUnknownNamesGet(north, 550, "NOTFOUND");
            assertFalse(bobActsForAda(north));
            deliver(north, ADA, "two");
            assertRefused(north, "receiver test hook", "suspended");
            assertEquals(0, receiver.events());

            north.must("receiver renew hook");
            north.must("receiver test hook");
            north.must("administrator add " + ADA);
            assertHas(attention(north, ADA).body(), "are suspended");
            assertHas(north.must("administrator list"), ", suspended");
            Caller root = caller(north, tokenIn(north.must("administrator renew root")));
            assertDenied(new ConfirmSite(), root);
            north.must("site confirm");
            assertTrue(caller(north, intruder).isAdministrator());
            assertTrue(bobActsForAda(north));
            deliver(north, ADA, "discarded");
            assertEquals(List.of("one", "two"), words(north, ADA));
            onlyTheOperatorDeletesForGoodForAWeek(root);
        }
    }

    private void assertDenied(Operation<?, ?> operation, Caller caller) {
        MailException refusal =
                assertThrows(
                        MailException.class,
                        () -> nodeOf(north).dispatcher().run(operation, caller));
        assertEquals(MailError.PERMISSION_DENIED, refusal.error(), refusal::toString);
    }

    private Operation<?, ?> operation(String name, String arguments) {
        return RecordJson.readArguments(
                nodeOf(north).dispatcher().named(name).orElseThrow(),
                "{" + arguments.replace('\'', '"') + "}");
    }

    private void onlyTheOperatorDeletesForGoodForAWeek(Caller root) {
        String ada = "'account':'" + ADA + "'";
        Operation<?, ?> delete = operation("account delete", ada + ",'now':true");
        assertDenied(delete, root);
        assertDenied(operation("account retention", ada + ",'period':'0d','now':true"), root);
        assertDenied(operation("site erase", ada), root);
        assertDenied(
                operation("account unpack", "'replace':true,'file':'" + "0".repeat(64) + "'"),
                root);
        assertDenied(
                operation(
                        "import",
                        ada
                                + ",'keepUids':true,'user':'a','password':'b','from':'imaps://127.0.0.1:"
                                + south.imap().getPort()
                                + "'"),
                root);
        north.must("account delete --now " + BOB);
        clock.advance(Duration.ofDays(7));
        nodeOf(north).dispatcher().run(delete, root);
    }

    /** A task whose node stops at its first resume point among the restored accounts. */
    private static final class Interrupted implements Continuation {
        private Optional<Record> point = Optional.empty();

        @Override
        public void keep(Record next) {
            point = Optional.of(next);
            if (next instanceof RestoreWalk.Point it && it.sums().accounts() > 0) {
                throw new CancellationException();
            }
        }

        @Override
        public <P extends Record> Optional<P> kept(Class<P> type) {
            return point.map(it -> RecordJson.readResult(type, RecordJson.write(it)));
        }
    }

    @Test
    void aRestoreResumesAndNamesWhatItCouldNotDo() {
        AccountService service = nodeOf(south).core().accounts();
        List<LoginName> names =
                IntStream.range(0, 110).mapToObj(it -> new LoginName("user" + it)).toList();
        names.forEach(it -> service.actingUsers().add(service.accounts().findOrAdd(it).account()));
        Instant before = clock.instant();
        clock.advance(Duration.ofSeconds(1));
        names.subList(0, 3).forEach(service.accounts().deletion()::delete);
        south.must("account add user0 --none");
        var task = new Interrupted();
        List<Long> reported = new ArrayList<>();
        Supplier<RestoreSite.Progress> attempt =
                () ->
                        nodeOf(south)
                                .dispatcher()
                                .run(
                                        new RestoreSite(before, false),
                                        Caller.OPERATOR,
                                        task,
                                        it -> reported.add(it.accounts()));
        assertThrows(CancellationException.class, attempt::get);
        reported.clear();
        RestoreSite.Progress result = attempt.get();
        assertTrue(reported.getFirst() >= 99, reported::toString);
        assertEquals(
                List.of(111L, 2L, 1L, 109L),
                List.of(result.accounts(), result.undeleted(), result.failed(), result.acting()));
        assertEquals(50, result.firstActing().size());
        assertRefused(south, "site restore --at " + before, "1 accounts are not restored: user0");
    }
}
