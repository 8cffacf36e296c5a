package io.culver.lmtp.auth;

import io.culver.model.login.LoginClient;
import java.net.InetAddress;
import java.util.List;
import java.util.Locale;

/**
 * The start of a login: {@code "AUTH" TAB id TAB mechanism *(TAB parameter)}
 *
 * @param initial the client's initial response in base64; empty if there is none
 */
record AuthRequest(String id, LoginClient client, String initial) {
    /**
     * Stands for all clients whose address the MTA does not report. It is in no trusted network.
     */
    static final InetAddress UNKNOWN = InetAddress.ofLiteral("0.0.0.0");

    /** Reads the fields of a line that has an id. Whatever follows {@code resp} is ignored. */
    static AuthRequest parse(List<String> fields) {
        String mechanism = fields.size() > 2 ? fields.get(2).toUpperCase(Locale.ROOT) : "";
        InetAddress address = UNKNOWN;
        String tls = "";
        String initial = "";
        for (String field : fields.subList(Math.min(3, fields.size()), fields.size())) {
            if (field.startsWith("resp=")) {
                initial = field.substring("resp=".length());
                break;
            } else if (field.startsWith("rip=")) {
                address = address(field.substring("rip=".length()));
            } else if (field.equals("secured") || field.equals("secured=tls")) {
                tls = "TLS";
            }
        }
        return new AuthRequest(
                fields.get(1), new LoginClient(address, mechanism, tls, "").sending(), initial);
    }

    /** The zone of an IPv6 address names an interface of the MTA's machine. */
    private static InetAddress address(String text) {
        int zone = text.indexOf('%');
        try {
            return InetAddress.ofLiteral(zone < 0 ? text : text.substring(0, zone));
        } catch (IllegalArgumentException malformed) {
            return UNKNOWN;
        }
    }
}
