package io.culver.transfer.mailfile;

import io.culver.mime.HeaderBlock;
import io.culver.model.Flag;
import io.culver.model.Flags;
import io.culver.model.InternalDate;
import io.culver.model.Octets;
import io.culver.transfer.mailfile.tree.FileTree;
import java.io.IOException;
import java.io.InputStream;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads files of one message, with the flags and dates that programs keep in and beside them. */
final class SingleMessages {
    private final Survey survey;
    private final Map<String, FileTree.Content> attachments;
    private final Clock clock;
    private final MessageBuffer buffer = new MessageBuffer();
    private final Map<String, MaildirKeywords> keywords = new HashMap<>();
    private final Map<String, Optional<MhSequences>> sequences = new HashMap<>();

    /**
     * @param attachments the contents of {@link AppleAttachments#paths}
     */
    SingleMessages(Survey survey, Map<String, FileTree.Content> attachments, Clock clock) {
        this.survey = survey;
        this.attachments = attachments;
        this.clock = clock;
    }

    /**
     * A file, and the folder for its message.
     *
     * @param where its path, as shown to the user
     */
    record Place(String where, String folder, Item item, FileTree.Entry entry) {}

    /** Whether Culver exported the file, and it has the size that it had then. */
    static boolean isExported(FileTree.Entry entry) {
        return entry.size().isPresent()
                && MaildirName.of(Item.name(entry.path())).size().equals(entry.size());
    }

    /** Reads a file of an export as it is: a stored message may have any octets. */
    void readExported(Place place, FileTree.Content content, MailVisitor visitor)
            throws IOException {
        Octets octets;
        try (buffer;
                InputStream in = content.open()) {
            fill(in);
            octets = buffer.exact(0, buffer.size());
        }
        visitor.message(ofMaildir(place, octets));
    }

    void read(Place place, OpenFile file, MailVisitor visitor) throws IOException {
        FoundMessage message;
        try (buffer) {
            fill(file.in());
            message =
                    place.item.kind() == FileKind.EMLX
                            ? ofApple(place, visitor)
                            : message(place, MessageStart.of(file.beginning()).header());
        }
        visitor.message(message);
    }

    private void fill(InputStream in) throws IOException {
        buffer.readFrom(in);
        Optional<String> fault = buffer.fault();
        if (fault.isPresent()) {
            throw new IOException(fault.get());
        }
    }

    private Octets content(long from, long to) throws IOException {
        if (from == to) {
            throw new IOException(MboxFile.EMPTY);
        }
        return buffer.withCrLf(from, to);
    }

    private FoundMessage message(Place place, int begin) throws IOException {
        Octets octets = content(begin, buffer.size());
        if (place.item.kind() == FileKind.MAILDIR) {
            return ofMaildir(place, octets);
        }
        HeaderBlock header = HeaderBlock.of(octets.shared());
        Flags flags = flagsByName(place.item).orElseGet(() -> HeaderFlags.of(header));
        return new FoundMessage(place.where, octets, flags, received(place, header), place.folder);
    }

    private FoundMessage ofMaildir(Place place, Octets octets) throws IOException {
        String file = Item.name(place.item.path());
        MaildirName name = MaildirName.of(file);
        if (name.digest().filter(it -> !ContentDigest.of(octets).startsWith(it)).isPresent()) {
            throw new IOException("is not what was exported: it is cut off or damaged");
        }
        HeaderBlock header = HeaderBlock.of(octets.shared());
        Flags flags = Flags.copyOf(keywords(String.join("/", place.item.directory())).flags(name));
        if (name.digest().isEmpty()) {
            // Thunderbird has flags in the header. Those of mail in "new" would be the sender's.
            boolean isInHeader =
                    !MaildirName.hasFlags(file)
                            && Item.name(Item.parent(place.item.path())).equals("cur");
            flags = flags.plus(isInHeader ? HeaderFlags.of(header) : HeaderFlags.labels(header));
        }
        Optional<InternalDate> date =
                name.date(place.entry.modified(), ReceivedField.of(header), clock.instant());
        return new FoundMessage(place.where, octets, flags, date, place.folder);
    }

    private MaildirKeywords keywords(String directory) {
        return keywords.computeIfAbsent(
                directory,
                it ->
                        MaildirKeywords.parse(
                                        survey.metadata(it, MaildirKeywords.LETTERS),
                                        survey.metadata(it, MaildirKeywords.MORE))
                                .withCourier(survey.metadata(it, MaildirKeywords.OF_COURIER)));
    }

    private FoundMessage ofApple(Place place, MailVisitor visitor) throws IOException {
        Emlx emlx = Emlx.parse(buffer);
        Octets octets = content(emlx.begin(), emlx.end());
        if (AppleAttachments.isPartial(survey.name(place.item.path()))) {
            List<String> missing = new ArrayList<>();
            buffer.close();
            survey.attachments()
                    .of(place.item.path(), attachments)
                    .insert(octets.shared(), buffer, missing);
            fill(InputStream.nullInputStream());
            octets = content(0, buffer.size());
            if (!missing.isEmpty()) {
                visitor.damaged(
                        place.where,
                        "imported without attachments that are not in the source (let Apple Mail"
                                + " download them): "
                                + String.join(", ", missing));
            }
        }
        HeaderBlock header = HeaderBlock.of(octets.shared());
        Optional<InternalDate> date = emlx.received().or(() -> received(place, header));
        return new FoundMessage(place.where, octets, emlx.flags(), date, place.folder);
    }

    /** The flags of a file that is named as in MH, or as in a Maildir although it is in none. */
    Optional<Flags> flagsByName(Item item) {
        String name = survey.name(item.path());
        String directory = Item.parent(item.path());
        if (item.kind().isFolder()) {
            return Optional.empty();
        }
        if (MaildirName.hasFlags(name)) {
            return Optional.of(Flags.copyOf(keywords(directory).flags(MaildirName.of(name))));
        }
        return MhSequences.number(name)
                .map(number ->
                        sequences
                                .computeIfAbsent(directory, it -> MhSequences.in(survey, it))
                                .map(it -> it.flags(number))
                                .orElse(Flags.of(Flag.SEEN)));
    }

    private static Optional<InternalDate> received(Place place, HeaderBlock header) {
        return ReceivedField.of(header).or(() -> place.entry.modified().map(InternalDate::of));
    }
}
