package io.culver.jmap;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.culver.model.Span;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** RFC 9110 §14.1.2, §14.2 */
class ByteRangeTest {
    @ParameterizedTest
    @CsvSource({
        "bytes=0-0, 10, 0, 1",
        "Bytes=2-9, 10, 2, 8",
        "bytes=9-, 10, 9, 1",
        "bytes=2-99999999999999999999, 10, 2, 8",
        "bytes=-3, 10, 7, 3",
        "bytes=-11, 10, 0, 10",
        "bytes=10-, 10, 10, 0",
        "bytes=20-30, 10, 10, 0",
        "bytes=-0, 10, 10, 0",
        "bytes=0-, 0, 0, 0"
    })
    void selectsWhatTheBlobHas(String header, long size, long offset, long length) {
        assertEquals(Optional.of(new Span(offset, length)), ByteRange.parse(header, size));
    }

    @ParameterizedTest
    @CsvSource({
        "bytes=3-2, 10",
        "bytes=-, 10",
        "'bytes=0-1,3-4', 10",
        "lines=1-2, 10",
        "bytes=-1, 0"
    })
    void otherwiseTheWholeBlobIsSent(String header, long size) {
        assertEquals(Optional.empty(), ByteRange.parse(header, size));
    }
}
