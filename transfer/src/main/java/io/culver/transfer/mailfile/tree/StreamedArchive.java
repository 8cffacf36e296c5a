package io.culver.transfer.mailfile.tree;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.apache.commons.compress.archivers.ArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipArchiveInputStream;
import org.apache.commons.io.input.CloseShieldInputStream;

/** An archive that can only be read sequentially: a tar file, or a zip file that is cut off. */
final class StreamedArchive implements FileTree {
    static final String OUTSIDE = "its path leads out of the archive";
    static final String LINK = "is a link: unpack the archive first";

    private final Origin origin;
    private final Path path;
    private final ArchiveKind kind;
    private final NameCharset names;
    private final long octets;
    private final List<KeptFiles> kept = new ArrayList<>();

    /** The last entry that was read, for the user. */
    private String last = "";

    StreamedArchive(Origin origin, ArchiveKind kind, NameCharset names) throws IOException {
        this.origin = origin;
        this.path = origin.path();
        this.kind = kind;
        this.names = names;
        this.octets = origin.size();
    }

    @Override
    public boolean isArchive() {
        return true;
    }

    /** The size of the archive itself: that of its content is not known beforehand. */
    @Override
    public long octets() {
        return octets;
    }

    @Override
    public void forEach(Visitor visitor) {
        last = "its beginning";
        try {
            Optional<String> fault = kind == ArchiveKind.TAR ? tar(visitor) : zip(visitor);
            fault.ifPresent(reason -> visitor.fault(path.toString(), reason + " after " + last));
        } catch (Faults.Stop stop) {
            throw stop;
        } catch (Faults.Damage e) {
            visitor.distrust(path.toString(), Faults.reason(e));
        } catch (IOException | RuntimeException e) {
            visitor.fault(path.toString(), Faults.reason(e) + " after " + last);
        }
    }

    /** Returns what is wrong with the end of the archive. */
    private Optional<String> tar(Visitor visitor) throws IOException {
        try (var tar = new TarStream(CompressedFile.expand(origin.open()).in())) {
            try {
                for (var next = tar.getNextEntry(); next != null; next = tar.getNextEntry()) {
                    TarArchiveEntry entry = next;
                    show(entry, name(entry), () -> content(entry, tar), visitor);
                }
            } catch (IOException e) {
                var _ = tar.finish(); // throws the cause if that is in the compressed octets
                throw e;
            }
            return tar.finish();
        }
    }

    private String name(TarArchiveEntry entry) {
        String name = entry.getName();
        return name.chars().allMatch(c -> c <= 0xFF)
                ? names.decode(name.getBytes(StandardCharsets.ISO_8859_1), NameCharset.OF_UNIX)
                : name;
    }

    private static InputStream content(TarArchiveEntry entry, TarStream tar) throws IOException {
        if (entry.isLink() || entry.isSymbolicLink()) {
            throw new IOException(LINK);
        }
        if (!entry.isCheckSumOK()) {
            throw new Faults.Damage("wrong checksum");
        }
        return CloseShieldInputStream.wrap(tar);
    }

    private Optional<String> zip(Visitor visitor) throws IOException {
        List<ZipArchiveEntry> listed = listZip();
        try (ZipArchiveInputStream zip = openZip()) {
            int index = 0;
            for (var next = zip.getNextEntry(); next != null; next = zip.getNextEntry()) {
                long crc = index < listed.size() ? listed.get(index++).getCrc() : next.getCrc();
                var checked = new ZipChecksum(CloseShieldInputStream.wrap(zip), crc);
                Content content = () -> new Expansion(checked, zip::getCompressedCount);
                show(next, ZipTree.name(next, names), content, visitor);
            }
        }
        return Optional.of("is cut off");
    }

    /** A pass of its own, because the checksum of an entry may follow its content. */
    private List<ZipArchiveEntry> listZip() {
        List<ZipArchiveEntry> listed = new ArrayList<>();
        try (ZipArchiveInputStream zip = openZip()) {
            for (var next = zip.getNextEntry(); next != null; next = zip.getNextEntry()) {
                listed.add(next);
            }
        } catch (IOException _) {
            // The pass that reads the entries reports it.
        }
        return listed;
    }

    private ZipArchiveInputStream openZip() throws IOException {
        return new ZipArchiveInputStream(
                new BufferedInputStream(origin.open(), 1 << 16), "UTF-8", true, true);
    }

    private void show(ArchiveEntry next, String written, Content content, Visitor visitor) {
        last = written;
        Optional<String> name = EntryPath.of(written);
        if (name.isEmpty()) {
            visitor.fault(path + ": " + written, OUTSIDE);
        } else {
            Faults.visit(visitor, entry(next, name.get()), content, path + ": " + name.get());
        }
    }

    private static Entry entry(ArchiveEntry next, String name) {
        long size = next.getSize();
        Instant modified = next.getLastModifiedDate().toInstant();
        return new Entry(
                name,
                next.isDirectory(),
                size < 0 ? OptionalLong.empty() : OptionalLong.of(size),
                modified.getEpochSecond() <= 0 ? Optional.empty() : Optional.of(modified));
    }

    @Override
    public Map<String, Content> keep(Set<String> paths) throws IOException {
        if (paths.isEmpty()) {
            return Map.of();
        }
        var files = new KeptFiles(paths);
        kept.add(files);
        forEach(files);
        return files.contents();
    }

    @Override
    public void close() throws IOException {
        for (KeptFiles files : kept) {
            files.close();
        }
    }
}
