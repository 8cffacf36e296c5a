package io.culver.node.feature.standby.grpc;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.culver.proto.trust.MethodCallers;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class RoleCheckTest {
    /** A new service for users must not answer at a standby, or at a former primary. */
    @Test
    void onlyTheseServicesAnswerInEveryRole() {
        Set<String> open =
                MethodCallers.listed().stream()
                        .filter(it -> !MethodCallers.needsPrimary(it))
                        .map(it -> it.replaceAll(".*\\.|/.*", ""))
                        .filter(it -> !it.endsWith("Administration"))
                        .collect(Collectors.toCollection(TreeSet::new));
        assertEquals(
                "AccountJobs AccountMoves Admission Changes Dialogues Directory Following Indexes Messages Probes Search Sites Sweeping Upkeep Weights",
                String.join(" ", open));
    }
}
