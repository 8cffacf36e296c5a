package io.culver.node.admin.expiry;

import io.culver.mailbox.store.ExpiryPeriod;
import io.culver.mailbox.store.ExpirySetting;
import io.culver.model.AccountId;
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
import java.util.Optional;

/** Fails with {@code NO_SUCH_ACCOUNT}; {@code INVALID} for a wrong time. */
@Description(
        name = "account expiry",
        right = Right.ACCOUNTS,
        text = {
            "Sets after how many days mail is expunged from Trash and Junk, or shows it.",
            "The days count from when a message came there. It can be restored within the retention."
        },
        takesLong = true)
public record ChangeExpiry(
        @Argument(label = "NAME", text = "The account's login name.") LoginName account,
        @Argument(
                        option = "--trash",
                        label = "DAYS",
                        text = "Such as 30d; never; or default: as culver.expiry.trash says.")
                Optional<String> trash,
        @Argument(option = "--junk", label = "DAYS", text = "The same for Junk.")
                Optional<String> junk,
        @Argument(option = "--now", text = "Expunges what has expired now, not within a day.")
                boolean now)
        implements Operation<ExpiryTopic, ChangeExpiry.Expiry> {
    private static final String STANDARD = "default";

    /**
     * The account's periods.
     *
     * @param expunged the number of messages, if they were to be expunged now
     */
    public record Expiry(Period trash, Period junk, Optional<Long> expunged) {}

    /**
     * The period of one mailbox.
     *
     * @param days absent for never
     * @param own false if it is the default
     */
    public record Period(Optional<Integer> days, boolean own) {
        private static Period of(ExpiryPeriod period, boolean own) {
            return new Period(Optional.of(period.days()).filter(it -> it > 0), own);
        }

        private String text() {
            return new ExpiryPeriod(days.orElse(0)) + (own ? "" : " (default)");
        }
    }

    @Override
    public Audit audit() {
        return Audit.of(isSetting() ? "set-expiry" : now ? "expire-messages" : "show-expiry")
                .withAccount(account);
    }

    private boolean isSetting() {
        return trash.isPresent() || junk.isPresent();
    }

    @Override
    public Expiry run(Call<ExpiryTopic> on) {
        AccountId id = on.accounts().find(account);
        ExpirySetting before = on.topic().expiry().setting(id);
        var own = new ExpirySetting(period(trash, before.trash()), period(junk, before.junk()));
        if (isSetting()) {
            on.topic().expiry().set(id, own);
        }
        ExpiryPeriods periods = on.topic().expiry().periods(own);
        return new Expiry(
                Period.of(periods.trash(), own.trash().isPresent()),
                Period.of(periods.junk(), own.junk().isPresent()),
                now ? Optional.of(on.topic().expiry().expire(id)) : Optional.empty());
    }

    private static Optional<ExpiryPeriod> period(
            Optional<String> text, Optional<ExpiryPeriod> before) {
        try {
            return text.isEmpty()
                    ? before
                    : text.filter(it -> !it.equals(STANDARD)).map(ExpiryPeriod::parse);
        } catch (IllegalArgumentException wrong) {
            throw new MailException(MailError.INVALID, String.valueOf(wrong.getMessage()));
        }
    }

    @Override
    public void print(Expiry expiry, Output out) {
        out.line("trash: %s", expiry.trash().text());
        out.line("junk: %s", expiry.junk().text());
        expiry.expunged().ifPresent(it -> out.line("%d messages expunged", it));
    }
}
