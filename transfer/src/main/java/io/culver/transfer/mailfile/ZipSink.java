package io.culver.transfer.mailfile;

import io.culver.model.Flags;
import io.culver.model.InternalDate;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.apache.commons.io.output.CloseShieldOutputStream;

/**
 * Exports to a zip stream with the files of a {@link MaildirSink} or an {@link MboxSink}, so that
 * no mail is on a disk meanwhile. Each folder can be opened once, and messages go to the open one.
 */
public final class ZipSink implements MailSink {
    private static final int PIECE = 1 << 16;

    private final boolean isMaildir;
    private final ZipOutputStream zip;
    private final OutputStream entry;
    private final ExportIndex index = ExportIndex.parse("");
    private final Map<String, Integer> copies = new HashMap<>();
    private KeywordLetters keywords = KeywordLetters.none();

    /** The open Maildir: empty, or ending with a slash. */
    private String maildir = "";

    /** After it, the archive may have half an entry. */
    private Optional<Throwable> failure = Optional.empty();

    private interface Step {
        void run() throws IOException;
    }

    /**
     * Begins an archive.
     *
     * @param out is not closed
     */
    public ZipSink(ExportFormat format, OutputStream out) {
        isMaildir = format == ExportFormat.MAILDIR;
        zip = new ZipOutputStream(CloseShieldOutputStream.wrap(out));
        zip.setLevel(Deflater.BEST_SPEED);
        entry = new BufferedOutputStream(zip, PIECE);
    }

    /** The export takes a failure for the loss of one mailbox, and continues. An archive cannot. */
    private void run(Step step) throws IOException {
        if (failure.isEmpty()) {
            try {
                step.run();
                entry.flush();
            } catch (IOException | RuntimeException | OutOfMemoryError e) {
                failure = Optional.of(e);
            }
        }
        requireWhole();
    }

    /** Repeats the first failure, such as a refusal of the store that takes the archive. */
    private void requireWhole() throws IOException {
        if (failure.orElse(null) instanceof RuntimeException refusal) {
            throw refusal;
        }
        if (failure.isPresent()) {
            throw new IOException("the archive could not be written", failure.get());
        }
    }

    @Override
    public void folder(FoundFolder folder) throws IOException {
        run(() -> {
            endMaildir();
            String place = place(folder.name());
            index.folders().put(place, folder);
            if (isMaildir) {
                beginMaildir(place);
            } else {
                zip.putNextEntry(new ZipEntry(place));
            }
        });
    }

    private String place(String name) {
        String preferred = isMaildir ? MaildirSink.place(name) : MboxSink.place(name);
        // Whoever unpacks the archive would take these for other directories.
        boolean leadsAway =
                !name.isEmpty()
                        && Stream.of(preferred.split("[/\\\\]", -1))
                                .anyMatch(it -> it.matches("\\.{0,2}"));
        if (!leadsAway && new ExportNames(index, _ -> false).isFree(preferred)) {
            return preferred;
        }
        return isMaildir
                ? "." + ExportNames.shortened(name)
                : ExportNames.shortened(name) + ".mbox";
    }

    /** Has the directories, too: an empty Maildir is a mailbox. */
    private void beginMaildir(String place) throws IOException {
        maildir = place.equals(".") ? "" : place + "/";
        if (!maildir.isEmpty()) {
            zip.putNextEntry(new ZipEntry(maildir));
        }
        for (String part : MaildirSink.PARTS) {
            zip.putNextEntry(new ZipEntry(maildir + part + "/"));
        }
    }

    private void endMaildir() throws IOException {
        add(maildir + MaildirKeywords.LETTERS, keywords.lettersText());
        add(maildir + MaildirKeywords.MORE, keywords.moreText());
        keywords = KeywordLetters.none();
        copies.clear();
    }

    private void add(String name, String text) throws IOException {
        if (!text.isEmpty()) {
            zip.putNextEntry(new ZipEntry(name));
            zip.write(text.getBytes(StandardCharsets.UTF_8));
        }
    }

    @Override
    public boolean claim(String digest, Flags flags) {
        return false;
    }

    @Override
    public void write(FoundMessage message) throws IOException {
        run(() -> {
            if (isMaildir) {
                addFile(message);
            } else {
                MboxSink.write(message, entry);
            }
        });
    }

    private void addFile(FoundMessage message) throws IOException {
        String digest = MaildirSink.shortened(ContentDigest.of(message.octets()));
        InternalDate date = message.date().orElseGet(() -> InternalDate.of(Instant.EPOCH));
        int copy = copies.merge(digest, 1, Integer::sum);
        String unique = MaildirName.unique(date, digest, copy, message.octets().size());
        String letters = MaildirSink.letters(unique, message.flags(), keywords);
        var file = new ZipEntry(maildir + "cur/" + unique + ":2," + letters);
        zip.putNextEntry(file.setLastModifiedTime(MaildirSink.time(date)));
        entry.write(message.octets().shared());
    }

    /** Ends the archive. Fails if any write has failed. */
    public void finish() throws IOException {
        run(() -> {
            endMaildir();
            add(ExportIndex.FILE, ExportIndex.text(index.folders()));
            zip.finish();
        });
    }

    @Override
    public void close() throws IOException {
        if (failure.isEmpty()) {
            zip.close();
        }
    }
}
