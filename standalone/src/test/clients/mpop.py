#!/usr/bin/env python3
"""mpop: POP3 with STLS, SASL and pipelining."""

from judge import Maildir, Trial, pop3

with Trial("mpop") as trial:
    inbox = pop3.begin(trial, "mpop", "--version")
    server = trial.server
    near = Maildir(trial.scratch / "near").make()
    config = trial.write(
        "mpoprc",
        f"""
        account default
        host {server.host}
        port {server.pop3_port}
        tls on
        tls_fingerprint {":".join(f"{octet:02X}" for octet in bytes.fromhex(server.certificate_digest("sha256")))}
        auth plain
        user {server.user}
        password "{server.password}"
        uidls_file {trial.scratch}/uidls
        delivery maildir {near.folder}
        """,
    )

    def fetch(deletes: bool) -> None:
        trial.run("mpop", "--file", config, "--keep=off" if deletes else "--keep=on")

    pop3.download(trial, inbox, fetch, near.messages, ["Received"])
