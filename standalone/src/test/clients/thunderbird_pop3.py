#!/usr/bin/env python3
"""Thunderbird: POP3 with STLS."""

import base64
import re
from dataclasses import asdict

from judge import Message, Trial, pop3, same
from judge.thunderbird import Thunderbird, start_screen

ADDED = ["X-Account-Key", "X-UIDL", "X-Mozilla-Status", "X-Mozilla-Status2", "X-Mozilla-Keys"]

with Trial("thunderbird_pop3") as trial:
    inbox = pop3.begin(trial, "thunderbird", "--version")
    start_screen(trial)
    with trial.step("start"):
        thunderbird = Thunderbird(trial, "profile")

    def loaded() -> list[Message]:
        return [Message(re.sub(rb"\r?\n", b"\r\n", base64.b64decode(one))) for one in thunderbird.stored("Inbox")]

    with thunderbird:
        thunderbird.signInByPop3(asdict(trial.server), trial.server.certificate_text())
        pop3.download(trial, inbox, thunderbird.getByPop3, loaded, ADDED)
        with trial.step("no error shown"):
            same([], thunderbird.complaints(), "what was shown")
