package io.culver.node.admin.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.culver.node.admin.cluster.ClusterState.MailboxNode;
import io.culver.node.frame.api.RecordJson;
import io.culver.proto.routing.Weight;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ClusterStateTest {
    private static MailboxNode node(Weight weight) {
        return MailboxNode.of("a", Optional.of(weight), false, Optional.empty());
    }

    @Test
    void tellsAnEjectedNodeFromOneThatBeginsToJoin() {
        assertEquals("mailbox node a: ejected, weight 0", node(Weight.PASSED_OVER).line());
        assertEquals("mailbox node a: joining, weight 0", node(Weight.NONE).line());
    }

    @Test
    void theLastReleaseKnowsTheStateOfAnEjectedNode() {
        assertEquals(ClusterState.Readiness.JOINING, node(Weight.PASSED_OVER).state());
    }

    @Test
    void readsANodeAsTheLastReleaseReportsIt() {
        String sent = "{\"name\":\"a\",\"state\":\"ready\",\"weight\":100,\"answering\":false}";
        assertEquals(node(Weight.FULL), RecordJson.readResult(MailboxNode.class, sent));
    }
}
