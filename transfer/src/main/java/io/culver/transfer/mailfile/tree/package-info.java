/**
 * Reads the files of directories, archives and compressed files through one interface.
 *
 * <p>{@link io.culver.transfer.mailfile.tree.FileTree#of} opens a path and finds out what it is.
 * The caller closes the tree. Damaged entries and decompression bombs are reported as faults, and
 * the others are read as far as possible.
 */
@NullMarked
package io.culver.transfer.mailfile.tree;

import org.jspecify.annotations.NullMarked;
