package io.culver.jmap.user;

import io.culver.jmap.core.Given;
import io.culver.jmap.core.Ijson;
import io.culver.jmap.core.SetCall;
import io.culver.jmap.mail.FilterTree;
import io.culver.jmap.mail.MailCall;
import io.culver.jmap.message.Blobs;
import io.culver.mime.UnicodeCasemap;
import io.culver.model.email.HashedState;
import io.culver.model.email.SetError;
import io.culver.model.sieve.ScriptLanguage;
import io.culver.model.sieve.ScriptName;
import io.culver.model.sieve.UserScripts;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The capability for the Sieve scripts that ManageSieve has, too. RFC 9661 */
public final class SieveScripts {
    public static final String CAPABILITY = "urn:ietf:params:jmap:sieve";
    public static final Map<String, Function<MailCall, JsonNode>> METHODS =
            Map.of(
                    "SieveScript/get", it -> all(it).get(it, "id name blobId isActive"),
                    "SieveScript/changes", it -> all(it).changes(it),
                    "SieveScript/query", it -> select(it).query(it),
                    "SieveScript/queryChanges", it -> select(it).queryChanges(it),
                    "SieveScript/set", it -> new SieveScriptSet(it).run(),
                    "SieveScript/validate", SieveScripts::validate);

    private SieveScripts() {}

    /** Adds the capability to a session. RFC 9661 §1.2.1 */
    public static void offer(ObjectNode session, String account, ScriptLanguage sieve) {
        session.withObjectProperty("capabilities")
                .putObject(CAPABILITY)
                .put("implementation", "Culver");
        session.withObjectProperty("primaryAccounts").put(CAPABILITY, account);
        session.withObjectProperty("accounts")
                .withObjectProperty(account)
                .withObjectProperty("accountCapabilities")
                .putObject(CAPABILITY)
                .put("maxSizeScriptName", 4 * ScriptName.MAX_LENGTH)
                .put("maxSizeScript", UserScripts.OCTETS_MAX)
                .put("maxNumberScripts", UserScripts.MAX)
                .put("maxNumberRedirects", sieve.redirects())
                .putNull("externalLists")
                .set("sieveExtensions", Ijson.strings(sieve.extensions().stream().sorted()))
                .set("notificationMethods", Ijson.strings(sieve.notifyMethods().stream().sorted()));
    }

    public static FewObjects of(UserScripts scripts) {
        return new FewObjects(
                scripts.texts().keySet().stream().map(it -> json(scripts, it)).toList(),
                HashedState.of(scripts));
    }

    static ObjectNode json(UserScripts scripts, ScriptName name) {
        return Ijson.object()
                .put("id", scripts.ids().get(name))
                .put("name", Ijson.clean(name.value()))
                .put("blobId", Blobs.idOfScript(scripts.text(name)))
                .put("isActive", scripts.active().equals(Optional.of(name)));
    }

    private static FewObjects all(MailCall call) {
        return of(call.request().user().scripts());
    }

    private static FewObjects select(MailCall call) {
        return all(call).select(call, SieveScripts::condition, Set.of("name", "isActive"));
    }

    private static Predicate<JsonNode> condition(Given given) {
        return switch (given.name()) {
            case "name" -> {
                String wanted = UnicodeCasemap.fold(given.text());
                yield it -> UnicodeCasemap.fold(it.path("name").asString()).contains(wanted);
            }
            case "isActive" -> {
                boolean wanted = given.bool();
                yield it -> it.path("isActive").booleanValue() == wanted;
            }
            default -> throw FilterTree.unsupported("There is no condition " + given.name());
        };
    }

    /** RFC 9661 §2.6 */
    private static JsonNode validate(MailCall call) {
        call.arguments().allow("accountId blobId");
        String blob = call.arguments().get("blobId").id();
        ObjectNode response = call.response().putNull("error");
        SetCall.attempt(() -> validText(call, blob))
                .ifPresent(it -> response.set("error", SetCall.json(it)));
        return response;
    }

    /** Fails with a {@link SetError}. RFC 9661 §2.2 */
    static String validText(MailCall call, String blob) {
        var found = call.request().blobs().find(call.account(), blob);
        if (found.isEmpty()) {
            throw new SetError("blobNotFound", "There is no such blob", List.of(blob), 0);
        }
        byte[] octets = Blobs.read(found.get().get(), UserScripts.OCTETS_MAX + 1);
        UserScripts.requireSize(octets.length);
        String text = new String(octets, StandardCharsets.UTF_8);
        Optional<String> refusal =
                Arrays.equals(octets, text.getBytes(StandardCharsets.UTF_8))
                        ? call.request().server().sieve().refusal(text)
                        : Optional.of("The script is not in UTF-8");
        if (refusal.isPresent()) {
            throw new SetError("invalidSieve", refusal.get());
        }
        return text;
    }
}
