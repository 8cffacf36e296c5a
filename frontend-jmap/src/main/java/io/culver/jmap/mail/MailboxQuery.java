package io.culver.jmap.mail;

import io.culver.jmap.core.Given;
import io.culver.jmap.core.MethodError;
import io.culver.mime.UnicodeCasemap;
import io.culver.model.MailboxId;
import io.culver.model.email.EmailFilter;
import io.culver.model.email.EmailLimits;
import io.culver.model.email.ObjectChanges;
import io.culver.model.email.ObjectIds;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.NullNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/**
 * {@code Mailbox/query} and {@code Mailbox/queryChanges}, on the list of all mailboxes. For one
 * call. RFC 8621 §2.3, §2.4
 */
final class MailboxQuery {
    private final MailCall call;
    private final Predicate<JsonNode> filter;
    private final Comparator<JsonNode> order;

    MailboxQuery(MailCall call, String arguments) {
        call.arguments().allow(arguments + " sortAsTree filterAsTree");
        this.call = call;
        filter =
                new FilterTree<Predicate<JsonNode>>(
                                MailboxQuery::condition, EmailFilter.Operator::of)
                        .of(call.arguments());
        order =
                call.sort().stream()
                        .map(MailboxQuery::order)
                        .reduce((_, _) -> 0, Comparator::thenComparing);
    }

    private static Predicate<JsonNode> condition(Given given) {
        return switch (given.name()) {
            case "parentId", "role" -> {
                JsonNode wanted =
                        given.json().isNull() ? given.json() : StringNode.valueOf(given.text());
                yield it -> it.path(given.name()).equals(wanted);
            }
            case "name" -> {
                String wanted = UnicodeCasemap.fold(given.text());
                yield it -> UnicodeCasemap.fold(it.path("name").stringValue()).contains(wanted);
            }
            case "hasAnyRole" -> it -> it.hasNonNull("role") == given.bool();
            case "isSubscribed" -> it -> it.path("isSubscribed").booleanValue() == given.bool();
            default -> throw FilterTree.unsupported("There is no condition " + given.name());
        };
    }

    private static Comparator<JsonNode> order(Given comparator) {
        Comparator<JsonNode> ascending =
                switch (comparator.get("property").text()) {
                    case "name" ->
                            Comparator.comparing(
                                    it -> UnicodeCasemap.key(it.path("name").stringValue()),
                                    Arrays::compareUnsigned);
                    case "sortOrder" ->
                            Comparator.comparingInt(it -> it.path("sortOrder").intValue());
                    default ->
                            throw new MethodError(
                                    "unsupportedSort", "Mailboxes are sorted by name or sortOrder");
                };
        return MailCall.isReverse(comparator) ? ascending.reversed() : ascending;
    }

    private static String id(JsonNode mailbox) {
        return mailbox.path("id").stringValue();
    }

    private List<String> result(List<ObjectNode> all) {
        List<ObjectNode> sorted = all.stream().sorted(order).toList();
        Set<String> tree = new LinkedHashSet<>();
        descend(
                NullNode.instance,
                sorted.stream().collect(Collectors.groupingBy(it -> it.path("parentId"))),
                tree);
        return call.arguments().has("sortAsTree")
                ? List.copyOf(tree)
                : sorted.stream().map(MailboxQuery::id).filter(tree::contains).toList();
    }

    private void descend(
            JsonNode parent, Map<JsonNode, List<ObjectNode>> children, Set<String> found) {
        for (ObjectNode it : children.getOrDefault(parent, List.of())) {
            boolean matches = filter.test(it);
            if (matches) {
                found.add(id(it));
            }
            if (!call.arguments().has("filterAsTree") || matches) {
                descend(it.path("id"), children, found);
            }
        }
    }

    JsonNode page() {
        List<String> ids = result(MailboxObjects.all(call, false));
        return call.page(call.mailboxes().state(), ids);
    }

    /**
     * In a tree, a change of one mailbox can move or exclude those below it, so all are replaced.
     */
    JsonNode changes() {
        List<ObjectNode> all = MailboxObjects.all(call, false);
        String listed = call.mailboxes().state();
        List<String> ids = result(all);
        ObjectChanges changes =
                call.changes(
                        ObjectChanges.Type.MAILBOX, call.sinceQueryState(), EmailLimits.OBJECTS);
        if (!changes.reached().equals(listed)) {
            throw new MethodError("cannotCalculateChanges", "Too many mailboxes have changed");
        }
        if (changes.isOnlyCounts()) {
            return call.spliced(ids.size(), Stream.empty(), Map.of()).put("newQueryState", listed);
        }
        Set<String> created = named(changes.created());
        Set<String> removed = named(changes.destroyed());
        removed.addAll(
                call.arguments().has("filterAsTree") || call.arguments().has("sortAsTree")
                        ? all.stream()
                                .map(MailboxQuery::id)
                                .filter(it -> !created.contains(it))
                                .toList()
                        : named(changes.updated()));
        Map<Integer, String> added =
                IntStream.range(0, ids.size())
                        .filter(it ->
                                created.contains(ids.get(it)) || removed.contains(ids.get(it)))
                        .boxed()
                        .collect(Collectors.toMap(it -> it, ids::get));
        if (removed.size() + added.size() > call.limit("maxChanges", Integer.MAX_VALUE)) {
            throw new MethodError("tooManyChanges", "The result has more changes than maxChanges");
        }
        return call.spliced(ids.size(), removed.stream(), added).put("newQueryState", listed);
    }

    private static Set<String> named(List<Long> ids) {
        return ids.stream()
                .map(it -> ObjectIds.of(new MailboxId(it)))
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
