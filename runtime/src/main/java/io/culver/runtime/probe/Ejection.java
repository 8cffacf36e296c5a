package io.culver.runtime.probe;

import java.time.Duration;
import java.util.Collection;

/**
 * Decides whether one node gets no work. Time is counted in {@linkplain Slowness#TICK ticks}, so a
 * process that was paused concludes nothing from that. Not thread-safe.
 */
public final class Ejection {
    /** Longer than the reports of nodes are apart when the same fault hits all of them. */
    static final int TICKS_TO_EJECT = 5;

    /** For how long a node must be sound before it returns. That doubles with each ejection. */
    static final int FIRST_HOLD = 20;

    /** With the time for joining, a sound node has its share within five minutes. */
    static final int LONGEST_HOLD = 160;

    /** A node that has been sound for this long begins with the first hold again. */
    static final int MEMORY = 30 * 60;

    /** After an outage, nodes reconnect one by one; after a return, the others' load falls. */
    static final int SETTLING = 10;

    private boolean isEjected;
    private int slowTicks;
    private int soundTicks = MEMORY;
    private int settlingTicks;
    private int hold;

    /**
     * To be called once a tick.
     *
     * @param all the delays of all nodes, including this one
     * @param isAnotherRecovering whether {@link #isRecovering} holds for another node. If this one
     *     is slow only now, the cause may be work that has moved here, and would follow to the next
     *     node.
     */
    public void tick(Duration delay, Collection<Duration> all, boolean isAnotherRecovering) {
        if (!Slowness.areHalfSound(all)) {
            end();
            settlingTicks = SETTLING;
        } else if (settlingTicks > 0) {
            settlingTicks--;
        } else if (Slowness.isFarSlower(delay, all)
                && (isEjected || !isAnotherRecovering || Slowness.isFailing(delay))) {
            countSlow();
        } else {
            countSound();
        }
    }

    private void countSlow() {
        if (isEjected || ++slowTicks == TICKS_TO_EJECT) {
            if (!isEjected) {
                hold = soundTicks >= MEMORY ? FIRST_HOLD : Math.min(2 * hold, LONGEST_HOLD);
            }
            isEjected = true;
            slowTicks = 0;
            soundTicks = 0;
        }
    }

    private void countSound() {
        slowTicks = 0;
        soundTicks = Math.min(soundTicks + 1, MEMORY);
        isEjected &= soundTicks < hold;
    }

    /** Ends an ejection early, as the node is needed. */
    public void end() {
        isEjected = false;
        slowTicks = 0;
        soundTicks = Math.max(soundTicks, hold + SETTLING);
    }

    public boolean isEjected() {
        return isEjected;
    }

    /**
     * Whether the node has become sound since it was ejected, and waits to return or has just
     * returned.
     */
    public boolean isRecovering() {
        return soundTicks > 0 && soundTicks < hold + SETTLING;
    }
}
