package io.culver.node.frame.api;

import java.util.List;
import java.util.Map;

/**
 * The operations of a topic. The command line and HTTP read them without a node.
 *
 * @param groups the commands that only have subcommands, such as {@code account app-password}, with
 *     their help texts
 */
public record Commands<T extends Topic>(
        List<Class<? extends Operation<T, ?>>> operations, Map<String, String> groups) {
    public static <T extends Topic> Commands<T> none() {
        return new Commands<>(List.of(), Map.of());
    }

    public List<OperationType> types() {
        return operations.stream().map(OperationType::new).toList();
    }
}
