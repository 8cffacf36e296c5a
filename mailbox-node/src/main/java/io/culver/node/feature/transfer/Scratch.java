package io.culver.node.feature.transfer;

import io.culver.file.FailedWrites;
import io.culver.file.PrivateFiles;
import io.culver.file.TemporaryFile;
import io.culver.file.Volume;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.node.frame.api.Surroundings;
import java.io.IOException;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The directory on the node's disk for the copies of uploads that are being imported. */
record Scratch(Surroundings node) {
    private static final Logger log = LoggerFactory.getLogger(Scratch.class);

    /** Stays free for the embedded store and the search indexes, which may be on the same disk. */
    private static final long RESERVED_OCTETS = 512L << 20;

    TemporaryFile open(boolean isEncrypted) throws IOException {
        return TemporaryFile.in(PrivateFiles.createDirectories(directory()), isEncrypted);
    }

    private Path directory() {
        return node.data().resolve("scratch");
    }

    /** Fails with {@code LIMIT}. */
    void requireRoom(long octets) {
        Volume volume = Volume.of(directory());
        if (volume.free() - octets < Math.max(RESERVED_OCTETS, volume.reserve())) {
            throw new MailException(
                    MailError.LIMIT, "the disk of the mailbox node has no room for this");
        }
    }

    static MailException failure(IOException e) {
        log.atWarn().setCause(e).log("Files of an import or export could not be used; it fails");
        return FailedWrites.refusalOfAny("the mailbox node", e);
    }

    /** Deletes what a process that died has left. */
    void clear() {
        try {
            PrivateFiles.deleteDirectory(directory());
        } catch (IOException e) {
            log.atWarn().setCause(e).log("Files of an import or export stay until the next start");
        }
    }
}
