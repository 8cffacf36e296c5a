package io.culver.simulation.net;

import java.util.ArrayList;
import java.util.List;

/** A connection between two processes. While it is cut, messages wait. */
public final class Link {
    private final List<Runnable> held = new ArrayList<>();
    private boolean isOpen = true;

    public boolean isOpen() {
        return isOpen;
    }

    public void cut() {
        isOpen = false;
    }

    public void heal() {
        isOpen = true;
        List<Runnable> arriving = List.copyOf(held);
        held.clear();
        arriving.forEach(Runnable::run);
    }

    /** Delivers now, or when the link is open again, in order. */
    void pass(Runnable delivery) {
        if (isOpen) {
            delivery.run();
        } else {
            held.add(delivery);
        }
    }
}
