package io.culver.node.feature.past.timeline;

import io.culver.model.ModSeq;
import java.util.Optional;

/**
 * The entries of a log in which the changes of a row are. It ends with the last one that was shown,
 * so an undo takes back no later change.
 *
 * @param part tells rows apart that begin with the same entry; empty for all that an operation has
 *     done
 */
public record RowRange(long first, long last, String part) implements RowName {
    /** Before the id of the topmost mailbox of a deleted tree. */
    static final String TREE = "h";

    /** Before the part of a row, with a digit for its letter: the undos of that row. */
    private static final String UNDOS = "u";

    @Override
    public boolean mayRemove() {
        return part.isEmpty() || part.startsWith("e") || part.startsWith(UNDOS);
    }

    /** Names what the undos of this row have done. */
    RowRange undos() {
        return new RowRange(first, last, UNDOS + (part.charAt(0) - 'a') + part.substring(1));
    }

    /** The row whose {@link #undos} this names. */
    Optional<RowRange> undone() {
        if (!part.startsWith(UNDOS) || part.length() < 2) {
            return Optional.empty();
        }
        char letter = (char) ('a' + part.charAt(1) - '0');
        return Optional.of(new RowRange(first, last, letter + part.substring(2)));
    }

    boolean contains(ModSeq seq) {
        return seq.value() >= first && seq.value() <= last;
    }
}
