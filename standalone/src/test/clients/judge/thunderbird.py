"""Thunderbird on a virtual screen. Thunderbird itself logs its IMAP commands."""

import json
import os
import re
import shutil
from pathlib import Path

from .failure import Failure, Skip
from .marionette import Marionette
from .message import same
from .trial import wait_until

SESSION = Path(__file__).resolve().parents[1] / "thunderbird/session.js"
LOOPBACK = "127.0.0.1"
"""For logins by token, Thunderbird needs a host name with a dot."""
COMMAND = re.compile(r"S-(.*):SendData: (.*)")
REFUSAL = re.compile(r"CreateNewLineFromSocket: ((?:\*|\d+) (?:NO|BAD) .*)")


class Thunderbird(Marionette):
    """Starts Thunderbird with a new profile. A proxy that does not exist blocks all connections but those to the server."""

    def __init__(self, trial, name):
        self.folder = trial.scratch / name
        self._log = None
        self._commands = []
        self._refusals = []
        trial.write(
            f"{name}/user.js",
            f"""
            user_pref("app.update.enabled", false);
            user_pref("datareporting.policy.dataSubmissionEnabled", false);
            user_pref("mail.biff.show_alert", false);
            user_pref("mail.inappnotifications.enabled", false);
            user_pref("mail.server.default.autosync_offline_stores", false);
            user_pref("mail.provider.suppress_dialog_on_startup", true);
            user_pref("mail.shell.checkDefaultClient", false);
            user_pref("mailnews.database.global.indexer.enabled", false);
            user_pref("mailnews.start_page.enabled", false);
            user_pref("marionette.port", 0);
            user_pref("network.proxy.type", 1);
            user_pref("network.proxy.socks", "127.0.0.1");
            user_pref("network.proxy.socks_port", 9);
            user_pref("network.proxy.socks_remote_dns", true);
            user_pref("network.proxy.no_proxies_on", "{trial.server.host}");
            """,
        )
        trial.env.update(MOZ_LOG="IMAP:3,sync", MOZ_LOG_FILE=str(self.folder / "imap"))
        options = ("--new-instance", "--marionette", "--remote-allow-system-access")
        self.program = trial.start("thunderbird", "--profile", self.folder, *options)
        port = self.folder / "MarionetteActivePort"
        wait_until(lambda: port.exists() and port.read_text(), "Thunderbird has started")
        super().__init__(int(port.read_text()), SESSION.read_text(encoding="utf-8"))

    def commands(self):
        """The IMAP commands so far, each with the folder of its connection."""
        self._listen()
        return self._commands

    def refusals(self):
        self._listen()
        return self._refusals

    def _listen(self):
        """Reads what was logged since the last call: a large account makes a log of gigabytes."""
        if self._log is None:
            self._log = open(self.folder / "imap.moz_log", "rb")  # pylint: disable=consider-using-with
        while (line := self._log.readline()).endswith(b"\n"):
            text = line.decode("utf-8", "replace").rstrip("\r\n")
            if command := COMMAND.search(text):
                self._commands.append(command.groups())
            elif refusal := REFUSAL.search(text):
                self._refusals.append(refusal[1])
        self._log.seek(-len(line), os.SEEK_CUR)  # an incomplete line

    def idles(self, path):
        sent = [command for folder, command in self.commands() if folder == path]
        return sent and sent[-1].endswith("IDLE")

    def end(self):
        """Quits Thunderbird. Fails if it has shown an error, or if the server has refused a command."""
        same([], self.complaints(), "what was shown")
        self.quit()
        self.program.wait(60)
        same([], self.refusals(), "the refusals")

    def __enter__(self):
        return self

    def __exit__(self, kind, error, trace):
        """Explains a failure by a screenshot and by what the server has refused."""
        if kind is Failure and self.program.poll() is None:
            (self.folder / "screen.png").write_bytes(self.picture())
            raise Failure(f"{error}; refused were {self.refusals()}")


def provider_extension(trial):
    """Tells Thunderbird where the users of a server log in: it knows only large providers by itself."""
    metadata = trial.server.provider()
    manifest = {
        "manifest_version": 2,
        "name": "Company login",
        "version": "1",
        "browser_specific_settings": {"gecko": {"id": "login@example.org"}},
        "oauth_provider": {
            "issuer": "login.example.org",
            "clientId": "thunderbird",
            "authorizationEndpoint": metadata["authorization_endpoint"],
            "tokenEndpoint": metadata["token_endpoint"],
            "redirectionEndpoint": "http://localhost/thunderbird",
            "usePKCE": True,
            "hostnames": [LOOPBACK],
            "scopes": "openid",
        },
    }
    return trial.write("extension/manifest.json", json.dumps(manifest)).parent


def start_screen(trial):
    """Starts Xvfb, which picks a free display number and prints it when it is ready."""
    if not shutil.which("Xvfb"):
        raise Skip("Xvfb is not installed")
    reader, writer = os.pipe()
    trial.start("Xvfb", "-displayfd", writer, "-nolisten", "tcp", pass_fds=[writer])
    os.close(writer)
    with open(reader, encoding="ascii") as answer:
        trial.env.update(DISPLAY=f":{answer.readline().strip()}", GDK_BACKEND="x11", MOZ_ENABLE_WAYLAND="0")
