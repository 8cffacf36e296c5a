/**
 * What left its place in an account, and the plans that take it back. Nothing is stored but the
 * log.
 *
 * <p>A {@code Reading} replays logs. The {@code Detector} turns each entry into steps, {@code
 * Bursts} gathers these, and {@code Returns} follows their messages until they are back. {@code
 * Crossings} joins the halves of moves between accounts. A {@code Row} has the bursts of one
 * accident, and a {@code Loss} is what a row still misses. An id becomes a {@code Selection} of
 * steps, which {@code BurstUndo} takes back.
 */
@NullMarked
package io.culver.node.feature.past.timeline;

import org.jspecify.annotations.NullMarked;
