package io.culver.perf;

import static io.culver.perf.report.Target.atMost;
import static io.culver.perf.report.Target.beside;

import io.culver.perf.report.Target;
import io.culver.perf.server.Dovecot;
import java.util.List;
import java.util.Map;

/** What is wanted of the figures of {@link WaitsRun}, and what the peers do in them. */
final class WaitsTargets {
    /** The name of the earlier version. */
    static final String BEFORE = "Culver before";

    private static final String DOVECOT = Dovecot.Kind.PLAIN.shown();
    private static final String PREPARING = Dovecot.Kind.PREPARING.shown();
    private static final String CYRUS = "Cyrus";

    /** By patterns for the names of the figures. */
    private static final Map<String, List<Target>> TARGETS =
            Map.ofEntries(
                    Map.entry(
                            "Import .* into a new server",
                            List.of(beside(DOVECOT, 0.9), beside(PREPARING, 2))),
                    Map.entry("Indexing .*", List.of(beside(BEFORE, 1.5))),
                    Map.entry("First .*FLAGS\\)`", List.of(beside(DOVECOT, 1))),
                    Map.entry("First .*HEADER.*", List.of(beside(DOVECOT, 1))),
                    Map.entry("First .*ENVELOPE.*", List.of(beside(CYRUS, 1))),
                    Map.entry("First .*PEEK\\[].*", List.of(beside(DOVECOT, 0.5))),
                    Map.entry("Warm .*PEEK\\[].*", List.of(beside(DOVECOT, 1.1))),
                    Map.entry("Warm `SELECT.*", List.of(beside(DOVECOT, 0.7))),
                    Map.entry("Warm `SORT.*", List.of(beside(DOVECOT, 1))),
                    Map.entry("SEARCH .*", List.of(beside(CYRUS, 1))),
                    Map.entry("FETCH of whole .*", List.of(beside(DOVECOT, 1.2))),
                    Map.entry("APPEND, one after the other", List.of(beside(DOVECOT, 1.2))),
                    Map.entry("LMTP .* clients", List.of(beside(DOVECOT, 1.5))),
                    Map.entry("Resident memory after the stress", List.of(atMost(550))),
                    Map.entry("Resident memory a minute later", List.of(atMost(400))),
                    Map.entry("`./culver account list`", List.of(atMost(0.3))),
                    Map.entry("Import .* on Cassandra", List.of(beside(BEFORE, 2.4))),
                    Map.entry("APPEND, .* on Cassandra", List.of(beside(BEFORE, 1.15))),
                    Map.entry("LMTP .* on Cassandra", List.of(beside(BEFORE, 1.4))));

    /** By the names of the servers. */
    static final Map<String, String> WORK =
            Map.of(
                    DOVECOT,
                    "its import only copies; it parses each message at the first FETCH that needs that, and has no text index",
                    PREPARING,
                    "its import also caches envelope, structure, preview and some header fields",
                    CYRUS,
                    "it prepares envelopes and structures at APPEND, and its text index before it is measured",
                    BenchmarkRun.OURS,
                    "its import prepares envelope, structure, preview, header and sort keys; the text index follows it");

    private WaitsTargets() {}

    static List<Target> of(String figure) {
        return TARGETS.entrySet().stream()
                .filter(it -> figure.matches(it.getKey()))
                .flatMap(it -> it.getValue().stream())
                .toList();
    }
}
