"use strict";
exports.id = 385;
exports.ids = [385];
exports.modules = {

/***/ 96794:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {

__webpack_require__.d(__webpack_exports__, {
G: function() { return /* binding */ addCluster; },
v: function() { return /* binding */ setClusterInput; }
});
var node_util__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(57975);
var node_util__WEBPACK_IMPORTED_MODULE_0___default = /*#__PURE__*/__webpack_require__.n(node_util__WEBPACK_IMPORTED_MODULE_0__);
var _etcd_settings_yaml_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(90851);
var _failure_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(1633);
var _inputs_clusters_file_js__WEBPACK_IMPORTED_MODULE_3__ = __webpack_require__(62493);
var _inputs_table_js__WEBPACK_IMPORTED_MODULE_4__ = __webpack_require__(85541);





const LISTS = ['hosts', 'etcd-args', 'systemd-settings', 'certificate-sans'];
const addCluster = (file, name, values, wave) => {
	const entry = Object.fromEntries(Object.entries(values).map(([key, text]) => {
		const lines = text.split('\n');
		return [key, LISTS.includes(key) && text !== '' && !lines.includes('') ? lines : text];
	}));
	const before = (0,_inputs_clusters_file_js__WEBPACK_IMPORTED_MODULE_3__/* .parseClustersFile */ .JG)(file.path, file.text);
	const text = withEntry(file.text, name, { wave, ...entry });
	const after = (0,_inputs_clusters_file_js__WEBPACK_IMPORTED_MODULE_3__/* .parseClustersFile */ .JG)(file.path, text);
	// Problems that disappear are ignored: a file without clusters is invalid until the first one is added.
	if (after.problems.length > 0 && before.problems.length > 0)
		throw (0,_inputs_table_js__WEBPACK_IMPORTED_MODULE_4__/* .inputFailure */ .vQ)(before.problems);
	const cluster = after.clusters.at(-1);
	const isSame = after.problems.length === 0 &&
		(0,node_util__WEBPACK_IMPORTED_MODULE_0__.isDeepStrictEqual)(after.clusters.slice(0, -1).map(comparable), before.clusters.map(comparable)) &&
		Object.entries(values).every(([key, value]) => cluster && comparable(cluster).texts[key] === value);
	if (cluster?.name === name && isSame)
		return { text, cluster };
	throw new _failure_js__WEBPACK_IMPORTED_MODULE_2__/* .Failure */ .HR({
		what: `cannot add ${name} to ${file.path}`,
		why: 'the entry cannot be inserted without changing the meaning of the file',
		next: 'write another file with --config, and copy the cluster from there',
	});
};
const setClusterInput = (file, name, input, word) => {
	const expected = (0,_inputs_clusters_file_js__WEBPACK_IMPORTED_MODULE_3__/* .parseClustersFile */ .JG)(file.path, file.text)
		.clusters.map(comparable)
		.map((one) => (one.name === name ? { ...one, texts: { ...one.texts, [input]: word } } : one));
	const text = withInput(file.text, name, input, word) ?? '';
	const after = (0,_inputs_clusters_file_js__WEBPACK_IMPORTED_MODULE_3__/* .parseClustersFile */ .JG)(file.path, text);
	if (after.problems.length === 0 && (0,node_util__WEBPACK_IMPORTED_MODULE_0__.isDeepStrictEqual)(after.clusters.map(comparable), expected))
		return text;
	throw new _failure_js__WEBPACK_IMPORTED_MODULE_2__/* .Failure */ .HR({ what: `${input} cannot be set for ${name} alone` });
};
const comparable = ({ name, wave, values }) => ({
	name,
	wave,
	texts: Object.fromEntries([...values].map(([key, { text }]) => [key, text])),
});
const pairIn = (map, name) => {
	const { isMap, isScalar } = (0,_etcd_settings_yaml_js__WEBPACK_IMPORTED_MODULE_1__/* .yaml */ .o)();
	return isMap(map) ? map.items.find(({ key }) => isScalar(key) && key.value === name) : undefined;
};
const lineStartIn = (text, offset) => text.slice(0, offset).lastIndexOf('\n') + 1;
const lineEndOf = (text) => (text.includes('\r\n') ? '\r\n' : '\n');
const withInput = (text, name, input, word) => {
	const { isMap, parseDocument } = (0,_etcd_settings_yaml_js__WEBPACK_IMPORTED_MODULE_1__/* .yaml */ .o)();
	const top = parseDocument(text, { schema: 'failsafe' }).contents;
	const { key, value: entry } = pairIn(pairIn(top, 'clusters')?.value, name) ?? {};
	if (key === undefined || !isMap(entry))
		return undefined;
	const old = pairIn(entry, input)?.value?.range;
	if (old)
		return `${text.slice(0, old[0])}${word}${text.slice(old[1])}`;
	if (entry.flow)
		return insertIntoFlowMap(text, entry, { [input]: word });
	const [firstKey] = entry.items[0].key.range;
	const indent = ' '.repeat(firstKey - lineStartIn(text, firstKey));
	const at = text.indexOf('\n', key.range[1]) + 1;
	return `${text.slice(0, at)}${indent}${input}: ${word}${lineEndOf(text)}${text.slice(at)}`;
};
const withEntry = (text, name, entry) => {
	const { isMap, isScalar, parseDocument, stringify } = (0,_etcd_settings_yaml_js__WEBPACK_IMPORTED_MODULE_1__/* .yaml */ .o)();
	const top = parseDocument(text).contents;
	const pairs = isMap(top) ? top.items : [];
	const index = pairs.findIndex(({ key }) => isScalar(key) && key.value === 'clusters');
	const clusters = pairs[index]?.value;
	if (isMap(clusters) && clusters.flow)
		return insertIntoFlowMap(text, clusters, { [name]: entry });
	if (isMap(top) && top.flow)
		return insertIntoFlowMap(text, top, { clusters: { [name]: entry } });
	const columnOf = ({ range: [start] }) => text.slice(lineStartIn(text, start), start).replace('\uFEFF', '').length;
	const margin = pairs[0] ? columnOf(pairs[0].key) : 0;
	const firstCluster = isMap(clusters) ? clusters.items[0] : undefined;
	const indent = firstCluster ? columnOf(firstCluster.key) - margin : 2;
	const nextPair = index < 0 ? undefined : pairs[index + 1];
	const sectionEnd = nextPair
		? lineStartIn(text, nextPair.key.range[0])
		: (/^\.\.\.(?=\s|$)/m.exec(text)?.index ?? text.length);
	const head = index < 0
		? text.slice(0, sectionEnd)
		: withoutTrailingComments(text.slice(0, sectionEnd), margin + indent);
	const lineEnd = lineEndOf(text);
	const lines = stringify({ clusters: { [name]: entry } }, { indent, lineWidth: 0, singleQuote: true })
		.split('\n')
		.slice(index < 0 ? 0 : 1, -1)
		.map((line) => `${' '.repeat(margin)}${line}${lineEnd}`);
	const gap = /^\uFEFF?$/.test(head) || head.endsWith('\n') ? '' : lineEnd;
	return `${head}${gap}${lines.join('')}${text.slice(head.length)}`;
};
const withoutTrailingComments = (text, column) => {
	const lines = text.split(/(?<=\n)/);
	const last = lines.findLastIndex((line) => {
		const content = line.trimStart();
		return content !== '' && !(content.startsWith('#') && line.length - content.length <= column);
	});
	return lines.slice(0, last + 1).join('');
};
const insertIntoFlowMap = (text, map, addition) => {
	const last = map.items.at(-1);
	const at = last ? (last.value ?? last.key).range[1] : map.range[0] + 1;
	return `${text.slice(0, at)}${last ? ', ' : ''}${JSON.stringify(addition).slice(1, -1)}${text.slice(at)}`;
};


/***/ }),

/***/ 73649:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {

__webpack_require__.d(__webpack_exports__, {
Ck: function() { return /* binding */ isTaken; },
Dn: function() { return /* binding */ isPlainFile; },
Nr: function() { return /* binding */ firstUnused; },
zn: function() { return /* binding */ writeNewFiles; }
});
var node_fs__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(73024);
var node_fs__WEBPACK_IMPORTED_MODULE_0___default = /*#__PURE__*/__webpack_require__.n(node_fs__WEBPACK_IMPORTED_MODULE_0__);
var node_path__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(76760);
var node_path__WEBPACK_IMPORTED_MODULE_1___default = /*#__PURE__*/__webpack_require__.n(node_path__WEBPACK_IMPORTED_MODULE_1__);
var _durable_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(29788);
var _failure_js__WEBPACK_IMPORTED_MODULE_3__ = __webpack_require__(1633);
var _git_js__WEBPACK_IMPORTED_MODULE_4__ = __webpack_require__(71243);





const isTaken = (path) => {
	try {
		(0,node_fs__WEBPACK_IMPORTED_MODULE_0__.lstatSync)(path);
		return true;
	}
	catch {
		return false;
	}
};
const isPlainFile = (path) => {
	try {
		return !/^\/(?:dev\/(?:fd\/|stdin$)|proc\/)/.test(path) && (0,node_fs__WEBPACK_IMPORTED_MODULE_0__.statSync)(path).isFile();
	}
	catch {
		return false;
	}
};
const firstUnused = (name, isUsed = isTaken) => {
	for (let number = 1;; number++) {
		const candidate = number === 1 ? name : `${name}-${number}`;
		if (!isUsed(candidate))
			return candidate;
	}
};
const writeNewFiles = (files, changed) => {
	const created = [];
	const create = (path, content, mode) => {
		// Record the file before writing its content, so that a partial key is removed if the disk is full.
		(0,node_fs__WEBPACK_IMPORTED_MODULE_0__.writeFileSync)(path, '', { flag: 'wx', mode });
		created.push(path);
		(0,node_fs__WEBPACK_IMPORTED_MODULE_0__.writeFileSync)(path, content, { flag: 'r+' });
		(0,_durable_js__WEBPACK_IMPORTED_MODULE_2__/* .syncContent */ .D6)(path);
	};
	const undo = (path, why, next, cause) => {
		for (const file of created)
			(0,node_fs__WEBPACK_IMPORTED_MODULE_0__.rmSync)(file, { force: true });
		return new _failure_js__WEBPACK_IMPORTED_MODULE_3__/* .Failure */ .HR({ what: `cannot write ${path}`, why, next, cause });
	};
	for (const { path, text, isPrivate } of files) {
		try {
			if ((0,node_fs__WEBPACK_IMPORTED_MODULE_0__.existsSync)(path) && (0,node_fs__WEBPACK_IMPORTED_MODULE_0__.readFileSync)(path, 'utf8') === text)
				continue;
			(0,node_fs__WEBPACK_IMPORTED_MODULE_0__.mkdirSync)((0,node_path__WEBPACK_IMPORTED_MODULE_1__.dirname)(path), { recursive: true, mode: isPrivate ? 0o700 : 0o777 });
			create(path, text, isPrivate ? 0o600 : 0o666);
		}
		catch (cause) {
			const isInTheWay = isTaken(path) && !created.includes(path);
			const why = isInTheWay ? 'it already exists, and init does not overwrite files' : (0,_failure_js__WEBPACK_IMPORTED_MODULE_3__/* .errorSentence */ .O8)(cause);
			const flags = isPrivate ? '--keys-dir' : '--cluster or --workflow';
			throw undo(path, why, `choose another path with ${flags}`, cause);
		}
	}
	try {
		(0,_durable_js__WEBPACK_IMPORTED_MODULE_2__/* .syncDirectories */ .X1)(...created.map((path) => (0,node_path__WEBPACK_IMPORTED_MODULE_1__.dirname)(path)));
	}
	catch (cause) {
		throw undo(created.join(', '), (0,_failure_js__WEBPACK_IMPORTED_MODULE_3__/* .errorSentence */ .O8)(cause), 'check the disk, and run init again', cause);
	}
	if (changed === undefined)
		return;
	try {
		// Replace the file atomically. Resolving the path first preserves a symbolic link to it.
		const path = (0,_git_js__WEBPACK_IMPORTED_MODULE_4__/* .realPath */ .Ye)(changed.path);
		const draft = firstUnused(`${path}.new`);
		(0,node_fs__WEBPACK_IMPORTED_MODULE_0__.mkdirSync)((0,node_path__WEBPACK_IMPORTED_MODULE_1__.dirname)(path), { recursive: true });
		create(draft, Buffer.from(changed.text, changed.encoding), (0,node_fs__WEBPACK_IMPORTED_MODULE_0__.existsSync)(path) ? (0,node_fs__WEBPACK_IMPORTED_MODULE_0__.statSync)(path).mode : 0o666);
		(0,node_fs__WEBPACK_IMPORTED_MODULE_0__.renameSync)(draft, path);
		(0,_durable_js__WEBPACK_IMPORTED_MODULE_2__/* .syncDirectories */ .X1)((0,node_path__WEBPACK_IMPORTED_MODULE_1__.dirname)(path));
	}
	catch (cause) {
		throw undo(changed.path, (0,_failure_js__WEBPACK_IMPORTED_MODULE_3__/* .errorSentence */ .O8)(cause), 'choose another file with --config', cause);
	}
};


/***/ }),

/***/ 24888:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {


// EXPORTS
__webpack_require__.d(__webpack_exports__, {
  init: function() { return /* binding */ init; }
});

var src_failure = __webpack_require__(1633);
var lines = __webpack_require__(98774);
var error_layout = __webpack_require__(96216);
var redact = __webpack_require__(20649);
var known_hosts = __webpack_require__(62979);
var src_text = __webpack_require__(48992);
var wrap = __webpack_require__(85215);
var init_dialog = __webpack_require__(67024);
var init_files = __webpack_require__(73649);
var key_records = __webpack_require__(37802);
var log_in = __webpack_require__(17538);
var repository = __webpack_require__(46700);
var external_node_fs_ = __webpack_require__(73024);
var external_node_path_ = __webpack_require__(76760);
var paths = __webpack_require__(5778);
var command_line_arguments = __webpack_require__(31842);
var git = __webpack_require__(71243);
var looks_secret = __webpack_require__(77190);
var clusters_file = __webpack_require__(62493);
var empty_items = __webpack_require__(75705);
var list = __webpack_require__(34233);
var parse_host = __webpack_require__(49329);
var read = __webpack_require__(74271);
var secrets = __webpack_require__(73332);
var inputs_source = __webpack_require__(74540);
var table = __webpack_require__(85541);
var tilde = __webpack_require__(39039);
var private_key = __webpack_require__(63907);
var restore = __webpack_require__(3467);
;// CONCATENATED MODULE: ./src/init/backup-key.ts







const PROPOSAL = `The backup workflow can keep an encrypted copy of each snapshot as an artifact.
Anyone who can read the repository can download it, but only you get the key.`;
const withBackupKey = async (request, { dialog, maskSecret }) => {
	const { ci, server, givenInputs, inherited, keysDir } = request;
	const isDecided = 'snapshot-encrypt-to' in { ...inherited, ...givenInputs };
	if (ci === 'none' || server !== 'github.com' || isDecided || !(await wantsUpload(dialog)))
		return request;
	const path = (0,external_node_path_.join)(keysDir, key_records/* KEY_FILE_NAMES */._Q['snapshot-identity']);
	const { generateX25519Identity, identityToRecipient } = await __webpack_require__.e(/* import() */ 689).then(__webpack_require__.bind(__webpack_require__, 10689));
	const encryptingTo = (recipient) => ({ ...givenInputs, 'snapshot-encrypt-to': recipient });
	// Earlier backups may depend on a key that is already there.
	if ((0,init_files/* isTaken */.Ck)(path))
		return { ...request, givenInputs: encryptingTo(await recipientOfFile(path, identityToRecipient)) };
	// Every release of the age CLI can decrypt with this kind of key.
	const identity = await generateX25519Identity();
	maskSecret(identity);
	const recipient = await identityToRecipient(identity);
	return {
		...request,
		givenInputs: encryptingTo(recipient),
		backupKey: `# public key: ${recipient}\n${identity}`,
	};
};
const wantsUpload = async (dialog) => {
	if (dialog.prompt)
		dialog.print(PROPOSAL);
	const answer = await (0,init_dialog/* askQuestion */.e$)(dialog, {
		text: 'Upload encrypted backups',
		suggested: 'yes',
		check: (text) => {
			if (!/^(?:y|yes|n|no)$/i.test(text))
				throw new src_failure/* Failure */.HR({ what: 'answer yes or no' });
		},
	});
	return /^y/i.test(answer);
};
const recipientOfFile = async (path, derive) => {
	const fail = (why) => new src_failure/* Failure */.HR({ what: `cannot use ${path}`, why, next: 'choose another directory (--keys-dir)' });
	let text;
	try {
		text = (0,inputs_source/* readTextFile */.Gu)(path);
	}
	catch (error) {
		throw fail((0,src_failure/* errorSentence */.O8)(error));
	}
	// The library's error may quote the key.
	const recipient = await derive((0,restore/* ageIdentitiesIn */.V_)(text)[0] ?? '').catch(() => undefined);
	if (recipient === undefined)
		throw fail('it has no valid age identity');
	return recipient;
};

var hosts_text = __webpack_require__(98102);
;// CONCATENATED MODULE: ./src/init/hosts-answer.ts




const parseHostsAnswer = (answer, inputs, resolvePath) => {
	const part = answer.startsWith('@') ? readHostsFile(resolvePath(answer.slice(1))) : { text: answer };
	const hosts = (0,hosts_text/* hostsAsList */.G)([part], { label: 'hosts', given: (0,inputs_source/* inputReaderFor */.$k)(inputs), readFile: inputs_source/* readTextFile */.Gu });
	if (hosts.problems.length > 0)
		throw new src_failure/* Failure */.HR({ what: hosts.problems.map(table/* renderProblem */.yM).join('\n  ') });
	return hosts;
};
const readHostsFile = (path) => {
	try {
		return { path, text: (0,inputs_source/* readTextFile */.Gu)(path) };
	}
	catch (error) {
		const { code = (0,src_failure/* errorSentence */.O8)(error) } = error;
		throw new src_failure/* Failure */.HR({ what: `cannot read ${path}`, why: code === 'ENOENT' ? 'it does not exist' : code });
	}
};

;// CONCATENATED MODULE: ./src/init/server.ts


const GITHUB_DIRECTORY = '.github/workflows';
const hasFiles = (directory) => {
	try {
		return (0,external_node_fs_.readdirSync)(directory).length > 0;
	}
	catch {
		return false;
	}
};
const giteaDirectory = (root) => ['.forgejo/workflows', '.gitea/workflows'].find((directory) => hasFiles((0,external_node_path_.join)(root, directory)));
const detectServer = (root, actionRef, { host }) => {
	// GitHub does not accept a URL in a step's `uses:`.
	if (actionRef.includes('://') || (host !== 'github.com' && giteaDirectory(root)))
		return 'gitea';
	return host === 'other' ? 'enterprise' : 'github.com';
};
const workflowDirectory = ({ root, server }) => (server === 'gitea' ? giteaDirectory(root) : undefined) ?? GITHUB_DIRECTORY;

var workflows = __webpack_require__(4381);
;// CONCATENATED MODULE: ./src/init/workflow-questions.ts






const ON_GITHUB = {
	heading: 'init can write workflows to plan, deploy, check health and back up:',
	choices: {
		'github-review': 'a second person approves each deploy in its pull request',
		github: 'required reviewers approve it (public repository or Enterprise)',
		none: 'no workflows; you deploy with the CLI',
	},
	ifAlone: 'If you work alone and cannot use required reviewers, there is no approval gate:',
};
const ON_GITEA = {
	heading: 'Gitea and Forgejo have no environments, so init can write these workflows:',
	choices: { ...ON_GITHUB.choices, github: 'a merge deploys without approval' },
	ifAlone: 'If you work alone, there is no approval gate:',
};
const askCi = async (given, dialog, { heading, choices, ifAlone }) => {
	const suggested = command_line_arguments/* INIT_FLAGS */.jQ.ci.default;
	if (given === undefined && dialog.prompt) {
		const lines = Object.entries(choices).map(([name, meaning]) => `  ${name.padEnd(15)}${meaning}`);
		dialog.print([heading, ...lines, ifAlone, `keep ${suggested}, and deploy from your terminal.`].join('\n'));
	}
	const check = (answer) => {
		if (!Object.hasOwn(choices, answer))
			throw new src_failure/* Failure */.HR({ what: 'ci must be github, github-review or none' });
	};
	return (await (0,init_dialog/* askQuestion */.e$)(dialog, { text: 'Workflows', given, suggested, check }));
};
const askJobSettings = async ({ flags }, { cluster, root, remotes, others }, dialog) => {
	const givenCi = flags.get('ci')?.at(-1);
	const isKnownGitea = detectServer(root, flags.get('uses')?.at(-1) ?? '', remotes) === 'gitea';
	let ci = await askCi(givenCi, dialog, isKnownGitea ? ON_GITEA : ON_GITHUB);
	const askFor = (flag, text, pattern, expected) => (0,init_dialog/* askQuestion */.e$)(ci === 'none' ? { ...dialog, prompt: undefined } : dialog, {
		text,
		given: flags.get(flag)?.at(-1) ?? (flag === 'environment' ? `etcd-${cluster}` : undefined),
		suggested: command_line_arguments/* INIT_FLAGS */.jQ[flag].default,
		check: (answer) => {
			if (!pattern.test(answer))
				throw new src_failure/* Failure */.HR({ what: `${flag} must be ${expected}` });
		},
	});
	const actionRef = await askFor('uses', 'Repository and version of this action', /^(?:[\w.:-]+\/[\w./:-]+@[\w./-]+|\.\/[\w./-]*)$/, 'OWNER/REPO@REF');
	const server = detectServer(root, actionRef, remotes);
	if (server === 'enterprise' && ci !== 'none')
		dialog.print('Warning: no remote is on github.com, so init assumes GitHub Enterprise Server. On Gitea or Forgejo, ' +
			'these workflows are unsafe: give the full URL of this action instead (--uses).');
	if (server === 'gitea' && !isKnownGitea && ci === 'github')
		ci = await askCi(givenCi, dialog, ON_GITEA);
	const runsOn = await askFor('runs-on', 'Label of a runner that reaches the hosts', /^\w[\w.-]*(?:, *\w[\w.-]*)*$/, 'a label of letters, digits, dots and dashes, or several with commas');
	const environment = await askFor('environment', 'GitHub environment for the secrets', /^\w[\w.-]*$/, 'one word of letters, digits, dots and dashes');
	if (server === 'gitea' && ci !== 'none')
		checkSecretPrefix((0,workflows/* secretPrefix */.$N)(environment), others);
	return { ci, server, actionRef, runsOn, environment };
};
const checkSecretPrefix = (prefix, others) => {
	const next = 'choose another prefix for their names (--environment)';
	if (/^(?:\d|GITEA_|GITHUB_|FORGEJO_)/.test(prefix))
		throw new src_failure/* Failure */.HR({ what: `the names of secrets must not start with ${prefix}`, next });
	const other = others.find(({ name }) => (0,workflows/* secretPrefix */.$N)(`etcd-${name}`) === prefix);
	if (other)
		throw new src_failure/* Failure */.HR({ what: `this cluster would share its secrets with the cluster ${other.name}`, next });
};
const FLEET_WAVES = 5;
const askWave = async ({ flags }, others, dialog) => {
	const given = flags.get('wave')?.at(-1);
	if (given === undefined && others.length === 0)
		return undefined;
	const waves = [...new Set(others.map(({ wave }) => wave))].sort((a, b) => a - b);
	if (given === undefined && dialog.prompt) {
		dialog.print('deploy --all starts with the lowest wave, and changes the clusters of a wave');
		dialog.print('at the same time. You can reorder the waves in the cluster file later.');
		for (const wave of waves)
			dialog.print(`  wave ${wave}: ${others.flatMap((one) => (one.wave === wave ? one.name : [])).join(', ')}`);
	}
	const next = (waves.at(-1) ?? 0) + (waves.length < FLEET_WAVES ? 1 : 0);
	const answer = await (0,init_dialog/* askQuestion */.e$)(dialog, {
		text: 'Wave of this cluster',
		given,
		suggested: String(Math.min(next, clusters_file/* MAX_WAVE */.be)),
		check: (text) => {
			if (!/^[1-9]\d*$/.test(text) || Number(text) > clusters_file/* MAX_WAVE */.be)
				throw new src_failure/* Failure */.HR({ what: `wave must be a whole number from 1 to ${clusters_file/* MAX_WAVE */.be}` });
		},
	});
	return Number(answer);
};

;// CONCATENATED MODULE: ./src/init/request.ts


























const parseInputs = (given, env) => {
	// Recipients go into the cluster file, where they need no `snapshot-download`, unlike those of one run.
	const texts = { ...(given['snapshot-encrypt-to'] && { 'snapshot-download': '.' }), ...given };
	return (0,read/* readInputs */.Ko)((name) => (texts[name] ?? table/* DEFAULTS */.zY.get(name) ?? '').trim(), env, new Date(), {
		wording: table/* GENERIC_WORDING */.h8,
		// `init` finds its own SSH keys, so a passphrase or a certificate needs no `ssh-private-key`.
		keyring: () => undefined,
	});
};
const parseForSurvey = (texts, env) => parseInputs({
	...texts,
	operation: 'health',
	'ssh-host-key-checking': 'accept-new',
	'client-certificates': '',
	'ca-key': texts['ca-cert'] ? (texts['ca-key'] ?? '') : '',
}, env);
const readInitRequest = async (commandLine, environment) => {
	const { dialog, env, cwd } = environment;
	const { cluster: name, config, ...flagInputs } = readGivenInputs(commandLine, environment);
	if (dialog.prompt === undefined && !flagInputs.hosts)
		throw new src_failure/* Failure */.HR({
			what: 'init cannot ask questions without a terminal',
			next: 'add --hosts ADDRESS,ADDRESS,ADDRESS',
		});
	const location = await askCluster(commandLine, { name, config }, environment);
	const { inherited } = location;
	const presetInputs = { ...inherited, ...flagInputs };
	const hosts = await askHosts(flagInputs.hosts, presetInputs, environment);
	const route = await environment.findRoute?.((0,inputs_source/* inputReaderFor */.$k)({ ...presetInputs, hosts }));
	const memberHops = route?.hops.slice(-(0,list/* parseList */.E1)(hosts, parse_host/* parseHostLine */.O2).count) ?? [];
	const [firstUser, ...otherUsers] = new Set(memberHops.map(({ target }) => target.user));
	const user = await (0,init_dialog/* askQuestion */.e$)(dialog, {
		text: 'SSH user (root, or one with sudo)',
		given: flagInputs['ssh-user'],
		suggested: inherited['ssh-user'] ?? (otherUsers.length === 0 ? firstUser : undefined) ?? (0,table/* defaultOf */.HA)('ssh-user'),
		check: (answer) => {
			const parsed = (0,parse_host/* parseLoginName */.O5)(answer);
			if (!parsed.ok)
				throw parseFailure('ssh-user', parsed.errors);
		},
	});
	const key = flagInputs['ssh-private-key'] || !dialog.prompt
		? { isGiven: 'ssh-private-key' in flagInputs }
		: { isGiven: false, file: await askKeyFile(environment, memberHops.at(-1)?.identityFiles) };
	const withAnswers = { ...flagInputs, hosts, 'ssh-user': user };
	// `ssh-user` takes precedence over ~/.ssh/config, so the default must not replace each host's own user.
	const hasUserPerHost = otherUsers.length > 0 && user === (0,table/* defaultOf */.HA)('ssh-user') && !presetInputs['ssh-user'];
	// The host keys in `defaults` must not replace those of ~/.ssh/known_hosts.
	const read = (0,inputs_source/* inputReaderFor */.$k)({
		...inherited,
		'ssh-known-hosts': '',
		...withAnswers,
		...(hasUserPerHost && { 'ssh-user': '' }),
	});
	const login = await environment.findLogin?.(read, key, { ...environment, prompt: dialog.prompt });
	for (const warning of login?.warnings ?? [])
		dialog.print(`Warning: ${warning}`);
	// A runner has no ~/.ssh/config, so the route must be written to the cluster file.
	const routeInputs = ['hosts', 'ssh-jump', 'ssh-proxy-command'].filter((name) => login?.texts[name]);
	if (routeInputs.length > 0)
		dialog.print(`${routeInputs.join(' and ')}: as in ~/.ssh/config.`);
	const givenInputs = { ...withAnswers, ...login?.texts };
	(0,secrets/* secretTexts */.V)((name) => givenInputs[name] ?? '').forEach(environment.maskSecret);
	const [firstMember] = parseForSurvey(withInheritedLogin(givenInputs, inherited), env).request.members;
	const flagFiles = [...commandLine.flags].flatMap(([name, [value = '', ...more]]) => value.startsWith('@') && more.length === 0
		? [[name, (0,external_node_path_.resolve)(cwd, (0,tilde/* expandTilde */.X)(value.slice(1), env))]]
		: []);
	const inputFiles = [...flagFiles, ...(key.file ? [['ssh-private-key', key.file]] : [])];
	const otherClusters = (0,repository/* existingClusters */.jo)(location.configPath);
	const wave = await askWave(commandLine, otherClusters, dialog);
	const remotes = await (0,repository/* readRemotes */.OC)(location.root, dialog.print);
	const jobs = await askJobSettings(commandLine, { ...location, remotes, others: otherClusters }, dialog);
	const address = firstMember?.address ?? '';
	const request = {
		givenInputs,
		login,
		inputFilePaths: Object.fromEntries(inputFiles.filter(([, path]) => (0,init_files/* isPlainFile */.Dn)(path))),
		...location,
		home: (0,tilde/* expandTilde */.X)('~', env),
		branches: remotes.branches,
		wave,
		...jobs,
		...(await askPaths(commandLine, { ...location, ...jobs, address }, environment)),
	};
	return withBackupKey(request, environment);
};
const askHosts = async (given, inputs, environment) => {
	const convert = (answer) => parseHostsAnswer(answer, inputs, (path) => absolutePath(path, environment));
	const answer = await (0,init_dialog/* askQuestion */.e$)(environment.dialog, {
		text: 'Addresses of the hosts, with commas, or @INVENTORY',
		kind: 'list',
		given,
		suggested: '',
		check: (typed) => checkHostsAnswer(convert(typed).text),
	});
	const { text, warnings } = convert(answer);
	for (const warning of warnings)
		environment.dialog.print(`Warning: ${warning}`);
	return text;
};
const withInheritedLogin = (given, inherited) => ({
	...Object.fromEntries(Object.entries(inherited).filter(([name]) => /^(?:ssh-|etcd-user$|client-cert$)/.test(name))),
	...given,
	'ssh-known-hosts': [inherited['ssh-known-hosts'], given['ssh-known-hosts']].filter(Boolean).join('\n'),
});
const askCluster = async ({ flags }, given, environment) => {
	const cwd = (0,git/* realPath */.Ye)(environment.cwd);
	const root = (0,git/* repositoryRoot */.Hn)(cwd) ?? cwd;
	const configPath = given.config ? (0,external_node_path_.resolve)(cwd, given.config) : (0,repository/* defaultConfigPath */.jE)(cwd, root);
	if ((0,external_node_path_.relative)(root, configPath).startsWith('..'))
		throw new src_failure/* Failure */.HR({
			what: `${configPath} is outside the repository ${root}, so no workflow could read it`,
			next: 'choose a file inside it (--config)',
		});
	const others = (0,repository/* clusterNamesIn */.Ce)(configPath);
	const nameInEnvironment = /^etcd-(\w[\w.-]*)$/.exec(flags.get('environment')?.at(-1) ?? '')?.[1];
	const cluster = await (0,init_dialog/* askQuestion */.e$)(environment.dialog, {
		text: 'Name of the cluster, such as production',
		given: given.name,
		suggested: (0,init_files/* firstUnused */.Nr)(nameInEnvironment ?? 'main', (name) => others.some((one) => one.toLowerCase() === name.toLowerCase())),
		check: (name) => (0,repository/* checkNewName */.UL)(name, others),
	});
	const inherited = (0,repository/* inheritedInputs */.qM)(configPath, cluster, environment.env);
	return { cluster, inherited, cwd, root, configPath };
};
const readGivenInputs = (commandLine, { env, dialog, maskSecret }) => {
	const flags = new Map([...commandLine.flags].filter(([name]) => !Object.hasOwn(command_line_arguments/* INIT_FLAGS */.jQ, name)));
	const source = (0,inputs_source/* collectInputTexts */.DD)({
		env,
		commandLine: { flags, errors: commandLine.errors },
		plugin: false,
		readFile: inputs_source/* readTextFile */.Gu,
	});
	(0,secrets/* secretTexts */.V)(source.read).forEach(maskSecret);
	const isNonDefault = (name) => (source.read(name) || (table/* NEW_CLUSTER_DEFAULTS */.vI[name] ?? '')) !== (0,table/* defaultOf */.HA)(name);
	const unsupported = [
		['--json', commandLine.json, 'it makes no report'],
		['--results-dir', commandLine.resultsDir !== '', 'it makes no report'],
		['--yes', commandLine.yes, 'without a terminal it asks nothing, and host keys are never accepted unseen'],
		['--exit-code', commandLine.exitCode, 'use plan for that'],
		['operation', isNonDefault('operation'), 'it writes a workflow for each'],
		[
			'ssh-host-key-checking',
			isNonDefault('ssh-host-key-checking'),
			'every host key must be known or confirmed',
		],
	];
	const problems = [
		...source.problems,
		...unsupported.flatMap(([input, isSet, why]) => isSet ? [{ input, value: '', rule: `does not apply to init: ${why}`, example: '' }] : []),
	];
	if (problems.length > 0)
		throw (0,table/* inputFailure */.vQ)(problems);
	for (const warning of source.warnings)
		dialog.print(`Warning: ${warning}`);
	const names = table/* INPUT_NAMES */.Qh.filter((name) => flags.has(name) || name in source.variables || isNonDefault(name));
	const isForOneRun = (name) => !(0,clusters_file/* isFileKey */.eF)(name) && !key_records/* CLI_CREDENTIALS */.En.includes(name) && !['operation', 'cluster', 'config'].includes(name);
	for (const name of names.filter(isForOneRun))
		dialog.print(`Warning: ${name} is for one run, so init writes it nowhere`);
	return Object.fromEntries(names.map((name) => [name, source.read(name)]));
};
const parseFailure = (input, errors) => new src_failure/* Failure */.HR({
	what: errors
		.map((error) => (0,table/* renderProblem */.yM)({
		...error,
		input,
		value: error.secret || (0,looks_secret/* looksSecret */.n0)(error.value) ? table/* SECRET */.bB : error.value,
	}))
		.join('\n  '),
});
const checkHostsAnswer = (text) => {
	const { values, errors } = (0,list/* parseList */.E1)(text, parse_host/* parseHostLine */.O2);
	if (errors.length > 0)
		throw parseFailure('hosts', errors);
	if (values.length === 0)
		throw new src_failure/* Failure */.HR({ what: 'hosts is empty (example: 192.168.1.1, 192.168.1.2, 192.168.1.3)' });
	// An empty item is an error here, because the file that `init` writes would hide it from later runs.
	const empty = (0,empty_items/* describeEmptyItems */.nQ)('hosts', text);
	if (empty !== undefined)
		throw new src_failure/* Failure */.HR({ what: `hosts is incomplete: ${empty}`, next: empty_items/* EMPTY_ITEM_ADVICE */.B2 });
	const duplicate = values.find(({ address }, index) => values.findIndex((one) => one.address === address) < index);
	if (duplicate)
		throw new src_failure/* Failure */.HR({ what: `${duplicate.address} is listed more than once` });
	if (values.some(({ leaves }) => leaves))
		throw new src_failure/* Failure */.HR({
			what: 'init describes a cluster as it is',
			next: 'omit leave here, and add it to the file afterwards',
		});
};
const absolutePath = (path, { env, cwd }) => (0,external_node_path_.resolve)(cwd, (0,tilde/* expandTilde */.X)(/^(['"])(.+)\1$/.exec(path)?.[2] ?? path.replaceAll('\\ ', ' '), env));
const AGENT = 'agent';
const NO_KEY = 'none';
const askKeyFile = async (environment, identityFiles = []) => {
	const hasAgent = Boolean(environment.env['SSH_AUTH_SOCK']);
	const isPath = (answer) => answer !== NO_KEY && !(hasAgent && answer === AGENT);
	const firstExisting = [...identityFiles, ...key_records/* DEFAULT_KEY_FILES */.QS].find((path) => (0,external_node_fs_.existsSync)(absolutePath(path, environment)));
	const answer = await (0,init_dialog/* askQuestion */.e$)(environment.dialog, {
		text: 'File of the private key that you log in with, or none',
		suggested: hasAgent ? AGENT : (firstExisting ?? ''),
		check: (path) => {
			if (isPath(path))
				checkKeyFile(absolutePath(path, environment));
		},
	});
	return isPath(answer) ? absolutePath(answer, environment) : undefined;
};
const checkKeyFile = (path) => {
	let text;
	try {
		text = (0,inputs_source/* readTextFile */.Gu)(path);
	}
	catch (error) {
		const { code = (0,src_failure/* errorSentence */.O8)(error) } = error;
		// The path is not repeated, because somebody may have pasted the key itself.
		throw new src_failure/* Failure */.HR({
			what: 'cannot read that file',
			why: { ENOENT: 'it does not exist', EISDIR: 'it is a directory' }[code] ?? code,
		});
	}
	const key = (0,private_key/* checkPrivateKey */.f)(text);
	if (!key.ok && key.kind !== 'needs-passphrase')
		throw new src_failure/* Failure */.HR({ what: 'cannot use that file', why: key.problem });
};
const askPaths = async ({ flags }, { root, cluster, ci, server, address }, environment) => {
	const { dialog, cwd, env } = environment;
	const directory = workflowDirectory({ root, server });
	const defaultPath = (0,external_node_path_.join)(root, directory, `etcd-${cluster}.yml`);
	// The server runs only YAML files in that directory, so a bare name means a file there.
	const workflowAt = (path) => /^[\w-]+$/.test(path) ? (0,external_node_path_.join)((0,external_node_path_.dirname)(defaultPath), `${path}.yml`) : absolutePath(path, environment);
	const findTakenPath = (path) => ci === 'none' ? undefined : Object.values((0,workflows/* workflowPaths */.wP)(workflowAt(path))).find(init_files/* isTaken */.Ck);
	const suggested = (0,external_node_path_.relative)((0,git/* realPath */.Ye)(cwd), defaultPath);
	const workflow = await (0,init_dialog/* askQuestion */.e$)(dialog, {
		text: `${(0,external_node_path_.basename)(findTakenPath(defaultPath) ?? defaultPath)} exists. Another name for the workflow that deploys`,
		given: flags.get('workflow')?.at(-1) ?? (findTakenPath(defaultPath) ? undefined : suggested),
		suggested,
		check: (path) => {
			const taken = findTakenPath(path);
			if (taken)
				throw new src_failure/* Failure */.HR({
					what: `${taken} exists, and init does not overwrite files`,
					next: 'choose another name (--workflow)',
				});
		},
	});
	const workflowPath = workflowAt(workflow);
	if (ci !== 'none' && (0,git/* realPath */.Ye)((0,external_node_path_.dirname)(workflowPath)) !== (0,git/* realPath */.Ye)((0,external_node_path_.dirname)(defaultPath)))
		dialog.print(`Warning: the server looks for this repository's workflows only in ${directory}`);
	const configDir = absolutePath(env['XDG_CONFIG_HOME'] || '~/.config', environment);
	const keysAnswer = await (0,init_dialog/* askQuestion */.e$)(dialog, {
		text: 'Directory for keys, outside the repository',
		given: flags.get('keys-dir')?.at(-1),
		suggested: (0,init_files/* firstUnused */.Nr)((0,external_node_path_.join)(configDir, 'etcd-deploy', address)),
		check: (path) => checkKeysDir(absolutePath(path, environment), workflowPath),
	});
	return { workflowPath, keysDir: absolutePath(keysAnswer, environment) };
};
const checkKeysDir = (directory, workflowPath) => {
	const project = /^(.+)\/\.\w+\/workflows$/.exec((0,git/* realPath */.Ye)((0,external_node_path_.dirname)(workflowPath)))?.[1];
	const root = (0,git/* repositoryRoot */.Hn)(directory) ?? project;
	if (root === undefined || !(0,paths/* isWithin */.UO)((0,git/* realPath */.Ye)(directory), root))
		return;
	throw new src_failure/* Failure */.HR({
		what: `${directory} is inside the repository ${root}, where keys could be committed`,
		next: 'choose a directory outside it (--keys-dir)',
	});
};

var advised_command = __webpack_require__(81367);
var external_node_crypto_ = __webpack_require__(77598);
;// CONCATENATED MODULE: ./src/ssh/new-key.ts


const createSshKey = (type, comment) => {
	const pair = type === 'ecdsa' ? (0,external_node_crypto_.generateKeyPairSync)('ec', { namedCurve: 'P-256' }) : (0,external_node_crypto_.generateKeyPairSync)('ed25519');
	const privateKey = (0,private_key/* fromPkcs8 */.i)(pair.privateKey.export({ type: 'pkcs8', format: 'pem' }).toString(), '') ?? '';
	const check = (0,private_key/* checkPrivateKey */.f)(privateKey);
	if (!check.ok)
		throw new Error(`unreachable: a new key is unusable: ${check.problem}`);
	return {
		privateKey: `${privateKey.trimEnd()}\n`,
		publicKey: `${check.key.type} ${check.key.key.getPublicSSH().toString('base64')} ${comment}\n`,
	};
};

;// CONCATENATED MODULE: ./src/init/results.ts









const keyFiles = ({ keysDir, givenInputs, backupKey }, { inputs, isNewCluster }, keyType) => {
	const sshKey = isNewCluster ? createSshKey(keyType, 'etcd-deploy') : undefined;
	return Object.entries({
		[key_records/* KEY_FILE_NAMES */._Q['ssh-known-hosts']]: inputs['ssh-known-hosts'],
		[key_records/* KEY_FILE_NAMES */._Q['ca-cert']]: inputs['ca-cert'],
		[key_records/* KEY_FILE_NAMES */._Q['ca-key']]: givenInputs['ca-key'] ? undefined : inputs['ca-key'],
		[key_records/* KEY_FILE_NAMES */._Q['ssh-private-key']]: sshKey?.privateKey,
		[`${key_records/* KEY_FILE_NAMES */._Q['ssh-private-key']}.pub`]: sshKey?.publicKey,
		[key_records/* KEY_FILE_NAMES */._Q['snapshot-identity']]: backupKey,
	}).flatMap(([name, text]) => text ? [{ path: (0,external_node_path_.join)(keysDir, name), text: `${text.trimEnd()}\n`, isPrivate: true }] : []);
};
const KEYS_EXPOSED = 'Anyone who can push a branch can read the SSH key and the CA key.';
const shellPath = (path, home) => path.startsWith(`${home}/`) ? (0,advised_command/* shell */.vf) `~/${path.slice(home.length + 1)}` : (0,advised_command/* shell */.vf) `${path}`;
const pathsToCommit = (request, publicFiles) => {
	const { cwd, configPath, workflowPath, ci } = request;
	const { dir, name, ext } = (0,external_node_path_.parse)(workflowPath);
	return [
		(0,external_node_path_.relative)(cwd, configPath),
		...new Set(publicFiles.map(({ path }) => `${(0,external_node_path_.relative)(cwd, (0,external_node_path_.dirname)(path)) || '.'}/`)),
		...(ci === 'none' ? [] : [(0,external_node_path_.relative)(cwd, (0,external_node_path_.join)(dir, `${name}*${ext}`))]),
	];
};
const ignoredFilesWarning = async ({ cwd }, files) => {
	const paths = files.map(({ path }) => (0,external_node_path_.relative)(cwd, path));
	const ignored = await (0,git/* queryGit */.x6)(cwd, '-c', 'core.quotePath=false', 'check-ignore', '--', ...paths);
	if (!ignored)
		return [];
	return [
		'Warning: Git ignores some of these files. They contain no secret, so add them:',
		`  ${(0,advised_command/* shell */.vf) `git add --force ${ignored.split('\n')}`}`,
	];
};
const keysAdvice = ({ keysDir, home, server, backupKey }, { isNewCluster }, setup) => [
	...(isNewCluster || backupKey
		? [
			'The CLI reads the new keys from here. Copy them to your password manager:',
			`  ${shellPath(keysDir, home)}`,
		]
		: []),
	...(setup ? ['To set up the workflows, follow the steps in:', `  ${shellPath(setup.path, home)}`] : []),
	...(setup && server === 'gitea'
		? [`Warning: Gitea and Forgejo have no environments. ${KEYS_EXPOSED}`]
		: []),
];
const backupAdvice = (request, { inputs }) => {
	if ((0,workflows/* uploadsBackups */.kN)(request, inputs))
		return [];
	const page = request.ci === 'none' ? 'backup.md#off-site-copies' : 'examples/s3.yml';
	return ['To keep backups even if all hosts are lost, see:', `  ${(0,repository/* manualPageUrl */.fX)(request, page)}`];
};
const terminalSteps = (request, survey, clusters) => {
	const { cluster, configPath, cwd } = request;
	const isConfigDiscovered = configPath.endsWith(clusters_file/* CLUSTERS_FILE */.ZW) && !(0,external_node_path_.relative)((0,external_node_path_.dirname)(configPath), cwd).startsWith('..');
	const commands = clusters_file/* COMMAND_INPUTS */.GP.filter((name) => request.givenInputs[name]);
	const args = [
		...(clusters > 1 ? [cluster] : []),
		...(isConfigDiscovered ? [] : [`--config=${(0,external_node_path_.relative)(cwd, configPath)}`]),
		...commands.map((name) => `--${name}=${request.givenInputs[name]}`),
	];
	const command = (operation) => `  ${(0,advised_command/* shell */.vf) `etcd-deploy ${[operation, ...args]}`}`;
	const recorded = new Set(key_records/* RECORDED_INPUTS */.hh.filter((name) => request.inputFilePaths[name]));
	const notStored = [
		...key_records/* CLI_CREDENTIALS */.En.filter((name) => request.givenInputs[name] && !recorded.has(name)).map((name) => `${name} was not stored. Set ${(0,table/* variableOf */.Qn)(name)}, or add --${name} @FILE.`),
		...((0,workflows/* hasMirrorLogin */.dU)(request.givenInputs)
			? [`The mirror's login was not stored. Set ${(0,table/* variableOf */.Qn)('download-base-url')} to the full URL.`]
			: []),
	];
	if (!survey.isNewCluster)
		return ['To check the cluster:', command('status'), ...notStored].join('\n');
	return [
		'To create the cluster from this terminal and check it:',
		command('deploy'),
		command('status'),
		...notStored,
	].join('\n');
};

;// CONCATENATED MODULE: ./src/init/github-commands.ts

const REPOSITORY = 'repos/{owner}/{repo}';
const DEFAULT_BRANCH = (0,advised_command/* shell */.vf) `$(gh api ${REPOSITORY} --jq .default_branch)`;
const ADMIN_ROLE_ID = 5;
const postJson = (path, body) => (0,advised_command/* shell */.vf) `echo ${JSON.stringify(body)} | gh api --silent --method POST ${`${REPOSITORY}/${path}`} --input -`;
const createEnvironment = (name, reviewer) => {
	const path = `${REPOSITORY}/environments/${name}`;
	const policy = ` -F 'deployment_branch_policy[protected_branches]=false' -F 'deployment_branch_policy[custom_branch_policies]=true'`;
	const reviewers = ` -f 'reviewers[][type]=User' -F "reviewers[][id]=$(gh api user --jq .id)"`;
	return [
		`${(0,advised_command/* shell */.vf) `gh api --silent --method PUT ${path}`}${policy}${reviewer === 'user' ? reviewers : ''}`,
		`${(0,advised_command/* shell */.vf) `gh api --silent --method POST ${`${path}/deployment-branch-policies`}`} -f "name=${DEFAULT_BRANCH}"`,
	];
};
const allowPlanEvents = (cluster, workflow) => [
	(0,advised_command/* shell */.vf) `gh api ${REPOSITORY} --jq .private | grep -q true ||`,
	postJson('actions/policies', {
		name: `etcd ${cluster} plan`,
		enforcement: 'active',
		conditions: { workflow_path: { include: [workflow], exclude: [] } },
		rules: [
			{
				type: 'restrict_action_events',
				parameters: { allowed_events: ['pull_request_target', 'merge_group'] },
			},
		],
	}),
];
const protectDefaultBranch = (cluster) => postJson('rulesets', {
	name: `etcd ${cluster}`,
	target: 'branch',
	enforcement: 'active',
	conditions: { ref_name: { include: ['~DEFAULT_BRANCH'], exclude: [] } },
	bypass_actors: [{ actor_type: 'RepositoryRole', actor_id: ADMIN_ROLE_ID, bypass_mode: 'pull_request' }],
	rules: [
		{
			type: 'pull_request',
			parameters: {
				required_approving_review_count: 1,
				dismiss_stale_reviews_on_push: true,
				require_last_push_approval: true,
				require_code_owner_review: false,
				required_review_thread_resolution: false,
			},
		},
		{
			type: 'required_status_checks',
			parameters: {
				strict_required_status_checks_policy: true,
				required_status_checks: [{ context: `etcd ${cluster} plan` }],
			},
		},
	],
});

var ssh_copy_id = __webpack_require__(20696);
;// CONCATENATED MODULE: ./src/init/setup-steps.ts










const setupFile = (request, survey, files) => {
	const { cluster, keysDir, root, home, server } = request;
	const steps = [
		...(survey.isNewCluster
			? [{ text: ['Authorize the new SSH key on the hosts:'], commands: authorizeKey(request, survey) }]
			: []),
		...(server === 'gitea' ? giteaSteps : gitHubSteps)(request, secretFiles(request, survey, files.keys)),
		...(request.backupKey ? [saveBackupKey(request)] : []),
		...lastSteps(request, survey, files),
	];
	const lines = steps.flatMap(({ text, commands = [] }, index) => [
		'',
		`${index + 1}. ${text.join('\n   ')}`,
		...commands.map((command) => `     ${command}`),
	]);
	const name = (0,init_files/* firstUnused */.Nr)((0,external_node_path_.join)(keysDir, `setup-${cluster}`), (path) => (0,init_files/* isTaken */.Ck)(`${path}.txt`));
	const heading = [
		`Set up the workflows of the cluster ${cluster}.`,
		`Run the commands in ${shellPath(root, home)}`,
	];
	return { path: `${name}.txt`, text: `${[...heading, ...lines].join('\n')}\n`, isPrivate: true };
};
const saveBackupKey = ({ keysDir, home }) => ({
	text: [
		`Copy ${shellPath((0,external_node_path_.join)(keysDir, key_records/* KEY_FILE_NAMES */._Q['snapshot-identity']), home)}`,
		'to your password manager. Nobody can decrypt the uploaded backups without',
		'that key, and GitHub does not have it.',
	],
});
const secretFiles = (request, { inputs }, keys) => {
	const { keysDir, inputFilePaths, home } = request;
	const fileNames = key_records/* KEY_FILE_NAMES */._Q;
	const knownPath = (input) => keys.find(({ path }) => path === (0,external_node_path_.join)(keysDir, fileNames[input] ?? input))?.path ??
		(input === 'ssh-private-key' ? undefined : inputFilePaths[input]);
	return {
		inputs,
		pathOf: (input) => shellPath(knownPath(input) ?? `PATH/TO/${input}`, home),
		advice: (0,workflows/* secretInputs */._y)(inputs, 'changes').every(knownPath)
			? []
			: ['Replace PATH/TO/... with your own files; see', (0,repository/* manualPageUrl */.fX)(request, 'secrets.md')],
	};
};
const untilFailure = (commands) => commands.map((command, index) => (index < commands.length - 1 ? `${command} &&` : command));
const gitHubSteps = (request, { inputs, pathOf, advice }) => {
	const { environment, ci, server, cluster, root, workflowPath } = request;
	const readOnly = (0,workflows/* readOnlyEnvironment */.OK)(environment);
	const storeSecrets = (name, secrets) => secrets.map((input) => `${(0,advised_command/* shell */.vf) `gh secret set ${(0,workflows/* secretName */.Gf)(request, input)} --env ${name}`} <${pathOf(input)}`);
	const planWorkflow = (0,external_node_path_.relative)(root, (0,workflows/* workflowPaths */.wP)(workflowPath).plan).replaceAll('\\', '/');
	return [
		{
			text: [
				'Create two environments that only your default branch can use, and store',
				'the secrets. This replaces the rules and secrets that have the same names.',
				...(ci === 'github' ? [`You become the reviewer who approves each deploy to ${environment}.`] : []),
				...advice,
				'If GitHub rejects a rule, no secret is stored. A private repository has no',
				`environments on GitHub Free${ci === 'github' ? ', and no reviewers without Enterprise' : ''}. See`,
				(0,repository/* manualPageUrl */.fX)(request, 'workflows.md#choose-an-approval-gate'),
			],
			commands: untilFailure([
				...createEnvironment(environment, ci === 'github' ? 'user' : 'none'),
				...createEnvironment(readOnly, 'none'),
				...storeSecrets(environment, (0,workflows/* secretInputs */._y)(inputs, 'changes')),
				...storeSecrets(readOnly, (0,workflows/* secretInputs */._y)(inputs, 'read-only')),
			]),
		},
		{
			text: ['Install git and curl on the runner. Enable issues for alerts:'],
			commands: [(0,advised_command/* shell */.vf) `gh repo edit --enable-issues`],
		},
		...(server === 'github.com'
			? [
				{
					text: ['Allow the plan workflow to run. This changes only a public repository:'],
					commands: allowPlanEvents(cluster, planWorkflow),
				},
			]
			: []),
	];
};
const giteaSteps = (request, { inputs, pathOf, advice }) => [
	{
		text: [
			KEYS_EXPOSED,
			'The server sends every secret to every job, so use a separate repository',
			'that only the administrators of the cluster can write to. See',
			(0,repository/* manualPageUrl */.fX)(request, 'other-ci.md'),
		],
	},
	{
		text: [
			'In Settings > Actions > Secrets, add the contents of these files:',
			...(0,workflows/* secretInputs */._y)(inputs, 'changes').map((input) => `- ${(0,workflows/* secretName */.Gf)(request, input)}: ${pathOf(input)}`),
			...advice,
		],
	},
	{
		text: [
			'Install git and curl on the runner, and enable issues for alerts.',
			'Make the repository of this action public, because jobs cannot clone',
			'another private repository.',
		],
	},
];
const WORKING_ALONE = [
	'You cannot approve your own pull request. If you work alone, skip this step,',
	'and deploy each change from your terminal before you push it.',
];
const protectionSteps = ({ ci, server, cluster }) => {
	const protect = 'In Settings > Branches, protect your default branch.';
	if (ci !== 'github-review')
		return server === 'gitea'
			? [{ text: [protect, 'The workflow deploys each merge without approval.'] }]
			: [];
	if (server !== 'gitea')
		return [
			{
				text: [
					'Protect your default branch. Every pull request then needs an approval,',
					`an up-to-date branch, and the check: etcd ${cluster} plan`,
					...WORKING_ALONE,
				],
				commands: [protectDefaultBranch(cluster)],
			},
		];
	const text = [
		protect,
		'Require one approval, and enable:',
		'- "Dismiss stale approvals"',
		'- "Block merge if pull request is outdated"',
		`- "Enable Status Check", with the pattern: etcd ${cluster} plan / *`,
		// Gitea has no rule for the most recent push.
		'Let the author update an outdated branch. If a reviewer updates it and then',
		'approves, the server allows the merge, but the deploy is refused.',
		...WORKING_ALONE,
	];
	return [{ text }];
};
const howToDeploy = ({ ci, server, branches, workflowPath }) => {
	if (ci === 'github-review')
		return ['From then on, a change is deployed when its approved pull request is merged.'];
	if (server !== 'gitea')
		return [`A push to ${branches.join(' or ')} then deploys.`];
	return [
		`A merge into ${branches.join(' or ')} then deploys. After a direct push, run ${(0,external_node_path_.basename)(workflowPath)}.`,
		'Starting that workflow manually cancels an earlier manual run.',
	];
};
const createStep = ({ server, workflowPath }) => ({
	text: [
		'Create the cluster, unless etcd-deploy deploy has done so. No push or merge',
		'creates one, so the deploy workflow fails until then. To create it there:',
		server === 'gitea'
			? `run ${(0,external_node_path_.basename)(workflowPath)} manually, and set cluster-state to new.`
			: (0,advised_command/* shell */.vf) `gh workflow run ${(0,external_node_path_.basename)(workflowPath)} -f cluster-state=new`,
	],
});
const lastSteps = (request, survey, { toCommit }) => {
	const { actionRef, root, server, workflowPath } = request;
	const backup = (0,external_node_path_.basename)((0,workflows/* workflowPaths */.wP)(workflowPath).backup);
	return [
		...(actionRef.startsWith('your-org/')
			? [{ text: ['In the files to commit, replace your-org with the owner of this action.'] }]
			: []),
		{
			text: [
				'Commit these files, including any that .gitignore excludes, and push them.',
				'If your default branch is already protected, use a pull request.',
				...toCommit.map(({ path }) => `- ${(0,external_node_path_.relative)(root, path)}`),
				...howToDeploy(request),
			],
		},
		...(survey.isNewCluster ? [createStep(request)] : []),
		// Protection would reject that push, and the plan's check cannot run before its workflow exists.
		...protectionSteps(request),
		{
			text: [
				`When the cluster is up, run ${backup} once.`,
				'The health check fails until there is a backup.',
			],
			commands: server === 'gitea' ? [] : [(0,advised_command/* shell */.vf) `gh workflow run ${backup}`],
		},
	];
};
const authorizeKey = ({ keysDir, inputFilePaths, home, login }, { desired, inputs }) => {
	const { jumps } = desired.ssh;
	const userKey = inputFilePaths['ssh-private-key'];
	const proxy = inputs['ssh-proxy-command'];
	// The commands normally `cd` to the key directory. That would break a proxy command that is a script in the
	// repository, so use absolute paths then, unless ssh-copy-id's `eval` would misread their characters.
	const usesAbsolutePaths = Boolean(proxy) && !/[$`"\\]/.test(keysDir);
	const keyFile = (name) => (usesAbsolutePaths ? (0,external_node_path_.join)(keysDir, name) : name);
	const hopAt = (target) => login?.hops.find((hop) => (0,known_hosts/* formatTarget */.P4)(hop.target) === (0,known_hosts/* formatTarget */.P4)(target));
	// ssh passes no options to a jump host, and finds its key only under its alias.
	const jumpTo = (target) => (0,known_hosts/* formatTarget */.P4)({ ...target, host: hopAt(target)?.alias ?? target.host });
	const command = (target, through) => {
		const keys = new Set([...(userKey ? [(0,external_node_path_.resolve)(userKey)] : []), ...(hopAt(target)?.identityFiles ?? [])]);
		return (0,ssh_copy_id/* sshCopyId */.R)({
			target,
			publicKey: keyFile(`${key_records/* KEY_FILE_NAMES */._Q['ssh-private-key']}.pub`),
			knownHosts: keyFile(key_records/* KEY_FILE_NAMES */._Q['ssh-known-hosts']),
			identityFiles: [...keys],
			jumps: through.map(jumpTo),
			proxyCommand: proxy,
		});
	};
	const copyCommands = [
		...jumps.map((jump, index) => command(jump, jumps.slice(0, index))),
		...desired.members.map(({ ssh }) => command(ssh, jumps)),
	];
	return [
		(0,advised_command/* shell */.vf) `mkdir -p ~/.ssh`,
		...(usesAbsolutePaths ? copyCommands : [`cd ${shellPath(keysDir, home)}`, ...copyCommands, 'cd -']),
	];
};

var external_node_util_ = __webpack_require__(57975);
var desired = __webpack_require__(90672);
var request = __webpack_require__(92767);
var release = __webpack_require__(20532);
var settings_settings = __webpack_require__(42445);
var found_start = __webpack_require__(59164);
var facts = __webpack_require__(38001);
var parse_release = __webpack_require__(88982);
var src_message = __webpack_require__(9568);
var new_ca = __webpack_require__(9731);
var blocked = __webpack_require__(81199);
var make_plan = __webpack_require__(90653);
var advice = __webpack_require__(92982);
var plan_kind = __webpack_require__(93095);
var adopted = __webpack_require__(56266);
var versions = __webpack_require__(80572);
var for_changes = __webpack_require__(38470);
var locate_sites = __webpack_require__(33680);
var addresses = __webpack_require__(52718);
var cluster_member = __webpack_require__(16918);
;// CONCATENATED MODULE: ./src/init/aliases.ts


const withoutSshAlias = async (member, all, { findRoute, dialog }) => {
	const { address: alias, ssh } = member;
	// A HostName on loopback, or one that several hosts share, is a forwarded port instead of the host itself.
	const isForwarded = (0,addresses/* isLoopbackAddress */.Ow)(ssh.host) || all.filter((one) => one.ssh.host === ssh.host).length > 1;
	if ((0,cluster_member/* isIpAddress */.oX)(alias) || alias === ssh.host || isForwarded)
		return member;
	// With a proxy command, the lookup skips the jump hosts, which do not matter here.
	const texts = { hosts: alias, 'ssh-proxy-command': 'unused' };
	const route = await findRoute?.((input) => texts[input] ?? '');
	if (route?.hops.at(-1)?.target.host !== ssh.host)
		return member;
	dialog.print(`${alias} is an SSH alias, so its member will advertise ${ssh.host}.`);
	return {
		...member,
		address: ssh.host,
		name: member.name === (0,cluster_member/* defaultMemberName */.f6)(alias) ? alias : member.name,
	};
};

var check_flag = __webpack_require__(78766);
var flags_flags = __webpack_require__(25813);
var settings_redact = __webpack_require__(79277);
var in_force = __webpack_require__(87357);
var read_unit = __webpack_require__(39876);
var settings_block = __webpack_require__(93708);
var unit_unit = __webpack_require__(25427);
var pki_certificate = __webpack_require__(14839);
var issue = __webpack_require__(79863);
var current_member = __webpack_require__(68763);
var installation = __webpack_require__(34321);
;// CONCATENATED MODULE: ./src/init/describe.ts

















const otherEtcdServices = (hosts) => {
	const units = hosts.flatMap(({ otherRunningEtcds, otherStoppedEtcds = [] }) => [
		...otherRunningEtcds
			.filter(({ container, byHand }) => container === undefined && !byHand)
			.map(({ unit }) => unit),
		...otherStoppedEtcds
			.filter((etcd) => etcd.kind === 'unit' && etcd.dataIn.length > 0 && (0,found_start/* locationsOf */.Ue)(etcd))
			.map(({ name }) => name),
	]);
	return [...new Set(units.flatMap((unit) => /^([\w.@-]+)\.service$/.exec(unit)?.[1] ?? []))].sort();
};
const inputsForMembers = (desired, hosts, login) => {
	const described = desired.members.flatMap((member, index) => {
		const host = hosts[index];
		const settings = host && (0,settings_settings/* serviceSettings */.xw)(host);
		return settings ? [{ name: member.name, ...inputsForMember(desired, member, host, settings) }] : [];
	});
	const inexpressibleFacts = [...new Set(described.flatMap((one) => one.inexpressibleFacts))].map((fact) => {
		const names = described.filter((one) => one.inexpressibleFacts.includes(fact)).map(({ name }) => name);
		return `${names.join(', ')}: ${fact}`;
	});
	const inputs = {
		hosts: desired.members.map((member, index) => hostLine(member, hosts[index], login)).join('\n'),
		'allow-even-members': String(desired.members.length % 2 === 0),
	};
	for (const input of table/* INPUT_NAMES */.Qh) {
		const values = described.flatMap((member) => member.inputs[input] ?? []);
		const frequency = (value) => values.filter((other) => other === value).length;
		const [common] = values.toSorted((a, b) => frequency(b) - frequency(a));
		if (common === undefined)
			continue;
		inputs[input] = common;
		const differing = described
			.filter((member) => (member.inputs[input] ?? common) !== common)
			.map(({ name }) => name);
		if (differing.length > 0)
			inexpressibleFacts.push(`${differing.join(', ')}: ${input} differs from that of the other members`);
	}
	return { inputs, inexpressibleFacts };
};
const hostLine = (member, host, login) => {
	const settings = (host && (0,settings_settings/* serviceSettings */.xw)(host)) ?? (0,settings_settings/* resolveSettings */.Mo)({ argv: [] });
	const addressing = addressingOf(member, host ? (0,installation/* installationOn */.ae)(host).unitText : '', settings);
	const { address } = addressing;
	const foundName = /^[\w.:-]+$/.exec(settings.value('name'))?.[0];
	const name = member.name === (0,cluster_member/* defaultMemberName */.f6)(member.address) ? (foundName ?? member.name) : member.name;
	const target = (0,known_hosts/* formatTarget */.P4)(member.ssh);
	return [
		address,
		...(name === (0,cluster_member/* defaultMemberName */.f6)(address) ? [] : [`name=${name}`]),
		...(target === (0,known_hosts/* formatTarget */.P4)({ ...login, host: address }) ? [] : [`ssh=${target}`]),
		...((0,addresses/* formatAddressOptions */.Qt)(addressing) === '' ? [] : [(0,addresses/* formatAddressOptions */.Qt)(addressing)]),
	].join(' ');
};
const addressingOf = (member, unit, settings) => {
	const [client, peer] = ['advertise-client-urls', 'initial-advertise-peer-urls'].map((flag) => (0,read_unit/* mainUrl */.FI)(flag, settings)?.address);
	if ((0,unit_unit/* isOurUnit */.ru)(unit))
		return { address: client ?? member.address, ...(0,read_unit/* inputsFromUnit */.Ae)(unit).addressOptions };
	if (peer === undefined)
		return member;
	const areBothRoutable = client !== undefined && [client, peer].every((one) => !(0,addresses/* isLoopbackAddress */.Ow)(one) && !(0,in_force/* isEveryAddress */.SW)(one));
	return { address: areBothRoutable ? client : peer, peer, ...(member.listen && { listen: member.listen }) };
};
const inputsForMember = (desired, member, host, settings) => {
	const systemdSettings = (0,settings_block/* systemdSettingsIn */.UI)(host.service.unit?.text ?? '');
	const common = {
		...(host.files.ca?.text && { 'ca-cert': host.files.ca.text }),
		// A list with a possible secret stays out of the file. The cluster then retains it.
		'systemd-settings': systemdSettings.some((line) => (0,settings_block/* redactSetting */.eu)(line) !== line)
			? ''
			: systemdSettings.join('\n'),
	};
	const unit = (0,installation/* installationOn */.ae)(host).unitText;
	if ((0,current_member/* managerOf */.dM)(host) !== 'etcd-deploy')
		return { inputs: common, inexpressibleFacts: [] };
	const { inputs, inexpressibleFacts } = etcdArgsInput(desired, member, settings);
	return {
		inputs: {
			...inputs,
			...common,
			...certificateLifetimeInputs(desired, host),
			'keep-proxy': String((0,read_unit/* inputsFromUnit */.Ae)(unit).keepProxy),
		},
		inexpressibleFacts,
	};
};
const etcdArgsInput = (desired, member, settings) => {
	const withoutArgs = { ...desired, etcd: { ...desired.etcd, args: [], localHttpListener: false } };
	const standardNames = new Set([flags_flags/* TOKEN_FLAG */.TL, ...(0,flags_flags/* memberFlags */.mR)(withoutArgs, member).map(({ name }) => name)]);
	const flags = settings.configFile
		? [{ name: 'config-file', value: settings.configFile.path }]
		: settings.knownFlags.filter(({ name }) => settings.get(name).from === 'flag');
	const extraFlags = flags.filter(({ name, value }) => !standardNames.has(name) ||
		(!desired.etcd.inherited && flags_flags/* TUNING */.oT.some((flag) => flag.name === name && flag.value !== value)));
	const lines = [];
	const inexpressibleFacts = [];
	for (const flag of extraFlags) {
		const name = `--${flag.name}`;
		const line = `${name}=${flag.value}`;
		if ((0,settings_redact/* redactValue */.FI)(name, flag.value) !== flag.value)
			inexpressibleFacts.push(`${name} may contain a secret`);
		else if (/\p{Cc}/u.test(line) || (0,check_flag/* checkFlag */.hw)('', flag, extraFlags)?.verdict === 'refused')
			inexpressibleFacts.push(`etcd-args does not accept ${name}`);
		else
			lines.push(line);
	}
	return { inputs: { 'etcd-args': lines.join('\n') }, inexpressibleFacts };
};
const certificateLifetimeInputs = ({ certificates }, { files }) => {
	const ca = (0,pki_certificate/* readCertificate */.w$)(files.ca?.text ?? '');
	const certificate = (0,pki_certificate/* readCertificate */.w$)(files.serverCertificate?.text ?? '');
	// A certificate that expires with its CA was shortened, so it does not show the requested lifetime.
	if (!ca || !certificate || certificate.notAfter >= ca.notAfter)
		return {};
	const days = Math.max(1, Math.round((certificate.notAfter.getTime() - certificate.notBefore.getTime()) / issue/* DAY_MS */.sO));
	return {
		'certificate-days': String(days),
		// Short-lived certificates are renewed in the last third of their life.
		...(days * issue/* DAY_MS */.sO <= certificates.renewBeforeMs && { 'renew-before': `${(days * 24) / 3}h` }),
	};
};

;// CONCATENATED MODULE: ./src/init/survey.ts

























const NEW_CLUSTER = {
	'bin-dir': '/usr/local/bin',
	'ca-dir': '/etc/etcd/pki',
	'certificate-subject': 'CN=etcd',
};
const directoriesToOmit = (plan, userInputs) => plan.kind === 'blocked' && plan.findings.some(({ kind }) => kind === 'place-of-other-cluster')
	? ['bin-dir', 'ca-dir'].filter((name) => userInputs[name] === undefined)
	: [];
const advisedDirectories = (plan, userInputs) => Object.fromEntries((plan.kind === 'blocked' ? plan.findings : [])
	.flatMap(({ kind, advice }) => (kind === 'file-in-the-way' ? Object.entries(advice?.set ?? {}) : []))
	.filter(([name]) => name in NEW_CLUSTER && !(name in userInputs)));
const RECONFIGURING_INPUTS = [...desired/* RETAINED_INPUTS */.$A, 'etcd-args', 'layout'];
const surveyHosts = async ({ givenInputs, inherited }, sessions, environment) => {
	const { env, dialog } = environment;
	const planWith = async (inputs) => {
		// Traces of a former cluster stop the first deploy, but not `init`: a restore needs its files too.
		const texts = { ...(!detected.clusterExists && { 'cluster-state': 'new' }), ...inputs, operation: 'plan' };
		const parsed = parseAfterLogin(() => parseInputs(texts, env));
		const { desired, observed } = await observeAsDeploy(parsed, sessions, environment);
		const plan = (0,make_plan/* makePlan */.Cs)(desired, observed, { now: new Date() });
		return { inputs, desired, plan, warnings: parsed.warnings, clusterId: observed.cluster?.clusterId ?? '' };
	};
	const givenWithLogin = { ...withInheritedLogin(givenInputs, inherited), ...givenInputs };
	const detected = await detectClusterInputs(givenWithLogin, sessions, environment);
	const userInputs = { ...inherited, ...givenInputs };
	const initialInputs = detected.clusterExists
		? { ...inherited, ...(detected.version && { version: detected.version }), ...detected.inputs }
		: {
			...NEW_CLUSTER,
			...userInputs,
			...(await caForNewCluster(userInputs, environment)),
			...detected.inputs,
		};
	let result = await planWith(initialInputs);
	const planWithout = (names) => planWith({ ...result.inputs, ...Object.fromEntries(names.map((name) => [name, ''])) });
	const takenDirs = detected.clusterExists ? [] : directoriesToOmit(result.plan, userInputs);
	if (takenDirs.length > 0)
		result = await planWithout(takenDirs);
	const freeDirs = detected.clusterExists ? {} : advisedDirectories(result.plan, userInputs);
	if (Object.keys(freeDirs).length > 0)
		result = await planWith({ ...result.inputs, ...freeDirs });
	// Drop inherited inputs, then the detected version (which may be a distribution's build), until the plan is
	// empty: `init` must not change a running cluster.
	const droppable = (names) => !detected.clusterExists || (result.plan.kind === 'ready' && result.plan.stages.length === 0)
		? []
		: names.filter((name) => initialInputs[name] && !(name in detected.inputs));
	const inheritedNames = droppable(RECONFIGURING_INPUTS);
	if (inheritedNames.length > 0)
		result = await planWithout(inheritedNames);
	if (droppable(['version']).length > 0) {
		const withoutVersion = await planWithout(['version']);
		if (!doSameWork(result.plan, withoutVersion.plan))
			result = withoutVersion;
	}
	const { inputs, desired, plan, warnings, clusterId } = result;
	if (plan.kind === 'blocked')
		throw (0,blocked/* blockedFailure */.Lg)(plan, { state: 'a deploy would be refused' });
	for (const warning of new Set([...warnings, ...(plan.warnings ?? []).map(src_message/* renderMessage */.e4)]))
		dialog.print(`Warning: ${warning}`);
	return {
		isNewCluster: !detected.clusterExists,
		inputs: {
			'expect-cluster-id': clusterId,
			// A cluster that is stopped reports no ID, and needs this guard against a bootstrap instead.
			...(clusterId === '' && (0,plan_kind/* planKind */.yM)(plan) !== 'bootstrap' && { 'cluster-state': 'existing' }),
			...(!detected.clusterExists && { version: release/* RECOMMENDED_VERSION */.zG }),
			...inputs,
		},
		desired,
		plan,
	};
};
const doSameWork = (one, other) => one.kind === 'ready' && other.kind === 'ready' && (0,external_node_util_.isDeepStrictEqual)(one.stages, other.stages);
const observeAsDeploy = (inputs, sessions, { dialog }) => (0,for_changes/* createMemberFinder */.T)({
	inputs,
	desired: (0,request/* assumedState */.K)(inputs.request),
	ci: { warning: (message) => dialog.print(`Warning: ${(0,src_message/* renderMessage */.e4)(message)}`) },
}, (0,locate_sites/* withEtcdLogin */.oX)(sessions, inputs))();
const caForNewCluster = async (given, { maskSecret }) => {
	if (given['ca-cert'] || given['ca-key'] || given['ca-sign-command'])
		return {};
	const { certificatePem, privateKeyPem } = await (0,new_ca/* createCa */.x)(new Date());
	maskSecret(privateKeyPem());
	return { 'ca-cert': certificatePem, 'ca-key': privateKeyPem() };
};
const detectClusterInputs = async (given, sessions, environment) => {
	const { env, dialog } = environment;
	const login = {
		user: given['ssh-user'] ?? (0,table/* defaultOf */.HA)('ssh-user'),
		port: Number(given['ssh-port'] ?? (0,table/* defaultOf */.HA)('ssh-port')),
	};
	const requested = (0,request/* assumedState */.K)(parseAfterLogin(() => parseForSurvey(given, env)).request);
	const factsRequest = { ports: [requested.etcd.clientPort, requested.etcd.peerPort] };
	const observe = (serviceOn) => Promise.all(sessions.map(async (session, index) => {
		const layout = { ...requested.layout, serviceName: serviceOn(index) ?? requested.layout.serviceName };
		return (await (0,facts/* readFacts */.M)((0,locate_sites/* makeSite */.KK)(session, { ...requested, layout }), factsRequest)).host;
	}));
	// First observation: of the default service, to learn which etcd services the hosts have.
	const initialFacts = await observe(() => undefined);
	const services = etcdServicesOn(initialFacts);
	const servicesByHost = initialFacts.map((host) => etcdServicesOn([host]));
	// Some tools name the service after its member. With one on each host, there is nothing to choose.
	const isNamedPerHost = services.length > 1 && servicesByHost.every((names) => names.length <= 1);
	const service = given['service-name'] ??
		(isNamedPerHost ? undefined : await chooseService(filterByPorts(services, given, initialFacts), dialog));
	const givenWithService = {
		...(service &&
			(paths/* SERVICE_NAME */.OX.test(service) ? { 'service-name': service } : portInputs(service, initialFacts))),
		...given,
	};
	// Second observation: of the chosen service, to learn the members' names and addresses for `hosts`.
	const serviceFacts = await observe((index) => service ?? servicesByHost[index]?.[0]);
	const hostsInput = (members, facts) => inputsForMembers({ ...requested, members }, facts, login).inputs.hosts ?? '';
	// Third observation: of the whole cluster, from which the other inputs are derived.
	const surveyInputs = parseAfterLogin(() => parseForSurvey({ ...givenWithService, hosts: hostsInput(requested.members, serviceFacts) }, env));
	const { desired, sites, observed } = await observeAsDeploy(surveyInputs, sessions, environment);
	const hasEtcd = (host) => host && (host.container ?? (0,settings_settings/* serviceSettings */.xw)(host));
	const resolvedMembers = requested.members.map(async (member, index) => hasEtcd(observed.hosts[index]) ? member : withoutSshAlias(member, requested.members, environment));
	const hosts = hostsInput(await Promise.all(resolvedMembers), withRereadSettings(serviceFacts, observed.hosts));
	const etcdHost = observed.hosts.find(hasEtcd);
	if (etcdHost === undefined)
		return { clusterExists: false, inputs: { hosts } };
	const { inputs: foundInputs, inexpressibleFacts } = inputsForMembers(desired, observed.hosts, login);
	dialog.print(`Found etcd as ${etcdHost.container ?? (0,paths/* unitName */.Cq)(sites[observed.hosts.indexOf(etcdHost)].layout)}.`);
	if (inexpressibleFacts.length > 0)
		dialog.print(['No input can describe this:', ...inexpressibleFacts].join('\n  - '));
	const inputs = { ...foundInputs, ...(services.length > 1 ? givenWithService : given), hosts };
	const [version = '', ...otherVersions] = new Set(observed.hosts.map((host) => (0,versions/* currentVersionOf */.dd)(host, observed.cluster)));
	const isOneVersion = otherVersions.length === 0 && version !== '' && (0,parse_release/* parseVersionInput */.gX)(version).ok;
	if (inputs['ca-cert'] || (0,adopted/* runsWithoutCa */.PZ)(observed.hosts))
		return { clusterExists: true, inputs, ...(isOneVersion && { version }) };
	throw new src_failure/* Failure */.HR({
		what: 'the inputs cannot describe this cluster',
		why: 'no member has a CA certificate',
		next: 'pass the CA of its certificates as --ca-cert @FILE to see what a deploy would do; see docs/existing-clusters.md',
	});
};
const withRereadSettings = (earlier, later) => earlier.map((host, index) => {
	const settings = (0,settings_settings/* serviceSettings */.xw)(host);
	return settings?.value('name') === '' && !settings.configFile ? (later[index] ?? host) : host;
});
const etcdServicesOn = (hosts) => [
	...new Set([
		...(hosts.some(settings_settings/* serviceSettings */.xw) ? [(0,table/* defaultOf */.HA)('service-name')] : []),
		...otherEtcdServices(hosts),
	]),
];
const portInputs = (service, hosts) => {
	const unit = (0,paths/* unitName */.Cq)({ serviceName: service });
	const [found] = hosts.flatMap(({ otherRunningEtcds, otherStoppedEtcds = [] }) => [
		...otherRunningEtcds.filter((etcd) => etcd.unit === unit),
		...otherStoppedEtcds.filter(({ name }) => name === unit),
	]);
	// A service that is not among the other etcds is the one that was observed.
	const settings = found ? (0,found_start/* startSettings */.Y_)(found) : hosts.map(settings_settings/* serviceSettings */.xw).find(Boolean);
	const [client, peer] = settings ? (0,advice/* presentPorts */._4)((0,found_start/* locationsFromSettings */.mf)(settings)) : [];
	return { ...(client && { 'client-port': String(client) }), ...(peer && { 'peer-port': String(peer) }) };
};
const filterByPorts = (services, given, hosts) => {
	const inputs = ['client-port', 'peer-port'].filter((name) => given[name]);
	const matching = services.filter((service) => inputs.every((name) => portInputs(service, hosts)[name] === given[name]));
	return matching.length > 0 ? matching : services;
};
const chooseService = async (names, dialog) => {
	if (names.length < 2)
		return names[0];
	return (0,init_dialog/* askQuestion */.e$)(dialog, {
		text: `Which service is the cluster? (${names.join(', ')})`,
		suggested: '',
		check: (name) => {
			if (!names.includes(name))
				throw new src_failure/* Failure */.HR({
					what: `the hosts have several etcd services: ${names.join(', ')}`,
					next: `choose one (${names.every((one) => paths/* SERVICE_NAME */.OX.test(one)) ? '--service-name' : '--peer-port'})`,
				});
		},
	});
};
const parseAfterLogin = (parse) => {
	try {
		return parse();
	}
	catch (cause) {
		if (!(cause instanceof src_failure/* Failure */.HR))
			throw cause;
		throw new src_failure/* Failure */.HR({
			what: 'a deploy would reject the inputs for these hosts',
			next: 'set other values with flags',
			each: cause.facts.whatInParts?.items ?? cause.facts.each,
			cause,
		});
	}
};

;// CONCATENATED MODULE: ./src/init/init.ts

















const EXIT = { done: 0, failed: 1, badInput: 2, cancelled: 130 };
const init = async (commandLine, ssh) => {
	const { stdin, stdout, stderr, env } = process;
	const secrets = (0,redact/* makeSecretRegistry */.yK)();
	for (const stream of [stdout, stderr])
		stream.on('error', () => undefined);
	const [wrapOut, wrapErr] = await Promise.all([(0,wrap/* wrapperFor */.f)(stdout, env), (0,wrap/* wrapperFor */.f)(stderr, env)]);
	const printTo = (stream, wrap) => (text) => void stream.write(`${wrap((0,src_text/* escapeForLog */.zB)(secrets.redact(text)))}\n`);
	const isInteractive = stdin.isTTY && stderr.isTTY;
	// The conversation is on standard error, so that it stays visible if the result is redirected to a file.
	const dialog = {
		print: printTo(stderr, wrapErr),
		prompt: isInteractive ? (0,init_dialog/* terminalPrompt */.l7)(stdin, stderr) : undefined,
	};
	const environment = { env, dialog, cwd: process.cwd(), maskSecret: secrets.add, ...ssh };
	let request;
	try {
		request = await readInitRequest(commandLine, environment);
		printTo(stdout, wrapOut)(await surveyAndWriteFiles(request, environment));
		return EXIT.done;
	}
	catch (error) {
		if (!(error instanceof src_failure/* Failure */.HR))
			throw error;
		const failure = request ? error.withState('no file was written and no host was changed') : error;
		printTo(stderr, wrapErr)(`Error: ${(0,error_layout/* layOutError */.B)(failure, secrets.redact)}`);
		if (error instanceof init_dialog/* Cancelled */.cJ)
			return EXIT.cancelled;
		return request ? EXIT.failed : EXIT.badInput;
	}
};
const surveyAndWriteFiles = async (answers, environment) => {
	const { env, dialog } = environment;
	const { hops = [], keyring } = answers.login ?? {};
	const inputs = {
		...parseForSurvey(withInheritedLogin(answers.givenInputs, answers.inherited), env),
		...(keyring && { keyring }),
	};
	dialog.print(`Inspecting ${(0,src_text/* count */.U9)(inputs.request.members.length, 'host')} (read-only).`);
	const { sessions, knownHosts, keyType, sudoPassword } = await (0,log_in/* logInConfirmingHostKeys */.g)(inputs, environment);
	const request = {
		...answers,
		givenInputs: { ...answers.givenInputs, ...(sudoPassword && { 'sudo-password': sudoPassword }) },
	};
	let survey;
	try {
		survey = await surveyHosts({ ...request, givenInputs: { ...request.givenInputs, 'ssh-known-hosts': knownHosts } }, sessions, environment);
	}
	finally {
		await Promise.all(sessions.map((session) => session.close()));
	}
	const { config, files: publicFiles } = (0,repository/* repositoryFiles */.gF)(request, survey.inputs);
	const toCommit = [...publicFiles, ...(0,workflows/* workflowFiles */.BF)(request, survey.inputs)];
	const keys = keyFiles(request, survey, keyType);
	const setup = request.ci === 'none' ? undefined : setupFile(request, survey, { keys, toCommit: [config, ...toCommit] });
	(0,init_files/* writeNewFiles */.zn)([...toCommit, ...keys, ...(setup ? [setup] : [])], config);
	const hosts = survey.desired.members.map(({ address }) => address);
	const identityFiles = Object.fromEntries(hops.map((hop) => [(0,known_hosts/* formatTarget */.P4)(hop.target), hop.identityFiles]));
	(0,key_records/* writeKeyRecord */.Ic)({
		hosts,
		user: request.givenInputs['ssh-user'],
		folder: request.keysDir,
		files: request.inputFilePaths,
		identityFiles,
	}, env, dialog.print);
	return [
		'',
		...firstRunLines(survey),
		'',
		'Files to commit:',
		...pathsToCommit(request, publicFiles).map((path) => `  ${path}`),
		...(await ignoredFilesWarning(request, [config, ...toCommit])),
		...keysAdvice(request, survey, setup),
		...backupAdvice(request, survey),
		'',
		terminalSteps(request, survey, (0,repository/* clusterNamesIn */.Ce)(config.path).length),
	].join('\n');
};
const firstRunLines = ({ isNewCluster, plan }) => {
	if (isNewCluster)
		return [`The hosts are ready for a new cluster. The first deploy's plan: ${plan.summary}.`];
	if (plan.stages.length === 0)
		return ['The file describes the cluster as it runs: its plan is empty.'];
	return [
		'The file does not describe the cluster exactly. The first deploy would CHANGE the cluster:',
		...(0,lines/* planLines */.HN)(plan),
	];
};


/***/ }),

/***/ 37802:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {

__webpack_require__.d(__webpack_exports__, {
En: function() { return /* binding */ CLI_CREDENTIALS; },
Ic: function() { return /* binding */ writeKeyRecord; },
N0: function() { return /* binding */ keyRecordsDirectory; },
QS: function() { return /* binding */ DEFAULT_KEY_FILES; },
_Q: function() { return /* binding */ KEY_FILE_NAMES; },
hh: function() { return /* binding */ RECORDED_INPUTS; }
});
var node_fs__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(73024);
var node_fs__WEBPACK_IMPORTED_MODULE_0___default = /*#__PURE__*/__webpack_require__.n(node_fs__WEBPACK_IMPORTED_MODULE_0__);
var node_path__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(76760);
var node_path__WEBPACK_IMPORTED_MODULE_1___default = /*#__PURE__*/__webpack_require__.n(node_path__WEBPACK_IMPORTED_MODULE_1__);
var _durable_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(29788);
var _failure_js__WEBPACK_IMPORTED_MODULE_3__ = __webpack_require__(1633);
var _inputs_tilde_js__WEBPACK_IMPORTED_MODULE_4__ = __webpack_require__(39039);
var _files_js__WEBPACK_IMPORTED_MODULE_5__ = __webpack_require__(73649);






const KEY_FILE_NAMES = {
	'ssh-private-key': 'etcd-deploy',
	'ssh-certificate': 'etcd-deploy-cert.pub',
	'ssh-known-hosts': 'known_hosts',
	'sudo-password': 'sudo-password',
	'ca-cert': 'ca.pem',
	'ca-key': 'ca-key.pem',
	'client-cert': 'client.pem',
	'client-key': 'client-key.pem',
	'etcd-password': 'etcd-password',
	'user-passwords': 'user-passwords',
	'snapshot-identity': 'backup-key.txt',
};
const DEFAULT_KEY_FILES = ['~/.ssh/id_ed25519', '~/.ssh/id_ecdsa', '~/.ssh/id_rsa'];
const RECORDED_INPUTS = [
	'ssh-private-key',
	'ssh-certificate',
	'sudo-password',
	'ca-key',
	'client-cert',
	'client-key',
	'etcd-password',
	'user-passwords',
];
const CLI_CREDENTIALS = [
	...RECORDED_INPUTS.filter((name) => name !== 'client-cert'),
	'ssh-passphrase',
];
const keyRecordsDirectory = (env) => (0,node_path__WEBPACK_IMPORTED_MODULE_1__.resolve)((0,_inputs_tilde_js__WEBPACK_IMPORTED_MODULE_4__/* .expandTilde */ .X)(env['XDG_CONFIG_HOME'] || '~/.config', env), 'etcd-deploy');
const writeKeyRecord = ({ hosts, user, folder, files, identityFiles }, env, print) => {
	const directory = keyRecordsDirectory(env);
	let path = (0,node_path__WEBPACK_IMPORTED_MODULE_1__.join)(directory, `${hosts[0]}.json`);
	for (let number = 2; (0,_files_js__WEBPACK_IMPORTED_MODULE_5__/* .isTaken */ .Ck)(path); number++)
		path = (0,node_path__WEBPACK_IMPORTED_MODULE_1__.join)(directory, `${hosts[0]}-${number}.json`);
	const record = {
		hosts,
		user,
		folder,
		files: Object.fromEntries(RECORDED_INPUTS.map((name) => [name, files[name]])),
		identityFiles,
	};
	try {
		(0,node_fs__WEBPACK_IMPORTED_MODULE_0__.mkdirSync)(directory, { recursive: true, mode: 0o700 });
		(0,node_fs__WEBPACK_IMPORTED_MODULE_0__.writeFileSync)(path, `${JSON.stringify(record, undefined, 2)}\n`, { flag: 'wx', mode: 0o600 });
		(0,_durable_js__WEBPACK_IMPORTED_MODULE_2__/* .syncFile */ .gD)(path);
	}
	catch (error) {
		print(`Warning: later commands will not find the keys in ${folder} by themselves: ${(0,_failure_js__WEBPACK_IMPORTED_MODULE_3__/* .errorSentence */ .O8)(error)}`);
	}
};


/***/ }),

/***/ 17538:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {

__webpack_require__.d(__webpack_exports__, {
M: function() { return /* binding */ knownHostsFor; },
g: function() { return /* binding */ logInConfirmingHostKeys; }
});
var _advised_command_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(81367);
var _failure_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(1633);
var _runner_shell_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(40924);
var _ssh_connect_failure_js__WEBPACK_IMPORTED_MODULE_3__ = __webpack_require__(52335);
var _ssh_known_hosts_js__WEBPACK_IMPORTED_MODULE_4__ = __webpack_require__(62979);
var _ssh_session_js__WEBPACK_IMPORTED_MODULE_5__ = __webpack_require__(2673);
var _ssh_sudo_failure_js__WEBPACK_IMPORTED_MODULE_6__ = __webpack_require__(52354);
var _ssh_sudo_password_js__WEBPACK_IMPORTED_MODULE_7__ = __webpack_require__(96451);
var _ssh_failure_kinds_js__WEBPACK_IMPORTED_MODULE_8__ = __webpack_require__(26262);
var _dialog_js__WEBPACK_IMPORTED_MODULE_9__ = __webpack_require__(67024);










const logInConfirmingHostKeys = async ({ request, secrets, commands, keyring }, { env, dialog, maskSecret }) => {
	const { members, ssh } = request;
	const auth = {
		privateKey: secrets.sshPrivateKey,
		passphrase: secrets.sshPassphrase,
		certificate: secrets.sshCertificate,
		agentSocket: env['SSH_AUTH_SOCK'],
		keyring,
	};
	const start = (line) => (0,_runner_shell_js__WEBPACK_IMPORTED_MODULE_2__/* .startLocalCommand */ .hj)(line, { env: (0,_runner_shell_js__WEBPACK_IMPORTED_MODULE_2__/* .environmentWithCredentials */ .O8)(env) });
	const proxy = commands.sshProxy === '' ? undefined : { command: commands.sshProxy, start };
	let { sudoPassword } = secrets;
	// Created outside the loop, so that no host gets a wrong password twice.
	let sudoLogins = (0,_ssh_sudo_password_js__WEBPACK_IMPORTED_MODULE_7__/* .createSudoLogins */ .o)(sudoPassword);
	let { knownHosts } = ssh;
	let keyType = 'ed25519';
	for (;;) {
		try {
			const sessions = await (0,_ssh_session_js__WEBPACK_IMPORTED_MODULE_5__/* .openAllSessions */ .J_)(members, {
				auth,
				sudoLogins,
				proxy,
				knownHosts,
				hostKeyChecking: 'strict',
				jumps: ssh.jumps,
				onGreeting: (greeting) => {
					if ((0,_ssh_connect_failure_js__WEBPACK_IMPORTED_MODULE_3__/* .lacksEd25519 */ .GZ)(greeting))
						keyType = 'ecdsa';
				},
			});
			return {
				sessions,
				keyType,
				sudoPassword,
				knownHosts: knownHostsFor([...ssh.jumps, ...members.map((member) => member.ssh)], knownHosts),
			};
		}
		catch (error) {
			const keys = unknownKeysIn(error);
			if (keys.length > 0) {
				await confirmKeys(keys, dialog);
				knownHosts = [knownHosts, ...keys.map(({ line }) => line)].join('\n');
				continue;
			}
			if (!(0,_ssh_sudo_failure_js__WEBPACK_IMPORTED_MODULE_6__/* .isSudoPasswordRequired */ .ek)(error))
				throw error;
			sudoPassword = await askSudoPassword(dialog);
			if (sudoPassword === '')
				throw error;
			maskSecret(sudoPassword);
			sudoLogins = (0,_ssh_sudo_password_js__WEBPACK_IMPORTED_MODULE_7__/* .createSudoLogins */ .o)(sudoPassword);
		}
	}
};
const askSudoPassword = (dialog) => (0,_dialog_js__WEBPACK_IMPORTED_MODULE_9__/* .askQuestion */ .e$)(dialog, {
	text: 'Password for sudo on the hosts (it is not stored)',
	kind: 'secret',
	suggested: '',
	check: () => undefined,
});
const unknownKeysIn = (error) => (0,_ssh_failure_kinds_js__WEBPACK_IMPORTED_MODULE_8__/* .connectProblems */ .Hl)(error).flatMap((problem) => problem.kind === 'host-key' && problem.verdict.kind === 'unknown' ? [problem] : []);
const SHOW_FINGERPRINTS = (0,_advised_command_js__WEBPACK_IMPORTED_MODULE_0__/* .shell */ .vf) `cat /etc/ssh/ssh_host_*_key.pub | ssh-keygen -lf -`;
const confirmKeys = async (keys, dialog) => {
	dialog.print('These host keys are not known yet:');
	for (const { line, key } of keys)
		dialog.print(`  ${line.split(' ')[0]}  ${key.type}  ${key.fingerprint}`);
	dialog.print(`Compare them with what this prints on each host's own console:\n  ${SHOW_FINGERPRINTS}`);
	if (dialog.prompt === undefined) {
		dialog.print(['Their lines for known_hosts:', ...keys.map(({ line }) => line)].join('\n'));
		throw new _failure_js__WEBPACK_IMPORTED_MODULE_1__/* .Failure */ .HR({
			what: 'host keys cannot be confirmed without a terminal',
			next: 'if the fingerprints match, add the lines above to a file, and pass it as --ssh-known-hosts @FILE',
		});
	}
	const answer = await (0,_dialog_js__WEBPACK_IMPORTED_MODULE_9__/* .askQuestion */ .e$)(dialog, {
		text: 'Do all of them match? (yes/no)',
		suggested: '',
		check: (text) => {
			if (!/^(?:y|yes|no?)$/i.test(text))
				throw new _failure_js__WEBPACK_IMPORTED_MODULE_1__/* .Failure */ .HR({ what: 'type yes or no' });
		},
	});
	if (!/^y/i.test(answer))
		throw new _failure_js__WEBPACK_IMPORTED_MODULE_1__/* .Failure */ .HR({
			what: 'the host keys were not confirmed',
			next: 'check the addresses, and find out who answers there',
		});
};
const knownHostsFor = (targets, knownHosts) => {
	const { entries } = (0,_ssh_known_hosts_js__WEBPACK_IMPORTED_MODULE_4__/* .parseKnownHosts */ .uJ)(knownHosts);
	const lines = targets.flatMap(({ host, port }) => {
		const listed = entries.filter(({ matches }) => matches((0,_ssh_known_hosts_js__WEBPACK_IMPORTED_MODULE_4__/* .knownHostsName */ .on)(host, port)) || matches((0,_ssh_known_hosts_js__WEBPACK_IMPORTED_MODULE_4__/* .knownHostsName */ .on)(host, 22)));
		return listed
			.filter(({ blob }) => (0,_ssh_known_hosts_js__WEBPACK_IMPORTED_MODULE_4__/* .checkHostKey */ .Ex)(listed, host, port, blob).kind === 'known')
			.map(({ blob }) => `${(0,_ssh_known_hosts_js__WEBPACK_IMPORTED_MODULE_4__/* .knownHostsLine */ .TZ)(host, port, blob)}\n`);
	});
	return [...new Set(lines)].join('');
};


/***/ }),

/***/ 46700:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {

__webpack_require__.d(__webpack_exports__, {
Ce: function() { return /* binding */ clusterNamesIn; },
OC: function() { return /* binding */ readRemotes; },
UL: function() { return /* binding */ checkNewName; },
Xg: function() { return /* binding */ readConfig; },
fX: function() { return /* binding */ manualPageUrl; },
gF: function() { return /* binding */ repositoryFiles; },
jE: function() { return /* binding */ defaultConfigPath; },
jo: function() { return /* binding */ existingClusters; },
qM: function() { return /* binding */ inheritedInputs; }
});
var node_fs__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(73024);
var node_fs__WEBPACK_IMPORTED_MODULE_0___default = /*#__PURE__*/__webpack_require__.n(node_fs__WEBPACK_IMPORTED_MODULE_0__);
var node_path__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(76760);
var node_path__WEBPACK_IMPORTED_MODULE_1___default = /*#__PURE__*/__webpack_require__.n(node_path__WEBPACK_IMPORTED_MODULE_1__);
var _etcd_releases_release_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(20532);
var _failure_js__WEBPACK_IMPORTED_MODULE_3__ = __webpack_require__(1633);
var _git_js__WEBPACK_IMPORTED_MODULE_4__ = __webpack_require__(71243);
var _inputs_clusters_file_js__WEBPACK_IMPORTED_MODULE_5__ = __webpack_require__(62493);
var _inputs_mirror_js__WEBPACK_IMPORTED_MODULE_6__ = __webpack_require__(95754);
var _inputs_parse_js__WEBPACK_IMPORTED_MODULE_7__ = __webpack_require__(13718);
var _inputs_source_js__WEBPACK_IMPORTED_MODULE_8__ = __webpack_require__(74540);
var _inputs_table_js__WEBPACK_IMPORTED_MODULE_9__ = __webpack_require__(85541);
var _add_cluster_js__WEBPACK_IMPORTED_MODULE_10__ = __webpack_require__(96794);
var _files_js__WEBPACK_IMPORTED_MODULE_11__ = __webpack_require__(73649);
var _workflows_js__WEBPACK_IMPORTED_MODULE_12__ = __webpack_require__(4381);













const defaultConfigPath = (directory, root) => {
	const path = (0,node_path__WEBPACK_IMPORTED_MODULE_1__.join)(directory, _inputs_clusters_file_js__WEBPACK_IMPORTED_MODULE_5__/* .CLUSTERS_FILE */ .ZW);
	return directory === root || (0,node_fs__WEBPACK_IMPORTED_MODULE_0__.existsSync)(path) ? path : defaultConfigPath((0,node_path__WEBPACK_IMPORTED_MODULE_1__.dirname)(directory), root);
};
const ORIGIN = 'refs/remotes/origin/';
const readRemotes = async (root, print) => {
	const usualBranches = ['main', 'master'];
	const urls = (0,_git_js__WEBPACK_IMPORTED_MODULE_4__/* .repositoryRoot */ .Hn)(root) === undefined ? '' : await (0,_git_js__WEBPACK_IMPORTED_MODULE_4__/* .queryGit */ .x6)(root, 'remote', '--verbose');
	if (urls === undefined)
		print(`Warning: git cannot read ${root}, so init assumes that its default branch is main or master`);
	const head = urls === undefined ? '' : await (0,_git_js__WEBPACK_IMPORTED_MODULE_4__/* .queryGit */ .x6)(root, 'symbolic-ref', `${ORIGIN}HEAD`);
	return {
		branches: head?.startsWith(ORIGIN) ? [head.slice(ORIGIN.length)] : usualBranches,
		host: !urls ? 'none' : /\bgithub\.com[:/]/i.test(urls) ? 'github.com' : 'other',
	};
};
const readConfig = (path) => {
	if (!(0,_files_js__WEBPACK_IMPORTED_MODULE_11__/* .isTaken */ .Ck)(path))
		return { path, text: '', encoding: 'utf8' };
	let bytes;
	try {
		// Throws for a file that is too large or binary.
		(0,_inputs_source_js__WEBPACK_IMPORTED_MODULE_8__/* .readTextFile */ .Gu)(path);
		bytes = (0,node_fs__WEBPACK_IMPORTED_MODULE_0__.readFileSync)(path);
	}
	catch (cause) {
		const { code = (0,_failure_js__WEBPACK_IMPORTED_MODULE_3__/* .errorSentence */ .O8)(cause) } = cause;
		throw new _failure_js__WEBPACK_IMPORTED_MODULE_3__/* .Failure */ .HR({ what: `cannot read ${path}`, why: code, cause });
	}
	const encoding = bytes[0] === 0xff ? 'utf16le' : 'utf8';
	const text = bytes.toString(encoding);
	if (!text.includes('\0') && Buffer.from(text, encoding).equals(bytes))
		return { path, text, encoding };
	throw new _failure_js__WEBPACK_IMPORTED_MODULE_3__/* .Failure */ .HR({ what: `cannot extend ${path} in the encoding that it has`, next: 'save it as UTF-8' });
};
const existingClusters = (path) => (0,_inputs_clusters_file_js__WEBPACK_IMPORTED_MODULE_5__/* .parseClustersFile */ .JG)(path, readConfig(path).text).clusters;
const clusterNamesIn = (path) => existingClusters(path).map(({ name }) => name);
const checkNewName = (name, others) => {
	const next = 'choose another name (--cluster)';
	if (!_inputs_table_js__WEBPACK_IMPORTED_MODULE_9__/* .CLUSTER_NAME */ .H9.test(name))
		throw new _failure_js__WEBPACK_IMPORTED_MODULE_3__/* .Failure */ .HR({ what: 'the name of a cluster has up to 63 letters, digits, ".", "_" or "-"', next });
	if (name === 'defaults')
		throw new _failure_js__WEBPACK_IMPORTED_MODULE_3__/* .Failure */ .HR({ what: 'defaults is a word of the file itself', next });
	const environments = (cluster) => [
		cluster.toLowerCase(),
		(0,_workflows_js__WEBPACK_IMPORTED_MODULE_12__/* .readOnlyEnvironment */ .OK)(cluster.toLowerCase()),
	];
	const other = others.find((one) => environments(one).some((its) => environments(name).includes(its)));
	if (other === undefined)
		return;
	throw new _failure_js__WEBPACK_IMPORTED_MODULE_3__/* .Failure */ .HR({
		what: other.toLowerCase() === name.toLowerCase()
			? `the file already has a cluster named ${other}, and init replaces none`
			: `${name} would share a GitHub environment with the cluster ${other}`,
		next,
	});
};
const inheritedInputs = (path, name, env) => {
	const { cluster } = (0,_add_cluster_js__WEBPACK_IMPORTED_MODULE_10__/* .addCluster */ .G)(readConfig(path), name, { hosts: '' });
	const source = (0,_inputs_source_js__WEBPACK_IMPORTED_MODULE_8__/* .collectInputTexts */ .DD)({
		env: { HOME: env['HOME'] },
		commandLine: { flags: new Map(), errors: [] },
		plugin: false,
		readFile: _inputs_source_js__WEBPACK_IMPORTED_MODULE_8__/* .readTextFile */ .Gu,
		file: { path, clusters: [cluster], problems: [] },
		cluster,
	});
	if (source.problems.length > 0)
		throw (0,_inputs_table_js__WEBPACK_IMPORTED_MODULE_9__/* .inputFailure */ .vQ)(source.problems);
	return Object.fromEntries(_inputs_clusters_file_js__WEBPACK_IMPORTED_MODULE_5__/* .FILE_KEYS */ .AH.filter((key) => key in source.clusterFileLines).map((key) => [key, source.read(key)]));
};
const PUBLIC_FILES = {
	'ssh-known-hosts': 'known_hosts',
	'ca-cert': 'ca.pem',
	'client-cert': 'client.pem',
};
const splitActionRef = (text) => {
	const [, server, repository, ref] = /^(\w+:\/\/[^/]+\/)?([^/@]+\/[^/@]+)(?:\/[^@]*)?@(.+)$/.exec(text) ?? [];
	return { server, repository, ref };
};
const schemaUrl = ({ actionRef, root, configPath }) => {
	const schema = 'docs/clusters.schema.json';
	if (actionRef.startsWith('./'))
		return (0,node_path__WEBPACK_IMPORTED_MODULE_1__.relative)((0,node_path__WEBPACK_IMPORTED_MODULE_1__.dirname)(configPath), (0,node_path__WEBPACK_IMPORTED_MODULE_1__.join)(root, actionRef, schema));
	const { server, repository, ref } = splitActionRef(actionRef);
	return server
		? `${server}${repository}/raw/${ref}/${schema}`
		: `https://raw.githubusercontent.com/${repository}/${ref}/${schema}`;
};
const manualPageUrl = ({ actionRef }, page) => {
	if (actionRef.startsWith('./'))
		return (0,node_path__WEBPACK_IMPORTED_MODULE_1__.join)(actionRef, 'docs', page);
	const { server, repository, ref } = splitActionRef(actionRef);
	return server
		? `${server}${repository}/src/${ref}/docs/${page}`
		: `https://github.com/${repository}/blob/${ref}/docs/${page}`;
};
const repositoryFiles = (request, inputs) => {
	const { cluster, configPath, inherited, cwd } = request;
	const directory = (0,node_path__WEBPACK_IMPORTED_MODULE_1__.dirname)(configPath);
	const files = [];
	const values = {};
	for (const name of new Set(['hosts', 'version', ..._inputs_clusters_file_js__WEBPACK_IMPORTED_MODULE_5__/* .FILE_KEYS */ .AH])) {
		const given = inputs[name]?.trim();
		const text = given && (0,_inputs_mirror_js__WEBPACK_IMPORTED_MODULE_6__/* .containsMirrorLogin */ .We)(name, given) ? (0,_etcd_releases_release_js__WEBPACK_IMPORTED_MODULE_2__/* .publicUrl */ .x6)((0,_inputs_parse_js__WEBPACK_IMPORTED_MODULE_7__/* .parseHttpUrl */ .f$)(given)?.href ?? '') : given;
		// A certificate for the user's personal key is of no use to anybody else.
		if (text === undefined || name === 'ssh-certificate' || _inputs_clusters_file_js__WEBPACK_IMPORTED_MODULE_5__/* .COMMAND_INPUTS */ .GP.includes(name))
			continue;
		if (text === (inherited[name] ?? _inputs_table_js__WEBPACK_IMPORTED_MODULE_9__/* .DEFAULTS */ .zY.get(name)))
			continue;
		const file = text && PUBLIC_FILES[name];
		if (file)
			files.push({ path: (0,node_path__WEBPACK_IMPORTED_MODULE_1__.join)(directory, cluster, file), text: `${text}\n`, isPrivate: false });
		const isRelative = text !== '' && (0,_inputs_table_js__WEBPACK_IMPORTED_MODULE_9__/* .specOf */ .rI)(name).type === 'local-path' && !(0,node_path__WEBPACK_IMPORTED_MODULE_1__.isAbsolute)(text);
		values[name] = file
			? `@${cluster}/${file}`
			: isRelative
				? (0,node_path__WEBPACK_IMPORTED_MODULE_1__.relative)(directory, (0,node_path__WEBPACK_IMPORTED_MODULE_1__.resolve)(cwd, text)) || '.'
				: text;
	}
	const old = readConfig(configPath);
	const text = old.text || `# yaml-language-server: $schema=${schemaUrl(request)}\n`;
	return { config: { ...old, text: (0,_add_cluster_js__WEBPACK_IMPORTED_MODULE_10__/* .addCluster */ .G)({ ...old, text }, cluster, values, request.wave).text }, files };
};


/***/ }),

/***/ 20696:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {

__webpack_require__.d(__webpack_exports__, {
R: function() { return /* binding */ sshCopyId; }
});
var _advised_command_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(81367);

const sshOptionPath = (path) => {
	const escaped = path.replaceAll('%', '%%').replace(/["\\]/g, '\\$&');
	return /[\s']/.test(path) ? `"${escaped}"` : escaped;
};
const sshCopyId = (copy) => {
	const { target, publicKey, knownHosts, identityFiles, jumps, proxyCommand } = copy;
	const options = [
		knownHosts && `UserKnownHostsFile=${sshOptionPath(knownHosts)}`,
		...identityFiles.map((path) => `IdentityFile=${sshOptionPath(path)}`),
		target.port !== 22 && `Port=${target.port}`,
		jumps.length > 0 ? `ProxyJump=${jumps.join(',')}` : proxyCommand && `ProxyCommand=${proxyCommand}`,
	].flatMap((option) => (option ? ['-o', option] : []));
	// Without -f, ssh-copy-id mistakes a login with the user's own key for the new key, and skips the host.
	return (0,_advised_command_js__WEBPACK_IMPORTED_MODULE_0__/* .shell */ .vf) `ssh-copy-id ${['-f', '-i', publicKey, ...options, `${target.user}@${target.host}`]}`;
};


/***/ }),

/***/ 4381:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {


// EXPORTS
__webpack_require__.d(__webpack_exports__, {
  dU: function() { return /* binding */ hasMirrorLogin; },
  OK: function() { return /* binding */ readOnlyEnvironment; },
  _y: function() { return /* binding */ secretInputs; },
  Gf: function() { return /* binding */ secretName; },
  $N: function() { return /* binding */ secretPrefix; },
  kN: function() { return /* binding */ uploadsBackups; },
  BF: function() { return /* binding */ workflowFiles; },
  wP: function() { return /* binding */ workflowPaths; }
});

// UNUSED EXPORTS: renderWorkflows

var external_node_path_ = __webpack_require__(76760);
var yaml = __webpack_require__(90851);
var clusters_file = __webpack_require__(62493);
var mirror = __webpack_require__(95754);
var advised_command = __webpack_require__(81367);
var src_text = __webpack_require__(48992);
;// CONCATENATED MODULE: ./src/init/workflow-steps.ts


const PROPOSED = 'proposed';
const mergeStep = (condition) => `- name: Merge the pull request into ${PROPOSED}/
  id: merge${condition ? `\n  if: ${condition}` : ''}
  shell: bash
  env:
    HEAD_SHA: \${{ github.event.pull_request.head.sha }}
    GIT_LFS_SKIP_SMUDGE: '1'
  run: |
    trap 'rm -rf ${PROPOSED}' ERR
    git worktree add --force --detach ${PROPOSED}
    git -C ${PROPOSED} -c core.hooksPath=/dev/null -c user.name=plan -c user.email=plan@localhost \\
      merge --no-commit --no-ff "$HEAD_SHA"`;
const HEAD_REPOSITORY = 'github.event.pull_request.head.repo.full_name';
const NOT_A_FORK = `${HEAD_REPOSITORY} == github.repository`;
const mergeAndCompareStep = (paths) => `${mergeStep(NOT_A_FORK)}
    ${(0,advised_command/* shell */.vf) `git -C ${PROPOSED} diff --cached --quiet -- ${paths}`} || echo changed=true >>"$GITHUB_OUTPUT"`;
const refuseForkStep = (paths) => `- name: Refuse a fork's changes to the cluster
  if: ${HEAD_REPOSITORY} != github.repository
  shell: bash
  env:
    HEAD_SHA: \${{ github.event.pull_request.head.sha }}
    TOKEN: \${{ github.token }}
  run: |
    login="!f() { echo username=x-access-token; echo password=\\$TOKEN; }; f"
    git -c credential.helper= -c credential.helper="$login" fetch --quiet origin "$HEAD_SHA"
    git diff --quiet "HEAD...$HEAD_SHA" -- ${paths.map(src_text/* shellWord */.r7).join(' ')} ||
      { echo '::error::A fork gets no plan. Propose this change from a branch of this repository.'; exit 1; }`;
const heartbeatStep = (secret) => `- run: test -z "$URL" || curl -fsS --max-time 10 --retry 3 -o /dev/null --config - <<<"url = $URL"
  env: { URL: '\${{ secrets.${secret} }}' }`;
const UPLOAD_ALERT_STEP = `- name: Open an issue if the upload failed
  if: always() && steps.etcd.outcome == 'success' && job.status != 'success'
  uses: actions/github-script@ed597411d8f924073f98dfc5c65a23a2325f34cd # v8.0.0
  with:
    script: |
      const title = \`\${context.workflow}: the upload failed\`
      const body = 'The snapshot was taken but not uploaded. Check the log of that workflow, and close this issue after the fix.'
      const open = await github.paginate('GET /repos/{owner}/{repo}/issues', { ...context.repo, creator: 'github-actions[bot]' })
      if (!open.some((issue) => issue.title === title))
        await github.request('POST /repos/{owner}/{repo}/issues', { ...context.repo, title, body })`;
const BACKUP_ARTIFACT = 'etcd-backup';
const UPLOAD_STEPS = [
	`- uses: actions/upload-artifact@043fb46d1a93c77aae656e7c1c64a875d1fc6a0a # v7.0.1
  if: \${{ !cancelled() && steps.etcd.outputs.snapshot-file != '' }} # also if the members' data differs
  with:
    name: ${BACKUP_ARTIFACT}
    path: ${BACKUP_ARTIFACT}/*.age
    if-no-files-found: error
    compression-level: 0
    retention-days: 7 # artifacts count toward the storage quota of your account`,
	`- if: always()
  run: rm -rf ${BACKUP_ARTIFACT}`,
	UPLOAD_ALERT_STEP,
];

;// CONCATENATED MODULE: ./src/init/workflows.ts





const CHECKOUT = 'actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1';
const TOKEN = { 'github-token': '${{ github.token }}' };
const LATEST_COMMIT = 'ref: ${{ github.event.repository.default_branch }} # the latest commit, even in a re-run';
const ON_DEFAULT_BRANCH = 'github.ref_name == github.event.repository.default_branch';
const readOnlyEnvironment = (environment) => `${environment}-read`;
const inCapitals = (name) => name.toUpperCase().replace(/[.-]/g, '_');
const secretPrefix = (environment) => `${inCapitals(environment)}_`;
const secretName = ({ server, environment }, name) => `${server === 'gitea' ? secretPrefix(environment) : ''}${inCapitals(name)}`;
const workflowPaths = (deploy) => {
	const { dir, name, ext } = (0,external_node_path_.parse)(deploy);
	const beside = (purpose) => (0,external_node_path_.format)({ dir, name: `${name}-${purpose}`, ext });
	return { deploy, plan: beside('plan'), health: beside('health'), backup: beside('backup') };
};
const hasMirrorLogin = (inputs) => (0,mirror/* containsMirrorLogin */.We)('download-base-url', inputs['download-base-url'] ?? '');
const secretInputs = (inputs, job) => [
	'ssh-private-key',
	...(job === 'changes' && inputs['ca-cert'] && !inputs['ca-sign-command'] ? ['ca-key'] : []),
	...(inputs['sudo-password'] ? ['sudo-password'] : []),
	...(inputs['client-key'] ? ['client-key'] : []),
	...(inputs['etcd-password'] ? ['etcd-password'] : []),
	...(inputs['user-passwords'] ? ['user-passwords'] : []),
	...(hasMirrorLogin(inputs) ? ['download-base-url'] : []),
];
const toYaml = (value, collectionStyle = 'flow') => (0,yaml/* yaml */.o)().stringify(value, { lineWidth: 0, singleQuote: true, flowCollectionPadding: false, collectionStyle });
const inlineYaml = (value) => toYaml(value).trimEnd();
const indented = (texts) => texts.map((text) => text.replace(/^/gm, '  '));
const environmentLines = ({ environment, server }, { id }) => {
	if (server === 'gitea')
		return [];
	const name = inlineYaml(id === 'deploy' ? environment : readOnlyEnvironment(environment));
	// A server that does not know `deployment` rejects the whole workflow.
	return id === 'deploy' || server !== 'github.com'
		? [`environment: ${name}`]
		: [`environment: { name: ${name}, deployment: false }`];
};
const renderJob = (settings, clusterInputs, spec) => {
	const { cluster, runsOn, actionRef } = settings;
	const { id, minutes, lines = [], permissions = [], checkout = [], before = [], after = [] } = spec;
	const secrets = secretInputs(clusterInputs, id === 'deploy' ? 'changes' : 'read-only').filter((name) => name !== 'user-passwords' || id === 'plan' || id === 'deploy');
	const inputs = {
		operation: id,
		cluster,
		...spec.inputs,
		// Commands go into the workflow: a pull request cannot be planned if the cluster file contains one.
		...Object.fromEntries(clusters_file/* COMMAND_INPUTS */.GP.flatMap((name) => (clusterInputs[name] ? [[name, clusterInputs[name]]] : []))),
		...Object.fromEntries(secrets.map((name) => [name, `\${{ secrets.${secretName(settings, name)} }}`])),
	};
	const steps = [
		`- uses: ${CHECKOUT}`,
		...indented(checkout.length === 0
			? ['with: { persist-credentials: false }']
			: ['with:', ...indented(['persist-credentials: false', ...checkout])]),
		...before,
		'- id: etcd',
		...indented([
			...(spec.condition ? [`if: ${spec.condition}`] : []),
			`uses: ${actionRef}${howToPin(actionRef)}`,
			'with:',
			...indented([toYaml(inputs, 'block').trimEnd()]),
		]),
		...after,
	];
	const body = [
		`name: ${spec.name ?? id}`,
		...lines,
		`runs-on: ${inlineYaml(runsOn.includes(',') ? runsOn.split(/, */) : runsOn)}`,
		`timeout-minutes: ${minutes}`,
		...environmentLines(settings, spec),
		'permissions:',
		...indented(['contents: read # to check out the cluster file', ...permissions]),
		'steps:',
		...indented(steps),
	];
	return [`${id}:`, ...indented(body)].join('\n');
};
const fromRoot = ({ root }, path) => (0,external_node_path_.relative)(root, path).replaceAll('\\', '/');
const withIssue = (settings, job) => {
	const path = fromRoot(settings, settings.configPath).replaceAll("'", "''");
	const config = `\${{ job.status == 'success' && '${path}' || 'an-earlier-step-failed' }}`;
	return {
		...job,
		condition: '${{ !cancelled() }} # a failed checkout must also open the issue',
		permissions: [...(job.permissions ?? []), 'issues: write # to open, update and close the issue'],
		inputs: { config, ...job.inputs, notify: 'issue', ...TOKEN },
	};
};
const howToPin = (actionRef) => {
	const tag = /@(v\d+)$/.exec(actionRef)?.[1];
	return tag ? ` # to pin a release, replace ${tag} with its commit SHA` : '';
};
const clusterPaths = (settings) => [
	fromRoot(settings, settings.configPath),
	fromRoot(settings, (0,external_node_path_.join)(settings.configPath, '..', settings.cluster)),
];
const branchFilter = ({ branches }) => `  branches: ${inlineYaml(branches)}`;
const pathFilter = (settings) => {
	const [file, directory] = clusterPaths(settings);
	return `  paths: ${inlineYaml([file, `${directory}/**`])}`;
};
const ON_PULL_REQUEST = 'pull_request_target: # zizmor: ignore[dangerous-triggers] runs no pull request code';
const mergeTrigger = ({ server }) => server === 'gitea'
	? {
		on: [
			'# On a push, the server would cancel a deploy in progress.',
			ON_PULL_REQUEST,
			'  types: [closed]',
		],
		condition: `${ON_DEFAULT_BRANCH} && (github.event.pull_request.merged || github.event_name == 'workflow_dispatch')`,
	}
	: { on: ['push:'], condition: ON_DEFAULT_BRANCH };
const MANUAL_RUN = [
	'workflow_dispatch:',
	'  inputs:',
	'    cluster-state:',
	'      description: Choose new to create an empty cluster on hosts without data',
	'      type: choice',
	'      options: [existing, new]',
	'      default: existing',
];
const CLUSTER_STATE = { 'cluster-state': "${{ inputs.cluster-state || 'existing' }}" };
const REVIEWED_OR_BOOTSTRAP = "${{ inputs.cluster-state == 'new' && needs.plan.outputs.kind == 'bootstrap' && needs.plan.outputs.digest || 'pull-request' }}";
const deployWorkflow = (settings) => {
	const isReviewed = settings.ci === 'github-review';
	const trigger = mergeTrigger(settings);
	const plan = {
		id: 'plan',
		minutes: 10,
		lines: [
			`if: ${trigger.condition}`,
			'outputs:',
			'  kind: ${{ steps.etcd.outputs.plan-kind }}',
			'  digest: ${{ steps.etcd.outputs.plan-digest }}',
		],
		checkout: [LATEST_COMMIT],
		inputs: CLUSTER_STATE,
	};
	const deploy = {
		id: 'deploy',
		minutes: 120,
		lines: ['needs: plan', "if: needs.plan.outputs.kind != 'none'"],
		...(isReviewed
			? {
				permissions: ['pull-requests: read # to read the plan comment and the reviews'],
				inputs: { ...CLUSTER_STATE, 'expect-plan': REVIEWED_OR_BOOTSTRAP },
			}
			: {
				checkout: [LATEST_COMMIT],
				inputs: { ...CLUSTER_STATE, 'expect-plan': '${{ needs.plan.outputs.digest }}' },
			}),
	};
	return {
		about: [
			...(isReviewed
				? [
					'After a merge, applies the plan that the plan workflow posted on the pull request.',
					'Fails if the plan is stale, or if no second person with write access approved the pull request after it was posted.',
				]
				: [
					'Creates a plan after each merge. If there are changes, a second job applies them, or fails if the plan is stale.',
					settings.server === 'gitea'
						? 'That job starts without approval.'
						: "That job waits for the environment's required reviewers, if any. A pending approval blocks only this workflow.",
				]),
			`Only a manual run with cluster-state set to new creates the cluster${isReviewed ? ', and it needs no pull request' : ''}.`,
			'A failure opens an issue, which the next successful run closes.',
		],
		group: isReviewed ? 'deploy-reviewed' : 'deploy',
		on: [...trigger.on, branchFilter(settings), pathFilter(settings), ...MANUAL_RUN],
		jobs: [plan, deploy].map((job) => withIssue(settings, job)),
	};
};
const planWorkflow = (settings) => {
	// A required check must report on every pull request, and have a name that no other job has.
	const isRequired = settings.ci === 'github-review';
	const mayBeQueued = isRequired && settings.server !== 'gitea';
	const paths = clusterPaths(settings);
	const shouldRun = isRequired
		? "(steps.merge.outputs.changed || steps.merge.outcome == 'failure')"
		: "steps.merge.outcome != 'skipped'";
	return {
		about: [
			'Plans the result of merging a pull request. Pull requests from forks get no plan.',
			'Posts the plan as one comment, and updates it on each push.',
			...(isRequired
				? [
					'Make this job a required check. It passes without a plan only if the cluster has no changed files.',
				]
				: []),
			`This workflow runs from the default branch, with access to secrets, so never execute files in ${PROPOSED}/.`,
			...(settings.server === 'gitea'
				? []
				: ['In a public repository, an Actions policy must allow the pull_request_target event.']),
		],
		group: `plan/\${{ github.event.pull_request.number${mayBeQueued ? ' || github.run_id' : ''} }}`,
		on: [
			ON_PULL_REQUEST,
			branchFilter(settings),
			...(isRequired ? [] : [pathFilter(settings)]),
			...(mayBeQueued
				? ['merge_group: # a merge queue waits for the check, and a skipped job passes it']
				: []),
		],
		jobs: [
			{
				id: 'plan',
				...(isRequired && { name: `etcd ${settings.cluster} plan` }),
				minutes: 10,
				lines: [
					...(isRequired ? [] : [`if: ${NOT_A_FORK}`]),
					...(mayBeQueued ? ["if: github.event_name != 'merge_group'"] : []),
				],
				permissions: ['pull-requests: write # to post the plan'],
				checkout: [LATEST_COMMIT, "fetch-depth: 0 # includes the pull request's branch"],
				before: isRequired ? [refuseForkStep(paths), mergeAndCompareStep(paths)] : [mergeStep()],
				condition: `\${{ !cancelled() && ${shouldRun} }} # a conflict must withdraw the old plan`,
				inputs: {
					config: external_node_path_.posix.join(PROPOSED, fromRoot(settings, settings.configPath)),
					'cluster-state': 'existing',
					...(isRequired && { 'expect-plan': 'pull-request' }),
					notify: 'comment',
					...TOKEN,
				},
			},
		],
	};
};
const SCHEDULES = {
	health: {
		about: 'Checks the cluster and the age of its backups every 15 minutes.',
		// GitHub most often drops scheduled runs at the start of an hour.
		cron: '7,22,37,52 * * * *',
		minutes: 10,
	},
	backup: {
		about: 'Stores a verified snapshot on one of the hosts every night.',
		cron: '47 1 * * *',
		minutes: 60,
	},
};
const MAX_SNAPSHOT_AGE = '48h';
const scheduledWorkflow = (settings, id, { notes = [], inputs = {}, after = [], }) => {
	const { about, cron, minutes } = SCHEDULES[id];
	const heartbeat = secretName(settings, `${id}-heartbeat-url`);
	return {
		about: [
			`${about} One issue stays open while this fails.`,
			`Scheduled runs can be delayed or dropped. To detect that, set the secret ${heartbeat} to a monitor's URL.`,
			...notes,
		],
		on: [`schedule: [{ cron: '${cron}' }]`, 'workflow_dispatch:'],
		jobs: [withIssue(settings, { id, minutes, inputs, after: [...after, heartbeatStep(heartbeat)] })],
	};
};
const uploadsBackups = ({ ci, server }, inputs) => ci !== 'none' && server === 'github.com' && Boolean(inputs['snapshot-encrypt-to']);
const WITH_UPLOAD = {
	notes: [
		'Also uploads it as an artifact, encrypted for snapshot-encrypt-to in the cluster file.',
		'Anyone who can read this repository can download that file. The upload does not work on GitHub Enterprise Server.',
	],
	inputs: { 'snapshot-download': BACKUP_ARTIFACT },
	after: UPLOAD_STEPS,
};
const WITHOUT_UPLOAD = { notes: ["For an off-site copy, see the action's docs/backup.md."] };
const renderWorkflows = (settings, inputs) => {
	const { cluster } = settings;
	const render = (purpose, { about, on, jobs, group = purpose }) => [
		...about.map((line) => `# ${line}`),
		`name: etcd ${cluster} ${purpose}`,
		'on:',
		...indented(on),
		'permissions: {}',
		'concurrency:',
		`  group: etcd-${cluster}/${group}`,
		'  cancel-in-progress: false',
		'jobs:',
		...indented(jobs.map((job) => renderJob(settings, inputs, job))),
		'',
	].join('\n');
	// An input of the step would override the user's own limit in the cluster file.
	const ageInput = inputs['max-snapshot-age'] ? {} : { 'max-snapshot-age': MAX_SNAPSHOT_AGE };
	return {
		deploy: render('deploy', deployWorkflow(settings)),
		plan: render('plan', planWorkflow(settings)),
		health: render('health', scheduledWorkflow(settings, 'health', { inputs: ageInput })),
		backup: render('backup', scheduledWorkflow(settings, 'backup', uploadsBackups(settings, inputs) ? WITH_UPLOAD : WITHOUT_UPLOAD)),
	};
};
const workflowFiles = (request, inputs) => {
	if (request.ci === 'none')
		return [];
	const paths = workflowPaths(request.workflowPath);
	return Object.entries(renderWorkflows(request, inputs)).map(([purpose, text]) => ({
		path: paths[purpose],
		text,
		isPrivate: false,
	}));
};


/***/ }),

/***/ 9731:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {

__webpack_require__.d(__webpack_exports__, {
x: function() { return /* binding */ createCa; }
});
var node_crypto__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(77598);
var node_crypto__WEBPACK_IMPORTED_MODULE_0___default = /*#__PURE__*/__webpack_require__.n(node_crypto__WEBPACK_IMPORTED_MODULE_0__);
var _authority_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(3133);
var _certificate_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(14839);
var _der_js__WEBPACK_IMPORTED_MODULE_3__ = __webpack_require__(52787);
var _issue_js__WEBPACK_IMPORTED_MODULE_4__ = __webpack_require__(79863);





const VALID_DAYS = 3650;
const CA_KEY_USAGE = 0b0000_0110;
const createCa = async (now, commonName = 'etcd-ca', keyType = 'rsa-3072') => {
	const { publicKey, privateKeyPem } = await (0,_issue_js__WEBPACK_IMPORTED_MODULE_4__/* .generateKey */ .rh)(keyType);
	const key = (0,node_crypto__WEBPACK_IMPORTED_MODULE_0__.createPrivateKey)(privateKeyPem());
	const { digest, algorithm } = (0,_authority_js__WEBPACK_IMPORTED_MODULE_1__/* .signatureScheme */ .E)(key);
	const name = (0,_der_js__WEBPACK_IMPORTED_MODULE_3__/* .encodeName */ .aA)([['CN', commonName]]);
	const inDays = (days) => (0,_der_js__WEBPACK_IMPORTED_MODULE_3__/* .time */ .kB)(new Date(now.getTime() + days * _issue_js__WEBPACK_IMPORTED_MODULE_4__/* .DAY_MS */ .sO));
	const extensions = (0,_der_js__WEBPACK_IMPORTED_MODULE_3__/* .sequence */ .K2)((0,_der_js__WEBPACK_IMPORTED_MODULE_3__/* .sequence */ .K2)((0,_der_js__WEBPACK_IMPORTED_MODULE_3__/* .oid */ .jq)(_der_js__WEBPACK_IMPORTED_MODULE_3__/* .EXTENSION */ .Ys.basicConstraints), (0,_der_js__WEBPACK_IMPORTED_MODULE_3__/* .boolean */ .zM)(true), (0,_der_js__WEBPACK_IMPORTED_MODULE_3__/* .octets */ .tu)((0,_der_js__WEBPACK_IMPORTED_MODULE_3__/* .encodeDer */ .qH)((0,_der_js__WEBPACK_IMPORTED_MODULE_3__/* .sequence */ .K2)((0,_der_js__WEBPACK_IMPORTED_MODULE_3__/* .boolean */ .zM)(true))))), (0,_der_js__WEBPACK_IMPORTED_MODULE_3__/* .sequence */ .K2)((0,_der_js__WEBPACK_IMPORTED_MODULE_3__/* .oid */ .jq)(_der_js__WEBPACK_IMPORTED_MODULE_3__/* .EXTENSION */ .Ys.keyUsage), (0,_der_js__WEBPACK_IMPORTED_MODULE_3__/* .boolean */ .zM)(true), (0,_der_js__WEBPACK_IMPORTED_MODULE_3__/* .octets */ .tu)((0,_der_js__WEBPACK_IMPORTED_MODULE_3__/* .encodeDer */ .qH)((0,_der_js__WEBPACK_IMPORTED_MODULE_3__/* .bits */ .Lz)(Buffer.from([CA_KEY_USAGE]), 1)))), (0,_der_js__WEBPACK_IMPORTED_MODULE_3__/* .sequence */ .K2)((0,_der_js__WEBPACK_IMPORTED_MODULE_3__/* .oid */ .jq)(_der_js__WEBPACK_IMPORTED_MODULE_3__/* .EXTENSION */ .Ys.subjectKeyIdentifier), (0,_der_js__WEBPACK_IMPORTED_MODULE_3__/* .octets */ .tu)((0,_der_js__WEBPACK_IMPORTED_MODULE_3__/* .encodeDer */ .qH)((0,_der_js__WEBPACK_IMPORTED_MODULE_3__/* .octets */ .tu)((0,_certificate_js__WEBPACK_IMPORTED_MODULE_2__/* .keyIdentifierOf */ .om)(publicKey))))));
	const toBeSigned = (0,_der_js__WEBPACK_IMPORTED_MODULE_3__/* .sequence */ .K2)((0,_der_js__WEBPACK_IMPORTED_MODULE_3__/* .explicit */ .pc)(0, (0,_der_js__WEBPACK_IMPORTED_MODULE_3__/* .derInteger */ .i5)(Buffer.from([2]))), 
	// The fixed first octet keeps the serial number positive.
	(0,_der_js__WEBPACK_IMPORTED_MODULE_3__/* .derInteger */ .i5)(Buffer.concat([Buffer.from([1]), (0,node_crypto__WEBPACK_IMPORTED_MODULE_0__.randomBytes)(15)])), algorithm(), name, (0,_der_js__WEBPACK_IMPORTED_MODULE_3__/* .sequence */ .K2)(inDays(-1), inDays(VALID_DAYS)), name, (0,_der_js__WEBPACK_IMPORTED_MODULE_3__/* .decodeDer */ .IY)(publicKey.export({ type: 'spki', format: 'der' })), (0,_der_js__WEBPACK_IMPORTED_MODULE_3__/* .explicit */ .pc)(3, extensions));
	const signed = (0,_der_js__WEBPACK_IMPORTED_MODULE_3__/* .sequence */ .K2)(toBeSigned, algorithm(), (0,_der_js__WEBPACK_IMPORTED_MODULE_3__/* .bits */ .Lz)((0,node_crypto__WEBPACK_IMPORTED_MODULE_0__.sign)(digest, (0,_der_js__WEBPACK_IMPORTED_MODULE_3__/* .encodeDer */ .qH)(toBeSigned), key)));
	return { certificatePem: (0,_certificate_js__WEBPACK_IMPORTED_MODULE_2__/* .writePem */ .I6)('CERTIFICATE', (0,_der_js__WEBPACK_IMPORTED_MODULE_3__/* .encodeDer */ .qH)(signed)), privateKeyPem };
};


/***/ }),

/***/ 1620:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {

__webpack_require__.d(__webpack_exports__, {
recordBootstrap: function() { return /* binding */ recordBootstrap; }
});
var node_fs__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(73024);
var node_fs__WEBPACK_IMPORTED_MODULE_0___default = /*#__PURE__*/__webpack_require__.n(node_fs__WEBPACK_IMPORTED_MODULE_0__);
var node_timers_promises__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(58500);
var node_timers_promises__WEBPACK_IMPORTED_MODULE_1___default = /*#__PURE__*/__webpack_require__.n(node_timers_promises__WEBPACK_IMPORTED_MODULE_1__);
var _failure_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(1633);
var _git_js__WEBPACK_IMPORTED_MODULE_3__ = __webpack_require__(71243);
var _init_add_cluster_js__WEBPACK_IMPORTED_MODULE_4__ = __webpack_require__(96794);
var _init_files_js__WEBPACK_IMPORTED_MODULE_5__ = __webpack_require__(73649);
var _init_repository_js__WEBPACK_IMPORTED_MODULE_6__ = __webpack_require__(46700);







const LOCK_ATTEMPTS = 100;
const LOCK_RETRY_MS = 50;
const recordBootstrap = async ({ clustersFile, cluster }, ci) => {
	if (clustersFile === undefined || cluster === undefined)
		return;
	if (['existing', 'auto'].includes(cluster.values.get('cluster-state')?.text.trim() ?? ''))
		return;
	const { path } = clustersFile;
	const purpose = 'so that no deploy replaces lost data with an empty cluster';
	try {
		if (!(0,_init_files_js__WEBPACK_IMPORTED_MODULE_5__/* .isPlainFile */ .Dn)(path))
			throw new Error('it is not a regular file');
		// Replacing the file would succeed even if it is read-only.
		(0,node_fs__WEBPACK_IMPORTED_MODULE_0__.accessSync)(path, node_fs__WEBPACK_IMPORTED_MODULE_0__.constants.W_OK);
		await withLock(`${(0,_git_js__WEBPACK_IMPORTED_MODULE_3__/* .realPath */ .Ye)(path)}.lock`, () => {
			const file = (0,_init_repository_js__WEBPACK_IMPORTED_MODULE_6__/* .readConfig */ .Xg)(path);
			(0,_init_files_js__WEBPACK_IMPORTED_MODULE_5__/* .writeNewFiles */ .zn)([], { ...file, text: (0,_init_add_cluster_js__WEBPACK_IMPORTED_MODULE_4__/* .setClusterInput */ .v)(file, cluster.name, 'cluster-state', 'existing') });
		});
		ci.info(`Added cluster-state: existing to ${cluster.name} in ${path}, ${purpose}. Commit this change.`);
	}
	catch (error) {
		ci.warning(`add "cluster-state: existing" to ${cluster.name} in ${path}, ${purpose}; the file could not be updated: ${(0,_failure_js__WEBPACK_IMPORTED_MODULE_2__/* .errorClause */ .Y7)(error)}`);
	}
};
const withLock = async (lock, work) => {
	for (let attempt = 1;; attempt++) {
		try {
			(0,node_fs__WEBPACK_IMPORTED_MODULE_0__.mkdirSync)(lock);
			break;
		}
		catch (error) {
			if (error.code !== 'EEXIST' || attempt === LOCK_ATTEMPTS)
				throw error;
			await (0,node_timers_promises__WEBPACK_IMPORTED_MODULE_1__.setTimeout)(LOCK_RETRY_MS);
		}
	}
	try {
		work();
	}
	finally {
		(0,node_fs__WEBPACK_IMPORTED_MODULE_0__.rmdirSync)(lock);
	}
};


/***/ })

};
;
if (globalThis.etcdDeployBuild !== 'aa9cbc0be772f312765f13b61e37b7956add92869ac99f7a20c2bbab7eaa38fb') throw new Error('etcd-deploy was updated during this run; run it again');
