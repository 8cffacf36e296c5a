package io.culver.transfer.mailfile.tree;

import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.apache.commons.compress.compressors.CompressorException;
import org.apache.commons.compress.compressors.CompressorStreamFactory;

/** Decompresses single files, which it recognizes by their first octets. */
public final class CompressedFile {
    private static final Pattern ENDING = Pattern.compile("(?i)\\.(gz|bz2|xz|zst|lz4|z)$");

    private static final String OF_DOVECOT = "dovecot-lz4";

    private static final Set<String> KINDS =
            Set.of(
                    CompressorStreamFactory.GZIP,
                    CompressorStreamFactory.BZIP2,
                    CompressorStreamFactory.XZ,
                    CompressorStreamFactory.ZSTANDARD,
                    CompressorStreamFactory.LZ4_FRAMED,
                    CompressorStreamFactory.Z);

    /** The memory for a decoder, in KiB. An xz file can demand a dictionary of 4 GiB. */
    private static final int MEMORY_KIBIBYTES = 128 * 1024;

    private CompressedFile() {}

    /** A file's name without the ending that a compressor adds. */
    public static String withoutEnding(String name) {
        return ENDING.matcher(name).replaceFirst("");
    }

    /**
     * A file's content.
     *
     * @param wasCompressed if so, damage may be noticed only at the end of the stream
     */
    public record Expanded(InputStream in, boolean wasCompressed) {}

    /** Decompresses the stream if it is compressed. Closes it if that fails. */
    public static Expanded expand(InputStream in) throws IOException {
        try {
            var file = new PushbackInputStream(in, DovecotLz4.SIGNATURE.length);
            byte[] beginning = file.readNBytes(DovecotLz4.SIGNATURE.length);
            file.unread(beginning);
            Optional<String> kind = kind(beginning);
            if (kind.isEmpty()) {
                return new Expanded(file, false);
            }
            var packed = new Counted(file);
            InputStream decoder = decoder(kind.get(), new BufferedInputStream(packed, 1 << 15));
            return new Expanded(new Expansion(new Unpacked(decoder), packed::octets), true);
        } catch (IOException | RuntimeException e) {
            in.close();
            throw e;
        }
    }

    private static Optional<String> kind(byte[] beginning) {
        if (DovecotLz4.matches(beginning)) {
            return Optional.of(OF_DOVECOT);
        }
        try {
            String kind = CompressorStreamFactory.detect(new ByteArrayInputStream(beginning));
            return Optional.of(kind).filter(KINDS::contains);
        } catch (CompressorException notCompressed) {
            return Optional.empty();
        }
    }

    private static InputStream decoder(String kind, InputStream in) throws IOException {
        if (kind.equals(OF_DOVECOT)) {
            return new DovecotLz4(in);
        }
        try {
            return new CompressorStreamFactory(true, MEMORY_KIBIBYTES)
                    .createCompressorInputStream(kind, in);
        } catch (CompressorException e) {
            throw Unpacked.classified(Objects.requireNonNullElse(e.getCause(), e));
        }
    }
}
