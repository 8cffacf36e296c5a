/** The state of the cluster. */
@NullMarked
package io.culver.operations.cluster;

import org.jspecify.annotations.NullMarked;
