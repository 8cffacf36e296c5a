package io.culver.node.frame.api;

import io.culver.mailbox.handover.Roster;
import io.culver.model.probe.SickNeighbour;
import io.culver.proto.routing.ProbeService;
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
 */
public record Sensors(
        Optional<Roster> roster,
        Optional<ProbeService> probes,
        Supplier<Map<String, Integer>> expected,
        Supplier<List<SickNeighbour>> slowServers) {
    public static final Sensors NONE = ofOneProcess(List::of);

    public static Sensors ofOneProcess(Supplier<List<SickNeighbour>> slowServers) {
        return new Sensors(Optional.empty(), Optional.empty(), Map::of, slowServers);
    }
}
