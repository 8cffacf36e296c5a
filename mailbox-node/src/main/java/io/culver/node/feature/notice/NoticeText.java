package io.culver.node.feature.notice;

/** The words of a notice, in each language of the console. */
public enum NoticeText {
    EN(
            new Words(
                    "%s messages were deleted from your mailbox",
                    "%s messages of %s were just deleted or moved to Trash:",
                    "your mailbox",
                    "%s from “%s”, by %s",
                    "%s more",
                    "Inbox",
                    "%s on %s",
                    "a program without a name",
                    "another user",
                    "A program that uses POP3 deletes mail here after it has fetched it, unless it is set to keep it.",
                    "If you meant to do that, there is nothing to do. If not, you can undo it:",
                    "Get mail back",
                    "You can also open %s yourself. We never ask for your password by mail.")),
    DE(
            new Words(
                    "%s Nachrichten wurden aus Ihrem Postfach gelöscht",
                    "%s Nachrichten von %s wurden soeben gelöscht oder in den Papierkorb verschoben:",
                    "Ihrem Postfach",
                    "%s aus „%s“, durch %s",
                    "%s weitere",
                    "Posteingang",
                    "%s auf %s",
                    "ein Programm ohne Namen",
                    "jemand anderen",
                    "Ein Programm mit POP3 löscht Post hier nach dem Abruf, wenn es nicht anders eingestellt ist.",
                    "Wenn das Absicht war, ist nichts zu tun. Wenn nicht, können Sie es rückgängig machen:",
                    "Post zurückholen",
                    "Sie können %s auch selbst öffnen. Wir fragen nie per E-Mail nach Ihrem Passwort."));

    record Words(
            String subject,
            String lead,
            String mailbox,
            String loss,
            String more,
            String inbox,
            String onSystem,
            String unnamed,
            String guest,
            String pop3,
            String advice,
            String link,
            String trust) {}

    @SuppressWarnings("ImmutableEnumChecker") // a record of strings
    final Words words;

    NoticeText(Words words) {
        this.words = words;
    }
}
