package io.culver.perf.server;

import io.culver.standalone.administration.AdministrationClient;
import io.culver.testkit.net.TcpLink;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;

/**
 * One site as a cluster. Commands go to its first mailbox node, and the other site calls its last
 * one.
 */
public final class SiteCluster implements RunningSite {
    private final CulverCluster cluster;
    private final TcpLink link;
    private AdministrationClient client;

    /** Starts the cluster. */
    public SiteCluster(CulverCluster cluster) throws IOException, InterruptedException {
        this.cluster = cluster;
        InetSocketAddress port = FreePort.next();
        cluster.mailboxes().forEach(it -> it.set("site.port", 0));
        cluster.mailboxes().getLast().set("site.port", port.getPort());
        cluster.set("warm-up", false);
        cluster.start();
        link = new TcpLink(port);
        client = cluster.administration();
    }

    @Override
    public InetSocketAddress imap() {
        return cluster.imap().getFirst();
    }

    @Override
    public InetSocketAddress lmtp() {
        return cluster.lmtp().getFirst();
    }

    @Override
    public TcpLink link() {
        return link;
    }

    @Override
    public Path data() {
        return cluster.mailboxes().getFirst().data();
    }

    @Override
    public AdministrationClient client() {
        return client;
    }

    @Override
    public void kill() throws IOException {
        cluster.mailboxes().getFirst().kill();
        client.close();
    }

    @Override
    public void start() throws IOException, InterruptedException {
        cluster.start();
        client = cluster.administration();
    }

    @Override
    public void close() throws IOException {
        try (cluster;
                link) {
            client.close();
        }
    }
}
