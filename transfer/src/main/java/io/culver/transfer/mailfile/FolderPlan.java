package io.culver.transfer.mailfile;

import io.culver.model.SpecialUseNames;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Maps each file and directory of a source to a folder. */
final class FolderPlan {
    /** Top-level directories that are not folders themselves. */
    private static final Set<String> CONTAINERS = Set.of("Maildir", ".maildir", "Takeout");

    private final Survey survey;
    private final Map<String, FoundFolder> exported = new HashMap<>();

    /** Sorted by name, so that a folder comes before those below it. */
    private final Map<String, FoundFolder> folders = new TreeMap<>();

    private final Map<String, String> names = new HashMap<>();

    /** The mbox files that have the mail of their directory, not of a folder below it. */
    private final Set<String> directoryFiles = new HashSet<>();

    private final Optional<Subscriptions> subscriptions;

    /** How many levels at the top of the source are not folders. */
    private final int skippedLevels;

    /**
     * @param archive the name of the archive without its ending; empty for a directory
     */
    FolderPlan(Survey survey, Optional<String> archive) {
        this.survey = survey;
        for (String root : survey.exports()) {
            ExportIndex.parse(survey.metadata(root, ExportIndex.FILE).orElse(""))
                    .folders()
                    .forEach((place, folder) -> exported.put(join(root, place), folder));
        }
        findDirectoryFiles();
        this.skippedLevels = skippedLevels(archive);
        this.subscriptions =
                Subscriptions.FILES.stream()
                        .flatMap(file -> survey.metadata(root(), file).stream())
                        .findFirst()
                        .map(Subscriptions::parse);
        for (String maildir : survey.maildirs()) {
            List<String> levels = below(levels(maildir));
            add(
                    maildir,
                    survey.octets(Item.parent(maildir), FolderPath.EVOLUTION).isPresent()
                            ? FolderPath.ofEvolution(levels)
                            : FolderPath.ofMaildir(levels));
        }
        for (Item item : survey.items()) {
            name(item).ifPresent(name -> add(key(item), name));
        }
    }

    /**
     * Such a file is the only one in its directory, and no file beside that has the same folder.
     */
    private void findDirectoryFiles() {
        List<Item> files = survey.items().stream().filter(it -> it.kind().isFolder()).toList();
        Map<String, Integer> counts = new HashMap<>();
        Set<String> taken = new HashSet<>();
        for (Item file : files) {
            counts.merge(Item.parent(file.path()), 1, Integer::sum);
            taken.add(FolderPath.withoutEnding(file.path()));
        }
        for (Item file : files) {
            String directory = Item.parent(file.path());
            if (FolderPath.isNamedForDirectory(file.levels())
                    && counts.getOrDefault(directory, 0) == 1
                    && !taken.contains(directory)) {
                directoryFiles.add(file.path());
            }
        }
    }

    private String ofDirectoryFile(Item item) {
        String name = FolderPath.ofDirectory(below(item.directory()));
        return TakeoutLabels.isInbox(name) ? "" : name;
    }

    private void add(String place, String name) {
        if (names.containsKey(place)) {
            return;
        }
        FoundFolder folder =
                Optional.ofNullable(exported.get(place)).orElseGet(() -> folder(place, name));
        names.put(place, folder.name());
        folders.merge(folder.name(), folder, (first, _) -> first);
    }

    private FoundFolder folder(String place, String name) {
        boolean isSubscribed =
                !survey.maildirs().contains(place)
                        || subscriptions.map(it -> it.contains(name)).orElse(true);
        return new FoundFolder(name, isSubscribed, SpecialUseNames.use(name));
    }

    private String root() {
        return survey.maildirs().isEmpty()
                ? ""
                : String.join("/", levels(survey.maildirs().first()).subList(0, skippedLevels));
    }

    /** The folder name by the file's path; empty if the file is not mail. */
    private Optional<String> name(Item item) {
        return switch (item.kind()) {
            case MBOX, EMPTY ->
                    Optional.of(
                            directoryFiles.contains(item.path())
                                    ? ofDirectoryFile(item)
                                    : FolderPath.ofMbox(below(item.levels())));
            case MESSAGE, MESSAGES, MH ->
                    Optional.of(FolderPath.ofDirectory(below(item.directory())));
            case EMLX -> Optional.of(FolderPath.ofAppleMailDirectory(below(item.directory())));
            case TAKEOUT -> Optional.of("");
            case MAILDIR, IGNORED, SKIPPED, LEFT_OUT -> Optional.empty();
        };
    }

    /** The path that stands for the folder: that of an mbox file, else that of the directory. */
    private static String key(Item item) {
        return item.kind().isFolder() ? item.path() : String.join("/", item.directory());
    }

    Collection<FoundFolder> folders() {
        return folders.values();
    }

    /** Empty if the survey has not found the file's folder. */
    Optional<String> folder(Item item) {
        return Optional.ofNullable(names.get(key(item)));
    }

    private int skippedLevels(Optional<String> archive) {
        List<List<String>> directories = new ArrayList<>();
        survey.maildirs().forEach(maildir -> directories.add(levels(maildir)));
        boolean isMaildir = !directories.isEmpty();
        for (Item item : survey.items()) {
            if (item.kind().isMail() && item.kind() != FileKind.MAILDIR) {
                isMaildir = false;
                directories.add(item.directory());
            }
        }
        int depth = 0;
        while (isContainer(directories, depth, archive, isMaildir) || isStore(directories, depth)) {
            depth++;
        }
        return depth;
    }

    /** Whether this level is the name of Outlook's file: all folders are in it, with the inbox. */
    private boolean isStore(List<List<String>> directories, int depth) {
        return directoryFiles.stream()
                .map(FolderPlan::levels)
                .filter(file ->
                        file.size() == depth + 3 && TakeoutLabels.isInbox(file.get(depth + 1)))
                .anyMatch(inbox ->
                        directories.stream()
                                .allMatch(it ->
                                        it.size() > depth + 1
                                                && it.get(depth).equals(inbox.get(depth))));
    }

    /** Whether all mail is below one directory of this depth, which is not a folder itself. */
    private static boolean isContainer(
            List<List<String>> directories,
            int depth,
            Optional<String> archive,
            boolean isMaildir) {
        if (directories.isEmpty() || directories.getFirst().size() <= depth) {
            return false;
        }
        String level = directories.getFirst().get(depth);
        boolean isCommon =
                directories.stream()
                        .allMatch(it -> it.size() > depth && it.get(depth).equals(level));
        boolean isOfArchive =
                archive.isPresent()
                        && (isMaildir || (depth == 0 && level.equals(archive.get())))
                        && !level.startsWith(".");
        boolean isInTakeout = depth == 1 && directories.getFirst().getFirst().equals("Takeout");
        return isCommon && (isOfArchive || isInTakeout || CONTAINERS.contains(level));
    }

    private List<String> below(List<String> levels) {
        return levels.subList(Math.min(skippedLevels, levels.size()), levels.size());
    }

    private static List<String> levels(String path) {
        return path.isEmpty() ? List.of() : List.of(path.split("/", -1));
    }

    private static String join(String root, String place) {
        String path = place.equals(".") ? "" : place;
        return root.isEmpty() || path.isEmpty() ? root + path : root + "/" + path;
    }
}
