package io.culver.standalone.command;

import io.culver.file.PrivateFiles;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.node.feature.past.TimelineRow;
import io.culver.node.frame.access.AddAdministrator;
import io.culver.node.frame.api.TextForms;
import io.culver.node.frame.grpc.OperationsClient;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.standalone.log.AuditFile;
import io.culver.standalone.log.QuietLog;
import io.culver.standalone.server.CulverServer;
import io.culver.standalone.server.SelfSignedCertificate;
import io.culver.standalone.server.ServiceUser;
import io.culver.transfer.mail.SampleMail;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code culver demo}: runs a server on this machine with an account full of sample mail. */
@Command(
        name = "demo",
        description = {
            "Runs a server with an account full of sample mail until Ctrl-C.",
            "Prints how to connect, and 'ready' on a line of its own when it accepts connections.",
            "In a new account, a phone has deleted some mail, which you can bring back. Audit lines go to audit.log in the data directory."
        })
public final class DemoCommand implements Callable<Integer> {
    private static final String DOMAIN = "culver.accounts.default-domain";
    private static final LoginName ADMINISTRATOR = new LoginName("demo-administrator");
    private static final String PASSWORD_LETTERS = "abcdefghjkmnpqrstuvwxyz23456789";
    private static final int PASSWORD_LENGTH = 14;

    @Mixin private ServerOptions options = new ServerOptions();

    @Option(names = "--empty", description = "Without sample mail, and with nothing to undo.")
    private boolean isEmpty;

    @Spec private CommandSpec spec = CommandSpec.create();

    /**
     * @param password empty if it is not known
     * @param isNew whether this run has added it
     */
    private record Account(LoginName login, String password, boolean isNew) {}

    @Override
    public Integer call() throws IOException, InterruptedException {
        PrintWriter out = spec.commandLine().getOut();
        var foreground = new Foreground(out);
        Path data =
                options.data == null ? foreground.temporaryDirectory("culver-demo-") : options.data;
        ServiceUser.check(PrivateFiles.createDirectories(data));
        String login = options.account == null ? "demo" : options.account;
        options.account = login;
        var certificate = SelfSignedCertificate.in(data, Clock.systemUTC().instant());
        Map<String, Object> keys = keys(data, certificate);
        Path audit = data.resolve("audit.log");
        AuditFile.divertTo(audit);
        try (var _ = new QuietLog()) {
            CulverServer server = foreground.start(keys);
            Account account = addAccount(server, keys, login, data.resolve("demo-password"));
            Optional<TimelineRow> accident =
                    isEmpty ? Optional.empty() : fill(server, keys, account, certificate);
            out.printf("The data of this demo is in %s%n", data);
            if (options.data == null) {
                out.printf("It is deleted when the demo stops; --data DIR keeps it.%n");
            }
            out.printf("Logins and commands are logged in %s%n%n", audit);
            String domain = String.valueOf(keys.get(DOMAIN));
            String address = login.contains("@") || domain.isEmpty() ? login : login + "@" + domain;
            String token = token(server, keys, data.resolve("demo-token"));
            new DemoWelcome(login, account.password, address, token, data, accident)
                    .print(server, out);
            server.warmUpInBackground();
        }
        return foreground.run();
    }

    /**
     * Adds the account unless it exists.
     *
     * @param kept has a generated password, for the next demo with this directory
     */
    private Account addAccount(
            CulverServer server, Map<String, Object> keys, String login, Path kept)
            throws IOException {
        boolean isKnown = options.password != null || Files.exists(kept);
        String password =
                options.password != null
                        ? options.password
                        : isKnown ? Files.readString(kept).strip() : newPassword();
        options.password = password;
        boolean isAdded = Foreground.addAccount(server, options, keys);
        if (isAdded && !isKnown) {
            PrivateFiles.write(kept, password + "\n");
        }
        return new Account(new LoginName(login), isAdded || isKnown ? password : "", isAdded);
    }

    /**
     * Adds the sample mail, and returns the accident that is left to undo. Only a new account has
     * one: in any other, a user may have mail of their own.
     */
    private static Optional<TimelineRow> fill(
            CulverServer server,
            Map<String, Object> keys,
            Account account,
            SelfSignedCertificate certificate) {
        try (AdministrationClient client = Foreground.administration(server, keys)) {
            new SampleMail(client, account.login).fill();
            var accident = new DemoAccident(client, account.login);
            if (account.isNew) {
                accident.happen(server, certificate, account.password);
            }
            return accident.row();
        }
    }

    /**
     * Returns the token of the demo's administrator; empty without HTTP.
     *
     * @param kept has it for the next demo with this directory
     */
    private static String token(CulverServer server, Map<String, Object> keys, Path kept)
            throws IOException {
        if (server.http().isEmpty()) {
            return "";
        }
        try (AdministrationClient client = Foreground.administration(server, keys)) {
            var add = AddAdministrator.of(ADMINISTRATOR, List.of(), false, false, Optional.empty());
            PrivateFiles.write(
                    kept,
                    TextForms.format(new OperationsClient(client.channel()).run(add).token())
                            + "\n");
        } catch (MailException refusal) {
            refusal.rethrowUnless(MailError.ALREADY_EXISTS);
        }
        return Files.exists(kept) ? Files.readString(kept).strip() : "TOKEN";
    }

    private Map<String, Object> keys(Path data, SelfSignedCertificate pair) {
        Map<String, Object> keys = new HashMap<>();
        keys.put(DOMAIN, "localhost");
        keys.put("culver.pop3.enabled", true);
        keys.put("culver.pop3.port", 0);
        keys.put("culver.pop3.tls-port", 0);
        keys.put("culver.lmtp.enabled", true);
        keys.put("culver.lmtp.port", 0);
        keys.put("culver.sieve.enabled", true);
        keys.put("culver.sieve.port", 0);
        keys.put("culver.http.enabled", true);
        keys.put("culver.http.port", 0);
        keys.put("culver.jmap.enabled", true);
        keys.put("culver.jmap.port", 0);
        keys.putAll(options.keys());
        keys.put("culver.data", data.toString());
        keys.put("culver.imap.certificate", pair.certificate().toString());
        keys.put("culver.imap.key", pair.key().toString());
        DemoConsole.addAddress(keys);
        return keys;
    }

    private static String newPassword() {
        SecureRandom random = new SecureRandom();
        StringBuilder password = new StringBuilder();
        for (int i = 0; i < PASSWORD_LENGTH; i++) {
            password.append(PASSWORD_LETTERS.charAt(random.nextInt(PASSWORD_LETTERS.length())));
        }
        return password.toString();
    }
}
