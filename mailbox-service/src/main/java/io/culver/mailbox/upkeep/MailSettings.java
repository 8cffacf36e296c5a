package io.culver.mailbox.upkeep;

import io.culver.accounts.directory.Accounts;
import io.culver.accounts.hosting.HostedDomains;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.Request;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.mailbox.store.Head;
import io.culver.model.AccountId;
import io.culver.model.AnnotationName;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.NameForm;
import io.culver.model.Octets;
import io.culver.model.OpId;
import io.culver.model.QuotaResource;
import io.culver.model.QuotaSetting;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;

/** The settings that operators make for the mail of an account. */
public final class MailSettings {
    /** So that no time overflows. */
    private static final Duration RETENTION_MAX = Duration.ofDays(36_500);

    private static final Octets YES = Octets.ofAscii("yes");

    private final Accounts accounts;
    private final HostedDomains domains;
    private final AccountOwners owners;
    private final AccountLives lives;

    private final RandomGenerator random;

    public MailSettings(
            Accounts accounts,
            HostedDomains domains,
            AccountOwners owners,
            AccountLives lives,
            RandomGenerator random) {
        this.accounts = accounts;
        this.domains = domains;
        this.owners = owners;
        this.lives = lives;

        this.random = random;
    }

    /**
     * Changes quota settings; resources that are not named keep theirs. Fails with {@code
     * NO_SUCH_ACCOUNT}; {@code LIMIT} if its domain has not enough storage left.
     */
    public void setQuota(LoginName login, Map<QuotaResource, QuotaSetting> settings) {
        DirectoryEntry entry = accounts.names().entry(login);
        domains.changeQuota(
                entry,
                settings,
                () ->
                        owners.owner(entry.account())
                                .execute(OpId.random(random), new Request.SetQuota(settings)));
    }

    /**
     * Sets how long the past of an account is kept, as {@code AccountRetention.setPeriod} does.
     * Fails with {@code NO_SUCH_ACCOUNT}; {@code INVALID} if the period is too long.
     */
    public void setRetention(LoginName login, Optional<Duration> period) {
        if (period.filter(it -> it.isNegative() || it.compareTo(RETENTION_MAX) > 0).isPresent()) {
            throw new MailException(
                    MailError.INVALID,
                    "The retention can be at most %s days".formatted(RETENTION_MAX.toDays()));
        }
        owners.retention().setPeriod(accounts.find(login), period);
    }

    /** As {@code AccountRetention.dropPast}. Fails with {@code NO_SUCH_ACCOUNT}. */
    public void dropPast(LoginName login) {
        owners.retention().dropPast(accounts.find(login));
    }

    /** The numbers that an account has reached. Fails with {@code NO_SUCH_ACCOUNT}. */
    public AccountState.Counters numbers(AccountId account) {
        return owners.owner(account).currentOutline().counters();
    }

    /** How long the past of this account is kept. */
    public Duration retention(AccountId account) {
        return owners.retention().period(account);
    }

    /**
     * The account's own form of mailbox names, if it has one. Fails with {@code NO_SUCH_ACCOUNT}.
     */
    public Optional<NameForm> nameForm(LoginName login) {
        return NameForm.in(
                owners.owner(accounts.find(login)).currentOutline().annotations().values());
    }

    /**
     * Gives an account its own form of mailbox names, or removes it. Fails with {@code
     * NO_SUCH_ACCOUNT}.
     */
    public void setNameForm(LoginName login, Optional<NameForm> form) {
        var changes =
                form.map(NameForm::annotations)
                        .orElse(Map.of(NameForm.ANNOTATION, Optional.empty()));
        owners.owner(accounts.find(login))
                .execute(OpId.random(random), new Request.SetMetadata(Optional.empty(), changes));
    }

    /** Sets whether an account is told of large losses. Fails with {@code NO_SUCH_ACCOUNT}. */
    public void setLossNotices(LoginName login, boolean isOn) {
        Optional<Octets> value = isOn ? Optional.empty() : Optional.of(YES);
        owners.owner(accounts.find(login))
                .execute(
                        OpId.random(random),
                        new Request.SetMetadata(
                                Optional.empty(), Map.of(AnnotationName.NO_LOSS_NOTICES, value)));
    }

    /** Sets whether an account belongs to no user. Fails with {@code NO_SUCH_ACCOUNT}. */
    public void setShared(LoginName login, boolean isShared) {
        Optional<Octets> value = isShared ? Optional.of(YES) : Optional.empty();
        var change =
                new Request.SetMetadata(
                        Optional.empty(), Map.of(AnnotationName.SHARED_ACCOUNT, value));
        accounts.changeSharing(login, it -> owners.owner(it).execute(OpId.random(random), change));
    }

    /**
     * Gives all mailboxes a new UIDVALIDITY, so that clients load them anew. Fails with {@code
     * NO_SUCH_ACCOUNT}.
     */
    public void renewUidValidity(LoginName login) {
        lives.resync(accounts.find(login));
    }

    /** Whether a move has held the account. */
    public boolean isHeld(AccountId account) {
        return owners.statuses().of(account) == Head.Status.MOVING;
    }
}
