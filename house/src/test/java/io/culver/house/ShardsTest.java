package io.culver.house;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The list {@code .ci/shards} has each proof once, and each shard fits into a run. */
class ShardsTest {
    /** Of the three lanes together: a quarter of an hour. */
    private static final int SHARD_SECONDS = 2_700;

    private static final Pattern PROOF = Pattern.compile(" *@(Proof|Tag\\(\"proof\"\\))( .*)?");
    private static final Pattern SUPERCLASS =
            Pattern.compile("(?m)^[a-z ]*class \\w+ extends (\\w+)");

    private final SourceTree tree = SourceTree.here();

    @Test
    void eachProofIsInOneShard() {
        List<String> listed = new ArrayList<>();
        rows(".ci/shards").forEach(row -> listed.add(row.get(2) + " " + row.get(3)));
        List<String> missing = new ArrayList<>();
        for (Path file : tree.javaFiles()) {
            String name =
                    tree.name(file)
                            .replace("/src/test/java/", " ")
                            .replace(".java", "")
                            .replace('/', '.');
            if (name.matches(".* .*(Test|IT)") && hasProofs(file) && !listed.remove(name)) {
                missing.add(name);
            }
        }
        assertEquals(
                List.of(), missing, "add these to .ci/shards, each after a shard and its seconds");
        assertEquals(List.of(), listed, "these lines of .ci/shards are repeated, or name no proof");
    }

    /** Also those that it inherits from a class beside it. */
    private static boolean hasProofs(Path file) {
        List<String> lines = Files.exists(file) ? SourceTree.lines(file) : List.of();
        Matcher superclass = SUPERCLASS.matcher(String.join("\n", lines));
        return lines.stream().anyMatch(PROOF.asMatchPredicate())
                || (superclass.find()
                        && hasProofs(file.resolveSibling(superclass.group(1) + ".java")));
    }

    @Test
    void eachShardFitsIntoARun() {
        Map<String, Integer> seconds = secondsOfShards();
        assertTrue(
                Collections.max(seconds.values()) <= SHARD_SECONDS,
                "move proofs, or add a shard: none may exceed %s s, but they have %s"
                        .formatted(SHARD_SECONDS, seconds));
    }

    @Test
    void eachShardGetsItsTurn() {
        assertEquals(
                List.copyOf(secondsOfShards().keySet()),
                rows(".ci/passed").stream()
                        .map(List::getFirst)
                        .filter(it -> !it.equals("lint"))
                        .sorted()
                        .toList(),
                "each shard needs one line in .ci/passed; a new one comes first, with \"never\"");
    }

    private Map<String, Integer> secondsOfShards() {
        Map<String, Integer> seconds = new TreeMap<>();
        for (List<String> row : rows(".ci/shards")) {
            int lanes = row.getLast().equals("alone") ? 3 : 1;
            seconds.merge(row.get(0), lanes * Integer.parseInt(row.get(1)), Integer::sum);
        }
        return seconds;
    }

    private List<List<String>> rows(String file) {
        return SourceTree.lines(tree.root().resolve(file)).stream()
                .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                .map(line -> List.of(line.split(" +", -1)))
                .toList();
    }
}
