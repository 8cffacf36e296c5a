package io.culver.faults.storm;

import io.culver.faults.history.Event;
import io.culver.faults.history.Outcome;
import io.culver.faults.history.StormCommand;
import io.culver.faults.history.Verb;
import io.culver.perf.jmap.JmapClient;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.StringNode;

/**
 * A user's device that speaks JMAP. It changes emails in mailboxes of its own, and follows all that
 * the user's IMAP sessions do.
 */
final class JmapStormClient {
    private static final int MAILBOXES = 3;
    private static final int EMAILS = 20;
    private static final String PROPERTIES =
            ", properties: ['subject', 'threadId', 'mailboxIds', 'keywords']";
    private final StormSetting setting;
    private final List<InetSocketAddress> ports;
    private final UserState user;
    private final StormClock clock;
    private final Consumer<Event> history;
    private final RandomGenerator random;
    private Map<String, JsonNode> cache = Map.of();
    private JsonNode state = StringNode.valueOf("");
    private List<String> mailboxes = List.of();
    private @Nullable JmapClient client;

    JmapStormClient(
            StormSetting setting,
            List<InetSocketAddress> ports,
            UserState user,
            StormClock clock,
            Consumer<Event> history,
            RandomGenerator random) {
        this.setting = setting;
        this.ports = ports;
        this.user = user;
        this.clock = clock;
        this.history = history;
        this.random = random;
    }

    void run(BooleanSupplier mayContinue) throws InterruptedException {
        while (mayContinue.getAsBoolean()) {
            try {
                if (random.nextInt(3) == 0) {
                    read();
                } else {
                    change();
                }
            } catch (IOException | ConnectionLostException _) {
                client = null;
                StormSession.pause(Duration.ofMillis(100), random);
            }
            StormSession.pause(setting.pause(), random);
        }
    }

    private JmapClient connect() throws IOException {
        if (client == null || random.nextInt(20) == 0) {
            client =
                    new JmapClient(
                            ports.get(random.nextInt(ports.size())),
                            user.name(),
                            setting.password(),
                            setting.patience());
        }
        while (mailboxes.size() < MAILBOXES) {
            mailboxes =
                    client.require(
                                    "Mailbox/set create: {a: {name: '"
                                            + user.canary()
                                            + "jmap"
                                            + mailboxes.size()
                                            + "'}}",
                                    "Mailbox/query filter: {name: 'jmap'}")
                            .get(1)
                            .path("ids")
                            .valueStream()
                            .map(JsonNode::asString)
                            .toList();
        }
        return client;
    }

    private List<JsonNode> own() {
        return cache.values().stream()
                .filter(it -> mailboxes.stream().anyMatch(it.path("mailboxIds")::has))
                .toList();
    }

    private List<String> some(List<String> all) {
        int chosen = random.nextInt(1, 1 << all.size());
        return IntStream.range(0, all.size())
                .filter(it -> (chosen >> it & 1) == 1)
                .mapToObj(all::get)
                .toList();
    }

    private static String set(List<String> keys) {
        return keys.stream()
                .map(it -> "'" + it + "': true")
                .collect(Collectors.joining(",", "{", "}"));
    }

    private static String value(Stream<String> members) {
        return members.sorted().collect(Collectors.joining("+"));
    }

    /** Each change replaces all mailboxes and keywords, and so takes several entries of the log. */
    private void change() throws IOException {
        JmapClient jmap = connect();
        List<JsonNode> own = own();
        List<String> places = some(mailboxes);
        List<String> keywords = some(List.of("$seen", "$flagged", "a", "b", "c"));
        String properties = "mailboxIds: " + set(places) + ", keywords: " + set(keywords);
        String value = value(Stream.concat(places.stream(), keywords.stream()));
        if (own.size() <= random.nextInt(EMAILS)) {
            String token = user.unique("jmap");
            write(
                    jmap,
                    token,
                    value,
                    "create: {a: {subject: '" + token + "', " + properties + "}}");
            return;
        }
        JsonNode email = own.get(random.nextInt(own.size()));
        String token = email.path("subject").asString();
        if (random.nextInt(4) == 0) {
            write(jmap, token, StormCommand.ABSENT, "destroy: [" + email.path("id") + "]");
        } else {
            write(jmap, token, value, "update: {" + email.path("id") + ": {" + properties + "}}");
        }
    }

    private void write(JmapClient jmap, String token, String value, String arguments)
            throws IOException {
        long begun = clock.now();
        Outcome outcome = Outcome.INFO;
        try {
            JsonNode response = jmap.call("Email/set " + arguments).getFirst();
            if (!response.path("type").asString().equals("serverPartialFail")) {
                outcome =
                        Stream.of("created", "updated", "destroyed").anyMatch(response::hasNonNull)
                                ? Outcome.OK
                                : Outcome.NO;
            }
        } finally {
            note(begun, Verb.JMAP_SET, Stream.of(token, value), outcome);
        }
    }

    /** Reads all emails, and the changes since the last read, in one request. */
    void read() throws ConnectionLostException {
        long begun = clock.now();
        List<JsonNode> responses;
        try {
            responses =
                    connect()
                            .call(
                                    "Email/changes sinceState: " + state,
                                    "Email/get "
                                            + JmapClient.idsOf(0, "Email/changes", "/created")
                                            + PROPERTIES,
                                    "Email/get "
                                            + JmapClient.idsOf(0, "Email/changes", "/updated")
                                            + PROPERTIES,
                                    "Email/get ids: null" + PROPERTIES);
        } catch (IOException failure) {
            client = null;
            throw new ConnectionLostException(String.valueOf(failure));
        }
        JsonNode fresh = responses.getLast();
        if (fresh.has("type")) {
            throw new ConnectionLostException(fresh.toString());
        }
        Map<String, JsonNode> followed = new HashMap<>(cache);
        responses.getFirst().path("destroyed").forEach(it -> followed.remove(it.asString()));
        responses.subList(1, 3).forEach(it -> followed.putAll(byId(it)));
        cache = byId(fresh);
        state = fresh.path("state");
        // Another node may have answered some of the calls, from a later state.
        if (responses.stream()
                .allMatch(it -> it.path(it.has("newState") ? "newState" : "state").equals(state))) {
            note(
                    begun,
                    Verb.JMAP_CHANGES,
                    Stream.concat(cache.keySet().stream(), followed.keySet().stream())
                            .distinct()
                            .filter(it -> !Objects.equals(cache.get(it), followed.get(it))),
                    Outcome.OK);
        }
        note(
                begun,
                Verb.JMAP_GET,
                own().stream()
                        .flatMap(it ->
                                Stream.of(
                                        it.path("subject").asString(),
                                        value(
                                                Stream.of("mailboxIds", "keywords")
                                                        .flatMap(name ->
                                                                it.path(name).propertyStream())
                                                        .map(Map.Entry::getKey)))),
                Outcome.OK);
    }

    private static Map<String, JsonNode> byId(JsonNode got) {
        return got.path("list")
                .valueStream()
                .collect(Collectors.toMap(it -> it.path("id").asString(), it -> it));
    }

    private void note(long begun, Verb verb, Stream<String> words, Outcome outcome) {
        history.accept(
                new Event(
                        begun,
                        clock.now(),
                        user.name(),
                        user.name() + ".jmap",
                        StormCommand.of(verb, "", words.toArray(String[]::new)),
                        outcome,
                        List.of()));
    }
}
