/** {@code perf/cluster}: what a unit of work costs separate processes on Cassandra. */
@NullMarked
package io.culver.perf.cluster;

import org.jspecify.annotations.NullMarked;
