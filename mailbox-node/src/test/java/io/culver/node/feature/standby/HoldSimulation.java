package io.culver.node.feature.standby;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.accounts.store.DirectorySlice;
import io.culver.accounts.store.Registry;
import io.culver.mailbox.store.Store;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.node.feature.standby.follower.SiteErasure;
import io.culver.node.feature.standby.follower.StandbyPass;
import io.culver.node.feature.standby.rescue.SiteRescue;
import io.culver.node.feature.standby.store.HoldRows;
import io.culver.runtime.Parallel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/**
 * Runs the steps of a seed on a pair of sites twice: with legal holds, and without. Its invariants:
 *
 * <ul>
 *   <li>1: both sites, and the export, have all that could be restored when a hold was placed, and
 *       all later mail. What a lost primary has got and deleted is in a pack.
 *   <li>2: users and administrators get the same answers in both runs.
 *   <li>3: after the releases, both runs have stored the same.
 *   <li>4: a search equals a scan of the export.
 *   <li>6: nothing that needs four eyes happens with two.
 * </ul>
 */
final class HoldSimulation {
    enum Step {
        HOLD,
        RELEASE,
        DROPPED_ROW,
        MONTHS,
        ERASE,
        DISCARD,
        KEEP,
        RESTORE,
        NEW_STANDBY,
        SWITCH,
        RESCUE,
        GIVE_UP
    }

    private static final int STEPS = 8;

    /** An account as the model has it. The model is the same in both runs. */
    private static final class Person {
        final String name;
        final AccountId id;
        final Set<String> present = new TreeSet<>();

        /** Under hold, what must be kept. Otherwise, what can certainly be restored. */
        final Set<String> kept = new TreeSet<>();

        boolean isLive = true;
        boolean isHeld;

        Person(int number) {
            name = "user" + number;
            id = FollowedPrimary.id(number);
        }

        void forgetPast() {
            if (!isHeld) {
                kept.retainAll(present);
            }
        }
    }

    private final HoldPair pair;
    private final HoldMutant mutant;
    private final boolean hasHolds;
    private final RandomGenerator random;
    private final RandomGenerator faults;
    private final List<Person> people = new ArrayList<>();
    private final List<Step> steps = new ArrayList<>();
    private final List<String> answers = new ArrayList<>();
    private final List<String> remains = new ArrayList<>();
    private int messages;

    private HoldSimulation(long seed, HoldMutant mutant, boolean hasHolds, Path folder)
            throws IOException {
        this.mutant = mutant;
        this.hasHolds = hasHolds;
        random = new SplittableRandom(seed);
        faults = new SplittableRandom(-seed);
        pair = new HoldPair(Files.createTempDirectory(folder, "run"), mutant);
    }

    /** Returns the steps, or fails with the invariant that does not hold. */
    @CanIgnoreReturnValue
    static List<Step> run(long seed, HoldMutant mutant, Path folder) throws IOException {
        var held = new HoldSimulation(seed, mutant, true, folder);
        try {
            Parallel.inTurn(held::run);
            var twin = new HoldSimulation(seed, HoldMutant.NONE, false, folder);
            Parallel.inTurn(twin::run);
            assertIterableEquals(twin.answers, held.answers, "invariant 2");
            assertIterableEquals(twin.remains, held.remains, "invariant 3");
            return held.steps;
        } catch (AssertionError | RuntimeException failure) {
            throw new AssertionError("seed " + seed + " " + held.steps + ": " + failure, failure);
        }
    }

    private void run() {
        try (pair) {
            pair.join();
            pair.settle();
            use(live());
            hold(live());
            for (int i = 0; i < STEPS; i++) {
                use(live());
                use(live());
                if (random.nextInt(3) == 0) {
                    destroy(live());
                }
                follow();
                steps.add(any(List.of(Step.values())));
                take(steps.getLast());
                follow();
                check();
            }
            held().forEach(this::release);
            countDays(31);
            pair.jump(100);
            pair.jump(100);
            List.of(pair.primary, pair.standby).forEach(this::noteRemains);
        }
    }

    private void take(Step step) {
        switch (step) {
            case HOLD -> hold(live());
            case RELEASE -> held().stream().findFirst().ifPresent(this::releaseAndWait);
            case DROPPED_ROW -> held().stream().findFirst().ifPresent(this::dropRow);
            case MONTHS -> {
                pair.jump(100);
                people.forEach(Person::forgetPast);
            }
            case ERASE -> erase(live());
            case DISCARD, KEEP -> reinit(live(), step == Step.KEEP);
            case RESTORE -> restore(live());
            case NEW_STANDBY -> pair.replaceStandby();
            case SWITCH -> pair.switchOver();
            case RESCUE -> rescue(live());
            case GIVE_UP -> loseForGood(live());
        }
    }

    /** Without holds, there is nothing to count, and one pass is quicker. */
    private void countDays(int days) {
        if (hasHolds) {
            pair.count(days);
        } else {
            pair.jump(days);
        }
    }

    private <T> T any(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }

    private List<Person> held() {
        return people.stream().filter(it -> it.isHeld).toList();
    }

    /** Adds accounts until there are two. */
    private Person live() {
        while (people.stream().filter(it -> it.isLive).count() < 2) {
            var added = new Person(people.size());
            people.add(added);
            pair.primary.site.add(added.id, added.name);
        }
        return any(people.stream().filter(it -> it.isLive).toList());
    }

    private String newText() {
        return "Subject: %s\r\n\r\n%s\r\n".formatted(++messages, any(List.of("plum", "pear")));
    }

    private void deliver(Person to) {
        String text = newText();
        pair.primary.site.deliver(to.id, text);
        to.present.add(text);
        to.kept.add(text);
    }

    private void use(Person person) {
        deliver(person);
        if (random.nextBoolean()) {
            String text = any(List.copyOf(person.present));
            pair.primary.site.expunge(person.id, text::equals);
            person.present.remove(text);
        }
    }

    /** Before the standby has the last mail. */
    private void destroy(Person person) {
        deliver(person);
        if (random.nextBoolean()) {
            pair.primary.site.expunge(person.id, _ -> true);
            person.present.clear();
            // Without a hold, a standby that lacks dropped entries would wait for an operator.
            pair.settle();
            pair.primary.site.node.owners().retention().dropPast(person.id);
        } else {
            pair.primary.deleteNow(person.name);
            person.isLive = false;
        }
        person.forgetPast();
    }

    private void hold(Person person) {
        person.isHeld = true;
        if (hasHolds) {
            assertEquals(List.of(), pair.primary.hold(person.name));
        } else {
            pair.settle();
        }
    }

    private void release(Person person) {
        if (hasHolds) {
            checkEvidence(person);
            pair.primary.release(person.name);
        }
    }

    private void releaseAndWait(Person person) {
        release(person);
        follow();
        countDays(29);
        check();
        person.isHeld = false;
        countDays(2);
        people.forEach(Person::forgetPast);
    }

    /** The primary loses the row, sweeps nothing, and gets the row back just in time. */
    private void dropRow(Person person) {
        pair.jump(100);
        Optional<Registry.Row> row =
                hasHolds ? Optional.of(pair.dropHold(person.id)) : Optional.empty();
        follow();
        for (int day = 0; day < 29; day++) {
            pair.clock.advance(Duration.ofDays(1));
            pair.standby.site.pass();
            pair.standby.count();
        }
        pair.standby.site.sweep();
        people.forEach(Person::forgetPast);
        check();
        row.ifPresent(
                it -> assertTrue(pair.primary.site.here.guardedAccounts().registry().add(it)));
    }

    private void erase(Person person) {
        var login = new LoginName(person.name);
        pair.primary.site.core.accounts().accounts().deletion().delete(login);
        person.isLive = false;
        follow();
        var atPrimary =
                new SiteErasure(
                        pair.primary.site.node, mutant == HoldMutant.ERASE_TELLS, true, _ -> false);
        for (int i = 0; i < 2; i++) {
            blindIf(
                    HoldMutant.ERASE,
                    pair.primary,
                    () -> answer(() -> atPrimary.erase(login, Optional.empty())));
        }
        refusable(() ->
                new SiteErasure(pair.standby.site.node, true, true, _ -> false)
                        .erase(login, Optional.empty()));
    }

    private void reinit(Person person, boolean keeps) {
        pair.settle();
        if (keeps) {
            pair.standby.reinit(Optional.of(person.name), true);
            checkPacked(person, person.kept);
        } else {
            refusable(() -> pair.standby.reinit(Optional.of(person.name), false));
        }
    }

    private void restore(Person person) {
        pair.clock.advance(Duration.ofHours(2));
        Instant at = pair.clock.instant();
        pair.clock.advance(Duration.ofSeconds(1));
        pair.primary.deleteNow(person.name);
        person.isLive = false;
        answer(() -> counts(pair.primary.run(new RestoreSite(at, false), HoldDesk.ADMINISTRATOR)));
    }

    private static List<Long> counts(RestoreSite.Progress it) {
        return List.of(it.accounts(), it.undeleted(), it.messages(), it.failed());
    }

    /** The primary is lost as soon as it has acknowledged a hold. */
    private void loseForGood(Person person) {
        pair.settle();
        hold(person);
        pair.force();
        pair.giveUp();
        pair.replaceStandby();
    }

    /** Only the lost primary has a hold, a message, and a deleted one. */
    private void rescue(Person person) {
        pair.settle();
        pair.standby.site.asStandby.setPaused(true);
        person.isHeld = true;
        if (hasHolds) {
            assertEquals(1, pair.primary.hold(person.name).size(), "invariant 1: no warning");
        }
        String deleted = newText();
        pair.primary.site.deliver(person.id, deleted);
        pair.primary.site.expunge(person.id, deleted::equals);
        deliver(person);
        pair.force();
        List<String> commands = new ArrayList<>();
        SiteRescue.Sums sums = pair.primary.site.rescue(commands::add);
        answers.add(sums.messages() + " " + sums.outcomes() + " " + commands);
        pair.join();
        blindIf(HoldMutant.RESCUED_FORK, pair.standby, pair::settle);
        blindIf(
                HoldMutant.DISCARD,
                pair.standby,
                () -> {
                    refusable(() -> pair.standby.reinit(Optional.empty(), false));
                    pair.settle();
                });
        pair.standby.reinit(Optional.empty(), true);
        checkPacked(person, Set.of(deleted));
    }

    /** Passes over some parts that meet faults, each with a sweep, and then all that is left. */
    private void follow() {
        for (int left = faults.nextInt(3); left > 0; left--) {
            Set<Integer> parts =
                    SimulatedSite.ALL.stream()
                            .filter(it -> it == 0 || faults.nextBoolean())
                            .collect(Collectors.toSet());
            unkindly(
                    pair.standby,
                    () -> new StandbyPass(pair.standby.site.node, parts).run(_ -> {}));
            pair.standby.site.sweep();
        }
        pair.settle();
        assertEquals(List.of(), pair.leftOut(), "invariant 1: left out");
    }

    /** Fails some writes, before or after their effect. */
    private void unkindly(HoldDesk desk, Runnable work) {
        Thread own = Thread.currentThread();
        desk.site.onStore =
                (name, arguments, call) -> {
                    boolean isWrite =
                            Thread.currentThread().equals(own)
                                    && SiteSimulation.WRITES.contains(
                                            name.substring(name.indexOf('.') + 1));
                    failSometimes(isWrite);
                    Optional<Object> result = mutant.onStore().around(name, arguments, call);
                    failSometimes(isWrite);
                    return result;
                };
        try {
            work.run();
        } catch (SiteSimulation.Kill | MailException _) {
            desk.site.node.owners().evictAll();
        } finally {
            desk.site.onStore = mutant.onStore();
        }
    }

    private void failSometimes(boolean isWrite) {
        if (isWrite && faults.nextInt(20) == 0) {
            if (faults.nextBoolean()) {
                throw new SiteSimulation.Kill();
            }
            throw new MailException(MailError.OUTCOME_UNKNOWN, "timeout");
        }
    }

    private void blindIf(HoldMutant wanted, HoldDesk desk, Runnable work) {
        desk.site.onStore = mutant == wanted ? HoldMutant.blind() : mutant.onStore();
        work.run();
        desk.site.onStore = mutant.onStore();
    }

    private static void refusable(Runnable command) {
        try {
            command.run();
        } catch (MailException refusal) {
            assertTrue(
                    Set.of(MailError.CANNOT, MailError.NO_SUCH_ACCOUNT).contains(refusal.error()),
                    refusal::toString);
        }
    }

    private void answer(Supplier<Object> command) {
        try {
            answers.add(command.get().toString());
        } catch (MailException refusal) {
            answers.add(refusal.toString());
        }
    }

    private void check() {
        SimulatedSite site = pair.primary.site;
        site.accounts()
                .forEach(it ->
                        answers.add(
                                it.login()
                                        + " "
                                        + site.texts(it.account(), site.state(it.account()))));
        SiteStatus status = pair.primary.run(new ShowSite(), HoldDesk.ADMINISTRATOR);
        answers.add(
                status.leftOut() + " " + status.exceptions() + " " + status.rescuesDue().size());
        for (Person person : hasHolds ? held() : List.<Person>of()) {
            for (HoldDesk desk : List.of(pair.primary, pair.standby)) {
                assertHas(
                        person,
                        desk.stored(person.id),
                        desk == pair.primary ? "the primary" : "the standby");
            }
        }
    }

    private static void assertHas(Person person, Set<String> texts, String place) {
        assertEquals(
                List.of(),
                person.kept.stream().filter(it -> !texts.contains(it)).toList(),
                "invariant 1: " + place + " lacks mail of " + person.name);
    }

    private void checkPacked(Person person, Set<String> texts) {
        if (hasHolds && person.isHeld) {
            texts.forEach(
                    it -> assertTrue(pair.standby.hasPacked(it), "invariant 1: no pack has " + it));
        }
    }

    private void checkEvidence(Person person) {
        Set<String> exported = pair.primary.export(person.name);
        assertHas(person, exported, "the export");
        assertEquals(
                exported.stream()
                        .filter(it -> it.contains("plum"))
                        .map(it -> it.replaceAll("\\D", ""))
                        .collect(Collectors.toSet()),
                pair.primary.search(person.name, "plum"),
                "invariant 4");
    }

    private void noteRemains(HoldDesk desk) {
        Store store = desk.site.raw;
        for (Person it : people) {
            remains.add(
                    List.of(
                                    it.name,
                                    desk.keeps(it.id),
                                    desk.stored(it.id),
                                    store.accountLog().head(it.id).isPresent(),
                                    store.accounts().directory().findDeletion(it.id).isPresent())
                            .toString());
        }
        desk.site
                .node
                .records()
                .keys(
                        DirectorySlice.ALL,
                        keys ->
                                keys.stream()
                                        .filter(HoldRows::isSecret)
                                        .forEach(it -> remains.add(it.toString())));
    }
}
