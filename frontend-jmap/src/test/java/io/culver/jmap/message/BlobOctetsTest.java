package io.culver.jmap.message;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.culver.model.Span;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class BlobOctetsTest {
    @Test
    void aStoredBlobReadsOnlyTheRequestedSpan() throws IOException {
        List<Span> read = new ArrayList<>();
        var blob =
                new BlobOctets.Stored(
                        span -> {
                            read.add(span);
                            return InputStream.nullInputStream();
                        },
                        new Span(100, 50));
        assertEquals(50, blob.size());
        blob.open(new Span(40, 5)).close();
        assertEquals(List.of(new Span(140, 5)), read);
    }
}
