"""Installs the production example, loses namespace and keyspace, and comes back by the commands that the manual prints."""

import hashlib
import imaplib
import json
import os
import re
import subprocess
from pathlib import Path
from typing import Any

from load import Load, checked
from neighbours import EXAMPLES, Cassandra, start_bucket, write_backup_volume
from release import CHART, Release, report, require, run, wait_for

ROOT = Path(CHART).parents[2]
ACCOUNTS = ("ada@example.org", "bob@example.org")
PASSWORD = "a password of the proof"


def printed(page: str, heading: str) -> list[str]:
    """The commands in a section of the manual."""
    section = re.split(r"\n#+ ", (ROOT / page).read_text().split(f"# {heading}\n")[1])[0]
    return re.findall(r"(?m)^ {4,}((?:kubectl|helm|openssl|\./culver|for |\().*?(?:do\n[\s\S]*?done)?)$", section.replace("\\\n", ""))


def type_in(*commands: str) -> None:
    for command in commands:
        last = run("bash", "-ec", command).strip().splitlines()[-1:]
        report(f"$ {' '.join(command.split())[:110]} -> {last}")


def write_values(values: Any) -> None:
    """The example, and after it what differs. Helm takes the documents of a file in their order."""
    Path("mail.yaml").write_text((EXAMPLES / "production.yaml").read_text() + "---\n" + json.dumps(values, indent=1))


def differences(image: str, tools: str, endpoint: str, network: str) -> Any:
    api = json.loads(run("kubectl", "-n", "default", "get", "endpointslice", "kubernetes", "-o", "json"))["endpoints"][0]["addresses"]
    repository, tag = image.rsplit(":", 1)
    # Mail reaches the bucket at once, and is then only there.
    objects = {"settle": "0s", "delete-after": "0s", "delete-rows": True, "single-copy": True}
    config = {"private-networks": "10.0.0.0/8, 172.16.0.0/12, 192.168.0.0/16", "objects": objects, "warm-up": False}
    return {
        # The test cluster has no cert-manager, Prometheus Operator or load balancer.
        "issuer": "",
        "monitoring": False,
        "balancer": {"aws": False, "type": "NodePort"},
        "image": {"repository": repository, "tag": tag},
        "cassandra": {"image": tools},
        "config": {"cassandra": {"datacenter": "datacenter1", "replication-factor": 2}, **config},
        "bucket": {"name": "mail", "endpoint": endpoint, "networks": [network], "keys": True},
        "encryption": True,
        "backup": {"claim": "backup", "keep": 1, "kubectlImage": tools, "apiNetworks": [it + "/32" for it in api]},
        "all": {"replicas": 1, "resources": {"requests": {"cpu": "10m", "memory": "256Mi"}, "limits": {"cpu": 1, "memory": "1536Mi"}}},
        "mailbox": {"replicas": 2},
        "search": {"replicas": 2, "storage": "1Gi"},
    }


def install(release: Release) -> None:
    Path("deploy").symlink_to(ROOT / "deploy")
    Path("culver").write_text(f'#!/bin/sh\nexec "{ROOT}/culver" "$@"\n')
    Path("culver").chmod(0o700)
    run("openssl", "req", "-x509", "-nodes", "-subj", "/CN=imap.example.org", "-keyout", "key.pem", "-out", "chain.pem")
    for name in "objects-keys", "master-keys":
        Path(name).write_text(run("openssl", "rand", "-base64", "32"))
    key, namespace, secret, *helm = printed("deploy/k8s/README.md", "Production")
    type_in(key, namespace, secret + " --from-file=access-key --from-file=secret-key --from-file=objects-keys --from-file=master-keys")
    release.kubectl("create", "-f", "backup-volume.yaml")
    type_in(*printed("deploy/k8s/README.md", "Secrets"), *helm)


def culver(release: Release, *arguments: str, text: str = "") -> str:
    return release.kubectl("exec", "-i", "deployment/mailbox", "--", "culver", *arguments, text=text)


def log_in(release: Release, account: str, password: str = PASSWORD) -> imaplib.IMAP4:
    session = imaplib.IMAP4_SSL(release.address("imap"), ssl_context=release.tls(), timeout=120)
    session.login(account, password)
    return session


def fill(release: Release, account: str) -> None:
    culver(release, "account", "add", account, "--password-file", "-", text=PASSWORD)
    with log_in(release, account) as session:
        checked(session.create("Projects"))
        for number in range(60):
            # Every tenth is large enough for the bucket.
            body = os.urandom(200_000 if number % 10 == 0 else 500).hex("\n", 38).replace("\n", "\r\n")
            flags = ("(\\Seen)", "(\\Flagged $Work)", "")[number % 3]
            checked(session.append(("INBOX", "Projects")[number // 30], flags, "", f"Subject: {number}\r\n\r\n{body}\r\n".encode()))
        session.select()
        checked(session.store("2:4", "+FLAGS", "\\Deleted"))
        checked(session.expunge())


def contents(release: Release, account: str) -> list[tuple[str, str, str]]:
    """Folder, UID with date and flags, and hash of each message."""
    found = []
    with log_in(release, account) as session:
        for folder in "INBOX", "Projects":
            session.select(folder, readonly=True)
            for part in session.fetch("1:*", "(UID INTERNALDATE FLAGS BODY.PEEK[])")[1]:
                if isinstance(part, tuple):
                    words = sorted(set(re.split(r"[ ()]+", part[0].decode())) - {"\\Recent"})
                    found.append((folder, " ".join(words), hashlib.sha256(part[1]).hexdigest()))
    require(len(found) == 57, f"{account} has {len(found)} messages")
    return found


def back_up(release: Release, name: str) -> None:
    release.kubectl("create", "job", name, "--from=cronjob/backup")
    release.kubectl("wait", "--for=condition=Complete", "job/" + name, "--timeout=10m")


def files(storage: Path) -> dict[Path, str]:
    return {it: hashlib.sha256(it.read_bytes()).hexdigest() for it in storage.rglob("*") if it.is_file()}


def refuses_other_keys(release: Release) -> None:
    """The secret changes in place, which no template can notice."""
    right = release.get("secret/mailbox")["data"]
    for name, other in ("credential-keys", "objects-keys"), ("objects-keys", "credential-keys"), ("master-keys", "objects-keys"):
        release.kubectl("patch", "secret/mailbox", "-p", json.dumps({"data": {**right, name: right[other]}}))
        refusal = release.refusal("lmtp.replicas=1")
        require("the store needs keys" in refusal or "is encrypted with master key" in refusal, refusal)
    release.kubectl("patch", "secret/mailbox", "-p", json.dumps({"data": right}))
    report("the hook refuses each wrong key")


def install_by_mistake(release: Release, storage: Path) -> None:
    """With the old values on an empty keyspace, as Argo CD would."""
    before = files(storage)
    type_in(*printed("docs/operating/backup.md", "If the namespace is lost")[:2])
    release.helm("install", CHART, *release.options)

    def log(selector: str) -> str:
        return subprocess.run(["kubectl", "-n", "culver", "logs", "-l", selector], capture_output=True, text=True, check=False).stdout

    wait_for("the refusal of the bucket", lambda: "restore its backup" in log("app.kubernetes.io/component=mailbox"))
    release.kubectl("create", "job", "mistake", "--from=cronjob/backup")
    wait_for("the refusal of the backup", lambda: "has backups of another" in log("job-name=mistake"))
    run("kubectl", "delete", "namespace", "culver")
    require(files(storage) == before, "the backups have changed")
    report("an install with the old values, and its backup job, harm no backup")


def restore(release: Release, values: Any) -> None:
    commands = printed("docs/operating/backup.md", "If the namespace is lost")
    require(len(commands) <= 8, f"the manual has {len(commands)} commands")
    values["config"]["cassandra"]["keyspace"] = "restored"
    write_values(values)
    type_in(*commands[:-1])
    roles = {it["metadata"]["labels"]["app.kubernetes.io/component"] for it in release.pods()}
    require(roles == {"mailbox", "search"}, f"the store is open to {roles}")
    require("a secret of" not in json.dumps(release.get("jobs,pods")), "Cassandra's password is in a Job")
    values["backup"]["directory"] = "/backup/restored"
    write_values(values)
    type_in(commands[-1])


def autoscale(release: Release, network: str) -> None:
    release.admit(network)
    load = Load(release, 4)
    load.after("at rest")

    def identities() -> set[str]:
        return release.identities() | {it["metadata"]["uid"] for it in release.get("pvc")["items"]}

    before = identities()
    release.upgrade("--set", "all.maxReplicas=5")
    require(load.after("autoscaling turned on") == (0, 0) and identities() == before, "turning it on has had an effect")
    # As the autoscaler would, which has no metrics here.
    release.kubectl("scale", "deployment/lmtp", "--replicas=2")
    release.settle()
    before = identities()
    refusal = release.refusal("all.maxReplicas=0")
    require("set lmtp.replicas=2" in refusal, refusal)
    release.upgrade("--set", "lmtp.replicas=2")
    require(load.after("autoscaling turned off") == (0, 0) and identities() == before, "turning it off has had an effect")
    require(not release.get("hpa")["items"], "an autoscaler is left")
    release.upgrade()
    load.verify()


def production(image: str, tools: str, network: str, address: str, directory: Path) -> None:
    """Leaves the namespaces culver and cassandra, and the files of the operator in the directory."""
    storage = directory / "backup"
    storage.mkdir(parents=True)
    os.chdir(directory)
    write_backup_volume(storage)
    values = differences(image, tools, start_bucket(address), network)
    write_values(values)
    cassandra = Cassandra(tools, storage, network)
    release = Release("culver", ["-f", "mail.yaml"])
    install(release)
    for account in ACCOUNTS:
        fill(release, account)
    app_password = culver(release, "account", "app-password", "add", ACCOUNTS[0], "phone").split()[-1]
    moved = culver(release, "objects", "move")
    require(" 12 deleted from the store" in moved, moved)
    mail = {it: contents(release, it) for it in ACCOUNTS}
    back_up(release, "first")
    type_in(*printed("docs/operating/backup.md", "What to keep outside the cluster"))
    refuses_other_keys(release)

    run("kubectl", "delete", "namespace", "culver")
    cassandra.run("DROP KEYSPACE culver")
    install_by_mistake(release, storage)
    restore(release, values)
    require({it: contents(release, it) for it in ACCOUNTS} == mail, "the restored mail differs")
    log_in(release, ACCOUNTS[0], app_password).logout()
    require("accounts with plain data: 0 of" in culver(release, "encryption", "status"), "the store is not encrypted")
    report("each message is back, with its flags, date and UID")

    back_up(release, "second")
    culver(release, "account", "delete", "--now", ACCOUNTS[0])
    type_in(*printed("docs/operating/backup.md", "Restore one account on Kubernetes"))
    require(contents(release, ACCOUNTS[0]) == mail[ACCOUNTS[0]], "the mail of the restored account differs")
    log_in(release, ACCOUNTS[0], app_password).logout()
    report("an account alone is back")
    autoscale(release, network)
