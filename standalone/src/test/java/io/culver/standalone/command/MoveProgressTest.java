package io.culver.standalone.command;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class MoveProgressTest {
    /** After the slow start of a backup's reader, a line is due at the account's first part. */
    @Test
    void noLineReadsAsTheResult() {
        List<String> lines = new ArrayList<>();
        LongStream.of(0, 0, 41).forEach(new MoveProgress("ada", lines::add));
        assertEquals(List.of("ada: 41 messages so far"), lines);
    }
}
