package io.culver.mailbox.owner;

import static io.culver.mailbox.domain.Story.uids;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.model.EmailId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A legal hold keeps what sweeping would delete. */
class SweeperUnderHoldTest extends SweptAccount {
    @Test
    void keepsAllUnderLegalHoldAndCatchesUpAfterwards() {
        EmailId gone = append(begin(), A);
        expunge(rig.owner(), A, uids(1, 1));
        days(13);
        rig.hold();
        days(30);
        rig.node().retention().dropPast(OwnerRig.ACCOUNT);
        days(30);
        assertTrue(isStored(0) && isKnown(gone));
        rig.release();
        day();
        assertTrue(!isStored(0) && !isKnown(gone));
    }

    @ParameterizedTest
    @EnumSource(names = {"UNAVAILABLE", "CORRUPTION"})
    void servesAndDeletesNothingWhileHoldsCannotBeRead(MailError error) {
        append(begin(), A);
        expunge(rig.owner(), A, uids(1, 1));
        rig.failHolds(error);
        days(30);
        assertThrows(MailException.class, () -> rig.node().retention().dropPast(OwnerRig.ACCOUNT));
        day();
        assertTrue(isStored(0));
        assertEquals(List.of(), rig.node().verify(OwnerRig.ACCOUNT).differences());
    }
}
