package io.culver.operations.domain;

import io.culver.operations.api.OperationType;
import io.culver.operations.api.Topic;
import java.util.List;
import java.util.Map;

/** Domains with their limits. */
public final class DomainTopic implements Topic {
    @Override
    public List<OperationType> operations() {
        return List.of(
                new OperationType(AddDomain.class),
                new OperationType(ChangeDomain.class),
                new OperationType(ShowDomain.class),
                new OperationType(ListDomains.class),
                new OperationType(RemoveDomain.class),
                new OperationType(RecountDomains.class));
    }

    @Override
    public Map<String, String> groups() {
        return Map.of("domain", "Gives domains a standard quota and limits.");
    }
}
