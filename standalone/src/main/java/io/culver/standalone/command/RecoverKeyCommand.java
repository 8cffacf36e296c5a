package io.culver.standalone.command;

import io.culver.mailbox.store.DataKey;
import io.culver.mailbox.store.Encryption;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.node.admin.encryption.AccountNote;
import io.culver.node.admin.encryption.ListLostKeys;
import io.culver.node.admin.encryption.RecoverKey;
import io.culver.node.frame.grpc.OperationsClient;
import io.culver.runtime.Parallel;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.standalone.backup.BackupKeys;
import io.culver.standalone.backup.SharedStorage;
import io.culver.storage.codec.MasterKeys;
import io.culver.storage.codec.SealingKeys;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code culver encryption recover-key}. */
@Command(
        name = "recover-key",
        description = {
            "Copies a lost data key from any backup that has it, while Culver runs. No mail is lost.",
            "A key is taken only if it decrypts the stored data, and never replaces one that works. The exit code is 1 if a key is refused."
        })
final class RecoverKeyCommand implements Callable<Integer> {
    private static final int AT_ONCE = 8;

    /** Of one run, which has their names in memory. */
    private static final int MOST = 1_000_000;

    @Spec private CommandSpec spec = CommandSpec.create();

    @Parameters(arity = "0..1", paramLabel = "NAME", description = "The account's name, or its id.")
    private @Nullable String account;

    @Option(
            names = "--installation",
            description = "The key of the installation, instead of an account's.")
    private boolean isOfInstallation;

    @Option(names = "--all", description = "All keys that are missing.")
    private boolean isForAll;

    @Option(
            names = "--from",
            required = true,
            paramLabel = "BACKUP",
            converter = StandardStreams.FileOrDash.class,
            description =
                    "A backup of any age, or the output of --print; - is standard input. Of shared storage, the newest backup is taken.")
    private Path from = Path.of("");

    @Option(
            names = "--safe-copy",
            paramLabel = "FILE",
            converter = StandardStreams.FileOrDash.class,
            description =
                    "Your copy of the master keys, if the backup needs one that the nodes no longer have. No master key is sent.")
    private @Nullable Path safeCopy;

    @Option(
            names = "--print",
            description =
                    "Only prints the backup's keys, still encrypted, for a mailbox node that cannot read the backup. Needs no service.")
    private boolean prints;

    @Mixin private CassandraOptions cassandra = new CassandraOptions();

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (Stream.of(account != null, isOfInstallation, isForAll, prints).filter(it -> it).count()
                != 1) {
            throw new ParameterException(
                    spec.commandLine(), "Give one of NAME, --installation, --all and --print");
        }
        if (prints) {
            try (BackupKeys backup = open()) {
                PrintedKeys.write(backup.rows(), spec.commandLine().getOut());
            }
            return 0;
        }
        MasterKeys masters = masters();
        try (AdministrationClient connection = RunningService.connect(spec)) {
            OperationsClient service = connection.operations();
            List<AccountNote> wanted = wanted(service);
            if (wanted.isEmpty()) {
                say(spec.commandLine().getOut(), "no data key is missing");
                return 0;
            }
            if (!Files.isDirectory(from)) {
                Map<AccountId, DataKey> keys =
                        PrintedKeys.read(
                                from,
                                wanted.stream()
                                        .map(RecoverKeyCommand::idOf)
                                        .collect(Collectors.toSet()));
                return recover(service, wanted, it -> Optional.ofNullable(keys.get(it)), masters);
            }
            try (BackupKeys backup = open()) {
                return recover(service, wanted, backup.rows()::findSound, masters);
            }
        }
    }

    private MasterKeys masters() {
        if (safeCopy == null) {
            return MasterKeys.NONE;
        }
        SealingKeys keys = OperationCommand.safeKeys(safeCopy);
        return new MasterKeys(() -> keys);
    }

    private BackupKeys open() throws IOException, InterruptedException {
        var progress = new BackupProgress(spec.commandLine().getErr());
        return BackupKeys.open(
                new SharedStorage(from, progress).newestOrItself(),
                cassandra.program(),
                false,
                progress);
    }

    private List<AccountNote> wanted(OperationsClient service) {
        List<AccountNote> wanted = new ArrayList<>();
        Optional<String> only =
                isOfInstallation
                        ? Optional.of(Encryption.INSTALLATION.toString())
                        : Optional.ofNullable(account);
        service.follow(
                new ListLostKeys(only),
                it -> it.accounts().stream().limit(MOST - wanted.size()).forEach(wanted::add));
        return wanted;
    }

    private static AccountId idOf(AccountNote account) {
        return new AccountId(UUID.fromString(account.id()));
    }

    /** Returns the exit code. */
    private int recover(
            OperationsClient service,
            List<AccountNote> wanted,
            Function<AccountId, Optional<DataKey>> backup,
            MasterKeys masters) {
        var refused = new AtomicLong();
        Parallel.forEach(
                AT_ONCE,
                wanted,
                it -> {
                    String subject =
                            idOf(it).equals(Encryption.INSTALLATION)
                                    ? "the installation"
                                    : it.login().map(LoginName::value).orElse("account " + it.id());
                    try {
                        DataKey key = backup.apply(idOf(it)).orElseThrow(this::lacking);
                        boolean wasLost =
                                service.run(RecoverKey.of(it, key, masters, !isForAll)).wasLost();
                        String state = wasLost ? "is back" : "works, and stays";
                        say(spec.commandLine().getOut(), subject + ": its data key " + state);
                    } catch (MailException refusal) {
                        refusal.rethrowUnless(MailError.CANNOT, MailError.CORRUPTION);
                        refused.incrementAndGet();
                        say(
                                spec.commandLine().getErr(),
                                "%s: not recovered from %s: %s"
                                        .formatted(subject, from, refusal.getMessage()));
                    }
                });
        if (wanted.size() == MOST) {
            say(spec.commandLine().getErr(), "more keys may be missing: run this again");
            return 1;
        }
        return refused.get() == 0 ? 0 : 1;
    }

    private MailException lacking() {
        return new MailException(
                MailError.CANNOT,
                "the backup has no intact data key for it: try another backup of this store");
    }

    private static void say(PrintWriter out, String line) {
        out.println(line);
        out.flush();
    }
}
