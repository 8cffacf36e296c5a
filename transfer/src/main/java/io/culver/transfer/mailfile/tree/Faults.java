package io.culver.transfer.mailfile.tree;

import java.io.EOFException;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.FileSystemLoopException;
import java.nio.file.NoSuchFileException;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Confines a failure to the file that caused it, and describes it. */
public final class Faults {
    public static final String NO_MEMORY =
            "needs more memory than Java may take: allow more, as by CULVER_JAVA_OPTS=-Xmx1g";

    public static final String GONE =
            "was moved or deleted during the import: run the import again";

    private Faults() {}

    /** A failure that no file has caused, and that ends the reading of all files. */
    public static final class Stop extends RuntimeException {
        private static final long serialVersionUID = 1L;

        private final RuntimeException failure;

        public Stop(RuntimeException failure) {
            super(failure);
            this.failure = failure;
        }

        public RuntimeException failure() {
            return failure;
        }
    }

    /** Unpacked octets are not those that were packed, also those that have been read already. */
    public static final class Damage extends IOException {
        private static final long serialVersionUID = 1L;

        Damage(String sign) {
            super("is damaged (" + sign + "): get another copy, or unpack what can be saved");
        }
    }

    /** A file is no longer as it was when the import began. */
    public static final class Changed extends IOException {
        private static final long serialVersionUID = 1L;

        public Changed() {
            super("changed during the import: run the import again");
        }
    }

    /** Passes an entry to the visitor. Whatever that throws is a fault of the entry, but a Stop. */
    static void visit(
            FileTree.Visitor visitor,
            FileTree.Entry entry,
            FileTree.Content content,
            String where) {
        try {
            visitor.entry(entry, content);
        } catch (Stop stop) {
            throw stop;
        } catch (IOException | RuntimeException | VirtualMachineError | LinkageError e) {
            visitor.fault(where, reason(e));
        }
    }

    public static String reason(Throwable failure) {
        return switch (failure) {
            case OutOfMemoryError _ -> NO_MEMORY;
            case AccessDeniedException _ -> "no permission";
            case NoSuchFileException _ -> GONE;
            case FileSystemLoopException _ -> "is a link to a directory above it";
            case FileSystemException e when e.getReason() != null -> text(e.getReason(), e);
            case Damage e -> text(e.getMessage(), e);
            case IOException e -> isCut(e) ? "is cut off" : text(e.getMessage(), e);
            default -> "cannot be read: " + failure;
        };
    }

    static boolean isCut(Throwable failure) {
        String lower = text(failure.getMessage(), failure).toLowerCase(Locale.ROOT);
        return failure instanceof EOFException
                || lower.contains("unexpected end")
                || lower.contains("premature end")
                || lower.contains("truncated");
    }

    static String text(@Nullable String message, Throwable failure) {
        return Objects.requireNonNullElse(message, failure.getClass().getSimpleName());
    }
}
