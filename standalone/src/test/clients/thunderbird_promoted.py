#!/usr/bin/env python3
"""A standby takes over by force while Thunderbird is open: Thunderbird loads only mail with UIDs beyond the gap."""

import re
import sys
from dataclasses import asdict

from judge import Observer, Skip, Trial, same, true, wait_until
from judge.thunderbird import Thunderbird, start_screen

INBOX = "INBOX"
GAP = 1_000_000


def loaded(commands: list[tuple[object, str]]) -> list[int]:
    """The ends of all ranges of UIDs whose headers or texts were loaded."""
    sets = [match[1] for _, command in commands if (match := re.search(r"UID fetch (\S+) \(.*BODY", command, re.IGNORECASE))]
    return [int(uid) for uids in sets for uid in re.findall(r"\d+", uids)]


def await_list(program: Thunderbird, request: str, subjects: list[str]) -> None:
    print(f"  {request}, then press Enter.", flush=True)
    sys.stdin.readline()
    program.getMessages(INBOX)
    wait_until(lambda: sorted(program.subjects()) == sorted(subjects), f"the list has {len(subjects)} messages")


with Trial("thunderbird_promoted") as trial:
    server = trial.server
    if not server.moves:
        raise Skip("nobody promotes a standby meanwhile: PromotedClientsIT does")
    root = trial.begin("thunderbird", "--version", needs=("IDLE",)).root
    messages = Observer(server, INBOX).status("", "MESSAGES")
    start_screen(trial)
    with Thunderbird(trial, "profile") as thunderbird:
        with trial.step("download all"):
            thunderbird.signIn(asdict(server), server.certificate_text(), True)
            wait_until(lambda: thunderbird.has(INBOX), "the folders are listed")
            thunderbird.open(INBOX)
            wait_until(lambda: thunderbird.count() == messages, "all messages are listed")
            thunderbird.load(INBOX)
            wait_until(thunderbird.isLoaded, "all messages are on the disk")
            wait_until(lambda: thunderbird.idles(INBOX), "Thunderbird is in IDLE")
        old = [it for it in thunderbird.subjects() if it.startswith("old")]
        before = len(thunderbird.commands())
        with trial.step("see the standby's mail"):
            await_list(thunderbird, "Promote the standby", [*old, "later"])
            trial.observer = Observer(server, root)
        with trial.step("see the rescued mail"):
            await_list(thunderbird, "Rescue the mail", [*old, "later", "lost", "seenAndLost"])
        with trial.step("nothing was loaded again"):
            wait_until(lambda: thunderbird.idles(INBOX), "Thunderbird is in IDLE")
            uids = loaded(thunderbird.commands()[before:])
            true(max(uids) > GAP, "the new messages were loaded")
            same([], [it for it in uids if it <= messages], "the old UIDs that were loaded")
        with trial.step("no error shown, nothing refused"):
            thunderbird.end()
