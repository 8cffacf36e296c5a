/** Files that operations read and write. */
@NullMarked
package io.culver.node.file;

import org.jspecify.annotations.NullMarked;
