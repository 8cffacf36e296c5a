package io.culver.storage.bucket;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.culver.model.Octets;
import io.culver.testkit.bucket.FakeS3;
import io.culver.testkit.bucket.ObjectFault;
import io.culver.testkit.bucket.S3Server;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The contract with the fake, and how the client reports its faults. */
class FakeS3Test extends BucketContract {
    private final FakeS3 fake = new FakeS3();

    FakeS3Test() throws IOException {}

    @Override
    S3Server start() {
        return fake;
    }

    @AfterEach
    void heal() {
        fake.objects().heal();
        fake.set(FakeS3.Transport.SOUND);
    }

    @ParameterizedTest
    @CsvSource({
        "AWAY,AWAY",
        "WRONG_KEY,CREDENTIALS",
        "READ_ONLY,DENIED",
        "FULL,FULL",
        "LOSES_RESPONSES,AWAY"
    })
    void namesWhyAWriteFails(ObjectFault fault, BucketFault expected) {
        fake.objects().set(fault, 1);
        assertFault(expected, () -> bucket().put("refused", List.of(octets(1000))));
    }

    @Test
    void aBrokenResponseIsNoShortObject() {
        bucket().put("broken", List.of(octets(1000)));
        fake.set(FakeS3.Transport.BREAKS);
        assertFault(BucketFault.AWAY, () -> read("broken", 0, 1000));
    }

    @Test
    void cutsTheRangeOutOfAWholeObject() {
        bucket().put("whole", List.of(octets(1000)));
        fake.set(FakeS3.Transport.IGNORES_RANGES);
        assertEquals(part(octets(1000), 10, 30), read("whole", 10, 20));
        assertEquals(Octets.EMPTY, read("whole", 2000, 20));
    }
}
