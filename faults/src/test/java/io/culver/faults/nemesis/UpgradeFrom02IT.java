package io.culver.faults.nemesis;

import io.culver.testkit.EarlierVersion;
import io.culver.testkit.proof.Proof;

@Proof
class UpgradeFrom02IT extends StoppedUpgrade {
    UpgradeFrom02IT() {
        super(EarlierVersion.SECOND);
    }
}
