package io.culver.node.frame.access;

import io.culver.model.AccountId;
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

/**
 * Fails with {@code AUTHENTICATION_FAILED}, also if the link's maker has lost the right, or the
 * user's sessions were ended.
 */
@Description(
        name = "console link",
        audit = "log-in-by-link",
        right = Right.LOGIN,
        isForConsole = true,
        text = "Logs in to the console by a link.")
public record UseLoginLink(@Argument(text = "The key in the link.") Secret key)
        implements Operation<AccessTopic, LogIn.LoggedIn> {
    @Override
    public LogIn.LoggedIn run(Call<AccessTopic> on) {
        AccessTopic topic = on.topic();
        LoginLinks.Link link = topic.links().use(Token.parse(TextForms.format(key)));
        Caller user =
                topic.callers()
                        .byKey(link.user())
                        .filter(it ->
                                topic.callers().mayMakeLink(link.maker(), it.name().orElseThrow()))
                        .orElseThrow(LoginLinks::refusal);
        AccountId account = user.account().orElseThrow();
        Secret token = topic.logins().beginByLink(account, user, link);
        topic.trail()
                .record(
                        topic.callers().byToken(TextForms.format(token)).at(on.caller().address()),
                        account,
                        AccessTrail.Kind.LOGIN_LINK_USED);
        return new LogIn.LoggedIn(token);
    }

    @Override
    public void print(LogIn.LoggedIn result, Output out) {}
}
