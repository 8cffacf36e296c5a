package io.culver.house;

import static java.util.stream.Collectors.joining;

import io.culver.standalone.config.ConfigFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The reference of configuration keys in Markdown, made from culver.yml.
 *
 * <p>A comment explains the keys that follow it, up to the next comment. A path such as {@code
 * docs/operating/logins.md#encrypt-stored-credentials} in a comment becomes a link.
 */
final class KeyReference {
    private static final String SOURCE = "standalone/src/main/resources/culver.yml";
    private static final Pattern KEY = Pattern.compile("( *)([a-z0-9-]+):.*");
    private static final Pattern PAGE =
            Pattern.compile("docs/([a-z0-9/-]+\\.md)(?:#([a-z0-9-]+))?");

    private record Entry(List<String> keys, String comment) {}

    private final Map<String, Object> defaults = ConfigFile.defaults();

    /** Of keys and groups, in the order of the file; empty where there is no comment. */
    private final Map<String, String> comments = new LinkedHashMap<>();

    private final Path docs;

    KeyReference(SourceTree tree) {
        docs = tree.root().resolve("docs");
        List<String> path = new ArrayList<>();
        List<String> comment = new ArrayList<>();
        for (String line : SourceTree.lines(tree.root().resolve(SOURCE))) {
            Matcher key = KEY.matcher(line);
            if (key.matches()) {
                path.subList(key.group(1).length() / 2, path.size()).clear();
                path.add(key.group(2));
                comments.put(String.join(".", path), String.join(" ", comment));
                comment.clear();
            } else if (!path.isEmpty() && line.strip().startsWith("#")) {
                comment.add(line.strip().substring(1).strip());
            }
        }
    }

    /** The comment of a group, such as {@code culver.imap}, and the keys directly in it. */
    String group(String name) {
        String comment = comments.get(name);
        if (comment == null) {
            throw new IllegalArgumentException("culver.yml has no group " + name);
        }
        String introduction = comment.isEmpty() ? "" : Paragraphs.wrap("", linked(comment)) + "\n";
        return introduction + entries(name).stream().map(this::item).collect(joining());
    }

    private List<Entry> entries(String group) {
        List<Entry> entries = new ArrayList<>();
        comments.forEach((key, comment) -> {
            if (defaults.containsKey(key) && key.substring(0, key.lastIndexOf('.')).equals(group)) {
                if (!comment.isEmpty()) {
                    entries.add(new Entry(new ArrayList<>(), comment));
                } else if (entries.isEmpty()) {
                    throw new IllegalStateException("culver.yml does not explain " + key);
                }
                entries.getLast().keys().add(key);
            }
        });
        return entries;
    }

    private String item(Entry entry) {
        return entry.keys().stream()
                        .map(this::withDefault)
                        .collect(joining("<br>\n  ", "- ", "<br>\n"))
                + Paragraphs.wrap("  ", linked(entry.comment()));
    }

    private String withDefault(String key) {
        String value = String.valueOf(defaults.get(key));
        return "**`%s`** (default: %s)"
                .formatted(key, value.isEmpty() ? "empty" : "`" + value + "`");
    }

    private String linked(String comment) {
        return PAGE.matcher(comment)
                .replaceAll(page ->
                        Matcher.quoteReplacement(
                                "[%s](%s)"
                                        .formatted(
                                                heading(page),
                                                page.group().replace("docs/", "../"))));
    }

    /** The heading that the path leads to; without an anchor, the page's title. */
    private String heading(MatchResult page) {
        String anchor = page.group(2);
        return SourceTree.lines(docs.resolve(page.group(1))).stream()
                .filter(line -> line.startsWith("#"))
                .filter(line ->
                        anchor == null
                                || new MarkdownPage(List.of(line)).anchors().contains(anchor))
                .findFirst()
                .orElseThrow(() ->
                        new IllegalStateException("culver.yml has a dead link: " + page.group()))
                .replaceFirst("#+ ", "");
    }
}
