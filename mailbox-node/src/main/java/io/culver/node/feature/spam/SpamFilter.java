package io.culver.node.feature.spam;

import io.culver.model.DataSize;
import java.io.IOException;
import java.io.InputStream;

/** A spam filter that learns from messages. Thread-safe. */
public interface SpamFilter extends AutoCloseable {
    /** The final answer to a lesson. */
    enum Outcome {
        /** Now, or earlier. */
        LEARNED,

        /** The filter will never learn this message, such as one with too few words. */
        REFUSED
    }

    /**
     * Sends a message and waits for the answer, for a bounded time. If reading {@code message}
     * fails, the filter must not learn the part that it got.
     *
     * @param id names the message, and is the same in each of its lessons and their repetitions
     * @throws IOException if the lesson must be sent again; its text is for the operator
     */
    Outcome learn(Verdict verdict, String id, DataSize size, InputStream message)
            throws IOException;

    /** Ends the lessons that are being sent. */
    @Override
    void close();
}
