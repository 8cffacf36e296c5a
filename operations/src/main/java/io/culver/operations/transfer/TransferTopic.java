package io.culver.operations.transfer;

import io.culver.operations.api.OperationType;
import io.culver.operations.api.Topic;
import java.util.List;

/** Imports, exports and moves. */
public final class TransferTopic implements Topic {
    @Override
    public List<OperationType> operations() {
        return List.of();
    }
}
