package io.culver.jmap.mail;

import io.culver.jmap.core.Given;
import io.culver.jmap.core.MethodError;
import io.culver.model.email.EmailFilter;
import io.culver.model.email.EmailLimits;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;

/** Parses the operators of a filter. For one use. RFC 8620 §5.5 */
public final class FilterTree<T> {
    private final Function<Given, T> conditions;
    private final BiFunction<EmailFilter.Operator, List<T>, T> groups;
    private int count;

    /**
     * @param conditions parses one property of a condition
     */
    public FilterTree(
            Function<Given, T> conditions, BiFunction<EmailFilter.Operator, List<T>, T> groups) {
        this.conditions = conditions;
        this.groups = groups;
    }

    public static MethodError unsupported(String reason) {
        return new MethodError("unsupportedFilter", reason);
    }

    public T of(Given arguments) {
        return arguments
                .find("filter")
                .map(it -> parse(it, 0))
                .orElseGet(() -> groups.apply(EmailFilter.Operator.AND, List.of()));
    }

    private T parse(Given filter, int depth) {
        if (depth > EmailLimits.DEPTH || ++count > EmailLimits.CONDITIONS) {
            throw unsupported("The filter is too large");
        }
        if (filter.find("operator").isEmpty()) {
            List<T> all = filter.properties().map(conditions).toList();
            return all.size() == 1 ? all.getFirst() : groups.apply(EmailFilter.Operator.AND, all);
        }
        filter.allow("operator conditions");
        Given operator = filter.get("operator");
        if (!operator.text().matches("AND|OR|NOT")) {
            throw operator.invalid("AND, OR or NOT");
        }
        return groups.apply(
                EmailFilter.Operator.valueOf(operator.text()),
                filter.get("conditions").list().stream().map(it -> parse(it, depth + 1)).toList());
    }
}
