package io.culver.standalone.command;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code culver account}, whose subcommands {@link CommandTree} adds. */
@Command(
        name = "account",
        description = "Adds, changes, lists, verifies, deletes and restores accounts.")
final class AccountCommand {
    @Mixin RunningService service = new RunningService();
}
