"""What each client of POP3 must do: load all mail, then only new mail, then delete it."""

from collections.abc import Callable, Sequence

from .failure import Skip
from .mails import LATE, MAILS
from .message import Message, same, same_except
from .observer import Observer
from .trial import Trial, wait_until

SENT = [mail if mail.octets.endswith(b"\n") else Message(mail.octets + b"\r\n") for mail in MAILS]
"""POP3 cannot send a last line without an end."""


def begin(trial: Trial, *version_command: str) -> Observer:
    """As Trial.begin, and returns a connection to INBOX."""
    if not (trial.server.pop3_port and trial.server.pop3_tls_port):
        raise Skip("the ports of POP3 are not given: see run --help")
    trial.begin(*version_command)
    inbox = Observer(trial.server, "INBOX")
    if inbox.status("", "MESSAGES"):
        raise Skip("INBOX has mail, which this trial would delete")
    return inbox


def download(
    trial: Trial,
    inbox: Observer,
    fetch: Callable[[bool], object],
    loaded: Callable[[], list[Message]],
    added: Sequence[str],
    sent: Sequence[Message] = SENT,
) -> None:
    """
    fetch(deletes) runs the client once, and loaded() returns all that it has.
    The client adds the header fields in added, and writes the test mail as in sent.
    """
    try:
        with trial.step("log in, load"):
            inbox.append("", *MAILS)
            fetch(False)
            same_except(added, sent, loaded(), "the loaded mail")
            same(MAILS, inbox.messages(""), "INBOX")

        with trial.step("load only new mail"):
            inbox.append("", LATE)
            fetch(False)
            same_except(added, [*sent, LATE], loaded(), "the loaded mail")

        with trial.step("delete"):
            fetch(True)
            wait_until(lambda: not inbox.status("", "MESSAGES"), "INBOX is empty")
            same_except(added, [*sent, LATE], loaded(), "the loaded mail")
    finally:
        inbox.expunge("", lambda message: True)
