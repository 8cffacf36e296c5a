package io.culver.transfer.grpc;

import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.grpc.Channel;

/** A connection to the mailbox service that may use all accounts. */
public interface ServiceConnection {
    /** The authenticated channel. */
    Channel channel();

    /** The account with this login name or alias. Fails with {@code NO_SUCH_ACCOUNT}. */
    AccountId findAccount(LoginName login);
}
