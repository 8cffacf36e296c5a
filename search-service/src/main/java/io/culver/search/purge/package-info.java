/**
 * Removes the text of swept mail from indexes and their copies. ADR 0084
 *
 * <p>{@link io.culver.search.purge.Purges} finds the accounts that have lost mail, {@link
 * io.culver.search.purge.IndexPurge} rewrites an index on this disk, and {@link
 * io.culver.search.purge.CopyPurge} lets its copy follow.
 */
@NullMarked
package io.culver.search.purge;

import org.jspecify.annotations.NullMarked;
