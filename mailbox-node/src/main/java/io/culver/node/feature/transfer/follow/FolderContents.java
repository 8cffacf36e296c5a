package io.culver.node.feature.transfer.follow;

import io.culver.mailbox.codec.meta.StoredMeta;
import io.culver.mailbox.contents.Upload;
import io.culver.mailbox.domain.NewMessage;
import io.culver.model.AccountId;
import io.culver.model.DataSize;
import io.culver.model.EmailId;
import io.culver.model.Flags;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Sha256;
import io.culver.model.Uid;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Receives the contents of one folder: stores new ones, and compares those that are known. */
final class FolderContents {
    /** Messages whose writes are awaited together. */
    private static final int UPLOADED_TOGETHER = 500;

    private final FollowedAccounts services;
    private final AccountId account;
    private final FolderCopy copy;
    private final List<Uid> uploaded = new ArrayList<>();
    private final List<Uid> different = new ArrayList<>();
    private final MessageDigest digest;
    private final long end;
    private long nextEmail;

    /** Null unless new messages are being stored. */
    private @Nullable Upload upload;

    /** Null unless the current message is a known one. */
    private @Nullable Uid compared;

    /**
     * @param first the first of the email ids that are reserved for the folder
     * @param end the first one that is not
     */
    FolderContents(
            FollowedAccounts services, AccountId account, FolderCopy copy, long first, long end) {
        this.services = services;
        this.account = account;
        this.copy = copy;
        this.nextEmail = first;
        this.end = end;
        digest = Sha256.create();
    }

    FolderCopy copy() {
        return copy;
    }

    /** The first email id that was not used. */
    long nextEmail() {
        return nextEmail;
    }

    /** The known UIDs that have come with another content. */
    List<Uid> different() {
        return different;
    }

    /** Ends the previous message, and begins the next. */
    void start(Uid uid, DataSize size) {
        endComparison();
        if (copy.content(uid).isPresent()) {
            compared = uid;
            return;
        }
        if (nextEmail == end) {
            throw new MailException(MailError.INVALID, "A content was not wanted");
        }
        if (uploaded.size() == UPLOADED_TOGETHER) {
            finish();
        }
        if (upload == null) {
            upload =
                    services.uploads()
                            .beginContents(account, new EmailId(nextEmail), UPLOADED_TOGETHER);
        }
        nextEmail++;
        uploaded.add(uid);
        upload.start(size, Flags.NONE, Optional.empty());
    }

    void write(ByteBuffer octets) {
        if (compared != null) {
            digest.update(octets);
        } else if (upload != null) {
            upload.write(octets);
        } else {
            throw new MailException(MailError.INVALID, "Octets before a message began");
        }
    }

    /** Ends the current message, and adds all that are stored to the copy. */
    void finish() {
        endComparison();
        if (upload != null) {
            List<NewMessage> stored = upload.store();
            for (int i = 0; i < stored.size(); i++) {
                copy.add(uploaded.get(i), stored.get(i));
            }
            uploaded.clear();
            upload = null;
        }
    }

    private void endComparison() {
        Uid uid = compared;
        if (uid != null) {
            EmailId email = copy.content(uid).orElseThrow();
            StoredMeta meta = services.messages().get(account, List.of(email)).found().get(email);
            if (meta == null) {
                throw new MailException(
                        MailError.CORRUPTION, "A message of an earlier run is lost");
            }
            if (!HexFormat.of().formatHex(digest.digest()).equals(meta.decode().sha256())) {
                different.add(uid);
            }
            compared = null;
        }
    }

    /** Deletes contents that are not finished; the next run deletes all that no state names. */
    void discard() {
        if (upload != null) {
            upload.discard();
        }
    }
}
