package io.culver.transfer.mailfile.tree;

import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/** An upload that is a single file. */
record UploadTree(Origin.Upload file) implements FileTree {
    @Override
    public boolean isArchive() {
        return false;
    }

    @Override
    public long octets() {
        return file.size();
    }

    @Override
    public void forEach(Visitor visitor) {
        var entry = new Entry("", false, OptionalLong.of(file.size()), Optional.of(file.time()));
        Faults.visit(visitor, entry, file::open, file.path().toString());
    }

    @Override
    public Map<String, Content> keep(Set<String> paths) {
        return paths.contains("") ? Map.of("", file::open) : Map.of();
    }

    @Override
    public void close() {}
}
