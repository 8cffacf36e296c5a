package io.culver.standalone.command;

import io.culver.node.feature.bucket.access.ObjectsConfig;
import io.culver.node.feature.transfer.PackAccount;
import io.culver.node.feature.transfer.grpc.DamagedMessages;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.standalone.backup.AccountFromBackup;
import io.culver.standalone.backup.AccountFromBackup.Damage;
import io.culver.standalone.backup.LaterKeys;
import io.culver.standalone.backup.SharedStorage;
import io.culver.storage.bucket.Bucket;
import io.culver.transfer.grpc.AccountMoves;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code culver account pack}. */
@Command(
        name = "pack",
        description = {
            "Writes an account with its mail, history and settings to a file, from which unpack restores it.",
            "Users can go on working. The file has their mail and passwords."
        })
final class PackAccountCommand implements Callable<Integer> {

    @Spec private CommandSpec spec = CommandSpec.create();

    @Mixin private AccountArgument account = new AccountArgument();

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "FILE",
            converter = StandardStreams.FileOrDash.class,
            description = "The file to write; - is standard output.")
    private @Nullable Path file;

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

    @Option(
            names = "--backup",
            paramLabel = "DIR",
            description =
                    "Reads the account out of this backup of a cluster, without any service. Its mailboxes get a new UIDVALIDITY.")
    private @Nullable Path backup;

    @Option(
            names = "--keys-from",
            paramLabel = "LATER",
            description =
                    "With --backup: takes the account's key from this later backup, so that the older master key is not needed.")
    private @Nullable Path keysFrom;

    @Mixin private CassandraOptions cassandra = new CassandraOptions();

    @Mixin private ClusterOption cluster = new ClusterOption();

    @Option(
            names = "--from-cluster",
            paramLabel = "NAME",
            description =
                    "The name of the backup's Cassandra cluster, if the configured one has another.")
    private @Nullable String origin;

    @Override
    public Integer call() throws IOException {
        if ((file == null) != isBackground || (isBackground && backup != null)) {
            throw new ParameterException(
                    spec.commandLine(), "Give either FILE, or --background without --backup");
        }
        if (at != null && (isBackground || backup != null)) {
            throw new ParameterException(
                    spec.commandLine(), "--at needs FILE, and a running service");
        }
        if (keysFrom != null && backup == null) {
            throw new ParameterException(spec.commandLine(), "--keys-from needs --backup");
        }
        if (file == null) {
            return Background.start(new PackAccount(account.login()), spec);
        }
        var progress = new MoveProgress(account.toString(), spec.commandLine().getErr());
        if (backup != null) {
            return packFrom(backup, file, progress);
        }
        return pack(file, progress);
    }

    /** Writes a pack. */
    private interface Source {
        Damage writeTo(OutputStream out) throws IOException, InterruptedException;
    }

    private int pack(Path file, MoveProgress progress) throws IOException {
        try (AdministrationClient client = RunningService.connect(spec)) {
            Source source =
                    out -> {
                        var damaged = new DamagedMessages();
                        new AccountMoves(client)
                                .pack(
                                        account.login(),
                                        TimeArguments.parse(at),
                                        out,
                                        progress,
                                        damaged);
                        return new Damage(damaged.count(), 0);
                    };
            return write(source, file, "");
        }
    }

    private int packFrom(Path directory, Path file, MoveProgress count) throws IOException {
        var progress = new BackupProgress(spec.commandLine().getErr());
        var source =
                new AccountFromBackup(
                        new SharedStorage(directory, progress).newestOrItself(),
                        cassandra.program(),
                        progress);
        source.requireCluster(cluster.find(), Optional.ofNullable(origin));
        Optional<LaterKeys.Source> later = cassandra.keysFrom(keysFrom, progress);
        Optional<ObjectsConfig> objects = cluster.objects();
        try {
            return write(
                    out ->
                            source.pack(
                                    account.login(),
                                    out,
                                    count,
                                    objects,
                                    cluster.encryption(),
                                    later),
                    file,
                    ", with " + BackupProgress.allBefore(source.begun()));
        } finally {
            objects.ifPresent(it -> it.buckets().forEach(Bucket::close));
        }
    }

    /** Returns the exit code. */
    private int write(Source source, Path file, String extent) throws IOException {
        var found = new AtomicReference<>(new Damage(0, 0));
        StandardStreams.write(
                file,
                spec,
                out -> {
                    try {
                        found.set(source.writeTo(out));
                    } catch (InterruptedException _) {
                        throw new InterruptedIOException("the pack was interrupted");
                    }
                    if (Objects.requireNonNull(found.get()).exists()) {
                        StandardStreams.requireNewForIncomplete(file);
                    }
                });
        Damage damage = Objects.requireNonNull(found.get());
        PrintWriter out = spec.commandLine().getOut();
        out.println("account " + account + " packed into " + file + extent);
        if (damage.files() > 0) {
            out.println("damaged files of the backup, which can hide mail: " + damage.files());
        }
        if (damage.messages() > 0) {
            out.println("messages that are damaged or missing: " + damage.messages());
        }
        out.flush();
        return damage.exists() ? 1 : 0;
    }
}
