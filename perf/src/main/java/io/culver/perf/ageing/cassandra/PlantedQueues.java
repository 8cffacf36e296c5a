package io.culver.perf.ageing.cassandra;

import io.culver.accounts.store.AccountSections;
import io.culver.accounts.store.DirectorySlice;
import io.culver.accounts.store.Registry;
import io.culver.mailbox.receiver.StoredPositions;
import io.culver.mailbox.store.LogPositions.Receiver;
import io.culver.mailbox.store.Store;
import io.culver.mailbox.store.cassandra.CassandraStore;
import io.culver.model.AccountId;
import io.culver.model.ModSeq;
import io.culver.model.Octets;
import io.culver.perf.server.CqlProxy;
import io.culver.storage.cassandra.AcceptedRisks;
import io.culver.storage.cassandra.CassandraAccess;
import io.culver.storage.cassandra.CassandraConfig;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.opentelemetry.api.OpenTelemetry;
import java.io.IOException;
import java.util.List;
import java.util.Random;
import java.util.UUID;

/**
 * Some slices of the tables that serve as queues, as full as two million accounts make them. Uses
 * the store of this version.
 */
public final class PlantedQueues implements AutoCloseable {
    private static final int PER_SLICE = 2_000_000 / DirectorySlice.COUNT;

    /** The accounts of a slice that change between two passes of a standby, at the busiest time. */
    private static final int PER_PASS = 50;

    private final AgedNode node;
    private final String keyspace;
    private final CqlProxy proxy;
    private final Store store;
    private final Random random = new Random(1);

    public PlantedQueues(AgedNode node, String keyspace) throws IOException {
        this.node = node;
        this.keyspace = keyspace;
        proxy = CqlProxy.before(node.address());
        store =
                CassandraStore.open(
                        CassandraConfig.of(List.of(proxy.address()), "datacenter1")
                                .withKeyspace(keyspace, 1)
                                .with(CassandraAccess.OPEN, new AcceptedRisks(false, true)),
                        OpenTelemetry.noop(),
                        new SimpleMeterRegistry());
    }

    /** Plants a tombstone for each account of some slices, as an earlier version leaves them. */
    public void plant(int slices) throws IOException {
        for (DirectorySlice slice : DirectorySlice.ALL.subList(0, slices)) {
            List<UUID> ids = accounts(slice, PER_SLICE).stream().map(AccountId::value).toList();
            node.plant(
                    "DELETE FROM "
                            + keyspace
                            + ".log_position WHERE receiver = ? AND slice = ? AND account_id = ?",
                    ids.stream().map(it -> List.of(Receiver.STANDBY.number(), slice.index(), it)));
            node.plant(
                    "DELETE FROM " + keyspace + ".event_position WHERE account_id = ?",
                    ids.stream().map(List::of));
        }
        node.flush(keyspace);
    }

    /** Lists as a standby and a stream do, and returns the number of Cassandra's warnings. */
    public long pass() {
        proxy.takeCosts();
        var _ = store.positions().listRows(Receiver.STANDBY, _ -> true, Integer.MAX_VALUE);
        store.positions()
                .shared()
                .forEach(DirectorySlice.ALL.getFirst(), DirectorySlice.ALL.getLast(), (_, _) -> {});
        return proxy.takeCosts().warnings();
    }

    /**
     * Lets each account of a slice change and be renamed, while a standby and the rounds follow.
     * Returns the warnings.
     */
    public long churn() {
        DirectorySlice slice = DirectorySlice.ALL.getLast();
        var positions = new StoredPositions(Receiver.STANDBY, store.positions(), random);
        Registry registry = store.accounts().registry();
        String intents = AccountSections.INTENTS.at(slice.index()).text();
        proxy.takeCosts();
        for (int done = 0; done < PER_SLICE; done += PER_PASS) {
            for (AccountId account : accounts(slice, PER_PASS)) {
                positions.expect(account, ModSeq.ZERO);
                var intent =
                        new Registry.Row(intents, account.toString(), Octets.wrap(new byte[1]));
                var _ = registry.add(intent) && registry.delete(intent);
            }
            store.positions()
                    .deleteIf(
                            Receiver.STANDBY,
                            store.positions().list(Receiver.STANDBY, slice::equals, PER_SLICE),
                            (_, _) -> true);
            var _ = registry.list(intents, "", 1);
        }
        return proxy.takeCosts().warnings();
    }

    private List<AccountId> accounts(DirectorySlice slice, int count) {
        return random.longs(count)
                .mapToObj(it -> new AccountId(new UUID(it, slice.index())))
                .toList();
    }

    @Override
    public void close() throws IOException {
        store.close();
        proxy.close();
    }
}
