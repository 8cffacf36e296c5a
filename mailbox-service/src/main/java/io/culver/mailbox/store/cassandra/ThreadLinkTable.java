package io.culver.mailbox.store.cassandra;

import com.datastax.oss.driver.api.core.cql.BoundStatement;
import com.datastax.oss.driver.api.core.cql.PreparedStatement;
import io.culver.mailbox.store.ThreadLinks;
import io.culver.model.AccountId;
import io.culver.model.ThreadId;
import io.culver.storage.cassandra.CqlClient;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Gatherers;

/** Table {@code thread_link}: one partition per account. All statements at LOCAL_QUORUM. */
final class ThreadLinkTable implements ThreadLinks {
    private static final String SELECT =
            """
            SELECT message, thread FROM thread_link WHERE account_id = :account AND slot IN :slots
            """;
    private static final String INSERT =
            """
            INSERT INTO thread_link (account_id, slot, message, thread) VALUES (:account, :slot, :message, :thread)
            """;
    private static final String DELETE_SLOTS =
            """
            DELETE FROM thread_link WHERE account_id = :account AND slot IN :slots
            """;
    private static final String DELETE =
            """
            DELETE FROM thread_link WHERE account_id = :account
            """;

    /** As many as a read of metas names. */
    private static final int PER_READ = 128;

    private final CqlClient client;
    private final PreparedStatement select;
    private final PreparedStatement insert;
    private final PreparedStatement delete;
    private final PreparedStatement deleteSlots;

    ThreadLinkTable(CqlClient client) {
        this.client = client;
        select = client.prepare(SELECT);
        insert = client.prepare(INSERT);
        delete = client.prepare(DELETE);
        deleteSlots = client.prepare(DELETE_SLOTS);
    }

    @Override
    public List<ThreadLinks.Link> find(AccountId account, Set<Integer> slots) {
        return client
                .all(
                        slots.stream()
                                .gather(Gatherers.windowFixed(PER_READ))
                                .map(some ->
                                        of(select, account).setList("slots", some, Integer.class))
                                .toList())
                .stream()
                .map(row ->
                        new ThreadLinks.Link(
                                row.getLong("message"), new ThreadId(row.getLong("thread"))))
                .toList();
    }

    @Override
    public void put(AccountId account, Map<Integer, ThreadLinks.Link> links) {
        client.row(
                CqlClient.together(
                        links.entrySet().stream()
                                .map(it ->
                                        of(insert, account)
                                                .setInt("slot", it.getKey())
                                                .setLong("message", it.getValue().message())
                                                .setLong("thread", it.getValue().thread().value()))
                                .toList()));
    }

    @Override
    public void delete(AccountId account, Set<Integer> slots) {
        client.row(of(deleteSlots, account).setList("slots", List.copyOf(slots), Integer.class));
    }

    @Override
    public void deleteAll(AccountId account) {
        client.row(of(delete, account));
    }

    private static BoundStatement of(PreparedStatement statement, AccountId account) {
        return statement.bind().setUuid("account", account.value()).setIdempotent(true);
    }
}
