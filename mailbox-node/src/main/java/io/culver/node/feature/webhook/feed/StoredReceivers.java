package io.culver.node.feature.webhook.feed;

import io.culver.accounts.store.Registry;
import io.culver.accounts.store.Registry.Row;
import io.culver.mailbox.peer.StoredSecrets;
import io.culver.model.DomainName;
import io.culver.model.MailException;
import io.culver.model.Octets;
import io.culver.node.feature.webhook.codec.ReceiverCodec;
import io.culver.node.feature.webhook.domain.AccountPositions;
import io.culver.node.feature.webhook.domain.EventReceiver;
import io.culver.runtime.Parallel;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The receivers and their last errors, in the registry. */
record StoredReceivers(Registry registry, StoredSecrets secrets) {
    private static final Logger log = LoggerFactory.getLogger(StoredReceivers.class);

    /** Those with rows of their own. */
    private static final String OWN_ROWS = EventSections.EARLIER_RECEIVERS.at().text();

    /**
     * A row beside the receivers of all domains. It is counted up when those of a domain change.
     */
    private static final String GENERATION = "@generation";

    private static final int READS_AT_ONCE = 32;

    /**
     * What every commit must know.
     *
     * @param receivers those of all domains, and those with rows of their own
     * @param generation absent if no domain ever had others
     */
    record Common(List<EventReceiver> receivers, Optional<Octets> generation) {}

    Common common() {
        List<Row> rows = new ArrayList<>(rows(OWN_ROWS));
        rows.addAll(rows(section(Optional.empty())));
        return new Common(
                receivers(rows),
                rows.stream().filter(it -> it.name().equals(GENERATION)).map(Row::value).findAny());
    }

    /** Those of a domain, or of all domains, that share positions. */
    List<EventReceiver> sharing(Optional<DomainName> domain) {
        return receivers(rows(section(domain)));
    }

    /**
     * Whether the receiver of a shared position is certainly deleted. An unreadable one may only
     * lack its key.
     */
    boolean isGone(AccountPositions.FeedKey key) {
        return rows(section(key.domain())).stream()
                .filter(it -> !it.name().equals(GENERATION))
                .allMatch(row ->
                        read(row)
                                .filter(it -> !it.positionKey(key.isOfAlarms()).equals(key))
                                .isPresent());
    }

    /** In the order of their names. */
    List<EventReceiver> of(Set<DomainName> domains) {
        return sorted(
                receivers(rows(OWN_ROWS)).stream()
                        .filter(it -> it.name().domain().filter(domains::contains).isPresent()),
                domains.stream());
    }

    List<EventReceiver.Name> namesOf(DomainName domain) {
        return Stream.concat(rows(OWN_ROWS).stream(), rows(section(Optional.of(domain))).stream())
                .map(Row::name)
                .filter(it -> it.endsWith("@" + domain))
                .sorted()
                .map(EventReceiver.Name::parse)
                .toList();
    }

    /** As {@link Receivers#page}. */
    List<EventReceiver> page(boolean isFirst, List<DomainName> domains) {
        return sorted(isFirst ? common().receivers.stream() : Stream.of(), domains.stream());
    }

    private List<EventReceiver> sorted(Stream<EventReceiver> some, Stream<DomainName> domains) {
        Function<DomainName, List<EventReceiver>> read = it -> sharing(Optional.of(it));
        Stream<EventReceiver> more =
                Parallel.map(READS_AT_ONCE, domains.toList(), read).stream().flatMap(List::stream);
        return Stream.concat(some, more)
                .sorted(Comparator.comparing(it -> it.name().toString()))
                .toList();
    }

    /** Two that were added at once can exceed the bound. */
    private List<Row> rows(String section) {
        return registry.list(section, "", 2 * EventLimits.RECEIVERS);
    }

    private List<EventReceiver> receivers(List<Row> rows) {
        return rows.stream()
                .filter(it -> !it.name().equals(GENERATION))
                .flatMap(it -> read(it).stream())
                .toList();
    }

    private static String section(Optional<DomainName> domain) {
        return EventSections.RECEIVERS.at(domain.map(DomainName::value).orElse("")).text();
    }

    private static String section(EventReceiver receiver) {
        return receiver.sharesPositions() ? section(receiver.name().domain()) : OWN_ROWS;
    }

    private static String errors(EventReceiver receiver) {
        return receiver.name()
                .domain()
                .filter(_ -> receiver.sharesPositions())
                .map(EventSections.ERRORS::at)
                .orElse(EventSections.COMMON_ERRORS.at())
                .text();
    }

    private Optional<Row> named(EventReceiver.Name name) {
        return registry.find(section(name.domain()), name.toString())
                .or(() -> registry.find(OWN_ROWS, name.toString()));
    }

    /**
     * Makes all nodes read the receivers of domains again. A write that loses was overtaken by one
     * that serves as well.
     */
    void announce() {
        Optional<Row> row = registry.find(section(Optional.empty()), GENERATION);
        BigInteger count =
                row.map(it -> new BigInteger(1, it.value().toArray())).orElse(BigInteger.ZERO);
        var next =
                new Row(
                        section(Optional.empty()),
                        GENERATION,
                        Octets.wrap(count.add(BigInteger.ONE).toByteArray()));
        Registry.put(registry, row, next);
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
        return named(name).filter(it -> read(it).isEmpty()).map(registry::delete).orElse(false);
    }

    Optional<EventReceiver> find(EventReceiver.Name name) {
        return named(name).flatMap(this::read);
    }

    /** Returns false if its name is taken. */
    boolean add(EventReceiver receiver) {
        if (receiver.sharesPositions() && receiver.name().domain().isPresent()) {

            announce(); // so that nodes read domains at all, also if this one dies
        }
        return registry.add(
                new Row(section(receiver), receiver.name().toString(), sealed(receiver)));
    }

    private Octets sealed(EventReceiver receiver) {
        return secrets.seal(
                section(receiver), receiver.name().toString(), ReceiverCodec.encode(receiver));
    }

    /** If this changes nothing, another caller has done the same. */
    void markRemoved(EventReceiver receiver) {
        var _ = row(receiver).map(it -> registry.replace(it, sealed(receiver.removed())));
    }

    /** Returns false if the receiver has changed meanwhile. */
    boolean replace(EventReceiver expected, EventReceiver next) {
        return row(expected)
                .filter(it -> read(it).equals(Optional.of(expected)))
                .map(it -> registry.replace(it, sealed(next)))
                .orElse(false);
    }

    void delete(EventReceiver receiver) {
        var _ = errorRow(receiver).map(registry::delete);
        var _ = row(receiver).map(registry::delete);
    }

    private Optional<Row> row(EventReceiver receiver) {
        return registry.find(section(receiver), receiver.name().toString())
                .filter(it ->
                        ReceiverCodec.receiver(secrets.open(it)).number() == receiver.number());
    }

    Optional<EventReceiver.Failure> lastError(EventReceiver receiver) {
        return errorRow(receiver).map(it -> ReceiverCodec.failure(it.value()));
    }

    /** Of nodes that note one at the same time, one wins. */
    void note(EventReceiver receiver, EventReceiver.Failure failure) {
        Octets value = ReceiverCodec.encode(failure);
        var next = new Row(errors(receiver), Integer.toString(receiver.number()), value);
        Registry.put(registry, errorRow(receiver), next);
    }

    private Optional<Row> errorRow(EventReceiver receiver) {
        return registry.find(errors(receiver), Integer.toString(receiver.number()));
    }
}
