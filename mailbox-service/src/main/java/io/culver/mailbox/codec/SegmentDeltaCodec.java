package io.culver.mailbox.codec;

import io.culver.mailbox.domain.ObjectId;
import io.culver.mailbox.domain.Segment;
import io.culver.model.Flags;
import io.culver.model.ModSeq;
import io.culver.model.Octets;
import io.culver.proto.FlagCodec;
import io.culver.proto.IdCodec;
import io.culver.proto.storage.v1.CheckpointProto;
import io.culver.storage.codec.ChecksummedFrame;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Encodes deltas: the flags and mod-sequences that changed since a segment was written, a few
 * octets per row.
 */
public final class SegmentDeltaCodec {
    private SegmentDeltaCodec() {}

    /**
     * Rows that changed since their segment was written.
     *
     * @param segment in its present version
     */
    public record Changed(StoredSegment stored, Segment segment, BitSet rows) {}

    /** Encodes a delta to be stored under this id. */
    public static Octets encode(List<Changed> changes, ObjectId id) {
        var delta = CheckpointProto.Delta.newBuilder();
        Map<ObjectId, Integer> bundles = new LinkedHashMap<>();
        Map<Flags, Integer> flagSets = new LinkedHashMap<>();
        for (Changed it : changes) {
            ObjectId bundle = it.stored().bundle();
            var marks =
                    delta.addMarksBuilder()
                            .setBundle(bundles.computeIfAbsent(bundle, _ -> bundles.size()))
                            .setPosition(it.stored().position());
            int lastRow = 0;
            long lastModSeq = 0;
            for (int row : it.rows().stream().toArray()) {
                Flags flags = it.segment().flags().get(row);
                long modSeq = it.segment().modSeq(row).value();
                marks.addRows(row - lastRow)
                        .addFlags(flagSets.computeIfAbsent(flags, _ -> flagSets.size()))
                        .addModSeqs(modSeq - lastModSeq);
                lastRow = row;
                lastModSeq = modSeq;
            }
        }
        bundles.keySet().forEach(it -> delta.addBundles(IdCodec.encode(it.value())));
        flagSets.keySet().forEach(it -> delta.addFlagSets(FlagCodec.encode(it)));
        return ChecksummedFrame.seal(delta.build(), id.bits());
    }

    /**
     * Applies a delta to the segments read from bundles. Skips segments that are not among them.
     * Can fail with {@code CORRUPTION}.
     */
    public static void apply(Octets octets, ObjectId id, Map<StoredSegment, Segment> segments) {
        var _ =
                ChecksummedFrame.open(
                        octets,
                        CheckpointProto.Delta.parser(),
                        it -> apply(it, segments),
                        id.bits());
    }

    private static boolean apply(
            CheckpointProto.Delta delta, Map<StoredSegment, Segment> segments) {
        List<ObjectId> bundles =
                delta.getBundlesList().stream().map(it -> new ObjectId(IdCodec.uuid(it))).toList();
        List<Flags> flagSets = delta.getFlagSetsList().stream().map(FlagCodec::decode).toList();
        for (var marks : delta.getMarksList()) {
            var stored = new StoredSegment(bundles.get(marks.getBundle()), marks.getPosition());
            segments.computeIfPresent(stored, (_, it) -> marked(it, marks, flagSets));
        }
        return true;
    }

    private static Segment marked(
            Segment segment, CheckpointProto.Delta.Marks marks, List<Flags> flagSets) {
        Segment.Marking marking = segment.marking();
        int row = 0;
        long modSeq = 0;
        for (int i = 0; i < marks.getRowsCount(); i++) {
            row += marks.getRows(i);
            modSeq += marks.getModSeqs(i);
            marking.mark(row, flagSets.get(marks.getFlags(i)), new ModSeq(modSeq));
        }
        return marking.build();
    }
}
