package io.culver.standalone;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.culver.model.DomainName;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Secret;
import io.culver.node.MailboxNode;
import io.culver.node.frame.access.Access;
import io.culver.node.frame.access.AddAdministrator;
import io.culver.node.frame.access.LogIn;
import io.culver.node.frame.api.Caller;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.OperationType;
import io.culver.node.frame.api.RecordJson;
import io.culver.node.frame.api.TextForms;
import io.culver.standalone.server.CulverServer;
import java.util.List;
import java.util.Optional;

/** Runs operations of a server as one caller, with the checks of {@link Access}. */
public final class Acting {
    private final MailboxNode node;
    private final Caller caller;

    private Acting(MailboxNode node, Caller caller) {
        this.node = node;
        this.caller = caller;
    }

    public static Acting asOperator(CulverServer server) {
        return new Acting(server.node().orElseThrow(), Caller.OPERATOR);
    }

    /** The user of an account of {@link Commands#addAccount}, logged in to the console. */
    public Acting asUser(String name) {
        return by(
                run(new LogIn(
                                Optional.of(new LoginName(name)),
                                Secret.of(Commands.PASSWORD),
                                Optional.empty()))
                        .token());
    }

    /** A new administrator of one domain. */
    public Acting asAdministrator(String name, String domain, boolean isSupport) {
        return by(
                run(AddAdministrator.of(
                                new LoginName(name),
                                List.of(new DomainName(domain)),
                                isSupport,
                                false,
                                Optional.empty()))
                        .token());
    }

    private Acting by(Secret token) {
        return new Acting(node, node.access().callers().byToken(TextForms.format(token)));
    }

    /** Adds an account with the password of {@link Commands}. */
    public LoginName addAccount(String name) {
        var login = new LoginName(name);
        node.core().accounts().accounts().add(login, Secret.of(Commands.PASSWORD));
        return login;
    }

    public String json(Operation<?, ?> operation) {
        Access access = node.access().access();
        access.check(operation, caller);
        return access.shown(operation, node.dispatcher().run(operation, caller), caller);
    }

    public <R extends Record> R run(Operation<?, R> operation) {
        return RecordJson.readResult(OperationType.resultOf(operation), json(operation));
    }

    /** Returns the text of the refusal. */
    public String refused(MailError error, Operation<?, ?> operation) {
        MailException refusal = assertThrows(MailException.class, () -> json(operation));
        assertEquals(error, refusal.error(), refusal.getMessage());
        return String.valueOf(refusal.getMessage());
    }
}
