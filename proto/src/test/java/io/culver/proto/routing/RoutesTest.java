package io.culver.proto.routing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.model.AccountId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class RoutesTest {
    private static final List<AccountId> ACCOUNTS =
            LongStream.range(0, 3_000).mapToObj(i -> new AccountId(new UUID(i, ~i))).toList();
    private static final Routes TWO = new Routes(Map.of("a", Weight.FULL, "b", Weight.FULL));

    @Test
    void aRisingWeightMovesEachAccountAtMostOnceAndEndsAtThePlainHash() {
        Routes before = TWO;
        for (int percent = 0; percent <= 100; percent += 10) {
            Routes after = TWO.with("c", new Weight(percent, false));
            int taken = 0;
            for (AccountId account : ACCOUNTS) {
                if (after.nodeOf(account).equals(Optional.of("c"))) {
                    taken++;
                } else {
                    assertEquals(before.nodeOf(account), after.nodeOf(account));
                }
            }
            assertEquals(percent / (200.0 + percent), (double) taken / ACCOUNTS.size(), 0.025);
            before = after;
        }
        for (AccountId account : ACCOUNTS) {
            assertEquals(plain(account), before.nodeOf(account));
        }
    }

    @Test
    void aNodeWithoutWeightTakesEverythingIfNoOtherDoes() {
        var alone = new Routes(Map.of("a", Weight.NONE));
        for (AccountId account : ACCOUNTS) {
            assertEquals(Optional.of("a"), alone.nodeOf(account));
            assertEquals(Optional.of("a"), alone.with("b", new Weight(0, true)).nodeOf(account));
        }
    }

    @Test
    void knowsWhereCallersWithoutWeightsHaveAnAccount() {
        Routes joining = TWO.with("c", new Weight(10, false));
        for (AccountId account : ACCOUNTS) {
            assertTrue(
                    joining.possibleNodesOf(account, Set.of())
                            .contains(plain(account).orElseThrow()));
            assertEquals(
                    Set.of(TWO.nodeOf(account).orElseThrow()),
                    TWO.possibleNodesOf(account, Set.of()));
        }
    }

    private static Optional<String> plain(AccountId account) {
        return Rendezvous.first(Set.of("a", "b", "c"), Nodes.key(account));
    }
}
