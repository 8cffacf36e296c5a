package io.culver.standalone.http;

import io.culver.standalone.http.ServedApi.Answer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A form of a page, with what a browser sends if nobody touches it.
 *
 * @param showsValues whether a visible field is filled in
 */
record ShownForm(String action, Map<String, String> fields, boolean showsValues) {
    private static final Pattern FORM =
            Pattern.compile("(?s)<form([^>]*method=\"post\"[^>]*)>(.*?)</form>");
    private static final Pattern FIELD =
            Pattern.compile("(?s)<input[^>]*>|<textarea[^>]*>\n?([^<]*)");

    static List<ShownForm> allIn(Answer page) {
        return FORM.matcher(page.body()).results().map(ShownForm::of).toList();
    }

    static ShownForm in(Answer page, String path) {
        return allIn(page).stream().filter(it -> it.path().equals(path)).findFirst().orElseThrow();
    }

    private static ShownForm of(MatchResult form) {
        Map<String, String> fields = new LinkedHashMap<>();
        boolean showsValues = false;
        for (MatchResult field : FIELD.matcher(form.group(2)).results().toList()) {
            String tag = field.group();
            String type = attribute(tag, "type");
            if (!type.equals("checkbox")) {
                String value = field.group(1) == null ? attribute(tag, "value") : field.group(1);
                fields.put(attribute(tag, "name"), value.replace("\n", "\r\n"));
                showsValues |= !type.equals("hidden") && !value.isEmpty();
            } else if (tag.contains(" checked")) {
                fields.put(attribute(tag, "name"), "on");
            }
        }
        return new ShownForm(attribute(form.group(1), "action"), fields, showsValues);
    }

    private static String attribute(String tag, String name) {
        Matcher found = Pattern.compile("\\s" + name + "=\"([^\"]*)\"").matcher(tag);
        return found.find() ? found.group(1).replace("&amp;", "&") : "";
    }

    String path() {
        return action.replaceFirst("\\?.*", "");
    }

    Answer send(Browser browser, Map<String, String> typed) {
        Map<String, String> all = new LinkedHashMap<>(fields);
        all.putAll(typed);
        return browser.post(
                action,
                all.entrySet().stream()
                        .flatMap(it -> Stream.of(it.getKey(), it.getValue()))
                        .toArray());
    }
}
