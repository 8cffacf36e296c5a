package io.culver.transfer.mailfile.tree;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Cleans and sorts the paths of archive entries. */
final class EntryPath {
    /** Sorts by levels, and numbers by their value: {@code 9.eml} before {@code 10.eml}. */
    static final Comparator<String> ORDER = EntryPath::compare;

    private EntryPath() {}

    /** Normalizes a path of an archive. Empty if it leads out of the archive. */
    static Optional<String> of(String name) {
        List<String> levels = new ArrayList<>();
        for (String level : name.replace('\\', '/').split("/", -1)) {
            if (level.equals("..")) {
                return Optional.empty();
            }
            if (!level.isEmpty() && !level.equals(".")) {
                levels.add(level);
            }
        }
        return Optional.of(String.join("/", levels));
    }

    private static int compare(String a, String b) {
        int i = 0;
        int j = 0;
        while (i < a.length() && j < b.length()) {
            int digitsOfA = digits(a, i);
            int digitsOfB = digits(b, j);
            int order;
            if (digitsOfA > i && digitsOfB > j) {
                order = compareNumbers(a.substring(i, digitsOfA), b.substring(j, digitsOfB));
                i = digitsOfA;
                j = digitsOfB;
            } else {
                order = Integer.compare(rank(a.charAt(i++)), rank(b.charAt(j++)));
            }
            if (order != 0) {
                return order;
            }
        }
        int rest = Integer.compare(a.length() - i, b.length() - j);
        return rest != 0 ? rest : a.compareTo(b);
    }

    private static int digits(String text, int from) {
        int end = from;
        while (end < text.length() && text.charAt(end) >= '0' && text.charAt(end) <= '9') {
            end++;
        }
        return end;
    }

    private static int compareNumbers(String a, String b) {
        String shortA = a.replaceFirst("^0+(?=.)", "");
        String shortB = b.replaceFirst("^0+(?=.)", "");
        int byLength = Integer.compare(shortA.length(), shortB.length());
        return byLength != 0 ? byLength : shortA.compareTo(shortB);
    }

    /** Sorts the slash first, so that {@code a/b} comes before {@code a b}. */
    private static int rank(char c) {
        return c == '/' ? 0 : c + 1;
    }
}
