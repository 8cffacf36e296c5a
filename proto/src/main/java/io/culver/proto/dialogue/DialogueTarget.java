package io.culver.proto.dialogue;

import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.Network;
import java.net.InetAddress;
import java.util.List;

/** The connections whose dialogues a rule selects. */
public sealed interface DialogueTarget {

    /** Connections that are logged in to an account, or deliver mail to it. */
    record OfAccount(AccountId account, LoginName login) implements DialogueTarget {}

    /** Connections from these addresses. */
    record OfNetwork(Network network) implements DialogueTarget {}

    /** For operators. */
    default String name() {
        return switch (this) {
            case OfAccount it -> it.login().value();
            case OfNetwork it -> it.network().toString();
        };
    }

    /** Equal for targets that select the same connections, also after an account was renamed. */
    default Object key() {
        return switch (this) {
            case OfAccount it -> it.account();
            case OfNetwork it -> it.network();
        };
    }

    default boolean selects(List<InetAddress> addresses, List<AccountId> accounts) {
        return switch (this) {
            case OfAccount it -> accounts.contains(it.account());
            case OfNetwork it -> addresses.stream().anyMatch(it.network()::contains);
        };
    }
}
