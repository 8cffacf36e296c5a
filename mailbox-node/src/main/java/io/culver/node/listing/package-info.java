/** Lists of accounts. */
@NullMarked
package io.culver.node.listing;

import org.jspecify.annotations.NullMarked;
