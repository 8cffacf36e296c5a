package io.culver.node.frame.walk;

import io.culver.model.LoginName;
import io.culver.model.MailException;
import io.culver.node.frame.walk.job.News;

/**
 * Receives the news of one account after the other, on the caller's thread. Throws to end the work.
 */
public interface WalkListener {
    /** Is also called now and then while nothing happens. */
    default void news(LoginName account, News news) {}

    /** Is called instead of {@link #ended}. If it returns, the work continues. */
    default void lacksKey(LoginName account, MailException refusal, WalkPosition position) {
        throw refusal;
    }

    /**
     * This account and all before it are done.
     *
     * @param totals its last counts
     */
    void ended(LoginName account, News totals, WalkPosition position);
}
