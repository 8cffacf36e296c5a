package io.culver.node.admin.earlier.grpc;

import io.culver.accounts.credential.ActingUsers;
import io.culver.accounts.credential.AppPasswords;
import io.culver.accounts.credential.OneTimeCode;
import io.culver.accounts.credential.SecondFactors;
import io.culver.accounts.directory.Accounts;
import io.culver.accounts.history.LoginHistory;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.Octets;
import io.culver.model.Secret;
import io.culver.proto.AppPasswordCodec;
import io.culver.proto.NameCodec;
import io.culver.proto.PastLoginsCodec;
import io.culver.proto.mailbox.v1.AddAppPasswordRequest;
import io.culver.proto.mailbox.v1.AddAppPasswordResponse;
import io.culver.proto.mailbox.v1.ListAppPasswordsRequest;
import io.culver.proto.mailbox.v1.ListAppPasswordsResponse;
import io.culver.proto.mailbox.v1.ListLoginsRequest;
import io.culver.proto.mailbox.v1.ListLoginsResponse;
import io.culver.proto.mailbox.v1.LoginAdministrationGrpc;
import io.culver.proto.mailbox.v1.RevokeAppPasswordRequest;
import io.culver.proto.mailbox.v1.RevokeAppPasswordResponse;
import io.culver.proto.mailbox.v1.SetActsForOthersRequest;
import io.culver.proto.mailbox.v1.SetActsForOthersResponse;
import io.culver.proto.mailbox.v1.SetSecondFactorRequest;
import io.culver.proto.mailbox.v1.SetSecondFactorResponse;
import io.culver.proto.server.Unary;
import io.grpc.stub.StreamObserver;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** The gRPC service {@code culver.mailbox.v1.LoginAdministration}. */
public final class LoginAdministrationGrpcService
        extends LoginAdministrationGrpc.LoginAdministrationImplBase {
    private final Accounts accounts;
    private final AppPasswords appPasswords;
    private final SecondFactors secondFactors;
    private final ActingUsers actingUsers;
    private final LoginHistory history;

    public LoginAdministrationGrpcService(
            Accounts accounts,
            AppPasswords appPasswords,
            SecondFactors secondFactors,
            ActingUsers actingUsers,
            LoginHistory history) {
        this.accounts = accounts;
        this.appPasswords = appPasswords;
        this.secondFactors = secondFactors;
        this.actingUsers = actingUsers;
        this.history = history;
    }

    @Override
    public void addAppPassword(
            AddAppPasswordRequest request, StreamObserver<AddAppPasswordResponse> response) {
        var terms =
                AppPasswordCodec.terms(
                        request.getName(),
                        request.hasExpires() ? Optional.of(request.getExpires()) : Optional.empty(),
                        request.getNetworksList(),
                        AppPasswordCodec.access(
                                request.getReadOnly(), request.getNoSend(), request.getSendOnly()));
        Secret secret = appPasswords.add(account(request.getLogin()), terms);
        Unary.answer(
                response,
                AddAppPasswordResponse.newBuilder()
                        .setPassword(new String(secret.reveal(), StandardCharsets.US_ASCII))
                        .build());
    }

    @Override
    public void addRestrictedAppPassword(
            AddAppPasswordRequest request, StreamObserver<AddAppPasswordResponse> response) {
        addAppPassword(request, response);
    }

    @Override
    public void listAppPasswords(
            ListAppPasswordsRequest request, StreamObserver<ListAppPasswordsResponse> response) {
        var passwords = ListAppPasswordsResponse.newBuilder();
        appPasswords
                .list(account(request.getLogin()))
                .forEach(it -> passwords.addPasswords(AppPasswordCodec.encode(it)));
        Unary.answer(response, passwords.build());
    }

    @Override
    public void revokeAppPassword(
            RevokeAppPasswordRequest request, StreamObserver<RevokeAppPasswordResponse> response) {
        appPasswords.revoke(account(request.getLogin()), request.getName());
        Unary.answer(response, RevokeAppPasswordResponse.getDefaultInstance());
    }

    @Override
    public void setSecondFactor(
            SetSecondFactorRequest request, StreamObserver<SetSecondFactorResponse> response) {
        LoginName login = NameCodec.loginName(request.getLogin());
        AccountId account = accounts.find(login);
        var answer = SetSecondFactorResponse.newBuilder();
        if (!request.getRequired()) {
            secondFactors.remove(account);
        } else if (request.getCodes()) {
            Octets seed = secondFactors.requireWithCodes(account);
            answer.setUri(OneTimeCode.uri(login, seed).toString());
        } else {
            secondFactors.require(account);
        }
        Unary.answer(response, answer.build());
    }

    @Override
    public void setActsForOthers(
            SetActsForOthersRequest request, StreamObserver<SetActsForOthersResponse> response) {
        AccountId account = account(request.getLogin());
        if (request.getAllowed()) {
            actingUsers.add(account);
        } else {
            actingUsers.remove(account);
        }
        Unary.answer(response, SetActsForOthersResponse.getDefaultInstance());
    }

    @Override
    public void listLogins(ListLoginsRequest request, StreamObserver<ListLoginsResponse> response) {
        var logins = ListLoginsResponse.newBuilder();
        history.list(account(request.getLogin()))
                .forEach(it -> logins.addLogins(PastLoginsCodec.encode(it)));
        Unary.answer(response, logins.build());
    }

    private AccountId account(String login) {
        return accounts.find(NameCodec.loginName(login));
    }
}
