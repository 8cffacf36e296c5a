package io.culver.node.feature.bucket.read;

import io.culver.mailbox.limits.MailboxLimits;
import io.culver.mailbox.limits.ObjectLimits;
import io.culver.mailbox.search.IndexFiles;
import io.culver.mailbox.search.LargeFiles;
import io.culver.model.AccountId;
import io.culver.model.BlobId;
import io.culver.model.DataSize;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Octets;
import io.culver.model.Span;
import io.culver.node.feature.bucket.access.ObjectEnvironment;
import io.culver.node.feature.bucket.domain.Extent;
import io.culver.node.feature.bucket.domain.Installation;
import io.culver.node.feature.bucket.domain.ObjectName;
import io.culver.runtime.schedule.Step;
import io.culver.storage.bucket.Bucket;
import io.culver.storage.bucket.BucketException;
import io.culver.storage.codec.SealingKey;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Large files of index copies in the first bucket: an object for each piece, in which each chunk is
 * encrypted by itself.
 */
final class BucketFiles implements LargeFiles {
    private static final int CHUNK = MailboxLimits.CHUNK_OCTETS;
    private static final int PIECE = MailboxLimits.INDEX_PIECE;

    private final ObjectEnvironment environment;
    private final KnownLabels keys;
    private final BucketReads reads;
    private final Ranges ranges;

    BucketFiles(ObjectEnvironment environment, KnownLabels keys, BucketReads reads, Ranges ranges) {
        this.environment = environment;
        this.keys = keys;
        this.reads = reads;
        this.ranges = ranges;
    }

    @Override
    public boolean takes(DataSize size) {
        return size.octets() >= ObjectLimits.INDEX_FILE_OCTETS
                && environment.watch().isSound()
                && environment.watch().trouble().isEmpty()
                && environment
                        .records()
                        .installation()
                        .filter(it -> it.direction() == Installation.Direction.TO_BUCKETS)
                        .isPresent();
    }

    @Override
    public void write(AccountId account, BlobId blob, long offset, Octets piece) {
        if (offset < 0 || offset % PIECE != 0) {
            throw new MailException(MailError.INVALID, "A piece must begin at a mebibyte");
        }
        SealingKey key = key(environment.keys().findOrCreate(account), blob);
        List<Octets> chunks = new ArrayList<>();
        for (int at = 0; at < piece.size(); at += CHUNK) {
            chunks.add(
                    key.seal(
                            piece.asReadOnlyBuffer().slice(at, Math.min(CHUNK, piece.size() - at)),
                            place(offset + at),
                            environment.random()));
        }
        try {
            Step.elsewhere(() -> {
                environment.buckets().getFirst().put(object(account, blob, offset), chunks);
                return true;
            });
        } catch (BucketException e) {
            environment.watch().failed(e);
            throw BucketReads.unavailable();
        }
    }

    /** Reads whole pieces, the next one ahead: a search in a copy reads neighbouring chunks. */
    @Override
    public void read(
            AccountId account, BlobId blob, DataSize size, Span range, Consumer<Octets> sink) {
        long end = Math.min(range.end(), size.octets());
        for (long at = range.offset(); at < end; at += CHUNK) {
            if (at % PIECE == 0 && at + PIECE < end) {
                ranges.cover(
                        List.of(
                                piece(account, blob, size, at),
                                piece(account, blob, size, at + PIECE)),
                        0);
            }
            sink.accept(chunk(account, blob, size, at));
        }
    }

    private Octets chunk(AccountId account, BlobId blob, DataSize size, long at) {
        Extent piece = piece(account, blob, size, at);
        int start = sealed(at % PIECE);
        int length = sealed(Math.min(CHUNK, size.octets() - at));
        for (int attempt = 0; attempt < ObjectLimits.READ_ATTEMPTS; attempt++) {
            Optional<SealingKey> key = attempt == 0 ? keys.key(account) : keys.freshKey(account);
            Ranges.Range range = Objects.requireNonNull(ranges.cover(List.of(piece), 0).get(piece));
            Optional<Octets> chunk = Optional.empty();
            try {
                chunk =
                        range.await()
                                .flatMap(read ->
                                        key.flatMap(it ->
                                                key(it, blob)
                                                        .open(read, start, length, place(at))));
            } finally {
                if (chunk.isEmpty()) {
                    ranges.drop(range);
                }
            }
            if (chunk.isPresent()) {
                return chunk.get();
            }
        }
        reads.requireOwnBuckets();
        throw new MailException(MailError.NO_SUCH_MESSAGE, "The file no longer exists");
    }

    @Override
    public boolean deleteOthers(AccountId account, Supplier<List<BlobId>> named) {
        return Step.elsewhere(() -> tryDeleting(account, named));
    }

    private List<ObjectName> dropped(AccountId account, Supplier<List<BlobId>> named) {
        environment.watch().requireSound();
        List<ObjectName> objects = new ArrayList<>();
        environment
                .buckets()
                .getFirst()
                .list(
                        ObjectName.prefix(account),
                        it -> ObjectName.parse(it.object()).ifPresent(objects::add));
        Set<BlobId> kept = Set.copyOf(named.get());
        objects.removeIf(it ->
                !IndexFiles.isInBucket(new BlobId(it.id())) || kept.contains(new BlobId(it.id())));
        if (!objects.isEmpty()) {
            // The random id of a parcel can look like that of a file.
            Set<UUID> parcels = new HashSet<>();
            environment
                    .records()
                    .forEachLabel(
                            account,
                            0,
                            (_, label) ->
                                    label.get().parcels().forEach(it -> parcels.add(it.id())));
            objects.removeIf(it -> parcels.contains(it.id()));
        }
        return objects;
    }

    private boolean tryDeleting(AccountId account, Supplier<List<BlobId>> named) {
        try {
            List<ObjectName> objects = dropped(account, named);
            Bucket bucket = environment.buckets().getFirst();
            if (!objects.isEmpty()
                    && !environment
                            .watch()
                            .mayDeleteFrom(bucket, ObjectLimits.OTHER_COPY_OF_INDEXES)) {
                return false;
            }
            objects.forEach(it -> bucket.delete(it.toString()));
            return true;
        } catch (BucketException e) {
            environment.watch().failed(e);
            return false;
        }
    }

    private static Extent piece(AccountId account, BlobId blob, DataSize size, long at) {
        return new Extent(
                object(account, blob, at),
                0,
                sealed(Math.min(PIECE, size.octets() - (at - at % PIECE))));
    }

    /** The size of encrypted chunks with this many octets. */
    private static int sealed(long octets) {
        return Math.toIntExact(octets + Math.ceilDiv(octets, CHUNK) * SealingKey.OVERHEAD);
    }

    private static String object(AccountId account, BlobId blob, long at) {
        return new ObjectName(account, blob.value(), Math.toIntExact(at / PIECE)).toString();
    }

    private static SealingKey key(SealingKey accountKey, BlobId blob) {
        return accountKey.derive(blob.value().toString().getBytes(StandardCharsets.US_ASCII));
    }

    private static byte[] place(long offset) {
        return ByteBuffer.allocate(Long.BYTES).putLong(offset).array();
    }
}
