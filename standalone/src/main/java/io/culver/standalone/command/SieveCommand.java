package io.culver.standalone.command;

import io.culver.model.sieve.ScriptName;
import io.culver.model.sieve.UserScripts;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.standalone.administration.ScriptsClient;
import io.culver.standalone.config.ScriptFiles;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Optional;
import java.util.function.Function;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code culver sieve}: the scripts that filter mail. */
@Command(
        name = "sieve",
        description = "Lists and changes the Sieve scripts of a user, and those for all users.",
        addMethodSubcommands = false) // CommandTree adds them
public final class SieveCommand {
    @Mixin private RunningService service = new RunningService();

    @Spec private CommandSpec spec = CommandSpec.create();

    /** A script: the name of its account, and its own. */
    static final class ScriptArguments {
        @Mixin private AccountArgument account = new AccountArgument();

        @Parameters(index = "1", paramLabel = "SCRIPT", description = "The name of the script.")
        private String name = "";

        ScriptName name() {
            return new ScriptName(name);
        }
    }

    @Command(name = "list", description = "Lists the scripts; a star marks the active one.")
    int list(@Mixin AccountArgument account) {
        return print(
                account,
                client -> {
                    UserScripts scripts = client.scripts();
                    var lines = new StringBuilder();
                    for (ScriptName name : scripts.texts().keySet()) {
                        boolean isActive = scripts.active().equals(Optional.of(name));
                        lines.append(isActive ? "* " : "  ").append(name).append('\n');
                    }
                    return lines.toString();
                });
    }

    @Command(name = "get", description = "Prints a script.")
    int get(@Mixin ScriptArguments script) {
        return print(script.account, client -> client.scripts().text(script.name()));
    }

    @Command(name = "check", description = "Looks for the first error of a script.")
    int check(
            @Parameters(index = "0", paramLabel = "FILE", description = "The script, in UTF-8.")
                    Path file)
            throws IOException {
        var _ = ScriptFiles.valid(file);
        return 0;
    }

    @Command(name = "put", description = "Adds or replaces a script.")
    int put(
            @Mixin ScriptArguments script,
            @Parameters(index = "2", paramLabel = "FILE", description = "The script, in UTF-8.")
                    Path file)
            throws IOException {
        String text = ScriptFiles.valid(file);
        return print(
                script.account,
                client -> {
                    client.change(client.scripts().put(script.name(), text));
                    return "";
                });
    }

    @Command(
            name = "activate",
            description = "Filters arriving mail by this script, and by no other.")
    int activate(@Mixin ScriptArguments script) {
        return print(
                script.account,
                client -> {
                    client.change(client.scripts().activate(script.name()));
                    return "";
                });
    }

    @Command(name = "deactivate", description = "Ends filtering. The scripts stay.")
    int deactivate(@Mixin AccountArgument account) {
        return print(
                account,
                client -> {
                    client.change(UserScripts.deactivate());
                    return "";
                });
    }

    private int print(AccountArgument account, Function<ScriptsClient, String> action) {
        String text;
        try (AdministrationClient client = service.connect()) {
            text = action.apply(new ScriptsClient(client, new SecureRandom(), account.login()));
        }
        PrintWriter out = spec.commandLine().getOut();
        out.print(text);
        out.flush();
        return 0;
    }
}
