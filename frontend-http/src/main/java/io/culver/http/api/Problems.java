package io.culver.http.api;

import io.culver.http.web.Response;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.node.frame.api.RecordJson;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Refusals as problem details. RFC 9457 */
public final class Problems {
    static final String TYPE = "application/problem+json";

    /** How the texts of {@link RecordJson} and of operations name an argument. */
    private static final Pattern ARGUMENT =
            Pattern.compile("arguments\\.(.+?): (.*)", Pattern.DOTALL);

    private Problems() {}

    public static Response of(MailException refusal) {
        Response response =
                of(
                        status(refusal.error()),
                        refusal.error().name(),
                        String.valueOf(refusal.getMessage()));
        return switch (response.status()) {
            case 401 -> response.with("WWW-Authenticate", "Bearer realm=\"Culver\""); // RFC 6750 §3
            case 503 -> retryAfter(response, refusal.retryAfter());
            default -> response;
        };
    }

    /** RFC 6585 §4 */
    public static Response tooManyRequests(String detail) {
        return retryAfter(of(429, "TOO_MANY_REQUESTS", detail), Duration.ofSeconds(1));
    }

    private static Response retryAfter(Response response, Duration wait) {
        return response.with("Retry-After", String.valueOf(Math.max(1, wait.toSeconds())));
    }

    /**
     * A problem.
     *
     * @param code for programs; the detail is for people
     */
    public static Response of(int status, String code, String detail) {
        return Response.of(status, TYPE, json(status, code, detail));
    }

    /** The last line of a stream that fails. */
    static String line(MailException refusal) {
        return json(
                status(refusal.error()),
                refusal.error().name(),
                String.valueOf(refusal.getMessage()));
    }

    private static String json(int status, String code, String detail) {
        Map<String, Object> problem =
                Json.object(
                        "status",
                        status,
                        "code",
                        code,
                        "detail",
                        detail.replaceFirst("^arguments(\\.|: )", ""));
        Matcher argument = ARGUMENT.matcher(detail);
        if (argument.matches()) { // RFC 6901 §3
            String pointer =
                    argument.group(1)
                            .replace("~", "~0")
                            .replace("/", "~1")
                            .replaceAll("\\[(\\d+)]", ".$1")
                            .replace('.', '/');
            problem.put(
                    "errors",
                    List.of(Json.object("pointer", "/" + pointer, "detail", argument.group(2))));
        }
        return Json.write(problem, false);
    }

    private static int status(MailError error) {
        return switch (error) {
            case INVALID -> 400;
            case AUTHENTICATION_FAILED -> 401;
            case PERMISSION_DENIED -> 403;
            case NO_SUCH_ACCOUNT, NO_SUCH_MAILBOX, NO_SUCH_MESSAGE, NO_SUCH_TARGET -> 404;
            case ALREADY_EXISTS, CANNOT, HAS_CHILDREN, LIMIT, OVER_QUOTA, USE_REFUSED -> 409;
            case TOO_BIG -> 413;
            case CORRUPTION -> 500;
            case UNAVAILABLE -> 503;
            case OUTCOME_UNKNOWN -> 504;
        };
    }
}
