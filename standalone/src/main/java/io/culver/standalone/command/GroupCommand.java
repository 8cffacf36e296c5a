package io.culver.standalone.command;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code culver group}, whose subcommands are operations. */
@Command(name = "group", description = "Manages groups of users, with which mailboxes are shared.")
final class GroupCommand {
    @Mixin RunningService service = new RunningService();
}
