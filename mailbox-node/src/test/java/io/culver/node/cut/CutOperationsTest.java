package io.culver.node.cut;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.node.Operations;
import io.culver.node.frame.api.OperationType;
import io.culver.testkit.proof.Proof;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Each operation happens once or not at all, wherever it is interrupted. {@code -Dscenes=REGEX}
 * chooses scenes.
 */
class CutOperationsTest {
    /** The operations without a scene, and why. */
    private static final Map<String, String> WITHOUT =
            Map.ofEntries(
                    Map.entry("search rebuild", "changes a search node, and not the store"),
                    Map.entry("search verify", "likewise"),
                    Map.entry("encryption status", "changes no row"),
                    Map.entry("account restored-folders", "changes no row"),
                    Map.entry("receiver test", "only calls the receiver"),
                    Map.entry(
                            "mailbox revoke",
                            "runs 'mailbox share' or 'mailbox sender', or makes one change of a log"),
                    Map.entry(
                            "account relink",
                            "resets independent rows, which only logins by LDAP or OpenID read"),
                    Map.entry("encryption recover-key", "changes one row by one compare-and-set"),
                    Map.entry("cluster forget-key", "changes one row by one compare-and-set"),
                    Map.entry(
                            "cluster finalize-upgrade",
                            "sets marks, of which the first alone only shuts out earlier versions"),
                    Map.entry("cluster catch-up", "changes one row by one compare-and-set"),
                    Map.entry("cluster tune", "changes options of tables, and no row"));

    @TempDir Path folder;

    static List<Scene> all() {
        return Stream.of(
                        AccountScenes.directory(),
                        AccountScenes.settings(),
                        AccountScenes.credentials(),
                        AccountScenes.console(),
                        AccountScenes.administrators(),
                        AccountScenes.domains(),
                        MailScenes.mailboxes(),
                        MailScenes.filters(),
                        MailScenes.past(),
                        MailScenes.transfers(),
                        ClusterScenes.receivers(),
                        ClusterScenes.holds(),
                        ClusterScenes.buckets(),
                        ClusterScenes.sites(),
                        EncryptionScenes.all(),
                        ProgramScenes.all())
                .flatMap(List::stream)
                .toList();
    }

    @Test
    void eachOperationThatChangesSomethingHasAScene() {
        Set<String> missing =
                Operations.ALL.stream()
                        .filter(it -> !it.description().reads())
                        .map(OperationType::name)
                        .collect(Collectors.toCollection(TreeSet::new));
        all().forEach(it -> missing.remove(it.command()));
        assertEquals(new TreeSet<>(WITHOUT.keySet()), missing);
    }

    @Proof
    @TestFactory
    Stream<DynamicTest> eachIsCutAtEachWrite() {
        return tests(all(), Stores.MEMORY, folder, false);
    }

    static Stream<DynamicTest> tests(
            List<Scene> scenes, Stores stores, Path folder, boolean takesTurns) {
        Predicate<String> isChosen =
                Pattern.compile(System.getProperty("scenes", "")).asPredicate();
        return scenes.stream()
                .filter(it -> isChosen.test(it.name))
                .map(it ->
                        DynamicTest.dynamicTest(
                                it.name,
                                () -> check(it, new Cuts(it, stores, folder), takesTurns)));
    }

    private static void check(Scene scene, Cuts cuts, boolean takesTurns) {
        Predicate<String> isChosen =
                Pattern.compile(System.getProperty("faults", "")).asPredicate();
        List<String> violations =
                cuts.run(
                        Stream.of(Fault.values()).filter(it -> isChosen.test(it.name())).toList(),
                        takesTurns);
        System.out.println(cuts.count() + " cuts: " + scene.name);
        assertTrue(
                cuts.count() > 0
                        || scene.traits.contains(Scene.Trait.UNCUT)
                        || System.getProperty("faults") != null,
                "no write was cut");
        assertTrue(violations.isEmpty(), () -> String.join("\n", violations));
    }
}
