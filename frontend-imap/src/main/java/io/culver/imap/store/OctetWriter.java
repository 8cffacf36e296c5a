package io.culver.imap.store;

import java.io.IOException;
import java.io.OutputStream;

/** Writes a message or a blob. */
@FunctionalInterface
public interface OctetWriter {
    void writeTo(OutputStream out) throws IOException;
}
