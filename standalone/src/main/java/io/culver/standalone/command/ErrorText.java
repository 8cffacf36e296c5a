package io.culver.standalone.command;

import io.culver.model.MailException;
import io.culver.standalone.backup.BackupException;
import io.culver.standalone.config.ConfigurationException;
import io.culver.storage.UnusableStoreException;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Describes the failure of a command in one line. */
public final class ErrorText {
    private static final Logger log = LoggerFactory.getLogger(ErrorText.class);

    private ErrorText() {}

    public static String of(Throwable failure) {
        return switch (failure) {
            case ConfigurationException e -> text(e);
            case MailException e -> text(e);
            case BackupException e -> text(e);
            case NoSuchFileException e -> "no such file: " + text(e);
            case FileAlreadyExistsException e -> "file exists already: " + text(e);
            case AccessDeniedException e -> "no permission: " + text(e);
            case IOException e when text(e).contains("No space left on device") -> text(e);
            case UnusableStoreException e -> text(e);
            case UncheckedIOException e -> text(e);
            case IllegalArgumentException e -> text(e);
            case StatusRuntimeException e when isUnknownCall(e) ->
                    "the running Culver is an earlier version without this command: upgrade it";
            default -> unexpected(failure);
        };
    }

    private static boolean isUnknownCall(StatusRuntimeException failure) {
        return failure.getStatus().getCode() == Status.Code.UNIMPLEMENTED;
    }

    private static String text(Throwable failure) {
        return String.valueOf(failure.getMessage()).lines().findFirst().orElse("");
    }

    private static String unexpected(Throwable failure) {
        log.atError().setCause(failure).log("Command failed");
        return failure.getClass().getSimpleName() + ": " + text(failure);
    }
}
