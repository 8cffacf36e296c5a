#!/usr/bin/env python3
"""fetchmail: POP3 with STLS and UIDLs."""

from judge import Maildir, Trial, pop3

with Trial("fetchmail") as trial:
    inbox = pop3.begin(trial, "fetchmail", "--version")
    server = trial.server
    near = Maildir(trial.scratch / "near").make()
    fingerprint = ":".join(f"{octet:02X}" for octet in bytes.fromhex(server.certificate_digest("md5")))
    config = trial.write(
        "fetchmailrc",
        f"""
        set invisible
        poll {server.host} port {server.pop3_port} protocol pop3 uidl
            user "{server.user}" password "{server.password}" sslproto "tls1.2+" no sslcertck sslfingerprint "{fingerprint}"
            no rewrite mda "cat >{near.folder}/new/$$"
        """,
    )
    files = ("--fetchmailrc", config, "--idfile", trial.scratch / "ids", "--pidfile", trial.scratch / "pid")

    def fetch(deletes: bool) -> None:
        # fetchmail ends with 1 if there is no new mail.
        script = 'fetchmail "$@"; [ $? -le 1 ]'
        trial.run("sh", "-c", script, "sh", "--verbose", *files, *(["--nokeep", "--flush"] if deletes else ["--keep"]))

    pop3.download(trial, inbox, fetch, near.messages, ["Received"])
