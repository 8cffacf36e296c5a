package io.culver.standalone;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Ends with 1 if a port of {@code culver demo} is in use, before a build takes minutes. {@code
 * ./culver} runs this file as source, so it can use nothing but the JDK. All other mistakes in the
 * arguments are left to the command.
 */
public final class DemoPorts {
    /** As in {@code culver.yml}; the demo picks free ports for the others. */
    public static final Map<String, String> DEFAULTS =
            Map.of("--address", "127.0.0.1", "--port", "1143", "--tls-port", "1993");

    private static final Map<String, String> VARIABLES =
            Map.of(
                    "CULVER_IMAP_ADDRESS", "--address",
                    "CULVER_IMAP_PORT", "--port",
                    "CULVER_IMAP_TLS_PORT", "--tls-port");

    private DemoPorts() {}

    public static void main(String[] arguments) {
        Map<String, String> options = options(arguments);
        if (List.of("-h", "--help", "-V", "--version").stream().anyMatch(options::containsKey)) {
            return;
        }
        for (String option :
                List.of(
                        "--port",
                        "--tls-port",
                        "--pop3-port",
                        "--pop3-tls-port",
                        "--lmtp-port",
                        "--auth-port",
                        "--lookup-port",
                        "--sieve-port",
                        "--jmap-port",
                        "--http-port")) {
            String address =
                    option.matches("--(lmtp|auth|lookup)-port")
                            ? "127.0.0.1"
                            : options.getOrDefault("--address", "");
            String port = options.getOrDefault(option, "0");
            if (isInUse(address, port)) {
                System.err.printf(
                        "culver: Cannot listen on %s:%s: Address already in use; give another port by %s%n",
                        address, port, option);
                System.exit(1);
            }
        }
    }

    private static Map<String, String> options(String[] arguments) {
        Map<String, String> options = new HashMap<>(DEFAULTS);
        VARIABLES.forEach((variable, option) ->
                options.compute(
                        option, (_, standard) -> System.getenv().getOrDefault(variable, standard)));
        for (int i = 0; i < arguments.length; i++) {
            String[] parts = arguments[i].split("=", 2);
            String next = i + 1 < arguments.length ? arguments[i + 1] : "";
            options.put(parts[0], parts.length == 2 ? parts[1] : next);
        }
        return options;
    }

    private static boolean isInUse(String address, String port) {
        try (var socket = new ServerSocket()) {
            socket.bind(new InetSocketAddress(address, Integer.parseInt(port)));
            return false;
        } catch (IOException | IllegalArgumentException e) {
            return String.valueOf(e.getMessage()).contains("already in use");
        }
    }
}
