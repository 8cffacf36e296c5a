package io.culver.standalone.command;

import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.MailboxName;
import io.culver.node.feature.transfer.ExportMail;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.transfer.grpc.PastMail;
import io.culver.transfer.mail.MailExport;
import io.culver.transfer.mailfile.ExportFormat;
import io.culver.transfer.mailfile.MailSink;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Optional;
import java.util.concurrent.Callable;
import me.tongfei.progressbar.ProgressBar;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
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
    private ExportFormat format = ExportFormat.MAILDIR;

    @Option(
            names = "--at",
            paramLabel = "TIME",
            description =
                    "The account as it was at this time, also if it is deleted by now. "
                            + TimeArguments.HELP)
    private @Nullable String at;

    @Option(
            names = Background.OPTION,
            description = Background.HELP + " 'task download' then writes its file.")
    private boolean isBackground;

    @Parameters(arity = "0..1", paramLabel = "DIR", description = "The directory to write to.")
    private @Nullable Path folder;

    @Spec private CommandSpec spec = CommandSpec.create();

    @Override
    public Integer call() throws IOException {
        if ((folder == null) != isBackground) {
            throw new ParameterException(spec.commandLine(), "Give either DIR, or --background");
        }
        if (at != null && isBackground) {
            throw new ParameterException(spec.commandLine(), "--at needs DIR");
        }
        if (folder == null) {
            return Background.start(
                    new ExportMail(new LoginName(account), mailbox(), Optional.of(format)), spec);
        }
        MailExport export;
        try (AdministrationClient client = service.connect();
                MailSink sink = format.sink(folder)) {
            export = write(client, sink);
        }
        // Only now is everything on the disk.
        PrintWriter out = spec.commandLine().getOut();
        out.printf("exported %s messages to %s%n", export.written(), folder);
        if (export.alreadyThere() > 0) {
            out.printf("%s were there already%n", export.alreadyThere());
        }
        out.flush();
        return export.failed() == 0 ? 0 : CommandLine.ExitCode.SOFTWARE;
    }

    private MailExport write(AdministrationClient client, MailSink sink) {
        var login = new LoginName(account);
        Optional<PastMail> past =
                TimeArguments.parse(at).map(it -> new PastMail(client, login, it));
        AccountId id = past.map(PastMail::account).orElseGet(() -> client.findAccount(login));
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
            past.ifPresent(export::use);
            export.write(mailbox(), bar::maxHint);
            return export;
        }
    }

    private Optional<MailboxName> mailbox() {
        return Optional.ofNullable(mailbox).map(MailboxName::new);
    }
}
