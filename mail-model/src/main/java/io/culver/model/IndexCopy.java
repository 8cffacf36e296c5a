package io.culver.model;

import java.util.List;

/**
 * The stored copy of an account's search index.
 *
 * @param format version of the index format
 * @param indexedSeq the last change that the index contains
 * @param purged the account's last loss of mail whose text the files no longer have
 */
public record IndexCopy(String format, ModSeq indexedSeq, List<IndexFile> files, ModSeq purged) {
    public IndexCopy {
        files = List.copyOf(files);
    }

    /** The total size of the files, in octets. */
    public long octets() {
        return files.stream().mapToLong(file -> file.size().octets()).sum();
    }
}
