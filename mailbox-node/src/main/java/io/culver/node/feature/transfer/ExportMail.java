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
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.apache.commons.io.output.CloseShieldOutputStream;

/**
 * Writes the files to the node's disk, and then into an archive. An interrupted task begins anew.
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
                Scratch scratch = Scratch.open(on)) {
            Exported all = write(on, id, scratch, progress);
            zip(scratch.directory(), file, () -> progress.accept(all));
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
            Call<TransferTopic> on, AccountId id, Scratch scratch, Consumer<Exported> progress)
            throws IOException {
        List<Problem> problems = new ArrayList<>();
        var total = new AtomicLong();
        LongConsumer step =
                messages -> {
                    if (messages % STEP == 0) {
                        progress.accept(
                                new Exported(
                                        messages, total.get(), 0, List.of(), Optional.empty()));
                    }
                    scratch.requireRoom(0);
                };
        try (MailSink sink = format.orElse(ExportFormat.MAILDIR).sink(scratch.directory())) {
            var export =
                    new MailExport(
                            OwnService.of(on),
                            id,
                            sink,
                            on.topic().random(),
                            step,
                            (what, reason) ->
                                    Problem.add(
                                            problems,
                                            Problem.Kind.LEFT_OUT,
                                            what,
                                            scratch.hide(reason)));
            export.write(mailbox, total::set);
            scratch.requireRoom(0); // the export takes a refusal for the loss of one mailbox
            return new Exported(
                    export.written(), total.get(), export.failed(), problems, Optional.empty());
        }
    }

    /** Has the directories, too: an empty Maildir is a mailbox. */
    private static void zip(Path root, OutputStream to, Runnable step) throws IOException {
        step.run();
        try (Stream<Path> paths = Files.walk(root);
                var zip = new ZipOutputStream(CloseShieldOutputStream.wrap(to))) {
            zip.setLevel(Deflater.BEST_SPEED);
            long count = 0;
            for (Path path : (Iterable<Path>) paths.skip(1)::iterator) {
                boolean isDirectory = Files.isDirectory(path);
                var entry = new ZipEntry(root.relativize(path) + (isDirectory ? "/" : ""));
                zip.putNextEntry(entry.setLastModifiedTime(Files.getLastModifiedTime(path)));
                if (!isDirectory) {
                    Files.copy(path, zip);
                }
                if (++count % STEP == 0) {
                    step.run();
                }
            }
        }
    }

    @Override
    public void print(Exported result, Output out) {
        result.problems().forEach(it -> it.print(out));
        out.line("exported %d messages", result.messages());
    }
}
