package io.culver.accounts.store.cassandra;

import com.datastax.oss.driver.api.core.cql.BoundStatement;
import com.datastax.oss.driver.api.core.cql.PreparedStatement;
import io.culver.accounts.store.Registry;
import io.culver.model.Octets;
import io.culver.storage.cassandra.Columns;
import io.culver.storage.cassandra.CqlClient;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/**
 * Table {@code registry}: one partition per section. Written conditionally only, and read at
 * LOCAL_QUORUM, which returns every change that was acknowledged.
 */
final class RegistryTable implements Registry {
    private static final String INSERT =
            """
            INSERT INTO registry (section, name, value) VALUES (:section, :name, :value) IF NOT EXISTS
            """;
    private static final String REPLACE =
            """
            UPDATE registry SET value = :next WHERE section = :section AND name = :name
            IF value = :value
            """;
    private static final String DELETE =
            """
            DELETE FROM registry WHERE section = :section AND name = :name IF value = :value
            """;
    private static final String FIND =
            """
            SELECT name, value FROM registry WHERE section = :section AND name = :name
            """;
    private static final String LIST =
            """
            SELECT name, value FROM registry WHERE section = :section AND name > :name LIMIT :most
            """;

    private final CqlClient client;
    private final PreparedStatement insert;
    private final PreparedStatement replace;
    private final PreparedStatement delete;
    private final PreparedStatement find;
    private final PreparedStatement list;

    RegistryTable(CqlClient client) {
        this.client = client;
        insert = client.prepare(INSERT);
        replace = client.prepare(REPLACE);
        delete = client.prepare(DELETE);
        find = client.prepare(FIND);
        list = client.prepare(LIST);
    }

    @Override
    public Optional<Row> find(String section, String name) {
        return rows(section, find.bind().setString("name", name)).stream().findFirst();
    }

    @Override
    public List<Row> list(String section, String after, int limit) {
        return rows(section, list.bind().setString("name", after).setInt("most", limit));
    }

    private List<Row> rows(String section, BoundStatement query) {
        return client.rows(query.setString("section", section).setIdempotent(true)).stream()
                .map(it -> new Row(section, Columns.text(it, "name"), Columns.octets(it, "value")))
                .toList();
    }

    @Override
    public boolean add(Row row) {
        return client.conditionally(bound(insert, row)).isApplied();
    }

    @Override
    public boolean replace(Row expected, Octets next) {
        ByteBuffer value = expected.with(next).value().asReadOnlyBuffer();
        return client.conditionally(bound(replace, expected).setByteBuffer("next", value))
                .isApplied();
    }

    @Override
    public boolean delete(Row expected) {
        return client.conditionally(bound(delete, expected)).isApplied();
    }

    private static BoundStatement bound(PreparedStatement statement, Row row) {
        return statement
                .bind()
                .setString("section", row.section())
                .setString("name", row.name())
                .setByteBuffer("value", row.value().asReadOnlyBuffer());
    }
}
