package io.culver.node.feature.standby;

import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.node.feature.standby.follower.FormerSites;
import io.culver.node.feature.standby.follower.StandbyNode;
import io.culver.node.feature.standby.link.FormerPrimary;
import io.culver.node.feature.standby.rescue.CommandFile;
import io.culver.node.feature.standby.rescue.RescueLimits;
import io.culver.node.feature.standby.rescue.Rescued;
import io.culver.node.feature.standby.rescue.SiteRescue;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;
import io.culver.node.frame.api.StoredFile;
import io.culver.node.frame.api.StoredFiles;
import io.culver.node.frame.api.WrongUsage;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Can be repeated: each account records what it has got. */
@Description(
        name = "site rescue",
        audit = "rescue-site",
        right = Right.SYSTEM,
        task = true,
        reportsProgress = true,
        atStandby = true,
        text = {
            "Fetches the mail that only the former primary has, after a forced promotion.",
            "It repeats lost revocations, and gives commands for the other lost changes. The former primary stops serving."
        })
public record RescueSite(
        @Argument(option = "--preview", text = "Shows what it would do, and changes no mail.")
                boolean preview,
        @Argument(
                        option = "--from",
                        label = "HOST:PORT",
                        text =
                                "The former primary's port for its standby, if it has another address now.")
                Optional<String> from,
        @Argument(
                        option = "--invitation",
                        label = "FILE",
                        text =
                                "With --from: what 'site add' has printed there, if that site refuses this one.")
                Optional<StoredFile> invitation,
        @Argument(
                        option = "--commands",
                        label = "FILE",
                        text =
                                "Writes those commands to this file. Not for a task, which has them as its file.")
                Optional<String> commands)
        implements Operation.WithProgress<StandbyTopic, RescueSite.Progress> {

    public RescueSite {
        from.ifPresent(OtherSite::requireAddress);
        if (invitation.isPresent() && from.isEmpty()) {
            throw new WrongUsage("--invitation needs --from");
        }
    }

    /**
     * The progress, and the result.
     *
     * @param outcomes the first 200, in the result
     * @param file the commands that repeat the other lost changes, if there are any
     * @param due the ids of the former primaries whose rescue is still due
     * @param resumed whether an interrupted run has done a part, which counts and outcomes lack
     */
    public record Progress(
            boolean done,
            long messages,
            long failed,
            List<Rescued> outcomes,
            Optional<StoredFile> file,
            List<String> due,
            boolean resumed) {
        static Progress after(long messages) {
            return new Progress(false, messages, 0, List.of(), Optional.empty(), List.of(), false);
        }
    }

    @Override
    public void checkEarly(Call<StandbyTopic> on) {
        if (commands.isPresent()) {
            throw new MailException(
                    MailError.INVALID,
                    "arguments.commands: a task has the commands as its file: see 'culver task download'");
        }
    }

    @Override
    public RescueSite.Progress run(Call<StandbyTopic> on, Consumer<RescueSite.Progress> progress) {
        if (from.isPresent()) {
            OtherSite.requireOperator(on.caller());
        }
        return StandbyTopic.calling(() -> openAndRescue(on, progress));
    }

    private Progress openAndRescue(Call<StandbyTopic> on, Consumer<Progress> report) {
        var sites = new FormerSites(on.topic().node());
        FormerPrimary old = sites.open(from, invitation.map(it -> OtherSite.read(on.topic(), it)));
        StandbyNode node = on.topic().node();
        StoredFiles files = on.topic().others().transfers().files();
        try (var lost =
                new CommandFile(() -> files.create(on.caller(), "lost-changes.sh", Set.of()))) {
            var rescue =
                    new SiteRescue(
                            node, old, preview, lost::add, it -> report.accept(Progress.after(it)));
            SiteRescue.Sums sums = rescue.run(on.topic().rescueWalk(), on.caller().name());
            Optional<StoredFile> file = lost.finish();
            if (!preview && sums.failed() == 0) {
                sites.close(old);
            }
            List<String> due = node.here().formers().due().stream().map(FormerPrimary::id).toList();
            return new Progress(
                    true,
                    sums.messages(),
                    sums.failed(),
                    sums.outcomes(),
                    file,
                    due,
                    sums.isResumed());
        }
    }

    @Override
    public void print(RescueSite.Progress result, Output out) {
        if (!result.done()) {
            out.progress(result.messages() + " messages so far");
            return;
        }
        for (Rescued it : result.outcomes()) {
            it.remarks().forEach(remark -> out.line("%s: %s", it.name(), remark));
            if (!it.lost().isEmpty()) {
                out.line("%s: lost, repeat by hand: %s", it.name(), String.join("; ", it.lost()));
            }
            if (it.copied()) {
                out.line("%s: a new account with %d messages", it.name(), it.messages());
            } else if (it.messages() + it.renumbered() > 0) {
                out.line(
                        "%s: %d messages rescued, %d with a new UID among those that were here already",
                        it.name(), it.messages(), it.renumbered());
            }
            it.failure().ifPresent(reason -> out.failure(it.name() + ": " + reason));
        }
        if (result.outcomes().size() == RescueLimits.NAMED) {
            out.line("the logs of the mailbox nodes name the others");
        }
        if (result.failed() > 0) {
            out.failure(result.failed() + " accounts are not rescued");
        }
        if (result.file().isEmpty()) {
            commands.ifPresent(
                    it -> out.line("no other change needs a command, so %s is not written", it));
        } else if (commands.isPresent()) {
            out.save(result.file().get(), commands.get());
        } else {
            out.notes(result.file().get());
        }
        if (result.resumed()) {
            out.line(
                    "this run has continued an interrupted one, whose messages and revocations only the logs of the mailbox nodes name");
        }
        out.line("%d messages %s", result.messages(), preview ? "would be rescued" : "rescued");
        if (!preview && !result.due().isEmpty()) {
            out.line("still due: the rescue from %s", String.join(", ", result.due()));
        }
    }
}
