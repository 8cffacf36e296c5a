package io.culver.model.sieve;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * The ids of scripts. Each follows from the script's name, so only renames store any: as lines of
 * an id and a name.
 */
final class ScriptIds {
    private ScriptIds() {}

    /** Ignores what is malformed, and the lines of other names. */
    static Map<ScriptName, String> parse(String lines, Set<ScriptName> names) {
        Map<ScriptName, String> ids = new HashMap<>();
        for (String line : lines.lines().limit(UserScripts.MAX).toList()) {
            String[] parts = line.split(" ", 2);
            if (parts.length == 2
                    && parts[0].matches("F[0-9a-f]{12}")
                    && !ids.containsValue(parts[0])) {
                names.stream()
                        .filter(it -> it.value().equals(parts[1]))
                        .forEach(it -> ids.put(it, parts[0]));
            }
        }
        return ids;
    }

    static String format(Map<ScriptName, String> ids) {
        return ids.entrySet().stream()
                .filter(it -> !it.getValue().equals(derived(it.getKey().value())))
                .map(it -> it.getValue() + " " + it.getKey())
                .sorted()
                .collect(Collectors.joining("\n"));
    }

    /** A new map with an id for each name. */
    static Map<ScriptName, String> complete(Map<ScriptName, String> kept, Set<ScriptName> names) {
        Map<ScriptName, String> ids = new TreeMap<>(kept);
        for (ScriptName name : names) {
            String id = derived(name.value());
            while (ids.containsValue(id)) { // a renamed script has had this name
                id = derived("\n" + id);
            }
            ids.putIfAbsent(name, id);
        }
        return ids;
    }

    private static String derived(String text) {
        UUID hash = UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8));
        return "F" + HexFormat.of().toHexDigits(hash.getLeastSignificantBits(), 12);
    }
}
