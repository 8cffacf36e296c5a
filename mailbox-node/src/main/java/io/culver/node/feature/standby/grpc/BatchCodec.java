package io.culver.node.feature.standby.grpc;

import io.culver.model.AccountId;
import io.culver.node.feature.standby.codec.SiteAccountCodec;
import io.culver.node.feature.standby.link.Primary;
import io.culver.node.feature.transfer.grpc.AccountPartBatches;
import io.culver.node.feature.transfer.grpc.AccountPartCodec;
import io.culver.node.feature.transfer.move.AccountPart;
import io.culver.proto.IdCodec;
import io.culver.proto.mailbox.v1.AccountParts;
import io.culver.proto.mailbox.v1.FetchSiteAccountRequest;
import io.culver.proto.mailbox.v1.FetchSiteAccountsRequest;
import io.culver.proto.mailbox.v1.FetchedSiteAccount;
import io.culver.proto.mailbox.v1.SiteAccounts;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Converts the messages that carry many accounts. */
final class BatchCodec {
    private BatchCodec() {}

    static FetchSiteAccountRequest encode(Primary.Wanted wanted) {
        var request =
                FetchSiteAccountRequest.newBuilder()
                        .setAccountId(IdCodec.encode(wanted.account()))
                        .setWithRecord(wanted.withRecord());
        wanted.known().ifPresent(it -> request.setKnown(SiteAccountCodec.encode(it)));
        return request.build();
    }

    static FetchSiteAccountsRequest encode(List<Primary.Wanted> all) {
        var request = FetchSiteAccountsRequest.newBuilder();
        all.forEach(it -> request.addAccounts(encode(it)));
        return request.build();
    }

    static SiteAccounts encode(Map<AccountId, Primary.Fetched> all) {
        var message = SiteAccounts.newBuilder();
        all.forEach((account, fetched) -> {
            FetchedSiteAccount.Builder one =
                    message.addAccountsBuilder()
                            .setAccountId(IdCodec.encode(account))
                            .setAccount(SiteAccountCodec.encode(fetched.account()));
            var parts = new AccountPartBatches(one::addContents);
            fetched.contents().forEach(parts);
            parts.flush();
        });
        return message.build();
    }

    static Primary.Wanted decode(FetchSiteAccountRequest request) {
        return new Primary.Wanted(
                IdCodec.accountId(request.getAccountId()),
                request.hasKnown()
                        ? Optional.of(SiteAccountCodec.decode(request.getKnown()))
                        : Optional.empty(),
                request.getWithRecord());
    }

    static Map<AccountId, Primary.Fetched> decode(SiteAccounts message) {
        Map<AccountId, Primary.Fetched> all = new HashMap<>();
        for (FetchedSiteAccount one : message.getAccountsList()) {
            List<AccountPart.Content> contents = new ArrayList<>();
            one.getContentsList().forEach(parts -> decode(parts, contents::add));
            all.put(
                    IdCodec.accountId(one.getAccountId()),
                    new Primary.Fetched(SiteAccountCodec.decode(one.getAccount()), contents));
        }
        return all;
    }

    static void decode(AccountParts parts, Consumer<AccountPart.Content> out) {
        AccountPartCodec.decode(
                parts,
                part -> {
                    if (part instanceof AccountPart.Content content) {
                        out.accept(content);
                    }
                });
    }
}
