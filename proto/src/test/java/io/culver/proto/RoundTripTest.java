package io.culver.proto;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import io.culver.model.AccountId;
import io.culver.model.AccountUse;
import io.culver.model.AppendResult;
import io.culver.model.CopyResult;
import io.culver.model.ExpungeResult;
import io.culver.model.IndexCopy;
import io.culver.model.IndexFile;
import io.culver.model.MailboxDelta;
import io.culver.model.MessageRow;
import io.culver.model.MessageRows;
import io.culver.model.ModSeq;
import io.culver.model.Octets;
import io.culver.model.Relevancy;
import io.culver.model.SearchCriteria;
import io.culver.model.SearchResult;
import io.culver.model.SearchedMailbox;
import io.culver.model.SortOrder;
import io.culver.model.StoreResult;
import io.culver.model.ThreadAlgorithm;
import io.culver.model.ThreadMember;
import io.culver.model.Uid;
import io.culver.proto.mailbox.v1.ListResponse;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;

/** Every codec decodes what it encoded to an equal value, for many random values. */
class RoundTripTest {
    private static final int TRIES = 200;

    private RandomModel model;

    @BeforeEach
    void makeAModel(RepetitionInfo seed) {
        model = new RandomModel(new SplittableRandom(seed.getCurrentRepetition()));
    }

    @RepeatedTest(value = TRIES, name = "seed {currentRepetition}")
    void idsSurvive() {
        var account = model.accountId();
        var op = model.opId();
        var blob = model.blobId();
        assertEquals(account, IdCodec.accountId(IdCodec.encode(account)));
        assertEquals(op, IdCodec.opId(IdCodec.encode(op)));
        assertEquals(blob, IdCodec.blobId(IdCodec.encode(blob)));
    }

    @RepeatedTest(value = TRIES, name = "seed {currentRepetition}")
    void usesOfAccountsSurvive() {
        AccountId account = model.accountId();
        AccountUse own = AccountUse.own(account);
        AccountUse guest = AccountUse.by(model.accountId(), account);
        assertEquals(own, IdCodec.accountUse(IdCodec.encode(own)));
        assertEquals(guest, IdCodec.accountUse(IdCodec.encode(guest)));
        assertEquals(IdCodec.encode(account), IdCodec.encode(own));
    }

    @RepeatedTest(value = TRIES, name = "seed {currentRepetition}")
    void accessControlListsSurvive() {
        var acl = model.acl();
        assertEquals(
                acl, AclCodec.decode(AclCodec.encode(acl).stream().map(it -> reread(it)).toList()));
    }

    @RepeatedTest(value = TRIES, name = "seed {currentRepetition}")
    void numbersSurvive() {
        var uid = model.uid();
        var validity = model.uidValidity();
        assertEquals(uid, NumberCodec.uid(NumberCodec.encode(uid)));
        assertEquals(validity, NumberCodec.uidValidity(NumberCodec.encode(validity)));
    }

    @RepeatedTest(value = TRIES, name = "seed {currentRepetition}")
    void uidSetsSurvive() {
        var uids = model.uidSet();
        assertEquals(uids, UidSetCodec.decode(reread(UidSetCodec.encode(uids))));
    }

    @RepeatedTest(value = TRIES, name = "seed {currentRepetition}")
    void flagsAndTheirChangesSurvive() {
        var flags = model.flags();
        var change = model.flagChange();
        assertEquals(flags, FlagCodec.decode(reread(FlagCodec.encode(flags))));
        assertEquals(change, FlagCodec.decode(reread(FlagCodec.encode(change))));
    }

    @RepeatedTest(value = TRIES, name = "seed {currentRepetition}")
    void internalDatesSurvive() {
        var date = model.internalDate();
        assertEquals(date, InternalDateCodec.decode(reread(InternalDateCodec.encode(date))));
    }

    @RepeatedTest(value = TRIES, name = "seed {currentRepetition}")
    void mailboxesSurvive() {
        var status = model.status();
        var snapshot = model.snapshot();
        ListResponse.Listed listed = MailboxCodec.encode(model.listed());
        assertEquals(status, MailboxCodec.decode(reread(MailboxCodec.encode(status))));
        assertEquals(snapshot, MailboxCodec.decode(reread(MailboxCodec.encode(snapshot))));
        assertEquals(listed, MailboxCodec.encode(MailboxCodec.decode(reread(listed))));
    }

    @RepeatedTest(value = TRIES, name = "seed {currentRepetition}")
    void deltasSurvive() {
        MailboxDelta delta = model.delta();
        assertEquals(delta, DeltaCodec.decode(reread(DeltaCodec.encode(delta))));
    }

    @RepeatedTest(value = TRIES, name = "seed {currentRepetition}")
    void rowsSurvive() {
        List<MessageRow> rows = model.list(40, model::row);
        assertEquals(rows, RowCodec.decode(reread(RowCodec.encode(rows))));
    }

    @RepeatedTest(value = TRIES, name = "seed {currentRepetition}")
    void columnsSurvive() {
        Map<Uid, MessageRow> byUid = new TreeMap<>();
        model.list(40, model::row).forEach(it -> byUid.put(it.uid(), it));
        List<MessageRow> rows = List.copyOf(byUid.values());
        var columns = ColumnCodec.encode(MessageRows.copyOf(rows));
        assertEquals(rows, ColumnCodec.decode(reread(columns)));
    }

    @RepeatedTest(value = TRIES, name = "seed {currentRepetition}")
    void metaSurvives() {
        var meta = model.meta();
        assertEquals(meta, MetaCodec.decode(reread(MetaCodec.encode(meta))));
    }

    @RepeatedTest(value = TRIES, name = "seed {currentRepetition}")
    void storedMetaSurvives() {
        var meta = model.meta();
        assertEquals(meta, MetaCodec.decode(MetaCodec.encode(meta).toByteString()));
        assertEquals(meta.sha256(), MetaCodec.sha256(MetaCodec.encode(meta).toByteString()));
    }

    @RepeatedTest(value = TRIES, name = "seed {currentRepetition}")
    void criteriaSurvive() {
        SearchCriteria criteria = model.criteria(5);
        assertEquals(criteria, CriteriaCodec.decode(reread(CriteriaCodec.encode(criteria))));
    }

    /** RFC 5255 §4.2 */
    @RepeatedTest(1)
    void comparisonsByCasemapSurvive() {
        var criteria =
                new SearchCriteria.And(
                        List.of(
                                new SearchCriteria.Casemap(new SearchCriteria.Header("a", "b")),
                                new SearchCriteria.Not(
                                        new SearchCriteria.Casemap(new SearchCriteria.Body("c"))),
                                new SearchCriteria.Fuzzy(new SearchCriteria.Text("d"))));
        assertEquals(criteria, CriteriaCodec.decode(reread(CriteriaCodec.encode(criteria))));
    }

    @RepeatedTest(value = TRIES, name = "seed {currentRepetition}")
    void ordersAndThreadsSurvive() {
        SortOrder order = model.sortOrder();
        List<ThreadMember> members = model.list(20, model::threadMember);
        assertEquals(order, SortCodec.decode(SortCodec.encode(order)));
        assertEquals(members, ThreadCodec.decode(reread(ThreadCodec.encode(members))));
        for (ThreadAlgorithm algorithm : ThreadAlgorithm.values()) {
            assertEquals(
                    algorithm,
                    ThreadCodec.decode(
                            ThreadCodec.encode(algorithm), algorithm == ThreadAlgorithm.REFS));
        }
    }

    @RepeatedTest(value = TRIES, name = "seed {currentRepetition}")
    void resultsOfChangesSurvive() {
        var append =
                new AppendResult(
                        model.mailboxId(), model.uidValidity(), model.uidSet(), model.modSeq());
        var store = new StoreResult(model.modSeq(), model.uidSet(), model.uidSet());
        var expunge = new ExpungeResult(model.modSeq(), model.uidSet());
        var copy =
                new CopyResult(model.modSeq(), model.uidValidity(), model.uidSet(), model.uidSet());
        assertEquals(append, ResultCodec.decode(reread(ResultCodec.encode(append))));
        assertEquals(store, ResultCodec.decode(reread(ResultCodec.encode(store))));
        assertEquals(expunge, ResultCodec.decode(reread(ResultCodec.encode(expunge))));
        assertEquals(copy, ResultCodec.decode(reread(ResultCodec.encodeCopy(copy))));
        assertEquals(copy, ResultCodec.decode(reread(ResultCodec.encodeMove(copy))));
    }

    @RepeatedTest(value = TRIES, name = "seed {currentRepetition}")
    void resultsOfSearchesSurvive() {
        var result = new SearchResult(model.uidSet(), model.modSeq(), Relevancy.ALIKE);
        var mailbox =
                new SearchedMailbox(
                        model.mailboxId(),
                        model.mailboxName(),
                        model.uidValidity(),
                        result,
                        model.modSeq());
        assertEquals(mailbox, SearchCodec.decode(reread(SearchCodec.encode(mailbox))));
    }

    @RepeatedTest(value = TRIES, name = "seed {currentRepetition}")
    void copiesOfIndexesSurvive() {
        List<IndexFile> files =
                model.list(
                        5,
                        () ->
                                new IndexFile(
                                        "_0.cfs",
                                        model.size(),
                                        Octets.wrap(new byte[] {1, 2}),
                                        model.blobId()));
        var copy = new IndexCopy("lucene", model.modSeq(), files, ModSeq.ZERO);
        assertEquals(copy, IndexCopyCodec.decode(reread(IndexCopyCodec.encode(copy))));
    }

    /** The message after encoding and decoding. */
    @SuppressWarnings("unchecked")
    private static <M extends Message> M reread(M message) {
        try {
            return (M) message.getParserForType().parseFrom(message.toByteString());
        } catch (InvalidProtocolBufferException e) {
            throw new AssertionError(e);
        }
    }
}
