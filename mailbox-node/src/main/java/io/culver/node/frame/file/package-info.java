/** Files that operations read and write. */
@NullMarked
package io.culver.node.frame.file;

import org.jspecify.annotations.NullMarked;
