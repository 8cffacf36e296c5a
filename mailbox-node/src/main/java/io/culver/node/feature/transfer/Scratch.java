package io.culver.node.feature.transfer;

import io.culver.file.FailedWrites;
import io.culver.file.PrivateFiles;
import io.culver.file.Volume;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Surroundings;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import org.apache.commons.io.file.PathUtils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A directory on the node's disk for one import or export. Closing deletes it. */
record Scratch(Path directory) implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(Scratch.class);

    /** Stays free for the embedded store and the search indexes, which may be on the same disk. */
    private static final long RESERVED_OCTETS = 512L << 20;

    private static final int NAME_LENGTH = 100;

    static Scratch open(Call<TransferTopic> on) throws IOException {
        Path directory =
                root(on.topic().process())
                        .resolve(HexFormat.of().toHexDigits(on.topic().random().nextLong()));
        PrivateFiles.createDirectories(directory);
        return new Scratch(directory);
    }

    /** Deletes what a process that died has left. */
    static void clear(Surroundings node) {
        new Scratch(root(node)).close();
    }

    private static Path root(Surroundings node) {
        return node.data().resolve("scratch");
    }

    /** Fails with {@code LIMIT}. */
    void requireRoom(long octets) {
        Volume volume = Volume.of(directory);
        if (volume.free() - octets < Math.max(RESERVED_OCTETS, volume.reserve())) {
            throw new MailException(
                    MailError.LIMIT, "the disk of the mailbox node has no room for this");
        }
    }

    /** A place for an uploaded file. It keeps the end of the name, which can tell the format. */
    Path place(String name) {
        String end = name.substring(Math.max(0, name.length() - NAME_LENGTH));
        return directory.resolve(
                end.isEmpty() ? "upload" : end.replaceAll("^\\.|[^A-Za-z0-9 ._-]", "_"));
    }

    /** A text without the path of this directory. */
    String hide(String text) {
        return text.replace(directory + File.separator, "");
    }

    static MailException failure(IOException e) {
        log.atWarn().setCause(e).log("Files of an import or export could not be used; it fails");
        return FailedWrites.refusalOfAny("the mailbox node", e);
    }

    @Override
    public void close() {
        try {
            if (Files.exists(directory)) {
                PathUtils.deleteDirectory(directory);
            }
        } catch (IOException e) {
            log.atWarn().setCause(e).log("Files of an import or export stay until the next start");
        }
    }
}
