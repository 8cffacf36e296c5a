package io.culver.mailbox.store.cassandra;

import com.datastax.oss.driver.api.core.cql.BoundStatement;
import com.datastax.oss.driver.api.core.cql.PreparedStatement;
import com.datastax.oss.driver.api.core.cql.Row;
import io.culver.mailbox.store.SlimMetas;
import io.culver.mailbox.store.encryption.Place;
import io.culver.mailbox.store.encryption.StoreCipher;
import io.culver.model.AccountId;
import io.culver.model.EmailId;
import io.culver.model.Octets;
import io.culver.storage.NeedsBucket;
import io.culver.storage.cassandra.Columns;
import io.culver.storage.cassandra.CqlClient;
import io.culver.storage.cassandra.VersionMark;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * Moves metas between {@link MessageMetaTable} and {@link SlimMetaTable}.
 *
 * <p>Both writes of a move have the timestamp of the moved row plus one, and no clock's. So the
 * deletion of a message wins over a move however late that arrives, and a late move never deletes
 * the result of the next one.
 */
record CassandraSlimMetas(CqlClient client, Table whole, Table slim, StoreCipher cipher)
        implements SlimMetas {
    /**
     * A mutation ends after this many octets: Cassandra bounds it, and a hostile meta has
     * megabytes.
     */
    private static final int MUTATION_OCTETS = 256 * 1024;

    /** The statements of a table that read and take timestamps. */
    record Table(PreparedStatement select, PreparedStatement insert, PreparedStatement delete) {}

    private record Moved(AccountId account, EmailId email, long timestamp, Octets meta) {
        long bucket() {
            return MessageMetaTable.bucket(email);
        }

        BoundStatement bind(PreparedStatement statement) {
            return MessageMetaTable.of(statement, account, bucket())
                    .setLong("email", email.value())
                    .setLong("written", timestamp);
        }
    }

    @Override
    public void slim(AccountId account, Collection<EmailId> emails) {
        move(
                account,
                emails,
                whole,
                slim,
                (email, row) -> cipher.slimmed(account, email, row.shared()).map(Octets::wrap));
    }

    @Override
    public void makeWhole(AccountId account, Map<EmailId, Octets> sealed) {
        move(
                account,
                sealed.keySet(),
                slim,
                whole,
                (email, _) ->
                        Optional.ofNullable(sealed.get(email))
                                .map(it -> encryptWhole(account, email, it)));
    }

    private Octets encryptWhole(AccountId account, EmailId email, Octets meta) {
        return cipher.encrypt(Place.of(Place.Kind.META, account, email), meta);
    }

    void move(
            AccountId account,
            Collection<EmailId> emails,
            Table from,
            Table to,
            BiFunction<EmailId, Octets, Optional<Octets>> convert) {
        List<Moved> moved = new ArrayList<>();
        for (Row row : client.all(MessageMetaTable.queries(from.select, account, emails))) {
            var email = new EmailId(row.getLong("email_id"));
            long timestamp = row.getLong("written") + 1;
            convert.apply(email, Columns.octets(row, "meta"))
                    .ifPresent(it -> moved.add(new Moved(account, email, timestamp, it)));
        }
        // Not as one mutation: if that reached one replica only, a read repair could spread the
        // deletion without the new row.
        for (List<Moved> some : mutations(moved)) {
            write(some, it -> it.bind(to.insert).setByteBuffer("meta", it.meta.asReadOnlyBuffer()));
            write(some, it -> it.bind(from.delete));
        }
    }

    private static List<List<Moved>> mutations(List<Moved> moved) {
        List<List<Moved>> all = new ArrayList<>();
        int octets = 0;
        for (Moved next : moved) {
            if (all.isEmpty()
                    || octets >= MUTATION_OCTETS
                    || all.getLast().getLast().bucket() != next.bucket()) {
                all.add(new ArrayList<>());
                octets = 0;
            }
            all.getLast().add(next);
            octets += next.meta.size();
        }
        return all;
    }

    private void write(List<Moved> some, Function<Moved, BoundStatement> statement) {
        client.row(CqlClient.together(some.stream().map(statement).toList()));
    }

    @Override
    public NeedsBucket mark() {
        return VersionMark.ofSlimMetas(client);
    }
}
