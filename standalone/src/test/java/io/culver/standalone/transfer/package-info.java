/** Imports, exports, packs and moves, and who may read their files. */
@NullMarked
package io.culver.standalone.transfer;

import org.jspecify.annotations.NullMarked;
