package io.culver.proto.routing;

import io.culver.model.SickNeighbour;
import io.culver.runtime.probe.Latency;
import io.culver.runtime.probe.Slowness;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What this process has learnt of a ready node by probing it.
 *
 * @param latency how long the node takes to answer probes
 * @param store how long its store takes to answer it; absent for search nodes, and while the node
 *     does not answer
 * @param avoided the nodes that its callers avoid, each with one of these callers
 * @param sickNeighbours see {@link ProbeService#report}
 * @param clockOffset how far its clock is ahead of this process's
 * @param isFinalized whether the upgrade of its store is; absent while the node does not answer
 * @param isPlain whether it has no master keys; absent while the node does not answer
 */
public record NodeCondition(
        Latency latency,
        Optional<Latency> store,
        Map<String, CallerName> avoided,
        List<SickNeighbour> sickNeighbours,
        Optional<Duration> clockOffset,
        Optional<Boolean> isFinalized,
        Optional<Boolean> isPlain) {
    public Duration delay() {
        return latency.median();
    }

    /** The store's delay. A store without a report counts as one that fails. */
    public Duration storeDelay() {
        return store.orElse(Latency.SILENT).median();
    }

    /** Whether the node has reported that its store fails. */
    public boolean hasFailingStore() {
        return store.isPresent() && Slowness.isFailing(storeDelay());
    }
}
