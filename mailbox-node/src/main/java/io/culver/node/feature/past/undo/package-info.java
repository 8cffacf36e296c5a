/**
 * Takes back what one program changed, and keeps what others did since. {@link
 * io.culver.node.feature.past.undo.UndoChanges} replays the past for each call; nothing is stored
 * for it.
 */
@NullMarked
package io.culver.node.feature.past.undo;

import org.jspecify.annotations.NullMarked;
