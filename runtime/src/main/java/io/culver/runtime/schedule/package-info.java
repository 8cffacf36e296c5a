/**
 * Decides which work goes first. Work is paused only while other work waits for the same resource.
 *
 * <p>A process has one {@link io.culver.runtime.schedule.Scheduler}, which orders the requests that
 * compute for long, and keeps the share of each account. Each request has an {@link
 * io.culver.runtime.schedule.Effort}, which measures its computing. A mailbox node also has a
 * {@link io.culver.runtime.schedule.Workload}, which accepts each call or background task as a
 * {@link io.culver.runtime.schedule.Job}. A job holds one of the node's slots only during a {@link
 * io.culver.runtime.schedule.Step}. ADR 0043, ADR 0111
 */
@NullMarked
package io.culver.runtime.schedule;

import org.jspecify.annotations.NullMarked;
