/**
 * Finds the slow ones among nodes that do the same work. Each node is probed once a second: {@link
 * io.culver.model.probe.Delays} has the results, {@link io.culver.model.probe.Slowness} compares
 * them, and {@link io.culver.model.probe.Ejection} decides for how long a node gets no work. ADR
 * 0109
 */
@NullMarked
package io.culver.model.probe;

import org.jspecify.annotations.NullMarked;
