package io.culver.storage.cassandra;

import static io.culver.testkit.Eventually.eventually;

import io.culver.mailbox.store.Store;
import io.culver.model.LoginName;
import io.culver.model.MailException;
import io.culver.testkit.cassandra.CassandraNode;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import org.junit.jupiter.api.Test;

/** All Cassandra nodes get other addresses at once, as in Kubernetes after a power cut. */
class MovedNodesIT {
    private static final LoginName ANYBODY = new LoginName("anybody");

    private final InetSocketAddress node = CassandraNode.shared().contactPoint();
    private final InetSocketAddress before = new InetSocketAddress("127.0.0.21", node.getPort());
    private final InetSocketAddress after = new InetSocketAddress("127.0.0.22", node.getPort());

    @Test
    void areFoundWhereTheContactPointsAreThen() throws IOException {
        CassandraConfig config =
                CassandraConfig.of(List.of(before, after), CassandraNode.shared().datacenter())
                        .withKeyspace("account_names", 1); // of AccountNamesIT
        var old = new ForwardedNode(before, node);
        try (Store store = SharedCassandra.open(config)) {
            old.close();
            eventually(() -> !answers(store));
            try (var _ = new ForwardedNode(after, node)) {
                eventually(() -> answers(store));
            }
        }
    }

    private static boolean answers(Store store) {
        try {
            return store.accounts().directory().find(ANYBODY).isEmpty();
        } catch (MailException _) {
            return false;
        }
    }
}
