package io.culver.standalone.administration;

import io.culver.model.LoginName;
import io.culver.model.login.AppPassword;
import io.culver.model.login.PastLogins;
import io.culver.proto.AppPasswordCodec;
import io.culver.proto.PastLoginsCodec;
import io.culver.proto.client.ServiceCalls;
import io.culver.proto.mailbox.v1.AddAppPasswordRequest;
import io.culver.proto.mailbox.v1.ListAppPasswordsRequest;
import io.culver.proto.mailbox.v1.ListLoginsRequest;
import io.culver.proto.mailbox.v1.LoginAdministrationGrpc;
import io.culver.proto.mailbox.v1.RevokeAppPasswordRequest;
import io.culver.proto.mailbox.v1.SetActsForOthersRequest;
import io.culver.proto.mailbox.v1.SetSecondFactorRequest;
import java.time.Instant;
import java.util.List;

/**
 * Manages app passwords, second factors and the right to act for others, and lists logins. All
 * methods throw a {@link io.culver.model.MailException} with NO_SUCH_ACCOUNT if there is no such
 * account.
 */
public final class CredentialsClient {
    private final AdministrationClient client;

    public CredentialsClient(AdministrationClient client) {
        this.client = client;
    }

    /** Adds an app password, and returns its secret. */
    public String addAppPassword(LoginName login, AppPassword.Terms terms) {
        var request =
                AddAppPasswordRequest.newBuilder()
                        .setLogin(login.value())
                        .setName(terms.name())
                        .addAllNetworks(AppPasswordCodec.networks(terms))
                        .setReadOnly(terms.isReadOnly())
                        .setNoSend(terms.access() == AppPassword.Access.NO_SEND)
                        .setSendOnly(terms.access() == AppPassword.Access.SEND_ONLY);
        terms.expires().map(Instant::toEpochMilli).ifPresent(request::setExpires);
        return ServiceCalls.change(() ->
                        terms.access().isKnownToEarlierNodes()
                                ? calls().addAppPassword(request.build())
                                : calls().addRestrictedAppPassword(request.build()))
                .getPassword();
    }

    /** The app passwords of an account, the oldest first. */
    public List<AppPassword> appPasswords(LoginName login) {
        var request = ListAppPasswordsRequest.newBuilder().setLogin(login.value()).build();
        return ServiceCalls.read(() -> calls().listAppPasswords(request))
                .getPasswordsList()
                .stream()
                .map(AppPasswordCodec::decode)
                .toList();
    }

    public void revokeAppPassword(LoginName login, String name) {
        var request =
                RevokeAppPasswordRequest.newBuilder().setLogin(login.value()).setName(name).build();
        var _ = ServiceCalls.change(() -> calls().revokeAppPassword(request));
    }

    /** Refuses the account's password without a second factor. */
    public void requireSecondFactor(LoginName login) {
        var _ = setSecondFactor(login, true, false);
    }

    /**
     * Refuses the account's password alone, but accepts it if a one-time code follows.
     *
     * @return the URI that authenticator apps read to make these codes
     */
    public String requireCodes(LoginName login) {
        return setSecondFactor(login, true, true);
    }

    /** Accepts the account's password alone again. */
    public void removeSecondFactor(LoginName login) {
        var _ = setSecondFactor(login, false, false);
    }

    private String setSecondFactor(LoginName login, boolean isRequired, boolean hasCodes) {
        var request =
                SetSecondFactorRequest.newBuilder()
                        .setLogin(login.value())
                        .setRequired(isRequired)
                        .setCodes(hasCodes)
                        .build();
        return ServiceCalls.change(() -> calls().setSecondFactor(request)).getUri();
    }

    /** Sets whether the user of this account may log in to all other accounts. */
    public void setActsForOthers(LoginName login, boolean isAllowed) {
        var request =
                SetActsForOthersRequest.newBuilder()
                        .setLogin(login.value())
                        .setAllowed(isAllowed)
                        .build();
        var _ = ServiceCalls.change(() -> calls().setActsForOthers(request));
    }

    /** The login history of an account, the latest first. */
    public List<PastLogins> logins(LoginName login) {
        var request = ListLoginsRequest.newBuilder().setLogin(login.value()).build();
        return ServiceCalls.read(() -> calls().listLogins(request)).getLoginsList().stream()
                .map(PastLoginsCodec::decode)
                .toList();
    }

    private LoginAdministrationGrpc.LoginAdministrationBlockingStub calls() {
        return LoginAdministrationGrpc.newBlockingStub(client.channel())
                .withDeadlineAfter(ServiceCalls.DEADLINE);
    }
}
