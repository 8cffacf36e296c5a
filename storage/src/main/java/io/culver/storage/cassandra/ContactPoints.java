package io.culver.storage.cassandra;

import com.datastax.oss.driver.api.core.metadata.Node;
import com.datastax.oss.driver.internal.core.context.InternalDriverContext;
import com.datastax.oss.driver.internal.core.metadata.DefaultEndPoint;
import com.datastax.oss.driver.internal.core.metadata.DefaultNode;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Collectors;

/**
 * Where a session finds the cluster again after all nodes got other addresses, as in Kubernetes
 * after a power cut. The driver itself tries only the last addresses of nodes that it knows.
 */
final class ContactPoints {
    private final InternalDriverContext context;
    private final Set<InetSocketAddress> hosts;
    private CompletableFuture<Set<InetSocketAddress>> lookup =
            CompletableFuture.completedFuture(Set.of());

    /**
     * Takes the names of hosts from the addresses with which the session was created. The driver
     * replaces these when it learns other addresses.
     */
    ContactPoints(InternalDriverContext context) {
        this.context = context;
        this.hosts =
                context.getMetadataManager().getContactPoints().stream()
                        .map(node -> (InetSocketAddress) node.getEndPoint().resolve())
                        .collect(Collectors.toUnmodifiableSet());
    }

    /** All addresses of these hosts, and the hosts that have none at this time. */
    static Set<InetSocketAddress> lookUp(Collection<InetSocketAddress> hosts) {
        Set<InetSocketAddress> addresses = new LinkedHashSet<>();
        for (InetSocketAddress host : hosts) {
            try {
                for (InetAddress address : InetAddress.getAllByName(host.getHostString())) {
                    addresses.add(new InetSocketAddress(address, host.getPort()));
                }
            } catch (UnknownHostException _) {
                addresses.add(host);
            }
        }
        return addresses;
    }

    /**
     * The nodes at the addresses of the last lookup. Starts the next one without waiting for it,
     * because this runs on a thread that the driver needs for all nodes.
     */
    Queue<Node> nodes() {
        Set<InetSocketAddress> found = lookup.getNow(Set.of());
        if (lookup.isDone()) {
            lookup = CompletableFuture.supplyAsync(() -> lookUp(hosts), Thread::startVirtualThread);
        }
        return found.stream()
                .map(address -> new DefaultNode(new DefaultEndPoint(address), context))
                .collect(Collectors.toCollection(ConcurrentLinkedQueue::new));
    }
}
