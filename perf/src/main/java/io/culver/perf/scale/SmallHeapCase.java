package io.culver.perf.scale;

import io.culver.perf.server.ClusterNode;
import io.culver.perf.server.CulverCluster;
import io.culver.testkit.imap.ImapClient;
import java.util.List;

/** Processes refuse what their heaps cannot hold, say why, and serve the rest. */
final class SmallHeapCase {
    private static final int HEAP_MEBIBYTES = 64;
    private static final int ENOUGH_MEBIBYTES = 512;
    private static final int MESSAGES = 400_000;
    private static final int CLIENTS = 10_000;
    private static final String LARGE = Accounts.login(0);
    private static final String SMALL = Accounts.login(1);

    private SmallHeapCase() {}

    static void run(Trial trial) throws Exception {
        CulverCluster cluster = trial.cluster(new CulverCluster.Size(1, 0, 1, 1));
        cluster.mailboxes().getFirst().setHeap(ENOUGH_MEBIBYTES);
        cluster.frontEnds().getFirst().setHeap(HEAP_MEBIBYTES);
        cluster.start();
        Accounts.addFilled(trial, cluster, 1, MESSAGES);
        Accounts.add(cluster, List.of(SMALL));
        largeAccount(trial, cluster);
        manyClients(trial, cluster);
    }

    private static void largeAccount(Trial trial, CulverCluster cluster) throws Exception {
        Findings findings = trial.findings();
        restart(trial, cluster, HEAP_MEBIBYTES);
        findings.note("SELECT of the large account", "`" + select(cluster, LARGE) + "`");
        findings.atLeast("counted for the alarm", cluster.count("culver_owner_too_large_total"), 1);
        findings.none(
                "refusals of a small account", select(cluster, SMALL).startsWith("OK") ? 0 : 1);
        int delivered = Accounts.deliver(LARGE, cluster) ? 1 : 0;
        restart(trial, cluster, ENOUGH_MEBIBYTES);
        try (ImapClient client = Accounts.selecting(LARGE, cluster.imap().getFirst())) {
            String last = "FETCH " + (MESSAGES + delivered) + " UID";
            findings.none("with more heap: lost messages", client.command(last).isOk() ? 0 : 1);
        }
    }

    private static void restart(Trial trial, CulverCluster cluster, int heap) throws Exception {
        ClusterNode node = cluster.mailboxes().getFirst();
        node.stop();
        node.setHeap(heap);
        node.start();
        Accounts.awaitService(trial, cluster);
        trial.await(
                "the front end has found the node",
                () -> !select(cluster, SMALL).contains("UNAVAILABLE"));
    }

    private static String select(CulverCluster cluster, String login) {
        try (ImapClient client = ImapClient.connect(cluster.imap().getFirst())) {
            client.read();
            var entered = client.login(login, Accounts.PASSWORD);
            return (entered.isOk() ? client.command("SELECT INBOX") : entered).status();
        }
    }

    private static void manyClients(Trial trial, CulverCluster cluster) {
        trial.step("connecting until the front end is full");
        Findings findings = trial.findings();
        ImapClient first = trial.own(Accounts.selecting(SMALL, cluster.imap().getFirst()));
        int clients = 1;
        for (; clients < CLIENTS; clients++) {
            ImapClient client = trial.own(ImapClient.connect(cluster.imap().getFirst()));
            String greeting = client.read().text();
            if (!greeting.startsWith("* OK")) {
                findings.note("greeting at the full front end", "`" + greeting + "`");
                break;
            }
            client.login(SMALL, Accounts.PASSWORD).orThrow();
            client.command("SELECT INBOX").orThrow();
            client.idle();
        }
        findings.atMost("clients in " + HEAP_MEBIBYTES + " MiB", clients, CLIENTS - 1);
        findings.none(
                "refusals of a connected client",
                first.append("INBOX", Accounts.MAIL).isOk() ? 0 : 1);
    }
}
