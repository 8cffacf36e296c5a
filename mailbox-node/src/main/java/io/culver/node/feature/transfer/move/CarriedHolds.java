package io.culver.node.feature.transfer.move;

import io.culver.accounts.store.Registry;
import io.culver.mailbox.store.CoreSections;
import io.culver.model.AccountId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Octets;
import io.culver.node.feature.hold.store.Hold;
import io.culver.node.feature.hold.store.Holds;
import io.culver.node.frame.api.RecordJson;
import io.culver.node.frame.api.Table;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The legal holds of an account on its way: JSON, with the id and the name of each matter. */
record CarriedHolds(Registry registry) {
    /**
     * Absent without a hold. Fails if the row is damaged, as the account must not leave without it.
     */
    Optional<Octets> read(AccountId account) {
        return read(account, Instant.MIN);
    }

    /** The same for a copy that has no past before this time. */
    Optional<Octets> read(AccountId account, Instant begin) {
        var rows = new Table<>(registry, CoreSections.HOLD.of(account), Holds.class);
        return rows.find(account.toString()).map(it -> encode(it.holds(), begin));
    }

    private static Octets encode(List<Hold> holds, Instant begin) {
        var carried = new Holds(holds.stream().map(it -> from(begin, it)).toList());
        return Octets.ofUtf8(RecordJson.write(carried));
    }

    private static Hold from(Instant begin, Hold hold) {
        return hold.keptFrom().filter(begin::isAfter).isPresent()
                ? hold.keeping(begin, hold.late())
                : hold;
    }

    /** Fails with {@code INVALID}. */
    static List<Hold> decode(Octets octets) {
        String text = octets.utf8();
        List<Hold> holds = RecordJson.readResult(Holds.class, text).holds();
        if (holds.isEmpty()) {
            throw new MailException(
                    MailError.INVALID, "The legal holds of the account are missing");
        }
        return holds;
    }
}
