package io.culver.node.sieve;

import io.culver.model.sieve.ScriptName;
import io.culver.model.sieve.UserScripts;
import io.culver.sieve.syntax.Call;
import io.culver.sieve.syntax.Parser;
import io.culver.sieve.syntax.SieveException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** What a script may run, with all personal scripts that it includes. */
final class ScriptReach {
    private final UserScripts scripts;
    private final Set<String> names = new HashSet<>();
    private final Set<String> commands = new HashSet<>();
    private final Set<String> targets = new HashSet<>();

    ScriptReach(UserScripts scripts, Optional<ScriptName> first) {
        this.scripts = scripts;
        first.ifPresent(it -> visit(it.value()));
    }

    boolean has(ScriptName script) {
        return names.contains(script.value());
    }

    /** The addresses of its redirects and notifications. */
    Set<String> targets() {
        return targets;
    }

    boolean runs(String command) {
        return commands.contains(command);
    }

    private void visit(String name) {
        if (names.add(name)) {
            scripts.texts()
                    .forEach((script, text) -> {
                        if (script.value().equals(name)) {
                            visit(parsed(text));
                        }
                    });
        }
    }

    private static List<Call> parsed(String text) {
        try {
            return Parser.parse(text);
        } catch (SieveException _) {
            return List.of(); // it runs nothing
        }
    }

    /** Skips {@code if false}, by which editors such as Roundcube's switch a rule off. */
    private void visit(List<Call> calls) {
        for (Call call : calls) {
            commands.add(call.name());
            if (call.name().matches("redirect|notify")) {
                targets.add(SieveText.last(call));
            }
            if (call.name().equals("include") && !SieveText.has("global", call)) {
                visit(SieveText.last(call));
            } else if (call.tests().stream().noneMatch(it -> it.name().equals("false"))) {
                call.block().ifPresent(this::visit);
            }
        }
    }
}
