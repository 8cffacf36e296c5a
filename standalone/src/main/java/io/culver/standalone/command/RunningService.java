package io.culver.standalone.command;

import io.culver.standalone.administration.AdministrationClient;
import io.culver.transfer.migration.SourceFiles;
import java.nio.file.Path;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/** The running service that a command calls, found by its data directory. */
final class RunningService {
    @Option(
            names = "--data",
            paramLabel = "DIR",
            defaultValue = "${env:CULVER_DATA:-data}",
            scope = ScopeType.INHERIT,
            description = "The data directory of the running service (default: ${DEFAULT-VALUE}).")
    private Path data = Path.of("data");

    /** The directory for the records of imports from other servers. */
    Path migrationRecords() {
        return SourceFiles.in(data).records();
    }

    AdministrationClient connect() {
        return AdministrationClient.open(data);
    }

    /** Connects for a command that has or inherits this option. */
    static AdministrationClient connect(CommandSpec command) {
        return AdministrationClient.open(command.findOption("--data").getValue());
    }
}
