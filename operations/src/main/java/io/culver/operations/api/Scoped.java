package io.culver.operations.api;

/** An argument that names something which not every caller may see. */
public interface Scoped {
    /** Fails, as if the thing did not exist, unless it is one of {@link Services#caller}. */
    void requireVisible(Services on);
}
