package io.culver.jmap.mail;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.culver.imap.store.EmailChanges;
import io.culver.jmap.core.Given;
import io.culver.jmap.core.Ijson;
import io.culver.jmap.core.PatchObject;
import io.culver.jmap.core.SetCall;
import io.culver.jmap.core.WrongProperties;
import io.culver.model.MailboxId;
import io.culver.model.MailboxName;
import io.culver.model.email.MailboxEdit;
import io.culver.model.email.ObjectIds;
import io.culver.model.email.SetError;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * {@code Mailbox/set}. What is refused is tried again while other edits succeed, so their order
 * does not matter. For one call. RFC 8621 §2.5
 */
final class MailboxSet {
    private static final String MUTABLE = "name parentId role sortOrder isSubscribed";
    private final MailCall call;
    private final SetCall results;
    private final EmailChanges changes;
    private final boolean removesEmails;
    private final Map<String, SetError> notCreated = new LinkedHashMap<>();
    private final Map<String, SetError> notUpdated = new LinkedHashMap<>();
    private final Map<String, SetError> notDestroyed = new LinkedHashMap<>();

    /** For each changed mailbox, what the client has sent. */
    private final Map<String, JsonNode> updated = new LinkedHashMap<>();

    private final Map<String, Given> created = new LinkedHashMap<>();
    private final Set<String> destroyed = new HashSet<>();

    /** As they were before their updates. */
    private final Map<String, ObjectNode> before = new HashMap<>();

    MailboxSet(MailCall call) {
        call.allowChange(SetCall.ARGUMENTS + " onDestroyRemoveEmails");
        this.call = call;
        removesEmails = call.arguments().has("onDestroyRemoveEmails");
        changes = call.mailboxes().change(call.ifInState());
        results = new SetCall(call.arguments(), call.request().chain());
    }

    JsonNode run() {
        String oldSuffix = call.mailboxes().suffix();
        int done = -1;
        for (int pass = 0; pass <= MailboxName.MAX_LEVELS && done < done(); pass++) {
            done = done();
            pass();
            if (done == done()) {
                swap();
            }
        }
        if (!changes.hasBegun()) {
            var _ = changes.edit(List.of());
        }
        String state = call.mailboxes().state();
        Map<String, ObjectNode> after =
                created.isEmpty() && updated.isEmpty() ? Map.of() : list(false);
        after.forEach((id, it) -> {
            Optional.ofNullable(created.get(id))
                    .ifPresent(given ->
                            results.created(given.name(), PatchObject.differing(it, given.json())));
            Optional.ofNullable(updated.get(id))
                    .ifPresent(given ->
                            results.updated(
                                    id,
                                    PatchObject.differing(it, given)
                                            .retain(
                                                    given.has("name")
                                                            ? List.of("name")
                                                            : List.of())));
        });
        notCreated.forEach((id, it) -> results.refuse(SetCall.NOT_CREATED, id, it));
        notUpdated.forEach((id, it) -> results.refuse(SetCall.NOT_UPDATED, id, it));
        notDestroyed.forEach((id, it) -> results.refuse(SetCall.NOT_DESTROYED, id, it));
        return call.changed(changes.oldState().map(it -> it + oldSuffix), state, results);
    }

    private Optional<MailboxId> commit(List<MailboxEdit> edits) {
        return call.mailboxes().edit(changes, edits);
    }

    private int done() {
        return created.size() + updated.size() + destroyed.size();
    }

    private Map<String, ObjectNode> list(boolean withCounts) {
        return call.room()
                .keep(() -> Ijson.array(MailboxObjects.all(call, withCounts).stream()))
                .valueStream()
                .collect(Collectors.toMap(it -> it.path("id").asText(), ObjectNode.class::cast));
    }

    private void pass() {
        notCreated.clear();
        notUpdated.clear();
        notDestroyed.clear();
        for (Given it : results.creates()) {
            if (!created.containsValue(it)) {
                SetCall.attempt(
                                () -> {
                                    String id =
                                            ObjectIds.of(
                                                    commit(List.of(edit(Optional.empty(), it)))
                                                            .orElseThrow());
                                    created.put(id, it);
                                    results.created(it.name(), Ijson.object().put("id", id));
                                })
                        .ifPresent(error -> notCreated.put(it.name(), error));
            }
        }
        Map<String, Given> updates = results.updates();
        updates.keySet().removeAll(updated.keySet());
        if (updates.keySet().stream()
                .anyMatch(it ->
                        before.isEmpty() || (created.containsKey(it) && !before.containsKey(it)))) {
            list(updates.values().stream()
                            .anyMatch(
                                    it -> MailboxObjects.COUNTS.stream().anyMatch(it.json()::has)))
                    .forEach(before::putIfAbsent);
        }
        updates.forEach((id, it) ->
                SetCall.attempt(() -> update(Map.of(id, it)))
                        .ifPresent(error -> notUpdated.put(id, error)));
        for (String id : results.destroys()) {
            if (!destroyed.contains(id)) {
                SetCall.attempt(
                                () -> {
                                    var _ =
                                            commit(
                                                    List.of(
                                                            MailboxEdit.destroying(
                                                                    ObjectIds.mailbox(id)
                                                                            .orElseThrow(
                                                                                    SetError
                                                                                            ::notFound),
                                                                    removesEmails)));
                                    destroyed.add(id);
                                    results.destroyed(id);
                                })
                        .ifPresent(error -> notDestroyed.put(id, error));
            }
        }
    }

    /**
     * Mailboxes that want each other's names or roles can only be changed together. RFC 8620 §5.3
     */
    private void swap() {
        Map<String, Given> updates = results.updates();
        updates.keySet()
                .retainAll(
                        notUpdated.entrySet().stream()
                                .filter(it ->
                                        Set.of(List.of("name"), List.of("role"))
                                                .contains(it.getValue().names()))
                                .map(Map.Entry::getKey)
                                .toList());
        if (updates.size() > 1 && SetCall.attempt(() -> update(updates)).isEmpty()) {
            notUpdated.keySet().removeAll(updates.keySet());
        }
    }

    private void update(Map<String, Given> patches) {
        var _ =
                commit(
                        patches.entrySet().stream()
                                .map(it ->
                                        edit(
                                                ObjectIds.mailbox(it.getKey()),
                                                new Given(
                                                        "the patch",
                                                        PatchObject.of(it.getValue())
                                                                .differences(
                                                                        Optional.ofNullable(
                                                                                        before.get(
                                                                                                it
                                                                                                        .getKey()))
                                                                                .orElseThrow(
                                                                                        SetError
                                                                                                ::notFound)))))
                                .toList());
        patches.forEach((id, it) -> {
            updated.put(id, it.json());
            results.updated(id, Ijson.object());
        });
    }

    private MailboxEdit edit(Optional<MailboxId> id, Given values) {
        WrongProperties wrong = new WrongProperties().allow(values, MUTABLE);
        Predicate<String> isSet = it -> id.isEmpty() || values.json().has(it);
        var edit =
                new MailboxEdit(
                        id.isEmpty() ? MailboxEdit.Kind.CREATE : MailboxEdit.Kind.UPDATE,
                        id,
                        isSet.test("name")
                                ? wrong.read(values.get("name"), Given::text)
                                : Optional.empty(),
                        Optional.of(
                                        new MailboxEdit.Parent(
                                                wrong.find(
                                                        values,
                                                        "parentId",
                                                        it -> mailbox(call, it))))
                                .filter(_ -> isSet.test("parentId")),
                        Optional.of(wrong.find(values, "role", Given::id).orElse(""))
                                .filter(_ -> isSet.test("role")),
                        Optional.of(wrong.find(values, "sortOrder", MailboxSet::order).orElse(0))
                                .filter(_ -> isSet.test("sortOrder")),
                        Optional.of(wrong.find(values, "isSubscribed", Given::bool).orElse(true))
                                .filter(_ -> isSet.test("isSubscribed")));
        wrong.refuse();
        return edit;
    }

    private static int order(Given it) {
        if (it.unsigned() > Integer.MAX_VALUE) {
            throw it.invalid("less than 2^31");
        }
        return (int) it.unsigned();
    }

    static MailboxId mailbox(MailCall call, Given id) {
        return ObjectIds.mailbox(call.request().chain().resolve(id.text()))
                .orElseThrow(() -> id.invalid("the id of a mailbox"));
    }
}
