package io.culver.http.setup;

import io.culver.http.web.Backend;
import io.culver.http.web.Request;
import io.culver.http.web.Response;
import io.culver.node.admin.domain.ShowServers;
import java.time.Clock;
import java.time.LocalTime;
import java.util.Locale;
import java.util.Optional;
import javax.xml.stream.XMLStreamException;

/**
 * Answers the programs that look for their settings. They need no login, and get the same answer
 * for all addresses of a domain.
 */
public record ProgramSetup(Backend backend, Clock clock) {
    /** Outlook's request has 400 octets. */
    static final int REQUEST_OCTETS = 16 << 10;

    private static final String XML = "application/xml; charset=utf-8";
    private static final String AUTODISCOVER = "/autodiscover/autodiscover.xml";
    private static final String NO_SETTINGS =
            "No settings: the address has no valid domain, or culver.setup is not configured";

    /** Absent for the paths of others. */
    public Optional<Response> answer(Request request) {
        String path = request.path().toLowerCase(Locale.ROOT);
        if (path.equals("/mail/config-v1.1.xml")
                || path.equals("/.well-known/autoconfig/mail/config-v1.1.xml")
                || path.equals("/.well-known/mail-v1.xml")) {
            return Optional.of(autoconfig(request));
        }
        if (path.startsWith("/autodiscover/autodiscover.json")) {
            return Optional.of(pointer(request));
        }
        return path.equals(AUTODISCOVER)
                ? Optional.of(Response.of(200, XML, autodiscover(request)))
                : Optional.empty();
    }

    private Response autoconfig(Request request) {
        String address =
                parameter(request, "emailaddress")
                        .orElseGet(() ->
                                "@" + host(request).replaceAll("(?i)^autoconfig\\.|:\\d+$", ""));
        ShowServers.Shown shown = servers(request, address);
        return shown.servers()
                .map(it -> Response.of(200, XML, Autoconfig.of(shown.domain().orElseThrow(), it)))
                .orElseGet(() -> Response.of(404, "text/plain", NO_SETTINGS + "\n"));
    }

    private String autodiscover(Request request) {
        LocalTime now = LocalTime.now(clock);
        try {
            Autodiscover asked = Autodiscover.parse(request.octets(REQUEST_OCTETS));
            if (!asked.isOfOutlook()) {
                return Autodiscover.error(
                        Autodiscover.UNKNOWN_SCHEMA, "Only IMAP and SMTP are offered", now);
            }
            return servers(request, asked.address())
                    .servers()
                    .map(asked::answer)
                    .orElseGet(() ->
                            Autodiscover.error(Autodiscover.UNKNOWN_ADDRESS, NO_SETTINGS, now));
        } catch (XMLStreamException wrong) {
            return Autodiscover.error(
                    Autodiscover.INVALID_REQUEST, String.valueOf(wrong.getMessage()), now);
        }
    }

    /** The second version of Autodiscover only says where the first one is. */
    private static Response pointer(Request request) {
        return parameter(request, "protocol").filter("AutodiscoverV1"::equalsIgnoreCase).isPresent()
                ? Response.of(
                        200,
                        "application/json",
                        "{\"Protocol\":\"AutodiscoverV1\",\"Url\":\"https://"
                                + host(request)
                                + AUTODISCOVER
                                + "\"}")
                : Response.of(
                        400,
                        "application/json",
                        "{\"ErrorCode\":\"InvalidProtocol\",\"ErrorMessage\":\"Only AutodiscoverV1 is offered\"}");
    }

    private ShowServers.Shown servers(Request request, String address) {
        return backend.client(request, Optional.empty()).run(new ShowServers(address));
    }

    private static String host(Request request) {
        return request.header("host").filter(it -> it.matches("[-\\w.:\\[\\]]+")).orElse("");
    }

    private static Optional<String> parameter(Request request, String name) {
        return request.query().entrySet().stream()
                .filter(it -> it.getKey().equalsIgnoreCase(name))
                .map(it -> it.getValue().getFirst())
                .filter(it -> !it.isEmpty())
                .findFirst();
    }
}
