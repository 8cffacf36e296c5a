package io.culver.standalone.command;

import io.culver.proto.trust.ProcessRole;
import io.culver.standalone.server.CertificateAuthority;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code culver certificates}: creates the certificates of a cluster's processes. */
@Command(
        name = "certificates",
        description = {
            "Creates certificates by which the processes of a cluster trust each other, one for each"
                    + " role.",
            "Run it again to renew them: the CA in the directory stays."
        })
public final class CertificatesCommand implements Callable<Integer> {
    @Parameters(paramLabel = "DIRECTORY", description = "Where the CA and the certificates are.")
    private Path directory = Path.of("");

    @Option(
            names = "--node",
            paramLabel = "NAME",
            description =
                    "Creates certificates with this name, for the processes of one machine. Can be"
                            + " repeated.")
    private List<String> nodes = List.of();

    @Spec private CommandSpec spec = CommandSpec.create();

    @Override
    public Integer call() throws IOException {
        var authority = CertificateAuthority.in(directory, Clock.systemUTC().instant());
        PrintWriter out = spec.commandLine().getOut();
        for (String node : nodes.isEmpty() ? List.of("") : nodes) {
            for (ProcessRole role : ProcessRole.values()) {
                Path folder = directory.resolve(node).resolve(role.toString());
                authority.issue(folder, role, node);
                out.println(folder);
            }
        }
        out.printf(
                """

                Each directory is for the process of that role. There, set culver.services.certificate,
                key and authority to its three files.
                Keep %s secret: it creates further certificates.
                """,
                directory.resolve("authority-key.pem"));
        out.flush();
        return 0;
    }
}
