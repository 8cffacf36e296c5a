package io.culver.transfer.mailfile;

import io.culver.file.PrivateFiles;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.commons.io.input.BoundedInputStream;

/**
 * Prepares the mbox file of an earlier export for more messages. An interruption or a power cut may
 * have left it short, or with zeros at its end: what follows the last whole message is removed.
 */
final class EarlierMbox {
    private static final String SEPARATOR = FromLine.START + FromLine.OF_CULVER;

    /** Longer than a From line, with the empty line before it. */
    private static final int LINE_MAX = 128;

    private final Path path;
    private final Consumer<String> digests;

    /** Where the last whole message ends, and what must follow it. */
    private long end;

    private String ending = "";

    private EarlierMbox(Path path, Consumer<String> digests) {
        this.path = path;
        this.digests = digests;
    }

    /**
     * @param digests gets the {@link ContentDigest} of each whole message
     * @throws FileAlreadyExistsException if another program has written to the file
     */
    static void repair(Path path, Consumer<String> digests) throws IOException {
        var mbox = new EarlierMbox(path, digests);
        mbox.scan(mbox.sizeWithoutZeros());
        byte[] ending = mbox.ending.getBytes(StandardCharsets.US_ASCII);
        boolean isIntact =
                Files.size(path) == mbox.end + ending.length
                        && mbox.read(mbox.end, ending.length).equals(mbox.ending);
        if (!isIntact) {
            try (FileChannel file = PrivateFiles.open(path)) {
                file.truncate(mbox.end).position(mbox.end);
                for (var rest = ByteBuffer.wrap(ending); rest.hasRemaining(); ) {
                    file.write(rest);
                }
            }
        }
    }

    private long sizeWithoutZeros() throws IOException {
        for (long size = Files.size(path); size > 0; ) {
            int count = (int) Math.min(size, 1 << 16);
            String last = read(size - count, count);
            for (int i = count - 1; i >= 0; i--, size--) {
                if (last.charAt(i) != 0) {
                    return size;
                }
            }
        }
        return 0;
    }

    private void scan(long size) throws IOException {
        String first = read(0, (int) Math.min(size, LINE_MAX));
        if (isCutSeparator(first) && size < LINE_MAX) {
            return;
        }
        try (InputStream in =
                        BoundedInputStream.builder()
                                .setInputStream(Files.newInputStream(path))
                                .setMaxCount(size)
                                .get();
                var buffer = new MessageBuffer()) {
            var splitter = new MboxSplitter(in);
            for (var part = splitter.next(buffer); part != null; part = splitter.next(buffer)) {
                // What begins after zeros is the rest of a message.
                boolean isRest = part.from().isEmpty() && first.charAt(0) == 0;
                boolean isOwn =
                        part.from()
                                .filter(it -> it.sender().equals(FromLine.OF_CULVER))
                                .isPresent();
                boolean isCut =
                        splitter.offset() == size
                                && size - part.begin() < LINE_MAX
                                && isCutSeparator(read(part.begin(), (int) (size - part.begin())));
                if (isOwn) {
                    take(buffer, splitter.offset());
                } else if (!isRest && !isCut) {
                    throw new FileAlreadyExistsException(path.toString());
                }
            }
        }
    }

    private void take(MessageBuffer buffer, long partEnd) throws IOException {
        boolean isTooLarge = buffer.fault().isPresent();
        Optional<CulverFields.Exported> exported =
                isTooLarge ? Optional.empty() : CulverFields.remove(buffer);
        if (exported.filter(CulverFields.Exported::isWhole).isPresent()) {
            byte[] message = exported.get().octets().shared();
            digests.accept(ContentDigest.of(exported.get().octets()));
            long after = buffer.size() - exported.get().end();
            boolean isConverted = after == 0 && !text(buffer.beginning(LINE_MAX)).contains("\r");
            if (!isConverted
                    && after < LINE_MAX
                    && isCutSeparator(
                            text(buffer.exact(exported.get().end(), buffer.size()).shared()))) {
                end = partEnd - after;
                ending = MboxSink.ending(message);
                return;
            }
        } else if (exported.isPresent() || CulverFields.isBeginning(buffer)) {
            return;
        }
        // Another program has changed the message, or added to it: nothing of that is removed.
        end = partEnd;
        String last = read(partEnd - 3, 3);
        ending =
                last.endsWith("\n\n") || last.equals("\n\r\n")
                        ? ""
                        : last.endsWith("\n") ? "\r\n" : "\r\n\r\n";
    }

    private static String text(byte[] octets) {
        return new String(octets, StandardCharsets.ISO_8859_1);
    }

    /** Whether this is at most empty lines and a part of a From line of Culver. */
    private static boolean isCutSeparator(String text) {
        String line = text.stripLeading();
        return SEPARATOR.startsWith(line) || (line.startsWith(SEPARATOR) && line.indexOf('\n') < 0);
    }

    private String read(long offset, int count) throws IOException {
        var octets = ByteBuffer.allocate(count);
        try (FileChannel file = FileChannel.open(path)) {
            while (octets.hasRemaining()) {
                if (file.read(octets, offset + octets.position()) < 0) {
                    throw new EOFException(path.toString());
                }
            }
        }
        return new String(octets.array(), StandardCharsets.ISO_8859_1);
    }
}
