package io.culver.node.frame.api;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.accounts.directory.Accounts;
import io.culver.accounts.store.AccountDirectory;
import io.culver.mailbox.owner.CallOrigin;
import io.culver.model.AccountId;
import io.culver.model.Origin;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * One call of an operation. Nearly all operations name accounts, so every call can find them. All
 * else comes from the operation's topic.
 *
 * @param task what earlier attempts have left, if the call is a task
 */
public record Call<T extends Topic>(
        T topic, Caller caller, Continuation task, Accounts accounts, AccountDirectory directory) {
    /** The same call, to run an operation of another topic. */
    public <U extends Topic> Call<U> with(U other) {
        return new Call<>(other, caller, task, accounts, directory);
    }

    /** Does work whose changes show the caller in the history of their accounts. */
    @CanIgnoreReturnValue
    public <R> R onBehalf(Supplier<R> work) {
        Optional<String> address = caller.address().map(InetSocketAddress::getHostString);
        return CallOrigin.during(
                origin(),
                caller.account().map(it -> new CallOrigin.ConsoleUser(it, address)),
                work);
    }

    /** The caller as the history of an account records them. */
    public Origin origin() {
        return new Origin.Operator(
                caller.name(), caller.name().isPresent() && !caller.isAdministrator());
    }

    /** Whether a deleted account is of an earlier holder of the caller's domain. */
    public boolean hides(AccountId deleted) {
        return !caller().hasAllDomains() && accounts().deletion().former().contains(deleted);
    }
}
