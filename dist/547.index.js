"use strict";
exports.id = 547;
exports.ids = [547];
exports.modules = {

/***/ 89710:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {

/* harmony export */ __webpack_require__.d(__webpack_exports__, {
/* harmony export */   B: function() { return /* binding */ memoize; }
/* harmony export */ });
const memoize = (compute) => {
	const cache = new Map();
	return (key) => (cache.has(key) ? cache : cache.set(key, compute(key))).get(key);
};


/***/ }),

/***/ 73649:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {

/* harmony export */ __webpack_require__.d(__webpack_exports__, {
/* harmony export */   Ck: function() { return /* binding */ isTaken; },
/* harmony export */   Nr: function() { return /* binding */ firstUnused; },
/* harmony export */   zn: function() { return /* binding */ writeNewFiles; }
/* harmony export */ });
/* harmony import */ var node_fs__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(73024);
/* harmony import */ var node_fs__WEBPACK_IMPORTED_MODULE_0___default = /*#__PURE__*/__webpack_require__.n(node_fs__WEBPACK_IMPORTED_MODULE_0__);
/* harmony import */ var node_path__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(76760);
/* harmony import */ var node_path__WEBPACK_IMPORTED_MODULE_1___default = /*#__PURE__*/__webpack_require__.n(node_path__WEBPACK_IMPORTED_MODULE_1__);
/* harmony import */ var _durable_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(29788);
/* harmony import */ var _failure_js__WEBPACK_IMPORTED_MODULE_3__ = __webpack_require__(1633);
/* harmony import */ var _git_js__WEBPACK_IMPORTED_MODULE_4__ = __webpack_require__(71243);





const isTaken = (path) => {
	try {
		(0,node_fs__WEBPACK_IMPORTED_MODULE_0__.lstatSync)(path);
		return true;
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
		// The file is noted before it is filled, so that a full disk leaves no half of a key behind.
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
		// It gets its new text in one step, and a symbolic link to it stays one.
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

/***/ 61729:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {

/* harmony export */ __webpack_require__.d(__webpack_exports__, {
/* harmony export */   TP: function() { return /* binding */ keyNotesFolder; },
/* harmony export */   _Q: function() { return /* binding */ KEY_FILE_NAMES; },
/* harmony export */   nL: function() { return /* binding */ NOTED_INPUTS; },
/* harmony export */   pR: function() { return /* binding */ writeKeyNote; }
/* harmony export */ });
/* harmony import */ var node_fs__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(73024);
/* harmony import */ var node_fs__WEBPACK_IMPORTED_MODULE_0___default = /*#__PURE__*/__webpack_require__.n(node_fs__WEBPACK_IMPORTED_MODULE_0__);
/* harmony import */ var node_path__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(76760);
/* harmony import */ var node_path__WEBPACK_IMPORTED_MODULE_1___default = /*#__PURE__*/__webpack_require__.n(node_path__WEBPACK_IMPORTED_MODULE_1__);
/* harmony import */ var _durable_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(29788);
/* harmony import */ var _failure_js__WEBPACK_IMPORTED_MODULE_3__ = __webpack_require__(1633);
/* harmony import */ var _inputs_tilde_js__WEBPACK_IMPORTED_MODULE_4__ = __webpack_require__(39039);
/* harmony import */ var _files_js__WEBPACK_IMPORTED_MODULE_5__ = __webpack_require__(73649);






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
};
const NOTED_INPUTS = [
	'ssh-private-key',
	'ssh-certificate',
	'sudo-password',
	'ca-key',
	'client-cert',
	'client-key',
	'etcd-password',
];
const keyNotesFolder = (env) => (0,node_path__WEBPACK_IMPORTED_MODULE_1__.resolve)((0,_inputs_tilde_js__WEBPACK_IMPORTED_MODULE_4__/* .expandTilde */ .X)(env['XDG_CONFIG_HOME'] || '~/.config', env), 'etcd-deploy');
const writeKeyNote = ({ hosts, user, folder, files, identityFiles }, env, print) => {
	const notes = keyNotesFolder(env);
	let path = (0,node_path__WEBPACK_IMPORTED_MODULE_1__.join)(notes, `${hosts[0]}.json`);
	for (let number = 2; (0,_files_js__WEBPACK_IMPORTED_MODULE_5__/* .isTaken */ .Ck)(path); number++)
		path = (0,node_path__WEBPACK_IMPORTED_MODULE_1__.join)(notes, `${hosts[0]}-${number}.json`);
	const note = {
		hosts,
		user,
		folder,
		files: Object.fromEntries(NOTED_INPUTS.map((name) => [name, files[name]])),
		identityFiles,
	};
	try {
		(0,node_fs__WEBPACK_IMPORTED_MODULE_0__.mkdirSync)(notes, { recursive: true, mode: 0o700 });
		(0,node_fs__WEBPACK_IMPORTED_MODULE_0__.writeFileSync)(path, `${JSON.stringify(note, undefined, 2)}\n`, { flag: 'wx', mode: 0o600 });
		(0,_durable_js__WEBPACK_IMPORTED_MODULE_2__/* .syncFile */ .gD)(path);
	}
	catch (error) {
		print(`Warning: later commands will not find the keys in ${folder} by themselves: ${(0,_failure_js__WEBPACK_IMPORTED_MODULE_3__/* .errorSentence */ .O8)(error)}`);
	}
};


/***/ }),

/***/ 17538:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {

/* harmony export */ __webpack_require__.d(__webpack_exports__, {
/* harmony export */   M: function() { return /* binding */ knownHostsFor; },
/* harmony export */   g: function() { return /* binding */ logInConfirmingHostKeys; }
/* harmony export */ });
/* harmony import */ var _advised_command_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(81367);
/* harmony import */ var _failure_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(1633);
/* harmony import */ var _runner_shell_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(40924);
/* harmony import */ var _ssh_connect_failure_js__WEBPACK_IMPORTED_MODULE_3__ = __webpack_require__(52335);
/* harmony import */ var _ssh_known_hosts_js__WEBPACK_IMPORTED_MODULE_4__ = __webpack_require__(62979);
/* harmony import */ var _ssh_session_js__WEBPACK_IMPORTED_MODULE_5__ = __webpack_require__(2673);
/* harmony import */ var _ssh_sudo_failure_js__WEBPACK_IMPORTED_MODULE_6__ = __webpack_require__(52354);
/* harmony import */ var _ssh_sudo_password_js__WEBPACK_IMPORTED_MODULE_7__ = __webpack_require__(96451);
/* harmony import */ var _ssh_failure_kinds_js__WEBPACK_IMPORTED_MODULE_8__ = __webpack_require__(26262);
/* harmony import */ var _dialog_js__WEBPACK_IMPORTED_MODULE_9__ = __webpack_require__(67024);










const logInConfirmingHostKeys = async ({ desired, secrets, commands, keyring }, { env, dialog, keepSecret }) => {
	const { members, ssh } = desired;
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
			const sessions = await (0,_ssh_session_js__WEBPACK_IMPORTED_MODULE_5__/* .openAll */ .kr)(members, {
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
			keepSecret(sudoPassword);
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
const unknownKeysIn = (error) => (0,_ssh_failure_kinds_js__WEBPACK_IMPORTED_MODULE_8__/* .troublesIn */ .m3)(error).flatMap((trouble) => trouble.kind === 'host-key' && trouble.verdict.kind === 'unknown' ? [trouble] : []);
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

/***/ 5654:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {

/* harmony export */ __webpack_require__.d(__webpack_exports__, {
/* harmony export */   B: function() { return /* binding */ askClusterId; },
/* harmony export */   m: function() { return /* binding */ readClusterId; }
/* harmony export */ });
/* harmony import */ var _etcd_storage_wal_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(47348);
/* harmony import */ var _host_data_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(68160);
/* harmony import */ var _host_etcdctl_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(63869);
/* harmony import */ var _ask_js__WEBPACK_IMPORTED_MODULE_3__ = __webpack_require__(33309);
/* harmony import */ var _discovered_js__WEBPACK_IMPORTED_MODULE_4__ = __webpack_require__(45464);





const TIMEOUT_MS = 3000;
const askClusterId = async (route) => {
	const status = await (0,_ask_js__WEBPACK_IMPORTED_MODULE_3__/* .askEndpoint */ .Nn)(route, _ask_js__WEBPACK_IMPORTED_MODULE_3__/* .STATUS */ .XQ);
	return status.ok ? status : (0,_ask_js__WEBPACK_IMPORTED_MODULE_3__/* .askEndpoint */ .Nn)(route, _ask_js__WEBPACK_IMPORTED_MODULE_3__/* .MEMBERS */ .kH);
};
const readClusterId = async (site, { clientUrl }) => {
	const access = { endpoint: clientUrl, commandTimeoutMs: TIMEOUT_MS };
	const answer = await askClusterId({ run: (0,_host_etcdctl_js__WEBPACK_IMPORTED_MODULE_2__/* .etcdctlOn */ .z$)(site), access }).catch(() => undefined);
	if (answer?.ok)
		return answer.value.clusterId;
	const excerpts = (0,_discovered_js__WEBPACK_IMPORTED_MODULE_4__/* .hasLayout */ .Dn)(site) ? await (0,_host_data_js__WEBPACK_IMPORTED_MODULE_1__/* .readDataExcerpts */ .XM)(site).catch(() => undefined) : undefined;
	return excerpts && (0,_etcd_storage_wal_js__WEBPACK_IMPORTED_MODULE_0__/* .walIdentity */ .h8)(excerpts.head)?.clusterId;
};


/***/ }),

/***/ 45464:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {

/* harmony export */ __webpack_require__.d(__webpack_exports__, {
/* harmony export */   Dn: function() { return /* binding */ hasLayout; },
/* harmony export */   NF: function() { return /* binding */ withAdoptedFacts; },
/* harmony export */   mD: function() { return /* binding */ withRecordedChanges; },
/* harmony export */   uh: function() { return /* binding */ withDiscoveredFacts; }
/* harmony export */ });
/* harmony import */ var _cluster_facts_file_changes_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(69854);
/* harmony import */ var _cluster_paths_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(5778);
/* harmony import */ var _host_snapshot_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(1472);



const hasLayout = ({ discovery }) => discovery === undefined || discovery.layout !== undefined;
const withRecordedChanges = (host, record) => {
	const { configChangedSince, ...adopted } = host.adopted;
	const { ca, peerCa } = adopted.layout.adopted?.files ?? {};
	const isConfigChanged = record.get(host.configInUse) ?? configChangedSince;
	return {
		...host,
		adopted: { ...adopted, ...(isConfigChanged && { configChangedSince: true }) },
		caChangedSince: (0,_cluster_facts_file_changes_js__WEBPACK_IMPORTED_MODULE_2__/* .changedByRecord */ .fw)(record, [ca?.path ?? '', peerCa?.path ?? '']) ?? host.caChangedSince,
	};
};
const withAdoptedFacts = ({ unitHolds, ...host }, { unitText, given, caChangedSince, configInUse, ...facts }) => {
	const { layout } = facts.adopted;
	const quotaBytes = layout.adopted?.quotaBytes;
	return {
		...host,
		...facts,
		...(quotaBytes && { quotaBytes }),
		service: { ...host.service, unit: { mode: '644', owner: 'root', text: unitText } },
		process: host.process && { ...host.process, caChangedSince },
		environment: { ...host.environment, given },
		dormantEtcd: (host.dormantEtcd ?? []).filter(({ name }) => name !== (0,_cluster_paths_js__WEBPACK_IMPORTED_MODULE_0__/* .unitName */ .Cq)(layout)),
	};
};
const withDiscoveredFacts = async (site, seen) => {
	const { discovery } = site;
	const host = discovery?.owner && discovery.serviceName === undefined
		? { ...seen, runBy: discovery.owner, ...(discovery.isPod && { isPod: true }) }
		: seen;
	if (typeof discovery?.toolkit !== 'object')
		return host;
	const { programs, tls } = discovery.toolkit;
	const unversioned = { sha256: '-', version: '' };
	const file = (text) => tls && { path: '', mode: '', owner: '', text };
	return {
		...host,
		hasMemberData: true,
		...(discovery.quotaBytes ? { quotaBytes: discovery.quotaBytes } : {}),
		dataDir: { ...host.dataDir, availableBytes: await (0,_host_snapshot_js__WEBPACK_IMPORTED_MODULE_1__/* .queryFreeSpace */ .BO)(site, (0,_cluster_paths_js__WEBPACK_IMPORTED_MODULE_0__/* .dataDirOnHost */ .Pc)(discovery)) },
		binaries: { etcdctl: unversioned, ...(programs.etcdutl !== '' && { etcdutl: unversioned }) },
		files: {
			...host.files,
			ca: file(discovery.pems.ca),
			serverCertificate: file(discovery.pems.certificate),
		},
	};
};


/***/ }),

/***/ 86973:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {


// EXPORTS
__webpack_require__.d(__webpack_exports__, {
  performDescribed: function() { return /* binding */ performDescribed; }
});

// EXTERNAL MODULE: ./src/run/operations.ts + 8 modules
var operations = __webpack_require__(54236);
// EXTERNAL MODULE: ./src/cluster/desired.ts
var desired = __webpack_require__(90672);
// EXTERNAL MODULE: ./src/cluster/operations.ts
var cluster_operations = __webpack_require__(10682);
// EXTERNAL MODULE: ./src/failure.ts
var failure = __webpack_require__(1633);
// EXTERNAL MODULE: ./src/message.ts
var src_message = __webpack_require__(9568);
// EXTERNAL MODULE: ./src/plan/blocked.ts
var blocked = __webpack_require__(81199);
// EXTERNAL MODULE: ./src/plan/stage.ts
var stage = __webpack_require__(74445);
// EXTERNAL MODULE: ./src/plan/stages/retention.ts
var retention = __webpack_require__(51789);
// EXTERNAL MODULE: ./src/report/overview.ts
var overview = __webpack_require__(24707);
// EXTERNAL MODULE: ./src/run/ending/state-of-run.ts
var state_of_run = __webpack_require__(32120);
// EXTERNAL MODULE: ./src/run/lazy.ts
var lazy = __webpack_require__(33543);
// EXTERNAL MODULE: ./src/time/abort.ts
var abort = __webpack_require__(2343);
// EXTERNAL MODULE: ./src/terminal/question.ts
var question = __webpack_require__(47170);
;// CONCATENATED MODULE: ./src/terminal/approval.ts













const ANY_CLUSTER_ID = '1';
const mayNeedApproval = (desired, given) => {
	if (desired.mode === 'plan')
		return false;
	if (desired.operation !== 'backup')
		return cluster_operations/* OPERATIONS */.xb[desired.operation].reportsChange;
	return desired.members.length > 0 && (!desired.snapshot.isKeepOmitted || given.includes('remove-old-data'));
};
const performAfterApproval = async (inputs, approval) => {
	const { given, start } = approval;
	const asked = withConfirm(inputs.desired, given.includes('confirm') ? confirmOf(inputs.desired) : '');
	const log = logWithoutRepeats(approval.ci);
	const planning = start({ ...inputs, desired: { ...asked, mode: 'plan' } }, log.first);
	if (asked.operation !== 'deploy')
		await (0,operations/* performOperation */.R)(planning, planning.inputs.desired);
	else if (await (await (0,lazy/* loadDeploy */.u)()).planOrFinishDeploy(planning, () => start(inputs, log.second)))
		return;
	const { plan, planDigest = '' } = planning.progress;
	if (plan?.kind !== 'ready' || planDigest === '')
		throw new Error(`${asked.operation} has shown no plan`);
	const hasWork = asked.operation === 'backup'
		? deletesMoreThanUsual(plan, planning.progress, given)
		: plan.stages.some(({ kind }) => kind !== 'verify');
	if (hasWork) {
		await (0,abort/* untilAborted */.Eu)(requireApproval(asked, plan, approval), planning.signal);
		// The question has the summary.
		log.shown(plan.summary);
	}
	const confirm = confirmOf(asked) || plan.needsConfirm || (asked.destroy ? ANY_CLUSTER_ID : '');
	const approved = { ...withConfirm(asked, confirm), expectPlan: asked.expectPlan || planDigest };
	const asksAgain = asked.expectPlan === '' && plan.openEnd !== undefined;
	const doing = start({ ...inputs, desired: approved, asksAgain }, log.second);
	await (0,operations/* performOperation */.R)(doing, asked).catch((error) => {
		if (asked.expectPlan !== '' || !isNotApproved(error))
			throw error;
		if (!asksAgain || !doing.progress.changed)
			throw inWordsOfApproval(error);
		return performRest(inputs, approval, doing.progress);
	});
};
const performRest = async (inputs, approval, earlier) => {
	// The new run has its own position and plan.
	const { at, plan, planDigest, recorded, ...results } = earlier;
	const start = (next, ci) => {
		const run = approval.start(next, ci);
		Object.assign(run.progress, results);
		return run;
	};
	await performAfterApproval(inputs, { ...approval, start }).catch((error) => {
		throw (0,state_of_run/* withChangesOfRun */.G)(error, earlier);
	});
};
const confirmOf = ({ destroy, restore }) => (destroy ?? restore)?.confirm ?? '';
const withConfirm = (desired, confirm) => ({
	...desired,
	...(desired.destroy && { destroy: { ...desired.destroy, confirm } }),
	...(desired.restore && { restore: { ...desired.restore, confirm } }),
});
const deletesMoreThanUsual = ({ stages }, { recorded }, given) => {
	if (given.includes('remove-old-data') && (0,stage/* membersIn */.Jp)(stages, 'remove-old-data').length > 0)
		return true;
	const snapshots = stages.flatMap((stage) => (stage.kind === 'snapshot' ? stage.items : []));
	return snapshots.some(({ member, deletes = [] }) => {
		if (recorded === undefined)
			return deletes.length > 0;
		const snapshot = { ...recorded.desired.snapshot, keep: desired/* DEFAULT_KEEP */.oK, isKeepOmitted: true };
		const usual = (0,retention/* planRetention */.S)({ operation: 'backup', snapshot }, recorded.observed, member).deletes ?? [];
		return deletes.length > usual.length;
	});
};
const requireApproval = async (asked, shown, { prompt, clusterName }) => {
	const { summary, needsConfirm } = shown;
	const toType = confirmOf(asked) === '' ? (needsConfirm ?? (asked.destroy && clusterName)) : undefined;
	if (prompt === undefined) {
		throw new failure/* Failure */.HR({
			what: `${asked.operation} asks before it changes ${clusterName}, and there is no terminal`,
			why: `its plan is: ${summary}`,
			...failure/* NOTHING_CHANGED */.Dh,
			next: `to skip the confirmation, add --yes${toType ? ` --confirm ${needsConfirm ?? ANY_CLUSTER_ID}` : ''}`,
		});
	}
	const refusal = (why) => new failure/* Failure */.HR({ what: `${asked.operation} was not approved`, why, ...failure/* NOTHING_CHANGED */.Dh });
	const ask = (question) => prompt(question).catch(() => {
		throw refusal('the question was cancelled');
	});
	// The overview may have scrolled out of sight.
	const irreversible = (0,overview/* irreversibleChanges */._j)(shown).map((change) => `Cannot be undone: ${change}.\n`);
	const plan = `\nPlan for ${clusterName}: ${summary}.\n${irreversible.join('')}`;
	if (toType === undefined) {
		if (!(await (0,question/* askYesOrNo */.v)(ask, `${plan}Do this?`)))
			throw refusal('the answer was no');
		return;
	}
	const what = needsConfirm === undefined ? 'name' : 'ID';
	const answer = await ask(`${plan}To do this, type the cluster's ${what}, ${toType}: `);
	if (answer.toLowerCase() !== toType.toLowerCase())
		throw refusal(`the answer was not ${toType}`);
};
const isNotApproved = (error) => error instanceof failure/* Failure */.HR && error.facts.kinds?.includes(blocked/* PLAN_NOT_APPROVED */.mB) === true;
const inWordsOfApproval = (error) => error.withFacts({
	what: 'the required change is not in the plan that was shown',
	why: error.facts.why && 'the hosts or the cluster have changed since',
	next: 'run the command again, to see the new plan',
	nextRun: {},
});
const logWithoutRepeats = (ci) => {
	const printed = [];
	const wrap = (isNew) => {
		const filtered = (verb) => (line) => {
			if (isNew(`${verb} ${line}`))
				ci[verb](line);
		};
		const warning = (message) => {
			if (isNew(`warning ${(0,src_message/* renderMessage */.e4)(message)}`))
				ci.warning(message);
		};
		const group = (title, work) => (isNew(`group ${title}`) ? ci.group(title, work) : work());
		return { ...ci, group, info: filtered('info'), notice: filtered('notice'), warning };
	};
	return {
		shown: (line) => void printed.push(`info ${line}`),
		first: wrap((line) => printed.push(line) > 0),
		second: wrap((line) => !printed.includes(line) || printed.splice(printed.indexOf(line), 1).length === 0),
	};
};

// EXTERNAL MODULE: ./src/terminal/found-inputs.ts + 1 modules
var found_inputs = __webpack_require__(35993);
;// CONCATENATED MODULE: ./src/terminal/described-run.ts




const performDescribed = async (job) => {
	const { source, isApproved, start } = job;
	const { given } = source;
	// The person types the real value later.
	const asksForId = !isApproved && source.read('operation') === 'destroy' && !given.includes('confirm');
	const read = (name) => asksForId && name === 'confirm' ? ANY_CLUSTER_ID : source.read(name);
	const { inputs, log } = await (0,found_inputs.readWithFoundKeys)({ ...job, source: { ...source, read } });
	if (isApproved || !mayNeedApproval(inputs.desired, given))
		return (0,operations/* performOperation */.R)(start(inputs, log), inputs.desired);
	return performAfterApproval(inputs, { ...job, ci: log, given, prompt: (0,question/* promptOfProcess */.B)() });
};


/***/ }),

/***/ 55948:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {


// EXPORTS
__webpack_require__.d(__webpack_exports__, {
  etcdctlCommand: function() { return /* binding */ etcdctlCommand; }
});

// EXTERNAL MODULE: external "node:os"
var external_node_os_ = __webpack_require__(48161);
// EXTERNAL MODULE: ./src/ci/open.ts + 1 modules
var ci_open = __webpack_require__(49425);
// EXTERNAL MODULE: ./src/ci/port.ts
var port = __webpack_require__(27549);
// EXTERNAL MODULE: ./src/advised-command.ts
var advised_command = __webpack_require__(81367);
// EXTERNAL MODULE: ./src/failure.ts
var failure = __webpack_require__(1633);
// EXTERNAL MODULE: ./src/text.ts
var src_text = __webpack_require__(48992);
;// CONCATENATED MODULE: ./src/etcd/api/etcdctl-call.ts



const readEtcdctlCall = (typed, beforeDashes = []) => {
	if (typed.length === 0)
		throw new failure/* Failure */.HR({
			what: 'etcdctl gets only the arguments after --, and there are none',
			next: `write it as: ${withDashes(beforeDashes) ?? 'etcd-deploy etcdctl [CLUSTER] -- member list'}`,
		});
	const [endpoints, words] = [[], []];
	const rest = [...typed];
	// After its own `--`, etcdctl reads no flags.
	while (rest.length > 0 && rest[0] !== '--') {
		const word = rest.shift();
		const [flag, value] = (0,src_text/* splitOnce */.E2)(word, '=');
		if (flag === '--user' || flag === '--password') {
			throw new failure/* Failure */.HR({
				what: `etcdctl does not get ${flag}`,
				why: 'every user of the host could read a password among its arguments',
				next: 'put --etcd-user NAME --etcd-password @FILE before the --',
			});
		}
		if (flag !== '--endpoints')
			words.push(word);
		else
			endpoints.push(word === flag ? (rest.shift() ?? '') : value);
	}
	// An empty variable must not send a command to the default.
	if (endpoints.includes(''))
		throw new failure/* Failure */.HR({ what: '--endpoints has no value', next: 'give it a URL, or leave it out' });
	return { endpoints: endpoints.join(',') || undefined, words: [...words, ...rest] };
};
const SAFE_SUBCOMMAND = /^(?:get|watch|del|member|endpoint|alarm|lease|compaction|defrag)$/;
const SAFE_FLAG = /^(?:-w|--(?:prefix|keys-only|print-value-only|cluster|limit|rev|write-out))(?:=|$)/;
const withDashes = (words) => {
	const at = words.slice(0, 2).findIndex((word) => SAFE_SUBCOMMAND.test(word));
	if (at < 0 || words.some((word) => word.startsWith('-') && !SAFE_FLAG.test(word)))
		return undefined;
	return (0,advised_command/* shell */.vf) `etcd-deploy etcdctl ${[...words.slice(0, at), '--', ...words.slice(at)]}`;
};

// EXTERNAL MODULE: ./src/inputs/read.ts + 6 modules
var read = __webpack_require__(23475);
// EXTERNAL MODULE: ./src/inputs/secrets.ts
var secrets = __webpack_require__(73332);
// EXTERNAL MODULE: ./src/inputs/source.ts + 1 modules
var inputs_source = __webpack_require__(70756);
// EXTERNAL MODULE: ./src/inputs/table.ts
var table = __webpack_require__(85541);
// EXTERNAL MODULE: ./src/place.ts
var place = __webpack_require__(59252);
// EXTERNAL MODULE: ./src/report/error-layout.ts + 2 modules
var error_layout = __webpack_require__(96216);
// EXTERNAL MODULE: ./src/report/redact.ts
var redact = __webpack_require__(20649);
// EXTERNAL MODULE: ./src/health/rules/serving.ts
var serving = __webpack_require__(62806);
// EXTERNAL MODULE: ./src/host/as-member.ts
var as_member = __webpack_require__(2831);
// EXTERNAL MODULE: ./src/host/etcdctl.ts
var etcdctl = __webpack_require__(63869);
// EXTERNAL MODULE: ./src/observe/ask.ts
var ask = __webpack_require__(33309);
// EXTERNAL MODULE: ./src/observe/cluster-id.ts
var cluster_id = __webpack_require__(5654);
// EXTERNAL MODULE: ./src/run/locate/for-queries.ts
var for_queries = __webpack_require__(90254);
// EXTERNAL MODULE: ./src/run/locate/search.ts
var search = __webpack_require__(47434);
// EXTERNAL MODULE: ./src/run/runner-tools.ts + 2 modules
var runner_tools = __webpack_require__(63840);
// EXTERNAL MODULE: ./src/run/sessions.ts + 1 modules
var sessions = __webpack_require__(62853);
;// CONCATENATED MODULE: ./src/run/etcdctl.ts











const STATUS_MS = 2000;
const runUsersEtcdctl = async (run, call, streams) => {
	const { endpoints } = run.inputs.desired;
	if (endpoints.length > 0) {
		return (0,runner_tools/* withRunnerTools */.c)(run, async ({ etcdctl, attach }) => {
			const endpoint = call.endpoints ?? endpoints.join(',');
			await requireExpectedCluster(run, etcdctl, endpoint);
			return attach([`--endpoints=${endpoint}`, ...call.words]);
		});
	}
	return (0,sessions/* withReachable */.kB)(run, async (sessions) => {
		const { desired, sites } = await (0,for_queries/* findMembers */.h)(run, sessions);
		const candidates = sites
			.filter(as_member/* canQuery */.Nt)
			.map((site) => ({ site, endpoint: (0,search/* memberOn */.oA)(desired, site).clientUrl }));
		const { site, endpoint } = candidates.find((one) => one.endpoint === call.endpoints) ?? (await firstServing(run, candidates));
		await requireExpectedCluster(run, (0,etcdctl/* etcdctlOn */.z$)(site), call.endpoints ?? endpoint);
		run.ci.debug(`etcdctl runs on ${site.member}`);
		if (call.words.join(' ').includes('snapshot save '))
			run.ci.warning(`the snapshot is saved on ${site.member}, and stays there; backup --snapshot-download DIR brings one here`);
		return (0,etcdctl/* attachEtcdctl */.f6)(site, call.endpoints ?? endpoint, call.words, streams);
	});
};
const firstServing = async ({ ci }, candidates) => {
	if (candidates.length === 1)
		return candidates[0];
	const statuses = candidates.map(({ site, endpoint }) => (0,ask/* askEndpoint */.Nn)({ run: (0,etcdctl/* etcdctlOn */.z$)(site), access: { endpoint, commandTimeoutMs: STATUS_MS } }, ask/* STATUS */.XQ));
	for (const [at, pending] of statuses.entries()) {
		const status = await pending;
		// A member that denies its status to this user may still serve the command.
		const serves = status.ok
			? status.value.leader !== '' && !status.value.isLearner
			: (0,serving/* problemKindOfError */.dV)(status.reason, 'down') === 'authentication';
		if (!serves)
			continue;
		const skipped = candidates.slice(0, at).map(({ site }) => site.member);
		if (at > 0)
			ci.warning(`${skipped.join(', ')} cannot serve, so etcdctl runs on ${candidates[at].site.member}`);
		return candidates[at];
	}
	const answering = (await Promise.all(statuses)).findIndex(({ ok }) => ok);
	const chosen = candidates[Math.max(0, answering)];
	ci.warning(`no member sees a leader; etcdctl runs on ${chosen.site.member}`);
	return chosen;
};
const requireExpectedCluster = async ({ inputs: { desired } }, etcdctl, endpoints) => {
	const expected = desired.health.expectClusterId;
	if (expected === '')
		return;
	const queryId = (endpoint) => (0,cluster_id/* askClusterId */.B)({ run: etcdctl, access: { endpoint, commandTimeoutMs: STATUS_MS } });
	const answers = await Promise.all(endpoints.split(',').map(queryId));
	const ids = answers.flatMap((answer) => (answer.ok ? answer.value.clusterId : []));
	const other = ids.find((id) => id !== expected);
	if (ids.length > 0 && other === undefined)
		return;
	throw new failure/* Failure */.HR({
		what: other
			? `this is cluster ${other}, and expect-cluster-id is ${expected}`
			: 'the ID of the cluster cannot be checked',
		state: 'the command was not run',
		next: other ? 'check the addresses, and expect-cluster-id' : `run ${(0,advised_command/* shell */.vf) `etcd-deploy status`}`,
		...(other === undefined && { each: answers.flatMap((answer) => (answer.ok ? [] : answer.reason)) }),
	});
};

// EXTERNAL MODULE: ./src/run/run.ts
var run_run = __webpack_require__(19240);
// EXTERNAL MODULE: ./src/time/abort.ts
var abort = __webpack_require__(2343);
// EXTERNAL MODULE: ./src/terminal/found-inputs.ts + 1 modules
var found_inputs = __webpack_require__(35993);
;// CONCATENATED MODULE: ./src/terminal/etcdctl.ts















const OWN_FAILURE = 255;
const WIND_UP_MS = 2000;
const etcdctlCommand = async (commandLine) => {
	const { env, stdout, stderr } = process;
	const keeper = (0,redact/* makeSecretRegistry */.yK)();
	const log = await (0,ci_open/* openCi */.l)('command-line', {
		redact: keeper.redact,
		env,
		stdout: stderr,
		stderr,
		folder: undefined,
	});
	const controller = new AbortController();
	const interrupted = new Promise((resolve) => {
		const stop = (name) => {
			resolve(128 + external_node_os_.constants.signals[name]);
			controller.abort();
		};
		for (const name of ['SIGINT', 'SIGTERM', 'SIGHUP'])
			process.once(name, () => stop(name));
		// As with `| head`.
		for (const stream of [stdout, stderr])
			stream.on('error', () => stop('SIGPIPE'));
	});
	const { signal } = controller;
	// Routine lines would stay between etcdctl's own.
	const ci = { ...log, info: log.debug, aside: log.debug, progress: () => undefined };
	const work = connectAndRun(commandLine, {
		ci,
		signal,
		abort: () => controller.abort(),
		keepSecret: keeper.keep,
	}).catch((error) => {
		if (!signal.aborted)
			ci.fail((0,error_layout/* layOutError */.B)(error, keeper.redact));
		return OWN_FAILURE;
	});
	const code = await Promise.race([interrupted, work]);
	// A slow reader, such as a pager, gets all the output.
	if (signal.aborted)
		await (0,abort/* waitAtMost */._R)(work, WIND_UP_MS);
	else
		await Promise.race([interrupted, (0,ci_open/* flushStreams */.k)([stdout, stderr], 2 ** 31 - 1)]);
	process.exit(code);
};
const connectAndRun = async (commandLine, around) => {
	const { env } = process;
	const { ci, keepSecret } = around;
	const startedAt = new Date();
	const call = readEtcdctlCall(commandLine.passedOn ?? [], commandLine.beforeDashes);
	const source = (0,inputs_source/* collectInputTexts */.DD)({
		env,
		commandLine,
		plugin: false,
		readFile: inputs_source/* readTextFile */.Gu,
		where: (0,port/* isInCi */._F)(env) ? 'ci' : 'terminal',
		fallbacks: { 'ssh-known-hosts': () => (0,inputs_source/* userKnownHosts */.ms)(env, inputs_source/* readTextFile */.Gu) },
	});
	(0,secrets/* secretTexts */.V)(source.read).forEach(keepSecret);
	const parse = (known, keyring) => {
		for (const warning of known.warnings)
			ci.warning(warning);
		if (known.file && !known.cluster)
			throw (0,table/* inputFailure */.vQ)(known.problems);
		return (0,read/* readInputs */.Ko)(known.read, env, startedAt, { ...known, keyring, secrets: table/* BY_VARIABLE */.Jm });
	};
	const { inputs, log } = !(0,port/* isInCi */._F)(env)
		? await (0,found_inputs.readWithFoundKeys)({ ...around, source, parse })
		: { inputs: parse(source, undefined), log: ci };
	for (const warning of inputs.warnings)
		ci.warning(warning);
	const run = (0,run_run/* newRun */.uH)({ ...around, ci: log, inputs, environment: (0,place/* detectPlace */.Z)('command-line', env), startedAt });
	return runUsersEtcdctl(run, call, process);
};


/***/ }),

/***/ 45000:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {


// EXPORTS
__webpack_require__.d(__webpack_exports__, {
  W: function() { return /* binding */ findKeys; },
  findLoginForInit: function() { return /* binding */ findLoginForInit; }
});

// EXTERNAL MODULE: external "node:path"
var external_node_path_ = __webpack_require__(76760);
// EXTERNAL MODULE: ./src/cluster/member.ts
var member = __webpack_require__(16918);
// EXTERNAL MODULE: ./src/cluster/operations.ts
var operations = __webpack_require__(10682);
// EXTERNAL MODULE: ./src/init/key-notes.ts
var key_notes = __webpack_require__(61729);
// EXTERNAL MODULE: ./src/inputs/list.ts
var list = __webpack_require__(34233);
// EXTERNAL MODULE: ./src/inputs/parse-host.ts
var parse_host = __webpack_require__(49329);
// EXTERNAL MODULE: ./src/inputs/parse.ts
var parse = __webpack_require__(13718);
// EXTERNAL MODULE: ./src/inputs/secret-text.ts
var secret_text = __webpack_require__(94165);
// EXTERNAL MODULE: ./src/inputs/secrets.ts
var secrets = __webpack_require__(73332);
// EXTERNAL MODULE: ./src/inputs/ssh.ts
var ssh = __webpack_require__(18043);
// EXTERNAL MODULE: ./src/inputs/table.ts
var table = __webpack_require__(85541);
// EXTERNAL MODULE: ./src/inputs/tilde.ts
var tilde = __webpack_require__(39039);
// EXTERNAL MODULE: ./src/ssh/known-hosts.ts
var known_hosts = __webpack_require__(62979);
// EXTERNAL MODULE: ./src/ssh/private-key.ts
var private_key = __webpack_require__(63907);
// EXTERNAL MODULE: ./src/terminal/identities.ts
var identities = __webpack_require__(37924);
// EXTERNAL MODULE: external "node:fs"
var external_node_fs_ = __webpack_require__(73024);
// EXTERNAL MODULE: ./src/pki/ca-bundle.ts
var ca_bundle = __webpack_require__(3455);
// EXTERNAL MODULE: ./src/pki/certificate.ts
var certificate = __webpack_require__(14839);
// EXTERNAL MODULE: ./src/text.ts
var src_text = __webpack_require__(48992);
;// CONCATENATED MODULE: ./src/terminal/kept-keys.ts









const pathsOfKept = (notes, input) => [
	...new Set(notes
		.flatMap(({ folder, files }) => [
		files[input] ?? [],
		(0,external_node_path_.join)(folder, key_notes/* KEY_FILE_NAMES */._Q[input]),
	])
		.flat()),
];
const readKept = (notes, input) => pathsOfKept(notes, input).flatMap((path) => {
	// A note may name a pipe, as `@<(command)` gives it, which means something else in every process.
	const text = isPlainFile(path) ? (0,identities/* textIfThere */.hc)(path) : undefined;
	return text === undefined ? [] : { path, text };
});
const isPlainFile = (path) => {
	try {
		return !path.startsWith('/dev/') && (0,external_node_fs_.statSync)(path).isFile();
	}
	catch {
		return false;
	}
};
const parseKeyNote = (text, env) => {
	const { hosts, folder, files, user, identityFiles } = (0,src_text/* jsonFields */.yX)(text.trim());
	if (!Array.isArray(hosts) || typeof folder !== 'string')
		return undefined;
	const absolute = (path) => (0,external_node_path_.resolve)((0,key_notes/* keyNotesFolder */.TP)(env), (0,tilde/* expandTilde */.X)(path, env));
	const paths = key_notes/* NOTED_INPUTS */.nL.flatMap((name) => {
		const path = files?.[name];
		return typeof path === 'string' ? [[name, absolute(path)]] : [];
	});
	const byLogin = Object.entries(identityFiles ?? {}).map(([login, list]) => [login, [list].flat().map(String).map(absolute)]);
	return {
		hosts: hosts.map(String),
		folder: absolute(folder),
		files: Object.fromEntries(paths),
		identityFiles: Object.fromEntries(byLogin),
		...(typeof user === 'string' && { user }),
	};
};
const readKeyNotes = (env) => {
	const root = (0,key_notes/* keyNotesFolder */.TP)(env);
	const names = (0,external_node_fs_.statSync)(root, { throwIfNoEntry: false })?.isDirectory() ? (0,external_node_fs_.readdirSync)(root) : [];
	const written = names
		.map((name) => (0,external_node_path_.join)(root, name))
		.filter((path) => path.endsWith('.json') && isPlainFile(path))
		.toSorted((a, b) => (0,external_node_fs_.statSync)(b).mtimeMs - (0,external_node_fs_.statSync)(a).mtimeMs)
		.map((path) => ({ path, note: parseKeyNote((0,identities/* textIfThere */.hc)(path) ?? '', env) }));
	const notes = written.flatMap(({ note }) => note ?? []);
	const unnoted = names
		.filter((name) => !name.endsWith('.json') && !notes.some(({ folder }) => folder === (0,external_node_path_.join)(root, name)))
		.map((name) => {
		const note = { hosts: [name], folder: (0,external_node_path_.join)(root, name), files: {} };
		const lines = readKept([note], 'ssh-known-hosts').flatMap(({ text }) => text.split('\n'));
		const listed = lines.map((line) => line.split(' ')[0].replace('[', '').split(']')[0]);
		return { ...note, hosts: [name, ...listed] };
	});
	return { notes: [...notes, ...unnoted], damaged: written.flatMap(({ path, note }) => (note ? [] : path)) };
};
const notesOfCluster = (addresses, caCert, env) => {
	const { notes, damaged } = readKeyNotes(env);
	const trusted = (0,certificate/* certificatesIn */.Yc)((0,secret_text/* cleanPem */.mE)(caCert)).map(({ pem }) => pem);
	const hasOurCa = (note) => trusted.length > 0 &&
		readKept([note], 'ca-cert').some(({ text }) => (0,certificate/* certificatesIn */.Yc)(text).some(({ pem }) => trusted.includes(pem)));
	const byAddress = notes.filter(({ hosts }) => hosts.some((host) => addresses.includes(host)));
	const byBoth = byAddress.filter(hasOurCa);
	return { notes: byBoth.length > 0 ? byBoth : [...notes.filter(hasOurCa), ...byAddress], damaged };
};
const isKeyOf = (certificates, text) => {
	const { key } = (0,ca_bundle/* readCaKey */.uQ)((0,secret_text/* cleanPem */.mE)(text));
	return (key !== undefined && (0,certificate/* certificatesIn */.Yc)((0,secret_text/* cleanPem */.mE)(certificates)).some(({ x509 }) => x509.checkPrivateKey(key)));
};

// EXTERNAL MODULE: ./src/terminal/ssh-config.ts
var ssh_config = __webpack_require__(14345);
// EXTERNAL MODULE: ./src/terminal/ssh-route.ts
var ssh_route = __webpack_require__(61118);
;// CONCATENATED MODULE: ./src/terminal/find-keys.ts


















const newSearch = (known) => ({
	...known,
	texts: {},
	from: {},
	sources: [],
});
const findKeys = async (source, around) => {
	const isSaid = (name) => source.given.includes(name) || name in source.origins;
	const said = (name) => (isSaid(name) ? source.read(name) : '');
	const addresses = [
		...(0,list/* parseList */.E1)(said('hosts'), parse_host/* parseHostLine */.O2).values.map(({ address }) => address),
		...(0,list/* parseList */.E1)(said('endpoints'), parse/* parseEndpoint */.Bk).values.map((url) => (0,member/* bareHost */.n0)((0,member/* urlHostname */.ry)(url))),
	];
	const { notes, damaged } = notesOfCluster(addresses, said('ca-cert'), around.env);
	const warnings = damaged.map((path) => `${path} is not a note that init has written, and is ignored`);
	const search = newSearch({ ...around, said, isSaid, notes, address: addresses[0] ?? 'ADDRESS', warnings });
	const { keyring } = await findLogins(search);
	const caKeyLack = findCertificates(search, source);
	const read = (name) => search.texts[name]?.trim() ?? source.read(name);
	(0,secrets/* secretTexts */.V)(read).forEach(around.keepSecret);
	return {
		source: {
			...source,
			read,
			from: { ...source.from, ...search.from },
			warnings: [...source.warnings, ...warnings],
		},
		keyring,
		line: search.sources.length > 0 ? `Using ${search.sources.join('; ')}.` : '',
		caKeyLack,
	};
};
const findLoginForInit = async (read, keyFile, finder) => {
	const files = keyFile === undefined ? {} : { 'ssh-private-key': keyFile };
	const notes = [{ hosts: [], folder: (0,key_notes/* keyNotesFolder */.TP)(finder.env), files }];
	const isSaid = (name) => read(name) !== '';
	const search = newSearch({ ...finder, said: read, isSaid, notes, address: '', warnings: [] });
	return { ...(await findLogins(search)), texts: search.texts, warnings: search.warnings };
};
const findCertificates = (search, source) => {
	const { said, isSaid, notes, texts, env } = search;
	const taken = [];
	const take = (input, file) => {
		if (file === undefined)
			return;
		texts[input] = file.text;
		search.from[input] = (0,ssh_config/* withTilde */.tQ)(file.path, env);
		// A file with a name of the user's choice does not show what it contains.
		if ((0,external_node_path_.basename)(file.path) === key_notes/* KEY_FILE_NAMES */._Q[input])
			taken.push(file.path);
		else
			search.sources.push(`${input} from ${(0,ssh_config/* withTilde */.tQ)(file.path, env)}`);
	};
	const candidates = (input) => (isSaid(input) ? [] : readKept(notes, input));
	const known = (input) => texts[input] ?? said(input);
	const authorities = candidates('ca-cert');
	if (new Set(authorities.map(({ text }) => text.trim())).size <= 1)
		take('ca-cert', authorities[0]);
	else {
		const paths = authorities.map(({ path }) => (0,ssh_config/* withTilde */.tQ)(path, env)).join(', ');
		search.warnings.push(`init has left several CAs for these hosts, so none is used: ${paths}; set ca-cert`);
	}
	const lacksSigner = !isSaid('ca-key') && said('ca-sign-command') === '';
	const wantsCaKey = lacksSigner && signsCertificates(source);
	if (wantsCaKey && known('ca-cert') !== '')
		take('ca-key', candidates('ca-key').find(({ text }) => isKeyOf(known('ca-cert'), text)));
	const [clientKeys, clientCerts] = [candidates('client-key'), candidates('client-cert')];
	const keyFor = (certificate) => clientKeys.find(({ text }) => isKeyOf(certificate, text));
	take('client-cert', clientCerts.find(({ text }) => keyFor(text) ?? isKeyOf(text, said('client-key'))));
	if (known('client-cert') !== '')
		take('client-key', keyFor(known('client-cert')));
	if (said('hosts') !== '')
		take('sudo-password', candidates('sudo-password')[0]);
	if (said('etcd-user') !== '')
		take('etcd-password', candidates('etcd-password')[0]);
	if (said('users') !== '')
		take('user-passwords', candidates('user-passwords')[0]);
	for (const folder of new Set(taken.map(external_node_path_.dirname))) {
		const names = taken.filter((path) => (0,external_node_path_.dirname)(path) === folder).map((path) => (0,external_node_path_.basename)(path));
		search.sources.push(`${names.join(', ')} in ${(0,ssh_config/* withTilde */.tQ)(folder, env)}`);
	}
	const usual = { hosts: [], folder: (0,external_node_path_.join)((0,key_notes/* keyNotesFolder */.TP)(env), search.address), files: {} };
	const lookedIn = (input) => pathsOfKept(notes.length > 0 ? notes : [usual], input)
		.map((path) => (0,ssh_config/* withTilde */.tQ)(path, env))
		.join(', ');
	for (const input of [
		'ca-cert',
		'ca-key',
		'client-cert',
		'client-key',
		'etcd-password',
		'user-passwords',
	])
		if (!isSaid(input))
			search.from[input] ??= `looked for in ${lookedIn(input)}`;
	const isKeyMissing = source.read('operation') === 'plan'
		? lacksSigner && !pathsOfKept(notes, 'ca-key').some(isPlainFile)
		: wantsCaKey && texts['ca-key'] === undefined;
	return isKeyMissing ? `the key of ca-cert is not in ${lookedIn('ca-key')}` : undefined;
};
const signsCertificates = ({ read, given }) => {
	const word = read('operation');
	if (!(0,operations/* isOperationName */.F)(word))
		return false;
	const { operation, mode } = (0,operations/* operationAndMode */.SQ)(word, read('restore-keys') !== '');
	const hasClients = (0,operations/* isHealthCheck */.v9)(operation) && given.includes('client-certificates');
	return mode === 'do' && (operations/* OPERATIONS */.xb[operation].configuresMembers || hasClients);
};
const findLogins = async (search) => {
	const { said, notes, env } = search;
	// init writes no user into the file if it is the default. It is still the one that its key is for.
	const user = said('ssh-user') || (notes[0]?.user === (0,table/* defaultOf */.HA)('ssh-user') ? notes[0].user : '');
	const route = await (0,ssh_route.findRoute)((name) => (name === 'ssh-user' ? user : said(name)), env);
	// The inputs are refused then, and a key that was not looked for is not among their problems.
	if (route === undefined)
		return { keyring: said('hosts') === '' ? undefined : () => undefined, stops: [] };
	Object.assign(search.texts, route.texts);
	if (route.texts['ssh-proxy-command'])
		search.from['ssh-proxy-command'] = `the ProxyCommand of ${ssh_config/* SSH_CONFIG */.QR}`;
	const keyring = await findSshKeys(search, route.stops);
	findHostKeys(search, route.stops);
	tellRoute(search, route);
	return { keyring, stops: route.stops };
};
const tellRoute = ({ sources }, { stops, texts }) => {
	const changed = [
		...(texts.hosts ? ['logins'] : []),
		...(texts['ssh-jump'] ? [`jump host ${texts['ssh-jump'].replaceAll('\n', ', ')}`] : []),
		...(texts['ssh-proxy-command'] ? ['ProxyCommand'] : []),
	];
	if (changed.length > 0)
		sources.push(`${changed.join(' and ')} of ${ssh_config/* SSH_CONFIG */.QR}`);
	const ignored = [...new Set(stops.flatMap((stop) => stop.ignored))];
	if (ignored.length > 0)
		sources.push(`ignoring in ${ssh_config/* SSH_CONFIG */.QR}: ${ignored.join(', ')}`);
};
const findSshKeys = async (search, stops) => {
	const { said, notes, env } = search;
	await askForGivenKey(search);
	const find = (0,identities/* identityFinder */.Nj)({ ...search, passphrase: said('ssh-passphrase') });
	const kept = pathsOfKept(notes, 'ssh-private-key').filter(isPlainFile);
	const certificates = [
		(0,ssh/* cleanSshCertificate */.ns)(said('ssh-certificate')),
		...readKept(notes, 'ssh-certificate').map(({ text }) => text),
	];
	const open = stops.filter(({ isOwnJump }) => isOwnJump || said('ssh-private-key') === '');
	const noted = (target) => notes.flatMap((note) => note.identityFiles?.[(0,known_hosts/* formatTarget */.P4)(target)] ?? []);
	const found = await Promise.all(open.map(({ target, identityFiles, identitiesOnly, agentSocket, certificateFiles, isOwnJump }) => find({
		named: [...new Set(isOwnJump ? identityFiles : [...kept, ...identityFiles, ...noted(target)])],
		usual: [
			...(identityFiles.length > 0 ? [] : ssh_config/* DEFAULT_KEY_FILES */.QS.map((path) => (0,tilde/* expandTilde */.X)(path, env))),
			...(isOwnJump ? kept : []),
		],
		agentSocket,
		filesOnly: identitiesOnly,
		certificates: [...certificates, ...certificateFiles.map((path) => (0,identities/* textIfThere */.hc)(path) ?? '')],
	})));
	const places = [...new Set(found.flatMap((one) => one.places))];
	if (places.length > 0)
		search.sources.push(`SSH keys from ${places.join(', ')}`);
	search.warnings.push(...new Set(found.flatMap(({ unusable }) => unusable)));
	const ofInit = kept.length > 0
		? []
		: [`init has left no key in ${(0,ssh_config/* withTilde */.tQ)(notes[0]?.folder ?? (0,key_notes/* keyNotesFolder */.TP)(env), env)}`];
	const byLogin = new Map(open.map(({ target }, at) => [(0,known_hosts/* formatTarget */.P4)(target), found[at]]));
	return (target) => {
		const keys = byLogin.get((0,known_hosts/* formatTarget */.P4)(target));
		if (keys?.places.length !== 0)
			return keys?.current();
		const lacks = [...ofInit, ...keys.lacks].join('; ');
		return { identities: [], account: `ssh-private-key is not set, and no key was found: ${lacks}` };
	};
};
const askForGivenKey = async ({ said, prompt, texts }) => {
	const text = (0,secret_text/* cleanPem */.mE)(said('ssh-private-key'));
	if (prompt === undefined || text === '' || said('ssh-passphrase') !== '')
		return;
	const check = (0,private_key/* checkPrivateKey */.f)(text);
	if (check.ok || check.kind !== 'needs-passphrase')
		return;
	texts['ssh-passphrase'] = (await (0,identities/* askPassphraseOf */.xX)(prompt, 'ssh-private-key', text))?.passphrase ?? '';
};
const findHostKeys = (search, stops) => {
	const { said, isSaid, notes, env } = search;
	const given = (0,ssh/* cleanKnownHosts */.yw)(said('ssh-known-hosts'));
	const [lines, looked, used] = [new Set(), new Set(), new Set()];
	for (const stop of stops) {
		const listed = (0,ssh_route/* hostKeyLines */.t)(stop, given, true);
		if (stop.alias !== stop.target.host)
			lines.add(listed);
		if (listed !== '' || (isSaid('ssh-known-hosts') && !stop.isOwnJump))
			continue;
		const ofInit = pathsOfKept(notes, 'ssh-known-hosts');
		for (const path of [...ofInit, ...stop.knownHostsFiles]) {
			const text = isPlainFile(path) ? ((0,identities/* textIfThere */.hc)(path) ?? '') : '';
			const own = (0,ssh_route/* hostKeyLines */.t)(stop, text, ofInit.includes(path));
			if (text !== '' || !path.startsWith('/etc/'))
				looked.add((0,ssh_config/* withTilde */.tQ)(path, env));
			if (own !== '' && !lines.has(own))
				used.add((0,ssh_config/* withTilde */.tQ)(path, env));
			for (const line of [own, ...revocationsIn(text)])
				lines.add(line);
		}
	}
	search.texts['ssh-known-hosts'] = [given, ...lines].filter((text) => text !== '').join('\n');
	if (looked.size > 0 && !isSaid('ssh-known-hosts'))
		search.from['ssh-known-hosts'] = `looked for in ${[...looked].join(', ')}`;
	if (used.size > 0)
		search.sources.push(`host keys of ${[...used].join(', ')}`);
};
const revocationsIn = (text) => text
	.split('\n')
	.filter((line) => line.trim().startsWith('@revoked') && (0,known_hosts/* parseKnownHosts */.uJ)(line).problems.length === 0);


/***/ }),

/***/ 35993:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {


// EXPORTS
__webpack_require__.d(__webpack_exports__, {
  readWithFoundKeys: function() { return /* binding */ readWithFoundKeys; }
});

// EXTERNAL MODULE: ./src/time/abort.ts
var abort = __webpack_require__(2343);
// EXTERNAL MODULE: ./src/inputs/ssh.ts
var ssh = __webpack_require__(18043);
// EXTERNAL MODULE: ./src/inputs/tilde.ts
var tilde = __webpack_require__(39039);
// EXTERNAL MODULE: ./src/terminal/identities.ts
var identities = __webpack_require__(37924);
// EXTERNAL MODULE: ./src/terminal/ssh-config.ts
var ssh_config = __webpack_require__(14345);
;// CONCATENATED MODULE: ./src/terminal/default-keys.ts




const findDefaultKeys = async (source, around) => {
	const { read, given } = source;
	const { env } = around;
	const nothing = { source, keyring: undefined, line: '', caKeyLack: undefined };
	// An empty --ssh-private-key is usually an unset variable, and must not select another key.
	const hasKeyInput = given.includes('ssh-private-key') || source.empty.includes('ssh-private-key');
	if (read('hosts') === '' || hasKeyInput || env['SSH_AUTH_SOCK'])
		return nothing;
	const { places, current } = await (0,identities/* identityFinder */.Nj)({ ...around, passphrase: read('ssh-passphrase') })({
		named: [],
		usual: ssh_config/* DEFAULT_KEY_FILES */.QS.map((path) => (0,tilde/* expandTilde */.X)(path, env)),
		agentSocket: undefined,
		filesOnly: false,
		certificates: [(0,ssh/* cleanSshCertificate */.ns)(read('ssh-certificate'))],
	});
	if (places.length === 0)
		return nothing;
	return { ...nothing, keyring: current, line: `Using SSH keys from ${places.join(', ')}.` };
};

// EXTERNAL MODULE: ./src/terminal/find-keys.ts + 1 modules
var find_keys = __webpack_require__(45000);
// EXTERNAL MODULE: ./src/terminal/question.ts
var question = __webpack_require__(47170);
;// CONCATENATED MODULE: ./src/terminal/found-inputs.ts




const readWithFoundKeys = async ({ ci, source, signal, keepSecret, parse }) => {
	const { log, promptForKey } = promptingAmidWork(ci, (0,question/* promptOfProcess */.B)());
	const find = source.cluster ? find_keys/* findKeys */.W : findDefaultKeys;
	const finding = find(source, { env: process.env, prompt: promptForKey, keepSecret });
	const { line, caKeyLack, ...found } = await (0,abort/* untilAborted */.Eu)(finding, signal);
	// A mistyped argument has nothing to do with the keys.
	if (line !== '' && source.problems.length === 0)
		(ci.aside ?? ci.info)(line);
	const inputs = parse(found.source, found.keyring);
	if (caKeyLack && source.read('operation') === 'plan') {
		const missingKeyWarning = `deploy will fail on this machine without ca-key or ca-sign-command: ${caKeyLack}`;
		return { log, inputs: { ...inputs, missingKeyWarning } };
	}
	const missingKey = inputs.missingKey && caKeyLack && `${inputs.missingKey}; ${caKeyLack}`;
	return { log, inputs: missingKey ? { ...inputs, missingKey } : inputs };
};
const promptingAmidWork = (ci, prompt) => {
	let isAsking = false;
	const log = { ...ci, progress: (line, ms) => void (isAsking || ci.progress(line, ms)) };
	if (prompt === undefined)
		return { log, promptForKey: undefined };
	const promptForKey = (question, kind) => {
		isAsking = true;
		ci.progress('', 0);
		return new Promise((resolve) => {
			prompt(question, kind)
				// A terminal that reads a line sends no signal by itself. The cancel ends the wait for this answer.
				.then(resolve, () => process.emit('SIGINT', 'SIGINT'))
				.finally(() => (isAsking = false));
		});
	};
	return { log, promptForKey };
};


/***/ }),

/***/ 37924:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {

/* harmony export */ __webpack_require__.d(__webpack_exports__, {
/* harmony export */   Nj: function() { return /* binding */ identityFinder; },
/* harmony export */   hc: function() { return /* binding */ textIfThere; },
/* harmony export */   xX: function() { return /* binding */ askPassphraseOf; }
/* harmony export */ });
/* harmony import */ var _advised_command_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(81367);
/* harmony import */ var _cluster_memoize_js__WEBPACK_IMPORTED_MODULE_8__ = __webpack_require__(89710);
/* harmony import */ var _failure_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(1633);
/* harmony import */ var _inputs_source_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(70756);
/* harmony import */ var _ssh_agent_js__WEBPACK_IMPORTED_MODULE_3__ = __webpack_require__(63263);
/* harmony import */ var _ssh_keyring_js__WEBPACK_IMPORTED_MODULE_4__ = __webpack_require__(23103);
/* harmony import */ var _ssh_private_key_js__WEBPACK_IMPORTED_MODULE_5__ = __webpack_require__(63907);
/* harmony import */ var _ssh_wire_js__WEBPACK_IMPORTED_MODULE_6__ = __webpack_require__(63529);
/* harmony import */ var _ssh_config_js__WEBPACK_IMPORTED_MODULE_7__ = __webpack_require__(14345);









const textIfThere = (path) => {
	try {
		return (0,_inputs_source_js__WEBPACK_IMPORTED_MODULE_2__/* .readTextFile */ .Gu)(path);
	}
	catch (error) {
		const { code = (0,_failure_js__WEBPACK_IMPORTED_MODULE_1__/* .errorSentence */ .O8)(error) } = error;
		if (code === 'ENOENT' || code === 'ENOTDIR')
			return undefined;
		throw new _failure_js__WEBPACK_IMPORTED_MODULE_1__/* .Failure */ .HR({ what: `cannot read ${path}`, why: code });
	}
};
const TRIES = 3;
const askPassphraseOf = async (prompt, name, text) => {
	for (let tries = 0; tries < TRIES; tries++) {
		const passphrase = await prompt(`${tries > 0 ? 'That was wrong. ' : ''}Passphrase of ${name}: `, 'secret');
		if (passphrase === '')
			break;
		const check = (0,_ssh_private_key_js__WEBPACK_IMPORTED_MODULE_5__/* .checkPrivateKey */ .f)(text, passphrase);
		if (check.ok)
			return { passphrase, key: check.key };
	}
	return undefined;
};
const USABLE_TYPE = /^(?:ssh-ed25519|ssh-rsa|ecdsa-sha2-nistp\d{3})$/;
const OPENSSH_MAGIC = 'openssh-key-v1\0';
const publicKeyIn = (text = '') => {
	const [type, encoded = ''] = text.trim().split(' ');
	const listed = Buffer.from(encoded, 'base64');
	if (type !== '' && (0,_ssh_wire_js__WEBPACK_IMPORTED_MODULE_6__/* .keyTypeOf */ .zj)(listed) === type)
		return listed;
	const bytes = Buffer.from(text.split('-----')[2] ?? '', 'base64');
	if (bytes.toString('latin1', 0, OPENSSH_MAGIC.length) !== OPENSSH_MAGIC)
		return undefined;
	try {
		const fields = (0,_ssh_wire_js__WEBPACK_IMPORTED_MODULE_6__/* .fieldReader */ .AL)(bytes.subarray(OPENSSH_MAGIC.length));
		// The cipher, the function that derives its key, that function's options, and the number of keys.
		for (const skip of [fields.string, fields.string, fields.string, fields.uint32])
			skip();
		return fields.string();
	}
	catch {
		return undefined;
	}
};
const readAgent = async (socket) => {
	if (socket === undefined)
		return { identities: [], problem: 'there is no SSH agent (SSH_AUTH_SOCK)' };
	try {
		const all = (await (0,_ssh_agent_js__WEBPACK_IMPORTED_MODULE_3__/* .agentIdentities */ .iK)(socket)).map((blob) => {
			const certificate = (0,_ssh_wire_js__WEBPACK_IMPORTED_MODULE_6__/* .parseSshCertificate */ .pU)(blob);
			const publicKey = certificate?.key ?? blob;
			return { publicKey, certificate, sign: (data) => (0,_ssh_agent_js__WEBPACK_IMPORTED_MODULE_3__/* .signByAgent */ .WT)(socket, publicKey, blob, data) };
		});
		const usable = all.filter(({ publicKey, certificate }) => USABLE_TYPE.test((0,_ssh_wire_js__WEBPACK_IMPORTED_MODULE_6__/* .keyTypeOf */ .zj)(publicKey)) && isValid(certificate));
		const identities = usable.toSorted((a, b) => Number(!a.certificate) - Number(!b.certificate));
		if (usable.length < all.length)
			return { identities, problem: "the agent's hardware tokens and expired certificates cannot be used" };
		return { identities, ...(all.length === 0 && { problem: 'the agent has no key' }) };
	}
	catch (error) {
		return { identities: [], problem: `the agent does not answer (${(0,_failure_js__WEBPACK_IMPORTED_MODULE_1__/* .errorSentence */ .O8)(error)})` };
	}
};
const isValid = (certificate) => certificate === undefined || (0,_ssh_wire_js__WEBPACK_IMPORTED_MODULE_6__/* .whySshCertificateUnusable */ .dt)(certificate, new Date()) === undefined;
const identityFinder = (finder) => {
	let lastQuestion = Promise.resolve();
	const inTurn = (ask) => (lastQuestion = lastQuestion.then(ask));
	const fileAt = (0,_cluster_memoize_js__WEBPACK_IMPORTED_MODULE_8__/* .memoize */ .B)((path) => readKeyFile(path, finder, inTurn));
	const agentAt = (0,_cluster_memoize_js__WEBPACK_IMPORTED_MODULE_8__/* .memoize */ .B)(readAgent);
	return async (places) => {
		const agent = await agentAt(places.agentSocket);
		const [named, usual] = [places.named.map(fileAt), places.usual.map(fileAt)];
		// An encrypted PEM file hides its public key too, so no host can be asked whether it is needed.
		const hasOthers = agent.identities.length > 0 || [...named, ...usual].some(({ publicKey }) => publicKey);
		for (const file of hasOthers ? named : [...named, ...usual])
			if (!file.publicKey)
				await file.unlock?.();
		const certificates = [
			...places.certificates,
			...[...named, ...usual].map(({ path }) => textIfThere(`${path}-cert.pub`) ?? ''),
		].flatMap((text) => (0,_ssh_wire_js__WEBPACK_IMPORTED_MODULE_6__/* .readSshCertificate */ .e)(text) ?? []);
		const offer = () => arrangeKeys({ named, usual, agent, certificates, filesOnly: places.filesOnly });
		return { ...offer(), current: () => offer().forHost };
	};
};
const readKeyFile = (path, { env, prompt, passphrase, keepSecret }, inTurn) => {
	const file = { path, name: (0,_ssh_config_js__WEBPACK_IMPORTED_MODULE_7__/* .withTilde */ .tQ)(path, env) };
	let text;
	try {
		text = textIfThere(path);
		file.publicKey = publicKeyIn(text) ?? publicKeyIn(textIfThere(`${path}.pub`));
	}
	catch (error) {
		return { ...file, problem: `cannot be read (${error.facts.why})` };
	}
	if (text === undefined)
		return file;
	const plain = (0,_ssh_private_key_js__WEBPACK_IMPORTED_MODULE_5__/* .checkPrivateKey */ .f)(text);
	const isEncrypted = !plain.ok && plain.kind === 'needs-passphrase';
	const check = isEncrypted && passphrase !== '' ? (0,_ssh_private_key_js__WEBPACK_IMPORTED_MODULE_5__/* .checkPrivateKey */ .f)(text, passphrase) : plain;
	if (check.ok)
		return { ...file, key: check.key, publicKey: check.key.key.getPublicSSH() };
	if (!isEncrypted)
		return { ...file, problem: `cannot be used (${check.problem})` };
	file.problem = `is encrypted, and needs its passphrase or "${(0,_advised_command_js__WEBPACK_IMPORTED_MODULE_0__/* .shell */ .vf) `ssh-add ${path}`}"`;
	if (prompt === undefined)
		return file;
	const encrypted = text;
	let asking;
	file.unlock = () => (asking ??= inTurn(async () => {
		const opened = await askPassphraseOf(prompt, file.name, encrypted);
		file.unlock = undefined;
		if (opened === undefined)
			return;
		keepSecret(opened.passphrase);
		file.key = opened.key;
		file.publicKey = opened.key.key.getPublicSSH();
	}));
	return file;
};
const arrangeKeys = ({ named, usual, agent, certificates, filesOnly }) => {
	const heldFor = ({ publicKey }) => agent.identities.filter((held) => publicKey?.equals(held.publicKey));
	const identitiesOf = (file) => {
		const { publicKey, key, unlock } = file;
		const held = heldFor(file);
		if (publicKey && key)
			return [
				...held.filter(({ certificate }) => certificate),
				{ publicKey, sign: (data) => (0,_ssh_agent_js__WEBPACK_IMPORTED_MODULE_3__/* .signWithKey */ .Ft)(key.key, data) },
			];
		if (held.length > 0 || !publicKey || !unlock || !USABLE_TYPE.test((0,_ssh_wire_js__WEBPACK_IMPORTED_MODULE_6__/* .keyTypeOf */ .zj)(publicKey)))
			return held;
		return [{ publicKey, sign: () => Promise.reject(new _ssh_keyring_js__WEBPACK_IMPORTED_MODULE_4__/* .KeyLocked */ .S(unlock)) }];
	};
	const needsQuestion = (file) => Number(!file.key && heldFor(file).length === 0);
	const offersOf = (files) => files
		.toSorted((a, b) => needsQuestion(a) - needsQuestion(b))
		.flatMap((file) => identitiesOf(file).map((identity) => ({ identity, place: file.name })));
	const offers = [
		...offersOf(named),
		...(filesOnly ? [] : agent.identities.map((identity) => ({ identity, place: 'the agent' }))),
		...offersOf(usual),
	];
	const blobOf = ({ publicKey, certificate }) => certificate?.blob ?? publicKey;
	const distinct = offers
		.flatMap(({ identity, place }) => [
		...certificates
			.filter((certificate) => certificate.key.equals(identity.publicKey) && isValid(certificate))
			.map((certificate) => ({ identity: { ...identity, certificate }, place })),
		{ identity, place },
	])
		.filter(({ identity }, at, all) => all.findIndex((one) => blobOf(one.identity).equals(blobOf(identity))) === at);
	const identities = distinct.map(({ identity }) => identity);
	const places = [...new Set(distinct.map(({ place }) => place))];
	const unused = [...named, ...usual].filter((file) => identitiesOf(file).length === 0);
	const missing = unused.filter(({ problem }) => problem === undefined).map(({ name }) => name);
	const problems = [
		...unused.flatMap(({ name, problem }) => (problem === undefined ? [] : `${name} ${problem}`)),
		...certificates.flatMap((certificate) => isValid(certificate) ? [] : `a certificate ${(0,_ssh_wire_js__WEBPACK_IMPORTED_MODULE_6__/* .whySshCertificateUnusable */ .dt)(certificate, new Date())}`),
		...(agent.problem === undefined ? [] : [agent.problem]),
	];
	const lacks = [...problems, ...(missing.length > 0 ? [`there is no ${missing.join(', ')}`] : [])];
	const tried = places.length > 0 ? `the server rejected the keys from ${places.join(', ')}` : 'no key is left';
	const likely = identities[0]?.certificate ? undefined : named.find(({ key }) => key)?.key;
	const forHost = { identities, likely, account: [tried, ...lacks].join('; ') };
	const unusable = unused.flatMap((file) => named.includes(file) && file.problem ? `${file.name} ${file.problem}` : []);
	return { forHost, places, lacks, unusable };
};


/***/ }),

/***/ 14345:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {

/* harmony export */ __webpack_require__.d(__webpack_exports__, {
/* harmony export */   JH: function() { return /* binding */ sshSettingsFor; },
/* harmony export */   QR: function() { return /* binding */ SSH_CONFIG; },
/* harmony export */   QS: function() { return /* binding */ DEFAULT_KEY_FILES; },
/* harmony export */   tQ: function() { return /* binding */ withTilde; }
/* harmony export */ });
/* harmony import */ var node_child_process__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(31421);
/* harmony import */ var node_child_process__WEBPACK_IMPORTED_MODULE_0___default = /*#__PURE__*/__webpack_require__.n(node_child_process__WEBPACK_IMPORTED_MODULE_0__);
/* harmony import */ var node_crypto__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(77598);
/* harmony import */ var node_crypto__WEBPACK_IMPORTED_MODULE_1___default = /*#__PURE__*/__webpack_require__.n(node_crypto__WEBPACK_IMPORTED_MODULE_1__);
/* harmony import */ var node_fs__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(73024);
/* harmony import */ var node_fs__WEBPACK_IMPORTED_MODULE_2___default = /*#__PURE__*/__webpack_require__.n(node_fs__WEBPACK_IMPORTED_MODULE_2__);
/* harmony import */ var node_os__WEBPACK_IMPORTED_MODULE_3__ = __webpack_require__(48161);
/* harmony import */ var node_os__WEBPACK_IMPORTED_MODULE_3___default = /*#__PURE__*/__webpack_require__.n(node_os__WEBPACK_IMPORTED_MODULE_3__);
/* harmony import */ var _advised_command_js__WEBPACK_IMPORTED_MODULE_4__ = __webpack_require__(81367);
/* harmony import */ var _failure_js__WEBPACK_IMPORTED_MODULE_5__ = __webpack_require__(1633);
/* harmony import */ var _inputs_tilde_js__WEBPACK_IMPORTED_MODULE_6__ = __webpack_require__(39039);
/* harmony import */ var _text_js__WEBPACK_IMPORTED_MODULE_7__ = __webpack_require__(48992);








const SSH_CONFIG = '~/.ssh/config';
const DEFAULT_KEY_FILES = ['~/.ssh/id_ed25519', '~/.ssh/id_ecdsa', '~/.ssh/id_rsa'];
const IGNORED = {
	BindAddress: [],
	BindInterface: [],
	KnownHostsCommand: ['none'],
	PKCS11Provider: ['none'],
	ProxyUseFdpass: ['no'],
	RevokedHostKeys: ['none'],
	StrictHostKeyChecking: ['ask', 'true'],
};
const TIMEOUT_MS = 10_000;
const askOpenSsh = ([program, ...words], env) => new Promise((resolve, reject) => {
	(0,node_child_process__WEBPACK_IMPORTED_MODULE_0__.execFile)(program, words, { env, timeout: TIMEOUT_MS }, (error, stdout, stderr) => {
		if (error?.code === 'ENOENT')
			return resolve(undefined);
		if (error) {
			const why = error.killed ? `ssh -G took more than ${TIMEOUT_MS / 1000} s` : (0,_text_js__WEBPACK_IMPORTED_MODULE_7__/* .visibleLine */ .P8)(stderr);
			const next = `correct it, until "${(0,_advised_command_js__WEBPACK_IMPORTED_MODULE_4__/* .shell */ .vf) `ssh -G ${words.slice(-1)}`}" works`;
			return reject(new _failure_js__WEBPACK_IMPORTED_MODULE_5__/* .Failure */ .HR({ what: `ssh cannot read ${SSH_CONFIG}`, why, next }));
		}
		const options = new Map();
		for (const line of stdout.split('\n')) {
			const [name = '', ...value] = line.split(' ');
			options.set(name, [...(options.get(name) ?? []), value.join(' ')]);
		}
		resolve(options);
	});
});
const localAccount = () => {
	try {
		return (0,node_os__WEBPACK_IMPORTED_MODULE_3__.userInfo)();
	}
	catch {
		// A container may run with a number that has no account. ssh then refuses to start.
		return undefined;
	}
};
const NO_USER = 'etcd-deploy-no-user';
const setsUser = async (config, words, env) => {
	const script = `config=$1; shift; printf 'Include "%s"\\nUser ${NO_USER}\\n' "$config" | ssh -F /dev/stdin "$@"`;
	const options = await askOpenSsh(['sh', '-c', script, 'sh', config, ...words], env);
	return options?.get('user')?.[0] !== NO_USER;
};
const sshSettingsFor = async ({ user, host, port, isBehindJump }, env, usualUser) => {
	const account = localAccount();
	const [home, config] = [(0,_inputs_tilde_js__WEBPACK_IMPORTED_MODULE_6__/* .expandTilde */ .X)('~', env), (0,_inputs_tilde_js__WEBPACK_IMPORTED_MODULE_6__/* .expandTilde */ .X)(SSH_CONFIG, env)];
	const hasConfig = (0,node_fs__WEBPACK_IMPORTED_MODULE_2__.existsSync)(config);
	const words = [
		'-G',
		'-T',
		...(isBehindJump ? ['-o', 'ProxyJump=none'] : []),
		...(user ? ['-l', user] : []),
		...(port ? ['-p', String(port)] : []),
		'--',
		host,
	];
	const file = home === account?.homedir ? [] : ['-F', hasConfig ? config : '/dev/null'];
	const options = account && (await askOpenSsh(['ssh', ...file, ...words], env));
	const all = (name) => options?.get(name.toLowerCase()) ?? [];
	const one = (name) => all(name).find((value) => value !== 'none');
	const isUserUnset = user === undefined &&
		usualUser !== undefined &&
		(!options || (one('User') === account.username && !(hasConfig && (await setsUser(config, words, env)))));
	const target = {
		user: isUserUnset ? usualUser : (user ?? one('User') ?? ''),
		host: one('HostName') ?? host,
		port: port ?? Number(one('Port') ?? 22),
	};
	const hostKeyAlias = one('HostKeyAlias');
	const usesHash = [...all('IdentityFile'), ...all('CertificateFile')].some((path) => path.includes('%C'));
	const hash = usesHash && (await connectionHash([...file, '-l', target.user, ...words], env));
	const tokens = {
		...pathTokens(target),
		...(hash && { C: hash }),
		d: home,
		k: hostKeyAlias ?? host,
		n: host,
	};
	const pathOf = (written) => (0,_inputs_tilde_js__WEBPACK_IMPORTED_MODULE_6__/* .expandTilde */ .X)(written, env).replace(/%(.)|\$\{(\w{1,99})\}/g, (whole, token, variable) => (token === undefined ? env[variable] : tokens[token]) ?? whole);
	// ssh prints these in one line, with the account's home for `~`, and a path may have blanks.
	const knownHostsFiles = (options ? ['UserKnownHostsFile', 'GlobalKnownHostsFile'] : [])
		.flatMap((name) => one(name)?.split(/ (?=[/~])/) ?? [])
		.map((path) => pathOf(path.replace(`${account?.homedir}/.ssh/`, '~/.ssh/')));
	const identityFiles = all('IdentityFile').filter((path) => path !== 'none');
	const areDefaults = [...DEFAULT_KEY_FILES, '~/.ssh/id_ed25519_sk'].every((path) => identityFiles.includes(path));
	return {
		alias: host,
		target,
		identityFiles: areDefaults ? [] : identityFiles.map(pathOf),
		identitiesOnly: one('IdentitiesOnly') === 'yes',
		certificateFiles: all('CertificateFile').map(pathOf),
		agentSocket: agentSocketOf(all('IdentityAgent')[0], env),
		knownHostsFiles: options ? knownHostsFiles : [pathOf('~/.ssh/known_hosts')],
		hostKeyAlias,
		// ssh prints an IPv4 address in brackets too.
		proxyJump: one('ProxyJump')
			?.replace(/\[([\d.]{7,15})\]/g, '$1')
			.split(',') ?? [],
		proxyCommand: one('ProxyCommand') ?? '',
		ignored: hasConfig && !options
			? ['all of it, because ssh cannot be started']
			: Object.keys(IGNORED).filter((name) => all(name).some((value) => !IGNORED[name].includes(value))),
	};
};
const connectionHash = async (args, env) => {
	const options = await askOpenSsh(['ssh', '-o', 'ControlPath=%C', ...args], env);
	return options?.get('controlpath')?.find((path) => path !== '%C');
};
const pathTokens = ({ user, host, port }) => ({
	'%': '%',
	C: (0,node_crypto__WEBPACK_IMPORTED_MODULE_1__.createHash)('sha1').update(`${(0,node_os__WEBPACK_IMPORTED_MODULE_3__.hostname)()}${host}${port}${user}`).digest('hex'),
	h: host,
	i: String(localAccount()?.uid),
	L: (0,node_os__WEBPACK_IMPORTED_MODULE_3__.hostname)().split('.')[0],
	l: (0,node_os__WEBPACK_IMPORTED_MODULE_3__.hostname)(),
	p: String(port),
	r: user,
	u: localAccount()?.username ?? '',
});
const agentSocketOf = (option = 'SSH_AUTH_SOCK', env) => {
	if (option === 'none')
		return undefined;
	const variable = option === 'SSH_AUTH_SOCK' ? option : option.startsWith('$') ? option.slice(1) : undefined;
	return variable === undefined ? (0,_inputs_tilde_js__WEBPACK_IMPORTED_MODULE_6__/* .expandTilde */ .X)(option, env) : env[variable] || undefined;
};
const withTilde = (path, env) => {
	const home = (0,_inputs_tilde_js__WEBPACK_IMPORTED_MODULE_6__/* .expandTilde */ .X)('~', env);
	return path.startsWith(`${home}/`) ? `~${path.slice(home.length)}` : path;
};


/***/ }),

/***/ 61118:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {

/* harmony export */ __webpack_require__.d(__webpack_exports__, {
/* harmony export */   findRoute: function() { return /* binding */ findRoute; },
/* harmony export */   t: function() { return /* binding */ hostKeyLines; }
/* harmony export */ });
/* harmony import */ var _failure_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(1633);
/* harmony import */ var _init_log_in_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(17538);
/* harmony import */ var _inputs_list_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(34233);
/* harmony import */ var _inputs_parse_host_js__WEBPACK_IMPORTED_MODULE_3__ = __webpack_require__(49329);
/* harmony import */ var _inputs_parse_js__WEBPACK_IMPORTED_MODULE_4__ = __webpack_require__(13718);
/* harmony import */ var _inputs_table_js__WEBPACK_IMPORTED_MODULE_5__ = __webpack_require__(85541);
/* harmony import */ var _ssh_known_hosts_js__WEBPACK_IMPORTED_MODULE_6__ = __webpack_require__(62979);
/* harmony import */ var _ssh_config_js__WEBPACK_IMPORTED_MODULE_7__ = __webpack_require__(14345);








const MAX_JUMPS = 8;
const parseAndKeepHostLine = (text) => {
	const parsed = (0,_inputs_parse_host_js__WEBPACK_IMPORTED_MODULE_3__/* .parseHostLine */ .O2)(text);
	return parsed.ok ? (0,_inputs_table_js__WEBPACK_IMPORTED_MODULE_5__/* .good */ .uw)({ ...parsed.value, text }) : parsed;
};
const findRoute = async (read, env) => {
	const lines = (0,_inputs_list_js__WEBPACK_IMPORTED_MODULE_2__/* .parseList */ .E1)(read('hosts'), parseAndKeepHostLine);
	const givenJumps = (0,_inputs_list_js__WEBPACK_IMPORTED_MODULE_2__/* .parseList */ .E1)(read('ssh-jump'), _inputs_parse_host_js__WEBPACK_IMPORTED_MODULE_3__/* .parseSshTarget */ .vW);
	const user = read('ssh-user') === '' ? (0,_inputs_table_js__WEBPACK_IMPORTED_MODULE_5__/* .good */ .uw)(undefined) : (0,_inputs_parse_host_js__WEBPACK_IMPORTED_MODULE_3__/* .parseLoginName */ .O5)(read('ssh-user'));
	const port = read('ssh-port') === '' ? (0,_inputs_table_js__WEBPACK_IMPORTED_MODULE_5__/* .good */ .uw)(undefined) : (0,_inputs_parse_js__WEBPACK_IMPORTED_MODULE_4__/* .portParser */ .di)('22')(read('ssh-port'));
	if (lines.count === 0 || lines.faults.length + givenJumps.faults.length > 0 || !user.ok || !port.ok)
		return undefined;
	const lookUp = (login) => stopAt({ ...login, user: login.user ?? user.value, port: login.port ?? port.value }, env, (0,_inputs_table_js__WEBPACK_IMPORTED_MODULE_5__/* .defaultOf */ .HA)('ssh-user'));
	const logins = lines.values.map(({ ssh, address }) => ssh ?? { user: undefined, host: address, port: undefined });
	const [hosts, named] = await Promise.all([
		Promise.all(logins.map(lookUp)),
		Promise.all(givenJumps.values.map(lookUp)),
	]);
	const approach = read('ssh-proxy-command') === ''
		? await commonApproach(named.length > 0 ? named.slice(0, 1) : hosts, env)
		: { jumps: [], command: '' };
	const jumps = [...approach.jumps, ...named];
	const isAsWritten = (login, { target }) => target.host === login.host &&
		target.user === (login.user ?? user.value ?? (0,_inputs_table_js__WEBPACK_IMPORTED_MODULE_5__/* .defaultOf */ .HA)('ssh-user')) &&
		target.port === (login.port ?? port.value ?? Number((0,_inputs_table_js__WEBPACK_IMPORTED_MODULE_5__/* .defaultOf */ .HA)('ssh-port')));
	const areAsWritten = (written, stops) => written.length === stops.length && written.every((login, at) => isAsWritten(login, stops[at]));
	const texts = {
		...(!areAsWritten(logins, hosts) && {
			hosts: replaceItems(read('hosts'), lines.values.map(({ text }, at) => withLogin(text, hosts[at].target))),
		}),
		...(!areAsWritten(givenJumps.values, jumps) && {
			'ssh-jump': jumps.map(({ target }) => (0,_ssh_known_hosts_js__WEBPACK_IMPORTED_MODULE_6__/* .formatTarget */ .P4)(target)).join('\n'),
		}),
		...(approach.command !== '' && { 'ssh-proxy-command': approach.command }),
	};
	return { stops: [...jumps, ...hosts], texts };
};
const replaceItems = (list, replacements) => {
	let next = 0;
	return (0,_inputs_list_js__WEBPACK_IMPORTED_MODULE_2__/* .itemsWithEmpty */ .m4)(list)
		.map((item) => (item === '' ? _inputs_list_js__WEBPACK_IMPORTED_MODULE_2__/* .EMPTY_ITEM */ .E9 : replacements[next++]))
		.join('\n');
};
const withLogin = (line, target) => {
	const [address, ...words] = line.split(/\s/).filter((word) => word !== '' && !/^ssh=/i.test(word));
	return [address, `ssh=${(0,_ssh_known_hosts_js__WEBPACK_IMPORTED_MODULE_6__/* .formatTarget */ .P4)(target)}`, ...words].join(' ');
};
const stopAt = async (login, env, usualUser) => {
	const settings = await (0,_ssh_config_js__WEBPACK_IMPORTED_MODULE_7__/* .sshSettingsFor */ .JH)(login, env, usualUser);
	const text = (0,_ssh_known_hosts_js__WEBPACK_IMPORTED_MODULE_6__/* .formatTarget */ .P4)(settings.target);
	const { host } = usableLogin((0,_inputs_parse_host_js__WEBPACK_IMPORTED_MODULE_3__/* .parseSshTarget */ .vW)(text), `the login ${text} for ${login.host}`);
	return { ...settings, target: { ...settings.target, host } };
};
const usableLogin = (parsed, what) => {
	if (parsed.ok)
		return parsed.value;
	throw cannotFollow(`${what} ${parsed.faults[0]?.rule}`, 'correct it there');
};
const cannotFollow = (why, next) => new _failure_js__WEBPACK_IMPORTED_MODULE_0__/* .Failure */ .HR({ what: `cannot follow ${_ssh_config_js__WEBPACK_IMPORTED_MODULE_7__/* .SSH_CONFIG */ .QR}`, why, state: 'no host was contacted', next });
const SAY_THE_WAY = 'set ssh-jump or ssh-proxy-command, which takes precedence';
const commonApproach = async (hosts, env) => {
	const wayOf = ({ proxyJump, proxyCommand }) => proxyJump.length > 0
		? `through ${proxyJump.join(',')}`
		: proxyCommand
			? `by "${proxyCommand}"`
			: 'directly';
	if (new Set(hosts.map(wayOf)).size > 1) {
		const ways = hosts.map((host) => `${host.alias} ${wayOf(host)}`).join(', ');
		throw cannotFollow(`all hosts must use the same route, but it reaches ${ways}`, SAY_THE_WAY);
	}
	return approachTo(hosts, env, 0);
};
const sharedProxyCommand = (hosts) => hosts[0].proxyCommand.replace(/%./g, (token) => {
	if (token !== '%n' && token !== '%k')
		return token;
	const names = hosts.map(({ alias, hostKeyAlias = alias }) => (token === '%k' ? hostKeyAlias : alias));
	if (hosts.every(({ target }, at) => target.host === names[at]))
		return '%h';
	if (new Set(names).size === 1 && /^\w[\w.-]*$/.test(names[0]))
		return names[0];
	const options = token === '%k' ? 'HostName or HostKeyAlias' : 'HostName';
	throw cannotFollow(`the ProxyCommand for ${hosts[0].alias} has ${token}, which is not supported with ${options}`, SAY_THE_WAY);
});
const approachTo = async (hosts, env, depth) => {
	const { proxyJump, alias } = hosts[0];
	if (proxyJump.length === 0)
		return { jumps: [], command: sharedProxyCommand(hosts) };
	if (depth === MAX_JUMPS)
		throw cannotFollow(`the ProxyJump for ${alias} forms a loop`, 'correct it there');
	const jumps = await Promise.all(proxyJump.map(async (text, index) => {
		const login = usableLogin((0,_inputs_parse_host_js__WEBPACK_IMPORTED_MODULE_3__/* .parseSshTarget */ .vW)(text), `the ProxyJump ${text}`);
		// Patterns of Host tell capitals from small letters.
		const at = text.toLowerCase().lastIndexOf(login.host);
		const host = at < 0 ? login.host : text.slice(at, at + login.host.length);
		return { ...(await stopAt({ ...login, host, isBehindJump: index > 0 }, env)), isOwnJump: true };
	}));
	const before = await approachTo(jumps.slice(0, 1), env, depth + 1);
	return { jumps: [...before.jumps, ...jumps], command: before.command };
};
const hostKeyLines = (stop, knownHosts, underAlias = false) => {
	const { target, hostKeyAlias, alias } = stop;
	const listedAs = underAlias
		? [target, { ...target, host: alias }]
		: [hostKeyAlias === undefined ? target : { ...target, host: hostKeyAlias, port: 22 }];
	const name = (0,_ssh_known_hosts_js__WEBPACK_IMPORTED_MODULE_6__/* .knownHostsName */ .on)(target.host, target.port);
	return (0,_init_log_in_js__WEBPACK_IMPORTED_MODULE_1__/* .knownHostsFor */ .M)(listedAs, knownHosts)
		.split('\n')
		.filter((line) => line !== '')
		.map((line) => `${name}${line.slice(line.indexOf(' '))}\n`)
		.join('');
};


/***/ })

};
;
if (globalThis.etcdDeployBuild !== 'f8bb9d5621002e2774893652fb885b6ca31e214e652d03523cbf54b1faec4e86') throw new Error('etcd-deploy was updated during this run; run it again');
