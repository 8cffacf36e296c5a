package io.culver.node.feature.past;

import static io.culver.node.feature.past.PastRig.ACCOUNT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.DiscardedMail;
import io.culver.mailbox.domain.NewMessage;
import io.culver.mailbox.domain.Request;
import io.culver.model.EmailId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.SpecialUse;
import io.culver.node.feature.past.history.EmailSet;
import io.culver.node.feature.past.history.RecoveryRun;
import io.culver.node.feature.past.timeline.Found;
import io.culver.node.feature.past.timeline.Loss;
import io.culver.node.feature.past.timeline.LossId;
import io.culver.node.feature.past.timeline.MissingMail;
import io.culver.node.feature.past.timeline.Reading;
import io.culver.node.feature.past.timeline.Row;
import io.culver.node.feature.past.timeline.RowName;
import io.culver.node.feature.past.timeline.RowRange;
import io.culver.testkit.proof.NewSeeds;
import io.culver.testkit.proof.Proof;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Accidents and undos in any order, also by ids that were shown long ago, neither lose nor double
 * mail.
 */
class RandomUndoTest {
    private static final int MESSAGES = 12;
    private static final int STEPS = 40;

    private final PastRig past = new PastRig();
    private final Random random = new Random();
    private final List<RowName> shown = new ArrayList<>();

    static IntStream seeds() {
        return IntStream.range(0, Integer.getInteger("seeds", 2));
    }

    static IntStream newSeeds() {
        return IntStream.range(0, 10).map(it -> Math.toIntExact(NewSeeds.FIRST + it));
    }

    @Proof
    @ParameterizedTest
    @MethodSource("newSeeds")
    void eachMessageIsThereOnceWithNewSeeds(int seed) {
        eachMessageIsThereOnceInTheEnd(seed);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void eachMessageIsThereOnceInTheEnd(int seed) {
        random.setSeed(seed);
        past.nobody.execute(
                new Request.CreateMailbox(PastRig.name("Junk"), Optional.of(SpecialUse.JUNK)));
        List.of("INBOX", "A/a", "A", "B").forEach(it -> past.fill(it, MESSAGES / 4));
        for (int step = 0; step < STEPS; step++) {
            try {
                act();
            } catch (MailException refusal) {
                assertTrue(
                        Set.of(MailError.ALREADY_EXISTS, MailError.HAS_CHILDREN, MailError.CANNOT)
                                .contains(refusal.error()),
                        () -> refusal + past.history());
            }
            assertEquals(Set.copyOf(emails()).size(), emails().size(), past::history);
            for (Row it : found().rows()) {
                shown.add(it.range());
                it.result().ifPresent(result -> shown.add(result.range()));
            }
            for (Loss it : past.timelines.losses(ACCOUNT)) {
                shown.add(new LossId(it.id()));
                Reading reading = past.timelines.of(ACCOUNT);
                assertEquals(
                        it.messages(),
                        past.missing.messages(reading, reading.own(), new LossId(it.id())).count(),
                        () -> it + past.history());
            }
        }
        pressAll();
        assertEquals(LongStream.rangeClosed(1, MESSAGES).boxed().toList(), emails(), past::history);
        assertEquals(List.of(), past.timelines.losses(ACCOUNT), past::history);
    }

    private void pressAll() {
        Set<RowRange> refused = new HashSet<>();
        for (int presses = 0; ; presses++) {
            Found found = found();
            List<RowRange> offered =
                    found.rows().stream()
                            .filter(it ->
                                    !found.present().undoRemoves(it)
                                            && found.present().canUndo(it, it.emails()))
                            .map(Row::range)
                            .filter(it -> !refused.contains(it))
                            .toList();
            if (offered.isEmpty()) {
                return;
            }
            assertTrue(presses < 5 * STEPS, () -> offered + past.history());
            RowRange row = any(offered);
            long before = kept();
            try {
                undo(row, Optional.empty());
            } catch (MailException taken) {
                assertEquals(MailError.ALREADY_EXISTS, taken.error());
                refused.add(row);
            }
            assertTrue(kept() >= before, () -> row + past.history());
        }
    }

    private void act() {
        PastRig.Device device = random.nextInt(4) == 0 ? past.laptop : past.phone;
        List<String> names =
                past.owner().current().mailboxes().stream()
                        .map(it -> it.name().value())
                        .sorted()
                        .toList();
        String from = any(names);
        String to = random.nextBoolean() ? "Trash" : any(names);
        long[] some = random.longs(MESSAGES, 1, MESSAGES + 1).toArray();
        boolean isFixed = Set.of("INBOX", "Trash", "Junk").contains(from);
        switch (random.nextInt(12)) {
            case 0, 1 -> device.move(from, to, some);
            case 2 -> {
                if (!from.equals(to)) {
                    device.copyAndExpunge(from, to, some);
                }
            }
            case 3 -> device.expunge(to, some);
            case 4 -> device.flag(from, "+\\Deleted", some);
            case 5 -> {
                if (!isFixed) {
                    names.stream()
                            .filter(it -> (it + "/").startsWith(from + "/"))
                            .sorted(Comparator.reverseOrder())
                            .forEach(device::delete);
                }
            }
            case 6 -> {
                if (!isFixed) {
                    device.rename(from, to + "/" + PastRig.name(from).levels().getLast());
                }
            }
            case 7 ->
                    past.clock.advance(
                            random.nextInt(3) == 0 ? Duration.ofHours(25) : Duration.ofMinutes(6));
            case 8 -> device.create(any(List.of("A", "B", "A/a")));
            case 9 -> bringBack();
            default -> {
                EmailSet chosen =
                        EmailSet.with(LongStream.of(some).mapToObj(EmailId::new).toList());
                if (!shown.isEmpty()) {
                    undo(any(shown), Optional.of(chosen).filter(_ -> random.nextInt(3) == 0));
                }
            }
        }
    }

    private void bringBack() {
        if (random.nextInt(3) == 0) {
            PastRig.bringBack(
                    past.missing,
                    new MissingMail.Choice(Set.of(), Optional.empty(), Optional.empty(), Set.of()),
                    RecoveryRun.QUIET);
            assertEquals(List.of(), past.timelines.losses(ACCOUNT), past::history);
        }
    }

    private <T> T any(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }

    private void undo(RowName row, Optional<EmailSet> chosen) {
        Reading reading = past.timelines.of(ACCOUNT);
        var _ = past.timelines.undo(reading.row(reading.own(), row), chosen, RecoveryRun.QUIET);
    }

    private Found found() {
        Reading reading = past.timelines.of(ACCOUNT);
        return reading.all(reading.own());
    }

    /** The number of messages outside Trash and Junk. */
    private long kept() {
        AccountState now = past.owner().current();
        return now.mailboxes().stream()
                .filter(it -> DiscardedMail.kindOf(now, it).isEmpty())
                .mapToLong(it -> it.messages().count())
                .sum();
    }

    private List<Long> emails() {
        return past.owner().current().mailboxes().stream()
                .flatMap(it -> NewMessage.all(it.messages()).stream())
                .map(it -> it.email().value())
                .sorted()
                .toList();
    }
}
