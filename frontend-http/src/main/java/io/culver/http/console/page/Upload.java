package io.culver.http.console.page;

import io.culver.http.console.frame.Failure;
import io.culver.http.console.frame.Form;
import io.culver.http.console.frame.Visit;
import io.culver.http.web.Request;
import io.culver.node.frame.api.StoredFile;
import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PushbackInputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads a form whose only field is a file. RFC 7578 §4 */
final class Upload {
    /** Of the part's header, which has the name of the file. */
    static final int HEADER_OCTETS = 16 * 1024;

    private static final Pattern TYPE =
            Pattern.compile("(?i)multipart/form-data; *boundary=\"?([^\";]{1,70})\"?");

    private Upload() {}

    static StoredFile store(Visit visit, String name) {
        try {
            return visit.client().upload(name, content(visit.request()));
        } catch (IOException _) {
            throw Failure.in("file", "import.empty").refusal();
        }
    }

    /** Stores at most one octet more than this, so that the operation refuses a larger file. */
    static StoredFile storeSmall(Visit visit, String name, int most) {
        try {
            InputStream file = content(visit.request());
            StoredFile stored =
                    visit.client()
                            .upload(name, new ByteArrayInputStream(file.readNBytes(most + 1)));
            visit.request()
                    .body()
                    .transferTo(OutputStream.nullOutputStream()); // browsers read no response
            // before they have sent all
            return stored;
        } catch (IOException _) {
            throw Failure.in("file", "import.empty").refusal();
        }
    }

    /** The file, as it arrives. Reading fails if it is cut off. */
    static InputStream content(Request request) throws IOException {
        Matcher type = TYPE.matcher(request.header("content-type").orElse(""));
        if (!type.matches()) {
            throw Form.missing("file");
        }
        var body = new BufferedInputStream(request.body());
        InputStream header = new Until(body, "\r\n\r\n");
        if (header.readNBytes(HEADER_OCTETS).length == HEADER_OCTETS) {
            throw new IOException("the header of the file is too long");
        }
        var file = new PushbackInputStream(new Until(body, "\r\n--" + type.group(1)));
        int first = file.read();
        if (first < 0) {
            throw new EOFException("the file is empty");
        }
        file.unread(first);
        return file;
    }

    /** The octets before a delimiter, which is consumed. */
    private static final class Until extends InputStream {
        private final BufferedInputStream octets;
        private final byte[] delimiter;
        private boolean isOver;

        Until(BufferedInputStream octets, String delimiter) {
            this.octets = octets;
            this.delimiter = delimiter.getBytes(StandardCharsets.ISO_8859_1);
        }

        @Override
        public int read() throws IOException {
            int next = isOver ? -1 : octets.read();
            if (next < 0 && !isOver) {
                throw new EOFException("the form is cut off");
            }
            if (next == delimiter[0]) {
                octets.mark(delimiter.length);
                byte[] rest = octets.readNBytes(delimiter.length - 1);
                isOver = Arrays.equals(rest, 0, rest.length, delimiter, 1, delimiter.length);
                if (!isOver) {
                    octets.reset();
                }
            }
            return isOver ? -1 : next;
        }

        /** The inherited method would swallow a failure. */
        @Override
        public int read(byte[] into, int offset, int length) throws IOException {
            for (int count = 0; count < length; count++) {
                int next = read();
                if (next < 0) {
                    return count == 0 ? -1 : count;
                }
                into[offset + count] = (byte) next;
            }
            return length;
        }
    }
}
