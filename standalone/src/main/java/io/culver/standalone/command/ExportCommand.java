package io.culver.standalone.command;

import io.culver.model.AccountId;
import io.culver.model.ListedMailbox;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MailboxName;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.transfer.mail.MailExport;
import io.culver.transfer.mailfile.MailSink;
import io.culver.transfer.mailfile.MaildirSink;
import io.culver.transfer.mailfile.MboxSink;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.concurrent.Callable;
import me.tongfei.progressbar.ProgressBar;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code culver export}: writes an account's mail to files. */
@Command(
        name = "export",
        description = {
            "Writes an account's mail to files, from which import restores it exactly.",
            "If the directory holds an earlier export, only new mail is added."
        })
public final class ExportCommand implements Callable<Integer> {
    enum Format {
        MAILDIR,
        MBOX
    }

    @Mixin private RunningService service = new RunningService();

    @Option(names = "--account", paramLabel = "NAME", required = true, description = "The account.")
    private String account = "";

    // Picocli passes null for an option that is not given.
    @Option(
            names = "--mailbox",
            paramLabel = "MAILBOX",
            description = "Only this mailbox (default: all mailboxes).")
    private @Nullable String mailbox;

    @Option(
            names = "--format",
            defaultValue = "MAILDIR",
            description = "${COMPLETION-CANDIDATES} (default: ${DEFAULT-VALUE}).")
    private Format format = Format.MAILDIR;

    @Parameters(paramLabel = "DIR", description = "The directory to write to.")
    private Path folder = Path.of("");

    @Spec private CommandSpec spec = CommandSpec.create();

    @Override
    public Integer call() throws IOException {
        MailExport export;
        try (AdministrationClient client = service.connect();
                MailSink sink = sink()) {
            export = write(client, client.findAccount(new LoginName(account)), sink);
        }
        // Only now is everything on the disk.
        PrintWriter out = spec.commandLine().getOut();
        out.printf("exported %d messages to %s%n", export.written(), folder);
        if (export.alreadyThere() > 0) {
            out.printf("%d were there already%n", export.alreadyThere());
        }
        out.flush();
        return export.failed() == 0 ? 0 : CommandLine.ExitCode.SOFTWARE;
    }

    private MailExport write(AdministrationClient client, AccountId id, MailSink sink) {
        PrintWriter err = spec.commandLine().getErr();
        try (ProgressBar bar = ProgressBars.of("export").setUnit(" messages", 1).build()) {
            var export =
                    new MailExport(
                            client,
                            id,
                            sink,
                            new SecureRandom(),
                            bar::stepTo,
                            (what, reason) ->
                                    TerminalText.println(err, "left out: " + what + ": " + reason));
            List<ListedMailbox> mailboxes = mailboxes(export);
            long messages = 0;
            for (ListedMailbox each : mailboxes) {
                messages += export.messages(each.name());
            }
            bar.maxHint(messages);
            mailboxes.forEach(export::write);
            return export;
        }
    }

    private List<ListedMailbox> mailboxes(MailExport export) {
        if (mailbox == null) {
            return export.mailboxes();
        }
        MailboxName only = new MailboxName(mailbox);
        List<ListedMailbox> found =
                export.mailboxes().stream().filter(each -> each.name().equals(only)).toList();
        if (found.isEmpty()) {
            throw new MailException(MailError.NO_SUCH_MAILBOX, "No such mailbox: " + only);
        }
        return found;
    }

    private MailSink sink() throws IOException {
        return switch (format) {
            case MAILDIR -> new MaildirSink(folder);
            case MBOX -> new MboxSink(folder);
        };
    }
}
