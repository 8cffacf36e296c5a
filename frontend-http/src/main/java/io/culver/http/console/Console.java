package io.culver.http.console;

import io.culver.http.console.frame.Assets;
import io.culver.http.console.frame.Failure;
import io.culver.http.console.frame.Route;
import io.culver.http.console.frame.Visit;
import io.culver.http.console.page.LoginPage;
import io.culver.http.console.page.NewPasswordPage;
import io.culver.http.console.page.Pages;
import io.culver.http.web.Backend;
import io.culver.http.web.Request;
import io.culver.http.web.Response;
import io.culver.http.web.Site;
import io.culver.model.MailException;
import io.grpc.Status;
import java.time.Clock;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds the page for a request, and shows each failure in plain words. */
public final class Console implements Site {
    private static final Logger log = LoggerFactory.getLogger(Console.class);

    private final Backend backend;
    private final Clock clock;

    public Console(Backend backend, Clock clock) {
        this.backend = backend;
        this.clock = clock;
    }

    @Override
    public Response answer(Request request) {
        return OtherSites.protect(
                Assets.at(request.path())
                        .filter(_ -> request.method().equals("GET"))
                        .orElseGet(() -> uncached(page(request))));
    }

    private static Response uncached(Response page) {
        return page.headers().stream().anyMatch(it -> it.getKey().equals("Cache-Control"))
                ? page
                : page.with("Cache-Control", "no-store");
    }

    private Response page(Request request) {
        var visit = new Visit(request, backend, clock.instant());
        if (!OtherSites.isAllowed(request)) {
            return failed(visit, Failure.of(403, "error.other-site"));
        }
        Optional<Route> route = Pages.find(request.method(), request.path());
        try {
            visit.readForm();
            if (!visit.isLoggedIn() && route.filter(it -> !it.isOpen()).isPresent()) {
                return LoginPage.required(visit);
            }
            if (visit.owesPassword() && route.filter(NewPasswordPage::comesBefore).isPresent()) {
                return NewPasswordPage.required(visit);
            }
            return route.map(it -> follow(it, visit))
                    .orElseGet(() -> failed(visit, Failure.of(404, "error.no-page")));
        } catch (RuntimeException e) {
            return failed(visit, failure(e, visit));
        }
    }

    private static Response follow(Route route, Visit visit) {
        try {
            return route.page().answer(visit);
        } catch (RuntimeException e) {
            Failure failure = failure(e, visit);
            visit.fail(failure);
            try {
                return route.form()
                        .map(it -> it.answer(visit))
                        .orElseGet(() -> failed(visit, failure));
            } catch (MailException | Failure.Refusal _) {
                return failed(visit, failure); // the first failure says what became of the change
            }
        }
    }

    private static Failure failure(RuntimeException cause, Visit visit) {
        String path = visit.request().path();
        return switch (cause) {
            case Failure.Refusal refusal -> refusal.failure();
            case MailException refusal ->
                    visit.explain(refusal.error(), String.valueOf(refusal.getMessage()));
            // The records of operations refuse arguments that do not go together.
            case IllegalArgumentException wrong ->
                    Failure.of(400, "error.invalid").withDetail(String.valueOf(wrong.getMessage()));
            case RuntimeException e
                    when Status.fromThrowable(e).getCode() == Status.Code.UNIMPLEMENTED ->
                    Failure.of(503, "error.upgrading");
            default -> {
                log.atError()
                        .setCause(cause)
                        .addKeyValue("url.path", path)
                        .log("Console page failed; its user gets an error page");
                yield Failure.of(500, "error.fault");
            }
        };
    }

    private static Response failed(Visit visit, Failure failure) {
        visit.fail(failure);
        return visit.show("failure", Map.of());
    }
}
