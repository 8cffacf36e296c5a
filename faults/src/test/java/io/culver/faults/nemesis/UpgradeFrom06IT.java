package io.culver.faults.nemesis;

import io.culver.testkit.EarlierVersion;
import io.culver.testkit.proof.Proof;

@Proof
class UpgradeFrom06IT extends UpgradeJourney {
    UpgradeFrom06IT() {
        super(EarlierVersion.SIXTH);
    }
}
