package io.culver.standalone.command;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code culver objects}, whose subcommands are operations. */
@Command(
        name = "objects",
        description = "Moves old mail to object storage and back, and shows where it is.")
final class ObjectsCommand {
    @Mixin RunningService service = new RunningService();
}
