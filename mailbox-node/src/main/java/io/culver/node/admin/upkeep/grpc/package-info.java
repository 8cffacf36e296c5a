/** Calls to the search nodes for the upkeep of their indexes. */
@NullMarked
package io.culver.node.admin.upkeep.grpc;

import org.jspecify.annotations.NullMarked;
