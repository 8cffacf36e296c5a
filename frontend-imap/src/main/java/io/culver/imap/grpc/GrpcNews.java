package io.culver.imap.grpc;

import io.culver.imap.store.Account;
import io.culver.model.AccountNews;
import io.culver.model.ModSeq;
import io.culver.proto.NewsCodec;
import io.culver.proto.client.CallLimits;
import io.culver.proto.client.Calls;
import io.culver.proto.mailbox.v1.ChangesGrpc;
import io.culver.proto.mailbox.v1.NewsRequest;

/** Reads the events of all mailboxes of an account, for NOTIFY. RFC 5465 */
final class GrpcNews {
    private final AccountCalls account;
    private final SharedChanges changes;

    GrpcNews(AccountCalls account, SharedChanges changes) {
        this.account = account;
        this.changes = changes;
    }

    /** As {@link Account#news}. Sessions that request the same events share one call. */
    AccountNews since(ModSeq since, ModSeq atLeast) {
        if (since.equals(ModSeq.ZERO)) {
            return read(since, atLeast);
        }
        var request = new SharedChanges.OfAccount(account.view().use(), since);
        return changes.ofAccounts().get(request, atLeast, () -> read(since, atLeast));
    }

    private AccountNews read(ModSeq since, ModSeq atLeast) {
        NewsRequest request =
                NewsRequest.newBuilder()
                        .setAccountId(account.id())
                        .setSince(since.value())
                        .setAtLeast(atLeast.value())
                        .build();
        var response = account.calls().read(() -> stub().news(request));
        return account.view().show(NewsCodec.decode(response));
    }

    private ChangesGrpc.ChangesBlockingStub stub() {
        return Calls.within(CallLimits.CALL, ChangesGrpc.newBlockingStub(account.channel()));
    }
}
