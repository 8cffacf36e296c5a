package io.culver.mailbox.sharing;

import io.culver.accounts.directory.Groups;
import io.culver.accounts.standing.Standing;
import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.standing.AccountPause;
import io.culver.model.AccessControlList;
import io.culver.model.AccountId;
import io.culver.model.Actor;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/**
 * Completes a guest with all that decides their rights in an account, besides its lists.
 *
 * @param pauses what is paused in an account with this state
 */
public record Guests(Groups groups, BiFunction<AccountId, AccountState, AccountPause> pauses) {
    /** For a store in which no account is disabled. */
    public Guests(Groups groups) {
        this(groups, (_, state) -> AccountPause.of(Standing.GOOD, state));
    }

    /**
     * The user with the names that the account denies something, and without its paused shares.
     *
     * @param actor with their groups, if these matter
     */
    public Actor in(AccountId account, AccountState state, Actor actor) {
        return actor instanceof Actor.Guest guest ? in(account, state, guest, state.acls()) : actor;
    }

    /** The same for the names in these lists. */
    public Actor.Guest in(
            AccountId account,
            AccountState state,
            Actor.Guest guest,
            Stream<AccessControlList> lists) {
        return pauses.apply(account, state).limit(groups.withNames(guest, lists));
    }
}
