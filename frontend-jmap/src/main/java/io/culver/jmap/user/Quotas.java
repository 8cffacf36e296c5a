package io.culver.jmap.user;

import io.culver.imap.store.Account;
import io.culver.jmap.core.Given;
import io.culver.jmap.core.Ijson;
import io.culver.jmap.mail.FilterTree;
import io.culver.jmap.mail.MailCall;
import io.culver.jmap.mail.MailMethods;
import io.culver.model.Quota;
import io.culver.model.QuotaResource;
import io.culver.model.email.HashedState;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The capability for quotas: one object for each resource that has a limit. RFC 9425 */
public final class Quotas {
    public static final String CAPABILITY = "urn:ietf:params:jmap:quota";
    private static final String PROPERTIES =
            "id resourceType used hardLimit scope name types warnLimit softLimit description";

    /** The largest whole number that JMAP allows. */
    private static final long LIMIT_MAX = (1L << 53) - 1;

    public static final Map<String, Function<MailCall, JsonNode>> METHODS =
            Map.of(
                    "Quota/get", call -> known(call).get(call, PROPERTIES),
                    "Quota/changes", call -> known(call).changes(call).putNull("updatedProperties"),
                    "Quota/query", call -> select(call).query(call),
                    "Quota/queryChanges", call -> select(call).queryChanges(call));

    private Quotas() {}

    public static FewObjects of(Account account) {
        Quota quota = account.quota("");
        List<ObjectNode> objects = new ArrayList<>();
        for (QuotaResource resource : QuotaResource.values()) {
            long used = quota.usage().getOrDefault(resource, 0L);
            quota.limits()
                    .of(resource)
                    .ifPresent(limit -> objects.add(json(resource, used, limit)));
        }
        return new FewObjects(List.copyOf(objects), HashedState.of(quota));
    }

    private static ObjectNode json(QuotaResource resource, long used, long limit) {
        String name = resource.name().toLowerCase(Locale.ROOT);
        String type = resource == QuotaResource.MAILBOX ? "Mailbox" : "Email";
        return Ijson.object()
                .put("id", name)
                .put("name", name)
                .put("resourceType", resource == QuotaResource.STORAGE ? "octets" : "count")
                .put("used", used)
                .put("hardLimit", Math.min(limit, LIMIT_MAX))
                .put("scope", "account")
                .putNull("warnLimit")
                .putNull("softLimit")
                .putNull("description")
                .set("types", Ijson.texts(List.of(type)));
    }

    /** RFC 9425 §4.1 */
    private static FewObjects known(MailCall call) {
        return call.request().chain().uses(MailMethods.CAPABILITY)
                ? of(call.request().login().own())
                : FewObjects.NONE;
    }

    private static FewObjects select(MailCall call) {
        return known(call).select(call, Quotas::condition, Set.of("name", "used"));
    }

    private static Predicate<JsonNode> condition(Given given) {
        return switch (given.name()) {
            case "name" -> quota -> nameContains(quota, given.text());
            case "scope", "resourceType" ->
                    quota -> quota.path(given.name()).asString().equals(given.text());
            case "type" -> quota -> quota.path("types").path(0).asString().equals(given.text());
            default -> throw FilterTree.unsupported("There is no condition " + given.name());
        };
    }

    private static boolean nameContains(JsonNode quota, String text) {
        return quota.path("name").asString().contains(text.toLowerCase(Locale.ROOT));
    }
}
