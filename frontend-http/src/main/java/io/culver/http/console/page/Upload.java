package io.culver.http.console.page;

import io.culver.http.console.frame.Failure;
import io.culver.http.console.frame.Form;
import io.culver.http.console.frame.Visit;
import io.culver.http.web.Request;
import io.culver.operations.api.StoredFile;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads a form whose only field is a file. RFC 7578 §4 */
final class Upload {
    /** The body is in memory. Files of accounts may be no larger, either. */
    static final int MAX_OCTETS = 32 << 20;

    private static final Pattern TYPE =
            Pattern.compile("(?i)multipart/form-data; *boundary=\"?([^\";]{1,70})\"?");

    private Upload() {}

    static StoredFile store(Visit visit) {
        try {
            return visit.client().upload("accounts", content(visit.request()));
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
    }

    static InputStream content(Request request) {
        Matcher type = TYPE.matcher(request.header("content-type").orElse(""));
        if (!type.matches()) {
            throw Form.missing("file");
        }
        byte[] octets = request.octets(MAX_OCTETS);
        String body = new String(octets, StandardCharsets.ISO_8859_1);
        int headerEnd = body.indexOf("\r\n\r\n");
        int begin = headerEnd + "\r\n\r\n".length();
        int end = body.indexOf("\r\n--" + type.group(1), begin);
        if (headerEnd < 0 || end <= begin) {
            throw Failure.in("file", "import.empty").refusal();
        }
        return new ByteArrayInputStream(octets, begin, end - begin);
    }
}
