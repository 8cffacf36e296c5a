package io.culver.mailbox.codec;

import io.culver.mailbox.domain.Answer;
import io.culver.mailbox.domain.OpWindow.Remembered;
import io.culver.mailbox.domain.RequestDigest;
import io.culver.model.AppendResult;
import io.culver.model.Cause;
import io.culver.model.CopyResult;
import io.culver.model.ExpungeResult;
import io.culver.model.ModSeq;
import io.culver.model.StoreResult;
import io.culver.proto.IdCodec;
import io.culver.proto.NumberCodec;
import io.culver.proto.UidSetCodec;
import io.culver.proto.storage.v1.CheckpointProto;
import java.time.Instant;

/** Encodes remembered requests and their answers. */
final class AnswerCodec {
    private AnswerCodec() {}

    static CheckpointProto.Remembered encode(Remembered remembered) {
        var message =
                CheckpointProto.Remembered.newBuilder()
                        .setOpId(IdCodec.encode(remembered.op()))
                        .setRequestDigest(remembered.request().value())
                        .setMilliseconds(remembered.time().toEpochMilli())
                        .setModSeq(remembered.answer().modSeq().value());
        switch (remembered.answer()) {
            case Answer.Created it -> message.setCreatedMailboxId(it.mailbox().value());
            case Answer.Done _ ->
                    message.setDone(CheckpointProto.Remembered.Done.getDefaultInstance());
            case Answer.Appended(var it) ->
                    message.getAppendedBuilder()
                            .setMailboxId(it.mailbox().value())
                            .setUidValidity(NumberCodec.encode(it.uidValidity()))
                            .setUids(UidSetCodec.encode(it.uids()));
            case Answer.Stored(var it) ->
                    message.setStored(UidSetCodec.encode(it.changed()))
                            .setRefused(UidSetCodec.encode(it.refused()));
            case Answer.Expunged(var it) -> message.setExpunged(UidSetCodec.encode(it.expunged()));
            case Answer.Copied(var target, var it) ->
                    message.getCopiedBuilder()
                            .setTargetId(target.value())
                            .setUidValidity(NumberCodec.encode(it.uidValidity()))
                            .setSourceUids(UidSetCodec.encode(it.sourceUids()))
                            .setTargetUids(UidSetCodec.encode(it.targetUids()));
            case Answer.Reserved it ->
                    message.getReservedBuilder().setFirst(it.first().value()).setCount(it.count());
        }
        return message.build();
    }

    static Remembered decode(CheckpointProto.Remembered message) {
        return new Remembered(
                IdCodec.opId(message.getOpId()),
                new RequestDigest(message.getRequestDigest()),
                Instant.ofEpochMilli(message.getMilliseconds()),
                answer(message));
    }

    private static Answer answer(CheckpointProto.Remembered message) {
        ModSeq seq = NumberCodec.modSeq(message.getModSeq());
        return switch (message.getAnswerCase()) {
            case CREATED_MAILBOX_ID ->
                    new Answer.Created(seq, NumberCodec.mailboxId(message.getCreatedMailboxId()));
            case DONE -> new Answer.Done(seq);
            case APPENDED ->
                    new Answer.Appended(
                            new AppendResult(
                                    NumberCodec.mailboxId(message.getAppended().getMailboxId()),
                                    NumberCodec.uidValidity(message.getAppended().getUidValidity()),
                                    UidSetCodec.decode(message.getAppended().getUids()),
                                    seq));
            case STORED ->
                    new Answer.Stored(
                            new StoreResult(
                                    seq,
                                    UidSetCodec.decode(message.getStored()),
                                    UidSetCodec.decode(message.getRefused())));
            case EXPUNGED ->
                    new Answer.Expunged(
                            new ExpungeResult(seq, UidSetCodec.decode(message.getExpunged())));
            case COPIED ->
                    new Answer.Copied(
                            NumberCodec.mailboxId(message.getCopied().getTargetId()),
                            new CopyResult(
                                    seq,
                                    NumberCodec.uidValidity(message.getCopied().getUidValidity()),
                                    UidSetCodec.decode(message.getCopied().getSourceUids()),
                                    UidSetCodec.decode(message.getCopied().getTargetUids())));
            case RESERVED ->
                    new Answer.Reserved(
                            seq,
                            NumberCodec.emailId(message.getReserved().getFirst()),
                            message.getReserved().getCount());
            case ANSWER_NOT_SET -> throw Cause.NEWER_FORMAT.refusal();
        };
    }
}
