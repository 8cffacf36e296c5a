package io.culver.node.cut;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.accounts.store.DeletionIndex;
import io.culver.accounts.store.Registry;
import io.culver.model.MailException;
import io.culver.model.Octets;
import io.culver.node.Operations;
import io.culver.node.frame.api.OperationType;
import io.grpc.StatusRuntimeException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** A request about one thing scans no table, as a scan needs each range of the ring. */
@Tag("slow")
class ScansTest {
    /**
     * The methods of ports that send a statement without a partition key. CqlRulesTest lists those
     * statements.
     */
    private static final Pattern SCAN =
            Pattern.compile(
                    "(AccountDirectory|Registry|SharingRecords|ParcelRows)\\.(forEach.*|page)|GrantRecords\\.(keys|deleteSessionEnds)|LogPositions\\.list.*");

    /** They list accounts, or work on all of them. */
    private static final Pattern OF_ALL =
            Pattern.compile(
                    "domain recount|encryption (enable|retire|rotate)|objects (move|return)|site (demote|rescue|restore)");

    @TempDir Path folder;

    @TestFactory
    Stream<DynamicTest> changes() {
        return CutOperationsTest.all().stream()
                .filter(it -> !OF_ALL.matcher(it.name).lookingAt())
                .map(it ->
                        DynamicTest.dynamicTest(
                                it.name, () -> assertEquals(Set.of(), scans(it), it.name)));
    }

    @Test
    void readsOfOneAccountAndALoginOnTheNextDay() {
        List<String> run = new ArrayList<>();
        Step reads =
                (world, node) -> {
                    world.clock.advance(Duration.ofHours(25));
                    assertTrue(
                            world.isRenewed(world.logIn(node, World.ADA, world.value("old"), "")));
                    Operations.ALL.stream()
                            .filter(it -> it.description().reads())
                            .map(OperationType::name)
                            .filter(it -> takesAnAccount(world, it))
                            .forEach(run::add);
                };
        assertEquals(Set.of(), scans(new Scene("reads", reads)));
        assertTrue(run.size() > 15, run::toString);
    }

    @Test
    void aListingIsNoticed() {
        assertEquals(Set.of("AccountDirectory.page"), scans(Scene.of("account list")));
    }

    private static boolean takesAnAccount(World world, String operation) {
        try {
            world.run(operation + " {account:$ada}");
            return true;
        } catch (MailException | StatusRuntimeException _) {
            return false;
        }
    }

    private Set<String> scans(Scene scene) {
        Set<String> seen = ConcurrentHashMap.newKeySet();
        try (World world = new Cuts(scene, Stores.MEMORY, folder).prepare()) {
            markIndexesComplete(world);
            world.onSecond =
                    (name, _, call) -> {
                        if (SCAN.matcher(name).matches()) {
                            seen.add(name);
                        }
                        return call.get();
                    };
            scene.operation.at(world, world.second);
            return Set.copyOf(seen);
        }
    }

    /** As rounds do once all nodes are upgraded. */
    private static void markIndexesComplete(World world) {
        for (String index : List.of(DeletionIndex.COMPLETE, "group-index", "alias-index")) {
            world.store
                    .accounts()
                    .registry()
                    .add(new Registry.Row("store", index, Octets.wrap(new byte[] {1})));
        }
    }
}
