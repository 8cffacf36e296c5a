package io.culver.standalone.past;

import static org.junit.jupiter.api.Assertions.assertIterableEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.model.LoginName;
import io.culver.model.Secret;
import io.culver.node.feature.hold.AddHold;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.standalone.whole.CulverProcess;
import io.culver.testkit.EarlierVersion;
import io.culver.testkit.proof.Proof;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Two sites of a recent release are upgraded as the manual says: the standby first. */
@Proof
class StandbyUpgradeIT {
    @ParameterizedTest
    @MethodSource("io.culver.testkit.EarlierVersion#neighbours")
    void theStandbyFollowsThroughoutAndThenTakesOver(EarlierVersion last, @TempDir Path folder)
            throws Exception {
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
        EarlierVersion old = EarlierVersion.FOURTH;
        var primary = new PastSite(folder, "primary");
        var standby = new PastSite(folder, "standby");
        try (CulverProcess oldPrimary = primary.start(old);
                CulverProcess oldStandby = standby.start(old)) {
            standby.follow(primary, old);
            standby.awaitAllChanges();
            oldStandby.stop();
            primary.run(old, "account", "add", "ada", "--none");

            try (CulverProcess upgraded = standby.start()) {
                upgraded.awaitOutput("runs a version before 0.5");
                oldPrimary.stop();
                try (CulverProcess _ = primary.start()) {
                    standby.awaitAllChanges();
                    assertTrue(standby.run("account", "list").contains("ada"));
                }
            }
        }
    }

    /** In the wrong order, 0.4 is left as a standby and as a target, where it would sweep. */
    @Test
    void noLegalHoldGetsToAReleaseWithoutHolds(@TempDir Path folder) throws Exception {
        EarlierVersion earlier = EarlierVersion.FOURTH;
        var primary = new PastSite(folder, "primary");
        var standby = new PastSite(folder, "standby");
        var target = new PastSite(folder, "target");
        var restored = new PastSite(folder, "restored");
        var ada = new LoginName("ada");
        String pack = folder.resolve("ada.culver").toString();
        try (CulverProcess _ = primary.start(earlier);
                CulverProcess _ = standby.start(earlier)) {
            standby.follow(primary, earlier);
            standby.awaitAllChanges();
        }
        try (CulverProcess _ = primary.start();
                AdministrationClient administration = AdministrationClient.open(primary.data)) {
            administration.addAccount(ada, Secret.of("correct horse"));
            try (CulverProcess _ = standby.start(earlier)) {
                assertRefused(
                        "must wait until the standby",
                        () -> administration.run(AddHold.of("order-17", ada)));
            }
            primary.run("site", "remove", "north");
            primary.run("hold", "add", "order-17", "ada");
            primary.run("account", "pack", "ada", pack);
            primary.run("backup", restored.data.resolve("store").toString());
            try (CulverProcess _ = target.start(earlier)) {
                assertRefused(
                        "0.5 or later",
                        () -> primary.run("account", "move", "ada", "--to=" + target.data));
                assertRefused(
                        "end of the account is missing",
                        () -> target.run(earlier, "account", "unpack", pack));
            }
        }
        assertRefused("newer Culver", () -> primary.start(earlier).close());
        assertRefused("newer Culver", () -> restored.start(earlier).close());
    }

    private static void assertRefused(String words, Executable step) {
        String refusal = String.valueOf(assertThrows(Throwable.class, step).getMessage());
        assertTrue(refusal.contains(words), refusal);
    }
}
