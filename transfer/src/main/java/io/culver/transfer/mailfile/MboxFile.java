package io.culver.transfer.mailfile;

import io.culver.mime.HeaderBlock;
import io.culver.model.Flags;
import io.culver.model.Octets;
import io.culver.transfer.mailfile.tree.Faults;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Reads the messages of mbox files with their flags, dates and Gmail labels. */
final class MboxFile {
    static final String EMPTY = "message is empty";
    static final String CUT = "message is cut off";

    /** The fields with flags, labels and dates. */
    private static final String[] FIELDS =
            Stream.concat(
                            HeaderFlags.FIELDS.stream(),
                            Stream.of("Received", "Date", TakeoutLabels.FIELD))
                    .toArray(String[]::new);

    private final MessageBuffer buffer = new MessageBuffer();
    private final MailVisitor visitor;
    private final boolean isWholeInRoot;
    private final Set<FoundFolder> labels = new HashSet<>();

    /**
     * @param isWholeInRoot whether the file's own folder gets all messages of a Gmail account, or
     *     only those whose labels put them there
     */
    MboxFile(MailVisitor visitor, boolean isWholeInRoot) {
        this.visitor = visitor;
        this.isWholeInRoot = isWholeInRoot;
    }

    /**
     * Where the messages of a file go.
     *
     * @param isTakeout whether the file is a whole Gmail account, whose labels become folders
     * @param flags those of all messages, if they are not in the headers
     */
    record Place(String folder, boolean isTakeout, Optional<Flags> flags) {}

    /**
     * @param path the file's path, as shown to the user when a message is damaged or skipped
     */
    void read(String path, Place place, InputStream in) {
        var splitter = new MboxSplitter(in);
        long done = 0;
        try (buffer) {
            for (var part = splitter.next(buffer); part != null; part = splitter.next(buffer)) {
                String where = path + " at octet " + part.begin();
                try {
                    take(where, place, part);
                } catch (OutOfMemoryError e) {
                    visitor.damaged(where, Faults.reason(e));
                }
                done = splitter.offset();
            }
        } catch (IOException e) {
            visitor.damaged(path + " from octet " + done + " on", Faults.reason(e));
        }
    }

    private void take(String where, Place place, MboxSplitter.Part part) throws IOException {
        Optional<String> fault = buffer.fault();
        if (fault.isPresent()) {
            visitor.damaged(where, fault.get());
            return;
        }
        Optional<CulverFields.Exported> exported = CulverFields.remove(buffer);
        if (exported.isPresent()) {
            restore(where, place.folder, exported.get(), part);
        } else if (part.length() == 0) {
            visitor.damaged(where, EMPTY);
        } else if (part.from().isEmpty() && !beginsWithHeader()) {
            visitor.damaged(where, "text before the first message");
        } else if (CulverFields.isBeginning(buffer)) {
            visitor.damaged(where, CUT);
        } else {
            FromLine from = part.from().orElse(new FromLine("", Optional.empty()));
            take(where, place, from, buffer.withCrLf(0, part.length()));
        }
    }

    private boolean beginsWithHeader() {
        return MessageStart.of(buffer.beginning(OpenFile.BEGINNING)).lines().isMail();
    }

    private void restore(
            String where, String folder, CulverFields.Exported exported, MboxSplitter.Part part) {
        if (!exported.isWhole()) {
            visitor.damaged(where, CUT);
            return;
        }
        if (part.length() - exported.end() > "\r\n".length()) {
            visitor.damaged(where, "what follows this message is cut off or damaged");
        }
        visitor.message(
                new FoundMessage(
                        where,
                        exported.octets(),
                        exported.flags(),
                        Optional.of(exported.date()),
                        folder));
    }

    private void take(String where, Place place, FromLine from, Octets octets) {
        HeaderBlock header = HeaderBlock.firstOf(octets.shared(), FIELDS);
        if (HeaderFlags.isExpunged(header)) {
            visitor.skipped(where, "was deleted in Thunderbird");
        } else if (HeaderFlags.isFolderData(header)) {
            visitor.skipped(where, "is not a message, but a program's data about the folder");
        } else {
            Optional<TakeoutLabels> takeout =
                    header.first(TakeoutLabels.FIELD)
                            .filter(_ -> from.isOfTakeout())
                            .map(field -> TakeoutLabels.of(field.text()));
            List<String> folders =
                    takeout.filter(_ -> place.isTakeout)
                            .map(labels -> folders(place.folder, labels))
                            .orElse(List.of(place.folder));
            visitor.message(
                    new FoundMessage(
                            where,
                            octets,
                            takeout.map(TakeoutLabels::flags)
                                    .or(place::flags)
                                    .orElseGet(() -> HeaderFlags.of(header)),
                            from.received(ReceivedField.of(header)),
                            folders.getFirst(),
                            folders.subList(1, folders.size())));
        }
    }

    /** The folders that a message's labels stand for; at least one. */
    private List<String> folders(String folder, TakeoutLabels takeout) {
        List<FoundFolder> found = new ArrayList<>(takeout.folders());
        if (isWholeInRoot) {
            found.remove(FoundFolder.of(""));
            found.addFirst(FoundFolder.of(""));
        } else if (found.isEmpty()) {
            found.add(TakeoutLabels.ARCHIVE);
        }
        List<String> names = new ArrayList<>();
        for (FoundFolder label : found) {
            String name =
                    folder.isEmpty() || label.name().isEmpty()
                            ? folder + label.name()
                            : folder + "/" + label.name();
            names.add(name);
            if (!name.equals(folder) && labels.add(label)) {
                visitor.folder(new FoundFolder(name, label.isSubscribed(), label.use()));
            }
        }
        return names;
    }
}
