package io.culver.mailbox.grpc;

import io.culver.mailbox.limits.TextSearchLimits;
import io.culver.mailbox.search.TextSearch.Answer;
import io.culver.mailbox.work.Step;
import io.culver.runtime.Parallel;
import io.culver.runtime.Race;
import io.culver.runtime.probe.SecondRequests;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.function.Supplier;

/**
 * A query that asks a second source if the account's search node is late. The first request keeps
 * running, as the second source may have no answer.
 *
 * @param own asks the account's search node, and has a deadline
 * @param scan is empty if the messages cannot be scanned
 * @param other asks the next search node
 */
record HedgedQuery(Callable<Answer> own, Supplier<Optional<Answer>> scan, Callable<Answer> other) {
    /**
     * Fails as the first request does.
     *
     * @param patience how long the account's node was told to wait for its index
     */
    Answer run(SecondRequests budget, Duration patience) {
        budget.countFirst();
        try (var race = new Race<Answer>(Parallel.NEW_THREADS)) {
            Future<Answer> first = race.begin(own);
            Optional<Future<Answer>> ended = next(race, patience.plus(SecondRequests.PATIENCE));
            if (ended.isEmpty() && budget.trySpend()) {
                Optional<Answer> scanned = scan.get();
                if (scanned.isPresent()) {
                    return scanned.get();
                }
                race.begin(other);
                ended = next(race, TextSearchLimits.SEARCH_TIMEOUT);
            }
            Future<Answer> chosen =
                    ended.filter(it -> it.state() == Future.State.SUCCESS).orElse(first);
            return chosen.isDone()
                    ? Parallel.await(chosen)
                    : Step.elsewhere(() -> Parallel.await(chosen));
        }
    }

    private static Optional<Future<Answer>> next(Race<Answer> race, Duration most) {
        return Step.elsewhere(() -> race.next(most));
    }
}
