package io.culver.proto.routing;

/** A process that probes nodes: its role, and the name of its machine or pod. */
public record CallerName(String role, String host) {
    /** Reads the form that probes carry, which is that of {@link #toString}. */
    static CallerName parse(String sent) {
        String[] parts = sent.split(" ", 2);
        return new CallerName(parts[0], parts.length > 1 ? parts[1] : "");
    }

    @Override
    public String toString() {
        return (role + " " + host).strip();
    }
}
