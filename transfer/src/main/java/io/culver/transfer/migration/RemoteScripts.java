package io.culver.transfer.migration;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.file.Presence;
import io.culver.mime.Charsets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads a user's Sieve scripts at another server. */
final class RemoteScripts {
    private static final Pattern LITERAL = Pattern.compile("\\{(\\d{1,9})\\+?}");
    private static final Pattern QUOTED =
            Pattern.compile("\"((?:[^\"\\\\]++|\\\\.)*+)\"(.*)", Pattern.DOTALL);
    private static final Pattern STATUS =
            Pattern.compile("(?i)(OK|NO|BYE)( .*?(?:\\{(\\d{1,9})})?)?", Pattern.DOTALL);
    private static final String SUFFIX = ".sieve";

    private RemoteScripts() {}

    /** A script by its name there. */
    record Script(String name, String text, boolean isActive) {}

    /** A string of a response, and the rest of its line. */
    private record Line(String string, String rest) {}

    /** Reads them by ManageSieve. RFC 5804 */
    static List<Script> fromServer(RemoteServer server, RemoteLogin login) throws IOException {
        try (var connection = new LineConnection(server)) {
            response(connection);
            if (connection.needsStartTls()) {
                command(connection, "STARTTLS");
                connection.encrypt();
                response(connection);
            }
            command(connection, "AUTHENTICATE \"PLAIN\" \"" + LineConnection.plain(login) + '"');
            List<Script> scripts = new ArrayList<>();
            for (Line name : command(connection, "LISTSCRIPTS")) {
                String quoted = name.string().replace("\\", "\\\\").replace("\"", "\\\"");
                List<Line> text = command(connection, "GETSCRIPT \"" + quoted + '"');
                scripts.add(
                        new Script(
                                name.string(),
                                text.isEmpty() ? "" : text.getFirst().string(),
                                name.rest().strip().equalsIgnoreCase("ACTIVE")));
            }
            connection.send("LOGOUT");
            return scripts;
        }
    }

    @CanIgnoreReturnValue
    private static List<Line> command(LineConnection connection, String command)
            throws IOException {
        connection.send(command);
        return response(connection);
    }

    @CanIgnoreReturnValue
    private static List<Line> response(LineConnection connection) throws IOException {
        List<Line> lines = new ArrayList<>();
        while (true) {
            String line = connection.line();
            Matcher status = STATUS.matcher(line);
            if (status.matches()) {
                String text =
                        status.group(3) == null
                                ? line
                                : literal(connection, status.group(3)).string();
                if (!status.group(1).equalsIgnoreCase("OK")) {
                    throw new ServerRefusedException(text);
                }
                return lines;
            }
            Matcher quoted = QUOTED.matcher(line);
            Matcher literal = LITERAL.matcher(line);
            if (quoted.matches()) {
                lines.add(
                        new Line(
                                text(
                                        quoted.group(1)
                                                .replaceAll("\\\\(.)", "$1")
                                                .getBytes(ISO_8859_1)),
                                quoted.group(2)));
            } else if (literal.matches()) {
                lines.add(literal(connection, literal.group(1)));
            } else {
                throw new IOException("the server does not speak ManageSieve");
            }
        }
    }

    private static Line literal(LineConnection connection, String size) throws IOException {
        return new Line(text(connection.octets(Integer.parseInt(size))), connection.line());
    }

    /** Old programs wrote ISO 8859-1. */
    private static String text(byte[] octets) {
        return Charsets.decodeStrictly(octets, "UTF-8")
                .orElseGet(() -> new String(octets, ISO_8859_1));
    }

    /**
     * Reads Dovecot's files: the scripts in {@code sieve/}, and {@code .dovecot.sieve}, which is
     * the active one or a link to it.
     */
    static List<Script> fromHome(Path home) throws IOException {
        Path active = home.resolve(".dovecot.sieve");
        List<Path> files = new ArrayList<>();
        if (Presence.isDirectory(home.resolve("sieve"))) {
            try (Stream<Path> all = Files.list(home.resolve("sieve"))) {
                all.filter(it -> it.toString().endsWith(SUFFIX)).sorted().forEach(files::add);
            }
        }
        List<Script> scripts = new ArrayList<>();
        for (Path file : files) {
            String name = file.getFileName().toString();
            boolean isActive = Presence.exists(active) && Files.isSameFile(file, active);
            scripts.add(
                    new Script(
                            name.substring(0, name.length() - SUFFIX.length()),
                            text(Files.readAllBytes(file)),
                            isActive));
        }
        if (Presence.exists(active) && scripts.stream().noneMatch(Script::isActive)) {
            scripts.add(new Script("dovecot.orig", text(Files.readAllBytes(active)), true));
        }
        return scripts;
    }
}
