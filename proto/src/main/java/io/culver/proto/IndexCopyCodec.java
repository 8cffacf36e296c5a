package io.culver.proto;

import io.culver.model.IndexCopy;
import io.culver.model.IndexFile;

/** Stored copies of search indexes. */
public final class IndexCopyCodec {
    private IndexCopyCodec() {}

    public static io.culver.proto.mailbox.v1.IndexCopy encode(IndexCopy copy) {
        var message =
                io.culver.proto.mailbox.v1.IndexCopy.newBuilder()
                        .setFormat(copy.format())
                        .setIndexedSeq(copy.indexedSeq().value())
                        .setPurgedSeq(copy.purged().value());
        for (IndexFile file : copy.files()) {
            message.addFilesBuilder()
                    .setName(file.name())
                    .setOctets(file.size().octets())
                    .setIdentity(OctetsCodec.encode(file.identity()))
                    .setBlobId(IdCodec.encode(file.blob()));
        }
        return message.build();
    }

    public static IndexCopy decode(io.culver.proto.mailbox.v1.IndexCopy message) {
        return new IndexCopy(
                message.getFormat(),
                NumberCodec.modSeq(message.getIndexedSeq()),
                message.getFilesList().stream().map(IndexCopyCodec::decode).toList(),
                NumberCodec.modSeq(message.getPurgedSeq()));
    }

    private static IndexFile decode(io.culver.proto.mailbox.v1.IndexFile message) {
        return new IndexFile(
                message.getName(),
                NumberCodec.size(message.getOctets()),
                OctetsCodec.decode(message.getIdentity()),
                IdCodec.blobId(message.getBlobId()));
    }
}
