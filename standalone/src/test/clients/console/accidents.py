"""Each accident is mended within three clicks after the login, by keyboard, on a phone."""

from dataclasses import replace

from judge import Observer

from .visitor import PASSWORD, equal

TESS = "tess@example.org"
TEAM = '"Other Users/team@example.org/INBOX"'
MARK = ("store", "1:*", "+FLAGS", "(\\Deleted)")
ACCIDENTS = [
    ("Lists", [("uid", "MOVE", "1:*", "Trash")], "6 messages moved from Lists to Trash"),
    ("Lists", [("uid", "MOVE", "1:*", "Archive")], "6 messages moved from Lists to Archive"),
    ("Lists", [("uid", "MOVE", "1:*", "Junk")], "6 messages moved from Lists to Junk"),
    ("Lists", [MARK], "6 messages marked as deleted in Lists"),
    ("Lists", [MARK, ("expunge",)], "6 messages deleted from Lists"),
    ("Lists", [("close",), ("rename", "Lists", "Sent/Lists")], "Folder Lists moved to Sent/Lists"),
    ("Lists", [("close",), ("delete", "Lists")], "Folder Lists deleted with 6 messages"),
    (TEAM, [MARK, ("expunge",)], "6 messages deleted from Inbox of team@example.org"),
]


def visible(imap, folder):
    equal("OK", imap.select(folder)[0], f"opening {folder}")
    return len(imap.search(None, "UNDELETED")[1][0].split())


def mend_each_accident(trial, you):
    imap = Observer(replace(trial.server, user=TESS, password=PASSWORD), "INBOX").imap
    with you.on_a_phone():
        for folder, commands, row in ACCIDENTS:
            imap.select(folder)
            for command, *arguments in commands:
                equal("OK", getattr(imap, command)(*arguments)[0], command)
            you.log_in(TESS)
            equal([], you.faults(), "the faults of the timeline")
            you.sees_the_first_row()
            you.tab_to("Undo: " + row)
            you.enter()
            you.reads("Back to the list")
            equal(6, visible(imap, folder), f"the messages after undoing '{row}'")
        you.press("Back to the list")
        you.tab_to("Delete them again")
        you.enter()
        you.reads("6 messages will be deleted")
        you.tab_to("Yes, do it")
        you.enter()
        you.reads("6 messages were deleted")
        equal(0, visible(imap, TEAM), "the messages after the result was undone")

        you.log_in(TESS)
        you.tab_to("Show messages: 6 messages deleted from Inbox of")
        you.enter()
        you.tab_to("Request 1002")
        you.type(" ")
        you.enter()
        you.reads("1 message is back")
        equal(1, visible(imap, TEAM), "the ticked message")
