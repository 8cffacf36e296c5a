package io.culver.perf.report;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * {@code perf/results/README.md}: the current figures. A block there begins with a line that names
 * the command that measures it, {@code <!-- perf/run -->}, and ends with {@code <!-- end -->}. Each
 * run of that command replaces the block; nothing else on the page changes.
 */
public final class ResultsPage {
    private static final String END = "<!-- end -->\n";

    private final Path file;

    private ResultsPage(Path file) {
        this.file = file;
    }

    /**
     * The page of this project.
     *
     * @param project the root of the project
     */
    public static ResultsPage of(Path project) {
        return new ResultsPage(project.resolve("perf/results/README.md"));
    }

    /** Whether the page has a block for this command. */
    public boolean has(String command) throws IOException {
        return Files.readString(file).contains(name(command));
    }

    private static String name(String command) {
        return "<!-- " + command + " -->\n";
    }

    /**
     * Replaces the block of a command, if the page has one.
     *
     * @return a message that says whether the page was changed
     */
    public String replace(String command, String text) throws IOException {
        String page = Files.readString(file);
        String name = name(command);
        int start = page.indexOf(name);
        if (start < 0) {
            return file + " is unchanged: it has no line " + name.strip();
        }
        int end = page.indexOf(END, start);
        if (end < 0) {
            throw new IOException(file + " has no line " + END.strip() + " after " + name.strip());
        }
        String block = name + "\n" + text.strip() + "\n\n";
        Files.writeString(file, page.substring(0, start) + block + page.substring(end));
        return file + " has the new figures";
    }
}
