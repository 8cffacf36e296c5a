package io.culver.standalone.comparison;

import java.net.URLDecoder;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The intended differences from Dovecot. docs/moving-in/beside-dovecot.md has a paragraph about
 * each.
 */
enum Explanation {
    /** Dovecot removes spaces within some values, and keeps them at the end of others. */
    WHITE_SPACE {
        @Override
        boolean explains(Difference difference) {
            return withoutSpaces(difference.ours()).equals(withoutSpaces(difference.theirs()));
        }
    },
    /** Dovecot inserts placeholders for missing parts of an address. */
    INCOMPLETE_ADDRESS {
        @Override
        boolean explains(Difference difference) {
            String theirs =
                    withoutSpaces(difference.theirs())
                            .replace("MISSING_DOMAIN", "")
                            .replace("MISSING_MAILBOX", "");
            return withoutSpaces(difference.ours()).equals(theirs);
        }
    },
    /** Dovecot stops at the first syntax error of a field; Culver reads the rest. */
    BROKEN_FIELD {
        @Override
        boolean explains(Difference difference) {
            String ours = difference.ours().shown();
            String theirs = difference.theirs().shown();
            return theirs.contains("SYNTAX_ERROR")
                    || theirs.contains("MISSING_")
                    || theirs.startsWith("\"\" \"\"")
                    || theirs.equals("\"\"")
                    || (isAddress(difference) && isCut(ours, theirs))
                    || (difference.field().endsWith("number of parts")
                            && ours.toLowerCase(Locale.ROOT).contains("\"boundary\"")
                            && !theirs.toLowerCase(Locale.ROOT).contains("\"boundary\""));
        }

        private static boolean isAddress(Difference difference) {
            return difference.ours() instanceof Value.Group
                    && difference.field().matches(".*(from|sender|reply-to|to|cc|bcc)");
        }

        // Dovecot omits the rest of the list, or the sender has put an address in place of a name.
        private static boolean isCut(String ours, String theirs) {
            return ours.startsWith(theirs.substring(0, theirs.length() - 1))
                    || ADDRESS_AS_NAME.matcher(ours).find()
                    || theirs.isEmpty();
        }
    },
    /** Dovecot reports 7bit for unknown encodings, and also for 8BIT in capitals. */
    UNKNOWN_ENCODING {
        @Override
        boolean explains(Difference difference) {
            return difference.field().endsWith("encoding")
                    && difference.theirs().characters().equals("7bit");
        }
    },
    /** Dovecot does not return the readable rest of a part with a broken encoding. */
    BROKEN_ENCODING {
        @Override
        boolean explains(Difference difference) {
            return difference.field().contains("BINARY.PEEK[")
                    && difference.theirs().shown().isEmpty();
        }
    },
    /**
     * The boundary is invalid: it has more than 70 characters or ends in a space. RFC 2046 §5.1.1
     */
    ODD_BOUNDARY {
        @Override
        boolean explains(Difference difference) {
            return difference.field().endsWith("number of parts")
                    && ODD.matcher(difference.ours().shown()).find();
        }
    },
    /** Of a field that must not be repeated, Culver uses the first one, Dovecot the last. */
    REPEATED_FIELD {
        @Override
        boolean explains(Difference difference) {
            return difference.field().startsWith("ENVELOPE repeated ");
        }
    },
    /** Dovecot adds the default charset to the parameters of a text without charset. */
    DEFAULT_CHARSET {
        @Override
        boolean explains(Difference difference) {
            String theirs = difference.theirs().shown();
            int at = theirs.lastIndexOf("\"charset\" \"us-ascii\"");
            return difference.field().endsWith("parameters")
                    && at >= 0
                    && (at == 0 ? "NIL" : theirs.substring(0, at - 1))
                            .equals(difference.ours().shown());
        }
    },
    /** Culver converts extended parameters to UTF-8, from any charset. RFC 2231 §4 */
    EXTENDED_PARAMETER {
        @Override
        boolean explains(Difference difference) {
            return parameters(difference.ours()).equals(parameters(difference.theirs()));
        }
    },
    /** Culver does not parse an embedded message in base64, which is invalid. RFC 2046 §5.2.1 */
    ENCODED_MESSAGE {
        @Override
        boolean explains(Difference difference) {
            return difference.ours().shown().startsWith("\"application\" \"octet-stream\"")
                    && difference.theirs().shown().startsWith("\"message\" \"rfc822\"");
        }
    },
    /** In some parts, Dovecot counts the line end before a boundary as content. RFC 2046 §5.1.1 */
    LINE_END_BEFORE_BOUNDARY {
        @Override
        boolean explains(Difference difference) {
            int lineEnd = difference.field().endsWith("message octets") ? 2 : 1;
            String ours = difference.ours().characters();
            String theirs = difference.theirs().characters();
            return difference.field().startsWith("BODY[")
                    ? theirs.equals(ours + "\r\n") || ours.equals(theirs + "\r\n")
                    : difference.field().contains(" message ")
                            && number(difference.ours()) + lineEnd == number(difference.theirs());
        }
    };

    private static final Pattern ODD = Pattern.compile("(?i)\"boundary\" \"([^\"]{71,}|[^\"]* )\"");

    private static final Pattern ADDRESS_AS_NAME = Pattern.compile("\"[^\" ]+@[^\" ]+\" NIL \"");

    abstract boolean explains(Difference difference);

    static Optional<Explanation> of(Difference difference) {
        return Stream.of(values()).filter(each -> each.explains(difference)).findFirst();
    }

    private static String withoutSpaces(Value value) {
        return value.shown().replaceAll("\\s", "");
    }

    /** Names and values of parameters, in a parameter list or in a disposition. */
    private static List<String> parameters(Value value) {
        List<Value> values = value.values();
        if (values.size() == 2 && values.getLast() instanceof Value.Group parameters) {
            return parameters(parameters);
        }
        List<String> parameters = new ArrayList<>();
        for (int i = 0; i + 1 < values.size(); i += 2) {
            String name = values.get(i).characters().toLowerCase(Locale.ROOT);
            String text = values.get(i + 1).characters();
            parameters.add(name + "=" + (name.endsWith("*") ? decoded(text) : text));
        }
        return parameters;
    }

    private static String decoded(String text) {
        String[] fields = text.split("'", 3);
        return URLDecoder.decode(fields[2].replace("+", "%2B"), Charset.forName(fields[0]));
    }

    private static long number(Value value) {
        return value instanceof Value.Atom(var digits) ? Long.parseLong(digits) : -1;
    }
}
