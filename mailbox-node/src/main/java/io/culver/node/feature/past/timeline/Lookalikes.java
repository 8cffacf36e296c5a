package io.culver.node.feature.past.timeline;

import io.culver.mailbox.store.MessageStore;
import io.culver.model.AccountId;
import io.culver.model.EmailId;
import io.culver.node.feature.past.history.Envelopes;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Tells messages of the same size and date apart by their envelopes, with a bounded number of
 * reads.
 */
final class Lookalikes {
    /** A content in any account. */
    record Stored(AccountId account, EmailId email) {}

    private final MessageStore messages;

    private final Map<Stored, Integer> hashes = new HashMap<>();

    private int allowance = TimelineLimits.COMPARED;

    Lookalikes(MessageStore messages) {
        this.messages = messages;
    }

    /** Reads the envelopes that are to be compared, those of an account together. */
    void read(Stream<Stored> needed) {
        needed.filter(it -> !hashes.containsKey(it))
                .distinct()
                .limit(Math.max(0, allowance))
                .collect(
                        Collectors.groupingBy(
                                Stored::account,
                                Collectors.mapping(Stored::email, Collectors.toList())))
                .forEach(this::read);
    }

    private void read(AccountId account, List<EmailId> emails) {
        allowance -= emails.size() + TimelineLimits.COMPARED_PER_READ;
        new Envelopes(messages, account)
                .read(emails, (email, it) -> hashes.put(new Stored(account, email), it.hashCode()));
    }

    /** True also if one of the envelopes was not read. */
    boolean areSame(Stored one, Stored other) {
        Integer first = hashes.get(one);
        Integer second = hashes.get(other);
        return first == null || second == null || first.equals(second);
    }
}
