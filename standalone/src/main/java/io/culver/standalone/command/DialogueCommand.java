package io.culver.standalone.command;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code culver dialogue}, whose subcommands are operations. */
@Command(name = "dialogue", description = "Logs what chosen clients send and get.")
final class DialogueCommand {
    @Mixin RunningService service = new RunningService();
}
