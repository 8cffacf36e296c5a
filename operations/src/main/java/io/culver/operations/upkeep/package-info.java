/** Verification, and search indexes. */
@NullMarked
package io.culver.operations.upkeep;

import org.jspecify.annotations.NullMarked;
