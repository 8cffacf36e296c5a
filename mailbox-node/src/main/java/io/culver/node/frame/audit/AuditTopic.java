package io.culver.node.frame.audit;

import io.culver.accounts.AccountService;
import io.culver.accounts.credential.CredentialChange;
import io.culver.accounts.store.DirectorySlice;
import io.culver.mailbox.MailboxService;
import io.culver.mailbox.owner.LogReceiver;
import io.culver.mailbox.round.Pass;
import io.culver.mailbox.round.Round;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Origin;
import io.culver.node.frame.api.Commands;
import io.culver.node.frame.api.Topic;
import io.culver.node.frame.audit.AccessTrail.Kind;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * The history of access. Other topics add the events that only they understand, such as those of
 * filters.
 */
public record AuditTopic(AccessTrail trail, TrailRows rows, BooleanSupplier isPrimary)
        implements Topic {
    public static final Commands<AuditTopic> COMMANDS =
            new Commands<>(List.of(ShowAccessTrail.class), Map.of());

    /**
     * Creates the topic, which listens to the core from now on.
     *
     * @param isPrimary whether this site may write. A standby gets lines and their deletion from
     *     its primary
     */
    public static AuditTopic of(MailboxService core, BooleanSupplier isPrimary) {
        AccountService accounts = core.accounts();
        var rows = new TrailRows(accounts.store().registry(), core.node().clock());
        var trail =
                new AccessTrail(
                        rows,
                        new TrailAuthors(accounts.names(), accounts.accounts().groups()),
                        isPrimary);
        var topic = new AuditTopic(trail, rows, isPrimary);

        core.hooks().onDecision((account, step) -> topic.requireSender(accounts, account, step));
        core.hooks().onCommit(trail::beforeCommit);
        accounts.beforeCredentialChange((account, change, name) ->
                trail.record(account, AccessEvent.of(kindOf(change), name)));
        accounts.onCredentialChange((account, change, name) ->
                trail.made(account, List.of(AccessEvent.of(kindOf(change), name))));
        accounts.revokedLogins()
                .onEndByCommand(
                        account -> trail.record(account, AccessEvent.of(Kind.SESSIONS_ENDED)));
        accounts.authenticator().onActing(topic::opened);

        return topic;
    }

    private void requireSender(
            AccountService accounts, AccountId account, LogReceiver.Decided step) {
        if (step.origin() instanceof Origin.Login login
                && trail.sendsMail(step)
                && accounts.appPasswords().list(account).stream()
                        .anyMatch(it ->
                                it.id().equals(login.credential())
                                        && !it.terms().access().sendsMail())) {
            throw new MailException(
                    MailError.PERMISSION_DENIED,
                    "This password may not send mail, so it cannot set a forward, a reply or a copy");
        }
    }

    private static Kind kindOf(CredentialChange change) {
        return switch (change) {
            case PASSWORD_CHANGED -> Kind.PASSWORD_CHANGED;
            case APP_PASSWORD_ADDED -> Kind.APP_PASSWORD_ADDED;
            case APP_PASSWORD_REVOKED -> Kind.APP_PASSWORD_REVOKED;
            case SECOND_FACTOR_ON -> Kind.SECOND_FACTOR_ON;
            case SECOND_FACTOR_OFF -> Kind.SECOND_FACTOR_OFF;
            case RECOVERY_CODES_MADE -> Kind.RECOVERY_CODES_MADE;
            case ACTS_FOR_OTHERS_ON -> Kind.ACTS_FOR_OTHERS_ON;
            case ACTS_FOR_OTHERS_OFF -> Kind.ACTS_FOR_OTHERS_OFF;
        };
    }

    private void opened(AccountId account, LoginName by) {
        trail.recordUse(
                account,
                AccessEvent.of(Kind.OPENED_BY_OTHER),
                () -> TrailAuthor.of(TrailAuthor.Role.ACTING_USER, Optional.of(by)));
    }

    /**
     * Records that an administrator, or without a name the operator, reads an account's messages.
     */
    public void exported(AccountId account, Optional<LoginName> by) {
        trail.recordUse(
                account, AccessEvent.of(Kind.MAIL_EXPORTED), () -> TrailAuthor.administrator(by));
    }

    @Override
    public List<Round> rounds() {
        return List.of(
                Round.every(Duration.ofDays(1), "access-history", this::dropOld)
                        .firstAfter(Duration.ofMinutes(30)));
    }

    private void dropOld(Pass pass) {
        if (isPrimary.getAsBoolean()) {
            pass.forEachOwn(DirectorySlice.ALL, slice -> rows.dropOld(slice, pass::giveWay));
        }
    }
}
