"""A release of the chart, in the cluster of kubectl."""

import base64
import json
import ssl
import subprocess
import sys
import time
from collections.abc import Callable
from pathlib import Path
from typing import Any

CHART = str(Path(__file__).parent.parent / "chart")


def run(*command: str, text: str = "") -> str:
    """Returns the output; ends the program if the command fails."""
    done = subprocess.run(command, input=text, capture_output=True, text=True, check=False)
    require(done.returncode == 0, " ".join(command) + "\n" + done.stdout + done.stderr)
    return done.stdout


def require(holds: object, failure: str) -> None:
    if not holds:
        sys.exit("failed: " + failure)


def report(text: str) -> None:
    print(time.strftime("%X"), text, flush=True)


def wait_for(what: str, condition: Callable[[], object], seconds: int = 600) -> int:
    """Returns the seconds that it took."""
    start = time.monotonic()
    while not condition():
        require(time.monotonic() - start < seconds, f"waited {seconds} seconds for {what}")
        time.sleep(3)
    return round(time.monotonic() - start)


class Release:
    def __init__(self, namespace: str, options: list[str]) -> None:
        self.namespace = namespace
        self.options = options

    def kubectl(self, *arguments: str, text: str = "") -> str:
        return run("kubectl", "-n", self.namespace, *arguments, text=text)

    def get(self, *arguments: str) -> Any:
        return json.loads(self.kubectl("get", *arguments, "-o", "json"))

    def helm(self, verb: str, *arguments: str) -> str:
        return run("helm", verb, "mail", *arguments, "-n", self.namespace, "--timeout=15m")

    def install(self, *options: str) -> None:
        self.helm("install", CHART, "--create-namespace", "--wait", *self.options, *options)

    def upgrade(self, *options: str) -> None:
        self.helm("upgrade", CHART, "--wait", *self.options, *options)

    def refusal(self, values: str) -> str:
        """What Helm prints for an upgrade that must fail."""
        command = ["helm", "upgrade", "mail", CHART, "-n", self.namespace, *self.options, "--set", values]
        done = subprocess.run(command, capture_output=True, text=True, check=False)
        require(done.returncode != 0, f"{values} was accepted")
        return done.stdout + done.stderr

    def pods(self, role: str = "") -> Any:
        return self.get("pods", "-l", "app.kubernetes.io/" + (f"component={role}" if role else "name=culver"))["items"]

    def identities(self, role: str = "") -> set[str]:
        return {it["metadata"]["uid"] for it in self.pods(role)}

    def settle(self) -> None:
        """Waits until all pods are ready, and none is stopping."""

        def serves(pod: Any) -> bool:
            return "deletionTimestamp" not in pod["metadata"] and any(it["ready"] for it in pod["status"].get("containerStatuses", []))

        wait_for("the pods", lambda: all(serves(it) for it in self.pods()))

    def address(self, service: str) -> str:
        return str(self.get("service", service)["spec"]["clusterIP"])

    def tls(self) -> ssl.SSLContext:
        """Trusts the certificate for mail programs."""
        secret, key = ("culver-trial", "imap.crt") if "trial=true" in self.options else ("imap-certificate", "tls.crt")
        context = ssl.create_default_context(cadata=base64.b64decode(self.get("secret", secret)["data"][key]).decode())
        context.check_hostname = False
        return context

    def verdict(self) -> str:
        command = ["kubectl", "-n", self.namespace, "exec", "deployment/mailbox", "--", "culver", "cluster", "check"]
        return subprocess.run(command, capture_output=True, text=True, check=False).stdout

    def admit(self, network: str) -> None:
        """Lets this machine deliver mail and read metrics."""
        rule = {"from": [{"ipBlock": {"cidr": network}}], "ports": [{"port": 1024}, {"port": 8143}]}
        policy = {"podSelector": {"matchLabels": {"app.kubernetes.io/name": "culver"}}, "ingress": [rule]}
        manifest = {"apiVersion": "networking.k8s.io/v1", "kind": "NetworkPolicy", "metadata": {"name": "proof"}, "spec": policy}
        self.kubectl("apply", "-f", "-", text=json.dumps(manifest))
