package io.culver.mailbox.grpc;

import io.culver.mailbox.watch.DialogueFollowers;
import io.culver.proto.dialogue.DialogueCodec;
import io.culver.proto.dialogue.DialogueRule;
import io.culver.proto.mailbox.v1.DialogueRulesApplied;
import io.culver.proto.mailbox.v1.DialoguesGrpc;
import io.culver.proto.mailbox.v1.KnownDialogueRules;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.List;

/** The gRPC service {@code culver.mailbox.v1.Dialogues}. */
public final class DialoguesGrpcService extends DialoguesGrpc.DialoguesImplBase {
    private final DialogueFollowers followers;

    public DialoguesGrpcService(DialogueFollowers followers) {
        this.followers = followers;
    }

    @Override
    public StreamObserver<DialogueRulesApplied> follow(
            StreamObserver<KnownDialogueRules> responses) {
        var call = new Call((ServerCallStreamObserver<KnownDialogueRules>) responses);
        call.responses.setOnCancelHandler(() -> followers.remove(call));
        followers.add(call);
        return call;
    }

    private final class Call
            implements DialogueFollowers.Follower, StreamObserver<DialogueRulesApplied> {
        private final ServerCallStreamObserver<KnownDialogueRules> responses;

        Call(ServerCallStreamObserver<KnownDialogueRules> responses) {
            this.responses = responses;
        }

        @Override
        public void send(List<DialogueRule> rules) {
            responses.onNext(DialogueCodec.encode(rules));
        }

        @Override
        public void end() {
            responses.onCompleted();
        }

        @Override
        public void onNext(DialogueRulesApplied confirmation) {
            followers.confirm(this);
        }

        @Override
        public void onError(Throwable failure) {
            followers.remove(this);
        }

        @Override
        public void onCompleted() {
            followers.remove(this);
        }
    }
}
