package io.culver.node.feature.past;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.culver.model.AccountId;
import io.culver.model.MailError;
import io.culver.node.feature.past.history.AccountPast;
import io.culver.node.feature.past.history.PastLimits;
import io.culver.node.feature.past.history.RecoveryRun;
import io.culver.node.feature.past.timeline.Loss;
import io.culver.node.feature.past.timeline.LossId;
import io.culver.node.feature.past.timeline.MissingMail;
import io.culver.node.feature.past.undo.Program;
import io.culver.node.feature.past.undo.UndoChanges;
import io.culver.testkit.proof.Proof;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** An account with a million messages, and the bounds that only so many reach. */
@Proof
class LargePastIT {
    private static final int MESSAGES = 1_000_000;
    private static final AccountId ACCOUNT = PastRig.ACCOUNT;
    private static final MissingMail.Choice ALL =
            new MissingMail.Choice(Set.of(), Optional.empty(), Optional.empty(), Set.of());

    private final PastRig past = new PastRig();

    private static <T> T timed(String what, Supplier<T> work) {
        long start = System.nanoTime();
        T result = work.get();
        System.out.printf("%s: %s ms%n", what, (System.nanoTime() - start) / 1_000_000);
        return result;
    }

    @Test
    void aMillionMessagesAreMissedAndBroughtBack() {
        past.fill("A", MESSAGES);
        Instant since = past.clock.instant();
        past.phone.move("A", "Trash");

        var phone =
                new Program(
                        Set.of("phone"),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        since,
                        Optional.empty());
        var undo = new UndoChanges(past.node, past.restore, PastLimits.UNDONE_MESSAGES);
        PastRig.assertRefused(MailError.LIMIT, () -> undo.undo(ACCOUNT, phone, RecoveryRun.QUIET));
        assertEquals(
                MESSAGES,
                timed("out of Trash", () -> PastRig.bringBack(past.missing, ALL, RecoveryRun.QUIET))
                        .messages());

        past.phone.delete("A");
        List<Loss> losses =
                timed(
                        "missing",
                        () -> past.missing.list(ACCOUNT, Optional.empty(), Optional.empty()));
        assertEquals(List.of((long) MESSAGES), losses.stream().map(Loss::messages).toList());
        var one =
                new MissingMail.Choice(
                        Set.of(new LossId(losses.getFirst().id())),
                        Optional.empty(),
                        Optional.empty(),
                        Set.of());
        assertEquals(
                MESSAGES,
                timed("deleted", () -> PastRig.bringBack(past.missing, one, RecoveryRun.QUIET))
                        .messages());
        assertEquals(MESSAGES, past.mailbox("A").messages().count());

        var reader = new AccountPast(past.node, past.rig.store().messages(), past.groups);
        PastRig.assertRefused(MailError.LIMIT, () -> reader.withMessageId(ACCOUNT, "a@b"));
        past.phone.delete("A");
        // Three million messages have vanished, although two million of them are back.
        PastRig.assertRefused(
                MailError.LIMIT, () -> PastRig.bringBack(past.missing, ALL, PastRig.PREVIEW));
    }
}
