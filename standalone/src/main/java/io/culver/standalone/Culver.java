package io.culver.standalone;

import io.culver.model.Version;
import io.culver.standalone.command.CommandGroups;
import io.culver.standalone.command.CommandTree;
import io.culver.standalone.command.ErrorText;
import io.culver.standalone.command.MistypedCommands;
import io.culver.standalone.command.StandardStreams;
import io.culver.standalone.config.ConfigurationException;
import io.culver.standalone.server.DnsCaching;
import java.nio.file.Path;
import java.util.Locale;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import org.slf4j.LoggerFactory;
import org.slf4j.bridge.SLF4JBridgeHandler;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.IVersionProvider;
import picocli.CommandLine.ScopeType;

/** The program {@code culver}: its main class and top-level command. */
@Command(
        name = "culver",
        mixinStandardHelpOptions = true,
        scope = ScopeType.INHERIT, // all subcommands have --help and --version, too
        versionProvider = Culver.VersionLine.class)
public final class Culver {
    private Culver() {}

    public static void main(String[] arguments) throws InterruptedException, ExecutionException {
        prepareProperties();
        // Each takes a tenth of a second: the logs open all jars, picocli reads annotations.
        var logs = new FutureTask<>(Culver::prepareLogs, true);
        Thread.ofPlatform().daemon().name("prepare").start(logs);
        CommandLine culver = commandLine(arguments);
        logs.get();
        System.exit(run(culver, arguments));
    }

    /** Sets up locale, logs and DNS for this process. */
    static void prepare() {
        prepareProperties();
        prepareLogs();
    }

    private static void prepareProperties() {
        // Libraries format numbers and dates, too, and some languages have other digits or years.
        Locale.setDefault(Locale.ROOT);
        try {
            LogVariables.of(System.getenv()).forEach(System::setProperty);
        } catch (ConfigurationException wrong) {
            System.err.println("culver: " + wrong.getMessage());
            System.exit(CommandLine.ExitCode.USAGE);
        }
        DnsCaching.shorten();
    }

    private static void prepareLogs() {
        // gRPC logs by java.util.logging, in a format of its own.
        SLF4JBridgeHandler.removeHandlersForRootLogger();
        SLF4JBridgeHandler.install();
        var _ = LoggerFactory.getILoggerFactory();
    }

    /** Runs one command, and returns its exit code. */
    public static int run(String... arguments) {
        return run(commandLine(arguments), arguments);
    }

    private static int run(CommandLine culver, String[] arguments) {
        return culver.setCaseInsensitiveEnumValuesAllowed(true)
                .setParameterExceptionHandler(
                        new MistypedCommands(culver.getParameterExceptionHandler()))
                .setExecutionExceptionHandler((failure, command, result) -> {
                    command.getErr().println("culver: " + ErrorText.of(failure));
                    return CommandLine.ExitCode.SOFTWARE;
                })
                .execute(arguments);
    }

    /** Describes the command that the arguments name, or all commands if they name none. */
    public static CommandLine commandLine(String... arguments) {
        var culver = new CommandLine(new Culver());
        CommandTree.addTo(culver, arguments);
        CommandGroups.describe(culver);
        culver.registerConverter(Path.class, StandardStreams::withoutDash);
        return culver;
    }

    static final class VersionLine implements IVersionProvider {
        @Override
        public String[] getVersion() {
            return new String[] {"culver " + Version.OWN};
        }
    }
}
