package io.culver.node.admin.sieve;

import io.culver.model.sieve.ScriptName;
import io.culver.model.sieve.UserScripts;
import io.culver.sieve.language.EncodedCharacters;
import io.culver.sieve.syntax.Call;
import io.culver.sieve.syntax.Parser;
import io.culver.sieve.syntax.SieveException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** What a script may run, with all personal scripts that it includes. */
final class ScriptReach {
    private final Map<String, String> stored = new HashMap<>();

    private final Map<String, String> running = new HashMap<>();

    private final Set<String> commands = new HashSet<>();
    private final Set<String> replying = new HashSet<>();
    private final Set<String> rejecting = new HashSet<>();
    private final Map<String, Set<String>> targetsOfScripts = new HashMap<>();
    private final Set<String> targets = new LinkedHashSet<>();
    private final Map<String, Integer> discards = new TreeMap<>();

    ScriptReach(UserScripts scripts, Optional<ScriptName> first) {
        scripts.texts().forEach((name, text) -> stored.put(name.value(), text));
        first.ifPresent(it -> visit(it.value()));
    }

    boolean has(ScriptName script) {
        return running.containsKey(script.value());
    }

    /** The addresses of its redirects and notifications. */
    Set<String> targets() {
        return targets;
    }

    /** Those that one script names itself. */
    Set<String> targets(String script) {
        return targetsOfScripts.getOrDefault(script, Set.of());
    }

    /** The texts of the scripts that may run, by their names. */
    Map<String, String> running() {
        return running;
    }

    boolean rejects(String script) {
        return rejecting.contains(script);
    }

    /** The number of commands that discard or reject mail, for each script that has any. */
    Map<String, Integer> discards() {
        return discards;
    }

    /** Whether a script has a vacation reply. */
    boolean replies(String script) {
        return replying.contains(script);
    }

    boolean runs(String command) {
        return commands.contains(command);
    }

    /** The names of the scripts that have another text, or run only in one of both. */
    Set<String> scriptsChangedSince(ScriptReach before) {
        Set<String> names = new TreeSet<>(running.keySet());
        names.addAll(before.running.keySet());
        names.removeIf(it -> Objects.equals(running.get(it), before.running.get(it)));
        return names;
    }

    private static List<Call> parsed(String text) {
        try {
            return Parser.parse(text);
        } catch (SieveException _) {
            return List.of(); // it runs nothing
        }
    }

    private void visit(String name) {
        String text = stored.get(name);
        if (text != null && running.put(name, text) == null) {
            List<Call> calls = parsed(text);
            visit(calls, name, calls.stream().anyMatch(ScriptReach::requiresEncoding));
        }
    }

    /** Skips {@code if false}, by which editors such as Roundcube's switch a rule off. */
    private void visit(List<Call> calls, String script, boolean isEncoded) {
        for (Call call : calls) {
            commands.add(call.name());
            if (call.name().matches("redirect|notify")) {
                String target = lastString(call, isEncoded);
                targets.add(target);
                targetsOfScripts.computeIfAbsent(script, _ -> new HashSet<>()).add(target);
            } else if (call.name().matches("discard|e?reject")) {
                discards.merge(script, 1, Integer::sum);
                if (!call.name().equals("discard")) {
                    rejecting.add(script);
                }
            } else if (call.name().equals("vacation")) {
                replying.add(script);
            } else if (call.name().equals("include") && !SieveText.has("global", call)) {
                visit(lastString(call, isEncoded));
            } else if (call.tests().stream().noneMatch(it -> it.name().equals("false"))) {
                call.block().ifPresent(block -> visit(block, script, isEncoded));
            }
        }
    }

    private static boolean requiresEncoding(Call call) {
        return call.name().equals("require")
                && SieveText.strings(call).contains("encoded-character");
    }

    /**
     * As a delivery reads it, so that no encoding hides a script or an address. RFC 5228 §2.4.2.4
     */
    private static String lastString(Call call, boolean isEncoded) {
        String written = SieveText.last(call);
        try {
            return isEncoded ? EncodedCharacters.decode(written, call.at()) : written;
        } catch (SieveException _) {
            return written;
        }
    }
}
