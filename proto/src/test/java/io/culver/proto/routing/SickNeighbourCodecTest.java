package io.culver.proto.routing;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.culver.model.SickNeighbour;
import io.culver.model.SickNeighbour.Kind;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The codes never change, as nodes of other releases send and read them. */
class SickNeighbourCodecTest {
    @ParameterizedTest
    @CsvSource({
        "SLOW_BUCKET, old mail, bucket old mail",
        "PLAIN_STORE, '', plain",
        "MISSING_KEY, master-keys 0a1b, key master-keys 0a1b",
        "FAILING_LDAP, '', ldap",
        "SLOW_LDAP, '', slow ldap",
        "SLOW_RELAY, '', slow relay",
        "NO_SANDBOX, Landlock, sandbox Landlock",
        "SLOW_WEBHOOK, crm, slow webhook crm"
    })
    void nodesReportEachKindByItsCode(Kind kind, String name, String sent) {
        List<SickNeighbour> sick = List.of(new SickNeighbour(kind, name));
        assertEquals(List.of(sent), SickNeighbourCodec.encode(sick));
        assertEquals(sick, SickNeighbourCodec.decode(List.of(sent)));
    }

    @Test
    void callersNameOnlyTheServer() {
        List<SickNeighbour> slow = List.of(SickNeighbour.of(Kind.SLOW_RELAY));
        assertEquals(List.of("relay"), SickNeighbourCodec.encodeSlowServers(slow));
        assertEquals(slow, SickNeighbourCodec.decodeSlowServers(List.of("relay")));
    }

    @Test
    void skipsUnknownKinds() {
        assertEquals(List.of(), SickNeighbourCodec.decode(List.of("keyboard", "slow dns", "")));
    }
}
