package io.culver.node.feature.bucket.move;

import io.culver.mailbox.codec.meta.Blob;
import io.culver.mailbox.codec.meta.StoredMeta;
import io.culver.mailbox.store.MessageStore;
import io.culver.mailbox.store.MetaPage;
import io.culver.model.AccountId;
import io.culver.model.EmailId;
import io.culver.model.MailException;
import io.culver.model.MessageMeta;
import io.culver.model.Octets;
import io.culver.node.feature.bucket.domain.PackedMessage;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** What moving needs of a message's meta. */
record Content(
        EmailId email,
        Blob blob,
        String sha256,
        long digest,
        boolean hasHeader,
        boolean isSlim,
        Octets sealedMeta) {
    /**
     * Reads the metas that exist and are intact, in the order of the ids, until the visitor returns
     * false.
     */
    static void forEach(
            MessageStore metas,
            AccountId account,
            List<EmailId> emails,
            Predicate<Content> visitor) {
        for (int from = 0; from < emails.size(); ) {
            MetaPage page =
                    metas.get(account, emails.subList(from, emails.size()), StoredMeta.WHOLE);
            for (EmailId email : emails.subList(from, from + page.covered())) {
                Optional<Content> content =
                        Optional.ofNullable(page.found().get(email))
                                .flatMap(it -> of(account, email, it));
                if (content.isPresent() && !visitor.test(content.get())) {
                    return;
                }
            }
            from += page.covered();
        }
    }

    /** The same for all, without their sealed metas. */
    static Map<EmailId, Content> all(MessageStore metas, AccountId account, List<EmailId> emails) {
        Map<EmailId, Content> all = new LinkedHashMap<>();
        forEach(metas, account, emails, it -> all.put(it.email, it.withoutMeta()) == null);
        return all;
    }

    private Content withoutMeta() {
        return new Content(email, blob, sha256, digest, hasHeader, isSlim, Octets.EMPTY);
    }

    /** Whether a content has a meta, even a damaged one. */
    static boolean exists(MessageStore metas, AccountId account, EmailId email) {
        MetaPage page = metas.get(account, List.of(email));
        return !page.found().isEmpty() || !page.damaged().isEmpty();
    }

    private static Optional<Content> of(AccountId account, EmailId email, StoredMeta stored) {
        try {
            MessageMeta meta = stored.decode();
            return Optional.of(
                    new Content(
                            email,
                            Blob.of(meta),
                            meta.sha256(),
                            PackedMessage.digestOf(meta),
                            meta.header().isPresent(),
                            stored.isSlim(),
                            stored.sealed(account, email)));
        } catch (MailException _) {
            return Optional.empty();
        }
    }

    /** What it takes of a parcel at most. */
    long octets() {
        return blob.size().octets() + sealedMeta.size();
    }

    boolean matches(MessageDigest read) {
        return HexFormat.of().formatHex(read.digest()).equals(sha256);
    }
}
