package io.culver.search.index;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.random.RandomGenerator;
import org.apache.lucene.index.CorruptIndexException;
import org.apache.lucene.store.Directory;
import org.apache.lucene.store.FSDirectory;
import org.apache.lucene.store.FilterDirectory;
import org.apache.lucene.store.IOContext;
import org.apache.lucene.store.IndexInput;
import org.apache.lucene.store.IndexOutput;
import org.apache.lucene.store.OutputStreamIndexOutput;
import org.apache.lucene.util.IOUtils;

/**
 * Encrypts each file that is written. Names, lengths and checksums are those of the plain files.
 * Reads plain files, too, so an index can be used before and during its conversion. ADR 0136
 */
final class EncryptedDirectory extends FilterDirectory {
    /**
     * The file that is about to replace a plain one. Lucene makes no such name, but takes it for a
     * temporary file of its own. So its next writer deletes the one that a crash has left.
     */
    private static final String CONVERTED = "_converted.tmp";

    /** A call of the cipher costs as much as another KiB, and most reading is in sequence. */
    private static final int BUFFER = 4096;

    private final Path path;
    private final IndexKey key;
    private final RandomGenerator random;

    /**
     * Making a cipher takes longer than decrypting ten buffers. There are at most as many as
     * threads have ever used this index at the same time. The last one that was used is taken
     * first, as it can probably continue without a new counter.
     */
    private final Deque<CounterCipher> idle = new ConcurrentLinkedDeque<>();

    EncryptedDirectory(FSDirectory disk, IndexKey key, RandomGenerator random) {
        super(disk);
        this.path = disk.getDirectory();
        this.key = key;
        this.random = random;
    }

    private CounterCipher cipherAt(FileHeader file, long position) throws IOException {
        CounterCipher found = idle.poll();
        CounterCipher cipher = found == null ? new CounterCipher(key) : found;
        cipher.seek(file, position);
        return cipher;
    }

    @Override
    public long fileLength(String name) throws IOException {
        long stored = in.fileLength(name);
        return isEncrypted(name) ? stored - FileHeader.OCTETS : stored;
    }

    private boolean isEncrypted(String name) throws IOException {
        return FileHeader.read(path.resolve(name)).isPresent();
    }

    @Override
    public IndexOutput createOutput(String name, IOContext context) throws IOException {
        return encrypting(in.createOutput(name, context));
    }

    @Override
    public IndexOutput createTempOutput(String prefix, String suffix, IOContext context)
            throws IOException {
        return encrypting(in.createTempOutput(prefix, suffix, context));
    }

    private IndexOutput encrypting(IndexOutput file) throws IOException {
        FileHeader header = FileHeader.of(key, random);
        file.writeBytes(header.toArray(), FileHeader.OCTETS); // only into its buffer
        return new OutputStreamIndexOutput(
                file.toString(), file.getName(), new Output(file, header), BUFFER);
    }

    @Override
    public IndexInput openInput(String name, IOContext context) throws IOException {
        IndexInput file = in.openInput(name, context);
        try {
            byte[] beginning = new byte[(int) Math.min(file.length(), FileHeader.OCTETS)];
            file.readBytes(beginning, 0, beginning.length);
            Optional<FileHeader> header = FileHeader.parse(beginning);
            if (header.isEmpty()) {
                file.seek(0);
                return file;
            }
            if (header.get().keyId() != key.id()) {
                throw new CorruptIndexException("the file has another key than its index", file);
            }
            return new DecryptingInput(
                    file, FileHeader.OCTETS, 0, BUFFER, decrypting(header.get()));
        } catch (IOException | RuntimeException | Error e) {
            IOUtils.closeWhileHandlingException(file);
            throw e;
        }
    }

    private DecryptingInput.Decryption decrypting(FileHeader header) {
        return (position, from, into, offset, count) -> {
            CounterCipher cipher = cipherAt(header, position);
            cipher.decrypt(from, into, offset, count);
            idle.push(cipher);
        };
    }

    /**
     * Replaces each plain file by an encrypted one, atomically. No writer may be open. After a
     * crash the index is whole, and the next call continues.
     */
    void encryptPlainFiles() throws IOException {
        IOUtils.deleteFilesIgnoringExceptions(in, CONVERTED);
        try {
            for (String name : in.listAll()) {
                if (FileHeader.hasContent(path.resolve(name)) && !isEncrypted(name)) {
                    copyFrom(in, name, CONVERTED, IOContext.DEFAULT);
                    in.sync(List.of(CONVERTED));
                    in.rename(CONVERTED, name);
                }
            }
        } finally {
            IOUtils.deleteFilesIgnoringExceptions(in, CONVERTED);
        }
        in.syncMetaData();
    }

    /** The superclass would copy below this layer. */
    @Override
    public void copyFrom(Directory from, String source, String name, IOContext context)
            throws IOException {
        try (IndexInput plain = from.openInput(source, IOContext.READONCE);
                IndexOutput out = createOutput(name, context)) {
            out.copyBytes(plain, plain.length());
        }
    }

    private final class Output extends OutputStream {
        private final IndexOutput file;
        private final FileHeader header;

        Output(IndexOutput file, FileHeader header) {
            this.file = file;
            this.header = header;
        }

        @Override
        public void write(int octet) throws IOException {
            write(new byte[] {(byte) octet}, 0, 1);
        }

        @Override
        public void write(byte[] octets, int offset, int length) throws IOException {
            CounterCipher cipher = cipherAt(header, file.getFilePointer() - FileHeader.OCTETS);
            cipher.encrypt(octets, offset, length, file);
            idle.push(cipher);
        }

        @Override
        public void close() throws IOException {
            file.close();
        }
    }
}
