package io.culver.mailbox.grpc;

import io.culver.mailbox.search.TextSearch.Answer;
import io.culver.runtime.Parallel;
import io.culver.runtime.Race;
import io.culver.runtime.probe.SecondRequests;
import io.grpc.Context;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.function.Supplier;

/**
 * A query that asks a second source if the account's search node is late. The first answer wins,
 * and the other request is cancelled.
 *
 * @param own asks the account's search node, and has a deadline
 * @param scan is empty if the messages cannot be scanned
 * @param other asks the next search node, and has a deadline
 */
record HedgedQuery(Callable<Answer> own, Supplier<Optional<Answer>> scan, Callable<Answer> other) {
    /**
     * If no source answers, fails as the account's node does.
     *
     * @param patience how long the account's node may wait for its index without being late
     */
    Answer run(SecondRequests budget, Duration patience) {
        budget.countFirst();
        Context call = Context.current();
        try (var race = new Race<Answer>(Parallel.NEW_THREADS)) {
            Future<?> first = race.begin(call.wrap(() -> Optional.of(own.call())));
            boolean isHedged =
                    !race.endsWithin(patience.plus(SecondRequests.PATIENCE)) && budget.trySpend();
            if (isHedged) {
                race.begin(call.wrap(this::askSecondSource));
            }
            Answer answer = race.result().orElseThrow();
            if (isHedged && first.state() == Future.State.SUCCESS) {
                budget.countUseless();
            }
            return answer;
        }
    }

    private Optional<Answer> askSecondSource() throws Exception {
        Optional<Answer> scanned = scan.get();
        boolean hasLost = Thread.currentThread().isInterrupted();
        return scanned.isPresent() || hasLost ? scanned : Optional.of(other.call());
    }
}
