package io.culver.search.extract.sandbox;

import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The files that a worker may use: see landlock(7). Uses only the first ABI, that of Linux 5.13, so
 * that all kernels behave alike. {@link SystemCallFilter} forbids what later ones have added:
 * truncation, sockets, signals and the control of devices.
 */
final class Landlock {
    private static final long EXECUTE = 1;
    private static final long WRITE_FILE = 1 << 1;
    private static final long READ_FILE = 1 << 2;
    private static final long READ_DIR = 1 << 3;
    private static final long REMOVE_DIR = 1 << 4;
    private static final long REMOVE_FILE = 1 << 5;
    private static final long MAKE_DIR = 1 << 7;
    private static final long MAKE_REG = 1 << 8;
    private static final long ALL_RIGHTS = (1 << 13) - 1;

    private static final int RULE_PATH_BENEATH = 1;
    private static final int AT_FDCWD = -100;
    private static final int O_PATH = 0x20_0000;

    private final Kernel kernel;
    private final long ruleset;

    /** Begins with no rights. */
    Landlock(Kernel kernel) throws Kernel.Failure {
        this.kernel = kernel;
        long handled = Kernel.address(Kernel.structure(Long.BYTES).putLong(ALL_RIGHTS));
        this.ruleset = kernel.call(SystemCall.LANDLOCK_CREATE_RULESET, handled, Long.BYTES);
    }

    /**
     * Allows reading a file or a tree, if it exists. Starting the JVM needs the right to execute,
     * which the filter of system calls makes useless afterwards.
     */
    void allowReading(Path path) throws Kernel.Failure {
        if (Files.exists(path)) {
            allow(path, READ_FILE | EXECUTE | (Files.isDirectory(path) ? READ_DIR : 0));
        }
    }

    /** Allows plain files and directories, but no links, which the server might follow. */
    void allowWriting(Path directory) throws Kernel.Failure {
        long contents = READ_FILE | WRITE_FILE | READ_DIR;
        allow(directory, contents | MAKE_REG | MAKE_DIR | REMOVE_FILE | REMOVE_DIR);
    }

    private void allow(Path path, long rights) throws Kernel.Failure {
        long file =
                kernel.call(SystemCall.OPENAT, AT_FDCWD, Kernel.string(path.toString()), O_PATH);
        ByteBuffer rule =
                Kernel.structure(Long.BYTES + Integer.BYTES).putLong(rights).putInt((int) file);
        kernel.call(SystemCall.LANDLOCK_ADD_RULE, ruleset, RULE_PATH_BENEATH, Kernel.address(rule));
        kernel.call(SystemCall.CLOSE, file);
    }

    /** Takes all other rights from this thread, and from what it becomes. */
    void enforce() throws Kernel.Failure {
        kernel.call(SystemCall.LANDLOCK_RESTRICT_SELF, ruleset);
    }
}
