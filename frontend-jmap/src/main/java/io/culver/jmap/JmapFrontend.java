package io.culver.jmap;

import io.culver.http.web.Request;
import io.culver.http.web.Response;
import io.culver.http.web.Site;
import io.culver.imap.base.HttpLogins;
import io.culver.jmap.core.Ijson;
import io.culver.jmap.core.Invocations;
import io.culver.jmap.core.JmapLimits;
import io.culver.jmap.core.RequestError;
import io.culver.jmap.core.RequestRooms;
import io.culver.jmap.login.SharedLogin;
import io.culver.jmap.login.SharedLogins;
import io.culver.jmap.mail.ApiRequest;
import io.culver.model.DataSize;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Octets;
import io.culver.model.sieve.ScriptLanguage;
import io.culver.model.time.Clocks;
import io.culver.runtime.memory.TransferClient;
import io.culver.runtime.schedule.Effort;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Answers the requests of JMAP's port. Pages of any origin may call it, as it takes no cookies.
 * Thread-safe.
 */
public final class JmapFrontend implements Site, AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(JmapFrontend.class);
    private static final String JSON = "application/json";

    private final SharedLogins logins;
    private final RequestRooms rooms = new RequestRooms();
    private final Optional<String> url;
    private final Optional<OauthDiscovery> oauth;
    private final ApiRequest.Server server;
    private final MeterRegistry meters;

    /**
     * Builds all objects.
     *
     * @param url at which clients reach the port, without a slash at its end; absent: as each
     *     request names it
     */
    public JmapFrontend(
            HttpLogins logins,
            Optional<String> url,
            Optional<OauthDiscovery> oauth,
            ScriptLanguage sieve,
            DataSize largestMessage,
            Clock clock,
            RandomGenerator random,
            MeterRegistry meters) {
        this.logins = new SharedLogins(logins, clock, random);
        this.url = url;
        this.oauth = oauth;
        server = new ApiRequest.Server(largestMessage.octets(), clock, random, sieve);
        this.meters = meters;
    }

    @Override
    public Response answer(Request request) {
        Timer.Sample time = Timer.start(meters);
        Response response = guarded(request);
        time.stop(
                meters.timer(
                        "culver_http_seconds",
                        "part",
                        "jmap",
                        "status",
                        String.valueOf(response.status())));
        return response.with("Access-Control-Allow-Origin", "*")
                .with(
                        "Access-Control-Expose-Headers",
                        "Retry-After, Content-Disposition, Content-Range, Accept-Ranges, ETag")
                .with("X-Content-Type-Options", "nosniff")
                .with("Content-Security-Policy", "sandbox; default-src 'none'");
    }

    private Response guarded(Request request) {
        try {
            return route(request);
        } catch (RequestError error) {
            Response response = error.toResponse();
            return response.status() == 401 ? challenging(request, response) : response;
        } catch (MailException refusal) {
            return new RequestError(
                            Set.of(MailError.NO_SUCH_ACCOUNT, MailError.NO_SUCH_MESSAGE)
                                            .contains(refusal.error())
                                    ? 404
                                    : 503,
                            String.valueOf(refusal.getMessage()))
                    .toResponse();
        } catch (RuntimeException fault) {
            log.atError().setCause(fault).log("HTTP request failed unexpectedly");
            return new RequestError(500, "A fault of Culver: its log has the cause").toResponse();
        }
    }

    private Response challenging(Request request, Response refusal) {
        String discovery =
                oauth.flatMap(_ -> url(request))
                        .flatMap(it -> OauthDiscovery.parameter(it, request.path()))
                        .orElse("");
        return refusal.with("WWW-Authenticate", "Bearer realm=\"JMAP\"" + discovery)
                .with("Access-Control-Expose-Headers", "WWW-Authenticate");
    }

    /** Programs try several such addresses before they have a credential. */
    private Response discovery(Request request) {
        return oauth.filter(
                        _ -> request.method().equals("GET") && OauthDiscovery.isAt(request.path()))
                .orElseThrow(() -> new RequestError(404, "There is no such route"))
                .metadata(requiredUrl(request), request.path());
    }

    private Response route(Request request) {
        if (request.method().equals("OPTIONS")) {
            return new Response(204, List.of(), new Response.Whole(Octets.EMPTY))
                    .with("Access-Control-Allow-Headers", "Authorization, *")
                    .with("Access-Control-Allow-Methods", "GET, POST")
                    .with("Access-Control-Max-Age", "86400");
        }
        if (request.path().startsWith("/.well-known/")
                && !request.path().equals("/.well-known/jmap")) {
            return discovery(request);
        }
        SharedLogin login = logins.of(request);
        Effort.chargeTo(login.own().id());
        TransferClient.current().chargeTo(login.own().id());
        String route = request.method() + " " + request.path();
        if (route.startsWith("GET " + BlobDownload.PREFIX)) {
            return BlobDownload.of(request, login, rooms);
        }
        if (route.startsWith("POST " + BlobUpload.PREFIX)) {
            return Response.of(
                    201, JSON, Ijson.write(new BlobUpload(request, login, server).run(rooms)));
        }
        Response response =
                switch (route) {
                    case "GET /.well-known/jmap" -> {
                        login.listAccounts();
                        yield Response.of(200, JSON, Ijson.write(session(request, login)));
                    }
                    case "POST /jmap/api" -> api(request, login);
                    case "GET /jmap/events" ->
                            Response.streamed(
                                            "text/event-stream",
                                            new EventSource(request, login)::run,
                                            rooms.beginStream(login.own().id()))
                                    .with("X-Accel-Buffering", "no")
                                    // Otherwise each stream would hold a compressor.
                                    .with("Content-Encoding", "identity");
                    default ->
                            throw new RequestError(
                                    404,
                                    "There is no such route: GET /.well-known/jmap names them");
                };
        return response.with("Cache-Control", "no-cache, no-store, must-revalidate");
    }

    private ObjectNode session(Request request, SharedLogin login) {
        return SessionResource.of(
                login, server.messageOctets(), server.sieve(), requiredUrl(request));
    }

    private Optional<String> url(Request request) {
        String scheme = request.isSecure() ? "https://" : "http://";
        return url.or(() ->
                request.header("host")
                        .filter(it -> it.matches("[\\w.:\\[\\]-]+"))
                        .map(it -> scheme + it));
    }

    private String requiredUrl(Request request) {
        return url(request)
                .orElseThrow(
                        () -> new RequestError(400, "The header Host is missing or malformed"));
    }

    /** RFC 8620 §3.1 */
    private Response api(Request request, SharedLogin login) {
        if (!request.header("content-type").orElse("").matches("(?i)" + JSON + " *(;.*)?")) {
            throw RequestError.of("notJSON", "Content-Type must be " + JSON);
        }
        try (RequestRooms.Room room = rooms.enter(login.own().id())) {
            JsonNode calls = room.keep(() -> Ijson.read(body(request, room)));
            var context = new ApiRequest(server, login, room);
            JsonNode state = session(request, login).path("state");
            ObjectNode response =
                    new Invocations(Capabilities.of(context), room, context.chain()).answer(calls);
            byte[] octets = Ijson.write(response.set("sessionState", state));
            login.admitted().connection().countSent(octets.length);
            return Response.of(200, JSON, octets);
        }
    }

    private byte[] body(Request request, RequestRooms.Room room) {
        Instant end = Clocks.monotonic(server.clock()).instant().plus(JmapLimits.BODY_TIME);
        var body = new ByteArrayOutputStream();
        byte[] piece = new byte[4096];
        try {
            for (int count = request.body().read(piece);
                    count >= 0;
                    count = request.body().read(piece)) {
                if (body.size() + count > JmapLimits.REQUEST_OCTETS) {
                    throw RequestError.limit("maxSizeRequest");
                }
                if (Clocks.monotonic(server.clock()).instant().isAfter(end)) {
                    throw new RequestError(408, "The body has taken too long");
                }
                room.take(count);
                body.write(piece, 0, count);
            }
        } catch (IOException _) {
            throw RequestError.of("notJSON", "The body is incomplete");
        }
        return body.toByteArray();
    }

    @Override
    public void close() {
        logins.close();
    }
}
