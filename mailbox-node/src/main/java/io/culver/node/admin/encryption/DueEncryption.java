package io.culver.node.admin.encryption;

import io.culver.accounts.store.Registry;
import io.culver.mailbox.store.encryption.KeyRows;
import io.culver.model.Octets;
import io.culver.model.SickNeighbour;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Notices a store that should be encrypted, and is not. Thread-safe. ADR 0137 */
public final class DueEncryption {
    private static final Logger log = LoggerFactory.getLogger(DueEncryption.class);

    /** A row that exists until {@code encryption enable} has run to its end. */
    private static final String MARK = "encryption-due";

    private enum State {
        AS_WANTED,

        /** The node has master keys, and the store does not use them. */
        NOT_ENABLED,

        /** Some accounts may have no data key. */
        UNFINISHED,

        /** A plain copy of an encrypted primary, which the operator has allowed for a standby. */
        PLAIN_COPY
    }

    private final Registry registry;
    private final boolean hasKeys;
    private final boolean allowsPlain;
    private final BooleanSupplier isStandby;
    private volatile State state = State.AS_WANTED;

    /**
     * @param hasKeys whether this node has master keys
     * @param allowsPlain whether the operator has declared that the store may be plain
     * @param isStandby must not block
     */
    public DueEncryption(
            Registry registry, boolean hasKeys, boolean allowsPlain, BooleanSupplier isStandby) {
        this.registry = registry;
        this.hasKeys = hasKeys;
        this.allowsPlain = allowsPlain;
        this.isStandby = isStandby;
        check(); // the first verdict knows it already
    }

    void register(MeterRegistry meters) {
        Gauge.builder("culver_encryption_due", this, it -> it.findings().size()).register(meters);
    }

    /** Records that the store needs {@code encryption enable}. */
    public static void mark(Registry registry) {
        var _ =
                registry.add(
                        new Registry.Row(KeyRows.CHAIN_SECTION, MARK, Octets.wrap(new byte[] {1})));
    }

    static void unmark(Registry registry) {
        registry.find(KeyRows.CHAIN_SECTION, MARK)
                .ifPresent(it -> {
                    var _ = registry.delete(it);
                });
    }

    /** Reads the store. */
    void check() {
        State now = read();
        if (now != state && now == State.NOT_ENABLED) {
            log.atWarn()
                    .log(
                            "The store has accounts, and stays plain until 'culver encryption enable' is run");
        }
        state = now;
    }

    private State read() {
        if (hasKeys && has(KeyRows.CHAIN)) {
            return has(MARK) ? State.UNFINISHED : State.AS_WANTED;
        }
        if (allowsPlain) {
            return State.AS_WANTED;
        }
        if (hasKeys) {
            return State.NOT_ENABLED;
        }
        return has(MARK) ? State.PLAIN_COPY : State.AS_WANTED;
    }

    private boolean has(String row) {
        return registry.find(KeyRows.CHAIN_SECTION, row).isPresent();
    }

    /** One finding or none, for the verdict. Never blocks. */
    public List<SickNeighbour> findings() {
        boolean isDue =
                switch (state) {
                    case AS_WANTED -> false;
                    case NOT_ENABLED, UNFINISHED -> true;
                    case PLAIN_COPY -> !isStandby.getAsBoolean();
                };
        return isDue ? List.of(SickNeighbour.of(SickNeighbour.Kind.PLAIN_STORE)) : List.of();
    }
}
