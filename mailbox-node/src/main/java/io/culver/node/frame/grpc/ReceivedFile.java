package io.culver.node.frame.grpc;

import io.culver.node.frame.api.StoredFiles;
import io.culver.proto.mailbox.v1.UploadRequest;
import io.culver.proto.mailbox.v1.UploadResponse;
import io.culver.proto.server.Unary;
import io.grpc.stub.StreamObserver;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/** Stores the pieces of an upload as they arrive. One that breaks off leaves nothing. */
final class ReceivedFile implements StreamObserver<UploadRequest> {
    private final AuditedCall call;
    private final Function<String, StoredFiles.Writer> files;
    private final StreamObserver<UploadResponse> response;
    private Optional<StoredFiles.Writer> file = Optional.empty();
    private boolean hasFailed;

    ReceivedFile(
            AuditedCall call,
            Function<String, StoredFiles.Writer> files,
            StreamObserver<UploadResponse> response) {
        this.call = call;
        this.files = files;
        this.response = response;
    }

    @Override
    public void onNext(UploadRequest piece) {
        step(
                piece.getName(),
                it -> it.write(piece.getOctets().toByteArray(), 0, piece.getOctets().size()));
    }

    @Override
    public void onCompleted() {
        step(
                "",
                it -> {
                    String key = it.finish().value();
                    call.end("");
                    Unary.answer(response, UploadResponse.newBuilder().setFile(key).build());
                });
    }

    private void step(String name, Consumer<StoredFiles.Writer> work) {
        if (hasFailed) {
            return;
        }
        try {
            call.step(() -> {
                file = file.or(() -> Optional.of(files.apply(name)));
                file.ifPresent(work);
                return file;
            });
        } catch (RuntimeException e) {
            onError(e);
            throw e;
        }
    }

    @Override
    public void onError(Throwable failure) {
        hasFailed = true;
        call.end("CANCELLED");
        file.ifPresent(StoredFiles.Writer::close);
    }
}
