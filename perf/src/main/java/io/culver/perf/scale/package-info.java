/**
 * {@code perf/scale}: whether a cluster scales. {@link io.culver.perf.scale.ScaleRun} starts one
 * Cassandra node and runs each {@link io.culver.perf.scale.ScaleCase}. A case gets a {@link
 * io.culver.perf.scale.Trial}, from which it takes clusters with keyspaces of their own, and adds
 * its figures to the trial's {@link io.culver.perf.scale.Findings}.
 */
@NullMarked
package io.culver.perf.scale;

import org.jspecify.annotations.NullMarked;
