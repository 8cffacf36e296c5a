/** Files that operations read and write. */
@NullMarked
package io.culver.operations.file;

import org.jspecify.annotations.NullMarked;
