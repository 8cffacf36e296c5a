package io.culver.jmap.core;

import io.culver.http.web.Response;
import tools.jackson.databind.node.ObjectNode;

/** Refuses a whole request. RFC 8620 §3.6.1 */
public final class RequestError extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final ObjectNode problem;

    public RequestError(int status, String detail) {
        super(detail, null, false, false);
        problem =
                Ijson.object()
                        .put("type", "about:blank")
                        .put("status", status)
                        .put("detail", Ijson.clean(detail));
    }

    /** One of the types that the RFC defines. */
    public static RequestError of(String type, String detail) {
        var error = new RequestError(400, detail);
        error.problem.put("type", "urn:ietf:params:jmap:error:" + type);
        return error;
    }

    public static RequestError limit(String name) {
        RequestError error = of("limit", "The request exceeds " + name);
        error.problem.put("limit", name);
        return error;
    }

    public RequestError withStatus(int status) {
        problem.put("status", status);
        return this;
    }

    public Response toResponse() {
        Response response =
                Response.of(
                        problem.path("status").asInt(),
                        "application/problem+json",
                        Ijson.write(problem));
        return switch (response.status()) {
            case 401 ->
                    response.with("WWW-Authenticate", "Basic realm=\"JMAP\", charset=\"UTF-8\"");
            case 429, 503 -> response.with("Retry-After", "5");
            default -> response;
        };
    }
}
