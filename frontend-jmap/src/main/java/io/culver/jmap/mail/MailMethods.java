package io.culver.jmap.mail;

import io.culver.jmap.core.Given;
import io.culver.jmap.core.Ijson;
import io.culver.jmap.core.RequestRooms;
import io.culver.jmap.message.EmailProperties;
import io.culver.jmap.message.Snippets;
import io.culver.model.EmailId;
import io.culver.model.MailboxId;
import io.culver.model.MailboxName;
import io.culver.model.ThreadId;
import io.culver.model.email.EmailLimits;
import io.culver.model.email.EmailRow;
import io.culver.model.email.ObjectChanges;
import io.culver.model.email.ObjectIds;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The methods of the capability for mail. RFC 8621 §1.3.1 */
public final class MailMethods {
    public static final String CAPABILITY = "urn:ietf:params:jmap:mail";
    public static final String COLLATION = "i;unicode-casemap";

    public static final Map<String, Function<MailCall, JsonNode>> METHODS =
            Map.ofEntries(
                    Map.entry("Mailbox/get", MailboxObjects::get),
                    Map.entry("Mailbox/changes", it -> changes(it, ObjectChanges.Type.MAILBOX)),
                    Map.entry("Mailbox/query", it -> new MailboxQuery(it, MailCall.QUERY).page()),
                    Map.entry(
                            "Mailbox/queryChanges",
                            it -> new MailboxQuery(it, MailCall.QUERY_CHANGES).changes()),
                    Map.entry("Mailbox/set", it -> new MailboxSet(it).run()),
                    Map.entry("Thread/get", MailMethods::threads),
                    Map.entry("Thread/changes", it -> changes(it, ObjectChanges.Type.THREAD)),
                    Map.entry("Email/get", MailMethods::emails),
                    Map.entry("Email/changes", it -> changes(it, ObjectChanges.Type.EMAIL)),
                    Map.entry("Email/query", EmailQueries::query),
                    Map.entry("Email/queryChanges", EmailQueries::changes),
                    Map.entry("Email/set", EmailSet::run),
                    Map.entry("Email/copy", EmailCreation::copy),
                    Map.entry("Email/import", EmailCreation::importAll),
                    Map.entry("Email/parse", BlobMethods::parse),
                    Map.entry("SearchSnippet/get", MailMethods::snippets));

    private MailMethods() {}

    /** What the session says of each account. */
    public static JsonNode capability(long messageOctets, boolean mayCreate) {
        return Ijson.object()
                .put("maxMailboxesPerEmail", EmailLimits.MAILBOXES)
                .put("maxMailboxDepth", MailboxName.MAX_LEVELS)
                .put("maxSizeMailboxName", MailboxName.MAX_LEVEL_OCTETS)
                .put("maxSizeAttachmentsPerEmail", messageOctets * 7 / 10) // base64 takes the rest
                .put("mayCreateTopLevelMailbox", mayCreate)
                .set("emailQuerySortOptions", Ijson.strings(sortOptions()));
    }

    private static Stream<String> sortOptions() {
        return Stream.concat(
                        EmailQueries.KEYS.keySet().stream(), EmailQueries.SCOPES.keySet().stream())
                .sorted();
    }

    private static JsonNode emails(MailCall call) {
        call.arguments().allow(MailCall.GET + " " + EmailProperties.ARGUMENTS);
        var properties = new EmailProperties(call.arguments(), true, call.room());
        List<EmailRow> rows = call.ids().map(call::rows).orElseGet(() -> allRows(call));
        return call.got(call.read(rows, properties.needsWholeHeader()).map(properties::of));
    }

    /** RFC 8621 §5.1 */
    private static JsonNode snippets(MailCall call) {
        call.arguments().allow("accountId filter emailIds");
        var snippets = new Snippets(EmailQueries.parse(call).filter());
        List<String> ids =
                new ArrayList<>(
                        MailCall.bounded(call.arguments().get("emailIds").list()).stream()
                                .map(Given::id)
                                .map(call.request().chain()::resolve)
                                .distinct()
                                .toList());
        List<EmailRow> rows = call.rows(ids);
        ids.removeAll(rows.stream().map(row -> ObjectIds.of(row.id())).collect(Collectors.toSet()));
        RequestRooms.Room room = call.room();
        Stream<ObjectNode> found =
                call.read(rows, /* needsWholeHeader= */ false)
                        .map(email -> room.keep(() -> snippets.of(email, room)));
        return call.response().set("list", Ijson.array(found)).set("notFound", Ijson.texts(ids));
    }

    private static List<EmailRow> rows(MailCall call, List<EmailId> ids) {
        List<EmailRow> rows = new ArrayList<>();
        call.account().emails(ids, rows::add);
        return rows;
    }

    private static List<EmailRow> allRows(MailCall call) {
        return AllEmails.read(
                call.account(), /* collapsesThreads= */ false, ids -> rows(call, ids));
    }

    /** RFC 8621 §3 */
    private static JsonNode threads(MailCall call) {
        call.arguments().allow(MailCall.GET);
        Set<String> wanted = call.properties("id emailIds");
        Map<ThreadId, List<EmailRow>> threads =
                call.ids().map(ids -> namedThreads(call, ids)).orElseGet(() -> allThreads(call));
        return call.got(
                threads.entrySet().stream()
                        .map(entry -> thread(entry.getKey(), entry.getValue()).retain(wanted)));
    }

    private static Map<ThreadId, List<EmailRow>> namedThreads(MailCall call, List<String> ids) {
        return readThreads(
                call, ids.stream().flatMap(it -> ObjectIds.thread(it).stream()).toList());
    }

    private static Map<ThreadId, List<EmailRow>> allThreads(MailCall call) {
        return AllEmails.read(
                call.account(),
                /* collapsesThreads= */ true,
                ids -> readThreads(call, rows(call, ids).stream().map(EmailRow::thread).toList()));
    }

    private static Map<ThreadId, List<EmailRow>> readThreads(MailCall call, List<ThreadId> ids) {
        Map<ThreadId, List<EmailRow>> threads = new HashMap<>();
        call.account()
                .threads(
                        ids,
                        row -> {
                            call.room().take(128);
                            threads.computeIfAbsent(row.thread(), _ -> new ArrayList<>()).add(row);
                        });
        return threads;
    }

    private static ObjectNode thread(ThreadId id, List<EmailRow> emails) {
        Stream<String> oldestFirst =
                emails.stream()
                        .sorted(Comparator.comparingLong(EmailRow::received))
                        .map(email -> ObjectIds.of(email.id()));
        return Ijson.object()
                .put("id", ObjectIds.of(id))
                .set("emailIds", Ijson.strings(oldestFirst));
    }

    /** RFC 8620 §5.2 */
    private static JsonNode changes(MailCall call, ObjectChanges.Type type) {
        call.arguments().allow("accountId sinceState maxChanges");
        String since = call.arguments().get("sinceState").text();
        int most = call.limit("maxChanges", EmailLimits.OBJECTS);
        if (most == 0) {
            throw call.arguments().get("maxChanges").invalid("1 or more");
        }
        ObjectChanges changes = call.changes(type, since, most);
        Function<Long, String> id = number -> objectId(type, number);
        String current =
                type == ObjectChanges.Type.MAILBOX ? call.mailboxes().state() : call.state();
        ObjectNode response =
                call.response()
                        .put("oldState", since)
                        .put("newState", changes.reached())
                        .put("hasMoreChanges", !changes.reached().equals(current));
        response.set("created", Ijson.strings(changes.created().stream().map(id)));
        response.set("updated", Ijson.strings(changes.updated().stream().map(id)));
        response.set("destroyed", Ijson.strings(changes.destroyed().stream().map(id)));
        return type == ObjectChanges.Type.MAILBOX
                ? response.set(
                        "updatedProperties",
                        Ijson.texts(changes.isOnlyCounts() ? MailboxObjects.COUNTS : List.of()))
                : response;
    }

    private static String objectId(ObjectChanges.Type type, long number) {
        return switch (type) {
            case MAILBOX -> ObjectIds.of(new MailboxId(number));
            case THREAD -> ObjectIds.of(new ThreadId(number));
            case EMAIL -> ObjectIds.of(new EmailId(number));
        };
    }
}
