package io.culver.operations.task;

import io.culver.operations.api.OperationType;
import io.culver.operations.api.Topic;
import java.util.List;

/** Long work, which has a number. */
public final class TaskTopic implements Topic {
    @Override
    public List<OperationType> operations() {
        return List.of();
    }
}
