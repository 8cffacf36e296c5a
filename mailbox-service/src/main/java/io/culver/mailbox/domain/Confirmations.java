package io.culver.mailbox.domain;

import io.culver.mailbox.limits.MailboxLimits;
import io.culver.model.AclEntry;
import io.culver.model.AnnotationName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MailboxName;
import io.culver.model.Octets;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What administrators have confirmed since the standing of an account last changed. An annotation
 * of the account has it, as 64-bit numbers in the order of the components.
 *
 * @param since the account's last entry at that change, by which nodes notice a further one
 * @param firstMailbox the id of the first mailbox that was created afterwards
 * @param isDisabled whether the account has been disabled since
 */
public record Confirmations(
        long since, long firstMailbox, boolean isDisabled, Set<Confirmable> all) {
    public static final AnnotationName NAME =
            new AnnotationName("/private/vendor/culver/confirmed");

    private static final int HEADER = 3;

    /** They fill one annotation. */
    public static final int MAX = MailboxLimits.ANNOTATION_OCTETS / Long.BYTES - HEADER;

    public Confirmations {
        all = Set.copyOf(all);
    }

    /** The first ones after a change of the standing. */
    public static Confirmations none(AccountState state, boolean isDisabled) {
        return new Confirmations(
                state.seq().value(), state.counters().nextMailbox(), isDisabled, Set.of());
    }

    public static Confirmations of(AccountState state) {
        return stored(state.annotations())
                .map(Confirmations::read)
                .orElseGet(() -> none(state, false));
    }

    private static Confirmations read(ByteBuffer numbers) {
        long since = numbers.getLong();
        long firstMailbox = numbers.getLong();
        boolean isDisabled = numbers.getLong() != 0;
        Set<Confirmable> all = new HashSet<>();
        while (numbers.remaining() >= Long.BYTES) {
            all.add(new Confirmable(numbers.getLong()));
        }
        return new Confirmations(since, firstMailbox, isDisabled, all);
    }

    /** Those that are stored, unless they are from before the account was disabled or enabled. */
    public static Confirmations of(AccountState state, boolean isDisabled) {
        Confirmations stored = of(state);
        return stored.isDisabled == isDisabled ? stored : none(state, isDisabled);
    }

    /** A number that changes with the standing of an account that they {@link #concern}. */
    public static long period(AccountState state) {
        return stored(state.annotations()).map(ByteBuffer::getLong).orElse(0L);
    }

    /** Whether a change of the account's standing must be written to its log. */
    public static boolean concern(AccountState state) {
        return state.aclEntries() > 0 || stored(state.annotations()).isPresent();
    }

    private static Optional<ByteBuffer> stored(Annotations annotations) {
        return Optional.ofNullable(annotations.values().get(NAME))
                .filter(it -> it.size() >= HEADER * Long.BYTES)
                .map(it -> ByteBuffer.wrap(it.toArray()));
    }

    /** Without those that a later record of the account lacks. */
    public Confirmations within(Annotations later) {
        Set<Confirmable> kept = new HashSet<>(all);
        kept.retainAll(stored(later).map(it -> read(it).all).orElse(Set.of()));
        return new Confirmations(since, firstMailbox, isDisabled, kept);
    }

    /** Fails with {@code LIMIT}. */
    public Confirmations plus(Collection<Confirmable> further) {
        Set<Confirmable> sum = new HashSet<>(all);
        sum.addAll(further);
        if (sum.size() > MAX) {
            throw new MailException(
                    MailError.LIMIT,
                    "At most %s shares and scripts of an account can be confirmed; use 'account shared' instead"
                            .formatted(MAX));
        }
        return new Confirmations(since, firstMailbox, isDisabled, sum);
    }

    /** A new mailbox has inherited its entries, and with them their confirmation. */
    public boolean include(AccountState state, MailboxState mailbox, AclEntry entry) {
        if (all.contains(Confirmable.of(mailbox.id(), entry))) {
            return true;
        }
        return mailbox.id().value() >= firstMailbox
                && Stream.iterate(
                                mailbox.name().parent(),
                                Optional::isPresent,
                                it -> it.flatMap(MailboxName::parent))
                        .flatMap(it -> it.flatMap(state::mailbox).stream())
                        .anyMatch(it -> all.contains(Confirmable.of(it.id(), entry)));
    }

    /** The request that stores them. */
    public Request request() {
        ByteBuffer numbers = ByteBuffer.allocate((HEADER + all.size()) * Long.BYTES);
        numbers.putLong(since).putLong(firstMailbox).putLong(isDisabled ? 1 : 0);
        all.stream().mapToLong(Confirmable::digest).sorted().forEach(numbers::putLong);
        return new Request.SetMetadata(
                Optional.empty(), Map.of(NAME, Optional.of(Octets.wrap(numbers.array()))));
    }
}
