package io.culver.operations.cluster;

import io.culver.operations.api.OperationType;
import io.culver.operations.api.Topic;
import java.util.List;
import java.util.Map;

/** The state of the cluster. */
public final class ClusterTopic implements Topic {
    @Override
    public List<OperationType> operations() {
        return List.of(new OperationType(ShowCluster.class));
    }

    @Override
    public Map<String, String> groups() {
        return Map.of("cluster", "Shows the state of the cluster.");
    }
}
