package io.culver.standalone.command;

import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.transfer.grpc.PackedAccount;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicReference;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.TypeConversionException;

/**
 * Lets {@code -} stand for standard input or output, as a command in a pod shares no disk with its
 * caller.
 */
public final class StandardStreams {
    static final Path DASH = Path.of("-");

    private static final AtomicReference<InputStream> taken = new AtomicReference<>();

    private StandardStreams() {}

    /** For an argument whose command knows {@link #DASH}. */
    static final class FileOrDash implements ITypeConverter<Path> {
        @Override
        public Path convert(String text) {
            return Path.of(text);
        }
    }

    /** For a file that is read by its path. */
    static final class Input implements ITypeConverter<Path> {
        @Override
        public Path convert(String text) throws IOException {
            return text.equals("-") ? onDisk(DASH) : Path.of(text);
        }
    }

    /**
     * For all other paths. A directory named {@code -} would keep mail where nobody looks for it.
     */
    public static Path withoutDash(String text) {
        if (text.equals("-")) {
            throw new TypeConversionException(
                    "this cannot be standard input or output; ./- names a path");
        }
        return Path.of(text);
    }

    static InputStream open(Path file) throws IOException {
        if (!file.equals(DASH)) {
            return Files.newInputStream(file);
        }
        if (System.in.equals(taken.getAndSet(System.in))) {
            throw new IllegalArgumentException("only one file can be standard input");
        }
        return System.in;
    }

    /**
     * A path that can be read more than once. What comes from a pipe is copied, until the command
     * ends.
     */
    static Path onDisk(Path file) throws IOException {
        boolean isPipe =
                Files.exists(file) && !Files.isRegularFile(file) && !Files.isDirectory(file);
        if (!file.equals(DASH) && !isPipe) {
            return file;
        }
        Path copy = temporary("input");
        try (InputStream in = open(file)) {
            if (Files.copy(in, copy) == 0) {
                throw new IllegalArgumentException(
                        file
                                + " is empty: kubectl exec and docker exec pass input on only with -i");
            }
        }
        return copy;
    }

    /** A new name in a directory that only its owner can enter. */
    private static Path temporary(String name) throws IOException {
        Path directory = Files.createTempDirectory("culver-");
        directory.toFile().deleteOnExit();
        Path file = directory.resolve(name);
        file.toFile().deleteOnExit();
        return file;
    }

    static boolean isOutput(Path file) {
        return file.equals(DASH) || file.equals(Path.of("/dev/stdout"));
    }

    /**
     * If the file is standard output, all lines of the command go to standard error from now on.
     */
    static void reserve(Path file, CommandSpec command) {
        if (isOutput(file)) {
            command.commandLine().setOut(command.commandLine().getErr());
        }
    }

    static void write(Path file, CommandSpec command, PackedAccount.Content content)
            throws IOException {
        if (!isOutput(file)) {
            PackedAccount.writeFile(file, content);
            return;
        }
        reserve(file, command);
        content.writeTo(new CheckedOutput());
    }

    /** Keeps a result with gaps from replacing an earlier one, which may have none. */
    static void requireNewForIncomplete(Path file) {
        if (!isOutput(file) && Files.exists(file)) {
            throw new MailException(
                    MailError.CORRUPTION,
                    file + " is not replaced, as the result is incomplete: name a new file");
        }
    }

    /** {@link System#out} alone hides a broken pipe and a full disk. */
    private static final class CheckedOutput extends OutputStream {
        @Override
        public void write(int octet) throws IOException {
            write(new byte[] {(byte) octet}, 0, 1);
        }

        @Override
        public void write(byte[] octets, int offset, int length) throws IOException {
            System.out.write(octets, offset, length);
            if (System.out.checkError()) {
                throw new IOException("cannot write to standard output");
            }
        }
    }
}
