package io.culver.operations.sieve;

import io.culver.operations.api.OperationType;
import io.culver.operations.api.Topic;
import java.util.List;

/** Mail filters. */
public final class SieveTopic implements Topic {
    @Override
    public List<OperationType> operations() {
        return List.of(
                new OperationType(DeleteGlobalScript.class),
                new OperationType(GetGlobalScript.class),
                new OperationType(PutGlobalScript.class));
    }
}
