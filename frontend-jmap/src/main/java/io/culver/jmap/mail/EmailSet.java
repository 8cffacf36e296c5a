package io.culver.jmap.mail;

import io.culver.imap.store.EmailChanges;
import io.culver.jmap.core.Given;
import io.culver.jmap.core.Ijson;
import io.culver.jmap.core.PatchObject;
import io.culver.jmap.core.SetCall;
import io.culver.jmap.core.WrongProperties;
import io.culver.jmap.message.EmailKeywords;
import io.culver.jmap.message.EmailProperties;
import io.culver.jmap.message.ReadEmail;
import io.culver.model.EmailId;
import io.culver.model.email.EmailPatch;
import io.culver.model.email.ObjectIds;
import io.culver.model.email.SetError;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.BooleanNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/** {@code Email/set}. All updates and destructions are one call to the node. RFC 8621 §4.6 */
final class EmailSet {
    private final MailCall call;
    private final EmailChanges changes;
    private final SetCall results;

    /** The updates and destructions that the node is to make. */
    private final List<EmailPatch> patches = new ArrayList<>();

    /** By their JSON, as clients often send the same patch for many emails. */
    private final Map<JsonNode, EmailPatch> parsed = new HashMap<>();

    private boolean isDraftRefused;

    private EmailSet(MailCall call) {
        call.allowChange(SetCall.ARGUMENTS);
        this.call = call;
        changes = call.account().change(call.ifInState());
        results = new SetCall(call.arguments(), call.request().chain());
    }

    static JsonNode run(MailCall call) {
        return new EmailSet(call).answer();
    }

    private JsonNode answer() {
        results.createEach(this::create);
        Set<String> destroys = new LinkedHashSet<>(results.destroys());
        results.updates().forEach((id, patch) -> planUpdate(id, patch, destroys));
        destroys.forEach(this::planDestruction);
        // Even without patches, one call must reach the node, which checks ifInState.
        Map<EmailId, SetError> refused =
                patches.isEmpty() && changes.hasBegun() ? Map.of() : changes.set(patches);
        report(refused);
        return call.changed(changes.oldState(), call.state(), results);
    }

    private ObjectNode create(Given email) {
        try {
            return new EmailCreation(call, changes).create(email);
        } catch (SetError refusal) {
            isDraftRefused |=
                    refusal.type().equals("blobNotFound")
                            || email.json().path("keywords").has("$draft");
            throw refusal;
        }
    }

    private void planUpdate(String id, Given patch, Set<String> destroys) {
        SetCall.attempt(() -> patches.add(update(id, patch, destroys)))
                .ifPresent(error -> results.refuse(SetCall.NOT_UPDATED, id, error));
    }

    private EmailPatch update(String id, Given patch, Set<String> destroys) {
        EmailId email = ObjectIds.email(id).orElseThrow(SetError::notFound);
        if (destroys.contains(id)) {
            throw new SetError("willDestroy", "The same call destroys the email");
        }
        EmailPatch same = parsed.get(patch.json());
        return same == null
                ? parse(email, patch)
                : new EmailPatch(email, false, same.keywords(), same.mailboxes());
    }

    private void planDestruction(String id) {
        Optional<EmailId> email = ObjectIds.email(id);
        if (isDraftRefused) {
            // Deviates from RFC 8620 §5.3: a program that replaces a draft would be left with none.
            results.refuse(
                    SetCall.NOT_DESTROYED,
                    id,
                    SetError.forbidden("A new email of the same call was refused"));
        } else if (email.isPresent()) {
            patches.add(EmailPatch.destroying(email.get()));
        } else {
            results.refuse(SetCall.NOT_DESTROYED, id, SetError.notFound());
        }
    }

    private void report(Map<EmailId, SetError> refused) {
        for (EmailPatch patch : patches) {
            String id = ObjectIds.of(patch.id());
            SetError error = refused.get(patch.id());
            if (error != null) {
                results.refuse(
                        patch.destroys() ? SetCall.NOT_DESTROYED : SetCall.NOT_UPDATED, id, error);
            } else if (patch.destroys()) {
                results.destroyed(id);
            } else {
                results.updated(id, Ijson.object());
            }
        }
    }

    private EmailPatch parse(EmailId id, Given given) {
        var wrong = new WrongProperties();
        Map<List<String>, Given> rest = new LinkedHashMap<>(PatchObject.of(given).values());
        var keywords = take("keywords", rest, wrong, EmailKeywords::storable);
        var mailboxes =
                take("mailboxIds", rest, wrong, mailbox -> MailboxSet.mailbox(call, mailbox));
        var patch = new EmailPatch(id, false, keywords, mailboxes);
        if (!rest.isEmpty()) {
            requireUnchanged(id, new PatchObject(rest), wrong);
        }
        wrong.refuse();
        if (rest.isEmpty()) { // other properties must be compared with each email
            parsed.put(given.json(), patch);
        }
        return patch;
    }

    /** Removes the paths of a property that is a set, and returns their change. */
    private static <T> EmailPatch.Members<T> take(
            String property,
            Map<List<String>, Given> paths,
            WrongProperties wrong,
            Function<Given, T> member) {
        Given whole = paths.remove(List.of(property));
        if (whole != null) {
            Set<T> all =
                    whole.json().isNull()
                            ? Set.of()
                            : wrong.read(whole, set -> members(set, member)).orElse(Set.of());
            return new EmailPatch.Members<>(true, all, Set.of());
        }
        var change = new EmailPatch.Members<T>(false, new HashSet<>(), new HashSet<>());
        paths.forEach((path, value) -> {
            if (!path.getFirst().equals(property)) {
                return;
            }
            if (path.size() > 2) {
                throw PatchObject.invalid(value.name() + " is not inside an object");
            }
            var key = new Given(value.name(), StringNode.valueOf(path.getLast()));
            if (isRemoval(value)) {
                new WrongProperties()
                        .read(key, member)
                        .ifPresent(change.removed()::add); // what cannot exist is absent already
            } else {
                wrong.check(
                        value.name(),
                        () -> {
                            requireTrue(value);
                            change.added().add(member.apply(key));
                        });
            }
        });
        paths.keySet().removeIf(path -> path.getFirst().equals(property));
        return change;
    }

    static <T> Set<T> members(Given set, Function<Given, T> member) {
        // False stays refused: it looks like a patch, but would remove all other members.
        List<Given> present = set.properties().filter(it -> !it.json().isNull()).toList();
        present.forEach(EmailSet::requireTrue);
        return present.stream()
                .map(entry ->
                        new Given("each key of " + set.name(), StringNode.valueOf(entry.name())))
                .map(member)
                .collect(Collectors.toSet());
    }

    /** Deviates from RFC 8621 §4.1.1: programs send false. */
    private static boolean isRemoval(Given value) {
        return value.json().isNull() || value.json().equals(BooleanNode.FALSE);
    }

    private static void requireTrue(Given value) {
        if (!value.json().booleanValue(false)) {
            throw value.invalid("true");
        }
    }

    /** A client may send a whole email back. RFC 8620 §5.3 */
    private void requireUnchanged(EmailId id, PatchObject patch, WrongProperties wrong) {
        ReadEmail email =
                call.read(call.rows(List.of(ObjectIds.of(id))), /* needsWholeHeader= */ true)
                        .findAny()
                        .orElseThrow(SetError::notFound);
        ObjectNode before = Ijson.object();
        List<String> names =
                patch.values().keySet().stream().map(List::getFirst).distinct().toList();
        for (String name : names) { // one at a time, so that each unknown property is named
            wrong.check(name, () -> before.setAll(property(email, name)));
        }
        patch.differences(before)
                .forEachEntry((name, _) -> wrong.add(name, name + " cannot be changed"));
    }

    /** An object with this one property, as {@code Email/get} would return it. */
    private ObjectNode property(ReadEmail email, String name) {
        ObjectNode arguments = Ijson.object().set("properties", Ijson.texts(List.of(name)));
        return new EmailProperties(new Given("arguments", arguments), true, call.room()).of(email);
    }
}
