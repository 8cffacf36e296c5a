package io.culver.perf.day;

import java.io.UncheckedIOException;
import java.net.UnknownHostException;

/** Ends a client's command with an {@link Incident}. */
public final class Setback extends Exception {
    private static final long serialVersionUID = 1;

    private final Incident.Kind kind;

    private Setback(Incident.Kind kind, String text) {
        super(text, null, false, false);
        this.kind = kind;
    }

    static Setback refused(String text) {
        return new Setback(Incident.Kind.REFUSED, text);
    }

    static Setback bye(String text) {
        return new Setback(Incident.Kind.BYE, text);
    }

    static Setback lost(Endpoint server, Exception cause) {
        return new Setback(Incident.Kind.LOST, server + ": " + reason(cause));
    }

    static String reason(Exception failure) {
        Throwable cause = failure instanceof UncheckedIOException io ? io.getCause() : failure;
        if (cause instanceof UnknownHostException) {
            return "unknown host";
        }
        return cause == null || cause.getMessage() == null
                ? failure.toString()
                : cause.getMessage();
    }

    /** Whether the connection is gone, without an answer to the command. */
    boolean endedConnection() {
        return kind != Incident.Kind.REFUSED;
    }

    Incident incident() {
        return new Incident(kind, String.valueOf(getMessage()));
    }
}
