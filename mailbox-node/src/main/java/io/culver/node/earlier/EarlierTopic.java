package io.culver.node.earlier;

import io.culver.accounts.AccountService;
import io.culver.accounts.directory.Accounts;
import io.culver.mailbox.MailParts;
import io.culver.mailbox.MailboxService;
import io.culver.mailbox.grpc.Streaming;
import io.culver.node.api.Topic;
import io.culver.node.backup.BackupTopic;
import io.culver.node.earlier.grpc.AdministrationGrpcService;
import io.culver.node.earlier.grpc.GroupAdministrationGrpcService;
import io.culver.node.earlier.grpc.LimitAdministrationGrpcService;
import io.culver.node.earlier.grpc.LoginAdministrationGrpcService;
import io.culver.node.earlier.grpc.SearchAdministrationGrpcService;
import io.culver.node.earlier.grpc.SessionAdministrationGrpcService;
import io.culver.node.past.PastTopic;
import io.culver.proto.routing.Nodes;
import io.grpc.BindableService;
import java.util.List;

/**
 * The gRPC services for operators that versions 0.1 and 0.2 have promised. New commands are
 * operations instead.
 */
public record EarlierTopic(List<BindableService> operatorServices) implements Topic {
    public static EarlierTopic of(
            MailboxService core, PastTopic past, BackupTopic backups, Nodes search) {
        AccountService logins = core.accounts();
        Accounts accounts = logins.accounts();
        MailParts mail = core.mail();
        Streaming streaming = core.node().streaming();
        return new EarlierTopic(
                List.of(
                        new AdministrationGrpcService(
                                accounts,
                                mail.settings(),
                                mail.verification(),
                                past.restore(),
                                past.history(),
                                backups::backUp,
                                streaming,
                                core.threads()),
                        new SessionAdministrationGrpcService(
                                accounts,
                                core.watches().sessions(),
                                logins.revokedLogins(),
                                streaming),
                        new LoginAdministrationGrpcService(
                                accounts,
                                logins.appPasswords(),
                                logins.secondFactors(),
                                logins.actingUsers(),
                                logins.loginHistory()),
                        new LimitAdministrationGrpcService(
                                logins.throttle(), core.node().peers().throttles()),
                        new GroupAdministrationGrpcService(accounts),
                        new SearchAdministrationGrpcService(
                                accounts, mail.owners(), search, streaming)));
    }
}
