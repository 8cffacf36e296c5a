package io.culver.imap.grpc;

import io.culver.imap.store.MailboxNamespace;
import io.culver.model.AccountUse;
import io.culver.model.GroupName;
import io.culver.model.ListedMailbox;
import io.culver.model.MailboxBranch;
import io.culver.proto.IdCodec;
import io.culver.proto.MailboxCodec;
import io.culver.proto.NameCodec;
import io.culver.proto.mailbox.v1.ListRequest;
import io.culver.proto.mailbox.v1.ListResponse;
import io.culver.proto.mailbox.v1.OwnersRequest;
import io.culver.proto.mailbox.v1.OwnersResponse;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Lists the mailboxes of an account, and the accounts that share mailboxes with its user. */
final class GrpcListing {
    private final AccountCalls account;

    GrpcListing(AccountCalls account) {
        this.account = account;
    }

    /**
     * The mailboxes of the account, and what {@link #owners} returns at the same time.
     *
     * @param shared the mailboxes of those owners whose accounts the same node has
     */
    record Result(
            List<ListedMailbox> mailboxes,
            List<AccountView> owners,
            Map<AccountView, List<ListedMailbox>> shared) {}

    Result list() {
        return list(List.of());
    }

    /**
     * @param branches by their stored names; none for all mailboxes
     */
    Result list(List<MailboxBranch> branches) {
        ListRequest request =
                ListRequest.newBuilder()
                        .setAccountId(account.id())
                        .addAllBranches(branches.stream().map(MailboxCodec::encode).toList())
                        .build();
        ListResponse response = account.calls().read(() -> account.mailboxes().list(request));
        return new Result(
                shown(response.getMailboxesList(), account.view()),
                response.getOwnersList().stream().map(this::view).toList(),
                response.getOwnersList().stream()
                        .filter(OwnersResponse.Owner::getListed)
                        .collect(
                                Collectors.toMap(
                                        this::view, it -> shown(it.getMailboxesList(), view(it)))));
    }

    private static List<ListedMailbox> shown(List<ListResponse.Listed> stored, AccountView view) {
        return stored.stream()
                .map(MailboxCodec::decode)
                .flatMap(it -> view.show(it).stream())
                .toList();
    }

    /** The accounts of others who have shared mailboxes with this user. */
    List<AccountView> owners() {
        return sharing().getOwnersList().stream().map(this::view).toList();
    }

    Set<GroupName> groups() {
        return sharing().getGroupsList().stream()
                .map(NameCodec::groupName)
                .collect(Collectors.toSet());
    }

    private OwnersResponse sharing() {
        var request = OwnersRequest.newBuilder().setAccountId(account.id()).build();
        return account.calls().read(() -> account.mailboxes().owners(request));
    }

    private AccountView view(OwnersResponse.Owner owner) {
        return AccountView.other(
                AccountUse.by(
                        account.view().use().account(), IdCodec.accountId(owner.getAccountId())),
                owner.getSharedAccount() ? MailboxNamespace.SHARED : MailboxNamespace.OTHER_USERS,
                owner.getLogin());
    }
}
