package io.culver.operations.listing;

import io.culver.operations.api.OperationType;
import io.culver.operations.api.Topic;
import java.util.List;

/** Lists of accounts. */
public final class ListingTopic implements Topic {
    @Override
    public List<OperationType> operations() {
        return List.of(
                new OperationType(ListAccounts.class), new OperationType(FindAccounts.class));
    }
}
