package io.culver.node.admin.recipient;

import io.culver.accounts.store.Registry;
import io.culver.model.LoginName;
import io.culver.node.frame.api.Table;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The addresses whose mail was deferred. A node counts attempts in memory, and adds them to a fixed
 * number of rows from time to time, so a flood of invented addresses causes no more writes.
 * Thread-safe.
 */
public final class WaitingAddresses {
    static final int ROWS = 16;

    /** Even the longest addresses fit into one value of the registry. */
    static final int IN_ROW = 128;

    /** Between two writes: about 200 octets of heap each. */
    private static final int IN_MEMORY = 10_000;

    private static final String NAME = "all";

    static final Comparator<Address> MOST_TRIED_FIRST =
            Comparator.comparingLong(Address::attempts)
                    .thenComparing(Address::last)
                    .reversed()
                    .thenComparing(it -> it.address.value());

    /** An address without its detail, and how often an MTA has asked for it. */
    public record Address(LoginName address, long attempts, Instant first, Instant last) {
        private Address plus(Address other) {
            return new Address(
                    address,
                    attempts + other.attempts,
                    Collections.min(List.of(first, other.first)),
                    Collections.max(List.of(last, other.last)));
        }
    }

    /**
     * The addresses of one row.
     *
     * @param incomplete whether there were more
     */
    public record Part(List<Address> addresses, boolean incomplete) {
        private static final Part EMPTY = new Part(List.of(), false);

        /**
         * Real MTAs try again, and most spammers do not. So half of a full row is for the most
         * attempts, and half for the latest, where new addresses can collect theirs.
         */
        private Part plus(List<Address> more) {
            List<Address> all =
                    Stream.concat(addresses.stream(), more.stream())
                            .collect(
                                    Collectors.toMap(
                                            Address::address, Function.identity(), Address::plus))
                            .values()
                            .stream()
                            .sorted(MOST_TRIED_FIRST)
                            .toList();
            Stream<Address> latest =
                    all.stream()
                            .skip(IN_ROW / 2)
                            .sorted(Comparator.comparing(Address::last).reversed());
            return new Part(
                    Stream.concat(all.stream().limit(IN_ROW / 2), latest).limit(IN_ROW).toList(),
                    incomplete || all.size() > IN_ROW);
        }
    }

    private final Registry registry;
    private final Map<LoginName, Address> unwritten = new ConcurrentHashMap<>();

    WaitingAddresses(Registry registry) {
        this.registry = registry;
    }

    void add(LoginName address, Instant now) {
        if (unwritten.size() < IN_MEMORY || unwritten.containsKey(address)) {
            unwritten.merge(address, new Address(address, 1, now, now), Address::plus);
        }
    }

    /**
     * Returns how many addresses were new or tried again. After a failure, the MTAs' next attempts
     * count.
     */
    int write() {
        List<Address> taken = new ArrayList<>();
        for (LoginName it : List.copyOf(unwritten.keySet())) {
            Optional.ofNullable(unwritten.remove(it)).ifPresent(taken::add);
        }
        taken.stream()
                .collect(
                        Collectors.groupingBy(
                                it -> Math.floorMod(it.address.value().hashCode(), ROWS)))
                .forEach(this::write);
        return taken.size();
    }

    private void write(int row, List<Address> some) {
        table(row).deleteIfDamaged(NAME);
        table(row).update(NAME, stored -> Optional.of(stored.orElse(Part.EMPTY).plus(some)));
    }

    /** What all nodes have written. */
    List<Part> read() {
        return IntStream.range(0, ROWS)
                .boxed()
                .flatMap(it -> table(it).findIfSound(NAME).stream())
                .toList();
    }

    void clear() {
        unwritten.clear();
        IntStream.range(0, ROWS).forEach(it -> table(it).delete(NAME));
    }

    private Table<Part> table(int row) {
        return new Table<>(registry, RecipientSections.ADDRESSES.at(row), Part.class);
    }
}
