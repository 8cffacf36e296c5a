package io.culver.faults.nemesis;

import io.culver.testkit.EarlierVersion;
import io.culver.testkit.proof.Proof;

@Proof
class UpgradeFrom02IT extends UpgradeJourney {
    UpgradeFrom02IT() {
        super(EarlierVersion.SECOND);
    }
}
