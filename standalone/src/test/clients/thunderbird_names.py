#!/usr/bin/env python3
"""Another server takes over the account: Thunderbird keeps all folders, at once and after its next start, and loads nothing again."""

import re
import sys
from dataclasses import asdict

from judge import Skip, Trial, true, wait_until
from judge.thunderbird import Thunderbird, start_screen

LOADED = re.compile(r"UID fetch (\S+) \(.*BODY", re.IGNORECASE)
"""A command that loads headers or whole messages."""


def update(program):
    """Lists the folders and updates each. Returns their numbers of messages."""
    program.discover()
    return {path: program.update(path) for path in program.folders()}


def loaded(commands):
    """The folders from which something was loaded."""
    return sorted({folder for folder, command in commands if LOADED.search(command)})


def quit_after_update(program, known):
    """Returns what the user would notice."""
    before = len(program.commands())
    found = update(program)
    noticed = [f"loaded again: {folder}" for folder in loaded(program.commands()[before:])]
    noticed += [f"shown: {text}" for text in sorted(set(program.complaints()))]
    noticed += [] if found == known else [f"other folders: {found}"]
    program.quit()
    program.program.wait(60)
    return noticed


with Trial("thunderbird_names") as trial:
    server = trial.server
    if not server.moves:
        raise Skip("nobody moves the account meanwhile: see run --help")
    trial.begin("thunderbird", "--version").close()
    trial.observer = None
    start_screen(trial)
    with Thunderbird(trial, "profile") as thunderbird:
        with trial.step("load all folders"):
            thunderbird.signIn(asdict(server), server.certificate_text(), True)
            wait_until(lambda: not all(path.isascii() for path in thunderbird.folders()), "a name that is not ASCII is listed")
            known = update(thunderbird)
            true(loaded(thunderbird.commands()), "Thunderbird has loaded messages")
            print(f"    {known}")
        print("  Move the account to another server at the same address, then press Enter.", flush=True)
        sys.stdin.readline()
        with trial.step("go on at the other server"):
            at_once = quit_after_update(thunderbird, known)
    with Thunderbird(trial, "profile") as thunderbird:
        with trial.step("start again"):
            thunderbird.resume(server.password)
            later = quit_after_update(thunderbird, known)
    with trial.step("nothing has changed for the user"):
        true(not at_once and not later, f"at once {at_once}; after the next start {later}")
