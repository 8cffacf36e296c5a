package io.culver.simulation.net;

import io.grpc.EquivalentAddressGroup;
import io.grpc.inprocess.InProcessSocketAddress;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * How the processes at one place see the network: a link to each node, and the nodes that their
 * name server returns. Views may differ.
 */
public final class NetworkView {
    private final List<Link> links;
    private final List<Integer> all;
    private List<Integer> listed;
    private Runnable listener = () -> {};

    /** Creates a view with open links to all nodes. */
    public NetworkView(int places) {
        links = Stream.generate(Link::new).limit(places).toList();
        all = IntStream.range(0, places).boxed().toList();
        listed = all;
    }

    public Link to(int place) {
        return links.get(place);
    }

    /** Changes the nodes that the name server returns. */
    public void list(List<Integer> places) {
        listed = List.copyOf(places);
        listener.run();
    }

    public void listAll() {
        list(all);
    }

    public void heal() {
        links.forEach(Link::heal);
        listAll();
    }

    /** Replaces the listener for changes. */
    void follow(Runnable onChange) {
        listener = onChange;
    }

    List<EquivalentAddressGroup> addresses() {
        return listed.stream()
                .map(it -> new InProcessSocketAddress(Network.name(it)))
                .map(EquivalentAddressGroup::new)
                .toList();
    }
}
