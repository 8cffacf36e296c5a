package io.culver.sieve.language;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The variables of one script, and the global ones, which all scripts of a run share. Names are in
 * lower case. RFC 5229 §3, RFC 6609 §3.4
 */
public final class Variables {
    /** Variables of one script, and as many global ones, as in Pigeonhole. */
    private static final int VARIABLES_MAX = 255;

    /** Characters of a value; a longer one is cut. RFC 5229 §6 requires at least 4000. */
    public static final int VALUE_CHARS_MAX = 4000;

    private final Map<String, String> own = new HashMap<>();
    private final Map<String, String> global;
    private final Set<String> globalNames = new HashSet<>();

    /** What the last successful test matched: the whole, then each wildcard or group. */
    private List<String> matches = List.of();

    private Variables(Map<String, String> global) {
        this.global = global;
    }

    /** The variables of the first script. */
    static Variables create() {
        return new Variables(new HashMap<>());
    }

    /** The variables of an included script. */
    public Variables ofIncluded() {
        return new Variables(global);
    }

    /** Makes the script use the global variable of this name. */
    public void declareGlobal(Run run, String name) {
        if (own.containsKey(name)) {
            throw run.error("\"" + name + "\" has a value already, and cannot become global");
        }
        globalNames.add(name);
    }

    /** The value of a variable; empty if it is not set. */
    public String get(String name, boolean isGlobal) {
        return map(name, isGlobal).getOrDefault(name, "");
    }

    /** Sets a variable. */
    public void set(Run run, String name, boolean isGlobal, String value) {
        Map<String, String> map = map(name, isGlobal);
        if (map.size() >= VARIABLES_MAX && !map.containsKey(name)) {
            throw run.error("there are more than " + VARIABLES_MAX + " variables");
        }
        map.put(name, cut(value));
    }

    private Map<String, String> map(String name, boolean isGlobal) {
        return isGlobal || globalNames.contains(name) ? global : own;
    }

    private static String cut(String value) {
        if (value.length() <= VALUE_CHARS_MAX) {
            return value;
        }
        boolean splits = Character.isHighSurrogate(value.charAt(VALUE_CHARS_MAX - 1));
        return value.substring(0, splits ? VALUE_CHARS_MAX - 1 : VALUE_CHARS_MAX);
    }

    String match(int number) {
        return number < matches.size() ? matches.get(number) : "";
    }

    void matched(List<String> values) {
        matches = List.copyOf(values);
    }
}
