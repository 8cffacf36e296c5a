package io.culver.node.account;

import io.culver.mailbox.upkeep.MailSettings;
import io.culver.model.LoginName;
import io.culver.model.Release;
import io.culver.node.api.Argument;
import io.culver.node.api.Audit;
import io.culver.node.api.Call;
import io.culver.node.api.Description;
import io.culver.node.api.Operation;
import io.culver.node.api.Output;
import io.culver.node.api.Right;
import java.time.Duration;
import java.util.Optional;

/** Fails with {@code NO_SUCH_ACCOUNT}; {@code INVALID} if the period is too long. */
@Description(
        name = "account retention",
        right = Right.ACCOUNTS,
        text = {
            "Sets how long the history and deleted mail of an account are kept, or shows it.",
            "A longer time applies from now on. After a shorter one, data are deleted an hour later at the earliest."
        })
public record ChangeRetention(
        @Argument(label = "NAME", text = "The account's login name.") LoginName account,
        @Argument(
                        label = "TIME",
                        text = "Such as 30d or 12h; default: as culver.mailbox.retention says.")
                Optional<RetentionPeriod> period)
        implements Operation<AccountTopic, ChangeRetention.Retained> {

    /** The period that applies afterwards. */
    public record Retained(Duration retention) {}

    @Override
    public Release needs() {
        return period.isPresent() ? Release.V0_2 : Release.V0_1;
    }

    @Override
    public Audit audit() {
        return Audit.of(period.isPresent() ? "set-retention" : "find-account").withAccount(account);
    }

    @Override
    public Retained run(Call<AccountTopic> on) {
        MailSettings settings = on.topic().settings();
        period.filter(_ -> !on.caller().hasAllDomains())
                .flatMap(RetentionPeriod::duration)
                .ifPresent(on.topic().retentions()::require);
        period.ifPresent(it -> settings.setRetention(account, it.duration()));
        return new Retained(settings.retention(on.accounts().find(account)));
    }

    @Override
    public void print(Retained result, Output out) {
        Duration time = result.retention();
        boolean isDays = time.equals(Duration.ofDays(time.toDays()));
        out.line("retention: %s", isDays ? time.toDays() + "d" : time.toHours() + "h");
    }
}
