package io.culver.storage.cassandra;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.BatchStatement;
import com.datastax.oss.driver.api.core.cql.BoundStatement;
import com.datastax.oss.driver.api.core.cql.DefaultBatchType;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.testkit.cassandra.CassandraNode;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Each kind of statement gets the answer of each other kind, and never takes it for its own. */
@Execution(ExecutionMode.SAME_THREAD)
class WrongAnswersIT {
    private static final String READ = "SELECT id, text FROM note WHERE shelf = 1";
    private static final String WRITE = "INSERT INTO note (shelf, id, text) VALUES (2, 1, 'x')";
    private static final String CONDITIONAL =
            "UPDATE note SET text = 'x' WHERE shelf = 1 AND id = 1 IF EXISTS";

    /** The answers of a real node, by what they are the answer to. */
    private static final Map<String, byte[]> answers = new LinkedHashMap<>();

    private static MisroutingNode node;
    private static CqlSession session;
    private static CqlClient client;

    @BeforeAll
    static void recordAnswers() throws IOException {
        node = new MisroutingNode(CassandraNode.shared().contactPoint());
        CassandraConfig config =
                CassandraConfig.of(List.of(node.address()), CassandraNode.shared().datacenter())
                        .withKeyspace("wrong_answers", 1);
        createTables(config);
        session = SharedCassandra.connect(config);
        client = new CqlClient(session, Duration.ofSeconds(30));
        client.row(bound("INSERT INTO note (shelf, id, text) VALUES (1, 1, 'x')"));
        client.row(bound("INSERT INTO note (shelf, id, text) VALUES (1, 2, 'x')"));

        keep("read", READ);
        keep("write", WRITE);
        keep("conditional", CONDITIONAL);
        keep("fewer columns", "SELECT id FROM note WHERE shelf = 1");
        keep("other columns, no row", "SELECT shelf, text FROM note WHERE shelf = 9");
        keep("other table, no row", "SELECT id, text FROM other WHERE shelf = 9");
        keep("applied elsewhere", "INSERT INTO other (shelf, id) VALUES (1, 1) IF NOT EXISTS");
        keep("not applied elsewhere", "INSERT INTO other (shelf, id) VALUES (1, 1) IF NOT EXISTS");
        BoundStatement nameless =
                session.prepare("SELECT id, text FROM note WHERE shelf = 8").bind();
        answers.put("no names, no row", node.answerTo(() -> session.execute(nameless)));
    }

    private static void createTables(CassandraConfig config) {
        try (CqlSession creating = new Connector(config).connectToChangeTheSchema()) {
            String table =
                    "CREATE TABLE wrong_answers.%s (shelf int, id int, text text, PRIMARY KEY (shelf, id))";
            for (String cql :
                    List.of(
                            "CREATE KEYSPACE wrong_answers WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1}",
                            table.formatted("note"),
                            table.formatted("other"))) {
                creating.execute(
                        SimpleStatement.newInstance(cql).setTimeout(SchemaVersionTable.TIMEOUT));
            }
        }
    }

    private static void keep(String name, String cql) {
        BoundStatement statement = bound(cql);
        answers.put(name, node.answerTo(() -> client.row(statement)));
    }

    private static BoundStatement bound(String cql) {
        return client.prepare(cql).bind();
    }

    @AfterAll
    static void close() throws IOException {
        client.close();
        node.close();
    }

    /** Checks once with each answer but this one. */
    private static void withAllBut(String own, Consumer<String> check) {
        try {
            answers.forEach((name, answer) -> {
                node.answerWith(Optional.of(answer));
                if (!name.equals(own)) {
                    check.accept(name);
                }
            });
        } finally {
            node.answerWith(Optional.empty());
        }
    }

    private static void assertUnavailable(Runnable call, String answer) {
        assertEquals(
                MailError.UNAVAILABLE,
                assertThrows(MailException.class, call::run, answer).error(),
                answer);
    }

    @Test
    void aReadFindsNeitherForeignRowsNorAMissingOne() {
        BoundStatement read = bound(READ);

        withAllBut(
                "read",
                answer -> {
                    assertUnavailable(() -> client.row(read), answer);
                    assertUnavailable(() -> client.row(SimpleStatement.newInstance(READ)), answer);
                    assertUnavailable(() -> client.rows(read), answer);
                    assertUnavailable(() -> client.all(List.of(read)), answer);
                    assertUnavailable(() -> client.scan(read, _ -> {}), answer);
                });

        assertEquals(2, client.rows(read).size());
    }

    @Test
    void aScanDoesNotEndAtAForeignPage() {
        BoundStatement read = bound(READ).setPageSize(1);

        withAllBut(
                "read",
                answer -> {
                    Optional<byte[]> second = Optional.ofNullable(answers.get(answer));
                    node.answerWith(Optional.empty());
                    assertUnavailable(
                            () -> client.scan(read, _ -> node.answerWith(second)), answer);
                });
    }

    @Test
    void aPlainWriteIsNotAcknowledgedByRows() {
        BoundStatement write = bound(WRITE);
        BatchStatement batch = CqlClient.together(List.of(write, write));

        withAllBut(
                "write",
                answer -> {
                    assertUnavailable(() -> client.row(write), answer);
                    assertUnavailable(() -> client.all(List.of(batch)), answer);
                });

        assertEquals(List.of(), client.all(List.of(write, batch)));
    }

    @Test
    void aConditionalWriteHasNoOutcomeWithoutItsOwn() {
        BoundStatement write = bound(CONDITIONAL);
        BoundStatement beside = bound("UPDATE note SET text = 'x' WHERE shelf = 1 AND id = 2");
        BatchStatement batch = BatchStatement.newInstance(DefaultBatchType.UNLOGGED, beside, write);

        withAllBut(
                "conditional",
                answer -> {
                    assertEquals(CasOutcome.UNKNOWN, client.conditionally(write), answer);
                    assertEquals(CasOutcome.UNKNOWN, client.conditionally(batch), answer);
                    assertEquals(
                            CasOutcome.UNKNOWN,
                            client.conditionallyUnlessUnresponsive(batch),
                            answer);
                });

        assertEquals(CasOutcome.APPLIED, client.conditionally(batch));
    }

    @Test
    void theStatementsOfAStartAreCheckedToo() {
        answers.keySet().stream()
                .filter(it -> !it.equals("read") && !it.startsWith("no names"))
                .forEach(answer -> {
                    node.answerWith(Optional.ofNullable(answers.get(answer)));
                    try {
                        assertThrows(
                                WrongAnswerException.class,
                                () -> Answers.execute(session, READ),
                                answer);
                    } finally {
                        node.answerWith(Optional.empty());
                    }
                });
    }
}
