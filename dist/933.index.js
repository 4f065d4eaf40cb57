"use strict";
exports.id = 933;
exports.ids = [933];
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

/***/ 98505:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {


// EXPORTS
__webpack_require__.d(__webpack_exports__, {
  runFleet: function() { return /* binding */ runFleet; }
});

var src_failure = __webpack_require__(1633);
var inputs_read = __webpack_require__(74271);
var error_layout = __webpack_require__(96216);
var markdown = __webpack_require__(54285);
var report_outputs = __webpack_require__(69326);
var src_text = __webpack_require__(48992);
var external_node_fs_ = __webpack_require__(73024);
var external_node_path_ = __webpack_require__(76760);
var operations = __webpack_require__(10682);
var port = __webpack_require__(27549);
var command_line_arguments = __webpack_require__(31842);
var inputs_source = __webpack_require__(74540);
var table = __webpack_require__(85541);
var memoize = __webpack_require__(89710);
var etcd = __webpack_require__(91562);
var inputs_form = __webpack_require__(72639);
var inputs_members = __webpack_require__(5018);
var parse_host = __webpack_require__(49329);
var ssh = __webpack_require__(18043);
var known_hosts = __webpack_require__(62979);
;// CONCATENATED MODULE: ./src/fleet/host-keys.ts




const NOT_CHECKED = 'some hosts were not looked up in ssh-known-hosts, because it has too many hashed lines or patterns to search; ' +
	'each run still checks its own hosts. To check them here, use plain names, or a file for each cluster';
const hostKeyChecker = (given) => {
	const text = (0,ssh/* cleanKnownHosts */.yw)(given);
	const textForm = (0,inputs_form/* createForm */.DG)((name) => (name === 'ssh-known-hosts' ? given : ''));
	(0,inputs_form/* rejectMisplacedSecrets */.l4)(textForm);
	(0,ssh/* checkKnownHosts */.FA)(textForm, text, { targets: [], strict: false });
	if (textForm.problems.length > 0)
		return (form) => textForm.problems.forEach((problem) => form.reject('ssh-known-hosts', problem));
	const { entries, authorities } = (0,known_hosts/* parseKnownHosts */.uJ)(text);
	const hasKey = nameFinder(entries.filter(({ revoked }) => !revoked));
	const hasRevokedKey = nameFinder(entries.filter(({ revoked }) => revoked));
	// As in `knownKeyTypes`, a line without a port applies only if no line has the port.
	const isKnown = ({ host, port }) => {
		const name = (0,known_hosts/* knownHostsName */.on)(host, port);
		return hasKey(port === 22 || hasRevokedKey(name) ? name : `${name} ${(0,known_hosts/* knownHostsName */.on)(host, 22)}`);
	};
	return (form, logins) => {
		const unknown = logins.filter((login) => isKnown(login) === false);
		(0,ssh/* rejectUnknownHosts */.fq)(form, unknown, authorities);
		if (logins.some((login) => isKnown(login) === undefined))
			form.warn(NOT_CHECKED);
	};
};
const BUDGET = { initial: 200_000, perSearch: 100 };
const nameFinder = (entries) => {
	const plain = new Set(entries.flatMap(({ plainNames = [] }) => plainNames));
	const others = entries.filter(({ plainNames }) => plainNames === undefined);
	let [budget, previous] = [BUDGET.initial, 0];
	return (0,memoize/* memoize */.B)((joined) => {
		const names = joined.split(' ');
		if (names.some((name) => plain.has(name)))
			return true;
		budget += BUDGET.perSearch;
		for (let step = 0; step < others.length; step++) {
			if (budget === 0)
				return undefined;
			budget--;
			const offset = step % 2 === 0 ? -step / 2 : (step + 1) / 2;
			const at = (previous + offset + others.length) % others.length;
			if (!names.some(others[at].matches))
				continue;
			previous = at;
			return true;
		}
		return false;
	});
};

var sizes = __webpack_require__(49024);
var health_status = __webpack_require__(84630);
var findings = __webpack_require__(77913);
var columns = __webpack_require__(11197);
var format = __webpack_require__(56622);
;// CONCATENATED MODULE: ./src/fleet/overview.ts









const STATES = ['red', 'yellow', 'green'];
const DAY_MS = 86_400_000;
const makeOverview = (expected, reports, now) => {
	const byCluster = new Map(expected.map(({ name }) => [name, []]));
	for (const summary of reports.summaries.toSorted((a, b) => b.at - a.at))
		byCluster.get(summary.cluster)?.push(summary);
	const rows = expected.map((cluster) => evaluateCluster(cluster, byCluster.get(cluster.name) ?? [], now));
	const rank = ({ state, health }) => 2 * STATES.indexOf(state) + (health?.healthy === false ? 0 : 1);
	return {
		at: (0,format/* formatTimestamp */.Ey)(now),
		clusters: rows.sort((a, b) => rank(a) - rank(b)),
		unreadable: reports.unreadable,
	};
};
const currentReports = (newestFirst) => {
	const seen = new Set();
	let isHealthySince = false;
	return newestFirst.filter(({ operation: operationName, health }) => {
		const { operation } = (0,operations/* operationAndMode */.SQ)(operationName);
		const hasRecovered = isHealthySince && health?.healthy === false && !operations/* OPERATIONS */.xb[operation].reportsChange;
		const isReplaced = seen.has(operationName) || ((0,operations/* isPlanOnly */.Mr)(operationName) && seen.has(operation));
		seen.add(operationName);
		isHealthySince ||= health?.healthy === true;
		return !isReplaced && !hasRecovered;
	});
};
const evaluateCluster = ({ name, wave, problem }, reports, now) => {
	const applicable = currentReports(reports);
	const newestWith = (fact) => reports.find((report) => report[fact] !== undefined);
	// Ignores reports from before the last change, which are out of date.
	const newestSinceChange = (fact) => reports.find((report) => report[fact] !== undefined || report.changed);
	const health = newestSinceChange('health')?.health;
	const versions = newestSinceChange('versions')?.versions;
	const size = newestWith('size')?.size;
	const days = certificateDaysAt(newestWith('certificateDays'), now);
	const lastDeploy = reports.find(({ operation }) => (0,operations/* operationAndMode */.SQ)(operation).operation === 'deploy');
	const drift = driftOf(lastDeploy);
	const backup = newestBackupOf(reports);
	const failures = applicable.flatMap(({ operation, failure }) => failure === undefined ? [] : `${operation} failed: ${failure}`);
	const problems = [
		...(problem === undefined
			? (0,findings/* when */.z)(reports.length === 0, 'there is no report: its run did not start, or did not end')
			: [problem]),
		...failures,
		...(0,findings/* when */.z)(failures.length === 0 && health?.healthy === false, 'it is not healthy'),
		...(0,findings/* when */.z)(days !== undefined && days < 0, 'a certificate has expired'),
	];
	const concerns = [
		...(0,findings/* when */.z)(health === undefined && reports.length > 0, 'no run has checked its health'),
		...(0,findings/* when */.z)(drift === 'changes', `deploy would change it: ${lastDeploy?.plan?.summary}`),
		...(0,findings/* when */.z)((versions?.length ?? 0) > 1, 'its members run different releases'),
		...(days !== undefined && days >= 0 && days < health_status/* RENEWAL_DUE_DAYS */.kd
			? [`a certificate expires in ${(0,src_text/* count */.U9)(days, 'day')}`]
			: []),
		...(0,findings/* when */.z)(backup === 'none', 'there is no snapshot on its hosts'),
		...(0,findings/* when */.z)(size !== undefined && (0,sizes/* isNearQuota */.Bw)(size.bytes, size.quota), 'its database is near the quota'),
		...(newestSinceChange('causes')?.causes ?? []).map((cause) => `diagnose found that ${cause}`),
	];
	return {
		name,
		wave,
		state: problems.length > 0 ? 'red' : concerns.length > 0 ? 'yellow' : 'green',
		problems,
		concerns,
		warnings: [...new Set(applicable.flatMap(({ warnings }) => warnings))],
		versions: versions ?? null,
		health: health ?? null,
		drift,
		certificateDaysLeft: days ?? null,
		backup,
		size: size ?? null,
		reportedAt: reports[0] ? (0,format/* formatTimestamp */.Ey)(new Date(reports[0].at)) : null,
		runUrl: reports[0]?.runUrl ?? null,
	};
};
const certificateDaysAt = (report, now) => report?.certificateDays === undefined
	? undefined
	: report.certificateDays - Math.max(0, Math.floor((now.getTime() - report.at) / DAY_MS));
const driftOf = (report) => {
	if (report?.plan === undefined)
		return null;
	if (report.plan.kind === 'blocked')
		return 'refused';
	if (report.plan.kind === 'none')
		return 'none';
	if ((0,operations/* isPlanOnly */.Mr)(report.operation))
		return 'changes';
	return report.failure === undefined ? 'none' : null;
};
const newestBackupOf = (reports) => {
	const times = reports.flatMap(({ backupAt }) => (typeof backupAt === 'number' ? backupAt : []));
	if (times.length > 0)
		return (0,format/* formatTimestamp */.Ey)(new Date(times.reduce((a, b) => Math.max(a, b))));
	return reports.some(({ backupAt }) => backupAt === 'none') ? 'none' : null;
};
const overviewHeadline = ({ clusters, unreadable }) => {
	const counts = STATES.flatMap((state) => {
		const { length } = clusters.filter((row) => row.state === state);
		return length === 0 ? [] : `${length} ${state}`;
	});
	const unread = unreadable.length === 0 ? '' : `; ${(0,src_text/* count */.U9)(unreadable.length, 'report')} cannot be used`;
	return `${(0,src_text/* count */.U9)(clusters.length, 'cluster')}: ${counts.join(', ')}${unread}`;
};
const MAX_ITEMS = 20;
const overviewFailure = (overview) => {
	const items = problemItems(overview);
	if (items.length === 0)
		return undefined;
	const more = items.length > MAX_ITEMS ? [`and ${items.length - MAX_ITEMS} more`] : [];
	return new src_failure/* Failure */.HR({ what: overviewHeadline(overview), each: [...items.slice(0, MAX_ITEMS), ...more] });
};
const problemItems = ({ clusters, unreadable }) => [
	...groupedMessages(clusters, 'problems'),
	...unreadable.map(({ path, why }) => `${path} cannot be used: ${why}`),
];
const formatClusterNames = (names, shown = 5) => names.length <= shown + 1
	? names.join(', ')
	: `${names.slice(0, shown).join(', ')} and ${names.length - shown} more`;
const groupedMessages = (rows, kind) => {
	const namesBySentence = new Map();
	for (const row of rows)
		for (const sentence of row[kind])
			if (namesBySentence.get(sentence)?.push(row.name) === undefined)
				namesBySentence.set(sentence, [row.name]);
	return [...namesBySentence].map(([sentence, names]) => `${formatClusterNames(names)}: ${sentence}`);
};
const HEAD = ['Cluster', 'Wave', 'Version', 'Health', 'Drift', 'Certificate', 'Backup', 'Size', 'Reported'];
const UNKNOWN = 'unknown';
const quotaShare = (size) => size?.quota ? ` (${Math.floor((100 * size.bytes) / size.quota)} %)` : '';
const overviewCells = (row, now) => {
	const { health, certificateDaysLeft: days, backup, size } = row;
	const ago = (time) => `${(0,format/* formatAge */.nV)(Math.max(0, Date.parse(now) - Date.parse(time)))} ago`;
	return [
		row.name,
		String(row.wave),
		row.versions?.join(', ') ?? UNKNOWN,
		health ? `${health.healthy ? 'healthy' : 'unhealthy'} ${health.well}/${health.all}` : UNKNOWN,
		row.drift ?? UNKNOWN,
		days === null ? UNKNOWN : days < 0 ? 'expired' : (0,src_text/* count */.U9)(days, 'day'),
		backup === null ? UNKNOWN : backup === 'none' ? backup : ago(backup),
		size ? `${(0,sizes/* inMebibytes */.Ko)(size.bytes)}${quotaShare(size)}` : UNKNOWN,
		row.reportedAt === null ? 'never' : ago(row.reportedAt),
	];
};
const RECENT_MS = 600_000;
const compactCells = (row, now) => {
	const { health, certificateDaysLeft: days, backup, size, reportedAt } = row;
	const age = (time) => Math.max(0, Date.parse(now) - Date.parse(time));
	const ago = (time) => `${(0,format/* formatAge */.nV)(age(time)).split(' ', 2).join(' ')} ago`;
	return {
		State: row.state,
		Cluster: row.name,
		Wave: String(row.wave),
		Version: row.versions?.join(', ') ?? null,
		Health: health && `${health.healthy ? 'ok' : 'bad'} ${health.well}/${health.all}`,
		Drift: row.drift,
		Cert: days === null ? null : days < 0 ? 'expired' : `${days} d`,
		Backup: backup === null || backup === 'none' ? backup : ago(backup),
		Size: size && `${(0,sizes/* shortSize */.Q$)(size.bytes)}${quotaShare(size)}`,
		Reported: reportedAt === null ? 'never' : age(reportedAt) < RECENT_MS ? 'recently' : ago(reportedAt),
	};
};
const overviewLines = ({ clusters, at }) => {
	const rows = clusters.map((row) => compactCells(row, at));
	const heading = Object.keys(rows[0] ?? {}).filter((title) => rows.some((row) => row[title] !== (title === 'Reported' ? 'recently' : null)));
	return [
		...(0,columns/* alignedColumns */.u)(heading, rows.map((row) => heading.map((title) => row[title] ?? '?'))),
		...groupedMessages(clusters, 'concerns').map((sentence) => `note: ${(0,src_text/* visibleLine */.P8)(sentence)}`),
	];
};
const LIGHTS = { red: '\ud83d\udd34', yellow: '\ud83d\udfe1', green: '\ud83d\udfe2' };
const MAX_PAGE_BYTES = 900 * 1024;
const overviewPage = (overview) => {
	const { clusters, at } = overview;
	const problems = problemItems(overview);
	const section = (title, items) => items.length === 0 ? [] : [{ ...(0,markdown/* list */.p_)(items), before: [`### ${title}`, ''] }];
	const rows = clusters.map((row) => [`${LIGHTS[row.state]} ${row.state}`, ...overviewCells(row, at)]);
	return (0,markdown/* layOut */.v8)([
		(0,markdown/* block */.om)(`## ${problems.length > 0 ? '\u274c' : '\u2705'} etcd: ${(0,markdown/* escapeMarkdown */.FV)(overviewHeadline(overview))}`),
		(0,markdown/* table */.tp)(['State', ...HEAD], rows),
		...section('Problems', problems),
		...section('Needs attention', groupedMessages(clusters, 'concerns')),
		{ title: 'Warnings of the runs', pieces: section('Warnings', groupedMessages(clusters, 'warnings')) },
		(0,markdown/* block */.om)(`<sub>As of ${at}. A value is "${UNKNOWN}" if no report contains it.</sub>`),
	], MAX_PAGE_BYTES);
};

;// CONCATENATED MODULE: ./src/fleet/check.ts












const MAX_MATRIX = 256;
const groupByWave = (clusters) => {
	const waves = new Map();
	for (const cluster of clusters.toSorted((a, b) => a.wave - b.wave))
		if (waves.get(cluster.wave)?.push(cluster) === undefined)
			waves.set(cluster.wave, [cluster]);
	return [...waves.values()];
};
const matrixLists = (clusters) => groupByWave(clusters).flatMap((wave) => Array.from({ length: Math.ceil(wave.length / MAX_MATRIX) }, (_, part) => wave.slice(part * MAX_MATRIX, (part + 1) * MAX_MATRIX).map(({ name }) => name)));
const checkClusters = (file, { env, readFile, now, warn }) => {
	// The key is the value as written, such as `@known_hosts`, because comparing whole files is slow too.
	const checkers = new Map();
	const options = {
		// The inputs of this run must not hide an error in the file.
		env: Object.fromEntries(Object.entries(env).filter(([name]) => NEEDED_VARIABLE.test(name))),
		plugin: false,
		readFile: (0,memoize/* memoize */.B)(readFile),
		file,
	};
	const owners = new Map();
	const problemsByText = new Map();
	const clustersByWarning = new Map();
	for (const cluster of file.clusters) {
		const operation = cluster.values.get('endpoints')?.text.trim() ? 'health' : 'plan';
		const commandLine = { flags: new Map([['operation', [operation]]]), errors: [] };
		const source = (0,inputs_source/* collectInputTexts */.DD)({ ...options, commandLine, cluster });
		// All clusters often share one known_hosts file. Parsing it for each would take quadratic time.
		const read = (name) => (name === 'ssh-known-hosts' ? '' : source.read(name));
		const usage = readHostUsage(read);
		const knownHosts = source.read('ssh-known-hosts');
		const form = (0,inputs_form/* createForm */.DG)(read, table/* GENERIC_WORDING */.h8, [], Object.keys(source.clusterFileLines));
		(0,inputs_read/* readRequest */["in"])(form, env, now);
		const keyForm = (0,inputs_form/* createForm */.DG)(() => '');
		const written = cluster.values.get('ssh-known-hosts')?.text;
		if (knownHosts !== '' && !checkers.has(written))
			checkers.set(written, hostKeyChecker(knownHosts));
		checkers.get(written)?.(keyForm, usage.verified);
		for (const warning of [...source.warnings, ...form.warnings, ...keyForm.warnings])
			if (clustersByWarning.get(warning)?.push(cluster.name) === undefined)
				clustersByWarning.set(warning, [cluster.name]);
		const inputProblems = [
			...form.problems.filter(({ input }) => !isOmittedCredential(input, read)),
			...keyForm.problems,
			...claimResources(cluster, usage.resources, owners),
		].map(({ input, ...problem }) => {
			const line = cluster.values.get(input)?.line ?? cluster.line;
			return { ...problem, input: `${file.path}:${line}: ${input}`, line };
		});
		// These problems already have a line. An input with an unreadable file is not also reported as empty.
		const sourceProblems = source.problems.map((problem) => ({
			...problem,
			line: Number.parseInt(problem.input.slice(file.path.length + 1)) || cluster.line,
		}));
		for (const problem of [
			...sourceProblems,
			...inputProblems.filter((one) => !sourceProblems.some((other) => other.input === one.input)),
		]) {
			const key = (0,table/* renderProblem */.yM)(problem);
			if (problemsByText.get(key)?.clusters.push(cluster.name) === undefined)
				problemsByText.set(key, { problem, clusters: [cluster.name] });
		}
	}
	for (const [warning, clusters] of clustersByWarning)
		warn?.(`${formatClusterNames(clusters)}: ${warning}`);
	return [...problemsByText.values()]
		.sort((a, b) => a.problem.line - b.problem.line)
		.map(({ problem: { line, ...problem }, clusters }) => ({
		...problem,
		rule: `${problem.rule}${file.clusters.length > 1 ? ` [${formatClusterNames(clusters)}]` : ''}`,
	}));
};
const NEEDED_VARIABLE = /^(?:HOME$|CHANGE_ID$|GITHUB_EVENT_NAME$|CI_|DRONE_)/;
const isOmittedCredential = (input, read) => table/* CREDENTIAL_INPUTS */.ms.includes(input) && read(input) === '';
const readHostUsage = (read) => {
	const form = (0,inputs_form/* createForm */.DG)(read);
	const [defaults, ports] = [(0,ssh/* readSshDefaults */.Bf)(form), (0,etcd/* readPorts */.xH)(form)];
	const members = (0,inputs_members/* readMembers */.m)(form, { operation: 'health', mode: 'do' }, defaults, ports)?.members ?? [];
	const jumps = (form.parseList('ssh-jump', parse_host/* parseSshTarget */.vW) ?? []).flatMap((jump) => (0,inputs_members/* resolveTarget */.u)(jump, defaults) ?? []);
	const perAddress = [`port ${ports.client}`, `port ${ports.peer}`];
	const perHost = ['service-name', 'data-dir'].flatMap((name) => read(name) ? `${name} ${read(name)}` : []);
	const resources = members.flatMap(({ address, ssh }) => {
		const hops = [...jumps, ssh].map(({ host, port }) => (0,known_hosts/* knownHostsName */.on)(host, port));
		const route = [read('ssh-proxy-command'), ...hops].join(' ');
		// Two clusters can use the same port on different addresses of one host.
		return [
			...perAddress.map((what) => ({ route: `${route} ${address}`, address, what })),
			...perHost.map((what) => ({ route, address, what })),
		];
	});
	const isStrict = members.length > 0 && read('ssh-host-key-checking').toLowerCase() !== 'accept-new';
	return { verified: isStrict ? [...jumps, ...members.map(({ ssh }) => ssh)] : [], resources };
};
const claimResources = (cluster, resources, owners) => {
	const clashes = new Map();
	for (const resource of resources) {
		const key = `${resource.route}\n${resource.what}`;
		const owner = owners.get(key) ?? cluster;
		owners.set(key, owner);
		if (owner !== cluster && !clashes.has(owner))
			clashes.set(owner, resource);
	}
	return [...clashes].map(([{ name, line }, { address, what }]) => ({
		input: 'hosts',
		value: address,
		rule: `is also a host of ${name} (line ${line}), and both have ${what}; clusters on one host each need ` +
			'their own client-port, peer-port, service-name and data-dir',
		example: '',
	}));
};

var chosen_cluster = __webpack_require__(81476);
var clusters_file = __webpack_require__(62493);
var json = __webpack_require__(32794);
;// CONCATENATED MODULE: ./src/fleet/reports.ts







const MAX_REPORT_BYTES = 16 * 1024 * 1024;
const MAX_ENTRIES = 50_000;
const MAX_SENTENCE = 2000;
const MAX_WARNINGS = 20;
const readReports = (directory) => {
	const summaries = [];
	const unreadable = [];
	const refuse = (path, why) => void unreadable.push({ path: (0,src_text/* visibleLine */.P8)((0,external_node_path_.relative)(directory, path) || directory), why });
	for (const path of jsonFilesBelow(directory, refuse)) {
		const report = readOneReport(path);
		if (typeof report === 'string')
			refuse(path, report);
		else
			summaries.push(report);
	}
	return { summaries, unreadable };
};
const whyUnread = (error) => `it cannot be read: ${error.code ?? String(error)}`;
const jsonFilesBelow = (top, refuse) => {
	const [directories, files] = [[top], []];
	let entries = 0;
	for (const directory of directories) {
		try {
			const listing = (0,external_node_fs_.opendirSync)(directory);
			for (let entry = listing.readSync(); entry && ++entries <= MAX_ENTRIES; entry = listing.readSync()) {
				if (entry.isDirectory())
					directories.push((0,external_node_path_.join)(directory, entry.name));
				else if (entry.name.toLowerCase().endsWith('.json'))
					files.push((0,external_node_path_.join)(directory, entry.name));
			}
			listing.closeSync();
		}
		catch (error) {
			if (error.code !== 'ENOENT')
				refuse(directory, whyUnread(error));
		}
		if (entries > MAX_ENTRIES) {
			const why = `it contains more than ${MAX_ENTRIES} files and directories`;
			const next = 'set reports to a directory that contains only reports';
			throw new src_failure/* Failure */.HR({ what: `the directory ${(0,src_text/* visibleLine */.P8)(top)} is not read`, why, next });
		}
	}
	return files.sort();
};
const readOneReport = (path) => {
	try {
		const stats = (0,external_node_fs_.statSync)(path);
		if (!stats.isFile())
			return 'it is not a regular file';
		if (stats.size > MAX_REPORT_BYTES)
			return 'it is larger than 16 MiB, the limit for a report';
		return parseReportSummary((0,inputs_source/* decodeUtf8OrUtf16 */.jt)((0,external_node_fs_.readFileSync)(path)));
	}
	catch (error) {
		return whyUnread(error);
	}
};
const asRecord = (value) => typeof value === 'object' && value !== null && !Array.isArray(value) ? value : undefined;
const asRows = (value) => Array.isArray(value) ? value.map((row) => asRecord(row) ?? {}) : [];
const asLine = (value, max = MAX_SENTENCE) => typeof value === 'string' ? (0,src_text/* visibleLine */.P8)(value, max) : '';
const asWhole = (value) => Number.isSafeInteger(value) ? value : undefined;
const asTime = (value) => asWhole(Date.parse(asLine(value, 40)));
const parseReportSummary = (text) => {
	let report;
	try {
		report = asRecord(JSON.parse(text.trim()));
	}
	catch {
		return text.trim() === '' ? 'it is empty' : 'it is not JSON, or is cut off';
	}
	if (report?.['schema'] === undefined)
		return 'it is not a report of etcd-deploy';
	if (report['schema'] !== json/* REPORT_SCHEMA */.DC)
		return `its schema is not ${json/* REPORT_SCHEMA */.DC}`;
	const [cluster, operation] = [asLine(report['clusterName']), asLine(report['operation'])];
	const [at, failure] = [asTime(report['startedAt']), report['failure']];
	if (cluster === '')
		return 'it has no cluster name, because its run did not use a cluster file';
	if (!(0,operations/* isOperationName */.F)(operation))
		return 'its operation is unknown';
	if (at === undefined)
		return 'it has no start time';
	if (failure !== null && asLine(failure) === '')
		return 'it has no valid failure field';
	const verdict = asRecord(report['verdict']);
	const plan = asRecord(report['plan']);
	const diagnosis = asRecord(report['diagnosis']);
	const changed = report['changed'] === true && operations/* OPERATIONS */.xb[(0,operations/* operationAndMode */.SQ)(operation).operation].reportsChange;
	// After a change, the member states from before it are out of date.
	const members = asRows(verdict?.['endpoints'] ?? (changed ? report['lastSeen'] : report['before']));
	const versions = [...new Set(members.map(({ version }) => asLine(version, 20)))].filter(Boolean);
	const warnings = Array.isArray(report['warnings']) ? report['warnings'].slice(0, MAX_WARNINGS) : [];
	return {
		cluster,
		operation,
		at,
		runUrl: asLine(report['runUrl']) || undefined,
		// Join the failure's list items into one line.
		failure: typeof failure === 'string'
			? asLine(failure.replace(':\n- ', ': ').replaceAll('\n- ', '; '))
			: undefined,
		changed,
		warnings: warnings.map((warning) => asLine(warning)).filter(Boolean),
		health: verdict && {
			healthy: verdict['healthy'] === true,
			well: members.filter(({ healthy }) => healthy === true).length,
			all: members.length,
		},
		versions: versions.length === 0 ? undefined : versions.slice(0, 9).sort(),
		plan: plan && {
			kind: asLine(plan['kind'], 20),
			summary: asLine(plan['summary']),
			digest: asLine(report['planDigest'], 64),
		},
		causes: diagnosis &&
			asRows(diagnosis['findings'])
				.slice(0, MAX_WARNINGS)
				.flatMap(({ cause }) => asLine(cause) || []),
		certificateDays: asWhole(report['certificateDaysLeft']),
		backupAt: newestBackupIn(report, at),
		size: largestDatabase([...asRows(asRecord(report['status'])?.['members']), ...members]),
	};
};
const largestDatabase = (members) => members
	.map((row) => ({
	bytes: asWhole(row['dbSize']) ?? 0,
	quota: asWhole(row['quota'] ?? row['dbSizeQuota']) ?? 0,
}))
	.filter(({ bytes }) => bytes > 0)
	.sort((a, b) => b.bytes - a.bytes)[0];
const newestBackupIn = (report, at) => {
	if (asRecord(report['snapshot']))
		return at;
	const search = asRecord(asRecord(report['status'])?.['snapshots']);
	if (search?.['hostsRead'])
		return asTime(asRecord(search['newest'])?.['time']) ?? 'none';
	const listing = asRecord(report['snapshots']);
	if (!listing?.['hostsRead'])
		return undefined;
	const id = asRecord(report['verdict'])?.['clusterId'];
	const times = asRows(listing['found'])
		.filter(({ complete, clusterId }) => complete === true && (!id || clusterId === id))
		.flatMap(({ time }) => asTime(time) ?? []);
	return times.length === 0 ? 'none' : times.reduce((a, b) => Math.max(a, b));
};

;// CONCATENATED MODULE: ./src/fleet/job.ts











class InvalidFleetInput extends src_failure/* Failure */.HR {
}
const requireNoProblems = (problems) => {
	if (problems.length === 0)
		return;
	const more = problems.length > clusters_file/* MAX_PROBLEMS */.aZ ? [`and ${problems.length - clusters_file/* MAX_PROBLEMS */.aZ} more`] : [];
	const each = [...problems.slice(0, clusters_file/* MAX_PROBLEMS */.aZ).map(table/* renderProblem */.yM), ...more];
	throw new InvalidFleetInput({ ...(0,table/* invalidInputFacts */.j)(problems.length), each });
};
const openFleet = ({ source, env }, check = () => []) => {
	const name = source.read('cluster');
	// With any cluster name, `openClustersFile` always returns a file, and reports a missing one as a problem.
	const request = {
		config: source.read('config'),
		cluster: name || 'all',
		hasHosts: false,
		isTerminal: !(0,port/* isInCi */._F)(env),
	};
	const file = (0,chosen_cluster/* openClustersFile */.Cs)({ ...request, env, readFile: inputs_source/* readTextFile */.Gu });
	const choice = name === '' || file.clusters.length === 0 ? undefined : (0,chosen_cluster/* selectCluster */.Nu)(file, name);
	const unknown = choice && 'problem' in choice ? [choice.problem] : [];
	requireNoProblems([...source.problems, ...unknown, ...file.problems, ...check(file)]);
	return { file, clusters: choice && 'cluster' in choice ? [choice.cluster] : file.clusters };
};
const listClusters = (job) => {
	const options = {
		env: job.env,
		readFile: inputs_source/* readTextFile */.Gu,
		now: job.startedAt,
		warn: (text) => job.ci.warning(text),
	};
	const { file, clusters } = openFleet(job, (opened) => checkClusters(opened, options));
	const waves = groupByWave(clusters).map((wave) => [String(wave[0].wave), wave.map(({ name }) => name)]);
	for (const [number, names] of waves)
		job.ci.info(`wave ${number}: ${names.join(', ')}`);
	const lists = matrixLists(clusters);
	if (lists.length > waves.length)
		job.ci.notice('a matrix has at most 256 entries, so the output waves has several lists for a larger wave');
	const size = `${(0,src_text/* count */.U9)(file.clusters.length, 'cluster')} in ${(0,src_text/* count */.U9)(groupByWave(file.clusters).length, 'wave')}`;
	const sentence = `${file.path} is valid: ${size}`;
	const rows = waves.map(([number, names]) => [number, String(names.length), formatClusterNames(names, 25)]);
	const document = { clusters: lists.flat(), waves: lists };
	return {
		finalSentence: `${sentence}. No host was contacted.`,
		summaryPage: (0,markdown/* layOut */.v8)([(0,markdown/* block */.om)(`## \u2705 ${(0,markdown/* escapeMarkdown */.FV)(sentence)}`), (0,markdown/* table */.tp)(['Wave', 'Clusters', 'Names'], rows)], MAX_PAGE_BYTES),
		outputs: { clusters: JSON.stringify(document.clusters), waves: JSON.stringify(lists) },
		document,
	};
};
const showOverview = (job) => {
	const { file, clusters } = openFleet(job);
	const directory = job.source.read('reports');
	if (directory === '')
		requireNoProblems([{ input: 'reports', value: '', rule: 'is empty', example: 'reports' }]);
	const reports = readReports(directory);
	job.ci.info(`Read ${(0,src_text/* count */.U9)(reports.summaries.length + reports.unreadable.length, 'report')} below ${directory}.`);
	const known = new Set(file.clusters.map(({ name }) => name));
	const unknownClusters = [...new Set(reports.summaries.map(({ cluster }) => cluster))].filter((name) => !known.has(name));
	if (unknownClusters.length > 0)
		job.ci.warning(`the reports of ${formatClusterNames(unknownClusters)} are left out: ${file.path} has no such cluster`);
	const overview = makeOverview(clusters, reports, job.startedAt);
	return {
		...printOverview(job, overview),
		plansChange: overview.clusters.some(({ drift }) => drift === 'changes'),
	};
};
const printOverview = ({ ci }, overview) => {
	for (const line of overviewLines(overview))
		ci.info(line);
	const error = overviewFailure(overview);
	const failure = error?.message;
	const areAllHealthy = overview.clusters.every(({ health }) => health?.healthy);
	return {
		finalSentence: `${overviewHeadline(overview)}.`,
		failure,
		error,
		summaryPage: overviewPage(overview),
		outputs: { healthy: failure ? 'false' : areAllHealthy ? 'true' : '' },
		document: overview,
	};
};

var external_node_child_process_ = __webpack_require__(31421);
var external_node_events_ = __webpack_require__(78474);
var external_node_readline_ = __webpack_require__(80481);
var consumers_ = __webpack_require__(38321);
;// CONCATENATED MODULE: ./src/fleet/launcher.ts





const SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'];
const openLauncher = (log, env) => {
	const running = new Set();
	let isCancelled = false;
	const forward = (signal) => {
		// A closed terminal sends SIGHUP more than once, and a second signal would end a run at once.
		if (isCancelled && signal === 'SIGHUP')
			return;
		if (!isCancelled)
			log.warning(`${signal}: every run is cancelled, and no further one is started`);
		isCancelled = true;
		for (const child of running)
			child.kill(signal === 'SIGHUP' ? 'SIGTERM' : signal);
	};
	for (const signal of SIGNALS)
		process.on(signal, forward);
	const start = async ({ args }, onLine) => {
		let child;
		try {
			// Detach the child, or it would get Ctrl-C twice: from the terminal and from `forward`.
			child = (0,external_node_child_process_.spawn)(process.execPath, args, { env, stdio: ['ignore', 'pipe', 'pipe'], detached: true });
			running.add(child);
			await (0,external_node_events_.once)(child, 'spawn');
			(0,external_node_readline_.createInterface)({ input: child.stderr }).on('line', onLine);
			const [stdout] = await Promise.all([(0,consumers_.text)(child.stdout), (0,external_node_events_.once)(child, 'close')]);
			const { exitCode, signalCode } = child;
			const exitProblem = signalCode ? `was ended by ${signalCode}` : `ended with status ${exitCode}`;
			return { stdout, exitProblem: exitCode === 0 ? undefined : exitProblem };
		}
		catch (error) {
			return { stdout: '', exitProblem: `could not be started: ${(0,src_failure/* errorSentence */.O8)(error)}` };
		}
		finally {
			if (child)
				running.delete(child);
		}
	};
	const run = async (runs, { limit, stopsAtFailure, isQuiet }) => {
		const slots = runs.map((call) => ({
			call,
			log: [],
			started: withResolvers(),
		}));
		const queue = slots.values();
		let streamingSlot;
		let [finished, hasFailed] = [0, false];
		const runWorker = async () => {
			for (const slot of queue) {
				const mayStart = !isCancelled && !(stopsAtFailure && hasFailed);
				const onLine = (line) => void (streamingSlot === slot ? log.info(line) : slot.log.push(line));
				const started = mayStart ? { end: start(slot.call, onLine) } : undefined;
				slot.started.resolve(started);
				if ((await started?.end)?.exitProblem !== undefined)
					hasFailed = true;
				if (isQuiet && ++finished < runs.length)
					log.progress(`${finished} of ${runs.length} clusters are done`);
			}
		};
		const workers = Promise.all(Array.from({ length: limit }, runWorker));
		// Stream the log of the first unfinished run. The other runs' lines are buffered until their turn.
		const results = [];
		for (const slot of slots) {
			const started = await slot.started.promise;
			if (started && !isQuiet) {
				await log.group(slot.call.title, () => {
					for (const line of slot.log.splice(0))
						log.info(line);
					streamingSlot = slot;
					return started.end;
				});
			}
			results.push(started && { ...(await started.end), log: slot.log });
		}
		await workers;
		return results;
	};
	return {
		run,
		isCancelled: () => isCancelled,
		close: () => SIGNALS.forEach((signal) => process.off(signal, forward)),
	};
};
const withResolvers = () => {
	let resolve = () => { };
	const promise = new Promise((given) => (resolve = given));
	return { promise, resolve };
};

;// CONCATENATED MODULE: ./src/fleet/all.ts














const SINGLE_CLUSTER_INPUTS = (0,table/* inputsWhere */.tz)(({ isClusterSpecific }) => isClusterSpecific);
const runsInWaves = (operation) => !(0,operations/* isPlanOnly */.Mr)(operation) && operations/* OPERATIONS */.xb[(0,operations/* operationAndMode */.SQ)(operation).operation].reportsChange;
const problemsWithAll = ({ source, commandLine, confirm }) => {
	const problem = (input, rule, example = '') => ({ input, value: '', rule, example });
	const operation = source.read('operation');
	const problems = SINGLE_CLUSTER_INPUTS.filter((name) => source.setByInvocation.includes(name)).map((name) => problem(source.variables[name] ?? name, 'is about one cluster, and cannot be used with --all'));
	if (!(0,operations/* isOperationName */.F)(operation))
		return [...problems, problem('operation', 'is unknown', 'status')];
	if (command_line_arguments/* NEVER_FOR_ALL */.tq.includes((0,operations/* operationAndMode */.SQ)(operation).operation))
		problems.push(problem('--all', `cannot be used with ${operation}; name one cluster`, `etcd-deploy ${operation} staging`));
	else if (runsInWaves(operation) && !commandLine.yes && confirm === undefined)
		problems.push(problem('--all', `asks before ${operation} changes anything, and there is no terminal; add --yes`));
	return problems;
};
const runForAll = async (job) => {
	const { ci, source, env, startedAt: now } = job;
	const refusals = problemsWithAll(job);
	if (refusals.length > 0)
		requireNoProblems([...source.problems, ...refusals]);
	const operation = source.read('operation');
	// For other operations, an error in one cluster's inputs fails only that cluster.
	const { file, clusters } = openFleet(job, (opened) => runsInWaves(operation) ? checkClusters(opened, { env, readFile: inputs_source/* readTextFile */.Gu, now }) : []);
	const forwarded = forwardInputs(job);
	const launcher = openLauncher(ci, forwarded.env);
	// This process asks once for all waves. A backup has its own prompt, so it gets `--yes` only from the user.
	const yesFlag = runsInWaves(operation) || job.commandLine.yes ? ['--yes'] : [];
	const flags = [...forwarded.flags, `--config=${file.path}`, '--json', ...yesFlag];
	const fleet = { job, launcher, flags, summaries: [], reports: new Map(), problems: new Map() };
	const ordered = groupByWave(clusters).flat();
	try {
		if (runsInWaves(operation))
			await changeWaveByWave(fleet, operation, ordered);
		else
			await runClusters(fleet, operation, ordered, { isQuiet: operation === 'status' });
	}
	finally {
		launcher.close();
	}
	const expected = ordered.map(({ name, wave }) => ({ name, wave, problem: fleet.problems.get(name) }));
	const overview = makeOverview(expected, { summaries: fleet.summaries, unreadable: [] }, new Date());
	if (operation === 'status')
		for (const warning of groupedMessages(overview.clusters, 'warnings'))
			ci.warning(warning);
	const result = await ci.group('Overview', () => Promise.resolve(printOverview(job, overview)));
	return {
		...result,
		outputs: { ...result.outputs, changed: String(fleet.summaries.some(({ changed }) => changed)) },
		document: { ...overview, reports: Object.fromEntries(fleet.reports) },
		plansChange: (0,operations/* isPlanOnly */.Mr)(operation) && fleet.summaries.some(hasWork),
	};
};
const hasWork = ({ plan }) => plan !== undefined && plan.kind !== 'none';
const changeWaveByWave = async (fleet, operation, clusters) => {
	const { ci, commandLine, confirm } = fleet.job;
	const planOperation = (0,operations/* operationName */.Xn)({ ...(0,operations/* operationAndMode */.SQ)(operation), mode: 'plan' });
	let failed = await runClusters(fleet, planOperation, clusters);
	if (failed.length > 0)
		return ci.info(`Nothing was changed: there is no plan for ${formatClusterNames(failed)}.`);
	const plans = new Map(fleet.summaries.map((summaries) => [summaries.cluster, summaries]));
	await ci.group('The plans', async () => {
		for (const { name, wave } of clusters)
			ci.info(`wave ${wave}, ${name}: ${plans.get(name)?.plan?.summary}`);
	});
	const clustersToChange = new Set(fleet.summaries.filter(hasWork).map(({ cluster }) => cluster));
	const changesPerWave = groupByWave(clusters).map((wave) => wave.filter(({ name }) => clustersToChange.has(name)).length);
	const atOnce = Math.min(Math.max(...changesPerWave), commandLine.parallel);
	const pace = atOnce > 1 ? `up to ${atOnce} at the same time` : 'wave by wave';
	const question = `Change ${clustersToChange.size} of ${(0,src_text/* count */.U9)(clusters.length, 'cluster')}, ${pace}?`;
	if (clustersToChange.size > 0 && !commandLine.yes && !(await confirm?.(question)))
		throw new src_failure/* Failure */.HR({ what: `${operation} was not approved`, ...src_failure/* NOTHING_CHANGED */.Dh });
	// A cluster without work is run too: its health check decides whether the next wave starts.
	const approval = (name) => [
		`--expect-plan=${plans.get(name)?.plan?.digest ?? ''}`,
	];
	for (const wave of groupByWave(clusters)) {
		if (failed.length === 0)
			failed = await runClusters(fleet, operation, wave, { stopsAtFailure: true, approval });
		else
			for (const { name } of wave)
				fleet.problems.set(name, whyNotStarted(fleet, operation, failed));
	}
};
const whyNotStarted = ({ launcher }, operation, failed) => `${operation} was not started, because ${launcher.isCancelled() ? 'the run was cancelled' : `it failed for ${formatClusterNames(failed)}`}`;
const runClusters = async (fleet, operation, clusters, { approval, ...concurrency } = {}) => {
	const { program, resultsDir, commandLine, ci } = fleet.job;
	const calls = clusters.map(({ name, wave }) => ({
		title: `${name} (wave ${wave}): ${operation}`,
		args: [
			...program,
			operation,
			`--cluster=${name}`,
			...fleet.flags,
			...(approval?.(name) ?? []),
			...(resultsDir === undefined ? [] : [`--results-dir=${(0,external_node_path_.join)(resultsDir, name)}`]),
		],
	}));
	const limit = commandLine.parallel;
	const results = await fleet.launcher.run(calls, {
		limit,
		stopsAtFailure: false,
		isQuiet: false,
		...concurrency,
	});
	const failed = clusters.flatMap(({ name }, index) => {
		const result = results[index];
		if (result === undefined)
			return [];
		const summary = parseReportSummary(result.stdout);
		if (typeof summary !== 'string') {
			fleet.summaries.push(summary);
			fleet.reports.set(name, (0,src_text/* jsonFields */.yX)(result.stdout));
			if (summary.failure !== undefined)
				return name;
			if (result.exitProblem === undefined)
				return [];
		}
		for (const line of result.log)
			ci.info(`${name}: ${line}`);
		const why = result.exitProblem ?? `gave a report that cannot be used: ${String(summary)}`;
		fleet.problems.set(name, `${operation} ${why}; run it for this cluster alone to see what state that is in`);
		return name;
	});
	const notStarted = clusters.filter((_, index) => results[index] === undefined).map(({ name }) => name);
	for (const name of notStarted)
		fleet.problems.set(name, whyNotStarted(fleet, operation, failed));
	return failed.length > 0 ? failed : notStarted;
};
const forwardInputs = ({ commandLine, source, env: parentEnv }) => {
	// Child runs log plain text to this process, and must not write to the CI system.
	const { GITHUB_ACTIONS, GITLAB_CI, DRONE, ...others } = parentEnv;
	const env = {
		...others,
		NO_COLOR: '1',
		[table/* PLANNED_OPERATION_VARIABLE */.U5]: source.read('operation'),
	};
	if (GITHUB_ACTIONS || GITLAB_CI || DRONE)
		env['CI'] = 'true';
	if ((0,port/* isStartedAtTerminal */.hv)(parentEnv))
		env[port/* AT_TERMINAL */.DP] = 'true';
	const flags = [...commandLine.flags].flatMap(([name, values]) => {
		if (name === 'operation' || name === 'config')
			return [];
		if (!values.some(isStreamPath))
			return values.map((value) => `--${name}=${value}`);
		env[(0,table/* variableOf */.Qn)(name)] = source.read(name);
		// An empty variable is treated as not set, which would silently disable a safeguard.
		return env[(0,table/* variableOf */.Qn)(name)] === '' ? [`--${name}=`] : [];
	});
	return { env, flags };
};
const isStreamPath = (value) => value.startsWith('@/dev/') ||
	(value.startsWith('@') && (0,external_node_fs_.statSync)(value.slice(1), { throwIfNoEntry: false })?.isFIFO() === true);

;// CONCATENATED MODULE: ./src/fleet/run.ts









const runFleet = async (job) => {
	const { ci, source, commandLine, startedAt } = job;
	const result = await dispatch(job).catch((error) => failureResult(job, error));
	const { failure } = result;
	const blank = { changed: false, healthy: false, commitLatencies: [], timings: [], warnings: [] };
	const outputs = {
		// Every run sets every output.
		...(0,report_outputs/* renderOutputs */.$)({ ...blank, operation: 'snapshots', startedAt: startedAt.toISOString() }),
		clusters: '[]',
		waves: '[]',
		failure: failure ?? '',
		...result.outputs,
	};
	try {
		for (const [name, value] of Object.entries(outputs))
			ci.output(name, value);
		if ((0,inputs_read/* wantsSummary */.ui)(source.read))
			await ci.summary(result.summaryPage);
	}
	catch (error) {
		ci.warning(`the results could not be written: ${(0,src_failure/* errorSentence */.O8)(error)}`);
	}
	if (failure === undefined)
		ci.info(result.finalSentence);
	else
		ci.fail((0,error_layout/* layOutError */.B)(result.error, job.redact));
	const document = { operation: source.read('operation'), failure: failure ?? null, ...result.document };
	if (commandLine.json)
		process.stdout.write((0,src_text/* escapeInvisible */.ts)(`${JSON.stringify(document, undefined, 2)}\n`));
	return result;
};
const dispatch = async (job) => {
	const operation = job.source.read('operation');
	if (operation === 'clusters')
		return listClusters(job);
	return operation === 'overview' ? showOverview(job) : runForAll(job);
};
const failureResult = ({ ci, redact }, error) => {
	if (error instanceof Error && !(error instanceof src_failure/* Failure */.HR))
		ci.info(error.stack ?? '');
	const failure = redact((0,src_failure/* errorSentence */.O8)(error));
	const [head = '', ...items] = failure.split('\n- ');
	return {
		finalSentence: '',
		failure,
		error,
		summaryPage: (0,markdown/* layOut */.v8)([(0,markdown/* block */.om)(`## \u274c etcd: ${(0,markdown/* escapeMarkdown */.FV)(head)}`), (0,markdown/* list */.p_)(items)], MAX_PAGE_BYTES),
		hasInvalidInput: error instanceof InvalidFleetInput,
	};
};


/***/ })

};
;
if (globalThis.etcdDeployBuild !== 'aa9cbc0be772f312765f13b61e37b7956add92869ac99f7a20c2bbab7eaa38fb') throw new Error('etcd-deploy was updated during this run; run it again');
