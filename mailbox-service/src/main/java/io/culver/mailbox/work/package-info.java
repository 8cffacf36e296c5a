/**
 * Admission control. A node has one {@link io.culver.mailbox.work.Workload}. Each call or
 * background task is a {@link io.culver.mailbox.work.Job}, which runs in steps and holds one of the
 * node's slots only during a step. {@link io.culver.mailbox.work.Step} gives code at any depth
 * access to the step of its thread.
 */
@NullMarked
package io.culver.mailbox.work;

import org.jspecify.annotations.NullMarked;
