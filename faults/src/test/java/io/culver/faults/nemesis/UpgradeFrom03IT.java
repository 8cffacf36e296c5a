package io.culver.faults.nemesis;

import io.culver.testkit.EarlierVersion;
import io.culver.testkit.proof.Proof;

@Proof
class UpgradeFrom03IT extends StoppedUpgrade {
    UpgradeFrom03IT() {
        super(EarlierVersion.THIRD);
    }
}
