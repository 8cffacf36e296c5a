package io.culver.accounts.intent;

import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.accounts.limits.IntentLimits;
import io.culver.accounts.store.AccountSections;
import io.culver.accounts.store.DirectorySlice;
import io.culver.accounts.store.Intent;
import io.culver.accounts.store.Registry;
import io.culver.accounts.store.memory.MemoryAccountStore;
import io.culver.model.AccountId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Octets;
import io.culver.runtime.WritePermit;
import io.culver.storage.StoreLayout;
import io.culver.testkit.ManualClock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Two nodes with one registry, and a clock each. */
class IntentsTest {
    private static final AccountId ADA = new AccountId(new UUID(1, 7));
    private static final DirectorySlice SLICE = new DirectorySlice(7);

    private final Registry registry = MemoryAccountStore.open().registry();
    private final ManualClock clock = new ManualClock();
    private final ManualClock otherClock = new ManualClock();
    private final Intents node = new Intents(registry, clock, new Random(1));
    private final Intents other = new Intents(registry, otherClock, new Random(2));
    private final List<AccountId> finished = new CopyOnWriteArrayList<>();

    @BeforeEach
    void finishRenames() {
        List.of(node, other)
                .forEach(it ->
                        it.finishBy(
                                Intent.Kind.RENAME,
                                claim -> finished.add(claim.intent().account())));
    }

    @CanIgnoreReturnValue
    private static Claim rename(Intents at) {
        return at.claim(Intent.Kind.RENAME, ADA, List.of());
    }

    private void pass(Duration time) {
        clock.advance(time);
        otherClock.advance(time);
        other.finishAbandoned(SLICE);
    }

    private FutureTask<Claim> waitingAtOther() {
        var next = new FutureTask<>(() -> rename(other));
        Thread thread = Thread.startVirtualThread(next);
        eventually(() -> next.isDone() || thread.getState() == Thread.State.TIMED_WAITING);
        assertFalse(next.isDone());
        return next;
    }

    @Test
    void anOperationWaitsForTheEarlierOne() throws Exception {
        Claim first = rename(node);
        FutureTask<Claim> next = waitingAtOther();

        first.end();
        next.get().end();

        assertEquals(List.of(), finished);
        assertEquals(Optional.empty(), node.find(ADA));
    }

    @Test
    @Tag("slow")
    void butNotForEver() {
        rename(node);
        assertEquals(
                MailError.UNAVAILABLE,
                assertThrows(MailException.class, () -> rename(other)).error());
    }

    @Test
    void anOperationFinishesAnAbandonedOneFirst() {
        rename(node).abandon();
        rename(other);
        assertEquals(List.of(ADA), finished);
    }

    @Test
    void aSilentAttemptStopsWritingBeforeARoundTakesOver() {
        Claim claim = rename(node);
        claim.run(() -> {
            WritePermit.use();
            pass(IntentLimits.CLAIM);
            assertThrows(MailException.class, WritePermit::use);
        });
        assertEquals(List.of(), finished);

        pass(IntentLimits.ABANDONED.minus(IntentLimits.CLAIM));

        assertEquals(List.of(ADA), finished);
        assertThrows(MailException.class, () -> claim.run(WritePermit::use));
    }

    @Test
    void aRenewedClaimLasts() {
        Claim claim = rename(node);
        for (int i = 0; i < 100; i++) {
            pass(IntentLimits.RENEWAL);
            node.renewClaims();
        }
        claim.run(WritePermit::use);
        assertEquals(List.of(), finished);
    }

    @Test
    void aRestartedEmbeddedStoreWaitsForNobody() {
        rename(node);
        other.storedIn(StoreLayout.Kind.EMBEDDED);
        pass(Duration.ZERO);
        assertEquals(List.of(ADA), finished);
    }

    @Test
    void aSlowerClockWaitsUntilTheDeletionsAreInItsPast() throws Exception {
        node.storedIn(StoreLayout.Kind.CASSANDRA);
        clock.advance(Duration.ofSeconds(20));
        node.run(Intent.Kind.ERASURE, ADA, List.of(), _ -> {});
        FutureTask<Claim> next = waitingAtOther();

        otherClock.advance(Duration.ofSeconds(20));

        assertEquals(clock.instant(), next.get().intent().since());
    }

    @Test
    void neitherAWrongClockNorADamagedRowLocksAnAccount() {
        clock.advance(Duration.ofDays(365));
        rename(node);
        rename(other).end();
        assertTrue(
                registry.add(
                        new Registry.Row(
                                AccountSections.INTENTS.of(ADA).text(),
                                ADA.toString(),
                                Octets.EMPTY)));
        rename(other).end();
        assertEquals(List.of(ADA), finished);
    }

    @Test
    void aStandbyFinishesNothing() {
        rename(node).abandon();
        other.restWhile(() -> true);
        pass(Duration.ofDays(1));
        rename(other).end();
        assertEquals(List.of(), finished);
    }

    @Test
    void aRoundFinishesMoreThanAPage() {
        int count = 2 * IntentLimits.PAGE + 1;
        for (int i = 0; i < count; i++) {
            var _ = node.claim(Intent.Kind.RENAME, new AccountId(new UUID(i, 7)), List.of());
        }
        pass(IntentLimits.ABANDONED);
        assertEquals(count, Set.copyOf(finished).size());
    }
}
