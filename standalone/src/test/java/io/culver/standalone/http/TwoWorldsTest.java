package io.culver.standalone.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.imap.Response;
import io.culver.testkit.imap.ResponseLine;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Two accounts differ only in what is hidden from their guests, who send the same random commands.
 * The responses must be equal.
 *
 * <p>Both worlds have equally many hidden changes, and no hidden mailbox where the guest may
 * create, rename or delete one. "Known limitations" says what a guest can learn otherwise.
 */
class TwoWorldsTest extends JmapFixture {
    private static final List<String> WORDS =
            List.of("dismissal", "dismissals", "merger", "xylophone");
    private static final List<String> FOLDERS =
            List.of(
                    "Team",
                    "Team",
                    "Team",
                    "Work",
                    "Work/Sub",
                    "Drop",
                    "Team/Pay0",
                    "Team/Pay1",
                    "Private0",
                    "Private1",
                    "INBOX");
    private static final int COMMANDS = 250;
    private static final Pattern ID = Pattern.compile("\\b[FMT][0-9a-f]{8,}");

    private static final List<String> IMAP =
            List.of(
                    "SELECT @F",
                    "SELECT @T",
                    "SELECT @T (CONDSTORE)",
                    "EXAMINE @F",
                    "STATUS @F (MESSAGES UIDNEXT UNSEEN SIZE HIGHESTMODSEQ)",
                    "MYRIGHTS @F",
                    "GETACL @F",
                    "GETMETADATA (DEPTH infinity) @F /shared",
                    "SETMETADATA @F (/shared/comment \"@W\")",
                    "LIST \"\" \"Other Users/*\" RETURN (CHILDREN SPECIAL-USE STATUS (MESSAGES))",
                    "LIST \"\" @F",
                    "SUBSCRIBE @F",
                    "LSUB \"\" \"Other Users/*\"",
                    "CREATE @F",
                    "DELETE @F",
                    "RENAME @F @F",
                    "FETCH 1:* (UID FLAGS MODSEQ THREADID EMAILID ENVELOPE)",
                    "STORE * +FLAGS ($@W)",
                    "COPY * @F",
                    "MOVE * @F",
                    "COPY 1 @D",
                    "SEARCH TEXT @W",
                    "SEARCH NOT BODY @W",
                    "SEARCH KEYWORD $@W",
                    "SEARCH RETURN (ALL RELEVANCY) OR FUZZY BODY @W FUZZY BODY @W",
                    "SORT (RELEVANCY) UTF-8 OR FUZZY TEXT @W FUZZY TEXT @W",
                    "THREAD REFERENCES UTF-8 ALL",
                    "ESEARCH IN (subtree \"Other Users\") TEXT @W");

    private static final String QUERY =
            "['Email/query', {@A, %s}, 'q'], ['Email/get', {@A, '#ids': {resultOf: 'q', name: 'Email/query', path: '/ids'}, properties: ['threadId', 'mailboxIds', 'keywords', 'subject']}, 'g'], "
                    + "['Thread/get', {@A, '#ids': {resultOf: 'g', name: 'Email/get', path: '/list/*/threadId'}}, 't']";

    private static final List<String> JMAP =
            List.of(
                    "['Mailbox/get', {@A}, 'a']",
                    "['Mailbox/query', {@A, filter: {name: 'Pay0'}}, 'a']",
                    QUERY.formatted("filter: {text: '@W'}, calculateTotal: true"),
                    QUERY.formatted("filter: {someInThreadHaveKeyword: '$@W'}"),
                    QUERY.formatted("filter: {header: ['Message-ID', '@W']}"),
                    QUERY.formatted("collapseThreads: true"));

    /** An account, and the sessions of its guest. */
    private final class World implements AutoCloseable {
        private final JmapUser owner = JmapUser.add(api, root);
        private final JmapUser guest = JmapUser.add(api, root);
        private final ImapClient imap = api.imap(guest.name());

        /** Object ids differ between accounts, so they are numbered as they appear. */
        private final Map<String, Integer> ids = new HashMap<>();

        World(int number) {
            for (String it :
                    List.of("Team", "Work", "Drop", "Private" + number, "Team/Pay" + number)) {
                owner.imap("CREATE " + it);
            }
            owner.imap(
                    "SETACL Team " + guest.name() + " lrswite",
                    "SETACL Work " + guest.name() + " lrswitekxa",
                    "SETACL Drop " + guest.name() + " li");
            owner.imap("SETMETADATA Private" + number + " (/shared/comment \"" + number + "\")");
            assertTrue(guest.session().path("accounts").has(owner.account()));
            try (ImapClient own = api.imap(owner.name())) {
                for (String word : WORDS) {
                    own.append("Team", message(word, "team-" + word, "first")).orThrow();
                }
                for (int i = 0; i < 6; i++) {
                    String word = WORDS.get(2 * number + i % 2);
                    String folder =
                            i <= number
                                    ? "Drop"
                                    : i % 2 == 0 ? "Private" + number : "Team/Pay" + number;
                    own.append(folder + " ($" + word + ")", message(word, word, "first")).orThrow();
                }
            }
        }

        private String shared(String folder) {
            return ImapClient.quoted("Other Users/" + owner.name() + "/" + folder);
        }

        /** Sends a random command, and returns it with its responses. */
        String step(Random random) {
            int kind = random.nextInt(8);
            if (kind == 0) {
                String calls = filled(pick(JMAP, random), random);
                return general(
                        calls
                                + guest.calls(
                                        calls.replace(
                                                "@A", "accountId: '" + owner.account() + "'")));
            }
            String command =
                    filled(
                            kind == 1
                                    ? pick(List.of("@T", "@T", "@D", "@F"), random)
                                    : pick(IMAP, random),
                            random);
            Response response =
                    kind == 1
                            ? imap.append(
                                    command,
                                    message(
                                            pick(WORDS, random),
                                            "guest-" + random.nextInt(),
                                            pick(WORDS, random)))
                            : imap.command(command);
            return general(
                    command
                            + "\n"
                            + response.untagged().stream()
                                    .map(ResponseLine::text)
                                    .collect(Collectors.joining("\n"))
                            + response.status());
        }

        private String filled(String pattern, Random random) {
            return Pattern.compile("@[FTDW]")
                    .matcher(pattern)
                    .replaceAll(it ->
                            switch (it.group()) {
                                case "@F" -> shared(pick(FOLDERS, random));
                                case "@T" -> shared("Team");
                                case "@D" -> shared("Drop");
                                default -> pick(WORDS, random);
                            });
        }

        /** Without what differs between any two accounts: names, ids and times. */
        private String general(String text) {
            String plain =
                    text.replace(owner.name(), "OWNER")
                            .replace(guest.name(), "GUEST")
                            .replace(owner.account(), "ACCOUNT")
                            .replaceAll("(UIDVALIDITY|APPENDUID|COPYUID) \\d+", "$1")
                            .replaceAll("(\\w*[sS]tate\":)\"[^\"]*\"", "$1");
            return ID.matcher(plain)
                    .replaceAll(it -> "ID" + ids.computeIfAbsent(it.group(), _ -> ids.size()));
        }

        @Override
        public void close() {
            imap.close();
        }
    }

    private static String pick(List<String> all, Random random) {
        return all.get(random.nextInt(all.size()));
    }

    private static byte[] message(String word, String id, String parent) {
        return "From: a@example.net\r\nSubject: Note\r\nMessage-ID: <%s@x>\r\nIn-Reply-To: <%s@x>\r\n\r\n%s\r\n"
                .formatted(id, parent, word)
                .getBytes(StandardCharsets.US_ASCII);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2})
    void aGuestCannotTellThemApart(long seed) {
        try (var one = new World(0);
                var other = new World(1)) {
            var first = new Random(seed);
            var second = new Random(seed);
            Set<String> seen = new HashSet<>();
            for (int i = 0; i < COMMANDS; i++) {
                String expected = one.step(first);
                assertEquals(expected, other.step(second), "command " + i);
                Stream.of("RELEVANCY (", "THREADID (", "APPENDUID", "\"emailIds\"")
                        .filter(expected::contains)
                        .forEach(seen::add);
            }
            assertEquals(4, seen.size(), seen::toString);
        }
    }
}
