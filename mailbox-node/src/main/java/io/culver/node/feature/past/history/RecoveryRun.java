package io.culver.node.feature.past.history;

import java.util.List;

/**
 * How mail is brought back.
 *
 * @param isPreview whether nothing is changed
 */
public record RecoveryRun(boolean isPreview, NewReaders readers, Listener progress) {
    /** Makes the changes, and reports no progress. */
    public static final RecoveryRun QUIET = new RecoveryRun(false, (_, _) -> {});

    public RecoveryRun(boolean isPreview, Listener progress) {
        this(isPreview, NewReaders.REFUSED, progress);
    }

    /** Fails as {@link NewReaders#check}, except in a preview. */
    void admit(List<NewReaders.Reader> found) {
        if (!isPreview) {
            readers.check(found);
        }
    }

    /** Called before each batch of messages. It may throw to stop the run. */
    @FunctionalInterface
    public interface Listener {
        void done(long messages, long total);
    }
}
