package io.culver.transfer.mailfile;

import java.io.IOException;
import java.nio.file.Path;

/** The formats of an export. */
public enum ExportFormat {
    MAILDIR,
    MBOX;

    /** Writes to this directory. */
    public MailSink sink(Path directory) throws IOException {
        return switch (this) {
            case MAILDIR -> new MaildirSink(directory);
            case MBOX -> new MboxSink(directory);
        };
    }
}
