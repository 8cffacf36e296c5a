"""A person at the console: they find links, buttons and fields by their texts."""

import base64
import hashlib
import hmac
import os
import struct
import time
from contextlib import contextmanager
from pathlib import Path
from urllib.parse import urlsplit

from judge import Failure, true, wait_until
from judge.browser import Browser

PORT = os.environ["CONSOLE_PORT"]
SECURE = f"https://localhost:{PORT}"
PLAIN = f"http://localhost:{PORT}"
"""Its cookie has another name, so the browser can have a second login there."""
PASSWORD = os.environ["CONSOLE_PASSWORD"]
PICTURES = Path(os.environ["CONSOLE_PICTURES"])
DESKTOP, PHONE = 1000, 360
FIRST_SCREEN = 550
"""The height that a small phone has for a page, between the bars of its browser."""
TAB, ENTER = "\ue004", "\ue007"
MOST_TABS = 60
ELEMENT = "element-6066-11e4-a52e-4f735466cecf"
"""WebDriver's key for the id of an element."""


def equal(expected, found, what):
    true(expected == found, f"{what}: expected {expected!r}, found {found!r}")


def one_time_code(seed, steps_ahead=0):
    return code_of_step(seed, int(time.time()) // 30 + steps_ahead)


def code_of_step(seed, step):
    """RFC 6238 §4"""
    counter = struct.pack(">Q", step)
    digest = hmac.digest(base64.b32decode(seed), counter, hashlib.sha1)
    return f"{struct.unpack_from('>I', digest, digest[-1] & 15)[0] % 2**31 % 10**6:06}"


class Visitor(Browser):
    def __init__(self, trial):
        super().__init__(trial, Path(__file__).with_name("session.js").read_text(encoding="utf-8"), acceptInsecureCerts=True)
        self._axe = Path(os.environ["CONSOLE_AXE"]).read_text(encoding="utf-8")
        self.routes = set()
        PICTURES.mkdir(parents=True, exist_ok=True)
        self.devtools("Emulation.setTimezoneOverride", timezoneId="Europe/Berlin")
        self._screen(DESKTOP, "light")

    def run(self, script, *arguments):
        return self._send("/execute/sync", {"script": script, "args": arguments})

    def address(self):
        return self._send("/url", method="GET")

    def open(self, path):
        """Goes to a page of the same origin."""
        here = urlsplit(self.address())
        self.go(f"{here.scheme}://{here.netloc}{path}")

    def reload(self):
        self._send("/refresh", {})

    def text(self):
        return self.run("return document.body.innerText").replace("\xa0", " ")

    def progress(self):
        """How much the task of this page has done, or 0 if the page shows no running task."""
        return self.run("return document.querySelector('#task-progress progress')?.value ?? 0")

    def reads(self, *texts):
        """Waits until the page has these texts. A task may take any time, but its bar must not stand still."""
        try:
            while not self._says(texts):
                self._await_texts_or_progress(texts)
        except Failure as missed:
            raise Failure(f"{missed}; {self.address()} says: {self.text()[-600:]}") from None

    def reads_at(self, path, text):
        """Loads a page until it has this text."""
        wait_until(lambda: self.open(path) or text in self.text(), f"{path} says {text}")

    def lacks(self, *texts):
        shown = self.text()
        equal([], [text for text in texts if text in shown], f"what {self.address()} must not say")

    def press(self, text):
        """Clicks the first link or button that begins with this text, and waits for the next page."""
        control = f"(self::a or self::button) and starts-with(normalize-space(), '{text}')"
        button = self._find(f"//main//*[{control}]") or self._find(f"//*[{control}]")
        true(button, f"{self.address()} has nothing that says {text}: {self.text()[-600:]}")
        self._leaving(lambda: self._send(f"/element/{button}/click", {}))

    def confirm(self, text):
        """Presses a button that asks first."""
        self.press(text)
        self.reads("Are you sure?")
        self.press("Yes, do it")

    def tick(self, *values):
        self.run("document.querySelectorAll('[type=checkbox]').forEach(it => { it.checked = arguments[0].includes(it.value); })", values)

    def unfold(self, text):
        self._send(f"""/element/{self._find(f"//summary[normalize-space()='{text}']")}/click""", {})

    def fill(self, **values):
        """Sets fields by their ids, as pasting or choosing does."""
        script = """
            for (const [id, value] of Object.entries(arguments[0])) {
                document.getElementById(id)[value === true ? 'checked' : 'value'] = value;
            }"""
        self.run(script, {name.replace("_", "-"): value for name, value in values.items()})

    def value(self, field):
        return self.run("return document.getElementById(arguments[0]).value", field)

    def choose_file(self, file):
        self._send(f"""/element/{self._find("//input[@type='file']")}/value""", {"text": str(file)})

    def type(self, keys):
        actions = [{"type": kind, "value": key} for key in keys for kind in ("keyDown", "keyUp")]
        self._send("/actions", {"actions": [{"type": "key", "id": "keyboard", "actions": actions}]})

    def tab_to(self, text):
        for _ in range(MOST_TABS):
            self.type(TAB)
            if self.focused().startswith(text):
                true(self.showsFocus(), f"one sees that the focus is on {text}")
                return
        raise Failure(f"the tab key does not reach {text}")

    def enter(self):
        self._leaving(lambda: self.type(ENTER))

    def log_in(self, name, origin=SECURE, **more):
        self.go(origin + "/login")
        self.fill(**{"name": name, "password": PASSWORD, **more})
        self.press("Log in")
        self.reads("Log out")

    def log_in_by_token(self, variable="CONSOLE_TOKEN"):
        self.go(SECURE + "/login")
        self.unfold("Administrators with a token")
        self.fill(token=os.environ[variable])
        self.press("Log in with the token")

    def in_another_tab(self, action):
        first = self._send("/window", method="GET")
        self._send("/window", {"handle": self._send("/window/new", {"type": "tab"})["handle"]})
        action()
        self._send("/window", method="DELETE")
        self._send("/window", {"handle": first})

    def text_of_frame(self):
        self._send("/frame", {"id": 0})
        text = self.text()
        self._send("/frame", {"id": None})
        return text

    def inspect(self, picture=None, phone_picture=None):
        """Checks the page: light on a desktop, and dark on a phone."""
        self.routes.add("GET " + urlsplit(self.address()).path)
        self.routes.update(self.sentForms())
        self.devtools("Runtime.evaluate", expression=self._axe)
        for width, theme, name in ((PHONE, "dark", phone_picture), (DESKTOP, "light", picture)):
            self._screen(width, theme)
            equal([], self.violations(theme), f"the faults of {self.address()}, {theme}")
            if name:
                self._photograph(name, width)

    def sees_the_first_row(self):
        """The timeline's first row needs no scrolling, nor does its button."""
        end = self.run("return document.querySelector('main .entry').getBoundingClientRect().bottom + scrollY")
        true(end <= FIRST_SCREEN, f"the first row ends at {end} pixels, below the first screen")

    @contextmanager
    def on_a_phone(self):
        self._screen(PHONE, "dark")
        yield
        self._screen(DESKTOP, "light")

    def _says(self, texts):
        shown = self.text()
        return all(text in shown for text in texts)

    def _await_texts_or_progress(self, texts):
        done = self.progress()
        wait_until(lambda: self._says(texts) or self.progress() > done, f"the page says {texts}")

    def _screen(self, width, theme):
        self.devtools("Emulation.setDeviceMetricsOverride", width=width, height=700, deviceScaleFactor=1, mobile=False)
        self.devtools("Emulation.setScrollbarsHidden", hidden=True)
        features = [{"name": "prefers-color-scheme", "value": theme}, {"name": "prefers-reduced-motion", "value": "reduce"}]
        self.devtools("Emulation.setEmulatedMedia", features=features)

    def _photograph(self, name, width):
        height = min(860, self.run("return document.body.offsetHeight"))
        clip = {"x": 0, "y": 0, "width": width, "height": height, "scale": 0.8}
        shot = self.devtools("Page.captureScreenshot", format="webp", quality=50, clip=clip, captureBeyondViewport=True)
        (PICTURES / f"{name}.webp").write_bytes(base64.b64decode(shot["data"]))

    def _find(self, path):
        found = self._send("/elements", {"using": "xpath", "value": path})
        return found[0][ELEMENT] if found else None

    def _leaving(self, action):
        self.run("document.isLeft = true")
        action()
        wait_until(lambda: self.run("return !document.isLeft && document.readyState === 'complete'"), "the next page is there")
