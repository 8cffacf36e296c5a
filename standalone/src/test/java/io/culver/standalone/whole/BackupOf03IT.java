package io.culver.standalone.whole;

import io.culver.testkit.EarlierVersion;
import io.culver.testkit.proof.Proof;
import org.junit.jupiter.api.Test;

@Proof
class BackupOf03IT extends EarlierBackup {
    @Test
    void itsMailComesBackWhole() throws Exception {
        assertMailComesBackWhole(EarlierVersion.THIRD, false);
    }
}
