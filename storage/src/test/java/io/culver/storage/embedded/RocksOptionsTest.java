package io.culver.storage.embedded;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

class RocksOptionsTest {
    /** What Culver 0.7 writes. It cannot read a later one, so a rollback would fail. */
    private static final int FORMAT = 7;

    @Test
    void writesTablesInTheFormatOfTheLastRelease(@TempDir Path directory) throws Exception {
        Path files = Files.createDirectory(directory.resolve("rocksdb"));
        writeATableInEachFamily(EmbeddedConfig.in(directory), files);
        List<Integer> formats = new ArrayList<>();
        try (var tables = Files.newDirectoryStream(files, "*.sst")) {
            for (Path table : tables) {
                formats.add(formatOf(table));
            }
        }
        assertEquals(Collections.nCopies(ColumnFamily.values().length, FORMAT), formats);
    }

    private static void writeATableInEachFamily(EmbeddedConfig config, Path files)
            throws RocksDBException {
        List<ColumnFamilyHandle> handles = new ArrayList<>();
        try (var options = new RocksOptions(config);
                var rocks =
                        RocksDB.open(
                                options.database(),
                                files.toString(),
                                options.families(),
                                handles)) {
            for (ColumnFamilyHandle handle : handles) {
                rocks.put(handle, new byte[] {1}, new byte[] {2});
                rocks.compactRange(handle);
            }
            handles.forEach(ColumnFamilyHandle::close);
        }
    }

    /** A table ends with its format and a magic number of eight octets. */
    private static int formatOf(Path table) throws IOException {
        var octets = ByteBuffer.wrap(Files.readAllBytes(table)).order(ByteOrder.LITTLE_ENDIAN);
        return octets.getInt(octets.limit() - Long.BYTES - Integer.BYTES);
    }
}
