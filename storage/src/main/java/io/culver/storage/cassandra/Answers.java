package io.culver.storage.cassandra;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.AsyncResultSet;
import com.datastax.oss.driver.api.core.cql.BatchStatement;
import com.datastax.oss.driver.api.core.cql.BatchableStatement;
import com.datastax.oss.driver.api.core.cql.BoundStatement;
import com.datastax.oss.driver.api.core.cql.ColumnDefinition;
import com.datastax.oss.driver.api.core.cql.ColumnDefinitions;
import com.datastax.oss.driver.api.core.cql.PreparedStatement;
import com.datastax.oss.driver.api.core.cql.ResultSet;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.datastax.oss.driver.api.core.session.Request;
import com.datastax.oss.driver.internal.core.cql.DefaultAsyncResultSet;
import com.datastax.oss.driver.internal.core.cql.EmptyColumnDefinitions;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Compares answers with their statements. The driver does not: it takes any answer for a write's
 * success, and one without rows for a missing row. ADR 0118
 */
final class Answers {
    private static final Pattern READ =
            Pattern.compile("(?s)SELECT\\s+(?:DISTINCT\\s+)?(.*?)\\s+FROM\\s+(?:\\w+\\.)?(\\w+).*");
    private static final Pattern CONDITIONAL =
            Pattern.compile(
                    "(?s)(?:INSERT\\s+INTO|UPDATE|DELETE\\s.*?\\bFROM)\\s+(?:\\w+\\.)?(\\w+).*\\sIF\\s.*");

    /** A comma that does not separate the arguments of a function. */
    private static final Pattern BETWEEN_SELECTORS = Pattern.compile("\\s*,\\s*(?![^(]*\\))");

    /** A column, or any selector with an alias. */
    private static final Pattern NAMED = Pattern.compile("(?s)(?:.*\\sAS\\s+)?(\\w+)");

    /** In place of the name of a function's column, which differs between releases. */
    private static final String ANY_NAME = "?";

    private static final String APPLIED = "[applied]";

    /** By the CQL of prepared statements, which are constants of the code. */
    private static final Map<String, Shape> prepared = new ConcurrentHashMap<>();

    private Answers() {}

    /** What a statement is answered with. */
    private sealed interface Shape {}

    private record Nothing() implements Shape {}

    private record Outcome(String table) implements Shape {}

    private record Rows(String table, List<String> columns) implements Shape {}

    /** Of {@code SELECT *}, which names no columns. */
    private record WholeRows(String table) implements Shape {}

    /**
     * Prepares a statement whose answers name their columns. The driver would request rows without
     * names, and give those of this statement to whichever rows arrive.
     */
    static PreparedStatement prepare(CqlSession session, String cql) {
        PreparedStatement statement = session.prepare(cql);
        // Version 4 of the protocol sends no id of the metadata, so any will do.
        statement.setResultMetadata(statement.getId(), EmptyColumnDefinitions.INSTANCE);
        return statement;
    }

    /** Executes a statement whose answer has one page, and fails as {@link #requireFit}. */
    @CanIgnoreReturnValue
    static ResultSet execute(CqlSession session, SimpleStatement statement) {
        ResultSet answer = session.execute(statement);
        ColumnDefinitions columns = answer.getColumnDefinitions();
        requireFit(statement, columns.size() > 0, columns, answer.getAvailableWithoutFetching());
        return answer;
    }

    static ResultSet execute(CqlSession session, String cql, Object... values) {
        return execute(session, SimpleStatement.newInstance(cql, values));
    }

    /**
     * Checks a page that has not been read yet.
     *
     * @throws WrongAnswerException if it cannot be the answer of its statement
     */
    static void requireFit(AsyncResultSet page) {
        requireFit(
                page.getExecutionInfo().getRequest(),
                page instanceof DefaultAsyncResultSet, // also a table without rows and names
                page.getColumnDefinitions(),
                page.remaining());
    }

    private static void requireFit(
            Request statement, boolean isTable, ColumnDefinitions columns, int rows) {
        Shape expected = shapeOf(statement);
        boolean fits =
                switch (expected) {
                    case Nothing() -> !isTable;
                    // If the condition fails, the stored values follow.
                    case Outcome(var table) ->
                            rows > 0 && beginsWith(columns, table, List.of(APPLIED));
                    case Rows(var table, var names) ->
                            columns.size() == names.size() && beginsWith(columns, table, names);
                    case WholeRows(var table) -> beginsWith(columns, table, List.of(ANY_NAME));
                };
        if (!fits) {
            List<String> names = new ArrayList<>();
            columns.forEach(it -> names.add(it.getTable() + "." + it.getName().asInternal()));
            throw new WrongAnswerException(
                    "expected %s, but the answer has the columns %s".formatted(expected, names));
        }
    }

    private static boolean beginsWith(ColumnDefinitions columns, String table, List<String> names) {
        if (columns.size() < names.size()) {
            return false;
        }
        for (int i = 0; i < names.size(); i++) {
            ColumnDefinition column = columns.get(i);
            String name = names.get(i);
            if (!column.getTable().asInternal().equals(table)
                    || !(name.equals(ANY_NAME) || name.equals(column.getName().asInternal()))) {
                return false;
            }
        }
        return true;
    }

    private static Shape shapeOf(Request statement) {
        return switch (statement) {
            case BoundStatement bound ->
                    prepared.computeIfAbsent(
                            bound.getPreparedStatement().getQuery(), Answers::parse);
            case SimpleStatement simple -> parse(simple.getQuery());
            case BatchStatement batch -> shapeOfBatch(batch);
            default -> throw new IllegalArgumentException("no statement of CQL: " + statement);
        };
    }

    /** One condition makes the whole batch conditional. */
    private static Shape shapeOfBatch(BatchStatement batch) {
        for (BatchableStatement<?> write : batch) {
            if (shapeOf(write) instanceof Outcome outcome) {
                return outcome;
            }
        }
        return new Nothing();
    }

    private static Shape parse(String cql) {
        Matcher read = READ.matcher(cql.strip());
        if (read.matches()) {
            if (read.group(1).equals("*")) {
                return new WholeRows(read.group(2));
            }
            Stream<String> selectors = BETWEEN_SELECTORS.splitAsStream(read.group(1));
            return new Rows(read.group(2), selectors.map(Answers::nameOf).toList());
        }
        Matcher write = CONDITIONAL.matcher(cql.strip());
        return write.matches() ? new Outcome(write.group(1)) : new Nothing();
    }

    private static String nameOf(String selector) {
        Matcher named = NAMED.matcher(selector);
        return named.matches() ? named.group(1) : ANY_NAME;
    }
}
