package io.culver.model.sieve;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.culver.model.AnnotationName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Octets;
import io.culver.model.Optionals;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;

/**
 * The Sieve scripts of an account. Each is an annotation of the account, and so is the name of the
 * active one. Methods for changes return the annotations to set. Immutable.
 *
 * @param active the script that filters arriving mail; empty if there is none
 * @param keptIds the ids that do not follow from the names, as scripts were renamed
 */
public record UserScripts(
        NavigableMap<ScriptName, String> texts,
        Optional<ScriptName> active,
        Map<ScriptName, String> keptIds) {
    /** The script of the absence note, which is JMAP's vacation response. */
    public static final ScriptName ABSENCE = new ScriptName("culver-absence");

    /** The script of the console's rules. Its last line includes the user's own script. */
    public static final ScriptName RULES = new ScriptName("culver-rules");

    /** Scripts of an account, which share the room for annotations with mail programs. */
    public static final int MAX = 32;

    /** Octets of a script: with its name, it has to fit into an annotation. */
    public static final int OCTETS_MAX = 63 * 1024;

    private static final String TOP = "/private/vendor/culver/sieve/";
    private static final String SCRIPTS = TOP + "scripts/";
    private static final AnnotationName ACTIVE = new AnnotationName(TOP + "active");
    private static final AnnotationName IDS = new AnnotationName(TOP + "ids");

    public UserScripts {
        texts = Collections.unmodifiableNavigableMap(new TreeMap<>(texts));
        keptIds = Map.copyOf(keptIds);
    }

    public UserScripts(NavigableMap<ScriptName, String> texts, Optional<ScriptName> active) {
        this(texts, active, Map.of());
    }

    /** Reads the scripts from the annotations of an account. Ignores what is malformed. */
    public static UserScripts of(Map<AnnotationName, Octets> annotations) {
        NavigableMap<ScriptName, String> texts = new TreeMap<>();
        annotations.forEach((name, value) -> {
            if (name.value().startsWith(SCRIPTS)) {
                String[] parts = text(value).split("\n", 2);
                name(parts[0])
                        .filter(script -> parts.length == 2 && annotation(script).equals(name))
                        .ifPresent(script -> texts.put(script, parts[1]));
            }
        });
        return new UserScripts(
                texts,
                Optional.ofNullable(annotations.get(ACTIVE))
                        .flatMap(value -> name(text(value)))
                        .filter(texts::containsKey),
                ScriptIds.parse(text(annotations.getOrDefault(IDS, Octets.EMPTY)), texts.keySet()));
    }

    /** The id of each script, which a rename keeps. RFC 9661 §2.1 */
    public Map<ScriptName, String> ids() {
        return ScriptIds.complete(keptIds, texts.keySet());
    }

    /** The change that stores these ids, if one is needed. */
    private Map<AnnotationName, Optional<Octets>> keep(Map<ScriptName, String> ids) {
        Map<AnnotationName, Optional<Octets>> changes = new HashMap<>();
        String lines = ScriptIds.format(ids);
        if (!lines.equals(ScriptIds.format(keptIds))) {
            changes.put(IDS, lines.isEmpty() ? Optional.empty() : value(lines));
        }
        return changes;
    }

    /** Whether one of the scripts may be active. Faster than {@link #of}. */
    public static boolean mayBeActive(Map<AnnotationName, Octets> annotations) {
        return annotations.containsKey(ACTIVE);
    }

    private static Optional<ScriptName> name(String text) {
        return Optionals.ifValid(() -> new ScriptName(text));
    }

    private static String text(Octets value) {
        return new String(value.toArray(), UTF_8);
    }

    /** The annotation for a script. Its own name has fewer characters than scripts' names. */
    private static AnnotationName annotation(ScriptName script) {
        UUID hash = UUID.nameUUIDFromBytes(script.value().getBytes(UTF_8));
        return new AnnotationName(SCRIPTS + hash);
    }

    /** The text of the active script. */
    public Optional<String> activeText() {
        return active.map(texts::get);
    }

    /**
     * Checks that there is room for a script, which may replace one of the same name. Fails with
     * {@code TOO_BIG}, or {@code LIMIT} if there are too many.
     */
    public void requireRoom(ScriptName name, long octets) {
        requireSize(octets);
        if (!texts.containsKey(name) && texts.size() >= MAX) {
            throw new MailException(MailError.LIMIT, "An account can have " + MAX + " scripts");
        }
    }

    /** Fails with {@code TOO_BIG}. */
    public static void requireSize(long octets) {
        if (octets > OCTETS_MAX) {
            throw new MailException(
                    MailError.TOO_BIG, "A script can have " + OCTETS_MAX + " octets");
        }
    }

    /** Adds or replaces a script. Fails as {@link #requireRoom}. */
    public Map<AnnotationName, Optional<Octets>> put(ScriptName name, String text) {
        requireRoom(name, text.getBytes(UTF_8).length);
        return Map.of(annotation(name), value(name + "\n" + text));
    }

    private static Optional<Octets> value(String text) {
        return Optional.of(Octets.wrap(text.getBytes(UTF_8)));
    }

    /** Makes a script the active one. Fails with {@code NO_SUCH_TARGET} if it does not exist. */
    public Map<AnnotationName, Optional<Octets>> activate(ScriptName name) {
        var _ = text(name);
        return Map.of(ACTIVE, value(name.value()));
    }

    /** Ends filtering. */
    public static Map<AnnotationName, Optional<Octets>> deactivate() {
        return Map.of(ACTIVE, Optional.empty());
    }

    /**
     * Deletes a script. Fails with {@code NO_SUCH_TARGET}, or {@code CANNOT} for the active one.
     */
    public Map<AnnotationName, Optional<Octets>> delete(ScriptName name) {
        var _ = text(name);
        if (active.equals(Optional.of(name))) {
            throw new MailException(MailError.CANNOT, "The script is active");
        }
        Map<ScriptName, String> ids = ids();
        ids.remove(name);
        Map<AnnotationName, Optional<Octets>> changes = keep(ids);
        changes.put(annotation(name), Optional.empty());
        return changes;
    }

    /**
     * Renames a script, which stays active if it is. Fails with {@code NO_SUCH_TARGET} or {@code
     * ALREADY_EXISTS}.
     */
    public Map<AnnotationName, Optional<Octets>> rename(ScriptName from, ScriptName to) {
        return rename(from, to, text(from));
    }

    /** Renames an existing script, and replaces its text with one that has room. */
    public Map<AnnotationName, Optional<Octets>> rename(
            ScriptName from, ScriptName to, String text) {
        if (texts.containsKey(to)) {
            throw new MailException(MailError.ALREADY_EXISTS, "There is a script of this name");
        }
        Map<ScriptName, String> ids = ids();
        ids.put(to, Objects.requireNonNull(ids.remove(from)));
        Map<AnnotationName, Optional<Octets>> changes = keep(ids);
        changes.put(annotation(from), Optional.empty());
        changes.put(annotation(to), value(to + "\n" + text));
        if (active.equals(Optional.of(from))) {
            changes.put(ACTIVE, value(to.value()));
        }
        // The user has not written this reference, and would not notice that their filter stops.
        String rules = texts.getOrDefault(RULES, "");
        String last = include(from) + ";\r\n";
        if (!from.equals(ABSENCE) && !from.equals(RULES) && rules.endsWith(last)) {
            changes.putAll(
                    put(
                            RULES,
                            rules.substring(0, rules.length() - last.length())
                                    + include(to)
                                    + ";\r\n"));
        }
        return changes;
    }

    /** The command by which {@link #RULES} runs another script. RFC 6609 */
    public static String include(ScriptName name) {
        return "include :optional \""
                + name.value().replace("\\", "\\\\").replace("\"", "\\\"")
                + '"';
    }

    /** The text of a script. Fails with {@code NO_SUCH_TARGET} if it does not exist. */
    public String text(ScriptName name) {
        String text = texts.get(name);
        if (text == null) {
            throw new MailException(MailError.NO_SUCH_TARGET, "There is no script of this name");
        }
        return text;
    }

    /** Whether this annotation has a script, or names the active one. */
    public static boolean areStoredIn(AnnotationName name) {
        return name.equals(ACTIVE) || name.value().startsWith(SCRIPTS);
    }

    /** Whether an annotation holds a script, or the name of the active one. */
    public static boolean isStoredIn(AnnotationName name) {
        return name.value().startsWith(TOP) && !name.value().startsWith(TOP + "seen/");
    }
}
