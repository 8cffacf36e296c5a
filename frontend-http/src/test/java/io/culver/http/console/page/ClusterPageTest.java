package io.culver.http.console.page;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.http.console.frame.Visit;
import io.culver.http.web.Request;
import io.culver.http.web.Response;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.node.admin.cluster.ClusterState;
import io.culver.node.admin.cluster.ClusterState.Readiness;
import io.culver.node.admin.cluster.Health;
import io.culver.node.admin.cluster.Symptom;
import io.culver.node.feature.standby.SiteStatus;
import io.culver.node.feature.standby.link.SiteRole;
import io.culver.node.frame.grpc.OperationsClient;
import io.culver.storage.StoreLayout;
import io.culver.storage.StoreRisk;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The browser's test has only one process. */
class ClusterPageTest {
    private static final SiteStatus STANDBY =
            new SiteStatus(
                    SiteRole.PRIMARY,
                    0,
                    Optional.of("north"),
                    Optional.empty(),
                    Optional.of(Instant.EPOCH),
                    Optional.of(7L),
                    2,
                    List.of(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    List.of(),
                    false);

    private static final Health DEGRADED =
            new Health(
                    Health.Verdict.DEGRADED,
                    List.of(
                            new Health.Shortfall(
                                    "search",
                                    1,
                                    2,
                                    Optional.of(Instant.EPOCH),
                                    List.of("search-1"))),
                    List.of(new Health.RunningProcess("lmtp", "lmtp-x", Optional.empty())),
                    List.of(
                            new Symptom(
                                    Symptom.Kind.SLOW_STORE,
                                    "mailbox",
                                    "b:7143",
                                    1500,
                                    Optional.empty(),
                                    true)),
                    false,
                    List.of(new StoreRisk(StoreRisk.Kind.VITAL_RACK, "r1")));

    private static String textOf(ClusterState cluster) {
        var client = new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);
        var request =
                new Request(
                        "GET",
                        "/cluster",
                        Map.of(),
                        Map.of(),
                        InputStream.nullInputStream(),
                        client,
                        true);
        var visit =
                new Visit(
                        request,
                        (_, token) ->
                                OperationsClient.of(
                                        _ -> {
                                            throw new MailException(
                                                    MailError.UNAVAILABLE, "no mailbox node");
                                        },
                                        token,
                                        client),
                        Instant.EPOCH);
        byte[] page =
                ((Response.Whole) ClusterPage.draw(visit, cluster, Optional.of(STANDBY)).body())
                        .octets()
                        .toArray();
        return new String(page, StandardCharsets.UTF_8).replaceAll("(<[^>]*>|\\s)+", " ");
    }

    @Test
    void aFullStoreIsNotShownAsReady() {
        var full = new Symptom(Symptom.Kind.FULL, "store", "", 0, Optional.empty(), false);
        var health =
                new Health(
                        Health.Verdict.DEGRADED,
                        List.of(),
                        List.of(),
                        List.of(full),
                        false,
                        List.of());
        String text =
                textOf(
                        new ClusterState(
                                true,
                                List.of(),
                                List.of(),
                                List.of(),
                                new ClusterState.StoreState(
                                        StoreLayout.Kind.EMBEDDED, true, List.of()),
                                Optional.empty(),
                                Optional.empty(),
                                Optional.empty(),
                                Optional.empty(),
                                Optional.empty(),
                                health,
                                Optional.empty(),
                                Optional.empty()));

        assertTrue(text.contains("but the store takes no new mail"), text);
        assertFalse(text.contains("ready"), text);
    }

    private static ClusterState.MailboxNode node(
            String name, Readiness state, boolean isEjected, int weight) {
        return new ClusterState.MailboxNode(
                name, state, isEjected, weight, false, Optional.empty());
    }

    @Test
    void showsEachNodeWithItsState() {
        String text =
                textOf(
                        new ClusterState(
                                false,
                                List.of(
                                        node("m1", Readiness.READY, false, 100),
                                        node("m2", Readiness.JOINING, false, 40),
                                        node("m3", Readiness.JOINING, true, 0)),
                                List.of(new ClusterState.SearchNode("s1", true, Optional.empty())),
                                List.of(
                                        new ClusterState.FrontEnd(
                                                "f1", true, Optional.of(1200L), Optional.empty())),
                                new ClusterState.StoreState(
                                        StoreLayout.Kind.CASSANDRA,
                                        true,
                                        List.of(
                                                new ClusterState.StoreNode(
                                                        "c1", "west", "r1", false))),
                                Optional.of(
                                        new ClusterState.BucketState(
                                                List.of("old-mail"), Optional.empty())),
                                Optional.empty(),
                                Optional.empty(),
                                Optional.empty(),
                                Optional.empty(),
                                DEGRADED,
                                Optional.empty(),
                                Optional.empty()));
        for (String part :
                List.of(
                        "DEGRADED: users are served",
                        "search : 1 of 2",
                        "Lost: search-1",
                        "The loss of Cassandra rack r1 would stop mail",
                        "mailbox node b:7143 needs 1.5 s to the store",
                        "It is ejected",
                        "lmtp-x connected lmtp",
                        "f1 ready 1,200 sessions",
                        "m1 ready",
                        "m2 joining weight 40 of 100",
                        "m3 ejected weight 0 of 100",
                        "s1 ready",
                        "The standby north has every change from before",
                        "Lag in seconds: 7",
                        "leaves out: 2",
                        "c1 does not respond west , r1",
                        "old-mail ready")) {
            assertTrue(text.contains(part), part + " in " + text);
        }
    }
}
