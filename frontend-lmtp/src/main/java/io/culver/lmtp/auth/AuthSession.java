package io.culver.lmtp.auth;

import io.culver.lmtp.auth.Outcome.Kind;
import io.culver.lmtp.limits.QuestionLimits;
import io.culver.lmtp.socket.Connection;
import io.culver.lmtp.socket.Connection.Text;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the lines of one connection, and starts a thread for each login. */
final class AuthSession {
    static final String TOO_LONG = "The line is too long";

    private static final Logger log = LoggerFactory.getLogger(AuthSession.class);
    private static final Pattern ID = Pattern.compile("[0-9]{1,10}");

    private final AuthServer server;
    private final Connection connection;
    private final OpenLogins logins = new OpenLogins();

    /** Whether the client speaks version 1.0, as Postfix and Exim do. Reading thread only. */
    private boolean isFirstVersion;

    AuthSession(AuthServer server, Connection connection) {
        this.server = server;
        this.connection = connection;
    }

    /** Serves the client until it sends no more, and all its logins have ended. */
    void run() throws IOException {
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            try {
                while (connection.peek() >= 0) {
                    handle(connection.readLine(QuestionLimits.AUTH_LINE), threads);
                }
            } finally {
                logins.cancelAll();
            }
        }
    }

    private void handle(Text line, Executor threads) throws IOException {
        List<String> fields = List.of(line.value().split("\t", -1));
        boolean hasNumber = fields.size() > 1 && ID.matcher(fields.get(1)).matches();
        switch (hasNumber ? fields.getFirst() : "") {
            case "VERSION" -> version(fields);
            case "CPID" -> {}
            case "AUTH" -> begin(AuthRequest.parse(fields), line.isCut(), threads);
            case "CONT" ->
                    respond(
                            fields.get(1),
                            new Text(fields.size() > 2 ? fields.get(2) : "", line.isCut()));
            case "CANCEL" -> logins.cancel(fields.get(1));
            // The line may contain a password, so it is not logged.
            default ->
                    log.atWarn()
                            .log(
                                    "Line of an MTA ignored; it is no request of the authentication protocol");
        }
    }

    private void version(List<String> fields) throws IOException {
        if (!fields.get(1).equals("1")) {
            log.atWarn()
                    .addKeyValue("version", fields.get(1))
                    .log(
                            "MTA disconnected; it must speak version 1 of the authentication protocol");
            throw new IOException("Another version of the protocol");
        }
        isFirstVersion = fields.size() > 2 && fields.get(2).equals("0");
    }

    private void begin(AuthRequest request, boolean isCut, Executor threads) {
        if (isCut) {
            refuse(request, Outcome.of(Kind.REFUSED, "", TOO_LONG));
            return;
        }
        boolean ignoresCodes = isFirstVersion;
        logins.begin(request)
                .ifPresentOrElse(
                        responses -> threads.execute(() -> logIn(request, responses, ignoresCodes)),
                        () ->
                                refuse(
                                        request,
                                        Outcome.of(
                                                Kind.UNAVAILABLE,
                                                "",
                                                "Too many logins on one connection")));
    }

    private void refuse(AuthRequest request, Outcome outcome) {
        server.ended(request.client(), outcome);
        connection.write(outcome.reply(request.id()));
    }

    private void respond(String id, Text response) {
        if (!logins.respond(id, response)) {
            connection.write(Outcome.of(Kind.REFUSED, "", "No such login").reply(id));
        }
    }

    /**
     * @param ignoresCodes whether the MTA takes every FAIL for a wrong password, after which mail
     *     programs ask for a new one. Only a lost connection is a temporary failure for it.
     */
    private void logIn(AuthRequest request, OpenLogins.Responses responses, boolean ignoresCodes) {
        String id = request.id();
        UnaryOperator<String> challenges =
                text -> responses.next(() -> connection.write("CONT\t" + id + "\t" + text + "\n"));
        Outcome outcome = new Login(server, request.client(), challenges).run(request.initial());
        server.ended(request.client(), outcome);
        boolean hasOthers = logins.end(responses);
        if (outcome.kind() == Kind.UNAVAILABLE && ignoresCodes && !hasOthers) {
            connection.reset();
        } else if (outcome.kind() != Kind.ABANDONED) {
            connection.write(outcome.reply(id));
        }
    }
}
