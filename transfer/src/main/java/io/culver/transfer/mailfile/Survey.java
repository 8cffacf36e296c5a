package io.culver.transfer.mailfile;

import io.culver.transfer.mailfile.tree.Faults;
import io.culver.transfer.mailfile.tree.FileTree;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.stream.Stream;

/** Scans a source before it is read: the format of each file, and the metadata of mail programs. */
final class Survey {
    private static final int METADATA_OCTETS_MAX = 64 << 20;

    /** Names of files that contain keywords, flags, subscriptions or folder names. */
    private static final List<String> METADATA =
            Stream.of(
                            MaildirKeywords.FILES,
                            MhSequences.FILES,
                            Subscriptions.FILES,
                            List.of(ExportIndex.FILE, FolderPath.EVOLUTION))
                    .flatMap(List::stream)
                    .toList();

    private final Optional<String> oneFile;
    private final Map<String, FileFormat> formats = new LinkedHashMap<>();
    private final Set<String> parts = new HashSet<>();
    private final Map<String, byte[]> metadata = new HashMap<>();

    /** Files that are mbox files although they do not begin like one. */
    private final Set<String> hiddenMboxes = new HashSet<>();

    private final Map<String, Long> mboxSizes = new HashMap<>();
    private final Map<String, String> damaged = new HashMap<>();
    private final AppleAttachments attachments;
    private final Triage triage;
    private final List<Item> items;
    private Optional<String> distrust = Optional.empty();

    /**
     * @param oneFile the name of the file, if the source is a single file
     */
    Survey(FileTree tree, Optional<String> oneFile) throws IOException {
        this.oneFile = oneFile;
        tree.forEach(new Scan(tree.isArchive()));
        if (distrust.isPresent()) {
            formats.clear();
            parts.clear();
            metadata.clear();
        }
        this.attachments = new AppleAttachments(formats.keySet());
        this.triage = new Triage(oneFile, formats, parts, attachments);
        this.items =
                formats.entrySet().stream()
                        .map(it -> triage.of(it.getKey(), it.getValue()))
                        .toList();
    }

    /** Decides about a file as it is now. */
    Item item(String path, byte[] beginning) {
        FileFormat format = FileFormat.of(name(path), beginning);
        return triage.of(path, hiddenMboxes.contains(path) ? FileFormat.MBOX : format);
    }

    /** Why a file must not be read, although its beginning can be. */
    Optional<String> damage(String path) {
        return Optional.ofNullable(damaged.get(path));
    }

    /** Why nothing of the source must be read. */
    Optional<String> distrust() {
        return distrust;
    }

    /** Whether an mbox file has lost octets since it was scanned. */
    boolean hasShrunk(FileTree.Entry entry) {
        return entry.size().orElse(Long.MAX_VALUE) < mboxSizes.getOrDefault(entry.path(), 0L);
    }

    String name(String path) {
        return oneFile.orElse(Item.name(path));
    }

    Triage triage() {
        return triage;
    }

    AppleAttachments attachments() {
        return attachments;
    }

    List<Item> items() {
        return items;
    }

    /** The directories of Maildir folders, also of empty ones. */
    SortedSet<String> maildirs() {
        return triage.maildirs();
    }

    /** The content of a metadata file in a directory. */
    Optional<byte[]> octets(String directory, String file) {
        return Optional.ofNullable(metadata.get(Item.child(directory, file)));
    }

    Optional<String> metadata(String directory, String file) {
        return octets(directory, file).map(it -> new String(it, StandardCharsets.UTF_8));
    }

    /** The directories that contain an {@link ExportIndex}. */
    List<String> exports() {
        return metadata.keySet().stream()
                .filter(path -> Item.name(path).equals(ExportIndex.FILE))
                .map(Item::parent)
                .toList();
    }

    private final class Scan implements FileTree.Visitor {
        private final boolean isArchive;

        Scan(boolean isArchive) {
            this.isArchive = isArchive;
        }

        @Override
        public void entry(FileTree.Entry entry, FileTree.Content content) throws IOException {
            String path = entry.path();
            String below = entry.isFolder() ? path + "/" : path;
            if (Debris.isIgnored(below) || Debris.copies(below).isPresent()) {
                return;
            }
            if (Triage.isPart(Item.parent(below))) {
                parts.add(Item.parent(below));
            }
            if (entry.isFolder()) {
                return;
            }
            // Messages of a Maildir are many, and their folder is known without opening them.
            if (Triage.isDelivered(path)) {
                formats.put(path, FileFormat.MESSAGE);
                return;
            }
            formats.put(path, FileFormat.UNKNOWN); // in case it cannot be read
            try {
                FileFormat format = format(path, content);
                formats.put(path, format);
                if (format.isMbox()) {
                    entry.size().ifPresent(size -> mboxSizes.put(path, size));
                }
            } catch (Faults.Damage e) {
                damaged.put(path, Faults.reason(e));
            }
        }

        private FileFormat format(String path, FileTree.Content content) throws IOException {
            String name = name(path);
            if (METADATA.contains(name)) {
                try (InputStream in = content.open()) {
                    byte[] octets = in.readNBytes(METADATA_OCTETS_MAX);
                    int length = Math.min(octets.length, OpenFile.BEGINNING);
                    if (FileFormat.of(name, Arrays.copyOf(octets, length)).isMbox()) {
                        return FileFormat.MBOX; // a folder may be named "subscriptions"
                    }
                    metadata.put(path, octets);
                    return FileFormat.UNKNOWN;
                } catch (IOException e) {
                    damaged.put(path, Faults.reason(e));
                    return FileFormat.UNKNOWN;
                }
            }
            try (OpenFile file = OpenFile.of(content)) {
                FileFormat format = FileFormat.of(name, file.beginning());
                if (Triage.mayHideMbox(path, name, format)
                        && MboxSplitter.hasSeparator(file.in())) {
                    hiddenMboxes.add(path);
                    format = FileFormat.MBOX;
                }
                if (format.isMbox() && (isArchive || file.wasCompressed())) {
                    verify(file);
                }
                return format;
            }
        }

        /** The checksum is at the end, when the messages before it would have been imported. */
        private void verify(OpenFile file) throws Faults.Damage {
            try {
                file.in().transferTo(OutputStream.nullOutputStream());
            } catch (Faults.Damage e) {
                throw e;
            } catch (IOException _) {
                // What comes before an early end is right, and is imported.
            }
        }

        /** The pass that reads the mail meets the same fault, and reports it. */
        @Override
        public void fault(String where, String reason) {}

        @Override
        public void distrust(String where, String reason) {
            distrust = Optional.of(reason);
        }
    }
}
