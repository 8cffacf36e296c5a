package io.culver.node.frame.file;

import io.culver.accounts.store.Registry;
import io.culver.model.AccountId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.email.EmailLimits;
import io.culver.node.frame.api.StoredFile;
import io.culver.node.frame.api.StoredFiles;
import io.culver.node.frame.api.Table;
import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** What users upload by JMAP. It is in no log, and expires like other files. RFC 8620 §6 */
public record UploadedBlobs(ChunkedFiles files, Registry registry, Clock clock) {
    /** Of one user, unless the newest upload alone is larger. */
    static final long OCTETS = 500L << 20;

    /** One upload, by the name of its file's row. */
    public record Listed(String file, long size, Instant expires) {}

    /** Those of a user, oldest first. */
    public record Listing(List<Listed> uploads) {}

    public StoredFiles.Writer begin(AccountId user) {
        return files.createUpload(user);
    }

    /** Ends an upload, deletes the oldest ones that leave no room for it, and returns its key. */
    public String finish(AccountId user, StoredFiles.Writer writer, long size) {
        StoredFile file = writer.finish();
        Instant now = clock.instant().truncatedTo(ChronoUnit.SECONDS);
        var upload = new Listed(new FileCipher(file).name(), size, now.plus(FileLimits.AGE));
        table(user).update(user.toString(), row -> Optional.of(admit(upload, row)));
        return file.value();
    }

    /** Returns the listing with this upload, and deletes the files that must make room for it. */
    private Listing admit(Listed upload, Optional<Listing> row) {
        List<Listed> uploads = new ArrayList<>(row.map(Listing::uploads).orElse(List.of()));
        uploads.removeIf(earlier -> files.hasExpired(earlier.expires));
        while (!uploads.isEmpty() && !hasRoom(uploads, upload.size)) {
            files.delete(uploads.removeFirst().file);
        }
        uploads.add(upload);
        return new Listing(uploads);
    }

    private static boolean hasRoom(List<Listed> uploads, long size) {
        long used = uploads.stream().mapToLong(Listed::size).sum();
        return uploads.size() < EmailLimits.CHANGED && used + size <= OCTETS;
    }

    /** Empty after the last piece. Fails with {@code NO_SUCH_MESSAGE}. */
    public byte[] read(AccountId user, String key, int piece) {
        return Optional.of(key)
                .filter(it -> it.matches("[0-9a-f]{64}"))
                .flatMap(it -> files.readUpload(user, new StoredFile(it), piece))
                .orElseThrow(() ->
                        new MailException(MailError.NO_SUCH_MESSAGE, "There is no such blob"));
    }

    public void deleteFiles(AccountId user) {
        table(user)
                .findIfSound(user.toString())
                .ifPresent(row -> row.uploads.forEach(it -> files.delete(it.file)));
    }

    private Table<Listing> table(AccountId user) {
        return new Table<>(registry, FileSections.UPLOADS.of(user), Listing.class);
    }
}
