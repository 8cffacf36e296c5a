"""One browser goes through all steps. Each continues where the one before has ended."""

import os
import shutil

from judge import Skip, Trial, same

from . import accidents, bad_input, officers, second_day, sign_on, staff, users
from .visitor import Visitor

STEPS = [
    sign_on.provider_is_away,
    users.bring_back_by_keyboard,
    users.undo_a_phone,
    users.look_into_the_past,
    users.set_things_up,
    users.choose_german_and_dark,
    staff.support_without_consent,
    users.change_credentials,
    bad_input.no_room,
    staff.support_after_a_lost_phone,
    bad_input.being_moved,
    bad_input.ended_in_another_tab,
    bad_input.another_site,
    bad_input.two_people_without_script,
    accidents.mend_each_accident,
    users.clean_up_after_an_intruder,
    sign_on.by_openid,
    sign_on.after_a_lock_out,
    sign_on.by_link,
    staff.add_accounts,
    staff.watch_long_work,
    staff.administer,
    second_day.manage_an_account,
    second_day.use_the_table,
    second_day.look_after_a_receiver,
    second_day.let_paused_shares_work_again,
    second_day.look_after_a_domain,
    bad_input.markup_of_a_user,
    bad_input.markup_for_an_administrator,
    second_day.erase_a_deleted_account,
    officers.obey_an_order,
]

with Trial("console") as trial:
    for program in ("chromedriver", "thunderbird", "npm"):
        if not shutil.which(program):
            raise Skip(f"{program} is not installed")
    you = Visitor(trial)
    try:
        for step in STEPS:
            with trial.step(step.__name__.replace("_", " ")):
                step(trial, you)
        with trial.step("each page was checked, and each form sent"):
            same([], sorted(set(os.environ["CONSOLE_ROUTES"].split(",")) - you.routes - set(you.sentForms())), "what was left out")
    finally:
        (trial.scratch / "last.png").write_bytes(you.picture())
        you.close()
