package io.culver.imap.grpc;

import io.culver.imap.store.AppendSession;
import io.culver.model.AccountId;
import io.culver.model.AppendResult;
import io.culver.model.DataSize;
import io.culver.model.Flags;
import io.culver.model.InternalDate;
import io.culver.proto.ResultCodec;
import io.culver.proto.client.AppendCall;
import io.culver.proto.mailbox.v1.AppendResponse;
import io.culver.proto.mailbox.v1.SinceResponse;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * An upload of messages to the mailbox service.
 *
 * @param onChanges receives the changes in the response; without a delta if it has none
 */
record GrpcAppend(AccountId account, AppendCall call, Consumer<SinceResponse> onChanges)
        implements AppendSession {
    @Override
    public void begin(Flags flags, Optional<InternalDate> date, DataSize size) {
        call.begin(flags, date, size);
    }

    @Override
    public void write(byte[] octets) {
        call.write(octets);
    }

    @Override
    public AppendResult commit() {
        AppendResponse response = call.commitUnlessFiltered();
        onChanges.accept(response.getChanges());
        return ResultCodec.decode(response);
    }

    @Override
    public void close() {
        call.close();
    }
}
