package io.culver.mailbox.peer;

import io.culver.accounts.store.Registry;
import io.culver.mailbox.store.CoreSections;
import io.culver.model.Octets;
import java.time.Instant;
import java.util.Optional;

/**
 * The row that a restore writes beside the mark of a {@link StoreCopy}. A copy that an earlier
 * release has restored has none, and may have served for months.
 *
 * @param since the time in that mark
 * @param isClosed whether users and MTAs must wait
 * @param lossBefore the backup's {@link StoreCopy#lastLoss}, or the epoch
 */
record RestoreRecord(Instant since, boolean isClosed, Instant lossBefore) {
    private static final String SECTION = CoreSections.STORE.at().text();
    private static final String NAME = "restored";

    /** Fails with {@code CORRUPTION} if the row is damaged. */
    static Optional<RestoreRecord> in(Registry registry) {
        return registry.find(SECTION, NAME).map(it -> parse(it.value()));
    }

    private static RestoreRecord parse(Octets value) {
        String[] words = value.ascii().split(" ", -1);
        if (words.length != 3) {
            throw StoreCopy.damaged();
        }
        return new RestoreRecord(
                StoreCopy.time(words[0]), !words[1].equals("open"), StoreCopy.time(words[2]));
    }

    void writeTo(Registry registry) {
        String text = since + (isClosed ? " closed " : " open ") + lossBefore;
        StoreCopy.put(registry, NAME, text);
    }
}
