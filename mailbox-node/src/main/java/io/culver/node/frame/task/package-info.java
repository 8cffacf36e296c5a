/**
 * Long work with a number. {@code Tasks} starts and cancels it. {@code TaskQueue} is one row with
 * all tasks that have not ended; {@code TaskRows} has a row for each task. The {@code TaskRunner}
 * of each node claims tasks from the queue, and has a {@code Run} for each. See {@code
 * docs/operating/tasks.md}.
 */
@NullMarked
package io.culver.node.frame.task;

import org.jspecify.annotations.NullMarked;
