package io.culver.node.frame.api;

import java.util.List;

/** An {@link Operation} that takes arguments which are likely mistakes. */
public interface Warns {
    /** A line for each, in ASCII and without secrets. */
    List<String> warnings();
}
