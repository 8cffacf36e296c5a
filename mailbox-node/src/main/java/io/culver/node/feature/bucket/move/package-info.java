/**
 * Moves old mail to the buckets and back, and deletes objects. {@link
 * io.culver.node.feature.bucket.move.Mover} visits an account, and takes each of its parcels as far
 * as is due: planned, written, checked and installed, rows deleted. Each step ends with one change
 * of a label, so any node can continue after any failure.
 */
@NullMarked
package io.culver.node.feature.bucket.move;

import org.jspecify.annotations.NullMarked;
