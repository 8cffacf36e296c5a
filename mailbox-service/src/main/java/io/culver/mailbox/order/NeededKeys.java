package io.culver.mailbox.order;

import io.culver.model.SortKey;
import io.culver.model.SortOrder;

/** The part of the {@link MessageKeys} that an order needs; each has those before it. */
public enum NeededKeys {
    NONE,
    DATE,
    ALL;

    /** What SORT needs for these criteria. */
    public static NeededKeys of(SortOrder order) {
        return order.criteria().stream()
                .map(criterion -> of(criterion.key()))
                .reduce(NONE, (one, other) -> one.compareTo(other) < 0 ? other : one);
    }

    public static NeededKeys of(SortKey key) {
        return switch (key) {
            case ARRIVAL, MODSEQ, RELEVANCY, SIZE -> NONE;
            case DATE -> DATE;
            case CC, DISPLAYFROM, DISPLAYTO, FROM, SUBJECT, TO -> ALL;
        };
    }
}
