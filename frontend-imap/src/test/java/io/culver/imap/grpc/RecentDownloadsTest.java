package io.culver.imap.grpc;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.culver.model.Uid;
import io.culver.model.UidSet;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RecentDownloadsTest {
    private static final UidSet ALL = UidSet.of(new Uid(1), new Uid(100_000));

    private final AtomicLong nanos = new AtomicLong();
    private final RecentDownloads downloads = new RecentDownloads(nanos::get);

    private long countAfter(int minutes) {
        nanos.addAndGet(Duration.ofMinutes(minutes).toNanos());
        return downloads.among(ALL).size();
    }

    /** A device that has synchronized in the morning may still delete by mistake at noon. */
    @Test
    void forgetsWithinAnHour() {
        downloads.add(new Uid(1));
        assertEquals(1, countAfter(29));
        downloads.add(new Uid(5));
        assertEquals(2, countAfter(30));
        downloads.add(new Uid(9));
        assertEquals(1, countAfter(2));
        assertEquals(0, countAfter(60));
    }

    @Test
    void keepsABoundedNumberOfRanges() {
        IntStream.rangeClosed(1, 50_000).forEach(it -> downloads.add(new Uid(2L * it)));
        assertEquals(10_000, countAfter(0));
    }
}
