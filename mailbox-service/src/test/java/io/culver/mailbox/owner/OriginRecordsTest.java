package io.culver.mailbox.owner;

import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.culver.mailbox.codec.EntryCodec;
import io.culver.mailbox.domain.Request;
import io.culver.mailbox.limits.OriginLimits;
import io.culver.mailbox.store.LogEntry;
import io.culver.model.MailboxName;
import io.culver.model.ModSeq;
import io.culver.model.OpId;
import io.culver.model.Origin;
import io.culver.testkit.ManualClock;
import java.net.InetAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** When an entry stores its origin, when it refers to an earlier one, and what both cost. */
class OriginRecordsTest {
    private final ManualClock clock = new ManualClock();
    private final Origin phone = login("1a2b3c4d");
    private final Origin desktop = login("5e6f7a8b");
    private final OwnerRig rig = new OwnerRig(1).with(clock);
    private final AccountOwner owner = rig.owner();
    private int changes;

    private Origin login(String session) {
        var address = Optional.of(InetAddress.ofLiteral("192.0.2.1"));
        var client = new Origin.Client("name=Thunderbird, version=128.5.0", address);
        return new Origin.Login(session, Instant.parse("2026-01-01T00:00:00Z"), "password", client);
    }

    private void change(Origin origin) {
        nextChange(owner, origin).run();
    }

    private Runnable nextChange(AccountOwner at, Origin origin) {
        var request = new Request.Subscribe(new MailboxName("s" + (1000 + changes++)));
        OpId op = rig.newOp();
        return CallOrigin.of(origin).wrap((Runnable) () -> at.execute(op, request));
    }

    private List<LogEntry> entries() {
        return rig.log().entries(OwnerRig.ACCOUNT, ModSeq.ZERO, 1000);
    }

    private List<Integer> distances() {
        return entries().stream()
                .map(it -> EntryCodec.decode(it.entry()).originDistance())
                .toList();
    }

    private List<Origin> origins() {
        List<Origin> all = new ArrayList<>();
        rig.owner().replay(Optional.empty(), (_, _, entry) -> all.add(entry.origin()));
        return all;
    }

    @Test
    void costsThreeOctetsAfterTheFirstEntryOfASession() {
        List.of(Origin.UNKNOWN, phone, phone, new Origin.Delivery("1a2b3c4d"))
                .forEach(this::change);

        int plain = entries().getFirst().entry().size();
        assertEquals(
                List.of(0, 73, 3, 15),
                entries().stream().map(it -> it.entry().size() - plain).toList());
    }

    @Test
    void refersToTheRecordOfItsOwnSession() {
        List<Origin> origins =
                List.of(phone, desktop, Origin.UNKNOWN, desktop, phone, Origin.UNKNOWN);
        origins.forEach(this::change);

        assertEquals(List.of(0, 0, 0, 2, 4, 0), distances());
        assertEquals(origins, origins());
    }

    @Test
    void repeatsARecordThatIsTooFarBack() {
        List<Origin> origins = Collections.nCopies(OriginLimits.DISTANCE + 3, phone);
        origins.forEach(this::change);

        assertEquals(List.of(127, 0, 1), distances().subList(127, 130));
        assertEquals(origins, origins());
    }

    @Test
    void repeatsARecordThatIsTooOld() {
        for (int i = 0; i < 4; i++) {
            change(phone);
            clock.advance(Duration.ofMinutes(20));
        }

        assertEquals(List.of(0, 1, 0, 1), distances());
    }

    @Test
    void repeatsARecordAfterACheckpoint() {
        Collections.nCopies(64, phone).forEach(this::change);
        owner.checkpointAtEviction();
        change(phone);

        assertEquals(List.of(63, 0), distances().subList(63, 65));
    }

    @Test
    void recordsNoSessionThatOnlyReservesIds() {
        CallOrigin.of(phone).run(() -> owner.newEmailIds(1));

        assertEquals(List.of(Origin.UNKNOWN), origins());
    }

    @Test
    void tellsTheSessionsOfOneCommitApart() throws Exception {
        var gate = new GatedLog(rig.log());
        AccountOwner gated = rig.withLog(_ -> gate).owner();
        List<Origin> origins = List.of(Origin.UNKNOWN, phone, desktop, phone);
        List<Thread> callers = new ArrayList<>();
        gate.shut();
        for (Origin origin : origins) {
            callers.add(Thread.startVirtualThread(nextChange(gated, origin)));
            eventually(() -> gate.someoneWaits() && gated.waiting() == callers.size() - 1);
        }
        gate.open();
        for (Thread caller : callers) {
            caller.join();
        }

        assertEquals(1, entries().stream().skip(1).map(LogEntry::commit).distinct().count());
        assertEquals(List.of(0, 0, 0, 2), distances());
        assertEquals(origins, origins());
    }
}
