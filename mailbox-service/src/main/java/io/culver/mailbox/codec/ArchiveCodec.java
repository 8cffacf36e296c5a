package io.culver.mailbox.codec;

import com.google.protobuf.ByteString;
import io.culver.mailbox.domain.ObjectId;
import io.culver.model.Octets;
import io.culver.proto.OctetsCodec;
import io.culver.proto.storage.v1.CheckpointProto;
import io.culver.storage.codec.ChecksummedFrame;
import java.util.List;

/** Encodes archives: copies of log entries, which are kept after the log is trimmed. */
public final class ArchiveCodec {
    private ArchiveCodec() {}

    /** Encodes an archive to be stored under this id. */
    public static Octets encode(List<Octets> entries, ObjectId id) {
        var archive = CheckpointProto.ArchivedEntries.newBuilder();
        entries.forEach(it -> archive.addEntries(OctetsCodec.encode(it)));
        return ChecksummedFrame.seal(archive.build(), id.bits());
    }

    /** Decodes an archive: its entries, oldest first. Can fail with {@code CORRUPTION}. */
    public static List<Octets> decode(Octets octets, ObjectId id) {
        return ChecksummedFrame.open(
                octets,
                CheckpointProto.ArchivedEntries.parser(),
                it -> it.getEntriesList().stream().map(ArchiveCodec::entry).toList(),
                id.bits());
    }

    private static Octets entry(ByteString octets) {
        return Octets.wrap(octets.toByteArray());
    }
}
