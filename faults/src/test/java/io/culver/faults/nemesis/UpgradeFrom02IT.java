package io.culver.faults.nemesis;

import io.culver.testkit.EarlierVersion;
import io.culver.testkit.proof.Proof;
import io.culver.testkit.proof.ProofGroup;

@Proof(group = ProofGroup.UPGRADES, minutes = 7)
class UpgradeFrom02IT extends UpgradeJourney {
    UpgradeFrom02IT() {
        super(EarlierVersion.SECOND);
    }
}
