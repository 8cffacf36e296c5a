package io.culver.standalone.operator;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.standalone.operator.Custody.Account;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/**
 * The second part of the simulated operator: takes the steps while months pass, on {@link Twins}.
 * It checks:
 *
 * <ol>
 *   <li>What could be restored when a hold was placed, and all later mail, is in its export.
 *   <li>Users, support and other administrators get the same answers with and without holds.
 *   <li>After the releases and their delay, the stores are equal.
 *   <li>A search finds what a plain scan does.
 *   <li>Nothing that needs four eyes happens with two.
 * </ol>
 */
final class HoldSimulation {
    /** The standby's simulation switches sites under hold. The others destroy nothing. */
    static final Set<Step> LEFT_OUT =
            Set.of(
                    Step.SWITCH_SITES,
                    Step.LOSE_SITE,
                    Step.CANCEL,
                    Step.TASK,
                    Step.ACT_FOR_OTHERS,
                    Step.LOCK_OUT,
                    Step.ENCRYPT,
                    Step.HAND_NAME_ON);

    /** The steps are dealt to this many seeds in a row, from seed 0 on. */
    static final int HANDS = 3;

    /** Each seed takes these in addition. */
    private static final List<Step> FREQUENT =
            List.of(Step.ADD, Step.EXPUNGE, Step.HOLD, Step.WAIT);

    /**
     * All is read after these, and whenever days have passed. Other steps leave their traces for
     * then.
     */
    private static final Set<Step> AT_ONCE =
            Set.of(Step.DROP_PAST, Step.DELETE_NOW, Step.REMOVE_DOMAIN, Step.MOVE, Step.EXPORT);

    private static final List<String> ADMINISTRATORS =
            List.of(Twins.ROOT, Twins.PANEL, Twins.SUPPORT);
    private static final Duration PER_STEP = Duration.ofSeconds(2);

    /** Longer than each retention, and than the delay of a release. */
    private static final Duration LONG = Duration.ofDays(32);

    private final HoldWorld world;
    private final CustomerSteps customer;
    private final Officers officers;
    private final OperatorSteps operator;
    private final Onlookers onlookers;

    private HoldSimulation(HoldWorld world, Duration patience) {
        this.world = world;
        customer = new CustomerSteps(world);
        officers = new Officers(world);
        operator = new OperatorSteps(world, officers);
        onlookers = new Onlookers(world.beginning, patience);
    }

    static List<Step> stepsOf(long seed) {
        List<Step> steps = new ArrayList<>(FREQUENT);
        List<Step> deck = new ArrayList<>(List.of(Step.values()));
        deck.removeAll(LEFT_OUT);
        Collections.shuffle(deck, new SplittableRandom(seed / HANDS));
        for (int i = Math.floorMod(seed, HANDS); i < deck.size(); i += HANDS) {
            steps.add(deck.get(i));
        }
        Collections.shuffle(steps, new SplittableRandom(seed));
        steps.addAll(0, List.of(Step.EXPUNGE, Step.PACK, Step.BACK_UP, Step.HOLD));
        steps.add(Step.OUTWAIT_RETENTION);
        return steps;
    }

    /**
     * Returns the steps that have succeeded. A failure has the whole story.
     *
     * @param patience as for {@link Onlookers}
     */
    static Set<Step> run(long seed, List<Step> steps, Duration patience, Path folder)
            throws IOException {
        try (var world = new HoldWorld(seed, folder)) {
            try {
                return new HoldSimulation(world, patience).run(steps);
            } catch (AssertionError | RuntimeException | IOException failure) {
                throw new AssertionError(
                        "seed %s: %s%n%s"
                                .formatted(
                                        seed, failure.getMessage(), String.join("\n", world.story)),
                        failure);
            }
        }
    }

    private Set<Step> run(List<Step> steps) throws IOException {
        Set<Step> succeeded = EnumSet.noneOf(Step.class);
        for (Step step : steps) {
            Instant before = world.clock.instant();
            world.story.add(step + " at " + before);
            if (take(step)) {
                succeeded.add(step);
            }
            world.clock.advance(PER_STEP);
            boolean mayShow =
                    Duration.between(before, world.clock.instant()).toDays() > 0
                            || AT_ONCE.contains(step);
            inspect(world.here, mayShow ? List.of(world.oneOf(callers(world.here))) : List.of());
        }
        finish();
        return succeeded;
    }

    private boolean take(Step step) throws IOException {
        return switch (step) {
            case ADD -> customer.add().isPresent();
            case DELIVER -> customer.deliver(account());
            case EXPUNGE -> customer.expunge(account());
            case EXPIRE -> customer.expire(account());
            case DELETE_MAILBOX -> customer.deleteMailbox(account());
            case SET_RETENTION -> customer.setRetention(account());
            case DROP_PAST -> customer.dropPast(account());
            case BRING_BACK -> customer.bringBack(account());
            case SHARE -> customer.share(account());
            case RENAME -> customer.rename(account());
            case DELETE -> customer.delete(account());
            case DELETE_NOW -> customer.deleteNow(account());
            case UNDELETE ->
                    customer.delete(account()) && pass(Duration.ofHours(2)) && customer.undelete();
            case REMOVE_DOMAIN -> customer.removeDomain();
            case INDEX -> customer.call(Twins.ROOT, "search rebuild", account());
            case DECLARE_ORIGINAL -> operator.run("account resync --all");
            case PACK -> operator.pack(account());
            case UNPACK -> operator.unpack();
            case MOVE -> operator.move(account());
            case ERASE -> operator.erase(account());
            case BACK_UP -> operator.backUp();
            case RESTORE -> operator.restore();
            case KILL -> operator.kill();
            case IMPORT -> operator.importTwice(account(), "--follow-deletions");
            case FOLLOW -> operator.follow();
            case TO_BUCKET -> operator.run("objects move");
            case FROM_BUCKET -> operator.run("objects return");
            case ROTATE_KEY -> operator.rotateKey();
            case WAIT -> pass(Duration.ofHours(world.oneOf(List.of(2, 60, 200, 380))));
            case OUTWAIT_RETENTION -> outwait();
            case HOLD -> officers.hold(presentOrDeleted());
            case RELEASE -> matter().filter(officers::releaseLate).isPresent();
            case SEARCH -> matter().filter(officers::search).isPresent();
            case EXPORT -> matter().map(officers::export).isPresent();
            case SWITCH_SITES,
                    LOSE_SITE,
                    CANCEL,
                    TASK,
                    ACT_FOR_OTHERS,
                    LOCK_OUT,
                    ENCRYPT,
                    HAND_NAME_ON ->
                    throw new IllegalArgumentException(step.name());
        };
    }

    /** Mostly one under hold. */
    private Account account() throws IOException {
        Custody custody = world.here.custody;
        List<Account> present = custody.all(false);
        List<Account> held = present.stream().filter(custody::isUnderHold).toList();
        if (present.isEmpty()) {
            return newAccount();
        }
        return world.oneOf(held.isEmpty() || world.random.nextInt(4) == 0 ? present : held);
    }

    /** One that takes the place of a deleted account has something to lose, too. */
    private Account newAccount() throws IOException {
        Account account = customer.add().orElseThrow();
        if (!world.here.custody.duties.isEmpty()) {
            assertTrue(customer.expunge(account) && officers.hold(account));
        }
        return account;
    }

    private Account presentOrDeleted() throws IOException {
        List<Account> all = List.copyOf(world.here.custody.accounts.values());
        return all.isEmpty() ? account() : world.oneOf(all);
    }

    private Optional<String> matter() {
        return world.any(world.here.custody.matters());
    }

    private boolean pass(Duration time) {
        world.pass(time);
        return true;
    }

    private boolean outwait() throws IOException {
        world.pass(LONG);
        for (Twins twins : world.installations) {
            twins.each(Twin::runRounds);
        }
        return true;
    }

    private static List<String> callers(Twins twins) {
        return Stream.concat(
                        ADMINISTRATORS.stream(),
                        twins.custody.all(false).stream().map(it -> it.name).limit(1))
                .toList();
    }

    private void inspect(Twins twins, List<String> callers) throws IOException {
        Instant now = world.clock.instant();
        for (Account account : twins.custody.all(false)) {
            twins.custody.has(account, Onlookers.compareMail(twins, account.name), now);
        }
        twins.custody.age(now);
        for (String caller : callers) {
            if (ADMINISTRATORS.contains(caller)) {
                onlookers.compare(
                        twins,
                        caller,
                        CustomerSteps.NAMES.stream()
                                .limit(Math.max(1, twins.held.accounts.size()))
                                .toList());
            } else {
                twins.each(it -> it.logIn(caller));
                onlookers.compare(twins, caller, List.of(caller));
            }
        }
    }

    private void finish() throws IOException {
        world.story.add("the end");
        for (Twins twins : world.installations) {
            world.here = twins;
            twins.custody.age(world.clock.instant());
            twins.custody.matters().forEach(officers::export);
            inspect(twins, callers(twins));
            officers.releaseAll();
        }
        // The releases take effect; what has expired meanwhile is swept; the last checkpoints go.
        world.pass(LONG);
        world.pass(LONG);
        var _ = outwait();
        for (Twins twins : world.installations) {
            inspect(twins, List.of(Twins.ROOT));
            if (twins.isEncrypted()) {
                world.pass(Duration.ofDays(8));
                twins.rotateMasterKey(world.clock);
            }
            twins.requireEqualStores(world.words.keySet());
        }
    }
}
