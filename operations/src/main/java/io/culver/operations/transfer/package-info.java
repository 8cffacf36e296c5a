/** Imports, exports and moves. */
@NullMarked
package io.culver.operations.transfer;

import org.jspecify.annotations.NullMarked;
