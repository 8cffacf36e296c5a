package io.culver.standalone.operator;

import static io.culver.standalone.operator.EncryptionContract.assertSays;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.culver.testkit.Eventually;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The mark of a release in one process, and in the backups, packs, moves and standbys of its store.
 */
@Tag("slow")
class FinalizeUpgradeTest {
    private static final String FINALIZE = "cluster finalize-upgrade";
    private static final String DUE = "'culver cluster finalize-upgrade' is due";
    private static final String DONE = "upgrade: finalized";
    private static final String NEWER =
            "has the formats of 0.8, and the store that is to take them only those of 0.7";

    @TempDir private Path folder;

    private Site open(String name) throws IOException {
        return new Site(folder.resolve(name), Clock.systemUTC());
    }

    /** An empty store with the mark that 0.7 gives a new one. */
    private Site openUpgraded(String name) throws IOException {
        Path store = Files.createDirectories(folder.resolve(name).resolve("store"));
        Files.writeString(store.resolve("FORMAT"), "culver-store 35\n");
        return open(name);
    }

    private static void assertRefused(String reason, Site.Ended ended) {
        assertNotEquals(0, ended.exit(), ended.output());
        assertSays(reason, ended.output());
    }

    private static String firstLineOf(Path file) throws IOException {
        return Files.readAllLines(file, StandardCharsets.ISO_8859_1).getFirst();
    }

    @Test
    void isDueUntilItHasRunAndABackupKeepsItsMark() throws IOException {
        try (Site site = openUpgraded("site")) {
            assertSays(DUE, site.must("cluster status"));
            site.must("backup " + folder.resolve("before/store"));

            assertSays("is finalized", site.must(FINALIZE));
            site.kill();

            assertSays(DONE, site.must("cluster status"));
            assertSays("was finalized before", site.must(FINALIZE));
            site.must("backup " + folder.resolve("after/store"));
        }
        assertEquals("culver-store 8035", firstLineOf(folder.resolve("after/store/FORMAT")));
        try (Site before = open("before");
                Site after = open("after")) {
            assertSays(DUE, before.must("cluster status"));
            assertSays(DONE, after.must("cluster status"));
        }
    }

    @Test
    void accountsLeaveAFinalizedStoreOnlyForAnother() throws IOException {
        Path earlier = folder.resolve("ada.pack");
        Path later = folder.resolve("bob.pack");
        try (Site fresh = open("fresh");
                Site upgraded = openUpgraded("upgraded")) {
            upgraded.must("account add ada --password=PASSWORD");
            upgraded.must("account pack ada " + earlier);
            assertEquals("Culver account, format 1", firstLineOf(earlier));
            fresh.must("account unpack " + earlier);
            fresh.must("account add bob --password=PASSWORD");
            fresh.must("account add eve --password=PASSWORD");
            fresh.must("account pack bob " + later);
            assertEquals("Culver account, format 2", firstLineOf(later));
            String move = "account move eve --to=" + upgraded.data();

            assertRefused(NEWER, upgraded.run("account unpack " + later));
            assertRefused(NEWER, fresh.run(move));

            assertEquals(Optional.empty(), upgraded.idOf("bob").or(() -> upgraded.idOf("eve")));
            fresh.must("account quota eve --messages=10"); // it still accepts changes
            upgraded.must(FINALIZE);
            upgraded.must("account unpack " + later);
            fresh.must(move);
        }
    }

    @Test
    void aNewStandbyTakesTheMarkOfItsPrimaryAndIsFinalizedFirst() throws IOException {
        try (Site primary = openUpgraded("primary");
                Site standby = open("standby")) {
            standby.must(primary.invite());
            standby.awaitPass();
            assertSays(DUE, standby.must("cluster status"));
            assertSays("standby other has not reported", primary.must("cluster status"));
            assertRefused("standby other has not reported", primary.run(FINALIZE));

            standby.must(FINALIZE);
            Eventually.eventually(() -> primary.must("cluster status").contains(DUE));
            primary.must(FINALIZE);

            primary.must("account add ada --password=PASSWORD");
            standby.awaitPass();
            assertEquals(primary.idOf("ada"), standby.idOf("ada"));
        }
    }

    @Test
    void aStandbyThatHasNotHeardItsPrimaryWaitsForIt() throws IOException {
        try (Site standby = open("standby")) {
            try (Site primary = openUpgraded("primary")) {
                standby.must(primary.invite());
            }
            standby.kill();

            assertRefused("the primary has not reported this release", standby.run(FINALIZE));

            standby.must("site promote --force");
            standby.must(FINALIZE);
        }
    }

    @Test
    void aFormerPrimaryFollowsAFinalizedSiteOnceItIsFinalized() throws IOException {
        try (Site first = openUpgraded("first");
                Site second = open("second")) {
            second.must(first.invite());
            second.must(FINALIZE);
            SiteSwitch.hand(first, second);
            String follow = second.invite();

            assertRefused("The primary " + NEWER, first.run(follow));

            first.must(FINALIZE);
            first.must(follow);
            first.awaitPass();
        }
    }
}
