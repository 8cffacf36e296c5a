package io.culver.transfer.mailfile.tree;

import io.culver.file.TemporaryFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;

/** What an import reads. */
public sealed interface Origin {
    /** Names it for the user. Only that of {@link OnDisk} may be opened. */
    Path path();

    boolean isDirectory();

    long size() throws IOException;

    InputStream open() throws IOException;

    SeekableByteChannel channel() throws IOException;

    /** Its files, if it is no archive. */
    FileTree files(NameCharset names) throws IOException;

    /** A file or a directory of the operator. */
    record OnDisk(Path path) implements Origin {
        @Override
        public boolean isDirectory() {
            return Files.isDirectory(path);
        }

        @Override
        public long size() throws IOException {
            return Files.size(path);
        }

        @Override
        public InputStream open() throws IOException {
            return Unchanged.open(path);
        }

        @Override
        public SeekableByteChannel channel() throws IOException {
            return Files.newByteChannel(path);
        }

        @Override
        public FileTree files(NameCharset names) throws IOException {
            return new DirectoryTree(path, names);
        }
    }

    /** A server's copy of an uploaded file. */
    record Upload(Path path, TemporaryFile content, Instant time) implements Origin {
        @Override
        public boolean isDirectory() {
            return false;
        }

        @Override
        public long size() {
            return content.size();
        }

        @Override
        public InputStream open() throws IOException {
            return content.from(0);
        }

        @Override
        public SeekableByteChannel channel() {
            return content.reader();
        }

        @Override
        public FileTree files(NameCharset names) {
            return new UploadTree(this);
        }
    }
}
