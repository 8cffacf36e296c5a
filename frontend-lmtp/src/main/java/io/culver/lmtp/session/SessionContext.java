package io.culver.lmtp.session;

import io.culver.file.FailedWrites;
import io.culver.file.TemporaryDirectory;
import io.culver.lmtp.store.MailStore;
import io.culver.model.DataSize;
import io.culver.model.Network;
import io.culver.model.OpId;
import io.culver.proto.dialogue.DialogueRules;
import java.time.Clock;
import java.util.List;
import java.util.function.Supplier;

/**
 * What all sessions share.
 *
 * @param server the name that this server gives itself
 * @param maxMessage the largest message that is accepted
 * @param directory for messages that do not fit in memory
 * @param failures of the files in that directory
 * @param proxies networks whose clients may report other clients by XCLIENT
 * @param ids supplies unique ids
 */
public record SessionContext(
        String server,
        DataSize maxMessage,
        TemporaryDirectory directory,
        FailedWrites failures,
        List<Network> proxies,
        MailStore store,
        Deliveries deliveries,
        DialogueRules dialogues,
        Supplier<OpId> ids,
        Clock clock) {}
