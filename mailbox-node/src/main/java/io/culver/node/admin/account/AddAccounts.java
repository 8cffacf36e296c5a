package io.culver.node.admin.account;

import io.culver.accounts.directory.Accounts;
import io.culver.model.AccountId;
import io.culver.model.DomainName;
import io.culver.model.LoginName;
import io.culver.model.NewAccount;
import io.culver.model.Secret;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.AsksForPassword;
import io.culver.node.frame.api.Audit;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;
import io.culver.node.frame.api.StoredFile;
import io.culver.node.frame.api.Warns;
import io.culver.node.frame.api.WrongUsage;
import io.culver.node.frame.task.Measurable;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * One account fails with {@code ALREADY_EXISTS}, {@code INVALID} or {@code LIMIT}. In a file, these
 * refuse only its line.
 */
@Description(
        name = "account add",
        right = Right.ACCOUNTS,
        limitsItself = true,
        task = true,
        reportsProgress = true,
        text = {
            "Adds an account, or with --from all accounts of a file.",
            "The file is CSV with a header, or has a JSON object in each line. Its columns are"
                    + " account, password or hash, aliases, domain, and the limits storage,"
                    + " messages and mailboxes. Dovecot's passwd-file is read, too. Hashes can be those of Dovecot, LDAP and Unix.",
            "An interrupted command can be run again: existing accounts stay as they are. The"
                    + " exit code is 0 if all accounts are there."
        })
public record AddAccounts(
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
                                "Without a password. The user can log in by LDAP or by an access token.")
                boolean none,
        @Argument(option = "--storage", label = "OCTETS", text = QuotaAmount.STORAGE)
                Optional<QuotaAmount> storage,
        @Argument(option = "--messages", label = "COUNT", text = QuotaAmount.MESSAGES)
                Optional<QuotaAmount> messages,
        @Argument(option = "--mailboxes", label = "COUNT", text = QuotaAmount.MAILBOXES)
                Optional<QuotaAmount> mailboxes,
        @Argument(
                        option = "--preview",
                        text =
                                "Changes nothing: counts the accounts of the file, and names each wrong line.")
                boolean preview)
        implements Warns, Operation.WithProgress<AccountTopic, AddAccounts.Added>, AsksForPassword {

    public AddAccounts {
        Selection.check(
                account.isPresent(),
                from.isPresent(),
                domain.isPresent(),
                Selection.count(password, hash, none));
        if (!QuotaAmount.settings(storage, messages, mailboxes).isEmpty() && from.isPresent()) {
            throw new WrongUsage("A file has the limits in its columns");
        }
        if (preview && from.isEmpty()) {
            throw new WrongUsage("Only a file has a preview");
        }
    }

    /**
     * Numbers of accounts; of a preview, as they would be.
     *
     * @param existed with the same password
     * @param id of a single account
     * @param file of a file
     */
    public record Added(long added, long existed, Optional<String> id, Optional<FileOutcome> file)
            implements Measurable {
        @Override
        public Measurable.Share share() {
            return FileOutcome.share(file);
        }
    }

    /** Adds one account. */
    public static AddAccounts of(LoginName account, Secret password) {
        return new AddAccounts(
                Optional.of(account),
                Optional.empty(),
                Optional.empty(),
                Optional.of(password),
                Optional.empty(),
                false,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                false);
    }

    /** Adds the accounts of a file. */
    public static AddAccounts of(StoredFile from, Optional<DomainName> domain, boolean preview) {
        return new AddAccounts(
                Optional.empty(),
                Optional.of(from),
                domain.map(it -> new DomainSpelling(it.value())),
                Optional.empty(),
                Optional.empty(),
                false,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                preview);
    }

    @Override
    public List<String> warnings() {
        return Stream.concat(
                        QuotaAmount.doubts(storage, messages, mailboxes).stream(),
                        Selection.warnings(password).stream())
                .toList();
    }

    @Override
    public Audit audit() {
        return account.map(Audit.of("add-account")::withAccount)
                .orElse(Audit.of(preview ? "preview-accounts" : "add-accounts"));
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
    public Added run(Call<AccountTopic> on, Consumer<Added> progress) {
        if (from.isEmpty()) {
            AccountId id = add(on.accounts(), account.orElseThrow());
            return new Added(1, 0, Optional.of(id.toString()), Optional.empty());
        }
        var accounts = new NewAccounts(on, preview);
        Function<FileOutcome, Added> result =
                it ->
                        new Added(
                                accounts.added(),
                                accounts.existed(),
                                Optional.empty(),
                                Optional.of(it));
        return result.apply(
                FileRun.run(
                        on, from.get(), domain, accounts, it -> progress.accept(result.apply(it))));
    }

    private AccountId add(Accounts accounts, LoginName login) {
        return accounts.addNew(
                new NewAccount(
                        login,
                        Set.of(),
                        Selection.credential(password, hash, none),
                        QuotaAmount.settings(storage, messages, mailboxes)));
    }

    @Override
    public void print(Added result, Output out) {
        if (result.file().isEmpty()) {
            out.line("account %s added", account.orElseThrow());
        } else if (result.file().get().print("add", out)) {
            out.line(
                    preview
                            ? "would add %d accounts, %d are there already, %d refused"
                            : "added %d accounts, %d were there already, %d refused",
                    result.added(),
                    result.existed(),
                    result.file().get().refused());
        }
    }
}
