package io.culver.mailbox.domain;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.culver.model.DataSize;
import io.culver.model.EmailId;
import io.culver.model.Flag;
import io.culver.model.Flags;
import io.culver.model.InternalDate;
import io.culver.model.MessageRow;
import io.culver.model.MessageRows;
import io.culver.model.ModSeq;
import io.culver.model.ThreadId;
import io.culver.model.Uid;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RowBatchesTest {
    private static final int SEGMENTS = 5;
    private static final long ROWS = 300;
    private static final int BATCH = 128;

    @ParameterizedTest(name = "one row in {0} left out")
    @ValueSource(ints = {1, 2, 50, Integer.MAX_VALUE})
    void copiesSelectedRowsInOrder(int leftOut) {
        var random = new Random(leftOut);
        List<SelectedRows> selected = new ArrayList<>();
        for (int position = 0; position < SEGMENTS; position++) {
            BitSet rows = new BitSet();
            for (int row = 0; row < ROWS; row++) {
                rows.set(row, random.nextInt(leftOut) != 0);
            }
            selected.add(new SelectedRows(position, segment(position, random), rows));
        }

        List<MessageRows> batches = new ArrayList<>();
        var all = new RowBatches(selected, BATCH);
        do {
            batches.add(all.next());
        } while (all.hasNext());

        List<MessageRow> expected = selected.stream().flatMap(SelectedRows::stream).toList();
        assertEquals(expected, batches.stream().flatMap(List::stream).toList());
        batches.subList(0, batches.size() - 1).forEach(it -> assertEquals(BATCH, it.size()));
        assertEquals(Math.max(1, Math.ceilDiv(expected.size(), BATCH)), batches.size());
    }

    private static Segment segment(int position, Random random) {
        var segment = new SegmentBuilder();
        for (int row = 0; row < ROWS; row++) {
            Flags flags =
                    random.nextBoolean()
                            ? Flags.NONE
                            : Flags.of(Flag.of("$" + (char) ('a' + random.nextInt(9))));
            segment.add(
                    new MessageRow(
                            new Uid(Uid.MAX - SEGMENTS * ROWS + position * ROWS + row),
                            new EmailId(1 + random.nextLong(ROWS)),
                            new ThreadId(random.nextLong()),
                            flags,
                            new ModSeq(1 + random.nextLong(ROWS)),
                            new DataSize(random.nextLong(ROWS)),
                            new InternalDate(
                                    Instant.ofEpochSecond(random.nextInt()),
                                    ZoneOffset.ofHours(random.nextInt(10))),
                            Instant.ofEpochSecond(random.nextInt())),
                    Optional.empty());
        }
        return segment.build();
    }
}
