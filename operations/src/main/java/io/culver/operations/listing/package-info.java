/** Lists of accounts. */
@NullMarked
package io.culver.operations.listing;

import org.jspecify.annotations.NullMarked;
