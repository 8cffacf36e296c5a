package io.culver.model;

/** The use of an account by somebody. */
public record AccountUse(AccountId account, Actor actor) {
    /** The use of one's own account. */
    public static AccountUse own(AccountId account) {
        return new AccountUse(account, new Actor.Owner());
    }

    /** The use of an account by the user of another one, or by its own user. */
    public static AccountUse by(AccountId user, AccountId account) {
        return user.equals(account) ? own(account) : new AccountUse(account, new Actor.Guest(user));
    }

    /** The account of the user. */
    public AccountId user() {
        return switch (actor) {
            case Actor.Owner _ -> account;
            case Actor.Guest(var guest, _, _, _) -> guest;
        };
    }
}
