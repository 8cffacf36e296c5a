package io.culver.storage.embedded;

import io.culver.model.Cause;
import io.culver.model.MailException;
import io.culver.runtime.TokenBucket;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Refuses new mail while the disk still has room for the changes that delete mail. Refusals are
 * {@link Cause#DISK_FULL}. Thread-safe.
 */
public final class AdmittedMail {
    private static final Logger log = LoggerFactory.getLogger(AdmittedMail.class);

    private static final Duration BETWEEN_ERRORS = Duration.ofMinutes(10);

    private final DiskRoom room;
    private final DiskCleaner cleaner;
    private final RocksGuard guard;
    private final TokenBucket errors = TokenBucket.oncePer(BETWEEN_ERRORS, System::nanoTime);
    private volatile long refusedOctets;

    AdmittedMail(DiskRoom room, DiskCleaner cleaner, RocksGuard guard) {
        this.room = room;
        this.cleaner = cleaner;
        this.guard = guard;
    }

    /** Octets are written twice: to the write-ahead log, and from there to their file. */
    public boolean hasRoom(long octets) {
        return room.hasPlenty(2 * octets) || guard.readHere(() -> room.has(2 * octets));
    }

    public void requireRoom(long octets) {
        if (!hasRoom(octets)) {
            refusedOctets = octets;
            throw refusal();
        }
    }

    /** Whether there is no room for new mail, or still none for what was refused last. */
    boolean isFull() {
        boolean isFull = !hasRoom(refusedOctets);
        if (!isFull) {
            refusedOctets = 0;
        }
        return isFull;
    }

    /** Whether new mail is refused, or soon will be. */
    boolean isShort() {
        return guard.readHere(room::isShort);
    }

    /** Copies may take half of the reserve, as mail programs delete by copying to Trash. */
    public void requireRoomForCopies() {
        if (!room.hasPlenty(0) && guard.readHere(room::isExhausted)) {
            throw refusal();
        }
    }

    private MailException refusal() {
        cleaner.checkSoon();
        if (errors.tryTake(1)) {
            log.atError()
                    .addKeyValue("free", room.free())
                    .log(
                            "New mail is refused, as the disk is full; delete mail or enlarge the disk");
        }
        return Cause.DISK_FULL.because("new mail must wait until room is freed");
    }
}
