package io.culver.faults.nemesis;

import io.culver.testkit.EarlierVersion;
import io.culver.testkit.proof.Proof;
import io.culver.testkit.proof.ProofGroup;

@Proof(group = ProofGroup.UPGRADES, minutes = 7)
class UpgradeFrom01IT extends UpgradeJourney {
    UpgradeFrom01IT() {
        super(EarlierVersion.FIRST);
    }
}
