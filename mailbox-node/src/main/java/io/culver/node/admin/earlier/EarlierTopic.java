package io.culver.node.admin.earlier;

import io.culver.accounts.AccountService;
import io.culver.accounts.directory.Accounts;
import io.culver.mailbox.MailParts;
import io.culver.mailbox.MailboxService;
import io.culver.mailbox.grpc.Streaming;
import io.culver.node.admin.earlier.grpc.AdministrationGrpcService;
import io.culver.node.admin.earlier.grpc.GroupAdministrationGrpcService;
import io.culver.node.admin.earlier.grpc.LimitAdministrationGrpcService;
import io.culver.node.admin.earlier.grpc.LoginAdministrationGrpcService;
import io.culver.node.admin.earlier.grpc.SearchAdministrationGrpcService;
import io.culver.node.admin.earlier.grpc.SessionAdministrationGrpcService;
import io.culver.node.feature.backup.BackupTopic;
import io.culver.node.feature.past.PastTopic;
import io.culver.node.frame.api.Topic;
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
