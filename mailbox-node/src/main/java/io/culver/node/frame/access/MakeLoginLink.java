package io.culver.node.frame.access;

import io.culver.accounts.standing.Standing;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Secret;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Caller;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;
import io.culver.node.frame.api.TextForms;
import io.culver.node.frame.audit.AccessTrail;
import java.net.URI;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/**
 * Fails with {@code CANNOT} for an account that is not in good standing, and without {@code
 * culver.console.address}.
 */
@Description(
        name = "account login-link",
        audit = "make-login-link",
        right = Right.LINKS,
        text = {
            "Makes a link that logs the user in to the console: once, and within five minutes.",
            "It replaces the account's earlier link, gives no lasting access and no rights of an administrator, and shows in the user's history."
        })
public record MakeLoginLink(
        @Argument(label = "NAME", text = "The account's login name.") LoginName account)
        implements Operation<AccessTopic, MakeLoginLink.Made> {
    public record Made(Secret link, Instant expires) {}

    @Override
    public Made run(Call<AccessTopic> on) {
        AccessTopic topic = on.topic();
        DirectoryEntry entry = on.accounts().names().entry(account);
        URI console =
                topic.config()
                        .address()
                        .orElseThrow(() ->
                                new MailException(
                                        MailError.CANNOT, "culver.console.address is not set"));
        requireGood(topic.callers().standingOf(entry));
        Instant end =
                topic.clock().instant().plus(AccessLimits.FRESH).truncatedTo(ChronoUnit.SECONDS);
        Caller maker =
                topic.callers()
                        .chainOf(on.caller())
                        .holder()
                        .map(Callers::of)
                        .orElse(Caller.OPERATOR);
        topic.trail().record(on.caller(), entry.account(), AccessTrail.Kind.LOGIN_LINK_MADE);
        Secret token =
                topic.links().make(topic.callers().of(entry.login(), entry.account()), maker);

        return new Made(
                Secret.of(console.resolve("/login/link?key=" + TextForms.format(token)).toString()),
                end);
    }

    private static void requireGood(Standing standing) {
        Optional<String> refusal =
                switch (standing) {
                    case GOOD -> Optional.empty();
                    case SUSPENDED -> Optional.of("the domain is suspended");
                    case LEFT -> Optional.of("the user is not in the LDAP directory");
                    case DISABLED, DELETED -> Optional.of("the account is disabled");
                };
        if (refusal.isPresent()) {
            throw new MailException(MailError.CANNOT, refusal.get());
        }
    }

    @Override
    public void print(Made made, Output out) {
        out.line("%s", TextForms.format(made.link()));
    }
}
