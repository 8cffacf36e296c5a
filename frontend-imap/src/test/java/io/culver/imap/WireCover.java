package io.culver.imap;

import io.culver.imap.host.CulverHost;
import io.culver.testkit.transcript.CoveringTranscripts;
import io.culver.testkit.transcript.Transcripts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.DynamicTest;
import org.opentest4j.TestAbortedException;

/**
 * Writes the list of few transcripts that together use as much of the gRPC contract as all of them.
 */
final class WireCover {
    private WireCover() {}

    public static void main(String[] arguments) throws Throwable {
        Map<String, Set<String>> uncovered = record();
        Set<String> chosen = new TreeSet<>();
        while (uncovered.values().stream().anyMatch(it -> !it.isEmpty())) {
            var best =
                    Collections.max(
                            uncovered.entrySet(),
                            Comparator.comparingInt(it -> it.getValue().size()));
            Set<String> covered = Set.copyOf(best.getValue());
            chosen.add(best.getKey());
            uncovered.values().forEach(it -> it.removeAll(covered));
        }
        Files.write(CoveringTranscripts.LIST, chosen);
        System.out.println(chosen.size() + " of " + uncovered.size() + " transcripts are listed");
    }

    private static Map<String, Set<String>> record() throws Throwable {
        Map<String, Set<String>> used = new TreeMap<>();
        try (var host = new CulverHost(Optional.empty())) {
            for (DynamicTest test :
                    Transcripts.in(Path.of("src/test/transcripts"), host).toList()) {
                Set<String> facts = host.node().wire().begin();
                try {
                    test.getExecutable().execute();
                    used.put(test.getDisplayName(), new HashSet<>(facts));
                } catch (TestAbortedException _) {
                    // It needs another kind of server.

                }
            }
        }
        return used;
    }
}
