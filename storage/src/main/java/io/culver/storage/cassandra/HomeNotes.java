package io.culver.storage.cassandra;

import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.model.MailException;
import io.culver.storage.StoreNotes;
import io.culver.storage.Succession;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

/**
 * The notes of a keyspace, which are rows of {@link HomeTable}. A further row is a roll call:
 * another store writes it, and each process that serves this one deletes it.
 */
record HomeNotes(CqlClient client, String place, Optional<String> datacenter)
        implements StoreNotes {
    /** Named as the reads of {@link NodeProbes}, which belong to no request either. */
    private static final String SELECT =
            """
            SELECT datacenter, id AS probe FROM home WHERE id IN (0, 1, 2, 3, 4, 5, 6)
            """;

    private static final String INSERT =
            """
            INSERT INTO home (id, datacenter) VALUES (?, ?) IF NOT EXISTS
            """;
    private static final String UPDATE =
            """
            UPDATE home SET datacenter = ? WHERE id = ? IF EXISTS
            """;
    private static final String DELETE =
            """
            DELETE FROM home WHERE id = ? IF EXISTS
            """;

    /** By the ids of their rows. */
    private static final List<Note> ROWS =
            List.of(Note.HOME, Note.ID, Note.SERVED_IN, Note.SUCCESSOR, Note.PARENT, Note.REPLACES);

    private static final int ROLL_CALL = 6;
    private static final Duration POLL = Duration.ofMillis(500);

    @Override
    public Map<Note, String> read() {
        return notes(client.rows(select()));
    }

    /**
     * Asks the other datacenters, too, if they answer: a move may have been recorded while this one
     * was cut off. That read repairs the local replicas.
     */
    @Override
    public Map<Note, String> readAsServer() {
        if (datacenter.isPresent() && far().hasSeveralDatacenters()) {
            try {
                var _ = far().readEverywhere(select());
            } catch (MailException _) {
                // A far datacenter that is slow must not stop this one.
            }
        }
        List<Row> rows = client.rows(select());
        if (hasRollCall(rows)) {
            change(DELETE, ROLL_CALL);
        }
        return notes(rows);
    }

    @Override
    public void write(Note note, String text) {
        if (!change(INSERT, ROWS.indexOf(note), text)) {
            change(UPDATE, text, ROWS.indexOf(note));
        }
    }

    @Override
    public Optional<StoreNotes> at(String keyspace) {
        var other = new HomeNotes(client, keyspace, Optional.empty());
        boolean isUsable = keyspace.matches("[a-z][a-z0-9_]*") && far().accepts(other.select());
        return isUsable ? Optional.of(other) : Optional.empty();
    }

    @Override
    public Use use() {
        if (!read().containsKey(Note.SERVED_IN)) {
            return Use.UNKNOWN;
        }
        change(INSERT, ROLL_CALL, "");
        long end = System.nanoTime() + Succession.NOTICE.toNanos();
        while (hasRollCall(client.rows(select()))) {
            if (System.nanoTime() - end >= 0) {
                return Use.UNUSED;
            }
            LockSupport.parkNanos(POLL.toNanos());
        }
        return Use.SERVED;
    }

    @Override
    public String wayBack() {
        String row = String.valueOf(ROWS.indexOf(Note.SUCCESSOR));
        return "run in cqlsh: " + new Keyspace(place).qualify(DELETE).strip().replace("?", row);
    }

    private FarReads far() {
        return new FarReads(client);
    }

    private SimpleStatement select() {
        return SimpleStatement.newInstance(new Keyspace(place).qualify(SELECT)).setIdempotent(true);
    }

    private static boolean hasRollCall(List<Row> rows) {
        return rows.stream().anyMatch(it -> it.getInt("probe") == ROLL_CALL);
    }

    private static Map<Note, String> notes(List<Row> rows) {
        Map<Note, String> notes = new EnumMap<>(Note.class);
        for (Row row : rows) {
            if (row.getInt("probe") < ROWS.size()) {
                notes.put(ROWS.get(row.getInt("probe")), Columns.text(row, "datacenter"));
            }
        }
        return notes;
    }

    /** Returns false if the row was not as the statement expects. */
    @CanIgnoreReturnValue
    private boolean change(String cql, Object... values) {
        String qualified = new Keyspace(place).qualify(cql);
        return client.conditionally(SimpleStatement.newInstance(qualified, values)).isApplied();
    }
}
