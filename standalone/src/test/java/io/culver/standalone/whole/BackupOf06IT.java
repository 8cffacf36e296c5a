package io.culver.standalone.whole;

import io.culver.testkit.EarlierVersion;
import io.culver.testkit.proof.Proof;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Proof
class BackupOf06IT extends EarlierBackup {
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void itsMailComesBackWhole(boolean isShared) throws Exception {
        assertMailComesBackWhole(EarlierVersion.SIXTH, isShared);
    }
}
