package io.culver.node.feature.takeover;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.mailbox.owner.AccountOwners;
import io.culver.mailbox.store.Store;
import io.culver.mailbox.store.encryption.EncryptionConfig;
import io.culver.mailbox.store.memory.MemoryStore;
import io.culver.model.Cause;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.node.feature.backup.Renewals;
import io.culver.node.frame.api.Repetition;
import io.culver.node.frame.api.TakeOver;
import io.culver.storage.codec.SealingKeys;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class FindingsTest {
    private final Findings findings = new Findings(TakeOver.Order.USUAL);

    private static Repetition failing(MailException refusal) {
        return Repetition.revoking(
                "fails",
                () -> {
                    throw refusal;
                });
    }

    @Test
    void countsTheChangesThatItDoesNotList() {
        IntStream.rangeClosed(0, Findings.LISTED)
                .forEach(it ->
                        findings.repeat(it, () -> List.of(Repetition.noting("x".repeat(1_000)))));

        assertEquals(Findings.LISTED + 1, findings.result().count());
        assertEquals(Findings.LISTED, findings.result().changes().size());
        assertTrue(findings.result().changes().getFirst().length() < 400);
    }

    @Test
    void anOutageOfThisStoreEndsTheWorkAndADamagedAccountDoesNot() {
        findings.repeat(
                "ada",
                () -> List.of(failing(Cause.FROZEN_LOG.refusal()), Repetition.noting("next")));
        findings.repeat("bob", () -> List.of(failing(Cause.MISSING_KEY.refusal())));

        assertEquals(2, findings.result().failures().size());
        assertEquals(List.of("ada: next"), findings.result().changes());
        assertThrows(
                MailException.class,
                () -> findings.repeat("cy", () -> List.of(failing(Cause.DISK_FULL.refusal()))));
    }

    @Test
    void aSourceThatDoesNotAnswerIsNamedAndLeft() {
        Store store = MemoryStore.open(EncryptionConfig.NONE);
        AccountOwners owners =
                Renewals.owners(store, Runnable::run, Clock.systemUTC(), new SecureRandom());
        var asked = new AtomicInteger();
        Function<OtherStores.Opened, List<Repetition>> timeout =
                _ -> {
                    asked.incrementAndGet();
                    throw new MailException(MailError.UNAVAILABLE, "timeout");
                };
        try (var later =
                new LaterStore(
                        "former",
                        new OtherStores.Opened(store, store.accounts()),
                        owners,
                        SealingKeys.none(),
                        findings)) {
            IntStream.range(0, 2 * LaterStore.FAILURES)
                    .forEach(it -> findings.repeat(it, () -> later.read("ada", timeout)));

            assertFalse(later.isWhole());
        }
        assertEquals(LaterStore.FAILURES, asked.get());
        assertTrue(
                findings.result().unreadable().getLast().startsWith("former: it does not answer"));
    }
}
