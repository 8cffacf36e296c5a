package io.culver.node.feature.hold.evidence;

import io.culver.node.feature.hold.Custodian;
import io.culver.node.frame.api.StoredFile;
import io.culver.proto.log.LogText;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Counts what a run has found so far. */
final class Tally {
    private final int accounts;
    private final List<Findings.Hit> hits = new ArrayList<>();
    private final List<Gap> gaps = new ArrayList<>();
    private long done;
    private long examined;
    private long found;
    private long deleted;
    private long unreadable;
    private long unsearched;
    private long swept;

    Tally(int accounts) {
        this.accounts = accounts;
    }

    void countAccount() {
        done++;
    }

    void countMessage() {
        examined++;
    }

    void add(Custodian custodian, Trace trace, String from, String subject) {
        boolean isDeleted = trace.state() == Trace.State.DELETED;
        found++;
        deleted += isDeleted ? 1 : 0;
        if (hits.size() < EvidenceLimits.SHOWN) {
            hits.add(
                    new Findings.Hit(
                            custodian.login(),
                            trace.email(),
                            trace.received(),
                            isDeleted,
                            LogText.of(from, EvidenceLimits.SHOWN_LENGTH),
                            LogText.of(subject, EvidenceLimits.SHOWN_LENGTH)));
        }
    }

    void add(Gap gap) {
        switch (gap.reason()) {
            case DAMAGED,
                    MISSING,
                    LOG_DAMAGED,
                    LOG_MISSING,
                    LOGINS_DAMAGED,
                    LATE,
                    FORKED,
                    READDRESSED ->
                    unreadable++;
            case DOCUMENTS, TOO_LONG -> unsearched++;
            case SWEPT -> swept++;
            case MOVED, NOT_STORED -> {}
        }
        if (gap.reason() != Gap.Reason.SWEPT && gaps.size() < EvidenceLimits.SHOWN) {
            gaps.add(gap);
        }
    }

    boolean lacksNothing() {
        return unreadable + unsearched == 0;
    }

    Findings progress() {
        return new Findings(
                done,
                accounts,
                examined,
                found,
                deleted,
                unreadable,
                unsearched,
                swept,
                false,
                List.of(),
                List.of(),
                Optional.empty(),
                Optional.empty());
    }

    Findings result(String sha256, StoredFile file) {
        return new Findings(
                done,
                accounts,
                examined,
                found,
                deleted,
                unreadable,
                unsearched,
                swept,
                lacksNothing(),
                List.copyOf(hits),
                List.copyOf(gaps),
                Optional.of(sha256),
                Optional.of(file));
    }
}
