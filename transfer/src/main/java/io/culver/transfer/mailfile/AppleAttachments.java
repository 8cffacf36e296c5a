package io.culver.transfer.mailfile;

import io.culver.transfer.mailfile.tree.FileTree;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The files in which Apple Mail keeps parts of the message {@code Messages/N.partial.emlx}: {@code
 * Attachments/N/PART/NAME}, or in old versions {@code Messages/N.PART.emlxpart}.
 */
final class AppleAttachments {
    private static final Pattern MESSAGE = Pattern.compile("(?s)(.*\\d)(\\.partial)?\\.emlx");

    private static final Pattern DECODED =
            Pattern.compile("(?s)(.*/|)Attachments/(\\d+)/(\\d[\\d.]*)/(.+)");

    private static final Pattern ENCODED =
            Pattern.compile("(?s)(.*/|)(\\d+)\\.(\\d[\\d.]*)\\.emlxpart");

    /** The files of each partial message, which is named by its path without the endings. */
    private final Map<String, List<Kept>> files = new HashMap<>();

    private final Set<String> owned = new HashSet<>();
    private final Set<String> orphans = new HashSet<>();

    private record Kept(String part, String path) {}

    AppleAttachments(Set<String> paths) {
        Set<String> messages = new HashSet<>();
        for (String path : paths) {
            Matcher message = MESSAGE.matcher(path);
            if (message.matches() && !DECODED.matcher(path).matches()) {
                messages.add(message.group(1));
                if (isPartial(path)) {
                    files.put(message.group(1), new ArrayList<>());
                }
            }
        }
        if (!messages.isEmpty()) {
            paths.forEach(path -> add(path, messages));
        }
    }

    private void add(String path, Set<String> messages) {
        Matcher decoded = DECODED.matcher(path);
        Matcher file = decoded.matches() ? decoded : ENCODED.matcher(path);
        if (!file.matches()) {
            return;
        }
        boolean isDecoded = file.groupCount() > 3;
        String message = file.group(1) + (isDecoded ? "Messages/" : "") + file.group(2);
        (messages.contains(message) ? owned : orphans).add(path);
        List<Kept> kept = files.get(message);
        // A directory in the place of the file is a bundle, which the message had in another form.
        if (kept != null && !(isDecoded && file.group(4).contains("/"))) {
            kept.add(new Kept(file.group(3), path));
        }
    }

    static boolean isPartial(String name) {
        return name.endsWith(".partial.emlx");
    }

    /** Whether this is an attachment of a message in the source. */
    boolean hasOwner(String path) {
        return owned.contains(path);
    }

    boolean isOrphan(String path) {
        return orphans.contains(path);
    }

    /** The files that partial messages need. */
    Set<String> paths() {
        Set<String> paths = new HashSet<>();
        files.values().forEach(kept -> kept.forEach(each -> paths.add(each.path)));
        return paths;
    }

    /**
     * The attachments of one message.
     *
     * @param contents the contents of {@link #paths}
     */
    PartialMessage of(String message, Map<String, FileTree.Content> contents) {
        List<PartialMessage.Attachment> attachments = new ArrayList<>();
        for (Kept kept : files.getOrDefault(message.replace(".partial.emlx", ""), List.of())) {
            FileTree.Content content = contents.get(kept.path);
            if (content != null) {
                attachments.add(
                        new PartialMessage.Attachment(kept.part, Item.name(kept.path), content));
            }
        }
        return new PartialMessage(attachments);
    }
}
