package io.culver.perf.holds;

import io.culver.model.LoginName;
import io.culver.node.feature.hold.AddHold;
import io.culver.perf.server.CqlProxy;
import io.culver.perf.server.CqlTraffic;
import io.culver.perf.server.CulverBuild;
import io.culver.perf.server.SiteProcess;
import io.culver.perf.server.StoreSetting;
import io.culver.testkit.cassandra.CassandraNode;
import io.culver.testkit.cassandra.CommitLogSync;
import io.culver.testkit.cassandra.NodeSetting;
import io.culver.testkit.net.LmtpClient;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * The statements that Cassandra gets for deliveries: before the first hold, and then to accounts
 * without and with one.
 */
record DeliveryStatements(CulverBuild build, Path directory) {
    private static final int DELIVERIES = 200;
    private static final byte[] MESSAGE =
            "Subject: harbour\r\n\r\nThe ferry leaves at nine.\r\n"
                    .getBytes(StandardCharsets.US_ASCII);

    String measure() throws IOException, InterruptedException {
        try (CassandraNode cassandra =
                        CassandraNode.start(NodeSetting.ofLongLife(CommitLogSync.BATCH));
                CqlProxy proxy = CqlProxy.before(cassandra.contactPoint());
                var site =
                        new SiteProcess(
                                build,
                                directory,
                                new StoreSetting.Cassandra(
                                        proxy.address(), cassandra.datacenter(), "holds"),
                                Map.of("culver.mailbox.swept-accounts-per-second", 0))) {
            site.addAccounts(List.of("first", "before", "free", "held"));
            var _ = deliver(site, proxy, "first"); // meanwhile the node ends the work of its start
            String before = deliver(site, proxy, "before");
            site.run(AddHold.of("order-17", new LoginName("held")));
            return "statements during %s deliveries. Before any hold: %s. Beside one: %s. Under hold: %s"
                    .formatted(
                            DELIVERIES,
                            before,
                            deliver(site, proxy, "free"),
                            deliver(site, proxy, "held"));
        }
    }

    private static String deliver(SiteProcess site, CqlProxy proxy, String account)
            throws IOException {
        CqlTraffic before = proxy.traffic();
        try (var client = new LmtpClient(site.lmtp())) {
            client.greet();
            for (int i = 0; i < DELIVERIES; i++) {
                String reply = client.deliver(account, MESSAGE);
                if (!reply.startsWith("250")) {
                    throw new IOException(reply);
                }
            }
        }
        return proxy.traffic().since(before).text();
    }
}
