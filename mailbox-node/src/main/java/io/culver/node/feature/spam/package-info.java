/**
 * Teaches the spam filter what users move into Junk and out of it. The account's log is the queue.
 *
 * <p>A node with a filter has one {@link io.culver.node.feature.spam.SpamLearning}, which is a
 * {@linkplain io.culver.mailbox.receiver receiver}. Its {@code LessonTurns} read the {@code
 * Lessons} of an account from the log, send them, and move the position.
 */
@NullMarked
package io.culver.node.feature.spam;

import org.jspecify.annotations.NullMarked;
