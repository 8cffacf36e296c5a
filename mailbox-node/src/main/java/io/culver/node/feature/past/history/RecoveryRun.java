package io.culver.node.feature.past.history;

/**
 * How mail is brought back.
 *
 * @param isPreview whether nothing is changed
 */
public record RecoveryRun(boolean isPreview, Listener progress) {
    /** Makes the changes, and reports no progress. */
    public static final RecoveryRun QUIET = new RecoveryRun(false, (_, _) -> {});

    /** Called before each batch of messages. It may throw to stop the run. */
    @FunctionalInterface
    public interface Listener {
        void done(long messages, long total);
    }
}
