package io.culver.node.admin.account;

import io.culver.mailbox.upkeep.MailSettings;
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
import io.culver.node.frame.api.WrongUsage;
import io.culver.storage.StoreLayout;
import java.time.Duration;
import java.util.Optional;

/** Fails with {@code NO_SUCH_ACCOUNT}; {@code INVALID} if the period is too long. */
@Description(
        name = "account retention",
        takesLong = true,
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
                Optional<RetentionPeriod> period,
        @Argument(
                        option = "--now",
                        text =
                                "With 0d, to free a full disk: orders the erasure of the history and the deleted mail. They cannot be restored. Not with Cassandra.")
                boolean now)
        implements Operation<SettingsTopic, ChangeRetention.Retained> {

    public ChangeRetention {
        if (now && period.flatMap(RetentionPeriod::duration).filter(Duration::isZero).isEmpty()) {
            throw new WrongUsage("--now needs the time 0d");
        }
    }

    /** The period that applies afterwards. */
    public record Retained(Duration retention) {}

    @Override
    public boolean deletesForGood() {
        return now;
    }

    @Override
    public Audit audit() {
        if (now) {
            return Audit.of("drop-history").withAccount(account);
        }
        return Audit.of(period.isPresent() ? "set-retention" : "find-account").withAccount(account);
    }

    @Override
    public Retained run(Call<SettingsTopic> on) {
        MailSettings settings = on.topic().settings();
        period.filter(_ -> !on.caller().hasAllDomains())
                .flatMap(RetentionPeriod::duration)
                .ifPresent(on.topic().retentions()::require);
        if (now) {
            requireMayDrop(on);
            settings.dropPast(account);
        } else {
            period.ifPresent(it -> settings.setRetention(account, it.duration()));
        }
        return new Retained(settings.retention(on.accounts().find(account)));
    }

    /** In a cluster, backups and nodes with other clocks rely on the usual delays. */
    private static void requireMayDrop(Call<SettingsTopic> on) {
        if (!on.caller().hasAllDomains()) {
            throw new MailException(
                    MailError.PERMISSION_DENIED, "--now is for administrators of all domains");
        }
        if (on.topic().layout().get().kind() == StoreLayout.Kind.CASSANDRA) {
            throw new MailException(MailError.CANNOT, "--now is not possible with Cassandra");
        }
    }

    @Override
    public void print(Retained result, Output out) {
        Duration time = result.retention();
        boolean isDays = time.equals(Duration.ofDays(time.toDays()));
        out.line("retention: %s", isDays ? time.toDays() + "d" : time.toHours() + "h");
    }
}
