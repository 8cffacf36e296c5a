package io.culver.node.feature.bucket;

import io.culver.mailbox.contents.DamagedContents;
import io.culver.mailbox.heartbeat.Heartbeat;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.mailbox.peer.Peers;
import io.culver.mailbox.search.IndexCopies;
import io.culver.mailbox.search.TextSearch;
import io.culver.model.AccountId;
import io.culver.model.BlobId;
import io.culver.model.EmailId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.ModSeq;
import io.culver.node.feature.bucket.move.ContentAges;
import io.culver.node.feature.bucket.move.MoverPorts;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * What moving uses of a mailbox node.
 *
 * @param indexes has the manifests of index copies
 */
public record NodeMoverPorts(
        AccountOwners owners,
        TextSearch search,
        IndexCopies indexes,
        Peers peers,
        DamagedContents damages,
        Heartbeat heartbeat)
        implements MoverPorts {

    @Override
    public ContentAges contentAges(AccountId account) {
        try {
            return ContentAges.of(owners.peek(account));
        } catch (MailException failure) {
            if (failure.error() == MailError.UNAVAILABLE
                    && owners.statuses().isFollowing(account)) {
                throw new MailException(MailError.NO_SUCH_ACCOUNT, "The account is not open yet");
            }
            throw failure;
        }
    }

    @Override
    public void awaitIndex(AccountId account) {
        ModSeq last = owners.lastChanges(List.of(account)).get(account);
        if (last == null) {
            throw new MailException(MailError.NO_SUCH_ACCOUNT, "The account accepts no changes");
        }
        try {
            search.awaitIndexed(account, last);
        } catch (MailException e) {
            throw e.withText(
                    "Rows stay until the search index has their mail, and so do whole metas; check the search nodes: "
                            + e.getMessage());
        }
    }

    @Override
    public void requireSearch(AccountId account) {
        try {
            owners.lastChanges(List.of(account)).forEach(search::advance);
        } catch (MailException e) {
            throw e.withText(
                    "Rows stay until the search index has their mail, and so do whole metas; check the search nodes: "
                            + e.getMessage());
        }
    }

    @Override
    public void requireReadersEverywhere() {
        Optional<String> node =
                peers.others().stream()
                        .filter(it -> !it.readsBucket())
                        .findFirst()
                        .map(Peers.Node::name)
                        .or(peers::tooOld);
        if (node.isPresent()) {
            throw new MailException(
                    MailError.UNAVAILABLE,
                    "Rows stay while mailbox node %s has no bucket, is silent or too old"
                            .formatted(node.get()));
        }
    }

    @Override
    public boolean hadOutageWithin(Duration time) {
        return heartbeat.hadGapWithin(time);
    }

    @Override
    public Set<UUID> indexFiles(AccountId account) {
        return indexes.blobs(account).stream().map(BlobId::value).collect(Collectors.toSet());
    }

    @Override
    public void damaged(AccountId account, EmailId email) {
        damages.report(account, email);
    }
}
