package io.culver.node.frame.access;

import io.culver.accounts.store.Registry;
import io.culver.model.AccountId;
import io.culver.model.MailException;
import io.culver.model.Secret;
import io.culver.node.frame.api.Caller;
import io.culver.node.frame.api.Table;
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
        table(account).put(account, newLink(token, user, maker));
        return token.text();
    }

    private Link newLink(Token token, Caller user, Caller maker) {
        return new Link(token.hash(), user.key(), maker.key(), clock.instant());
    }

    /** Returns a link once, on all nodes together. Fails with {@code AUTHENTICATION_FAILED}. */
    Link use(Token token) {
        if (!token.holder().matches("[0-9a-f-]{36}")) {
            throw refusal();
        }
        List<Link> found = new ArrayList<>();
        Table<Link> links = table(token.holder());
        links.update(
                token.holder(),
                row -> {
                    found.add(requireValid(row, token));
                    return Optional.empty();
                });
        // The update is repeated if another change came first; its last attempt deleted the link.
        return found.getLast();
    }

    private Link requireValid(Optional<Link> row, Token token) {
        return row.filter(link -> token.has(link.tokenHash) && isFresh(link))
                .orElseThrow(LoginLinks::refusal);
    }

    private boolean isFresh(Link link) {
        return clock.instant().isBefore(link.made.plus(AccessLimits.FRESH));
    }

    static MailException refusal() {
        return Token.refusal("the link was used, or has expired");
    }

    void forget(AccountId account) {
        table(account.toString()).delete(account.toString());
    }

    private Table<Link> table(String account) {
        return new Table<>(
                registry, AccessSections.LOGIN_LINKS.at(account.substring(0, 3)), Link.class);
    }
}
