package io.culver.standalone.past;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.config.DefaultDriverOption;
import com.datastax.oss.driver.api.core.config.DriverConfigLoader;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.metadata.schema.KeyspaceMetadata;
import com.datastax.oss.driver.api.core.metadata.schema.TableMetadata;
import io.culver.testkit.cassandra.CassandraNode;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/** Saves a keyspace as CQL statements and loads it again. */
public final class StoredKeyspace implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final Pattern NO_VALUE = Pattern.compile(", \"\\w+\": null");

    private final CqlSession session;

    public StoredKeyspace(CassandraNode node) {
        session =
                CqlSession.builder()
                        .addContactPoint(node.contactPoint())
                        .withLocalDatacenter(node.datacenter())
                        .withConfigLoader(
                                DriverConfigLoader.programmaticBuilder()
                                        .withDuration(DefaultDriverOption.REQUEST_TIMEOUT, TIMEOUT)
                                        .build())
                        .build();
    }

    public void save(String name, Path archive) throws IOException {
        try (var out = new GZIPOutputStream(Files.newOutputStream(archive));
                var text = new PrintWriter(out, false, StandardCharsets.UTF_8)) {
            save(name, text);
        }
    }

    /** Writes one statement per line: the schema, and an INSERT for each row. */
    private void save(String name, PrintWriter out) {
        KeyspaceMetadata keyspace = session.refreshSchema().getKeyspace(name).orElseThrow();
        out.println(oneLine(keyspace.describe(false)));
        for (TableMetadata table : keyspace.getTables().values()) {
            out.println(oneLine(table.describe(false)));
            String from = name + "." + table.getName();
            for (Row row : session.execute("SELECT JSON * FROM " + from)) {
                String json = Objects.requireNonNull(row.getString(0)).replace("'", "''");
                String values = NO_VALUE.matcher(json).replaceAll("");
                out.println("INSERT INTO " + from + " JSON '" + values + "' DEFAULT UNSET;");
            }
        }
    }

    private static String oneLine(String statement) {
        return statement.replaceAll("\\s+", " ").strip();
    }

    void load(Path archive) throws IOException {
        load(archive, UnaryOperator.identity());
    }

    /** Loads a keyspace with a change of each statement. */
    public void load(Path archive, UnaryOperator<String> change) throws IOException {
        try (var in = new GZIPInputStream(Files.newInputStream(archive));
                var text = new BufferedReader(new InputStreamReader(in, StandardCharsets.UTF_8))) {
            text.lines().map(change).forEach(session::execute);
        }
    }

    @Override
    public void close() {
        session.close();
    }
}
