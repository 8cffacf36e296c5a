package io.culver.model.email;

import io.culver.model.Flag;
import io.culver.model.MailboxId;
import io.culver.model.SearchCriteria;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Which emails a query finds. RFC 8621 §4.4.1 */
public sealed interface EmailFilter {
    /** RFC 8620 §5.5 */
    enum Operator {
        AND,
        OR,
        NOT;

        /** Joins conditions. */
        public <T> Predicate<T> of(List<Predicate<T>> conditions) {
            boolean deciding = this != AND;
            return it -> {
                for (Predicate<T> condition : conditions) {
                    if (condition.test(it) == deciding) {
                        return this == OR;
                    }
                }
                return this != OR;
            };
        }
    }

    /** Which emails must have a keyword. */
    enum Scope {
        EMAIL,
        SOME_IN_THREAD,
        ALL_IN_THREAD
    }

    record Group(Operator operator, List<EmailFilter> conditions) implements EmailFilter {}

    record InMailbox(MailboxId mailbox) implements EmailFilter {}

    record InOtherThan(Set<MailboxId> mailboxes) implements EmailFilter {}

    record ReceivedBefore(long second) implements EmailFilter {}

    record SmallerThan(long octets) implements EmailFilter {}

    record Keyword(Flag flag, Scope scope) implements EmailFilter {}

    record HasAttachment() implements EmailFilter {}

    record Text(SearchCriteria.OfText wanted) implements EmailFilter {}

    default EmailFilter negated() {
        return new Group(Operator.NOT, List.of(this));
    }

    /** This filter and all that are inside it. */
    default Stream<EmailFilter> all() {
        return this instanceof Group it
                ? Stream.concat(Stream.of(this), it.conditions().stream().flatMap(EmailFilter::all))
                : Stream.of(this);
    }

    /** The conditions that each match fulfils. */
    default Stream<EmailFilter> required() {
        return this instanceof Group it && it.operator() == Operator.AND
                ? it.conditions().stream().flatMap(EmailFilter::required)
                : Stream.of(this);
    }
}
