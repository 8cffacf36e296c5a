package io.culver.node.frame.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.accounts.store.Registry;
import io.culver.accounts.store.memory.MemoryAccountStore;
import io.culver.model.AccountId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Octets;
import io.culver.testkit.ManualClock;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class LoginDemandsTest {
    private static final AccountId ADA = new AccountId(new UUID(0, 1));

    private final Registry registry = MemoryAccountStore.open().registry();
    private final ManualClock clock = new ManualClock();
    private final LoginDemands demands = new LoginDemands(registry, clock);

    private int maxAgeAfter(Instant authenticated) {
        var refusal =
                assertThrows(
                        MailException.class,
                        () -> demands.checkSignOn(ADA, Optional.of(authenticated)));
        return EndSingleSignOn.maxAgeAfter(refusal).orElseThrow();
    }

    @Test
    void asksForAnAgeThatEndsAfterTheLockOut() {
        Instant lockOut = clock.instant();
        demands.demandSignOn(ADA, true);
        assertEquals(0, maxAgeAfter(lockOut));

        clock.advance(Duration.ofDays(1_000));
        demands.checkSignOn(ADA, Optional.of(lockOut.plusSeconds(1)));
        assertEquals(86_399_999, maxAgeAfter(lockOut));
    }

    @Test
    void aLockOutFromAClockThatWasAheadCanBeMet() {
        new LoginDemands(registry, Clock.offset(clock, Duration.ofDays(365)))
                .demandSignOn(ADA, true);
        assertEquals(0, maxAgeAfter(clock.instant()));

        clock.advance(Duration.ofSeconds(5));
        demands.checkSignOn(ADA, Optional.of(clock.instant()));
    }

    @Test
    void aPasswordMeetsNoDemandThatCameAfterItsCheck() {
        Instant first = clock.instant();
        demands.demandPassword(ADA, true);
        clock.advance(Duration.ofSeconds(1));
        demands.demandPassword(ADA, true);

        demands.meetPassword(ADA, first);
        assertEquals(Optional.of(clock.instant()), demands.of(ADA).password());
        demands.meetPassword(ADA, clock.instant());
        assertEquals(List.of(), registry.list(AccessSections.DEMANDS.of(ADA).text(), "", 1));
    }

    @Test
    void aDamagedRowLetsNobodyInUntilItIsSetAgain() {
        assertTrue(
                registry.add(
                        new Registry.Row(
                                AccessSections.DEMANDS.of(ADA).text(),
                                ADA.toString(),
                                Octets.wrap(new byte[] {'?'}))));
        assertEquals(
                MailError.CORRUPTION,
                assertThrows(MailException.class, () -> demands.checkSignOn(ADA, Optional.empty()))
                        .error());

        demands.demandSignOn(ADA, false);
        demands.checkSignOn(ADA, Optional.empty());
    }
}
