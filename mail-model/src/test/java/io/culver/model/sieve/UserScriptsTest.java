package io.culver.model.sieve;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.culver.model.AnnotationName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Octets;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Scripts are stored as annotations, and read from them. */
class UserScriptsTest {
    private static final ScriptName WORK = new ScriptName("work");
    private static final ScriptName AWAY = new ScriptName("Verreist ü/%*");

    private final Map<AnnotationName, Octets> annotations = new HashMap<>();

    private UserScripts scripts() {
        return UserScripts.of(annotations);
    }

    private void set(Map<AnnotationName, Optional<Octets>> changes) {
        changes.forEach((name, value) ->
                value.ifPresentOrElse(
                        it -> annotations.put(name, it), () -> annotations.remove(name)));
    }

    private static void assertRefused(MailError error, Executable step) {
        assertEquals(error, assertThrows(MailException.class, step).error());
    }

    @Test
    void keepsTextsUnderAnyName() {
        set(scripts().put(WORK, "keep;\r\n# ä\n"));
        set(scripts().put(AWAY, ""));
        set(scripts().put(WORK, "discard;\n\n"));

        assertEquals(Map.of(WORK, "discard;\n\n", AWAY, ""), scripts().texts());
        assertEquals(Optional.empty(), scripts().activeText());
    }

    @Test
    void activatesOneScript() {
        set(scripts().put(WORK, "keep;"));
        set(scripts().put(AWAY, "stop;"));
        set(scripts().activate(WORK));
        set(scripts().activate(AWAY));
        assertEquals(Optional.of("stop;"), scripts().activeText());
        assertRefused(MailError.CANNOT, () -> scripts().delete(AWAY));

        set(UserScripts.deactivate());
        set(scripts().delete(AWAY));
        assertEquals(Set.of(WORK), scripts().texts().keySet());
        assertRefused(MailError.NO_SUCH_TARGET, () -> scripts().activate(AWAY));
        assertRefused(MailError.NO_SUCH_TARGET, () -> scripts().delete(AWAY));
    }

    @Test
    void aRenamedScriptStaysActive() {
        set(scripts().put(WORK, "keep;"));
        set(scripts().activate(WORK));
        assertRefused(MailError.ALREADY_EXISTS, () -> scripts().rename(WORK, WORK));

        set(scripts().rename(WORK, AWAY));

        assertEquals(Optional.of(AWAY), scripts().active());
        assertEquals(Map.of(AWAY, "keep;"), scripts().texts());
        assertRefused(MailError.NO_SUCH_TARGET, () -> scripts().rename(WORK, AWAY));
    }

    @Test
    void limitsSizeAndNumber() {
        String largest = "#".repeat(UserScripts.OCTETS_MAX);
        assertRefused(MailError.TOO_BIG, () -> scripts().put(WORK, largest + "#"));
        for (int i = 0; i < UserScripts.MAX; i++) {
            set(scripts().put(new ScriptName("script " + i), "keep;"));
        }
        assertRefused(MailError.LIMIT, () -> scripts().put(WORK, "keep;"));

        set(scripts().put(new ScriptName("script 1"), largest));

        assertEquals(largest, scripts().text(new ScriptName("script 1")));
    }

    /** Mail programs can set any annotation of their user. */
    @Test
    void ignoresWhatIsMalformed() {
        set(scripts().put(WORK, "keep;"));
        Octets script = annotations.values().iterator().next();
        annotations.put(new AnnotationName("/private/vendor/culver/sieve/scripts/1"), script);
        annotations.put(new AnnotationName("/private/comment"), script);
        annotations.put(
                new AnnotationName("/private/vendor/culver/sieve/active"),
                Octets.wrap("missing".getBytes(StandardCharsets.US_ASCII)));

        assertEquals(Map.of(WORK, "keep;"), scripts().texts());
        assertEquals(Optional.empty(), scripts().active());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "a\nb", "\u0085", "\u2028", "\ud800"})
    void refusesNamesThatAreNotAllowed(String name) {
        assertThrows(IllegalArgumentException.class, () -> new ScriptName(name));
    }

    @Test
    void countsCharactersOfNames() {
        String longest = "😀".repeat(ScriptName.MAX_LENGTH);
        set(scripts().put(new ScriptName(longest), "#".repeat(UserScripts.OCTETS_MAX)));
        assertEquals(longest, scripts().texts().firstKey().value());
        assertEquals(
                UserScripts.OCTETS_MAX + 4 * ScriptName.MAX_LENGTH + 1,
                annotations.values().iterator().next().size());
        assertThrows(IllegalArgumentException.class, () -> new ScriptName(longest + "a"));
    }

    @Test
    void aScriptKeepsItsIdWhileOthersTakeAndLeaveItsNames() {
        set(scripts().put(WORK, "keep;"));
        String first = scripts().ids().get(WORK);
        set(scripts().rename(WORK, AWAY));
        set(scripts().put(WORK, "stop;"));
        String second = scripts().ids().get(WORK);
        assertEquals(first, scripts().ids().get(AWAY));
        assertNotEquals(first, second);

        set(scripts().delete(AWAY));
        assertEquals(second, scripts().ids().get(WORK));
        set(scripts().delete(WORK));
        assertEquals(Map.of(), annotations);
    }
}
