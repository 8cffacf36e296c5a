package io.culver.node.frame.file;

import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;

/** For files whose keys the caller does not know, such as those that were the body of a preview. */
@Description(
        name = "file clear",
        audit = "delete-files",
        right = Right.TOKEN,
        limitsItself = true,
        atStandby = true,
        text = "Deletes all files of the caller, also those that tasks still need.")
public record DeleteOwnFiles() implements Operation<FileTopic, DeleteOwnFiles.Deleted> {
    /** The number of deleted files. */
    public record Deleted(int files) {}

    @Override
    public Deleted run(Call<FileTopic> on) {
        return new Deleted(on.topic().files().deleteAll(on.caller()));
    }

    @Override
    public void print(Deleted deleted, Output out) {
        out.line("files deleted: %d", deleted.files());
    }
}
