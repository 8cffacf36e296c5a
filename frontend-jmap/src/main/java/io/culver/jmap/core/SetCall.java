package io.culver.jmap.core;

import io.culver.model.MailException;
import io.culver.model.email.EmailLimits;
import io.culver.model.email.SetError;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import tools.jackson.databind.node.NullNode;
import tools.jackson.databind.node.ObjectNode;

/** The objects of one call that changes something, and the result of each. RFC 8620 §5.3 */
public final class SetCall {
    public static final String ARGUMENTS = "accountId ifInState create update destroy";
    public static final String NOT_CREATED = "notCreated";
    public static final String NOT_UPDATED = "notUpdated";
    public static final String NOT_DESTROYED = "notDestroyed";
    private final CallChain chain;
    private final ObjectNode response = Ijson.object();
    private final List<Given> creates;
    private final List<Given> updates;
    private final List<String> destroys;

    /** For {@code /set}. Checks the arguments before anything is changed. */
    public SetCall(Given arguments, CallChain chain) {
        this(arguments, "create", chain);
        Stream.of("updated", NOT_UPDATED, "destroyed", NOT_DESTROYED).forEach(response::putNull);
    }

    /** For a method that only creates what this argument has. */
    public SetCall(Given arguments, String create, CallChain chain) {
        this.chain = chain;
        creates = arguments.find(create).stream().flatMap(Given::properties).toList();
        updates = arguments.find("update").stream().flatMap(Given::properties).toList();
        destroys =
                arguments.find("destroy").map(Given::list).orElse(List.of()).stream()
                        .map(Given::id)
                        .toList();
        if (creates.size() + updates.size() + destroys.size() > EmailLimits.CHANGED) {
            throw new MethodError("requestTooLarge", "These are more objects than maxObjectsInSet");
        }
        response.putNull("created").putNull(NOT_CREATED);
        creates.forEach(it -> chain.created.remove(it.name()));
    }

    /** Each is named by its creation id. */
    public List<Given> creates() {
        return creates;
    }

    /** By their ids, with the creation ids so far replaced. */
    public Map<String, Given> updates() {
        Map<String, Given> all = new LinkedHashMap<>();
        updates.forEach(it ->
                all.merge(
                        chain.resolve(it.name()),
                        it,
                        (_, _) -> new Given(it.name(), NullNode.instance)));
        return all;
    }

    public List<String> destroys() {
        return destroys.stream().map(chain::resolve).distinct().toList();
    }

    /** Runs the step for one object, and returns its refusal. */
    public static Optional<SetError> attempt(Runnable step) {
        try {
            step.run();
            return Optional.empty();
        } catch (RuntimeException failure) {
            RuntimeException meaning =
                    switch (failure) {
                        case MailException it -> SetError.of(it);
                        case MethodError it when it.isInvalid() ->
                                new SetError("invalidProperties", String.valueOf(it.getMessage()));
                        default -> failure;
                    };
            if (meaning instanceof SetError it && !it.type().equals(SetError.STATE_MISMATCH)) {
                return Optional.of(it);
            }
            throw meaning;
        }
    }

    /** The function returns the properties that the client has not sent. */
    public void createEach(Function<Given, ObjectNode> create) {
        creates.forEach(it ->
                attempt(() -> created(it.name(), create.apply(it)))
                        .ifPresent(error -> refuse(NOT_CREATED, it.name(), error)));
    }

    /** The function returns the properties that differ from the patch. */
    public void updateEach(BiFunction<String, PatchObject, ObjectNode> update) {
        updates()
                .forEach((id, it) ->
                        attempt(() -> updated(id, update.apply(id, PatchObject.of(it))))
                                .ifPresent(error -> refuse(NOT_UPDATED, id, error)));
    }

    public void destroyEach(Consumer<String> destroy) {
        destroys()
                .forEach(id ->
                        attempt(() -> destroy.accept(id))
                                .ifPresentOrElse(
                                        error -> refuse(NOT_DESTROYED, id, error),
                                        () -> destroyed(id)));
    }

    public void created(String creationId, ObjectNode properties) {
        chain.hasChanged = true;
        chain.created.set(creationId, properties.path("id"));
        response.withObjectProperty("created").set(creationId, properties);
    }

    public void updated(String id, ObjectNode properties) {
        chain.hasChanged = true;
        response.withObjectProperty("updated")
                .set(id, properties.isEmpty() ? NullNode.instance : properties);
    }

    public void destroyed(String id) {
        chain.hasChanged = true;
        response.withArrayProperty("destroyed").add(id);
    }

    public void refuse(String list, String id, SetError error) {
        response.withObjectProperty(list).set(id, json(error));
    }

    public static ObjectNode json(SetError error) {
        ObjectNode json =
                Ijson.object()
                        .put("type", error.type())
                        .put("description", Ijson.clean(String.valueOf(error.getMessage())));
        if (error.type().equals("alreadyExists")) {
            error.names().forEach(it -> json.put("existingId", it));
        } else if (!error.names().isEmpty()) {
            json.set(
                    switch (error.type()) {
                        case "blobNotFound" -> "notFound";
                        case "invalidRecipients" -> "invalidRecipients";
                        default -> "properties";
                    },
                    Ijson.texts(error.names()));
        }
        return error.limit() == 0
                ? json
                : json.put(
                        error.type().equals("tooLarge") ? "maxSize" : "maxRecipients",
                        error.limit());
    }

    /** Without account and states. */
    public ObjectNode response() {
        return response;
    }
}
