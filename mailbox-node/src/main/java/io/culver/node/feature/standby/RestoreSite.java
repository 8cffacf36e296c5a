package io.culver.node.feature.standby;

import io.culver.mailbox.owner.KeptPast;
import io.culver.model.LoginName;
import io.culver.node.feature.past.RestoreMailboxes;
import io.culver.node.feature.standby.follower.StandbyNode;
import io.culver.node.feature.standby.link.SiteRole;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Can be repeated, as {@link RestoreMailboxes} can. */
@Description(
        name = "site restore",
        audit = "restore-site",
        right = Right.SYSTEM,
        task = true,
        reportsProgress = true,
        atStandby = true,
        text = {
            "Brings back what all accounts have lost since a time, as after an attack.",
            "It undeletes the accounts that were deleted since, and then does 'account restore' for each account."
        })
public record RestoreSite(
        @Argument(option = "--at", label = "TIME", text = "The time whose mail is restored.")
                Instant at,
        @Argument(option = "--allow-new-readers", text = "As in account restore.")
                boolean allowNewReaders)
        implements Operation.WithProgress<StandbyTopic, RestoreSite.Progress> {
    /**
     * The progress, and the result.
     *
     * @param failure that of the latest account
     * @param firstFailures at most 50, in the result
     * @param acting the number of users who act for others, and so read all mail
     * @param firstActing at most 50 of them, in the result
     */
    public record Progress(
            boolean done,
            long accounts,
            long undeleted,
            long messages,
            long failed,
            Optional<String> failure,
            List<String> firstFailures,
            long acting,
            List<LoginName> firstActing) {}

    @Override
    public RestoreSite.Progress run(
            Call<StandbyTopic> on, Consumer<RestoreSite.Progress> progress) {
        StandbyNode node = on.topic().node();
        node.here().site().current().require("promote it first", SiteRole.PRIMARY);
        new KeptPast(Instant.MIN, node.now()).require(at);
        return new RestoreWalk(on, at, progress).run(allowNewReaders);
    }

    @Override
    public void print(RestoreSite.Progress result, Output out) {
        result.failure().ifPresent(out::failure);
        String text =
                "%s messages restored in %s accounts; %s accounts undeleted"
                        .formatted(result.messages(), result.accounts(), result.undeleted());
        if (result.done()) {
            out.line("%s", text);
            if (result.acting() > 0) {
                out.line(
                        "%d users act for others, and can read all mail: %s",
                        result.acting(),
                        result.firstActing().stream()
                                .map(LoginName::value)
                                .collect(Collectors.joining(" ")));
            }
            if (result.failed() > 0) {
                out.failure(
                        "%s accounts are not restored: %s"
                                .formatted(
                                        result.failed(),
                                        String.join("; ", result.firstFailures())));
            }
        } else {
            out.progress(text);
        }
    }
}
