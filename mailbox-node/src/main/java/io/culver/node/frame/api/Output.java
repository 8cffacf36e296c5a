package io.culver.node.frame.api;

import java.util.Map;

/** Where an operation shows its result. */
public interface Output {
    /**
     * Prints a line in the manner of {@link String#format}, with ASCII digits on every machine. The
     * operation's own arguments appear as the operator typed them.
     */
    void line(String format, Object... values);

    /** Prints a text with the line ends that it has. */
    default void text(String text) {
        text.lines().forEach(each -> line("%s", each));
    }

    /** Prints a line that is no part of the result, on standard error. */
    void note(String text);

    /** Prints each line of a text file as a {@link #note}, and deletes the file. */
    void notes(StoredFile file);

    /**
     * Moves a text file to a path of the command's machine. If that fails, prints it as {@link
     * #notes}.
     */
    void save(StoredFile file, String path);

    /** Moves a bar on standard error. */
    void progress(String title, long done, long total);

    /** As {@link #note}, but at most one line in five seconds, and none if the work is quick. */
    void progress(String text);

    /** Whether sizes are also shown in MiB and the like. See {@link Description#units}. */
    boolean hasUnits();

    /** Whether a person reads the lines, so that their form need not suit programs. */
    boolean isTerminal();

    /** Whether {@code --json} was given. See {@link Description#json}. */
    boolean isJson();

    /** Prints a JSON object in one line. Empty texts and collections are left out. */
    void json(Map<String, ?> object);

    /** Reports that a part of the work failed. The command's exit code is then 1. */
    void failure(String text);

    /** Makes the command's exit code 1. */
    void fails();

    /** Sets the command's exit code. */
    default void exitWith(int code) {
        if (code != 0) {
            fails();
        }
    }
}
