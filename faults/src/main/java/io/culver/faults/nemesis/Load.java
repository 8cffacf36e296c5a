package io.culver.faults.nemesis;

/** The progress of the clients that work while a fault is injected. */
interface Load {
    /** For faults that are injected without a storm. */
    Load NONE =
            new Load() {
                @Override
                public long changes() {
                    return 0;
                }

                @Override
                public boolean isOver() {
                    return true;
                }
            };

    /** The number of changes that were acknowledged so far. */
    long changes();

    /** Whether the clients have stopped. */
    boolean isOver();
}
