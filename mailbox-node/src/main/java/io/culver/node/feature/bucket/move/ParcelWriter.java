package io.culver.node.feature.bucket.move;

import io.culver.mailbox.ingest.ChunkFormat;
import io.culver.mailbox.limits.ObjectLimits;
import io.culver.model.AccountId;
import io.culver.model.Octets;
import io.culver.model.Sha256;
import io.culver.node.feature.bucket.access.ObjectEnvironment;
import io.culver.node.feature.bucket.domain.ObjectName;
import io.culver.node.feature.bucket.domain.PackedMessage;
import io.culver.node.feature.bucket.domain.Parcel;
import io.culver.storage.codec.SealingKey;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Writes the objects of one parcel: all metas, then the chunks of each message as the store has
 * them. Each is encrypted by itself, so any range can be read. Not thread-safe.
 */
final class ParcelWriter {
    private final ObjectEnvironment environment;
    private final Pace pace;
    private final AccountId account;
    private final UUID id;
    private final SealingKey accountKey;

    private final List<Octets> metas = new ArrayList<>();
    private final List<Octets> chunks = new ArrayList<>();

    /** With offsets that do not count the metas. */
    private final List<PackedMessage> messages = new ArrayList<>();

    private int metaOctets;
    private int chunkOctets;
    private int objects;
    private long written;

    ParcelWriter(ObjectEnvironment environment, Pace pace, AccountId account, UUID id) {
        this.environment = environment;
        this.pace = pace;
        this.account = account;
        this.id = id;
        accountKey = environment.keys().findOrCreate(account);
    }

    /**
     * Returns false, and leaves the message out, if its octets are missing or do not match their
     * SHA-256. One that needs several objects must be the only one.
     */
    boolean add(Content content, ChunkSource source) {
        byte[] seed = new byte[SealingKey.OCTETS];
        environment.random().nextBytes(seed);
        SealingKey key = accountKey.derive(seed);
        Octets meta = seal(key, content, PackedMessage.META, content.sealedMeta());
        int before = chunks.size();
        metas.add(meta);
        Optional<List<Integer>> lengths = addChunks(content, source, key);
        if (lengths.isEmpty()) {
            metas.remove(meta);
            chunks.subList(before, chunks.size()).clear();
            return false;
        }
        messages.add(
                new PackedMessage(
                        content.email(),
                        Octets.wrap(seed),
                        content.digest(),
                        metaOctets,
                        meta.size(),
                        chunkOctets,
                        lengths.get()));
        metaOctets += meta.size();
        chunkOctets += chunks.subList(before, chunks.size()).stream().mapToInt(Octets::size).sum();
        return true;
    }

    private Optional<List<Integer>> addChunks(Content content, ChunkSource source, SealingKey key) {
        MessageDigest digest = Sha256.create();
        List<Integer> lengths = new ArrayList<>();
        for (int index = 0; index < content.blob().chunks(); index++) {
            Optional<Octets> stored = source.chunk(content, index);
            Optional<byte[]> plain =
                    stored.isEmpty()
                            ? Optional.empty()
                            : ChunkSource.decode(content, index, stored.get());
            if (plain.isEmpty()) {
                return Optional.empty();
            }
            if (index > 0 && index % ObjectLimits.OBJECT_CHUNKS == 0) {
                putObject();
            }
            digest.update(plain.get());
            int length = plain.get().length;
            Octets compressed =
                    ChunkFormat.isPlain(stored.get())
                            ? ChunkFormat.encode(content.blob().id(), index, plain.get(), length)
                            : stored.get();
            chunks.add(seal(key, content, index, compressed));
            lengths.add(chunks.getLast().size());
            pace.chunk(compressed.size());
        }
        return Optional.of(lengths).filter(_ -> content.matches(digest));
    }

    private Octets seal(SealingKey key, Content content, int index, Octets octets) {
        return key.seal(
                octets.asReadOnlyBuffer(),
                PackedMessage.place(content.email(), index),
                environment.random());
    }

    private void putObject() {
        List<Octets> pieces = Stream.concat(metas.stream(), chunks.stream()).toList();
        String name = new ObjectName(account, id, objects++).toString();
        environment.buckets().forEach(it -> it.put(name, pieces));
        written += pieces.stream().mapToLong(Octets::size).sum();
        metas.clear();
        chunks.clear();
    }

    /** Writes the rest, and returns the parcel, which may have no messages. */
    Parcel finish() {
        if (!messages.isEmpty()) {
            putObject();
        }
        List<PackedMessage> placed =
                messages.stream()
                        .map(it ->
                                new PackedMessage(
                                        it.email(),
                                        it.seed(),
                                        it.digest(),
                                        it.metaOffset(),
                                        it.metaLength(),
                                        metaOctets + it.offset(),
                                        it.lengths()))
                        .toList();
        return new Parcel(
                id,
                Parcel.Stage.WRITTEN,
                environment.now(),
                environment.buckets().size(),
                written,
                placed);
    }
}
