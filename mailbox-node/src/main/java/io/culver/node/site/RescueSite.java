package io.culver.node.site;

import io.culver.model.Release;
import io.culver.node.api.Argument;
import io.culver.node.api.Audit;
import io.culver.node.api.Call;
import io.culver.node.api.Description;
import io.culver.node.api.Operation;
import io.culver.node.api.Output;
import io.culver.node.api.Right;
import io.culver.node.api.StoredFile;
import io.culver.node.api.WrongUsage;
import io.culver.node.site.link.FormerPrimary;
import io.culver.node.site.rescue.Rescued;
import io.culver.node.site.rescue.SiteRescue;
import io.culver.node.site.standby.FormerSites;
import io.culver.node.site.standby.StandbyNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Can be repeated: it skips the accounts that are rescued. */
@Description(
        name = "site rescue",
        right = Right.SYSTEM,
        needs = Release.V0_4,
        task = true,
        reportsProgress = true,
        atStandby = true,
        text = {
            "Fetches the mail that only the former primary has, after a forced promotion.",
            "It lists other changes that were lost, such as new passwords. The former primary stops serving."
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
                Optional<StoredFile> invitation)
        implements Operation<SiteTopic, RescueSite.Progress> {
    private static final Logger log = LoggerFactory.getLogger(RescueSite.class);
    private static final int NAMED = 200;

    public RescueSite {
        from.ifPresent(OtherSite::requireAddress);
        if (invitation.isPresent() && from.isEmpty()) {
            throw new WrongUsage("--invitation needs --from");
        }
    }

    /**
     * The progress, and the result.
     *
     * @param outcomes the first 200, in the result; changed passwords come first
     */
    public record Progress(boolean done, long messages, long failed, List<Rescued> outcomes) {}

    @Override
    public Audit audit() {
        return Audit.of("rescue-site");
    }

    @Override
    public RescueSite.Progress run(Call<SiteTopic> on) {
        return run(on, _ -> {});
    }

    @Override
    public RescueSite.Progress run(Call<SiteTopic> on, Consumer<RescueSite.Progress> progress) {
        if (from.isPresent()) {
            OtherSite.requireOperator(on.caller());
        }
        return SiteTopic.calling(() -> openAndRescue(on, progress));
    }

    private Progress openAndRescue(Call<SiteTopic> on, Consumer<Progress> report) {
        var sites = new FormerSites(on.topic().node());
        FormerPrimary old = sites.open(from, invitation.map(it -> OtherSite.read(on.topic(), it)));
        Progress result = rescue(on.topic().node(), old, report);
        if (!preview && result.failed() == 0) {
            sites.close(old);
        }
        return result;
    }

    private Progress rescue(StandbyNode node, FormerPrimary old, Consumer<Progress> report) {
        var messages = new AtomicLong();
        var failed = new AtomicLong();
        List<Rescued> named = new ArrayList<>();
        new SiteRescue(node, old, preview)
                .run(some -> {
                    for (Rescued it : some) {
                        messages.addAndGet(it.messages());
                        failed.addAndGet(it.failure().isPresent() ? 1 : 0);
                        log.atInfo()
                                .addKeyValue("outcome", it.toString())
                                .addKeyValue("preview", preview)
                                .log("Rescue has found a difference");
                        if (named.size() < NAMED) {
                            named.add(it);
                        }
                    }
                    report.accept(new Progress(false, messages.get(), failed.get(), List.of()));
                });
        return new Progress(true, messages.get(), failed.get(), named);
    }

    @Override
    public void print(RescueSite.Progress result, Output out) {
        if (!result.done()) {
            out.progress(result.messages() + " messages so far");
            return;
        }
        for (Rescued it : result.outcomes()) {
            if (!it.lost().isEmpty()) {
                out.line("%s: lost, repeat by hand: %s", it.name(), String.join("; ", it.lost()));
            }
            if (it.copied()) {
                out.line("%s: a new account with %d messages", it.name(), it.messages());
            } else if (it.messages() + it.renumbered() > 0) {
                out.line(
                        "%s: %d messages rescued, %d with a new UID",
                        it.name(), it.messages(), it.renumbered());
            }
            it.failure().ifPresent(reason -> out.failure(it.name() + ": " + reason));
        }
        if (result.outcomes().size() == NAMED) {
            out.line("the log of the mailbox node names the others");
        }
        if (result.failed() > 0) {
            out.failure(result.failed() + " accounts are not rescued");
        }
        out.line("%d messages %s", result.messages(), preview ? "would be rescued" : "rescued");
    }
}
