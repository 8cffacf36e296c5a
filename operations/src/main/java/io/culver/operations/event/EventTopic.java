package io.culver.operations.event;

import io.culver.operations.api.OperationType;
import io.culver.operations.api.Topic;
import java.util.List;

/** Events and their receivers. */
public final class EventTopic implements Topic {
    @Override
    public List<OperationType> operations() {
        return List.of();
    }
}
