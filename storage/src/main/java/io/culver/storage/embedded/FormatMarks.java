package io.culver.storage.embedded;

import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Release;
import io.culver.storage.NeedsBucket;
import io.culver.storage.StoreMarks;
import io.culver.storage.Succession;
import io.culver.storage.embedded.StoreFormat.Flag;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** The marks of an embedded store, which are in its {@link StoreFormat}. Thread-safe. */
public final class FormatMarks implements StoreMarks, NeedsBucket {
    private final Path directory;
    private final Succession succession;

    /** Whether the last write has failed: the file may have its content, but not on the disk. */
    private boolean isDoubtful;

    public FormatMarks(Path directory) {
        this.directory = directory;
        succession = new Succession(Optional.of(new NoteFiles(directory)));
    }

    @Override
    public Succession succession() {
        return succession;
    }

    @Override
    public Release release() {
        return format().mark();
    }

    @Override
    public void raiseTo(Release release) {
        change(it -> release.isBefore(it.mark()) ? it : it.withFormatsOf(release));
    }

    @Override
    public void lowerTo(Release release) {
        change(it -> release.isBefore(it.mark()) ? it.withFormatsOf(release) : it);
    }

    @Override
    public boolean isSet() {
        return format().has(Flag.BUCKET);
    }

    @Override
    public void set(boolean isNeeded) {
        change(it -> isNeeded ? it.with(Flag.BUCKET) : it.without(Flag.BUCKET));
    }

    @Override
    public boolean isSite() {
        return format().has(Flag.SITE);
    }

    @Override
    public void markAsSite() {
        change(it -> it.with(Flag.SITE));
    }

    @Override
    public boolean hasHolds() {
        return format().has(Flag.HOLDS);
    }

    @Override
    public void markHolds() {
        change(it -> it.with(Flag.HOLDS));
    }

    public void markEncrypted() {
        change(it -> it.with(Flag.ENCRYPTED));
    }

    StoreFormat format() {
        try {
            return StoreFormat.read(directory);
        } catch (IOException e) {
            throw new MailException(MailError.UNAVAILABLE, "The store's format cannot be read");
        }
    }

    private synchronized void change(UnaryOperator<StoreFormat> change) {
        StoreFormat before = format();
        StoreFormat after = change.apply(before);
        try {
            if (isDoubtful || !after.equals(before)) {
                isDoubtful = true;
                after.write(directory);
                isDoubtful = false;
            }
        } catch (IOException e) {
            throw new MailException(MailError.UNAVAILABLE, "The store's format cannot be written");
        }
    }
}
