/**
 * Finds the slow ones among nodes that do the same work. Each node is probed once a second: {@link
 * io.culver.runtime.probe.Delays} has the results, {@link io.culver.runtime.probe.Slowness} and
 * {@link io.culver.runtime.probe.Latency} compare them, and {@link
 * io.culver.runtime.probe.Ejection} decides for how long a node gets no work. ADR 0109
 */
@NullMarked
package io.culver.runtime.probe;

import org.jspecify.annotations.NullMarked;
