package io.culver.transfer.list;

import io.culver.transfer.InvalidInputException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;

/** Decodes a file that an editor or a spreadsheet has saved: in UTF-8 or UTF-16. */
public final class TextFile {
    private TextFile() {}

    /**
     * Returns the text of a file.
     *
     * @param file its name, for the user
     * @throws InvalidInputException if the file is in neither UTF-8 nor UTF-16
     */
    public static String decode(byte[] octets, Path file) throws IOException {
        try (var text = new TextReader(new ByteArrayInputStream(octets), file.toString())) {
            return text.readAllAsString();
        }
    }
}
