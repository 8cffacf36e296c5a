/**
 * A storm of gray faults, judged by service. {@link io.culver.faults.gray.GrayStorm} makes one part
 * of a {@link io.culver.faults.gray.GrayCluster} sick at a time, and reports whom that hurts.
 */
@NullMarked
package io.culver.faults.gray;

import org.jspecify.annotations.NullMarked;
