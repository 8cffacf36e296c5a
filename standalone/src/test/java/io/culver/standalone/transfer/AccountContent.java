package io.culver.standalone.transfer;

import io.culver.model.Flags;
import io.culver.model.InternalDate;
import io.culver.model.LoginName;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.transfer.mail.MailExport;
import io.culver.transfer.mailfile.ContentDigest;
import io.culver.transfer.mailfile.FoundFolder;
import io.culver.transfer.mailfile.FoundMessage;
import io.culver.transfer.mailfile.MailSink;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;

/** The exported content of an account, for comparison with another account. */
final class AccountContent implements MailSink {
    private final Map<String, FoundFolder> folders = new TreeMap<>();
    private final Map<String, List<ExportedMessage>> messages = new TreeMap<>();

    record ExportedMessage(String digest, Flags flags, Optional<InternalDate> date) {}

    static AccountContent of(AdministrationClient client, String login) {
        var content = new AccountContent();
        var export =
                new MailExport(
                        client,
                        client.findAccount(new LoginName(login)),
                        content,
                        new SplittableRandom(1),
                        _ -> {},
                        (what, reason) -> {
                            throw new AssertionError(what + ": " + reason);
                        });
        export.mailboxes().forEach(export::write);
        return content;
    }

    Map<String, FoundFolder> folders() {
        return folders;
    }

    Map<String, List<ExportedMessage>> messages() {
        return messages;
    }

    static ExportedMessage exported(FoundMessage message) {
        return new ExportedMessage(
                ContentDigest.of(message.octets()), message.flags(), message.date());
    }

    @Override
    public void folder(FoundFolder folder) {
        folders.put(folder.name(), folder);
        messages.put(folder.name(), new ArrayList<>());
    }

    @Override
    public boolean claim(String digest, Flags flags) {
        return false;
    }

    @Override
    public void write(FoundMessage message) {
        messages.getOrDefault(message.folder(), new ArrayList<>()).add(exported(message));
    }

    @Override
    public void close() {}
}
