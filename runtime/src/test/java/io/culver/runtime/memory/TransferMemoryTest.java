package io.culver.runtime.memory;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.model.DataSize;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** A budget of 160 octets, so that up to 10 are little. A client's name begins with its user's. */
class TransferMemoryTest {
    private final List<String> ended = new ArrayList<>();
    private long now;
    private final TransferMemory memory =
            new TransferMemory(new DataSize(160), new DataSize(80), () -> now);

    private TransferClient client(String name) {
        return new TransferClient(memory, name.split(" ", -1)[0], () -> ended.add(name));
    }

    @CanIgnoreReturnValue
    private TransferClient atWork(String name, long octets) {
        TransferClient client = client(name);
        client.lease().require(octets);
        return client;
    }

    @CanIgnoreReturnValue
    private TransferClient awaited(String name, long octets) {
        TransferClient client = atWork(name, octets);
        client.beginWait();
        return client;
    }

    private static void hear(TransferClient client) {
        assertTrue(client.endWait());
        client.beginWait();
    }

    private TransferClient slow(String name) {
        TransferClient client = client(name);
        client.beginWait();
        now += TransferClient.PACE_WAIT.toNanos();
        return client;
    }

    private TransferClient fast(String name) {
        TransferClient client = client(name);
        client.count(TransferClient.PACE_OCTETS);
        return client;
    }

    @Test
    void oneWarningNamesTheUserWhoLosesSeveralTransfers() {
        var log = (Logger) LoggerFactory.getLogger(TransferMemory.class);
        var lines = new ListAppender<ILoggingEvent>();
        lines.start();
        log.addAppender(lines);
        for (int i = 0; i < 8; i++) {
            awaited("eve " + i, 20);
        }

        atWork("ada", 40);

        log.detachAppender(lines);
        assertEquals(List.of("eve 0", "eve 1"), ended);
        assertEquals(
                List.of("eve"),
                lines.list.stream().map(it -> it.getKeyValuePairs().getFirst().value).toList());
    }

    @Test
    void aLeaseGrowsShrinksAndEndsWithItsClient() {
        TransferClient client = client("ada");
        Lease lease = client.lease();
        assertTrue(lease.hold(160));
        assertFalse(lease.hold(161));
        assertTrue(lease.hold(7));
        assertEquals(7, memory.used());

        client.close();
        lease.close();

        assertFalse(lease.hold(1));
        assertEquals(0, memory.used());
        assertEquals(1, memory.refusals());
    }

    @Test
    void theUserWhoHoldsMostLosesFirstAndOfTheirsTheLongestSilent() {
        awaited("bob", 60);
        now += TransferMemory.STALLED.toNanos();
        TransferClient active = awaited("eve 1", 40);
        TransferClient silent = awaited("eve 2", 30);
        awaited("eve 3", 30);
        hear(active);

        atWork("ada", 5);

        assertEquals(List.of("eve 2"), ended);
        assertFalse(silent.endWait());
        assertEquals(135, memory.used());
    }

    @Test
    void theUserWhoHoldsMostEndsNobodyElse() {
        awaited("bob", 40);
        awaited("cy", 40);
        awaited("eve 1", 80);
        now += TransferMemory.STALLED.toNanos();

        assertFalse(client("eve 2").lease().hold(161));
        assertEquals(List.of(), ended);
        Lease lease = client("eve 3").lease();
        assertTrue(lease.hold(1));
        assertFalse(lease.hold(81));
        assertEquals(List.of("eve 1"), ended);
    }

    @Test
    void aClientIsRefusedRatherThanEndedForItself() {
        TransferClient first = awaited("eve 1", 100);
        awaited("eve 2", 60);

        assertFalse(first.lease().hold(1));
        assertTrue(first.endWait());
    }

    @Test
    void whatIsAtWorkIsNeverEnded() {
        assertTrue(awaited("eve", 160).endWait());

        assertFalse(client("ada").lease().hold(1));
        assertEquals(List.of(), ended);
    }

    @Test
    void aUserHasHalfOfTheBudgetForWork() {
        atWork("eve 1", 40);
        atWork("eve 2", 40);

        assertFalse(client("eve 3").lease().hold(1));
        assertTrue(slow("eve 4").lease().hold(10));
        assertTrue(client("ada").lease().hold(70));
    }

    @Test
    void leasesMoveToTheUserWhoHasLoggedIn() {
        awaited("bob", 60);
        awaited("eve", 50);
        awaited("address", 50).chargeTo("eve");

        atWork("ada", 5);

        assertEquals(List.of("eve"), ended);
    }

    @Test
    void inACrowdADeadPhoneGoesBeforeAUserWithTwoLiveOnes() {
        List<TransferClient> live = List.of(awaited("ada 1", 5), awaited("ada 2", 5));
        for (int i = 0; i < 30; i++) {
            awaited("phone" + i, 5);
        }
        now += TransferMemory.STALLED.toNanos();
        live.forEach(TransferMemoryTest::hear);

        assertTrue(slow("new").lease().hold(5));
        assertEquals(List.of("phone0"), ended);
    }

    @Test
    void inACrowdOfLiveSlowClientsOnlyOneThatIsNotSlowFindsRoom() {
        for (int i = 0; i < 32; i++) {
            awaited("phone" + i, 5);
        }
        assertFalse(client("early").lease().hold(5), "nobody is slow yet");

        assertFalse(slow("new").lease().hold(5));
        assertTrue(client("delivery").lease().hold(10));
        assertEquals(List.of("phone0", "phone1"), ended);
    }

    @Test
    void aClientIsSlowAfterASecondOfWaitingAndFastAfterAMebibyteWithLess() {
        TransferClient client = client("ada");
        client.beginWait();
        now += TransferClient.PACE_WAIT.toNanos() - 1;
        hear(client);
        assertFalse(client.isSlow() || client.isFast());
        now++;
        assertTrue(client.isSlow());

        assertTrue(client.endWait());
        client.count(TransferClient.PACE_OCTETS);
        assertTrue(client.isSlow());
        client.count(TransferClient.PACE_OCTETS);
        assertTrue(client.isFast());
    }

    @Test
    void whatTheKernelTakesAtOnceProvesNoSpeed() {
        TransferClient client = client("ada");
        client.doubtSpeedOf(2L * TransferClient.PACE_OCTETS);
        client.count(2L * TransferClient.PACE_OCTETS);
        assertFalse(client.isFast());

        client.count(TransferClient.PACE_OCTETS);

        assertTrue(client.isFast());
    }

    @Test
    void largerBuffersAreMostlyForFastClientsAndHalfForOneUser() {
        awaited("bob", 160);

        assertFalse(slow("phone").leaseForSpeed().hold(1));
        assertTrue(client("unknown").leaseForSpeed().hold(20));
        assertFalse(client("other").leaseForSpeed().hold(1));
        assertTrue(fast("eve 1").leaseForSpeed().hold(40));
        assertFalse(fast("eve 2").leaseForSpeed().hold(1));
        assertTrue(fast("ada").leaseForSpeed().hold(20));
        assertFalse(fast("cy").leaseForSpeed().hold(1));
        assertEquals(List.of(), ended);
    }
}
