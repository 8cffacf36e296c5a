package io.culver.node.access;

import io.culver.accounts.store.Registry;
import io.culver.model.AccountId;
import io.culver.model.MailException;
import io.culver.model.Secret;
import io.culver.node.api.Caller;
import io.culver.node.api.Table;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/** The links that log users in to the console: the latest one of each account, until it is used. */
public record LoginLinks(Registry registry, Clock clock, RandomGenerator random) {
    /** Of a login by a link. */
    static final String CREDENTIAL = "link";

    /**
     * A link as it is stored.
     *
     * @param user the key of the caller whom it logs in
     * @param maker that of the caller who has made it
     */
    public record Link(String tokenHash, String user, String maker, Instant made) {}

    Secret make(Caller user, Caller maker) {
        String account = user.account().orElseThrow().toString();
        Token token = Token.random(true, account, random);
        var _ =
                table(account)
                        .update(
                                account,
                                _ ->
                                        Optional.of(
                                                new Link(
                                                        token.hash(),
                                                        user.key(),
                                                        maker.key(),
                                                        clock.instant())));
        return token.text();
    }

    /** Returns a link once, on all nodes together. Fails with {@code AUTHENTICATION_FAILED}. */
    Link use(Token token) {
        if (!token.holder().matches("[0-9a-f-]{36}")) {
            throw refusal();
        }
        List<Link> found = new ArrayList<>();
        var _ =
                table(token.holder())
                        .update(
                                token.holder(),
                                row -> {
                                    found.add(
                                            row.filter(it ->
                                                            token.has(it.tokenHash)
                                                                    && clock.instant()
                                                                            .isBefore(
                                                                                    it.made.plus(
                                                                                            AccessLimits
                                                                                                    .FRESH)))
                                                    .orElseThrow(LoginLinks::refusal));
                                    return Optional.empty();
                                });
        return found.getLast();
    }

    static MailException refusal() {
        return Token.refusal("the link was used, or has expired");
    }

    void forget(AccountId account) {
        table(account.toString()).delete(account.toString());
    }

    private Table<Link> table(String account) {
        return new Table<>(registry, "login-link-" + account.substring(0, 3), Link.class);
    }
}
