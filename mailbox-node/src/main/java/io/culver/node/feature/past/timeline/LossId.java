package io.culver.node.feature.past.timeline;

/**
 * Names a loss by its first entry, its mailbox and a letter, such as {@code 17-3e}.
 *
 * <p>The letters e, t and d mean what they did in version 0.4: all that one program expunged or
 * trashed from any address, and one mailbox. Where a row is something else, it has x, y or z.
 */
public record LossId(String value) implements RowName {
    public static final String FORM = "[0-9]+-[0-9]+[a-z]";

    static final char EXPUNGED = 'e';
    static final char TRASHED = 't';
    static final char MAILBOX = 'd';
    static final char EXPUNGED_BY_DEVICE = 'x';
    static final char TRASHED_BY_DEVICE = 'y';
    static final char TREE = 'z';

    static LossId of(Row row) {
        Burst main = row.main();
        return new LossId(
                row.range().first()
                        + "-"
                        + main.key.mailbox().value()
                        + (row.bursts().size() > 1 ? TREE : letterOf(main)));
    }

    private static char letterOf(Burst burst) {
        if (burst.isOfMailbox()) {
            return MAILBOX;
        }
        if (burst.step.trashes()) {
            return burst.sharesLossId ? TRASHED_BY_DEVICE : TRASHED;
        }
        return burst.sharesLossId ? EXPUNGED_BY_DEVICE : EXPUNGED;
    }

    @Override
    public boolean mayRemove() {
        return false;
    }

    long first() {
        return Selection.number(value.substring(0, value.indexOf('-')));
    }

    long mailbox() {
        return Selection.number(value.substring(value.indexOf('-') + 1, value.length() - 1));
    }

    char letter() {
        return value.charAt(value.length() - 1);
    }
}
