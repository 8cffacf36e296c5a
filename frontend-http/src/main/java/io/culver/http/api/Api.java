package io.culver.http.api;

import io.culver.http.web.Backend;
import io.culver.http.web.CallRates;
import io.culver.http.web.HttpLimits;
import io.culver.http.web.Request;
import io.culver.http.web.Response;
import io.culver.http.web.Site;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Network;
import io.culver.model.UncheckedIo;
import io.culver.model.Utf8;
import io.culver.node.frame.access.ShowCaller;
import io.culver.node.frame.api.Field;
import io.culver.node.frame.api.RecordJson;
import io.culver.node.frame.api.StoredFile;
import io.culver.node.frame.api.Warns;
import io.culver.node.frame.grpc.OperationsClient;
import io.culver.node.frame.grpc.OperationsClient.Reply;
import io.culver.node.frame.grpc.Replies;
import io.culver.runtime.memory.Lease;
import io.culver.runtime.memory.TransferClient;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.SequenceInputStream;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The routes below {@code /api/}. They take tokens, and never cookies. */
public final class Api implements Site {
    private static final Pattern BEARER = Pattern.compile("(?i)Bearer +(\\S+) *");

    /** What programs send with JSON, or by default. Any other body is a file. RFC 6839 §3.1 */
    private static final Pattern NO_FILE =
            Pattern.compile(
                    "(?i)(\\w+/([\\w.+-]+\\+|x-)?json|application/x-www-form-urlencoded)\\s*(;.*)?");

    private static final Pattern NEXT_OBJECT = Pattern.compile("}\\s*+\\{");

    /** How often large arguments are in memory: as octets, as text, and in the call to a node. */
    private static final int COPIES = 4;

    private final Map<String, Route> routes =
            Route.all().stream().collect(Collectors.toMap(Route::path, it -> it));
    private final Backend backend;
    private final CallRates byToken;
    private final CallRates wrongTokens;

    /** Limits each token to this many calls a second. */
    public Api(Backend backend, int callsPerSecond, Clock clock) {
        this.backend = backend;
        this.byToken = new CallRates(callsPerSecond, clock);
        this.wrongTokens = new CallRates(HttpLimits.WRONG_TOKENS_PER_SECOND, clock);
    }

    @Override
    public Response answer(Request request) {
        Optional<String> token =
                request.header("authorization")
                        .map(BEARER::matcher)
                        .filter(Matcher::matches)
                        .map(it -> it.group(1));
        String address = Network.ofClient(request.client().getAddress()).toString();
        if (wrongTokens.isSpent(address) && token.filter(byToken::isKnown).isEmpty()) {
            return Problems.tooManyRequests(
                    "too many calls without a valid token from this address");
        }
        if (token.isPresent() && !byToken.take(token.get())) {
            return Problems.tooManyRequests(
                    "a token may make " + byToken.perSecond() + " calls a second");
        }
        try {
            Response response = route(request, backend.client(request, token));
            token.ifPresent(TransferClient.current()::chargeTo); // for the response's memory
            return response;
        } catch (MailException refusal) {
            if (refusal.error() == MailError.AUTHENTICATION_FAILED) {
                var _ = wrongTokens.take(address);
                token.ifPresent(byToken::forget);
            }
            return Problems.of(refusal);
        }
    }

    private Response route(Request request, OperationsClient client) {
        Route route = routes.get(request.path());
        String method =
                switch (request.path()) {
                    case Route.UPLOAD -> "POST";
                    case Route.DOWNLOAD -> "GET";
                    default -> route == null ? "" : route.method();
                };
        if (method.isEmpty()) {
            return Problems.of(404, "NO_SUCH_ROUTE", "no such route: /openapi.json lists them");
        }
        if (!method.equals(request.method())) {
            return Problems.of(405, "WRONG_METHOD", "this route takes " + method)
                    .with("Allow", method);
        }
        if (route != null) {
            return method.equals("GET")
                    ? call(route, QueryArguments.toJson(route.type(), request.query()), client)
                    : post(route, request, client);
        }
        return method.equals("GET")
                ? download(request, client)
                : Response.of(
                        200,
                        Json.TYPE,
                        Json.write(
                                Json.object(
                                        "file", upload(request, "name", request.body(), client)),
                                false));
    }

    private Response post(Route route, Request request, OperationsClient client) {
        byte[] start = read(request.body(), HttpLimits.SMALL_JSON_OCTETS + 1);
        var body = new SequenceInputStream(new ByteArrayInputStream(start), request.body());
        Optional<String> file =
                fileInBody(route, request)
                        .filter(_ -> start.length > 0 && !isJsonAsText(request, start));
        if (file.isPresent()) {
            Map<String, List<String>> query = new LinkedHashMap<>(request.query());
            query.put(file.get(), List.of(upload(request, file.get(), body, client).value()));
            return call(route, QueryArguments.toJson(route.type(), query), client);
        }
        if (start.length <= HttpLimits.SMALL_JSON_OCTETS) {
            return call(route, arguments(route, request, start), client);
        }
        // This also checks the token, before more is read.
        client.run(new ShowCaller()).name().ifPresent(TransferClient.current()::chargeTo);
        try (Lease lease = TransferClient.current().lease()) {
            return call(route, arguments(route, request, readLarge(body, lease)), client);
        }
    }

    /** Stops reading once the body is too large. */
    private static byte[] readLarge(InputStream body, Lease lease) {
        var octets = new ByteArrayOutputStream();
        for (byte[] piece = read(body, HttpLimits.SMALL_JSON_OCTETS);
                piece.length > 0;
                piece = read(body, HttpLimits.SMALL_JSON_OCTETS)) {
            octets.writeBytes(piece);
            if (octets.size() > HttpLimits.JSON_OCTETS) {
                break;
            }
            lease.require((long) COPIES * octets.size());
        }
        return octets.toByteArray();
    }

    /** The name of the argument for which the body is the file. */
    private static Optional<String> fileInBody(Route route, Request request) {
        return route.file()
                .map(Field::name)
                .filter(it ->
                        request.query().containsKey(it)
                                || request.header("content-type")
                                        .filter(NO_FILE.asMatchPredicate().negate())
                                        .isPresent());
    }

    /**
     * JavaScript sends a string as {@code text/plain}. One object without a query is no file of
     * accounts.
     */
    private static boolean isJsonAsText(Request request, byte[] body) {
        if (!request.query().isEmpty()
                || request.header("content-type")
                        .filter(it -> it.toLowerCase(Locale.ROOT).startsWith("text/plain"))
                        .isEmpty()) {
            return false;
        }
        String text = new String(body, StandardCharsets.UTF_8).replace("\uFEFF", "").strip();
        return text.startsWith("{") && !NEXT_OBJECT.matcher(text).find();
    }

    private static byte[] read(InputStream body, int most) {
        try {
            return body.readNBytes(most);
        } catch (IOException _) {
            throw new MailException(MailError.INVALID, "the body is incomplete");
        }
    }

    private static String arguments(Route route, Request request, byte[] octets) {
        if (octets.length > HttpLimits.JSON_OCTETS) {
            throw new MailException(
                    MailError.TOO_BIG,
                    "the body has more than " + HttpLimits.JSON_OCTETS + " octets");
        }
        String body = text(octets);
        if (!body.isBlank() && !request.query().isEmpty()) {
            throw new MailException(
                    MailError.INVALID,
                    "give the arguments in the body or in the query, not in both");
        }
        return body.isBlank() ? QueryArguments.toJson(route.type(), request.query()) : body;
    }

    private static String text(byte[] octets) {
        return Utf8.decode(octets)
                .orElseThrow(() -> new MailException(MailError.INVALID, "the body is not in UTF-8"))
                .replaceFirst("^\uFEFF", "");
    }

    private static Response call(Route route, String arguments, OperationsClient client) {
        Replies<Reply> replies = client.open(route.type(), arguments);
        Reply reply = replies.next().orElseThrow();
        if (route.isStream()) {
            return Response.streamed(
                    "application/x-ndjson", out -> stream(reply, replies, out), replies::close);
        }
        Reply last = replies.last().orElse(reply);
        return last.task() == 0
                ? withWarnings(Response.of(200, Json.TYPE, last.result() + "\n"), route, arguments)
                : Response.of(202, Json.TYPE, Json.write(Json.object("task", last.task()), false))
                        .with("Location", Route.PREFIX + "task/show?task=" + last.task());
    }

    private static Response withWarnings(Response response, Route route, String arguments) {
        if (!Warns.class.isAssignableFrom(route.type().record())) {
            return response;
        }
        try {
            List<String> warnings =
                    ((Warns) RecordJson.readArguments(route.type(), arguments)).warnings();
            return warnings.isEmpty()
                    ? response
                    : response.with("Culver-Warning", String.join("; ", warnings));
        } catch (MailException _) {
            return response; // a later version has accepted arguments that this one does not know
        }
    }

    private static void stream(Reply first, Replies<Reply> others, OutputStream out) {
        try {
            for (Optional<Reply> next = Optional.of(first);
                    next.isPresent();
                    next = others.next()) {
                write(out, (next.get().result() + "\n").getBytes(StandardCharsets.UTF_8));
            }
        } catch (MailException refusal) {
            write(out, Problems.line(refusal).getBytes(StandardCharsets.UTF_8));
        }
    }

    private static void write(OutputStream out, byte[] octets) {
        UncheckedIo.run(() -> out.write(octets));
    }

    private static StoredFile upload(
            Request request, String nameArgument, InputStream body, OperationsClient client) {
        try {
            return client.upload(
                    request.query().getOrDefault(nameArgument, List.of("upload")).getFirst(), body);
        } catch (IOException _) {
            throw new MailException(MailError.INVALID, "the body is incomplete");
        }
    }

    private static Response download(Request request, OperationsClient client) {
        OperationsClient.Download file =
                client.download(request.query().getOrDefault("file", List.of("")).getFirst());

        return Response.streamed("application/octet-stream", file::writeTo, file.pieces()::close)
                .asFile(file.entry().name());
    }
}
