package io.culver.search.copy;

import io.culver.model.Octets;
import io.culver.model.Sha256;
import java.io.IOException;
import java.security.MessageDigest;
import java.util.regex.Pattern;
import org.apache.lucene.codecs.CodecUtil;
import org.apache.lucene.store.Directory;
import org.apache.lucene.store.IOContext;
import org.apache.lucene.store.IndexInput;

/** Names and identities of Lucene's index files. */
final class LuceneFiles {
    /** The prefix of the file that lists all others of a commit. */
    static final String SEGMENTS = "segments_";

    /**
     * The prefix of the same file while other files are still missing. Lucene ignores files with
     * this prefix.
     */
    static final String PENDING = "pending_";

    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9_]+(\\.[A-Za-z0-9_]+)?");

    private LuceneFiles() {}

    /** Whether an index file may have this name. Such a name cannot lead out of the directory. */
    static boolean isName(String name) {
        return NAME.matcher(name).matches() && !name.equals("write.lock");
    }

    /**
     * Computes a hash of the file's header, which has a random id, and of its footer, which has the
     * checksum of the content. The name is not enough: a rebuilt index uses the same names.
     */
    static Octets identity(Directory directory, String name) throws IOException {
        try (IndexInput file = directory.openInput(name, IOContext.READONCE)) {
            MessageDigest sha256 = Sha256.create();
            sha256.update(CodecUtil.readIndexHeader(file));
            sha256.update(CodecUtil.readFooter(file));
            return Octets.wrap(sha256.digest());
        }
    }
}
