package io.culver.node.upkeep;

import io.culver.model.LoginName;
import io.culver.node.api.Call;
import io.culver.node.task.Excerpts;
import io.culver.node.task.Measurable;
import io.culver.node.task.Relay;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The progress and the result of work on the messages of accounts. The sums are those of the
 * finished accounts.
 *
 * @param finished the last account that is finished
 * @param latest the news of the account that is being worked on
 * @param notes the first hundred, each with its account
 */
public record Handled(
        long accounts,
        long messages,
        Optional<LoginName> finished,
        Optional<Step> latest,
        List<String> notes)
        implements Measurable {
    private static final Handled NOTHING =
            new Handled(0, 0, Optional.empty(), Optional.empty(), List.of());

    /**
     * How far one account is.
     *
     * @param total of its messages; 0 if that is unknown
     */
    public record Step(LoginName account, long messages, long total, boolean ended) {}

    /** Works on one account, and reports how many of how many messages are done. */
    public interface Work {
        void run(LoginName account, BiConsumer<Long, Long> progress);
    }

    /** The same, and returns notes for the operator. */
    public interface NotingWork {
        List<String> run(LoginName account, BiConsumer<Long, Long> progress);
    }

    /**
     * Runs the work on another thread, as {@link Relay} does. A task resumes after {@link
     * #finished}.
     */
    public static Handled each(
            ChosenAccounts chosen, Call<?> on, Consumer<Handled> progress, Work work) {
        return noting(
                chosen,
                on,
                progress,
                (name, counts) -> {
                    work.run(name, counts);
                    return List.of();
                });
    }

    /** As {@link #each}. */
    public static Handled noting(
            ChosenAccounts chosen, Call<?> on, Consumer<Handled> progress, NotingWork work) {
        Handled earlier = on.task().lastProgress(Handled.class).orElse(NOTHING);
        return Relay.run(
                earlier,
                progress,
                report -> {
                    var now = new AtomicReference<>(earlier);
                    chosen.forEach(
                            on,
                            earlier.finished(),
                            name -> {
                                now.set(now.get().at(new Step(name, 0, 0, false)));
                                List<String> noted =
                                        work.run(
                                                name,
                                                (done, total) ->
                                                        report.accept(
                                                                now.updateAndGet(it ->
                                                                        it.at(
                                                                                new Step(
                                                                                        name, done,
                                                                                        total,
                                                                                        false)))));
                                report.accept(now.updateAndGet(it -> it.finish(noted)));
                            });
                    return now.get();
                });
    }

    private Handled at(Step step) {
        return new Handled(accounts, messages, finished, Optional.of(step), notes);
    }

    private Handled finish(List<String> noted) {
        Step last = latest.orElseThrow();
        return new Handled(
                accounts + 1,
                messages + last.messages(),
                Optional.of(last.account()),
                Optional.of(new Step(last.account(), last.messages(), last.total(), true)),
                Stream.concat(
                                notes.stream(),
                                noted.stream().map(it -> Excerpts.of(last.account() + ": " + it)))
                        .limit(Excerpts.MOST)
                        .toList());
    }

    /** Of the latest account. */
    @Override
    public Share share() {
        return latest.map(it -> new Share(it.messages(), it.total())).orElse(new Share(0, 0));
    }
}
