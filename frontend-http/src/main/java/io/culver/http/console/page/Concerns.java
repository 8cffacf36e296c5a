package io.culver.http.console.page;

import io.culver.http.console.frame.Visit;
import io.culver.http.console.page.Concern.Severity;
import io.culver.model.MailException;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.OperationType;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Collects what needs attention. A part that cannot be read does not hide the others. */
final class Concerns {

    private final Visit visit;
    private final List<Concern> found = new ArrayList<>();

    Concerns(Visit visit) {
        this.visit = visit;
    }

    /** Runs an operation if the caller may. Its failure is a concern, with the text of this key. */
    <R extends Record> Optional<R> read(Operation<?, R> operation, String title) {
        try {
            return visit.administers(OperationType.of(operation).description())
                    ? Optional.of(visit.run(operation))
                    : Optional.empty();
        } catch (MailException | StatusRuntimeException _) {
            add(Severity.WARNING, "/attention", "attention.unread", visit.words().say(title));
            return Optional.empty();
        }
    }

    void add(Severity severity, String link, String key, Object... values) {
        found.add(new Concern(severity, line(link, key, values), List.of()));
    }

    /**
     * Adds one concern for all cases of a kind. The text gets their number, and the first of them.
     *
     * @param link to all of them
     */
    void merge(Severity severity, String link, String key, List<Concern.Line> cases) {
        if (cases.size() == 1) {
            add(severity, cases.getFirst().link(), key, 1, cases.getFirst().text());
        } else if (!cases.isEmpty()) {
            found.add(
                    new Concern(
                            severity,
                            line(link, key, cases.size()),
                            cases.stream().limit(Listing.SIZE).toList()));
        }
    }

    Concern.Line line(String link, String key, Object... values) {
        return new Concern.Line(visit.words().say(key, values), link);
    }

    boolean isWithin(Duration age, Instant time) {
        return time.plus(age).isAfter(visit.words().now());
    }

    List<Concern> worstFirst() {
        return found.stream().sorted(Comparator.comparing(Concern::severity)).toList();
    }
}
