package io.culver.jmap.mail;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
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
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** {@code Email/set}. All updates and destructions are one call to the node. RFC 8621 §4.6 */
final class EmailSet {
    private EmailSet() {}

    static JsonNode run(MailCall call) {
        call.allowChange(SetCall.ARGUMENTS);
        EmailChanges changes = call.account().change(call.ifInState());
        var results = new SetCall(call.arguments(), call.request().chain());
        results.createEach(new EmailCreation(call, changes)::create);
        Set<String> destroys = new LinkedHashSet<>(results.destroys());
        List<EmailPatch> patches = new ArrayList<>();
        Map<JsonNode, EmailPatch> parsed = new HashMap<>();
        results.updates()
                .forEach((id, it) ->
                        SetCall.attempt(
                                        () -> {
                                            EmailId email =
                                                    ObjectIds.email(id)
                                                            .orElseThrow(SetError::notFound);
                                            if (destroys.contains(id)) {
                                                throw new SetError(
                                                        "willDestroy",
                                                        "The same call destroys the email");
                                            }
                                            EmailPatch same = parsed.get(it.json());
                                            patches.add(
                                                    same == null
                                                            ? patch(call, email, it, parsed)
                                                            : new EmailPatch(
                                                                    email,
                                                                    false,
                                                                    same.keywords(),
                                                                    same.mailboxes()));
                                        })
                                .ifPresent(
                                        error -> results.refuse(SetCall.NOT_UPDATED, id, error)));
        destroys.forEach(id ->
                ObjectIds.email(id)
                        .map(EmailPatch::destroying)
                        .ifPresentOrElse(
                                patches::add,
                                () ->
                                        results.refuse(
                                                SetCall.NOT_DESTROYED, id, SetError.notFound())));
        Map<EmailId, SetError> refused =
                patches.isEmpty() && changes.hasBegun() ? Map.of() : changes.set(patches);
        for (EmailPatch it : patches) {
            String id = ObjectIds.of(it.id());
            SetError error = refused.get(it.id());
            if (error != null) {
                results.refuse(
                        it.destroys() ? SetCall.NOT_DESTROYED : SetCall.NOT_UPDATED, id, error);
            } else if (it.destroys()) {
                results.destroyed(id);
            } else {
                results.updated(id, Ijson.object());
            }
        }
        return call.changed(changes.oldState(), call.state(), results);
    }

    /** Remembers a patch that means the same for each email. */
    private static EmailPatch patch(
            MailCall call, EmailId id, Given given, Map<JsonNode, EmailPatch> parsed) {
        var wrong = new WrongProperties();
        Map<List<String>, Given> rest = new LinkedHashMap<>(PatchObject.of(given).values());
        var patch =
                new EmailPatch(
                        id,
                        false,
                        take("keywords", rest, wrong, EmailKeywords::storable),
                        take("mailboxIds", rest, wrong, it -> MailboxSet.mailbox(call, it)));
        if (!rest.isEmpty()) {
            requireUnchanged(call, id, new PatchObject(rest), wrong);
        }
        wrong.refuse();
        if (rest.isEmpty()) {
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
            return new EmailPatch.Members<>(
                    true,
                    whole.json().isNull()
                            ? Set.of()
                            : wrong.read(whole, it -> members(it, member)).orElse(Set.of()),
                    Set.of());
        }
        var change = new EmailPatch.Members<T>(false, new HashSet<>(), new HashSet<>());
        paths.forEach((path, it) -> {
            if (!path.getFirst().equals(property)) {
                return;
            }
            if (path.size() > 2) {
                throw PatchObject.invalid(it.name() + " is not inside an object");
            }
            var key = new Given(it.name(), TextNode.valueOf(path.getLast()));
            if (it.json().isNull()) {
                new WrongProperties()
                        .read(key, member)
                        .ifPresent(change.removed()::add); // what cannot exist is absent already
            } else {
                wrong.check(
                        it.name(),
                        () -> {
                            requireTrue(it);
                            change.added().add(member.apply(key));
                        });
            }
        });
        paths.keySet().removeIf(it -> it.getFirst().equals(property));
        return change;
    }

    static <T> Set<T> members(Given set, Function<Given, T> member) {
        set.properties().forEach(EmailSet::requireTrue);
        return set.properties()
                .map(it ->
                        member.apply(
                                new Given(
                                        "each key of " + set.name(), TextNode.valueOf(it.name()))))
                .collect(Collectors.toSet());
    }

    private static void requireTrue(Given it) {
        if (!it.json().booleanValue()) {
            throw it.invalid("true");
        }
    }

    /** A client may send a whole email back. RFC 8620 §5.3 */
    private static void requireUnchanged(
            MailCall call, EmailId id, PatchObject patch, WrongProperties wrong) {
        ReadEmail email =
                call.read(call.rows(List.of(ObjectIds.of(id))))
                        .findAny()
                        .orElseThrow(SetError::notFound);
        ObjectNode before = Ijson.object();
        patch.values().keySet().stream()
                .map(List::getFirst)
                .distinct()
                .forEach(name ->
                        wrong.check(
                                name,
                                () ->
                                        before.setAll(
                                                new EmailProperties(
                                                                new Given(
                                                                        "arguments",
                                                                        Ijson.object()
                                                                                .set(
                                                                                        "properties",
                                                                                        Ijson.texts(
                                                                                                List
                                                                                                        .of(
                                                                                                                name)))),
                                                                true,
                                                                call.room())
                                                        .of(email))));
        patch.differences(before)
                .forEachEntry((name, _) -> wrong.add(name, name + " cannot be changed"));
    }
}
