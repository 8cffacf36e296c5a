package io.culver.mailbox.owner;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.mailbox.domain.Request;
import io.culver.mailbox.store.LogEntry;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.ModSeq;
import io.culver.model.Origin;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An account has as many archives as it may have within its retention. */
class FullHistoryTest extends SweptAccount {
    private static final int ARCHIVES = 4;
    private static final LogBounds FEW = new LogBounds(512, 1024, 0, ARCHIVES);
    private static final Origin CLIENT =
            new Origin.Login("1", Instant.EPOCH, "password", Origin.Client.UNKNOWN);

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void clientsOnlyAddMailUntilOldChangesExpire(boolean isHeld) {
        rig.bounded(FEW);
        append(begin(), A);
        if (isHeld) {
            rig.hold();
        }
        for (int i = 1; i < ARCHIVES; i++) {
            addArchive();
        }
        unsubscribe(CLIENT);
        addArchive();

        MailException refusal = assertThrows(MailException.class, () -> unsubscribe(CLIENT));
        assertEquals(MailError.LIMIT, refusal.error());
        CallOrigin.during(CLIENT, () -> append(loaded(), A));
        unsubscribe(new Origin.Operator());
        assertEquals(1, rig.retained().archives().getFirst().first().value());

        clock.advance(Duration.ofDays(17));
        assertTrue(rig.node().retention().sweep(OwnerRig.ACCOUNT));
        unsubscribe(CLIENT);
    }

    @Test
    void aStandbyStopsFollowingAtTwiceThatNumber() {
        AccountOwner primary = rig.owner();
        OwnerRig standby = new OwnerRig(22).with(clock).retaining(Duration.ofDays(14)).bounded(FEW);
        LogFollower follower = standby.owner().follower();
        rig.create(primary, A.value());
        follow(follower);
        for (int i = 0; i < 2 * ARCHIVES; i++) {
            addArchive();
            follow(follower);
        }
        addArchive();

        MailException refusal = assertThrows(MailException.class, () -> follow(follower));
        assertEquals(MailError.LIMIT, refusal.error());
        assertTrue(standby.retained().shows(2 * ARCHIVES));
    }

    private void follow(LogFollower follower) {
        ModSeq floor = rig.log().head(OwnerRig.ACCOUNT).orElseThrow().floor();
        var _ =
                follower.append(
                        rig.log().entries(OwnerRig.ACCOUNT, floor, 10).stream()
                                .map(LogEntry::entry)
                                .toList());
    }

    /** Each life leaves an archive that is never merged. */
    private void addArchive() {
        clock.advance(Duration.ofMinutes(5));
        var _ = rig.node().wholeState(OwnerRig.ACCOUNT).beginLife(Optional.empty(), _ -> {});
    }

    private AccountOwner loaded() {
        AccountOwner owner = rig.owner();
        var _ = owner.current();
        return owner;
    }

    private void unsubscribe(Origin origin) {
        AccountOwner owner = loaded();
        owner.execute(rig.newOp(), new Request.Subscribe(A));
        CallOrigin.during(origin, () -> owner.execute(rig.newOp(), new Request.Unsubscribe(A)));
    }
}
