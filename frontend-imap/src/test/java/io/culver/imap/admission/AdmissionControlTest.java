package io.culver.imap.admission;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.imap.limits.FrontendLimits;
import io.culver.imap.limits.LimitHits;
import io.culver.model.LoginName;
import io.culver.model.Network;
import io.culver.model.Secret;
import io.culver.model.login.ThrottleLimits;
import io.culver.testkit.ManualClock;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Limits on the connections and commands of clients and users. */
class AdmissionControlTest {

    private static final InetAddress HERE = InetAddress.ofLiteral("192.0.2.1");
    private static final InetAddress THERE = InetAddress.ofLiteral("192.0.2.2");
    private static final InetAddress TRUSTED = InetAddress.ofLiteral("10.1.2.3");
    private static final LoginName ALICE = new LoginName("alice");

    private final ManualClock clock = new ManualClock();
    private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    private final AdmissionControl admission =
            new AdmissionControl(
                    new AdmissionConfig(
                            List.of(Network.parse("10.0.0.0/8")),
                            120,
                            10,
                            5,
                            3,
                            100,
                            1_000,
                            2,
                            Duration.ofSeconds(1),
                            ThrottleLimits.STANDARD),
                    clock,
                    new LimitHits(meters));

    private double hits(String limit) {
        return meters.counter("imap_limit_hits_total", "limit", limit).count();
    }

    private UserConnection admit(InetAddress client) {
        return admission.admit(client, ALICE).orElseThrow();
    }

    @Test
    void limitsAllConnectionsByTheHeap() {
        int most = (int) (Runtime.getRuntime().maxMemory() * 12 / 100 / (5 * 1024));
        assertTrue(admission.hasRoomBeside(most - 3));
        assertFalse(admission.hasRoomBeside(most + 3));
        assertEquals(1, hits("connections"));
    }

    @Test
    void limitsConnectionsPerMinute() {
        for (int i = 0; i < 120; i++) {
            assertTrue(admission.mayConnect(HERE));
        }
        assertFalse(admission.mayConnect(HERE));
        assertTrue(admission.mayConnect(THERE));
        clock.advance(Duration.ofMillis(500));
        assertTrue(admission.mayConnect(HERE));
        assertFalse(admission.mayConnect(HERE));
        assertEquals(2, hits("connection-rate"));
    }

    @Test
    void limitsConnectionsPerUserAndClient() {
        UserConnection first = admit(HERE);
        admit(HERE);
        admit(HERE);
        assertEquals(Optional.empty(), admission.admit(HERE, ALICE));
        admit(THERE);
        admit(THERE);
        assertEquals(Optional.empty(), admission.admit(THERE, ALICE));
        assertTrue(admission.admit(THERE, new LoginName("bob")).isPresent());
        first.end();
        first.end(); // has no effect
        admit(HERE);
        assertEquals(Optional.empty(), admission.admit(HERE, ALICE));
        assertEquals(3, hits("connections-per-user"));
    }

    @Test
    void limitsTheCommandRateOfAUserOnAllConnections() {
        UserConnection here = admit(HERE);
        UserConnection there = admit(THERE);
        for (int i = 0; i < 500; i++) {
            assertEquals(Duration.ZERO, here.countCommand());
            assertEquals(Duration.ZERO, there.countCommand());
        }
        assertEquals(Duration.ofMillis(10), here.countCommand());
        assertEquals(Duration.ofMillis(20), there.countCommand());
        clock.advance(Duration.ofMillis(30));
        assertEquals(Duration.ZERO, here.countCommand());
    }

    @Test
    void exemptsTrustedNetworks() {
        for (int i = 0; i < 500; i++) {
            assertTrue(admission.mayConnect(TRUSTED));
            UserConnection connection = admit(TRUSTED);
            for (int command = 0; command < 10; command++) {
                assertEquals(Duration.ZERO, connection.countCommand());
            }
            assertTrue(admission.attempt(TRUSTED, "alice", Secret.of("any")).limits().isTrusted());
        }
    }

    @Test
    void allowsAnAddressAWrongPasswordForEachFurtherUser() {
        int standard = ThrottleLimits.STANDARD.perAddress();
        assertEquals(standard, perAddress());
        admit(HERE);
        assertEquals(standard, perAddress());
        assertTrue(admission.admit(HERE, new LoginName("bob")).isPresent());
        assertEquals(standard + 1, perAddress());
        assertEquals(1, admission.attempt(HERE, "eve", Secret.of("any")).limits().otherUsers());
    }

    private int perAddress() {
        return admission.attempt(HERE, "eve", Secret.of("any")).limits().perAddress();
    }

    @Test
    void theConnectionThatIsSilentLongestGivesWay() {
        List<UserConnection> open = List.of(admit(HERE), admit(HERE), admit(HERE));
        List<UserConnection> ended = new ArrayList<>();
        for (UserConnection it : open) {
            it.rest(() -> ended.add(it));
            clock.advance(Duration.ofSeconds(1));
        }
        assertEquals(Optional.empty(), admission.admit(HERE, ALICE));
        open.getFirst().use();
        clock.advance(FrontendLimits.SILENT);
        var _ = List.of(admit(HERE), admit(HERE));
        assertEquals(open.subList(1, 3), ended);
        ended.forEach(UserConnection::end);
        assertEquals(Optional.empty(), admission.admit(HERE, ALICE));
    }
}
