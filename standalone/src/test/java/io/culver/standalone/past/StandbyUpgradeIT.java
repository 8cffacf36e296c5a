package io.culver.standalone.past;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.standalone.administration.AdministrationClient;
import io.culver.standalone.whole.CulverProcess;
import io.culver.testkit.EarlierVersion;
import io.culver.testkit.proof.Proof;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** Two sites of the last release are upgraded as the manual says: the standby first. */
@Proof
class StandbyUpgradeIT {
    @Test
    void theStandbyFollowsThroughoutAndThenTakesOver(@TempDir Path folder) throws Exception {
        EarlierVersion last = EarlierVersion.last();
        var primary = new PastSite(folder, "primary");
        var standby = new PastSite(folder, "standby");
        try (CulverProcess earlierPrimary = primary.start(last);
                CulverProcess earlierStandby = standby.start(last);
                AdministrationClient administration = AdministrationClient.open(primary.data)) {
            var mail = new PastMail(primary.imap, administration);
            mail.fill();
            standby.follow(primary, last);
            standby.awaitAllChanges();

            earlierStandby.stop();
            try (CulverProcess _ = standby.start()) {
                mail.restore();
                standby.awaitAllChanges();
                List<String> shown = ShownMail.messagesOf(primary.imap, PastMail.ALICE);

                earlierPrimary.stop();
                try (CulverProcess _ = primary.start()) {
                    standby.awaitAllChanges();
                    primary.run("site", "demote");
                    standby.run("site", "promote");
                }
                assertIterableEquals(shown, ShownMail.messagesOf(standby.imap, PastMail.ALICE));
                standby.run("account", "verify", "--all", "--content");
            }
        }
    }

    @Test
    void aStandbyWaitsUntilAPrimaryThatIsTooOldIsUpgraded(@TempDir Path folder) throws Exception {
        EarlierVersion old = EarlierVersion.tooOld();
        var primary = new PastSite(folder, "primary");
        var standby = new PastSite(folder, "standby");
        try (CulverProcess oldPrimary = primary.start(old);
                CulverProcess oldStandby = standby.start(old)) {
            standby.follow(primary, old);
            standby.awaitAllChanges();
            oldStandby.stop();
            primary.run(old, "account", "add", "ada", "--none");

            try (CulverProcess upgraded = standby.start()) {
                upgraded.awaitOutput("runs a version before 0.7");
                oldPrimary.stop();
                try (CulverProcess _ = primary.start()) {
                    standby.awaitAllChanges();
                    assertTrue(standby.run("account", "list").contains("ada"));
                }
            }
        }
    }

    /** This version creates the primary's store, which is therefore finalized. */
    @Test
    void nothingOfAFinalizedStoreGetsToTheLastRelease(@TempDir Path folder) throws Exception {
        EarlierVersion last = EarlierVersion.last();
        var primary = new PastSite(folder, "primary");
        var target = new PastSite(folder, "target");
        var restored = new PastSite(folder, "restored");
        String pack = folder.resolve("ada.culver").toString();
        try (CulverProcess _ = primary.start();
                CulverProcess _ = target.start(last)) {
            primary.run("account", "add", "ada", "--none");
            primary.run("account", "pack", "ada", pack);
            primary.run("backup", restored.data.resolve("store").toString());

            assertRefused(
                    "has the formats of 0.8",
                    () -> primary.run("account", "move", "ada", "--to=" + target.data));
            assertRefused(
                    "has the formats of 0.8",
                    () -> primary.run(last, "account", "move", "ada", "--to=" + target.data));
            assertRefused("is no file of", () -> target.run(last, "account", "unpack", pack));
            assertRefused("newer release", () -> target.follow(primary, last));
            assertFalse(target.run(last, "account", "list").contains("ada"));
        }
        assertRefused("newer Culver", () -> primary.start(last).close());
        assertRefused("newer Culver", () -> restored.start(last).close());
    }

    private static void assertRefused(String words, Executable step) {
        String refusal = String.valueOf(assertThrows(Throwable.class, step).getMessage());
        assertTrue(refusal.contains(words), refusal);
    }
}
