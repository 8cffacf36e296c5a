package io.culver.standalone.command;

import io.culver.model.LoginName;
import io.culver.model.login.OpenSession;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.standalone.administration.SessionsClient;
import java.io.PrintWriter;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code culver session}: lists sessions. {@code end} is an operation. */
@Command(
        name = "session",
        description = "Lists and ends the sessions at all front ends.",
        addMethodSubcommands = false) // CommandTree adds them
public final class SessionCommand {
    @Mixin private RunningService service = new RunningService();

    @Spec private CommandSpec spec = CommandSpec.create();

    // Picocli passes null for a name that is not given.
    @Command(
            name = "list",
            description =
                    "Lists the sessions, the oldest first: id as in log lines, account, beginning,"
                            + " address, program, and the front end that serves it.")
    int list(
            @Parameters(
                            arity = "0..1",
                            paramLabel = "NAME",
                            description = "Only the sessions of this account.")
                    @Nullable String name,
            @Option(names = "--json", description = "Prints a JSON object in each line.")
                    boolean isJson) {
        SessionsClient.Sessions sessions;
        try (AdministrationClient client = service.connect()) {
            sessions =
                    new SessionsClient(client).list(Optional.ofNullable(name).map(LoginName::new));
        }
        Instant now = Instant.now();
        List<OpenSession> sorted =
                sessions.all().stream()
                        .sorted(Comparator.comparing(OpenSession::age).reversed())
                        .toList();
        var json = new JsonOutput(out());
        for (OpenSession session : sorted) {
            if (isJson) {
                json.print(fields(session, now));
            } else {
                out().println(line(session, now));
            }
        }
        return done(sessions.silentFrontEnds());
    }

    private static Map<String, Object> fields(OpenSession session, Instant now) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("id", session.name());
        fields.put("account", session.user());
        fields.put("since", since(session, now));
        fields.put("address", session.client().address().getHostAddress());
        fields.put("program", session.client().program());
        fields.put("mechanism", session.client().mechanism());
        fields.put("tls", session.client().tls());
        fields.put("credential", session.credential());
        fields.put("frontEnd", session.frontEnd());
        return fields;
    }

    private static String line(OpenSession session, Instant now) {
        String program = session.client().program();
        return "%s %s: since %s from %s%s, at %s"
                .formatted(
                        session.name(),
                        session.user(),
                        since(session, now),
                        session.client().address().getHostAddress(),
                        program.isEmpty() ? "" : ", " + program,
                        session.frontEnd());
    }

    private static Instant since(OpenSession session, Instant now) {
        return now.minus(session.age()).truncatedTo(ChronoUnit.SECONDS);
    }

    /** Returns the exit code: 1 if a front end did not respond. */
    private int done(int silentFrontEnds) {
        out().flush();
        if (silentFrontEnds == 0) {
            return 0;
        }
        PrintWriter errors = spec.commandLine().getErr();
        errors.println("culver: " + silentFrontEnds + " front ends did not respond");
        errors.flush();
        return 1;
    }

    private PrintWriter out() {
        return spec.commandLine().getOut();
    }
}
