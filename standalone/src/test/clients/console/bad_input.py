"""What goes wrong, and what others try."""

import os
import ssl
import threading
from dataclasses import replace
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from urllib.parse import quote

from judge import Observer, true

from .visitor import PASSWORD, PLAIN, SECURE, equal

BOB = "bob@example.org"
MARKUP = os.environ["CONSOLE_MARKUP"]
SHOWN = MARKUP.replace("\u202e", "[U+202E]").replace("\u200f", "[U+200F]")


def orders(trial):
    return Observer(replace(trial.server, user=BOB, password=PASSWORD), "Orders").status("", "MESSAGES")


def no_room(_, you):
    you.press("Undo: 5")
    you.reads("The account has no room for this: it needs", "are free", "Nothing was changed.")
    you.inspect()
    you.press("Choose which come back")
    you.reads("5 messages deleted from Orders")


def being_moved(_, you):
    you.go(PLAIN + "/timeline?account=moving@example.org")
    you.press("Undo: 5")
    you.reads("The account is being moved to another server, so nothing can be changed")
    you.press("Overview")
    you.reads("It cannot be changed")


def ended_in_another_tab(trial, you):
    you.log_in(BOB)
    you.press("Show messages: 5")

    def log_out():
        you.go(SECURE)
        you.press("Log out")
        you.reads("You are logged out")
        you.routes.add("POST /logout")

    you.in_another_tab(log_out)
    you.press("Undo: 5")
    you.reads("Your session has ended", "Nothing was changed")
    equal(0, orders(trial), "the messages of Orders")


def another_site(trial, you):
    """Another port of the same host is the same site, so the browser sends its cookie."""
    you.log_in(BOB)
    you.press("Show messages: 5")
    change = you.run("return document.querySelector('main form[method=post]').action")
    page = f"""<!DOCTYPE html><title>Another site</title>
        <main><form method="post" action="{change}"><button>Win a prize</button></form></main>
        <iframe src="{SECURE}/timeline"></iframe>
        <script>
            const tried = promise => promise.then(response => response.type, () => 'refused');
            const outcomes = Promise.all([
                tried(fetch('{change}', {{ method: 'POST', mode: 'no-cors', credentials: 'include' }})),
                tried(fetch('{SECURE}/timeline', {{ credentials: 'include' }})),
                tried(fetch('{SECURE}/api/v1/caller/show', {{ credentials: 'include' }}))]);
        </script>""".encode()

    class OtherSite(BaseHTTPRequestHandler):
        def do_GET(self):
            self.send_response(200)
            self.send_header("Content-Type", "text/html")
            self.end_headers()
            self.wfile.write(page)

        def log_message(self, *_):
            pass

    tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    tls.load_cert_chain(trial.server.certificate, os.environ["CONSOLE_KEY"])
    for scheme in ("https", "http"):
        with ThreadingHTTPServer(("localhost", 0), OtherSite) as site:
            if scheme == "https":
                site.socket = tls.wrap_socket(site.socket, server_side=True, do_handshake_on_connect=False)
            threading.Thread(target=site.serve_forever, args=(0.05,), daemon=True).start()
            you.go(f"{scheme}://localhost:{site.server_port}/")
            equal(["refused"] * 3, you.run("return outcomes"), "what its script could read")
            true("Culver" not in you.text_of_frame(), "its frame shows nothing of the console")
            you.press("Win a prize")
            you.reads("This request came from another site")
            site.shutdown()
    equal(0, orders(trial), "the messages of Orders")


def two_people_without_script(trial, you):
    """Bob and support have the same row open."""
    you.devtools("Emulation.setScriptExecutionDisabled", value=True)
    you.go(SECURE + "/timeline")
    you.press("Show messages: 5")

    def support():
        you.go(f"{PLAIN}/timeline?account={BOB}")
        you.press("Show messages: 5")
        you.press("Undo: 5")
        you.reads("5 messages are back")

    you.in_another_tab(support)
    equal(None, you.run("return document.documentElement.dataset.bsTheme"), "what the page's script would set")
    you.press("Undo: 5")
    you.reads("somebody else, or another tab, has brought it back already")
    equal(5, orders(trial), "the messages of Orders")
    you.devtools("Emulation.setScriptExecutionDisabled", value=False)


def stays_text(you, *texts):
    you.reads(*texts)
    equal([], you.faults(), f"the faults of {you.address()}")


def markup_of_a_user(_, you):
    you.log_in(os.environ["CONSOLE_MARKUP_USER"])
    stays_text(you, f"deleted from {SHOWN}", "'><i id=injected>&amp; (127")
    you.press("Show messages")
    stays_text(you, SHOWN, "next line")
    you.inspect()
    you.press("Undo for the ticked")
    you.reads("Please tick at least one")
    you.tick(you.run("return document.querySelector('[type=checkbox]').value"))
    you.press("Undo for the ticked")
    stays_text(you, "1 message is back", SHOWN)
    you.open("/timeline/story?q=" + quote(MARKUP))
    stays_text(you, SHOWN)
    you.press('"')
    stays_text(you, f"Arrived in {SHOWN}")
    you.open("/timeline/past?at=" + os.environ["CONSOLE_MARKUP_TIME"])
    stays_text(you, SHOWN)
    you.press('Restore …: "')
    stays_text(you, "1 message will come back", SHOWN)
    you.inspect()
    you.press("Restore")
    stays_text(you, "1 message is back")
    for page in ("Overview", "App passwords", "Safety", "Get mail back", "Every change"):
        you.press(page)
        stays_text(you, SHOWN)
    stays_text(you, "<i id=injected>")
    you.press("Vacation reply")
    note = f"\n</textarea>{MARKUP}\n.\n\\"
    you.fill(on=True, subject=MARKUP, text=note)
    you.press("Save")
    stays_text(you, "The note is on")
    equal([MARKUP, note], [you.value("subject"), you.value("text")], "the stored note")
    you.press("Filters")
    you.fill(value=MARKUP, fileInto=MARKUP)
    you.press("Add")
    stays_text(you, f"contains {SHOWN}", f"File it in {SHOWN}")
    you.press("Sharing")
    you.fill(mailbox=MARKUP, present=PASSWORD, **{"with": MARKUP})
    you.press("Share")
    stays_text(you, "The marked field")
    equal(MARKUP, you.value("with"), "what was entered")
    you.inspect()
    you.fill(present=PASSWORD, **{"with": BOB})
    you.press("Share")
    stays_text(you, f"{SHOWN} with {BOB}")
    for page in ("/sharing", "/safety"):
        you.press("Let somebody send")
        you.inspect()
        you.fill(sender=BOB, present=PASSWORD)
        you.press("Allow sending")
        you.open(page)
        you.press(f"Remove: {BOB}")
        you.open("/sharing")
        you.lacks("may send mail under")


def markup_for_an_administrator(trial, you):
    you.log_in_by_token()
    for path in ("/people?q=injected", "/accounts?domain=markup.example", "/tasks"):
        you.open(path)
        stays_text(you, "<i/id=injected>")
    you.open("/domains/add?domain=" + quote(MARKUP))
    stays_text(you, "There is no such page")
    you.open("/domains")
    you.fill(domain="markup.example", displayName=MARKUP)
    you.press("Add")
    stays_text(you, SHOWN)
    equal(MARKUP, you.value("displayName"), "the name in its field")
    you.press("Domains")
    stays_text(you, SHOWN)
    you.press("markup.example")
    you.confirm("Remove these settings")

    you.open("/accounts/add")
    cell = (MARKUP + "\nrefused: line 0").replace('"', '""')
    you.choose_file(trial.write("markup.csv", "account,password\n" + f'"{cell}",secret\n' * 150))
    you.press("Check the file")
    stays_text(you, "<i id=injected>&amp;", "All wrong lines")
    you.press("All wrong lines")
    you.routes.add("GET /tasks/report")
    equal("text/plain", you.run("return document.contentType"), "the type of the report")
    stays_text(you, "<i id=injected>&amp;")
    equal(150, len(you.text().splitlines()), "the lines of the report")
