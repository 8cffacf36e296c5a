/** Verifies accounts, and shows, rebuilds and verifies their search indexes. */
@NullMarked
package io.culver.node.upkeep;

import org.jspecify.annotations.NullMarked;
