/**
 * Declarations of all that Culver stores. ADR 0083
 *
 * <p>Each topic declares its tables as {@link StoredTable} and its sections of the registry as
 * {@link Section}. Each has a {@link Bound} and a {@link Fate}. A node joins the declarations in
 * one {@link Catalogue}. Its standby, its packs and its erasures ask that catalogue what to do with
 * a section, and the manual's tables are generated from it.
 */
@NullMarked
package io.culver.storage.catalogue;

import org.jspecify.annotations.NullMarked;
