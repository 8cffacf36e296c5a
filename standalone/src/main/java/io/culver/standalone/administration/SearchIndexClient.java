package io.culver.standalone.administration;

import io.culver.model.LoginName;
import io.culver.proto.Responses;
import io.culver.proto.client.ServiceCalls;
import io.culver.proto.mailbox.v1.RebuildIndexRequest;
import io.culver.proto.mailbox.v1.SearchAdministrationGrpc;
import io.culver.proto.mailbox.v1.ShowIndexRequest;
import io.culver.proto.mailbox.v1.VerifyIndexRequest;
import io.culver.proto.search.v1.InspectResponse;
import io.culver.proto.search.v1.VerifyResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/**
 * Inspects, rebuilds and verifies the search indexes of accounts. All methods throw a {@link
 * io.culver.model.MailException} with NO_SUCH_ACCOUNT if there is no such account.
 */
public final class SearchIndexClient {
    /** The search node may have to fetch the index from its copy first. */
    private static final Duration DEADLINE = Duration.ofSeconds(60);

    /**
     * The longest time without a response. A search node rebuilds or verifies one index at a time,
     * so a request may have to wait for others.
     */
    private static final Duration SILENCE = Duration.ofDays(1);

    private final AdministrationClient client;

    public SearchIndexClient(AdministrationClient client) {
        this.client = client;
    }

    /** Describes an account's index and its copy, in lines of text. */
    public List<String> show(LoginName login) {
        var request = ShowIndexRequest.newBuilder().setLogin(login.value()).build();
        var shown =
                ServiceCalls.read(() ->
                        SearchAdministrationGrpc.newBlockingStub(client.channel())
                                .withDeadlineAfter(DEADLINE)
                                .showIndex(request));
        long head = shown.getHead();
        InspectResponse found = shown.getIndex();
        List<String> lines = new ArrayList<>();
        if (found.hasIndex()) {
            InspectResponse.Index index = found.getIndex();
            lines.add(
                    "index: up to change %d of %d, %d messages, %s in %d files"
                            .formatted(
                                    index.getIndexedSeq(),
                                    head,
                                    index.getMessages(),
                                    size(index.getOctets()),
                                    index.getFiles()));
            if (index.getSkippedDocuments() > 0) {
                lines.add(skippedDocuments(index));
            }
        } else {
            lines.add("index: none on its node yet; the account has %d changes".formatted(head));
        }
        lines.add(found.hasCopy() ? copy(found.getCopy(), head) : "copy: none");
        return lines;
    }

    private static String skippedDocuments(InspectResponse.Index index) {
        List<String> reasons =
                index.getSkippedList().stream()
                        .map(it -> it.getReason() + " in " + it.getMessages() + " messages")
                        .sorted()
                        .toList();
        return "attached documents without all of their text: %d (%s)"
                .formatted(
                        index.getSkippedDocuments(),
                        reasons.isEmpty() ? "reasons unknown" : String.join(", ", reasons));
    }

    private static String copy(InspectResponse.Copy copy, long head) {
        return "copy: up to change %d of %d, %s in %d files%s"
                .formatted(
                        copy.getIndexedSeq(),
                        head,
                        size(copy.getOctets()),
                        copy.getFiles(),
                        copy.getReadable() ? "" : ", in a format that its node cannot read");
    }

    private static String size(long octets) {
        return octets < 10 << 20
                ? Math.ceilDiv(octets, 1 << 10) + " KiB"
                : String.format(Locale.ROOT, "%.1f MiB", octets / 1048576.0);
    }

    /** The progress of a rebuild: {@code messages} of {@code total} are indexed. */
    public record Rebuilt(long messages, long total) {}

    /** Deletes an index and its copy, and indexes the account's mail again. */
    public Rebuilt rebuild(LoginName login, Consumer<Rebuilt> onProgress) {
        var request = RebuildIndexRequest.newBuilder().setLogin(login.value()).build();
        var last = new AtomicReference<>(new Rebuilt(0, 0));
        Responses.takeAll(
                SearchAdministrationGrpc.newBlockingV2Stub(client.channel()).rebuildIndex(request),
                SILENCE,
                response -> {
                    last.set(new Rebuilt(response.getMessages(), response.getAllMessages()));
                    onProgress.accept(last.get());
                });
        return last.get();
    }

    /** How many messages have been compared, and how many expunged ones the index still has. */
    public record VerifiedIndex(long messages, long expunged) {}

    /**
     * Makes the service index the account's mail a second time, and compare that with the index.
     *
     * @param onProgress called repeatedly
     * @param onDifference called with a line of text for each difference
     */
    public VerificationResult<VerifiedIndex> verify(
            LoginName login, Consumer<VerifiedIndex> onProgress, Consumer<String> onDifference) {
        var request = VerifyIndexRequest.newBuilder().setLogin(login.value()).build();
        return VerificationResult.collect(
                SearchAdministrationGrpc.newBlockingV2Stub(client.channel()).verifyIndex(request),
                SILENCE,
                new VerifiedIndex(0, 0),
                SearchIndexClient::progress,
                VerifyResponse::getDifference,
                onProgress,
                onDifference);
    }

    private static Optional<VerifiedIndex> progress(VerifyResponse response) {
        return response.hasProgress()
                ? Optional.of(
                        new VerifiedIndex(
                                response.getProgress().getMessages(),
                                response.getProgress().getExpunged()))
                : Optional.empty();
    }
}
