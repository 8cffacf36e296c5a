package io.culver.search.index;

import io.culver.model.Sha256;
import java.io.IOException;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.apache.lucene.index.BinaryDocValues;
import org.apache.lucene.index.DirectoryReader;
import org.apache.lucene.index.DocValues;
import org.apache.lucene.index.FieldInfos;
import org.apache.lucene.index.LeafReaderContext;
import org.apache.lucene.index.MultiTerms;
import org.apache.lucene.index.NumericDocValues;
import org.apache.lucene.index.PostingsEnum;
import org.apache.lucene.index.StoredFields;
import org.apache.lucene.index.Terms;
import org.apache.lucene.index.TermsEnum;
import org.apache.lucene.search.DocIdSetIterator;
import org.apache.lucene.util.Bits;
import org.apache.lucene.util.BytesRef;
import org.roaringbitmap.longlong.Roaring64NavigableMap;

/**
 * Compares an index with one that was just built from the same mail: all terms and stored texts.
 */
public final class IndexComparison {
    private final Side index;
    private final Side fresh;
    private final Roaring64NavigableMap both;
    private final Roaring64NavigableMap differing = new Roaring64NavigableMap();

    private IndexComparison(DirectoryReader index, DirectoryReader fresh, Review review)
            throws IOException {
        this.index = new Side(index);
        this.fresh = new Side(fresh);
        this.both = minus(this.index.emails, minus(this.index.emails, this.fresh.emails));
        Set<String> fields = new HashSet<>(FieldInfos.getIndexedFields(index));
        fields.addAll(FieldInfos.getIndexedFields(fresh));
        fields.remove(IndexFields.PIECE); // their names differ
        for (String field : fields) {
            compareTerms(field);
        }
        compareTexts();
        differing.andNot(OutdatedMail.in(index, review::mayChoose));
    }

    /** Compares two indexes of the same account. */
    public static IndexComparison of(AccountIndex index, AccountIndex fresh) throws IOException {
        return index.read(
                left -> fresh.read(right -> new IndexComparison(left, right, index.review())));
    }

    /** Messages that only the fresh index has. */
    public Roaring64NavigableMap missing() {
        return minus(fresh.emails, index.emails);
    }

    /** Messages that only the index has. */
    public Roaring64NavigableMap surplus() {
        return minus(index.emails, fresh.emails);
    }

    /** Messages whose terms or texts differ, except those that will be indexed again anyway. */
    public Roaring64NavigableMap differing() {
        return differing;
    }

    private static Roaring64NavigableMap minus(
            Roaring64NavigableMap from, Roaring64NavigableMap what) {
        var rest = new Roaring64NavigableMap();
        rest.or(from);
        rest.andNot(what);
        return rest;
    }

    /** Merges the two sorted term dictionaries, and compares the messages of each term. */
    private void compareTerms(String field) throws IOException {
        TermsEnum left = index.terms(field);
        TermsEnum right = fresh.terms(field);
        BytesRef l = left.next();
        BytesRef r = right.next();
        while (l != null || r != null) {
            int order = l == null ? 1 : r == null ? -1 : l.compareTo(r);
            var unlike = new Roaring64NavigableMap();
            if (order <= 0) {
                unlike.or(index.emailsOf(left));
            }
            if (order >= 0) {
                unlike.xor(fresh.emailsOf(right));
            }
            unlike.and(both);
            differing.or(unlike);
            l = order <= 0 ? left.next() : l;
            r = order >= 0 ? right.next() : r;
        }
    }

    private void compareTexts() throws IOException {
        Map<Long, BytesRef> leftLong = index.longHeaders();
        Map<Long, BytesRef> rightLong = fresh.longHeaders();
        StoredFields left = index.reader.storedFields();
        StoredFields right = fresh.reader.storedFields();
        for (var iterator = both.getLongIterator(); iterator.hasNext(); ) {
            long email = iterator.next();
            boolean isAlike =
                    Objects.equals(leftLong.get(email), rightLong.get(email))
                            && index.bodies(email, left).equals(fresh.bodies(email, right));
            if (!isAlike) {
                differing.addLong(email);
            }
        }
    }

    /** One of the two indexes. */
    private static final class Side {
        private final DirectoryReader reader;
        private final Roaring64NavigableMap emails = new Roaring64NavigableMap();
        private final Map<Long, List<Integer>> documents = new HashMap<>();

        /** The email id of each document; 0, which no email has, for deleted ones. */
        private final long[] emailOf;

        Side(DirectoryReader reader) throws IOException {
            this.reader = reader;
            this.emailOf = new long[reader.maxDoc()];
            for (LeafReaderContext leaf : reader.leaves()) {
                NumericDocValues ids = DocValues.getNumeric(leaf.reader(), IndexFields.EMAIL_ID);
                Bits live = leaf.reader().getLiveDocs();
                while (ids.nextDoc() != DocIdSetIterator.NO_MORE_DOCS) {
                    if (live == null || live.get(ids.docID())) {
                        int document = leaf.docBase + ids.docID();
                        emailOf[document] = ids.longValue();
                        emails.addLong(ids.longValue());
                        documents
                                .computeIfAbsent(ids.longValue(), _ -> new ArrayList<>())
                                .add(document);
                    }
                }
            }
        }

        /**
         * The digests of a message's body, or of its pieces, which merges have brought into any
         * order.
         */
        List<String> bodies(long email, StoredFields texts) throws IOException {
            List<String> digests = new ArrayList<>();
            for (int document : documents.getOrDefault(email, List.of())) {
                BytesRef body = texts.document(document).getBinaryValue(IndexFields.BODY);
                if (body != null) {
                    MessageDigest digest = Sha256.create();
                    digest.update(body.bytes, body.offset, body.length);
                    digests.add(HexFormat.of().formatHex(digest.digest()));
                }
            }
            return digests.stream().sorted().toList();
        }

        TermsEnum terms(String field) throws IOException {
            Terms terms = MultiTerms.getTerms(reader, field);
            return terms == null ? TermsEnum.EMPTY : terms.iterator();
        }

        Roaring64NavigableMap emailsOf(TermsEnum term) throws IOException {
            var found = new Roaring64NavigableMap();
            PostingsEnum postings = term.postings(null, PostingsEnum.NONE);
            for (int document = postings.nextDoc();
                    document != DocIdSetIterator.NO_MORE_DOCS;
                    document = postings.nextDoc()) {
                if (emailOf[document] != 0) {
                    found.addLong(emailOf[document]);
                }
            }
            return found;
        }

        Map<Long, BytesRef> longHeaders() throws IOException {
            Map<Long, BytesRef> all = new HashMap<>();
            for (LeafReaderContext leaf : reader.leaves()) {
                BinaryDocValues values =
                        DocValues.getBinary(leaf.reader(), IndexFields.LONG_HEADER);
                while (values.nextDoc() != DocIdSetIterator.NO_MORE_DOCS) {
                    all.put(
                            emailOf[leaf.docBase + values.docID()],
                            BytesRef.deepCopyOf(values.binaryValue()));
                }
            }
            return all;
        }
    }
}
