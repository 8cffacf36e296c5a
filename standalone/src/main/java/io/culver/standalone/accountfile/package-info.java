/** The accounts that {@code culver account add --from} reads from a file. */
@NullMarked
package io.culver.standalone.accountfile;

import org.jspecify.annotations.NullMarked;
