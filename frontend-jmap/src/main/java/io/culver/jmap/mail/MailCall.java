package io.culver.jmap.mail;

import io.culver.imap.store.AccountEmails;
import io.culver.jmap.core.Given;
import io.culver.jmap.core.Ijson;
import io.culver.jmap.core.MethodError;
import io.culver.jmap.core.RequestRooms;
import io.culver.jmap.core.SetCall;
import io.culver.jmap.message.EmailContents;
import io.culver.jmap.message.ReadEmail;
import io.culver.model.MailError;
import io.culver.model.email.EmailLimits;
import io.culver.model.email.EmailRow;
import io.culver.model.email.ObjectChanges;
import io.culver.model.email.ObjectIds;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** One call for one account, with what the standard methods have in common. RFC 8620 §5 */
public record MailCall(Given arguments, AccountEmails account, ApiRequest request) {
    public static final String GET = "accountId ids properties";
    public static final String QUERY =
            "accountId filter sort position anchor anchorOffset limit calculateTotal";
    public static final String QUERY_CHANGES =
            "accountId filter sort sinceQueryState maxChanges upToId calculateTotal";

    public ObjectNode response() {
        return Ijson.object().put("accountId", arguments.get("accountId").text());
    }

    RequestRooms.Room room() {
        return request.room();
    }

    /** Checks the arguments of a method that changes something. */
    public void allowChange(String names) {
        arguments.allow(names);
        if (request.login().own().isReadOnly()) {
            throw new MethodError("accountReadOnly", "This login may only read");
        }
    }

    public Optional<String> ifInState() {
        return arguments.find("ifInState").map(Given::text);
    }

    /** The response of such a method. */
    public ObjectNode changed(Optional<String> oldState, String newState, SetCall results) {
        return response()
                .put("oldState", oldState.orElse(null))
                .put("newState", newState)
                .setAll(results.response());
    }

    /** Those that exist. */
    public List<EmailRow> rows(List<String> ids) {
        List<EmailRow> rows = new ArrayList<>();
        account.emails(
                ids.stream()
                        .flatMap(it -> ObjectIds.email(request.chain().resolve(it)).stream())
                        .toList(),
                rows::add);
        return rows;
    }

    Stream<ReadEmail> read(List<EmailRow> rows, boolean needsWholeHeader) {
        return rows.stream()
                .gather(Gatherers.windowFixed(EmailContents.BATCH))
                .flatMap(some -> {
                    var contents = new EmailContents(account, some, needsWholeHeader);
                    return some.stream().map(it -> new ReadEmail(it, contents));
                });
    }

    /** The response of {@code /query}, from its whole result. */
    public ObjectNode page(String state, List<String> ids) {
        int origin = anchor().map(ids::indexOf).orElse(offset() < 0 ? ids.size() : 0);
        if (origin < 0) {
            throw anchorNotFound();
        }
        long position = Math.max(0, origin + offset());
        return queried(
                state,
                position,
                ids.size(),
                ids.stream().skip(position).limit(limit("limit", EmailLimits.QUERIED)));
    }

    UserMailboxes mailboxes() {
        return new UserMailboxes(account, request.subscriptions());
    }

    String state() {
        return account.state().toString();
    }

    /** Each once; absent for all objects. */
    Optional<List<String>> ids() {
        return arguments
                .find("ids")
                .map(Given::list)
                .map(it ->
                        bounded(it).stream()
                                .map(Given::id)
                                .map(request.chain()::resolve)
                                .distinct()
                                .toList());
    }

    static <T> List<T> bounded(List<T> objects) {
        if (objects.size() > EmailLimits.OBJECTS) {
            throw new MethodError("requestTooLarge", "These are more objects than maxObjectsInGet");
        }
        return objects;
    }

    /** The requested ones of these properties, and the id. */
    public Set<String> properties(String all) {
        Set<String> wanted = new HashSet<>(arguments.names("properties", all));
        if (!Set.of(all.split(" ", -1)).containsAll(wanted)) {
            throw arguments.get("properties").invalid("some of: " + all);
        }
        wanted.add("id");
        return wanted;
    }

    /** The response of {@code /get}, in the order of the request. */
    ObjectNode got(Stream<ObjectNode> objects) {
        return got(response().put("state", state()), objects);
    }

    public ObjectNode got(ObjectNode response, Stream<ObjectNode> objects) {
        Map<String, ObjectNode> found = new LinkedHashMap<>();
        objects.forEachOrdered(it -> found.put(it.path("id").stringValue(), it));

        ArrayNode list = response.putArray("list");
        ArrayNode notFound = response.putArray("notFound");
        for (String id : ids().orElseGet(() -> List.copyOf(found.keySet()))) {
            if (found.containsKey(id)) {
                list.add(found.get(id));
            } else {
                notFound.add(id);
            }
        }
        return response;
    }

    ObjectChanges changes(ObjectChanges.Type type, String since, int most) {
        return MethodError.naming(
                Map.of(MailError.CANNOT, "cannotCalculateChanges"),
                () ->
                        type == ObjectChanges.Type.MAILBOX
                                ? mailboxes().changes(since, most)
                                : account.changes(type, since, most));
    }

    /** An argument that limits a result, but at most {@code most}. */
    public int limit(String name, int most) {
        return (int)
                Math.min(most, arguments.find(name).map(Given::unsigned).orElse(Long.MAX_VALUE));
    }

    Optional<String> anchor() {
        return arguments.find("anchor").map(Given::id);
    }

    long offset() {
        return arguments
                .find(anchor().isPresent() ? "anchorOffset" : "position")
                .map(Given::integer)
                .orElse(0L);
    }

    static MethodError anchorNotFound() {
        return new MethodError("anchorNotFound", "The anchor is not in the result");
    }

    /** The comparators of a query. */
    public List<Given> sort() {
        List<Given> all = arguments.find("sort").map(Given::list).orElse(List.of());
        if (all.size() > EmailLimits.COMPARATORS) {
            throw new MethodError("unsupportedSort", "Too many comparators");
        }
        if (all.stream()
                .filter(it -> it.get("property").text().matches("name|from|to|subject"))
                .anyMatch(it ->
                        !it.find("collation")
                                .map(Given::text)
                                .orElse(MailMethods.COLLATION)
                                .equals(MailMethods.COLLATION))) {
            throw new MethodError(
                    "unsupportedSort", "The only collation is " + MailMethods.COLLATION);
        }
        return all;
    }

    public static boolean isReverse(Given comparator) {
        return !comparator.find("isAscending").map(Given::bool).orElse(true);
    }

    /** The response of {@code /query}. */
    ObjectNode queried(String state, long position, long total, Stream<String> ids) {
        ObjectNode response =
                withTotal(total)
                        .put("queryState", state)
                        .put("canCalculateChanges", true)
                        .put("position", position);
        if (limit("limit", Integer.MAX_VALUE) > EmailLimits.QUERIED) {
            response.put("limit", EmailLimits.QUERIED);
        }
        return response.set("ids", Ijson.strings(ids));
    }

    public String sinceQueryState() {
        var _ = arguments.find("upToId").map(Given::id);
        return arguments.get("sinceQueryState").text();
    }

    /** The response of {@code /queryChanges}. */
    public ObjectNode spliced(long total, Stream<String> removed, Map<Integer, String> added) {
        return withTotal(total)
                .put("oldQueryState", sinceQueryState())
                .put("newQueryState", state())
                .set("removed", Ijson.strings(removed))
                .set(
                        "added",
                        Ijson.array(
                                new TreeMap<>(added)
                                        .entrySet().stream()
                                                .map(it ->
                                                        Ijson.object()
                                                                .put("id", it.getValue())
                                                                .put("index", it.getKey()))));
    }

    private ObjectNode withTotal(long total) {
        return arguments.has("calculateTotal") ? response().put("total", total) : response();
    }
}
