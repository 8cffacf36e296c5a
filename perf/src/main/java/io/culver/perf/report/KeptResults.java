package io.culver.perf.report;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/** What the current or last run of one command has measured, also if it was interrupted. */
public final class KeptResults {
    /** Leaves room below the 255 octets of a file's name. */
    private static final int MAX_NAME = 200;

    private final Path file;

    private KeptResults(Path file) {
        this.file = file;
    }

    /**
     * The file that is named after the command and its options.
     *
     * @param project the root of the project
     */
    public static KeptResults of(Path project, String command) {
        String name = command.replaceAll("[^A-Za-z0-9]+", "-");
        String shortened = name.substring(0, Math.min(name.length(), MAX_NAME));
        return new KeptResults(folder(project).resolve(shortened + ".md"));
    }

    /** The file for the same results in another format. */
    public KeptResults withExtension(String extension) {
        return new KeptResults(Path.of(file.toString().replaceFirst("\\.md$", extension)));
    }

    /** Where all these files and their plots are. */
    public static Path folder(Path project) {
        return project.resolve("perf/target/results");
    }

    /** Replaces the file in one step, so that an interruption leaves the earlier results. */
    public void replace(String text) {
        Path next = file.resolveSibling(file.getFileName() + ".next");
        try {
            Files.createDirectories(file.getParent());
            Files.writeString(next, text);
            Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot keep the results", e);
        }
    }

    /** Replaces the file with the results of the whole run, and tells the user where it is. */
    public void finish(String text) {
        replace(text);
        System.out.println(file + " has these results");
    }

    /** The file's name. */
    @Override
    public String toString() {
        return file.toString();
    }
}
