package io.culver.search.index;

import io.culver.model.AccountId;
import io.culver.model.EntryHash;
import io.culver.model.EntryId;
import io.culver.model.ModSeq;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The user data of a Lucene commit: the index's account and format, and how much of the account's
 * log it contains.
 *
 * @param indexedSeq the last change that the index contains, with all before it
 * @param newest the newest log entry whose messages the index may contain; absent if unknown
 * @param purged the account's last loss of mail whose text the files no longer have
 * @param isReviewed whether no message that 0.6 has indexed is outdated
 * @param isWhole the same for the messages of 0.7, too; a commit of 0.7 removes this
 */
public record CommitStamp(
        AccountId account,
        String format,
        ModSeq indexedSeq,
        Optional<EntryId> newest,
        ModSeq purged,
        boolean isReviewed,
        boolean isWhole) {
    private static final String REVIEWED = "reviewed";
    private static final String WHOLE = "whole";
    private static final String FORMAT = "format";
    private static final String ACCOUNT = "account";
    private static final String INDEXED_SEQ = "indexed_seq";
    private static final String NEWEST_SEQ = "newest_seq";
    private static final String NEWEST_HASH = "newest_hash";
    private static final String PURGED_SEQ = "purged_seq";

    /** The stamp of an empty index. */
    static CommitStamp empty(AccountId account) {
        return new CommitStamp(
                account,
                IndexFields.FORMAT,
                ModSeq.ZERO,
                Optional.empty(),
                ModSeq.ZERO,
                false,
                false);
    }

    boolean isEmpty() {
        return indexedSeq.equals(ModSeq.ZERO);
    }

    CommitStamp at(
            boolean hasPieces,
            ModSeq seq,
            Optional<EntryId> newestEntry,
            ModSeq lost,
            boolean isReviewOver) {
        boolean isRaised = hasPieces || format.equals(IndexFields.FORMAT_WITH_PIECES);
        return new CommitStamp(
                account,
                isRaised ? IndexFields.FORMAT_WITH_PIECES : IndexFields.FORMAT,
                seq,
                newestEntry,
                lost,
                isReviewed || isReviewOver,
                isReviewOver);
    }

    Iterable<Map.Entry<String, String>> toUserData() {
        Map<String, String> userData = new HashMap<>();
        userData.put(FORMAT, format);
        userData.put(REVIEWED, Boolean.toString(isReviewed));
        userData.put(WHOLE, Boolean.toString(isWhole));
        userData.put(ACCOUNT, account.toString());
        userData.put(INDEXED_SEQ, Long.toString(indexedSeq.value()));
        userData.put(PURGED_SEQ, Long.toString(purged.value()));
        newest.ifPresent(it -> {
            userData.put(NEWEST_SEQ, Long.toString(it.seq().value()));
            userData.put(NEWEST_HASH, it.hash().toString());
        });
        return userData.entrySet();
    }

    /** Reads the stamp. Absent if it is malformed or belongs to another account or format. */
    static Optional<CommitStamp> read(Map<String, String> userData, AccountId account) {
        if (!IndexFields.isReadable(format(userData))
                || !account.toString().equals(userData.get(ACCOUNT))) {
            return Optional.empty();
        }
        try {
            return Optional.of(
                    new CommitStamp(
                            account,
                            format(userData),
                            seq(userData, INDEXED_SEQ),
                            newest(userData),
                            purged(userData),
                            Boolean.parseBoolean(userData.get(REVIEWED)),
                            isWhole(userData)));
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    static String format(Map<String, String> userData) {
        return userData.getOrDefault(FORMAT, "");
    }

    static boolean isWhole(Map<String, String> userData) {
        return Boolean.parseBoolean(userData.get(WHOLE));
    }

    /** Zero after a commit of version 0.4 or earlier. */
    static ModSeq purged(Map<String, String> userData) {
        return userData.containsKey(PURGED_SEQ) ? seq(userData, PURGED_SEQ) : ModSeq.ZERO;
    }

    private static Optional<EntryId> newest(Map<String, String> userData) {
        return Optional.ofNullable(userData.get(NEWEST_HASH))
                .map(it -> new EntryId(seq(userData, NEWEST_SEQ), EntryHash.parse(it)));
    }

    private static ModSeq seq(Map<String, String> userData, String key) {
        return new ModSeq(Long.parseLong(userData.getOrDefault(key, "")));
    }
}
