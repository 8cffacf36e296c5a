package io.culver.mailbox.handover;

import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Release;
import io.culver.model.Version;
import io.culver.model.time.Clocks;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The processes that are connected to this mailbox node, and those that it has lost. It is in
 * memory, so that it answers while the store is away. Thread-safe.
 */
public final class Roster {
    /** A lost process that nothing replaces is forgotten after this time. */
    public static final Duration MEMORY = Duration.ofHours(1);

    /** All processes have found a node this long after it has found itself. */
    public static final Duration DISCOVERY = Duration.ofSeconds(15);

    public static final int LOSSES = 1_000;

    /** The server notices within this time that a caller is silent. */
    private static final Duration SILENCE = Duration.ofSeconds(45);

    private final String ownInstance;
    private final Clock clock;

    /** Twice while the end of its earlier connection is not noticed. */
    private final List<Member> connected = new ArrayList<>();

    private final Set<String> leaving = new HashSet<>();
    private final List<Loss> losses = new ArrayList<>();
    private final Map<String, Instant> departures = new HashMap<>();
    private final Map<Member, Instant> newcomers = new HashMap<>();
    private Instant found = Instant.EPOCH;

    /**
     * A process.
     *
     * @param role empty if it has named none, and has no certificate
     * @param version absent if it has named none
     */
    public record Member(String role, String name, String instance, Optional<Version> version) {}

    /** A process that has vanished without saying that it stops. */
    public record Loss(String role, String name, Instant time) {}

    public Roster(String ownInstance, Clock clock) {
        this.ownInstance = ownInstance;
        this.clock = clock;
    }

    /** A new process makes up for the loss of its namesake, or else for the oldest of its role. */
    public synchronized void add(Member member) {
        if (!connected.contains(member)) {
            Optional<Loss> loss =
                    losses().stream()
                            .filter(it -> it.role.equals(member.role))
                            .min(Comparator.comparing(it -> !it.name.equals(member.name)));
            loss.ifPresentOrElse(losses::remove, () -> noteNewcomer(member));
        }
        if (member.instance.equals(ownInstance)) {
            found = Clocks.monotonic(clock).instant();
        }
        connected.add(member);
    }

    private void noteNewcomer(Member member) {
        if (isComplete()) {
            newcomers.put(member, Clocks.monotonic(clock).instant());
        }
    }

    /** A silent connection is noticed late, so the replacement can be there first. */
    private boolean isReplaced(Member gone) {
        Instant oldest = Clocks.monotonic(clock).instant().minus(SILENCE);
        newcomers.remove(gone);
        newcomers.values().removeIf(it -> it.isBefore(oldest));
        Optional<Member> successor =
                newcomers.keySet().stream().filter(it -> it.role.equals(gone.role)).findAny();
        successor.ifPresent(newcomers::remove);
        return successor.isPresent();
    }

    public synchronized void leave(String instance) {
        for (Member it : connected) {
            if (it.instance.equals(instance) && leaving.add(instance)) {
                departures.put(it.role, clock.instant());
            }
        }
    }

    public synchronized void remove(Member member) {
        if (!connected.remove(member) || connected.contains(member)) {
            return;
        }
        boolean isReplaced = isReplaced(member);
        if (leaving.remove(member.instance)) {
            return;
        }
        departures.put(member.role, clock.instant());

        if (!isReplaced) {
            losses.add(new Loss(member.role, member.name, clock.instant()));
        }
        if (losses.size() > LOSSES) {
            losses.removeFirst();
        }
    }

    /** Without those that are stopping. */
    public synchronized List<Member> members() {
        return connected.stream().distinct().filter(it -> !leaving.contains(it.instance)).toList();
    }

    /**
     * Fails with {@code CANNOT} if a connected mailbox node runs an earlier release, even one that
     * is stopping. This finds nodes that this node's target does not name.
     *
     * @param use what needs the release, as the subject of a sentence
     */
    public void require(Release needed, String use) {
        Optional<Member> node = before(needed).filter(it -> it.role.equals("mailbox")).findFirst();
        if (node.isPresent()) {
            throw new MailException(
                    MailError.CANNOT,
                    "%s must wait until mailbox node %s is upgraded or stopped: it is connected to this node, and %s is needed"
                            .formatted(use, node.get().name, needed));
        }
    }

    /** The processes that run an earlier release or name none, also those that are stopping. */
    public synchronized Stream<Member> before(Release release) {
        return List.copyOf(connected).stream()
                .filter(it ->
                        it.version
                                .map(version -> Release.of(version).isBefore(release))
                                .orElse(true));
    }

    /** Oldest first. */
    public synchronized List<Loss> losses() {
        Instant now = clock.instant();
        losses.removeIf(it -> Duration.between(it.time, now).abs().compareTo(MEMORY) > 0);
        return List.copyOf(losses);
    }

    public synchronized Optional<Instant> lastDeparture(String role) {
        return Optional.ofNullable(departures.get(role));
    }

    /**
     * Whether each running process is known. Not so at a node that others have not found yet, or no
     * longer find.
     */
    public synchronized boolean isComplete() {
        return members().stream().anyMatch(it -> it.instance.equals(ownInstance))
                && !Clocks.monotonic(clock).instant().isBefore(found.plus(DISCOVERY));
    }
}
