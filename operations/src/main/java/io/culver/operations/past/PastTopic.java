package io.culver.operations.past;

import io.culver.operations.api.OperationType;
import io.culver.operations.api.Topic;
import java.util.List;

/** The history of an account, and bringing mail back. */
public final class PastTopic implements Topic {
    @Override
    public List<OperationType> operations() {
        return List.of(
                new OperationType(RestoreMailboxes.class),
                new OperationType(UndeleteMessages.class));
    }
}
