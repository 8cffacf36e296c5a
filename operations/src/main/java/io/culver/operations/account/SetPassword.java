package io.culver.operations.account;

import io.culver.accounts.store.DirectoryEntry;
import io.culver.model.DomainName;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Secret;
import io.culver.operations.access.PasswordCheck;
import io.culver.operations.api.Argument;
import io.culver.operations.api.AsksForPassword;
import io.culver.operations.api.Audit;
import io.culver.operations.api.Description;
import io.culver.operations.api.Operation;
import io.culver.operations.api.Output;
import io.culver.operations.api.Right;
import io.culver.operations.api.Services;
import io.culver.operations.api.StoredFile;
import io.culver.operations.api.TextForms;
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
        text = {
            "Changes an account's password, or with --from those of all accounts of a file.",
            "The file is as for add. Only its names, passwords and hashes are used."
        })
public record SetPassword(
        @Argument(label = "NAME", text = "The account's login name.") Optional<LoginName> account,
        @Argument(option = "--from", label = "FILE", text = Selection.FROM)
                Optional<StoredFile> from,
        @Argument(option = "--domain", label = "DOMAIN", text = Selection.DOMAIN)
                Optional<DomainName> domain,
        @Argument(option = "--password", text = "The new password.") Optional<Secret> password,
        @Argument(option = "--hash", label = "HASH", text = Selection.HASH) Optional<Secret> hash,
        @Argument(
                        option = "--none",
                        text =
                                "Removes the password. The user can log in by LDAP or by an access token.")
                boolean none,
        @Argument(
                        isInCommand = false,
                        text = "The present password, if the account is the caller's own.")
                Optional<Secret> presentPassword,
        @Argument(
                        isInCommand = false,
                        text =
                                "With the present password: the one-time code, if the account has a second factor.")
                Optional<Secret> code)
        implements Operation<SetPassword.Changed>, AsksForPassword {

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
     */
    public record Changed(long changed, Optional<FileOutcome> file) {}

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
                Optional.empty());
    }

    /** Changes the caller's own password. */
    public static SetPassword own(
            LoginName account, Secret password, Secret presentPassword, Optional<Secret> code) {
        return new SetPassword(
                Optional.of(account),
                Optional.empty(),
                Optional.empty(),
                Optional.of(password),
                Optional.empty(),
                false,
                Optional.of(presentPassword),
                code);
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
    public Changed run(Services on) {
        return run(on, _ -> {});
    }

    @Override
    public Changed run(Services on, Consumer<Changed> progress) {
        if (from.isEmpty()) {
            DirectoryEntry entry = on.accounts().names().entry(account.orElseThrow());
            if (on.caller().owns(entry.account()) || presentPassword.isPresent()) {
                requirePresentPassword(entry, on);
            }
            on.accounts().setPassword(entry.login(), Selection.credential(password, hash, none));
            return new Changed(1, Optional.empty());
        }
        if (!on.caller().rights().contains(Right.ACCOUNTS)) {
            throw new MailException(
                    MailError.PERMISSION_DENIED, "a file of passwords needs the right accounts");
        }
        var passwords = new NewPasswords(on);
        Function<FileOutcome, Changed> result =
                it -> new Changed(passwords.changed(), Optional.of(it));
        return result.apply(
                FileRun.run(
                        on,
                        from.get(),
                        domain,
                        passwords,
                        it -> progress.accept(result.apply(it))));
    }

    /** A browser that was left open must not be enough to take an account over. */
    private void requirePresentPassword(DirectoryEntry entry, Services on) {
        if (!entry.hasPassword()) { // a password here would outlast the user's end in LDAP
            throw new MailException(
                    MailError.CANNOT,
                    "another system has the password of this account: change it there");
        }
        if (password.isEmpty()) {
            throw new MailException(MailError.INVALID, "arguments.password: missing");
        }
        Secret present =
                presentPassword.orElseThrow(() ->
                        new MailException(MailError.INVALID, "arguments.presentPassword: missing"));
        Secret whole =
                Secret.of(
                        TextForms.format(present)
                                + code.map(TextForms::format).orElse("").replace(" ", ""));
        try {
            var _ = on.get(PasswordCheck.class).check(entry.login(), whole, on.caller());
        } catch (MailException e) { // the caller's login has not ended, as this error would mean
            throw e.error() == MailError.AUTHENTICATION_FAILED
                    ? new MailException(
                            MailError.PERMISSION_DENIED,
                            "arguments.presentPassword: the password or the code is wrong")
                    : e;
        }
    }

    @Override
    public void print(Changed result, Output out) {
        if (result.file().isEmpty()) {
            out.line("password of %s changed", account.orElseThrow());
        } else if (result.file().get().print("password", out)) {
            out.line(
                    "changed %d passwords, %d refused",
                    result.changed(), result.file().get().refused());
        }
    }
}
