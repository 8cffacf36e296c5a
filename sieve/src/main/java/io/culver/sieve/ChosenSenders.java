package io.culver.sieve;

import io.culver.mime.SenderFields;
import io.culver.model.RawText;
import io.culver.sieve.syntax.Argument;
import io.culver.sieve.syntax.Call;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds the senders that a script names, as far as its text shows. */
final class ChosenSenders {
    private ChosenSenders() {}

    static Optional<String> warning(List<Call> script, Predicate<String> maySendAs) {
        List<Call> calls = all(script).toList();
        Stream<String> texts = calls.stream().flatMap(it -> from(it).stream());
        if (calls.stream().anyMatch(it -> it.name().equals("redirect"))) {
            texts = Stream.concat(texts, calls.stream().flatMap(it -> addedSender(it).stream()));
        }
        return texts.filter(it -> !it.contains("${"))
                .flatMap(it ->
                        SenderFields.authors(RawText.of(it.getBytes(StandardCharsets.UTF_8)))
                                .stream())
                .map(SenderFields.Author::address)
                .distinct()
                .limit(SenderFields.ADDRESSES_MAX)
                .filter(maySendAs.negate())
                .findFirst()
                .map(ChosenSenders::warningOf);
    }

    private static String warningOf(String address) {
        return "The user may not send as "
                + address
                + ". Replies and notifications leave under the user's own address, and redirected mail keeps its original sender.";
    }

    private static Stream<Call> all(List<Call> calls) {
        return calls.stream()
                .flatMap(it -> Stream.concat(Stream.of(it), all(it.block().orElse(List.of()))));
    }

    /** The text behind {@code :from}, of {@code vacation} or {@code notify}. */
    private static Optional<String> from(Call call) {
        Predicate<Argument> isFrom =
                it -> it instanceof Argument.Tag tag && tag.name().equals("from");
        return texts(call.arguments().stream().dropWhile(isFrom.negate())).findFirst();
    }

    private static Optional<String> addedSender(Call call) {
        List<String> field = texts(call.arguments().stream()).toList();
        boolean isSender =
                call.name().equals("addheader")
                        && field.size() == 2
                        && SenderFields.NAMES.stream().anyMatch(field.getFirst()::equalsIgnoreCase);
        return isSender ? Optional.of(field.getLast()) : Optional.empty();
    }

    private static Stream<String> texts(Stream<Argument> arguments) {
        return arguments.flatMap(it ->
                it instanceof Argument.Strings strings
                        ? strings.values().stream()
                        : Stream.empty());
    }
}
