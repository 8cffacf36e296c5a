package io.culver.node.site;

import io.culver.mailbox.owner.KeptPast;
import io.culver.model.LoginName;
import io.culver.model.MailException;
import io.culver.model.Release;
import io.culver.node.api.Argument;
import io.culver.node.api.Audit;
import io.culver.node.api.Call;
import io.culver.node.api.Description;
import io.culver.node.api.Operation;
import io.culver.node.api.Output;
import io.culver.node.api.Right;
import io.culver.node.past.RestoreMailboxes;
import io.culver.node.site.link.SiteRole;
import io.culver.node.site.standby.StandbyNode;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** Can be repeated, as {@link RestoreMailboxes} can. */
@Description(
        name = "site restore",
        right = Right.SYSTEM,
        needs = Release.V0_4,
        task = true,
        reportsProgress = true,
        atStandby = true,
        text = {
            "Brings back what all accounts have lost since a time, as after an attack.",
            "It undeletes the accounts that were deleted since, and then does 'account restore' for each account."
        })
public record RestoreSite(
        @Argument(option = "--at", label = "TIME", text = "The time whose mail is restored.")
                Instant at)
        implements Operation<SiteTopic, RestoreSite.Progress> {
    /**
     * The progress, and the result.
     *
     * @param failure that of the latest account
     */
    public record Progress(
            boolean done,
            long accounts,
            long undeleted,
            long messages,
            long failed,
            Optional<String> failure) {}

    @Override
    public Audit audit() {
        return Audit.of("restore-site");
    }

    @Override
    public RestoreSite.Progress run(Call<SiteTopic> on) {
        return run(on, _ -> {});
    }

    @Override
    public RestoreSite.Progress run(Call<SiteTopic> on, Consumer<RestoreSite.Progress> progress) {
        StandbyNode node = on.topic().node();
        var _ = node.here().site().current().require("promote it first", SiteRole.PRIMARY);
        new KeptPast(Instant.MIN, node.now()).require(at);
        var accounts = new AtomicLong();
        var undeleted = new AtomicLong();
        var messages = new AtomicLong();
        var failed = new AtomicLong();
        Consumer<Optional<String>> report =
                it ->
                        progress.accept(
                                new Progress(
                                        false,
                                        accounts.get(),
                                        undeleted.get(),
                                        messages.get(),
                                        failed.get(),
                                        it));
        BiConsumer<LoginName, Runnable> attempt =
                (name, work) -> {
                    Optional<String> failure = Optional.empty();
                    try {
                        work.run();
                    } catch (MailException e) {
                        failed.incrementAndGet();
                        failure = Optional.of(name + ": " + e.getMessage());
                    }
                    report.accept(failure);
                };
        Runnable goesOn = () -> report.accept(Optional.empty());
        on.directory()
                .forEachDeletion(it -> {
                    if (it.time().isAfter(at)) {
                        attempt.accept(
                                it.entry().login(),
                                () -> {
                                    on.accounts().deletion().undelete(it);
                                    undeleted.incrementAndGet();
                                });
                    }
                });
        on.directory()
                .forEach(it ->
                        attempt.accept(
                                it.login(),
                                () -> {
                                    messages.addAndGet(restore(on, it.login(), goesOn));
                                    accounts.incrementAndGet();
                                }));
        return new Progress(
                true,
                accounts.get(),
                undeleted.get(),
                messages.get(),
                failed.get(),
                Optional.empty());
    }

    private long restore(Call<SiteTopic> on, LoginName name, Runnable onProgress) {
        return new RestoreMailboxes(name, at, Optional.empty(), Optional.empty(), false)
                .run(on.with(on.topic().others().past()), _ -> onProgress.run())
                .messages();
    }

    @Override
    public void print(RestoreSite.Progress result, Output out) {
        result.failure().ifPresent(out::failure);
        String text =
                "%s messages restored in %s accounts; %s accounts undeleted"
                        .formatted(result.messages(), result.accounts(), result.undeleted());
        if (result.done()) {
            out.line("%s", text);
        } else {
            out.progress(text);
        }
    }
}
