package io.culver.runtime.probe;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class SecondRequestsTest {
    @Test
    void ifAllAreLateOnlyATenthIsRequestedTwice() {
        var budget = new SecondRequests();
        int spent = 0;
        for (int i = 0; i < 10_000; i++) {
            budget.countFirst();
            spent += budget.trySpend() ? 1 : 0;
        }
        assertEquals(SecondRequests.BURST + 10_000 / SecondRequests.COST - 1, spent);
    }

    @Test
    void ifAllAreUselessOnlyAHundredthIsRequestedTwice() {
        var budget = new SecondRequests();
        int spent = 0;
        for (int i = 0; i < 10_000; i++) {
            budget.countFirst();
            if (budget.trySpend()) {
                budget.countUseless();
                spent++;
            }
        }
        assertEquals(10 + 100, spent);
    }
}
