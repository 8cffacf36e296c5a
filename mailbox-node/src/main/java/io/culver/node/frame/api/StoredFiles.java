package io.culver.node.frame.api;

import io.culver.model.AccountId;
import io.culver.model.DomainName;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Set;

/** Files that operations read or write. Every node reaches them, for two days. */
public interface StoredFiles {
    /**
     * A file that can be read.
     *
     * @param name the last part of the path that it had, or should get
     */
    record Entry(String name, long size) {}

    /** A file that is being written. Closing it before {@link #finish} deletes it. */
    abstract class Writer extends OutputStream {
        /** Makes the file durable and readable. */
        public abstract StoredFile finish();

        @Override
        public abstract void write(byte[] octets, int offset, int length);

        @Override
        public void write(int octet) {
            write(new byte[] {(byte) octet}, 0, 1);
        }

        @Override
        public abstract void close();
    }

    /** Fails with {@code LIMIT} or {@code TOO_BIG}, also later, if the caller has too much. */
    default Writer create(Caller owner, String name) {
        return create(owner, name, owner.domains());
    }

    /**
     * The same for a file that others than its owner may use.
     *
     * @param domains an administrator needs all of them; if there is none, the right system
     */
    Writer create(Caller owner, String name, Set<DomainName> domains);

    /** The same for a file that only its owner may use, and only while they have this right. */
    Writer createPrivate(Caller owner, String name, Right right);

    /** The right without which nobody may download the file. */
    Right rightToRead(StoredFile file);

    /** Fails with {@code PERMISSION_DENIED} if the file exists, and is not for this caller. */
    void requireAccess(Caller caller, StoredFile file);

    /** Fails with {@code INVALID} if there is no such file. */
    Entry describe(StoredFile file);

    /** Fails as {@link #describe}. */
    InputStream open(StoredFile file);

    /** Puts a finished file under the key of the account whose data it has. */
    void assign(StoredFile file, AccountId account);

    /** Succeeds if there is no such file, and if its record cannot be read. */
    void delete(StoredFile file);
}
