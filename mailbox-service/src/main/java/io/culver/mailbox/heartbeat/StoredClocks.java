package io.culver.mailbox.heartbeat;

import io.culver.accounts.store.Registry;
import io.culver.model.Octets;
import io.culver.model.time.ClockHistory;
import java.util.Optional;
import java.util.stream.Stream;

/** The field of the heartbeat's row that has the history of the steady clock. ADR 0125 */
final class StoredClocks {
    private static final String FIELD = "clocks=";

    private StoredClocks() {}

    /** Absent if the row has none, or it is damaged. */
    static Optional<ClockHistory> in(Registry.Row row) {
        try {
            return Stream.of(row.value().ascii().split(" ", -1))
                    .filter(it -> it.startsWith(FIELD))
                    .findFirst()
                    .map(it -> ClockHistory.parse(it.substring(FIELD.length())));
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    static Octets addTo(Octets beat, Optional<ClockHistory> history) {
        String field = history.map(it -> " " + FIELD + it.text()).orElse("");
        return Octets.ofAscii(beat.ascii() + field);
    }
}
