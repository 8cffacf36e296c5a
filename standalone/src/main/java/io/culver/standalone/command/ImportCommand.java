package io.culver.standalone.command;

import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.MailException;
import io.culver.model.MailboxName;
import io.culver.node.feature.transfer.ImportMail;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.standalone.config.ConfigurationException;
import io.culver.transfer.mail.ImportReport;
import io.culver.transfer.mail.MailImport;
import io.culver.transfer.mailfile.MailSource;
import io.culver.transfer.mailfile.tree.Faults;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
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

/** {@code culver import}: imports mail from files, or from another IMAP server. */
@Command(
        name = "import",
        description = {
            "Imports mail into an account: mbox files, Maildirs with their flags, directories of"
                    + " .eml files, archives of these.",
            "With --from, imports all mail of users of another IMAP server.",
            "An interrupted import can be run again: existing messages are not duplicated."
        })
public final class ImportCommand implements Callable<Integer> {
    private static final long MEBIBYTE = 1024L * 1024;

    @Mixin private RunningService service = new RunningService();

    @Mixin private RemoteImport remote = new RemoteImport();

    @Option(
            names = "--account",
            paramLabel = "NAME",
            description = "The account for the mail (default with --user: the name given there).")
    private String account = "";

    @Option(
            names = "--mailbox",
            paramLabel = "MAILBOX",
            defaultValue = "INBOX",
            description =
                    "The mailbox for the mail (default: ${DEFAULT-VALUE}); created if needed.")
    private String mailbox = "INBOX";

    // Picocli passes null for an option that is not given.
    @Option(
            names = "--name-charset",
            paramLabel = "CHARSET",
            description =
                    "The charset of file names that are not in UTF-8, such as IBM866 or Shift_JIS"
                            + " in a zip file of Windows.")
    private @Nullable Charset nameCharset;

    @Option(names = Background.OPTION, description = Background.HELP)
    private boolean isBackground;

    @Parameters(
            arity = "0..*",
            paramLabel = "PATH",
            converter = StandardStreams.FileOrDash.class,
            description = "Files and directories to import; - is standard input.")
    private List<Path> paths = List.of();

    @Spec private CommandSpec spec = CommandSpec.create();

    @Override
    public Integer call() throws IOException {
        MailboxName root = new MailboxName(mailbox);
        if (remote.isGiven() == !paths.isEmpty()) {
            throw new ParameterException(
                    spec.commandLine(), "Give either files to import, or a server with --from");
        }
        if (remote.isGiven()) {
            return isBackground
                    ? Background.start(remote.task(account, root), spec)
                    : remote.run(service, account, root, spec.commandLine());
        }
        if (account.isEmpty()) {
            throw new ParameterException(
                    spec.commandLine(), "Missing required option: '--account=NAME'");
        }
        if (isBackground) {
            if (paths.size() > 1 || Files.isDirectory(paths.getFirst())) {
                throw new ParameterException(
                        spec.commandLine(), "--background imports one file or archive");
            }
            var name = new LoginName(account);
            return Background.start(
                    paths.getFirst(),
                    it ->
                            ImportMail.of(
                                    name,
                                    root,
                                    it,
                                    Optional.ofNullable(nameCharset).map(Charset::name)),
                    spec);
        }
        try {
            return importFiles(root);
        } catch (OutOfMemoryError _) {
            throw new ConfigurationException("the import " + Faults.NO_MEMORY);
        }
    }

    private int importFiles(MailboxName root) throws IOException {
        PrintWriter out = spec.commandLine().getOut();
        List<MailSource> sources = new ArrayList<>();
        long octets = 0;
        for (Path path : paths) {
            MailSource source =
                    MailSource.of(
                            StandardStreams.onDisk(path),
                            !root.isInbox(),
                            Optional.ofNullable(nameCharset),
                            Clock.systemUTC());
            sources.add(source);
            TerminalText.println(out, path + ": " + source.describe());
            octets += source.size().octets();
        }
        try (AdministrationClient client = service.connect()) {
            return read(client, root, sources, octets);
        }
    }

    private int read(
            AdministrationClient client, MailboxName root, List<MailSource> sources, long octets)
            throws IOException {
        AccountId id = client.findAccount(new LoginName(account));
        PrintWriter err = spec.commandLine().getErr();
        MailImport mailImport;
        try (ProgressBar bar = bar(octets)) {
            mailImport =
                    new MailImport(
                            client,
                            id,
                            root,
                            new SecureRandom(),
                            bar::stepTo,
                            (where, reason) ->
                                    TerminalText.println(err, "left out: " + where + ": " + reason),
                            (where, reason) ->
                                    TerminalText.println(err, "skipped: " + where + ": " + reason));
            for (MailSource source : sources) {
                mailImport.read(source);
            }
        } catch (MailException refusal) {
            throw refusal.withText(refusal.getMessage() + "; run the import again to continue");
        }
        return print(mailImport.report());
    }

    /** Returns the exit code. */
    private int print(ImportReport report) {
        PrintWriter out = spec.commandLine().getOut();
        report.renamed()
                .forEach((folder, name) ->
                        TerminalText.println(
                                out, "folder \"%s\" is mailbox \"%s\"".formatted(folder, name)));
        out.printf(
                "imported %s messages (%s octets), %s were there already, %s left out%n",
                report.imported(), report.octets(), report.alreadyThere(), report.damaged());
        out.flush();
        return report.damaged() == 0 ? 0 : CommandLine.ExitCode.SOFTWARE;
    }

    private static ProgressBar bar(long octets) {
        return ProgressBars.of("import").setUnit(" MiB", MEBIBYTE).setInitialMax(octets).build();
    }
}
