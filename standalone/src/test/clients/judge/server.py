"""The address and login of the server under test, in environment variables that programs in any language can read."""

import hashlib
import json
import os
import ssl
import urllib.request
from dataclasses import dataclass
from pathlib import Path


@dataclass(frozen=True)
class Server:
    host: str
    port: int
    tls_port: int
    user: str
    password: str
    certificate: str
    """The server's certificate as a file, for clients that trust a file."""
    issuer: str = ""
    """The OpenID provider whose tokens the server accepts; empty if there is none for the trial."""
    colleague: str = ""
    """Another user, with the same password; empty if the trial has only one."""
    shared: str = ""
    """A mailbox of others, in which both users may read, add and remove messages."""
    moves: bool = False
    """Whether somebody moves the account to another server when a trial prints that it waits for this."""
    pop3_port: int = 0
    """The port for POP3 with STLS; 0 if there is none for the trial."""
    pop3_tls_port: int = 0

    @staticmethod
    def from_environment():
        env = os.environ
        try:
            return Server(
                env["IMAP_HOST"],
                int(env["IMAP_PORT"]),
                int(env["IMAP_TLS_PORT"]),
                env["IMAP_USER"],
                env["IMAP_PASSWORD"],
                env["IMAP_CERTIFICATE"],
                env.get("IMAP_ISSUER", ""),
                env.get("IMAP_COLLEAGUE", ""),
                env.get("IMAP_SHARED", ""),
                bool(env.get("IMAP_MOVES", "")),
                int(env.get("POP3_PORT", 0)),
                int(env.get("POP3_TLS_PORT", 0)),
            )
        except KeyError as missing:
            raise SystemExit(f"{missing} is not set: start this script with ./run")

    def to_environment(self):
        return {
            "IMAP_HOST": self.host,
            "IMAP_PORT": str(self.port),
            "IMAP_TLS_PORT": str(self.tls_port),
            "IMAP_USER": self.user,
            "IMAP_PASSWORD": self.password,
            "IMAP_CERTIFICATE": self.certificate,
            "IMAP_ISSUER": self.issuer,
            "IMAP_COLLEAGUE": self.colleague,
            "IMAP_SHARED": self.shared,
            "IMAP_MOVES": "yes" if self.moves else "",
            "POP3_PORT": str(self.pop3_port),
            "POP3_TLS_PORT": str(self.pop3_tls_port),
        }

    def provider(self):
        """The metadata that the OpenID provider publishes."""
        with urllib.request.urlopen(self.issuer + "/.well-known/openid-configuration", timeout=60) as answer:
            return json.load(answer)

    def certificate_text(self):
        return Path(self.certificate).read_text(encoding="ascii")

    def certificate_digest(self, algorithm):
        """The certificate's fingerprint in lower-case hexadecimal, for clients that trust a fingerprint."""
        return hashlib.new(algorithm, ssl.PEM_cert_to_DER_cert(self.certificate_text())).hexdigest()
