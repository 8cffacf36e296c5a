package io.culver.standalone.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.culver.model.AnnotationName;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.proof.NewSeeds;
import io.culver.testkit.proof.Proof;
import io.micrometer.core.instrument.Counter;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;

/**
 * IMAP and JMAP change an account at random. A client that catches up from any earlier state equals
 * a fresh read.
 */
class JmapSyncTest extends JmapFixture {
    private static final List<String> MAILBOXES =
            List.of("INBOX", "INBOX", "Trash", "Archive", "a", "a/b", "c");

    static LongStream seeds() {
        return LongStream.rangeClosed(1, Long.getLong("jmap.seeds", 1));
    }

    @Test
    @Proof
    void ownerAndGuestCatchUpWithANewSeed() {
        NewSeeds.run(1, this::ownerAndGuestCatchUpFromAnyState, List::of);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void ownerAndGuestCatchUpFromAnyState(long seed) {
        var random = new SplittableRandom(seed);
        JmapUser guest = JmapUser.add(api, root).in(ada);
        ada.imap("CREATE a/b", "SETACL INBOX " + guest.name() + " lrs");
        guest.session();
        Map<JmapUser, List<JmapCache>> past = new HashMap<>();
        try (ImapClient imap = api.imap(ada.name())) {
            for (int round = 0; round < 20; round++) {
                for (int i = 0; i < 6; i++) {
                    change(imap, random, guest);
                }
                changeByJmap(random);
                for (JmapUser user : List.of(ada, guest)) {
                    JmapCache now = JmapCache.read(user);
                    now.assertCounts();
                    List<JmapCache> earlier = past.computeIfAbsent(user, _ -> new ArrayList<>());
                    earlier.add(now);
                    assertEquals(
                            now,
                            pick(random, earlier).caughtUp(user, random.nextInt(2, 20)),
                            "round " + round);
                }
            }
            assertInboxAsInImap(imap);
        }
    }

    /** RFC 8621 §1.6, §4.1.1 */
    private void assertInboxAsInImap(ImapClient imap) {
        imap.command("EXAMINE INBOX").orThrow();
        assertEquals(
                imap.command("UID FETCH 1:* (FLAGS EMAILID)").orThrow().untagged().stream()
                        .map(Object::toString)
                        .filter(it -> !it.contains("Deleted"))
                        .map(it -> it.replaceFirst("(?s).*EMAILID \\((\\w+)\\).*", "$1"))
                        .collect(Collectors.toSet()),
                Set.copyOf(
                        JmapUser.texts(
                                ada.call(
                                                "Email/query",
                                                "filter: {inMailbox: "
                                                        + ada.mailbox("INBOX").path("id")
                                                        + "}")
                                        .path("ids"))));
    }

    private static <T> T pick(RandomGenerator random, List<T> values) {
        return values.get(random.nextInt(values.size()));
    }

    private void changeByJmap(RandomGenerator random) {
        List<String> mailboxes = JmapUser.texts(ada.call("Mailbox/query", "").path("ids"));
        String id = "M" + random.nextInt(1, 12);
        JsonNode wanted =
                JmapUser.json(
                        "{id: '%s', mailboxIds: {%s: true, %s: true}, keywords: {%s}}"
                                .formatted(
                                        id,
                                        pick(random, mailboxes),
                                        pick(random, mailboxes),
                                        pick(
                                                random,
                                                List.of(
                                                        "",
                                                        "$seen: true",
                                                        "a: true, $draft: true"))));
        if (JmapUser.refusal(ada.call("Email/set", "update: {" + id + ": " + wanted + "}"))
                .isEmpty()) {
            assertEquals(wanted, ada.email(id, "properties: ['mailboxIds', 'keywords']"));
        } else {
            assertEquals(
                    "",
                    ada.update(
                            "Mailbox", pick(random, mailboxes), "sortOrder: " + random.nextInt(3)));
        }
    }

    private void changeAsGuest(
            JmapUser guest, RandomGenerator random, String mailbox, String store) {
        String command = pick(random, List.of("SUBSCRIBE", "SUBSCRIBE", "UNSUBSCRIBE"));
        String shared = " \"Other Users/" + ada.name() + "/";
        guest.imap(
                command + shared + mailbox + "\"",
                "SELECT" + shared + "INBOX\"",
                "UID STORE " + store + "FLAGS \\Seen");
    }

    /** Some are refused, such as for a mailbox that was deleted. */
    private void change(ImapClient imap, RandomGenerator random, JmapUser guest) {
        String mailbox = pick(random, MAILBOXES);
        String other = pick(random, MAILBOXES.subList(2, MAILBOXES.size()));
        String uids = random.nextInt(1, 12) + ":" + random.nextInt(1, 12);
        String sign = pick(random, List.of(" +", " -"));
        switch (random.nextInt(10)) {
            case 0, 1, 2 ->
                    imap.append(
                            mailbox,
                            ("References: <" + random.nextInt(8) + "@x>\r\n\r\n")
                                    .getBytes(StandardCharsets.US_ASCII));
            case 3 ->
                    imap.command(
                            pick(
                                    random,
                                    List.of(
                                            "CREATE " + other,
                                            "DELETE " + other,
                                            "RENAME " + other + " " + mailbox,
                                            "RENAME a c",
                                            "SUBSCRIBE " + other,
                                            "SETMETADATA INBOX ("
                                                    + AnnotationName.SHARED_SEEN.value()
                                                    + " \""
                                                    + random.nextBoolean()
                                                    + "\")")));
            case 4 ->
                    imap.command(
                            "SETACL "
                                    + other
                                    + " "
                                    + guest.name()
                                    + pick(random, List.of(" lr", " lr", " l", " \"\"")));
            case 5 -> changeAsGuest(guest, random, mailbox, uids + sign);
            default -> {
                if (imap.command("SELECT " + mailbox).isOk()) {
                    String store =
                            "UID STORE "
                                    + uids
                                    + sign
                                    + "FLAGS "
                                    + pick(random, List.of("\\Seen", "\\Draft", "\\Deleted", "a"));
                    imap.command(
                            pick(
                                    random,
                                    List.of(
                                            store,
                                            store,
                                            store,
                                            "EXPUNGE",
                                            "UID COPY " + uids + " " + other,
                                            "UID MOVE " + uids + " " + pick(random, MAILBOXES))));
                    imap.command("UNSELECT").orThrow();
                }
            }
        }
    }

    /** RFC 8620 §5.2 */
    @Test
    void aStateOutlastsARestartButNotANewLife(@TempDir Path data) throws IOException {
        JmapUser user;
        JmapCache before;
        String token;
        try (ServedApi first = JmapUser.serve(data, "embedded")) {
            token = first.administrator("root", false, false);
            user = JmapUser.add(first, token);
            user.append("INBOX", "Subject: a\n\n");
            before = JmapCache.read(user);
            user.imap("SELECT INBOX", "MOVE 1 Trash");
        }
        try (ServedApi second = JmapUser.serve(data, "embedded")) {
            user = new JmapUser(second, user.name(), user.account());
            assertEquals(JmapCache.read(user), before.caughtUp(user, 1));
            String state = user.state();
            second.awaited(token, second.call(token, "account resync", "account", user.name()))
                    .ok();
            assertEquals(
                    "cannotCalculateChanges",
                    user.error("Email/changes", "sinceState: '" + state + "'"));
        }
    }

    /** RFC 8620 §5.6 */
    @Test
    void reportsAChangeThatWasTakenBackAndKeepsToMaxChanges() {
        String id = ada.append("INBOX", "Subject: a\n\n");
        String before = ada.state();
        ada.imap("SELECT INBOX", "STORE 1 +FLAGS a", "STORE 1 -FLAGS a");
        assertEquals(
                id,
                ada.call("Email/changes", "sinceState: '" + before + "'")
                        .at("/updated/0")
                        .asString());
        assertEquals(
                "tooManyChanges",
                ada.error(
                        "Email/queryChanges", "sinceQueryState: '" + before + "', maxChanges: 1"));
    }

    @Test
    void aResyncWithNothingNewReadsOneHeadAndLoadsNothing(@TempDir Path data) throws IOException {
        JmapUser user;
        String state;
        try (ServedApi first = JmapUser.serve(data, "embedded")) {
            user = JmapUser.add(first, first.administrator("root", false, false));
            state = user.state();
        }
        try (ServedApi second = JmapUser.serve(data, "embedded")) {
            user = new JmapUser(second, user.name(), user.account());
            user.session();
            Counter reads = second.server.meters().get("culver_owner_head_reads_total").counter();
            double before = reads.count();
            String calls =
                    "['Mailbox/changes', {@, sinceState: $}, 'a'], ['Email/changes', {@, sinceState: $}, 'b'], ['Email/queryChanges', {@, sinceQueryState: $}, 'c'],"
                            + " ['Mailbox/get', {@, ids: []}, 'd'], ['Thread/get', {@, ids: []}, 'e'], ['Email/get', {@, ids: []}, 'f']";
            assertNull(
                    user.calls(
                                    calls.replace("@", "accountId: '" + user.account() + "'")
                                            .replace("$", "'" + state + "'"))
                            .findValue("type"));
            assertEquals(before + 1, reads.count());
            assertEquals(
                    0, second.server.meters().get("culver_owner_load_seconds").timer().count());
        }
    }
}
