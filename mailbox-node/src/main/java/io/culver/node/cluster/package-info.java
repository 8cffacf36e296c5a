/** The state of the cluster. */
@NullMarked
package io.culver.node.cluster;

import org.jspecify.annotations.NullMarked;
