package io.culver.transfer.mailfile.tree;

import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipFile;

/** A zip file with its central directory, which is at the end. */
final class ZipTree implements FileTree {
    private final Path path;
    private final ZipFile zip;
    private final List<Member> members = new ArrayList<>();
    private final List<String> outside = new ArrayList<>(); // paths that lead out of the archive
    private long octets;

    private record Member(ZipArchiveEntry packed, Entry entry) {}

    private ZipTree(Path path, ZipFile zip, NameCharset names) {
        this.path = path;
        this.zip = zip;
        for (ZipArchiveEntry packed : Collections.list(zip.getEntries())) {
            EntryPath.of(name(packed, names))
                    .ifPresentOrElse(
                            name -> members.add(new Member(packed, entry(packed, name))),
                            () -> outside.add(packed.getName()));
        }
        members.sort((a, b) -> EntryPath.ORDER.compare(a.entry.path(), b.entry.path()));
        members.forEach(member -> octets += member.entry.size().orElse(0));
    }

    /** If the end of the file is missing, reads the archive sequentially as far as possible. */
    static FileTree open(Origin origin, NameCharset names) throws IOException {
        SeekableByteChannel file = origin.channel();
        try {
            return new ZipTree(
                    origin.path(), ZipFile.builder().setSeekableByteChannel(file).get(), names);
        } catch (IOException noDirectory) {
            file.close();
            return new StreamedArchive(origin, ArchiveKind.ZIP, names);
        }
    }

    /** Windows writes names in its OEM code page, and marks only those in UTF-8. */
    static String name(ZipArchiveEntry packed, NameCharset names) {
        if (packed.getNameSource() == ZipArchiveEntry.NameSource.UNICODE_EXTRA_FIELD) {
            return packed.getName();
        }
        boolean isOfUnix = packed.getPlatform() == ZipArchiveEntry.PLATFORM_UNIX;
        return names.decode(
                packed.getRawName(), isOfUnix ? NameCharset.OF_UNIX : NameCharset.OF_DOS);
    }

    private static Entry entry(ZipArchiveEntry packed, String name) {
        return new Entry(
                name,
                packed.isDirectory(),
                packed.getSize() < 0 ? OptionalLong.empty() : OptionalLong.of(packed.getSize()),
                modified(packed.getTime()));
    }

    private static Optional<Instant> modified(long milliseconds) {
        return milliseconds <= 0
                ? Optional.empty()
                : Optional.of(Instant.ofEpochMilli(milliseconds));
    }

    @Override
    public boolean isArchive() {
        return true;
    }

    @Override
    public long octets() {
        return octets;
    }

    @Override
    public void forEach(Visitor visitor) {
        for (String name : outside) {
            visitor.fault(path + ": " + name, StreamedArchive.OUTSIDE);
        }
        for (Member member : members) {
            String where = path + ": " + member.entry.path();
            Faults.visit(visitor, member.entry, () -> open(member.packed), where);
        }
    }

    @Override
    public Map<String, Content> keep(Set<String> paths) {
        Map<String, Content> kept = new HashMap<>();
        members.stream()
                .filter(member -> paths.contains(member.entry.path()))
                .forEach(member -> kept.put(member.entry.path(), () -> open(member.packed)));
        return kept;
    }

    private InputStream open(ZipArchiveEntry packed) throws IOException {
        if (packed.getGeneralPurposeBit().usesEncryption()) {
            throw new IOException("is encrypted: unpack it first");
        }
        if (packed.isUnixSymlink()) {
            throw new IOException(StreamedArchive.LINK);
        }
        var checked = new ZipChecksum(zip.getInputStream(packed), packed.getCrc());
        return new Expansion(checked, packed::getCompressedSize);
    }

    @Override
    public void close() throws IOException {
        zip.close();
    }
}
