package io.culver.mailbox.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.mailbox.domain.Change;
import io.culver.mailbox.domain.Request;
import io.culver.mailbox.owner.AccountOwner;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.mailbox.owner.CallOrigin;
import io.culver.mailbox.owner.LogBounds;
import io.culver.model.MailboxName;
import io.culver.model.Origin;
import io.culver.testkit.ManualClock;
import java.net.InetAddress;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The past of an account has the session of each change, as long as it has the change. */
public abstract class OriginContract extends AccountContract {
    private static final Origin PHONE = login("a1", "name=Phone", "192.0.2.1");
    private static final Origin DESKTOP = login("b2", "name=Bürorechner", "2001:db8::1");
    private static final List<Origin> ALL =
            List.of(
                    PHONE,
                    DESKTOP,
                    new Origin.Delivery("c3"),
                    new Origin.Filter("c3"),
                    new Origin.Operator(),
                    Origin.UNKNOWN);

    private final ManualClock clock = new ManualClock();

    /** The origins of all changes, by the names that they subscribed to. */
    private final Map<String, Origin> made = new HashMap<>();

    private static Origin login(String session, String program, String address) {
        var client = new Origin.Client(program, Optional.of(InetAddress.ofLiteral(address)));
        return new Origin.Login(session, Instant.ofEpochMilli(1234), "password", client);
    }

    @Override
    Clock clock() {
        return clock;
    }

    @Override
    LogBounds bounds() {
        return new LogBounds(20, 10, 5);
    }

    private String change(AccountOwner owner, Origin origin) {
        String name = "s" + made.size();
        made.put(name, origin);
        CallOrigin.of(origin)
                .run(() -> execute(owner, new Request.Subscribe(new MailboxName(name))));
        return name;
    }

    /** As a new node reads them. */
    private Map<String, Origin> recorded(Optional<Instant> since) {
        Map<String, Origin> found = new HashMap<>();
        owner().replay(
                        since,
                        (_, _, entry) -> {
                            found.put(
                                    ((Change.Subscribed) entry.change()).name().value(),
                                    entry.origin());
                            return true;
                        });
        return found;
    }

    /** Lets another node write a checkpoint, which those that have the account do not notice. */
    private void checkpoint() {
        AccountOwners other = node();
        var _ = ownerOn(other).current();
        other.close();
    }

    private void trimTheLog() {
        AccountOwners node = node();
        for (int i = 0; i < 18; i++) {
            change(ownerOn(node), ALL.get(i % ALL.size()));
        }
        node.close();
        assertTrue(head().floor().value() > 2);
    }

    @Test
    void keepsOriginsInTheLogAndInArchives() {
        trimTheLog();
        trimTheLog();

        assertEquals(made, recorded(Optional.empty()));
        assertEquals(List.of(), node().verify(account()).differences());
    }

    @Test
    void findsAnOriginThatIsStoredBeforeTheCheckpointWhereThePastIsEntered() {
        AccountOwner owner = owner();
        String first = change(owner, PHONE);
        checkpoint();
        clock.advance(Duration.ofMinutes(1));
        String second = change(owner, PHONE);
        Optional<Instant> since = Optional.of(clock.instant());

        assertEquals(Map.of(second, PHONE), recorded(since));

        clock.advance(Duration.ofDays(1));
        trimTheLog();
        made.remove(first);
        assertEquals(made, recorded(since));
    }

    @Test
    void keepsTheOriginOfALongSessionWhoseFirstChangeHasExpired() {
        AccountOwner owner = owner();
        String first = change(owner, PHONE);
        checkpoint();
        clock.advance(Duration.ofDays(15));
        String last = change(owner, PHONE);
        assertTrue(node().retention().sweep(account()));

        assertEquals(Map.of(last, PHONE), recorded(Optional.empty()));
        assertFalse(recorded(Optional.empty()).containsKey(first));
    }
}
