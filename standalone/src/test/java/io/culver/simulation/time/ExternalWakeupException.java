package io.culver.simulation.time;

/**
 * A simulated thread was woken by a real one, so that the run cannot be repeated. This happens on
 * busy machines, when a real timeout expires during the run.
 */
public final class ExternalWakeupException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    ExternalWakeupException(String message) {
        super(message);
    }
}
