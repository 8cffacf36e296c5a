// Runs in every page before the page's own script.

const refused = [];
addEventListener('securitypolicyviolation', event => refused.push(`${event.violatedDirective} ${event.blockedURI}`));

/** Notes each form that is sent, and whether a page has shown that it waits. */
addEventListener('submit', ({ target, submitter }) => {
    const action = submitter?.hasAttribute('formaction') ? submitter.formAction : target.action;
    sessionStorage.setItem(`${target.method.toUpperCase()} ${new URL(action).pathname}`, 'sent');
});
addEventListener('DOMContentLoaded', () => {
    const bar = document.querySelector('#busy > div');
    const note = () => bar.checkVisibility() && sessionStorage.setItem('busy', bar.innerText.trim());
    if (bar) {
        new MutationObserver(note).observe(bar, { attributes: true });
    }
});

const words = element => element.textContent.replace(/\s+/g, ' ').trim();

globalThis.session = {
    focused: () => words(document.activeElement.labels?.[0] ?? document.activeElement),

    /** Whether one sees where the focus is. */
    showsFocus() {
        const { outlineStyle, boxShadow } = getComputedStyle(document.activeElement);
        return outlineStyle !== 'none' || boxShadow !== 'none';
    },

    noted: key => sessionStorage.getItem(key),

    /** Without searches: their pages count only once axe has checked them. */
    sentForms: () => Object.keys(sessionStorage).filter(key => key.startsWith('POST ')),

    /** What is wrong with a page, apart from what axe finds. */
    faults: () => [
        ...refused,
        ...(document.getElementById('injected') ? ['markup became an element'] : []),
        ...(/[\u200f\u202e]/.test(document.body.innerText + document.title) ? ['a right-to-left mark is in effect'] : []),
        ...(document.documentElement.scrollWidth > innerWidth ? [`it is ${document.documentElement.scrollWidth} pixels wide`] : [])
    ],

    async violations(theme) {
        while (document.documentElement.dataset.bsTheme !== theme) {
            await new Promise(requestAnimationFrame);
        }
        const closed = [...document.querySelectorAll('details:not([open])')];
        closed.forEach(it => { it.open = true; });
        const { violations } = await axe.run({ resultTypes: ['violations'], preload: false });
        const faults = session.faults();
        closed.forEach(it => { it.open = false; });
        return [...faults, ...violations.map(it => `${it.id} (${it.impact}): ${it.nodes[0].html}: ${it.nodes[0].failureSummary}`)];
    }
};
