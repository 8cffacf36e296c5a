package io.culver.node.feature.standby;

import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Audit;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;
import io.culver.node.frame.task.OpenTasks;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;

/** Fails with {@code CANNOT} if the standby could not take over everything at once. */
@Description(
        name = "site demote",
        right = Right.SYSTEM,
        takesLong = true,
        atStandby = true,
        text = {
            "Stops this primary from serving, for a planned switch.",
            "Sessions end, and MTAs keep their mail. Then run 'site promote' at the standby."
        })
public record DemoteSite(
        @Argument(option = "--cancel", text = "Serves again, unless the standby was promoted.")
                boolean cancel)
        implements Operation<StandbyTopic, Operation.Done> {

    @Override
    public Audit audit() {
        return Audit.of(cancel ? "cancel-demotion" : "demote-site");
    }

    @Override
    public Operation.Done run(Call<StandbyTopic> on) {
        if (cancel) {
            on.topic().primary().cancelDemotion();
        } else {
            on.topic().primary().demote(() -> requireIdle(on.topic().others()));
        }
        return new Operation.Done();
    }

    private static void requireIdle(StandbyTopic.Neighbours others) {
        OpenTasks tasks = others.tasks().open();
        if (tasks.running() + tasks.waiting() > 0) {
            throw new MailException(
                    MailError.CANNOT,
                    "Tasks are not shipped, and 'culver task list' has open ones: wait for them, or cancel them");
        }
        try {
            List<LoginName> following = others.transfers().sources().accounts();
            if (!following.isEmpty()) {
                throw new MailException(
                        MailError.CANNOT,
                        "The standby lacks %s accounts that follow another server, such as %s: open them first"
                                .formatted(following.size(), following.getFirst()));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void print(Operation.Done result, Output out) {
        out.line(
                "%s",
                cancel
                        ? "this site serves again"
                        : "this site is demoted; now run 'culver site promote' at the standby");
    }
}
