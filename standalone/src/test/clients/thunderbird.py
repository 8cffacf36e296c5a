#!/usr/bin/env python3
"""Thunderbird, as installed and with CONDSTORE."""

import base64
import re
from collections import Counter
from dataclasses import asdict, replace

from judge import LATE, MAILS, Message, Trial, same, true, wait_until
from judge.thunderbird import LOOPBACK, Thunderbird, provider_extension, start_screen

ADDED = re.compile(rb"\AX-Mozilla-Status: .*\nX-Mozilla-Status2: .*\n")
"""The header fields that Thunderbird adds to messages on disk."""
NEW_FOLDER = "Entwürfe & mehr"


def ended(mail):
    """Adds a missing line end, as Thunderbird does on disk."""
    return Message(mail.octets.removesuffix(b"\r\n") + b"\r\n")


def log_in_by_token(trial, thunderbird):
    server, inbox = trial.server, trial.observer.path("in")
    thunderbird.install(provider_extension(trial))
    thunderbird.signIn(asdict(replace(server, host=LOOPBACK, password="")), server.certificate_text(), False)
    wait_until(lambda: thunderbird.enterName(server.user), "the provider asks for the user's name")
    wait_until(lambda: thunderbird.has(inbox), "the folders are listed")
    thunderbird.open(inbox)
    subjects = sorted(mail.subject() for mail in trial.observer.messages("in"))
    wait_until(lambda: sorted(thunderbird.subjects()) == subjects, f"the list shows {subjects}")


def go_through(trial, thunderbird, condstore):
    observer, server = trial.observer, trial.server
    inbox, out, trash = (observer.path(name) for name in ("in", "out", "trash"))

    def await_list(mails):
        subjects = sorted(mail.subject() for mail in mails)
        wait_until(lambda: sorted(thunderbird.subjects()) == subjects, f"the list shows {subjects}")

    def await_mails(name, mails):
        """Waits until Thunderbird is in IDLE again; before that it may delay the next move."""
        wait_until(lambda: observer.holds(name, mails), f"{name} holds {len(mails)} messages")
        wait_until(lambda: thunderbird.idles(inbox), "Thunderbird is in IDLE")

    with trial.step("log in, list"):
        thunderbird.signIn(asdict(server), server.certificate_text(), condstore)
        wait_until(lambda: all(map(thunderbird.has, (inbox, out, trash))), "the folders are listed")
        thunderbird.chooseTrash(trash)

    with trial.step("download"):
        for path, mails in ((out, [LATE]), (inbox, MAILS)):
            thunderbird.open(path)
            await_list(mails)
            stored = [ADDED.sub(b"", base64.b64decode(text)) for text in thunderbird.download(path)]
            same(map(ended, mails), map(Message, stored), f"{path} on the disk")

    with trial.step("read"):
        text = thunderbird.read(MAILS[1].subject())
        true("Grüße aus Köln, 東京 und Αθήνα." in text, f"the screen shows {text}")
        mails = [MAILS[0], MAILS[1].flagged("\\Seen"), *MAILS[2:]]
        wait_until(lambda: Counter(observer.messages("in")) == Counter(mails), "the message is marked as seen")

    with trial.step("search on the server"):
        same([MAILS[11].subject()], thunderbird.search(inbox, "aardvark"), "what was found")
        same([MAILS[1].subject()], thunderbird.search(inbox, "Köln"), "what was found")

    with trial.step("copy, move, delete"):
        thunderbird.copy(out, MAILS[0].subject())
        await_mails("out", [LATE, MAILS[0]])
        thunderbird.move(out, MAILS[2].subject(), MAILS[3].subject())
        await_mails("out", [LATE, MAILS[0], *MAILS[2:4]])
        thunderbird.remove(MAILS[4].subject())
        await_mails("trash", [MAILS[4]])
        left = [*MAILS[:2], *MAILS[5:]]
        await_mails("in", left)
        await_list(left)

    with trial.step("create"):
        thunderbird.create(observer.path(), NEW_FOLDER)
        wait_until(lambda: thunderbird.has(observer.path(NEW_FOLDER)), "the new folder is shown")
        true(NEW_FOLDER in observer.mailboxes(), f"the mailboxes are {observer.mailboxes()}")

    with trial.step("IDLE"):
        wait_until(lambda: thunderbird.idles(inbox), "Thunderbird is in IDLE")
        observer.expunge("in", lambda mail: mail.octets == MAILS[0].octets)
        await_list(left[1:])
        wait_until(lambda: thunderbird.idles(inbox), "Thunderbird is in IDLE again")
        observer.append("in", LATE)
        await_list([*left[1:], LATE])

    with trial.step("no error shown, nothing refused"):
        thunderbird.end()


with Trial("thunderbird") as trial:
    observer = trial.begin("thunderbird", "--version", needs=("IDLE",))
    start_screen(trial)
    for name, condstore in (("as installed", False), ("with CONDSTORE", True)):
        observer.clear()
        observer.create("", "in", "out", "trash")
        observer.subscribe("", "in", "out", "trash")
        observer.append("in", *MAILS)
        observer.append("out", LATE)
        with trial.step(f"start {name}"):
            thunderbird = Thunderbird(trial, name)
        with thunderbird:
            go_through(trial, thunderbird, condstore)
    if trial.server.issuer:
        with trial.step("log in with a token"):
            thunderbird = Thunderbird(trial, "with a token")
            log_in_by_token(trial, thunderbird)
            thunderbird.quit()
