/** What {@code perf/ageing} plants in Cassandra. */
@NullMarked
package io.culver.perf.ageing.cassandra;

import org.jspecify.annotations.NullMarked;
