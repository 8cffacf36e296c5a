package io.culver.node.frame.api;

import io.culver.mailbox.handover.Roster;
import io.culver.model.SickNeighbour;
import io.culver.model.privacy.PrivateNetworks;
import io.culver.proto.routing.ProbeService;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * What a process knows of the other parts without the store.
 *
 * @param roster absent in a process with all roles
 * @param probes has what the callers report; absent in a process with all roles
 * @param expected the least number of processes of each role, as far as it is configured
 * @param slowServers the outside servers that the process itself finds slow; in a process with all
 *     roles, also a kernel that cannot confine workers
 * @param networks knows the peers of the process that are outside the private networks
 */
public record Sensors(
        Optional<Roster> roster,
        Optional<ProbeService> probes,
        Supplier<Map<String, Integer>> expected,
        Supplier<List<SickNeighbour>> slowServers,
        PrivateNetworks networks) {
    public static final Sensors NONE = ofOneProcess(List::of, PrivateNetworks.loopback());

    public static Sensors ofOneProcess(
            Supplier<List<SickNeighbour>> slowServers, PrivateNetworks networks) {
        return new Sensors(Optional.empty(), Optional.empty(), Map::of, slowServers, networks);
    }

    /** The last report of each process that probes this one. */
    public List<ProbeService.Report> callers() {
        return probes.map(ProbeService::callers).orElse(List.of());
    }

    /** What this process and its callers have found sick outside Culver. */
    public List<SickNeighbour> sickNeighbours() {
        List<SickNeighbour> all = new ArrayList<>(slowServers.get());
        all.addAll(networks.findings());
        callers().forEach(it -> all.addAll(it.sickNeighbours()));
        return all;
    }
}
