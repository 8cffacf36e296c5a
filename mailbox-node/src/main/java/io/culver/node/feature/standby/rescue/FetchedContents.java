package io.culver.node.feature.standby.rescue;

import io.culver.mailbox.contents.Upload;
import io.culver.mailbox.domain.NewMessage;
import io.culver.model.AccountId;
import io.culver.model.AccountUse;
import io.culver.model.EmailId;
import io.culver.model.Envelope;
import io.culver.model.Flags;
import io.culver.model.MessageMeta;
import io.culver.model.ModSeq;
import io.culver.node.feature.standby.follower.ContentCheck;
import io.culver.node.feature.transfer.move.AccountPart;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Some contents of a former primary, checked and stored under new email ids. Closing deletes those
 * that were not used. For one use.
 */
final class FetchedContents implements AutoCloseable {
    /**
     * A content that has arrived whole.
     *
     * @param digest a {@link DeliveryDigest}
     * @param stored absent if it was only read
     */
    record Fetched(Envelope envelope, String digest, Optional<NewMessage> stored) {}

    private record Arriving(ContentCheck check, DeliveryDigest digest, Optional<Upload> upload) {}

    private final Rescue rescue;
    private final AccountId account;
    private final Map<EmailId, Fetched> whole = new HashMap<>();
    private final Map<EmailId, Upload> unused = new HashMap<>();
    private final List<Upload> used = new ArrayList<>();
    private Optional<Arriving> arriving = Optional.empty();

    FetchedContents(Rescue rescue, AccountId account) {
        this.rescue = rescue;
        this.account = account;
    }

    void fetch(List<EmailId> emails, boolean areStored) {
        if (!emails.isEmpty()) {
            rescue.former().contents(account, emails, it -> take(it, areStored));
        }
    }

    private void take(AccountPart.Content piece, boolean isStored) {
        if (piece.first() == 0) {
            var check = new ContentCheck(account, piece);
            Optional<Upload> upload =
                    isStored ? Optional.of(upload(piece.email(), check.meta())) : Optional.empty();
            arriving = Optional.of(new Arriving(check, new DeliveryDigest(), upload));
        }
        arriving.ifPresent(
                it -> it.check.take(piece).ifPresent(plain -> write(piece.email(), it, plain)));
    }

    private Upload upload(EmailId email, MessageMeta meta) {
        Upload upload = rescue.node().core().appends().beginContent(AccountUse.own(account));
        unused.put(email, upload);
        upload.start(meta.size(), Flags.NONE, Optional.empty());
        return upload;
    }

    private void write(EmailId email, Arriving content, byte[] plain) {
        content.digest.add(plain);
        content.upload.ifPresent(it -> it.write(ByteBuffer.wrap(plain)));
        if (content.check.isWhole()) {
            Optional<NewMessage> stored = content.upload.map(it -> it.store().getFirst());
            whole.put(
                    email,
                    new Fetched(content.check.meta().envelope(), content.digest.finish(), stored));
        }
    }

    /** Absent if the former primary could not send it. */
    Optional<Fetched> find(EmailId email) {
        return Optional.ofNullable(whole.get(email));
    }

    /** This message with its content here. If its commit fails, sweeping deletes that content. */
    NewMessage use(NewMessage there) {
        Optional.ofNullable(unused.remove(there.email())).ifPresent(used::add);
        NewMessage here = find(there.email()).flatMap(Fetched::stored).orElseThrow();
        return new NewMessage(
                here.email(),
                here.size(),
                there.flags(),
                there.internalDate(),
                here.sentDate(),
                here.thread());
    }

    /** Notifies the search service. */
    void announce(ModSeq seq) {
        used.forEach(it -> it.announce(seq));
    }

    @Override
    public void close() {
        unused.values().forEach(Upload::discard);
    }
}
