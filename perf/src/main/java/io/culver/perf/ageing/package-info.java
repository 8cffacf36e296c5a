/** {@code perf/ageing}: years in minutes on a real Cassandra, judged by counts and peaks. */
@NullMarked
package io.culver.perf.ageing;

import org.jspecify.annotations.NullMarked;
