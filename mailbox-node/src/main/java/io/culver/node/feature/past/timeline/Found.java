package io.culver.node.feature.past.timeline;

import io.culver.mailbox.domain.NewMessage;
import io.culver.model.AccountId;
import io.culver.node.feature.past.history.EmailSet;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Bursts in the order of their beginnings, and the state after them. */
public record Found(AccountId account, List<Burst> bursts, Present present) {
    /** Newest first. */
    public List<Row> rows() {
        return Row.of(bursts);
    }

    /** The contents of all bursts. */
    public EmailSet emails() {
        return EmailSet.union(bursts, it -> it.emails);
    }

    /** Those of the messages that have these contents, each once. */
    public Stream<NewMessage> messages(EmailSet emails) {
        EmailSet taken = new EmailSet();
        return bursts.stream()
                .flatMap(it -> present.messages(it, emails))
                .filter(it -> taken.add(it.email()));
    }

    Found only(Predicate<Burst> wanted) {
        return new Found(account, bursts.stream().filter(wanted).toList(), present);
    }
}
