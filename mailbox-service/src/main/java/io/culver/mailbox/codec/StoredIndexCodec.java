package io.culver.mailbox.codec;

import io.culver.mailbox.domain.StoredIndex;
import io.culver.model.AccountId;
import io.culver.model.DataSize;
import io.culver.model.IndexCopy;
import io.culver.model.IndexFile;
import io.culver.model.ModSeq;
import io.culver.model.Octets;
import io.culver.proto.IdCodec;
import io.culver.proto.OctetsCodec;
import io.culver.proto.storage.v1.IndexProto;
import io.culver.storage.codec.ChecksummedFrame;
import java.time.Instant;
import java.util.Optional;

/** Encodes the manifest of an account's search index. */
public final class StoredIndexCodec {
    private StoredIndexCodec() {}

    public static Octets encode(StoredIndex index, AccountId account) {
        var message = IndexProto.StoredIndex.newBuilder();
        index.copy().ifPresent(copy -> encode(copy, message));
        for (StoredIndex.Planned planned : index.planned()) {
            message.addPlanned(file(planned.blob()).setMilliseconds(planned.time().toEpochMilli()));
        }
        index.doomed().forEach(blob -> message.addDoomed(file(blob)));
        message.setClearedSeq(index.cleared().value());
        index.due().ifPresent(it -> message.setDueMilliseconds(it.toEpochMilli()));
        index.gathering().ifPresent(it -> message.setGatheringMilliseconds(it.toEpochMilli()));
        return ChecksummedFrame.seal(message.build(), place(account));
    }

    private static void encode(IndexCopy copy, IndexProto.StoredIndex.Builder message) {
        message.setFormat(copy.format())
                .setIndexedSeq(copy.indexedSeq().value())
                .setPurgedSeq(copy.purged().value());
        for (IndexFile file : copy.files()) {
            message.addFiles(
                    file(new StoredIndex.Blob(file.blob(), file.size()))
                            .setName(file.name())
                            .setIdentity(OctetsCodec.encode(file.identity())));
        }
    }

    private static IndexProto.StoredIndexFile.Builder file(StoredIndex.Blob blob) {
        return IndexProto.StoredIndexFile.newBuilder()
                .setBlobId(IdCodec.encode(blob.id()))
                .setOctets(blob.size().octets());
    }

    /** Decodes the manifest of this account. Can fail with {@code CORRUPTION}. */
    public static StoredIndex decode(Octets octets, AccountId account) {
        return ChecksummedFrame.open(
                octets, IndexProto.StoredIndex.parser(), StoredIndexCodec::decode, place(account));
    }

    private static StoredIndex decode(IndexProto.StoredIndex message) {
        Optional<IndexCopy> copy =
                message.hasFormat()
                        ? Optional.of(
                                new IndexCopy(
                                        message.getFormat(),
                                        new ModSeq(message.getIndexedSeq()),
                                        message.getFilesList().stream()
                                                .map(StoredIndexCodec::file)
                                                .toList(),
                                        new ModSeq(message.getPurgedSeq())))
                        : Optional.empty();
        return new StoredIndex(
                copy,
                message.getPlannedList().stream()
                        .map(it ->
                                new StoredIndex.Planned(
                                        blob(it), Instant.ofEpochMilli(it.getMilliseconds())))
                        .toList(),
                message.getDoomedList().stream().map(StoredIndexCodec::blob).toList(),
                new ModSeq(message.getClearedSeq()),
                message.hasDueMilliseconds()
                        ? Optional.of(Instant.ofEpochMilli(message.getDueMilliseconds()))
                        : Optional.empty(),
                message.hasGatheringMilliseconds()
                        ? Optional.of(Instant.ofEpochMilli(message.getGatheringMilliseconds()))
                        : Optional.empty());
    }

    private static IndexFile file(IndexProto.StoredIndexFile file) {
        StoredIndex.Blob blob = blob(file);
        Octets identity = OctetsCodec.decode(file.getIdentity());
        return new IndexFile(file.getName(), blob.size(), identity, blob.id());
    }

    private static StoredIndex.Blob blob(IndexProto.StoredIndexFile file) {
        return new StoredIndex.Blob(
                IdCodec.blobId(file.getBlobId()), new DataSize(file.getOctets()));
    }

    private static long[] place(AccountId account) {
        return new long[] {
            account.value().getMostSignificantBits(), account.value().getLeastSignificantBits()
        };
    }
}
