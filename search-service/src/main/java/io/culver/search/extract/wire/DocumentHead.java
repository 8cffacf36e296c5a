package io.culver.search.extract.wire;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;

/**
 * The description of a document, which precedes its content. The content follows in chunks; an
 * empty chunk ends it.
 *
 * @param name the file name; empty if there is none
 * @param type the media type that the message declares; empty if it is too long
 * @param isLong whether the text is wanted in parts, as one response has proved too short for it
 */
public record DocumentHead(String name, String type, boolean isLong) {
    /** The longest name or type that is sent. */
    private static final int TEXT_MAX = 255;

    /** The largest chunk, in octets. */
    public static final int CHUNK_MAX = 1 << 20;

    public DocumentHead {
        name = last(name);
        type = type.length() > TEXT_MAX ? "" : type;
    }

    /** Keeps the end of a name, which has the extension. */
    private static String last(String name) {
        return name.substring(Math.max(0, name.length() - TEXT_MAX));
    }

    public void writeTo(DataOutputStream out) throws IOException {
        out.writeUTF(name);
        out.writeUTF(type);
        out.writeBoolean(isLong);
    }

    public static DocumentHead readFrom(DataInputStream in) throws IOException {
        String name = in.readUTF();
        return new DocumentHead(name, in.readUTF(), in.readBoolean());
    }
}
