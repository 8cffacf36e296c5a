"""What an administrator does without a shell."""

import base64
import csv
import io
import plistlib
import threading
import zipfile
from http.server import BaseHTTPRequestHandler, HTTPServer

from judge import true

from .bad_input import MARKUP, SHOWN, stays_text
from .visitor import PASSWORD, SECURE, equal

EDITH = "edith.clarke@example.org"


def downloaded(you, path):
    you.routes.add("GET " + path)
    script = """return fetch(document.querySelector(`a[href^='${arguments[0]}']`).href)
        .then(it => it.arrayBuffer()).then(it => [...new Uint8Array(it)])"""
    return bytes(you.run(script, path))


def manage_an_account(trial, you):
    you.open("/account?account=edith@example.org")
    you.fill(person="=Edith Clarke " + MARKUP)
    you.press("Save the name")
    you.fill(new="battery staple", repeated="battery staple")
    you.press("Change the password")
    you.reads("The password is changed")
    you.fill(newName=EDITH)
    you.press("Rename")
    you.fill(alias="@example.org")
    you.press("Add")
    you.reads("@example.org: all mail for unknown names", "edith@example.org")
    you.press("Remove: edith@")
    you.lacks("edith@example.org")
    profile = plistlib.loads(downloaded(you, "/account/profile"))["PayloadContent"][0]
    equal((EDITH, "imap.example.org"), (profile["EmailAddress"], profile["IncomingMailServerHostName"]), "her Apple profile")
    you.unfold("Import mail")
    you.choose_file(trial.write("mbox", "From a Thu Jan  1 00:00:00 2026\nSubject: Graphs\n\nText\n\n"))
    you.press("Import the file")
    you.reads("Messages imported: 1")
    you.press("Overview")
    you.press("Export all mail")
    you.reads("Messages exported: 1")
    archive = zipfile.ZipFile(io.BytesIO(downloaded(you, "/tasks/download")))
    true(any(b"Graphs" in archive.read(name) for name in archive.namelist()), "the export has the message")
    you.press("Overview")
    you.unfold("Import mail")
    you.fill(server=f"localhost:{trial.server.tls_port}", user="bob@example.org", password=PASSWORD)
    you.press("Import from the server")
    you.reads("certificate")

    you.press("Overview")
    you.press("Delete the account")
    you.inspect("confirm")
    you.press("Cancel")
    you.confirm("Delete the account")
    you.reads("can be restored until")
    you.inspect()
    you.press("Restore")
    stays_text(you, "The account is back", SHOWN)
    you.open("/account?account=alan@example.org")
    you.confirm("Delete it for good")
    you.reads("deleted for good")
    you.open("/account?account=ada@example.org")
    you.inspect("manage")


def use_the_table(_, you):
    you.open("/accounts?domain=example.org")
    you.press("Storage")
    equal("ada@example.org", you.run("return document.querySelector('tbody a').textContent"), "the largest account")
    rows = list(csv.DictReader(io.StringIO(downloaded(you, "/accounts/csv").decode("utf-8-sig"))))
    you.reads(f"{len(rows)} accounts in all")
    equal(["'=Edith Clarke " + MARKUP], [it["person"] for it in rows if it["account"] == EDITH], "her name in the file")
    you.tick(EDITH, "charles@example.org", "moving@example.org")
    you.fill(what="quota", storage="2G")
    you.confirm("Apply")
    you.reads("2 accounts are changed", "moving@example.org: ")
    you.inspect()
    you.press("Done")
    you.fill(q="Clarke Edith")
    you.press("Show")
    stays_text(you, SHOWN, "of 2 GiB")
    you.run("document.getElementById('tick-all').click()")
    you.fill(what="delete")
    you.confirm("Apply")
    you.reads("1 account is deleted")

    you.press("Groups")
    you.fill(name="sales@example.org", user="bob@example.org")
    you.press("Add")
    you.fill(address="bob@example.org")
    you.press("Use this address")
    you.reads("has this address")
    you.fill(address="orders@example.org")
    you.press("Use this address")
    you.inspect("groups")
    you.confirm("Remove: orders")
    you.fill(address="offers@example.org")
    you.press("Use this address")
    you.press("Remove: bob")
    you.reads("There are none", "unless you delete it", "offers@example.org")
    you.press("Groups")
    you.reads("sales@example.org: no users")
    you.press("sales@")
    you.confirm("Delete the group")
    you.reads("Saved")
    you.lacks("sales@example.org: no users")


def look_after_a_receiver(_, you):
    class Receiver(BaseHTTPRequestHandler):
        def do_POST(self):
            self.rfile.read(int(self.headers["Content-Length"]))
            self.send_response(204)
            self.end_headers()

        def log_message(self, *_):
            pass

    with HTTPServer(("127.0.0.1", 0), Receiver) as receiver:
        threading.Thread(target=receiver.serve_forever, args=(0.05,), daemon=True).start()
        you.press("Webhooks")
        you.fill(name="panel", domain="example.org", address=f"http://127.0.0.1:{receiver.server_port}/", kind_account=True)
        you.press("Add")
        you.reads("whsec_")
        you.press("Done")
        you.inspect("receivers")
        you.press("panel")
        you.press("Make a test call")
        you.reads("has accepted the call")
        receiver.shutdown()
    you.press("Make a test call")
    you.reads("has not accepted the call")
    you.confirm("Make a new secret")
    you.reads("whsec_")
    you.open("/account?account=charles@example.org")
    you.press("Disable the account")
    you.reads_at("/attention", "The webhook panel is behind")
    you.reads("grace@example.org is nearly full", "Suspicious login to grace", "failed", "No backup", "certificate for clients ends")
    you.inspect("attention")
    you.press("The webhook panel")
    you.inspect()
    you.confirm("Remove")
    you.reads("There are none")


def let_paused_shares_work_again(_, you):
    you.open("/account?account=bob@example.org")
    you.press("Disable the account")
    you.open("/sharing?account=bob@example.org")
    you.reads("Shares are paused", "This share is paused")
    you.inspect()
    you.press("Let them work again")
    you.reads("ada@example.org")
    you.lacks("Shares are paused", "This share is paused")
    you.open("/account?account=bob@example.org")
    you.press("Enable the account")
    you.reads("The account is enabled")


def look_after_a_domain(trial, you):
    you.open("/domains/audit?domain=example.org")
    you.inspect("audit")
    you.open("/domains/show?domain=example.org")
    you.fill(user="bob@example.org")
    you.press("Appoint")
    you.press("Remove: bob")
    logo = trial.scratch / "logo.png"
    picture = base64.b64decode(you.run("return document.createElement('canvas').toDataURL().split(',')[1]"))
    for octets, outcome in (
        (b"<svg><script>alert(1)</script></svg>", "no picture"),
        (picture + bytes(50 << 20), "A logo can have"),
        (picture, "Saved"),
    ):
        logo.write_bytes(octets)
        you.choose_file(logo)
        you.press("Upload")
        you.reads(outcome)
    you.fill(brand=MARKUP, colour="#ffff00")
    you.press("Save the look")
    you.press("What administrators have done")
    you.reads("bob@example.org was appointed as support", f"edith@example.org was renamed to {EDITH}", "by the administrator chief")
    you.inspect()

    you.log_in("bob@example.org")
    stays_text(you, SHOWN)
    equal(300, you.run("return document.querySelector('.brand img').naturalWidth"), "the width of the logo")
    true(you.run("return getComputedStyle(document.querySelector('.brand')).color").endswith(", 0)"), "the brand is a yellow")
    you.routes.add("GET /login/logo")
    you.inspect()
    you.go(SECURE + "/attention")
    you.reads("You may not do that")


def erase_a_deleted_account(_, you):
    you.log_in_by_token()
    you.open("/accounts/undelete")
    you.confirm("Erase: " + EDITH)
    you.reads("The erasure is ordered")
    you.lacks(EDITH)
