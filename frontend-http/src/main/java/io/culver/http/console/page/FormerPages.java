package io.culver.http.console.page;

import io.culver.http.console.frame.Link;
import io.culver.http.web.Request;
import io.culver.http.web.Response;
import java.util.Map;
import java.util.Optional;

/** Leads from the addresses that pages had in earlier versions to their successors. */
public final class FormerPages {
    private static final Map<String, String> SUCCESSORS =
            Map.of(
                    "/missing(/.*)?|/devices/undo",
                    "/timeline",
                    "/past(/messages|/restore)?|/story",
                    "/timeline$0",
                    "/manage",
                    "/account",
                    "/history",
                    "/timeline/changes",
                    "/history/.*|/devices(/end)?",
                    "/safety");

    private FormerPages() {}

    public static Optional<Response> redirect(Request request) {
        return SUCCESSORS.entrySet().stream()
                .filter(it -> request.path().matches(it.getKey()))
                .findAny()
                .map(it ->
                        Response.seeOther(
                                Link.withQueryOf(
                                        request,
                                        request.path().replaceFirst(it.getKey(), it.getValue()))));
    }
}
