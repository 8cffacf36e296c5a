package io.culver.storage.embedded;

import io.culver.storage.UnusableStoreException;
import io.culver.storage.embedded.RecordFile.Rest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/**
 * What the files of a closed database lack. RocksDB opens a database up to the first record that it
 * cannot read, reports nothing, and deletes the rest; so they are read before it opens them.
 *
 * <p>RocksDB numbers all changes. The tables have them up to some number, and the logs must have
 * the rest, at least up to the {@link LastSync}.
 *
 * @param torn files whose last record was never written whole, and so never acknowledged
 * @param loss changes that are missing although they may have been acknowledged
 * @param kept RocksDB's number of the last change that is not lost
 */
record Inspection(List<RecordFile> torn, Optional<Loss> loss, long kept) {
    /**
     * Missing changes.
     *
     * @param damage names the file, and what is wrong with it
     * @param needsDecision whether opening the database would destroy what could still be saved
     * @param dropped the log with the damage, and all later ones
     */
    record Loss(String damage, boolean needsDecision, List<RecordFile> dropped) {}

    /**
     * Reads the files, and changes none.
     *
     * @param synced the number of a change that the database must have
     * @throws UnusableStoreException if it is not known which files belong to the database
     */
    static Inspection of(Path files, long synced) throws IOException {
        List<WriteAheadLog> logs = WriteAheadLog.readAll(files);
        if (Files.notExists(files.resolve("CURRENT"))) {
            if (synced > 0 || !logs.isEmpty() || !DataDirectory.tables(files).isEmpty()) {
                throw beyondRepair(files.resolve("CURRENT") + " is missing");
            }
            return new Inspection(List.of(), Optional.empty(), 0);
        }
        RecordFile manifest = manifest(files);
        long inTables = lastInTables(files);
        long firstInLogs =
                logs.stream()
                        .filter(WriteAheadLog::hasRecords)
                        .mapToLong(WriteAheadLog::first)
                        .findFirst()
                        .orElse(0);
        boolean isWhole = logs.stream().allMatch(it -> it.file().rest() == Rest.NOTHING);
        if (isWhole && firstInLogs > inTables + 1 && firstInLogs <= synced) {
            throw beyondRepair(
                    "the end of %s, or the write-ahead log before %s, is missing"
                            .formatted(manifest.path(), logs.getFirst().file().path()));
        }
        Inspection found = ofLogs(logs, inTables);
        List<RecordFile> torn = new ArrayList<>(found.torn);
        if (manifest.rest() == Rest.TORN_END) {
            torn.add(manifest);
        }
        Optional<Loss> loss =
                found.loss.isEmpty() && found.kept < synced
                        ? Optional.of(missingEnd(files, manifest, logs))
                        : found.loss;
        return new Inspection(torn, loss, found.kept);
    }

    /** The manifest lists the tables. RocksDB deletes those that it does not find there. */
    private static RecordFile manifest(Path files) throws IOException {
        Path current = files.resolve("CURRENT");
        String name = DataDirectory.text(current);
        if (!name.matches("MANIFEST-[0-9]+\n") || Files.notExists(files.resolve(name.strip()))) {
            throw beyondRepair(current + " is damaged, or the MANIFEST that it names is missing");
        }
        RecordFile manifest = RecordFile.read(files.resolve(name.strip()), _ -> true);
        return switch (manifest.rest()) {
            case NOTHING, TORN_END -> manifest;
            case DAMAGED_END, DAMAGE_AND_RECORDS -> throw beyondRepair(damaged(manifest));
        };
    }

    /** Opens the database for reading, with its logs sought where there are none. */
    private static long lastInTables(Path files) {
        Path directory = files.toAbsolutePath().resolveSibling("");
        RocksDB.loadLibrary();
        try (var options = new Options()) {
            options.setWalDir(directory.toString()).setMaxOpenFiles(1);
            try (RocksDB tables = RocksDB.openReadOnly(options, files.toString())) {
                return tables.getLatestSequenceNumber();
            }
        } catch (RocksDBException e) {
            throw RocksFailures.ofOpening(directory, e);
        }
    }

    private static Inspection ofLogs(List<WriteAheadLog> logs, long inTables) {
        List<RecordFile> torn = new ArrayList<>();
        long kept = inTables;
        for (int i = 0; i < logs.size(); i++) {
            RecordFile file = logs.get(i).file();
            kept = Math.max(kept, logs.get(i).last());
            Optional<WriteAheadLog> next =
                    logs.stream().skip(i + 1L).filter(WriteAheadLog::hasRecords).findFirst();
            boolean isContinued = next.isPresent() && next.get().first() <= kept + 1;
            if (isContinued || (next.isEmpty() && file.rest() == Rest.NOTHING)) {
                continue;
            }
            boolean hasMore = file.rest() == Rest.DAMAGE_AND_RECORDS || next.isPresent();
            if (hasMore || file.rest() == Rest.DAMAGED_END) {
                List<RecordFile> dropped = logs.stream().skip(i).map(WriteAheadLog::file).toList();
                String behind = hasMore ? ", with readable changes behind" : ", its last record";
                var loss = new Loss(damaged(file) + behind, hasMore, dropped);
                return new Inspection(torn, Optional.of(loss), kept);
            }
            torn.add(file);
        }
        return new Inspection(torn, Optional.empty(), kept);
    }

    private static Loss missingEnd(Path files, RecordFile manifest, List<WriteAheadLog> logs) {
        if (logs.isEmpty()) {
            return new Loss(
                    "the write-ahead log (a file NUMBER.log) is missing in " + files,
                    true,
                    List.of());
        }
        RecordFile last = logs.getLast().file();
        if (last.size() > 0) {
            return new Loss("the end of " + last.path() + " is missing", false, List.of(last));
        }
        return new Loss(
                "%s is empty, or the end of %s is missing".formatted(last.path(), manifest.path()),
                true,
                List.of());
    }

    private static String damaged(RecordFile file) {
        return "%s is damaged after octet %s of %s"
                .formatted(file.path(), file.readable(), file.size());
    }

    static UnusableStoreException beyondRepair(String damage) {
        return new UnusableStoreException(
                "the store is damaged: "
                        + damage
                        + "; mail of any account could be missing, so it is not opened: keep a"
                        + " copy of it, check the disk, and restore a backup");
    }
}
