#!/usr/bin/env python3
"""Thunderbird sends mail to its own user through an MTA: with the password, an app password and a token."""

import os
from dataclasses import asdict, replace
from pathlib import Path

from judge import Observer, Skip, Trial, same, wait_until
from judge.thunderbird import LOOPBACK, Thunderbird, provider_extension, start_screen

SENDING = Path(__file__).resolve().parent / "thunderbird/sending.js"
TITLE = "Sent by Thunderbird with "


def send(trial, thunderbird, inbox, name, password):
    def has_arrived():
        if not password:
            thunderbird.enterName(server.user)
        return TITLE + name in [mail.subject() for mail in inbox.messages("")]

    server = replace(trial.server, host=LOOPBACK, password=password)
    with trial.step(f"send with {name}"):
        thunderbird.send(asdict(server), int(os.environ["SMTP_PORT"]), server.certificate_text(), TITLE + name)
        wait_until(has_arrived, "the message is in INBOX")


with Trial("thunderbird_sending") as trial:
    if not (os.environ.get("SMTP_PORT") and os.environ.get("SMTP_APP_PASSWORD") and trial.server.issuer):
        raise Skip("it needs an MTA, an app password and a provider: see README.md")
    trial.begin("thunderbird", "--version")
    inbox = Observer(trial.server, "INBOX")
    start_screen(trial)
    with trial.step("start"):
        thunderbird = Thunderbird(trial, "sending")
        thunderbird._run(SENDING.read_text(encoding="utf-8"))  # pylint: disable=protected-access
        thunderbird.install(provider_extension(trial))
    with thunderbird:
        send(trial, thunderbird, inbox, "the password", trial.server.password)
        send(trial, thunderbird, inbox, "an app password", os.environ["SMTP_APP_PASSWORD"])
        send(trial, thunderbird, inbox, "a token", "")
        with trial.step("no error shown"):
            same([], thunderbird.complaints(), "what was shown")
            thunderbird.quit()
    inbox.expunge("", lambda mail: mail.subject().startswith(TITLE))
