package io.culver.mime.text;

/**
 * Receives the texts of a message's body in parts, so that none has to fit the heap. Nothing
 * matches across two texts. A text may be added while another one is open.
 */
public interface TextSink {
    /** Begins a text. */
    Text open();

    /** Whether further text makes no difference, so that it need not be read. */
    default boolean isFull() {
        return false;
    }

    /** Adds a whole text. */
    default void add(String whole) {
        Text text = open();
        text.append(whole);
        text.end();
    }

    /** One text. Its parts may end anywhere. */
    interface Text {
        void append(String part);

        void end();
    }
}
