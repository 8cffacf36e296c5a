package io.culver.faults.nemesis;

import io.culver.testkit.EarlierVersion;
import io.culver.testkit.proof.Proof;

@Proof
class UpgradeFrom01IT extends StoppedUpgrade {
    UpgradeFrom01IT() {
        super(EarlierVersion.FIRST);
    }
}
