package io.culver.node.feature.standby.rescue;

/**
 * What a {@link LostChange} concerns. Scripts read the words in {@link Rescued#lost}, so they stay.
 */
enum LostKind {
    DELETION("deletion"),
    PASSWORD("password"),
    CREDENTIALS("app passwords or second factor"),
    DISABLING("disabling or enabling"),
    UNDELETION("undeletion"),
    NAMES("names"),
    RETENTION("retention"),
    EXPIRY("expiry"),
    GROUPS("groups"),
    RIGHTS("rights on mailboxes"),
    MAILBOXES("mailboxes or subscriptions"),
    FLAGS("flags"),
    ANNOTATIONS("filters or annotations"),
    QUOTA("quota"),
    UNKNOWN("unknown changes"),
    CHANGED_ROW("a change"),
    REMOVED_ROW("its removal");

    final String words;

    LostKind(String words) {
        this.words = words;
    }
}
