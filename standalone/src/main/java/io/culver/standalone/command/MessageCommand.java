package io.culver.standalone.command;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code culver message}, whose subcommands are operations. */
@Command(name = "message", description = "Restores deleted messages.")
final class MessageCommand {
    @Mixin RunningService service = new RunningService();
}
