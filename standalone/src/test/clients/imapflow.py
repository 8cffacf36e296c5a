#!/usr/bin/env python3
"""imapflow, a Node.js library. judge/session.py describes the session."""

import shutil
from pathlib import Path

from judge import Skip, Trial
from judge.npm import fetch
from judge.session import go_through

HERE = Path(__file__).resolve().parent / "imapflow"

with Trial("imapflow") as trial:
    if not shutil.which("npm"):
        raise Skip("npm is not installed")
    trial.begin("node", "--version", needs=("IDLE",))
    modules = fetch(HERE, trial.scratch)
    go_through(trial, "node", HERE / "session.js", NODE_PATH=str(modules))
