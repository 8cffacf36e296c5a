package io.culver.faults.nemesis;

import io.culver.testkit.EarlierVersion;
import io.culver.testkit.proof.Proof;

@Proof
class UpgradeFrom04IT extends StoppedUpgrade {
    UpgradeFrom04IT() {
        super(EarlierVersion.FOURTH);
    }
}
