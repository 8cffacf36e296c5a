package io.culver.node.admin.upkeep;

import io.culver.model.LoginName;
import io.culver.model.MailException;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.task.Excerpts;
import io.culver.node.frame.task.Measurable;
import io.culver.node.frame.walk.AllAccounts;
import io.culver.node.frame.walk.WalkListener;
import io.culver.node.frame.walk.WalkPosition;
import io.culver.node.frame.walk.job.AccountJob;
import io.culver.node.frame.walk.job.News;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The progress and the result of work on the messages of accounts. The sums are those of the
 * finished accounts.
 *
 * @param finished the last account that is finished, if they come in the order of their names
 * @param position where the work resumes otherwise
 * @param latest the news of the account that is being worked on
 * @param notes the first hundred, each with its account
 */
public record Handled(
        long accounts,
        long messages,
        Optional<LoginName> finished,
        Optional<Step> latest,
        List<String> notes,
        Optional<String> position)
        implements Measurable {
    private static final Handled NOTHING =
            new Handled(0, 0, Optional.empty(), Optional.empty(), List.of(), Optional.empty());

    /**
     * How far one account is.
     *
     * @param total of its messages; 0 if that is unknown
     */
    public record Step(LoginName account, long messages, long total, boolean ended) {}

    /**
     * Runs a job that counts how many of how many messages are done. A task resumes after the last
     * account that it has finished.
     */
    public static Handled each(
            ChosenAccounts chosen,
            Call<?> on,
            AllAccounts all,
            AccountJob job,
            Consumer<Handled> progress) {
        return each(chosen, on, all, job, progress, false);
    }

    /**
     * @param skipsKeyless whether an account without its key is only noted
     */
    static Handled each(
            ChosenAccounts chosen,
            Call<?> on,
            AllAccounts all,
            AccountJob job,
            Consumer<Handled> progress,
            boolean skipsKeyless) {
        Handled earlier = on.task().lastProgress(Handled.class).orElse(NOTHING);
        var sums = new Sums(earlier, progress, skipsKeyless);
        chosen.run(
                on, all, job, "", new WalkPosition(earlier.finished(), earlier.position()), sums);
        return sums.now;
    }

    private static final class Sums implements WalkListener {
        private final Consumer<Handled> progress;
        private final List<String> notes;
        private final boolean skipsKeyless;
        private Handled now;

        Sums(Handled earlier, Consumer<Handled> progress, boolean skipsKeyless) {
            this.skipsKeyless = skipsKeyless;
            this.progress = progress;
            notes = new ArrayList<>(earlier.notes);
            now = earlier;
        }

        @Override
        public void news(LoginName account, News news) {
            if (news.note().isEmpty()) {
                var step = new Step(account, news.count(0), news.count(1), false);
                progress.accept(
                        new Handled(
                                now.accounts,
                                now.messages,
                                now.finished,
                                Optional.of(step),
                                now.notes,
                                now.position));
            } else if (notes.size() < Excerpts.MOST) {
                notes.add(Excerpts.of(account + ": " + news.note().get()));
            }
        }

        @Override
        public void lacksKey(LoginName account, MailException refusal, WalkPosition position) {
            // One that no note names would count as done.
            if (!skipsKeyless || notes.size() >= Excerpts.MOST) {
                throw refusal;
            }
            news(account, News.noted(String.valueOf(refusal.getMessage())));
            ended(account, News.NONE, position);
        }

        @Override
        public void ended(LoginName account, News totals, WalkPosition position) {
            var step = new Step(account, totals.count(0), totals.count(1), true);
            now =
                    new Handled(
                            now.accounts + 1,
                            now.messages + step.messages,
                            position.finished(),
                            Optional.of(step),
                            List.copyOf(notes),
                            position.inSlices());
            progress.accept(now);
        }
    }

    /** Of the latest account. */
    @Override
    public Share share() {
        return latest.map(it -> new Share(it.messages(), it.total())).orElse(new Share(0, 0));
    }
}
