package io.culver.jmap.mail;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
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
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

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
            changes.edit(List.of());
        }
        String state = call.mailboxes().state();
        Map<String, ObjectNode> after =
                created.isEmpty() && updated.isEmpty() ? Map.of() : list(false);
        after.forEach(this::reportServerSet);
        notCreated.forEach((id, error) -> results.refuse(SetCall.NOT_CREATED, id, error));
        notUpdated.forEach((id, error) -> results.refuse(SetCall.NOT_UPDATED, id, error));
        notDestroyed.forEach((id, error) -> results.refuse(SetCall.NOT_DESTROYED, id, error));
        return call.changed(changes.oldState().map(it -> it + oldSuffix), state, results);
    }

    /** Adds to the response what the stored mailbox has other than the client has sent. */
    private void reportServerSet(String id, ObjectNode stored) {
        Given creation = created.get(id);
        if (creation != null) {
            results.created(creation.name(), PatchObject.differing(stored, creation.json()));
        }
        JsonNode patch = updated.get(id);
        if (patch != null) {
            List<String> reported = patch.has("name") ? List.of("name") : List.of();
            results.updated(id, PatchObject.differing(stored, patch).retain(reported));
        }
    }

    @CanIgnoreReturnValue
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
                .collect(Collectors.toMap(it -> it.path("id").asString(), ObjectNode.class::cast));
    }

    /**
     * Tries each edit that has not succeeded yet. Only the refusals of the last pass are reported.
     */
    private void pass() {
        notCreated.clear();
        notUpdated.clear();
        notDestroyed.clear();
        for (Given values : results.creates()) {
            if (!created.containsValue(values)) {
                SetCall.attempt(() -> create(values))
                        .ifPresent(error -> notCreated.put(values.name(), error));
            }
        }
        Map<String, Given> updates = results.updates();
        updates.keySet().removeAll(updated.keySet());
        rememberBefore(updates);
        updates.forEach((id, patch) ->
                SetCall.attempt(() -> update(Map.of(id, patch)))
                        .ifPresent(error -> notUpdated.put(id, error)));
        for (String id : results.destroys()) {
            if (!destroyed.contains(id)) {
                SetCall.attempt(() -> destroy(id)).ifPresent(error -> notDestroyed.put(id, error));
            }
        }
    }

    private void create(Given values) {
        MailboxEdit edit = edit(Optional.empty(), values);
        String id = ObjectIds.of(commit(List.of(edit)).orElseThrow());
        created.put(id, values);
        results.created(values.name(), Ijson.object().put("id", id));
    }

    private void destroy(String id) {
        MailboxId mailbox = ObjectIds.mailbox(id).orElseThrow(SetError::notFound);
        commit(List.of(MailboxEdit.destroying(mailbox, removesEmails)));
        destroyed.add(id);
        results.destroyed(id);
    }

    /**
     * Lists the mailboxes before the first update, and again to update one that this call has
     * created since.
     */
    private void rememberBefore(Map<String, Given> updates) {
        Predicate<String> isUnlisted =
                id -> before.isEmpty() || (created.containsKey(id) && !before.containsKey(id));
        if (updates.keySet().stream().anyMatch(isUnlisted)) {
            boolean withCounts = updates.values().stream().anyMatch(MailboxSet::hasCounts);
            list(withCounts).forEach(before::putIfAbsent);
        }
    }

    private static boolean hasCounts(Given patch) {
        return MailboxObjects.COUNTS.stream().anyMatch(patch.json()::has);
    }

    /**
     * Mailboxes that want each other's names or roles can only be changed together. RFC 8620 §5.3
     */
    private void swap() {
        Map<String, Given> updates = results.updates();
        updates.keySet().removeIf(id -> !isRefusedForNameOrRole(id));
        if (updates.size() > 1 && SetCall.attempt(() -> update(updates)).isEmpty()) {
            notUpdated.keySet().removeAll(updates.keySet());
        }
    }

    private boolean isRefusedForNameOrRole(String id) {
        SetError error = notUpdated.get(id);
        return error != null && Set.of(List.of("name"), List.of("role")).contains(error.names());
    }

    /** Commits all of these patches together. */
    private void update(Map<String, Given> patches) {
        List<MailboxEdit> edits = new ArrayList<>();
        patches.forEach(
                (id, patch) -> edits.add(edit(ObjectIds.mailbox(id), differences(id, patch))));
        commit(edits);
        patches.forEach((id, patch) -> {
            updated.put(id, patch.json());
            results.updated(id, Ijson.object());
        });
    }

    /** Drops what the patch leaves as it is: a client may send a whole mailbox back. */
    private Given differences(String id, Given given) {
        PatchObject patch = PatchObject.of(given);
        ObjectNode mailbox = before.get(id);
        if (mailbox == null) {
            throw SetError.notFound();
        }
        return new Given("the patch", patch.differences(mailbox));
    }

    private MailboxEdit edit(Optional<MailboxId> id, Given values) {
        WrongProperties wrong = new WrongProperties().allow(values, MUTABLE);
        // A new mailbox gets the default of each missing property; an update leaves those alone.
        Predicate<String> isSet = property -> id.isEmpty() || values.json().has(property);
        Optional<String> name =
                isSet.test("name") ? wrong.read(values.get("name"), Given::text) : Optional.empty();
        var parent =
                new MailboxEdit.Parent(
                        wrong.find(values, "parentId", given -> mailbox(call, given)));
        String role = wrong.find(values, "role", Given::id).orElse("");
        int sortOrder = wrong.find(values, "sortOrder", MailboxSet::order).orElse(0);
        boolean isSubscribed = wrong.find(values, "isSubscribed", Given::bool).orElse(true);
        var edit =
                new MailboxEdit(
                        id.isEmpty() ? MailboxEdit.Kind.CREATE : MailboxEdit.Kind.UPDATE,
                        id,
                        name,
                        Optional.of(parent).filter(_ -> isSet.test("parentId")),
                        Optional.of(role).filter(_ -> isSet.test("role")),
                        Optional.of(sortOrder).filter(_ -> isSet.test("sortOrder")),
                        Optional.of(isSubscribed).filter(_ -> isSet.test("isSubscribed")));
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
