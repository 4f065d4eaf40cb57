"use strict";
exports.id = 813;
exports.ids = [813];
exports.modules = {

/***/ 98655:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {

__webpack_require__.d(__webpack_exports__, {
AV: function() { return /* binding */ awaitAll; },
DP: function() { return /* binding */ awaitAllThenThrowFirst; },
NQ: function() { return /* binding */ logDuration; },
Q2: function() { return /* binding */ withState; },
Z2: function() { return /* binding */ namesOfHosts; },
_n: function() { return /* binding */ itemsWithHosts; },
hP: function() { return /* binding */ hostsOfItems; },
ko: function() { return /* binding */ onAllHosts; }
});
var _failure_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(1633);
var _time_format_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(56622);
// The context that the stages of a plan receive, and their helpers for working on several hosts at once. A
// `Site` is an SSH session to a member's host, with the member's paths and ports there (its layout). An
// `Engine` is a function that changes the members one at a time, such as a rolling restart.


const itemsWithHosts = ({ hosts }, items) => items.map((item) => {
	const host = hosts.find(({ member }) => member.name === item.member);
	if (!host)
		throw new Error(`there is no host for ${item.member}`);
	return { item, host };
});
const hostsOfItems = (context, items) => itemsWithHosts(context, items).map(({ host }) => host);
const namesOfHosts = (hosts) => hosts.map(({ member }) => member.name).join(', ');
const withState = (error, state) => error instanceof _failure_js__WEBPACK_IMPORTED_MODULE_0__/* .Failure */ .HR ? error.withState(state) : error;
const onAllHosts = async (hosts, state, work, signal) => {
	try {
		await awaitAll(hosts.map(work), { signal });
	}
	catch (error) {
		throw withState(error, state);
	}
};
const awaitAll = async (promises, { where, signal }) => {
	const outcomes = await Promise.allSettled(promises);
	const reasons = outcomes.flatMap((outcome) => outcome.status === 'rejected' ? [outcome.reason] : []);
	// Work that a cancel prevented is not listed next to real failures.
	const cancels = reasons.filter((reason) => signal.aborted && reason === signal.reason);
	const errors = cancels.length < reasons.length
		? reasons.filter((reason) => !cancels.includes(reason))
		: cancels.slice(0, 1);
	if (errors.length <= 1) {
		if (errors.length === 1)
			throw errors[0];
		return;
	}
	throw new _failure_js__WEBPACK_IMPORTED_MODULE_0__/* .Failure */ .HR({
		what: `${errors.length} ${where === undefined ? 'hosts' : 'steps'} failed`,
		where,
		each: errors.map(_failure_js__WEBPACK_IMPORTED_MODULE_0__/* .errorSentence */ .O8),
		cause: new AggregateError(errors),
	});
};
const awaitAllThenThrowFirst = async (promises) => {
	await Promise.allSettled(promises);
	return Promise.all(promises);
};
const logDuration = async ({ say }, { member }, what, work) => {
	const start = performance.now();
	await work();
	say(`${member.name}: ${what} in ${(0,_time_format_js__WEBPACK_IMPORTED_MODULE_1__/* .formatDuration */ .a3)(performance.now() - start)}`);
};


/***/ }),

/***/ 29403:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {

__webpack_require__.d(__webpack_exports__, {
$: function() { return /* binding */ probePlainHttp; },
N: function() { return /* binding */ countConnectedAddresses; }
});
var node_timers_promises__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(58500);
var node_timers_promises__WEBPACK_IMPORTED_MODULE_0___default = /*#__PURE__*/__webpack_require__.n(node_timers_promises__WEBPACK_IMPORTED_MODULE_0__);
var _etcdctl_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(63869);
var _run_script_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(15687);
var _scripts_js__WEBPACK_IMPORTED_MODULE_3__ = __webpack_require__(57568);




const MIN_OPEN_MS = 500;
const countConnectedAddresses = async (session, port) => {
	const read = async () => {
		const { stdout } = await (0,_run_script_js__WEBPACK_IMPORTED_MODULE_2__/* .runScript */ .j3)(session, {
			label: `list the connections to port ${port}`,
			script: _scripts_js__WEBPACK_IMPORTED_MODULE_3__.sh['accepted-connections'],
			args: [String(port)],
			timeoutMs: 5000,
		});
		return (0,_etcdctl_js__WEBPACK_IMPORTED_MODULE_1__/* .nonEmptyLines */ .yw)(stdout);
	};
	const before = new Set(await read());
	await (0,node_timers_promises__WEBPACK_IMPORTED_MODULE_0__.setTimeout)(MIN_OPEN_MS);
	const stillOpen = (await read()).filter((remote) => before.has(remote));
	return new Set(stillOpen.map((remote) => remote.split(':')[0])).size;
};
const probePlainHttp = async (session, sockets) => {
	const { stdout } = await session.run({
		label: 'ask without TLS',
		script: _scripts_js__WEBPACK_IMPORTED_MODULE_3__.sh['probe-plain-http'],
		args: sockets.flatMap(({ address, port }) => [address, String(port)]),
		timeoutMs: 10_000 + 5000 * sockets.length,
	});
	const lines = stdout.split('\n');
	return sockets.map((_, index) => ['answers', 'closed'].find((one) => one === lines[index]) ?? 'unknown');
};


/***/ }),

/***/ 75406:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {

__webpack_require__.d(__webpack_exports__, {
B_: function() { return /* binding */ fromRecordedObservation; },
KQ: function() { return /* binding */ recordedInputs; },
rO: function() { return /* binding */ recordFacts; }
});
var _cluster_operations_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(10682);
var _etcd_settings_redact_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(79277);
var _etcd_unit_settings_block_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(93708);



const recordFacts = (desired, observed, now) => {
	const { roll, operation, mode, ...others } = withoutSecrets(desired);
	const shown = {
		desired: {
			...others,
			operation: (0,_cluster_operations_js__WEBPACK_IMPORTED_MODULE_0__/* .operationName */ .Xn)({ operation, mode }),
			roll: { ...roll, beforeMember: hideHook(roll.beforeMember), afterMember: hideHook(roll.afterMember) },
		},
		observed: withoutSecrets(observed),
	};
	// No plan contains the hooks, so hiding them cannot change a replayed plan.
	const hides = JSON.stringify([shown.observed, shown.desired.etcd]) !== JSON.stringify([observed, desired.etcd]);
	return { now: now.toISOString(), ...shown, observed: toRecordedObservation(shown.observed), hides };
};
const recordedInputs = ({ desired }) => ({
	...desired,
	...(0,_cluster_operations_js__WEBPACK_IMPORTED_MODULE_0__/* .operationAndMode */ .SQ)(desired.operation, Boolean(desired.restore?.keys.length)),
});
const toRecordedObservation = ({ hosts, offlineData, ...others }) => ({
	...others,
	hosts: hosts.map(({ handshake, ...host }) => ({ ...host, ...(handshake && { wire: handshake }) })),
	...(offlineData && { remains: offlineData }),
});
const fromRecordedObservation = ({ hosts, remains, ...others }) => ({
	...others,
	hosts: hosts.map(({ wire, ...host }) => ({ ...host, ...(wire && { handshake: wire }) })),
	...(remains && { offlineData: remains }),
});
const hideHook = (command) => (command === '' ? '' : _etcd_settings_redact_js__WEBPACK_IMPORTED_MODULE_1__/* .NOT_SHOWN */ .a6);
const withoutSecrets = (value) => hideSecretsIn(value, []);
const hideSecretsIn = (value, path) => {
	if (typeof value === 'string')
		return hideSecretsInText(value, path);
	if (Array.isArray(value)) {
		const all = value;
		return path.at(-1) === 'argv'
			? hideSecretsInArguments(all)
			: all.map((one) => hideSecretsIn(one, path));
	}
	if (typeof value !== 'object' || value === null)
		return value;
	return Object.fromEntries(Object.entries(value).map(([name, inner]) => [name, hideSecretsIn(inner, [...path, name])]));
};
const hideSecretsInText = (text, path) => {
	if (text.startsWith('-----BEGIN CERTIFICATE-----'))
		return text;
	if (path.at(-1) === 'lines' && path.at(-2) === 'config')
		return (0,_etcd_settings_redact_js__WEBPACK_IMPORTED_MODULE_1__/* .redactConfigLines */ .Lt)(text);
	if (path.at(-1) === 'systemdSettings')
		return (0,_etcd_unit_settings_block_js__WEBPACK_IMPORTED_MODULE_2__/* .redactSetting */ .eu)(text);
	const isUnit = path.at(-1) === 'unitText' || (path.at(-1) === 'text' && path.at(-2) === 'unit');
	return isUnit ? (0,_etcd_settings_redact_js__WEBPACK_IMPORTED_MODULE_1__/* .redactUnitLines */ .x)(text.split('\n')).join('\n') : (0,_etcd_settings_redact_js__WEBPACK_IMPORTED_MODULE_1__/* .redactText */ .Rd)(text);
};
const hideSecretsInArguments = (args) => args.map((arg, index) => {
	if (index === 0 || arg.startsWith('-'))
		return (0,_etcd_settings_redact_js__WEBPACK_IMPORTED_MODULE_1__/* .redactText */ .Rd)(arg);
	const previous = args[index - 1] ?? '';
	return previous.startsWith('-') && !previous.includes('=') ? (0,_etcd_settings_redact_js__WEBPACK_IMPORTED_MODULE_1__/* .redactValue */ .FI)(previous, arg) : _etcd_settings_redact_js__WEBPACK_IMPORTED_MODULE_1__/* .NOT_SHOWN */ .a6;
});


/***/ }),

/***/ 13192:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {

__webpack_require__.d(__webpack_exports__, {
n: function() { return /* binding */ approvedDeletions; }
});
var _deletions_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(5516);
var _digest_format_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(47443);
var _digest_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(29453);



const approvedDeletions = (digest, { plan, target }, runDesired, observed) => {
	const work = (0,_digest_js__WEBPACK_IMPORTED_MODULE_2__/* .workHash */ .uc)(plan, target, { runDesired, hosts: observed.hosts });
	const parts = (0,_digest_format_js__WEBPACK_IMPORTED_MODULE_1__/* .parseDigest */ .m)(digest);
	if (parts?.work !== (0,_digest_format_js__WEBPACK_IMPORTED_MODULE_1__/* .toDigestPart */ .nD)('work', work))
		return undefined;
	// More directories may have expired since the approval, so look for the subset that was approved.
	const oldData = (0,_deletions_js__WEBPACK_IMPORTED_MODULE_0__/* .possibleEarlierRemovals */ .zS)((0,_deletions_js__WEBPACK_IMPORTED_MODULE_0__/* .deletionsOf */ .Ne)(plan).oldData, observed).find((removals) => (0,_digest_format_js__WEBPACK_IMPORTED_MODULE_1__/* .toDigestPart */ .nD)('oldData', (0,_deletions_js__WEBPACK_IMPORTED_MODULE_0__/* .oldDataHash */ .gu)(removals)) === parts.oldData);
	// No subset matches if another run has deleted some of those directories. Then none is deleted.
	return { snapshotCount: parseInt(parts.snapshots, 16), oldData: oldData ?? [] };
};


/***/ }),

/***/ 57732:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {

__webpack_require__.d(__webpack_exports__, {
r: function() { return /* binding */ refusedDigestFailure; }
});
var _failure_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(1633);
var _blocked_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(81199);
var _plan_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(48720);
var _digest_format_js__WEBPACK_IMPORTED_MODULE_3__ = __webpack_require__(47443);




const refusedDigestFailure = (plan, digest, desired) => {
	const [approved, present] = [(0,_digest_format_js__WEBPACK_IMPORTED_MODULE_3__/* .parseDigest */ .m)(desired.expectPlan), (0,_digest_format_js__WEBPACK_IMPORTED_MODULE_3__/* .parseDigest */ .m)(digest)];
	const isDone = (0,_plan_js__WEBPACK_IMPORTED_MODULE_2__/* .allStages */ .Dk)(plan).every(({ kind }) => kind === 'verify');
	const inputs = approved && present ? changedInputs(approved, present) : [];
	const cause = approved === undefined || present === undefined
		? UNKNOWN_CAUSE
		: describeCause(inputs, approved.release !== present.release, desired);
	const advice = (0,_blocked_js__WEBPACK_IMPORTED_MODULE_1__/* .planAgainAdvice */ .Ug)(desired.operation);
	const condition = inputs.length > 0 ? "use the approved plan's inputs, or " : isDone ? 'if you expected changes, ' : '';
	return new _failure_js__WEBPACK_IMPORTED_MODULE_0__/* .Failure */ .HR({
		what: 'the plan is not the one that expect-plan names',
		why: [
			...(isDone ? ['nothing is left to do with these inputs'] : []),
			cause,
			`this plan has the digest ${digest}, expect-plan is ${desired.expectPlan}`,
		].join('; '),
		..._failure_js__WEBPACK_IMPORTED_MODULE_0__/* .NOTHING_CHANGED */ .Dh,
		...advice,
		next: `${condition}${advice.next}`,
		kinds: [_blocked_js__WEBPACK_IMPORTED_MODULE_1__/* .PLAN_NOT_APPROVED */ .mB],
	});
};
const UNKNOWN_CAUSE = 'expect-plan is mistyped or is not a plan digest, because its checksum does not match';
const INPUT_PARTS = [
	['version', 'version'],
	['hosts', 'hosts'],
	['otherInputs', 'an input other than version and hosts'],
];
const changedInputs = (approved, present) => INPUT_PARTS.filter(([part]) => approved[part] !== present[part]).map(([, name]) => name);
const describeCause = (inputs, isOtherRelease, desired) => {
	const release = 'another release of etcd-deploy made the approved plan';
	if (inputs.length > 0)
		return `the inputs differ from those of the approved plan (${inputs.join(', ')})${isOtherRelease ? `, and ${release}` : ''}`;
	// The digest has no hash of these, although they affect the plan.
	const changed = desired.restore
		? 'the cluster or the snapshot'
		: desired.users?.some(({ usesPassword }) => usesPassword)
			? 'the cluster or user-passwords'
			: 'the cluster';
	return isOtherRelease
		? `the inputs are the same, but ${release}, so either the update or a change of ${changed} has altered the plan`
		: `${changed} has changed since the approval, for example because an earlier run did some or all of the work`;
};


/***/ }),

/***/ 50479:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {

__webpack_require__.d(__webpack_exports__, {
m: function() { return /* binding */ withHostNotices; }
});
/* unused harmony export healthBaselineWarnings */
var _advised_command_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(81367);
var _message_js__WEBPACK_IMPORTED_MODULE_5__ = __webpack_require__(9568);
var _plan_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(48720);
var _stage_js__WEBPACK_IMPORTED_MODULE_4__ = __webpack_require__(74445);
var _dependents_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(13817);
var _unfinished_turns_js__WEBPACK_IMPORTED_MODULE_3__ = __webpack_require__(67645);






const healthBaselineWarnings = (stages, hosts) => {
	const firstHealthCheck = stages.findIndex((stage) => (0,_stage_js__WEBPACK_IMPORTED_MODULE_4__/* .membersIn */ .Jp)([stage], 'roll', 'relocate', 'restart', 'reboot', 'finish-turns').length > 0);
	if (firstHealthCheck < 0)
		return [];
	// These stages delete the file.
	const earlierStages = stages.slice(0, firstHealthCheck);
	const removedOrRebuilt = (0,_stage_js__WEBPACK_IMPORTED_MODULE_4__/* .membersIn */ .Jp)(earlierStages, 'remove', 'retire', 'join', 'restore-open');
	return hosts.flatMap(({ member, service: { healthBaselineFile } }) => healthBaselineFile && !removedOrRebuilt.includes(member)
		? (0,_message_js__WEBPACK_IMPORTED_MODULE_5__/* .ofMember */ .mB)(member, `an earlier run did not confirm that this member is as healthy as before its restart; if it has a new problem, such as a closed client port, no other healthy member is restarted until you fix the problem, or accept it by running on that host as root: ${(0,_advised_command_js__WEBPACK_IMPORTED_MODULE_0__/* .shell */ .vf) `rm ${healthBaselineFile}`}`)
		: []);
};
const withMarkerWarnings = (plan, runDesired, observed) => {
	if (plan.kind === 'blocked')
		return plan;
	const warnings = [
		...(0,_unfinished_turns_js__WEBPACK_IMPORTED_MODULE_3__/* .unfinishedTurnWarnings */ .g)(runDesired, observed),
		...healthBaselineWarnings((0,_plan_js__WEBPACK_IMPORTED_MODULE_1__/* .allStages */ .Dk)(plan), observed.hosts),
	];
	if (warnings.length === 0)
		return plan;
	const warnInFirst = (step, index = 0) => index === 0 ? { ...step, warnings: [...(step.warnings ?? []), ...warnings] } : step;
	return { ...warnInFirst(plan), ...(plan.steps && { steps: plan.steps.map(warnInFirst) }) };
};
const withHostNotices = (plan, runDesired, observed) => withMarkerWarnings((0,_dependents_js__WEBPACK_IMPORTED_MODULE_2__/* .withDependentEffects */ .QI)(plan, observed.hosts), runDesired, observed);


/***/ }),

/***/ 67645:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {

__webpack_require__.d(__webpack_exports__, {
g: function() { return /* binding */ unfinishedTurnWarnings; }
});
var _cluster_roll_turn_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(61077);
var _stages_planners_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(27191);
var _state_unfinished_turns_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(57341);



const adviceWithoutHook = (turn) => (0,_cluster_roll_turn_js__WEBPACK_IMPORTED_MODULE_1__/* .waitsForHook */ .ju)(turn)
	? 'this run has no after-member, so run again with that hook, or with the command true as after-member if the member is back in service'
	: 'this run has no after-member, so it ends that turn without the hook';
const unfinishedTurnWarnings = (desired, observed) => (0,_state_unfinished_turns_js__WEBPACK_IMPORTED_MODULE_2__/* .recordedTurns */ .d)(observed)
	.filter(({ needsHook }) => needsHook && (0,_stages_planners_js__WEBPACK_IMPORTED_MODULE_0__/* .stageKindsOf */ .r$)(desired.operation).includes('finish-turns'))
	.map((turn) => `${(0,_cluster_roll_turn_js__WEBPACK_IMPORTED_MODULE_1__/* .describeUnfinishedTurn */ .CJ)(turn)}; ${(0,_state_unfinished_turns_js__WEBPACK_IMPORTED_MODULE_2__/* .hasAfterHook */ .a)(desired) ? 'no other healthy member is changed until that hook succeeds' : adviceWithoutHook(turn)}`);


/***/ }),

/***/ 82759:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {

__webpack_require__.d(__webpack_exports__, {
O: function() { return /* binding */ credentialsFor; },
n: function() { return /* binding */ testsCertificateLogins; }
});
var _failure_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(1633);
var _pki_issue_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(79863);
var _plan_stage_js__WEBPACK_IMPORTED_MODULE_3__ = __webpack_require__(74445);
var _certificates_issue_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(89201);




const testsCertificateLogins = ({ desired }, stages) => (0,_plan_stage_js__WEBPACK_IMPORTED_MODULE_3__/* .membersIn */ .Jp)(stages, 'logins').length > 0 && (desired.users ?? []).some((user) => !user.usesPassword);
const issueTestPair = async (run, { name, usesPassword }) => {
	const { desired } = run;
	const { authority, issuer } = run.inputs;
	if (issuer) {
		const request = {
			subject: (0,_pki_issue_js__WEBPACK_IMPORTED_MODULE_1__/* .clientSubject */ .i1)(name, usesPassword),
			sans: { dns: [], ips: [] },
			key: desired.certificates.key,
			usages: ['clientAuth'],
		};
		return (0,_certificates_issue_js__WEBPACK_IMPORTED_MODULE_2__/* .issuePair */ .w)(run, { holder: { client: name }, request });
	}
	const pair = authority && (await (0,_pki_issue_js__WEBPACK_IMPORTED_MODULE_1__/* .issueClientCertificate */ .wU)(authority, { hours: 1, now: new Date(), name, usesPassword }));
	if (pair)
		run.maskSecret(pair.privateKeyPem());
	return pair;
};
const credentialsFor = async (run, stages, state) => {
	const { desired } = run;
	const { secrets } = run.inputs;
	const needsPairs = (0,_plan_stage_js__WEBPACK_IMPORTED_MODULE_3__/* .membersIn */ .Jp)(stages, 'logins').length > 0 &&
		desired.members.some(({ clientUrl }) => clientUrl.startsWith('https:'));
	const credentials = [];
	for (const user of desired.users ?? []) {
		const password = () => user.name === desired.etcdUser ? secrets.etcdPassword : (secrets.userPasswords.get(user.name) ?? '');
		const pair = await (needsPairs ? issueTestPair(run, user) : undefined)?.catch((error) => {
			throw error instanceof _failure_js__WEBPACK_IMPORTED_MODULE_0__/* .Failure */ .HR ? error.withState(state) : error;
		});
		credentials.push({ user, ...(user.usesPassword && { password }), ...(pair && { pair }) });
	}
	return credentials;
};


/***/ }),

/***/ 32384:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {


// EXPORTS
__webpack_require__.d(__webpack_exports__, {
  Ay: function() { return /* binding */ decideNextStep; },
  MI: function() { return /* binding */ planFrom; },
  JL: function() { return /* binding */ publishPlan; }
});

var external_node_crypto_ = __webpack_require__(77598);
var request = __webpack_require__(92767);
var release_warning = __webpack_require__(48969);
var blocked = __webpack_require__(81199);
var make_plan = __webpack_require__(90653);
var plan_plan = __webpack_require__(48720);
var record = __webpack_require__(75406);
var upgrade = __webpack_require__(77449);
var stage = __webpack_require__(74445);
var compare = __webpack_require__(41744);
var deletions = __webpack_require__(5516);
var refused_digest = __webpack_require__(57732);
var host_notices = __webpack_require__(50479);
var addresses = __webpack_require__(52718);
var cluster_desired = __webpack_require__(90672);
var layout_policy = __webpack_require__(74133);
var settings = __webpack_require__(42445);
var settings_block = __webpack_require__(93708);
var trust = __webpack_require__(69818);
var findings = __webpack_require__(77913);
var plan_kind = __webpack_require__(93095);
var member_list = __webpack_require__(98872);
var present_members = __webpack_require__(78332);
var retained_inputs = __webpack_require__(47837);
var dropped_flags = __webpack_require__(92369);
;// CONCATENATED MODULE: ./src/plan/warnings/origins.ts












const VALUE_OF = {
	'bin-dir': ({ layout }) => layout.binDir,
	'ca-dir': ({ layout }) => layout.caDir,
	'data-dir': ({ layout }) => layout.dataDir,
	'wal-dir': ({ layout }) => layout.walDir,
	'service-name': ({ layout }) => layout.serviceName,
	'service-user': ({ layout }) => layout.serviceUser,
	'client-port': ({ etcd }) => etcd.clientPort,
	'peer-port': ({ etcd }) => etcd.peerPort,
	hardening: ({ etcd }) => etcd.hardening,
	'local-http-listener': ({ etcd }) => etcd.localHttpListener,
	'metrics-urls': ({ etcd }) => etcd.metricsUrls ?? [],
	'certificate-mode': ({ certificates }) => certificates.mode,
	'certificate-subject': ({ certificates }) => certificates.subject,
	'certificate-sans': ({ certificates }) => certificates.sans.toSorted(),
	'certificate-key': ({ certificates }) => certificates.key,
};
const retainedInputsThatDiffer = (desired, observed) => {
	const withAllUnset = { ...desired, unsetInputs: cluster_desired/* RETAINED_INPUTS */.$A, migrateLayout: true };
	const retained = (0,retained_inputs/* fillUnsetInputs */.uC)(withAllUnset, observed);
	return cluster_desired/* RETAINED_INPUTS */.$A.filter((input) => (0,cluster_desired/* isInputSet */.Zu)(desired, input) &&
		observed.hosts.every((host) => (0,layout_policy/* policyAfter */.ro)(desired, host).appliedInputs.includes(input)) &&
		JSON.stringify(VALUE_OF[input](desired)) !== JSON.stringify(VALUE_OF[input](retained)));
};
const argsDiffer = (desired, observed) => desired.members.some((member) => (0,dropped_flags/* flagsDroppedFrom */.E)(desired, observed, member).length > 0) ||
	observed.hosts.some((host) => {
		const running = (0,settings/* runningSettings */.t)(host);
		return running !== undefined && desired.etcd.args.some(({ name, value }) => running.value(name) !== value);
	});
const systemdSettingsDiffer = ({ etcd: { systemdSettings } }, { hosts }) => systemdSettings !== undefined &&
	hosts.some(({ service: { unit } }) => unit && (0,settings_block/* systemdSettingsIn */.UI)(unit.text).join() !== systemdSettings.join());
const BOOTSTRAP_INPUTS = [
	'hosts',
	'version',
	'ca-cert',
	'etcd-args',
	'systemd-settings',
	'keep-proxy',
	'cluster-token',
	...cluster_desired/* RETAINED_INPUTS */.$A,
];
const inputsThatDiffer = (desired, observed) => {
	const { cluster, hosts } = observed;
	const { caPem } = desired.certificates;
	const { version } = desired.release;
	const isOtherCa = hosts.some(({ files: { ca } }) => ca && caPem !== '' && !(0,trust/* sameCaBundle */.L6)(ca.text, caPem));
	const isOtherProxy = (0,present_members/* presentMembers */.P6)(desired, hosts).some(({ keepProxy }) => keepProxy !== desired.etcd.keepProxy);
	const isOtherListen = (0,present_members/* presentMembers */.P6)(desired, hosts).some(({ host, addressOptions }) => desired.members.some((one) => one.name === host.member && (0,addresses/* nonDefaultAddresses */.PA)(one).listen?.join() !== addressOptions.listen?.join()));
	return [
		...(0,findings/* when */.z)(isOtherListen || (cluster !== undefined && (0,member_list/* membershipDifferences */.j6)(desired, cluster).length > 0), 'hosts'),
		...(0,findings/* when */.z)(version !== '' && cluster?.statuses?.some((one) => one.version !== version) === true, 'version'),
		...(0,findings/* when */.z)(isOtherCa, 'ca-cert'),
		...(0,findings/* when */.z)(hosts.some(({ destination }) => destination), 'layout'),
		...(0,findings/* when */.z)(argsDiffer(desired, observed), 'etcd-args'),
		...(0,findings/* when */.z)(systemdSettingsDiffer(desired, observed), 'systemd-settings'),
		...(0,findings/* when */.z)(isOtherProxy, 'keep-proxy'),
		...retainedInputsThatDiffer(desired, observed),
	];
};
const bootstrapOriginNotes = (origins) => {
	const sources = new Set(BOOTSTRAP_INPUTS.flatMap((input) => origins[input]?.replace(/:\d+$/, '') ?? []));
	return (0,findings/* when */.z)(sources.size > 0, `the settings come from ${[...sources].join(' and ')}`);
};
const originNotes = (plan, desired, observed, origins) => {
	if ((0,plan_kind/* planKind */.yM)(plan) === 'bootstrap')
		return bootstrapOriginNotes(origins);
	return inputsThatDiffer(desired, observed).flatMap((input) => {
		if (origins[input] !== undefined)
			return `${input} comes from ${origins[input]}`;
		return (0,findings/* when */.z)(input === 'etcd-args', `${input} is not set`);
	});
};
const withOriginNotes = (plan, { asked: desired, observed, origins }) => {
	if (!origins || plan.kind === 'blocked' || plan.stages.length === 0 || desired.operation !== 'deploy')
		return plan;
	const notes = originNotes(plan, desired, observed, origins);
	if (notes.length === 0)
		return plan;
	const withNotes = (step) => ({
		...step,
		notes: [...notes, ...(step.notes ?? [])],
	});
	const { steps } = plan;
	return {
		...withNotes(plan),
		...(steps && { steps: steps.map((step, at) => (at === 0 ? withNotes(step) : step)) }),
	};
};

var unfinished_turns = __webpack_require__(67645);
var lines = __webpack_require__(98774);
var outlook = __webpack_require__(3573);
var plan_steps = __webpack_require__(20973);
var expected_plan = __webpack_require__(12346);
;// CONCATENATED MODULE: ./src/run/deploy/decide.ts



















const planFrom = ({ desired, startedAt }, observed) => 
// A new cluster gets its own token, so that it is never mistaken for an earlier one at these addresses.
(0,make_plan/* planRun */.nY)((0,request/* withLayouts */.E)(desired), observed, { now: startedAt, newToken: (0,external_node_crypto_.randomBytes)(16).toString('hex') });
const decideNextStep = (run, observed, previous, proposal = planFrom(run, observed)) => {
	const runDesired = run.desired;
	const { plan, target } = proposal;
	if (plan.kind === 'blocked') {
		publishPlan(run, observed, proposal);
		throw (0,blocked/* blockedFailure */.Lg)(plan, (0,blocked/* describeStateBeforeStep */.OE)(previous?.plan));
	}
	const decision = {
		plan,
		target,
		laterSteps: plan.steps?.slice(1) ?? [],
		sparedMember: observed.sparedMember,
	};
	const stagesToApply = (0,stage/* stagesBeforeReplan */.tX)(plan.stages);
	const startsWithCleanup = stagesToApply.length < plan.stages.length;
	if (runDesired.mode === 'do' && startsWithCleanup) {
		// Cleaning up after an earlier run needs no approval, because the plan is known only afterwards. Waiting
		// for the host's automatic rollback is no option: the last member of a minor upgrade cannot be rolled
		// back.
		for (const { title, reason } of (0,plan_steps/* stageLines */.io)(stagesToApply))
			run.ci.info(`${title}: ${reason}`);
		run.ci.info('the rest is planned after that');
		return decision;
	}
	// If a plan is refused after a change, the CLI may show that plan itself and ask for approval again.
	const isShownByCli = run.inputs.promptsOnNewPlan === true && run.progress.changed;
	if (previous === undefined) {
		// `expect-plan` applies to the plan that follows the cleanup.
		const approved = startsWithCleanup ? plan : (0,expected_plan/* approvedPlan */.XB)(run, observed, { plan, target });
		const digest = !approved && isShownByCli ? '' : publishPlan(run, observed, { ...proposal, plan: approved ?? plan });
		if (!approved)
			throw (0,refused_digest/* refusedDigestFailure */.r)(plan, digest, runDesired);
		return { ...decision, plan: approved, laterSteps: approved.steps?.slice(1) ?? [], wasPlanPrinted: true };
	}
	const comparison = (0,compare/* compareWithShown */.X)((0,make_plan/* firstStep */.VB)(plan, target), previous.laterSteps);
	if (comparison.kind === 'as-shown') {
		const limited = (0,deletions/* limitDeletionsToShown */.r0)(plan, comparison.match);
		printNextStep(run, (0,make_plan/* firstStep */.VB)(limited, target));
		return { ...decision, plan: limited, laterSteps: comparison.remaining };
	}
	const claimedToBeComplete = previous.plan.openEnd === undefined;
	if (claimedToBeComplete)
		for (const difference of comparison.differences)
			run.ci.info(`not in the plan that was shown: ${difference}`);
	if (!isShownByCli)
		publishPlan(run, observed, proposal);
	if (runDesired.expectPlan !== '')
		throw (0,blocked/* unapprovedStepFailure */.Fz)(comparison.differences, previous.plan);
	return { ...decision, wasPlanPrinted: true };
};
const printNextStep = ({ ci, inputs }, step) => {
	if (step.stages.length === 0)
		return ci.info(step.summary);
	const plan = { ...step, kind: 'ready' };
	ci.info(`continuing as planned: ${(0,lines/* planSummary */.MM)(plan, inputs.clusterName)}`);
	for (const line of (0,lines/* singleStepLines */.gg)(plan))
		ci.info(line);
	for (const warning of (0,plan_steps/* mergeMessages */.jw)(step.warnings ?? []))
		ci.warning(warning);
};
const publishPlan = (run, observed, proposal) => {
	const { ci, inputs, progress, startedAt } = run;
	const { target } = proposal;
	// `origins` says where each input was set, such as a line of etcd-clusters.yml.
	const runDesired = (0,request/* withLayouts */.E)(run.desired);
	const withNotices = (0,host_notices/* withHostNotices */.m)(proposal.plan, runDesired, observed);
	const plan = withOriginNotes(withNotices, { asked: runDesired, observed, origins: inputs.origins });
	progress.plan = (0,plan_plan/* shownPlan */.vJ)(plan);
	progress.planContext = (0,outlook/* planContext */.nV)(runDesired, observed, progress.restored?.snapshot.size);
	progress.recorded = (0,record/* recordFacts */.rO)(runDesired, observed, startedAt); // For `etcd-deploy replay`.
	for (const line of proposal.logLines)
		ci.info(line);
	const running = observed.cluster?.statuses?.map(({ version }) => version) ?? [];
	const versionOrigin = inputs.origins?.['version'];
	if (plan.kind === 'blocked' && versionOrigin && (0,upgrade/* staleVersionAdvice */.Gd)(runDesired.release.version, running))
		ci.info(`version comes from ${versionOrigin}`);
	// If `version` is set, its validation has already printed this warning.
	const advice = runDesired.release.version === '' ? (0,release_warning/* releaseWarning */.S)(target.release.version) : undefined;
	if (advice !== undefined)
		ci.warning(advice);
	if (plan.kind === 'blocked') {
		for (const warning of (0,unfinished_turns/* unfinishedTurnWarnings */.g)(runDesired, observed))
			ci.warning(warning);
		return '';
	}
	const print = runDesired.operation === 'backup' && runDesired.mode === 'do' ? ci.debug : ci.info;
	if (runDesired.mode !== 'plan')
		print((0,lines/* planTitle */.KS)(plan, inputs.clusterName));
	for (const line of (0,lines/* overviewLines */.rt)(plan, progress.planContext))
		print(line);
	// A deploy prints the warnings of a later step when it reaches that step.
	const steps = runDesired.mode === 'plan' ? [plan, ...(0,plan_plan/* stepsIn */.FZ)(plan)] : [plan];
	for (const warning of (0,plan_steps/* mergeMessages */.jw)(steps.flatMap(({ warnings = [] }) => warnings)))
		ci.warning(warning);
	for (const line of (0,lines/* planDetailLines */.WV)(plan))
		print(line);
	const digest = (0,expected_plan/* digestOfRun */.Rg)(run, observed, { plan, target });
	progress.planDigest = digest;
	print(`plan digest: ${digest}`);
	return digest;
};


/***/ }),

/***/ 12346:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {


// EXPORTS
__webpack_require__.d(__webpack_exports__, {
  XB: function() { return /* binding */ approvedPlan; },
  Xw: function() { return /* binding */ checksExpectedPlan; },
  Rg: function() { return /* binding */ digestOfRun; }
});

var package_0 = __webpack_require__(8330);
var request = __webpack_require__(92767);
var make_plan = __webpack_require__(90653);
var approval = __webpack_require__(13192);
var deletions = __webpack_require__(5516);
var canonical_json = __webpack_require__(77552);
;// CONCATENATED MODULE: ./src/plan/steps/digest-origin.ts

const digestOrigin = (request, etcdDeployVersion) => ({
	release: (0,canonical_json/* hashOf */.q)(etcdDeployVersion),
	version: (0,canonical_json/* hashOf */.q)(request.release.version),
	hosts: (0,canonical_json/* hashOf */.q)([request.members.map(hostLine), request.leaving?.map(hostLine)]),
	otherInputs: (0,canonical_json/* hashOf */.q)(otherInputs(request)),
});
const hostLine = ({ name, address, peer, listen }) => ({ name, address, peer, listen });
const otherInputs = (request) => {
	const { release, etcd, certificates, snapshot, restore } = request;
	return {
		operation: request.operation,
		archives: [release.archiveSha256, release.downloadBaseUrl],
		etcd: { ...etcd, clusterState: undefined },
		certificates: { ...certificates, issuerPem: undefined, clients: undefined },
		snapshot: { ...snapshot, download: undefined, encryptTo: undefined, verify: undefined },
		// A file on the runner may have another path in each job.
		restoreFrom: restore?.from.kind === 'file' ? 'file' : restore?.from,
		restore: [restore?.keys, restore?.overwrite, restore?.leases, request.cancelRestore],
		layout: [request.requestedLayout, request.unsetInputs, request.migrateLayout, request.moveData],
		access: [request.tls, request.users, request.authentication],
		members: [request.prune, request.forceNewCluster?.member],
		removals: [request.removeOldDataMs, request.destroy?.removeData],
		reboot: request.reboot?.when,
		defrag: request.defrag,
		stopAfter: restore ? undefined : (request.stopAfter ?? request.restartsOnlyCrashed),
	};
};

var digest = __webpack_require__(29453);
var plan_users = __webpack_require__(28112);
;// CONCATENATED MODULE: ./src/run/deploy/expected-plan.ts








const digestOfRun = ({ inputs, desired }, { hosts }, { plan, target }) => (0,digest/* planDigest */.Gb)(plan, target, { runDesired: (0,request/* withLayouts */.E)(desired), hosts }, digestOrigin(inputs.request, package_0/* version */.rE));
const checksExpectedPlan = ({ desired, inputs }) => desired.expectPlan !== '' && (desired.mode === 'do' || inputs.precedesPrompt === true);
const approvedPlan = (run, observed, planned) => {
	const desired = (0,request/* withLayouts */.E)(run.desired);
	if (!checksExpectedPlan(run))
		return planned.plan;
	const allowedDeletions = (0,approval/* approvedDeletions */.n)(desired.expectPlan, planned, desired, observed) ??
		deletionsApprovedWithoutPasswords(run, observed);
	// Undefined means that the digest does not match at all.
	return allowedDeletions && (0,deletions/* limitDeletions */.bY)(planned.plan, allowedDeletions);
};
const deletionsApprovedWithoutPasswords = (run, observed) => {
	const withoutPasswords = (0,plan_users/* observedWithoutPasswordChecks */.RZ)(observed);
	if (withoutPasswords === undefined)
		return undefined;
	const desired = (0,request/* withLayouts */.E)(run.desired);
	const { plan, target } = (0,make_plan/* planRun */.nY)(desired, withoutPasswords, { now: run.startedAt });
	return plan.kind === 'ready'
		? (0,approval/* approvedDeletions */.n)(desired.expectPlan, { plan, target }, desired, withoutPasswords)
		: undefined;
};


/***/ }),

/***/ 85532:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {


// EXPORTS
__webpack_require__.d(__webpack_exports__, {
  e: function() { return /* binding */ finalChecks; }
});

var etcdctl = __webpack_require__(50322);
var data = __webpack_require__(61506);
var plan_kind = __webpack_require__(93095);
var stage = __webpack_require__(74445);
var planners = __webpack_require__(27191);
var expiry = __webpack_require__(26615);
var check = __webpack_require__(94517);
var client_collector = __webpack_require__(19699);
var commit_latency = __webpack_require__(80308);
var peer_links = __webpack_require__(67265);
var failure = __webpack_require__(1633);
var metrics = __webpack_require__(53874);
var links = __webpack_require__(43405);
var metrics_client = __webpack_require__(51149);
var format = __webpack_require__(56622);
var poll = __webpack_require__(99136);
;// CONCATENATED MODULE: ./src/run/health/peer-links.ts







const METRICS_MS = 3000;
const POLL_INTERVAL_MS = 250;
const readPeers = async (site, clientUrl) => (await (0,metrics_client/* readMemberMetrics */.o9)(site, METRICS_MS)).peers ??
	(0,metrics_client/* parseActivePeers */.bo)(await (0,metrics/* readMetricsText */.zb)(site, clientUrl));
const readPeerLinks = (endpoints, sites) => Promise.all(endpoints.map(async ({ name, memberId, endpoint }) => {
	const site = sites.find(({ member }) => member === name);
	return { name, memberId, peers: site && (await readPeers(site, endpoint)) };
}));
const requirePeerLinks = async (run, sites, first) => {
	const { timeoutMs } = run.desired.health;
	const endpoints = run.progress.verdict?.endpoints ?? [];
	if (endpoints.length < 2)
		return;
	const siteOf = (name) => sites.find(({ member }) => member === name);
	// The first poll reuses `first`.
	const reusable = [first];
	const observe = async () => (0,links/* withRaftStreamPeers */.Hi)(await (reusable.pop() ?? readPeerLinks(endpoints, sites)), siteOf);
	const replies = await (0,poll/* pollUntil */.g)(observe, links/* areAllLinked */.Fe, {
		timeoutMs,
		everyMs: POLL_INTERVAL_MS,
		signal: run.signal,
	});
	const withoutMetrics = replies.filter(({ peers }) => peers === undefined).map(({ name }) => name);
	if (withoutMetrics.length > 0) {
		run.ci.info(`cannot check whether ${withoutMetrics.join(', ')} can open connections to the other members: no port serves their metrics`);
	}
	const dead = (0,peer_links/* deadLinks */.GK)(replies);
	if (dead.length === 0)
		return;
	throw new failure/* Failure */.HR({
		what: `not every member can reach every other one after ${(0,format/* formatDuration */.a3)(timeoutMs)} (health-timeout)`,
		why: dead.map(peer_links/* describeDeadLink */.u5).join('; '),
		state: 'every endpoint is healthy, but some will not be if another member goes down',
		next: peer_links/* DEAD_LINK_ADVICE */.Fo,
		member: dead[0]?.from,
	});
};

var raft_members = __webpack_require__(17579);
var read_latency = __webpack_require__(39847);
var operations = __webpack_require__(10682);
var paths = __webpack_require__(5778);
var api_metrics = __webpack_require__(75632);
var in_force = __webpack_require__(87357);
var settings_settings = __webpack_require__(42445);
var network = __webpack_require__(26256);
var message = __webpack_require__(9568);
var weak_settings = __webpack_require__(34451);
var plan_steps = __webpack_require__(20973);
;// CONCATENATED MODULE: ./src/run/deploy/verify-settings.ts












const adoptedFilesAfterStep = ({ operation, roll }, { plan, observed }, name) => {
	// The user's `before-member` hook may have edited the config file.
	if ((0,operations/* isRestartOperation */.fp)(operation) && roll.beforeMember !== '')
		return undefined;
	const adopted = observed.hosts.find(({ member }) => member === name)?.adopted;
	if ((0,stage/* membersIn */.Jp)(plan.stages, 'restart', 'reboot').includes(name))
		return adopted;
	const lines = plan.units.find(({ member }) => member === name)?.config;
	const isRewritten = (0,stage/* membersIn */.Jp)(plan.stages, 'roll', 'restore-install').includes(name);
	if (adopted === undefined || lines === undefined || !isRewritten)
		return adopted?.configChangedSince ? undefined : adopted;
	return { ...adopted, override: { config: { path: (0,paths/* overridePaths */.zY)(adopted.layout).config, lines } } };
};
const checkSettingsInEffect = ({ desired }, step, endpoints) => Promise.all(step.sites.map(async (site) => {
	const { member } = site;
	const [running, quotaBytes] = await Promise.all([
		(0,network/* readRunningFacts */.je)(site).catch(() => undefined),
		readQuota(site, endpoints.find(({ name }) => name === member)),
	]);
	const adopted = adoptedFilesAfterStep(desired, step, member);
	// Without etcd's environment, a setting that a variable makes would seem to be ignored.
	const settings = running?.environment?.process && (0,settings_settings/* knownSettings */.Xd)({ ...running, ...(adopted && { adopted }) });
	// The plan of a deploy has warned already.
	const warnings = desired.operation === 'deploy' ? [] : (0,weak_settings/* settingWarnings */.YI)(settings ?? []);
	return { member, warnings, ...(0,in_force/* compareWithSettings */.pM)({ settings, sockets: running?.sockets, quotaBytes }) };
}));
const readQuota = async (site, health) => {
	if (health === undefined || health.dbSizeQuota)
		return health?.dbSizeQuota;
	const quota = (0,api_metrics/* metricValue */.a3)(await (0,metrics/* readMetricsText */.zb)(site, health.endpoint), 'etcd_server_quota_backend_bytes') ?? 0;
	return quota > 0 ? quota : undefined;
};
const requireSettingsInEffect = ({ ci, progress }, results) => {
	const merged = (pick) => (0,plan_steps/* mergeMessages */.jw)(results.flatMap((one) => pick(one).map((text) => (0,message/* ofMember */.mB)(one.member, text))));
	const notes = merged(({ unchecked }) => unchecked.map((what) => `could not check ${what}`)).map(message/* renderMessage */.e4);
	for (const note of notes)
		ci.info(note);
	if (progress.verdict && notes.length > 0)
		progress.verdict = { ...progress.verdict, notes: [...(progress.verdict.notes ?? []), ...notes] };
	for (const warning of merged(({ warnings }) => warnings))
		ci.warning(warning);
	const failed = results.filter(({ mismatches }) => mismatches.length > 0);
	if (failed.length === 0)
		return;
	throw new failure/* Failure */.HR({
		what: 'a setting is not in effect',
		why: merged(({ mismatches }) => mismatches.map(({ problem }) => problem))
			.map(message/* renderMessage */.e4)
			.join('; '),
		state: 'the changes were made, and every endpoint is healthy',
		next: 'find what else sets it, in systemctl cat of the service and in the first lines that etcd logs, and remove that',
		kinds: (0,failure/* kindsOf */.tG)(failed.flatMap(({ mismatches }) => mismatches)),
		member: failed[0]?.member,
	});
};

;// CONCATENATED MODULE: ./src/run/deploy/final-checks.ts













const comparisonAfterRestarts = ({ progress, desired }, { stages }) => {
	const lastAction = progress.phases?.at(-1);
	const hasRestarts = (0,stage/* membersIn */.Jp)(stages, 'roll', 'restart', 'reboot').length > 0;
	return hasRestarts && lastAction?.phase === 'compare data' && lastAction.ok
		? { matching: desired.members.map(({ name }) => name) }
		: undefined;
};
const changesTlsFiles = ({ stages }) => (0,planners/* membersWithNewCertificate */.pw)(stages).length > 0 || (0,stage/* replacesCa */.AD)(stages);
const finalChecks = (run, { plan, observed, sites: all }) => {
	const isMember = ({ member }) => run.desired.members.some(({ name }) => name === member);
	const sites = all.filter(isMember);
	// These reads are slow, so they start while the health check still compares the members' data.
	let peerLinks;
	let certificates;
	let settingsChecks;
	const verify = async () => {
		const startOtherReads = ({ endpoints }) => {
			// A run can apply several plans. Its last one may only verify the changes of the earlier ones.
			const onlyVerifies = (plan.stages[0]?.kind ?? 'verify') === 'verify';
			if ((0,plan_kind/* touchesMembers */.Zt)(plan) || (onlyVerifies && run.progress.changed))
				settingsChecks = checkSettingsInEffect(run, { plan, observed, sites }, endpoints);
			if (plan.stages.length === 0)
				return;
			peerLinks = readPeerLinks(endpoints, sites);
			if (!changesTlsFiles(plan))
				return;
			certificates = (0,expiry/* readMemberPems */.Oq)(sites);
			// `finish` gets the error. If the health check fails, nothing awaits this promise.
			certificates.catch(() => undefined);
		};
		const collector = (0,client_collector/* clientCollector */.f)(run, (0,client_collector/* probeFromHosts */.G)(run, sites), {
			earlierComparison: plan.stages.length === 0 ? (0,data/* observedComparison */.KQ)(observed) : comparisonAfterRestarts(run, plan),
			readDetails: async ({ verdict }) => {
				startOtherReads(verdict);
				return (0,raft_members/* findRaftMismatches */.N)(verdict, sites);
			},
		});
		const measureLatency = (0,read_latency/* latencyMeterOverSsh */.yR)(run.desired, sites);
		await (0,check/* requireHealthy */.FE)(run, { ...collector, measureLatency });
		// If no member was started or got a new certificate, the plan has already warned about missing links.
		if ((0,plan_kind/* touchesMembers */.Zt)(plan))
			await requirePeerLinks(run, sites, peerLinks);
		requireSettingsInEffect(run, (await settingsChecks) ?? []);
	};
	const finish = async () => {
		if (plan.stages.length === 0)
			await verify();
		(0,expiry/* recordCertificateExpiry */.K2)(run, (await certificates) ??
			observed.hosts
				.filter(isMember)
				.map((host) => (0,expiry/* observedPems */.EG)(host, sites.find(({ member }) => member === host.member)?.discovery)));
		await (0,commit_latency/* probeCommits */.t)(run, sites, (0,etcdctl/* requestTimeoutMs */.Hl)(run.desired, observed.hosts));
	};
	return { verify, finish };
};


/***/ }),

/***/ 89183:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {

__webpack_require__.d(__webpack_exports__, {
X: function() { return /* binding */ withMemberHistories; },
p: function() { return /* binding */ showUpgradeEvidence; }
});
var _cluster_desired_js__WEBPACK_IMPORTED_MODULE_14__ = __webpack_require__(90672);
var _cluster_version_js__WEBPACK_IMPORTED_MODULE_11__ = __webpack_require__(98898);
var _etcd_settings_settings_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(42445);
var _failure_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(1633);
var _health_finding_js__WEBPACK_IMPORTED_MODULE_15__ = __webpack_require__(91071);
var _host_start_history_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(33555);
var _plan_plan_js__WEBPACK_IMPORTED_MODULE_3__ = __webpack_require__(48720);
var _plan_release_point_of_no_return_js__WEBPACK_IMPORTED_MODULE_4__ = __webpack_require__(66128);
var _plan_release_staged_settings_js__WEBPACK_IMPORTED_MODULE_5__ = __webpack_require__(21745);
var _plan_stage_js__WEBPACK_IMPORTED_MODULE_12__ = __webpack_require__(74445);
var _plan_state_current_member_js__WEBPACK_IMPORTED_MODULE_6__ = __webpack_require__(68763);
var _plan_state_versions_js__WEBPACK_IMPORTED_MODULE_13__ = __webpack_require__(80572);
var _report_upgrade_evidence_js__WEBPACK_IMPORTED_MODULE_7__ = __webpack_require__(92694);
var _health_check_js__WEBPACK_IMPORTED_MODULE_8__ = __webpack_require__(94517);
var _health_host_collector_js__WEBPACK_IMPORTED_MODULE_9__ = __webpack_require__(46902);
var _run_js__WEBPACK_IMPORTED_MODULE_10__ = __webpack_require__(19240);
// A rollout of a new version or new settings can pause after some members (the input `stop-after`). This file
// gathers the evidence for continuing it: whether the updated members have crashed, and their health.
















const withMemberHistories = async (observed, sites, previous, draft) => {
	const versions = memberVersions(observed);
	// If the last member on the old version is lost, only the plan shows that the others have been upgraded.
	const [upgrade] = draft?.kind === 'ready' ? (0,_plan_release_point_of_no_return_js__WEBPACK_IMPORTED_MODULE_4__/* .completedUpgrades */ .df)((0,_plan_plan_js__WEBPACK_IMPORTED_MODULE_3__/* .stepsIn */ .FZ)(draft)) : [];
	const isUpgraded = (version) => versions.some((other) => (0,_cluster_version_js__WEBPACK_IMPORTED_MODULE_11__/* .isDowngrade */ .qk)([version], other.version)) ||
		(upgrade !== undefined && !upgrade.isMinorGuessed && (0,_cluster_version_js__WEBPACK_IMPORTED_MODULE_11__/* .compareMinors */ .I2)(version, `${upgrade.from}.0`) > 0);
	if (draft && !versions.some(({ version }) => isUpgraded(version)) && !dependsOnHistories(draft))
		return observed;
	const replies = await Promise.all(versions.flatMap(({ member, version }) => sites.filter((site) => site.member === member).map((site) => readHistory(site, version))));
	// Keeps the history of an upgraded member, and that of a version that crashed and no longer runs.
	const histories = replies
		.map(({ release }) => release)
		.filter(({ member, version, crashes = 0 }) => versions.some((current) => current.member === member && current.version === version)
		? isUpgraded(version) || version === previous?.upgrade?.to
		: crashes > 0);
	const hasData = ({ member }) => observed.hosts.some((host) => host.member === member && (host.hasMemberData || (0,_plan_state_current_member_js__WEBPACK_IMPORTED_MODULE_6__/* .ourMemberHoldsData */ .fm)(host)));
	// A replacement inherits the staged settings' crashes from its host's journal, which blocks a later step.
	const joining = draft?.kind === 'ready' ? (0,_plan_stage_js__WEBPACK_IMPORTED_MODULE_12__/* .membersIn */ .Jp)((0,_plan_plan_js__WEBPACK_IMPORTED_MODULE_3__/* .allStages */ .Dk)(draft), 'join') : [];
	const settingsHistories = replies
		.map(({ settings }) => settings)
		.filter((history) => hasData(history) || (history.state === 'staged' && joining.includes(history.member)));
	return { ...observed, ...(histories.length > 0 && { histories }), settingsHistories };
};
const dependsOnHistories = (plan) => plan.kind === 'ready' &&
	[
		...(plan.remaining ?? []),
		...(0,_plan_release_staged_settings_js__WEBPACK_IMPORTED_MODULE_5__/* .membersRestartedFor */ .vz)((0,_plan_plan_js__WEBPACK_IMPORTED_MODULE_3__/* .allStages */ .Dk)(plan), 'release'),
		...(0,_plan_release_staged_settings_js__WEBPACK_IMPORTED_MODULE_5__/* .membersWithNewUnit */ ._c)((0,_plan_plan_js__WEBPACK_IMPORTED_MODULE_3__/* .allStages */ .Dk)(plan)),
		...(0,_plan_stage_js__WEBPACK_IMPORTED_MODULE_12__/* .membersIn */ .Jp)((0,_plan_plan_js__WEBPACK_IMPORTED_MODULE_3__/* .allStages */ .Dk)(plan), 'remove'),
	].length > 0;
const readHistory = (site, version) => (0,_host_start_history_js__WEBPACK_IMPORTED_MODULE_2__/* .readMemberHistory */ .D3)(site, version).catch((error) => {
	const release = { member: site.member, version, unread: (0,_failure_js__WEBPACK_IMPORTED_MODULE_1__/* .errorClause */ .Y7)(error) };
	return { release, settings: { ...release, state: 'unknown' } };
});
const memberVersions = ({ hosts, cluster }) => hosts.map((host) => ({ member: host.member, version: (0,_plan_state_versions_js__WEBPACK_IMPORTED_MODULE_13__/* .currentVersionOf */ .dd)(host, cluster) }));
const showUpgradeEvidence = async (run, sites, observed, draft) => {
	const pending = draft.kind === 'ready'
		? [...(0,_plan_release_staged_settings_js__WEBPACK_IMPORTED_MODULE_5__/* .membersRestartedFor */ .vz)((0,_plan_plan_js__WEBPACK_IMPORTED_MODULE_3__/* .allStages */ .Dk)(draft), 'unit'), ...(draft.remaining ?? [])]
		: [];
	const histories = observed.histories ?? (0,_plan_release_staged_settings_js__WEBPACK_IMPORTED_MODULE_5__/* .historiesOfUpdatedMembers */ .CM)(observed, pending);
	if (histories.length === 0)
		return;
	const { desired } = run;
	const members = currentMembers(desired, observed);
	const singleCheck = (0,_run_js__WEBPACK_IMPORTED_MODULE_10__/* .withDesired */ .Be)(run, {
		...desired,
		members,
		operation: 'health',
		mode: 'do',
		health: { ...desired.health, timeoutMs: 0 },
	});
	const memberSites = sites.filter(({ member }) => members.some(({ name }) => name === member));
	const resultOrError = await (0,_health_check_js__WEBPACK_IMPORTED_MODULE_8__/* .assessHealth */ .XH)(singleCheck, (0,_health_host_collector_js__WEBPACK_IMPORTED_MODULE_9__/* .hostCollector */ .k)(singleCheck, memberSites)).catch((error) => (0,_failure_js__WEBPACK_IMPORTED_MODULE_1__/* .errorClause */ .Y7)(error));
	run.signal.throwIfAborted();
	const evidence = memberVersions(observed).map(({ member, version }) => ({
		member,
		version,
		// Without histories of a version change, the rollout is one of settings.
		...(observed.histories === undefined && { ofSettings: true }),
		history: histories.find((history) => history.member === member),
		...healthOf(member, resultOrError),
	}));
	run.progress.upgradeEvidence = evidence;
	for (const line of (0,_report_upgrade_evidence_js__WEBPACK_IMPORTED_MODULE_7__/* .evidenceLines */ .p)(evidence))
		run.ci.info(line);
};
const currentMembers = (desired, { hosts, cluster }) => (0,_cluster_desired_js__WEBPACK_IMPORTED_MODULE_14__/* .stayingAndLeavingMembers */ .KB)(desired).flatMap((member) => {
	const host = hosts.find((candidate) => candidate.member === member.name);
	const isListed = cluster?.members.some(({ name }) => name === member.name) ?? true;
	return isListed ? (host ? (0,_etcd_settings_settings_js__WEBPACK_IMPORTED_MODULE_0__/* .atCurrentAddress */ .D2)(member, host) : member) : [];
});
const healthOf = (member, resultOrError) => {
	if (typeof resultOrError === 'string')
		return { findings: [`not checked: ${resultOrError}`] };
	const { findings, endpoints } = resultOrError.verdict;
	const endpoint = endpoints.find(({ name }) => name === member);
	if (endpoint === undefined)
		return { findings: ['not checked: it is not in the member list'] };
	const metrics = resultOrError.readings.members?.[endpoints.indexOf(endpoint)]?.metrics;
	return {
		findings: findings
			// An unfinished upgrade and a past outage say nothing about the release. Crashes have their own column.
			.filter(({ kind }) => kind !== 'cluster-version' && kind !== 'recent-outage')
			.filter(({ members }) => members.length === 0 || members.includes(member))
			.map(_health_finding_js__WEBPACK_IMPORTED_MODULE_15__/* .causeWithEvidence */ .tw),
		latencyMs: endpoint.healthy ? endpoint.latencyMs : undefined,
		memoryBytes: metrics?.ok ? metrics.value.memoryBytes : undefined,
	};
};


/***/ }),

/***/ 14975:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {

__webpack_require__.d(__webpack_exports__, {
Aq: function() { return /* binding */ observeHosts; },
Bq: function() { return /* binding */ withCluster; }
});
/* unused harmony export clusterLines */
var _ci_port_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(27549);
var _cluster_observed_js__WEBPACK_IMPORTED_MODULE_16__ = __webpack_require__(96556);
var _cluster_operations_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(10682);
var _cluster_request_js__WEBPACK_IMPORTED_MODULE_15__ = __webpack_require__(92767);
var _cluster_status_answers_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(51286);
var _failure_js__WEBPACK_IMPORTED_MODULE_3__ = __webpack_require__(1633);
var _observe_observe_js__WEBPACK_IMPORTED_MODULE_4__ = __webpack_require__(97606);
var _observe_users_js__WEBPACK_IMPORTED_MODULE_5__ = __webpack_require__(88512);
var _plan_state_current_member_js__WEBPACK_IMPORTED_MODULE_6__ = __webpack_require__(68763);
var _plan_state_installation_js__WEBPACK_IMPORTED_MODULE_7__ = __webpack_require__(34321);
var _time_format_js__WEBPACK_IMPORTED_MODULE_8__ = __webpack_require__(56622);
var _certificates_client_tls_js__WEBPACK_IMPORTED_MODULE_9__ = __webpack_require__(51055);
var _ending_why_it_failed_js__WEBPACK_IMPORTED_MODULE_10__ = __webpack_require__(67443);
var _locate_for_changes_js__WEBPACK_IMPORTED_MODULE_11__ = __webpack_require__(38470);
var _locate_sites_js__WEBPACK_IMPORTED_MODULE_12__ = __webpack_require__(33680);
var _run_js__WEBPACK_IMPORTED_MODULE_13__ = __webpack_require__(19240);
var _sessions_js__WEBPACK_IMPORTED_MODULE_14__ = __webpack_require__(62853);

















const withCluster = (initialRun, work) => {
	const { operation, mode } = initialRun.desired;
	// Only the service and its files show whether a member would start again.
	if (!_cluster_operations_js__WEBPACK_IMPORTED_MODULE_1__/* .OPERATIONS */ .xb[operation].configuresMembers && !(0,_cluster_operations_js__WEBPACK_IMPORTED_MODULE_1__/* .isRestartOperation */ .fp)(operation)) {
		return (0,_sessions_js__WEBPACK_IMPORTED_MODULE_14__/* .withLocatedMembers */ .uA)(initialRun, (run, sites, cleanupSites) => work(async () => ({ run, sites, cleanupSites, observed: await observeHosts(run, sites) })));
	}
	return (0,_sessions_js__WEBPACK_IMPORTED_MODULE_14__/* .withSessions */ .sH)(initialRun, (sessions, cleanupSessions) => {
		const assumed = (0,_cluster_request_js__WEBPACK_IMPORTED_MODULE_15__/* .withLayouts */ .E)(initialRun.desired);
		const find = (0,_locate_for_changes_js__WEBPACK_IMPORTED_MODULE_11__/* .createMemberFinder */ .T)((0,_run_js__WEBPACK_IMPORTED_MODULE_13__/* .withDesired */ .Be)(initialRun, assumed), sessions);
		const observeCluster = () => initialRun.group(TITLE, async () => {
			const { desired, ...found } = await find();
			const { sites } = found;
			const run = (0,_run_js__WEBPACK_IMPORTED_MODULE_13__/* .withDesired */ .Be)(initialRun, desired);
			const observed = await (0,_observe_users_js__WEBPACK_IMPORTED_MODULE_5__/* .withObservedUsers */ .R5)(desired, found, run.inputs.secrets.userPasswords, (site) => (0,_certificates_client_tls_js__WEBPACK_IMPORTED_MODULE_9__/* .userCallOptions */ .Ge)(run, site));
			logHosts(initialRun, observed);
			logCluster(initialRun, observed);
			return {
				run,
				sites,
				cleanupSites: (0,_locate_sites_js__WEBPACK_IMPORTED_MODULE_12__/* .overSessions */ .ok)(sites, cleanupSessions),
				observed,
			};
		});
		const guess = { run: initialRun, sites: (0,_locate_sites_js__WEBPACK_IMPORTED_MODULE_12__/* .locatedByInputs */ .r1)(assumed, sessions).sites };
		return mode === 'plan' ? work(observeCluster) : runWithLocks(guess, observeCluster, work);
	});
};
const TITLE = 'Inspect the hosts';
const requiredLocks = ({ run, sites }) => (0,_locate_sites_js__WEBPACK_IMPORTED_MODULE_12__/* .locksToTake */ .Rw)({ desired: (0,_cluster_request_js__WEBPACK_IMPORTED_MODULE_15__/* .withLayouts */ .E)(run.desired), sites });
const lockNames = (lockable) => requiredLocks(lockable)
	.map(({ serviceName }) => serviceName)
	.join();
const runWithLocks = async (guess, observeCluster, work, isFirstGuess = true) => {
	const state = { wasLocked: false };
	const corrected = await (0,_sessions_js__WEBPACK_IMPORTED_MODULE_14__/* .withLocks */ .X6)(guess.run, requiredLocks(guess), async () => {
		state.wasLocked = true;
		const first = await observeCluster();
		if (lockNames(first) !== lockNames(guess))
			return first;
		// `work` gets this observation on its first call, and a new one on each later call.
		const reusable = [first];
		await (0,_ending_why_it_failed_js__WEBPACK_IMPORTED_MODULE_10__/* .withFailureExplained */ .jz)(first.run, first.sites, () => work(async () => reusable.pop() ?? observeCluster()));
		return undefined;
	}).catch(async (error) => {
		// If only a port identifies the cluster, the refused lock may be another cluster's: observe without it.
		const { serviceName, peerPort, clientPort } = guess.run.inputs.explicitLayout;
		if (state.wasLocked || serviceName !== undefined || (peerPort ?? clientPort) === undefined)
			throw error;
		const unlocked = await observeCluster();
		if (lockNames(unlocked) === lockNames(guess))
			throw error;
		return unlocked;
	});
	if (corrected === undefined)
		return;
	if (isFirstGuess)
		return runWithLocks(corrected, observeCluster, work, false);
	throw new _failure_js__WEBPACK_IMPORTED_MODULE_3__/* .Failure */ .HR({
		what: 'the service that runs the members changed during this run',
		state: 'this run changed nothing',
		...(0,_failure_js__WEBPACK_IMPORTED_MODULE_3__/* .retryWithOtherInputs */ .OC)('set service-name'),
	});
};
const observeHosts = (run, sites) => run.group(TITLE, async () => {
	const observed = await (0,_observe_observe_js__WEBPACK_IMPORTED_MODULE_4__/* .observe */ .lB)(run.desired, sites);
	// Members that a search found were logged by that search.
	if (!sites.some(({ discovery }) => discovery))
		logHosts(run, observed);
	logCluster(run, observed);
	return observed;
});
const NOTABLE_SKEW_MS = 1000;
const logHosts = ({ ci }, { hosts }) => {
	for (const host of hosts) {
		const { member, container, service, hasMemberData, clockSkewMs, clockErrorMs } = host;
		const isRunning = container === undefined ? service.activeState === 'active' && hasMemberData : Boolean(host.process);
		const isSkewed = Math.abs(clockSkewMs) - clockErrorMs >= NOTABLE_SKEW_MS;
		const offset = `clock ${clockSkewMs < 0 ? 'behind' : 'ahead'} by ${(0,_time_format_js__WEBPACK_IMPORTED_MODULE_8__/* .formatDuration */ .a3)(Math.abs(clockSkewMs))}`;
		const line = `${member}: ${summarizeHost(host)}${isSkewed || ci.debugging ? `, ${offset}` : ''}`;
		if (isRunning && !isSkewed)
			ci.debug(line);
		else if (service.loadState === 'not-found' && !hasMemberData && !isSkewed)
			(0,_ci_port_js__WEBPACK_IMPORTED_MODULE_0__/* .logDetail */ .Sg)(ci, line);
		else
			ci.info(line);
	}
};
const logCluster = ({ ci, progress }, observed) => {
	progress.before ??= observed.cluster?.statuses;
	for (const line of clusterLines(observed)) {
		if (observed.silentMembers?.length)
			ci.info(line);
		else
			(0,_ci_port_js__WEBPACK_IMPORTED_MODULE_0__/* .logDetail */ .Sg)(ci, line);
	}
};
const clusterLines = ({ cluster, silentMembers = [], }) => {
	const refusing = silentMembers.filter(({ reason }) => (0,_cluster_status_answers_js__WEBPACK_IMPORTED_MODULE_2__/* .authenticationRefusal */ .dz)(reason) !== undefined);
	const unanswered = silentMembers.length > 0 ? 'no cluster answers' : 'no running cluster was found';
	const noCluster = refusing.length > 0 ? 'the cluster denies access to this action' : unanswered;
	return [
		...silentMembers.map((one) => `${one.member}: its etcd ${refusing.includes(one) ? 'refuses the login' : 'does not answer'}: ${one.reason}`),
		cluster ? `${(0,_cluster_observed_js__WEBPACK_IMPORTED_MODULE_16__/* .clusterNamed */ .Q)(cluster.clusterId)} answers` : noCluster,
	];
};
const describeMissingData = (host) => host.isMovingData
	? 'its data is being moved'
	: (0,_plan_state_current_member_js__WEBPACK_IMPORTED_MODULE_6__/* .ourMemberHoldsData */ .fm)(host)
		? `its unit has the data in ${(0,_plan_state_current_member_js__WEBPACK_IMPORTED_MODULE_6__/* .currentMemberOn */ .Pv)(host)?.dataDir}`
		: 'no data';
const summarizeHost = (host) => {
	const { machine, service, binaries, hasMemberData, container } = host;
	const { foundUnitPath } = (0,_plan_state_installation_js__WEBPACK_IMPORTED_MODULE_7__/* .installationOn */ .ae)(host);
	if (container !== undefined)
		return `${machine}, ${container}, ${host.process ? 'running' : 'stopped'}`;
	return [
		machine,
		binaries.etcd ? `etcd ${binaries.etcd.version || '(does not run)'}` : 'no etcd',
		service.loadState === 'not-found' ? 'no service' : `service ${service.activeState}`,
		...(foundUnitPath ? [`started by ${foundUnitPath}`] : []),
		hasMemberData ? 'member data' : describeMissingData(host),
	].join(', ');
};


/***/ })

};
;
if (globalThis.etcdDeployBuild !== 'aa9cbc0be772f312765f13b61e37b7956add92869ac99f7a20c2bbab7eaa38fb') throw new Error('etcd-deploy was updated during this run; run it again');
