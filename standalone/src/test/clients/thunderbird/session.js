// The actions of the trial in Thunderbird: they call the functions behind its menus. Marionette loads and calls them.

const { MailServices } = ChromeUtils.importESModule('resource:///modules/MailServices.sys.mjs');
const alerts = [];
let server;
let isLoaded = false;

const pane = () => window.document.getElementById('tabmail').currentAbout3Pane;
const folder = path => path
    .split('/')
    .reduce((parent, name) => parent?.subFolders.find(child => child.name === name), server.rootFolder);
const subject = header => header.mime2DecodedSubject;

function select(subjects) {
    const { gDBView, gFolder, threadTree } = pane();
    const chosen = [...gFolder.messages].filter(header => subjects.includes(subject(header)));
    threadTree.selectedIndices = chosen.map(header => gDBView.findIndexOfMsgHdr(header, true));
}

/** Waits for the end of a copy, because Thunderbird ignores a move that is requested before it. */
const carry = (command, subjects, target) => new Promise(resolve => {
    const listener = {
        QueryInterface: ChromeUtils.generateQI(['nsIMsgFolderListener']),
        msgsMoveCopyCompleted() {
            MailServices.mfn.removeListener(listener);
            resolve();
        }
    };
    MailServices.mfn.addListener(listener, MailServices.mfn.msgsMoveCopyCompleted);
    select(subjects);
    pane().commandController.doCommand(command, target);
});

function octets(header) {
    const stream = Cc['@mozilla.org/binaryinputstream;1'].createInstance(Ci.nsIBinaryInputStream);
    stream.setInputStream(header.folder.getMsgInputStream(header));
    let read = '';
    while (stream.available() > 0) {
        read += stream.readBytes(stream.available());
    }
    stream.close();
    return btoa(read);
}

/** Adds a server, and trusts its certificate. */
function addServer(type, host, port, user, certificate) {
    MailServices.mailSession.addUserFeedbackListener({
        onAlert: message => alerts.push(message),
        onCertError: (_, uri) => alerts.push(`the certificate of ${uri.spec}`)
    });
    const known = Cc['@mozilla.org/security/x509certdb;1'].getService(Ci.nsIX509CertDB);
    const trusted = Cc['@mozilla.org/security/certoverride;1'].getService(Ci.nsICertOverrideService);
    const shown = known.constructX509FromBase64(certificate.replace(/-----.*-----|\s/g, ''));
    trusted.rememberValidityOverride(host, port, {}, shown, false);
    server = MailServices.accounts.createIncomingServer(user, host, type);
    server.port = port;
}

function addAccount() {
    const account = MailServices.accounts.createAccount();
    account.addIdentity(MailServices.accounts.createIdentity()); // without it, INBOX is not loaded
    account.incomingServer = server;
}

globalThis.session = {
    signInByPop3({ host, pop3_port: port, user, password }, certificate) {
        addServer('pop3', host, port, user, certificate);
        server.socketType = Ci.nsMsgSocketType.alwaysSTARTTLS;
        server.password = password;
        addAccount();
    },

    /** Does what the button "Get Messages" does, with or without "Leave messages on server". */
    getByPop3: deletes => new Promise((resolve, reject) => {
        server.QueryInterface(Ci.nsIPop3IncomingServer).leaveMessagesOnServer = !deletes;
        const OnStopRunningUrl = (_, status) => (status ? reject(new Error(`status ${status}`)) : resolve());
        server.getNewMessages(folder('Inbox'), window.msgWindow, { OnStartRunningUrl() {}, OnStopRunningUrl });
    }),

    /** The messages of a local folder, in Base64. */
    stored: path => [...folder(path).messages].map(octets),

    signIn({ host, tls_port: port, user, password }, certificate, condstore) {
        addServer('imap', host, port, user, certificate);
        server.socketType = Ci.nsMsgSocketType.SSL;
        if (password) {
            server.password = password;
        } else {
            server.authMethod = Ci.nsMsgAuthMethod.OAuth2;
        }
        server.setBoolValue('use_condstore', condstore);
        addAccount();
        server.performExpand(window.msgWindow);
    },

    /** Uses the account of an earlier start. */
    resume(password) {
        server = MailServices.accounts.allServers.find(it => it.type === 'imap');
        server.password = password;
        server.performExpand(window.msgWindow);
    },

    /** The paths of all folders. */
    folders() {
        const path = it => (it.parent.isServer ? it.name : `${path(it.parent)}/${it.name}`);
        return server.rootFolder.descendants.map(path).sort();
    },

    /** Looks for new messages in a folder, and returns how many it has then. */
    update: path => new Promise(resolve => {
        const updated = folder(path).QueryInterface(Ci.nsIMsgImapMailFolder);
        const OnStopRunningUrl = () => resolve(updated.getTotalMessages(false));
        updated.updateFolderWithListener(window.msgWindow, { OnStartRunningUrl() {}, OnStopRunningUrl });
    }),

    /** Lists the folders of the server again, as expanding the account does. */
    discover: () => new Promise(resolve => {
        const listener = { OnStartRunningUrl() {}, OnStopRunningUrl: () => resolve() };
        MailServices.imap.discoverAllFolders(server.rootFolder, listener, window.msgWindow);
    }),

    /** Enters a name on the page of the identity provider. Returns false until it is loaded. */
    enterName(name) {
        const page = [...Services.wm.getEnumerator(null)]
            .map(({ document }) => document.getElementById('requestFrame'))
            .find(browser => browser?.currentURI.schemeIs('http') && !browser.webProgress.isLoadingDocument);
        const enter = `
            const form = content.document.querySelector('form');
            form.username.value = ${JSON.stringify(name)};
            form.submit();`;
        page?.messageManager.loadFrameScript(`data:,${encodeURIComponent(enter)}`, false);
        return Boolean(page);
    },

    chooseTrash(path) {
        server.QueryInterface(Ci.nsIImapIncomingServer).trashFolderName = path;
    },

    /** Subscribes to a folder that the window "Subscribe" offers. */
    async subscribe(path) {
        const offered = server.QueryInterface(Ci.nsISubscribableServer);
        await new Promise(resolve => {
            offered.subscribeListener = { OnDonePopulating: resolve };
            offered.startPopulating(window.msgWindow, true, false);
        });
        if (!offered.isSubscribable(path)) {
            throw new Error(`${path} is not offered`);
        }
        await new Promise(resolve => {
            const listener = { OnStartRunningUrl() {}, OnStopRunningUrl: resolve };
            MailServices.imap.subscribeFolder(server.rootFolder.findSubFolder(path), path, listener);
        });
        offered.commitSubscribeChanges();
        offered.subscribeCleanup();
    },

    has: path => Boolean(folder(path)),

    disconnect: () => server.closeCachedConnections(),

    /** The UIDs of the messages that are on the disk. */
    offline: path => [...folder(path).messages].filter(it => it.flags & Ci.nsMsgMessageFlags.Offline).map(it => it.messageKey),

    open: path => pane().displayFolder(folder(path)),

    subjects() {
        const list = pane().gDBView;
        return Array.from({ length: list?.rowCount ?? 0 }, (_, row) => subject(list.getMsgHdrAt(row)));
    },

    /** Downloads a folder to the disk, and returns its messages there in Base64. */
    download: path => new Promise(resolve => {
        const OnStopRunningUrl = () => resolve([...folder(path).messages].map(octets));
        folder(path).downloadAllForOffline({ OnStartRunningUrl() {}, OnStopRunningUrl }, window.msgWindow);
    }),

    /** The number of messages in the list. */
    count: () => pane().gDBView?.rowCount ?? 0,

    /** Begins to download a folder to the disk. */
    load(path) {
        isLoaded = false;
        const OnStopRunningUrl = () => { isLoaded = true; };
        folder(path).downloadAllForOffline({ OnStartRunningUrl() {}, OnStopRunningUrl }, window.msgWindow);
    },

    /** Whether that is done. */
    isLoaded: () => isLoaded,

    /** Does what the button "Get Messages" does. */
    getMessages: path => folder(path).getNewMessages(window.msgWindow, null),

    /** Opens a message, and returns its text when it is displayed. */
    read: wanted => new Promise(resolve => {
        const shown = pane().messageBrowser.contentWindow;
        const text = () => shown.getMessagePaneBrowser().contentDocument.body.textContent;
        shown.addEventListener('MsgLoaded', () => resolve(text()), { once: true });
        select([wanted]);
    }),

    /** Searches like the window "Search Messages" with "Run search on server". */
    search: (path, text) => new Promise(resolve => {
        const search = Cc['@mozilla.org/messenger/searchSession;1'].createInstance(Ci.nsIMsgSearchSession);
        const term = search.createTerm();
        const value = term.value;
        value.attrib = Ci.nsMsgSearchAttrib.Body;
        value.str = text;
        term.attrib = Ci.nsMsgSearchAttrib.Body;
        term.op = Ci.nsMsgSearchOp.Contains;
        term.value = value;
        search.appendTerm(term);
        search.addScopeTerm(Ci.nsMsgSearchScope.onlineMail, folder(path));
        const found = [];
        search.registerListener({
            onNewSearch() {},
            onSearchHit: header => found.push(subject(header)),
            onSearchDone: () => resolve(found)
        });
        search.search(window.msgWindow);
    }),

    copy: (path, ...subjects) => carry('cmd_copyMessage', subjects, folder(path)),

    move: (path, ...subjects) => carry('cmd_moveMessage', subjects, folder(path)),

    /** Moves messages to the trash. */
    remove: (...subjects) => carry('cmd_deleteMessage', subjects),

    create: (path, name) => folder(path).createSubfolder(name, window.msgWindow),

    /** Errors and dialogs that Thunderbird shows. */
    complaints: () => {
        const others = [...Services.wm.getEnumerator(null)].filter(other => other !== window);
        return [...alerts, ...others.map(other => other.document.documentElement.textContent.trim())];
    }
};
