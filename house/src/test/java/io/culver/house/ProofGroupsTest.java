package io.culver.house;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Each group of proofs fits into {@code .ci/run}, has its turn, and can be chosen by a change. */
class ProofGroupsTest {
    /** The minutes that the proofs of one group may declare together. */
    private static final int BUDGET = 15;

    private static final Pattern PROOF =
            Pattern.compile(" *@Proof\\(group = ProofGroup\\.(\\w+), minutes = (\\d+)\\)");

    private final SourceTree tree = SourceTree.here();

    @Test
    void noGroupDeclaresMoreThanItsBudget() {
        Map<String, Integer> tooLong = declaredMinutes();
        tooLong.values().removeIf(minutes -> minutes <= BUDGET);
        assertEquals(
                Map.of(),
                tooLong,
                "above " + BUDGET + " minutes: shorten a proof, move it, or split the group");
    }

    @Test
    void eachGroupHasItsTurn() {
        Set<String> listed = new TreeSet<>(Set.of("always"));
        rows().forEach(row -> listed.add(row.getFirst()));
        assertEquals(declaredMinutes().keySet(), listed);
    }

    /** A pattern that matches nothing, as after a package has moved, would choose nothing. */
    @Test
    void eachPatternMatchesAFile() {
        List<String> files = tree.files(_ -> true).stream().map(tree::name).toList();
        List<String> idle = new ArrayList<>();
        for (List<String> row : rows()) {
            for (String pattern : row.subList(1, row.size())) {
                var regex = Pattern.compile("\\Q" + pattern.replace("*", "\\E.*\\Q") + "\\E");
                if (files.stream().noneMatch(regex.asMatchPredicate())) {
                    idle.add(pattern);
                }
            }
        }
        assertEquals(List.of(), idle);
    }

    private Map<String, Integer> declaredMinutes() {
        Map<String, Integer> minutes = new TreeMap<>();
        for (Path file : tree.javaFiles()) {
            for (String line : SourceTree.lines(file)) {
                if (line.stripLeading().startsWith("@Proof")) {
                    Matcher proof = PROOF.matcher(line);
                    assertTrue(proof.matches(), () -> file + ": not in the usual form: " + line);
                    String group = proof.group(1).toLowerCase(Locale.ROOT);
                    minutes.merge(group, Integer.parseInt(proof.group(2)), Integer::sum);
                }
            }
        }
        return minutes;
    }

    /** Each has a group's name, and then its patterns. */
    private List<List<String>> rows() {
        return SourceTree.lines(tree.root().resolve(".ci/groups")).stream()
                .filter(line -> !line.startsWith("#"))
                .map(line -> List.of(line.split(" +", -1)))
                .toList();
    }
}
