package io.culver.storage.embedded;

import io.culver.runtime.TokenBucket;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileReader;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Names each file of an open database that is found damaged, once. Thread-safe. */
final class DamagedFiles {
    private static final Logger log = LoggerFactory.getLogger(DamagedFiles.class);

    private static final Pattern FILE = Pattern.compile("[0-9]+\\.(sst|blob)");

    /** The time between two searches, each of which reads all large messages. */
    private static final Duration SEARCH_PAUSE = Duration.ofDays(1);

    private final Path files;
    private final Supplier<List<String>> live;

    /** At most one entry for each file of the database. */
    private final Set<String> named = ConcurrentHashMap.newKeySet();

    private final TokenBucket searches = TokenBucket.oncePer(SEARCH_PAUSE, System::nanoTime);

    /**
     * Knows no damage yet.
     *
     * @param live returns the names of the finished files, each after a slash
     */
    DamagedFiles(Path files, Supplier<List<String>> live) {
        this.files = files;
        this.live = live;
    }

    /** Takes RocksDB's text for damage. It names tables, but no blob files: those are searched. */
    void found(String damage) {
        Matcher file = FILE.matcher(damage);
        if (file.find()) {
            report(file.group(), damage);
        } else if (searches.tryTake(1)) {
            Thread.ofPlatform().daemon().name("store-check").start(() -> search(damage));
        }
    }

    private void search(String damage) {
        boolean isAnyDamaged = false;
        for (String name : live.get()) {
            if (name.endsWith(".blob") && isDamaged(name.substring(1))) {
                report(name.substring(1), damage);
                isAnyDamaged = true;
            }
        }
        if (!isAnyDamaged) {
            report("", damage);
        }
    }

    /** Reads a whole table or blob file, and reports it if it is damaged. */
    boolean isSound(String name) {
        boolean isDamaged = isDamaged(name);
        if (isDamaged) {
            report(name, "found before a scrub");
        }
        return !isDamaged;
    }

    /** Reads a whole table or blob file. False also if it cannot be read. */
    static boolean isSound(Path file) {
        try {
            if (file.toString().endsWith(".blob")) {
                return BlobFile.isSound(file);
            }
            RocksDB.loadLibrary();
            try (var options = new Options();
                    var table = new SstFileReader(options)) {
                table.open(file.toString());
                table.verifyChecksum();
                return true;
            }
        } catch (IOException | RocksDBException _) {
            return false;
        }
    }

    /** A compaction may have replaced the file. */
    private boolean isDamaged(String name) {
        Path file = files.resolve(name);
        return !isSound(file) && !isOutOfReach(file) && live.get().contains("/" + name);
    }

    /** Whether it exists, but cannot be opened, such as for lack of file handles. */
    private static boolean isOutOfReach(Path file) {
        try (var _ = Files.newInputStream(file)) {
            return false;
        } catch (IOException _) {
            return Files.exists(file);
        }
    }

    private void report(String name, String damage) {
        if (named.add(name)) {
            log.atError()
                    .addKeyValue("file", files.resolve(name))
                    .addKeyValue("damage", damage)
                    .log(
                            "Store file is damaged and mail in it may be unreadable; verify all accounts");
        }
    }
}
