package io.culver.perf.shapes;

import java.io.IOException;

/**
 * An input of which one thing can grow.
 *
 * @param size the larger of the two sizes that are tried
 * @param preparation what is not measured
 */
record Shape(String name, int size, Step preparation, Step step) {
    /** Sends an input of this size. */
    interface Step {
        void run(Visitor visitor, int size) throws IOException, InterruptedException;
    }

    Shape(String name, int size, Step step) {
        this(name, size, (_, _) -> {}, step);
    }
}
