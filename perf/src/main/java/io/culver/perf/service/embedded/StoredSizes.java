package io.culver.perf.service.embedded;

import io.culver.perf.report.Quantity;
import io.culver.perf.report.Report;
import io.culver.perf.report.Samples;
import io.culver.perf.report.Unit;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.DBOptions;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;

/**
 * Measures how many octets an embedded store holds for each message, before RocksDB's compression.
 */
public final class StoredSizes {
    /** The column family with one row for each message. */
    private static final String METAS = "meta";

    private StoredSizes() {}

    private record Size(long rows, long octets) {}

    public static void measure(String directory, Report report) throws RocksDBException {
        Map<String, Size> sizes = sizes(directory);
        long messages = sizes.getOrDefault(METAS, new Size(0, 0)).rows;
        report.remark("Messages", String.valueOf(messages));
        sizes.forEach((family, size) ->
                report.add(
                        Report.OURS,
                        Quantity.of("Stored for each message: " + family, Unit.OCTETS),
                        Samples.of((double) size.octets / Math.max(1, messages))));
    }

    /** The size of each column family. */
    private static Map<String, Size> sizes(String directory) throws RocksDBException {
        Map<String, Size> sizes = new LinkedHashMap<>();
        List<ColumnFamilyHandle> handles = new ArrayList<>();
        try (var options = new Options();
                var databaseOptions = new DBOptions()) {
            List<ColumnFamilyDescriptor> families =
                    RocksDB.listColumnFamilies(options, directory).stream()
                            .map(ColumnFamilyDescriptor::new)
                            .toList();
            try (RocksDB rocks =
                    RocksDB.openReadOnly(databaseOptions, directory, families, handles)) {
                for (ColumnFamilyHandle handle : handles) {
                    sizes.put(
                            new String(handle.getName(), StandardCharsets.UTF_8),
                            size(rocks, handle));
                }
            }
        }
        return sizes;
    }

    private static Size size(RocksDB rocks, ColumnFamilyHandle handle) throws RocksDBException {
        long rows = 0;
        long octets = 0;
        try (RocksIterator row = rocks.newIterator(handle)) {
            for (row.seekToFirst(); row.isValid(); row.next()) {
                rows++;
                octets += row.key().length + row.value().length;
            }
            row.status();
        }
        return new Size(rows, octets);
    }
}
