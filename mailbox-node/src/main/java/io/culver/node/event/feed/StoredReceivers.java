package io.culver.node.event.feed;

import io.culver.accounts.store.Registry;
import io.culver.accounts.store.Registry.Row;
import io.culver.mailbox.peer.StoredSecrets;
import io.culver.model.MailException;
import io.culver.model.Octets;
import io.culver.node.event.codec.ReceiverCodec;
import io.culver.node.event.domain.EventReceiver;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The receivers and their last errors, in the registry. */
record StoredReceivers(Registry registry, StoredSecrets secrets) {
    private static final Logger log = LoggerFactory.getLogger(StoredReceivers.class);
    private static final String RECEIVERS = "receiver";
    private static final String ERRORS = "receiver-error";

    /** In the order of their names. Two that were added at once can exceed the bound. */
    List<EventReceiver> all() {
        return registry.list(RECEIVERS, "", 2 * EventLimits.RECEIVERS).stream()
                .flatMap(it -> read(it).stream())
                .toList();
    }

    /** A damaged row must not stop the commits of all accounts. */
    private Optional<EventReceiver> read(Row row) {
        try {
            return Optional.of(ReceiverCodec.receiver(secrets.open(row)));
        } catch (MailException damage) {
            log.atWarn()
                    .addKeyValue("receiver", row.name())
                    .addKeyValue("reason", damage.getMessage())
                    .log("Receiver is unreadable and gets no events; remove it and add it again");
            return Optional.empty();
        }
    }

    /** Returns whether the name had such a row. */
    boolean deleteUnreadable(EventReceiver.Name name) {
        return registry.find(RECEIVERS, name.toString())
                .filter(it -> read(it).isEmpty())
                .map(registry::delete)
                .orElse(false);
    }

    Optional<EventReceiver> find(EventReceiver.Name name) {
        return registry.find(RECEIVERS, name.toString()).flatMap(this::read);
    }

    /** Returns false if its name is taken. */
    boolean add(EventReceiver receiver) {
        return registry.add(new Row(RECEIVERS, receiver.name().toString(), sealed(receiver)));
    }

    private Octets sealed(EventReceiver receiver) {
        return secrets.seal(RECEIVERS, receiver.name().toString(), ReceiverCodec.encode(receiver));
    }

    /** If this changes nothing, another caller has done the same. */
    void markRemoved(EventReceiver receiver) {
        var _ = row(receiver).map(it -> registry.replace(it, sealed(receiver.removed())));
    }

    void delete(EventReceiver receiver) {
        var _ = errorRow(receiver).map(registry::delete);
        var _ = row(receiver).map(registry::delete);
    }

    private Optional<Row> row(EventReceiver receiver) {
        return registry.find(RECEIVERS, receiver.name().toString())
                .filter(it ->
                        ReceiverCodec.receiver(secrets.open(it)).number() == receiver.number());
    }

    Optional<EventReceiver.Failure> lastError(EventReceiver receiver) {
        return errorRow(receiver).map(it -> ReceiverCodec.failure(it.value()));
    }

    /** Of nodes that note one at the same time, one wins. */
    void note(EventReceiver receiver, EventReceiver.Failure failure) {
        Octets value = ReceiverCodec.encode(failure);
        var _ =
                errorRow(receiver)
                        .map(it -> registry.replace(it, value))
                        .orElseGet(() ->
                                registry.add(
                                        new Row(
                                                ERRORS,
                                                Integer.toString(receiver.number()),
                                                value)));
    }

    private Optional<Row> errorRow(EventReceiver receiver) {
        return registry.find(ERRORS, Integer.toString(receiver.number()));
    }
}
