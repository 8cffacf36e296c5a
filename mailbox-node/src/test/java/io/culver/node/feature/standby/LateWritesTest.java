package io.culver.node.feature.standby;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.culver.mailbox.store.Head;
import io.culver.model.AccountId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MailboxName;
import io.culver.model.ModSeq;
import io.culver.node.feature.standby.primary.StandbyHolds;
import io.culver.runtime.WritePermit;
import io.culver.testkit.ManualClock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Commands that write on several threads write nothing after their time limit. ADR 0099 */
class LateWritesTest {
    private final ManualClock clock = new ManualClock();
    private final SimulatedSite primary = new SimulatedSite(clock, 1);
    private final SimulatedSite standby = new SimulatedSite(clock, 2);
    private final List<AccountId> accounts = new ArrayList<>();
    private final WritePermit timeLimit = new WritePermit(this::requireTime, () -> {});
    private volatile boolean isLate;

    private void requireTime() {
        if (isLate) {
            throw new MailException(MailError.UNAVAILABLE, "late");
        }
    }

    private void pairWith(int count) {
        clock.advance(Duration.ofDays(300));
        for (int i = 1; i <= count; i++) {
            accounts.add(new AccountId(new UUID(i, i)));
            primary.add(accounts.getLast(), "user" + i);
        }
        primary.meanwhile = clock::advance;
        standby.meanwhile = clock::advance;
        standby.follow(primary, primary.asPrimary.add("other"));
        standby.catchUp();
    }

    @AfterEach
    void close() {
        primary.close();
        standby.close();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void aLateHoldListsNoAccountForTheStandby(int count) {
        pairWith(count);
        var holds = new StandbyHolds(primary.here, clock, clock::advance);
        List<AccountId> before = listed();
        isLate = true;

        assertThrows(MailException.class, () -> timeLimit.get(() -> holds.awaitShipped(accounts)));

        assertEquals(before, listed());
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void aLateDemotionFencesNoLog(int count) {
        pairWith(count);
        List<PausedCommit> commits = accounts.stream().map(this::pauseBeforeAppend).toList();
        List<ModSeq> before = heads();
        primary.meanwhile =
                time -> {
                    clock.advance(time);
                    isLate = true;
                };
        Runnable demotion = () -> primary.asPrimary.demote(() -> {});

        assertThrows(MailException.class, () -> timeLimit.run(demotion));
        assertEquals(before, heads());

        demotion.run();
        assertNotEquals(before, heads(), "a demotion in time fences them");
        commits.forEach(PausedCommit::finish);
    }

    private PausedCommit pauseBeforeAppend(AccountId account) {
        return new PausedCommit(
                primary, account, MailboxName.INBOX, "AccountLog.append", WeakerRule.NONE);
    }

    private List<AccountId> listed() {
        return primary.here.changes().list(_ -> true, Integer.MAX_VALUE);
    }

    private List<ModSeq> heads() {
        return accounts.stream()
                .map(it -> primary.raw.accountLog().head(it).map(Head::seq).orElseThrow())
                .toList();
    }
}
