"use strict";
exports.id = 537;
exports.ids = [537];
exports.modules = {

/***/ 30050:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {


// EXPORTS
__webpack_require__.d(__webpack_exports__, {
  replayFile: function() { return /* binding */ replayFile; }
});

var external_node_fs_ = __webpack_require__(73024);
var failure = __webpack_require__(1633);
var source = __webpack_require__(74540);
var error_layout = __webpack_require__(96216);
var make_plan = __webpack_require__(90653);
var plan_plan = __webpack_require__(48720);
var record = __webpack_require__(75406);
var approval = __webpack_require__(13192);
var steps_deletions = __webpack_require__(5516);
var steps_digest = __webpack_require__(29453);
var host_notices = __webpack_require__(50479);
var publish = __webpack_require__(59834);
;// CONCATENATED MODULE: ./src/report/compare-plans.ts

const WORDING = [
	'summary',
	'reason',
	'note',
	'notes',
	'warnings',
	'clientEffects',
	'openEnd',
	'problem',
	'next',
	'what',
	'detail',
];
const DERIVED = ['diff', 'anew', 'restartsNext'];
const EMPTY_FIELDS = { files: [], later: [] };
const comparePlans = (reported, replayed) => {
	const differences = [];
	const unreported = new Set();
	const compare = (before, after, path) => {
		if (!(0,publish/* isObjectOrArray */.Ev)(before) ||
			!(0,publish/* isObjectOrArray */.Ev)(after) ||
			Array.isArray(before) !== Array.isArray(after)) {
			if (before !== after)
				differences.push(`${path}: was ${jsonOrMissing(before)}, is ${jsonOrMissing(after)}`);
			return;
		}
		for (const name of new Set([...Object.keys(before), ...Object.keys(after)])) {
			if (Array.isArray(before) || name in before)
				compare(before[name], after[name], `${path}.${name}`);
			else
				unreported.add(`${path.replace(/\.\d{1,9}/g, '[]')}.${name}`);
		}
	};
	compare(withoutWording({ ...EMPTY_FIELDS, ...reported }), withoutWording({ ...EMPTY_FIELDS, ...replayed }), 'plan');
	return { differences, unreported: [...unreported] };
};
const withoutWording = (value) => {
	if (!(0,publish/* isObjectOrArray */.Ev)(value))
		return value;
	if (Array.isArray(value))
		return value.map(withoutWording);
	return Object.fromEntries(Object.entries(value)
		.filter(([name, inner]) => inner !== undefined && !WORDING.includes(name) && !DERIVED.includes(name))
		.map(([name, inner]) => [name, withoutWording(inner)]));
};
const jsonOrMissing = (value) => (value === undefined ? 'missing' : JSON.stringify(value));

var json = __webpack_require__(32794);
var lines = __webpack_require__(98774);
var outlook = __webpack_require__(3573);
var report_recorded = __webpack_require__(48227);
;// CONCATENATED MODULE: ./src/report/replay.ts













const replay = (text) => {
	const report = parseReport(text);
	try {
		return replanAndCompare(report);
	}
	catch (cause) {
		const what = 'no plan can be made from this report';
		throw new failure/* Failure */.HR({ what, why: (0,failure/* errorClause */.Y7)(cause), cause });
	}
};
const replanAndCompare = ({ recorded, plan, planDigest: digest }) => {
	const facts = (0,report_recorded/* parseRecorded */.U)(recorded);
	const { now, hides: isPartial } = facts;
	const [runDesired, observed] = [(0,record/* recordedInputs */.KQ)(facts), (0,record/* fromRecordedObservation */.B_)(facts.observed)];
	const replanned = (0,make_plan/* planRun */.nY)(runDesired, observed, { now: new Date(now) });
	// With `expect-plan`, the run made only the deletions that the digest approved, so the replay does too.
	const approvedPlan = digest ? limitedByDigest(digest, replanned, runDesired, observed) : undefined;
	const shown = (0,plan_plan/* shownPlan */.vJ)((0,host_notices/* withHostNotices */.m)(approvedPlan ?? replanned.plan, runDesired, observed));
	const newDigest = (0,steps_digest/* planDigest */.Gb)(replanned.plan, replanned.target, { runDesired, hosts: observed.hosts });
	const { differences, unreported } = comparePlans(plan, (0,json/* planJson */.iY)(shown));
	const same = differences.length === 0;
	return {
		same,
		lines: [
			...(0,lines/* planLines */.HN)(shown, (0,outlook/* planContext */.nV)(runDesired, observed)),
			...(same
				? ['The plan is the same as in the report.']
				: ['The plan differs from the one in the report:', ...differences.map((line) => `  ${line}`)]),
			...(unreported.length > 0 ? [`Not in the report, and so not compared: ${unreported.join(', ')}.`] : []),
			...(approvedPlan || newDigest === (digest ?? '')
				? []
				: [
					`The digest of the report is ${digest}, this one is ${newDigest}. Digests can differ between releases.`,
				]),
			...(isPartial
				? ['The report leaves out values that may be secret: plans that need them may differ.']
				: []),
		],
	};
};
const limitedByDigest = (digest, { plan, target }, runDesired, observed) => {
	if (plan.kind === 'blocked')
		return undefined;
	const deletions = (0,approval/* approvedDeletions */.n)(digest, { plan, target }, runDesired, observed);
	return deletions && (0,steps_deletions/* limitDeletions */.bY)(plan, deletions);
};
const parseReport = (text) => {
	let report;
	try {
		report = (JSON.parse(text.trim()) ?? {});
	}
	catch (cause) {
		throw new failure/* Failure */.HR({ what: 'this is not a report', why: 'it is not JSON', next: GIVE_A_REPORT, cause });
	}
	if (report.schema !== json/* REPORT_SCHEMA */.DC) {
		const why = report.schema === undefined ? 'it has no schema field' : `its schema is ${String(report.schema)}`;
		throw new failure/* Failure */.HR({ what: 'this report cannot be replayed', why, next: GIVE_A_REPORT });
	}
	if (!report.recorded || !report.plan) {
		throw new failure/* Failure */.HR({
			what: 'there is nothing to replay',
			why: 'the run of this report made no plan, or an older release wrote it',
			next: GIVE_A_REPORT,
		});
	}
	return report;
};
const GIVE_A_REPORT = 'give the JSON report of a deploy or plan (output report)';

var src_text = __webpack_require__(48992);
;// CONCATENATED MODULE: ./src/replay.ts






const DIFFERS = 1;
const NO_REPORT = 2;
const replayFile = (path) => {
	try {
		const { lines, same } = replay(readReport(path));
		for (const line of lines)
			process.stdout.write(`${(0,src_text/* escapeInvisible */.ts)(line)}\n`);
		return same ? 0 : DIFFERS;
	}
	catch (error) {
		process.stderr.write(`Error: ${(0,src_text/* escapeForLog */.zB)((0,error_layout/* layOutError */.B)(error, (text) => text))}\n`);
		return NO_REPORT;
	}
};
const readReport = (path) => {
	if (path === undefined) {
		throw new failure/* Failure */.HR({
			what: 'there is no report to replay',
			next: 'run etcd-deploy replay REPORT, with the JSON report of a run',
		});
	}
	try {
		return (0,source/* decodeUtf8OrUtf16 */.jt)((0,external_node_fs_.readFileSync)(path));
	}
	catch (cause) {
		throw new failure/* Failure */.HR({
			what: `cannot read ${path}`,
			why: cause instanceof Error ? cause.message : undefined,
			cause,
		});
	}
};


/***/ }),

/***/ 24747:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {

// ESM COMPAT FLAG
__webpack_require__.r(__webpack_exports__);

// EXPORTS
__webpack_require__.d(__webpack_exports__, {
  deploy: function() { return /* binding */ deploy; },
  planOrFinishDeploy: function() { return /* binding */ planOrFinishDeploy; },
  showDeployPlan: function() { return /* binding */ showDeployPlan; }
});

var why_it_failed = __webpack_require__(67443);
var observation = __webpack_require__(14975);
var run_run = __webpack_require__(19240);
var context = __webpack_require__(98655);
var layout_policy = __webpack_require__(74133);
var failure = __webpack_require__(1633);
var table = __webpack_require__(85541);
var blocked = __webpack_require__(81199);
var alarms = __webpack_require__(86439);
var plan_plan = __webpack_require__(48720);
var stage = __webpack_require__(74445);
var planners = __webpack_require__(27191);
var adopted = __webpack_require__(56266);
var digest = __webpack_require__(29453);
var load_executors = __webpack_require__(27690);
var credentials = __webpack_require__(82759);
;// CONCATENATED MODULE: ./src/run/deploy/requirements.ts













const requireDeployToPass = async (observation, plan) => {
	const { run, observed } = observation;
	requireCaInputs(run, observed, (0,plan_plan/* allStages */.Dk)(plan));
	const { missingKeyWarning } = run.inputs;
	if (missingKeyWarning && needsSigner(run, observed.hosts, (0,plan_plan/* allStages */.Dk)(plan)))
		run.ci.warning(missingKeyWarning);
	requireNoAlarms(observed, plan);
	if ((0,stage/* membersIn */.Jp)(plan.stages, ...UNBLOCKS_DEFRAG).length > 0)
		for (const warning of (0,alarms/* alarmsAfterRepair */.A)(observed.cluster))
			run.ci.warning(warning);
	await prefetchReleases(observation, plan, { next: [], state: failure/* NOTHING_CHANGED */.Dh });
};
const UNBLOCKS_DEFRAG = ['restore-cancel', 'revert-authentication'];
const requireNoAlarms = ({ cluster }, { stages }) => {
	if ((0,stage/* membersIn */.Jp)(stages, 'disarm', 'start', ...UNBLOCKS_DEFRAG).length > 0)
		return;
	const findings = (0,alarms/* alarmFindings */.u)(cluster);
	if (findings.length === 0)
		return;
	throw new failure/* Failure */.HR({
		what: 'the cluster is not healthy, and would not be after a deploy',
		...failure/* NOTHING_CHANGED */.Dh,
		next: failure/* FIX_LISTED_PROBLEMS */.LR,
		each: findings.map(blocked/* describeFinding */.jb),
		problems: (0,blocked/* findingsAsProblems */.bG)(findings),
		kinds: (0,failure/* kindsOf */.tG)(findings),
	});
};
const prefetchReleases = async ({ run, observed, sites }, plan, { next, state }) => {
	const itemsIn = (stages) => stages.flatMap((stage) => (stage.kind === 'fetch' ? stage.items : []));
	const stages = (0,plan_plan/* allStages */.Dk)(plan);
	const items = itemsIn(stages).filter(({ member, version }) => !itemsIn(next).some((other) => other.member === member && other.version === version));
	if (items.length === 0)
		return;
	const { createFileProvider, fetchRelease } = await (0,load_executors/* loadExecutors */.P)();
	const request = { desired: run.desired, observed, plan: { stages }, fileProvider: createFileProvider(run) };
	const siteOf = (name) => sites.find(({ member }) => member === name);
	await run.group('Check the releases', () => Promise.all(items.map(({ member, version }) => fetchRelease(request, siteOf(member), version))).catch((error) => {
		throw (0,context/* withState */.Q2)(error, state);
	}));
};
const requireCaInputs = ({ desired, inputs, progress }, { hosts }, stages = []) => {
	const problems = [
		(0,adopted/* runsWithoutCa */.PZ)(hosts) ? undefined : inputs.missingCa,
		needsSigner({ desired }, hosts, stages) ? inputs.missingKey : undefined,
	].filter((problem) => problem !== undefined);
	if (problems.length === 0)
		return;
	if (!progress.changed)
		progress.hasInvalidInput = true;
	throw new failure/* Failure */.HR((0,table/* invalidInputFacts */.j)(problems.length, problems, failure/* NOTHING_CHANGED */.Dh.state));
};
const needsSigner = ({ desired }, hosts, stages) => {
	return (hosts.every((host) => (0,layout_policy/* policyAfter */.ro)(desired, host).setsCertificate) ||
		(0,planners/* membersWithNewCertificate */.pw)(stages).length > 0 ||
		(0,credentials/* testsCertificateLogins */.n)({ desired }, stages));
};
const MAX_ATTEMPTS = 3;
const createLoopGuard = () => {
	const attempts = new Map();
	return (stages) => {
		const fingerprint = (0,digest/* workFingerprint */.Y3)(stages);
		const times = attempts.get(fingerprint) ?? 0;
		if (times === MAX_ATTEMPTS) {
			throw new failure/* Failure */.HR({
				what: 'the planned changes were made, but the same changes are still needed',
				...(0,failure/* retryAfter */.P9)('check the journals of all members'),
			});
		}
		attempts.set(fingerprint, times + 1);
	};
};

var request = __webpack_require__(92767);
var make_plan = __webpack_require__(90653);
var abort = __webpack_require__(2343);
;// CONCATENATED MODULE: ./src/run/deploy/settle.ts



const MAX_OBSERVATIONS = 4;
const RETRY_MS = 2000;
const observeUntilUnblocked = async (observe) => {
	const first = await observe();
	const { ci, signal, startedAt: now } = first.run;
	return retryWhileBlocked(first, ({ run, observed }) => (0,make_plan/* planRun */.nY)((0,request/* withLayouts */.E)(run.desired), observed, { now }).plan.kind === 'blocked', async () => {
		ci.info('the change of an earlier run is unconfirmed, and the obstacle may be temporary: checking again');
		await (0,abort/* pause */.v7)(RETRY_MS, signal);
		return observe();
	});
};
const retryWhileBlocked = async (first, isBlocked, again) => {
	let last = first;
	for (let attempts = 1; attempts < MAX_OBSERVATIONS && anyHostHasUnconfirmedChange(last.observed) && isBlocked(last); attempts++) {
		last = await again();
	}
	return last;
};
const anyHostHasUnconfirmedChange = ({ hosts }) => hosts.some(({ unconfirmed }) => unconfirmed);

var plan_kind = __webpack_require__(93095);
var snapshots = __webpack_require__(38941);
var client_files = __webpack_require__(85904);
var locate_sites = __webpack_require__(33680);
var settings_settings = __webpack_require__(42445);
var gateway = __webpack_require__(59594);
var observe = __webpack_require__(97606);
var hosts = __webpack_require__(7234);
var known_changes = __webpack_require__(7726);
;// CONCATENATED MODULE: ./src/run/deploy/authentication-status.ts






const withAuthenticationStatus = async ({ desired }, sites, observed, draft) => {
	const changesVersion = draft.kind === 'ready' && (0,plan_plan/* stepsIn */.FZ)(draft).some(({ upgrade }) => upgrade);
	if (!changesVersion || (0,known_changes/* isAuthenticationOn */.Y)(observed) !== undefined)
		return observed;
	const serving = (0,gateway/* memberSites */.$f)(desired, sites).find(({ member }) => observed.cluster?.statuses?.some((status) => status.member === member.name));
	if (serving === undefined)
		return observed;
	const member = (0,settings_settings/* atCurrentAddress */.D2)(serving.member, (0,hosts/* hostOf */.w)(observed, serving.member));
	const { authentication } = await (0,observe/* readAuthentication */.LT)({ ...serving, member });
	return authentication === undefined
		? observed
		: { ...observed, upgrade: { ...observed.upgrade, authentication } };
};

var cluster_addresses = __webpack_require__(52718);
var cluster_desired = __webpack_require__(90672);
var cluster_member = __webpack_require__(16918);
var network = __webpack_require__(26256);
var steps = __webpack_require__(14780);
;// CONCATENATED MODULE: ./src/run/deploy/connected-clients.ts








const clientLockoutCaveat = ({ desired }, observed, plan) => {
	if ((0,plan_plan/* stepsIn */.FZ)(plan).some(({ caStep }) => caStep !== undefined))
		return 'etcd does not report which CA they use';
	if ((0,steps/* pendingTlsSteps */.mK)(desired, observed).includes('close'))
		return 'nothing shows which of them use plain HTTP, and those that connect only now and then are missing';
	const enablesAuthentication = (0,plan_plan/* allStages */.Dk)(plan).some((stage) => stage.kind === 'authentication' && stage.items.some(({ isOn }) => isOn));
	return enablesAuthentication && observed.cluster ? 'etcd does not report whether they log in' : undefined;
};
const logConnectedClients = async (run, sites, caveat) => {
	const { desired } = run;
	const { members } = desired;
	const replies = await Promise.all((0,gateway/* memberSites */.$f)({ members: (0,cluster_desired/* stayingAndLeavingMembers */.KB)(desired) }, sites).map(({ member, site }) => (0,network/* readConnectedClients */.Oo)(site, (0,cluster_member/* portOf */.HM)(member.clientUrl)).then((found) => ({ member: site.member, found, why: 'ss is not installed' }), (error) => ({ member: site.member, found: undefined, why: (0,failure/* errorClause */.Y7)(error) }))));
	run.ci.info(`Clients connected now (${caveat}):`);
	for (const { member, found, why } of replies) {
		run.ci.info(`  ${member}: ${found === undefined ? `not known: ${why}` : describeClients(found, members)}`);
	}
};
const describeClients = ({ addresses, programs }, members) => {
	const memberAddresses = [...members.flatMap(cluster_addresses/* allAddressesOf */.dG), '127.0.0.1', '::1'];
	const others = addresses.filter((address) => !memberAddresses.includes(address));
	const localClients = programs.filter((name) => name !== 'etcd').map((name) => `${name} on its host`);
	return [...others, ...localClients].join(', ') || 'only members';
};

var decide = __webpack_require__(32384);
var final_checks = __webpack_require__(85532);
var expected_plan = __webpack_require__(12346);
;// CONCATENATED MODULE: ./src/run/deploy/first-stage.ts


const withSparedMember = ({ desired }, observed, previous) => {
	const sparedMember = previous?.sparedMember ?? observed.cluster?.statuses?.find(({ isLeader }) => isLeader)?.member;
	return desired.stopAfter === undefined || sparedMember === undefined
		? observed
		: { ...observed, sparedMember };
};
const withApprovedMembers = (run, proposal) => {
	const { stopAfter, mode, expectPlan, members } = run.desired;
	if (stopAfter === undefined || (mode === 'do' && expectPlan === ''))
		return proposal;
	const others = members.map(({ name }) => {
		const observed = { ...proposal.observed, sparedMember: name };
		return { observed, planned: (0,decide/* planFrom */.MI)(run, observed) };
	});
	const choices = [proposal, ...others].filter(isReady);
	if ((0,expected_plan/* checksExpectedPlan */.Xw)(run))
		return choices.find(({ observed, planned }) => (0,expected_plan/* approvedPlan */.XB)(run, observed, planned)) ?? proposal;
	run.progress.equivalentDigests = choices.map(({ observed, planned }) => (0,expected_plan/* digestOfRun */.Rg)(run, observed, planned));
	return proposal;
};
const isReady = (choice) => choice.planned.plan.kind === 'ready';

var upgrade_evidence = __webpack_require__(89183);
var in_force = __webpack_require__(87357);
var as_member = __webpack_require__(2831);
var connections = __webpack_require__(29403);
var etcdctl = __webpack_require__(63869);
var message = __webpack_require__(9568);
var query = __webpack_require__(79096);
var plan_steps = __webpack_require__(20973);
;// CONCATENATED MODULE: ./src/run/deploy/verify-tls.ts













const socketsThatNeedTls = ({ etcd }, member, host) => {
	const settings = (0,settings_settings/* knownSettings */.Xd)(host) ?? [];
	const forClients = (0,in_force/* socketsOf */.mg)(settings, 'listen-client-urls');
	const isLocal = ({ address }) => (0,cluster_addresses/* isLoopbackAddress */.Ow)(address);
	const keepsLocal = etcd.localHttpListener || forClients.some((socket) => socket.isPlain && isLocal(socket));
	const all = [
		...(0,in_force/* socketsIn */.GJ)(`${member.clientUrl},${member.peerUrl}`),
		...(0,in_force/* socketsOf */.mg)(settings, 'listen-peer-urls'),
		...forClients,
	].filter((socket) => !(keepsLocal && isLocal(socket) && forClients.some(({ port }) => port === socket.port)));
	const reachable = all.map(({ address, port }) => ({
		address: (0,in_force/* isEveryAddress */.SW)(address) ? '127.0.0.1' : address,
		port,
	}));
	return [...new Map(reachable.map((socket) => [`${socket.address} ${socket.port}`, socket])).values()];
};
const checkPlainHttpRefused = async (site, sockets) => {
	const targets = sockets.map(({ address, port }) => ({
		address: (0,cluster_addresses/* locallyReachableAddress */.cI)(site.detours, address),
		port,
	}));
	const answers = await (0,connections/* probePlainHttp */.$)(site, targets);
	const where = (answer) => sockets.filter((_, at) => answers[at] === answer).map(({ address, port }) => `port ${port} of ${address}`);
	return {
		problems: where('answers').map((socket) => `it answers plain HTTP at ${socket}`),
		unchecked: where('unknown').map((socket) => `whether plain HTTP is disabled at ${socket}`),
	};
};
const checkTlsServed = async (site, { clientUrl }) => {
	if (!(0,cluster_member/* isPlainUrl */.Aj)(clientUrl))
		return { problems: [], unchecked: [] };
	const endpoint = (0,cluster_member/* withScheme */.GV)(clientUrl, 'https');
	if (!(0,as_member/* canQuery */.Nt)(site))
		return { problems: [], unchecked: [`whether it serves at ${endpoint}`] };
	const status = await (0,query/* queryEndpoint */._L)({ run: (0,etcdctl/* etcdctlOn */.z$)(site), access: { endpoint } }, query/* STATUS */.XQ);
	return { problems: status.ok ? [] : [`it does not answer at ${endpoint}: ${status.reason}`], unchecked: [] };
};
const requireRequestedTls = async ({ ci, progress, desired }, sites, observed) => {
	const { tls } = desired;
	if (tls === undefined)
		return;
	const results = await Promise.all((0,gateway/* memberSites */.$f)(desired, sites).map(async ({ member, site }) => ({
		name: member.name,
		...(await (tls === 'only'
			? checkPlainHttpRefused(site, socketsThatNeedTls(desired, member, (0,hosts/* hostOf */.w)(observed, member)))
			: checkTlsServed(site, member))),
	})));
	const problems = results.flatMap(({ name, problems }) => problems.map((text) => `${name}: ${text}`));
	if (problems.length > 0) {
		throw new failure/* Failure */.HR({
			what: `tls: ${tls} is not in effect`,
			why: problems.join('; '),
			state: 'every endpoint is healthy',
			next: 'compare its URLs and TLS files with systemctl cat of the service and the first lines that etcd logs',
			kinds: ['tls-not-in-force'],
		});
	}
	const notes = (0,plan_steps/* mergeSentences */.r2)(results.flatMap(({ name, unchecked }) => unchecked.map((what) => (0,message/* ofMember */.mB)(name, `could not check ${what}`))));
	for (const note of notes)
		ci.info(note);
	if (notes.length === 0)
		ci.info(`every member serves TLS${tls === 'only' ? ', and refuses plain HTTP from the network' : ''}`);
	else if (progress.verdict)
		progress.verdict = { ...progress.verdict, notes: [...(progress.verdict.notes ?? []), ...notes] };
};

;// CONCATENATED MODULE: ./src/run/deploy/step.ts

















const planStep = async (observation, previous) => {
	const { run, sites } = observation;
	const { operation, mode } = run.desired;
	requireCaInputs(run, observation.observed);
	const seen = withSparedMember(run, observation.observed, previous);
	const draft = (0,decide/* planFrom */.MI)(run, seen);
	const withHistories = operation === 'deploy' ? await (0,upgrade_evidence/* withMemberHistories */.X)(seen, sites, previous?.plan, draft.plan) : seen;
	const observed = await withAuthenticationStatus(run, sites, withHistories, draft.plan);
	if (mode === 'plan')
		await (0,upgrade_evidence/* showUpgradeEvidence */.p)(run, sites, observed, draft.plan);
	let proposal = { observed, planned: observed === seen ? draft : (0,decide/* planFrom */.MI)(run, observed) };
	if (dependsOnSnapshots(proposal.planned.plan, observed)) {
		const withSnapshots = { ...observed, snapshots: await (0,snapshots/* snapshotsForPlan */.al)(run, sites) };
		proposal = { observed: withSnapshots, planned: (0,decide/* planFrom */.MI)(run, withSnapshots) };
	}
	return previous ? proposal : withApprovedMembers(run, proposal);
};
const dependsOnSnapshots = (plan, { hosts }) => (0,plan_kind/* planKind */.yM)(plan) === 'bootstrap'
	? hosts.some(({ snapshotDir }) => snapshotDir?.empty !== true)
	: plan.kind === 'ready' && (0,stage/* membersIn */.Jp)((0,plan_plan/* allStages */.Dk)(plan), 'snapshot').length > 0;
const approveStep = async ({ run, sites }, { observed, planned }, previous) => {
	const decision = (0,decide/* decideNextStep */.Ay)(run, observed, previous, planned);
	await run.terminal?.checkNewHosts(run, decision.plan, observed);
	const caveat = previous ? undefined : clientLockoutCaveat(run, observed, decision.plan);
	if (caveat !== undefined)
		await logConnectedClients(run, sites, caveat);
	return decision;
};
const hasAbandonedFiles = ({ hosts }) => hosts.some(({ hasLeftoverFiles, hasNewData }) => hasLeftoverFiles || hasNewData);
const newStepApplier = () => {
	const requireProgress = createLoopGuard();
	const rolledBack = [];
	return async (observation, { plan, target, wasPlanPrinted }, previous) => {
		const { observed } = observation;
		const stages = (0,stage/* stagesBeforeReplan */.tX)(plan.stages);
		const unchangedState = (0,blocked/* describeStateBeforeStep */.OE)(previous?.plan);
		requireProgress(stages);
		requireCaInputs(observation.run, observed, (0,plan_plan/* allStages */.Dk)(plan));
		// A printed plan is a new one, so the etcd releases that it needs have not been downloaded yet.
		if (wasPlanPrinted)
			await prefetchReleases(observation, plan, { next: stages, state: unchangedState });
		const run = (0,run_run/* withDesired */.Be)(observation.run, target);
		const sites = (0,locate_sites/* sitesForStep */.wp)(observation.sites, { target, stages, observed });
		const checks = (0,final_checks/* finalChecks */.e)(run, { plan, observed, sites });
		if (stages.length > 0 || hasAbandonedFiles(observed)) {
			const { applyStep } = await (0,load_executors/* loadExecutors */.P)();
			const cleanupSites = (0,locate_sites/* sitesForStep */.wp)(observation.cleanupSites, { target, stages, observed });
			const hosts = { observed, sitesBefore: observation.sites, sites, cleanupSites, rolledBack };
			const verify = async () => {
				// The bootstrap markers outlast this call, so a run that resumes after a kill makes it too.
				if ((0,plan_kind/* planKind */.yM)(plan) === 'bootstrap')
					await run.terminal?.afterBootstrap(run);
				await checks.verify();
			};
			await applyStep(run, { ...hosts, unchangedState, plan, stages, verify });
		}
		run.progress.rolledBack = rolledBack;
		run.progress.applied = [...(run.progress.applied ?? []), ...stages];
		return { run, sites, observed, checks, wasCleanup: stages.length < plan.stages.length };
	};
};
const verifyAndFinish = async ({ run, sites, observed, checks }) => {
	await checks.finish();
	await requireRequestedTls(run, sites, observed);
	await (0,client_files/* issueClientCertificates */.d)(run, sites);
};

;// CONCATENATED MODULE: ./src/run/deploy/deploy.ts






const deploy = (initialRun, withObserver = observation/* withCluster */.Bq) => withObserver(initialRun, async (observe) => {
	const apply = newStepApplier();
	for (let previous;;) {
		const observation = await observeUntilUnblocked(observe);
		const { observed, decision } = await observation.run.group(previous ? 'Plan the rest' : 'Plan', async () => {
			const proposal = await planStep(observation, previous);
			return { ...proposal, decision: await approveStep(observation, proposal, previous) };
		});
		// The stages need the members' histories, which planning has added to `observed`.
		const step = await apply({ ...observation, observed }, decision, previous);
		if (step.wasCleanup)
			continue;
		if (decision.target.isFinal) {
			await verifyAndFinish(step);
			return recordRemaining(observation.run, decision.plan);
		}
		previous = decision;
	}
});
const showDeployPlan = (initialRun) => (0,observation/* withCluster */.Bq)(initialRun, async (observe) => {
	const observation = await observe();
	recordRemaining(observation.run, (await planAndShow(observation)).plan);
});
const planAndShow = async (observation) => {
	const decision = await observation.run.group('Plan', async () => approveStep(observation, await planStep(observation)));
	await requireDeployToPass(observation, decision.plan);
	return decision;
};
const recordRemaining = ({ desired, progress }, { remaining = [], openEnd }) => {
	if (desired.operation === 'deploy' && openEnd === undefined)
		progress.remaining = remaining;
};
const planOrFinishDeploy = async (planning, begin) => {
	let isFinished = false;
	await (0,observation/* withCluster */.Bq)(planning, async (observe) => {
		const observation = await observe();
		const { plan, target } = await planAndShow(observation);
		if (plan.stages.length > 0 || !target.isFinal || hasAbandonedFiles(observation.observed))
			return;
		const run = (0,run_run/* withDesired */.Be)(begin(), { ...observation.run.desired, mode: 'do' });
		run.progress.before = planning.progress.before;
		const sameObservation = () => Promise.resolve({ ...observation, run });
		await (0,why_it_failed/* withFailureExplained */.jz)(run, observation.sites, () => deploy(run, (_, work) => work(sameObservation)));
		isFinished = true;
	});
	return isFinished;
};


/***/ }),

/***/ 39998:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {

__webpack_require__.d(__webpack_exports__, {
lostQuorumAdvice: function() { return /* binding */ lostQuorumAdvice; }
});
var _cluster_request_js__WEBPACK_IMPORTED_MODULE_5__ = __webpack_require__(92767);
var _failure_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(1633);
var _observe_observe_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(97606);
var _plan_blocked_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(81199);
var _plan_recovery_lost_quorum_js__WEBPACK_IMPORTED_MODULE_3__ = __webpack_require__(39679);
var _plan_recovery_stopped_js__WEBPACK_IMPORTED_MODULE_4__ = __webpack_require__(44969);






const lostQuorumAdvice = async ({ desired, startedAt, progress: { hostsDenyingLogin = [] } }, sites, { each = [], kinds = [] }) => {
	const members = desired.members.filter(({ name }) => sites.some(({ member }) => member === name));
	const observed = await (0,_observe_observe_js__WEBPACK_IMPORTED_MODULE_1__/* .observe */ .lB)({ ...desired, members }, sites);
	const started = (0,_plan_recovery_stopped_js__WEBPACK_IMPORTED_MODULE_4__/* .startedByDeploy */ .EP)((0,_cluster_request_js__WEBPACK_IMPORTED_MODULE_5__/* .withLayouts */ .E)(desired), observed, startedAt);
	if (started.length > 0) {
		return {
			next: `the deploy operation starts ${started.join(', ')} with the data that is there`,
			nextRun: (0,_failure_js__WEBPACK_IMPORTED_MODULE_0__/* .advisedRun */ .oF)('deploy'),
		};
	}
	const options = (0,_plan_recovery_lost_quorum_js__WEBPACK_IMPORTED_MODULE_3__/* .recoveryOptions */ .u_)((0,_cluster_request_js__WEBPACK_IMPORTED_MODULE_5__/* .withLayouts */ .E)(desired), observed);
	if (options.length === 0)
		return {};
	// The options would treat these members as lost, and a rebuild without them risks a split brain.
	const unread = hostsDenyingLogin.filter((name) => !members.some((member) => member.name === name));
	if (unread.length > 0) {
		return {
			next: `restore the SSH login on ${unread.join(', ')}, and run again: a host that answers may still have its data, so do not treat it as lost; see docs/lost-quorum.md`,
			nextRun: undefined,
		};
	}
	return {
		each: [...each, ...options.map(_plan_blocked_js__WEBPACK_IMPORTED_MODULE_2__/* .describeFinding */ .jb)],
		problems: (0,_plan_blocked_js__WEBPACK_IMPORTED_MODULE_2__/* .findingsAsProblems */ .bG)(options),
		kinds: [...kinds, ...(0,_failure_js__WEBPACK_IMPORTED_MODULE_0__/* .kindsOf */ .tG)(options)],
	};
};


/***/ })

};
;
if (globalThis.etcdDeployBuild !== 'aa9cbc0be772f312765f13b61e37b7956add92869ac99f7a20c2bbab7eaa38fb') throw new Error('etcd-deploy was updated during this run; run it again');
