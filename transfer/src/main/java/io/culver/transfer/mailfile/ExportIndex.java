package io.culver.transfer.mailfile;

import io.culver.file.Presence;
import io.culver.file.PrivateFiles;
import io.culver.model.SpecialUse;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The index file of an export: which file or directory holds which mailbox, with its subscription
 * and special use. It is needed because some mailbox names are not valid for files. A line for each
 * mailbox; the columns are separated by tabs, which no mailbox name contains.
 */
final class ExportIndex {
    static final String FILE = ".culver-folders";

    private static final String SUBSCRIBED = "subscribed";
    private static final String NONE = "-";

    private final Map<String, FoundFolder> folders;

    private ExportIndex(Map<String, FoundFolder> folders) {
        this.folders = folders;
    }

    static ExportIndex parse(String text) {
        Map<String, FoundFolder> folders = new LinkedHashMap<>();
        for (String line : text.lines().toList()) {
            String[] parts = line.split("\t", -1);
            if (parts.length == 4) {
                folders.put(
                        parts[0],
                        new FoundFolder(
                                parts[1], parts[2].equals(SUBSCRIBED), SpecialUse.parse(parts[3])));
            }
        }
        return new ExportIndex(folders);
    }

    static ExportIndex in(Path root) throws IOException {
        Path file = root.resolve(FILE);
        byte[] octets = Presence.exists(file) ? Files.readAllBytes(file) : new byte[0];
        return parse(new String(octets, StandardCharsets.UTF_8)); // it may end within a letter
    }

    Map<String, FoundFolder> folders() {
        return folders;
    }

    /** The path of a mailbox that an earlier export wrote. */
    Optional<String> place(String mailbox) {
        return folders.entrySet().stream()
                .filter(entry -> entry.getValue().name().equals(mailbox))
                .map(Map.Entry::getKey)
                .findFirst();
    }

    /** Whether a mailbox has this path. Ignores case, as some file systems do. */
    boolean isTaken(String place) {
        return folders.keySet().stream().anyMatch(place::equalsIgnoreCase);
    }

    /** Adds a mailbox. The index is written to a new file, which then replaces the old one. */
    void put(Path root, String place, FoundFolder folder) throws IOException {
        if (folder.equals(folders.get(place))) {
            return;
        }
        Map<String, FoundFolder> all = new LinkedHashMap<>(folders);
        all.entrySet()
                .removeIf(it ->
                        it.getValue().name().equals(folder.name()) && !it.getKey().equals(place));
        all.put(place, folder);
        PrivateFiles.write(root.resolve(FILE), text(all));
        folders.clear();
        folders.putAll(all);
    }

    static String text(Map<String, FoundFolder> folders) {
        StringBuilder text = new StringBuilder();
        folders.forEach((path, each) ->
                text.append(path)
                        .append('\t')
                        .append(each.name())
                        .append('\t')
                        .append(each.isSubscribed() ? SUBSCRIBED : NONE)
                        .append('\t')
                        .append(each.use().map(SpecialUse::attribute).orElse(NONE))
                        .append('\n'));
        return text.toString();
    }
}
