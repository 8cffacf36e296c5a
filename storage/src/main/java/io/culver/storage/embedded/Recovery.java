package io.culver.storage.embedded;

import io.culver.file.DurableFiles;
import io.culver.file.FileOwner;
import io.culver.file.PrivateFiles;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.storage.LostChanges;
import io.culver.storage.UnusableStoreException;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens an embedded store, unless it lacks changes whose loss nobody has accepted. The file {@code
 * RESYNC} exists from the moment at which their loss is accepted until no UID can be given again.
 */
public final class Recovery implements LostChanges {
    private static final Logger log = LoggerFactory.getLogger(Recovery.class);

    /** The file that a backup has until its first start. */
    static final String BACKUP = "BACKUP";

    private final Path directory;
    private final Path accepted;
    private final Path backup;

    public Recovery(Path directory) {
        this.directory = directory;
        this.accepted = directory.resolve("RESYNC");
        this.backup = directory.resolve(BACKUP);
    }

    /** Locks the directory, repairs what a crash has left, and opens the database. */
    public Database open(EmbeddedConfig config) {
        try {
            DataDirectory.prepare(directory);
            requireWholeBackup();
            LastSync synced =
                    LastSync.lock(directory).orElseThrow(() -> DataDirectory.inUse(directory));
            try {
                prepare(synced);
                return Database.open(config, synced);
            } catch (IOException | RuntimeException e) {
                synced.close();
                throw e;
            }
        } catch (IOException e) {
            throw DataDirectory.unusable(directory, e);
        }
    }

    /** RocksDB would take a cut manifest for a power cut's, and delete the tables that it lacks. */
    private void requireWholeBackup() throws IOException {
        var check = new BackupCheck(directory);
        if (!isBackup() || check.hasRun() || inspect().loss().isPresent()) {
            return;
        }
        try {
            check.requireRecords();
        } catch (MailException damage) {
            damage.rethrowUnless(MailError.CORRUPTION);
            throw new UnusableStoreException(
                    "the backup is damaged: "
                            + damage.getMessage()
                            + "; put a sound copy of the file back, or restore another backup",
                    damage);
        }
    }

    private Inspection inspect() throws IOException {
        return Inspection.of(DataDirectory.database(directory), LastSync.readFrom(directory));
    }

    /** The damage that keeps the store from opening until its loss is accepted, in words. */
    public Optional<String> undecided() throws IOException {
        return inspect().loss().filter(Inspection.Loss::needsDecision).map(Recovery::consequence);
    }

    private static String consequence(Inspection.Loss loss) {
        return loss.damage()
                + "; without it, all later mail and changes of all accounts are lost, although they"
                + " were acknowledged, and mail programs load all mail anew";
    }

    /** Accepts the loss, so that the next start succeeds. */
    public void accept() throws IOException {
        if (Files.notExists(accepted)) {
            FileOwner.write(directory, () -> PrivateFiles.write(accepted, ""));
        }
    }

    /**
     * Makes the files such that RocksDB finds what is sound, and nothing else.
     *
     * @throws UnusableStoreException if the operator must decide first
     */
    void prepare(LastSync synced) throws IOException {
        Inspection found = Inspection.of(DataDirectory.database(directory), synced.number());
        if (isBackup()) {
            new Relatives(directory).noteEndOfBackup(found.kept());
        }
        if (found.loss().isEmpty()) {
            found.torn().forEach(Recovery::warnOfTornEnd);
            return;
        }
        Inspection.Loss loss = found.loss().get();
        if (loss.needsDecision() && Files.notExists(accepted)) {
            throw new UnusableStoreException(
                    "the store is damaged: "
                            + consequence(loss)
                            + ": put a sound copy of the file back, restore a backup, or run"
                            + " 'culver recover --accept-loss' with the same --data");
        }
        accept();
        log.atError()
                .addKeyValue("damage", loss.damage())
                .log(
                        "Store has lost its latest mail and changes; mail programs load all mail anew");
        cut(loss.dropped());
        synced.reset();
    }

    private static void warnOfTornEnd(RecordFile file) {
        log.atWarn()
                .addKeyValue("file", file.path())
                .addKeyValue("octets", file.size() - file.readable())
                .log("Incomplete end of a file is dropped; a power cut leaves one, unacknowledged");
    }

    /**
     * Keeps copies, as they have the text of the lost mail. Begins with the newest log, so that an
     * interruption leaves no gap between logs.
     */
    private void cut(List<RecordFile> logs) throws IOException {
        for (RecordFile file : logs.reversed()) {
            Path copy =
                    PrivateFiles.createDirectories(directory.resolve("damaged"))
                            .resolve(file.path().getFileName() + "." + file.size());
            DurableFiles.sync(Files.copy(file.path(), copy, StandardCopyOption.REPLACE_EXISTING));
            DurableFiles.syncName(copy);
            try (FileChannel channel = FileChannel.open(file.path(), StandardOpenOption.WRITE)) {
                channel.truncate(file.equals(logs.getFirst()) ? file.readable() : 0).force(true);
            }
        }
    }

    @Override
    public boolean exist() {
        return Files.exists(accepted) || isBackup();
    }

    @Override
    public boolean isBackup() {
        return Files.exists(backup);
    }

    /** Without the number of the device, which can change at each boot. */
    @Override
    public Optional<String> place() {
        try {
            Path files = DataDirectory.database(directory).toRealPath();
            return Optional.of(files + " " + Files.getAttribute(files, "unix:ino"));
        } catch (IOException | UnsupportedOperationException _) {
            return Optional.of(directory.toAbsolutePath().toString());
        }
    }

    @Override
    public void forget() {
        try {
            Files.deleteIfExists(accepted);
            Files.deleteIfExists(backup);
            DurableFiles.syncName(accepted);
        } catch (IOException e) {
            throw DataDirectory.unusable(directory, e);
        }
    }
}
