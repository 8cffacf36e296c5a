package io.culver.transfer.mailfile;

import io.culver.model.Flags;
import java.io.Closeable;
import java.io.IOException;

/** The target of an export. Another export to it adds only new messages. */
public interface MailSink extends Closeable {
    /** Opens a folder for the messages that follow; creates it if needed. */
    void folder(FoundFolder folder) throws IOException;

    /**
     * Claims a message that an earlier export wrote to the open folder, and updates its flags if
     * the format allows that. Each message can be claimed once, so that duplicates are kept.
     *
     * @param digest its {@link ContentDigest}
     * @return false if there is no such message, or it is not whole, so that it must be written
     */
    boolean claim(String digest, Flags flags) throws IOException;

    /** Adds a message to the open folder. If writing fails, removes the incomplete message. */
    void write(FoundMessage message) throws IOException;

    /** Waits until the open folder is on the disk. Closing it, or opening another, does so, too. */
    default void sync() throws IOException {}
}
