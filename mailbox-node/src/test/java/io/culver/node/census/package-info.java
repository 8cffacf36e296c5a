/** The topic of {@code docs/internals/recipes.md}: a round, an operation and a metric. */
@NullMarked
package io.culver.node.census;

import org.jspecify.annotations.NullMarked;
