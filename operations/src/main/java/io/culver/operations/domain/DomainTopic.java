package io.culver.operations.domain;

import io.culver.operations.api.OperationType;
import io.culver.operations.api.Topic;
import java.util.List;

/** Domains with their limits. */
public final class DomainTopic implements Topic {
    @Override
    public List<OperationType> operations() {
        return List.of();
    }
}
