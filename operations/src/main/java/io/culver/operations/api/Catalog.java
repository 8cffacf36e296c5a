package io.culver.operations.api;

import java.util.List;
import java.util.Optional;

/** All operations. */
public record Catalog(List<OperationType> all) {
    public Catalog {
        all = List.copyOf(all);
    }

    public Optional<OperationType> named(String name) {
        return all.stream().filter(type -> type.name().equals(name)).findFirst();
    }
}
