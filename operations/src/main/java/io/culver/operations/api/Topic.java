package io.culver.operations.api;

import java.util.List;
import java.util.Map;

/** The operations of one package, and the objects that they need. */
public interface Topic {
    List<OperationType> operations();

    /**
     * The commands that only have subcommands, such as {@code account app-password}, with their
     * help texts.
     */
    default Map<String, String> groups() {
        return Map.of();
    }

    /** Adds the topic's objects. Those of earlier topics are there. */
    default void addTo(Parts parts) {}

    /** Starts work in the background, when the objects of all topics are there. */
    default void start(Services on) {}
}
