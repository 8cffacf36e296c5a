package io.culver.transfer.mailfile;

import io.culver.file.DurableFiles;
import io.culver.file.Presence;
import io.culver.file.PrivateFiles;
import io.culver.model.Flags;
import io.culver.model.InternalDate;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Exports to mbox files, one for each mailbox. They have the mboxrd quoting, and flags in header
 * fields that other programs read. {@link MboxFile} restores the same octets. RFC 4155
 */
public final class MboxSink implements MailSink {
    private static final DateTimeFormatter ASCTIME =
            DateTimeFormatter.ofPattern("EEE MMM ppd HH:mm:ss yyyy", Locale.ROOT);

    private static final int PIECE = 1 << 16;

    private final ExportPaths places;

    /** How many messages of earlier exports have not been claimed yet, by their digests. */
    private final Map<String, Integer> unclaimed = new HashMap<>();

    private FoundFolder current = FoundFolder.of("");

    /** Null before the first folder. */
    private @Nullable FileChannel file;

    public MboxSink(Path root) throws IOException {
        this.places = new ExportPaths(root, List.of());
    }

    @Override
    public void folder(FoundFolder folder) throws IOException {
        close();
        unclaimed.clear();
        Path path = places.of(folder, place(folder.name()), "", ".mbox");
        if (Presence.exists(path)) {
            EarlierMbox.repair(path, digest -> unclaimed.merge(digest, 1, Integer::sum));
        }
        FileChannel opened = PrivateFiles.open(path);
        file = opened;
        opened.position(opened.size());
        DurableFiles.syncName(path);
        current = folder;
    }

    static String place(String name) {
        return (name.isEmpty() ? "INBOX" : name) + ".mbox";
    }

    /** Does not update flags, which are in the middle of the file. */
    @Override
    public boolean claim(String digest, Flags flags) {
        int left = unclaimed.getOrDefault(digest, 0);
        if (left > 0) {
            unclaimed.put(digest, left - 1);
        }
        return left > 0;
    }

    @Override
    public void write(FoundMessage message) throws IOException {
        if (file == null || !message.folder().equals(current.name())) {
            folder(FoundFolder.of(message.folder()));
        }
        FileChannel out = file;
        if (out == null) {
            throw new IllegalStateException("no folder");
        }
        long before = out.position();
        try {
            int size = Math.min(message.octets().size(), PIECE) + 512;
            var buffered = new BufferedOutputStream(Channels.newOutputStream(out), size);
            write(message, buffered);
            buffered.flush();
        } catch (IOException e) {
            out.truncate(before);
            throw e;
        }
    }

    static void write(FoundMessage message, OutputStream out) throws IOException {
        InternalDate date = message.date().orElseGet(() -> InternalDate.of(Instant.EPOCH));
        String from =
                FromLine.START
                        + FromLine.OF_CULVER
                        + " "
                        + ASCTIME.format(date.instant().atOffset(ZoneOffset.UTC))
                        + "\r\n"
                        + CulverFields.of(message, date);
        out.write(from.getBytes(StandardCharsets.US_ASCII));
        byte[] octets = message.octets().shared();
        int begin = 0;
        while (begin < octets.length) {
            int end = begin;
            while (end < octets.length && octets[end] != '\n') {
                end++;
            }
            end = Math.min(end + 1, octets.length);
            if (isFromLine(octets, begin, end)) {
                out.write('>');
            }
            out.write(octets, begin, end - begin);
            begin = end;
        }
        out.write(ending(octets).getBytes(StandardCharsets.US_ASCII));
    }

    /** What follows a message: an empty line. */
    static String ending(byte[] message) {
        return message.length > 0 && message[message.length - 1] == '\n' ? "\r\n" : "\r\n\r\n";
    }

    private static boolean isFromLine(byte[] octets, int begin, int end) {
        int at = begin;
        while (at < end && octets[at] == '>') {
            at++;
        }
        return end - at >= 5
                && new String(octets, at, 5, StandardCharsets.ISO_8859_1).equals("From ");
    }

    @Override
    public void sync() throws IOException {
        if (file != null) {
            file.force(true);
        }
    }

    @Override
    public void close() throws IOException {
        try (FileChannel _ = file) {
            sync();
        } finally {
            file = null;
        }
    }
}
