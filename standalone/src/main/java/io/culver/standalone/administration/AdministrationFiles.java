package io.culver.standalone.administration;

import io.culver.file.PrivateFiles;
import io.culver.model.MailError;
import io.culver.model.MailException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.Optional;

/**
 * The files in the data directory by which commands find the running service: its port, and the
 * token that authenticates them.
 */
public record AdministrationFiles(Path data) {
    public Path token() {
        return data.resolve("administration.token");
    }

    private Path portFile() {
        return data.resolve("administration.port");
    }

    /** Has the path and the file key of the directory in which the service wrote these files. */
    private Path originFile() {
        return data.resolve("administration.origin");
    }

    /** Has the path of the service's file of master keys, or nothing. */
    private Path keysPathFile() {
        return data.resolve("administration.keys-path");
    }

    /** The path is empty if the service has no master keys. */
    public void writeKeysPath(String file) throws IOException {
        PrivateFiles.write(
                keysPathFile(), file.isEmpty() ? "" : Path.of(file).toAbsolutePath().toString());
    }

    /** The path of the service's file of master keys, if this is that file under any name. */
    public Optional<Path> keysFileSameAs(Path file) {
        try {
            Path own = Path.of(Files.readString(keysPathFile()));
            return own.isAbsolute() && Files.isSameFile(own, file)
                    ? Optional.of(own)
                    : Optional.empty();
        } catch (IOException _) {
            return Optional.empty(); // the service is elsewhere, or the command fails without it
        }
    }

    public void writePort(int port) throws IOException {
        PrivateFiles.write(originFile(), data.toRealPath() + "\n" + fileKey() + "\n");
        PrivateFiles.write(portFile(), port + "\n");
    }

    /** Fails with {@code UNAVAILABLE} in a copy, whose port and token are those of its original. */
    public int readPort() throws IOException {
        int port = Integer.parseInt(Files.readString(portFile()).strip());
        // The directory of a tunnel has only the port and the token.
        if (Files.exists(originFile())) {
            requireOriginal(Files.readAllLines(originFile()));
        }
        return port;
    }

    /** A directory keeps its file key if it is renamed, or mounted at another path. */
    private void requireOriginal(List<String> origin) throws IOException {
        if (origin.size() == 2
                && !origin.getFirst().equals(data.toRealPath().toString())
                && !origin.getLast().equals(fileKey())) {
            throw new MailException(
                    MailError.UNAVAILABLE,
                    "no running Culver has the data directory %s, which is a copy of %s: start one (./culver serve), or name the original with --data"
                            .formatted(data.toAbsolutePath(), origin.getFirst()));
        }
    }

    private String fileKey() throws IOException {
        return String.valueOf(Files.readAttributes(data, BasicFileAttributes.class).fileKey());
    }

    public void delete() throws IOException {
        Files.deleteIfExists(portFile());
        Files.deleteIfExists(token());
        Files.deleteIfExists(originFile());
        Files.deleteIfExists(keysPathFile());
    }
}
