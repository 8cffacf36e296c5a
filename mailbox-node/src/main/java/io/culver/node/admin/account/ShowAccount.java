package io.culver.node.admin.account;

import io.culver.accounts.store.DirectoryEntry;
import io.culver.accounts.store.Intent;
import io.culver.mailbox.owner.AccountOwner;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.model.AccountId;
import io.culver.model.Cause;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.QuotaResource;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;
import io.culver.node.frame.api.TextForms;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Fails with {@code NO_SUCH_ACCOUNT}. */
@Description(
        name = "account show",
        audit = "find-account",
        right = Right.LOOKUP,
        reads = true,
        forNewPassword = true,
        users = true,
        json = true,
        units = true,
        text = "Shows an account with its aliases and its usage.")
public record ShowAccount(
        @Argument(label = "NAME", text = "The account's login name.") LoginName account)
        implements Operation<SettingsTopic, ShowAccount.Shown> {

    /** Whether the mail can be used. */
    public enum MailState {
        OPEN,
        /** It is being moved to another service, or was. It can be read, but not changed. */
        MOVING,
        /** It follows another server, and cannot be read until it is opened. */
        FOLLOWING,
        /** It cannot be changed until it is repaired. */
        DAMAGED,
        /** It cannot be read, nor can the person's name, until its key is back. */
        KEY_MISSING
    }

    /**
     * An operation that runs on the account, or was interrupted.
     *
     * @param operation such as {@code rename}
     * @param since absent for a delete or an undelete that no round finishes: {@code account
     *     undelete} does
     */
    public record Unfinished(String operation, Optional<Instant> since) {
        private static Unfinished of(Intent intent) {
            return new Unfinished(
                    TextForms.format(intent.kind()),
                    Optional.of(intent.since().truncatedTo(ChronoUnit.SECONDS)));
        }

        private String text() {
            return operation
                    + since.map(it -> ", since " + it).orElse("; run 'culver account undelete'");
        }
    }

    /**
     * An account.
     *
     * @param account its login name
     * @param id as in log lines; it stays when the account is renamed
     * @param hasPassword false if only other sources, such as LDAP, accept its logins
     * @param storage in octets; absent, as are {@code messages} and {@code mailboxes}, if the mail
     *     cannot be read
     * @param shared whether it belongs to no user; false if the mail cannot be read
     * @param suspended whether its domain is
     * @param overridesLdap whether it is linked to an LDAP entry, but has a password in Culver
     * @param standardStorage whether its limit of storage follows that of its domain or the server
     */
    public record Shown(
            LoginName account,
            String id,
            boolean disabled,
            List<LoginName> aliases,
            boolean hasPassword,
            Optional<Instant> lastLogin,
            MailState mail,
            Optional<AccountQuota.Use> storage,
            Optional<AccountQuota.Use> messages,
            Optional<AccountQuota.Use> mailboxes,
            Duration retention,
            boolean shared,
            boolean standardStorage,
            boolean actsForOthers,
            boolean suspended,
            Optional<String> person,
            Optional<Unfinished> unfinished,
            boolean missingInLdap,
            boolean overridesLdap) {
        private Optional<AccountQuota> quota() {
            return storage.map(
                    it -> new AccountQuota(it, messages.orElseThrow(), mailboxes.orElseThrow()));
        }

        private String state() {
            return disabled ? "disabled" : "enabled";
        }
    }

    @Override
    public Shown run(Call<SettingsTopic> on) {
        DirectoryEntry entry = on.directory().find(account).orElseThrow(() -> unknown(on));
        AccountId id = entry.account();
        Optional<Unfinished> unfinished = unfinished(entry, on);
        Mail mail = mail(id, unfinished.isPresent(), on);
        return new Shown(
                entry.login(),
                id.toString(),
                entry.isDisabled(),
                entry.aliases().stream().sorted(Comparator.comparing(LoginName::value)).toList(),
                entry.hasPassword(),
                on.accounts().lastLogin(id),
                mail.state(),
                mail.quota().map(AccountQuota::storage),
                mail.quota().map(AccountQuota::messages),
                mail.quota().map(AccountQuota::mailboxes),
                on.topic().settings().retention(id),
                mail.isShared(),
                mail.hasStandardStorage(),
                on.topic().actingUsers().contains(id),
                on.topic().suspended().containsDomainOf(entry.login()),
                on.topic().people().nameOf(id),
                unfinished,
                !entry.hasPassword() && on.topic().leavers().wasRefused(id),
                on.topic().leavers().isOverriddenBy(entry));
    }

    /** Only the operator's call reads all intents: panels ask for unknown names all the time. */
    private MailException unknown(Call<SettingsTopic> on) {
        Optional<Intent> intent =
                on.caller().isOperator() ? on.topic().intents().find(account) : Optional.empty();
        return new MailException(
                MailError.NO_SUCH_ACCOUNT,
                "No such account"
                        + intent.map(it -> "; unfinished: " + Unfinished.of(it).text()).orElse(""));
    }

    private static Optional<Unfinished> unfinished(DirectoryEntry entry, Call<SettingsTopic> on) {
        Optional<Intent> intent = on.topic().intents().find(entry.account());
        if (intent.isEmpty() && on.accounts().deletion().isHalfDeleted(entry)) {
            return Optional.of(
                    new Unfinished(
                            on.accounts().deletion().isOpen(entry.account())
                                    ? "undelete"
                                    : "delete",
                            Optional.empty()));
        }
        return intent.map(Unfinished::of);
    }

    private record Mail(
            MailState state,
            Optional<AccountQuota> quota,
            boolean isShared,
            boolean hasStandardStorage) {}

    /** Support needs the rest of an account most when its mail cannot be read. */
    private static Mail mail(AccountId id, boolean mayBeClosed, Call<SettingsTopic> on) {
        AccountOwners owners = on.topic().owners();
        try {
            MailState state =
                    switch (owners.statuses().of(id)) {
                        case OPEN, CLOSED -> MailState.OPEN;
                        case MOVING -> MailState.MOVING;
                        case FOLLOWING -> MailState.FOLLOWING;
                        case FROZEN -> MailState.DAMAGED;
                    };
            if (state == MailState.FOLLOWING) {
                return new Mail(state, Optional.empty(), false, false);
            }
            AccountOwner owner = owners.owner(id);
            return new Mail(
                    state,
                    Optional.of(AccountQuota.of(owner.quota())),
                    owner.cached().isSharedAccount(),
                    !owner.currentOutline().quotaSettings().containsKey(QuotaResource.STORAGE));
        } catch (MailException e) {
            if (mayBeClosed && e.error() == MailError.NO_SUCH_ACCOUNT) {
                return new Mail(MailState.OPEN, Optional.empty(), false, false);
            }
            if (e.has(Cause.MISSING_KEY)) {
                return new Mail(MailState.KEY_MISSING, Optional.empty(), false, false);
            }
            e.rethrowUnless(MailError.CORRUPTION);
            return new Mail(MailState.DAMAGED, Optional.empty(), false, false);
        }
    }

    @Override
    public void print(Shown it, Output out) {
        if (out.isJson()) {
            out.json(fields(it));
            return;
        }
        out.line("account: %s", it.account());
        out.line("id: %s", it.id());
        out.line("state: %s", it.state());
        out.line(
                "last login: %s",
                it.lastLogin()
                        .map(time -> time.truncatedTo(ChronoUnit.SECONDS).toString())
                        .orElse("-"));
        out.line(
                "aliases: %s",
                it.aliases().stream().map(LoginName::value).collect(Collectors.joining(" ")));
        it.quota().ifPresent(quota -> quota.print(out));
        it.person().ifPresent(name -> out.line("person: %s", name));
        it.unfinished().ifPresent(rest -> out.line("unfinished: %s", rest.text()));
        if (it.missingInLdap()) {
            out.line("ldap: its entry was missing or replaced at the last check");
        }
        if (it.overridesLdap()) {
            out.line("ldap: not followed, as the account has a password in Culver");
        }
        if (it.suspended()) {
            out.line("domain: suspended");
        }
        if (it.mail() != MailState.OPEN) {
            out.line("mail: %s", TextForms.format(it.mail()));
        }
        if (it.mail() == MailState.KEY_MISSING) {
            out.note(
                    "its key is missing, so its usage and the person's name are unknown: see 'culver encryption status'");
        }
    }

    private static Map<String, Object> fields(Shown it) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("account", it.account());
        fields.put("id", it.id());
        fields.put("state", it.state());
        fields.put("aliases", it.aliases());
        it.lastLogin().ifPresent(time -> fields.put("last_login", time));
        it.quota().ifPresent(quota -> quota.addTo(fields));
        it.person().ifPresent(name -> fields.put("person", name));
        it.unfinished().ifPresent(rest -> fields.put("unfinished", rest.operation()));
        if (it.missingInLdap()) {
            fields.put("missing_in_ldap", true);
        }
        if (it.overridesLdap()) {
            fields.put("overrides_ldap", true);
        }
        if (it.suspended()) {
            fields.put("suspended", true);
        }
        if (it.mail() != MailState.OPEN) {
            fields.put("mail", TextForms.format(it.mail()));
        }
        return fields;
    }
}
