"use strict";
exports.id = 547;
exports.ids = [547];
exports.modules = {

/***/ 89710:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {

__webpack_require__.d(__webpack_exports__, {
B: function() { return /* binding */ memoize; }
});
const memoize = (compute) => {
	const cache = new Map();
	return (key) => (cache.has(key) ? cache : cache.set(key, compute(key))).get(key);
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

/***/ 5654:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {

__webpack_require__.d(__webpack_exports__, {
W: function() { return /* binding */ queryClusterId; },
m: function() { return /* binding */ readClusterId; }
});
var _etcd_storage_wal_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(47348);
var _host_data_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(68160);
var _host_etcdctl_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(63869);
var _query_js__WEBPACK_IMPORTED_MODULE_3__ = __webpack_require__(79096);
var _discovered_js__WEBPACK_IMPORTED_MODULE_4__ = __webpack_require__(45464);





const TIMEOUT_MS = 3000;
const queryClusterId = async (route) => {
	const status = await (0,_query_js__WEBPACK_IMPORTED_MODULE_3__/* .queryEndpoint */ ._L)(route, _query_js__WEBPACK_IMPORTED_MODULE_3__/* .STATUS */ .XQ);
	return status.ok ? status : (0,_query_js__WEBPACK_IMPORTED_MODULE_3__/* .queryEndpoint */ ._L)(route, _query_js__WEBPACK_IMPORTED_MODULE_3__/* .MEMBERS */ .kH);
};
const readClusterId = async (site, { clientUrl }) => {
	const access = { endpoint: clientUrl, commandTimeoutMs: TIMEOUT_MS };
	const answer = await queryClusterId({ run: (0,_host_etcdctl_js__WEBPACK_IMPORTED_MODULE_2__/* .etcdctlOn */ .z$)(site), access }).catch(() => undefined);
	if (answer?.ok)
		return answer.value.clusterId;
	const excerpts = (0,_discovered_js__WEBPACK_IMPORTED_MODULE_4__/* .isLayoutKnown */ .s8)(site) ? await (0,_host_data_js__WEBPACK_IMPORTED_MODULE_1__/* .readDataExcerpts */ .XM)(site).catch(() => undefined) : undefined;
	return excerpts && (0,_etcd_storage_wal_js__WEBPACK_IMPORTED_MODULE_0__/* .walIdentity */ .h8)(excerpts.walHead)?.clusterId;
};


/***/ }),

/***/ 82387:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {


// EXPORTS
__webpack_require__.d(__webpack_exports__, {
  performOnConfiguredCluster: function() { return /* binding */ performOnConfiguredCluster; }
});

var request = __webpack_require__(92767);
var operations = __webpack_require__(20665);
var desired = __webpack_require__(90672);
var cluster_operations = __webpack_require__(10682);
var failure = __webpack_require__(1633);
var src_message = __webpack_require__(9568);
var blocked = __webpack_require__(81199);
var stage = __webpack_require__(74445);
var retention = __webpack_require__(51789);
var lines = __webpack_require__(98774);
var overview = __webpack_require__(48277);
var state_of_run = __webpack_require__(32120);
var lazy = __webpack_require__(33543);
var abort = __webpack_require__(2343);
var question = __webpack_require__(47170);
;// CONCATENATED MODULE: ./src/terminal/approval.ts















const ANY_CLUSTER_ID = '1';
const mayNeedApproval = (desired, setByInvocation) => {
	if (desired.mode === 'plan')
		return false;
	if (desired.operation !== 'backup')
		return cluster_operations/* OPERATIONS */.xb[desired.operation].reportsChange;
	const mayDeleteMore = !desired.snapshot.isKeepOmitted || setByInvocation.includes('remove-old-data');
	return desired.members.length > 0 && mayDeleteMore;
};
const performAfterApproval = async (inputs, approval) => {
	const { setByInvocation, start } = approval;
	const givenConfirm = setByInvocation.includes('confirm') ? confirmValue(inputs.request) : '';
	const requested = (0,request/* assumedState */.K)(inputs.request, { confirm: givenConfirm });
	const log = logWithoutRepeats(approval.ci);
	const planning = start({ ...inputs, overrides: { confirm: givenConfirm, mode: 'plan' }, precedesPrompt: true }, log.first);
	if (requested.operation !== 'deploy')
		await (0,operations/* performOperation */.R)(planning);
	// `planOrFinishDeploy` returns true if it has finished the deploy itself, because there was nothing to ask.
	else if (await (await (0,lazy/* loadDeploy */.u)()).planOrFinishDeploy(planning, () => start(inputs, log.second)))
		return;
	const { plan, planDigest = '' } = planning.progress;
	if (plan?.kind !== 'ready' || planDigest === '')
		throw new Error(`${requested.operation} has shown no plan`);
	const hasWork = requested.operation === 'backup'
		? deletesMoreThanUsual(plan, planning.progress, setByInvocation)
		: plan.stages.some(({ kind }) => kind !== 'verify');
	if (hasWork) {
		await (0,abort/* untilAborted */.Eu)(requireApproval(requested, plan, approval), planning.signal);
		// The prompt has already shown the summary.
		log.markShown((0,lines/* planTitle */.KS)(plan, approval.clusterName));
	}
	const confirm = confirmValue(requested) || plan.needsConfirm || (requested.destroy ? ANY_CLUSTER_ID : '');
	const overrides = { confirm, expectPlan: requested.expectPlan || planDigest };
	// `openEnd` is set if the plan cannot show what follows its last step.
	const promptsOnNewPlan = requested.expectPlan === '' && plan.openEnd !== undefined;
	const applying = start({ ...inputs, overrides, promptsOnNewPlan }, log.second);
	await (0,operations/* performOperation */.R)(applying).catch((error) => {
		if (requested.expectPlan !== '' || !isNotApproved(error))
			throw error;
		if (!promptsOnNewPlan || !applying.progress.changed)
			throw rewordForPrompt(error);
		return performRest(inputs, approval, applying.progress);
	});
};
const performRest = async (inputs, approval, earlier) => {
	// Carry over the results, but not the earlier run's current phase and plan.
	const { position, plan, planDigest, recorded, ...results } = earlier;
	const start = (next, ci) => {
		const run = approval.start(next, ci);
		Object.assign(run.progress, results);
		return run;
	};
	await performAfterApproval(inputs, { ...approval, start }).catch((error) => {
		throw (0,state_of_run/* withChangesOfRun */.G)(error, earlier);
	});
};
const confirmValue = ({ destroy, restore }) => (destroy ?? restore)?.confirm ?? '';
const deletesMoreThanUsual = ({ stages }, { recorded: planFacts }, setByInvocation) => {
	if (setByInvocation.includes('remove-old-data') && (0,stage/* membersIn */.Jp)(stages, 'remove-old-data').length > 0)
		return true;
	const snapshots = stages.flatMap((stage) => (stage.kind === 'snapshot' ? stage.items : []));
	return snapshots.some(({ member, deletes = [] }) => {
		if (planFacts === undefined)
			return deletes.length > 0;
		const snapshot = { ...planFacts.desired.snapshot, keep: desired/* DEFAULT_KEEP */.oK, isKeepOmitted: true };
		const usual = (0,retention/* planRetention */.S)({ operation: 'backup', snapshot }, planFacts.observed, member).deletes ?? [];
		return deletes.length > usual.length;
	});
};
const requireApproval = async (requested, shown, { prompt, clusterName }) => {
	const { summary, needsConfirm } = shown;
	const requiredAnswer = confirmValue(requested) === '' ? (needsConfirm ?? (requested.destroy && clusterName)) : undefined;
	if (prompt === undefined) {
		throw new failure/* Failure */.HR({
			what: `${requested.operation} asks before it changes ${clusterName}, and there is no terminal`,
			why: `its plan is: ${summary}`,
			...failure/* NOTHING_CHANGED */.Dh,
			next: `to skip the confirmation, add --yes${requiredAnswer ? ` --confirm ${needsConfirm ?? ANY_CLUSTER_ID}` : ''}`,
		});
	}
	const refusal = (why) => new failure/* Failure */.HR({ what: `${requested.operation} was not approved`, why, ...failure/* NOTHING_CHANGED */.Dh });
	const ask = (question) => prompt(question).catch(() => {
		throw refusal('the question was cancelled');
	});
	// The overview may have scrolled out of sight.
	const wayBack = (0,overview/* wayBackItems */.bJ)(shown).map(({ about, text }) => `${about}: ${text}.\n`);
	const plan = `\n${(0,lines/* planTitle */.KS)(shown, clusterName)}.\n${wayBack.join('')}`;
	if (requiredAnswer === undefined) {
		if (!(await (0,question/* askYesOrNo */.v)(ask, `${plan}Do this?`)))
			throw refusal('the answer was no');
		return;
	}
	const what = needsConfirm === undefined ? 'name' : 'ID';
	const answer = await ask(`${plan}To do this, type the cluster's ${what}, ${requiredAnswer}: `);
	if (answer.toLowerCase() !== requiredAnswer.toLowerCase())
		throw refusal(`the answer was not ${requiredAnswer}`);
};
const isNotApproved = (error) => error instanceof failure/* Failure */.HR && error.facts.kinds?.includes(blocked/* PLAN_NOT_APPROVED */.mB) === true;
const rewordForPrompt = (error) => error.withFacts({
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
		markShown: (line) => void printed.push(`info ${line}`),
		first: wrap((line) => printed.push(line) > 0),
		second: wrap((line) => !printed.includes(line) || printed.splice(printed.indexOf(line), 1).length === 0),
	};
};

var found_inputs = __webpack_require__(35993);
;// CONCATENATED MODULE: ./src/terminal/configured-run.ts





const performOnConfiguredCluster = async (job) => {
	const { source, isApproved, start } = job;
	const { setByInvocation } = source;
	// The placeholder passes input validation. The user types the real ID at the prompt.
	const asksForId = !isApproved && source.read('operation') === 'destroy' && !setByInvocation.includes('confirm');
	const read = (name) => asksForId && name === 'confirm' ? ANY_CLUSTER_ID : source.read(name);
	const { inputs, log } = await (0,found_inputs.readWithFoundKeys)({ ...job, source: { ...source, read } });
	if (isApproved || !mayNeedApproval((0,request/* assumedState */.K)(inputs.request, inputs.overrides), setByInvocation))
		return (0,operations/* performOperation */.R)(start(inputs, log));
	return performAfterApproval(inputs, { ...job, ci: log, setByInvocation, prompt: (0,question/* processPrompt */.K)() });
};


/***/ }),

/***/ 55948:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {


// EXPORTS
__webpack_require__.d(__webpack_exports__, {
  etcdctlCommand: function() { return /* binding */ etcdctlCommand; }
});

var advised_command = __webpack_require__(81367);
var failure = __webpack_require__(1633);
var src_text = __webpack_require__(48992);
;// CONCATENATED MODULE: ./src/etcd/api/etcdctl-call.ts



const readEtcdctlCall = (typed, beforeDashes = []) => {
	if (typed.length === 0)
		throw new failure/* Failure */.HR({
			what: 'etcdctl gets only the arguments after --, and there are none',
			next: `write it as: ${suggestCommandWithDashes(beforeDashes) ?? 'etcd-deploy etcdctl [CLUSTER] -- member list'}`,
		});
	const [endpoints, args] = [[], []];
	const rest = [...typed];
	// After its own `--`, etcdctl reads no flags.
	while (rest.length > 0 && rest[0] !== '--') {
		const arg = rest.shift();
		const [flag, value] = (0,src_text/* splitOnce */.E2)(arg, '=');
		if (flag === '--user' || flag === '--password') {
			throw new failure/* Failure */.HR({
				what: `etcdctl does not get ${flag}`,
				why: 'every user of the host could read a password among its arguments',
				next: 'put --etcd-user NAME --etcd-password @FILE before the --',
			});
		}
		if (flag !== '--endpoints')
			args.push(arg);
		else
			endpoints.push(arg === flag ? (rest.shift() ?? '') : value);
	}
	// An empty variable must not send a command to the default.
	if (endpoints.includes(''))
		throw new failure/* Failure */.HR({ what: '--endpoints has no value', next: 'give it a URL, or leave it out' });
	return { endpoints: endpoints.join(',') || undefined, args: [...args, ...rest] };
};
const SAFE_SUBCOMMAND = /^(?:get|watch|del|member|endpoint|alarm|lease|compaction|defrag)$/;
const SAFE_FLAG = /^(?:-w|--(?:prefix|keys-only|print-value-only|cluster|limit|rev|write-out))(?:=|$)/;
const suggestCommandWithDashes = (args) => {
	const at = args.slice(0, 2).findIndex((arg) => SAFE_SUBCOMMAND.test(arg));
	if (at < 0 || args.some((arg) => arg.startsWith('-') && !SAFE_FLAG.test(arg)))
		return undefined;
	return (0,advised_command/* shell */.vf) `etcd-deploy etcdctl ${[...args.slice(0, at), '--', ...args.slice(at)]}`;
};

var serving = __webpack_require__(62806);
var as_member = __webpack_require__(2831);
var etcdctl = __webpack_require__(63869);
var query = __webpack_require__(79096);
var cluster_id = __webpack_require__(5654);
var for_queries = __webpack_require__(90254);
var search = __webpack_require__(47434);
var runner_tools = __webpack_require__(63840);
var sessions = __webpack_require__(62853);
;// CONCATENATED MODULE: ./src/run/etcdctl.ts











const STATUS_MS = 2000;
const runUsersEtcdctl = async (run, call, streams) => {
	const { endpoints } = run.desired;
	if (endpoints.length > 0) {
		return (0,runner_tools/* withRunnerTools */.cS)(run, async ({ etcdctl, attach }) => {
			const endpoint = call.endpoints ?? endpoints.join(',');
			await requireExpectedCluster(run, etcdctl, endpoint);
			return attach([`--endpoints=${endpoint}`, ...call.args]);
		});
	}
	return (0,sessions/* withReachableHosts */.ZV)(run, async (sessions) => {
		const { desired, sites } = await (0,for_queries/* findMembers */.h)(run, sessions);
		const candidates = sites
			.filter(as_member/* canQuery */.Nt)
			.map((site) => ({ site, endpoint: (0,search/* memberOn */.oA)(desired, site).clientUrl }));
		const { site, endpoint } = candidates.find((one) => one.endpoint === call.endpoints) ?? (await firstServing(run, candidates));
		await requireExpectedCluster(run, (0,etcdctl/* etcdctlOn */.z$)(site), call.endpoints ?? endpoint);
		run.ci.debug(`etcdctl runs on ${site.member}`);
		if (call.args.join(' ').includes('snapshot save '))
			run.ci.warning(`the snapshot is saved on ${site.member}, and stays there; backup --snapshot-download DIR brings one here`);
		return (0,etcdctl/* attachEtcdctl */.f6)(site, call.endpoints ?? endpoint, call.args, streams);
	});
};
const firstServing = async ({ ci }, candidates) => {
	if (candidates.length === 1)
		return candidates[0];
	const statuses = candidates.map(({ site, endpoint }) => (0,query/* queryEndpoint */._L)({ run: (0,etcdctl/* etcdctlOn */.z$)(site), access: { endpoint, commandTimeoutMs: STATUS_MS } }, query/* STATUS */.XQ));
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
const requireExpectedCluster = async ({ desired }, etcdctl, endpoints) => {
	const expected = desired.health.expectClusterId;
	if (expected === '')
		return;
	const queryId = (endpoint) => (0,cluster_id/* queryClusterId */.W)({ run: etcdctl, access: { endpoint, commandTimeoutMs: STATUS_MS } });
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

var subcommand = __webpack_require__(10065);
;// CONCATENATED MODULE: ./src/terminal/etcdctl.ts



const OWN_FAILURE_STATUS = 255;
const etcdctlCommand = (commandLine) => (0,subcommand/* runSubcommand */.v)(commandLine, { invalidInput: OWN_FAILURE_STATUS, failure: OWN_FAILURE_STATUS }, async (open) => {
	const call = readEtcdctlCall(commandLine.etcdctlArgs ?? [], commandLine.beforeDashes);
	return runUsersEtcdctl(await open(), call, process);
});


/***/ }),

/***/ 38570:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {

__webpack_require__.d(__webpack_exports__, {
W: function() { return /* binding */ findKeys; },
findLoginForInit: function() { return /* binding */ findLoginForInit; }
});
var node_path__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(76760);
var node_path__WEBPACK_IMPORTED_MODULE_0___default = /*#__PURE__*/__webpack_require__.n(node_path__WEBPACK_IMPORTED_MODULE_0__);
var _cluster_member_js__WEBPACK_IMPORTED_MODULE_18__ = __webpack_require__(16918);
var _cluster_operations_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(10682);
var _init_files_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(73649);
var _init_key_records_js__WEBPACK_IMPORTED_MODULE_3__ = __webpack_require__(37802);
var _inputs_list_js__WEBPACK_IMPORTED_MODULE_4__ = __webpack_require__(34233);
var _inputs_parse_host_js__WEBPACK_IMPORTED_MODULE_5__ = __webpack_require__(49329);
var _inputs_parse_js__WEBPACK_IMPORTED_MODULE_6__ = __webpack_require__(13718);
var _inputs_secret_text_js__WEBPACK_IMPORTED_MODULE_7__ = __webpack_require__(94165);
var _inputs_secrets_js__WEBPACK_IMPORTED_MODULE_8__ = __webpack_require__(73332);
var _inputs_ssh_js__WEBPACK_IMPORTED_MODULE_9__ = __webpack_require__(18043);
var _inputs_table_js__WEBPACK_IMPORTED_MODULE_10__ = __webpack_require__(85541);
var _inputs_tilde_js__WEBPACK_IMPORTED_MODULE_11__ = __webpack_require__(39039);
var _ssh_known_hosts_js__WEBPACK_IMPORTED_MODULE_12__ = __webpack_require__(62979);
var _ssh_private_key_js__WEBPACK_IMPORTED_MODULE_13__ = __webpack_require__(63907);
var _identities_js__WEBPACK_IMPORTED_MODULE_14__ = __webpack_require__(37924);
var _saved_keys_js__WEBPACK_IMPORTED_MODULE_15__ = __webpack_require__(37956);
var _ssh_config_js__WEBPACK_IMPORTED_MODULE_16__ = __webpack_require__(14345);
var _ssh_route_js__WEBPACK_IMPORTED_MODULE_17__ = __webpack_require__(61118);



















const newSearch = (fields) => ({
	...fields,
	values: {},
	fallbackFiles: {},
	logLineParts: [],
});
const findKeys = async (source, context) => {
	const isSet = (name) => source.setByInvocation.includes(name) || source.empty.includes(name) || name in source.clusterFileLines;
	const readInput = (name) => (isSet(name) ? source.read(name) : '');
	const addresses = [
		...(0,_inputs_list_js__WEBPACK_IMPORTED_MODULE_4__/* .parseList */ .E1)(readInput('hosts'), _inputs_parse_host_js__WEBPACK_IMPORTED_MODULE_5__/* .parseHostLine */ .O2).values.map(({ address }) => address),
		...(0,_inputs_list_js__WEBPACK_IMPORTED_MODULE_4__/* .parseList */ .E1)(readInput('endpoints'), _inputs_parse_js__WEBPACK_IMPORTED_MODULE_6__/* .parseEndpoint */ .Bk).values.map((url) => (0,_cluster_member_js__WEBPACK_IMPORTED_MODULE_18__/* .bareHost */ .n0)((0,_cluster_member_js__WEBPACK_IMPORTED_MODULE_18__/* .urlHostname */ .ry)(url))),
	];
	const { records, damaged } = (0,_saved_keys_js__WEBPACK_IMPORTED_MODULE_15__/* .findKeyRecords */ .tu)(addresses, readInput('ca-cert'), context.env);
	const warnings = damaged.map((path) => `${path} is not a note that init has written, and is ignored`);
	const address = addresses[0] ?? 'ADDRESS';
	const search = newSearch({ ...context, readInput, isSet, records, address, warnings });
	const { keyring } = await findLogins(search);
	const missingCaKeyHint = findCredentials(search, source);
	const read = (name) => search.values[name]?.trim() ?? source.read(name);
	(0,_inputs_secrets_js__WEBPACK_IMPORTED_MODULE_8__/* .secretTexts */ .V)(read).forEach(context.maskSecret);
	return {
		source: {
			...source,
			read,
			fallbackFiles: { ...source.fallbackFiles, ...search.fallbackFiles },
			warnings: [...source.warnings, ...warnings],
		},
		keyring,
		logLine: search.logLineParts.length > 0 ? `Using ${search.logLineParts.join('; ')}.` : '',
		missingCaKeyHint,
	};
};
const findLoginForInit = async (read, key, finder) => {
	const files = key.file === undefined ? {} : { 'ssh-private-key': key.file };
	const records = [{ hosts: [], folder: (0,_init_key_records_js__WEBPACK_IMPORTED_MODULE_3__/* .keyRecordsDirectory */ .N0)(finder.env), files }];
	const isSet = (name) => (name === 'ssh-private-key' ? key.isGiven : read(name) !== '');
	const search = newSearch({ ...finder, readInput: read, isSet, records, address: '', warnings: [] });
	return { ...(await findLogins(search)), texts: search.values, warnings: search.warnings };
};
const PEM_INPUTS = ['ca-cert', 'ca-key', 'client-cert', 'client-key'];
const findCredentials = (search, source) => {
	const { readInput, isSet, records, values, env } = search;
	const standardPaths = [];
	const useFile = (input, file) => {
		if (file === undefined)
			return;
		values[input] = file.text;
		search.fallbackFiles[input] = (0,_ssh_config_js__WEBPACK_IMPORTED_MODULE_16__/* .withTilde */ .tQ)(file.path, env);
		// A file name that the user chose does not show which input the file contains.
		if ((0,node_path__WEBPACK_IMPORTED_MODULE_0__.basename)(file.path) === _init_key_records_js__WEBPACK_IMPORTED_MODULE_3__/* .KEY_FILE_NAMES */ ._Q[input])
			standardPaths.push(file.path);
		else
			search.logLineParts.push(`${input} from ${(0,_ssh_config_js__WEBPACK_IMPORTED_MODULE_16__/* .withTilde */ .tQ)(file.path, env)}`);
	};
	const candidates = (input) => (isSet(input) ? [] : (0,_saved_keys_js__WEBPACK_IMPORTED_MODULE_15__/* .readSaved */ .Sy)(records, input));
	const valueOf = (input) => values[input] ?? readInput(input);
	const caFiles = candidates('ca-cert');
	if (new Set(caFiles.map(({ text }) => text.trim())).size <= 1)
		useFile('ca-cert', caFiles[0]);
	else {
		const paths = caFiles.map(({ path }) => (0,_ssh_config_js__WEBPACK_IMPORTED_MODULE_16__/* .withTilde */ .tQ)(path, env)).join(', ');
		search.warnings.push(`init has left several CAs for these hosts, so none is used: ${paths}; set ca-cert`);
	}
	const lacksSigner = !isSet('ca-key') && readInput('ca-sign-command') === '';
	const wantsCaKey = lacksSigner && signsCertificates(source);
	if (wantsCaKey && valueOf('ca-cert') !== '')
		useFile('ca-key', candidates('ca-key').find(({ text }) => (0,_saved_keys_js__WEBPACK_IMPORTED_MODULE_15__/* .isKeyOf */ .bX)(valueOf('ca-cert'), text)));
	const [clientKeys, clientCerts] = [candidates('client-key'), candidates('client-cert')];
	const keyFor = (certificate) => clientKeys.find(({ text }) => (0,_saved_keys_js__WEBPACK_IMPORTED_MODULE_15__/* .isKeyOf */ .bX)(certificate, text));
	useFile('client-cert', clientCerts.find(({ text }) => keyFor(text) ?? (0,_saved_keys_js__WEBPACK_IMPORTED_MODULE_15__/* .isKeyOf */ .bX)(text, readInput('client-key'))));
	if (valueOf('client-cert') !== '')
		useFile('client-key', keyFor(valueOf('client-cert')));
	if (readInput('hosts') !== '')
		useFile('sudo-password', candidates('sudo-password')[0]);
	if (readInput('etcd-user') !== '')
		useFile('etcd-password', candidates('etcd-password')[0]);
	if (readInput('users') !== '')
		useFile('user-passwords', candidates('user-passwords')[0]);
	if (readInput('restore-from') !== '') {
		// age tries each identity, so the keys of every `init` for these hosts are offered.
		const identities = candidates('snapshot-identity');
		useFile('snapshot-identity', identities[0] && { ...identities[0], text: identities.map(({ text }) => text).join('\n') });
	}
	for (const directory of new Set(standardPaths.map(node_path__WEBPACK_IMPORTED_MODULE_0__.dirname))) {
		const names = standardPaths.filter((path) => (0,node_path__WEBPACK_IMPORTED_MODULE_0__.dirname)(path) === directory).map((path) => (0,node_path__WEBPACK_IMPORTED_MODULE_0__.basename)(path));
		search.logLineParts.push(`${names.join(', ')} in ${(0,_ssh_config_js__WEBPACK_IMPORTED_MODULE_16__/* .withTilde */ .tQ)(directory, env)}`);
	}
	const defaultRecord = { hosts: [], folder: (0,node_path__WEBPACK_IMPORTED_MODULE_0__.join)((0,_init_key_records_js__WEBPACK_IMPORTED_MODULE_3__/* .keyRecordsDirectory */ .N0)(env), search.address), files: {} };
	const searchedPaths = (input) => (0,_saved_keys_js__WEBPACK_IMPORTED_MODULE_15__/* .savedPathsOf */ .Vo)(records.length > 0 ? records : [defaultRecord], input)
		.map((path) => (0,_ssh_config_js__WEBPACK_IMPORTED_MODULE_16__/* .withTilde */ .tQ)(path, env))
		.join(', ');
	for (const input of [...PEM_INPUTS, 'etcd-password', 'user-passwords'])
		if (!isSet(input))
			search.fallbackFiles[input] ??= `looked for in ${searchedPaths(input)}`;
	const isKeyMissing = source.read('operation') === 'plan'
		? lacksSigner && !(0,_saved_keys_js__WEBPACK_IMPORTED_MODULE_15__/* .savedPathsOf */ .Vo)(records, 'ca-key').some(_init_files_js__WEBPACK_IMPORTED_MODULE_2__/* .isPlainFile */ .Dn)
		: wantsCaKey && values['ca-key'] === undefined;
	return isKeyMissing ? `the key of ca-cert is not in ${searchedPaths('ca-key')}` : undefined;
};
const signsCertificates = ({ read, setByInvocation }) => {
	const subcommand = read('operation');
	if (!(0,_cluster_operations_js__WEBPACK_IMPORTED_MODULE_1__/* .isOperationName */ .F)(subcommand))
		return false;
	const { operation, mode } = (0,_cluster_operations_js__WEBPACK_IMPORTED_MODULE_1__/* .operationAndMode */ .SQ)(subcommand, read('restore-keys') !== '');
	const hasClients = (0,_cluster_operations_js__WEBPACK_IMPORTED_MODULE_1__/* .isHealthCheck */ .v9)(operation) && setByInvocation.includes('client-certificates');
	return mode === 'do' && (_cluster_operations_js__WEBPACK_IMPORTED_MODULE_1__/* .OPERATIONS */ .xb[operation].configuresMembers || hasClients);
};
const findLogins = async (search) => {
	const { readInput, records, env } = search;
	// `init` omits the default user from the cluster file, but the saved key still belongs to that user.
	const user = readInput('ssh-user') || (records[0]?.user === (0,_inputs_table_js__WEBPACK_IMPORTED_MODULE_10__/* .defaultOf */ .HA)('ssh-user') ? records[0].user : '');
	const route = await (0,_ssh_route_js__WEBPACK_IMPORTED_MODULE_17__.findRoute)((name) => (name === 'ssh-user' ? user : readInput(name)), env);
	// The run has no hosts, or its inputs are malformed. A stub keyring then avoids a "missing key" error.
	if (route === undefined)
		return { keyring: readInput('hosts') === '' ? undefined : () => undefined, hops: [] };
	Object.assign(search.values, route.overrides);
	if (route.overrides['ssh-proxy-command'])
		search.fallbackFiles['ssh-proxy-command'] = `the ProxyCommand of ${_ssh_config_js__WEBPACK_IMPORTED_MODULE_16__/* .SSH_CONFIG */ .QR}`;
	const keyring = await findSshKeys(search, route.hops);
	findHostKeys(search, route.hops);
	logRoute(search, route);
	return { keyring, hops: route.hops };
};
const logRoute = ({ logLineParts }, { hops, overrides }) => {
	const applied = [
		...(overrides.hosts ? ['logins'] : []),
		...(overrides['ssh-jump'] ? [`jump host ${overrides['ssh-jump'].replaceAll('\n', ', ')}`] : []),
		...(overrides['ssh-proxy-command'] ? ['ProxyCommand'] : []),
	];
	if (applied.length > 0)
		logLineParts.push(`${applied.join(' and ')} of ${_ssh_config_js__WEBPACK_IMPORTED_MODULE_16__/* .SSH_CONFIG */ .QR}`);
	const ignored = [...new Set(hops.flatMap((hop) => hop.ignored))];
	if (ignored.length > 0)
		logLineParts.push(`ignoring in ${_ssh_config_js__WEBPACK_IMPORTED_MODULE_16__/* .SSH_CONFIG */ .QR}: ${ignored.join(', ')}`);
};
const findSshKeys = async (search, hops) => {
	const { readInput, isSet, records, env } = search;
	await askPassphraseOfKeyInput(search);
	const find = (0,_identities_js__WEBPACK_IMPORTED_MODULE_14__/* .makeIdentityFinder */ .dC)({ ...search, passphrase: readInput('ssh-passphrase') });
	const savedPaths = (0,_saved_keys_js__WEBPACK_IMPORTED_MODULE_15__/* .savedPathsOf */ .Vo)(records, 'ssh-private-key').filter(_init_files_js__WEBPACK_IMPORTED_MODULE_2__/* .isPlainFile */ .Dn);
	const savedCertificates = (0,_saved_keys_js__WEBPACK_IMPORTED_MODULE_15__/* .savedPathsOf */ .Vo)(records, 'ssh-certificate').filter(_init_files_js__WEBPACK_IMPORTED_MODULE_2__/* .isPlainFile */ .Dn);
	const hopsToSearch = hops.filter(({ isJumpFromConfig }) => isJumpFromConfig || !isSet('ssh-private-key'));
	const recordedPaths = (target) => records.flatMap((record) => record.identityFiles?.[(0,_ssh_known_hosts_js__WEBPACK_IMPORTED_MODULE_12__/* .formatTarget */ .P4)(target)] ?? []);
	const found = await Promise.all(hopsToSearch.map(({ target, identityFiles, identitiesOnly, agentSocket, certificateFiles, isJumpFromConfig }) => find({
		configuredFiles: [
			...new Set(isJumpFromConfig ? identityFiles : [...savedPaths, ...identityFiles, ...recordedPaths(target)]),
		],
		defaultFiles: [
			...(identityFiles.length > 0 ? [] : _init_key_records_js__WEBPACK_IMPORTED_MODULE_3__/* .DEFAULT_KEY_FILES */ .QS.map((path) => (0,_inputs_tilde_js__WEBPACK_IMPORTED_MODULE_11__/* .expandTilde */ .X)(path, env))),
			...(isJumpFromConfig ? savedPaths : []),
		],
		agentSocket,
		identitiesOnly,
		certificate: (0,_inputs_ssh_js__WEBPACK_IMPORTED_MODULE_9__/* .cleanSshCertificate */ .ns)(readInput('ssh-certificate')),
		certificateFiles: [...savedCertificates, ...certificateFiles],
	})));
	const locations = [...new Set(found.flatMap((one) => one.locations))];
	if (locations.length > 0)
		search.logLineParts.push(`SSH keys from ${locations.join(', ')}`);
	search.warnings.push(...new Set(found.flatMap(({ unusable }) => unusable)));
	const noSavedKey = savedPaths.length > 0
		? []
		: [`init has left no key in ${(0,_ssh_config_js__WEBPACK_IMPORTED_MODULE_16__/* .withTilde */ .tQ)(records[0]?.folder ?? (0,_init_key_records_js__WEBPACK_IMPORTED_MODULE_3__/* .keyRecordsDirectory */ .N0)(env), env)}`];
	const byLogin = new Map(hopsToSearch.map(({ target }, at) => [(0,_ssh_known_hosts_js__WEBPACK_IMPORTED_MODULE_12__/* .formatTarget */ .P4)(target), found[at]]));
	return (target) => {
		const keys = byLogin.get((0,_ssh_known_hosts_js__WEBPACK_IMPORTED_MODULE_12__/* .formatTarget */ .P4)(target));
		if (keys?.locations.length !== 0)
			return keys?.keysToOffer();
		const reasons = [...noSavedKey, ...keys.missingReasons].join('; ');
		return { identities: [], keySummary: `ssh-private-key is not set, and no key was found: ${reasons}` };
	};
};
const askPassphraseOfKeyInput = async ({ readInput, prompt, values }) => {
	const text = (0,_inputs_secret_text_js__WEBPACK_IMPORTED_MODULE_7__/* .cleanPem */ .mE)(readInput('ssh-private-key'));
	if (prompt === undefined || text === '' || readInput('ssh-passphrase') !== '')
		return;
	const check = (0,_ssh_private_key_js__WEBPACK_IMPORTED_MODULE_13__/* .checkPrivateKey */ .f)(text);
	if (check.ok || check.kind !== 'needs-passphrase')
		return;
	values['ssh-passphrase'] = (await (0,_identities_js__WEBPACK_IMPORTED_MODULE_14__/* .askPassphraseOf */ .xX)(prompt, 'ssh-private-key', text))?.passphrase ?? '';
};
const findHostKeys = (search, hops) => {
	const { readInput, isSet, records, env } = search;
	const given = (0,_inputs_ssh_js__WEBPACK_IMPORTED_MODULE_9__/* .cleanKnownHosts */ .yw)(readInput('ssh-known-hosts'));
	const [lines, searchedFiles, usedFiles] = [new Set(), new Set(), new Set()];
	for (const hop of hops) {
		const givenLines = (0,_ssh_route_js__WEBPACK_IMPORTED_MODULE_17__/* .hostKeyLines */ .t)(hop, given, /* underAlias */ true);
		if (hop.alias !== hop.target.host)
			lines.add(givenLines);
		if (givenLines !== '' || (isSet('ssh-known-hosts') && !hop.isJumpFromConfig))
			continue;
		const savedPaths = (0,_saved_keys_js__WEBPACK_IMPORTED_MODULE_15__/* .savedPathsOf */ .Vo)(records, 'ssh-known-hosts');
		for (const path of [...savedPaths, ...hop.knownHostsFiles]) {
			const text = (0,_init_files_js__WEBPACK_IMPORTED_MODULE_2__/* .isPlainFile */ .Dn)(path) ? ((0,_identities_js__WEBPACK_IMPORTED_MODULE_14__/* .readFileIfExists */ .QD)(path) ?? '') : '';
			const matching = (0,_ssh_route_js__WEBPACK_IMPORTED_MODULE_17__/* .hostKeyLines */ .t)(hop, text, savedPaths.includes(path));
			if (text !== '' || !path.startsWith('/etc/'))
				searchedFiles.add((0,_ssh_config_js__WEBPACK_IMPORTED_MODULE_16__/* .withTilde */ .tQ)(path, env));
			if (matching !== '' && !lines.has(matching))
				usedFiles.add((0,_ssh_config_js__WEBPACK_IMPORTED_MODULE_16__/* .withTilde */ .tQ)(path, env));
			for (const line of [matching, ...revocationsIn(text)])
				lines.add(line);
		}
	}
	search.values['ssh-known-hosts'] = [given, ...lines].filter((text) => text !== '').join('\n');
	if (searchedFiles.size > 0 && !isSet('ssh-known-hosts'))
		search.fallbackFiles['ssh-known-hosts'] = `looked for in ${[...searchedFiles].join(', ')}`;
	if (usedFiles.size > 0)
		search.logLineParts.push(`host keys of ${[...usedFiles].join(', ')}`);
};
const revocationsIn = (text) => text
	.split('\n')
	.filter((line) => line.trim().startsWith('@revoked') && (0,_ssh_known_hosts_js__WEBPACK_IMPORTED_MODULE_12__/* .parseKnownHosts */ .uJ)(line).problems.length === 0);


/***/ }),

/***/ 35993:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {


// EXPORTS
__webpack_require__.d(__webpack_exports__, {
  readWithFoundKeys: function() { return /* binding */ readWithFoundKeys; }
});

var abort = __webpack_require__(2343);
var key_records = __webpack_require__(37802);
var ssh = __webpack_require__(18043);
var tilde = __webpack_require__(39039);
var identities = __webpack_require__(37924);
;// CONCATENATED MODULE: ./src/terminal/default-keys.ts




const findDefaultKeys = async (source, context) => {
	const { read, setByInvocation } = source;
	const { env } = context;
	const noKeys = { source, keyring: undefined, logLine: '', missingCaKeyHint: undefined };
	// An empty --ssh-private-key is usually an unset variable, and must not select another key.
	const hasKeyInput = setByInvocation.includes('ssh-private-key') || source.empty.includes('ssh-private-key');
	if (read('hosts') === '' || hasKeyInput || env['SSH_AUTH_SOCK'])
		return noKeys;
	const findIdentities = (0,identities/* makeIdentityFinder */.dC)({ ...context, passphrase: read('ssh-passphrase') });
	const { locations, keysToOffer } = await findIdentities({
		configuredFiles: [],
		defaultFiles: key_records/* DEFAULT_KEY_FILES */.QS.map((path) => (0,tilde/* expandTilde */.X)(path, env)),
		agentSocket: undefined,
		identitiesOnly: false,
		certificate: (0,ssh/* cleanSshCertificate */.ns)(read('ssh-certificate')),
		certificateFiles: [],
	});
	if (locations.length === 0)
		return noKeys;
	return { ...noKeys, keyring: keysToOffer, logLine: `Using SSH keys from ${locations.join(', ')}.` };
};

var find_keys = __webpack_require__(38570);
var question = __webpack_require__(47170);
;// CONCATENATED MODULE: ./src/terminal/found-inputs.ts




const readWithFoundKeys = async ({ ci, source, signal, maskSecret, parse }) => {
	const { log, promptForKey } = makeMidRunPrompt(ci, (0,question/* processPrompt */.K)());
	const find = source.cluster ? find_keys/* findKeys */.W : findDefaultKeys;
	const search = find(source, { env: process.env, prompt: promptForKey, maskSecret });
	const { logLine, missingCaKeyHint, ...found } = await (0,abort/* untilAborted */.Eu)(search, signal);
	// A mistyped argument has nothing to do with the keys.
	if (logLine !== '' && source.problems.length === 0)
		(ci.infoToStderr ?? ci.info)(logLine);
	const inputs = parse(found.source, found.keyring);
	if (missingCaKeyHint && source.read('operation') === 'plan') {
		const missingKeyWarning = `deploy will fail on this machine without ca-key or ca-sign-command: ${missingCaKeyHint}`;
		return { log, inputs: { ...inputs, missingKeyWarning } };
	}
	const missingKey = inputs.missingKey && missingCaKeyHint && `${inputs.missingKey}; ${missingCaKeyHint}`;
	return { log, inputs: missingKey ? { ...inputs, missingKey } : inputs };
};
const makeMidRunPrompt = (ci, prompt) => {
	let isAsking = false;
	const log = { ...ci, progress: (line, ms) => void (isAsking || ci.progress(line, ms)) };
	if (prompt === undefined)
		return { log, promptForKey: undefined };
	const promptForKey = (question, kind) => {
		isAsking = true;
		ci.progress('', 0);
		return new Promise((resolve) => {
			prompt(question, kind)
				// Ctrl-C at a prompt raises no signal, so emit one. Canceling the run ends the wait for the answer.
				.then(resolve, () => process.emit('SIGINT', 'SIGINT'))
				.finally(() => (isAsking = false));
		});
	};
	return { log, promptForKey };
};


/***/ }),

/***/ 12001:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {


// EXPORTS
__webpack_require__.d(__webpack_exports__, {
  withTerminalHooks: function() { return /* binding */ withTerminalHooks; }
});

var external_node_path_ = __webpack_require__(76760);
var cluster_desired = __webpack_require__(90672);
var failure = __webpack_require__(1633);
var files = __webpack_require__(73649);
var key_records = __webpack_require__(37802);
var ssh_copy_id = __webpack_require__(20696);
var chosen_cluster = __webpack_require__(81476);
var table = __webpack_require__(85541);
var tilde = __webpack_require__(39039);
var plan_plan = __webpack_require__(48720);
var stage = __webpack_require__(74445);
var sessions = __webpack_require__(62853);
var known_hosts = __webpack_require__(62979);
var ssh_session = __webpack_require__(2673);
var abort = __webpack_require__(2343);
var terminal_identities = __webpack_require__(37924);
var saved_keys = __webpack_require__(37956);
;// CONCATENATED MODULE: ./src/terminal/workflow-key.ts

















const workflowKeyCheck = (invocation) => {
	const warnings = new Map();
	// Each host is tried only once, because fail2ban counts failed logins.
	const results = new Map();
	const checkNewHosts = async (run, plan, observed) => {
		const { added, present } = splitHosts(run, plan, observed, invocation.source);
		const key = added.length > 0 ? await findWorkflowKey(run) : undefined;
		if (key === undefined)
			return;
		const loginProblem = (member) => {
			if (!results.has(member.name))
				results.set(member.name, tryLogin(run, member.name, workflowLogin(member, invocation), key.keys));
			return (0,abort/* untilAborted */.Eu)(results.get(member.name), run.signal);
		};
		const problems = await Promise.all(added.map(loginProblem));
		const lockedOut = added.flatMap((member, index) => {
			const why = problems[index];
			const command = authorizeCommand(run, workflowLogin(member, invocation), key.record, invocation);
			return why === undefined ? [] : { where: member.name, why, command };
		});
		if (lockedOut.length === 0)
			return;
		if (present.length > 0 && !(await worksOnAny(present, loginProblem)))
			return;
		if (present.length > 0 && !mustGoOn(run, plan, observed))
			throw lockedOutFailure(lockedOut);
		const condition = present.length > 0 ? '' : 'if you have set them up, ';
		for (const { where, command } of lockedOut)
			warnings.set(where, 
			// eslint-disable-next-line no-restricted-syntax -- the message is about the user's workflows
			`${where}: the workflows' SSH key cannot log in there; ${condition}authorize it with ${command}`);
	};
	return { checkNewHosts, warnings };
};
const splitHosts = ({ desired }, plan, { hosts }, { cluster }) => {
	const isKnown = ({ name }) => hosts.some(({ member, hasMemberData, destroyed }) => member === name && (hasMemberData || destroyed));
	// The key is authorized after the first deploy, so only a cluster that is created again is checked.
	const startsAgain = cluster?.values.get('cluster-state')?.text === 'existing';
	const stages = (0,plan_plan/* allStages */.Dk)(plan);
	const isRebuilt = desired.operation === 'restore' || (startsAgain && (0,stage/* membersIn */.Jp)(stages, 'guard').length > 0);
	const joining = (0,stage/* membersIn */.Jp)(stages, 'join');
	const added = desired.members.filter((member) => joining.includes(member.name) || (isRebuilt && !isKnown(member)));
	const present = (0,cluster_desired/* stayingAndLeavingMembers */.KB)(desired).filter((member) => isKnown(member) && !added.includes(member));
	return { added, present };
};
const mustGoOn = ({ desired, progress }, plan, { cluster }) => desired.operation === 'restore' ||
	desired.forceNewCluster !== undefined ||
	cluster === undefined ||
	(0,plan_plan/* bringsMembersBack */.U1)(plan) ||
	progress.changed;
const worksOnAny = async (members, loginProblem) => {
	for (const member of members)
		if ((await loginProblem(member)) === undefined)
			return true;
	return false;
};
const keyPathOf = ({ folder }) => (0,external_node_path_.join)(folder, key_records/* KEY_FILE_NAMES */._Q['ssh-private-key']);
const findWorkflowKey = async ({ desired, environment, maskSecret }) => {
	const { env } = process;
	const addresses = (0,cluster_desired/* stayingAndLeavingMembers */.KB)(desired).map(({ address }) => address);
	const { records } = (0,saved_keys/* findKeyRecords */.tu)(addresses, desired.certificates.caPem, env);
	const record = records.find((one) => (0,files/* isPlainFile */.Dn)(keyPathOf(one)));
	if (record === undefined)
		return undefined;
	const { keysToOffer } = await (0,terminal_identities/* makeIdentityFinder */.dC)({ env, prompt: undefined, passphrase: '', maskSecret })({
		configuredFiles: [keyPathOf(record)],
		defaultFiles: [],
		agentSocket: environment.agentSocket,
		identitiesOnly: true,
		certificate: '',
		certificateFiles: [],
	});
	// There is no `preferredKey`, because a second connection would offer it again after it has failed.
	const { identities } = keysToOffer();
	const keys = { identities, keySummary: `the server rejected ${keyPathOf(record)}` };
	return keys.identities.length > 0 ? { record, keys } : undefined;
};
const workflowLogin = ({ ssh }, { source }) => source.cluster && source.setByInvocation.includes('ssh-user') && ssh.user === source.read('ssh-user')
	? { ...ssh, user: source.cluster.values.get('ssh-user')?.text || (0,table/* defaultOf */.HA)('ssh-user') }
	: ssh;
const tryLogin = async (run, member, target, keys) => {
	const options = (0,sessions/* sshOptions */.bN)(run);
	const keyring = (hop) => (0,known_hosts/* formatTarget */.P4)(hop) === (0,known_hosts/* formatTarget */.P4)(target) ? keys : options.auth.keyring?.(hop);
	try {
		const session = await (0,ssh_session/* openSession */.fA)({ ...options, auth: { ...options.auth, keyring }, member, target });
		await session.close();
		return undefined;
	}
	catch (error) {
		return (0,failure/* errorClause */.Y7)(error);
	}
};
const authorizeCommand = ({ desired, inputs: { commands } }, target, record, { source: { clustersFile, cluster }, flags }) => {
	const pathsIn = (text = '', directory = '.') => (0,chosen_cluster/* referencedFiles */.Rc)(text).map((path) => (0,external_node_path_.resolve)(directory, (0,tilde/* expandTilde */.X)(path.trim(), process.env)));
	const flagPaths = (name) => pathsIn(flags.get(name)?.join('\n'));
	const [knownHosts] = [
		...flagPaths('ssh-known-hosts'),
		...pathsIn(cluster?.values.get('ssh-known-hosts')?.text, (0,external_node_path_.dirname)(clustersFile?.path ?? '.')),
	].filter(files/* isPlainFile */.Dn);
	const [ownKey] = [...flagPaths('ssh-private-key'), record.files['ssh-private-key'] ?? ''].filter(files/* isPlainFile */.Dn);
	return (0,ssh_copy_id/* sshCopyId */.R)({
		target,
		publicKey: `${keyPathOf(record)}.pub`,
		knownHosts,
		identityFiles: ownKey ? [ownKey] : [],
		jumps: desired.ssh.jumps.map(known_hosts/* formatTarget */.P4),
		proxyCommand: commands.sshProxy,
	});
};
const lockedOutFailure = (hosts) => {
	const problems = hosts.map(({ where, why, command }) => {
		const next = `authorize the key with ${command}`;
		return [`${where}: ${why} (${next})`, { where, what: why, next }];
	});
	return new failure/* Failure */.HR({
		// eslint-disable-next-line no-restricted-syntax -- the message is about the user's workflows
		what: "the workflows' SSH key cannot log in to every new host, so they would fail after this deploy",
		...failure/* NOTHING_CHANGED */.Dh,
		next: failure/* FIX_LISTED_PROBLEMS */.LR,
		each: problems.map(([text]) => text),
		problems: new Map(problems),
	});
};

;// CONCATENATED MODULE: ./src/terminal/hooks.ts

const withTerminalHooks = async (job, work) => {
	const { checkNewHosts, warnings } = workflowKeyCheck(job);
	const terminal = {
		checkNewHosts,
		afterBootstrap: async ({ ci }) => {
			const { recordBootstrap } = await Promise.all(/* import() | init */[__webpack_require__.e(551), __webpack_require__.e(130), __webpack_require__.e(385)]).then(__webpack_require__.bind(__webpack_require__, 1620));
			await recordBootstrap(job.source, ci);
		},
	};
	try {
		await work((inputs, ci) => ({ ...job.start(inputs, ci), terminal }));
	}
	finally {
		// These come last, so that a long recovery does not scroll them out of sight.
		for (const warning of warnings.values())
			job.ci.warning(warning);
	}
};


/***/ }),

/***/ 37924:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {

__webpack_require__.d(__webpack_exports__, {
QD: function() { return /* binding */ readFileIfExists; },
dC: function() { return /* binding */ makeIdentityFinder; },
xX: function() { return /* binding */ askPassphraseOf; }
});
var _advised_command_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(81367);
var _cluster_memoize_js__WEBPACK_IMPORTED_MODULE_8__ = __webpack_require__(89710);
var _failure_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(1633);
var _inputs_source_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(74540);
var _ssh_agent_js__WEBPACK_IMPORTED_MODULE_3__ = __webpack_require__(63263);
var _ssh_keyring_js__WEBPACK_IMPORTED_MODULE_4__ = __webpack_require__(23103);
var _ssh_private_key_js__WEBPACK_IMPORTED_MODULE_5__ = __webpack_require__(63907);
var _ssh_wire_js__WEBPACK_IMPORTED_MODULE_6__ = __webpack_require__(63529);
var _ssh_config_js__WEBPACK_IMPORTED_MODULE_7__ = __webpack_require__(14345);









const readFileIfExists = (path) => {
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
const readPublicFile = (path, env) => {
	try {
		return { text: readFileIfExists(path) ?? '' };
	}
	catch (error) {
		return { text: '', problem: `${(0,_ssh_config_js__WEBPACK_IMPORTED_MODULE_7__/* .withTilde */ .tQ)(path, env)} ${cannotBeRead(error)}` };
	}
};
const cannotBeRead = (error) => `cannot be read (${error.facts.why})`;
const PASSPHRASE_TRIES = 3;
const askPassphraseOf = async (prompt, name, text) => {
	for (let tries = 0; tries < PASSPHRASE_TRIES; tries++) {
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
const parsePublicKey = (text = '') => {
	const [type, encoded = ''] = text.trim().split(' ');
	const blob = Buffer.from(encoded, 'base64');
	if (type !== '' && (0,_ssh_wire_js__WEBPACK_IMPORTED_MODULE_6__/* .keyTypeOf */ .zj)(blob) === type)
		return blob;
	const bytes = Buffer.from(text.split('-----')[2] ?? '', 'base64');
	if (bytes.toString('latin1', 0, OPENSSH_MAGIC.length) !== OPENSSH_MAGIC)
		return undefined;
	try {
		const fields = (0,_ssh_wire_js__WEBPACK_IMPORTED_MODULE_6__/* .fieldReader */ .AL)(bytes.subarray(OPENSSH_MAGIC.length));
		// Skip the cipher name, the KDF name, the KDF options and the number of keys.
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
const makeIdentityFinder = (options) => {
	let lastQuestion = Promise.resolve();
	const queuePrompt = (ask) => (lastQuestion = lastQuestion.then(ask));
	const fileAt = (0,_cluster_memoize_js__WEBPACK_IMPORTED_MODULE_8__/* .memoize */ .B)((path) => readKeyFile(path, options, queuePrompt));
	const agentAt = (0,_cluster_memoize_js__WEBPACK_IMPORTED_MODULE_8__/* .memoize */ .B)(readAgent);
	return async (locations) => {
		const agent = await agentAt(locations.agentSocket);
		const [configuredFiles, defaultFiles] = [
			locations.configuredFiles.map(fileAt),
			locations.defaultFiles.map(fileAt),
		];
		// An encrypted PEM file also hides its public key, so it must be unlocked before it can be offered.
		const hasPublicKey = agent.identities.length > 0 || [...configuredFiles, ...defaultFiles].some(({ publicKey }) => publicKey);
		for (const file of hasPublicKey ? configuredFiles : [...configuredFiles, ...defaultFiles])
			if (!file.publicKey)
				await file.unlock?.();
		const besideKeys = [...configuredFiles, ...defaultFiles].map(({ path }) => `${path}-cert.pub`);
		const certificateFiles = [...new Set([...locations.certificateFiles, ...besideKeys])].map((path) => readPublicFile(path, options.env));
		const certificates = [locations.certificate, ...certificateFiles.map(({ text }) => text)].flatMap((text) => (0,_ssh_wire_js__WEBPACK_IMPORTED_MODULE_6__/* .readSshCertificate */ .e)(text) ?? []);
		const arrange = () => arrangeKeys({
			configuredFiles,
			defaultFiles,
			agent,
			certificates,
			certificateProblems: certificateFiles.flatMap(({ problem }) => problem ?? []),
			identitiesOnly: locations.identitiesOnly,
		});
		return { ...arrange(), keysToOffer: () => arrange().forHost };
	};
};
const readKeyFile = (path, { env, prompt, passphrase, maskSecret }, queuePrompt) => {
	const file = { path, name: (0,_ssh_config_js__WEBPACK_IMPORTED_MODULE_7__/* .withTilde */ .tQ)(path, env) };
	let text;
	try {
		text = readFileIfExists(path);
	}
	catch (error) {
		return { ...file, problem: cannotBeRead(error) };
	}
	file.publicKey = parsePublicKey(text) ?? parsePublicKey(readPublicFile(`${path}.pub`, env).text);
	if (text === undefined)
		return file;
	const firstCheck = (0,_ssh_private_key_js__WEBPACK_IMPORTED_MODULE_5__/* .checkPrivateKey */ .f)(text);
	const isEncrypted = !firstCheck.ok && firstCheck.kind === 'needs-passphrase';
	const check = isEncrypted && passphrase !== '' ? (0,_ssh_private_key_js__WEBPACK_IMPORTED_MODULE_5__/* .checkPrivateKey */ .f)(text, passphrase) : firstCheck;
	if (check.ok)
		return { ...file, key: check.key, publicKey: check.key.key.getPublicSSH() };
	if (!isEncrypted)
		return { ...file, problem: `cannot be used (${check.problem})` };
	file.problem = `is encrypted, and needs its passphrase or "${(0,_advised_command_js__WEBPACK_IMPORTED_MODULE_0__/* .shell */ .vf) `ssh-add ${path}`}"`;
	if (prompt === undefined)
		return file;
	const encrypted = text;
	let unlocking;
	file.unlock = () => (unlocking ??= queuePrompt(async () => {
		const unlocked = await askPassphraseOf(prompt, file.name, encrypted);
		file.unlock = undefined;
		if (unlocked === undefined)
			return;
		maskSecret(unlocked.passphrase);
		file.key = unlocked.key;
		file.publicKey = unlocked.key.key.getPublicSSH();
	}));
	return file;
};
const arrangeKeys = ({ configuredFiles, defaultFiles, agent, certificates, certificateProblems, identitiesOnly, }) => {
	const agentKeysFor = ({ publicKey }) => agent.identities.filter((inAgent) => publicKey?.equals(inAgent.publicKey));
	const identitiesOf = (file) => {
		const { publicKey, key, unlock } = file;
		const inAgent = agentKeysFor(file);
		if (publicKey && key)
			return [
				...inAgent.filter(({ certificate }) => certificate),
				{ publicKey, sign: (data) => (0,_ssh_agent_js__WEBPACK_IMPORTED_MODULE_3__/* .signWithKey */ .Ft)(key.key, data) },
			];
		if (inAgent.length > 0 || !publicKey || !unlock || !USABLE_TYPE.test((0,_ssh_wire_js__WEBPACK_IMPORTED_MODULE_6__/* .keyTypeOf */ .zj)(publicKey)))
			return inAgent;
		return [{ publicKey, sign: () => Promise.reject(new _ssh_keyring_js__WEBPACK_IMPORTED_MODULE_4__/* .KeyLocked */ .S(unlock)) }];
	};
	const promptRank = (file) => Number(!file.key && agentKeysFor(file).length === 0);
	const offersOf = (files) => files
		.toSorted((a, b) => promptRank(a) - promptRank(b))
		.flatMap((file) => identitiesOf(file).map((identity) => ({ identity, location: file.name })));
	const offers = [
		...offersOf(configuredFiles),
		...(identitiesOnly ? [] : agent.identities.map((identity) => ({ identity, location: 'the agent' }))),
		...offersOf(defaultFiles),
	];
	const blobOf = ({ publicKey, certificate }) => certificate?.blob ?? publicKey;
	const distinct = offers
		.flatMap(({ identity, location }) => [
		...certificates
			.filter((certificate) => certificate.key.equals(identity.publicKey) && isValid(certificate))
			.map((certificate) => ({ identity: { ...identity, certificate }, location })),
		{ identity, location },
	])
		.filter(({ identity }, at, all) => all.findIndex((one) => blobOf(one.identity).equals(blobOf(identity))) === at);
	const identities = distinct.map(({ identity }) => identity);
	const locations = [...new Set(distinct.map(({ location }) => location))];
	const keylessFiles = [...configuredFiles, ...defaultFiles].filter((file) => identitiesOf(file).length === 0);
	const missingFiles = keylessFiles.filter(({ problem }) => problem === undefined).map(({ name }) => name);
	const problems = [
		...keylessFiles.flatMap(({ name, problem }) => (problem === undefined ? [] : `${name} ${problem}`)),
		...certificateProblems,
		...certificates.flatMap((certificate) => isValid(certificate) ? [] : `a certificate ${(0,_ssh_wire_js__WEBPACK_IMPORTED_MODULE_6__/* .whySshCertificateUnusable */ .dt)(certificate, new Date())}`),
		...(agent.problem === undefined ? [] : [agent.problem]),
	];
	const missingReasons = [
		...problems,
		...(missingFiles.length > 0 ? [`there is no ${missingFiles.join(', ')}`] : []),
	];
	const outcome = locations.length > 0 ? `the server rejected the keys from ${locations.join(', ')}` : 'no key is left';
	const likelyKey = identities[0]?.certificate ? undefined : configuredFiles.find(({ key }) => key)?.key;
	const forHost = {
		identities,
		preferredKey: likelyKey,
		keySummary: [outcome, ...missingReasons].join('; '),
	};
	const unusable = keylessFiles.flatMap((file) => configuredFiles.includes(file) && file.problem ? `${file.name} ${file.problem}` : []);
	return { forHost, locations, missingReasons, unusable };
};


/***/ }),

/***/ 79662:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {


// EXPORTS
__webpack_require__.d(__webpack_exports__, {
  logsCommand: function() { return /* binding */ logsCommand; }
});

var external_node_events_ = __webpack_require__(78474);
var format = __webpack_require__(56622);
var parse = __webpack_require__(13718);
var restore_from = __webpack_require__(34676);
var table = __webpack_require__(85541);
;// CONCATENATED MODULE: ./src/inputs/log-options.ts




const DEFAULT_LINES = 100;
const SINCE_EXAMPLE = '30m, or 2026-12-24T03:00Z';
const parseSince = (text, now) => {
	const ago = (0,format/* parseDuration */.E9)(text.replace(/^-/, ''));
	if (ago !== undefined)
		return (0,table/* good */.uw)(Math.max(0, Math.round(now.getTime() - ago)) * 1000);
	const parsed = (0,restore_from/* parseRestoreTime */.r)(text);
	if (!parsed?.ok)
		return (0,table/* bad */.MB)(text, parsed?.errors[0].rule ?? 'is not a duration or a time', SINCE_EXAMPLE);
	const ms = Date.parse(parsed.value.time);
	return ms > now.getTime() ? (0,table/* bad */.MB)(text, 'is in the future', SINCE_EXAMPLE) : (0,table/* good */.uw)(Math.max(0, ms) * 1000);
};
const readLogOptions = (flags, now) => {
	const errors = [];
	const read = (name, parse) => {
		const text = flags.get(name)?.at(-1);
		const parsed = text === undefined ? undefined : parse(text.trim());
		if (parsed?.ok !== false)
			return parsed?.value;
		const { rule, example } = parsed.errors[0];
		return void errors.push({ argument: `--${name}`, rule: `${rule} (example: ${example})` });
	};
	const since = read('since', (text) => parseSince(text, now));
	const lines = read('lines', (0,parse/* integerParser */.o4)(0, 1_000_000, '500'));
	const members = (flags.get('member') ?? []).flatMap((list) => list.split(',').map((name) => name.trim()));
	// An unset variable must not select every member.
	if (members.includes(''))
		errors.push({ argument: '--member', rule: 'has an empty name' });
	const follow = read('follow', (text) => (0,parse/* parseBoolean */.yG)(text || 'true')) ?? false;
	return {
		options: { since, lines: lines ?? (since === undefined ? DEFAULT_LINES : undefined), follow, members },
		errors,
	};
};

var advised_command = __webpack_require__(81367);
var found_start = __webpack_require__(59164);
var log_files = __webpack_require__(20189);
var src_failure = __webpack_require__(1633);
var external_node_stream_ = __webpack_require__(57075);
var run_script = __webpack_require__(15687);
var scripts = __webpack_require__(57568);
;// CONCATENATED MODULE: ./src/host/journal.ts



const MAX_LINE_LENGTH = 64 * 1024;
const BUFFER_BYTES = 256 * 1024;
const parseJournalLine = (line, previousTime) => {
	const [prefix = '', seconds, micros] = /^(\d{1,10})\.(\d{6}) /.exec(line) ?? [];
	const end = line.length > MAX_LINE_LENGTH ? '...' : '';
	const text = line.slice(prefix.length, MAX_LINE_LENGTH) + end;
	return { time: prefix === '' ? previousTime : Number(`${seconds}${micros}`), text };
};
const streamJournal = async function* (session, serviceName, { since = 0, lines, follow = false }) {
	const stdout = new external_node_stream_.PassThrough({ highWaterMark: BUFFER_BYTES, encoding: 'utf8' });
	let errors = '';
	const stderr = new external_node_stream_.Writable({
		write: (chunk, _, done) => {
			errors = (errors + chunk.toString()).slice(-2000);
			done();
		},
	});
	// Given both options, some versions of journalctl print the first lines since that time, not the last.
	const range = lines === undefined ? ['--no-tail', `--since=@${Math.floor(since / 1e6)}`] : [`--lines=${lines}`];
	const args = [serviceName, ...range, ...(follow ? ['--follow'] : [])];
	const script = scripts.sh['stream-journal'];
	const ended = session.run({ label: 'read the journal', script, args, stdout, stderr, timeoutMs: 30_000 });
	void ended.catch(() => { }).then(() => stdout.end());
	let [unfinished, time] = ['', 0];
	for await (const chunk of stdout) {
		const texts = (unfinished + chunk).split('\n');
		unfinished = texts.pop().slice(0, MAX_LINE_LENGTH + 1);
		const parsed = texts.map((text) => {
			const line = parseJournalLine(text, time);
			time = line.time;
			return line;
		});
		yield parsed.filter((line) => line.time >= since);
	}
	const result = await ended;
	if (result.code !== 0)
		throw (0,run_script/* commandFailure */._I)(session, 'cannot read the journal', { ...result, stderr: errors });
};

var choose_cluster = __webpack_require__(51394);
var abort = __webpack_require__(2343);
var first_connection = __webpack_require__(96192);
var search = __webpack_require__(47434);
var run_sessions = __webpack_require__(62853);
;// CONCATENATED MODULE: ./src/run/logs/merge.ts

const mergeByTime = async function* (streams, maxWaitMs) {
	const sources = streams.map((batches) => ({
		batches,
		queue: [],
		arrivedAt: 0,
		isReading: false,
	}));
	// Racing the pending reads instead would add a listener to an idle stream's promise for every batch.
	let wake = () => { };
	const read = async (source) => {
		source.isReading = true;
		const next = await source.batches.next();
		if (!next.done && next.value.length === 0)
			return void read(source);
		const queue = next.done ? [] : next.value.toReversed();
		Object.assign(source, { queue, arrivedAt: performance.now(), isReading: false });
		wake();
	};
	const earliest = () => sources
		.filter(({ queue }) => queue.length > 0)
		.sort((a, b) => a.queue.at(-1).time - b.queue.at(-1).time)[0];
	const waitLeftMs = (source) => source && maxWaitMs !== undefined ? source.arrivedAt + maxWaitMs - performance.now() : Infinity;
	const isAnyReading = () => sources.some(({ isReading }) => isReading);
	for (const source of sources)
		void read(source);
	while (isAnyReading() || earliest()) {
		if (isAnyReading()) {
			const arrival = new Promise((resolve) => (wake = () => resolve(true)));
			const ms = waitLeftMs(earliest());
			if (await (ms === Infinity ? arrival : (0,abort/* waitAtMost */._R)(arrival, Math.max(ms, 1))))
				continue;
		}
		const lines = [];
		for (let source = earliest(); source && !(isAnyReading() && waitLeftMs(source) > 0); source = earliest()) {
			lines.push(source.queue.pop());
			if (source.queue.length > 0)
				continue;
			// The stream's next batch may have the earliest line.
			void read(source);
			break;
		}
		if (lines.length > 0)
			yield lines;
	}
};

;// CONCATENATED MODULE: ./src/run/logs/logs.ts











const FOLLOW_WAIT_MS = 250;
const printLogs = async (run, options, print) => {
	const all = run.desired.members;
	if (all.length === 0)
		throw new src_failure/* Failure */.HR({ what: 'logs reads the journals over SSH', next: 'set hosts instead of endpoints' });
	// A name that only an adopted member's host knows needs a search of all hosts.
	const members = unmatched(options.members, all).length > 0 ? all : all.filter(isAmong(options.members));
	const { sessions, failures } = await (0,first_connection/* untilAnyHostAnswers */.Ex)(run, (0,first_connection/* retryingOpener */.Uh)(run, members, (0,run_sessions/* sshOptions */.bN)(run), 'any'));
	try {
		for (const failure of failures)
			run.ci.warning((0,src_failure/* errorSentence */.O8)(failure));
		const journals = await (0,abort/* untilAborted */.Eu)(findJournals(run, members, sessions, options.members), run.signal);
		await (0,abort/* untilAborted */.Eu)(printJournals(run, journals, options, print), run.signal);
	}
	finally {
		await (0,first_connection/* closeSessions */.MK)(sessions);
	}
};
const isAmong = (names) => ({ name, address, ssh }) => names.length === 0 || [name, address, ssh.host].some((one) => names.includes(one));
const unmatched = (names, members) => names.filter((name) => !members.some(isAmong([name])));
const findJournals = async ({ ci, inputs }, members, sessions, wanted) => {
	const searches = sessions.map((session) => (0,search/* searchHost */.r0)(session, members.find(({ name }) => name === session.member)).catch((error) => {
		ci.warning((0,src_failure/* errorSentence */.O8)(error));
		return [];
	}));
	const hosts = (await Promise.all(searches)).flat();
	if (hosts.length === 0)
		throw incompleteLogFailure(members);
	const choice = (0,choose_cluster/* chooseCluster */.mV)(hosts, inputs.explicitLayout, 'running or stopped');
	if (choice.kind !== 'found')
		throw new src_failure/* Failure */.HR(choice.facts);
	const rows = hosts.map(({ member }, index) => {
		const etcd = choice.etcds[index];
		const name = (etcd && (0,found_start/* startSettings */.Y_)(etcd)?.value('name')) ?? '';
		return { id: '', name, peerUrls: [member.peerUrl], clientUrls: [], isLearner: false };
	});
	const named = (0,choose_cluster/* withListedNames */.aU)(members, rows);
	const unknown = unmatched(wanted, [...members, ...named]);
	if (unknown.length > 0) {
		const next = `set --member to an address in hosts, or to one of ${named.map(({ name }) => name).join(', ')}`;
		throw new src_failure/* Failure */.HR({ what: `no member is named ${unknown.join(', ')}`, next });
	}
	return members.flatMap((given, index) => {
		const [member, at] = [named[index], hosts.findIndex((host) => host.member === given)];
		if (![given, member].some(isAmong(wanted)))
			return [];
		if (at < 0)
			return { member };
		const etcd = choice.etcds[at];
		const file = etcd && (0,log_files/* onlyLogFile */.Dn)((0,found_start/* startSettings */.Y_)(etcd)?.value('log-outputs'));
		if (file)
			ci.warning(`${member.name} logs to ${file} instead of the journal; read that file on its host`);
		// A host keeps the journal of a service that has been removed.
		const { serviceName, owner } = etcd ?? choice.sampleEtcd;
		if (serviceName !== undefined)
			return { member, source: { session: hosts[at].session, serviceName } };
		ci.warning(`${member.name} runs in ${owner} instead of a systemd service, so it has no journal; use ${(0,advised_command/* shell */.vf) `crictl logs`} or ${(0,advised_command/* shell */.vf) `docker logs`} there`);
		return { member };
	});
};
const printJournals = async ({ ci, signal }, journals, { since, lines, follow }, print) => {
	const width = Math.max(...journals.map(({ member }) => member.name.length));
	const incomplete = new Set(journals.filter(({ source }) => source === undefined));
	const lastTimes = new Map();
	async function* read(journal, range) {
		if (incomplete.has(journal))
			return;
		const { session, serviceName } = journal.source;
		const name = journal.member.name.padEnd(width);
		try {
			for await (const batch of streamJournal(session, serviceName, range)) {
				if (batch.length > 0)
					lastTimes.set(journal, batch.at(-1).time);
				yield batch.map(({ time, text }) => ({ time, text: `${name} ${text}` }));
			}
		}
		catch (error) {
			incomplete.add(journal);
			if (!signal.aborted)
				ci.warning(`the lines of ${journal.member.name} end here: ${(0,src_failure/* errorClause */.Y7)(error)}`);
		}
	}
	const printMerged = async (rangeOf, maxWaitMs) => {
		const streams = journals.map((journal) => read(journal, rangeOf(journal)));
		for await (const batch of mergeByTime(streams, maxWaitMs))
			await print(batch.map(({ time, text }) => `${new Date(time / 1000).toISOString()} ${text}`));
	};
	// The existing lines are merged on their own, because only then can a line wait for a slow host.
	await printMerged(() => ({ since, lines }));
	if (follow) {
		const continued = (last) => last === undefined ? { since, lines } : { since: last + 1 };
		await printMerged((journal) => ({ ...continued(lastTimes.get(journal)), follow }), FOLLOW_WAIT_MS);
	}
	if (incomplete.size > 0)
		throw incompleteLogFailure([...incomplete].map(({ member }) => member));
	if (lastTimes.size === 0)
		ci.notice('the journals have no such lines');
};
const incompleteLogFailure = (members) => new src_failure/* Failure */.HR({
	what: `the log lacks lines of ${members.map(({ name }) => name).join(', ')}`,
	next: 'see the warnings above for the cause, or select the other members with --member',
});

var src_text = __webpack_require__(48992);
var subcommand = __webpack_require__(10065);
;// CONCATENATED MODULE: ./src/terminal/logs.ts





const logsCommand = (commandLine) => {
	const { stdout } = process;
	const { options, errors } = readLogOptions(commandLine.logFlags ?? new Map(), new Date());
	const checked = { ...commandLine, errors: [...commandLine.errors, ...errors] };
	return (0,subcommand/* runSubcommand */.v)(checked, { invalidInput: 2, failure: 1 }, async (open, redact) => {
		await printLogs(await open(), options, async (lines) => {
			if (!stdout.write(`${(0,src_text/* escapeForLog */.zB)(redact(lines.join('\n')))}\n`))
				await (0,external_node_events_.once)(stdout, 'drain');
		});
		return 0;
	});
};


/***/ }),

/***/ 37956:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {

__webpack_require__.d(__webpack_exports__, {
Sy: function() { return /* binding */ readSaved; },
Vo: function() { return /* binding */ savedPathsOf; },
bX: function() { return /* binding */ isKeyOf; },
tu: function() { return /* binding */ findKeyRecords; }
});
var node_fs__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(73024);
var node_fs__WEBPACK_IMPORTED_MODULE_0___default = /*#__PURE__*/__webpack_require__.n(node_fs__WEBPACK_IMPORTED_MODULE_0__);
var node_path__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(76760);
var node_path__WEBPACK_IMPORTED_MODULE_1___default = /*#__PURE__*/__webpack_require__.n(node_path__WEBPACK_IMPORTED_MODULE_1__);
var _init_files_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(73649);
var _init_key_records_js__WEBPACK_IMPORTED_MODULE_3__ = __webpack_require__(37802);
var _inputs_secret_text_js__WEBPACK_IMPORTED_MODULE_4__ = __webpack_require__(94165);
var _inputs_tilde_js__WEBPACK_IMPORTED_MODULE_5__ = __webpack_require__(39039);
var _pki_ca_bundle_js__WEBPACK_IMPORTED_MODULE_6__ = __webpack_require__(3455);
var _pki_certificate_js__WEBPACK_IMPORTED_MODULE_7__ = __webpack_require__(14839);
var _text_js__WEBPACK_IMPORTED_MODULE_9__ = __webpack_require__(48992);
var _identities_js__WEBPACK_IMPORTED_MODULE_8__ = __webpack_require__(37924);










const savedPathsOf = (records, input) => [
	...new Set(records
		.flatMap(({ folder, files }) => [
		files[input] ?? [],
		(0,node_path__WEBPACK_IMPORTED_MODULE_1__.join)(folder, _init_key_records_js__WEBPACK_IMPORTED_MODULE_3__/* .KEY_FILE_NAMES */ ._Q[input]),
	])
		.flat()),
];
const readSaved = (records, input) => savedPathsOf(records, input).flatMap((path) => {
	// A record may have the path of a pipe from `@<(command)`.
	const text = (0,_init_files_js__WEBPACK_IMPORTED_MODULE_2__/* .isPlainFile */ .Dn)(path) ? (0,_identities_js__WEBPACK_IMPORTED_MODULE_8__/* .readFileIfExists */ .QD)(path) : undefined;
	return text === undefined ? [] : { path, text };
});
const parseKeyRecord = (text, env) => {
	const { hosts, folder, files, user, identityFiles } = (0,_text_js__WEBPACK_IMPORTED_MODULE_9__/* .jsonFields */ .yX)(text.trim());
	if (!Array.isArray(hosts) || typeof folder !== 'string')
		return undefined;
	const absolute = (path) => (0,node_path__WEBPACK_IMPORTED_MODULE_1__.resolve)((0,_init_key_records_js__WEBPACK_IMPORTED_MODULE_3__/* .keyRecordsDirectory */ .N0)(env), (0,_inputs_tilde_js__WEBPACK_IMPORTED_MODULE_5__/* .expandTilde */ .X)(path, env));
	const paths = _init_key_records_js__WEBPACK_IMPORTED_MODULE_3__/* .RECORDED_INPUTS */ .hh.flatMap((name) => {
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
const readKeyRecords = (env) => {
	const root = (0,_init_key_records_js__WEBPACK_IMPORTED_MODULE_3__/* .keyRecordsDirectory */ .N0)(env);
	const names = (0,node_fs__WEBPACK_IMPORTED_MODULE_0__.statSync)(root, { throwIfNoEntry: false })?.isDirectory() ? (0,node_fs__WEBPACK_IMPORTED_MODULE_0__.readdirSync)(root) : [];
	const recordFiles = names
		.map((name) => (0,node_path__WEBPACK_IMPORTED_MODULE_1__.join)(root, name))
		.filter((path) => path.endsWith('.json') && (0,_init_files_js__WEBPACK_IMPORTED_MODULE_2__/* .isPlainFile */ .Dn)(path))
		.toSorted((a, b) => (0,node_fs__WEBPACK_IMPORTED_MODULE_0__.statSync)(b).mtimeMs - (0,node_fs__WEBPACK_IMPORTED_MODULE_0__.statSync)(a).mtimeMs)
		.map((path) => ({ path, record: parseKeyRecord((0,_identities_js__WEBPACK_IMPORTED_MODULE_8__/* .readFileIfExists */ .QD)(path) ?? '', env) }));
	const records = recordFiles.flatMap(({ record }) => record ?? []);
	const implicit = names
		.filter((name) => !name.endsWith('.json') && !records.some(({ folder }) => folder === (0,node_path__WEBPACK_IMPORTED_MODULE_1__.join)(root, name)))
		.map((name) => {
		const record = { hosts: [name], folder: (0,node_path__WEBPACK_IMPORTED_MODULE_1__.join)(root, name), files: {} };
		const lines = readSaved([record], 'ssh-known-hosts').flatMap(({ text }) => text.split('\n'));
		const knownNames = lines.map((line) => line.split(' ')[0].replace('[', '').split(']')[0]);
		return { ...record, hosts: [name, ...knownNames] };
	});
	return {
		records: [...records, ...implicit],
		damaged: recordFiles.flatMap(({ path, record }) => (record ? [] : path)),
	};
};
const findKeyRecords = (addresses, caCert, env) => {
	const { records, damaged } = readKeyRecords(env);
	const trusted = (0,_pki_certificate_js__WEBPACK_IMPORTED_MODULE_7__/* .certificatesIn */ .Yc)((0,_inputs_secret_text_js__WEBPACK_IMPORTED_MODULE_4__/* .cleanPem */ .mE)(caCert)).map(({ pem }) => pem);
	const hasOurCa = (record) => trusted.length > 0 &&
		readSaved([record], 'ca-cert').some(({ text }) => (0,_pki_certificate_js__WEBPACK_IMPORTED_MODULE_7__/* .certificatesIn */ .Yc)(text).some(({ pem }) => trusted.includes(pem)));
	const byAddress = records.filter(({ hosts }) => hosts.some((host) => addresses.includes(host)));
	const byBoth = byAddress.filter(hasOurCa);
	return { records: byBoth.length > 0 ? byBoth : [...records.filter(hasOurCa), ...byAddress], damaged };
};
const isKeyOf = (certificates, text) => {
	const { key } = (0,_pki_ca_bundle_js__WEBPACK_IMPORTED_MODULE_6__/* .readCaKey */ .uQ)((0,_inputs_secret_text_js__WEBPACK_IMPORTED_MODULE_4__/* .cleanPem */ .mE)(text));
	return (key !== undefined && (0,_pki_certificate_js__WEBPACK_IMPORTED_MODULE_7__/* .certificatesIn */ .Yc)((0,_inputs_secret_text_js__WEBPACK_IMPORTED_MODULE_4__/* .cleanPem */ .mE)(certificates)).some(({ x509 }) => x509.checkPrivateKey(key)));
};


/***/ }),

/***/ 14345:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {

__webpack_require__.d(__webpack_exports__, {
JH: function() { return /* binding */ sshSettingsFor; },
QR: function() { return /* binding */ SSH_CONFIG; },
tQ: function() { return /* binding */ withTilde; }
});
var node_child_process__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(31421);
var node_child_process__WEBPACK_IMPORTED_MODULE_0___default = /*#__PURE__*/__webpack_require__.n(node_child_process__WEBPACK_IMPORTED_MODULE_0__);
var node_crypto__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(77598);
var node_crypto__WEBPACK_IMPORTED_MODULE_1___default = /*#__PURE__*/__webpack_require__.n(node_crypto__WEBPACK_IMPORTED_MODULE_1__);
var node_fs__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(73024);
var node_fs__WEBPACK_IMPORTED_MODULE_2___default = /*#__PURE__*/__webpack_require__.n(node_fs__WEBPACK_IMPORTED_MODULE_2__);
var node_os__WEBPACK_IMPORTED_MODULE_3__ = __webpack_require__(48161);
var node_os__WEBPACK_IMPORTED_MODULE_3___default = /*#__PURE__*/__webpack_require__.n(node_os__WEBPACK_IMPORTED_MODULE_3__);
var _advised_command_js__WEBPACK_IMPORTED_MODULE_4__ = __webpack_require__(81367);
var _failure_js__WEBPACK_IMPORTED_MODULE_5__ = __webpack_require__(1633);
var _init_key_records_js__WEBPACK_IMPORTED_MODULE_6__ = __webpack_require__(37802);
var _inputs_tilde_js__WEBPACK_IMPORTED_MODULE_7__ = __webpack_require__(39039);
var _text_js__WEBPACK_IMPORTED_MODULE_8__ = __webpack_require__(48992);









const SSH_CONFIG = '~/.ssh/config';
const UNSUPPORTED_OPTIONS = {
	BindAddress: [],
	BindInterface: [],
	KnownHostsCommand: ['none'],
	PKCS11Provider: ['none'],
	ProxyUseFdpass: ['no'],
	RevokedHostKeys: ['none'],
	StrictHostKeyChecking: ['ask', 'true'],
};
const TIMEOUT_MS = 10_000;
const queryOpenSsh = ([program, ...queryArgs], env) => new Promise((resolve, reject) => {
	(0,node_child_process__WEBPACK_IMPORTED_MODULE_0__.execFile)(program, queryArgs, { env, timeout: TIMEOUT_MS }, (error, stdout, stderr) => {
		if (error?.code === 'ENOENT')
			return resolve(undefined);
		if (error) {
			const why = error.killed ? `ssh -G took more than ${TIMEOUT_MS / 1000} s` : (0,_text_js__WEBPACK_IMPORTED_MODULE_8__/* .visibleLine */ .P8)(stderr);
			const next = `correct it, until "${(0,_advised_command_js__WEBPACK_IMPORTED_MODULE_4__/* .shell */ .vf) `ssh -G ${queryArgs.slice(-1)}`}" works`;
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
		// A container may run with a UID that has no account. ssh then refuses to start.
		return undefined;
	}
};
const NO_USER = 'etcd-deploy-no-user';
const setsUser = async (config, queryArgs, env) => {
	const script = `config=$1; shift; printf 'Include "%s"\\nUser ${NO_USER}\\n' "$config" | ssh -F /dev/stdin "$@"`;
	const options = await queryOpenSsh(['sh', '-c', script, 'sh', config, ...queryArgs], env);
	return options?.get('user')?.[0] !== NO_USER;
};
const sshSettingsFor = async ({ user, host, port, isBehindJump }, env, defaultUser) => {
	const account = localAccount();
	const [home, config] = [(0,_inputs_tilde_js__WEBPACK_IMPORTED_MODULE_7__/* .expandTilde */ .X)('~', env), (0,_inputs_tilde_js__WEBPACK_IMPORTED_MODULE_7__/* .expandTilde */ .X)(SSH_CONFIG, env)];
	const hasConfig = (0,node_fs__WEBPACK_IMPORTED_MODULE_2__.existsSync)(config);
	const queryArgs = [
		'-G',
		'-T',
		...(isBehindJump ? ['-o', 'ProxyJump=none'] : []),
		...(user ? ['-l', user] : []),
		...(port ? ['-p', String(port)] : []),
		'--',
		host,
	];
	const configArgs = home === account?.homedir ? [] : ['-F', hasConfig ? config : '/dev/null'];
	const options = account && (await queryOpenSsh(['ssh', ...configArgs, ...queryArgs], env));
	const allValues = (name) => options?.get(name.toLowerCase()) ?? [];
	const firstValue = (name) => allValues(name).find((value) => value !== 'none');
	const isUserUnset = user === undefined &&
		defaultUser !== undefined &&
		(!options ||
			(firstValue('User') === account.username && !(hasConfig && (await setsUser(config, queryArgs, env)))));
	const target = {
		user: isUserUnset ? defaultUser : (user ?? firstValue('User') ?? ''),
		host: firstValue('HostName') ?? host,
		port: port ?? Number(firstValue('Port') ?? 22),
	};
	const hostKeyAlias = firstValue('HostKeyAlias');
	const usesHash = [...allValues('IdentityFile'), ...allValues('CertificateFile')].some((path) => path.includes('%C'));
	const hash = usesHash && (await connectionHash([...configArgs, '-l', target.user, ...queryArgs], env));
	const tokens = {
		...pathTokens(target),
		...(hash && { C: hash }),
		d: home,
		k: hostKeyAlias ?? host,
		n: host,
	};
	const expandPath = (written) => (0,_inputs_tilde_js__WEBPACK_IMPORTED_MODULE_7__/* .expandTilde */ .X)(written, env).replace(/%(.)|\$\{(\w{1,99})\}/g, (whole, token, variable) => (token === undefined ? env[variable] : tokens[token]) ?? whole);
	// ssh prints these paths on one line, with `~` expanded to the account's home. A path may contain spaces.
	const knownHostsFiles = (options ? ['UserKnownHostsFile', 'GlobalKnownHostsFile'] : [])
		.flatMap((name) => firstValue(name)?.split(/ (?=[/~])/) ?? [])
		.map((path) => expandPath(path.replace(`${account?.homedir}/.ssh/`, '~/.ssh/')));
	const identityFiles = allValues('IdentityFile').filter((path) => path !== 'none');
	const areDefaults = [..._init_key_records_js__WEBPACK_IMPORTED_MODULE_6__/* .DEFAULT_KEY_FILES */ .QS, '~/.ssh/id_ed25519_sk'].every((path) => identityFiles.includes(path));
	return {
		alias: host,
		target,
		identityFiles: areDefaults ? [] : identityFiles.map(expandPath),
		identitiesOnly: firstValue('IdentitiesOnly') === 'yes',
		certificateFiles: allValues('CertificateFile').map(expandPath),
		agentSocket: agentSocketOf(allValues('IdentityAgent')[0], env),
		knownHostsFiles: options ? knownHostsFiles : [expandPath('~/.ssh/known_hosts')],
		hostKeyAlias,
		// ssh prints an IPv4 address in brackets too.
		proxyJump: firstValue('ProxyJump')
			?.replace(/\[([\d.]{7,15})\]/g, '$1')
			.split(',') ?? [],
		proxyCommand: firstValue('ProxyCommand') ?? '',
		ignored: hasConfig && !options
			? ['all of it, because ssh cannot be started']
			: Object.keys(UNSUPPORTED_OPTIONS).filter((name) => allValues(name).some((value) => !UNSUPPORTED_OPTIONS[name].includes(value))),
	};
};
const connectionHash = async (args, env) => {
	const options = await queryOpenSsh(['ssh', '-o', 'ControlPath=%C', ...args], env);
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
	return variable === undefined ? (0,_inputs_tilde_js__WEBPACK_IMPORTED_MODULE_7__/* .expandTilde */ .X)(option, env) : env[variable] || undefined;
};
const withTilde = (path, env) => {
	const home = (0,_inputs_tilde_js__WEBPACK_IMPORTED_MODULE_7__/* .expandTilde */ .X)('~', env);
	return path.startsWith(`${home}/`) ? `~${path.slice(home.length)}` : path;
};


/***/ }),

/***/ 61118:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {

__webpack_require__.d(__webpack_exports__, {
findRoute: function() { return /* binding */ findRoute; },
t: function() { return /* binding */ hostKeyLines; }
});
var _failure_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(1633);
var _init_log_in_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(17538);
var _inputs_list_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(34233);
var _inputs_parse_host_js__WEBPACK_IMPORTED_MODULE_3__ = __webpack_require__(49329);
var _inputs_parse_js__WEBPACK_IMPORTED_MODULE_4__ = __webpack_require__(13718);
var _inputs_table_js__WEBPACK_IMPORTED_MODULE_5__ = __webpack_require__(85541);
var _ssh_known_hosts_js__WEBPACK_IMPORTED_MODULE_6__ = __webpack_require__(62979);
var _ssh_config_js__WEBPACK_IMPORTED_MODULE_7__ = __webpack_require__(14345);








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
	if (lines.count === 0 || lines.errors.length + givenJumps.errors.length > 0 || !user.ok || !port.ok)
		return undefined;
	const lookUp = (login) => resolveHop({ ...login, user: login.user ?? user.value, port: login.port ?? port.value }, env, (0,_inputs_table_js__WEBPACK_IMPORTED_MODULE_5__/* .defaultOf */ .HA)('ssh-user'));
	const logins = lines.values.map(({ ssh, address }) => ssh ?? { user: undefined, host: address, port: undefined });
	const [hosts, inputJumps] = await Promise.all([
		Promise.all(logins.map(lookUp)),
		Promise.all(givenJumps.values.map(lookUp)),
	]);
	const proxies = read('ssh-proxy-command') === ''
		? await commonProxyChain(inputJumps.length > 0 ? inputJumps.slice(0, 1) : hosts, env)
		: { jumps: [], command: '' };
	const jumps = [...proxies.jumps, ...inputJumps];
	const isAsWritten = (login, { target }) => target.host === login.host &&
		target.user === (login.user ?? user.value ?? (0,_inputs_table_js__WEBPACK_IMPORTED_MODULE_5__/* .defaultOf */ .HA)('ssh-user')) &&
		target.port === (login.port ?? port.value ?? Number((0,_inputs_table_js__WEBPACK_IMPORTED_MODULE_5__/* .defaultOf */ .HA)('ssh-port')));
	const areAsWritten = (logins, hops) => logins.length === hops.length && logins.every((login, at) => isAsWritten(login, hops[at]));
	const overrides = {
		...(!areAsWritten(logins, hosts) && {
			hosts: replaceItems(read('hosts'), lines.values.map(({ text }, at) => withLogin(text, hosts[at].target))),
		}),
		...(!areAsWritten(givenJumps.values, jumps) && {
			'ssh-jump': jumps.map(({ target }) => (0,_ssh_known_hosts_js__WEBPACK_IMPORTED_MODULE_6__/* .formatTarget */ .P4)(target)).join('\n'),
		}),
		...(proxies.command !== '' && { 'ssh-proxy-command': proxies.command }),
	};
	return { hops: [...jumps, ...hosts], overrides };
};
const replaceItems = (list, replacements) => {
	let next = 0;
	return (0,_inputs_list_js__WEBPACK_IMPORTED_MODULE_2__/* .itemsWithEmpty */ .m4)(list)
		.map((item) => (item === '' ? _inputs_list_js__WEBPACK_IMPORTED_MODULE_2__/* .EMPTY_ITEM */ .E9 : replacements[next++]))
		.join('\n');
};
const withLogin = (line, target) => {
	const [address, ...fields] = line.split(/\s/).filter((word) => word !== '' && !/^ssh=/i.test(word));
	return [address, `ssh=${(0,_ssh_known_hosts_js__WEBPACK_IMPORTED_MODULE_6__/* .formatTarget */ .P4)(target)}`, ...fields].join(' ');
};
const resolveHop = async (login, env, defaultUser) => {
	const settings = await (0,_ssh_config_js__WEBPACK_IMPORTED_MODULE_7__/* .sshSettingsFor */ .JH)(login, env, defaultUser);
	const text = (0,_ssh_known_hosts_js__WEBPACK_IMPORTED_MODULE_6__/* .formatTarget */ .P4)(settings.target);
	const { host } = requireValidLogin((0,_inputs_parse_host_js__WEBPACK_IMPORTED_MODULE_3__/* .parseSshTarget */ .vW)(text), `the login ${text} for ${login.host}`);
	return { ...settings, target: { ...settings.target, host } };
};
const requireValidLogin = (parsed, what) => {
	if (parsed.ok)
		return parsed.value;
	throw sshConfigFailure(`${what} ${parsed.errors[0]?.rule}`, 'correct it there');
};
const sshConfigFailure = (why, next) => new _failure_js__WEBPACK_IMPORTED_MODULE_0__/* .Failure */ .HR({ what: `cannot follow ${_ssh_config_js__WEBPACK_IMPORTED_MODULE_7__/* .SSH_CONFIG */ .QR}`, why, state: 'no host was contacted', next });
const SET_ROUTE_ADVICE = 'set ssh-jump or ssh-proxy-command, which takes precedence';
const commonProxyChain = async (hosts, env) => {
	const describeRoute = ({ proxyJump, proxyCommand }) => proxyJump.length > 0
		? `through ${proxyJump.join(',')}`
		: proxyCommand
			? `by "${proxyCommand}"`
			: 'directly';
	if (new Set(hosts.map(describeRoute)).size > 1) {
		const routes = hosts.map((host) => `${host.alias} ${describeRoute(host)}`).join(', ');
		throw sshConfigFailure(`all hosts must use the same route, but it reaches ${routes}`, SET_ROUTE_ADVICE);
	}
	return resolveProxyChain(hosts, env, 0);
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
	throw sshConfigFailure(`the ProxyCommand for ${hosts[0].alias} has ${token}, which is not supported with ${options}`, SET_ROUTE_ADVICE);
});
const resolveProxyChain = async (hosts, env, depth) => {
	const { proxyJump, alias } = hosts[0];
	if (proxyJump.length === 0)
		return { jumps: [], command: sharedProxyCommand(hosts) };
	if (depth === MAX_JUMPS)
		throw sshConfigFailure(`the ProxyJump for ${alias} forms a loop`, 'correct it there');
	const jumps = await Promise.all(proxyJump.map(async (text, index) => {
		const login = requireValidLogin((0,_inputs_parse_host_js__WEBPACK_IMPORTED_MODULE_3__/* .parseSshTarget */ .vW)(text), `the ProxyJump ${text}`);
		// `Host` patterns are case-sensitive, so restore the original spelling.
		const at = text.toLowerCase().lastIndexOf(login.host);
		const host = at < 0 ? login.host : text.slice(at, at + login.host.length);
		return {
			...(await resolveHop({ ...login, host, isBehindJump: index > 0 }, env)),
			isJumpFromConfig: true,
		};
	}));
	const upstream = await resolveProxyChain(jumps.slice(0, 1), env, depth + 1);
	return { jumps: [...upstream.jumps, ...jumps], command: upstream.command };
};
const hostKeyLines = (hop, knownHosts, underAlias = false) => {
	const { target, hostKeyAlias, alias } = hop;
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


/***/ }),

/***/ 10065:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {

__webpack_require__.d(__webpack_exports__, {
v: function() { return /* binding */ runSubcommand; }
});
var node_os__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(48161);
var node_os__WEBPACK_IMPORTED_MODULE_0___default = /*#__PURE__*/__webpack_require__.n(node_os__WEBPACK_IMPORTED_MODULE_0__);
var _ci_open_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(49425);
var _ci_port_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(27549);
var _inputs_read_js__WEBPACK_IMPORTED_MODULE_3__ = __webpack_require__(74271);
var _inputs_secrets_js__WEBPACK_IMPORTED_MODULE_4__ = __webpack_require__(73332);
var _inputs_source_js__WEBPACK_IMPORTED_MODULE_5__ = __webpack_require__(74540);
var _inputs_table_js__WEBPACK_IMPORTED_MODULE_6__ = __webpack_require__(85541);
var _run_environment_js__WEBPACK_IMPORTED_MODULE_7__ = __webpack_require__(58830);
var _report_error_layout_js__WEBPACK_IMPORTED_MODULE_8__ = __webpack_require__(96216);
var _report_redact_js__WEBPACK_IMPORTED_MODULE_9__ = __webpack_require__(20649);
var _run_pull_request_js__WEBPACK_IMPORTED_MODULE_10__ = __webpack_require__(11222);
var _run_run_js__WEBPACK_IMPORTED_MODULE_11__ = __webpack_require__(19240);
var _time_abort_js__WEBPACK_IMPORTED_MODULE_12__ = __webpack_require__(2343);
var _found_inputs_js__WEBPACK_IMPORTED_MODULE_13__ = __webpack_require__(35993);














const CLEANUP_MS = 2000;
const runSubcommand = async (commandLine, statuses, work) => {
	const { env, stdout, stderr } = process;
	const secrets = (0,_report_redact_js__WEBPACK_IMPORTED_MODULE_9__/* .makeSecretRegistry */ .yK)();
	const log = await (0,_ci_open_js__WEBPACK_IMPORTED_MODULE_1__/* .openCi */ .l)('command-line', {
		redact: secrets.redact,
		env,
		stdout: stderr,
		stderr,
		directory: undefined,
	});
	const controller = new AbortController();
	const interrupted = new Promise((resolve) => {
		const stop = (name) => {
			resolve(128 + node_os__WEBPACK_IMPORTED_MODULE_0__.constants.signals[name]);
			controller.abort();
		};
		for (const name of ['SIGINT', 'SIGTERM', 'SIGHUP'])
			process.once(name, () => stop(name));
		// As with `| head`.
		for (const stream of [stdout, stderr])
			stream.on('error', () => stop('SIGPIPE'));
	});
	const { signal } = controller;
	// Routine log lines would be mixed with the subcommand's output.
	const ci = { ...log, info: log.debug, infoToStderr: log.debug, progress: () => undefined };
	const context = { ci, signal, abort: () => controller.abort(), maskSecret: secrets.add };
	let run;
	const open = async () => (run = await openRun(commandLine, context));
	const running = work(open, secrets.redact).catch((error) => {
		if (!signal.aborted)
			ci.fail((0,_report_error_layout_js__WEBPACK_IMPORTED_MODULE_8__/* .layOutError */ .B)(error, secrets.redact));
		return run ? statuses.failure : statuses.invalidInput;
	});
	const code = await Promise.race([interrupted, running]);
	// A slow reader, such as a pager, gets all the output.
	if (signal.aborted)
		await (0,_time_abort_js__WEBPACK_IMPORTED_MODULE_12__/* .waitAtMost */ ._R)(running, CLEANUP_MS);
	else
		await Promise.race([interrupted, (0,_ci_open_js__WEBPACK_IMPORTED_MODULE_1__/* .flushStreams */ .k)([stdout, stderr], 2 ** 31 - 1)]);
	process.exit(code);
};
const openRun = async (commandLine, context) => {
	const { env } = process;
	const { ci, maskSecret } = context;
	const startedAt = new Date();
	const source = (0,_inputs_source_js__WEBPACK_IMPORTED_MODULE_5__/* .collectInputTexts */ .DD)({
		env,
		commandLine,
		plugin: false,
		readFile: _inputs_source_js__WEBPACK_IMPORTED_MODULE_5__/* .readTextFile */ .Gu,
		where: (0,_ci_port_js__WEBPACK_IMPORTED_MODULE_2__/* .isInCi */ ._F)(env) ? 'ci' : 'terminal',
		fallbacks: { 'ssh-known-hosts': () => (0,_inputs_source_js__WEBPACK_IMPORTED_MODULE_5__/* .userKnownHosts */ .ms)(env, _inputs_source_js__WEBPACK_IMPORTED_MODULE_5__/* .readTextFile */ .Gu) },
	});
	(0,_inputs_secrets_js__WEBPACK_IMPORTED_MODULE_4__/* .secretTexts */ .V)(source.read).forEach(maskSecret);
	const parse = (completed, keyring) => {
		for (const warning of completed.warnings)
			ci.warning(warning);
		if (completed.clustersFile && !completed.cluster)
			throw (0,_inputs_table_js__WEBPACK_IMPORTED_MODULE_6__/* .inputFailure */ .vQ)(completed.problems);
		return (0,_inputs_read_js__WEBPACK_IMPORTED_MODULE_3__/* .readInputs */ .Ko)(completed.read, env, startedAt, { ...completed, keyring, wording: _inputs_table_js__WEBPACK_IMPORTED_MODULE_6__/* .GENERIC_WORDING */ .h8 });
	};
	const { inputs, log } = !(0,_ci_port_js__WEBPACK_IMPORTED_MODULE_2__/* .isInCi */ ._F)(env)
		? await (0,_found_inputs_js__WEBPACK_IMPORTED_MODULE_13__.readWithFoundKeys)({ ...context, source, parse })
		: { inputs: parse(source, undefined), log: ci };
	for (const warning of inputs.warnings)
		ci.warning(warning);
	(0,_run_pull_request_js__WEBPACK_IMPORTED_MODULE_10__/* .requireReviewedDestinations */ .E)(inputs.request, source, env);
	return (0,_run_run_js__WEBPACK_IMPORTED_MODULE_11__/* .newRun */ .uH)({
		...context,
		ci: log,
		inputs,
		environment: (0,_run_environment_js__WEBPACK_IMPORTED_MODULE_7__/* .detectEnvironment */ .p)('command-line', env),
		startedAt,
	});
};


/***/ })

};
;
if (globalThis.etcdDeployBuild !== 'aa9cbc0be772f312765f13b61e37b7956add92869ac99f7a20c2bbab7eaa38fb') throw new Error('etcd-deploy was updated during this run; run it again');
