package io.culver.node.frame.access;

import io.culver.accounts.source.oidc.CodeFlow;
import io.culver.model.Secret;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;
import java.util.Optional;

/** Fails with {@code UNAVAILABLE} if the provider is away. */
@Description(
        name = "console sso-begin",
        audit = "begin-single-sign-on",
        right = Right.LOGIN,
        reads = true,
        isForConsole = true,
        text = "Returns where a browser logs in at the OpenID provider.")
public record BeginSingleSignOn(
        @Argument(text = "Whether the provider must authenticate the user again.") boolean anew,
        @Argument(text = "How many seconds ago it may have done so last.") Optional<Integer> maxAge)
        implements Operation<AccessTopic, BeginSingleSignOn.Begun> {
    /** The browser keeps the verifier until it returns. */
    public record Begun(String address, Secret verifier) {}

    @Override
    public Begun run(Call<AccessTopic> on) {
        String verifier = CodeFlow.newVerifier();
        return new Begun(
                on.topic().requireCodeFlow().begin(verifier, anew, maxAge).toASCIIString(),
                Secret.of(verifier));
    }

    @Override
    public void print(Begun result, Output out) {}
}
