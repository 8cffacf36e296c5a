package io.culver.faults.nemesis;

import io.culver.testkit.EarlierVersion;
import io.culver.testkit.proof.Proof;
import io.culver.testkit.proof.ProofGroup;

@Proof(group = ProofGroup.ALWAYS, minutes = 7)
class UpgradeFrom05IT extends UpgradeJourney {
    UpgradeFrom05IT() {
        super(EarlierVersion.FIFTH);
    }
}
