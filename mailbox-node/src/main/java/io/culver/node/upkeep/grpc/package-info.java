/** Calls to the search nodes for the upkeep of their indexes. */
@NullMarked
package io.culver.node.upkeep.grpc;

import org.jspecify.annotations.NullMarked;
