/** Lists of accounts. */
@NullMarked
package io.culver.node.admin.listing;

import org.jspecify.annotations.NullMarked;
