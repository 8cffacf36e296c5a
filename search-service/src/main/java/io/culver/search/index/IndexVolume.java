package io.culver.search.index;

import io.culver.model.AccountId;
import io.culver.model.DataSize;
import io.culver.search.limits.SearchLimits;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps space free on the disk of the indexes, by evicting those that were used longest ago.
 * Thread-safe.
 *
 * <p>The <i>room</i> is what indexes could take: their size and the free space. A share of it stays
 * free, not a share of the disk, so that other files on the disk do not evict every index.
 */
final class IndexVolume {
    private static final Logger log = LoggerFactory.getLogger(IndexVolume.class);

    private final Path root;
    private final Predicate<AccountId> isOpen;
    private final Predicate<AccountId> evict;
    private final LongAdder evicted = new LongAdder();

    /** With more free octets than this, the indexes need not be listed. */
    private volatile long reserve = Long.MAX_VALUE;

    /**
     * @param evict deletes an account's index; false if it is in use
     */
    IndexVolume(Path root, Predicate<AccountId> isOpen, Predicate<AccountId> evict) {
        this.root = root;
        this.isOpen = isOpen;
        this.evict = evict;
    }

    private record Stored(AccountId account, boolean isOpen, Instant lastUsed, long octets) {}

    long evicted() {
        return evicted.sum();
    }

    /** Evicts indexes if the disk would be nearly full after these octets are written. */
    void makeRoom(DataSize wanted) throws IOException {
        if (isShort(wanted)) {
            synchronized (this) {
                if (isShort(wanted)) {
                    evictOldest(wanted.octets());
                }
            }
        }
    }

    private boolean isShort(DataSize wanted) {
        File disk = root.toFile();
        long free = disk.getUsableSpace();
        // The room is at least the free space, which grows when other files are deleted.
        reserve =
                Math.clamp(
                        reserve, reserveOf(free), reserveOf(Math.max(free, disk.getTotalSpace())));
        return free - wanted.octets() <= reserve;
    }

    private static long reserveOf(long room) {
        return room / 100 * SearchLimits.DISK_RESERVE_PERCENT;
    }

    private void evictOldest(long wanted) throws IOException {
        List<Stored> indexes = stored();
        long free = root.toFile().getUsableSpace();
        long room = free + indexes.stream().mapToLong(Stored::octets).sum();
        reserve = reserveOf(room);
        if (free - wanted > reserve || wanted > room) {
            return;
        }
        long goal = wanted + room / 100 * SearchLimits.DISK_FREED_PERCENT;
        int count = 0;
        for (Stored index : indexes) {
            if (free < goal && evict.test(index.account)) {
                free += index.octets;
                count++;
            }
        }
        evicted.add(count);
        if (count > 0) {
            log.atInfo()
                    .addKeyValue("indexes", count)
                    .log("Search indexes evicted, as the disk is nearly full");
        }
    }

    /** In the order of eviction. An index records its last use only when it is closed. */
    private List<Stored> stored() throws IOException {
        List<Stored> stored = new ArrayList<>();
        for (AccountId account : IndexDirectory.accounts(root)) {
            // Unlike Files, File does not fail for the files that merges delete meanwhile.
            File directory = root.resolve(account.toString()).toFile();
            File[] files = directory.listFiles();
            long octets = 0;
            for (File file : files == null ? new File[0] : files) {
                octets += file.length();
            }
            Instant lastUsed = Instant.ofEpochMilli(directory.lastModified());
            if (octets > 0) {
                stored.add(new Stored(account, isOpen.test(account), lastUsed, octets));
            }
        }
        stored.sort(Comparator.comparing(Stored::isOpen).thenComparing(Stored::lastUsed));
        return stored;
    }
}
