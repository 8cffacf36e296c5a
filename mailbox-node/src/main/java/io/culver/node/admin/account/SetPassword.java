package io.culver.node.admin.account;

import io.culver.accounts.store.DirectoryEntry;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Secret;
import io.culver.node.frame.access.OwnPassword;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.AsksForPassword;
import io.culver.node.frame.api.Audit;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;
import io.culver.node.frame.api.StoredFile;
import io.culver.node.frame.api.TextForms;
import io.culver.node.frame.api.Warns;
import io.culver.node.frame.task.Measurable;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * One account fails with {@code NO_SUCH_ACCOUNT} or {@code INVALID}; in a file, these refuse only
 * its line. A wrong present password gets {@code PERMISSION_DENIED}, and too many {@code LIMIT}.
 */
@Description(
        name = "account password",
        right = Right.ACCOUNTS,
        users = true,
        limitsItself = true,
        task = true,
        reportsProgress = true,
        byLink = true,
        forNewPassword = true,
        text = {
            "Changes an account's password, or with --from those of all accounts of a file.",
            "Unless the user changes it, this revokes the account's app passwords and recovery codes, and its administrator's token.",
            "The file is as for add. Only its names, passwords and hashes are used."
        })
public record SetPassword(
        @Argument(label = "NAME", text = "The account's login name.") Optional<LoginName> account,
        @Argument(option = "--from", label = "FILE", text = Selection.FROM)
                Optional<StoredFile> from,
        @Argument(option = "--domain", label = "DOMAIN", mayBeEmpty = true, text = Selection.DOMAIN)
                Optional<DomainSpelling> domain,
        @Argument(option = "--password", text = "The new password.") Optional<Secret> password,
        @Argument(option = "--hash", label = "HASH", text = Selection.HASH) Optional<Secret> hash,
        @Argument(
                        option = "--none",
                        text =
                                "Removes the password. The user can log in by LDAP or by an access token.")
                boolean none,
        @Argument(isInCommand = false, text = OwnPassword.HELP) Optional<Secret> presentPassword,
        @Argument(
                        option = "--keep-credentials",
                        text =
                                "Revokes nothing. Use it only if nobody else has had the old password.")
                boolean keepCredentials,
        @Argument(
                        option = "--leave-ldap",
                        text =
                                "Gives a user of LDAP a password in Culver. Removing them from LDAP then no longer ends their access.")
                boolean leaveLdap)
        implements Warns,
                Operation.WithProgress<PasswordTopic, SetPassword.Changed>,
                AsksForPassword {

    public SetPassword {
        Selection.check(
                account.isPresent(),
                from.isPresent(),
                domain.isPresent(),
                Selection.count(password, hash, none));
    }

    /**
     * The number of passwords.
     *
     * @param file of a file
     * @param revokedAppPasswords of one account, if its other credentials were revoked
     */
    public record Changed(
            long changed, Optional<FileOutcome> file, Optional<Integer> revokedAppPasswords)
            implements Measurable {
        @Override
        public Measurable.Share share() {
            return FileOutcome.share(file);
        }
    }

    /** Sets the password of somebody else. */
    public static SetPassword of(LoginName account, Secret password) {
        return new SetPassword(
                Optional.of(account),
                Optional.empty(),
                Optional.empty(),
                Optional.of(password),
                Optional.empty(),
                false,
                Optional.empty(),
                false,
                false);
    }

    /** Changes the caller's own password. */
    public static SetPassword own(
            LoginName account, Secret password, Secret presentPassword, Optional<Secret> code) {
        Secret whole =
                Secret.of(
                        TextForms.format(presentPassword)
                                + code.map(TextForms::format).orElse("").replace(" ", ""));
        return new SetPassword(
                Optional.of(account),
                Optional.empty(),
                Optional.empty(),
                Optional.of(password),
                Optional.empty(),
                false,
                Optional.of(whole),
                false,
                false);
    }

    @Override
    public List<String> warnings() {
        return Selection.warnings(password);
    }

    @Override
    public Audit audit() {
        return account.map(Audit.of("set-password")::withAccount).orElse(Audit.of("set-passwords"));
    }

    @Override
    public boolean lacksPassword() {
        return account.isPresent() && Selection.count(password, hash, none) == 0;
    }

    @Override
    public boolean isTask() {
        return from.isPresent();
    }

    @Override
    public Changed run(Call<PasswordTopic> on, Consumer<Changed> progress) {
        if (from.isEmpty()) {
            return changeOne(on, on.accounts().names().entry(account.orElseThrow()));
        }
        if (!on.caller().rights().contains(Right.ACCOUNTS)) {
            throw new MailException(
                    MailError.PERMISSION_DENIED, "a file of passwords needs the right accounts");
        }
        long done =
                on.task()
                        .lastProgress(Changed.class)
                        .flatMap(Changed::file)
                        .map(FileOutcome::done)
                        .orElse(0L);
        var passwords = new NewPasswords(on, done, keepCredentials, leaveLdap);
        Function<FileOutcome, Changed> result =
                it -> new Changed(passwords.changed(), Optional.of(it), Optional.empty());
        return result.apply(
                FileRun.run(
                        on,
                        from.get(),
                        domain,
                        passwords,
                        it -> progress.accept(result.apply(it))));
    }

    private Changed changeOne(Call<PasswordTopic> on, DirectoryEntry entry) {
        Optional<Integer> revoked = Optional.empty();
        boolean isChosen = on.caller().owns(entry.account()) || presentPassword.isPresent();
        if (!isChosen && !leaveLdap) {
            on.topic().requireOutsideLdap(entry, Selection.credential(password, hash, none));
        }
        if (isChosen) {
            // A panel may pass on what its user has typed, and then relies on the checks, too.
            ChosenPassword.check(on, entry, password, presentPassword).store();
        } else if (keepCredentials || none) {
            // Without a password, the account is handed to LDAP or the provider, and its devices
            // stay.
            on.accounts().setPassword(entry.login(), Selection.credential(password, hash, none));
        } else {
            revoked =
                    Optional.of(
                            on.topic()
                                    .otherCredentials()
                                    .replace(
                                            on.accounts(),
                                            entry,
                                            Selection.credential(password, hash, none)));
        }
        return new Changed(1, Optional.empty(), revoked);
    }

    @Override
    public void print(Changed result, Output out) {
        if (result.file().isEmpty()) {
            out.line("password of %s changed", account.orElseThrow());
            result.revokedAppPasswords()
                    .filter(it -> it > 0)
                    .ifPresent(it -> out.line("app passwords revoked: %d", it));
        } else if (result.file().get().print("password", out)) {
            out.line(
                    "changed %d passwords, %d refused",
                    result.changed(), result.file().get().refused());
        }
    }
}
