package io.culver.standalone.past;

import static org.junit.jupiter.api.Assertions.assertIterableEquals;

import io.culver.standalone.administration.AdministrationClient;
import io.culver.standalone.whole.CulverProcess;
import io.culver.testkit.EarlierVersion;
import io.culver.testkit.proof.Proof;
import io.culver.testkit.proof.ProofGroup;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two sites of the last release are upgraded as the manual says: the standby first. */
@Proof(group = ProofGroup.STANDBY, minutes = 5)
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

            var _ = earlierStandby.stop();
            try (CulverProcess _ = standby.start()) {
                mail.restore();
                standby.awaitAllChanges();
                List<String> shown = ShownMail.messagesOf(primary.imap, PastMail.ALICE);

                var _ = earlierPrimary.stop();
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
}
