package io.culver.node.admin.cluster;

import io.culver.model.Version;
import io.culver.storage.StoreRisk;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Whether users are served, and what is missing.
 *
 * @param faults worst first
 * @param processes those that are connected to the node, by role and name; empty in a process with
 *     all roles
 * @param symptoms what is there, but slow or wrong
 * @param standby whether this site is a standby or a former primary, and so serves no users
 * @param risks what works, but endangers mail
 */
public record Health(
        Verdict verdict,
        List<Shortfall> faults,
        List<RunningProcess> processes,
        List<Symptom> symptoms,
        boolean standby,
        List<StoreRisk> risks) {
    /** Why the store takes no new mail, although it can be read. */
    public Optional<Symptom> refusal() {
        return symptoms.stream().filter(Symptom::refusesMail).findFirst();
    }

    /** A line for each risk. */
    List<String> riskLines() {
        return risks.stream().map(Health::line).toList();
    }

    private static String line(StoreRisk risk) {
        String line =
                switch (risk.kind()) {
                    case UNFIT_NODE ->
                            "cassandra node %s: its release or a setting can lose mail; the log says which";
                    case VITAL_RACK ->
                            "cassandra rack %s: its loss would stop mail; use three replicas in three racks";
                };
        return line.formatted(risk.name());
    }

    /** The verdict, with its meaning here. */
    String line() {
        String role =
                standby ? "this site is not the primary, and serves no users" : "users are served";
        return verdict
                + ": "
                + switch (verdict) {
                    case OK -> role + (standby ? "; " : ", and ") + "nothing is missing";
                    case DEGRADED -> role + (standby ? "; " : ", but ") + worst();
                    case DOWN -> "users are not served";
                    case UNKNOWN ->
                            "this node is starting or stopping, or does not know all processes; try again";
                };
    }

    private String worst() {
        if (refusal().isPresent()) {
            return "the store takes no new mail";
        }
        if (faults.isEmpty() && symptoms.stream().anyMatch(it -> it.kind() == Symptom.Kind.PLAIN)) {
            return "mail is not encrypted";
        }
        return faults.isEmpty() ? "a part is slow or wrong" : "a part is missing";
    }

    /** The code is the exit code of the command, and the value of the metric. */
    public enum Verdict {
        OK(0),
        DEGRADED(1),
        DOWN(2),
        UNKNOWN(3);

        private final int code;

        Verdict(int code) {
            this.code = code;
        }

        public int code() {
            return code;
        }
    }

    /**
     * Something that is missing.
     *
     * @param part a role, {@code store}, {@code cassandra} for its nodes, or {@code bucket}
     * @param since when the node noticed it; absent if it has been so since the node's start
     * @param lost the names of those that have vanished without stopping, are not reached, or are
     *     too old
     */
    public record Shortfall(
            String part, int present, int expected, Optional<Instant> since, List<String> lost) {
        static final String STORE = "store";

        boolean isOutage() {
            return present == 0 && Set.of(STORE, "mailbox", "frontend-imap", "lmtp").contains(part);
        }

        String line() {
            String state =
                    switch (part) {
                        case STORE -> "does not respond";
                        case "bucket" -> "paused";
                        default -> present + " of " + expected;
                    };
            return part
                    + ": "
                    + state
                    + since.map(it -> " since " + it.truncatedTo(ChronoUnit.SECONDS)).orElse("")
                    + (lost.isEmpty() ? "" : "; lost: " + String.join(", ", lost));
        }
    }

    /**
     * A process.
     *
     * @param name that of its machine or pod
     * @param version absent if it has named none
     */
    public record RunningProcess(String role, String name, Optional<Version> version) {
        String line() {
            return "process %s %s: %s"
                    .formatted(role, name, version.map(Version::toString).orElse("unknown"));
        }
    }
}
