package io.culver.imap.grpc;

import io.culver.imap.limits.FrontendLimits;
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
import io.culver.runtime.memory.Lease;
import io.culver.runtime.memory.TransferClient;
import java.util.Optional;
import java.util.function.Consumer;

/** An upload of messages to the mailbox service. */
final class GrpcAppend implements AppendSession {
    private final AccountId account;
    private final AppendCall call;
    private final Consumer<SinceResponse> onChanges;
    private final Lease lease = TransferClient.current().lease();
    private long written;

    /**
     * @param onChanges receives the changes in the response; without a delta if it has none
     */
    GrpcAppend(AccountId account, AppendCall call, Consumer<SinceResponse> onChanges) {
        this.account = account;
        this.call = call;
        this.onChanges = onChanges;
    }

    @Override
    public AccountId account() {
        return account;
    }

    @Override
    public void begin(Flags flags, Optional<InternalDate> date, DataSize size) {
        call.begin(flags, date, size);
    }

    @Override
    public void write(byte[] octets) {
        written += octets.length;
        if (written > FrontendLimits.OUTPUT_WINDOW) {
            // As much again may wait behind this piece.
            lease.require(Math.min(2 * written, FrontendLimits.UPLOAD));
        }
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
        lease.close();
        call.close();
    }
}
