package io.culver.sieve.language;

import io.culver.sieve.syntax.Position;
import io.culver.sieve.syntax.SieveException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The capabilities that one script tests with {@code ihave}. RFC 5463 §4 */
final class TestedCapabilities {
    private final Set<String> available = new HashSet<>();
    private boolean isAnyMissing;

    /** A test for capabilities that exist. It enables them for the rest of the script. */
    Condition enabling(List<String> capabilities) {
        available.addAll(capabilities);
        List<Key> keys = capabilities.stream().distinct().map(it -> new Key(this, it)).toList();
        return run -> {
            enabled(run).addAll(keys);
            return true;
        };
    }

    /** A test for capabilities of which one is missing. */
    Condition failing() {
        isAnyMissing = true;
        return _ -> false;
    }

    /** Whether one of the tests so far can enable this capability. */
    boolean mayEnable(String capability) {
        return available.contains(capability);
    }

    /** Whether one of the tests so far fails, so that what follows may be for another server. */
    boolean isAnyMissing() {
        return isAnyMissing;
    }

    /** Fails unless this run has enabled the capabilities of these uses. */
    void check(Run run, List<Use> uses) {
        for (Use use : uses) {
            if (!enabled(run).contains(new Key(this, use.capability()))) {
                throw new SieveException(
                        use.at(),
                        "%s is used before ihave \"%s\" has succeeded"
                                .formatted(use.name(), use.capability()));
            }
        }
    }

    private static Set<Key> enabled(Run run) {
        return run.state(Enabled.class, Enabled::new).all;
    }

    /** A command, test or argument that needs a tested capability. */
    record Use(Position at, String name, String capability) {}

    /** Included scripts share the run, but not their capabilities. */
    private record Key(TestedCapabilities script, String capability) {}

    private static final class Enabled {
        private final Set<Key> all = new HashSet<>();
    }
}
