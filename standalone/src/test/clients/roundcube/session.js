// The actions of the trial in Roundcube: they call the functions behind its buttons. The browser loads this in every page.
'use strict';

const rows = () => [...document.querySelectorAll('#messagelist tbody tr')].filter(row => row.checkVisibility());
const subject = row => row.querySelector('.subject a').textContent.trim();
const complaints = () => JSON.parse(sessionStorage.complaints ?? '[]');
const frame = name => document.querySelector(name).contentWindow;

/** Whether a page is loaded and waits for no response. */
const isReady = ({ document, rcmail, jQuery }) =>
    document.readyState === 'complete' && rcmail?.loaded && !rcmail.busy && jQuery.active === 0;

/** Roundcube ignores commands while it is busy, such as with the preview that follows a selection. */
async function command(name, ...properties) {
    while (rcmail.busy) {
        await new Promise(resolve => setTimeout(resolve, 10));
    }
    rcmail.command(name, ...properties);
}

function select(subjects) {
    const [control, byMouse] = [1, true];
    const chosen = rows().filter(row => subjects.includes(subject(row)));
    chosen.forEach((row, place) => rcmail.message_list.select_row(row.uid, place && control, byMouse));
}

async function source(uid) {
    const query = { _uid: uid, _mbox: rcmail.env.mailbox, _save: 1, _token: rcmail.env.request_token };
    const octets = new Uint8Array(await (await fetch(rcmail.url('viewsource', query))).arrayBuffer());
    return btoa(octets.reduce((text, octet) => text + String.fromCharCode(octet), ''));
}

document.addEventListener('DOMContentLoaded', () => globalThis.rcmail?.addEventListener('message', shown => {
    if (['error', 'warning'].includes(shown.type)) {
        sessionStorage.complaints = JSON.stringify([...complaints(), shown.message]);
    }
}));

globalThis.session = {
    complaints,

    isAt: task => isReady(window) && rcmail.task === task,

    signIn(user, password) {
        document.querySelector('#rcmloginuser').value = user;
        document.querySelector('#rcmloginpwd').value = password;
        document.querySelector('#rcmloginsubmit').click();
    },

    /** Logs in on the page of the identity provider. */
    enterName(name) {
        const form = document.querySelector('form');
        form.username.value = name;
        form.submit();
    },

    folders: () => [...document.querySelectorAll('#mailboxlist a')].map(link => link.rel),

    open: path => document.querySelector(`#mailboxlist a[rel="${path}"]`).click(),

    subjects: () => rows().map(subject),

    /** The listed messages in Base64, as the button "Download" returns them. */
    download: () => Promise.all(rows().map(row => source(row.uid))),

    select: (...subjects) => select(subjects),

    text: () => frame('#messagecontframe').document.querySelector('#messagebody')?.textContent,

    search(text) {
        document.querySelector('#mailsearchform').value = text;
        return command('search');
    },

    command,

    /** The check for new mail that Roundcube does every minute. */
    refresh: () => rcmail.refresh(),

    nameFolder(parent, name) {
        const page = frame('#preferences-frame');
        const form = page.document.querySelector('form');
        if (!isReady(page) || !form) {
            return false;
        }
        form._name.value = name;
        form._parent.value = parent;
        page.rcmail.command('save');
        return true;
    },

    listedFolders: () => [...document.querySelectorAll('#subscription-table a')].map(link => link.textContent)
};
