package io.culver.transfer.mailfile;

import io.culver.model.DataSize;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;

/** Describes a source before it is read, so that a user who gave a wrong path can stop in time. */
final class SourceDescription {
    private SourceDescription() {}

    static String of(Survey survey, FolderPlan plan, DataSize size) {
        Map<FileKind, Integer> counts = new EnumMap<>(FileKind.class);
        survey.items().forEach(item -> counts.merge(item.kind(), 1, Integer::sum));
        int messages =
                counts.getOrDefault(FileKind.MAILDIR, 0)
                        + counts.getOrDefault(FileKind.MH, 0)
                        + counts.getOrDefault(FileKind.MESSAGE, 0)
                        + counts.getOrDefault(FileKind.MESSAGES, 0)
                        + counts.getOrDefault(FileKind.EMLX, 0);
        boolean isCounted =
                !counts.containsKey(FileKind.MBOX) && !counts.containsKey(FileKind.TAKEOUT);
        return kind(survey, counts)
                + ": "
                + count(plan.folders().size(), "folder")
                + ", "
                + (isCounted ? count(messages, "message") : octets(size));
    }

    private static String kind(Survey survey, Map<FileKind, Integer> counts) {
        if (!survey.exports().isEmpty()) {
            return "export of Culver";
        }
        if (counts.containsKey(FileKind.TAKEOUT)) {
            return "Google Takeout";
        }
        if (!survey.maildirs().isEmpty()) {
            return "Maildir";
        }
        if (counts.containsKey(FileKind.MBOX) || counts.containsKey(FileKind.EMPTY)) {
            boolean isThunderbird =
                    survey.items().stream()
                            .map(Item::path)
                            .anyMatch(path -> path.endsWith(".msf") || path.contains(".sbd/"));
            return isThunderbird ? "Thunderbird profile" : "mbox";
        }
        if (counts.containsKey(FileKind.MH)) {
            return "MH folders";
        }
        return counts.containsKey(FileKind.EMLX) ? "messages of Apple Mail" : "messages in files";
    }

    private static String count(int count, String what) {
        return String.format(Locale.ROOT, "%,d %s%s", count, what, count == 1 ? "" : "s");
    }

    private static String octets(DataSize size) {
        double mebibytes = size.octets() / (double) (1 << 20);
        return mebibytes < 1024
                ? String.format(Locale.ROOT, "%.1f MiB", mebibytes)
                : String.format(Locale.ROOT, "%.1f GiB", mebibytes / 1024);
    }
}
