/** What {@code perf/scale} does in Cassandra without Culver. */
@NullMarked
package io.culver.perf.scale.cassandra;

import org.jspecify.annotations.NullMarked;
