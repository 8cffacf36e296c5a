package io.culver.model.email;

import io.culver.model.EmailId;
import io.culver.model.SortKey;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A list of emails. Those that no comparator tells apart are ordered by their ids. RFC 8621 §4.4
 */
public record EmailQuery(EmailFilter filter, List<Order> sort, boolean collapsesThreads) {
    /** One comparator. */
    public sealed interface Order {
        boolean isReverse();
    }

    public record ByKey(SortKey key, boolean isReverse) implements Order {}

    public record ByKeyword(EmailFilter.Keyword keyword, boolean isReverse) implements Order {}

    /**
     * A part of the list.
     *
     * @param offset from the anchor; without one from the start, or if negative from the end
     */
    public record Window(Optional<EmailId> anchor, long offset, int limit) {}

    public record Page(long position, long total, List<EmailId> ids) {}

    /**
     * What turns an earlier list into the present one. RFC 8620 §5.6
     *
     * @param added by their index
     */
    public record Splices(long total, List<EmailId> removed, Map<Integer, EmailId> added) {}

    /** Whether an email's place can depend on other emails of its thread. */
    public boolean readsThreads() {
        return collapsesThreads
                || filter.all()
                        .anyMatch(it ->
                                it instanceof EmailFilter.Keyword keyword
                                        && keyword.scope() != EmailFilter.Scope.EMAIL)
                || sort.stream()
                        .anyMatch(it ->
                                it instanceof ByKeyword order
                                        && order.keyword().scope() != EmailFilter.Scope.EMAIL);
    }
}
