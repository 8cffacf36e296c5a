package io.culver.standalone.backup;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Runs lines of the shell on this machine. */
final class Shell {
    private static final Pattern PLAIN = Pattern.compile("[\\w@%+=:,./-]+");

    /** Lines of its output that the failure of a program is reported with. */
    private static final int REPORTED_LINES = 3;

    private static final int KEPT_LINES = 200;

    private static final Pattern NO_LINE = Pattern.compile("(?!)");

    /**
     * What a node prints after a line has succeeded. The status says nothing about that: {@code
     * kubectl exec} ends with 0 also if its connection is cut.
     */
    static final String MARK = "culver-node-done";

    private Shell() {}

    /** The text as one word of the shell. */
    static String quote(Object text) {
        String word = text.toString();
        return PLAIN.matcher(word).matches() ? word : "'" + word.replace("'", "'\\''") + "'";
    }

    /**
     * Runs a line, and returns the last lines that it printed.
     *
     * @param what names the line if it fails; the line itself may have a password
     */
    @CanIgnoreReturnValue
    static List<String> run(String what, String line) throws IOException, InterruptedException {
        return run(what, line, "", NO_LINE, _ -> {});
    }

    /**
     * The same with a short input. Passes on the lines that match a pattern instead of returning
     * them.
     */
    @CanIgnoreReturnValue
    static List<String> run(
            String what, String line, String input, Pattern result, Consumer<MatchResult> results)
            throws IOException, InterruptedException {
        return run(what, line, input, result, results, false);
    }

    /** Runs a line of {@link NodeCommands}, and fails unless the node has printed the mark. */
    @CanIgnoreReturnValue
    static List<String> runOnNode(String what, String line)
            throws IOException, InterruptedException {
        return runOnNode(what, line, "", NO_LINE, _ -> {});
    }

    /**
     * The same with a short input. Passes on the lines that match a pattern instead of returning
     * them.
     */
    @CanIgnoreReturnValue
    static List<String> runOnNode(
            String what, String line, String input, Pattern result, Consumer<MatchResult> results)
            throws IOException, InterruptedException {
        return run(what, line, input, result, results, true);
    }

    private static List<String> run(
            String what,
            String line,
            String input,
            Pattern result,
            Consumer<MatchResult> results,
            boolean needsMark)
            throws IOException, InterruptedException {
        var shell = new ProcessBuilder("sh", "-c", line).redirectErrorStream(true);
        // Cassandra's tools would format numbers in the machine's language.
        shell.environment().put("LC_ALL", "C.UTF-8");
        Process process = shell.start();
        try (BufferedReader output = process.inputReader()) {
            send(input, process);
            Deque<String> last = new ArrayDeque<>();
            output.lines()
                    .filter(it -> !it.isBlank() && !it.startsWith("\t"))
                    .forEach(it -> {
                        Matcher match = result.matcher(it);
                        if (match.matches()) {
                            results.accept(match);
                            return;
                        }
                        last.add(it.strip());
                        if (last.size() > KEPT_LINES) {
                            last.removeFirst();
                        }
                    });
            boolean hasMark = last.removeIf(MARK::equals);
            List<String> lines = List.copyOf(last);
            List<String> end =
                    lines.subList(Math.max(0, lines.size() - REPORTED_LINES), lines.size());
            if (process.waitFor() != 0) {
                throw new BackupException("%s failed: %s", what, String.join("; ", end));
            }
            if (needsMark && !hasMark) {
                throw new BackupException(
                        "%s failed: the node has not reported its end; the connection was cut, or --on hides the node's output or status%s",
                        what, end.isEmpty() ? "" : " (" + String.join("; ", end) + ")");
            }
            return lines;
        } finally {
            process.destroy();
        }
    }

    private static void send(String input, Process process) {
        try (OutputStream out = process.getOutputStream()) {
            out.write(input.getBytes(StandardCharsets.UTF_8));
        } catch (IOException _) {
            // The line has ended without reading it, and its status says why.
        }
    }
}
