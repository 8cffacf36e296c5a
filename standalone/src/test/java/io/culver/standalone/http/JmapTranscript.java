package io.culver.standalone.http;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Plays the requests of a program. {@code docs/internals/testing.md} describes the notation. */
final class JmapTranscript {
    private static final Pattern VARIABLE = Pattern.compile("%(\\w+)%");

    private final JmapUser user;
    private final Map<String, String> variables = new HashMap<>();
    private final ObjectNode request = ServedApi.JSON.createObjectNode();
    private JsonNode response = ServedApi.JSON.missingNode();

    JmapTranscript(JmapUser user, Map<String, String> variables) {
        this.user = user;
        this.variables.putAll(variables);
    }

    void play(Path file) throws IOException {
        Files.readString(file)
                .replaceAll("\n +", " ")
                .lines()
                .filter(it -> !it.isEmpty() && !it.startsWith("#"))
                .forEach(this::step);
    }

    private void step(String line) {
        String filled =
                VARIABLE.matcher(line)
                        .replaceAll(it -> variables.getOrDefault(it.group(1), it.group()));
        String[] words = filled.split(" ", 3);
        switch (words[0]) {
            case "using:" -> {
                var using = request.putArray("using");
                Stream.of(filled.split(" ", -1))
                        .skip(1)
                        .forEach(it -> using.add("urn:ietf:params:jmap:" + it));
            }
            case "C:" -> {
                ObjectNode arguments =
                        ((ObjectNode) JmapUser.json(words[2])).put("accountId", user.account());
                request.putArray("methodCalls").addArray().add(words[1]).add(arguments).add("a");
                response = user.post(request.toString()).ok().at("/methodResponses/0");
            }
            case "S:" ->
                    assertTrue(
                            words[1].equals(response.path(0).asString())
                                    && matches(JmapUser.json(words[2]), response.path(1)),
                            () -> filled + " but got " + response);
            default -> throw new IllegalArgumentException(line);
        }
    }

    private boolean matches(JsonNode expected, JsonNode actual) {
        Matcher variable = VARIABLE.matcher(expected.asString(""));
        if (variable.matches()) {
            variables.put(variable.group(1), actual.asString(""));
            return actual.isString();
        }
        if (expected.isEmpty()) {
            return expected.equals(actual);
        }
        if (expected.isArray()) {
            return expected.size() == actual.size()
                    && IntStream.range(0, expected.size())
                            .allMatch(it -> matches(expected.path(it), actual.path(it)));
        }
        return expected.propertyStream()
                .allMatch(it -> matches(it.getValue(), actual.path(it.getKey())));
    }
}
