package io.culver.perf.server;

import io.culver.model.LoginName;
import io.culver.model.login.AppPassword;
import io.culver.node.admin.login.AddAppPassword;
import io.culver.node.frame.api.TextForms;
import io.culver.node.frame.grpc.OperationsClient;
import io.culver.standalone.administration.AdministrationClient;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Culver or Dovecot, as far as they check the logins at an MTA through a Unix socket. */
public final class LoginServer implements AutoCloseable {
    private static final String DOVECOT =
            """
            base_dir = @DIR@/run
            state_dir = @DIR@/state
            log_path = @DIR@/dovecot.log
            protocols = none
            ssl = no
            default_vsz_limit = 0
            auth_cache_size = 10M
            auth_cache_verify_password_with_worker = @WORKERS@
            passdb {
              driver = passwd-file
              args = @DIR@/users
            }
            service auth {
              unix_listener @DIR@/auth {
                mode = 0666
              }
            }
            """;

    private final String name;
    private final Path directory;
    private final ServerProcess process;

    private LoginServer(
            String name, Path directory, List<String> command, Map<String, String> variables)
            throws IOException {
        this.name = name;
        this.directory = directory;
        process = ServerProcess.start(command, variables, directory.resolve("output.log"));
    }

    /**
     * Starts {@code ./culver serve} with the embedded store, and without its warm-up, which would
     * run beside the measurement.
     *
     * @param hash of the password of all users
     */
    public static LoginServer culver(Path home, Path directory, List<String> users, String hash)
            throws IOException, InterruptedException {
        Path data = Files.createDirectories(directory).resolve("data");
        var server =
                new LoginServer(
                        "Culver",
                        directory,
                        List.of(
                                home.resolve("culver").toString(),
                                "serve",
                                "--data=" + data,
                                "--port=0",
                                "--insecure-plaintext-login"),
                        Map.of(
                                "CULVER_WARM_UP",
                                "false",
                                "CULVER_AUTH_SOCKET",
                                directory.resolve("auth").toString()));
        server.process.await(() -> server.process.hasPrinted("ready"));
        AccountUploads.add(data, users, hash);
        return server;
    }

    /** Adds an app password for each of Culver's users, and returns them by user. */
    public Map<String, String> addAppPasswords(List<String> users) {
        var terms = new AppPassword.Terms("phone", Optional.empty(), List.of(), false);
        try (var client = AdministrationClient.open(directory.resolve("data"))) {
            var operations = new OperationsClient(client.channel());
            return users.stream()
                    .collect(
                            Collectors.toMap(
                                    it -> it,
                                    it ->
                                            TextForms.format(
                                                    operations
                                                            .run(
                                                                    AddAppPassword.of(
                                                                            new LoginName(it),
                                                                            terms,
                                                                            Optional.empty()))
                                                            .password())));
        }
    }

    /**
     * Starts Dovecot with its cache.
     *
     * @param hashes by user, with their schemes
     * @param usesWorkers whether several processes verify hashes, which is faster only for slow
     *     ones
     */
    public static LoginServer dovecot(
            Path directory, Map<String, String> hashes, boolean usesWorkers)
            throws IOException, InterruptedException {
        Files.createDirectories(directory);
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
        Files.write(
                directory.resolve("users"),
                hashes.entrySet().stream().map(it -> it.getKey() + ":" + it.getValue()).toList());
        Path configuration =
                Files.writeString(
                        directory.resolve("dovecot.conf"),
                        DOVECOT.replace("@DIR@", directory.toString())
                                .replace("@WORKERS@", usesWorkers ? "yes" : "no"));
        var server =
                new LoginServer(
                        "Dovecot",
                        directory,
                        List.of("/usr/sbin/dovecot", "-F", "-c", configuration.toString()),
                        Map.of());
        server.process.await(() -> Files.exists(directory.resolve("auth")));
        return server;
    }

    public String name() {
        return name;
    }

    public SocketChannel connect() throws IOException {
        return SocketChannel.open(UnixDomainSocketAddress.of(directory.resolve("auth")));
    }

    @Override
    public void close() {
        process.stop();
    }
}
