package io.culver.mailbox.codec;

import io.culver.mailbox.domain.ObjectId;
import io.culver.mailbox.domain.Segment;
import io.culver.model.InternalDate;
import io.culver.model.MessageRow;
import io.culver.model.MessageRows;
import io.culver.model.ModSeq;
import io.culver.model.Octets;
import io.culver.model.Uid;
import io.culver.proto.FlagCodec;
import io.culver.proto.storage.v1.CheckpointProto;
import io.culver.storage.codec.ChecksummedFrame;
import java.time.LocalDate;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.IntToLongFunction;

/**
 * Encodes bundles of segments, column by column. Most columns are stored as differences between
 * rows, so a message takes about 26 octets.
 */
public final class SegmentCodec {
    private SegmentCodec() {}

    /** Encodes a bundle to be stored under this id. */
    public static Octets encode(List<Segment> segments, ObjectId id) {
        var bundle = CheckpointProto.Bundle.newBuilder();
        segments.forEach(it -> bundle.addSegments(encode(it)));
        return ChecksummedFrame.seal(bundle.build(), id.bits());
    }

    /**
     * Decodes the segments of a bundle, in the order in which they were written. Can fail with
     * {@code CORRUPTION}.
     */
    public static List<Segment> decode(Octets octets, ObjectId id) {
        return ChecksummedFrame.open(
                octets,
                CheckpointProto.Bundle.parser(),
                it -> it.getSegmentsList().stream().map(SegmentCodec::decode).toList(),
                id.bits());
    }

    private static CheckpointProto.Segment encode(Segment segment) {
        var message = CheckpointProto.Segment.newBuilder();
        segment.flags().sets().forEach(it -> message.addFlagSets(FlagCodec.encode(it)));
        message.setMaxExpungeModSeq(segment.maxExpungeModSeq().value());
        Row last = Row.BEFORE_FIRST;
        for (int i = 0; i < segment.count(); i++) {
            MessageRow it = segment.row(i);
            Row row = Row.of(it);
            message.addUids((int) (row.uid - last.uid))
                    .addEmailIds(row.email - last.email)
                    .addFlags(segment.flags().index(i))
                    .addModSeqs(row.modSeq - last.modSeq)
                    .addSizes(it.size().octets())
                    .addSeconds(row.seconds - last.seconds)
                    .addZoneMinutes(row.zoneMinutes - last.zoneMinutes)
                    .addSentDays(encode(segment.sentDate(i), it.internalDate()))
                    .addSavedSeconds(row.saved - last.saved)
                    .addThreadIds(it.thread().value());
            last = row;
        }
        return message.build();
    }

    /** The columns that are encoded as differences to the row before. */
    private record Row(
            long uid, long email, long modSeq, long seconds, int zoneMinutes, long saved) {
        static final Row BEFORE_FIRST = new Row(0, 0, 0, 0, 0, 0);

        static Row of(MessageRow it) {
            return new Row(
                    it.uid().value(),
                    it.email().value(),
                    it.modSeq().value(),
                    it.internalDate().instant().getEpochSecond(),
                    it.internalDate().zone().getTotalSeconds() / 60,
                    it.saved().getEpochSecond());
        }
    }

    /**
     * Encodes the sent date as a difference to the internal date, which is mostly small; 0 if
     * absent.
     */
    private static long encode(Optional<LocalDate> sent, InternalDate arrival) {
        if (sent.isEmpty()) {
            return 0;
        }
        long days = sent.get().toEpochDay() - arrival.date().toEpochDay();
        return ((days << 1) ^ (days >> 63)) + 1;
    }

    /** Decodes column by column, as the first SELECT of a mailbox waits for all its segments. */
    private static Segment decode(CheckpointProto.Segment message) {
        int count = message.getUidsCount();
        long[] seconds = sums(count, message::getSeconds);
        short[] zoneMinutes = shorts(sums(count, message::getZoneMinutes));
        var rows =
                new MessageRows(
                        uids(message),
                        sums(count, message::getEmailIds),
                        values(count, message::getThreadIds),
                        flags(message),
                        message.getFlagSetsList().stream().map(FlagCodec::decode).toList(),
                        sums(count, message::getModSeqs),
                        values(count, message::getSizes),
                        seconds,
                        zoneMinutes,
                        sums(count, message::getSavedSeconds));
        int[] sentDays = new int[count];
        for (int i = 0; i < count; i++) {
            long arrivalDay = Math.floorDiv(seconds[i] + zoneMinutes[i] * 60L, 86_400L);
            sentDays[i] = sentDay(message.getSentDays(i), arrivalDay);
        }
        return Segment.of(rows, sentDays, new ModSeq(message.getMaxExpungeModSeq()));
    }

    private static int sentDay(long number, long arrivalDay) {
        if (number == 0) {
            return Segment.NO_DAY;
        }
        long zigzag = number - 1;
        long days = (zigzag >>> 1) ^ -(zigzag & 1);
        return Math.toIntExact(arrivalDay + days);
    }

    private static int[] uids(CheckpointProto.Segment message) {
        int[] uids = new int[message.getUidsCount()];
        long uid = 0;
        for (int i = 0; i < uids.length; i++) {
            long step = Integer.toUnsignedLong(message.getUids(i));
            uid += step;
            if (step == 0 || uid > Uid.MAX) {
                throw new IllegalArgumentException("uids do not ascend");
            }
            uids[i] = (int) uid;
        }
        return uids;
    }

    private static short[] flags(CheckpointProto.Segment message) {
        short[] flags = new short[message.getUidsCount()];
        for (int i = 0; i < flags.length; i++) {
            flags[i] = (short) Objects.checkIndex(message.getFlags(i), message.getFlagSetsCount());
        }
        return flags;
    }

    private static long[] values(int count, IntToLongFunction column) {
        long[] values = new long[count];
        for (int i = 0; i < count; i++) {
            values[i] = column.applyAsLong(i);
        }
        return values;
    }

    /** The values of a column of steps. */
    private static long[] sums(int count, IntToLongFunction steps) {
        long[] values = new long[count];
        long value = 0;
        for (int i = 0; i < count; i++) {
            value += steps.applyAsLong(i);
            values[i] = value;
        }
        return values;
    }

    private static short[] shorts(long[] values) {
        short[] column = new short[values.length];
        for (int i = 0; i < column.length; i++) {
            column[i] = (short) values[i];
        }
        return column;
    }
}
