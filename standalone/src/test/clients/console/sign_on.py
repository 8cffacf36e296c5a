"""Logins without a password: at a real OpenID provider, and by a panel's link."""

import json
import os
import re
import shutil
import time
from pathlib import Path
from urllib.request import ProxyHandler, Request, build_opener

from judge import wait_until
from judge.npm import fetch

from .visitor import PLAIN, SECURE

HERE = Path(__file__).with_name("openid")
OLIVIA = "olivia@example.org"
REFUSED = "The single sign-on was refused"


def provider_is_away(trial, you):
    """Starts it afterwards."""
    you.go(SECURE + "/login")
    you.press("Use single sign-on")
    you.reads("The service for single sign-on does not answer")
    you.inspect()
    script = shutil.copy(HERE / "provider.mjs", fetch(HERE, trial.scratch).parent)
    trial.start("node", script, os.environ["CONSOLE_ISSUER"], SECURE, os.environ["CONSOLE_PASSWORD"])
    trial.await_output("provider is ready")


def by_openid(trial, you):
    you.go(SECURE + "/preferences")
    you.press("Log out")
    you.press("Use single sign-on")
    you.fill(name=OLIVIA, forged=True)
    you.press("Sign in")
    you.reads(REFUSED)
    you.inspect()

    you.go(SECURE + "/app-passwords")
    you.press("Use single sign-on")
    you.reads(OLIVIA, "needs a new login first")
    you.fill(name="Phone")
    you.press("Make the password")
    you.reads("You may not do that")
    you.inspect()
    you.press("Log in anew")
    begun = [it for it in you.devtools("Storage.getCookies")["cookies"] if it["name"].endswith("sign_on")]
    you.fill(name=OLIVIA)
    you.press("Sign in")
    you.reads("A new app password")
    you.fill(name="Phone")
    you.press("Make the password")
    you.reads("This is the password for Phone")

    # The same code again, with the right state and verifier.
    you.press("Log out")
    you.devtools("Network.setCookie", name=begun[0]["name"], value=begun[0]["value"], url=SECURE, secure=True)
    you.go(re.findall(r"returns to (\S+)", (trial.scratch / "background.log").read_text(errors="replace"))[-1])
    you.reads(REFUSED)
    you.lacks("Log out")


def after_a_lock_out(_, you):
    """The session at the provider counts only until then."""
    # The provider has revoked its grant, as a code was used twice.
    you.press("Use single sign-on")
    you.fill(name=OLIVIA)
    you.press("Sign in")
    you.reads("Log out")
    you.press("Log out")
    you.press("Use single sign-on")
    you.reads("Log out")
    you.open("/safety/lock-out")
    you.press("Continue")
    you.press("Revoke and end all sessions")
    you.reads("must log in anew at that service")
    ended = int(time.time())
    you.inspect()
    you.press("Log out")
    wait_until(lambda: int(time.time()) > ended, "the second of the lock-out is over")
    you.press("Use single sign-on")
    you.fill(name=OLIVIA)
    you.press("Sign in")
    you.reads("Log out")
    you.press("Log out")


def by_link(_, you):
    token = {"Authorization": "Bearer " + os.environ["CONSOLE_PANEL"]}
    with build_opener(ProxyHandler({})).open(Request(f"{PLAIN}/api/v1/account/login-link?account={OLIVIA}", b"", token)) as response:
        link = json.load(response)["link"]
    for it, outcome in ((os.environ["CONSOLE_OLD_LINK"], "has expired"), (link, "Get mail back"), (link, "was used already")):
        you.go(it)
        you.inspect()
        you.press("Continue")
        you.reads(outcome)
    you.press("Safety")
    you.reads("Link for a login made", "by the administrator panel", "single sign-on")
