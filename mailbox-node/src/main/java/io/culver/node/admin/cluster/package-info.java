/** The state of the cluster. */
@NullMarked
package io.culver.node.admin.cluster;

import org.jspecify.annotations.NullMarked;
