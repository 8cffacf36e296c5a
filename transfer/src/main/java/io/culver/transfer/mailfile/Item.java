package io.culver.transfer.mailfile;

import java.util.List;

/**
 * A file of a source.
 *
 * @param path its path from the root; empty if the source is this file
 * @param reason why it is skipped or left out
 */
record Item(String path, FileKind kind, String reason) {
    Item(String path, FileKind kind) {
        this(path, kind, "");
    }

    List<String> levels() {
        return List.of(path.split("/", -1));
    }

    /** The folder's directory: in a Maildir, the one above {@code cur} and {@code new}. */
    List<String> directory() {
        List<String> levels = levels();
        int above = kind == FileKind.MAILDIR ? 2 : 1;
        return levels.subList(0, levels.size() - above);
    }

    static String parent(String path) {
        return path.substring(0, Math.max(path.lastIndexOf('/'), 0));
    }

    static String name(String path) {
        return path.substring(path.lastIndexOf('/') + 1);
    }

    static String child(String directory, String name) {
        return directory.isEmpty() ? name : directory + "/" + name;
    }
}
