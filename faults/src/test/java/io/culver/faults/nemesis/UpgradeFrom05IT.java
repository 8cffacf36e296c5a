package io.culver.faults.nemesis;

import io.culver.testkit.EarlierVersion;
import io.culver.testkit.proof.Proof;

@Proof
class UpgradeFrom05IT extends UpgradeJourney {
    UpgradeFrom05IT() {
        super(EarlierVersion.FIFTH);
    }
}
