package io.culver.node.feature.standby.rescue;

import io.culver.node.frame.api.StoredFile;
import io.culver.node.frame.api.StoredFiles;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.function.Supplier;

/** The shell script that repeats lost changes. It is stored once it has a line. For one thread. */
public final class CommandFile implements AutoCloseable {
    private static final String HEAD =
"""
# Changes that only the former primary has. Read them, and run this file with sh.
culver() { command "${CULVER:-./culver}" "$@" || { echo "failed: culver $*" >&2; status=1; }; }
file=$(mktemp) || exit
status=0
trap 'rm -f "$file"; exit $status' EXIT
""";

    private final Supplier<StoredFiles.Writer> create;
    private Optional<StoredFiles.Writer> file = Optional.empty();

    public CommandFile(Supplier<StoredFiles.Writer> create) {
        this.create = create;
    }

    public void add(String line) {
        byte[] octets =
                ((file.isEmpty() ? HEAD : "") + line + "\n").getBytes(StandardCharsets.UTF_8);
        StoredFiles.Writer writer = file.orElseGet(create);
        file = Optional.of(writer);
        writer.write(octets, 0, octets.length);
    }

    public Optional<StoredFile> finish() {
        return file.map(StoredFiles.Writer::finish);
    }

    @Override
    public void close() {
        file.ifPresent(StoredFiles.Writer::close);
    }
}
