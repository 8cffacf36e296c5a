package io.culver.standalone.command;

import io.culver.model.login.DelayedLogins;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.standalone.administration.LimitClient;
import java.io.PrintWriter;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code culver limit}: lists and releases login attempts that are held back. */
@Command(
        name = "limit",
        description = "Shows who must wait because of wrong passwords, and releases them.",
        addMethodSubcommands = false) // CommandTree adds them
public final class LimitCommand {
    @Mixin private RunningService service = new RunningService();

    @Spec private CommandSpec spec = CommandSpec.create();

    @Command(
            name = "list",
            description = {
                "Lists the users and addresses whose login attempts have to wait.",
                "For an address, only users who have not logged in there before have to."
            })
    int list() {
        try (AdministrationClient client = service.connect()) {
            var held = new LimitClient(client).list();
            held.value().forEach(each -> out().println(line(each)));
            return exitCode(held.silentNodes());
        }
    }

    private static String line(DelayedLogins held) {
        return "%s: %d wrong passwords%s, next attempt in %d s"
                .formatted(
                        held.name(),
                        held.wrongPasswords(),
                        from(held.addresses(), held.addressCount()),
                        held.delay().plusMillis(999).toSeconds());
    }

    private static String from(List<String> addresses, int count) {
        if (addresses.isEmpty()) {
            return "";
        }
        String more = count > addresses.size() ? " and %d others" : "";
        return " from " + String.join(" ", addresses) + more.formatted(count - addresses.size());
    }

    @Command(
            name = "release",
            description = "Forgets wrong passwords, so that the next login attempt need not wait.")
    int release(
            @Parameters(
                            paramLabel = "USER|ADDRESS",
                            description = "A login name, or a client's address.")
                    String name) {
        try (AdministrationClient client = service.connect()) {
            var released = new LimitClient(client).release(name);
            out().println(name + (released.value() ? " released" : " had no wrong passwords"));
            return exitCode(released.silentNodes());
        }
    }

    private int exitCode(int silentNodes) {
        out().flush();
        if (silentNodes > 0) {
            spec.commandLine().getErr().println(silentNodes + " mailbox nodes did not respond");
        }
        return silentNodes > 0 ? 1 : 0;
    }

    private PrintWriter out() {
        return spec.commandLine().getOut();
    }
}
