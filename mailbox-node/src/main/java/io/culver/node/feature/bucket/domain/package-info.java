/**
 * What the store records about object storage: labels with their parcels, schedules, and the tie to
 * the buckets. Immutable values.
 */
@NullMarked
package io.culver.node.feature.bucket.domain;

import org.jspecify.annotations.NullMarked;
