package io.culver.node.feature.hold.evidence;

/** The help texts that search and export share. */
final class QueryHelp {
    static final String CUSTODIANS =
            "Only this account, by its name or id in 'hold show'. Can be repeated.";
    static final String SINCE = "Only mail that was received at this time or later.";
    static final String BEFORE = "Only mail that was received before this time.";
    static final String FROM = "A part of From or Sender. Can be repeated.";
    static final String TO = "A part of To, Cc or Bcc. Can be repeated.";
    static final String ADDRESS = "A part of any of these fields, or of Reply-To. Can be repeated.";
    static final String SUBJECT = "A part of the subject. Can be repeated.";
    static final String TEXT =
            "A part of the header or the text. Attached documents are not read. Can be repeated.";
    static final String WITH_DOCUMENTS =
            "Includes the messages that may match in a part that cannot be searched.";
    static final String CRITERIA =
            "Each option that is given must match, by any of its values. Exits with 1 if anything could not be read or searched.";
    static final String APPROVAL =
            "The first call makes a request. Repeat it after a second officer's 'hold approve'.";

    private QueryHelp() {}
}
