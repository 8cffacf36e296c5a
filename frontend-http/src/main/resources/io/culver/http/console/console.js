// Comfort only: every page works without this script.
'use strict';

const root = document.documentElement;
const BUSY_AFTER_MS = 400;
const POLL_MS = 700;
const RETRY_MS = 3000;

/** Follows the system between light and dark, unless the user has chosen one. */
if (!root.dataset.bsTheme) {
    const dark = matchMedia('(prefers-color-scheme: dark)');
    const follow = () => { root.dataset.bsTheme = dark.matches ? 'dark' : 'light'; };
    dark.addEventListener('change', follow);
    follow();
}

/** Tells the server the browser's time zone, for the next page. */
document.cookie = `${root.dataset.zoneCookie}=${Intl.DateTimeFormat().resolvedOptions().timeZone}; Path=/; SameSite=Strict`
    + (location.protocol === 'https:' ? '; Secure' : '');

/** Shows a bar while the next page is slow to come. */
let busyTimer;
function showBusy(isBusy) {
    const bar = document.getElementById('busy');
    bar.firstElementChild.hidden = !isBusy;
}
addEventListener('beforeunload', () => { busyTimer = setTimeout(showBusy, BUSY_AFTER_MS, true); });
addEventListener('pageshow', () => {
    clearTimeout(busyTimer);
    showBusy(false);
});

/** A double click sends a change once. */
const DOUBLE_CLICK_MS = 1000;
let lastSubmit = { form: null, at: 0 };
addEventListener('submit', event => {
    if (event.target === lastSubmit.form && event.timeStamp - lastSubmit.at < DOUBLE_CLICK_MS) {
        event.preventDefault();
    }
    lastSubmit = { form: event.target, at: event.timeStamp };
});

/** Keeps the progress of a task up to date, and loads the page again at its end. */
async function followTask(progress) {
    let wait = POLL_MS;
    try {
        const response = await fetch(location.href);
        if (response.status < 500 && response.status !== 429) {
            const page = new DOMParser().parseFromString(await response.text(), 'text/html');
            const next = page.getElementById('task-progress');
            if (!next) {
                location.reload();
                return;
            }
            if (next.innerHTML !== progress.innerHTML) {
                progress.replaceChildren(...next.childNodes);
            }
        } else {
            wait = RETRY_MS;
        }
    } catch {
        wait = RETRY_MS; // the server is away; the task continues without this page
    }
    setTimeout(followTask, wait, progress);
}

/** One box ticks all rows of its table, and shows whether they are. */
function tickAllBy(all) {
    const rows = [...all.form.querySelectorAll('[name=ticked]')];
    all.hidden = rows.length === 0;
    all.addEventListener('change', () => rows.forEach(it => { it.checked = all.checked; }));
    all.form.addEventListener('change', () => {
        all.checked = rows.every(it => it.checked);
        all.indeterminate = !all.checked && rows.some(it => it.checked);
    });
}

addEventListener('DOMContentLoaded', () => {
    document.querySelectorAll('#tick-all').forEach(tickAllBy);
    const progress = document.getElementById('task-progress');
    if (progress) {
        setTimeout(followTask, POLL_MS / 2, progress);
    }
});
