package io.culver.jmap.user;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.culver.imap.store.Account;
import io.culver.jmap.core.Ijson;
import io.culver.jmap.mail.FilterTree;
import io.culver.jmap.mail.MailCall;
import io.culver.jmap.mail.MailMethods;
import io.culver.model.Quota;
import io.culver.model.QuotaResource;
import io.culver.model.email.HashedState;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** The capability for quotas: one object for each resource that has a limit. RFC 9425 */
public final class Quotas {
    public static final String CAPABILITY = "urn:ietf:params:jmap:quota";
    public static final Map<String, Function<MailCall, JsonNode>> METHODS =
            Map.of(
                    "Quota/get",
                    it ->
                            known(it)
                                    .get(
                                            it,
                                            "id resourceType used hardLimit scope name types warnLimit softLimit description"),
                    "Quota/changes",
                    it -> known(it).changes(it).putNull("updatedProperties"),
                    "Quota/query",
                    it -> select(it).query(it),
                    "Quota/queryChanges",
                    it -> select(it).queryChanges(it));

    private Quotas() {}

    public static FewObjects of(Account account) {
        Quota quota = account.quota("");
        return new FewObjects(
                Stream.of(QuotaResource.values())
                        .flatMap(it ->
                                quota
                                        .limits()
                                        .of(it)
                                        .map(limit -> {
                                            String name = it.name().toLowerCase(Locale.ROOT);
                                            return Ijson.object()
                                                    .put("id", name)
                                                    .put("name", name)
                                                    .put(
                                                            "resourceType",
                                                            it == QuotaResource.STORAGE
                                                                    ? "octets"
                                                                    : "count")
                                                    .put("used", quota.usage().getOrDefault(it, 0L))
                                                    .put(
                                                            "hardLimit",
                                                            Math.min(limit, (1L << 53) - 1))
                                                    .put("scope", "account")
                                                    .putNull("warnLimit")
                                                    .putNull("softLimit")
                                                    .putNull("description")
                                                    .<ObjectNode>set(
                                                            "types",
                                                            Ijson.texts(
                                                                    List.of(
                                                                            it
                                                                                            == QuotaResource
                                                                                                    .MAILBOX
                                                                                    ? "Mailbox"
                                                                                    : "Email")));
                                        })
                                        .stream())
                        .toList(),
                HashedState.of(quota));
    }

    /** RFC 9425 §4.1 */
    private static FewObjects known(MailCall call) {
        return call.request().chain().uses(MailMethods.CAPABILITY)
                ? of(call.request().login().own())
                : FewObjects.NONE;
    }

    private static FewObjects select(MailCall call) {
        return known(call)
                .select(
                        call,
                        given ->
                                switch (given.name()) {
                                    case "name" ->
                                            it ->
                                                    it.path("name")
                                                            .asText()
                                                            .contains(
                                                                    given.text()
                                                                            .toLowerCase(
                                                                                    Locale.ROOT));
                                    case "scope", "resourceType" ->
                                            it ->
                                                    it.path(given.name())
                                                            .asText()
                                                            .equals(given.text());
                                    case "type" ->
                                            it ->
                                                    it.path("types")
                                                            .path(0)
                                                            .asText()
                                                            .equals(given.text());
                                    default ->
                                            throw FilterTree.unsupported(
                                                    "There is no condition " + given.name());
                                },
                        Set.of("name", "used"));
    }
}
