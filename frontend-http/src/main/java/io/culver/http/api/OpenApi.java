package io.culver.http.api;

import io.culver.node.feature.webhook.AddReceiver;
import io.culver.node.feature.webhook.SignedCall;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.OperationType;
import io.culver.node.frame.api.TextForms;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The description of all routes, in OpenAPI 3.0.3, which the common generators read. */
public final class OpenApi {
    private static final Map<String, Object> TEXT = Json.object("type", "string");
    private static final Map<String, Object> OCTETS =
            Json.object("type", "string", "format", "binary");

    private static final Map<String, Object> REFUSALS =
            Json.object(
                    "400",
                    "An argument is wrong; errors names it.",
                    "401",
                    "The token is missing, wrong or expired, or not for this address.",
                    "403",
                    "The token lacks the right.",
                    "404",
                    "What an argument names does not exist, or is in another domain.",
                    "409",
                    "It exists already, a limit is reached, or the present state forbids it.",
                    "429",
                    "Too many calls: repeat it after Retry-After.",
                    "503",
                    "Nothing was changed: repeat it after Retry-After.",
                    "504",
                    "The change may or may not have been made.");

    private final Map<String, Object> taskResults = new TreeMap<>();
    private final Schemas schemas = new Schemas();
    private final Map<String, Object> problem =
            content("The call was refused.", Problems.TYPE, problem());

    private OpenApi() {}

    public static String text() {
        return Json.write(new OpenApi().document(), true);
    }

    private Map<String, Object> document() {
        Map<String, Object> paths = new TreeMap<>();
        Route.all()
                .forEach(it ->
                        paths.put(
                                it.path(),
                                Json.object(it.method().toLowerCase(Locale.ROOT), operation(it))));
        paths.put(Route.UPLOAD, Json.object("post", upload()));
        paths.put(Route.DOWNLOAD, Json.object("get", download()));
        Map<String, Object> refusals = new TreeMap<>(REFUSALS);
        refusals.replaceAll((_, text) -> content(text.toString(), Problems.TYPE, problem()));
        return Json.object(
                "openapi",
                "3.0.3",
                "info",
                Json.object(
                        "title",
                        "Culver",
                        "version",
                        "1",
                        "description",
                        "Manages accounts and their mail. In place of a login name, id: and the id of an account are accepted. Version 1 only grows: clients must ignore fields that they do not know."),
                "servers",
                List.of(Json.object("url", "/")),
                "security",
                List.of(Json.object("token", List.of())),
                "paths",
                paths,
                "x-task-results",
                taskResults,
                "components",
                Json.object(
                        "securitySchemes",
                        Json.object("token", Json.object("type", "http", "scheme", "bearer")),
                        "responses",
                        refusals,
                        "schemas",
                        schemas.all()));
    }

    private Map<String, Object> operation(Route route) {
        OperationType type = route.type();
        Description description = type.description();
        String name =
                Stream.of(type.name().split("[ -]", -1))
                        .map(OpenApi::capitalized)
                        .collect(Collectors.joining());
        Map<String, Object> operation =
                head(name, type.name().split(" ", -1)[0], ApiText.of(description.text()[0], type));
        operation.put("description", ApiText.of(String.join("\n\n", description.text()), type));
        operation.put("x-right", TextForms.format(description.right()));
        if (route.method().equals("GET")) {
            operation.put(
                    "parameters",
                    type.arguments().stream()
                            .map(it ->
                                    parameter(
                                            it.name(),
                                            it.isRequired(),
                                            ApiText.of(it, type),
                                            schemas.ofArgument(name, type, it)))
                            .toList());
            Combinations.refused(type).ifPresent(it -> operation.put("x-refused-parameters", it));
        } else {
            operation.put(
                    "requestBody",
                    body(Json.TYPE, schemas.ofRecord(name + "Arguments", type.record(), false)));
        }
        operation.put("responses", responses(route, name));
        if (type.record() == AddReceiver.class) {
            operation.put(
                    "callbacks",
                    Json.object(
                            "mailEvents",
                            callback("MailEvents", SignedCall.Payload.class),
                            "directoryEvents",
                            callback("DirectoryEvents", SignedCall.DirectoryPayload.class)));
        }
        return operation;
    }

    /** A call to the address of a receiver, by Standard Webhooks 1.0.0. */
    private Map<String, Object> callback(String name, Class<?> payload) {
        var headers =
                Stream.of("webhook-id", "webhook-timestamp", "webhook-signature")
                        .map(it ->
                                Json.object(
                                        "name",
                                        it,
                                        "in",
                                        "header",
                                        "required",
                                        true,
                                        "schema",
                                        TEXT))
                        .toList();
        return Json.object(
                "{$request.body#/address}",
                Json.object(
                        "post",
                        Json.object(
                                "parameters",
                                headers,
                                "requestBody",
                                body(Json.TYPE, schemas.ofRecord(name, payload, true)),
                                "responses",
                                Json.object(
                                        "2XX",
                                        Json.object(
                                                "description",
                                                "Accepted. After any other response, the call is repeated.")))));
    }

    private Map<String, Object> responses(Route route, String name) {
        OperationType type = route.type();
        Map<String, Object> result = schemas.ofRecord(name + "Result", type.result(), true);
        Map<String, Object> responses =
                Json.object(
                        "200",
                        route.isStream()
                                ? content("A line for each result.", "application/x-ndjson", result)
                                : content("The result.", Json.TYPE, result));
        if (type.description().task()) {
            taskResults.put(type.name(), result);
            Map<String, Object> started =
                    schemas.define(
                            "StartedTask",
                            object(
                                    Json.object(
                                            "task",
                                            Json.object("type", "integer", "format", "int64")),
                                    "task"));
            responses.put(
                    "202",
                    content(
                            "Long work has been started. The result of the task has the form of the response 200.",
                            Json.TYPE,
                            started));
        }
        REFUSALS.keySet()
                .forEach(it ->
                        responses.put(it, Json.object("$ref", "#/components/responses/" + it)));
        responses.put("4XX", problem);
        responses.put("5XX", problem);
        return responses;
    }

    private Map<String, Object> upload() {
        Map<String, Object> operation =
                head(
                        "FileUpload",
                        "file",
                        "Stores a file for two days, and returns its key for an argument.");
        operation.put(
                "parameters", List.of(parameter("name", false, "The name of the file.", TEXT)));
        operation.put("requestBody", body("application/octet-stream", OCTETS));
        Map<String, Object> result =
                schemas.define("FileUploadResult", object(Json.object("file", TEXT), "file"));
        operation.put(
                "responses",
                Json.object(
                        "200",
                        content("The key.", Json.TYPE, result),
                        "4XX",
                        problem,
                        "5XX",
                        problem));
        return operation;
    }

    private Map<String, Object> download() {
        Map<String, Object> operation =
                head(
                        "FileDownload",
                        "file",
                        "Returns a stored file, such as the result of an export.");
        operation.put(
                "parameters",
                List.of(
                        parameter(
                                "file",
                                true,
                                "The key of the file.",
                                Json.object("type", "string", "pattern", "^[0-9a-f]{64}$"))));
        operation.put(
                "responses",
                Json.object(
                        "200",
                        content("The file.", "application/octet-stream", OCTETS),
                        "4XX",
                        problem,
                        "5XX",
                        problem));
        return operation;
    }

    private Map<String, Object> problem() {
        Map<String, Object> place =
                schemas.define(
                        "WrongArgument",
                        object(Json.object("pointer", TEXT, "detail", TEXT), "pointer", "detail"));
        return schemas.define(
                "Problem",
                object(
                        Json.object(
                                "status",
                                Json.object("type", "integer", "format", "int32"),
                                "code",
                                TEXT,
                                "detail",
                                TEXT,
                                "errors",
                                Json.object("type", "array", "items", place)),
                        "status",
                        "code",
                        "detail"));
    }

    private static Map<String, Object> head(String name, String tag, String summary) {
        return Json.object(
                "operationId",
                Character.toLowerCase(name.charAt(0)) + name.substring(1),
                "tags",
                List.of(tag),
                "summary",
                summary);
    }

    private static Map<String, Object> parameter(
            String name, boolean isRequired, String text, Map<String, Object> schema) {
        return Json.object(
                "name",
                name,
                "in",
                "query",
                "required",
                isRequired,
                "description",
                text,
                "schema",
                schema);
    }

    private static Map<String, Object> object(Map<String, Object> properties, String... required) {
        return Json.object(
                "type", "object", "properties", properties, "required", List.of(required));
    }

    private static Map<String, Object> body(String type, Map<String, Object> schema) {
        return Json.object(
                "required", true, "content", Json.object(type, Json.object("schema", schema)));
    }

    private static Map<String, Object> content(
            String text, String type, Map<String, Object> schema) {
        return Json.object(
                "description", text, "content", Json.object(type, Json.object("schema", schema)));
    }

    static String capitalized(String word) {
        return Character.toUpperCase(word.charAt(0)) + word.substring(1);
    }
}
