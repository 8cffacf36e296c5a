"""Dovecot and Cyrus from Debian's packages, and Culver: on loopback, with one certificate. They need root."""

import base64
import imaplib
import os
import random
import re
import socket
import ssl
import subprocess
import tempfile
from pathlib import Path

from judge import Trial, wait_until

from .switch import free_port

USER = "ada"
PASSWORD = "secret"
CULVER = Path(__file__).resolve().parents[5] / "culver"
HOUR = 3600


def new_trial(name: str) -> Trial:
    """A trial in a directory that the servers' users can enter."""
    scratch = Path(tempfile.mkdtemp(prefix="culver-provider-"))
    scratch.chmod(0o755)
    certificate = scratch / "certificate.pem"
    request = "req -x509 -newkey rsa:2048 -nodes -subj /CN=localhost -addext subjectAltName=DNS:localhost".split()
    subprocess.run(["openssl", *request, "-out", certificate, "-keyout", scratch / "key.pem"], check=True, capture_output=True)
    (scratch / "key.pem").chmod(0o644)
    os.environ.update(CLIENTS_SCRATCH=str(scratch), IMAP_HOST="localhost", IMAP_PORT="0", IMAP_TLS_PORT="0")
    os.environ.update(IMAP_USER=USER, IMAP_PASSWORD=PASSWORD, IMAP_CERTIFICATE=str(certificate))
    print(f"  files are in {scratch}", flush=True)
    return Trial(name)


def message(subject: str, size: int = 3000) -> bytes:
    """Its text cannot be compressed, so that the octets of a connection show whether it was loaded."""
    text = base64.encodebytes(random.randbytes(size * 3 // 4)).replace(b"\n", b"\r\n")
    header = f"From: bob@example.org\r\nDate: 1 Jan 2026 10:00:00 +0000\r\nSubject: {subject}\r\n"
    return f"{header}Message-ID: <{random.getrandbits(64)}@example.org>\r\n\r\n".encode() + text


class MailServer:
    """IMAP and POP3 over TLS."""

    def __init__(self, trial: Trial, name: str) -> None:
        self.trial = trial
        self.name = name
        self.folder = trial.scratch / name
        self.folder.mkdir()
        self.certificate = trial.server.certificate
        self.key = Path(self.certificate).with_name("key.pem")
        self.imap, self.pop3 = free_port(), free_port()
        self.program: subprocess.Popen[bytes]

    def _start(self, *command: object) -> None:
        self.program = self.trial.start(*command, start_new_session=True)
        wait_until(self._listens, f"{self.name} listens", 600)

    def _listens(self) -> bool:
        with socket.socket() as probe:
            return probe.connect_ex(("127.0.0.1", self.pop3)) == 0

    def __enter__(self):
        return self

    def __exit__(self, *_: object) -> None:
        self.program.terminate()
        self.program.wait(60)

    def log_in(self, user: str = USER) -> imaplib.IMAP4_SSL:
        client = imaplib.IMAP4_SSL("localhost", self.imap, ssl_context=ssl.create_default_context(cafile=self.certificate))
        client.sock.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        client.login(user, PASSWORD)
        return client

    def fill(self, folders: list[str], count: int, user: str = USER) -> None:
        """Gives each folder this many messages, and a gap at UID 1."""
        with self.log_in(user) as client:
            for name in folders:
                client.create(f'"{name}"')
                client.subscribe(f'"{name}"')
                for first in range(0, count + 1, 500):
                    client.send(f'a APPEND "{name}"'.encode())
                    for number in range(first, min(first + 500, count + 1)):
                        octets = message(f"number {number}")
                        flags = rb"\Deleted" if number == 0 else rb"\Seen" if number % 3 else b""
                        client.send(b" (%s) {%d+}\r\n%s" % (flags, len(octets), octets))
                    client.send(b"\r\n")
                    while not (line := client.readline()).startswith(b"a "):
                        pass
                    assert line.startswith(b"a OK"), line
                client.select(f'"{name}"')
                client.close()

    def deliver(self, subject: str) -> None:
        with self.log_in() as client:
            assert client.append("INBOX", "", "", message(subject))[0] == "OK"

    def status(self, name: str, items: str, user: str = USER) -> list[int]:
        with self.log_in(user) as client:
            line = str(client.status(f'"{name}"', f"({items})")[1][0])
            return [int(re.findall(item + r" (\d+)", line)[-1]) for item in items.split()]

    def cpu_seconds(self) -> float:
        """Of its process, and of the children that have ended."""
        fields = Path(f"/proc/{self.program.pid}/stat").read_text(encoding="utf-8").rpartition(")")[2].split()
        return sum(map(int, fields[11:15])) / os.sysconf("SC_CLK_TCK")


class Dovecot(MailServer):
    def __init__(self, trial: Trial, prefix: str) -> None:
        super().__init__(trial, "dovecot")
        (self.folder / "mail").mkdir()
        trial.run("chown", "nobody", self.folder / "mail")
        self.configuration = trial.write(
            "dovecot/dovecot.conf",
            f"""
            base_dir = {self.folder}/run
            state_dir = {self.folder}/state
            log_path = {self.folder}/log
            protocols = imap pop3
            listen = 127.0.0.1
            ssl_cert = <{self.certificate}
            ssl_key = <{self.key}
            mail_location = mdbox:~/mdbox
            mail_fsync = never
            mail_max_userip_connections = 0
            namespace inbox {{
              inbox = yes
              prefix = {prefix}
              separator = {"." if prefix else "/"}
            }}
            passdb {{
              driver = static
              args = password={PASSWORD}
            }}
            userdb {{
              driver = static
              args = uid=nobody gid=nogroup home={self.folder}/mail/%u
            }}
            """
            + self._service("imap", self.imap)
            + self._service("pop3", self.pop3),
        )
        self.configuration.chmod(0o644)
        self.prefix = prefix
        self._start("dovecot", "-F", "-c", self.configuration)

    @staticmethod
    def _service(protocol: str, port: int) -> str:
        listeners = f"inet_listener {protocol} {{\nport = 0\n}}\ninet_listener {protocol}s {{\nport = {port}\n}}"
        return f"\nservice {protocol}-login {{\nservice_count = 0\n{listeners}\n}}\n"

    def take_back(self, culver: MailServer) -> None:
        """The way back of the manual."""
        settings = f"""imapc_host=localhost imapc_port={culver.imap} imapc_ssl=imaps imapc_user={USER} imapc_password={PASSWORD}
            imapc_features=modseq ssl_client_ca_file={self.certificate}"""
        settings += " imapc_list_prefix=INBOX namespace/inbox/prefix=" if self.prefix else ""
        options = [word for setting in settings.split() for word in ("-o", setting)]
        self.trial.run("doveadm", "-c", self.configuration, *options, "sync", "-1", "-R", "-u", USER, "imapc:", timeout=HOUR)


class Cyrus(MailServer):
    """Its packages conflict with Dovecot's, so they may be unpacked in the directory that CYRUS_ROOT names."""

    def __init__(self, trial: Trial, prefix: str) -> None:
        super().__init__(trial, "cyrus")
        root = Path(os.environ.get("CYRUS_ROOT", "/"))
        programs = root / "usr/lib/cyrus/bin"
        for part in ("state", "mail"):
            (self.folder / part).mkdir()
        settings = trial.write(
            "cyrus/imapd.conf",
            f"""
            configdirectory: {self.folder}/state
            defaultpartition: default
            partition-default: {self.folder}/mail
            cyrus_user: nobody
            cyrus_group: nogroup
            allowplaintext: yes
            sasl_pwcheck_method: auxprop
            sasl_auxprop_plugin: sasldb
            sasl_sasldb_path: {self.folder}/passwords
            sasl_mech_list: PLAIN
            tls_server_cert: {self.certificate}
            tls_server_key: {self.key}
            unixhierarchysep: {"no" if prefix else "yes"}
            altnamespace: {"no" if prefix else "yes"}
            autocreate_quota: 0
            """,
        )
        services = trial.write(
            "cyrus/cyrus.conf",
            f"""
            START {{
              recover cmd="{programs}/ctl_cyrusdb -C {settings} -r"
            }}
            SERVICES {{
              imaps cmd="{programs}/imapd -s -C {settings}" listen="127.0.0.1:{self.imap}"
              pop3s cmd="{programs}/pop3d -s -C {settings}" listen="127.0.0.1:{self.pop3}"
            }}
            EVENTS {{
            }}
            """,
        )
        trial.run("saslpasswd2", "-p", "-c", "-f", self.folder / "passwords", USER, input=PASSWORD.encode())
        trial.run("chown", "-R", "nobody:nogroup", self.folder)
        libraries = f"LD_LIBRARY_PATH={root}/usr/lib/x86_64-linux-gnu:{root}/lib/x86_64-linux-gnu"
        self._start("env", libraries, programs / "master", "-C", settings, "-D", "-M", services, "-p", self.folder / "pid")

    def take_back(self, culver: MailServer) -> None:
        """Appends the new mail in its order, which gives it the same UIDs."""
        [first] = self.status("INBOX", "UIDNEXT")
        with culver.log_in() as source, self.log_in() as target:
            source.select("INBOX", readonly=True)
            for response in source.uid("FETCH", f"{first}:*", "BODY.PEEK[]")[1][::2]:
                assert target.append("INBOX", "", "", response[1])[0] == "OK"


class Culver(MailServer):
    def __init__(self, trial: Trial) -> None:
        super().__init__(trial, "culver")
        trial.env["HOME"] = os.environ["HOME"]  # for a build
        ports = f"--port=0 --tls-port={self.imap} --pop3-port=0 --pop3-tls-port={self.pop3}".split()
        keys = trial.scratch / "credential-keys"
        keys.write_text("Z" * 42 + "A=\n")
        trial.env["CULVER_MAILBOX_CREDENTIAL_KEYS"] = str(keys)  # for the import
        self._start(*self.command("serve", *ports, f"--certificate={self.certificate}", f"--key={self.key}"))
        trial.env["HOME"] = str(trial.scratch)

    def command(self, *words: object) -> list[str]:
        return [str(word) for word in (CULVER, *words, f"--data={self.folder}")]

    def run(self, *words: object) -> str:
        return str(self.trial.run(*self.command(*words), timeout=HOUR).decode())

    def import_words(self, old: MailServer) -> list[str]:
        source = f"--from=imaps://localhost:{old.imap} --pop3-from=pop3s://localhost:{old.pop3}".split()
        return ["import", "--keep-uids", *source, f"--authority={self.certificate}", f"--password={PASSWORD}"]
