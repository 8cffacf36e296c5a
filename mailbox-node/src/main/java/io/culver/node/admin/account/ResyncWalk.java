package io.culver.node.admin.account;

import io.culver.mailbox.limits.LifeLimits;
import io.culver.mailbox.owner.CallOrigin;
import io.culver.mailbox.upkeep.AccountLives;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Origin;
import io.culver.node.admin.account.ResyncAccount.Resynced;
import io.culver.node.admin.account.ResyncAccount.Skipped;
import io.culver.node.frame.api.Audit;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.walk.WalkListener;
import io.culver.node.frame.walk.WalkPosition;
import io.culver.node.frame.walk.job.AccountJob;
import io.culver.node.frame.walk.job.News;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Resynchronizes all accounts. A task resumes near the account that it had reached. */
public final class ResyncWalk implements WalkListener {
    private static final int BETWEEN_POINTS = 100;

    /** The resume point. */
    public record Point(WalkPosition position, Resynced sums) {}

    private final Call<AccountTopic> on;
    private final Audit audit;
    private final Consumer<Resynced> progress;
    private final List<Skipped> named = new ArrayList<>();
    private Optional<Skipped> refusal = Optional.empty();
    private long resynced;
    private long skipped;

    ResyncWalk(Call<AccountTopic> on, Audit audit, Consumer<Resynced> progress) {
        this.on = on;
        this.audit = audit;
        this.progress = progress;
    }

    /** Its argument is the caller's name. Its note is the error and the reason of a refusal. */
    static AccountJob job(AccountLives lives) {
        return new AccountJob(
                "resync",
                AccountJob.Kind.STORE,
                LifeLimits.ACCOUNTS_AT_ONCE,
                (order, out) -> {
                    var caller =
                            Optional.of(order.argument())
                                    .filter(it -> !it.isEmpty())
                                    .map(LoginName::new);
                    try {
                        CallOrigin.of(new Origin.Operator(caller, false))
                                .run(() -> lives.resync(order.account()));
                    } catch (MailException e) {
                        out.accept(News.noted(e.error().name() + " " + e.getMessage()));
                    }
                });
    }

    Resynced run() {
        Point from = on.task().kept(Point.class).orElse(new Point(WalkPosition.START, sums()));
        resynced = from.sums().resynced();
        skipped = from.sums().skipped();
        named.addAll(from.sums().firstSkipped());
        on.topic()
                .all()
                .walk(
                        on.topic().resync(),
                        on.caller().name().map(LoginName::value).orElse(""),
                        from.position(),
                        this);
        return sums();
    }

    private Resynced sums() {
        return new Resynced(resynced, Optional.empty(), skipped, List.copyOf(named));
    }

    @Override
    public void news(LoginName account, News news) {
        news.note()
                .map(it -> it.split(" ", 2))
                .ifPresent(it ->
                        refusal =
                                Optional.of(new Skipped(account, MailError.valueOf(it[0]), it[1])));
        progress.accept(new Resynced(resynced, Optional.empty(), skipped, List.of()));
    }

    @Override
    public void ended(LoginName account, News totals, WalkPosition position) {
        audit.withAccount(account)
                .log(on.caller(), refusal.map(it -> it.error().name()).orElse(""));
        resynced += refusal.isEmpty() ? 1 : 0;
        skipped += refusal.isEmpty() ? 0 : 1;
        refusal.filter(_ -> named.size() < ResyncAccount.NAMED).ifPresent(named::add);
        progress.accept(
                new Resynced(
                        resynced,
                        Optional.of(account).filter(_ -> refusal.isEmpty()),
                        skipped,
                        List.of()));
        refusal = Optional.empty();
        if ((resynced + skipped) % BETWEEN_POINTS == 0) {
            on.task().keep(new Point(position, sums()));
        }
    }
}
