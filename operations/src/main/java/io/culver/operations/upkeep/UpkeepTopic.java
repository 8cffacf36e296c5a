package io.culver.operations.upkeep;

import io.culver.operations.api.OperationType;
import io.culver.operations.api.Topic;
import java.util.List;

/** Verification, and search indexes. */
public final class UpkeepTopic implements Topic {
    @Override
    public List<OperationType> operations() {
        return List.of();
    }
}
