package io.culver.jmap.mail;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.culver.imap.store.Account;
import io.culver.imap.store.AccountEmails;
import io.culver.jmap.core.Given;
import io.culver.jmap.core.Ijson;
import io.culver.jmap.core.MethodError;
import io.culver.jmap.core.RequestRooms;
import io.culver.jmap.message.EmailContents;
import io.culver.jmap.message.EmailProperties;
import io.culver.jmap.message.ReadEmail;
import io.culver.model.EmailId;
import io.culver.model.MailboxId;
import io.culver.model.MailboxName;
import io.culver.model.ThreadId;
import io.culver.model.email.EmailFilter;
import io.culver.model.email.EmailLimits;
import io.culver.model.email.EmailQuery;
import io.culver.model.email.EmailRow;
import io.culver.model.email.ObjectChanges;
import io.culver.model.email.ObjectIds;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/** The methods of the capability for mail, for one request. RFC 8621 §1.3.1 */
public final class MailMethods {
    public static final String CAPABILITY = "urn:ietf:params:jmap:mail";
    public static final String COLLATION = "i;unicode-casemap";

    private static final Map<String, Function<MailCall, JsonNode>> METHODS =
            Map.ofEntries(
                    Map.entry("Mailbox/get", MailboxObjects::get),
                    Map.entry("Mailbox/changes", it -> changes(it, ObjectChanges.Type.MAILBOX)),
                    Map.entry("Mailbox/query", it -> new MailboxQuery(it, MailCall.QUERY).page()),
                    Map.entry(
                            "Mailbox/queryChanges",
                            it -> new MailboxQuery(it, MailCall.QUERY_CHANGES).changes()),
                    Map.entry("Mailbox/set", _ -> refuseChange()),
                    Map.entry("Thread/get", MailMethods::threads),
                    Map.entry("Thread/changes", it -> changes(it, ObjectChanges.Type.THREAD)),
                    Map.entry("Email/get", MailMethods::emails),
                    Map.entry("Email/changes", it -> changes(it, ObjectChanges.Type.EMAIL)),
                    Map.entry("Email/query", EmailQueries::query),
                    Map.entry("Email/queryChanges", EmailQueries::changes),
                    Map.entry("Email/set", _ -> refuseChange()),
                    Map.entry("Email/copy", _ -> refuseChange()),
                    Map.entry("Email/import", _ -> refuseChange()));

    private MailMethods() {}

    /** The methods by their names. */
    public static Map<String, Function<Given, JsonNode>> of(
            Map<String, Account> accounts, RequestRooms.Room room) {
        Map<String, AccountEmails> used = new HashMap<>();
        Function<Given, MailCall> calls =
                arguments ->
                        new MailCall(
                                arguments,
                                used.computeIfAbsent(
                                        arguments.get("accountId").text(),
                                        id ->
                                                Optional.ofNullable(accounts.get(id))
                                                        .orElseThrow(() ->
                                                                new MethodError(
                                                                        "accountNotFound",
                                                                        "The session has no such account"))
                                                        .emails()),
                                room);
        return METHODS.entrySet().stream()
                .collect(Collectors.toMap(Map.Entry::getKey, it -> calls.andThen(it.getValue())));
    }

    /** What the session says of each account. */
    public static JsonNode capability() {
        return Ijson.object()
                .putNull("maxMailboxesPerEmail")
                .put("maxMailboxDepth", MailboxName.MAX_LEVELS)
                .put("maxSizeMailboxName", MailboxName.MAX_LEVEL_OCTETS)
                .put("maxSizeAttachmentsPerEmail", 0)
                .put("mayCreateTopLevelMailbox", false)
                .set(
                        "emailQuerySortOptions",
                        Ijson.strings(
                                Stream.concat(
                                                EmailQueries.KEYS.keySet().stream(),
                                                EmailQueries.SCOPES.keySet().stream())
                                        .sorted()));
    }

    private static JsonNode refuseChange() {
        throw new MethodError("accountReadOnly", "Mail is changed by IMAP");
    }

    private static JsonNode emails(MailCall call) {
        call.arguments().allow(MailCall.GET + " " + EmailProperties.ARGUMENTS);
        var properties = new EmailProperties(call.arguments(), call.room());
        return call.got(
                rows(
                                call,
                                call.ids()
                                        .map(ids ->
                                                ids.stream()
                                                        .flatMap(it -> ObjectIds.email(it).stream())
                                                        .toList())
                                        .orElseGet(() -> all(call, false)))
                        .stream()
                        .gather(Gatherers.windowFixed(EmailContents.BATCH))
                        .flatMap(some -> {
                            var contents = new EmailContents(call.account(), some);
                            return some.stream()
                                    .map(it -> properties.of(new ReadEmail(it, contents)));
                        }));
    }

    private static List<EmailRow> rows(MailCall call, List<EmailId> ids) {
        List<EmailRow> rows = new ArrayList<>();
        call.account().emails(ids, rows::add);
        return rows;
    }

    private static List<EmailId> all(MailCall call, boolean collapsesThreads) {
        return MailCall.bounded(
                call.account()
                        .query(
                                new EmailQuery(
                                        new EmailFilter.Group(EmailFilter.Operator.AND, List.of()),
                                        List.of(),
                                        collapsesThreads),
                                new EmailQuery.Window(Optional.empty(), 0, EmailLimits.OBJECTS + 1))
                        .ids());
    }

    /** RFC 8621 §3 */
    private static JsonNode threads(MailCall call) {
        call.arguments().allow(MailCall.GET);
        Set<String> wanted = call.properties("id emailIds");
        List<ThreadId> ids =
                call.ids()
                        .map(given -> given.stream().flatMap(it -> ObjectIds.thread(it).stream()))
                        .orElseGet(() -> rows(call, all(call, true)).stream().map(EmailRow::thread))
                        .toList();
        Map<ThreadId, List<EmailRow>> threads = new HashMap<>();
        call.account()
                .threads(
                        ids,
                        it -> {
                            call.room().take(128);
                            threads.computeIfAbsent(it.thread(), _ -> new ArrayList<>()).add(it);
                        });
        return call.got(
                threads.entrySet().stream()
                        .map(thread ->
                                Ijson.object()
                                        .put("id", ObjectIds.of(thread.getKey()))
                                        .<ObjectNode>set(
                                                "emailIds",
                                                Ijson.strings(
                                                        thread.getValue().stream()
                                                                .sorted(
                                                                        Comparator.comparingLong(
                                                                                EmailRow::received))
                                                                .map(it -> ObjectIds.of(it.id()))))
                                        .retain(wanted)));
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
        Function<Long, String> id =
                it ->
                        switch (type) {
                            case MAILBOX -> ObjectIds.of(new MailboxId(it));
                            case THREAD -> ObjectIds.of(new ThreadId(it));
                            case EMAIL -> ObjectIds.of(new EmailId(it));
                        };
        ObjectNode response =
                call.response()
                        .put("oldState", since)
                        .put("newState", changes.reached())
                        .put("hasMoreChanges", !changes.reached().equals(call.state()));
        response.set("created", Ijson.strings(changes.created().stream().map(id)));
        response.set("updated", Ijson.strings(changes.updated().stream().map(id)));
        response.set("destroyed", Ijson.strings(changes.destroyed().stream().map(id)));
        return type == ObjectChanges.Type.MAILBOX
                ? response.set(
                        "updatedProperties",
                        Ijson.texts(changes.isOnlyCounts() ? MailboxObjects.COUNTS : List.of()))
                : response;
    }
}
