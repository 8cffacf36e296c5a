package io.culver.http.api;

import io.culver.node.api.Description;
import io.culver.node.api.OperationType;
import io.culver.node.api.TextForms;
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
        return Json.object(
                "openapi", "3.0.3",
                "info",
                        Json.object(
                                "title",
                                "Culver",
                                "version",
                                "1",
                                "description",
                                "Each route is a command of culver. Version 1 only grows: clients must ignore fields that they do not know."),
                "servers", List.of(Json.object("url", "/")),
                "security", List.of(Json.object("token", List.of())),
                "paths", paths,
                "components",
                        Json.object(
                                "securitySchemes",
                                Json.object(
                                        "token", Json.object("type", "http", "scheme", "bearer")),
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
                head(name, type.name().split(" ", -1)[0], description.text()[0]);
        operation.put("description", String.join("\n\n", description.text()));
        operation.put("x-right", TextForms.format(description.right()));
        if (route.method().equals("GET")) {
            operation.put(
                    "parameters",
                    type.arguments().stream()
                            .map(it ->
                                    parameter(
                                            it.name(),
                                            it.isRequired(),
                                            it.argument().text(),
                                            schemas.ofField(name, it, false)))
                            .toList());
        } else {
            operation.put(
                    "requestBody",
                    body(Json.TYPE, schemas.ofRecord(name + "Arguments", type.record(), false)));
        }
        Map<String, Object> result = schemas.ofRecord(name + "Result", type.result(), true);
        Map<String, Object> responses =
                Json.object(
                        "200",
                        route.isStream()
                                ? content("A line for each result.", "application/x-ndjson", result)
                                : content("The result.", Json.TYPE, result));
        if (description.task()) {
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
        responses.put("4XX", problem);
        responses.put("5XX", problem);
        operation.put("responses", responses);
        return operation;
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
        operation.put("parameters", List.of(parameter("file", true, "The key of the file.", TEXT)));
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
