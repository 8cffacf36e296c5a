package io.culver.standalone.erasure;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.function.Consumer;
import org.apache.lucene.codecs.CodecUtil;
import org.apache.lucene.index.DirectoryReader;
import org.apache.lucene.index.FieldInfo;
import org.apache.lucene.index.IndexCommit;
import org.apache.lucene.index.IndexableField;
import org.apache.lucene.index.LeafReader;
import org.apache.lucene.index.LeafReaderContext;
import org.apache.lucene.index.StoredFields;
import org.apache.lucene.index.Terms;
import org.apache.lucene.index.TermsEnum;
import org.apache.lucene.store.Directory;
import org.apache.lucene.store.IOContext;
import org.apache.lucene.store.IndexInput;
import org.apache.lucene.util.BytesRef;

/** Reads the terms and stored texts of a Lucene index, also those of deleted documents. */
final class IndexContents {
    private IndexContents() {}

    /** Reads nothing if the directory has no index, or an encrypted one. */
    static void read(Directory files, Consumer<byte[]> sink) throws IOException {
        if (!DirectoryReader.indexExists(files) || isEncrypted(files)) {
            return;
        }
        for (IndexCommit commit : DirectoryReader.listCommits(files)) {
            try (DirectoryReader reader = DirectoryReader.open(commit)) {
                for (LeafReaderContext segment : reader.leaves()) {
                    sink.accept(terms(segment.reader()));
                    sink.accept(texts(segment.reader()));
                }
            }
        }
    }

    /**
     * Only if no file at all begins as Lucene's do, so that a half-plain index fails the reader.
     */
    private static boolean isEncrypted(Directory files) throws IOException {
        for (String name : files.listAll()) {
            try (IndexInput in = files.openInput(name, IOContext.READONCE)) {
                if (in.length() >= Integer.BYTES
                        && CodecUtil.readBEInt(in) == CodecUtil.CODEC_MAGIC) {
                    return false;
                }
            }
        }
        return true;
    }

    private static byte[] terms(LeafReader segment) throws IOException {
        var all = new ByteArrayOutputStream();
        for (FieldInfo field : segment.getFieldInfos()) {
            TermsEnum terms = Terms.getTerms(segment, field.name).iterator();
            for (BytesRef term = terms.next(); term != null; term = terms.next()) {
                addLine(term, all);
            }
        }
        return all.toByteArray();
    }

    private static byte[] texts(LeafReader segment) throws IOException {
        var all = new ByteArrayOutputStream();
        StoredFields stored = segment.storedFields();
        for (int document = 0; document < segment.maxDoc(); document++) {
            for (IndexableField field : stored.document(document)) {
                BytesRef octets = field.binaryValue();
                addLine(octets == null ? new BytesRef(field.stringValue()) : octets, all);
            }
        }
        return all.toByteArray();
    }

    private static void addLine(BytesRef line, ByteArrayOutputStream all) {
        all.write(line.bytes, line.offset, line.length);
        all.write('\n');
    }
}
