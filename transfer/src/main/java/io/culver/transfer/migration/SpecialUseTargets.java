package io.culver.transfer.migration;

import io.culver.model.MailboxName;
import io.culver.model.SpecialUse;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Maps folders with a special use to the mailbox that has this use here, unless another folder
 * needs that mailbox's name. Otherwise old sent mail would be in one mailbox, and new sent mail in
 * another.
 *
 * @param here the account's mailboxes with a special use
 */
record SpecialUseTargets(Map<SpecialUse, MailboxName> here, MigrationListener listener) {
    List<RemoteFolder> map(List<RemoteFolder> folders) {
        Map<MailboxName, MailboxName> moves = new HashMap<>();
        for (RemoteFolder folder : folders) {
            Optional<MailboxName> target =
                    folder.use()
                            .filter(_ -> !folder.mailbox().isEmpty())
                            .map(here::get)
                            .filter(it -> isFree(it, folders));
            target.ifPresent(it -> {
                moves.put(new MailboxName(folder.mailbox()), it);
                listener.note(folder.name(), "goes to " + it + ", which has its special use here");
            });
        }
        return folders.stream().map(it -> moved(it, moves)).toList();
    }

    /** Whether no folder of the other server has this name, or a name below it. */
    private static boolean isFree(MailboxName target, List<RemoteFolder> folders) {
        return folders.stream()
                .filter(it -> !it.mailbox().isEmpty())
                .map(it -> new MailboxName(it.mailbox()))
                .noneMatch(it -> it.equals(target) || it.isBelow(target));
    }

    /** Moves a folder if it, or a folder above it, has been mapped. */
    private static RemoteFolder moved(RemoteFolder folder, Map<MailboxName, MailboxName> moves) {
        if (folder.mailbox().isEmpty()) {
            return folder;
        }
        var name = new MailboxName(folder.mailbox());
        for (Map.Entry<MailboxName, MailboxName> move : moves.entrySet()) {
            if (name.equals(move.getKey()) || name.isBelow(move.getKey())) {
                String target = name.rebase(move.getKey(), move.getValue()).value();
                return new RemoteFolder(folder.name(), target, folder.use(), folder.isSubscribed());
            }
        }
        return folder;
    }
}
