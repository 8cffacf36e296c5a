package io.culver.standalone.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * What a client keeps of an account, and how it catches up. RFC 8620 §5.2, §5.6
 *
 * @param objects by their ids
 * @param lists by the type and the arguments of their queries
 */
record JmapCache(
        Map<String, String> states,
        Map<String, JsonNode> objects,
        Map<String, List<String>> lists) {
    private static final Map<String, String> TYPES =
            Map.of(
                    "Mailbox",
                    "null",
                    "Thread",
                    "null",
                    "Email",
                    "['threadId', 'mailboxIds', 'keywords']");

    static JmapCache read(JmapUser user) {
        var cache = new JmapCache(statesOf(user), new TreeMap<>(), new TreeMap<>());
        TYPES.forEach((type, properties) -> cache.get(user, type, "null", properties));
        String inbox = "filter: {inMailbox: " + user.mailbox("INBOX").path("id") + "}";
        for (String it :
                List.of(
                        "Email " + inbox,
                        "Email collapseThreads: true, " + inbox,
                        "Email filter: {notKeyword: '$seen'}, collapseThreads: true",
                        "Email sort: [{property: 'someInThreadHaveKeyword', keyword: 'a'}]",
                        "Email filter: {allInThreadHaveKeyword: '$seen'}",
                        "Mailbox sort: [{property: 'sortOrder'}, {property: 'name'}], sortAsTree: true",
                        "Mailbox filter: {isSubscribed: false}, filterAsTree: true")) {
            String[] query = it.split(" ", 2);
            cache.lists.put(
                    it, JmapUser.texts(user.call(query[0] + "/query", query[1]).path("ids")));
        }
        return cache;
    }

    private static Map<String, String> statesOf(JmapUser user) {
        return TYPES.keySet().stream()
                .collect(
                        Collectors.toMap(
                                it -> it,
                                it -> user.call(it + "/get", "ids: []").path("state").asString()));
    }

    private void get(JmapUser user, String type, Object ids, String properties) {
        user.call(type + "/get", "ids: " + ids + ", properties: " + properties)
                .path("list")
                .forEach(it ->
                        objects.merge(
                                it.path("id").asString(),
                                it,
                                (old, now) -> old.deepCopy().asObject().setAll((ObjectNode) now)));
    }

    JmapCache caughtUp(JmapUser user, int most) {
        var next = new JmapCache(statesOf(user), new TreeMap<>(objects), new TreeMap<>());
        TYPES.forEach((type, properties) -> {
            String end = next.states.get(type);
            for (String since = Objects.requireNonNull(states.get(type)); !since.equals(end); ) {
                JsonNode changes =
                        user.call(
                                type + "/changes",
                                "sinceState: '" + since + "', maxChanges: " + most);
                since = changes.path("newState").asString();
                assertEquals(!since.equals(end), changes.path("hasMoreChanges").asBoolean());
                assertTrue(
                        Stream.of("created", "updated", "destroyed")
                                        .mapToInt(it -> changes.path(it).size())
                                        .sum()
                                <= most);
                changes.path("created")
                        .forEach(it -> assertFalse(objects.containsKey(it.asString())));
                changes.path("updated")
                        .forEach(it -> assertTrue(next.objects.containsKey(it.asString())));
                changes.path("destroyed")
                        .forEach(it -> assertNotNull(next.objects.remove(it.asString())));
                next.get(user, type, changes.path("created"), properties);
                next.get(
                        user,
                        type,
                        changes.path("updated"),
                        changes.has("updatedProperties")
                                ? changes.path("updatedProperties").toString()
                                : properties);
            }
        });
        lists.forEach((key, ids) -> {
            String[] query = key.split(" ", 2);
            JsonNode changes =
                    user.call(
                            query[0] + "/queryChanges",
                            query[1] + ", sinceQueryState: '" + states.get(query[0]) + "'");
            List<String> list = new ArrayList<>(ids);
            list.removeAll(JmapUser.texts(changes.path("removed")));
            changes.path("added")
                    .forEach(it -> list.add(it.path("index").asInt(), it.path("id").asString()));
            next.lists.put(key, list);
        });
        return next;
    }

    List<JsonNode> all(String letter) {
        return objects.values().stream()
                .filter(it -> it.path("id").asString().startsWith(letter))
                .toList();
    }

    /** Counts by the definitions in RFC 8621 §2. */
    void assertCounts() {
        String trash =
                all("F").stream()
                        .filter(it -> it.path("role").asString().equals("trash"))
                        .map(it -> it.path("id").asString())
                        .findAny()
                        .orElse("");
        List<JsonNode> unread =
                all("M").stream()
                        .filter(it ->
                                !it.path("keywords").has("$seen")
                                        && !it.path("keywords").has("$draft"))
                        .toList();
        for (JsonNode mailbox : all("F")) {
            String id = mailbox.path("id").asString();
            List<JsonNode> emails =
                    all("M").stream().filter(it -> it.path("mailboxIds").has(id)).toList();
            List<JsonNode> threads =
                    emails.stream().map(it -> it.path("threadId")).distinct().toList();
            long unreadThreads =
                    unread.stream()
                            .filter(it ->
                                    it.path("mailboxIds")
                                            .propertyStream()
                                            .anyMatch(place ->
                                                    place.getKey().equals(trash)
                                                            == id.equals(trash)))
                            .map(it -> it.path("threadId"))
                            .distinct()
                            .filter(threads::contains)
                            .count();
            assertEquals(
                    List.of(
                            (long) emails.size(),
                            emails.stream().filter(unread::contains).count(),
                            (long) threads.size(),
                            unreadThreads),
                    Stream.of("totalEmails", "unreadEmails", "totalThreads", "unreadThreads")
                            .map(it -> mailbox.path(it).asLong())
                            .toList(),
                    id);
        }
    }
}
