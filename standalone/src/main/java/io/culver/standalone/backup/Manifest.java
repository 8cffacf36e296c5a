package io.culver.standalone.backup;

import io.culver.model.AccountId;
import io.culver.node.feature.backup.DeletionsMeanwhile;
import io.culver.storage.cassandra.ClusterSurvey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * The file {@code backup.json}, which only a whole backup has.
 *
 * @param copies by the address of their node
 * @param deleted the accounts that were deleted while the snapshots were taken
 * @param undeleted the records of deleted accounts that were removed in that time
 */
record Manifest(
        int format,
        Plan plan,
        Map<String, Copy> copies,
        List<UUID> deleted,
        List<StoredDeletion> undeleted) {
    /** The format of a backup that has its own files, which 0.3 can read. */
    private static final int FORMAT = 1;

    private static final int SHARED_FORMAT = 2;
    private static final String FILE = "backup.json";

    /**
     * The files of one node.
     *
     * @param sha256 of their list
     * @param octets of all of them
     */
    record Copy(String sha256, long octets) {}

    static Manifest of(Plan plan, Map<String, Copy> copies, DeletionsMeanwhile deletions) {
        return new Manifest(
                FORMAT,
                plan,
                copies,
                deletions.begun().stream().map(AccountId::value).toList(),
                StoredDeletion.of(deletions.ended()));
    }

    /** The same, of a backup in {@link SharedStorage}. */
    Manifest shared() {
        return new Manifest(SHARED_FORMAT, plan, copies, deleted, undeleted);
    }

    DeletionsMeanwhile deletions() {
        return new DeletionsMeanwhile(
                deleted.stream().map(AccountId::new).collect(Collectors.toSet()),
                undeleted.stream().map(StoredDeletion::deletion).toList());
    }

    long octets() {
        return copies.values().stream().mapToLong(Copy::octets).sum();
    }

    static boolean isIn(Path backup) {
        // A storage that fails must not make a finished backup look like one that can be deleted.
        return !Files.isRegularFile(backup) && !Files.notExists(backup.resolve(FILE));
    }

    static void deleteFrom(Path backup) throws IOException {
        Files.deleteIfExists(backup.resolve(FILE));
    }

    void writeTo(Path backup) throws IOException {
        JsonFiles.write(backup.resolve(FILE), this);
    }

    /** Fails unless the backup was finished, by this version or an earlier one. */
    static Manifest of(Path backup) throws IOException {
        if (!isIn(backup)) {
            throw new BackupException(
                    "%s is no finished backup: it has neither a store of one process nor a cluster's %s",
                    backup, FILE);
        }
        Path file = backup.resolve(FILE);
        if (JsonFiles.tree(file).path("format").asInt(0) > SHARED_FORMAT) {
            throw newer(backup);
        }
        Manifest manifest = JsonFiles.read(file, Manifest.class);
        if (!manifest.plan().schema().stream().allMatch(ClusterSurvey::isKnown)) {
            throw newer(backup);
        }
        return manifest;
    }

    private static BackupException newer(Path backup) {
        return new BackupException(
                "%s is a backup of a newer version of Culver: use that version", backup);
    }

    /**
     * Fails unless the backup is of the cluster with this name, or of the one that the operator
     * expects.
     */
    void requireCluster(String name, Optional<String> expected) {
        if (!plan.cluster().equals(expected.orElse(name))) {
            throw new BackupException(
                    "the backup is of Cassandra cluster '%s', not of '%s': if that is intended, give --from-cluster '%s'",
                    plan.cluster(), expected.orElse(name), plan.cluster());
        }
    }
}
