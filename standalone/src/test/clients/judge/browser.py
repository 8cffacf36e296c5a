"""Headless Chromium, driven by ChromeDriver."""

import base64
import json
import os
import urllib.error
import urllib.request

from .failure import Failure

SWITCHES = [
    "headless",
    "disable-background-networking",
    "disable-component-update",
    "disable-gpu",
    "disable-quic",
    "disable-sync",
    "no-first-run",
    "host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE localhost, EXCLUDE 127.0.0.1",
]


class Browser:
    """Calls a method of the object `session`, which the script creates in every page, and awaits its promise."""

    def __init__(self, trial, script, **capabilities):
        trial.start("chromedriver", "--port=0")
        port = trial.await_output(r"ChromeDriver was started successfully on port (\d+)")[1]
        self._url = f"http://localhost:{port}/session"
        switches = [*SWITCHES, f"user-data-dir={trial.scratch}/chromium"]
        if os.geteuid() == 0:
            switches.append("no-sandbox")  # required when run as root
        wanted = {"alwaysMatch": {"goog:chromeOptions": {"args": switches}, **capabilities}}
        self._url += "/" + self._send("", {"capabilities": wanted})["sessionId"]
        self.devtools("Page.addScriptToEvaluateOnNewDocument", source="(() => {" + script + "})()")

    def __getattr__(self, method):
        return lambda *arguments: self._send(
            "/execute/sync", {"script": f"return session.{method}(...arguments)", "args": arguments}
        )

    def go(self, url):
        self._send("/url", {"url": url})

    def devtools(self, command, **parameters):
        """Sends a command of the Chrome DevTools Protocol."""
        return self._send("/goog/cdp/execute", {"cmd": command, "params": parameters})

    def picture(self):
        """A screenshot as PNG."""
        return base64.b64decode(self._send("/screenshot", method="GET"))

    def close(self):
        self._send("", method="DELETE")

    def _send(self, path, body=None, method="POST"):
        text = None if body is None else json.dumps(body).encode()
        request = urllib.request.Request(self._url + path, text, {"Content-Type": "application/json"}, method=method)
        try:
            with urllib.request.urlopen(request, timeout=60) as answer:
                return json.load(answer)["value"]
        except urllib.error.HTTPError as error:
            details = json.load(error)["value"]
            raise Failure(f"{path}: {details['message']}") from None
