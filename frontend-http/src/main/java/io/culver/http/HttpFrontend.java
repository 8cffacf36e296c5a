package io.culver.http;

import io.culver.http.api.Api;
import io.culver.http.api.OpenApi;
import io.culver.http.api.Problems;
import io.culver.http.console.Console;
import io.culver.http.setup.ProgramSetup;
import io.culver.http.web.Backend;
import io.culver.http.web.CallRates;
import io.culver.http.web.HttpLimits;
import io.culver.http.web.Request;
import io.culver.http.web.Response;
import io.culver.http.web.Site;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Network;
import io.culver.node.frame.grpc.OperationsClient;
import io.culver.proto.routing.Nodes;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.time.Clock;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates the objects of the HTTP front end, and passes each request to the API or the console. */
public final class HttpFrontend implements Site {
    private static final Logger log = LoggerFactory.getLogger(HttpFrontend.class);

    private final Site api;
    private final Site console;
    private final ProgramSetup setup;
    private final CallRates pages;
    private final MeterRegistry meters;
    private final AtomicReference<Optional<Response>> openApi =
            new AtomicReference<>(Optional.empty());

    /** Limits each token to this many calls a second. */
    public HttpFrontend(Nodes mailbox, int callsPerSecond, Clock clock, MeterRegistry meters) {
        var backend = new OwnProcess(mailbox, clock, meters);
        this.api = new Api(backend, callsPerSecond, clock);
        this.console = new Console(backend, clock);
        this.setup = new ProgramSetup(backend, clock);
        this.pages = new CallRates(HttpLimits.PAGES_PER_SECOND, clock);
        this.meters = meters;
    }

    @Override
    public Response answer(Request request) {
        boolean isApi =
                request.path().startsWith("/api/") || request.path().equals("/openapi.json");
        Timer.Sample time = Timer.start(meters);
        Response response = guarded(request, isApi).with("X-Content-Type-Options", "nosniff");
        if (request.isSecure()) { // RFC 6797 §6.1
            response = response.with("Strict-Transport-Security", "max-age=15552000");
        }
        time.stop(
                meters.timer(
                        "culver_http_seconds",
                        "part",
                        isApi ? "api" : "console",
                        "status",
                        String.valueOf(response.status())));
        return isApi
                ? response.with("Cache-Control", "no-store")
                        .with(
                                "Content-Security-Policy",
                                "default-src 'none'; frame-ancestors 'none'")
                : response;
    }

    private Response guarded(Request request, boolean isApi) {
        try {
            if (request.path().startsWith("/api/")) {
                return api.answer(request);
            }
            if (!pages.take(Network.ofClient(request.client().getAddress()).toString())) {
                return Problems.tooManyRequests("too many requests from this address");
            }
            return isApi
                    ? openApi()
                    : setup.answer(request).orElseGet(() -> console.answer(request));
        } catch (MailException refusal) {
            return Problems.of(refusal);
        } catch (StatusRuntimeException e) {
            return e.getStatus().getCode() == Status.Code.UNIMPLEMENTED
                    ? Problems.of(
                            new MailException(
                                    MailError.UNAVAILABLE,
                                    "a mailbox node has an earlier version: finish the upgrade"))
                    : fault(e);
        } catch (RuntimeException e) {
            return fault(e);
        }
    }

    private record OwnProcess(Nodes mailbox, Clock clock, MeterRegistry meters) implements Backend {
        @Override
        public OperationsClient client(Request request, Optional<String> token) {
            return OperationsClient.of(mailbox::ofKey, token, request.client())
                    .withTimeLimit(clock);
        }

        @Override
        public Map<String, Duration> certificates() {
            Map<String, Duration> all = new TreeMap<>();
            Map.of(
                            "clients",
                            "imap_certificate_remaining_seconds",
                            "nodes",
                            "culver_services_certificate_remaining_seconds")
                    .forEach((name, metric) ->
                            meters.find(metric).gauges().stream()
                                    .mapToDouble(Gauge::value)
                                    .filter(Double::isFinite)
                                    .min()
                                    .ifPresent(it -> all.put(name, Duration.ofSeconds((long) it))));
            return all;
        }

        @Override
        public long unusableCertificates() {
            return Stream.of("imap_certificates_unusable", "culver_services_certificates_unusable")
                    .flatMap(it -> meters.find(it).gauges().stream())
                    .mapToLong(it -> (long) it.value())
                    .sum();
        }
    }

    private static Response fault(RuntimeException cause) {
        log.atError().setCause(cause).log("HTTP request failed unexpectedly");
        return Problems.of(500, "INTERNAL", "a fault of Culver: its log has the cause");
    }

    /** Made when it is first requested. */
    private Response openApi() {
        return openApi.updateAndGet(it ->
                        it.or(() ->
                                Optional.of(Response.of(200, "application/json", OpenApi.text()))))
                .orElseThrow();
    }
}
