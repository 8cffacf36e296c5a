package io.culver.testkit.proof;

import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Decides which proofs run.
 *
 * @param deadline no proof begins that could end later
 */
record ProofSchedule(Set<ProofGroup> groups, Optional<Instant> deadline) {
    /** {@code .ci/run} finds the proofs that it must name by these words. */
    static final String LEFT_OUT = "left out for lack of time";

    ProofSchedule {
        groups = Set.copyOf(groups);
    }

    /**
     * Reads the values of two system properties.
     *
     * @param groups names with commas between them; empty for all
     * @param deadline seconds since 1970; empty for none
     */
    static ProofSchedule parse(String groups, String deadline) {
        return new ProofSchedule(
                groups.isEmpty()
                        ? EnumSet.allOf(ProofGroup.class)
                        : Arrays.stream(groups.split(",", -1))
                                .map(it -> ProofGroup.valueOf(it.toUpperCase(Locale.ROOT)))
                                .collect(Collectors.toSet()),
                deadline.isEmpty()
                        ? Optional.empty()
                        : Optional.of(Instant.ofEpochSecond(Long.parseLong(deadline))));
    }

    /** Why a proof of this group and length must not begin now; empty if it may. */
    Optional<String> obstacle(ProofGroup group, Duration length, Instant now) {
        if (!groups.contains(group)) {
            return Optional.of("in another group of proofs");
        }
        return deadline.filter(now.plus(length)::isAfter).map(_ -> LEFT_OUT);
    }
}
