package io.culver.node.past.timeline;

import io.culver.model.ModSeq;

/**
 * The entries of a log in which the changes of a row are. It ends with the last one that was shown,
 * so an undo takes back no later change.
 *
 * @param part tells rows apart that begin with the same entry; empty for all that an operation has
 *     done
 */
public record RowRange(long first, long last, String part) {
    boolean contains(ModSeq seq) {
        return seq.value() >= first && seq.value() <= last;
    }
}
