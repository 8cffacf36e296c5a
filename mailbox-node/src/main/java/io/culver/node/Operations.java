package io.culver.node;

import io.culver.node.frame.api.OperationType;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** All operations. Each has a command, a route of HTTP, and is served by {@code Operations.Run}. */
public final class Operations {

    public static final List<OperationType> ALL =
            MailboxNode.TOPICS.stream().flatMap(it -> it.commands().types().stream()).toList();

    /** As {@link io.culver.node.frame.api.Commands#groups}. */
    public static final Map<String, String> GROUPS =
            MailboxNode.TOPICS.stream()
                    .flatMap(it -> it.commands().groups().entrySet().stream())
                    .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue));

    private Operations() {}

    public static Optional<OperationType> named(String name) {
        return ALL.stream().filter(it -> it.name().equals(name)).findFirst();
    }
}
