package io.culver.proto;

import io.culver.model.Life;
import io.culver.model.Lives;
import io.culver.proto.model.v1.ModelProto;
import java.util.List;

/** Converts the lives of accounts. */
public final class LifeCodec {
    private LifeCodec() {}

    public static ModelProto.Life encode(Life life) {
        return ModelProto.Life.newBuilder()
                .setFollows(life.follows().value())
                .setFirst(life.first().value())
                .setSkippedEmailId(life.skippedEmail().value())
                .setFirstEmailId(life.firstEmail().value())
                .setRenews(life.renews())
                .build();
    }

    public static List<ModelProto.Life> encode(Lives lives) {
        return lives.later().stream().map(LifeCodec::encode).toList();
    }

    public static Life decode(ModelProto.Life message) {
        return new Life(
                NumberCodec.modSeq(message.getFollows()),
                NumberCodec.modSeq(message.getFirst()),
                NumberCodec.emailId(message.getSkippedEmailId()),
                NumberCodec.emailId(message.getFirstEmailId()),
                message.getRenews());
    }

    public static Lives decode(List<ModelProto.Life> messages) {
        return new Lives(messages.stream().map(LifeCodec::decode).toList());
    }
}
