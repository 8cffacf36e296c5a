"""Generates a Python client from the server's OpenAPI file, and uses it as a hosting panel would.

Usage: panel.py URL TOKEN IMAP_PORT DIRECTORY
"""

import datetime
import imaplib
import os
import pathlib
import subprocess
import sys
import urllib.request
import venv

GENERATOR = "org.openapitools:openapi-generator-cli:7.27.0"
ROOT = pathlib.Path(__file__).resolve().parents[4]
ACCOUNT, PASSWORD = "ada@example.org", "correct horse"


def generate(url: str, directory: pathlib.Path) -> None:
    """The generator refuses a description that is not valid."""
    copy = ["dependency:copy", f"-Dartifact={GENERATOR}", f"-DoutputDirectory={directory}", "-Dmdep.stripVersion"]
    subprocess.run([ROOT / "mvnw", "-q", "-N", *copy], cwd=ROOT, check=True)
    with urllib.request.urlopen(url + "/openapi.json") as response:
        (directory / "openapi.json").write_bytes(response.read())
    options = ["-g", "python", "-i", "openapi.json", "-o", "client", "-p", "packageName=culver,generateSourceCodeOnly=true"]
    subprocess.run(
        ["java", "-jar", "openapi-generator-cli.jar", "generate", *options], cwd=directory, check=True, stdout=subprocess.DEVNULL
    )
    venv.create(directory / "venv", with_pip=True)
    subprocess.run([directory / "venv/bin/pip", "-q", "install", "pydantic", "python-dateutil", "urllib3"], check=True)


def expect(expected: object, actual: object) -> None:
    if expected != actual:
        sys.exit(f"expected {expected}, got {actual}")


def use(url: str, token: str, imap_port: int) -> None:
    import culver

    client = culver.ApiClient(culver.Configuration(host=url, access_token=token))
    accounts = culver.AccountApi(client)
    accounts.account_add(culver.AccountAddArguments(account=ACCOUNT, password=PASSWORD))
    accounts.account_quota(culver.AccountQuotaArguments(account=ACCOUNT, storage="2G"))
    expect(2 << 30, accounts.account_show(ACCOUNT).storage.limit)

    with imaplib.IMAP4("127.0.0.1", imap_port) as imap:
        imap.login(ACCOUNT, PASSWORD)
        imap.create("Invoices")
        for number in range(3):
            imap.append("Invoices", "", "", b"Subject: %d\r\n\r\n" % number)
        then = datetime.datetime.now(datetime.timezone.utc)
        while not accounts.account_history(ACCOUNT, since=then + datetime.timedelta(milliseconds=1)).changes:
            imap.create("Later")
            imap.delete("Later")
        imap.delete("Invoices")

        arguments = culver.AccountRestoreArguments(account=ACCOUNT, at=then, mailbox="Invoices")
        number = accounts.account_restore(arguments).task
        while (task := culver.TaskApi(client).task_wait(number)).state in ("waiting", "running"):
            pass
        expect("done", task.state)
        expect(("OK", [b"3"]), imap.select("Invoices"))

    try:
        accounts.account_show("nobody@example.org")
        sys.exit("an unknown account was shown")
    except culver.ApiException as refusal:
        expect("NO_SUCH_ACCOUNT", refusal.data.code)


def main() -> None:
    url, token, imap_port, directory = sys.argv[1:]
    work = pathlib.Path(directory).resolve()
    if pathlib.Path(sys.prefix).resolve() == work / "venv":
        use(url, token, int(imap_port))
    else:
        generate(url, work)
        python = work / "venv/bin/python"
        os.execve(python, [python, *sys.argv], {**os.environ, "PYTHONPATH": str(work / "client")})


if __name__ == "__main__":
    main()
