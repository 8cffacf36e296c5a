/**
 * What an account has besides its log and its mail. Packs, moves and standbys all copy it through
 * these classes. ADR 0083
 *
 * <p>{@link AccountRecords} reads and writes its rows of the tables as one {@link AccountRecord}.
 * {@link DeclaredRows} finds its rows of the registry by the catalogue. Those can have megabytes,
 * so they travel one by one.
 */
@NullMarked
package io.culver.node.frame.record;

import org.jspecify.annotations.NullMarked;
