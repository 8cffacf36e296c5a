package io.culver.jmap.core;

import io.culver.model.MailException;
import io.culver.model.email.SetError;
import io.culver.runtime.schedule.Effort;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Makes the calls of one request, in their order. RFC 8620 §3.3, §3.4
 *
 * @param capabilities the methods of each, by their names
 */
public record Invocations(
        Map<String, Map<String, Function<Given, JsonNode>>> capabilities,
        RequestRooms.Room room,
        CallChain chain) {
    private static final Logger log = LoggerFactory.getLogger(Invocations.class);
    private static final String IMPLICIT = "Email/set";

    /** The methods that change nothing, and so can end at any time. */
    private static final Pattern READING =
            Pattern.compile("\\w+/(get|changes|query|queryChanges|parse|lookup|validate)");

    /** The response without its {@code sessionState}. Fails with a {@link RequestError}. */
    public ObjectNode answer(JsonNode request) {
        check(request);
        Map<String, Function<Given, JsonNode>> methods = new HashMap<>();
        for (JsonNode it : request.path("using")) {
            chain.using.add(it.stringValue());
            methods.putAll(
                    Optional.ofNullable(capabilities.get(it.stringValue()))
                            .orElseThrow(() ->
                                    RequestError.of(
                                            "unknownCapability",
                                            "This server does not offer " + it.stringValue())));
        }
        ObjectNode response = Ijson.object();
        ArrayNode responses = response.putArray("methodResponses");
        request.path("createdIds").forEachEntry(chain.created::set);
        for (JsonNode call : request.path("methodCalls")) {
            respond(methods, call, responses);
            while (!chain.implicit.isEmpty()) {
                capabilities.values().stream()
                        .filter(it -> it.containsKey(IMPLICIT))
                        .forEach(it ->
                                respond(
                                        it,
                                        responses
                                                .arrayNode()
                                                .add(IMPLICIT)
                                                .add(chain.implicit.remove())
                                                .add(call.path(2)),
                                        responses));
            }
        }
        return request.hasNonNull("createdIds")
                ? response.set("createdIds", chain.created)
                : response;
    }

    /** Any other error promises that nothing was changed. RFC 8620 §3.6.2 */
    private void respond(
            Map<String, Function<Given, JsonNode>> methods, JsonNode call, ArrayNode responses) {
        chain.hasChanged = false;
        try {
            JsonNode result = run(methods, call, new ResultReferences(responses));
            responses.addArray().add(call.path(0)).add(result).add(call.path(2));
        } catch (MethodError error) {
            responses
                    .addArray()
                    .add("error")
                    .add(
                            chain.hasChanged
                                    ? error.toJson().put("type", "serverPartialFail")
                                    : error.toJson())
                    .add(call.path(2));
        }
    }

    private static void check(JsonNode request) {
        JsonNode using = request.path("using");
        JsonNode calls = request.path("methodCalls");
        JsonNode created = request.path("createdIds");
        if (!using.isArray() || !using.valueStream().allMatch(JsonNode::isString)) {
            throw RequestError.of("notRequest", "using must be an array of strings");
        }
        if (!calls.isArray()
                || !calls.valueStream()
                        .allMatch(it ->
                                it.size() == 3
                                        && it.path(0).isString()
                                        && it.path(1).isObject()
                                        && it.path(2).isString())) {
            throw RequestError.of(
                    "notRequest", "methodCalls must be an array of [name, arguments, id]");
        }
        if (request.hasNonNull("createdIds")
                && !(created.isObject() && created.valueStream().allMatch(JsonNode::isString))) {
            throw RequestError.of("notRequest", "createdIds must be an object of ids");
        }
        if (calls.size() > JmapLimits.CALLS) {
            throw RequestError.limit("maxCallsInRequest");
        }
    }

    private JsonNode run(
            Map<String, Function<Given, JsonNode>> methods,
            JsonNode call,
            ResultReferences references) {
        Function<Given, JsonNode> method = methods.get(call.path(0).stringValue());
        if (method == null) {
            throw new MethodError("unknownMethod", "No capability in using has this method");
        }
        try {
            Supplier<JsonNode> step =
                    () ->
                            method.apply(
                                    new Given("arguments", references.resolve(call.path(1), room)));
            boolean reads = READING.matcher(call.path(0).stringValue()).matches();
            return room.keep(reads ? () -> Effort.read(JmapLimits.COMPUTING, step) : step);
        } catch (SetError error) {
            throw new MethodError(error.type(), String.valueOf(error.getMessage()));
        } catch (MailException refusal) {
            throw MethodError.of(refusal);
        } catch (MethodError error) {
            throw error;
        } catch (RuntimeException fault) {
            log.atError().setCause(fault).log("HTTP request failed unexpectedly");
            throw new MethodError("serverFail", "A fault of Culver: its log has the cause");
        }
    }
}
