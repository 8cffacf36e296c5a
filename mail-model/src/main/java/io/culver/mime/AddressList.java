package io.culver.mime;

import io.culver.model.Address;
import io.culver.model.Address.Group;
import io.culver.model.Address.Mailbox;
import io.culver.model.RawText;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Parses an {@code address-list}, its obsolete forms, and malformed ones as far as possible. A
 * mailbox without {@code @} gets an empty domain, because an absent one marks a group in ENVELOPE.
 * RFC 5322 §3.4, RFC 5322 §4.4
 */
public final class AddressList {
    private static final String PHRASE_ENDS = ",;:<@";

    private final FieldCursor in;
    private final int max;
    private final ParseBudget budget;
    private final List<Address> addresses = new ArrayList<>();
    private final List<Mailbox> members = new ArrayList<>();
    private Optional<String> group = Optional.empty();
    private int count;

    private AddressList(RawText value, int max, ParseBudget budget) {
        this.in = new FieldCursor(value.octets());
        this.max = max;
        this.budget = budget;
    }

    /** Parses all fields of a name as one list. Never fails. */
    public static List<Address> of(HeaderBlock header, String name) {
        return of(header, name, new ParseBudget());
    }

    /** Parses all fields of a name as one list. */
    static List<Address> of(HeaderBlock header, String name, ParseBudget budget) {
        var all = new ArrayList<Address>();
        int left = MimeLimits.ADDRESSES_MAX;
        for (HeaderField field : header.fields()) {
            if (field.isNamed(name)) {
                var list = new AddressList(field.value(), left, budget);
                all.addAll(list.read());
                left -= list.count;
            }
        }
        return all;
    }

    private List<Address> read() {
        while (!in.atEnd() && count < max) {
            readOne();
        }
        endGroup();
        return addresses;
    }

    private void readOne() {
        in.takeComment();
        var phrase = new Phrase();
        phrase.read(in, PHRASE_ENDS);
        switch (in.peek()) {
            case '<' -> angle(phrase.text());
            case '@' -> plain(phrase);
            case ':' -> beginGroup(phrase.text());
            default -> bare(phrase.text());
        }
        if (in.take(';')) {
            endGroup();
        } else {
            in.take(',');
        }
    }

    /** {@code name-addr = [display-name] "<" [obs-route] addr-spec ">"} */
    private void angle(String name) {
        in.take('<');
        in.space();
        Optional<RawText> route = in.peek() == '@' ? route() : Optional.empty();
        var local = new Phrase();
        local.read(in, "@>,;");
        String domain = in.take('@') ? domain(">,;") : "";
        in.take('>');
        in.space();
        in.until(",;"); // text after the ">" is ignored
        add(name, route, local.joined(), domain);
    }

    /** {@code obs-route = obs-domain-list ":"}, shown without the colon. RFC 5322 §4.4 */
    private Optional<RawText> route() {
        String route = in.until(":>");
        if (!in.take(':')) {
            return Optional.empty();
        }
        return Optional.of(new RawText(route.strip()));
    }

    /** {@code addr-spec}; a comment after it is an obsolete way to give the display name. */
    private void plain(Phrase local) {
        in.take('@');
        String domain = domain(",;<");
        if (in.peek() == '<') { // an unquoted address as the display name of another
            angle(local.text() + '@' + domain);
        } else {
            add(in.takeComment(), Optional.empty(), local.joined(), domain);
        }
    }

    /**
     * A local user without a domain; or, if there are several words, a display name without an
     * address.
     */
    private void bare(String text) {
        if (text.contains(" ")) {
            add(text, Optional.empty(), "", "");
        } else if (!text.isEmpty()) {
            add(in.takeComment(), Optional.empty(), text, "");
        }
    }

    private String domain(String ends) {
        var domain = new Phrase();
        domain.read(in, ends);
        return domain.joined();
    }

    private void beginGroup(String name) {
        in.take(':');
        if (group.isEmpty()) {
            group = Optional.of(name);
        }
    }

    private void endGroup() {
        if (group.isPresent() && spend(group.get())) {
            addresses.add(new Group(new RawText(group.get()), members));
        }
        group = Optional.empty();
        members.clear();
    }

    private void add(String name, Optional<RawText> route, String local, String domain) {
        if (!spend(name, route.map(RawText::octets).orElse(""), local, domain)) {
            return;
        }
        Optional<RawText> shown =
                name.isEmpty() ? Optional.empty() : Optional.of(new RawText(name));
        var mailbox =
                new Mailbox(
                        shown,
                        route,
                        Optional.of(new RawText(local)),
                        Optional.of(new RawText(domain)));
        if (group.isPresent()) {
            members.add(mailbox);
        } else {
            addresses.add(mailbox);
        }
    }

    private boolean spend(String... texts) {
        count++;
        return count <= max && budget.takeValue(texts);
    }

    /**
     * The address without its name, from UTF-8, and with quotes where it needs them. RFC 5322
     * §3.4.1
     */
    public static String specOf(Address.Mailbox it) {
        String local = it.local().map(RawText::octets).orElse("");
        String quoted =
                local.chars().anyMatch(c -> " \t()<>[]:;@\\,\"".indexOf(c) >= 0)
                        ? '"' + local.replace("\\", "\\\\").replace("\"", "\\\"") + '"'
                        : local;
        return new String(
                (quoted
                                + it.domain()
                                        .filter(domain -> !domain.isEmpty())
                                        .map(domain -> "@" + domain)
                                        .orElse(""))
                        .getBytes(StandardCharsets.ISO_8859_1),
                StandardCharsets.UTF_8);
    }
}
