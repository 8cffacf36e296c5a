package io.culver.jmap.user;

import io.culver.imap.store.Account;
import io.culver.jmap.core.Given;
import io.culver.jmap.core.PatchObject;
import io.culver.jmap.core.SetCall;
import io.culver.jmap.core.WrongProperties;
import io.culver.jmap.mail.MailCall;
import io.culver.model.AnnotationName;
import io.culver.model.Octets;
import io.culver.model.email.HashedState;
import io.culver.model.email.SetError;
import io.culver.model.sieve.ScriptName;
import io.culver.model.sieve.UserScripts;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * One call of {@code SieveScript/set}. It changes the annotations as ManageSieve does, so the
 * account's node applies the same rules. RFC 9661 §2.4
 */
final class SieveScriptSet {
    private static final String ACTIVATE = "onSuccessActivateScript";
    private static final String DEACTIVATE = "onSuccessDeactivateScript";

    private final MailCall call;
    private final Account account;
    private final Map<AnnotationName, Octets> annotations;
    private UserScripts scripts;

    SieveScriptSet(MailCall call) {
        this.call = call;
        account = call.request().login().own();
        annotations = new HashMap<>(account.metadata(Optional.empty()));
        scripts = UserScripts.of(annotations);
    }

    JsonNode run() {
        FewObjects before = SieveScripts.of(scripts);
        SetCall results = before.set(call, " " + ACTIVATE + " " + DEACTIVATE);
        Optional<String> toActivate = call.arguments().find(ACTIVATE).map(Given::text);
        boolean deactivates = call.arguments().has(DEACTIVATE);

        results.createEach(this::create);
        results.updateEach(this::update);
        results.destroyEach(this::destroy);
        if (Stream.of(SetCall.NOT_CREATED, SetCall.NOT_UPDATED, SetCall.NOT_DESTROYED)
                .noneMatch(results.response()::hasNonNull)) {
            Optional<ScriptName> staying = deactivates ? Optional.empty() : scripts.active();
            activate(
                    toActivate
                            .map(call.request().chain()::resolve)
                            .flatMap(this::find)
                            .or(() -> staying),
                    results);
        }
        return call.changed(
                Optional.of(before.state()), HashedState.of(scripts).toString(), results);
    }

    private ObjectNode create(Given given) {
        WrongProperties wrong = new WrongProperties().allow(given, "name blobId");
        ScriptName name = wrong.find(given, "name", SieveScriptSet::name).orElseGet(this::freeName);
        Optional<String> blob = wrong.read(given.get("blobId"), Given::id);
        wrong.refuse();
        requireFree(name);
        store(scripts.put(name, SieveScripts.validText(call, blob.orElseThrow())));
        return PatchObject.differing(SieveScripts.json(scripts, name), given.json());
    }

    private ObjectNode update(String id, PatchObject patch) {
        ScriptName from = find(id).orElseThrow(SetError::notFound);
        ObjectNode old = SieveScripts.json(scripts, from);
        ObjectNode changed = patch.differences(old);
        if (changed.isEmpty()) {
            return changed;
        }
        var given = new Given(id, old.setAll(changed));
        WrongProperties wrong = new WrongProperties().allow(new Given(id, changed), "name blobId");
        ScriptName to = wrong.find(given, "name", SieveScriptSet::name).orElse(from);
        Optional<String> blob = wrong.read(given.get("blobId"), Given::id);
        wrong.refuse();
        requireNotVacation(from);
        String text =
                changed.has("blobId")
                        ? SieveScripts.validText(call, blob.orElseThrow())
                        : scripts.text(from);
        if (to.equals(from)) {
            store(scripts.put(from, text));
        } else {
            requireFree(to);
            store(scripts.rename(from, to, text));
        }
        return PatchObject.differing(SieveScripts.json(scripts, to), given.json());
    }

    private void destroy(String id) {
        ScriptName name = find(id).orElseThrow(SetError::notFound);
        requireNotVacation(name);
        if (scripts.active().equals(Optional.of(name))) {
            throw new SetError("sieveIsActive", "Deactivate the script first");
        }
        store(scripts.delete(name));
    }

    private void activate(Optional<ScriptName> next, SetCall results) {
        Optional<ScriptName> former = scripts.active();
        if (!next.equals(former)) {
            store(next.map(scripts::activate).orElseGet(UserScripts::deactivate));
            former.ifPresent(it -> reported(it, results).put("isActive", false));
            next.ifPresent(it -> reported(it, results).put("isActive", true));
        }
    }

    /** The script's properties in the response, as a created or an updated one. */
    private ObjectNode reported(ScriptName name, SetCall results) {
        String id = Objects.requireNonNull(scripts.ids().get(name));
        for (JsonNode it : results.response().path("created")) {
            if (it instanceof ObjectNode created && it.path("id").asString().equals(id)) {
                return created;
            }
        }
        return results.response().withObjectProperty("updated").withObjectProperty(id);
    }

    private void store(Map<AnnotationName, Optional<Octets>> changes) {
        account.setMetadata(Optional.empty(), changes);
        changes.forEach((name, value) -> annotations.compute(name, (_, _) -> value.orElse(null)));
        scripts = UserScripts.of(annotations);
    }

    private Optional<ScriptName> find(String id) {
        return scripts.ids().entrySet().stream()
                .filter(it -> it.getValue().equals(id))
                .map(Map.Entry::getKey)
                .findAny();
    }

    private static ScriptName name(Given given) {
        try {
            return new ScriptName(given.text());
        } catch (IllegalArgumentException _) {
            throw given.invalid("1 to " + ScriptName.MAX_LENGTH + " printable characters");
        }
    }

    private ScriptName freeName() {
        return IntStream.rangeClosed(1, scripts.texts().size() + 1)
                .mapToObj(it -> new ScriptName("script-" + it))
                .filter(it -> !scripts.texts().containsKey(it))
                .findFirst()
                .orElseThrow();
    }

    private void requireFree(ScriptName name) {
        String existing = scripts.ids().get(name);
        if (existing != null) {
            throw new SetError(
                    "alreadyExists", "There is a script of this name", List.of(existing), 0);
        }
        requireNotVacation(name);
    }

    /** RFC 9661 §4 */
    private static void requireNotVacation(ScriptName name) {
        if (name.equals(UserScripts.ABSENCE)) {
            throw SetError.forbidden("Only VacationResponse/set changes this script");
        }
    }
}
