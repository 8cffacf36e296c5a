package io.culver.standalone.command;

import io.culver.standalone.config.ConfigFile;
import io.culver.standalone.server.ChangedDefaults;
import io.culver.standalone.server.ConfigurationCheck;
import io.culver.standalone.server.CulverServer;
import io.culver.standalone.server.StoredKeysCheck;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code culver serve}: runs a server with the given configuration. */
@Command(
        name = "serve",
        description = {
            "Runs a server until Ctrl-C or SIGTERM. Prints 'ready' on a line of its own when it"
                    + " serves.",
            "Options override environment variables such as CULVER_IMAP_PORT, which override the"
                    + " configuration file, which overrides the defaults."
        })
public final class ServeCommand implements Callable<Integer> {
    @Mixin private ServerOptions options = new ServerOptions();

    // Picocli passes null for options that are not given.
    @Option(
            names = "--store",
            paramLabel = "STORE",
            description = "Where mail is stored: embedded, cassandra or memory.")
    private @Nullable String store;

    @Option(
            names = "--role",
            paramLabel = "ROLE",
            description =
                    "The part that this process runs: all, frontend-imap, frontend-http, lmtp, mailbox or search.")
    private @Nullable String role;

    @Option(
            names = "--config",
            paramLabel = "FILE",
            converter = StandardStreams.Input.class,
            description = "A configuration file in YAML; culver.yml in the source has all keys.")
    private @Nullable Path config;

    @Option(
            names = "--certificate",
            paramLabel = "FILE",
            converter = StandardStreams.Input.class,
            description = "The certificate chain for TLS, in PEM.")
    private @Nullable Path certificate;

    @Option(
            names = "--key",
            paramLabel = "FILE",
            converter = StandardStreams.Input.class,
            description = "The certificate's private key, in PEM.")
    private @Nullable Path key;

    @Option(
            names = "--check",
            description =
                    "Only checks the configuration, with its certificates and other files. A running"
                            + " server is not disturbed.")
    private boolean isCheck;

    @Option(
            names = "--with-store",
            description =
                    "With --check: also logs in to Cassandra, and names releases and settings of its nodes that can lose mail. Fails if the start would refuse them, or if the store needs a key that is not configured.")
    private boolean checksStore;

    @Spec private CommandSpec spec = CommandSpec.create();

    @Override
    public Integer call() throws IOException, InterruptedException {
        Map<String, Object> values = new HashMap<>();
        if (config != null) {
            values.putAll(ConfigFile.read(config));
        }
        values.putAll(options.keys());
        ServerOptions.put(values, "culver.store", store);
        ServerOptions.put(values, "culver.role", role);
        ServerOptions.put(values, "culver.imap.certificate", text(certificate));
        ServerOptions.put(values, "culver.imap.key", text(key));
        if (checksStore && !isCheck) {
            throw new ParameterException(spec.commandLine(), "--with-store needs --check");
        }
        if (isCheck) {
            ConfigurationCheck.run(values);
            for (String note : ChangedDefaults.of(values, checksStore)) {
                spec.commandLine().getErr().println("note: " + note);
            }
            spec.commandLine().getErr().flush();
            if (checksStore) {
                spec.commandLine().getOut().println(StoredKeysCheck.run(values));
            }
            spec.commandLine().getOut().println("the configuration can be used");
            spec.commandLine().getOut().flush();
            return 0;
        }
        var foreground = new Foreground(spec.commandLine().getOut());
        CulverServer server = foreground.start(values);
        Foreground.addAccount(server, options, values);
        foreground.printAddresses(server);
        server.logStart();
        server.awaitMailboxNode();
        server.warmUpInBackground();
        return foreground.run();
    }

    private static @Nullable String text(@Nullable Path path) {
        return path == null ? null : path.toString();
    }
}
