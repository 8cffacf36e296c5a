package io.culver.standalone.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.micrometer.core.instrument.Timer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** No method makes a call for each of its objects: each would cost a round trip. */
class JmapCallsTest extends JmapFixture {
    private static final String MAIL = " {20+}\r\nSubject: a\r\n\r\nText\r\n";

    private static final Set<String> BACKGROUND =
            Set.of("Watch", "Follow", "Renew", "AccountIds", "Contents", "Losses");

    /** Indexing would add calls. */
    @Override
    Map<String, Object> settings(Path data) {
        return Map.of("culver.search.indexing", "lazy");
    }

    private Map<String, Long> callsSoFar() {
        Map<String, Long> calls = new TreeMap<>();
        for (Timer it : api.server.meters().find("rpc_seconds").timers()) {
            String method = String.valueOf(it.getId().getTag("method"));
            calls.merge(method.substring(method.lastIndexOf('/') + 1), it.count(), Long::sum);
        }
        calls.keySet().removeAll(BACKGROUND);
        return calls;
    }

    private Map<String, Long> calls(int items, String method, String arguments) {
        JmapUser user = JmapUser.add(api, root);
        user.imap(IntStream.range(0, items).mapToObj(it -> "CREATE F" + it).toArray(String[]::new));
        user.imap("APPEND INBOX" + MAIL.repeat(items));
        List<String> ids = JmapUser.texts(user.call("Email/query", "").path("ids"));
        String request =
                arguments
                        .replace("IDS", each(ids, "'%s'"))
                        .replace("SEEN", each(ids, "%s: {'keywords/$seen': true}"))
                        .replace("MOVED", each(ids, "%s: {" + user.into("F0") + "}"));

        Map<String, Long> before = callsSoFar();
        assertEquals("", JmapUser.refusal(user.call(method, request)));
        Map<String, Long> calls = callsSoFar();
        before.forEach((name, count) -> calls.merge(name, -count, Long::sum));
        calls.values().removeIf(it -> it == 0);
        assertFalse(calls.isEmpty());
        return calls;
    }

    private static String each(List<String> ids, String form) {
        return ids.stream().map(it -> form.replace("%s", it)).collect(Collectors.joining(", "));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "Mailbox/get | ids: null",
                "Email/query | sort: [{property: 'subject'}], collapseThreads: true",
                "Email/get   | ids: [IDS]",
                "Email/get   | ids: [IDS], fetchAllBodyValues: true",
                "Email/get   | ids: [IDS], properties: ['headers']",
                "Email/set   | update: {SEEN}",
                "Email/set   | update: {MOVED}",
                "Email/set   | destroy: [IDS]"
            })
    void aHundredObjectsTakeAtMostASecondBatch(String method, String arguments) {
        Map<String, Long> ofOne = calls(1, method, arguments);
        Map<String, Long> ofHundred = calls(100, method, arguments);

        assertEquals(ofOne.keySet(), ofHundred.keySet());
        ofOne.forEach((name, count) ->
                assertTrue(ofHundred.getOrDefault(name, 0L) <= count + 1, ofHundred::toString));
    }
}
