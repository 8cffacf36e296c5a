package io.culver.storage.embedded;

import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.storage.NeedsBucket;
import java.io.IOException;
import java.nio.file.Path;

/** The number in the file {@code FORMAT} for which earlier versions refuse the store. */
public final class FormatMarks implements NeedsBucket {
    private final Path directory;
    private final boolean isLatest;

    public FormatMarks(Path directory, Database database) {
        this.directory = directory;
        this.isLatest = database.hasLatestFormat();
    }

    @Override
    public boolean isSet() {
        try {
            return DataDirectory.needsBucket(directory);
        } catch (IOException e) {
            throw new MailException(MailError.UNAVAILABLE, "The store's format cannot be read");
        }
    }

    @Override
    public synchronized void set(boolean isNeeded) {
        try {
            DataDirectory.create(directory, isLatest, isNeeded);
        } catch (IOException e) {
            throw new MailException(MailError.UNAVAILABLE, "The store's format cannot be written");
        }
    }

    public boolean isSite() {
        try {
            return DataDirectory.isSite(directory);
        } catch (IOException e) {
            throw new MailException(MailError.UNAVAILABLE, "The store's format cannot be read");
        }
    }

    public synchronized void markAsSite() {
        try {
            DataDirectory.markAsSite(directory);
        } catch (IOException e) {
            throw new MailException(MailError.UNAVAILABLE, "The store's format cannot be written");
        }
    }

    public boolean hasHolds() {
        try {
            return DataDirectory.hasHolds(directory);
        } catch (IOException e) {
            throw new MailException(MailError.UNAVAILABLE, "The store's format cannot be read");
        }
    }

    public synchronized void markHolds() {
        try {
            DataDirectory.markHolds(directory);
        } catch (IOException e) {
            throw new MailException(MailError.UNAVAILABLE, "The store's format cannot be written");
        }
    }

    boolean isEncrypted() throws IOException {
        return DataDirectory.isEncrypted(directory);
    }

    public synchronized void markEncrypted() {
        try {
            DataDirectory.markEncrypted(directory);
        } catch (IOException e) {
            throw new MailException(MailError.UNAVAILABLE, "The store's format cannot be written");
        }
    }
}
