package io.culver.faults.nemesis;

import io.culver.testkit.EarlierVersion;
import io.culver.testkit.proof.Proof;
import io.culver.testkit.proof.ProofGroup;

@Proof(group = ProofGroup.HALFWAY, minutes = 7)
class UpgradeFrom03IT extends UpgradeJourney {
    UpgradeFrom03IT() {
        super(EarlierVersion.THIRD);
    }
}
