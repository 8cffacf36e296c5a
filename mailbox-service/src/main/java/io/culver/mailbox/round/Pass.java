package io.culver.mailbox.round;

import io.culver.accounts.store.DirectorySlice;
import io.culver.mailbox.owner.Pause;
import io.culver.mailbox.peer.Peers;
import io.culver.mailbox.peer.SweepShare;
import io.culver.runtime.schedule.Step;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * What the work of a {@link Round} can ask for while it runs. For the round's thread, except {@link
 * #pause}.
 */
public final class Pass {
    private final Peers peers;
    private final Pause pause;
    private Optional<Duration> next = Optional.empty();

    /** The index of the slice at which the next walk begins. */
    private int position;

    private volatile Duration allowed = Duration.ZERO;
    private volatile Duration behind = Duration.ZERO;

    Pass(Peers peers, Pause pause) {
        this.peers = peers;
        this.pause = pause;
    }

    /** The accounts that this node works on at present. May call other nodes. */
    public SweepShare share() {
        return peers.sweepShare();
    }

    /** Whether this node does the work that one node does for all. While nodes change, two may. */
    public boolean leads() {
        return share().slices().test(DirectorySlice.ALL.getFirst());
    }

    /**
     * Visits this node's share of the slices. If the visitor throws, the next pass begins after
     * that slice and visits it last. So a slice that always fails does not keep the round from the
     * others.
     */
    public void forEachOwn(List<DirectorySlice> slices, Consumer<DirectorySlice> visitor) {
        Predicate<DirectorySlice> isOwn = share().slices();
        for (int left = slices.size(); left > 0; left--) {
            DirectorySlice slice = slices.get(position % slices.size());
            position = (position + 1) % slices.size();
            if (isOwn.test(slice)) {
                giveWay();
                visitor.accept(slice);
            }
        }
    }

    /**
     * Waits without holding a work slot. Throws {@link CancellationException} if the round has
     * ended.
     */
    public void pause(Duration time) {
        Step.pause(() -> pause.forAbout(time));
    }

    /** Lets commands that wait go first. Throws as {@link #pause}. */
    public void giveWay() {
        pause(Duration.ZERO);
    }

    /**
     * Begins the next pass this long after the present one, instead of after the round's period.
     */
    public void nextAfter(Duration time) {
        next = Optional.of(time);
    }

    /**
     * Sets how long a pass may take before the round is late, if that is longer than its period.
     */
    public void mayTake(Duration time) {
        allowed = time;
    }

    /** For a round whose passes are steps of a timetable: by how much it has fallen behind. */
    public void fallsBehind(Duration time) {
        behind = time;
    }

    /** By how much the round is late, if it has been trying for this long. */
    Duration lateness(Duration trying, Duration period) {
        return Collections.max(
                List.of(
                        Duration.ZERO,
                        behind.plus(trying).minus(Collections.max(List.of(allowed, period)))));
    }

    Optional<Duration> takeNext() {
        Optional<Duration> chosen = next;
        next = Optional.empty();
        return chosen;
    }
}
