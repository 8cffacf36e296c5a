package io.culver.node.admin.expiry;

import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.Answer;
import io.culver.mailbox.domain.Request;
import io.culver.mailbox.limits.ExpiryLimits;
import io.culver.mailbox.owner.AccountOwner;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.mailbox.store.ExpiryRows;
import io.culver.mailbox.store.ExpirySetting;
import io.culver.model.AccountId;
import io.culver.model.Attempt;
import io.culver.model.ModSeq;
import io.culver.model.OpId;
import io.culver.model.time.Clocks;
import io.culver.runtime.schedule.Step;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.random.RandomGenerator;

/** Expunges mail that has been in Trash or Junk for too long. Thread-safe. */
public final class MailExpiry {
    private final AccountOwners owners;
    private final ExpiryRows rows;
    private final ExpiryPeriods standard;
    private final Clock clock;
    private final RandomGenerator random;
    private final MeterRegistry meters;

    /**
     * Expunges nothing by itself.
     *
     * @param standard for accounts without a setting of their own
     */
    public MailExpiry(
            AccountOwners owners,
            ExpiryRows rows,
            ExpiryPeriods standard,
            Clock clock,
            RandomGenerator random,
            MeterRegistry meters) {
        this.owners = owners;
        this.rows = rows;
        this.standard = standard;
        this.clock = clock;
        this.random = random;
        this.meters = meters;
    }

    public ExpirySetting setting(AccountId account) {
        return rows.find(account).setting();
    }

    public void set(AccountId account, ExpirySetting setting) {
        rows.put(account, setting);
    }

    /** The periods of an account with this setting. */
    public ExpiryPeriods periods(ExpirySetting own) {
        return standard.with(own);
    }

    /**
     * As {@link #expire}, but at most daily, and only if the account has changed or the last check
     * found mail that has expired by now. Otherwise this costs one or two reads.
     */
    public long expireIfDue(AccountId account) {
        ExpiryRows.Stored row = rows.find(account);
        ExpiryPeriods periods = periods(row.setting());
        Optional<ExpiryCheck> last = ExpiryCheck.decode(row.lastCheck());
        Instant now = clock.instant();
        if (periods.equals(ExpiryPeriods.NEVER)
                || last.filter(it -> isRecent(it, now)).isPresent()) {
            return 0;
        }
        ModSeq head = owners.lastChanges(List.of(account)).get(account);
        if (head == null) {
            return 0; // deleted, damaged, or being moved
        }
        boolean isKnown =
                last.filter(it ->
                                it.seq().equals(head)
                                        && it.expired(periods, Clocks.steady(clock)).isEmpty())
                        .isPresent();
        return isKnown ? 0 : expire(account, periods, last);
    }

    private static boolean isRecent(ExpiryCheck check, Instant now) {
        return Duration.between(check.time(), now).abs().compareTo(ExpiryLimits.BETWEEN_CHECKS) < 0;
    }

    /**
     * Expunges the expired mail of an account, and returns the number of messages. Fails as {@link
     * AccountOwner#execute}.
     */
    public long expire(AccountId account) {
        ExpiryRows.Stored row = rows.find(account);
        ExpiryPeriods periods = periods(row.setting());
        return periods.equals(ExpiryPeriods.NEVER)
                ? 0
                : expire(account, periods, ExpiryCheck.decode(row.lastCheck()));
    }

    private long expire(AccountId account, ExpiryPeriods periods, Optional<ExpiryCheck> last) {
        AccountState state = owners.peek(account);
        Instant now = clock.instant();
        var check = ExpiryCheck.of(state, now, last);
        List<ExpiryCheck.Found> expired = check.expired(periods, Clocks.steady(clock));
        long count = 0;
        for (ExpiryCheck.Found it : expired) {
            count +=
                    expunge(
                            account,
                            new Request.ExpireMessages(
                                    it.id(),
                                    it.kind(),
                                    periods.of(it.kind()).limit(Clocks.steady(clock))));
        }
        if (!expired.isEmpty()) {
            check = ExpiryCheck.of(owners.peek(account), now, Optional.of(check));
        }
        rows.putCheck(account, check.encode());
        return count;
    }

    private long expunge(AccountId account, Request.ExpireMessages request) {
        long all = 0;
        while (true) {
            var op = OpId.random(random);
            long some =
                    owners.owner(account)
                            .execute(Attempt.first(op), request, Answer.Expunged.class)
                            .result()
                            .expunged()
                            .size();
            String kind = request.kind().name().toLowerCase(Locale.ROOT);
            meters.counter("culver_expiry_messages_total", "mailbox", kind)
                    .increment((double) some);
            all += some;
            if (some < ExpiryLimits.MESSAGES_AT_ONCE) {
                return all;
            }
            Step.requeue();
        }
    }
}
