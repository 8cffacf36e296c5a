package io.culver.mailbox.store.cassandra;

import com.datastax.oss.driver.api.core.cql.BoundStatement;
import com.datastax.oss.driver.api.core.cql.PreparedStatement;
import com.datastax.oss.driver.api.core.cql.Row;
import io.culver.accounts.store.DirectorySlice;
import io.culver.mailbox.store.LogPosition;
import io.culver.mailbox.store.LogPositions.Receiver;
import io.culver.mailbox.store.LogPositions.Stored;
import io.culver.model.AccountId;
import io.culver.model.MailException;
import io.culver.model.ModSeq;
import io.culver.storage.cassandra.Columns;
import io.culver.storage.cassandra.CqlClient;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replaces the tombstones of a partition of {@code log_position} by a single one, so that listings
 * do not pass them. Changes no row that a reader could see. ADR 0103
 *
 * <p>Paxos gives the writes of a partition rising timestamps. So after a <i>marker</i> row is
 * written, no older write can follow. Once each live row is younger than the marker, all that is
 * older can be deleted.
 */
final class PositionTombstones {
    private static final String WRITTEN =
            """
            SELECT account_id, version, turn, known_seq, part, last_base, WRITETIME(version) AS written
            FROM log_position WHERE receiver = :receiver AND slice = :slice
            """;
    private static final String ALL_DEAD =
            """
            DELETE FROM log_position USING TIMESTAMP :written WHERE receiver = :receiver AND slice = :slice
            """;

    /** One deletion in so many is followed by a merge. Then 1,000 in a row are as good as never. */
    private static final int ONE_IN = 64;

    /**
     * With more live rows, only the tombstones before the first are merged. A backlog is served
     * from there.
     */
    private static final int REWRITTEN = 100;

    /** The first half of a marker's id. No account has it. */
    private static final long MARKER = -1;

    private static final Logger log = LoggerFactory.getLogger(PositionTombstones.class);

    private final CqlClient client;
    private final LogPositionTable table;
    private final PreparedStatement one;
    private final PreparedStatement first;
    private final PreparedStatement allDead;
    private final PreparedStatement deadBefore;

    PositionTombstones(CqlClient client, LogPositionTable table) {
        this.client = client;
        this.table = table;
        one = client.prepare(WRITTEN + " AND account_id = :account");
        first = client.prepare(WRITTEN + " LIMIT " + (REWRITTEN + 1));
        allDead = client.prepare(ALL_DEAD);
        deadBefore = client.prepare(ALL_DEAD + " AND account_id < :account");
    }

    /** Versions are random, so no node needs to count. */
    static boolean isDueAfter(UUID deletedVersion) {
        return Math.floorMod(deletedVersion.hashCode(), ONE_IN) == ONE_IN - 1;
    }

    static boolean isMarker(AccountId id) {
        return id.value().getMostSignificantBits() == MARKER
                && id.value().getLeastSignificantBits() >>> DirectorySlice.BITS == 0;
    }

    /** Never fails. */
    void merge(Receiver receiver, DirectorySlice slice) {
        try {
            mark(receiver, slice).ifPresent(it -> deleteOlder(receiver, slice, it));
        } catch (MailException failure) {
            log.atDebug().setCause(failure).log("Tombstones not merged; a later deletion retries");
        }
    }

    /**
     * Returns the marker's timestamp. An earlier version takes the marker for the row of an account
     * that is gone.
     */
    private Optional<Long> mark(Receiver receiver, DirectorySlice slice) {
        var id = new AccountId(new UUID(MARKER, slice.index()));
        var zero = new UUID(0, 0);
        var _ =
                table.swap(
                        receiver,
                        id,
                        Optional.empty(),
                        new Stored(zero, zero, LogPosition.after(ModSeq.ZERO), new ModSeq(1)));
        Optional<Row> marker = client.row(of(one, receiver, slice).setUuid("account", id.value()));
        var _ = table.delete(receiver, id, zero);
        return marker.map(it -> it.getLong("written"));
    }

    private void deleteOlder(Receiver receiver, DirectorySlice slice, long marked) {
        List<Row> live = client.rows(of(first, receiver, slice));
        BoundStatement deletion;
        if (live.size() > REWRITTEN) {
            deletion =
                    of(deadBefore, receiver, slice)
                            .setUuid("account", Columns.uuid(live.getFirst(), "account_id"));
        } else {
            table.rewrite(
                    receiver, live.stream().filter(it -> it.getLong("written") < marked).toList());
            deletion = of(allDead, receiver, slice);
        }
        client.row(deletion.setLong("written", client.timestampBefore(marked)));
    }

    private static BoundStatement of(
            PreparedStatement statement, Receiver receiver, DirectorySlice slice) {
        return LogPositionTable.of(statement, receiver, slice).setIdempotent(true);
    }
}
