package io.culver.storage.embedded;

import io.culver.model.MailError;
import io.culver.model.MailException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/**
 * RocksDB as it is open at present. It is opened again after a failed write, so callers keep what
 * they get here only during one call of the {@link RocksGuard}.
 */
final class Rocks {
    /** The handles are in the order of {@link ColumnFamily}. */
    private record Opened(RocksOptions tuning, RocksDB db, List<ColumnFamilyHandle> handles) {}

    private static final List<ColumnFamily> FAMILIES = List.of(ColumnFamily.values());

    private final EmbeddedConfig config;
    private volatile @Nullable Opened opened;

    Rocks(EmbeddedConfig config) {
        this.config = config;
    }

    /**
     * Opens or creates the database, which must be closed.
     *
     * @param synced RocksDB's number of a change that is on the disk
     */
    void open(long synced) throws IOException, RocksDBException {
        FileSizes sizes = FileSizes.of(config);
        if (sizes.keepsLog()) { // later changes build on it
            WriteAheadLog.rewriteAfter(DataDirectory.database(config.directory()), synced);
        }
        open(sizes, false);
    }

    /** Opens it without changing any file. */
    void openForReading() throws RocksDBException {
        open(FileSizes.forReading(config), true);
    }

    private void open(FileSizes sizes, boolean isReadOnly) throws RocksDBException {
        String files = DataDirectory.database(config.directory()).toString();
        var tuning = new RocksOptions(config, sizes);
        List<ColumnFamilyHandle> handles = new ArrayList<>();
        try {
            RocksDB db =
                    isReadOnly
                            ? RocksDB.openReadOnly(
                                    tuning.database(), files, tuning.families(), handles)
                            : RocksDB.open(tuning.database(), files, tuning.families(), handles);
            opened = new Opened(tuning, db, List.copyOf(handles));
        } catch (RocksDBException e) {
            tuning.close();
            throw e;
        }
    }

    boolean isOpen() {
        return opened != null;
    }

    RocksDB db() {
        return opened().db;
    }

    ColumnFamilyHandle family(ColumnFamily family) {
        return families().get(FAMILIES.indexOf(family));
    }

    List<ColumnFamilyHandle> families() {
        return opened().handles;
    }

    FileSizes sizes() {
        return opened().tuning.sizes();
    }

    private Opened opened() {
        Opened present = opened;
        if (present == null) {
            throw new MailException(MailError.UNAVAILABLE, "The store cannot read");
        }
        return present;
    }

    /** Does nothing if it is closed. */
    void close() {
        Opened closing = opened;
        opened = null;
        if (closing != null) {
            closing.handles.forEach(ColumnFamilyHandle::close);
            closing.db.close();
            closing.tuning.close();
        }
    }
}
