"use strict";
exports.id = 130;
exports.ids = [130];
exports.modules = {

/***/ 1907:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {

__webpack_require__.d(__webpack_exports__, {
$: function() { return /* binding */ isRestoredFrom; },
O: function() { return /* binding */ firstDestroyedMember; }
});
const isRestoredFrom = (hosts, clusterId, oldClusterId) => hosts.some(({ restored }) => restored?.clusterId === clusterId && restored.oldClusterId === oldClusterId);
const firstDestroyedMember = (hosts) => hosts.find(({ destroyed }) => destroyed)?.destroyed;


/***/ }),

/***/ 39606:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {

__webpack_require__.d(__webpack_exports__, {
R: function() { return /* binding */ firstStartPaths; }
});
var _paths_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(5778);

const firstStartPaths = (layout, unitDir) => ({
	dropIn: `${(0,_paths_js__WEBPACK_IMPORTED_MODULE_0__/* .unitPath */ ._c)(layout, unitDir)}.d/zzz-etcd-deploy-join.conf`,
	settings: `${(0,_paths_js__WEBPACK_IMPORTED_MODULE_0__/* .unitPath */ ._c)(layout, unitDir)}.d/zzz-etcd-deploy-join.settings`,
});


/***/ }),

/***/ 14652:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {

__webpack_require__.d(__webpack_exports__, {
R: function() { return /* binding */ MAX_V2_NAMES; }
});
const MAX_V2_NAMES = 10;


/***/ }),

/***/ 66365:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {

__webpack_require__.d(__webpack_exports__, {
A2: function() { return /* binding */ dropsAppliedEntries; },
JD: function() { return /* binding */ missingCommitRecord; },
_b: function() { return /* binding */ appliedIndex; }
});
var _cluster_version_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(98898);
var _api_protobuf_js__WEBPACK_IMPORTED_MODULE_3__ = __webpack_require__(43978);
var _database_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(56555);
var _wal_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(47348);




const dropsAppliedEntries = (release) => {
	const version = (0,_cluster_version_js__WEBPACK_IMPORTED_MODULE_2__/* .parseVersion */ .ot)(release);
	if (version === undefined)
		return false;
	return release === '3.6.0' || (0,_cluster_version_js__WEBPACK_IMPORTED_MODULE_2__/* .compareVersions */ .Zy)(version, { major: 3, minor: 5, patch: 22 }) < 0;
};
const appliedIndex = (pages) => {
	const value = (0,_database_js__WEBPACK_IMPORTED_MODULE_0__/* .readDatabase */ .SY)(pages)('meta')?.get('consistent_index');
	return value?.length === 8 ? value.readBigUInt64BE() : 0n;
};
const STATE = 3n;
const missingCommitRecord = (walTail, applied) => {
	const records = (0,_wal_js__WEBPACK_IMPORTED_MODULE_1__/* .recordsInWalTail */ ._6)(walTail);
	const newest = records.findLast(({ kind }) => kind === STATE)?.data;
	const state = newest && (0,_api_protobuf_js__WEBPACK_IMPORTED_MODULE_3__/* .protobufFieldsByNumber */ .pt)(newest);
	const [term, vote, commit] = [1, 2, 3].map((field) => state?.get(field));
	if (typeof term !== 'bigint' || typeof vote !== 'bigint' || typeof commit !== 'bigint')
		return undefined;
	if (applied <= commit || applied > BigInt((0,_wal_js__WEBPACK_IMPORTED_MODULE_1__/* .lastWalEntry */ .R0)(walTail)?.index ?? 0))
		return undefined;
	const { checksum, next } = records.at(-1);
	const data = (0,_api_protobuf_js__WEBPACK_IMPORTED_MODULE_3__/* .encodeProtobuf */ .EP)(term, vote, applied);
	const record = (0,_api_protobuf_js__WEBPACK_IMPORTED_MODULE_3__/* .encodeProtobuf */ .EP)(STATE, BigInt(crc32c(checksum, data)), data);
	// The last byte of the length field has the number of bytes that pad the record to a multiple of eight.
	const padding = (8 - (record.length % 8)) % 8;
	const length = Buffer.from([record.length, 0, 0, 0, 0, 0, 0, padding === 0 ? 0 : 0x80 | padding]);
	return { offset: next, record: Buffer.concat([length, record, Buffer.alloc(padding)]) };
};
const crc32c = (before, data) => {
	let sum = ~before;
	for (const octet of data) {
		sum ^= octet;
		for (let bit = 0; bit < 8; bit++)
			sum = (sum >>> 1) ^ (sum & 1 ? 0x82f63b78 : 0);
	}
	return ~sum >>> 0;
};


/***/ }),

/***/ 28895:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {

__webpack_require__.d(__webpack_exports__, {
B8: function() { return /* binding */ servesV2; },
Du: function() { return /* binding */ ENABLE_V2; },
MD: function() { return /* binding */ describeV2Keys; },
Y6: function() { return /* binding */ tallyStoredV2Keys; },
sf: function() { return /* binding */ hasV2Content; },
uQ: function() { return /* binding */ hasV2Store; }
});
var _cluster_keys_v2_keys_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(14652);
var _cluster_version_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(98898);
var _text_js__WEBPACK_IMPORTED_MODULE_3__ = __webpack_require__(48992);
var _settings_config_keys_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(59359);




const ENABLE_V2 = 'enable-v2';
const hasV2Store = (version) => (0,_cluster_version_js__WEBPACK_IMPORTED_MODULE_1__/* .compareMinors */ .I2)(version, '3.6.0') < 0;
const servesV2 = (version, value) => value === undefined
	? version !== '' && (0,_cluster_version_js__WEBPACK_IMPORTED_MODULE_1__/* .compareMinors */ .I2)(version, '3.4.0') < 0
	: hasV2Store(version) && (0,_settings_config_keys_js__WEBPACK_IMPORTED_MODULE_0__/* .canonicalValue */ .ij)({ name: ENABLE_V2, value }) === 'true';
/*
 * A raft snapshot holds the v2 store as JSON (server/etcdserver/api/v2store/node.go). The member list is
 * below /0, the keys of clients below /1, and users and roles below /2. A node begins with its path, and only
 * a key has no children. Quotes in paths and values are escaped, so neither can imitate these texts.
 */
const NODE = '{"Path":"';
const KEY_END = '"Children":null';
const tallyStoredV2Keys = (file) => {
	const nodes = file
		.toString()
		.split(NODE)
		.filter((node) => node.startsWith('/1/'));
	const names = nodes
		.map((node) => node.slice('/1'.length, Math.max(node.indexOf('","'), 0)))
		.filter((path) => path.lastIndexOf('/') === 0);
	return {
		keys: nodes.filter((node) => node.includes(KEY_END)).length,
		names: names.slice(0, _cluster_keys_v2_keys_js__WEBPACK_IMPORTED_MODULE_2__/* .MAX_V2_NAMES */ .R).map((name) => (0,_text_js__WEBPACK_IMPORTED_MODULE_3__/* .visibleLine */ .P8)(name, 100)),
		moreNames: Math.max(names.length - _cluster_keys_v2_keys_js__WEBPACK_IMPORTED_MODULE_2__/* .MAX_V2_NAMES */ .R, 0),
	};
};
const hasV2Content = (file) => ['/1/', '/2/users/', '/2/roles/'].some((path) => file.includes(`${NODE}${path}`));
const describeV2Keys = ({ keys, names, moreNames }) => `${(0,_text_js__WEBPACK_IMPORTED_MODULE_3__/* .count */ .U9)(keys, 'key')} of the v2 API (${names.join(', ')}${moreNames > 0 ? ` and ${moreNames} more` : ''})`;


/***/ }),

/***/ 55158:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {

__webpack_require__.d(__webpack_exports__, {
Dm: function() { return /* binding */ removeJoinDropIn; },
E9: function() { return /* binding */ describePaths; },
a$: function() { return /* binding */ putEntries; },
rS: function() { return /* binding */ reloadUnits; }
});
var _failure_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(1633);
var _etcdctl_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(63869);
var _run_script_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(15687);
var _scripts_js__WEBPACK_IMPORTED_MODULE_3__ = __webpack_require__(57568);




const describePaths = async (session, queries) => {
	const { stdout } = await (0,_run_script_js__WEBPACK_IMPORTED_MODULE_2__/* .runScript */ .j3)(session, {
		label: 'inspect the files of a member',
		script: _scripts_js__WEBPACK_IMPORTED_MODULE_3__.sh['describe-paths'],
		args: queries.flatMap(({ kind, path }) => [kind, path]),
		timeoutMs: 60_000,
		maxBytes: 4 * 1024 * 1024,
	});
	const lines = stdout.split('\n');
	return queries.flatMap(({ path }, index) => {
		const [mode = '', owner = '', group = '', content] = lines[index]?.split('\t') ?? [];
		// The script prints no mode for a path that leads through a symlink which a non-root user controls.
		const isUnsafe = !/^[0-7]{1,4}$/.test(mode);
		return mode === 'missing' ? [] : { path, mode, owner, group, isUnsafe, content: (0,_etcdctl_js__WEBPACK_IMPORTED_MODULE_1__/* .fromBase64 */ .Ey)(content) };
	});
};
const putEntries = async (session, entries) => {
	for (const entry of entries) {
		const { kind, path, mode, owner, group } = entry;
		const stdin = Buffer.from(kind === 'file' ? entry.content : '');
		await (0,_run_script_js__WEBPACK_IMPORTED_MODULE_2__/* .runScript */ .j3)(session, {
			label: `create ${path}`,
			script: _scripts_js__WEBPACK_IMPORTED_MODULE_3__.sh['put-entry'],
			args: [kind, path, mode, owner, group, kind === 'program' ? entry.source : String(stdin.length)],
			...(kind === 'file' && { stdin }),
			timeoutMs: 60_000,
			failures: { 24: { why: 'the transfer was cut off', ..._failure_js__WEBPACK_IMPORTED_MODULE_0__/* .RETRY */ .p6 } },
		});
	}
};
const removeJoinDropIn = async (session, { dropIn, settings }) => {
	await (0,_run_script_js__WEBPACK_IMPORTED_MODULE_2__/* .runScript */ .j3)(session, {
		label: `remove ${dropIn}`,
		script: _scripts_js__WEBPACK_IMPORTED_MODULE_3__.sh['end-first-start'],
		args: [dropIn, settings],
		timeoutMs: 60_000,
	});
};
const reloadUnits = async (session) => {
	await (0,_run_script_js__WEBPACK_IMPORTED_MODULE_2__/* .runScript */ .j3)(session, {
		label: 'reload systemd',
		script: _scripts_js__WEBPACK_IMPORTED_MODULE_3__.sh['reload-units'],
		args: [],
		timeoutMs: 60_000,
		what: 'systemctl daemon-reload failed',
	});
};


/***/ }),

/***/ 38001:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {

__webpack_require__.d(__webpack_exports__, {
M: function() { return /* binding */ readFacts; }
});
var _cluster_layout_policy_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(74133);
var _cluster_paths_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(5778);
var _as_member_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(2831);
var _etcdctl_js__WEBPACK_IMPORTED_MODULE_3__ = __webpack_require__(63869);
var _find_etcds_js__WEBPACK_IMPORTED_MODULE_4__ = __webpack_require__(30277);
var _parse_facts_js__WEBPACK_IMPORTED_MODULE_5__ = __webpack_require__(34368);
var _raft_members_js__WEBPACK_IMPORTED_MODULE_6__ = __webpack_require__(90217);
var _rows_js__WEBPACK_IMPORTED_MODULE_9__ = __webpack_require__(98621);
var _run_script_js__WEBPACK_IMPORTED_MODULE_7__ = __webpack_require__(15687);
var _scripts_js__WEBPACK_IMPORTED_MODULE_8__ = __webpack_require__(57568);










const TEMP_DIR = '/tmp';
const TIMEOUT_MS = 30_000;
const MAX_BYTES = 4 * 1024 * 1024;
const REQUIRED_ROWS = {
	'show\tLoadState=': 'the state of the service',
	'storage\t': 'the free disk space',
	'end\t': 'its last line',
};
const readFacts = async (site, { ports, snapshotDir, commands = [], now = Date.now }) => {
	// Root must not read an adopted cluster's TLS files, which are often in a directory that etcd's user owns.
	const layout = (0,_cluster_layout_policy_js__WEBPACK_IMPORTED_MODULE_0__/* .policyOf */ .US)(site.layout).setsDirectories
		? site.layout
		: { ...site.layout, caDir: site.layout.binDir };
	const sentMs = now();
	// Never log this output: it contains whole units, in which users may keep secrets.
	const { stdout } = await (0,_run_script_js__WEBPACK_IMPORTED_MODULE_7__/* .runScript */ .j3)(site, {
		label: 'read host facts',
		script: _scripts_js__WEBPACK_IMPORTED_MODULE_8__.sh.facts,
		args: [
			layout.serviceName,
			layout.binDir,
			layout.caDir,
			layout.dataDir,
			layout.walDir,
			layout.serviceUser,
			ports.join(' '),
			(0,_cluster_paths_js__WEBPACK_IMPORTED_MODULE_1__/* .bootstrapMarkerPath */ .iI)(layout.serviceName),
			_cluster_paths_js__WEBPACK_IMPORTED_MODULE_1__/* .UNIT_DIR */ .vC,
			TEMP_DIR,
			snapshotDir ?? '',
			...(0,_etcdctl_js__WEBPACK_IMPORTED_MODULE_3__/* .batchArguments */ .hY)(site, commands),
		],
		stdin: (0,_as_member_js__WEBPACK_IMPORTED_MODULE_2__/* .passwordLine */ .A6)(site),
		timeoutMs: commands.reduce((sum, { timeoutMs }) => sum + timeoutMs, TIMEOUT_MS),
		maxBytes: MAX_BYTES,
		what: 'cannot gather facts from the host',
		failures: ({ code }) => ({
			[code]: { next: 'the host needs a POSIX sh and coreutils; log in and try them by hand' },
		}),
		requiredRows: REQUIRED_ROWS,
	});
	const trip = { sentMs, receivedMs: now() };
	const host = (0,_parse_facts_js__WEBPACK_IMPORTED_MODULE_5__/* .parseFacts */ .hx)({ member: site.member, layout, tempDir: TEMP_DIR, snapshotDir, trip, text: stdout });
	// Without a complete search, a host without data would look blank and might get a second etcd.
	if (host.unsearched && !host.hasMemberData)
		throw (0,_find_etcds_js__WEBPACK_IMPORTED_MODULE_4__/* .incompleteSearchFailure */ .bP)(site, host.unsearched);
	const rowsOf = (0,_rows_js__WEBPACK_IMPORTED_MODULE_9__/* .rowsByKey */ .E)(stdout);
	const [startSeconds] = rowsOf('born').map(([seconds]) => Number(seconds));
	return {
		host: { ...host, ...parseForeignEntries(rowsOf) },
		results: (0,_etcdctl_js__WEBPACK_IMPORTED_MODULE_3__/* .batchResults */ .Hu)(site, commands, (0,_etcdctl_js__WEBPACK_IMPORTED_MODULE_3__/* .batchRows */ .e1)(stdout)),
		processAgeMs: startSeconds && trip.receivedMs + host.clockSkewMs - startSeconds * 1000,
		checksumChanges: (0,_parse_facts_js__WEBPACK_IMPORTED_MODULE_5__/* .extractChecksumChanges */ .Qm)(stdout),
		walHead: (0,_parse_facts_js__WEBPACK_IMPORTED_MODULE_5__/* .extractWalHead */ .KI)(stdout),
		raftSnapshot: (0,_raft_members_js__WEBPACK_IMPORTED_MODULE_6__/* .extractRaftSnapshot */ .tc)(stdout),
	};
};
const parseForeignEntries = (rowsOf) => {
	const foreignEntries = rowsOf('foreign-entry').map(([path = '', version = '']) => ({ path, version }));
	return {
		...(foreignEntries.length > 0 && { foreignEntries }),
		...(rowsOf('older-ca').length > 0 && { hasOlderCaFile: true }),
	};
};


/***/ }),

/***/ 97606:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {


// EXPORTS
__webpack_require__.d(__webpack_exports__, {
  lB: function() { return /* binding */ observe; },
  LT: function() { return /* binding */ readAuthentication; },
  rU: function() { return /* binding */ startObservation; }
});

// UNUSED EXPORTS: observeServedCertificate, observeUpgrade, retryAtCurrentAddress

var cluster_addresses = __webpack_require__(52718);
var cluster_desired = __webpack_require__(90672);
var cluster_member = __webpack_require__(16918);
var paths = __webpack_require__(5778);
var version = __webpack_require__(98898);
var etcdctl = __webpack_require__(50322);
var api_replies = __webpack_require__(43941);
var flags = __webpack_require__(25813);
var settings = __webpack_require__(42445);
var data = __webpack_require__(49830);
var v2_keys = __webpack_require__(28895);
var wal = __webpack_require__(47348);
var service_settings = __webpack_require__(63074);
var failure = __webpack_require__(1633);
var host_etcdctl = __webpack_require__(63869);
var host_facts = __webpack_require__(38001);
var parse_facts = __webpack_require__(34368);
var rows = __webpack_require__(98621);
var run_script = __webpack_require__(15687);
var scripts = __webpack_require__(57568);
;// CONCATENATED MODULE: ./src/host/setting-sources.ts





const readSettingSources = async (site, { variables, settings }, unitDir = paths/* UNIT_DIR */.vC) => {
	const { stdout } = await (0,run_script/* runScript */.j3)(site, {
		label: 'look for files that override systemd-settings',
		script: scripts.sh['setting-sources'],
		args: [site.layout.serviceName, unitDir, variables.join('|'), settings.join('|')],
		timeoutMs: 30_000,
	});
	return (0,parse_facts/* parseEnvironment */.Nq)((0,rows/* rowsByKey */.E)(stdout)('env')).given.filter(({ kind, text }) => kind === 'setting' || kind === 'reset' || variables.includes(/\w+/.exec(text)?.[0] ?? ''));
};

var tls = __webpack_require__(30979);
var status_alarms = __webpack_require__(1991);
var raft_members = __webpack_require__(94772);
var common_name = __webpack_require__(34293);
var poll = __webpack_require__(99136);
var query = __webpack_require__(79096);
var observe_data = __webpack_require__(61506);
var observe_links = __webpack_require__(43405);
;// CONCATENATED MODULE: ./src/observe/cluster.ts










const COMMAND_TIMEOUT_MS = 3000;
const isUnexplainedTimeout = (reason) => reason.includes('deadline exceeded') && !/x509|tls:|refused|unreachable|no route/.test(reason);
const memberCommands = ({ clientUrl }) => {
	const access = { endpoint: clientUrl, commandTimeoutMs: COMMAND_TIMEOUT_MS };
	return [(0,etcdctl/* memberList */.JD)(access), query/* STATUS */.XQ.command(access)];
};
const resultsAfterElection = async (observed) => {
	const timeoutMs = 2 * (0,etcdctl/* electionTimeoutMs */.zJ)(observed.host) - COMMAND_TIMEOUT_MS;
	if (timeoutMs <= 0 || !isWithoutLeader(observed.results))
		return observed.results;
	const query = () => Promise.all(memberCommands(observed.member).map((command) => (0,host_etcdctl/* runEtcdctl */.Rk)(observed.site, command)));
	const last = await (0,poll/* pollUntil */.g)(query, (results) => !isWithoutLeader(results), { timeoutMs, everyMs: 200 });
	// Query once more, because a status taken while the list request was waiting still has the old leader.
	return isWithoutLeader(last) ? last : query();
};
const isWithoutLeader = ([list, status]) => status?.code === 0 && list?.code !== 0 && /deadline exceeded|no leader|leader changed/.test(list.stderr);
const observeCluster = (hosts) => {
	const replies = hosts.flatMap((observed) => {
		const [list, status] = observed.results;
		if (!list || !status)
			return [];
		const { name: member, clientUrl } = observed.member;
		return [
			{ observed, member, answer: (0,api_replies/* toAnswer */.Gl)(list, api_replies/* parseMemberList */.Gv), status: query/* STATUS */.XQ.parse(status, clientUrl) },
		];
	});
	const silent = replies.flatMap(({ member, answer, status }) => {
		const failed = [answer, status].find(({ ok }) => !ok);
		const timedOut = !status.ok && isUnexplainedTimeout(status.reason) && { statusTimedOut: true };
		return failed?.ok === false ? [{ member, reason: failed.reason, ...timedOut }] : [];
	});
	const lists = replies.flatMap(({ member, answer }) => (answer.ok ? [{ member, ...answer.value }] : []));
	const ids = lists.map(({ clusterId }) => clusterId);
	const votes = (id) => ids.filter((other) => other === id).length;
	// The first in the order of `hosts` wins a tie.
	const clusterId = ids.reduce((best, id) => (best === undefined || votes(id) > votes(best) ? id : best), undefined);
	const reply = (0,raft_members/* mostCompleteList */.ds)(lists.filter((candidate) => candidate.clusterId === clusterId));
	if (!reply)
		return { cluster: undefined, silent, serving: [] };
	const elsewhere = lists
		.filter((candidate) => candidate.clusterId !== clusterId)
		.map(({ member, clusterId: other }) => ({ member, clusterId: other }));
	const withStatus = replies.flatMap(({ observed, answer, status }) => status.ok ? [{ observed, answer, status: status.value }] : []);
	const statuses = withStatus.map(({ observed, status }) => toMemberStatus(observed.member.name, status));
	const alarms = (0,status_alarms/* parseAlarms */.ci)(withStatus.flatMap(({ status }) => status.errors));
	const cluster = {
		clusterId: reply.clusterId,
		members: reply.members,
		...(elsewhere.length > 0 ? { elsewhere } : {}),
		// Omitted if empty: that would suggest that all members are down, but etcd may only have denied the call.
		...(statuses.length > 0 ? { statuses } : {}),
		...(alarms.length > 0 ? { alarms } : {}),
	};
	return { cluster, silent, serving: withStatus.filter(({ answer }) => answer.ok) };
};
const observeMembersOutsideHosts = async (hosts, { cluster, serving }) => {
	const responds = async ({ clientUrls: [clientUrl = ''] }) => {
		const command = query/* STATUS */.XQ.command({ endpoint: clientUrl, commandTimeoutMs: COMMAND_TIMEOUT_MS });
		// All hosts ask in parallel, because a dead member costs each of them the full timeout.
		const results = await Promise.all(serving.map(({ observed }) => (0,host_etcdctl/* runEtcdctl */.Rk)(observed.site, command).catch(() => undefined)));
		return results.some((result) => result !== undefined && query/* STATUS */.XQ.parse(result, clientUrl).ok);
	};
	const others = (cluster?.members ?? []).filter((row) => row.clientUrls.length > 0 && !hosts.some((observed) => (0,observe_links/* isHostOf */.UC)(observed, row)));
	const respondingIds = await Promise.all(others.map(async (row) => ((await responds(row)) ? [row.id] : [])));
	return respondingIds.flat();
};
const observeData = async (members) => {
	const dataCompared = await (0,observe_data/* checkData */.TG)(members.map(({ observed: { site, member }, status }) => ({ ...(0,observe_data/* dataSourceOn */.ZO)(site, member), status })));
	const { divergence, unknown } = dataCompared;
	return {
		dataCompared,
		...(divergence === undefined ? {} : { divergence }),
		...(unknown === undefined ? {} : { dataUnknown: unknown }),
	};
};
const toMemberStatus = (member, entry) => ({
	member,
	version: entry.version,
	storageVersion: entry.storageVersion,
	isLeader: entry.leader !== '' && entry.leader === entry.memberId,
	...(entry.dbSize > 0 ? { dbSize: entry.dbSize } : {}),
	...(entry.dbSizeInUse > 0 ? { dbSizeInUse: entry.dbSizeInUse } : {}),
	...(entry.revision === '0' ? {} : { revision: entry.revision }),
	...(entry.downgradeTo === undefined ? {} : { downgradeTo: entry.downgradeTo }),
	...(entry.leader === '' ? {} : { raft: { term: entry.raftTerm, index: entry.raftIndex } }),
});
const observeAccess = async (hosts) => {
	const byName = new Map();
	for (const observed of hosts.filter(({ host }) => host.service.activeState === 'active')) {
		const user = observed.site.login?.user ?? (0,common_name/* commonNameOf */.K)(observed.host.files.serverCertificate?.text ?? '');
		byName.set(user, [...(byName.get(user) ?? []), observed]);
	}
	const refusals = await Promise.all([...byName].map(async ([user, group]) => {
		const { member: first, site } = group[0];
		const reason = await (0,query/* probeRootAccess */.z6)((0,host_etcdctl/* etcdctlOn */.z$)(site), first.clientUrl);
		return reason === undefined ? [] : [{ members: group.map(({ member }) => member.name), user, reason }];
	}));
	return refusals.flat();
};

var snapshot_file = __webpack_require__(38177);
var host_data = __webpack_require__(68160);
var discovered = __webpack_require__(45464);
;// CONCATENATED MODULE: ./src/observe/cluster-version.ts





const observeClusterVersion = async (hosts, cluster, metrics) => {
	if (cluster !== undefined && cluster.statuses?.length === cluster.members.length)
		return undefined;
	const fromDatabase = ({ site }) => (0,host_data/* readMemberPages */.VM)(site, 'quick').then((pages) => `${(0,snapshot_file/* minorOfDatabase */.u$)(pages)}.0`, () => '');
	const withData = hosts.filter(({ host, site }) => host.hasMemberData && (0,discovered/* isLayoutKnown */.s8)(site));
	const fromMetrics = newestNegotiated(metrics.map((one) => one?.clusterVersion ?? ''));
	const doAllHaveData = cluster?.members.every((row) => row.name === '' || withData.some((observed) => (0,observe_links/* isHostOf */.UC)(observed, row)));
	// If all members have their data and no run has upgraded any, their binaries show the cluster version.
	const versions = [
		...(cluster?.statuses ?? []).map(({ version }) => version),
		...withData.map(({ host }) => host.binaries.etcd?.version ?? ''),
	];
	const isUniform = new Set(versions.map(version/* minorOf */.Hs)).size === 1 && !withData.some(({ host }) => host.releaseInBinDir);
	if (fromMetrics !== undefined || (doAllHaveData && isUniform))
		return fromMetrics;
	return newestNegotiated(await Promise.all(withData.map(fromDatabase)));
};
const newestNegotiated = (versions) => versions.filter(version/* isNegotiatedVersion */.jk).sort(version/* compareMinors */.I2).at(-1);

var status_answers = __webpack_require__(51286);
var exit_reason = __webpack_require__(6193);
var host_service = __webpack_require__(39609);
;// CONCATENATED MODULE: ./src/observe/crash-loop.ts




const MAX_LIFETIME_MS = 300_000;
const MARGIN_MS = 10_000;
const betweenRestarts = async (site, facts) => {
	const { host, results, processAgeMs = 0 } = facts;
	const { service, process, environment } = host;
	const answers = results.some(({ code, stderr }) => code === 0 || (0,status_answers/* authenticationRefusal */.dz)(stderr) !== undefined);
	const isStarted = ['activating', 'active', 'deactivating'].includes(service.activeState);
	if (service.restarts === 0 || !isStarted || answers || process?.suspended)
		return facts;
	if (process === undefined && isWaitingForRestart(service))
		return facts;
	const journal = await (0,host_service/* lastCrashJournal */.hZ)(site);
	const hasOutlivedIt = processAgeMs > 2 * Math.min(durationOf(journal), MAX_LIFETIME_MS) + MARGIN_MS;
	if ((0,exit_reason/* exitReasonInJournal */.rH)(journal).fatalMessage === '' || hasOutlivedIt)
		return facts;
	return {
		...facts,
		results: [],
		host: {
			...host,
			service: { ...service, activeState: 'activating', subState: 'auto-restart', mainPid: 0 },
			process: undefined,
			// The listeners may be those of the following process already.
			listeners: host.listeners.filter(({ pid, command }) => pid !== process?.pid && command !== 'etcd'),
			...(environment && { environment: { given: environment.given } }),
		},
	};
};
const isWaitingForRestart = ({ subState }) => subState.startsWith('auto-restart');
const durationOf = (journal) => {
	const times = [...journal.matchAll(/^\d{4}-\S+/gm)].map(([time]) => Date.parse(time));
	return (times.at(-1) ?? 0) - (times[0] ?? 0) || 0;
};
const observeExitReason = async (site, { service, process, deletedOpenFile, raftSnapshot, }) => {
	// Without a process, `deletedOpenFile` is a database file that is missing although the WAL exists. Until
	// its first raft snapshot, etcd rebuilds such a database (`isRewritable`) from the WAL.
	if (process === undefined && deletedOpenFile && (raftSnapshot || !deletedOpenFile.isRewritable))
		return { damaged: `${deletedOpenFile.path} is missing` };
	const hasExited = service.activeState === 'failed' || isWaitingForRestart(service);
	if (process !== undefined || !hasExited)
		return {};
	const last = (0,exit_reason/* exitReasonInJournal */.rH)(await (0,host_service/* lastStartJournal */.cI)(site));
	// systemd may have started the next process since.
	const hasRestarted = last.ended === '' && last.fatalMessage === '' && isWaitingForRestart(service);
	const { fatalMessage } = hasRestarted ? (0,exit_reason/* exitReasonInJournal */.rH)(await (0,host_service/* lastCrashJournal */.hZ)(site)) : last;
	const keyPairError = (0,exit_reason/* whyKeyPairRejected */.Gh)(fatalMessage);
	if (keyPairError !== '')
		return { keyPairError };
	return (0,data/* showsDamagedData */.YZ)(fatalMessage) ? { damaged: fatalMessage } : {};
};

var operations = __webpack_require__(10682);
var log_files = __webpack_require__(20189);
var entries = __webpack_require__(55158);
;// CONCATENATED MODULE: ./src/observe/log-directories.ts





const observeMissingLogDirectories = async ({ operation, etcd }, members) => {
	if (operations/* OPERATIONS */.xb[operation].hosts !== 'all')
		return [];
	// Without `etcd-args`, a member keeps its flags, and a new member gets those of the others.
	const present = members.map(({ host }) => (0,settings/* unitSettings */.Ys)(host)?.value('log-outputs'));
	const outputs = [(0,cluster_desired/* lastFlag */.p3)(etcd.args, 'log-outputs'), ...present].join();
	return Promise.all(members.map(async ({ site }) => {
		const queries = (0,log_files/* logDirectories */.QL)(site.layout, outputs).map((path) => ({ kind: 'entry', path }));
		const found = queries.length > 0 ? await (0,entries/* describePaths */.E9)(site, queries) : [];
		return queries.map(({ path }) => path).filter((path) => !found.some((fact) => fact.path === path));
	}));
};

var layout_policy = __webpack_require__(74133);
;// CONCATENATED MODULE: ./src/host/resolve-names.ts


const NOT_FOUND = 2;
const TIMED_OUT = 124;
const findUnresolvedNames = async (session, names) => {
	if (names.length === 0)
		return [];
	const { stdout } = await (0,run_script/* runScript */.j3)(session, {
		label: 'resolve member names',
		script: scripts.sh['resolve-names'],
		args: names,
		timeoutMs: 30_000,
	});
	const lines = stdout.split('\n');
	return names.flatMap((name) => {
		const timedOut = lines.includes(`${name} ${TIMED_OUT}`);
		return timedOut || lines.includes(`${name} ${NOT_FOUND}`)
			? { member: session.member, name, timedOut }
			: [];
	});
};

;// CONCATENATED MODULE: ./src/observe/names.ts






const isNewOrMoving = ({ member, host }, cluster) => {
	// etcd-deploy never changes a member that runs in a container.
	if (host.container !== undefined)
		return false;
	if (!host.hasMemberData)
		return true;
	if (cluster?.members.some((row) => (0,cluster_member/* hasPeerUrl */.Wc)(row, member.peerUrl)) === false)
		return true;
	if (!(0,layout_policy/* policyOn */.Gn)(host).setsAddresses)
		return false;
	const advertised = (0,settings/* serviceSettings */.xw)(host)?.urls('advertise-client-urls');
	return advertised?.every((url) => (0,cluster_member/* urlHostname */.ry)(url) !== (0,cluster_member/* urlHostname */.ry)(member.clientUrl)) ?? false;
};
const observeUnresolvedNames = async (desired, hosts, cluster) => {
	if ((0,operations/* operationNeeds */.pn)(desired)?.configuresMembers === false)
		return [];
	// An observed member has the URLs at which it answers now, so it is replaced with the desired member.
	const staying = desired.members.flatMap((member) => hosts.filter((each) => each.member.name === member.name).map((each) => ({ ...each, member })));
	const changing = staying.filter((each) => isNewOrMoving(each, cluster));
	const peerAddresses = changing.map(({ member }) => (0,cluster_addresses/* peerAddressOf */.uN)(member));
	const lookups = staying.map((each) => {
		const { site, member } = each;
		// Behind NAT, a host reaches its own member at another address (a detour) than the advertised one.
		const ownAddress = changing.includes(each) ? [(0,cluster_addresses/* locallyReachableAddress */.cI)(site.detours, member.address)] : [];
		const names = [...new Set([...peerAddresses, ...ownAddress])].filter((name) => !(0,cluster_member/* isIpAddress */.oX)(name));
		return findUnresolvedNames(site, names);
	});
	return (await Promise.all(lookups)).flat();
};

var external_node_net_ = __webpack_require__(77030);
var network = __webpack_require__(26256);
;// CONCATENATED MODULE: ./src/observe/networks.ts





const observeNetworks = async (desired, hosts, cluster) => {
	const configures = (0,operations/* operationNeeds */.pn)(desired)?.configuresMembers !== false;
	const addresses = hosts.map(({ member }) => member.address);
	const isMixed = addresses.some(external_node_net_.isIPv4) && addresses.some(external_node_net_.isIPv6);
	if (!configures || !(isMixed || hosts.some(({ member }) => (0,cluster_addresses/* hasAddressOptions */.fr)(member))))
		return undefined;
	const urls = [
		...hosts.map(({ member }) => member.peerUrl),
		...(cluster?.members ?? []).flatMap(({ peerUrls }) => peerUrls).filter((url) => URL.canParse(url)),
	];
	const peers = [...new Set(urls.map((peerUrl) => (0,cluster_addresses/* peerAddressOf */.uN)({ peerUrl })))].filter(cluster_member/* isIpAddress */.oX).sort();
	return Promise.all(hosts.map(({ site }) => (0,network/* readRoutes */.Fj)(site, peers)));
};
const movesToNewAddress = (hosts, cluster) => cluster !== undefined &&
	hosts.some(({ member }) => (0,cluster_addresses/* hasAddressOptions */.fr)(member) && !cluster.members.some((row) => (0,cluster_member/* hasPeerUrl */.Wc)(row, member.peerUrl)));

var offline_data = __webpack_require__(21356);
var observe_raft_members = __webpack_require__(87503);
var users = __webpack_require__(88512);
var keys_v2_keys = __webpack_require__(14652);
var src_text = __webpack_require__(48992);
var as_member = __webpack_require__(2831);
;// CONCATENATED MODULE: ./src/host/v2-keys.ts





const LIST_SECONDS = 20;
const listV2Keys = async (site, endpoint) => {
	const { ca, certificate, key } = (0,as_member/* clientFiles */.LL)(site);
	const tls = [`--ca-file=${ca}`, `--cert-file=${certificate}`, `--key-file=${key}`];
	const argv = [
		'etcdctl',
		`--endpoints=${endpoint}`,
		...(endpoint.startsWith('https:') ? tls : []),
		'--no-sync',
		`--timeout=${LIST_SECONDS}s`,
		`--total-timeout=${LIST_SECONDS}s`,
		'ls',
		'--recursive',
		'--sort',
		'-p',
		'/',
	];
	const { code, stdout, stderr } = await site.run({
		label: 'count the keys of the v2 API',
		script: scripts.sh['v2-keys'],
		args: [String(LIST_SECONDS + 5), String(keys_v2_keys/* MAX_V2_NAMES */.R), ...(0,as_member/* toolCommand */.WQ)(site, argv)],
		timeoutMs: (LIST_SECONDS + 10) * 1000,
	});
	const lines = (0,host_etcdctl/* nonEmptyLines */.yw)(stdout);
	const [word, topLevelCount, keys] = lines.at(-1)?.split(' ') ?? [];
	if (code !== 0 || word !== 'total') {
		const [message = `etcdctl ended with exit status ${code}`] = (0,host_etcdctl/* nonEmptyLines */.yw)(stderr);
		return { ok: false, reason: (0,src_text/* visibleLine */.P8)(message.replace('Error:', '').trim()) };
	}
	const names = lines.slice(0, -1).map((line) => (0,src_text/* visibleLine */.P8)(line.slice('name '.length), 100));
	return { ok: true, value: { keys: Number(keys), names, moreNames: Number(topLevelCount) - names.length } };
};

;// CONCATENATED MODULE: ./src/observe/v2-keys.ts



const AFFECTED_OPERATIONS = ['backup', 'restore', 'deploy'];
const NOT_SERVED = 'response is invalid json';
const v2SettingsOf = ({ host, site }, version) => {
	const settings = (0,discovered/* discoveredSettings */.iv)(site, host);
	return {
		isEnabled: (0,v2_keys/* servesV2 */.B8)(version, settings?.get(v2_keys/* ENABLE_V2 */.Du).value),
		isUncertain: settings?.configFile?.isRead === false,
		usesDatabase: Boolean(settings?.value('experimental-enable-v2v3')),
	};
};
const observeV2Keys = async (desired, hosts, cluster) => {
	if (!AFFECTED_OPERATIONS.includes(desired.operation))
		return undefined;
	const members = hosts.flatMap((observed) => {
		const status = cluster?.statuses?.find(({ member }) => member === observed.member.name);
		const version = status?.version ?? observed.host.binaries.etcd?.version ?? '';
		const hasStore = observed.host.hasMemberData && (0,v2_keys/* hasV2Store */.uQ)(version);
		return hasStore ? { ...observed, ...v2SettingsOf(observed, version), status } : [];
	});
	const candidates = members.filter(({ status, isEnabled, isUncertain }) => status && (isEnabled || isUncertain));
	// A member without a leader may be out of date.
	const target = candidates.find(({ status }) => status?.raft) ?? candidates[0];
	const answer = target && (await listV2Keys(target.site, target.member.clientUrl));
	const isServed = answer !== undefined && (answer.ok || !answer.reason.includes(NOT_SERVED));
	const enabled = members.filter(({ isEnabled, isUncertain }) => isEnabled || (isUncertain && isServed));
	const apiFacts = {
		enabledOn: enabled.map(({ member }) => member.name),
		...(enabled.some(({ usesDatabase }) => usesDatabase) && { areInDatabase: true }),
	};
	if (answer?.ok)
		return { ...apiFacts, listed: answer.value };
	const stored = members
		.flatMap(({ raftSnapshot }) => (raftSnapshot ? (0,v2_keys/* tallyStoredV2Keys */.Y6)(raftSnapshot) : []))
		.find(({ keys }) => keys > 0);
	if (enabled.length === 0)
		return stored && { ...apiFacts, stored };
	return { ...apiFacts, ...(answer && { error: answer.reason }), ...(stored && { stored }) };
};

;// CONCATENATED MODULE: ./src/observe/observe.ts






























const observeUpgrade = async (desired, members, cluster, v2Keys) => {
	// A deploy without the input `version` undoes an unfinished downgrade, which leaves marker files on the
	// hosts. Its target is then the version of the members that were not downgraded yet.
	const versionsToRestore = members
		.filter(({ host }) => host.hasDowngradeMarker)
		.map((entry) => memberVersion(entry, cluster));
	const targets = desired.release.version === '' ? versionsToRestore : [desired.release.version];
	const targetIsAbove = (minor) => targets.some((to) => (0,version/* compareMinors */.I2)(to, `${minor}.0`) > 0);
	const membersOn = (minor) => members.filter((entry) => entry.host.hasMemberData && (0,version/* minorOf */.Hs)(memberVersion(entry, cluster)) === minor);
	const [on34, on35] = [
		targetIsAbove('3.4') ? membersOn('3.4') : [],
		targetIsAbove('3.5') ? membersOn('3.5') : [],
	];
	const isDown = ({ member }) => cluster?.statuses?.some((status) => status.member === member.name) === false;
	// A member that failed to start on 3.6 has the new binary, but still the database of 3.5.
	const withDatabaseOf35 = members.filter((entry) => entry.host.hasMemberData && on35.length > 0 && (on35.includes(entry) || isDown(entry)));
	const [authentications, keys, v2Checks, storedMemberLists] = await Promise.all([
		Promise.all(on34.filter(({ host }) => host.service.activeState === 'active').map(readAuthentication)),
		v2Keys,
		Promise.all(on35.map(runV2Check)),
		Promise.all(withDatabaseOf35.map(({ site }) => (0,observe_raft_members/* observeMemberRows */.WG)(site))),
	]);
	const authentication = authentications.find((facts) => 'authentication' in facts) ?? authentications[0];
	const v2 = [
		...(targetIsAbove('3.5') ? on34.flatMap((entry) => v2DataEvidence(entry, true, keys) ?? []) : []),
		...on35.map((entry, index) => v2DataEvidence(entry, false, keys) ?? v2Checks[index]),
	];
	if (authentication === undefined && v2.length === 0)
		return undefined;
	return {
		...authentication,
		...(v2.length === 0 ? {} : { v2 }),
		...(storedMemberLists.length === 0 ? {} : { rows: storedMemberLists }),
	};
};
const memberVersion = ({ member, host }, cluster) => cluster?.statuses?.find((status) => status.member === member.name)?.version ??
	host.binaries.etcd?.version ??
	'';
const readAuthentication = ({ member, site, }) => (0,host_etcdctl/* runEtcdctl */.Rk)(site, (0,etcdctl/* statusWithUnknownUser */.Ax)({ endpoint: member.clientUrl })).then((result) => {
	const authentication = (0,api_replies/* parseAuthenticationStatus */.s_)(result);
	return authentication === undefined ? { authenticationError: (0,api_replies/* etcdctlError */.W3)(result) } : { authentication };
}, (error) => ({ authenticationError: (0,failure/* withoutPeriod */.Kx)((0,failure/* errorSentence */.O8)(error)) }));
const v2DataEvidence = ({ member: { name }, raftSnapshot }, isOn34, { listed, areInDatabase } = {}) => {
	if (listed?.names.length && !areInDatabase)
		return { member: name, kind: 'found', reason: `the v2store has ${(0,v2_keys/* describeV2Keys */.MD)(listed)}` };
	const reason = 'there are keys in the v2store of its latest raft snapshot';
	return isOn34 && raftSnapshot && (0,v2_keys/* hasV2Content */.sf)(raftSnapshot)
		? { member: name, kind: 'found', reason }
		: undefined;
};
const runV2Check = async ({ member, site }) => {
	const command = (0,data/* checkV2Store */.i6)({ dataDir: site.layout.dataDir, walDir: (0,paths/* walDirFlag */.iE)(site.layout) });
	try {
		return { member: member.name, ...(0,data/* parseV2Check */.cJ)(await (0,host_etcdctl/* runEtcdctl */.Rk)(site, command)) };
	}
	catch (error) {
		return { member: member.name, kind: 'unknown', reason: (0,failure/* withoutPeriod */.Kx)((0,failure/* errorSentence */.O8)(error)) };
	}
};
const retryAtCurrentAddress = async (member, site, { host, results }) => {
	if (results.length === 0 || results.every(({ code }) => code === 0))
		return {};
	const { clientUrl } = (0,settings/* atCurrentAddress */.D2)(member, host);
	if (clientUrl === member.clientUrl)
		return {};
	const retried = await Promise.all(memberCommands({ clientUrl }).map((command) => (0,host_etcdctl/* runEtcdctl */.Rk)(site, command)));
	return { member: { ...member, clientUrl }, results: retried };
};
const observeServedCertificate = async (site, { address, clientUrl }) => {
	try {
		const serial = await (0,tls/* servedSerial */.C)(site, address, (0,cluster_member/* portOf */.HM)(clientUrl));
		return serial === '' ? undefined : { kind: 'served', serial };
	}
	catch (error) {
		return (0,tls/* isInternalErrorAlert */.wP)(error) ? { kind: 'broken' } : undefined;
	}
};
const startObservation = async (desired, sites, found = []) => {
	const members = await Promise.all((0,cluster_desired/* stayingAndLeavingMembers */.KB)(desired).map((member, index) => observeHost(desired, member, sites, found[index])));
	const clusterObservation = observeCluster(members);
	return {
		observed: { hosts: members.map(({ host }) => host), cluster: clusterObservation.cluster, links: [] },
		complete: () => completeObservation(desired, members, clusterObservation),
	};
};
const observe = async (desired, sites) => (await startObservation(desired, sites)).complete();
const completeObservation = async (desired, members, { cluster, silent: silentMembers, serving }) => {
	const pendingV2Keys = observeV2Keys(desired, members, cluster);
	const metrics = Promise.all(members.map((entry) => (isActive(entry) ? entry.metrics : undefined)));
	const pendingVersion = metrics.then((read) => observeClusterVersion(members, cluster, read));
	const pendingUsers = Promise.all([metrics, pendingVersion]).then(([read, clusterVersion]) => (0,users/* observeUnmanagedUsers */.JF)(desired, { hosts: members, serving, metrics: read, cluster, clusterVersion }));
	const membersWithLayout = members.filter(({ site }) => (0,discovered/* isLayoutKnown */.s8)(site));
	const [networks, unresolvedNames, data, idsOutsideHosts, deniedAccess, upgrade, links, handshakes, exitReasons, reportedPeers, raftMembers, logDirectories,] = await Promise.all([
		observeNetworks(desired, members, cluster),
		observeUnresolvedNames(desired, members, cluster),
		observeData(serving),
		observeMembersOutsideHosts(members, { cluster, serving }),
		// Authentication cannot be enabled without users.
		metrics.then((read) => observeAccess(members.filter((_, index) => read[index]?.hasUsers !== false))),
		observeUpgrade(desired, membersWithLayout, cluster, pendingV2Keys),
		members.some((entry) => mayGetNewMember(desired, entry)) || movesToNewAddress(members, cluster)
			? (0,observe_links/* observeLinks */.m2)(desired, members)
			: [],
		Promise.all(members.map(servedCertificate)),
		Promise.all(members.map(({ site, host }) => observeExitReason(site, host))),
		metrics.then((first) => (0,observe_links/* waitForPeerLinks */.gN)(members, cluster, first.map((one) => one?.peers))),
		Promise.all(members.map(({ site, host, raftSnapshot }) => {
			const { version = host.binaries.etcd?.version ?? '' } = cluster?.statuses?.find(({ member }) => member === host.member) ?? {};
			const source = { version, isRunning: host.process !== undefined, snapshotFile: raftSnapshot };
			return (0,observe_raft_members/* observeRaftMembers */.z8)(site, source);
		})),
		observeMissingLogDirectories(desired, members),
	]);
	const servingSites = serving
		.flatMap(({ observed, status }) => (status.clusterId === cluster?.clusterId ? observed.site : []))
		.filter(discovered/* isLayoutKnown */.s8);
	const removedIds = await (0,observe_raft_members/* observeRemovedIds */.Dn)(members, cluster, servingSites);
	const fullCluster = cluster && {
		...cluster,
		...data,
		// Members that are on none of the given hosts, but answer at their client URL.
		...(idsOutsideHosts.length > 0 ? { answering: idsOutsideHosts } : {}),
		...(removedIds.length > 0 && { removedIds }),
	};
	// This must follow the link tests, because their temporary listeners would be mistaken for peers.
	const peers = await (0,observe_links/* withoutDeadPeers */.aV)(members, fullCluster, reportedPeers);
	const v2Keys = await pendingV2Keys;
	const offlineData = await (0,offline_data/* observeOfflineData */.E)(members, cluster);
	const clusterVersion = await pendingVersion;
	const rejected = (0,observe_links/* mayBePartitioned */.gw)(members, cluster, peers) ? await (0,observe_raft_members/* observeRejectedAddresses */.Hi)(members) : [];
	return {
		hosts: members.map(({ host }, index) => ({
			...host,
			...(handshakes[index] ? { handshake: handshakes[index] } : {}),
			...exitReasons[index],
			...(peers[index] ? { connectedPeerIds: peers[index] } : {}),
			...(raftMembers[index] ? { raftMembers: raftMembers[index] } : {}),
			...(rejected[index]?.length ? { rejectedFrom: rejected[index] } : {}),
			...(logDirectories[index]?.length ? { missingLogDirectories: logDirectories[index] } : {}),
		})),
		links,
		cluster: fullCluster,
		...(clusterVersion && { clusterVersion }),
		...(silentMembers.length > 0 ? { silentMembers } : {}),
		...(deniedAccess.length > 0 ? { deniedAccess } : {}),
		...((await metrics).some((one) => one?.hasUsers) && { hasUsers: true }),
		...(await pendingUsers),
		...(networks && { networks }),
		...(unresolvedNames.length > 0 && { unresolvedNames }),
		...(upgrade === undefined ? {} : { upgrade }),
		...(offlineData === undefined ? {} : { offlineData }),
		...(v2Keys && { v2Keys }),
	};
};
const mayGetNewMember = ({ members }, { member, host, site }) => !host.hasMemberData && (0,discovered/* isLayoutKnown */.s8)(site) && members.some(({ name }) => name === member.name);
const observeHost = async (desired, member, sites, found) => {
	const site = sites.find((candidate) => candidate.member === member.name);
	if (!site)
		throw new Error(`there is no site for ${member.name}`);
	const { etcd, snapshot } = desired;
	const snapshotDir = snapshot.when === 'never' ? undefined : snapshot.dir;
	const ports = [(0,cluster_member/* portOf */.HM)(member.clientUrl), (0,cluster_member/* portOf */.HM)(member.peerUrl), ...(0,flags/* metricsPorts */.iV)(etcd)];
	// These two are not awaited here: a member that does not serve may never answer, and only the facts show
	// which members serve.
	const [handshake, metrics] = [observeServedCertificate(site, member), (0,observe_links/* metricsForObservation */.Pz)(site)];
	const commands = memberCommands(member);
	const facts = await withSettingSources(desired, site, withIdentity(await (0,host_facts/* readFacts */.M)(site, { ports, snapshotDir, commands })));
	const entry = {
		member,
		site,
		handshake,
		metrics,
		...facts,
		host: await (0,discovered/* withDiscovery */.FU)(site, facts, found),
		...(await retryAtCurrentAddress(member, site, facts)),
	};
	return betweenRestarts(site, { ...entry, results: await resultsAfterElection(entry) });
};
const isActive = ({ host }) => host.service.activeState === 'active';
const servedCertificate = async (entry) => {
	const { host, member, site } = entry;
	if (host.process === undefined)
		return undefined;
	if (isActive(entry))
		return (await entry.handshake) ?? observeServedCertificate(site, member);
	// Only the port of `clientUrl` is used, so the peer URL selects the peer port.
	return observeServedCertificate(site, { address: (0,cluster_addresses/* peerAddressOf */.uN)(member), clientUrl: member.peerUrl });
};
const withSettingSources = async ({ operation, etcd }, site, facts) => {
	const { systemdSettings = [] } = etcd;
	if (operation !== 'deploy' || !(0,cluster_desired/* setsSystemdSettings */.US)(etcd) || systemdSettings.length === 0)
		return facts;
	const settingSources = await readSettingSources(site, {
		variables: (0,service_settings/* variablesIn */.DF)(systemdSettings).map(({ name }) => name),
		settings: systemdSettings.map((line) => (0,service_settings/* splitSetting */.n1)(line).name).filter((name) => name !== 'Environment'),
	});
	return { ...facts, host: { ...facts.host, settingSources } };
};
const withIdentity = (facts) => {
	const dataIdentity = (0,wal/* walIdentity */.h8)(facts.walHead);
	return dataIdentity === undefined ? facts : { ...facts, host: { ...facts.host, dataIdentity } };
};


/***/ }),

/***/ 21356:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {

__webpack_require__.d(__webpack_exports__, {
E: function() { return /* binding */ observeOfflineData; },
Q: function() { return /* binding */ idIfReachable; }
});
var _cluster_member_js__WEBPACK_IMPORTED_MODULE_9__ = __webpack_require__(16918);
var _cluster_version_js__WEBPACK_IMPORTED_MODULE_10__ = __webpack_require__(98898);
var _etcd_storage_commit_mark_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(66365);
var _etcd_storage_data_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(49830);
var _etcd_storage_database_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(56555);
var _etcd_storage_wal_js__WEBPACK_IMPORTED_MODULE_3__ = __webpack_require__(47348);
var _host_data_js__WEBPACK_IMPORTED_MODULE_4__ = __webpack_require__(68160);
var _host_etcdctl_js__WEBPACK_IMPORTED_MODULE_5__ = __webpack_require__(63869);
var _discovered_js__WEBPACK_IMPORTED_MODULE_6__ = __webpack_require__(45464);
var _links_js__WEBPACK_IMPORTED_MODULE_7__ = __webpack_require__(43405);
var _metrics_client_js__WEBPACK_IMPORTED_MODULE_8__ = __webpack_require__(51149);











const observeOfflineData = async (hosts, cluster) => {
	const withData = hosts.filter(({ host, site }) => host.hasMemberData && (0,_discovered_js__WEBPACK_IMPORTED_MODULE_6__/* .isLayoutKnown */ .s8)(site));
	const isBootstrapping = hosts.some(({ host }) => host.bootstrapMarker !== undefined);
	if (isBootstrapping || withData.length === 0 || !hasNoLeader(cluster))
		return undefined;
	return (await Promise.all(withData.map((observed) => readOfflineData(observed, hosts)))).flat();
};
const hasNoLeader = (cluster) => cluster === undefined || cluster.statuses?.every(({ raft }) => raft === undefined) === true;
const readOfflineData = async (observed, hosts) => {
	const { site, host } = observed;
	const [excerpts, revision] = await Promise.all([
		(0,_host_data_js__WEBPACK_IMPORTED_MODULE_4__/* .readDataExcerpts */ .XM)(site).catch(() => undefined),
		readRevision(observed).catch(() => undefined),
	]);
	const identity = excerpts && (0,_etcd_storage_wal_js__WEBPACK_IMPORTED_MODULE_3__/* .walIdentity */ .h8)(excerpts.walHead);
	if (identity === undefined)
		return [];
	const { walTail, databasePages, startedMemberIds } = excerpts;
	const lastEntry = (0,_etcd_storage_wal_js__WEBPACK_IMPORTED_MODULE_3__/* .lastWalEntry */ .R0)(walTail);
	const lastPosition = lastEntry ?? host.raftSnapshot;
	const applied = (0,_etcd_storage_commit_mark_js__WEBPACK_IMPORTED_MODULE_0__/* .appliedIndex */ ._b)(databasePages);
	// A snapshot from the leader advances the WAL position without adding an entry.
	const isAppliedBeyondWal = lastEntry && applied > BigInt(lastEntry.index) && applied > BigInt(host.raftSnapshot?.index ?? 0);
	// Uncertain members are those that the database lists, but raft's configuration does not.
	const peerUrlUpdates = newerPeerUrls(observed, excerpts);
	const { members, uncertainMembers } = (0,_etcd_storage_database_js__WEBPACK_IMPORTED_MODULE_2__/* .membersInDatabase */ .IQ)(databasePages, identity.memberId, peerUrlUpdates);
	// The ID identifies a member on one of our hosts even if its address or port is about to change.
	const membersOutsideHosts = [...members, ...uncertainMembers].filter(({ id, peerUrls }) => !hosts.some(({ host, member }) => host.dataIdentity?.memberId === id || (0,_cluster_member_js__WEBPACK_IMPORTED_MODULE_9__/* .hasPeerUrl */ .Wc)({ peerUrls }, member.peerUrl)));
	const reachableIds = (await Promise.all(membersOutsideHosts.map((row) => idIfReachable(site, row)))).flat();
	return [
		{
			member: host.member,
			of: identity,
			members,
			...(startedMemberIds.length === 0 ? {} : { published: startedMemberIds }),
			...(uncertainMembers.length === 0 ? {} : { perhaps: uncertainMembers }),
			...(lastPosition === undefined ? {} : { last: lastPosition }),
			...(isAppliedBeyondWal && { appliedBeyondLog: String(applied) }),
			...(revision === undefined ? {} : { revision }),
			...(reachableIds.length === 0 ? {} : { answering: reachableIds }),
		},
	];
};
const newerPeerUrls = ({ host, raftSnapshot }, { peerUrlEntries }) => (0,_cluster_version_js__WEBPACK_IMPORTED_MODULE_10__/* .minorOf */ .Hs)(host.binaries.etcd?.version ?? '') === '3.5'
	? [...(0,_etcd_storage_wal_js__WEBPACK_IMPORTED_MODULE_3__/* .peerUrlsInRaftSnapshot */ .vG)(raftSnapshot), ...peerUrlEntries.flatMap(_etcd_storage_wal_js__WEBPACK_IMPORTED_MODULE_3__/* .peerUrlsInLogEntry */ .Yw)]
	: [];
const idIfReachable = async (session, { id, peerUrls }) => {
	const results = await Promise.all(peerUrls
		.filter((text) => URL.canParse(text))
		.map((url) => (0,_links_js__WEBPACK_IMPORTED_MODULE_7__/* .tryConnection */ .CB)(session, (0,_cluster_member_js__WEBPACK_IMPORTED_MODULE_9__/* .bareHost */ .n0)((0,_cluster_member_js__WEBPACK_IMPORTED_MODULE_9__/* .urlHostname */ .ry)(url)), (0,_cluster_member_js__WEBPACK_IMPORTED_MODULE_9__/* .portOf */ .HM)(url), undefined)));
	return results.some(({ outcome }) => outcome === 'reached') ? [id] : [];
};
const METRICS_TIMEOUT_MS = 3000;
const readRevision = async (observed) => (observed.host.process === undefined ? await revisionFromDatabase(observed) : undefined) ??
	(0,_metrics_client_js__WEBPACK_IMPORTED_MODULE_8__/* .revisionFromMetrics */ .LJ)(observed.site, METRICS_TIMEOUT_MS);
const revisionFromDatabase = async ({ site, host }) => {
	const version = host.binaries.etcd?.version ?? '';
	const database = (0,_host_data_js__WEBPACK_IMPORTED_MODULE_4__/* .databasePath */ .X6)(site.layout);
	const { code, stdout } = await (0,_host_etcdctl_js__WEBPACK_IMPORTED_MODULE_5__/* .runEtcdctlOffline */ .KI)(site, database, (0,_etcd_storage_data_js__WEBPACK_IMPORTED_MODULE_1__/* .snapshotStatus */ .xL)(version, database));
	return code === 0 ? (0,_etcd_storage_data_js__WEBPACK_IMPORTED_MODULE_1__/* .parseSnapshotStatus */ .C7)(stdout).revision : undefined;
};


/***/ }),

/***/ 48436:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {

__webpack_require__.d(__webpack_exports__, {
f: function() { return /* binding */ requestLike; },
p: function() { return /* binding */ whyNotReissuable; }
});
var _certificate_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(14839);
var _der_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(52787);
var _issue_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(79863);



const KEYS = ['rsa-2048', 'rsa-3072', 'rsa-4096', 'ecdsa-p256', 'ecdsa-p384'];
const requestLike = (model, { replace, add = [] } = {}) => {
	const renamed = (name) => replace?.get(name) ?? name;
	const names = [...model.sans.dns, ...model.sans.ips].map(renamed).filter((name) => name !== '');
	return {
		subject: model.subject.map(([key, value]) => [key, key === 'CN' ? renamed(value) || value : value]),
		sans: (0,_der_js__WEBPACK_IMPORTED_MODULE_1__/* .splitSansByKind */ .DS)([...names, ...add]),
		key: KEYS.find((key) => key === model.key) ?? (model.key.startsWith('rsa') ? 'rsa-4096' : 'ecdsa-p384'),
		usages: _issue_js__WEBPACK_IMPORTED_MODULE_2__/* .MEMBER_USAGES */ .y.filter((usage) => (0,_certificate_js__WEBPACK_IMPORTED_MODULE_0__/* .allowsUsage */ .Y_)(model, usage)),
	};
};
const whyNotReissuable = ({ subject, sans, extensions, isCa, }) => {
	if (isCa === true)
		return 'is a CA certificate';
	const [problem] = (0,_der_js__WEBPACK_IMPORTED_MODULE_1__/* .checkSubject */ .jj)(subject);
	if (problem !== undefined)
		return `has a subject that this action cannot write (${problem})`;
	const names = (0,_certificate_js__WEBPACK_IMPORTED_MODULE_0__/* .extensionValue */ .Nd)(extensions, _der_js__WEBPACK_IMPORTED_MODULE_1__/* .EXTENSION */ .Ys.subjectAltName);
	return names !== undefined && (0,_der_js__WEBPACK_IMPORTED_MODULE_1__/* .childrenOf */ .LU)((0,_der_js__WEBPACK_IMPORTED_MODULE_1__/* .decodeDer */ .IY)(names)).length > sans.dns.length + sans.ips.length
		? 'has alternative names other than DNS names and addresses'
		: undefined;
};


/***/ }),

/***/ 39175:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {

__webpack_require__.d(__webpack_exports__, {
Y: function() { return /* binding */ adoptedRenewal; },
x: function() { return /* binding */ withPredictedRenewal; }
});
var _cluster_addresses_js__WEBPACK_IMPORTED_MODULE_13__ = __webpack_require__(52718);
var _cluster_desired_js__WEBPACK_IMPORTED_MODULE_11__ = __webpack_require__(90672);
var _cluster_paths_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(5778);
var _pki_certificate_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(14839);
var _pki_der_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(52787);
var _pki_issue_js__WEBPACK_IMPORTED_MODULE_3__ = __webpack_require__(79863);
var _pki_reissue_js__WEBPACK_IMPORTED_MODULE_4__ = __webpack_require__(48436);
var _pki_review_js__WEBPACK_IMPORTED_MODULE_5__ = __webpack_require__(57054);
var _pki_trust_js__WEBPACK_IMPORTED_MODULE_6__ = __webpack_require__(69818);
var _certificates_outdated_ca_js__WEBPACK_IMPORTED_MODULE_7__ = __webpack_require__(17247);
var _checks_links_js__WEBPACK_IMPORTED_MODULE_8__ = __webpack_require__(19180);
var _findings_js__WEBPACK_IMPORTED_MODULE_12__ = __webpack_require__(77913);
var _state_adopted_js__WEBPACK_IMPORTED_MODULE_9__ = __webpack_require__(56266);
var _state_installation_js__WEBPACK_IMPORTED_MODULE_10__ = __webpack_require__(34321);














const withPredictedRenewal = (files) => {
	const asRenewed = (file) => file && { ...file, names: '' };
	return {
		...files,
		serverCertificate: asRenewed(files.serverCertificate),
		peerCertificate: asRenewed(files.peerCertificate),
	};
};
const keyPairsOf = (host) => ['server', 'peer'].flatMap((role) => {
	const [certificate, key] = [host.files[`${role}Certificate`], host.files[`${role}Key`]];
	const leaf = (0,_pki_certificate_js__WEBPACK_IMPORTED_MODULE_1__/* .readCertificate */ .w$)(certificate?.text ?? '');
	const caPem = (role === 'peer' ? (0,_state_installation_js__WEBPACK_IMPORTED_MODULE_10__/* .peerCaOn */ .U$)(host) : host.files.ca?.text) ?? '';
	const isPredicted = certificate !== undefined && 'names' in certificate;
	return certificate && key && leaf && !isPredicted ? [{ role, certificate, key, leaf, caPem }] : [];
});
const renewalRequestFor = (desired, { leaf }) => {
	const { sans, subject, key } = desired.certificates;
	return {
		...(0,_pki_reissue_js__WEBPACK_IMPORTED_MODULE_4__/* .requestLike */ .f)(leaf, { add: (0,_cluster_desired_js__WEBPACK_IMPORTED_MODULE_11__/* .isInputSet */ .Zu)(desired, 'certificate-sans') ? sans : [] }),
		...((0,_cluster_desired_js__WEBPACK_IMPORTED_MODULE_11__/* .isInputSet */ .Zu)(desired, 'certificate-subject') && { subject }),
		...((0,_cluster_desired_js__WEBPACK_IMPORTED_MODULE_11__/* .isInputSet */ .Zu)(desired, 'certificate-key') && { key }),
	};
};
const sharesKeyWithOthers = ({ leaf }, others) => others.flatMap(keyPairsOf).some((other) => other.leaf.x509.publicKey.equals(leaf.x509.publicKey));
const requestedChanges = (desired, pair, others) => {
	const request = renewalRequestFor(desired, pair);
	const key = (0,_cluster_desired_js__WEBPACK_IMPORTED_MODULE_11__/* .isInputSet */ .Zu)(desired, 'certificate-key') ? pair.leaf.key : request.key;
	const wantsUniqueKey = (0,_cluster_desired_js__WEBPACK_IMPORTED_MODULE_11__/* .isInputSet */ .Zu)(desired, 'certificate-mode') && desired.certificates.mode === 'per-member';
	return [
		...(0,_pki_review_js__WEBPACK_IMPORTED_MODULE_5__/* .differencesFromRequest */ .w3)({ ...pair.leaf, key }, request),
		...(0,_findings_js__WEBPACK_IMPORTED_MODULE_12__/* .when */ .z)(wantsUniqueKey && sharesKeyWithOthers(pair, others), 'has the same key as another member'),
	];
};
const whyPairNotReplaceable = ({ certificate, key, leaf }, host) => {
	const { foundLayout } = (0,_state_installation_js__WEBPACK_IMPORTED_MODULE_10__/* .installationOn */ .ae)(host);
	const caPaths = foundLayout ? (0,_cluster_paths_js__WEBPACK_IMPORTED_MODULE_0__/* .caFilePaths */ .d)(foundLayout) : [];
	if (/\p{Cc}/u.test(certificate.path + key.path))
		return 'has a control character in its path';
	if ([key.path, ...caPaths].includes(certificate.path))
		return 'is also its key file or CA file';
	if (certificate.obstacle === 'content')
		return 'is in one file with a private key';
	if (key.obstacle === 'content')
		return `has no PEM key in ${key.path}`;
	const linked = [certificate, key].find(({ obstacle }) => obstacle === 'link');
	if (linked)
		return `depends on a link at ${linked.path} that users other than root can change`;
	const sharesKey = keyPairsOf(host).some((other) => other.leaf.pem !== leaf.pem && other.leaf.x509.publicKey.equals(leaf.x509.publicKey));
	return sharesKey ? 'shares its key with the certificate of the other port' : undefined;
};
const renewalObstacle = (desired, pair, host, isRequested) => {
	const why = (0,_pki_reissue_js__WEBPACK_IMPORTED_MODULE_4__/* .whyNotReissuable */ .p)(pair.leaf) ?? whyPairNotReplaceable(pair, host);
	if (why !== undefined)
		return { why: `it ${why}`, next: 'renew it with the tool that issued it' };
	const blocked = [pair.certificate, pair.key].find(({ obstacle }) => obstacle === 'name-taken');
	if (blocked) {
		const name = `.etcd-deploy-${desired.layout.serviceName}`;
		return {
			why: `${name} beside ${blocked.path} is not a private directory owned by root`,
			next: 'remove it',
		};
	}
	if (desired.certificates.issuerPem === undefined && !(isRequested && desired.mode === 'plan')) {
		return { why: 'this run cannot sign', next: 'set ca-key or ca-sign-command' };
	}
	return (0,_pki_trust_js__WEBPACK_IMPORTED_MODULE_6__/* .isFromSameAuthority */ .qW)(pair.certificate.text, desired.certificates, pair.caPem)
		? undefined
		: {
			why: `it comes from another CA (${(0,_pki_der_js__WEBPACK_IMPORTED_MODULE_2__/* .formatName */ .nD)(pair.leaf.issuer)})`,
			next: 'run again with that CA in ca-cert and ca-key',
			needsOtherRun: true,
		};
};
const unrelatedCaFindings = ({ certificates: { caPem } }, host) => {
	const trusted = [host.files.ca?.text, (0,_state_installation_js__WEBPACK_IMPORTED_MODULE_10__/* .peerCaOn */ .U$)(host)].join('\n');
	const present = (0,_pki_certificate_js__WEBPACK_IMPORTED_MODULE_1__/* .certificatesIn */ .Yc)([trusted, ...keyPairsOf(host).map(({ certificate }) => certificate.text)].join('\n'));
	const unknown = (0,_pki_certificate_js__WEBPACK_IMPORTED_MODULE_1__/* .certificatesIn */ .Yc)(caPem).filter((ca) => !(0,_pki_trust_js__WEBPACK_IMPORTED_MODULE_6__/* .isTrustedBy */ .Z8)(ca.pem + caPem, trusted) &&
		!present.some((one) => (0,_pki_certificate_js__WEBPACK_IMPORTED_MODULE_1__/* .isSameCa */ .Rj)(one, ca) || (0,_pki_trust_js__WEBPACK_IMPORTED_MODULE_6__/* .isTrustedBy */ .Z8)(one.pem + caPem, ca.pem)));
	return (present.length === 0 ? [] : unknown).map(({ subject }) => ({
		kind: 'adopted-ca-differs',
		problem: `it does not trust ${(0,_pki_der_js__WEBPACK_IMPORTED_MODULE_2__/* .formatName */ .nD)(subject)} from ca-cert, and the CA files of an adopted cluster are never changed`,
		next: 'set ca-cert to the CA that it trusts; to rotate the CA, first deploy with that one and layout set to own',
		advice: { asBefore: ['ca-cert', 'ca-key'] },
	}));
};
const keyWarnings = (desired, host, pair, isSharedAfter) => {
	const { path, mode } = pair.key;
	const wantsShared = (0,_cluster_desired_js__WEBPACK_IMPORTED_MODULE_11__/* .isInputSet */ .Zu)(desired, 'certificate-mode') && desired.certificates.mode === 'shared';
	return [
		...(0,_findings_js__WEBPACK_IMPORTED_MODULE_12__/* .when */ .z)(/[4-7]$/.test(mode), `${path} has mode 0${mode}, which lets every user read it; change that${(0,_state_adopted_js__WEBPACK_IMPORTED_MODULE_9__/* .migrationAdviceSuffix */ .eN)(host)}`),
		...(0,_findings_js__WEBPACK_IMPORTED_MODULE_12__/* .when */ .z)(isSharedAfter && !wantsShared, `other members have the same key as ${path}; set certificate-mode to per-member to give each its own`),
		...(0,_findings_js__WEBPACK_IMPORTED_MODULE_12__/* .when */ .z)(!isSharedAfter && wantsShared, 'certificate-mode shared applies only if layout is own; in this layout each member gets its own key'),
	];
};
const reviewPeerUsages = ({ members }, { certificate, leaf }, host, others) => {
	const isPeerCertificate = certificate.text === host.files.peerCertificate?.text;
	const missing = isPeerCertificate ? (0,_pki_review_js__WEBPACK_IMPORTED_MODULE_5__/* .reviewUsages */ .$$)(leaf, (0,_checks_links_js__WEBPACK_IMPORTED_MODULE_8__/* .requiredPeerUsages */ .Mt)(host, others)) : [];
	// Any host could present another server's public certificate, to get a key and clientAuth for its names.
	const isOwn = members.some((member) => member.name === host.member && (0,_checks_links_js__WEBPACK_IMPORTED_MODULE_8__/* .coversAddress */ .x1)(leaf, (0,_cluster_addresses_js__WEBPACK_IMPORTED_MODULE_13__/* .peerAddressOf */ .uN)(member)));
	if (isOwn)
		return { reasons: missing, warnings: [] };
	const warnings = missing.map((clause) => `${certificate.path} ${clause}, which is not added, because the certificate is not valid for the member's peer address; do not restart the member until you have replaced the file with the tool that issued it`);
	return { reasons: [], warnings };
};
const decidePairRenewal = (desired, pair, { host, others, now }) => {
	const { issuerPem = '', renewBeforeMs } = desired.certificates;
	const requested = requestedChanges(desired, pair, others);
	const due = (0,_pki_review_js__WEBPACK_IMPORTED_MODULE_5__/* .reviewValidity */ .Jz)(pair.leaf, (0,_pki_trust_js__WEBPACK_IMPORTED_MODULE_6__/* .issuerIn */ .NM)(pair.leaf.pem, issuerPem), now, renewBeforeMs);
	const usages = reviewPeerUsages(desired, pair, host, others);
	const reasons = [...due, ...usages.reasons, ...requested].map((clause) => `${pair.certificate.path} ${clause}`);
	const obstacle = reasons.length === 0 ? undefined : renewalObstacle(desired, pair, host, requested.length > 0);
	const renews = reasons.length > 0 && obstacle === undefined;
	const warnings = [
		...usages.warnings,
		...keyWarnings(desired, host, pair, !renews && sharesKeyWithOthers(pair, others)),
	];
	const noRenewal = { pairs: [], renewalReasons: [], findings: [], warnings };
	if (renews) {
		const request = {
			...renewalRequestFor(desired, pair),
			...(usages.reasons.length > 0 && { usages: _pki_issue_js__WEBPACK_IMPORTED_MODULE_3__/* .MEMBER_USAGES */ .y }),
		};
		return { ...noRenewal, pairs: [{ ...pair, request }], renewalReasons: reasons };
	}
	if (obstacle === undefined)
		return noRenewal;
	const problem = `${reasons.join('; ')}, and is not renewed, because ${obstacle.why}`;
	return requested.length === 0 || obstacle.needsOtherRun
		? { ...noRenewal, warnings: [`${problem}; ${obstacle.next}`, ...warnings] }
		: { ...noRenewal, findings: [{ kind: 'adopted-pair-not-renewable', problem, next: obstacle.next }] };
};
const adoptedRenewal = (desired, host, hosts, now) => {
	const others = hosts.filter(({ member, hasMemberData }) => member !== host.member && hasMemberData);
	const decisions = keyPairsOf(host).map((pair) => decidePairRenewal(desired, pair, { host, others, now }));
	const pairs = decisions.flatMap((one) => one.pairs);
	const findings = new Map(decisions.flatMap((one) => one.findings).map((one) => [one.problem, one]));
	const renewed = pairs.map(({ certificate }) => certificate.path);
	const reissued = (0,_certificates_outdated_ca_js__WEBPACK_IMPORTED_MODULE_7__/* .reviewReissuedCas */ .ib)(desired, host, renewed, now);
	return {
		pairs,
		renewalReasons: [...new Set(decisions.flatMap((one) => one.renewalReasons))],
		findings: [...unrelatedCaFindings(desired, host), ...reissued.findings, ...findings.values()],
		notes: [
			...(0,_findings_js__WEBPACK_IMPORTED_MODULE_12__/* .when */ .z)(pairs.length > 0 && host.otherRunningEtcds.length > 0, 'another etcd on its host that reads the same files gets the new certificate too, without a restart'),
			...(0,_findings_js__WEBPACK_IMPORTED_MODULE_12__/* .when */ .z)(pairs.some(({ leaf }) => leaf.notAfter <= now), "the certificates of etcd's clients are not renewed, and may have expired too; renew them with the tool that issued them"),
		],
		warnings: [...new Set(decisions.flatMap((one) => one.warnings)), ...reissued.warnings],
	};
};


/***/ }),

/***/ 52851:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {

__webpack_require__.d(__webpack_exports__, {
Qk: function() { return /* binding */ dropInFileChanges; },
SM: function() { return /* binding */ adoptedChange; },
pD: function() { return /* binding */ describeNewRelease; },
q0: function() { return /* binding */ describeNewDropIn; },
uA: function() { return /* binding */ settingsUnderDropIn; },
z1: function() { return /* binding */ planDropIns; }
});
var _cluster_desired_js__WEBPACK_IMPORTED_MODULE_19__ = __webpack_require__(90672);
var _cluster_member_js__WEBPACK_IMPORTED_MODULE_24__ = __webpack_require__(16918);
var _cluster_paths_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(5778);
var _cluster_version_js__WEBPACK_IMPORTED_MODULE_18__ = __webpack_require__(98898);
var _etcd_drop_in_drop_in_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(2674);
var _etcd_flags_flags_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(25813);
var _etcd_settings_settings_js__WEBPACK_IMPORTED_MODULE_3__ = __webpack_require__(42445);
var _etcd_storage_data_js__WEBPACK_IMPORTED_MODULE_4__ = __webpack_require__(49830);
var _etcd_unit_foreign_start_js__WEBPACK_IMPORTED_MODULE_5__ = __webpack_require__(55640);
var _message_js__WEBPACK_IMPORTED_MODULE_23__ = __webpack_require__(9568);
var _checks_environment_js__WEBPACK_IMPORTED_MODULE_6__ = __webpack_require__(42204);
var _checks_identity_js__WEBPACK_IMPORTED_MODULE_7__ = __webpack_require__(61591);
var _checks_links_js__WEBPACK_IMPORTED_MODULE_8__ = __webpack_require__(19180);
var _checks_plain_listeners_js__WEBPACK_IMPORTED_MODULE_9__ = __webpack_require__(89757);
var _differences_pending_edits_js__WEBPACK_IMPORTED_MODULE_10__ = __webpack_require__(99543);
var _differences_text_diff_js__WEBPACK_IMPORTED_MODULE_11__ = __webpack_require__(29529);
var _findings_js__WEBPACK_IMPORTED_MODULE_22__ = __webpack_require__(77913);
var _state_added_tls_js__WEBPACK_IMPORTED_MODULE_12__ = __webpack_require__(38451);
var _state_adopted_js__WEBPACK_IMPORTED_MODULE_13__ = __webpack_require__(56266);
var _state_hosts_js__WEBPACK_IMPORTED_MODULE_20__ = __webpack_require__(7234);
var _state_moved_members_js__WEBPACK_IMPORTED_MODULE_14__ = __webpack_require__(65644);
var _state_versions_js__WEBPACK_IMPORTED_MODULE_21__ = __webpack_require__(80572);
var _certificates_js__WEBPACK_IMPORTED_MODULE_15__ = __webpack_require__(39175);
var _lone_member_js__WEBPACK_IMPORTED_MODULE_16__ = __webpack_require__(99422);
var _remarks_js__WEBPACK_IMPORTED_MODULE_17__ = __webpack_require__(58070);

























const planDropIns = (desired, member, host, currentVersion, clusterVersion = '') => {
	const { layout, release, etcd } = desired;
	const start = (0,_state_adopted_js__WEBPACK_IMPORTED_MODULE_13__/* .startConfigOf */ .uk)(host);
	const installed = host.binaries.etcd?.version || currentVersion;
	const reached = (0,_cluster_version_js__WEBPACK_IMPORTED_MODULE_18__/* .highestVersion */ .t)([currentVersion, clusterVersion]) ?? '';
	const lostVersion = (0,_cluster_version_js__WEBPACK_IMPORTED_MODULE_18__/* .compareMinors */ .I2)(installed, reached) < 0 ? reached : undefined;
	const runningVersion = lostVersion ? installed : currentVersion;
	const common = {
		dropInDir: (0,_cluster_paths_js__WEBPACK_IMPORTED_MODULE_0__/* .overridePaths */ .zY)(layout).dir,
		runningVersion,
		lostVersion,
		adviceSuffix: (0,_state_adopted_js__WEBPACK_IMPORTED_MODULE_13__/* .migrationAdviceSuffix */ .eN)(host),
	};
	const metricsUrls = () => (0,_etcd_flags_flags_js__WEBPACK_IMPORTED_MODULE_2__/* .memberFlags */ .mR)(desired, member).find(({ name }) => name === 'listen-metrics-urls')?.value;
	const requested = (0,_etcd_drop_in_drop_in_js__WEBPACK_IMPORTED_MODULE_1__/* .planDropIn */ .A)(start, {
		...common,
		version: release.version,
		program: host.binaries.etcd?.version === release.version ? undefined : `${layout.binDir}/etcd`,
		args: etcd.args,
		clearsArgs: etcd.clearsArgs,
		systemdSettings: etcd.systemdSettings,
		peerFlags: desired.members.length === 1 ? (0,_lone_member_js__WEBPACK_IMPORTED_MODULE_16__/* .flagsForPeers */ ._)(member, host) : undefined,
		tls: (0,_state_added_tls_js__WEBPACK_IMPORTED_MODULE_12__/* .tlsRequestFor */ .E8)(desired, host),
		metricsUrls: (0,_cluster_desired_js__WEBPACK_IMPORTED_MODULE_19__/* .isInputSet */ .Zu)(desired, 'metrics-urls') ? metricsUrls() : undefined,
		localHttpListener: (0,_cluster_desired_js__WEBPACK_IMPORTED_MODULE_19__/* .isInputSet */ .Zu)(desired, 'local-http-listener') ? etcd.localHttpListener : undefined,
	});
	return { requested, baseline: (0,_etcd_drop_in_drop_in_js__WEBPACK_IMPORTED_MODULE_1__/* .planDropIn */ .A)(start, { ...common, version: runningVersion }) };
};
const dropInFingerprint = ({ changes, findings, program }) => JSON.stringify([changes, findings, program]);
const inputsAskForNewDropIn = (desired, { requested, baseline }) => dropInFingerprint(requested) !== dropInFingerprint(baseline) ||
	// An interrupted upgrade across several releases can leave a temporary `--snapshot-count` in the drop-in.
	// Setting `version` must remove that flag, even if the member already runs that version.
	(requested.removesSnapshotCount === true &&
		desired.release.version !== '' &&
		!desired.release.isRetained) ||
	requested.unappliedInputs.some((input) => input === 'etcd-args' ? desired.etcd.args.length > 0 : (0,_cluster_desired_js__WEBPACK_IMPORTED_MODULE_19__/* .isInputSet */ .Zu)(desired, input));
const settingsUnderDropIn = (desired, observed, member) => {
	const host = (0,_state_hosts_js__WEBPACK_IMPORTED_MODULE_20__/* .hostOf */ .w)(observed, member);
	if (!(0,_state_adopted_js__WEBPACK_IMPORTED_MODULE_13__/* .isAdopted */ .YP)(host) || desired.migrateLayout)
		return undefined;
	const runningVersion = (0,_state_versions_js__WEBPACK_IMPORTED_MODULE_21__/* .currentVersionOf */ .dd)(host, observed.cluster);
	// The last step of a migration to TLS: `peers` moves the peers to TLS, and `close` also ends plain HTTP.
	const finalTlsStep = desired.tls && { tlsStep: desired.tls === 'only' ? 'close' : 'peers' };
	const target = { ...desired, ...finalTlsStep, release: { ...desired.release, version: runningVersion } };
	const plans = planDropIns(target, member, host, runningVersion);
	const files = inputsAskForNewDropIn(desired, plans) ? plans.requested.files : undefined;
	const running = (0,_etcd_settings_settings_js__WEBPACK_IMPORTED_MODULE_3__/* .runningSettings */ .t)(host);
	if (files === undefined && running !== undefined)
		return running.knownFlags;
	const start = (0,_state_adopted_js__WEBPACK_IMPORTED_MODULE_13__/* .startConfigOf */ .uk)(host);
	const dropInDir = (0,_cluster_paths_js__WEBPACK_IMPORTED_MODULE_0__/* .overridePaths */ .zY)(desired.layout).dir;
	const settings = (0,_etcd_unit_foreign_start_js__WEBPACK_IMPORTED_MODULE_5__/* .foreignSettings */ .UA)(files ? (0,_etcd_drop_in_drop_in_js__WEBPACK_IMPORTED_MODULE_1__/* .startAfterDropIn */ .J)(start, dropInDir, files) : start);
	return settings.all.map(({ name, value = '' }) => ({ name, value }));
};
const describeNewRelease = ({ binDir }, from, to) => `${from || 'etcd'} -> ${to}, in ${binDir}`;
const describeNewDropIn = (layout, { changes, program }) => `${(0,_cluster_paths_js__WEBPACK_IMPORTED_MODULE_0__/* .overridePaths */ .zY)(layout).dropIn}: ${changes.join(', ') || `it starts ${program}`}`;
const restartCausesOf = ({ layout, release: { version } }, host, runningVersion, dropInPlan) => {
	const installed = host.binaries.etcd?.version;
	const { activeState, subState } = host.service;
	const causes = new Map();
	if (installed !== version)
		causes.set('release', [describeNewRelease(layout, runningVersion, version)]);
	if (dropInPlan?.files)
		causes.set('unit', [describeNewDropIn(layout, dropInPlan)]);
	if (activeState !== 'active')
		causes.set('process', [`${(0,_cluster_paths_js__WEBPACK_IMPORTED_MODULE_0__/* .unitName */ .Cq)(layout)} is ${activeState} (${subState})`]);
	else if (installed === version && runningVersion !== version)
		causes.set('process', [`its binary is ${version}, which it does not run yet`]);
	return causes;
};
const adoptedDataFindings = ({ layout }, { hasMemberData }) => (0,_findings_js__WEBPACK_IMPORTED_MODULE_22__/* .when */ .z)(!hasMemberData, {
	kind: 'data-missing',
	problem: `holds no member data in ${layout.dataDir}`,
	next: 'bring its disk back (is it mounted?)',
});
const adoptedChange = (desired, observed, member, host, { now, moved: readdressed = [] }) => {
	const { release } = desired;
	const { cluster, hosts } = observed;
	const status = cluster?.statuses?.find((one) => one.member === member.name);
	const version = (0,_state_versions_js__WEBPACK_IMPORTED_MODULE_21__/* .currentVersionOf */ .dd)(host, cluster);
	const { requested, baseline } = planDropIns(desired, member, host, version || release.version, (0,_state_versions_js__WEBPACK_IMPORTED_MODULE_21__/* .clusterVersionOf */ .ut)(observed));
	const keepsRelease = version === release.version && host.binaries.etcd?.version === version;
	const dropInPlan = keepsRelease && !inputsAskForNewDropIn(desired, { requested, baseline }) ? undefined : requested;
	const restartCauses = restartCausesOf(desired, host, version, dropInPlan);
	const addressReasons = readdressed.filter((one) => one.member.name === member.name).flatMap(_state_moved_members_js__WEBPACK_IMPORTED_MODULE_14__/* .movedReason */ .aE);
	if (addressReasons.length > 0)
		restartCauses.set('address', addressReasons);
	const needsDropIn = (0,_state_versions_js__WEBPACK_IMPORTED_MODULE_21__/* .whyStartIsUnsafe */ .fR)(observed, host) !== undefined || (0,_differences_pending_edits_js__WEBPACK_IMPORTED_MODULE_10__/* .restoresLostDropIn */ .U)(host, requested.overridden);
	const overridden = needsDropIn ? requested.overridden : undefined;
	const restartBlockers = [...(0,_differences_pending_edits_js__WEBPACK_IMPORTED_MODULE_10__/* .pendingEditFindings */ .c2)(host, overridden), ...(0,_checks_environment_js__WEBPACK_IMPORTED_MODULE_6__/* .forceFlagFindings */ .ys)(host)];
	const dropInMessages = (0,_remarks_js__WEBPACK_IMPORTED_MODULE_17__/* .dropInRemarks */ .q0)(host, version, dropInPlan ? undefined : baseline);
	const renewal = (0,_certificates_js__WEBPACK_IMPORTED_MODULE_15__/* .adoptedRenewal */ .Y)(desired, host, hosts, now);
	const isActive = host.service.activeState === 'active';
	// A member whose peers reject its certificate needs only a new one, and no restart, if its process is still
	// waiting for them. Without a quorum, the renewal also starts a member that has exited.
	const isCertRejected = renewal.renewalReasons.length > 0 &&
		(0,_checks_links_js__WEBPACK_IMPORTED_MODULE_8__/* .hasUnusableCertificate */ .pf)(host, hosts, now) &&
		(host.process !== undefined || cluster === undefined);
	if (!isActive && isCertRejected)
		restartCauses.delete('process');
	if (!isActive && !isCertRejected && renewal.renewalReasons.length > 0)
		restartCauses.set('certificate', renewal.renewalReasons);
	const tool = (0,_etcd_storage_data_js__WEBPACK_IMPORTED_MODULE_4__/* .snapshotTool */ .xz)(release.version);
	const lacksTool = keepsRelease && !release.isRetained && !host.binaries[tool];
	const peerFlags = desired.members.length === 1 ? (0,_lone_member_js__WEBPACK_IMPORTED_MODULE_16__/* .flagsForPeers */ ._)(member, host) : undefined;
	const presentDropIn = host.adopted.override.unitText ?? '';
	const { dropIn = presentDropIn, config } = dropInPlan?.files ?? {};
	const withMember = (message) => (0,_message_js__WEBPACK_IMPORTED_MODULE_23__/* .ofMember */ .mB)(member.name, message);
	return {
		member,
		host,
		down: !isActive || status === undefined,
		isCertRejected,
		isLeader: status?.isLeader ?? false,
		linksFixedByRestart: undefined, // The peer connections that a restart would repair.
		version,
		restartCauses,
		fileFixReasons: [],
		toolInstallReasons: (0,_findings_js__WEBPACK_IMPORTED_MODULE_22__/* .when */ .z)(lacksTool, `there is no ${tool}`),
		renewalReasons: restartCauses.has('certificate') ? [] : renewal.renewalReasons,
		findings: [
			...adoptedDataFindings(desired, host),
			...(0,_checks_identity_js__WEBPACK_IMPORTED_MODULE_7__/* .foreignDataFindings */ .jJ)(desired, member, host, cluster), // Data that belongs to another cluster.
			...(0,_remarks_js__WEBPACK_IMPORTED_MODULE_17__/* .layoutFindings */ .BE)(desired, host),
			...renewal.findings,
			...(0,_checks_plain_listeners_js__WEBPACK_IMPORTED_MODULE_9__/* .plainWildcardFindings */ .X)(member, peerFlags ?? [], []),
			...(dropInPlan?.findings ?? []),
			...(restartCauses.size > 0 ? restartBlockers : []),
		],
		unit: { member: member.name, text: dropIn, flags: requested.flags, config },
		unitIfHeldBack: { member: member.name, text: presentDropIn, flags: [] },
		unitFiles: restartCauses.has('unit') ? dropInFileChanges(host, dropIn, config) : [],
		warnings: [
			...restartBlockers.map(({ problem, next, advisedFlags }) => ({
				text: `${problem}; ${next}`,
				advisedFlags,
			})),
			...dropInMessages.warnings,
			...renewal.warnings,
			...(0,_findings_js__WEBPACK_IMPORTED_MODULE_22__/* .when */ .z)(peerFlags !== undefined && (0,_cluster_member_js__WEBPACK_IMPORTED_MODULE_24__/* .isPlainUrl */ .Aj)(member.peerUrl), `new members need it at ${member.peerUrl}, without TLS: let only them reach that port, or anyone can read and write all data`),
			...(0,_remarks_js__WEBPACK_IMPORTED_MODULE_17__/* .adoptedUnitWarnings */ .hV)(desired, host),
		].map(withMember),
		notes: [...dropInMessages.notes, ...renewal.notes].map(withMember),
	};
};
const dropInFileChanges = ({ member, adopted }, dropInText, config) => {
	const paths = (0,_cluster_paths_js__WEBPACK_IMPORTED_MODULE_0__/* .overridePaths */ .zY)(adopted.layout);
	const { unitText: oldDropInText = '', config: oldConfig } = adopted.override;
	const change = (path, before, after) => ({
		member,
		path,
		before: before && (0,_differences_text_diff_js__WEBPACK_IMPORTED_MODULE_11__/* .sha256 */ .sc)(before),
		after: (0,_differences_text_diff_js__WEBPACK_IMPORTED_MODULE_11__/* .sha256 */ .sc)(after),
	});
	return [
		{ ...change(paths.dropIn, oldDropInText, dropInText), diff: (0,_differences_text_diff_js__WEBPACK_IMPORTED_MODULE_11__/* .diffLines */ .Pp)(oldDropInText, dropInText) },
		...(config === undefined ? [] : [{ ...change(paths.config, oldConfig?.lines ?? '', config), diff: [] }]),
	];
};


/***/ }),

/***/ 99422:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {

__webpack_require__.d(__webpack_exports__, {
V: function() { return /* binding */ isLoneMemberUnreachable; },
_: function() { return /* binding */ flagsForPeers; }
});
var _cluster_addresses_js__WEBPACK_IMPORTED_MODULE_4__ = __webpack_require__(52718);
var _cluster_layout_policy_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(74133);
var _cluster_member_js__WEBPACK_IMPORTED_MODULE_3__ = __webpack_require__(16918);
var _etcd_settings_settings_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(42445);
var _findings_js__WEBPACK_IMPORTED_MODULE_5__ = __webpack_require__(77913);
var _locate_choose_cluster_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(51394);
var _state_hosts_js__WEBPACK_IMPORTED_MODULE_6__ = __webpack_require__(7234);







const flagsForPeers = (member, host) => {
	const { peerUrl, address, peer = address } = member;
	const settings = !(0,_cluster_layout_policy_js__WEBPACK_IMPORTED_MODULE_0__/* .policyOn */ .Gn)(host).setsAddresses && host.environment?.process && !(0,_locate_choose_cluster_js__WEBPACK_IMPORTED_MODULE_2__/* .isLocalUrl */ .Lr)(peerUrl)
		? (0,_etcd_settings_settings_js__WEBPACK_IMPORTED_MODULE_1__/* .runningSettings */ .t)(host)
		: undefined;
	if (settings === undefined || settings.configFile?.isRead === false)
		return undefined;
	if (!settings.urls('initial-advertise-peer-urls').every(_locate_choose_cluster_js__WEBPACK_IMPORTED_MODULE_2__/* .isLocalUrl */ .Lr))
		return undefined;
	const listening = settings.urls('listen-peer-urls');
	// etcd listens only at IP addresses.
	const listenUrl = (0,_cluster_member_js__WEBPACK_IMPORTED_MODULE_3__/* .isIpAddress */ .oX)(peer) ? peerUrl : (0,_cluster_addresses_js__WEBPACK_IMPORTED_MODULE_4__/* .withAddress */ .pX)(peerUrl, (0,_cluster_addresses_js__WEBPACK_IMPORTED_MODULE_4__/* .bindAddresses */ .Yu)(member).peer[0]);
	const isOpen = listening.some((url) => url === listenUrl || url.includes('//0.0.0.0:') || url.includes('//[::]:'));
	return [
		{ name: 'initial-advertise-peer-urls', value: peerUrl },
		...(0,_findings_js__WEBPACK_IMPORTED_MODULE_5__/* .when */ .z)(!isOpen, { name: 'listen-peer-urls', value: listenUrl }),
	];
};
const isLoneMemberUnreachable = (members, observed) => members.length === 1 && members.every((member) => flagsForPeers(member, (0,_state_hosts_js__WEBPACK_IMPORTED_MODULE_6__/* .hostOf */ .w)(observed, member)));


/***/ }),

/***/ 23351:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {

__webpack_require__.d(__webpack_exports__, {
Cx: function() { return /* binding */ containerFindings; },
T3: function() { return /* binding */ refusalOfIncompleteAdopted; },
s4: function() { return /* binding */ planContainers; }
});
var _cluster_desired_js__WEBPACK_IMPORTED_MODULE_6__ = __webpack_require__(90672);
var _cluster_member_js__WEBPACK_IMPORTED_MODULE_5__ = __webpack_require__(16918);
var _cluster_observed_js__WEBPACK_IMPORTED_MODULE_7__ = __webpack_require__(96556);
var _cluster_version_js__WEBPACK_IMPORTED_MODULE_10__ = __webpack_require__(98898);
var _message_js__WEBPACK_IMPORTED_MODULE_9__ = __webpack_require__(9568);
var _pki_trust_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(69818);
var _text_js__WEBPACK_IMPORTED_MODULE_8__ = __webpack_require__(48992);
var _blocked_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(81199);
var _locate_choose_cluster_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(51394);
var _plan_js__WEBPACK_IMPORTED_MODULE_3__ = __webpack_require__(48720);
var _state_adopted_js__WEBPACK_IMPORTED_MODULE_4__ = __webpack_require__(56266);
var _state_hosts_js__WEBPACK_IMPORTED_MODULE_11__ = __webpack_require__(7234);












const STILL_WORKS = 'health, backup and defrag still work';
const describeContainerKind = (isPod = false) => isPod
	? 'a static pod, which the kubelet starts from its manifest'
	: 'a container, which its engine starts from an image';
const containerFindings = ({ hosts }) => hosts.flatMap(({ member, container, isPod, process }) => container === undefined
	? []
	: {
		kind: process ? 'runs-in-container' : 'container-stopped',
		about: (0,_plan_js__WEBPACK_IMPORTED_MODULE_3__/* .aboutMembers */ .zp)(member),
		problem: process ? `runs in ${describeContainerKind(isPod)}` : `${container} is stopped`,
		next: process
			? `change it with the tool that set it up; ${STILL_WORKS}`
			: 'keep its data, and start it with the tool that set it up',
	});
const LOCATING_INPUTS = ['bin-dir', 'ca-dir', 'data-dir', 'client-port', 'peer-port'];
const inputsAskingForChange = (desired, { hosts, cluster }) => {
	const { release, certificates: { caPem }, } = desired;
	const isOfOtherCa = ({ files: { serverCertificate: file } }) => file !== undefined && caPem !== '' && !(0,_pki_trust_js__WEBPACK_IMPORTED_MODULE_0__/* .isTrustedBy */ .Z8)(file.text, caPem);
	const requestsChange = {
		version: release.version !== '' && cluster?.statuses?.some(({ version }) => version !== release.version),
		hosts: cluster && (0,_locate_choose_cluster_js__WEBPACK_IMPORTED_MODULE_2__/* .listMismatches */ .rx)(desired.members, cluster.members).length > 0,
		'etcd-args': desired.etcd.args.length > 0,
		'systemd-settings': desired.etcd.systemdSettings?.length,
		'ca-cert': hosts.some(isOfOtherCa),
		'force-new-cluster': desired.forceNewCluster,
		'move-data': desired.moveData,
		layout: desired.migrateLayout,
		tls: desired.tls && desired.members.some(({ clientUrl, peerUrl }) => [clientUrl, peerUrl].some(_cluster_member_js__WEBPACK_IMPORTED_MODULE_5__/* .isPlainUrl */ .Aj)),
	};
	return [
		...Object.entries(requestsChange).flatMap(([input, isRequested]) => (isRequested ? input : [])),
		..._cluster_desired_js__WEBPACK_IMPORTED_MODULE_6__/* .RETAINED_INPUTS */ .$A.filter((input) => (0,_cluster_desired_js__WEBPACK_IMPORTED_MODULE_6__/* .isInputSet */ .Zu)(desired, input) && !LOCATING_INPUTS.includes(input)),
	];
};
const planContainers = (runDesired, observed) => {
	const { hosts, cluster } = observed;
	const memberFindings = containerFindings(observed);
	if (memberFindings.length === 0)
		return undefined;
	const versions = cluster?.statuses?.map(({ version }) => version) ?? [];
	const inputFindings = inputsAskingForChange(runDesired, observed).map((input) => ({
		kind: 'changes-container',
		about: (0,_plan_js__WEBPACK_IMPORTED_MODULE_3__/* .aboutInput */ .qj)(input),
		problem: 'asks for a change of the members',
		next: 'make it match the cluster, or leave it out',
	}));
	const refusal = (0,_blocked_js__WEBPACK_IMPORTED_MODULE_1__/* .refusalOfDivergence */ .SM)(observed);
	if (refusal)
		return { plan: refusal, desired: runDesired };
	if (cluster === undefined || inputFindings.length > 0 || versions.length < hosts.length) {
		const summary = 'this action neither changes nor starts members in containers';
		return {
			plan: (0,_blocked_js__WEBPACK_IMPORTED_MODULE_1__/* .blocked */ .Z5)(summary, { findings: [...inputFindings, ...memberFindings] }),
			desired: runDesired,
		};
	}
	const { clusterId } = cluster;
	const summary = `nothing to change: ${(0,_cluster_observed_js__WEBPACK_IMPORTED_MODULE_7__/* .clusterNamed */ .Q)(clusterId)} has ${(0,_text_js__WEBPACK_IMPORTED_MODULE_8__/* .count */ .U9)(hosts.length, 'member')} with etcd ${[...new Set(versions)].join(' and ')}`;
	const warnings = hosts.flatMap(({ member, container, isPod }) => container
		? (0,_message_js__WEBPACK_IMPORTED_MODULE_9__/* .ofMember */ .mB)(member, `etcd runs in ${describeContainerKind(isPod)}, so deploy changes and renews nothing; ${STILL_WORKS}`)
		: []);
	const release = { ...runDesired.release, version: (0,_cluster_version_js__WEBPACK_IMPORTED_MODULE_10__/* .lowestVersion */ .fN)(versions), isRetained: true };
	return {
		plan: { kind: 'ready', stages: [], units: [], clusterId, summary, warnings },
		desired: { ...runDesired, release },
	};
};
const refusalOfIncompleteAdopted = (desired, observed) => {
	const hasData = observed.hosts.some(({ hasMemberData }) => hasMemberData);
	const findings = (0,_cluster_desired_js__WEBPACK_IMPORTED_MODULE_6__/* .stayingAndLeavingMembers */ .KB)(desired).flatMap((member) => {
		const { adopted, hasMemberData } = (0,_state_hosts_js__WEBPACK_IMPORTED_MODULE_11__/* .hostOf */ .w)(observed, member);
		const layout = adopted?.layout ?? (0,_cluster_desired_js__WEBPACK_IMPORTED_MODULE_6__/* .layoutOf */ .aH)(desired, member);
		const about = (0,_plan_js__WEBPACK_IMPORTED_MODULE_3__/* .aboutMembers */ .zp)(member.name);
		if (adopted && !hasData) {
			const problem = `has ${adopted.units[0]?.path}, and no data in ${layout.dataDir}`;
			const next = 'bring its disk back (is it mounted?), or restore a snapshot; for a new cluster, uninstall that service first';
			return { kind: 'adopted-without-data', about, problem, next };
		}
		if (adopted || !layout.adopted || !hasMemberData)
			return [];
		const problem = `holds data in ${layout.dataDir}, but none of its services advertises ${member.peerUrl}`;
		return {
			kind: 'adopted-without-unit',
			about,
			problem,
			...(!(0,_state_adopted_js__WEBPACK_IMPORTED_MODULE_4__/* .canAllMigrateLayout */ .P)(observed.hosts)
				? { next: 'correct its address in hosts, or restore its unit' }
				: {
					next: 'correct its address in hosts, or restore its unit; to change an address, first deploy with the old one and layout set to own',
					advice: _plan_js__WEBPACK_IMPORTED_MODULE_3__/* .MIGRATE_LAYOUT_FIRST_ADVICE */ .z3,
				}),
		};
	});
	return (0,_blocked_js__WEBPACK_IMPORTED_MODULE_1__/* .blockedIfAny */ .mV)('the adopted cluster is incomplete', findings);
};


/***/ }),

/***/ 84688:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {

__webpack_require__.d(__webpack_exports__, {
CI: function() { return /* binding */ planBootstrap; },
ei: function() { return /* binding */ reachabilityFindings; },
vF: function() { return /* binding */ newMemberFindings; }
});
/* unused harmony export bootstrapFindings */
var _cluster_data_history_js__WEBPACK_IMPORTED_MODULE_19__ = __webpack_require__(1907);
var _cluster_desired_js__WEBPACK_IMPORTED_MODULE_18__ = __webpack_require__(90672);
var _cluster_layout_policy_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(74133);
var _etcd_flags_flags_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(25813);
var _text_js__WEBPACK_IMPORTED_MODULE_20__ = __webpack_require__(48992);
var _blocked_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(81199);
var _checks_checks_js__WEBPACK_IMPORTED_MODULE_3__ = __webpack_require__(53671);
var _checks_environment_js__WEBPACK_IMPORTED_MODULE_4__ = __webpack_require__(42204);
var _checks_space_js__WEBPACK_IMPORTED_MODULE_5__ = __webpack_require__(51075);
var _differences_differences_js__WEBPACK_IMPORTED_MODULE_6__ = __webpack_require__(30612);
var _differences_unit_js__WEBPACK_IMPORTED_MODULE_7__ = __webpack_require__(6784);
var _findings_js__WEBPACK_IMPORTED_MODULE_16__ = __webpack_require__(77913);
var _other_etcds_neighbours_js__WEBPACK_IMPORTED_MODULE_8__ = __webpack_require__(54374);
var _other_etcds_other_etcds_js__WEBPACK_IMPORTED_MODULE_9__ = __webpack_require__(70640);
var _plan_js__WEBPACK_IMPORTED_MODULE_10__ = __webpack_require__(48720);
var _stages_planned_work_js__WEBPACK_IMPORTED_MODULE_11__ = __webpack_require__(32459);
var _stages_planners_js__WEBPACK_IMPORTED_MODULE_12__ = __webpack_require__(27191);
var _state_bootstrap_marker_js__WEBPACK_IMPORTED_MODULE_17__ = __webpack_require__(88738);
var _state_database_js__WEBPACK_IMPORTED_MODULE_13__ = __webpack_require__(20460);
var _state_hosts_js__WEBPACK_IMPORTED_MODULE_15__ = __webpack_require__(7234);
var _warnings_risks_js__WEBPACK_IMPORTED_MODULE_14__ = __webpack_require__(49689);





















const bootstrapFindings = (desired, observed) => [
	...desired.members.flatMap((member) => newMemberFindings(desired, observed, member)),
	...reachabilityFindings(desired.members, observed),
];
const newMemberFindings = (desired, observed, member, { expectsFiles } = { expectsFiles: false }) => {
	const host = (0,_state_hosts_js__WEBPACK_IMPORTED_MODULE_15__/* .hostOf */ .w)(observed, member);
	return (0,_findings_js__WEBPACK_IMPORTED_MODULE_16__/* .withSubject */ .t)((0,_plan_js__WEBPACK_IMPORTED_MODULE_10__/* .aboutMembers */ .zp)(member.name), [
		...portFindings(desired, host),
		...conflictingEtcdFindings(desired, member, host),
		...(0,_other_etcds_neighbours_js__WEBPACK_IMPORTED_MODULE_8__/* .sharedDirectoryFindings */ .LF)(desired, host, 'ours'),
		...(expectsFiles ? [] : contentFindings(desired, host)),
		...(0,_checks_checks_js__WEBPACK_IMPORTED_MODULE_3__/* .checkHost */ .RC)({
			desired,
			observed,
			host,
			tasks: bootstrapTasks(desired, host),
			...databaseFromLeader(desired, observed, host),
		}),
		...((0,_cluster_layout_policy_js__WEBPACK_IMPORTED_MODULE_0__/* .policyOf */ .US)(desired.layout).setsAllFlags ? (0,_checks_environment_js__WEBPACK_IMPORTED_MODULE_4__/* .environmentFindings */ .c9)(desired, member, host) : []),
	]);
};
const databaseFromLeader = ({ operation, layout }, observed, host) => {
	const dbSize = (0,_state_database_js__WEBPACK_IMPORTED_MODULE_13__/* .largestDatabase */ .YW)(observed);
	if (operation === 'restore' || dbSize === 0 || host.process !== undefined)
		return {};
	const why = 'the member receives the database from the leader';
	return { copies: { dbSize, steps: [[{ path: layout.dataDir, fact: host.dataDir, bytes: dbSize, why }]] } };
};
const bootstrapTasks = (desired, host) => new Set(['bootstrap', ...(0,_findings_js__WEBPACK_IMPORTED_MODULE_16__/* .when */ .z)((0,_differences_differences_js__WEBPACK_IMPORTED_MODULE_6__/* .releaseDifferences */ .mR)(desired, host).length > 0, 'install')]);
const conflictingEtcdFindings = (desired, member, host) => (0,_other_etcds_other_etcds_js__WEBPACK_IMPORTED_MODULE_9__/* .runningOtherEtcds */ .T1)(desired, member, host)
	.filter(_other_etcds_other_etcds_js__WEBPACK_IMPORTED_MODULE_9__/* .conflictsWithMember */ ._r)
	.map(({ clause, next }) => ({ kind: 'other-etcd', problem: clause, next }));
const contentFindings = (desired, host) => {
	const marker = host.bootstrapMarker;
	// If a first start by etcd-deploy failed early, it left files but no WAL.
	const hasOurMarker = marker !== undefined && (0,_state_bootstrap_marker_js__WEBPACK_IMPORTED_MODULE_17__/* .sameMarker */ .Dv)(marker, (0,_state_bootstrap_marker_js__WEBPACK_IMPORTED_MODULE_17__/* .bootstrapMarker */ .Zn)(desired));
	if (host.hasMemberData || hasOurMarker)
		return [];
	const { dataDir, walDir } = desired.layout;
	const directories = [
		{ input: 'data-dir', path: dataDir, fact: host.dataDir },
		{ input: 'wal-dir', path: walDir, fact: host.walDir },
	];
	return directories
		.filter(({ fact }) => fact?.empty === false)
		.map(({ input, path, fact }) => ({
		kind: 'directory-not-empty',
		problem: `${path} is not empty, though it holds no etcd member${fact?.entries ? `: it has ${fact.entries.join(', ')}` : ''}`,
		next: `choose another ${input}, or find out who owns these files, and move them elsewhere if nobody needs them`,
	}));
};
const reachabilityFindings = (members, { links }) => links.flatMap(({ from, to, outcome, reason }) => {
	const member = members.find(({ name }) => name === to);
	if (outcome !== 'failed' || member === undefined || !members.some(({ name }) => name === from))
		return [];
	if (from === to) {
		return {
			kind: 'client-port-blocked',
			about: (0,_plan_js__WEBPACK_IMPORTED_MODULE_10__/* .aboutMembers */ .zp)(from),
			problem: `cannot reach its own ${member.clientUrl}, where the action checks it: ${reason}`,
			next: 'let the firewall of that host accept connections from the host itself to that port',
		};
	}
	return [
		{
			kind: 'peer-unreachable',
			about: (0,_plan_js__WEBPACK_IMPORTED_MODULE_10__/* .aboutMembers */ .zp)(from),
			problem: `cannot reach ${member.peerUrl} of ${to}: ${reason}`,
			next: 'check routes and firewalls between them',
		},
	];
});
const portFindings = ({ etcd }, { listeners, service }) => {
	const ports = [
		{ port: etcd.clientPort, next: 'stop that process, or choose another client-port or host' },
		{ port: etcd.peerPort, next: 'stop that process, or choose another peer-port or host' },
		...(0,_etcd_flags_flags_js__WEBPACK_IMPORTED_MODULE_1__/* .metricsPorts */ .iV)(etcd).map((port, index) => ({
			port,
			next: index === 0
				? 'choose another host, or give that process another port: etcd serves its metrics on this one'
				: 'choose another port in metrics-urls, or another host',
		})),
	];
	return listeners.flatMap(({ port, pid, command }) => {
		const conflict = ports.find((needed) => needed.port === port);
		const isOwnService = service.mainPid !== 0 && pid === service.mainPid;
		if (conflict === undefined || isOwnService)
			return [];
		const who = pid === 0 ? 'an unknown process' : `${command || 'a process'} (pid ${pid})`;
		return [{ kind: 'port-in-use', problem: `port ${port} is taken by ${who}`, next: conflict.next }];
	});
};
const planBootstrap = (desired, observed, { now, kind, withRealToken }) => {
	const isFormed = hasFormedCluster(desired, observed);
	const hosts = desired.members.map((member) => {
		const host = (0,_state_hosts_js__WEBPACK_IMPORTED_MODULE_15__/* .hostOf */ .w)(observed, member);
		const unit = (0,_differences_unit_js__WEBPACK_IMPORTED_MODULE_7__/* .unitForFirstStart */ .qs)(desired, member, host);
		const phase = isFormed && host.process !== undefined ? 'formed' : 'starting';
		return { member, host, differences: (0,_differences_differences_js__WEBPACK_IMPORTED_MODULE_6__/* .differencesOf */ .g6)(desired, member, host, { phase, unit, now }) };
	});
	const differences = hosts.flatMap((host) => host.differences.filter(({ fixedBy }) => fixedBy === 'impossible'));
	if (differences.length > 0) {
		return (0,_blocked_js__WEBPACK_IMPORTED_MODULE_2__/* .blocked */ .Z5)('the members of an unfinished bootstrap are already running, but do not match the inputs', { differences });
	}
	const findings = bootstrapFindings(desired, observed);
	if (findings.length > 0)
		return (0,_blocked_js__WEBPACK_IMPORTED_MODULE_2__/* .blocked */ .Z5)('the hosts are not ready for a bootstrap', { findings });
	const verb = kind === 'fresh' ? 'bootstrap' : 'finish the bootstrap of';
	const remarks = (0,_checks_environment_js__WEBPACK_IMPORTED_MODULE_4__/* .environmentNotesAndWarnings */ .Xv)(desired, observed);
	const notes = [
		...desired.members.flatMap((member) => (0,_checks_space_js__WEBPACK_IMPORTED_MODULE_5__/* .storageNotes */ .TA)((0,_state_hosts_js__WEBPACK_IMPORTED_MODULE_15__/* .hostOf */ .w)(observed, member), desired.layout)),
		...remarks.notes,
		...(0,_warnings_risks_js__WEBPACK_IMPORTED_MODULE_14__/* .otherEtcdNotes */ .Ge)(desired, observed),
		...destroyedNotes(observed),
	];
	const warnings = [...remarks.warnings, ...observed.hosts.flatMap((host) => (0,_warnings_risks_js__WEBPACK_IMPORTED_MODULE_14__/* .riskWarnings */ .f0)(desired, host))];
	return {
		kind: 'ready',
		stages: (0,_stages_planners_js__WEBPACK_IMPORTED_MODULE_12__/* .planStages */ .VC)({ ..._stages_planned_work_js__WEBPACK_IMPORTED_MODULE_11__/* .NO_WORK */ .I, desired, observed, firstStartHosts: hosts, skipsVerify: false }),
		summary: `${verb} ${(0,_cluster_desired_js__WEBPACK_IMPORTED_MODULE_18__/* .describeCluster */ .K$)(desired)}`,
		units: hosts.map(({ member, host }) => ({
			member: member.name,
			firstStartText: (0,_differences_unit_js__WEBPACK_IMPORTED_MODULE_7__/* .unitForFirstStart */ .qs)(withRealToken, member, host),
			text: (0,_differences_unit_js__WEBPACK_IMPORTED_MODULE_7__/* .unitForExistingMember */ .$9)(withRealToken, member, host, observed.cluster),
		})),
		...(notes.length > 0 && { notes }),
		...(warnings.length > 0 && { warnings }),
	};
};
const destroyedNotes = ({ hosts }) => {
	const destroyed = (0,_cluster_data_history_js__WEBPACK_IMPORTED_MODULE_19__/* .firstDestroyedMember */ .O)(hosts);
	return destroyed
		? [
			`cluster ${destroyed.clusterId}, with its data in ${(0,_text_js__WEBPACK_IMPORTED_MODULE_20__/* .visibleLine */ .P8)(destroyed.dataDir)}, was destroyed on these hosts: the new one is empty and has none of its settings, whereas the restore operation brings it back`,
		]
		: [];
};
const hasFormedCluster = (desired, observed) => observed.cluster !== undefined ||
	desired.members.some((member) => (0,_state_hosts_js__WEBPACK_IMPORTED_MODULE_15__/* .hostOf */ .w)(observed, member).service.activeState === 'active');


/***/ }),

/***/ 29733:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {

__webpack_require__.d(__webpack_exports__, {
CR: function() { return /* binding */ layoutInUnit; },
R: function() { return /* binding */ classifyHost; },
YC: function() { return /* binding */ hasRetiredUnit; },
fh: function() { return /* binding */ stoppedEtcdEvidence; },
mH: function() { return /* binding */ FINDING_KINDS; }
});
var _cluster_desired_js__WEBPACK_IMPORTED_MODULE_10__ = __webpack_require__(90672);
var _cluster_paths_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(5778);
var _etcd_flags_flags_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(25813);
var _etcd_settings_settings_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(42445);
var _etcd_unit_unit_js__WEBPACK_IMPORTED_MODULE_3__ = __webpack_require__(25427);
var _other_etcds_other_etcds_js__WEBPACK_IMPORTED_MODULE_4__ = __webpack_require__(70640);
var _state_bootstrap_marker_js__WEBPACK_IMPORTED_MODULE_12__ = __webpack_require__(88738);
var _state_current_member_js__WEBPACK_IMPORTED_MODULE_5__ = __webpack_require__(68763);
var _state_hosts_js__WEBPACK_IMPORTED_MODULE_11__ = __webpack_require__(7234);
var _state_installation_js__WEBPACK_IMPORTED_MODULE_6__ = __webpack_require__(34321);
var _state_member_list_js__WEBPACK_IMPORTED_MODULE_7__ = __webpack_require__(98872);
var _state_present_members_js__WEBPACK_IMPORTED_MODULE_8__ = __webpack_require__(78332);
var _unset_inputs_retained_inputs_js__WEBPACK_IMPORTED_MODULE_9__ = __webpack_require__(47837);













const FINDING_KINDS = {
	bare: 'no-data',
	marked: 'prepared-without-data',
	started: 'data-of-this-bootstrap',
	'other-bootstrap': 'data-of-other-bootstrap',
	member: 'has-data',
	lost: 'log-missing',
	unlinked: 'log-deleted-while-running',
	foreign: 'other-etcd',
};
const hasRetiredUnit = (host) => (0,_state_current_member_js__WEBPACK_IMPORTED_MODULE_5__/* .managerOf */ .dM)(host) === 'etcd-deploy' && host.service.unitFileState === 'disabled' && !(0,_state_current_member_js__WEBPACK_IMPORTED_MODULE_5__/* .ourMemberHoldsData */ .fm)(host);
const layoutInUnit = (desired, host) => {
	// Without `migrateLayout`, only our own unit is read. With all inputs unset, the unit's values apply.
	const present = (0,_state_present_members_js__WEBPACK_IMPORTED_MODULE_8__/* .presentMemberOn */ .pX)({}, host);
	if (present === undefined)
		return desired.layout;
	const { isLogInWalDir, ...layout } = desired.layout;
	return { ...layout, ...(0,_unset_inputs_retained_inputs_js__WEBPACK_IMPORTED_MODULE_9__/* .retainedDirectories */ .qs)({ ...desired, unsetInputs: _cluster_desired_js__WEBPACK_IMPORTED_MODULE_10__/* .RETAINED_INPUTS */ .$A }, [present]) };
};
const classifyHost = (desired, observed, member) => {
	const host = (0,_state_hosts_js__WEBPACK_IMPORTED_MODULE_11__/* .hostOf */ .w)(observed, member);
	const { dataDir } = desired.layout;
	const marker = host.bootstrapMarker;
	const hasOurMarker = marker !== undefined && (0,_state_bootstrap_marker_js__WEBPACK_IMPORTED_MODULE_12__/* .sameMarker */ .Dv)(marker, (0,_state_bootstrap_marker_js__WEBPACK_IMPORTED_MODULE_12__/* .bootstrapMarker */ .Zn)(desired));
	const evidence = (kind, clause, next) => ({
		member: member.name,
		kind,
		clause,
		next,
	});
	if (host.hasMemberData) {
		if (marker === undefined)
			return evidence('member', `holds the data of an etcd member in ${dataDir}`);
		if (hasOurMarker)
			return evidence('started', `holds data of this bootstrap, which was not finished, in ${dataDir}`);
		const markerInputs = (0,_state_bootstrap_marker_js__WEBPACK_IMPORTED_MODULE_12__/* .describeMarker */ .M4)(marker);
		return evidence('other-bootstrap', `holds data in ${dataDir} from an unfinished bootstrap that was started with ${markerInputs}`);
	}
	const { process } = host;
	const { foundLayout } = (0,_state_installation_js__WEBPACK_IMPORTED_MODULE_6__/* .installationOn */ .ae)(host);
	// These directories were read from its unit, so its data cannot be elsewhere.
	if (foundLayout) {
		const clause = `has ${(0,_cluster_paths_js__WEBPACK_IMPORTED_MODULE_0__/* .unitName */ .Cq)(foundLayout)}, but no log in ${(0,_cluster_paths_js__WEBPACK_IMPORTED_MODULE_0__/* .effectiveWalDir */ .NU)(foundLayout)}`;
		return host.service.activeState === 'active'
			? evidence('unlinked', `${clause}, although it runs`)
			: evidence('lost', clause);
	}
	if (process !== undefined &&
		!hasOurMarker &&
		usesRequestedDirectories(desired, member, (0,_etcd_settings_settings_js__WEBPACK_IMPORTED_MODULE_2__/* .runningSettings */ .t)(host))) {
		const service = `${desired.layout.serviceName}.service (pid ${process.pid})`;
		return evidence('unlinked', `runs ${service}, and its log in ${(0,_cluster_paths_js__WEBPACK_IMPORTED_MODULE_0__/* .effectiveWalDir */ .NU)(desired.layout)} was deleted while it was running`);
	}
	// Only the member list can confirm that the unit's member is gone. Otherwise its disk may just be missing.
	const { cluster } = observed;
	const wasRemoved = hasRetiredUnit(host) && cluster !== undefined && !(0,_state_member_list_js__WEBPACK_IMPORTED_MODULE_7__/* .findListedMember */ .TB)(cluster, member.peerUrl);
	const lostWal = wasRemoved ? undefined : describeLostWal(desired, member, host);
	if (lostWal !== undefined)
		return evidence('lost', lostWal);
	const running = (0,_other_etcds_other_etcds_js__WEBPACK_IMPORTED_MODULE_4__/* .runningOtherEtcds */ .T1)(desired, member, host, hasOurMarker ? 'outside-service' : 'all');
	const otherEtcd = running.find(_other_etcds_other_etcds_js__WEBPACK_IMPORTED_MODULE_4__/* .conflictsWithMember */ ._r) ??
		(wasRemoved ? undefined : serviceWithDataElsewhere(desired, member, host, hasOurMarker)) ??
		unexplainedListener(desired, observed, member, host, hasOurMarker);
	if (otherEtcd !== undefined)
		return { ...evidence('foreign', otherEtcd.clause, otherEtcd.next), advice: otherEtcd.advice };
	if (hasOurMarker)
		return evidence('marked', 'was prepared for this bootstrap and holds no data');
	return evidence('bare', `holds no data in ${dataDir}`);
};
const describeLostWal = (desired, member, host) => {
	const { service, process } = host;
	const text = service.unit?.text;
	const settings = (0,_etcd_settings_settings_js__WEBPACK_IMPORTED_MODULE_2__/* .unitSettings */ .Ys)(host);
	const others = (0,_other_etcds_other_etcds_js__WEBPACK_IMPORTED_MODULE_4__/* .runningOtherEtcds */ .T1)(desired, member, host, 'all').filter(_other_etcds_other_etcds_js__WEBPACK_IMPORTED_MODULE_4__/* .conflictsWithMember */ ._r);
	if (text === undefined || settings === undefined || process !== undefined || others.length > 0)
		return undefined;
	if (!(0,_etcd_unit_unit_js__WEBPACK_IMPORTED_MODULE_3__/* .unitRequiresWal */ .hk)(text, desired.layout) || !usesRequestedDirectories(desired, member, settings))
		return undefined;
	const lost = `has lost the log of its member, which was in ${(0,_cluster_paths_js__WEBPACK_IMPORTED_MODULE_0__/* .effectiveWalDir */ .NU)(desired.layout)}`;
	return service.startRefused === 'assert' ? `${lost}, so systemd refuses to start it` : lost;
};
const serviceWithDataElsewhere = (desired, member, host, hasOurMarker) => {
	const service = (0,_cluster_paths_js__WEBPACK_IMPORTED_MODULE_0__/* .unitName */ .Cq)(desired.layout);
	const describeDataDir = () => (0,_state_current_member_js__WEBPACK_IMPORTED_MODULE_5__/* .currentMemberOn */ .Pv)(host)?.dataDir || 'its default directory';
	if (host.process !== undefined &&
		!(hasOurMarker && usesRequestedDirectories(desired, member, (0,_etcd_settings_settings_js__WEBPACK_IMPORTED_MODULE_2__/* .runningSettings */ .t)(host)))) {
		return {
			clause: `runs ${service} (pid ${host.process.pid}) with data in ${describeDataDir()}`,
			next: (0,_other_etcds_other_etcds_js__WEBPACK_IMPORTED_MODULE_4__/* .adviceOnSameServiceName */ .an)(desired, member, host),
		};
	}
	const settings = (0,_etcd_settings_settings_js__WEBPACK_IMPORTED_MODULE_2__/* .unitSettings */ .Ys)(host);
	if (settings !== undefined && !usesRequestedDirectories(desired, member, settings)) {
		return {
			clause: `has a unit ${service} that keeps its data in ${describeDataDir()}`,
			next: (0,_other_etcds_other_etcds_js__WEBPACK_IMPORTED_MODULE_4__/* .adviceOnSameServiceName */ .an)(desired, member, host),
		};
	}
	return undefined;
};
const stoppedEtcdEvidence = (desired, observed, member, findOthers = _other_etcds_other_etcds_js__WEBPACK_IMPORTED_MODULE_4__/* .stoppedOtherEtcds */ .$A) => {
	const conflicts = findOthers(desired, member, (0,_state_hosts_js__WEBPACK_IMPORTED_MODULE_11__/* .hostOf */ .w)(observed, member)).filter(_other_etcds_other_etcds_js__WEBPACK_IMPORTED_MODULE_4__/* .conflictsWithMember */ ._r);
	const [first] = conflicts;
	const clause = conflicts.map((other) => other.clause).join('; and ');
	return first && { member: member.name, kind: 'foreign', next: first.next, clause };
};
const unexplainedListener = ({ etcd }, { links }, { name, peerUrl }, host, hasOurMarker) => {
	const link = links.find(({ to, outcome }) => to === name && outcome === 'reached');
	const hasListener = host.process !== undefined || host.listeners.some(({ port }) => port === etcd.peerPort);
	// Between two attempts of a member that keeps failing, the port opens and closes during the observation.
	const restarting = hasOurMarker && host.service.activeState === 'activating';
	if (link === undefined || hasListener || restarting)
		return undefined;
	return {
		clause: `runs no etcd, but ${peerUrl} answers (asked from ${link.from})`,
		next: 'first find out which machine has that address (ip neigh on the host that asked), or choose another host or peer-port',
	};
};
const usesRequestedDirectories = (desired, member, settings) => {
	if (settings === undefined)
		return false;
	const wanted = (0,_etcd_flags_flags_js__WEBPACK_IMPORTED_MODULE_1__/* .memberFlags */ .mR)(desired, member);
	return ['data-dir', 'wal-dir'].every((flag) => {
		const { value = '', from } = settings.get(flag);
		const requested = wanted.find(({ name }) => name === flag)?.value ?? '';
		return (from === 'flag' || from === 'default') && value === requested;
	});
};


/***/ }),

/***/ 77251:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {

__webpack_require__.d(__webpack_exports__, {
$0: function() { return /* binding */ nextCnChangeStep; },
I$: function() { return /* binding */ COMMON_NAMES_REFUSED; },
Tm: function() { return /* binding */ clientNameFindings; },
W8: function() { return /* binding */ peerNameFindings; },
p3: function() { return /* binding */ explainCnChangeStep; },
q5: function() { return /* binding */ multipleCnFindings; },
t9: function() { return /* binding */ peerNameOn; },
yA: function() { return /* binding */ isNameRejected; }
});
var _cluster_desired_js__WEBPACK_IMPORTED_MODULE_12__ = __webpack_require__(90672);
var _cluster_layout_policy_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(74133);
var _etcd_flags_flags_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(25813);
var _etcd_releases_upgrade_rules_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(77559);
var _etcd_settings_peer_names_js__WEBPACK_IMPORTED_MODULE_11__ = __webpack_require__(729);
var _etcd_settings_settings_js__WEBPACK_IMPORTED_MODULE_3__ = __webpack_require__(42445);
var _pki_der_js__WEBPACK_IMPORTED_MODULE_4__ = __webpack_require__(52787);
var _pki_trust_js__WEBPACK_IMPORTED_MODULE_5__ = __webpack_require__(69818);
var _blocked_js__WEBPACK_IMPORTED_MODULE_6__ = __webpack_require__(81199);
var _findings_js__WEBPACK_IMPORTED_MODULE_14__ = __webpack_require__(77913);
var _plan_js__WEBPACK_IMPORTED_MODULE_7__ = __webpack_require__(48720);
var _state_installation_js__WEBPACK_IMPORTED_MODULE_8__ = __webpack_require__(34321);
var _state_present_members_js__WEBPACK_IMPORTED_MODULE_9__ = __webpack_require__(78332);
var _step_js__WEBPACK_IMPORTED_MODULE_13__ = __webpack_require__(55409);
var _predicted_certificate_js__WEBPACK_IMPORTED_MODULE_10__ = __webpack_require__(62218);
/*
 * The peer port tells members from clients by the members' common name. A member reads the allowed names only
 * at startup, but reads its certificate at each handshake. A new name therefore takes three steps: the
 * members allow both names, get certificates with the new name, and then allow only the new name. Each
 * observation shows which step is next.
 */















const hostsOfMembers = (hosts) => hosts.filter(({ hasMemberData, process }) => hasMemberData || process !== undefined);
const peerNameOn = ({ files }) => {
	const subject = (0,_predicted_certificate_js__WEBPACK_IMPORTED_MODULE_10__/* .subjectOfCertificate */ .Xz)(files.peerCertificate);
	return subject && (0,_etcd_settings_peer_names_js__WEBPACK_IMPORTED_MODULE_11__/* .commonNameIn */ .cp)(subject);
};
const allowedNamesOn = (host) => [(0,_etcd_settings_settings_js__WEBPACK_IMPORTED_MODULE_3__/* .runningSettings */ .t)(host), (0,_etcd_settings_settings_js__WEBPACK_IMPORTED_MODULE_3__/* .unitSettings */ .Ys)(host)].flatMap((settings) => settings?.value(_etcd_settings_peer_names_js__WEBPACK_IMPORTED_MODULE_11__/* .ALLOWED_CN */ .Dz) || []);
const isNameRejected = (host, hosts) => {
	const others = hostsOfMembers(hosts).filter(({ member }) => member !== host.member);
	const rejects = (other) => allowedNamesOn(other).length > 0 &&
		!allowedNamesOn(other).some((one) => (0,_etcd_settings_peer_names_js__WEBPACK_IMPORTED_MODULE_11__/* .admitsName */ .i4)(one, peerNameOn(host) ?? ''));
	const trusts = (other) => (0,_pki_trust_js__WEBPACK_IMPORTED_MODULE_5__/* .isTrustedBy */ .Z8)(host.files.peerCertificate?.text ?? '', (0,_state_installation_js__WEBPACK_IMPORTED_MODULE_8__/* .peerCaOn */ .U$)(other));
	return others.every(rejects) && others.some(trusts);
};
const requestedAllowedNames = (desired) => (0,_cluster_desired_js__WEBPACK_IMPORTED_MODULE_12__/* .lastFlag */ .p3)((0,_etcd_flags_flags_js__WEBPACK_IMPORTED_MODULE_1__/* .memberFlags */ .mR)(desired, desired.members[0]), _etcd_settings_peer_names_js__WEBPACK_IMPORTED_MODULE_11__/* .ALLOWED_CN */ .Dz) ?? '';
const withAllowedNames = (desired, value) => ({
	...desired,
	etcd: {
		...desired.etcd,
		args: [...desired.etcd.args.filter(({ name }) => name !== _etcd_settings_peer_names_js__WEBPACK_IMPORTED_MODULE_11__/* .ALLOWED_CN */ .Dz), { name: _etcd_settings_peer_names_js__WEBPACK_IMPORTED_MODULE_11__/* .ALLOWED_CN */ .Dz, value }],
	},
});
const nextCnChangeStep = (runDesired, { hosts, cluster }) => {
	// A bootstrap restarts all its members at once, so it needs no intermediate step.
	const isBootstrap = cluster === undefined && hosts.some(({ bootstrapMarker }) => bootstrapMarker);
	if (runDesired.operation !== 'deploy' || !(0,_cluster_layout_policy_js__WEBPACK_IMPORTED_MODULE_0__/* .clusterPolicy */ .Zt)(runDesired).setsCertificate || isBootstrap)
		return undefined;
	const members = hostsOfMembers(hosts);
	const [allowedNow, allowedAtEnd] = [members.flatMap(allowedNamesOn), requestedAllowedNames(runDesired)];
	if (allowedNow.length === 0 && allowedAtEnd === '')
		return undefined;
	const isAllowedNow = (name) => allowedNow.every((allowed) => (0,_etcd_settings_peer_names_js__WEBPACK_IMPORTED_MODULE_11__/* .admitsName */ .i4)(allowed, name));
	// An intermediate step never allows a name that is rejected now.
	const namesInUse = members.flatMap((host) => peerNameOn(host) ?? []).filter(isAllowedNow);
	const allowedMeanwhile = (...names) => allowedAtEnd === '' || allowedNow.length === 0
		? ''
		: (0,_etcd_settings_peer_names_js__WEBPACK_IMPORTED_MODULE_11__/* .allowedCnValue */ .Xm)([...allowedAtEnd.split(','), ...namesInUse, ...names]);
	if (isAllowedNow((0,_etcd_settings_peer_names_js__WEBPACK_IMPORTED_MODULE_11__/* .commonNameIn */ .cp)(runDesired.certificates.subject))) {
		const areAllAllowedAtEnd = namesInUse.every((name) => (0,_etcd_settings_peer_names_js__WEBPACK_IMPORTED_MODULE_11__/* .admitsName */ .i4)(allowedAtEnd, name));
		return areAllAllowedAtEnd
			? undefined
			: { kind: 'renew', desired: withAllowedNames(runDesired, allowedMeanwhile()) };
	}
	const subject = interimSubject(runDesired, members, isAllowedNow);
	if (subject === undefined)
		return undefined;
	const withOldSubject = { ...runDesired, certificates: { ...runDesired.certificates, subject } };
	return { kind: 'admit', desired: withAllowedNames(withOldSubject, allowedMeanwhile((0,_etcd_settings_peer_names_js__WEBPACK_IMPORTED_MODULE_11__/* .commonNameIn */ .cp)(subject))) };
};
const interimSubject = ({ certificates }, members, isAllowedNow) => {
	const subjects = members
		.flatMap(({ files }) => files.peerCertificate ?? [])
		.filter(({ text }) => members.every(({ files: { ca } }) => ca === undefined || (0,_pki_trust_js__WEBPACK_IMPORTED_MODULE_5__/* .isTrustedBy */ .Z8)(text, ca.text)))
		.map((file) => (0,_predicted_certificate_js__WEBPACK_IMPORTED_MODULE_10__/* .subjectOfCertificate */ .Xz)(file) ?? [])
		.filter((subject) => isAllowedNow((0,_etcd_settings_peer_names_js__WEBPACK_IMPORTED_MODULE_11__/* .commonNameIn */ .cp)(subject)) && (0,_pki_der_js__WEBPACK_IMPORTED_MODULE_4__/* .checkSubject */ .jj)(subject).length === 0);
	if (subjects[0])
		return (0,_state_present_members_js__WEBPACK_IMPORTED_MODULE_9__/* .mostCommon */ .fA)(subjects, subjects[0]);
	const allRestrictNames = members.length > 1 && members.every((host) => allowedNamesOn(host).length > 0);
	const name = allRestrictNames ? allowedNamesOn(members[0])[0]?.split(',').find(isAllowedNow) : undefined;
	const others = certificates.subject.filter(([attribute]) => attribute !== 'CN');
	return name === undefined ? undefined : [...others, ['CN', name]];
};
const explainCnChangeStep = (plan, { kind }, runDesired) => {
	if (plan.kind === 'blocked')
		return plan;
	const name = describeName((0,_etcd_settings_peer_names_js__WEBPACK_IMPORTED_MODULE_11__/* .commonNameIn */ .cp)(runDesired.certificates.subject));
	if (kind === 'admit' && (0,_step_js__WEBPACK_IMPORTED_MODULE_13__/* .onlyCleansUp */ ._E)(plan)) {
		const problem = `has ${name}, which members reject because of a --${_etcd_settings_peer_names_js__WEBPACK_IMPORTED_MODULE_11__/* .ALLOWED_CN */ .Dz} that is not in their units`;
		const next = 'remove that setting (see systemctl cat of the service), or keep the present common name';
		return (0,_blocked_js__WEBPACK_IMPORTED_MODULE_6__/* .blocked */ .Z5)(COMMON_NAMES_REFUSED, {
			findings: [
				{ kind: 'peer-name-set-elsewhere', about: (0,_plan_js__WEBPACK_IMPORTED_MODULE_7__/* .aboutInput */ .qj)('certificate-subject'), problem, next },
			],
		});
	}
	const note = kind === 'admit'
		? `members get certificates with ${name} once all of them allow those at their peer port`
		: `the peer port is limited to ${requestedAllowedNames(runDesired)} once all members have certificates with ${name}`;
	return { ...plan, notes: [...(plan.notes ?? []), note] };
};
const describeName = (name) => (name === '' ? 'no common name' : `the common name ${name}`);
const COMMON_NAMES_REFUSED = 'the names in certificates do not match those that the peer port allows';
const asInputText = (flags) => flags.map(({ name, value }) => `--${name}=${value}`).join('\n');
const adviceToAllow = (desired, value, purpose = '') => ({
	next: `set --${_etcd_settings_peer_names_js__WEBPACK_IMPORTED_MODULE_11__/* .ALLOWED_CN */ .Dz}=${value} in etcd-args${purpose}`,
	advisedFlags: [_etcd_settings_peer_names_js__WEBPACK_IMPORTED_MODULE_11__/* .ALLOWED_CN */ .Dz],
	advice: { set: { 'etcd-args': asInputText(withAllowedNames(desired, value).etcd.args) } },
});
const EMPTY_VALUE_CAVEAT = ', with nothing after the =, which lets every certificate of the CA impersonate a member';
const peerNameFindings = (desired, { hosts }) => {
	if (!(0,_cluster_layout_policy_js__WEBPACK_IMPORTED_MODULE_0__/* .clusterPolicy */ .Zt)(desired).setsCertificate)
		return adoptedPeerNameFindings(desired, hostsOfMembers(hosts));
	const [allowed, name] = [requestedAllowedNames(desired), (0,_etcd_settings_peer_names_js__WEBPACK_IMPORTED_MODULE_11__/* .commonNameIn */ .cp)(desired.certificates.subject)];
	const isFlagUnset = !desired.etcd.args.some((flag) => flag.name.startsWith('peer-cert-allowed-'));
	const canBeWritten = (0,_etcd_settings_peer_names_js__WEBPACK_IMPORTED_MODULE_11__/* .isValidAllowedCn */ .Wl)(name) && !/\s/.test(name);
	return [
		...(0,_findings_js__WEBPACK_IMPORTED_MODULE_14__/* .when */ .z)(!(0,_etcd_settings_peer_names_js__WEBPACK_IMPORTED_MODULE_11__/* .admitsName */ .i4)(allowed, name), {
			kind: 'peer-name-not-allowed',
			about: (0,_plan_js__WEBPACK_IMPORTED_MODULE_7__/* .aboutInput */ .qj)('etcd-args'),
			problem: `with --${_etcd_settings_peer_names_js__WEBPACK_IMPORTED_MODULE_11__/* .ALLOWED_CN */ .Dz}=${allowed} the members would reject each other, because their certificates have ${describeName(name)}`,
			...(canBeWritten ? adviceToAllow(desired, name) : adviceToAllow(desired, '', EMPTY_VALUE_CAVEAT)),
		}),
		...(0,_findings_js__WEBPACK_IMPORTED_MODULE_14__/* .when */ .z)(desired.etcd.membersOnly === true && isFlagUnset && allowed === '', {
			kind: 'peer-name-missing',
			about: (0,_plan_js__WEBPACK_IMPORTED_MODULE_7__/* .aboutInput */ .qj)('certificate-subject'),
			problem: `has ${name === '' ? 'no common name' : 'a comma in its common name'}, so the peer port could no longer tell members from clients`,
			...adviceToAllow(desired, '', `${EMPTY_VALUE_CAVEAT}; or give the subject a CN without a comma`),
		}),
	];
};
const adoptedPeerNameFindings = (desired, members) => {
	const requestedValue = (0,_cluster_desired_js__WEBPACK_IMPORTED_MODULE_12__/* .lastFlag */ .p3)(desired.etcd.args, _etcd_settings_peer_names_js__WEBPACK_IMPORTED_MODULE_11__/* .ALLOWED_CN */ .Dz);
	const names = [...new Set(members.flatMap((host) => peerNameOn(host) ?? []))];
	const rejectedNames = names.filter((name) => requestedValue !== undefined && !(0,_etcd_settings_peer_names_js__WEBPACK_IMPORTED_MODULE_11__/* .admitsName */ .i4)(requestedValue, name));
	const newName = (0,_etcd_settings_peer_names_js__WEBPACK_IMPORTED_MODULE_11__/* .commonNameIn */ .cp)(desired.certificates.subject);
	const isRenamed = (0,_cluster_desired_js__WEBPACK_IMPORTED_MODULE_12__/* .isInputSet */ .Zu)(desired, 'certificate-subject') && names.some((name) => name !== newName);
	const rejectingValue = [...members.flatMap(allowedNamesOn), requestedValue ?? ''].find((allowed) => !(0,_etcd_settings_peer_names_js__WEBPACK_IMPORTED_MODULE_11__/* .admitsName */ .i4)(allowed, newName));
	return [
		...(0,_findings_js__WEBPACK_IMPORTED_MODULE_14__/* .when */ .z)(rejectedNames.length > 0, {
			kind: 'peer-name-not-allowed',
			about: (0,_plan_js__WEBPACK_IMPORTED_MODULE_7__/* .aboutInput */ .qj)('etcd-args'),
			problem: `with --${_etcd_settings_peer_names_js__WEBPACK_IMPORTED_MODULE_11__/* .ALLOWED_CN */ .Dz}=${requestedValue} the members would reject each other, because their certificates have ${rejectedNames.map(describeName).join(' and ')}`,
			next: `name every member's common name there, with commas between them (etcd ${_etcd_settings_peer_names_js__WEBPACK_IMPORTED_MODULE_11__/* .NAME_LISTS_SINCE */ .DR} or later), or leave the flag out`,
		}),
		...(0,_findings_js__WEBPACK_IMPORTED_MODULE_14__/* .when */ .z)(isRenamed && rejectingValue !== undefined, {
			kind: 'peer-name-not-allowed',
			about: (0,_plan_js__WEBPACK_IMPORTED_MODULE_7__/* .aboutInput */ .qj)('certificate-subject'),
			problem: `has ${describeName(newName)}, which members with --${_etcd_settings_peer_names_js__WEBPACK_IMPORTED_MODULE_11__/* .ALLOWED_CN */ .Dz}=${rejectingValue} reject`,
			next: `first deploy without certificate-subject, and with the old and the new name in that flag in etcd-args (etcd ${_etcd_settings_peer_names_js__WEBPACK_IMPORTED_MODULE_11__/* .NAME_LISTS_SINCE */ .DR} or later)`,
			advisedFlags: [_etcd_settings_peer_names_js__WEBPACK_IMPORTED_MODULE_11__/* .ALLOWED_CN */ .Dz],
		}),
	];
};
const multipleCnFindings = (runDesired, target) => {
	const { version } = target.release;
	const allowed = (0,_cluster_layout_policy_js__WEBPACK_IMPORTED_MODULE_0__/* .clusterPolicy */ .Zt)(target).setsAllFlags ? requestedAllowedNames(target) : '';
	const isList = allowed.includes(',') && allowed !== (0,_etcd_settings_peer_names_js__WEBPACK_IMPORTED_MODULE_11__/* .commonNameIn */ .cp)(target.certificates.subject);
	return (0,_findings_js__WEBPACK_IMPORTED_MODULE_14__/* .when */ .z)(isList && !(0,_etcd_settings_peer_names_js__WEBPACK_IMPORTED_MODULE_11__/* .supportsAllowedCnList */ .qb)(version), {
		kind: 'peer-name-list',
		about: (0,_plan_js__WEBPACK_IMPORTED_MODULE_7__/* .aboutInput */ .qj)('version'),
		problem: `the peer port must allow several common names (${allowed}), and etcd ${version} takes only one`,
		...adviceToAllow(runDesired, '', `${EMPTY_VALUE_CAVEAT}, and set it to the members' name in a deploy after that; or first upgrade to ${_etcd_releases_upgrade_rules_js__WEBPACK_IMPORTED_MODULE_2__/* .BEST_PATCH */ .Gd['3.5']} or later with the present certificate-subject`),
	});
};
const clientNameFindings = (desired, { hosts }) => {
	const { clients = [], subject } = desired.certificates;
	if (clients.length === 0)
		return [];
	const members = hostsOfMembers(hosts);
	const { setsAllFlags, setsCertificate } = (0,_cluster_layout_policy_js__WEBPACK_IMPORTED_MODULE_0__/* .clusterPolicy */ .Zt)(desired);
	const requested = setsAllFlags ? requestedAllowedNames(desired) : (0,_cluster_desired_js__WEBPACK_IMPORTED_MODULE_12__/* .lastFlag */ .p3)(desired.etcd.args, _etcd_settings_peer_names_js__WEBPACK_IMPORTED_MODULE_11__/* .ALLOWED_CN */ .Dz);
	const allowedValues = requested === '' ? [] : [requested ?? '', ...members.flatMap(allowedNamesOn)];
	const memberNames = [...members.map(peerNameOn), ...(0,_findings_js__WEBPACK_IMPORTED_MODULE_14__/* .when */ .z)(setsCertificate, (0,_etcd_settings_peer_names_js__WEBPACK_IMPORTED_MODULE_11__/* .commonNameIn */ .cp)(subject))];
	const reservedNames = memberNames.filter((name = '') => allowedValues.some((allowed) => (0,_etcd_settings_peer_names_js__WEBPACK_IMPORTED_MODULE_11__/* .admitsNameExplicitly */ .Nd)(allowed, name)));
	return (0,_etcd_settings_peer_names_js__WEBPACK_IMPORTED_MODULE_11__/* .clientsNamed */ .wV)(clients, reservedNames).map(({ name }) => ({
		kind: 'client-named-like-members',
		about: (0,_plan_js__WEBPACK_IMPORTED_MODULE_7__/* .aboutInput */ .qj)('client-certificates'),
		problem: `${name} ${_etcd_settings_peer_names_js__WEBPACK_IMPORTED_MODULE_11__/* .IMPERSONATES_MEMBER */ .Sj}`,
		next: `give the client another name; or ${adviceToAllow(desired, '', EMPTY_VALUE_CAVEAT).next}`,
		advisedFlags: [_etcd_settings_peer_names_js__WEBPACK_IMPORTED_MODULE_11__/* .ALLOWED_CN */ .Dz],
	}));
};


/***/ }),

/***/ 17247:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {

__webpack_require__.d(__webpack_exports__, {
AQ: function() { return /* binding */ expiredCaAdvice; },
ib: function() { return /* binding */ reviewReissuedCas; },
nc: function() { return /* binding */ refusalOfExpiredCa; }
});
var _cluster_layout_policy_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(74133);
var _pki_certificate_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(14839);
var _pki_der_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(52787);
var _pki_expiry_js__WEBPACK_IMPORTED_MODULE_3__ = __webpack_require__(41005);
var _pki_trust_js__WEBPACK_IMPORTED_MODULE_4__ = __webpack_require__(69818);
var _time_format_js__WEBPACK_IMPORTED_MODULE_5__ = __webpack_require__(56622);
var _blocked_js__WEBPACK_IMPORTED_MODULE_6__ = __webpack_require__(81199);
var _findings_js__WEBPACK_IMPORTED_MODULE_9__ = __webpack_require__(77913);
var _plan_js__WEBPACK_IMPORTED_MODULE_7__ = __webpack_require__(48720);
var _state_installation_js__WEBPACK_IMPORTED_MODULE_8__ = __webpack_require__(34321);










const casInUse = (host) => {
	const { files } = host;
	const { peerCa, plainPorts } = (0,_state_installation_js__WEBPACK_IMPORTED_MODULE_8__/* .installationOn */ .ae)(host);
	const ports = [
		['client', files.serverCertificate, files.ca?.text ?? '', files.ca?.path],
		['peer', files.peerCertificate, peerCa?.pem ?? '', peerCa?.path],
	];
	const found = ports.flatMap(([port, certificate, caPem, caPath = '']) => {
		if (!certificate || plainPorts.includes(port))
			return [];
		const ca = (0,_pki_expiry_js__WEBPACK_IMPORTED_MODULE_3__/* .chainExpiry */ .Vm)(certificate.text, caPem)?.ca;
		if (ca === undefined)
			return [];
		if ((0,_pki_trust_js__WEBPACK_IMPORTED_MODULE_4__/* .bundleContains */ ._g)(caPem, ca.pem))
			return { ca, path: caPath, isInCaFile: true };
		// To plan a run's later steps, the planner simulates the hosts after the earlier ones. A certificate that
		// is yet to be issued then has the field `names` and only a stand-in text, so its chain is not reported.
		return (0,_findings_js__WEBPACK_IMPORTED_MODULE_9__/* .when */ .z)(!('names' in certificate), { ca, path: certificate.path, isInCaFile: false });
	});
	return [...new Map(found.map((one) => [one.path + one.ca.pem, one])).values()];
};
const describeCaInUse = ({ ca, path }, now) => `the CA certificate ${(0,_pki_der_js__WEBPACK_IMPORTED_MODULE_2__/* .formatName */ .nD)(ca.subject)} in ${path} ${ca.notAfter < now ? 'expired' : 'expires'} at ${(0,_time_format_js__WEBPACK_IMPORTED_MODULE_5__/* .formatTimestamp */ .Ey)(ca.notAfter)}`;
const refusalOfExpiredCa = (desired, { hosts, cluster }, now) => {
	const members = hosts.filter(({ hasMemberData }) => hasMemberData);
	// A single member has no peers to reject. It is not blocked if it still answers (`cluster` is set), or if a
	// restart replaces its CA file.
	if (members.length === 1 && (cluster !== undefined || (0,_cluster_layout_policy_js__WEBPACK_IMPORTED_MODULE_0__/* .policyOn */ .Gn)(members[0]).setsCa))
		return undefined;
	const findings = members.map((host) => expiredCaFindings(desired, host, now));
	if (findings.some(({ length }) => length === 0))
		return undefined;
	return (0,_blocked_js__WEBPACK_IMPORTED_MODULE_6__/* .blockedIfAny */ .mV)("the members' CA has expired", findings.flat());
};
const expiredCaFindings = ({ layout }, host, now) => casInUse(host)
	.filter(({ ca, isInCaFile }) => isInCaFile && ca.notAfter < now)
	.map((used) => ({
	kind: 'issuer-not-trusted',
	about: (0,_plan_js__WEBPACK_IMPORTED_MODULE_7__/* .aboutMembers */ .zp)(host.member),
	problem: describeCaInUse(used, now),
	next: (0,_cluster_layout_policy_js__WEBPACK_IMPORTED_MODULE_0__/* .policyOn */ .Gn)(host).setsCa
		? expiredCaAdvice(layout.serviceName, used.path)
		: `reissue that CA with the same name and key and set ca-cert to it; then stop ${(0,_state_installation_js__WEBPACK_IMPORTED_MODULE_8__/* .layoutOn */ .Ob)(host, layout).serviceName} on all hosts, replace the expired certificate in ${used.path} on each, and deploy again`,
}));
const expiredCaAdvice = (serviceName, caPath) => `stop ${serviceName} on all hosts, replace ${caPath} on each with ca-cert, and run again`;
const reviewReissuedCas = ({ certificates: { caPem, renewBeforeMs } }, host, renewed, now) => {
	const outdated = casInUse(host).filter(({ ca, path }) => !renewed.includes(path) && (0,_pki_certificate_js__WEBPACK_IMPORTED_MODULE_1__/* .latestReissue */ .Wb)(ca, (0,_pki_certificate_js__WEBPACK_IMPORTED_MODULE_1__/* .certificatesIn */ .Yc)(caPem), now) !== ca);
	const isDue = ({ ca }) => ca.notAfter.getTime() - now.getTime() < renewBeforeMs;
	const toFinding = (used) => ({
		kind: 'adopted-ca-differs',
		problem: `${describeCaInUse(used, now)}, and deploy does not install the reissued one from ca-cert on an adopted cluster`,
		next: `replace that certificate in ${used.path} with the one from ca-cert${used.isInCaFile ? ', run the restart operation,' : ''} and deploy again`,
	});
	return {
		findings: outdated.filter(isDue).map(toFinding),
		warnings: [
			...outdated
				.filter((used) => !isDue(used))
				.map(toFinding)
				.map(({ problem, next }) => `${problem}; ${next}`),
			...(0,_findings_js__WEBPACK_IMPORTED_MODULE_9__/* .when */ .z)(host.process?.caChangedSince, CA_NOT_LOADED),
		],
	};
};
const CA_NOT_LOADED = 'its CA file changed after etcd started, so etcd still uses the previous CA certificates, which may expire sooner than reported; run the restart operation';


/***/ }),

/***/ 62218:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {

__webpack_require__.d(__webpack_exports__, {
IJ: function() { return /* binding */ whyReplacePredictedCertificate; },
TF: function() { return /* binding */ namesOfCertificate; },
Xz: function() { return /* binding */ subjectOfCertificate; },
kw: function() { return /* binding */ predictedCertificate; }
});
var _cluster_member_js__WEBPACK_IMPORTED_MODULE_4__ = __webpack_require__(16918);
var _cluster_paths_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(5778);
var _pki_certificate_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(14839);
var _pki_der_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(52787);
var _pki_issue_js__WEBPACK_IMPORTED_MODULE_3__ = __webpack_require__(79863);
var _findings_js__WEBPACK_IMPORTED_MODULE_5__ = __webpack_require__(77913);






const predictedCertificate = (target, member, trustedPem) => ({
	path: (0,_cluster_paths_js__WEBPACK_IMPORTED_MODULE_0__/* .tlsFilePaths */ .kT)(target.layout).serverCertificate,
	mode: '644',
	owner: 'root',
	text: target.certificates.issuerPem ?? trustedPem,
	names: requestedNames(target, member),
	subject: target.certificates.subject,
});
const subjectOfCertificate = (file) => file && ('names' in file ? file.subject : (0,_pki_certificate_js__WEBPACK_IMPORTED_MODULE_1__/* .readCertificate */ .w$)(file.text)?.subject);
const namesOfCertificate = (file) => {
	if (file && 'names' in file)
		return file.names.split(', ').map(_cluster_member_js__WEBPACK_IMPORTED_MODULE_4__/* .canonicalAddress */ .Z5);
	const { dns = [], ips = [] } = (0,_pki_certificate_js__WEBPACK_IMPORTED_MODULE_1__/* .readCertificate */ .w$)(file?.text ?? '')?.sans ?? {};
	return [...dns, ...ips].map(_cluster_member_js__WEBPACK_IMPORTED_MODULE_4__/* .canonicalAddress */ .Z5);
};
const whyReplacePredictedCertificate = (file, request, member) => {
	if (!('names' in file))
		return undefined;
	const names = requestedNames(request, member);
	const { subject } = request.certificates;
	return [
		...(0,_findings_js__WEBPACK_IMPORTED_MODULE_5__/* .when */ .z)(file.names !== names, `will be for ${file.names}, expected ${names}`),
		...(0,_findings_js__WEBPACK_IMPORTED_MODULE_5__/* .when */ .z)(!(0,_pki_der_js__WEBPACK_IMPORTED_MODULE_2__/* .sameName */ .q)(file.subject, subject), `will have the subject ${(0,_pki_der_js__WEBPACK_IMPORTED_MODULE_2__/* .formatName */ .nD)(file.subject)}, expected ${(0,_pki_der_js__WEBPACK_IMPORTED_MODULE_2__/* .formatName */ .nD)(subject)}`),
	];
};
const requestedNames = ({ members, certificates }, member) => {
	const { dns, ips } = (0,_pki_issue_js__WEBPACK_IMPORTED_MODULE_3__/* .memberCertificateRequest */ .vK)({ member, members, certificates }).sans;
	return [...dns, ...ips].sort().join(', ');
};


/***/ }),

/***/ 22618:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {

__webpack_require__.d(__webpack_exports__, {
R: function() { return /* binding */ checkTrust; },
u: function() { return /* binding */ hasOtherIssuer; }
});
var _cluster_desired_js__WEBPACK_IMPORTED_MODULE_9__ = __webpack_require__(90672);
var _cluster_layout_policy_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(74133);
var _cluster_paths_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(5778);
var _pki_ca_bundle_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(3455);
var _pki_certificate_js__WEBPACK_IMPORTED_MODULE_3__ = __webpack_require__(14839);
var _pki_der_js__WEBPACK_IMPORTED_MODULE_4__ = __webpack_require__(52787);
var _pki_expiry_js__WEBPACK_IMPORTED_MODULE_5__ = __webpack_require__(41005);
var _pki_trust_js__WEBPACK_IMPORTED_MODULE_6__ = __webpack_require__(69818);
var _plan_js__WEBPACK_IMPORTED_MODULE_7__ = __webpack_require__(48720);
var _outdated_ca_js__WEBPACK_IMPORTED_MODULE_8__ = __webpack_require__(17247);










const signingCas = ({ caPem, issuerPem, caChange }) => issuerPem ?? (0,_pki_ca_bundle_js__WEBPACK_IMPORTED_MODULE_2__/* .writeBundle */ .Mf)((0,_pki_trust_js__WEBPACK_IMPORTED_MODULE_6__/* .casMissingFrom */ .A0)(caPem, caChange?.oldPem ?? ''));
const hasOtherIssuer = (certificates, { files }) => {
	const file = files.serverCertificate;
	// A certificate with `names` is one that an earlier step of this run will have issued.
	if (file === undefined || 'names' in file)
		return false;
	return ((0,_pki_trust_js__WEBPACK_IMPORTED_MODULE_6__/* .issuerIn */ .NM)(file.text, signingCas(certificates)) === undefined && (0,_pki_trust_js__WEBPACK_IMPORTED_MODULE_6__/* .isTrustedBy */ .Z8)(file.text, certificates.caPem));
};
const checkTrust = (desired, allHosts, now) => {
	const { certificates, layout } = desired;
	const wantedCas = certificates.caPem;
	const hosts = allHosts.filter((host) => !isDownWithForeignCa(host, allHosts));
	const presentCas = hosts.map(({ files }) => files.ca?.text ?? '');
	const inOurLayout = hosts.filter(({ member: name }) => (0,_cluster_layout_policy_js__WEBPACK_IMPORTED_MODULE_0__/* .policyOf */ .US)((0,_cluster_desired_js__WEBPACK_IMPORTED_MODULE_9__/* .layoutOf */ .aH)(desired, { name })).setsCa);
	const isCaChanging = wantedCas !== '' && !inOurLayout.every(({ files }) => (0,_pki_trust_js__WEBPACK_IMPORTED_MODULE_6__/* .sameCaBundle */ .L6)(files.ca?.text ?? '', wantedCas));
	const issuer = certificates.issuerPem ?? wantedCas;
	const mayRenew = hosts.every(({ files, process }) => (0,_pki_trust_js__WEBPACK_IMPORTED_MODULE_6__/* .bundleContains */ ._g)(files.ca?.text ?? '', issuer) && process?.caChangedSince !== true);
	const rejectedHosts = hosts.filter(({ files }) => {
		const leaf = files.peerCertificate?.text ?? '';
		// A certificate that no member trusts now is no worse off afterwards.
		return isCaChanging && presentCas.some((ca) => (0,_pki_trust_js__WEBPACK_IMPORTED_MODULE_6__/* .isTrustedBy */ .Z8)(leaf, ca)) && !(0,_pki_trust_js__WEBPACK_IMPORTED_MODULE_6__/* .isTrustedBy */ .Z8)(leaf, wantedCas);
	});
	const acceptedCas = removedButAccepted(desired, inOurLayout, now);
	const droppedCas = isCaChanging ? presentCas.flatMap((ca) => (0,_pki_trust_js__WEBPACK_IMPORTED_MODULE_6__/* .casMissingFrom */ .A0)(ca, wantedCas)) : [];
	const lockedOut = droppedCas.filter((one) => !acceptedCas.some(({ ca }) => (0,_pki_certificate_js__WEBPACK_IMPORTED_MODULE_3__/* .isSameCa */ .Rj)(ca, one)));
	return {
		mayRenew,
		// Members that reject each other cannot be restarted one at a time with another CA file.
		remedy: haveAllIssuersExpired(hosts, now)
			? `the members' CA has expired: ${(0,_outdated_ca_js__WEBPACK_IMPORTED_MODULE_8__/* .expiredCaAdvice */ .AQ)(layout.serviceName, (0,_cluster_paths_js__WEBPACK_IMPORTED_MODULE_1__/* .tlsFilePaths */ .kT)(layout).ca)}`
			: 'set ca-cert and ca-key to a CA that all members trust',
		findings: rejectedHosts.map(({ member }) => ({
			kind: 'ca-still-in-use',
			about: (0,_plan_js__WEBPACK_IMPORTED_MODULE_7__/* .aboutMembers */ .zp)(member),
			problem: 'its certificate comes from a CA that is not in ca-cert: members that have read the new CA would reject it, and the others reject certificates from the new CA',
			next: 'put both the old and the new CA in ca-cert and deploy once; then take the old one out again, so that the change pauses until you have prepared the clients and set ca-rotation to finish',
		})),
		notes: rejectedHosts.length > 0
			? []
			: (0,_pki_trust_js__WEBPACK_IMPORTED_MODULE_6__/* .caNames */ .Rn)((0,_pki_ca_bundle_js__WEBPACK_IMPORTED_MODULE_2__/* .writeBundle */ .Mf)(lockedOut)).map((name) => `clients with a certificate from ${name} are rejected once their member is restarted`),
		removedCaWarnings: [...new Set(acceptedCas.map(describeStillAccepted))],
		nextIssuer: certificates.caChange === undefined && inOurLayout.some((host) => hasOtherIssuer(certificates, host))
			? (0,_pki_trust_js__WEBPACK_IMPORTED_MODULE_6__/* .caNames */ .Rn)(signingCas(certificates)).join(' or ')
			: undefined,
	};
};
const removedButAccepted = ({ certificates: { caPem, caChange } }, hosts, now) => {
	// Until the last step of a rotation, `caPem` includes the old CAs.
	const remainingCas = (0,_pki_ca_bundle_js__WEBPACK_IMPORTED_MODULE_2__/* .writeBundle */ .Mf)((0,_pki_trust_js__WEBPACK_IMPORTED_MODULE_6__/* .casMissingFrom */ .A0)(caPem, caChange?.oldPem ?? ''));
	return hosts.flatMap(({ files: { ca: file } }) => (0,_pki_trust_js__WEBPACK_IMPORTED_MODULE_6__/* .casMissingFrom */ .A0)(file?.text ?? '', remainingCas)
		.map((ca) => ({ ca, above: (0,_pki_trust_js__WEBPACK_IMPORTED_MODULE_6__/* .trustedCasAbove */ .qf)(ca, file?.text ?? '', remainingCas) }))
		.filter(({ ca, above }) => above.length > 0 && ca.notAfter > now));
};
const describeStillAccepted = ({ ca, above }) => {
	const parents = (0,_pki_trust_js__WEBPACK_IMPORTED_MODULE_6__/* .caNames */ .Rn)((0,_pki_ca_bundle_js__WEBPACK_IMPORTED_MODULE_2__/* .writeBundle */ .Mf)(above)).join(' and ');
	return (`removing ${(0,_pki_der_js__WEBPACK_IMPORTED_MODULE_4__/* .formatName */ .nD)(ca.subject)} does not lock out its clients, because members accept every CA below ${parents}; ` +
		`to lock them out, set ca-cert to a new intermediate CA alone, without ${parents}, and deploy with ca-rotation: finish`);
};
const haveAllIssuersExpired = (hosts, now) => {
	const issuers = hosts.flatMap(({ files }) => (0,_pki_expiry_js__WEBPACK_IMPORTED_MODULE_5__/* .chainExpiry */ .Vm)(files.peerCertificate?.text ?? '', files.ca?.text ?? '')?.ca ?? []);
	return issuers.length > 0 && issuers.every(({ notAfter }) => notAfter < now);
};
const isDownWithForeignCa = (host, hosts) => {
	const others = hosts.filter((other) => other !== host);
	const accepts = ({ files }, leaf) => (0,_pki_trust_js__WEBPACK_IMPORTED_MODULE_6__/* .isTrustedBy */ .Z8)(leaf.files.peerCertificate?.text ?? '', files.ca?.text ?? '');
	return (host.service.activeState !== 'active' &&
		host.files.ca !== undefined &&
		others.some((other) => other.service.activeState === 'active') &&
		others.every((other) => other.files.ca !== undefined && !accepts(other, host) && !accepts(host, other)));
};


/***/ }),

/***/ 71497:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {


// EXPORTS
__webpack_require__.d(__webpack_exports__, {
  A: function() { return /* binding */ planChange; }
});

var advised_command = __webpack_require__(81367);
var cluster_desired = __webpack_require__(90672);
var layout_policy = __webpack_require__(74133);
var observed = __webpack_require__(96556);
var version = __webpack_require__(98898);
var src_text = __webpack_require__(48992);
var blocked = __webpack_require__(81199);
var ca_summary = __webpack_require__(61067);
var certificates_trust = __webpack_require__(22618);
var checks_environment = __webpack_require__(42204);
var links = __webpack_require__(19180);
var surplus_members = __webpack_require__(76481);
var plan_findings = __webpack_require__(77913);
var plan_kind = __webpack_require__(93095);
var plan = __webpack_require__(48720);
var downgrade = __webpack_require__(59854);
var installation = __webpack_require__(34321);
;// CONCATENATED MODULE: ./src/plan/release/foreign-patch.ts



const foreignVersion = ({ host }) => (0,installation/* installationOn */.ae)(host).foreignBinary?.version ?? '';
const startsForeignBinary = ({ host }) => (0,installation/* installationOn */.ae)(host).foreignBinary?.isStarted === true;
const foreignPatchFindings = ({ release: { version: to }, allowDowngrade }, changes) => {
	const losingPatch = changes.filter((change) => change.restartCauses.has('release') &&
		!change.keepsVersion &&
		startsForeignBinary(change) &&
		(0,version/* minorOf */.Hs)(foreignVersion(change)) === (0,version/* minorOf */.Hs)(to) &&
		(0,version/* isDowngrade */.qk)([foreignVersion(change)], to));
	// A paused or interrupted run has given a member this release in place of the other tool's.
	const hasBegun = changes.some((change) => !startsForeignBinary(change) &&
		change.host.binaries.etcd?.version === to &&
		!['', to].includes(foreignVersion(change)));
	if (allowDowngrade || hasBegun || losingPatch.length === 0)
		return [];
	const newest = (0,version/* highestVersion */.t)(losingPatch.map(foreignVersion));
	const names = losingPatch.map(({ member }) => member.name).join(', ');
	return [
		{
			kind: 'release-unreachable',
			about: (0,plan/* aboutInput */.qj)('version'),
			problem: `${to} is older than etcd ${newest}, which another tool or a package has installed on ${names}`,
			next: `set version, or the variable that it comes from, to ${newest}; to downgrade anyway, set allow-downgrade to true`,
			advice: { set: { 'allow-downgrade': 'true' } },
		},
	];
};

var raft_snapshots = __webpack_require__(55310);
var release_upgrade = __webpack_require__(77449);
var stage = __webpack_require__(74445);
var change = __webpack_require__(58699);
var finish_turns = __webpack_require__(96265);
var planned_work = __webpack_require__(32459);
var planners = __webpack_require__(27191);
var member_list = __webpack_require__(98872);
var versions = __webpack_require__(80572);
var known_changes = __webpack_require__(7726);
var risks = __webpack_require__(49689);
var change_member = __webpack_require__(74080);
var quorum = __webpack_require__(23623);
var change_rollout = __webpack_require__(42185);
var summary = __webpack_require__(66844);
;// CONCATENATED MODULE: ./src/plan/change/change.ts
































const limitWithoutQuorum = (change) => ({
	...change,
	restartCauses: new Map(),
	unitFiles: [],
	renewalReasons: change.isCertRejected ? change.renewalReasons : [],
});
const describeCurrentCluster = ({ desired, observed, limit: { rollout } }) => {
	const { members, release } = desired;
	if (rollout)
		return `${rollout.updated.length} of ${(0,src_text/* count */.U9)(members.length, 'member')} with the requested version and settings`;
	// `isRetained`: each member keeps the version that it has, usually because `version` is not set.
	const version = release.isRetained ? (0,versions/* currentVersionsOf */.u7)(observed).join(' and ') : release.version;
	return (0,cluster_desired/* describeCluster */.K$)({ ...desired, release: { ...release, version } });
};
const planWithoutChanges = (assessment, { stages, units }) => {
	const { hosts, cluster } = assessment.observed;
	const what = describeCurrentCluster(assessment);
	const alreadyMatches = `${cluster ? `${(0,observed/* clusterNamed */.Q)(cluster.clusterId)} already has` : 'the hosts already have'} ${what}`;
	// Markers that an interrupted run has left would later be mistaken for an unfinished bootstrap.
	const summary = hosts.some(({ bootstrapMarker }) => bootstrapMarker !== undefined)
		? `finish the bootstrap of ${what}: all of them are started`
		: stages.length === 0
			? `nothing to change: ${alreadyMatches}`
			: stages.every(({ kind }) => kind === 'cancel-downgrade' || kind === 'verify')
				? `cancel the downgrade that an earlier run left enabled: ${alreadyMatches}`
				: stages[0]?.kind === 'resume'
					? `start the units that an earlier run stopped with etcd: ${alreadyMatches}`
					: stages[0]?.kind === 'finish-turns'
						? `${(0,finish_turns/* summariseEarlierTurns */.v)(stages)}: ${alreadyMatches}`
						: `confirm or roll back what an earlier run left unconfirmed: ${alreadyMatches}`;
	return { kind: 'ready', stages, units, summary };
};
const planChange = (desired, observed, options, laterTargets = []) => {
	const assessment = assessChange(desired, observed, options, laterTargets);
	return (refusalOfImpossibleChange(assessment) ??
		(0,change_rollout/* refusalOfPause */.O_)(assessment.limit.findings) ?? // `stop-after` cannot pause this change.
		(0,blocked/* blockedIfAny */.mV)('the hosts are not ready for this change', assessment.readiness.findings) ??
		planQuorumRepair(assessment) ??
		refusalOfRelease(assessment) ??
		refusalOfUnsafeChange(assessment) ??
		refusalOfSnapshot(assessment) ??
		planAllowedChange(assessment));
};
const assessChange = (desired, observed, { now, moved: readdressedMembers = [] }, laterTargets) => {
	const releases = (0,release_upgrade/* laterReleases */.$A)(desired, laterTargets);
	const trust = (0,certificates_trust/* checkTrust */.R)(desired, observed.hosts, now);
	const allChanges = desired.members.map((member) => (0,change_member/* memberChange */.f)(desired, observed, member, { trust, now, moved: readdressedMembers }));
	const { changes: withinLimit, ...limit } = (0,change_rollout/* limitRollout */.xU)(desired, observed, allChanges, releases);
	const { changes, ...raftSnapshots } = (0,raft_snapshots/* limitChangesUntilRaftSnapshots */.hW)(desired, observed, withinLimit);
	const restarting = changes.filter(({ restartCauses }) => restartCauses.size > 0);
	const quorumCheck = (0,quorum/* checkQuorum */.eh)(desired, observed, changes, restarting);
	const repairsQuorum = !quorumCheck.hasQuorum && mayRestoreQuorum(changes);
	const hasRestarts = !repairsQuorum && restarting.length > 0;
	const versionChanges = (0,release_upgrade/* changesVersion */.QC)(desired, restarting);
	const staysMixed = !versionChanges &&
		changes.some(({ keepsVersion, version }) => keepsVersion && version !== desired.release.version);
	const rollingRestarts = 1 + releases.length;
	const obstaclesOf = (snapshotOn) => (0,quorum/* checkReadiness */.Ll)(desired, observed, [snapshotOn], { snapshotOn, rollingRestarts }).findings;
	const snapshotOn = hasRestarts ? (0,change/* snapshotMember */.Bj)(desired, changes, versionChanges, obstaclesOf) : undefined;
	const runningVersions = changes.map(({ version }) => version);
	const possibleChanges = repairsQuorum ? changes.map(limitWithoutQuorum) : changes;
	return {
		desired,
		observed,
		laterTargets,
		releases,
		changes,
		restarting,
		trust,
		limit,
		raftSnapshots,
		quorumCheck,
		repairsQuorum,
		snapshotOn,
		readiness: (0,quorum/* checkReadiness */.Ll)(desired, observed, possibleChanges, { snapshotOn, rollingRestarts }),
		releaseCheck: hasRestarts && !staysMixed ? (0,release_upgrade/* checkRelease */.me)(desired, observed, changes, releases) : undefined,
		staleAdvice: (0,release_upgrade/* staleVersionAdvice */.Gd)(desired.release.version, runningVersions),
		deadLinks: deadLinkFindings(desired, observed, changes),
	};
};
const deadLinkFindings = (desired, observed, changes) => {
	const repairs = changes.flatMap(({ member, linksFixedByRestart, isCertRejected, down, restartCauses, renewalReasons }) => {
		const comesBack = isCertRejected || (down && restartCauses.size + renewalReasons.length > 0);
		const links = linksFixedByRestart ?? (comesBack ? 'outgoing' : undefined);
		return links === undefined ? [] : [[member.name, links]];
	});
	const rejected = changes.flatMap(({ member, isCertRejected }) => (isCertRejected ? [member.name] : []));
	return (0,links/* linkFindings */.To)(desired, observed, new Map(repairs), rejected);
};
const refusalOfImpossibleChange = ({ desired, observed, changes, trust }) => (0,blocked/* blockedIfAny */.mV)('the inputs cannot be applied to the cluster as it is now', [
	...membershipFindings(desired, observed),
	...changes.flatMap(({ member, findings }) => (0,plan_findings/* withSubject */.t)((0,plan/* aboutMembers */.zp)(member.name), findings)),
	...trust.findings,
]);
const planQuorumRepair = (assessment) => {
	if (!assessment.repairsQuorum)
		return undefined;
	const { desired, observed, releases, trust, readiness } = assessment;
	const changes = assessment.changes.map(limitWithoutQuorum);
	const clusterId = observed.cluster?.clusterId;
	return {
		kind: 'ready',
		stages: (0,planners/* planStages */.VC)({
			...planned_work/* NO_WORK */.I,
			desired,
			observed,
			laterReleases: releases,
			changes,
			skipsVerify: true,
		}),
		...(0,summary/* summariseChange */.N)({ clusterId, changes, restarting: [], upgrade: undefined }),
		notes: [...trust.notes, ...changes.flatMap(({ notes }) => notes), ...readiness.notes, NO_QUORUM],
		units: changes.map(({ unit }) => unit),
	};
};
const NO_QUORUM = 'the cluster has no quorum until these members are back';
const refusalOfRelease = (assessment) => {
	const { desired, observed, releases, changes, restarting, releaseCheck, staleAdvice } = assessment;
	const failed = releaseCheck?.ok === false ? releaseCheck : undefined;
	const advice = staleAdvice === undefined || desired.allowDowngrade ? '' : `${staleAdvice}; to downgrade anyway: `;
	return (0,blocked/* blockedIfAny */.mV)('the members cannot be restarted with these inputs', [
		...(failed ? [(0,release_upgrade/* releaseFinding */.Vj)({ ...failed, next: `${advice}${failed.next}` })] : []),
		// An intermediate release may be an older patch, but the members do not stay on it.
		...(failed || releases.length > 0 ? [] : foreignPatchFindings(desired, changes)),
		...(enablesDowngrade(assessment) ? (0,downgrade/* downgradeEnableFindings */.LT)(changes) : []),
		...(isMinorDowngradeStep(assessment) ? (0,downgrade/* untranslatedFlagFindings */.kN)(desired, changes) : []),
		...(0,release_upgrade/* laterReleaseFindings */.W)(desired, releases, observed),
		...(restarting.length === 0 ? [] : (0,release_upgrade/* incompleteMemberListFindings */.Z8)(desired, observed)),
	]);
};
const enablesDowngrade = ({ releaseCheck }) => releaseCheck?.ok === true && releaseCheck.enablesDowngrade === true;
const isMinorDowngradeStep = ({ desired, restarting, changes, releaseCheck }) => releaseCheck?.ok === true &&
	(0,downgrade/* isMinorDowngrade */.ps)((0,release_upgrade/* versionChangeOf */.Iy)(desired, restarting, changes, /* isMinorUpgrade */ false));
const refusalOfUnsafeChange = (assessment) => {
	const { desired, observed, changes, restarting, quorumCheck, deadLinks, raftSnapshots } = assessment;
	if (restarting.length === 0 && changes.every(({ renewalReasons }) => renewalReasons.length === 0))
		return undefined;
	const what = restarting.length > 0 ? 'restarting members' : 'replacing certificates';
	return (0,blocked/* blockedIfAny */.mV)(`${what} now is not safe`, [
		...quorumCheck.findings,
		...deadLinks,
		...raftSnapshots.findings,
		...(0,release_upgrade/* unknownAuthenticationFindings */.XY)(desired, observed, changes),
	]);
};
const refusalOfSnapshot = ({ desired, snapshotOn }) => snapshotOn &&
	(0,blocked/* blockedIfAny */.mV)('the snapshot could not be verified', (0,plan_findings/* withSubject */.t)((0,plan/* aboutMembers */.zp)(snapshotOn.member.name), (0,release_upgrade/* snapshotToolFindings */.Z6)(desired, snapshotOn)));
const planAllowedChange = (assessment) => {
	const { desired, observed, laterTargets, releases, changes, restarting, releaseCheck } = assessment;
	const clusterId = observed.cluster?.clusterId;
	const isMinorUpgrade = releaseCheck?.ok === true && releaseCheck.isMinorUpgrade;
	const upgrade = (0,release_upgrade/* versionChangeOf */.Iy)(desired, restarting, changes, isMinorUpgrade);
	const { rollout } = assessment.limit;
	const snapshotOn = (0,change/* snapshotBeforeRestarts */.cu)(assessment.snapshotOn);
	// Each stage picks its own work. stages/change.ts turns the restarts in `changes` into the stage `roll`.
	const stages = (0,planners/* planStages */.VC)({
		...planned_work/* NO_WORK */.I,
		desired,
		observed,
		laterReleases: releases,
		changes,
		snapshotOn,
		upgrade,
		rollout,
		enablesDowngrade: enablesDowngrade(assessment),
		skipsVerify: assessment.raftSnapshots.postponed?.some(change_rollout/* changesUrls */.El) === true,
	});
	const units = changes.map(({ unit }) => unit);
	const common = {
		clusterId: clusterId || undefined,
		...notesAndWarnings(assessment, stages, upgrade),
		caStep: desired.certificates.caChange?.step,
		...(rollout && { rollout }),
	};
	if ((0,plan_kind/* onlyFinishesEarlierWork */.Dl)(stages))
		return { ...planWithoutChanges(assessment, { stages, units }), ...common };
	const files = changes.flatMap(({ unitFiles }) => unitFiles);
	return {
		kind: 'ready',
		stages,
		...(0,summary/* summariseChange */.N)({
			clusterId,
			changes,
			restarting,
			upgrade,
			laterVersions: releases.map((target) => target.release.version),
			raftSnapshots: (0,stage/* membersIn */.Jp)(stages, 'save-snapshots').length, // The number of members that save one.
			laterCaSteps: laterTargets.flatMap((target) => (0,ca_summary/* caSummary */.BN)(target) ?? []),
		}),
		...common,
		units,
		quorum: restarting.length > 0 ? assessment.quorumCheck.quorum : undefined,
		upgrade,
		...(files.length > 0 && { files }),
	};
};
const notesAndWarnings = (assessment, stages, upgrade) => {
	const { desired, observed, laterTargets, changes, releaseCheck, raftSnapshots, staleAdvice } = assessment;
	const inOurLayout = changes
		.map(({ member }) => member)
		.filter((member) => (0,layout_policy/* policyOf */.US)((0,cluster_desired/* layoutOf */.aH)(desired, member)).setsAllFlags);
	const environment = (0,checks_environment/* environmentNotesAndWarnings */.Xv)({ ...desired, members: inOurLayout }, observed);
	const { clientEffects, ...behaviorChanges } = (0,known_changes/* knownChangesFor */.Q)(desired, observed, assessment.restarting);
	const oldWal = (0,raft_snapshots/* oldWalPrecaution */.UV)(desired, observed, upgrade);
	const notes = [
		...(releaseCheck?.ok === true ? releaseCheck.notes : []),
		...(typeof oldWal === 'object' ? [oldWal.note] : []),
		...behaviorChanges.notes,
		...(0,release_upgrade/* snapshotCountNotes */.LL)(desired, assessment.releases, observed),
		...(0,ca_summary/* caNotes */.Wd)(desired, laterTargets, assessment.trust),
		...assessment.trust.notes,
		...changes.flatMap((member) => member.notes),
		...raftSnapshots.notes,
		...assessment.readiness.notes,
		...environment.notes,
		...(0,risks/* otherEtcdNotes */.Ge)(desired, observed),
	];
	const mixedVersions = desired.release.isRetained && (0,version/* describeMixedVersions */.GJ)(observed.cluster?.statuses ?? []);
	const warnings = [
		...(mixedVersions ? [`${mixedVersions}: to continue or undo it, set version`] : []),
		...assessment.limit.warnings,
		...behaviorChanges.warnings,
		...(staleAdvice === undefined || enablesDowngrade(assessment)
			? []
			: [
				`version asks for etcd ${desired.release.version}, which is older than what the members run: unless that is intended, ${staleAdvice}`,
			]),
		...(isMinorDowngradeStep(assessment) ? (0,downgrade/* revivedSettingWarnings */.$3)(desired, changes) : []),
		...(0,ca_summary/* caWarnings */.e_)(desired, laterTargets, observed.hosts, assessment.trust),
		...assessment.trust.removedCaWarnings,
		...environment.warnings,
		...observed.hosts.flatMap((host) => (0,risks/* riskWarnings */.f0)(desired, host, !(0,layout_policy/* policyAfter */.ro)(desired, host).setsAllFlags)),
		...changes.flatMap((member) => member.warnings),
		...((0,stage/* membersIn */.Jp)(stages, 'late-save-snapshots').length > 0 ? [] : raftSnapshots.warnings),
		...inOurLayout.flatMap((member) => (0,links/* proxyWarnings */.cc)(desired, observed, member)),
		...assessment.deadLinks.map(({ about, problem, next }) => `${(0,plan/* subjectName */.wn)(about)} ${problem}: ${next}`),
	];
	return {
		...(notes.length > 0 && { notes }),
		...(warnings.length > 0 && { warnings }),
		...(clientEffects.length > 0 && { clientEffects }),
	};
};
const mayRestoreQuorum = (changes) => changes.some(({ isCertRejected }) => isCertRejected) ||
	(changes.some(({ renewalReasons }) => renewalReasons.length > 0) &&
		changes.some(({ toolInstallReasons }) => toolInstallReasons.length > 0));
const membershipFindings = (desired, observed) => observed.cluster === undefined
	? []
	: (0,member_list/* membershipDifferences */.j6)(desired, observed.cluster).map(({ kind, about, detail, next }) => about.kind === 'listed-member'
		? (0,surplus_members/* surplusMemberFinding */.wJ)(desired, observed, about.row)
		: {
			kind,
			about,
			problem: detail,
			next: next ?? `make hosts match the member list (${(0,advised_command/* shell */.vf) `etcdctl member list`})`,
		});


/***/ }),

/***/ 74080:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {

__webpack_require__.d(__webpack_exports__, {
f: function() { return /* binding */ memberChange; }
});
var _advised_command_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(81367);
var _cluster_desired_js__WEBPACK_IMPORTED_MODULE_20__ = __webpack_require__(90672);
var _cluster_paths_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(5778);
var _etcd_settings_settings_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(42445);
var _message_js__WEBPACK_IMPORTED_MODULE_21__ = __webpack_require__(9568);
var _pki_issue_js__WEBPACK_IMPORTED_MODULE_3__ = __webpack_require__(79863);
var _pki_trust_js__WEBPACK_IMPORTED_MODULE_4__ = __webpack_require__(69818);
var _adopted_differences_js__WEBPACK_IMPORTED_MODULE_5__ = __webpack_require__(52851);
var _certificates_trust_js__WEBPACK_IMPORTED_MODULE_6__ = __webpack_require__(22618);
var _checks_environment_js__WEBPACK_IMPORTED_MODULE_7__ = __webpack_require__(42204);
var _checks_identity_js__WEBPACK_IMPORTED_MODULE_8__ = __webpack_require__(61591);
var _checks_issuer_change_js__WEBPACK_IMPORTED_MODULE_9__ = __webpack_require__(35163);
var _checks_links_js__WEBPACK_IMPORTED_MODULE_10__ = __webpack_require__(19180);
var _checks_ownership_advice_js__WEBPACK_IMPORTED_MODULE_11__ = __webpack_require__(80889);
var _checks_plain_listeners_js__WEBPACK_IMPORTED_MODULE_12__ = __webpack_require__(89757);
var _differences_differences_js__WEBPACK_IMPORTED_MODULE_13__ = __webpack_require__(30612);
var _differences_text_diff_js__WEBPACK_IMPORTED_MODULE_14__ = __webpack_require__(29529);
var _differences_unit_js__WEBPACK_IMPORTED_MODULE_15__ = __webpack_require__(6784);
var _findings_js__WEBPACK_IMPORTED_MODULE_22__ = __webpack_require__(77913);
var _state_adopted_js__WEBPACK_IMPORTED_MODULE_16__ = __webpack_require__(56266);
var _state_hosts_js__WEBPACK_IMPORTED_MODULE_18__ = __webpack_require__(7234);
var _state_moved_members_js__WEBPACK_IMPORTED_MODULE_17__ = __webpack_require__(65644);
var _state_versions_js__WEBPACK_IMPORTED_MODULE_19__ = __webpack_require__(80572);























const memberChange = (desired, observed, member, context) => {
	const host = (0,_state_hosts_js__WEBPACK_IMPORTED_MODULE_18__/* .hostOf */ .w)(observed, member);
	const { release } = desired;
	const version = release.isRetained ? (0,_state_versions_js__WEBPACK_IMPORTED_MODULE_19__/* .currentVersionOf */ .dd)(host, observed.cluster) : release.version;
	const forMember = { ...(0,_cluster_desired_js__WEBPACK_IMPORTED_MODULE_20__/* .desiredFor */ .ER)(desired, member), release: { ...release, version } };
	const change = forMember.layout.adopted && (0,_state_adopted_js__WEBPACK_IMPORTED_MODULE_16__/* .isAdopted */ .YP)(host)
		? (0,_adopted_differences_js__WEBPACK_IMPORTED_MODULE_5__/* .adoptedChange */ .SM)(forMember, observed, member, host, context)
		: changeInOurLayout(forMember, observed, member, context);
	return release.isRetained ? { ...change, keepsVersion: true } : change;
};
const changeInOurLayout = (desired, observed, member, { trust, now, moved = [] }) => {
	const host = (0,_state_hosts_js__WEBPACK_IMPORTED_MODULE_18__/* .hostOf */ .w)(observed, member);
	const moves = moved.filter((entry) => entry.member.name === member.name);
	const status = observed.cluster?.statuses?.find((candidate) => candidate.member === member.name);
	const isActive = host.service.activeState === 'active';
	const unit = (0,_differences_unit_js__WEBPACK_IMPORTED_MODULE_15__/* .unitForExistingMember */ .$9)(desired, member, host, observed.cluster);
	const differences = (0,_differences_differences_js__WEBPACK_IMPORTED_MODULE_13__/* .differencesOf */ .g6)(desired, member, host, {
		phase: 'cluster',
		unit,
		now,
		reportedVersion: status?.version,
	});
	const reasonsFixedBy = (fix, aspects) => differences.filter((one) => one.fixedBy === fix && aspects.includes(one.aspect)).map((one) => one.detail);
	const restartReasons = (...aspects) => reasonsFixedBy('restart', aspects);
	const liveReasons = (...aspects) => reasonsFixedBy('live-change', aspects);
	const certificateReasons = liveReasons('certificate');
	const isRejected = certificateReasons.length > 0 &&
		((0,_checks_links_js__WEBPACK_IMPORTED_MODULE_10__/* .hasUnusableCertificate */ .pf)(host, observed.hosts, now) || renewalCoversRejectedSources(desired, member, host));
	const lacksNewAddress = moves.length > 0 && !(0,_checks_issuer_change_js__WEBPACK_IMPORTED_MODULE_9__/* .coversAddressesOf */ .y)(member, observed);
	const renewal = decideRenewal(desired, host, certificateReasons, { trust, isRejected, lacksNewAddress });
	const replacesRejected = renewal.renewalReasons.length > 0 && isRejected;
	// A process that waits for its peers needs no restart once they accept its certificate.
	const waitsForPeers = replacesRejected && host.process !== undefined;
	// Without a quorum, a member that has exited is started with its new certificate, because nothing else can
	// be done first. A member that moves gets the certificate together with its new address.
	const startsWithNewCertificate = replacesRejected && host.process === undefined && observed.cluster === undefined && moves.length === 0;
	// `atCurrentAddress` returns the same object if the member already has the requested addresses.
	const keepsAddress = (0,_etcd_settings_settings_js__WEBPACK_IMPORTED_MODULE_2__/* .atCurrentAddress */ .D2)(member, host) === member;
	// A certificate for a new address cannot be verified at the old one, and may not cover it. So address and
	// certificate change in one restart.
	const renewsWithoutRestart = (isActive && keepsAddress) || waitsForPeers || startsWithNewCertificate;
	const linkReasons = (0,_checks_links_js__WEBPACK_IMPORTED_MODULE_10__/* .proxyReasons */ .qs)(desired, observed, member);
	const restartCauses = new Map([
		['address', moves.flatMap(_state_moved_members_js__WEBPACK_IMPORTED_MODULE_17__/* .movedReason */ .aE)],
		['release', restartReasons('release')],
		['unit', restartReasons('unit')],
		['ca', restartReasons('ca')],
		// Without a process there is no connection to verify the certificate on, so the start does that.
		['certificate', renewsWithoutRestart ? [] : renewal.renewalReasons],
		[
			'process',
			!isActive && renewsWithoutRestart ? [] : [...restartReasons('process', 'flags'), ...linkReasons],
		],
	].filter(([, reasons]) => reasons.length > 0));
	const envFindings = (0,_checks_environment_js__WEBPACK_IMPORTED_MODULE_7__/* .environmentFindings */ .c9)(desired, member, host);
	const needsRestart = restartCauses.size > 0;
	return {
		member,
		host,
		down: (0,_state_hosts_js__WEBPACK_IMPORTED_MODULE_18__/* .isMemberDown */ .R)(observed, member),
		isCertRejected: replacesRejected && renewsWithoutRestart,
		isLeader: status?.isLeader ?? false,
		linksFixedByRestart: needsRestart ? (0,_checks_links_js__WEBPACK_IMPORTED_MODULE_10__/* .linksFixedByRestartOf */ .Zw)(desired, observed, member) : undefined,
		version: (0,_state_versions_js__WEBPACK_IMPORTED_MODULE_19__/* .currentVersionOf */ .dd)(host, observed.cluster),
		restartCauses,
		fileFixReasons: liveReasons('modes', 'directories', 'boot', 'unit'),
		toolInstallReasons: liveReasons('tools'),
		renewalReasons: renewsWithoutRestart ? renewal.renewalReasons : [],
		findings: [
			...(0,_checks_identity_js__WEBPACK_IMPORTED_MODULE_8__/* .memberIdentityFindings */ .Bp)(desired, member, host, observed.cluster !== undefined || moves.length > 0),
			...(0,_checks_identity_js__WEBPACK_IMPORTED_MODULE_8__/* .foreignDataFindings */ .jJ)(desired, member, host, observed.cluster),
			...renewal.findings,
			...(0,_checks_plain_listeners_js__WEBPACK_IMPORTED_MODULE_12__/* .inheritedListenerFindings */ .$)(desired, member),
			...(needsRestart && envFindings.length > 0
				? envFindings
				: dropInFindings(host, restartReasons('flags'))),
		],
		unit: { member: member.name, text: unit },
		unitIfHeldBack: {
			member: member.name,
			text: restartCauses.has('unit') ? (host.service.unit?.text ?? '') : unit,
		},
		unitFiles: differences.some(({ aspect }) => aspect === 'unit') ? [(0,_differences_text_diff_js__WEBPACK_IMPORTED_MODULE_14__/* .unitChange */ .ZX)(desired, host, unit)] : [],
		warnings: [
			...(needsRestart ? [] : envFindings).map(({ problem, next, advisedFlags }) => ({
				text: `${member.name} would not come back from its next restart: ${problem}; ${next}`,
				advisedFlags,
			})),
			...writableUnitWarnings(desired, host).map((warning) => (0,_message_js__WEBPACK_IMPORTED_MODULE_21__/* .ofMember */ .mB)(member.name, warning)),
		],
		notes: [...renewal.notes, ...dropInNotes(desired, host)].map((note) => (0,_message_js__WEBPACK_IMPORTED_MODULE_21__/* .ofMember */ .mB)(member.name, note)),
	};
};
const writableUnitWarnings = ({ layout }, { service }) => {
	// The unit of a masked service is a link to /dev/null.
	if (service.unit === undefined || service.loadState === 'masked')
		return [];
	const [{ mode, owner }, path] = [service.unit, (0,_cluster_paths_js__WEBPACK_IMPORTED_MODULE_1__/* .unitPath */ ._c)(layout)];
	return (0,_findings_js__WEBPACK_IMPORTED_MODULE_22__/* .when */ .z)(owner !== 'root' || (Number.parseInt(mode, 8) & 0o002) !== 0, `${path} has mode 0${mode} and belongs to ${owner}, so another user could have systemd run anything as root; ${(0,_checks_ownership_advice_js__WEBPACK_IMPORTED_MODULE_11__/* .giveToRootAdvice */ .l)(path)}`);
};
const renewalCoversRejectedSources = ({ members, certificates }, member, host) => {
	const uncovered = (0,_checks_links_js__WEBPACK_IMPORTED_MODULE_10__/* .uncoveredSourceAddresses */ .$_)(host);
	const { ips } = (0,_pki_issue_js__WEBPACK_IMPORTED_MODULE_3__/* .memberCertificateRequest */ .vK)({ member, members, certificates }).sans;
	return uncovered.length > 0 && uncovered.every((address) => ips.includes(address));
};
const dropInFindings = ({ service: { dropIns = [], needsReload } }, flags) => dropIns.length === 0 || needsReload
	? []
	: flags.map((detail) => ({
		kind: 'drop-in-sets-flags',
		problem: `${detail}, which a restart would not change: ${dropIns.join(', ')} may set them`,
		next: `move what is set there to etcd-args, delete the file and run ${(0,_advised_command_js__WEBPACK_IMPORTED_MODULE_0__/* .shell */ .vf) `systemctl daemon-reload`}`,
		advisedFlags: [],
	}));
const dropInNotes = ({ etcd }, { service: { dropIns = [] } }) => {
	const precedence = etcd.systemdSettings?.length ? '; it takes precedence over systemd-settings' : '';
	return (0,_findings_js__WEBPACK_IMPORTED_MODULE_22__/* .when */ .z)(dropIns.length > 0, `${dropIns.join(', ')} changes its unit, and stays as it is${precedence}`);
};
const NO_MOVE_DURING_ROTATION = {
	kind: 'new-address-not-in-certificate',
	problem: 'needs a certificate for its new address, and none is renewed during a CA rotation',
	next: 'once every client trusts the new CA, first finish the rotation (ca-rotation: finish), with the earlier addresses',
	advice: { asBefore: ['hosts'], set: { 'ca-rotation': 'finish' }, isFirst: true },
};
const decideRenewal = ({ certificates }, host, reasons, { trust, isRejected, lacksNewAddress }) => {
	const noRenewal = { renewalReasons: [], notes: [], findings: [] };
	if (reasons.length === 0)
		return noRenewal;
	const isPaused = certificates.caChange?.step === 'trust' ||
		(certificates.rotation !== 'finish' && (0,_certificates_trust_js__WEBPACK_IMPORTED_MODULE_6__/* .hasOtherIssuer */ .u)(certificates, host));
	const waitsForClients = isPaused && !isRejected;
	if (trust.mayRenew && !waitsForClients)
		return { ...noRenewal, renewalReasons: reasons };
	if (waitsForClients && lacksNewAddress)
		return { ...noRenewal, findings: [NO_MOVE_DURING_ROTATION] };
	const certificate = host.files.serverCertificate?.text ?? '';
	const isStillUsable = !isRejected && (0,_pki_trust_js__WEBPACK_IMPORTED_MODULE_4__/* .isTrustedBy */ .Z8)(certificate, certificates.caPem);
	const until = waitsForClients
		? 'until members get certificates from the new CA'
		: 'in this run, and is renewed by the next';
	if (isStillUsable)
		return { ...noRenewal, notes: [`its certificate stays ${until}: ${reasons.join('; ')}`] };
	const problem = `${reasons.join('; ')}, and not every member trusts the CA that would sign a new certificate`;
	return { ...noRenewal, findings: [{ kind: 'issuer-not-trusted', problem, next: trust.remedy }] };
};


/***/ }),

/***/ 23623:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {

__webpack_require__.d(__webpack_exports__, {
Ll: function() { return /* binding */ checkReadiness; },
Pn: function() { return /* binding */ differentCaCause; },
eh: function() { return /* binding */ checkQuorum; }
});
var _advised_command_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(81367);
var _cluster_desired_js__WEBPACK_IMPORTED_MODULE_15__ = __webpack_require__(90672);
var _cluster_member_js__WEBPACK_IMPORTED_MODULE_14__ = __webpack_require__(16918);
var _cluster_paths_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(5778);
var _cluster_status_answers_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(51286);
var _etcd_settings_settings_js__WEBPACK_IMPORTED_MODULE_3__ = __webpack_require__(42445);
var _etcd_settings_tls_js__WEBPACK_IMPORTED_MODULE_4__ = __webpack_require__(16887);
var _message_js__WEBPACK_IMPORTED_MODULE_18__ = __webpack_require__(9568);
var _pki_trust_js__WEBPACK_IMPORTED_MODULE_5__ = __webpack_require__(69818);
var _text_js__WEBPACK_IMPORTED_MODULE_16__ = __webpack_require__(48992);
var _time_format_js__WEBPACK_IMPORTED_MODULE_6__ = __webpack_require__(56622);
var _blocked_js__WEBPACK_IMPORTED_MODULE_7__ = __webpack_require__(81199);
var _checks_checks_js__WEBPACK_IMPORTED_MODULE_8__ = __webpack_require__(53671);
var _checks_links_js__WEBPACK_IMPORTED_MODULE_9__ = __webpack_require__(19180);
var _checks_space_js__WEBPACK_IMPORTED_MODULE_10__ = __webpack_require__(51075);
var _state_database_js__WEBPACK_IMPORTED_MODULE_11__ = __webpack_require__(20460);
var _downtime_js__WEBPACK_IMPORTED_MODULE_12__ = __webpack_require__(68578);
var _findings_js__WEBPACK_IMPORTED_MODULE_17__ = __webpack_require__(77913);
var _plan_js__WEBPACK_IMPORTED_MODULE_13__ = __webpack_require__(48720);



















const differentCaCause = ({ layout }, host, hosts) => {
	const { files, process } = host;
	const certificate = files.peerCertificate?.text ?? '';
	const trusts = (peer) => (0,_pki_trust_js__WEBPACK_IMPORTED_MODULE_5__/* .isTrustedBy */ .Z8)(certificate, peer.files.ca?.text ?? '');
	const others = hosts.filter((other) => other !== host && other.files.ca !== undefined);
	if (process === undefined || others.length === 0 || !trusts(host) || others.some(trusts))
		return {};
	return {
		kind: 'different-ca',
		problem: 'uses a different CA than all other members, so they reject each other',
		next: `replace ${(0,_cluster_paths_js__WEBPACK_IMPORTED_MODULE_1__/* .tlsFilePaths */ .kT)(layout).ca} there with a copy from another member and run ${(0,_advised_command_js__WEBPACK_IMPORTED_MODULE_0__/* .shell */ .vf) `systemctl restart ${layout.serviceName}`} there; then run again: it gets a new certificate`,
	};
};
const listedWithOtherScheme = ({ cluster, offlineData = [] }, { member, host }) => {
	const settings = (0,_etcd_settings_settings_js__WEBPACK_IMPORTED_MODULE_3__/* .knownSettings */ .Xd)(host);
	// Without a quorum, the member list comes from the member's data on disk.
	const list = cluster?.members ?? offlineData.find((one) => one.member === member.name)?.members ?? [];
	const listed = list.find((entry) => (0,_cluster_member_js__WEBPACK_IMPORTED_MODULE_14__/* .hasPeerAddress */ .l0)(entry, member.peerUrl))?.peerUrls ?? [];
	const isServed = (url) => (0,_etcd_settings_tls_js__WEBPACK_IMPORTED_MODULE_4__/* .urlsInEffect */ .bv)(settings ?? [], 'listen-peer-urls').some((own) => (0,_cluster_member_js__WEBPACK_IMPORTED_MODULE_14__/* .isPlainUrl */ .Aj)(own) === (0,_cluster_member_js__WEBPACK_IMPORTED_MODULE_14__/* .isPlainUrl */ .Aj)(url));
	return settings === undefined || listed.some(isServed) ? undefined : listed[0];
};
const peerSchemeCause = (observed, change, changes) => {
	const url = listedWithOtherScheme(observed, change);
	if (url === undefined || changes.filter((one) => listedWithOtherScheme(observed, one)).length < 2)
		return {};
	const [scheme, how] = (0,_cluster_member_js__WEBPACK_IMPORTED_MODULE_14__/* .isPlainUrl */ .Aj)(url) ? ['http', 'with'] : ['https', 'without'];
	return {
		kind: 'peer-scheme-differs',
		problem: `is listed at ${url}, but listens there ${how} TLS, so the other members cannot connect`,
		next: `write ${scheme}:// again in its listen-peer-urls and initial-advertise-peer-urls, and restart it; once the cluster serves, a deploy with tls changes both the settings and the member list`,
	};
};
const adviceToBringBack = (desired, { member, host: { service, process } }) => process !== undefined && ['active', 'activating'].includes(service.activeState)
	? 'its service runs, so check its journal for why it does not reach the others, and start those that are stopped'
	: `bring the members back first (${(0,_advised_command_js__WEBPACK_IMPORTED_MODULE_0__/* .shell */ .vf) `systemctl start ${(0,_cluster_desired_js__WEBPACK_IMPORTED_MODULE_15__/* .layoutOf */ .aH)(desired, member).serviceName}`})`;
const checkQuorum = (desired, observed, changes, restarting) => {
	const { members, roll, health } = desired;
	const { cluster, hosts, silentMembers = [] } = observed;
	const voters = cluster ? (0,_cluster_status_answers_js__WEBPACK_IMPORTED_MODULE_2__/* .countVoters */ .Tu)(cluster.members) : members.length;
	const quorum = (0,_cluster_member_js__WEBPACK_IMPORTED_MODULE_14__/* .quorumOf */ .NI)(voters);
	const tolerance = (0,_cluster_member_js__WEBPACK_IMPORTED_MODULE_14__/* .faultTolerance */ .c8)(voters);
	const down = changes.filter((change) => change.down);
	const renewing = changes.filter(({ renewalReasons, isCertRejected }) => renewalReasons.length > 0 && !isCertRejected);
	const activeToRestart = restarting.filter(({ host }) => host.service.activeState === 'active');
	const hasQuorum = voters - down.length >= quorum;
	const downClause = ({ member, host: { service } }) => {
		if (service.activeState !== 'active')
			return `its service is ${service.activeState}`;
		const why = silentMembers.find((one) => one.member === member.name)?.reason;
		return `does not answer at its client URL${why === undefined ? '' : ` (${why})`}`;
	};
	// A restart or a replacement of its rejected certificate brings a member back.
	const stayingDown = down.filter((change) => !restarting.includes(change) && !change.isCertRejected);
	// The only member that is down blocks no renewal if its own certificate is renewed too.
	const blockingRenewals = stayingDown.filter((one) => one.renewalReasons.length === 0 || down.length > 1);
	const downFinding = (change, consequence) => ({
		about: (0,_plan_js__WEBPACK_IMPORTED_MODULE_13__/* .aboutMembers */ .zp)(change.member.name),
		problem: `${downClause(change)}, and ${consequence}`,
		next: 'check its journal and bring it back first',
		down: true,
	});
	const startLimitMs = health.timeoutMs + (0,_state_database_js__WEBPACK_IMPORTED_MODULE_11__/* .extraTimeToStart */ .f6)(health, observed);
	return {
		hasQuorum,
		quorum: {
			voters,
			quorum,
			tolerance,
			note: describeDowntime({ voters, quorum, tolerance }, activeToRestart.length, startLimitMs),
		},
		findings: [
			...(!hasQuorum
				? down.map((change) => ({
					kind: 'no-quorum',
					about: (0,_plan_js__WEBPACK_IMPORTED_MODULE_13__/* .aboutMembers */ .zp)(change.member.name),
					problem: `${downClause(change)}, and ${voters - down.length} of ${voters} voters are up, fewer than the quorum of ${quorum}`,
					down: true,
					next: `${adviceToBringBack(desired, change)}; nothing is restarted, and no certificate replaced, until there is a quorum`,
					...differentCaCause((0,_cluster_desired_js__WEBPACK_IMPORTED_MODULE_15__/* .desiredFor */ .ER)(desired, change.member), change.host, hosts),
					...(0,_checks_links_js__WEBPACK_IMPORTED_MODULE_9__/* .rejectedSourceCause */ .di)(change.host),
					...peerSchemeCause(observed, change, changes),
				}))
				: []),
			...(tolerance > 0 && hasQuorum && activeToRestart.some((change) => !change.down)
				? stayingDown.map((change) => ({
					kind: 'restart-while-member-down',
					...downFinding(change, 'no member is restarted while another one is down'),
				}))
				: []),
			...(hasQuorum && restarting.length === 0 && renewing.some((change) => !change.down)
				? blockingRenewals.map((change) => ({
					kind: 'renewal-while-member-down',
					...downFinding(change, 'no certificate is replaced while another member is down'),
				}))
				: []),
			...(0,_downtime_js__WEBPACK_IMPORTED_MODULE_12__/* .downtimeFindings */ .C)(roll, {
				members: activeToRestart.map(({ member }) => member.name),
				voters,
				cause: 'must be restarted',
			}),
		],
	};
};
const describeDowntime = ({ voters, quorum, tolerance }, restarts, startLimitMs) => {
	if (tolerance > 0)
		return `${(0,_text_js__WEBPACK_IMPORTED_MODULE_16__/* .count */ .U9)(voters, 'voter')}, 1 down at a time, quorum ${quorum} held`;
	const times = restarts === 1 ? 'once, for' : `${restarts} times, each time for`;
	return (`${(0,_text_js__WEBPACK_IMPORTED_MODULE_16__/* .count */ .U9)(voters, 'voter')}, quorum ${quorum}: writes stop ${times} as long as a restart takes: some seconds, more if the ` +
		`database is large, and up to ${(0,_time_format_js__WEBPACK_IMPORTED_MODULE_6__/* .formatDuration */ .a3)(startLimitMs)} (health-timeout) more if the member does not come up and is rolled back`);
};
const checkReadiness = (desired, observed, changes, { snapshotOn, rollingRestarts }) => {
	const hasRestarts = changes.some(({ restartCauses }) => restartCauses.size > 0);
	const hosts = changes.map((change) => ({
		change,
		planned: { ...plannedWork(desired, observed, change, change === snapshotOn), rollingRestarts },
	}));
	const clusterFindings = (0,_checks_checks_js__WEBPACK_IMPORTED_MODULE_8__/* .restartFindings */ .Es)(desired, observed);
	return {
		findings: [
			...hosts.flatMap(({ change: { member }, planned }) => (0,_findings_js__WEBPACK_IMPORTED_MODULE_17__/* .withSubject */ .t)((0,_plan_js__WEBPACK_IMPORTED_MODULE_13__/* .aboutMembers */ .zp)(member.name), (0,_checks_checks_js__WEBPACK_IMPORTED_MODULE_8__/* .checkHost */ .RC)(planned))),
			...(hasRestarts ? clusterFindings : []),
		],
		notes: [
			...(hasRestarts
				? []
				: clusterFindings.map((finding) => `no member can be restarted until this is fixed: ${(0,_blocked_js__WEBPACK_IMPORTED_MODULE_7__/* .describeFinding */ .jb)(finding)}`)),
			...hosts.flatMap(({ change: { member, host }, planned }) => [
				...(0,_checks_checks_js__WEBPACK_IMPORTED_MODULE_8__/* .restartNotes */ .Lv)(planned).map((problem) => (0,_message_js__WEBPACK_IMPORTED_MODULE_18__/* .ofMember */ .mB)(member.name, `${problem}, which would block a restart of its member`)),
				...(0,_checks_space_js__WEBPACK_IMPORTED_MODULE_10__/* .storageNotes */ .TA)(host, (0,_cluster_desired_js__WEBPACK_IMPORTED_MODULE_15__/* .layoutOf */ .aH)(desired, member)),
			]),
		],
	};
};
const plannedWork = (desired, observed, { member, host, restartCauses, toolInstallReasons, renewalReasons, fileFixReasons }, isSnapshotTaken) => {
	const tasks = [
		...(0,_findings_js__WEBPACK_IMPORTED_MODULE_17__/* .when */ .z)(restartCauses.size > 0, 'restart'),
		...(0,_findings_js__WEBPACK_IMPORTED_MODULE_17__/* .when */ .z)(restartCauses.has('release') || toolInstallReasons.length > 0, 'install'),
		...(0,_findings_js__WEBPACK_IMPORTED_MODULE_17__/* .when */ .z)(renewalReasons.length > 0, 'renew'),
		...(0,_findings_js__WEBPACK_IMPORTED_MODULE_17__/* .when */ .z)(fileFixReasons.length > 0, 'fix-files'),
	];
	const dbSize = observed.cluster?.statuses?.find((status) => status.member === member.name)?.dbSize ?? 0;
	return {
		desired: (0,_cluster_desired_js__WEBPACK_IMPORTED_MODULE_15__/* .desiredFor */ .ER)(desired, member),
		observed,
		host,
		tasks: new Set(tasks),
		snapshotDbSize: isSnapshotTaken ? dbSize : undefined,
	};
};


/***/ }),

/***/ 42185:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {

__webpack_require__.d(__webpack_exports__, {
El: function() { return /* binding */ changesUrls; },
O_: function() { return /* binding */ refusalOfPause; },
nx: function() { return /* binding */ refusalIfStepCannotPause; },
xU: function() { return /* binding */ limitRollout; },
yM: function() { return /* binding */ withEffectiveStopAfter; }
});
var _cluster_desired_js__WEBPACK_IMPORTED_MODULE_4__ = __webpack_require__(90672);
var _cluster_version_js__WEBPACK_IMPORTED_MODULE_5__ = __webpack_require__(98898);
var _etcd_flags_flags_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(25813);
var _etcd_settings_settings_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(42445);
var _blocked_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(81199);
var _findings_js__WEBPACK_IMPORTED_MODULE_6__ = __webpack_require__(77913);
var _plan_js__WEBPACK_IMPORTED_MODULE_3__ = __webpack_require__(48720);
var _stage_js__WEBPACK_IMPORTED_MODULE_8__ = __webpack_require__(74445);
var _state_versions_js__WEBPACK_IMPORTED_MODULE_7__ = __webpack_require__(80572);
/*
 * A staged rollout changes some members now, and the others in later runs. `stop-after` limits how many get
 * the requested version and settings. Hosts store no progress: each run counts the members that need no
 * restart, so repeating a run changes nothing.
 */









const withEffectiveStopAfter = (runDesired) => {
	const { stopAfter, ...unlimited } = runDesired;
	// A step that starts a stopped member comes before the removals, and must not spare only a leaving member.
	if (stopAfter === 'all-but-one' && runDesired.leaving?.length)
		return { ...runDesired, stopAfter: runDesired.members.length - 1 };
	return typeof stopAfter === 'number' && stopAfter >= runDesired.members.length ? unlimited : runDesired;
};
const limitRollout = (desired, observed, wanted, later) => {
	const { stopAfter } = desired;
	if (stopAfter === undefined || later.length > 0)
		return { changes: wanted, rollout: undefined, findings: [], warnings: [] };
	const updated = wanted.filter((change) => !needsChange(desired, change));
	const spared = updated.length === 0 ? observed.sparedMember : undefined;
	const pending = inRolloutOrder(desired, wanted.filter((change) => !updated.includes(change)), spared);
	// Members that join later in the run count toward `stop-after`, so it can exceed the current members.
	const limit = Math.min(stopAfter === 'all-but-one' ? Infinity : stopAfter, wanted.length - 1);
	const heldBack = pending.slice(Math.max(0, limit - updated.length));
	const remaining = wanted.filter((change) => heldBack.includes(change));
	return {
		changes: wanted.map((change) => (heldBack.includes(change) ? holdBack(change) : change)),
		rollout: heldBack.length === 0 ? undefined : { updated: namesOf(updated), remaining: namesOf(remaining) },
		findings: [...cannotPauseFindings(desired, observed, wanted), ...remaining.flatMap(cannotStartFindings)],
		warnings: heldOnNewerVersionWarnings(desired, remaining),
	};
};
const namesOf = (changes) => changes.map(({ member }) => member.name);
const isStopped = ({ host }) => host.service.activeState !== 'active';
const countMissingFlags = ({ args }, { host }) => {
	const settings = (0,_etcd_settings_settings_js__WEBPACK_IMPORTED_MODULE_1__/* .currentFlags */ .T7)(host);
	return args.filter(({ name, value }) => (0,_cluster_desired_js__WEBPACK_IMPORTED_MODULE_4__/* .lastFlag */ .p3)(settings, name) !== value).length;
};
const needsChange = ({ release, etcd }, change) => {
	const { restartCauses, version, down } = change;
	if (restartCauses.has('release'))
		return down || version !== release.version || countMissingFlags(etcd, change) > 0;
	return restartCauses.has('unit') || (restartCauses.size > 0 && !isStopped(change));
};
const inRolloutOrder = ({ release, etcd }, pending, spared) => {
	const distance = ({ version }) => version === release.version ? 0 : (0,_cluster_version_js__WEBPACK_IMPORTED_MODULE_5__/* .minorOf */ .Hs)(version) === (0,_cluster_version_js__WEBPACK_IMPORTED_MODULE_5__/* .minorOf */ .Hs)(release.version) ? 1 : 2;
	return pending.toSorted((a, b) => distance(a) - distance(b) ||
		Number(a.restartCauses.has('unit')) - Number(b.restartCauses.has('unit')) ||
		countMissingFlags(etcd, a) - countMissingFlags(etcd, b) ||
		Number(b.down) - Number(a.down) ||
		Number(a.member.name === spared) - Number(b.member.name === spared));
};
const holdBack = (change) => {
	const { restartCauses, unitIfHeldBack } = change;
	const startCauses = [...restartCauses].filter(([cause]) => isStopped(change) && ['process', 'certificate'].includes(cause));
	return {
		...change,
		restartCauses: new Map(startCauses),
		keepsVersion: true,
		linksFixedByRestart: undefined,
		unit: unitIfHeldBack,
		...(restartCauses.has('unit') && { unitFiles: [] }),
	};
};
const cannotStartFindings = (change) => (0,_findings_js__WEBPACK_IMPORTED_MODULE_6__/* .when */ .z)(isStopped(change) && (change.version === '' || change.host.service.unit === undefined), {
	kind: 'member-down',
	about: (0,_plan_js__WEBPACK_IMPORTED_MODULE_3__/* .aboutMembers */ .zp)(change.member.name),
	problem: 'is stopped, and lacks the binary or the unit to start without the requested change',
	next: 'deploy the version that it ran before, without stop-after, then repeat the stages',
});
const heldOnNewerVersionWarnings = ({ release }, held) => {
	const newer = held.filter(({ version }) => (0,_cluster_version_js__WEBPACK_IMPORTED_MODULE_5__/* .isDowngrade */ .qk)([version], release.version));
	return (0,_findings_js__WEBPACK_IMPORTED_MODULE_6__/* .when */ .z)(newer.length > 0 && !release.isRetained, // `isRetained`: each member keeps its version.
	`stop-after keeps ${namesOf(newer).join(', ')} on a newer version than ${release.version}: to return all members to ${release.version}, deploy without stop-after`);
};
const cannotPauseFindings = (desired, observed, wanted) => {
	const differences = wanted
		.filter(({ version }) => version !== '')
		.map(({ version }) => (0,_cluster_version_js__WEBPACK_IMPORTED_MODULE_5__/* .compareMinors */ .I2)(version, desired.release.version));
	const isDowngrading = (0,_state_versions_js__WEBPACK_IMPORTED_MODULE_7__/* .isDowngradeEnabled */ .tc)(observed)
		? differences.some((difference) => difference !== 0)
		: differences.length > 0 && differences.every((difference) => difference > 0);
	if (isDowngrading)
		return [DOWNGRADE_CANNOT_PAUSE];
	if (desired.tlsStep !== undefined)
		return [cannotPauseFinding('a migration to TLS')];
	return [
		...(0,_findings_js__WEBPACK_IMPORTED_MODULE_6__/* .when */ .z)(wanted.some(({ restartCauses }) => restartCauses.has('ca')), 'a change of the CA certificates'),
		...(0,_findings_js__WEBPACK_IMPORTED_MODULE_6__/* .when */ .z)(wanted.some(changesUrls), 'a change of addresses or ports'),
		...(0,_findings_js__WEBPACK_IMPORTED_MODULE_6__/* .when */ .z)(wanted.some((change) => changesAuthToken(desired, change)), "a change of --auth-token, during which members reject each other's tokens"),
	].map(cannotPauseFinding);
};
const changesUrls = ({ member, host, restartCauses }) => restartCauses.has('address') ||
	(restartCauses.has('unit') && (0,_etcd_settings_settings_js__WEBPACK_IMPORTED_MODULE_1__/* .atAddressIn */ .nK)((0,_etcd_settings_settings_js__WEBPACK_IMPORTED_MODULE_1__/* .serviceSettings */ .xw)(host), member).clientUrl !== member.clientUrl);
const changesAuthToken = (desired, { member, host, restartCauses }) => {
	const running = (0,_etcd_settings_settings_js__WEBPACK_IMPORTED_MODULE_1__/* .knownSettings */ .Xd)(host);
	if (!restartCauses.has('unit') || running === undefined)
		return false;
	const present = (0,_cluster_desired_js__WEBPACK_IMPORTED_MODULE_4__/* .lastFlag */ .p3)(running, 'auth-token');
	const requested = (0,_cluster_desired_js__WEBPACK_IMPORTED_MODULE_4__/* .lastFlag */ .p3)((0,_etcd_flags_flags_js__WEBPACK_IMPORTED_MODULE_0__/* .unitFlags */ .Qq)(desired, member) ?? [...running, ...desired.etcd.args], 'auth-token');
	return (requested ?? 'simple') !== (present ?? 'simple');
};
const cannotPauseFinding = (change) => ({
	kind: 'stage-cannot-pause',
	about: (0,_plan_js__WEBPACK_IMPORTED_MODULE_3__/* .aboutInput */ .qj)('stop-after'),
	problem: `cannot pause ${change}`,
	next: 'make that change first, in a run without stop-after and without a new version',
	advice: _plan_js__WEBPACK_IMPORTED_MODULE_3__/* .WITHOUT_VERSION_FIRST_ADVICE */ .A4,
});
const DOWNGRADE_CANNOT_PAUSE = {
	kind: 'stage-cannot-pause',
	about: (0,_plan_js__WEBPACK_IMPORTED_MODULE_3__/* .aboutInput */ .qj)('stop-after'),
	problem: 'cannot pause a downgrade to another minor version, during which etcd accepts no new members',
	next: 'deploy without stop-after',
	advice: { set: { 'stop-after': '' } },
};
const refusalOfPause = (findings) => (0,_blocked_js__WEBPACK_IMPORTED_MODULE_2__/* .blockedIfAny */ .mV)('this change cannot be rolled out in stages', findings);
const refusalIfStepCannotPause = (runDesired, observed, { stages, changesCommonName }) => {
	if (runDesired.stopAfter === undefined)
		return undefined;
	// An interrupted move is finished whatever the inputs are.
	const beginsMove = (0,_stage_js__WEBPACK_IMPORTED_MODULE_8__/* .membersIn */ .Jp)(stages, 'relocate').length > 0 && !observed.hosts.some(({ isMovingData }) => isMovingData);
	return refusalOfPause([
		...(0,_findings_js__WEBPACK_IMPORTED_MODULE_6__/* .when */ .z)((0,_stage_js__WEBPACK_IMPORTED_MODULE_8__/* .membersInNewLayout */ .XL)(stages).length > 0, cannotPauseFinding('a change of the layout')),
		...(0,_findings_js__WEBPACK_IMPORTED_MODULE_6__/* .when */ .z)(beginsMove, cannotPauseFinding('a move of the data')),
		...(0,_findings_js__WEBPACK_IMPORTED_MODULE_6__/* .when */ .z)(changesCommonName, cannotPauseFinding("a change of the members' common name")),
	]);
};


/***/ }),

/***/ 66844:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {

__webpack_require__.d(__webpack_exports__, {
N: function() { return /* binding */ summariseChange; }
});
var _cluster_version_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(98898);
var _text_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(48992);
var _findings_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(77913);



const summariseChange = ({ clusterId, changes, restarting, upgrade, raftSnapshots = 0, laterVersions = [], laterCaSteps = [], }) => {
	const cluster = clusterId === undefined || clusterId === '' ? 'the cluster' : `cluster ${clusterId}`;
	const oldVersions = [...new Set(upgrade?.from.map(({ version }) => version || 'an unknown version'))];
	const from = oldVersions.filter((version) => version !== upgrade?.to).join(', ');
	const describeWork = (verb, number, noun) => (0,_findings_js__WEBPACK_IMPORTED_MODULE_0__/* .when */ .z)(number > 0, `${verb} ${(0,_text_js__WEBPACK_IMPORTED_MODULE_1__/* .count */ .U9)(number, noun)}`);
	const membersWith = (reasons) => changes.filter((change) => change[reasons].length > 0).length;
	const withoutRestart = [
		...describeWork('renew the certificate of', membersWith('renewalReasons'), 'member'),
		...describeWork('correct', membersWith('fileFixReasons'), 'host'),
		...describeWork('install the tools on', membersWith('toolInstallReasons'), 'host'),
		...describeWork('save a raft snapshot of', raftSnapshots, 'member'),
	];
	const restarts = (0,_findings_js__WEBPACK_IMPORTED_MODULE_0__/* .when */ .z)(restarting.length > 0, `restart ${restarting.length} of ${(0,_text_js__WEBPACK_IMPORTED_MODULE_1__/* .count */ .U9)(changes.length, 'member')}${restarting.length === 1 ? '' : ', one at a time'}`);
	const work = `${[...restarts, ...withoutRestart].join(', ')}${restarts.length === 0 ? ', without a restart' : ''}`;
	const laterSummaries = [
		...(0,_findings_js__WEBPACK_IMPORTED_MODULE_0__/* .when */ .z)(laterVersions.length > 0, `${upgrade === undefined ? 'upgrade ' : ''}to ${laterVersions.join(' and ')} in the same way`),
		...laterCaSteps,
	];
	if (upgrade === undefined)
		return { summary: `change ${cluster}: ${work}`, shortSummary: work, laterSummaries };
	const verb = (0,_cluster_version_js__WEBPACK_IMPORTED_MODULE_2__/* .isDowngrade */ .qk)(oldVersions, upgrade.to) ? 'downgrade' : 'upgrade';
	const rest = `from ${from} to ${upgrade.to}: ${work}`;
	return { summary: `${verb} ${cluster} ${rest}`, shortSummary: `${verb} ${rest}`, laterSummaries };
};


/***/ }),

/***/ 96881:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {

__webpack_require__.d(__webpack_exports__, {
B_: function() { return /* binding */ routableAddresses; },
Zf: function() { return /* binding */ unbindableFindings; },
dx: function() { return /* binding */ unbindableAddresses; }
});
var node_net__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(77030);
var node_net__WEBPACK_IMPORTED_MODULE_0___default = /*#__PURE__*/__webpack_require__.n(node_net__WEBPACK_IMPORTED_MODULE_0__);
var _cluster_addresses_js__WEBPACK_IMPORTED_MODULE_4__ = __webpack_require__(52718);
var _cluster_member_js__WEBPACK_IMPORTED_MODULE_5__ = __webpack_require__(16918);
var _etcd_settings_in_force_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(87357);
var _etcd_settings_settings_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(42445);
var _findings_js__WEBPACK_IMPORTED_MODULE_3__ = __webpack_require__(77913);






const ipFamily = (address) => (address.includes(':') ? 'ipv6' : 'ipv4');
const addressesBoundBy = (settings) => {
	const urls = settings.flatMap(({ name, value }) => (0,_findings_js__WEBPACK_IMPORTED_MODULE_3__/* .when */ .z)(name.startsWith('listen-'), value));
	return [...new Set((0,_etcd_settings_in_force_js__WEBPACK_IMPORTED_MODULE_1__/* .socketsIn */ .GJ)(urls.join()).map(({ address }) => address))].filter((address) => (0,node_net__WEBPACK_IMPORTED_MODULE_0__.isIP)(address) !== 0 && !(0,_etcd_settings_in_force_js__WEBPACK_IMPORTED_MODULE_1__/* .isEveryAddress */ .SW)(address) && !(0,_cluster_addresses_js__WEBPACK_IMPORTED_MODULE_4__/* .isLoopbackAddress */ .Ow)(address));
};
const unbindableAddresses = (host, settings) => {
	if (host.addresses === undefined)
		return [];
	const running = host.service.activeState === 'active' ? (0,_etcd_settings_settings_js__WEBPACK_IMPORTED_MODULE_2__/* .runningSettings */ .t)(host) : undefined;
	const bindable = new node_net__WEBPACK_IMPORTED_MODULE_0__.BlockList();
	for (const range of [...host.addresses, ...addressesBoundBy(running?.knownFlags ?? [])]) {
		const [address = '', prefix] = range.split('/');
		const bits = ipFamily(address) === 'ipv6' ? 128 : 32;
		const length = Number(prefix ?? bits);
		if ((0,node_net__WEBPACK_IMPORTED_MODULE_0__.isIP)(address) !== 0 && Number.isInteger(length) && length >= 0 && length <= bits)
			bindable.addSubnet(address, length, ipFamily(address));
	}
	return addressesBoundBy(settings).filter((address) => !bindable.check(address, ipFamily(address)));
};
const routableAddresses = ({ addresses = [] }) => addresses.filter((one) => !one.includes('/') && !(0,_cluster_addresses_js__WEBPACK_IMPORTED_MODULE_4__/* .isLoopbackAddress */ .Ow)(one) && !one.startsWith('fe80:'));
const unbindableFindings = (member, host, settings) => {
	const missing = unbindableAddresses(host, settings);
	if (missing.length === 0)
		return [];
	const withoutMetrics = settings.filter(({ name }) => name !== 'listen-metrics-urls');
	const isForMetrics = unbindableAddresses(host, withoutMetrics).length === 0;
	return [
		{
			kind: 'address-not-on-host',
			problem: `must listen at ${missing.join(' and ')}, which its host does not have (it has ${routableAddresses(host).join(', ') || 'only loopback'})`,
			next: missing.includes((0,_cluster_member_js__WEBPACK_IMPORTED_MODULE_5__/* .canonicalAddress */ .Z5)(member.address)) && !isForMetrics
				? `if NAT maps ${member.address} to that host, write listen= with the address that it maps to; otherwise correct its line in hosts`
				: `correct ${isForMetrics ? 'metrics-urls' : 'listen= or peer= in its line of hosts'}, or give the host that address`,
		},
	];
};


/***/ }),

/***/ 86439:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {

__webpack_require__.d(__webpack_exports__, {
A: function() { return /* binding */ alarmsAfterRepair; },
u: function() { return /* binding */ alarmFindings; }
});
var _cluster_status_alarms_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(1991);
var _findings_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(77913);
var _plan_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(48720);



const alarmsAfterRepair = (cluster) => alarmFindings(cluster).map(({ about, problem }) => `the run will stop after the repair: ${(0,_plan_js__WEBPACK_IMPORTED_MODULE_1__/* .subjectName */ .wn)(about)} ${problem}`);
const alarmFindings = (cluster) => {
	const alarms = cluster?.alarms ?? [];
	return alarms.flatMap((entry) => {
		const same = alarms.filter((other) => (0,_cluster_status_alarms_js__WEBPACK_IMPORTED_MODULE_0__/* .describeAlarm */ .Dd)(other) === (0,_cluster_status_alarms_js__WEBPACK_IMPORTED_MODULE_0__/* .describeAlarm */ .Dd)(entry));
		const names = same.flatMap(({ memberId }) => memberNameOrId(cluster, memberId) || []);
		const { next, nextRun } = (0,_cluster_status_alarms_js__WEBPACK_IMPORTED_MODULE_0__/* .alarmStep */ .UF)(entry.alarm);
		return (0,_findings_js__WEBPACK_IMPORTED_MODULE_2__/* .when */ .z)(entry === same[0], {
			kind: 'alarm',
			about: names.length === 0 ? _plan_js__WEBPACK_IMPORTED_MODULE_1__/* .ABOUT_CLUSTER */ .Dw : (0,_plan_js__WEBPACK_IMPORTED_MODULE_1__/* .aboutMembers */ .zp)(...names),
			problem: `has raised ${(0,_cluster_status_alarms_js__WEBPACK_IMPORTED_MODULE_0__/* .describeAlarm */ .Dd)(entry)}`,
			next,
			advisedFlags: (0,_cluster_status_alarms_js__WEBPACK_IMPORTED_MODULE_0__/* .flagsInAlarmAdvice */ .sF)(entry.alarm),
			...(nextRun && { advice: { ...nextRun, isFirst: true } }),
		});
	});
};
const memberNameOrId = (cluster, memberId) => cluster?.members.find(({ id }) => id === memberId)?.name || memberId;


/***/ }),

/***/ 53671:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {


// EXPORTS
__webpack_require__.d(__webpack_exports__, {
  RC: function() { return /* binding */ checkHost; },
  l$: function() { return /* binding */ dataChangeFindings; },
  sv: function() { return /* binding */ privatePathsCheck; },
  Es: function() { return /* binding */ restartFindings; },
  Lv: function() { return /* binding */ restartNotes; }
});

// UNUSED EXPORTS: CHECKS, accountCheck, architectureCheck, clockCheck, maskedUnitCheck, quotaFindings, systemdCheck

var advised_command = __webpack_require__(81367);
var cluster_desired = __webpack_require__(90672);
var clock = __webpack_require__(94196);
var layout_policy = __webpack_require__(74133);
var paths = __webpack_require__(5778);
var sizes = __webpack_require__(49024);
var flags = __webpack_require__(25813);
var release = __webpack_require__(20532);
var trust = __webpack_require__(69818);
var findings = __webpack_require__(77913);
var neighbours = __webpack_require__(54374);
var plan = __webpack_require__(48720);
var database = __webpack_require__(20460);
var hosts = __webpack_require__(7234);
var alarms = __webpack_require__(86439);
var authentication = __webpack_require__(16905);
var checks_database = __webpack_require__(5792);
var environment = __webpack_require__(42204);
var log_files = __webpack_require__(20189);
var rewrite_start = __webpack_require__(67208);
var unit = __webpack_require__(6784);
var installation = __webpack_require__(34321);
;// CONCATENATED MODULE: ./src/plan/checks/log-directories.ts









const nextStart = ({ desired, host, tasks }) => {
	const { unitText, nextStart: settings } = (0,installation/* installationOn */.ae)(host);
	const requested = (0,cluster_desired/* lastFlag */.p3)(desired.etcd.args, 'log-outputs');
	if ((0,layout_policy/* policyOf */.US)(desired.layout).setsDirectories) {
		if (tasks.has('start'))
			return { outputs: settings?.value('log-outputs'), unit: unitText };
		const member = desired.members.find(({ name }) => name === host.member);
		return { outputs: requested, unit: (0,unit/* wantedUnit */.uM)(desired, member) };
	}
	const dropIn = (0,log_files/* logDirectories */.QL)(desired.layout, requested).map(log_files/* logDirectoryLine */.er);
	return {
		// A member that joins an adopted cluster gets the directories of the member that it is copied from.
		outputs: tasks.has('restart') && host.hasMemberData ? requested : undefined,
		unit: [unitText, '[Service]', ...dropIn, ...(desired.etcd.systemdSettings ?? [])].join('\n'),
	};
};
const logDirectoryCheck = {
	name: 'directories of log files',
	blocks: ['bootstrap', 'restart', 'start', 'restore'],
	find: (work) => {
		const { missingLogDirectories = [], userExists } = work.host;
		// A drop-in may create the directory, and a wrong refusal would keep a stopped member down.
		if (missingLogDirectories.length === 0 || (0,installation/* foreignDropIns */.iD)(work.host).length > 0)
			return [];
		const { layout } = work.desired;
		const { outputs, unit } = nextStart(work);
		const createdBySystemd = (0,rewrite_start/* valuesInEffect */.Tn)(unit, 'LogsDirectory')
			.flatMap((list) => list.split(' '))
			.map((name) => `/var/log/${name}`);
		const user = layout.serviceUser;
		const addUser = (0,findings/* when */.z)(!userExists && user !== 'root', (0,advised_command/* shell */.vf) `useradd --system --user-group ${user}`);
		// The deploy itself creates the WAL directory and its parents.
		return (0,log_files/* logDirectories */.QL)(layout, outputs)
			.filter((directory) => missingLogDirectories.includes(directory))
			.filter((directory) => !createdBySystemd.includes(directory) && !(0,paths/* isWithin */.UO)(layout.walDir, directory))
			.map((directory) => ({
			kind: 'file-missing',
			problem: `there is no ${directory}, so etcd could not open the file in --log-outputs, and would not start`,
			next: `run ${(0,advised_command/* inSequence */.dp)(...addUser, (0,advised_command/* shell */.vf) `install -d -o ${user} ${directory}`)} there, or log to another directory`,
		}));
	},
};

var settings_environment = __webpack_require__(53903);
var service_settings = __webpack_require__(63074);
;// CONCATENATED MODULE: ./src/plan/checks/needs.ts
/*
 * The requirements that a host must meet for each task. sh/facts/prerequisites.sh reads them with the other
 * facts, and docs/hosts.md lists them. Only the requirements of the planned tasks are checked, so an old host
 * can keep running its cluster. `layout.adopted` is set if a member keeps another tool's unit and paths.
 */







const CHANGING_TASKS = ['bootstrap', 'restart', 'start', 'install', 'renew', 'fix-files'];
const hasServiceUser = ({ desired }) => desired.layout.serviceUser !== 'root';
const runsAsServiceUser = ({ desired: { layout, maxFsyncMs }, host, tasks }) => {
	if (tasks.has('restore') || tasks.has('cancel-restore') || tasks.has('move-or-rewrite-data'))
		return true;
	// sh/inspect/sync-times.sh measures fsync as that user. The measurement is optional unless a limit is set.
	if (tasks.has('bootstrap') && maxFsyncMs !== undefined)
		return true;
	if (!(0,layout_policy/* policyOf */.US)(layout).setsDirectories)
		return false;
	// sh/install/directories.sh runs as that user in data directories that were taken over from another tool
	// (`inheritsDirectories`), if non-root users can write to their parents (`exposedParents`).
	const isDataExposed = (host.exposedParents ?? []).some(({ of: dir }) => dir === 'data' || dir === 'wal');
	return layout.inheritsDirectories === true && isDataExposed;
};
const REQUIRED_BINARIES = [
	{
		binaries: ['stat'],
		label: 'stat with --printf',
		inPackage: 'coreutils',
		purpose: 'check files',
		tasks: CHANGING_TASKS,
	},
	{ binaries: ['awk'], inPackage: 'gawk', purpose: "read etcd's settings", tasks: CHANGING_TASKS },
	{
		binaries: ['flock'],
		inPackage: 'util-linux',
		purpose: 'lock the host',
		tasks: [...CHANGING_TASKS, 'backup'],
	},
	{
		binaries: ['tar'],
		label: 'tar with the options of GNU tar',
		inPackage: 'tar',
		purpose: 'unpack a release',
		tasks: ['install'],
	},
	{ binaries: ['gzip'], inPackage: 'gzip', purpose: 'unpack a release', tasks: ['install'] },
	{
		binaries: ['systemd-run'],
		inPackage: 'systemd',
		purpose: 'roll back a failed restart',
		tasks: ['restart'],
	},
	{
		binaries: ['useradd', 'adduser'],
		inPackage: 'shadow-utils (passwd on Debian)',
		purpose: 'create the service user',
		tasks: ['bootstrap'],
		onlyIf: (planned) => hasServiceUser(planned) && !planned.host.userExists,
	},
	{
		binaries: ['setpriv', 'runuser'],
		inPackage: 'util-linux',
		purpose: 'work as the service user',
		tasks: ['bootstrap', 'restart', 'fix-files', 'restore', 'cancel-restore', 'move-or-rewrite-data'],
		onlyIf: (planned) => hasServiceUser(planned) && runsAsServiceUser(planned),
	},
	{ binaries: ['setsid'], inPackage: 'util-linux', purpose: 'test the restored data', tasks: ['restore'] },
	{ binaries: ['mountpoint'], inPackage: 'util-linux', purpose: 'rename old data', tasks: ['restore'] },
];
const binariesCheck = {
	name: 'programs',
	blocks: [...CHANGING_TASKS, 'backup', 'restore', 'cancel-restore', 'move-or-rewrite-data'],
	find: (planned) => REQUIRED_BINARIES.filter(({ binaries, tasks, onlyIf }) => binaries.every((binary) => planned.host.capabilities?.lacks.includes(binary)) &&
		tasks.some((task) => planned.tasks.has(task)) &&
		(onlyIf?.(planned) ?? true)).map(({ binaries, label = binaries.join(' or '), inPackage, purpose }) => ({
		kind: 'program-missing',
		problem: `it has no ${label}, which is needed to ${purpose}`,
		next: `install the package ${inPackage} there`,
	})),
};
const missingEtcdctlFinding = (etcdPath) => ({
	kind: 'program-missing',
	problem: 'it has no etcdctl, which is needed to check its member before and after a restart',
	next: `copy the etcdctl of another member to ${(0,paths/* parentOf */.gN)(etcdPath)} there`,
});
const etcdctlCheck = {
	name: 'etcdctl for an adopted member',
	blocks: ['restart', 'restore'],
	find: ({ host, tasks }) => {
		const { foreignBinary } = (0,installation/* installationOn */.ae)(host);
		return foreignBinary && !host.binaries.etcdctl && (tasks.has('restore') || host.process)
			? [missingEtcdctlFinding(foreignBinary.path)]
			: [];
	},
};
const SYSTEMD_NEEDS = {
	// With an older systemd, the start times out at once.
	unit: { line: 'TimeoutStartSec=infinity', since: 229 },
	// An older systemd skips the unknown group, so nearly every system call is forbidden.
	hardening: { line: 'SystemCallFilter=@system-service', since: 239 },
};
const systemdVersionCheck = {
	name: "systemd's version",
	blocks: ['bootstrap', 'restart'],
	find: ({ desired: { layout, etcd }, host: { capabilities, service, hasMemberData } }) => {
		const version = capabilities?.systemd;
		if (layout.adopted || version === undefined)
			return [];
		const fails = ({ line, since }) => version < since && !(hasMemberData && service.unit?.text.includes(line));
		const { unit, hardening } = SYSTEMD_NEEDS;
		const newer = `use a host with systemd ${hardening.since} or later`;
		if (fails(unit)) {
			const problem = `its systemd ${version} cannot start this action's unit, which needs ${unit.since}`;
			const next = hasMemberData
				? `leave layout: own out, so that the member keeps its unit, or ${newer}`
				: newer;
			return [{ kind: 'systemd-too-old', problem, next }];
		}
		return (0,findings/* when */.z)(etcd.hardening && fails(hardening), {
			kind: 'systemd-too-old',
			problem: `its systemd ${version} cannot start etcd in the unit's sandbox, which needs ${hardening.since}`,
			next: `set hardening: false, or ${newer}`,
		});
	},
};
const systemdSettingsCheck = {
	name: 'systemd knows the requested settings',
	blocks: ['bootstrap', 'restart'],
	find: ({ desired: { etcd }, host: { capabilities } }) => {
		const version = capabilities?.systemd ?? Infinity;
		return [...new Set(etcd.systemdSettings?.map((line) => (0,service_settings/* splitSetting */.n1)(line).name))].flatMap((name) => (0,findings/* when */.z)(version < (0,service_settings/* firstSystemdWith */.i_)(name), {
			kind: 'systemd-too-old',
			problem: `its systemd ${version} would ignore ${name}=, which needs ${(0,service_settings/* firstSystemdWith */.i_)(name)}`,
			next: `set systemd-settings without ${name}=, or use a host with a newer systemd`,
		}));
	},
};
const UNSET_SINCE = 235;
const unsetCheck = {
	name: 'systemd can unset a variable',
	blocks: ['restart'],
	find: ({ desired: { layout, etcd }, host: { capabilities, environment } }) => {
		const version = capabilities?.systemd ?? UNSET_SINCE;
		if (!layout.adopted || environment === undefined || version >= UNSET_SINCE)
			return [];
		const variables = (0,settings_environment/* nextStartVariables */.fZ)(environment);
		const isVariable = (flag) => variables.some(({ name }) => name === (0,settings_environment/* variableForFlag */.oC)(flag));
		return etcd.args.flatMap(({ name }) => (0,findings/* when */.z)(isVariable(name), {
			kind: 'systemd-too-old',
			problem: `its systemd ${version} cannot unset ${(0,settings_environment/* variableForFlag */.oC)(name)} for --${name}, which needs ${UNSET_SINCE}`,
			next: `take --${name} out of etcd-args, and change that variable where the other tool sets it`,
		}));
	},
};
const arm64Check = {
	name: 'etcd 3.4 on arm64',
	blocks: ['bootstrap', 'install'],
	find: ({ desired: { layout, release }, host: { machine, environment: configuredEnv }, tasks }) => (0,findings/* when */.z)(tasks.has(layout.adopted ? 'restore' : 'bootstrap') &&
		['aarch64', 'arm64'].includes(machine) &&
		release.version.startsWith('3.4.') &&
		!configuredEnv?.given.some(({ text }) => text.includes('ETCD_UNSUPPORTED_ARCH')), {
		kind: 'release-not-for-machine',
		problem: `etcd ${release.version} does not start on arm64`,
		next: 'set version to a release of 3.5 or later, or use an amd64 host',
	}),
};
const directoryAccessCheck = {
	name: 'the service user reaches its files',
	blocks: ['bootstrap', 'restart', 'install'],
	find: ({ desired: { layout }, host: { capabilities }, tasks }) => {
		// If `walDir` is itself the WAL directory (`isLogInWalDir`), an interrupted run may have left its parent
		// owned by root. The next run transfers it to the service user.
		const walParent = layout.isLogInWalDir ? (0,paths/* parentOf */.gN)(layout.walDir) : '';
		// `closed` lists the directories that the service user cannot enter.
		const inaccessible = (capabilities?.closed ?? []).filter(({ of: leadsTo, path }) => layout.adopted ? leadsTo === 'bin' && tasks.has('install') : path !== walParent);
		return [...new Map(inaccessible.map(({ path, how: modeAndOwner }) => [path, modeAndOwner]))]
			.sort(([a], [b]) => a.length - b.length)
			.map(([path, modeAndOwner]) => ({
			kind: 'folder-closed',
			problem: `the service user ${layout.serviceUser} cannot reach its files: ${path} is ${modeAndOwner}`,
			next: `run ${(0,advised_command/* shell */.vf) `chmod o+x ${path}`} there, or choose a directory outside of it`,
		}));
	},
};
const runsFromBinDir = ({ layout }, { process, binaries }) => !layout.adopted && process !== undefined && process.exeSha256 === binaries.etcd?.sha256;
const NON_EXECUTABLE_TYPES = new Set([
	'admin_home_t',
	'default_t',
	'home_root_t',
	'mnt_t',
	'root_t',
	'unlabeled_t',
	'user_home_dir_t',
	'user_home_t',
	'var_lib_t',
	'var_t',
]);
const selinuxCheck = {
	name: 'SELinux',
	blocks: ['bootstrap', 'install'],
	find: ({ desired, host }) => {
		const [type = '', { binDir }] = [host.capabilities?.selinuxType, desired.layout];
		const relabel = (0,advised_command/* shell */.vf) `install -d ${binDir} && semanage fcontext -a -t bin_t ${`${binDir}(/.*)?`} && restorecon -R ${binDir}`;
		return (0,findings/* when */.z)(NON_EXECUTABLE_TYPES.has(type) && !runsFromBinDir(desired, host), {
			kind: 'selinux-type',
			problem: `SELinux is enforcing, and systemd may not start binaries in ${binDir}, whose path has the type ${type}`,
			next: `choose a bin-dir below /opt or /usr/local, or run there: ${relabel}`,
		});
	},
};
const fapolicydCheck = {
	name: 'fapolicyd',
	blocks: ['install', 'restore'],
	find: ({ desired, host, tasks }) => {
		if (host.capabilities?.fapolicyd === undefined)
			return [];
		const { binDir, nearest, allowed } = host.capabilities.fapolicyd;
		const allows = (directory) => allowed.some((start) => `${directory}/`.startsWith(start));
		const create = (0,advised_command/* shell */.vf) `install -d ${binDir}`;
		const rule = `allow perm=any all : dir=${binDir}/`;
		const testsRelease = tasks.has('restore') && (!desired.layout.adopted || tasks.has('install'));
		return [
			...(0,findings/* when */.z)(tasks.has('install') && !allows(binDir), {
				kind: 'fapolicyd-denies',
				problem: `fapolicyd is running, and has no rule that allows binaries in ${binDir}`,
				next: `run there: ${(0,advised_command/* inSequence */.dp)(create, (0,advised_command/* shell */.vf) `echo ${rule} >>/etc/fapolicyd/rules.d/29-etcd.rules && fagenrules && systemctl restart fapolicyd`)}`,
			}),
			...(0,findings/* when */.z)(testsRelease && allows(binDir) && !allows(nearest), {
				kind: 'fapolicyd-denies',
				problem: `${binDir} does not exist, so the snapshot would be tested in ${nearest}, where fapolicyd allows no binaries`,
				next: `run there: ${create}`,
			}),
		];
	},
};
const REQUIREMENT_CHECKS = [
	binariesCheck,
	etcdctlCheck,
	systemdVersionCheck,
	systemdSettingsCheck,
	unsetCheck,
	arm64Check,
	directoryAccessCheck,
	selinuxCheck,
	fapolicydCheck,
];

var space = __webpack_require__(51075);
;// CONCATENATED MODULE: ./src/plan/checks/checks.ts
/*
 * The checks before a bootstrap and before every change. There is one list, so that `plan` fails whenever
 * `deploy` would. Each check lists the tasks that it blocks: a member is never stopped if it could not start
 * again.
 */





















const accountCheck = {
	name: 'service user and group',
	blocks: ['bootstrap', 'restart', 'start', 'renew', 'fix-files'],
	find: ({ desired: { layout }, host, tasks }) => {
		const { serviceUser: user, dataDir } = layout;
		if (user === 'root')
			return [];
		// A bootstrap creates the user.
		if (!host.userExists)
			return (0,findings/* when */.z)(!tasks.has('bootstrap'), missingUserFinding(user, dataDir));
		if (host.account === undefined || !(0,layout_policy/* policyOf */.US)(layout).createsAccount)
			return [];
		const { uid, nameOfUid, groupExists } = host.account;
		return [
			...(0,findings/* when */.z)(!groupExists, {
				kind: 'group-missing',
				problem: `there is a user ${user}, but no group ${user}, which the unit also needs: systemd would not start it`,
				next: `run ${(0,advised_command/* shell */.vf) `groupadd --system ${user}`} there, or choose another service-user`,
			}),
			...(0,findings/* when */.z)(nameOfUid !== '' && nameOfUid !== user, {
				kind: 'uid-shared',
				problem: `the users ${user} and ${nameOfUid} have the same UID (${uid}), so each can read and change the other's files`,
				next: tasks.has('bootstrap')
					? 'choose another service-user'
					: uid === '0'
						? `during maintenance, one host at a time, give ${user} another UID (usermod --uid) and chown the member's data, log and key to it`
						: `give ${nameOfUid} another UID (usermod --uid); do not change the UID of ${user}, which owns the data`,
			}),
		];
	},
};
const missingUserFinding = (user, dataDir) => ({
	kind: 'user-missing',
	problem: `there is no user ${user} any more, so its member cannot start`,
	next: `create it again with the UID that owns ${dataDir} (${(0,advised_command/* shell */.vf) `stat -c %u ${dataDir}`}): ${(0,advised_command/* shell */.vf) `useradd --system --user-group --uid ID ${user}`}`,
});
const quotaFindings = (desired, cluster) => (cluster?.statuses ?? []).flatMap(({ member, dbSize = 0 }) => {
	const quota = (0,flags/* databaseQuota */.Sg)(desired, member);
	return (0,findings/* when */.z)((0,sizes/* isNearQuota */.Bw)(dbSize, quota), {
		kind: 'near-quota',
		about: (0,plan/* aboutMembers */.zp)(member),
		problem: `its database holds ${(0,sizes/* shortSize */.Q$)(dbSize)}, 80 % or more of the quota of ${(0,sizes/* shortSize */.Q$)(quota)}`,
		...sizes/* NEAR_QUOTA_ADVICE */.zx,
	});
});
const CLOCK_ADVICE = 'synchronise both clocks (NTP)';
const clockCheck = {
	name: 'clock',
	blocks: ['bootstrap', 'restart', 'install', 'renew'],
	find: ({ host, observed: { hosts } }) => {
		if (!clockDiffersFromRunner(host))
			return hostSkewFindings(host, hosts);
		const isRunnerWrong = hosts.length > 1 &&
			hosts.every(clockDiffersFromRunner) &&
			hosts.every((other) => (0,clock/* clocksAgree */.G$)(host, other));
		const problem = `its clock is ${(0,clock/* describeSkew */.mp)(host.clockSkewMs)} this machine's`;
		return [
			isRunnerWrong
				? {
					kind: 'runner-clock-skew',
					problem: `${problem}, and so are those of all hosts: that of this machine may be wrong`,
					next: 'synchronise the clock of this machine (NTP)',
				}
				: { kind: 'clock-skew', problem, next: CLOCK_ADVICE },
		];
	},
};
const clockDiffersFromRunner = ({ clockSkewMs, clockErrorMs }) => Math.abs(clockSkewMs) - clockErrorMs > clock/* MAX_SKEW_MS */.j7;
const hostSkewFindings = (host, hosts) => {
	const behind = hosts.find((other) => !clockDiffersFromRunner(other) && !(0,clock/* clocksAgree */.G$)(host, other) && host.clockSkewMs > other.clockSkewMs);
	if (behind === undefined)
		return [];
	return [
		{
			kind: 'clock-skew-between-hosts',
			problem: `its clock is ${(0,clock/* describeSkew */.mp)(host.clockSkewMs - behind.clockSkewMs)} that of ${behind.member}`,
			next: CLOCK_ADVICE,
		},
	];
};
const systemdCheck = {
	name: 'init',
	blocks: ['bootstrap', 'restart', 'start', 'fix-files'],
	find: ({ host }) => (0,findings/* when */.z)(host.init !== 'systemd', {
		kind: 'no-systemd',
		problem: `its init is ${host.init || 'unknown'}, not systemd`,
		next: 'use a host that runs systemd',
	}),
};
const architectureCheck = {
	name: 'machine',
	blocks: ['bootstrap', 'install'],
	find: ({ host }) => (0,findings/* when */.z)(!isSupportedArchitecture(host.machine), {
		kind: 'unsupported-architecture',
		problem: `its architecture is ${host.machine || 'unknown'}, which etcd has no release for`,
		next: 'use an amd64, arm64, ppc64le or s390x host',
	}),
};
const maskedUnitCheck = {
	name: 'masked unit',
	blocks: ['bootstrap', 'restart', 'start', 'fix-files'],
	find: ({ desired: { layout }, host: { service }, tasks }) => (0,findings/* when */.z)(service.loadState === 'masked', {
		kind: 'unit-masked',
		problem: `${layout.serviceName}.service is masked`,
		next: `run ${(0,advised_command/* shell */.vf) `systemctl unmask ${layout.serviceName}`} there${tasks.has('bootstrap') ? ', or choose another service-name' : ''}`,
	}),
};
const isSupportedArchitecture = (name) => {
	try {
		(0,release/* archOfMachine */.J4)(name);
		return true;
	}
	catch {
		return false;
	}
};
const privatePathsCheck = {
	name: 'only root can write to parent directories',
	blocks: ['bootstrap', 'restart', 'install', 'renew', 'fix-files', 'backup'],
	find: ({ desired, host: { exposedParents = [] }, tasks, snapshotDbSize }) => {
		// Root follows no link in the data directories of an adopted member (sh/lib/user-owned-paths.sh).
		const skipsDataDirectories = (0,paths/* hasForeignDirectories */.Kw)(desired.layout);
		const exposedPaths = exposedParents
			.filter(({ of }) => !(skipsDataDirectories && (of === 'data' || of === 'wal')))
			.filter(({ of }) => tasks.has('backup') ? BACKUP_DIRECTORIES.has(of) : of !== 'snapshot' || snapshotDbSize !== undefined);
		// One directory may be a parent of several.
		return [...new Map(exposedPaths.map((fact) => [fact.path, fact])).values()].map((fact) => unsafeDirectoryFinding(desired, fact));
	},
};
const BACKUP_DIRECTORIES = new Set(['bin', 'snapshot']);
const unsafeDirectoryFinding = (desired, fact) => {
	const { of, path, how } = fact;
	const [input, configured] = DIRECTORY_NAMES[of](desired);
	const subject = configured === path
		? `${input} ${path}`
		: `${path}, on the path to ${input}${configured && ` ${configured}`},`;
	return {
		kind: 'unsafe-directory',
		problem: `${subject} is ${how}: users other than root can write there, and could redirect root's changes with a symbolic link`,
		next: unsafeDirectoryAdvice(fact, input),
	};
};
const unsafeDirectoryAdvice = ({ path, how, isEtcds }, input) => {
	if (isEtcds)
		return `leave that directory to etcd, and put ${input} outside of it`;
	if (hasStickyBit(how))
		return `leave that directory as it is, and put ${input} in one that only root can write to`;
	// chmod comes first, so that the former owner never loses access.
	return `make it writable only by root: ${(0,advised_command/* shell */.vf) `chmod a+x,go-w ${path} && chown root ${path}`}`;
};
const hasStickyBit = (how) => /^d\S{8}[tT]/.test(how);
const DIRECTORY_NAMES = {
	bin: ({ layout }) => ['bin-dir', layout.binDir],
	ca: ({ layout }) => ['ca-dir', layout.caDir],
	data: ({ layout }) => ['data-dir', layout.dataDir],
	wal: ({ layout }) => ['wal-dir', layout.walDir],
	unit: () => ['the directory of systemd units', ''],
	state: () => ["the action's state directory", ''],
	snapshot: ({ snapshot }) => ['snapshot-dir', snapshot.dir],
};
const sharedCaFileCheck = {
	name: 'CA file of Kubernetes',
	blocks: ['restart'], // foreign-files.ts covers new members, together with their other files.
	find: ({ desired: { layout, certificates }, host: { files, kubernetesCertificates = [] } }) => {
		const kubernetesFile = kubernetesCertificates.find((path) => (0,paths/* parentOf */.gN)(path) === layout.caDir);
		if (kubernetesFile === undefined || !(0,layout_policy/* policyOf */.US)(layout).setsCa || !files.ca || certificates.caPem === '')
			return [];
		const [present, wanted] = [files.ca.text, certificates.caPem];
		return (0,findings/* when */.z)((0,trust/* casMissingFrom */.A0)(present, wanted).length + (0,trust/* casMissingFrom */.A0)(wanted, present).length > 0, {
			kind: 'ca-file-shared',
			problem: `${files.ca.path} would get other CAs from ca-cert, but it is next to ${kubernetesFile}: Kubernetes reads it too, and would fail`,
			next: `set ca-dir to a directory that only etcd uses, such as ${(0,neighbours/* separateCaDir */.P6)(layout.serviceName)}; for a running cluster, deploy that before you change ca-cert`,
		});
	},
};
const CHECKS = [
	systemdCheck,
	architectureCheck,
	...REQUIREMENT_CHECKS,
	maskedUnitCheck,
	clockCheck,
	space/* noexecCheck */.No,
	space/* mountCheck */.yX,
	space/* snapshotMountCheck */.U8,
	accountCheck,
	privatePathsCheck,
	sharedCaFileCheck,
	checks_database/* deletedDataCheck */.WT,
	space/* spaceCheck */.zk,
	environment/* settingsCheck */.O0,
	logDirectoryCheck,
];
const checkHost = (planned) => CHECKS.filter(({ blocks }) => blocks.some((task) => planned.tasks.has(task))).flatMap(({ find }) => find(planned));
const dataChangeFindings = (desired, observed, member, copies) => (0,findings/* withSubject */.t)((0,plan/* aboutMembers */.zp)(member.name), checkHost({
	desired: (0,cluster_desired/* desiredFor */.ER)(desired, member),
	observed,
	host: (0,hosts/* hostOf */.w)(observed, member),
	tasks: new Set(['move-or-rewrite-data']),
	copies,
}));
const restartFindings = (desired, observed) => [
	...(0,authentication/* authenticationFindings */.NJ)(observed),
	...(0,alarms/* alarmFindings */.u)(observed.cluster),
	// Under the NOSPACE alarm, only the alarm's own advice can be followed.
	...((0,database/* hasNoSpaceAlarm */.PG)(observed) ? [] : quotaFindings(desired, observed.cluster)),
];
const restartNotes = (planned) => {
	const blocking = checkHost(planned).map(({ problem }) => problem);
	return checkHost({ ...planned, tasks: new Set(['restart']) })
		.map(({ problem }) => problem)
		.filter((problem) => !blocking.includes(problem));
};


/***/ }),

/***/ 32354:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {

__webpack_require__.d(__webpack_exports__, {
k: function() { return /* binding */ blockEmptyHosts; }
});
var _blocked_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(81199);
var _plan_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(48720);
var _stage_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(74445);



const blockEmptyHosts = (plan, { emptyHosts }) => {
	if (emptyHosts === undefined || plan.kind === 'blocked')
		return plan;
	const effect = describeMembershipEffect((0,_plan_js__WEBPACK_IMPORTED_MODULE_1__/* .allStages */ .Dk)(plan));
	if (effect === undefined)
		return plan;
	return (0,_blocked_js__WEBPACK_IMPORTED_MODULE_0__/* .blocked */ .Z5)(`hosts has empty items, and this run would ${effect}`, {
		findings: [
			{
				kind: 'ruled-out-by-inputs',
				about: (0,_plan_js__WEBPACK_IMPORTED_MODULE_1__/* .aboutInput */ .qj)('hosts'),
				problem: emptyHosts,
				next: 'check that every variable or output in the list is set, or remove the empty items',
			},
		],
	});
};
const describeMembershipEffect = (stages) => {
	if ((0,_stage_js__WEBPACK_IMPORTED_MODULE_2__/* .membersIn */ .Jp)(stages, 'bootstrap', 'restore-build').length > 0)
		return 'create a cluster without them';
	const [survivor] = (0,_stage_js__WEBPACK_IMPORTED_MODULE_2__/* .membersIn */ .Jp)(stages, 'force');
	if (survivor !== undefined)
		return `remove every member except ${survivor}`;
	// A member that joins again is only replaced.
	const joining = (0,_stage_js__WEBPACK_IMPORTED_MODULE_2__/* .membersIn */ .Jp)(stages, 'join');
	const removed = (0,_stage_js__WEBPACK_IMPORTED_MODULE_2__/* .membersIn */ .Jp)(stages, 'take-out', 'remove').filter((name) => !joining.includes(name));
	return removed.length > 0 ? `remove ${removed.join(', ')}` : undefined;
};


/***/ }),

/***/ 58399:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {

__webpack_require__.d(__webpack_exports__, {
Fj: function() { return /* binding */ ownershipOn; },
It: function() { return /* binding */ TOOLS; },
MN: function() { return /* binding */ foreignEntryAt; },
Wg: function() { return /* binding */ hasReusableCaFile; },
ay: function() { return /* binding */ factsAtTargetPaths; },
rQ: function() { return /* binding */ reusableTools; }
});
var _cluster_paths_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(5778);
var _etcd_unit_read_unit_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(39876);
var _etcd_unit_unit_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(25427);
var _pki_certificate_js__WEBPACK_IMPORTED_MODULE_3__ = __webpack_require__(14839);
var _pki_trust_js__WEBPACK_IMPORTED_MODULE_4__ = __webpack_require__(69818);
var _other_etcds_neighbours_js__WEBPACK_IMPORTED_MODULE_5__ = __webpack_require__(54374);
var _state_current_member_js__WEBPACK_IMPORTED_MODULE_6__ = __webpack_require__(68763);
var _state_hosts_js__WEBPACK_IMPORTED_MODULE_9__ = __webpack_require__(7234);
var _state_installation_js__WEBPACK_IMPORTED_MODULE_7__ = __webpack_require__(34321);
var _links_js__WEBPACK_IMPORTED_MODULE_8__ = __webpack_require__(19180);










const TOOLS = ['etcd', 'etcdctl', 'etcdutl'];
const factsAtTargetPaths = (host) => host.destination ?? host;
const foreignEntryAt = ({ foreignEntries = [] }, path) => foreignEntries.find((entry) => entry.path === path);
const reusableTools = (layout, version, host) => TOOLS.filter((tool) => foreignEntryAt(factsAtTargetPaths(host), (0,_cluster_paths_js__WEBPACK_IMPORTED_MODULE_0__/* .toolPath */ .Ou)(layout, tool))?.version === version);
const hasReusableCaFile = (layout, caPem, host) => {
	const file = factsAtTargetPaths(host).files.ca;
	if (file?.path !== (0,_cluster_paths_js__WEBPACK_IMPORTED_MODULE_0__/* .tlsFilePaths */ .kT)(layout).ca || !(0,_pki_trust_js__WEBPACK_IMPORTED_MODULE_4__/* .sameCaBundle */ .L6)(file.text, caPem))
		return false;
	const mode = Number.parseInt(file.mode, 8);
	const isReadable = file.owner === layout.serviceUser || (file.owner === 'root' && (mode & 0o004) !== 0);
	return isReadable && (mode & 0o022) === 0;
};
const ownershipOn = (desired, observed, member) => {
	const host = (0,_state_hosts_js__WEBPACK_IMPORTED_MODULE_9__/* .hostOf */ .w)(observed, member);
	const { layout, certificates } = desired;
	const isMember = isMemberHost(observed, member);
	const inUse = directoriesInUse(layout, host);
	// Only etcd-deploy uses these directories, which is why a refusal advises them.
	const isOurBinDir = (0,_cluster_paths_js__WEBPACK_IMPORTED_MODULE_0__/* .isWithin */ .UO)(layout.binDir, (0,_cluster_paths_js__WEBPACK_IMPORTED_MODULE_0__/* .parentOf */ .gN)((0,_cluster_paths_js__WEBPACK_IMPORTED_MODULE_0__/* .adoptedBinDir */ .e6)(layout.serviceName)));
	const isOurCaDir = (0,_cluster_paths_js__WEBPACK_IMPORTED_MODULE_0__/* .isWithin */ .UO)(layout.caDir, (0,_cluster_paths_js__WEBPACK_IMPORTED_MODULE_0__/* .parentOf */ .gN)((0,_other_etcds_neighbours_js__WEBPACK_IMPORTED_MODULE_5__/* .separateCaDir */ .P6)(layout.serviceName)));
	const ownsCaDir = isOurCaDir || (isMember && inUse.caDir === layout.caDir);
	// A retired member may have run the binaries of the tool that first installed it.
	const ranForeignEtcd = (0,_etcd_unit_unit_js__WEBPACK_IMPORTED_MODULE_2__/* .unitRequiresWal */ .hk)((0,_state_installation_js__WEBPACK_IMPORTED_MODULE_7__/* .installationOn */ .ae)(host).unitText, layout) &&
		foreignEntryAt(host, (0,_cluster_paths_js__WEBPACK_IMPORTED_MODULE_0__/* .toolPath */ .Ou)(layout, 'etcd')) !== undefined;
	const leftovers = ownsCaDir ? undefined : leftoverTlsFiles(layout, certificates.caPem, host);
	// Our certificate next to it does not make a CA file ours, because a member may have shared that file.
	const sharesCaFile = factsAtTargetPaths(host).hasOlderCaFile === true &&
		!isOurCaDir &&
		(!ownsCaDir || host.bootstrapMarker !== undefined);
	return {
		unit: isMember || (0,_etcd_unit_unit_js__WEBPACK_IMPORTED_MODULE_2__/* .isOurUnit */ .ru)((0,_state_installation_js__WEBPACK_IMPORTED_MODULE_7__/* .installationOn */ .ae)(host).unitText),
		binaries: isOurBinDir || ((isMember || ranForeignEtcd) && inUse.binDir === layout.binDir),
		ca: !sharesCaFile && (leftovers?.ca ?? true),
		pair: leftovers?.pair ?? true,
	};
};
const isMemberHost = (observed, member) => {
	const host = (0,_state_hosts_js__WEBPACK_IMPORTED_MODULE_9__/* .hostOf */ .w)(observed, member);
	const current = (0,_state_current_member_js__WEBPACK_IMPORTED_MODULE_6__/* .currentMemberOn */ .Pv)(host);
	if (current === undefined)
		return false;
	if (current.holdsData || host.hasMemberData)
		return true;
	return current.managedBy === 'etcd-deploy'
		? host.service.unitFileState === 'enabled'
		: observed.cluster !== undefined && (0,_etcd_unit_read_unit_js__WEBPACK_IMPORTED_MODULE_1__/* .hasAddressesOf */ .m_)((0,_state_installation_js__WEBPACK_IMPORTED_MODULE_7__/* .installationOn */ .ae)(host).unitText, member);
};
const directoriesInUse = (layout, host) => {
	const { foreignBinary, unitText } = (0,_state_installation_js__WEBPACK_IMPORTED_MODULE_7__/* .installationOn */ .ae)(host);
	if (foreignBinary)
		return {
			binDir: (0,_cluster_paths_js__WEBPACK_IMPORTED_MODULE_0__/* .parentOf */ .gN)(foreignBinary.path),
			caDir: (0,_cluster_paths_js__WEBPACK_IMPORTED_MODULE_0__/* .parentOf */ .gN)(host.files.serverCertificate?.path ?? ''),
		};
	const { binDir = layout.binDir, caDir = layout.caDir, hasOurTlsPaths } = (0,_etcd_unit_read_unit_js__WEBPACK_IMPORTED_MODULE_1__/* .inputsFromUnit */ .Ae)(unitText);
	return { binDir, caDir: hasOurTlsPaths ? caDir : layout.caDir };
};
const ourUnitsOn = (host) => [
	(0,_state_installation_js__WEBPACK_IMPORTED_MODULE_7__/* .installationOn */ .ae)(host).unitText,
	...[host.destroyed, ...(host.destroyedOthers ?? []), ...(host.otherStoppedEtcds ?? [])].map((service) => service?.unitText ?? ''),
].filter(_etcd_unit_unit_js__WEBPACK_IMPORTED_MODULE_2__/* .isOurUnit */ .ru);
const leftoverTlsFiles = (layout, caPem, host) => {
	const { ca, serverCertificate, serverKey } = factsAtTargetPaths(host).files;
	const units = ourUnitsOn(host);
	const isInUnit = units.some((text) => (0,_etcd_unit_read_unit_js__WEBPACK_IMPORTED_MODULE_1__/* .inputsFromUnit */ .Ae)(text).caDir === layout.caDir);
	if (serverCertificate === undefined)
		return { ca: false, pair: isInUnit };
	const certificate = (0,_pki_certificate_js__WEBPACK_IMPORTED_MODULE_3__/* .readCertificate */ .w$)(serverCertificate.text);
	const covers = (address) => certificate !== undefined && (0,_links_js__WEBPACK_IMPORTED_MODULE_8__/* .coversAddress */ .x1)(certificate, address);
	const hasOurLink = host.binaries.etcd !== undefined && !foreignEntryAt(host, (0,_cluster_paths_js__WEBPACK_IMPORTED_MODULE_0__/* .toolPath */ .Ou)(layout, 'etcd'));
	const wasIssuedForCluster = (units.length > 0 || hasOurLink || host.destination !== undefined) &&
		serverKey?.mode === '600' &&
		(0,_pki_trust_js__WEBPACK_IMPORTED_MODULE_4__/* .isTrustedBy */ .Z8)(serverCertificate.text, caPem);
	// Every member certificate of ours has these two names (`memberCertificateRequest`).
	const pair = covers('localhost') && covers('127.0.0.1') && (isInUnit || wasIssuedForCluster);
	return {
		pair,
		ca: pair && (isInUnit || host.hasMemberData) && (0,_pki_trust_js__WEBPACK_IMPORTED_MODULE_4__/* .isTrustedBy */ .Z8)(serverCertificate.text, ca?.text ?? ''),
	};
};


/***/ }),

/***/ 48775:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {


// EXPORTS
__webpack_require__.d(__webpack_exports__, {
  b: function() { return /* binding */ blockForeignFiles; }
});

var desired = __webpack_require__(90672);
var layout_policy = __webpack_require__(74133);
var paths = __webpack_require__(5778);
var trust = __webpack_require__(69818);
var src_text = __webpack_require__(48992);
var blocked = __webpack_require__(81199);
var differences = __webpack_require__(30612);
var findings = __webpack_require__(77913);
var stage = __webpack_require__(74445);
var hosts = __webpack_require__(7234);
var file_ownership = __webpack_require__(58399);
var neighbours = __webpack_require__(54374);
var plan = __webpack_require__(48720);
var current_member = __webpack_require__(68763);
var member_list = __webpack_require__(98872);
;// CONCATENATED MODULE: ./src/plan/checks/foreign-file-advice.ts






const FREE_VALUES = {
	'ca-dir': neighbours/* separateCaDir */.P6,
	'bin-dir': neighbours/* separateBinDir */.sn,
	'service-name': (serviceName) => `${serviceName}-cluster`,
};
const conflictFindings = (refused) => refused.conflicts.map((conflict) => ({
	kind: 'file-in-the-way',
	about: (0,plan/* aboutMembers */.zp)(conflict.member.name),
	problem: conflict.problem,
	...remedyFor(conflict, refused),
}));
const MOVE_AWAY = 'move it away if nothing uses it';
const remedyFor = ({ member, input }, refused) => {
	const { conflicts, target, observed, stages } = refused;
	if (input === undefined)
		return { next: 'move these files away, or use another host' };
	const has = (kind) => (0,stage/* membersIn */.Jp)(stages, kind).length > 0;
	const value = FREE_VALUES[input](target.layout.serviceName);
	const setInput = { next: `set ${input} to ${value}, or ${MOVE_AWAY}`, advice: { set: { [input]: value } } };
	const moveMembersAfter = (first) => ({
		next: `${MOVE_AWAY}; otherwise ${first}, move the other members with a deploy that sets ${input} to ${value}, and then add this host with that ${input}`,
	});
	if (has('new-places'))
		return setInput;
	// The paths are fixed once a bootstrap has started members, or a restore is committed.
	if (has('guard'))
		return observed.hosts.some((host) => (0,current_member/* ourMemberHoldsData */.fm)(host))
			? { next: `${MOVE_AWAY}, or use another host` }
			: setInput;
	if (has('restore-open')) {
		if (!has('restore-build'))
			return { next: `${MOVE_AWAY}, so that the restore can finish` };
		// A restore keeps the paths in the members' units.
		const foreignUnits = conflicts.filter((one) => one.input === 'service-name').map((one) => one.member.name);
		const hasUnits = observed.hosts.some((host) => host.service.unit && !foreignUnits.includes(host.member));
		return hasUnits ? moveMembersAfter('restore without this host') : setInput;
	}
	if (has('force'))
		return moveMembersAfter('rebuild without this host');
	return isListed(member, observed)
		? moveMembersAfter('remove this member (leave it out of hosts, and set prune to true)')
		: { ...moveMembersAfter('leave the new hosts out'), ...runBeforeJoin(refused) };
};
const isListed = ({ peerUrl }, { cluster }) => cluster !== undefined && (0,member_list/* findListedMember */.TB)(cluster, peerUrl) !== undefined;
const runBeforeJoin = ({ conflicts, target, observed, stages }) => {
	const omitted = conflicts.flatMap(({ input }) => (input === 'ca-dir' || input === 'bin-dir') && !(0,desired/* isInputSet */.Zu)(target, input) ? [input] : []);
	const present = target.members.filter((member) => isListed(member, observed));
	const changing = (0,stage/* membersIn */.Jp)(stages, 'take-out', 'remove', 'join');
	const onlyAdds = changing.length === target.members.length - present.length;
	if (!onlyAdds || omitted.length < conflicts.length)
		return {};
	const set = Object.fromEntries(omitted.map((input) => [input, FREE_VALUES[input](target.layout.serviceName)]));
	return { advice: { set, onlyHosts: present.map(({ address }) => address), isFirst: true } };
};

;// CONCATENATED MODULE: ./src/plan/checks/foreign-files.ts
/*
 * No run replaces a file that is neither the member's nor left by etcd-deploy, or takes over a directory with
 * such files. The rule is checked on the planned stages, so it holds whichever planner made them.
 */












const WRITES = {
	'install-release': ['missing-tools', 'directories'],
	'place-certificates': ['ca', 'pair', 'directories'],
	'write-unit': ['unit', 'directories'],
	release: ['release'],
	ca: ['ca'],
	certificate: ['pair'],
	unit: ['unit'],
	tools: ['release'],
	certificates: ['pair'],
	'late-certificates': ['pair'],
	correct: ['pair'],
};
const blockForeignFiles = (plan, planned) => {
	if (plan.kind === 'blocked')
		return plan;
	const { target, observed } = planned;
	const conflicts = target.members.flatMap((member) => conflictsOn({ ...planned, target: (0,desired/* desiredFor */.ER)(target, member) }, member, plan.stages));
	const findings = conflictFindings({ conflicts, target, observed, stages: plan.stages });
	return (0,blocked/* blockedIfAny */.mV)('this run would replace files that etcd-deploy did not install', findings) ?? plan;
};
const plannedWrites = (stages, { name }) => stages
	.flatMap((stage) => stage.items.flatMap((item) => {
	if (item.member !== name)
		return [];
	return 'act' in item ? [item.act] : 'parts' in item ? item.parts : [stage.kind];
}))
	.flatMap((work) => WRITES[work] ?? []);
const writesOfRejoin = ({ target, observed, now }, member) => {
	const host = (0,hosts/* hostOf */.w)(observed, member);
	return [
		...(0,findings/* when */.z)((0,differences/* releaseDifferences */.mR)(target, host).length > 0, 'install-release'),
		...(0,findings/* when */.z)((0,differences/* certificateDifferences */.G)(target, member, host, now).length > 0, 'place-certificates'),
		'write-unit',
	].flatMap((work) => WRITES[work]);
};
const conflictsOn = (planned, member, stages) => {
	const { target, observed } = planned;
	// Another tool's layout gets our files only in our own directories. members/copy-model.ts checks its joins.
	if (!(0,layout_policy/* policyOf */.US)(target.layout).setsDirectories)
		return [];
	const rejoins = (0,stage/* membersIn */.Jp)(stages, 'force').some((survivor) => survivor !== member.name);
	const writes = new Set(rejoins ? writesOfRejoin(planned, member) : plannedWrites(stages, member));
	if (writes.size === 0)
		return [];
	const host = (0,hosts/* hostOf */.w)(observed, member);
	const owns = (0,file_ownership/* ownershipOn */.Fj)(target, observed, member);
	const from = (input, problems) => problems.map((problem) => ({ member, input, problem }));
	return [
		...from('ca-dir', writes.has('ca') ? caProblems(target, host, owns.ca) : []),
		...from('ca-dir', writes.has('pair') && !owns.pair ? pairProblems(target, host) : []),
		...from('bin-dir', owns.binaries ? [] : binaryProblems(planned, host, writes)),
		...from('service-name', writes.has('unit') && !owns.unit ? unitProblems(target, host) : []),
		...from(undefined, writes.has('directories') && !owns.unit ? directoryProblems(target, host) : []),
	];
};
const NOT_A_FILE = 'is a broken link, or not a regular file';
const caProblems = ({ layout, certificates: { caPem } }, host, isOurs) => {
	const facts = (0,file_ownership/* factsAtTargetPaths */.ay)(host);
	const [path, file] = [(0,paths/* tlsFilePaths */.kT)(layout).ca, facts.files.ca];
	if ((0,file_ownership/* foreignEntryAt */.MN)(facts, path))
		return (0,findings/* when */.z)(!isOurs, `${path} ${NOT_A_FILE}`);
	if (file === undefined || caPem === '' || (0,file_ownership/* hasReusableCaFile */.Wg)(layout, caPem, host))
		return [];
	const [surplus, lacking] = [(0,trust/* caNamesMissingFrom */.p6)(file.text, caPem), (0,trust/* caNamesMissingFrom */.p6)(caPem, file.text)];
	const [kubernetesFile] = facts.kubernetesCertificates ?? [];
	// A member may have shared this file from the start.
	if (kubernetesFile !== undefined && surplus.length + lacking.length > 0)
		return [
			`${path} has other CAs than ca-cert, and Kubernetes reads it too: it is next to ${kubernetesFile}`,
		];
	if (isOurs)
		return [];
	if ((0,trust/* sameCaBundle */.L6)(file.text, caPem))
		return [
			`${path} has the CAs of ca-cert, but with mode 0${file.mode} and owner ${file.owner}, ${layout.serviceUser} may not be able to read it, or other users can change it`,
		];
	if (surplus.length > 0)
		return [`${path} has a CA that is not in ca-cert (${(0,src_text/* visibleLine */.P8)(surplus.slice(0, 3).join('; '))})`];
	return [`${path} does not have the same certificates as ca-cert, or cannot be read`];
};
const pairProblems = ({ layout }, host) => {
	const facts = (0,file_ownership/* factsAtTargetPaths */.ay)(host);
	return ['serverCertificate', 'serverKey'].flatMap((role) => {
		const path = (0,paths/* tlsFilePaths */.kT)(layout)[role];
		if ((0,file_ownership/* foreignEntryAt */.MN)(facts, path))
			return `${path} ${NOT_A_FILE}`;
		return (0,findings/* when */.z)(facts.files[role] !== undefined, `${path} exists, and nothing shows that etcd-deploy issued it`);
	});
};
const binaryProblems = ({ target: { layout, release }, finalVersion }, host, writes) => {
	// An upgrade later in this run would replace even the tools that fit the first step.
	const version = finalVersion || release.version;
	const replacesAll = writes.has('release') || (writes.has('unit') && version !== release.version);
	if (!replacesAll && !writes.has('missing-tools'))
		return [];
	const kept = replacesAll ? [] : (0,file_ownership/* reusableTools */.rQ)(layout, version, host);
	return file_ownership/* TOOLS */.It.filter((tool) => !kept.includes(tool))
		.flatMap((tool) => (0,file_ownership/* foreignEntryAt */.MN)((0,file_ownership/* factsAtTargetPaths */.ay)(host), (0,paths/* toolPath */.Ou)(layout, tool)) ?? [])
		.map(({ path, version: found }) => `${path} exists${found && ` (version ${found})`}, and would be replaced with that of etcd ${version}`);
};
const unitProblems = ({ layout }, host) => {
	const [path, name] = [(0,paths/* unitPath */._c)(layout), (0,paths/* unitName */.Cq)(layout)];
	const { unit, loadState, needsReload } = host.service;
	if ((0,file_ownership/* foreignEntryAt */.MN)(host, path))
		return [`${path} ${NOT_A_FILE}`];
	if (unit !== undefined)
		return [`${path} exists, and etcd-deploy did not write it`];
	// Until it reloads, systemd also lists a unit whose file was deleted.
	const isElsewhere = needsReload
		? host.otherStoppedEtcds?.some((other) => other.name === name)
		: loadState !== 'not-found';
	return (0,findings/* when */.z)(isElsewhere, `${name} is installed, for example by a package, and ${path} would override it`);
};
const ETCD_ENTRY = /^(?:member|wal)$|\.(?:wal|tmp|broken)$/;
const directoryProblems = ({ layout }, host) => ['dataDir', 'walDir'].flatMap((key) => {
	const { entries = [], mode, owner } = host[key] ?? {};
	const others = entries.filter((entry) => !ETCD_ENTRY.test(entry));
	return (0,findings/* when */.z)(others.length > 0 && !host.hasMemberData && (mode !== '700' || owner !== layout.serviceUser), `${layout[key]} has other files (${others.join(', ')}), and would become private to ${layout.serviceUser}`);
});


/***/ }),

/***/ 61591:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {

__webpack_require__.d(__webpack_exports__, {
Bp: function() { return /* binding */ memberIdentityFindings; },
j2: function() { return /* binding */ isAheadOfCluster; },
jJ: function() { return /* binding */ foreignDataFindings; }
});
var _advised_command_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(81367);
var _cluster_observed_js__WEBPACK_IMPORTED_MODULE_8__ = __webpack_require__(96556);
var _cluster_paths_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(5778);
var _cluster_version_js__WEBPACK_IMPORTED_MODULE_9__ = __webpack_require__(98898);
var _etcd_flags_flags_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(25813);
var _etcd_settings_settings_js__WEBPACK_IMPORTED_MODULE_3__ = __webpack_require__(42445);
var _etcd_unit_parse_unit_js__WEBPACK_IMPORTED_MODULE_4__ = __webpack_require__(75341);
var _findings_js__WEBPACK_IMPORTED_MODULE_7__ = __webpack_require__(77913);
var _other_etcds_other_etcds_js__WEBPACK_IMPORTED_MODULE_5__ = __webpack_require__(70640);
var _state_member_list_js__WEBPACK_IMPORTED_MODULE_6__ = __webpack_require__(98872);










const memberIdentityFindings = (desired, member, host, isListKnown) => [
	...lostDataFindings(desired, member, host),
	...identityFlagFindings(desired, member, host, isListKnown),
	...serviceUserFindings(desired, host),
	...conflictingEtcds(desired, member, host).map(({ clause, next, advice }) => ({
		kind: 'other-etcd',
		problem: clause,
		next,
		...(advice && { advice }),
	})),
];
const conflictingEtcds = (desired, member, host) => (0,_other_etcds_other_etcds_js__WEBPACK_IMPORTED_MODULE_5__/* .runningOtherEtcds */ .T1)(desired, member, host).filter(_other_etcds_other_etcds_js__WEBPACK_IMPORTED_MODULE_5__/* .conflictsWithMember */ ._r);
const lostDataFindings = (desired, member, host) => {
	const { layout } = desired;
	// Data in another directory is not lost, and has its own finding.
	if (changedIdentityFlags(desired, member, host).some(({ flag }) => flag === 'data-dir' || flag === 'wal-dir'))
		return [];
	// The same goes for a member that runs in another unit.
	if (conflictingEtcds(desired, member, host).some(({ relation }) => relation === 'member'))
		return [];
	const restoreDiskAdvice = 'bring its disk back (is it mounted?): a member that has lost its data must not start with its old ID';
	if (!host.hasMemberData || !host.dataDir.exists) {
		return [
			{ kind: 'data-missing', problem: `holds no member data in ${layout.dataDir}`, next: restoreDiskAdvice },
		];
	}
	return (0,_findings_js__WEBPACK_IMPORTED_MODULE_7__/* .when */ .z)(layout.walDir !== '' && (host.walDir === undefined || !host.walDir.exists || host.walDir.empty), {
		kind: 'log-missing',
		problem: `holds data in ${layout.dataDir}, but no log in ${layout.walDir}`,
		next: restoreDiskAdvice,
	});
};
const identityFlagFindings = (desired, member, host, isListKnown) => {
	const file = (0,_etcd_settings_settings_js__WEBPACK_IMPORTED_MODULE_3__/* .serviceSettings */ .xw)(host)?.configFile;
	// The name and directories are unknown then, so any advice on them could be wrong.
	if (file !== undefined) {
		return [
			{
				kind: 'config-file',
				problem: `reads its settings from a config file, ${file.source}`,
				next: 'keep managing it with the tool that set it up: this action cannot manage an etcd that uses a config file',
			},
		];
	}
	return changedIdentityFlags(desired, member, host)
		.filter(({ flag }) => flag !== PEER_URL || !(isListKnown || listensAtPeerUrl(member, host)))
		.map(({ flag, from, to }) => ({
		kind: 'identity-flag-differs',
		problem: `runs with --${flag}=${from}, expected ${to || 'none'} (${IDENTITY_FLAGS[flag].input})`,
		next: IDENTITY_FLAGS[flag].next(desired, host),
		...(IDENTITY_FLAGS[flag].next === adviceToMoveOrKeep && { advice: { set: { 'move-data': 'true' } } }),
	}));
};
const listensAtPeerUrl = (member, host) => {
	const settings = (0,_etcd_settings_settings_js__WEBPACK_IMPORTED_MODULE_3__/* .serviceSettings */ .xw)(host);
	return settings !== undefined && (0,_etcd_settings_settings_js__WEBPACK_IMPORTED_MODULE_3__/* .listensForPeersOf */ .OJ)(settings, member);
};
const changedIdentityFlags = (desired, member, host) => {
	// Without a process or a unit there is nothing to compare.
	const settings = (0,_etcd_settings_settings_js__WEBPACK_IMPORTED_MODULE_3__/* .serviceSettings */ .xw)(host);
	if (settings === undefined)
		return [];
	const wanted = (0,_etcd_flags_flags_js__WEBPACK_IMPORTED_MODULE_2__/* .memberFlags */ .mR)(desired, member);
	return Object.keys(IDENTITY_FLAGS)
		.map((flag) => ({
		flag,
		from: (0,_cluster_paths_js__WEBPACK_IMPORTED_MODULE_1__/* .withoutTrailingSlashes */ .A$)(settings.value(flag)),
		to: (0,_cluster_paths_js__WEBPACK_IMPORTED_MODULE_1__/* .withoutTrailingSlashes */ .A$)(wanted.find(({ name }) => name === flag)?.value ?? ''),
	}))
		.filter(({ from, to }) => from !== to);
};
const PEER_URL = 'initial-advertise-peer-urls';
const adviceToMoveOrKeep = (desired, host) => `${(0,_other_etcds_other_etcds_js__WEBPACK_IMPORTED_MODULE_5__/* .adviceOnMovedData */ .Vv)(desired, host)}; or set move-data to true to have it moved`;
const IDENTITY_FLAGS = {
	name: {
		input: 'name= in hosts',
		next: () => 'write name=NAME after its address in hosts, with the name that it has now',
	},
	// With an empty WAL, an old member starts as a new one (etcd server/embed/etcd.go, wal.Exist).
	'data-dir': { input: 'data-dir', next: adviceToMoveOrKeep },
	'wal-dir': { input: 'wal-dir', next: adviceToMoveOrKeep },
	[PEER_URL]: {
		input: 'hosts and peer-port',
		next: () => 'an address can only be changed while there is a quorum: get the cluster running with the previous hosts and peer-port, then change them',
	},
};
const serviceUserFindings = ({ layout }, { service, dataDir }) => {
	// A masked unit names no user, and has its own finding.
	const unit = service.loadState === 'masked' ? undefined : service.unit;
	const users = unit && (0,_etcd_unit_parse_unit_js__WEBPACK_IMPORTED_MODULE_4__/* .parseUnit */ .E8)(unit.text).filter(({ key }) => key === 'User');
	const user = users === undefined ? dataDir.owner : (users.at(-1)?.value ?? 'root');
	return (0,_findings_js__WEBPACK_IMPORTED_MODULE_7__/* .when */ .z)(user !== layout.serviceUser, {
		kind: 'service-user-differs',
		problem: `runs as ${user}, expected ${layout.serviceUser}, who could not read its data`,
		next: `set service-user to ${user}, as it runs now`,
		advice: { set: { 'service-user': user } },
	});
};
const foreignDataFindings = ({ layout, members }, member, host, cluster) => {
	if (cluster === undefined || !host.hasMemberData)
		return [];
	const listed = (0,_state_member_list_js__WEBPACK_IMPORTED_MODULE_6__/* .findListedMember */ .TB)(cluster, member.peerUrl);
	const isStopped = host.service.activeState !== 'active';
	const report = (kind, why, next) => [
		{
			kind,
			problem: `holds data in ${layout.dataDir}, but ${why}`,
			next: `${keepDataAdvice(layout.dataDir)}; ${next}`,
		},
	];
	if (listed === undefined) {
		if (!isStopped)
			return [];
		return report('data-of-unlisted-member', `no member of ${(0,_cluster_observed_js__WEBPACK_IMPORTED_MODULE_8__/* .clusterNamed */ .Q)(cluster.clusterId)} is at ${member.peerUrl}: it is the data of another cluster, or of a member that was removed`, 'leave the host out of hosts until it is clear whose data that is');
	}
	const { id, clientUrls } = listed;
	const entry = `its entry in the member list, member ${id} of ${(0,_cluster_observed_js__WEBPACK_IMPORTED_MODULE_8__/* .clusterNamed */ .Q)(cluster.clusterId)},`;
	const directories = layout.walDir === '' ? layout.dataDir : `${layout.dataDir} and ${layout.walDir}`;
	const replaceAdvice = `decide first whether you need this data or the running cluster's; to replace the member with an empty one, run ${(0,_advised_command_js__WEBPACK_IMPORTED_MODULE_0__/* .shell */ .vf) `systemctl stop ${layout.serviceName}`} there, move the contents of ${directories} elsewhere, and run again`;
	// A member publishes its client URLs once it is up (etcd server/etcdserver/server.go publishV3).
	if (clientUrls.length === 0) {
		if (isServingAs(host, cluster, id))
			return [];
		const [newer] = newerMinorVersions(host, cluster);
		if (newer !== undefined) {
			return report('data-of-incompletely-listed-member', `${entry} has no client URL: etcd ${(0,_cluster_version_js__WEBPACK_IMPORTED_MODULE_9__/* .minorOf */ .Hs)(newer)} has either taken that list from a database that 3.5 had left incomplete, or the members that answer bootstrapped the cluster again, without this data`, `if the cluster was only being upgraded, start the member on the release that it has (${(0,_advised_command_js__WEBPACK_IMPORTED_MODULE_0__/* .shell */ .vf) `systemctl start ${layout.serviceName}`}) and run again; otherwise ${replaceAdvice}`);
		}
		const bootstrap = `the ${members.length === 2 ? 'other member' : 'members that answer'} bootstrapped that cluster again, without this data`;
		// A member that is added gets a new ID.
		const cause = host.dataIdentity?.memberId === id
			? bootstrap
			: `either the member was removed and added again, or ${bootstrap}`;
		return report('data-of-unstarted-member', `${entry} has never started: ${cause}`, replaceAdvice);
	}
	if (!isStopped)
		return [];
	const { dataIdentity } = host;
	if (dataIdentity !== undefined && dataIdentity.clusterId !== cluster.clusterId) {
		return report('data-of-other-cluster', `it is the data of ${(0,_cluster_observed_js__WEBPACK_IMPORTED_MODULE_8__/* .clusterNamed */ .Q)(dataIdentity.clusterId)}, not of the one that answers`, replaceAdvice);
	}
	if (!isAheadOfCluster(host, cluster))
		return [];
	const { term, index } = host.raftSnapshot;
	return report('data-ahead-of-cluster', `it is ahead of the running cluster: its newest raft snapshot is at term ${term}, index ${index}, ${describeRaftPosition(cluster)}, so it is from a cluster that was bootstrapped separately with the same IDs`, replaceAdvice);
};
const isServingAs = ({ member, dataIdentity }, { statuses = [] }, id) => (dataIdentity === undefined || dataIdentity.memberId === id) &&
	statuses.some((status) => status.member === member && status.raft !== undefined);
const newerMinorVersions = ({ binaries }, { statuses = [] }) => {
	const installed = binaries.etcd?.version ?? '';
	return installed === ''
		? []
		: statuses.flatMap(({ version }) => version !== '' && (0,_cluster_version_js__WEBPACK_IMPORTED_MODULE_9__/* .compareMinors */ .I2)(version, installed) > 0 ? [version] : []);
};
const keepDataAdvice = (dataDir) => `keep ${dataDir} as it is: it may be the only copy of what was written, and this action will not start etcd on it`;
const isAheadOfCluster = ({ raftSnapshot }, cluster) => {
	const raft = highestRaftPosition(cluster);
	return (raft !== undefined &&
		raftSnapshot !== undefined &&
		(BigInt(raftSnapshot.term) > raft.term || BigInt(raftSnapshot.index) > raft.index));
};
const highestRaftPosition = ({ statuses = [] }) => {
	const positions = statuses.flatMap(({ raft }) => (raft === undefined ? [] : [raft]));
	const highest = (values) => values.reduce((max, value) => (value > max ? value : max));
	return positions.length === 0
		? undefined
		: {
			term: highest(positions.map(({ term }) => BigInt(term))),
			index: highest(positions.map(({ index }) => BigInt(index))),
		};
};
const describeRaftPosition = (cluster) => {
	const raft = highestRaftPosition(cluster);
	return `and the cluster is at term ${raft?.term}, index ${raft?.index}`;
};


/***/ }),

/***/ 35163:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {

__webpack_require__.d(__webpack_exports__, {
f: function() { return /* binding */ mustKeepCertificate; },
y: function() { return /* binding */ coversAddressesOf; }
});
var _pki_certificate_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(14839);
var _certificates_trust_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(22618);
var _state_hosts_js__WEBPACK_IMPORTED_MODULE_3__ = __webpack_require__(7234);
var _links_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(19180);




const coversAddressesOf = (member, observed) => {
	const certificate = (0,_pki_certificate_js__WEBPACK_IMPORTED_MODULE_0__/* .readCertificate */ .w$)((0,_state_hosts_js__WEBPACK_IMPORTED_MODULE_3__/* .hostOf */ .w)(observed, member).files.serverCertificate?.text ?? '');
	const addresses = [member.address, member.peer ?? member.address];
	return certificate !== undefined && addresses.every((address) => (0,_links_js__WEBPACK_IMPORTED_MODULE_2__/* .coversAddress */ .x1)(certificate, address));
};
const mustKeepCertificate = ({ certificates }, observed, member, now) => {
	const host = (0,_state_hosts_js__WEBPACK_IMPORTED_MODULE_3__/* .hostOf */ .w)(observed, member);
	return (certificates.rotation !== 'finish' &&
		(0,_certificates_trust_js__WEBPACK_IMPORTED_MODULE_1__/* .hasOtherIssuer */ .u)(certificates, host) &&
		coversAddressesOf(member, observed) &&
		!(0,_links_js__WEBPACK_IMPORTED_MODULE_2__/* .hasUnusableCertificate */ .pf)(host, observed.hosts, now));
};


/***/ }),

/***/ 19180:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {

__webpack_require__.d(__webpack_exports__, {
$_: function() { return /* binding */ uncoveredSourceAddresses; },
Mt: function() { return /* binding */ requiredPeerUsages; },
To: function() { return /* binding */ linkFindings; },
Wl: function() { return /* binding */ CERTIFICATE_UNUSABLE; },
Zw: function() { return /* binding */ linksFixedByRestartOf; },
cc: function() { return /* binding */ proxyWarnings; },
di: function() { return /* binding */ rejectedSourceCause; },
pf: function() { return /* binding */ hasUnusableCertificate; },
qs: function() { return /* binding */ proxyReasons; },
x1: function() { return /* binding */ coversAddress; }
});
/* unused harmony export unreachedPeers */
var _cluster_addresses_js__WEBPACK_IMPORTED_MODULE_15__ = __webpack_require__(52718);
var _cluster_layout_policy_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(74133);
var _cluster_member_js__WEBPACK_IMPORTED_MODULE_13__ = __webpack_require__(16918);
var _etcd_settings_environment_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(53903);
var _etcd_settings_settings_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(42445);
var _etcd_settings_tls_js__WEBPACK_IMPORTED_MODULE_3__ = __webpack_require__(16887);
var _pki_certificate_js__WEBPACK_IMPORTED_MODULE_4__ = __webpack_require__(14839);
var _pki_der_js__WEBPACK_IMPORTED_MODULE_5__ = __webpack_require__(52787);
var _pki_issue_js__WEBPACK_IMPORTED_MODULE_6__ = __webpack_require__(79863);
var _pki_trust_js__WEBPACK_IMPORTED_MODULE_7__ = __webpack_require__(69818);
var _pki_verify_js__WEBPACK_IMPORTED_MODULE_8__ = __webpack_require__(81151);
var _certificates_common_name_js__WEBPACK_IMPORTED_MODULE_9__ = __webpack_require__(77251);
var _findings_js__WEBPACK_IMPORTED_MODULE_12__ = __webpack_require__(77913);
var _plan_js__WEBPACK_IMPORTED_MODULE_10__ = __webpack_require__(48720);
var _state_hosts_js__WEBPACK_IMPORTED_MODULE_14__ = __webpack_require__(7234);
var _state_installation_js__WEBPACK_IMPORTED_MODULE_11__ = __webpack_require__(34321);
















const hasUnusableCertificate = (host, hosts, now) => {
	const { handshake, keyPairError } = host;
	const { peerCertificate: certificate, peerKey: key } = host.files;
	if (handshake?.kind === 'broken' || keyPairError !== undefined)
		return true;
	const clocks = [now, ...hosts.map((other) => hostTime(other, now))];
	const [peerCert, serverCert] = [certificate, host.files.serverCertificate].map((file) => (0,_pki_certificate_js__WEBPACK_IMPORTED_MODULE_4__/* .readCertificate */ .w$)(file?.text ?? ''));
	const { plainPorts, usesPeerPair } = (0,_state_installation_js__WEBPACK_IMPORTED_MODULE_11__/* .installationOn */ .ae)(host);
	const isUnused = (port) => plainPorts.includes(port);
	// An expired server certificate also takes the member out of service.
	const inUse = [...(0,_findings_js__WEBPACK_IMPORTED_MODULE_12__/* .when */ .z)(!isUnused('peer'), peerCert), ...(0,_findings_js__WEBPACK_IMPORTED_MODULE_12__/* .when */ .z)(!isUnused('client'), serverCert)];
	if (inUse.some((one) => one && clocks.every((clock) => one.notAfter <= clock)))
		return true;
	if (!usesPeerPair)
		return false;
	// etcd does not start if a configured key pair is missing, even if no port uses it.
	if (peerCert === undefined || key === undefined)
		return true;
	if (isUnused('peer'))
		return false;
	if ((0,_certificates_common_name_js__WEBPACK_IMPORTED_MODULE_9__/* .isNameRejected */ .yA)(host, hosts) || clocks.every((clock) => peerCert.notBefore > clock))
		return true;
	const certificatePem = certificate?.text ?? '';
	// A certificate for the wrong addresses counts only if every host trusts its CA. Otherwise the member's own
	// CA file may be wrong, and a new certificate would not help.
	const isTrusted = (other) => (0,_pki_trust_js__WEBPACK_IMPORTED_MODULE_7__/* .isTrustedBy */ .Z8)(certificatePem, (0,_state_installation_js__WEBPACK_IMPORTED_MODULE_11__/* .peerCaOn */ .U$)(other));
	if (coversNoOwnAddress(host, peerCert) && hosts.every((other) => !other.files.ca || isTrusted(other)))
		return true;
	// The CAs that a process trusts are unknown if its CA file is missing or has changed since its start.
	// Assume that it trusts the certificate, so that only problems unrelated to the CA count.
	const caPems = hosts.map((other) => other.files.ca === undefined || !(0,_state_installation_js__WEBPACK_IMPORTED_MODULE_11__/* .installationOn */ .ae)(other).peerCa || other.process?.caChangedSince
		? peerCert.pem
		: (0,_state_installation_js__WEBPACK_IMPORTED_MODULE_11__/* .peerCaOn */ .U$)(other));
	const usages = requiredPeerUsages(host, hosts);
	return (0,_pki_verify_js__WEBPACK_IMPORTED_MODULE_8__/* .whyAllPeersReject */ .Mc)({ certificatePem, usages }, caPems, clocks) !== undefined;
};
const CERTIFICATE_UNUSABLE = {
	kind: 'certificate-unusable',
	problem: 'its certificate has expired, does not match its key, or is accepted by no member',
	next: 'run deploy, which renews it without a restart',
	advice: _plan_js__WEBPACK_IMPORTED_MODULE_10__/* .DEPLOY_FIRST_ADVICE */ .kN,
};
const requiredPeerUsages = (host, hosts) => {
	if ((0,_cluster_layout_policy_js__WEBPACK_IMPORTED_MODULE_0__/* .policyOn */ .Gn)(host).setsCertificate)
		return _pki_issue_js__WEBPACK_IMPORTED_MODULE_6__/* .MEMBER_USAGES */ .y;
	const peers = hosts.filter(({ member, hasMemberData }) => member !== host.member && hasMemberData);
	const isVerified = peers.length > 0 && peers.every((peer) => (0,_state_installation_js__WEBPACK_IMPORTED_MODULE_11__/* .peerCaOn */ .U$)(peer) !== '');
	const flags = (0,_state_installation_js__WEBPACK_IMPORTED_MODULE_11__/* .nextStartFlags */ .VP)(host);
	return isVerified && !(0,_etcd_settings_tls_js__WEBPACK_IMPORTED_MODULE_3__/* .listensOnlyPlain */ .tD)(flags, 'peer') ? (0,_etcd_settings_tls_js__WEBPACK_IMPORTED_MODULE_3__/* .peerCertificateUsages */ .Iz)(flags) : [];
};
const coversAddress = ({ x509 }, address) => ((0,_cluster_member_js__WEBPACK_IMPORTED_MODULE_13__/* .isIpAddress */ .oX)(address) ? x509.checkIP(address) : x509.checkHost(address)) !== undefined;
const coversNoOwnAddress = (host, certificate) => {
	// `names` marks a certificate that an earlier step has yet to issue, whose text is only a placeholder.
	if (!(0,_cluster_layout_policy_js__WEBPACK_IMPORTED_MODULE_0__/* .policyOn */ .Gn)(host).setsAddresses || 'names' in (host.files.peerCertificate ?? {}))
		return false;
	const urls = (0,_etcd_settings_settings_js__WEBPACK_IMPORTED_MODULE_2__/* .serviceSettings */ .xw)(host)?.urls('initial-advertise-peer-urls', 'listen-peer-urls', 'advertise-client-urls');
	const names = (urls ?? []).map((url) => (0,_cluster_member_js__WEBPACK_IMPORTED_MODULE_13__/* .bareHost */ .n0)((0,_cluster_member_js__WEBPACK_IMPORTED_MODULE_13__/* .urlHostname */ .ry)(url)));
	return names.length > 0 && !names.some((name) => coversAddress(certificate, name));
};
const uncoveredSourceAddresses = ({ files, rejectedFrom = [] }) => {
	const { ips = [] } = (0,_pki_certificate_js__WEBPACK_IMPORTED_MODULE_4__/* .readCertificate */ .w$)(files.peerCertificate?.text ?? '')?.sans ?? {};
	return (0,_pki_der_js__WEBPACK_IMPORTED_MODULE_5__/* .splitSansByKind */ .DS)(rejectedFrom).ips.filter((address) => !ips.includes(address));
};
const hostTime = ({ clockSkewMs }, now) => new Date(now.getTime() + clockSkewMs);
const unreachedPeers = (desired, observed, member) => {
	const { connectedPeerIds } = (0,_state_hosts_js__WEBPACK_IMPORTED_MODULE_14__/* .hostOf */ .w)(observed, member);
	if (connectedPeerIds === undefined || observed.cluster === undefined)
		return [];
	const { members: listed, statuses } = observed.cluster;
	const isUp = ({ name }) => statuses?.some((status) => status.member === name) ??
		(0,_state_hosts_js__WEBPACK_IMPORTED_MODULE_14__/* .hostOf */ .w)(observed, { ...member, name }).service.activeState === 'active';
	return desired.members.filter((other) => {
		const id = listed.find(({ name }) => name === other.name)?.id;
		return other.name !== member.name && id !== undefined && isUp(other) && !connectedPeerIds.includes(id);
	});
};
const peerProxyVariable = (observed, member, others) => {
	const { environment } = (0,_state_hosts_js__WEBPACK_IMPORTED_MODULE_14__/* .hostOf */ .w)(observed, member);
	const variables = (environment && (0,_etcd_settings_environment_js__WEBPACK_IMPORTED_MODULE_1__/* .processVariables */ .vO)(environment)) ?? [];
	return others.flatMap(({ peerUrl }) => {
		const port = Number(/:(\d+)$/.exec(peerUrl)?.[1]);
		return (0,_etcd_settings_environment_js__WEBPACK_IMPORTED_MODULE_1__/* .proxyFor */ .iJ)(variables, { address: (0,_cluster_addresses_js__WEBPACK_IMPORTED_MODULE_15__/* .peerAddressOf */ .uN)({ peerUrl }), port }) ?? [];
	})[0];
};
const proxyReasons = (desired, observed, member) => {
	if (desired.etcd.keepProxy)
		return [];
	const unreached = unreachedPeers(desired, observed, member);
	const proxy = peerProxyVariable(observed, member, unreached);
	return proxy === undefined
		? []
		: [`runs with ${(0,_etcd_settings_environment_js__WEBPACK_IMPORTED_MODULE_1__/* .formatVariable */ .Sz)(proxy)}, and has no outgoing connection to ${namesWithCommas(unreached)}`];
};
const linksFixedByRestartOf = (desired, observed, member) => {
	const settings = (0,_etcd_settings_settings_js__WEBPACK_IMPORTED_MODULE_2__/* .runningSettings */ .t)((0,_state_hosts_js__WEBPACK_IMPORTED_MODULE_14__/* .hostOf */ .w)(observed, member));
	if (settings !== undefined && !(0,_etcd_settings_settings_js__WEBPACK_IMPORTED_MODULE_2__/* .listensForPeersOf */ .OJ)(settings, member))
		return 'both-ways';
	return proxyReasons(desired, observed, member).length > 0 ? 'outgoing' : undefined;
};
const proxyWarnings = (desired, observed, member) => {
	if (proxyReasons(desired, observed, member).length > 0)
		return [];
	const proxy = peerProxyVariable(observed, member, desired.members.filter(({ name }) => name !== member.name));
	if (proxy === undefined)
		return [];
	const outlook = desired.etcd.keepProxy
		? 'it stays because keep-proxy is set'
		: 'its next restart removes the variable';
	return [
		`${member.name} runs with ${(0,_etcd_settings_environment_js__WEBPACK_IMPORTED_MODULE_1__/* .formatVariable */ .Sz)(proxy)}: connections to its peers are made through that proxy; ${outlook}`,
	];
};
const linkFindings = (desired, observed, fixedByRestart, exempt = []) => {
	const withUncoveredSource = desired.members.flatMap(({ name }) => (0,_findings_js__WEBPACK_IMPORTED_MODULE_12__/* .when */ .z)(uncoveredSourceAddresses((0,_state_hosts_js__WEBPACK_IMPORTED_MODULE_14__/* .hostOf */ .w)(observed, { name })).length > 0, name));
	const unreached = new Map(desired.members.map((member) => [member.name, unreachedPeers(desired, observed, member)]));
	const isUnreached = (from, to) => unreached.get(from)?.some(({ name }) => name === to) ?? false;
	return desired.members.flatMap(({ name }) => {
		const others = (unreached.get(name) ?? []).filter((other) => {
			if (exempt.includes(name) || exempt.includes(other.name))
				return false;
			// The peer whose certificate lacks its source address gets the finding.
			const isOtherAtFault = withUncoveredSource.includes(other.name) && !withUncoveredSource.includes(name);
			if (isOtherAtFault && unreached.get(other.name)?.length)
				return false;
			const [isFixed, isOtherFixed] = [fixedByRestart.has(name), fixedByRestart.has(other.name)];
			if (isFixed && isOtherFixed)
				return false;
			return isUnreached(other.name, name) || !(isFixed || fixedByRestart.get(other.name) === 'both-ways');
		});
		if (others.length === 0)
			return [];
		return {
			kind: 'peer-link-missing',
			about: (0,_plan_js__WEBPACK_IMPORTED_MODULE_10__/* .aboutMembers */ .zp)(name),
			problem: `has no outgoing connection to ${namesWithCommas(others)}`,
			next: LINK_ADVICE,
			...rejectedSourceCause((0,_state_hosts_js__WEBPACK_IMPORTED_MODULE_14__/* .hostOf */ .w)(observed, { name })),
		};
	});
};
const rejectedSourceCause = (host) => {
	const from = uncoveredSourceAddresses(host).join(', ');
	return from === ''
		? {}
		: {
			kind: 'source-address-rejected',
			problem: `connects to the other members from ${from}, and they reject it because its certificate does not cover that address`,
			next: `add ${from} to certificate-sans, or have its host use the address in hosts as its source`,
		};
};
const LINK_ADVICE = 'search its journal for "dial"; check firewalls and routes to their peer port, and whether its environment sets a proxy';
const namesWithCommas = (members) => members.map(({ name }) => name).join(', ');


/***/ }),

/***/ 89757:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {

__webpack_require__.d(__webpack_exports__, {
$: function() { return /* binding */ inheritedListenerFindings; },
X: function() { return /* binding */ plainWildcardFindings; }
});
var _cluster_addresses_js__WEBPACK_IMPORTED_MODULE_4__ = __webpack_require__(52718);
var _cluster_desired_js__WEBPACK_IMPORTED_MODULE_3__ = __webpack_require__(90672);
var _etcd_flags_flags_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(25813);
var _etcd_settings_in_force_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(87357);
var _findings_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(77913);





const plainWildcardPorts = (urls = '') => (0,_etcd_settings_in_force_js__WEBPACK_IMPORTED_MODULE_1__/* .socketsIn */ .GJ)(urls).flatMap(({ isPlain, address, port }) => (0,_findings_js__WEBPACK_IMPORTED_MODULE_2__/* .when */ .z)(isPlain && (0,_etcd_settings_in_force_js__WEBPACK_IMPORTED_MODULE_1__/* .isEveryAddress */ .SW)(address), port));
const plainWildcardFindings = (member, flags, derivedFrom) => {
	const opened = flags.filter(({ name, value }) => name.startsWith('listen-') &&
		plainWildcardPorts(value).length > plainWildcardPorts((0,_cluster_desired_js__WEBPACK_IMPORTED_MODULE_3__/* .lastFlag */ .p3)(derivedFrom, name)).length);
	if (opened.length === 0 || member.listen?.includes(_cluster_addresses_js__WEBPACK_IMPORTED_MODULE_4__/* .EVERY_ADDRESS */ .rI))
		return [];
	const ports = opened.flatMap(({ value }) => plainWildcardPorts(value));
	return [
		{
			kind: 'flag-unsafe',
			problem: `would listen without TLS on all interfaces (${ports.length === 1 ? 'port' : 'ports'} ${ports.join(' and ')}), because hosts gives it by a name, and etcd listens only at IP addresses`,
			next: opened.every(({ name }) => name === 'listen-peer-urls')
				? 'write peer= with its private IP address in its line of hosts'
				: `write listen= with its private IP address in its line of hosts; or, if a firewall guards it, listen=${_cluster_addresses_js__WEBPACK_IMPORTED_MODULE_4__/* .EVERY_ADDRESS */ .rI}`,
		},
	];
};
const inheritedListenerFindings = (desired, member) => {
	const templates = (0,_etcd_flags_flags_js__WEBPACK_IMPORTED_MODULE_0__/* .inheritedSettingsOf */ .BI)(desired, member)?.urls ?? [];
	if (templates.length === 0)
		return [];
	const flags = (0,_etcd_flags_flags_js__WEBPACK_IMPORTED_MODULE_0__/* .memberFlags */ .mR)(desired, member).filter(({ name }) => (0,_cluster_desired_js__WEBPACK_IMPORTED_MODULE_3__/* .lastFlag */ .p3)(templates, name) !== undefined);
	return plainWildcardFindings(member, flags, templates);
};


/***/ }),

/***/ 76481:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {

__webpack_require__.d(__webpack_exports__, {
FV: function() { return /* binding */ pruneAdvice; },
ie: function() { return /* binding */ isUp; },
wJ: function() { return /* binding */ surplusMemberFinding; }
});
var _state_current_member_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(68763);
var _state_member_list_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(98872);


const surplusMemberFinding = (desired, observed, row) => ({
	kind: 'not-in-hosts',
	about: { kind: 'listed-member', row },
	problem: 'is in the member list but not in hosts',
	next: 'add its host to hosts to keep it; to remove it, add its host with leave at the end of the line, or, if that host is permanently lost, set prune to true',
	...((0,_state_member_list_js__WEBPACK_IMPORTED_MODULE_1__/* .oldPortAdvice */ .Nu)(desired, row) ?? pruneAdvice(observed, row)),
});
const pruneAdvice = (observed, row) => {
	const advice = { set: { prune: 'true' } };
	if (row.name === '') {
		return {
			next: 'set prune to true to remove it from the member list; to keep it, add its host to hosts, with the address that is listed',
			advice,
		};
	}
	const host = observed.hosts.find(({ member }) => member === row.name);
	if (!host || host.hasMemberData || (0,_state_current_member_js__WEBPACK_IMPORTED_MODULE_0__/* .ourMemberHoldsData */ .fm)(host) || isUp(observed, row))
		return undefined;
	return {
		next: 'it is down, and its name is in hosts with another address and no data: set prune to true to remove it, or write the listed address',
		advice,
	};
};
const isUp = ({ cluster, hosts }, { id, name }) => cluster?.statuses?.some(({ member }) => member === name) === true ||
	cluster?.answering?.includes(id) === true ||
	hosts.some(({ connectedPeerIds }) => connectedPeerIds?.includes(id) === true);


/***/ }),

/***/ 87924:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {

__webpack_require__.d(__webpack_exports__, {
$r: function() { return /* binding */ comparisonNotes; },
ED: function() { return /* binding */ refusalWithoutSource; },
EF: function() { return /* binding */ describeExtent; },
I: function() { return /* binding */ divergenceWarnings; },
I_: function() { return /* binding */ agreeingMajority; },
V6: function() { return /* binding */ snapshotSources; },
W6: function() { return /* binding */ planBackup; },
Z$: function() { return /* binding */ snapshotClusterFindings; },
pb: function() { return /* binding */ restoreReleaseWarnings; }
});
var _cluster_observed_js__WEBPACK_IMPORTED_MODULE_19__ = __webpack_require__(96556);
var _cluster_status_answers_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(51286);
var _cluster_status_alarms_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(1991);
var _cluster_status_divergence_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(78663);
var _cluster_status_raft_members_js__WEBPACK_IMPORTED_MODULE_3__ = __webpack_require__(94772);
var _cluster_version_js__WEBPACK_IMPORTED_MODULE_22__ = __webpack_require__(98898);
var _etcd_releases_upgrade_js__WEBPACK_IMPORTED_MODULE_4__ = __webpack_require__(74593);
var _text_js__WEBPACK_IMPORTED_MODULE_20__ = __webpack_require__(48992);
var _blocked_js__WEBPACK_IMPORTED_MODULE_5__ = __webpack_require__(81199);
var _checks_alarms_js__WEBPACK_IMPORTED_MODULE_6__ = __webpack_require__(86439);
var _checks_authentication_js__WEBPACK_IMPORTED_MODULE_7__ = __webpack_require__(16905);
var _checks_checks_js__WEBPACK_IMPORTED_MODULE_8__ = __webpack_require__(53671);
var _checks_database_js__WEBPACK_IMPORTED_MODULE_9__ = __webpack_require__(5792);
var _findings_js__WEBPACK_IMPORTED_MODULE_21__ = __webpack_require__(77913);
var _members_outdated_list_js__WEBPACK_IMPORTED_MODULE_10__ = __webpack_require__(45612);
var _plan_js__WEBPACK_IMPORTED_MODULE_11__ = __webpack_require__(48720);
var _release_upgrade_js__WEBPACK_IMPORTED_MODULE_12__ = __webpack_require__(77449);
var _stages_planned_work_js__WEBPACK_IMPORTED_MODULE_13__ = __webpack_require__(32459);
var _stages_planners_js__WEBPACK_IMPORTED_MODULE_14__ = __webpack_require__(27191);
var _stages_retention_js__WEBPACK_IMPORTED_MODULE_18__ = __webpack_require__(51789);
var _stages_snapshot_host_js__WEBPACK_IMPORTED_MODULE_15__ = __webpack_require__(5878);
var _state_member_list_js__WEBPACK_IMPORTED_MODULE_16__ = __webpack_require__(98872);
var _old_data_js__WEBPACK_IMPORTED_MODULE_17__ = __webpack_require__(7886);























const REFUSED = 'no snapshot can be taken';
const PURPOSE = 'take a snapshot';
const planBackup = (desired, observed) => {
	const { cluster } = observed;
	const agreeing = cluster && agreeingMajority(cluster);
	const refusal = agreeing ? undefined : (0,_blocked_js__WEBPACK_IMPORTED_MODULE_5__/* .refusalOfDivergence */ .SM)(observed);
	if (refusal !== undefined)
		return refusal;
	const outdated = (0,_members_outdated_list_js__WEBPACK_IMPORTED_MODULE_10__/* .membersWithOutdatedList */ .Y)(observed);
	const healthy = (cluster ? snapshotSources(desired, observed, cluster) : []).filter(({ member }) => agreeing?.includes(member.name) ?? true);
	// A member whose raft uses an outdated member list may have missed writes.
	const isOutdated = ({ member }) => outdated.some((entry) => entry.member === member.name);
	const sources = (0,_stages_snapshot_host_js__WEBPACK_IMPORTED_MODULE_15__/* .inBackupOrder */ .cn)((0,_checks_database_js__WEBPACK_IMPORTED_MODULE_9__/* .preferringIntactData */ .EM)(healthy), observed).toSorted((a, b) => Number(isOutdated(a)) - Number(isOutdated(b)));
	if (cluster === undefined || sources.length === 0) {
		const ifDown = 'there is no healthy member to take a snapshot from';
		return refusalWithoutSource(desired, observed, { purpose: PURPOSE, ifDenied: REFUSED, ifDown });
	}
	const obstacles = sources.map((one) => snapshotHostFindings(desired, observed, one));
	const chosen = obstacles.findIndex((ofHost) => ofHost.length === 0);
	const source = sources[chosen];
	const findings = [...snapshotClusterFindings(observed, cluster), ...(source ? [] : obstacles.flat())];
	if (source === undefined || findings.length > 0)
		return (0,_blocked_js__WEBPACK_IMPORTED_MODULE_5__/* .blocked */ .Z5)(REFUSED, { findings });
	const { name } = source.member;
	const others = sources.filter((one) => one !== source);
	const snapshotOn = {
		member: name,
		reason: !source.isLeader
			? 'it is a follower'
			: others.length === 0
				? 'no other member is healthy'
				: others.every(isOutdated)
					? 'all others use an outdated member list'
					: chosen > 0
						? 'a follower cannot store it'
						: 'the previous snapshot is on the follower',
	};
	const { removals, ...oldDataPlan } = (0,_old_data_js__WEBPACK_IMPORTED_MODULE_17__/* .planOldDataRemoval */ .P)(desired, observed);
	const warnings = [
		...oldDataPlan.warnings,
		...obstacles
			.slice(0, chosen)
			.flat()
			.map((finding) => `the backup goes to ${name} instead: ${(0,_blocked_js__WEBPACK_IMPORTED_MODULE_5__/* .describeFinding */ .jb)(finding)}`),
		...backupWarnings(observed, cluster),
		...divergenceWarnings(cluster, agreeing ?? []),
		...restoreReleaseWarnings(source.status.version),
		...outdated.map(({ member, says }) => `${member} ${says}; ${_cluster_status_raft_members_js__WEBPACK_IMPORTED_MODULE_3__/* .OUTDATED_LIST_ADVICE */ .Pi}`),
	];
	const notes = [...comparisonNotes(observed, name), ...(0,_stages_retention_js__WEBPACK_IMPORTED_MODULE_18__/* .otherClustersNotes */ .x)(observed)];
	return {
		kind: 'ready',
		stages: (0,_stages_planners_js__WEBPACK_IMPORTED_MODULE_14__/* .planStages */ .VC)({ ..._stages_planned_work_js__WEBPACK_IMPORTED_MODULE_13__/* .NO_WORK */ .I, desired, observed, snapshotOn, removals, skipsVerify: false }),
		summary: `take a snapshot of ${(0,_cluster_observed_js__WEBPACK_IMPORTED_MODULE_19__/* .clusterNamed */ .Q)(cluster.clusterId)} on ${name}, without a restart`,
		units: [],
		clusterId: cluster.clusterId,
		...(notes.length > 0 && { notes }),
		...(warnings.length > 0 && { warnings }),
	};
};
const describeExtent = ({ keys }) => keys === undefined ? '' : ` (compared ${(0,_text_js__WEBPACK_IMPORTED_MODULE_20__/* .count */ .U9)(keys, 'key')})`;
const comparisonNotes = ({ source: comparison }, member) => [
	...(comparison?.kind === 'same'
		? [`${comparison.members.join(', ')} hold the same data${describeExtent(comparison)}`]
		: []),
	...(comparison?.kind === 'unknown'
		? [`the data of ${member} cannot be compared: ${comparison.reason}`]
		: []),
];
const agreeingMajority = (cluster) => {
	const { divergence, statuses = [] } = cluster;
	const majority = divergence?.sides.find(({ members }) => 2 * members.length > (0,_cluster_status_answers_js__WEBPACK_IMPORTED_MODULE_0__/* .countVoters */ .Tu)(cluster.members))?.members;
	const hasEntriesUnknownToLeader = divergence?.shownBy === 'log';
	if (majority === undefined || hasEntriesUnknownToLeader)
		return undefined;
	if (divergence?.shownBy === 'hashes' && !divergence.historiesDiffer)
		return majority;
	const topRevision = (inMajority) => {
		const side = statuses.filter(({ member }) => majority.includes(member) === inMajority);
		return BigInt((0,_cluster_status_divergence_js__WEBPACK_IMPORTED_MODULE_2__/* .highestRevision */ .se)(side.map(({ revision = '0' }) => revision)));
	};
	return topRevision(true) > topRevision(false) ? majority : undefined;
};
const divergenceWarnings = ({ divergence }, agreeing) => {
	if (divergence === undefined)
		return [];
	const outvoted = divergence.sides
		.flatMap(({ members }) => members)
		.filter((name) => !agreeing.includes(name));
	return [
		`${_cluster_status_divergence_js__WEBPACK_IMPORTED_MODULE_2__/* .DIVERGED */ .TL}: ${(0,_cluster_status_divergence_js__WEBPACK_IMPORTED_MODULE_2__/* .describeDivergence */ .SB)(divergence)}; the backup skips ${outvoted.join(', ')} and has the data of the majority, and no older snapshot is deleted until the members agree; see docs/troubleshooting.md, "The members hold different data"`,
	];
};
const restoreReleaseWarnings = (version) => (0,_findings_js__WEBPACK_IMPORTED_MODULE_21__/* .when */ .z)(!(0,_etcd_releases_upgrade_js__WEBPACK_IMPORTED_MODULE_4__/* .canBumpRevision */ .qK)(version), `restore cannot use etcd ${version}, whose tools cannot raise the revision: restoring this snapshot will need etcd ${_etcd_releases_upgrade_js__WEBPACK_IMPORTED_MODULE_4__/* .BUMPS_SINCE */ .pL[(0,_cluster_version_js__WEBPACK_IMPORTED_MODULE_22__/* .minorOf */ .Hs)(version)]} or later`);
const snapshotSources = ({ members }, { hosts }, cluster) => members.flatMap((member) => {
	const host = hosts.find((one) => one.member === member.name);
	const status = cluster.statuses?.find((one) => one.member === member.name);
	const inOtherCluster = cluster.elsewhere?.some((one) => one.member === member.name) === true;
	const isLearner = (0,_state_member_list_js__WEBPACK_IMPORTED_MODULE_16__/* .findListedMember */ .TB)(cluster, member.peerUrl)?.isLearner === true;
	const seesLeader = status?.raft !== undefined;
	if (host === undefined || !seesLeader || inOtherCluster || isLearner)
		return [];
	return { member, host, status, isLeader: status.isLeader };
});
const refusalWithoutSource = ({ members }, observed, { purpose, ifDenied, ifDown }) => {
	const denied = (0,_checks_authentication_js__WEBPACK_IMPORTED_MODULE_7__/* .authenticationFindings */ .NJ)(observed, purpose);
	const down = members.flatMap(({ name }) => (0,_checks_authentication_js__WEBPACK_IMPORTED_MODULE_7__/* .deniesAccess */ .$l)(observed, name) ? [] : downFinding(observed, name));
	return (0,_blocked_js__WEBPACK_IMPORTED_MODULE_5__/* .blocked */ .Z5)(denied.length > 0 ? ifDenied : ifDown, { findings: [...denied, ...down] });
};
const downFinding = ({ hosts, silentMembers = [] }, name) => {
	const state = hosts.find(({ member }) => member === name)?.service.activeState;
	const reason = silentMembers.find(({ member }) => member === name)?.reason;
	const problem = state === undefined
		? 'its host could not be reached'
		: state === 'active'
			? `does not answer, or sees no leader${reason === undefined ? '' : `: ${reason}`}`
			: `its service is ${state}`;
	const next = 'bring it back first';
	return { kind: 'member-down', about: (0,_plan_js__WEBPACK_IMPORTED_MODULE_11__/* .aboutMembers */ .zp)(name), problem, next, down: state !== undefined };
};
const snapshotClusterFindings = (observed, cluster, purpose = PURPOSE) => [
	...(cluster.elsewhere ?? []).map(({ member, clusterId }) => ({
		kind: 'several-clusters',
		about: (0,_plan_js__WEBPACK_IMPORTED_MODULE_11__/* .aboutMembers */ .zp)(member),
		problem: `belongs to ${(0,_cluster_observed_js__WEBPACK_IMPORTED_MODULE_19__/* .clusterNamed */ .Q)(clusterId)}, and the others to ${(0,_cluster_observed_js__WEBPACK_IMPORTED_MODULE_19__/* .clusterNamed */ .Q)(cluster.clusterId)}`,
		next: 'list only the members of one cluster in hosts',
	})),
	...(0,_checks_alarms_js__WEBPACK_IMPORTED_MODULE_6__/* .alarmFindings */ .u)({ ...cluster, alarms: cluster.alarms?.filter(({ alarm }) => alarm === 'CORRUPT') ?? [] }),
	...(0,_checks_authentication_js__WEBPACK_IMPORTED_MODULE_7__/* .authenticationFindings */ .NJ)(observed, purpose),
];
const sendsDeletedDatabase = (version) => !(0,_cluster_version_js__WEBPACK_IMPORTED_MODULE_22__/* .isDowngrade */ .qk)([(0,_cluster_version_js__WEBPACK_IMPORTED_MODULE_22__/* .minorOf */ .Hs)(version) === '3.6' ? '3.6.15' : '3.5.30'], version);
const snapshotHostFindings = (desired, observed, { member, host, status: { dbSize = 0, version } }) => (0,_findings_js__WEBPACK_IMPORTED_MODULE_21__/* .withSubject */ .t)((0,_plan_js__WEBPACK_IMPORTED_MODULE_11__/* .aboutMembers */ .zp)(member.name), [
	...(0,_checks_checks_js__WEBPACK_IMPORTED_MODULE_8__/* .checkHost */ .RC)({ desired, observed, host, tasks: new Set(['backup']), snapshotDbSize: dbSize }),
	// `isRewritable`: the database file was deleted under the running etcd, but the WAL was not.
	...(host.deletedOpenFile?.isRewritable && !sendsDeletedDatabase(version)
		? (0,_checks_database_js__WEBPACK_IMPORTED_MODULE_9__/* .deletedDataFindings */ .EZ)(desired, observed, host)
		: []),
	// A backup installs no release, so the host must already have the tool that verifies snapshots.
	...(0,_release_upgrade_js__WEBPACK_IMPORTED_MODULE_12__/* .snapshotToolFindings */ .Z6)({ ...desired, release: { ...desired.release, isRetained: true } }, { host, version }, `run deploy with version ${version}, which installs it`),
]);
const backupWarnings = ({ hosts, silentMembers = [] }, { alarms = [], statuses = [] }) => [
	...hosts
		.filter(({ member, service }) => service.activeState !== 'active' && !silentMembers.some((one) => one.member === member))
		.map(({ member, service }) => `${member} is down: its service is ${service.activeState}`),
	...silentMembers.map(({ member, reason }) => `${member} does not answer: ${reason}`),
	...alarms.map((alarm) => `the cluster has raised ${(0,_cluster_status_alarms_js__WEBPACK_IMPORTED_MODULE_1__/* .describeAlarm */ .Dd)(alarm)}`),
	...[(0,_cluster_version_js__WEBPACK_IMPORTED_MODULE_22__/* .describeMixedVersions */ .GJ)(statuses) ?? []].flat(),
];


/***/ }),

/***/ 7886:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {

__webpack_require__.d(__webpack_exports__, {
J: function() { return /* binding */ chooseOldData; },
P: function() { return /* binding */ planOldDataRemoval; }
});
var _cluster_data_snapshots_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(25974);
var _cluster_sizes_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(49024);
var _failure_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(1633);
var _message_js__WEBPACK_IMPORTED_MODULE_5__ = __webpack_require__(9568);
var _text_js__WEBPACK_IMPORTED_MODULE_4__ = __webpack_require__(48992);
var _time_format_js__WEBPACK_IMPORTED_MODULE_3__ = __webpack_require__(56622);






const chooseOldData = (found, { folder, member }) => {
	const refuse = (why, next) => {
		throw new _failure_js__WEBPACK_IMPORTED_MODULE_2__/* .Failure */ .HR({ what: `cannot restore from ${folder}`, why, next });
	};
	const listed = member === undefined ? found : found.filter((one) => one.member === member);
	const named = listed.filter(({ name, path }) => folder === name || folder === path);
	const first = named.find(({ clusterId }) => clusterId !== '') ??
		named[0] ??
		refuse(member === undefined ? 'no host has this data' : `${member} does not have this data`, 'set restore-from to a name or a path that the snapshots operation lists');
	const copies = listed
		.filter((one) => named.includes(one) || (one.time === first.time && one.clusterId === first.clusterId))
		.filter(({ index }) => index !== '');
	if (copies.some(({ clusterId }) => clusterId !== '' && clusterId !== first.clusterId))
		refuse('the hosts have data of several clusters under this name', `choose one: ${first.member}:${first.path}`);
	const [chosen, ...others] = copies.toSorted((a, b) => Number(BigInt(b.index) - BigInt(a.index)));
	return chosen
		? { chosen, others }
		: refuse('it has only a WAL, or its database cannot be read', 'use other data or a snapshot');
};
const whyOldDataMustStay = (observed) => {
	const { hosts, cluster, source: comparison, oldData } = observed;
	const unfinished = hosts.find(({ restoring, unconfirmed }) => restoring ?? unconfirmed);
	if (unfinished)
		return `${unfinished.restoring ? 'a restore' : 'a change'} is unfinished on ${unfinished.member}`;
	const down = hosts.find(({ service }) => service.activeState !== 'active');
	if (down)
		return `${down.member} is down`;
	if (oldData?.unread.length)
		return `${oldData.unread.join(', ')} could not be inspected`;
	if (cluster?.divergence)
		return 'the members hold different data';
	const isAlone = cluster?.members.length === 1;
	return isAlone || comparison?.kind === 'same' ? undefined : 'the data of the members could not be compared';
};
const planOldDataRemoval = ({ removeOldDataMs: maxAgeMs }, observed) => {
	if (maxAgeMs === undefined || observed.oldData === undefined)
		return { removals: [], warnings: [] };
	const { found, services, now } = observed.oldData;
	const expired = found.filter((one) => (0,_cluster_data_snapshots_js__WEBPACK_IMPORTED_MODULE_0__/* .ageAt */ .h_)(one, now) > maxAgeMs);
	const reason = expired.length > 0 ? whyOldDataMustStay(observed) : undefined;
	if (reason)
		return { removals: [], warnings: [`remove-old-data deletes nothing, because ${reason}`] };
	const removals = Object.entries(services).flatMap(([member, serviceName]) => {
		const deletable = expired.filter((one) => one.member === member && !one.isShared);
		const size = (0,_cluster_sizes_js__WEBPACK_IMPORTED_MODULE_1__/* .inMebibytes */ .Ko)(deletable.reduce((sum, one) => sum + one.size, 0));
		const reason = `${(0,_text_js__WEBPACK_IMPORTED_MODULE_4__/* .count */ .U9)(deletable.length, 'folder')} with ${size}, renamed more than ${(0,_time_format_js__WEBPACK_IMPORTED_MODULE_3__/* .formatAge */ .nV)(maxAgeMs)} ago`;
		return deletable.length === 0
			? []
			: { member, serviceName, paths: deletable.map(({ path }) => path).sort(), reason };
	});
	const warnings = expired
		.filter(({ isShared }) => isShared)
		.map(({ member, path }) => (0,_message_js__WEBPACK_IMPORTED_MODULE_5__/* .ofMember */ .mB)(member, `${(0,_text_js__WEBPACK_IMPORTED_MODULE_4__/* .visibleLine */ .P8)(path)} stays, because another service has used that directory too; remove it manually if nobody needs it`));
	return { removals, warnings };
};


/***/ }),

/***/ 30612:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {

__webpack_require__.d(__webpack_exports__, {
C6: function() { return /* binding */ directoryDifferences; },
G: function() { return /* binding */ certificateDifferences; },
g6: function() { return /* binding */ differencesOf; },
mR: function() { return /* binding */ releaseDifferences; }
});
/* unused harmony export processDifferences */
var _cluster_paths_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(5778);
var _cluster_version_js__WEBPACK_IMPORTED_MODULE_8__ = __webpack_require__(98898);
var _pki_certificate_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(14839);
var _pki_issue_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(79863);
var _pki_review_js__WEBPACK_IMPORTED_MODULE_3__ = __webpack_require__(57054);
var _pki_trust_js__WEBPACK_IMPORTED_MODULE_4__ = __webpack_require__(69818);
var _certificates_predicted_certificate_js__WEBPACK_IMPORTED_MODULE_5__ = __webpack_require__(62218);
var _findings_js__WEBPACK_IMPORTED_MODULE_7__ = __webpack_require__(77913);
var _unit_js__WEBPACK_IMPORTED_MODULE_6__ = __webpack_require__(6784);









const certificateDifferences = (desired, member, host, now) => [
	...caDifferences(desired, host.files.ca),
	...leafDifferences(desired, member, host, now),
	...servedCertificateDifferences(desired, member, host),
	...keyDifferences(desired, host.files.serverKey),
];
const caDifferences = ({ certificates, layout }, file) => {
	const path = (0,_cluster_paths_js__WEBPACK_IMPORTED_MODULE_0__/* .tlsFilePaths */ .kT)(layout).ca;
	if (file === undefined)
		return [{ aspect: 'ca', detail: `there is no ${path}` }];
	// Without `ca-cert`, any CA is accepted.
	if (certificates.caPem === '' || (0,_pki_trust_js__WEBPACK_IMPORTED_MODULE_4__/* .sameCaBundle */ .L6)(file.text, certificates.caPem))
		return [];
	return [{ aspect: 'ca', detail: `${path} ${describeCaMismatch(file.text, certificates)}` }];
};
const describeCaMismatch = (text, { caPem, caChange }) => {
	const [lacks, surplus] = [(0,_pki_trust_js__WEBPACK_IMPORTED_MODULE_4__/* .caNamesMissingFrom */ .p6)(caPem, text), (0,_pki_trust_js__WEBPACK_IMPORTED_MODULE_4__/* .caNamesMissingFrom */ .p6)(text, caPem)];
	if (caChange === undefined || lacks.length + surplus.length === 0) {
		return 'holds other CA certificates than ca-cert';
	}
	return [
		...(0,_findings_js__WEBPACK_IMPORTED_MODULE_7__/* .when */ .z)(lacks.length > 0, `does not hold ${lacks.join(', ')} yet`),
		...(0,_findings_js__WEBPACK_IMPORTED_MODULE_7__/* .when */ .z)(surplus.length > 0, `still holds ${surplus.join(', ')}`),
	].join(', and ');
};
const leafDifferences = ({ members, certificates, layout }, member, { files: { ca, serverCertificate: certificate } }, now) => {
	const path = (0,_cluster_paths_js__WEBPACK_IMPORTED_MODULE_0__/* .tlsFilePaths */ .kT)(layout).serverCertificate;
	if (certificate === undefined)
		return [{ aspect: 'certificate', detail: `there is no ${path}` }];
	const predictedReasons = (0,_certificates_predicted_certificate_js__WEBPACK_IMPORTED_MODULE_5__/* .whyReplacePredictedCertificate */ .IJ)(certificate, { members, certificates }, member);
	if (predictedReasons)
		return predictedReasons.map((reason) => ({ aspect: 'certificate', detail: `${path} ${reason}` }));
	const trustedPem = certificates.caPem || (ca?.text ?? '');
	return (0,_pki_review_js__WEBPACK_IMPORTED_MODULE_3__/* .reviewCertificate */ ._)({
		pem: certificate.text,
		caPem: certificates.caChange?.step === 'trust' ? trustedPem : (certificates.issuerPem ?? trustedPem),
		trustedPem,
		wanted: (0,_pki_issue_js__WEBPACK_IMPORTED_MODULE_2__/* .memberCertificateRequest */ .vK)({ member, members, certificates }),
		now,
		renewBeforeMs: certificates.renewBeforeMs,
	}).map((reason) => ({ aspect: 'certificate', detail: `${path} ${reason}` }));
};
const servedCertificateDifferences = ({ layout }, { clientUrl, peerUrl }, { files, handshake, service, keyPairError }) => {
	const path = (0,_cluster_paths_js__WEBPACK_IMPORTED_MODULE_0__/* .tlsFilePaths */ .kT)(layout).serverCertificate;
	if (keyPairError !== undefined) {
		const detail = `etcd exited because it cannot use its key with ${path}: ${keyPairError}`;
		return [{ aspect: 'certificate', detail }];
	}
	if (handshake === undefined)
		return [];
	const url = service.activeState === 'active' ? clientUrl : peerUrl;
	if (handshake.kind === 'broken') {
		const detail = `${url} aborts every TLS handshake: its key and ${path} may not match`;
		return [{ aspect: 'certificate', detail }];
	}
	const serial = (0,_pki_certificate_js__WEBPACK_IMPORTED_MODULE_1__/* .readCertificate */ .w$)(files.serverCertificate?.text ?? '')?.serial.replace(/^0+/, '');
	if (serial === undefined || serial === handshake.serial)
		return [];
	const detail = `${url} serves a certificate with serial ${handshake.serial}, and ${path} has ${serial}`;
	return [{ aspect: 'certificate', detail }];
};
const keyDifferences = ({ layout }, key) => {
	const path = (0,_cluster_paths_js__WEBPACK_IMPORTED_MODULE_0__/* .tlsFilePaths */ .kT)(layout).serverKey;
	if (key === undefined)
		return [{ aspect: 'certificate', detail: `there is no ${path}` }];
	return [
		...(0,_findings_js__WEBPACK_IMPORTED_MODULE_7__/* .when */ .z)(key.mode !== '600', { aspect: 'modes', detail: `${path} has mode 0${key.mode}, expected 0600` }),
		...(0,_findings_js__WEBPACK_IMPORTED_MODULE_7__/* .when */ .z)(key.owner !== layout.serviceUser, {
			aspect: 'modes',
			detail: `${path} belongs to ${key.owner}, expected ${layout.serviceUser}`,
		}),
	];
};
const directoryDifferences = ({ layout }, host) => [
	...privateDirectoryDifferences(layout.dataDir, host.dataDir, layout.serviceUser),
	...(host.walDir === undefined
		? []
		: privateDirectoryDifferences(layout.walDir, host.walDir, layout.serviceUser)),
];
const privateDirectoryDifferences = (path, directory, owner) => {
	if (!directory.exists)
		return [{ aspect: 'data', detail: `there is no ${path}` }];
	return [
		...(0,_findings_js__WEBPACK_IMPORTED_MODULE_7__/* .when */ .z)(directory.mode !== '700', {
			aspect: 'directories',
			detail: `${path} has mode 0${directory.mode}, expected 0700`,
		}),
		...(0,_findings_js__WEBPACK_IMPORTED_MODULE_7__/* .when */ .z)(directory.owner !== owner, {
			aspect: 'directories',
			detail: `${path} belongs to ${directory.owner}, expected ${owner}`,
		}),
	];
};
const processDifferences = (desired, host, options) => {
	const { process, service } = host;
	const { release, layout } = desired;
	const isBootstrap = options.phase !== 'cluster';
	const etcd = host.binaries.etcd;
	const name = (0,_cluster_paths_js__WEBPACK_IMPORTED_MODULE_0__/* .unitName */ .Cq)(layout);
	const differs = (detail, aspect = 'process') => ({ aspect, detail });
	if (isBootstrap && process === undefined)
		return [];
	if (!isBootstrap && service.activeState !== 'active') {
		return [differs(`${name} is ${service.activeState} (${service.subState})`)];
	}
	const runsOtherBinary = process !== undefined && process.exeSha256 !== '' && process.exeSha256 !== etcd?.sha256;
	const runsOtherVersion = options.reportedVersion !== undefined && options.reportedVersion !== release.version;
	// If the unit is rewritten anyway, the next start brings the right flags.
	const flags = process === undefined || unitNeedsRestart(options)
		? []
		: (0,_unit_js__WEBPACK_IMPORTED_MODULE_6__/* .flagChanges */ .Ut)(process.argv, options.wanted, { isBootstrap });
	return [
		...(0,_findings_js__WEBPACK_IMPORTED_MODULE_7__/* .when */ .z)(etcd?.version === release.version && (runsOtherBinary || runsOtherVersion), differs(`runs a different binary than the one at ${(0,_cluster_paths_js__WEBPACK_IMPORTED_MODULE_0__/* .toolPath */ .Ou)(layout, 'etcd')}`)),
		...(0,_findings_js__WEBPACK_IMPORTED_MODULE_7__/* .when */ .z)(flags.length > 0, differs(`its flags differ from those in its unit: ${flags.join(', ')}`, 'flags')),
		// A bootstrap rewrites and reloads the unit once the member is active.
		...(0,_findings_js__WEBPACK_IMPORTED_MODULE_7__/* .when */ .z)(service.needsReload && options.phase !== 'formed' && !unitNeedsRestart(options), differs(`systemd has not read the latest ${name}, and it may run with an older one`)),
		...(0,_findings_js__WEBPACK_IMPORTED_MODULE_7__/* .when */ .z)(!isBootstrap && process?.caChangedSince === true, differs('runs with the CA it read before ca.pem was last changed')),
	];
};
const unitNeedsRestart = ({ unit }) => unit.some(({ needsNoRestart }) => needsNoRestart === undefined);
const FIRST_WITH_ETCDUTL = { major: 3, minor: 5, patch: 0 };
const releaseDifferences = ({ release, layout }, host) => {
	if (release.isRetained === true)
		return []; // Each member keeps the version that it has.
	const version = (0,_cluster_version_js__WEBPACK_IMPORTED_MODULE_8__/* .parseVersion */ .ot)(release.version);
	const withEtcdutl = version !== undefined && (0,_cluster_version_js__WEBPACK_IMPORTED_MODULE_8__/* .compareVersions */ .Zy)(version, FIRST_WITH_ETCDUTL) >= 0;
	const names = ['etcd', 'etcdctl', ...(0,_findings_js__WEBPACK_IMPORTED_MODULE_7__/* .when */ .z)(withEtcdutl, 'etcdutl')];
	const aspect = host.binaries.etcd?.version === release.version ? 'tools' : 'release';
	return names.flatMap((name) => {
		const binary = host.binaries[name];
		const path = (0,_cluster_paths_js__WEBPACK_IMPORTED_MODULE_0__/* .toolPath */ .Ou)(layout, name);
		if (binary === undefined)
			return [{ aspect, detail: `there is no ${path}` }];
		// A tool's version may be unknown, to avoid running it. The version of etcd itself is always read.
		if (binary.version === '' && name !== 'etcd')
			return [];
		if (binary.version === '')
			return [{ aspect, detail: `${path} does not run` }];
		return (0,_findings_js__WEBPACK_IMPORTED_MODULE_7__/* .when */ .z)(binary.version !== release.version, {
			aspect,
			detail: `${path}: ${binary.version} -> ${release.version}`,
		});
	});
};
const FIXED_BY = {
	starting: {
		user: 'start',
		release: 'start',
		tools: 'start',
		ca: 'start',
		certificate: 'start',
		modes: 'start',
		unit: 'start',
		flags: 'start',
		process: 'start',
	},
	formed: {
		// Only the next start needs the user.
		user: 'live-change',
		release: 'impossible',
		tools: 'impossible',
		ca: 'impossible',
		certificate: 'impossible',
		modes: 'impossible',
		directories: 'impossible',
		data: 'impossible',
		unit: 'impossible',
		flags: 'impossible',
		process: 'impossible',
	},
	cluster: {
		release: 'restart',
		tools: 'live-change',
		ca: 'restart',
		certificate: 'live-change',
		modes: 'live-change',
		directories: 'live-change',
		boot: 'live-change',
		unit: 'restart',
		flags: 'restart',
		process: 'restart',
	},
};
const differencesOf = (desired, member, host, { phase, unit: wanted, now, reportedVersion }) => {
	const isBootstrap = phase !== 'cluster';
	const unit = (0,_unit_js__WEBPACK_IMPORTED_MODULE_6__/* .unitDifferences */ .$n)(desired.layout, host, wanted, { isBootstrap });
	const all = [
		...userDifferences(desired, host),
		...releaseDifferences(desired, host),
		...certificateDifferences(desired, member, host, now),
		...directoryDifferences(desired, host),
		...bootDifferences(desired, host),
		// A bootstrap does not restart a process for these. It writes them once the member is active.
		...unit.filter(({ needsNoRestart }) => !(isBootstrap && needsNoRestart !== undefined && host.process !== undefined)),
		...processDifferences(desired, host, { wanted, unit, phase, reportedVersion }),
	];
	return all.flatMap(({ aspect, detail, needsNoRestart }) => {
		const action = FIXED_BY[phase][aspect];
		if (action === undefined)
			return [];
		const fixedBy = needsNoRestart !== undefined && action === 'restart' ? 'live-change' : action;
		return [{ member: member.name, aspect, fixedBy, detail }];
	});
};
const userDifferences = ({ layout: { serviceUser } }, { userExists }) => (0,_findings_js__WEBPACK_IMPORTED_MODULE_7__/* .when */ .z)(serviceUser !== 'root' && !userExists, { aspect: 'user', detail: `there is no user ${serviceUser}` });
const bootDifferences = ({ layout }, { service: { unitFileState } }) => (0,_findings_js__WEBPACK_IMPORTED_MODULE_7__/* .when */ .z)(unitFileState !== 'enabled', {
	aspect: 'boot',
	detail: `${(0,_cluster_paths_js__WEBPACK_IMPORTED_MODULE_0__/* .unitName */ .Cq)(layout)} is ${unitFileState || 'not there'}, not enabled`,
});


/***/ }),

/***/ 29529:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {

__webpack_require__.d(__webpack_exports__, {
Pp: function() { return /* binding */ diffLines; },
ZX: function() { return /* binding */ unitChange; },
sc: function() { return /* binding */ sha256; }
});
var node_crypto__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(77598);
var node_crypto__WEBPACK_IMPORTED_MODULE_0___default = /*#__PURE__*/__webpack_require__.n(node_crypto__WEBPACK_IMPORTED_MODULE_0__);
var diff_lib_diff_array_js__WEBPACK_IMPORTED_MODULE_3__ = __webpack_require__(99932);
var _cluster_paths_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(5778);
var _etcd_settings_redact_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(79277);




const unitChange = ({ layout }, { member, service }, after) => ({
	member,
	path: (0,_cluster_paths_js__WEBPACK_IMPORTED_MODULE_1__/* .unitPath */ ._c)(layout),
	before: service.unit === undefined ? '' : sha256(service.unit.text),
	after: sha256(after),
	diff: diffLines(service.unit?.text ?? '', after),
});
const CONTEXT = 2;
const MAX_EDITS = 500;
const MAX_LINES = 200;
const diffLines = (before, after) => {
	if (before === after)
		return [];
	const marked = markLines(splitLines(before), splitLines(after));
	const isNearChange = (index) => marked.slice(Math.max(0, index - CONTEXT), index + CONTEXT + 1).some((line) => !line.startsWith(' '));
	const shown = marked.flatMap((line, index) => {
		if (isNearChange(index))
			return [line];
		return index === 0 || isNearChange(index - 1) ? ['...'] : [];
	});
	return shown.length > MAX_LINES
		? [...shown.slice(0, MAX_LINES), `... ${shown.length - MAX_LINES} more lines`]
		: shown;
};
const splitLines = (text) => (text === '' ? [] : text.replace(/\n$/, '').split('\n'));
const markLines = (old, fresh) => {
	const [oldShown, freshShown] = [[...(0,_etcd_settings_redact_js__WEBPACK_IMPORTED_MODULE_2__/* .redactUnitLines */ .x)(old)], [...(0,_etcd_settings_redact_js__WEBPACK_IMPORTED_MODULE_2__/* .redactUnitLines */ .x)(fresh)]];
	const changes = (0,diff_lib_diff_array_js__WEBPACK_IMPORTED_MODULE_3__/* .diffArrays */ .E)(old, fresh, { maxEditLength: MAX_EDITS }) ?? [
		{ removed: true, added: false, count: old.length },
		{ removed: false, added: true, count: fresh.length },
	];
	return changes.flatMap(({ added, removed, count }) => {
		const freshLines = removed ? [] : freshShown.splice(0, count);
		if (added)
			return freshLines.map((line) => `+${line}`);
		return oldShown.splice(0, count).map((line) => `${removed ? '-' : ' '}${line}`);
	});
};
const sha256 = (text) => (0,node_crypto__WEBPACK_IMPORTED_MODULE_0__.createHash)('sha256').update(text).digest('hex');


/***/ }),

/***/ 68578:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {

__webpack_require__.d(__webpack_exports__, {
C: function() { return /* binding */ downtimeFindings; }
});
var _cluster_member_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(16918);
var _text_js__WEBPACK_IMPORTED_MODULE_3__ = __webpack_require__(48992);
var _findings_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(77913);
var _plan_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(48720);




const downtimeFindings = ({ allowDowntime }, { members, voters, up = voters, cause, effect = 'stops writes' }) => (0,_findings_js__WEBPACK_IMPORTED_MODULE_1__/* .when */ .z)(members.length > 0 && (0,_cluster_member_js__WEBPACK_IMPORTED_MODULE_2__/* .faultTolerance */ .c8)(voters) <= voters - up && !allowDowntime, {
	kind: 'downtime-not-allowed',
	about: (0,_plan_js__WEBPACK_IMPORTED_MODULE_0__/* .aboutMembers */ .zp)(...members),
	problem: `${cause}, and with ${up < voters ? `${up} of ${voters} voters up` : (0,_text_js__WEBPACK_IMPORTED_MODULE_3__/* .count */ .U9)(voters, 'voter')} that ${effect}`,
	next: 'set allow-downtime to true if that is acceptable',
	advice: { set: { 'allow-downtime': 'true' } },
});


/***/ }),

/***/ 38491:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {


// EXPORTS
__webpack_require__.d(__webpack_exports__, {
  _: function() { return /* binding */ refusalByGuards; }
});

// UNUSED EXPORTS: GUARDS

var guards_identity = __webpack_require__(46754);
var blocked = __webpack_require__(81199);
var plan = __webpack_require__(48720);
var unfinished_restore = __webpack_require__(87514);
;// CONCATENATED MODULE: ./src/plan/guards/unfinished-work.ts



const TIMED_WORK = ['data-move', 'member-change', 'authentication-switch'];
const unconfirmedKind = (operation) => operation !== 'restore' && operation !== 'destroy' ? 'unconfirmed-change' : 'change-unconfirmed';
const DETECTORS = {
	'data-move': ({ isMovingData }, operation) => isMovingData && {
		kind: unconfirmedKind(operation),
		problem: 'its data is being moved, and may not be where its unit says',
		next: 'run deploy, which finishes the move or rolls it back, or wait until its host has done so',
	},
	'member-change': ({ unconfirmed, isMovingData }, operation) => unconfirmed &&
		!isMovingData && {
		kind: unconfirmedKind(operation),
		problem: 'an earlier run left an unconfirmed change on it',
		next: 'run deploy, which confirms the change or rolls it back, or wait a few minutes until its host rolls it back',
	},
	'authentication-switch': ({ unverifiedAuthClusterId }) => unverifiedAuthClusterId !== undefined && {
		kind: 'switch-unproven',
		problem: 'an earlier run enabled authentication there, and ended before it had verified the logins',
		next: 'run deploy first, which finishes the change or rolls it back',
	},
};
const refusalOfUnfinishedWork = (operation, { hosts }, isRefused) => {
	const findings = hosts.flatMap((host) => TIMED_WORK.filter(isRefused)
		.flatMap((kind) => DETECTORS[kind](host, operation) || [])
		.map((finding) => ({ ...finding, about: (0,plan/* aboutMembers */.zp)(host.member), advice: plan/* DEPLOY_FIRST_ADVICE */.kN })));
	// A restore comes first, because it also blocks the deploy that the other findings advise.
	return ((isRefused('restore') ? (0,unfinished_restore/* refusalOfUnfinishedRestore */.xf)(hosts) : undefined) ??
		(0,blocked/* blockedIfAny */.mV)(`${operation} cannot start while an earlier deploy is unfinished`, findings));
};

;// CONCATENATED MODULE: ./src/plan/guards/guards.ts


const NON_DISRUPTIVE = {
	restore: 'proceed',
	'data-move': 'proceed',
	'member-change': 'proceed',
	'authentication-switch': 'proceed',
	bootstrap: 'proceed',
	downgrade: 'proceed',
	'user-change': 'proceed',
	'stopped-dependents': 'proceed',
};
const DISRUPTIVE = {
	restore: 'refuse',
	'data-move': 'refuse',
	'member-change': 'refuse',
	// The timer that rolls back the authentication change needs its member to answer, and does not survive a
	// reboot.
	'authentication-switch': 'refuse',
	bootstrap: 'proceed',
	downgrade: 'proceed',
	'user-change': 'proceed',
	'stopped-dependents': 'proceed',
};
const GUARDS = {
	deploy: {
		identity: 'guard',
		work: {
			// Only with `cancel-restore` (restore/cancel.ts).
			restore: 'finish',
			'data-move': 'finish',
			'member-change': 'finish',
			'authentication-switch': 'finish',
			bootstrap: 'finish',
			downgrade: 'finish',
			'user-change': 'finish',
			'stopped-dependents': 'finish',
		},
	},
	health: { identity: 'health', work: NON_DISRUPTIVE },
	status: { identity: 'health', work: NON_DISRUPTIVE },
	diagnose: { identity: 'guard', work: NON_DISRUPTIVE },
	snapshots: { identity: 'nowhere', work: NON_DISRUPTIVE },
	backup: { identity: 'guard', work: NON_DISRUPTIVE },
	'restore-keys': { identity: 'guard', work: NON_DISRUPTIVE },
	defrag: { identity: 'guard', work: DISRUPTIVE },
	restart: { identity: 'guard', work: { ...DISRUPTIVE, downgrade: 'finish' } },
	reboot: { identity: 'guard', work: { ...DISRUPTIVE, downgrade: 'finish' } },
	// Restore and destroy replace or remove the cluster, and must work even if no deploy can repair it.
	restore: {
		identity: 'restore',
		work: { ...DISRUPTIVE, restore: 'finish', 'authentication-switch': 'proceed' },
	},
	destroy: {
		identity: 'guard',
		work: {
			...DISRUPTIVE,
			restore: 'proceed',
			'member-change': 'proceed',
			'authentication-switch': 'proceed',
		},
	},
};
const refusalByGuards = (desired, state) => {
	const { identity, work } = GUARDS[desired.operation];
	return ((identity === 'guard' ? (0,guards_identity/* refusalOfOtherCluster */.yn)(desired, state) : undefined) ??
		(0,guards_identity/* refusalOfForeignWork */.$G)(desired, state, (kind) => work[kind] === 'finish') ??
		refusalOfUnfinishedWork(desired.operation, state, (kind) => work[kind] === 'refuse'));
};


/***/ }),

/***/ 46754:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {

__webpack_require__.d(__webpack_exports__, {
$G: function() { return /* binding */ refusalOfForeignWork; },
N0: function() { return /* binding */ confirmFindings; },
yn: function() { return /* binding */ refusalOfOtherCluster; }
});
var _cluster_data_history_js__WEBPACK_IMPORTED_MODULE_4__ = __webpack_require__(1907);
var _cluster_observed_js__WEBPACK_IMPORTED_MODULE_5__ = __webpack_require__(96556);
var _blocked_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(81199);
var _findings_js__WEBPACK_IMPORTED_MODULE_6__ = __webpack_require__(77913);
var _plan_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(48720);
var _state_present_members_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(78332);
var _unfinished_restore_js__WEBPACK_IMPORTED_MODULE_3__ = __webpack_require__(87514);







const refusalOfOtherCluster = (desired, state) => {
	const expected = desired.health.expectClusterId;
	const found = observedClusterId(desired, state);
	if (expected === '' || found === undefined || found === expected)
		return undefined;
	// The ID changes in the middle of a restore, so the input may well be correct.
	const isBeingRestored = state.hosts.some(({ unfinishedRestore: record }) => [record?.oldClusterId, record?.clusterId].includes(expected));
	const unfinished = isBeingRestored && (0,_unfinished_restore_js__WEBPACK_IMPORTED_MODULE_3__/* .refusalOfUnfinishedRestore */ .xf)(state.hosts);
	if (unfinished)
		return unfinished;
	const problem = `${found || 'unknown'}, expected ${expected}`;
	const [summary, next] = (0,_cluster_data_history_js__WEBPACK_IMPORTED_MODULE_4__/* .isRestoredFrom */ .$)(state.hosts, found, expected)
		? ['a restore has given the expected cluster a new ID', `set expect-cluster-id to ${found}`]
		: ['the hosts belong to a different cluster than expected', 'check hosts, or correct expect-cluster-id'];
	return (0,_blocked_js__WEBPACK_IMPORTED_MODULE_0__/* .blocked */ .Z5)(summary, {
		findings: [{ kind: 'unexpected-cluster', about: { kind: 'cluster-id' }, problem, next }],
	});
};
const observedClusterId = ({ forceNewCluster }, { cluster, hosts, offlineData = [] }) => {
	// `of` has the IDs in a member's WAL. `force-new-cluster` names its cluster, so that ID is preferred.
	const confirmedId = forceNewCluster?.clusterId;
	if (offlineData.some(({ of }) => of.clusterId === confirmedId))
		return confirmedId;
	const onDisks = hosts.flatMap(({ member, unfinishedRestore, dataIdentity }) => {
		const data = dataIdentity ?? offlineData.find((entry) => entry.member === member)?.of;
		return unfinishedRestore?.oldClusterId || data?.clusterId || [];
	});
	return cluster?.clusterId ?? (0,_state_present_members_js__WEBPACK_IMPORTED_MODULE_2__/* .mostCommon */ .fA)(onDisks, undefined);
};
const refusalOfForeignWork = ({ health: { expectClusterId } }, { cluster, hosts }, planFinishes) => {
	const ourId = expectClusterId || cluster?.clusterId;
	// During and after a restore, hosts of one cluster have different IDs.
	if (!ourId || hosts.some(({ unfinishedRestore }) => unfinishedRestore))
		return undefined;
	const findings = hosts.flatMap((host) => {
		const idOnHost = host.dataIdentity?.clusterId;
		if (!idOnHost || idOnHost === ourId || (0,_cluster_data_history_js__WEBPACK_IMPORTED_MODULE_4__/* .isRestoredFrom */ .$)(hosts, ourId, idOnHost))
			return [];
		const wouldChange = (host.isMovingData && planFinishes('data-move')) ||
			(host.unconfirmed && planFinishes('member-change')) ||
			(host.unverifiedAuthClusterId === idOnHost && planFinishes('authentication-switch'));
		if (!wouldChange)
			return [];
		return {
			kind: 'unexpected-cluster',
			about: (0,_plan_js__WEBPACK_IMPORTED_MODULE_1__/* .aboutMembers */ .zp)(host.member),
			problem: `has the data and an unfinished change of ${(0,_cluster_observed_js__WEBPACK_IMPORTED_MODULE_5__/* .clusterNamed */ .Q)(idOnHost)}, not of ${(0,_cluster_observed_js__WEBPACK_IMPORTED_MODULE_5__/* .clusterNamed */ .Q)(ourId)}`,
			next: 'remove it from hosts, and finish that change with a deploy of its own cluster',
		};
	});
	return (0,_blocked_js__WEBPACK_IMPORTED_MODULE_0__/* .blockedIfAny */ .mV)('a host belongs to another cluster', findings);
};
const confirmFindings = (confirm, clusterId) => (0,_findings_js__WEBPACK_IMPORTED_MODULE_6__/* .when */ .z)(confirm !== '' && confirm !== clusterId, {
	kind: 'confirm-mismatch',
	about: (0,_plan_js__WEBPACK_IMPORTED_MODULE_1__/* .aboutInput */ .qj)('confirm'),
	problem: `is set to cluster ${confirm}, but the hosts have cluster ${clusterId}`,
	next: 'check hosts, and set service-name if they have several clusters',
});


/***/ }),

/***/ 87514:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {

__webpack_require__.d(__webpack_exports__, {
OC: function() { return /* binding */ committedHosts; },
kQ: function() { return /* binding */ withUnfinishedRestore; },
wS: function() { return /* binding */ unfinishedRestoresOn; },
xf: function() { return /* binding */ refusalOfUnfinishedRestore; }
});
var _cluster_data_restore_record_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(71959);
var _blocked_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(81199);
var _findings_js__WEBPACK_IMPORTED_MODULE_3__ = __webpack_require__(77913);
var _plan_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(48720);




const UNFINISHED = 'a restore is unfinished';
const unfinishedRestoresOn = (hosts) => hosts.flatMap(({ unfinishedRestore }) => unfinishedRestore ?? []);
const memberNamesOf = (hosts) => hosts.map(({ member }) => member);
const refusalOfUnfinishedRestore = (hosts) => (0,_blocked_js__WEBPACK_IMPORTED_MODULE_1__/* .blockedIfAny */ .mV)(UNFINISHED, unfinishedRestoreFindings(hosts));
const withUnfinishedRestore = (plan, observed) => {
	const [finding] = unfinishedRestoreFindings(observed.hosts);
	if (finding === undefined)
		return plan;
	const names = memberNamesOf(observed.hosts.filter(({ restoring }) => restoring));
	if (plan.kind === 'ready') {
		const warning = `${UNFINISHED} on ${names.join(', ')}: ${finding.next}`;
		return { ...plan, warnings: [...(plan.warnings ?? []), warning] };
	}
	if (observed.cluster === undefined)
		return (0,_blocked_js__WEBPACK_IMPORTED_MODULE_1__/* .blocked */ .Z5)(UNFINISHED, { findings: [finding] });
	const isExplained = ({ about, down }) => down === true && about.kind === 'members' && about.names.every((name) => names.includes(name));
	return { ...plan, findings: [finding, ...plan.findings.filter((other) => !isExplained(other))] };
};
const unfinishedRestoreFindings = (hosts) => {
	const names = memberNamesOf(hosts.filter(({ restoring }) => restoring));
	return (0,_findings_js__WEBPACK_IMPORTED_MODULE_3__/* .when */ .z)(names.length > 0, {
		kind: 'restore-unfinished',
		about: (0,_plan_js__WEBPACK_IMPORTED_MODULE_2__/* .aboutMembers */ .zp)(...names),
		problem: 'is in the middle of a restore: etcd may still run there, but may be unable to start',
		...(committedHosts(hosts).length > 0 ? _cluster_data_restore_record_js__WEBPACK_IMPORTED_MODULE_0__/* .FINISH_COMMITTED_RESTORE */ .Cp : _cluster_data_restore_record_js__WEBPACK_IMPORTED_MODULE_0__/* .CANCEL_OR_FINISH_RESTORE */ .CK),
	});
};
const committedHosts = (hosts) => {
	const newIds = unfinishedRestoresOn(hosts).map(({ clusterId }) => clusterId);
	return hosts.filter(({ unfinishedRestore, restored, dataIdentity }) => (unfinishedRestore && unfinishedRestore.phase !== 'begun') ??
		[restored?.clusterId, dataIdentity?.clusterId].some((id) => newIds.includes(id)));
};


/***/ }),

/***/ 29292:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {

__webpack_require__.d(__webpack_exports__, {
B: function() { return /* binding */ inputsImplyLayoutMigration; },
m: function() { return /* binding */ searchCriteria; }
});
var _cluster_desired_js__WEBPACK_IMPORTED_MODULE_4__ = __webpack_require__(90672);
var _cluster_operations_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(10682);
var _cluster_paths_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(5778);
var _other_etcds_other_etcds_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(70640);
var _state_current_member_js__WEBPACK_IMPORTED_MODULE_3__ = __webpack_require__(68763);
var _state_hosts_js__WEBPACK_IMPORTED_MODULE_5__ = __webpack_require__(7234);






const hostHasOurUnit = (host) => (0,_state_current_member_js__WEBPACK_IMPORTED_MODULE_3__/* .managerOf */ .dM)(host) === 'etcd-deploy';
const hasOtherUnit = (host) => host.service.loadState === 'loaded' && !hostHasOurUnit(host);
const inputsImplyLayoutMigration = (desired, hosts) => {
	const { layout, migrateLayout } = desired;
	const withOtherUnit = hosts.filter(hasOtherUnit);
	const isAnySet = (...inputs) => inputs.some((input) => (0,_cluster_desired_js__WEBPACK_IMPORTED_MODULE_4__/* .isInputSet */ .Zu)(desired, input));
	const isAtOurPaths = ({ files, binaries, service: { dropIns = [] } }) => files.serverCertificate !== undefined &&
		binaries.etcd !== undefined &&
		!dropIns.includes((0,_cluster_paths_js__WEBPACK_IMPORTED_MODULE_1__/* .overridePaths */ .zY)(layout).dropIn);
	const ourUserOwnsData = withOtherUnit.every(({ dataDir }) => dataDir.owner === layout.serviceUser);
	const isRequested = hosts.some(hostHasOurUnit) ||
		isAnySet('service-user') ||
		(ourUserOwnsData && isAnySet('bin-dir', 'ca-dir', 'hardening'));
	return (!migrateLayout &&
		!layout.inheritsDirectories &&
		isRequested &&
		withOtherUnit.length > 0 &&
		withOtherUnit.every(isAtOurPaths));
};
const portsMatchOtherService = (desired, observed, explicit) => explicit.serviceName === undefined &&
	(explicit.peerPort ?? explicit.clientPort) !== undefined &&
	(0,_cluster_desired_js__WEBPACK_IMPORTED_MODULE_4__/* .stayingAndLeavingMembers */ .KB)(desired).some((member) => [_other_etcds_other_etcds_js__WEBPACK_IMPORTED_MODULE_2__/* .runningOtherEtcds */ .T1, _other_etcds_other_etcds_js__WEBPACK_IMPORTED_MODULE_2__/* .stoppedOtherEtcds */ .$A].some((others) => others(desired, member, (0,_state_hosts_js__WEBPACK_IMPORTED_MODULE_5__/* .hostOf */ .w)(observed, member)).some(({ relation }) => relation === 'member')));
const searchCriteria = (desired, observed, explicit) => {
	const { hosts } = observed;
	if (portsMatchOtherService(desired, observed, explicit))
		return explicit;
	// Members that get our unit are at our paths already. A restart or reboot changes no unit, so it searches.
	if (!(0,_cluster_operations_js__WEBPACK_IMPORTED_MODULE_0__/* .isRestartOperation */ .fp)(desired.operation) && inputsImplyLayoutMigration(desired, hosts))
		return undefined;
	// Our unit identifies the service. Only hosts that still have another tool's unit need a search.
	if (hosts.some(hostHasOurUnit))
		return hosts.some(hasOtherUnit) ? { ...explicit, serviceName: desired.layout.serviceName } : undefined;
	const hasEtcd = (host) => hasOtherUnit(host) || host.otherRunningEtcds.length > 0 || (host.otherStoppedEtcds ?? []).length > 0;
	return hosts.some(hasEtcd) ? explicit : undefined;
};


/***/ }),

/***/ 90653:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {


// EXPORTS
__webpack_require__.d(__webpack_exports__, {
  VB: function() { return /* binding */ firstStep; },
  Cs: function() { return /* binding */ makePlan; },
  nY: function() { return /* binding */ planRun; }
});

// UNUSED EXPORTS: sortObserved

var cluster_desired = __webpack_require__(90672);
var upgrade_flags = __webpack_require__(75127);
var peer_names = __webpack_require__(729);
var hidden_edits = __webpack_require__(6651);
var drop_in_text = __webpack_require__(50163);
var installation = __webpack_require__(34321);
var retained_args = __webpack_require__(47147);
;// CONCATENATED MODULE: ./src/plan/adopted/recorded-args.ts




const withRecordedArgs = (plan, runDesired, { hosts }) => {
	if ((0,cluster_desired/* setsEtcdArgs */.FT)(runDesired.etcd))
		return plan;
	// A migration turns the flags of a drop-in into inherited ones, which `etcd-args` does not replace.
	const inDropIns = (runDesired.migrateLayout ? [] : hosts).flatMap((host) => (0,drop_in_text/* readDropIn */.zO)((0,installation/* installationOn */.ae)(host).dropInText ?? '').args ?? []);
	const withOtherFlags = (advice, advisedFlags) => {
		const others = [...runDesired.etcd.args, ...inDropIns].filter(({ name }) => advisedFlags?.includes(name) === false);
		if (others.length === 0)
			return advice;
		return `${advice}; etcd-args replaces the flags of the earlier run, so also list ${(0,retained_args/* describeFlags */.Jv)(others)}`;
	};
	if (plan.kind === 'blocked')
		return {
			...plan,
			findings: plan.findings.map((finding) => ({
				...finding,
				next: withOtherFlags(finding.next, finding.advisedFlags),
			})),
		};
	const inWarning = (warning) => typeof warning === 'string'
		? warning
		: { ...warning, text: withOtherFlags(warning.text, warning.advisedFlags) };
	const inWarnings = (step) => step.warnings === undefined ? step : { ...step, warnings: step.warnings.map(inWarning) };
	return { ...inWarnings(plan), ...(plan.steps && { steps: plan.steps.map(inWarnings) }) };
};

var blocked = __webpack_require__(81199);
var settings_block = __webpack_require__(93708);
var plan_findings = __webpack_require__(77913);
var plan_plan = __webpack_require__(48720);
var staged_settings = __webpack_require__(21745);
var present_members = __webpack_require__(78332);
;// CONCATENATED MODULE: ./src/plan/change/omitted-args.ts








const omittedLists = (desired, { hosts }) => {
	const { etcd } = desired;
	const present = (0,present_members/* presentMembers */.P6)(desired, hosts);
	const sorted = (args) => JSON.stringify(args.toSorted((a, b) => a.name.localeCompare(b.name)));
	return [
		...(0,plan_findings/* when */.z)(!(0,cluster_desired/* setsEtcdArgs */.FT)(etcd), {
			input: 'etcd-args',
			noun: 'flags',
			members: (0,retained_args/* argsByMember */.Z7)(desired, present).map(({ member, args }) => ({
				member,
				key: sorted(args),
				shown: (0,retained_args/* describeFlags */.Jv)(args),
			})),
			chosen: sorted(etcd.args),
		}),
		...(0,plan_findings/* when */.z)(!(0,cluster_desired/* setsSystemdSettings */.US)(etcd), {
			input: 'systemd-settings',
			noun: 'settings',
			members: present.map(({ host, systemdSettings }) => ({
				member: host.member,
				key: systemdSettings.join('\n'),
				shown: (0,settings_block/* describeSystemdSettings */.eF)(systemdSettings),
			})),
			chosen: etcd.systemdSettings?.join('\n') ?? '',
		}),
	];
};
const refuseAmbiguousArgs = (plan, desired, observed) => {
	// The run plans again after it has confirmed or rolled back such a change.
	if (desired.operation !== 'deploy' || observed.hosts.some((host) => host.unconfirmed))
		return plan;
	const isPaused = observed.settingsHistories?.some(({ state }) => state === 'staged') === true;
	const rewritten = (0,staged_settings/* membersWithNewUnit */._c)((0,plan_plan/* allStages */.Dk)(plan));
	const ambiguous = omittedLists(desired, observed).filter(({ members, chosen }) => {
		const others = members.filter(({ key }) => key !== chosen);
		return (new Set(members.map(({ key }) => key)).size > 1 &&
			(isPaused || 2 * others.length >= members.length) &&
			others.some(({ member }) => rewritten.includes(member)));
	});
	const [first] = ambiguous;
	if (first === undefined)
		return plan;
	return (0,blocked/* blocked */.Z5)(`${first.input} is not set, and the members have different ${first.noun}`, {
		findings: ambiguous.map(({ input, noun, members }) => ({
			kind: 'flags-ambiguous',
			about: (0,plan_plan/* aboutInput */.qj)(input),
			problem: members.map(({ member, shown }) => `${member} has ${shown || 'none'}`).join('; '),
			next: `set ${input} to the ${noun} that every member should have, or to none; to start a stopped member and change no ${noun}, set stop-after to 0`,
		})),
	});
};
const withRetainedArgsWarning = (plan, { operation, etcd }) => {
	if (operation !== 'deploy' || !etcd.areArgsRetained)
		return plan;
	const warning = `etcd-args is not set, so the members keep ${(0,retained_args/* describeFlags */.Jv)(etcd.args)}; list the flags that you want there, or set it to none to remove them`;
	return { ...plan, warnings: [...(plan.warnings ?? []), warning] };
};

var empty_hosts = __webpack_require__(32354);
var cluster_member = __webpack_require__(16918);
var current_member = __webpack_require__(68763);
var member_list = __webpack_require__(98872);
var state_versions = __webpack_require__(80572);
;// CONCATENATED MODULE: ./src/plan/first-run-advice.ts






const ROLL_BACK_SETTINGS_FIRST_ADVICE = {
	set: { 'stop-after': '' },
	asBefore: [
		'client-port',
		'peer-port',
		'etcd-args',
		'systemd-settings',
		'hardening',
		'local-http-listener',
		'metrics-urls',
	],
	isFirst: true,
};
const withAdvice = (finding, clause, advice) => ({
	...finding,
	next: `${finding.next}; ${clause}`,
	advice,
});
const isPartlyMoved = ({ hosts }) => {
	const locations = hosts.flatMap((host) => {
		const current = (0,current_member/* currentMemberOn */.Pv)(host);
		if (host.destination)
			return 'old layout';
		if (current === undefined || !(0,current_member/* ourMemberHoldsData */.fm)(host))
			return [];
		const ports = [current.clientUrls, current.peerUrls].map(([url = '']) => URL.canParse(url) && (0,cluster_member/* portOf */.HM)(url));
		return JSON.stringify([current.dataDir, current.walDir, ports]);
	});
	return new Set(locations).size > 1;
};
const withPossibleRestart = (finding, desired, observed) => {
	const { version } = desired.release;
	const differences = (0,member_list/* membershipDifferences */.j6)(desired, observed.cluster).map(({ kind }) => kind);
	const changesUrls = differences.includes('peer-url-differs');
	const changesVersion = version !== '' && (0,state_versions/* currentVersionsOf */.u7)(observed).some((other) => other !== version);
	// A member that is frozen instead would block a deploy too.
	const canDeployFirst = finding.kind === 'crashed-since-change';
	// Some members may have their new address already, so the earlier `hosts` may no longer fit.
	if (canDeployFirst && changesVersion && (changesUrls || isPartlyMoved(observed))) {
		const clause = 'before the restart, give the members their new addresses, ports and paths in a run without version and stop-after';
		return withAdvice(finding, clause, plan_plan/* WITHOUT_VERSION_FIRST_ADVICE */.A4);
	}
	// A run that finishes the move would also roll out the staged settings.
	if (canDeployFirst && isPartlyMoved(observed)) {
		const clause = 'while the members differ in their ports or paths, only a rollback works, with the previous ports';
		return withAdvice(finding, clause, ROLL_BACK_SETTINGS_FIRST_ADVICE);
	}
	if (differences.length === 0)
		return finding;
	const clause = 'for the restart, list the present members in hosts';
	return changesUrls
		? withAdvice(finding, `${clause}, with their present addresses and ports`, {
			...finding.advice,
			...plan_plan/* KEEP_URLS_FIRST_ADVICE */.F1,
		})
		: withAdvice(finding, clause, { ...finding.advice, asBefore: ['hosts'] });
};
const withPresentMembers = (finding, desired, observed) => {
	const present = (0,cluster_desired/* stayingAndLeavingMembers */.KB)(desired).filter(({ name }) => observed.cluster.members.some((listed) => listed.name === name));
	const hasLeaving = present.some((member) => !desired.members.includes(member));
	const hasJoining = desired.members.some((member) => !present.includes(member));
	if ((0,state_versions/* currentVersionsOf */.u7)(observed).length < 2 || !(hasLeaving || hasJoining))
		return finding;
	const clause = `in that run, list only the present members in hosts${hasLeaving ? ', without leave' : ''}`;
	return withAdvice(finding, clause, { ...finding.advice, onlyHosts: present.map(({ address }) => address) });
};
const firstRunSets = ({ advice }, input, value) => advice?.isFirst === true && advice.set?.[input] === value;
const withWorkingFirstRun = (plan, desired, observed) => {
	const { cluster } = observed;
	if (plan.kind === 'ready' || cluster === undefined)
		return plan;
	const known = { ...observed, cluster };
	const findings = plan.findings
		.map((one) => firstRunSets(one, 'operation', 'restart') ? withPossibleRestart(one, desired, known) : one)
		.map((one) => (firstRunSets(one, 'version', '') ? withPresentMembers(one, desired, known) : one));
	return { ...plan, findings };
};

var guards = __webpack_require__(38491);
var unfinished_restore = __webpack_require__(87514);
var outdated_list = __webpack_require__(45612);
var common_name = __webpack_require__(77251);
var rollout = __webpack_require__(42185);
var foreign_files = __webpack_require__(48775);
var members_networks = __webpack_require__(91455);
var data_history = __webpack_require__(1907);
var src_text = __webpack_require__(48992);
var neighbours = __webpack_require__(54374);
;// CONCATENATED MODULE: ./src/plan/bootstrap/cluster-state.ts





const RUN_AS_NEW = 
// eslint-disable-next-line no-restricted-syntax -- the advice is for both the CLI and workflows
'deploy once with cluster-state set to new (--cluster-state new in the CLI, or the input cluster-state in a workflow)';
const RESTORE = 'if these hosts are meant for a cluster that already existed, run the restore operation (docs/restore.md), or list its present hosts too';
const refusalOfClusterState = (desired, observed, { kind, evidence }) => {
	const { clusterState } = desired.etcd;
	if (kind === 'existing') {
		const next = 'set cluster-state to existing, or give other hosts';
		return clusterState === 'new'
			? refuse('cluster-state is new, but there is a cluster already', evidence, { next })
			: undefined;
	}
	// Only a run that was allowed to bootstrap writes markers.
	const hasBegun = observed.hosts.some(({ bootstrapMarker }) => bootstrapMarker !== undefined);
	const actualState = hasBegun ? 'its bootstrap was never finished' : 'there is no cluster';
	const { expectClusterId } = desired.health;
	if (expectClusterId !== '' && observed.cluster === undefined)
		return refusalOfExpectedId(expectClusterId, observed, evidence, actualState);
	// Members that all have data may have served clients, and finishing their bootstrap creates nothing.
	if (clusterState === 'existing' && evidence.some((host) => host.kind !== 'started')) {
		const remedy = hasBegun
			? { next: `to finish it, ${RUN_AS_NEW}`, advice: { set: { 'cluster-state': 'new' } } }
			: RESTORE_OR_START_AGAIN;
		return refuse(`cluster-state is existing, but ${actualState}`, evidence, remedy);
	}
	return clusterState === 'auto' && !hasBegun ? refusalOfFormerCluster(observed, evidence) : undefined;
};
const RESTORE_OR_START_AGAIN = { next: `${RESTORE}; to create an empty cluster, ${RUN_AS_NEW}` };
const refuse = (summary, evidence, remedy) => (0,blocked/* blocked */.Z5)(summary, {
	findings: evidence.map(({ member, clause }) => ({
		kind: 'ruled-out-by-inputs',
		about: (0,plan_plan/* aboutMembers */.zp)(member),
		problem: clause,
		...remedy,
	})),
});
const refusalOfExpectedId = (expected, { hosts }, evidence, actualState) => {
	const destroyed = (0,data_history/* firstDestroyedMember */.O)(hosts);
	const startAgain = `to create an empty cluster, remove expect-cluster-id, and ${RUN_AS_NEW}`;
	return destroyed?.clusterId === expected
		? refuse(`expect-cluster-id is set to cluster ${expected}, which was destroyed`, evidence, {
			next: `run the restore operation to bring it back; unless it was deleted, its last data is in ${(0,src_text/* visibleLine */.P8)(destroyed.dataDir)}/member.removed-${expected}-*; ${startAgain}`,
		})
		: refuse(`expect-cluster-id is set to cluster ${expected}, but ${actualState}`, evidence, {
			next: `${RESTORE}; ${startAgain}`,
		});
};
const refusalOfFormerCluster = (observed, evidence) => {
	const withTraces = evidence.flatMap((entry) => {
		const host = observed.hosts.find(({ member }) => member === entry.member);
		const trace = host && traceOfFormerCluster(host, observed);
		return trace ? { ...entry, clause: `${entry.clause}, but ${trace}` } : [];
	});
	return withTraces.length === 0
		? undefined
		: refuse('the hosts had a cluster before, and no empty one is bootstrapped in its place', withTraces, RESTORE_OR_START_AGAIN);
};
const traceOfFormerCluster = (host, { snapshots }) => {
	const { member, destroyed, destroyedOthers, oldData = [], stateDir, files } = host;
	if (destroyed)
		return `cluster ${destroyed.clusterId} was destroyed there`;
	if (oldData[0])
		return `has old data in ${(0,src_text/* visibleLine */.P8)(oldData[0])}`;
	// The clusters on a host share snapshot-dir by default.
	const hasOtherCluster = (0,neighbours/* etcdsOn */.vD)(host).length > 0 || destroyedOthers !== undefined;
	const snapshot = hasOtherCluster ? undefined : snapshots?.found.find((one) => one.member === member);
	if (snapshot)
		return `has a snapshot of cluster ${snapshot.clusterId}: ${(0,src_text/* visibleLine */.P8)(snapshot.path)}`;
	// A bootstrap creates the state directory before its marker, and installs the certificate after it.
	return stateDir?.exists && files.serverCertificate
		? "has a former member's state directory and certificate"
		: undefined;
};

var bootstrap_evidence = __webpack_require__(29733);
var advised_command = __webpack_require__(81367);
var layout_policy = __webpack_require__(74133);
var paths = __webpack_require__(5778);
var answers = __webpack_require__(51286);
var cluster_version = __webpack_require__(98898);
var settings_settings = __webpack_require__(42445);
var tls = __webpack_require__(16887);
var checks = __webpack_require__(53671);
var environment = __webpack_require__(42204);
var identity = __webpack_require__(61591);
var links = __webpack_require__(19180);
var sizes = __webpack_require__(49024);
var copies = __webpack_require__(54988);
;// CONCATENATED MODULE: ./src/plan/checks/member-copies.ts


const databaseAndWal = (layout, host, dbSize, why) => {
	const database = { path: layout.dataDir, fact: host.dataDir, bytes: dbSize, why };
	return { database, wal: { ...(0,copies/* directoryOfWal */.FX)(layout, host), bytes: sizes/* WAL_AT_START */.mJ, why } };
};
const mountPointOfSource = (layout, host, from) => 
// This WAL has arrived with the data, if the data moves too.
from === `${layout.dataDir}/member/wal`
	? host.dataDir.mount?.point
	: host.unitDataMounts?.find(({ path }) => path === from)?.point;
const copiesOfMove = (layout, host, dbSize, moves) => {
	const { database, wal } = databaseAndWal(layout, host, dbSize, "it gets a copy of the member's data");
	const copies = moves.flatMap(([from, to]) => {
		const isDatabase = to === `${layout.dataDir}/member`;
		const point = (isDatabase ? database : wal).fact?.mount?.point ?? '/';
		const sourcePoint = mountPointOfSource(layout, host, from);
		const isRename = sourcePoint ? sourcePoint === point : point === '/' || from.startsWith(`${point}/`);
		if (isRename)
			return [];
		return isDatabase ? [database, { ...database, bytes: wal.bytes }] : [wal];
	});
	return { steps: [copies], dbSize };
};
const COPY_ON_WRITE = /^(?:xfs|btrfs|zfs|bcachefs)$/;
const copiesOfForcedCluster = (layout, host) => {
	const dbSize = host.databaseBytes ?? 0;
	const { database, wal } = databaseAndWal(layout, host, dbSize, "a copy of the member's data is kept");
	const copies = [database, wal].filter(({ fact }) => !COPY_ON_WRITE.test(fact?.mount?.type ?? ''));
	return { steps: [copies], dbSize, mayUseReserve: true };
};

var surplus_members = __webpack_require__(76481);
var text_diff = __webpack_require__(29529);
var differences_unit = __webpack_require__(6784);
var downtime = __webpack_require__(68578);
var raft_snapshots = __webpack_require__(55310);
var planned_work = __webpack_require__(32459);
var planners = __webpack_require__(27191);
var database = __webpack_require__(20460);
var state_hosts = __webpack_require__(7234);
var moved_members = __webpack_require__(65644);
var release_and_token = __webpack_require__(18860);
var plan_members = __webpack_require__(79708);
var membership_change = __webpack_require__(93956);
;// CONCATENATED MODULE: ./src/plan/members/move-data.ts
































const findDataMoves = (desired, observed) => {
	const { cluster } = observed;
	if (cluster === undefined || desired.moveData !== true)
		return [];
	const to = { data: desired.layout.dataDir, wal: (0,paths/* walDirFlag */.iE)(desired.layout) };
	const candidates = desired.members.flatMap((member) => {
		const host = (0,state_hosts/* hostOf */.w)(observed, member);
		// The refusal for a member whose directories cannot move advises `layout: own`.
		const from = (0,layout_policy/* policyOf */.US)((0,cluster_desired/* layoutOf */.aH)(desired, member)).setsDirectories ? currentDirectories(host) : undefined;
		if (from === undefined || (0,member_list/* findListedMember */.TB)(cluster, member.peerUrl) === undefined)
			return [];
		const moves = movesBetween(from, to);
		const isLeftStopped = host.service.activeState === 'inactive' && hasOwnData(desired, cluster, member, host);
		return (0,plan_findings/* when */.z)(moves.length > 0 || isLeftStopped, { member, moves });
	});
	return candidates.some(({ moves }) => moves.length > 0) ? candidates : [];
};
const refusalWithoutMoveData = (desired, observed) => {
	const { cluster } = observed;
	if (cluster === undefined)
		return undefined;
	const { members, leaving = [], prune, layout } = desired;
	const neededMoves = findDataMoves({ ...desired, moveData: true }, observed).filter(({ member }) => (0,state_hosts/* hostOf */.w)(observed, member).process !== undefined);
	if (neededMoves.length === 0 || (0,membership_change/* membershipChange */.pA)(desired, observed))
		return undefined;
	const changesMembers = prune === true || leaving.length > 0 || members.some(({ peerUrl }) => !(0,member_list/* findListedMember */.TB)(cluster, peerUrl));
	const dataDirs = members
		.filter(({ peerUrl }) => (0,member_list/* findListedMember */.TB)(cluster, peerUrl))
		.flatMap((member) => currentDirectories((0,state_hosts/* hostOf */.w)(observed, member))?.data ?? []);
	// The directories differ from each other, and some member has no data in the requested one.
	const hasMixedDirs = new Set(dataDirs).size > 1 && neededMoves.some(({ member }) => !(0,state_hosts/* hostOf */.w)(observed, member).hasMemberData);
	if (!changesMembers && !hasMixedDirs)
		return undefined;
	const next = `the members have different directories: set move-data to true, which brings the data of all to ${layout.dataDir}`;
	const findings = neededMoves.flatMap(({ member }) => (0,identity/* memberIdentityFindings */.Bp)(desired, member, (0,state_hosts/* hostOf */.w)(observed, member), /* isListKnown */ true).map((finding) => ({
		about: (0,plan_plan/* aboutMembers */.zp)(member.name),
		...finding,
		...(hasMixedDirs && finding.advice?.set?.['move-data'] !== undefined && { next }),
	})));
	return (0,blocked/* blockedIfAny */.mV)('members keep their data in directories that differ from the inputs', findings);
};
const hasOwnData = (desired, cluster, member, host) => host.hasMemberData &&
	host.damaged === undefined &&
	host.dataIdentity?.clusterId === cluster.clusterId &&
	host.dataIdentity.memberId === (0,member_list/* findListedMember */.TB)(cluster, member.peerUrl)?.id &&
	(0,identity/* foreignDataFindings */.jJ)(desired, member, host, cluster).length === 0;
const currentDirectories = (host) => {
	const settings = (0,settings_settings/* serviceSettings */.xw)(host);
	if (settings?.get('data-dir').from !== 'flag')
		return undefined;
	return { data: settings.value('data-dir'), wal: settings.value('wal-dir') };
};
const movesBetween = (from, to) => {
	const defaultWal = `${to.data}/member/wal`;
	const [oldWal, newWal] = [from.wal || defaultWal, to.wal || defaultWal];
	return [
		...(from.data === to.data ? [] : [[`${from.data}/member`, `${to.data}/member`]]),
		...(oldWal === newWal ? [] : [[oldWal, newWal]]),
	];
};
const planDataMoves = (desired, observed, dataMoves) => {
	const cluster = observed.cluster;
	const namesToStop = dataMoves.map(({ member }) => member.name);
	const namesWithMoves = dataMoves.flatMap(({ member, moves }) => (moves.length > 0 ? [member.name] : []));
	const staying = (0,cluster_desired/* stayingAndLeavingMembers */.KB)(desired).filter(({ name, peerUrl }) => !namesToStop.includes(name) && (0,member_list/* findListedMember */.TB)(cluster, peerUrl) !== undefined);
	const hosts = dataMoves.map(({ member }) => (0,state_hosts/* hostOf */.w)(observed, member));
	const runningVersion = (0,cluster_version/* lowestVersion */.fN)(hosts.map((host) => (0,state_versions/* currentVersionOf */.dd)(host, observed.cluster)));
	const findings = [
		...hosts.flatMap((host) => missingDataFindings(desired, host)),
		...dataMoves.flatMap(({ member, moves }) => {
			const copies = copiesOfMove(desired.layout, (0,state_hosts/* hostOf */.w)(observed, member), (0,database/* largestDatabase */.YW)(observed), moves);
			return moves.length > 0 ? (0,checks/* dataChangeFindings */.l$)(desired, observed, member, copies) : [];
		}),
		...dataMoves.flatMap((one) => moveTargetExistsFindings(one, (0,state_hosts/* hostOf */.w)(observed, one.member))),
		...learnerDuringMoveFindings(cluster),
		...listedElsewhereFindings(desired, observed),
		// The members are started again on the release that they had.
		...(runningVersion === ''
			? []
			: (0,release_and_token/* unknownFlagFindings */.z$)(desired, runningVersion, 'move the data first, and set it in a run after that')),
		...dataMoves.flatMap(({ member }) => (0,plan_findings/* withSubject */.t)((0,plan_plan/* aboutMembers */.zp)(member.name), (0,environment/* flagValueFindings */.ej)(desired, member, (0,state_hosts/* hostOf */.w)(observed, member)))),
		...(0,plan_members/* memberChangeFindings */.d)(desired, observed, {
			staying,
			joining: [],
			leaving: [],
			findings: [],
			requestedVersion: '',
		}),
		...notInHostsDuringMoveFindings(desired, observed, cluster),
		...(0,raft_snapshots/* outdatedListRiskFindings */.IR)(desired, observed, namesToStop, DEPLOY_WITH_OLD_DIRECTORIES).map((finding) => ({
			...finding,
			next: `${finding.next}, and move the data after that`,
		})),
		...(0,downtime/* downtimeFindings */.C)(desired.roll, {
			members: namesToStop,
			voters: (0,answers/* countVoters */.Tu)(cluster.members),
			cause: 'must be stopped',
		}),
	];
	if (findings.length > 0)
		return (0,blocked/* blocked */.Z5)('the data of members cannot be moved now', { findings });
	const { clusterId } = cluster;
	const units = dataMoves.map(({ member }) => {
		const host = { ...(0,state_hosts/* hostOf */.w)(observed, member), hasMemberData: true };
		return { member: member.name, text: (0,differences_unit/* unitForExistingMember */.$9)(desired, member, host, observed.cluster) };
	});
	return {
		kind: 'ready',
		clusterId,
		units,
		files: units
			.map(({ member, text }) => (0,text_diff/* unitChange */.ZX)(desired, (0,state_hosts/* hostOf */.w)(observed, { name: member }), text))
			.filter(({ before, after }) => before !== after),
		stages: (0,planners/* planStages */.VC)({ ...planned_work/* NO_WORK */.I, desired, observed, skipsVerify: true, dataMoves }),
		...(0,plan_plan/* clusterSummary */.rq)(clusterId, `move the data of ${namesWithMoves.join(' and ')}${namesWithMoves.length > 1 ? ', one at a time' : ''}`),
		notes: [
			'each member is stopped while its data is moved; if it then fails to start, its host moves the data back',
		],
	};
};
const DEPLOY_WITH_OLD_DIRECTORIES = { asBefore: ['data-dir', 'wal-dir'], isFirst: true };
const CHANGE_ADDRESS_FIRST = {
	next: 'its name is in hosts with another address: first deploy with the old data-dir and wal-dir, then move the data',
	advice: DEPLOY_WITH_OLD_DIRECTORIES,
};
const notInHostsDuringMoveFindings = (desired, observed, cluster) => cluster.members
	.filter((row) => !(0,cluster_desired/* stayingAndLeavingMembers */.KB)(desired).some(({ peerUrl }) => (0,member_list/* findListedMember */.TB)(cluster, peerUrl) === row))
	.map((row) => ({
	kind: 'unreached-during-move',
	about: { kind: 'listed-member', row },
	problem: 'is in the member list but not in hosts, and data is moved only while every member can be checked',
	next: 'add its host to hosts; if it is permanently lost, first deploy with prune and the old data-dir and wal-dir',
	...((0,cluster_desired/* stayingAndLeavingMembers */.KB)(desired).some((member) => (0,member_list/* matchesNameOrAddress */.uW)(member, row)) &&
		CHANGE_ADDRESS_FIRST),
	...(desired.prune === true ? { advice: DEPLOY_WITH_OLD_DIRECTORIES } : (0,surplus_members/* pruneAdvice */.FV)(observed, row)),
	...(0,member_list/* oldPortAdvice */.Nu)(desired, row),
}));
const listedElsewhereFindings = (desired, observed) => desired.members
	.filter((member) => (0,member_list/* findListedMember */.TB)(observed.cluster, member.peerUrl))
	.filter((member) => (0,links/* linksFixedByRestartOf */.Zw)(desired, observed, member) === 'both-ways')
	.map(({ name, peerUrl }) => ({
	kind: 'old-address-during-move',
	about: (0,plan_plan/* aboutMembers */.zp)(name),
	problem: `is listed at ${peerUrl} but does not listen there yet, and data is moved only while all members reach each other`,
	next: 'first deploy with the old data-dir and wal-dir, which restarts it there',
	advice: DEPLOY_WITH_OLD_DIRECTORIES,
}));
const learnerDuringMoveFindings = ({ members }) => members
	.filter(({ isLearner }) => isLearner)
	.map((row) => ({
	kind: 'learner-during-move',
	about: { kind: 'listed-member', row },
	problem: 'is a learner, and data is moved only while every member votes',
	next: 'first deploy with the old data-dir and wal-dir: it is promoted if it is in hosts, and removed with leave or prune',
	advice: DEPLOY_WITH_OLD_DIRECTORIES,
}));
const moveTargetExistsFindings = ({ member, moves }, { process, stoppedUnitDataDirs = [], existingDataDirs = [] }) => {
	const isAtSource = (from) => process !== undefined || stoppedUnitDataDirs.some((dir) => from === dir || from === `${dir}/member`);
	return moves
		.filter(([from, to]) => existingDataDirs.includes(to) && isAtSource(from))
		.slice(0, 1)
		.map(([from, to]) => ({
		kind: 'move-target-exists',
		about: (0,plan_plan/* aboutMembers */.zp)(member.name),
		problem: `${to} already exists, so ${from} cannot be moved there`,
		next: `choose another directory, or rename what is in the way: ${(0,advised_command/* shell */.vf) `mv -T ${to} ${to}.kept-1`}`,
	}));
};
// `stoppedUnitDataDirs` has the data directories of a stopped service; undefined if it runs or has no unit.
const missingDataFindings = ({ layout }, { member, hasMemberData, stoppedUnitDataDirs }) => (0,plan_findings/* when */.z)(!hasMemberData && stoppedUnitDataDirs !== undefined && stoppedUnitDataDirs.length === 0, {
	kind: 'no-data-to-move',
	about: (0,plan_plan/* aboutMembers */.zp)(member),
	problem: `has no data in its old directory or in ${layout.dataDir}`,
	next: 'if a run was interrupted while it moved this data, repeat that run first; otherwise bring its disk back (is it mounted?); if it is permanently lost, deploy with the old data-dir and wal-dir, which replaces the member, and move the data after that',
	advice: DEPLOY_WITH_OLD_DIRECTORIES,
});
const planAddressCorrection = (desired, observed, moved) => {
	const listedAtOldAddress = moved.filter(({ member, listEntry, isServing }) => {
		const settings = (0,settings_settings/* runningSettings */.t)((0,state_hosts/* hostOf */.w)(observed, member));
		if (!isServing || settings === undefined)
			return false;
		// The host may have rolled back the restart with TLS, or the run may have ended before that restart.
		if ((0,moved_members/* changesOnlyScheme */.NV)({ member, listEntry })) {
			const listeners = (0,tls/* urlsInEffect */.bv)(settings.knownFlags, 'listen-peer-urls');
			return listeners.some((url) => (0,cluster_member/* isPlainUrl */.Aj)(url) === (0,cluster_member/* isPlainUrl */.Aj)(member.peerUrl));
		}
		const flagHasPeerUrl = (flag) => (0,cluster_member/* hasPeerUrl */.Wc)({ peerUrls: settings.urls(flag) }, member.peerUrl);
		// A member with TLS that listens on all addresses may not have a certificate for the new one yet.
		const isPlain = (0,cluster_member/* isPlainUrl */.Aj)(member.peerUrl) && flagHasPeerUrl('initial-advertise-peer-urls');
		return isPlain ? (0,settings_settings/* listensAt */.Ag)(settings, member.peerUrl) : flagHasPeerUrl('listen-peer-urls');
	});
	if (listedAtOldAddress.length === 0)
		return undefined;
	const { clusterId } = observed.cluster;
	return {
		kind: 'ready',
		clusterId,
		units: [],
		stages: (0,planners/* planStages */.VC)({ ...planned_work/* NO_WORK */.I, desired, observed, listedAtOldAddress, skipsVerify: true }),
		...(0,plan_plan/* clusterSummary */.rq)(clusterId, `correct the address of ${listedAtOldAddress.map(({ member }) => member.name).join(' and ')} in the member list`),
		notes: ['no member is restarted for that'],
	};
};

;// CONCATENATED MODULE: ./src/plan/members/unfinished.ts








const planUnfinishedMoves = (desired, observed) => {
	const names = observed.hosts.flatMap(({ member, isMovingData }) => (isMovingData ? [member] : []));
	if (names.length === 0)
		return undefined;
	return {
		kind: 'ready',
		units: [],
		stages: (0,planners/* planStages */.VC)({ ...planned_work/* NO_WORK */.I, desired, observed, skipsVerify: false }),
		summary: `finish or roll back the move of the data of ${names.join(' and ')}, which an earlier run began`,
		notes: ['a move is kept if the member serves from its new directory; otherwise the data is moved back'],
	};
};
const planLearnersAndLostMembers = (requested, rawObserved, now) => {
	const { cluster } = rawObserved;
	if (cluster === undefined)
		return undefined;
	const learner = learnerOf(requested, rawObserved);
	const observed = withDataInUnitDirectories(rawObserved);
	const { leaving = [], ...inputs } = requested;
	// Members that are not in the member list yet are left out, because they join in a later step.
	const listedOnly = {
		...inputs,
		layout: learner ? (0,bootstrap_evidence/* layoutInUnit */.CR)(requested, (0,state_hosts/* hostOf */.w)(rawObserved, learner)) : requested.layout,
		members: requested.members.filter((member) => {
			const memberId = (0,state_hosts/* hostOf */.w)(rawObserved, member).dataIdentity?.memberId;
			return (0,member_list/* findListedMember */.TB)(cluster, member.peerUrl) ?? cluster.members.some(({ id }) => id === memberId);
		}),
	};
	const fullChange = (0,membership_change/* membershipChange */.pA)({ ...listedOnly, leaving }, observed);
	if (fullChange === undefined)
		return undefined;
	// Serving voters that are to leave stay during this step.
	const removeLater = fullChange.leaving.filter(({ isServing, isVoter }) => isServing && isVoter);
	const removeNow = fullChange.leaving.filter((entry) => entry.isListed && !removeLater.includes(entry));
	const prunesServingVoter = removeLater.some(({ isInHosts }) => !isInHosts);
	if (fullChange.joining.length + removeNow.length === 0 || prunesServingVoter)
		return undefined;
	const stayingForNow = removeLater.map(({ member }) => member);
	const target = {
		...listedOnly,
		members: [...listedOnly.members, ...stayingForNow],
		leaving: removeNow.flatMap(({ member, isInHosts }) => (isInHosts ? [member] : [])),
	};
	const change = { ...fullChange, staying: [...fullChange.staying, ...stayingForNow], leaving: removeNow };
	const planned = (0,plan_members/* planMembers */.v)(target, observed, change, now);
	if (learner === undefined || !hasUntrustedCa(planned))
		return planned;
	return planWithCasOfLearner(learner, target, observed, change, now) ?? planned;
};
const learnerOf = ({ members }, { cluster }) => members.find(({ peerUrl }) => cluster && (0,member_list/* findListedMember */.TB)(cluster, peerUrl)?.isLearner);
const hasUntrustedCa = ({ plan }) => plan.kind === 'blocked' && plan.findings.some(({ kind }) => kind === 'new-ca-not-trusted');
const planWithCasOfLearner = (learner, ...[desired, observed, change, now]) => {
	const caPem = (0,state_hosts/* hostOf */.w)(observed, learner).files.ca?.text;
	if (caPem === undefined)
		return undefined;
	const certificates = { ...desired.certificates, caPem, issuerPem: caPem };
	const planned = (0,plan_members/* planMembers */.v)({ ...desired, certificates }, observed, change, now);
	return planned.plan.kind === 'ready' && (0,planners/* membersWithNewCertificate */.pw)(planned.plan.stages).length === 0
		? planned
		: undefined;
};
const withDataInUnitDirectories = (observed) => ({
	...observed,
	hosts: observed.hosts.map((host) => ((0,current_member/* ourMemberHoldsData */.fm)(host) ? { ...host, hasMemberData: true } : host)),
});

var der = __webpack_require__(52787);
var change_quorum = __webpack_require__(23623);
var differences_differences = __webpack_require__(30612);
var stages_change = __webpack_require__(58699);
var snapshot_host = __webpack_require__(5878);
var adopted = __webpack_require__(56266);
var old_unit = __webpack_require__(28903);
var obstacles = __webpack_require__(72142);
;// CONCATENATED MODULE: ./src/plan/new-layout/inconsistent-members.ts







const inconsistentMemberFindings = ({ members }, observed) => {
	const foreign = members.flatMap((member) => {
		const host = (0,state_hosts/* hostOf */.w)(observed, member);
		const { foundLayout } = (0,installation/* installationOn */.ae)(host);
		const urls = observed.cluster?.members.find(({ name }) => name === member.name)?.clientUrls ?? [];
		if (foundLayout === undefined || (0,current_member/* managerOf */.dM)(host) === 'etcd-deploy' || urls.length === 0)
			return [];
		return { name: member.name, unit: (0,paths/* unitName */.Cq)(foundLayout), ports: [...new Set(urls.map(cluster_member/* portOf */.HM))] };
	});
	const areAlike = foreign.every((one) => foreign.every(({ unit, ports }) => unit === one.unit && ports.some((port) => one.ports.includes(port))));
	const descriptions = foreign.map(({ name, unit, ports }) => `${name} has ${unit} and ${ports.join(' or ')}`);
	return (0,plan_findings/* when */.z)(!areAlike, {
		about: plan_plan/* ABOUT_CLUSTER */.Dw,
		kind: 'layout-with-unlike-members',
		problem: `its members differ in service name or client port: ${descriptions.join(', ')}`,
		next: "this action's layout has the same service name, ports and directories on all hosts: first make them the same with the tool that set the members up, or leave layout out to keep them as they are",
	});
};

;// CONCATENATED MODULE: ./src/plan/new-layout/new-layout.ts



























const isLayoutPending = ({ members }, observed) => members.some((member) => (0,state_hosts/* hostOf */.w)(observed, member).destination);
const planNewLayout = (withNewLayout, runDesired, observed, now) => {
	const version = observed.cluster?.statuses?.[0]?.version ?? '';
	const target = { ...withNewLayout, release: { ...withNewLayout.release, version } };
	const plan = (0,blocked/* blockedIfAny */.mV)(REFUSED, inconsistentMemberFindings(runDesired, observed)) ??
		(0,blocked/* blockedIfAny */.mV)(REFUSED, (0,obstacles/* clusterObstacles */.rr)(runDesired, observed)) ??
		planLayoutRestarts(target, observed, now);
	if (plan.kind === 'ready')
		return { plan, desired: target };
	const { members, leaving } = runDesired;
	const desired = { ...target, members, ...(leaving && { leaving }) };
	// A member that an interrupted run left half-changed is an obstacle only until it is rolled back.
	const isInterrupted = observed.hosts.some(({ unconfirmed }) => unconfirmed);
	return { plan: isInterrupted ? planUnconfirmedChanges(desired, observed) : plan, desired };
};
const REFUSED = 'the layout of the members cannot be changed now';
const planUnconfirmedChanges = (desired, observed) => ({
	kind: 'ready',
	units: [],
	stages: (0,planners/* planStages */.VC)({ ...planned_work/* NO_WORK */.I, desired, observed, skipsVerify: false }),
	summary: 'confirm or roll back what an earlier run left unconfirmed',
});
const planLayoutRestarts = (target, observed, now) => {
	const layoutChanges = target.members.flatMap((member) => planLayoutChange(target, observed, member, now) ?? []);
	const changes = layoutChanges.map(({ change }) => change);
	const quorumCheck = (0,change_quorum/* checkQuorum */.eh)(target, observed, changes, changes);
	const evidence = target.members.map((member) => (0,bootstrap_evidence/* classifyHost */.R)(target, observed, member));
	const flagAdvice = 'change the layout first, and set it in a run after that';
	const obstaclesOf = (change) => (0,snapshot_host/* snapshotStorageFindings */.uW)(target, observed, change);
	const snapshotOn = (0,stages_change/* snapshotMember */.Bj)(target, changes, false, obstaclesOf);
	const refusal = refusalOfClusterState(target, observed, { kind: 'existing', evidence }) ??
		(0,blocked/* blockedIfAny */.mV)(REFUSED, [
			...changes.flatMap(({ member, findings }) => (0,plan_findings/* withSubject */.t)((0,plan_plan/* aboutMembers */.zp)(member.name), findings)),
			...(0,release_and_token/* unknownFlagFindings */.z$)(target, target.release.version, flagAdvice),
			...(0,checks/* restartFindings */.Es)(target, observed),
			...(0,links/* linkFindings */.To)(target, observed, new Map(), []),
			...(0,raft_snapshots/* limitChangesUntilRaftSnapshots */.hW)(target, observed, changes).findings,
			...quorumCheck.findings,
			...(snapshotOn ? obstaclesOf(snapshotOn) : []),
		]);
	if (refusal)
		return refusal;
	const { clusterId } = observed.cluster;
	return {
		kind: 'ready',
		clusterId,
		stages: (0,planners/* planStages */.VC)({
			...planned_work/* NO_WORK */.I,
			desired: target,
			observed,
			changes,
			newLayoutHosts: layoutChanges.map(({ newFiles }) => newFiles),
			snapshotOn: (0,stages_change/* snapshotBeforeRestarts */.cu)(snapshotOn),
			skipsVerify: true,
		}),
		...(0,plan_plan/* clusterSummary */.rq)(clusterId, `restart ${(0,src_text/* count */.U9)(changes.length, 'member')} in a new layout, one at a time`),
		quorum: quorumCheck.quorum,
		units: changes.map(({ unit }) => unit),
		files: changes.flatMap(({ unitFiles }) => unitFiles),
		notes: [...new Set(changes.flatMap(({ notes }) => notes))],
		warnings: changes.flatMap(({ warnings }) => warnings),
	};
};
const withServiceUser = (host) => ({ ...host, userExists: true });
const planLayoutChange = (target, observed, member, now) => {
	const host = (0,state_hosts/* hostOf */.w)(observed, member);
	if (!(0,adopted/* isAdopted */.YP)(host) || host.destination === undefined)
		return undefined;
	const { destination } = host;
	const unit = (0,differences_unit/* unitForExistingMember */.$9)(target, member, host, observed.cluster);
	const aspects = [
		'user',
		'release',
		'tools',
		...((0,obstacles/* keepsTlsFiles */.xA)(target, host) ? [] : ['ca', 'certificate', 'modes']),
	];
	const differences = (0,differences_differences/* differencesOf */.g6)(target, member, destination, { phase: 'starting', unit, now }).filter(({ aspect }) => aspects.includes(aspect));
	const tasks = new Set(['restart', 'install']);
	const change = {
		member,
		host,
		down: false,
		isCertRejected: false,
		isLeader: observed.cluster?.statuses?.some((status) => status.member === member.name && status.isLeader) ?? false,
		linksFixedByRestart: undefined,
		version: target.release.version,
		restartCauses: new Map([['layout', describeLayoutChange(target, host)]]),
		fileFixReasons: [],
		toolInstallReasons: [],
		renewalReasons: [],
		findings: [
			...(0,obstacles/* memberObstacles */.HK)(target, observed, host, destination),
			...(0,checks/* checkHost */.RC)({ desired: target, observed, host: withServiceUser(destination), tasks }),
			...(0,environment/* environmentFindings */.c9)(target, member, (0,old_unit/* withoutOldUnit */.oO)(host, target.layout)),
		],
		unit: { member: member.name, text: unit },
		unitIfHeldBack: { member: member.name, text: host.service.unit?.text ?? '' },
		unitFiles: [(0,text_diff/* unitChange */.ZX)(target, host, unit)],
		notes: (0,plan_findings/* when */.z)(!(0,obstacles/* keepsTlsFiles */.xA)(target, host), describeCertificates(target)),
		warnings: (0,old_unit/* oldUnitWarnings */.Z_)(host, target.layout, unit),
	};
	return { change, newFiles: { member, host: destination, differences } };
};
const describeLayoutChange = ({ layout: to }, host) => {
	const { layout: from, units } = host.adopted;
	const comparisons = [
		['service', (0,paths/* unitName */.Cq)(from), (0,paths/* unitName */.Cq)(to)],
		['user', from.serviceUser, to.serviceUser],
		['program', (0,paths/* toolPath */.Ou)(from, 'etcd'), (0,paths/* toolPath */.Ou)(to, 'etcd')],
		['certificates', from.caDir, to.caDir],
	];
	return [
		...(0,plan_findings/* when */.z)((0,current_member/* managerOf */.dM)(host) === 'other-tool', `this action's unit replaces ${units[0]?.path}`),
		...comparisons.flatMap(([what, before, after]) => before === after ? [] : `${what}: ${before} -> ${after}`),
		...(0,old_unit/* obsoleteFiles */.jR)(host, to).map((path) => `${path} is removed`),
	];
};
const describeCertificates = ({ layout, certificates: { subject, sans } }) => `${(0,paths/* tlsFilePaths */.kT)(layout).serverCertificate} gets the subject ${(0,der/* formatName */.nD)(subject)}` +
	`${sans.length === 0 ? '' : `, and also covers ${sans.join(', ')}`}; the old keys and certificates stay on the hosts`;

var plan_step = __webpack_require__(55409);
var intermediate_targets = __webpack_require__(64581);
var tls_steps = __webpack_require__(14780);
var new_address = __webpack_require__(78604);
var addresses = __webpack_require__(52718);
var in_force = __webpack_require__(87357);
var retained_inputs = __webpack_require__(47837);
;// CONCATENATED MODULE: ./src/plan/phases/parts.ts
















const PART_OF_FIELD = {
	layout: 'layout',
	adoptedLayouts: 'layout',
	explicitLayout: 'layout',
	migrateLayout: 'layout',
	unsetInputs: 'layout',
	// During a migration, new flags are first written into the new unit. Otherwise every phase gets them.
	etcd: 'layout',
	members: 'members',
	leaving: 'members',
	prune: 'members',
	moveData: 'directories',
	release: 'release',
	certificates: 'every',
	tls: 'every',
	users: 'every',
	authentication: 'every',
	etcdUser: 'every',
	operation: 'every',
	mode: 'every',
	emptyHosts: 'every',
	forceNewCluster: 'every',
	restore: 'every',
	reboot: 'every',
	destroy: 'every',
	cancelRestore: 'every',
	allowDowngrade: 'every',
	stopAfter: 'every',
	restartsOnlyCrashed: 'every',
	allowV2Loss: 'every',
	maxFsyncMs: 'every',
	maxSnapshotAgeMs: 'every',
	removeOldDataMs: 'every',
	endpoints: 'every',
	ssh: 'every',
	health: 'every',
	roll: 'every',
	snapshot: 'every',
	defrag: 'every',
	expectPlan: 'every',
};
const withCurrent = (part, desired, current) => {
	const others = Object.entries(desired).filter(([field]) => PART_OF_FIELD[field] !== part);
	return { ...Object.fromEntries(others), ...current };
};
const CURRENT_VALUES = {
	addresses: (desired, observed) => {
		const moved = (0,moved_members/* findMovedMembers */.Qh)(desired, observed);
		return moved.length === 0 ? {} : (0,members_networks/* withRetainedSourceAddresses */.E7)((0,new_address/* withOldAddresses */.iT)(desired, moved), observed);
	},
	members: ({ members, leaving = [] }, observed) => {
		const { cluster } = observed;
		if (cluster === undefined)
			return { members };
		const serves = ({ peerUrl }) => {
			const listed = (0,member_list/* findListedMember */.TB)(cluster, peerUrl);
			return listed !== undefined && (0,surplus_members/* isUp */.ie)(observed, listed);
		};
		return {
			members: [
				...members.filter(({ peerUrl }) => (0,member_list/* findListedMember */.TB)(cluster, peerUrl)),
				...leaving.filter(serves),
			],
		};
	},
	directories: (desired, { hosts }) => {
		const units = (0,present_members/* presentMembers */.P6)(desired, hosts);
		// An input that counts as unset gets the value that the members have now.
		const withCurrentValuesOf = (unsetInputs) => (0,retained_inputs/* retainedDirectories */.qs)({ ...desired, unsetInputs }, units);
		const current = withCurrentValuesOf(cluster_desired/* RETAINED_INPUTS */.$A);
		// If the WAL does not move, use `wal-dir` as it is set. That input shows whether the WAL's parent
		// directory belongs to etcd, which settings inherited from another tool's unit do not.
		const walStays = (0,paths/* walDirFlag */.iE)(current) === (0,paths/* walDirFlag */.iE)(desired.layout);
		const directories = walStays ? withCurrentValuesOf(['data-dir']) : current;
		return { layout: { ...desired.layout, ...directories } };
	},
	// An empty version keeps whatever each member runs.
	release: ({ release }, { hosts, cluster }) => {
		const running = new Set(hosts.flatMap((host) => (0,state_versions/* currentVersionOf */.dd)(host, cluster) || []));
		const [version = ''] = release.version !== '' && running.size === 1 ? running : [];
		return { release: { ...release, version } };
	},
};
const targetFor = (isApplied, desired, observed) => {
	const reset = (target, part) => isApplied(part) ? target : withCurrent(part, target, CURRENT_VALUES[part](target, observed));
	// Addresses come first, because a member is found in the member list by its address.
	return ['addresses', 'members', 'directories', 'release'].reduce(reset, desired);
};
const inCurrentLayout = (desired, { hosts }) => {
	const found = hosts.flatMap((host) => {
		const layout = (0,installation/* installationOn */.ae)(host).foundLayout;
		return layout ? { host, layout } : [];
	});
	const [template] = found;
	if (template === undefined || hosts.some((host) => (0,current_member/* managerOf */.dM)(host) === 'etcd-deploy'))
		return undefined;
	const { inherited, clearsArgs, systemdSettings, areSystemdSettingsRetained, ...etcd } = desired.etcd;
	const withRunningUrls = (members) => members.map((member) => withCurrentListeners(member, (found.find(({ host }) => host.member === member.name) ?? template).host));
	const appliesNow = (input) => (0,cluster_desired/* isInputSet */.Zu)(desired, input) && (input.startsWith('certificate-') || input === 'local-http-listener');
	return withCurrent('layout', desired, {
		layout: template.layout,
		adoptedLayouts: Object.fromEntries(found.map(({ host, layout }) => [host.member, layout])),
		unsetInputs: cluster_desired/* RETAINED_INPUTS */.$A.filter((input) => !appliesNow(input)),
		etcd: { ...etcd, args: [] },
		release: { ...desired.release, version: '' },
		members: withRunningUrls(desired.members),
		...(desired.leaving && { leaving: withRunningUrls(desired.leaving) }),
	});
};
const withCurrentListeners = (member, host) => {
	const settings = (0,installation/* nextStartFlags */.VP)(host);
	const withSchemeInUse = (url, flag) => (0,cluster_member/* withScheme */.GV)(url, (0,tls/* urlsInEffect */.bv)(settings, flag).every(cluster_member/* isPlainUrl */.Aj) ? 'http' : 'https');
	const { listen, ...withoutListen } = member;
	// Behind NAT, `listen=` says how to reach the member.
	const isBehindNat = (0,addresses/* alternateBindAddress */.AG)(member) !== undefined &&
		!(0,in_force/* socketsOf */.mg)(settings, 'listen-client-urls').some(({ address }) => address === member.address);
	return {
		...(isBehindNat ? member : withoutListen),
		clientUrl: withSchemeInUse(member.clientUrl, 'advertise-client-urls'),
		peerUrl: withSchemeInUse(member.peerUrl, 'initial-advertise-peer-urls'),
	};
};

;// CONCATENATED MODULE: ./src/plan/phases/phase.ts






const runState = (inputs, observed, options) => {
	const runDesired = (0,release_and_token/* withResolvedToken */.ww)(inputs, observed);
	const beforeMigration = isLayoutPending(runDesired, observed)
		? inCurrentLayout(runDesired, observed)
		: runDesired;
	const currentLayoutDesired = beforeMigration ?? runDesired;
	return {
		...options,
		runDesired,
		currentLayoutDesired,
		needsLayoutFirst: beforeMigration === undefined,
		inputToken: inputs.etcd.clusterToken,
		observed,
		addressChanges: (0,moved_members/* findMovedMembers */.Qh)(currentLayoutDesired, observed),
	};
};
const planPhase = (phase, state) => {
	if (phase.applies === undefined)
		return phase.plan(state);
	const { applies } = phase;
	const movesNow = appliesAddresses(applies, state);
	const addressChangesNow = movesNow ? state.addressChanges : [];
	const observed = (0,new_address/* withNewAddresses */.h7)(state.observed, addressChangesNow);
	const desired = applies.includes('layout') ? state.runDesired : state.currentLayoutDesired;
	const isApplied = (part) => (part === 'addresses' ? movesNow : applies.includes(part));
	const target = targetFor(isApplied, desired, observed);
	return phase.plan({ ...state, observed, addressChangesNow, target });
};
const appliesAddresses = (parts, { observed, addressChanges }) => {
	// No member moves before all have a certificate for their new address.
	if (parts.includes('addresses'))
		return (0,new_address/* movedWithoutCertificate */.db)(observed, addressChanges).length === 0;
	// A member whose host has lost its old address can start only at the new one.
	return addressChanges.some((change) => !(0,new_address/* hasOldAddress */.UT)(observed, change));
};
const targetWithRetainedFlags = (target, { inputToken, observed }) => (0,release_and_token/* withRetainedFlags */.wp)(target, { etcd: { ...target.etcd, clusterToken: inputToken } }, observed);
const unlessLayoutComesFirst = (phase) => (state) => state.needsLayoutFirst ? undefined : phase(state);
const stepIfPlanned = (plan, target) => plan && (0,plan_step/* interimStep */.HL)(plan, target);
const stepFromPlannerResult = (planned) => planned && (0,plan_step/* interimStep */.HL)(planned.plan, planned.desired);

;// CONCATENATED MODULE: ./src/plan/phases/changes.ts












const changeLayout = (input) => {
	const { runDesired, currentLayoutDesired, needsLayoutFirst, target, observed, now } = input;
	if (!isLayoutPending(runDesired, observed))
		return undefined;
	// TLS is enabled first, in the present layout, unless the members' files cannot be rewritten there.
	if (!needsLayoutFirst && (0,tls_steps/* needsTlsBeforeLayout */.s2)(currentLayoutDesired, observed))
		return undefined;
	// Members keep both CAs of a paused rotation, which cannot finish in a `ca-dir` that Kubernetes shares.
	const canRotate = observed.hosts.every((host) => (0,current_member/* managerOf */.dM)(host) === 'etcd-deploy');
	const [certificates = target.certificates] = (canRotate && (0,intermediate_targets/* caChangeSteps */.k)(target, observed.hosts, now)) || [];
	const withNewLayout = { ...targetWithRetainedFlags(target, input), certificates };
	return stepFromPlannerResult(planNewLayout(withNewLayout, runDesired, observed, now));
};
const withRequestedRelease = ({ target, runDesired }) => ({
	...target,
	release: runDesired.release,
});
const settleLearnersAndLostMembers = (input) => {
	const { target, observed, addressChanges, now } = input;
	const needsAllVoters = (addressChanges.length > 0 && addressChanges.every(({ isServing }) => isServing)) ||
		findDataMoves(target, observed).length > 0;
	return needsAllVoters
		? stepFromPlannerResult(planLearnersAndLostMembers(withRequestedRelease(input), observed, now))
		: undefined;
};
const moveData = (input) => {
	const { observed } = input;
	const dataMoves = findDataMoves(input.target, observed);
	if (dataMoves.length === 0)
		return undefined;
	const target = targetWithRetainedFlags(input.target, input);
	return stepIfPlanned(planDataMoves(target, observed, dataMoves), target);
};
const changeMembers = (input) => {
	const { observed, now } = input;
	const target = withRequestedRelease(input);
	const change = (0,membership_change/* membershipChange */.pA)(target, observed);
	if (change === undefined)
		return undefined;
	const evidence = target.members.map((member) => (0,bootstrap_evidence/* classifyHost */.R)(target, observed, member));
	const refusal = refusalOfClusterState(target, observed, { kind: 'existing', evidence });
	if (refusal)
		return (0,plan_step/* finalStep */.xu)(refusal, target);
	const planned = (0,plan_members/* planMembers */.v)(target, observed, change, now);
	// A learner has its certificate already, and no member can be restarted with a new CA until it votes.
	const learnerPlan = hasUntrustedCa(planned) &&
		learnerOf(target, observed) &&
		planLearnersAndLostMembers(target, observed, now);
	return stepFromPlannerResult(learnerPlan || planned);
};

var unmanaged = __webpack_require__(23351);
var outdated_ca = __webpack_require__(17247);
var authentication = __webpack_require__(16905);
var adopted_limits = __webpack_require__(29333);
var checks_addresses = __webpack_require__(96881);
var state_survivors = __webpack_require__(19018);
var start_at_new_address = __webpack_require__(68107);
;// CONCATENATED MODULE: ./src/plan/recovery/cannot-start.ts











const refusalIfCannotStart = (desired, observed) => {
	const hosts = observed.hosts.filter(({ member }) => desired.members.some(({ name }) => name === member));
	const isQuorumLost = observed.cluster === undefined && !regainsQuorumAtNewAddress(desired, observed);
	const findings = hosts.flatMap((host) => [
		...unwritableDataFindings((0,installation/* layoutOn */.Ob)(host, desired.layout), host),
		// With a quorum, now or after one start, the member list can be given the new address.
		...(isQuorumLost ? addressFindings(host) : []),
	]);
	return (0,blocked/* blockedIfAny */.mV)('members still have their data, but a problem on their hosts keeps them from starting', findings);
};
const regainsQuorumAtNewAddress = (desired, observed) => {
	const survivors = (0,state_survivors/* findSurvivors */.jD)(desired, observed);
	const atOwnAddress = survivors?.votersWithData.filter(({ member }) => {
		const host = observed.hosts.find((candidate) => candidate.member === member);
		return host !== undefined && missingAddresses(host).length === 0;
	});
	return (survivors !== undefined &&
		(atOwnAddress ?? []).length + 1 >= survivors.quorum &&
		(0,start_at_new_address/* stoppedMembersToMove */.j)(desired, observed).length > 0);
};
const unwritableDataFindings = ({ dataDir, walDir }, { member, inaccessibleData }) => {
	if (inaccessibleData === undefined)
		return [];
	const { path, user, owner } = inaccessibleData;
	const directories = [dataDir, ...(0,plan_findings/* when */.z)(walDir !== '', walDir)];
	const cause = owner === user
		? {
			problem: `etcd runs as ${user}, who owns ${path} but cannot read or write it`,
			next: `check that its file system is not read-only, and run ${(0,advised_command/* shell */.vf) `chmod -R u+rwX ${directories}`} there`,
		}
		: {
			problem: `${path} belongs to ${owner}, and etcd runs as ${user}, who cannot write there`,
			next: `run ${(0,advised_command/* shell */.vf) `chown -R ${user}: ${directories}`} there`,
		};
	return [{ kind: 'data-not-writable', about: (0,plan_plan/* aboutMembers */.zp)(member), ...cause }];
};
const addressFindings = (host) => {
	const missing = missingAddresses(host);
	const { setsAddresses } = (0,layout_policy/* policyOn */.Gn)(host);
	const sourceAdvice = !(0,installation/* installationOn */.ae)(host).usesPeerPair
		? ''
		: `, make it the host's source address, because its certificate covers no other (ip route replace NETWORK dev DEVICE src ${missing[0]})`;
	const moveAdvice = !setsAddresses && !(0,adopted/* canMigrateLayout */._o)(host)
		? 'give one member at a time its new URLs, in its settings and with etcdctl member update'
		: `${setsAddresses ? '' : 'deploy with layout set to own, and '}run again with the old and the new addresses of all members in certificate-sans: the members then move to the new ones, one at a time`;
	return (0,plan_findings/* when */.z)(missing.length > 0, {
		kind: 'address-lost',
		about: (0,plan_plan/* aboutMembers */.zp)(host.member),
		problem: `its member listens on ${missing.join(' and ')}, which its host does not have any more (it has ${(0,checks_addresses/* routableAddresses */.B_)(host).join(', ')}), and without a quorum no member can be given another address`,
		next: `add the old one back as a second address (ip address add ${missing[0]}/PREFIX dev DEVICE)${sourceAdvice}, and start etcd; then ${moveAdvice}`,
	});
};
const missingAddresses = (host) => host.hasMemberData && host.service.activeState !== 'active'
	? (0,checks_addresses/* unbindableAddresses */.dx)(host, (0,settings_settings/* unitSettings */.Ys)(host)?.knownFlags ?? [])
	: [];

;// CONCATENATED MODULE: ./src/plan/phases/checks.ts
















const addressesAreUsable = ({ runDesired, observed }) => stepIfPlanned((0,blocked/* blockedIfAny */.mV)('the members cannot have these addresses', (0,members_networks/* networkFindings */.n)(runDesired, observed)), runDesired);
const containersStayUnchanged = ({ runDesired, observed }) => {
	const planned = (0,unmanaged/* planContainers */.s4)(runDesired, observed);
	return planned && (0,plan_step/* finalStep */.xu)(planned.plan, planned.desired);
};
const caIsValid = ({ runDesired, observed, now }) => stepIfPlanned((0,outdated_ca/* refusalOfExpiredCa */.nc)(runDesired, observed, now), runDesired);
const tlsIsPossible = ({ runDesired, observed, now }) => stepIfPlanned((0,tls_steps/* refusalOfTls */.NV)(runDesired, observed, now), runDesired);
const adoptedClusterIsComplete = unlessLayoutComesFirst(({ currentLayoutDesired, observed }) => stepIfPlanned((0,unmanaged/* refusalOfIncompleteAdopted */.T3)(currentLayoutDesired, observed), currentLayoutDesired));
const membersCanStart = ({ currentLayoutDesired, observed }) => stepIfPlanned(refusalIfCannotStart(currentLayoutDesired, observed), currentLayoutDesired);
const layoutAllowsRequest = unlessLayoutComesFirst(({ runDesired, observed }) => stepIfPlanned((0,adopted_limits/* refusalOfAdoptedChange */.N)(runDesired, observed), runDesired));
const dataIsConsistent = ({ currentLayoutDesired, observed }) => stepIfPlanned((0,blocked/* refusalOfDivergence */.SM)(observed) ?? (0,new_address/* refusalOfClonedData */.h_)(currentLayoutDesired, observed), currentLayoutDesired);
const addressesCanChange = ({ currentLayoutDesired, observed, addressChanges }) => stepIfPlanned((0,new_address/* refusalOfAddressChange */.W3)(currentLayoutDesired, observed, addressChanges), currentLayoutDesired);
const dataIsInPlace = ({ currentLayoutDesired, observed, addressChanges }) => stepIfPlanned(refusalWithoutMoveData(currentLayoutDesired, (0,new_address/* withNewAddresses */.h7)(observed, addressChanges)), currentLayoutDesired);
const withPeerNamesChecked = (step, runDesired, observed, cnChangeStep) => {
	if (runDesired.operation !== 'deploy' || step.plan.kind === 'blocked')
		return step;
	const precedesMigration = runDesired.migrateLayout && !(0,layout_policy/* clusterPolicy */.Zt)(step.target).setsCertificate;
	const findings = [
		...(0,common_name/* peerNameFindings */.W8)(runDesired, observed),
		...(precedesMigration ? (0,common_name/* peerNameFindings */.W8)(step.target, observed) : []),
		...(0,common_name/* clientNameFindings */.Tm)(runDesired, observed),
	];
	const refusal = (0,blocked/* blockedIfAny */.mV)(common_name/* COMMON_NAMES_REFUSED */.I$, findings.length === 0 && (0,plan_step/* isReadyWithWork */.pY)(step) ? (0,common_name/* multipleCnFindings */.q5)(runDesired, step.target) : findings);
	if (refusal)
		return (0,plan_step/* finalStep */.xu)(refusal, runDesired);
	if (cnChangeStep === undefined)
		return step;
	const explained = { ...step, plan: (0,common_name/* explainCnChangeStep */.p3)(step.plan, cnChangeStep, runDesired) };
	return (0,plan_step/* isReadyWithWork */.pY)(step) ? (0,plan_step/* asInterim */.N5)(explained) : explained;
};
const withStopAfterChecked = (step, runDesired, observed, cnChangeStep) => {
	if (step.plan.kind === 'blocked')
		return step;
	const work = { stages: step.plan.stages, changesCommonName: cnChangeStep !== undefined };
	const refusal = (0,rollout/* refusalIfStepCannotPause */.nx)(runDesired, observed, work);
	return refusal ? (0,plan_step/* finalStep */.xu)(refusal, runDesired) : step;
};
const withLoginChecked = (step, observed) => {
	const { plan, target } = step;
	if (plan.kind === 'ready' && !target.isFinal)
		return step;
	const refusal = (0,authentication/* refusalOfLockedOut */.yq)(observed, plan.kind === 'ready' && (0,planners/* membersWithNewCertificate */.pw)(plan.stages).length > 0);
	return refusal ? (0,plan_step/* finalStep */.xu)(refusal, target) : step;
};

var backup = __webpack_require__(87924);
var cluster_observed = __webpack_require__(96556);
var raft_members = __webpack_require__(94772);
var message = __webpack_require__(9568);
var alarms = __webpack_require__(86439);
var checks_database = __webpack_require__(5792);
var old_data_advice = __webpack_require__(14790);
var stage = __webpack_require__(74445);
var defrag = __webpack_require__(53728);
var finish_turns = __webpack_require__(96265);
var risks = __webpack_require__(49689);
;// CONCATENATED MODULE: ./src/plan/data/defrag.ts
























const wholeClusterFindings = (desired, observed, { work, done }) => {
	const { cluster } = observed;
	const denied = (0,authentication/* authenticationFindings */.NJ)(observed, work);
	if (cluster === undefined) {
		const next = 'check the services on the hosts (the health operation shows more), or check hosts';
		const noAnswer = {
			kind: 'no-member-answers',
			about: plan_plan/* ABOUT_CLUSTER */.Dw,
			problem: 'no member answers',
			next,
		};
		return [...(denied.length > 0 ? denied : [noAnswer]), ...silentFindings(desired, observed, done)];
	}
	return [
		...(0,member_list/* membershipDifferences */.j6)(desired, cluster).map(({ kind, about, detail }) => ({
			kind,
			about,
			problem: detail,
			...(['learner', 'never-started'].includes(kind)
				? { next: 'run deploy first, which finishes adding it', advice: plan_plan/* DEPLOY_FIRST_ADVICE */.kN }
				: kind === 'peer-url-differs'
					? {
						next: 'if a deploy was changing its address or giving it TLS, run that again first; otherwise correct its line in hosts',
					}
					: {
						next: `list exactly the members of the cluster in hosts: no member is ${done} while another one may be down`,
					}),
		})),
		...denied,
		...silentFindings(desired, observed, done),
		// While a member is out of service, the others must be able to work without it.
		...(0,outdated_list/* membersWithOutdatedList */.Y)(observed).map(({ member, says }) => ({
			kind: 'old-members',
			about: (0,plan_plan/* aboutMembers */.zp)(member),
			problem: says,
			next: raft_members/* OUTDATED_LIST_ADVICE */.Pi,
			advice: plan_plan/* DEPLOY_FIRST_ADVICE */.kN,
		})),
	];
};
const defragFindings = (desired, observed, toDefragment) => {
	const { cluster } = observed;
	const clusterFindings = wholeClusterFindings(desired, observed, {
		work: 'defragment members',
		done: 'defragmented',
	});
	if (cluster === undefined)
		return clusterFindings;
	return [
		...clusterFindings,
		...fullDatabaseFindings(desired, observed),
		...(0,alarms/* alarmFindings */.u)({
			...cluster,
			alarms: (cluster.alarms ?? []).filter(({ alarm }) => alarm !== 'NOSPACE'),
		}),
		...desired.members.flatMap((member) => defragHostFindings(desired, observed, member, toDefragment)),
		...(0,downtime/* downtimeFindings */.C)(desired.roll, {
			members: toDefragment,
			voters: desired.members.length,
			cause: 'does not respond while it is defragmented',
			effect: 'may stop reads and writes',
		}),
	];
};
const fullDatabaseFindings = ({ defrag }, observed) => {
	const { cluster } = observed;
	if (defrag.recoverSpace || !(0,database/* hasNoSpaceAlarm */.PG)(observed))
		return [];
	const raised = (cluster?.alarms ?? []).filter(({ alarm }) => alarm === 'NOSPACE');
	return raised.map(({ memberId }) => {
		const listed = cluster?.members.find(({ id }) => id === memberId);
		const name = listed?.name || memberId;
		const { dbSize = 0 } = cluster?.statuses?.find(({ member }) => member === name) ?? {};
		const quota = (0,risks/* quotaOfMember */.i)(observed, name);
		const cause = listed
			? `its database is full: ${(0,sizes/* inMebibytes */.Ko)(dbSize)}${quota === Infinity ? '' : ` of a quota of ${(0,sizes/* inMebibytes */.Ko)(quota)}`}`
			: 'is no longer a member, but its alarm is still raised';
		return {
			kind: 'database-full',
			about: (0,plan_plan/* aboutMembers */.zp)(name),
			problem: `${cause}, and the cluster accepts no writes (the alarm NOSPACE)`,
			next: 'run defrag with recover-space: true, which compacts the history, defragments every member and disarms the alarm; plan-defrag with the same input shows the steps first',
			advice: { set: { 'recover-space': 'true' } },
		};
	});
};
const MANUAL_DEFRAG_ADVICE = '; if it cannot come back soon, free the space on the others with etcdctl (docs/defragmentation.md)';
const silentFindings = ({ members }, { cluster, silentMembers = [], hosts }, done) => members
	.filter(({ name }) => !cluster?.statuses?.some(({ member }) => member === name))
	.filter(({ name }) => !(0,authentication/* deniesAccess */.$l)({ silentMembers }, name))
	.map(({ name }) => {
	const state = hosts.find(({ member }) => member === name)?.service.activeState ?? 'unknown';
	const why = silentMembers.find(({ member }) => member === name)?.reason;
	return {
		kind: 'member-down',
		about: (0,plan_plan/* aboutMembers */.zp)(name),
		problem: state === 'active'
			? `does not answer${why === undefined ? '' : ` (${why})`}`
			: `its service is ${state}`,
		next: `check its journal and bring it back first: no member is ${done} while another one is down${(0,database/* hasNoSpaceAlarm */.PG)({ cluster }) ? MANUAL_DEFRAG_ADVICE : ''}`,
		down: true,
	};
});
const defragHostFindings = (desired, observed, { name }, toDefragment) => {
	const layout = (0,cluster_desired/* layoutOf */.aH)(desired, { name });
	const host = observed.hosts.find(({ member }) => member === name);
	const about = (0,plan_plan/* aboutMembers */.zp)(name);
	if (host === undefined || !toDefragment.includes(name))
		return [];
	// etcd may exit if it cannot create the new database file.
	if (host.process && host.deletedOpenFile?.isRewritable === false)
		return (0,plan_findings/* withSubject */.t)(about, (0,checks_database/* deletedDataFindings */.EZ)(desired, observed, host));
	if (!host.hasMemberData) {
		const next = 'set data-dir to its data directory: the new database is written beside the old one, and needs space there';
		return [{ kind: 'data-missing', about, problem: `its data is not in ${layout.dataDir}`, next }];
	}
	// The size after a compaction is unknown, so a recovery is refused only if even an empty database cannot
	// fit.
	const compacts = (0,database/* recoversFromNoSpace */.zy)(desired, observed);
	const [free, minBytes] = [host.dataDir.availableBytes, (0,sizes/* spaceForDefragment */.Zn)(0)];
	const maxBytes = spaceNeededBy(observed, name);
	if (free >= (compacts ? minBytes : maxBytes))
		return [];
	const needed = compacts
		? `at least ${(0,sizes/* inMebibytes */.Ko)(minBytes)}, and up to ${(0,sizes/* inMebibytes */.Ko)(maxBytes)},`
		: (0,sizes/* inMebibytes */.Ko)(maxBytes);
	const problem = `${layout.dataDir} has ${(0,sizes/* inMebibytes */.Ko)(free)} free, and ${needed} are needed: etcd writes the new database beside the old one`;
	const next = `free up space there${(0,old_data_advice/* oldDataAdvice */.s)(host, layout, host.dataDir)}`;
	return [{ kind: 'no-space', about, problem, next }];
};
const spaceNeededBy = ({ cluster }, name) => (0,sizes/* spaceForDefragment */.Zn)(cluster?.statuses?.find(({ member }) => member === name)?.dbSizeInUse ?? 0);
const tightDiskWarnings = (desired, observed) => observed.hosts.flatMap(({ member, dataDir: { availableBytes: free } }) => (0,plan_findings/* when */.z)(free < spaceNeededBy(observed, member), (0,message/* ofMember */.mB)(member, `${(0,cluster_desired/* layoutOf */.aH)(desired, { name: member }).dataDir} has ${(0,sizes/* inMebibytes */.Ko)(free)} free, and up to ${(0,sizes/* inMebibytes */.Ko)(spaceNeededBy(observed, member))} are needed: unless the compaction frees enough, the run stops there with the history deleted; to be sure, free up space there first`)));
const stillFullWarnings = ({ defrag }, observed, toDefragment) => {
	const nearNames = (0,risks/* membersNearQuota */.oq)(observed);
	const nearStatuses = (observed.cluster?.statuses ?? []).filter(({ member }) => nearNames.includes(member));
	const wouldShrink = ({ member, dbSize = 0, dbSizeInUse = dbSize }) => !(0,sizes/* isNearQuota */.Bw)(dbSizeInUse, (0,risks/* quotaOfMember */.i)(observed, member));
	const stillFull = nearStatuses.filter((status) => !toDefragment.includes(status.member) || !wouldShrink(status));
	const meetsMinThreshold = ({ dbSize = 0, dbSizeInUse = dbSize }) => dbSizeInUse <= (1 - sizes/* MIN_UNUSED_SHARE */.WZ) * dbSize;
	const { next, advisedFlags } = stillFull.every((status) => wouldShrink(status) && meetsMinThreshold(status))
		? {
			next: `run the defrag operation with defrag-threshold: ${sizes/* MIN_DEFRAG_THRESHOLD */.Py}`,
			advisedFlags: undefined,
		}
		: sizes/* NEAR_QUOTA_ADVICE */.zx;
	const recoverSpaceHint = defrag.recoverSpace
		? '; recover-space deletes history only once the alarm NOSPACE is raised'
		: '';
	return (0,plan_findings/* when */.z)(stillFull.length > 0, {
		text: `${stillFull.map(({ member }) => member).join(', ')}: the database stays at 80 % or more of its quota, so no member can be restarted${recoverSpaceHint}; ${next}`,
		advisedFlags,
	});
};
const planDefrag = (desired, observed) => {
	const { cluster, hosts } = observed;
	const refusal = (0,blocked/* refusalOfDivergence */.SM)(observed);
	if (refusal)
		return refusal;
	const stages = (0,planners/* planStages */.VC)({ ...planned_work/* NO_WORK */.I, desired, observed, skipsVerify: false });
	const toDefragment = (0,stage/* membersIn */.Jp)(stages, 'defragment');
	const findings = defragFindings(desired, observed, toDefragment);
	if (findings.length > 0)
		return (0,blocked/* blocked */.Z5)('no member can be defragmented now', { findings });
	const clusterName = (0,cluster_observed/* clusterNamed */.Q)(cluster?.clusterId ?? '');
	const notes = (cluster?.statuses ?? [])
		.filter(({ member }) => !toDefragment.includes(member))
		.map((status) => `${status.member} is skipped: ${(0,database/* estimateDefragGain */.R9)(desired.defrag.threshold, status).clause}`);
	const warnings = (0,database/* recoversFromNoSpace */.zy)(desired, observed)
		? tightDiskWarnings(desired, observed)
		: stillFullWarnings(desired, observed, toDefragment);
	const limit = `defrag-threshold: ${(0,defrag/* describeThreshold */.d9)(desired.defrag.threshold)}`;
	return {
		kind: 'ready',
		stages,
		summary: toDefragment.length === 0
			? `${stages.length === 0 ? 'nothing to change' : (0,finish_turns/* summariseEarlierTurns */.v)(stages)}: no database of ${clusterName} has enough unused space to defragment (${limit})`
			: `${(0,database/* recoversFromNoSpace */.zy)(desired, observed) ? 'recover the full database: compact, disarm the alarm NOSPACE, and ' : ''}defragment ${toDefragment.length} of ${(0,src_text/* count */.U9)(desired.members.length, 'member')} of ${clusterName}, one at a time`,
		units: hosts.map(({ member, service }) => ({ member, text: service.unit?.text ?? '' })),
		clusterId: cluster?.clusterId,
		quorum: toDefragment.length > 0 ? defragQuorumPlan(desired.members.length) : undefined,
		...(notes.length > 0 && { notes }),
		...(warnings.length > 0 && { warnings }),
	};
};
const defragQuorumPlan = (voters) => {
	const [quorum, tolerance] = [(0,cluster_member/* quorumOf */.NI)(voters), (0,cluster_member/* faultTolerance */.c8)(voters)];
	const heldNote = `1 at a time does not respond while it is defragmented, quorum ${quorum} held`;
	const note = tolerance > 0 ? heldNote : `quorum ${quorum}: reads and writes may stop for as long as each takes`;
	return { voters, quorum, tolerance, note: `${(0,src_text/* count */.U9)(voters, 'voter')}, ${note}` };
};

var stopped = __webpack_require__(44969);
var format = __webpack_require__(56622);
var checks_frozen = __webpack_require__(7191);
var restart_turns = __webpack_require__(95969);
var dependents = __webpack_require__(13817);
var start_obstacles = __webpack_require__(35000);
var restart_neighbours = __webpack_require__(50295);
;// CONCATENATED MODULE: ./src/plan/restart/restart.ts


























const planRestart = (desired, observed, now) => {
	const refusal = (0,blocked/* refusalOfDivergence */.SM)(observed) ??
		(0,blocked/* blockedIfAny */.mV)('this action cannot start members in containers, nor tell that they would come back', (0,unmanaged/* containerFindings */.Cx)(observed)) ??
		(0,blocked/* blockedIfAny */.mV)('not every host has an etcd service', absentServiceFindings(desired, observed));
	if (refusal)
		return refusal;
	const turns = (0,restart_turns/* restartTurns */.Ab)(desired, observed);
	const toRestart = turns.map(({ member }) => member);
	const stages = plannedRestartStages(desired, observed, toRestart);
	if ((0,stage/* membersIn */.Jp)(stages, 'thaw').length > 0)
		return planThaw(observed, stages);
	// Frozen members can be restarted only if no stage precedes the restart: such stages need all members.
	const frozenToRestart = stages[0]?.kind === 'restart' ? (0,restart_turns/* frozenMembersIn */.X3)(turns) : [];
	const canBeChecked = observed.cluster !== undefined || frozenToRestart.length > 0;
	const findings = [
		...clusterStateFindings(desired, observed),
		...(toRestart.length > 0 && canBeChecked ? restartBlockers(desired, observed, toRestart, now) : []),
	];
	if (!findings.every((finding) => isFixedByRestart(frozenToRestart, finding)))
		return (0,blocked/* blocked */.Z5)(`no ${desired.reboot ? 'host can be rebooted' : 'member can be restarted'} now`, {
			findings,
		});
	const remarks = Object.entries(restartRemarks(desired, observed, turns));
	return {
		kind: 'ready',
		stages,
		summary: summariseRestart(desired, observed, turns, stages),
		units: [],
		clusterId: observed.cluster?.clusterId,
		quorum: toRestart.length > 0 ? restartQuorumPlan(desired) : undefined,
		...Object.fromEntries(remarks.filter(([, lines]) => lines.length > 0)),
	};
};
const isFixedByRestart = (frozenNames, { kind, about }) => kind === 'no-member-answers'
	? frozenNames.length > 0
	: kind === 'member-down' && frozenNames.includes((0,plan_plan/* subjectName */.wn)(about));
const planThaw = ({ cluster }, stages) => ({
	kind: 'ready',
	stages: stages.filter(({ kind }) => kind === 'thaw' || kind === 'verify'),
	summary: `resume ${(0,src_text/* count */.U9)((0,stage/* membersIn */.Jp)(stages, 'thaw').length, 'suspended member')} to restore the quorum`,
	units: [],
	clusterId: cluster?.clusterId,
	warnings: [
		'this run restarts no member, because the checks before a restart need a quorum; if you still need a restart afterwards, run the restart operation again',
	],
});
const absentServiceFindings = (desired, { hosts }) => hosts
	.filter(({ service }) => service.loadState === 'not-found')
	.map(({ member }) => ({
	kind: 'no-service',
	about: (0,plan_plan/* aboutMembers */.zp)(member),
	problem: `it has no service ${(0,cluster_desired/* layoutOf */.aH)(desired, { name: member }).serviceName}`,
	next: 'if its member is not set up yet, run deploy; otherwise check hosts and service-name',
}));
const plannedRestartStages = (desired, observed, toRestart) => {
	const stages = (0,planners/* planStages */.VC)({ ...planned_work/* NO_WORK */.I, desired, observed, skipsVerify: false }).filter(({ kind }) => kind !== 'save-snapshots' || toRestart.length > 0);
	return stages.every(({ kind }) => kind === 'verify') ? [] : stages;
};
const clusterStateFindings = (desired, observed) => [
	...wholeClusterFindings(desired, observed, { work: 'restart members one at a time', done: 'restarted' }),
	...(0,alarms/* alarmFindings */.u)(observed.cluster),
	...(0,restart_neighbours/* downServiceFindings */.AC)(desired, observed),
	...observed.hosts.flatMap(({ member }) => (0,plan_findings/* when */.z)((0,restart_turns/* bootFactsOf */.Js)(observed, member).isShuttingDown, {
		kind: 'host-shutting-down',
		about: (0,plan_plan/* aboutMembers */.zp)(member),
		problem: 'its host is shutting down',
		next: 'wait until it is back',
	})),
];
const restartBlockers = (desired, observed, toRestart, now) => {
	const { members, roll, reboot, operation } = desired;
	// A member that is down is reported elsewhere, and has no process to compare its files with.
	const runningNames = observed.hosts.flatMap(({ member, process }) => process && toRestart.includes(member) ? member : []);
	return [
		...runningNames.flatMap((name) => (0,plan_findings/* withSubject */.t)((0,plan_plan/* aboutMembers */.zp)(name), (0,start_obstacles/* restartObstacleFindings */.b)(desired, observed, name, now))),
		...(reboot ? (0,restart_neighbours/* neighbourFindings */.so)(observed, toRestart) : []),
		...observed.hosts
			.filter(({ member }) => toRestart.includes(member) && roll.beforeMember === '')
			.flatMap((host) => (0,restart_neighbours/* disabledServiceFindings */.c4)(desired, host, (0,restart_turns/* bootFactsOf */.Js)(observed, host.member))),
		...(0,links/* linkFindings */.To)(desired, observed, new Map(), (0,checks_frozen/* frozenHosts */.c6)(observed).map(({ member }) => member)),
		...(0,risks/* membersNearQuota */.oq)(observed).map((name) => ({
			kind: 'near-quota',
			about: (0,plan_plan/* aboutMembers */.zp)(name),
			problem: 'its database holds 80 % or more of its quota',
			...sizes/* NEAR_QUOTA_ADVICE */.zx,
		})),
		...(0,raft_snapshots/* outdatedListRiskFindings */.IR)(desired, observed, toRestart, plan_plan/* DEPLOY_FIRST_ADVICE */.kN),
		...(0,downtime/* downtimeFindings */.C)(roll, {
			members: toRestart,
			voters: members.length,
			cause: `is down during its ${operation}`,
		}),
	];
};
const restartRemarks = (desired, observed, turns) => {
	const { reboot, operation } = desired;
	const hasTurn = (name) => turns.some(({ member }) => member === name);
	const hostsToRestart = observed.hosts.filter(({ member }) => hasTurn(member));
	const skipped = observed.hosts.flatMap(({ member }) => hasTurn(member) ? [] : (0,restart_turns/* bootFactsOf */.Js)(observed, member));
	const serviceRemarks = reboot
		? hostsToRestart.map((host) => (0,restart_neighbours/* neighbourRemarks */.HT)(host, (0,restart_turns/* bootFactsOf */.Js)(observed, host.member)))
		: [];
	const neededSnapshots = turns.length > 0 ? (0,raft_snapshots/* raftSnapshotsNeeded */.Oh)(observed) : undefined;
	const obstacle = neededSnapshots && (0,raft_snapshots/* snapshotObstacle */.SS)(desired, observed);
	const editRemarks = turns.flatMap(({ member, edits }) => (edits ? (0,restart_turns/* describeEdits */.XP)(member, edits) : []));
	return {
		clientEffects: serviceRemarks.flatMap(({ clientEffects }) => clientEffects),
		notes: [
			...skipped.flatMap((facts) => {
				const [marker, { member, need }] = [(0,restart_turns/* recentRestartMarker */.FV)(facts), facts];
				if (marker?.hadEffect)
					return (0,message/* ofMember */.mB)(member, `had its ${operation} ${(0,format/* formatAge */.nV)(Math.max(0, marker.ageMs))} ago, in a run that did not finish`);
				return need?.answer === 'no' ? (0,message/* ofMember */.mB)(member, `needs no reboot: ${need.reason}`) : [];
			}),
			...hostsToRestart.flatMap((host) => {
				const change = (0,restart_turns/* pendingRelease */.J4)(observed, host);
				return change ? (0,message/* ofMember */.mB)(host.member, `runs etcd ${change.from}, and will start as ${change.to}`) : [];
			}),
			...(reboot ? [] : editRemarks),
		],
		warnings: [
			// A restart is meant to apply edited files, but the user of a reboot may not know of the edits.
			...(reboot ? editRemarks : []),
			...(0,hidden_edits/* hiddenEditWarnings */.Ej)(hostsToRestart, observed),
			...undecidedHosts(desired, observed, turns).map(restart_turns/* unknownRebootNeedWarning */.QF),
			...observed.hosts
				.map(({ member }) => (0,restart_turns/* bootFactsOf */.Js)(observed, member))
				.flatMap(({ member, stillDown }) => stillDown
				? (0,message/* ofMember */.mB)(member, `these services have been down since its reboot, and must be running before the run continues: ${(0,dependents/* listUnits */.EN)(stillDown.map(({ unit }) => unit))}`)
				: []),
			...serviceRemarks.flatMap(({ warnings }) => warnings),
			...(obstacle ? [(0,raft_snapshots/* describeSnapshotObstacle */.to)(neededSnapshots, obstacle)] : []),
		],
	};
};
const undecidedHosts = ({ reboot, members }, observed, turns) => members
	.filter(({ name }) => reboot?.when === 'needed' && !turns.some(({ member }) => member === name))
	.map(({ name }) => (0,restart_turns/* bootFactsOf */.Js)(observed, name))
	.filter((facts) => facts.need?.answer !== 'no' && !(0,restart_turns/* recentRestartMarker */.FV)(facts)?.hadEffect);
const summariseRestart = (desired, observed, turns, stages) => {
	const { operation, members, reboot } = desired;
	const clusterName = (0,cluster_observed/* clusterNamed */.Q)(observed.cluster?.clusterId);
	const unknown = undecidedHosts(desired, observed, turns).map(({ member }) => member);
	const unknownClause = unknown.length > 0 ? `; ${unknown.join(', ')} cannot tell whether a reboot is needed` : '';
	if (turns.length > 0) {
		const share = `${turns.length} of ${(0,src_text/* count */.U9)(members.length, reboot ? 'host' : 'member')}`;
		return `${operation} ${turns[0]?.ifNeeded ? 'up to ' : ''}${share} of ${clusterName}, one at a time${unknownClause}`;
	}
	const noNeed = reboot
		? `no host of ${clusterName} needs a reboot`
		: `no member of ${clusterName} has a crash to accept`;
	return stages.length === 0
		? `nothing to change: ${noNeed}${unknownClause}`
		: `finish ${(0,stage/* membersIn */.Jp)(stages, 'forget-turns').length > 0 ? `the ${operation}` : 'the work'} of an earlier run in ${clusterName}: no member is left${unknownClause}`;
};
const restartQuorumPlan = ({ members: { length: voters }, reboot, operation }) => {
	const [quorum, tolerance] = [(0,cluster_member/* quorumOf */.NI)(voters), (0,cluster_member/* faultTolerance */.c8)(voters)];
	const effect = tolerance > 0
		? `1 down at a time, quorum ${quorum} held`
		: `quorum ${quorum}: writes stop for as long as each ${operation} takes`;
	const limit = reboot ? `; each host has ${(0,format/* formatAge */.nV)(reboot.timeoutMs)} to come back (reboot-timeout)` : '';
	return { voters, quorum, tolerance, note: `${(0,src_text/* count */.U9)(voters, 'voter')}, ${effect}${limit}` };
};

;// CONCATENATED MODULE: ./src/plan/phases/other-operations.ts





const OPERATION_PLANNERS = {
	deploy: undefined,
	health: undefined,
	status: undefined,
	diagnose: undefined,
	backup: backup/* planBackup */.W6,
	defrag: planDefrag,
	restart: planRestart,
	reboot: planRestart,
	snapshots: undefined,
	restore: undefined,
	'restore-keys': undefined,
	destroy: undefined,
};
const planOtherOperation = (runDesired, observed, now) => {
	const plan = OPERATION_PLANNERS[runDesired.operation]?.(runDesired, observed, now);
	return plan && (0,plan_step/* finalStep */.xu)((0,stopped/* withAdviceToDeploy */.dF)(plan, runDesired, observed, now), runDesired);
};

var upgrade = __webpack_require__(74593);
var certificates_trust = __webpack_require__(22618);
var downgrade = __webpack_require__(59854);
var release_upgrade = __webpack_require__(77449);
var change_member = __webpack_require__(74080);
;// CONCATENATED MODULE: ./src/plan/change/first-rollback.ts
/*
 * Starts the rollback of a paused minor upgrade if the last members on the old version are lost or leave.
 * Removing them would complete the upgrade, and etcd adds no member while a voter is down
 * (server/etcdserver/server.go, mayAddMember). So one upgraded member first returns to the old version, which
 * keeps the cluster version from rising.
 */















const servingVoters = ({ cluster }) => (cluster?.statuses ?? [])
	.map(({ member }) => member)
	.filter((member) => !cluster?.members.some(({ name, isLearner }) => name === member && isLearner));
const votersOf = (observed) => {
	const voters = (0,answers/* countVoters */.Tu)(observed.cluster?.members ?? []);
	return { voters, quorum: (0,cluster_member/* quorumOf */.NI)(voters), up: servingVoters(observed).length };
};
const restartStopsWrites = (observed) => {
	const { up, quorum } = votersOf(observed);
	return up <= quorum;
};
const planFirstRollback = (desired, observed, now) => {
	const trust = (0,certificates_trust/* checkTrust */.R)(desired, observed.hosts, now);
	const changes = desired.members.map((member) => (0,change_member/* memberChange */.f)(desired, observed, member, { trust, now }));
	const [first, ...others] = changes;
	// Only its binary and unit change now. Everything else waits until all members are up.
	const causes = [...first.restartCauses].filter(([cause]) => ['release', 'unit', 'process'].includes(cause));
	const noOtherWork = { renewalReasons: [], fileFixReasons: [], toolInstallReasons: [] };
	const change = { ...first, ...noOtherWork, restartCauses: new Map(causes) };
	const { name } = change.member;
	const to = desired.release.version;
	const from = changes.map(({ member, version }) => ({ member: member.name, version }));
	// The nameless entry stands for the old member that is about to be removed, which etcd still counts.
	const releaseCheck = (0,upgrade/* checkUpgrade */.l2)({ from: [...from, { member: '', version: to }], to, flags: [] });
	const changesVersion = true;
	const snapshotOn = (0,stages_change/* snapshotMember */.Bj)(desired, [change], changesVersion);
	const readiness = (0,change_quorum/* checkReadiness */.Ll)(desired, observed, [change], { snapshotOn, rollingRestarts: 1 });
	const { voters, quorum, up } = votersOf(observed);
	const stopsWrites = restartStopsWrites(observed);
	const refusal = (0,blocked/* blockedIfAny */.mV)(`${name} must return to ${to} before any member is removed, and cannot now`, [
		...(0,plan_findings/* withSubject */.t)((0,plan_plan/* aboutMembers */.zp)(name), change.findings),
		...(releaseCheck.ok ? [] : [(0,release_upgrade/* releaseFinding */.Vj)(releaseCheck)]),
		...(0,downgrade/* untranslatedFlagFindings */.kN)(desired, [change]),
		...readiness.findings,
		...(0,downtime/* downtimeFindings */.C)(desired.roll, { members: [name], voters, up, cause: 'must be restarted' }),
	]);
	if (refusal)
		return refusal;
	const work = {
		// `minor` marks an upgrade to a newer minor version, which a rollback is not.
		upgrade: { from, to, minor: false },
		rollout: { updated: [], remaining: others.map(({ member }) => member.name) },
	};
	const { clusterId } = observed.cluster;
	const effect = stopsWrites ? 'writes stop for as long as the restart takes' : `quorum ${quorum} held`;
	return {
		kind: 'ready',
		clusterId,
		...work,
		...(0,plan_plan/* clusterSummary */.rq)(clusterId, `roll ${name} back to ${to}, so that the upgrade stays reversible`),
		stages: (0,planners/* planStages */.VC)({
			...planned_work/* NO_WORK */.I,
			...work,
			desired,
			observed,
			changes: [change],
			snapshotOn: (0,stages_change/* snapshotBeforeRestarts */.cu)(snapshotOn),
			skipsVerify: true,
		}),
		units: [change.unit],
		quorum: {
			voters,
			quorum,
			tolerance: up - quorum,
			note: `${up} of ${voters} voters up, 1 more down: ${effect}`,
		},
		notes: readiness.notes,
	};
};

var point_of_no_return = __webpack_require__(66128);
;// CONCATENATED MODULE: ./src/plan/phases/point-of-no-return.ts








const withPointOfNoReturn = (step, runDesired, observed, now) => {
	const { plan, target } = step;
	const upgrade = plan.kind === 'ready' && (0,point_of_no_return/* upgradeCompletedBy */.np)({ ...plan, target }, observed);
	if (!upgrade)
		return step;
	const markedStep = { ...step, plan: { ...plan, completesUpgrade: upgrade } };
	const { version } = runDesired.release;
	if (runDesired.operation !== 'deploy' || mayBeRolledBackFirst(observed))
		return markedStep;
	if (version === '')
		return canRollBack(upgrade, observed)
			? (0,plan_step/* finalStep */.xu)(refusalWithoutVersion(upgrade, observed), runDesired)
			: markedStep;
	if ((0,cluster_version/* compareMinors */.I2)(version, upgrade.to) >= 0)
		return markedStep;
	// Plan the rollback with the requested release, but the current members, addresses and directories.
	const rollback = canRollBack(upgrade, observed) &&
		(0,cluster_version/* minorOf */.Hs)(version) === upgrade.from &&
		planPhase({ plan: rollBackFirst, applies: ['release'] }, runState(runDesired, observed, { now }));
	return rollback || (0,plan_step/* finalStep */.xu)(refusalOfOldVersion(upgrade, version), runDesired);
};
const mayBeRolledBackFirst = ({ hosts }) => hosts.some(({ unconfirmed }) => unconfirmed);
const canRollBack = ({ removed, isMinorGuessed }, observed) => removed.length > 0 &&
	!isMinorGuessed &&
	observed.cluster?.statuses?.some(({ isLeader }) => isLeader) === true &&
	(0,outdated_list/* membersWithOutdatedList */.Y)(observed).length === 0;
const rollBackFirst = (input) => {
	const { target, observed, now } = input;
	const members = target.members.filter(({ name }) => servingVoters(observed).includes(name));
	const rollbackTarget = targetWithRetainedFlags({ ...target, members }, input);
	return (0,plan_step/* interimStep */.HL)(planFirstRollback(rollbackTarget, observed, now), rollbackTarget);
};
const undoAdvice = ({ from }, observed) => `deploy the previous ${from} version without stop-after${restartStopsWrites(observed) ? ', and with allow-downtime' : ''}`;
const refusalWithoutVersion = (upgrade, observed) => (0,blocked/* blocked */.Z5)('version is not set, and an upgrade is staged or unfinished', {
	findings: [
		{
			kind: 'version-ambiguous',
			about: (0,plan_plan/* aboutMembers */.zp)(...upgrade.removed),
			problem: `would be removed, which ${(0,point_of_no_return/* describeCompletionEffect */.Hq)(upgrade)}`,
			next: `to complete the upgrade, deploy version ${upgrade.to} without stop-after; to undo it, ${undoAdvice(upgrade, observed)}`,
			advice: { set: { version: upgrade.to, 'stop-after': '' } },
		},
	],
});
const refusalOfOldVersion = (upgrade, version) => (0,blocked/* blocked */.Z5)(`the members cannot return to ${version}`, {
	findings: [
		{
			kind: 'release-unreachable',
			about: (0,plan_plan/* aboutInput */.qj)('version'),
			problem: `is ${version}, but this run ${(0,point_of_no_return/* describeCompletionEffect */.Hq)(upgrade)}`,
			next: `to continue on ${(0,cluster_version/* minorOf */.Hs)(upgrade.to)}, deploy version ${upgrade.to} without stop-after; to return to ${version}, restore a snapshot with that version (docs/restore.md)`,
			advice: { set: { version: upgrade.to, 'stop-after': '' } },
		},
	],
});
const refuseCompletionWithStopAfter = (plan, runDesired, observed) => {
	const [upgrade] = (0,point_of_no_return/* completedUpgrades */.df)((0,plan_plan/* stepsIn */.FZ)(plan));
	if (upgrade === undefined || !(0,point_of_no_return/* holdsMembersBack */.Bt)(runDesired, observed) || mayBeRolledBackFirst(observed))
		return plan;
	const undo = canRollBack(upgrade, observed) ? undoAdvice(upgrade, observed) : undefined;
	return (0,blocked/* blocked */.Z5)('this change cannot be rolled out in stages', {
		findings: [(0,point_of_no_return/* stopAfterExceededFinding */.Xf)(upgrade, runDesired.release.version, undo)],
	});
};

var issue = __webpack_require__(79863);
var predicted_certificate = __webpack_require__(62218);
var summary = __webpack_require__(66844);
;// CONCATENATED MODULE: ./src/plan/members/certificates-first.ts



















const planRejectedCertificatesFirst = (requested, observed, now) => {
	const members = requested.members.filter((member) => isVoterWithData(observed, member));
	const listed = observed.cluster?.members ?? members;
	const changesMembership = members.length !== requested.members.length || members.length !== listed.length;
	if (!changesMembership)
		return undefined;
	// New certificates help only if enough members have data for a quorum.
	const survivors = observed.cluster === undefined ? (0,state_survivors/* findSurvivors */.jD)(requested, observed) : undefined;
	if (observed.cluster === undefined && (survivors === undefined || !(0,state_survivors/* hasDataForQuorum */.dd)(survivors)))
		return undefined;
	return planOnlyRenewals({ ...requested, members }, observed, now, ({ isCertRejected }) => isCertRejected);
};
const isVoterWithData = (observed, member) => {
	const { hasMemberData, damaged } = (0,state_hosts/* hostOf */.w)(observed, member);
	const { cluster } = observed;
	const votes = cluster === undefined || (0,member_list/* findListedMember */.TB)(cluster, member.peerUrl)?.isLearner === false;
	return hasMemberData && damaged === undefined && votes;
};
const planCertificatesBeforeJoins = (requested, observed, now) => {
	const { cluster, networks } = observed;
	if (cluster === undefined || networks === undefined || !(0,layout_policy/* clusterPolicy */.Zt)(requested).setsCertificate)
		return undefined;
	// This step removes no member, so it drops the two inputs that ask for removals.
	const { leaving, prune, ...inputs } = requested;
	const withLeaving = { ...inputs, members: (0,cluster_desired/* stayingAndLeavingMembers */.KB)(requested) };
	const joining = requested.members.filter(
	// An object is a `JoiningMember`; the other roles are strings.
	(one) => typeof (0,membership_change/* hostRole */.$A)(requested, observed, cluster, one) === 'object');
	const voters = (0,new_address/* withOldAddresses */.iT)(withLeaving, (0,moved_members/* findMovedMembers */.Qh)(withLeaving, observed)).members.filter((member) => isVoterWithData(observed, member));
	const members = voters.filter((member) => (0,state_hosts/* hostOf */.w)(observed, member).process !== undefined);
	const hosts = members.map((member) => (0,state_hosts/* hostOf */.w)(observed, member));
	// A stopped member that stays is started first.
	const mustStartMemberFirst = voters.some((one) => !members.includes(one) && !leaving?.some(({ name }) => name === one.name));
	if (joining.length === 0 || mustStartMemberFirst || (0,intermediate_targets/* caChangeSteps */.k)(requested, hosts, now) !== undefined)
		return undefined;
	const desired = { ...inputs, members };
	const plan = planOnlyRenewals(desired, observed, now, ({ member, host, renewalReasons }) => {
		const { ips } = (0,issue/* memberCertificateRequest */.vK)({ ...desired, member }).sans;
		const presentSans = (0,predicted_certificate/* namesOfCertificate */.TF)(host.files.peerCertificate);
		const routes = (0,members_networks/* routesMissingFromSans */.u7)(observed, member, presentSans, joining);
		return renewalReasons.length > 0 && routes.some(({ from }) => ips.includes(from));
	});
	return plan && { plan, desired };
};
const planOnlyRenewals = (desired, observed, now, isUrgent) => {
	const hosts = desired.members.map((member) => (0,state_hosts/* hostOf */.w)(observed, member));
	const trust = (0,certificates_trust/* checkTrust */.R)(desired, hosts, now);
	const noOtherWork = { unitFiles: [], fileFixReasons: [], toolInstallReasons: [] };
	const changes = desired.members
		.map((member) => (0,change_member/* memberChange */.f)(desired, { ...observed, hosts }, member, { trust, now }))
		.filter((change) => isUrgent(change) && change.findings.length === 0)
		.map((change) => ({ ...change, ...noOtherWork, restartCauses: new Map() }));
	if (changes.length === 0 || trust.findings.length > 0)
		return undefined;
	const { findings, notes } = (0,change_quorum/* checkReadiness */.Ll)(desired, observed, changes, {
		snapshotOn: undefined,
		rollingRestarts: 1,
	});
	if (findings.length > 0)
		return (0,blocked/* blocked */.Z5)('the hosts are not ready for new certificates', { findings });
	const clusterId = observed.cluster?.clusterId;
	return {
		kind: 'ready',
		stages: (0,planners/* planStages */.VC)({ ...planned_work/* NO_WORK */.I, desired, observed, changes, skipsVerify: true }),
		...(0,summary/* summariseChange */.N)({ clusterId, changes, restarting: [], upgrade: undefined }),
		clusterId,
		notes,
		units: [],
	};
};

var database_ahead = __webpack_require__(65656);
var lost_quorum = __webpack_require__(39679);
;// CONCATENATED MODULE: ./src/plan/recovery/force.ts
/*
 * Plans `force-new-cluster`, which rebuilds a cluster from one member, the "survivor". `votersWithData` is
 * sorted with the most recent data first.
 */















const refusalOfUnknownSurvivor = ({ forceNewCluster, members }) => {
	const names = members.map(({ name }) => name);
	if (forceNewCluster === undefined || names.includes(forceNewCluster.member))
		return undefined;
	const finding = {
		kind: 'survivor-unknown',
		about: (0,plan_plan/* aboutInput */.qj)('force-new-cluster'),
		problem: `names ${forceNewCluster.member}, which is not a member in hosts`,
		next: `set it to one of ${names.join(', ')}, or remove it`,
	};
	return (0,blocked/* blocked */.Z5)('it is not clear from which member to rebuild the cluster', { findings: [finding] });
};
const survivorFindings = (desired, { member, clusterId, gone }, survivors, { hosts }) => {
	const { votersWithData, quorum, majorities } = survivors;
	const survivor = votersWithData.find((entry) => entry.member === member);
	const [newest] = votersWithData;
	if (clusterId !== survivors.clusterId) {
		return [
			{
				kind: 'confirm-mismatch',
				about: (0,plan_plan/* aboutInput */.qj)('confirm'),
				problem: `is set to cluster ${clusterId}, but the data on these hosts belongs to ${(0,cluster_observed/* clusterNamed */.Q)(survivors.clusterId)}`,
				next: 'check hosts and confirm',
			},
		];
	}
	// An interrupted run may have made it the only member already. This run completes that.
	const isAlone = quorum === 1 && survivor !== undefined;
	const otherMajority = majorities.find(({ members }) => members.some((name) => name !== member));
	if (otherMajority !== undefined || ((0,state_survivors/* hasDataForQuorum */.dd)(survivors) && !isAlone)) {
		const majority = otherMajority ?? { members: votersWithData.map((entry) => entry.member), quorum };
		return [
			{
				kind: 'force-not-needed',
				about: (0,plan_plan/* aboutMembers */.zp)(...majority.members),
				problem: `still hold their data, and ${majority.quorum} of them are a quorum: the cluster can recover without losing data`,
				next: 'remove force-new-cluster and run again; if a member has damaged data, first stop etcd on that host and move the data aside',
				advice: { set: { 'force-new-cluster': '', confirm: '', 'gone-members': '' } },
			},
		];
	}
	if (newest === undefined || survivor === undefined) {
		const damaged = hosts.find((entry) => entry.member === member)?.damaged;
		return [
			{
				kind: damaged === undefined ? 'data-missing' : 'data-damaged',
				about: (0,plan_plan/* aboutMembers */.zp)(member),
				problem: damaged === undefined ? 'holds no data of that cluster' : `its data is damaged (${damaged})`,
				next: newest
					? `set force-new-cluster to ${newest.member}, which has the most recent data`
					: 'restore a snapshot: see docs/restore.md',
			},
		];
	}
	if (survivor.members.length === 0) {
		return [
			{
				kind: 'member-list-unknown',
				about: (0,plan_plan/* aboutMembers */.zp)(member),
				problem: 'its database does not list the other members, so it is unknown which could come back',
				next: 'restore a snapshot: see docs/restore.md',
			},
		];
	}
	const settings = (0,settings_settings/* unitSettings */.Ys)(hosts.find((entry) => entry.member === member));
	const file = settings?.configFile;
	if (file !== undefined) {
		return [
			{
				kind: 'config-file',
				about: (0,plan_plan/* aboutMembers */.zp)(member),
				problem: `reads its settings only from ${file.source}, so it would ignore --force-new-cluster`,
				next: 'write them as flags into its unit, or restore a snapshot: see docs/restore.md',
			},
		];
	}
	const aheadFinding = (0,database_ahead/* databaseAheadFinding */._)(desired, { survivor: newest, votersWithData, gone });
	if (aheadFinding)
		return [aheadFinding];
	return (0,plan_findings/* when */.z)((0,state_survivors/* hasNewerLog */.yf)(newest, survivor), {
		kind: 'survivor-not-newest',
		about: (0,plan_plan/* aboutMembers */.zp)(member),
		problem: `holds older data (${(0,lost_quorum/* describeExtent */.EF)(survivor)}) than ${newest.member} (${(0,lost_quorum/* describeExtent */.EF)(newest)})`,
		next: `set force-new-cluster to ${newest.member}; if that member's data is damaged, first stop etcd there and move the data aside`,
	});
};
const ADVICE = {
	unlinked: 'take a snapshot of it now (etcdctl snapshot save), because its data is lost when the process exits, and restore that: see docs/restore.md',
};
const otherMemberFindings = (desired, observed, { gone }, { missing, unstarted, possibleMembers, otherClusters, unreadableHosts, answeringOutsiders }) => [
	...answeringOutsiders.map((name) => ({
		kind: 'unlisted-member-answers',
		about: (0,plan_plan/* aboutMembers */.zp)(name),
		problem: 'is not listed in hosts, and something answers at its peer address: it is not gone, and may have a quorum with others',
		next: 'add its host to hosts; if something else answers there, stop that',
	})),
	...unreadableHosts.map((name) => ({
		kind: 'data-unreadable',
		about: (0,plan_plan/* aboutMembers */.zp)(name),
		problem: 'holds data of a member that could not be read, and may be the most recent',
		next: 'run again; if the data is damaged, first stop etcd on that host and move the data aside',
	})),
	// A member that seems never to have started may have, so the user must confirm that it is gone.
	...[...missing, ...unstarted, ...possibleMembers]
		.filter((name) => !gone.includes(name) &&
		!answeringOutsiders.includes(name) &&
		!observed.hosts.some(({ member }) => member === name))
		.map((name) => ({
		kind: 'member-may-return',
		about: (0,plan_plan/* aboutMembers */.zp)(name),
		problem: 'is a member, and its host is not listed in hosts: it could come back with its data',
		next: 'add its host to hosts; if it is permanently lost, list it in gone-members',
	})),
	...otherClusters.map(({ member, of }) => ({
		kind: 'data-of-other-cluster',
		about: (0,plan_plan/* aboutMembers */.zp)(member),
		problem: `holds data of a different cluster, ${(0,cluster_observed/* clusterNamed */.Q)(of.clusterId)}`,
		next: 'leave its host out of hosts',
	})),
	...(0,cluster_desired/* stayingAndLeavingMembers */.KB)(desired).flatMap((member) => {
		const { kind, clause, next: ownAdvice } = (0,bootstrap_evidence/* classifyHost */.R)(desired, observed, member);
		const next = ownAdvice ?? ADVICE[kind] ?? 'leave its host out of hosts';
		if ((0,state_hosts/* hostOf */.w)(observed, member).hasMemberData)
			return [];
		const about = (0,plan_plan/* aboutMembers */.zp)(member.name);
		if (kind === 'foreign' || kind === 'unlinked')
			return [{ kind: bootstrap_evidence/* FINDING_KINDS */.mH[kind], about, problem: clause, next }];
		// An etcd with data of the old cluster in another directory would start at the next boot.
		const stopped = (0,bootstrap_evidence/* stoppedEtcdEvidence */.fh)(desired, observed, member);
		return stopped === undefined
			? []
			: [{ kind: 'other-etcd', about, problem: stopped.clause, next: stopped.next ?? next }];
	}),
];
const planForceNewCluster = (requested, observed) => {
	const { forceNewCluster } = requested;
	const survivors = forceNewCluster && (0,state_survivors/* findSurvivors */.jD)(requested, observed);
	if (forceNewCluster === undefined || survivors === undefined)
		return undefined;
	const findings = [
		...survivorFindings(requested, forceNewCluster, survivors, observed),
		...requested.members
			.filter(({ name }) => name === forceNewCluster.member)
			.flatMap((member) => {
			const copies = copiesOfForcedCluster((0,cluster_desired/* layoutOf */.aH)(requested, member), (0,state_hosts/* hostOf */.w)(observed, member));
			return (0,checks/* dataChangeFindings */.l$)(requested, observed, member, copies);
		}),
		...otherMemberFindings(requested, observed, forceNewCluster, survivors),
	];
	if (findings.length > 0) {
		return {
			desired: requested,
			plan: (0,blocked/* blocked */.Z5)(`the cluster cannot be rebuilt from ${forceNewCluster.member} now`, { findings }),
		};
	}
	const survivor = observed.hosts.find(({ member }) => member === forceNewCluster.member);
	const version = requested.release.version || (survivor?.binaries.etcd?.version ?? '');
	const desired = { ...requested, release: { ...requested.release, version } };
	const extent = (0,lost_quorum/* describeExtent */.EF)(survivors.votersWithData.find(({ member }) => member === forceNewCluster.member));
	return {
		desired,
		plan: {
			kind: 'ready',
			clusterId: survivors.clusterId,
			units: [],
			stages: (0,planners/* planStages */.VC)({
				...planned_work/* NO_WORK */.I,
				desired,
				observed,
				skipsVerify: true,
				force: { survivor: forceNewCluster.member, reason: `it holds the most recent data (${extent})` },
			}),
			...(0,plan_plan/* clusterSummary */.rq)(survivors.clusterId, `rebuild it from ${forceNewCluster.member}, and rename and keep the data of the other members`),
			notes: [(0,lost_quorum/* describeLostWrites */._b)(survivors.missing), 'the other hosts then rejoin with empty data'],
		},
	};
};

var plan_users = __webpack_require__(28112);
;// CONCATENATED MODULE: ./src/plan/phases/repairs.ts











const finishDataMoves = ({ runDesired, observed }) => stepIfPlanned(planUnfinishedMoves(runDesired, observed), runDesired);
const rollBackAuthenticationSwitch = ({ runDesired, observed }) => stepIfPlanned((0,plan_users/* planAuthenticationRollback */.GZ)(observed), runDesired);
const forceNewCluster = ({ runDesired, observed }) => isLayoutPending(runDesired, observed)
	? undefined
	: stepFromPlannerResult(planForceNewCluster(runDesired, observed));
const startAtNewAddress = unlessLayoutComesFirst((state) => {
	const { currentLayoutDesired, observed, now } = state;
	const target = targetWithRetainedFlags(currentLayoutDesired, state);
	return stepIfPlanned((0,start_at_new_address/* planStartAtNewAddress */.B)(target, observed, now), currentLayoutDesired);
});
const startStoppedMembers = (state) => {
	const { currentLayoutDesired, observed, addressChanges, now } = state;
	const plan = (0,stopped/* planStart */.gC)(currentLayoutDesired, (0,new_address/* withNewAddresses */.h7)(observed, addressChanges), now);
	return stepIfPlanned(plan, currentLayoutDesired);
};
const renewRejectedCertificates = unlessLayoutComesFirst(({ currentLayoutDesired, observed, now }) => stepIfPlanned(planRejectedCertificatesFirst(currentLayoutDesired, observed, now), currentLayoutDesired));
const renewCertificatesBeforeJoins = unlessLayoutComesFirst(({ currentLayoutDesired, observed, now }) => stepFromPlannerResult(planCertificatesBeforeJoins(currentLayoutDesired, observed, now)));
const replaceMemberWithStaleRaft = unlessLayoutComesFirst(({ currentLayoutDesired, observed, now }) => stepFromPlannerResult((0,outdated_list/* planOutdatedListRepair */.T)(currentLayoutDesired, observed, now)));
const correctMemberList = ({ currentLayoutDesired, observed, addressChanges }) => stepIfPlanned(planAddressCorrection(currentLayoutDesired, observed, addressChanges), currentLayoutDesired);

var lone_member = __webpack_require__(99422);
var bootstrap = __webpack_require__(84688);
var other_etcds = __webpack_require__(70640);
;// CONCATENATED MODULE: ./src/plan/bootstrap/situation.ts
















const reportLostMembers = (desired, observed, evidence) => {
	const { cluster } = observed;
	const survivors = cluster === undefined ? (0,state_survivors/* findSurvivors */.jD)(desired, observed) : undefined;
	const allHosts = evidence.flatMap((entry) => {
		const member = desired.members.find(({ name }) => name === entry.member);
		const listed = cluster && member && (0,member_list/* findListedMember */.TB)(cluster, member.peerUrl);
		const isEmpty = entry.kind === 'bare' || entry.kind === 'marked';
		const hadData = entry.kind === 'lost' || entry.kind === 'unlinked';
		if (member === undefined)
			return [];
		const host = (0,state_hosts/* hostOf */.w)(observed, member);
		const [deletedDb] = hadData ? [] : (0,checks_database/* deletedDataFindings */.EZ)(desired, observed, host);
		const unusable = whyDataIsUnusable(host, cluster?.clusterId ?? survivors?.clusterId, survivors) ??
			(deletedDb && { kind: deletedDb.kind, clause: 'runs without its database file', next: deletedDb.next });
		const isRunning = host.process !== undefined;
		return [{ evidence: entry, member, listed, isRunning, isLost: hadData || isEmpty, unusable }];
	});
	const holdsData = ({ evidence: { kind } }) => kind === 'member' || kind === 'started';
	// A cluster that answers knows its members. Other hosts have no part in its quorum.
	const quorumHosts = allHosts.filter(({ listed }) => cluster === undefined || listed !== undefined);
	if (!quorumHosts.some(({ isLost }) => isLost) || !allHosts.every((host) => host.isLost || holdsData(host)))
		return undefined;
	const usableCount = quorumHosts.filter((host) => holdsData(host) && host.unusable === undefined).length;
	const quorum = survivors?.quorum ?? (0,cluster_member/* quorumOf */.NI)(quorumHosts.length);
	const remaining = usableCount === 0 ? 'none' : usableCount < quorum ? 'minority' : 'quorum';
	return {
		summary: SUMMARY[remaining](quorumHosts.length - usableCount, usableCount, quorum),
		findings: allHosts
			.filter((host) => quorumHosts.includes(host) || host.evidence.kind === 'unlinked' || holdsData(host))
			.map((host) => ({
			kind: host.unusable?.kind ?? bootstrap_evidence/* FINDING_KINDS */.mH[host.evidence.kind],
			about: (0,plan_plan/* aboutMembers */.zp)(host.evidence.member),
			problem: (host.unusable?.clause ?? host.evidence.clause) + membershipClause(cluster, host),
			next: host.isLost
				? adviceToHostWithoutData(remaining, desired, host)
				: adviceToHostWithData(remaining, desired, host),
			...(!host.isLost && (0,change_quorum/* differentCaCause */.Pn)(desired, (0,state_hosts/* hostOf */.w)(observed, host.member), observed.hosts)),
		})),
	};
};
const SUMMARY = {
	none: () => 'the cluster existed before, but no host has its data; no new cluster is bootstrapped in its place',
	minority: (lost, usable, quorum) => `${describeLostCount(lost, usable)}, and the ${usable} that ${usable === 1 ? 'does is' : 'do are'} fewer than the quorum of ${quorum}; no new cluster is bootstrapped in its place`,
	quorum: (lost, usable, quorum) => `${describeLostCount(lost, usable)}; the ${usable} that ${usable === 1 ? 'does is' : 'do are'} enough for the quorum of ${quorum}, and nothing is changed while one is missing`,
};
const describeLostCount = (lost, usable) => `${lost} of ${lost + usable} hosts ${lost === 1 ? 'holds' : 'hold'} no data of ${lost === 1 ? 'its member' : 'their members'}`;
const membershipClause = (cluster, { listed }) => {
	if (cluster === undefined)
		return '';
	return listed === undefined
		? `, and is not a member of ${(0,cluster_observed/* clusterNamed */.Q)(cluster.clusterId)}`
		: `, and is member ${listed.id} of ${(0,cluster_observed/* clusterNamed */.Q)(cluster.clusterId)}`;
};
const adviceToHostWithoutData = (remaining, { layout }, { evidence, listed, isRunning }) => {
	const { serviceName } = layout;
	if (evidence.kind === 'unlinked') {
		return remaining === 'quorum'
			? `take a snapshot of the cluster first (etcdctl snapshot save); then, while all others are healthy, run ${(0,advised_command/* shell */.vf) `systemctl stop ${serviceName}`} there, and run again: the member is replaced`
			: 'do not stop it, because its data is lost when the process exits: take a snapshot of it now (etcdctl snapshot save), and restore it: see docs/restore.md';
	}
	if (isRunning)
		return 'leave it running and check its journal: it may be about to create its log; then run again';
	const mayBeNew = evidence.kind !== 'lost' && listed === undefined;
	const restoreDisk = `bring its disk back (is it mounted?) and run ${(0,advised_command/* shell */.vf) `systemctl start ${serviceName}`} there${mayBeNew ? ', or leave it out of hosts if it was never a member' : ''}`;
	if (remaining === 'none') {
		return `${restoreDisk}; otherwise restore a snapshot (docs/restore.md); only if you no longer need any of the cluster's data, delete /etc/systemd/system/${serviceName}.service on all hosts, and ${RUN_AS_NEW}`;
	}
	return remaining === 'minority'
		? `${restoreDisk}; if it is permanently lost, see docs/lost-quorum.md`
		: `${restoreDisk}; if it is permanently lost, make sure that all others are healthy, and run again: the member is replaced`;
};
const adviceToHostWithData = (remaining, { layout }, { isRunning, unusable }) => {
	const keep = `keep ${layout.dataDir} as it is`;
	if (unusable?.next !== undefined)
		return `${keep}, and ${unusable.next}`;
	if (remaining !== 'quorum' || unusable !== undefined)
		return `${keep}: it may be the only copy of what was written`;
	return isRunning ? 'no action is needed there' : `run ${(0,advised_command/* shell */.vf) `systemctl start ${layout.serviceName}`} there`;
};
const whyDataIsUnusable = ({ member, hasMemberData, dataIdentity, damaged }, clusterId, survivors) => {
	if (!hasMemberData)
		return undefined;
	if (damaged !== undefined)
		return { kind: 'data-damaged', clause: `holds damaged data (${damaged})` };
	if (dataIdentity === undefined || clusterId === undefined)
		return undefined;
	if (dataIdentity.clusterId !== clusterId) {
		const clause = `holds data of a different cluster, ${(0,cluster_observed/* clusterNamed */.Q)(dataIdentity.clusterId)}`;
		return { kind: 'data-of-other-cluster', clause, next: 'leave its host out of hosts' };
	}
	const isVoter = survivors?.votersWithData.some((entry) => entry.member === member) ?? true;
	return isVoter || survivors?.unreadableHosts.includes(member) === true
		? undefined
		: {
			kind: 'data-of-non-voter',
			clause: `holds data of member ${dataIdentity.memberId}, which has no vote`,
		};
};
const classifySituation = (desired, observed) => {
	const evidence = desired.members.map((member) => (0,bootstrap_evidence/* classifyHost */.R)(desired, observed, member));
	const every = (...kinds) => evidence.every(({ kind }) => kinds.includes(kind));
	const some = (kind) => evidence.some((entry) => entry.kind === kind);
	// If no cluster answers, any advice may lead to a bootstrap, so use its stricter search for other etcds.
	const findOthers = observed.cluster === undefined ? other_etcds/* otherEtcdsBeforeBootstrap */.bk : undefined;
	const fullEvidence = withStoppedEtcds(desired, observed, evidence, ['bare', 'marked', 'lost'], findOthers);
	const hostsInOtherClusters = observed.cluster?.elsewhere ?? [];
	if (hostsInOtherClusters.length > 0) {
		return mixedSituation('the hosts belong to several clusters', withMembership(desired, observed, fullEvidence), SEVERAL_CLUSTERS_ADVICE);
	}
	// No member can be lost if there was never a cluster, or only an unfinished bootstrap.
	const lostReport = every('bare', 'marked') || every('started', 'marked')
		? undefined
		: reportLostMembers(desired, observed, fullEvidence);
	if (lostReport !== undefined)
		return { kind: 'mixed', ...lostReport };
	if (every('bare', 'marked')) {
		if (observed.cluster !== undefined)
			return { kind: 'existing', evidence };
		// A marked host was checked for other etcds before it got its marker.
		const withOthers = withStoppedEtcds(desired, observed, evidence, ['bare'], other_etcds/* otherEtcdsBeforeBootstrap */.bk);
		return withOthers === evidence
			? { kind: 'fresh', evidence }
			: mixedSituation(OTHER_ETCD_SUMMARY, withOthers, OTHER_ETCD_ADVICE);
	}
	if (every('started', 'marked'))
		return lostDataDespiteMarker(desired, observed, evidence) ?? { kind: 'unfinished', evidence };
	if (every('member', 'started'))
		return { kind: 'existing', evidence };
	// The members use another data directory than the requested one. That is planned as an ordinary difference.
	if (every('bare', 'marked', 'foreign') && observed.cluster)
		return { kind: 'existing', evidence };
	const joinRefusal = checkNewHostsCanJoin(desired, observed, fullEvidence);
	if (joinRefusal !== undefined)
		return joinRefusal;
	if (some('other-bootstrap') && !some('member')) {
		return mixedSituation('an unfinished bootstrap with different inputs was found', evidence, OTHER_BOOTSTRAP_ADVICE);
	}
	return some('member') || some('started') || some('other-bootstrap')
		? mixedSituation('some hosts hold etcd data and others do not belong to the same cluster', withMembership(desired, observed, fullEvidence), situation_ADVICE)
		: mixedSituation(OTHER_ETCD_SUMMARY, fullEvidence, OTHER_ETCD_ADVICE);
};
const checkNewHostsCanJoin = (desired, observed, evidence) => {
	const { cluster } = observed;
	if (cluster === undefined)
		return undefined;
	const isListed = (entry) => desired.members.some(({ name, peerUrl }) => name === entry.member && (0,member_list/* findListedMember */.TB)(cluster, peerUrl));
	const unfitHosts = evidence.filter((entry) => !isListed(entry) && !['bare', 'lost'].includes(entry.kind));
	if (unfitHosts.length === 0 || evidence.some((entry) => isListed(entry) && entry.kind !== 'member'))
		return undefined;
	const described = unfitHosts.map((entry) => {
		const host = (0,state_hosts/* hostOf */.w)(observed, { name: entry.member });
		const { dataIdentity, process } = host;
		if (entry.kind === 'foreign' && (0,current_member/* ourMemberHoldsData */.fm)(host))
			return { ...entry, next: adviceOnFormerMember((0,bootstrap_evidence/* layoutInUnit */.CR)(desired, host)) };
		if (dataIdentity === undefined || dataIdentity.clusterId === cluster.clusterId)
			return entry;
		const runs = process === undefined ? '' : ', which its etcd still runs with and may serve to clients';
		const clause = `holds data of a different cluster, ${(0,cluster_observed/* clusterNamed */.Q)(dataIdentity.clusterId)}${runs}`;
		return {
			...entry,
			clause,
			next: adviceOnFormerMember((0,cluster_desired/* layoutOf */.aH)(desired, { name: entry.member })),
			findingKind: 'data-of-other-cluster',
		};
	});
	return mixedSituation(`${(0,cluster_observed/* clusterNamed */.Q)(cluster.clusterId)} answers, but ${(0,src_text/* count */.U9)(unfitHosts.length, 'host')} cannot join it`, withMembership(desired, observed, described), situation_ADVICE);
};
const adviceOnFormerMember = (layout) => {
	const directories = [`${layout.dataDir}/member`, (0,paths/* walDirFlag */.iE)(layout)].filter((path) => path !== '');
	// A directory with this name is old data, which `snapshots` lists and `restore-from` accepts.
	const moveAside = (0,advised_command/* inSequence */.dp)((0,advised_command/* shell */.vf) `systemctl disable --now ${layout.serviceName}`, (0,advised_command/* shell */.vf) `old=removed-0-$(date -u +%Y%m%dT%H%M%SZ)`, ...directories.map((path) => (0,advised_command/* shell */.vf) `mv ${path} ${path}.$old`));
	return `leave it out of hosts if that data is in use; if its member was removed, or a restore has replaced its cluster, rename the data directory there, and the host joins: ${moveAside}`;
};
const OTHER_ETCD_SUMMARY = 'another etcd is on the hosts';
const withStoppedEtcds = (desired, observed, evidence, kinds, findOthers) => {
	const updated = evidence.map((entry) => {
		const member = desired.members.find(({ name }) => name === entry.member);
		const stopped = member === undefined || !kinds.includes(entry.kind)
			? undefined
			: (0,bootstrap_evidence/* stoppedEtcdEvidence */.fh)(desired, observed, member, findOthers);
		return stopped === undefined ? entry : { ...stopped, clause: `${entry.clause}; and ${stopped.clause}` };
	});
	return updated.some((entry, index) => entry !== evidence[index]) ? updated : evidence;
};
const lostDataDespiteMarker = (desired, observed, evidence) => {
	const emptyNames = evidence.filter(({ kind }) => kind === 'marked').map(({ member }) => member);
	const lostMembers = desired.members.filter(({ name, peerUrl }) => {
		// A member publishes its client URLs once it is up (etcd server/etcdserver/server.go publishV3).
		const listed = observed.cluster && (0,member_list/* findListedMember */.TB)(observed.cluster, peerUrl);
		return emptyNames.includes(name) && listed !== undefined && listed.clientUrls.length > 0;
	});
	const withData = desired.members.filter(({ name }) => !emptyNames.includes(name));
	// Type=notify: a unit is active only once its member has had a quorum (etcd server/etcdmain/etcd.go).
	const wasReady = withData.some((member) => (0,state_hosts/* hostOf */.w)(observed, member).service.activeState === 'active');
	const isMinority = withData.length < (0,cluster_member/* quorumOf */.NI)(desired.members.length);
	if (lostMembers.length === 0 && !(wasReady && isMinority))
		return undefined;
	return mixedSituation('the members have been a cluster before, and some hosts have lost its data since', withMembership(desired, observed, evidence), situation_ADVICE);
};
const situation_ADVICE = {
	bare: 'bring its data directory back, or leave it out of hosts',
	marked: 'bring its data directory back, or leave it out of hosts',
	lost: 'bring its disk back (is it mounted?)',
	unlinked: 'do not stop it, because its data is lost when the process exits: take a snapshot of it now (etcdctl snapshot save)',
	started: 'keep its data: it may be the only copy of what was written',
	'other-bootstrap': 'keep its data until it is clear what it belongs to',
	member: 'keep its data: it may be the only copy of what was written; list only the members of one cluster in hosts, or choose another host',
	foreign: 'leave it as it is, and choose another host',
};
const OTHER_ETCD_ADVICE = {
	...situation_ADVICE,
	bare: 'no action is needed there',
	marked: 'no action is needed there',
};
const OTHER_BOOTSTRAP_ADVICE = {
	...OTHER_ETCD_ADVICE,
	started: 'keep its data until it is clear whether that cluster was ever used',
	'other-bootstrap': 'run again with the original hosts and cluster-token to finish it; to abandon it, see "A bootstrap with other inputs" in docs/troubleshooting.md',
};
const SEVERAL_CLUSTERS_ADVICE = {
	...situation_ADVICE,
	started: 'list only the members of one cluster in hosts',
	member: 'list only the members of one cluster in hosts',
};
const mixedSituation = (summary, evidence, defaults) => ({
	kind: 'mixed',
	summary,
	findings: evidence.map(({ member, kind, clause, next, findingKind, advice }) => ({
		kind: findingKind ?? bootstrap_evidence/* FINDING_KINDS */.mH[kind],
		about: (0,plan_plan/* aboutMembers */.zp)(member),
		problem: clause,
		next: next ?? defaults[kind],
		...(advice && { advice }),
	})),
});
const withMembership = ({ members }, { cluster }, evidence) => {
	if (cluster === undefined)
		return evidence;
	return evidence.map((entry) => {
		const member = members.find(({ name }) => name === entry.member);
		const listed = member && (0,member_list/* findListedMember */.TB)(cluster, member.peerUrl);
		const other = cluster.elsewhere?.find(({ member }) => member === entry.member);
		if (other !== undefined)
			return { ...entry, clause: `${entry.clause}, and is a member of ${(0,cluster_observed/* clusterNamed */.Q)(other.clusterId)}` };
		const clause = listed
			? `is member ${listed.id} of ${(0,cluster_observed/* clusterNamed */.Q)(cluster.clusterId)}`
			: `is not a member of ${(0,cluster_observed/* clusterNamed */.Q)(cluster.clusterId)}`;
		return { ...entry, clause: `${entry.clause}, and ${clause}` };
	});
};

var change = __webpack_require__(71497);
;// CONCATENATED MODULE: ./src/plan/phases/rolling-restart.ts



















const restartBeforeMembersChange = (input) => {
	const { currentLayoutDesired, target, observed, addressChanges, addressChangesNow } = input;
	const change = (0,membership_change/* membershipChange */.pA)(currentLayoutDesired, (0,new_address/* withNewAddresses */.h7)(observed, addressChanges));
	if (!change || !(0,membership_change/* mustRestartFirst */.dJ)(target, observed, change, addressChangesNow))
		return undefined;
	// Members that leave afterwards must reach the restarted ones too.
	if ((0,members_networks/* networkFindings */.n)(target, observed).length > 0)
		return undefined;
	const step = planCluster(input);
	if ((0,plan_step/* isReadyWithWork */.pY)(step))
		return (0,plan_step/* asInterim */.N5)(step);
	const isRefused = step.plan.kind === 'blocked';
	return isRefused && (0,lone_member/* isLoneMemberUnreachable */.V)(change.staying, observed) ? step : undefined;
};
const issueCertificatesForNewAddresses = (input) => {
	const uncertified = (0,new_address/* movedWithoutCertificate */.db)(input.observed, input.addressChanges);
	if (uncertified.length === 0)
		return undefined;
	const step = planCluster(input);
	return (0,plan_step/* isReadyWithoutWork */.jD)(step)
		? (0,plan_step/* finalStep */.xu)((0,new_address/* refusalWithoutCertificate */.Al)(uncertified), input.runDesired)
		: (0,plan_step/* asInterim */.N5)(step);
};
const bootstrapOrRestart = (input) => {
	const { target, observed, addressChangesNow } = input;
	const step = planCluster(input);
	const needsTls = step.target.isFinal && (0,tls_steps/* pendingTlsSteps */.mK)(target, observed).length > 0;
	if (needsTls && (0,plan_step/* isReadyWithoutWork */.jD)(step))
		return undefined;
	// `sources` are further addresses in a certificate, from which the member's host connects to its peers.
	// Once all members have moved, another step may drop the old ones.
	const hasSourceAddresses = addressChangesNow.length > 0 && target.members.some(({ sources }) => sources);
	return needsTls || hasSourceAddresses ? (0,plan_step/* asInterim */.N5)(step) : step;
};
const enableTls = (input) => {
	const { target, observed, now } = input;
	const [tlsStep] = (0,tls_steps/* pendingTlsSteps */.mK)(target, observed);
	if (tlsStep === undefined)
		return undefined;
	// The previous phase had nothing to do, but only its target has the release and flags that members keep.
	const { target: currentTarget, logLines } = planCluster(input);
	const { plan, desired } = (0,tls_steps/* planTlsStep */.FA)(currentTarget, withoutLeavingHosts(target, observed), tlsStep, now);
	return { ...(0,plan_step/* interimStep */.HL)(plan, desired), logLines };
};
const planCluster = (input) => {
	const { target, addressChangesNow, now, newToken = release_and_token/* TOKEN_PLACEHOLDER */.UP } = input;
	const refuse = (plan) => (0,plan_step/* finalStep */.xu)(plan, target);
	const observed = withoutLeavingHosts(target, input.observed);
	const situation = classifySituation(target, observed);
	if (situation.kind === 'mixed')
		return refuse((0,blocked/* blocked */.Z5)(situation.summary, { findings: situation.findings }));
	const refusal = refusalOfClusterState(target, observed, situation);
	if (refusal)
		return refuse(refusal);
	const resolved = (0,release_and_token/* resolveRelease */.CM)(target, observed, situation.kind);
	if (!resolved.ok)
		return refuse((0,blocked/* blocked */.Z5)('version is not set, and the hosts do not show which release to keep', resolved));
	const { release } = resolved;
	const logLines = (0,plan_findings/* when */.z)(resolved.logLine !== '' && input.runDesired.release.version === '', resolved.logLine);
	// The flags were checked with the inputs, unless they or the release come from the cluster.
	const versions = release.isRetained ? (0,state_versions/* currentVersionsOf */.u7)(observed) : [release.version];
	for (const version of target.release.version === '' || target.etcd.areArgsRetained ? versions : []) {
		const findings = (0,release_and_token/* unknownFlagFindings */.z$)(target, version);
		if (findings.length > 0)
			return refuse((0,blocked/* blocked */.Z5)(`etcd ${version} would not start with etcd-args`, { findings }));
	}
	if (situation.kind === 'existing') {
		const targets = (0,intermediate_targets/* targetPathTo */._)({ ...targetWithRetainedFlags(target, input), release }, observed, now);
		return { ...planNextTarget(targets, observed, { now, moved: addressChangesNow }), logLines };
	}
	const bootstrapRefusal = situation.kind === 'fresh' ? (0,membership_change/* refusalOfBootstrap */.A9)(target, input.observed) : undefined;
	if (bootstrapRefusal)
		return refuse(bootstrapRefusal);
	const withRealToken = (0,release_and_token/* withNewToken */.sM)({ ...target, release }, newToken);
	const plan = (0,bootstrap/* planBootstrap */.CI)({ ...target, release }, observed, { now, kind: situation.kind, withRealToken });
	return { ...(0,plan_step/* finalStep */.xu)(plan, withRealToken), logLines };
};
const withoutLeavingHosts = ({ members }, observed) => ({
	...observed,
	hosts: observed.hosts.filter((host) => members.some(({ name }) => name === host.member)),
});
const planNextTarget = (targets, observed, options) => {
	for (let index = 0;; index++) {
		const [desired, laterTargets] = [targets[index], targets.slice(index + 1)];
		const plan = (0,change/* planChange */.A)(desired, observed, options, laterTargets);
		if (plan.kind === 'blocked')
			return (0,plan_step/* finalStep */.xu)(plan, desired);
		// The plan for a target that is already reached still fetches the later releases.
		const stages = plan.stages.filter(({ kind }) => kind !== 'fetch');
		if ((0,plan_step/* onlyCleansUp */._E)({ stages }) && laterTargets.length > 0)
			continue;
		if ((0,plan_plan/* bringsMembersBack */.U1)(plan))
			return (0,plan_step/* interimStep */.HL)(plan, desired);
		// If members must save raft snapshots but cannot yet, plan again: they may be able to after the restarts.
		const retriesRaftSnapshots = (0,stage/* membersIn */.Jp)(plan.stages, 'roll').length > 0 && (0,raft_snapshots/* snapshotsMustWait */.Y0)(desired, observed);
		const isFinal = laterTargets.length === 0 && !retriesRaftSnapshots;
		return { plan, target: { ...desired, laterTargets, isFinal }, logLines: [] };
	}
};

var crashes = __webpack_require__(63582);
var v2_keys = __webpack_require__(29126);
;// CONCATENATED MODULE: ./src/plan/phases.ts














const PHASES = [
	// Interrupted work comes first, because it makes members look lost, or locks this run out.
	{ plan: finishDataMoves },
	{ plan: rollBackAuthenticationSwitch },
	// Refusals that also block recovery, because a member that seems stopped may in fact be running.
	{ plan: addressesAreUsable },
	{ plan: containersStayUnchanged },
	{ plan: caIsValid },
	{ plan: tlsIsPossible },
	{ plan: adoptedClusterIsComplete },
	{ plan: membersCanStart },
	{ plan: layoutAllowsRequest },
	// Recovery. Only a forced rebuild may go ahead with diverged or cloned data.
	{ plan: forceNewCluster },
	{ plan: dataIsConsistent },
	{ plan: startAtNewAddress },
	{ plan: startStoppedMembers },
	{ plan: renewRejectedCertificates },
	{ plan: renewCertificatesBeforeJoins },
	{ plan: replaceMemberWithStaleRaft },
	// Requested changes. With plain HTTP, changeLayout waits until enableTls is done.
	{ plan: changeLayout, applies: ['layout'] },
	{ plan: addressesCanChange },
	{ plan: correctMemberList },
	{ plan: settleLearnersAndLostMembers, applies: ['members', 'directories'] },
	{ plan: moveData, applies: ['members', 'directories'] },
	{ plan: dataIsInPlace },
	{ plan: restartBeforeMembersChange, applies: ['addresses', 'release', 'directories'] },
	{ plan: changeMembers, applies: ['members', 'directories'] },
	{ plan: issueCertificatesForNewAddresses, applies: ['members', 'release', 'directories'] },
	// Upgrades, new flags and CA rotations are planned here.
	{ plan: bootstrapOrRestart, applies: ['members', 'addresses', 'release', 'directories'] },
	{ plan: enableTls, applies: ['members', 'addresses', 'release', 'directories'] },
];
const planNextStep = (inputs, observed, options) => {
	const runDesired = (0,members_networks/* withRetainedSourceAddresses */.E7)((0,rollout/* withEffectiveStopAfter */.yM)(inputs), observed);
	const otherOperation = planOtherOperation(runDesired, observed, options.now);
	const planned = otherOperation ?? planDeployStep(runDesired, observed, options);
	const marked = withPointOfNoReturn(planned, runDesired, observed, options.now);
	const step = otherOperation ? marked : (0,crashes/* refuseRolloutAfterCrash */.F)(marked, runDesired, observed);
	return (0,plan_users/* withUsersLast */.fK)((0,v2_keys/* withV2KeyChecks */.Vu)(withLoginChecked(step, observed), observed), observed);
};
const planDeployStep = (runDesired, observed, options) => {
	// A new common name (CN) in the members' certificates takes several steps. All phases plan the next one.
	const cnChangeStep = (0,common_name/* nextCnChangeStep */.$0)(runDesired, observed);
	const state = runState(cnChangeStep?.desired ?? runDesired, observed, options);
	for (const phase of PHASES) {
		const step = planPhase(phase, state);
		if (!step)
			continue;
		const checked = withPeerNamesChecked(step, runDesired, observed, cnChangeStep);
		const { plan, ...rest } = withStopAfterChecked(checked, runDesired, observed, cnChangeStep);
		const finalVersion = runDesired.release.version;
		return {
			...rest,
			plan: (0,foreign_files/* blockForeignFiles */.b)(plan, { target: rest.target, observed, now: options.now, finalVersion }),
		};
	}
	throw new Error('bootstrapOrRestart or enableTls must return a step, even an empty one');
};

;// CONCATENATED MODULE: ./src/plan/recovery/stuck-members.ts







const DOWN_KINDS = ['member-down', 'no-quorum', 'restart-while-member-down', 'renewal-while-member-down'];
const withStuckMembers = (plan, desired, observed, now) => {
	if (plan.kind === 'blocked')
		return {
			...plan,
			findings: plan.findings.map((finding) => withFrozenCause(finding, desired, observed, now)),
		};
	if (desired.operation !== 'deploy' && desired.operation !== 'backup')
		return plan;
	const handled = (0,stage/* membersIn */.Jp)(plan.stages, 'roll', 'certificates', 'take-out', 'remove', 'disband');
	const isUnhandled = ({ member }) => !handled.includes(member);
	const frozen = desired.operation === 'deploy' ? (0,checks_frozen/* frozenHosts */.c6)(observed).filter(isUnhandled) : [];
	const deleted = observed.hosts
		.filter(isUnhandled)
		.flatMap((host) => (0,plan_findings/* withSubject */.t)((0,plan_plan/* aboutMembers */.zp)(host.member), (0,checks_database/* deletedDataFindings */.EZ)(desired, observed, host)));
	const findings = [...frozen.map((host) => frozenMemberFinding(desired, observed, host)), ...deleted];
	if (findings.length === 0)
		return plan;
	const willFailCheck = deleted.length > 0 || frozen.some(({ process }) => process?.suspended);
	return plan.stages.length === 0 && willFailCheck
		? (0,blocked/* blocked */.Z5)('the cluster matches the inputs, but has a problem that deploy does not fix', { findings })
		: { ...plan, warnings: [...(plan.warnings ?? []), ...findings.map(blocked/* findingAsMessage */.ZC)] };
};
const frozenMemberFinding = (desired, observed, host) => ({
	kind: 'member-down',
	about: (0,plan_plan/* aboutMembers */.zp)(host.member),
	problem: (0,checks_frozen/* describeFrozen */.Gb)(host),
	...(0,checks_frozen/* remedyForFrozen */.Kd)(desired, observed, host),
	down: true,
});
const withFrozenCause = (finding, desired, observed, now) => {
	const host = (0,checks_frozen/* frozenHosts */.c6)(observed).find(({ member }) => member === (0,plan_plan/* subjectName */.wn)(finding.about));
	if (host === undefined || !DOWN_KINDS.includes(finding.kind))
		return finding;
	// A member that rejects the etcdctl on its host only seems hung, and could not rejoin after a restart.
	if (!host.process?.suspended && (0,links/* hasUnusableCertificate */.pf)(host, observed.hosts, now)) {
		const { problem, next, advice } = links/* CERTIFICATE_UNUSABLE */.Wl;
		return { ...finding, problem: `${finding.problem}; ${problem}`, next, advice };
	}
	const problem = host.process?.suspended ? `${finding.problem}; ${(0,checks_frozen/* describeFrozen */.Gb)(host)}` : finding.problem;
	return { ...finding, problem, ...(0,checks_frozen/* remedyForFrozen */.Kd)(desired, observed, host) };
};

var cancel = __webpack_require__(41826);
var digest = __webpack_require__(29453);
var forecast = __webpack_require__(51738);
var dropped_flags = __webpack_require__(92369);
var settings_environment = __webpack_require__(53903);
var foreign_start = __webpack_require__(55640);
var service_settings = __webpack_require__(63074);
;// CONCATENATED MODULE: ./src/plan/warnings/systemd-settings.ts












const fileName = (path) => path.slice(path.lastIndexOf('/') + 1);
const overriddenSettings = (desired, host, lines) => {
	const isInOurUnit = (0,current_member/* managerOf */.dM)(host) !== 'other-tool';
	const isLater = ({ file = '' }) => file.endsWith('.conf') && (isInOurUnit || fileName(file) > foreign_start/* DROP_IN */.Wn);
	// A deploy discards the edits of our unit.
	const rows = (host.settingSources ?? host.environment?.given ?? []).filter(({ file, by }) => !isInOurUnit || ![file, by].includes((0,paths/* unitPath */._c)(desired.layout)));
	const given = rows.filter((row) => row.kind === 'file' || row.kind === 'reset' || isLater(row));
	const otherVariables = (0,settings_environment/* nextStartVariables */.fZ)({ given });
	const sourceOfVariable = ({ name, value }) => {
		const other = otherVariables.find((variable) => variable.name === name);
		if (other)
			return other.value === value ? undefined : other.source;
		const removal = rows.find((row) => row.kind === 'unset'
			? row.text === name
			: row.kind === 'reset' && row.text === 'Environment' && isLater(row));
		return removal && (0,settings_environment/* describeSource */.B6)(removal);
	};
	const sourceOfSetting = ({ name, value }) => {
		const others = rows.filter((row) => row.kind === 'setting' && isLater(row) && (0,service_settings/* splitSetting */.n1)(row.text).name === name);
		const valueOf = ({ text }) => (0,service_settings/* splitSetting */.n1)(text).value;
		const last = others.findLast((row) => !(0,service_settings/* isListSetting */.Vj)(name) || valueOf(row) === '');
		return last && valueOf(last) !== value ? (0,settings_environment/* describeSource */.B6)(last) : undefined;
	};
	const sources = new Map([
		...(0,service_settings/* variablesIn */.DF)(lines).map((variable) => [variable.name, sourceOfVariable(variable)]),
		...lines.map(service_settings/* splitSetting */.n1).map((setting) => [setting.name, sourceOfSetting(setting)]),
	]);
	return [...sources].flatMap(([name, source]) => (0,plan_findings/* when */.z)(source !== undefined, `${name} in systemd-settings has no effect, because ${source} overrides it`));
};
const checkSystemdSettings = (plan, desired, { hosts }) => {
	const { systemdSettings = [], areSystemdSettingsRetained } = desired.etcd;
	if (desired.operation !== 'deploy')
		return plan;
	// A new layout deletes some of the files that override it now. The next plan checks the rest.
	const overridden = ((0,stage/* membersInNewLayout */.XL)((0,plan_plan/* allStages */.Dk)(plan)).length > 0 ? [] : hosts)
		.filter(({ member }) => desired.members.some(({ name }) => name === member))
		.flatMap((host) => overriddenSettings(desired, host, systemdSettings).map((problem) => ({ member: host.member, problem })));
	if (overridden.length > 0 && !areSystemdSettingsRetained && !(0,plan_plan/* bringsMembersBack */.U1)(plan))
		return (0,blocked/* blocked */.Z5)('systemd-settings would not take effect', {
			findings: overridden.map(({ member, problem }) => ({
				about: (0,plan_plan/* aboutMembers */.zp)(member),
				kind: 'setting-overridden',
				problem,
				next: 'remove that line, or remove the setting from systemd-settings',
			})),
		});
	const warnings = [
		...(0,plan_findings/* when */.z)(areSystemdSettingsRetained, `systemd-settings is not set, so the members keep ${(0,settings_block/* describeSystemdSettings */.eF)(systemdSettings)}; list the settings that you want there, or set it to none to remove them`),
		...(0,environment/* tlsPolicyWarnings */.rp)(desired, (0,service_settings/* variablesIn */.DF)(systemdSettings).map((variable) => ({ ...variable, source: 'systemd-settings' }))),
		...overridden.map(({ member, problem }) => (0,message/* ofMember */.mB)(member, `${problem}; remove it there`)),
	];
	return warnings.length === 0 ? plan : { ...plan, warnings: [...(plan.warnings ?? []), ...warnings] };
};

var flags_flags = __webpack_require__(25813);
var unit = __webpack_require__(25427);
var differences = __webpack_require__(52851);
var added_tls = __webpack_require__(38451);
;// CONCATENATED MODULE: ./src/plan/warnings/open-peer-port.ts









const RESTRICTING_FLAGS = [peer_names/* ALLOWED_CN */.Dz, peer_names/* ALLOWED_HOSTNAME */.H1];
const openPeerPortWarnings = (desired, observed) => {
	const hasUsers = observed.hasUsers === true || desired.etcdUser !== undefined || desired.users !== undefined;
	if (!hasUsers || desired.etcd.args.some(({ name }) => RESTRICTING_FLAGS.includes(name)))
		return [];
	const name = nameToAllow(desired, observed);
	// `etcd-args` accepts no whitespace in a value.
	return (0,plan_findings/* when */.z)((0,peer_names/* isValidAllowedCn */.Wl)(name) && !/\s/.test(name), {
		text: `a client's certificate is accepted as a member's at the peer port, where etcd's users and roles do not apply; add --${peer_names/* ALLOWED_CN */.Dz}=${name} to etcd-args, which restarts the members one at a time`,
		advisedFlags: [peer_names/* ALLOWED_CN */.Dz],
	});
};
const nameToAllow = (desired, { hosts }) => {
	const members = hosts
		.filter(({ hasMemberData }) => hasMemberData)
		.map((host) => (desired.tls && (0,added_tls/* needsTlsFiles */.g0)(host) ? (0,added_tls/* withAddedTlsFiles */.lK)(host, desired) : host));
	if (hosts.some(({ container }) => container !== undefined))
		return '';
	if ((0,layout_policy/* clusterPolicy */.Zt)(desired).setsAllFlags) {
		const [first] = desired.members;
		const flags = (0,flags_flags/* memberFlags */.mR)((0,cluster_desired/* desiredFor */.ER)(desired, first), first);
		const isFlagSet = (flag) => (0,cluster_desired/* lastFlag */.p3)(flags, flag) !== undefined ||
			members.some((host) => (0,settings_settings/* serviceSettings */.xw)(host)?.get(flag).from === 'variable');
		return RESTRICTING_FLAGS.some(isFlagSet) ? '' : (0,peer_names/* commonNameIn */.cp)(desired.certificates.subject);
	}
	// The releases that accept a list of names are also the first to read this setting from a config file.
	const worksInConfigFile = (0,peer_names/* supportsAllowedCnList */.qb)(desired.release.version);
	// A separate peer client certificate may have another common name.
	const canBeRestricted = members.every((host) => {
		const settings = (0,settings_settings/* serviceSettings */.xw)(host);
		const hasNoConflictingFlag = [...RESTRICTING_FLAGS, 'peer-client-cert-file'].every((flag) => settings?.value(flag) === '');
		// A layout can be migrated if clients and peers share their CAs, which is also what exposes the port.
		const sharesCa = (0,adopted/* canMigrateLayout */._o)(host);
		return hasNoConflictingFlag && (worksInConfigFile || settings?.configFile === undefined) && sharesCa;
	});
	const [name = '', ...others] = new Set(members.map(common_name/* peerNameOn */.t9));
	return canBeRestricted && others.length === 0 ? name : '';
};

var weak_settings = __webpack_require__(34451);
;// CONCATENATED MODULE: ./src/plan/warnings/weaknesses.ts












const ourUnitWarnings = (desired, observed, member) => {
	const argv = ['etcd', ...(0,flags_flags/* memberFlags */.mR)(desired, member).map(({ name, value }) => `--${name}=${value}`)];
	const { variables = [] } = (0,environment/* nextStartOf */.fp)(desired, (0,state_hosts/* hostOf */.w)(observed, member)) ?? {};
	const sandboxWarnings = !desired.etcd.hardening
		? [(0,weak_settings/* sandboxWarning */.Y5)(/* hasOurUnit */ true)]
		: (0,unit/* sandboxLines */.RR)(desired, (0,unit/* logDirectoriesOf */.jR)(desired, member)).includes('ProtectHome=yes')
			? []
			: ['its sandbox does not protect home directories, because one of its directories is among them'];
	return [...(0,weak_settings/* settingWarnings */.YI)((0,settings_settings/* resolveSettings */.Mo)({ argv, variables }).knownFlags), ...sandboxWarnings];
};
const weaknessesOfMember = (desired, observed, member) => {
	const host = (0,state_hosts/* hostOf */.w)(observed, member);
	const underDropIn = (0,differences/* settingsUnderDropIn */.uA)(desired, observed, member);
	if (underDropIn)
		return (0,weak_settings/* settingWarnings */.YI)(underDropIn);
	const running = (0,settings_settings/* runningSettings */.t)(host);
	// Members in containers are never changed, so they get no advice on inputs.
	if (observed.hosts.some(({ container }) => container !== undefined))
		return running ? (0,weak_settings/* settingWarnings */.YI)(running.knownFlags, /* isInContainer */ true) : [];
	// A new member in another tool's layout copies the other members, which already get the warnings.
	return (0,layout_policy/* policyOf */.US)(desired.layout).setsAllFlags ? ourUnitWarnings(desired, observed, member) : [];
};
const withWeaknessWarnings = (plan, desired, observed) => {
	if (desired.operation !== 'deploy')
		return plan;
	const memberWarnings = desired.members.flatMap((member) => weaknessesOfMember((0,cluster_desired/* desiredFor */.ER)(desired, member), observed, member).map((text) => (0,message/* ofMember */.mB)(member.name, text)));
	const warnings = [
		...memberWarnings,
		...openPeerPortWarnings(desired, observed),
		...(0,authentication/* certificateNameWarnings */.AI)(desired, observed),
	];
	return warnings.length === 0 ? plan : { ...plan, warnings: [...(plan.warnings ?? []), ...warnings] };
};

;// CONCATENATED MODULE: ./src/plan/make-plan.ts
/*
 * Plans a whole run as a list of steps. A step is the work between two observations of the hosts, and its
 * target is the state that it must reach. The planner plans a step (phases.ts), predicts the state after it
 * (steps/forecast.ts), and repeats until no work is left.
 */





























const makePlan = (runDesired, observed, options) => planRun(runDesired, observed, options).plan;
const planRun = (runDesired, unsorted, options) => {
	const observed = (0,downgrade/* withLeftoverDowngradeCancelled */.eQ)(sortObserved(runDesired, unsorted));
	const earlyPlan = (0,guards/* refusalByGuards */._)(runDesired, observed) ??
		(runDesired.operation === 'deploy' &&
			(refusalOfUnknownSurvivor(runDesired) ?? (0,cancel/* planUnfinishedRestore */.p)(runDesired, observed)));
	if (earlyPlan)
		return { plan: earlyPlan, target: { ...runDesired, laterTargets: [], isFinal: false }, logLines: [] };
	const first = planNextStep(runDesired, observed, options);
	const context = { target: first.target, options };
	return {
		...first,
		plan: PASSES.reduce((plan, pass) => pass(plan, runDesired, observed, context), first.plan),
	};
};
const ifReady = (pass) => (plan, ...rest) => plan.kind === 'ready' ? pass(plan, ...rest) : plan;
const withClientNotes = (plan, runDesired, observed) => {
	const { clients = [] } = runDesired.certificates;
	const notes = [
		...clients.map(({ name, folder }) => `${name} gets a client certificate at the end, in ${folder}`),
		...(0,tls_steps/* tlsNotes */.lR)(runDesired, observed),
	];
	return notes.length === 0 ? plan : { ...plan, notes: [...(plan.notes ?? []), ...notes] };
};
const PASSES = [
	// Refusals of the first step. They check the hosts as they are, so they never see a predicted state. The
	// first refusal provides the summary, and a lost quorum matters more than a flag.
	lost_quorum/* withRecoveryOptions */.O_,
	release_and_token/* blockNewUnsafeFlags */.BU,
	// These explain or replace the findings above. A restore is last, because it also explains stuck members.
	(plan, runDesired, observed, { options }) => withStuckMembers(plan, runDesired, observed, options.now),
	(plan, _, observed) => (0,unfinished_restore/* withUnfinishedRestore */.kQ)(plan, observed),
	// Warnings and notes, in the order in which they are printed. They must be on the first step before it is
	// copied into `steps`. `checkSystemdSettings` may also refuse the run.
	ifReady(withRetainedArgsWarning),
	ifReady(dropped_flags/* withDroppedFlagWarnings */.W),
	ifReady(checkSystemdSettings),
	ifReady(withWeaknessWarnings),
	ifReady(withClientNotes),
	ifReady((plan, runDesired, observed, { target, options }) => planRemainingSteps(runDesired, { plan, target, observed }, options)),
	// Any step may complete an upgrade or change flags or members, so these passes need all steps.
	ifReady(refuseCompletionWithStopAfter),
	ifReady(refuseAmbiguousArgs),
	empty_hosts/* blockEmptyHosts */.k,
	withWorkingFirstRun,
	// These come last, because they complete the findings and warnings of every step.
	(plan, _, observed) => (0,hidden_edits/* withHiddenEditFindings */.Xy)(plan, observed),
	withRecordedArgs,
];
const planRemainingSteps = (runDesired, first, options) => {
	const steps = [first];
	const withOpenEnd = (reason) => ({ ...joinSteps(steps), openEnd: reason });
	for (let desired = runDesired;;) {
		const { plan, target, observed } = steps.at(-1);
		const { cluster } = observed;
		if (target.isFinal)
			return withHeldBackMembers(joinSteps(steps), plan);
		if (cluster === undefined || (0,plan_plan/* bringsMembersBack */.U1)(plan) || (0,stage/* membersIn */.Jp)(plan.stages, 'force').length > 0)
			return withOpenEnd('the state of the members is known only once they serve again');
		if (observed.hosts.some(({ isMovingData }) => isMovingData))
			return withOpenEnd('the data of a member is being moved');
		if ((0,outdated_list/* membersWithOutdatedList */.Y)(observed).length > 0)
			return withOpenEnd('the members must agree on the member list first');
		const unsorted = (0,forecast/* predictObservedAfter */.g)({ ...observed, cluster }, { ...plan, target });
		const predicted = sortObserved(desired, unsorted);
		desired = (0,tls_steps/* inputsAfterTlsStep */.lG)(desired, target, predicted);
		const next = planNextStep(desired, predicted, options);
		if (next.plan.kind === 'blocked') {
			return steps.some(isRepair) && !steps.some(({ plan }) => plan.completesUpgrade)
				? withExpectedRefusal(joinSteps(steps), next.plan)
				: refusalOfLaterStep(next.plan, steps);
		}
		if (next.plan.stages.length === 0)
			return withHeldBackMembers(joinSteps(steps), next.plan);
		const step = { plan: next.plan, target: next.target, observed: predicted };
		if (steps.some((earlier) => isSameWork(earlier, step)))
			return withOpenEnd('only the hosts can show whether these changes are enough');
		steps.push(step);
	}
};
const withHeldBackMembers = (plan, { rollout }) => rollout === undefined
	? plan
	: {
		...plan,
		remaining: rollout.remaining,
		summary: `${plan.summary}; ${(0,plan_plan/* describeRemaining */.AZ)(rollout.remaining)}`,
	};
const isSameWork = (a, b) => (0,digest/* workFingerprint */.Y3)(a.plan.stages) === (0,digest/* workFingerprint */.Y3)(b.plan.stages) &&
	isSameTarget(a.target, b.target) &&
	[peer_names/* ALLOWED_CN */.Dz, upgrade_flags/* TEMPORARY_SNAPSHOT_COUNT */.Lb.name].every((flag) => (0,cluster_desired/* lastFlag */.p3)(a.target.etcd.args, flag) === (0,cluster_desired/* lastFlag */.p3)(b.target.etcd.args, flag));
const REPAIR_STAGES = [
	'revert-leftovers', // Confirms or rolls back an earlier run's change.
	'revert-authentication',
	'cancel-downgrade',
	'take-out', // Removes members that are down.
	'readdress', // Corrects a peer URL in the member list.
];
const isRepair = ({ plan: { stages }, observed: { hosts, cluster } }) => {
	const hasRepairStage = (0,stage/* membersIn */.Jp)(stages, ...REPAIR_STAGES).length > 0;
	const hasLearner = cluster?.members.some(({ isLearner }) => isLearner) === true;
	// `cutOff`: its peers reject the member's certificate. A member has the first turn if it is down.
	const worksOnDownMember = stages.some(({ items }) => items.some((item) => 'cutOff' in item || ('turn' in item && item.turn === 'first')));
	const movedOrJoining = (0,stage/* membersIn */.Jp)(stages, 'relocate', 'join');
	const startsStoppedMember = hosts.some(({ member, process, service }) => process === undefined && service.unit !== undefined && movedOrJoining.includes(member));
	return hasRepairStage || hasLearner || worksOnDownMember || startsStoppedMember;
};
const withExpectedRefusal = (plan, { summary, findings }) => ({
	...plan,
	openEnd: `the next step will probably be refused (${summary})`,
	warnings: [
		...(plan.warnings ?? []),
		...findings.map((finding) => ({
			text: `the run will probably stop after the repair: ${(0,blocked/* describeFinding */.jb)(finding)}`,
			advisedFlags: finding.advisedFlags,
		})),
	],
});
const refusalOfLaterStep = (refusal, before) => ({
	...refusal,
	summary: `step ${before.length + 1} of this run would be refused: ${refusal.summary}`,
});
const joinSteps = ([first, ...laterSteps]) => {
	const { shortSummary, laterSummaries = [], ...plan } = first.plan;
	// `laterSummaries` describes a step's `laterTargets`, such as the next releases of an upgrade. It assumes
	// that all members get there, so each step is described by itself if `stop-after` holds members back.
	const holdsMembersBack = laterSteps.some((step) => step.plan.rollout);
	const summaries = [plan.summary, ...(holdsMembersBack ? [] : laterSummaries)];
	const steps = laterSteps.map(({ plan, target }, index) => {
		const previous = (laterSteps[index - 1] ?? first).target;
		const isAlreadyDescribed = previous.laterTargets.some((later) => isSameTarget(later, target));
		const summary = isAlreadyDescribed && !plan.rollout
			? (0,release_upgrade/* describeIntermediateStep */.RJ)(previous, target)
			: (plan.shortSummary ?? plan.summary);
		if (holdsMembersBack)
			summaries.push(summary);
		else if (!isAlreadyDescribed)
			summaries.push(summary, ...(plan.laterSummaries ?? []));
		return { ...toRunStep(plan, target), summary };
	});
	return {
		...plan,
		summary: summaries.join('; then '),
		...(steps.length > 0 && { steps: [toRunStep(plan, first.target), ...steps] }),
	};
};
const isSameTarget = (a, b) => a.release.version === b.release.version &&
	a.tlsStep === b.tlsStep &&
	a.certificates.caChange?.step === b.certificates.caChange?.step;
const firstStep = (plan, target) => plan.steps?.[0] ?? toRunStep(plan, target);
const toRunStep = ({ kind, units, steps, openEnd, remaining, shortSummary, laterSummaries, ...step }, target) => ({
	...step,
	version: target.release.version,
	members: target.members.map(({ name, peerUrl }) => `${name}=${peerUrl}`),
});
const sortObserved = (desired, observed) => {
	const members = (0,cluster_desired/* stayingAndLeavingMembers */.KB)(desired);
	const positions = new Map(members.map(({ name }, index) => [name, index]));
	const positionOf = (name) => positions.get(name) ?? members.length;
	const byMember = (rows) => [...rows].sort((a, b) => positionOf(a.member) - positionOf(b.member));
	const clusterInOrder = (cluster) => ({
		...cluster,
		members: sortedBy(cluster.members, ({ id }) => id),
		...(cluster.elsewhere && { elsewhere: byMember(cluster.elsewhere) }),
		...(cluster.statuses && { statuses: byMember(cluster.statuses) }),
		...(cluster.alarms && {
			alarms: sortedBy(cluster.alarms, ({ memberId, alarm }) => `${memberId} ${alarm}`),
		}),
	});
	const { cluster, silentMembers, deniedAccess, upgrade, offlineData } = observed;
	return {
		...observed,
		hosts: byMember(observed.hosts),
		links: [...observed.links].sort((a, b) => positionOf(a.from) - positionOf(b.from) || positionOf(a.to) - positionOf(b.to)),
		cluster: cluster && clusterInOrder(cluster),
		...(silentMembers && { silentMembers: byMember(silentMembers) }),
		...(deniedAccess && { deniedAccess: sortedBy(deniedAccess, ({ members: [first = ''] }) => first) }),
		...(upgrade && {
			upgrade: {
				...upgrade,
				...(upgrade.v2 && { v2: byMember(upgrade.v2) }),
				...(upgrade.rows && { rows: byMember(upgrade.rows) }),
			},
		}),
		...(offlineData && { offlineData: byMember(offlineData) }),
	};
};
const sortedBy = (rows, keyOf) => [...rows].sort((a, b) => (keyOf(a) < keyOf(b) ? -1 : keyOf(a) > keyOf(b) ? 1 : 0));


/***/ }),

/***/ 29333:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {

__webpack_require__.d(__webpack_exports__, {
D: function() { return /* binding */ unlistedVoterFindings; },
N: function() { return /* binding */ refusalOfAdoptedChange; }
});
var _advised_command_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(81367);
var _cluster_desired_js__WEBPACK_IMPORTED_MODULE_14__ = __webpack_require__(90672);
var _cluster_member_js__WEBPACK_IMPORTED_MODULE_12__ = __webpack_require__(16918);
var _cluster_paths_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(5778);
var _etcd_settings_settings_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(42445);
var _blocked_js__WEBPACK_IMPORTED_MODULE_3__ = __webpack_require__(81199);
var _checks_surplus_members_js__WEBPACK_IMPORTED_MODULE_4__ = __webpack_require__(76481);
var _findings_js__WEBPACK_IMPORTED_MODULE_15__ = __webpack_require__(77913);
var _locate_choose_cluster_js__WEBPACK_IMPORTED_MODULE_5__ = __webpack_require__(51394);
var _locate_search_js__WEBPACK_IMPORTED_MODULE_6__ = __webpack_require__(29292);
var _plan_js__WEBPACK_IMPORTED_MODULE_7__ = __webpack_require__(48720);
var _state_adopted_js__WEBPACK_IMPORTED_MODULE_8__ = __webpack_require__(56266);
var _state_current_member_js__WEBPACK_IMPORTED_MODULE_9__ = __webpack_require__(68763);
var _state_hosts_js__WEBPACK_IMPORTED_MODULE_13__ = __webpack_require__(7234);
var _state_installation_js__WEBPACK_IMPORTED_MODULE_10__ = __webpack_require__(34321);
var _state_moved_members_js__WEBPACK_IMPORTED_MODULE_11__ = __webpack_require__(65644);
















const MIGRATE_FIRST_TEXT = 'deploy with the old address and ports and with layout set to own, then change them';
const ADOPTED_LAYOUT_SUMMARY = 'this cannot be done in the layout of an adopted cluster';
const fitsPort = (urls, port) => port === undefined || (0,_cluster_member_js__WEBPACK_IMPORTED_MODULE_12__/* .hasUrlWithPort */ .Ly)(urls, port);
const describePortMismatch = ({ explicitLayout = {} }, member, current) => fitsPort([member.peerUrl, ...current.peerUrls], explicitLayout.peerPort) &&
	fitsPort([member.clientUrl, ...current.clientUrls], explicitLayout.clientPort)
	? undefined
	: `at ${member.peerUrl} and ${member.clientUrl}`;
const describeUnadoptedMismatch = (desired, observed, member) => {
	const host = (0,_state_hosts_js__WEBPACK_IMPORTED_MODULE_13__/* .hostOf */ .w)(observed, member);
	// A unit without data is ignored: it may belong to a package that was never used.
	const settings = (0,_state_current_member_js__WEBPACK_IMPORTED_MODULE_9__/* .currentMemberOn */ .Pv)(host)?.holdsData ? (0,_etcd_settings_settings_js__WEBPACK_IMPORTED_MODULE_2__/* .serviceSettings */ .xw)(host) : undefined;
	const { configFile } = settings ?? {};
	if (configFile?.isRead === false && !(0,_locate_search_js__WEBPACK_IMPORTED_MODULE_6__/* .inputsImplyLayoutMigration */ .B)(desired, observed.hosts))
		return `at the URLs in ${configFile.source}, which are not those of the inputs`;
	const current = (0,_etcd_settings_settings_js__WEBPACK_IMPORTED_MODULE_2__/* .atAddressIn */ .nK)(settings, member);
	const urls = [current.peerUrl, current.clientUrl];
	const differsFromRequested = (url, index) => (0,_cluster_member_js__WEBPACK_IMPORTED_MODULE_12__/* .withScheme */ .GV)(url, 'https') !== [member.peerUrl, member.clientUrl][index];
	// With any of these inputs, members with TLS migrate to etcd-deploy's unit, which has the new URLs.
	const isMigratedByInputs = ['service-user', 'bin-dir', 'ca-dir', 'hardening'].some((input) => (0,_cluster_desired_js__WEBPACK_IMPORTED_MODULE_14__/* .isInputSet */ .Zu)(desired, input));
	// An etcd with plain HTTP on loopback was started by a package, and is not a member.
	const hasOtherUrls = urls.every((url) => url.startsWith('https:'))
		? !isMigratedByInputs && urls.some(differsFromRequested)
		: urls.some((url, at) => (0,_cluster_member_js__WEBPACK_IMPORTED_MODULE_12__/* .isPlainUrl */ .Aj)(url) && !(0,_locate_choose_cluster_js__WEBPACK_IMPORTED_MODULE_5__/* .isLocalUrl */ .Lr)(url) && differsFromRequested(url, at));
	return hasOtherUrls ? `at ${urls.join(' and ')}` : undefined;
};
const otherUrlFindings = (desired, observed, member) => {
	const host = (0,_state_hosts_js__WEBPACK_IMPORTED_MODULE_13__/* .hostOf */ .w)(observed, member);
	const current = (0,_state_current_member_js__WEBPACK_IMPORTED_MODULE_9__/* .currentMemberOn */ .Pv)(host);
	if (current?.managedBy !== 'other-tool')
		return [];
	const mismatch = (0,_state_adopted_js__WEBPACK_IMPORTED_MODULE_8__/* .isAdopted */ .YP)(host)
		? describePortMismatch(desired, member, current)
		: describeUnadoptedMismatch(desired, observed, member);
	// Closing plain HTTP locks clients out, so no advice does that unless the inputs ask for it.
	const isPlain = [current.clientUrls[0], current.peerUrls[0]].some((url = '') => (0,_cluster_member_js__WEBPACK_IMPORTED_MODULE_12__/* .isPlainUrl */ .Aj)(url));
	const canMigrate = isPlain ? desired.tls === 'only' : !(0,_state_adopted_js__WEBPACK_IMPORTED_MODULE_8__/* .isAdopted */ .YP)(host) || (0,_state_adopted_js__WEBPACK_IMPORTED_MODULE_8__/* .canMigrateLayout */ ._o)(host);
	return (0,_findings_js__WEBPACK_IMPORTED_MODULE_15__/* .when */ .z)(mismatch !== undefined, {
		kind: 'adopted-at-other-urls',
		about: (0,_plan_js__WEBPACK_IMPORTED_MODULE_7__/* .aboutMembers */ .zp)(member.name),
		problem: `another tool has set up its ${(0,_cluster_paths_js__WEBPACK_IMPORTED_MODULE_1__/* .unitName */ .Cq)((0,_state_installation_js__WEBPACK_IMPORTED_MODULE_10__/* .layoutOn */ .Ob)(host, desired.layout))} ${mismatch}`,
		next: 'list the address and ports that it advertises; to change them, first deploy with those and with layout set to own, and with tls: only if it has plain HTTP; for a second cluster, set another service-name, client-port and peer-port',
		...(canMigrate && { advice: _plan_js__WEBPACK_IMPORTED_MODULE_7__/* .MIGRATE_LAYOUT_FIRST_ADVICE */ .z3 }),
	});
};
const refusalOfAdoptedChange = (desired, observed) => {
	const isAdoptedCluster = observed.hosts.some(_state_adopted_js__WEBPACK_IMPORTED_MODULE_8__/* .isAdopted */ .YP);
	const urlFindings = desired.members
		.filter((member) => !isAdoptedCluster || (0,_state_adopted_js__WEBPACK_IMPORTED_MODULE_8__/* .isAdopted */ .YP)((0,_state_hosts_js__WEBPACK_IMPORTED_MODULE_13__/* .hostOf */ .w)(observed, member)))
		.flatMap((member) => otherUrlFindings(desired, observed, member));
	// If no cluster was adopted and only some hosts have another etcd, other checks report it.
	if (urlFindings.length >= (isAdoptedCluster ? 1 : desired.members.length))
		return (0,_blocked_js__WEBPACK_IMPORTED_MODULE_3__/* .blocked */ .Z5)(ADOPTED_LAYOUT_SUMMARY, { findings: urlFindings });
	if (!isAdoptedCluster)
		return undefined;
	// A single member on loopback is exempt: a drop-in is enough to open it to peers.
	const moved = (0,_state_moved_members_js__WEBPACK_IMPORTED_MODULE_11__/* .findMovedMembers */ .Qh)(desired, observed).filter(({ member, listEntry }) => (0,_cluster_desired_js__WEBPACK_IMPORTED_MODULE_14__/* .layoutOf */ .aH)(desired, member).adopted &&
		!(0,_state_moved_members_js__WEBPACK_IMPORTED_MODULE_11__/* .changesOnlyScheme */ .NV)({ member, listEntry }) &&
		!(listEntry.peerUrls.every(_locate_choose_cluster_js__WEBPACK_IMPORTED_MODULE_5__/* .isLocalUrl */ .Lr) && !(0,_locate_choose_cluster_js__WEBPACK_IMPORTED_MODULE_5__/* .isLocalUrl */ .Lr)(member.peerUrl)));
	// `offlineData` is read only if the cluster has no quorum.
	const survivor = observed.offlineData && observed.hosts.find(({ member }) => member === desired.forceNewCluster?.member);
	const forceBlocker = survivor && (0,_state_adopted_js__WEBPACK_IMPORTED_MODULE_8__/* .whyNotForceable */ .ZA)(survivor);
	const findings = [
		...moved.map(({ member, listEntry }) => ({
			kind: 'adopted-member-moves',
			about: (0,_plan_js__WEBPACK_IMPORTED_MODULE_7__/* .aboutMembers */ .zp)(member.name),
			problem: `holds the data of ${listEntry.name}, which is listed at ${listEntry.peerUrls.join(', ')}; its address is in the files and certificates of another tool`,
			...((0,_state_adopted_js__WEBPACK_IMPORTED_MODULE_8__/* .canAllMigrateLayout */ .P)(observed.hosts)
				? { next: MIGRATE_FIRST_TEXT, advice: _plan_js__WEBPACK_IMPORTED_MODULE_7__/* .MIGRATE_LAYOUT_FIRST_ADVICE */ .z3 }
				: {
					next: `put the listed address back into its settings and into hosts; or, to finish the move, run ${(0,_advised_command_js__WEBPACK_IMPORTED_MODULE_0__/* .shell */ .vf) `etcdctl member update ${listEntry.id} --peer-urls=${member.peerUrl}`}`,
				}),
		})),
		...(survivor && forceBlocker
			? [
				{
					kind: 'adopted-not-forceable',
					about: (0,_plan_js__WEBPACK_IMPORTED_MODULE_7__/* .aboutMembers */ .zp)(survivor.member),
					problem: `cannot be started with force-new-cluster under its adopted unit, because ${forceBlocker}`,
					next: 'rebuild it by hand (docs/existing-clusters.md#rebuild-from-one-member), or restore a snapshot',
				},
			]
			: []),
	];
	return (0,_blocked_js__WEBPACK_IMPORTED_MODULE_3__/* .blockedIfAny */ .mV)(ADOPTED_LAYOUT_SUMMARY, findings);
};
const unlistedVoterFindings = (desired, observed, { votersWithData }) => desired.prune || !observed.hosts.some(_state_adopted_js__WEBPACK_IMPORTED_MODULE_8__/* .isAdopted */ .YP)
	? []
	: (votersWithData[0]?.members ?? [])
		.filter((row) => !row.isLearner &&
		!(0,_cluster_desired_js__WEBPACK_IMPORTED_MODULE_14__/* .stayingAndLeavingMembers */ .KB)(desired).some(({ peerUrl }) => (0,_cluster_member_js__WEBPACK_IMPORTED_MODULE_12__/* .hasPeerAddress */ .l0)(row, peerUrl)))
		.map((row) => (0,_checks_surplus_members_js__WEBPACK_IMPORTED_MODULE_4__/* .surplusMemberFinding */ .wJ)(desired, observed, row));


/***/ }),

/***/ 47712:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {

__webpack_require__.d(__webpack_exports__, {
My: function() { return /* binding */ setupDifferences; },
dx: function() { return /* binding */ planSetup; },
iG: function() { return /* binding */ membershipWarnings; },
uP: function() { return /* binding */ unverifiedMemberFindings; },
ui: function() { return /* binding */ copiedFileChanges; }
});
var _cluster_auth_users_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(46501);
var _cluster_desired_js__WEBPACK_IMPORTED_MODULE_22__ = __webpack_require__(90672);
var _cluster_facts_paths_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(39606);
var _cluster_member_js__WEBPACK_IMPORTED_MODULE_19__ = __webpack_require__(16918);
var _cluster_observed_js__WEBPACK_IMPORTED_MODULE_20__ = __webpack_require__(96556);
var _cluster_paths_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(5778);
var _cluster_version_js__WEBPACK_IMPORTED_MODULE_21__ = __webpack_require__(98898);
var _etcd_drop_in_text_js__WEBPACK_IMPORTED_MODULE_3__ = __webpack_require__(50163);
var _etcd_settings_in_force_js__WEBPACK_IMPORTED_MODULE_4__ = __webpack_require__(87357);
var _etcd_settings_peer_names_js__WEBPACK_IMPORTED_MODULE_17__ = __webpack_require__(729);
var _etcd_unit_rewrite_start_js__WEBPACK_IMPORTED_MODULE_5__ = __webpack_require__(67208);
var _checks_addresses_js__WEBPACK_IMPORTED_MODULE_6__ = __webpack_require__(96881);
var _checks_plain_listeners_js__WEBPACK_IMPORTED_MODULE_7__ = __webpack_require__(89757);
var _differences_text_diff_js__WEBPACK_IMPORTED_MODULE_8__ = __webpack_require__(29529);
var _findings_js__WEBPACK_IMPORTED_MODULE_18__ = __webpack_require__(77913);
var _plan_js__WEBPACK_IMPORTED_MODULE_9__ = __webpack_require__(48720);
var _state_adopted_js__WEBPACK_IMPORTED_MODULE_10__ = __webpack_require__(56266);
var _state_hosts_js__WEBPACK_IMPORTED_MODULE_16__ = __webpack_require__(7234);
var _state_installation_js__WEBPACK_IMPORTED_MODULE_11__ = __webpack_require__(34321);
var _state_member_list_js__WEBPACK_IMPORTED_MODULE_12__ = __webpack_require__(98872);
var _copy_model_js__WEBPACK_IMPORTED_MODULE_13__ = __webpack_require__(35878);
var _model_js__WEBPACK_IMPORTED_MODULE_14__ = __webpack_require__(61114);
var _membership_change_js__WEBPACK_IMPORTED_MODULE_15__ = __webpack_require__(93956);























const planSetup = (desired, observed, joiner) => {
	const { member, joinFlags, now } = joiner;
	const host = (0,_state_hosts_js__WEBPACK_IMPORTED_MODULE_16__/* .hostOf */ .w)(observed, member);
	const chosen = (0,_model_js__WEBPACK_IMPORTED_MODULE_14__/* .chooseModelMember */ .vI)(desired, observed.hosts);
	const model = chosen && (0,_copy_model_js__WEBPACK_IMPORTED_MODULE_13__/* .modelForHost */ .Pq)(desired, chosen, host);
	if ((0,_state_adopted_js__WEBPACK_IMPORTED_MODULE_10__/* .isAdopted */ .YP)(host))
		return planJoinUnderExistingUnit(desired, observed, { ...joiner, host, model });
	if (desired.layout.adopted === undefined)
		return undefined;
	if (model === undefined) {
		const problem = `no member runs as ${desired.layout.serviceName}.service, whose files it would get`;
		return { findings: [{ kind: 'no-model', problem, next: 'list a running member first in hosts' }] };
	}
	const layout = (0,_model_js__WEBPACK_IMPORTED_MODULE_14__/* .layoutForNewMember */ .EM)(desired, model, member);
	const request = {
		desired,
		model,
		member,
		host,
		layout,
		now,
		flags: [...(0,_model_js__WEBPACK_IMPORTED_MODULE_14__/* .flagsDifferingFromModel */ .Fm)(model, member, host, layout), ...joinFlags],
	};
	const dirs = directoriesForNewMember(model, layout, (0,_model_js__WEBPACK_IMPORTED_MODULE_14__/* .fileDirectories */ .g)(model.host));
	const installation = (0,_copy_model_js__WEBPACK_IMPORTED_MODULE_13__/* .planFilesOfBlankHost */ .Wu)(request, dirs);
	return {
		setup: { layout, dirs, installation, predictedFacts: (0,_copy_model_js__WEBPACK_IMPORTED_MODULE_13__/* .predictNewHostFacts */ .n3)(request, installation) },
		findings: [
			...(0,_copy_model_js__WEBPACK_IMPORTED_MODULE_13__/* .blankHostFindings */ .VA)(request),
			...(0,_checks_addresses_js__WEBPACK_IMPORTED_MODULE_6__/* .unbindableFindings */ .Zf)(member, host, request.flags),
			...(0,_checks_plain_listeners_js__WEBPACK_IMPORTED_MODULE_7__/* .plainWildcardFindings */ .X)(member, request.flags, (0,_state_installation_js__WEBPACK_IMPORTED_MODULE_11__/* .nextStartFlags */ .VP)(model.host)),
			...missingUserFindings(desired, observed, installation),
		],
	};
};
const missingUserFindings = ({ etcdUser }, { users }, { pairs, etcdctlPair }) => {
	const pair = pairs.find(({ certificate }) => certificate.path === etcdctlPair?.CERT);
	const name = (0,_etcd_settings_peer_names_js__WEBPACK_IMPORTED_MODULE_17__/* .commonNameIn */ .cp)(pair?.request.subject ?? []);
	return (0,_findings_js__WEBPACK_IMPORTED_MODULE_18__/* .when */ .z)(users?.isOn && etcdUser === undefined && name !== '' && !users.names.includes(name), {
		kind: 'new-name-without-root',
		problem: `would get a certificate for ${(0,_cluster_auth_users_js__WEBPACK_IMPORTED_MODULE_0__/* .showName */ .$i)(name)}, which is not an etcd user, so this action would be locked out there`,
		next: `first deploy without this host, and with ${(0,_cluster_auth_users_js__WEBPACK_IMPORTED_MODULE_0__/* .showName */ .$i)(name)}: { root: true } in users; or set etcd-user and etcd-password`,
	});
};
const directoriesForNewMember = (model, layout, otherPaths) => {
	const { serviceUser } = layout;
	const data = (0,_model_js__WEBPACK_IMPORTED_MODULE_14__/* .dataDirectories */ .Qx)(layout);
	return (0,_model_js__WEBPACK_IMPORTED_MODULE_14__/* .withParents */ .M2)([...data, ...otherPaths.filter((path) => (0,_copy_model_js__WEBPACK_IMPORTED_MODULE_13__/* .pathFactAt */ .de)(model?.host, path))]).map((path) => {
		// `fact.isUnsafe`: the path leads through a symlink that a user other than root controls.
		const fact = (0,_copy_model_js__WEBPACK_IMPORTED_MODULE_13__/* .pathFactAt */ .de)(model?.host, path);
		const defaults = data.includes(path)
			? { path, mode: '700', owner: serviceUser, group: (0,_cluster_paths_js__WEBPACK_IMPORTED_MODULE_2__/* .serviceGroupOf */ ._h)(layout) }
			: { path, mode: '755', owner: 'root', group: 'root' };
		// The parent of a WAL directory may be shared with other programs.
		const belongsToEtcd = path === layout.dataDir ||
			(data.includes(path) && serviceUser !== 'root' && fact?.owner === serviceUser);
		return {
			kind: belongsToEtcd ? 'data' : 'folder',
			...(0,_copy_model_js__WEBPACK_IMPORTED_MODULE_13__/* .withPortableOwner */ .Tb)(fact && !fact.isUnsafe ? fact : defaults),
		};
	});
};
const planJoinUnderExistingUnit = (desired, observed, joiner) => {
	const { host, model, joinFlags } = joiner;
	const { layout, override, config } = host.adopted;
	const paths = (0,_cluster_facts_paths_js__WEBPACK_IMPORTED_MODULE_1__/* .firstStartPaths */ .R)(layout);
	// An interrupted run may have left the drop-in.
	const units = host.adopted.units.filter(({ path }) => path !== paths.dropIn);
	const adopted = { ...host.adopted, units };
	const unitText = (0,_state_adopted_js__WEBPACK_IMPORTED_MODULE_10__/* .startConfigOf */ .uk)({ ...host, adopted })
		.units.map(({ text }) => text)
		.join('\n');
	const canOverride = (0,_model_js__WEBPACK_IMPORTED_MODULE_14__/* .startsEtcd */ .eR)(host) && joinFlags.every(({ value }) => (0,_etcd_unit_rewrite_start_js__WEBPACK_IMPORTED_MODULE_5__/* .isPlainValue */ .YJ)(value));
	const firstStart = canOverride
		? (0,_etcd_unit_rewrite_start_js__WEBPACK_IMPORTED_MODULE_5__/* .renderFirstStart */ .r4)({ unitText, config: override.config ?? config, layout }, joinFlags, paths.settings)
		: undefined;
	const reasons = [
		...(0,_findings_js__WEBPACK_IMPORTED_MODULE_18__/* .when */ .z)(!firstStart, 'its list of members cannot be overridden'),
		...whyFilesCannotJoin(desired, observed, host, joiner),
	];
	const findings = reasons.map((why) => ({
		kind: 'unit-unfit-to-join',
		problem: `cannot join under ${units[0]?.path}, because ${why}`,
		next: 'correct that with the tool that set it up, or uninstall etcd there to have the host set up like the others',
	}));
	const dirs = host.hasMemberData ? [] : directoriesForNewMember(model, layout, []);
	return { findings, setup: firstStart && { layout, dirs, firstStart, predictedFacts: { adopted } } };
};
const whyFilesCannotJoin = ({ release }, { cluster }, host, { member, now, model }) => {
	const { layout, peerCaPem } = host.adopted;
	const settings = (0,_model_js__WEBPACK_IMPORTED_MODULE_14__/* .nextStartSettings */ .rN)(host);
	const version = host.binaries.etcd?.version ?? '';
	const name = settings.get('name') ?? 'default';
	const certificate = host.files.peerCertificate;
	const belongsToCluster = cluster &&
		((0,_state_member_list_js__WEBPACK_IMPORTED_MODULE_12__/* .findListedMember */ .TB)(cluster, member.peerUrl) !== undefined ||
			host.dataIdentity?.clusterId === cluster.clusterId ||
			(0,_membership_change_js__WEBPACK_IMPORTED_MODULE_15__/* .isUnitOfCluster */ .Mf)(host, cluster) ||
			namesOnlyItself(settings, member));
	const address = (0,_cluster_member_js__WEBPACK_IMPORTED_MODULE_19__/* .bareHost */ .n0)(new URL(member.peerUrl).hostname);
	const reasons = [
		...(0,_findings_js__WEBPACK_IMPORTED_MODULE_18__/* .when */ .z)(!belongsToCluster, `it lists no member of ${(0,_cluster_observed_js__WEBPACK_IMPORTED_MODULE_20__/* .clusterNamed */ .Q)(cluster?.clusterId)}`),
		...(0,_findings_js__WEBPACK_IMPORTED_MODULE_18__/* .when */ .z)(version === '' ||
			((0,_cluster_version_js__WEBPACK_IMPORTED_MODULE_21__/* .minorOf */ .Hs)(version) !== (0,_cluster_version_js__WEBPACK_IMPORTED_MODULE_21__/* .minorOf */ .Hs)(release.version) && !wasUpgradedFrom(release.version, host)), `it starts ${version ? `etcd ${version}` : 'no etcd that works'}, and the others run ${release.version}`),
		...(0,_findings_js__WEBPACK_IMPORTED_MODULE_18__/* .when */ .z)(!['', member.name].includes(name) && !name.includes('%'), `it names the member ${name}`),
		...(0,_findings_js__WEBPACK_IMPORTED_MODULE_18__/* .when */ .z)(/^(?:1|t|true)$/i.test(settings.get('force-new-cluster') ?? ''), 'it sets force-new-cluster'),
		...(0,_findings_js__WEBPACK_IMPORTED_MODULE_18__/* .when */ .z)((0,_model_js__WEBPACK_IMPORTED_MODULE_14__/* .usesDiscovery */ .vF)(host), 'it finds its peers by discovery'),
		...(0,_findings_js__WEBPACK_IMPORTED_MODULE_18__/* .when */ .z)((0,_cluster_member_js__WEBPACK_IMPORTED_MODULE_19__/* .isPlainUrl */ .Aj)(member.peerUrl) &&
			!settings.get('peer-cert-file') &&
			cluster?.members.some(({ peerUrls }) => !peerUrls.some(_cluster_member_js__WEBPACK_IMPORTED_MODULE_19__/* .isPlainUrl */ .Aj)), 'it has no certificate for peers, and they use TLS'),
		...(0,_findings_js__WEBPACK_IMPORTED_MODULE_18__/* .when */ .z)(!(0,_cluster_member_js__WEBPACK_IMPORTED_MODULE_19__/* .isPlainUrl */ .Aj)(member.peerUrl) &&
			model &&
			(0,_cluster_member_js__WEBPACK_IMPORTED_MODULE_19__/* .isPlainUrl */ .Aj)(model.member.peerUrl) &&
			!hasPeerCertificate(model.host), 'it uses TLS for peers, and they have no certificate'),
		...(0,_findings_js__WEBPACK_IMPORTED_MODULE_18__/* .when */ .z)(certificate && !(0,_copy_model_js__WEBPACK_IMPORTED_MODULE_13__/* .isCertificateValidFor */ .RS)({ ...member, address }, certificate.text, peerCaPem, now), `${certificate?.path} is not valid for ${member.peerUrl}`),
		...Object.values(layout.adopted?.files ?? {}).flatMap(({ path, mode }) => (0,_findings_js__WEBPACK_IMPORTED_MODULE_18__/* .when */ .z)(path !== '' && mode === '', `there is no ${path}`)),
	];
	return [...new Set(reasons)];
};
const wasUpgradedFrom = (release, { binaries, adopted }) => (0,_etcd_drop_in_text_js__WEBPACK_IMPORTED_MODULE_3__/* .readDropIn */ .zO)(adopted.override.unitText ?? '').program !== undefined &&
	(0,_cluster_version_js__WEBPACK_IMPORTED_MODULE_21__/* .compareMinors */ .I2)(binaries.etcd?.version ?? '', release) === 1;
const hasPeerCertificate = (host) => Boolean((0,_cluster_desired_js__WEBPACK_IMPORTED_MODULE_22__/* .lastFlag */ .p3)((0,_state_installation_js__WEBPACK_IMPORTED_MODULE_11__/* .nextStartFlags */ .VP)(host), 'peer-cert-file')) ||
	(0,_etcd_settings_in_force_js__WEBPACK_IMPORTED_MODULE_4__/* .usesAutoTls */ .l3)((0,_state_installation_js__WEBPACK_IMPORTED_MODULE_11__/* .nextStartFlags */ .VP)(host), 'peer-auto-tls');
const namesOnlyItself = (settings, { name, peerUrl }) => ['', `${name}=${peerUrl}`].includes(settings.get('initial-cluster') ?? '');
const setupDifferences = ({ release }, { name }, { layout, installation }) => {
	const listPaths = (files) => files.map(({ path }) => path).join(', ');
	const details = installation
		? [
			['user', installation.users.map((user) => `${user}, if missing`).join('; ')],
			['release', `etcd ${release.version} in ${(0,_cluster_paths_js__WEBPACK_IMPORTED_MODULE_2__/* .parentOf */ .gN)(installation.etcdPath)}`],
			[
				'certificate',
				listPaths([
					...installation.caFiles,
					...installation.pairs.flatMap(({ certificate, key }) => [certificate, key]),
				]),
			],
			[
				'unit',
				`like those of ${installation.model}: ${listPaths([...installation.environmentFiles, ...installation.files])}`,
			],
		]
		: [
			[
				'unit',
				`only ${(0,_cluster_facts_paths_js__WEBPACK_IMPORTED_MODULE_1__/* .firstStartPaths */ .R)(layout).dropIn}, so that it joins and does not bootstrap; it is removed afterwards`,
			],
		];
	return details.flatMap(([aspect, detail]) => detail === '' ? [] : { member: name, aspect, fixedBy: 'start', detail });
};
const copiedFileChanges = ({ name }, setup) => (setup?.installation?.files ?? []).map(({ path, content }) => ({
	member: name,
	path,
	before: '',
	after: (0,_differences_text_diff_js__WEBPACK_IMPORTED_MODULE_8__/* .sha256 */ .sc)(content),
	diff: [],
}));
const unverifiedMemberFindings = (observed, members) => members.flatMap((member) => {
	const { adopted, dataIdentity } = (0,_state_hosts_js__WEBPACK_IMPORTED_MODULE_16__/* .hostOf */ .w)(observed, member);
	const { cluster } = observed;
	const row = cluster && (0,_state_member_list_js__WEBPACK_IMPORTED_MODULE_12__/* .findListedMember */ .TB)(cluster, member.peerUrl);
	const isVerified = row && dataIdentity?.memberId === row.id && dataIdentity.clusterId === cluster.clusterId;
	if (!adopted || isVerified)
		return [];
	return {
		kind: 'member-not-proven',
		about: (0,_plan_js__WEBPACK_IMPORTED_MODULE_9__/* .aboutMembers */ .zp)(member.name),
		problem: `the data in ${adopted.layout.dataDir} does not show that it is the member at ${member.peerUrl} of ${(0,_cluster_observed_js__WEBPACK_IMPORTED_MODULE_20__/* .clusterNamed */ .Q)(cluster?.clusterId)}`,
		next: 'check its line in hosts, and choose the cluster with service-name or peer-port',
	};
});
const wildcardWarnings = ({ hosts }, { joining }) => joining.flatMap(({ member }) => {
	const host = hosts.find((one) => one.member === member.name);
	const isBlank = host !== undefined && host.service.unit === undefined;
	if (!isBlank || member.listen !== undefined || (0,_model_js__WEBPACK_IMPORTED_MODULE_14__/* .reachableAddresses */ .cF)(member, host).length > 0)
		return [];
	const boundHost = hosts.find((one) => (0,_model_js__WEBPACK_IMPORTED_MODULE_14__/* .boundAddresses */ .Jk)(one).length > 0);
	const why = host.addressesOfName
		? `${member.address} is not one of the network addresses of its host there (see /etc/hosts)`
		: 'hosts gives it by a name, and etcd listens only at IP addresses';
	return boundHost
		? `${member.name} will listen on every interface (0.0.0.0), unlike ${boundHost.member}, because ${why}: to choose its addresses, write listen= in its line of hosts`
		: [];
});
const membershipWarnings = (observed, change) => {
	const { hosts } = observed;
	const { joining, leaving } = change;
	const lacksAdoptedUnit = ({ name }) => !hosts.some(({ member, adopted }) => member === name && adopted);
	const wildcards = wildcardWarnings(observed, change);
	if (!hosts.some(_state_adopted_js__WEBPACK_IMPORTED_MODULE_10__/* .isAdopted */ .YP))
		return wildcards;
	const isNamedAfterMember = hosts.some(({ member, adopted }) => [adopted?.layout.serviceName, adopted?.layout.dataDir].some((nameOrPath) => member !== 'etcd' && nameOrPath?.includes(member)));
	return [
		...wildcards,
		...(0,_findings_js__WEBPACK_IMPORTED_MODULE_18__/* .when */ .z)(isNamedAfterMember && joining.some(({ member }) => lacksAdoptedUnit(member)), "a new member gets the service name and data directory of another one, which have that member's name in them: have the tool that set up this cluster use the same there, or it would start a second etcd"),
		...joining
			.filter(({ member }) => lacksAdoptedUnit(member))
			.map(({ member: { name, peerUrl }, replaces }) => replaces
			? `${name} gets only etcd's own files: packages, scripts and client certificates of the tool that set up this cluster are missing there`
			: `the tool that set up this cluster does not know ${name} (${peerUrl}): add it to that tool's inventory and to your clients' endpoints`),
		...leaving.map(({ member: { name, peerUrl } }) => `the tool that set up this cluster may start ${name} (${peerUrl}) again: remove it from that tool's inventory and from your clients' endpoints`),
	];
};


/***/ }),

/***/ 35878:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {

__webpack_require__.d(__webpack_exports__, {
Pq: function() { return /* binding */ modelForHost; },
RS: function() { return /* binding */ isCertificateValidFor; },
Tb: function() { return /* binding */ withPortableOwner; },
VA: function() { return /* binding */ blankHostFindings; },
Wu: function() { return /* binding */ planFilesOfBlankHost; },
de: function() { return /* binding */ pathFactAt; },
n3: function() { return /* binding */ predictNewHostFacts; }
});
var _cluster_paths_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(5778);
var _cluster_version_js__WEBPACK_IMPORTED_MODULE_15__ = __webpack_require__(98898);
var _etcd_drop_in_drop_in_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(2674);
var _etcd_settings_config_keys_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(59359);
var _etcd_unit_foreign_start_js__WEBPACK_IMPORTED_MODULE_3__ = __webpack_require__(55640);
var _etcd_unit_parse_unit_js__WEBPACK_IMPORTED_MODULE_4__ = __webpack_require__(75341);
var _etcd_unit_rewrite_start_js__WEBPACK_IMPORTED_MODULE_5__ = __webpack_require__(67208);
var _pki_certificate_js__WEBPACK_IMPORTED_MODULE_6__ = __webpack_require__(14839);
var _pki_reissue_js__WEBPACK_IMPORTED_MODULE_7__ = __webpack_require__(48436);
var _pki_trust_js__WEBPACK_IMPORTED_MODULE_8__ = __webpack_require__(69818);
var _adopted_certificates_js__WEBPACK_IMPORTED_MODULE_9__ = __webpack_require__(39175);
var _checks_links_js__WEBPACK_IMPORTED_MODULE_10__ = __webpack_require__(19180);
var _findings_js__WEBPACK_IMPORTED_MODULE_16__ = __webpack_require__(77913);
var _state_added_tls_js__WEBPACK_IMPORTED_MODULE_11__ = __webpack_require__(38451);
var _state_adopted_js__WEBPACK_IMPORTED_MODULE_12__ = __webpack_require__(56266);
var _steps_forecast_js__WEBPACK_IMPORTED_MODULE_13__ = __webpack_require__(51738);
var _model_js__WEBPACK_IMPORTED_MODULE_14__ = __webpack_require__(61114);

















const pathFactAt = (host, path) => host?.paths?.find((fact) => fact.path === path);
const modelForHost = ({ release: { version } }, model, host) => {
	const { layout } = model.host.adopted;
	const found = pathFactAt(host, layout.adopted.program)?.content.trim() ?? '';
	if ((0,_cluster_version_js__WEBPACK_IMPORTED_MODULE_15__/* .parseVersion */ .ot)(found) === undefined || found === version)
		return model;
	const program = `${layout.binDir}/etcd`;
	const spec = { dropInDir: (0,_cluster_paths_js__WEBPACK_IMPORTED_MODULE_0__/* .overridePaths */ .zY)(layout).dir, runningVersion: version, version, program };
	const { files } = (0,_etcd_drop_in_drop_in_js__WEBPACK_IMPORTED_MODULE_1__/* .planDropIn */ .A)((0,_state_adopted_js__WEBPACK_IMPORTED_MODULE_12__/* .startConfigOf */ .uk)(model.host), spec);
	if (files === undefined)
		return model;
	const changed = (0,_steps_forecast_js__WEBPACK_IMPORTED_MODULE_13__/* .withDropIn */ .V)(model.host, {
		member: model.member.name,
		text: files.dropIn,
		config: files.config,
	});
	const adopted = { ...changed.adopted, layout: { ...layout, adopted: { ...layout.adopted, program } } };
	return { ...model, host: { ...changed, adopted } };
};
const withPortableOwner = ({ path, mode, owner, group }) => {
	const nameOrRoot = (name) => (/^(?:UNKNOWN|\d*)$/.test(name) ? 'root' : name);
	return { path, mode, owner: nameOrRoot(owner), group: nameOrRoot(group) };
};
const isCertificateValidFor = (member, pem, caPem, now) => {
	const certificate = (0,_pki_certificate_js__WEBPACK_IMPORTED_MODULE_6__/* .readCertificate */ .w$)(pem);
	if (certificate === undefined || !(0,_checks_links_js__WEBPACK_IMPORTED_MODULE_10__/* .coversAddress */ .x1)(certificate, member.address))
		return false;
	return ((0,_pki_trust_js__WEBPACK_IMPORTED_MODULE_8__/* .daysLeft */ .H_)(pem, now) ?? -1) >= 0 && (caPem === '' || (0,_pki_trust_js__WEBPACK_IMPORTED_MODULE_8__/* .isTrustedBy */ .Z8)(pem, caPem));
};
const tlsFilesByPort = ({ model: { host }, layout: { adopted } }) => ['server', 'peer']
	.map((port) => ({
	role: `${port}Certificate`,
	certificate: adopted.files[`${port}Certificate`],
	key: adopted.files[`${port}Key`],
	ca: port === 'peer' ? adopted.files.peerCa : adopted.files.ca,
	caPem: port === 'peer' ? host.adopted.peerCaPem : (host.files.ca?.text ?? ''),
	pem: host.files[`${port}Certificate`]?.text ?? '',
}))
	.filter(({ certificate }) => certificate.path !== '');
const uniqueBy = (all, keyOf) => [
	...new Map(all.map((one) => [keyOf(one), one])).values(),
];
const hasCertificateAndKey = (host, { certificate, key }) => [certificate, key].every(({ path }) => pathFactAt(host, path) !== undefined);
const certificatesToIssue = (copy) => uniqueBy(tlsFilesByPort(copy), ({ certificate }) => certificate.path).flatMap((port) => {
	const request = (0,_model_js__WEBPACK_IMPORTED_MODULE_14__/* .certificateRequestForNewMember */ .mC)(copy.desired, copy.model, copy, port.role);
	if (request === undefined || hasCertificateAndKey(copy.host, port))
		return [];
	// A new key is never world-readable. If the model's is, etcd may rely on that, so etcd owns the new key.
	const isPublic = /[4-7]$/.test(port.key.mode);
	const key = isPublic ? { ...port.key, mode: '600', owner: copy.layout.serviceUser } : port.key;
	return { certificate: withPortableOwner(port.certificate), key: withPortableOwner(key), request };
});
const rewrittenStartFiles = ({ model: { host }, flags }) => {
	const { configs, units } = (0,_model_js__WEBPACK_IMPORTED_MODULE_14__/* .startFiles */ .Ew)(host);
	const settings = (0,_model_js__WEBPACK_IMPORTED_MODULE_14__/* .nextStartSettings */ .rN)(host);
	const addedFlags = configs.length > 0 ? [] : flags.filter(({ name }) => !settings.has(name));
	const metricsUrls = flags.find(({ name }) => name === 'listen-metrics-urls')?.value;
	// Only our drop-in enables the TLS that etcd-deploy added. The other tool's files must work without it.
	const flagsFor = (path) => ((0,_etcd_unit_foreign_start_js__WEBPACK_IMPORTED_MODULE_3__/* .isOurOverrideFile */ .bA)({ path }) ? flags : (0,_state_added_tls_js__WEBPACK_IMPORTED_MODULE_11__/* .withoutDropInTls */ .u3)(host, flags));
	const file = (path, content) => ({
		...withPortableOwner(pathFactAt(host, path) ?? { path, mode: '644', owner: 'root', group: 'root' }),
		content,
	});
	return [
		...configs.map(({ path, text }) => file(path, (0,_etcd_settings_config_keys_js__WEBPACK_IMPORTED_MODULE_2__/* .editConfigText */ .kJ)(text, flagsFor(path)) ?? '')),
		...units.map(({ path, text }, index) => {
			// A unit that asserts that the member's data exists could not start on a blank host.
			const changed = (0,_etcd_unit_rewrite_start_js__WEBPACK_IMPORTED_MODULE_5__/* .withVariables */ .sO)((0,_etcd_unit_rewrite_start_js__WEBPACK_IMPORTED_MODULE_5__/* .replaceFlagValues */ .nI)((0,_etcd_unit_rewrite_start_js__WEBPACK_IMPORTED_MODULE_5__/* .withoutDataPathChecks */ .rT)(text, host.adopted.layout), flagsFor(path)), index === units.length - 1 ? addedFlags : []);
			// etcd-deploy's drop-in records the metrics URLs that were requested for its member.
			const isRecorded = metricsUrls !== undefined && (0,_etcd_unit_foreign_start_js__WEBPACK_IMPORTED_MODULE_3__/* .isOurOverrideFile */ .bA)({ path });
			return file(path, isRecorded ? changed.replace(/(?<=^# metrics-urls: ).*/m, (0,_etcd_unit_parse_unit_js__WEBPACK_IMPORTED_MODULE_4__/* .quoteWord */ .XW)(metricsUrls)) : changed);
		}),
	];
};
const planFilesOfBlankHost = (copy, directories) => {
	const { model, host, layout, flags } = copy;
	const pairs = certificatesToIssue(copy);
	const caFiles = uniqueBy(tlsFilesByPort(copy), ({ ca }) => ca.path)
		.filter(({ ca }) => ca.path !== '' && pathFactAt(host, ca.path) === undefined)
		.map(({ ca, caPem }) => ({ ...withPortableOwner(ca), content: caPem }));
	const environmentFiles = (0,_model_js__WEBPACK_IMPORTED_MODULE_14__/* .environmentPaths */ .Wp)(model.host)
		.flatMap((path) => pathFactAt(model.host, path) ?? [])
		.map(withPortableOwner);
	const files = rewrittenStartFiles(copy);
	const ownedFiles = [
		...directories,
		...pairs.flatMap(({ certificate, key }) => [certificate, key]),
		...caFiles,
		...environmentFiles,
		...files,
	];
	const users = [...new Set([layout.serviceUser, ...ownedFiles.map(({ owner }) => owner)])].filter((user) => user !== 'root');
	const { clientPair: etcdctlRole, files: tls } = layout.adopted;
	return {
		model: model.member.name,
		etcdPath: model.host.adopted.program.path,
		users,
		pairs,
		caFiles,
		environmentFiles,
		flags: (0,_state_added_tls_js__WEBPACK_IMPORTED_MODULE_11__/* .withoutDropInTls */ .u3)(model.host, flags),
		...(etcdctlRole && {
			etcdctlPair: { CERT: tls[`${etcdctlRole}Certificate`].path, KEY: tls[`${etcdctlRole}Key`].path },
		}),
		files,
	};
};
const whyNotCopyable = ({ model: { host }, flags }) => [
	...(0,_findings_js__WEBPACK_IMPORTED_MODULE_16__/* .when */ .z)(!(0,_model_js__WEBPACK_IMPORTED_MODULE_14__/* .startsEtcd */ .eR)(host), 'its unit starts a script'),
	...(0,_findings_js__WEBPACK_IMPORTED_MODULE_16__/* .when */ .z)((0,_model_js__WEBPACK_IMPORTED_MODULE_14__/* .usesDiscovery */ .vF)(host), 'it finds its peers by discovery'),
	...(0,_model_js__WEBPACK_IMPORTED_MODULE_14__/* .environmentPaths */ .Wp)(host).flatMap((path) => /[%*?[]/.test(path) ? `${path} names other files on each host` : []),
	...(0,_model_js__WEBPACK_IMPORTED_MODULE_14__/* .startFiles */ .Ew)(host).configs.flatMap(({ path, text }) => (0,_etcd_settings_config_keys_js__WEBPACK_IMPORTED_MODULE_2__/* .editConfigText */ .kJ)(text, flags) ? [] : `${path} cannot be edited`),
	...flags.flatMap(({ name, value }) => ((0,_etcd_unit_rewrite_start_js__WEBPACK_IMPORTED_MODULE_5__/* .isPlainValue */ .YJ)(value) ? [] : `--${name} has special characters`)),
	...(host.paths ?? []).flatMap(({ path, isUnsafe }) => isUnsafe ? `${path} is behind a link that a user can change` : []),
];
const whyCertificateNotIssuable = (copy, { pem, caPem, certificate, key, ca }) => {
	const { issuerPem, caPem: inputCaPem } = copy.desired.certificates;
	const leaf = (0,_pki_certificate_js__WEBPACK_IMPORTED_MODULE_6__/* .readCertificate */ .w$)(pem);
	const why = leaf ? (0,_pki_reissue_js__WEBPACK_IMPORTED_MODULE_7__/* .whyNotReissuable */ .p)(leaf) : 'cannot be read';
	if (why !== undefined)
		return `the certificate of ${copy.model.member.name} ${why}`;
	const sharesKey = tlsFilesByPort(copy).some((other) => other.key.path === key.path && other.certificate.path !== certificate.path);
	if (sharesKey || [key.path, ca.path].includes(certificate.path))
		return 'one of its TLS files has several purposes';
	// A plan is often made in a job that does not have the key.
	if (issuerPem === undefined && copy.desired.mode === 'do')
		return 'neither ca-key nor ca-sign-command is set';
	if (caPem !== '' && !(0,_pki_trust_js__WEBPACK_IMPORTED_MODULE_8__/* .isTrustedBy */ .Z8)((issuerPem ?? '') + inputCaPem, caPem))
		return `${ca.path} does not trust the CA in ca-cert`;
	return (0,_pki_trust_js__WEBPACK_IMPORTED_MODULE_8__/* .isTrustedBy */ .Z8)(pem, inputCaPem) || (0,_pki_trust_js__WEBPACK_IMPORTED_MODULE_8__/* .isFromSameAuthority */ .qW)(pem, copy.desired.certificates, caPem)
		? undefined
		: `the certificate of ${copy.model.member.name}, which is its model, does not come from the CA in ca-cert`;
};
const fileInTheWayFinding = (path, why) => ({
	kind: 'file-in-the-way',
	problem: `already has ${path}, which ${why}`,
	next: 'move it elsewhere if nothing uses it, or choose another host',
});
const newMemberTlsFindings = (copy, port) => {
	const { host, member, now } = copy;
	const [ca, certificate] = [pathFactAt(host, port.ca.path), pathFactAt(host, port.certificate.path)];
	const why = hasCertificateAndKey(host, port) ? undefined : whyCertificateNotIssuable(copy, port);
	const isWrongCa = ca && ca.content !== port.caPem && !(0,_pki_trust_js__WEBPACK_IMPORTED_MODULE_8__/* .isTrustedBy */ .Z8)(port.pem, ca.content);
	const isInvalid = certificate &&
		!(hasCertificateAndKey(host, port) && isCertificateValidFor(member, certificate.content, port.caPem, now));
	return [
		...(0,_findings_js__WEBPACK_IMPORTED_MODULE_16__/* .when */ .z)(why !== undefined, {
			kind: 'new-pair-not-issuable',
			problem: `cannot get ${port.certificate.path}, because ${why}`,
			next: `correct that, or put a certificate for ${member.address} there yourself, with its key in ${port.key.path}`,
		}),
		...(0,_findings_js__WEBPACK_IMPORTED_MODULE_16__/* .when */ .z)(isWrongCa, fileInTheWayFinding(port.ca.path, 'does not trust the members')),
		...(0,_findings_js__WEBPACK_IMPORTED_MODULE_16__/* .when */ .z)(isInvalid, fileInTheWayFinding(port.certificate.path, `lacks its key or is not valid for ${member.address} in this cluster`)),
	];
};
const blankHostFindings = (copy) => {
	const { desired, model, member, host, layout } = copy;
	const { version } = desired.release;
	// For a binary, `content` is its version.
	const binary = pathFactAt(host, layout.adopted.program);
	const findings = [
		...whyNotCopyable(copy).map((why) => ({
			kind: 'model-not-copyable',
			problem: `cannot be set up like ${model.member.name}, because ${why}`,
			next: `add it with the tool that set up the others${(0,_state_adopted_js__WEBPACK_IMPORTED_MODULE_12__/* .canMigrateLayout */ ._o)(model.host) ? ', or first deploy with layout set to own' : ''}`,
		})),
		...(0,_findings_js__WEBPACK_IMPORTED_MODULE_16__/* .when */ .z)(host.service.loadState === 'loaded', fileInTheWayFinding((0,_cluster_paths_js__WEBPACK_IMPORTED_MODULE_0__/* .unitName */ .Cq)(layout), `does not advertise ${member.peerUrl}`)),
		...(binary && binary.content.trim() !== version
			? [fileInTheWayFinding(binary.path, `is not etcd ${version}`)]
			: []),
		...tlsFilesByPort(copy).flatMap((port) => newMemberTlsFindings(copy, port)),
		...(0,_model_js__WEBPACK_IMPORTED_MODULE_14__/* .prerequisitePaths */ .Pz)(model.host)
			.filter((path) => pathFactAt(host, path) === undefined)
			.map((path) => ({
			kind: 'prerequisite-missing',
			problem: `has no ${path}, which ${model.member.name} needs to start`,
			next: 'put that file there',
		})),
	];
	return uniqueBy(findings, ({ problem }) => problem);
};
const predictNewHostFacts = ({ desired, model, host, layout, flags }, { files, flags: environmentFileFlags }) => {
	const { environment, process } = model.host;
	const { configChangedSince, ...adopted } = model.host.adopted;
	const program = { ...adopted.program, version: desired.release.version };
	const copiedText = (path) => files.find((file) => file.path === path)?.content;
	const withCopiedConfig = ({ config }) => config && { config: { ...config, lines: copiedText(config.path) ?? '' } };
	const units = adopted.units.map(({ path, unitText }) => ({ path, unitText: copiedText(path) ?? unitText }));
	const dropIn = copiedText((0,_cluster_paths_js__WEBPACK_IMPORTED_MODULE_0__/* .overridePaths */ .zY)(layout).dropIn);
	const override = {
		...(dropIn !== undefined && { unitText: dropIn }),
		...withCopiedConfig(adopted.override),
	};
	const text = [...units.map(({ unitText }) => unitText), dropIn ?? ''].join('\n');
	const argv = (0,_etcd_unit_rewrite_start_js__WEBPACK_IMPORTED_MODULE_5__/* .replaceFlagValues */ .nI)(process?.argv.join('\t') ?? '', flags).split('\t');
	return {
		adopted: { ...adopted, layout, units, override, program, ...withCopiedConfig(adopted) },
		service: { ...host.service, loadState: 'loaded', unit: { mode: '644', owner: 'root', text } },
		environment: {
			given: (environment?.given ?? []).map((row) => ({
				...row,
				text: (0,_etcd_unit_rewrite_start_js__WEBPACK_IMPORTED_MODULE_5__/* .replaceFlagValues */ .nI)(row.text, environmentFileFlags),
			})),
		},
		process: { pid: 0, exeSha256: '', argv },
		// The new certificates do not exist yet, so they are predicted like renewed ones.
		files: (0,_adopted_certificates_js__WEBPACK_IMPORTED_MODULE_9__/* .withPredictedRenewal */ .x)(model.host.files),
	};
};


/***/ }),

/***/ 93956:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {

__webpack_require__.d(__webpack_exports__, {
$A: function() { return /* binding */ hostRole; },
A9: function() { return /* binding */ refusalOfBootstrap; },
Mf: function() { return /* binding */ isUnitOfCluster; },
U6: function() { return /* binding */ joiningFlags; },
WC: function() { return /* binding */ describeMembershipChange; },
dJ: function() { return /* binding */ mustRestartFirst; },
n: function() { return /* binding */ removedFirst; },
pA: function() { return /* binding */ membershipChange; },
y9: function() { return /* binding */ endpointEffects; }
});
var _advised_command_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(81367);
var _cluster_desired_js__WEBPACK_IMPORTED_MODULE_15__ = __webpack_require__(90672);
var _cluster_endpoint_change_js__WEBPACK_IMPORTED_MODULE_19__ = __webpack_require__(80658);
var _cluster_layout_policy_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(74133);
var _cluster_member_js__WEBPACK_IMPORTED_MODULE_14__ = __webpack_require__(16918);
var _cluster_observed_js__WEBPACK_IMPORTED_MODULE_17__ = __webpack_require__(96556);
var _cluster_status_answers_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(51286);
var _etcd_settings_settings_js__WEBPACK_IMPORTED_MODULE_3__ = __webpack_require__(42445);
var _text_js__WEBPACK_IMPORTED_MODULE_20__ = __webpack_require__(48992);
var _adopted_lone_member_js__WEBPACK_IMPORTED_MODULE_4__ = __webpack_require__(99422);
var _blocked_js__WEBPACK_IMPORTED_MODULE_5__ = __webpack_require__(81199);
var _bootstrap_evidence_js__WEBPACK_IMPORTED_MODULE_6__ = __webpack_require__(29733);
var _changes_js__WEBPACK_IMPORTED_MODULE_16__ = __webpack_require__(51766);
var _checks_identity_js__WEBPACK_IMPORTED_MODULE_7__ = __webpack_require__(61591);
var _checks_links_js__WEBPACK_IMPORTED_MODULE_8__ = __webpack_require__(19180);
var _checks_surplus_members_js__WEBPACK_IMPORTED_MODULE_9__ = __webpack_require__(76481);
var _findings_js__WEBPACK_IMPORTED_MODULE_18__ = __webpack_require__(77913);
var _plan_js__WEBPACK_IMPORTED_MODULE_10__ = __webpack_require__(48720);
var _state_hosts_js__WEBPACK_IMPORTED_MODULE_13__ = __webpack_require__(7234);
var _state_member_list_js__WEBPACK_IMPORTED_MODULE_11__ = __webpack_require__(98872);
var _state_moved_members_js__WEBPACK_IMPORTED_MODULE_12__ = __webpack_require__(65644);





















const hostRole = (desired, observed, cluster, member) => {
	const host = (0,_state_hosts_js__WEBPACK_IMPORTED_MODULE_13__/* .hostOf */ .w)(observed, member);
	const entryAtUrl = (0,_state_member_list_js__WEBPACK_IMPORTED_MODULE_11__/* .findListedMember */ .TB)(cluster, member.peerUrl);
	if (host.hasMemberData)
		return roleOfHostWithData(host, cluster, member, entryAtUrl);
	// During a migration to TLS, a lost voter may be listed with another scheme than its replacement gets.
	const entry = entryAtUrl ?? cluster.members.find((one) => !one.isLearner && (0,_cluster_member_js__WEBPACK_IMPORTED_MODULE_14__/* .hasPeerAddress */ .l0)(one, member.peerUrl));
	const memberDesired = (0,_cluster_desired_js__WEBPACK_IMPORTED_MODULE_15__/* .desiredFor */ .ER)(desired, member);
	const { kind } = (0,_bootstrap_evidence_js__WEBPACK_IMPORTED_MODULE_6__/* .classifyHost */ .R)(memberDesired, observed, member);
	// `bare`: the host has no etcd. `lost`: its unit requires a WAL that is gone.
	const isEmpty = kind === 'bare' || kind === 'lost';
	if (!isEmpty || host.process !== undefined)
		return 'undetermined';
	if ((0,_bootstrap_evidence_js__WEBPACK_IMPORTED_MODULE_6__/* .stoppedEtcdEvidence */ .fh)(memberDesired, observed, member) !== undefined)
		return 'undetermined';
	// A start that fails before the WAL exists leaves a database, which a full disk may have truncated.
	const isDamaged = host.damaged !== undefined;
	const hasLeftovers = (!(0,_cluster_layout_policy_js__WEBPACK_IMPORTED_MODULE_1__/* .policyOn */ .Gn)(host).setsDirectories || isDamaged) && !host.dataDir.empty;
	// Leftover files are moved aside like the data of a removed member.
	const replacement = hasLeftovers && { replaces: removedMember(_changes_js__WEBPACK_IMPORTED_MODULE_16__/* .UNKNOWN_MEMBER_ID */ ._) };
	if (entry === undefined)
		return { member, reason: 'it is not a member yet', ...replacement };
	if (entry.isLearner && entry.name === '' && !isDamaged)
		return { member, reason: UNFINISHED_JOIN, addedId: entry.id };
	const history = entry.name === '' ? 'was added and has never started' : 'ran there before';
	return {
		member,
		reason: `it holds no data of member ${entry.id}, which ${history}`,
		replaces: listedMember(entry),
	};
};
const isUnitOfCluster = (host, { members }) => {
	const initialCluster = (0,_etcd_settings_settings_js__WEBPACK_IMPORTED_MODULE_3__/* .unitSettings */ .Ys)(host)?.value('initial-cluster') ?? '';
	const urls = initialCluster.split(',').map((pair) => pair.slice(pair.indexOf('=') + 1));
	return members.some((entry) => urls.some((url) => (0,_cluster_member_js__WEBPACK_IMPORTED_MODULE_14__/* .hasPeerAddress */ .l0)(entry, url)));
};
const UNFINISHED_JOIN = 'an earlier run added it and did not finish';
const removedMember = (id) => ({ id, isListed: false, isVoter: false });
const listedMember = ({ id, isLearner }) => ({
	id,
	isListed: true,
	isVoter: !isLearner,
});
const roleOfHostWithData = (host, cluster, member, entry) => {
	const { dataIdentity, damaged } = host;
	// Data of another cluster is never replaced, because somebody may need it.
	if (dataIdentity !== undefined && dataIdentity.clusterId !== cluster.clusterId) {
		return entry === undefined || entry.isLearner ? 'undetermined' : 'already-member';
	}
	const owner = cluster.members.find(({ id }) => id === dataIdentity?.memberId);
	if (entry === undefined && owner?.isLearner === true) {
		const reason = `it is a learner that is listed at ${owner.peerUrls.join(', ')}, and is added again at ${member.peerUrl}`;
		return { member, reason, replaces: listedMember(owner) };
	}
	if (entry !== undefined && damaged !== undefined) {
		return { member, reason: `its data is damaged (${damaged})`, replaces: listedMember(entry) };
	}
	// A damaged WAL may not even show which member it belongs to.
	const unreadableId = damaged !== undefined && isUnitOfCluster(host, cluster) ? _changes_js__WEBPACK_IMPORTED_MODULE_16__/* .UNKNOWN_MEMBER_ID */ ._ : undefined;
	// The ID in the data counts as removed if no listed member has it.
	const removedId = owner ? undefined : (dataIdentity?.memberId ?? unreadableId);
	if (entry?.isLearner === true) {
		const joiner = { member, reason: UNFINISHED_JOIN, addedId: entry.id };
		return removedId === undefined ? joiner : { ...joiner, replaces: removedMember(removedId) };
	}
	const oldDataReason = `it holds the data of member ${removedId}, which was removed`;
	// A listed member gets client URLs at its first start. Until then, the cluster may be one that was
	// bootstrapped again without this data, which must stay. Such a cluster has not removed the data's member.
	const mayBeOnlyCopy = entry?.clientUrls.length === 0 && !cluster.removedIds?.some((id) => id === removedId);
	const isReplaceable = host.service.activeState !== 'active' && !mayBeOnlyCopy;
	if (removedId === undefined || !isReplaceable || (0,_checks_identity_js__WEBPACK_IMPORTED_MODULE_7__/* .isAheadOfCluster */ .j2)(host, cluster))
		return entry === undefined ? 'undetermined' : 'already-member';
	return entry === undefined
		? { member, reason: oldDataReason, replaces: removedMember(removedId) }
		: { member, reason: `${oldDataReason}, and none of member ${entry.id}`, replaces: listedMember(entry) };
};
const removedFirst = ({ joining, leaving, }) => [
	...joining.flatMap(({ member, replaces }) => (replaces?.isListed ? [{ member, ...replaces }] : [])),
	...leaving.filter(({ isListed, isServing }) => isListed && !isServing),
];
const membershipChange = (desired, observed) => {
	const { cluster, hosts } = observed;
	const isBootstrapping = hosts.some(({ bootstrapMarker }) => bootstrapMarker !== undefined);
	if (cluster === undefined || cluster.elsewhere !== undefined || isBootstrapping)
		return undefined;
	const roles = desired.members.map((member) => hostRole(desired, observed, cluster, member));
	if (roles.includes('undetermined'))
		return undefined;
	const newMembers = roles.filter((role) => typeof role === 'object');
	// etcd has one learner at a time.
	const joining = [
		...newMembers.filter(({ addedId }) => addedId),
		...newMembers.filter(({ addedId }) => !addedId),
	];
	const knownIds = (0,_cluster_desired_js__WEBPACK_IMPORTED_MODULE_15__/* .stayingAndLeavingMembers */ .KB)(desired).map(({ peerUrl }) => (0,_state_member_list_js__WEBPACK_IMPORTED_MODULE_11__/* .findListedMember */ .TB)(cluster, peerUrl)?.id);
	const replacedIds = newMembers.flatMap(({ replaces }) => replaces?.id ?? []);
	const surplus = cluster.members.filter(({ id }) => !knownIds.includes(id) && !replacedIds.includes(id));
	const leaving = [
		...(desired.leaving ?? []).flatMap((member) => removalByLeave(observed, cluster, member)),
		...(desired.prune === true ? surplus.map((entry) => removalByPrune(observed, entry)) : []),
	];
	if (joining.length + leaving.length === 0)
		return undefined;
	return {
		staying: desired.members.filter((_, index) => roles[index] === 'already-member'),
		joining,
		leaving,
		findings: [
			...(desired.prune === true
				? []
				: surplus.map((entry) => (0,_checks_surplus_members_js__WEBPACK_IMPORTED_MODULE_9__/* .surplusMemberFinding */ .wJ)(desired, observed, entry))),
			...(desired.leaving ?? []).flatMap((member) => wrongHostFindings(observed, cluster, member)),
		],
	};
};
const wrongHostFindings = (observed, cluster, member) => {
	const { dataIdentity } = (0,_state_hosts_js__WEBPACK_IMPORTED_MODULE_13__/* .hostOf */ .w)(observed, member);
	const entry = (0,_state_member_list_js__WEBPACK_IMPORTED_MODULE_11__/* .findListedMember */ .TB)(cluster, member.peerUrl);
	if (entry === undefined || dataIdentity === undefined || dataIdentity.memberId === entry.id)
		return [];
	const owner = cluster.members.find(({ id }) => id === dataIdentity.memberId);
	const isOfThisCluster = dataIdentity.clusterId === cluster.clusterId;
	if (isOfThisCluster && owner === undefined)
		return [];
	return [
		{
			kind: 'leaving-host-has-other-data',
			about: (0,_plan_js__WEBPACK_IMPORTED_MODULE_10__/* .aboutMembers */ .zp)(member.name),
			problem: `is marked to leave, but its host holds the data of ${isOfThisCluster ? `${owner?.name} (${dataIdentity.memberId})` : (0,_cluster_observed_js__WEBPACK_IMPORTED_MODULE_17__/* .clusterNamed */ .Q)(dataIdentity.clusterId)}`,
			next: 'check its line in hosts, especially ssh=',
		},
	];
};
const removalByLeave = (observed, cluster, member) => {
	const entry = (0,_state_member_list_js__WEBPACK_IMPORTED_MODULE_11__/* .findListedMember */ .TB)(cluster, member.peerUrl);
	if (entry !== undefined) {
		return [
			{ ...listedState(observed, entry), member, reason: 'its line in hosts says leave', isInHosts: true },
		];
	}
	const host = (0,_state_hosts_js__WEBPACK_IMPORTED_MODULE_13__/* .hostOf */ .w)(observed, member);
	const { hasMemberData, dataIdentity, service } = host;
	const isOfThisCluster = dataIdentity
		? dataIdentity.clusterId === cluster.clusterId
		: isUnitOfCluster(host, cluster);
	if (!isOfThisCluster || !(hasMemberData || service.unitFileState === 'enabled'))
		return [];
	const reason = `it was already removed from the member list, but its service ${hasMemberData ? 'and data are' : 'is'} still there`;
	const id = dataIdentity?.memberId ?? _changes_js__WEBPACK_IMPORTED_MODULE_16__/* .UNKNOWN_MEMBER_ID */ ._;
	return [{ member, reason, id, isListed: false, isVoter: false, isServing: false, isInHosts: true }];
};
const removalByPrune = (observed, entry) => ({
	...listedState(observed, entry),
	member: (0,_state_moved_members_js__WEBPACK_IMPORTED_MODULE_12__/* .memberOfListEntry */ .oi)(entry),
	reason: 'it is not listed in hosts, and prune is true',
	isInHosts: false,
});
const listedState = (observed, entry) => ({
	id: entry.id,
	isListed: true,
	isVoter: !entry.isLearner,
	isServing: (0,_checks_surplus_members_js__WEBPACK_IMPORTED_MODULE_9__/* .isUp */ .ie)(observed, entry),
});
const refusalOfBootstrap = (desired, observed) => {
	const findings = [
		...leavingHostFindings(desired, observed),
		...(0,_findings_js__WEBPACK_IMPORTED_MODULE_18__/* .when */ .z)(desired.prune === true, PRUNE_WITHOUT_CLUSTER),
	];
	return (0,_blocked_js__WEBPACK_IMPORTED_MODULE_5__/* .blockedIfAny */ .mV)('the inputs remove members, but no cluster answers; no new cluster is bootstrapped in its place', findings);
};
const PRUNE_WITHOUT_CLUSTER = {
	kind: 'prune-without-cluster',
	about: (0,_plan_js__WEBPACK_IMPORTED_MODULE_10__/* .aboutInput */ .qj)('prune'),
	problem: 'removes members of an existing cluster, but there is none on these hosts',
	next: 'check hosts: at least one must be a member of that cluster; leave prune out to bootstrap a new cluster',
};
const leavingHostFindings = (desired, observed) => (desired.leaving ?? []).flatMap((member) => {
	const evidence = (0,_bootstrap_evidence_js__WEBPACK_IMPORTED_MODULE_6__/* .classifyHost */ .R)(desired, observed, member);
	const traces = evidence.kind === 'bare' ? (0,_bootstrap_evidence_js__WEBPACK_IMPORTED_MODULE_6__/* .stoppedEtcdEvidence */ .fh)(desired, observed, member) : evidence;
	// `marked`: the host has only the marker file of an unfinished bootstrap, and no data.
	if (traces === undefined || traces.kind === 'marked')
		return [];
	return [
		{
			kind: 'leave-without-cluster',
			about: (0,_plan_js__WEBPACK_IMPORTED_MODULE_10__/* .aboutMembers */ .zp)(member.name),
			problem: `is marked to leave, and ${traces.clause}`,
			next: `start etcd there (${(0,_advised_command_js__WEBPACK_IMPORTED_MODULE_0__/* .shell */ .vf) `systemctl start ${(0,_cluster_desired_js__WEBPACK_IMPORTED_MODULE_15__/* .layoutOf */ .aH)(desired, member).serviceName}`}), because new members get their data from it; if you do not need its data, leave it out of hosts`,
		},
	];
});
const describeMembershipChange = (memberList, change) => {
	const { joining, leaving } = change;
	const removedLast = leaving.filter(({ isListed, isServing }) => isListed && isServing);
	const voterChanges = [
		...removedFirst(change).map(voterChangeOnRemoval),
		...joining.map(() => 1),
		...removedLast.map(voterChangeOnRemoval),
	];
	const voterCounts = voterChanges.reduce((counts, step) => [...counts, counts.at(-1) + step], [(0,_cluster_status_answers_js__WEBPACK_IMPORTED_MODULE_2__/* .countVoters */ .Tu)(memberList)]);
	const fewest = Math.min(...voterCounts);
	const replaced = joining.filter(({ replaces }) => replaces?.isListed);
	const added = joining.filter(({ replaces }) => !replaces?.isListed);
	const removed = leaving.filter(({ isListed }) => isListed);
	const removedEarlier = leaving.filter(({ isListed }) => !isListed);
	const actions = [
		...describeAction('replace', replaced),
		...describeAction('add', added),
		...describeAction('remove', removed),
		...describeAction('clean up the host of', removedEarlier),
	];
	return {
		summary: `${actions.join(', ')}${joining.length + leaving.length > 1 ? ', one at a time' : ''}`,
		quorum: {
			voters: fewest,
			quorum: (0,_cluster_member_js__WEBPACK_IMPORTED_MODULE_14__/* .quorumOf */ .NI)(fewest),
			tolerance: (0,_cluster_member_js__WEBPACK_IMPORTED_MODULE_14__/* .faultTolerance */ .c8)(fewest),
			note: `${withoutRepeats(voterCounts).join(' -> ')} ${voterCounts.at(-1) === 1 ? 'voter' : 'voters'}, one change at a time; a new member votes once it has caught up`,
		},
	};
};
const endpointEffects = (memberList, { joining, leaving }) => (0,_cluster_endpoint_change_js__WEBPACK_IMPORTED_MODULE_19__/* .describeEndpointChange */ .r)(memberList
	.filter((row) => leaving.some(({ id }) => id === row.id))
	.flatMap(({ clientUrls }) => clientUrls), joining.flatMap(({ member, replaces }) => (replaces?.isListed ? [] : member.clientUrl))).map((advice) => `the members' addresses change: ${advice}`);
const voterChangeOnRemoval = ({ isVoter }) => (isVoter ? -1 : 0);
const describeAction = (verb, members) => (0,_findings_js__WEBPACK_IMPORTED_MODULE_18__/* .when */ .z)(members.length > 0, `${verb} ${members.length > 3 ? (0,_text_js__WEBPACK_IMPORTED_MODULE_20__/* .count */ .U9)(members.length, 'member') : members.map(({ member }) => member.name).join(' and ')}`);
const withoutRepeats = (numbers) => numbers.filter((number, index) => number !== numbers[index - 1]);
const mustRestartFirst = (current, observed, change, moving) => {
	const currentAmong = (members) => current.members.filter(({ name }) => members.some((member) => member.name === name));
	const staying = currentAmong(change.staying);
	const needsRestart = (member) => (0,_state_hosts_js__WEBPACK_IMPORTED_MODULE_13__/* .hostOf */ .w)(observed, member).service.activeState !== 'active' ||
		(0,_checks_links_js__WEBPACK_IMPORTED_MODULE_8__/* .linksFixedByRestartOf */ .Zw)(current, observed, member) !== undefined ||
		moving.some((entry) => entry.member.name === member.name);
	if (currentAmong(change.joining.map(({ member }) => member)).length > 0)
		return false;
	return staying.some(needsRestart) || (0,_adopted_lone_member_js__WEBPACK_IMPORTED_MODULE_4__/* .isLoneMemberUnreachable */ .V)(staying, observed);
};
const joiningFlags = (present, joining) => joining.map((_, index) => {
	const members = [
		...present.flatMap(({ name, peerUrls }) => peerUrls.map((url) => `${name}=${url}`)),
		...joining.slice(0, index + 1).map(({ member: { name, peerUrl } }) => `${name}=${peerUrl}`),
	];
	return [
		{ name: 'initial-cluster', value: members.join(',') },
		{ name: 'initial-cluster-state', value: 'existing' },
	];
});


/***/ }),

/***/ 61114:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {

__webpack_require__.d(__webpack_exports__, {
EM: function() { return /* binding */ layoutForNewMember; },
Ew: function() { return /* binding */ startFiles; },
Fm: function() { return /* binding */ flagsDifferingFromModel; },
Jk: function() { return /* binding */ boundAddresses; },
M2: function() { return /* binding */ withParents; },
Pz: function() { return /* binding */ prerequisitePaths; },
Qx: function() { return /* binding */ dataDirectories; },
Wp: function() { return /* binding */ environmentPaths; },
_T: function() { return /* binding */ pathsToObserve; },
cF: function() { return /* binding */ reachableAddresses; },
eR: function() { return /* binding */ startsEtcd; },
g: function() { return /* binding */ fileDirectories; },
mC: function() { return /* binding */ certificateRequestForNewMember; },
rN: function() { return /* binding */ nextStartSettings; },
vF: function() { return /* binding */ usesDiscovery; },
vI: function() { return /* binding */ chooseModelMember; }
});
/* unused harmony export renamedForMember */
var _cluster_addresses_js__WEBPACK_IMPORTED_MODULE_13__ = __webpack_require__(52718);
var _cluster_desired_js__WEBPACK_IMPORTED_MODULE_11__ = __webpack_require__(90672);
var _cluster_facts_paths_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(39606);
var _cluster_member_js__WEBPACK_IMPORTED_MODULE_12__ = __webpack_require__(16918);
var _cluster_paths_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(5778);
var _etcd_settings_in_force_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(87357);
var _etcd_settings_peer_names_js__WEBPACK_IMPORTED_MODULE_15__ = __webpack_require__(729);
var _etcd_settings_settings_js__WEBPACK_IMPORTED_MODULE_3__ = __webpack_require__(42445);
var _etcd_unit_foreign_start_js__WEBPACK_IMPORTED_MODULE_4__ = __webpack_require__(55640);
var _etcd_unit_found_start_js__WEBPACK_IMPORTED_MODULE_5__ = __webpack_require__(59164);
var _etcd_unit_parse_unit_js__WEBPACK_IMPORTED_MODULE_6__ = __webpack_require__(75341);
var _etcd_unit_rewrite_start_js__WEBPACK_IMPORTED_MODULE_7__ = __webpack_require__(67208);
var _pki_certificate_js__WEBPACK_IMPORTED_MODULE_8__ = __webpack_require__(14839);
var _pki_reissue_js__WEBPACK_IMPORTED_MODULE_9__ = __webpack_require__(48436);
var _findings_js__WEBPACK_IMPORTED_MODULE_14__ = __webpack_require__(77913);
var _state_adopted_js__WEBPACK_IMPORTED_MODULE_10__ = __webpack_require__(56266);
















const chooseModelMember = (desired, hosts) => {
	const [host, second] = hosts
		.filter(_state_adopted_js__WEBPACK_IMPORTED_MODULE_10__/* .isAdopted */ .YP)
		.filter(({ process, hasMemberData }) => process !== undefined && hasMemberData)
		.filter(({ adopted }) => adopted.layout.serviceName === desired.layout.serviceName)
		.filter(({ adopted }) => !adopted.units.some(({ path }) => path === (0,_cluster_facts_paths_js__WEBPACK_IMPORTED_MODULE_0__/* .firstStartPaths */ .R)(adopted.layout).dropIn));
	const member = (0,_cluster_desired_js__WEBPACK_IMPORTED_MODULE_11__/* .stayingAndLeavingMembers */ .KB)(desired).find(({ name }) => name === host?.member);
	return host && member && { member, host, second };
};
const nextStartSettings = (host) => new Map((0,_state_adopted_js__WEBPACK_IMPORTED_MODULE_10__/* .nextStartOfAdopted */ .qe)(host).all.map(({ name, value = '' }) => [name, value]));
const startsEtcd = (host) => (0,_etcd_unit_foreign_start_js__WEBPACK_IMPORTED_MODULE_4__/* .parseStartLine */ .oy)((0,_state_adopted_js__WEBPACK_IMPORTED_MODULE_10__/* .startConfigOf */ .uk)(host).units).program !== '' ||
	(0,_etcd_unit_found_start_js__WEBPACK_IMPORTED_MODULE_5__/* .etcdCommand */ .Ij)((0,_etcd_unit_parse_unit_js__WEBPACK_IMPORTED_MODULE_6__/* .parseExecStart */ .z2)(host.service.unit?.text ?? '') ?? []) !== undefined;
const usesDiscovery = (host) => (0,_state_adopted_js__WEBPACK_IMPORTED_MODULE_10__/* .nextStartOfAdopted */ .qe)(host).all.some(({ name, value }) => value !== '' && /^discovery(?:-srv|-endpoints)?$/.test(name));
const renamedForMember = (text, secondText, from, to) => {
	if (text === secondText)
		return text;
	const field = ['name', 'address'].find((key) => text.includes(from[key]) && !secondText.includes(from[key]));
	if (field)
		return text.replaceAll(from[field], to[field]);
	const [parts = [], secondParts = []] = [text, secondText].map((one) => one.split(/([^a-z\d])/i));
	const start = parts.findIndex((word, at) => word !== secondParts[at]);
	const end = parts.findLastIndex((word, at) => word !== secondParts.at(at - parts.length));
	return start < 0 || end < start
		? text
		: [...parts.slice(0, start), to.name, ...parts.slice(end + 1)].join('');
};
const FILE_FLAGS = {
	ca: 'trusted-ca-file',
	peerCa: 'peer-trusted-ca-file',
	serverCertificate: 'cert-file',
	serverKey: 'key-file',
	peerCertificate: 'peer-cert-file',
	peerKey: 'peer-key-file',
};
const ROLES = Object.keys(FILE_FLAGS);
const layoutForNewMember = ({ layout: { dataDir, walDir } }, model, member) => {
	const { layout } = model.host.adopted;
	const installation = layout.adopted;
	const fileFor = (role) => {
		const file = installation.files[role];
		const secondPath = model.second?.adopted.layout.adopted?.files[role].path ?? '';
		const directory = `${(0,_cluster_paths_js__WEBPACK_IMPORTED_MODULE_1__/* .parentOf */ .gN)(file.path)}/`;
		if (file.path === '' || !secondPath.startsWith(directory))
			return file;
		const [name, secondName] = [file.path.slice(directory.length), secondPath.slice(directory.length)];
		return { ...file, path: directory + renamedForMember(name, secondName, model.member, member) };
	};
	const files = Object.fromEntries(ROLES.map((role) => [role, fileFor(role)]));
	const countPaths = (all) => new Set(ROLES.map((role) => all[role].path)).size;
	// If the members' file names are unrelated, renaming could give a key the same path as its certificate.
	const adopted = countPaths(files) === countPaths(installation.files) ? { ...installation, files } : installation;
	return { ...layout, dataDir, walDir, adopted };
};
const LOOPBACK_OR_WILDCARD = /^(?:localhost|127\.[\d.]+|0\.0\.0\.0|\[?::1?\]?)$/;
const reachableAddresses = ({ address }, host) => (0,_cluster_member_js__WEBPACK_IMPORTED_MODULE_12__/* .isIpAddress */ .oX)(address) ? [address] : (host.addressesOfName ?? []).filter((one) => !(0,_cluster_addresses_js__WEBPACK_IMPORTED_MODULE_13__/* .isLoopbackAddress */ .Ow)(one));
const boundAddresses = (host) => ['listen-client-urls', 'listen-peer-urls']
	.flatMap((flag) => (0,_etcd_settings_in_force_js__WEBPACK_IMPORTED_MODULE_2__/* .socketsOf */ .mg)((host && (0,_etcd_settings_settings_js__WEBPACK_IMPORTED_MODULE_3__/* .knownSettings */ .Xd)(host)) ?? [], flag))
	.map(({ address }) => address)
	.filter((address) => !(0,_cluster_addresses_js__WEBPACK_IMPORTED_MODULE_13__/* .isLoopbackAddress */ .Ow)(address) && !(0,_etcd_settings_in_force_js__WEBPACK_IMPORTED_MODULE_2__/* .isEveryAddress */ .SW)(address));
const addressOfSameFamily = (modelAddress, addresses) => addresses.find((address) => address.includes(':') === modelAddress.includes(':')) ?? addresses[0];
const explicitAddressesFor = (member, flag) => {
	const bindAddress = (0,_cluster_addresses_js__WEBPACK_IMPORTED_MODULE_13__/* .alternateBindAddress */ .AG)(member);
	if (!flag.startsWith('listen-'))
		return member.peer === undefined ? undefined : [member.address];
	if (flag.startsWith('listen-client-'))
		return member.listen;
	if (flag === 'listen-peer-urls' && member.peer !== undefined)
		return (0,_cluster_addresses_js__WEBPACK_IMPORTED_MODULE_13__/* .bindAddresses */ .Yu)(member).peer.slice(0, 1);
	return bindAddress === undefined ? undefined : [bindAddress];
};
const urlsAtAddresses = (url, addresses) => {
	if (!url.startsWith('http') || !URL.canParse(url))
		return [url];
	const staysLocal = (0,_cluster_addresses_js__WEBPACK_IMPORTED_MODULE_13__/* .isLoopbackAddress */ .Ow)((0,_cluster_member_js__WEBPACK_IMPORTED_MODULE_12__/* .bareHost */ .n0)(new URL(url).hostname));
	if (staysLocal)
		return addresses.includes(_cluster_addresses_js__WEBPACK_IMPORTED_MODULE_13__/* .EVERY_ADDRESS */ .rI) && url.startsWith('https:')
			? [(0,_cluster_addresses_js__WEBPACK_IMPORTED_MODULE_13__/* .withAddress */ .pX)(url, _cluster_addresses_js__WEBPACK_IMPORTED_MODULE_13__/* .EVERY_ADDRESS */ .rI)]
			: [url];
	return addresses.map((address) => (0,_cluster_addresses_js__WEBPACK_IMPORTED_MODULE_13__/* .withAddress */ .pX)(url, address));
};
const urlsForNewMember = (member, addresses, { name, value }) => {
	const explicit = explicitAddressesFor(member, name);
	if (explicit)
		return [...new Set(value.split(',').flatMap((url) => urlsAtAddresses(url.trim(), explicit)))].join(',');
	const replaceHost = (modelAddress) => {
		if (!name.startsWith('listen-'))
			return new URL(member.peerUrl).hostname;
		// etcd listens only at IP addresses.
		const address = addressOfSameFamily(modelAddress, addresses) ?? '0.0.0.0';
		return address.includes(':') ? `[${address}]` : address;
	};
	const urls = value
		.split(',')
		.map((url) => url
		.trim()
		.replace(/(?<=^https?:\/\/).+(?=:\d+\/?$)/, (host) => LOOPBACK_OR_WILDCARD.test(host) ? host : replaceHost(host)));
	const portOf = (url) => url.slice(url.lastIndexOf(':'));
	const findWildcardUrl = (url) => urls.find((one) => one === `${url.split('//')[0]}//0.0.0.0${portOf(url)}`);
	return [...new Set(urls.map((url) => findWildcardUrl(url) ?? url))].join(',');
};
const flagsDifferingFromModel = (model, member, host, layout) => {
	const settings = nextStartSettings(model.host);
	const urls = [...settings].filter(([name]) => /^(?:listen|advertise)-.*-urls$/.test(name));
	return [
		{ name: 'name', value: member.name },
		{ name: 'initial-advertise-peer-urls', value: member.peerUrl },
		...urls.map(([name, value]) => ({
			name,
			value: urlsForNewMember(member, reachableAddresses(member, host), { name, value }),
		})),
		{ name: 'data-dir', value: layout.dataDir },
		{ name: 'wal-dir', value: layout.walDir },
		...ROLES.map((role) => ({ name: FILE_FLAGS[role], value: layout.adopted.files[role].path })),
	].filter(({ name, value }) => value !== (settings.get(name) ?? ''));
};
const certificateRequestForNewMember = (desired, { member: from, host, second }, { member, host: newHost }, role) => {
	const [modelCert, secondCert] = [host, second].map((one) => (0,_pki_certificate_js__WEBPACK_IMPORTED_MODULE_8__/* .readCertificate */ .w$)(one?.files[role]?.text ?? ''));
	if (modelCert === undefined)
		return undefined;
	const { sans, subject, key } = desired.certificates;
	const [modelAddresses = [], secondAddresses = []] = [host, second].map(boundAddresses);
	const uniqueAddresses = [...modelAddresses, ...secondAddresses].filter((one) => modelAddresses.includes(one) !== secondAddresses.includes(one));
	const memberSpecific = [
		...(0,_cluster_desired_js__WEBPACK_IMPORTED_MODULE_11__/* .stayingAndLeavingMembers */ .KB)(desired).flatMap(({ name, address }) => [name, address]),
		...uniqueAddresses,
	];
	const secondSans = [...(secondCert ?? modelCert).sans.dns, ...(secondCert ?? modelCert).sans.ips];
	const droppedSans = [...modelCert.sans.dns, ...modelCert.sans.ips].filter((name) => memberSpecific.includes(name) || !secondSans.includes(name));
	const needsNameSan = modelCert.sans.dns.includes(from.name) && /^[a-z][a-z\d.-]*$/i.test(member.name);
	const addresses = modelCert.sans.ips
		.filter((ip) => droppedSans.includes(ip) && !(0,_cluster_addresses_js__WEBPACK_IMPORTED_MODULE_13__/* .isLoopbackAddress */ .Ow)(ip))
		.flatMap((ip) => addressOfSameFamily(ip, reachableAddresses(member, newHost)) ?? []);
	const add = [
		...new Set([...(0,_cluster_addresses_js__WEBPACK_IMPORTED_MODULE_13__/* .allAddressesOf */ .dG)(member), ...addresses]),
		...(0,_findings_js__WEBPACK_IMPORTED_MODULE_14__/* .when */ .z)(needsNameSan, member.name),
		...sans,
	];
	const request = (0,_pki_reissue_js__WEBPACK_IMPORTED_MODULE_9__/* .requestLike */ .f)(modelCert, { replace: new Map(droppedSans.map((name) => [name, ''])), add });
	const secondName = (0,_etcd_settings_peer_names_js__WEBPACK_IMPORTED_MODULE_15__/* .commonNameIn */ .cp)(secondCert?.subject ?? []);
	// X.509 limits a common name to 64 characters.
	const commonName = (text) => renamedForMember(text, secondName || text, from, member).slice(0, 64);
	return {
		...request,
		subject: (0,_cluster_desired_js__WEBPACK_IMPORTED_MODULE_11__/* .isInputSet */ .Zu)(desired, 'certificate-subject')
			? subject
			: request.subject.map(([type, value]) => [type, type === 'CN' ? commonName(value) : value]),
		...((0,_cluster_desired_js__WEBPACK_IMPORTED_MODULE_11__/* .isInputSet */ .Zu)(desired, 'certificate-key') && { key }),
	};
};
const unitValues = ({ service, adopted: { layout } }, key) => {
	const [prefix = '', instance = ''] = layout.serviceName.split('@');
	const specifiers = { n: `${layout.serviceName}.service`, N: layout.serviceName, p: prefix, i: instance };
	return (0,_etcd_unit_rewrite_start_js__WEBPACK_IMPORTED_MODULE_7__/* .valuesInEffect */ .Tn)(service.unit?.text ?? '', key).map((value) => value.replace(/%([nNpi])/g, (_, letter) => specifiers[letter]));
};
const unitPaths = (host, key) => unitValues(host, key).map((value) => (0,_cluster_paths_js__WEBPACK_IMPORTED_MODULE_1__/* .withoutTrailingSlashes */ .A$)(value.replace(/^-/, '')));
const environmentPaths = (host) => unitPaths(host, 'EnvironmentFile');
const startFiles = (host) => {
	const { units, configs = [] } = (0,_state_adopted_js__WEBPACK_IMPORTED_MODULE_10__/* .startConfigOf */ .uk)(host);
	// A distribution installs some drop-ins for all services.
	return { configs, units: units.filter(({ path }) => !path.includes('/service.d/')).reverse() };
};
const prerequisitePaths = (host) => {
	const { program, layout } = host.adopted;
	const commands = ['ExecStartPre', 'ExecStart', 'ExecStartPost'].flatMap((key) => unitValues(host, key).flatMap((line) => /^[+!]*(\/\S+)/.exec(line)?.[1] ?? []));
	const copied = Object.values(FILE_FLAGS);
	const files = [...nextStartSettings(host)]
		.filter(([name]) => name === 'auth-token' || (name.endsWith('-file') && !copied.includes(name)))
		.flatMap(([, value]) => value.match(/(?<=^|=)\/[^,]+/g) ?? []);
	return [...new Set([...commands, ...files])].filter((path) => path !== program.path && path !== (0,_cluster_paths_js__WEBPACK_IMPORTED_MODULE_1__/* .toolPath */ .Ou)(layout, 'etcd'));
};
const dataDirectories = ({ dataDir, walDir }) => walDir === '' ? [dataDir] : [dataDir, (0,_cluster_paths_js__WEBPACK_IMPORTED_MODULE_1__/* .parentOf */ .gN)(walDir)];
const withParents = (directories) => {
	const chain = (path) => /^\/./.test(path) ? [...chain((0,_cluster_paths_js__WEBPACK_IMPORTED_MODULE_1__/* .parentOf */ .gN)(path)), path] : [];
	return [...new Set(directories.flatMap(chain))];
};
const copiedPaths = (host) => {
	const { configs, units } = startFiles(host);
	return [...[...configs, ...units].map(({ path }) => path), ...environmentPaths(host)];
};
const fileDirectories = (host) => {
	const { program, layout } = host.adopted;
	const tls = ROLES.map((role) => layout.adopted?.files[role].path ?? '');
	const logOutputs = nextStartSettings(host).get('log-outputs')?.split(',') ?? [];
	return [
		...[program.path, ...tls, ...logOutputs, ...copiedPaths(host)].map(_cluster_paths_js__WEBPACK_IMPORTED_MODULE_1__/* .parentOf */ .gN),
		...unitPaths(host, 'WorkingDirectory'),
	];
};
const toPathQueries = (kind, paths) => [...new Set(paths)].filter((path) => path.startsWith('/')).map((path) => ({ kind, path }));
const pathsToObserve = (desired, hosts) => {
	const joiningMemberOn = ({ member, hasMemberData }) => desired.members.find(({ name }) => name === member && !hasMemberData);
	const model = hosts.some(joiningMemberOn) ? chooseModelMember(desired, hosts) : undefined;
	return hosts.map((host) => {
		if (model?.host === host) {
			const directories = withParents([
				...dataDirectories(model.host.adopted.layout),
				...fileDirectories(model.host),
			]);
			return toPathQueries('entry', [...directories, ...copiedPaths(model.host)]);
		}
		const member = joiningMemberOn(host);
		if (!model || !member || host.adopted)
			return [];
		const { files } = layoutForNewMember(desired, model, member).adopted;
		const pathsOf = (...roles) => roles.map((role) => files[role].path);
		return [
			...toPathQueries('program', [model.host.adopted.program.path]),
			...toPathQueries('certificate', pathsOf('ca', 'peerCa', 'serverCertificate', 'peerCertificate')),
			...toPathQueries('entry', [...pathsOf('serverKey', 'peerKey'), ...prerequisitePaths(model.host)]),
		];
	});
};


/***/ }),

/***/ 91455:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {


// EXPORTS
__webpack_require__.d(__webpack_exports__, {
  k8: function() { return /* binding */ joinSourceFindings; },
  n: function() { return /* binding */ networkFindings; },
  u7: function() { return /* binding */ routesMissingFromSans; },
  E7: function() { return /* binding */ withRetainedSourceAddresses; }
});

var cluster_addresses = __webpack_require__(52718);
var desired = __webpack_require__(90672);
var layout_policy = __webpack_require__(74133);
var cluster_member = __webpack_require__(16918);
var flags = __webpack_require__(25813);
var in_force = __webpack_require__(87357);
var settings_settings = __webpack_require__(42445);
var read_unit = __webpack_require__(39876);
var issue = __webpack_require__(79863);
var bootstrap = __webpack_require__(84688);
var predicted_certificate = __webpack_require__(62218);
var addresses = __webpack_require__(96881);
var findings = __webpack_require__(77913);
var plan = __webpack_require__(48720);
;// CONCATENATED MODULE: ./src/plan/checks/names.ts



const unresolvedNameFindings = ({ members }, { unresolvedNames = [] }) => members.flatMap((member) => [...new Set([member.address, (0,cluster_addresses/* peerAddressOf */.uN)(member)])].flatMap((name) => {
	const failed = unresolvedNames.filter((lookup) => lookup.name === name);
	const hosts = failed.map((lookup) => `${lookup.member}${lookup.timedOut ? ' (the lookup timed out)' : ''}`);
	const ifAlias = name === member.address ? `; for an SSH alias, write "ADDRESS ssh=${name}"` : '';
	return (0,findings/* when */.z)(failed.length > 0, {
		kind: 'name-unresolved',
		about: (0,plan/* aboutMembers */.zp)(member.name),
		problem: `would advertise the name ${name}, which does not resolve on ${hosts.join(', ')}`,
		next: `add the name to DNS or to /etc/hosts on every host, or use an IP address in hosts${ifAlias}`,
	});
}));

var adopted = __webpack_require__(56266);
var hosts = __webpack_require__(7234);
var installation = __webpack_require__(34321);
var new_address = __webpack_require__(78604);
;// CONCATENATED MODULE: ./src/plan/members/networks.ts
/*
 * Checks for members in several networks. A member accepts a peer only from an address in that peer's
 * certificate (etcd client/pkg/transport/listener_tls.go, checkCertSAN), and the peer's routes determine that
 * source address. A certificate must therefore cover the routes to all current and future peer addresses.
 */



















const routesFrom = ({ networks }, { name }) => networks?.find(({ member }) => member === name)?.routes ?? [];
const withRetainedSourceAddresses = (requested, observed) => {
	if (observed.networks === undefined)
		return requested;
	const everyone = (0,desired/* stayingAndLeavingMembers */.KB)(requested);
	const listedUrls = (observed.cluster?.members ?? []).flatMap(({ peerUrls }) => peerUrls);
	const peers = [...everyone.map(({ peerUrl }) => peerUrl), ...listedUrls].map((peerUrl) => (0,cluster_addresses/* peerAddressOf */.uN)({ peerUrl }));
	const withSourceAddresses = (member) => {
		const retained = routesFrom(observed, member)
			.filter(({ to, from }) => peers.includes(to) && (0,new_address/* isInPeerCertificate */.Zu)(observed, member, from))
			.flatMap(({ from }) => (0,findings/* when */.z)(!(0,cluster_addresses/* allAddressesOf */.dG)(member).includes(from), from));
		return retained.length === 0
			? member
			: { ...member, sources: [...new Set([...(member.sources ?? []), ...retained])] };
	};
	return (0,desired/* withMembersReplaced */.U7)(requested, everyone.map(withSourceAddresses));
};
const getsNewAddresses = (member, host) => !host.hasMemberData || !(0,read_unit/* hasAddressesOf */.m_)((0,installation/* installationOn */.ae)(host).unitText, member);
const networkFindings = (desired, observed) => {
	const keepsAddresses = (member) => !(0,layout_policy/* policyAfter */.ro)(desired, (0,hosts/* hostOf */.w)(observed, member)).setsAddresses;
	const inOurLayout = desired.members.filter((member) => !keepsAddresses(member));
	const changing = inOurLayout.filter((member) => getsNewAddresses(member, (0,hosts/* hostOf */.w)(observed, member)));
	const findingsFor = (members, find) => members.flatMap((member) => (0,findings/* withSubject */.t)((0,plan/* aboutMembers */.zp)(member.name), find(member)));
	const hostFindings = [
		...unresolvedNameFindings(desired, observed),
		...findingsFor(desired.members.filter(keepsAddresses), (member) => adoptedAddressFindings(member, (0,hosts/* hostOf */.w)(observed, member))),
		...findingsFor(inOurLayout, (member) => localListenerFindings(desired, member)),
		...findingsFor(desired.members, (member) => bindFindings(desired, member, (0,hosts/* hostOf */.w)(observed, member))),
		...findingsFor(changing, (member) => listenFindings(member, (0,hosts/* hostOf */.w)(observed, member))),
	];
	if (hostFindings.length > 0 || changing.length === 0 || observed.networks === undefined)
		return hostFindings;
	// `memberChangeFindings` checks new members, because it knows which peers remain for them to reach.
	const moving = changing.filter((member) => (0,hosts/* hostOf */.w)(observed, member).hasMemberData);
	const links = observed.links.filter(({ to }) => moving.some(({ name }) => name === to));
	return [
		...(0,bootstrap/* reachabilityFindings */.ei)(desired.members, { ...observed, links }),
		...findingsFor((0,layout_policy/* clusterPolicy */.Zt)(desired).setsCertificate ? inOurLayout : [], (member) => sourceAddressFindings(desired, observed, member, desired.members, { mayMove: true })),
	];
};
const bindFindings = (desired, member, host) => {
	if (host.addresses === undefined || host.container !== undefined)
		return [];
	const startsAnew = desired.operation === 'restore' || !host.hasMemberData;
	if (!(0,layout_policy/* policyAfter */.ro)(desired, host).setsAddresses) {
		const next = 'correct that with the tool that set it up, or give the host that address';
		return startsAnew
			? (0,addresses/* unbindableFindings */.Zf)(member, host, (0,installation/* nextStartFlags */.VP)(host)).map((one) => ({ ...one, next }))
			: [];
	}
	if (!(startsAnew || getsNewAddresses(member, host)))
		return [];
	return (0,addresses/* unbindableFindings */.Zf)(member, host, (0,flags/* unitFlags */.Qq)(desired, member) ?? []);
};
const listenFindings = (member, { addresses = [] }) => (0,findings/* when */.z)((0,cluster_addresses/* localAddress */.q8)(member) !== member.address && addresses.includes(member.address), {
	kind: 'address-not-served',
	problem: `advertises ${member.address}, which its host has, and would not listen there`,
	next: `write listen=${[member.address, ...(member.listen ?? [])].join('+')} in its line of hosts`,
});
const localListenerFindings = (desired, member) => {
	const { localHttpListener, clientPort } = desired.etcd;
	if (!localHttpListener)
		return [];
	const conflict = (0,in_force/* socketsOf */.mg)((0,flags/* unitFlags */.Qq)(desired, member) ?? [], 'listen-client-urls').find(({ address, port }) => port === clientPort && ((0,in_force/* isEveryAddress */.SW)(address) || address === 'localhost'));
	return (0,findings/* when */.z)(conflict !== undefined, {
		kind: 'address-takes-loopback',
		problem: `would listen on ${conflict?.address === 'localhost' ? 'localhost' : 'every address'}, so local-http-listener could not have 127.0.0.1:${clientPort}`,
		next: 'name its IP addresses after listen= in its line of hosts, or set local-http-listener to false',
	});
};
const routesMissingFromSans = (observed, member, names, peers) => {
	const targets = peers.filter(({ name }) => name !== member.name).map(cluster_addresses/* peerAddressOf */.uN);
	return routesFrom(observed, member).filter(({ to, from }) => targets.includes(to) && !names.includes(from));
};
const rejectedRoute = (observed, member, names, peers) => {
	const hasDnsName = names.some((name) => name !== 'localhost' && !(0,cluster_member/* isIpAddress */.oX)(name));
	const lacksOwnAddress = routesFrom(observed, member).some(({ to, from }) => to === (0,cluster_addresses/* peerAddressOf */.uN)(member) && from !== to);
	if (hasDnsName || lacksOwnAddress || (0,cluster_addresses/* alternateBindAddress */.AG)(member) !== undefined)
		return undefined;
	return routesMissingFromSans(observed, member, names, peers)[0];
};
const skipsSourceCheck = (flags) => flags.some(({ name, value }) => name.endsWith('peer-skip-client-san-verification') && value !== 'false');
const sourceAddressFindings = (desired, observed, member, peers, { mayMove = false } = {}) => {
	const { members, certificates, etcd } = desired;
	const { dns, ips } = (0,issue/* memberCertificateRequest */.vK)({ member, members, certificates }).sans;
	const route = rejectedRoute(observed, member, [...dns, ...ips], peers);
	if (route === undefined || skipsSourceCheck(etcd.args))
		return [];
	const move = mayMove ? `write peer=${route.from} in its line of hosts, or ` : '';
	return [
		{
			kind: 'source-address-not-in-certificate',
			problem: describeRejection(route),
			next: `${move}add ${route.from} to certificate-sans`,
			advice: { set: { 'certificate-sans': [...certificates.sans, route.from].join() } },
		},
	];
};
const describeRejection = ({ to, from }) => `its host connects to ${to} from ${from}, and the member there would reject a certificate without that address`;
const joinSourceFindings = (desired, observed, existing, joining) => {
	const { setsAllFlags, setsCertificate } = (0,layout_policy/* clusterPolicy */.Zt)(desired);
	const tlsJoiners = joining.filter(({ peerUrl }) => !(0,cluster_member/* isPlainUrl */.Aj)(peerUrl));
	const checkExisting = (member) => {
		const host = (0,hosts/* hostOf */.w)(observed, member);
		const names = (0,predicted_certificate/* namesOfCertificate */.TF)(host.files.peerCertificate);
		const route = rejectedRoute(observed, member, names, tlsJoiners);
		// In an adopted cluster, new members get the settings of the old ones.
		const settings = (0,settings_settings/* serviceSettings */.xw)(host);
		const checksSource = setsAllFlags
			? !skipsSourceCheck(desired.etcd.args)
			: Boolean(settings?.value('peer-trusted-ca-file')) && !skipsSourceCheck(settings?.knownFlags ?? []);
		if (route === undefined || names.length === 0 || !checksSource)
			return [];
		const finding = { kind: 'source-address-not-in-certificate', problem: describeRejection(route) };
		if (!setsCertificate)
			return [{ ...finding, next: `first have the tool that set it up add ${route.from} to its certificate` }];
		const [missingFromInputs] = sourceAddressFindings(desired, observed, member, joining);
		return [
			missingFromInputs ?? {
				...finding,
				next: 'first deploy with only the present members, and finish any CA rotation (ca-rotation: finish)',
				advice: {
					onlyHosts: existing.map(({ address }) => address),
					set: { 'ca-rotation': 'finish' },
					isFirst: true,
				},
			},
		];
	};
	return [
		...existing.flatMap((member) => (0,findings/* withSubject */.t)((0,plan/* aboutMembers */.zp)(member.name), checkExisting(member))),
		...(setsCertificate ? joining : []).flatMap((member) => (0,findings/* withSubject */.t)((0,plan/* aboutMembers */.zp)(member.name), sourceAddressFindings(desired, observed, member, existing))),
	];
};
const adoptedAddressFindings = (member, host) => {
	if (!(0,cluster_addresses/* hasAddressOptions */.fr)(member))
		return [];
	const bound = (0,in_force/* socketsOf */.mg)((0,settings_settings/* serviceSettings */.xw)(host)?.knownFlags ?? [], 'listen-client-urls').map(({ address }) => address);
	const unbound = bound.length === 0 || bound.some(in_force/* isEveryAddress */.SW)
		? []
		: (member.listen ?? []).filter((one) => !bound.includes(one));
	const clauses = [
		...(0,findings/* when */.z)(unbound.length > 0, `does not listen at ${unbound.join(' and ')}`),
		...(0,findings/* when */.z)((member.peer ?? (0,cluster_addresses/* peerAddressOf */.uN)(member)) !== (0,cluster_addresses/* peerAddressOf */.uN)(member), `has the peer URL ${member.peerUrl}`),
	];
	return (0,findings/* when */.z)(clauses.length > 0, {
		kind: 'adopted-addresses-differ',
		problem: `${clauses.join(', and ')}; its addresses are in the files and certificates of another tool`,
		next: `write listen= and peer= as it runs now${(0,adopted/* canMigrateLayout */._o)(host) ? ', and to change them, first deploy with layout set to own' : ''}`,
	});
};


/***/ }),

/***/ 78604:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {

__webpack_require__.d(__webpack_exports__, {
Al: function() { return /* binding */ refusalWithoutCertificate; },
UT: function() { return /* binding */ hasOldAddress; },
W3: function() { return /* binding */ refusalOfAddressChange; },
Zu: function() { return /* binding */ isInPeerCertificate; },
db: function() { return /* binding */ movedWithoutCertificate; },
h7: function() { return /* binding */ withNewAddresses; },
h_: function() { return /* binding */ refusalOfClonedData; },
iT: function() { return /* binding */ withOldAddresses; }
});
var _advised_command_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(81367);
var _cluster_addresses_js__WEBPACK_IMPORTED_MODULE_7__ = __webpack_require__(52718);
var _cluster_desired_js__WEBPACK_IMPORTED_MODULE_9__ = __webpack_require__(90672);
var _pki_der_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(52787);
var _blocked_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(81199);
var _certificates_predicted_certificate_js__WEBPACK_IMPORTED_MODULE_3__ = __webpack_require__(62218);
var _findings_js__WEBPACK_IMPORTED_MODULE_10__ = __webpack_require__(77913);
var _plan_js__WEBPACK_IMPORTED_MODULE_4__ = __webpack_require__(48720);
var _state_hosts_js__WEBPACK_IMPORTED_MODULE_8__ = __webpack_require__(7234);
var _state_member_list_js__WEBPACK_IMPORTED_MODULE_5__ = __webpack_require__(98872);
var _state_moved_members_js__WEBPACK_IMPORTED_MODULE_6__ = __webpack_require__(65644);
/*
 * Checks "moved" members, whose address or port in `hosts` differs from their entry in etcd's member list. A
 * line of `hosts` may have the options `listen=` (bind addresses) and `peer=` (a separate address for peers).
 * A `MovedMember` has `oldAddressing` only if these options are used before or after the move.
 */











const hasOldAddress = (observed, { member, listEntry, isServing }) => {
	const { address } = (0,_state_moved_members_js__WEBPACK_IMPORTED_MODULE_6__/* .memberOfListEntry */ .oi)(listEntry);
	return (isServing ||
		address === (0,_cluster_addresses_js__WEBPACK_IMPORTED_MODULE_7__/* .peerAddressOf */ .uN)(member) ||
		(0,_state_hosts_js__WEBPACK_IMPORTED_MODULE_8__/* .hostOf */ .w)(observed, member).addresses?.includes(address) === true);
};
const refusalOfAddressChange = (desired, observed, moved) => {
	const findings = [
		...moved.flatMap(otherNameFindings),
		...oldAddressFindings(desired, observed, moved),
		...leavingAtOtherUrlFindings(desired, observed),
	];
	return (0,_blocked_js__WEBPACK_IMPORTED_MODULE_2__/* .blockedIfAny */ .mV)('member addresses cannot be changed now', findings);
};
const oldAddressFindings = ({ certificates: { sans } }, { cluster, networks }, moved) => {
	if (cluster === undefined || cluster.members.length === 1)
		return [];
	const uncovered = moved.flatMap(({ member, listEntry, isServing, oldAddressing }) => {
		// networks.ts derives the source addresses to cover from the routes, unless NAT changes them.
		const hasRoutes = networks?.some((one) => one.member === member.name && one.routes.length > 0);
		const isBehindNat = oldAddressing && oldAddressing.peer === undefined && (0,_cluster_addresses_js__WEBPACK_IMPORTED_MODULE_7__/* .alternateBindAddress */ .AG)(oldAddressing) !== undefined;
		if (oldAddressing && hasRoutes && !isBehindNat)
			return [];
		const [oldIp] = (0,_pki_der_js__WEBPACK_IMPORTED_MODULE_1__/* .splitSansByKind */ .DS)([(0,_state_moved_members_js__WEBPACK_IMPORTED_MODULE_6__/* .memberOfListEntry */ .oi)(listEntry).address]).ips;
		const isCovered = oldIp === undefined || (0,_pki_der_js__WEBPACK_IMPORTED_MODULE_1__/* .splitSansByKind */ .DS)([...(0,_cluster_addresses_js__WEBPACK_IMPORTED_MODULE_7__/* .allAddressesOf */ .dG)(member), ...sans]).ips.includes(oldIp);
		return isServing && !isCovered ? { member, oldIp } : [];
	});
	return uncovered.map(({ member, oldIp }) => ({
		kind: 'old-address-not-in-certificate',
		about: { kind: 'requested-member', member },
		problem: `its host still has ${oldIp}, and will connect to the others from there; they would reject a certificate without that address`,
		next: `add ${oldIp} to certificate-sans, and remove it once the host no longer has that address`,
		advice: { set: { 'certificate-sans': [...sans, ...uncovered.map((one) => one.oldIp)].join() } },
	}));
};
const leavingAtOtherUrlFindings = (desired, observed) => {
	const { cluster } = observed;
	if (cluster === undefined || desired.prune)
		return [];
	const presentMembers = (0,_cluster_desired_js__WEBPACK_IMPORTED_MODULE_9__/* .stayingAndLeavingMembers */ .KB)(desired).filter((member) => cluster.members.some((entry) => (0,_state_member_list_js__WEBPACK_IMPORTED_MODULE_5__/* .matchesNameOrAddress */ .uW)(member, entry)) ||
		(0,_state_moved_members_js__WEBPACK_IMPORTED_MODULE_6__/* .listEntryOfHost */ .Qx)(desired, (0,_state_hosts_js__WEBPACK_IMPORTED_MODULE_8__/* .hostOf */ .w)(observed, member), cluster));
	return (0,_state_moved_members_js__WEBPACK_IMPORTED_MODULE_6__/* .findMovedMembers */ .Qh)({ ...desired, members: desired.leaving ?? [] }, observed).map(({ member, listEntry }) => ({
		kind: 'leaving-member-moves',
		about: (0,_plan_js__WEBPACK_IMPORTED_MODULE_4__/* .aboutMembers */ .zp)(member.name),
		problem: `is marked to leave, but is listed at ${listEntry.peerUrls.join(', ')}, not at ${member.peerUrl}`,
		next: 'remove it first, with its old address and peer-port, or first deploy with only the present members and without leave',
		advice: { onlyHosts: presentMembers.map(({ address }) => address), isFirst: true },
	}));
};
const otherNameFindings = ({ member, listEntry }) => (0,_findings_js__WEBPACK_IMPORTED_MODULE_10__/* .when */ .z)(listEntry.name !== member.name, {
	kind: 'moved-under-other-name',
	about: { kind: 'requested-member', member },
	problem: `holds the data of ${listEntry.name}, member ${listEntry.id}, which is listed at ${listEntry.peerUrls.join(', ')}`,
	next: `to move that member there, write name=${listEntry.name} after its new address`,
});
const withOldAddresses = (desired, moved) => ({
	...desired,
	members: desired.members.map((member) => {
		const move = moved.find((one) => one.member.name === member.name);
		return move ? atListedAddress(move) : member;
	}),
});
const atListedAddress = ({ member, listEntry, oldAddressing }) => {
	const fromList = { ...(0,_state_moved_members_js__WEBPACK_IMPORTED_MODULE_6__/* .memberOfListEntry */ .oi)(listEntry), name: member.name, ssh: member.ssh };
	if (oldAddressing === undefined)
		return fromList;
	// `detours` are the local addresses through which a host behind NAT reaches its own advertised ones.
	const { detours } = member;
	const peer = fromList.address === oldAddressing.address ? {} : { peer: fromList.address };
	const listen = oldAddressing.listen ? { listen: oldAddressing.listen } : {};
	return {
		...fromList,
		address: oldAddressing.address,
		...listen,
		...peer,
		...(detours && { detours }),
		sources: (0,_cluster_addresses_js__WEBPACK_IMPORTED_MODULE_7__/* .allAddressesOf */ .dG)(member),
	};
};
const isInPeerCertificate = (observed, member, address) => (0,_certificates_predicted_certificate_js__WEBPACK_IMPORTED_MODULE_3__/* .namesOfCertificate */ .TF)((0,_state_hosts_js__WEBPACK_IMPORTED_MODULE_8__/* .hostOf */ .w)(observed, member).files.peerCertificate).includes(address);
const movedWithoutCertificate = (observed, moved) => observed.cluster?.members.length === 1 || !moved.every(({ isServing }) => isServing)
	? []
	: moved.filter(({ member, oldAddressing }) => oldAddressing && !isInPeerCertificate(observed, member, (0,_cluster_addresses_js__WEBPACK_IMPORTED_MODULE_7__/* .peerAddressOf */ .uN)(member)));
const refusalWithoutCertificate = (moved) => (0,_blocked_js__WEBPACK_IMPORTED_MODULE_2__/* .blocked */ .Z5)('member addresses cannot be changed now', {
	findings: moved.map(({ member }) => ({
		kind: 'new-address-not-in-certificate',
		about: (0,_plan_js__WEBPACK_IMPORTED_MODULE_4__/* .aboutMembers */ .zp)(member.name),
		problem: `needs a certificate for ${(0,_cluster_addresses_js__WEBPACK_IMPORTED_MODULE_7__/* .peerAddressOf */ .uN)(member)} first, and none is renewed during a CA rotation`,
		next: 'first finish the CA rotation (ca-rotation: finish), with the earlier addresses',
		advice: { asBefore: ['hosts'], set: { 'ca-rotation': 'finish' }, isFirst: true },
	})),
});
const withNewAddresses = (observed, moved) => {
	const { cluster } = observed;
	if (cluster === undefined || moved.length === 0)
		return observed;
	const members = cluster.members.map((entry) => {
		const move = moved.find(({ listEntry }) => listEntry.id === entry.id);
		return move ? { ...entry, peerUrls: [move.member.peerUrl] } : entry;
	});
	return { ...observed, cluster: { ...cluster, members } };
};
const refusalOfClonedData = (desired, observed) => (0,_blocked_js__WEBPACK_IMPORTED_MODULE_2__/* .blockedIfAny */ .mV)('a member would be in two places at once', clonedDataFindings(desired, observed));
const clonedDataFindings = (desired, observed) => (0,_cluster_desired_js__WEBPACK_IMPORTED_MODULE_9__/* .stayingAndLeavingMembers */ .KB)(desired).flatMap((member) => {
	const host = (0,_state_hosts_js__WEBPACK_IMPORTED_MODULE_8__/* .hostOf */ .w)(observed, member);
	const cloneClause = host.service.activeState === 'active' ? undefined : describeClonedData(observed, member, host);
	const { dataDir, walDir } = desired.layout;
	if (cloneClause === undefined)
		return [];
	return [
		{
			kind: 'data-copied',
			about: (0,_plan_js__WEBPACK_IMPORTED_MODULE_4__/* .aboutMembers */ .zp)(member.name),
			problem: `${cloneClause}; if started, it would vote a second time for that member`,
			next: `run ${(0,_advised_command_js__WEBPACK_IMPORTED_MODULE_0__/* .shell */ .vf) `systemctl stop ${desired.layout.serviceName}`} there, move what is in ${dataDir}${walDir && ` and ${walDir}`} elsewhere, and run again`,
		},
	];
});
const describeClonedData = ({ cluster, hosts }, member, { dataIdentity }) => {
	if (dataIdentity === undefined)
		return undefined;
	const twin = hosts.find((other) => other.member !== member.name &&
		other.dataIdentity?.memberId === dataIdentity.memberId &&
		other.dataIdentity.clusterId === dataIdentity.clusterId);
	if (cluster === undefined)
		return twin && `holds the data of the same member as ${twin.member}`;
	const owner = cluster.members.find(({ id }) => id === dataIdentity.memberId);
	const entryAtUrl = (0,_state_member_list_js__WEBPACK_IMPORTED_MODULE_5__/* .findListedMember */ .TB)(cluster, member.peerUrl);
	if (owner === undefined || owner === entryAtUrl || dataIdentity.clusterId !== cluster.clusterId)
		return undefined;
	// The data's owner may have moved here, unless this address is another member's or the owner is elsewhere.
	const isOwnerConnected = hosts.some(({ connectedPeerIds }) => connectedPeerIds?.includes(owner.id));
	if (entryAtUrl === undefined && twin === undefined && !isOwnerConnected)
		return undefined;
	return `holds a copy of the data of ${owner.name || owner.id}, which is at ${owner.peerUrls.join(', ')}`;
};


/***/ }),

/***/ 45612:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {

__webpack_require__.d(__webpack_exports__, {
T: function() { return /* binding */ planOutdatedListRepair; },
Y: function() { return /* binding */ membersWithOutdatedList; }
});
var _advised_command_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(81367);
var _cluster_desired_js__WEBPACK_IMPORTED_MODULE_9__ = __webpack_require__(90672);
var _cluster_status_raft_members_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(94772);
var _blocked_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(81199);
var _plan_js__WEBPACK_IMPORTED_MODULE_3__ = __webpack_require__(48720);
var _state_member_list_js__WEBPACK_IMPORTED_MODULE_4__ = __webpack_require__(98872);
var _state_moved_members_js__WEBPACK_IMPORTED_MODULE_5__ = __webpack_require__(65644);
var _new_address_js__WEBPACK_IMPORTED_MODULE_6__ = __webpack_require__(78604);
var _plan_members_js__WEBPACK_IMPORTED_MODULE_7__ = __webpack_require__(79708);
var _membership_change_js__WEBPACK_IMPORTED_MODULE_8__ = __webpack_require__(93956);










const membersWithOutdatedList = ({ cluster, hosts }) => cluster === undefined
	? []
	: hosts.flatMap((host) => {
		const mismatch = isStillListed(host, cluster) && (0,_cluster_status_raft_members_js__WEBPACK_IMPORTED_MODULE_1__/* .findRaftMismatch */ .bb)(host.member, host.raftMembers, cluster.members);
		// `works` is `until-restart` if the member's raft would differ only after its next restart.
		return mismatch && mismatch.works === 'no' ? [mismatch] : [];
	});
const isStillListed = ({ dataIdentity }, { members }) => dataIdentity === undefined || members.some(({ id }) => id === dataIdentity.memberId);
const planOutdatedListRepair = (requested, observed, now) => {
	const outdated = membersWithOutdatedList(observed);
	const { cluster, hosts } = observed;
	const refuse = (plan) => ({ plan, desired: requested });
	// `cluster.elsewhere` lists the hosts whose etcd reports another cluster ID.
	const isBootstrapping = hosts.some(({ bootstrapMarker }) => bootstrapMarker !== undefined);
	if (cluster === undefined || outdated.length === 0 || cluster.elsewhere !== undefined || isBootstrapping)
		return undefined;
	const { leaving, prune, ...desired } = (0,_new_address_js__WEBPACK_IMPORTED_MODULE_6__/* .withOldAddresses */ .iT)(requested, (0,_state_moved_members_js__WEBPACK_IMPORTED_MODULE_5__/* .findMovedMembers */ .Qh)(requested, observed));
	const allMembers = (0,_cluster_desired_js__WEBPACK_IMPORTED_MODULE_9__/* .stayingAndLeavingMembers */ .KB)({ ...desired, ...(leaving && { leaving }) });
	const listed = allMembers.filter(({ peerUrl }) => (0,_state_member_list_js__WEBPACK_IMPORTED_MODULE_4__/* .findListedMember */ .TB)(cluster, peerUrl) !== undefined);
	const isOutdated = ({ name }) => outdated.some(({ member }) => member === name);
	const upToDate = listed.filter((member) => !isOutdated(member) && hasStatus(cluster, member));
	if (upToDate.length === 0)
		return refuse((0,_blocked_js__WEBPACK_IMPORTED_MODULE_2__/* .blocked */ .Z5)(ALL_AFFECTED, { findings: manualRepairFindings(desired, outdated) }));
	const resumedJoin = unfinishedRepair(desired, observed, allMembers);
	const knownIds = allMembers.map(({ peerUrl }) => (0,_state_member_list_js__WEBPACK_IMPORTED_MODULE_4__/* .findListedMember */ .TB)(cluster, peerUrl)?.id);
	const nonMembers = allMembers.filter((member) => !listed.includes(member));
	const notInHosts = cluster.members
		.filter(({ id }) => !knownIds.includes(id))
		.map((row) => ({ ...notInHostsFinding(row), ...(0,_state_member_list_js__WEBPACK_IMPORTED_MODULE_4__/* .oldPortAdvice */ .Nu)({ members: nonMembers }, row) }));
	const nextToReplace = listed.find(isOutdated);
	const joining = resumedJoin ?? (nextToReplace && replacementFor(cluster, nextToReplace, outdated));
	if (joining === undefined)
		return refuse((0,_blocked_js__WEBPACK_IMPORTED_MODULE_2__/* .blocked */ .Z5)(CANNOT_REPAIR, { findings: [...notInHosts, ...outdated.map(waitingFinding)] }));
	const staying = listed
		.filter(({ name }) => name !== joining.member.name)
		// The snapshot is taken from the first member.
		.sort((one, other) => Number(upToDate.includes(other)) - Number(upToDate.includes(one)));
	const members = allMembers.filter((member) => staying.includes(member) || member.name === joining.member.name);
	const change = { staying, joining: [joining], leaving: [], findings: notInHosts };
	const planned = (0,_plan_members_js__WEBPACK_IMPORTED_MODULE_7__/* .planMembers */ .v)({ ...desired, members }, observed, change, now);
	if (planned.plan.kind === 'blocked') {
		const findings = [...(planned.plan.findings ?? []), ...outdated.map(waitingFinding)];
		return refuse({ ...planned.plan, summary: CANNOT_REPAIR, findings });
	}
	const othersClause = outdated.length > 1 || resumedJoin ? '; other affected members are repaired next' : '';
	return {
		...planned,
		plan: {
			...planned.plan,
			...(0,_plan_js__WEBPACK_IMPORTED_MODULE_3__/* .clusterSummary */ .rq)(cluster.clusterId, `replace ${joining.member.name}, which ${resumedJoin ? 'an earlier run began to repair' : 'uses an outdated member list'}`),
			notes: [
				`a restart would not repair it; nothing else is changed until all members use the current member list${othersClause}`,
			],
		},
	};
};
const CANNOT_REPAIR = 'a member uses an outdated member list, and cannot be repaired now';
const ALL_AFFECTED = 'no member uses the current member list, so none can repair the others';
const waitingFinding = ({ member, says: problem }) => ({
	kind: 'old-members',
	about: (0,_plan_js__WEBPACK_IMPORTED_MODULE_3__/* .aboutMembers */ .zp)(member),
	problem,
	next: 'deploy repairs it once the other problems are fixed; until then do not restart, add or remove any member',
});
const hasStatus = ({ statuses = [] }, { name }) => statuses.some(({ member }) => member === name);
const unfinishedRepair = (desired, observed, allMembers) => {
	const roles = allMembers.map((member) => (0,_membership_change_js__WEBPACK_IMPORTED_MODULE_8__/* .hostRole */ .$A)(desired, observed, observed.cluster, member));
	// A role is a string unless a member must join on that host.
	const joiners = roles.filter((role) => typeof role === 'object');
	return joiners.find(({ addedId, replaces }) => addedId !== undefined || replaces?.isListed === false);
};
const replacementFor = (cluster, member, outdated) => {
	const { id, isLearner } = (0,_state_member_list_js__WEBPACK_IMPORTED_MODULE_4__/* .findListedMember */ .TB)(cluster, member.peerUrl);
	const { says: mismatch } = outdated.find((entry) => entry.member === member.name);
	return {
		member,
		reason: `it ${mismatch}`,
		replaces: { id, isListed: true, isVoter: !isLearner, isServing: true },
	};
};
const notInHostsFinding = (row) => ({
	kind: 'not-in-hosts',
	about: { kind: 'listed-member', row },
	problem: 'is in the member list but not in hosts, and a repair must check all members',
	next: `add its host to hosts, with that address or peer=; if that host is permanently lost, run ${(0,_advised_command_js__WEBPACK_IMPORTED_MODULE_0__/* .shell */ .vf) `etcdctl member remove ${row.id}`}`,
});
const manualRepairFindings = (desired, outdated) => outdated.map(({ member, says: problem }) => {
	const { dataDir, serviceName } = (0,_cluster_desired_js__WEBPACK_IMPORTED_MODULE_9__/* .layoutOf */ .aH)(desired, { name: member });
	return {
		kind: 'only-old-members',
		about: (0,_plan_js__WEBPACK_IMPORTED_MODULE_3__/* .aboutMembers */ .zp)(member),
		problem,
		next: `run ${(0,_advised_command_js__WEBPACK_IMPORTED_MODULE_0__/* .shell */ .vf) `systemctl stop ${serviceName}`} on one of them, move the newest file in ${dataDir}/member/snap that ends in .snap elsewhere, and start it again ` +
			'(if it does not start, put that file back); once it uses the current member list, deploy repairs the others',
	};
});


/***/ }),

/***/ 79708:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {


// EXPORTS
__webpack_require__.d(__webpack_exports__, {
  d: function() { return /* binding */ memberChangeFindings; },
  v: function() { return /* binding */ planMembers; }
});

var advised_command = __webpack_require__(81367);
var cluster_desired = __webpack_require__(90672);
var layout_policy = __webpack_require__(74133);
var member = __webpack_require__(16918);
var cluster_observed = __webpack_require__(96556);
var answers = __webpack_require__(51286);
var cluster_version = __webpack_require__(98898);
var upgrade = __webpack_require__(74593);
var unit_unit = __webpack_require__(25427);
var trust = __webpack_require__(69818);
var lone_member = __webpack_require__(99422);
var blocked = __webpack_require__(81199);
var bootstrap = __webpack_require__(84688);
var quorum = __webpack_require__(23623);
var checks = __webpack_require__(53671);
var identity = __webpack_require__(61591);
var issuer_change = __webpack_require__(35163);
var links = __webpack_require__(19180);
var plain_listeners = __webpack_require__(89757);
var space = __webpack_require__(51075);
var differences_differences = __webpack_require__(30612);
var plan_findings = __webpack_require__(77913);
var choose_cluster = __webpack_require__(51394);
var plan = __webpack_require__(48720);
var downgrade = __webpack_require__(59854);
var point_of_no_return = __webpack_require__(66128);
var planned_work = __webpack_require__(32459);
var planners = __webpack_require__(27191);
var snapshot_host = __webpack_require__(5878);
var hosts = __webpack_require__(7234);
var versions = __webpack_require__(80572);
var intermediate_targets = __webpack_require__(64581);
var release_and_token = __webpack_require__(18860);
var settings_block = __webpack_require__(93708);
var message = __webpack_require__(9568);
var installation = __webpack_require__(34321);
;// CONCATENATED MODULE: ./src/plan/warnings/missing-drop-ins.ts




const hasSystemdSettings = ({ service }) => (0,settings_block/* systemdSettingsIn */.UI)(service.unit?.text ?? '').length > 0;
const missingDropInWarnings = ({ etcd }, oldHosts, newHost) => {
	const [first = [], ...others] = oldHosts.map(installation/* foreignDropIns */.iD);
	// systemd lists no drop-ins of a service that has no unit yet, so the file may be there.
	const missing = first.filter((path) => others.every((paths) => paths.includes(path)) && !(0,installation/* foreignDropIns */.iD)(newHost).includes(path));
	const lacksSettings = etcd.systemdSettings === undefined &&
		oldHosts.length > 0 &&
		oldHosts.every(hasSystemdSettings) &&
		!hasSystemdSettings(newHost);
	return [
		...missing.map((path) => `does not get ${path}, which all other members have; move its settings to systemd-settings, or make sure that this host has the file too`),
		...(0,plan_findings/* when */.z)(lacksSettings, 'does not get the systemd settings of the other members; list them in systemd-settings'),
	].map((warning) => (0,message/* ofMember */.mB)(newHost.member, warning));
};

var risks = __webpack_require__(49689);
var adopted = __webpack_require__(47712);
var networks = __webpack_require__(91455);
var membership_change = __webpack_require__(93956);
;// CONCATENATED MODULE: ./src/plan/members/plan-members.ts






































const memberChangeFindings = (desired, observed, { staying, joining, leaving, findings, serving: servingLeavers = [], requestedVersion }) => {
	const newMembers = joining.map(({ member }) => member);
	const existing = [...staying, ...servingLeavers];
	return [
		...findings,
		...quorumFindings(observed, { joining, leaving }),
		...staying.flatMap((member) => stayingMemberFindings((0,cluster_desired/* desiredFor */.ER)(desired, member), observed, member)),
		...(newMembers.some((member) => (0,layout_policy/* policyOf */.US)((0,cluster_desired/* layoutOf */.aH)(desired, member)).setsCa)
			? existing.flatMap((member) => trustFindings(desired, observed, member, adviceOnNewCa(existing, joining)))
			: []),
		...(0,links/* linkFindings */.To)({ ...desired, members: existing }, observed, /* fixedByRestart */ new Map()),
		...(0,checks/* restartFindings */.Es)(desired, observed),
		...joining.flatMap(({ member, replaces, addedId }) => (0,bootstrap/* newMemberFindings */.vF)((0,cluster_desired/* desiredFor */.ER)(desired, member), observed, member, {
			// A replaced member, or an interrupted run that already added this one (`addedId`), leaves files.
			expectsFiles: (replaces ?? addedId) !== undefined,
		})),
		...staying.flatMap((member) => localPeerFindings(observed, member, newMembers)),
		...(0,bootstrap/* reachabilityFindings */.ei)([...existing, ...newMembers], observed),
		...(0,networks/* joinSourceFindings */.k8)(desired, observed, existing, newMembers),
		...takenNameFindings(newMembers, leaving),
		...(joining.length > 0 ? (0,downgrade/* enabledDowngradeFindings */.V7)(observed, 'no new member can start meanwhile') : []),
		...(joining.length > 0 ? joinReleaseFindings(desired, requestedVersion) : []),
	];
};
const quorumFindings = ({ cluster }, change) => {
	const down = (0,membership_change/* removedFirst */.n)(change).flatMap(({ member, isVoter, isServing }) => isVoter && isServing !== true ? [member.name] : []);
	const voters = (0,answers/* countVoters */.Tu)(cluster?.members ?? []);
	const [votersLeft, quorum] = [voters - down.length, (0,member/* quorumOf */.NI)(voters)];
	return (0,plan_findings/* when */.z)(down.length > 0 && votersLeft < quorum, {
		kind: 'too-few-voters-to-replace',
		about: (0,plan/* aboutMembers */.zp)(...down),
		problem: `${down.length === 1 ? 'is' : 'are'} down or without data, which leaves ${votersLeft} of ${voters} voters: fewer than the quorum of ${quorum}, without which no member can be replaced`,
		next: 'bring back any disks or hosts that you can, and start etcd there; see docs/lost-quorum.md',
	});
};
const localPeerFindings = (observed, member, newMembers) => {
	if (newMembers.every(({ peerUrl }) => (0,choose_cluster/* isLocalUrl */.Lr)(peerUrl)))
		return [];
	// An earlier phase normally restarts it with an open port. This guards the cases in which it does not.
	const awaitsRestart = observed.cluster?.members.length === 1 && (0,lone_member/* isLoneMemberUnreachable */.V)([member], observed);
	return (0,plan_findings/* when */.z)(awaitsRestart || (0,choose_cluster/* isLocalUrl */.Lr)(member.peerUrl), {
		kind: 'peer-url-is-local',
		about: (0,plan/* aboutMembers */.zp)(member.name),
		problem: 'accepts peers only on loopback, where new members cannot reach it',
		next: 'set listen-peer-urls and initial-advertise-peer-urls in its settings to an address of its host, restart it, and give etcdctl member update the same URL',
	});
};
const stayingMemberFindings = (desired, observed, member) => {
	const about = (0,plan/* aboutMembers */.zp)(member.name);
	const host = (0,hosts/* hostOf */.w)(observed, member);
	const { activeState } = host.service;
	const isAnswering = observed.cluster?.statuses?.some((status) => status.member === member.name) ?? true;
	const memberDesired = (0,cluster_desired/* desiredFor */.ER)(desired, member);
	const foreignData = (0,plan_findings/* withSubject */.t)(about, (0,identity/* foreignDataFindings */.jJ)(memberDesired, member, host, observed.cluster));
	if (activeState === 'active' && isAnswering)
		return foreignData;
	return [
		...foreignData,
		{
			kind: 'member-down',
			about,
			problem: `${activeState === 'active' ? 'does not answer at its client URL' : `its service is ${activeState}`}, and members are changed only while all that stay are healthy`,
			next: `check its journal and start it (${(0,advised_command/* shell */.vf) `systemctl start ${(0,cluster_desired/* layoutOf */.aH)(desired, member).serviceName}`}); if its disk is permanently lost, stop the service and empty its data directory to have the member replaced`,
			...(0,quorum/* differentCaCause */.Pn)(memberDesired, host, observed.hosts),
			down: true,
		},
	];
};
const trustFindings = (desired, observed, member, fix) => {
	const { files } = (0,hosts/* hostOf */.w)(observed, member);
	const distrusted = (0,trust/* caNamesMissingFrom */.p6)(desired.certificates.issuerPem ?? '', files.ca?.text ?? '');
	return (0,plan_findings/* when */.z)(distrusted.length > 0, {
		kind: 'new-ca-not-trusted',
		about: (0,plan/* aboutMembers */.zp)(member.name),
		problem: `does not trust ${distrusted.join(', ')}, from which new members would get their certificates`,
		...fix,
	});
};
const adviceOnNewCa = (existing, joining) => {
	const listed = joining.filter(({ replaces, addedId }) => replaces?.isListed === true || addedId !== undefined);
	if (listed.length === 0) {
		return {
			next: 'deploy that CA first, with hosts as the member list is now',
			advice: { onlyHosts: existing.map(({ address }) => address), isFirst: true },
		};
	}
	const names = listed.map(({ member }) => member.name).join(' and ');
	const requiredInputs = [
		'prune',
		...(0,plan_findings/* when */.z)(existing.length % 2 === 0, 'allow-even-members'),
		...(0,plan_findings/* when */.z)(existing.length <= 2, 'allow-downtime'),
	];
	const next = `deploy once with the previous ca-cert and its key, which brings ${names} into the cluster, and rotate the CA after that; ` +
		`if that key is gone, deploy the new CA with only ${existing.map(({ name }) => name).join(' and ')} in hosts and with ${requiredInputs.join(', ')} set to true, then add ${names} again`;
	// `advice` is `next` as data: a run that comes before this one, with these inputs set as they were before.
	return { next, advice: { asBefore: ['ca-cert', 'ca-key'], isFirst: true } };
};
const takenNameFindings = (newMembers, leaving) => newMembers
	.filter(({ name }) => leaving.some(({ member, isServing }) => isServing && member.name === name))
	.map((member) => ({
	kind: 'name-in-use',
	about: { kind: 'requested-member', member },
	problem: 'has the name of a running member that will be removed',
	next: 'give it another name: write name=NAME after its address',
}));
const joinReleaseFindings = (desired, requestedVersion) => {
	const { archive, version } = desired.release;
	if (['', version].includes(requestedVersion))
		return [];
	const reason = `new members begin with ${version}, which the others run`;
	return [
		...(0,release_and_token/* unknownFlagFindings */.z$)(desired, version, `${reason}: set it once all members run ${requestedVersion}`),
		...(0,plan_findings/* when */.z)(archive !== '' && !archive.includes('{version}'), {
			kind: 'archive-of-other-release',
			about: (0,plan/* aboutInput */.qj)('archive'),
			problem: `contains etcd ${requestedVersion}, but ${reason}`,
			next: 'write {version} in its name, or change the release in a run of its own',
		}),
	];
};
const planMembers = (requested, observed, change, now) => {
	const { staying, joining, leaving } = change;
	const refuse = (plan) => ({ plan, desired: requested });
	const servingLeavers = leaving.flatMap(({ member, isServing, isInHosts }) => isServing && isInHosts ? [member] : []);
	const oldNames = [...staying, ...servingLeavers].map(({ name }) => name);
	const oldHosts = observed.hosts.filter(({ member }) => oldNames.includes(member));
	const oldRelease = runningRelease(requested, { ...observed, hosts: oldHosts });
	if (!oldRelease.ok)
		return refuse((0,blocked/* blocked */.Z5)('version is not set, and the members run different releases', oldRelease));
	const version = versionForNewMembers(requested, observed, change, oldRelease.release.version);
	// During a CA rotation, new members get the certificate settings of its next step.
	const [certificates = requested.certificates] = (0,intermediate_targets/* caChangeSteps */.k)(requested, oldHosts, now) ?? [];
	const target = { ...requested, certificates, release: { ...requested.release, version } };
	const joiners = planJoiners(target, observed, change, now);
	const layouts = joiners.flatMap(({ member, setup }) => setup ? [[member.name, setup.layout]] : []);
	// New members of an adopted cluster (one that another tool installed) each have their own paths.
	const desired = (0,cluster_desired/* withIndividualLayouts */.JA)(target, layouts);
	const findings = [
		...memberChangeFindings(desired, observed, {
			...change,
			serving: servingLeavers,
			requestedVersion: requested.release.version,
		}),
		...(0,adopted/* unverifiedMemberFindings */.uP)(observed, [...staying, ...servingLeavers]),
		...joiners.flatMap(({ member, findings = [] }) => (0,plan_findings/* withSubject */.t)((0,plan/* aboutMembers */.zp)(member.name), findings)),
	];
	if (findings.length > 0)
		return refuse((0,blocked/* blocked */.Z5)('the members cannot be changed now', { findings }));
	const cluster = observed.cluster;
	const firstStartHosts = joiners.map((joiner) => planJoinerHost(desired, observed, joiner, now));
	const files = joiners.flatMap(({ member, setup }) => (0,adopted/* copiedFileChanges */.ui)(member, setup));
	const warnings = [
		...(0,adopted/* membershipWarnings */.iG)(observed, change),
		...joiners
			.filter(({ setup }) => setup?.installation === undefined)
			.flatMap(({ member }) => missingDropInWarnings(desired, oldHosts, (0,hosts/* hostOf */.w)(observed, member))),
		...(0,plan_findings/* when */.z)(requested.stopAfter !== undefined && joining.length > 0, `stop-after does not limit new members, which get the requested settings and etcd ${version}: ${joining.map(({ member }) => member.name).join(', ')}`),
		...staying
			.map((member) => (0,hosts/* hostOf */.w)(observed, member))
			.flatMap((host) => (0,risks/* riskWarnings */.f0)(desired, host, !(0,layout_policy/* policyAfter */.ro)(desired, host).setsAllFlags)),
	];
	const snapshotCandidates = (staying.length > 0 ? staying : servingLeavers).map((member) => ({
		member,
		host: (0,hosts/* hostOf */.w)(observed, member),
		isLeader: cluster.statuses?.some((status) => status.member === member.name && status.isLeader) === true,
	}));
	const snapshotSource = requested.snapshot.when === 'never'
		? undefined
		: (0,snapshot_host/* memberForSnapshot */.Cd)(snapshotCandidates, (one) => (0,snapshot_host/* snapshotStorageFindings */.uW)(desired, observed, one));
	const obstacles = snapshotSource ? (0,snapshot_host/* snapshotStorageFindings */.uW)(desired, observed, snapshotSource) : [];
	if (obstacles.length > 0)
		return refuse((0,blocked/* blocked */.Z5)('no host can store the snapshot before the members change', { findings: obstacles }));
	const description = (0,membership_change/* describeMembershipChange */.WC)(cluster.members, change);
	const clientEffects = (0,membership_change/* endpointEffects */.y9)(cluster.members, change);
	return {
		desired,
		plan: {
			kind: 'ready',
			clusterId: cluster.clusterId,
			units: firstStartHosts.map(({ unit }) => unit),
			...(files.length > 0 && { files }),
			...(warnings.length > 0 && { warnings }),
			...(clientEffects.length > 0 && { clientEffects }),
			stages: (0,planners/* planStages */.VC)({
				...planned_work/* NO_WORK */.I,
				desired,
				observed,
				skipsVerify: true,
				snapshotOn: snapshotSource && {
					member: snapshotSource.member.name,
					reason: 'before the first member is added or removed',
				},
				membership: { ...change, firstStartHosts },
			}),
			...(0,plan/* clusterSummary */.rq)(cluster.clusterId, description.summary),
			quorum: description.quorum,
			notes: [
				...joining.flatMap(({ member }) => (0,space/* storageNotes */.TA)((0,hosts/* hostOf */.w)(observed, member), (0,cluster_desired/* layoutOf */.aH)(desired, member))),
				...leaving.flatMap(({ member, isServing, isInHosts }) => (0,plan_findings/* when */.z)(isServing && !isInHosts, `${member.name} is running, but is not in hosts: its etcd will exit, and its service and data stay on that host (to clean up, add the host with leave, or run ${(0,advised_command/* shell */.vf) `systemctl disable --now ${(0,cluster_desired/* layoutOf */.aH)(desired, member).serviceName}`} there)`)),
			],
		},
	};
};
const planJoiners = (desired, observed, { joining, leaving }, now) => {
	const absentIds = [
		...joining.flatMap(({ replaces, addedId }) => [replaces?.id, addedId]),
		...leaving.flatMap(({ id, isServing }) => (isServing ? [] : id)),
	];
	const present = observed.cluster.members.filter(({ id }) => !absentIds.includes(id));
	return (0,membership_change/* joiningFlags */.U6)(present, joining).map((joinFlags, index) => {
		const joiner = { ...joining[index], joinFlags };
		const planned = (0,adopted/* planSetup */.dx)(desired, observed, { ...joiner, now });
		return { ...joiner, ...(planned ?? { findings: (0,plain_listeners/* inheritedListenerFindings */.$)(desired, joiner.member) }) };
	});
};
const planJoinerHost = (desired, observed, { member, replaces, setup, joinFlags }, now) => {
	const observedHost = (0,hosts/* hostOf */.w)(observed, member);
	// The replaced member is stopped by then.
	const host = replaces ? { ...observedHost, process: undefined } : observedHost;
	if (setup) {
		const unit = { member: member.name, text: '', adoptedSetup: setup };
		return { member, host, unit, differences: (0,adopted/* setupDifferences */.My)(desired, member, setup) };
	}
	const flagOverrides = new Map(joinFlags.map(({ name, value }) => [name, value]));
	// The final unit refuses to start without a WAL. The one for the first start cannot, as there is none yet.
	const render = (requiresWal) => (0,unit_unit/* renderUnit */.Bl)(desired, member, { flagOverrides, requiresWal });
	const unit = { member: member.name, firstStartText: render(false), text: render(true) };
	const differences = (0,differences_differences/* differencesOf */.g6)(desired, member, host, {
		phase: 'starting',
		unit: unit.firstStartText,
		now,
	}).filter(({ aspect }) => aspect !== 'certificate' || !(0,issuer_change/* mustKeepCertificate */.f)(desired, observed, member, now));
	return { member, host, unit, differences };
};
const runningRelease = (requested, observed) => {
	const { release } = requested;
	const version = (0,cluster_version/* lowestVersion */.fN)(observed.hosts.map((host) => (0,versions/* currentVersionOf */.dd)(host, observed.cluster)));
	return (release.version === '' && !(0,cluster_observed/* hasDowngradeMarker */.x)(observed.hosts)) || version === ''
		? (0,release_and_token/* releaseOfCluster */.bY)({ ...requested, release: { ...release, version: '' } }, observed)
		: { ok: true, release: { ...release, version }, logLine: '' };
};
const versionForNewMembers = (requested, observed, { joining }, runningVersion) => {
	const { release, stopAfter } = requested;
	if (joining.length === 0 || release.version === '')
		return runningVersion;
	const { minor, isMinorGuessed } = (0,point_of_no_return/* oldestAcceptedMinor */.U7)(requested, observed);
	const isAccepted = (0,cluster_version/* minorOf */.Hs)(release.version) === minor && !isMinorGuessed && !(0,versions/* isDowngradeEnabled */.tc)(observed);
	const patches = joining
		.filter(({ replaces }) => stopAfter !== undefined && replaces?.isListed)
		.map(({ member }) => (0,versions/* installedVersion */.nU)((0,hosts/* hostOf */.w)(observed, member)))
		.filter((version) => (0,cluster_version/* minorOf */.Hs)(version) === (0,cluster_version/* minorOf */.Hs)(runningVersion));
	// Checks as if one member still ran X.Y.0 of `to`, which keeps the cluster version at X.Y.
	const isSafe = (to) => (0,upgrade/* checkUpgrade */.l2)({
		from: [runningVersion, `${(0,cluster_version/* minorOf */.Hs)(to)}.0`].map((version) => ({ member: '', version })),
		to,
		flags: [],
	}).ok;
	return (0,cluster_version/* lowestVersion */.fN)([runningVersion, ...[...(0,plan_findings/* when */.z)(isAccepted, release.version), ...patches].filter(isSafe)]);
};


/***/ }),

/***/ 72142:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {


// EXPORTS
__webpack_require__.d(__webpack_exports__, {
  rr: function() { return /* binding */ clusterObstacles; },
  vu: function() { return /* binding */ hasOtherCa; },
  xA: function() { return /* binding */ keepsTlsFiles; },
  HK: function() { return /* binding */ memberObstacles; }
});

var advised_command = __webpack_require__(81367);
var addresses = __webpack_require__(52718);
var cluster_member = __webpack_require__(16918);
var paths = __webpack_require__(5778);
var flags = __webpack_require__(25813);
var tls = __webpack_require__(16887);
var trust = __webpack_require__(69818);
var certificates_trust = __webpack_require__(22618);
var pending_edits = __webpack_require__(99543);
var findings = __webpack_require__(77913);
var outdated_list = __webpack_require__(45612);
var neighbours = __webpack_require__(54374);
var plan = __webpack_require__(48720);
var adopted = __webpack_require__(56266);
var current_member = __webpack_require__(68763);
var hosts = __webpack_require__(7234);
var installation = __webpack_require__(34321);
var member_list = __webpack_require__(98872);
var old_unit = __webpack_require__(28903);
var present_members = __webpack_require__(78332);
var dependents = __webpack_require__(13817);
var cluster_desired = __webpack_require__(90672);
var cluster_version = __webpack_require__(98898);
var state_versions = __webpack_require__(80572);
;// CONCATENATED MODULE: ./src/plan/new-layout/advice.ts







const currentServiceName = ({ layout }, { hosts }) => {
	const names = hosts
		.filter((host) => (0,current_member/* currentMemberOn */.Pv)(host)?.holdsData)
		.map((host) => (0,installation/* layoutOn */.Ob)(host, layout).serviceName);
	return new Set(names).size === 1 ? names[0] : undefined;
};
const inputsThatKeepLayout = (desired, observed) => {
	const name = (0,cluster_desired/* isInputSet */.Zu)(desired, 'service-name') ? currentServiceName(desired, observed) : undefined;
	return {
		text: name
			? `with service-name: ${name} and without layout, bin-dir, ca-dir and service-user`
			: 'without layout, bin-dir, ca-dir, service-user and service-name',
		set: { layout: '', 'bin-dir': '', 'ca-dir': '', 'service-user': '', 'service-name': name ?? '' },
	};
};
const adviseChangingLayoutLater = (desired, observed) => {
	const { text, set } = inputsThatKeepLayout(desired, observed);
	return { next: `first deploy ${text}, then change these in another run`, advice: { set, isFirst: true } };
};
const adviseOneVersionFirst = (desired, observed) => {
	const { text, set } = inputsThatKeepLayout(desired, observed);
	const versions = (0,state_versions/* currentVersionsOf */.u7)(observed);
	const version = (0,cluster_version/* lowestVersion */.fN)([desired.release.version, (0,cluster_version/* highestVersion */.t)(versions) ?? '']);
	const warning = (0,cluster_version/* compareMinors */.I2)(version, (0,cluster_version/* lowestVersion */.fN)(versions)) > 0 ? ' (which cannot be undone)' : '';
	return {
		next: `first complete or roll back the upgrade: deploy one version, such as ${version}${warning}, without stop-after, and ${text}; then change these in another run`,
		advice: { set: { ...set, version, 'stop-after': '' }, isFirst: true },
	};
};
const FINISH_FIRST = 'some members have the new service-name already: first finish that';
const adviseSeparateRuns = (desired, observed) => {
	const { statuses = [] } = observed.cluster ?? {};
	const serving = (0,cluster_desired/* stayingAndLeavingMembers */.KB)(desired).filter(({ name }) => statuses.some(({ member }) => member === name));
	const hasRequestedName = (member) => (0,installation/* layoutOn */.Ob)((0,hosts/* hostOf */.w)(observed, member), desired.layout).serviceName === desired.layout.serviceName;
	if (serving.every(hasRequestedName) || !serving.some(hasRequestedName)) {
		const isFromOtherTool = observed.hosts.some((host) => (0,current_member/* managerOf */.dM)(host) === 'other-tool');
		// "The earlier ones" are the earlier addresses and ports, which the caller's message has just named.
		const next = 'first deploy with the earlier ones, then change them in another run';
		const changeLayoutLater = adviseChangingLayoutLater(desired, observed);
		return {
			members: changeLayoutLater,
			urls: isFromOtherTool ? { next, advice: plan/* KEEP_URLS_FIRST_ADVICE */.F1 } : changeLayoutLater,
		};
	}
	return {
		members: {
			next: `${FINISH_FIRST}, with only the present members in hosts and without leave`,
			advice: { onlyHosts: serving.map(({ address }) => address), isFirst: true },
		},
		urls: { next: `${FINISH_FIRST}, with the earlier addresses and ports`, advice: plan/* KEEP_URLS_FIRST_ADVICE */.F1 },
	};
};

;// CONCATENATED MODULE: ./src/plan/new-layout/obstacles.ts






















const clusterObstacles = (desired, observed) => {
	const { members } = desired;
	const { members: listed = [], statuses = [] } = observed.cluster ?? {};
	const separateRuns = adviseSeparateRuns(desired, observed);
	const changeLayoutLater = adviseChangingLayoutLater(desired, observed);
	const hasLearner = listed.some(({ isLearner }) => isLearner);
	const clusterFindings = [
		...(0,findings/* when */.z)((0,outdated_list/* membersWithOutdatedList */.Y)(observed).length > 0, {
			kind: 'layout-with-old-members',
			problem: 'its members do not agree on the member list',
			...changeLayoutLater,
		}),
		...(0,findings/* when */.z)(listed.length > members.length, {
			kind: 'layout-with-members',
			problem: 'it has members that are not in hosts, or are marked to leave',
			...separateRuns.members,
		}),
		...(0,findings/* when */.z)(hasLearner, {
			kind: 'layout-with-learner',
			problem: 'one of its members is still a learner',
			...changeLayoutLater,
		}),
		...(0,findings/* when */.z)(new Set(statuses.map(({ version }) => version)).size > 1, {
			kind: 'layout-with-releases',
			problem: 'its members run different releases',
			...adviseOneVersionFirst(desired, observed),
		}),
	];
	const findingsAbout = (subset) => [
		...subset.flatMap((member) => (0,findings/* withSubject */.t)((0,plan/* aboutMembers */.zp)(member.name), membershipObstacles(desired, member, observed, separateRuns))),
		...(0,findings/* withSubject */.t)(plan/* ABOUT_CLUSTER */.Dw, clusterFindings),
	];
	// Members that lack only TLS are reported last, because `tls` fixes them once no other obstacle remains.
	const otherFindings = findingsAbout(members.filter((member) => !lacksOnlyTls(desired, observed, member)));
	return otherFindings.length > 0 ? otherFindings : findingsAbout(members);
};
const lacksOnlyTls = ({ tls }, { cluster }, { name, peerUrl, clientUrl }) => tls === 'only' &&
	cluster?.statuses?.some(({ member }) => member === name) === true &&
	cluster.members.some((entry) => entry.name === name &&
		(0,cluster_member/* hasPeerAddress */.l0)(entry, peerUrl) &&
		entry.clientUrls.some((url) => (0,cluster_member/* withScheme */.GV)(url, 'https') === clientUrl) &&
		!((0,cluster_member/* hasPeerUrl */.Wc)(entry, peerUrl) && entry.clientUrls.includes(clientUrl)));
const lacksCaFile = (layout) => (0,paths/* caFilePaths */.d)(layout).includes('');
const membershipObstacles = (desired, member, observed, separateRuns) => {
	const { cluster } = observed;
	const entry = cluster && (0,member_list/* findListedMember */.TB)(cluster, member.peerUrl);
	if (!cluster?.statuses?.some((status) => status.member === member.name)) {
		const fix = entry ? adviseChangingLayoutLater(desired, observed) : separateRuns.members;
		return [{ kind: 'layout-while-down', problem: 'does not serve as a member of the cluster', ...fix }];
	}
	const { peerUrls = [], clientUrls = [] } = cluster.members.find(({ name }) => name === member.name) ?? {};
	const isPlain = [peerUrls, clientUrls].some((urls) => urls.length > 0 && urls.every(cluster_member/* isPlainUrl */.Aj));
	const advice = { set: { layout: '' } };
	const host = (0,hosts/* hostOf */.w)(observed, member);
	// A port with plain HTTP gets a CA from `tls`.
	if (isPlain ? (0,tls/* servesWithAutoTls */.d1)((0,installation/* nextStartFlags */.VP)(host)) : lacksCaFile((0,installation/* layoutOn */.Ob)(host, desired.layout))) {
		const problem = "uses no CA for its clients or its peers, and this action's layout needs one for both";
		return [{ kind: 'layout-without-ca', problem, next: 'leave layout out', advice }];
	}
	if (isPlain && desired.tls !== 'only') {
		const problem = "advertises plain HTTP, and this action's layout has only TLS";
		const next = 'leave layout out until every client uses TLS, which tls: both lets them change to; then set it together with tls: only';
		return [{ kind: 'layout-with-plain-http', problem, next, advice }];
	}
	const [peerUrl = ''] = peerUrls;
	const peerAddress = (0,addresses/* peerAddressOf */.uN)({ peerUrl });
	// The member is listed as requested, except that its peers use another address than its clients.
	const hasSeparatePeerAddress = entry === undefined &&
		clientUrls.includes(member.clientUrl) &&
		(0,cluster_member/* hasPeerUrl */.Wc)({ peerUrls }, (0,addresses/* withAddress */.pX)(member.peerUrl, peerAddress));
	if (hasSeparatePeerAddress && member.peer === undefined) {
		const problem = `has the peer URL ${peerUrl}, and a new layout changes no address`;
		const next = `write peer=${peerAddress} in its line of hosts; a later deploy can give it another`;
		return [{ kind: 'layout-with-urls', problem, next }];
	}
	return (0,findings/* when */.z)(entry?.clientUrls.includes(member.clientUrl) !== true || entry.name !== member.name, {
		kind: 'layout-with-urls',
		problem: `is not in the member list with this name, ${member.peerUrl} and ${member.clientUrl}`,
		...separateRuns.urls,
		next: `this action's layout needs TLS, and in hosts the address that the member has for clients; to change an address or a port, ${separateRuns.urls.next}`,
	});
};
const keepsTlsFiles = ({ layout }, { files }) => Object.entries((0,paths/* tlsFilePaths */.kT)(layout)).every(([role, path]) => files[role]?.path === path);
const hasOtherCa = ({ certificates }, { files }) => files.ca !== undefined && !(0,trust/* sameCaBundle */.L6)(files.ca.text, certificates.caPem);
const memberObstacles = (target, observed, host, destination) => [
	...trustObstacles(target, observed, host, destination),
	...dataObstacles(target, host),
	...(0,neighbours/* sharedDirectoryFindings */.LF)(target, host, 'any'),
	...((0,current_member/* managerOf */.dM)(host) === 'etcd-deploy'
		? renameObstacles(target, host, destination)
		: [
			...foreignRenameObstacles(target, host),
			...(0,pending_edits/* pendingEditFindings */.c2)(host),
			...flagObstacles(target, host),
			...listenerObstacles(host),
			...gatewayObstacles(target, host),
		]),
	...dependentObstacles(target, host),
	...destination.listeners.flatMap(({ port, pid, command }) => (0,findings/* when */.z)((0,flags/* metricsPorts */.iV)(target.etcd).includes(port) && pid !== host.service.mainPid, {
		kind: 'metrics-port-in-use',
		problem: `port ${port} is taken by ${command || 'a process'} (pid ${pid})`,
		next: 'give that process another port: etcd serves its metrics on this one',
	})),
];
const gatewayObstacles = ({ etcdUser, etcd }, host) => (0,findings/* when */.z)(etcdUser !== undefined && !(0,installation/* installationOn */.ae)(host).acceptsCertificateLogin && !(0,tls/* hasClientCertAuth */.W_)(etcd.args), {
	kind: 'layout-locks-clients-out',
	problem: 'runs without --client-cert-auth, and with it etcd would reject clients of the JSON gateway, such as Patroni and APISIX, whose certificate has a name (CN)',
	next: 'leave layout out; or first give these clients certificates without a CN (login=password in client-certificates), and add --client-cert-auth=true to etcd-args',
	advice: { set: { layout: '' } },
});
const dependentObstacles = ({ layout }, { adopted, service }) => {
	const { serviceName: oldName } = adopted.layout;
	return (0,findings/* when */.z)(oldName !== layout.serviceName && service.dependents !== undefined, {
		kind: 'dependent-of-former-service',
		problem: `${(0,dependents/* listUnits */.EN)(service.dependents ?? [])} would stop with ${oldName}.service, and could not start without it`,
		next: `set service-name: ${oldName}, or change Requires=, BindsTo= or PartOf= there to Wants=${layout.serviceName}.service and run ${(0,advised_command/* shell */.vf) `systemctl daemon-reload`}`,
	});
};
const adviseSeparateCaChange = (target, observed, host) => {
	const rotateFirst = adviseChangingLayoutLater(target, observed);
	const agreeOnCas = observed.hosts.every(({ files }) => (0,trust/* sameCaBundle */.L6)(files.ca?.text ?? '', host.files.ca?.text ?? ''));
	if (keepsTlsFiles(target, host) || !agreeOnCas)
		return rotateFirst;
	return {
		next: `first deploy with the previous ca-cert and its key, then change the CA in another run; if that key is gone, ${rotateFirst.next}`,
		advice: { asBefore: ['ca-cert', 'ca-key'], isFirst: true },
	};
};
const trustObstacles = (target, observed, host, destination) => {
	const { layout, certificates } = target;
	const { caDir } = host.adopted.layout;
	const { serverCertificate, serverKey } = (0,paths/* tlsFilePaths */.kT)(layout);
	const wouldOverwrite = Object.values(host.files).some((file) => file?.path === serverCertificate || file?.path === serverKey);
	const trustedCas = [host.files.ca?.text ?? '', host.adopted.peerCaPem];
	const trustsCaCert = trustedCas.every((pem) => (0,trust/* sameCaBundle */.L6)(pem, certificates.caPem));
	const hasOurUnit = (0,current_member/* managerOf */.dM)(host) === 'etcd-deploy';
	const isNewIssuerTooEarly = certificates.rotation !== 'finish' && (0,certificates_trust/* hasOtherIssuer */.u)(certificates, host);
	return [
		...(0,findings/* when */.z)(!trustsCaCert && !lacksCaFile(host.adopted.layout), {
			kind: 'layout-with-other-ca',
			problem: 'does not trust exactly the CAs in ca-cert, for both clients and peers',
			...(hasOurUnit
				? adviseSeparateCaChange(target, observed, host)
				: {
					next: 'set ca-cert to the CA file of the members, and rotate the CA in another run; separate CAs for clients and peers need the present layout',
					...((0,adopted/* canMigrateLayout */._o)(host) && { advice: { asBefore: ['ca-cert', 'ca-key'], isFirst: true } }),
				}),
		}),
		// Keys are never copied, so a new `ca-dir` needs new certificates.
		...(0,findings/* when */.z)(trustsCaCert && !keepsTlsFiles(target, host) && isNewIssuerTooEarly, {
			kind: 'layout-with-other-ca',
			problem: `would get a certificate from another CA in ${layout.caDir}, which its clients may not trust yet`,
			next: 'have every client trust the new CA and use a certificate from it, then set ca-rotation to finish; or put both CAs in ca-cert, and sign with the old one',
		}),
		...(0,findings/* when */.z)(!keepsTlsFiles(target, host) && (wouldOverwrite || hasOtherCa(target, destination)), {
			kind: 'ca-dir-in-use',
			problem: `${layout.caDir} holds TLS files that would be overwritten`,
			...(hasOurUnit
				? {
					next: `set ca-dir to ${caDir} as before, or to a directory of its own`,
					advice: { set: { 'ca-dir': caDir } },
				}
				: { next: 'set ca-dir to a directory of its own' }),
		}),
	];
};
const dataObstacles = ({ layout }, { adopted: { layout: current }, exposedParents = [] }) => {
	// A WAL in a directory below `wal-dir` changes owner together with `wal-dir`, which belongs to etcd.
	const unsafePath = exposedParents.find(({ of: leadsTo }) => leadsTo === 'data' || (leadsTo === 'wal' && current.walDir === layout.walDir));
	return [
		...(0,findings/* when */.z)(current.dataDir !== layout.dataDir || current.walDir !== (0,paths/* walDirFlag */.iE)(layout), {
			kind: 'layout-with-directories',
			problem: `keeps its data or log in another directory than the other members (${[current.dataDir, current.walDir].join(' ').trim()})`,
			next: "this action's layout has the same directories on all hosts: move them first, or keep the present layout",
		}),
		...(0,findings/* when */.z)(unsafePath !== undefined && current.serviceUser !== layout.serviceUser, {
			kind: 'data-owner-unsafe',
			problem: `its data cannot be given to ${layout.serviceUser} safely, because users other than root can write to ${unsafePath?.path}`,
			next: `set service-user to ${current.serviceUser}, and to change it, first move the data below directories of root`,
			advice: { set: { 'service-user': current.serviceUser } },
		}),
	];
};
const renameObstacles = ({ layout }, { adopted, hiddenUnit }, { service }) => {
	if (adopted.layout.serviceName === layout.serviceName)
		return [];
	return [
		...(0,findings/* when */.z)(service.loadState !== 'not-found', {
			kind: 'service-name-in-use',
			problem: `already has a unit ${layout.serviceName}.service`,
			next: 'choose another service-name',
		}),
		...(0,findings/* when */.z)(hiddenUnit !== undefined, {
			kind: 'unit-would-come-back',
			problem: `its unit hides ${hiddenUnit}, which would come back and could start another etcd on its data`,
			next: `set service-name to ${adopted.layout.serviceName}`,
			advice: { set: { 'service-name': adopted.layout.serviceName } },
		}),
		...(0,old_unit/* localDropIns */.Bp)(adopted).map(({ path }) => ({
			kind: 'drop-in-left-behind',
			problem: `${path} would no longer apply to it`,
			next: `move it to ${layout.serviceName}.service.d and run ${(0,advised_command/* shell */.vf) `systemctl daemon-reload`}`,
		})),
	];
};
const foreignRenameObstacles = ({ layout }, { adopted }) => {
	const { serviceName } = adopted.layout;
	return (0,findings/* when */.z)(serviceName !== layout.serviceName, {
		kind: 'layout-with-other-name',
		problem: `runs in ${serviceName}.service of another tool, which this action's unit must replace first`,
		next: `first deploy with service-name: ${serviceName}, then change the name in another run`,
		advice: { set: { 'service-name': serviceName }, isFirst: true },
	});
};
const flagObstacles = ({ etcd, layout }, host) => (0,present_members/* flagsToInherit */.es)(host)
	.filter(({ name }) => !etcd.args.some((flag) => flag.name === name))
	.flatMap(({ name, value, source }) => [
	...(0,findings/* when */.z)((0,present_members/* mayHoldSecret */.dV)({ name, value }), {
		kind: 'setting-not-copied',
		problem: `${source} sets ${name}, which may be secret, and every user of the host can read a unit`,
		next: `set --${name} in etcd-args`,
	}),
	...(0,findings/* when */.z)(etcd.hardening &&
		layout.serviceUser !== host.adopted.layout.serviceUser &&
		/^log-outputs?$/.test(name) &&
		/(?:^|,)\//.test(value ?? ''), {
		kind: 'log-file-in-sandbox',
		problem: `${source} makes it log to a file, which its new user ${layout.serviceUser} may be unable to write`,
		next: `set --${name}=stderr or --${name}=stderr,/var/log/etcd/etcd.log in etcd-args`,
	}),
]);
const listenerObstacles = (host) => (0,adopted/* nextStartOfAdopted */.qe)(host).all.flatMap(({ name, value, source }) => (0,findings/* when */.z)(name === 'listen-client-http-urls' && value !== '', {
	kind: 'listener-not-kept',
	problem: `${source} sets ${name}, which this action's unit does not support`,
	next: 'point its clients at the client port and remove that setting, or keep the present layout',
}));


/***/ }),

/***/ 54374:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {

__webpack_require__.d(__webpack_exports__, {
LF: function() { return /* binding */ sharedDirectoryFindings; },
No: function() { return /* binding */ peerPortOfServiceToRename; },
P6: function() { return /* binding */ separateCaDir; },
ic: function() { return /* binding */ findMatchingService; },
qF: function() { return /* binding */ freePathsAndPorts; },
sn: function() { return /* binding */ separateBinDir; },
vD: function() { return /* binding */ etcdsOn; }
});
/* unused harmony export otherClustersOn */
var _cluster_desired_js__WEBPACK_IMPORTED_MODULE_8__ = __webpack_require__(90672);
var _cluster_layout_policy_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(74133);
var _cluster_member_js__WEBPACK_IMPORTED_MODULE_7__ = __webpack_require__(16918);
var _cluster_paths_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(5778);
var _etcd_flags_flags_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(25813);
var _etcd_unit_found_start_js__WEBPACK_IMPORTED_MODULE_3__ = __webpack_require__(59164);
var _etcd_unit_parse_unit_js__WEBPACK_IMPORTED_MODULE_4__ = __webpack_require__(75341);
var _etcd_unit_unit_js__WEBPACK_IMPORTED_MODULE_5__ = __webpack_require__(25427);
var _findings_js__WEBPACK_IMPORTED_MODULE_9__ = __webpack_require__(77913);
var _state_present_members_js__WEBPACK_IMPORTED_MODULE_6__ = __webpack_require__(78332);










const readEtcd = (start, unit, hasOurUnit) => {
	const settings = (0,_etcd_unit_found_start_js__WEBPACK_IMPORTED_MODULE_3__/* .startSettings */ .Y_)(start);
	if (settings === undefined)
		return [];
	const advertised = settings.urls('advertise-client-urls', 'initial-advertise-peer-urls');
	return [
		{
			service: /^(.+)\.service$/.exec(unit)?.[1] ?? '',
			hasOurUnit,
			addresses: advertised.flatMap((url) => (0,_etcd_flags_flags_js__WEBPACK_IMPORTED_MODULE_2__/* .splitListenUrl */ .Hv)(url) ?? []).map(({ host }) => (0,_cluster_member_js__WEBPACK_IMPORTED_MODULE_7__/* .bareHost */ .n0)(host)),
			clientPorts: settings.ports('listen-client-urls'),
			peerPorts: settings.ports('listen-peer-urls'),
			metricsPorts: settings.ports('listen-metrics-urls'),
			binDir: (0,_cluster_paths_js__WEBPACK_IMPORTED_MODULE_1__/* .parentOf */ .gN)(start.argv[0] ?? (0,_etcd_unit_parse_unit_js__WEBPACK_IMPORTED_MODULE_4__/* .parseExecStart */ .z2)(start.unitText ?? '')?.[0] ?? ''),
			caDir: (0,_cluster_paths_js__WEBPACK_IMPORTED_MODULE_1__/* .parentOf */ .gN)(settings.path('cert-file')),
			dataDir: settings.path('data-dir'),
		},
	];
};
const etcdsOn = ({ otherRunningEtcds, otherStoppedEtcds = [], }) => [
	...otherRunningEtcds.flatMap((etcd) => readEtcd(etcd, etcd.unit, etcd.hasOurUnit === true)),
	...otherStoppedEtcds
		.filter(({ enabled, dataIn }) => enabled || dataIn.length > 0)
		.flatMap((etcd) => readEtcd(etcd, etcd.name, (0,_etcd_unit_unit_js__WEBPACK_IMPORTED_MODULE_5__/* .isOurUnit */ .ru)(etcd.unitText ?? ''))),
];
const otherClustersOn = ({ layout, etcd }, host) => etcdsOn(host).filter(({ service, peerPorts }) => service !== layout.serviceName && peerPorts.length > 0 && !peerPorts.includes(etcd.peerPort));
const etcdsMatchingInputs = (desired, hosts, listEtcds = etcdsOn) => hosts
	.flatMap(listEtcds)
	.filter(({ addresses }) => (0,_cluster_desired_js__WEBPACK_IMPORTED_MODULE_8__/* .stayingAndLeavingMembers */ .KB)(desired).some(({ address }) => addresses.includes(address)))
	.filter(({ clientPorts }) => !(0,_cluster_desired_js__WEBPACK_IMPORTED_MODULE_8__/* .isInputSet */ .Zu)(desired, 'client-port') || clientPorts.includes(desired.etcd.clientPort))
	.filter(({ peerPorts }) => !(0,_cluster_desired_js__WEBPACK_IMPORTED_MODULE_8__/* .isInputSet */ .Zu)(desired, 'peer-port') || peerPorts.includes(desired.etcd.peerPort));
const destroyedEtcdsOn = ({ destroyed, destroyedOthers = [] }) => [destroyed ?? [], destroyedOthers]
	.flat()
	.flatMap(({ serviceName, unitText }) => readEtcd({ argv: [], unitText }, `${serviceName}.service`, true));
const findMatchingService = (desired, hosts) => {
	const isPortGiven = (0,_cluster_desired_js__WEBPACK_IMPORTED_MODULE_8__/* .isInputSet */ .Zu)(desired, 'client-port') || (0,_cluster_desired_js__WEBPACK_IMPORTED_MODULE_8__/* .isInputSet */ .Zu)(desired, 'peer-port');
	const isDefaultInUse = hosts.some(({ process, service, hasMemberData }) => process !== undefined ||
		service.unitFileState === 'enabled' ||
		(service.unit !== undefined && (hasMemberData || (0,_etcd_unit_unit_js__WEBPACK_IMPORTED_MODULE_5__/* .isOurUnit */ .ru)(service.unit.text))));
	if ((0,_cluster_desired_js__WEBPACK_IMPORTED_MODULE_8__/* .isInputSet */ .Zu)(desired, 'service-name') || (isDefaultInUse && !isPortGiven))
		return undefined;
	// Kubernetes keeps events in a second cluster, which is chosen only if an input selects it.
	const matchingIn = (listEtcds) => etcdsMatchingInputs(desired, hosts, listEtcds).filter(({ service }) => isPortGiven || !/events/i.test(service));
	const existing = matchingIn(etcdsOn);
	const triesDestroyed = existing.length === 0 && !isDefaultInUse && desired.operation === 'restore';
	const matches = triesDestroyed ? matchingIn(destroyedEtcdsOn) : existing;
	const atDefaultPort = matches.filter(({ peerPorts }) => peerPorts.includes(_cluster_paths_js__WEBPACK_IMPORTED_MODULE_1__/* .DEFAULT_PEER_PORT */ .ll));
	const chosen = atDefaultPort.length > 0 ? atDefaultPort : matches;
	const [service, ...others] = new Set(chosen.map((etcd) => etcd.service));
	const isDestroyedDefault = triesDestroyed && service === desired.layout.serviceName;
	const isMatch = others.length === 0 && !isDestroyedDefault && chosen.some(({ hasOurUnit }) => hasOurUnit);
	return isMatch ? service : undefined;
};
const peerPortOfServiceToRename = (desired, hosts) => {
	if (!(0,_cluster_desired_js__WEBPACK_IMPORTED_MODULE_8__/* .isInputSet */ .Zu)(desired, 'service-name'))
		return undefined;
	const notRenamed = hosts
		.filter(({ service }) => service.loadState === 'not-found')
		.map((host) => ({ ...host, otherStoppedEtcds: [] }));
	// Members that are already renamed show the port, even if the inputs request other ports.
	const [renamedMember] = (0,_state_present_members_js__WEBPACK_IMPORTED_MODULE_6__/* .presentMembers */ .P6)(desired, hosts).filter(({ host }) => host.process);
	const hasRenamedPort = ({ hasOurUnit, peerPorts }) => hasOurUnit && peerPorts.some((port) => port === renamedMember?.peerPort);
	if (notRenamed.flatMap(etcdsOn).some(hasRenamedPort))
		return renamedMember?.peerPort;
	const isToRename = ({ hasOurUnit, service, peerPorts }) => (hasOurUnit || (desired.migrateLayout === true && service !== '')) &&
		((0,_cluster_desired_js__WEBPACK_IMPORTED_MODULE_8__/* .isInputSet */ .Zu)(desired, 'client-port') || peerPorts.includes(desired.etcd.peerPort));
	return etcdsMatchingInputs(desired, notRenamed).find(isToRename)?.peerPorts[0];
};
const separateCaDir = (serviceName) => `/etc/etcd-deploy/${serviceName}`;
const separateBinDir = (serviceName) => `${(0,_cluster_paths_js__WEBPACK_IMPORTED_MODULE_1__/* .adoptedBinDir */ .e6)(serviceName)}/bin`;
const freePathsAndPorts = (desired, hosts, assumesDefaultsTaken) => {
	const { layout, etcd } = desired;
	// Another tool's cluster may be the one that the user means. So it is avoided only if this cluster is
	// clearly a second one: it has members that another tool set up, or is new and has a custom service name.
	const isNew = hosts.every(({ service }) => service.loadState === 'not-found');
	const considersOtherTools = hosts.some((host) => !(0,_cluster_layout_policy_js__WEBPACK_IMPORTED_MODULE_0__/* .policyOn */ .Gn)(host).setsDirectories) || (isNew && layout.serviceName !== 'etcd');
	const otherClusters = hosts
		.flatMap((host) => otherClustersOn(desired, host))
		.filter(({ hasOurUnit }) => hasOurUnit || considersOtherTools);
	const areDefaultsTaken = assumesDefaultsTaken && otherClusters.length > 0;
	const freePath = (key, instead) => areDefaultsTaken || otherClusters.some((other) => `${other[key]}/`.startsWith(`${layout[key]}/`))
		? instead
		: layout[key];
	const taken = [
		etcd.clientPort,
		etcd.peerPort,
		...otherClusters.flatMap(({ clientPorts, peerPorts, metricsPorts }) => [
			...clientPorts,
			...peerPorts,
			...metricsPorts,
		]),
		// The observation does not include the variable or the config file with which another etcd serves
		// metrics.
		...hosts.flatMap(({ listeners, otherRunningEtcds }) => listeners
			.filter(({ pid }) => otherRunningEtcds.some((other) => other.pid === pid))
			.map(({ port }) => port)),
		...(0,_findings_js__WEBPACK_IMPORTED_MODULE_9__/* .when */ .z)(areDefaultsTaken, _etcd_flags_flags_js__WEBPACK_IMPORTED_MODULE_2__/* .METRICS_PORT */ .Ip),
	];
	const candidatePorts = taken.map((_, index) => Math.min(etcd.peerPort, 65_000) + 1 + index);
	const name = layout.serviceName;
	// A name with the prefix `etcd-` is used as it is, except that /var/lib/etcd-deploy is our state directory.
	return {
		binDir: freePath('binDir', separateBinDir(name)),
		caDir: freePath('caDir', separateCaDir(name)),
		dataDir: freePath('dataDir', `/var/lib/${/^etcd-(?!deploy$)/.test(name) ? name : `etcd-${name}`}`),
		metricsPort: otherClusters.length === 0
			? _etcd_flags_flags_js__WEBPACK_IMPORTED_MODULE_2__/* .METRICS_PORT */ .Ip
			: ([_etcd_flags_flags_js__WEBPACK_IMPORTED_MODULE_2__/* .METRICS_PORT */ .Ip, ...candidatePorts].find((port) => !taken.includes(port)) ?? _etcd_flags_flags_js__WEBPACK_IMPORTED_MODULE_2__/* .METRICS_PORT */ .Ip),
	};
};
const sharedDirectoryFindings = (desired, host, whose) => otherClustersOn(desired, host)
	.filter(({ hasOurUnit }) => hasOurUnit || whose === 'any')
	.flatMap((other) => [
	['bin-dir', 'binDir'],
	['ca-dir', 'caDir'],
]
	.filter(([, key]) => other[key] === desired.layout[key])
	.map(([input, key]) => ({
	kind: 'place-of-other-cluster',
	problem: `${other[key]} is used by ${other.service || 'another etcd'}, so a change of one cluster would change the other`,
	next: `set ${input} to a directory of its own, or leave it out`,
})));


/***/ }),

/***/ 81771:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {

__webpack_require__.d(__webpack_exports__, {
Q: function() { return /* binding */ otherServiceFindings; }
});
var _cluster_layout_policy_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(74133);
var _cluster_member_js__WEBPACK_IMPORTED_MODULE_5__ = __webpack_require__(16918);
var _cluster_paths_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(5778);
var _etcd_unit_found_start_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(59164);
var _state_current_member_js__WEBPACK_IMPORTED_MODULE_3__ = __webpack_require__(68763);
var _other_etcds_js__WEBPACK_IMPORTED_MODULE_4__ = __webpack_require__(70640);






const hasRequestedPorts = ({ etcd }, host) => {
	const { clientUrls = [], peerUrls = [] } = (0,_state_current_member_js__WEBPACK_IMPORTED_MODULE_3__/* .currentMemberOn */ .Pv)(host) ?? {};
	return (!(0,_cluster_layout_policy_js__WEBPACK_IMPORTED_MODULE_0__/* .policyOn */ .Gn)(host).setsAddresses ||
		((0,_cluster_member_js__WEBPACK_IMPORTED_MODULE_5__/* .hasUrlWithPort */ .Ly)(clientUrls, etcd.clientPort) && (0,_cluster_member_js__WEBPACK_IMPORTED_MODULE_5__/* .hasUrlWithPort */ .Ly)(peerUrls, etcd.peerPort)));
};
const otherServiceFindings = (desired, member, host) => {
	const { layout } = desired;
	const keepsPorts = hasRequestedPorts(desired, host);
	const sharesData = (other) => (0,_etcd_unit_found_start_js__WEBPACK_IMPORTED_MODULE_2__/* .locationsOf */ .Ue)(other)?.dataDir === layout.dataDir;
	// A path inside a container is not that of the host.
	const running = host.otherRunningEtcds.filter((other) => !keepsPorts || (!other.container && sharesData(other)));
	const stopped = (host.otherStoppedEtcds ?? []).filter((other) => other.name !== (0,_cluster_paths_js__WEBPACK_IMPORTED_MODULE_1__/* .unitName */ .Cq)(layout) && (!keepsPorts || (other.enabled && sharesData(other))));
	return [
		...(0,_other_etcds_js__WEBPACK_IMPORTED_MODULE_4__/* .runningOtherEtcds */ .T1)(desired, member, { ...host, otherRunningEtcds: running }),
		...(0,_other_etcds_js__WEBPACK_IMPORTED_MODULE_4__/* .stoppedOtherEtcds */ .$A)(desired, member, { ...host, otherStoppedEtcds: stopped, foundData: [] }),
	]
		.filter(_other_etcds_js__WEBPACK_IMPORTED_MODULE_4__/* .conflictsWithMember */ ._r)
		.map(({ clause }) => ({
		kind: 'other-etcd',
		problem: `${clause}, whose directory or ports ${(0,_cluster_paths_js__WEBPACK_IMPORTED_MODULE_1__/* .unitName */ .Cq)(layout)} would take`,
		next: keepsPorts
			? 'find out which of the two is meant to run there, and disable the other'
			: 'if that is the cluster you mean, set service-name to the name of its service; for a cluster beside it, set a data-dir, client-port and peer-port of its own',
	}));
};


/***/ }),

/***/ 39679:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {

__webpack_require__.d(__webpack_exports__, {
EF: function() { return /* binding */ describeExtent; },
O_: function() { return /* binding */ withRecoveryOptions; },
_b: function() { return /* binding */ describeLostWrites; },
u_: function() { return /* binding */ recoveryOptions; }
});
var _etcd_settings_settings_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(42445);
var _text_js__WEBPACK_IMPORTED_MODULE_6__ = __webpack_require__(48992);
var _blocked_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(81199);
var _plan_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(48720);
var _state_adopted_js__WEBPACK_IMPORTED_MODULE_3__ = __webpack_require__(56266);
var _state_database_ahead_js__WEBPACK_IMPORTED_MODULE_4__ = __webpack_require__(65656);
var _state_survivors_js__WEBPACK_IMPORTED_MODULE_5__ = __webpack_require__(19018);







const DOCS = 'docs/lost-quorum.md';
const recoveryOptions = (desired, observed) => {
	const survivors = (0,_state_survivors_js__WEBPACK_IMPORTED_MODULE_5__/* .survivorsOfLostQuorum */ .OZ)(desired, observed);
	if (survivors === undefined)
		return [];
	const { votersWithData, missing, unstarted } = survivors;
	const [newest, ...others] = votersWithData;
	const ahead = newest &&
		(0,_state_database_ahead_js__WEBPACK_IMPORTED_MODULE_4__/* .databaseAheadFinding */ ._)(desired, {
			survivor: newest,
			votersWithData,
			gone: unlistedMembers(survivors, observed),
		});
	const secondOption = `second option, if ${missing.length === 0 ? `${unstarted.join(' and ')} cannot be started` : 'the missing members are permanently lost'}`;
	return [
		losslessOption(survivors),
		...(ahead
			? [{ ...ahead, kind: 'option-restore-database', next: `${secondOption}: ${ahead.next}` }]
			: []),
		...(newest === undefined || ahead
			? []
			: [
				{
					kind: 'option-force-new-cluster',
					about: (0,_plan_js__WEBPACK_IMPORTED_MODULE_2__/* .aboutMembers */ .zp)(newest.member),
					problem: `holds the most recent data (${describeExtent(newest)})${others.map((entry) => describeComparison(entry, newest)).join('')}; a cluster rebuilt from it keeps all of that, and ${describeLostWrites(missing)}`,
					next: `${secondOption}: ${howToRebuild(newest.member, survivors, observed)}`,
				},
			]),
		{
			kind: 'option-restore-snapshot',
			about: _plan_js__WEBPACK_IMPORTED_MODULE_2__/* .ABOUT_CLUSTER */ .Dw,
			problem: 'restoring a snapshot loses everything that was written after it was taken',
			next: 'last option, if no member has usable data: see docs/restore.md',
		},
	];
};
const unlistedMembers = ({ missing }, { hosts }) => missing.filter((name) => !hosts.some((host) => host.member === name));
const losslessOption = ({ votersWithData, missing, unstarted, quorum }) => {
	const more = quorum - votersWithData.length;
	return missing.length === 0
		? {
			kind: 'option-start-added-member',
			about: _plan_js__WEBPACK_IMPORTED_MODULE_2__/* .ABOUT_CLUSTER */ .Dw,
			problem: `has no quorum of ${quorum}, because ${unstarted.join(' and ')} ${unstarted.length === 1 ? 'was' : 'were'} added and never started`,
			next: 'first option: start etcd there with the settings that etcdctl member add printed',
		}
		: {
			kind: 'option-bring-members-back',
			about: _plan_js__WEBPACK_IMPORTED_MODULE_2__/* .ABOUT_CLUSTER */ .Dw,
			problem: `has lost its quorum of ${quorum}; no write is lost if ${(0,_text_js__WEBPACK_IMPORTED_MODULE_6__/* .count */ .U9)(more, 'more member')} ${more === 1 ? 'comes' : 'come'} back with ${more === 1 ? 'its' : 'their'} data`,
			next: `first option: bring back the disk or host of ${missing.join(' or ')}, and start etcd there`,
		};
};
const describeLostWrites = (missing) => missing.length === 0 ? 'nothing is lost' : `writes that only ${missing.join(' and ')} had are lost`;
const withRecoveryOptions = (plan, desired, observed) => {
	const options = desired.operation === 'deploy' && desired.forceNewCluster === undefined
		? recoveryOptions(desired, observed)
		: [];
	if (options.length === 0 || (plan.kind === 'ready' && (0,_plan_js__WEBPACK_IMPORTED_MODULE_2__/* .bringsMembersBack */ .U1)(plan)))
		return plan;
	return plan.kind === 'blocked'
		? { ...plan, findings: [...plan.findings, ...options] }
		: (0,_blocked_js__WEBPACK_IMPORTED_MODULE_1__/* .blocked */ .Z5)('the cluster has lost its quorum', { findings: options });
};
const describeExtent = ({ last, revision }) => [
	last === undefined
		? 'the end of its log could not be read'
		: `log up to term ${last.term}, index ${last.index}`,
	...(revision === undefined ? [] : [`revision ${revision}`]),
].join('; ');
const describeComparison = (entry, newest) => `, ${(0,_state_survivors_js__WEBPACK_IMPORTED_MODULE_5__/* .hasNewerLog */ .yf)(newest, entry) ? 'ahead of' : 'level with'} ${entry.member} (${describeExtent(entry)})`;
const howToRebuild = (member, survivors, observed) => {
	const { clusterId } = survivors;
	const survivor = observed.hosts.find((host) => host.member === member);
	const config = survivor && (0,_etcd_settings_settings_js__WEBPACK_IMPORTED_MODULE_0__/* .unitSettings */ .Ys)(survivor)?.configFile;
	const why = config ? `etcd reads only ${config.path}` : survivor && (0,_state_adopted_js__WEBPACK_IMPORTED_MODULE_3__/* .whyNotForceable */ .ZA)(survivor);
	if (why !== undefined)
		return `rebuild it by hand, because ${why}; see docs/existing-clusters.md#rebuild-from-one-member`;
	const gone = unlistedMembers(survivors, observed);
	const inputs = gone.length === 0
		? `force-new-cluster: ${member} and confirm: ${clusterId}`
		: `force-new-cluster: ${member}, confirm: ${clusterId} and gone-members: ${gone.join(', ')}, and leave those members out of hosts`;
	return `deploy with ${inputs}; see ${DOCS}`;
};


/***/ }),

/***/ 68107:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {

__webpack_require__.d(__webpack_exports__, {
B: function() { return /* binding */ planStartAtNewAddress; },
j: function() { return /* binding */ stoppedMembersToMove; }
});
var _cluster_layout_policy_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(74133);
var _cluster_observed_js__WEBPACK_IMPORTED_MODULE_12__ = __webpack_require__(96556);
var _etcd_settings_settings_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(42445);
var _blocked_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(81199);
var _certificates_trust_js__WEBPACK_IMPORTED_MODULE_3__ = __webpack_require__(22618);
var _change_member_js__WEBPACK_IMPORTED_MODULE_4__ = __webpack_require__(74080);
var _change_quorum_js__WEBPACK_IMPORTED_MODULE_5__ = __webpack_require__(23623);
var _stages_planned_work_js__WEBPACK_IMPORTED_MODULE_6__ = __webpack_require__(32459);
var _stages_planners_js__WEBPACK_IMPORTED_MODULE_7__ = __webpack_require__(27191);
var _state_hosts_js__WEBPACK_IMPORTED_MODULE_10__ = __webpack_require__(7234);
var _state_survivors_js__WEBPACK_IMPORTED_MODULE_9__ = __webpack_require__(19018);
var _state_versions_js__WEBPACK_IMPORTED_MODULE_11__ = __webpack_require__(80572);
var _unsafe_start_js__WEBPACK_IMPORTED_MODULE_8__ = __webpack_require__(76668);













const stoppedMembersToMove = (desired, observed) => {
	const survivors = observed.cluster === undefined ? (0,_state_survivors_js__WEBPACK_IMPORTED_MODULE_9__/* .findSurvivors */ .jD)(desired, observed) : undefined;
	if (survivors === undefined || !(0,_state_survivors_js__WEBPACK_IMPORTED_MODULE_9__/* .hasDataForQuorum */ .dd)(survivors))
		return [];
	// A member that must not start at its old address must not start at a new one either.
	if ((0,_unsafe_start_js__WEBPACK_IMPORTED_MODULE_8__/* .unsafeStartFindings */ .p)(survivors, observed).length > 0)
		return [];
	if (desired.etcd.clusterState === 'new')
		return [];
	const { votersWithData, quorum } = survivors;
	const running = votersWithData.filter((entry) => (0,_state_hosts_js__WEBPACK_IMPORTED_MODULE_10__/* .hostOf */ .w)(observed, { name: entry.member }).process !== undefined);
	if (running.length + 1 < quorum)
		return [];
	return desired.members.flatMap((member) => {
		const offlineData = votersWithData.find((entry) => entry.member === member.name);
		const host = (0,_state_hosts_js__WEBPACK_IMPORTED_MODULE_10__/* .hostOf */ .w)(observed, member);
		const settings = host.process === undefined && (0,_cluster_layout_policy_js__WEBPACK_IMPORTED_MODULE_0__/* .policyOn */ .Gn)(host).setsAddresses ? (0,_etcd_settings_settings_js__WEBPACK_IMPORTED_MODULE_1__/* .unitSettings */ .Ys)(host) : undefined;
		if (offlineData === undefined || settings === undefined || (0,_etcd_settings_settings_js__WEBPACK_IMPORTED_MODULE_1__/* .isAtAddressesOf */ .z1)(settings, member))
			return [];
		const { memberId: id } = offlineData.of;
		// The newest data has the best member list.
		const row = votersWithData.flatMap(({ members }) => members).find((entry) => entry.id === id);
		return [{ member, listEntry: row ?? { ...UNLISTED, id, name: member.name }, isServing: false }];
	});
};
const UNLISTED = { peerUrls: [], clientUrls: [], isLearner: false };
const planStartAtNewAddress = (requested, observed, now) => {
	const [first] = stoppedMembersToMove(requested, observed);
	if (first === undefined)
		return undefined;
	const { member } = first;
	const version = (0,_state_versions_js__WEBPACK_IMPORTED_MODULE_11__/* .installedVersion */ .nU)((0,_state_hosts_js__WEBPACK_IMPORTED_MODULE_10__/* .hostOf */ .w)(observed, member));
	if (version === '')
		return undefined;
	const desired = { ...requested, release: { ...requested.release, version } };
	const trust = (0,_certificates_trust_js__WEBPACK_IMPORTED_MODULE_3__/* .checkTrust */ .R)(desired, observed.hosts, now);
	const change = (0,_change_member_js__WEBPACK_IMPORTED_MODULE_4__/* .memberChange */ .f)(desired, observed, member, { trust, now, moved: [first] });
	if (change.findings.length + trust.findings.length > 0)
		return undefined;
	const { findings, notes } = (0,_change_quorum_js__WEBPACK_IMPORTED_MODULE_5__/* .checkReadiness */ .Ll)(desired, observed, [change], {
		snapshotOn: undefined,
		rollingRestarts: 1,
	});
	if (findings.length > 0)
		return (0,_blocked_js__WEBPACK_IMPORTED_MODULE_2__/* .blocked */ .Z5)(`${member.name} cannot be started at its new address now`, { findings });
	const { clusterId } = (0,_state_survivors_js__WEBPACK_IMPORTED_MODULE_9__/* .findSurvivors */ .jD)(requested, observed);
	return {
		kind: 'ready',
		stages: (0,_stages_planners_js__WEBPACK_IMPORTED_MODULE_7__/* .planStages */ .VC)({ ..._stages_planned_work_js__WEBPACK_IMPORTED_MODULE_6__/* .NO_WORK */ .I, desired, observed, changes: [change], skipsVerify: true }),
		summary: `start ${member.name}, which is stopped, at ${member.address}, so that ${(0,_cluster_observed_js__WEBPACK_IMPORTED_MODULE_12__/* .clusterNamed */ .Q)(clusterId)} has its quorum again`,
		notes: [...notes, ...change.notes],
		units: [change.unit],
	};
};


/***/ }),

/***/ 44969:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {


// EXPORTS
__webpack_require__.d(__webpack_exports__, {
  gC: function() { return /* binding */ planStart; },
  nK: function() { return /* binding */ quorumShortfall; },
  EP: function() { return /* binding */ startedByDeploy; },
  dF: function() { return /* binding */ withAdviceToDeploy; }
});

// UNUSED EXPORTS: startFindings

var advised_command = __webpack_require__(81367);
var cluster_desired = __webpack_require__(90672);
var layout_policy = __webpack_require__(74133);
var cluster_observed = __webpack_require__(96556);
var paths = __webpack_require__(5778);
var src_text = __webpack_require__(48992);
var blocked = __webpack_require__(81199);
var alarms = __webpack_require__(86439);
var authentication = __webpack_require__(16905);
var checks = __webpack_require__(53671);
var identity = __webpack_require__(61591);
var links = __webpack_require__(19180);
var plan_findings = __webpack_require__(77913);
var adopted_limits = __webpack_require__(29333);
var adopted = __webpack_require__(47712);
var membership_change = __webpack_require__(93956);
var other_etcds = __webpack_require__(70640);
var other_services = __webpack_require__(81771);
var plan_plan = __webpack_require__(48720);
var planned_work = __webpack_require__(32459);
var planners = __webpack_require__(27191);
var state_hosts = __webpack_require__(7234);
var installation = __webpack_require__(34321);
var member_list = __webpack_require__(98872);
var state_survivors = __webpack_require__(19018);
var next_start = __webpack_require__(65304);
var cluster_version = __webpack_require__(98898);
var check_flag = __webpack_require__(78766);
var upgrade_rules = __webpack_require__(77559);
var settings = __webpack_require__(42445);
var differences = __webpack_require__(52851);
var state_adopted = __webpack_require__(56266);
var versions = __webpack_require__(80572);
;// CONCATENATED MODULE: ./src/plan/recovery/start-release.ts










const whyNeedsOtherRelease = ({ release }, observed, host) => {
	if (host.process !== undefined || host.damaged !== undefined)
		return undefined;
	const { next, cluster } = (0,versions/* releasesOf */.w0)(observed, host);
	if (!(0,next_start/* canReadData */.$h)(next, cluster))
		return `cannot read the data of ${(0,cluster_version/* minorOf */.Hs)(cluster)}`;
	// A package has upgraded the last member of the older minor version.
	const completesUpgrade = cluster !== '' &&
		next !== '' &&
		(0,versions/* currentVersionsOf */.u7)(observed).every((one) => (0,cluster_version/* compareMinors */.I2)(one, cluster) > 0);
	return completesUpgrade && (0,cluster_version/* minorOf */.Hs)(release.version) === (0,cluster_version/* minorOf */.Hs)(cluster)
		? `would complete the upgrade from ${(0,cluster_version/* minorOf */.Hs)(cluster)}`
		: undefined;
};
const chooseRelease = ({ release }, observed) => {
	const minor = (0,cluster_version/* minorOf */.Hs)((0,versions/* clusterVersionOf */.ut)(observed));
	const installed = observed.hosts.flatMap(({ releaseInBinDir }) => releaseInBinDir ?? []);
	const choices = [(0,versions/* currentVersionsOf */.u7)(observed), [release.version], installed].map((versions) => (0,cluster_version/* lowestVersion */.fN)(versions.filter((version) => (0,cluster_version/* minorOf */.Hs)(version) === minor)));
	return choices.find((version) => version !== '') ?? '';
};
const planReleaseForStart = (desired, observed, member) => {
	const host = (0,state_hosts/* hostOf */.w)(observed, member);
	const why = whyNeedsOtherRelease(desired, observed, host);
	if (why === undefined)
		return undefined;
	const { next: installed, cluster } = (0,versions/* releasesOf */.w0)(observed, host);
	const problem = `would start as etcd ${installed}, which ${why}`;
	const version = chooseRelease(desired, observed);
	if (version === '')
		return { findings: [unknownReleaseFinding(problem, (0,cluster_version/* minorOf */.Hs)(cluster))] };
	const item = { member: member.name, version, reason: `it ${problem}, so it gets ${version}` };
	if (!(0,state_adopted/* isAdopted */.YP)(host)) {
		const unit = { member: member.name, text: host.service.unit?.text ?? '' };
		const findings = unknownUnitFlagFindings(host, version);
		return findings.length > 0 ? { findings } : { work: { item, unit, files: [] }, findings };
	}
	const target = {
		...(0,cluster_desired/* desiredFor */.ER)(desired, member),
		layout: host.adopted.layout,
		release: { ...desired.release, version },
	};
	const { files, flags, findings } = planDropInForStart(target, member, host, installed, cluster);
	if (findings.length > 0)
		return { findings };
	// An existing drop-in may start the release in `bin-dir` already.
	const { dropIn = '', config } = files ?? {};
	const work = {
		item: { ...item, ...(files && { unit: true }) },
		unit: { member: member.name, text: dropIn, config, flags },
		files: files ? (0,differences/* dropInFileChanges */.Qk)(host, dropIn, config) : [],
	};
	return { work, findings };
};
const planDropInForStart = (target, member, host, installed, clusterVersion) => {
	const { args, clearsArgs, systemdSettings, ...etcd } = target.etcd;
	const unsetInputs = [...(target.unsetInputs ?? []), 'metrics-urls', 'local-http-listener'];
	const planWith = (flags) => (0,differences/* planDropIns */.z1)({ ...target, unsetInputs, etcd: { ...etcd, ...flags } }, member, host, installed, clusterVersion).requested;
	const isLost = host.adopted.override.unitText === undefined;
	const minimal = planWith({ args: args.filter(({ name }) => isLost && name === 'quota-backend-bytes') });
	return minimal.findings.length === 0 ? minimal : planWith({ args, ...(clearsArgs && { clearsArgs }) });
};
const unknownReleaseFinding = (problem, minor) => {
	const version = upgrade_rules/* BEST_PATCH */.Gd[minor];
	return {
		kind: 'release-unreachable',
		problem,
		next: `first deploy with version set to the ${minor} release that it last ran${version ? `, or to ${version}` : ''}`,
		...(version && { advice: { set: { version }, isFirst: true } }),
	};
};
const unknownUnitFlagFindings = (host, version) => ((0,settings/* unitSettings */.Ys)(host)?.all ?? []).flatMap(({ name, value = '', from }) => {
	const why = from === 'flag' ? (0,check_flag/* whyFlagUnknown */.RD)(version, { name, value }) : undefined;
	if (why === undefined)
		return [];
	const problem = `needs etcd ${version} to read its data, but --${name} in its unit ${why}`;
	return { kind: 'flag-unknown-to-release', problem, next: 'remove that flag there, and run again' };
});

var unsafe_start = __webpack_require__(76668);
;// CONCATENATED MODULE: ./src/plan/recovery/stopped.ts



























const startFindings = (requested, observed, member, host) => {
	const desired = { ...requested, layout: (0,installation/* layoutOn */.Ob)(host, requested.layout) };
	// Without a unit, the data that was found may be that of another service.
	const conflicts = host.service.loadState === 'not-found' ? (0,other_services/* otherServiceFindings */.Q)(desired, member, host) : [];
	const blockers = conflicts.length > 0 ? conflicts : missingUnitOrBinaryFindings(desired, host);
	if (blockers.length > 0)
		return blockers;
	const release = planReleaseForStart(requested, observed, member);
	return [
		...((0,layout_policy/* policyOn */.Gn)(host).setsDirectories
			? (0,identity/* memberIdentityFindings */.Bp)(desired, member, host, /* isListKnown */ true)
			: incompleteDataFindings(desired, host)),
		...(release?.findings ?? []),
		...(0,checks/* checkHost */.RC)({
			desired,
			observed,
			host,
			tasks: new Set(['start', ...(0,plan_findings/* when */.z)(release !== undefined, 'install')]),
		}),
	];
};
const incompleteDataFindings = ({ layout }, { dataIdentity, dataDir }) => (0,plan_findings/* when */.z)(dataIdentity === undefined || dataDir.empty, {
	kind: 'data-missing',
	problem: `holds no member data in ${layout.dataDir}`,
	next: 'bring its disk back (is it mounted?)',
});
const missingUnitOrBinaryFindings = ({ layout }, { service, binaries }) => [
	...(0,plan_findings/* when */.z)(service.loadState === 'not-found', {
		kind: 'unit-missing',
		problem: `has no ${(0,paths/* unitName */.Cq)(layout)}, so nothing there can start its member`,
		next: `restore that unit from a backup, or copy it from another member and change name and addresses; then run ${(0,advised_command/* shell */.vf) `systemctl daemon-reload`}`,
	}),
	...(0,plan_findings/* when */.z)(binaries.etcd === undefined, {
		kind: 'binary-missing',
		problem: `has no ${(0,paths/* toolPath */.Ou)(layout, 'etcd')}`,
		next: 'install the release that its member last ran',
	}),
];
const planStart = (desired, observed, now) => {
	const decision = decideStart(desired, observed, now);
	if (decision?.kind !== 'start')
		return decision?.plan;
	const { clusterId, members, reason } = decision;
	const releases = members.map((member) => planReleaseForStart(desired, observed, member)?.work);
	const stopped = members.map(({ name }, index) => releases[index]?.item ?? { member: name, reason });
	const files = releases.flatMap((work) => work?.files ?? []);
	const warnings = (0,alarms/* alarmsAfterRepair */.A)(observed.cluster);
	return {
		kind: 'ready',
		clusterId,
		units: releases.flatMap((work) => work?.unit ?? []),
		...(files.length > 0 && { files }),
		stages: (0,planners/* planStages */.VC)({ ...planned_work/* NO_WORK */.I, desired, observed, stopped, skipsVerify: true }),
		summary: `start ${(0,src_text/* count */.U9)(members.length, 'stopped member')} of ${(0,cluster_observed/* clusterNamed */.Q)(clusterId)}`,
		shortSummary: `start ${(0,src_text/* count */.U9)(members.length, 'stopped member')}`,
		...(warnings.length > 0 && { warnings }),
	};
};
const withAdviceToDeploy = (plan, desired, observed, now) => {
	if (plan.kind !== 'blocked')
		return plan;
	const names = startedByDeploy(desired, observed, now);
	const wouldBeStarted = ({ about, down }) => down === true && about.kind === 'members' && about.names.every((name) => names.includes(name));
	return {
		...plan,
		findings: plan.findings.map((finding) => wouldBeStarted(finding)
			? { ...finding, next: 'the deploy operation starts it with its data', advice: plan_plan/* DEPLOY_FIRST_ADVICE */.kN }
			: finding),
	};
};
const startedByDeploy = (desired, observed, now) => {
	// A deploy needs every host in hosts.
	const isObserved = ({ name }) => observed.hosts.some(({ member }) => member === name);
	if (!(0,cluster_desired/* stayingAndLeavingMembers */.KB)(desired).every(isObserved))
		return [];
	const decision = decideStart(desired, observed, now);
	if (decision?.kind === 'blocked')
		return [];
	const candidates = blocksRestarts(desired, observed) ? [] : desired.members;
	return (decision?.members ?? startableMembers(desired, observed, candidates, now)).map(({ name }) => name);
};
const decideStart = (desired, observed, now) => {
	if (desired.etcd.clusterState === 'new' || hasConflictingEtcd(desired, observed))
		return undefined;
	const survivors = (0,state_survivors/* findSurvivors */.jD)(desired, observed); // Undefined if there is a quorum, or no readable data.
	return survivors === undefined
		? (decideStartBeforeReplacement(desired, observed, now) ??
			decideStartWithoutRestart(desired, observed, now))
		: decideStartWithoutQuorum(desired, observed, survivors, now);
};
const hasConflictingEtcd = (desired, observed) => (0,cluster_desired/* stayingAndLeavingMembers */.KB)(desired).some((member) => (0,other_etcds/* runningOtherEtcds */.T1)(desired, member, (0,state_hosts/* hostOf */.w)(observed, member)).some(other_etcds/* conflictsWithMember */._r));
const isStopped = ({ process }) => process === undefined;
const quorumShortfall = (desired, observed, now) => {
	const survivors = (0,state_survivors/* findSurvivors */.jD)(desired, observed);
	if (survivors === undefined)
		return undefined;
	const waiting = usableVoters(desired, observed, survivors, now).filter(({ host }) => !isStopped(host));
	return { quorum: survivors.quorum, waiting: waiting.length };
};
const usableVoters = (desired, observed, { votersWithData }, now) => (0,cluster_desired/* stayingAndLeavingMembers */.KB)(desired)
	.map((member) => ({ member, host: (0,state_hosts/* hostOf */.w)(observed, member) }))
	.filter(({ member, host }) => {
	const offlineData = votersWithData.find((entry) => entry.member === member.name);
	// `votersWithData` always includes the host with the newest data, even if its member was removed.
	const votes = offlineData !== undefined &&
		(offlineData.members.length === 0 ||
			offlineData.members.some(({ id }) => id === offlineData.of.memberId));
	return votes && !(0,links/* hasUnusableCertificate */.pf)(host, observed.hosts, now);
});
const decideStartWithoutQuorum = (desired, observed, survivors, now) => {
	const isAnyStopped = survivors.votersWithData.some(({ member }) => observed.hosts.some((host) => host.member === member && isStopped(host)));
	if (!(0,state_survivors/* hasDataForQuorum */.dd)(survivors) || !isAnyStopped)
		return undefined;
	const { clusterId, quorum } = survivors;
	const unsafe = [
		...(0,unsafe_start/* unsafeStartFindings */.p)(survivors, observed),
		...(0,adopted_limits/* unlistedVoterFindings */.D)(desired, observed, survivors),
	];
	if (unsafe.length > 0)
		return { kind: 'blocked', plan: (0,blocked/* blocked */.Z5)(NOT_STARTED, { findings: unsafe }) };
	const voters = usableVoters(desired, observed, survivors, now);
	const waiting = voters.filter(({ host }) => !isStopped(host));
	const stopped = voters
		.filter(({ host }) => isStopped(host))
		.map(({ member, host }) => ({ member, findings: startFindings(desired, observed, member, host) }));
	const members = stopped.flatMap(({ member, findings }) => (findings.length === 0 ? [member] : []));
	if (waiting.length + members.length >= quorum) {
		const reason = `stopped, with its data; the cluster has no quorum: ${quorum} of its members must run`;
		return members.length === 0 ? undefined : { kind: 'start', clusterId, members, reason };
	}
	// New certificates may bring back the others.
	if (waiting.length + stopped.length < quorum)
		return undefined;
	const findings = stopped.flatMap((entry) => (0,plan_findings/* withSubject */.t)((0,plan_plan/* aboutMembers */.zp)(entry.member.name), entry.findings));
	return { kind: 'blocked', plan: (0,blocked/* blocked */.Z5)(NOT_STARTED, { findings }) };
};
const NOT_STARTED = 'the cluster is stopped, and its members cannot be started now';
const decideStartBeforeReplacement = (desired, observed, now) => {
	const { cluster, hosts } = observed;
	const change = cluster && (0,membership_change/* membershipChange */.pA)(desired, observed);
	if (change === undefined || change.findings.length > 0)
		return undefined;
	// A starting member could not connect to members whose certificates are rejected. Those are renewed first.
	if (hosts.some((host) => !isStopped(host) && (0,links/* hasUnusableCertificate */.pf)(host, hosts, now)))
		return undefined;
	const { staying, joining, leaving } = change;
	const hasLostMember = joining.some(({ replaces, addedId }) => replaces?.isListed === true || addedId !== undefined) ||
		leaving.some(({ isListed, isServing }) => isListed && !isServing);
	const members = startableMembers(desired, observed, staying, now);
	const reason = 'stopped, with its data; others are replaced or removed only while it serves';
	return hasLostMember && members.length > 0
		? { kind: 'start', clusterId: cluster.clusterId, members, reason }
		: undefined;
};
const blocksRestarts = (desired, observed) => (0,checks/* restartFindings */.Es)(desired, observed).length > 0;
const decideStartWithoutRestart = (desired, observed, now) => {
	const { cluster, hosts } = observed;
	const hasUnconfirmedChange = hosts.some(({ unconfirmed }) => unconfirmed); // It may yet be rolled back.
	const spansSeveralClusters = cluster?.elsewhere !== undefined;
	if (cluster === undefined || spansSeveralClusters || hasUnconfirmedChange)
		return undefined;
	const isBlocked = blocksRestarts(desired, observed);
	const stopped = desired.members.filter((member) => {
		const host = (0,state_hosts/* hostOf */.w)(observed, member);
		const isVoter = (0,member_list/* findListedMember */.TB)(cluster, member.peerUrl)?.isLearner === false;
		return ((isBlocked ||
			(!(0,layout_policy/* policyOn */.Gn)(host).managesService && host.service.activeState === 'inactive') ||
			whyNeedsOtherRelease(desired, observed, host)) &&
			isVoter &&
			isStopped(host) &&
			(0,adopted/* unverifiedMemberFindings */.uP)(observed, [member]).length === 0);
	});
	if (stopped.length === 0)
		return undefined;
	const mismatches = (0,membership_change/* membershipChange */.pA)(desired, observed)?.findings ?? (0,member_list/* membershipDifferences */.j6)(desired, cluster);
	const members = mismatches.length > 0 ? [] : startableMembers(desired, observed, stopped, now);
	const reason = 'stopped, with its data; it is started with its current configuration';
	return members.length > 0 ? { kind: 'start', clusterId: cluster.clusterId, members, reason } : undefined;
};
const startableMembers = (desired, observed, members, now) => {
	const mayBeCorrupt = observed.cluster?.alarms?.some(({ alarm }) => alarm !== 'NOSPACE');
	if (observed.cluster === undefined || mayBeCorrupt || (0,authentication/* authenticationFindings */.NJ)(observed).length > 0)
		return [];
	return members.filter((member) => {
		const host = (0,state_hosts/* hostOf */.w)(observed, member);
		return (isStopped(host) &&
			!(0,links/* hasUnusableCertificate */.pf)(host, observed.hosts, now) &&
			(0,identity/* foreignDataFindings */.jJ)(desired, member, host, observed.cluster).length === 0 &&
			startFindings(desired, observed, member, host).length === 0);
	});
};


/***/ }),

/***/ 76668:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {

__webpack_require__.d(__webpack_exports__, {
p: function() { return /* binding */ unsafeStartFindings; }
});
var _cluster_member_js__WEBPACK_IMPORTED_MODULE_3__ = __webpack_require__(16918);
var _cluster_observed_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(96556);
var _findings_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(77913);
var _plan_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(48720);




const unsafeStartFindings = (survivors, { offlineData = [] }) => {
	const { otherClusters, answeringOutsiders, clusterId } = survivors;
	const rivalNames = membersOfRivalQuorum(survivors, offlineData);
	const unknownNames = membersUnknownToOthers(survivors);
	return [
		...otherClusters.map(({ member, of }) => ({
			kind: 'data-of-other-cluster',
			about: (0,_plan_js__WEBPACK_IMPORTED_MODULE_0__/* .aboutMembers */ .zp)(member),
			problem: `has data of a different cluster, ${(0,_cluster_observed_js__WEBPACK_IMPORTED_MODULE_1__/* .clusterNamed */ .Q)(of.clusterId)}, and the other hosts have data of ${(0,_cluster_observed_js__WEBPACK_IMPORTED_MODULE_1__/* .clusterNamed */ .Q)(clusterId)}`,
			next: 'leave its host out of hosts',
		})),
		...answeringOutsiders.map((name) => ({
			kind: 'unlisted-member-answers',
			about: (0,_plan_js__WEBPACK_IMPORTED_MODULE_0__/* .aboutMembers */ .zp)(name),
			problem: 'is a member of this cluster, is not in hosts, and its peer address answers: it may serve with others that have replaced the members in hosts',
			next: 'add its host to hosts, so that it can be queried; if something else answers there, stop that',
		})),
		...unknownNames.map((name) => ({
			kind: 'data-of-unstarted-member',
			about: (0,_plan_js__WEBPACK_IMPORTED_MODULE_0__/* .aboutMembers */ .zp)(name),
			problem: 'has data, but according to most other members it has never started: they bootstrapped the cluster again without this data, and starting it would mix the data of both clusters',
			next: 'decide which data to keep, stop etcd on the hosts of the other data, move that data elsewhere, and run again',
		})),
		...(0,_findings_js__WEBPACK_IMPORTED_MODULE_2__/* .when */ .z)(rivalNames.length > 0, {
			kind: 'split-cluster',
			about: (0,_plan_js__WEBPACK_IMPORTED_MODULE_0__/* .aboutMembers */ .zp)(...rivalNames),
			problem: `could serve without ${survivors.votersWithData.map(({ member }) => member).join(', ')}, whose newer data does not list them as members: the cluster was split, and there are two versions of the data`,
			next: 'decide which version to keep, stop etcd on the hosts of the other data, move that data elsewhere, and run again',
		}),
	];
};
const recordsStartOf = ({ members, published: startedIds = [] }, memberId) => startedIds.includes(memberId) ||
	members.some(({ id, clientUrls }) => id === memberId && clientUrls.length > 0);
const membersUnknownToOthers = ({ votersWithData }) => votersWithData
	.filter((candidate) => {
	const { memberId } = candidate.of;
	// A member publishes its client URLs once it is up. A peer that was down may have missed that, so the
	// peers are counted.
	const peers = votersWithData.filter(({ members }) => members.some(({ id }) => id === memberId));
	const sawStart = peers.filter((data) => recordsStartOf(data, memberId));
	const missedStart = peers.filter((data) => !sawStart.includes(data));
	// Members of the second bootstrap have recorded each other's start.
	const knowEachOther = missedStart.every((one) => missedStart.every(({ of }) => recordsStartOf(one, of.memberId)));
	return sawStart.includes(candidate) && knowEachOther && missedStart.length >= sawStart.length;
})
	.map(({ member }) => member);
const membersOfRivalQuorum = ({ votersWithData, clusterId }, offlineData) => {
	const dropped = offlineData.filter((entry) => entry.of.clusterId === clusterId && !votersWithData.includes(entry));
	const voterIds = ({ members }) => members
		.flatMap(({ id, isLearner }) => (isLearner ? [] : [id]))
		.sort()
		.join();
	return dropped
		.filter((entry) => {
		const voters = voterIds(entry).split(',');
		const agreeing = dropped.filter((other) => voterIds(other) === voterIds(entry) && voters.includes(other.of.memberId));
		return voters.includes(entry.of.memberId) && agreeing.length >= (0,_cluster_member_js__WEBPACK_IMPORTED_MODULE_3__/* .quorumOf */ .NI)(voters.length);
	})
		.map(({ member }) => member);
};


/***/ }),

/***/ 63582:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {

__webpack_require__.d(__webpack_exports__, {
F: function() { return /* binding */ refuseRolloutAfterCrash; },
S: function() { return /* binding */ versionBeforeUpgrade; }
});
var _cluster_roll_history_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(2544);
var _cluster_version_js__WEBPACK_IMPORTED_MODULE_5__ = __webpack_require__(98898);
var _blocked_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(81199);
var _plan_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(48720);
var _stage_js__WEBPACK_IMPORTED_MODULE_4__ = __webpack_require__(74445);
var _state_hosts_js__WEBPACK_IMPORTED_MODULE_7__ = __webpack_require__(7234);
var _state_versions_js__WEBPACK_IMPORTED_MODULE_6__ = __webpack_require__(80572);
var _staged_settings_js__WEBPACK_IMPORTED_MODULE_3__ = __webpack_require__(21745);








const refuseRolloutAfterCrash = (step, runDesired, observed) => {
	const { plan } = step;
	if (plan.kind === 'blocked' || (0,_stage_js__WEBPACK_IMPORTED_MODULE_4__/* .stagesBeforeReplan */ .tX)(plan.stages).length < plan.stages.length)
		return step;
	// A rollback is never refused. A leaving member that is down is ignored, because it cannot be restarted.
	const isRelevant = ({ member, version }) => !(0,_cluster_version_js__WEBPACK_IMPORTED_MODULE_5__/* .isDowngrade */ .qk)([version], runDesired.release.version) &&
		(runDesired.members.some(({ name }) => name === member) ||
			observed.cluster?.statuses?.some((status) => status.member === member) === true);
	const upgraded = (observed.histories ?? [])
		.filter(isRelevant)
		.flatMap((history) => asUpgradedMember(history, plan, observed) ?? []);
	const reconfigured = reconfiguredMembers(plan, runDesired, observed).filter(({ history }) => isRelevant(history));
	const findingsOf = (members) => members.flatMap((changed) => crashFindings(changed, plan, observed));
	const refusal = (0,_blocked_js__WEBPACK_IMPORTED_MODULE_1__/* .blockedIfAny */ .mV)('the upgrade cannot continue', findingsOf(upgraded)) ??
		(0,_blocked_js__WEBPACK_IMPORTED_MODULE_1__/* .blockedIfAny */ .mV)('the rollout cannot continue', findingsOf(reconfigured));
	if (refusal)
		return { ...step, plan: refusal };
	const partialHistories = [...upgraded, ...reconfigured].flatMap(({ history }) => history.isPartial ? `${history.member}: ${(0,_cluster_roll_history_js__WEBPACK_IMPORTED_MODULE_0__/* .describeCrashes */ .xN)(history)}` : []);
	const warnings = [...(plan.warnings ?? []), ...new Set(partialHistories)];
	return partialHistories.length === 0 ? step : { ...step, plan: { ...plan, warnings } };
};
const asUpgradedMember = (history, plan, observed) => {
	const { upgrade, rollout, stages, completesUpgrade } = plan;
	const { member, version } = history;
	const changedMember = (previous) => ({
		history,
		change: 'the upgrade',
		rollBack: (0,_cluster_roll_history_js__WEBPACK_IMPORTED_MODULE_0__/* .rollBackVersion */ .RJ)(previous),
	});
	const previous = upgrade && versionBeforeUpgrade(upgrade);
	if (upgrade && previous !== undefined) {
		// A crashed member that was replaced with the old version may be upgraded again, if `stop-after` spares
		// all others. But a scheduled deploy must not undo somebody's rollback.
		const upgradesNoOther = (0,_staged_settings_js__WEBPACK_IMPORTED_MODULE_3__/* .membersWithNewVersion */ .ep)(plan).every((name) => name === member && !history.isUndone);
		if (rollout && upgradesNoOther)
			return undefined;
		if (version === upgrade.to)
			return changedMember(previous);
		// The requested version may be the fix, so the crashes block only if all members run the crashed one.
		return upgrade.from.every((other) => other.version === version) ? changedMember() : undefined;
	}
	const { statuses = [] } = observed.cluster ?? {};
	const oldest = (0,_cluster_version_js__WEBPACK_IMPORTED_MODULE_5__/* .lowestVersion */ .fN)(statuses.map((status) => status.version));
	// The step may remove the last old member. Without a leader, or if the upgrade may be complete already,
	// there is no rollback to protect.
	const makesUpgradeFinal = completesUpgrade !== undefined &&
		!completesUpgrade.isMinorGuessed &&
		statuses.some(({ isLeader }) => isLeader);
	if (makesUpgradeFinal)
		return changedMember(version === oldest ? `the previous ${completesUpgrade.from} release` : oldest);
	// A removal must neither discard an upgraded member's history, nor complete a patch upgrade.
	const removed = voluntaryRemovals(plan, observed);
	const leavesNoOldMember = (0,_stage_js__WEBPACK_IMPORTED_MODULE_4__/* .membersIn */ .Jp)(stages, 'join').length === 0 &&
		statuses.every((status) => status.version !== oldest || removed.includes(status.member));
	return version !== oldest && removed.length > 0 && (removed.includes(member) || leavesNoOldMember)
		? changedMember(oldest)
		: undefined;
};
const voluntaryRemovals = ({ stages }, observed) => isAnyStatusMissing(observed) ? [] : (0,_stage_js__WEBPACK_IMPORTED_MODULE_4__/* .membersIn */ .Jp)(stages, 'remove');
const isAnyStatusMissing = ({ cluster }) => cluster?.statuses === undefined || cluster.statuses.length < cluster.members.length;
const reconfiguredMembers = (plan, runDesired, observed) => {
	const updated = (0,_staged_settings_js__WEBPACK_IMPORTED_MODULE_3__/* .membersWithSettingsToRollOut */ .Lz)(plan, observed, runDesired.etcd.args);
	const removed = voluntaryRemovals(plan, observed);
	const staying = runDesired.members.map(({ name }) => name);
	// A removal counts only if the member has a requested flag that others lack. Otherwise it is a rollback.
	const updatedAndRemoved = (observed.settingsHistories ?? []).filter(({ member, state }) => state === 'staged' &&
		removed.includes(member) &&
		(0,_staged_settings_js__WEBPACK_IMPORTED_MODULE_3__/* .hasFlagThatOthersLack */ .C9)(observed, member, staying, runDesired.etcd.args));
	return [...new Set([...updated, ...updatedAndRemoved])].map((history) => ({
		history,
		change: 'its settings changed',
		rollBack: _cluster_roll_history_js__WEBPACK_IMPORTED_MODULE_0__/* .ROLL_BACK_SETTINGS */ .i_,
	}));
};
const crashFindings = ({ history, change, rollBack }, plan, observed) => {
	const { member, version, crashes = 0, unread: readError } = history;
	const about = (0,_plan_js__WEBPACK_IMPORTED_MODULE_2__/* .aboutMembers */ .zp)(member);
	if (readError !== undefined)
		return [{ kind: 'crashes-unknown', about, problem: readError, next: 'run again once its host responds' }];
	if (crashes === 0)
		return [];
	const what = history.isUndone
		? `etcd has crashed since the upgrade to ${version}, which was undone on its host`
		: `etcd ${version} has crashed since ${change}`;
	const problem = `${what}: ${(0,_cluster_roll_history_js__WEBPACK_IMPORTED_MODULE_0__/* .describeCrashes */ .xN)(history)}`;
	return [{ kind: 'crashed-since-change', about, problem, ...crashRemedy(member, rollBack, plan, observed) }];
};
const crashRemedy = (member, rollBack, plan, observed) => {
	const next = (0,_cluster_roll_history_js__WEBPACK_IMPORTED_MODULE_0__/* .crashAdvice */ .M1)(member, rollBack);
	const whyUnsafe = (0,_state_versions_js__WEBPACK_IMPORTED_MODULE_6__/* .whyStartIsUnsafe */ .fR)(observed, (0,_state_hosts_js__WEBPACK_IMPORTED_MODULE_7__/* .hostOf */ .w)(observed, { name: member }));
	const first = isAnyStatusMissing(observed)
		? 'start the members that are down'
		: whyUnsafe && `repair ${member}, which ${whyUnsafe}`;
	if (first === undefined)
		return { next, advice: _cluster_roll_history_js__WEBPACK_IMPORTED_MODULE_0__/* .ACCEPT_CRASH */ .nR };
	if (plan.completesUpgrade?.removed.length)
		return {
			next: `find the cause in the journal of ${member}; then roll back by ${rollBack} and removing stop-after, and repeat the upgrade once all members are up`,
			advice: { set: { 'stop-after': '' }, asBefore: ['version'], isFirst: true },
		};
	return {
		next: `first deploy with stop-after 0 to ${first}; ${next}`,
		advice: { set: { 'stop-after': '0' }, isFirst: true },
	};
};
const versionBeforeUpgrade = ({ from, to }) => {
	const versions = from.map(({ version }) => version);
	return (0,_cluster_version_js__WEBPACK_IMPORTED_MODULE_5__/* .isDowngrade */ .qk)(versions, to) ? undefined : versions.find((version) => version !== '' && version !== to);
};


/***/ }),

/***/ 21745:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {

__webpack_require__.d(__webpack_exports__, {
C8: function() { return /* binding */ hasStagedSettings; },
C9: function() { return /* binding */ hasFlagThatOthersLack; },
CM: function() { return /* binding */ historiesOfUpdatedMembers; },
Lz: function() { return /* binding */ membersWithSettingsToRollOut; },
Uj: function() { return /* binding */ joinsDuringRollout; },
_L: function() { return /* binding */ changesToRecord; },
_c: function() { return /* binding */ membersWithNewUnit; },
dZ: function() { return /* binding */ followsUnrecordedEnd; },
ep: function() { return /* binding */ membersWithNewVersion; },
u0: function() { return /* binding */ endsStagedSettings; },
vz: function() { return /* binding */ membersRestartedFor; }
});
var _cluster_desired_js__WEBPACK_IMPORTED_MODULE_3__ = __webpack_require__(90672);
var _etcd_settings_settings_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(42445);
var _stage_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(74445);
var _state_installation_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(34321);
/*
 * Settings are "staged" while `stop-after` has given them to only some members. Units cannot show that,
 * because a member also differs from the others before a rollback, and after a manual edit. So a restart
 * records in the journal that its settings are staged, and the run that ends the rollout records the end on
 * every host.
 */




const membersRestartedFor = (stages, cause) => stages.flatMap((stage) => stage.kind === 'roll'
	? stage.items.filter(({ parts: causes }) => causes.includes(cause)).map(({ member }) => member)
	: []);
const membersWithNewUnit = (stages) => [
	...membersRestartedFor(stages, 'unit'),
	...membersRestartedFor(stages, 'layout'),
	...(0,_stage_js__WEBPACK_IMPORTED_MODULE_2__/* .membersIn */ .Jp)(stages, 'relocate'),
];
const membersRestartedForSettings = (stages) => membersRestartedFor(stages, 'unit').filter((member) => !membersRestartedFor(stages, 'release').includes(member));
const membersWithNewVersion = ({ stages, rollout, upgrade }) => (0,_stage_js__WEBPACK_IMPORTED_MODULE_2__/* .membersIn */ .Jp)(stages, 'roll').filter((name) => membersRestartedFor(stages, 'release').includes(name) ||
	(!rollout?.remaining.includes(name) &&
		upgrade?.from.some(({ member, version }) => member === name && version !== upgrade.to)));
const isStaged = ({ state }) => state === 'staged';
const historiesOfUpdatedMembers = ({ hosts, settingsHistories: histories = [] }, next, later = []) => {
	const notReached = histories.filter((history) => next.includes(history.member) && !isStaged(history));
	return histories.filter(({ member, state, upgradedAgoMs: settingsAgeMs = 0 }) => {
		if (state === 'staged')
			return notReached.length > 0;
		const isUpToDate = !next.includes(member) && !later.includes(member);
		const isUntouched = hosts.some((host) => host.member === member && (0,_state_installation_js__WEBPACK_IMPORTED_MODULE_1__/* .installationOn */ .ae)(host).isUntouched);
		// If the journal does not show whether a member's settings are staged, their age decides: a rollout has
		// given it newer settings than a member that is still waiting.
		const wasChangedLater = notReached.some((other) => (other.upgradedAgoMs ?? Infinity) > settingsAgeMs);
		return state === 'unknown' && isUpToDate && !isUntouched && wasChangedLater;
	});
};
const hasFlagThatOthersLack = ({ hosts }, member, others, requested) => {
	const has = (name, flag) => hosts.some((host) => host.member === name && (0,_cluster_desired_js__WEBPACK_IMPORTED_MODULE_3__/* .lastFlag */ .p3)((0,_etcd_settings_settings_js__WEBPACK_IMPORTED_MODULE_0__/* .currentFlags */ .T7)(host), flag.name) === flag.value);
	return requested.some((flag) => has(member, flag) && others.some((other) => !has(other, flag)));
};
const membersWithSettingsToRollOut = ({ stages, rollout }, observed, requested) => {
	const changing = membersWithNewUnit(stages);
	const outdated = [...changing, ...(rollout?.remaining ?? [])];
	const updated = historiesOfUpdatedMembers(observed, membersRestartedForSettings(stages), outdated);
	return (observed.settingsHistories ?? []).filter((history) => {
		if (updated.includes(history) && !outdated.includes(history.member))
			return true;
		// A staged member that changes again is being rolled back or fixed. It still counts if it already has a
		// requested flag that this step gives to another member.
		return isStaged(history) && hasFlagThatOthersLack(observed, history.member, changing, requested);
	});
};
const hasStagedSettings = (plan, { settingsHistories = [] }) => membersRestartedFor(plan.stages, 'unit').length > 0 &&
	(plan.rollout !== undefined || settingsHistories.some(isStaged));
const joinsDuringRollout = ({ stopAfter }, { settingsHistories = [] }) => stopAfter !== undefined || settingsHistories.some(isStaged);
const endsStagedSettings = (plan, observed) => plan.rollout === undefined && hasStagedSettings(plan, observed);
const followsUnrecordedEnd = ({ stages, rollout }, observed, requested) => {
	const { settingsHistories: histories = [] } = observed;
	const changing = membersRestartedForSettings(stages);
	const members = histories.map(({ member }) => member);
	return (rollout?.updated.length === 0 &&
		changing.length > 0 &&
		histories.some(isStaged) &&
		histories.every((history) => isStaged(history) || changing.includes(history.member)) &&
		// A rollout whose flag is still on its way to other members has not ended.
		!members.some((member) => hasFlagThatOthersLack(observed, member, members, requested)));
};
const changesToRecord = (plan, observed, member) => {
	if (membersWithNewVersion(plan).includes(member))
		return ['version'];
	if (!membersRestartedFor(plan.stages, 'unit').includes(member))
		return [];
	return [hasStagedSettings(plan, observed) ? 'staged-settings' : 'settings'];
};


/***/ }),

/***/ 50295:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {

__webpack_require__.d(__webpack_exports__, {
AC: function() { return /* binding */ downServiceFindings; },
Ar: function() { return /* binding */ adviceOnServicesDown; },
Ew: function() { return /* binding */ otherEtcdUnits; },
HT: function() { return /* binding */ neighbourRemarks; },
c4: function() { return /* binding */ disabledServiceFindings; },
so: function() { return /* binding */ neighbourFindings; }
});
/* unused harmony export unwantedServicesFile */
var _advised_command_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(81367);
var _cluster_desired_js__WEBPACK_IMPORTED_MODULE_7__ = __webpack_require__(90672);
var _cluster_group_by_js__WEBPACK_IMPORTED_MODULE_5__ = __webpack_require__(47891);
var _cluster_paths_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(5778);
var _message_js__WEBPACK_IMPORTED_MODULE_8__ = __webpack_require__(9568);
var _findings_js__WEBPACK_IMPORTED_MODULE_6__ = __webpack_require__(77913);
var _plan_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(48720);
var _stages_restart_turns_js__WEBPACK_IMPORTED_MODULE_3__ = __webpack_require__(95969);
var _warnings_dependents_js__WEBPACK_IMPORTED_MODULE_4__ = __webpack_require__(13817);









const otherEtcdUnits = ({ otherRunningEtcds }) => [
	...new Set(otherRunningEtcds.flatMap(({ unit, container, byHand }) => unit.endsWith('.service') && container === undefined && !byHand ? unit : [])),
];
const neighbourFindings = ({ hosts, boots = [] }, rebooted) => {
	const sharedHosts = (0,_cluster_group_by_js__WEBPACK_IMPORTED_MODULE_5__/* .groupBy */ .$)(boots, ({ bootId }) => bootId)
		.map((sameBoot) => hosts.flatMap(({ member }) => (sameBoot.some((one) => one.member === member) ? member : [])))
		.filter((names) => names.length > 1 && names.some((name) => rebooted.includes(name)));
	const unitsToBeStopped = hosts.filter(({ member }) => rebooted.includes(member)).flatMap(otherEtcdUnits);
	return [
		...sharedHosts.sort().map((names) => ({
			kind: 'members-share-host',
			about: (0,_plan_js__WEBPACK_IMPORTED_MODULE_2__/* .aboutMembers */ .zp)(...names),
			problem: 'have the same boot ID, so one reboot would stop them together',
			next: 'give each member a machine of its own, or use the restart operation',
		})),
		...hosts.flatMap(({ member, otherStoppedEtcds = [] }) => otherStoppedEtcds
			.filter(({ name, enabled }) => enabled && unitsToBeStopped.includes(name))
			.map(({ name }) => ({
			kind: 'other-cluster-member-down',
			about: (0,_plan_js__WEBPACK_IMPORTED_MODULE_2__/* .aboutMembers */ .zp)(member),
			problem: `${(0,_warnings_dependents_js__WEBPACK_IMPORTED_MODULE_4__/* .listUnits */ .EN)([name])} is down there, and its cluster would lose a further member with a reboot`,
			next: 'start it, or disable it if it is no longer a member',
		}))),
	];
};
const unwantedServicesFile = (serviceName) => `${_cluster_paths_js__WEBPACK_IMPORTED_MODULE_1__/* .STATE_DIR */ .e$}/${serviceName}/reboot-without`;
const adviceOnServicesDown = (serviceName) => `read the journal of each there (${(0,_advised_command_js__WEBPACK_IMPORTED_MODULE_0__/* .shell */ .vf) `journalctl -b -u UNIT`}) and start it, and enable it if it is not; if one is not wanted any more, run there as root: ${(0,_advised_command_js__WEBPACK_IMPORTED_MODULE_0__/* .shell */ .vf) `echo UNIT >>${unwantedServicesFile(serviceName)}`}`;
const isStartedByRun = ({ service }, unit) => [...(service.dependents ?? []), ...(service.notedDependents ?? [])].includes(unit);
const disabledServiceFindings = ({ roll }, host, { services }) => {
	const units = services.flatMap(({ unit, start }) => start === 'manual' && !isStartedByRun(host, unit) ? unit : []);
	return (0,_findings_js__WEBPACK_IMPORTED_MODULE_6__/* .when */ .z)(units.length > 0 && roll.afterMember === '', {
		kind: 'service-not-enabled',
		about: (0,_plan_js__WEBPACK_IMPORTED_MODULE_2__/* .aboutMembers */ .zp)(host.member),
		problem: `these services run, and would not come back, because they are not enabled: ${(0,_warnings_dependents_js__WEBPACK_IMPORTED_MODULE_4__/* .listUnits */ .EN)(units)}`,
		next: `enable each there (${(0,_advised_command_js__WEBPACK_IMPORTED_MODULE_0__/* .shell */ .vf) `systemctl enable UNIT`}), or stop it if it is not wanted, or start it in after-member`,
	});
};
const downServiceFindings = (desired, observed) => observed.hosts.flatMap((host) => {
	const facts = (0,_stages_restart_turns_js__WEBPACK_IMPORTED_MODULE_3__/* .bootFactsOf */ .Js)(observed, host.member);
	const mayComeBack = (unit, state) => (0,_stages_restart_turns_js__WEBPACK_IMPORTED_MODULE_3__/* .recentRestartMarker */ .FV)(facts) !== undefined &&
		(state === 'activating' || desired.roll.afterMember !== '' || isStartedByRun(host, unit));
	const down = (facts.stillDown ?? []).filter(({ unit, state }) => !mayComeBack(unit, state));
	return (0,_findings_js__WEBPACK_IMPORTED_MODULE_6__/* .when */ .z)(down.length > 0, {
		kind: 'service-down',
		about: (0,_plan_js__WEBPACK_IMPORTED_MODULE_2__/* .aboutMembers */ .zp)(host.member),
		problem: `these services ran before its reboot, and are still down: ${(0,_warnings_dependents_js__WEBPACK_IMPORTED_MODULE_4__/* .listUnits */ .EN)(down.map(({ unit }) => unit))}`,
		next: adviceOnServicesDown((0,_cluster_desired_js__WEBPACK_IMPORTED_MODULE_7__/* .layoutOf */ .aH)(desired, { name: host.member }).serviceName),
	});
});
const neighbourRemarks = (host, { services }) => {
	const { member, otherRunningEtcds } = host;
	// The plan has a line of its own for the units that depend on etcd.
	const others = services.filter(({ unit }) => !isStartedByRun(host, unit));
	const describeServices = (start, label) => {
		const units = others.flatMap((one) => (one.start === start ? one.unit : []));
		return (0,_findings_js__WEBPACK_IMPORTED_MODULE_6__/* .when */ .z)(units.length > 0, (0,_message_js__WEBPACK_IMPORTED_MODULE_8__/* .ofMember */ .mB)(member, `${label}: ${(0,_warnings_dependents_js__WEBPACK_IMPORTED_MODULE_4__/* .listUnits */ .EN)(units)}`));
	};
	const etcds = otherRunningEtcds.map(({ container, unit, byHand, pid }) => container === undefined && (byHand || unit === '') ? `PID ${pid}` : (container ?? unit));
	return {
		clientEffects: describeServices('boot', 'these services stop with the host, and must run again before the next one'),
		warnings: [
			...describeServices('manual', 'these services do not start at boot, so the run stops unless after-member starts them'),
			...describeServices('transient', 'these services end with the reboot, and nothing starts them again'),
			...(0,_findings_js__WEBPACK_IMPORTED_MODULE_6__/* .when */ .z)(etcds.length > 0, (0,_message_js__WEBPACK_IMPORTED_MODULE_8__/* .ofMember */ .mB)(member, `another etcd stops with the host, without a check of its cluster or a leadership transfer: ${(0,_warnings_dependents_js__WEBPACK_IMPORTED_MODULE_4__/* .listUnits */ .EN)(etcds)}`)),
		],
	};
};


/***/ }),

/***/ 35000:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {

__webpack_require__.d(__webpack_exports__, {
H: function() { return /* binding */ pathsNeededToStart; },
b: function() { return /* binding */ restartObstacleFindings; }
});
var _advised_command_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(81367);
var _cluster_addresses_js__WEBPACK_IMPORTED_MODULE_15__ = __webpack_require__(52718);
var _cluster_desired_js__WEBPACK_IMPORTED_MODULE_9__ = __webpack_require__(90672);
var _cluster_next_start_js__WEBPACK_IMPORTED_MODULE_13__ = __webpack_require__(65304);
var _cluster_paths_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(5778);
var _health_non_persistent_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(33015);
var _health_service_state_js__WEBPACK_IMPORTED_MODULE_14__ = __webpack_require__(5565);
var _pki_trust_js__WEBPACK_IMPORTED_MODULE_3__ = __webpack_require__(69818);
var _checks_checks_js__WEBPACK_IMPORTED_MODULE_4__ = __webpack_require__(53671);
var _checks_edits_js__WEBPACK_IMPORTED_MODULE_5__ = __webpack_require__(54864);
var _checks_links_js__WEBPACK_IMPORTED_MODULE_6__ = __webpack_require__(19180);
var _findings_js__WEBPACK_IMPORTED_MODULE_11__ = __webpack_require__(77913);
var _stages_restart_turns_js__WEBPACK_IMPORTED_MODULE_7__ = __webpack_require__(95969);
var _state_hosts_js__WEBPACK_IMPORTED_MODULE_10__ = __webpack_require__(7234);
var _state_installation_js__WEBPACK_IMPORTED_MODULE_8__ = __webpack_require__(34321);
var _state_versions_js__WEBPACK_IMPORTED_MODULE_12__ = __webpack_require__(80572);
















const pathsNeededToStart = (desired, host) => {
	const layout = (0,_state_installation_js__WEBPACK_IMPORTED_MODULE_8__/* .layoutOn */ .Ob)(host, (0,_cluster_desired_js__WEBPACK_IMPORTED_MODULE_9__/* .layoutOf */ .aH)(desired, { name: host.member }));
	const { configPath = '' } = (0,_state_installation_js__WEBPACK_IMPORTED_MODULE_8__/* .installationOn */ .ae)(host);
	const files = [(0,_cluster_paths_js__WEBPACK_IMPORTED_MODULE_1__/* .toolPath */ .Ou)(layout, 'etcd'), ...Object.values((0,_cluster_paths_js__WEBPACK_IMPORTED_MODULE_1__/* .tlsFilePaths */ .kT)(layout)), configPath];
	return [...new Set([layout.dataDir, layout.walDir, ...files])].filter((path) => path.startsWith('/'));
};
const restartObstacleFindings = (requested, observed, name, now) => {
	const member = requested.members.find((one) => one.name === name);
	const desired = (0,_cluster_desired_js__WEBPACK_IMPORTED_MODULE_9__/* .desiredFor */ .ER)(requested, member);
	const host = (0,_state_hosts_js__WEBPACK_IMPORTED_MODULE_10__/* .hostOf */ .w)(observed, member);
	const facts = (0,_stages_restart_turns_js__WEBPACK_IMPORTED_MODULE_7__/* .bootFactsOf */ .Js)(observed, name);
	const work = { desired, observed, host, tasks: new Set(['start']) };
	return [
		...(0,_checks_checks_js__WEBPACK_IMPORTED_MODULE_4__/* .checkHost */ .RC)(work),
		...stateDirectoryFindings(work),
		...missingPathFindings(desired, host, facts),
		...(0,_checks_edits_js__WEBPACK_IMPORTED_MODULE_5__/* .refusedEditFindings */ .B)(requested, observed, member, facts),
		...binaryFindings(observed, host),
		...unusableTlsFindings(host, observed.hosts, now),
		...(desired.reboot ? [...bootStartFindings(desired, host), ...notPersistentFindings(facts)] : []),
		...(desired.reboot ? routeFindings(desired, member, facts) : []),
	];
};
const stateDirectoryFindings = ({ host, ...planned }) => [
	..._checks_checks_js__WEBPACK_IMPORTED_MODULE_4__/* .privatePathsCheck */ .sv.find({
		...planned,
		host: { ...host, exposedParents: (host.exposedParents ?? []).filter(({ of }) => of === 'state') },
	}),
	...(0,_findings_js__WEBPACK_IMPORTED_MODULE_11__/* .when */ .z)(host.stateDir?.writable === false, {
		kind: 'not-writable',
		problem: `${_cluster_paths_js__WEBPACK_IMPORTED_MODULE_1__/* .STATE_DIR */ .e$} cannot be written to`,
		next: 'mount its file system read-write',
	}),
];
const missingPathFindings = ({ layout }, { hasMemberData, deletedOpenFile }, { missing }) => [
	...(0,_findings_js__WEBPACK_IMPORTED_MODULE_11__/* .when */ .z)(!hasMemberData && !deletedOpenFile, {
		kind: 'data-missing',
		problem: `its data is not in ${layout.dataDir}`,
		next: 'correct data-dir and wal-dir, or leave them out; if a deploy has moved the data of only some members, run it again; if the data is gone, take a backup, and replace the member',
	}),
	...missing
		.filter((path) => hasMemberData || ![layout.dataDir, layout.walDir].includes(path))
		.map((path) => ({
		kind: 'file-missing',
		problem: `there is no ${path}, which it needs to start`,
		next: 'restore it, or correct the input that sets its directory',
	})),
];
const binaryFindings = (observed, host) => {
	const problem = (0,_state_versions_js__WEBPACK_IMPORTED_MODULE_12__/* .whyStartIsUnsafe */ .fR)(observed, host);
	if (problem !== undefined)
		return [{ kind: 'program-changed', problem, next: _cluster_next_start_js__WEBPACK_IMPORTED_MODULE_13__/* .FIX_NEXT_START */ .hz }];
	// Another tool's binary may be a script that reports no version.
	return (0,_findings_js__WEBPACK_IMPORTED_MODULE_11__/* .when */ .z)(!(0,_state_installation_js__WEBPACK_IMPORTED_MODULE_8__/* .installationOn */ .ae)(host).foreignBinary && host.binaries.etcd?.version === '', {
		kind: 'program-broken',
		problem: 'its etcd binary does not run any more',
		next: 'run deploy with version, which installs it again',
	});
};
const unusableTlsFindings = (host, hosts, now) => {
	const { peerCa } = (0,_state_installation_js__WEBPACK_IMPORTED_MODULE_8__/* .installationOn */ .ae)(host);
	const distrusted = hosts.filter(({ files: { peerCertificate } }) => peerCa && peerCertificate && !(0,_pki_trust_js__WEBPACK_IMPORTED_MODULE_3__/* .isTrustedBy */ .Z8)(peerCertificate.text, peerCa.pem));
	if (host.process?.caChangedSince && distrusted.length > 0) {
		return [
			{
				kind: 'ca-edited',
				problem: `its CA file was changed after it started, and does not cover ${distrusted.map(({ member }) => member).join(', ')}`,
				next: 'put the CA of those certificates back into that file',
			},
		];
	}
	return (0,_findings_js__WEBPACK_IMPORTED_MODULE_11__/* .when */ .z)((0,_checks_links_js__WEBPACK_IMPORTED_MODULE_6__/* .hasUnusableCertificate */ .pf)(host, hosts, now), _checks_links_js__WEBPACK_IMPORTED_MODULE_6__/* .CERTIFICATE_UNUSABLE */ .Wl);
};
const bootStartFindings = ({ layout }, { service }) => (0,_findings_js__WEBPACK_IMPORTED_MODULE_11__/* .when */ .z)(!(0,_health_service_state_js__WEBPACK_IMPORTED_MODULE_14__/* .isEnabledAtBoot */ .Pk)(service) && service.loadState !== 'masked', {
	kind: 'unit-not-enabled',
	problem: `${(0,_cluster_paths_js__WEBPACK_IMPORTED_MODULE_1__/* .unitName */ .Cq)(layout)} is ${service.unitFileState || 'not there'}, so it would not start at boot`,
	next: `run ${(0,_advised_command_js__WEBPACK_IMPORTED_MODULE_0__/* .shell */ .vf) `systemctl enable ${layout.serviceName}`} there`,
});
const notPersistentFindings = ({ fleeting }) => (0,_health_non_persistent_js__WEBPACK_IMPORTED_MODULE_2__/* .describeNonPersistentPaths */ .E)(fleeting).map((description) => ({ kind: 'lost-at-boot', ...description }));
const routeFindings = ({ ssh: { jumps } }, { ssh, address }, { route, runsAction: runsEtcdDeploy }) => {
	if (runsEtcdDeploy) {
		const problem = 'is the machine that runs etcd-deploy, so nothing would see it come back';
		return [{ kind: 'runs-the-action', problem, next: 'run this from another machine' }];
	}
	const isListedJump = jumps.some(({ host, port }) => [ssh.host, address].includes(host) && port === ssh.port);
	// Detects a jump host listed under another name: the SSH connection then comes from the host itself.
	// Loopback without a jump host is the agent of a cloud provider's tunnel, which reconnects by itself.
	const isLoopback = route !== undefined && (0,_cluster_addresses_js__WEBPACK_IMPORTED_MODULE_15__/* .isLoopbackAddress */ .Ow)(route.from);
	const isFromItself = isLoopback ? jumps.length > 0 : route !== undefined && route.from === route.to;
	return (0,_findings_js__WEBPACK_IMPORTED_MODULE_11__/* .when */ .z)(isListedJump || isFromItself, {
		kind: 'is-jump-host',
		problem: 'is the jump host of this run, whose connections and locks would all end with its reboot',
		next: 'reach the hosts through a machine that is not a member, or directly',
	});
};


/***/ }),

/***/ 41826:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {

__webpack_require__.d(__webpack_exports__, {
p: function() { return /* binding */ planUnfinishedRestore; },
y: function() { return /* binding */ layoutOfRestore; }
});
var _cluster_data_restore_record_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(71959);
var _cluster_member_js__WEBPACK_IMPORTED_MODULE_12__ = __webpack_require__(16918);
var _etcd_unit_read_unit_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(39876);
var _blocked_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(81199);
var _bootstrap_evidence_js__WEBPACK_IMPORTED_MODULE_3__ = __webpack_require__(29733);
var _checks_checks_js__WEBPACK_IMPORTED_MODULE_4__ = __webpack_require__(53671);
var _checks_unmounted_js__WEBPACK_IMPORTED_MODULE_5__ = __webpack_require__(95064);
var _findings_js__WEBPACK_IMPORTED_MODULE_14__ = __webpack_require__(77913);
var _guards_unfinished_restore_js__WEBPACK_IMPORTED_MODULE_6__ = __webpack_require__(87514);
var _plan_js__WEBPACK_IMPORTED_MODULE_7__ = __webpack_require__(48720);
var _stages_planned_work_js__WEBPACK_IMPORTED_MODULE_8__ = __webpack_require__(32459);
var _stages_restore_js__WEBPACK_IMPORTED_MODULE_9__ = __webpack_require__(27909);
var _state_hosts_js__WEBPACK_IMPORTED_MODULE_13__ = __webpack_require__(7234);
var _state_installation_js__WEBPACK_IMPORTED_MODULE_10__ = __webpack_require__(34321);
var _old_cluster_js__WEBPACK_IMPORTED_MODULE_11__ = __webpack_require__(22552);
/*
 * Plans `deploy` with `cancel-restore`. A restore can be cancelled only if no host can have committed it.
 * Otherwise the hosts would hold two clusters.
 */















const planUnfinishedRestore = (desired, observed) => {
	const items = _stages_restore_js__WEBPACK_IMPORTED_MODULE_9__/* .cancel */ .ZT.plan({ ..._stages_planned_work_js__WEBPACK_IMPORTED_MODULE_8__/* .NO_WORK */ .I, desired, observed, skipsVerify: true });
	if (items.length === 0)
		return (0,_guards_unfinished_restore_js__WEBPACK_IMPORTED_MODULE_6__/* .refusalOfUnfinishedRestore */ .xf)(observed.hosts);
	const findings = [
		...cancelRestoreFindings(desired, observed),
		...items.flatMap(({ member }) => cancelPreflightFindings(desired, observed, member)),
	];
	if (findings.length > 0)
		return (0,_blocked_js__WEBPACK_IMPORTED_MODULE_2__/* .blocked */ .Z5)('the restore cannot be cancelled', { findings });
	const clusterId = (0,_guards_unfinished_restore_js__WEBPACK_IMPORTED_MODULE_6__/* .unfinishedRestoresOn */ .wS)(observed.hosts).find(({ oldClusterId }) => oldClusterId)?.oldClusterId;
	return {
		kind: 'ready',
		units: [],
		stages: [{ kind: _stages_restore_js__WEBPACK_IMPORTED_MODULE_9__/* .cancel */ .ZT.kind, items }],
		summary: `cancel the unfinished restore${clusterId ? `, and put cluster ${clusterId} back` : ''}`,
		clusterId,
		openEnd: 'the state of the members is known only once the restore is cancelled',
	};
};
const cancelRestoreFindings = (desired, observed) => {
	const { hosts } = observed;
	const committed = (0,_guards_unfinished_restore_js__WEBPACK_IMPORTED_MODULE_6__/* .committedHosts */ .OC)(hosts).map(({ member }) => member);
	if (committed.length > 0) {
		const problem = 'has committed the restore';
		return [
			{ kind: 'restore-committed', about: (0,_plan_js__WEBPACK_IMPORTED_MODULE_7__/* .aboutMembers */ .zp)(...committed), problem, ..._cluster_data_restore_record_js__WEBPACK_IMPORTED_MODULE_0__/* .FINISH_COMMITTED_RESTORE */ .Cp },
		];
	}
	return [
		...hosts.flatMap((host) => cancelRestoreFindingsOn(host, hosts)),
		...unlistedRestoreHostFindings(desired, observed),
	];
};
const cancelRestoreFindingsOn = (host, hosts) => {
	if (!host.restoring)
		return [];
	const about = (0,_plan_js__WEBPACK_IMPORTED_MODULE_7__/* .aboutMembers */ .zp)(host.member);
	if (host.unfinishedRestore === undefined) {
		return [
			{
				kind: 'restore-record-unreadable',
				about,
				problem: 'its record of the restore cannot be read, so it may have committed',
				next: `use the version of the action that wrote it, or see ${_cluster_data_restore_record_js__WEBPACK_IMPORTED_MODULE_0__/* .RESTORE_PAGE */ .bl}`,
			},
		];
	}
	const { oldClusterId } = host.unfinishedRestore;
	const other = hosts.find(({ dataIdentity }) => oldClusterId && dataIdentity && dataIdentity.clusterId !== oldClusterId);
	if (other !== undefined) {
		return [
			{
				kind: 'several-clusters',
				about,
				problem: `would get the data of cluster ${oldClusterId} back, but ${other.member} holds data of cluster ${other.dataIdentity?.clusterId}`,
				next: 'list only the hosts of one cluster in hosts',
			},
		];
	}
	// Cancelling deletes the record. Old data on an unmounted disk would then never get its name back.
	return (host.unmounted ?? []).map((point) => ({
		...(0,_checks_unmounted_js__WEBPACK_IMPORTED_MODULE_5__/* .unmountedDataDiskFinding */ .k)(point, 'the old data'),
		about,
	}));
};
const unlistedRestoreHostFindings = (desired, observed) => {
	const records = (0,_guards_unfinished_restore_js__WEBPACK_IMPORTED_MODULE_6__/* .unfinishedRestoresOn */ .wS)(observed.hosts);
	const recorded = Object.assign({}, ...records.map((one) => one.members));
	const members = (0,_old_cluster_js__WEBPACK_IMPORTED_MODULE_11__/* .recordedMembersWithHosts */ .hJ)({ desired, observed }, recorded);
	const listedHosts = members.flatMap(({ host }) => host ?? []);
	const hasOldData = ({ dataIdentity }) => records.every(({ oldClusterId }) => oldClusterId === dataIdentity?.clusterId);
	if (new Set(listedHosts).size >= (0,_cluster_member_js__WEBPACK_IMPORTED_MODULE_12__/* .quorumOf */ .NI)(members.length) && listedHosts.some(hasOldData))
		return [];
	return members
		.filter(({ host }) => host === undefined)
		.map(({ name, peerUrl }) => ({
		kind: 'restore-host-unseen',
		about: (0,_plan_js__WEBPACK_IMPORTED_MODULE_7__/* .aboutMembers */ .zp)(name),
		problem: `takes part in the restore and may have committed it, but its host (${(0,_cluster_member_js__WEBPACK_IMPORTED_MODULE_12__/* .urlHostname */ .ry)(peerUrl)}) is not listed in hosts`,
		next: 'add its host to hosts, with that address or peer=; if it is permanently lost, list a blank host at its address, or finish ' +
			'the restore, which loses all writes since the snapshot: run the restore operation again without that host, and list it in gone-members',
	}));
};
const layoutOfRestore = (desired, observed, host) => {
	const hostWithUnit = [host, ...observed.hosts].find(({ service }) => service.unit);
	if (hostWithUnit === undefined)
		return undefined;
	const { serviceUser } = (0,_etcd_unit_read_unit_js__WEBPACK_IMPORTED_MODULE_1__/* .inputsFromUnit */ .Ae)(hostWithUnit.service.unit?.text ?? '');
	return (0,_state_installation_js__WEBPACK_IMPORTED_MODULE_10__/* .layoutOn */ .Ob)(hostWithUnit, { ...(0,_bootstrap_evidence_js__WEBPACK_IMPORTED_MODULE_3__/* .layoutInUnit */ .CR)(desired, hostWithUnit), serviceUser });
};
const cancelPreflightFindings = (desired, observed, name) => {
	const host = (0,_state_hosts_js__WEBPACK_IMPORTED_MODULE_13__/* .hostOf */ .w)(observed, { name });
	const layout = layoutOfRestore(desired, observed, host) ?? desired.layout;
	// sh/lib/restore.sh does not switch to a user that a blank host does not have yet.
	if (!host.userExists && !host.service.unit)
		return [];
	const hostTasks = new Set(['cancel-restore']);
	return (0,_findings_js__WEBPACK_IMPORTED_MODULE_14__/* .withSubject */ .t)((0,_plan_js__WEBPACK_IMPORTED_MODULE_7__/* .aboutMembers */ .zp)(name), (0,_checks_checks_js__WEBPACK_IMPORTED_MODULE_4__/* .checkHost */ .RC)({ desired: { ...desired, layout }, observed, host, tasks: hostTasks }));
};


/***/ }),

/***/ 22552:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {

__webpack_require__.d(__webpack_exports__, {
Hz: function() { return /* binding */ committedRestore; },
On: function() { return /* binding */ uncommittedRestore; },
Rk: function() { return /* binding */ oldClusterId; },
XN: function() { return /* binding */ identityFindings; },
Zf: function() { return /* binding */ repeatedRestore; },
hJ: function() { return /* binding */ recordedMembersWithHosts; },
hz: function() { return /* binding */ oldRevision; },
kq: function() { return /* binding */ hostsWithMember; },
s5: function() { return /* binding */ continuedIdentityFindings; },
xE: function() { return /* binding */ restoreRecordOn; },
y1: function() { return /* binding */ asksForSameRestore; }
});
var _cluster_addresses_js__WEBPACK_IMPORTED_MODULE_5__ = __webpack_require__(52718);
var _cluster_data_history_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(1907);
var _cluster_data_restore_record_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(71959);
var _cluster_desired_js__WEBPACK_IMPORTED_MODULE_6__ = __webpack_require__(90672);
var _cluster_member_js__WEBPACK_IMPORTED_MODULE_4__ = __webpack_require__(16918);
var _findings_js__WEBPACK_IMPORTED_MODULE_3__ = __webpack_require__(77913);
var _plan_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(48720);
var _state_hosts_js__WEBPACK_IMPORTED_MODULE_7__ = __webpack_require__(7234);








const restoreRecordsIn = ({ hostFacts }) => hostFacts.flatMap(({ record }) => record ?? []);
const restoreRecordOn = ({ hostFacts }, name) => hostFacts.find(({ member }) => member === name)?.record;
const uncommittedRestore = (situation) => restoreRecordsIn(situation).find(({ phase }) => phase === 'begun');
const committedRestore = (situation) => {
	const records = restoreRecordsIn(situation);
	return records.find(({ phase, token }) => phase !== 'begun' && records.some((other) => other.token === token && (0,_cluster_data_restore_record_js__WEBPACK_IMPORTED_MODULE_0__/* .isRestoreUnfinished */ .sz)(other)));
};
const requestedIds = ({ restoreRequest, desired }) => ({
	confirmedId: restoreRequest.confirm || undefined,
	expectedId: desired.health.expectClusterId || undefined,
});
const asksForSameRestore = (situation, record) => {
	if (record.from !== situation.restoreFromKey)
		return false;
	const { confirmedId } = requestedIds(situation);
	const { replacedId } = (0,_cluster_data_restore_record_js__WEBPACK_IMPORTED_MODULE_0__/* .originOfRestore */ .op)(record);
	if (confirmedId === undefined)
		return true;
	// Any ID confirms data whose ID was unreadable. Only the restored cluster's ID makes a new request.
	return replacedId === undefined ? confirmedId !== record.clusterId : confirmedId === replacedId;
};
const REPEAT_WITHIN_MS = 24 * 3_600_000;
const isRepeatOf = (situation, record) => {
	const { restoreRequest, hostFacts } = situation;
	const participants = hostFacts.filter((facts) => facts.record?.token === record.token);
	const hasLaterBackup = participants.some((facts) => facts.record?.phase === 'done' && facts.sinceRestore?.hasBackup);
	const isRecent = participants.every(({ sinceRestore }) => (sinceRestore?.ms ?? 0) < REPEAT_WITHIN_MS);
	const selectsNewerSnapshot = restoreRequest.from.kind === 'latest' && hasLaterBackup;
	const isUnconfirmed = requestedIds(situation).confirmedId === undefined;
	const isNewRequest = isUnconfirmed && ((0,_cluster_data_restore_record_js__WEBPACK_IMPORTED_MODULE_0__/* .originOfRestore */ .op)(record).wasConfirmed || selectsNewerSnapshot);
	return asksForSameRestore(situation, record) && isRecent && !isNewRequest;
};
const repeatedRestore = (situation) => uncommittedRestore(situation)
	? undefined
	: restoreRecordsIn(situation).find((record) => record.clusterId === oldClusterId(situation) && isRepeatOf(situation, record));
const hostsWithMember = (situation) => situation.observed.hosts.flatMap(({ member, hasMemberData, dataIdentity, process }) => {
	const record = restoreRecordOn(situation, member);
	const setAsideId = record?.phase === 'begun' ? (0,_cluster_data_restore_record_js__WEBPACK_IMPORTED_MODULE_0__/* .originOfRestore */ .op)(record).replacedId : undefined;
	return hasMemberData || process || setAsideId
		? [{ member, id: dataIdentity?.clusterId ?? setAsideId }]
		: [];
});
const oldClusterId = (situation) => situation.observed.cluster?.clusterId ?? hostsWithMember(situation).find(({ id }) => id !== undefined)?.id;
const oldRevision = (situation, snapshot) => {
	const { cluster, offlineData = [], hosts } = situation.observed;
	const includesDestroyed = hostsWithMember(situation).length === 0 || (0,_cluster_data_history_js__WEBPACK_IMPORTED_MODULE_2__/* .firstDestroyedMember */ .O)(hosts)?.clusterId === snapshot?.clusterId;
	const highest = (0,_cluster_data_restore_record_js__WEBPACK_IMPORTED_MODULE_0__/* .highestKnownRevision */ .XM)([
		...[...(cluster?.statuses ?? []), ...offlineData].map(({ revision }) => revision),
		// An earlier restore has raised the revision, even if its data is lost by now.
		...restoreRecordsIn(situation).map((record) => record.phase === 'begun' ? record.oldRevision : (0,_cluster_data_restore_record_js__WEBPACK_IMPORTED_MODULE_0__/* .revisionAfterRestore */ .sH)(record)),
		...(includesDestroyed ? situation.hostFacts.map(({ destroyedRevision }) => destroyedRevision) : []),
	]);
	return highest || undefined;
};
const identityFindings = (situation) => {
	const { confirmedId, expectedId } = requestedIds(situation);
	const [id, memberHosts] = [oldClusterId(situation), hostsWithMember(situation)];
	const inOtherCluster = memberHosts.filter((host) => host.id !== undefined && host.id !== id);
	if (inOtherCluster.length > 0) {
		return inOtherCluster.map((host) => ({
			kind: 'several-clusters',
			about: (0,_plan_js__WEBPACK_IMPORTED_MODULE_1__/* .aboutMembers */ .zp)(host.member),
			problem: `holds data of cluster ${host.id}, and other hosts of cluster ${id}`,
			next: 'list only the hosts of one cluster in hosts',
		}));
	}
	// A plan needs no confirmation, because it is how people learn the ID.
	if (memberHosts.length > 0 && confirmedId === undefined && situation.desired.mode === 'do') {
		return [
			{
				kind: 'confirm-missing',
				about: (0,_plan_js__WEBPACK_IMPORTED_MODULE_1__/* .aboutInput */ .qj)('confirm'),
				problem: `is not set, but the hosts hold data of ${id ? `cluster ${id}` : 'a cluster whose ID is unreadable'}`,
				next: `to replace that data, set confirm to ${id ?? 'the ID that the cluster had, or to 1 if it is unknown'}; for a clone, use hosts without data`,
			},
		];
	}
	if (id === undefined)
		return [];
	return Object.entries({ confirm: confirmedId, 'expect-cluster-id': expectedId }).flatMap(([input, given = id]) => (0,_findings_js__WEBPACK_IMPORTED_MODULE_3__/* .when */ .z)(given !== id, {
		kind: input === 'confirm' ? 'confirm-mismatch' : 'unexpected-cluster',
		about: (0,_plan_js__WEBPACK_IMPORTED_MODULE_1__/* .aboutInput */ .qj)(input),
		...((0,_cluster_data_history_js__WEBPACK_IMPORTED_MODULE_2__/* .isRestoredFrom */ .$)(situation.observed.hosts, id, given)
			? {
				problem: `is set to cluster ${given}, which an earlier restore has replaced with cluster ${id}`,
				next: `to restore again, which loses all writes since then, set ${input} to ${id}`,
			}
			: {
				problem: `is set to cluster ${given}, but the data on these hosts belongs to cluster ${id}`,
				next: `check hosts and ${input}`,
			}),
	}));
};
const continuedIdentityFindings = (situation, record) => {
	const { expectedId } = requestedIds(situation);
	if (expectedId === undefined)
		return [];
	const { replacedId } = (0,_cluster_data_restore_record_js__WEBPACK_IMPORTED_MODULE_0__/* .originOfRestore */ .op)(record);
	// On blank hosts the input only selected the snapshot. A record that lacks it accepts any value.
	const oldIds = replacedId ? [replacedId] : [record.snapshot.clusterId, record.expectClusterId ?? expectedId];
	return (0,_findings_js__WEBPACK_IMPORTED_MODULE_3__/* .when */ .z)(![record.clusterId, ...oldIds].includes(expectedId), {
		kind: 'unexpected-cluster',
		about: (0,_plan_js__WEBPACK_IMPORTED_MODULE_1__/* .aboutInput */ .qj)('expect-cluster-id'),
		problem: `is set to cluster ${expectedId}, but the restore on these hosts creates cluster ${record.clusterId}${replacedId ? ` in place of ${replacedId}` : ''}`,
		next: 'check hosts and expect-cluster-id',
	});
};
const recordedMembersWithHosts = ({ desired, observed }, recorded) => Object.entries(recorded).map(([name, peerUrl]) => {
	const isRecordedAddress = (address) => (0,_cluster_member_js__WEBPACK_IMPORTED_MODULE_4__/* .canonicalAddress */ .Z5)(address) === (0,_cluster_member_js__WEBPACK_IMPORTED_MODULE_4__/* .canonicalAddress */ .Z5)((0,_cluster_addresses_js__WEBPACK_IMPORTED_MODULE_5__/* .peerAddressOf */ .uN)({ peerUrl }));
	const found = (0,_cluster_desired_js__WEBPACK_IMPORTED_MODULE_6__/* .stayingAndLeavingMembers */ .KB)(desired).find((member) => {
		const isOtherMember = member.name !== name && Object.hasOwn(recorded, member.name);
		const isListedThere = [(0,_cluster_addresses_js__WEBPACK_IMPORTED_MODULE_5__/* .peerAddressOf */ .uN)(member), ...(isOtherMember ? [] : [member.address])].some(isRecordedAddress);
		// A matching name is not enough, because a leaving host may have had that name. Such a host gets no
		// restored data, and lacks the recorded address.
		const { addresses = [], restoring, hasNewData } = (0,_state_hosts_js__WEBPACK_IMPORTED_MODULE_7__/* .hostOf */ .w)(observed, member);
		const isSameHost = restoring ? hasNewData === true : addresses.some(isRecordedAddress);
		return isListedThere || (member.name === name && isSameHost);
	});
	return { name, peerUrl, host: found && (0,_state_hosts_js__WEBPACK_IMPORTED_MODULE_7__/* .hostOf */ .w)(observed, found) };
});


/***/ }),

/***/ 88738:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {

__webpack_require__.d(__webpack_exports__, {
Dv: function() { return /* binding */ sameMarker; },
M4: function() { return /* binding */ describeMarker; },
XY: function() { return /* binding */ unfinishedBootstrapToken; },
Zn: function() { return /* binding */ bootstrapMarker; },
yF: function() { return /* binding */ versionInMarker; }
});
var _cluster_version_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(98898);
var _findings_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(77913);


const TOKEN = 'initial-cluster-token=';
const CLUSTER = 'initial-cluster=';
const VERSION = 'version=';
const PLAIN_TOKEN = /^[A-Za-z0-9][A-Za-z0-9._:-]{0,127}$/;
const bootstrapMarker = (desired) => [
	`${TOKEN}${desired.etcd.clusterToken}`,
	membersLine(desired),
	...(0,_findings_js__WEBPACK_IMPORTED_MODULE_0__/* .when */ .z)(desired.release.version !== '', `${VERSION}${desired.release.version}`),
	'',
].join('\n');
const membersLine = ({ members }) => `${CLUSTER}${members
	.map(({ name, peerUrl }) => `${name}=${peerUrl}`)
	.sort()
	.join(',')}`;
const sameMarker = (a, b) => withoutVersion(a) === withoutVersion(b);
const describeMarker = (text) => text.trim().split(/\s+/).join(' ');
const versionInMarker = (text) => {
	const version = (0,_cluster_version_js__WEBPACK_IMPORTED_MODULE_1__/* .parseVersion */ .ot)(restOfLine(text, VERSION) ?? '');
	return version && (0,_cluster_version_js__WEBPACK_IMPORTED_MODULE_1__/* .formatVersion */ .qh)(version);
};
const unfinishedBootstrapToken = (desired, hosts) => {
	const tokenOf = ({ bootstrapMarker: text = '' }) => {
		const token = trimmedLines(text).includes(membersLine(desired)) ? restOfLine(text, TOKEN) : undefined;
		return token === undefined || !PLAIN_TOKEN.test(token) ? [] : [token];
	};
	const [inUse] = hosts.filter(({ hasMemberData }) => hasMemberData).flatMap(tokenOf);
	if (inUse !== undefined)
		return inUse;
	const [token, ...others] = new Set(hosts.flatMap(tokenOf));
	return others.length === 0 ? token : undefined;
};
const trimmedLines = (text) => text
	.trim()
	.split('\n')
	.map((line) => line.trim());
const withoutVersion = (text) => trimmedLines(text)
	.filter((line) => !line.startsWith(VERSION))
	.join('\n');
const restOfLine = (text, prefix) => trimmedLines(text)
	.find((line) => line.startsWith(prefix))
	?.slice(prefix.length);


/***/ }),

/***/ 65656:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {

__webpack_require__.d(__webpack_exports__, {
_: function() { return /* binding */ databaseAheadFinding; }
});
var _advised_command_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(81367);
var _cluster_desired_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(90672);
var _plan_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(48720);



const appliedIndex = ({ appliedBeyondLog = '0' }) => BigInt(appliedBeyondLog);
const databaseAheadFinding = (desired, { survivor, votersWithData, gone }) => {
	const walEnd = BigInt(survivor.last?.index ?? 0);
	const [ahead] = votersWithData
		.filter((data) => appliedIndex(data) > walEnd)
		.sort((a, b) => Number(appliedIndex(b) - appliedIndex(a)));
	if (ahead === undefined)
		return undefined;
	const { member, of } = ahead;
	const { serviceName, dataDir } = (0,_cluster_desired_js__WEBPACK_IMPORTED_MODULE_2__/* .layoutOf */ .aH)(desired, { name: member });
	// A restore moves the data directory aside, and needs its source again if it is interrupted.
	const copy = `/root/etcd-${of.clusterId}.db`;
	const inputs = [
		'operation: restore',
		`restore-from: ${member}:${copy}`,
		'allow-unhashed-snapshot: true',
		`confirm: ${of.clusterId}`,
		...(gone.length > 0 ? [`gone-members: ${gone.join(',')}`] : []),
	];
	return {
		kind: 'database-ahead-of-log',
		about: (0,_plan_js__WEBPACK_IMPORTED_MODULE_1__/* .aboutMembers */ .zp)(member),
		problem: `its database has applied index ${appliedIndex(ahead)}, but the most recent log ends at ${walEnd}, so force-new-cluster cannot recover its data`,
		next: `restore from that database, without force-new-cluster: as root, run ${(0,_advised_command_js__WEBPACK_IMPORTED_MODULE_0__/* .shell */ .vf) `systemctl stop ${serviceName} && cp ${dataDir}/member/snap/db ${copy}`} there, then run ${inputs.join(', ')}`,
	};
};


/***/ }),

/***/ 65644:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {

__webpack_require__.d(__webpack_exports__, {
NV: function() { return /* binding */ changesOnlyScheme; },
Qh: function() { return /* binding */ findMovedMembers; },
Qx: function() { return /* binding */ listEntryOfHost; },
aE: function() { return /* binding */ movedReason; },
oi: function() { return /* binding */ memberOfListEntry; },
yr: function() { return /* binding */ peerUrlsAfterMove; }
});
var _cluster_addresses_js__WEBPACK_IMPORTED_MODULE_7__ = __webpack_require__(52718);
var _cluster_layout_policy_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(74133);
var _cluster_member_js__WEBPACK_IMPORTED_MODULE_5__ = __webpack_require__(16918);
var _cluster_paths_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(5778);
var _etcd_settings_settings_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(42445);
var _etcd_unit_read_unit_js__WEBPACK_IMPORTED_MODULE_3__ = __webpack_require__(39876);
var _findings_js__WEBPACK_IMPORTED_MODULE_6__ = __webpack_require__(77913);
var _member_list_js__WEBPACK_IMPORTED_MODULE_4__ = __webpack_require__(98872);








const memberOfListEntry = ({ id, name, peerUrls, clientUrls }) => {
	const [peerUrl = ''] = peerUrls;
	const host = URL.canParse(peerUrl) ? (0,_cluster_member_js__WEBPACK_IMPORTED_MODULE_5__/* .bareHost */ .n0)(new URL(peerUrl).hostname) : '';
	return {
		name: name || id,
		address: host,
		clientUrl: clientUrls[0] ?? '',
		peerUrl,
		ssh: { user: '', host, port: 0 },
	};
};
const movedReason = ({ member: { peerUrl }, listEntry }) => (0,_findings_js__WEBPACK_IMPORTED_MODULE_6__/* .when */ .z)(!(0,_cluster_member_js__WEBPACK_IMPORTED_MODULE_5__/* .hasPeerUrl */ .Wc)(listEntry, peerUrl), `listed at ${listEntry.peerUrls.join(', ') || 'no URL'}, expected ${peerUrl}`);
const changesOnlyScheme = ({ member, listEntry, }) => (0,_cluster_member_js__WEBPACK_IMPORTED_MODULE_5__/* .hasPeerAddress */ .l0)(listEntry, member.peerUrl);
const peerUrlsAfterMove = ({ member, listEntry, }) => {
	if (!changesOnlyScheme({ member, listEntry }))
		return member.peerUrl;
	const scheme = (0,_cluster_member_js__WEBPACK_IMPORTED_MODULE_5__/* .isPlainUrl */ .Aj)(member.peerUrl) ? 'http' : 'https';
	return [...new Set(listEntry.peerUrls.map((url) => (0,_cluster_member_js__WEBPACK_IMPORTED_MODULE_5__/* .withScheme */ .GV)(url, scheme)))].join();
};
const findMovedMembers = (desired, observed) => {
	const { cluster, hosts } = observed;
	if (cluster === undefined)
		return [];
	return desired.members.flatMap((member) => {
		const host = hosts.find((candidate) => candidate.member === member.name);
		const listEntry = host && listEntryOfHost(desired, host, cluster);
		if (listEntry === undefined || listEntry.isLearner)
			return [];
		if ((0,_member_list_js__WEBPACK_IMPORTED_MODULE_4__/* .findListedMember */ .TB)(cluster, member.peerUrl))
			return [];
		// The only member of a cluster has no peers that could show it to be up.
		const answers = cluster.statuses?.some((status) => status.member === member.name) === true;
		const isServing = answers || hosts.some(({ connectedPeerIds }) => connectedPeerIds?.includes(listEntry.id) === true);
		const { address, addressOptions } = (0,_etcd_unit_read_unit_js__WEBPACK_IMPORTED_MODULE_3__/* .inputsFromUnit */ .Ae)(host?.service.unit?.text ?? '');
		const oldAddressing = host && address !== undefined && (0,_cluster_layout_policy_js__WEBPACK_IMPORTED_MODULE_0__/* .policyOn */ .Gn)(host).setsAddresses
			? { address, ...addressOptions }
			: undefined;
		const usesOptions = oldAddressing && [oldAddressing, member].some(_cluster_addresses_js__WEBPACK_IMPORTED_MODULE_7__/* .hasAddressOptions */ .fr);
		return { member, listEntry, isServing, ...(usesOptions && { oldAddressing }) };
	});
};
const listEntryOfHost = ({ layout }, host, { clusterId, members }) => {
	const { dataIdentity, stoppedUnitDataDirs } = host;
	if (dataIdentity)
		return members.find(({ id }) => id === dataIdentity.memberId && clusterId === dataIdentity.clusterId);
	const settings = (0,_etcd_settings_settings_js__WEBPACK_IMPORTED_MODULE_2__/* .runningSettings */ .t)(host) ?? (stoppedUnitDataDirs?.length ? (0,_etcd_settings_settings_js__WEBPACK_IMPORTED_MODULE_2__/* .unitSettings */ .Ys)(host) : undefined);
	if (settings === undefined)
		return undefined;
	const usesRequestedDirs = settings.value('data-dir') === layout.dataDir && settings.value('wal-dir') === (0,_cluster_paths_js__WEBPACK_IMPORTED_MODULE_1__/* .walDirFlag */ .iE)(layout);
	return usesRequestedDirs
		? undefined
		: members.find(({ name, peerUrls }) => name === host.member && peerUrls.some((url) => (0,_etcd_settings_settings_js__WEBPACK_IMPORTED_MODULE_2__/* .listensAt */ .Ag)(settings, url)));
};


/***/ }),

/***/ 28903:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {

__webpack_require__.d(__webpack_exports__, {
Bp: function() { return /* binding */ localDropIns; },
NP: function() { return /* binding */ keepsOurUnit; },
NV: function() { return /* binding */ hasOtherPathsOrUser; },
Z_: function() { return /* binding */ oldUnitWarnings; },
jR: function() { return /* binding */ obsoleteFiles; },
oO: function() { return /* binding */ withoutOldUnit; }
});
var _cluster_paths_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(5778);
var _etcd_settings_environment_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(53903);
var _etcd_unit_parse_unit_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(75341);
var _etcd_unit_read_unit_js__WEBPACK_IMPORTED_MODULE_3__ = __webpack_require__(39876);
var _etcd_unit_service_settings_js__WEBPACK_IMPORTED_MODULE_4__ = __webpack_require__(63074);
var _etcd_unit_unit_js__WEBPACK_IMPORTED_MODULE_5__ = __webpack_require__(25427);
var _message_js__WEBPACK_IMPORTED_MODULE_8__ = __webpack_require__(9568);
var _findings_js__WEBPACK_IMPORTED_MODULE_7__ = __webpack_require__(77913);
var _current_member_js__WEBPACK_IMPORTED_MODULE_6__ = __webpack_require__(68763);









const hasOtherPathsOrUser = (unitText, layout) => {
	const { binDir, caDir, serviceUser, hasOurTlsPaths } = (0,_etcd_unit_read_unit_js__WEBPACK_IMPORTED_MODULE_3__/* .inputsFromUnit */ .Ae)(unitText);
	// A unit that was damaged by hand is rewritten by an ordinary restart.
	const isIntact = (0,_etcd_unit_unit_js__WEBPACK_IMPORTED_MODULE_5__/* .isOurUnit */ .ru)(unitText) && hasOurTlsPaths && binDir !== undefined;
	return (isIntact && (binDir !== layout.binDir || caDir !== layout.caDir || serviceUser !== layout.serviceUser));
};
const keepsOurUnit = ({ layout, migrateLayout }, { units, serviceName }) => {
	const text = units[0]?.unitText ?? '';
	return ((0,_etcd_unit_unit_js__WEBPACK_IMPORTED_MODULE_5__/* .isOurUnit */ .ru)(text) &&
		!(migrateLayout && (serviceName !== layout.serviceName || hasOtherPathsOrUser(text, layout))));
};
const overridesStartSettings = ({ unitText }) => (0,_etcd_unit_parse_unit_js__WEBPACK_IMPORTED_MODULE_2__/* .parseUnit */ .E8)(unitText).some(({ key, value }) => /^(?:ExecStart|EnvironmentFile|User|Group|Type|WorkingDirectory)$/.test(key) ||
	(key === 'Environment' && value.includes('ETCD_')));
const localDropIns = ({ units, layout }) => units.filter(({ path }) => path.startsWith(`${(0,_cluster_paths_js__WEBPACK_IMPORTED_MODULE_0__/* .unitPath */ ._c)(layout)}.d/`));
const obsoleteFiles = (host, to) => {
	const { adopted } = host;
	const { layout, override: ourFiles } = adopted;
	if ((0,_current_member_js__WEBPACK_IMPORTED_MODULE_6__/* .managerOf */ .dM)(host) === 'etcd-deploy')
		return (0,_findings_js__WEBPACK_IMPORTED_MODULE_7__/* .when */ .z)(layout.serviceName !== to.serviceName, (0,_cluster_paths_js__WEBPACK_IMPORTED_MODULE_0__/* .unitPath */ ._c)(layout));
	return [
		...localDropIns(adopted)
			.filter(overridesStartSettings)
			.map(({ path }) => path),
		...(0,_findings_js__WEBPACK_IMPORTED_MODULE_7__/* .when */ .z)(ourFiles.unitText !== undefined, (0,_cluster_paths_js__WEBPACK_IMPORTED_MODULE_0__/* .overridePaths */ .zY)(layout).dropIn),
		...(ourFiles.config === undefined ? [] : [ourFiles.config.path]),
	];
};
const withoutOldUnit = (host, to) => {
	const removed = [
		...obsoleteFiles(host, to),
		...(0,_findings_js__WEBPACK_IMPORTED_MODULE_7__/* .when */ .z)((0,_current_member_js__WEBPACK_IMPORTED_MODULE_6__/* .managerOf */ .dM)(host) === 'other-tool', host.adopted.units[0]?.path),
	];
	// `given` has the configured variables. Each is set in `file`, which the unit or drop-in `by` refers to.
	const given = (host.environment?.given ?? []).filter(({ file = '', by = '' }) => !removed.includes(file) && !removed.includes(by));
	const dropIns = (host.service.dropIns ?? []).filter((path) => !removed.includes(path));
	return { ...host, environment: { given }, service: { ...host.service, dropIns } };
};
const REPLACED_UNIT_KEYS = /^(?:User|Group|Environment(?:File)?|NotifyAccess|PermissionsStartOnly|Alias|Conflicts|StartLimit\w+)$/;
const oldUnitWarnings = (host, to, unit) => {
	if ((0,_current_member_js__WEBPACK_IMPORTED_MODULE_6__/* .managerOf */ .dM)(host) === 'etcd-deploy')
		return [];
	const { adopted } = host;
	const files = adopted.units.filter(({ path }, index) => index === 0 || obsoleteFiles(host, to).includes(path));
	const keysIn = (text) => (0,_etcd_unit_parse_unit_js__WEBPACK_IMPORTED_MODULE_2__/* .parseUnit */ .E8)(text).map(({ key }) => key);
	const variablesOf = ({ environment = { given: [] } }) => (0,_etcd_settings_environment_js__WEBPACK_IMPORTED_MODULE_1__/* .nextStartVariables */ .fZ)(environment).map(({ name }) => name);
	const remainingNames = [
		...keysIn(unit),
		...(0,_etcd_unit_service_settings_js__WEBPACK_IMPORTED_MODULE_4__/* .variablesIn */ .DF)(unit.split('\n')).map(({ name }) => name),
		...variablesOf(withoutOldUnit(host, to)),
	];
	const lostNames = [...files.flatMap(({ unitText }) => keysIn(unitText)), ...variablesOf(host)].filter((name) => !remainingNames.includes(name) && !REPLACED_UNIT_KEYS.test(name) && !name.startsWith('ETCD_'));
	return [
		...(0,_findings_js__WEBPACK_IMPORTED_MODULE_7__/* .when */ .z)(lostNames.length > 0, `its new unit does not set ${[...new Set(lostNames)].join(', ')}: put what you still need into systemd-settings or a drop-in`),
		adopted.units[0]?.path === (0,_cluster_paths_js__WEBPACK_IMPORTED_MODULE_0__/* .unitPath */ ._c)(to)
			? `do not run the tool that set it up again, which would overwrite ${(0,_cluster_paths_js__WEBPACK_IMPORTED_MODULE_0__/* .unitPath */ ._c)(to)}; the old unit is kept in ${_cluster_paths_js__WEBPACK_IMPORTED_MODULE_0__/* .STATE_DIR */ .e$}/${to.serviceName}/replaced`
			: `keep the package of ${adopted.units[0]?.path} installed and on hold: upgrading it restarts the member, removing it stops the member, and purging it may delete the data`,
	].map((warning) => (0,_message_js__WEBPACK_IMPORTED_MODULE_8__/* .ofMember */ .mB)(host.member, warning));
};


/***/ }),

/***/ 19018:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {

__webpack_require__.d(__webpack_exports__, {
OZ: function() { return /* binding */ survivorsOfLostQuorum; },
dd: function() { return /* binding */ hasDataForQuorum; },
jD: function() { return /* binding */ findSurvivors; },
yf: function() { return /* binding */ hasNewerLog; }
});
var _cluster_desired_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(90672);
var _cluster_member_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(16918);
var _findings_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(77913);



const findSurvivors = (desired, { offlineData = [], hosts }) => {
	const clusterId = chooseClusterId(offlineData, desired.forceNewCluster?.clusterId);
	const clusterData = offlineData.filter(({ of }) => of.clusterId === clusterId).sort(newestLogFirst);
	const damaged = hosts.filter((host) => host.damaged !== undefined).map(({ member }) => member);
	const usable = clusterData
		.filter(({ member }) => !damaged.includes(member))
		// A copy on another host is not a second vote.
		.filter(({ of }, at, all) => all.findIndex((other) => other.of.memberId === of.memberId) === at);
	// Removed members and learners may have data too. The most recent voter has the best member list.
	const newestVoter = usable.find((entry) => isDataOfVoter(entry, entry.members)) ?? usable[0];
	const reference = newestVoter ?? clusterData[0];
	if (clusterId === undefined || reference === undefined)
		return undefined;
	const everyone = (0,_cluster_desired_js__WEBPACK_IMPORTED_MODULE_0__/* .stayingAndLeavingMembers */ .KB)(desired);
	const indexInHosts = (row) => {
		const index = everyone.findIndex(({ peerUrl }) => (0,_cluster_member_js__WEBPACK_IMPORTED_MODULE_1__/* .hasPeerAddress */ .l0)(row, peerUrl));
		return index < 0 ? everyone.length : index;
	};
	const voters = reference.members
		.filter(({ isLearner }) => !isLearner)
		.sort((one, other) => indexInHosts(one) - indexInHosts(other));
	const votersWithData = usable.filter((entry) => entry === newestVoter || isDataOfVoter(entry, reference.members));
	const withoutData = voters.filter(({ id }) => !votersWithData.some(({ of }) => of.memberId === id));
	const namesInHosts = everyone.map(({ name }) => name);
	const nameOf = (entry) => everyone[indexInHosts(entry)]?.name ?? (entry.name || entry.id);
	return {
		clusterId,
		votersWithData,
		// If the database lists no members, assume those in `hosts`.
		missing: voters.length > 0
			? withoutData.filter(({ name }) => name !== '').map(nameOf)
			: namesInHosts.filter((name) => !votersWithData.some(({ member }) => member === name)),
		possibleMembers: (reference.perhaps ?? [])
			.filter(({ id }) => !clusterData.some(({ of }) => of.memberId === id))
			.map(nameOf),
		unstarted: withoutData.filter(({ name }) => name === '').map(nameOf),
		quorum: (0,_cluster_member_js__WEBPACK_IMPORTED_MODULE_1__/* .quorumOf */ .NI)(voters.length || namesInHosts.length),
		majorities: usable.flatMap(({ members, perhaps: uncertain = [] }) => [
			...majorityOf(members, usable),
			...(uncertain.length === 0 ? [] : majorityOf([...members, ...uncertain], usable)),
		]),
		otherClusters: offlineData.filter(({ of }) => of.clusterId !== clusterId),
		unreadableHosts: hosts
			.filter(({ member, hasMemberData }) => hasMemberData && !damaged.includes(member) && !offlineData.some((entry) => entry.member === member))
			.map(({ member }) => member),
		answeringOutsiders: voters
			.filter(({ id }) => clusterData.some(({ answering = [] }) => answering.includes(id)))
			.map(nameOf),
	};
};
const majorityOf = (members, usable) => {
	const voters = members.filter(({ isLearner }) => !isLearner);
	const present = usable.filter((entry) => isDataOfVoter(entry, voters));
	const quorum = (0,_cluster_member_js__WEBPACK_IMPORTED_MODULE_1__/* .quorumOf */ .NI)(voters.length);
	return (0,_findings_js__WEBPACK_IMPORTED_MODULE_2__/* .when */ .z)(voters.length > 0 && present.length >= quorum, {
		members: present.map(({ member }) => member),
		quorum,
	});
};
const hasDataForQuorum = ({ votersWithData, quorum, majorities }) => votersWithData.length >= quorum || majorities.length > 0;
const mayRegainQuorum = (survivors) => {
	const { votersWithData, unreadableHosts, answeringOutsiders, quorum } = survivors;
	return (hasDataForQuorum(survivors) ||
		votersWithData.length + unreadableHosts.length + answeringOutsiders.length >= quorum);
};
const survivorsOfLostQuorum = (desired, observed) => {
	const survivors = findSurvivors(desired, observed);
	return survivors && !mayRegainQuorum(survivors) ? survivors : undefined;
};
const hasNewerLog = (one, other) => compareLogs(one, other) > 0;
const chooseClusterId = (offlineData, preferred = '') => {
	const ids = offlineData.map(({ of }) => of.clusterId);
	const countHosts = (id) => ids.filter((other) => other === id).length;
	return ids.includes(preferred) ? preferred : [...ids].sort((a, b) => countHosts(b) - countHosts(a))[0];
};
const isDataOfVoter = ({ of }, members) => members.length === 0 || members.some(({ id, isLearner }) => id === of.memberId && !isLearner);
const newestLogFirst = (one, other) => compareLogs(other, one);
const compareLogs = ({ last: one }, { last: other }) => compareDecimals(one?.term, other?.term) || compareDecimals(one?.index, other?.index);
const compareDecimals = (one = '-1', other = '-1') => {
	const difference = BigInt(one) - BigInt(other);
	return difference > 0n ? 1 : difference < 0n ? -1 : 0;
};


/***/ }),

/***/ 55409:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {

__webpack_require__.d(__webpack_exports__, {
HL: function() { return /* binding */ interimStep; },
N5: function() { return /* binding */ asInterim; },
_E: function() { return /* binding */ onlyCleansUp; },
jD: function() { return /* binding */ isReadyWithoutWork; },
pY: function() { return /* binding */ isReadyWithWork; },
xu: function() { return /* binding */ finalStep; }
});
const finalStep = (plan, desired) => ({
	plan,
	target: { ...desired, laterTargets: [], isFinal: true },
	logLines: [],
});
const asInterim = (step) => ({
	...step,
	target: { ...step.target, isFinal: false },
});
const interimStep = (plan, desired) => asInterim(finalStep(plan, desired));
const isReadyWithWork = ({ plan }) => plan.kind === 'ready' && !onlyCleansUp(plan);
const isReadyWithoutWork = ({ plan }) => plan.kind === 'ready' && onlyCleansUp(plan);
const onlyCleansUp = ({ stages }) => stages.every(({ kind }) => kind === 'finish-turns' || kind === 'verify'); // Outstanding hooks and checks.


/***/ }),

/***/ 77552:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {

__webpack_require__.d(__webpack_exports__, {
d: function() { return /* binding */ canonicalJson; },
q: function() { return /* binding */ hashOf; }
});
var _differences_text_diff_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(29529);

const canonicalJson = (value) => JSON.stringify(value, (_, inner) => typeof inner === 'object' && inner !== null && !Array.isArray(inner)
	? Object.fromEntries(Object.entries(inner).sort(([a], [b]) => (a < b ? -1 : 1)))
	: inner);
const hashOf = (value) => (0,_differences_text_diff_js__WEBPACK_IMPORTED_MODULE_0__/* .sha256 */ .sc)(canonicalJson(value));


/***/ }),

/***/ 41744:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {

__webpack_require__.d(__webpack_exports__, {
X: function() { return /* binding */ compareWithShown; },
j: function() { return /* binding */ actionsIn; }
});
var _stage_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(74445);
var _stages_planners_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(27191);


const needsApproval = ({ kind }) => _stages_planners_js__WEBPACK_IMPORTED_MODULE_0__/* .STAGES */ .an[kind].digestCovers !== 'nothing' && !_stages_planners_js__WEBPACK_IMPORTED_MODULE_0__/* .STAGES */ .an[kind].needsNoApproval;
const actionsIn = (step) => {
	const { stages, files = [], clusterId = '', version, caStep, members } = step;
	const actions = stages.filter(needsApproval).flatMap(actionsInStage);
	if (actions.length === 0)
		return [];
	const target = [
		`the cluster is ${clusterId}`,
		`the release is ${version}`,
		`the members are ${[...members].sort().join(', ')}`,
		...(caStep === undefined ? [] : [`the change of the CA is at "${caStep}"`]),
	];
	return [
		...target.map((text) => ({ key: text, text })),
		...actions,
		...files.map(({ member, path, before, after }) => ({
			key: JSON.stringify([member, path, before, after]),
			text: `${member}: ${path} changes in a way that was not shown`,
		})),
	];
};
const actionsInStage = (stage) => {
	// The host of a snapshot depends on which member is the leader.
	if (stage.kind === 'snapshot')
		return [{ key: 'snapshot', text: 'a snapshot is taken' }];
	if (stage.kind === 'roll') {
		return stage.items.flatMap(({ member, parts, reason }) => 
		// Every restart brings a new process.
		[...new Set(['process', ...parts])].map((part) => ({
			key: JSON.stringify(['roll', member, part]),
			text: `${member}: restart (${parts.join(', ')}): ${reason}`,
		})));
	}
	const kind = stage.kind === 'late-certificates' ? 'certificates' : stage.kind;
	return stage.items.map(({ reason, ...item }) => ({
		key: JSON.stringify([
			kind === stage.kind ? (0,_stage_js__WEBPACK_IMPORTED_MODULE_1__/* .toReportedStage */ .FF)(stage).kind : kind,
			// `cutOff` (peers reject the member's certificate) is a reason, and does not change the action.
			Object.entries(item)
				.filter(([name]) => name !== 'cutOff')
				.sort(([a], [b]) => (a < b ? -1 : 1)),
		]),
		text: `${item.member}: ${kind}: ${reason}`,
	}));
};
const compareWithShown = (step, shown) => {
	const actions = actionsIn(step);
	if (actions.length === 0)
		return { kind: 'as-shown', remaining: shown };
	const unapproved = shown.map((candidate) => {
		const approved = new Set(actionsIn(candidate).map(({ key }) => key));
		return actions.filter(({ key }) => !approved.has(key));
	});
	const match = unapproved.findIndex(({ length }) => length === 0);
	if (match >= 0)
		return { kind: 'as-shown', match: shown[match], remaining: shown.slice(match + 1) };
	const [closest] = unapproved.sort((a, b) => a.length - b.length);
	return { kind: 'different', differences: [...new Set(closest?.map(({ text }) => text) ?? [step.summary])] };
};


/***/ }),

/***/ 5516:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {

__webpack_require__.d(__webpack_exports__, {
Ne: function() { return /* binding */ deletionsOf; },
bY: function() { return /* binding */ limitDeletions; },
gu: function() { return /* binding */ oldDataHash; },
r0: function() { return /* binding */ limitDeletionsToShown; },
zS: function() { return /* binding */ possibleEarlierRemovals; }
});
var _text_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(48992);
var _plan_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(48720);
var _canonical_json_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(77552);



const deletionsOf = (plan) => deletionsIn((0,_plan_js__WEBPACK_IMPORTED_MODULE_0__/* .allStages */ .Dk)(plan));
const deletionsIn = (stages) => ({
	snapshotCount: stages.flatMap((stage) => stage.kind === 'snapshot' ? stage.items.flatMap(({ deletes = [] }) => deletes) : []).length,
	oldData: stages.flatMap((stage) => (stage.kind === 'remove-old-data' ? stage.items : [])),
});
const oldDataHash = (removals) => (0,_canonical_json_js__WEBPACK_IMPORTED_MODULE_1__/* .hashOf */ .q)(removals.flatMap(({ member, paths }) => paths.map((path) => `${member} ${path}`)).sort());
const possibleEarlierRemovals = (removals, { oldData }) => {
	const found = (oldData?.found ?? []).filter(({ member, path }) => removals.some((removal) => removal.member === member && removal.paths.includes(path)));
	const expiredBy = (latest) => removals.flatMap((removal) => {
		const expired = found.filter(({ member, time }) => member === removal.member && time <= latest);
		const paths = removal.paths.filter((path) => expired.some((data) => data.path === path));
		if (paths.length === removal.paths.length)
			return removal;
		const reason = `${(0,_text_js__WEBPACK_IMPORTED_MODULE_2__/* .count */ .U9)(paths.length, 'folder')} that the approved plan lists`;
		return paths.length === 0 ? [] : { ...removal, paths, reason };
	});
	return [[], ...[...new Set(found.map(({ time }) => time))].map(expiredBy)];
};
const limitDeletions = (plan, approved) => {
	let { snapshotCount } = approved;
	const stagesOfSteps = (0,_plan_js__WEBPACK_IMPORTED_MODULE_0__/* .stepsIn */ .FZ)(plan).map((step) => {
		const stages = step.stages.flatMap((stage) => limitedStage(stage, { ...approved, snapshotCount }));
		snapshotCount -= deletionsIn(stages).snapshotCount;
		return stages;
	});
	return withStages(plan, stagesOfSteps, 'the approved plan');
};
const limitDeletionsToShown = (plan, shown) => {
	const listed = deletionsIn(shown?.stages ?? []);
	const first = plan.stages.flatMap((stage) => limitedStage(stage, listed));
	const stagesOfSteps = (0,_plan_js__WEBPACK_IMPORTED_MODULE_0__/* .stepsIn */ .FZ)(plan).map(({ stages }) => stages);
	return withStages(plan, stagesOfSteps.with(0, first), 'its plan');
};
const withStages = (plan, stagesOfSteps, planName) => {
	const [before, after] = [deletionsOf(plan), deletionsIn(stagesOfSteps.flat())];
	const snapshots = before.snapshotCount - after.snapshotCount;
	const directories = countDirectories(before) - countDirectories(after);
	const spared = [
		...(snapshots > 0 ? [(0,_text_js__WEBPACK_IMPORTED_MODULE_2__/* .count */ .U9)(snapshots, 'older snapshot')] : []),
		...(directories > 0 ? [`${(0,_text_js__WEBPACK_IMPORTED_MODULE_2__/* .count */ .U9)(directories, 'folder')} of old data`] : []),
	];
	if (spared.length === 0)
		return plan;
	const note = `this run keeps ${spared.join(' and ')} that ${planName} does not delete`;
	const first = { stages: stagesOfSteps[0], notes: [...(plan.notes ?? []), note] };
	const steps = plan.steps?.map((step, index) => ({
		...step,
		...(index === 0 ? first : { stages: stagesOfSteps[index] }),
	}));
	return { ...plan, ...first, ...(steps && { steps }) };
};
const countDirectories = ({ oldData }) => oldData.flatMap(({ paths }) => paths).length;
const limitedStage = (stage, { snapshotCount, oldData }) => {
	if (stage.kind === 'remove-old-data')
		return oldData.length > 0 ? [{ ...stage, items: oldData }] : [];
	if (stage.kind !== 'snapshot')
		return [stage];
	// The oldest snapshots are listed first.
	const items = stage.items.map(({ deletes, ...item }) => deletes && snapshotCount > 0 ? { ...item, deletes: deletes.slice(0, snapshotCount) } : item);
	return [{ ...stage, items }];
};


/***/ }),

/***/ 47443:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {

__webpack_require__.d(__webpack_exports__, {
MO: function() { return /* binding */ formatDigest; },
Vb: function() { return /* binding */ MAX_SNAPSHOTS; },
m: function() { return /* binding */ parseDigest; },
nD: function() { return /* binding */ toDigestPart; }
});
var _differences_text_diff_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(29529);
/*
 * A digest is 64 hexadecimal digits, because workflows match that format. Only `work` decides whether a plan
 * is approved. The other parts limit its deletions, or explain a refusal.
 */

const WIDTHS = {
	work: 40, // The plan without its deletions.
	snapshots: 3,
	oldData: 5, // The old data directories that the plan deletes.
	release: 3, // The version of etcd-deploy.
	version: 3, // The input `version`, which is etcd's.
	hosts: 3,
	otherInputs: 3,
};
const LENGTH = 64;
const NAMES = Object.keys(WIDTHS);
const MAX_SNAPSHOTS = 16 ** WIDTHS.snapshots - 1;
const toDigestPart = (name, hex) => hex.slice(0, WIDTHS[name]).padStart(WIDTHS[name], '0');
const formatDigest = (parts) => {
	const text = NAMES.map((name) => toDigestPart(name, parts[name])).join('');
	return (text + (0,_differences_text_diff_js__WEBPACK_IMPORTED_MODULE_0__/* .sha256 */ .sc)(text)).slice(0, LENGTH);
};
const parseDigest = (digest) => {
	let end = 0;
	const parts = Object.fromEntries(NAMES.map((name) => [name, digest.slice(end, (end += WIDTHS[name]))]));
	return formatDigest(parts) === digest ? parts : undefined;
};


/***/ }),

/***/ 29453:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {


// EXPORTS
__webpack_require__.d(__webpack_exports__, {
  Gb: function() { return /* binding */ planDigest; },
  Mr: function() { return /* binding */ restoreInputsDigest; },
  Y3: function() { return /* binding */ workFingerprint; },
  uc: function() { return /* binding */ workHash; }
});

var unit = __webpack_require__(25427);
var text_diff = __webpack_require__(29529);
var plan_stage = __webpack_require__(74445);
var planners = __webpack_require__(27191);
var canonical_json = __webpack_require__(77552);
var compare = __webpack_require__(41744);
var deletions = __webpack_require__(5516);
var cluster_desired = __webpack_require__(90672);
var layout_policy = __webpack_require__(74133);
var releases_release = __webpack_require__(20532);
var plan_plan = __webpack_require__(48720);
;// CONCATENATED MODULE: ./src/plan/steps/digest-contents.ts
/*
 * Selects the inputs that go into a digest, the hash by which `expect-plan` approves a plan. These inputs
 * decide what a run writes (certificates, binaries, snapshots), but do not show in its stages and units.
 * The keys of the returned objects are hashed, so they must never be renamed.
 *
 * Certificate and snapshot fields are excluded by name, so a new one is covered by default.
 * docs/develop/digest-inputs.md lists the inputs that are excluded on purpose.
 */







const digestedWrittenInputs = (plan, { runDesired, hosts }) => {
	const stages = (0,plan_plan/* allStages */.Dk)(plan);
	const archives = hosts.flatMap((host) => unofficialArchives(runDesired.release, stages, host)).sort();
	const laterStages = (plan.steps ?? []).slice(1).flatMap((step) => step.stages);
	const addsUnit = stages.some(({ items }) => items.some((item) => 'act' in item && item.act === 'write-unit'));
	return {
		// `stop-after` can refuse a restore, but never changes its work.
		...(runDesired.operation === 'deploy' &&
			runDesired.stopAfter !== undefined && { stopAfter: runDesired.stopAfter }),
		// The name of a unit is not in its text.
		...(addsUnit && { serviceName: runDesired.layout.serviceName }),
		...((0,planners/* membersWithNewCertificate */.pw)(stages).length > 0 && { certificates: certificateContents(runDesired) }),
		...((0,plan_stage/* replacesCa */.AD)(laterStages) && { finalCa: (0,text_diff/* sha256 */.sc)(runDesired.certificates.caPem) }),
		...(archives.length > 0 && { archives }),
		...((0,plan_stage/* membersIn */.Jp)(stages, 'snapshot').length > 0 &&
			snapshotSettings(runDesired, (0,plan_stage/* membersIn */.Jp)(laterStages, 'snapshot').length > 0)),
	};
};
const digestedRestoreInputs = (desired) => ({
	// Retained values are no input, and the restore itself rewrites the units that they come from.
	etcd: {
		...desired.etcd,
		...(desired.etcd.areArgsRetained && { args: [], areArgsRetained: undefined }),
		...(desired.etcd.areSystemdSettingsRetained && {
			systemdSettings: undefined,
			areSystemdSettingsRetained: undefined,
		}),
	},
	layout: desired.layout,
	leftOut: desired.unsetInputs,
	// A restore may be finished without a lost host, and compares its members by itself.
	certificates: certificateContents({ ...desired, members: [] }),
	listen: [...new Set(desired.members.flatMap(({ listen = [] }) => listen))].sort(),
	snapshot: desired.snapshot.when,
	archives: [desired.release.archiveSha256, desired.release.downloadBaseUrl],
	...snapshotSettings(desired, false),
});
const certificateContents = (desired) => {
	// `rotation` and `renewBeforeMs` only select stages. The issuer needs `ca-key`, which a plan may lack.
	const { rotation, renewBeforeMs, issuerPem, clients, ...contents } = desired.certificates;
	return {
		...contents,
		sans: contents.sans.toSorted(),
		// `ssh` and `detours` (local routes behind NAT) only say how to reach a member.
		members: desired.members.map(({ ssh, detours, ...addresses }) => addresses),
		// A certificate that another tool installed is copied, except for the inputs that are set.
		...(!(0,layout_policy/* clusterPolicy */.Zt)(desired).setsCertificate && {
			given: cluster_desired/* RETAINED_INPUTS */.$A.filter((input) => input.startsWith('certificate-') && (0,cluster_desired/* isInputSet */.Zu)(desired, input)),
			// Its client and peer certificates may be due at different times, which the stages do not show.
			renewBeforeMs,
		}),
	};
};
const unofficialArchives = (release, stages, { member, machine }) => stages
	.flatMap((stage) => (stage.kind === 'fetch' ? stage.items.filter((item) => item.member === member) : []))
	.flatMap(({ version }) => {
	const arch = (0,releases_release/* archOfMachine */.J4)(machine);
	const pinned = (0,releases_release/* pinnedDigest */.tN)(version, arch);
	const source = (0,releases_release/* digestFromInput */.f_)(release.archiveSha256, version, arch) ?? pinned ?? release.downloadBaseUrl;
	return source === pinned ? [] : `${member} ${version} ${source}`;
});
const IMPLIED_SNAPSHOT_DIR = '/var/backups/etcd';
const snapshotSettings = ({ snapshot }, isTakenLater) => {
	const { when, dir, keep, isKeepOmitted, download, encryptTo, verify, ...others } = snapshot;
	return {
		...others,
		...(dir !== IMPLIED_SNAPSHOT_DIR && { snapshotDir: dir }),
		// The host records this number, and later backups delete by it.
		...(!isKeepOmitted && { snapshotKeep: keep }),
		// The digest lists no stages for the later steps of an upgrade or a CA rotation.
		...(isTakenLater && when === 'always' && { snapshotWhen: when }),
	};
};

var digest_format = __webpack_require__(47443);
;// CONCATENATED MODULE: ./src/plan/steps/digest.ts









const NO_ORIGIN = { release: '', version: '', hosts: '', otherInputs: '' };
const planDigest = (plan, target, inputs, origin = NO_ORIGIN) => {
	if (plan.kind === 'blocked')
		return '';
	const { snapshotCount, oldData } = (0,deletions/* deletionsOf */.Ne)(plan);
	return (0,digest_format/* formatDigest */.MO)({
		work: workHash(plan, target, inputs),
		snapshots: Math.min(snapshotCount, digest_format/* MAX_SNAPSHOTS */.Vb).toString(16),
		oldData: (0,deletions/* oldDataHash */.gu)(oldData),
		...origin,
	});
};
const workHash = (plan, target, inputs) => (0,canonical_json/* hashOf */.q)({ ...digestedFacts(plan, target, inputs), removeOldDataMs: inputs.runDesired.removeOldDataMs });
const restoreInputsDigest = (desired) => (0,canonical_json/* hashOf */.q)(digestedRestoreInputs(desired));
const DIGEST_SCHEMA = 2;
const DIGESTED_UNIT = { requiresWal: true, omitsLogDirectories: true };
const digestedFacts = (plan, target, { runDesired, hosts }) => ({
	schema: DIGEST_SCHEMA,
	clusterId: plan.clusterId ?? '',
	// The target may have a generated token, which differs in each run.
	clusterToken: runDesired.etcd.clusterToken,
	version: target.release.version,
	versions: (plan.upgrade?.from ?? []).map(({ member, version }) => `${member} ${version}`).sort(),
	caCertificates: (0,text_diff/* sha256 */.sc)(target.certificates.caPem),
	units: target.members.map((member) => [
		member.name,
		(0,text_diff/* sha256 */.sc)((0,unit/* renderUnit */.Bl)({ ...target, etcd: runDesired.etcd }, member, DIGESTED_UNIT)),
	]),
	// A move of data is approved by its directories and by `units`.
	files: ((0,plan_stage/* membersIn */.Jp)(plan.stages, 'relocate').length > 0 ? [] : (plan.files ?? []))
		.map(({ member, path, before, after }) => [member, path, before, after])
		.sort(),
	...digestedLaterSteps(plan, target.laterTargets ?? []),
	...digestedWrittenInputs(plan, { runDesired, hosts }),
	stages: workFingerprint(digestedStages(plan)),
});
const digestedStages = ({ stages }) => {
	// The digests of `restart` and `reboot` cover `finish-turns` (finishing an interrupted member). Only those
	// operations have the stage `forget-turns`, which deletes their progress markers.
	const isRestart = (0,plan_stage/* membersIn */.Jp)(stages, 'forget-turns').length > 0;
	return stages.filter(({ kind }) => planners/* STAGES */.an[kind].digestCovers !== 'nothing' || (isRestart && kind === 'finish-turns'));
};
const digestedLaterSteps = ({ steps = [] }, laterTargets) => {
	const laterSteps = steps.slice(1);
	// A step of an upgrade or rotation has its own target, ends with a health check, and changes no user.
	const isUpgradeOrRotation = laterSteps.length <= laterTargets.length &&
		laterSteps.every(({ stages }) => (0,plan_stage/* membersIn */.Jp)(stages, 'verify').length > 0) &&
		laterSteps.every(({ stages }) => (0,plan_stage/* membersIn */.Jp)(stages, 'users', 'authentication').length === 0);
	const later = laterTargets.map(({ release: { version }, certificates: { caChange } }) => caChange === undefined ? version : `${version} ${caChange.step}`);
	return {
		...(later.length > 0 && { later }),
		...(!isUpgradeOrRotation && { steps: laterSteps.map(sortedActionKeys) }),
	};
};
const sortedActionKeys = (step) => (0,compare/* actionsIn */.j)(step)
	.map(({ key }) => key)
	.sort();
const workFingerprint = (stages) => (0,canonical_json/* canonicalJson */.d)(stages.map((stage) => [(0,plan_stage/* toReportedStage */.FF)(stage).kind, ...digestedItems(stage)]));
const UNHASHED_FIELDS = { reason: undefined, turn: undefined, cutOff: undefined, among: undefined };
const digestedItems = ({ kind, items }) => planners/* STAGES */.an[kind].digestCovers === 'kind'
	? []
	: items.map((item) => (0,canonical_json/* canonicalJson */.d)({ ...item, ...UNHASHED_FIELDS })).sort();


/***/ }),

/***/ 51738:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {

__webpack_require__.d(__webpack_exports__, {
V: function() { return /* binding */ withDropIn; },
g: function() { return /* binding */ predictObservedAfter; }
});
var _cluster_desired_js__WEBPACK_IMPORTED_MODULE_15__ = __webpack_require__(90672);
var _cluster_observed_js__WEBPACK_IMPORTED_MODULE_16__ = __webpack_require__(96556);
var _cluster_paths_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(5778);
var _cluster_status_raft_members_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(94772);
var _cluster_version_js__WEBPACK_IMPORTED_MODULE_17__ = __webpack_require__(98898);
var _etcd_drop_in_drop_in_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(2674);
var _etcd_releases_upgrade_flags_js__WEBPACK_IMPORTED_MODULE_3__ = __webpack_require__(75127);
var _etcd_releases_upgrade_js__WEBPACK_IMPORTED_MODULE_4__ = __webpack_require__(74593);
var _etcd_unit_parse_unit_js__WEBPACK_IMPORTED_MODULE_5__ = __webpack_require__(75341);
var _adopted_certificates_js__WEBPACK_IMPORTED_MODULE_6__ = __webpack_require__(39175);
var _certificates_predicted_certificate_js__WEBPACK_IMPORTED_MODULE_7__ = __webpack_require__(62218);
var _locate_adopted_layout_js__WEBPACK_IMPORTED_MODULE_8__ = __webpack_require__(6048);
var _release_staged_settings_js__WEBPACK_IMPORTED_MODULE_9__ = __webpack_require__(21745);
var _stage_js__WEBPACK_IMPORTED_MODULE_18__ = __webpack_require__(74445);
var _stages_planners_js__WEBPACK_IMPORTED_MODULE_10__ = __webpack_require__(27191);
var _state_added_tls_js__WEBPACK_IMPORTED_MODULE_11__ = __webpack_require__(38451);
var _state_adopted_js__WEBPACK_IMPORTED_MODULE_12__ = __webpack_require__(56266);
var _state_member_list_js__WEBPACK_IMPORTED_MODULE_13__ = __webpack_require__(98872);
var _state_old_unit_js__WEBPACK_IMPORTED_MODULE_14__ = __webpack_require__(28903);



















const predictObservedAfter = (observed, step) => {
	const { cluster, upgrade = {}, silentMembers = [], deniedAccess = [], users, usersUnread } = observed;
	const members = memberListAfter(observed, step);
	const hosts = observed.hosts.map((host) => {
		const member = (0,_cluster_desired_js__WEBPACK_IMPORTED_MODULE_15__/* .stayingAndLeavingMembers */ .KB)(step.target).find(({ name }) => name === host.member);
		if (!member)
			return host;
		const target = (0,_cluster_desired_js__WEBPACK_IMPORTED_MODULE_15__/* .desiredFor */ .ER)(step.target, member);
		return hostAfter(host, { ...step, target, member, cluster: { ...cluster, members } });
	});
	const serving = servingAfter(step);
	const renewedMembers = (0,_stages_planners_js__WEBPACK_IMPORTED_MODULE_10__/* .membersWithNewCertificate */ .pw)(step.stages);
	const statuses = cluster.statuses && statusesAfter(cluster.statuses, hosts, step);
	// The marker files of a downgrade stay until all members run the same minor release.
	const isDowngradeUnfinished = (0,_cluster_observed_js__WEBPACK_IMPORTED_MODULE_16__/* .hasDowngradeMarker */ .x)(observed.hosts) && new Set(statuses?.map(({ version }) => (0,_cluster_version_js__WEBPACK_IMPORTED_MODULE_17__/* .minorOf */ .Hs)(version))).size > 1;
	const withMarkers = hosts.map((host) => isDowngradeUnfinished ? { ...host, hasDowngradeMarker: true } : host);
	const disablesAuthentication = step.stages.some((stage) => stage.kind === 'revert-authentication' && stage.items.some(({ isOutdated }) => !isOutdated));
	return {
		hosts: withLivePeers(withMarkers, members, serving),
		links: observed.links.filter(({ to }) => !serving.includes(to)),
		cluster: { ...cluster, members, ...(statuses && { statuses }) },
		silentMembers: silentMembers.filter(({ member }) => !serving.includes(member)),
		// A new certificate may have a name that etcd's authentication accepts.
		deniedAccess: deniedAccess.filter((refusal) => !disablesAuthentication && !refusal.members.some((name) => renewedMembers.includes(name))),
		upgrade: upgradeFactsAfter(upgrade, cluster, step),
		...(observed.snapshots && { snapshots: snapshotsAfter(observed.snapshots, cluster, step) }),
		...(observed.clusterVersion && { clusterVersion: observed.clusterVersion }),
		...(observed.sparedMember && { sparedMember: observed.sparedMember }),
		...(observed.networks && { networks: observed.networks }),
		...historiesAfter(observed, step),
		...(observed.v2Keys && { v2Keys: observed.v2Keys }),
		...(users && { users: { ...users, isOn: users.isOn && !disablesAuthentication } }),
		...(usersUnread !== undefined && { usersUnread }),
	};
};
const historiesAfter = ({ histories, settingsHistories }, { stages }) => {
	const removed = (0,_stage_js__WEBPACK_IMPORTED_MODULE_18__/* .membersIn */ .Jp)(stages, 'remove');
	const withoutHistory = [...(0,_release_staged_settings_js__WEBPACK_IMPORTED_MODULE_9__/* .membersRestartedFor */ .vz)(stages, 'release'), ...removed];
	return {
		...(histories && { histories: histories.filter(({ member }) => !withoutHistory.includes(member)) }),
		...(settingsHistories &&
			(0,_release_staged_settings_js__WEBPACK_IMPORTED_MODULE_9__/* .membersRestartedFor */ .vz)(stages, 'unit').length === 0 && {
			settingsHistories: settingsHistories.filter(({ member }) => !removed.includes(member)),
		}),
	};
};
const snapshotsAfter = ({ found, ...listing }, { clusterId }, { stages, target }) => {
	const taken = stages.flatMap((stage) => (stage.kind === 'snapshot' ? stage.items : []));
	const isDeleted = ({ member, path }) => taken.some((item) => item.member === member && item.deletes?.some((deleted) => deleted.path === path));
	const unknown = { name: '', path: '', revision: '', time: '', size: 0, sha256: '', proven: false };
	const added = taken.map(({ member, keeps }) => ({
		...unknown,
		member,
		clusterId,
		release: target.release.version,
		takenBy: target.operation,
		complete: true,
		inUse: true,
		...(keeps && { keep: keeps }),
	}));
	return { ...listing, found: [...added, ...found.filter((stored) => !isDeleted(stored))] };
};
const REMOVING_STAGES = ['take-out', 'remove'];
const STARTING_STAGES = ['join', 'relocate', 'roll'];
const servingAfter = ({ stages }) => (0,_stage_js__WEBPACK_IMPORTED_MODULE_18__/* .membersIn */ .Jp)(stages, ...STARTING_STAGES, 'readdress', 'certificates', 'late-certificates');
const memberListAfter = ({ cluster, hosts }, { stages, target }) => {
	const removed = stages.flatMap((stage) => stage.kind === 'take-out' || stage.kind === 'remove' ? stage.items.map(({ id }) => id) : []);
	const byId = new Map(cluster.members.filter(({ id }) => !removed.includes(id)).map((row) => [row.id, row]));
	const published = (0,_stage_js__WEBPACK_IMPORTED_MODULE_18__/* .membersIn */ .Jp)(stages, 'join', 'roll', 'readdress');
	for (const { name, peerUrl, clientUrl } of target.members.filter(({ name }) => published.includes(name))) {
		const known = [
			(0,_state_member_list_js__WEBPACK_IMPORTED_MODULE_13__/* .findListedMember */ .TB)(cluster, peerUrl)?.id,
			hosts.find(({ member }) => member === name)?.dataIdentity?.memberId,
		];
		// etcd derives a new member's ID from the time at which it is added, so this is a placeholder.
		const id = known.find((candidate) => candidate !== undefined && byId.has(candidate)) ?? `(new ${name})`;
		byId.set(id, { id, name, peerUrls: [peerUrl], clientUrls: [clientUrl], isLearner: false });
	}
	return [...byId.values()];
};
const statusesAfter = (before, hosts, step) => {
	const removed = (0,_stage_js__WEBPACK_IMPORTED_MODULE_18__/* .membersIn */ .Jp)(step.stages, ...REMOVING_STAGES);
	const started = (0,_stage_js__WEBPACK_IMPORTED_MODULE_18__/* .membersIn */ .Jp)(step.stages, ...STARTING_STAGES);
	const serving = servingAfter(step);
	return hosts.flatMap(({ member, binaries }) => {
		const old = removed.includes(member) ? undefined : before.find((status) => status.member === member);
		if (!serving.includes(member) || (old && !started.includes(member)))
			return old ?? [];
		// A member that did not answer before gets the data of the others.
		const data = old ?? { storageVersion: '', ...before[0], isLeader: false };
		return { ...data, member, version: binaries.etcd?.version ?? '' };
	});
};
const withLivePeers = (hosts, listed, serving) => {
	if (serving.length === 0)
		return hosts;
	const isUp = ({ id, name }) => hosts.some(({ member, process, connectedPeerIds = [] }) => connectedPeerIds.includes(id) || (member === name && process !== undefined));
	const up = listed.filter(isUp);
	return hosts.map((host) => host.connectedPeerIds
		? { ...host, connectedPeerIds: up.filter(({ name }) => name !== host.member).map(({ id }) => id) }
		: host);
};
const upgradeFactsAfter = (facts, cluster, { stages, target }) => {
	const { v2 = [], rows: storedMemberLists = [] } = facts;
	const replaced = (0,_stage_js__WEBPACK_IMPORTED_MODULE_18__/* .membersIn */ .Jp)(stages, ...REMOVING_STAGES, 'join');
	const hasRestarts = (0,_stage_js__WEBPACK_IMPORTED_MODULE_18__/* .membersIn */ .Jp)(stages, 'roll').length > 0;
	const savesSnapshot = hasRestarts && target.etcd.args.includes(_etcd_releases_upgrade_flags_js__WEBPACK_IMPORTED_MODULE_3__/* .TEMPORARY_SNAPSHOT_COUNT */ .Lb);
	const withCompleteList = [...replaced, ...(0,_stage_js__WEBPACK_IMPORTED_MODULE_18__/* .membersIn */ .Jp)(stages, 'member-rows')];
	// A restart clears v2 data from the WAL, but never from the store. v2 requests that were found in the WAL
	// also need the raft snapshot that members write with the temporary `--snapshot-count`.
	const remaining = v2.filter((fact) => (0,_etcd_releases_upgrade_js__WEBPACK_IMPORTED_MODULE_4__/* .hasV2DataInStore */ .zb)(fact) ||
		!((fact.kind === 'found' ? savesSnapshot : hasRestarts) || replaced.includes(fact.member)));
	const others = target.members.filter(({ name }) => !remaining.some(({ member }) => member === name));
	return {
		...facts,
		v2: [...remaining, ...others.map(({ name }) => ({ member: name, kind: 'none', reason: '' }))],
		rows: storedMemberLists.filter((stored) => !withCompleteList.includes(stored.member) && !(0,_cluster_status_raft_members_js__WEBPACK_IMPORTED_MODULE_1__/* .sameMembers */ .Od)(stored.rows, cluster.members)),
	};
};
const RAFT_CHANGING_STAGES = [
	'save-snapshots',
	'late-save-snapshots',
	'enable-downgrade',
	'take-out',
	'join',
	'remove',
];
const hostAfter = ({ unconfirmed, hasDowngradeMarker, raftMembers, ...host }, work) => {
	const isIn = (...kinds) => (0,_stage_js__WEBPACK_IMPORTED_MODULE_18__/* .membersIn */ .Jp)(work.stages, ...kinds).includes(host.member);
	const items = work.stages.flatMap((stage) => stage.items.filter(({ member }) => member === host.member));
	const restartCauses = items.flatMap((item) => ('parts' in item ? item.parts : []));
	const rewritesUnit = restartCauses.includes('unit') || items.some((item) => 'unit' in item);
	// A new member of a cluster that another tool installed is set up like the others, by a plan of its own.
	const setup = work.units.find(({ member }) => member === host.member)?.adoptedSetup;
	if (setup) {
		const prepared = { ...(setup.installation ? withRelease(host, work) : host), ...setup.predictedFacts };
		return withNewProcess(withDataAndEnabled(prepared, work), work);
	}
	const keepsRaft = !isIn(...STARTING_STAGES) && (0,_stage_js__WEBPACK_IMPORTED_MODULE_18__/* .membersIn */ .Jp)(work.stages, ...RAFT_CHANGING_STAGES).length === 0;
	const effects = [
		[keepsRaft, (same) => ({ ...same, ...(raftMembers && { raftMembers }) })],
		[isIn('resume', 'revert-leftovers', ...STARTING_STAGES), withoutRecordedDependents],
		[host.unfinishedTurns !== undefined, withoutEndedTurns],
		[restartCauses.includes('layout'), withNewLayout],
		[isIn('join', 'tools') || restartCauses.includes('release'), withRelease],
		[isIn('join') || restartCauses.includes('ca'), withCa],
		[(0,_stages_planners_js__WEBPACK_IMPORTED_MODULE_10__/* .membersWithNewCertificate */ .pw)(work.stages).includes(host.member), withNewCertificate],
		[isIn('tls-files'), (plain, { target }) => ((0,_state_adopted_js__WEBPACK_IMPORTED_MODULE_12__/* .isAdopted */ .YP)(plain) ? (0,_state_added_tls_js__WEBPACK_IMPORTED_MODULE_11__/* .withAddedTlsFiles */ .lK)(plain, target) : plain)],
		[isIn('join', 'relocate') || rewritesUnit, withUnit],
		[isIn('join', 'relocate', 'correct'), withDataAndEnabled],
		[isIn('correct'), withProtectedKey], // This stage fixes file modes and owners, including the key's.
		[isIn(...STARTING_STAGES), withNewProcess],
		[isIn('retire'), withoutMember], // This stage stops a removed member's service.
		[isIn('revert-authentication'), ({ unverifiedAuthClusterId, ...undone }) => undone],
		[isIn('confirm'), (confirmed) => ({ ...confirmed, bootstrapMarker: undefined })],
	];
	return effects.reduce((changed, [applies, effect]) => (applies ? effect(changed, work) : changed), host);
};
const withoutEndedTurns = ({ unfinishedTurns = [], ...host }, { stages }) => {
	const ended = (0,_stage_js__WEBPACK_IMPORTED_MODULE_18__/* .membersIn */ .Jp)(stages, 'finish-turns', ...REMOVING_STAGES, ...STARTING_STAGES);
	return { ...host, unfinishedTurns: unfinishedTurns.filter(({ member }) => !ended.includes(member)) };
};
const withoutRecordedDependents = ({ service: { notedDependents, ...service }, ...host }) => ({
	...host,
	service,
});
const withNewLayout = ({ adopted, destination, account, handshake, quotaBytes, ...host }, work) => {
	if (!adopted || !destination)
		return host;
	const { binDir, caDir, binaries, files, exposedParents = [], kubernetesCertificates = [] } = destination;
	const { layout } = work.target;
	const { environment = { given: [] }, service } = (0,_state_old_unit_js__WEBPACK_IMPORTED_MODULE_14__/* .withoutOldUnit */ .oO)({ ...host, adopted }, layout);
	const atNewPaths = { binDir, caDir, binaries, files, exposedParents, kubernetesCertificates };
	const moved = { ...host, environment, service, ...atNewPaths };
	const effects = [withRelease, withCa, withProtectedKey, withUnit, withDataAndEnabled];
	return effects.reduce((changed, effect) => effect(changed, work), moved);
};
const withRelease = (host, { target }) => {
	const { version } = target.release;
	const binary = host.binaries.etcd?.version === version ? host.binaries.etcd : { version, sha256: `(of ${version})` };
	return { ...host, binaries: { etcd: binary, etcdctl: binary, etcdutl: binary } };
};
const withCa = (host, { target: { layout, certificates } }) => ({
	...host,
	files: {
		...host.files,
		ca: { path: (0,_cluster_paths_js__WEBPACK_IMPORTED_MODULE_0__/* .tlsFilePaths */ .kT)(layout).ca, mode: '644', owner: 'root', text: certificates.caPem },
	},
});
const withNewCertificate = ({ handshake, keyPairError, rejectedFrom, ...host }, work) => {
	if (host.adopted && work.target.adoptedLayouts)
		return { ...host, files: (0,_adopted_certificates_js__WEBPACK_IMPORTED_MODULE_6__/* .withPredictedRenewal */ .x)(host.files) };
	const certificate = (0,_certificates_predicted_certificate_js__WEBPACK_IMPORTED_MODULE_7__/* .predictedCertificate */ .kw)(work.target, work.member, host.files.ca?.text ?? '');
	const files = { ...host.files, serverCertificate: certificate, peerCertificate: certificate };
	return withProtectedKey({ ...host, files }, work);
};
const withProtectedKey = (host, { target: { layout } }) => {
	const key = { path: (0,_cluster_paths_js__WEBPACK_IMPORTED_MODULE_0__/* .tlsFilePaths */ .kT)(layout).serverKey, mode: '600', owner: layout.serviceUser, text: '' };
	return { ...host, files: { ...host.files, serverKey: key, peerKey: key } };
};
const withUnit = (host, { units }) => {
	const planned = units.find(({ member }) => member === host.member);
	if (planned?.flags && (0,_state_adopted_js__WEBPACK_IMPORTED_MODULE_12__/* .isAdopted */ .YP)(host))
		return withDropIn(host, planned);
	const text = planned?.text ?? '';
	const unit = { mode: '644', owner: 'root', text };
	return { ...host, service: { ...host.service, loadState: 'loaded', needsReload: false, unit } };
};
const withDataAndEnabled = (host, { target, member, cluster }) => {
	const filled = (directory) => ({
		...directory,
		exists: true,
		empty: false,
		mode: '700',
		owner: target.layout.serviceUser,
	});
	const row = (0,_state_member_list_js__WEBPACK_IMPORTED_MODULE_13__/* .findListedMember */ .TB)(cluster, member.peerUrl);
	return {
		...host,
		...(row && { dataIdentity: { clusterId: cluster.clusterId, memberId: row.id } }),
		hasMemberData: true,
		dataDir: filled(host.dataDir),
		walDir: target.layout.walDir === '' ? undefined : filled(host.walDir ?? host.dataDir),
		service: { ...host.service, unitFileState: 'enabled' },
	};
};
const withNewProcess = ({ damaged, deletedOpenFile, inaccessibleData, addresses, stoppedUnitDataDirs, raftSnapshot, ...host }, { target }) => ({
	...host,
	...(host.environment && { environment: { given: host.environment.given } }),
	userExists: true,
	service: { ...host.service, activeState: 'active', subState: 'running', needsReload: false },
	process: {
		pid: host.service.mainPid,
		exeSha256: host.binaries.etcd?.sha256 ?? '',
		// Another tool's ExecStart may contain variables, whose values only the process shows.
		argv: (target.layout.adopted && host.process?.argv) ?? (0,_etcd_unit_parse_unit_js__WEBPACK_IMPORTED_MODULE_5__/* .parseExecStart */ .z2)(host.service.unit?.text ?? '') ?? [],
	},
});
const withoutMember = ({ dataIdentity, damaged, deletedOpenFile, inaccessibleData, addresses, connectedPeerIds, handshake, ...host }) => ({
	...host,
	hasMemberData: false,
	process: undefined,
	listeners: [],
	service: { ...host.service, activeState: 'inactive', subState: 'dead', unitFileState: 'disabled' },
});
const withDropIn = (host, { text: unitText, config }) => {
	const { adopted, service } = host;
	const paths = (0,_cluster_paths_js__WEBPACK_IMPORTED_MODULE_0__/* .overridePaths */ .zY)(adopted.layout);
	const files = { dropIn: unitText, ...(config !== undefined && { config }) };
	const { argv = [] } = (0,_etcd_drop_in_drop_in_js__WEBPACK_IMPORTED_MODULE_2__/* .startAfterDropIn */ .J)((0,_state_adopted_js__WEBPACK_IMPORTED_MODULE_12__/* .startConfigOf */ .uk)(host), (0,_cluster_paths_js__WEBPACK_IMPORTED_MODULE_0__/* .parentOf */ .gN)(paths.dropIn), files);
	const override = {
		unitText,
		...(config !== undefined && { config: { path: paths.config, lines: config } }),
	};
	const unit = { mode: '644', owner: 'root', text: (0,_locate_adopted_layout_js__WEBPACK_IMPORTED_MODULE_8__/* .joinUnits */ .ot)([...adopted.units, override]) };
	return {
		...host,
		adopted: { ...adopted, override },
		service: { ...service, unit },
		process: { pid: service.mainPid, exeSha256: '', argv },
	};
};


/***/ }),

/***/ 64581:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {

__webpack_require__.d(__webpack_exports__, {
_: function() { return /* binding */ targetPathTo; },
k: function() { return /* binding */ caChangeSteps; }
});
var _cluster_layout_policy_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(74133);
var _cluster_version_js__WEBPACK_IMPORTED_MODULE_8__ = __webpack_require__(98898);
var _etcd_releases_upgrade_flags_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(75127);
var _etcd_releases_upgrade_rules_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(77559);
var _etcd_releases_upgrade_js__WEBPACK_IMPORTED_MODULE_3__ = __webpack_require__(74593);
var _pki_trust_js__WEBPACK_IMPORTED_MODULE_4__ = __webpack_require__(69818);
var _release_raft_snapshots_js__WEBPACK_IMPORTED_MODULE_5__ = __webpack_require__(55310);
var _release_upgrade_js__WEBPACK_IMPORTED_MODULE_6__ = __webpack_require__(77449);
var _state_versions_js__WEBPACK_IMPORTED_MODULE_7__ = __webpack_require__(80572);









const caChangeSteps = (target, hosts, now) => {
	if (!(0,_cluster_layout_policy_js__WEBPACK_IMPORTED_MODULE_0__/* .clusterPolicy */ .Zt)(target).setsCa)
		return undefined;
	const { certificates } = target;
	const oldPem = oldCas(certificates.caPem, hosts, now);
	if (oldPem === '')
		return undefined;
	const both = { ...certificates, caPem: certificates.caPem + oldPem };
	const trust = { ...both, caChange: { step: 'trust', oldPem } };
	if (certificates.rotation !== 'finish')
		return [trust];
	return [
		trust,
		// Without `ca-key`, all that is known of the issuer is that it is in `ca-cert`.
		{ ...both, issuerPem: certificates.issuerPem ?? certificates.caPem, caChange: { step: 'renew', oldPem } },
		{ ...certificates, caChange: { step: 'drop', oldPem } },
	];
};
const oldCas = (caPem, hosts, now) => {
	if (caPem === '')
		return '';
	const bundles = hosts.map(({ files }) => files.ca?.text ?? '');
	const isInUse = (ca) => hosts.some(({ files }) => (0,_pki_trust_js__WEBPACK_IMPORTED_MODULE_4__/* .isTrustedBy */ .Z8)(files.peerCertificate?.text ?? '', ca));
	return (0,_pki_trust_js__WEBPACK_IMPORTED_MODULE_4__/* .otherCasInAll */ .o$)(bundles, caPem)
		.filter(({ pem, notAfter }) => notAfter > now || isInUse(pem))
		.map(({ pem }) => pem)
		.join('');
};
const targetPathTo = (desired, observed, now) => {
	// `stop-after` limits how many members get the new release.
	const upgradesNone = desired.stopAfter === 0 || (desired.stopAfter === 'all-but-one' && desired.members.length === 1);
	const releases = upgradesNone ? [desired] : releasePath(desired, observed);
	const caSteps = caChangeSteps(desired, observed.hosts, now);
	if (caSteps === undefined)
		return releases;
	const [certificates, ...others] = caSteps;
	const [first, ...between] = releases;
	return [
		{ ...first, certificates },
		...between.map((target) => ({ ...target, certificates })),
		...others.map((step) => ({ ...desired, certificates: step })),
	];
};
const releasePath = (desired, observed) => {
	const path = addV2CleanupTarget(upgradePath(desired, observed), desired, observed);
	return addFlagRemovalTarget(path, desired, observed);
};
const upgradePath = (desired, observed) => {
	const { version } = desired.release;
	const from = observed.hosts.map((host) => ({
		member: host.member,
		version: (0,_state_versions_js__WEBPACK_IMPORTED_MODULE_7__/* .currentVersionOf */ .dd)(host, observed.cluster),
	}));
	// 3.6 cannot start on an incomplete member list in the database, and only a running member's list can be
	// completed. So a member that is down with such a list is first started on the release of the others.
	const hasDownMemberToRepair = (0,_release_upgrade_js__WEBPACK_IMPORTED_MODULE_6__/* .incompleteMemberListFindings */ .Z8)(desired, observed).length > 0;
	const othersVersion = hasDownMemberToRepair ? (0,_release_upgrade_js__WEBPACK_IMPORTED_MODULE_6__/* .lowestReportedVersion */ .w3)(observed) : '';
	if (othersVersion !== '')
		return [onVersion(desired, othersVersion), desired];
	const directCheck = (0,_etcd_releases_upgrade_js__WEBPACK_IMPORTED_MODULE_3__/* .checkUpgrade */ .l2)({ from, to: version, flags: [] });
	const [, next = version] = directCheck.ok ? [] : directCheck.path;
	// A member that is past the next release would need a downgrade, which a person must decide on.
	const isAhead = from.some((member) => (0,_cluster_version_js__WEBPACK_IMPORTED_MODULE_8__/* .compareMinors */ .I2)(member.version, next) > 0);
	if (directCheck.ok || isAhead || directCheck.path.at(-1) !== version)
		return [desired];
	const newest = (0,_cluster_version_js__WEBPACK_IMPORTED_MODULE_8__/* .highestVersion */ .t)(from.map((member) => member.version)) ?? '';
	const between = directCheck.path
		.slice(1, -1)
		.map((release) => (canReplace(newest, release, version) ? newest : release));
	const [first, ...others] = between.map((release, index) => ({
		...onVersion(desired, release),
		...(needsFreshWal(release, between[index + 1] ?? version) && {
			etcd: withFrequentRaftSnapshots(desired.etcd),
		}),
	}));
	return first === undefined ? [desired] : [first, ...others, desired];
};
const canReplace = (running, intermediate, final) => {
	const [, next = ''] = (0,_etcd_releases_upgrade_js__WEBPACK_IMPORTED_MODULE_3__/* .pathBetween */ .yV)(running, final);
	return ((0,_cluster_version_js__WEBPACK_IMPORTED_MODULE_8__/* .minorOf */ .Hs)(running) === (0,_cluster_version_js__WEBPACK_IMPORTED_MODULE_8__/* .minorOf */ .Hs)(intermediate) &&
		(0,_cluster_version_js__WEBPACK_IMPORTED_MODULE_8__/* .isDowngrade */ .qk)([intermediate], running) &&
		(0,_cluster_version_js__WEBPACK_IMPORTED_MODULE_8__/* .compareMinors */ .I2)(next, running) > 0);
};
const addV2CleanupTarget = (path, desired, observed) => {
	const versions = observed.hosts.map((host) => (0,_state_versions_js__WEBPACK_IMPORTED_MODULE_7__/* .currentVersionOf */ .dd)(host, observed.cluster));
	const version = (0,_cluster_version_js__WEBPACK_IMPORTED_MODULE_8__/* .highestVersion */ .t)(versions) ?? '';
	const isNeeded = (0,_etcd_releases_upgrade_js__WEBPACK_IMPORTED_MODULE_3__/* .hasOnlyLoggedV2Data */ .dJ)(observed.upgrade?.v2 ?? []) &&
		(0,_cluster_version_js__WEBPACK_IMPORTED_MODULE_8__/* .minorOf */ .Hs)(version) === '3.5' &&
		(0,_cluster_version_js__WEBPACK_IMPORTED_MODULE_8__/* .minorOf */ .Hs)(path[0].release.version) === '3.6' &&
		!observed.hosts.every(_release_raft_snapshots_js__WEBPACK_IMPORTED_MODULE_5__/* .hasTemporarySnapshotCount */ .bv);
	if (!isNeeded)
		return path;
	const release = {
		...desired.release,
		version,
		...(versions.every((one) => one === version) && { isRetained: true }),
	};
	return [{ ...desired, release, etcd: withFrequentRaftSnapshots(desired.etcd) }, ...path];
};
const addFlagRemovalTarget = (path, desired, observed) => {
	if (desired.stopAfter === undefined)
		return path;
	const [first, ...others] = path;
	const previous = path.at(-2);
	if (previous?.etcd.args.includes(_etcd_releases_upgrade_flags_js__WEBPACK_IMPORTED_MODULE_1__/* .TEMPORARY_SNAPSHOT_COUNT */ .Lb))
		return [first, ...others.slice(0, -1), onVersion(desired, previous.release.version), desired];
	const [version = '', ...otherVersions] = (0,_state_versions_js__WEBPACK_IMPORTED_MODULE_7__/* .currentVersionsOf */ .u7)(observed);
	const hasFlagFromEarlierRun = previous === undefined &&
		otherVersions.length === 0 &&
		(0,_cluster_version_js__WEBPACK_IMPORTED_MODULE_8__/* .compareMinors */ .I2)(version, desired.release.version) < 0 &&
		observed.hosts.some(_release_raft_snapshots_js__WEBPACK_IMPORTED_MODULE_5__/* .hasTemporarySnapshotCount */ .bv) &&
		!(0,_etcd_releases_upgrade_js__WEBPACK_IMPORTED_MODULE_3__/* .hasOnlyLoggedV2Data */ .dJ)(observed.upgrade?.v2 ?? []);
	return hasFlagFromEarlierRun ? [onVersion(desired, version), desired] : path;
};
const needsFreshWal = (release, next) => _etcd_releases_upgrade_rules_js__WEBPACK_IMPORTED_MODULE_2__/* .MINOR_UPGRADES */ .YK.some((upgrade) => upgrade.from === (0,_cluster_version_js__WEBPACK_IMPORTED_MODULE_8__/* .minorOf */ .Hs)(release) &&
	upgrade.to === (0,_cluster_version_js__WEBPACK_IMPORTED_MODULE_8__/* .minorOf */ .Hs)(next) &&
	(0,_etcd_releases_upgrade_rules_js__WEBPACK_IMPORTED_MODULE_2__/* .oldWalObstacle */ .Nz)(upgrade, next) !== undefined);
const onVersion = (target, version) => ({
	...target,
	release: { ...target.release, version },
});
const withFrequentRaftSnapshots = (etcd) => ({
	...etcd,
	args: [...etcd.args.filter(({ name }) => name !== _etcd_releases_upgrade_flags_js__WEBPACK_IMPORTED_MODULE_1__/* .TEMPORARY_SNAPSHOT_COUNT */ .Lb.name), _etcd_releases_upgrade_flags_js__WEBPACK_IMPORTED_MODULE_1__/* .TEMPORARY_SNAPSHOT_COUNT */ .Lb],
});


/***/ }),

/***/ 14780:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {


// EXPORTS
__webpack_require__.d(__webpack_exports__, {
  lG: function() { return /* binding */ inputsAfterTlsStep; },
  s2: function() { return /* binding */ needsTlsBeforeLayout; },
  mK: function() { return /* binding */ pendingTlsSteps; },
  FA: function() { return /* binding */ planTlsStep; },
  NV: function() { return /* binding */ refusalOfTls; },
  lR: function() { return /* binding */ tlsNotes; }
});

var addresses = __webpack_require__(52718);
var cluster_desired = __webpack_require__(90672);
var cluster_member = __webpack_require__(16918);
var in_force = __webpack_require__(87357);
var settings_settings = __webpack_require__(42445);
var settings_tls = __webpack_require__(16887);
var message = __webpack_require__(9568);
var src_text = __webpack_require__(48992);
var blocked = __webpack_require__(81199);
var change = __webpack_require__(71497);
var findings = __webpack_require__(77913);
var new_address = __webpack_require__(78604);
var plan_plan = __webpack_require__(48720);
var stage = __webpack_require__(74445);
var adopted = __webpack_require__(56266);
var current_member = __webpack_require__(68763);
var hosts = __webpack_require__(7234);
var installation = __webpack_require__(34321);
var moved_members = __webpack_require__(65644);
var retained_inputs = __webpack_require__(47837);
var choose_cluster = __webpack_require__(51394);
var copy_model = __webpack_require__(35878);
var added_tls = __webpack_require__(38451);
;// CONCATENATED MODULE: ./src/plan/tls/obstacles.ts








const unusedSettingFindings = (member, host, now) => {
	const settings = (0,installation/* nextStartFlags */.VP)(host);
	const [{ files }, peerCa] = [host, (0,installation/* peerCaOn */.U$)(host)];
	const hasUnusedCertificate = (port, flag) => (0,settings_tls/* listensOnlyPlain */.tD)(settings, port) &&
		!['', (0,added_tls/* addedTlsFiles */.dw)(host).serverCertificate].includes((0,cluster_desired/* lastFlag */.p3)(settings, flag) ?? '');
	// A single member on loopback will serve peers at its host's address.
	const asPeer = (0,choose_cluster/* isLocalUrl */.Lr)(member.peerUrl) ? member : { ...member, address: (0,addresses/* peerAddressOf */.uN)(member) };
	// Only a predicted certificate, which an earlier step of the run will issue, has the field `names`.
	const isValid = (file, subject, caPem) => file !== undefined && ('names' in file || (0,copy_model/* isCertificateValidFor */.RS)(subject, file.text, caPem, now));
	const isValidForPeers = peerCa !== '' && isValid(files.peerCertificate, asPeer, peerCa);
	const removeOrRenew = (prefix) => `remove --${prefix}cert-file and --${prefix}key-file from its settings, and run the restart operation; or first renew that certificate in a deploy without tls`;
	return [
		...(0,findings/* when */.z)(hasUnusedCertificate('peer', 'peer-cert-file') && !isValidForPeers, {
			what: `a certificate for peers that is not valid for ${asPeer.address} under a CA in --peer-trusted-ca-file`,
			next: removeOrRenew('peer-'),
		}),
		...(0,findings/* when */.z)(hasUnusedCertificate('client', 'cert-file') && !isValid(files.serverCertificate, member, ''), {
			what: `a certificate for clients that is not valid for ${member.address}`,
			next: removeOrRenew(''),
		}),
		...(0,findings/* when */.z)((0,settings_tls/* listensOnlyPlain */.tD)(settings, 'client') && (0,settings_tls/* hasClientCertAuth */.W_)(settings), {
			what: "--client-cert-auth, which beside plain HTTP lets anybody act under the member's name",
			next: 'remove --client-cert-auth from its settings, and run the restart operation',
		}),
	].map(({ what, next }) => ({
		kind: 'tls-with-unused-setting',
		problem: `has a setting that takes effect only with TLS: ${what}`,
		next,
	}));
};
const tlsObstacles = (member, host, now) => {
	const settings = (0,installation/* nextStartFlags */.VP)(host);
	return [
		...(0,findings/* when */.z)((0,settings_tls/* servesWithAutoTls */.d1)(settings), {
			kind: 'tls-with-auto-tls',
			problem: 'makes its own certificates (auto-tls), and a port that demands one from a CA would at once reject the members and clients that have none yet',
			next: 'leave tls out; for TLS with a CA, deploy a new cluster and restore a backup of this one there',
			advice: { set: { tls: '' } },
		}),
		...(0,findings/* when */.z)(Boolean((0,cluster_desired/* lastFlag */.p3)(settings, 'listen-client-http-urls')) && (0,settings_tls/* servesPlainClients */.p_)(settings), {
			kind: 'tls-with-http-port',
			problem: 'runs with --listen-client-http-urls, so its client port cannot serve plain HTTP and TLS at once',
			next: 'point its HTTP clients at the client port, remove that setting, and run the restart operation',
		}),
		...unusedSettingFindings(member, host, now),
	];
};

;// CONCATENATED MODULE: ./src/plan/tls/steps.ts
/*
 * Plans the migration from plain HTTP to TLS for adopted members, which keep the unit and paths (the
 * "layout") of the tool that installed them. It takes up to three ordinary rolling restarts (see `PURPOSES`).
 * No member takes a step before all members have taken the previous one, because a member needs its
 * certificate before another member demands it. The members' present settings show which step is next.
 */





















const hostsToSecure = ({ tls, members }, observed) => (tls === undefined ? [] : members)
	.map((member) => (0,hosts/* hostOf */.w)(observed, member))
	.filter(adopted/* isAdopted */.YP)
	.filter((host) => (0,current_member/* managerOf */.dM)(host) === 'other-tool');
const pendingTlsSteps = (desired, observed) => settings_tls/* TLS_STEPS */.e$.filter((step) => step !== 'close' || desired.tls === 'only').filter((step) => hostsToSecure(desired, observed).some((host) => (0,settings_tls/* lacksTlsStep */.ms)((0,installation/* nextStartFlags */.VP)(host), step)));
const refusalOfTls = (desired, observed, now) => (0,blocked/* blockedIfAny */.mV)('the cluster cannot be moved to TLS', [
	...hostsToSecure(desired, observed).flatMap((host) => (0,findings/* withSubject */.t)((0,plan_plan/* aboutMembers */.zp)(host.member), tlsObstacles(desired.members.find(({ name }) => name === host.member), host, now))),
	...(0,findings/* when */.z)(desired.explicitLayout?.caDir !== undefined && pendingTlsSteps(desired, observed).includes('listen'), {
		kind: 'tls-with-ca-dir',
		about: (0,plan_plan/* aboutInput */.qj)('ca-dir'),
		problem: 'selects the TLS files for querying adopted members, but these members have none yet',
		next: 'leave it out',
		advice: { set: { 'ca-dir': '' } },
	}),
]);
const PURPOSES = {
	listen: 'to have certificates, and to accept clients with TLS',
	peers: 'to use TLS between members',
	close: 'to disable plain HTTP',
};
const effectsOnClients = (desired, host) => {
	const settings = (0,installation/* nextStartFlags */.VP)(host);
	if (desired.tlsStep === 'peers' || !(0,settings_tls/* servesPlainClients */.p_)(settings))
		return [];
	if (desired.tlsStep === 'listen')
		return ['its client port serves TLS too; it still serves and advertises plain HTTP'];
	const [loopback] = (0,in_force/* socketsOf */.mg)(settings, 'listen-client-urls').filter(({ isPlain, address }) => isPlain && (0,addresses/* isLoopbackAddress */.Ow)(address));
	return [
		'it advertises https, and no longer answers clients that use plain HTTP',
		...(0,findings/* when */.z)(loopback !== undefined && !(0,cluster_desired/* isInputSet */.Zu)(desired, 'local-http-listener'), `tools on its host need TLS at port ${loopback?.port} of loopback too, unless local-http-listener is true`),
	];
};
const memberAfter = (step, member) => ({
	...member,
	...(step === 'peers' && { peerUrl: (0,cluster_member/* withScheme */.GV)(member.peerUrl, 'https') }),
	...(step === 'close' && { clientUrl: (0,cluster_member/* withScheme */.GV)(member.clientUrl, 'https') }),
});
const planTlsStep = (beforeStep, observed, step, now) => {
	const members = beforeStep.members.map((member) => memberAfter(step, member));
	const desired = { ...beforeStep, members, tlsStep: step };
	const moved = (0,moved_members/* findMovedMembers */.Qh)(desired, observed);
	const plan = (0,change/* planChange */.A)(desired, (0,new_address/* withNewAddresses */.h7)(observed, moved), { now, moved });
	if (plan.kind === 'blocked')
		return { plan, desired };
	const restarted = (0,stage/* membersIn */.Jp)(plan.stages, 'roll');
	const clientEffects = hostsToSecure(desired, observed)
		.filter(({ member }) => restarted.includes(member))
		.flatMap((host) => effectsOnClients(desired, host).map((effect) => (0,message/* ofMember */.mB)(host.member, effect)));
	const summary = (0,plan_plan/* clusterSummary */.rq)(plan.clusterId, `restart ${(0,src_text/* count */.U9)(restarted.length, 'member')} ${PURPOSES[step]}`);
	return { desired, plan: { ...plan, ...summary, ...(clientEffects.length > 0 && { clientEffects }) } };
};
const needsTlsBeforeLayout = (desired, observed) => {
	const { members, tls } = desired;
	const { members: listed = [], statuses = [] } = observed.cluster ?? {};
	const matchesMemberList = listed.length === members.length &&
		members.every(({ peerUrl }) => listed.some((entry) => (0,cluster_member/* hasPeerAddress */.l0)(entry, peerUrl)));
	const hasOneVersion = new Set(statuses.map(({ version }) => version)).size === 1;
	const endsWithOnlyTls = tls === 'only' || !members.some(({ clientUrl }) => (0,cluster_member/* isPlainUrl */.Aj)(clientUrl));
	return (pendingTlsSteps(desired, observed).length > 0 && matchesMemberList && hasOneVersion && endsWithOnlyTls);
};
const inputsAfterTlsStep = (runDesired, target, predicted) => {
	if (target.tlsStep === undefined)
		return runDesired;
	if (!runDesired.migrateLayout) {
		const after = (member) => target.members.find(({ name }) => name === member.name) ?? member;
		return { ...runDesired, members: runDesired.members.map(after) };
	}
	const { inherited, ...etcd } = runDesired.etcd;
	return { ...runDesired, etcd: (0,retained_inputs/* fillUnsetInputs */.uC)({ ...runDesired, etcd }, predicted).etcd };
};
const tlsNotes = ({ operation, tls }, { hosts, cluster }) => (0,findings/* when */.z)(operation === 'deploy' &&
	tls === 'both' &&
	cluster !== undefined &&
	!hosts.some((host) => {
		const settings = (0,adopted/* isAdopted */.YP)(host) ? (0,installation/* nextStartFlags */.VP)(host) : (0,settings_settings/* serviceSettings */.xw)(host)?.knownFlags;
		return settings !== undefined && (0,settings_tls/* servesPlainClients */.p_)(settings);
	}), 'plain HTTP stays off: tls: both keeps it where it is served, and no input brings it back');


/***/ }),

/***/ 18860:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {

__webpack_require__.d(__webpack_exports__, {
BU: function() { return /* binding */ blockNewUnsafeFlags; },
CM: function() { return /* binding */ resolveRelease; },
UP: function() { return /* binding */ TOKEN_PLACEHOLDER; },
bY: function() { return /* binding */ releaseOfCluster; },
sM: function() { return /* binding */ withNewToken; },
ub: function() { return /* binding */ withToken; },
wp: function() { return /* binding */ withRetainedFlags; },
ww: function() { return /* binding */ withResolvedToken; },
z$: function() { return /* binding */ unknownFlagFindings; }
});
var _cluster_observed_js__WEBPACK_IMPORTED_MODULE_11__ = __webpack_require__(96556);
var _cluster_paths_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(5778);
var _cluster_version_js__WEBPACK_IMPORTED_MODULE_10__ = __webpack_require__(98898);
var _etcd_flags_check_flag_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(78766);
var _etcd_flags_flags_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(25813);
var _etcd_releases_release_js__WEBPACK_IMPORTED_MODULE_3__ = __webpack_require__(20532);
var _etcd_settings_settings_js__WEBPACK_IMPORTED_MODULE_4__ = __webpack_require__(42445);
var _etcd_unit_parse_unit_js__WEBPACK_IMPORTED_MODULE_5__ = __webpack_require__(75341);
var _blocked_js__WEBPACK_IMPORTED_MODULE_6__ = __webpack_require__(81199);
var _findings_js__WEBPACK_IMPORTED_MODULE_8__ = __webpack_require__(77913);
var _plan_js__WEBPACK_IMPORTED_MODULE_7__ = __webpack_require__(48720);
var _state_bootstrap_marker_js__WEBPACK_IMPORTED_MODULE_12__ = __webpack_require__(88738);
var _state_versions_js__WEBPACK_IMPORTED_MODULE_9__ = __webpack_require__(80572);













const ANY_VERSION = '';
const unknownFlagFindings = ({ etcd }, version, next = 'correct it, or leave it out') => etcd.args.flatMap((flag) => {
	const why = (0,_etcd_flags_check_flag_js__WEBPACK_IMPORTED_MODULE_1__/* .whyFlagUnknown */ .RD)(version, flag);
	if (why === undefined)
		return [];
	const problem = `--${flag.name} ${why}`;
	const remedy = etcd.areArgsRetained
		? { next: _etcd_flags_check_flag_js__WEBPACK_IMPORTED_MODULE_1__/* .REMOVE_FROM_ETCD_ARGS */ .h3, advisedFlags: [flag.name] }
		: { next };
	return [{ kind: 'flag-unknown-to-release', about: (0,_plan_js__WEBPACK_IMPORTED_MODULE_7__/* .aboutInput */ .qj)('etcd-args'), problem, ...remedy }];
});
const blockNewUnsafeFlags = (plan, desired, observed) => {
	const findings = desired.operation === 'deploy' ? newUnsafeFlagFindings(desired, observed) : [];
	if (findings.length === 0)
		return plan;
	return plan.kind === 'blocked'
		? { ...plan, findings: [...plan.findings, ...findings] }
		: (0,_blocked_js__WEBPACK_IMPORTED_MODULE_6__/* .blocked */ .Z5)('etcd-args contains flags that cannot be added to a member', { findings });
};
const newUnsafeFlagFindings = ({ etcd }, { hosts }) => {
	// A unit on a host without data belongs to no cluster.
	const members = hosts.filter((host) => host.hasMemberData && (0,_etcd_settings_settings_js__WEBPACK_IMPORTED_MODULE_4__/* .serviceSettings */ .xw)(host) !== undefined);
	return etcd.args.flatMap((flag) => {
		const check = (0,_etcd_flags_check_flag_js__WEBPACK_IMPORTED_MODULE_1__/* .checkFlag */ .hw)(ANY_VERSION, flag, etcd.args);
		if (check?.verdict !== 'refused-if-new')
			return [];
		const lacking = members.filter((host) => !hasUnsafeFlag(host, flag)).map(({ member }) => member);
		if (members.length > 0 && lacking.length === 0)
			return [];
		const why = lacking.length === members.length
			? 'only a cluster that already runs with it may keep it'
			: `${lacking.join(' and ')} ${lacking.length === 1 ? 'runs' : 'run'} without it`;
		return [
			{
				kind: 'flag-unsafe',
				about: (0,_plan_js__WEBPACK_IMPORTED_MODULE_7__/* .aboutInput */ .qj)('etcd-args'),
				problem: `${check.flag} ${check.clause}`,
				next: `${check.fix ? `${check.fix}, or ` : ''}leave it out: ${why}`,
			},
		];
	});
};
const hasUnsafeFlag = (host, { name }) => [(0,_etcd_settings_settings_js__WEBPACK_IMPORTED_MODULE_4__/* .runningSettings */ .t)(host), (0,_etcd_settings_settings_js__WEBPACK_IMPORTED_MODULE_4__/* .unitSettings */ .Ys)(host)].some((settings) => settings !== undefined &&
	flagAliases(name).some((alias) => {
		const { value } = settings.get(alias);
		if (value === undefined)
			return false;
		return (0,_etcd_flags_check_flag_js__WEBPACK_IMPORTED_MODULE_1__/* .checkFlag */ .hw)(ANY_VERSION, { name: alias, value })?.verdict === 'refused-if-new';
	}));
const flagAliases = (name) => [
	name,
	name.startsWith('experimental-') ? name.slice('experimental-'.length) : `experimental-${name}`,
	...(0,_findings_js__WEBPACK_IMPORTED_MODULE_8__/* .when */ .z)(name === 'log-outputs', 'log-output'),
];
const resolveRelease = (desired, observed, situation) => {
	if (desired.release.version !== '')
		return { ok: true, release: desired.release, logLine: '' };
	return situation === 'existing'
		? (releasesOfStagedUpgrade(desired, observed) ?? releaseOfCluster(desired, observed))
		: releaseOfBootstrap(desired, observed);
};
const SET_VERSION = 'set version to the release that every member should run';
const SET_VERSION_OR_STAGE = `${SET_VERSION}, with stop-after if a staged upgrade is to stay where it is`;
const releasesOfStagedUpgrade = (desired, observed) => {
	const { hosts, cluster } = observed;
	const versions = (0,_state_versions_js__WEBPACK_IMPORTED_MODULE_9__/* .currentVersionsOf */ .u7)(observed);
	const canKeepVersion = (host) => {
		const current = (0,_state_versions_js__WEBPACK_IMPORTED_MODULE_9__/* .currentVersionOf */ .dd)(host, cluster);
		const isRunning = cluster?.statuses?.some(({ version }) => version === current) === true;
		return isRunning && whyVersionIsUnclear(desired, host, current).length === 0;
	};
	if (versions.length < 2 || (0,_state_versions_js__WEBPACK_IMPORTED_MODULE_9__/* .isDowngradeEnabled */ .tc)(observed) || !hosts.every(canKeepVersion))
		return undefined;
	return {
		ok: true,
		release: { ...desired.release, version: (0,_cluster_version_js__WEBPACK_IMPORTED_MODULE_10__/* .lowestVersion */ .fN)(versions), isRetained: true },
		logLine: 'version is not set: each member keeps the version that it runs',
	};
};
const releaseOfCluster = (desired, { hosts, cluster }) => {
	const members = hosts.map((host) => ({ host, current: (0,_state_versions_js__WEBPACK_IMPORTED_MODULE_9__/* .currentVersionOf */ .dd)(host, cluster) }));
	const versions = new Set(members.map(({ current }) => current));
	const findings = members.flatMap(({ host, current }) => {
		const problems = [
			...(0,_findings_js__WEBPACK_IMPORTED_MODULE_8__/* .when */ .z)(versions.size > 1 && current !== '', describeVersion(host, current)),
			...whyVersionIsUnclear(desired, host, current),
		];
		return (0,_findings_js__WEBPACK_IMPORTED_MODULE_8__/* .when */ .z)(problems.length > 0, {
			kind: 'version-ambiguous',
			about: (0,_plan_js__WEBPACK_IMPORTED_MODULE_7__/* .aboutMembers */ .zp)(host.member),
			problem: problems.join(', and '),
			next: (0,_state_versions_js__WEBPACK_IMPORTED_MODULE_9__/* .currentVersionsOf */ .u7)({ hosts, cluster }).length > 1 ? SET_VERSION_OR_STAGE : SET_VERSION,
		});
	});
	const newest = [...versions].sort(_cluster_version_js__WEBPACK_IMPORTED_MODULE_10__/* .compareMinors */ .I2).at(-1) ?? '';
	if (findings.length > 0 && newest !== '' && (0,_cluster_observed_js__WEBPACK_IMPORTED_MODULE_11__/* .hasDowngradeMarker */ .x)(hosts)) {
		const logLine = `version is not set, and an earlier run did not finish a downgrade: all members get etcd ${newest}`;
		return { ok: true, release: { ...desired.release, version: newest }, logLine };
	}
	const [version = ''] = versions;
	if (findings.length > 0 || version === '')
		return { ok: false, findings };
	return {
		ok: true,
		release: { ...desired.release, version, isRetained: true },
		logLine: `version is not set: keeping etcd ${version}, which every member runs`,
	};
};
const describeVersion = ({ process }, version) => process === undefined ? `is down and would start ${version}` : `runs ${version}`;
const whyVersionIsUnclear = ({ layout }, host, current) => {
	const { etcd, etcdctl } = host.binaries;
	const path = (0,_cluster_paths_js__WEBPACK_IMPORTED_MODULE_0__/* .toolPath */ .Ou)(layout, 'etcd');
	const startedBinary = host.process?.argv[0] ?? (host.service.unit && (0,_etcd_unit_parse_unit_js__WEBPACK_IMPORTED_MODULE_5__/* .parseExecStart */ .z2)(host.service.unit.text)?.[0]);
	if (etcd === undefined) {
		const where = startedBinary === undefined || startedBinary === path
			? ''
			: `: it starts ${startedBinary} (is bin-dir right?)`;
		return [`there is no ${path}${where}`];
	}
	if (etcd.version === '')
		return [`${path} does not run`];
	if (current === '')
		return [`does not report its version, and runs a different binary than ${path} (${etcd.version})`];
	return [
		...(0,_findings_js__WEBPACK_IMPORTED_MODULE_8__/* .when */ .z)(etcd.version !== current, `${path} is ${etcd.version}, which it would run after a restart`),
		...(0,_findings_js__WEBPACK_IMPORTED_MODULE_8__/* .when */ .z)(etcdctl === undefined, `there is no ${path}ctl to query it with`),
	];
};
const releaseOfBootstrap = (desired, { hosts }) => {
	const fromMarkers = hosts.flatMap(({ member, bootstrapMarker: marker }) => {
		const version = marker !== undefined && (0,_state_bootstrap_marker_js__WEBPACK_IMPORTED_MODULE_12__/* .sameMarker */ .Dv)(marker, (0,_state_bootstrap_marker_js__WEBPACK_IMPORTED_MODULE_12__/* .bootstrapMarker */ .Zn)(desired))
			? (0,_state_bootstrap_marker_js__WEBPACK_IMPORTED_MODULE_12__/* .versionInMarker */ .yF)(marker)
			: undefined;
		return version === undefined ? [] : [{ member, version }];
	});
	// If the markers have no version, the members run what is installed.
	const startVersions = fromMarkers.length > 0 ? fromMarkers : hosts.flatMap(installedVersionIfHasData);
	const [version, ...others] = new Set(startVersions.map((entry) => entry.version));
	if (others.length > 0) {
		return {
			ok: false,
			findings: startVersions.map((entry) => ({
				kind: 'bootstrap-versions-differ',
				about: (0,_plan_js__WEBPACK_IMPORTED_MODULE_7__/* .aboutMembers */ .zp)(entry.member),
				problem: `its bootstrap was started with etcd ${entry.version}`,
				next: SET_VERSION,
			})),
		};
	}
	const origin = version === undefined ? 'the default for a new cluster' : 'which this bootstrap was started with';
	const release = { ...desired.release, version: version ?? _etcd_releases_release_js__WEBPACK_IMPORTED_MODULE_3__/* .RECOMMENDED_VERSION */ .zG };
	return { ok: true, release, logLine: `version is not set: using etcd ${release.version}, ${origin}` };
};
const installedVersionIfHasData = ({ member, hasMemberData, binaries }) => hasMemberData && binaries.etcd !== undefined && binaries.etcd.version !== ''
	? [{ member, version: binaries.etcd.version }]
	: [];
const TOKEN_PLACEHOLDER = '(unique)';
const withResolvedToken = (inputs, { hosts }) => inputs.etcd.clusterToken === ''
	? withToken(inputs, (0,_state_bootstrap_marker_js__WEBPACK_IMPORTED_MODULE_12__/* .unfinishedBootstrapToken */ .XY)(inputs, hosts) ?? TOKEN_PLACEHOLDER)
	: inputs;
const withNewToken = (desired, generated) => desired.etcd.clusterToken === TOKEN_PLACEHOLDER ? withToken(desired, generated) : desired;
const withToken = (desired, clusterToken) => ({
	...desired,
	etcd: { ...desired.etcd, clusterToken },
});
const withRetainedFlags = (desired, inputs, { hosts }, tuning = _etcd_flags_flags_js__WEBPACK_IMPORTED_MODULE_2__/* .TUNING */ .oT) => {
	const retainedFlags = desired.members.flatMap(({ name }) => {
		const host = hosts.find(({ member }) => member === name);
		if (host === undefined)
			return [];
		const flags = (0,_etcd_flags_flags_js__WEBPACK_IMPORTED_MODULE_2__/* .flagsToRetain */ .Yl)(inputs.etcd, flagReader(host), tuning);
		return (0,_findings_js__WEBPACK_IMPORTED_MODULE_8__/* .when */ .z)(flags.length > 0, { member: host.member, flags });
	});
	const tokens = retainedFlags.flatMap(({ flags }) => flags.filter(({ name }) => name === _etcd_flags_flags_js__WEBPACK_IMPORTED_MODULE_2__/* .TOKEN_FLAG */ .TL));
	const { etcd } = desired;
	const clusterToken = etcd.clusterToken === TOKEN_PLACEHOLDER ? (tokens[0]?.value ?? '') : etcd.clusterToken;
	return { ...desired, etcd: { ...etcd, clusterToken, ...(retainedFlags.length > 0 && { retainedFlags }) } };
};
const flagReader = (host) => {
	const settings = (0,_etcd_settings_settings_js__WEBPACK_IMPORTED_MODULE_4__/* .unitSettings */ .Ys)(host) ?? (0,_etcd_settings_settings_js__WEBPACK_IMPORTED_MODULE_4__/* .runningSettings */ .t)(host);
	return (name) => settings?.get(name).value;
};


/***/ }),

/***/ 47147:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {

__webpack_require__.d(__webpack_exports__, {
Jv: function() { return /* binding */ describeFlags; },
Z7: function() { return /* binding */ argsByMember; },
k7: function() { return /* binding */ retainedArgs; }
});
var _cluster_desired_js__WEBPACK_IMPORTED_MODULE_6__ = __webpack_require__(90672);
var _etcd_flags_check_flag_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(78766);
var _etcd_flags_flags_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(25813);
var _etcd_releases_upgrade_flags_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(75127);
var _etcd_settings_peer_names_js__WEBPACK_IMPORTED_MODULE_5__ = __webpack_require__(729);
var _etcd_settings_redact_js__WEBPACK_IMPORTED_MODULE_3__ = __webpack_require__(79277);
var _state_present_members_js__WEBPACK_IMPORTED_MODULE_4__ = __webpack_require__(78332);







const retainedArgs = (inputs, present) => {
	if (inputs.etcd.args.length > 0 || inputs.etcd.clearsArgs)
		return {};
	const lists = argsByMember(inputs, present).map(({ args }) => args);
	const args = (0,_state_present_members_js__WEBPACK_IMPORTED_MODULE_4__/* .mostCommon */ .fA)(lists, lists[0] ?? []);
	return args.length === 0 ? {} : { args, areArgsRetained: true };
};
const argsByMember = (inputs, present) => {
	const members = present.filter(({ hasOurUnit }) => hasOurUnit);
	const canBeKept = (flag, _, all) => (0,_etcd_flags_check_flag_js__WEBPACK_IMPORTED_MODULE_0__/* .checkFlag */ .hw)('', flag, all)?.verdict !== 'refused-if-new' ||
		members.every(({ settings }) => settings.value(flag.name) === flag.value);
	return members.map((unit) => ({ member: unit.host.member, args: argsIn(unit, inputs).filter(canBeKept) }));
};
const argsIn = ({ settings, inherited, host }, inputs) => {
	const flags = settings.knownFlags.map(({ name, value }) => ({ name, value }));
	const isAddedByUnit = ({ name, value }) => {
		if (name === 'client-cert-auth' || inherited?.flags.some((flag) => flag.name === name))
			return true;
		if (name === _etcd_releases_upgrade_flags_js__WEBPACK_IMPORTED_MODULE_2__/* .TEMPORARY_SNAPSHOT_COUNT */ .Lb.name && value === _etcd_releases_upgrade_flags_js__WEBPACK_IMPORTED_MODULE_2__/* .TEMPORARY_SNAPSHOT_COUNT */ .Lb.value)
			return true;
		// This flag follows the members' common name. The unit then has it last, with one name.
		if (name === _etcd_settings_peer_names_js__WEBPACK_IMPORTED_MODULE_5__/* .ALLOWED_CN */ .Dz)
			return ((0,_cluster_desired_js__WEBPACK_IMPORTED_MODULE_6__/* .isInputSet */ .Zu)(inputs, 'certificate-subject') || (flags.at(-1)?.name === name && !value.includes(',')));
		const tuning = inherited ? undefined : _etcd_flags_flags_js__WEBPACK_IMPORTED_MODULE_1__/* .TUNING */ .oT.find((flag) => flag.name === name);
		return tuning !== undefined && [tuning.value, ...(tuning.formerDefaults ?? [])].includes(value);
	};
	// `etcd-args` refuses the flags of other inputs, and those that only an edit can have added.
	const version = host.binaries.etcd?.version ?? '';
	return flags.filter((flag) => !isAddedByUnit(flag) && (0,_etcd_flags_check_flag_js__WEBPACK_IMPORTED_MODULE_0__/* .checkFlag */ .hw)(version, flag, flags)?.verdict !== 'refused');
};
const describeFlags = (flags) => [...new Set(flags.map(({ name, value }) => `--${name}=${(0,_etcd_settings_redact_js__WEBPACK_IMPORTED_MODULE_3__/* .redactValue */ .FI)(`--${name}`, value)}`))].join(' and ');


/***/ }),

/***/ 47837:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {


// EXPORTS
__webpack_require__.d(__webpack_exports__, {
  uC: function() { return /* binding */ fillUnsetInputs; },
  zW: function() { return /* binding */ fillUnsetInputsFromUnits; },
  RU: function() { return /* binding */ needsAnotherObservation; },
  qs: function() { return /* binding */ retainedDirectories; },
  yr: function() { return /* binding */ withInputsFixedForRun; },
  tY: function() { return /* binding */ withMemberNames; }
});

var cluster_desired = __webpack_require__(90672);
var cluster_member = __webpack_require__(16918);
var paths = __webpack_require__(5778);
var flags = __webpack_require__(25813);
var neighbours = __webpack_require__(54374);
var present_members = __webpack_require__(78332);
var retained_addresses = __webpack_require__(4880);
var retained_args = __webpack_require__(47147);
var addresses = __webpack_require__(52718);
var certificate = __webpack_require__(14839);
var der = __webpack_require__(52787);
var issue = __webpack_require__(79863);
var trust = __webpack_require__(69818);
;// CONCATENATED MODULE: ./src/plan/unset-inputs/retained-certificates.ts








const KEYS = ['rsa-2048', 'rsa-3072', 'rsa-4096', 'ecdsa-p256', 'ecdsa-p384'];
const trustedCertificates = ({ certificates: { caPem } }, present, role) => {
	const bundles = present.map(({ host }) => host.files.ca?.text ?? '');
	const trusted = [caPem, ...(0,trust/* otherCasInAll */.o$)(bundles, caPem).map(({ pem }) => pem)].join('\n');
	return present
		.map(({ host }) => host.files[role]?.text ?? '')
		.filter((pem) => (0,trust/* isTrustedBy */.Z8)(pem, trusted))
		.flatMap((pem) => (0,certificate/* readCertificate */.w$)(pem) ?? []);
};
const retainedCertificateSettings = (inputs, observed, present) => {
	const setOrMostCommon = (0,present_members/* unsetInputResolver */.cF)(inputs);
	const { certificates } = inputs;
	// etcd's authentication and `--peer-cert-allowed-cn` identify a member by its peer certificate.
	const certs = trustedCertificates(inputs, present, 'peerCertificate');
	// Equal certificates mean the mode `shared` only if they cover both hosts. Otherwise one is a stray copy.
	const coveringOwnHost = present.flatMap(({ host, address = '' }) => {
		const leaf = (0,certificate/* readCertificate */.w$)(host.files.peerCertificate?.text ?? '');
		return leaf && sansIn(leaf).includes(canonicalSans([address])[0] ?? '') ? { pem: leaf.pem, address } : [];
	});
	const isShared = 2 * certs.filter(issue/* isSharedModeCertificate */.c).length >= Math.max(certs.length, 1) ||
		coveringOwnHost.some((one) => coveringOwnHost.some(({ pem, address }) => pem === one.pem && address !== one.address));
	const subjects = certs
		.map(({ subject }) => subject)
		.filter((subject) => subject.length > 0 && (0,der/* checkSubject */.jj)(subject).length === 0);
	const hasForeignUnit = present.some(({ hasOurUnit }) => !hasOurUnit);
	const mode = setOrMostCommon('certificate-mode', certificates.mode, isShared ? ['shared'] : []);
	const mayNameOtherMembers = hasForeignUnit ||
		isShared ||
		mode === 'shared' ||
		new Set(certs.map(({ pem }) => pem)).size < certs.length;
	// `sansOfMajority` drops a member's own addresses by itself, unless there is only one certificate.
	const ownAddresses = certs.length < 2
		? [...present.flatMap(({ address }) => address ?? []), ...inputs.members.flatMap(otherAddressesOf)]
		: [];
	// New certificates get these names anyway if they need them.
	const sansNotToRetain = [
		'127.0.0.1',
		'localhost',
		...(mayNameOtherMembers ? memberAddresses(inputs, observed, present) : ownAddresses),
		// Hosts behind NAT may all have the same private address.
		...present.flatMap(({ address = '', addressOptions }) => otherAddressesOf({ address, ...addressOptions })),
	];
	const names = hasForeignUnit
		? sansOfAny([...trustedCertificates(inputs, present, 'serverCertificate'), ...certs])
		: sansOfMajority(certs);
	const extraSans = names.filter((name) => !canonicalSans(sansNotToRetain).includes(name));
	const keyTypes = certs.map(({ key }) => KEYS.find((known) => known === key));
	return {
		...certificates,
		mode,
		subject: setOrMostCommon('certificate-subject', certificates.subject, subjects),
		key: setOrMostCommon('certificate-key', certificates.key, keyTypes),
		sans: setOrMostCommon('certificate-sans', certificates.sans, [extraSans]),
	};
};
const otherAddressesOf = (member) => (0,addresses/* allAddressesOf */.dG)(member).slice(1);
const canonicalSans = (names) => {
	const { dns, ips } = (0,der/* splitSansByKind */.DS)(names);
	return [...dns, ...ips];
};
const sansIn = ({ sans }) => canonicalSans([...sans.dns, ...sans.ips]);
const sansOfMajority = (certs) => {
	const all = certs.flatMap(sansIn);
	return canonicalSans(all).filter((name) => 2 * all.filter((other) => other === name).length > certs.length);
};
const sansOfAny = (certs) => canonicalSans(certs.flatMap(sansIn));
const memberAddresses = (inputs, { cluster, hosts }, present) => {
	// `hosts` has the staying members first, then the leaving ones.
	const staying = present.filter(({ host }) => hosts.indexOf(host) < inputs.members.length);
	const urls = [
		...(cluster?.members ?? []).flatMap(({ peerUrls }) => peerUrls),
		...present
			.flatMap(({ settings }) => settings.value('initial-cluster').split(','))
			.map((entry) => entry.split('='))
			.flatMap(([name, url = '']) => (staying.some((one) => one.name === name) ? [] : url)),
	];
	return [
		...(0,cluster_desired/* stayingAndLeavingMembers */.KB)(inputs).flatMap(addresses/* allAddressesOf */.dG),
		...present.flatMap(({ address }) => address ?? []),
		...urls
			.filter((url) => url.startsWith('http') && URL.canParse(url))
			.map((url) => (0,cluster_member/* bareHost */.n0)(new URL(url).hostname)),
	];
};

var environment = __webpack_require__(53903);
var peer_names = __webpack_require__(729);
;// CONCATENATED MODULE: ./src/plan/unset-inputs/peer-port-restriction.ts



const peerPortRestriction = ({ subject, clients = [] }, hosts, members) => {
	const isNewCluster = members.length === 0 && hosts.every(canRestrictPeerPort);
	const membersHaveFlag = members.map(({ settings }) => settings.value(peer_names/* ALLOWED_CN */.Dz) !== '');
	const name = (0,peer_names/* commonNameIn */.cp)(subject);
	const isNameExclusive = (0,peer_names/* isValidAllowedCn */.Wl)(name) && (0,peer_names/* clientsNamed */.wV)(clients, [name]).length === 0;
	return (0,present_members/* mostCommon */.fA)(membersHaveFlag, isNewCluster && isNameExclusive) ? { membersOnly: true } : {};
};
const canRestrictPeerPort = (host) => !host.hasMemberData &&
	host.process === undefined &&
	!host.stoppedUnitDataDirs?.length &&
	!(host.environment ? (0,environment/* nextStartVariables */.fZ)(host.environment) : []).some(({ name }) => [peer_names/* ALLOWED_CN */.Dz, peer_names/* ALLOWED_HOSTNAME */.H1].includes((0,environment/* flagForVariable */.oE)(name) ?? ''));

;// CONCATENATED MODULE: ./src/plan/unset-inputs/retained-inputs.ts
/*
 * Fills in omitted inputs with the cluster's current values. If its members differ, the most common value is
 * used, so that a member which was edited by hand is corrected. A new cluster gets the defaults.
 * `present` is always the existing members, with the input values that were read from their systemd units.
 */










const fillUnsetInputs = (inputs, observed) => {
	const present = (0,present_members/* presentMembers */.P6)(inputs, observed.hosts);
	const units = observed.hosts.map((host) => present.find((one) => one.host === host));
	const withAddresses = (0,retained_addresses/* withRetainedAddresses */.rA)(inputs, units, present.length > 0 ? observed.cluster : undefined);
	const resolved = withRetainedPortsAndNames(withLeavingAsListed(withAddresses, observed, present), observed, present);
	const hasForeignUnit = present.some(({ hasOurUnit }) => !hasOurUnit);
	const unused = (0,neighbours/* freePathsAndPorts */.qF)(resolved, observed.hosts, hasForeignUnit && resolved.etcd.peerPort !== paths/* DEFAULT_PEER_PORT */.ll);
	const certificates = retainedCertificateSettings(withAddresses, observed, present);
	return {
		...resolved,
		layout: retainedLayout(inputs, present, unused),
		etcd: {
			...retainedSettings(resolved, present, unused.metricsPort),
			...(0,retained_args/* retainedArgs */.k7)(inputs, present),
			...retainedSystemdSettings(inputs, present),
			...inheritedSettings(resolved, observed, present),
			...peerPortRestriction(certificates, observed.hosts, present),
		},
		certificates,
	};
};
const fillUnsetInputsFromUnits = (inputs, unitTexts) => {
	const units = unitTexts.map(present_members/* parseOurUnit */.QR);
	const known = units.filter((unit) => unit !== undefined);
	if (known.length === 0)
		return inputs;
	const atPorts = withRetainedPorts((0,retained_addresses/* withRetainedAddresses */.rA)(inputs, units), known);
	const resolved = withNamesIfDistinct(atPorts, (0,cluster_desired/* stayingAndLeavingMembers */.KB)(atPorts).map((member, index) => retainedName(member, units[index])));
	return {
		...resolved,
		layout: retainedLayout(inputs, known, inputs.layout),
		etcd: retainedSettings(resolved, known, flags/* METRICS_PORT */.Ip),
	};
};
const withInputsFixedForRun = (inputs, found, { hosts }) => {
	const { certificates, etcd } = found;
	// The settings of an unconfirmed change may be rolled back before the next observation.
	const isSettled = !hosts.some((host) => host.unconfirmed);
	const { args, areArgsRetained, systemdSettings = [], areSystemdSettingsRetained } = etcd;
	const names = (0,cluster_desired/* stayingAndLeavingMembers */.KB)(found).map(({ name }) => name);
	return {
		...withMemberNames(inputs, names),
		certificates,
		etcd: {
			...inputs.etcd,
			...(etcd.inherited && { inherited: etcd.inherited }),
			...(isSettled && areArgsRetained && { args, areArgsRetained }),
			...(isSettled && areSystemdSettingsRetained && { systemdSettings, areSystemdSettingsRetained }),
		},
		unsetInputs: (inputs.unsetInputs ?? []).filter((input) => !input.startsWith('certificate-')),
	};
};
const withMemberNames = (inputs, names) => (0,cluster_desired/* withMembersReplaced */.U7)(inputs, (0,cluster_desired/* stayingAndLeavingMembers */.KB)(inputs).map((member, index) => ({ ...member, name: names[index] })));
const needsAnotherObservation = (observedWith, next) => {
	const scope = (desired) => JSON.stringify([
		Object.entries(desired.layout).sort(),
		(0,cluster_desired/* stayingAndLeavingMembers */.KB)(desired),
		(0,flags/* metricsPorts */.iV)(desired.etcd),
	]);
	return scope(observedWith) !== scope(next);
};
const withLeavingAsListed = (inputs, { cluster }, present) => {
	const taken = (0,cluster_desired/* stayingAndLeavingMembers */.KB)(inputs).map(({ peerUrl }) => (0,cluster_member/* urlHostname */.ry)(peerUrl));
	const asListed = (member) => {
		const isOnHost = present.some(({ host, name }) => host.member === member.name && name === member.name);
		const [url = ''] = cluster?.members.find(({ name }) => name === member.name)?.peerUrls ?? [];
		const hostname = (0,cluster_member/* urlHostname */.ry)(url);
		if (!isOnHost || !URL.canParse(url) || taken.includes(hostname))
			return member;
		if (member.peer !== undefined)
			return { ...member, peer: (0,cluster_member/* bareHost */.n0)(hostname), peerUrl: `https://${hostname}:${inputs.etcd.peerPort}` };
		return {
			...member,
			address: (0,cluster_member/* bareHost */.n0)(hostname),
			clientUrl: `https://${hostname}:${inputs.etcd.clientPort}`,
			peerUrl: `https://${hostname}:${inputs.etcd.peerPort}`,
		};
	};
	return inputs.leaving ? { ...inputs, leaving: inputs.leaving.map(asListed) } : inputs;
};
const valuesOf = (units, key) => units.map((unit) => unit[key]);
const withRetainedPorts = (inputs, present) => {
	const setOrMostCommon = (0,present_members/* unsetInputResolver */.cF)(inputs);
	const clientPort = setOrMostCommon('client-port', inputs.etcd.clientPort, valuesOf(present, 'clientPort'));
	const peerPort = setOrMostCommon('peer-port', inputs.etcd.peerPort, valuesOf(present, 'peerPort'));
	const atPorts = (0,cluster_desired/* stayingAndLeavingMembers */.KB)(inputs).map((member) => ({
		...member,
		clientUrl: member.clientUrl.replace(/:\d+$/, `:${clientPort}`),
		peerUrl: member.peerUrl.replace(/:\d+$/, `:${peerPort}`),
	}));
	return (0,cluster_desired/* withMembersReplaced */.U7)({ ...inputs, etcd: { ...inputs.etcd, clientPort, peerPort } }, atPorts);
};
const withRetainedPortsAndNames = (inputs, { hosts, cluster }, present) => {
	const atPorts = withRetainedPorts(inputs, present);
	const names = (0,cluster_desired/* stayingAndLeavingMembers */.KB)(atPorts).map((member, index) => {
		// Only the member list has the name of a member whose host was wiped.
		const listed = present.length > 0 ? cluster?.members.find((row) => (0,cluster_member/* hasPeerUrl */.Wc)(row, member.peerUrl)) : undefined;
		return retainedName(member, present.find(({ host }) => host === hosts[index]), listed?.name);
	});
	return withNamesIfDistinct(atPorts, names);
};
const withNamesIfDistinct = (inputs, names) => new Set(names).size < names.length ? inputs : withMemberNames(inputs, names);
const retainedName = ({ name, address }, unit, listed = '') => {
	const found = listed || (unit?.address === address ? (unit.name ?? '') : '');
	return name === (0,cluster_member/* defaultMemberName */.f6)(address) && /^[\w.:@-]{1,253}$/.test(found) ? found : name;
};
const retainedLayout = (inputs, present, unused) => {
	const setOrMostCommon = (0,present_members/* unsetInputResolver */.cF)(inputs);
	const { layout } = inputs;
	const ourUnits = present.filter(({ hasOurUnit }) => hasOurUnit);
	return {
		serviceName: layout.serviceName,
		binDir: setOrMostCommon('bin-dir', layout.binDir, valuesOf(ourUnits, 'binDir'), unused.binDir),
		caDir: setOrMostCommon('ca-dir', layout.caDir, valuesOf(ourUnits, 'caDir'), unused.caDir),
		serviceUser: setOrMostCommon('service-user', layout.serviceUser, valuesOf(ourUnits, 'serviceUser')),
		...retainedDirectories(inputs, present, unused.dataDir),
	};
};
const retainedDirectories = (inputs, present, fallback = inputs.layout.dataDir) => {
	const dataDir = (0,present_members/* unsetInputResolver */.cF)(inputs)('data-dir', inputs.layout.dataDir, valuesOf(present, 'dataDir'), fallback);
	const currentWalFlag = (0,present_members/* mostCommon */.fA)(valuesOf(present, 'walDirValue'), '');
	const isFromOtherTool = present.some(({ inherited }) => inherited !== undefined);
	// Our `--wal-dir` is the subdirectory `wal` of the input `wal-dir`. Another tool's is used as it is.
	const currentWalDir = isFromOtherTool ? currentWalFlag : currentWalFlag.replace(/\/wal$/, '');
	const walDir = (0,cluster_desired/* isInputSet */.Zu)(inputs, 'wal-dir') ? inputs.layout.walDir : currentWalDir;
	const isWalDirItself = isFromOtherTool && currentWalFlag !== '' && walDir === currentWalFlag;
	return {
		dataDir,
		walDir,
		...(isFromOtherTool && { inheritsDirectories: true }),
		...(isWalDirItself && { isLogInWalDir: true }),
	};
};
const retainedSettings = (inputs, present, unusedPort) => {
	const setOrMostCommon = (0,present_members/* unsetInputResolver */.cF)(inputs);
	const { metricsUrls: requestedUrls = [], ...etcd } = inputs.etcd;
	const ourUnits = present.filter(({ hasOurUnit }) => hasOurUnit);
	const metricsUrls = setOrMostCommon('metrics-urls', requestedUrls, valuesOf(present, 'metricsUrls'));
	const metricsPort = (0,present_members/* mostCommon */.fA)(valuesOf(present, 'metricsPort'), unusedPort);
	return {
		...etcd,
		hardening: setOrMostCommon('hardening', etcd.hardening, valuesOf(ourUnits, 'hardening')),
		localHttpListener: setOrMostCommon('local-http-listener', etcd.localHttpListener, valuesOf(present, 'localHttpListener')),
		...(metricsUrls.length > 0 && { metricsUrls }),
		...(metricsPort !== flags/* METRICS_PORT */.Ip && { metricsPort }),
	};
};
const retainedSystemdSettings = ({ etcd }, present) => {
	const lists = valuesOf(present, 'systemdSettings');
	const systemdSettings = (0,present_members/* mostCommon */.fA)(lists, lists[0] ?? []);
	return etcd.systemdSettings || systemdSettings.length === 0
		? {}
		: { systemdSettings, areSystemdSettingsRetained: true };
};
const inheritedSettings = (desired, { hosts }, present) => {
	const all = present.flatMap(({ inherited }) => inherited ?? []);
	if (all[0] === undefined || desired.etcd.inherited)
		return {};
	const typical = (0,present_members/* mostCommon */.fA)(all, all[0]);
	const isShared = ({ value }) => all.every(({ urls }) => urls.some((url) => url.value === value));
	const newMemberSettings = { ...typical, urls: typical.urls.filter(isShared) };
	return {
		inherited: (0,cluster_desired/* stayingAndLeavingMembers */.KB)(desired).map(({ name }, index) => ({
			member: name,
			...(present.find(({ host }) => host === hosts[index])?.inherited ?? newMemberSettings),
		})),
	};
};


/***/ }),

/***/ 28112:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {


// EXPORTS
__webpack_require__.d(__webpack_exports__, {
  RZ: function() { return /* binding */ observedWithoutPasswordChecks; },
  GZ: function() { return /* binding */ planAuthenticationRollback; },
  fK: function() { return /* binding */ withUsersLast; }
});

var auth_users = __webpack_require__(46501);
var keys = __webpack_require__(56447);
var layout_policy = __webpack_require__(74133);
var observed = __webpack_require__(96556);
var answers = __webpack_require__(51286);
var cluster_version = __webpack_require__(98898);
var upgrade_rules = __webpack_require__(77559);
var src_text = __webpack_require__(48992);
var unmanaged = __webpack_require__(23351);
var blocked = __webpack_require__(81199);
var authentication = __webpack_require__(16905);
var plan_findings = __webpack_require__(77913);
var plan_kind = __webpack_require__(93095);
var plan = __webpack_require__(48720);
var planned_work = __webpack_require__(32459);
var planners = __webpack_require__(27191);
var forecast = __webpack_require__(51738);
var client_access = __webpack_require__(70532);
var client_auth = __webpack_require__(90128);
;// CONCATENATED MODULE: ./src/plan/users/difference.ts



const rangeKey = ({ from, to }) => JSON.stringify([from, to]);
const canonicalPermissions = (permissions) => ['read', 'write']
	.map((right) => [...new Set(permissions.filter((one) => (0,auth_users/* grantsAccess */.C8)(one, right)).map(rangeKey))].sort())
	.join('\n');
const NO_PERMISSION_CHANGE = { grants: [], revokes: [], gains: [], loses: [] };
const permissionChange = (user, currentRoles, currentAuth) => {
	if (user.isRoot)
		return currentRoles.includes(auth_users/* ROOT */.Dl) ? undefined : { ...NO_PERMISSION_CHANGE, gains: [auth_users/* ROOT */.Dl] };
	const wanted = user.grants.map(auth_users/* permissionOf */.Fp);
	const present = permissionsOfRoles(currentRoles, currentAuth);
	if (!currentRoles.includes(auth_users/* ROOT */.Dl) && canonicalPermissions(present) === canonicalPermissions(wanted))
		return undefined;
	const userRole = (0,auth_users/* roleOfUser */.dV)(user.name);
	const storedPermissions = currentAuth.roles.find(({ name }) => name === userRole)?.permissions;
	const isStored = (one) => storedPermissions?.some((other) => rangeKey(other) === rangeKey(one) && other.right === one.right) ===
		true;
	const ranges = new Set(wanted.map(rangeKey));
	return {
		...(storedPermissions === undefined && { addsRole: true }),
		grants: user.grants.filter((grant) => !isStored((0,auth_users/* permissionOf */.Fp)(grant))),
		revokes: (storedPermissions ?? []).filter((one) => !ranges.has(rangeKey(one))),
		gains: currentRoles.includes(userRole) ? [] : [userRole],
		loses: currentRoles.filter((role) => role !== userRole),
	};
};
const passwordChange = ({ name, usesPassword }, { password }, { currentAuth, enablesAuth, etcdUser }) => {
	if (!usesPassword)
		return undefined;
	// etcd ignores a new password for a user that was added without one, and does not report which users were.
	// No client has a token yet, so it is safe to add the user again.
	if (enablesAuth)
		return ['replace', 'its password is set, because etcd cannot compare it while authentication is off'];
	if (!currentAuth.isOn || password === 'same' || name === etcdUser)
		return undefined;
	if (password === 'none')
		return ['replace', 'it was added without a password, so it is added again, and denied for that moment'];
	return password === 'different'
		? ['password', 'it gets its new password, which invalidates its tokens']
		: ['password', 'its password is set if it differs, which cannot be checked without user-passwords'];
};
const containsRange = (outer, { from, to }) => outer.from <= from &&
	(outer.to === keys/* ALL_KEYS */.nX.to || (to !== keys/* ALL_KEYS */.nX.to && from < outer.to && to <= outer.to));
const uncoveredBy = ({ isRoot, grants }, permissions) => permissions.flatMap((held) => ['read', 'write'].flatMap((right) => {
	const isCovered = isRoot ||
		grants.some((grant) => (0,auth_users/* grantsAccess */.C8)(grant, right) && containsRange((0,auth_users/* permissionOf */.Fp)(grant), held));
	return (0,plan_findings/* when */.z)((0,auth_users/* grantsAccess */.C8)(held, right) && !isCovered, { ...held, right });
}));
const permissionsOfRoles = (names, { roles }) => roles.filter(({ name }) => names.includes(name)).flatMap(({ permissions }) => permissions);
const losesReadAccess = (user, currentAuth) => {
	const currentRoles = currentAuth.users.find(({ name }) => name === user.name)?.roles ?? [];
	const held = currentRoles.includes(auth_users/* ROOT */.Dl)
		? [{ ...keys/* ALL_KEYS */.nX, right: 'read' }]
		: permissionsOfRoles(currentRoles, currentAuth);
	return uncoveredBy(user, held).some(({ right }) => right === 'read');
};
const describePermissionChange = (user, { revokes, loses }, currentAuth) => {
	// A grant replaces the permission on the same range, so that one is narrowed without being revoked.
	const remaining = permissionsOfRoles([(0,auth_users/* roleOfUser */.dV)(user.name)], currentAuth).filter((one) => !revokes.includes(one));
	const lost = [
		...[...revokes, ...uncoveredBy(user, remaining)].map(({ right, from }) => `${right} on ${from === '\0' ? 'all keys' : (0,keys/* showKey */.Nh)(from)}`),
		...loses.map((role) => `the role ${(0,auth_users/* showName */.$i)(role)}`),
	];
	return `it gets ${(0,auth_users/* describePermissions */.gH)(user)}${lost.length > 0 ? `, and loses ${lost.join(', ')}` : ''}`;
};
const userChange = (user, context) => {
	const { name, usesPassword, neededAs } = user;
	const existing = context.currentAuth.users.find((candidate) => candidate.name === name);
	const currentRoles = existing?.roles ?? [];
	const permissions = permissionChange(user, currentRoles, context.currentAuth);
	const [account, why] = existing
		? (passwordChange(user, existing, context) ?? [])
		: usesPassword
			? ['add-with-password', 'it logs in with a password']
			: ['add', 'it logs in with a certificate'];
	if (account === undefined && permissions === undefined)
		return undefined;
	const { gains, loses, ...roleChange } = permissions ?? NO_PERMISSION_CHANGE;
	const remainingRoles = currentRoles.filter((role) => !loses.includes(role));
	const reasons = [neededAs ?? why, ...(0,plan_findings/* when */.z)(neededAs !== undefined && account === 'replace', why)];
	return {
		user: name,
		...(account && { account }),
		...roleChange,
		...(account === 'replace' ? { gains: [...remainingRoles, ...gains], loses: [] } : { gains, loses }),
		reason: [...reasons, permissions && describePermissionChange(user, permissions, context.currentAuth)]
			.filter(Boolean)
			.join('; '),
	};
};

;// CONCATENATED MODULE: ./src/plan/users/connected-clients.ts


const CLOSE_WATCHES = 'to close them, run the restart operation after this deploy';
const openWatchWarnings = ({ users = [] }, { currentAuth, willAuthBeOn }) => {
	if (!willAuthBeOn)
		return [];
	if (!currentAuth.isOn)
		return [
			`watches that were opened before authentication is enabled keep receiving new values; ${CLOSE_WATCHES}`,
		];
	const names = users.filter((user) => losesReadAccess(user, currentAuth)).map(({ name }) => name);
	return (0,plan_findings/* when */.z)(names.length > 0, `read access is revoked from ${names.join(', ')}, but watches that are already open keep receiving new values; ${CLOSE_WATCHES}`);
};
const jwtEffects = ({ authConfigs, currentAuth, willAuthBeOn, changes, }) => (0,plan_findings/* when */.z)(currentAuth.isOn && willAuthBeOn && changes.length > 0 && authConfigs.some(({ usesJwt }) => usesJwt), 'the members issue JWT tokens, so changing any user invalidates the tokens of all users; restart clients that do not log in again after "revision of auth store is old"');

;// CONCATENATED MODULE: ./src/plan/users/plan-users.ts





















const planAuthenticationRollback = (observed) => {
	const { hosts, cluster, silentMembers = [] } = observed;
	const unverified = hosts.flatMap(({ member, unverifiedAuthClusterId, dataIdentity }) => {
		if (unverifiedAuthClusterId === undefined)
			return [];
		const isOutdated = unverifiedAuthClusterId !== (cluster ?? dataIdentity)?.clusterId;
		const what = isOutdated ? 'it was set for another cluster' : 'an earlier run enabled it';
		return { member, isOutdated, reason: `${what}, and ended before it had verified the logins` };
	});
	const isAnswering = cluster !== undefined || silentMembers.some(({ reason }) => (0,answers/* authenticationRefusal */.dz)(reason));
	if (unverified.length === 0 || !isAnswering)
		return undefined;
	return {
		kind: 'ready',
		stages: [{ kind: 'revert-authentication', items: unverified }],
		summary: 'disable authentication, which an earlier run enabled but did not verify',
		clusterId: cluster?.clusterId,
		units: [],
	};
};
const NO_USERS = { isOn: false, names: [], users: [], roles: [], withOtherPair: [] };
const needsUserChecks = (desired, { cluster, users, usersUnread }) => (0,auth_users/* managesUsers */.F8)(desired) ||
	users?.isOn === true ||
	((0,auth_users/* hasClientsWithoutCn */.AU)(desired) && (cluster === undefined || usersUnread !== undefined));
const withUsersLast = (step, observed) => {
	const { plan, target } = step;
	if (!needsUserChecks(target, observed) || plan.kind === 'blocked' || !target.isFinal)
		return step;
	const isBootstrap = (0,plan_kind/* planKind */.yM)(plan) === 'bootstrap';
	if (isBootstrap || (0,plan_kind/* onlyFinishesEarlierWork */.Dl)(plan.stages)) {
		const isNew = isBootstrap && observed.cluster === undefined;
		const work = planUsers(target, isNew ? { ...observed, users: NO_USERS } : observed);
		// Only a `BlockedPlan` has the field `kind`.
		return { ...step, plan: 'kind' in work ? work : withUsersWork(plan, work, observed) };
	}
	const { cluster } = observed;
	const predictedWork = cluster && planUsers(target, (0,forecast/* predictObservedAfter */.g)({ ...observed, cluster }, { ...plan, target }));
	const needsNoFurtherStep = predictedWork && !('kind' in predictedWork) && predictedWork.stages.length === 0;
	return needsNoFurtherStep
		? { ...step, plan: withUsersWork(plan, predictedWork, observed) }
		: { ...step, target: { ...target, isFinal: false } };
};
const withUsersWork = (plan, work, { cluster }) => {
	const mergeList = (list) => work[list].length > 0 && { [list]: [...(plan[list] ?? []), ...work[list]] };
	const withRemarks = {
		...plan,
		...mergeList('notes'),
		...mergeList('warnings'),
		...mergeList('clientEffects'),
	};
	if (work.stages.length === 0)
		return withRemarks;
	const isNew = ({ kind }) => !plan.stages.some((own) => own.kind === kind);
	return {
		...withRemarks,
		stages: [...plan.stages, ...work.stages.filter(isNew)],
		...(plan.stages.length === 0
			? { summary: `change ${(0,observed/* clusterNamed */.Q)(cluster?.clusterId)}: ${work.summary}`, shortSummary: work.summary }
			: { laterSummaries: [...(plan.laterSummaries ?? []), work.summary] }),
	};
};
const FIRST_SAFE_RELEASE = '3.5.6';
const planUsers = (desired, observed) => {
	const currentAuth = observed.users;
	if (currentAuth === undefined)
		return refusalOfUnreadUsers(observed);
	const authConfigs = (0,client_auth/* authConfigsOf */.PS)(desired, observed);
	const willAuthBeOn = desired.authentication ?? currentAuth.isOn;
	const work = computeUsersWork(desired, observed, { currentAuth, authConfigs });
	const { changes, authSwitches } = work;
	// Between the stages of an upgrade, some members run an older release than the requested one.
	const versions = observed.cluster?.statuses?.map((status) => status.version) ?? [];
	const version = (0,cluster_version/* lowestVersion */.fN)([desired.release.version, ...versions]);
	const hasWork = changes.length + authSwitches.length > 0;
	const auth = { authConfigs, currentAuth, willAuthBeOn, changes };
	const access = (0,client_access/* checkClientAccess */.W)(desired, auth);
	const findings = [
		...(hasWork ? (0,unmanaged/* containerFindings */.Cx)(observed) : []),
		...(0,plan_findings/* when */.z)(hasWork && (willAuthBeOn || changes.length > 0) && (0,cluster_version/* isDowngrade */.qk)([FIRST_SAFE_RELEASE], version), {
			kind: 'release-before-users',
			about: (0,plan/* aboutInput */.qj)('version'),
			problem: `the members of etcd ${version} can end up with different data once authentication is on`,
			next: `set version to ${upgrade_rules/* BEST_PATCH */.Gd['3.5']} or later${desired.stopAfter === undefined ? '' : ', without stop-after'}; the same run then sets up the users`,
		}),
		...missingBinaryFindings(observed, work),
		...(0,client_auth/* lockOutFindings */.u0)(desired, auth),
		...access.findings,
	];
	if (findings.length > 0) {
		const summary = (0,auth_users/* managesUsers */.F8)(desired)
			? 'users and authentication cannot be set as the inputs say'
			: "the requested certificates conflict with the cluster's authentication";
		return (0,blocked/* blocked */.Z5)(summary, { findings });
	}
	// The members already match `desired`, so only these stages are relevant.
	const stages = (0,planners/* planStages */.VC)({ ...planned_work/* NO_WORK */.I, desired, observed, usersWork: work, skipsVerify: false }).filter(({ kind }) => ['verify', 'users', 'authentication', 'logins'].includes(kind));
	const remarks = remarksOnUsers(desired, { currentAuth, authConfigs });
	return {
		stages: hasWork || work.logins.length > 0 ? stages : [],
		summary: summariseUsersWork(work),
		...remarks,
		warnings: [
			...access.warnings,
			...remarks.warnings,
			...(observed.cluster ? openWatchWarnings(desired, auth) : []),
		],
		clientEffects: [...remarks.clientEffects, ...jwtEffects(auth)],
	};
};
const missingBinaryFindings = ({ hosts }, { authSwitches = [], logins = [] }) => hosts.flatMap((host) => {
	const { member, capabilities, binaries } = host;
	const lacksEtcdctl = !binaries.etcdctl && !(0,layout_policy/* policyOn */.Gn)(host).installsEtcdctl;
	const hasTimer = authSwitches.some((item) => item.member === member && item.isOn);
	return (0,plan_findings/* withSubject */.t)((0,plan/* aboutMembers */.zp)(member), [
		...(0,plan_findings/* when */.z)(hasTimer && capabilities?.lacks.includes('systemd-run'), {
			kind: 'program-missing',
			problem: 'it has no systemd-run, which is needed to roll back if enabling authentication fails',
			next: 'install the package systemd there',
		}),
		...(0,plan_findings/* when */.z)(lacksEtcdctl && logins.some((item) => item.member === member), {
			kind: 'program-missing',
			problem: 'it has no etcdctl, which is needed to test the logins on its member',
			next: 'copy the etcdctl of another member beside its etcd',
		}),
	]);
});
const refusalOfUnreadUsers = (observed) => {
	const denied = (0,authentication/* authenticationFindings */.NJ)(observed, 'read and change users');
	const unread = {
		kind: 'users-unread',
		about: plan/* ABOUT_CLUSTER */.Dw,
		problem: `its users cannot be read: ${observed.usersUnread ?? 'no member answers'}`,
		next: 'check it with the health operation, then run again',
	};
	return (0,blocked/* blocked */.Z5)('users and authentication cannot be compared with the inputs', {
		findings: denied.length > 0 ? denied : [unread],
	});
};
const computeUsersWork = (desired, { hosts }, { currentAuth, authConfigs }) => {
	const { users = [], authentication: willAuthBeOn = currentAuth.isOn, etcdUser, members } = desired;
	const member = members[0].name;
	const enablesAuth = willAuthBeOn && !currentAuth.isOn;
	const changes = [...(enablesAuth ? (0,client_auth/* neededUsers */.Uz)(desired, authConfigs) : []), ...users].flatMap((user) => {
		const change = userChange(user, { currentAuth, enablesAuth, etcdUser });
		return change ? { member, ...change } : [];
	});
	const hasUnverifiedLogins = (0,auth_users/* managesUsers */.F8)(desired) && hosts.some(({ hasUnverifiedUsers }) => hasUnverifiedUsers);
	const who = [...users.map(({ name }) => name), 'this action'].join(', ');
	const reason = `${who}: each has its declared permissions, and no more`;
	return {
		changes,
		authSwitches: (0,plan_findings/* when */.z)(willAuthBeOn !== currentAuth.isOn, {
			member,
			isOn: willAuthBeOn,
			reason: willAuthBeOn
				? `a timer on ${member} disables it again, unless all logins work`
				: 'users and roles stay, and apply again when it is enabled',
		}),
		logins: willAuthBeOn && (enablesAuth || changes.length > 0 || hasUnverifiedLogins)
			? members.map(({ name }) => ({ member: name, reason }))
			: [],
	};
};
const summariseUsersWork = ({ changes = [], authSwitches = [] }) => {
	const added = changes.filter(({ account }) => account?.startsWith('add')).length;
	const parts = [
		...(0,plan_findings/* when */.z)(added > 0, `add ${(0,src_text/* count */.U9)(added, 'user')}`),
		...(0,plan_findings/* when */.z)(changes.length > added, `change ${(0,src_text/* count */.U9)(changes.length - added, 'user')}`),
		...authSwitches.map(({ isOn }) => `${isOn ? 'enable' : 'disable'} authentication`),
	];
	return parts.join(', ') || 'test the logins, which an earlier run did not verify';
};
const remarksOnUsers = (desired, { currentAuth, authConfigs }) => {
	const { users = [], authentication: willAuthBeOn = currentAuth.isOn } = desired;
	const enablesAuth = willAuthBeOn && !currentAuth.isOn;
	const knownUsers = [auth_users/* ROOT */.Dl, ...(0,client_auth/* deployUserNames */.dv)(desired, authConfigs), ...users.map(({ name }) => name)];
	const otherUsers = currentAuth.names.filter((name) => !knownUsers.includes(name));
	const withPassword = users.filter(({ usesPassword }) => usesPassword).map(({ name }) => name);
	const uncompared = withPassword.filter((name) => currentAuth.names.includes(name));
	// User names are listed like keys: as bytes, escaped, and only the first few.
	const namesAsBytes = otherUsers.map((name) => (0,keys/* prefixRange */.EE)(name).from);
	const otherUsersText = (0,keys/* listSample */.no)(namesAsBytes.reduce(keys/* sampleWithKey */.gY, keys/* NO_KEYS */.vu));
	return {
		notes: [
			...(0,plan_findings/* when */.z)((0,auth_users/* managesUsers */.F8)(desired) && otherUsers.length > 0, `users that are not in the input users are left as they are: ${otherUsersText}`),
			...(0,plan_findings/* when */.z)(!willAuthBeOn && !currentAuth.isOn && users.length > 0, 'authentication is off, so users restrict nobody until authentication is set to true'),
			...(0,plan_findings/* when */.z)(!willAuthBeOn && !currentAuth.isOn && uncompared.length > 0, `etcd compares no password while authentication is off; those of ${uncompared.join(', ')} are set again when it is enabled`),
		],
		warnings: [
			...(0,plan_findings/* when */.z)(enablesAuth, 'authentication locks out every client that has no user, or does not log in yet; this action can test only the users that are declared'),
			...(0,plan_findings/* when */.z)(enablesAuth && authConfigs.some(({ acceptsCnLogin }) => acceptsCnLogin), 'the JSON gateway, which Patroni and APISIX use, will reject every client whose certificate has a name (CN); first give those a user with login: password, and a certificate from client-certificates; some clients fail if they send a password before authentication is enabled, so try one instance first'),
			// etcd takes a certificate without a CN for an unknown user, and its Go client logs in again only if it
			// is told that it has no user (client/v3/retry_interceptor.go, shouldRefreshToken; seen with 3.6.15).
			...(0,plan_findings/* when */.z)(enablesAuth && withPassword.length > 0 && authConfigs.some(({ acceptsCnLogin }) => acceptsCnLogin), 'a gRPC client with a password that is running when authentication is enabled is denied everything until it restarts, because the members take its certificate for the login; give such a client login: certificate, and its new certificate, first'),
			...(0,plan_findings/* when */.z)(enablesAuth && withPassword.length > 0, 'Patroni from before April 2026 (4.1.1) does not log in for every call, so etcd from 3.5.28 and 3.6.9 on locks it out; if it is a client, update it first'),
			...(0,plan_findings/* when */.z)(currentAuth.isOn && !willAuthBeOn, 'without authentication, every client that can connect can read and write all keys'),
		],
		clientEffects: (0,plan_findings/* when */.z)(enablesAuth, 'once authentication is enabled, only users are served; a client with a password must log in, and a call that is under way may fail once'),
	};
};
const observedWithoutPasswordChecks = (observed) => {
	const currentAuth = observed.users;
	if (!currentAuth?.users.some(({ password }) => password !== undefined))
		return undefined;
	const users = currentAuth.users.map(({ password, ...user }) => user);
	return { ...observed, users: { ...currentAuth, users } };
};


/***/ }),

/***/ 13817:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {

__webpack_require__.d(__webpack_exports__, {
EN: function() { return /* binding */ listUnits; },
QI: function() { return /* binding */ withDependentEffects; },
_9: function() { return /* binding */ dependentEffects; },
qH: function() { return /* binding */ membersLeftStopped; },
qd: function() { return /* binding */ membersStartedIn; }
});
/* unused harmony export idleDependentWarnings */
var _advised_command_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(81367);
var _message_js__WEBPACK_IMPORTED_MODULE_4__ = __webpack_require__(9568);
var _text_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(48992);
var _findings_js__WEBPACK_IMPORTED_MODULE_3__ = __webpack_require__(77913);
var _stage_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(74445);





const STARTING_STAGES = [
	'resume', // Starts dependents that an earlier run left stopped.
	'force', // Restarts the last member with `--force-new-cluster`.
	'bootstrap',
	'start',
	'join',
	'relocate', // Moves a member's data.
	'roll', // The rolling restart of a deploy.
	'finish-turns', // Finishes a member's restart that an earlier run began.
	'restart', // The restart operation.
	'reboot',
	'restore-open', // Starts the restored members, and disables etcd on hosts that leave.
];
const membersLeftStopped = (stages) => {
	// A restore's leaving hosts are those in `restore-open` that the final health check (`verify`) omits.
	const staying = (0,_stage_js__WEBPACK_IMPORTED_MODULE_1__/* .membersIn */ .Jp)(stages, 'verify');
	const leaving = (0,_stage_js__WEBPACK_IMPORTED_MODULE_1__/* .membersIn */ .Jp)(stages, 'restore-open').filter((name) => staying.length > 0 && !staying.includes(name));
	return [...(0,_stage_js__WEBPACK_IMPORTED_MODULE_1__/* .membersIn */ .Jp)(stages, 'retire', 'shut-down'), ...leaving];
};
const startedByCancel = (stages) => stages.flatMap(({ kind, items }) => kind === 'restore-cancel' ? items.flatMap(({ member, starts }) => (starts ? member : [])) : []);
const membersStartedIn = (stages) => [...new Set([...(0,_stage_js__WEBPACK_IMPORTED_MODULE_1__/* .membersIn */ .Jp)(stages, ...STARTING_STAGES), ...startedByCancel(stages)])].filter((member) => !membersLeftStopped(stages).includes(member));
const membersPausedIn = (stages) => [
	...(0,_stage_js__WEBPACK_IMPORTED_MODULE_1__/* .membersIn */ .Jp)(stages, 'disband', 'force', 'relocate', 'reboot', 'restore-stop'),
	...stages.flatMap(({ kind, items }) => kind === 'make-ready' ? items.flatMap(({ act, member }) => (act === 'clear' ? member : [])) : []),
];
const listUnits = (units) => (0,_text_js__WEBPACK_IMPORTED_MODULE_2__/* .visibleLine */ .P8)([...units].sort().join(', '), 1000);
const effectOnRunningDependents = (stages, member) => {
	if (membersLeftStopped(stages).includes(member))
		return 'stopped with etcd, and not started again';
	if (membersPausedIn(stages).includes(member))
		return 'stopped with etcd, and started again once it is back';
	return (0,_stage_js__WEBPACK_IMPORTED_MODULE_1__/* .membersIn */ .Jp)(stages, 'roll', 'restart', 'bootstrap').includes(member)
		? 'restarted with etcd'
		: undefined;
};
const dependentEffects = (stages, hosts) => hosts.flatMap(({ member, service: { dependents = [], notedDependents = [] } }) => {
	const effect = effectOnRunningDependents(stages, member);
	const stopped = notedDependents.filter((unit) => !dependents.includes(unit));
	return [
		...(0,_findings_js__WEBPACK_IMPORTED_MODULE_3__/* .when */ .z)(effect !== undefined && dependents.length > 0, (0,_message_js__WEBPACK_IMPORTED_MODULE_4__/* .ofMember */ .mB)(member, `${listUnits(dependents)} will be ${effect}`)),
		...(0,_findings_js__WEBPACK_IMPORTED_MODULE_3__/* .when */ .z)(stopped.length > 0 && membersStartedIn(stages).includes(member), (0,_message_js__WEBPACK_IMPORTED_MODULE_4__/* .ofMember */ .mB)(member, `${listUnits(stopped)}, which an earlier run stopped with etcd, will be started`)),
	];
});
const idleDependentWarnings = (stages, hosts) => hosts.flatMap(({ member, service: { idleDependents = [], notedDependents = [], downDependents = [] } }) => {
	const idle = idleDependents.filter((unit) => ![...notedDependents, ...downDependents].includes(unit));
	return idle.length > 0 && membersStartedIn(stages).includes(member)
		? (0,_message_js__WEBPACK_IMPORTED_MODULE_4__/* .ofMember */ .mB)(member, `this run does not start enabled units that need etcd and are down; start them afterwards with ${(0,_advised_command_js__WEBPACK_IMPORTED_MODULE_0__/* .shell */ .vf) `systemctl start ${idle.toSorted()}`}`)
		: [];
});
const leftDownWarnings = (hosts) => hosts.flatMap(({ member, service: { downDependents } }) => downDependents
	? (0,_message_js__WEBPACK_IMPORTED_MODULE_4__/* .ofMember */ .mB)(member, `these units have been down since an earlier run stopped them with etcd; a run that restarts a healthy member tries to start them, and restarts no other while they stay down: ${listUnits(downDependents)}`)
	: []);
const withDependentEffects = (plan, hosts) => {
	if (plan.kind === 'blocked')
		return plan;
	const withEffects = (step, index = 0) => {
		// Units that an earlier run stopped are started in the first step.
		const hostsAtStep = index === 0
			? hosts
			: hosts.map((host) => ({ ...host, service: { ...host.service, notedDependents: [] } }));
		const effects = dependentEffects(step.stages, hostsAtStep);
		const warnings = index === 0 ? [...leftDownWarnings(hosts), ...idleDependentWarnings(step.stages, hosts)] : [];
		return {
			...step,
			...(effects.length > 0 && { clientEffects: [...effects, ...(step.clientEffects ?? [])] }),
			...(warnings.length > 0 && { warnings: [...(step.warnings ?? []), ...warnings] }),
		};
	};
	return { ...withEffects(plan), ...(plan.steps && { steps: plan.steps.map(withEffects) }) };
};


/***/ }),

/***/ 92369:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {

__webpack_require__.d(__webpack_exports__, {
E: function() { return /* binding */ flagsDroppedFrom; },
W: function() { return /* binding */ withDroppedFlagWarnings; }
});
var _cluster_desired_js__WEBPACK_IMPORTED_MODULE_7__ = __webpack_require__(90672);
var _etcd_flags_catalogue_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(15927);
var _etcd_flags_check_flag_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(78766);
var _etcd_flags_flags_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(25813);
var _etcd_releases_upgrade_flags_js__WEBPACK_IMPORTED_MODULE_3__ = __webpack_require__(75127);
var _etcd_settings_redact_js__WEBPACK_IMPORTED_MODULE_4__ = __webpack_require__(79277);
var _etcd_settings_peer_names_js__WEBPACK_IMPORTED_MODULE_9__ = __webpack_require__(729);
var _etcd_settings_settings_js__WEBPACK_IMPORTED_MODULE_5__ = __webpack_require__(42445);
var _adopted_differences_js__WEBPACK_IMPORTED_MODULE_6__ = __webpack_require__(52851);
var _state_hosts_js__WEBPACK_IMPORTED_MODULE_8__ = __webpack_require__(7234);










const flagsDroppedFrom = (runDesired, observed, member) => {
	const [desired, host] = [(0,_cluster_desired_js__WEBPACK_IMPORTED_MODULE_7__/* .desiredFor */ .ER)(runDesired, member), (0,_state_hosts_js__WEBPACK_IMPORTED_MODULE_8__/* .hostOf */ .w)(observed, member)];
	const running = (0,_etcd_settings_settings_js__WEBPACK_IMPORTED_MODULE_5__/* .runningSettings */ .t)(host)?.all ?? [];
	if (running.length === 0 || host.container !== undefined)
		return [];
	const underDropIn = (0,_adopted_differences_js__WEBPACK_IMPORTED_MODULE_6__/* .settingsUnderDropIn */ .uA)(desired, observed, member);
	const flagsAfter = underDropIn ?? (0,_etcd_flags_flags_js__WEBPACK_IMPORTED_MODULE_2__/* .unitFlags */ .Qq)(desired, member);
	if (flagsAfter === undefined)
		return [];
	const keepsOtherUnit = underDropIn !== undefined;
	return running.flatMap(({ name, value, from }) => {
		// Our unit has only flags, and leaves the variables around it as they are.
		if (value === undefined || (!keepsOtherUnit && from !== 'flag'))
			return [];
		const flag = { name, value };
		const after = flagsAfter.find((other) => other.name === name)?.value;
		const isUnnoticed = after !== value &&
			!desired.etcd.args.some((other) => other.name === name) &&
			// In our unit, this flag follows the members' common name, and only `etcd-args` can replace it.
			(keepsOtherUnit || name !== _etcd_settings_peer_names_js__WEBPACK_IMPORTED_MODULE_9__/* .ALLOWED_CN */ .Dz) &&
			// An upgrade lowers this value only for one step.
			!(name === _etcd_releases_upgrade_flags_js__WEBPACK_IMPORTED_MODULE_3__/* .TEMPORARY_SNAPSHOT_COUNT */ .Lb.name && value === _etcd_releases_upgrade_flags_js__WEBPACK_IMPORTED_MODULE_3__/* .TEMPORARY_SNAPSHOT_COUNT */ .Lb.value) &&
			!(0,_etcd_flags_catalogue_js__WEBPACK_IMPORTED_MODULE_0__/* .matchingRules */ .vB)(flag).some(({ isRisky }) => isRisky === true) &&
			(0,_etcd_flags_check_flag_js__WEBPACK_IMPORTED_MODULE_1__/* .checkFlag */ .hw)(desired.release.version, flag)?.verdict !== 'refused';
		return isUnnoticed ? [{ ...flag, after }] : [];
	});
};
const withDroppedFlagWarnings = (plan, runDesired, observed) => {
	if (runDesired.operation !== 'deploy' || plan.stages.length === 0 || runDesired.etcd.clearsArgs)
		return plan;
	const warnings = runDesired.members.flatMap((member) => flagsDroppedFrom(runDesired, observed, member).map(({ name, value, after }) => {
		const effect = after === undefined ? 'drops it' : `changes it to ${(0,_etcd_settings_redact_js__WEBPACK_IMPORTED_MODULE_4__/* .redactValue */ .FI)(`--${name}`, after)}`;
		const flag = `--${name}=${(0,_etcd_settings_redact_js__WEBPACK_IMPORTED_MODULE_4__/* .redactValue */ .FI)(`--${name}`, value)}`;
		return {
			subject: member.name,
			text: `etcd runs with ${flag}, and this plan ${effect}; to keep it, add it to etcd-args`,
			advisedFlags: [name],
		};
	}));
	return warnings.length === 0 ? plan : { ...plan, warnings: [...(plan.warnings ?? []), ...warnings] };
};


/***/ }),

/***/ 7726:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {


// EXPORTS
__webpack_require__.d(__webpack_exports__, {
  Y: function() { return /* binding */ isAuthenticationOn; },
  Q: function() { return /* binding */ knownChangesFor; }
});

var cluster_desired = __webpack_require__(90672);
var flags = __webpack_require__(25813);
var cluster_version = __webpack_require__(98898);
var catalogue = __webpack_require__(15927);
;// CONCATENATED MODULE: ./src/etcd/releases/known-changes.ts


const ifUnset = (name) => ({
	clusters: `\`--${name}\` is not set`,
	test: ({ setting }) => setting(name) === undefined,
});
const IF_AUTHENTICATED = {
	clusters: 'Authentication is enabled',
	test: ({ authentication }) => authentication !== false,
};
const KNOWN_CHANGES = [
	{
		since: ['3.4.42', '3.5.28', '3.6.9'],
		shownIn: 'warnings',
		effect: 'a cluster with authentication refuses the member list and lease renewals without a login, and compaction without the root role; this locks out Patroni before 4.1.1, so update such clients first',
		only: IF_AUTHENTICATED,
		source: 'etcd CHANGELOG-3.4, -3.5 and -3.6 (CVE-2026-33413) and commit f936af2c0; Patroni release notes, 4.1.1',
	},
	{
		since: ['3.5.28', '3.6.0'],
		until: ['3.5.32', '3.6.12'],
		shownIn: 'warnings',
		effect: '`endpoint status` requires the root role; 3.5.32 and 3.6.12 allow it for every user again',
		only: IF_AUTHENTICATED,
		source: 'etcd issues 21466, 21663; CHANGELOG-3.5, 3.5.32; CHANGELOG-3.6, 3.6.12',
	},
	{
		since: ['3.5.0'],
		shownIn: 'clientEffects',
		effect: 'the metrics `etcd_debugging_mvcc_db_total_size_in_bytes` and `etcd_debugging_mvcc_{put,delete,txn}_total` exist only without `_debugging`; update dashboards and alerts',
		source: 'etcd.io docs/v3.6/upgrades/upgrade_3_5; server/mvcc/metrics.go of 3.5.0',
	},
	{
		since: ['3.5.0'],
		shownIn: 'notes',
		effect: 'members write their log as JSON',
		only: { clusters: '`--logger` is not `zap`', test: ({ setting }) => setting('logger') !== 'zap' },
		source: 'etcd CHANGELOG-3.5, 3.5.0, Breaking Changes',
	},
	{
		since: ['3.5.0'],
		shownIn: 'notes',
		effect: '`--pre-vote` is on by default, so a member that reconnects no longer forces an election',
		only: ifUnset('pre-vote'),
		source: 'etcd CHANGELOG-3.5, 3.5.0, Breaking Changes',
	},
	{
		since: ['3.5.0'],
		shownIn: 'notes',
		effect: 'the default of `--backend-bbolt-freelist-type` is `map` instead of `array`, with which the database file can grow larger',
		only: ifUnset('backend-bbolt-freelist-type'),
		source: 'etcd --help of 3.4.23 and 3.5.33; gardener/etcd-druid issue 1373',
	},
	{
		since: ['3.6.0'],
		shownIn: 'warnings',
		effect: '`auto-compaction-retention` in a configuration file takes effect without `auto-compaction-mode`, so members begin to discard old revisions, which cannot be undone; to keep them, add `--auto-compaction-retention=0` to `etcd-args`',
		only: {
			clusters: 'A configuration file has a retention and no mode',
			test: ({ usesConfigFile, setting }) => usesConfigFile &&
				Number(setting('auto-compaction-retention')) > 0 &&
				setting('auto-compaction-mode') === undefined,
		},
		source: 'NewConfig and parseCompactionRetention in server/embed of 3.5 and 3.6',
	},
	{
		since: ['3.6.0'],
		shownIn: 'clientEffects',
		effect: 'errors of the JSON gateway have a `message` field but no `error` field, which Patroni before 4.1.1 needs to recognize them',
		only: {
			clusters: 'The JSON gateway is enabled',
			test: ({ setting }) => !(0,catalogue/* isGoFalse */.MS)(setting('enable-grpc-gateway') ?? ''),
		},
		source: 'grpc-gateway v2 in server/go.mod of 3.6; patroni/dcs/etcd3.py of 4.1.0; Patroni release notes, 4.1.1',
	},
	{
		since: ['3.6.0'],
		shownIn: 'clientEffects',
		effect: 'scripts must use `etcdutl` for `snapshot status`, `snapshot restore` and `defrag --data-dir`; `etcdctl snapshot status` checks nothing and exits with 0',
		source: 'etcd CHANGELOG-3.6, 3.6.0-rc.0, Deprecations',
	},
	{
		since: ['3.6.0'],
		shownIn: 'notes',
		effect: 'the peer port no longer serves client requests',
		source: 'etcd CHANGELOG-3.6, 3.6.0-rc.0, Breaking Changes',
	},
	{
		since: ['3.6.0'],
		shownIn: 'notes',
		effect: 'the default of `--snapshot-count` is 10000 instead of 100000',
		only: ifUnset('snapshot-count'),
		source: 'etcd.io docs/v3.6/upgrades/upgrade_3_6',
	},
];
const introducedIn = ({ since, until }, version) => until && reachedRelease(until, version) ? undefined : reachedRelease(since, version);
const reachedRelease = (releases, version) => {
	const first = releases.findLast((release) => (0,cluster_version/* compareMinors */.I2)(release, version) <= 0);
	return first !== undefined && ((0,cluster_version/* minorOf */.Hs)(first) !== (0,cluster_version/* minorOf */.Hs)(version) || !(0,cluster_version/* isDowngrade */.qk)([first], version))
		? first
		: undefined;
};
const knownChangesBetween = (from, to, member) => KNOWN_CHANGES.flatMap((change) => {
	const { shownIn, effect, only } = change;
	const release = introducedIn(change, to);
	return release === undefined || introducedIn(change, from) !== undefined || only?.test(member) === false
		? []
		: [{ shownIn, text: `from etcd ${release} on, ${effect.replaceAll('`', '')}` }];
});

var settings_settings = __webpack_require__(42445);
var differences = __webpack_require__(52851);
;// CONCATENATED MODULE: ./src/plan/warnings/known-changes.ts





const knownChangesFor = (desired, observed, restarting) => {
	const authentication = isAuthenticationOn(observed);
	const changes = restarting
		// An unknown version would report every change that etcd has ever made.
		.filter(({ version }) => version !== '' && version !== desired.release.version)
		.flatMap((change) => {
		const settings = settingsAfter(desired, observed, change);
		return knownChangesBetween(change.version, desired.release.version, {
			authentication,
			usesConfigFile: (0,settings_settings/* serviceSettings */.xw)(change.host)?.configFile !== undefined,
			setting: (name) => settings.findLast((flag) => flag.name === name)?.value,
		});
	});
	const textsIn = (part) => [
		...new Set(changes.filter(({ shownIn }) => shownIn === part).map(({ text }) => text)),
	];
	return { warnings: textsIn('warnings'), clientEffects: textsIn('clientEffects'), notes: textsIn('notes') };
};
const settingsAfter = (desired, observed, { member, host }) => {
	const own = (0,cluster_desired/* desiredFor */.ER)(desired, member);
	return ((0,differences/* settingsUnderDropIn */.uA)(own, observed, member) ?? [
		...((0,settings_settings/* serviceSettings */.xw)(host)?.all ?? []).flatMap(asVariable),
		...(0,flags/* memberFlags */.mR)(own, member),
	]);
};
const asVariable = ({ name, value = '', from }) => from === 'variable' ? [{ name, value }] : [];
const isAuthenticationOn = ({ users, usersUnread, upgrade, hosts }) => users?.isOn ??
	upgrade?.authentication ??
	(usersUnread === undefined && hosts.some(({ connectedPeerIds }) => connectedPeerIds !== undefined)
		? false
		: undefined);


/***/ }),

/***/ 29126:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {

__webpack_require__.d(__webpack_exports__, {
Le: function() { return /* binding */ v2RestoreFindings; },
Vu: function() { return /* binding */ withV2KeyChecks; },
_m: function() { return /* binding */ v2RestoreWarnings; },
x_: function() { return /* binding */ v2KeysNotInSnapshot; }
});
var _etcd_storage_v2_keys_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(28895);
var _blocked_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(81199);
var _plan_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(48720);
var _stage_js__WEBPACK_IMPORTED_MODULE_5__ = __webpack_require__(74445);
var _state_installation_js__WEBPACK_IMPORTED_MODULE_3__ = __webpack_require__(34321);
var _steps_forecast_js__WEBPACK_IMPORTED_MODULE_4__ = __webpack_require__(51738);






const SEE_DOCS = 'see docs/backup.md#keys-of-the-v2-api';
const SAVE_ADVICE = 'save them with a GET of /v2/keys/?recursive=true';
const describeV2KeysAtStake = ({ enabledOn, listed, stored, error }) => {
	if (listed)
		return listed.keys > 0 ? (0,_etcd_storage_v2_keys_js__WEBPACK_IMPORTED_MODULE_0__/* .describeV2Keys */ .MD)(listed) : undefined;
	const why = enabledOn.length === 0 ? 'that API is off' : (error ?? 'no member that enables it answers');
	const earlier = stored ? `; the last raft snapshot has at least ${(0,_etcd_storage_v2_keys_js__WEBPACK_IMPORTED_MODULE_0__/* .describeV2Keys */ .MD)(stored)}` : '';
	return `any keys of the v2 API (they could not be listed: ${why}${earlier})`;
};
const describeV2KeysOutsideDatabase = ({ v2Keys }) => v2Keys && !v2Keys.areInDatabase ? describeV2KeysAtStake(v2Keys) : undefined;
const v2LossNeedsConsent = ({ allowV2Loss }, { v2Keys, cluster }) => !allowV2Loss &&
	(v2Keys?.listed !== undefined ||
		(v2Keys?.error !== undefined && cluster?.statuses?.some(({ raft }) => raft !== undefined) === true));
const v2KeysNotInSnapshot = (observed) => {
	const keys = describeV2KeysOutsideDatabase(observed);
	if (keys === undefined)
		return [];
	const isEnabled = Boolean(observed.v2Keys?.enabledOn.length);
	const next = isEnabled
		? `${SAVE_ADVICE}, or move their clients to the v3 API`
		: `if they are needed, deploy with --${_etcd_storage_v2_keys_js__WEBPACK_IMPORTED_MODULE_0__/* .ENABLE_V2 */ .Du}=true in etcd-args and ${SAVE_ADVICE}`;
	const text = `it lacks ${keys}, which no snapshot of etcd holds: ${next} (${SEE_DOCS})`;
	return [isEnabled ? { text } : { text, advisedFlags: [_etcd_storage_v2_keys_js__WEBPACK_IMPORTED_MODULE_0__/* .ENABLE_V2 */ .Du] }];
};
const v2RestoreFindings = (desired, observed) => {
	const keys = describeV2KeysOutsideDatabase(observed);
	if (keys === undefined || !v2LossNeedsConsent(desired, observed))
		return [];
	return [
		{
			kind: 'v2-keys-dropped',
			about: _plan_js__WEBPACK_IMPORTED_MODULE_2__/* .ABOUT_CLUSTER */ .Dw,
			problem: `would lose ${keys}, which no snapshot of etcd holds`,
			next: `${SAVE_ADVICE} if they are needed, then set allow-v2-loss: true (${SEE_DOCS})`,
		},
	];
};
const v2RestoreWarnings = (observed) => {
	const keys = describeV2KeysOutsideDatabase(observed);
	return keys === undefined
		? []
		: [
			`the restore drops ${keys}: they remain only in the old data, which is kept as member.removed-* in each member's data directory`,
		];
};
const startsWithV2 = (host) => {
	const settings = (0,_state_installation_js__WEBPACK_IMPORTED_MODULE_3__/* .installationOn */ .ae)(host).nextStart;
	return (0,_etcd_storage_v2_keys_js__WEBPACK_IMPORTED_MODULE_0__/* .servesV2 */ .B8)(host.binaries.etcd?.version ?? '', settings?.get(_etcd_storage_v2_keys_js__WEBPACK_IMPORTED_MODULE_0__/* .ENABLE_V2 */ .Du).value);
};
const membersLosingV2 = (plan, target, observed) => {
	const { v2Keys: { enabledOn = [] } = {}, cluster = { clusterId: '', members: [] } } = observed;
	const started = (0,_stage_js__WEBPACK_IMPORTED_MODULE_5__/* .membersIn */ .Jp)(plan.stages, 'roll', 'relocate', 'join');
	const leaving = (0,_stage_js__WEBPACK_IMPORTED_MODULE_5__/* .membersIn */ .Jp)(plan.stages, 'remove', 'take-out');
	if (enabledOn.length === 0 || started.length + leaving.length === 0)
		return [];
	const serving = (0,_steps_forecast_js__WEBPACK_IMPORTED_MODULE_4__/* .predictObservedAfter */ .g)({ ...observed, cluster }, { ...plan, target })
		.hosts.filter((host) => started.includes(host.member)
		? startsWithV2(host)
		: enabledOn.includes(host.member) && !leaving.includes(host.member))
		.map(({ member }) => member);
	// Members may also be replaced by new ones that never served the API.
	return enabledOn.filter((name) => !serving.includes(name) && (started.includes(name) || !serving.length));
};
const withV2DisablingChecked = (plan, target, observed) => {
	const keys = observed.v2Keys && describeV2KeysAtStake(observed.v2Keys);
	const members = keys === undefined ? [] : membersLosingV2(plan, target, observed);
	if (members.length === 0)
		return plan;
	if (!v2LossNeedsConsent(target, observed)) {
		const effect = `${members.join(', ')} will no longer serve ${keys}: they stay in the data until they are deleted or expire`;
		return { ...plan, clientEffects: [...(plan.clientEffects ?? []), effect] };
	}
	const finding = {
		kind: 'v2-switched-off',
		about: (0,_plan_js__WEBPACK_IMPORTED_MODULE_2__/* .aboutMembers */ .zp)(...members),
		problem: `would no longer serve ${keys}`,
		next: `keep --${_etcd_storage_v2_keys_js__WEBPACK_IMPORTED_MODULE_0__/* .ENABLE_V2 */ .Du}=true in etcd-args until their clients use the v3 API and the keys are deleted, or set allow-v2-loss: true; etcd 3.6 does not start while they exist (${SEE_DOCS})`,
		advisedFlags: [_etcd_storage_v2_keys_js__WEBPACK_IMPORTED_MODULE_0__/* .ENABLE_V2 */ .Du],
	};
	return (0,_blocked_js__WEBPACK_IMPORTED_MODULE_1__/* .blocked */ .Z5)('the v2 API would be disabled while it may be in use', { findings: [finding] });
};
const withV2KeyChecks = (step, observed) => {
	if (step.plan.kind === 'blocked' || observed.v2Keys === undefined)
		return step;
	const { stages, warnings = [] } = step.plan;
	const lacking = (0,_stage_js__WEBPACK_IMPORTED_MODULE_5__/* .membersIn */ .Jp)(stages, 'snapshot').flatMap((member) => v2KeysNotInSnapshot(observed).map((lack) => ({ ...lack, text: `snapshot of ${member}: ${lack.text}` })));
	const plan = lacking.length === 0 ? step.plan : { ...step.plan, warnings: [...warnings, ...lacking] };
	return { ...step, plan: withV2DisablingChecked(plan, step.target, observed) };
};


/***/ }),

/***/ 38470:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {


// EXPORTS
__webpack_require__.d(__webpack_exports__, {
  T: function() { return /* binding */ createMemberFinder; }
});

var cluster_desired = __webpack_require__(90672);
var flags = __webpack_require__(25813);
var facts = __webpack_require__(38001);
var observe = __webpack_require__(97606);
var search = __webpack_require__(29292);
var obstacles = __webpack_require__(72142);
var neighbours = __webpack_require__(54374);
var old_unit = __webpack_require__(28903);
var present_members = __webpack_require__(78332);
var retained_inputs = __webpack_require__(47837);
var run_run = __webpack_require__(19240);
var member = __webpack_require__(16918);
var found_start = __webpack_require__(59164);
var entries = __webpack_require__(55158);
var find_etcds = __webpack_require__(30277);
var network = __webpack_require__(26256);
var adopted_layout = __webpack_require__(6048);
var choose_cluster = __webpack_require__(51394);
var model = __webpack_require__(61114);
var retained_addresses = __webpack_require__(4880);
var locate_search = __webpack_require__(47434);
var locate_sites = __webpack_require__(33680);
;// CONCATENATED MODULE: ./src/run/locate/adopted.ts
// Observes an adopted cluster (one that another tool has set up), for the operations that configure members.
// A member's layout is its service name, user and directories. `migrateLayout` moves it to etcd-deploy's.














const isUnchosenEventsEtcd = (etcd, { serviceName, peerPort, clientPort }) => (serviceName ?? peerPort ?? clientPort) === undefined && /events/i.test(etcd.owner);
const observeAdopted = async (run, sessions, criteria) => {
	const members = (0,cluster_desired/* stayingAndLeavingMembers */.KB)(run.desired);
	const searched = await Promise.all(members.map(async (member, index) => {
		const host = await (0,locate_search/* searchHost */.r0)(sessions[index], member);
		return { ...host, etcds: host.etcds.filter((etcd) => !isUnchosenEventsEtcd(etcd, criteria)) };
	}));
	const runDesired = run.desired;
	const { operation, etcd } = runDesired;
	const matching = (0,choose_cluster/* chooseCluster */.mV)(searched, criteria, 'running or stopped');
	if (matching.kind === 'several' ||
		(matching.kind === 'none' && (0,choose_cluster/* seemsMisaddressed */.Ez)(searched, criteria, etcd.peerPort)))
		throw (0,locate_search/* failureBeforeAnyChange */.IZ)(matching.facts);
	const choice = matching.kind === 'none' && operation === 'deploy'
		? (0,choose_cluster/* chooseClusterAtOtherPorts */.Zw)(searched, criteria, runDesired)
		: matching;
	if (choice?.kind !== 'found')
		return undefined;
	const { etcds, sampleEtcd } = choice;
	const hosts = await Promise.all(members.map((member, index) => {
		const found = (0,choose_cluster/* withAdvertisedUrls */.ew)(member, etcds[index], sampleEtcd);
		const needsPeers = operation === 'deploy' && members.length > 1 && etcds[index]?.running;
		return examineMemberOnHost(run, sessions[index], needsPeers ? (0,choose_cluster/* withReachablePeerUrl */.bN)(found, etcds[index]) : found, etcds[index]);
	}));
	if (hosts.every(({ discovery }) => discovery === undefined))
		return undefined;
	const observeAs = async (desired) => {
		const discoveries = hosts.map(({ discovery }) => discovery);
		const sites = (0,locate_sites/* makeSites */.nl)(sessions, desired, discoveries);
		const facts = hosts.map((host) => host.facts);
		return { desired, sites, firstPass: await (0,observe/* startObservation */.rU)(desired, sites, facts) };
	};
	const first = await observeAs(desiredForAdoptedCluster(run, hosts, sampleEtcd, []));
	// Only the member list has the name of a member whose host was wiped.
	const memberList = first.firstPass.observed.cluster?.members ?? [];
	const renamed = desiredForAdoptedCluster(run, hosts, sampleEtcd, memberList);
	const { firstPass, ...located } = joinedMemberNames(renamed) === joinedMemberNames(first.desired) ? first : await observeAs(renamed);
	const runningSites = located.sites.filter(({ discovery }, index) => discovery && etcds[index]?.running);
	(0,locate_search/* requireClientTools */.mt)(run, runningSites);
	return withPathFacts({ ...located, observed: await firstPass.complete() });
};
const joinedMemberNames = (desired) => (0,cluster_desired/* stayingAndLeavingMembers */.KB)(desired)
	.map(({ name }) => name)
	.join();
const withPathFacts = async (found) => {
	const { desired, sites, observed } = found;
	const hosts = (0,model/* pathsToObserve */._T)(desired, observed.hosts).map(async (wantedPaths, index) => {
		const [host, session] = [observed.hosts[index], sites[index]];
		if (wantedPaths.length === 0)
			return host;
		const { address } = (0,cluster_desired/* stayingAndLeavingMembers */.KB)(desired)[index];
		const [paths, addresses] = await Promise.all([
			(0,entries/* describePaths */.E9)(session, wantedPaths),
			host.hasMemberData || (0,member/* isIpAddress */.oX)(address) ? undefined : (0,network/* resolveOwnAddresses */.nk)(session, address),
		]);
		return { ...host, paths, ...(addresses && { addressesOfName: addresses }) };
	});
	return { ...found, observed: { ...observed, hosts: await Promise.all(hosts) } };
};
const examineMemberOnHost = async (run, session, member, etcd) => {
	if (etcd === undefined)
		return { member, etcdName: '' };
	const memberAndName = (candidate) => ({
		member: (0,retained_addresses/* withUsableLocalRoutes */.ar)(member, (0,found_start/* startSettings */.Y_)(candidate)),
		etcdName: (0,found_start/* startSettings */.Y_)(candidate)?.value('name') ?? '',
	});
	const { serviceName, ...container } = etcd;
	if (serviceName === undefined || (0,found_start/* startsContainer */.bW)(etcd))
		return { ...memberAndName(etcd), discovery: await (0,locate_search/* discoverMember */.An)(run, session, member, container) };
	const service = await (0,find_etcds/* readService */.uS)(session, serviceName);
	if (service === undefined || (0,old_unit/* keepsOurUnit */.NP)(run.desired, service))
		return memberAndName(etcd);
	const withFiles = async (before, wanted) => {
		const privileges = etcd.running?.process ?? service.privileges;
		const files = wanted.length === 0 ? [] : await (0,find_etcds/* checkMemberFiles */.CM)(session, privileges, wanted, serviceName);
		return { ...before, files: [...before.files, ...files] };
	};
	// With `layout: own` the inputs say where the files must go, and not where they are.
	const knownPaths = run.desired.migrateLayout ? {} : run.inputs.explicitLayout;
	// The config file is read first, because it names the other files.
	const withoutFiles = { etcd, service, files: [] };
	const withConfig = await withFiles(withoutFiles, (0,adopted_layout/* configFilesToCheck */.FO)(withoutFiles));
	const examined = await withFiles(withConfig, (0,adopted_layout/* filesToCheckForAdopted */.v9)(withConfig, knownPaths));
	const { discovery, facts } = (0,adopted_layout/* describeAdopted */.px)(member, examined, knownPaths);
	return { ...memberAndName((0,adopted_layout/* asRunningEtcd */.cE)(examined)), discovery, facts };
};
const desiredForAdoptedCluster = ({ desired, inputs: { explicitLayout } }, hosts, sampleEtcd, memberList) => {
	const rowsFromHosts = hosts.flatMap(({ member, etcdName: name }) => name === '' ? [] : { id: '', name, peerUrls: [member.peerUrl], clientUrls: [], isLearner: false });
	const everyone = (0,choose_cluster/* withListedNames */.aU)(hosts.map(({ member }) => member), [...memberList.filter(({ name }) => name !== ''), ...rowsFromHosts]);
	const atPorts = (0,locate_search/* withPortsAndServiceOf */.Sh)((0,cluster_desired/* withMembersReplaced */.U7)(desired, everyone), sampleEtcd);
	// The name in the inputs differs from the found one while the service is being renamed.
	const { serviceName = atPorts.layout.serviceName } = explicitLayout;
	const located = { ...atPorts, layout: { ...atPorts.layout, serviceName } };
	const layoutByMember = hosts.flatMap(({ facts }, index) => facts ? [[everyone[index].name, facts.adopted.layout]] : []);
	const [first] = layoutByMember;
	if (desired.migrateLayout || first === undefined)
		return located;
	const hasOurMember = hosts.some(({ etcdName, discovery }) => etcdName !== '' && discovery === undefined);
	return {
		...located,
		layout: hasOurMember ? located.layout : first[1],
		adoptedLayouts: Object.fromEntries(layoutByMember),
		explicitLayout,
	};
};

var units = __webpack_require__(58111);
;// CONCATENATED MODULE: ./src/run/locate/for-changes.ts














const createMemberFinder = (run, sessions) => {
	let runDesired = run.desired;
	let lastFound;
	// What to search the hosts for, if the members are in another tool's layout or in an earlier one of ours.
	let criteria;
	const findInOtherLayout = async (desired) => {
		const found = criteria && (await observeAdopted((0,run_run/* withDesired */.Be)(run, desired), sessions, criteria));
		if (!found?.desired.migrateLayout || !found.observed.hosts.some((host) => host.adopted))
			return found;
		const completed = await withNewLayoutFacts(runDesired, found);
		lastFound = completed.desired;
		return completed;
	};
	return async () => {
		const foundAgain = lastFound && (await findInOtherLayout(lastFound));
		if (foundAgain)
			return foundAgain;
		const { desired, firstPass } = await firstPassInOurLayout(runDesired, lastFound, sessions);
		const oldLayout = formerLayoutToSearch(desired, firstPass.observed);
		lastFound = oldLayout ? { ...desired, migrateLayout: true } : desired;
		criteria = oldLayout ?? (0,search/* searchCriteria */.m)(desired, firstPass.observed, run.inputs.explicitLayout);
		const found = await findInOtherLayout(lastFound);
		if (found)
			return found;
		criteria = undefined;
		runDesired = (0,retained_inputs/* withInputsFixedForRun */.yr)(runDesired, lastFound, firstPass.observed);
		return { desired, sites: (0,locate_sites/* makeSites */.nl)(sessions, desired), observed: await firstPass.complete() };
	};
};
const MAX_ATTEMPTS = 4;
const withServiceName = (desired, serviceName) => ({
	...desired,
	layout: { ...desired.layout, serviceName },
});
const guessFromUnits = async (runDesired, sessions) => (0,retained_inputs/* fillUnsetInputsFromUnits */.zW)(runDesired, (await (0,units/* readUnits */.g9)(sessions, runDesired)).map((reply) => reply?.unit ?? ''));
const firstPassInOurLayout = async (runDesired, lastFound, sessions) => {
	let desired = lastFound ?? (await guessFromUnits(runDesired, sessions));
	for (let attempts = 1;; attempts++) {
		const firstPass = await (0,observe/* startObservation */.rU)(desired, (0,locate_sites/* makeSites */.nl)(sessions, desired));
		const service = !lastFound && attempts === 1 ? (0,neighbours/* findMatchingService */.ic)(runDesired, firstPass.observed.hosts) : undefined;
		const refined = service
			? await guessFromUnits(withServiceName(runDesired, service), sessions)
			: (0,retained_inputs/* fillUnsetInputs */.uC)(withServiceName(runDesired, desired.layout.serviceName), firstPass.observed);
		if (!(0,retained_inputs/* needsAnotherObservation */.RU)(desired, refined))
			return { desired: refined, firstPass };
		if (attempts === MAX_ATTEMPTS)
			return { desired, firstPass };
		desired = refined;
	}
};
const formerLayoutToSearch = (desired, { hosts }) => {
	if (desired.operation !== 'deploy')
		return undefined;
	const peerPort = (0,neighbours/* peerPortOfServiceToRename */.No)(desired, hosts);
	if (peerPort !== undefined)
		return { peerPort };
	const hasNewPaths = hosts.some(({ process, service }) => process && (0,old_unit/* hasOtherPathsOrUser */.NV)(service.unit?.text ?? '', desired.layout));
	return hasNewPaths ? { serviceName: desired.layout.serviceName } : undefined;
};
const withNewLayoutFacts = async (runDesired, found) => {
	const { hosts } = found.observed;
	const { serviceName } = found.desired.layout;
	const names = hosts.map(({ member }) => member);
	const withNames = (0,retained_inputs/* withMemberNames */.tY)(withServiceName(runDesired, serviceName), names);
	const migrated = (0,retained_inputs/* fillUnsetInputs */.uC)({ ...withNames, migrateLayout: true }, found.observed);
	const observe = async (desired) => ({
		desired,
		sites: found.sites.map((site) => (0,locate_sites/* makeSite */.KK)(site, desired, site.discovery)),
		observed: {
			...found.observed,
			hosts: await Promise.all(hosts.map((host, index) => withNewLayoutFactsOfHost(desired, host, found.sites[index]))),
		},
	});
	const first = await observe(migrated);
	const isCaDirFixed = (0,cluster_desired/* isInputSet */.Zu)(runDesired, 'ca-dir') || (0,present_members/* presentMembers */.P6)(migrated, hosts).some(({ hasOurUnit }) => hasOurUnit);
	// The default directory is often Kubernetes' own.
	const isTaken = ({ destination, ...host }) => destination !== undefined &&
		(((0,obstacles/* hasOtherCa */.vu)(migrated, destination) && !(0,obstacles/* keepsTlsFiles */.xA)(migrated, host)) ||
			(destination.exposedParents ?? []).some(({ of }) => of === 'ca'));
	return isCaDirFixed || !first.observed.hosts.some(isTaken)
		? first
		: observe({ ...migrated, layout: { ...migrated.layout, caDir: (0,neighbours/* separateCaDir */.P6)(serviceName) } });
};
const withNewLayoutFactsOfHost = async (desired, host, session) => {
	if (host.adopted === undefined)
		return host;
	const { etcd, snapshot } = desired;
	const request = {
		ports: (0,flags/* metricsPorts */.iV)(etcd),
		snapshotDir: snapshot.when === 'never' ? undefined : snapshot.dir,
	};
	const { host: destination } = await (0,facts/* readFacts */.M)((0,locate_sites/* makeSite */.KK)(session, desired), request);
	return { ...host, destination, ...(destination.unconfirmed && { unconfirmed: true }) };
};


/***/ })

};
;
if (globalThis.etcdDeployBuild !== 'aa9cbc0be772f312765f13b61e37b7956add92869ac99f7a20c2bbab7eaa38fb') throw new Error('etcd-deploy was updated during this run; run it again');
