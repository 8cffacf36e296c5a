package io.culver.node.admin.upkeep;

import io.culver.model.LoginName;
import io.culver.model.MailException;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.task.Excerpts;
import io.culver.node.frame.walk.WalkListener;
import io.culver.node.frame.walk.WalkPosition;
import io.culver.node.frame.walk.job.AccountJob;
import io.culver.node.frame.walk.job.News;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Sums up a verification, and reports each step. Its jobs count messages, entries and expunged
 * messages.
 */
final class Findings implements WalkListener {
    private static final String CLOSED =
            "not checked: it stays closed, as the later backup lacked its key. Erase it again if it was shredded; otherwise run 'culver encryption recover-key'";

    private final Consumer<Verified> progress;
    private final Predicate<LoginName> isClosedByRestore;
    private Verified sums;

    /** The following fields are those of this account. */
    private Optional<LoginName> current = Optional.empty();

    private final List<Verified.Difference> examples = new ArrayList<>();
    private News counts = News.NONE;
    private long differences;

    private Findings(
            Verified earlier, Consumer<Verified> progress, Predicate<LoginName> isClosedByRestore) {
        this.isClosedByRestore = isClosedByRestore;
        this.sums = earlier;
        this.progress = progress;
    }

    /** A task resumes after the last account that it has finished. */
    static Verified verify(
            ChosenAccounts chosen,
            Call<UpkeepTopic> on,
            AccountJob job,
            String argument,
            Consumer<Verified> progress) {
        Verified earlier = on.task().lastProgress(Verified.class).orElse(Verified.NOTHING);
        var findings =
                new Findings(
                        earlier,
                        progress,
                        name ->
                                on.directory()
                                        .find(name)
                                        .filter(it -> on.topic().closed().contains(it.account()))
                                        .isPresent());
        chosen.run(
                on,
                on.topic().all(),
                job,
                argument,
                new WalkPosition(earlier.finished(), earlier.position()),
                findings);
        return findings.sums;
    }

    @Override
    public void lacksKey(LoginName account, MailException refusal, WalkPosition position) {
        boolean isExpected = isClosedByRestore.test(account);
        String note =
                isExpected
                        ? CLOSED
                        : "not checked: "
                                + refusal.getMessage()
                                + "; see 'culver encryption status'";
        take(account, isExpected ? News.NONE : News.noted(note));
        end(account, Optional.of(note), position);
    }

    @Override
    public void news(LoginName account, News news) {
        take(account, news);
        progress.accept(
                new Verified(
                        sums.accounts(),
                        sums.messages(),
                        sums.differences(),
                        sums.examples(),
                        sums.finished(),
                        step(account, news.note(), false),
                        sums.position()));
    }

    @Override
    public void ended(LoginName account, News totals, WalkPosition position) {
        take(account, totals);
        end(account, Optional.empty(), position);
    }

    private void end(LoginName account, Optional<String> unchecked, WalkPosition position) {
        sums =
                new Verified(
                        sums.accounts() + 1,
                        sums.messages() + counts.count(0),
                        sums.differences() + differences,
                        Stream.concat(sums.examples().stream(), examples.stream()).toList(),
                        position.finished(),
                        step(account, unchecked, true),
                        position.inSlices());
        progress.accept(sums);
    }

    private void take(LoginName account, News news) {
        if (!current.equals(Optional.of(account))) {
            current = Optional.of(account);
            examples.clear();
            counts = News.NONE;
            differences = 0;
        }
        if (news.note().isEmpty()) {
            counts = news;
            return;
        }
        differences++;
        if (sums.examples().size() + examples.size() < Excerpts.MOST) {
            examples.add(new Verified.Difference(account, Excerpts.of(news.note().get())));
        }
    }

    private Optional<Verified.Step> step(LoginName account, Optional<String> found, boolean ended) {
        return Optional.of(
                new Verified.Step(
                        account,
                        counts.count(0),
                        counts.count(1),
                        counts.count(2),
                        differences,
                        found,
                        ended));
    }
}
