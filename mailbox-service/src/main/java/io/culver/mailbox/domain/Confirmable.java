package io.culver.mailbox.domain;

import io.culver.model.AclEntry;
import io.culver.model.AclIdentifier;
import io.culver.model.MailboxId;
import io.culver.model.Octets;
import io.culver.model.Sha256;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;

/** Something that an administrator can confirm, such as a share or a script, by its digest. */
public record Confirmable(long digest) {
    public static Confirmable of(String kind, Octets content) {
        byte[] prefix = (kind + " ").getBytes(StandardCharsets.UTF_8);
        MessageDigest sha = Sha256.create();
        sha.update(prefix);
        return new Confirmable(ByteBuffer.wrap(sha.digest(content.toArray())).getLong());
    }

    /** These rights of this user or group on this mailbox, whatever their names become. */
    public static Confirmable of(MailboxId mailbox, AclEntry entry) {
        String whom =
                entry.identifier() instanceof AclIdentifier.User(_, var account)
                                && account.isPresent()
                        ? account.get().toString()
                        : entry.identifier().name();
        String text = mailbox.value() + " " + whom + " " + entry.rights();
        return of("share", Octets.ofUtf8(text));
    }
}
