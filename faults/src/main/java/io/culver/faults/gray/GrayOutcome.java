package io.culver.faults.gray;

import io.culver.faults.gray.LightLoad.Attempt;
import io.culver.node.admin.cluster.Health;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What one fault has done. Times are from its beginning, except for the recovery.
 *
 * @param attempts all that began while it lasted
 * @param begun when it began, by {@link System#nanoTime}
 * @param isServed whether all work that has a way around the part was served again while the fault
 *     lasted
 * @param named when all mailbox nodes had named the part
 * @param verdicts of the mailbox nodes, at the end of the fault
 * @param alerts that began to fire, with their times
 * @param mostPassedOver mailbox nodes, by the IMAP front end, until the cluster had recovered
 * @param recovery from the end of the fault until the verdict was OK and each node had its share
 */
record GrayOutcome(
        GrayFault fault,
        List<Attempt> attempts,
        long begun,
        Duration length,
        boolean isServed,
        Optional<Duration> named,
        Set<Health.Verdict> verdicts,
        Map<String, Duration> alerts,
        int mostPassedOver,
        Optional<Duration> recovery) {
    static final String HEADER =
            """
            | Fault | Lasted | Hurt | Last failure | Last wait | Verdict | Named | Alerts | Recovered |
            |---|--:|---|--:|--:|---|--:|---|--:|\
            """;

    /** What went wrong, whatever the speed of the machine. */
    List<String> violations() {
        List<String> found = new ArrayList<>();
        if (!isServed) {
            found.add(
                    "users stay hurt: "
                            + hurt()
                                    .filter(it -> !fault.mayHurt(it.work()))
                                    .map(GrayOutcome::describe)
                                    .toList()
                                    .reversed()
                                    .stream()
                                    .limit(5)
                                    .toList());
        }
        if (fault.mustBeNamed() && named.isEmpty()) {
            found.add("the verdict does not name the part at each node");
        }
        if (fault.hitsOneMailboxNode() && verdicts.contains(Health.Verdict.DOWN)) {
            found.add("a verdict says that users are not served");
        }
        if (mostPassedOver > (fault.hitsOneMailboxNode() ? 1 : 0)) {
            found.add("a sound mailbox node was passed over");
        }
        if (recovery.isEmpty()) {
            found.add("the cluster does not recover");
        }
        return found.stream().map(it -> fault + ": " + it).toList();
    }

    private static String describe(Attempt attempt) {
        return attempt.work() + " " + attempt.failure().orElse(seconds(attempt.time()));
    }

    private Stream<Attempt> hurt() {
        return attempts.stream().filter(Attempt::isHurt);
    }

    /** A row below {@link #HEADER}. */
    String row() {
        String alerted =
                alerts.entrySet().stream()
                        .map(it -> it.getKey() + " " + seconds(it.getValue()))
                        .sorted()
                        .collect(Collectors.joining(", "));
        return Stream.of(
                        fault.toString(),
                        seconds(length),
                        whom(),
                        last(hurt().filter(it -> it.failure().isPresent())),
                        last(hurt()),
                        verdicts.stream()
                                .map(String::valueOf)
                                .sorted()
                                .collect(Collectors.joining(", ")),
                        named.map(GrayOutcome::seconds).orElse("-"),
                        alerted.isEmpty() ? "-" : alerted,
                        recovery.map(GrayOutcome::seconds).orElse("no"))
                .collect(Collectors.joining(" | ", "| ", " |"));
    }

    private String whom() {
        List<String> kinds =
                hurt().map(Attempt::work)
                        .distinct()
                        .sorted()
                        .map(it -> it.name().toLowerCase(Locale.ROOT).replace('_', '-'))
                        .toList();
        return kinds.isEmpty()
                ? "nobody"
                : "%s of %s, %s users: %s"
                        .formatted(
                                hurt().count(),
                                attempts.size(),
                                hurt().map(Attempt::user).distinct().count(),
                                String.join(" ", kinds));
    }

    /** When the last of these attempts began. */
    private String last(Stream<Attempt> some) {
        return some.map(it -> Duration.ofNanos(it.begun() - begun))
                .max(Comparator.naturalOrder())
                .map(GrayOutcome::seconds)
                .orElse("-");
    }

    private static String seconds(Duration time) {
        return time.plusMillis(500).toSeconds() + " s";
    }
}
