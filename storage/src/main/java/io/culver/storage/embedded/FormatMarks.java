package io.culver.storage.embedded;

import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.storage.Base64Mark;
import io.culver.storage.NeedsBucket;
import java.io.IOException;
import java.nio.file.Path;

/** The number in the file {@code FORMAT} for which earlier versions refuse the store. */
public final class FormatMarks implements NeedsBucket {
    private final Path directory;
    private final boolean isLatest;
    private final Base64Mark base64;

    public FormatMarks(Path directory, Database database) {
        this.directory = directory;
        this.isLatest = database.hasLatestFormat();
        base64 = new StoredBase64Mark();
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

    public Base64Mark base64() {
        return base64;
    }

    /** Is asked for each chunk, so it reads the file only once. */
    private final class StoredBase64Mark implements Base64Mark {
        private volatile boolean isSet;

        StoredBase64Mark() {
            try {
                isSet = DataDirectory.decodesBase64(directory);
            } catch (IOException e) {
                throw DataDirectory.unusable(directory, e);
            }
        }

        @Override
        public boolean isSet() {
            return isSet;
        }

        @Override
        public void set() {
            synchronized (FormatMarks.this) {
                try {
                    DataDirectory.markBase64(directory);
                    isSet = true;
                } catch (IOException e) {
                    throw new MailException(
                            MailError.UNAVAILABLE, "The store's format cannot be written");
                }
            }
        }
    }
}
