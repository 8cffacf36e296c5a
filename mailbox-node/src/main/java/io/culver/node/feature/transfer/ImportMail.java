package io.culver.node.feature.transfer;

import io.culver.mailbox.domain.Request;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MailboxName;
import io.culver.model.Secret;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Relay;
import io.culver.node.frame.api.Right;
import io.culver.node.frame.api.StoredFile;
import io.culver.transfer.migration.FollowSource;
import io.culver.transfer.migration.Migrations;
import io.culver.transfer.migration.RemoteLogin;
import io.culver.transfer.migration.RemoteServer;
import io.culver.transfer.migration.ServerImport;
import io.culver.transfer.migration.SourceFiles;
import java.nio.charset.Charset;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Can be repeated: it skips the messages that the account has. */
@Description(
        name = "import",
        audit = "import-mail",
        right = Right.CONTENT,
        task = true,
        text = {
            "Imports mail into an account, from a file or from a user of another IMAP server.",
            "An import can be run again: existing messages are not duplicated."
        })
public record ImportMail(
        @Argument(option = "--account", text = "The account for the mail.") LoginName account,
        @Argument(
                        option = "--mailbox",
                        text = "The mailbox for the mail (default: INBOX); created if needed.")
                Optional<MailboxName> mailbox,
        @Argument(text = "An mbox file, a message, or an archive of these or of Maildirs.")
                Optional<StoredFile> file,
        @Argument(
                        option = "--name-charset",
                        text = "The charset of names in an archive that are not in UTF-8.")
                Optional<String> nameCharset,
        @Argument(
                        option = "--from",
                        text =
                                "The server to import from: imaps://host[:port], or imap://host[:port] for STARTTLS.")
                Optional<String> from,
        @Argument(option = "--user", text = "The user on that server.") Optional<String> user,
        @Argument(option = "--password", text = "The password of that user, or of the master user.")
                Optional<Secret> password,
        @Argument(
                        option = "--master",
                        text = "Logs in as this master user (Dovecot) or admin (Cyrus).")
                Optional<String> master,
        @Argument(option = "--without", text = "Folders to skip, by their names there.")
                List<String> without,
        @Argument(
                        option = "--follow-deletions",
                        text =
                                "Deletes messages that were deleted or moved there since an earlier import on the same node.")
                boolean followDeletions,
        @Argument(
                        option = "--keep-uids",
                        text =
                                "Makes a new account equal to the one there, with its numbers, quota and ACLs. Needs the right system. Nobody can use it until 'account open'.")
                boolean keepUids,
        @Argument(
                        option = "--pop3-from",
                        text =
                                "With keepUids: keeps the UIDLs of pop3s://host[:port], or pop3://host[:port] for STLS.")
                Optional<String> pop3From,
        @Argument(
                        option = "--sieve-from",
                        text = "With keepUids: copies Sieve scripts from sieve://host[:port].")
                Optional<String> sieveFrom,
        @Argument(option = "--authority", text = "Certificates to trust, as text in PEM.")
                Optional<String> authority,
        @Argument(
                        option = "--insecure-any-certificate",
                        text =
                                "Accepts any certificate. An attacker on the network can read the password.")
                boolean insecureAnyCertificate,
        @Argument(
                        option = "--insecure-plaintext",
                        text =
                                "Uses no TLS with imap://. Password and mail can be read on the network.")
                boolean insecurePlaintext)
        implements Operation.WithProgress<TransferTopic, Imported> {

    public ImportMail {
        if (file.isPresent() == from.isPresent()) {
            throw new IllegalArgumentException("give either a file, or a server in from");
        }
        if (user.isPresent() != from.isPresent() || password.isPresent() != from.isPresent()) {
            throw new IllegalArgumentException("from, user and password go together");
        }
        if (file.isPresent()
                && (keepUids
                        || followDeletions
                        || !without.isEmpty()
                        || pop3From.isPresent()
                        || sieveFrom.isPresent())) {
            throw new IllegalArgumentException(
                    "keepUids, followDeletions, without, pop3From and sieveFrom are for a server, not for a file");
        }
        if (sieveFrom.filter(it -> !it.contains("://")).isPresent()) {
            throw new IllegalArgumentException(
                    "sieveFrom: give sieve://host[:port]; a task reads no directories");
        }
        if (nameCharset
                .filter(it -> !it.matches("[A-Za-z0-9][\\w.:+-]*") || !Charset.isSupported(it))
                .isPresent()) {
            throw new IllegalArgumentException("nameCharset: unknown charset");
        }
        var trust = new RemoteServer.Trust.JavaAuthorities();
        var _ =
                from.map(it ->
                        new ServerImport(
                                new FollowSource(
                                        it,
                                        pop3From.orElse(""),
                                        sieveFrom.orElse(""),
                                        insecurePlaintext,
                                        trust,
                                        Set.of(),
                                        _ -> false),
                                mailbox.orElse(MailboxName.INBOX),
                                keepUids,
                                false));
    }

    /** An import of a file. */
    public static ImportMail of(
            LoginName account, MailboxName mailbox, StoredFile file, Optional<String> nameCharset) {
        Optional<String> none = Optional.empty();
        return new ImportMail(
                account,
                Optional.of(mailbox),
                Optional.of(file),
                nameCharset,
                none,
                none,
                Optional.empty(),
                none,
                List.of(),
                false,
                false,
                none,
                none,
                none,
                false,
                false);
    }

    /** Of a file or of a server, without further options. */
    public static ImportMail of(
            LoginName account,
            Optional<StoredFile> file,
            Optional<String> from,
            Optional<String> user,
            Optional<Secret> password) {
        Optional<String> none = Optional.empty();
        return new ImportMail(
                account,
                Optional.empty(),
                file,
                none,
                from,
                user,
                password,
                none,
                List.of(),
                false,
                false,
                none,
                none,
                none,
                false,
                false);
    }

    /** It replaces the log of an account whose mail is all expunged. */
    @Override
    public boolean deletesForGood() {
        return keepUids;
    }

    /** Before the task is stored with the password. */
    @Override
    public void checkEarly(Call<TransferTopic> on) {
        if (keepUids && on.caller().rights().contains(Right.SYSTEM)) {
            on.topic().sources().requireEncryption();
        }
    }

    @Override
    public Imported run(Call<TransferTopic> on, Consumer<Imported> progress) {
        AccountId id = on.accounts().find(account);
        if (on.task().isContinued() && !keepUids) {
            // A commit that the earlier node has already decided must lose against this one.
            on.topic().owners().owner(id).executeAll(List.of(new Request.ReserveEmailIds(1)));
        }
        MailboxName root = mailbox.orElse(MailboxName.INBOX);
        return file.isPresent()
                ? new FileImport(on, id, root, nameCharset.map(Charset::forName))
                        .run(file.get(), progress)
                : fromServer(on, root, progress);
    }

    private Imported fromServer(
            Call<TransferTopic> on, MailboxName root, Consumer<Imported> progress) {
        if (keepUids && !on.caller().rights().contains(Right.SYSTEM)) {
            throw new MailException(
                    MailError.PERMISSION_DENIED,
                    "keepUids needs the right system: the other server sets quota and ACLs");
        }
        Outside outside = Outside.of(on);
        var source =
                new FollowSource(
                        from.orElseThrow(),
                        pop3From.orElse(""),
                        sieveFrom.orElse(""),
                        insecurePlaintext,
                        trust(),
                        Set.copyOf(without),
                        outside);
        source.hosts().forEach(outside::resolve);
        var means =
                new ServerImport.Means(
                        OwnService.of(on),
                        SourceFiles.in(on.topic().process().data()).records(),
                        on.topic().sources().as(on.caller()),
                        on.topic().language());
        var one =
                new Migrations.Account(
                        new RemoteLogin(user.orElseThrow(), master, password.orElseThrow()),
                        account);
        return Relay.run(
                new ImportTally(progress).now(),
                progress,
                report -> {
                    var tally = new ImportTally(report);
                    var _ =
                            new ServerImport(source, root, keepUids, followDeletions)
                                    .run(means, List.of(one), 1, tally);
                    return tally.result();
                });
    }

    private RemoteServer.Trust trust() {
        if (insecureAnyCertificate) {
            return new RemoteServer.Trust.AnyCertificate();
        }
        return authority
                .<RemoteServer.Trust>map(RemoteServer.Trust.Pem::new)
                .orElseGet(RemoteServer.Trust.JavaAuthorities::new);
    }

    @Override
    public void print(Imported result, Output out) {
        result.problems().forEach(it -> it.print(out));
        out.line(
                "imported %d messages (%d octets), %d were there already, %d left out",
                result.imported(), result.octets(), result.existing(), result.leftOut());
    }
}
