package io.culver.mailbox.search;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.culver.mailbox.contents.DescribeContents;
import io.culver.mailbox.email.EmailView;
import io.culver.mailbox.limits.MailboxLimits;
import io.culver.mime.Attachments;
import io.culver.model.AccountId;
import io.culver.model.EmailId;
import io.culver.model.Lives;
import io.culver.model.MetaPart;
import io.culver.model.email.EmailRow;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Gatherers;
import java.util.stream.LongStream;
import org.roaringbitmap.longlong.Roaring64Bitmap;

/**
 * Knows which emails have attachments. It reads the structure of those that it has not seen, and
 * keeps two bits for each. Thread-safe.
 */
final class EmailAttachments {
    private static final int CACHED_OCTETS = 8 << 20;
    private static final Set<MetaPart> STRUCTURE = Set.of(MetaPart.STRUCTURE);

    private final DescribeContents contents;
    private final Cache<Key, Known> accounts =
            Caffeine.newBuilder()
                    .maximumWeight(CACHED_OCTETS)
                    .weigher((Key _, Known it) ->
                            1024 + it.read.getSizeInBytes() + it.having.getSizeInBytes())
                    .executor(Runnable::run)
                    .build();

    private record Key(AccountId account, Lives lives) {}

    private record Known(Roaring64Bitmap read, Roaring64Bitmap having) {}

    EmailAttachments(DescribeContents contents) {
        this.contents = contents;
    }

    /** A test for these emails. The caller has the account's turn. */
    Predicate<EmailRow> among(EmailView view, LongStream emails) {
        var key = new Key(view.use().account(), view.account().lives());
        Known known =
                accounts.get(key, _ -> new Known(new Roaring64Bitmap(), new Roaring64Bitmap()));
        emails.filter(it -> !known.read.contains(it))
                .mapToObj(EmailId::new)
                .gather(Gatherers.windowFixed(MailboxLimits.DESCRIBED_CONTENTS))
                .forEach(some ->
                        contents.describe(
                                key.account,
                                some,
                                STRUCTURE,
                                (email, meta) -> {
                                    if (meta.parts(STRUCTURE)
                                            .structure()
                                            .filter(Attachments::areIn)
                                            .isPresent()) {
                                        known.having.addLong(email.value());
                                    }
                                    known.read.addLong(email.value());
                                }));
        accounts.put(key, known); // weighs it again
        return it -> known.having.contains(it.id().value());
    }
}
