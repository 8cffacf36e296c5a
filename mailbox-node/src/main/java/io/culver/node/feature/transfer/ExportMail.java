package io.culver.node.feature.transfer;

import io.culver.accounts.store.DirectoryEntry;
import io.culver.model.AccountId;
import io.culver.model.DomainName;
import io.culver.model.LoginName;
import io.culver.model.MailboxName;
import io.culver.node.admin.mailbox.Share;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;
import io.culver.node.frame.api.StoredFile;
import io.culver.node.frame.api.StoredFiles;
import io.culver.node.frame.task.Measurable;
import io.culver.transfer.mail.MailExport;
import io.culver.transfer.mailfile.ExportFormat;
import io.culver.transfer.mailfile.MailSink;
import io.culver.transfer.mailfile.ZipSink;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/**
 * Writes an archive to the store, and nothing to the node's disk. An interrupted task begins anew.
 */
@Description(
        name = "export",
        audit = "export-mail",
        right = Right.CONTENT,
        task = true,
        atStandby = true,
        text = "Writes an account's mail to a zip file, from which import restores it exactly.")
public record ExportMail(
        @Argument(option = "--account", text = "The account.") LoginName account,
        @Argument(option = "--mailbox", text = "Only this mailbox (default: all mailboxes).")
                Optional<MailboxName> mailbox,
        @Argument(
                        option = "--format",
                        text = "The format of the files in the archive (default: maildir).")
                Optional<ExportFormat> format)
        implements Operation.WithProgress<TransferTopic, ExportMail.Exported> {

    /** Progress is reported after this many messages. */
    private static final int STEP = 20;

    /**
     * The progress and the result.
     *
     * @param messages written, of {@code total}
     * @param problems the first hundred
     * @param file present in the end
     */
    public record Exported(
            long messages,
            long total,
            long leftOut,
            List<Problem> problems,
            Optional<StoredFile> file)
            implements Measurable {
        @Override
        public Share share() {
            return new Share(messages, total);
        }
    }

    @Override
    public Exported run(Call<TransferTopic> on, Consumer<Exported> progress) {
        DirectoryEntry entry = on.accounts().names().entry(account);
        AccountId id = entry.account();
        Optional<DomainName> domain = on.topic().forms().domainOf(entry.login());
        try (StoredFiles.Writer file =
                        on.topic()
                                .files()
                                .create(
                                        on.caller(),
                                        account + ".zip",
                                        domain.map(Set::of).orElse(Set.of()));
                var zip = new ZipSink(format.orElse(ExportFormat.MAILDIR), file)) {
            Exported all = write(on, id, zip, progress);
            progress.accept(all);
            zip.finish();
            return new Exported(
                    all.messages(),
                    all.total(),
                    all.leftOut(),
                    all.problems(),
                    Optional.of(file.finish()));
        } catch (IOException e) {
            throw Scratch.failure(e);
        }
    }

    private Exported write(
            Call<TransferTopic> on, AccountId id, MailSink sink, Consumer<Exported> progress) {
        List<Problem> problems = new ArrayList<>();
        var total = new AtomicLong();
        LongConsumer step =
                messages -> {
                    if (messages % STEP == 0) {
                        progress.accept(
                                new Exported(
                                        messages, total.get(), 0, List.of(), Optional.empty()));
                    }
                };
        var export =
                new MailExport(
                        OwnService.of(on),
                        id,
                        sink,
                        on.topic().random(),
                        step,
                        (what, reason) ->
                                Problem.add(problems, Problem.Kind.LEFT_OUT, what, reason));
        export.write(mailbox, total::set);
        return new Exported(
                export.written(), total.get(), export.failed(), problems, Optional.empty());
    }

    @Override
    public void print(Exported result, Output out) {
        result.problems().forEach(it -> it.print(out));
        out.line("exported %d messages", result.messages());
    }
}
