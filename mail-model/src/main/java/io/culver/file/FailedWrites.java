package io.culver.file;

import io.culver.model.Cause;
import io.culver.model.MailError;
import io.culver.model.MailException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Knows whether writing one kind of file has failed lately. Thread-safe. */
public final class FailedWrites {
    /** The gauge that has {@link #gauge} for each {@link #PART}. The verdict reads all of them. */
    public static final String METRIC = "culver_writes_failing";

    public static final String PART = "part";

    private static final Duration RECENT = Duration.ofMinutes(1);

    /** ENOSPC, EDQUOT, EIO, EMFILE and EROFS. Java has only the system's text of an error. */
    private static final List<String> ERRORS =
            List.of(
                    "No space left on device",
                    "Disk quota exceeded",
                    "Input/output error",
                    "Too many open files",
                    "Read-only file system");

    /** Causes of a failure that are examined: their chain may be a circle. */
    private static final int CAUSES = 10;

    private volatile long last = System.nanoTime() - RECENT.toNanos();

    /**
     * A temporary refusal that names the disk's error, if one has caused this failure.
     *
     * @param subject begins its text
     */
    public static Optional<MailException> refusal(String subject, Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .limit(CAUSES)
                // Lucene reports a lock that it could not create as missing.
                .flatMap(it -> Stream.concat(Stream.of(it), Stream.of(it.getSuppressed())))
                .filter(IOException.class::isInstance)
                .flatMap(it -> ERRORS.stream().filter(String.valueOf(it.getMessage())::contains))
                .findFirst()
                .map(it ->
                        Cause.FAILING_DISK
                                .refusal()
                                .withText(subject + " cannot use its disk: " + it));
    }

    /** The same, or a lasting refusal for another failure of files, which the caller logs. */
    public static MailException refusalOfAny(String subject, Exception failure) {
        return refusal(subject, failure)
                .orElseGet(() ->
                        new MailException(
                                MailError.CANNOT, subject + " cannot use its disk: see its log"));
    }

    public void note() {
        last = System.nanoTime();
    }

    /** Whether a write has failed in the last minute. */
    public boolean isRecent() {
        return System.nanoTime() - last < RECENT.toNanos();
    }

    public double gauge() {
        return isRecent() ? 1 : 0;
    }
}
