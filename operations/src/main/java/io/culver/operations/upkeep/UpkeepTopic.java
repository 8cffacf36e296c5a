package io.culver.operations.upkeep;

import io.culver.mailbox.grpc.SearchUpkeep;
import io.culver.operations.api.OperationType;
import io.culver.operations.api.Parts;
import io.culver.operations.api.Surroundings;
import io.culver.operations.api.Topic;
import java.util.List;
import java.util.Map;

/** The verification of accounts, and their search indexes. */
public final class UpkeepTopic implements Topic {
    @Override
    public List<OperationType> operations() {
        return List.of(
                new OperationType(RebuildIndexes.class),
                new OperationType(ShowIndexes.class),
                new OperationType(VerifyAccounts.class),
                new OperationType(VerifyIndexes.class));
    }

    @Override
    public Map<String, String> groups() {
        return Map.of("search", "Inspects, rebuilds and verifies the search indexes of accounts.");
    }

    @Override
    public void addTo(Parts parts) {
        parts.add(new SearchUpkeep(parts.get(Surroundings.class).search()));
    }
}
