package io.culver.node.admin.expiry;

import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.DiscardedMail;
import io.culver.mailbox.domain.MailboxState;
import io.culver.model.MailboxId;
import io.culver.model.ModSeq;
import io.culver.model.Octets;
import io.culver.model.SpecialUse;
import io.culver.model.time.SteadyClock;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * What a check found in an account's Trash and Junk.
 *
 * @param seq the last change of the account at that time
 */
record ExpiryCheck(Instant time, ModSeq seq, List<Found> mailboxes) {
    private static final byte FORMAT = 1;
    private static final int HEADER_OCTETS = 1 + 2 * Long.BYTES;
    private static final int MAILBOX_OCTETS = 1 + 3 * Long.BYTES;

    /**
     * A mailbox with discarded mail. SAVEDATE does not change when a mailbox is renamed or gets a
     * special use, so no message counts as having come before {@code since}.
     *
     * @param since when a check first found the mailbox to be of this kind
     * @param oldest its earliest SAVEDATE; {@link Instant#MAX} if it is empty
     */
    record Found(MailboxId id, SpecialUse kind, Instant since, Instant oldest) {
        boolean hasMailFromBefore(Instant limit) {
            return since.isBefore(limit) && oldest.isBefore(limit);
        }
    }

    /** Checks an account. */
    static ExpiryCheck of(AccountState state, Instant now, Optional<ExpiryCheck> last) {
        Map<MailboxId, Found> known = new HashMap<>();
        last.ifPresent(check -> check.mailboxes.forEach(it -> known.put(it.id(), it)));
        List<Found> found = new ArrayList<>();
        for (MailboxState mailbox : state.mailboxes()) {
            DiscardedMail.declaredKindOf(state, mailbox.name())
                    .ifPresent(kind -> {
                        Instant since =
                                Optional.ofNullable(known.get(mailbox.id()))
                                        .filter(it -> it.kind() == kind)
                                        .map(Found::since)
                                        .orElse(
                                                last.isEmpty() && isUsual(mailbox, kind)
                                                        ? Instant.EPOCH
                                                        : now);
                        found.add(new Found(mailbox.id(), kind, since, oldest(mailbox)));
                    });
        }
        return new ExpiryCheck(now, state.seq(), found);
    }

    /** Whether it is named as the mailbox that each account begins with for this use. */
    private static boolean isUsual(MailboxState mailbox, SpecialUse kind) {
        return mailbox.name().value().equals(kind.attribute().substring(1));
    }

    private static Instant oldest(MailboxState mailbox) {
        return mailbox.messages().segments().stream()
                .flatMap(it -> IntStream.range(0, it.count()).mapToObj(it::saved))
                .min(Comparator.naturalOrder())
                .orElse(Instant.MAX);
    }

    /** The mailboxes that had mail which has expired by now. */
    List<Found> expired(ExpiryPeriods periods, SteadyClock clock) {
        return mailboxes.stream()
                .filter(it -> it.hasMailFromBefore(periods.of(it.kind()).limit(clock)))
                .toList();
    }

    /** Times are stored in seconds, as SAVEDATE is. */
    Octets encode() {
        ByteBuffer out = ByteBuffer.allocate(HEADER_OCTETS + mailboxes.size() * MAILBOX_OCTETS);
        out.put(FORMAT).putLong(time.getEpochSecond()).putLong(seq.value());
        for (Found it : mailboxes) {
            out.putLong(it.id().value())
                    .put((byte) (it.kind() == SpecialUse.TRASH ? 0 : 1))
                    .putLong(it.since().getEpochSecond())
                    .putLong(it.oldest().getEpochSecond());
        }
        return Octets.wrap(out.array());
    }

    /** Absent if there are no octets, or they have another format. */
    static Optional<ExpiryCheck> decode(Octets octets) {
        ByteBuffer in = octets.asReadOnlyBuffer();
        if (in.remaining() % MAILBOX_OCTETS != HEADER_OCTETS || in.get() != FORMAT) {
            return Optional.empty();
        }
        Instant time = Instant.ofEpochSecond(in.getLong());
        var seq = new ModSeq(in.getLong());
        List<Found> mailboxes = new ArrayList<>();
        while (in.hasRemaining()) {
            mailboxes.add(
                    new Found(
                            new MailboxId(in.getLong()),
                            in.get() == 0 ? SpecialUse.TRASH : SpecialUse.JUNK,
                            Instant.ofEpochSecond(in.getLong()),
                            Instant.ofEpochSecond(in.getLong())));
        }
        return Optional.of(new ExpiryCheck(time, seq, mailboxes));
    }
}
