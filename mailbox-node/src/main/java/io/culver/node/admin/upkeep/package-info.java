/** Verifies accounts, and shows, rebuilds and verifies their search indexes. */
@NullMarked
package io.culver.node.admin.upkeep;

import org.jspecify.annotations.NullMarked;
