package io.culver.sieve.language;

/** A checked command. */
@FunctionalInterface
public interface Command {
    Flow run(Run run);

    /** What runs after a command. */
    enum Flow {
        NEXT,
        /** Nothing more of this script. RFC 6609 §3.3 */
        RETURN,
        /** Nothing more of the loop that {@code break} has named. RFC 5703 §3 */
        BREAK,
        STOP
    }

    /** A command after which the next one runs. */
    static Command of(Action action) {
        return run -> {
            action.run(run);
            return Flow.NEXT;
        };
    }

    /** The effect of a command. */
    @FunctionalInterface
    interface Action {
        void run(Run run);
    }
}
