package io.culver.mailbox.search;

import io.culver.mailbox.codec.StoredIndexCodec;
import io.culver.mailbox.domain.StoredIndex;
import io.culver.mailbox.limits.MailboxLimit;
import io.culver.mailbox.limits.MailboxLimits;
import io.culver.mailbox.store.IndexManifest;
import io.culver.mailbox.store.IndexManifests;
import io.culver.model.AccountId;
import io.culver.model.BlobId;
import io.culver.model.DataSize;
import io.culver.model.IndexCopy;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.ModSeq;
import io.culver.model.Octets;
import io.culver.model.time.Clocks;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores copies of search indexes for the search service, which has no store of its own. A copy is
 * an optimization: it saves a node that takes over an account from rebuilding the index.
 *
 * <p>The account's manifest names every blob before it is written and until it is deleted, so a
 * crash leaves no blob without a name.
 */
public final class IndexCopies {
    private static final Logger log = LoggerFactory.getLogger(IndexCopies.class);

    private final IndexManifests manifests;
    private final IndexFiles files;
    private final Consumer<AccountId> onDeletion;
    private final Clock clock;
    private final RandomGenerator random;

    /** The same, where {@code onDeletion} notifies the search service of a deleted account. */
    public IndexCopies(
            IndexManifests manifests,
            IndexFiles files,
            Consumer<AccountId> onDeletion,
            Clock clock,
            RandomGenerator random) {
        this.onDeletion = onDeletion;
        this.manifests = manifests;
        this.files = files;
        this.clock = clock;
        this.random = random;
    }

    /**
     * The stored copy of an account.
     *
     * @param version absent if no copy was ever planned
     */
    public record Found(Optional<UUID> version, Optional<IndexCopy> copy) {}

    /** The blobs to write, and the version to install them on. */
    public record Plan(UUID version, List<BlobId> blobs) {}

    public Found find(AccountId account) {
        return read(account)
                .map(it -> new Found(Optional.of(it.version), it.index.copy()))
                .orElse(new Found(Optional.empty(), Optional.empty()));
    }

    /**
     * Allocates blobs for files of these sizes. Empty if the manifest has another version. Can fail
     * with {@code LIMIT}.
     */
    public Optional<Plan> plan(AccountId account, Optional<UUID> version, List<DataSize> sizes) {
        Optional<Stored> stored = read(account);
        if (!version.equals(stored.map(Stored::version))) {
            return Optional.empty();
        }
        StoredIndex index = stored.map(Stored::index).orElse(StoredIndex.EMPTY);
        List<StoredIndex.Blob> blobs = sizes.stream().map(this::newBlob).toList();
        Instant now = clock.instant();
        StoredIndex next =
                index.planning(blobs, now, Clocks.steady(clock).ago(MailboxLimits.INDEX_UPLOAD));
        if (next.blobs().size() > MailboxLimits.INDEX_FILES) {
            throw MailboxLimit.INDEX_FILES.refusal();
        }
        return swap(account, version, index, next)
                .map(it -> new Plan(it, blobs.stream().map(StoredIndex.Blob::id).toList()));
    }

    private StoredIndex.Blob newBlob(DataSize size) {
        if (size.compareTo(MailboxLimits.INDEX_FILE) > 0) {
            throw MailboxLimit.INDEX_FILE.refusal();
        }
        return new StoredIndex.Blob(files.allocate(newId(), size), size);
    }

    /** Writes a piece of an allocated blob. Fails with {@code INVALID} if it is too large. */
    public void write(AccountId account, BlobId blob, long offset, Octets piece) {
        if (piece.size() > MailboxLimits.INDEX_PIECE
                || offset > MailboxLimits.INDEX_FILE.octets()) {
            throw new MailException(MailError.INVALID, "A piece is too large");
        }
        files.write(account, blob, offset, piece);
    }

    /**
     * Replaces the account's copy. Empty if the manifest has another version. Fails with {@code
     * INVALID} if a blob was not allocated.
     */
    public Optional<UUID> install(AccountId account, UUID version, IndexCopy copy) {
        Optional<Stored> stored = read(account).filter(it -> it.version.equals(version));
        if (stored.isEmpty()) {
            return Optional.empty();
        }
        StoredIndex index = stored.get().index;
        try {
            return swap(account, Optional.of(version), index, index.installing(copy));
        } catch (IllegalArgumentException e) {
            throw new MailException(MailError.INVALID, "A file was not planned");
        }
    }

    /**
     * Reads a file. Fails with {@code NO_SUCH_MESSAGE} if it was deleted; {@code CORRUPTION} if it
     * is damaged.
     */
    public void read(AccountId account, BlobId blob, DataSize size, Consumer<Octets> sink) {
        files.read(account, blob, checked(size), sink);
    }

    /** Reads the chunk of a file that begins at an offset. Fails like {@link #read}. */
    public Octets readChunk(AccountId account, BlobId blob, DataSize size, long offset) {
        return files.readChunk(account, blob, checked(size), offset);
    }

    private static DataSize checked(DataSize size) {
        if (size.compareTo(MailboxLimits.INDEX_FILE) > 0) {
            throw new MailException(MailError.INVALID, "The file is too large");
        }
        return size;
    }

    /**
     * Deletes the account's copy. Does nothing if a version is given and the manifest has another
     * one. Blobs that a search node may still be writing remain; a later call deletes them.
     */
    public void drop(AccountId account, Optional<UUID> version) {
        Optional<Stored> found = read(account);
        if (found.isEmpty() || version.filter(it -> !it.equals(found.get().version)).isPresent()) {
            return;
        }
        StoredIndex index = found.get().index;
        StoredIndex rest = index.dropping(Clocks.steady(clock).ago(MailboxLimits.INDEX_UPLOAD));
        Optional<UUID> swapped = swap(account, Optional.of(found.get().version), index, rest);
        if (swapped.isPresent() && rest.planned().isEmpty()) {
            manifests.delete(account, swapped.get());
        }
    }

    /** Deletes the copy and the index of a deleted account, as far as they can be reached. */
    public void forget(AccountId account) {
        try {
            drop(account, Optional.empty());
        } catch (MailException e) {
            // The search service repeats this when it finds that the account was deleted.
            log.atWarn()
                    .addKeyValue("account", account)
                    .setCause(e)
                    .log("Search index copy not deleted; the search service retries later");
        }
        onDeletion.accept(account);
    }

    /** Replaces the manifest, and then deletes the blobs that nobody can install any more. */
    Optional<UUID> swap(
            AccountId account, Optional<UUID> version, StoredIndex index, StoredIndex next) {
        index.doomed().forEach(this::delete); // the next manifest may not name them
        var manifest = new IndexManifest(newId(), StoredIndexCodec.encode(next, account));
        if (!manifests.swap(account, version, manifest)) {
            return Optional.empty();
        }
        next.doomed().forEach(this::delete);
        return Optional.of(manifest.version());
    }

    private void delete(StoredIndex.Blob blob) {
        files.delete(blob.id(), blob.size());
    }

    /** All blobs that the account's manifest names. */
    public List<BlobId> blobs(AccountId account) {
        return readQuickly(account).stream()
                .flatMap(it -> it.index.blobs().stream())
                .map(StoredIndex.Blob::id)
                .toList();
    }

    Optional<Stored> readQuickly(AccountId account) {
        return manifests.findQuickly(account).map(it -> open(account, it));
    }

    Optional<Stored> read(AccountId account) {
        return manifests.find(account).map(it -> open(account, it));
    }

    /** Starts again with an empty manifest if it is damaged: the location of the copy is lost. */
    private static Stored open(AccountId account, IndexManifest manifest) {
        try {
            StoredIndex index = StoredIndexCodec.decode(manifest.octets(), account);
            return new Stored(manifest.version(), index);
        } catch (MailException damage) {
            log.atError()
                    .addKeyValue("account", account)
                    .setCause(damage)
                    .log("Manifest of a search index copy is damaged; the copy is discarded");
            return new Stored(manifest.version(), StoredIndex.EMPTY);
        }
    }

    private UUID newId() {
        return new UUID(random.nextLong(), random.nextLong());
    }

    record Stored(UUID version, StoredIndex index) {}

    /** Whether the account has a copy whose last change is this one. */
    public boolean endsAt(AccountId account, ModSeq change) {
        return readQuickly(account)
                .flatMap(it -> it.index().copy())
                .filter(it -> it.indexedSeq().equals(change))
                .isPresent();
    }
}
