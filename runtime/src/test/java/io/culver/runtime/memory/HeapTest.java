package io.culver.runtime.memory;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.model.DataSize;
import io.culver.runtime.memory.Heap.Role;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The shares of each role fit into its heap together. */
class HeapTest {
    private static final DataSize SIZE = DataSize.ofMebibytes(1000);

    /** The reserve is for the program and its commands. All roles together have most of both. */
    @ParameterizedTest
    @EnumSource
    void theSharesInTheHeapLeaveAReserveWithAnyShareForAccounts(Role role) {
        long most = SIZE.octets() / 100 * (role == Role.ALL ? 80 : 85);
        for (int accountPercent = 1; accountPercent <= 50; accountPercent++) {
            long sum = sum(role, accountPercent, HeapShare::isInHeap);

            assertTrue(sum <= most, accountPercent + " % for accounts: " + sum);
        }
    }

    /** By default, Java allows as much. The buffers of transfers can be on either side. */
    @ParameterizedTest
    @EnumSource
    void theSharesOutsideTheHeapAreNoLargerThanTheHeap(Role role) {
        long sum = sum(role, 25, it -> !it.isInHeap() || it == HeapShare.TRANSFERS);

        assertTrue(sum <= SIZE.octets(), "" + sum);
    }

    @Test
    void aLargerShareForAccountsIsTakenFromTheOthersInTheHeap() {
        Heap heap = heap(Role.ALL, 50);

        assertEquals(50, percent(heap, HeapShare.ACCOUNTS), 0.001);
        assertEquals(18.5 * 30 / 55, percent(heap, HeapShare.TRANSFERS), 0.001);
        assertEquals(12.5, percent(heap, HeapShare.WRITE_BUFFERS), 0.001);
    }

    @Test
    void aSmallerShareForAccountsLeavesTheOthers() {
        Heap heap = heap(Role.MAILBOX, 1);

        assertEquals(1, percent(heap, HeapShare.ACCOUNTS), 0.001);
        assertEquals(28, percent(heap, HeapShare.TRANSFERS), 0.001);
    }

    @Test
    void theShareForAccountsTakesNothingFromARoleWithoutAccounts() {
        assertEquals(50, percent(heap(Role.FRONTEND_IMAP, 50), HeapShare.TRANSFERS), 0.001);
    }

    @Test
    void theUsersOfAShareDivideIt() {
        assertEquals(0.3, percent(heap(Role.FRONTEND_IMAP, 25), HeapShare.DECODED_PARTS), 0.001);
    }

    @Test
    void aProgramWithoutARoleGetsTheLargestShareOfEachRow() {
        var heap = new Heap(SIZE, Optional.empty(), 25);

        assertEquals(50, percent(heap, HeapShare.TRANSFERS), 0.001);
        assertEquals(10, percent(heap, HeapShare.SORT_KEYS), 0.001);
    }

    @ParameterizedTest
    @EnumSource
    void theWarmUpOfAnyRoleHasRoomForAllShares(Role role) {
        for (HeapShare share : HeapShare.values()) {
            assertTrue(heap(role, 50).sizeOf(share).octets() > 0, share.name());
        }
    }

    private static long sum(Role role, int accountPercent, Predicate<HeapShare> counts) {
        Heap heap = heap(role, accountPercent);
        return Arrays.stream(HeapShare.values())
                .filter(counts.and(it -> it.percentIn(role) > 0))
                .mapToLong(it -> heap.sizeOf(it).octets() * it.users)
                .sum();
    }

    private static Heap heap(Role role, int accountPercent) {
        return new Heap(SIZE, Optional.of(role), accountPercent);
    }

    private static double percent(Heap heap, HeapShare share) {
        return 100.0 * (double) heap.sizeOf(share).octets() / (double) SIZE.octets();
    }
}
