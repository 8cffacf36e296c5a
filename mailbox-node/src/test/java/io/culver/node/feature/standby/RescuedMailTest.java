package io.culver.node.feature.standby;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.mailbox.domain.Request;
import io.culver.model.AccountId;
import io.culver.model.AnnotationName;
import io.culver.model.EmailId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MailboxName;
import io.culver.model.QuotaResource;
import io.culver.model.QuotaSetting;
import io.culver.model.Uid;
import io.culver.model.UidSet;
import io.culver.node.feature.standby.link.LinkFailure;
import io.culver.node.feature.standby.link.Survey;
import io.culver.node.feature.standby.rescue.RescueLimits;
import io.culver.runtime.Parallel;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each message comes once. */
class RescuedMailTest extends Takeover {
    private void lose(int count) {
        IntStream.range(0, count).forEach(it -> old.deliver(ADA, "lost " + it));
    }

    private void waitAYear() {
        clock.advance(Duration.ofDays(365));
        old.sweep();
        next.sweep();
    }

    @Test
    void waitsForNoQuota() {
        takeOver();
        old.file(ADA, new MailboxName("New"), "lost");
        var none = new QuotaSetting.AtMost(0);
        next.execute(
                ADA,
                new Request.SetQuota(
                        Map.of(
                                QuotaResource.MESSAGE,
                                none,
                                QuotaResource.STORAGE,
                                none,
                                QuotaResource.MAILBOX,
                                none)));
        assertEquals(1, rescue());
        assertEquals(List.of("lost"), in("New"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void laterPrimaryBringsTheRestAndNothingThatWasDeleted(boolean keepsHistory) {
        old.deliver(ADA, "before");
        takeOver();
        lose(RescueLimits.PER_COMMIT + 1);
        rescueUntil("contents", 1);
        assertEquals(1 + RescueLimits.PER_COMMIT, texts(ADA).size());
        next.expunge(ADA, _ -> true);
        if (!keepsHistory) {
            next.node.owners().retention().dropPast(ADA);
        }
        waitAYear();
        takeOverAgain();
        assertEquals(1, rescue());
        assertEquals(List.of("lost " + RescueLimits.PER_COMMIT), texts(ADA));
        assertEquals(keepsHistory, commands.isEmpty(), commands::toString);
    }

    @Test
    void equalMessagesAllComeAcrossAnInterruption() {
        takeOver();
        IntStream.rangeClosed(0, RescueLimits.PER_COMMIT).forEach(_ -> old.deliver(ADA, "same"));
        rescueUntil("contents", 1);
        assertEquals(1, rescue());
    }

    @Test
    void twoRescuesAtOnceBringAMessageOnce() {
        takeOver();
        lose(1);
        next.onLink =
                (name, _, call) -> {
                    if (name.equals("Primary.contents")) {
                        next.onLink = Hook.NONE;
                        assertEquals(1, rescue());
                    }
                    return call.get();
                };
        assertEquals(1, next.rescue().size());
        assertEquals(List.of("lost 0"), texts(ADA));
    }

    @Test
    void recognizesASecondDeliveryThatWasDeletedAYearAgo() {
        old.deliver(ADA, "before");
        takeOver();
        old.deliver(ADA, SimulatedRescue.traced("1", "twice"));
        String other = SimulatedRescue.traced("2", "twice") + "but longer";
        old.deliver(ADA, other);
        next.deliver(ADA, SimulatedRescue.traced("333", "twice"));
        EmailId second =
                SimulatedSite.rows(next.state(ADA).requireMailbox(MailboxName.INBOX))
                        .getLast()
                        .email();
        next.expunge(ADA, _ -> true);
        waitAYear();
        assertEquals(1, rescue());
        assertEquals(List.of(other), texts(ADA));
        waitAYear();
        assertEquals(
                Map.of(),
                next.raw.messages().get(ADA, List.of(second)).found(),
                "the history is held no longer");
    }

    @Test
    void movedMessageComesWhetherOrNotItHasExpired() {
        var junk = new MailboxName("Junk");
        List.of("contract", "offer", "pills").forEach(it -> old.file(ADA, junk, it));
        takeOver();
        old.execute(
                ADA,
                new Request.MoveMessages(
                        old.state(ADA).requireMailbox(junk).id(),
                        UidSet.of(new Uid(1), new Uid(2)),
                        MailboxName.INBOX));
        next.expunge(ADA, it -> !it.equals("offer"));
        assertEquals(1, rescue());
        assertEquals(List.of("offer", "contract"), in("INBOX"));
        assertEquals(List.of(), in("Junk"));
    }

    @Test
    void userCannotRemoveTheMark() {
        takeOver();
        lose(1);
        assertEquals(1, rescue());
        AnnotationName mark = next.state(ADA).annotations().values().keySet().iterator().next();
        var removal = new Request.SetMetadata(Optional.empty(), Map.of(mark, Optional.empty()));
        assertEquals(
                MailError.PERMISSION_DENIED,
                assertThrows(MailException.class, () -> next.execute(ADA, removal)).error());
    }

    @ParameterizedTest
    @ValueSource(ints = {1, RescueLimits.UNREADABLE + 1})
    @Tag("slow")
    void unreadableMessagesComeLater(int count) {
        takeOver();
        lose(count);
        old.file(ADA, ARCHIVE, "sound");
        EmailId sound =
                SimulatedSite.rows(old.state(ADA).requireMailbox(ARCHIVE)).getFirst().email();
        next.onLink =
                (name, arguments, call) ->
                        name.equals("Primary.contents") && !arguments.get(1).equals(List.of(sound))
                                ? Optional.empty()
                                : call.get();
        assertTrue(
                next.rescue().getFirst().failure().orElseThrow().contains("cannot read " + count));
        assertEquals(count == 1 ? List.of("sound") : List.of(), texts(ADA));
        next.onLink = Hook.NONE;
        var _ = rescue();
        assertEquals(count + 1, texts(ADA).size());
    }

    @Test
    void laterPrimaryBringsNoErasedAccountBack() {
        takeOver();
        old.deliver(BOB, "lost");
        next.core.accounts().accounts().deletion().deleteNow(BOBS);
        takeOverAgain();
        assertEquals(0, rescue());
        assertFalse(next.here.has(BOB));
    }

    @Test
    @Tag("slow")
    void asksForManyAccountsInACallAndResumes() {
        IntStream.range(0, 2 * RescueLimits.SURVEYED)
                .forEach(it -> old.add(new AccountId(new UUID(9, it)), "u" + it));
        takeOver();
        lose(1);
        rescueUntil("contents", 0);
        List<String> calls = new CopyOnWriteArrayList<>();
        next.onLink =
                (name, _, call) -> {
                    calls.add(name);
                    return call.get();
                };
        assertEquals(1, rescue());
        assertTrue(
                Collections.frequency(calls, "Primary.keys") <= 4 && calls.size() < 30,
                calls::toString);
    }

    @Test
    void refusesAShortAnswer() {
        takeOver();
        next.onLink =
                (name, _, call) ->
                        name.equals("Primary.survey")
                                ? Optional.of(new Survey(List.of(), Instant.EPOCH))
                                : call.get();
        assertThrows(LinkFailure.class, next::rescue);
    }

    /** Each attempt gets one write further, and never learns the outcome of its last. */
    @Test
    void guestGetsAllSharedMailOnceHoweverOftenTheRescueIsInterrupted() {
        old.share(ADA, ARCHIVE, "bob", "lr");
        takeOver();
        old.file(ADA, ARCHIVE, "a");
        old.file(ADA, new MailboxName("Archive/New"), "b");
        old.add(CY, "cy");
        old.share(CY, ARCHIVE, "bob", "lr");
        old.file(CY, ARCHIVE, "c");
        int attempts = 0;
        while (!next.here.formers().due().isEmpty()) {
            assertTrue(++attempts < 100);
            failAfter(attempts);
        }
        assertTrue(attempts > 5);
        assertEquals(List.of("a", "b", "c"), readByBob());
    }

    private void failAfter(int writes) {
        var left = new AtomicInteger(writes);
        next.onStore =
                (name, _, call) -> {
                    Optional<Object> result = left.get() > 0 ? call.get() : Optional.empty();
                    if (left.addAndGet(
                                    name.matches(
                                                    ".*\\.(add|replace|append|restart|create|setStatus)")
                                            ? -1
                                            : 0)
                            <= 0) {
                        throw new MailException(MailError.UNAVAILABLE, "The store is away");
                    }
                    return result;
                };
        try {
            Parallel.inTurn(next::rescue);
        } catch (MailException _) {
            next.node.owners().evictAll();
        } finally {
            next.onStore = Hook.NONE;
        }
    }
}
