package io.culver.operations.file;

import io.culver.operations.api.Audit;
import io.culver.operations.api.Description;
import io.culver.operations.api.Operation;
import io.culver.operations.api.Output;
import io.culver.operations.api.Right;
import io.culver.operations.api.Services;

/** For files whose keys the caller does not know, such as those that were the body of a preview. */
@Description(
        name = "file clear",
        right = Right.TOKEN,
        limitsItself = true,
        text = "Deletes all files of the caller, also those that tasks still need.")
public record DeleteOwnFiles() implements Operation<DeleteOwnFiles.Deleted> {
    /** The number of deleted files. */
    public record Deleted(int files) {}

    @Override
    public Audit audit() {
        return Audit.of("delete-files");
    }

    @Override
    public Deleted run(Services on) {
        return new Deleted(on.get(ChunkedFiles.class).deleteAll(on.caller()));
    }

    @Override
    public void print(Deleted deleted, Output out) {
        out.line("files deleted: %d", deleted.files());
    }
}
