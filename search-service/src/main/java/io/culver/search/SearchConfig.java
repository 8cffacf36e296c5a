package io.culver.search;

import io.culver.model.DataSize;
import io.culver.search.copy.CopySettings;
import io.culver.search.extract.WorkerSettings;
import io.culver.search.index.IndexSettings;
import java.nio.file.Path;

/**
 * The configuration of a search service.
 *
 * @param threads the number of threads that search, and of those that index
 * @param attachments whether the text of attached documents is searched
 * @param workers the processes that extract the text of attached documents
 * @param isEager whether new mail is indexed shortly after it arrives; otherwise by the account's
 *     next search
 * @param copies when indexes are copied to the mailbox service's store
 * @param name by which accounts are routed to this node; empty for its address
 * @param renewalRate how much outdated mail is read in a second
 */
public record SearchConfig(
        IndexSettings indexes,
        int threads,
        boolean attachments,
        WorkerSettings workers,
        boolean isEager,
        CopySettings copies,
        String name,
        DataSize renewalRate) {
    /**
     * The workers' directory. It is a subdirectory of the indexes' directory, because both contain
     * users' mail.
     */
    private static final String SCRATCH = "attachments";

    /** The defaults. */
    public static SearchConfig of(Path directory) {
        return new SearchConfig(
                IndexSettings.of(directory),
                Runtime.getRuntime().availableProcessors(),
                true,
                WorkerSettings.of(directory.resolve(SCRATCH)),
                true,
                CopySettings.NONE,
                "",
                DataSize.ofMebibytes(8));
    }

    public SearchConfig withAttachments(boolean attachments) {
        return new SearchConfig(
                indexes, threads, attachments, workers, isEager, copies, name, renewalRate);
    }

    public SearchConfig with(WorkerSettings.Memory memory) {
        return new SearchConfig(
                indexes,
                threads,
                attachments,
                workers.with(memory),
                isEager,
                copies,
                name,
                renewalRate);
    }

    public SearchConfig withCopies(CopySettings copies) {
        return new SearchConfig(
                indexes, threads, attachments, workers, isEager, copies, name, renewalRate);
    }

    /** For a process of its own, whose disk is a cache of indexes. */
    public SearchConfig asNode(String name) {
        return new SearchConfig(
                indexes.withEviction(),
                threads,
                attachments,
                workers,
                isEager,
                copies,
                name,
                renewalRate);
    }

    /**
     * Changes how many indexes stay open, and whether new mail is indexed before the next search.
     */
    public SearchConfig withIndexing(int openMax, boolean isEager) {
        return new SearchConfig(
                indexes.withOpenMax(openMax),
                threads,
                attachments,
                workers,
                isEager,
                copies,
                name,
                renewalRate);
    }

    public SearchConfig withRenewalRate(DataSize renewalRate) {
        return new SearchConfig(
                indexes, threads, attachments, workers, isEager, copies, name, renewalRate);
    }
}
