package io.culver.node.frame.access;

import io.culver.node.frame.api.Caller;

/** An argument that names something which not every caller may see. */
public interface Scoped {
    /** Fails, as if the thing did not exist, unless it is one of the caller's. */
    void requireVisible(Caller caller, Access access);
}
