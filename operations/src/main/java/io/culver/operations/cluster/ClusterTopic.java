package io.culver.operations.cluster;

import io.culver.operations.api.OperationType;
import io.culver.operations.api.Topic;
import java.util.List;

/** The state of the cluster. */
public final class ClusterTopic implements Topic {
    @Override
    public List<OperationType> operations() {
        return List.of();
    }
}
