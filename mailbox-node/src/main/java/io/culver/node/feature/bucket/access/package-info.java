/**
 * What reading and moving old mail share: the records in the store, keys, and the state of the
 * buckets. One of each for a node.
 */
@NullMarked
package io.culver.node.feature.bucket.access;

import org.jspecify.annotations.NullMarked;
