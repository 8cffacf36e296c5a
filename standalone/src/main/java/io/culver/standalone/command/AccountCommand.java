package io.culver.standalone.command;

import io.culver.standalone.administration.AdministrationClient;
import java.io.PrintWriter;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** {@code culver account}: one method for each subcommand that is not an operation. */
@Command(
        name = "account",
        description = "Adds, changes, lists, verifies, deletes and restores accounts.",
        addMethodSubcommands = false) // CommandTree adds them
public final class AccountCommand {
    @Mixin private RunningService service = new RunningService();

    @Spec private CommandSpec spec = CommandSpec.create();

    /** Connects to the running service, for the subcommands with a class of their own. */
    AdministrationClient connect() {
        return service.connect();
    }

    @Command(
            name = "verify",
            description = {
                "Checks the stored data of accounts against their logs.",
                "Repairs nothing. Prints a line for each difference; the exit code is 1 if there"
                        + " are any."
            })
    int verify(@Mixin AccountVerification verification) {
        try (AdministrationClient client = service.connect()) {
            return verification.run(client, out(), spec.commandLine().getErr());
        }
    }

    private PrintWriter out() {
        return spec.commandLine().getOut();
    }
}
