package io.culver.mailbox.search;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.culver.mailbox.search.OrderingTurns.Turn;
import io.culver.model.AccountId;
import io.culver.model.DataSize;
import io.culver.model.MailError;
import io.culver.model.MailException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** Who waits for whom. Commands have no patience here, so one that would wait is refused. */
class OrderingTurnsTest {
    private static final long MEDIUM = DataSize.ofMebibytes(4).octets();

    private final OrderingTurns turns = new OrderingTurns(DataSize.ofMebibytes(64), Duration.ZERO);

    private Turn begin() {
        return turns.begin(new AccountId(UUID.randomUUID()), 1);
    }

    private List<Turn> begin(int commands, Consumer<Turn> step) {
        List<Turn> all = Stream.generate(this::begin).limit(commands).toList();
        all.forEach(step);
        return all;
    }

    private static void assertWaits(Executable step) {
        assertEquals(MailError.UNAVAILABLE, assertThrows(MailException.class, step).error());
    }

    @Test
    void anAccountHasOneSmallCommandAndOneLargerOneAtATime() {
        var account = new AccountId(UUID.randomUUID());
        try (Turn _ = turns.begin(account, 1_001)) {
            assertWaits(() -> turns.begin(account, 1_001));
            begin().close();
            try (Turn _ = turns.begin(account, 1_000)) {
                assertWaits(() -> turns.begin(account, 1));
            }
        }
        turns.begin(account, 1_001).close();
    }

    @Test
    void readersWaitOnlyForReadersOfTheirSize() {
        List<Turn> large = begin(2, it -> it.reserve(MEDIUM + 1));
        assertWaits(() -> begin().reserve(MEDIUM + 1));
        begin(16, it -> it.reserve(MEDIUM));
        assertWaits(() -> begin().reserve(MEDIUM));
        begin(200, it -> it.reserve(256_000));
        begin(2, it -> it.compute(1_000_000));

        large.getFirst().close();
        begin().reserve(MEDIUM + 1);
    }

    @Test
    void computingWaitsOnlyForComputingOfItsSize() {
        List<Turn> large = begin(2, it -> it.compute(50_001));
        assertWaits(() -> begin().compute(50_001));
        begin(2, it -> it.compute(50_000));
        assertWaits(() -> begin().compute(1_001));
        begin(200, it -> it.compute(1_000));

        large.getFirst().close();
        begin().compute(50_001);
    }

    @Test
    void keysThatAreLargerThanExpectedChangeToALargeTurn() {
        List<Turn> medium = begin(16, it -> it.reserve(MEDIUM));
        medium.get(0).reserve(MEDIUM + 1);
        medium.get(1).reserve(MEDIUM + 1);
        assertWaits(() -> medium.get(2).reserve(MEDIUM + 1));

        medium.get(0).close();
        begin(2, it -> it.reserve(MEDIUM));
        assertWaits(() -> begin().reserve(MEDIUM));
    }
}
