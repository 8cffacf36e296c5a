package io.culver.transfer.mailfile;

import io.culver.transfer.mailfile.tree.CompressedFile;
import io.culver.transfer.mailfile.tree.FileTree;
import java.io.Closeable;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PushbackInputStream;
import java.nio.charset.StandardCharsets;
import org.apache.commons.io.input.ReaderInputStream;

/**
 * A file without what compressors and editors put around mail: it is decompressed, has no byte
 * order mark, is not in UTF-16, and has no line ends of classic Mac OS.
 */
final class OpenFile implements Closeable {
    /** How many octets are read to recognize a file. */
    static final int BEGINNING = 1 << 13;

    private InputStream in;
    private byte[] beginning = new byte[0];
    private final boolean wasCompressed;

    private OpenFile(CompressedFile.Expanded file) {
        this.in = file.in();
        this.wasCompressed = file.wasCompressed();
    }

    static OpenFile of(FileTree.Content content) throws IOException {
        var file = new OpenFile(CompressedFile.expand(content.open()));
        try {
            file.decode();
            return file;
        } catch (IOException | RuntimeException e) {
            file.close();
            throw e;
        }
    }

    private void decode() throws IOException {
        peek(in);
        if (startsWith(0xEF, 0xBB, 0xBF)) {
            in.skipNBytes(3);
            peek(in);
        } else if (startsWith(0xFF, 0xFE) || startsWith(0xFE, 0xFF)) {
            peek(
                    ReaderInputStream.builder()
                            .setReader(new InputStreamReader(in, StandardCharsets.UTF_16))
                            .setCharset(StandardCharsets.UTF_8)
                            .get());
        }
        if (!has('\n') && has('\r')) {
            peek(new CrToLf(in));
        }
    }

    private void peek(InputStream source) throws IOException {
        beginning = source.readNBytes(BEGINNING);
        var again = new PushbackInputStream(source, Math.max(beginning.length, 1));
        again.unread(beginning);
        in = again;
    }

    private boolean startsWith(int... octets) {
        for (int i = 0; i < octets.length; i++) {
            if (i == beginning.length || beginning[i] != (byte) octets[i]) {
                return false;
            }
        }
        return true;
    }

    private boolean has(char wanted) {
        for (byte octet : beginning) {
            if (octet == wanted) {
                return true;
            }
        }
        return false;
    }

    /** The whole content, its beginning included. */
    InputStream in() {
        return in;
    }

    byte[] beginning() {
        return beginning;
    }

    boolean wasCompressed() {
        return wasCompressed;
    }

    @Override
    public void close() throws IOException {
        in.close();
    }

    private static final class CrToLf extends FilterInputStream {
        CrToLf(InputStream in) {
            super(in);
        }

        @Override
        public int read() throws IOException {
            int octet = in.read();
            return octet == '\r' ? '\n' : octet;
        }

        @Override
        public int read(byte[] buffer, int offset, int length) throws IOException {
            int read = in.read(buffer, offset, length);
            for (int i = offset; i < offset + read; i++) {
                buffer[i] = buffer[i] == '\r' ? (byte) '\n' : buffer[i];
            }
            return read;
        }
    }
}
