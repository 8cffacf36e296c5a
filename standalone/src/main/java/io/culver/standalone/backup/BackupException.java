package io.culver.standalone.backup;

import com.google.errorprone.annotations.FormatMethod;
import java.util.Locale;

/** A backup cannot be taken or used. The message names the cause, and what to do. */
public final class BackupException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    @FormatMethod
    BackupException(String format, Object... values) {
        super(String.format(Locale.ROOT, format, values));
    }
}
