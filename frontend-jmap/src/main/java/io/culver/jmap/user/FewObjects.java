package io.culver.jmap.user;

import io.culver.jmap.core.Given;
import io.culver.jmap.core.MethodError;
import io.culver.jmap.core.SetCall;
import io.culver.jmap.mail.FilterTree;
import io.culver.jmap.mail.MailCall;
import io.culver.mime.UnicodeCasemap;
import io.culver.model.email.EmailFilter;
import io.culver.model.email.EmailLimits;
import io.culver.model.email.HashedState;
import io.culver.model.email.SetError;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** All objects of a type that has few, and the standard methods on them. RFC 8620 §5 */
public record FewObjects(List<ObjectNode> all, HashedState hashed) {
    public static final FewObjects NONE = new FewObjects(List.of(), HashedState.EMPTY);

    private static String id(JsonNode object) {
        return object.path("id").asString();
    }

    Optional<ObjectNode> find(String id) {
        return all.stream().filter(it -> id(it).equals(id)).findAny();
    }

    public String state() {
        return hashed.toString();
    }

    private static Map<String, String> parse(String state) {
        return new TreeMap<>(
                HashedState.parse(state)
                        .orElseThrow(() ->
                                new MethodError("cannotCalculateChanges", "The state is unknown"))
                        .hashes());
    }

    JsonNode get(MailCall call, String properties) {
        call.arguments().allow(MailCall.GET);
        Set<String> wanted = call.properties(properties);
        return call.got(
                call.response().put("state", state()),
                all.stream().map(it -> it.deepCopy().retain(wanted)));
    }

    ObjectNode changes(MailCall call) {
        call.arguments().allow("accountId sinceState maxChanges");
        String since = call.arguments().get("sinceState").text();
        int most = call.limit("maxChanges", EmailLimits.OBJECTS);
        if (most == 0) {
            throw call.arguments().get("maxChanges").invalid("1 or more");
        }
        Map<String, String> reached = parse(since);
        Map<String, String> now = hashed.hashes();
        ObjectNode response = call.response().put("oldState", since);
        Stream.of("created", "updated", "destroyed").forEach(response::putArray);
        for (String id : differing(reached).limit(most).toList()) {
            response.withArrayProperty(
                            !reached.containsKey(id)
                                    ? "created"
                                    : now.containsKey(id) ? "updated" : "destroyed")
                    .add(id);
            reached.compute(id, (_, _) -> now.get(id));
        }
        return response.put("newState", new HashedState(reached).toString())
                .put("hasMoreChanges", !reached.equals(now));
    }

    private Stream<String> differing(Map<String, String> before) {
        Map<String, String> now = hashed.hashes();
        return Stream.concat(before.keySet().stream(), now.keySet().stream())
                .distinct()
                .filter(it -> !Objects.equals(before.get(it), now.get(it)));
    }

    /** Those that match the filter, in the order of the call. */
    FewObjects select(
            MailCall call, Function<Given, Predicate<JsonNode>> condition, Set<String> sortable) {
        Comparator<JsonNode> order = (_, _) -> 0;
        for (Given it : call.sort()) {
            String property = it.get("property").text();
            if (!sortable.contains(property)) {
                throw new MethodError(
                        "unsupportedSort", "This type cannot be sorted by " + property);
            }
            Comparator<JsonNode> next =
                    Comparator.<JsonNode>comparingLong(object -> object.path(property).longValue(0))
                            .thenComparing(
                                    object -> UnicodeCasemap.key(object.path(property).asString()),
                                    Arrays::compareUnsigned);
            order = order.thenComparing(MailCall.isReverse(it) ? next.reversed() : next);
        }
        List<ObjectNode> selected =
                all.stream()
                        .filter(
                                new FilterTree<Predicate<JsonNode>>(
                                                condition, EmailFilter.Operator::of)
                                        .of(call.arguments()))
                        .sorted(order)
                        .toList();
        Map<String, String> hashes = new TreeMap<>(hashed.hashes());
        hashes.keySet().retainAll(selected.stream().map(FewObjects::id).toList());
        return new FewObjects(selected, new HashedState(hashes));
    }

    JsonNode query(MailCall call) {
        call.arguments().allow(MailCall.QUERY);
        return call.page(state(), all.stream().map(FewObjects::id).toList());
    }

    JsonNode queryChanges(MailCall call) {
        call.arguments().allow(MailCall.QUERY_CHANGES);
        Map<String, String> before = parse(call.sinceQueryState());
        List<String> changed = differing(before).toList();
        List<String> removed = changed.stream().filter(before::containsKey).toList();
        Map<Integer, String> added =
                IntStream.range(0, all.size())
                        .filter(it -> changed.contains(id(all.get(it))))
                        .boxed()
                        .collect(Collectors.toMap(it -> it, it -> id(all.get(it))));
        if (removed.size() + added.size() > call.limit("maxChanges", Integer.MAX_VALUE)) {
            throw new MethodError("tooManyChanges", "The result has more changes than maxChanges");
        }
        return call.spliced(all.size(), removed.stream(), added).put("newQueryState", state());
    }

    /** Begins a {@code /set} that may have these further arguments. */
    SetCall set(MailCall call, String further) {
        call.allowChange(SetCall.ARGUMENTS + further);
        if (call.ifInState().filter(it -> !it.equals(state())).isPresent()) {
            throw SetError.mismatch();
        }
        return new SetCall(call.arguments(), call.request().chain());
    }
}
