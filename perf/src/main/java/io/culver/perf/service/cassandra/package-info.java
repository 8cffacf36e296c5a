/** Measures of Cassandra itself, through its driver. */
@NullMarked
package io.culver.perf.service.cassandra;

import org.jspecify.annotations.NullMarked;
