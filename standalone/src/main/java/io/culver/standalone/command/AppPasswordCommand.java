package io.culver.standalone.command;

import io.culver.model.Network;
import io.culver.model.login.AppPassword;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.standalone.administration.CredentialsClient;
import java.io.PrintWriter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/** {@code culver account app-password}. */
@Command(
        name = "app-password",
        description = {
            "Adds, lists and revokes app passwords: one for each program or device of a user.",
            "They work like the account's password, also if it needs a second factor."
        },
        addMethodSubcommands = false) // CommandTree adds them
final class AppPasswordCommand {
    @ParentCommand private AccountCommand account = new AccountCommand();

    @Spec private CommandSpec spec = CommandSpec.create();

    // Picocli passes null for an option that is not given.
    @Command(
            name = "add",
            description = "Adds an app password and prints it. It cannot be shown again.",
            footer = TimeArguments.HELP)
    int add(
            @Mixin AccountArgument user,
            @Parameters(index = "1", paramLabel = "DEVICE", description = "What the user calls it.")
                    String name,
            @Option(names = "--expires", paramLabel = "TIME", description = "When it ends.")
                    @Nullable String expires,
            @Option(
                            names = "--network",
                            paramLabel = "NETWORK",
                            description =
                                    "Accepts it only from there, such as 192.0.2.0/24. Repeatable.")
                    @Nullable List<String> networks,
            @Option(
                            names = "--read-only",
                            description =
                                    "Lets its sessions read mail, but change and send nothing.")
                    boolean isReadOnly,
            @Option(names = "--no-send", description = "Refuses it for sending through the MTA.")
                    boolean isNoSend,
            @Option(
                            names = "--send-only",
                            description = "Accepts it only for sending through the MTA.")
                    boolean isSendOnly) {
        List<String> given = networks == null ? List.of() : networks;
        var terms =
                new AppPassword.Terms(
                        name,
                        TimeArguments.parse(expires),
                        given.stream().map(Network::parse).toList(),
                        AppPassword.Access.of(isReadOnly, isNoSend, isSendOnly));
        try (AdministrationClient client = account.connect()) {
            out().println(new CredentialsClient(client).addAppPassword(user.login(), terms));
        }
        return done();
    }

    @Command(
            name = "list",
            description = "Lists the app passwords of an account: name, creation, end, last use.")
    int list(
            @Mixin AccountArgument user,
            @Option(names = "--json", description = "Prints a JSON object in each line.")
                    boolean isJson) {
        try (AdministrationClient client = account.connect()) {
            var json = new JsonOutput(out());
            new CredentialsClient(client)
                    .appPasswords(user.login())
                    .forEach(it -> {
                        if (isJson) {
                            json.print(fields(it));
                        } else {
                            out().println(line(it));
                        }
                    });
        }
        return done();
    }

    private static Map<String, Object> fields(AppPassword password) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("name", password.terms().name());
        fields.put("id", password.id());
        fields.put("created", password.created());
        password.terms().expires().ifPresent(time -> fields.put("expires", time));
        fields.put("networks", password.terms().networks());
        fields.put("readOnly", password.terms().isReadOnly());
        fields.put("opensMail", password.terms().access().opensMail());
        fields.put("sendsMail", password.terms().access().sendsMail());
        password.lastUse()
                .ifPresent(use -> {
                    fields.put("used", use.time());
                    fields.put("usedFrom", use.address().getHostAddress());
                });
        return fields;
    }

    private static String line(AppPassword password) {
        var line = new StringBuilder(password.terms().name());
        line.append(": created ").append(password.created());
        password.terms().expires().ifPresent(time -> line.append(", ends ").append(time));
        password.terms().networks().forEach(it -> line.append(", from ").append(it));
        line.append(
                switch (password.terms().access()) {
                    case FULL -> "";
                    case NO_SEND -> ", no-send";
                    case READ_ONLY -> ", read-only";
                    case SEND_ONLY -> ", send-only";
                });
        password.lastUse()
                .ifPresentOrElse(
                        use ->
                                line.append(", last used ")
                                        .append(use.time())
                                        .append(" from ")
                                        .append(use.address().getHostAddress()),
                        () -> line.append(", not used yet"));
        return line.toString();
    }

    @Command(
            name = "revoke",
            description = "Deletes an app password, and ends the sessions that it opened.")
    int revoke(
            @Mixin AccountArgument user,
            @Parameters(index = "1", paramLabel = "DEVICE", description = "What the user calls it.")
                    String name) {
        try (AdministrationClient client = account.connect()) {
            new CredentialsClient(client).revokeAppPassword(user.login(), name);
        }
        out().println("app password " + name + " of " + user + " revoked");
        return done();
    }

    private PrintWriter out() {
        return spec.commandLine().getOut();
    }

    private int done() {
        out().flush();
        return 0;
    }
}
