"""Makes requests from the OpenAPI file with Schemathesis. Arguments: the server's address, a token, and a folder for packages.

No request may get a 5xx, or a response that the file does not describe. One that the file allows may get 400 only for a reason in
BEYOND_SCHEMAS. Allowed requests have ASCII texts: the rules for other names need Unicode normalization, which no pattern can state.
"""

import json
import re
import subprocess
import sys
from collections import Counter
from pathlib import Path

ADDRESS, TOKEN, FOLDER = sys.argv[1:4]
PACKAGES = ["schemathesis==4.32.5", "hypothesis==6.179.0"]
SEED, EXAMPLES = 1, 20
HEADERS = {"Authorization": f"Bearer {TOKEN}"}
ADA = "ada@example.org"

LEFT_OUT = r"import|account/(move|open)|receiver/(add|test)|site/(?!status).*|event/follow|task/wait"
"""They connect elsewhere, or wait."""

BEYOND_SCHEMAS = [
    # The value must be one that the server has returned, or must fit what is stored.
    r"after: (give|not) the value of next",
    r"no such file",
    r"does not have this alias",
    r"the note needs a text",
    r"since: the account was restored",
    r"needs a standard quota for storage",
    r"The code is wrong",
    r"several accounts have had the name|has given up the name",
    # A schema cannot compare values.
    r"is in the past|must be (after from|later than (--)?since|in the years)|this UID is given twice",
    # The text has a grammar of its own.
    r"script: |Password hash: ",
]

if sys.prefix != FOLDER:
    python = str(Path(FOLDER, "bin/python"))
    if not Path(python).exists():
        subprocess.run([sys.executable, "-m", "venv", FOLDER], check=True)
    subprocess.run([python, "-m", "pip", "install", "-q", "--disable-pip-version-check", *PACKAGES], check=True)
    sys.exit(subprocess.run([python, "-B", *sys.argv], check=False).returncode)


def main():
    import jsonschema_rs
    import requests
    import schemathesis
    from hypothesis import HealthCheck, Phase, given, seed, settings
    from hypothesis.errors import Unsatisfiable
    from schemathesis.core.failures import FailureGroup

    session = requests.Session()
    session.trust_env = False
    document = session.get(ADDRESS + "/openapi.json").json()
    faults, statuses = {}, Counter()

    def prepare():
        """Most names do not exist, which would hide the rules for the other arguments."""
        session.post(ADDRESS + "/api/v1/account/add", headers=HEADERS, json={"account": ADA, "none": True})
        session.post(ADDRESS + "/api/v1/domain/add", headers=HEADERS, json={"domain": "example.org"})

    def send(case, is_allowed):
        response = case.call(base_url=ADDRESS, session=session, headers=HEADERS)
        statuses[is_allowed, response.status_code] += 1
        refused = case.operation.definition.raw.get("x-refused-parameters")
        query = {name: {"true": True, "false": False}.get(str(value), value) for name, value in (case.query or {}).items()}
        is_allowed = is_allowed and not (refused and jsonschema_rs.is_valid(refused, query))
        fault = None
        if response.status_code >= 500 or (is_allowed and response.status_code == 400):
            detail = json.loads(response.content)["detail"]
            if response.status_code >= 500 or not any(re.search(reason, detail) for reason in BEYOND_SCHEMAS):
                fault = f"{response.status_code} {detail}"
        try:
            case.operation.validate_response(response)
        except (AssertionError, FailureGroup) as wrong:
            fault = str(wrong)
        if fault:
            faults.setdefault((case.path, fault[:30]), f"{case.path}: {fault[:200]!r} for {case.query or case.body!r:.300}")

    def fuzz(operation, mode, is_allowed):
        @seed(SEED)
        @settings(max_examples=EXAMPLES, database=None, deadline=None, phases=[Phase.generate], suppress_health_check=list(HealthCheck))
        @given(operation.as_strategy(generation_mode=mode))
        def run(case):
            send(case, is_allowed)
            arguments = case.query or case.body
            if isinstance(arguments, dict) and {"account", "domain"} & set(arguments):
                arguments.update({name: value for name, value in {"account": ADA, "domain": "example.org"}.items() if name in arguments})
                arguments.pop("presentPassword", None)  # each wrong one is delayed
                send(case, is_allowed)

        prepare()
        try:
            run()
        except (Unsatisfiable, schemathesis.core.control.SkipTest):
            if is_allowed:
                faults[operation.path, ""] = f"{operation.path}: the file allows no request"

    modes = schemathesis.GenerationMode
    for codec, mode in (("ascii", modes.POSITIVE), ("utf-8", modes.POSITIVE), ("utf-8", modes.NEGATIVE)):
        schema = schemathesis.openapi.from_dict(document)
        schema.config.generation.update(codec=codec, with_security_parameters=False)
        for operation in (it.ok() for it in schema.get_all_operations()):
            if not re.fullmatch(f"/api/v1/({LEFT_OUT})", operation.path):
                fuzz(operation, mode, codec == "ascii")
    print(*faults.values(), sep="\n")
    print(f"{sum(statuses.values())} requests; by whether the file allows them, and by status: {sorted(statuses.items())}")
    return bool(faults)


sys.exit(main())
