package io.culver.lmtp.grpc;

import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.Optionals;
import io.culver.proto.IdCodec;
import io.culver.proto.client.Calls;
import io.culver.proto.mailbox.v1.FindRecipientRequest;
import io.culver.proto.mailbox.v1.FindRecipientResponse;
import io.culver.proto.routing.Nodes;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Asks the mailbox service under which addresses a user may send. It is the question that an MTA
 * asks.
 */
record SenderCalls(Nodes nodes, Calls calls) {
    /**
     * Whether the address is the account's, or one whose holder lets its user send. An account
     * keeps its own while it is disabled, as its vacation reply still leaves.
     *
     * @param login is asked for only if the address is another account's
     */
    boolean allows(AccountId account, Supplier<Optional<LoginName>> login, String address) {
        Optional<LoginName> name =
                nameOf(address).filter(it -> it.value().equals(address.toLowerCase(Locale.ROOT)));
        Optional<FindRecipientResponse> holder =
                name.flatMap(it -> find(it, false)).filter(it -> !it.getIsCatchAll());
        if (holder.isEmpty() || isOf(account, holder.get())) {
            return holder.isPresent();
        }
        List<String> senders =
                name.flatMap(it -> find(it, true))
                        .map(it -> List.copyOf(it.getSendersList()))
                        .orElse(List.of());
        return login.get().filter(it -> senders.contains(it.value())).isPresent();
    }

    /** The main login name of an account that gets the mail for this address. */
    Optional<LoginName> loginOf(AccountId account, String address) {
        return nameOf(address)
                .flatMap(it -> find(it, false))
                .filter(it -> isOf(account, it))
                .flatMap(it -> nameOf(it.getIsCatchAll() ? it.getCatchAllUser() : it.getUser()));
    }

    /** Whether an account has this address, and not only as a catch-all. */
    boolean isOfAccount(String address) {
        return nameOf(address)
                .flatMap(it -> find(it, false))
                .filter(it -> !it.getIsCatchAll())
                .isPresent();
    }

    private static boolean isOf(AccountId account, FindRecipientResponse found) {
        return IdCodec.accountId(found.getAccountId()).equals(account);
    }

    private static Optional<LoginName> nameOf(String address) {
        return Optionals.ifValid(() -> new LoginName(address));
    }

    private Optional<FindRecipientResponse> find(LoginName address, boolean withSenders) {
        var request =
                FindRecipientRequest.newBuilder()
                        .setAddress(address.value())
                        .setForLookup(true)
                        .setForSending(withSenders)
                        .build();
        return RecipientCall.find(nodes, calls, request);
    }
}
