package io.culver.node.access;

import io.culver.accounts.store.AccountDirectory;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.node.api.Caller;
import io.culver.node.api.Right;
import java.util.Optional;
import java.util.Set;

/** Finds out who calls. Nothing is cached, so a revocation holds at once on all nodes. */
public final class Callers {
    private static final String ADMINISTRATOR = "administrator";
    private static final String USER = "user";

    private final Administrators administrators;
    private final ConsoleLogins logins;
    private final AccountDirectory directory;

    Callers(Administrators administrators, ConsoleLogins logins, AccountDirectory directory) {
        this.administrators = administrators;
        this.logins = logins;
        this.directory = directory;
    }

    /** Fails with {@code AUTHENTICATION_FAILED}. */
    public Caller byToken(String text) {
        Token token = Token.parse(text);
        if (!token.isOfConsole()) {
            return of(administrators.check(token));
        }
        ConsoleLogins.Login login = logins.check(token);
        Caller caller = byKey(login.caller()).orElseThrow(ConsoleLogins::ended);
        boolean hasEnded =
                caller.account().isPresent()
                        ? logins.wasEnded(login, caller.account().get())
                        : caller.name()
                                .flatMap(administrators::find)
                                .filter(it -> it.tokenHash().equals(login.credential()))
                                .isEmpty();
        if (hasEnded) {
            throw ConsoleLogins.ended();
        }
        return caller;
    }

    /** The caller with this {@link Caller#key} and their present rights; empty if they are gone. */
    public Optional<Caller> byKey(String key) {
        if (key.equals(Caller.OPERATOR.key())) {
            return Optional.of(Caller.OPERATOR);
        }
        String[] parts = key.split(" ", -1);
        return switch (parts[0]) {
            case ADMINISTRATOR ->
                    administrators
                            .find(new LoginName(parts[2]))
                            .filter(it -> it.id().equals(parts[1]) && !administrators.isExpired(it))
                            .map(Callers::of);
            case USER ->
                    directory
                            .findQuickly(new LoginName(parts[2]))
                            .filter(it ->
                                    it.account().toString().equals(parts[1]) && !it.isDisabled())
                            .map(it -> of(it.login(), it.account()));
            default -> Optional.empty();
        };
    }

    /** Whether this is the key of the administrator: by their token, or by their account. */
    static boolean isOf(Administrator it, String key) {
        return key.equals(of(it).key())
                || it.account().filter(id -> key.startsWith(USER + " " + id + " ")).isPresent();
    }

    static Caller of(Administrator it) {
        return new Caller(
                String.join(" ", ADMINISTRATOR, it.id(), it.name().value()),
                Optional.of(it.name()),
                Optional.empty(),
                it.rights(),
                Set.copyOf(it.domains()),
                it.readOnly(),
                Optional.empty());
    }

    Caller of(LoginName name, AccountId account) {
        Optional<Administrator> also =
                administrators.of(account).filter(it -> !administrators.isExpired(it));
        return new Caller(
                String.join(" ", USER, account.toString(), name.value()),
                Optional.of(name),
                Optional.of(account),
                also.map(Administrator::rights).orElse(Set.of(Right.LOGIN, Right.TOKEN)),
                also.map(it -> Set.copyOf(it.domains())).orElse(Set.of()),
                also.filter(Administrator::readOnly).isPresent(),
                Optional.empty());
    }
}
