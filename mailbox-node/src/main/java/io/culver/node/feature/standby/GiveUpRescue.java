package io.culver.node.feature.standby;

import io.culver.node.feature.standby.follower.FormerSites;
import io.culver.node.feature.standby.link.FormerPrimary;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;
import io.culver.node.frame.api.WrongUsage;
import java.util.List;
import java.util.Optional;

/** Fails with {@code NO_SUCH_TARGET}. */
@Description(
        name = "site give-up",
        audit = "give-up-rescue",
        right = Right.SYSTEM,
        atStandby = true,
        text = {
            "Gives up a due rescue, as the former primary is gone for good or cannot be trusted.",
            "The mail that only it has stays lost, and mail for unknown names is refused again."
        })
public record GiveUpRescue(
        @Argument(label = "ID", text = "The former primary, as 'site status' names it.")
                Optional<String> id,
        @Argument(option = "--all", text = "All rescues that are due.") boolean all)
        implements Operation<StandbyTopic, GiveUpRescue.GivenUp> {
    public GiveUpRescue {
        if (id.isPresent() == all) {
            throw new WrongUsage("Give either an ID or --all");
        }
    }

    /** The ids of the former primaries. */
    public record GivenUp(List<String> sites) {}

    @Override
    public GiveUpRescue.GivenUp run(Call<StandbyTopic> on) {
        return new GivenUp(
                new FormerSites(on.topic().node())
                        .giveUp(id).stream().map(FormerPrimary::id).toList());
    }

    @Override
    public void print(GiveUpRescue.GivenUp result, Output out) {
        result.sites().forEach(it -> out.line("the rescue from site %s is given up", it));
        if (result.sites().isEmpty()) {
            out.line("no rescue is due");
        }
    }
}
