package io.culver.transfer.mailfile;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The subscribed folders of a Maildir, as in the file of Dovecot or Courier: a name on each line.
 */
record Subscriptions(Set<String> names) {
    static final List<String> FILES = List.of("subscriptions", "courierimapsubscribed");

    /** The first line of the second version, in which tabs separate levels. */
    private static final String VERSION_2 = "V\t2";

    static Subscriptions parse(String text) {
        return new Subscriptions(
                text.lines()
                        .filter(line -> !line.isBlank() && !line.equals(VERSION_2))
                        .map(line -> FolderPath.decode(comparable(line)))
                        .collect(Collectors.toSet()));
    }

    boolean contains(String folder) {
        String name = comparable(folder);
        return folder.isEmpty() || names.contains(name) || names.contains("INBOX/" + name);
    }

    /** Replaces each separator that a server may be configured with by a slash. */
    private static String comparable(String name) {
        return name.replace('\t', '/').replace('.', '/');
    }
}
