package io.culver.model.privacy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.model.Network;
import io.culver.model.SickNeighbour;
import io.culver.model.SickNeighbour.Kind;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Judges addresses, and connects to none. */
class PrivateNetworksTest {
    private static final InetAddress INSIDE = InetAddress.ofLiteral("10.1.2.3");
    private static final InetAddress OUTSIDE = InetAddress.ofLiteral("192.0.2.1");
    private static final String FOUND = "relay 192.0.2.1 (lmtp a)";

    private Instant now = Instant.EPOCH;
    private final List<Kind> logged = new ArrayList<>();
    private final PrivateNetworks networks =
            new PrivateNetworks(
                    List.of(Network.parse("10.0.0.0/8")),
                    "lmtp a",
                    () -> now,
                    (kind, _) -> logged.add(kind));

    private String refusal(InetAddress address) {
        return assertThrows(
                        NotPrivateException.class, () -> networks.requireNow(Peer.RELAY, address))
                .toString();
    }

    @Test
    void admitsOnlyItsNetworksWhileTheStageIsUnknown() throws IOException {
        networks.requireNow(Peer.RELAY, INSIDE);
        assertTrue(refusal(OUTSIDE).contains("add its network to culver.private-networks"));
        assertEquals(List.of(), networks.findings());
    }

    @Test
    void reportsWhatItToleratesUntilTheProcessEnds() throws IOException {
        networks.learn(false);
        networks.requireNow(Peer.RELAY, OUTSIDE);
        networks.requireNow(Peer.RELAY, OUTSIDE);
        now = now.plus(PrivateNetworks.REFUSAL_REMEMBERED.multipliedBy(1_000));

        assertEquals(List.of(new SickNeighbour(Kind.UNPROTECTED, FOUND)), networks.findings());
        assertEquals(List.of(Kind.UNPROTECTED), logged);
    }

    @Test
    void staysFinalizedAndReportsARefusalForAWhile() {
        networks.learn(true);
        networks.learn(false);

        assertTrue(refusal(OUTSIDE).contains("culver.lmtp.relay-authority"));
        now = now.plus(PrivateNetworks.REFUSAL_REMEMBERED);
        assertEquals(List.of(new SickNeighbour(Kind.REFUSED, FOUND)), networks.findings());
        now = now.plusSeconds(1);
        assertEquals(List.of(), networks.findings());
    }

    @Test
    void refusesMoreStrangersThanItReports() {
        networks.learn(true);
        for (int i = 0; i <= PrivateNetworks.FINDINGS; i++) {
            assertTrue(refusal(InetAddress.ofLiteral("192.0.2." + i)).contains("192.0.2." + i));
        }
        assertEquals(PrivateNetworks.FINDINGS, networks.findings().size());
        assertEquals(PrivateNetworks.FINDINGS, logged.size());
    }

    @ParameterizedTest
    @CsvSource({
        "127.0.0.0/8 ::1,        127.0.0.1, true",
        "127.0.0.0/8 ::1,        0.0.0.0,   false",
        "127.0.0.0/8 ::1,        ::,        false",
        "127.0.0.0/8 ::1,        10.0.0.1,  false",
        "127.0.0.0/8 10.1.0.0/16, 0.0.0.0,  true",
        "10.1.0.0/16,            10.0.0.1,  true",
        "10.1.0.0/16,            127.0.0.1, false",
        "0.0.0.0/0,              127.0.0.1, true"
    })
    void knowsWhetherAPortHasListedClients(String list, String listening, boolean hasClients) {
        var listed =
                PrivateNetworks.only(Stream.of(list.split(" ", -1)).map(Network::parse).toList());
        assertEquals(hasClients, listed.hasClientsOf(InetAddress.ofLiteral(listening)));
    }
}
