package io.culver.node.admin.direct;

import io.culver.mailbox.MailboxService;
import io.culver.node.admin.direct.grpc.AdministrationGrpcService;
import io.culver.node.frame.api.Topic;
import io.culver.storage.WrittenBackup;
import io.grpc.BindableService;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;

/** The calls that backups, imports and moves make directly. New commands are operations instead. */
public record DirectTopic(List<BindableService> operatorServices) implements Topic {
    /**
     * Serves the calls on a core.
     *
     * @param backup copies the store to a directory
     */
    public static DirectTopic of(MailboxService core, Function<Path, WrittenBackup> backup) {
        return new DirectTopic(
                List.of(
                        new AdministrationGrpcService(
                                core.accounts().accounts(), core.mail().settings(), backup)));
    }
}
