package io.culver.standalone.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/** The published description is that of the server, and loses nothing. */
class OpenApiTest {
    private static final Path PUBLISHED =
            Path.of(System.getProperty("basedir", "."), "../frontend-http/openapi.json");

    /**
     * With {@code -Dopenapi=rewrite}, it writes the file anew, unless that would break a client.
     */
    @Test
    void isPublishedAndOnlyGrows(@TempDir Path data) throws IOException {
        String served;
        try (var api = new ServedApi(data, Map.of("culver.store", "memory"))) {
            served = api.send(api.request("", "/openapi.json")).body();
        }

        assertEquals(
                List.of(),
                breaks(
                        ServedApi.JSON.readTree(PUBLISHED.toFile()),
                        ServedApi.JSON.readTree(served),
                        ""));
        if ("rewrite".equals(System.getProperty("openapi"))) {
            Files.writeString(PUBLISHED, served);
        }
        assertTrue(
                served.equals(Files.readString(PUBLISHED)),
                "the routes have changed: run this test with -Dopenapi=rewrite");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    {"a":{"type":"string"}}                | {}                                       | /a
                    {"a":{"type":"string"}}                | {"a":{"type":"integer"}}                 | /a/type
                    {"enum":["on","off"]}                  | {"enum":["on"]}                          | /enum
                    {"XArguments":{}}                      | {"XArguments":{"required":["a"]}}        | /XArguments/required
                    {"XResult":{"required":["a"]}}         | {"XResult":{"required":[]}}              | /XResult/required
                    {"parameters":[]}                      | {"parameters":[{"name":"a","required":true}]} | /parameters/a
                    {"parameters":[{"name":"a"}]}          | {"parameters":[{"name":"b"}]}            | /parameters/a
                    {"summary":"a","enum":["on"]}          | {"summary":"b","enum":["on","off"],"b":1} | ''
                    """)
    void findsWhatBreaksAClient(String before, String after, String place) throws IOException {
        assertEquals(
                place,
                String.join(
                        " ",
                        breaks(
                                ServedApi.JSON.readTree(before),
                                ServedApi.JSON.readTree(after),
                                "")));
    }

    private static List<String> breaks(JsonNode before, JsonNode after, String path) {
        List<String> found = new ArrayList<>();
        if (path.endsWith("/parameters")) {
            before.forEach(it ->
                    found.addAll(
                            breaks(it, named(after, it), path + "/" + it.get("name").asString())));
            after.valueStream()
                    .filter(it ->
                            it.path("required").asBoolean() && named(before, it).isMissingNode())
                    .forEach(it -> found.add(path + "/" + it.get("name").asString()));
        } else if (before.isObject() && after.isObject()) {
            boolean isArguments = path.contains("Arguments") && !path.endsWith("/properties");
            if (isArguments && !containsAll(before.path("required"), after.path("required"))) {
                found.add(path + "/required");
            }
            for (var field : before.properties()) {
                boolean isText =
                        field.getKey().matches("summary|description")
                                && field.getValue().isString();
                if (!isText && !(isArguments && field.getKey().equals("required"))) {
                    found.addAll(
                            breaks(
                                    field.getValue(),
                                    after.path(field.getKey()),
                                    path + "/" + field.getKey()));
                }
            }
        } else if (before.isArray() ? !containsAll(after, before) : !before.equals(after)) {
            found.add(path);
        }
        return found;
    }

    private static JsonNode named(JsonNode parameters, JsonNode parameter) {
        return parameters
                .valueStream()
                .filter(it -> it.get("name").equals(parameter.get("name")))
                .findFirst()
                .orElse(MissingNode.getInstance());
    }

    private static boolean containsAll(JsonNode all, JsonNode some) {
        return all.valueStream().toList().containsAll(some.valueStream().toList());
    }

    @Test
    void speaksOfFieldsAndResults() throws IOException {
        assertEquals(
                List.of(),
                Files.readAllLines(PUBLISHED).stream()
                        .filter(it ->
                                it.matches(
                                        ".*\"(summary|description)\".*(--[a-z]|exit code|[Pp]rint).*"))
                        .toList());
    }
}
