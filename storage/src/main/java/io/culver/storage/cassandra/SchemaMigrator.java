package io.culver.storage.cassandra;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.datastax.oss.driver.api.core.servererrors.InvalidQueryException;
import io.culver.model.Release;
import io.culver.storage.UnusableStoreException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies the schema files that a keyspace lacks. If several processes start at once, each file is
 * applied by one of them. All statements can be repeated, so if a process dies, another one applies
 * the file again.
 */
final class SchemaMigrator {
    /**
     * The files in order: version 1 is the first one. Keyspaces record the versions applied, so a
     * file never changes.
     */
    static final List<String> FILES =
            List.of("V001__tables.cql", "V002__index_manifest.cql", "V003__deleted_account.cql");

    /**
     * Further files in order, which only add what processes without them ignore. They are recorded
     * from {@link #FIRST_ADDITION} on: a process refuses to start if the version after its own
     * {@link #FILES} is recorded, so these do not keep it from starting.
     */
    static final List<String> ADDITIONS =
            List.of(
                    "V004__account_names.cql",
                    "V005__credential.cql",
                    "V006__grants.cql",
                    "V007__login_history.cql",
                    "V008__shared_with.cql",
                    "V009__home.cql",
                    "V010__small_message.cql",
                    "V011__retention.cql",
                    "V012__sort_keys.cql",
                    "V013__parcel.cql",
                    "V014__uidl.cql",
                    "V015__log_position.cql",
                    "V016__expiry.cql",
                    "V017__registry.cql",
                    "V018__event_position.cql",
                    "V019__thread_link.cql",
                    "V020__slim_meta.cql");

    /**
     * Recorded while some mail may be in a bucket only. It has no file, but follows {@link #FILES},
     * so versions without buckets refuse to start.
     */
    static final int NEEDS_BUCKET = 4;

    /** Recorded once the keyspace has a standby, or is one. Version 0.3 then refuses to start. */
    static final int IS_SITE = 5;

    /** Recorded while some metas may be slim. Version 0.4 then refuses to start. */
    static final int HAS_SLIM_METAS = 6;

    /**
     * Recorded once an account has been under legal hold. The two rows before it then stay, too.
     */
    static final int HAS_HOLDS = 7;

    /** The mark of 0.7. Each later release has the next number. */
    private static final int FIRST_MARK = 8;

    private static final int FIRST_ADDITION = 1_001;

    /** Recorded once small messages may be beside their metas. */
    static final int JOINS_SMALL_MESSAGES = 2_001;

    /** Recorded, after the mark of 0.7, once chunks may have decoded base64. */
    static final int DECODES_BASE64 = 2_002;

    /** Recorded while a backup is restored into the keyspace, with its id as the runner. */
    static final int RESTORING = 3_001;

    private static final String KEYSPACE =
            "SELECT keyspace_name FROM system_schema.keyspaces WHERE keyspace_name = ?";

    /** How long to wait for schema agreement, and for another process that applies a file. */
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private static final Duration POLL = Duration.ofMillis(200);

    private static final Logger log = LoggerFactory.getLogger(SchemaMigrator.class);

    private final CqlSession session;
    private final CassandraConfig config;
    private final Keyspace keyspace;
    private final SchemaVersionTable versions;
    private final SchemaAgreement agreement;
    private final UUID runner = UUID.randomUUID();

    SchemaMigrator(CqlSession session, CassandraConfig config) {
        this.session = session;
        this.config = config;
        this.keyspace = new Keyspace(config.keyspace());
        this.versions = new SchemaVersionTable(session, keyspace);
        this.agreement = new SchemaAgreement(session);
    }

    /**
     * Creates or upgrades the keyspace. The nodes need to agree on the schema only if it changes:
     * those of different major versions never do.
     *
     * @param restored the backup that is to be restored into the keyspace; all other processes
     *     refuse the keyspace from now on
     */
    void migrate(Optional<UUID> restored) {
        if (!isCreated()) {
            createKeyspace();
            createVersions();
            awaitAgreement();
        }
        if (restored.isPresent()) {
            var _ = versions.begin(RESTORING, restored.get());
        }
        if (!versions.find(RESTORING).map(SchemaVersionTable.Work::runner).equals(restored)) {
            throw new UnusableStoreException(
                    "A backup is being restored into Cassandra keyspace %s: wait for culver restore, or run it again"
                            .formatted(config.keyspace()));
        }
        if (versions.find(markOf(Release.latest()) + 1).isPresent()) {
            throw new UnusableStoreException(
                    "Cassandra keyspace %s was upgraded by a newer version of Culver: run that version"
                            .formatted(config.keyspace()));
        }
        applyAll(FILES, 1);
        applyAll(ADDITIONS, FIRST_ADDITION);
    }

    /** Sets the {@code gc_grace_seconds} of tables, and waits until all nodes know them. */
    void setGraceSeconds(Map<String, Integer> tables) {
        tables.forEach((table, seconds) -> {
            run(
                    "ALTER TABLE %s.%s WITH gc_grace_seconds = %s"
                            .formatted(config.keyspace(), table, seconds));
            awaitAgreement();
        });
    }

    /** Whether this version of Culver knows a recorded version. */
    static boolean isKnown(int version) {
        return (version >= 1 && version <= markOf(Release.latest()))
                || (version >= FIRST_ADDITION && version < FIRST_ADDITION + ADDITIONS.size())
                || version == JOINS_SMALL_MESSAGES
                || version == DECODES_BASE64
                || version == RESTORING;
    }

    /** The row that is recorded once the formats of a release from 0.7 on may be written. */
    static int markOf(Release release) {
        return FIRST_MARK + markedReleases().toList().indexOf(release);
    }

    /** The releases that have such a row, oldest first. */
    static Stream<Release> markedReleases() {
        return Stream.of(Release.values()).filter(Release.V0_6::isBefore);
    }

    private void applyAll(List<String> files, int firstVersion) {
        int version = firstVersion;
        for (String file : files) {
            upgradeTo(version++, file);
        }
    }

    /** Whether the first file is recorded. All nodes knew the table of versions before that. */
    private boolean isCreated() {
        try {
            return versions.find(1).isPresent();
        } catch (InvalidQueryException _) {
            return false; // there is no such keyspace or table
        }
    }

    private void createKeyspace() {
        if (!hasKeyspace()) {
            int replicas = config.replicasAmong(session.getMetadata().getNodes().values());
            log.atInfo()
                    .addKeyValue("keyspace", config.keyspace())
                    .addKeyValue("replicas", replicas)
                    .log("Creating the keyspace");
            run(
                    """
                    CREATE KEYSPACE IF NOT EXISTS %s
                    WITH replication = {'class': 'NetworkTopologyStrategy', '%s': %s}
                    """
                            .formatted(config.keyspace(), config.localDatacenter(), replicas));
        }
        awaitAgreement(); // the next statement may go to another node
    }

    /**
     * Retries, as a node lists a keyspace that another process creates before the keyspace can be
     * used.
     */
    private void createVersions() {
        long since = System.nanoTime();
        while (true) {
            try {
                agreement.changedBy(versions.create());
                return;
            } catch (InvalidQueryException unknown) {
                if (System.nanoTime() - since > PATIENCE.toNanos()) {
                    throw unknown;
                }
                LockSupport.parkNanos(POLL.toNanos());
            }
        }
    }

    /**
     * An existing keyspace must not be created again: that needs a right which Culver may not have.
     */
    private boolean hasKeyspace() {
        return Answers.execute(session, KEYSPACE, config.keyspace()).one() != null;
    }

    private void upgradeTo(int version, String file) {
        if (versions.find(version).isEmpty() && versions.begin(version, runner)) {
            if (version == 1) {
                markAsNew();
            }
            apply(version, file);
            return;
        }
        UUID awaited = runner;
        long since = System.nanoTime();
        while (true) {
            Optional<SchemaVersionTable.Work> work = versions.find(version);
            if (work.isPresent() && work.get().isDone()) {
                return;
            }
            UUID other = work.map(SchemaVersionTable.Work::runner).orElse(awaited);
            if (!other.equals(awaited)) {
                awaited = other;
                since = System.nanoTime();
            } else if (System.nanoTime() - since > PATIENCE.toNanos()
                    && versions.takeOver(version, other, runner)) {
                apply(version, file);
                return;
            }
            LockSupport.parkNanos(POLL.toNanos());
        }
    }

    /** A new keyspace begins finalized. One for a restore gets the mark of its backup instead. */
    private void markAsNew() {
        if (versions.find(RESTORING).isEmpty()) {
            markedReleases()
                    .forEach(it -> {
                        var _ = versions.begin(markOf(it), runner);
                    });
        }
    }

    private void apply(int version, String file) {
        log.atInfo().addKeyValue("file", file).log("Applying schema file");
        var compaction = new MailCompaction(session, config.keyspace());
        statements(file).map(compaction::addTo).map(keyspace::qualify).forEach(this::run);
        awaitAgreement();
        versions.finish(version, runner);
    }

    /** Waits until all nodes have the schema, which can take a while in a new or busy cluster. */
    private void awaitAgreement() {
        long since = System.nanoTime();
        while (!agreement.isReached() || !session.checkSchemaAgreement()) {
            if (System.nanoTime() - since > PATIENCE.toNanos()) {
                throw new UnusableStoreException(
                        "Cassandra nodes do not agree on the schema of keyspace %s: see nodetool describecluster, then start again"
                                .formatted(config.keyspace()));
            }
            LockSupport.parkNanos(POLL.toNanos());
        }
    }

    private void run(String cql) {
        agreement.changedBy(
                Answers.execute(
                        session,
                        SimpleStatement.newInstance(cql).setTimeout(SchemaVersionTable.TIMEOUT)));
    }

    private static Stream<String> statements(String file) {
        return Stream.of(read(file).replaceAll("--[^\n]*", "").split(";", -1))
                .map(String::strip)
                .filter(statement -> !statement.isEmpty());
    }

    private static String read(String file) {
        try (InputStream in = SchemaMigrator.class.getResourceAsStream("/schema/" + file)) {
            if (in == null) {
                throw new IllegalStateException("schema file is missing: " + file);
            }
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
