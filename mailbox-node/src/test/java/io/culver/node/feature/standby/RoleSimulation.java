package io.culver.node.feature.standby;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.node.feature.standby.follower.FormerSites;
import io.culver.node.feature.standby.link.FormerPrimary;
import io.culver.node.feature.standby.link.Invitation;
import io.culver.node.feature.standby.link.LinkFailure;
import io.culver.node.feature.standby.link.Primary;
import io.culver.node.feature.standby.link.SiteLimits;
import io.culver.node.feature.standby.link.SiteRole;
import io.culver.node.feature.standby.store.Completeness;
import io.culver.node.feature.standby.store.Site;
import io.culver.node.feature.standby.store.SiteRows;
import io.culver.node.frame.api.TextForms;
import io.culver.runtime.Parallel;
import io.culver.testkit.ManualClock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Three sites whose operator types commands in any order, in any terminal. Commands, rows and the
 * calls that steer are Culver's own. Mail is a set of numbers, so that a seed costs little.
 */
final class RoleSimulation {
    private static final int STEPS = 30;

    /** Rules that look simpler. The simulation must find each. */
    enum Mutant {
        NONE,
        /** Each site knows only of its own promotion. */
        NOT_INHERITED,

        /** A rescue ends although it has failed. */
        FAILED_COUNTS_AS_DONE,
        /** A former primary is called only where it was. */
        FIXED_ADDRESS,
        /** It is trusted only by the token of its last standby. */
        NO_INVITATION,
        /** Only a higher term fences. */
        NO_FENCE_IN_SAME_TERM
    }

    /** A site, and what the model knows of it. */
    private static final class Place {
        final SimulatedSite site;
        final Set<Integer> mail = new TreeSet<>();

        /** What the primaries before it had acknowledged. */
        final Set<Integer> owed = new TreeSet<>();

        Optional<Place> followed = Optional.empty();
        String address = "";

        Place(SimulatedSite site) {
            this.site = site;
        }

        Site role() {
            return site.here.site().known();
        }

        FormerSites formers() {
            return new FormerSites(site.node);
        }

        boolean leadsTo(int message) {
            return mail.contains(message) || owed.contains(message);
        }
    }

    private final ManualClock clock = new ManualClock();
    private final RandomGenerator random;
    private final Mutant mutant;
    private final Map<String, Integer> seen;
    private final List<Place> places = new ArrayList<>();
    private final Set<Integer> givenUp = new HashSet<>();
    private final List<String> story = new ArrayList<>();
    private int messages;
    private boolean isUnkind;

    private RoleSimulation(long seed, Mutant mutant, Map<String, Integer> seen) {
        random = new SplittableRandom(seed);
        this.mutant = mutant;
        this.seen = seen;
    }

    /**
     * Fails with the invariant that does not hold.
     *
     * @param seen counts the commands that have succeeded
     */
    static void run(long seed, Mutant mutant, Map<String, Integer> seen) {
        var it = new RoleSimulation(seed, mutant, seen);
        try {
            Parallel.inTurn(it::run);
        } catch (AssertionError | RuntimeException failure) {
            throw new AssertionError(
                    "seed " + seed + ": " + failure + " after " + it.story, failure);
        } finally {
            it.places.forEach(place -> place.site.close());
        }
    }

    private void run() {
        for (int i = 0; i < 3; i++) {
            places.add(connect(new Place(new SimulatedSite(clock, random.nextLong()))));
        }
        places.forEach(this::move);
        follow(places.get(1), places.getFirst());
        isUnkind = true;
        for (int i = 0; i < STEPS; i++) {
            clock.advance(Duration.ofMinutes(random.nextInt(30) == 0 ? 1_000_000 : 1));
            members().stream()
                    .filter(it -> it.role().serves())
                    .forEach(it -> it.mail.add(messages++));
            step();
            members().stream()
                    .filter(it -> it.role().serves())
                    .forEach(this::checkNothingIsForgotten);
        }
        isUnkind = false;
        rescueAll();
    }

    private List<Place> members() {
        return places.stream().filter(it -> it.role().installation().isPresent()).toList();
    }

    private Place connect(Place place) {
        place.site.meanwhile = clock::advance;
        place.site.onStore =
                (name, _, call) -> {
                    if (name.equals("Registry.add") || name.equals("Registry.replace")) {
                        disturb();
                    }
                    return call.get();
                };
        place.site.onLink =
                (name, arguments, call) -> {
                    if (mutant == Mutant.NO_FENCE_IN_SAME_TERM
                            && arguments.contains(Primary.Action.FENCE)
                            && members().stream()
                                            .filter(it ->
                                                    it.role().serves()
                                                            && it.role().term()
                                                                    == place.role().term())
                                            .count()
                                    > 1) {
                        arguments.set(0, Primary.Action.STATE);
                    }
                    Optional<Object> result = call.get();
                    disturb();
                    boolean isDropped =
                            mutant == Mutant.NOT_INHERITED
                                    && name.equals("Primary.formerPrimaries");
                    return isDropped ? Optional.of(List.of()) : result;
                };
        return place;
    }

    private void disturb() {
        if (isUnkind && random.nextInt(50) == 0) {
            throw new MailException(MailError.OUTCOME_UNKNOWN, "interrupted");
        }
    }

    private void step() {
        Place at = members().get(random.nextInt(members().size()));
        Place other = places.get((places.indexOf(at) + random.nextInt(1, 3)) % 3);
        Map<String, Runnable> commands = new TreeMap<>();
        commands.put("move", () -> move(at));
        boolean isWrongTerminal = random.nextInt(8) == 0;
        if (at.role().serves() || isWrongTerminal) {
            commands.put("invite", () -> follow(other, at));
            commands.put("fence", () -> fence(at));
            commands.put("rescue", () -> rescue(at, other, false));
            commands.put("rescue by invitation", () -> rescue(at, other, true));
        }
        if (at.role().role().isStandby() || isWrongTerminal) {
            commands.put("pass", () -> pass(at));
            commands.put("exchange", () -> exchange(at));
            commands.put("switch", () -> switchTo(at));
            commands.put("force", () -> force(at));
        }
        if (isWrongTerminal) {
            commands.put("remove", () -> at.site.asPrimary.remove("other"));
            commands.put("give up", () -> giveUp(at));
            commands.put("resume", () -> at.site.asStandby.setPaused(false));
            commands.put("cancel", at.site.asPrimary::cancelDemotion);
        }
        var command = List.copyOf(commands.entrySet()).get(random.nextInt(commands.size()));
        boolean isDone = attempt(command.getValue());
        seen.merge(command.getKey(), isDone ? 1 : 0, Integer::sum);
        story.add(
                "%s %s %s%s"
                        .formatted(
                                places.indexOf(at),
                                command.getKey(),
                                places.indexOf(other),
                                isDone ? "" : " fails"));
    }

    private static boolean attempt(Runnable command) {
        try {
            command.run();
            return true;
        } catch (MailException | LinkFailure _) {
            return false;
        }
    }

    /** Its former name then leads to any site. A standby is given the new one. */
    private void move(Place place) {
        SimulatedSite heir = places.get(random.nextInt(places.size())).site;
        String before = place.address;
        place.address = "site" + random.nextLong() + ":1";
        for (Place it : places) {
            it.site.addresses.put(place.address, place.site);
            if (!it.role().role().isStandby()) {
                it.site.addresses.put(before, heir);
            }
        }
    }

    private static void follow(Place standby, Place primary) {
        try {
            standby.site.asStandby.follow(
                    primary.address, primary.site.asPrimary.add("other"), false);
        } finally {
            // An interrupted command may have changed the link.
            if (standby.site
                    .here
                    .rows()
                    .link()
                    .filter(it -> it.fingerprint().equals(primary.site.fingerprint()))
                    .isPresent()) {
                standby.followed = Optional.of(primary);
            }
        }
        standby.owed.addAll(primary.owed);
    }

    private static void fence(Place at) {
        if (at.role().serves()) {
            at.formers().fence();
        }
    }

    private static void exchange(Place at) {
        at.role().require("it does not follow", SiteRole.STANDBY);
        at.formers().exchange();
    }

    /** Stores what a whole pass would. */
    private void pass(Place standby) {
        standby.role().require("it does not follow", SiteRole.STANDBY);
        Primary.State state = standby.site.node.primary().steer(Primary.Action.STATE, "");
        Place primary = standby.followed.orElseThrow();
        standby.mail.addAll(primary.mail);
        Optional<Instant> now = Optional.of(clock.instant());
        var parts =
                Collections.nCopies(
                        SiteLimits.PARTS,
                        new Completeness.Part(now, List.of(), state.demotion(), 0));
        standby.site
                .here
                .rows()
                .advance(it -> new Completeness(it.epoch(), parts, it.cursors(), Optional.empty()));
        primary.site
                .here
                .rows()
                .updateStandbyReport(it ->
                        new SiteRows.StandbyReport(
                                it.passes(),
                                clock.instant(),
                                now,
                                0,
                                true,
                                false,
                                Optional.empty()));
    }

    private void switchTo(Place standby) {
        pass(standby);
        Place primary = standby.followed.orElseThrow();
        primary.site.asPrimary.demote(() -> {});
        pass(standby);
        standby.site.asStandby.promote();
        standby.owed.addAll(primary.owed);
    }

    private static void force(Place at) {
        boolean isStandby = at.role().role().isStandby();
        if (isStandby) {
            at.site.asStandby.setPaused(true);
        }
        at.site.asStandby.force(false);
        if (isStandby) {
            at.owed.addAll(at.followed.orElseThrow().mail);
        }
    }

    private void giveUp(Place at) {
        if (at.role().serves() && !at.site.here.formers().due().isEmpty()) {
            IntStream.range(0, messages).filter(it -> !at.mail.contains(it)).forEach(givenUp::add);
        }
        var _ = at.formers().giveUp(Optional.empty());
    }

    private void rescue(Place at, Place from, boolean isInvited) {
        if (!members().contains(from) || (isInvited && mutant == Mutant.NO_INVITATION)) {
            throw new LinkFailure("no such site");
        }
        Optional<Invitation> invitation =
                isInvited ? Optional.of(from.site.asPrimary.add("other")) : Optional.empty();
        Optional<String> address =
                Optional.of(from.address).filter(_ -> isInvited || mutant != Mutant.FIXED_ADDRESS);
        FormerPrimary old = at.formers().open(address, invitation);
        Place found = placeOf(old).orElseThrow();
        assertFalse(found.role().serves(), "invariant 7: a site serves during its rescue");
        boolean fails = isUnkind && random.nextInt(4) == 0;
        if (!fails) {
            at.mail.addAll(found.mail);
        }
        if (!fails || mutant == Mutant.FAILED_COUNTS_AS_DONE) {
            at.formers().close(old);
            at.owed.addAll(found.owed);
        }
    }

    private Optional<Place> placeOf(FormerPrimary former) {
        return places.stream().filter(it -> it.site.fingerprint().equals(former.site())).findAny();
    }

    /**
     * For each message that a primary lacks, a rescue is due, or was given up, from a site that has
     * it, or knows where it is.
     */
    private void checkNothingIsForgotten(Place primary) {
        List<Integer> lacked =
                primary.owed.stream()
                        .filter(it -> !primary.mail.contains(it) && !givenUp.contains(it))
                        .toList();
        if (lacked.isEmpty()) {
            return;
        }
        List<Place> due =
                primary.site.here.formers().all().stream()
                        .filter(it -> it.standing() != FormerPrimary.Standing.RESCUED)
                        .flatMap(it -> placeOf(it).map(Stream::of).orElseGet(places::stream))
                        .toList();
        for (int message : lacked) {
            assertTrue(
                    due.stream().anyMatch(it -> it.leadsTo(message)),
                    () ->
                            "invariant 7: site "
                                    + places.indexOf(primary)
                                    + " lacks mail, and no rescue is due");
        }
    }

    /** Does as the manual says, until one primary has all mail. */
    private void rescueAll() {
        places.forEach(this::move);
        for (int i = 0; i < 2 * places.size(); i++) {
            Place latest =
                    Collections.max(
                            members(),
                            Comparator.comparingInt((Place it) -> it.role().term())
                                    .thenComparing(it -> it.role().serves()));
            serve(latest);
            Optional<Place> other =
                    members().stream().filter(it -> !latest.mail.containsAll(it.mail)).findFirst();
            if (other.isEmpty()) {
                return;
            }
            if (other.get().role().serves() || other.get().role().role().isReplaced()) {
                rescueSomehow(latest, other.get());
            } else {
                serve(other.get());
            }
        }
        throw new AssertionError("invariant 7: no site gets all mail");
    }

    private void serve(Place place) {
        clock.advance(Duration.ofMinutes(1));
        if (!attempt(place.site.asPrimary::cancelDemotion)) {
            force(place);
        }
    }

    private void rescueSomehow(Place at, Place from) {
        Optional<String> token =
                at.site
                        .here
                        .formers()
                        .find(from.site.fingerprint())
                        .flatMap(FormerPrimary::link)
                        .map(it -> Invitation.hash(TextForms.format(it.token())));
        boolean isTrusted =
                token.isPresent()
                        && token.equals(from.role().standby().flatMap(Site.Standby::token));
        assertDoesNotThrow(
                () -> rescue(at, from, !isTrusted), "invariant 7: no rescue is possible");
    }
}
