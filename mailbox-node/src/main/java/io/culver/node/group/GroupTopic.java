package io.culver.node.group;

import io.culver.node.access.Access;
import io.culver.node.api.Commands;
import io.culver.node.api.Topic;
import java.util.List;
import java.util.Map;

/** Groups of users. */
public record GroupTopic(Access access) implements Topic {
    public static final Commands<GroupTopic> COMMANDS =
            new Commands<>(
                    List.of(AddToGroup.class, ListGroups.class, RemoveFromGroup.class),
                    Map.of("group", "Manages groups of users, with which mailboxes are shared."));
}
