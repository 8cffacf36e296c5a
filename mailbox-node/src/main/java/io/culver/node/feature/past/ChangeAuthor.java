package io.culver.node.feature.past;

import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.Origin;
import io.culver.node.feature.past.history.Author;
import io.culver.node.frame.access.Access;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Caller;
import io.culver.node.frame.api.TextForms;
import java.net.InetAddress;
import java.util.Optional;
import java.util.function.Function;

/**
 * Who made a change.
 *
 * @param name of a guest, an administrator, or the user in the console
 * @param guest whether it was the user of another account, in a shared mailbox
 * @param guestId the account of a guest whose name is unknown
 * @param credential {@code password}, or the id of an app password, as {@code account logins} has
 *     it
 * @param program as it named itself; empty if it did not
 */
public record ChangeAuthor(
        Kind kind,
        Optional<LoginName> name,
        boolean guest,
        Optional<String> guestId,
        Optional<String> session,
        Optional<String> credential,
        Optional<String> address,
        Optional<String> program) {
    /** Before the id of the account whose user acts for the owner. */
    private static final String ACTING = "by-";

    /** By which way the change came. */
    public enum Kind {
        /** A mail program. */
        LOGIN,
        DELIVERY,
        FILTER,
        /** A command on the server. */
        OPERATOR,
        ADMINISTRATOR,
        /** The user, in the console. */
        USER,
        /** Culver itself, or an earlier version. */
        UNKNOWN
    }

    /**
     * Shows authors as the caller may see them: an administrator of some domains gets nothing about
     * the devices of people who may be of another one.
     */
    static Function<Author, ChangeAuthor> shownTo(Call<PastTopic> on, AccountId account) {
        return shownTo(on.caller(), on.topic().access(), account);
    }

    /** The same outside of this topic. */
    public static Function<Author, ChangeAuthor> shownTo(
            Caller caller, Access access, AccountId account) {
        return author -> {
            boolean isActing =
                    author.origin() instanceof Origin.Login login
                            && login.credential().startsWith(ACTING);
            boolean isStranger =
                    author.guest().isPresent()
                            && author.guestName().filter(it -> access.has(caller, it)).isEmpty();
            return of(
                    author,
                    caller.hasAllDomains() || caller.owns(account) || !(isActing || isStranger));
        };
    }

    static ChangeAuthor of(Author author, boolean isShown) {
        Origin origin = author.origin();
        Optional<Origin.Login> login =
                isShown && origin instanceof Origin.Login it ? Optional.of(it) : Optional.empty();
        Optional<LoginName> caller =
                origin instanceof Origin.Operator it ? it.by() : Optional.empty();
        return new ChangeAuthor(
                kindOf(origin),
                caller.or(author::guestName),
                author.guest().isPresent() && caller.isEmpty(),
                author.guest()
                        .filter(_ -> isShown && author.guestName().isEmpty())
                        .map(AccountId::toString),
                sessionOf(origin),
                login.map(Origin.Login::credential),
                login.flatMap(it -> it.client().address()).map(InetAddress::getHostAddress),
                login.map(it -> it.client().program()));
    }

    private static Kind kindOf(Origin origin) {
        return switch (origin) {
            case Origin.Login _ -> Kind.LOGIN;
            case Origin.Delivery _ -> Kind.DELIVERY;
            case Origin.Filter _ -> Kind.FILTER;
            case Origin.Operator(var by, var isUser, _, _) ->
                    by.isEmpty() ? Kind.OPERATOR : isUser ? Kind.USER : Kind.ADMINISTRATOR;
            case Origin.Unknown _ -> Kind.UNKNOWN;
        };
    }

    private static Optional<String> sessionOf(Origin origin) {
        return switch (origin) {
            case Origin.Login it -> Optional.of(it.session()).filter(name -> !name.isEmpty());
            case Origin.Delivery(var session) -> Optional.of(session);
            case Origin.Filter(var session) -> Optional.of(session);
            case Origin.Operator _, Origin.Unknown _ -> Optional.empty();
        };
    }

    /** Such as {@code " by bob"}; empty unless it is a guest. */
    String guestText() {
        return guest ? " by " + name.map(LoginName::value).or(() -> guestId).orElse("-") : "";
    }

    /** Such as {@code " [delivery 3fa1c2d0]"}; empty if it is unknown. */
    String sessionText() {
        return switch (kind) {
            case LOGIN ->
                    " [login %s %s %s%s]"
                            .formatted(
                                    session.orElse("-"),
                                    credential.orElse("-"),
                                    address.orElse("-"),
                                    program.filter(it -> !it.isEmpty())
                                            .map(it -> " \"" + it + '"')
                                            .orElse(""));
            case DELIVERY, FILTER -> " [" + TextForms.format(kind) + " " + session.orElse("") + "]";
            case OPERATOR -> " [operator]";
            case ADMINISTRATOR, USER ->
                    " [" + TextForms.format(kind) + " " + name.orElse(Access.HIDDEN) + "]";
            case UNKNOWN -> "";
        };
    }

    String text() {
        return guestText() + sessionText();
    }
}
