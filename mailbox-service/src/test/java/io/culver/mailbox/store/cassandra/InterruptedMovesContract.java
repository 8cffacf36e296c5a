package io.culver.mailbox.store.cassandra;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.mailbox.codec.meta.StoredMeta;
import io.culver.mailbox.store.SlimMetasContract;
import io.culver.model.Octets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** On Cassandra, other nodes can act between the statements of a move. */
abstract class InterruptedMovesContract extends SlimMetasContract {
    private CassandraSlimMetas moves() {
        return (CassandraSlimMetas) slim();
    }

    /** Slims a meta, with other work between the read and the writes. */
    private void slimAround(Runnable work) {
        moves().move(
                        account,
                        List.of(FIRST),
                        moves().whole(),
                        moves().slim(),
                        (email, row) -> {
                            work.run();
                            return StoredMeta.slimmed(account, email, row.shared())
                                    .map(Octets::wrap);
                        });
    }

    @Test
    void lateSlimmingBringsNoDeletedMessageBack() {
        put(FIRST, MAIL);
        slimAround(() -> writer().delete(account, FIRST));
        assertEquals(Optional.empty(), find(FIRST));
    }

    @Test
    void aLateReturnBringsNoDeletedMessageBack() {
        Octets whole = put(FIRST, MAIL);
        slim().slim(account, List.of(FIRST));
        moves().move(
                        account,
                        List.of(FIRST),
                        moves().slim(),
                        moves().whole(),
                        (_, _) -> {
                            writer().delete(account, FIRST);
                            return Optional.of(whole);
                        });
        assertEquals(Optional.empty(), find(FIRST));
    }

    @Test
    void lateSlimmingDeletesNoReturnedMeta() {
        Octets whole = put(FIRST, MAIL);
        slimAround(() -> {
            slim().slim(account, List.of(FIRST));
            slim().makeWhole(account, Map.of(FIRST, whole));
        });
        assertEquals(whole, find(FIRST).orElseThrow().sealed(account, FIRST));
    }

    @Test
    void aNodeMayDieBetweenTheNewRowAndTheDeletion() {
        Octets whole = put(FIRST, MAIL);
        var dying =
                new CassandraSlimMetas(
                        moves().client(),
                        failingToDelete(moves().whole()),
                        failingToDelete(moves().slim()),
                        moves().cipher());
        List<Runnable> deaths =
                List.of(
                        () -> dying.slim(account, List.of(FIRST)),
                        () -> dying.makeWhole(account, Map.of(FIRST, whole)));
        for (Runnable death : deaths) {
            assertThrows(IllegalArgumentException.class, death::run);
            assertEquals(
                    1, new SlimMetaTable(moves().client()).select(account, List.of(FIRST)).size());
            assertEquals(whole, find(FIRST).orElseThrow().sealed(account, FIRST));
            slim().slim(account, List.of(FIRST));
            assertTrue(find(FIRST).orElseThrow().isSlim());
        }
    }

    /** Its deletion cannot be bound. */
    private static CassandraSlimMetas.Table failingToDelete(CassandraSlimMetas.Table table) {
        return new CassandraSlimMetas.Table(table.select(), table.insert(), table.select());
    }
}
