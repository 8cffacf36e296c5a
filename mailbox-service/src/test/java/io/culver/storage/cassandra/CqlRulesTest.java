package io.culver.storage.cassandra;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * Checks all CQL, in schema files and in text blocks of this package, against the rules that make
 * commits linearizable.
 */
class CqlRulesTest {
    /**
     * Tables that are written by Paxos only: plain writes would get timestamps of another clock.
     */
    private static final Set<String> CONDITIONAL =
            Set.of(
                    "account_log",
                    "login",
                    "account_name",
                    "deleted_account",
                    "credential",
                    "login_history",
                    "index_manifest",
                    "parcel",
                    "log_position",
                    "event_position",
                    "registry",
                    "shared_with",
                    "home",
                    "schema_version");

    private static final List<Path> SOURCES =
            List.of(
                    Path.of("src/main/java/io/culver/mailbox/store/cassandra"),
                    Path.of("../accounts/src/main/java/io/culver/accounts/store/cassandra"),
                    Path.of("../storage/src/main/java/io/culver/storage/cassandra"));
    private static final Path SCHEMA = Path.of("../storage/src/main/resources/schema");

    private static final Pattern TEXT_BLOCK =
            Pattern.compile("(?:(\\w+) =\\s*)?\"\"\"\n(.*?)\"\"\"", Pattern.DOTALL);
    private static final Pattern STRING = Pattern.compile("\"(?:[^\"\\\\\n]|\\\\.)*\"");
    private static final Pattern WRITE =
            Pattern.compile("^(?:INSERT INTO|UPDATE|DELETE(?: \\w+)* FROM) (\\w+)\\b");
    private static final Pattern TABLE =
            Pattern.compile("CREATE TABLE IF NOT EXISTS (\\w+) .*", Pattern.DOTALL);

    private static final List<Statement> statements = new ArrayList<>();

    /**
     * A statement in one line with single spaces. {@code name} is that of its constant, or empty.
     */
    private record Statement(String file, String name, String cql) {
        /** The table that the statement writes, if any. */
        Stream<String> written() {
            return WRITE.matcher(cql).results().map(found -> found.group(1));
        }

        boolean isConditional() {
            return cql.contains(" IF ");
        }

        /** ADR 0103 */
        boolean mergesTombstones() {
            return name.equals("ALL_DEAD")
                    && cql.matches(
                            "DELETE FROM (log_position|registry) USING TIMESTAMP :written .*");
        }

        boolean isPartOfABatch() {
            return name.endsWith("_IN_BATCH");
        }
    }

    @BeforeAll
    static void readAll() throws IOException {
        for (Path file : sources()) {
            TEXT_BLOCK
                    .matcher(Files.readString(file))
                    .results()
                    .forEach(block -> add(file, nameOf(block), block.group(2)));
        }
        for (Path file : filesIn(SCHEMA, ".cql")) {
            String cql = Files.readString(file).replaceAll("--[^\n]*", "");
            for (String statement : cql.split(";", -1)) {
                add(file, "", statement);
            }
        }
    }

    @Test
    void findsTheTablesAndTheirWrites() {
        assertEquals(
                Set.of(
                        "account_log",
                        "account_object",
                        "message_meta",
                        "slim_meta",
                        "sort_keys",
                        "thread_link",
                        "blob_chunk",
                        "login",
                        "account_name",
                        "deleted_account",
                        "credential",
                        "login_history",
                        "index_manifest",
                        "parcel",
                        "grant_key",
                        "session_end",
                        "shared_with",
                        "home",
                        "retention",
                        "uidl",
                        "expiry",
                        "log_position",
                        "event_position",
                        "registry",
                        "schema_version"),
                Set.copyOf(statements.stream().flatMap(Statement::written).distinct().toList()));
        assertEquals(25, tables().size());
    }

    @Test
    void allCqlIsInTextBlocks() throws IOException {
        for (Path file : sources()) {
            String rest = TEXT_BLOCK.matcher(Files.readString(file)).replaceAll("");
            Matcher strings = STRING.matcher(rest);
            while (strings.find()) {
                String text = strings.group().toUpperCase(Locale.ROOT);
                assertFalse(
                        text.contains("INSERT INTO")
                                || text.contains("DELETE FROM")
                                || text.startsWith("\"UPDATE ")
                                || text.contains("BEGIN BATCH"),
                        () -> file + " has CQL outside a text block: " + text);
            }
        }
    }

    /** The probes in {@code CqlClient} and {@code NodeProbes} only measure times. */
    @Test
    void onlyClassesThatCheckAnswersSendStatements() throws IOException {
        Pattern sending = Pattern.compile("session\\s*\\.(execute|prepare)");
        List<String> senders = new ArrayList<>();
        for (Path file : sources()) {
            if (sending.matcher(Files.readString(file)).find()) {
                senders.add(String.valueOf(file.getFileName()));
            }
        }
        assertEquals(List.of("Answers.java", "CqlClient.java", "NodeProbes.java"), senders);
    }

    @Test
    void eachTableIsWrittenAlwaysOrNeverConditionally() {
        for (Statement statement : statements) {
            statement
                    .written()
                    .forEach(table ->
                            assertEquals(
                                    CONDITIONAL.contains(table),
                                    statement.isConditional()
                                            || statement.isPartOfABatch()
                                            || statement.mergesTombstones(),
                                    statement::toString));
        }
    }

    @Test
    void onlyTheLogHasUnconditionalStatementsInConditionalBatches() {
        for (Statement statement : statements) {
            if (statement.isPartOfABatch()) {
                assertFalse(statement.isConditional(), statement::toString);
                assertEquals(
                        List.of("account_log"), statement.written().toList(), statement::toString);
            }
        }
    }

    @Test
    void conditionalBatchesAreCreatedInTwoPlacesWithTheConditionFirst() throws IOException {
        for (Path file : sources()) {
            String source = Files.readString(file);
            long batches = Pattern.compile("BatchStatement\\.").matcher(source).results().count();
            boolean isLog = file.endsWith("AccountLogTable.java");
            if (file.endsWith("CqlClient.java")) { // unconditional ones
                assertTrue(source.contains("newInstance(DefaultBatchType.UNLOGGED)"));
                assertEquals(1, batches);
                continue;
            }
            if (file.endsWith("LogPositionTable.java")) { // each statement has its own condition
                assertTrue(source.contains("client.conditionally(batch.setIdempotent(false))"));
                assertEquals(1, batches);
                continue;
            }
            assertEquals(isLog ? 1 : 0, batches, file::toString);
            if (isLog) {
                assertTrue(source.contains(".addStatement(condition)"));
                assertEquals(
                        4,
                        Pattern.compile(
                                        "client\\.conditionally(UnlessUnresponsive)?\\(\\s*(batch|conditionalBatch)")
                                .matcher(source)
                                .results()
                                .count());
            }
        }
    }

    @Test
    void onlyTheHeadRowIsInsertedIfNotExists() {
        for (Statement statement : statements) {
            if (statement.cql.startsWith("INSERT INTO account_log")
                    && statement.cql.contains("IF NOT EXISTS")) {
                assertTrue(
                        statement.cql.contains("VALUES (:account, 9223372036854775807,"),
                        statement::toString);
            }
        }
    }

    /** Schema files are applied by a session without a keyspace. */
    @Test
    void tablesCanBeQualified() {
        var keyspace = new Keyspace("culver");
        for (Statement statement : statements) {
            if (statement.file.endsWith(".cql")) {
                assertTrue(
                        keyspace.qualify(statement.cql)
                                .matches(
                                        "(CREATE TABLE IF NOT EXISTS|ALTER TABLE) culver\\.\\w+ .*"),
                        statement::toString);
            }
        }
        assertEquals(
                "UPDATE culver.home SET id = 1 WHERE id = 0",
                keyspace.qualify("UPDATE home SET id = 1 WHERE id = 0"));
    }

    @Test
    void usesNoTtlAndTimestampsOnlyForSettingsOrToMoveMetasOrMergeTombstones() {
        for (Statement statement : statements) {
            String cql = statement.cql.toUpperCase(Locale.ROOT);
            assertFalse(cql.contains("TTL"), statement::toString);
            assertFalse(cql.contains("TIME_TO_LIVE"), statement::toString);
            boolean movesMeta =
                    statement.name.endsWith("_TIMED")
                            && statement
                                    .written()
                                    .anyMatch(Set.of("message_meta", "slim_meta")::contains);
            // The check of expiry is no setting: an older one only causes another check.
            boolean isSetting =
                    !statement.name.equals("SET_CHECK")
                            && statement
                                    .written()
                                    .anyMatch(Set.of("expiry", "retention", "uidl")::contains);
            assertEquals(
                    isSetting || movesMeta || statement.mergesTombstones(),
                    cql.contains("USING "),
                    statement::toString);
            assertFalse(cql.matches(".*\\bSTATIC\\b.*"), statement::toString);
        }
    }

    /** A further one needs its port's method in ScansTest. */
    @Test
    void onlyTheseTablesAreScanned() throws IOException {
        Pattern scan = Pattern.compile("SELECT [^\";]*FROM (\\w+)\\s*(\"|LIMIT|WHERE token)");
        Set<String> scanned = new TreeSet<>();
        for (Path file : sources()) {
            scan.matcher(Files.readString(file)).results().forEach(it -> scanned.add(it.group(1)));
        }
        assertEquals(
                "[deleted_account, event_position, grant_key, login, parcel, registry, schema_version, session_end, shared_with]",
                scanned.toString());
    }

    @Test
    void everyTableHasBlockingReadRepair() {
        tables().forEach(table ->
                assertTrue(table.cql.contains("read_repair = 'BLOCKING'"), table::toString));
    }

    @Test
    void everySchemaFileIsInTheMigratorsList() throws IOException {
        assertEquals(
                filesIn(SCHEMA, ".cql").stream()
                        .map(file -> String.valueOf(file.getFileName()))
                        .sorted()
                        .toList(),
                Stream.concat(SchemaMigrator.FILES.stream(), SchemaMigrator.ADDITIONS.stream())
                        .toList());
    }

    private static List<Statement> tables() {
        return statements.stream().filter(each -> TABLE.matcher(each.cql).matches()).toList();
    }

    private static String nameOf(MatchResult block) {
        return block.group(1) == null ? "" : block.group(1);
    }

    private static void add(Path file, String name, String cql) {
        String oneLine = cql.replaceAll("\\s+", " ").strip();
        if (!oneLine.isEmpty()) {
            statements.add(new Statement(String.valueOf(file.getFileName()), name, oneLine));
        }
    }

    private static List<Path> sources() throws IOException {
        List<Path> all = new ArrayList<>();
        for (Path directory : SOURCES) {
            all.addAll(filesIn(directory, ".java"));
        }
        return all;
    }

    private static List<Path> filesIn(Path directory, String suffix) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> file.toString().endsWith(suffix)).sorted().toList();
        }
    }
}
