package io.culver.node.frame.audit;

import io.culver.model.AclIdentifier;
import io.culver.model.GroupName;
import io.culver.model.LoginName;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Paged;
import io.culver.node.frame.api.Right;
import io.culver.node.frame.api.TextForms;
import java.util.Optional;

/** Fails with {@code NO_SUCH_ACCOUNT}. */
@Description(
        name = "account access-history",
        audit = "show-access-history",
        right = Right.SESSIONS,
        reads = true,
        users = true,
        text = {
            "Shows who has changed the access to an account or taken its mail, the latest first.",
            "It has credentials, filters that forward or discard, shares, push subscriptions and exports of the last "
                    + TrailLimits.DAYS
                    + " days."
        })
public record ShowAccessTrail(
        @Argument(label = "NAME", text = "The account's login name.") LoginName account,
        @Argument(isInCommand = false, text = Paged.AFTER) Optional<String> after,
        @Argument(isInCommand = false, text = Paged.LIMIT) Optional<Integer> limit)
        implements Operation<AuditTopic, AccessTrail.Steps>, Paged {
    @Override
    public AccessTrail.Steps run(Call<AuditTopic> on) {
        return on.topic().rows().page(on.accounts().names().entry(account), after, pageSize());
    }

    @Override
    public void print(AccessTrail.Steps steps, Output out) {
        for (AccessTrail.Step it : steps.changes()) {
            out.line(
                    "%s %s by %s%s%s",
                    it.time(),
                    event(it),
                    author(it),
                    it.repeated()
                            .map(more -> ", " + more.count() + " times since " + more.first())
                            .orElse(""),
                    it.abridged() ? " (too many on this day for details)" : "");
        }
    }

    private static String event(AccessTrail.Step step) {
        return TextForms.format(step.kind())
                + step.detail().map(it -> " \"" + it.value() + '"').orElse("")
                + step.share().map(it -> " " + it.rights() + " for " + grantee(it)).orElse("");
    }

    private static String grantee(AccessEvent.SharedRights share) {
        return share.user()
                .or(() -> share.group().map(GroupName::identifier))
                .map(LoginName::value)
                .orElse(AclIdentifier.ANYONE);
    }

    private static String author(AccessTrail.Step step) {
        String unnamed =
                switch (step.authorsRole()) {
                    case USER -> "the user";
                    case GUEST -> "a guest";
                    case ACTING_USER -> "a user who acts for others";
                    case ADMINISTRATOR -> "an administrator";
                    case OPERATOR -> "the operator";
                    case SERVER -> "the server";
                };
        return step.by().map(LoginName::value).orElse(unnamed)
                + step.address().map(it -> " from " + it).orElse("")
                + step.program()
                        .filter(it -> !it.isEmpty())
                        .map(it -> " with \"" + it + '"')
                        .orElse("");
    }
}
