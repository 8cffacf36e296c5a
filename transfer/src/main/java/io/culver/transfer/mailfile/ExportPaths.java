package io.culver.transfer.mailfile;

import io.culver.file.PrivateFiles;
import io.culver.model.Optionals;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Chooses the path of each mailbox in an export: the one that other programs expect, unless it is
 * too long, invalid or taken.
 */
final class ExportPaths {
    private static final Logger log = LoggerFactory.getLogger(ExportPaths.class);

    /** What FAT, exFAT and Windows shares refuse in a name, or drop from its end. */
    private static final Pattern NOT_ON_WINDOWS = Pattern.compile("[\"*:<>?\\\\|]|[^/][. ](/|$)");

    private final Path root;
    private final boolean allowsAllNames;
    private final ExportIndex index;
    private final ExportNames names;

    /**
     * @param parts the directories in the root that hold mail, besides those in the index
     */
    ExportPaths(Path root, List<String> parts) throws IOException {
        this.root = root;
        PrivateFiles.createDirectories(root);
        this.allowsAllNames = allowsColon(root);
        this.index = ExportIndex.in(root);
        this.names = new ExportNames(index, it -> Files.isRegularFile(resolve(it)));
        closeEarlierExport(parts);
    }

    private static boolean allowsColon(Path root) throws IOException {
        // If no file can be written at all, as on a full disk, the export reports that later.
        return canCreate(root, ExportIndex.FILE + ":probe")
                || !canCreate(root, ExportIndex.FILE + "-probe");
    }

    private static boolean canCreate(Path root, String name) throws IOException {
        try {
            PrivateFiles.open(root.resolve(name)).close();
        } catch (IOException | InvalidPathException _) {
            return false;
        }
        Files.deleteIfExists(root.resolve(name));
        return true;
    }

    /** Whether the file system takes the characters that Windows does not. */
    boolean allowsAllNames() {
        return allowsAllNames;
    }

    private boolean isAllowed(String place) {
        return allowsAllNames || !NOT_ON_WINDOWS.matcher(place).find();
    }

    /**
     * Withdraws other users' access to an earlier export. The root stays as it is, because it may
     * hold other files.
     */
    private void closeEarlierExport(List<String> parts) throws IOException {
        List<Path> written =
                Stream.concat(parts.stream(), index.folders().keySet().stream())
                        .flatMap(place -> path(place).stream())
                        .filter(path -> !path.normalize().equals(root.normalize()))
                        .toList();
        List<Path> closed = PrivateFiles.close(written).closed();
        if (!closed.isEmpty()) {
            log.atInfo()
                    .addKeyValue("directory", root)
                    .addKeyValue("closed", closed.size())
                    .log("Other users could read the earlier export; only its owner can now");
        }
    }

    /**
     * Returns the path of a mailbox, the same one in each export to this directory.
     *
     * @param preferred the path that other programs expect, from the root
     * @param prefix the beginning of a replacement name
     * @param ending the end of a replacement name
     */
    Path of(FoundFolder folder, String preferred, String prefix, String ending) throws IOException {
        String place =
                index.place(folder.name())
                        .filter(it -> isAllowed(it) || path(it).filter(Files::exists).isPresent())
                        .or(() -> Optional.of(preferred).filter(this::isFree))
                        .orElseGet(() -> prefix + ExportNames.shortened(folder.name()) + ending);
        Path path = resolve(place);
        PrivateFiles.createDirectories(Optional.ofNullable(path.getParent()).orElse(root));
        index.put(root, place, folder);
        return path;
    }

    private boolean isFree(String place) {
        return path(place).isPresent() && isAllowed(place) && names.isFree(place);
    }

    private Optional<Path> path(String place) {
        return Optionals.ifValid(() -> resolve(place));
    }

    /**
     * Names are in UTF-8. Java encodes a text by the machine's charset, but takes a URI's octets.
     */
    private Path resolve(String place) {
        if (place.chars().allMatch(it -> it < 0x80)) {
            return root.resolve(place);
        }
        String escaped =
                HexFormat.of().withPrefix("%").formatHex(place.getBytes(StandardCharsets.UTF_8));
        Path absolute = Path.of(URI.create("file:///" + escaped.replace("%2f", "/")));
        return root.resolve(absolute.subpath(0, absolute.getNameCount()));
    }
}
