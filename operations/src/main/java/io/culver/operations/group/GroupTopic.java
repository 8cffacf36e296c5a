package io.culver.operations.group;

import io.culver.operations.api.OperationType;
import io.culver.operations.api.Topic;
import java.util.List;
import java.util.Map;

/** Groups of users. */
public final class GroupTopic implements Topic {
    @Override
    public List<OperationType> operations() {
        return List.of(
                new OperationType(AddToGroup.class),
                new OperationType(ListGroups.class),
                new OperationType(RemoveFromGroup.class));
    }

    @Override
    public Map<String, String> groups() {
        return Map.of("group", "Manages groups of users, with which mailboxes are shared.");
    }
}
