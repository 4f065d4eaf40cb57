"use strict";
exports.id = 255;
exports.ids = [255];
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

/***/ 70859:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {

// ESM COMPAT FLAG
__webpack_require__.r(__webpack_exports__);

// EXPORTS
__webpack_require__.d(__webpack_exports__, {
  applyStep: function() { return /* reexport */ applyStep; },
  backup: function() { return /* reexport */ backup_backup; },
  createFileProvider: function() { return /* reexport */ createFileProvider; },
  destroy: function() { return /* reexport */ destroy_destroy; },
  diagnose: function() { return /* reexport */ diagnose; },
  fetchRelease: function() { return /* reexport */ fetchRelease; },
  listSnapshotsAndOldData: function() { return /* reexport */ listSnapshotsAndOldData; },
  reboot: function() { return /* reexport */ reboot; },
  restart: function() { return /* reexport */ restart; },
  restore: function() { return /* reexport */ restore_restore; },
  restoreKeys: function() { return /* reexport */ restoreKeys; },
  showBackupPlan: function() { return /* reexport */ showBackupPlan; }
});

var cluster_paths = __webpack_require__(5778);
var cluster_sizes = __webpack_require__(49024);
var parse_unit = __webpack_require__(75341);
var host_release = __webpack_require__(87790);
var temporary = __webpack_require__(69097);
var state_hosts = __webpack_require__(7234);
var format = __webpack_require__(56622);
var cluster_version = __webpack_require__(98898);
var releases_release = __webpack_require__(20532);
var staged_settings = __webpack_require__(21745);
var installation = __webpack_require__(34321);
var versions = __webpack_require__(80572);
;// CONCATENATED MODULE: ./src/apply/release-on-host.ts







const searches = new WeakMap();
const findReleaseOnHost = async (request, site, version) => {
	if (!returnsTo(request, site.member, version))
		return undefined;
	const ofStep = searches.get(request.observed) ?? new Map();
	const key = JSON.stringify([site.member, site.layout.binDir, version]);
	const search = ofStep.get(key) ?? searchHost(request, site, version);
	searches.set(request.observed, ofStep.set(key, search));
	return search;
};
const searchHost = async (request, site, version) => {
	const host = (0,state_hosts/* hostOf */.w)(request.observed, { name: site.member });
	const wanted = { binDir: site.layout.binDir, version };
	const kept = chooseKeptRelease(await (0,host_release/* listKeptReleases */.vq)(site, wanted), request.desired, version, host.machine);
	const { foreignBinary } = (0,installation/* installationOn */.ae)(host);
	const etcd = foreignBinary?.version === version ? foreignBinary.path : undefined;
	if (kept || etcd === undefined)
		return kept;
	const sha256 = await (0,host_release/* copyRelease */.nT)(site, { ...wanted, etcd }, 'check');
	return sha256 === undefined ? undefined : { ...wanted, sha256, etcd };
};
const returnsTo = ({ observed, plan: { stages } }, member, version) => {
	const current = (0,versions/* currentVersionOf */.dd)((0,state_hosts/* hostOf */.w)(observed, { name: member }), observed.cluster);
	return (stages.some((stage) => stage.kind === 'start' && stage.items.some((item) => item.member === member)) ||
		((0,staged_settings/* membersRestartedFor */.vz)(stages, 'release').includes(member) &&
			(version === current || (0,cluster_version/* isDowngrade */.qk)([current], version))));
};
const chooseKeptRelease = (kept, { release }, version, machine) => {
	const arch = (0,releases_release/* archOfMachine */.J4)(machine);
	const withDigest = (digest = '') => kept.filter(({ sha256 }) => digest.startsWith(sha256));
	const digests = release.archiveSha256.filter((digest) => digest.version !== '' || withDigest(digest.sha256).every((one) => one.version === version));
	const given = (0,releases_release/* digestFromInput */.f_)(digests, version, arch);
	const builds = kept.filter((one) => one.version === version);
	const expected = withDigest(given ?? (0,releases_release/* pinnedDigest */.tN)(version, arch)).find((one) => builds.includes(one));
	return expected ?? (given === undefined && builds.length === 1 ? builds[0] : undefined);
};

;// CONCATENATED MODULE: ./src/apply/release.ts








const etcdBinary = (layout, release) => release ? `${(0,host_release/* releasePath */.bD)({ binDir: layout.binDir, ...release })}/etcd` : (0,cluster_paths/* toolPath */.Ou)(layout, 'etcd');
const flagsToTry = ({ text, flags }) => flags?.map(({ name, value }) => `--${name}=${value}`) ?? ((0,parse_unit/* parseExecStart */.z2)(text) ?? []).slice(1);
const fetchRelease = async (request, site, version) => {
	if (await findReleaseOnHost(request, site, version))
		return;
	await request.fileProvider.archiveFor((0,state_hosts/* hostOf */.w)(request.observed, { name: site.member }).machine, version);
};
const MIN_UPLOAD_BYTES_PER_S = 50_000;
const sendRelease = async (context, host, { isMissing = false, version = context.desired.release.version } = {}) => {
	const [{ fileProvider, say, detail, debug, activity }, { member, machine, site }] = [context, host];
	const { layout } = site;
	const onHost = await findReleaseOnHost(context, site, version);
	if (onHost) {
		const { etcd } = onHost;
		const sha256 = etcd === undefined ? undefined : await (0,host_release/* copyRelease */.nT)(site, { ...onHost, etcd }, 'copy');
		say(`${member.name}: using etcd ${version} from ${etcd ?? (0,host_release/* releasePath */.bD)(onHost)}`);
		return { version, sha256: sha256 ?? onHost.sha256 };
	}
	const { path, sha256, size, arch } = await fileProvider.archiveFor(machine, version);
	const location = { binDir: layout.binDir, version, sha256 };
	if (!isMissing && (await (0,host_release/* isReleaseInstalled */.A$)(site, location)))
		debug(`${member.name}: etcd ${version} is already installed`);
	else {
		const timeoutMs = (0,cluster_sizes/* timeForBytes */.iR)(size, MIN_UPLOAD_BYTES_PER_S);
		const onBytes = (bytes) => activity.set(`sending etcd ${version} to ${member.name}: ${(0,format/* formatByteProgress */.d9)(bytes, size)}`, member.name);
		onBytes(0);
		await (0,host_release/* uploadArchive */.wG)(site, {
			...location,
			archive: path,
			size,
			arch,
			timeoutMs,
			markerDir: temporary/* MARKER_DIR */.$,
			onBytes,
		}).finally(() => activity.clear(member.name));
		detail(`${member.name}: etcd ${version} sent, ${(0,format/* formatByteProgress */.d9)(size, size)}`);
	}
	return { version, sha256 };
};

var cluster_desired = __webpack_require__(90672);
var src_failure = __webpack_require__(1633);
var abort = __webpack_require__(2343);
var divergence = __webpack_require__(78663);
var cluster_member = __webpack_require__(16918);
var cluster_observed = __webpack_require__(96556);
var phase = __webpack_require__(1963);
;// CONCATENATED MODULE: ./src/engine/driver.ts
// The engine never accesses a host directly: it is control flow over a driver, `ClusterDriver`, and reports
// to a `RolloutListener`. The real driver is in apply/ssh-driver.ts, and the simulated one is in
// __tests__/simulation.
//
// An observation is one query of all members. A gate is a health check that must pass before the engine
// continues. A turn is one member's part of a rollout, including the user's hooks before and after it.
const PASSED = { ok: true };
const notYet = (reason) => ({ ok: false, reason, isPermanent: false });
const describeFailedCheck = ({ member, reason }, currentMember) => (member === undefined || member === currentMember ? reason : `${member}: ${reason}`);
const failedCheckFacts = (verdict) => verdict.ok ? {} : { member: verdict.member, why: verdict.reason };

;// CONCATENATED MODULE: ./src/engine/view.ts
const findMember = (view, name) => view.members.find((member) => member.name === name);
const findLeader = (view) => view.members.find(({ status }) => status !== undefined && status.leader === status.memberId);
const findMemberId = (view, name) => view.memberList?.find((listed) => listed.name === name)?.id ?? findMember(view, name)?.status?.memberId;
const isHostUnreachable = (view, member) => findMember(view, member)?.activeState === '';
const isOutsideCluster = ({ name, joiningPeerUrl, leavingId }, done) => (done.includes(name) ? leavingId !== undefined : joiningPeerUrl !== undefined);
const voterNames = ({ members }) => members.filter(({ isVoter }) => isVoter).map(({ name }) => name);
const restartsMembers = ({ kind = 'roll' }) => ['roll', 'restart', 'reboot', 'move'].includes(kind);

;// CONCATENATED MODULE: ./src/engine/gates.ts
// The health checks that must pass before a rollout continues. They are pure functions of a cluster view.







const checkMember = (view, required) => {
	const waiting = (condition, reason) => {
		return { ok: false, reason, member: required.name, isPermanent: false, condition };
	};
	const failed = (condition, reason) => {
		return { ...waiting(condition, reason), isPermanent: true };
	};
	const member = findMember(view, required.name);
	if (!member || member.activeState === '')
		return waiting('host answers', member?.reason || 'its host does not answer');
	const { activeState, subState, mainPid, restarts, status } = member;
	const isOldProcess = required.oldPid !== undefined && required.oldPid !== 0 && mainPid === required.oldPid;
	if (isOldProcess)
		return waiting('restarted', 'its service has not been restarted yet');
	if (activeState === 'failed')
		return failed('service runs', `systemd reports ${activeState}/${subState}`);
	if (subState.startsWith('auto-restart'))
		return failed('service runs', `etcd exited; systemd reports ${activeState}/${subState}`);
	if (required.process && (mainPid !== required.process.pid || restarts !== required.process.restarts)) {
		return failed('same process', 'etcd has restarted since it was first seen healthy');
	}
	if (activeState !== 'active')
		return waiting('service runs', `systemd reports ${activeState}/${subState}`);
	if (member.isReachedOnlyByPeers)
		return PASSED;
	if (!status)
		return waiting('answers', member.reason || 'etcd does not answer');
	if (required.clusterId !== '' && status.clusterId !== required.clusterId) {
		return failed('same cluster and id', `it is in ${(0,cluster_observed/* clusterNamed */.Q)(status.clusterId)}, expected ${(0,cluster_observed/* clusterNamed */.Q)(required.clusterId)}`);
	}
	if (required.memberId !== undefined && status.memberId !== required.memberId) {
		return failed('same cluster and id', `its member id is ${status.memberId}, it was ${required.memberId} before`);
	}
	// Waiting helps: a member reports itself as a learner until it has applied its promotion. A voter never
	// becomes a learner again.
	if (status.isLearner)
		return waiting('voter', 'it is a learner, not a voter');
	if (required.version !== undefined && required.version !== '' && status.version !== required.version) {
		return failed('version', `it serves version ${status.version}, expected ${required.version}`);
	}
	const alarm = view.alarms?.find(({ memberId }) => memberId === status.memberId);
	if (alarm)
		return failed('no alarm', `it raised the alarm ${alarm.alarm}`);
	if (status.leader === '')
		return waiting('sees a leader', 'it sees no leader');
	if (!member.ready)
		return waiting('ready', 'it is not ready: it serves no linearizable reads');
	if (required.leaderIndex !== undefined && BigInt(status.raftAppliedIndex) < BigInt(required.leaderIndex)) {
		return waiting('caught up', `it has applied ${status.raftAppliedIndex} of the ${required.leaderIndex} entries of the leader`);
	}
	return PASSED;
};
const checkLinks = (view, required) => {
	const responding = view.members.filter(({ name, status }) => status !== undefined && !required.except.includes(name));
	for (const from of responding) {
		for (const to of responding) {
			const isInScope = required.onlyMember === undefined || [from.name, to.name].includes(required.onlyMember);
			if (from === to || !isInScope)
				continue;
			if (isLinked(from, to, required) || isMissingLinkExcused(from, to, responding, required))
				continue;
			return {
				ok: false,
				reason: `it has no outgoing connection to ${to.name}; search its journal for "dial", then check firewalls and routes to ` +
					`the peer port of ${to.name}, and proxy variables in its environment`,
				member: from.name,
				isPermanent: false,
			};
		}
	}
	return PASSED;
};
const isLinked = (from, to, { ids }) => {
	const id = to.status?.memberId ?? ids.get(to.name);
	return from.connectedPeerIds === undefined || id === undefined || from.connectedPeerIds.includes(id);
};
const isMissingLinkExcused = (from, to, responding, required) => {
	const [fromRepair, toRepair] = [pendingLinkRepair(from, required), pendingLinkRepair(to, required)];
	if (fromRepair !== undefined && toRepair !== undefined && someoneReachesQuorum(responding, required))
		return true;
	return (fromRepair !== undefined || toRepair === 'both-ways') && isLinked(to, from, required);
};
const pendingLinkRepair = ({ name: member }, { members, mustBeConnected }) => mustBeConnected.includes(member) ? undefined : linksRepairedBy(members.find(({ name }) => name === member));
const linksRepairedBy = (member) => member?.linksFixedByRestart ?? (member?.wasDown ? 'outgoing' : undefined);
const someoneReachesQuorum = (responding, required) => {
	const voters = voterNames(required);
	return responding.some((one) => {
		const reached = responding.filter((other) => voters.includes(other.name) &&
			(other === one || isLinked(one, other, required) || isLinked(other, one, required)));
		return reached.length >= (0,cluster_member/* quorumOf */.NI)(voters.length);
	});
};
const checkCluster = (view, requirements) => {
	const required = forCurrentMembers(requirements);
	if (isQuorumLost(view, required))
		return PASSED;
	for (const condition of phase/* CLUSTER_CONDITIONS */.O) {
		const verdict = CLUSTER_CHECKS[condition](view, required);
		if (!verdict.ok)
			return { ...verdict, condition };
	}
	return PASSED;
};
const forCurrentMembers = ({ task, except, ...required }) => {
	const nonMembers = task.members.filter((member) => isOutsideCluster(member, required.upToDate));
	const members = task.members.filter((member) => !nonMembers.includes(member));
	const changing = task.members.filter(({ joiningPeerUrl, leavingId }) => joiningPeerUrl !== undefined || leavingId !== undefined);
	return {
		...required,
		changing,
		task: { ...task, members },
		except: [...except, ...nonMembers.map(({ name }) => name)],
	};
};
const isQuorumLost = ({ memberList }, { task, except }) => {
	const voters = voterNames(task);
	const remaining = voters.filter((name) => !except.includes(name));
	return memberList === undefined && remaining.length < (0,cluster_member/* quorumOf */.NI)(voters.length);
};
const failPermanently = (reason, member) => {
	return { ok: false, reason, member, isPermanent: true };
};
const checkMemberList = ({ memberList }, { ids, task, changing, except }) => {
	if (!memberList)
		return notYet('no healthy member returned the member list');
	// etcd 3.6 may not know the name of a 3.5 member until that restarts (plan/release/upgrade.ts). Its ID
	// identifies it.
	const isUnnamed = (name, row) => row.name === '' && ids.get(name) === row.id && except.includes(name);
	const isKnown = (name, id) => task.members.some((member) => member.name === name) && (ids.get(name) ?? id) === id;
	for (const row of memberList) {
		const { name, id, isLearner, peerUrls, clientUrls } = row;
		const isJoiningOrLeaving = changing.some(({ leavingId, joiningPeerUrl = '' }) => leavingId === id || (0,cluster_member/* hasPeerUrl */.Wc)({ peerUrls }, joiningPeerUrl));
		if (isJoiningOrLeaving)
			continue;
		if (task.ignoredMemberIds?.includes(id) === true || except.some((excepted) => isUnnamed(excepted, row)))
			continue;
		if (name === '')
			return failPermanently(`the member ${id} at ${peerUrls.join(', ')} was added but has never started`);
		if (isLearner)
			return failPermanently(`member ${name} is a learner, not a voter`);
		if (!isKnown(name, id))
			return failPermanently(`member ${name} (${id}) was not in the member list before this change`);
		// A member publishes its client URLs once it is up (etcd server/etcdserver/server.go, publishV3). Members
		// that lost their disks may have bootstrapped the cluster again, with the same IDs. A member with data
		// from before that must not be started.
		if (clientUrls.length === 0) {
			return failPermanently('it has never been up in the current cluster (no client URL in the member list), so its data is from before the cluster was re-created', name);
		}
	}
	const missing = task.members.find(({ name, leavingId }) => leavingId === undefined && !memberList.some((row) => row.name === name || isUnnamed(name, row)));
	return missing ? failPermanently('it is no longer in the member list', missing.name) : PASSED;
};
const checkEachMember = (view, { task, ids, upToDate, except, leaderIndex }) => {
	for (const { name, version: targetVersion } of task.members) {
		if (except.includes(name))
			continue;
		const version = upToDate.includes(name) ? targetVersion : undefined;
		const required = { name, clusterId: task.clusterId, memberId: ids.get(name), version, leaderIndex };
		const verdict = checkMember(view, required);
		if (!verdict.ok)
			return verdict;
	}
	return PASSED;
};
const checkLeader = ({ members, memberList }) => {
	const statuses = members.flatMap(({ status }) => (status ? [status] : []));
	const leaders = new Set(statuses.map(({ leader }) => leader).filter((leader) => leader !== ''));
	const [leader] = leaders;
	if (leader === undefined)
		return notYet('no member sees a leader');
	if (leaders.size > 1)
		return notYet(`members do not agree on a leader (${[...leaders].join(', ')})`);
	return memberList?.some(({ id }) => id === leader)
		? PASSED
		: notYet(`the leader ${leader} is not in the member list`);
};
const checkAlarms = ({ alarms, members }) => {
	if (!alarms)
		return notYet('no healthy member returned the alarms');
	const alarm = alarms[0];
	if (!alarm)
		return PASSED;
	const alarmed = members.find(({ status }) => status?.memberId === alarm.memberId);
	return failPermanently(`the alarm ${alarm.alarm} is raised`, alarmed?.name);
};
const checkQuota = ({ members }, { task }) => {
	for (const { name, status } of members) {
		// The requested quota takes precedence: the rollout may be raising one that is nearly reached.
		const quota = task.members.find((member) => member.name === name)?.quotaBytes ?? status?.dbSizeQuota;
		if (status && quota !== undefined && quota > 0 && (0,cluster_sizes/* isNearQuota */.Bw)(status.dbSize, quota)) {
			return failPermanently(`its database holds ${(0,cluster_sizes/* shortSize */.Q$)(status.dbSize)}, 80 % or more of the quota of ${(0,cluster_sizes/* shortSize */.Q$)(quota)}`, name);
		}
	}
	return PASSED;
};
const checkNoRollbackTimer = ({ members }, { except }) => {
	const withTimer = members.find((member) => member.hasRollbackTimer && !except.includes(member.name));
	return withTimer
		? failPermanently('its host is about to roll it back automatically: the timer is armed', withTimer.name)
		: PASSED;
};
const checkClusterVersion = (view, { task, upToDate }) => {
	const minors = task.members.map(({ version }) => (0,cluster_version/* minorOf */.Hs)(version));
	const allUpgraded = task.members.every(({ name }) => upToDate.includes(name)) &&
		new Set(minors).size === 1 &&
		minors[0] !== '';
	if (!allUpgraded || view.clusterVersion === undefined || (0,cluster_version/* minorOf */.Hs)(view.clusterVersion) === minors[0])
		return PASSED;
	return notYet(`all members serve ${minors[0]}, but the cluster version is still ${view.clusterVersion}`);
};
const whyCannotDowngrade = ({ members, memberList }, target) => {
	const newerMembers = members.flatMap(({ name, status }) => target !== '' && status?.storageVersion && (0,cluster_version/* compareMinors */.I2)(status.version, target) > 0
		? [{ name, ...status }]
		: []);
	const unready = newerMembers.find(({ storageVersion }) => (0,cluster_version/* compareMinors */.I2)(storageVersion, target) > 0);
	if (unready)
		return `the data of ${unready.name} has the format of ${(0,cluster_version/* minorOf */.Hs)(unready.storageVersion)}`;
	return newerMembers.length === (memberList ?? members).length &&
		newerMembers.every(({ downgradeTo }) => downgradeTo === undefined)
		? 'no downgrade is enabled any more, so the cluster version is about to rise'
		: undefined;
};
const checkAllLinks = (view, { task, ids, upToDate, except }) => checkLinks(view, { members: task.members, ids, mustBeConnected: upToDate, except });
const CLUSTER_CHECKS = {
	'member list': checkMemberList,
	'members healthy': checkEachMember,
	'one leader': checkLeader,
	'no alarms': checkAlarms,
	'room in the database': checkQuota,
	'no timer armed': checkNoRollbackTimer,
	'links up': checkAllLinks,
	'cluster version': checkClusterVersion,
};

var roll_turn = __webpack_require__(61077);
;// CONCATENATED MODULE: ./src/engine/crash-watch.ts
class CrashWatch {
	crashed = new Set();
	#watched = new Set();
	#replaced = new Set();
	#processes = new Map();
	constructor({ members }) {
		for (const { name, processAtPlan } of members) {
			if (processAtPlan === undefined)
				continue;
			this.#watched.add(name);
			this.#processes.set(name, processAtPlan);
		}
	}
	watch(member) {
		this.#watched.add(member);
	}
	async observe(driver, queryHosts) {
		const view = await this.#query(driver, queryHosts);
		// A restart by hand or a reboot resets the counter, so only the journal shows a crash before it.
		for (const { name, status } of view.members) {
			if (!status || !this.#replaced.has(name) || this.crashed.has(name))
				continue;
			if (await driver.hasCrashed?.(name, status.version))
				this.crashed.add(name);
			this.#replaced.delete(name);
		}
		return view;
	}
	async #query(driver, queryHosts) {
		if (queryHosts === undefined)
			return this.#record(await driver.observe());
		const withoutStartTime = [...this.#watched].filter((name) => this.#processes.get(name)?.startedAt === undefined);
		const hosts = [...new Set([...queryHosts, ...withoutStartTime])];
		const view = this.#record(await driver.observe(hosts));
		const restarted = view.members
			.filter(({ name, status }) => status && this.#watched.has(name) && !hosts.includes(name))
			.filter(({ name, startedAt }) => startedAt !== this.#processes.get(name)?.startedAt)
			.map(({ name }) => name);
		return restarted.length === 0 ? view : this.#record(await driver.observe([...hosts, ...restarted]));
	}
	#record(view) {
		for (const { name, mainPid, restarts, subState, startedAt } of view.members) {
			const previous = this.#processes.get(name);
			// Without a PID, the host may not have been queried.
			if (mainPid !== 0)
				this.#processes.set(name, { pid: mainPid, restarts, startedAt });
			if (!this.#watched.has(name))
				continue;
			// systemd may increment the counter only after the unit's RestartSec.
			if (subState.startsWith('auto-restart') || restarts > (previous?.restarts ?? 0))
				this.crashed.add(name);
			// A new boot may give etcd the PID that it had before.
			const isSame = mainPid === previous?.pid && (previous.startedAt ?? startedAt) === startedAt;
			if (mainPid !== 0 && !isSame)
				this.#replaced.add(name);
		}
		return view;
	}
}

;// CONCATENATED MODULE: ./src/engine/state.ts
// The state that all steps of a rollout share, and the helpers that read and update it: the choice of the
// next member, cached observations, health checks, and phases (the named steps that progress reports show).




const describeUnhealthy = (unhealthy) => unhealthy.map((one) => describeFailedCheck(one)).join('; ');
const nextMember = (view, task, done, unhealthy) => {
	const waiting = task.members
		.filter(({ name, needsChange }) => needsChange && !done.includes(name))
		.map(({ name }) => name);
	if (waiting.length === 0)
		return { kind: 'finished' };
	const repairsLinks = (candidate) => linksRepairedBy(task.members.find(({ name }) => name === candidate)) !== undefined;
	if (unhealthy.length > 0) {
		const repairable = unhealthy.find(({ member }) => waiting.includes(member) && (unhealthy.length === 1 ? hostResponds : isDown)(view, member));
		if (repairable)
			return { kind: 'next', member: repairable.member };
		return {
			kind: 'blocked',
			...(unhealthy.find(({ member }) => !waiting.includes(member)) ?? unhealthy[0]),
		};
	}
	const leader = findLeader(view)?.name;
	const followers = waiting.filter((name) => name !== leader);
	const member = followers.find(repairsLinks) ?? followers[0] ?? waiting[0];
	return { kind: 'next', member };
};
const hostResponds = (view, name) => !['', undefined].includes(activeState(view, name));
const isDown = (view, name) => ['failed', 'inactive'].includes(activeState(view, name) ?? '') ||
	(findMember(view, name)?.subState ?? '').startsWith('auto-restart');
const activeState = (view, name) => findMember(view, name)?.activeState;
const createState = (task, policy, driver, signal, rules, listener) => {
	const engine = {
		task,
		policy,
		signal,
		rules,
		listener,
		driver: watchActions(driver, () => {
			engine.cachedView = undefined;
		}),
		ids: new Map(),
		savedBaselines: new Map(),
		checksAfterHook: new Map(),
		crashWatch: new CrashWatch(task),
		finishedMembers: [],
		rolledBackUnconfirmed: [...(task.rolledBack ?? [])],
		cancelledAt: signal.aborted ? driver.now() : undefined,
		leaderIndex: undefined,
		cachedView: undefined,
		currentPhase: undefined,
	};
	signal.addEventListener('abort', () => (engine.cancelledAt ??= driver.now()), { once: true });
	return engine;
};
const watchActions = (driver, onAction) => {
	const { health, turnMarkers } = driver;
	const action = (method) => (...args) => {
		onAction();
		return method.apply(driver, args);
	};
	return {
		now: () => driver.now(),
		say: (line) => driver.say(line),
		writeGap: () => driver.writeGap(),
		observe: (queryHosts) => driver.observe(queryHosts),
		runHook: (when, member) => driver.runHook(when, member),
		...(driver.hasCrashed && { hasCrashed: driver.hasCrashed.bind(driver) }),
		sleep: action(driver.sleep),
		compareData: action(driver.compareData),
		moveLeader: action(driver.moveLeader),
		startRollbackTimer: action(driver.startRollbackTimer),
		swapFiles: action(driver.swapFiles),
		restart: action(driver.restart),
		rememberRestart: action(driver.rememberRestart),
		confirmChange: action(driver.confirmChange),
		rollBack: action(driver.rollBack),
		requireRoomToDefragment: action(driver.requireRoomToDefragment),
		defragment: action(driver.defragment),
		addLearner: action(driver.addLearner),
		startNewMember: action(driver.startNewMember),
		promote: action(driver.promote),
		updatePeerUrls: action(driver.updatePeerUrls),
		remove: action(driver.remove),
		readExitReason: action(driver.readExitReason),
		audit: action(driver.audit),
		turnMarkers: { ...turnMarkers, save: action(turnMarkers.save), delete: action(turnMarkers.delete) },
		...(driver.inspectUnconfirmed && { inspectUnconfirmed: action(driver.inspectUnconfirmed) }),
		...(driver.awaitDependents && { awaitDependents: action(driver.awaitDependents) }),
		...(driver.startLeftoverDependents && {
			startLeftoverDependents: action(driver.startLeftoverDependents),
		}),
		connectedPeers: action(driver.connectedPeers),
		...(driver.compareMembership && { compareMembership: action(driver.compareMembership) }),
		...(health && {
			health: {
				read: action(health.read),
				load: action(health.load),
				save: action(health.save),
				delete: action(health.delete),
				markerPath: health.markerPath,
			},
		}),
	};
};
const observe = async (engine, queryHosts) => {
	if (engine.cachedView && coversHosts(engine.cachedView, queryHosts))
		return engine.cachedView;
	const view = await engine.crashWatch.observe(engine.driver, queryHosts);
	const previousIndex = engine.leaderIndex;
	engine.leaderIndex = findLeader(view)?.status?.raftIndex ?? previousIndex;
	engine.listener.observed?.(view);
	engine.cachedView = { view, leaderIndex: previousIndex, queryHosts };
	return engine.cachedView;
};
const CACHE_VALID_MS = 500;
const callKeepingCachedView = async (engine, call) => {
	const { cachedView, driver } = engine;
	const began = driver.now();
	const result = await call();
	engine.cachedView = driver.now() - began <= CACHE_VALID_MS ? cachedView : undefined;
	return result;
};
const markConfirmedInCache = (engine, member) => {
	if (!engine.cachedView)
		return;
	const { view } = engine.cachedView;
	const members = view.members.map((each) => each.name === member ? { ...each, hasRollbackTimer: false } : each);
	engine.cachedView = { ...engine.cachedView, view: { ...view, members } };
};
const coversHosts = ({ queryHosts: queried }, queryHosts) => queried === undefined || (queryHosts?.every((name) => queried.includes(name)) ?? false);
const upToDateMembers = ({ task, finishedMembers }) => task.members
	.filter(({ name, needsChange }) => !needsChange || finishedMembers.includes(name))
	.map(({ name }) => name);
const remainingMembers = (engine) => {
	const done = upToDateMembers(engine);
	return engine.task.members.map(({ name }) => name).filter((name) => !done.includes(name));
};
const successResult = ({ finishedMembers }) => ({
	rolled: [...finishedMembers],
	reverted: undefined,
	untouched: [],
});
const hostsToQuery = (engine) => engine.finishedMembers.length > 0 && remainingMembers(engine).length > 0 ? { queryHosts: [] } : {};
const targetVersion = ({ task }, member) => task.members.find(({ name }) => name === member)?.version ?? '';
const memberRequirements = ({ task, ids }, member) => ({
	name: member,
	clusterId: task.clusterId,
	memberId: ids.get(member),
	version: task.members.find(({ name }) => name === member)?.version,
});
const clusterCheckExcept = (engine, except) => (view, leaderIndex) => engine.rules.checkCluster(view, {
	task: engine.task,
	ids: engine.ids,
	upToDate: upToDateMembers(engine),
	except,
	leaderIndex,
});
const preChangeCheck = (engine, member, unhealthy) => {
	const isRepair = engine.task.members.some(({ name, wasDown }) => name === member && wasDown);
	return clusterCheckExcept(engine, isRepair ? [member, ...unhealthy] : unhealthy);
};
const steadyMemberCheck = (engine, required, unhealthy = []) => {
	let process = unhealthy.includes(required.name) ? undefined : required.process;
	return (view, leaderIndex) => {
		const verdict = engine.rules.checkMember(view, { ...required, process, leaderIndex });
		const current = findMember(view, required.name);
		if (!verdict.ok || !current)
			return verdict;
		process ??= { pid: current.mainPid, restarts: current.restarts };
		return unhealthy.includes(required.name) ? verdict : checkMemberLinks(engine, required.name, view);
	};
};
const checkMemberLinks = (engine, member, view) => {
	const { task, ids } = engine;
	const mustBeConnected = [...upToDateMembers(engine), member];
	const required = { members: task.members, ids, mustBeConnected, except: [], onlyMember: member };
	const verdict = checkLinks(view, required);
	if (verdict.ok)
		return verdict;
	return { ...verdict, reason: describeFailedCheck(verdict, member), member, condition: 'links up' };
};
const unhealthyMembers = (engine, view, leaderIndex) => engine.task.members.flatMap(({ name }) => {
	const required = { name, clusterId: engine.task.clusterId, memberId: engine.ids.get(name), leaderIndex };
	const verdict = engine.rules.checkMember(view, required);
	return verdict.ok ? [] : [{ member: name, reason: verdict.reason }];
});
const enterPhase = (engine, member, phase, at = engine.driver.now()) => {
	if (engine.currentPhase?.member === member && engine.currentPhase.phase === phase)
		return;
	endPhase(engine, true, at);
	engine.currentPhase = { member, phase, from: at };
	engine.listener.began?.(member, phase);
};
const endPhase = (engine, ok, at = engine.driver.now()) => {
	const { currentPhase, listener } = engine;
	engine.currentPhase = undefined;
	if (!currentPhase)
		return;
	const { member, phase, from, verdict } = currentPhase;
	const summary = verdict && {
		ok: verdict.ok,
		condition: verdict.ok ? '' : (verdict.condition ?? ''),
		reason: verdict.ok ? '' : describeFailedCheck(verdict, member),
	};
	listener.ended?.({ member, phase, from, to: at, ok, ...(summary ? { verdict: summary } : {}) });
};
const recordVerdict = (engine, verdict) => {
	if (engine.currentPhase)
		engine.currentPhase.verdict = verdict;
	engine.listener.waiting?.(verdict.ok ? '' : describeFailedCheck(verdict, engine.currentPhase?.member));
};
const servingVoters = (engine, { members }) => {
	const done = upToDateMembers(engine);
	const outside = engine.task.members
		.filter((member) => isOutsideCluster(member, done))
		.map(({ name }) => name);
	return members.filter(({ name, ready, status }) => ready && status && !status.isLearner && !outside.includes(name));
};

;// CONCATENATED MODULE: ./src/engine/rollout-failure.ts
// Builds the error of a rollout that stops early: what failed, the state of every member, and the next step.
// A change is unconfirmed while a timer on the member's host may still roll it back.




const UPDATE_WORDING = {
	pastTense: 'updated',
	finished: 'updated and confirmed',
	none: 'no member was updated',
	began: 'the rolling restart began',
	cannot: 'the rolling restart cannot begin',
	blocked: 'no member may be restarted while another one is unhealthy',
	noun: 'restart',
	during: 'restarts',
};
const RENEWAL_WORDING = {
	...UPDATE_WORDING,
	pastTense: 'renewed',
	finished: 'renewed and confirmed',
	none: 'no certificate was replaced',
	began: 'the first certificate was replaced',
	cannot: 'no certificate can be replaced',
	blocked: 'no certificate may be replaced while another member is unhealthy',
};
const RESTART_WORDING = {
	...UPDATE_WORDING,
	pastTense: 'restarted',
	finished: 'done and healthy',
	none: 'this run has finished no member',
};
const REBOOT_WORDING = {
	...RESTART_WORDING,
	pastTense: 'rebooted',
	began: 'the first host was rebooted',
	cannot: 'no host can be rebooted',
	blocked: 'no host may be rebooted while a member is unhealthy',
	noun: 'reboot',
	during: 'reboots',
};
const DEFRAGMENT_WORDING = {
	pastTense: 'defragmented',
	finished: 'defragmented and healthy',
	none: 'no member was defragmented',
	began: 'the first member was defragmented',
	cannot: 'no member can be defragmented',
	blocked: 'no member may be defragmented while another one is unhealthy',
	noun: 'defragmentation',
	during: 'is defragmented',
};
const JOIN_WORDING = {
	pastTense: 'added',
	finished: 'added as voters',
	none: 'no member was added',
	began: 'a member was added',
	cannot: 'no member can be added',
	blocked: 'no member may be added while another one is unhealthy',
	noun: 'addition',
	during: 'is added',
};
const REMOVE_WORDING = {
	pastTense: 'removed',
	finished: 'removed',
	none: 'no member was removed',
	began: 'a member was removed',
	cannot: 'no member can be removed',
	blocked: 'no member may be removed while one that stays is unhealthy',
	noun: 'removal',
	during: 'is removed',
};
const MOVE_WORDING = {
	pastTense: 'moved',
	finished: 'moved',
	none: 'no member was moved',
	began: 'a member was moved',
	cannot: 'no member can be moved',
	blocked: 'no member may be moved while another one is unhealthy',
	noun: 'move',
	during: 'is moved',
};
const WORDING = {
	roll: UPDATE_WORDING,
	renew: RENEWAL_WORDING,
	restart: RESTART_WORDING,
	reboot: REBOOT_WORDING,
	defragment: DEFRAGMENT_WORDING,
	join: JOIN_WORDING,
	remove: REMOVE_WORDING,
	move: MOVE_WORDING,
};
const wordingFor = ({ kind = 'roll' }) => WORDING[kind];
class RolloutFailure extends src_failure/* Failure */.HR {
	result;
	cancelled;
	constructor(facts, result, cancelled) {
		super({ ...facts, isDiagnosed: true });
		this.name = 'RolloutFailure';
		this.result = result;
		this.cancelled = cancelled;
	}
	withFacts(more) {
		return new RolloutFailure((0,src_failure/* replaceFacts */.sQ)(this.facts, more), this.result, this.cancelled);
	}
}
// `nextRun: {}` advises repeating this run with the same inputs, and `nextRun: null` advises no command.
// `fixFirst` is the specific advice that precedes "run again", and is empty if there is none.
const FIX_AND_RESUME = { next: `fix this problem and ${src_failure/* RUN_AGAIN */.Bs}`, nextRun: {}, fixFirst: '' };
const rolloutFailure = (engine, stop) => {
	const { what, member, why, state, wasTouched = false, reverted = false, cancelled = false, cause } = stop;
	const wording = wordingFor(engine.task);
	const touched = [...engine.rolledBackUnconfirmed, stop.stillUnconfirmed, ...(wasTouched ? [member] : [])];
	const remaining = engine.task.members.filter(({ name }) => remainingMembers(engine).includes(name) && !touched.includes(name));
	const names = (unconfirmed) => remaining.filter((member) => (member.unconfirmed ?? false) === unconfirmed).map(({ name }) => name);
	// An unconfirmed member does not count as untouched: its host may have rolled it back by now.
	const [leftUnconfirmed, untouched] = [names(true), names(false)];
	const states = [
		state,
		engine.finishedMembers.length > 0
			? `${wording.finished}: ${engine.finishedMembers.join(', ')}`
			: wording.none,
		engine.rolledBackUnconfirmed.length > 0
			? `rolled back because an earlier run left it unconfirmed: ${engine.rolledBackUnconfirmed.join(', ')}`
			: undefined,
		leftUnconfirmed.length > 0
			? `still unconfirmed from an earlier run: ${leftUnconfirmed.join(', ')}`
			: undefined,
		untouched.length > 0 ? `not touched: ${untouched.join(', ')}` : undefined,
		...[...engine.driver.turnMarkers.unfinished.values()].map(roll_turn/* describeUnfinishedTurn */.CJ),
	].filter((clause) => clause !== undefined);
	return new RolloutFailure({
		what,
		where: member,
		why: why && (0,src_failure/* withoutPeriod */.Kx)(why),
		state: states.join('; '),
		cause,
		kinds: stop.kinds,
		member: stop.blamedMember ?? (stop.skipJournal ? undefined : member),
		...nextStepAfter(engine, stop),
	}, { rolled: [...engine.finishedMembers], reverted: reverted ? member : undefined, untouched }, cancelled);
};
const nextStepAfter = ({ slowMember, startingMember }, stop) => {
	if (stop.cancelled)
		return (0,src_failure/* nextStepOf */.Vt)(stop) ?? src_failure/* RESUME */.IY;
	const step = (0,src_failure/* nextStepOf */.Vt)(stop) ?? FIX_AND_RESUME;
	if (startingMember !== undefined) {
		const longer = waitLongerAdvice(`${startingMember} was still starting and had not exited`);
		return { ...longer, next: `${longer.next}; otherwise ${step.next}` };
	}
	return slowMember === undefined ? step : (0,src_failure/* joinSteps */.c9)([diagnoseSlowMember(slowMember), step]);
};
const waitLongerAdvice = (situation) => ({
	next: `${situation}: if it only needs more time, as with a large database, run again with a larger health-timeout, which does not change the plan digest`,
	nextRun: null,
});
const diagnoseSlowMember = (member) => ({
	next: `${member} answers but does not keep up, and the diagnose operation shows whether its disk or a link is slow`,
	nextRun: (0,src_failure/* advisedRun */.oF)('diagnose'),
});
const cancelledBefore = (engine, what) => rolloutFailure(engine, { what: `${(0,abort/* describeAbort */.e$)(engine.signal)} before ${what}`, cancelled: true });
const thenRunAgain = ({ next, nextRun = {}, fixFirst = next }) => ({
	next: fixFirst === '' ? src_failure/* RUN_AGAIN */.Bs : (0,src_failure/* andThen */.hg)(fixFirst, src_failure/* RUN_AGAIN */.Bs),
	nextRun,
	fixFirst,
});
const causeFacts = (cause) => {
	const { why, state } = cause instanceof src_failure/* Failure */.HR ? cause.facts : {};
	const step = cause instanceof src_failure/* Failure */.HR ? (0,src_failure/* nextStepOf */.Vt)(cause.facts) : undefined;
	if (why === undefined || step === undefined)
		return { why: (0,src_failure/* errorSentence */.O8)(cause) };
	return { why, state, ...thenRunAgain(step) };
};

var src_text = __webpack_require__(48992);
var roll_history = __webpack_require__(2544);
;// CONCATENATED MODULE: ./src/engine/crash-gate.ts
// Stops a rollout if a member has crashed since its turn (its part of the rollout). The other health checks
// see only the current state, so they miss a crash after which systemd has already restarted etcd.




const watchForCrashes = ({ task, crashWatch }, { member, unhealthy }) => {
	if (restartsMembers(task) && unhealthy.every((name) => name === member))
		crashWatch.watch(member);
};
const findCrashBlocker = (engine, turn) => {
	const [member] = engine.crashWatch.crashed;
	if (member === undefined || (turn.unhealthy.length > 0 && !engine.task.minorUpgrade))
		return undefined;
	const { upgradesFrom, hasStagedSettings } = engine.task;
	const rollbackAdvice = upgradesFrom === undefined ? roll_history/* ROLL_BACK_SETTINGS */.i_ : (0,roll_history/* rollBackVersion */.RJ)(upgradesFrom);
	const change = upgradesFrom === undefined ? wordingFor(engine.task).noun : 'upgrade';
	return {
		what: `${turn.member} was not touched`,
		why: `etcd on ${member} has crashed since its ${change}`,
		blamedMember: member,
		kinds: ['crashed-since-change'],
		...(upgradesFrom === undefined && !hasStagedSettings
			? { next: `find the cause in the journal of ${member}, then ${src_failure/* RUN_AGAIN */.Bs}`, nextRun: {} }
			: { next: (0,roll_history/* crashAdvice */.M1)(member, rollbackAdvice), nextRun: null }),
	};
};
const requireNoCrash = (engine, turn) => {
	const stop = findCrashBlocker(engine, turn);
	if (stop)
		throw rolloutFailure(engine, stop);
};

var advised_command = __webpack_require__(81367);
var group_by = __webpack_require__(47891);
var finding = __webpack_require__(91071);
var client_port = __webpack_require__(84220);
var evaluate = __webpack_require__(60155);
;// CONCATENATED MODULE: ./src/engine/regressions.ts


const answerOr = (value, reason) => value === undefined ? { ok: false, reason } : { ok: true, value };
const toEndpointAnswers = ({ name, ready, status, reason }) => {
	const endpoint = status?.endpoint ?? name;
	const healthy = { endpoint, healthy: true, took: '', tookMs: undefined, error: '', cause: '' };
	const health = answerOr(ready ? healthy : undefined, reason || 'it serves no linearizable reads');
	return { endpoint, name, health, status: answerOr(status, reason) };
};
const evaluateSample = ({ member, view, readings }) => {
	// A member that only its peers can reach gives no answers, which the rules would report as an error.
	const queried = view.members.filter(({ isReachedOnlyByPeers }) => !isReachedOnlyByPeers);
	const unanswered = 'no healthy member answered';
	return (0,evaluate/* evaluateHealth */.IL)({
		from: 'hosts',
		// Any restart may be part of an upgrade, and the cluster version follows only some seconds later.
		mayHaveChangedVersion: true,
		// The engine checks identities itself, because it knows which of them the run changes.
		expected: { members: undefined, maxLatencyMs: undefined, clusterId: '' },
		answers: {
			endpoints: queried.map(toEndpointAnswers),
			members: answerOr(view.memberList && { clusterId: '', memberId: '', members: view.memberList }, unanswered),
			alarms: answerOr(view.alarms, unanswered),
		},
		members: queried.map(({ name }) => (name === member ? readings : {})),
	});
};
const errorFindings = ({ findings = [] }) => findings.filter(({ severity }) => severity === 'error');
const errorKeys = ({ kind, members }) => (members.length > 0 ? members : ['*']).map((name) => `${kind} ${name}`);
const createBaseline = (sample) => {
	const verdict = evaluateSample(sample);
	const { clientPort } = sample.readings;
	// A rule that was skipped unexpectedly, because a read failed, excuses no later error.
	const unchecked = (verdict.unchecked ?? []).filter((rule) => !rule.isUnexpected).map(({ kind }) => kind);
	return {
		knownErrors: [...errorFindings(verdict).flatMap(errorKeys), ...unchecked],
		openEndpoints: clientPort?.ok && clientPort.value.isOpen
			? [clientPort.value.address, ...(sample.listeners ?? [])]
			: [],
	};
};
const uncheckedRules = (sample) => evaluateSample(sample).unchecked ?? [];
const compareWithBaseline = (before, after) => {
	const isNew = (error) => !before.knownErrors.includes(error.kind) &&
		errorKeys(error).some((key) => !before.knownErrors.includes(key));
	const errors = errorFindings(evaluateSample(after)).filter(isNew);
	const port = compareClientPort(before, after);
	return {
		regressions: [...errors, ...(port.regressions ?? [])],
		unchecked: [...uncheckedRules(after), ...(port.unchecked ?? [])],
	};
};
const compareClientPort = ({ openEndpoints: [oldAddress, ...oldListeners] }, { member, readings: { clientPort }, listeners = oldListeners }) => {
	if (oldAddress === undefined || !clientPort?.ok || clientPort.value.isOpen)
		return {};
	const { address, evidence } = clientPort.value;
	if (address !== oldAddress || oldListeners.some((listener) => !listeners.includes(listener))) {
		const text = `its address or port was changed, and other hosts do not reach ${address}`;
		return { unchecked: [{ kind: 'client-port', text }] };
	}
	const cause = `other hosts could connect to its client port ${address} before, and now cannot`;
	const next = (0,client_port/* openClientPortAdvice */.F)(address);
	return {
		regressions: [{ kind: 'client-port', severity: 'error', members: [member], cause, evidence, next }],
	};
};

;// CONCATENATED MODULE: ./src/engine/peers-with-tls.ts
const PEERS_CANNOT_CONNECT = 'the other members cannot connect to it with TLS';
const CONNECT_MS = 10_000;
const requireConnectedPeers = async (engine, member, others, deadline = Infinity) => {
	const { driver } = engine;
	const until = Math.min(driver.now() + CONNECT_MS, deadline);
	for (let connected = 0; connected < others;) {
		connected = await driver.connectedPeers(member);
		if (connected < others && (driver.now() > until || engine.cancelledAt !== undefined))
			throw new Error(`${connected} of ${others} are connected; if its journal says "rejected connection", add the address that it names to certificate-sans`);
	}
};

var exit_reason = __webpack_require__(6193);
;// CONCATENATED MODULE: ./src/engine/wait.ts
// Polls the cluster until a health check passes, retries calls, and explains why a member is unhealthy.







const CONDITIONS_WITHOUT_STATUS = new Set([
	undefined,
	'members healthy',
	...phase/* MEMBER_CONDITIONS */.Y.slice(0, phase/* MEMBER_CONDITIONS */.Y.indexOf('answers') + 1),
]);
const isBasedOnStatus = ({ condition }) => !CONDITIONS_WITHOUT_STATUS.has(condition);
const withEarlierReason = (last, earlier) => earlier === undefined || isBasedOnStatus(last)
	? last
	: { ...last, reason: `${last.reason}; until then: ${describeFailedCheck(earlier, last.member)}` };
const findSlowMember = (view, leaderIndex, { member }) => {
	if (member === undefined)
		return undefined;
	const health = checkMember(view, { name: member, clusterId: '', memberId: undefined, leaderIndex });
	return !health.ok && (health.condition === 'ready' || health.condition === 'caught up') ? member : undefined;
};
const findStartingMember = ({ policy }, view, verdict) => {
	const member = view?.members.find(({ name }) => !verdict.ok && name === verdict.member);
	if (member?.restarts !== 0 || member.subState.startsWith('auto-restart'))
		return undefined;
	const { name, activeState, status } = member;
	const isLoading = activeState === 'active' && !status && policy.activeBeforeServing?.includes(name);
	return activeState === 'activating' || isLoading ? name : undefined;
};
const describeTimeLimit = ({ policy, startingMember }) => startingMember !== undefined && policy.extraStartMs > 0
	? `${Math.round((policy.timeoutMs + policy.extraStartMs) / 1000)} s (health-timeout, plus time to load its database)`
	: `${Math.round(policy.timeoutMs / 1000)} s (health-timeout)`;
const cancelDeadline = ({ cancelledAt, policy }, began = -Infinity) => cancelledAt === undefined
	? Infinity
	: Math.min(Math.max(began, cancelledAt) + policy.cancelGraceMs, cancelledAt + (policy.cancelDeadlineMs ?? Infinity));
const waitFor = async (engine, check, { until, awaitsStart, soakMs, queryHosts, onCancel = 'stop', onPass }) => {
	const { driver, policy } = engine;
	// Even a `soakMs` of 0 needs two passes, one poll interval apart: a member that cannot dial a peer seems
	// connected to it until its next dial fails.
	const requiredPasses = soakMs === undefined ? 1 : 2;
	let passes = 0;
	let view;
	let verdict = notYet('not checked yet');
	let lastStatusFailure;
	let passingSince;
	let slowMember;
	const began = driver.now();
	let extraMs = 0;
	const deadline = () => onCancel === 'stop'
		? until + extraMs
		: Math.min(until + extraMs, cancelDeadline(engine, onCancel === 'shorten' ? began : undefined));
	const earliestPass = () => (passingSince ?? driver.now()) + (soakMs ?? 0);
	const isCancelledInSoak = () => Boolean(soakMs) && (passingSince ?? Infinity) < (engine.cancelledAt ?? -Infinity);
	for (;;) {
		const cancelled = engine.cancelledAt !== undefined && onCancel !== 'shorten';
		if (cancelled && (onCancel === 'stop' || isCancelledInSoak() || earliestPass() > deadline()))
			return { verdict: verdict.ok ? notYet('its soak was not over') : verdict, view, cancelled };
		const started = driver.now();
		try {
			const latest = await observe(engine, queryHosts);
			view = latest.view;
			verdict = check(view, latest.leaderIndex);
			if (!verdict.ok)
				slowMember = findSlowMember(view, latest.leaderIndex, verdict);
		}
		catch (error) {
			verdict = notYet((0,src_failure/* errorClause */.Y7)(error));
		}
		recordVerdict(engine, verdict);
		if (verdict.ok) {
			lastStatusFailure = undefined;
			if (passingSince === undefined)
				onPass?.(started);
			passingSince ??= started;
			passes += 1;
			// The cluster is only known to be healthy from the start of the first pass to the start of this one.
			if (passes >= requiredPasses && started - passingSince >= (soakMs ?? 0))
				return { verdict, view, cancelled: false };
		}
		else {
			passingSince = undefined;
			passes = 0;
			if (isBasedOnStatus(verdict))
				lastStatusFailure = verdict;
			if (verdict.isPermanent)
				return { verdict, view, cancelled: false };
		}
		const startingMember = findStartingMember(engine, view, verdict);
		if (awaitsStart && startingMember !== undefined)
			extraMs = Math.min(driver.now() - began, policy.extraStartMs);
		if (driver.now() + policy.pollMs > deadline()) {
			engine.slowMember ??= slowMember;
			engine.startingMember ??= startingMember;
			const unsteady = notYet('it was healthy, but not long enough before the deadline');
			const timedOut = verdict.ok ? unsteady : withEarlierReason(verdict, lastStatusFailure);
			return { verdict: timedOut, view, cancelled };
		}
		await driver.sleep(policy.pollMs, engine.signal.aborted ? undefined : engine.signal);
	}
};
const retry = async ({ driver, policy }, call, { shouldStop, everyMs = policy.pollMs, wake, onRetry }) => {
	for (let attempt = 1;; attempt++) {
		try {
			return await call();
		}
		catch (error) {
			if (shouldStop(attempt))
				throw error;
			onRetry?.(error);
		}
		await driver.sleep(everyMs, wake);
	}
};
const whyUnhealthy = async ({ driver }, member, reason, view) => {
	let exitReason = exit_reason/* NO_EXIT_REASON */.yc;
	try {
		exitReason = await driver.readExitReason(member);
	}
	catch (error) {
		driver.say((0,src_failure/* errorSentence */.O8)(error));
	}
	const { ended, fatalMessage, lastWarning: logged = fatalMessage } = exitReason;
	const state = view && findMember(view, member)?.activeState;
	// The journal explains nothing if etcd is running, or if no observation has followed the restart.
	if (state === undefined || state === '' || state === 'active')
		return reason;
	if (ended !== '')
		return `etcd ${ended}${fatalMessage === '' ? '' : ` (${fatalMessage})`}`;
	return logged === '' ? reason : `${reason}, and etcd logged: ${logged}`;
};

;// CONCATENATED MODULE: ./src/engine/turn-marker.ts
// Records a member's turn (its part of a rollout) in a marker file, so that the next run can finish it. The
// installed files do not show whether the change was followed by the soak (a time for which the member must
// stay healthy) and the user's `after-member` hook. With that hook, the marker exists for the whole turn.
// Without it, the marker is written only if a soak would be lost.






const markerBeforeSoak = (engine, member) => {
	const { kind = 'roll' } = engine.task;
	const { hasBeforeHook = false, hasAfterHook = false } = engine.policy;
	const earlier = engine.driver.turnMarkers.unfinished.get(member);
	if (kind === 'renew')
		return undefined;
	return {
		member,
		act: kind,
		needsSoak: true,
		needsHook: hasAfterHook || earlier?.needsHook === true,
		mayBeDrained: (hasBeforeHook && hasAfterHook) || earlier?.mayBeDrained === true,
	};
};
const pendingSoakMarker = (engine, member) => engine.policy.soakMs > 0 && !engine.driver.turnMarkers.unfinished.get(member)?.needsSoak
	? markerBeforeSoak(engine, member)
	: undefined;
const updateMarker = async (engine, member, update) => {
	try {
		await callKeepingCachedView(engine, update);
	}
	catch (cause) {
		const what = 'the progress of its turn could not be recorded';
		throw rolloutFailure(engine, { what, member, skipJournal: true, ...causeFacts(cause), cause });
	}
};
const recordTurnBegun = async (engine, member) => {
	const turn = engine.policy.hasAfterHook && markerBeforeSoak(engine, member);
	if (turn)
		await updateMarker(engine, member, () => engine.driver.turnMarkers.save(turn));
};
const recordSoakPassed = async (engine, member) => {
	const { turnMarkers } = engine.driver;
	const turn = turnMarkers.unfinished.get(member);
	if (turn?.needsSoak && turn.needsHook)
		await updateMarker(engine, member, () => turnMarkers.save({ ...turn, needsSoak: false }));
};
const recordTurnEnded = async (engine, member) => {
	const { turnMarkers } = engine.driver;
	const turn = turnMarkers.unfinished.get(member);
	const hasLeft = engine.task.members.some(({ name, leavingId }) => name === member && leavingId !== undefined);
	if (turn && (engine.policy.hasAfterHook || hasLeft || !(0,roll_turn/* waitsForHook */.ju)(turn)))
		await updateMarker(engine, member, () => turnMarkers.delete(member));
};
const soakMember = async (engine, member, { check, busyMs = 0, soakMs = engine.policy.soakMs }) => {
	const { driver, policy } = engine;
	enterPhase(engine, member, 'join');
	const waited = await waitFor(engine, check, {
		until: driver.now() + busyMs + policy.timeoutMs + soakMs,
		awaitsStart: true,
		soakMs,
		queryHosts: [member],
		onCancel: 'finish',
		onPass: (at) => enterPhase(engine, member, 'soak', at),
	});
	const isUnreachable = waited.view !== undefined && isHostUnreachable(waited.view, member);
	const turn = waited.verdict.ok || isUnreachable ? undefined : pendingSoakMarker(engine, member);
	if (turn)
		await driver.turnMarkers
			.save(turn)
			.catch((error) => engine.listener.checkSkipped?.(`the next run will not repeat the soak of ${member}: ${(0,src_failure/* errorClause */.Y7)(error)}`));
	return waited;
};

;// CONCATENATED MODULE: ./src/engine/rollback.ts
// Every change of a member is either confirmed or rolled back. Before a member is stopped, its host saves the
// old files and starts a systemd timer that restores them. Confirming stops the timer. The timer, the
// engine's own rollback and the next boot all run the same script, which retries until it succeeds and never
// touches data. A change is confirmed after its soak, a time for which the member must stay healthy.











const sendConfirmation = async (engine, { member, rollbackAt }, { journalEntry, isSoaked = false } = {}) => {
	const { driver } = engine;
	const marker = isSoaked ? undefined : pendingSoakMarker(engine, member);
	const began = driver.now();
	const outcome = await retry(engine, () => driver.confirmChange(member, journalEntry, marker), {
		shouldStop: () => driver.now() > Math.min(rollbackAt, cancelDeadline(engine, began)),
		onRetry: (error) => driver.say(`${member}: the confirmation may not have arrived, sending it again: ${(0,src_failure/* errorSentence */.O8)(error)}`),
	}).catch(() => 'unknown');
	if (marker && outcome === 'confirmed')
		driver.turnMarkers.rememberSaved(marker);
	return outcome;
};
const ATTEMPTS = 3;
const ROLLBACK_MARGIN_MS = 15_000;
const rollBackAndExplain = async (engine, pending, { what, why: reason, blamedMember, cause, view, wasRestarted = true }) => {
	const { member } = pending;
	endPhase(engine, false);
	const cancelled = engine.cancelledAt !== undefined;
	const isUnreachable = view !== undefined && isHostUnreachable(view, member);
	// A cancelled run has no time to read the journal, and before the restart there is nothing new in it.
	const readsJournal = wasRestarted && !cancelled && !isUnreachable && reason !== undefined;
	const why = readsJournal ? await whyUnhealthy(engine, member, reason, view) : reason;
	const facts = { what, why, blamedMember, cause, member, wasTouched: true };
	// `whyUnhealthy` has logged the journal, so the failure need not show it again.
	const stop = { ...facts, skipJournal: readsJournal, cancelled: cancelled && reason === undefined };
	if (isPastPointOfNoReturn(engine, pending, view)) {
		const isConfirmed = (await sendConfirmation(engine, pending)) === 'confirmed';
		return rolloutFailure(engine, {
			...stop,
			state: `it was not rolled back because the cluster has moved to ${view?.clusterVersion} and rejects the previous version${isConfirmed ? '' : '; the rollback timer on its host could not be stopped and may still roll it back'}`,
		});
	}
	// Once the timer runs, a rollback restarts any new process, whether this run or systemd started it.
	const mayRestart = wasRestarted || pending.pid !== undefined;
	const obstacle = mayRestart ? await findRollbackObstacle(engine, pending) : undefined;
	if (obstacle?.isUnreachable)
		return rolloutFailure(engine, {
			...stop,
			state: `its host does not answer; ${describeTimer(engine, pending)}`,
		});
	if (obstacle) {
		const isConfirmed = (await sendConfirmation(engine, pending)) === 'confirmed';
		return rolloutFailure(engine, {
			...stop,
			blamedMember: obstacle.member,
			state: `it is running and was not rolled back, because that would take a second member down while another one is unhealthy (${obstacle.reason})${isConfirmed ? '' : '; the rollback timer on its host could not be stopped and may still roll it back'}`,
		});
	}
	enterPhase(engine, member, 'revert');
	const error = await tryRollBack(engine, member);
	if (error !== undefined) {
		return rolloutFailure(engine, {
			...stop,
			state: `it could not be rolled back (${error}); ${describeTimer(engine, pending)}`,
		});
	}
	await pending.afterRollback?.();
	const state = await awaitAndDescribeRollback(engine, pending);
	endPhase(engine, engine.currentPhase?.verdict?.ok === true);
	return rolloutFailure(engine, { ...stop, reverted: true, state });
};
const describeTimer = ({ driver }, { rollbackAt }) => `its host rolls it back automatically within ${(0,format/* formatDuration */.a3)(Math.max(0, rollbackAt - driver.now()))}`;
const findRollbackObstacle = async (engine, { member, rollbackAt, pid }) => {
	const check = (view, leaderIndex) => {
		if (pid && pid === findMember(view, member)?.mainPid)
			return PASSED;
		const unhealthy = unhealthyMembers(engine, view, leaderIndex);
		const other = unhealthy.find((each) => each.member !== member);
		const isUnhealthy = unhealthy.some((each) => each.member === member) && !isHostUnreachable(view, member);
		return other === undefined || isUnhealthy ? PASSED : { ok: false, ...other, isPermanent: false };
	};
	const wait = { until: rollbackAt - ROLLBACK_MARGIN_MS, queryHosts: [member], onCancel: 'shorten' };
	const { verdict, view } = await waitFor(engine, check, wait);
	if (verdict.ok || !view)
		return undefined;
	return {
		reason: describeFailedCheck(verdict),
		member: verdict.member,
		isUnreachable: isHostUnreachable(view, member),
	};
};
const awaitAndDescribeRollback = async (engine, { member, version }) => {
	const { driver, policy, task, ids } = engine;
	const required = { name: member, clusterId: task.clusterId, memberId: ids.get(member), version };
	const soak = engine.cancelledAt === undefined ? { soakMs: policy.soakMs } : {};
	const { verdict, view } = await waitFor(engine, steadyMemberCheck(engine, required), {
		until: driver.now() + policy.timeoutMs + policy.soakMs,
		awaitsStart: true,
		...soak,
		queryHosts: [member],
		onCancel: 'shorten',
	});
	await driver.audit(member, roll_history/* ROLLED_BACK_ENTRY */.Wq).catch((error) => driver.say((0,src_failure/* errorSentence */.O8)(error)));
	if (!verdict.ok) {
		const { reason, isPermanent } = verdict;
		const why = engine.cancelledAt === undefined ? await whyUnhealthy(engine, member, reason, view) : reason;
		return `it was rolled back, but ${isPermanent ? 'is still not healthy' : 'is not healthy yet'}: ${(0,src_failure/* withoutPeriod */.Kx)(why)}`;
	}
	return `it was rolled back and is healthy${version === undefined ? '' : ` with ${version}`}`;
};
const callWithRetries = (engine, call) => retry(engine, call, { shouldStop: (attempt) => attempt === ATTEMPTS });
const tryRollBack = (engine, member) => callWithRetries(engine, () => engine.driver.rollBack(member)).then(() => undefined, src_failure/* errorClause */.Y7);
const isPastPointOfNoReturn = (engine, { member, version }, view) => {
	if (!engine.task.minorUpgrade || version === undefined)
		return false;
	const targetMinor = (0,cluster_version/* minorOf */.Hs)(targetVersion(engine, member));
	return (0,cluster_version/* minorOf */.Hs)(version) !== targetMinor && (0,cluster_version/* minorOf */.Hs)(view?.clusterVersion ?? '') === targetMinor;
};
const STILL_UNCONFIRMED = {
	what: 'an earlier run left it unconfirmed, and this run could not confirm it either',
	wasTouched: true,
};
const resolveUnconfirmedMembers = async (engine, afterwards) => {
	const { driver, policy } = engine;
	const until = driver.now() + policy.timeoutMs;
	const { verdict, view, cancelled } = await waitFor(engine, checkHostsRespond, { until });
	if (cancelled)
		throw cancelledBefore(engine, 'the rolling restart began');
	if (!verdict.ok) {
		const what = 'cannot check whether an earlier run left it unconfirmed';
		throw rolloutFailure(engine, { what, ...failedCheckFacts(verdict) });
	}
	for (const memberView of view?.members ?? []) {
		const { name, hasRollbackTimer } = memberView;
		// The timer may have fired since the task was built. The host reports that at the confirmation.
		const unconfirmed = engine.task.members.some((member) => member.name === name && member.unconfirmed);
		if (!hasRollbackTimer && !unconfirmed)
			continue;
		if (engine.signal.aborted)
			throw cancelledBefore(engine, `an earlier run's change of ${name} was confirmed or rolled back`);
		enterPhase(engine, name, 'earlier run');
		driver.say(`${name} was left unconfirmed by an earlier run`);
		// The timer's real deadline is unknown here. The host's response to the confirmation decides.
		const rollbackAt = driver.now() + policy.timeoutMs + policy.soakMs;
		const pending = { member: name, version: undefined, rollbackAt };
		if (!upToDateMembers(engine).includes(name)) {
			await rollBackWhenSafe(engine, pending);
			continue;
		}
		const outcome = await resolveEarlierChange(engine, pending, memberView);
		if (outcome === 'confirmed')
			continue;
		const why = outcome === 'reverted'
			? 'its host has rolled it back since'
			: 'it was rolled back because its process is older than the change, so the change cannot be checked';
		if (afterwards === 'continue')
			throw rolloutFailure(engine, { ...STILL_UNCONFIRMED, why, member: name, reverted: true });
		if (outcome === 'reverted')
			await recordRollback(engine, pending);
		else
			await recordCertificateRollback(engine, name);
	}
};
const checkHostsRespond = ({ members }) => {
	const unreachable = members.find(({ activeState }) => activeState === ''); // No state means no response.
	if (!unreachable)
		return PASSED;
	const { name, reason } = unreachable;
	return { ok: false, reason: reason || 'its host does not answer', member: name, isPermanent: false };
};
const resolveEarlierChange = async (engine, pending, { mainPid, subState }) => {
	const { driver, task } = engine;
	const { member } = pending;
	// Without this answer, the health of an old process could confirm a certificate that it has never used.
	const change = await callWithRetries(engine, async () => driver.inspectUnconfirmed?.(member)).catch((cause) => {
		const state = 'its host rolls it back automatically when its timer fires';
		throw rolloutFailure(engine, { ...STILL_UNCONFIRMED, why: (0,src_failure/* errorClause */.Y7)(cause), member, state, cause });
	});
	const hadQuorum = task.clusterId !== '';
	const startedWithoutQuorum = change === 'started' && !hadQuorum;
	const isRunning = mainPid !== 0 && !subState.startsWith('auto-restart');
	if (startedWithoutQuorum && isRunning)
		return confirmEarlierChange(engine, pending);
	if (!startedWithoutQuorum && change !== 'same-process')
		return soakAndConfirm(engine, pending);
	await rollBackEarlierChange(engine, member);
	return 'unverifiable';
};
const soakAndConfirm = async (engine, pending) => {
	const { driver, policy } = engine;
	const { member } = pending;
	const waited = await waitFor(engine, steadyMemberCheck(engine, memberRequirements(engine, member)), {
		until: driver.now() + policy.timeoutMs + policy.soakMs,
		awaitsStart: true,
		soakMs: policy.soakMs,
	});
	if (waited.cancelled)
		throw cancelledBefore(engine, `an earlier run's change of ${member} was confirmed`);
	const { verdict, view } = waited;
	const hasTimerFired = view && !isHostUnreachable(view, member) && findMember(view, member)?.hasRollbackTimer === false;
	if (!verdict.ok && hasTimerFired) {
		await rollBackEarlierChange(engine, member);
		return 'reverted';
	}
	if (!verdict.ok) {
		const what = `${member} did not become healthy after an earlier run left it unconfirmed`;
		throw await rollBackAndExplain(engine, pending, { what, why: verdict.reason, view });
	}
	if (engine.task.members.some(({ name, gotPeerTls }) => name === member && gotPeerTls)) {
		const others = view?.members.filter(({ name, status }) => name !== member && status !== undefined) ?? [];
		await requireConnectedPeers(engine, member, others.length).catch(async (cause) => {
			const what = `an earlier run left it unconfirmed, and ${PEERS_CANNOT_CONNECT}`;
			throw await rollBackAndExplain(engine, pending, { what, why: (0,src_failure/* errorClause */.Y7)(cause), cause });
		});
	}
	const version = view && findMember(view, member)?.status?.version;
	const outcome = await confirmEarlierChange(engine, pending, version && `${roll_history/* ROLLOUT_ENTRY */.nX} ${version}`);
	if (outcome === 'confirmed')
		await recordSoakPassed(engine, member);
	return outcome;
};
const confirmEarlierChange = async (engine, pending, journalEntry) => {
	const outcome = await sendConfirmation(engine, pending, { journalEntry, isSoaked: true });
	if (outcome !== 'unknown')
		return outcome;
	const why = 'its host did not answer';
	throw rolloutFailure(engine, { ...STILL_UNCONFIRMED, why, member: pending.member });
};
const rollBackWhenSafe = async (engine, pending) => {
	const { driver, policy } = engine;
	const { member } = pending;
	const until = driver.now() + policy.timeoutMs;
	const checkOthers = clusterCheckExcept(engine, [member]);
	// A member in a crash loop may serve again at any time, so this is decided at every observation.
	const check = (view, leaderIndex) => !isHostUnreachable(view, member) && findMember(view, member)?.status === undefined
		? PASSED
		: checkOthers(view, leaderIndex);
	const { verdict, cancelled } = await waitFor(engine, check, { until });
	if (cancelled)
		throw cancelledBefore(engine, `an earlier run's change of ${member} was rolled back`);
	if (!verdict.ok) {
		throw rolloutFailure(engine, {
			what: `an earlier run left ${member} unconfirmed, and it cannot be rolled back while the cluster is not healthy`,
			...failedCheckFacts(verdict),
			stillUnconfirmed: member,
			state: `the host of ${member} rolls it back automatically when its timer fires`,
		});
	}
	await rollBackEarlierChange(engine, member);
	await recordRollback(engine, pending);
};
const rollBackEarlierChange = async (engine, member) => {
	const error = await tryRollBack(engine, member);
	if (error === undefined)
		return;
	const what = 'an earlier run left it unconfirmed, and it could not be rolled back';
	throw rolloutFailure(engine, { what, member, wasTouched: true, why: error });
};
const recordRollback = async (engine, pending) => {
	engine.rolledBackUnconfirmed.push(pending.member);
	engine.driver.say(`${pending.member}: ${await awaitAndDescribeRollback(engine, pending)}`);
};
const recordCertificateRollback = async (engine, member) => {
	const { driver } = engine;
	engine.rolledBackUnconfirmed.push(member);
	driver.say(`${member}: the new certificate was rolled back because it is unknown whether the other members accept it`);
	await driver.audit(member, roll_history/* ROLLED_BACK_ENTRY */.Wq).catch((error) => driver.say((0,src_failure/* errorSentence */.O8)(error)));
};

;// CONCATENATED MODULE: ./src/engine/regression-gate.ts
// Stops a rolling operation at the first member that is less healthy after its restart than before. The
// member's health before the restart is its baseline, which stays in a marker file on its host until the
// member passes. Otherwise each rerun would accept the damage as normal, and repeat it on one more host.
//
// A turn is one member's part of the operation, and ends with the user's `after-member` hook. A repair is a
// turn that begins while members are unhealthy.










const RETRY_MS = 500;
const hasRegressionGate = ({ driver, task }) => driver.health !== undefined && restartsMembers(task);
const sampleHostBeforeRestart = async (engine, member) => {
	if (!hasRegressionGate(engine))
		return undefined;
	enterPhase(engine, member, 'gate');
	return sampleHost(engine, member);
};
const sampleHost = (engine, member) => callKeepingCachedView(engine, async () => {
	const sample = await engine.driver.health.read(member);
	// One lost response must not disable the comparison.
	const isIncomplete = sample.readings.clientPort?.ok === false || sample.readings.host?.ok === false;
	return isIncomplete && !engine.signal.aborted ? engine.driver.health.read(member) : sample;
});
const recordBaseline = async (engine, member, view, host) => {
	const sample = { ...host, member, view };
	const earlier = engine.savedBaselines.get(member);
	const check = { member, baseline: earlier ?? createBaseline(sample), unchecked: uncheckedRules(sample) };
	engine.baselineCheck = check;
	// Without a rollback, the baseline must also survive if this run is killed or stops at another gate.
	const isIrreversible = engine.task.kind === 'restart' || engine.task.kind === 'reboot';
	// Earlier runs' marker files are loaded only once all members serve, and must not be overwritten before.
	if (isIrreversible && engine.hasLoadedBaselines)
		await persistBaseline(engine, check);
};
const rollBackIfRegressed = async (engine, pending) => {
	const { baselineCheck: check, driver, policy } = engine;
	if (!check)
		return;
	const isAboutMember = concernsMember(check.member);
	const until = Math.min(driver.now() + policy.timeoutMs, pending.rollbackAt - ROLLBACK_MARGIN_MS);
	const regressions = await waitForRecovery(engine, check, isAboutMember, until);
	// A member without data files would not survive a rollback's restart. The run stops at the end of its turn.
	if (regressions.length === 0 || regressions.some(({ kind }) => kind === 'data-missing'))
		return;
	await persistBaseline(engine, check);
	const { what, why, kinds, next, nextRun } = regressionFacts(engine, check, regressions);
	const failure = await rollBackAndExplain(engine, pending, { what, why });
	if (engine.signal.aborted || failure.result.reverted === undefined)
		throw failure.withFacts({ kinds, next, nextRun });
	if (remainingRegressions(regressions, await compareHealthNow(engine, check), isAboutMember).length > 0)
		throw failure.withFacts({ kinds, next, nextRun, why: `${why}; the rollback did not fix that` });
	await dropBaseline(engine, check.member);
	throw failure.withFacts({
		kinds,
		...thenRunAgain({ next: 'the rollback fixed the problem, so correct the change that caused it' }),
	});
};
const requireNoRegression = async (engine, unhealthy) => {
	const check = engine.baselineCheck;
	if (!check)
		return;
	// During a repair, errors of the other members only become visible as the quorum returns.
	const isRelevant = unhealthy.length > 0 ? concernsMember(check.member) : () => true;
	await requireRecovery(engine, check, exceptPortIfHookFollows(engine, isRelevant));
};
const requireReopenedPort = async (engine, member) => {
	const check = engine.checksAfterHook.get(member);
	if (!check)
		return;
	engine.checksAfterHook.delete(member);
	await requireRecovery(engine, { ...check, sampleAfterRestart: undefined }, concernsMember(member));
};
const requireRecovery = async (engine, check, isRelevant) => {
	const regressions = await waitForRecovery(engine, check, isRelevant);
	if (regressions.length === 0)
		return acceptOrDefer(engine, check);
	await persistBaseline(engine, check);
	const state = 'it is running, and no other member is restarted until this is fixed';
	throw rolloutFailure(engine, { ...regressionFacts(engine, check, regressions), state });
};
const requireNoEarlierRegression = async (engine, { nextMember, unfinished = [] }) => {
	if (!hasRegressionGate(engine))
		return;
	if (!engine.hasLoadedBaselines)
		await loadSavedBaselines(engine);
	for (const [member, baseline] of engine.savedBaselines) {
		if (member === nextMember)
			continue;
		const check = { member, baseline, unchecked: [] };
		const isAboutMember = concernsMember(member);
		const isRelevant = unfinished.includes(member)
			? exceptPortIfHookFollows(engine, isAboutMember)
			: isAboutMember;
		const regressions = await waitForRecovery(engine, check, isRelevant);
		if (regressions.length > 0) {
			const what = `${member} still has a problem that began when an earlier run restarted it`;
			throw rolloutFailure(engine, { ...regressionFacts(engine, check, regressions), what });
		}
		await acceptOrDefer(engine, check);
	}
	if (engine.signal.aborted)
		throw cancelledBefore(engine, 'the next member was touched');
};
const loadSavedBaselines = async (engine) => {
	try {
		const saved = await callKeepingCachedView(engine, () => engine.driver.health.load());
		for (const [member, baseline] of saved)
			engine.savedBaselines.set(member, baseline);
		engine.hasLoadedBaselines = true;
	}
	catch (cause) {
		const what = 'cannot check whether an earlier run left a member with a new problem';
		throw rolloutFailure(engine, { what, why: (0,src_failure/* errorClause */.Y7)(cause), cause });
	}
};
const concernsMember = (member) => ({ members }) => members.includes(member);
const isClosedPort = ({ kind }) => kind === 'client-port';
const exceptPortIfHookFollows = ({ policy }, isRelevant) => policy.hasAfterHook ? (finding) => isRelevant(finding) && !isClosedPort(finding) : isRelevant;
const waitForRecovery = async (engine, check, isRelevant, until = engine.driver.now() + engine.policy.timeoutMs) => {
	const { driver, signal } = engine;
	enterPhase(engine, check.member, 'compare health');
	let regressions = check.closedPortFinding ? [check.closedPortFinding] : [];
	for (;;) {
		const comparison = await compareHealthNow(engine, check);
		regressions = remainingRegressions(regressions, comparison, isRelevant);
		recordVerdict(engine, regressions[0] ? notYet((0,finding/* causeWithEvidence */.tw)(regressions[0])) : PASSED);
		if (regressions.length === 0) {
			check.unchecked = [...check.unchecked, ...comparison.unchecked];
			check.closedPortFinding = comparison.regressions.find(isClosedPort);
			return [];
		}
		// The next comparison must read the host again.
		check.sampleAfterRestart = undefined;
		if (driver.now() + RETRY_MS > until)
			return regressions;
		await driver.sleep(RETRY_MS, signal);
		if (signal.aborted)
			return regressions;
	}
};
const remainingRegressions = (earlier, { regressions, unchecked }, isRelevant) => regressions.some(isRelevant)
	? regressions.filter(isRelevant)
	: earlier.filter(({ kind }) => unchecked.some((gap) => gap.kind === kind));
const compareHealthNow = async (engine, check) => {
	const { member, baseline } = check;
	check.sampleAfterRestart ??= await sampleHost(engine, member);
	try {
		const { view } = await observe(engine, []);
		return compareWithBaseline(baseline, { ...check.sampleAfterRestart, member, view });
	}
	catch (error) {
		const next = 'check the network between this machine and the hosts';
		const cause = (0,src_failure/* errorClause */.Y7)(error);
		const finding = { kind: 'unread', severity: 'error', members: [member], cause, next };
		return { regressions: [finding], unchecked: [] };
	}
};
const acceptOrDefer = async (engine, check) => {
	if (!check.closedPortFinding)
		return acceptHealth(engine, check);
	// The hook may fail, or the run may be killed during it.
	await persistBaseline(engine, check);
	engine.checksAfterHook.set(check.member, check);
};
const acceptHealth = async (engine, { member, unchecked }) => {
	for (const gaps of (0,group_by/* groupBy */.$)(unchecked, ({ reason, text }) => reason ?? text)) {
		const kinds = [...new Set(gaps.map(({ kind }) => kind))];
		const text = `health rules skipped for the ${wordingFor(engine.task).noun} of ${member} (${kinds.join(', ')}): ${gaps[0].reason ?? gaps[0].text}`;
		// Other missing readings are normal during a repair and on older hosts, so they get no warning.
		if (gaps[0].isUnexpected || kinds.includes('client-port'))
			engine.listener.checkSkipped?.(text);
		else
			engine.driver.say(text);
	}
	await dropBaseline(engine, member);
};
const regressionFacts = (engine, { member }, regressions) => {
	const cause = regressions.find(({ isRootCause }) => isRootCause) ?? regressions[0];
	const { next, nextRun } = thenRunAgain(cause.next === '' ? { next: 'fix this problem' } : cause);
	const marker = engine.driver.health.markerPath(member);
	return {
		what: `a new problem appeared after its ${wordingFor(engine.task).noun}`,
		member,
		skipJournal: true,
		why: regressions.map(finding/* causeWithEvidence */.tw).join('; '),
		kinds: [...new Set(regressions.map(({ kind }) => kind))],
		next: `${next}; if the new state is intended, first run on that host as root: ${(0,advised_command/* shell */.vf) `rm ${marker}`}`,
		nextRun,
	};
};
const persistBaseline = async (engine, { member, baseline }) => {
	if (engine.savedBaselines.has(member))
		return;
	try {
		await engine.driver.health.save(member, baseline);
		engine.savedBaselines.set(member, baseline);
	}
	catch (error) {
		engine.listener.checkSkipped?.(`a later run cannot compare the health of ${member} with that before its restart: ${(0,src_failure/* errorClause */.Y7)(error)}`);
	}
};
const dropBaseline = async (engine, member) => {
	if (!engine.savedBaselines.delete(member))
		return;
	// A marker file that stays only makes the next run repeat the comparison.
	await callKeepingCachedView(engine, () => engine.driver.health.delete(member)).catch((error) => engine.driver.say(`${member}: ${(0,src_failure/* errorClause */.Y7)(error)}`));
};

;// CONCATENATED MODULE: ./src/engine/end-of-turn.ts
// A turn is one member's part of a rollout. This file has its first and last steps: the user's hooks, and the
// checks that follow `after-member`. It also finishes the turns that an earlier run left unfinished.









const beginTurn = async (engine, member) => {
	if (engine.signal.aborted)
		throw cancelledBefore(engine, `${member} was touched`);
	enterPhase(engine, member, 'before-member');
	await recordTurnBegun(engine, member);
	try {
		await callHook(engine, 'before', member);
	}
	catch (cause) {
		if (engine.signal.aborted)
			throw cancelledBefore(engine, `${member} was touched`);
		throw rolloutFailure(engine, { what: 'before-member failed', member, ...causeFacts(cause), cause });
	}
};
const finishTurn = async (engine, member) => {
	enterPhase(engine, member, 'after-member');
	await recordSoakPassed(engine, member);
	await runAfterHook(engine, member);
	await recordTurnEnded(engine, member);
	await requireReopenedPort(engine, member);
	await requireDependents(engine, member);
};
const callHook = async (engine, when, member) => {
	const { cachedView } = engine;
	engine.cachedView = undefined;
	if (!(await engine.driver.runHook(when, member)))
		engine.cachedView = cachedView;
};
const runAfterHook = async (engine, member) => {
	try {
		await callHook(engine, 'after', member);
	}
	catch (cause) {
		if (engine.signal.aborted)
			throw cancelledBefore(engine, 'the next member was touched');
		const what = engine.finishedMembers.includes(member)
			? `after-member failed; the member itself was ${wordingFor(engine.task).pastTense}`
			: 'after-member failed, so the turn that an earlier run began is still unfinished';
		throw rolloutFailure(engine, { what, member, ...causeFacts(cause), cause });
	}
};
const DEPENDENTS_DOWN = {
	what: 'units that were stopped with etcd are still down',
	...(0,src_failure/* retryAfter */.P9)(`read the journal of each unit there (${(0,advised_command/* shell */.vf) `journalctl -u UNIT`}) and start it`),
	kinds: ['dependent-unit-down'],
};
const requireDependents = async (engine, member) => {
	if (!engine.driver.awaitDependents)
		return;
	enterPhase(engine, member, 'other services');
	const down = await engine.driver.awaitDependents(member).catch((cause) => [(0,src_failure/* errorClause */.Y7)(cause)]);
	if (down.length === 0)
		return;
	throw rolloutFailure(engine, { ...DEPENDENTS_DOWN, member, why: down.join(', '), skipJournal: true });
};
const earlierTurnsToFinish = (engine) => {
	const upToDate = upToDateMembers(engine);
	return engine.task.members.flatMap(({ name, isVoter }) => {
		const turn = engine.driver.turnMarkers.unfinished.get(name);
		const canAdvance = turn && (0,roll_turn/* canAdvanceTurn */.O1)(turn, engine.policy.hasAfterHook ?? false);
		return canAdvance && isVoter && upToDate.includes(name) ? name : [];
	});
};
const finishEarlierTurns = async (engine, members, afterEach) => {
	for (const member of members)
		await finishEarlierSoak(engine, member);
	await requireNoEarlierRegression(engine, { unfinished: members });
	for (const member of members) {
		await finishTurn(engine, member);
		await afterEach?.(member);
	}
};
const finishEarlierSoak = async (engine, member) => {
	const turn = engine.driver.turnMarkers.unfinished.get(member);
	engine.driver.say(`${member}: finishing the turn that an earlier run began`);
	if (turn?.act === 'remove')
		return;
	// Peer connections are left to the next gate, because this run may be about to repair one.
	const check = steadyMemberCheck(engine, { ...memberRequirements(engine, member), version: '' }, [member]);
	const soakMs = turn?.needsSoak === false ? 0 : engine.policy.soakMs;
	const { verdict, view, cancelled } = await soakMember(engine, member, { check, soakMs });
	if (verdict.ok)
		return watchForCrashes(engine, { member, unhealthy: [] });
	if (cancelled)
		throw cancelledBefore(engine, `the turn of ${member} was finished`);
	throw rolloutFailure(engine, {
		what: `${member} is not healthy, so the turn that an earlier run began cannot be finished`,
		member,
		why: await whyUnhealthy(engine, member, verdict.reason, view),
		skipJournal: true,
	});
};

var raft_members = __webpack_require__(94772);
;// CONCATENATED MODULE: ./src/engine/outdated-membership.ts




const withMembershipCheck = async (engine, member, change) => {
	try {
		await change();
	}
	catch (error) {
		const clause = error instanceof RolloutFailure &&
			!error.cancelled &&
			(await describeOutdatedMembership(engine, member));
		if (!clause)
			throw error;
		const why = [`${member} ${clause}`, error.facts.why].filter((clause) => clause !== undefined).join('; ');
		throw error.withFacts({ why, ...raft_members/* OUTDATED_LIST_STEP */.dk });
	}
	const clause = await describeOutdatedMembership(engine, member);
	if (clause === undefined)
		return;
	throw rolloutFailure(engine, {
		what: 'its restart triggered a bug in etcd 3.6',
		member,
		why: `it ${clause}`,
		state: 'it is running, and no other member is restarted until this is fixed',
		...raft_members/* OUTDATED_LIST_STEP */.dk,
	});
};
const describeOutdatedMembership = async (engine, member) => {
	const { driver, task } = engine;
	if (!restartsMembers(task))
		return undefined;
	try {
		const { view } = await observe(engine, []);
		const version = findMember(view, member)?.status?.version;
		// Unaffected versions are not queried, because that would discard the cached observation.
		if (!(0,raft_members/* hasStaleRaftBug */.LS)(version ?? '') || view.memberList === undefined)
			return undefined;
		return await driver.compareMembership?.(member, version, view.memberList);
	}
	catch {
		// The next gate reports a member that does not respond.
		return undefined;
	}
};

;// CONCATENATED MODULE: ./src/engine/turns.ts
// A turn is one member's part of a rollout. Restarts, defragmentation and membership changes all go through
// `changeMemberWithChecks`. Certificate renewal uses only `takeTurns`, because it needs no change of leader.













const turns_ATTEMPTS = 3;
const transferLeadership = async (engine, member, before) => {
	const { driver, policy, task } = engine;
	const voters = voterNames(task);
	let view = before;
	let why = '';
	for (let attempt = 0; attempt < turns_ATTEMPTS; attempt++) {
		if (voters.length === 1 || findLeader(view)?.name !== member)
			return view;
		const successors = rankSuccessors(engine, member, view);
		const successor = successors[attempt % Math.max(1, successors.length)];
		if (successor === undefined)
			break;
		if (engine.signal.aborted)
			throw cancelledBefore(engine, `leadership was transferred from ${member} to ${successor.name}`);
		enterPhase(engine, member, 'hand over');
		try {
			await driver.moveLeader(member, successor);
		}
		catch (error) {
			why = (0,src_failure/* errorClause */.Y7)(error);
		}
		const wait = { until: driver.now() + policy.timeoutMs, queryHosts: [] };
		const waited = await waitFor(engine, (latest) => checkNewLeader(latest, member), wait);
		if (waited.cancelled)
			throw cancelledBefore(engine, `${member} was touched`);
		view = waited.view ?? view;
		if (!waited.verdict.ok)
			why ||= waited.verdict.reason;
		const leader = findLeader(view)?.name;
		if (leader !== undefined && leader !== member)
			engine.listener.decided?.(`leadership transferred from ${member} to ${leader}`);
	}
	if (findLeader(view)?.name !== member)
		return view;
	throw rolloutFailure(engine, {
		what: `leadership could not be transferred away from it before its ${wordingFor(task).noun}`,
		member,
		why,
	});
};
const hasOutdatedMembership = ({ task }, member) => task.members.some((candidate) => candidate.name === member && candidate.hasOutdatedMembership === true);
const moveLeadershipIfOutdated = async (engine, view) => {
	const leader = findLeader(view)?.name;
	if (leader !== undefined && hasOutdatedMembership(engine, leader))
		await transferLeadership(engine, leader, view);
};
const rankSuccessors = (engine, member, view) => {
	const upToDate = upToDateMembers(engine);
	const leaving = engine.task.members
		.filter(({ leavingId }) => leavingId !== undefined)
		.map(({ name }) => name);
	const candidates = servingVoters(engine, view).filter(({ name }) => name !== member && !hasOutdatedMembership(engine, name));
	const oldest = (0,cluster_version/* lowestVersion */.fN)(candidates.map(({ status }) => status.version));
	return candidates
		.map(({ name, status }) => ({
		successor: { name, id: status.memberId },
		rank: leaving.includes(name) ? 2 : upToDate.includes(name) ? 0 : 1,
		runsNewerVersion: engine.task.upgradesFrom === undefined && status.version !== oldest,
		isHeldBack: engine.task.members.some((other) => other.name === name && other.heldBack),
		applied: BigInt(status.raftAppliedIndex),
	}))
		.sort((a, b) => a.rank - b.rank ||
		Number(a.runsNewerVersion) - Number(b.runsNewerVersion) ||
		Number(a.isHeldBack) - Number(b.isHeldBack) ||
		(a.applied === b.applied ? 0 : a.applied > b.applied ? -1 : 1))
		.map(({ successor }) => successor);
};
const checkNewLeader = ({ members }, member) => {
	const statuses = members.flatMap(({ status }) => (status && status.leader !== '' ? [status] : []));
	const leaders = new Set(statuses.map(({ leader }) => leader));
	const oldLeaderId = members.find(({ name }) => name === member)?.status?.memberId;
	const failure = {
		ok: false,
		reason: 'the members do not agree on a new leader',
		member,
		isPermanent: leaders.size === 1 && oldLeaderId !== undefined && leaders.has(oldLeaderId),
	};
	return leaders.size === 1 && statuses.length >= 2 && !failure.isPermanent ? PASSED : failure;
};
const refuseDowntime = (engine) => {
	const voters = voterNames(engine.task).length;
	if (voters > 2 || engine.policy.allowDowntime || engine.task.clusterId === '')
		return;
	throw rolloutFailure(engine, {
		what: `a cluster of ${(0,src_text/* count */.U9)(voters, 'member')} accepts no writes while one ${wordingFor(engine.task).during}`,
		next: 'set allow-downtime to accept that, or add members',
	});
};
const stopIfCancelledOrWritesStalled = (engine) => {
	const { driver, policy, signal } = engine;
	if (remainingMembers(engine).length === 0)
		return;
	if (signal.aborted)
		throw cancelledBefore(engine, 'the next member was touched');
	const longest = driver.writeGap()?.longestMs ?? 0;
	if (policy.maxWriteGapMs === undefined || longest <= policy.maxWriteGapMs)
		return;
	throw rolloutFailure(engine, {
		what: `writes stopped for ${(0,format/* formatDuration */.a3)(longest)}, longer than max-write-gap allows (${(0,format/* formatDuration */.a3)(policy.maxWriteGapMs)})`,
		next: 'find the cause (the diagnose operation) or raise max-write-gap, then run again: the next run continues from here',
		nextRun: (0,src_failure/* advisedRun */.oF)('diagnose'),
	});
};
const takeTurns = async (engine, takeTurn) => {
	for (;;) {
		stopIfCancelledOrWritesStalled(engine);
		const turn = await chooseNext(engine);
		if (!turn)
			return;
		// The plan postpones an earlier run's unfinished turns until now if a member had to be repaired first.
		const unfinished = turn.unhealthy.length === 0 && engine.task.kind !== 'renew' ? earlierTurnsToFinish(engine) : [];
		if (unfinished.length > 0) {
			await finishEarlierTurns(engine, unfinished);
			continue;
		}
		requireNoCrash(engine, turn);
		// A repair stops no healthy member, so it must not wait for other services.
		if (turn.unhealthy.length === 0) {
			await requireNoEarlierRegression(engine, { nextMember: turn.member });
			await requireLeftoverDependentsRun(engine, turn.member);
		}
		await takeTurn(turn);
		engine.slowMember = undefined;
		engine.startingMember = undefined;
	}
};
const chooseNext = async (engine) => {
	const { driver, policy, task, rules } = engine;
	if (remainingMembers(engine).length === 0)
		return undefined;
	enterPhase(engine, '', 'choose');
	let next = { kind: 'finished' };
	let unhealthy = [];
	const check = (view, leaderIndex) => {
		unhealthy = unhealthyMembers(engine, view, leaderIndex);
		next = rules.nextMember(view, task, engine.finishedMembers, unhealthy);
		return next.kind === 'blocked'
			? { ok: false, reason: next.reason, member: next.member, isPermanent: false }
			: PASSED;
	};
	const wait = { until: driver.now() + policy.timeoutMs, ...hostsToQuery(engine) };
	const { verdict, cancelled } = await waitFor(engine, check, wait);
	if (cancelled)
		throw cancelledBefore(engine, 'the next member was touched');
	if (!verdict.ok)
		throw rolloutFailure(engine, { what: wordingFor(task).blocked, ...failedCheckFacts(verdict) });
	const chosen = next;
	if (chosen.kind !== 'next')
		return undefined;
	const begun = remainingMembers(engine).find((name) => driver.turnMarkers.unfinished.has(name));
	return {
		member: begun !== undefined && unhealthy.length === 0 && task.kind !== 'renew' ? begun : chosen.member,
		unhealthy: unhealthy.map(({ member }) => member),
		unhealthyReasons: describeUnhealthy(unhealthy),
	};
};
const changeMemberWithChecks = async (engine, turn, change) => {
	await beginTurn(engine, turn.member);
	await changeBetweenHooks(engine, turn, change);
	await finishTurn(engine, turn.member);
};
const changeBetweenHooks = async (engine, turn, change) => {
	const { member } = turn;
	const host = await sampleHostBeforeRestart(engine, member);
	const view = await transferLeadership(engine, member, await gateBefore(engine, turn));
	requireNoCrash(engine, turn);
	if (host)
		await recordBaseline(engine, member, view, host);
	if (engine.signal.aborted)
		throw cancelledBefore(engine, `${member} was touched`);
	await withMembershipCheck(engine, member, async () => {
		await change(engine, turn, view);
		watchForCrashes(engine, turn);
		await gateAfter(engine, turn);
		await requireNoRegression(engine, turn.unhealthy);
	});
};
const requireLeftoverDependentsRun = async (engine, member) => {
	if (!engine.driver.startLeftoverDependents)
		return;
	enterPhase(engine, member, 'gate');
	const down = await engine.driver
		.startLeftoverDependents(member)
		.catch((cause) => causeFacts(cause));
	if (engine.signal.aborted)
		throw cancelledBefore(engine, `${member} was touched`);
	if (down === undefined)
		return;
	const what = `${DEPENDENTS_DOWN.what}, so ${member} was not touched`;
	throw rolloutFailure(engine, { ...DEPENDENTS_DOWN, ...down, what, skipJournal: true });
};
const gateBefore = async (engine, { member, unhealthy }) => {
	enterPhase(engine, member, 'gate');
	const wait = { until: engine.driver.now() + engine.policy.timeoutMs, ...hostsToQuery(engine) };
	const { verdict, view, cancelled } = await waitFor(engine, preChangeCheck(engine, member, unhealthy), wait);
	if (cancelled)
		throw cancelledBefore(engine, `${member} was touched`);
	if (verdict.ok && view)
		return view;
	throw rolloutFailure(engine, {
		what: `the cluster is not healthy, so ${member} was not touched`,
		...failedCheckFacts(verdict),
	});
};
const gateAfter = async (engine, { member, unhealthy }) => {
	const { driver, policy } = engine;
	enterPhase(engine, member, 'gate after');
	const except = unhealthy.filter((name) => name !== member);
	const waited = await waitFor(engine, clusterCheckExcept(engine, except), {
		until: driver.now() + policy.timeoutMs,
		...hostsToQuery(engine),
		onCancel: 'finish',
	});
	if (waited.verdict.ok)
		return;
	if (waited.cancelled)
		throw cancelledBefore(engine, 'the next member was touched');
	// A removal and a data move have no separate health check of the member.
	const hasOwnCheck = engine.task.kind !== 'remove' && engine.task.kind !== 'move';
	const itself = hasOwnCheck && waited.verdict.member !== member ? ` (${member} itself is healthy)` : '';
	throw rolloutFailure(engine, {
		what: `the cluster is not healthy after ${member} was ${wordingFor(engine.task).pastTense}${itself}`,
		...failedCheckFacts(waited.verdict),
	});
};

;// CONCATENATED MODULE: ./src/engine/engine.ts
// What all engines share. An engine is a procedure that changes members one at a time, between health checks.









const DEFAULT_RULES = { checkMember: checkMember, checkCluster: checkCluster, nextMember: nextMember };
const defineEngine = (procedure) => async (task, policy, driver, signal, rules = DEFAULT_RULES, listener = {}) => {
	const engine = createState(task, policy, driver, signal, rules, listener);
	try {
		await identifyMembers(engine);
		const result = await procedure(engine);
		endPhase(engine, true);
		return result;
	}
	catch (error) {
		endPhase(engine, false);
		throw error;
	}
};
const identifyMembers = async (engine) => {
	const { driver, policy, task, ids } = engine;
	enterPhase(engine, '', 'look');
	const recordIds = (view) => {
		for (const { name } of task.members) {
			const id = findMemberId(view, name);
			if (id !== undefined)
				ids.set(name, id);
		}
		return view.memberList ? PASSED : notYet('no healthy member returned the member list');
	};
	// Without a quorum at planning time there is no point in waiting: only this change can restore it.
	const waitMs = task.clusterId === '' ? 0 : policy.timeoutMs;
	const { verdict, view, cancelled } = await waitFor(engine, recordIds, { until: driver.now() + waitMs });
	if (cancelled)
		throw cancelledBefore(engine, wordingFor(task).began);
	if (view)
		await moveLeadershipIfOutdated(engine, view);
	if (!verdict.ok && !view)
		throw rolloutFailure(engine, { what: wordingFor(task).cannot, why: verdict.reason });
};
const waitForCluster = async (engine, except, what, soak = true) => {
	const { driver, policy } = engine;
	enterPhase(engine, '', 'whole cluster');
	const until = driver.now() + policy.timeoutMs + policy.soakMs;
	const wait = soak ? { until, soakMs: policy.soakMs } : { until };
	const { verdict, cancelled } = await waitFor(engine, clusterCheckExcept(engine, except), wait);
	if (cancelled)
		throw cancelledBefore(engine, 'the health check of the whole cluster had finished');
	if (verdict.ok)
		return;
	throw rolloutFailure(engine, { what, ...failedCheckFacts(verdict) });
};
const COMPARE_ATTEMPTS = 4;
const DATABASE_FULL = /database space exceeded/;
const requireSameData = async (engine, when, { earlier, justCompared = [] } = {}) => {
	const { driver, policy } = engine;
	enterPhase(engine, '', 'compare data');
	let why = '';
	let advice;
	for (let attempt = 0; attempt < COMPARE_ATTEMPTS; attempt++) {
		if (engine.signal.aborted)
			throw cancelledBefore(engine, `the data was compared ${when}`);
		if (attempt > 0)
			await driver.sleep(policy.pollMs * attempt, engine.signal);
		try {
			const { view } = await observe(engine);
			const unhealthy = unhealthyMembers(engine, view, undefined);
			if (unhealthy.length > 0 && remainingMembers(engine).length > 0 && earlier === undefined) {
				driver.say(`the data is compared once all members are healthy (${describeUnhealthy(unhealthy)})`);
				return 'postponed';
			}
			const members = view.members.flatMap(({ name, status }) => (status ? { name, status } : []));
			const isRoutine = attempt === 0 && members.every(({ name }) => justCompared.includes(name));
			const compared = await callKeepingCachedView(engine, () => driver.compareData(members, engine.signal, isRoutine));
			if (compared.divergence) {
				why = `${divergence/* DIVERGED */.TL}: ${(0,divergence/* describeDivergence */.SB)(compared.divergence)}`;
				advice = divergence/* DIVERGED_STEP */.oJ;
				break;
			}
			const missing = view.members.find(({ name }) => !compared.matching?.includes(name));
			if (!missing)
				return 'same';
			why = compared.unknown ?? compared.unread ?? `${missing.name}: ${missing.reason || 'it has no status'}`;
			if (DATABASE_FULL.test(why)) {
				// The change may be what frees the space.
				if (earlier !== 'too full')
					engine.listener.checkSkipped?.(`the members' data was not compared ${when}: ${why}`);
				return 'too full';
			}
		}
		catch (error) {
			why = (0,src_failure/* errorClause */.Y7)(error);
		}
	}
	if (engine.signal.aborted && !advice)
		throw cancelledBefore(engine, `the data was compared ${when}`);
	throw rolloutFailure(engine, {
		what: `could not verify that the members have the same data ${when}`,
		why,
		...advice,
	});
};
const compareDataThenTakeTurns = async (engine, when, takeTurn) => {
	let comparison = await requireSameData(engine, when, { justCompared: engine.task.comparedForSnapshot });
	await takeTurns(engine, async (turn) => {
		const { member, unhealthy, unhealthyReasons } = turn;
		const orderNote = `${member} goes first, whatever the plan's order, because it is unhealthy (${unhealthyReasons})`;
		if (unhealthy.length === 0) {
			if (comparison !== 'same')
				comparison = await requireSameData(engine, `before ${member} was touched`, { earlier: comparison });
		}
		else if (comparison === 'same')
			engine.driver.say(orderNote);
		else
			engine.listener.checkSkipped?.(`the members' data was not compared before the restart of ${member}: ${orderNote}`);
		await takeTurn(turn);
		// A member that was down may come back with different data.
		if (unhealthy.length > 0 && comparison === 'same')
			comparison = 'postponed';
	});
};

;// CONCATENATED MODULE: ./src/engine/defragment.ts












const defragmentMember = async (engine, { member }, before) => {
	const { driver } = engine;
	await driver.requireRoomToDefragment(member).catch((cause) => {
		if (engine.signal.aborted)
			throw cancelledBefore(engine, `${member} was touched`);
		throw rolloutFailure(engine, {
			what: `${member} was not defragmented`,
			...causeFacts(cause),
			member,
			cause,
		});
	});
	const view = await checkBeforeOutage(engine, member, before);
	const dbSize = findMember(view, member)?.status?.dbSize ?? 0;
	enterPhase(engine, member, 'defragment');
	try {
		await driver.defragment(member, (0,cluster_sizes/* timeForDatabase */.eH)(dbSize), engine.signal);
	}
	catch (cause) {
		throw await explainInterruption(engine, { member, dbSize, cause, view });
	}
	const { verdict, view: after, cancelled } = await waitUntilHealthyAgain(engine, member, view);
	if (!verdict.ok) {
		const what = cancelled
			? `${(0,abort/* describeAbort */.e$)(engine.signal)} before it was seen to be healthy again`
			: `${member} has not been healthy since it was defragmented`;
		throw rolloutFailure(engine, { what, ...failedCheckFacts(verdict), member, wasTouched: true, cancelled });
	}
	const sizeAfter = databaseSize(after, member) ?? dbSize;
	engine.finishedMembers.push(member);
	engine.listener.defragmented?.({ member, before: dbSize, after: sizeAfter });
	await driver
		.audit(member, `defragmented, from ${(0,cluster_sizes/* inMebibytes */.Ko)(dbSize)} to ${(0,cluster_sizes/* inMebibytes */.Ko)(sizeAfter)}`)
		.catch((error) => driver.say(`${member}: could not write the audit line to its journal: ${(0,src_failure/* errorSentence */.O8)(error)}`));
};
const checkBeforeOutage = async (engine, member, before, except = []) => {
	const { driver, policy, task } = engine;
	const checkOthers = clusterCheckExcept(engine, except);
	const check = (view, leaderIndex) => {
		const isLeader = voterNames(task).length > 1 && findLeader(view)?.name === member;
		return isLeader
			? { ok: false, reason: 'it has become the leader again', member, isPermanent: true }
			: checkOthers(view, leaderIndex);
	};
	const wait = { until: driver.now() + policy.timeoutMs, queryHosts: [member] };
	const { verdict, view, cancelled } = await waitFor(engine, check, wait);
	if (cancelled)
		throw cancelledBefore(engine, `${member} was touched`);
	if (verdict.ok)
		return view ?? before;
	throw rolloutFailure(engine, {
		what: `${member} was not ${wordingFor(task).pastTense}`,
		...failedCheckFacts(verdict),
	});
};
const waitUntilHealthyAgain = (engine, member, before, busyMs = 0) => {
	const memberBefore = findMember(before, member);
	const process = memberBefore && { pid: memberBefore.mainPid, restarts: memberBefore.restarts };
	const check = steadyMemberCheck(engine, { ...memberRequirements(engine, member), process });
	return soakMember(engine, member, { check, busyMs });
};
const explainInterruption = async (engine, { member, dbSize, cause, view }) => {
	const cancelled = engine.cancelledAt !== undefined;
	endPhase(engine, false);
	const waited = await waitUntilHealthyAgain(engine, member, view, (0,cluster_sizes/* timeForDatabase */.eH)(dbSize));
	const sizeAfter = databaseSize(waited.view, member);
	const size = sizeAfter === undefined
		? ''
		: `, and its database holds ${(0,cluster_sizes/* inMebibytes */.Ko)(sizeAfter)} (${(0,cluster_sizes/* inMebibytes */.Ko)(dbSize)} before)`;
	endPhase(engine, waited.verdict.ok);
	return rolloutFailure(engine, {
		what: cancelled
			? `${(0,abort/* describeAbort */.e$)(engine.signal)} while it was being defragmented`
			: 'its defragmentation may not have finished',
		...(cancelled ? {} : { why: (0,src_failure/* errorClause */.Y7)(cause) }),
		member,
		cause,
		cancelled,
		wasTouched: true,
		state: waited.verdict.ok
			? `it is healthy${size}`
			: waited.verdict.condition === 'same process'
				? waited.verdict.reason
				: 'it is not healthy yet: if it is still defragmenting, it will respond again when that is done',
	});
};
const databaseSize = (view, member) => view && findMember(view, member)?.status?.dbSize;
const ignoringFullDatabases = (view) => ({
	...view,
	alarms: view.alarms?.filter(({ alarm }) => alarm !== 'NOSPACE'),
	members: view.members.map((member) => member.status ? { ...member, status: { ...member.status, dbSize: 0 } } : member),
});
const DEFRAGMENT_RULES = {
	checkMember: (view, required) => checkMember(ignoringFullDatabases(view), required),
	checkCluster: (view, required) => checkCluster(ignoringFullDatabases(view), required),
	nextMember: (view, task, done, unhealthy) => {
		const next = nextMember(view, task, done, []);
		return next.kind === 'next' && unhealthy[0] ? { kind: 'blocked', ...unhealthy[0] } : next;
	},
};
const defragmentEngine = defineEngine(async (engine) => {
	refuseDowntime(engine);
	await compareDataThenTakeTurns(engine, 'before the first member was defragmented', (turn) => changeMemberWithChecks(engine, turn, defragmentMember));
	// `false`: no soak, because each member has had one.
	await waitForCluster(engine, [], 'all members were defragmented, but the cluster is not healthy', false);
	await requireSameData(engine, 'after the last member was defragmented');
	return successResult(engine);
});

var moved_members = __webpack_require__(65644);
var unfinished_turns = __webpack_require__(57341);
var etcdctl = __webpack_require__(63869);
var run_script = __webpack_require__(15687);
var scripts = __webpack_require__(57568);
;// CONCATENATED MODULE: ./src/host/dependents.ts




const serviceArguments = ({ serviceName }) => [`${cluster_paths/* STATE_DIR */.e$}/${serviceName}`, serviceName];
const resumeDependents = async (site, { units, timeoutMs }) => {
	const { stdout } = await (0,run_script/* runScript */.j3)(site, {
		label: 'start the units that depend on etcd',
		script: scripts.sh['resume-dependents'],
		args: [...serviceArguments(site.layout), String(Math.ceil(timeoutMs / 1000)), ...units],
		timeoutMs: timeoutMs + 30_000,
	});
	return (0,etcdctl/* nonEmptyLines */.yw)(stdout).map((line) => {
		const [unit = '', state = ''] = line.split('\t');
		return { unit, state };
	});
};
const forgetDependents = async (site) => {
	const label = 'forget the units that depended on etcd';
	const args = serviceArguments(site.layout);
	await (0,run_script/* runScript */.j3)(site, { label, script: scripts.sh['forget-dependents'], args, timeoutMs: 30_000 });
};

var dependents = __webpack_require__(13817);
;// CONCATENATED MODULE: ./src/apply/dependents.ts







const hostsWithDependentUnits = ({ observed, hosts }) => hosts.flatMap(({ member, site }) => {
	const service = observed.hosts.find((host) => host.member === member.name)?.service;
	const units = [...new Set([...(service?.dependents ?? []), ...(service?.notedDependents ?? [])])];
	const leftDown = service?.downDependents ?? [];
	return units.length + leftDown.length > 0 ? { site, units, leftDown } : [];
});
const adviceOnUnitsLeftDown = (serviceName) => `read the journal of each unit there (${(0,advised_command/* shell */.vf) `journalctl -u UNIT`}) and start it; if they may stay down, run there as root: ${(0,advised_command/* shell */.vf) `rm ${cluster_paths/* STATE_DIR */.e$}/${serviceName}/dependents-down`}`;
const isRunningState = (state) => state === 'active' || state === 'reloading';
const startDependentUnits = async ({ desired, say }, { site, units }) => {
	const states = await resumeDependents(site, { units, timeoutMs: desired.health.timeoutMs });
	const running = states.filter(({ state }) => isRunningState(state)).map(({ unit }) => unit);
	if (running.length > 0)
		say(`${site.member}: running again: ${(0,dependents/* listUnits */.EN)(running)}`);
	return states.flatMap(({ unit, state }) => isRunningState(state) ? [] : `${(0,dependents/* listUnits */.EN)([unit])} is ${state}`);
};
const withDependentUnitChecks = (context, engine) => (task, policy, driver, ...rest) => {
	const hosts = hostsWithDependentUnits(context);
	const hostsWithLeftovers = new Set(hosts.filter(({ leftDown }) => leftDown.length > 0));
	const postponedHosts = new Set();
	const hostWith = (member) => hosts.find(({ site }) => site.member === member);
	const awaitDependents = async (member) => {
		const host = hostWith(member);
		// After a cancel the host starts them by itself, and no other member is stopped.
		if (!host || context.signal.aborted)
			return [];
		const units = [...new Set([...host.units, ...(postponedHosts.has(host) ? host.leftDown : [])])];
		return startDependentUnits(context, { site: host.site, units });
	};
	const startLeftoverDependents = async (member) => {
		const memberHost = hostWith(member);
		if (memberHost && hostsWithLeftovers.delete(memberHost)) {
			postponedHosts.add(memberHost);
			return undefined;
		}
		for (const host of hostsWithLeftovers) {
			const { site, leftDown } = host;
			const down = await startDependentUnits(context, { site, units: leftDown });
			const advice = thenRunAgain({ next: adviceOnUnitsLeftDown(site.layout.serviceName) });
			if (down.length > 0)
				return { why: `on ${site.member}, ${down.join(', ')}`, ...advice };
			hostsWithLeftovers.delete(host);
		}
		return undefined;
	};
	const checks = { awaitDependents, ...(hostsWithLeftovers.size > 0 && { startLeftoverDependents }) };
	return engine(task, policy, hosts.length === 0 ? driver : { ...driver, ...checks }, ...rest);
};
const resumeDependentsAfterStages = async (stages, context) => {
	const hostsOf = (members) => hostsWithDependentUnits(context).filter(({ site }) => members.includes(site.member));
	await Promise.all(hostsOf((0,dependents/* membersLeftStopped */.qH)(stages)).map(({ site }) => forgetDependents(site)));
	const hosts = hostsOf((0,dependents/* membersStartedIn */.qd)(stages));
	if (hosts.length === 0)
		return;
	await context.group('Check the units that depend on etcd', async () => {
		const down = await Promise.all(hosts.map(async (host) => (await startDependentUnits(context, host)).map((what) => ({ where: host.site.member, what }))));
		if (down.flat().length > 0)
			throw new src_failure/* Failure */.HR({
				...DEPENDENTS_DOWN,
				state: 'etcd runs on those hosts',
				...(0,src_failure/* listOfProblems */.wV)(down.flat()),
			});
	});
};

var request = __webpack_require__(92767);
var drop_in_text = __webpack_require__(50163);
var flags = __webpack_require__(25813);
var links = __webpack_require__(19180);
var outdated_list = __webpack_require__(45612);
var plan_plan = __webpack_require__(48720);
var start_at_new_address = __webpack_require__(68107);
var crashes = __webpack_require__(63582);
var stage = __webpack_require__(74445);
var adopted = __webpack_require__(56266);
var member_list = __webpack_require__(98872);
var risks = __webpack_require__(49689);
;// CONCATENATED MODULE: ./src/apply/tasks.ts
// Turns the stages of a plan into tasks for the engine, which changes members one at a time. A task lists all
// members, and `needsChange` marks those to change. An empty `clusterId` means that there is no quorum.


















const hasUnconfirmedPeerTls = ({ hosts }, name) => hosts.some((host) => host.member === name &&
	host.unconfirmed &&
	(0,drop_in_text/* readDropIn */.zO)((0,installation/* installationOn */.ae)(host).dropInText ?? '').tls?.step === 'peers');
const isHeldBack = ({ rollout }, name) => rollout?.remaining.includes(name) === true;
const isInNextStage = (plan, name) => plan.rollout ? isHeldBack(plan, name) : plan.remaining?.includes(name) === false;
const versionAfter = ({ desired: { release }, observed, plan }, member) => release.isRetained || isHeldBack(plan, member.name)
	? (0,versions/* currentVersionOf */.dd)((0,state_hosts/* hostOf */.w)(observed, member), observed.cluster)
	: release.version;
const otherListedIds = (members, { cluster }) => (cluster?.members ?? [])
	.filter((row) => !members.some(({ name, peerUrl }) => name === row.name || (0,cluster_member/* hasPeerUrl */.Wc)(row, peerUrl)))
	.map(({ id }) => id);
const rollingRestartTask = ({ desired, observed, plan }) => {
	const restarting = (0,stage/* membersIn */.Jp)(plan.stages, 'roll');
	const { cluster } = observed;
	// Without a quorum a member's listed address is uncertain, so the list is corrected in any case.
	const newAddresses = cluster === undefined
		? (0,start_at_new_address/* stoppedMembersToMove */.j)((0,request/* withLayouts */.E)(desired), observed)
		: (0,moved_members/* findMovedMembers */.Qh)((0,request/* withLayouts */.E)(desired), observed);
	const addressChange = ({ name }) => {
		const move = newAddresses.find(({ member }) => member.name === name);
		if (move === undefined || !restarting.includes(name))
			return {};
		const to = (0,moved_members/* peerUrlsAfterMove */.yr)(move);
		return { peerUrlChange: { id: move.listEntry.id, from: move.listEntry.peerUrls.join() || to, to } };
	};
	const upgradesFrom = plan.upgrade && (0,crashes/* versionBeforeUpgrade */.S)(plan.upgrade);
	const changedEarlier = [
		...(plan.upgrade?.from ?? []).filter(({ version }) => upgradesFrom && version === plan.upgrade?.to),
		...(0,staged_settings/* membersWithSettingsToRollOut */.Lz)(plan, observed, desired.etcd.args),
	].map(({ member }) => member);
	return {
		members: desired.members.map((member) => ({
			...addressChange(member),
			name: member.name,
			isVoter: isVoter(observed, member),
			wasDown: (0,state_hosts/* isMemberDown */.R)(observed, member),
			linksFixedByRestart: (0,links/* linksFixedByRestartOf */.Zw)((0,request/* withLayouts */.E)(desired), observed, member),
			version: versionAfter({ desired, observed, plan }, member),
			quotaBytes: (0,flags/* databaseQuota */.Sg)((0,request/* withLayouts */.E)(desired), member.name),
			needsChange: restarting.includes(member.name),
			...(isInNextStage(plan, member.name) && { heldBack: true }),
			unconfirmed: hasUnconfirmedChangeOn(observed, member.name),
			...(hasUnconfirmedPeerTls(observed, member.name) && { gotPeerTls: true }),
			...outdatedListField(observed, member.name),
			...(restarting.includes(member.name)
				? { changes: (0,staged_settings/* changesToRecord */._L)(plan, observed, member.name) }
				: changedEarlier.includes(member.name) && processAtPlanField(observed, member.name)),
		})),
		hasStagedSettings: (0,staged_settings/* hasStagedSettings */.C8)(plan, observed),
		upgradesFrom,
		// A rollback can begin while lost members are still listed (plan/change/first-rollback.ts).
		...(plan.rollout && { ignoredMemberIds: otherListedIds(desired.members, observed) }),
		...clusterFields(observed),
		// `plan.rollout` is set only if members are held back, and this step then cannot complete the upgrade.
		minorUpgrade: plan.upgrade?.minor === true && plan.rollout === undefined,
	};
};
const unconfirmedChangesTask = (input) => {
	const task = rollingRestartTask(input);
	return {
		...task,
		// The engine rolls back members that need a change. A held-back member must not keep new files either.
		members: task.members.map((member) => ({
			...member,
			needsChange: member.needsChange || isHeldBack(input.plan, member.name),
		})),
		...((0,plan_plan/* bringsMembersBack */.U1)(input.plan) ? { kind: 'renew' } : {}),
	};
};
const renewalTask = ({ desired: { members }, observed, }, renewals) => ({
	members: members.map((member) => {
		const { name } = member;
		const renewal = renewals.find((item) => item.member === name);
		return {
			name,
			isVoter: isVoter(observed, member),
			version: '',
			needsChange: renewal !== undefined,
			wasDown: (0,state_hosts/* isMemberDown */.R)(observed, member),
			isCertRejected: renewal?.cutOff ?? false,
			unconfirmed: hasUnconfirmedChangeOn(observed, name),
			...outdatedListField(observed, name),
		};
	}),
	kind: 'renew',
	ignoredMemberIds: otherListedIds(members, observed),
	...clusterFields(observed),
});
const defragmentTask = ({ desired: { members }, observed }, items) => ({
	members: members.map((member) => ({
		name: member.name,
		isVoter: isVoter(observed, member),
		version: '',
		needsChange: items.some((item) => item.member === member.name),
		...outdatedListField(observed, member.name),
	})),
	kind: 'defragment',
	...clusterFields(observed),
});
const memberTask = ({ desired, observed }, kind, { staying, changing }) => {
	const { version } = desired.release;
	// During a version change, new members get the oldest version, and the others keep the one that they run.
	const stayingVersion = observed.cluster?.statuses?.some((status) => status.version !== version)
		? ''
		: version;
	return {
		members: [
			...staying.map((member) => ({
				name: member.name,
				isVoter: isVoter(observed, member),
				version: stayingVersion,
				needsChange: false,
				...outdatedListField(observed, member.name),
			})),
			...changing.map(({ member, ...joinOrLeave }) => ({
				name: member.name,
				...joinOrLeave,
				isVoter: kind !== 'join' && isVoter(observed, member),
				version: kind === 'join' ? (0,adopted/* versionAtJoin */.er)((0,state_hosts/* hostOf */.w)(observed, member), version) : stayingVersion,
				needsChange: true,
				// A joining member starts with empty data, so its member list cannot be outdated.
				...(kind === 'join' ? {} : outdatedListField(observed, member.name)),
			})),
		],
		kind,
		...clusterFields(observed),
	};
};
const clusterFields = (observed) => ({
	clusterId: observed.cluster?.clusterId ?? '',
	membersNearQuota: (0,risks/* membersNearQuota */.oq)(observed),
	minorUpgrade: false,
});
const processAtPlanField = (observed, name) => {
	const { mainPid: pid, restarts } = (0,state_hosts/* hostOf */.w)(observed, { name }).service;
	return { processAtPlan: { pid, restarts } };
};
const outdatedListField = (observed, name) => (0,outdated_list/* membersWithOutdatedList */.Y)(observed).some(({ member }) => member === name)
	? { hasOutdatedMembership: true }
	: {};
const isVoter = ({ cluster }, { peerUrl }) => (cluster && (0,member_list/* findListedMember */.TB)(cluster, peerUrl))?.isLearner !== true;
const hasUnconfirmedChangeOn = ({ hosts }, name) => hosts.some(({ member, unconfirmed }) => member === name && unconfirmed === true);

;// CONCATENATED MODULE: ./src/apply/stages/finish-turns.ts








const removedMembers = ({ observed }) => (0,unfinished_turns/* recordedTurns */.d)(observed).flatMap(({ member: name, act, removal }) => act === 'remove' && removal
	? (0,moved_members/* memberOfListEntry */.oi)({
		id: removal.id,
		name,
		peerUrls: [],
		clientUrls: [removal.endpoint],
		isLearner: false,
	})
	: []);
const finishTurns = (items, context, afterEach) => {
	const { desired, observed } = context;
	// Only responding members are checked, because a later stage may add or repair the others.
	const checked = (0,cluster_desired/* stayingAndLeavingMembers */.KB)(desired).filter(({ name }) => observed.cluster?.statuses?.some(({ member }) => member === name));
	// With no items, this task changes no member and only lists the members to check.
	const task = defragmentTask({ desired: { ...desired, members: checked }, observed }, []);
	const members = items.map(({ member }) => member);
	const engine = defineEngine((state) => finishEarlierTurns(state, members, async (member) => afterEach?.(state, member)));
	const isDefrag = desired.operation === 'defrag';
	return context.runEngine(isDefrag ? task : { ...task, kind: desired.operation === 'reboot' ? 'reboot' : 'restart' }, withDependentUnitChecks(context, engine), isDefrag ? DEFRAGMENT_RULES : DEFAULT_RULES, { checked, down: removedMembers(context) });
};

var host_restore = __webpack_require__(30132);
var staged_files = __webpack_require__(33296);
var stored_snapshots = __webpack_require__(219);
var planners = __webpack_require__(27191);
var apply_context = __webpack_require__(98655);
;// CONCATENATED MODULE: ./src/host/loaded-files.ts



const recordArguments = ({ layout: { serviceName } }, paths) => [
	`${cluster_paths/* STATE_DIR */.e$}/${serviceName}`,
	serviceName,
	cluster_paths/* UNIT_DIR */.vC,
	...paths,
];
const recordLoadedFiles = async (site, paths) => {
	await (0,run_script/* runScript */.j3)(site, {
		label: 'record the checksums of the loaded files',
		script: scripts.sh['record-loaded'],
		args: recordArguments(site, paths),
		timeoutMs: 15_000,
	});
};
const finishBootstrap = async (site, paths) => {
	const marker = (0,cluster_paths/* bootstrapMarkerPath */.iI)(site.layout.serviceName);
	await (0,run_script/* runScript */.j3)(site, {
		label: `remove ${marker} and record the loaded files`,
		script: scripts.sh['finish-bootstrap'],
		args: [marker, ...recordArguments(site, paths)],
		timeoutMs: 30_000,
		what: `cannot remove ${marker}`,
	});
};

var as_member = __webpack_require__(2831);
var files = __webpack_require__(73285);
;// CONCATENATED MODULE: ./src/host/adopted-pairs.ts





const stageReplacementPairs = async (site, etcdProcess, pairs, roots = staged_files/* HOST_DIRS */.wL) => {
	const stateDir = (0,staged_files/* memberStateDir */.lH)(site.layout, roots);
	const file = (name, content) => (0,files/* rootOnlyFile */.Xp)(`${stateDir}/next/${name}`, content);
	await (0,files/* putFiles */.po)(site, [
		...pairs.flatMap(({ role, privateKeyPem, certificatePem }) => [
			file(`${role}.key`, privateKeyPem()),
			file(`${role}.crt`, certificatePem),
		]),
		file('pairs', pairs.map((pair) => `${pair.role}\t${pair.keyPath}\t${pair.certificatePath}\n`).join('')),
	]);
	await (0,run_script/* runScript */.j3)(site, {
		label: 'check the paths of its key and certificate',
		script: scripts.sh['check-pairs'],
		args: [stateDir, ...(0,as_member/* processArguments */.mh)(etcdProcess)],
		timeoutMs: 90_000,
		what: 'cannot replace its key and certificate',
		state: 'the running member is untouched',
		failures: ({ stderr }) => ({
			...(0,staged_files/* lockFailures */.x2)(stateDir),
			21: {
				why: stderr.trim().split('\n')[0] || 'one of them is not a regular file',
				next: 'correct that, or set layout to own',
			},
		}),
	});
};

var certificates = __webpack_require__(39175);
;// CONCATENATED MODULE: ./src/host/check-key-pair.ts


const tryKeyAndCertificate = async (site, { etcd, caPem, certificatePem, privateKeyPem }, tempDir = `${cluster_paths/* SCRATCH_DIR_PREFIX */.Mq}-${site.layout.serviceName}`) => {
	const parts = [caPem, certificatePem, ...(privateKeyPem ? [privateKeyPem()] : [])].map((text) => Buffer.from(text));
	const { code, stdout, stderr } = await site.run({
		label: 'check the key and certificate with etcd',
		script: scripts.sh['check-key-pair'],
		args: [
			tempDir,
			etcd,
			etcd.replace(/etcd$/, 'etcdctl'),
			site.layout.serviceUser,
			privateKeyPem ? '' : (0,cluster_paths/* tlsFilePaths */.kT)(site.layout).serverKey,
			...parts.map(({ length }) => String(length)),
		],
		stdin: Buffer.concat(parts),
		timeoutMs: 60_000,
	});
	if (code !== 0)
		return { kind: 'untried', why: stderr.trim().split('\n').at(-1) || `exit status ${code}` };
	return stdout.trim() === 'accepted' ? { kind: 'accepted' } : { kind: 'refused', output: stderr };
};

;// CONCATENATED MODULE: ./src/apply/check-key-pair.ts
/*
 * Go's TLS rejects certificates that OpenSSL accepts, and its rules differ between releases. So each
 * certificate is tested with the etcd binary that will use it, in a temporary etcd on the host
 * (host/check-key-pair.ts). If that test cannot run, the run continues: a restart or renewal that fails is
 * still rolled back.
 */







const requireEtcdAcceptsNewPair = async (context, host, pair, setup) => {
	const { say } = context;
	const { member, site } = host;
	const result = await tryPair(site, pair, setup);
	if (result.kind === 'accepted')
		return context.debug(`${member.name}: etcd accepts its new certificate, checked in ${result.took}`);
	if (result.kind === 'untried')
		return say(`${member.name}: could not check whether etcd accepts its new certificate: ${result.why}`);
	throw new src_failure/* Failure */.HR({
		what: 'etcd rejects its new certificate',
		where: (0,run_script/* describeHost */.Ys)(site),
		why: result.why,
		next: adviceOnNewPair(result.why),
	});
};
const adviceOnNewPair = (why) => {
	if (why.includes('not authorized to sign for this name') || why.includes('constraint'))
		return 'remove the names that the CA may not sign for from certificate-sans and hosts, or use another CA';
	if (why.includes('not yet valid'))
		return CLOCK_ADVICE;
	return "use a CA whose certificates Go's TLS library accepts";
};
const CLOCK_ADVICE = 'synchronise the clocks of that host and this machine (NTP)';
const requireEtcdAcceptsCurrentPair = async (context, host, { release, caChanges }) => {
	const { desired, observed, plan, fileProvider, say } = context;
	const { member, site } = host;
	const files = observed.hosts.find((seen) => seen.member === member.name)?.files;
	// An earlier stage may have replaced the certificate that was observed.
	const certificatePem = (0,stage/* membersIn */.Jp)(plan.stages, 'certificates').includes(member.name)
		? (await fileProvider.certificateFor(member)).certificatePem
		: files?.serverCertificate?.text;
	if (certificatePem === undefined)
		return;
	const { caPem } = desired.certificates;
	const etcd = `etcd ${desired.release.version}${caChanges ? ' with the new ca-cert' : ''}`;
	const after = await tryPair(site, { certificatePem }, { release, caPem });
	if (after.kind === 'accepted')
		return context.debug(`${member.name}: ${etcd} accepts the member's current certificate, checked in ${after.took}`);
	if (after.kind === 'rejected') {
		// The temporary etcd also rejects pairs that a real one can use, such as one without 127.0.0.1. The
		// change is to blame only if the same test passes without it.
		const before = await tryPair(site, { certificatePem }, { caPem: files?.ca?.text ?? caPem });
		if (before.kind === 'accepted') {
			throw new src_failure/* Failure */.HR({
				what: `${etcd} rejects the member's current certificate`,
				where: (0,run_script/* describeHost */.Ys)(site),
				why: after.why,
				state: 'no member was restarted for this change',
				next: after.why.includes('not yet valid') ? CLOCK_ADVICE : CURRENT_PAIR_ADVICE,
			});
		}
	}
	say(`${member.name}: could not check whether ${etcd} accepts the member's current certificate: ${after.why}`);
};
const CURRENT_PAIR_ADVICE = 'if the problem is in the CA, correct ca-cert; otherwise reissue the certificates first: deploy with the current version and ca-cert and another certificate-key';
const tryPair = async (site, pair, { release, caPem }) => {
	const start = performance.now();
	const result = await tryKeyAndCertificate(site, { etcd: etcdBinary(site.layout, release), caPem, ...pair });
	if (result.kind === 'accepted')
		return { kind: 'accepted', took: (0,format/* formatDuration */.a3)(performance.now() - start) };
	if (result.kind === 'untried')
		return result;
	const why = (0,exit_reason/* whyKeyPairRejected */.Gh)(result.output);
	return why === ''
		? { kind: 'untried', why: 'the temporary etcd did not answer' }
		: { kind: 'rejected', why };
};

;// CONCATENATED MODULE: ./src/apply/installer.ts











const issueAdoptedPairs = ({ desired, observed, fileProvider, startedAt }, member) => Promise.all((0,certificates/* adoptedRenewal */.Y)((0,request/* withLayouts */.E)(desired), (0,state_hosts/* hostOf */.w)(observed, member), observed.hosts, startedAt).pairs.map(async ({ role, key, certificate, request }) => ({
	role,
	keyPath: key.path,
	certificatePath: certificate.path,
	...(await fileProvider.issue(member, request)),
})));
const OWN = {
	prepareForRelease: async () => { },
	awaitBeforeActivation: async () => { },
	issueNewPairs: async ({ fileProvider }, member) => {
		const pair = await fileProvider.certificateFor(member);
		return { server: pair, peer: pair };
	},
	stageWithNewPairs: async (context, host, files, use) => {
		const pair = await context.fileProvider.certificateFor(host.member);
		await requireEtcdAcceptsNewPair(context, host, pair, use);
		await (0,staged_files/* stageNext */.cT)(host.site, { ...files, pair });
	},
	testCurrentPair: requireEtcdAcceptsCurrentPair,
	filesReadAtStart: ({ layout }) => [(0,cluster_paths/* tlsFilePaths */.kT)(layout).ca],
};
const ADOPTED = {
	prepareForRelease: files/* ensureDirectories */.m5,
	// A later run rewrites the drop-in only while the member still has another release.
	awaitBeforeActivation: (unitWritten) => unitWritten,
	issueNewPairs: async (context, member) => Object.fromEntries((await issueAdoptedPairs(context, member)).map((pair) => [pair.role, pair])),
	stageWithNewPairs: async (context, { member, site }, files) => {
		await (0,staged_files/* stageNext */.cT)(site, files);
		const runAs = (0,as_member/* clientToolsOf */.KS)(site)?.process ?? site.discovery?.process;
		if (runAs === undefined)
			throw new Error(`the user of ${member.name} is not known`);
		const pairs = await issueAdoptedPairs(context, member);
		const distinct = new Map(pairs.map((pair) => [`${pair.keyPath}\t${pair.certificatePath}`, pair]));
		await stageReplacementPairs(site, runAs, [...distinct.values()]);
	},
	testCurrentPair: async () => { },
	filesReadAtStart: ({ member, layout }, { hosts }) => {
		const config = hosts.find((host) => host.member === member)?.adopted?.config?.path ?? '';
		return [...new Set([...(0,cluster_paths/* caFilePaths */.d)(layout), config, (0,cluster_paths/* overridePaths */.zY)(layout).config])].filter(Boolean);
	},
};
const installerFor = ({ layout }) => (layout.adopted ? ADOPTED : OWN);
const installRelease = async (context, host) => {
	const { layout } = host.site;
	await installerFor(host.site).prepareForRelease(host.site);
	const release = await sendRelease(context, host);
	await (0,host_release/* activateRelease */.jD)(host.site, { binDir: layout.binDir, ...release });
};

;// CONCATENATED MODULE: ./src/apply/record-loaded.ts




const recordWhatMembersLoaded = async (stages, context) => {
	// The stage `confirm` has already written the record, with the command that removes the bootstrap marker.
	const recorded = (0,stage/* membersIn */.Jp)(context.plan?.stages ?? [], 'confirm');
	const running = (0,stage/* membersIn */.Jp)(stages, 'verify', 'join').filter((member) => !recorded.includes(member));
	await Promise.all(context.hosts
		.filter(({ site }) => running.includes(site.member))
		.map(({ site }) => recordLoadedFiles(site, installerFor(site).filesReadAtStart(site, context.observed)).catch((error) => context.debug((0,src_failure/* errorSentence */.O8)(error)))));
};

var data = __webpack_require__(68160);
var host_service = __webpack_require__(39609);
var changes = __webpack_require__(51766);
var file_ownership = __webpack_require__(58399);
var retired_units = __webpack_require__(95747);
var bootstrap_marker = __webpack_require__(88738);
var message = __webpack_require__(9568);
var percentiles = __webpack_require__(17947);
;// CONCATENATED MODULE: ./src/apply/disk.ts




const SLOW_MS = 10;
const startDiskCheck = ({ desired }, { member, site }) => {
	const { maxFsyncMs } = desired;
	const measure = () => (0,data/* measureSyncTimes */.WR)(site).then((times) => ({ ok: true, value: (0,percentiles/* percentilesOf */.i)(times) }), (error) => ({ ok: false, reason: (0,src_failure/* errorClause */.Y7)(error) }));
	let latest = measure();
	const confirm = async (isBad) => {
		if (isBad(await latest))
			latest = measure();
		return latest;
	};
	return {
		enforceLimit: async () => {
			if (maxFsyncMs === undefined)
				return;
			const isRefused = (measured) => !measured.ok || measured.value.p99 > maxFsyncMs;
			const measured = await confirm(isRefused);
			if (!isRefused(measured))
				return;
			throw new src_failure/* Failure */.HR({
				what: measured.ok
					? 'its disk is too slow for a member'
					: 'the speed of its disk could not be measured',
				where: member.name,
				why: `${describe(measured)}, and max-fsync is ${formatMs(maxFsyncMs)}`,
				next: 'put data-dir, or only wal-dir, on a faster disk, or raise max-fsync',
			});
		},
		result: async () => ({ member: member.name, measured: await confirm(isSlow) }),
	};
};
const reportDisks = async ({ detail, warn }, checks) => {
	const results = await Promise.all(checks.map((check) => check.result()));
	for (const { member, measured } of results)
		if (!isSlow(measured))
			detail(`${member}: ${describe(measured)}`);
	const slow = results.filter(({ measured }) => isSlow(measured));
	if (slow.length === 0)
		return;
	const times = slow.flatMap(({ measured }) => (measured.ok ? `${Math.ceil(measured.value.p99)} ms` : []));
	warn((0,message/* ofMember */.mB)(slow.map(({ member }) => member).join(', '), `a write of etcd's log takes ${times.join(', ')} (p99): above ${SLOW_MS} ms, load can trigger leader elections; wal-dir puts the log on a faster disk`));
};
const checkDisk = async (context, host) => {
	const check = startDiskCheck(context, host);
	await check.enforceLimit();
	await reportDisks(context, [check]);
};
const isSlow = (measured) => measured.ok && measured.value.p99 > SLOW_MS;
const describe = (measured) => measured.ok
	? `its disk takes ${formatMs(measured.value.p50)} (p50), ${formatMs(measured.value.p99)} (p99) for a write of etcd's log`
	: measured.reason;
const formatMs = (ms) => `${Number(ms.toPrecision(2))} ms`;

var cluster_addresses = __webpack_require__(52718);
var host_session = __webpack_require__(87955);
var tls = __webpack_require__(30979);
var poll = __webpack_require__(99136);
var api_etcdctl = __webpack_require__(50322);
var settings_settings = __webpack_require__(42445);
;// CONCATENATED MODULE: ./src/etcd/settings/initial-check.ts
/*
 * etcd's initial check for corruption. A member asks each peer in turn for a hash, after it has opened its
 * peer port and before it answers there (server/embed/etcd.go, StartEtcd). So members that start together
 * wait for each other, one request timeout for each peer. kubespray enables the check.
 */


const isSetAndNotFalse = (value) => value !== undefined && !/^(?:0|f|false)$/i.test(value);
const runsInitialCorruptCheck = ({ etcd }, hosts) => {
	const valuesOf = (flag) => [
		...hosts.map((host) => (0,settings_settings/* unitSettings */.Ys)(host)?.get(flag).value),
		...(0,cluster_desired/* requestedFlagValues */.Jr)(etcd, flag),
	];
	return (valuesOf('experimental-initial-corrupt-check').some(isSetAndNotFalse) ||
		valuesOf('feature-gates').some((gates = '') => isSetAndNotFalse(/\bInitialCorruptCheck=(\w+)/.exec(gates)?.[1])));
};

var database = __webpack_require__(20460);
;// CONCATENATED MODULE: ./src/apply/start-queue.ts





const timeToStart = ({ desired: { health }, observed }) => health.timeoutMs +
	(observed.hosts.some(({ hasMemberData }) => hasMemberData) ? (0,database/* extraTimeToStart */.f6)(health, observed) : 0);
const newStartQueue = ({ desired, observed, signal, }) => {
	const timeoutMs = timeToStart({ desired, observed });
	let afterPrevious = () => Promise.resolve();
	return (site, start) => {
		if (signal.aborted || !runsInitialCorruptCheck(desired, observed.hosts))
			return start();
		const previousDone = afterPrevious();
		const started = previousDone.then(start);
		afterPrevious = async () => {
			await previousDone;
			const checked = started.then(() => (0,host_service/* awaitInitialCheck */.Hb)(site, timeoutMs));
			await (0,abort/* waitAtMost */._R)(Promise.allSettled([checked]), timeoutMs);
		};
		return started;
	};
};
const timeToJoin = ({ desired, observed }) => {
	const peers = runsInitialCorruptCheck(desired, observed.hosts)
		? Math.max(desired.members.length, observed.offlineData?.[0]?.members.length ?? 0) - 1
		: 0;
	return timeToStart({ desired, observed }) + peers * (0,api_etcdctl/* requestTimeoutMs */.Hl)(desired, observed.hosts);
};

;// CONCATENATED MODULE: ./src/apply/serving.ts
// Checks that members serve: after their files were corrected, and after they were started.











const correctAndCheckServing = async ({ member, site }, correct) => {
	const readSerial = () => (0,tls/* servedSerial */.C)(site, (0,cluster_addresses/* peerAddressOf */.uN)(member), (0,cluster_member/* portOf */.HM)(member.peerUrl));
	const before = await readSerial().catch(() => undefined);
	await correct();
	if (before === undefined)
		return;
	await readSerial().catch((error) => {
		if (error instanceof host_session/* OpenFailure */.B && error.kind !== 'refused')
			return;
		throw new src_failure/* Failure */.HR({
			what: `${member.name} has accepted no new connections since its file modes and owners were corrected`,
			where: member.name,
			why: (0,src_failure/* errorSentence */.O8)(error),
			state: 'it was not restarted, and no host after it was corrected',
			...(0,src_failure/* retryAfter */.P9)('check that the user that etcd runs as can read the key'),
			member: member.name,
		});
	});
};
const POLL_INTERVAL_MS = 100;
const waitUntilActive = async (context, onActive, ifLate) => {
	const { hosts, activity, signal } = context;
	const timeoutMs = timeToJoin(context);
	let waiting = hosts;
	const readState = async (host) => {
		const state = await (0,host_service/* readServiceState */.zl)(host.site, { awaitsStart: true });
		// An active member is reported even if another one is still starting, or has failed.
		if (state.activeState === 'active')
			onActive(host);
		return { host, state };
	};
	const observe = async () => {
		// `onActive` must not be called after this has thrown.
		const states = await (0,apply_context/* awaitAllThenThrowFirst */.DP)(waiting.map(readState));
		for (const { host, state } of states)
			if (hasServiceFailed(state))
				throw exitFailure(host, state);
		return (waiting = states.filter(({ state }) => state.activeState !== 'active').map(({ host }) => host));
	};
	const onWaiting = () => activity.set(`waiting for ${(0,apply_context/* namesOfHosts */.Z2)(waiting)} to join the cluster`);
	const [lateHost] = await (0,poll/* pollUntil */.g)(observe, ({ length }) => length === 0, {
		timeoutMs,
		everyMs: POLL_INTERVAL_MS,
		signal,
		onWaiting,
	});
	if (lateHost)
		throw timeoutFailure(lateHost, (0,apply_context/* namesOfHosts */.Z2)(waiting), timeoutMs).withFacts({ ...ifLate });
};
const hasServiceFailed = ({ activeState, subState }) => activeState === 'failed' || subState.startsWith('auto-restart');
const exitFailure = ({ member, site }, state) => new src_failure/* Failure */.HR({
	what: `etcd did not start`,
	where: `${member.name} (${site.target})`,
	why: `systemd reports ${state.activeState}/${state.subState}, result ${state.result || 'unknown'}`,
	next: `see the last lines of its journal (${(0,advised_command/* shell */.vf) `journalctl -u ${site.layout.serviceName}`}) in the log and fix the reported error`,
	member: member.name,
});
const timeoutFailure = ({ member, site }, names, timeoutMs) => new src_failure/* Failure */.HR({
	what: `etcd was started but did not join the cluster within ${(0,format/* formatDuration */.a3)(timeoutMs)} (health-timeout)`,
	where: names,
	next: `see the last lines of the journal (${(0,advised_command/* shell */.vf) `journalctl -u ${site.layout.serviceName}`}) in the log, and check that the peer port is open between the hosts`,
	member: member.name,
});

;// CONCATENATED MODULE: ./src/apply/stages/bootstrap.ts




















const startNewCluster = async (items, context) => {
	const { desired, detail, signal } = context;
	const starting = (0,apply_context/* hostsOfItems */.hP)(context, items);
	detail(`starting ${starting.map(({ member }) => member.name).join(', ')}`);
	const start = async (host, waitsForPort = false) => {
		const until = waitsForPort ? { listensOn: desired.etcd.peerPort } : undefined;
		await (0,host_service/* enableAndStart */.xq)(host.site, until);
		// The journal line is not awaited, because members may already be active.
		void context.audit(host, `${roll_history/* BOOTSTRAPPED_ENTRY */.xo} etcd ${desired.release.version}`);
	};
	const [first] = [...starting].sort(byPeerUrl);
	const firstStart = first && start(first, starting.length > 1);
	const startInOrder = async (host) => {
		if (host === first)
			return firstStart;
		// The others start even if the first one fails. The next run then has only one host to repair.
		await firstStart?.catch(() => undefined);
		await start(host);
	};
	await (0,apply_context/* onAllHosts */.ko)(starting, 'members that were started are left as they are', startInOrder, signal);
};
const byPeerUrl = (a, b) => (a.member.peerUrl < b.member.peerUrl ? -1 : 1);
const removeBootstrapMarkers = (items, context) => (0,apply_context/* onAllHosts */.ko)((0,apply_context/* hostsOfItems */.hP)(context, items), 'the cluster is healthy; the next run removes the bootstrap markers', ({ site }) => finishBootstrap(site, installerFor(site).filesReadAtStart(site, context.observed)), context.signal);
const fetchReleases = async (items, context) => {
	try {
		await Promise.all((0,apply_context/* itemsWithHosts */._n)(context, items).map(({ item, host }) => fetchRelease(context, host.site, item.version)));
	}
	catch (error) {
		throw (0,apply_context/* withState */.Q2)(error, context.unchangedState);
	}
};
const STARTED = 'members were started and are left as they are';
const requireWalOnceActive = async (items, context) => {
	const { say, signal } = context;
	const unitWrites = [];
	const requireWal = ({ member, site, unit }) => {
		const unitWrite = (0,files/* putUnit */.Yj)(site, unit().text);
		// The error is logged at once, because the run may go on to fail with another member's error.
		unitWrite.catch((error) => say(`${member.name}: its unit does not yet check that the data exists: ${(0,src_failure/* errorSentence */.O8)(error)}`));
		unitWrites.push(unitWrite);
	};
	try {
		const hosts = (0,apply_context/* hostsOfItems */.hP)(context, items);
		await waitUntilActive({ ...context, hosts }, requireWal);
	}
	catch (error) {
		await Promise.allSettled(unitWrites);
		if (error === signal.reason || !(error instanceof src_failure/* Failure */.HR))
			throw (0,apply_context/* withState */.Q2)(error, `the ${STARTED}`);
		const step = (0,src_failure/* nextStepOf */.Vt)(error.facts);
		throw error.withState(`the other ${STARTED}`).withFacts(step ? thenRunAgain(step) : {});
	}
	await (0,apply_context/* awaitAll */.AV)(unitWrites, { signal }).catch((error) => {
		throw (0,apply_context/* withState */.Q2)(error, `the ${STARTED}`);
	});
};
const NOTHING_STARTED = 'no member was started by this run';
const prepareHosts = async (items, context) => {
	const { hosts, fileProvider, observed, signal } = context;
	const isPlanned = ({ member }, act) => items.some((item) => item.member === member.name && item.act === act);
	const perform = async (host, act) => {
		if (isPlanned(host, act))
			await PREPARATIONS[act](context, host);
	};
	const diskChecks = new Map();
	const prepareHost = async (host) => {
		const { member, site } = host;
		const installer = installerFor(site);
		const setUp = async () => {
			await perform(host, 'create-user');
			await perform(host, 'make-directories');
			await perform(host, 'clear-failed-start');
			if (isPlanned(host, 'make-directories'))
				diskChecks.set(host, startDiskCheck(context, host));
			await perform(host, 'note-bootstrap');
		};
		let release;
		const send = withDurationLogged('send release', async () => {
			await installer.prepareForRelease(site);
			// A bootstrap is the first work after the observation, so a `bin-dir` that was missing holds no
			// release.
			const isMissing = isPlanned(host, 'note-bootstrap') && (0,state_hosts/* hostOf */.w)(observed, member).binDir?.exists === false;
			release = await sendRelease(context, host, { isMissing });
		});
		const installsCertificates = isPlanned(host, 'place-certificates');
		// The upload needs the network and key generation needs the CPU, so both run alongside the setup.
		await (0,apply_context/* awaitAll */.AV)([
			setUp(),
			...(isPlanned(host, 'install-release') ? [send(context, host)] : []),
			...(installsCertificates ? [fileProvider.certificateFor(member).then(() => undefined)] : []),
		], { where: member.name, signal });
		// The unit is written after the disk check: the next run skips the check on a host that has its files.
		const writeUnit = async () => {
			await diskChecks.get(host)?.enforceLimit();
			await perform(host, 'remove-old-unit');
			await perform(host, 'write-unit');
		};
		const unitWritten = writeUnit();
		const activate = async () => {
			await installer.awaitBeforeActivation(unitWritten);
			if (!release)
				return;
			const kept = (0,file_ownership/* reusableTools */.rQ)(site.layout, release.version, (0,state_hosts/* hostOf */.w)(observed, member));
			await (0,host_release/* activateRelease */.jD)(site, { binDir: site.layout.binDir, ...release }, kept);
		};
		await (0,apply_context/* awaitAll */.AV)([
			activate(),
			unitWritten,
			...(installsCertificates ? [requireEtcdAcceptsFirstPair(context, host, release)] : []),
		], { where: member.name, signal });
	};
	await (0,apply_context/* onAllHosts */.ko)(hosts, NOTHING_STARTED, prepareHost, signal);
	// Virtual machines can share a disk, so the upload to one host can slow down the others too.
	await reportDisks(context, hosts.flatMap((host) => diskChecks.get(host) ?? []));
	await (0,apply_context/* onAllHosts */.ko)(hosts, NOTHING_STARTED, (host) => perform(host, 'place-certificates'), signal);
};
const requireEtcdAcceptsFirstPair = async (context, host, release) => requireEtcdAcceptsNewPair(context, host, await context.fileProvider.certificateFor(host.member), {
	release,
	caPem: context.desired.certificates.caPem,
}).catch((error) => {
	throw (0,apply_context/* withState */.Q2)(error, 'no certificate was sent');
});
const withDurationLogged = (what, action) => (context, host) => (0,apply_context/* logDuration */.NQ)({ say: context.debug }, host, `${what}: done`, () => action(context, host));
const PREPARATIONS = {
	'create-user': withDurationLogged('create user', async (_, { site }) => {
		await (0,files/* ensureUser */.yw)(site, site.layout.serviceUser);
	}),
	'make-directories': async (_, { site }) => {
		await (0,files/* ensureDirectories */.m5)(site);
	},
	'note-bootstrap': ({ desired }, { site }) => (0,files/* writeBootstrapMarker */.sf)(site, (0,bootstrap_marker/* bootstrapMarker */.Zn)(desired)),
	'clear-failed-start': async ({ startedAt, say }, { member, site }) => {
		const paths = await (0,data/* retireRemovedMember */.aM)(site, { id: changes/* UNKNOWN_MEMBER_ID */._, at: startedAt });
		for (const path of paths)
			say(`${member.name}: the files of its failed start are kept in ${path}`);
	},
	'remove-old-unit': async ({ observed, say }, { member, site }) => {
		for (const unit of (0,retired_units/* replacedUnits */.M)(site.layout, member, (0,state_hosts/* hostOf */.w)(observed, member))) {
			const hidden = await (0,files/* removeRetiredUnit */.g7)(site, unit);
			say(`${member.name}: ${hidden ? `kept ${unit}, because it hides ${hidden}` : `removed ${unit}`}`);
		}
	},
	'place-certificates': withDurationLogged('install certificates', async ({ desired, observed, fileProvider }, { member, site }) => {
		const [ca, pair] = [desired.certificates.caPem, await fileProvider.certificateFor(member)];
		// Other software may read the same CA file, so it keeps its bytes, owner and mode.
		const keepsCa = (0,file_ownership/* hasReusableCaFile */.Wg)(site.layout, ca, (0,state_hosts/* hostOf */.w)(observed, member));
		await (0,staged_files/* putMemberFiles */.Zd)(site, keepsCa ? { pair } : { ca, pair });
	}),
	'write-unit': withDurationLogged('write unit', async (_, { site, unit }) => {
		const { text, firstStartText = text, config } = unit();
		await (0,staged_files/* putMemberFiles */.Zd)(site, { unit: firstStartText, config });
	}),
};

var restore_record = __webpack_require__(71959);
var cancel = __webpack_require__(41826);
var layout_policy = __webpack_require__(74133);
var entries = __webpack_require__(55158);
var query = __webpack_require__(79096);
var stopped = __webpack_require__(44969);
var external_node_net_ = __webpack_require__(77030);
var promises_ = __webpack_require__(58500);
var metrics_client = __webpack_require__(51149);
;// CONCATENATED MODULE: ./src/apply/query-member.ts










const NO_SESSION = 'there is no SSH connection to its host';
const UNREF = { ref: false };
const COMMAND_MS = 2000;
const PROCESS_MS = 3000;
const ANSWER_MS = 3500;
const SLOW_ANSWER_MS = 1500;
const USUAL_ANSWER_MS = 500;
const readServiceState = ({ siteOf }, { name }) => {
	const site = siteOf(name);
	return answerInTime(site && (0,staged_files/* readMemberState */._u)(site, ANSWER_MS).then((value) => ({ ok: true, value })));
};
const readMetrics = async (targets, member) => {
	const metrics = metricsClientFor(targets, member);
	return metrics && (0,metrics_client/* readMetricsPort */.V_)(metrics, COMMAND_MS, { withStart: true });
};
const metricsClientFor = ({ siteOf, metricsClientOf }, { name }) => {
	const site = siteOf(name);
	return site && (metricsClientOf?.(name) ?? (0,metrics_client/* metricsGetter */.bv)(site));
};
const checkReady = (targets, member, status) => {
	const isLearner = status.then((reported) => reported.ok && reported.value.isLearner);
	const ready = servesReads(targets, member, isLearner);
	return Promise.race([ready, isLearner.then((is) => (is ? false : ready))]);
};
const servesReads = async (targets, member, isLearner) => {
	const site = targets.siteOf(member.name);
	const metrics = metricsClientFor(targets, member);
	if (!site || !metrics) {
		const health = await queryFromOtherHosts(targets, member, query/* HEALTH */.Pg);
		return health.ok && readSucceeded(health.value);
	}
	const ready = await (0,metrics_client/* isReady */.i_)(metrics, COMMAND_MS);
	if (ready !== undefined)
		return ready;
	if (await Promise.race([isClientPortClosed(site, member), (0,promises_.setTimeout)(COMMAND_MS, false, UNREF)]))
		return false;
	if (await Promise.race([isLearner, (0,promises_.setTimeout)(USUAL_ANSWER_MS, false, UNREF)]))
		return false;
	const health = await runEtcdctlFrom(targets, member, member, query/* HEALTH */.Pg);
	return health.ok && readSucceeded(health.value);
};
const readSucceeded = ({ healthy, error }) => healthy || error.startsWith('Active Alarm');
const queryFromOtherHosts = async (targets, member, query) => {
	const others = targets.members.filter(({ name }) => name !== member.name && targets.siteOf(name));
	let answer = { ok: false, reason: NO_SESSION };
	for (const other of others) {
		answer = await runEtcdctlFrom(targets, other, member, query);
		if (answer.ok)
			return answer;
	}
	return answer;
};
const readStatus = (targets, member) => gatewayOrEtcdctl(targets.gatewayOf?.(member.name)?.status(COMMAND_MS), () => statusByEtcdctl(targets, member));
const gatewayOrEtcdctl = async (byGateway, byEtcdctl) => {
	const answer = await answerInTime(byGateway);
	return answer.ok ? answer : byEtcdctl();
};
const statusByEtcdctl = async (targets, member) => {
	const site = targets.siteOf(member.name);
	if (!site)
		return queryFromOtherHosts(targets, member, query/* STATUS */.XQ);
	const isClosed = await Promise.race([isClientPortClosed(site, member), (0,promises_.setTimeout)(COMMAND_MS, undefined, UNREF)]);
	if (isClosed)
		return { ok: false, reason: `nothing listens on ${member.clientUrl}` };
	const queryFrom = (from) => runEtcdctlFrom(targets, from, member, query/* STATUS */.XQ);
	const { members } = targets;
	const index = members.indexOf(member);
	const other = [...members.slice(index + 1), ...members.slice(0, index)].find(({ name }) => targets.siteOf(name));
	// A stalled host would cost a further timeout, and an observation must end well before a rollback timer
	// fires.
	if (isClosed === undefined && other)
		return queryFrom(other);
	const local = await queryFrom(member);
	// A timeout without a connection error means that the member is slow, so another host would do no better.
	if (local.ok || /deadline exceeded\)?$/.test(local.reason))
		return local;
	const remote = other && (await queryFrom(other));
	return remote?.ok ? remote : local;
};
const isClientPortClosed = async (site, { address, clientUrl }) => {
	// sshd would resolve a name while everything else on the connection waits.
	if ((0,external_node_net_.isIP)(address) === 0)
		return false;
	try {
		const stream = await site.openTcp(address, (0,cluster_member/* portOf */.HM)(clientUrl), ANSWER_MS);
		stream.destroy();
		return false;
	}
	catch (error) {
		return error instanceof host_session/* OpenFailure */.B && error.kind === 'refused';
	}
};
const readMemberList = async (targets, readiness) => {
	const queried = new Set();
	const lists = [];
	for (;;) {
		const source = await Promise.any(targets.members.map(async (member, index) => {
			if (queried.has(member) || !(await readiness[index]))
				throw new Error('not that one');
			return member;
		})).catch(() => undefined);
		if (!source)
			return (0,raft_members/* mostCompleteList */.ds)(lists);
		queried.add(source);
		const listed = await gatewayOrEtcdctl(targets.gatewayOf?.(source.name)?.members(COMMAND_MS), () => runEtcdctlFrom(targets, source, source, query/* MEMBERS */.kH));
		// If a member seems never to have started, another member's list may be more complete.
		if (listed.ok && listed.value.members.every(({ clientUrls }) => clientUrls.length > 0))
			return listed.value;
		if (listed.ok)
			lists.push(listed.value);
	}
};
const runEtcdctlFrom = ({ siteOf }, from, to, { command, parse }) => {
	const site = siteOf(from.name);
	const { argv } = command({ endpoint: to.clientUrl, commandTimeoutMs: COMMAND_MS });
	return answerInTime(site && (0,etcdctl/* etcdctlOn */.z$)(site)(argv, PROCESS_MS).then((result) => parse(result, to.clientUrl)));
};
const answerInTime = async (pending) => {
	if (!pending)
		return { ok: false, reason: NO_SESSION };
	const late = (0,promises_.setTimeout)(ANSWER_MS, { ok: false, reason: 'its host does not answer' }, UNREF);
	try {
		return await Promise.race([pending, late]);
	}
	catch (error) {
		return { ok: false, reason: (0,src_failure/* errorClause */.Y7)(error) };
	}
};

;// CONCATENATED MODULE: ./src/apply/stages/start.ts






















const start_POLL_INTERVAL_MS = 200;
const start_ANSWER_MS = 3000;
const KEEP_RUNNING = 'the members that were started keep running';
const startStoppedMembers = async (items, context) => {
	const { observed, say, signal } = context;
	await (0,apply_context/* onAllHosts */.ko)((0,apply_context/* itemsWithHosts */._n)(context, items), 'no member was started', ({ item, host }) => switchRelease(item, context, host), signal);
	// The members start with their existing units, whatever ports the inputs request.
	const starting = (0,apply_context/* itemsWithHosts */._n)(context, items).map(({ host }) => ({
		...host,
		member: (0,settings_settings/* atAddressIn */.nK)((0,settings_settings/* unitSettings */.Ys)((0,state_hosts/* hostOf */.w)(observed, host.member)), host.member),
	}));
	say(`starting ${(0,apply_context/* namesOfHosts */.Z2)(starting)}`);
	const startErrors = new Map();
	const enqueue = newStartQueue(context);
	await Promise.all(starting.map(async (host, index) => {
		// In a crash loop, a start would leave the process of the former release alone.
		const start = items[index]?.version === undefined ? host_service/* startStopped */.IJ : host_service/* restartService */.PE;
		try {
			await enqueue(host.site, () => start(host.site));
			void context.audit(host, 'started, because it was stopped');
		}
		catch (error) {
			signal.throwIfAborted();
			startErrors.set(host, (0,src_failure/* errorSentence */.O8)(error));
		}
	}));
	const { serving, others } = await waitUntilServing(context, starting, startErrors);
	say(`${(0,apply_context/* namesOfHosts */.Z2)(serving)} ${serving.length === 1 ? 'serves' : 'serve'} again`);
	for (const { member } of others)
		context.warn((0,message/* ofMember */.mB)(member.name, 'etcd was started and does not serve; the cluster has a quorum without it'));
};
const switchRelease = async ({ version, unit: writesUnit }, context, host) => {
	if (version === undefined)
		return;
	const { site } = host;
	const unit = host.unit();
	await (0,files/* ensureDirectories */.m5)(site);
	const release = await sendRelease(context, host, { version });
	await (0,host_release/* tryFlags */.VI)(site, { binary: etcdBinary(site.layout, release), version, flags: flagsToTry(unit) });
	await (0,host_release/* activateRelease */.jD)(site, { binDir: site.layout.binDir, ...release });
	if (writesUnit)
		await (0,staged_files/* putMemberFiles */.Zd)(site, { unit: unit.text, config: unit.config });
	await (0,entries/* reloadUnits */.rS)(site);
	await context.audit(host, `install release: ${version}`);
};
const waitUntilServing = async (context, starting, startErrors) => {
	const { desired, observed, activity, signal, startedAt } = context;
	// If the cluster already has a quorum, the following stages need every one of these members.
	const { quorum, waiting: alreadyRunning } = (0,stopped/* quorumShortfall */.nK)((0,request/* withLayouts */.E)(desired), observed, startedAt) ?? {
		quorum: starting.length,
		waiting: 0,
	};
	const observe = async () => {
		const members = await Promise.all(starting.map((host) => readStartState(host, startErrors.get(host))));
		const ended = members.filter(({ state }) => state === 'ended');
		if (alreadyRunning + members.length - ended.length < quorum)
			throw startFailure(ended, observed.cluster !== undefined);
		const running = members.filter(({ state }) => state !== 'ended').map(({ host }) => host);
		const isReady = members.every(({ state }) => state !== 'waiting');
		return { running, serving: isReady ? await servingHosts(context, running) : undefined };
	};
	const last = await (0,poll/* pollUntil */.g)(observe, ({ running, serving }) => running.length > 0 && serving?.length === running.length, {
		timeoutMs: timeToJoin(context),
		everyMs: start_POLL_INTERVAL_MS,
		signal,
		onWaiting: ({ running, serving }) => activity.set(`waiting for ${(0,apply_context/* namesOfHosts */.Z2)(running.filter((host) => !serving?.includes(host)))} to serve`),
	});
	const serving = last.serving ?? (await servingHosts(context, last.running));
	if (serving.length === 0)
		throw noQuorumFailure(context, last.running);
	return { serving, others: starting.filter((host) => !serving.includes(host)) };
};
const readStartState = async (host, startError) => {
	if (startError !== undefined)
		return { host, state: 'ended', why: startError };
	const service = await (0,host_service/* readServiceState */.zl)(host.site);
	const { activeState, subState, result } = service;
	return hasEnded(service)
		? {
			host,
			state: 'ended',
			why: `systemd reports ${activeState}/${subState}, result ${result || 'unknown'}`,
		}
		: { host, state: activeState === 'active' ? 'active' : 'waiting', why: '' };
};
const hasEnded = ({ activeState, subState }) => activeState === 'failed' || activeState === 'inactive' || subState.startsWith('auto-restart');
const servingHosts = async ({ observed, hosts: all }, hosts) => {
	const serve = await Promise.all(hosts.map(async ({ member, site }) => {
		const { binaries } = (0,state_hosts/* hostOf */.w)(observed, member);
		// The next step installs etcdctl.
		if (!binaries.etcdctl && (0,layout_policy/* policyOn */.Gn)((0,state_hosts/* hostOf */.w)(observed, member)).installsEtcdctl)
			return true;
		const queryFrom = binaries.etcdctl
			? site
			: (all.find((host) => (0,state_hosts/* hostOf */.w)(observed, host.member).binaries.etcdctl)?.site ?? site);
		const access = { endpoint: member.clientUrl, commandTimeoutMs: start_ANSWER_MS };
		const answer = await (0,query/* queryEndpoint */._L)({ run: (0,etcdctl/* etcdctlOn */.z$)(queryFrom), access }, query/* HEALTH */.Pg);
		return answer.ok && readSucceeded(answer.value);
	}));
	return hosts.filter((_, index) => serve[index]);
};
const startFailure = (ended, hasQuorum) => new src_failure/* Failure */.HR({
	what: `etcd did not start, and the ${hasQuorum ? 'run cannot continue' : 'cluster cannot serve'} without it`,
	where: (0,apply_context/* namesOfHosts */.Z2)(ended.map(({ host }) => host)),
	why: ended[0]?.why,
	state: KEEP_RUNNING,
	...thenRunAgain({
		next: `read the last lines of its journal in the log (${(0,advised_command/* shell */.vf) `journalctl -u ${ended[0]?.host.site.layout.serviceName ?? 'UNIT'}`}) and fix the reported error`,
	}),
	member: ended[0]?.host.member.name,
});
const noQuorumFailure = (context, hosts) => new src_failure/* Failure */.HR({
	what: `etcd was started but does not serve after ${(0,format/* formatDuration */.a3)(timeToJoin(context))} (health-timeout)`,
	where: (0,apply_context/* namesOfHosts */.Z2)(hosts),
	state: KEEP_RUNNING,
	...thenRunAgain({
		next: `read the last lines of the journal in the log (${(0,advised_command/* shell */.vf) `journalctl -u ${hosts[0]?.site.layout.serviceName ?? 'UNIT'}`}), and check that the peer port is open between the hosts`,
	}),
	member: hosts[0]?.member.name,
});

;// CONCATENATED MODULE: ./src/apply/stages/cancel-restore.ts
/*
 * Cancels a restore that an earlier run has left uncommitted. The records are removed last, so a run that
 * dies in between leaves the same work to the next one.
 */













const cancelRestore = async (items, context) => {
	const hosts = (0,apply_context/* itemsWithHosts */._n)(context, items).map(({ host }) => {
		const observed = (0,state_hosts/* hostOf */.w)(context.observed, host.member);
		const beforeRestore = observed.unfinishedRestore ?? { suffix: '', wasRunning: false };
		return {
			...host,
			site: {
				...host.site,
				layout: (0,cancel/* layoutOfRestore */.y)((0,request/* withLayouts */.E)(context.desired), context.observed, observed) ?? host.site.layout,
			},
			beforeRestore,
		};
	});
	await Promise.all(hosts.map((host) => requireNotCommitted(context, host)));
	await rollBackToOldCluster(context, hosts).catch((error) => {
		if (!(error instanceof src_failure/* Failure */.HR))
			throw error;
		throw error.withFacts({
			state: 'the restore is not cancelled on all hosts yet, and nothing of it is committed',
			...((0,src_failure/* nextStepOf */.Vt)(error.facts) ?? {
				next: 'run deploy with cancel-restore: true again, which continues from here',
				nextRun: (0,src_failure/* advisedRun */.oF)('deploy', { 'cancel-restore': 'true' }),
			}),
		});
	});
};
const requireNotCommitted = async ({ unchangedState }, host) => {
	const { record } = await (0,host_restore/* readRestoreHostFacts */.X0)(host.site);
	if (!(0,restore_record/* isRestoreUnfinished */.sz)(record) || record?.phase === 'begun')
		return;
	throw new src_failure/* Failure */.HR({
		what: 'the restore cannot be cancelled',
		where: host.member.name,
		why: 'this host has committed it since the plan was made',
		...unchangedState,
		next: restore_record/* FINISH_COMMITTED_RESTORE */.Cp.next,
		advice: [restore_record/* FINISH_COMMITTED_RESTORE */.Cp.advice],
		kinds: ['restore-committed'],
	});
};
const rollBackToOldCluster = async (context, hosts) => {
	const { desired, signal, warn } = context;
	const enqueue = newStartQueue(context);
	await (0,apply_context/* awaitAll */.AV)(hosts.map(async (host) => {
		await enqueue(host.site, () => (0,host_restore/* rollBackRestore */.jR)(host.site, host.beforeRestore, { keepsRecord: true }));
		void context.audit(host, roll_history/* RESTORE_CANCELLED_ENTRY */.go);
	}), { signal });
	await waitForOldMembers(context, hosts.filter(({ beforeRestore }) => beforeRestore.wasRunning));
	for (const { member, site } of context.hosts) {
		await (0,stored_snapshots/* unprotectSnapshots */.sS)(site, desired.snapshot.dir);
		await context.restoreHook('after', member).catch((reason) => {
			signal.throwIfAborted();
			warn(`after-member did not complete for ${member.name}: ${(0,src_failure/* errorSentence */.O8)(reason)}`);
		});
	}
	// Without `keepsRecord`, a second rollback removes the record.
	const removeRecord = async ({ site, beforeRestore }) => void (await (0,host_restore/* rollBackRestore */.jR)(site, { ...beforeRestore, wasRunning: false }));
	await (0,apply_context/* awaitAll */.AV)(hosts.map(removeRecord), { signal });
};
const cancel_restore_POLL_INTERVAL_MS = 200;
const waitForOldMembers = async (context, started) => {
	const isSettled = async (host) => {
		const { activeState, subState } = await (0,host_service/* readServiceState */.zl)(host.site);
		if (activeState === 'activating')
			return subState.startsWith('auto-restart');
		if (activeState !== 'active')
			return true;
		return (await servingHosts(context, [{ ...host, member: host.currentMember }])).length > 0;
	};
	await (0,poll/* pollEach */.j)(started, isSettled, {
		timeoutMs: timeToJoin(context),
		everyMs: cancel_restore_POLL_INTERVAL_MS,
		signal: context.signal,
		onWaiting: (waiting) => context.activity.set(`waiting for ${(0,apply_context/* namesOfHosts */.Z2)(waiting)} to serve`),
	});
};

var external_node_crypto_ = __webpack_require__(77598);
;// CONCATENATED MODULE: ./src/engine/swap.ts
// The steps that a rolling restart and a certificate renewal share: start the rollback timer, swap the files,
// and confirm them. apply/ssh-driver.ts runs a host script for each, such as host/sh/roll/swap.sh.






const SLACK_MS = 60_000;
const FILES_WORDING = {
	why: (cause) => causeFacts(cause).why,
	notSwapped: 'its new files could not be put in place',
	tooLate: 'its host rolled it back before it could be confirmed',
	notConfirmed: (member) => `${member} became healthy but could not be confirmed`,
	timerActs: (leftMs) => `rolls it back automatically ${leftMs > 0 ? `within ${(0,format/* formatDuration */.a3)(leftMs)}` : 'now'}`,
};
const CERTIFICATE_WORDING = {
	why: src_failure/* errorClause */.Y7,
	notSwapped: 'its new certificate could not be put in place',
	tooLate: 'its host rolled back its certificate before the new one could be confirmed',
	notConfirmed: () => 'its new certificate is served but could not be confirmed',
	timerActs: () => 'rolls back to the old certificate automatically',
};
const swapWording = ({ task }) => (task.kind === 'renew' ? CERTIFICATE_WORDING : FILES_WORDING);
const startTimerAndSwap = async (engine, member, view, beforeSwap) => {
	const { driver, policy } = engine;
	const seconds = Math.ceil((policy.timeoutMs + policy.extraStartMs + policy.soakMs + SLACK_MS) / 1000);
	const pending = {
		member,
		version: findMember(view, member)?.status?.version,
		rollbackAt: driver.now() + seconds * 1000,
	};
	pending.pid = await stepOrRollBack(engine, pending, {
		phase: 'arm',
		what: 'the rollback timer on its host could not be started',
		call: () => driver.startRollbackTimer(member, seconds),
	});
	if (engine.cancelledAt === undefined)
		await beforeSwap?.(pending);
	if (engine.cancelledAt !== undefined)
		return pending;
	await stepOrRollBack(engine, pending, {
		phase: 'swap',
		what: swapWording(engine).notSwapped,
		call: () => driver.swapFiles(member),
	});
	return pending;
};
const stepOrRollBack = async (engine, pending, { phase, what, call, wasRestarted = false }) => {
	enterPhase(engine, pending.member, phase);
	try {
		return await call();
	}
	catch (cause) {
		throw await rollBackAndExplain(engine, pending, {
			what,
			why: swapWording(engine).why(cause),
			cause,
			wasRestarted,
		});
	}
};
const confirmSwap = async (engine, pending, confirmation) => {
	const { member, rollbackAt } = pending;
	const wording = swapWording(engine);
	enterPhase(engine, member, 'confirm');
	const outcome = await sendConfirmation(engine, pending, confirmation);
	if (outcome === 'confirmed')
		return;
	if (outcome === 'reverted') {
		const state = await awaitAndDescribeRollback(engine, pending);
		throw rolloutFailure(engine, { what: wording.tooLate, member, wasTouched: true, reverted: true, state });
	}
	throw rolloutFailure(engine, {
		what: wording.notConfirmed(member),
		member,
		wasTouched: true,
		why: 'its host did not answer',
		state: `unless the confirmation reached it, its host ${wording.timerActs(rollbackAt - engine.driver.now())}`,
	});
};

;// CONCATENATED MODULE: ./src/engine/renew.ts
// Certificate renewal: replaces each member's key and certificate without a restart.












const nextRenewal = (view, task, done, unhealthy) => {
	const waiting = task.members.filter(({ name, needsChange }) => needsChange && !done.includes(name));
	if (waiting.length === 0)
		return { kind: 'finished' };
	const rejected = waiting.find(({ name, isCertRejected }) => isCertRejected === true && !isHostUnreachable(view, name));
	if (rejected)
		return { kind: 'next', member: rejected.name };
	const blocker = unhealthy.find(({ member }) => unhealthy.length > 1 || !waiting.some(({ name }) => name === member));
	if (blocker)
		return { kind: 'blocked', ...blocker };
	const toRepair = waiting.find(({ name }) => name === unhealthy[0]?.member);
	if (toRepair)
		return { kind: 'next', member: toRepair.name };
	const leader = findLeader(view)?.name;
	const next = waiting.find(({ wasDown }) => wasDown) ?? waiting.find(({ name }) => name !== leader) ?? waiting[0];
	return { kind: 'next', member: next.name };
};
const VERIFY_MS = 10_000;
const renewMember = async (engine, turn, verify) => {
	const { member } = turn;
	const { driver } = engine;
	const view = await gateBeforeRenewal(engine, turn);
	const pending = await startTimerAndSwap(engine, member, view);
	if (engine.cancelledAt === undefined && findMember(view, member)?.mainPid === 0) {
		const call = () => driver.restart(member);
		await stepOrRollBack(engine, pending, { phase: 'restart', what: `${member} could not be started`, call });
	}
	if (engine.cancelledAt !== undefined) {
		const what = `${(0,abort/* describeAbort */.e$)(engine.signal)} before it was confirmed`;
		throw await rollBackAndExplain(engine, pending, { what, wasRestarted: false });
	}
	await verifyOrRollBack(engine, turn, pending, verify);
	if (!wasCertRejected(engine, member))
		await soakOrRollBack(engine, turn, pending, view);
	const journalEntry = 'certificate renewed, without a restart';
	// A member whose old certificate was rejected needs no soak, so none is left to the next run either.
	await confirmSwap(engine, pending, { journalEntry, isSoaked: true });
	engine.finishedMembers.push(member);
	endPhase(engine, true);
};
const wasCertRejected = ({ task }, member) => task.members.some(({ name, isCertRejected }) => name === member && isCertRejected === true);
const gateBeforeRenewal = async (engine, { member, unhealthy }) => {
	enterPhase(engine, member, 'gate');
	const until = engine.driver.now() + engine.policy.timeoutMs;
	const check = wasCertRejected(engine, member) ? () => PASSED : preChangeCheck(engine, member, unhealthy);
	const { verdict, view, cancelled } = await waitFor(engine, check, { until, queryHosts: [member] });
	if (cancelled)
		throw cancelledBefore(engine, `${member} was touched`);
	if (verdict.ok && view)
		return view;
	throw rolloutFailure(engine, {
		what: `the cluster is not healthy, so the certificate of ${member} was not replaced`,
		...failedCheckFacts(verdict),
	});
};
const verifyOrRollBack = async (engine, turn, pending, verify) => {
	enterPhase(engine, turn.member, 'prove');
	const failed = await verifyWithRetries(engine, turn, pending, verify);
	if (failed === undefined)
		return;
	throw await rollBackAndExplain(engine, pending, {
		what: hadNoHandshake(failed.error)
			? 'its new certificate could not be checked'
			: 'its new certificate is rejected',
		why: (0,src_failure/* errorClause */.Y7)(failed.error),
		wasRestarted: false,
	});
};
const NO_HANDSHAKE = /connection refused|ECONNREFUSED|no route to host|unreachable|timed out/i;
const hadNoHandshake = (error) => (0,src_failure/* errorChain */.eB)(error).some((one) => one instanceof src_failure/* NoAnswer */.W_) || NO_HANDSHAKE.test((0,src_failure/* errorClause */.Y7)(error));
const verifyWithRetries = async (engine, { member, unhealthy }, pending, verify) => {
	const { driver, policy, task } = engine;
	const timeoutMs = wasCertRejected(engine, member) ? policy.timeoutMs : Math.min(VERIFY_MS, policy.timeoutMs);
	const until = Math.min(driver.now() + timeoutMs, pending.rollbackAt - ROLLBACK_MARGIN_MS);
	const peers = task.members
		.map(({ name }) => name)
		.filter((name) => name !== member && (engine.finishedMembers.includes(name) || !isUnfitAsPeer(engine, unhealthy, name)));
	// The cluster ID is empty if there was no quorum, and the client port then serves nothing.
	return retry(engine, () => verify(member, { peers, serves: task.clusterId !== '' }), {
		shouldStop: () => engine.cancelledAt !== undefined || driver.now() + policy.pollMs > until,
		wake: engine.signal,
	}).then(() => undefined, (error) => ({ error }));
};
const isUnfitAsPeer = (engine, unhealthy, name) => wasCertRejected(engine, name) || unhealthy.includes(name);
const soakOrRollBack = async (engine, { member, unhealthy }, pending, before) => {
	const { driver, policy } = engine;
	const current = findMember(before, member);
	const process = current && current.mainPid !== 0 ? { pid: current.mainPid, restarts: current.restarts } : undefined;
	enterPhase(engine, member, 'soak');
	const checkItself = steadyMemberCheck(engine, { ...memberRequirements(engine, member), process }, unhealthy);
	const checkOthers = clusterCheckExcept(engine, [member, ...unhealthy]);
	const until = Math.min(driver.now() + policy.timeoutMs + policy.soakMs, pending.rollbackAt - ROLLBACK_MARGIN_MS);
	const { verdict, view, cancelled } = await waitFor(engine, (latest, leaderIndex) => {
		const verdict = checkItself(latest, leaderIndex);
		return verdict.ok ? checkOthers(latest, leaderIndex) : verdict;
	}, { until, soakMs: policy.soakMs, queryHosts: [member], onCancel: 'finish' });
	if (verdict.ok)
		return;
	throw await rollBackAndExplain(engine, pending, {
		what: cancelled
			? `${(0,abort/* describeAbort */.e$)(engine.signal)} before it was confirmed`
			: `${member} did not stay healthy with its new certificate`,
		...(cancelled ? {} : { why: describeFailedCheck(verdict, member), blamedMember: verdict.member }),
		view,
		wasRestarted: false,
	});
};
const ignoringAlarmsAndSize = (view) => ({
	...view,
	alarms: [],
	members: view.members.map((member) => member.status ? { ...member, status: { ...member.status, dbSize: 0 } } : member),
});
const RENEW_RULES = {
	checkMember: (view, required) => checkMember(ignoringAlarmsAndSize(view), required),
	checkCluster: (view, required) => checkCluster(ignoringAlarmsAndSize(view), required),
	nextMember: nextRenewal,
};
const createRenewalEngine = (verify) => defineEngine(async (engine) => {
	await resolveUnconfirmedMembers(engine, 'continue');
	await takeTurns(engine, (turn) => renewMember(engine, turn, verify));
	await verifyAfterRenewal(engine);
	return successResult(engine);
});
const verifyAfterRenewal = async (engine) => {
	const { driver, policy, task } = engine;
	if (engine.finishedMembers.length === 0)
		return;
	enterPhase(engine, '', 'whole cluster');
	const check = (view, leaderIndex) => checkRenewed(engine, view, leaderIndex);
	const { verdict, cancelled } = await waitFor(engine, check, { until: driver.now() + policy.timeoutMs });
	if (cancelled)
		throw cancelledBefore(engine, 'the health check of the whole cluster had finished');
	if (verdict.ok)
		return;
	if (task.clusterId === '')
		return driver.say(`the new certificates are served, but ${describeFailedCheck(verdict)}`);
	throw rolloutFailure(engine, {
		what: 'the new certificates are served, but the cluster is not healthy',
		...failedCheckFacts(verdict),
	});
};
const checkRenewed = (engine, view, leaderIndex) => {
	const { task, rules } = engine;
	const hasRepaired = task.members.some(({ name, isCertRejected }) => isCertRejected === true && engine.finishedMembers.includes(name));
	if (!hasRepaired)
		return clusterCheckExcept(engine, [])(view, leaderIndex);
	for (const name of engine.finishedMembers) {
		const clusterId = task.clusterId || (findMember(view, name)?.status?.clusterId ?? '');
		const verdict = rules.checkMember(view, { ...memberRequirements(engine, name), clusterId });
		if (!verdict.ok)
			return verdict;
	}
	return PASSED;
};

;// CONCATENATED MODULE: ./src/engine/members.ts
// Membership changes: the engines (procedures) that add, move and remove members one at a time.











const members_RETRY_MS = 500;
const retryRequest = async (engine, member, { phase, what, state, send }) => {
	const { driver, policy, signal } = engine;
	enterPhase(engine, member, phase);
	const until = driver.now() + policy.timeoutMs;
	const shouldStop = () => signal.aborted || driver.now() + members_RETRY_MS > until;
	let attempts = 0;
	const call = () => send(attempts++);
	return retry(engine, call, { shouldStop, everyMs: members_RETRY_MS, wake: signal }).catch((cause) => {
		if (signal.aborted)
			throw cancelledBefore(engine, `the change of ${member} was complete; ${state}`);
		throw rolloutFailure(engine, { what, member, ...causeFacts(cause), state, cause });
	});
};
const chooseCoordinator = async (engine, member, earlierAttempts = 0) => {
	const { view } = await observe(engine, []);
	const serving = servingVoters(engine, view);
	const leader = findLeader(view)?.name;
	const others = serving
		.filter(({ name }) => name !== member)
		.toSorted((a, b) => Number(b.name === leader) - Number(a.name === leader));
	const coordinator = others[earlierAttempts % others.length] ?? serving[0];
	if (!coordinator)
		throw new Error('no voting member is healthy');
	return coordinator.name;
};
const STILL_A_LEARNER = 'it is still a learner without a vote; the next run continues with it';
const MAX_START_RETRIES = 2;
const startLearnerAndCatchUp = async (engine, member, { before, isRunning }) => {
	const { driver, policy } = engine;
	for (let retries = 0;; retries++) {
		if (!isRunning || retries > 0) {
			await retryRequest(engine, member, {
				phase: 'start',
				what: `${member} could not be started`,
				state: STILL_A_LEARNER,
				send: () => driver.startNewMember(member),
			});
		}
		enterPhase(engine, member, 'catch up');
		// Copying takes longer for a larger database.
		const busyMs = (0,cluster_sizes/* timeForDatabase */.eH)(findLeader(before)?.status?.dbSize ?? 0);
		const waited = await waitFor(engine, learnerCheck(engine, member), {
			until: driver.now() + busyMs + policy.timeoutMs,
			queryHosts: [member],
		});
		if (waited.verdict.ok)
			return;
		if (waited.cancelled)
			throw cancelledBefore(engine, `${member} had caught up; ${STILL_A_LEARNER}`);
		if (hasExited(waited) && retries < MAX_START_RETRIES)
			continue;
		const isCopying = waited.verdict.condition === 'caught up';
		const why = await whyUnhealthy(engine, member, waited.verdict.reason, waited.view);
		throw rolloutFailure(engine, {
			what: `${member} did not catch up with the others`,
			member,
			why,
			skipJournal: true,
			state: STILL_A_LEARNER,
			...(isCopying && waitLongerAdvice(`${member} was still copying the data`)),
		});
	}
};
const assertCaughtUp = async (engine, member) => {
	const { view, leaderIndex } = await observe(engine, []);
	const verdict = learnerCheck(engine, member)(view, leaderIndex);
	if (!verdict.ok)
		throw new Error(verdict.reason);
};
const hasExited = ({ verdict }) => !verdict.ok && verdict.isPermanent && verdict.condition === 'service runs';
const learnerCheck = (engine, member) => (view, leaderIndex) => isLearnerRejectingAuth(findMember(view, member))
	? { ok: true }
	: engine.rules.checkMember(asVoter(view, member), {
		...memberRequirements(engine, member),
		leaderIndex,
	});
const isLearnerRejectingAuth = (member) => member?.reason.includes('not supported for learner') === true;
const asVoter = (view, name) => ({
	...view,
	members: view.members.map((member) => member.name === name && member.status
		? { ...member, ready: true, status: { ...member.status, isLearner: false } }
		: member),
});
const createJoinEngine = (afterPromotion, beforePromotion) => defineEngine(async (engine) => {
	const { driver } = engine;
	await takeTurns(engine, (turn) => changeMemberWithChecks(engine, turn, async (_, { member }, view) => {
		const id = await joinMember(engine, member, view, beforePromotion);
		engine.finishedMembers.push(member);
		const logDeferred = (error) => driver.say(`${member}: left to the next run: ${(0,src_failure/* errorSentence */.O8)(error)}`);
		await afterPromotion(member).catch(logDeferred);
		await driver.audit(member, `${roll_history/* JOINED_ENTRY */.lP} as member ${id}`).catch(logDeferred);
	}));
	return successResult(engine);
});
const joinMember = async (engine, member, before, beforePromotion) => {
	const { driver } = engine;
	const id = await retryRequest(engine, member, {
		phase: 'add',
		what: `${member} could not be added to the member list`,
		state: 'the cluster is unchanged',
		send: async (attempts) => driver.addLearner(member, await chooseCoordinator(engine, member, attempts)),
	});
	engine.ids.set(member, id);
	// An earlier run may have started it, and it may have copied a lot already.
	const isRunning = findMember(before, member)?.status?.memberId === id;
	await startLearnerAndCatchUp(engine, member, { before, isRunning });
	await retryRequest(engine, member, {
		phase: 'promote',
		what: `${member} could not be promoted to a voter`,
		state: STILL_A_LEARNER,
		send: async () => {
			if (beforePromotion)
				await callKeepingCachedView(engine, () => beforePromotion(member));
			const coordinator = await chooseCoordinator(engine, member);
			await assertCaughtUp(engine, member);
			await driver.promote(member, id, coordinator);
		},
	});
	await soakNewVoter(engine, member);
	return id;
};
const soakNewVoter = async (engine, member) => {
	const check = steadyMemberCheck(engine, memberRequirements(engine, member));
	const { verdict, cancelled } = await soakMember(engine, member, { check });
	if (verdict.ok)
		return;
	if (cancelled)
		throw cancelledBefore(engine, `${member} was seen to stay healthy; it is a voter now`);
	throw rolloutFailure(engine, {
		what: `${member} was promoted to a voter but is not healthy`,
		...failedCheckFacts(verdict),
		member,
		state: 'it remains a member, and the others are unchanged',
	});
};
const createDataMoveEngine = (move) => defineEngine(async (engine) => {
	refuseDowntime(engine);
	await takeTurns(engine, (turn) => changeMemberWithChecks(engine, turn, async (_, { member }) => {
		enterPhase(engine, member, 'move');
		try {
			await move(member);
		}
		catch (cause) {
			throw rolloutFailure(engine, {
				what: `${member} could not be moved`,
				member,
				...causeFacts(cause),
				wasTouched: true,
				cause,
			});
		}
		engine.driver.rememberRestart(member);
		engine.finishedMembers.push(member);
	}));
	return successResult(engine);
});
const removeEngine = defineEngine(async (engine) => {
	await takeTurns(engine, (turn) => changeMemberWithChecks(engine, turn, removeMember));
	return successResult(engine);
});
const removeMember = async (engine, { member, unhealthy }) => {
	const { driver, task } = engine;
	const id = task.members.find(({ name }) => name === member)?.leavingId ?? '';
	await retryRequest(engine, member, {
		phase: 'remove',
		what: `${member} could not be removed from the member list`,
		state: 'unless the answer was lost, it is still a member',
		send: async (attempts) => {
			// Another member may have gone down since the last health check, especially before a retry.
			const { view, leaderIndex } = await observe(engine);
			const others = clusterCheckExcept(engine, [...unhealthy, member])(view, leaderIndex);
			if (!others.ok)
				throw new Error(others.reason);
			return driver.remove(id, await chooseCoordinator(engine, member, attempts));
		},
	});
	engine.finishedMembers.push(member);
};
const nextChange = (view, { members }, done, unhealthy) => {
	const waiting = members
		.filter(({ name, needsChange }) => needsChange && !done.includes(name))
		.map(({ name }) => name);
	if (waiting.length === 0)
		return { kind: 'finished' };
	const taskFor = (name) => members.find((member) => member.name === name);
	const unhealthyInCluster = unhealthy.filter(({ member }) => !isOutsideCluster(taskFor(member), done));
	const leader = findLeader(view)?.name;
	const next = waiting.find((name) => unhealthyInCluster.some(({ member }) => member === name)) ??
		waiting.find((name) => name !== leader) ??
		waiting[0];
	const blocker = unhealthyInCluster.find(({ member }) => member !== next && taskFor(member).leavingId === undefined);
	return blocker ? { kind: 'blocked', ...blocker } : { kind: 'next', member: next };
};
const MEMBER_RULES = { ...DEFAULT_RULES, nextMember: nextChange };

;// CONCATENATED MODULE: ./src/engine/rolling-restart.ts
// The rolling restart that applies an upgrade or new settings. `rollingRestartEngine`, at the end of this
// file, takes the members in turn (turns.ts), and `swapAndRestart` changes one member. The soak is the time
// for which a restarted member must stay healthy.



















const swapAndRestart = async (engine, turn, view) => {
	const { member } = turn;
	const target = targetVersion(engine, member);
	const why = whyCannotDowngrade(view, target);
	if (why !== undefined) {
		const next = 'run again, with allow-downgrade set to true: that prepares the data again';
		throw rolloutFailure(engine, {
			what: `${member} would not start on etcd ${target}`,
			member,
			why,
			skipJournal: true,
			next,
		});
	}
	const peerUrlChange = engine.task.members.find(({ name }) => name === member)?.peerUrlChange;
	// Changing the member list needs a quorum, which may only return with this restart.
	const hasQuorum = servingVoters(engine, view).length > 0;
	const pending = await startTimerAndSwap(engine, member, view, async (change) => {
		if (peerUrlChange && hasQuorum)
			await updatePeerUrlBeforeRestart(engine, change, peerUrlChange);
	});
	await checkBeforeRestart(engine, turn, pending);
	await stepOrRollBack(engine, pending, {
		phase: 'restart',
		what: `${member} could not be restarted`,
		call: () => engine.driver.restart(member),
		wasRestarted: true,
	});
	const required = { ...memberRequirements(engine, member), oldPid: pending.pid };
	await gateAndConfirm(engine, turn, pending, required);
	if (peerUrlChange && !hasQuorum)
		await updatePeerUrlAfterRestart(engine, member, peerUrlChange);
	engine.finishedMembers.push(member);
};
const updatePeerUrlBeforeRestart = async (engine, pending, { id, from, to }) => {
	const { member, version } = pending;
	// The old address is only worth restoring if the member served there.
	if (version !== undefined)
		pending.afterRollback = () => restoreOldAddress(engine, member, { id, from, to });
	await stepOrRollBack(engine, pending, {
		phase: 'move',
		what: 'its new address could not be written to the member list',
		call: async () => engine.driver.updatePeerUrls(id, to, await chooseCoordinator(engine, member)),
	});
};
const updatePeerUrlAfterRestart = async (engine, member, { id, to }) => retryRequest(engine, member, {
	phase: 'move',
	what: 'its new address could not be written to the member list',
	state: `it serves at ${to}, and the next run updates the member list`,
	send: async () => engine.driver.updatePeerUrls(id, to, await chooseCoordinator(engine, member)),
});
const restoreOldAddress = async (engine, member, { id, from, to }) => {
	const { driver, policy } = engine;
	const began = driver.now();
	const deadline = () => Math.min(began + policy.timeoutMs, cancelDeadline(engine, began));
	await retry(engine, async () => driver.updatePeerUrls(id, from, await chooseCoordinator(engine, member)), {
		shouldStop: () => driver.now() + policy.pollMs > deadline(),
	}).catch((error) => driver.say(`${member}: the member list still has its new address ${to}, but it can reach the others; the next run continues from there: ${(0,src_failure/* errorClause */.Y7)(error)}`));
};
const deadlineBeforeTimer = ({ policy }, { rollbackAt }) => rollbackAt - ROLLBACK_MARGIN_MS - policy.extraStartMs;
const checkBeforeRestart = async (engine, turn, pending) => {
	const { driver, policy, task } = engine;
	const what = `${turn.member} was not restarted`;
	const restartBy = deadlineBeforeTimer(engine, pending) - policy.timeoutMs - policy.soakMs;
	const until = Math.min(driver.now() + policy.timeoutMs, restartBy);
	const wait = { until, queryHosts: [turn.member] };
	// A member that was down at the start of its turn may serve again. All others must then be healthy.
	const check = (view, leaderIndex) => {
		const serves = findMember(view, turn.member)?.status !== undefined;
		const except = serves ? [turn.member] : [turn.member, ...turn.unhealthy];
		return clusterCheckExcept(engine, except)(view, leaderIndex);
	};
	const waited = await waitFor(engine, check, wait);
	const { verdict, view } = waited;
	const notRestarted = { what, wasRestarted: false };
	if (waited.cancelled)
		throw await rollBackAndExplain(engine, pending, {
			...notRestarted,
			what: `${(0,abort/* describeAbort */.e$)(engine.signal)} and ${what}`,
		});
	if (!verdict.ok)
		throw await rollBackAndExplain(engine, pending, {
			...notRestarted,
			why: describeFailedCheck(verdict),
			blamedMember: verdict.member,
		});
	const crash = findCrashBlocker(engine, turn);
	if (crash) {
		const { why, blamedMember, kinds, next, nextRun } = crash;
		const failure = await rollBackAndExplain(engine, pending, { ...notRestarted, why, blamedMember });
		throw failure.withFacts({ kinds, next, nextRun });
	}
	const isLeader = view && findLeader(view)?.name === turn.member;
	if (isLeader && voterNames(task).length > 1 && turn.unhealthy.length === 0) {
		const why = 'it has become the leader again';
		throw await rollBackAndExplain(engine, pending, { ...notRestarted, why });
	}
	if (driver.now() > restartBy) {
		const why = 'its host was too slow, so not enough time was left to restart it safely';
		throw await rollBackAndExplain(engine, pending, { ...notRestarted, why });
	}
};
const gateAndConfirm = async (engine, turn, pending, required) => {
	const { driver, policy, task } = engine;
	const { member } = turn;
	const check = steadyMemberCheck(engine, required, turn.unhealthy);
	enterPhase(engine, member, 'join');
	const onPass = (at) => enterPhase(engine, member, 'soak', at);
	const until = Math.min(driver.now() + policy.timeoutMs + policy.soakMs, deadlineBeforeTimer(engine, pending));
	// Once the last member of a minor upgrade serves, the cluster may reject the old version. That member is
	// confirmed first and soaked afterwards.
	const isLast = task.minorUpgrade && remainingMembers(engine).length === 1;
	const soak = isLast ? {} : { soakMs: policy.soakMs };
	const common = { queryHosts: [member], onCancel: 'finish', onPass };
	const waited = await waitFor(engine, check, { ...common, until, awaitsStart: true, ...soak });
	if (!waited.verdict.ok)
		throw await rollBackAndExplain(engine, pending, rollbackReason(engine, member, waited));
	await requirePeersWithTls(engine, turn, pending);
	// A rollback would undo a repair, so a repaired member is compared after its turn, like the last member.
	if (!isLast && !turn.unhealthy.includes(member))
		await rollBackIfRegressed(engine, pending);
	const journalEntry = (0,roll_history/* rolloutEntry */.kM)(targetVersion(engine, member), task.members.find(({ name }) => name === member)?.changes);
	const send = () => confirmSwap(engine, pending, { journalEntry, isSoaked: !isLast });
	await (isLast ? send() : callKeepingCachedView(engine, send));
	if (!isLast)
		return markConfirmedInCache(engine, member);
	const wait = { until: driver.now() + policy.timeoutMs + policy.soakMs, soakMs: policy.soakMs };
	const soaked = await waitFor(engine, check, { ...common, ...wait });
	if (soaked.cancelled && !soaked.verdict.ok) {
		engine.finishedMembers.push(member);
		throw cancelledBefore(engine, `the soak of ${member} was over`);
	}
	if (!soaked.verdict.ok) {
		const why = await whyUnhealthy(engine, member, soaked.verdict.reason, soaked.view);
		throw rolloutFailure(engine, {
			what: `${member} did not stay healthy`,
			member,
			wasTouched: true,
			why,
			skipJournal: true,
			state: `it was not rolled back and stays on ${required.version}: the cluster moves to ${(0,cluster_version/* minorOf */.Hs)(required.version ?? '')} once its last member serves, and rejects the previous version`,
		});
	}
};
const requirePeersWithTls = async (engine, turn, pending) => {
	const { members } = engine.task;
	const { peerUrlChange } = members.find(({ name }) => name === turn.member) ?? {};
	if (!peerUrlChange || !(0,cluster_member/* isPlainUrl */.Aj)(peerUrlChange.from) || (0,cluster_member/* isPlainUrl */.Aj)(peerUrlChange.to))
		return;
	const others = members.filter(({ name }) => name !== turn.member && !turn.unhealthy.includes(name)).length;
	const call = () => requireConnectedPeers(engine, turn.member, others, pending.rollbackAt - ROLLBACK_MARGIN_MS);
	await stepOrRollBack(engine, pending, {
		phase: 'prove',
		what: PEERS_CANNOT_CONNECT,
		call,
		wasRestarted: true,
	});
};
const rollbackReason = (engine, member, waited) => {
	const { verdict, cancelled, view } = waited;
	if (cancelled)
		return { what: `${(0,abort/* describeAbort */.e$)(engine.signal)} before it was confirmed`, view };
	const why = verdict.ok ? '' : verdict.reason;
	const timeLimit = !verdict.ok && verdict.isPermanent ? '' : ` within ${describeTimeLimit(engine)}`;
	return { what: `${member} did not become healthy after its restart${timeLimit}`, why, view };
};
const rollingRestartEngine = defineEngine((engine) => restartAll(engine));
const resolveUnconfirmedEngine = defineEngine(async (engine) => {
	await resolveUnconfirmedMembers(engine, 'replan');
	return [...engine.rolledBackUnconfirmed];
});
const restartAll = async (engine) => {
	await resolveUnconfirmedMembers(engine, 'continue');
	if (remainingMembers(engine).length === 0)
		return successResult(engine);
	refuseDowntime(engine);
	await compareDataThenTakeTurns(engine, 'before the rolling restart', async (turn) => {
		if (engine.task.minorUpgrade && remainingMembers(engine).length === 1)
			await checkBeforeLastMember(engine, turn.unhealthy);
		await changeMemberWithChecks(engine, turn, swapAndRestart);
	});
	await verifyAfterRestarts(engine);
	return successResult(engine);
};
const checkBeforeLastMember = async (engine, unhealthy) => {
	const [last] = remainingMembers(engine);
	engine.driver.say(`restarting ${last} completes the upgrade: checking all members again first`);
	await waitForCluster(engine, unhealthy, `${last} was not touched: its restart would complete the upgrade, and the cluster is not stable`);
	if (unhealthy.length === 0)
		await requireSameData(engine, `before the last member`);
};
const verifyAfterRestarts = async (engine) => {
	// `false`: no soak, because each member has had one.
	await waitForCluster(engine, [], 'all members were updated, but the cluster is not healthy', false);
	await requireSameData(engine, 'after the rolling restart');
};

var storage_database = __webpack_require__(56555);
var downgrade = __webpack_require__(59854);
var snapshots = __webpack_require__(25974);
var replies = __webpack_require__(43941);
var storage_data = __webpack_require__(49830);
var scratch_member = __webpack_require__(2311);
var host_snapshot = __webpack_require__(1472);
var compare_pages = __webpack_require__(93731);
var observe_data = __webpack_require__(61506);
;// CONCATENATED MODULE: ./src/apply/snapshot.ts
/*
 * Takes snapshots, for `backup` and before a rolling restart. A snapshot is kept only once it is verified,
 * and older ones are deleted last. etcd appends a digest to the file, which is checked separately because
 * `snapshot status` ignores it (tried with 3.5.16 to 3.6.14).
 */
















const INITIAL_REVISION = 1n;
const checkSnapshotRevision = async (revision, { before, after, isCompacted }) => {
	const [actual, minimum] = [BigInt(revision), BigInt(before)];
	if (actual > BigInt(after)) {
		return { wrong: `the snapshot has revision ${revision}, but its member is only at ${after}` };
	}
	if (actual >= minimum || minimum <= INITIAL_REVISION)
		return 'right';
	if (await isCompacted())
		return 'unsure';
	return {
		wrong: `the snapshot is too old: it ends at revision ${revision}, but its member was already at ${before}`,
	};
};
const UNTOUCHED = 'no member was touched';
class TestRestoreFailure extends src_failure/* Failure */.HR {
}
const DAMAGED_KIND = 'snapshot-damaged';
const DAMAGED_ADVICE = 'the database of that member is damaged, and it would not start again either: replace that member if others are intact, and otherwise restore an earlier snapshot';
const requireTestRestoreMatches = async (snapshot) => {
	const { site, access, createScratchKeyPair, temporaryPath, status, freshness, verify, stepMs } = snapshot;
	const fail = (why, advice, kinds) => new TestRestoreFailure({
		kinds,
		what: 'the test restore of the snapshot failed',
		where: site.member,
		why,
		...advice,
		state: UNTOUCHED,
	});
	const explain = ({ why, isRejected, nextStep }) => {
		if (!isRejected) {
			const otherwise = verify === 'restore' ? { next: 'fix that, or set snapshot-verify to digest' } : (0,src_failure/* retryAfter */.P9)('fix that');
			return fail(`it could not be tested: ${why}`, nextStep ?? otherwise);
		}
		return (0,snapshots/* isDamagedSnapshotError */.M2)(why)
			? fail(`etcd does not start on it: ${why}`, { next: DAMAGED_ADVICE }, [DAMAGED_KIND])
			: fail(`etcd does not start on it: ${why}`, (0,src_failure/* retryAfter */.P9)('check the disk there (dmesg)'));
	};
	const free = await (0,host_snapshot/* queryFreeSpace */.BO)(site, (0,cluster_paths/* parentOf */.gN)(temporaryPath));
	if (free < snapshot.bytesForTest) {
		const why = `its disk has ${(0,cluster_sizes/* inMebibytes */.Ko)(free)} free, and ${(0,cluster_sizes/* inMebibytes */.Ko)(snapshot.bytesForTest)} are needed`;
		throw explain({ why, isRejected: false, nextStep: (0,src_failure/* retryAfter */.P9)('free some space there') });
	}
	const tlsPair = await createScratchKeyPair();
	const request = { path: temporaryPath, tlsPair, readTimeoutMs: stepMs, explain };
	// A compaction may have removed the snapshot's last change, but not its revision.
	const revision = (0,divergence/* highestRevision */.se)([snapshot.revision, status.revision]);
	const member = (0,observe_data/* dataSourceOn */.ZO)(site, { name: site.member, clientUrl: access.endpoint });
	// etcd exits when it reads a damaged record, so the member is read only once the temporary etcd runs.
	const compared = await (0,scratch_member/* withNewSnapshotRestored */.T0)(site, request, async (client) => {
		const ranges = await (0,observe_data/* findRanges */.GM)([{ ...member, status }]);
		if (!ranges.ok)
			return { unknown: ranges.reason };
		const run = (_, timeoutMs, digest) => (0,etcdctl/* runDigest */.sA)(site, [...client, 'txn'], timeoutMs, digest);
		const restored = { name: 'the test restore', route: { run, access } };
		return (0,compare_pages/* comparePages */.sh)([member, restored], ranges.value, { revision, isRevisionFixed: true });
	});
	if (compared.matching)
		return { verifiedRevision: revision };
	if (compared.divergence) {
		const why = compared.divergence.shownBy === 'revisions'
			? `the restored data ends at revision ${snapshot.revision}, but its member was at ${revision} and has compacted the revisions in between`
			: (0,divergence/* describeDivergence */.SB)(compared.divergence);
		throw fail(why, {
			next: 'run again, and run health, which compares all members',
			nextRun: (0,src_failure/* advisedRun */.oF)('health'),
		});
	}
	if (freshness === 'right' && compare_pages/* COMPACTED */.p5.test(compared.unknown))
		return {
			unchecked: `etcd starts on it, but its member compacted revision ${revision} before all keys were compared`,
		};
	throw fail(`its keys could not be compared with its member's: ${compared.unknown}`, src_failure/* RETRY */.p6);
};
const requireSnapshotMatchesMember = async (snapshot, after) => {
	const { site, access, temporaryPath, revision, verify } = snapshot;
	const { revision: before } = snapshot.status;
	const fail = (what, why, advice) => new src_failure/* Failure */.HR({ what, where: site.member, why, state: UNTOUCHED, ...advice });
	const valueOrThrow = (answer) => {
		if (answer.ok)
			return answer.value;
		throw fail('cannot check the snapshot against the data of its member', answer.reason, src_failure/* RETRY */.p6);
	};
	const freshness = await checkSnapshotRevision(revision, {
		before,
		after: valueOrThrow(after).revision,
		isCompacted: async () => valueOrThrow(await (0,compare_pages/* hasCompactedTo */.ei)({ run: (0,etcdctl/* etcdctlOn */.z$)(site), access }, before)),
	});
	if (typeof freshness !== 'object') {
		return verify === 'restore' || freshness === 'unsure'
			? requireTestRestoreMatches({ ...snapshot, freshness })
			: undefined;
	}
	throw fail('the snapshot does not match the data of its member', freshness.wrong, (0,src_failure/* retryAfter */.P9)(`check whether another program writes to ${(0,cluster_paths/* parentOf */.gN)((0,cluster_paths/* parentOf */.gN)(temporaryPath))} or has replaced etcdctl on that host`));
};
const readStatusOn = async (site, access) => (0,replies/* statusAnswer */.p6)(await (0,etcdctl/* runEtcdctl */.Rk)(site, (0,api_etcdctl/* endpointStatus */.WR)(access)), access.endpoint);
const MIN_SAVE_BYTES_PER_S = 1_000_000;
const SYNC_IN_PIECES_FROM_BYTES = 32 * 1024 ** 2;
const requireHealthySource = async (site, access) => {
	const answer = (0,replies/* healthAnswer */.FY)(await (0,etcdctl/* runEtcdctl */.Rk)(site, (0,api_etcdctl/* endpointHealth */.ck)(access)), access.endpoint);
	if (answer.ok && (answer.value.healthy || ONLY_NOSPACE.test(answer.value.error)))
		return;
	const why = answer.ok ? [answer.value.error, answer.value.cause].filter(Boolean).join(': ') : answer.reason;
	throw new src_failure/* Failure */.HR({
		what: 'cannot take a snapshot: its member is not healthy',
		where: site.member,
		why,
		state: UNTOUCHED,
		...(0,src_failure/* retryAfter */.P9)('bring that member back'),
		member: site.member,
	});
};
const ONLY_NOSPACE = /^Active Alarm\(s\): (?:NOSPACE ?){1,9}$/;
const searchForDamage = (snapshot) => requireTestRestoreMatches({ ...snapshot, freshness: 'right' }).catch((error) => {
	if (!(error instanceof TestRestoreFailure) || error.facts.kinds?.includes(DAMAGED_KIND))
		throw error;
	return { unchecked: `no test restore showed that etcd can read it (${error.facts.why})` };
});
const takeSnapshot = async ({ site, cleanupSite, access, createScratchKeyPair, status }, { dir, verify, reserve, pathsToDelete, compared, record: requestedRecord }, now) => {
	await requireHealthySource(site, access);
	const neededBytes = (0,cluster_sizes/* spaceForSnapshot */.QR)(status.dbSize, verify) + reserve;
	const temporaryPath = await (0,host_snapshot/* prepareSnapshot */.s5)(site, dir, neededBytes, temporary/* MARKER_DIR */.$);
	const valueOrThrow = (what, answer) => {
		if (answer.ok)
			return answer.value;
		throw new src_failure/* Failure */.HR({
			what,
			where: site.member,
			why: (0,snapshots/* withoutQuotedRecord */.gy)(answer.reason),
			state: UNTOUCHED,
			...((0,snapshots/* isDamagedSnapshotError */.M2)(answer.reason)
				? { next: DAMAGED_ADVICE, kinds: [DAMAGED_KIND] }
				: ((0,run_script/* explainStderr */.IV)(answer.reason)?.step ?? (0,src_failure/* retryAfter */.P9)('check the disk and the journal there'))),
		});
	};
	try {
		const stepMs = (0,cluster_sizes/* timeForBytes */.iR)(status.dbSize, MIN_SAVE_BYTES_PER_S);
		const save = (0,api_etcdctl/* snapshotSave */.ol)({ ...access, commandTimeoutMs: stepMs }, temporaryPath);
		const saving = status.dbSize < SYNC_IN_PIECES_FROM_BYTES
			? (0,etcdctl/* runEtcdctl */.Rk)(site, save)
			: (0,etcdctl/* saveSnapshotPaced */.rv)(site, temporaryPath, save);
		valueOrThrow('cannot save a snapshot', (0,replies/* toAnswer */.Gl)(await saving, String));
		const [checked, statusAfter] = await Promise.all([
			(0,host_snapshot/* checkSnapshot */.Po)(site, temporaryPath),
			readStatusOn(site, access),
		]);
		const { revision, hash, totalKeys } = valueOrThrow('the snapshot cannot be read back', (0,replies/* toAnswer */.Gl)(await (0,etcdctl/* runEtcdctl */.Rk)(site, (0,storage_data/* snapshotStatus */.xL)(status.version, temporaryPath)), storage_data/* parseSnapshotStatus */.C7));
		const { version } = status;
		const bytesForTest = (0,cluster_sizes/* spaceForScratch */.kM)(checked.size) + reserve;
		const snapshot = {
			site,
			access,
			createScratchKeyPair,
			temporaryPath,
			status,
			revision,
			verify,
			bytesForTest,
			stepMs,
		};
		const isCompared = compared.kind === 'same';
		const isKnownReadable = isCompared || (0,cluster_version/* compareMinors */.I2)(version, '3.6.0') >= 0;
		const { verifiedRevision, unchecked } = (await requireSnapshotMatchesMember(snapshot, statusAfter)) ??
			(isKnownReadable ? {} : await searchForDamage(snapshot));
		const name = (0,storage_data/* snapshotName */.aN)(status.clusterId, now, revision);
		const record = {
			...checked,
			...requestedRecord,
			release: version,
			proven: verifiedRevision !== undefined,
			compared: isCompared,
		};
		const { path, deleted } = await (0,host_snapshot/* storeSnapshot */.MW)(site, { dir, temporaryPath, name, pathsToDelete, record }, temporary/* MARKER_DIR */.$);
		return {
			member: site.member,
			path,
			...checked,
			revision,
			hash,
			totalKeys,
			deleted,
			proven: verifiedRevision,
			comparedWith: isCompared ? compared.members.filter((member) => member !== site.member) : [],
			unchecked: [
				...(isCompared ? [] : [`its data was not compared with another member (${compared.reason})`]),
				...(unchecked === undefined ? [] : [unchecked]),
			],
		};
	}
	catch (error) {
		const isDiscarded = await (0,host_snapshot/* discardSnapshot */.Zy)(cleanupSite, temporaryPath, temporary/* MARKER_DIR */.$);
		throw isDiscarded && error instanceof src_failure/* Failure */.HR ? error.withState('no partial file was left behind') : error;
	}
};

var answers = __webpack_require__(51286);
var wal = __webpack_require__(47348);
var host_raft_members = __webpack_require__(90217);
var current_member = __webpack_require__(68763);
;// CONCATENATED MODULE: ./src/apply/stages/save-snapshots.ts


















/*
 * Members of etcd 3.6 save raft snapshots when the cluster version goes down
 * (server/etcdserver/apply/apply.go, ClusterVersionSet). So this file enables a downgrade by one minor
 * version, and cancels it a moment later. No older etcd is started. In between, the cluster serves but
 * accepts no new members.
 */
const save_snapshots_POLL_INTERVAL_MS = 250;
const MIN_TIMEOUT_MS = 30_000;
const AFTER_CANCEL_MS = 2500;
const previousMinor = (statuses) => {
	const { major, minor } = (0,cluster_version/* parseVersion */.ot)(statuses[0]?.version ?? '') ?? { major: 3, minor: 6 };
	return (0,cluster_version/* formatVersion */.qh)({ major, minor: minor - 1, patch: 0 });
};
const raftSnapshotFailure = (facts) => new src_failure/* Failure */.HR({ what: 'not every member has saved a raft snapshot', ...facts });
const runFromAnyHost = async ({ site, others }, command) => {
	for (const from of [site, ...others]) {
		const answer = (0,replies/* toAnswer */.Gl)(await (0,etcdctl/* runEtcdctl */.Rk)(from, command), () => undefined);
		if (answer.ok || !answer.reason.includes('unknown command'))
			return answer;
	}
	return undefined;
};
const runDowngradeCommand = async (target, command) => {
	const answer = await runFromAnyHost(target, command);
	if (answer)
		return answer;
	throw new src_failure/* Failure */.HR({
		what: 'etcdctl has no command downgrade, which this change needs',
		where: [target.site, ...target.others].map(({ member }) => member).join(', '),
		why: 'it is from before 3.6, although etcd was upgraded',
		...(0,src_failure/* retryAfter */.P9)('replace etcdctl on each host with that of the running etcd release'),
	});
};
const readStatuses = (targets) => Promise.all(targets.map(({ site, access }) => readStatusOn(site, access)));
const enableBriefly = async (target, olderVersion) => {
	const answer = await runDowngradeCommand(target, (0,api_etcdctl/* downgradeEnable */.Zr)(target.access, olderVersion));
	if (answer.ok)
		return;
	throw raftSnapshotFailure({
		where: target.name,
		why: `the temporary downgrade to ${(0,cluster_version/* minorOf */.Hs)(olderVersion)} that triggers them could not be enabled: ${answer.reason}`,
		...((0,answers/* stepOnAuthenticationError */.e2)(answer.reason) ?? src_failure/* RETRY */.p6),
	});
};
const waitForClusterVersion = (context, targets, olderVersion) => waitForEachMember(context, targets, {
	what: 'the cluster version has not risen',
	doing: 'waiting for the cluster version to be updated on',
	check: async (target) => {
		const answer = await runDowngradeCommand(target, (0,api_etcdctl/* downgradeValidate */.S$)(target.access, olderVersion));
		return answer.ok ? undefined : `its cluster version does not match its release yet: ${answer.reason}`;
	},
});
const etcdPollOptions = ({ desired: { health }, signal }) => ({
	timeoutMs: Math.max(health.timeoutMs, MIN_TIMEOUT_MS),
	everyMs: save_snapshots_POLL_INTERVAL_MS,
	signal,
});
const waitForEachMember = async (context, targets, { what, doing, check }) => {
	const { activity, signal } = context;
	const pollOptions = etcdPollOptions(context);
	const reasons = new Map();
	const isDone = async (target) => {
		signal.throwIfAborted();
		return reasons.set(target, await check(target)).get(target) === undefined;
	};
	const namesOf = (some) => some.map(({ name }) => name).join(', ');
	const onWaiting = (waiting) => activity.set(`${doing} ${namesOf(waiting)}`, PROGRESS_KEY);
	const late = await (0,poll/* pollEach */.j)(targets, isDone, { ...pollOptions, onWaiting });
	activity.clear(PROGRESS_KEY);
	const why = late[0] && reasons.get(late[0]);
	if (why === undefined)
		return;
	throw raftSnapshotFailure({
		where: namesOf(late),
		why: `${why}, after ${(0,format/* formatDuration */.a3)(pollOptions.timeoutMs)} (health-timeout)`,
		...((0,answers/* stepOnAuthenticationError */.e2)(why) ?? (0,src_failure/* retryAfter */.P9)('check the journals of all members')),
		member: late[0]?.name,
	}).withFacts(what === undefined ? {} : { what });
};
const PROGRESS_KEY = 'raft snapshots';
const cancelDowngrade = async ({ desired: { health }, signal }, targets) => {
	let attempt = 0;
	const cancel = async () => {
		const target = targets[attempt++ % targets.length];
		await runFromAnyHost(target, (0,api_etcdctl/* downgradeCancel */.wI)(target.access));
		const answers = await readStatuses(targets);
		const statuses = answers.flatMap((answer) => (answer.ok ? [answer.value] : []));
		const isQuorum = statuses.length > targets.length / 2;
		if (isQuorum && statuses.every(({ downgradeTo }) => downgradeTo === undefined))
			return undefined;
		return answers.flatMap((answer) => (answer.ok ? [] : [answer.reason]))[0] ?? 'it is still enabled';
	};
	const pollOptions = {
		timeoutMs: (0,abort/* mustHurry */.AA)(signal) ? AFTER_CANCEL_MS : health.timeoutMs,
		everyMs: save_snapshots_POLL_INTERVAL_MS,
	};
	const why = await (0,poll/* pollUntil */.g)(() => cancel().catch(src_failure/* errorClause */.Y7), (reason) => reason === undefined, pollOptions);
	if (why === undefined)
		return;
	throw new src_failure/* Failure */.HR({
		what: 'a downgrade of the cluster is still enabled',
		why: `this action enabled it, and could not cancel it: ${why}`,
		state: 'the cluster keeps serving, but accepts no new members',
		next: `run again, which cancels it first, or run ${(0,advised_command/* shell */.vf) `etcdctl downgrade cancel`} on a member`,
		nextRun: {},
	});
};
const MARKERS_AFTER_CANCEL_MS = 1200;
const ALREADY_ENABLED = /downgrade job in progress/;
const saveRaftSnapshots = async (items, context) => {
	const targets = membersToQuery(context, items);
	const began = performance.now();
	const statuses = await Promise.all(targets.map(requireStatusBeforeSave));
	const committed = statuses.map(({ raftIndex }) => BigInt(raftIndex)).reduce((a, b) => (a > b ? a : b), 0n);
	const olderVersion = previousMinor(statuses);
	// After an upgrade it takes some seconds until the cluster has the new version.
	await waitForClusterVersion(context, targets, olderVersion);
	let mayBeEnabled = false;
	try {
		await Promise.all(targets.map(({ site }) => (0,files/* writeDowngradeMarker */.ZU)(site)));
		mayBeEnabled = true;
		await enableBriefly(targets[0], olderVersion);
		await waitForEachMember(context, targets, {
			doing: 'waiting for the raft snapshot of',
			check: (target) => whyNotSaved(target, committed),
		});
	}
	catch (error) {
		const enabledByOthers = error instanceof src_failure/* Failure */.HR && ALREADY_ENABLED.test(error.facts.why ?? '');
		if (mayBeEnabled && !enabledByOthers)
			await cancelDowngrade(context, targets);
		// The marker file stays on a host that cannot be reached, and the next run removes it.
		await removeDowngradeMarkers(context, targets).catch(() => undefined);
		throw (0,apply_context/* withState */.Q2)(error, 'no member was restarted, and this run left no downgrade enabled');
	}
	await cancelDowngrade(context, targets);
	await removeDowngradeMarkers(context, targets);
	// etcd rejects new members until the cluster version has risen.
	await waitForClusterVersion(context, targets, olderVersion);
	for (const { host } of (0,apply_context/* itemsWithHosts */._n)(context, items))
		void context.audit(host, 'raft snapshot saved');
	context.detail(`every member has saved a raft snapshot, in ${(0,format/* formatDuration */.a3)(performance.now() - began)}`);
};
const membersToQuery = (context, items) => items.map(({ member: name }) => {
	const { clientUrl } = hostOfMemberNamed(context, name).currentMember;
	return {
		name,
		site: withDataInUse(context, cleanupSiteOf(context, name)),
		others: items.flatMap((other) => (other.member === name ? [] : [cleanupSiteOf(context, other.member)])),
		access: { endpoint: clientUrl },
	};
});
const hostOfMemberNamed = ({ hosts }, name) => hosts.find(({ member }) => member.name === name);
const cleanupSiteOf = (context, name) => context.cleanupSites.find(({ member }) => member === name) ?? hostOfMemberNamed(context, name).site;
const withDataInUse = ({ observed }, site) => {
	const current = site.discovery ? undefined : (0,current_member/* currentMemberOn */.Pv)((0,state_hosts/* hostOf */.w)(observed, { name: site.member }));
	const dataDir = current?.holdsData ? current.dataDir : undefined;
	return dataDir?.startsWith('/') ? { ...site, layout: { ...site.layout, dataDir } } : site;
};
const removeDowngradeMarkers = async ({ signal }, hosts) => {
	const done = Promise.all(hosts.map(({ site }) => (0,files/* removeDowngradeMarker */.a7)(site)));
	await ((0,abort/* mustHurry */.AA)(signal) ? (0,abort/* waitAtMost */._R)(done, MARKERS_AFTER_CANCEL_MS) : done);
};
const requireStatusBeforeSave = async (target) => {
	const answer = await readStatusOn(target.site, target.access);
	if (answer.ok)
		return answer.value;
	throw raftSnapshotFailure({
		where: target.name,
		why: `it does not return its status (${answer.reason}), and members can save one only while all of them are up`,
		...((0,answers/* stepOnAuthenticationError */.e2)(answer.reason) ?? (0,src_failure/* retryAfter */.P9)('bring it back')),
		member: target.name,
	});
};
const whyNotSaved = async ({ site }, committed) => {
	const file = await (0,host_raft_members/* readRaftSnapshot */.qb)(site);
	const last = (file && (0,wal/* snapshotIndex */.Zz)(file)) ?? 0n;
	if (last <= committed)
		return `its newest raft snapshot ends at entry ${last}, but must be newer than entry ${committed}`;
	const members = (0,wal/* membersInSnapshot */.PA)(file);
	return members && (0,raft_members/* sameRaftMembers */.XQ)(members.raft, members.listed)
		? undefined
		: 'the members in its newest raft snapshot differ from the member list';
};

;// CONCATENATED MODULE: ./src/apply/stages/downgrade.ts
/*
 * The stages around the restarts of a downgrade by one minor version. etcd's answers to `downgrade enable`
 * and `downgrade cancel` do not confirm the result, so each stage reads the state that it needs to reach.
 */














const lowerStorageVersion = async (items, context) => {
	const { desired, observed } = context;
	const members = membersToQuery(context, items);
	const minor = (0,cluster_version/* minorOf */.Hs)(desired.release.version);
	const isByHand = (0,downgrade/* downgradeTarget */.fJ)(observed.cluster) !== undefined && !(0,cluster_observed/* hasDowngradeMarker */.x)(observed.hosts);
	const began = performance.now();
	const enableOrExplainWait = async (member) => {
		const status = await readStatusOn(member.site, member.access);
		if (!status.ok)
			return `it does not return its status (${status.reason})`;
		const { downgradeTo, storageVersion } = status.value;
		if (downgradeTo !== undefined)
			return (0,cluster_version/* minorOf */.Hs)(storageVersion) === minor ? undefined : `its storage version is still ${storageVersion}`;
		if (member !== members[0] || isByHand)
			return 'it has no downgrade enabled';
		// etcd rejects this for some seconds after an upgrade or a cancel, until the cluster version has risen.
		const answer = await runDowngradeCommand(member, (0,api_etcdctl/* downgradeEnable */.Zr)(member.access, `${minor}.0`));
		return answer.ok ? 'it has no downgrade enabled' : `etcd rejects the downgrade: ${answer.reason}`;
	};
	try {
		if (!isByHand)
			await Promise.all(members.map(({ site }) => (0,files/* writeDowngradeMarker */.ZU)(site)));
		await waitForEachMember(context, members, {
			what: `not every member has prepared its data for etcd ${minor}`,
			doing: `waiting for the storage version ${minor} on`,
			check: enableOrExplainWait,
		});
	}
	catch (error) {
		if (isByHand)
			throw (0,apply_context/* withState */.Q2)(error, 'no member was restarted');
		await cancelDowngrade(context, members);
		// The marker file stays on a host that cannot be reached, and the next run removes it.
		await removeDowngradeMarkers(context, members).catch(() => undefined);
		throw (0,apply_context/* withState */.Q2)(error, 'no member was restarted, and this run left no downgrade enabled');
	}
	for (const { host } of (0,apply_context/* itemsWithHosts */._n)(context, items))
		void context.audit(host, `storage version lowered to ${minor}`);
	const took = (0,format/* formatDuration */.a3)(performance.now() - began);
	context.say(`every member has its data in the format of etcd ${minor}, in ${took}`);
};
const withDowngradeState = (error, { plan, observed }) => {
	const isOurs = (0,cluster_observed/* hasDowngradeMarker */.x)(observed.hosts) || (0,downgrade/* downgradeTarget */.fJ)(observed.cluster) === undefined;
	const isUnderWay = (0,downgrade/* isMinorDowngrade */.ps)(plan.upgrade) && (0,stage/* membersIn */.Jp)(plan.stages, 'end-downgrade').length > 0;
	if (!(error instanceof src_failure/* Failure */.HR) || !isOurs || !isUnderWay)
		return error;
	const versions = (plan.upgrade?.from ?? []).map(({ version }) => version);
	const newest = versions.sort((a, b) => b.localeCompare(a, 'en', { numeric: true }))[0];
	const left = `the downgrade is unfinished, and a deploy with version ${newest} undoes it`;
	return error.withFacts({ state: [error.facts.state ?? [], left].flat().join('; ') });
};
const finishDowngrade = async (items, context) => {
	const members = membersToQuery(context, items);
	try {
		if ((await ensureDowngradeEnded(context, members, members.length)) !== 'unknown')
			context.say('no downgrade is enabled any more');
	}
	catch (error) {
		throw (0,apply_context/* withState */.Q2)(error, `every member runs etcd ${context.desired.release.version}`);
	}
};
const cancelLeftoverDowngrade = async (_, context) => {
	const { statuses = [], members: listed = [] } = context.observed.cluster ?? {};
	const responding = statuses.filter((status) => context.hosts.some(({ member }) => member.name === status.member));
	if ((await ensureDowngradeEnded(context, membersToQuery(context, responding), listed.length)) === 'cancelled')
		context.say('the downgrade that an earlier run had left enabled is cancelled');
};
const ensureDowngradeEnded = async (context, members, memberCount) => {
	const statuses = (await readStatuses(members)).flatMap((answer) => (answer.ok ? [answer.value] : []));
	const minors = new Set(statuses.map(({ version }) => (0,cluster_version/* minorOf */.Hs)(version)));
	// While a member is down or runs another minor, the cluster version stays.
	const isUniform = statuses.length === memberCount && minors.size === 1;
	const isEnabled = statuses.some(({ downgradeTo }) => downgradeTo !== undefined);
	if (isEnabled)
		await cancelDowngrade(context, members);
	// etcd rejects new members until the cluster version has risen.
	if (isEnabled && isUniform)
		await waitForClusterVersion(context, members, previousMinor(statuses));
	const isOn35 = minors.size === 1 && minors.has('3.5');
	const isKnownToBeOver = isOn35 ? await awaitEndByLeader(context, members, isUniform) : minors.size > 0;
	if (minors.size === 1 && (isKnownToBeOver || isUniform))
		await removeDowngradeMarkers(context, context.hosts);
	return isEnabled ? 'cancelled' : isKnownToBeOver ? 'none' : 'unknown';
};
const awaitEndByLeader = async (context, members, isUniform) => {
	const observe = () => Promise.all(members.map(({ site }) => (0,data/* readMemberPages */.VM)(site, 'quick').then(storage_database/* isDowngradeEnabledIn */.er, () => undefined)));
	const pollOptions = { ...etcdPollOptions(context), everyMs: 500 };
	const isEnabledOn = await (0,poll/* pollUntil */.g)(observe, (all) => all.includes(false) || !isUniform, pollOptions);
	if (isEnabledOn.includes(false) || !isUniform)
		return isEnabledOn.includes(false);
	if (!isEnabledOn.includes(true)) {
		context.warn("could not check that etcd has ended the downgrade: no member's database could be read");
		return false;
	}
	throw new src_failure/* Failure */.HR({
		what: 'a downgrade of the cluster is still enabled',
		why: `the leader has not ended it within ${(0,format/* formatDuration */.a3)(pollOptions.timeoutMs)} (health-timeout)`,
		state: 'the cluster keeps serving, but accepts no new members',
		...(0,src_failure/* retryAfter */.P9)('run downgrade cancel with an etcdctl of 3.6'),
	});
};

;// CONCATENATED MODULE: ./src/host/unit-migration.ts




const stageUnitMigration = async (site, { from, unit, obsolete }, roots = staged_files/* HOST_DIRS */.wL) => {
	const to = site.layout;
	const file = (name, lines) => (0,files/* rootOnlyFile */.Xp)(`${(0,staged_files/* memberStateDir */.lH)(to, roots)}/${name}`, `${lines.join('\n')}\n`);
	const paths = [roots.unitDir, to.dataDir, to.walDir, (0,cluster_paths/* tlsFilePaths */.kT)(to).serverKey];
	// Discard what an earlier run has staged.
	await (0,staged_files/* stageNext */.cT)(site, {}, roots);
	await (0,files/* putFiles */.po)(site, [
		file('next/new-unit', [unit.trimEnd()]),
		file('next/hand-over', [
			from.serviceName,
			from.serviceUser,
			to.serviceName,
			to.serviceUser,
			...paths,
			...obsolete,
		]),
		// `renamed` lets scripts find the member under its old service name until the new unit exists.
		...(from.serviceName === to.serviceName
			? []
			: [file('renamed', [from.serviceName, (0,cluster_paths/* unitPath */._c)(to, roots.unitDir)])]),
	]);
};
const rateSandbox = async (site) => {
	const command = {
		label: `rate the sandbox of ${site.layout.serviceName}`,
		script: scripts.sh['sandbox-rating'],
		args: [site.layout.serviceName],
		timeoutMs: 15_000,
	};
	const result = await site.run(command).catch(() => undefined);
	return /: (\d{1,2}\.\d [A-Z]{2,12})\b/.exec(result?.stdout ?? '')?.[1] ?? 'unknown';
};

var old_unit = __webpack_require__(28903);
;// CONCATENATED MODULE: ./src/apply/stages/new-layout.ts









const new_layout_UNTOUCHED = 'the members run as before';
const prepareNewLayout = async (items, context) => {
	const hosts = context.hosts.filter(({ member }) => items.some((item) => item.member === member.name));
	const makeDirectories = async ({ site }) => {
		await (0,files/* ensureUser */.yw)(site, site.layout.serviceUser);
		// The data keeps its owner until its member is stopped.
		await (0,files/* ensureDirectories */.m5)({ ...site, layout: { ...site.layout, dataDir: '', walDir: '' } });
	};
	await (0,apply_context/* onAllHosts */.ko)(hosts, new_layout_UNTOUCHED, makeDirectories, context.signal);
	await prepareHosts(items.filter(({ act }) => act === 'install-release' || act === 'place-certificates'), context);
};
const stageNewLayout = async ({ desired, observed }, { member, site, unit }) => {
	const [{ layout }, { release }] = [site, desired];
	const host = (0,adopted/* adoptedHostOf */.nU)(observed, member);
	await (0,host_release/* tryFlags */.VI)(site, { binary: etcdBinary(layout), version: release.version, flags: flagsToTry(unit()) });
	await stageUnitMigration(site, {
		from: (0,installation/* layoutOn */.Ob)(host, layout),
		unit: unit().text,
		obsolete: (0,old_unit/* obsoleteFiles */.jR)(host, layout),
	});
};

var external_node_fs_promises_ = __webpack_require__(51455);
var external_node_path_ = __webpack_require__(76760);
;// CONCATENATED MODULE: ./src/observe/snapshot-source.ts



const unreachedMembers = (cluster, reached, site) => cluster.members
	.filter((row) => !reached.some(({ peerUrl }) => (0,cluster_member/* hasPeerAddress */.l0)(row, peerUrl)))
	.flatMap(({ name, clientUrls: [clientUrl] }) => clientUrl === undefined ? [] : (0,observe_data/* dataSourceOn */.ZO)(site, { name, clientUrl }));
const compareSnapshotSource = async (source, members, { voters, ...options }) => {
	if (members.length < 2)
		return { unknown: voters > 1 ? 'no other member can be queried' : 'there is no other member' };
	const answers = await Promise.all(members.map(({ route }) => (0,query/* queryEndpoint */._L)(route, query/* STATUS */.XQ)));
	const own = answers[members.findIndex(({ name }) => name === source)];
	if (!own.ok)
		return { unknown: `${source}: ${own.reason}` };
	const seenIds = new Set([own.value.memberId]);
	const reasons = [];
	const serving = members.flatMap((member, index) => {
		const answer = answers[index];
		const skip = (reason) => (reasons.push(`${member.name}${reason}`), []);
		if (!answer.ok)
			return skip(`: ${answer.reason}`);
		const { clusterId, isLearner, memberId, leader } = answer.value;
		if (answer !== own && (clusterId !== own.value.clusterId || isLearner || seenIds.has(memberId)))
			return skip(' is not another voter of this cluster');
		if (answer !== own && leader === '')
			return skip(' sees no leader');
		seenIds.add(memberId);
		return [{ ...member, status: answer.value }];
	});
	return serving.length < 2 ? { unknown: reasons.join('; ') } : (0,observe_data/* compareAllKeys */.Dq)(serving, options);
};
const comparisonOfSource = (source, compared) => {
	if (compared.unknown !== undefined)
		return { kind: 'unknown', reason: compared.unknown };
	const groups = compared.divergence?.sides.map(({ members }) => members) ?? [compared.matching ?? []];
	const members = groups.find((group) => group.length > 1 && group.includes(source));
	if (members && !compared.isPartial)
		return { kind: 'same', members, keys: compared.keys };
	return {
		kind: 'unknown',
		reason: ('unread' in compared && compared.unread) || 'no other member agrees with it',
	};
};

var space = __webpack_require__(51075);
var v2_keys = __webpack_require__(29126);
var live = __webpack_require__(9159);
;// CONCATENATED MODULE: ./src/apply/stages/snapshot.ts



















const takePlannedSnapshots = async (items, context) => {
	for (const { item, host } of (0,apply_context/* itemsWithHosts */._n)(context, items)) {
		const taken = await takeAndLogSnapshot(context, host, item);
		context.record.snapshot(taken);
		const copy = await downloadSnapshot(context, host, taken);
		if (copy !== undefined)
			context.record.snapshot({ ...taken, copy });
	}
};
const comparedInTrialStart = ({ stages }) => {
	const restored = (0,stage/* membersIn */.Jp)(stages, 'restore-prove');
	return restored.length > 1 ? restored : undefined;
};
const requireSameDataAsOthers = async ({ desired, observed, hosts, plan, signal }, { member: { name }, site: sourceSite }) => {
	const { source: earlierComparison } = observed;
	if (earlierComparison)
		return earlierComparison;
	const restored = comparedInTrialStart(plan);
	if (restored)
		return { kind: 'same', members: restored };
	const joining = (0,stage/* membersIn */.Jp)(plan.stages, 'join');
	// After a restore, `observed` is about the cluster that is gone.
	const cluster = desired.operation === 'restore' ? undefined : observed.cluster;
	const reached = hosts.map(({ currentMember }) => currentMember);
	const voters = [
		...hosts
			.filter(({ member }) => !joining.includes(member.name))
			.map(({ currentMember, site }) => (0,observe_data/* dataSourceOn */.ZO)(site, currentMember)),
		...(cluster ? unreachedMembers(cluster, reached, sourceSite) : []),
	];
	const compared = await compareSnapshotSource(name, voters, { voters: voters.length, signal });
	if (compared.divergence === undefined)
		return comparisonOfSource(name, compared);
	throw new src_failure/* Failure */.HR({
		what: `cannot take a snapshot: ${divergence/* DIVERGED */.TL}`,
		why: (0,divergence/* describeDivergence */.SB)(compared.divergence),
		state: 'no member was touched',
		...divergence/* DIVERGED_STEP */.oJ,
		kinds: ['data-diverged'],
	});
};
const takeAndLogSnapshot = async (context, host, { deletes = [], keeps: earlierRetention }) => {
	const { desired, say, activity, startedAt } = context;
	const { member, currentMember, site } = host;
	const compared = await requireSameDataAsOthers(context, host);
	const access = { endpoint: currentMember.clientUrl };
	const answer = await readStatusOn(site, access);
	if (!answer.ok) {
		throw new src_failure/* Failure */.HR({
			what: 'cannot take a snapshot',
			where: member.name,
			why: answer.reason,
			state: 'no member was touched',
			...(0,src_failure/* retryAfter */.P9)('check that member'),
			member: member.name,
		});
	}
	if (desired.operation === 'restore')
		await waitForCompaction(context, host, answer.value.dbSize);
	const cleanupSite = context.cleanupSites.find((candidate) => candidate.member === member.name) ?? site;
	const { createScratchKeyPair } = context.fileProvider;
	const source = { site, cleanupSite, access, createScratchKeyPair, status: answer.value };
	activity.set(`taking a snapshot of ${member.name}, whose database has ${(0,format/* formatByteProgress */.d9)(answer.value.dbSize, undefined)}`, snapshot_PROGRESS_KEY);
	const { dir, verify, keep: count, isKeepOmitted } = desired.snapshot;
	// The snapshot's record stores `snapshot-keep`, so that a run that omits the input retains its value.
	const keep = isKeepOmitted ? earlierRetention : { count, time: startedAt.toISOString() };
	const record = { takenBy: desired.operation, ...(keep && { keep }) };
	const reserve = (0,space/* reserveBesideSnapshots */.id)((0,state_hosts/* hostOf */.w)(context.observed, member), answer.value.dbSize);
	const request = { dir, verify, reserve, compared, record, pathsToDelete: deletes.map(({ path }) => path) };
	const taken = await takeSnapshot(source, request, startedAt);
	activity.clear(snapshot_PROGRESS_KEY);
	// The last line of a backup has the path and the revision.
	if (desired.operation === 'backup')
		context.detail(`snapshot of ${taken.member}: ${taken.size} bytes`);
	else
		context.notice(`snapshot of ${taken.member}: ${taken.path}, revision ${taken.revision}, ${taken.size} bytes`);
	const when = comparedInTrialStart(context.plan) ? ' before the restored cluster accepted clients' : '';
	if (taken.comparedWith.length > 0)
		context.detail(`${taken.member} had the same data as ${taken.comparedWith.join(', ')}${when}`);
	// A single member has no other to compare with, so its skipped checks appear only in the final message.
	const hasOtherMembers = context.hosts.length > 1 || (context.observed.cluster?.members.length ?? 0) > 1;
	const report = hasOtherMembers ? context.warn : context.debug;
	for (const clause of taken.unchecked)
		report(`snapshot of ${taken.member}: ${clause}`);
	const { proven: verifiedRevision } = taken;
	if (verifiedRevision !== undefined)
		say(`the test restore had the same data as ${taken.member} at revision ${verifiedRevision}`);
	for (const { path, reason } of deletes)
		if (taken.deleted.includes(path))
			say(`${taken.member}: deleted ${path}, because ${reason}`);
	// A snapshot lacks v2 keys. The plan has already warned of that, so it is only added to the result. After a
	// restore, `observed` is about the cluster that is gone.
	const v2Warnings = desired.operation === 'restore' ? [] : (0,v2_keys/* v2KeysNotInSnapshot */.x_)(context.observed);
	return { ...taken, unchecked: [...taken.unchecked, ...v2Warnings.map(message/* renderMessage */.e4)] };
};
const snapshot_PROGRESS_KEY = 'snapshot';
const waitForCompaction = async ({ activity }, { site, currentMember }, dbSize) => {
	activity.set(`waiting for ${currentMember.name} to compact the restored data`, snapshot_PROGRESS_KEY);
	const access = { endpoint: currentMember.clientUrl, commandTimeoutMs: (0,cluster_sizes/* timeForDatabase */.eH)(dbSize) };
	await (0,etcdctl/* runEtcdctl */.Rk)(site, (0,api_etcdctl/* compactCommand */.f4)(access, '0'));
};
const downloadSnapshot = async ({ desired: { snapshot: policy }, say, warn, activity, encrypt }, { site }, { path, sha256, size }) => {
	if (policy.download === '')
		return undefined;
	await (0,external_node_fs_promises_.mkdir)(policy.download, { recursive: true });
	const isEncrypted = policy.encryptTo.length > 0;
	const to = (0,external_node_path_.join)(policy.download, `${(0,external_node_path_.basename)(path)}${isEncrypted ? '.age' : ''}`);
	const logProgress = (0,live/* makeDownloadLogger */.Dk)((0,external_node_path_.basename)(to), say);
	const onProgress = (bytes) => {
		activity.set(`copying ${(0,external_node_path_.basename)(to)}: ${(0,format/* formatByteProgress */.d9)(bytes, size)}`, snapshot_PROGRESS_KEY);
		logProgress(bytes, size);
	};
	const copy = await (0,host_snapshot/* fetchFile */.t2)(site, {
		path,
		to,
		sha256,
		size,
		onProgress,
		warn,
		encrypt: isEncrypted ? encrypt : undefined,
	});
	activity.clear(snapshot_PROGRESS_KEY);
	say(`copied to ${copy}${isEncrypted ? ', encrypted' : ''}`);
	return copy;
};

;// CONCATENATED MODULE: ./src/apply/stages/change.ts
// The stages that change a running cluster: certificate renewal, host corrections, and the rolling restart
// (`stageFilesForRestarts` uploads the new files, and `applyRollingRestart` swaps them in).

























const PEER_TEST_PATH = '/version';
const newCertificateCheck = (options) => async (name, { peers, serves }) => {
	const { sites, pairsOf } = options;
	const member = memberNamed(options, name);
	const pairs = await pairsOf(name);
	const site = sites.find((candidate) => candidate.member === name);
	if (!pairs || !site)
		throw new Error(`${name} has no new certificate, or no session`);
	const targetOf = (peer) => ({
		address: (0,cluster_addresses/* peerAddressOf */.uN)(peer),
		port: (0,cluster_member/* portOf */.HM)(peer.peerUrl),
		path: PEER_TEST_PATH,
	});
	// While TLS is being enabled, a member has its certificate before its peer port serves it.
	const hasTls = ({ peerUrl }) => !(0,cluster_member/* isPlainUrl */.Aj)(peerUrl);
	try {
		const ports = [
			[(0,cluster_addresses/* peerAddressOf */.uN)(member), member.peerUrl, hasTls(member) && pairs.peer],
			[member.address, member.clientUrl, serves && pairs.server],
		];
		for (const [address, url, pair] of ports) {
			if (!pair)
				continue;
			const port = (0,cluster_member/* portOf */.HM)(url);
			const wanted = serialOf(pair.certificatePem);
			const served = await (0,tls/* servedSerial */.C)(site, address, port);
			if (served !== wanted)
				throw new Error(`port ${port} serves the certificate with serial ${served}`);
		}
		if (!pairs.peer || !hasTls(member))
			return;
		const keyPair = { cert: pairs.peer.certificatePem, key: pairs.peer.privateKeyPem() };
		await expectHttpOk(site, targetOf(member), { ...keyPair, ca: options.caOf(name) }, `${name} itself`);
		for (const other of peers) {
			const from = sites.find((candidate) => candidate.member === other);
			const peerPair = (await pairsOf(other))?.peer;
			if (!from)
				continue;
			const ca = options.caOf(other);
			if (peerPair) {
				const theirs = { cert: peerPair.certificatePem, key: peerPair.privateKeyPem(), ca };
				await expectHttpOk(from, targetOf(member), theirs, `${other} as its peer`);
			}
			else
				await explainConnectionError((0,tls/* verifyServer */.Vz)(from, targetOf(member), ca), `${other}, which must trust it,`);
			const peer = memberNamed(options, other);
			if (hasTls(peer))
				await expectHttpOk(site, targetOf(peer), keyPair, `it as a peer of ${other}`);
		}
	}
	catch (error) {
		if (!(error instanceof host_session/* OpenFailure */.B) || error.kind !== 'prohibited')
			throw error;
		options.say(`${name}: its SSH server does not allow forwarding, so its new certificate is checked only with etcdctl on its host, not from its peers`);
	}
};
const memberNamed = ({ desired }, name) => {
	const member = desired.members.find((candidate) => candidate.name === name);
	if (!member)
		throw new Error(`there is no member ${name}`);
	return member;
};
const serialOf = (pem) => new external_node_crypto_.X509Certificate(pem).serialNumber.toLowerCase().replace(/^0+/, '');
const expectHttpOk = async (from, at, client, who) => {
	const status = await explainConnectionError((0,tls/* httpsStatus */.Eb)(from, at, client), who);
	if (status !== 200)
		throw connectionFailure(who, `GET ${at.path} at port ${at.port} answers ${status}`);
};
const connectionFailure = (who, why, cause) => new src_failure/* Failure */.HR({ what: `a new connection for ${who} failed`, why, cause });
const explainConnectionError = (connecting, who) => connecting.catch((error) => {
	throw error instanceof host_session/* OpenFailure */.B && error.kind === 'prohibited'
		? error
		: connectionFailure(who, (0,src_failure/* errorClause */.Y7)(error), error);
});
const renewCertificatesBeforeRestarts = (items, context) => renewPairs(items, context, []);
const renewCertificatesAfterRestarts = (items, context) => renewPairs(items, context, (0,stage/* membersIn */.Jp)(context.plan.stages, 'roll'));
const renewPairs = async (items, context, restarted) => {
	const { desired, cleanupSites, say } = context;
	const caOf = peerCaLookup(context, restarted);
	const renewing = (0,apply_context/* hostsOfItems */.hP)(context, items);
	const stageOne = (host) => installerFor(host.site).stageWithNewPairs(context, host, {}, { caPem: caOf(host.member.name) });
	await (0,apply_context/* awaitAllThenThrowFirst */.DP)(renewing.map((host) => (0,apply_context/* logDuration */.NQ)(context, host, 'new certificate staged', () => stageOne(host))));
	const verify = newCertificateCheck({
		desired,
		sites: cleanupSites,
		caOf,
		say,
		pairsOf: (name) => {
			const host = renewing.find(({ member }) => member.name === name);
			return host && installerFor(host.site).issueNewPairs(context, host.member);
		},
	});
	await context.runEngine(renewalTask(context, items), createRenewalEngine(verify), RENEW_RULES);
};
const peerCaLookup = ({ desired: { certificates }, observed: { hosts }, }, restarted) => (name) => {
	const host = hosts.find(({ member }) => member === name);
	const keptCa = host && !(0,layout_policy/* policyOn */.Gn)(host).setsCa && (0,installation/* peerCaOn */.U$)(host);
	return keptCa || ((restarted.includes(name) ? undefined : host?.files.ca?.text) ?? certificates.caPem);
};
const correctHosts = async (items, context) => {
	for (const { item, host } of (0,apply_context/* itemsWithHosts */._n)(context, items)) {
		const { site, unit } = host;
		const work = async () => {
			await (0,files/* ensureDirectories */.m5)(site);
			if (item.unit === true)
				await (0,files/* putUnit */.Yj)(site, unit().text);
			await (0,files/* correctKeyAndEnableService */.P3)(site);
		};
		await (0,apply_context/* logDuration */.NQ)(context, host, 'corrected', () => correctAndCheckServing(host, work));
		await context.audit(host, `correct host: ${item.reason}`);
	}
};
const pruneOldReleases = async (items, { cleanupSites, say, signal }) => {
	if (signal.aborted)
		return;
	const outcomes = await Promise.all(cleanupSites.map(async (site) => {
		const { member } = site;
		const keep = items.find((item) => item.member === member)?.keep;
		if (keep === undefined)
			return undefined;
		try {
			const deleted = await (0,host_release/* pruneReleases */.Xb)(site, keep);
			return deleted.length > 0 ? `${member}: deleted older releases: ${deleted.join(', ')}` : undefined;
		}
		catch (error) {
			return `${member}: ${(0,src_failure/* errorSentence */.O8)(error)}`;
		}
	}));
	for (const line of outcomes)
		if (line !== undefined)
			say(line);
};
const resolveUnconfirmedChanges = async (_, context) => context.record.rolledBack(await context.runEngine(unconfirmedChangesTask(context), resolveUnconfirmedEngine));
const applyRollingRestart = async (_, context) => {
	const { plan, observed, desired } = context;
	if ((0,staged_settings/* followsUnrecordedEnd */.dZ)(plan, observed, desired.etcd.args))
		await recordEndOfStagedSettings(context);
	const result = await context
		.runEngine(rollingRestartTask(context), withDependentUnitChecks(context, rollingRestartEngine))
		.catch((error) => {
		throw withDowngradeState(error, context);
	});
	context.record.rollout(result);
	if ((0,staged_settings/* endsStagedSettings */.u0)(plan, observed))
		await recordEndOfStagedSettings(context);
	if (result.rolled.length === 0)
		context.say('no member needed a restart');
};
const recordEndOfStagedSettings = (context) => Promise.all(context.hosts.map((host) => context.audit(host, roll_history/* SETTINGS_ENDED_ENTRY */.kX)));
const stageFilesForRestarts = async (items, context) => {
	await (0,apply_context/* awaitAllThenThrowFirst */.DP)((0,apply_context/* itemsWithHosts */._n)(context, items).map(({ item, host }) => (0,apply_context/* logDuration */.NQ)({ say: context.detail }, host, 'new files staged', () => stageMember(item, context, host))));
};
const stageMember = async ({ parts }, context, host) => {
	if (parts.includes('layout'))
		return stageNewLayout(context, host);
	await (0,files/* ensureDirectories */.m5)(host.site);
	const release = parts.includes('release') ? await sendRelease(context, host) : undefined;
	const caChanges = parts.includes('ca');
	const work = [stageFiles(context, host, parts, release)];
	// Staging need not wait for this test: a failure removes everything that was staged.
	if ((release || caChanges) && !parts.includes('certificate'))
		work.push(installerFor(host.site).testCurrentPair(context, host, { release, caChanges }));
	await (0,apply_context/* awaitAllThenThrowFirst */.DP)(work);
};
const stageFiles = async (context, host, parts, release) => {
	const { desired } = context;
	const { site } = host;
	const { text: unit, config } = host.unit();
	await (0,host_release/* tryFlags */.VI)(site, {
		binary: etcdBinary(site.layout, release),
		version: desired.release.version,
		flags: flagsToTry(host.unit()),
	});
	const { caPem } = desired.certificates;
	const next = {
		...(release ? { release } : {}),
		...(parts.includes('unit') ? { unit, config } : {}),
		...(parts.includes('ca') ? { ca: caPem } : {}),
	};
	if (parts.includes('certificate'))
		await installerFor(site).stageWithNewPairs(context, host, next, { release, caPem });
	else
		await (0,staged_files/* stageNext */.cT)(site, next);
};
const installTools = async (items, context) => {
	for (const { item, host } of (0,apply_context/* itemsWithHosts */._n)(context, items)) {
		await (0,apply_context/* logDuration */.NQ)(context, host, 'release installed', () => installRelease(context, host));
		await context.audit(host, `install release: ${item.reason}`);
	}
};

var status_alarms = __webpack_require__(1991);
var settings_quota = __webpack_require__(97918);
var commit_probe = __webpack_require__(31613);
;// CONCATENATED MODULE: ./src/apply/stages/defrag.ts

















const ALREADY_COMPACTED = /required revision has been compacted/;
const compactHistory = async (items, context) => {
	const newest = (0,database/* newestReportedRevision */.d)(context.observed);
	for (const [index, { host }] of (0,apply_context/* itemsWithHosts */._n)(context, items).entries()) {
		context.signal.throwIfAborted();
		const revision = newest - BigInt(items.length - 1 - index);
		if (revision > 0n)
			await compactThrough(context, host, String(revision));
	}
	context.say(`the history before revision ${newest} is gone`);
};
const compactThrough = async (context, host, revision) => {
	const { member, site } = host;
	const { observed } = context;
	const { dbSize = 0 } = observed.cluster?.statuses?.find((status) => status.member === member.name) ?? {};
	const access = { endpoint: member.clientUrl, commandTimeoutMs: (0,cluster_sizes/* timeForDatabase */.eH)(dbSize) };
	const answer = (0,replies/* toAnswer */.Gl)(await (0,etcdctl/* runEtcdctl */.Rk)(site, (0,api_etcdctl/* compactCommand */.f4)(access, revision)), () => undefined);
	if (!answer.ok && !ALREADY_COMPACTED.test(answer.reason)) {
		throw new src_failure/* Failure */.HR({
			what: 'could not confirm that the history was compacted',
			where: member.name,
			why: answer.reason,
			state: 'no member was defragmented, and the alarm NOSPACE is still raised; if the compaction has begun, etcd finishes it',
			...((0,answers/* stepOnAuthenticationError */.e2)(answer.reason) ?? src_failure/* RESUME */.IY),
			member: member.name,
		});
	}
	await context.audit(host, `compacted to revision ${revision}`);
};
const defragment = async (items, context) => {
	await context.runEngine(defragmentTask(context, items), defragmentEngine, DEFRAGMENT_RULES);
};
const disarmNoSpaceAlarm = async (items, context) => {
	const { desired, say, signal } = context;
	const hosts = (0,apply_context/* hostsOfItems */.hP)(context, items);
	const [host] = hosts;
	if (host === undefined)
		return;
	const statuses = await Promise.all(context.hosts.map(requireStatusBeforeDisarm));
	for (const [index, { dbSize, dbSizeInUse, dbSizeQuota }] of statuses.entries()) {
		const { name } = context.hosts[index].member;
		const quota = dbSizeQuota ? (0,settings_quota/* quotaFor */.Sv)(dbSizeQuota) : (0,risks/* quotaOfMember */.i)(context.observed, name);
		if (dbSize >= quota)
			throw stillFullFailure(name, { dbSize, dbSizeInUse, quota });
	}
	const otherAlarm = (0,status_alarms/* parseAlarms */.ci)(statuses.flatMap(({ errors }) => errors)).find(({ alarm }) => alarm !== 'NOSPACE');
	if (otherAlarm)
		throw disarmFailure({ why: `the alarm ${otherAlarm.alarm} has been raised as well`, ...RUN_HEALTH });
	const requestMs = (0,api_etcdctl/* requestTimeoutMs */.Hl)(desired, context.observed.hosts);
	const access = { endpoint: host.member.clientUrl, commandTimeoutMs: (0,api_etcdctl/* consensusTimeoutMs */.JJ)(requestMs) };
	const answer = (0,replies/* toAnswer */.Gl)(await (0,etcdctl/* runEtcdctl */.Rk)(host.site, (0,api_etcdctl/* alarmDisarm */.cT)(access)), () => undefined);
	if (!answer.ok)
		throw disarmFailure({ where: host.member.name, why: answer.reason, ...src_failure/* RESUME */.IY });
	await Promise.all(hosts.map((each) => context.audit(each, roll_history/* ALARM_DISARMED_ENTRY */.DY)));
	await (0,commit_probe/* measureCommitLatency */.C)({
		endpoint: host.member.clientUrl,
		name: host.member.name,
		count: 1,
		fallback: { run: (0,etcdctl/* etcdctlOn */.z$)(host.site), access },
		signal,
	});
	say('the alarm NOSPACE is disarmed, and a key was written: the cluster accepts writes again');
};
const RUN_HEALTH = {
	next: 'run the health operation, which explains that alarm',
	nextRun: (0,src_failure/* advisedRun */.oF)('health'),
};
const disarmFailure = (facts) => new src_failure/* Failure */.HR({
	what: 'the alarm NOSPACE was not disarmed',
	state: 'the history is compacted and every member defragmented, but the cluster accepts no writes yet',
	...facts,
});
const stillFullFailure = (name, { dbSize, dbSizeInUse, quota }) => disarmFailure({
	where: name,
	why: `its database still holds ${(0,cluster_sizes/* inMebibytes */.Ko)(dbSize)} of a quota of ${(0,cluster_sizes/* inMebibytes */.Ko)(quota)}, of which ${(0,cluster_sizes/* inMebibytes */.Ko)(dbSizeInUse)} are in use`,
	...(dbSizeInUse < quota / 2
		? src_failure/* RESUME */.IY
		: {
			next: `delete keys that are not needed (deletes still work) and run again; if all are needed, stop the clients that write, run ${(0,advised_command/* shell */.vf) `etcdctl alarm disarm`} and ` +
				'deploy with a larger --quota-backend-bytes in etcd-args',
			nextRun: {},
		}),
});
const requireStatusBeforeDisarm = async ({ member, site }) => {
	const answer = await readStatusOn(site, { endpoint: member.clientUrl });
	if (!answer.ok)
		throw disarmFailure({ where: member.name, why: answer.reason, ...src_failure/* RESUME */.IY });
	return answer.value;
};

var destroy = __webpack_require__(87096);
var host_history = __webpack_require__(59938);
;// CONCATENATED MODULE: ./src/observe/past-revision.ts



const readPastRevision = async (session, member) => {
	const { recorded, pages } = await (0,host_history/* readOldRevisionSources */.xx)(session, member);
	const meta = (0,storage_database/* readDatabase */.SY)(pages)('meta');
	const compacted = meta?.get('scheduledCompactRev');
	const inData = meta && String(compacted && compacted.length >= 8 ? compacted.readBigInt64BE(0) : 1n);
	return (0,restore_record/* highestKnownRevision */.XM)([recorded, inData]);
};

;// CONCATENATED MODULE: ./src/apply/stages/destroy.ts




const runDestroyStepOnHosts = (items, context, state, work) => {
	const clusterId = context.desired.destroy?.confirm;
	if (!clusterId)
		throw new Error('destroy was not confirmed');
	const hosts = (0,apply_context/* hostsOfItems */.hP)(context, items);
	const report = async (host) => {
		const done = await work(items[hosts.indexOf(host)], host, clusterId);
		context.say(`${host.member.name}: ${done}`);
		await context.audit(host, `destroy cluster ${clusterId}: ${done}`);
	};
	return (0,apply_context/* onAllHosts */.ko)(hosts, `${state}, and the same inputs continue from there`, report, context.signal);
};
const shutDownMembers = (items, context) => runDestroyStepOnHosts(items, context, 'some members may be stopped, this run has not touched any data', async ({ home }, { site }, id) => {
	await (0,destroy/* shutDownMember */.bh)(site, home, id, await readPastRevision(site, { ...home, clusterId: id }));
	return `${home.serviceName}.service is stopped and disabled`;
});
const disposeOfAllData = (items, context) => runDestroyStepOnHosts(items, context, 'all members were stopped', async (item, { site }, clusterId) => {
	const at = context.startedAt;
	await (0,destroy/* disposeOfData */.d3)(site, { ...item, clusterId, at });
	return item.act === 'delete'
		? 'its data is deleted'
		: `any data that it had is kept as ${item.home.dataDir}/member.removed-${clusterId}-${(0,format/* fileTimestamp */.NQ)(at)}`;
});

var keys_keys = __webpack_require__(56447);
var transactions = __webpack_require__(64356);
var keys_ranges = __webpack_require__(65549);
var snapshot_file = __webpack_require__(38177);
;// CONCATENATED MODULE: ./src/observe/keys.ts















const clusterKeys = (site, access) => {
	// Removing `endpoint status` leaves only the binary and the connection flags.
	const etcdctl = (0,scratch_member/* dataEtcdctl */.oV)(site, (0,as_member/* commandOnHost */.$$)(site, (0,api_etcdctl/* endpointStatus */.WR)(access).argv.slice(0, -2)));
	return {
		name: 'the cluster',
		where: (0,run_script/* describeHost */.Ys)(site),
		etcdctl: (args, stdin = '') => etcdctl(args, (0,as_member/* passwordLine */.A6)(site) + stdin),
		revision: '0',
		isSerializable: false,
		maxRanges: transactions/* MAX_OPERATIONS */.YZ,
	};
};
const MAX_CHEAP_RANGES = 16;
const withCheapRanges = (store, cheapRanges) => ({
	...store,
	cheapRanges,
	maxRanges: cheapRanges.length > 1 ? MAX_CHEAP_RANGES : store.maxRanges,
});
const servingMemberKeys = async (site, clientUrl) => {
	const keys = clusterKeys(site, { endpoint: clientUrl });
	const status = await readStoreStatus(keys);
	const ranges = await (0,observe_data/* findRanges */.GM)([{ ...(0,observe_data/* dataSourceOn */.ZO)(site, { name: site.member, clientUrl }), status }]);
	if (!ranges.ok)
		throw new src_failure/* Failure */.HR({
			what: `cannot read the keys of ${keys.name}`,
			where: keys.where,
			why: ranges.reason,
			...src_failure/* RETRY */.p6,
		});
	return { status, keys: withCheapRanges(keys, ranges.value) };
};
const servingMemberKeysIn = async (site, clientUrl, ranges, snapshot) => {
	const cluster = clusterKeys(site, { endpoint: clientUrl });
	// The snapshot comes first, because writes wait while the cluster counts.
	if ((await hasFewKeys(snapshot, ranges)) && (await hasFewKeys(cluster, ranges)))
		return cluster;
	return servingMemberKeys(site, clientUrl).then(({ keys }) => keys, 
	// A restore must not depend on the sample. The snapshot is the next best guide, but lacks newer keys.
	async () => withCheapRanges(cluster, await rangesOfSnapshot(snapshot, ranges)));
};
const hasFewKeys = async (store, ranges) => (await countKeysInRanges(store, ranges)).reduce((sum, keys) => sum + keys, 0) <= keys_ranges/* MAX_KEYS_IN_RANGE */.yj;
const rangesOfSnapshot = async (snapshot, ranges) => {
	const sorted = ranges.toSorted((a, b) => (a.from < b.from ? -1 : 1));
	const bounds = [];
	let keyCount = 0;
	for await (const { key } of scanKeys(snapshot, { ranges: sorted, withValues: false }))
		if (++keyCount % MAX_PAGE_KEYS === 0)
			bounds.push(key);
	return (0,keys_ranges/* rangesStartingAt */.WT)(bounds);
};
const stdoutOrThrow = ({ name, where }, result) => {
	if (result.code === 0)
		return result.stdout;
	const why = (0,src_text/* visibleLine */.P8)((0,replies/* etcdctlError */.W3)(result));
	throw new src_failure/* Failure */.HR({
		what: `cannot read the keys of ${name}`,
		where,
		why,
		// Adds advice if etcd refused the login or its permissions.
		...(0,answers/* stepOnAuthenticationError */.e2)(why),
	});
};
const queryEndpointRow = async (store, args, parse) => {
	const [row] = parse(stdoutOrThrow(store, await store.etcdctl(['endpoint', ...args])));
	if (row !== undefined)
		return row;
	throw new src_failure/* Failure */.HR({ what: `${store.name} did not return its ${args[0]}`, where: store.where });
};
const readStoreStatus = (store) => queryEndpointRow(store, ['status'], replies/* parseEndpointStatus */.Nf);
const listLeases = async (store) => new Set((0,transactions/* parseLeases */.t9)(stdoutOrThrow(store, await store.etcdctl(['lease', 'list']))));
const readPages = async (store, ranges, options) => {
	const requests = ranges.map((range) => ({ ...store, ...range, ...options }));
	const result = await store.etcdctl(['txn'], (0,transactions/* pageTransaction */.iD)(requests));
	const { length: bytes } = result.stdout;
	if (bytes >= scratch_member/* MAX_ANSWER_BYTES */.gB)
		return undefined;
	if (ranges.length === 1 || !(0,transactions/* isTransactionTooLarge */.aV)(result.stderr))
		return { pages: (0,transactions/* parsePages */.Y7)(stdoutOrThrow(store, result), ranges.length), bytes };
	const half = Math.ceil(ranges.length / 2);
	const first = await readPages(store, ranges.slice(0, half), options);
	const second = first && (await readPages(store, ranges.slice(half), options));
	return first && second && { pages: [...first.pages, ...second.pages], bytes: first.bytes + second.bytes };
};
const countKeysInRanges = async (store, ranges) => {
	const totals = [];
	for (let start = 0; start < ranges.length; start += store.maxRanges) {
		const reply = await readPages(store, ranges.slice(start, start + store.maxRanges), {
			limit: 1,
			withValues: false,
		});
		if (reply === undefined)
			throw valueTooLargeFailure(store);
		totals.push(...reply.pages.map(({ total }) => total));
	}
	return totals;
};
const countKeys = async (store) => (await countKeysInRanges(store, [keys_keys/* ALL_KEYS */.nX]))[0];
const SNAPSHOT_MAX_TXN_OPS = 4096;
const examineSnapshotEtcd = async (session, { etcdctl, status, pages: bboltPages, bump: revisionBump }) => {
	const bucketNamed = (0,storage_database/* readDatabase */.SY)(bboltPages);
	const compactRevBytes = bucketNamed('meta')?.get('scheduledCompactRev');
	const compactRevision = compactRevBytes && compactRevBytes.length >= 8 ? compactRevBytes.readBigInt64BE(0) : 0n;
	// The revision comes from the file, because leases expire in the temporary etcd too. A compaction may have
	// removed the last change, and an empty store is at revision 1 (server/storage/mvcc/kvstore.go, restore).
	const lastChange = BigInt((0,storage_data/* parseSnapshotStatus */.C7)(status).revision);
	const revision = String([lastChange, compactRevision, 1n].reduce((a, b) => (a > b ? a : b)));
	// The temporary etcd serves a higher revision if the snapshot was restored with `--bump-revision`.
	const servedRevision = revisionBump === '0' ? revision : String(lastChange + BigInt(revisionBump));
	const where = (0,run_script/* describeHost */.Ys)(session);
	const keys = {
		name: 'the snapshot',
		where,
		etcdctl,
		revision: servedRevision,
		isSerializable: true,
		maxRanges: SNAPSHOT_MAX_TXN_OPS,
	};
	const hashAt = (at) => queryEndpointRow(keys, ['hashkv', `--rev=${at}`], replies/* parseEndpointHashKv */.CM);
	const [leases, { dbSize, dbSizeInUse, errors }] = await Promise.all([
		listLeases(keys),
		readStoreStatus(keys),
	]);
	const [{ hash }, total] = await Promise.all([
		// Older releases refuse to hash at the compact revision, but accept 0, which means the latest revision.
		hashAt(servedRevision).catch(() => hashAt('0').then((row) => (row.revision === servedRevision ? row : { hash: '' }))),
		countKeys(keys),
	]);
	const contents = {
		revision,
		compactRevision: String(compactRevision),
		keys: total,
		hash,
		sizeBytes: dbSize,
		sizeInUseBytes: dbSizeInUse,
		release: (0,snapshot_file/* minorOfDatabase */.u$)(bboltPages),
		alarms: ['NOSPACE', 'CORRUPT'].filter((alarm) => errors.some((error) => error.includes(alarm))),
		authState: (0,storage_database/* authenticationInDatabase */.hj)(bboltPages) ?? { isOn: false, users: undefined, roles: undefined },
		leases: leases.size,
		members: (0,storage_database/* membersInDatabase */.IQ)(bboltPages, '').rows,
	};
	return { contents, keys };
};
const PAGE_BYTES = 4 * 1024 * 1024;
const FIRST_PAGE_KEYS = 64;
const MAX_PAGE_KEYS = 4096;
const fittingRanges = (ranges, limit) => {
	let sum = 0;
	const end = ranges.findIndex(({ total }) => (sum += total) > limit);
	return end < 0 ? ranges : ranges.slice(0, Math.max(end, 1));
};
async function* scanKeys(store, options) {
	const { ranges, withValues, maxKeys = MAX_PAGE_KEYS } = options;
	const remaining = (0,keys_ranges/* splitRanges */.hs)(ranges, store.cheapRanges ?? []).map((range) => ({
		...range,
		total: Infinity,
	}));
	for (let pageLimit = Math.min(FIRST_PAGE_KEYS, maxKeys); remaining.length > 0;) {
		const isCounted = remaining[0].total < Infinity;
		const candidates = remaining.slice(0, store.maxRanges);
		const batch = isCounted ? fittingRanges(candidates, pageLimit) : candidates.slice(0, pageLimit);
		const limitPerRange = isCounted ? pageLimit : Math.floor(pageLimit / batch.length);
		const reply = await readPages(store, batch, { limit: limitPerRange, withValues });
		if (reply === undefined) {
			if (pageLimit === 1)
				throw valueTooLargeFailure(store);
			// The answer was too long, so retry with a much smaller page.
			pageLimit = Math.ceil(pageLimit / 16);
			continue;
		}
		for (const [index, { total }] of reply.pages.entries())
			remaining[index].total = total;
		for (const { keys, hasMore, total } of reply.pages) {
			yield* keys;
			const range = remaining.shift();
			const last = keys.at(-1);
			if (!hasMore || last === undefined)
				continue;
			// The rest of this range comes next. To keep the order, the later ranges of the batch are read again.
			remaining.unshift({ ...range, from: `${last.key}\0`, total: total - keys.length });
			break;
		}
		const keyCount = reply.pages.reduce((sum, { keys }) => sum + keys.length, 0) || 1;
		// Aim for `PAGE_BYTES` at the average size of these keys, but grow at most eightfold in one step.
		pageLimit = Math.min(maxKeys, 8 * pageLimit, Math.ceil((keyCount * PAGE_BYTES) / reply.bytes));
	}
}
const valueTooLargeFailure = ({ name, where }) => new src_failure/* Failure */.HR({ what: `cannot read the keys of ${name}`, where, why: 'a value has 12 MiB or more' });

;// CONCATENATED MODULE: ./src/apply/stages/keys.ts








const MAX_BYTES = 512 * 1024;
const CLIENT_BYTES = 2 * 1024 * 1024;
const estimatePutBytes = ({ key, value }) => 2 * key.length + value.length + 32;
async function* readPutBatches(snapshot, surveys) {
	const writes = new Map(surveys.flatMap((survey) => [...survey.writes]));
	const ranges = surveys
		.map((survey) => [...survey.writes.keys()])
		.map((keys) => ({ from: keys[0], to: `${keys.at(-1)}\0` }));
	let [batch, bytes] = [[], 0];
	for await (const saved of scanKeys(snapshot, { ranges, withValues: true })) {
		const ifRevision = writes.get(saved.key);
		if (ifRevision === undefined)
			continue;
		const put = { ...saved, ifRevision };
		if (batch.length === transactions/* MAX_OPERATIONS */.YZ || (batch.length > 0 && bytes + estimatePutBytes(put) > MAX_BYTES)) {
			yield batch;
			[batch, bytes] = [[], 0];
		}
		batch.push(put);
		bytes += estimatePutBytes(put);
	}
	yield batch;
}
const tryPutTransaction = async ({ etcdctl, where }, puts) => {
	const bytes = puts.reduce((sum, put) => sum + estimatePutBytes(put), 0);
	const flags = bytes > CLIENT_BYTES ? [`--max-request-bytes=${2 * bytes}`] : [];
	const result = await etcdctl(['txn', ...flags], (0,transactions/* putTransaction */.IQ)(puts));
	if (result.code === 0)
		return (0,transactions/* parseWritten */.$s)(result.stdout) ? 'written' : 'changed';
	if (result.stderr.includes('requested lease not found'))
		return 'expired';
	if ((0,transactions/* isTransactionTooLarge */.aV)(result.stderr) || result.stderr.includes('unknown flag'))
		return 'tooLarge';
	const why = (0,src_text/* visibleLine */.P8)((0,replies/* etcdctlError */.W3)(result));
	const step = (0,answers/* stepOnAuthenticationError */.e2)(why) ?? {
		next: 'check the cluster with the health operation, then run again to write the rest',
		nextRun: (0,src_failure/* advisedRun */.oF)('health'),
	};
	throw new src_failure/* Failure */.HR({ what: 'cannot write the keys', where, why, ...step });
};
const writeKeyBatch = async (cluster, puts, record) => {
	const outcome = await tryPutTransaction(cluster, puts);
	if (outcome === 'written' || puts.length <= 1)
		return record(outcome, puts);
	const half = Math.ceil(puts.length / 2);
	await writeKeyBatch(cluster, puts.slice(0, half), record);
	await writeKeyBatch(cluster, puts.slice(half), record);
};
const writeKeys = async (items, context) => {
	const { stores, surveys, onWritten } = context;
	const prefixes = new Set(items.map(({ prefix }) => prefix));
	const planned = surveys.filter(({ prefix }) => prefixes.has(prefix));
	const total = planned.reduce((sum, { writes }) => sum + writes.size, 0);
	const results = {
		written: keys_keys/* NO_KEYS */.vu,
		changed: keys_keys/* NO_KEYS */.vu,
		expired: keys_keys/* NO_KEYS */.vu,
		tooLarge: keys_keys/* NO_KEYS */.vu,
	};
	const progress = () => `${results.written.count} of ${(0,src_text/* count */.U9)(total, 'key')} restored`;
	const record = (outcome, puts) => {
		for (const { key } of puts)
			results[outcome] = (0,keys_keys/* sampleWithKey */.gY)(results[outcome], key);
		onWritten(results.written.count);
		context.activity.set(progress());
	};
	try {
		for await (const batch of readPutBatches(stores.snapshot, planned))
			await writeKeyBatch(stores.cluster, batch, record);
	}
	catch (error) {
		throw (0,apply_context/* withState */.Q2)(error, `at least ${progress()}`);
	}
	context.say(progress());
	await context.audit((0,apply_context/* hostsOfItems */.hP)(context, items)[0], progress());
	const { changed, expired, tooLarge } = results;
	if (changed.count > 0)
		context.warn(`keys that were changed during this run are left as they are: ${(0,keys_keys/* listSample */.no)(changed)}`);
	if (expired.count > 0)
		context.warn(`keys whose lease ended during this run are not restored: ${(0,keys_keys/* listSample */.no)(expired)}`);
	if (tooLarge.count === 0)
		return;
	throw new src_failure/* Failure */.HR({
		what: `cannot write ${(0,keys_keys/* listSample */.no)(tooLarge)}`,
		why: 'the request is larger than etcd or its etcdctl accepts',
		state: progress(),
		next: 'raise --max-request-bytes in etcd-args, then run again; above 2 MiB, etcdctl must have that flag too',
	});
};

var observe_raft_members = __webpack_require__(87503);
var connections = __webpack_require__(29403);
var turn_marker = __webpack_require__(66538);
;// CONCATENATED MODULE: ./src/host/rollback-timer.ts







const SEE_JOURNAL = `see the journal of that host (${(0,advised_command/* shell */.vf) `journalctl -t etcd-deploy`})`;
const armRollbackTimer = async (site, seconds, roots = staged_files/* HOST_DIRS */.wL) => {
	const { layout } = site;
	const stateDir = (0,staged_files/* memberStateDir */.lH)(layout, roots);
	const { stdout } = await (0,run_script/* runScript */.j3)(site, {
		...stateDirCommand('set the rollback timer', scripts.sh['start-rollback-timer'], [
			stateDir,
			layout.serviceName,
			(0,staged_files/* rollbackUnitName */._4)(layout.serviceName),
			String(seconds),
			layout.binDir,
			cluster_paths/* RELEASE_STORE */._,
			roots.unitDir,
			scripts.sh.rollback,
			...(0,staged_files/* replaceableFiles */.C5)(layout, roots).flatMap(({ name, path }) => [name, path]),
		]),
		state: 'the member was not touched',
		failures: {
			...(0,staged_files/* lockFailures */.x2)(stateDir),
			21: { why: 'an earlier change is still being rolled back', next: SEE_JOURNAL },
			23: { why: 'the host has no systemd-run', next: 'install the full systemd package there' },
		},
	});
	return Number(stdout.trim()) || 0;
};
const disarmRollbackTimer = async (site, auditText = '', roots = staged_files/* HOST_DIRS */.wL, turn) => {
	const args = [...rollbackArguments(site.layout, roots), auditText, turn ? (0,turn_marker/* turnMarkerText */.PI)(turn) : ''];
	const { stdout } = await (0,run_script/* runScript */.j3)(site, {
		...stateDirCommand('confirm the change', scripts.sh['confirm-change'], args),
		failures: {
			...(0,staged_files/* lockFailures */.x2)((0,staged_files/* memberStateDir */.lH)(site.layout, roots)),
			21: {
				why: 'it was not confirmed in time, and the host is already rolling it back',
				next: SEE_JOURNAL,
			},
		},
	});
	return stdout.trim() === 'reverted' ? 'reverted' : 'confirmed';
};
const rollBackNow = async (site, roots = staged_files/* HOST_DIRS */.wL) => {
	const { layout } = site;
	const stateDir = (0,staged_files/* memberStateDir */.lH)(layout, roots);
	const args = [...rollbackArguments(layout, roots), layout.serviceName];
	const { stdout } = await (0,run_script/* runScript */.j3)(site, {
		...stateDirCommand('roll back the change', scripts.sh['roll-back-now'], args),
		timeoutMs: 180_000,
		state: `the previous files are kept in ${stateDir}/previous`,
		failures: ({ stderr }) => ({
			...(0,staged_files/* lockFailures */.x2)(stateDir),
			21: {
				why: stderr.trim().split('\n').slice(-3).join(' / ') || 'its script ended with an error',
				next: `fix that error: the host keeps retrying by itself (${(0,advised_command/* shell */.vf) `systemctl status ${(0,staged_files/* rollbackUnitName */._4)(layout.serviceName)}-again`})`,
			},
		}),
	});
	const outcome = stdout.trim();
	if (outcome === 'confirmed') {
		throw new src_failure/* Failure */.HR({
			what: 'cannot roll back the change',
			where: (0,run_script/* describeHost */.Ys)(site),
			why: 'it was already confirmed',
			state: 'the member keeps the change',
		});
	}
	return outcome === 'reverted' ? 'reverted' : 'none';
};
const rollbackArguments = (layout, roots) => [
	(0,staged_files/* memberStateDir */.lH)(layout, roots),
	(0,staged_files/* rollbackUnitName */._4)(layout.serviceName),
	roots.unitDir,
];
const stateDirCommand = (label, script, args) => ({
	label,
	script,
	args,
	timeoutMs: 90_000,
});

var host_site = __webpack_require__(37451);
var start_history = __webpack_require__(33555);
;// CONCATENATED MODULE: ./src/host/sync-database.ts

const syncDatabase = async (session, dataDir) => {
	const { code, stderr } = await session.run({
		label: 'sync the directory of the database',
		script: scripts.sh['sync-database'],
		args: [dataDir],
		timeoutMs: 120_000,
	});
	return code === 0 ? undefined : stderr.trim() || `exit status ${code}`;
};

var in_force = __webpack_require__(87357);
var rows = __webpack_require__(98621);
;// CONCATENATED MODULE: ./src/host/health-baseline.ts




const baselinePath = ({ layout }) => `${cluster_paths/* STATE_DIR */.e$}/${layout.serviceName}/health-before`;
const runBaselineScript = (site, action, stdin) => (0,run_script/* runScript */.j3)(site, {
	label: `${action} the health baseline`,
	script: scripts.sh['health-baseline'],
	args: [action, baselinePath(site)],
	...(stdin !== undefined && { stdin }),
	timeoutMs: 15_000,
});
const loadBaseline = async (site) => {
	const { stdout } = await runBaselineScript(site, 'read');
	const values = (key) => (0,rows/* rowsByKey */.E)(stdout)(key)[0] ?? [];
	return stdout === '' ? undefined : { knownErrors: values('excused'), openEndpoints: values('open') };
};
const saveBaseline = async (site, { knownErrors, openEndpoints }) => {
	const text = `${['excused', ...knownErrors].join('\t')}\n${['open', ...openEndpoints].join('\t')}\n`;
	await runBaselineScript(site, 'write', text);
};
const deleteBaseline = async (site) => {
	await runBaselineScript(site, 'delete');
};

var health_client_port = __webpack_require__(38578);
var reading = __webpack_require__(81490);
var host_readings = __webpack_require__(14219);
;// CONCATENATED MODULE: ./src/apply/health-hosts.ts
// Host access for the check that a restart has not made a member less healthy. A member's health before the
// restart is its baseline, which is saved in a marker file on its host, so that a later run can compare too.









const READ_MS = 6000;
const readHostHealth = async (site) => {
	try {
		const host = await (0,abort/* rejectIfLate */.fF)((0,host_readings/* inspectMemberHost */.Z)(site), READ_MS);
		const settings = host.process && (0,settings_settings/* knownSettings */.Xd)(host, site.discovery?.config);
		const sockets = settings &&
			(0,in_force/* socketsOf */.mg)(settings, 'listen-client-urls').filter(({ address }) => !(0,cluster_addresses/* isLoopbackAddress */.Ow)(address));
		return {
			readings: { host: { ok: true, value: host.readings } },
			listeners: sockets?.map(({ address, port }) => `${address}:${port}`),
		};
	}
	catch (error) {
		return { readings: { host: (0,reading/* failedReading */.yK)((0,src_failure/* errorClause */.Y7)(error)) } };
	}
};
const sshHealthHosts = (sites, memberOf) => {
	const siteOf = (name) => sites.find(({ member }) => member === name);
	const probe = (0,health_client_port/* clientPortProbe */.ZE)(sites);
	const firewalled = new Set();
	return {
		load: async () => {
			const saved = await Promise.all(sites.map(async (site) => {
				// All ports are tested at once, so that firewalls that drop packets cost one timeout in total.
				const [baseline, port] = await Promise.all([loadBaseline(site), probe(memberOf(site.member))]);
				if (!baseline?.openEndpoints.length && port.ok && !port.value.isOpen)
					firewalled.add(site.member);
				return baseline ? [[site.member, baseline]] : [];
			}));
			return new Map(saved.flat());
		},
		read: async (name) => {
			const [host, clientPort] = await Promise.all([
				readHostHealth(siteOf(name)),
				sites.length > 1 && !firewalled.has(name) ? probe(memberOf(name)) : undefined,
			]);
			return { ...host, readings: { ...host.readings, clientPort } };
		},
		save: (name, baseline) => saveBaseline(siteOf(name), baseline),
		delete: (name) => deleteBaseline(siteOf(name)),
		markerPath: (name) => baselinePath(siteOf(name)),
	};
};

var observe_links = __webpack_require__(43405);
;// CONCATENATED MODULE: ./src/apply/observe-members.ts






const observeOverSsh = async (targets, queryHosts) => {
	const { members } = targets;
	const pending = members.map((member) => startQueries(targets, member));
	const observing = Promise.all(members.map((member, index) => {
		const alwaysAskSystemd = queryHosts?.includes(member.name) ?? true;
		return observeMember(targets, member, pending[index], alwaysAskSystemd);
	}));
	const readiness = pending.map(({ ready }) => ready);
	const [observations, list] = await Promise.all([observing, readMemberList(targets, readiness)]);
	if (observations.every(({ view }) => view.activeState === '' && view.status === undefined)) {
		throw new src_failure/* Failure */.HR({
			what: 'no host reports the state of its member',
			...(0,src_failure/* listOfProblems */.wV)(observations.map(({ view, why }) => ({ where: view.name, what: why }))),
			...(0,src_failure/* retryAfter */.P9)('check the network between this machine and the hosts'),
		});
	}
	const clusterVersion = (0,cluster_version/* highestVersion */.t)(observations.map((each) => each.clusterVersion));
	const reports = await (0,observe_links/* withRaftStreamPeers */.Hi)(observations.map(({ view: { name, status, connectedPeerIds } }) => ({
		name,
		memberId: status?.memberId ?? '',
		peers: status && connectedPeerIds,
	})), targets.siteOf);
	const views = observations.map(({ view }, index) => {
		const { peers } = reports[index];
		return { ...view, ...(peers && { connectedPeerIds: peers }) };
	});
	const completed = views.map((view) => targets.siteOf(view.name) || view.status ? view : inferFromPeers(view, views, list?.members));
	return { members: completed, memberList: list?.members, alarms: reportedAlarms(completed), clusterVersion };
};
const inferFromPeers = (view, views, listed = []) => {
	const id = listed.find((row) => [row.name, row.id].includes(view.name))?.id;
	const reported = views.flatMap(({ status, connectedPeerIds }) => status && connectedPeerIds ? [connectedPeerIds] : []);
	return id !== undefined && reported.length > 0 && reported.every((peers) => peers.includes(id))
		? { ...view, ...SERVING_STATE, ready: true, isReachedOnlyByPeers: true }
		: view;
};
const reportedAlarms = (members) => {
	const reported = members.filter(({ status }) => status !== undefined);
	const ready = reported.filter((member) => member.ready);
	const alarms = (0,status_alarms/* parseAlarms */.ci)((ready.length > 0 ? ready : reported).flatMap(({ status }) => status?.errors ?? []));
	return ready.length === 0 && alarms.length === 0 ? undefined : alarms;
};
const startQueries = (targets, member) => {
	const status = readStatus(targets, member);
	return { status, ready: checkReady(targets, member, status) };
};
const observeMember = async (targets, member, pending, alwaysAskSystemd) => {
	const began = performance.now();
	const first = await observeMemberOnce(targets, member, pending, alwaysAskSystemd);
	const { status, activeState, ready } = first.view;
	const isOutdated = status !== undefined && (activeState === 'activating' || !(ready || status.isLearner));
	return isOutdated && performance.now() - began < SLOW_ANSWER_MS
		? observeMemberOnce(targets, member, startQueries(targets, member), alwaysAskSystemd)
		: first;
};
const SERVING_STATE = { activeState: 'active', subState: 'running', restarts: 0, mainPid: 0 };
const SERVING = { ...SERVING_STATE, unconfirmed: false };
const assumeOrReadServiceState = async (targets, member, { ready, status }) => {
	const serving = Promise.all([ready, status]).then(([isReady, reported]) => isReady && reported.ok);
	const isServing = targets.siteOf(member.name) ? (0,abort/* waitAtMost */._R)(serving, USUAL_ANSWER_MS) : serving;
	return (await isServing) === true ? { ok: true, value: SERVING } : readServiceState(targets, member);
};
const observeMemberOnce = async (targets, member, pending, alwaysAskSystemd) => {
	const [state, ready, status, reported] = await Promise.all([
		// Without a session to the host, an observation can only determine whether the member serves.
		alwaysAskSystemd && targets.siteOf(member.name)
			? readServiceState(targets, member)
			: assumeOrReadServiceState(targets, member, pending),
		pending.ready,
		pending.status,
		readMetrics(targets, member),
	]);
	const service = state.ok ? state.value : undefined;
	const { peers, clusterVersion, startedAt } = reported ?? {};
	return {
		why: state.ok ? '' : state.reason,
		clusterVersion,
		view: {
			name: member.name,
			activeState: service?.activeState ?? '',
			subState: service?.subState ?? '',
			restarts: service?.restarts ?? 0,
			mainPid: service?.mainPid ?? 0,
			hasRollbackTimer: service?.unconfirmed ?? false,
			ready,
			status: status.ok ? status.value : undefined,
			reason: status.ok ? '' : status.reason,
			...(peers === undefined ? {} : { connectedPeerIds: peers }),
			...(startedAt !== undefined && { startedAt }),
		},
	};
};

;// CONCATENATED MODULE: ./src/apply/ssh-driver.ts
// The `ClusterDriver` through which a rollout acts on real hosts. `sshDriver`, at the end, maps each call to
// a host script or to etcdctl. A `Site` is an SSH session to a member's host, with the member's paths there.
























const defragmentFailure = (name, why, step) => new src_failure/* Failure */.HR({ what: 'cannot defragment it', where: name, why, ...step });
const requireRoomOn = async (site, { name, clientUrl }) => {
	const status = await readStatusOn(site, { endpoint: clientUrl });
	if (!status.ok)
		throw defragmentFailure(name, status.reason);
	const dataDir = (0,host_site/* siteDataDir */.H1)(site);
	const needed = (0,cluster_sizes/* spaceForDefragment */.Zn)(status.value.dbSizeInUse);
	const free = await (0,host_snapshot/* queryFreeSpace */.BO)(site, dataDir);
	if (free < needed) {
		throw defragmentFailure(name, `${dataDir} has ${(0,cluster_sizes/* inMebibytes */.Ko)(free)} free, and ${(0,cluster_sizes/* inMebibytes */.Ko)(needed)} are needed, because etcd writes the new database beside the old one`, { next: 'free some space there' });
	}
};
const defragmentOn = async (site, { name, clientUrl }, { timeoutMs, wake }) => {
	const command = (0,api_etcdctl/* defrag */.qX)({ endpoint: clientUrl, commandTimeoutMs: timeoutMs });
	const answer = (0,replies/* toAnswer */.Gl)(await (0,abort/* untilAborted */.Eu)((0,etcdctl/* runEtcdctl */.Rk)(site, command), wake), () => undefined);
	if (!answer.ok)
		throw defragmentFailure(name, answer.reason, (0,answers/* stepOnAuthenticationError */.e2)(answer.reason));
	const unsynced = await syncDatabase(site, (0,host_site/* siteDataDir */.H1)(site));
	return (unsynced &&
		`${name}: its new database file could not be synced into place (${unsynced}); run sync on that host, so that a power failure cannot bring the old one back`);
};
const moveLeadership = async (site, from, to, requestMs) => {
	const access = { endpoint: from.clientUrl, commandTimeoutMs: (0,api_etcdctl/* consensusTimeoutMs */.JJ)(requestMs) };
	const failure = (why) => new src_failure/* Failure */.HR({
		what: `cannot transfer leadership to ${to.name}`,
		where: from.name,
		why,
		state: 'no member was restarted for it',
		...((0,answers/* stepOnAuthenticationError */.e2)(why) ?? (0,src_failure/* retryAfter */.P9)('check the health of both members')),
	});
	const moved = (0,replies/* toAnswer */.Gl)(await (0,etcdctl/* runEtcdctl */.Rk)(site, (0,api_etcdctl/* moveLeader */.nt)(access, to.id)), () => undefined);
	if (moved.ok)
		return;
	const status = await readStatusOn(site, access);
	if (!status.ok || status.value.leader !== to.id)
		throw failure(moved.reason);
};
const memberListEditor = (coordinator) => ({
	add: async ({ name, peerUrl }) => {
		const findRow = (rows) => rows.find((listed) => (0,cluster_member/* hasPeerUrl */.Wc)(listed, peerUrl));
		const rows = await changeMemberList(coordinator, (0,api_etcdctl/* memberAdd */.sy)(accessTo(coordinator), name, peerUrl), (all) => findRow(all) !== undefined);
		return findRow(rows).id;
	},
	promote: async (id) => {
		await changeMemberList(coordinator, (0,api_etcdctl/* memberPromote */.r7)(accessTo(coordinator), id), (rows) => rows.some((row) => row.id === id && !row.isLearner));
	},
	readdress: async (id, peerUrls) => {
		await changeMemberList(coordinator, (0,api_etcdctl/* memberUpdate */.My)(accessTo(coordinator), id, peerUrls), (rows) => rows.some((row) => row.id === id && peerUrls.split(',').every((url) => (0,cluster_member/* hasPeerUrl */.Wc)(row, url))));
	},
	rewrite: async ({ id, peerUrls }) => {
		await changeMemberList(coordinator, (0,api_etcdctl/* memberUpdate */.My)(accessTo(coordinator), id, peerUrls.join(',')), (rows) => rows.some((row) => row.id === id));
	},
	remove: async (id) => {
		await changeMemberList(coordinator, (0,api_etcdctl/* memberRemove */.bc)(accessTo(coordinator), id), (rows) => !rows.some((row) => row.id === id));
	},
});
const accessTo = ({ member, requestMs }) => ({
	endpoint: member.clientUrl,
	commandTimeoutMs: (0,api_etcdctl/* consensusTimeoutMs */.JJ)(requestMs),
});
const changeMemberList = async (coordinator, command, isDone) => {
	const list = async () => {
		const listed = (0,replies/* toAnswer */.Gl)(await (0,etcdctl/* runEtcdctl */.Rk)(coordinator.site, (0,api_etcdctl/* memberList */.JD)(accessTo(coordinator))), replies/* parseMemberList */.Gv);
		if (!listed.ok)
			throw memberListChangeFailure(coordinator, listed.reason);
		return listed.value.members;
	};
	const changed = (0,replies/* toAnswer */.Gl)(await (0,etcdctl/* runEtcdctl */.Rk)(coordinator.site, command), () => undefined);
	if (!changed.ok && TEMPORARY_REJECTION.test(changed.reason))
		throw memberListChangeFailure(coordinator, changed.reason);
	// The gateway returns the member's local list, which has the change only if the command succeeded.
	const localList = changed.ok ? await coordinator.gateway?.members(GATEWAY_MS) : undefined;
	if (localList?.ok && isDone(localList.value.members))
		return localList.value.members;
	const rows = await list();
	if (!isDone(rows))
		throw memberListChangeFailure(coordinator, changed.ok ? 'the member list did not change' : changed.reason);
	return rows;
};
const GATEWAY_MS = 2000;
const TEMPORARY_REJECTION = /unhealthy cluster|not enough started members|in sync with leader/;
const memberListChangeFailure = ({ member }, why) => new src_failure/* Failure */.HR({
	what: 'cannot change the member list',
	where: member.name,
	why,
	...((0,answers/* stepOnAuthenticationError */.e2)(why) ?? (0,src_failure/* retryAfter */.P9)('check the health of the members')),
});
const sshDriver = ({ members, down = [], atOldAddresses = [], sites, requestMs, gatewayOf = () => undefined, metricsClientOf = () => undefined, run, runHook, turnMarkers, writeGap, readExitReason, say, }) => {
	const byName = new Map(sites.map((site) => [site.member, site]));
	const siteOf = (name) => {
		const site = byName.get(name);
		if (!site)
			throw new Error(`there is no site for ${name}`);
		return site;
	};
	const oldAddresses = new Map(atOldAddresses.map((member) => [member.name, member]));
	const onRestarted = (name) => {
		oldAddresses.delete(name);
		metricsClientOf(name)?.reconnect();
	};
	const onRolledBack = (name) => {
		const atOldAddress = atOldAddresses.find((member) => member.name === name);
		if (atOldAddress)
			oldAddresses.set(name, atOldAddress);
		metricsClientOf(name)?.reconnect();
	};
	const currentMembers = () => members.map((member) => oldAddresses.get(member.name) ?? member);
	const memberOf = (name) => {
		const member = [...currentMembers(), ...down].find((candidate) => candidate.name === name);
		if (!member)
			throw new Error(`there is no member ${name}`);
		return member;
	};
	// A member without a session is queried from another host.
	const editorVia = (name) => memberListEditor({
		requestMs,
		site: byName.get(name) ?? sites[0],
		member: memberOf(name),
		gateway: targets.gatewayOf?.(name),
	});
	const auditEntry = (what) => ({ what, run: run.url, actor: run.actor });
	const targets = {
		// Gateways connect to the desired addresses, so they cannot reach a member at its old one.
		gatewayOf: (name) => (oldAddresses.has(name) ? undefined : gatewayOf(name)),
		siteOf: (name) => byName.get(name),
		metricsClientOf: (name) => metricsClientOf(name)?.get,
	};
	return {
		now: () => performance.now(),
		sleep: (ms, wake) => (0,promises_.setTimeout)(ms, undefined, wake ? { signal: wake } : {}).catch(() => undefined),
		observe: (queryHosts) => observeOverSsh({ ...targets, members: currentMembers() }, queryHosts),
		compareData: async (serving, signal, isRoutine) => {
			if (serving.length < 2)
				return { matching: serving.map(({ name }) => name) };
			const voters = serving.map(({ name, status }) => ({
				...(0,observe_data/* dataSourceOn */.ZO)(siteOf(name), memberOf(name)),
				status,
			}));
			return isRoutine ? (0,abort/* untilAborted */.Eu)((0,observe_data/* checkData */.TG)(voters), signal) : (0,observe_data/* compareAllKeys */.Dq)(voters, { signal });
		},
		moveLeader: (from, to) => moveLeadership(byName.get(from) ?? siteOf(to.name), memberOf(from), to, requestMs),
		startRollbackTimer: (name, seconds) => armRollbackTimer(siteOf(name), Math.ceil(seconds)),
		swapFiles: (name) => (0,staged_files/* swapStaged */.Ev)(siteOf(name)),
		restart: (name) => (0,host_service/* restartService */.PE)(siteOf(name)).finally(() => onRestarted(name)),
		rememberRestart: onRestarted,
		confirmChange: async (name, journalEntry, turn) => {
			const site = siteOf(name);
			const line = journalEntry === undefined ? '' : (0,host_service/* auditLine */.kk)(site, auditEntry(journalEntry));
			const outcome = await disarmRollbackTimer(site, line, staged_files/* HOST_DIRS */.wL, turn);
			if (outcome === 'reverted')
				onRolledBack(name);
			return outcome;
		},
		rollBack: async (name) => {
			await rollBackNow(siteOf(name)).finally(() => onRolledBack(name));
		},
		inspectUnconfirmed: (name) => (0,staged_files/* readUnconfirmedChange */.vW)(siteOf(name)),
		requireRoomToDefragment: (name) => requireRoomOn(siteOf(name), memberOf(name)),
		defragment: async (name, timeoutMs, wake) => {
			const warning = await defragmentOn(siteOf(name), memberOf(name), { timeoutMs, wake });
			if (warning !== undefined)
				say(warning);
		},
		addLearner: (name, coordinator) => editorVia(coordinator).add(memberOf(name)),
		startNewMember: (name) => (0,host_service/* enableAndStart */.xq)(siteOf(name)),
		promote: (_, id, coordinator) => editorVia(coordinator).promote(id),
		updatePeerUrls: (id, peerUrl, coordinator) => editorVia(coordinator).readdress(id, peerUrl),
		connectedPeers: (name) => (0,connections/* countConnectedAddresses */.N)(siteOf(name), (0,cluster_member/* portOf */.HM)(memberOf(name).peerUrl)),
		remove: (id, coordinator) => editorVia(coordinator).remove(id),
		compareMembership: async (name, version, listed) => {
			const raftMembers = await (0,observe_raft_members/* fetchAndObserveRaft */.zg)(siteOf(name), version);
			const { works: raftWorks, says: difference } = (0,raft_members/* findRaftMismatch */.bb)(name, raftMembers, listed) ?? {};
			return raftWorks === 'no' ? difference : undefined;
		},
		hasCrashed: async (name, version) => (await (0,start_history/* readMemberHistory */.D3)(siteOf(name), version)).hasCrashedSinceRestart,
		health: sshHealthHosts(sites, memberOf),
		readExitReason: (name) => readExitReason?.(siteOf(name)) ?? Promise.resolve(exit_reason/* NO_EXIT_REASON */.yc),
		turnMarkers,
		runHook: (when, name) => runHook(when, memberOf(name)),
		audit: (name, what) => (0,host_service/* writeAuditEntry */.v3)(siteOf(name), auditEntry(what)),
		writeGap,
		say,
	};
};

;// CONCATENATED MODULE: ./src/apply/stages/member-rows.ts







const WRITE_TIMEOUT_MS = 30_000;
const POLL_MS = 300;
const completeStoredMemberLists = async (items, context) => {
	const { desired, observed, signal, say } = context;
	const listed = observed.cluster?.members ?? [];
	const incomplete = (0,apply_context/* hostsOfItems */.hP)(context, items);
	const [coordinator] = incomplete;
	if (coordinator === undefined)
		return;
	const membership = memberListEditor({
		requestMs: (0,api_etcdctl/* requestTimeoutMs */.Hl)(desired, observed.hosts),
		...coordinator,
	});
	for (const member of listed)
		await membership.rewrite(member);
	const isComplete = async ({ site }) => {
		const { rows } = await (0,observe_raft_members/* observeMemberRows */.WG)(site);
		// A database that cannot be read right now has received the same updates as the others.
		return rows.length === 0 || (0,raft_members/* sameMembers */.Od)(rows, listed);
	};
	const pending = await (0,poll/* pollEach */.j)(incomplete, isComplete, {
		timeoutMs: WRITE_TIMEOUT_MS,
		everyMs: POLL_MS,
		signal,
	});
	if (pending.length > 0) {
		throw new src_failure/* Failure */.HR({
			what: 'the members in its database still differ from the member list',
			where: (0,apply_context/* namesOfHosts */.Z2)(pending),
			state: 'no member was restarted',
			next: 'run the restart operation, then run this again',
			nextRun: (0,src_failure/* advisedRun */.oF)('restart'),
		});
	}
	for (const host of incomplete) {
		say(`${host.member.name}: its database now lists all members correctly`);
		await context.audit(host, 'members in the database completed, with etcdctl member update');
	}
};

var facts_paths = __webpack_require__(39606);
var commit_mark = __webpack_require__(66365);
var bootstrap_evidence = __webpack_require__(29733);
var rewrite_start = __webpack_require__(67208);
;// CONCATENATED MODULE: ./src/apply/member-setup.ts
// Prepares the host of a member that joins a cluster that another tool installed. Every step is idempotent.









const setUpMember = async (context, host, setup) => {
	const { dirs, installation, firstStart } = setup;
	for (const user of installation?.users ?? [])
		await (0,files/* ensureUser */.yw)(host.site, user);
	await (0,entries/* putEntries */.a$)(host.site, dirs);
	await (0,files/* ensureDirectories */.m5)(host.site);
	if (dirs.length > 0)
		await checkDisk(context, host);
	if (firstStart)
		await writeFirstStartFiles(host, setup, firstStart);
	if (installation)
		await installLikeModelMember(context, host, setup, installation);
	await (0,entries/* reloadUnits */.rS)(host.site);
};
const installLikeModelMember = async (context, host, setup, copy) => {
	await installRelease(context, host);
	const files = [
		...copy.caFiles,
		...(await issuePairFiles(context, host, copy)),
		...(await copyEnvironmentFiles(context, copy)),
		...copy.files,
	];
	await (0,entries/* putEntries */.a$)(host.site, [
		...binaryCopyEntries(setup, copy),
		...files.map((file) => ({ ...file, kind: 'file' })),
	]);
};
const writeFirstStartFiles = ({ site }, { layout }, { dropIn, settings }) => {
	const paths = (0,facts_paths/* firstStartPaths */.R)(layout);
	return (0,files/* putFiles */.po)(site, [
		{
			path: paths.settings,
			mode: '640',
			owner: 'root',
			group: (0,cluster_paths/* serviceGroupOf */._h)(layout),
			content: settings,
		},
		{ path: paths.dropIn, mode: '644', owner: 'root', group: 'root', content: dropIn },
	]);
};
const binaryCopyEntries = ({ layout }, { etcdPath }) => ['etcd', 'etcdctl', 'etcdutl'].map((tool) => ({
	kind: 'program',
	path: tool === 'etcd' ? etcdPath : `${(0,cluster_paths/* parentOf */.gN)(etcdPath)}/${tool}`,
	source: `${layout.binDir}/${tool}`,
	mode: '755',
	owner: 'root',
	group: 'root',
}));
const issuePairFiles = async ({ fileProvider }, { member }, { pairs }) => {
	const issued = pairs.map(async ({ key, certificate, request }) => {
		const { privateKeyPem, certificatePem } = await fileProvider.issue(member, request);
		return [
			{ ...key, content: privateKeyPem() },
			{ ...certificate, content: certificatePem },
		];
	});
	return (await Promise.all(issued)).flat();
};
const copyEnvironmentFiles = async (context, { model, environmentFiles, flags, etcdctlPair }) => {
	const { site } = (0,apply_context/* itemsWithHosts */._n)(context, [{ member: model, reason: '' }])[0].host;
	const read = await (0,entries/* describePaths */.E9)(site, environmentFiles.map(({ path }) => ({ kind: 'text', path })));
	return environmentFiles.map((file) => {
		const found = read.find(({ path, isUnsafe }) => path === file.path && !isUnsafe);
		if (!found)
			throw new src_failure/* Failure */.HR({ what: `${file.path} was removed during this run`, where: model, ...src_failure/* RETRY */.p6 });
		const content = (0,rewrite_start/* replaceFlagValues */.nI)(found.content, flags);
		return { ...file, content: etcdctlPair ? (0,rewrite_start/* withEtcdctlPair */.aG)(content, etcdctlPair) : content };
	});
};

;// CONCATENATED MODULE: ./src/apply/stages/members.ts
// The stages that change the membership: add and remove members, retire removed ones (disable the service and
// rename the data), and rebuild a cluster from one member. A host's planned unit has an `adoptedSetup` if the
// member follows the layout (unit, paths and user) of another tool, which installed the cluster.





























const removeFaultyMembers = async (items, context) => {
	const staying = membersBeforeJoin(context);
	const statuses = context.observed.cluster?.statuses ?? [];
	const responds = ({ name }) => statuses.some(({ member }) => member === name);
	const leaving = leavingMembers(context, items);
	await removeFromMemberList(items, context, {
		staying,
		watched: {
			checked: [...staying, ...leaving.filter(responds)],
			down: leaving.filter((each) => !responds(each)),
		},
	});
};
const removeRunningMembers = async (items, context) => {
	const { members } = context.desired;
	await removeFromMemberList(items, context, {
		staying: members,
		watched: { checked: [...members, ...leavingMembers(context, items)] },
	});
};
const removeFromMemberList = async (items, context, { staying, watched }) => {
	const leaving = leavingMembers(context, items);
	const changing = leaving.map((member, index) => ({ member, leavingId: items[index].id }));
	const task = memberTask(context, 'remove', { staying, changing });
	await context.runEngine(task, removeEngine, MEMBER_RULES, watched);
};
const joinMembers = async (items, context) => {
	const { runEngine } = context;
	const joining = (0,apply_context/* hostsOfItems */.hP)(context, items);
	context.record.joining(items.map(({ member }) => member));
	// This journal entry tells later runs that the member belongs to a partial rollout, so its crashes count.
	if ((0,staged_settings/* joinsDuringRollout */.Uj)(context.desired, context.observed))
		await Promise.all(joining.map((host) => context.audit(host, roll_history/* JOINS_ROLLOUT_ENTRY */.BH)));
	const staying = membersBeforeJoin(context);
	const changing = joining.map(({ member }) => ({ member, joiningPeerUrl: member.peerUrl }));
	const afterPromotion = async (name) => {
		const { site, unit } = joining.find(({ member }) => member.name === name);
		// From now on the unit does not start the member without its WAL.
		if (!unit().adoptedSetup)
			await (0,files/* putUnit */.Yj)(site, unit().text);
	};
	const beforePromotion = async (name) => {
		const { site, unit } = joining.find(({ member }) => member.name === name);
		const { adoptedSetup } = unit();
		if (adoptedSetup?.firstStart)
			await (0,entries/* removeJoinDropIn */.Dm)(site, (0,facts_paths/* firstStartPaths */.R)(adoptedSetup.layout));
	};
	await runEngine(memberTask(context, 'join', { staying, changing }), createJoinEngine(afterPromotion, beforePromotion), MEMBER_RULES, { checked: [...staying, ...joining.map(({ member }) => member)] });
};
const retireRemovedMembers = async (items, context) => {
	const retire = (host) => {
		const { id } = items.find(({ member }) => member === host.member.name);
		return (0,apply_context/* logDuration */.NQ)(context, host, 'stopped and disabled', () => retireMemberOnHost(context, host, id));
	};
	const hosts = (0,apply_context/* hostsOfItems */.hP)(context, items);
	await (0,apply_context/* onAllHosts */.ko)(hosts, 'the removed members are no longer in the member list', retire, context.signal);
};
const retireMemberOnHost = async (context, host, id) => {
	const { desired, observed, startedAt, say } = context;
	const facts = (0,state_hosts/* hostOf */.w)(observed, host.member);
	// A leaving member stays in its old layout when the others move to a new one.
	const layout = (0,current_member/* ourMemberHoldsData */.fm)(facts)
		? (0,installation/* layoutOn */.Ob)(facts, (0,bootstrap_evidence/* layoutInUnit */.CR)((0,request/* withLayouts */.E)(desired), facts))
		: host.site.layout;
	const paths = await (0,data/* retireRemovedMember */.aM)({ ...host.site, layout }, { id, at: startedAt });
	for (const path of paths)
		say(`${host.member.name}: the data of member ${id} is kept in ${path}`);
	await context.audit(host, `member ${id}, which was removed: service stopped and disabled, data set aside`);
};
const membersBeforeJoin = (context) => {
	const { desired, plan } = context;
	const joining = (0,stage/* membersIn */.Jp)(plan.stages, 'join');
	const removals = plan.stages.flatMap((stage) => (stage.kind === 'remove' ? stage.items : []));
	return [
		...desired.members.filter(({ name }) => !joining.includes(name)),
		...leavingMembers(context, removals),
	];
};
const otherListedMembers = ({ desired, observed: { cluster } }, items) => (0,cluster_desired/* stayingAndLeavingMembers */.KB)(desired).filter(({ name, peerUrl }) => !items.some(({ member }) => member === name) &&
	cluster !== undefined &&
	(0,member_list/* findListedMember */.TB)(cluster, peerUrl));
const leavingMembers = ({ desired, observed }, items) => items.map(({ member, id }) => {
	const row = observed.cluster?.members.find((each) => each.id === id);
	if (!row)
		throw new Error(`${member} (${id}) is in no member list`);
	return ((0,cluster_desired/* stayingAndLeavingMembers */.KB)(desired).find(({ peerUrl }) => (0,cluster_member/* hasPeerUrl */.Wc)(row, peerUrl)) ??
		(0,moved_members/* memberOfListEntry */.oi)(row));
});
const retireOtherMembers = async (items, context) => {
	const { startedAt, say, signal } = context;
	const retiring = (0,apply_context/* itemsWithHosts */._n)(context, items);
	const state = 'the cluster was not rebuilt yet; the other hosts still have their data, possibly in a renamed directory';
	await (0,apply_context/* onAllHosts */.ko)(retiring.map(({ host }) => host), state, (host) => (0,apply_context/* logDuration */.NQ)(context, host, 'stopped and disabled', async () => {
		const { id } = retiring.find((each) => each.host === host).item;
		const paths = await (0,data/* retireRemovedMember */.aM)(host.site, { id, at: startedAt });
		for (const path of paths)
			say(`${host.member.name}: its data is kept in ${path}`);
		await context.audit(host, `its cluster lost its quorum: service stopped and disabled, data of member ${id} set aside`);
	}), signal);
};
const rebuildFromOneMember = async (items, context) => {
	const { startedAt, say, notice } = context;
	for (const { item, host } of (0,apply_context/* itemsWithHosts */._n)(context, items)) {
		const raftSnapshotState = checkRaftSnapshotMembers(context, item);
		const commitRecord = await findMissingCommitRecord(context, host.site);
		const copies = await (0,data/* forceNewCluster */.ak)(host.site, {
			id: item.id,
			at: startedAt,
			timeoutMs: timeToStart(context),
			raftSnapshotState,
			commitRecord,
		});
		if (commitRecord)
			say(`${host.member.name}: the last log entries that it had applied were marked as committed`);
		for (const path of copies)
			say(`${host.member.name}: a copy of its original data is in ${path}`);
		if (raftSnapshotState !== undefined) {
			// Without a new raft snapshot, the next start would bring back the old members and wait for them.
			await saveRaftSnapshots([item], context);
			await (0,host_service/* restartService */.PE)(host.site);
			await waitUntilActive({ ...context, hosts: [host] }, () => undefined);
		}
		await context.audit(host, `${roll_history/* ONLY_MEMBER_ENTRY */.Rq} (--force-new-cluster), as member ${item.id}`);
		notice(`the cluster runs again from ${host.member.name}, with all of its data; adding the other members`);
	}
};
const findMissingCommitRecord = async ({ observed }, site) => {
	const read = async () => {
		const { walTail, walTailOffset, databasePages } = await (0,data/* readDataExcerpts */.XM)(site);
		const commitRecord = (0,commit_mark/* missingCommitRecord */.JD)(walTail, (0,commit_mark/* appliedIndex */._b)(databasePages));
		return commitRecord && { ...commitRecord, offset: walTailOffset + commitRecord.offset };
	};
	const { binaries } = observed.hosts.find(({ member }) => member === site.member);
	if (!(0,commit_mark/* dropsAppliedEntries */.A2)(binaries.etcd?.version ?? '') || (await read()) === undefined)
		return undefined;
	await (0,data/* stopSurvivor */.tF)(site);
	return read();
};
const checkRaftSnapshotMembers = ({ observed }, { member }) => {
	const { binaries, raftMembers } = observed.hosts.find((host) => host.member === member);
	if (!(0,raft_members/* hasStaleRaftBug */.LS)(binaries.etcd?.version ?? ''))
		return undefined;
	const { snapshot } = raftMembers ?? {};
	return snapshot === undefined || (0,raft_members/* sameRaftMembers */.XQ)(snapshot.raft, snapshot.listed) ? 'right' : 'old';
};
const prepareJoiningHosts = async (items, context) => {
	await retireRemovedMembers(items.flatMap((item) => (item.act === 'clear' ? [item] : [])), context);
	const joining = (0,apply_context/* itemsWithHosts */._n)(context, items);
	await prepareHosts(joining.flatMap(({ item, host }) => (item.act === 'clear' || host.unit().adoptedSetup ? [] : [item])), context);
	const setUp = async (host) => {
		const { adoptedSetup } = host.unit();
		if (adoptedSetup)
			await (0,apply_context/* logDuration */.NQ)(context, host, 'prepared in the layout of the others', () => setUpMember(context, host, adoptedSetup));
	};
	const hosts = [...new Set(joining.map(({ host }) => host))];
	await (0,apply_context/* onAllHosts */.ko)(hosts, 'no member was started by this run', setUp, context.signal);
};
const updatePeerUrls = async (items, context) => {
	const { desired, observed, say } = context;
	const requestMs = (0,api_etcdctl/* requestTimeoutMs */.Hl)(desired, observed.hosts);
	for (const { item, host } of (0,apply_context/* itemsWithHosts */._n)(context, items)) {
		const { member, site } = host;
		const row = observed.cluster.members.find(({ id }) => id === item.id);
		await memberListEditor({ requestMs, site, member }).readdress(row.id, (0,moved_members/* peerUrlsAfterMove */.yr)({ member, listEntry: row }));
		say(`${member.name} is listed at ${member.peerUrl}`);
		await context.audit(host, `listed at ${member.peerUrl}`);
	}
};

;// CONCATENATED MODULE: ./src/host/old-data.ts





const parseOldDirectories = (stdout) => `\n${stdout}`
	.split('\nfolder\t')
	.slice(1)
	.map((part) => {
	const [first = '', ...lines] = (0,etcdctl/* nonEmptyLines */.yw)(part);
	const [path, kibibytes, flag] = first.split('\t');
	const rows = (name) => lines.flatMap((line) => (line.startsWith(`${name}\t`) ? line.slice(name.length + 1) : []));
	return {
		path: (0,etcdctl/* fromBase64 */.Ey)(path),
		size: (Number(kibibytes) || 0) * 1024,
		isShared: flag === 'shared',
		walHead: Buffer.from(rows('log')[0] ?? '', 'base64'),
		databasePages: lines.filter((line) => /^\d/.test(line)),
		lastKeys: rows('last').map((hex) => Buffer.from(hex, 'hex')),
	};
});
const listOldDirectories = async (session, { serviceName, directories }, stateDir = cluster_paths/* STATE_DIR */.e$) => {
	const { stdout } = await (0,run_script/* runScript */.j3)(session, {
		label: 'list the old data directories',
		script: scripts.sh['list-old-data'],
		args: [`${stateDir}/${serviceName}`, ...directories],
		timeoutMs: 300_000,
		maxBytes: 64 * 1024 * 1024,
	});
	return parseOldDirectories(stdout);
};
const removeOldDirectory = async (session, { serviceName, path }, stateDir = cluster_paths/* STATE_DIR */.e$) => {
	await (0,run_script/* runScript */.j3)(session, {
		label: 'delete old data',
		script: scripts.sh['remove-old-data'],
		args: [`${stateDir}/${serviceName}`, path],
		timeoutMs: 600_000,
		what: `cannot delete ${path}`,
		failures: {
			21: { why: 'a restore or a change of its member is unfinished', ...(0,src_failure/* retryAfter */.P9)('finish that') },
			22: { why: 'it is a link or a mount point', next: 'inspect it, and remove it manually' },
		},
	});
};

;// CONCATENATED MODULE: ./src/apply/stages/old-data.ts


const removeOldData = (items, context) => {
	const hosts = (0,apply_context/* hostsOfItems */.hP)(context, items);
	const remove = async (host) => {
		const { member, serviceName, paths } = items[hosts.indexOf(host)];
		for (const path of paths) {
			await removeOldDirectory(host.site, { serviceName, path });
			context.say(`${member}: deleted ${path}`);
			await context.audit(host, `deleted ${path}, because of remove-old-data`);
		}
	};
	return (0,apply_context/* onAllHosts */.ko)(hosts, 'the snapshot is taken and verified', remove, context.signal);
};

;// CONCATENATED MODULE: ./src/host/move.ts








const STOP_MS = 100_000;
const TIMER_SLACK_MS = 30_000;
const timeForMove = ({ copyMs, startMs }) => STOP_MS + copyMs + startMs;
const moveData = async (site, move, roots = staged_files/* HOST_DIRS */.wL) => {
	const { serviceName, serviceUser } = site.layout;
	const stateDir = (0,staged_files/* memberStateDir */.lH)(site.layout, roots);
	const content = `${serviceUser}\n${(0,format/* fileTimestamp */.NQ)(move.at)}\n`;
	await (0,staged_files/* stageNext */.cT)(site, { unit: move.unit }, roots);
	await (0,files/* putFiles */.po)(site, [(0,files/* rootOnlyFile */.Xp)(`${stateDir}/next/moves`, content)]);
	await armRollbackTimer(site, Math.ceil((timeForMove(move) + TIMER_SLACK_MS) / 1000), roots);
	const seconds = String(Math.ceil(move.startMs / 1000));
	const next = `see the last lines of its journal (${(0,advised_command/* shell */.vf) `journalctl -u ${serviceName}`}) in the log and fix the reported error`;
	const { stdout } = await (0,run_script/* runScript */.j3)(site, {
		label: 'move the data of the member',
		script: scripts.sh['move-data'],
		args: [
			stateDir,
			(0,staged_files/* rollbackUnitName */._4)(serviceName),
			roots.unitDir,
			serviceName,
			seconds,
			...move.moves.flat(),
		],
		timeoutMs: timeForMove(move),
		failures: {
			...(0,staged_files/* lockFailures */.x2)(stateDir),
			21: { why: 'the rollback timer is not running' },
			23: { why: 'etcd did not start in the new directories', next },
			24: {
				why: `etcd did not join the cluster within ${(0,format/* formatDuration */.a3)(move.startMs)} (health-timeout)`,
				next,
			},
		},
	});
	return (0,etcdctl/* nonEmptyLines */.yw)(stdout);
};
const finishOrRollBackMove = async (site, limits, roots = staged_files/* HOST_DIRS */.wL) => {
	const { layout } = site;
	const stateDir = (0,staged_files/* memberStateDir */.lH)(layout, roots);
	const { stdout } = await (0,run_script/* runScript */.j3)(site, {
		label: 'finish or roll back the move of the data',
		script: scripts.sh['roll-back-now'],
		args: [stateDir, (0,staged_files/* rollbackUnitName */._4)(layout.serviceName), roots.unitDir, layout.serviceName],
		timeoutMs: 2 * timeForMove(limits),
		failures: {
			...(0,staged_files/* lockFailures */.x2)(stateDir),
			21: {
				why: 'the data could not be brought back to its old directory',
				next: `fix what ${(0,advised_command/* shell */.vf) `journalctl -t etcd-deploy`} reports on that host, such as a disk that is full or not mounted; if ` +
					`the disk with the data is permanently lost, delete ${stateDir}/previous/move-* to have the member replaced`,
			},
		},
	});
	return stdout.trim() === 'confirmed';
};

;// CONCATENATED MODULE: ./src/apply/stages/relocate.ts

















const relocate = async (items, context) => {
	const { cleanupSites, runEngine } = context;
	const relocating = (0,apply_context/* itemsWithHosts */._n)(context, items);
	const staying = otherListedMembers(context, items);
	const changing = relocating.map(({ host: { member } }) => ({ member }));
	const move = (name) => {
		const { item, host } = relocating.find(({ host }) => host.member.name === name);
		// A cancelled run still waits for the move that has begun, as long as it can.
		const site = cleanupSites.find(({ member }) => member === name) ?? host.site;
		return relocateMemberData(context, { ...host, site }, item.moves);
	};
	const engine = withDependentUnitChecks(context, createDataMoveEngine(move));
	await runEngine(memberTask(context, 'move', { staying, changing }), engine, MEMBER_RULES, {
		checked: [...staying, ...changing.map(({ member }) => member)],
	});
};
const HOST_CONTINUES = 'its host keeps trying to finish or roll back the move, and the next run waits for that';
const relocateMemberData = async (context, host, moves) => {
	const { startedAt: at, say } = context;
	const { member, site } = host;
	await (0,files/* ensureDirectories */.m5)(site);
	if (moves.some(([, to]) => `${(0,cluster_paths/* effectiveWalDir */.NU)(site.layout)}/`.startsWith(`${to}/`))) {
		await checkDisk(context, host);
	}
	let failure = new src_failure/* Failure */.HR({ what: 'etcd exited right after its start in the new directories' });
	const move = { ...dataMoveTimeLimits(context), moves, at, unit: host.unit().text };
	const originals = await moveData(site, move).catch((error) => {
		failure = error;
		return undefined;
	});
	const isMoved = await finishOrUndoDataMove(context, host).catch((error) => {
		if (originals === undefined)
			say(`${member.name}: ${(0,src_failure/* errorSentence */.O8)(failure)}`);
		throw error;
	});
	if (!isMoved) {
		const dataState = moves.length === 0 ? 'its data was not moved' : 'its data is in the old directory';
		const serves = await waitForMemberAfterUndo(context, host);
		throw (0,apply_context/* withState */.Q2)(failure, `${dataState}, ${serves ? 'and it serves from there' : 'but it does not serve'}`);
	}
	for (const path of originals ?? [])
		say(`${member.name}: the original data stays in ${path}; delete it when you no longer need it`);
	const moved = moves.map(([from, to]) => `${from} to ${to}`).join(', ');
	await context.audit(host, moved === '' ? roll_history/* STARTED_AFTER_MOVE_ENTRY */.m7 : `${roll_history/* DATA_MOVED_ENTRY */.C9} ${moved}`);
};
const resolveEarlierChanges = async (items, context) => {
	const { observed, say, activity } = context;
	const interrupted = (0,apply_context/* itemsWithHosts */._n)(context, items).filter(({ host }) => (0,state_hosts/* hostOf */.w)(observed, host.member).isMovingData);
	if (interrupted.length === 0)
		return resolveUnconfirmedChanges(items, context);
	for (const { host } of interrupted) {
		const { name } = host.member;
		activity.set(`waiting for the host of ${name} to finish or roll back the move of its data`);
		if (await finishOrUndoDataMove(context, host)) {
			say(`${name}: the move of an earlier run is finished, and it serves from the new directory`);
			continue;
		}
		context.record.rolledBack([name]);
		const serves = await waitForMemberAfterUndo(context, host);
		say(`${name}: the move of an earlier run is rolled back, ${serves ? 'and it serves' : 'but it does not serve'}`);
	}
	activity.clear();
};
const dataMoveTimeLimits = (context) => ({
	copyMs: (0,cluster_sizes/* timeForDatabase */.eH)((0,database/* largestDatabase */.YW)(context.observed)),
	startMs: timeToStart(context),
});
const finishOrUndoDataMove = (context, { site }) => finishOrRollBackMove(site, dataMoveTimeLimits(context)).catch((error) => {
	throw (0,apply_context/* withState */.Q2)(error, HOST_CONTINUES);
});
const waitForMemberAfterUndo = (context, host) => {
	const waiting = { ...context, hosts: [host], signal: new AbortController().signal };
	return waitUntilActive(waiting, () => undefined).then(() => true, () => false);
};

;// CONCATENATED MODULE: ./src/engine/restart.ts
// Restarts members, or reboots their hosts, one at a time. No file changes, so there is nothing to roll back.
// A turn is one member's part: the user's `before-member` hook, the restart, a soak (a time for which the
// member must stay healthy), and the `after-member` hook.












const RESTART_RULES = { ...DEFAULT_RULES, nextMember: DEFRAGMENT_RULES.nextMember };
const rulesForFrozenMembers = (frozen) => ({
	...RESTART_RULES,
	nextMember: (view, task, done, unhealthy) => {
		const blockers = unhealthy.filter(({ member }) => !frozen.includes(member) || done.includes(member) || findMember(view, member)?.status);
		return unhealthy[0] && blockers.length === 0
			? { kind: 'next', member: unhealthy[0].member }
			: RESTART_RULES.nextMember(view, task, done, blockers);
	},
});
const callOrFail = async (engine, stop, call) => {
	engine.cachedView = undefined;
	try {
		return await call();
	}
	catch (cause) {
		if (engine.signal.aborted && !stop.wasTouched)
			throw cancelledBefore(engine, 'the next member was touched');
		const kinds = cause instanceof src_failure/* Failure */.HR ? cause.facts.kinds : undefined;
		const cancelled = engine.signal.aborted;
		throw rolloutFailure(engine, { ...stop, ...causeFacts(cause), ...(kinds && { kinds }), cancelled, cause });
	}
};
const restartOrReboot = (hosts) => async (engine, { member, unhealthy }, before) => {
	const { driver, task, signal } = engine;
	const { pastTense } = wordingFor(task);
	await callOrFail(engine, { what: `${member} was not ${pastTense}`, member, skipJournal: true }, () => hosts.markTurnBegun(member));
	const view = await checkBeforeOutage(engine, member, before, unhealthy);
	const isReboot = task.kind === 'reboot';
	const what = isReboot ? 'the reboot of its host is not complete' : `${member} could not be restarted`;
	enterPhase(engine, member, isReboot ? 'reboot' : 'restart');
	await callOrFail(engine, { what, member, wasTouched: true, skipJournal: isReboot }, () => isReboot
		? hosts.reboot(member, signal).finally(() => driver.rememberRestart(member))
		: unhealthy.includes(member)
			? hosts.restartFrozen(member).finally(() => driver.rememberRestart(member))
			: driver.restart(member));
	// A new boot may give etcd the PID that it had before.
	await requireHealthyAgain(engine, member, isReboot ? undefined : findMember(view, member)?.mainPid);
	engine.finishedMembers.push(member);
	await driver
		.audit(member, isReboot ? roll_history/* REBOOTED_ENTRY */.sI : roll_history/* RESTARTED_ENTRY */.W3)
		.catch((error) => driver.say(`${member}: could not write the audit line to its journal: ${(0,src_failure/* errorClause */.Y7)(error)}`));
};
const requireHealthyAgain = async (engine, member, oldPid) => {
	const { task } = engine;
	const checkSteady = steadyMemberCheck(engine, { ...memberRequirements(engine, member), oldPid });
	const check = (view, leaderIndex) => {
		const verdict = checkSteady(view, leaderIndex);
		// At a boot, etcd may exit until the host has its address. systemd tries again, so the wait goes on.
		const isRetried = task.kind === 'reboot' && findMember(view, member)?.subState.startsWith('auto-restart');
		return !verdict.ok && isRetried ? { ...verdict, isPermanent: false } : verdict;
	};
	const { verdict, view, cancelled } = await soakMember(engine, member, { check });
	const facts = { member, wasTouched: true, skipJournal: true, cancelled };
	if (cancelled) {
		const what = `${(0,abort/* describeAbort */.e$)(engine.signal)} before it was seen to be healthy again`;
		throw rolloutFailure(engine, { ...facts, what });
	}
	if (verdict.ok)
		return;
	const timeLimit = verdict.isPermanent ? '' : ` within ${describeTimeLimit(engine)}`;
	throw rolloutFailure(engine, {
		...facts,
		what: `${member} did not become healthy after its ${wordingFor(task).noun}${timeLimit}`,
		why: await whyUnhealthy(engine, member, verdict.reason, view),
		state: 'this run changed none of its files, so it has nothing to roll back',
		next: 'check its journal; if its settings were edited, correct them on every host, and restart its service there; once it is healthy, run again',
		nextRun: {},
	});
};
const requireServicesBack = async (engine, hosts, member) => {
	enterPhase(engine, member, 'other services');
	const facts = { what: 'its progress marker could not be written', member, skipJournal: true };
	const down = await callOrFail(engine, facts, () => hosts.markTurnEnded(member));
	if (down === undefined)
		return;
	throw rolloutFailure(engine, {
		...facts,
		what: 'services that ran before the reboot are still down',
		why: down.why,
		...thenRunAgain(down),
		kinds: ['service-down'],
	});
};
const restartEngine = (hosts) => defineEngine(async (engine) => {
	const { noun, pastTense } = wordingFor(engine.task);
	refuseDowntime(engine);
	await compareDataThenTakeTurns(engine, `before the first ${noun}`, async (turn) => {
		const { member } = turn;
		await beginTurn(engine, member);
		const facts = { what: `${member} was not ${pastTense} after before-member`, member, skipJournal: true };
		if (await callOrFail(engine, facts, () => hosts.needsRestart(member)))
			await changeBetweenHooks(engine, turn, restartOrReboot(hosts));
		else
			engine.finishedMembers.push(member);
		await finishTurn(engine, member);
		await requireServicesBack(engine, hosts, member);
	});
	// `false`: no soak, because each member has had one.
	await waitForCluster(engine, [], 'all members are done, but the cluster is not healthy', false);
	await requireSameData(engine, `after the last ${noun}`);
	return successResult(engine);
});

var restarts = __webpack_require__(5712);
var edits = __webpack_require__(54864);
var start_obstacles = __webpack_require__(35000);
var neighbours = __webpack_require__(50295);
var restart_turns = __webpack_require__(95969);
var lock = __webpack_require__(62703);
var connect_failure = __webpack_require__(52335);
var sudo_failure = __webpack_require__(52354);
;// CONCATENATED MODULE: ./src/apply/reboot.ts








const reboot_POLL_INTERVAL_MS = 500;
const REFUSED_LOGIN_BACKOFF_FACTOR = 10;
const RELOCK_MS = 10_000;
const rebootAndWait = async (site, reboot) => {
	const { bootId, entry, locks, timeoutMs, signal, onWaiting, everyMs = reboot_POLL_INTERVAL_MS } = reboot;
	for (const lock of locks)
		lock.expectLoss();
	const observe = async () => {
		// The old connection stays while it answers, because it holds the locks.
		const state = await (0,restarts/* readBootState */.Gd)(site).catch(async () => {
			for (const lock of locks)
				lock.expectLoss();
			await site.reconnect?.();
			return (0,restarts/* readBootState */.Gd)(site);
		});
		if (state.bootId === bootId)
			return 'it has not rebooted: its boot ID is the same';
		await lockAgain(locks, signal);
		return state.isBooting ? 'it is still booting, and etcd does not serve yet' : undefined;
	};
	const checkOrExplain = () => observe().catch(async (error) => {
		if (isPermanentFailure(error))
			throw error;
		if (!(0,connect_failure/* isUnreachable */.R0)(error))
			await (0,abort/* pause */.v7)(REFUSED_LOGIN_BACKOFF_FACTOR * everyMs, signal);
		return (0,src_failure/* errorClause */.Y7)(error);
	});
	const wait = async () => {
		await (0,restarts/* requestReboot */.$w)(site, bootId, entry);
		const pollOptions = { timeoutMs, everyMs, signal, onWaiting: (reason = '') => onWaiting(reason) };
		return (0,poll/* pollUntil */.g)(checkOrExplain, (reason) => reason === undefined, pollOptions);
	};
	const whyNotBack = await (0,abort/* untilAborted */.Eu)(wait(), signal).catch((error) => {
		if (!signal.aborted)
			throw error;
		const step = (0,src_failure/* retryAfter */.P9)('wait until it is back');
		throw new src_failure/* Failure */.HR({ what: 'it is rebooting', why: 'the run has stopped waiting for it', ...step });
	});
	if (whyNotBack === undefined)
		return;
	throw new src_failure/* Failure */.HR({
		what: 'it is not back',
		why: `it is not back after ${(0,format/* formatAge */.nV)(timeoutMs)} (${whyNotBack})`,
		...(0,src_failure/* retryAfter */.P9)('check its console, and raise reboot-timeout if it only needs longer; wait until its member is healthy'),
		kinds: ['host-not-back'],
	});
};
const isPermanentFailure = (error) => (0,connect_failure/* isHostKeyFailure */.st)(error) ||
	(0,sudo_failure/* isSudoPasswordRejected */.BV)(error) ||
	(error instanceof src_failure/* Failure */.HR && error.facts.kinds?.includes('lock-taken') === true);
const lockAgain = async (locks, signal) => {
	for (const lock of locks) {
		const take = () => lock.take().catch((error) => error);
		const error = await (0,poll/* pollUntil */.g)(take, (result) => !isHeldByOther(result), {
			timeoutMs: RELOCK_MS,
			everyMs: reboot_POLL_INTERVAL_MS,
			signal,
		});
		if (error === undefined)
			continue;
		if (!isHeldByOther(error))
			throw error;
		throw error.withFacts({
			why: `it is back, but another run has locked it first (${error.facts.why})`,
			...(0,src_failure/* retryAfter */.P9)('wait for that run'),
			kinds: ['lock-taken'],
		});
	}
};
const isHeldByOther = (error) => error instanceof lock/* LockedByOther */._;

;// CONCATENATED MODULE: ./src/apply/stages/restart.ts


















const FROZEN_STOP_SECONDS = 10;
const restartTask = (context, items) => {
	// A restart needs the same task as a defragmentation, but in the plan's order.
	const { members, ...task } = defragmentTask(context, items);
	const position = ({ name }) => items.findIndex(({ member }) => member === name);
	return { ...task, kind: context.operation, members: members.toSorted((a, b) => position(a) - position(b)) };
};
const needsRestartAfterHook = async (context, { member, ifNeeded, edits: plannedEdits = [] }) => {
	if (context.desired.roll.beforeMember === '')
		return true;
	const { desired, observed } = await context.observeAgain();
	const facts = (0,restart_turns/* bootFactsOf */.Js)(observed, member);
	const { answer: needsReboot, reason } = facts.need ?? {};
	if (ifNeeded && needsReboot === 'unknown')
		context.warn((0,restart_turns/* unknownRebootNeedWarning */.QF)(facts));
	else if (ifNeeded)
		context.say(`${member}: needs ${needsReboot === 'yes' ? 'a' : 'no'} reboot: ${reason}`);
	if (ifNeeded && needsReboot !== 'yes')
		return false;
	const obstacles = [
		...(0,start_obstacles/* restartObstacleFindings */.b)((0,request/* withLayouts */.E)(desired), observed, member, new Date()),
		...(0,neighbours/* disabledServiceFindings */.c4)(desired, (0,state_hosts/* hostOf */.w)(observed, { name: member }), facts),
	];
	const desiredMember = desired.members.find(({ name }) => name === member);
	// The restart also applies manual edits of etcd's settings, which the hook may have made since the plan.
	const newEdits = (0,edits/* pendingEdits */.t)((0,request/* withLayouts */.E)(desired), observed, desiredMember)
		.map(({ description }) => description)
		.filter((description) => !plannedEdits.includes(description));
	if (obstacles.length === 0 && newEdits.length > 0)
		context.say((0,message/* renderMessage */.e4)((0,restart_turns/* describeEdits */.XP)(member, newEdits)));
	if (obstacles.length === 0)
		return true;
	throw new src_failure/* Failure */.HR({
		what: 'it would not come back',
		why: obstacles.map(({ problem }) => problem).join('; '),
		state: 'it runs as before, and after-member has not run for it',
		next: obstacles.map(({ next }) => next).join('; '),
		kinds: (0,src_failure/* kindsOf */.tG)(obstacles),
	});
};
const createRestartDriver = (context, items, skipped) => {
	const { operation, desired, cleanupSites, activity } = context;
	const siteOf = (name) => cleanupSites.find(({ member }) => member === name);
	let bootId = '';
	return {
		needsRestart: async (member) => {
			const item = items.find((each) => each.member === member);
			const isNeeded = await needsRestartAfterHook(context, item);
			if (!isNeeded)
				skipped.add(member);
			return isNeeded;
		},
		markTurnBegun: async (member) => void (bootId = await (0,restarts/* beginRestart */.D5)(siteOf(member), operation)),
		restartFrozen: (member) => (0,host_service/* restartService */.PE)(siteOf(member), FROZEN_STOP_SECONDS),
		reboot: (member, signal) => rebootAndWait(siteOf(member), {
			bootId,
			entry: { ...context.caller, what: 'rebooting' },
			locks: [...context.locks].filter(({ target }) => target === siteOf(member).target),
			timeoutMs: desired.reboot.timeoutMs,
			signal,
			onWaiting: (reason) => activity.set(`${member}: rebooting its host: ${reason}`),
		}),
		markTurnEnded: async (member) => {
			// After a cancel there is no time to wait for services, so the next run ends the turn.
			if (skipped.has(member) || context.signal.aborted)
				return undefined;
			const units = await (0,restarts/* finishRestart */.BM)(siteOf(member), operation, desired.health.timeoutMs);
			// `ended` is the state of a unit that is not expected to run again after the reboot.
			const ended = units.flatMap(({ unit, state }) => (state === 'ended' ? unit : []));
			if (ended.length > 0)
				context.warn((0,message/* ofMember */.mB)(member, `no longer running after the reboot: ${(0,dependents/* listUnits */.EN)(ended)}`));
			const down = units.flatMap(({ unit, state }) => (state === 'ended' ? [] : `${unit} is ${state}`));
			const next = (0,neighbours/* adviceOnServicesDown */.Ar)(siteOf(member).layout.serviceName);
			return down.length > 0 ? { why: down.join(', '), next } : undefined;
		},
	};
};
const finishRestartTurns = (items, context) => finishTurns(items, context, async (engine, member) => {
	if ((0,restart_turns/* hasOpenRestartTurn */.pK)(context.observed, member))
		await requireServicesBack(engine, createRestartDriver(context, [], new Set()), member);
});
const restartInTurn = async (items, context) => {
	const skipped = new Set();
	const engine = withDependentUnitChecks(context, restartEngine(createRestartDriver(context, items, skipped)));
	const record = (result) => context.record.rollout({ ...result, rolled: result.rolled.filter((member) => !skipped.has(member)) });
	const rules = rulesForFrozenMembers((0,restart_turns/* frozenMembersIn */.X3)(items));
	try {
		record(await context.runEngine(restartTask(context, items), engine, rules));
	}
	catch (error) {
		if (error instanceof RolloutFailure)
			record(error.result);
		throw error;
	}
};
const forgetTurns = (items, context) => (0,apply_context/* onAllHosts */.ko)((0,apply_context/* hostsOfItems */.hP)(context, items), 'all members are done, and the cluster is healthy', ({ site }) => (0,restarts/* deleteRestartMarker */.h5)(site, context.operation), context.signal);
const resumeSuspendedMembers = (items, context) => (0,apply_context/* onAllHosts */.ko)((0,apply_context/* hostsOfItems */.hP)(context, items), 'no member was restarted', async (host) => {
	await (0,restarts/* thawService */.wP)(host.site);
	await context.audit(host, 'resumed its suspended process');
}, context.signal);

var found_start = __webpack_require__(59164);
var read_unit = __webpack_require__(39876);
var certificate = __webpack_require__(14839);
var remarks = __webpack_require__(58070);
var bootstrap = __webpack_require__(84688);
var checks = __webpack_require__(53671);
var environment = __webpack_require__(42204);
var issuer_change = __webpack_require__(35163);
var plain_listeners = __webpack_require__(89757);
var differences_differences = __webpack_require__(30612);
var differences_unit = __webpack_require__(6784);
var plan_findings = __webpack_require__(77913);
var other_etcds = __webpack_require__(70640);
var other_services = __webpack_require__(81771);
var stages_bootstrap = __webpack_require__(54533);
var drop_in = __webpack_require__(2674);
var foreign_start = __webpack_require__(55640);
var differences = __webpack_require__(52851);
var upgrade_rules = __webpack_require__(77559);
var releases_upgrade = __webpack_require__(74593);
var point_of_no_return = __webpack_require__(66128);
var old_cluster = __webpack_require__(22552);
;// CONCATENATED MODULE: ./src/plan/restore/release.ts











const hasUnitInUse = (host) => host.service.unit !== undefined && !(0,bootstrap_evidence/* hasRetiredUnit */.YC)(host);
const minorBeforeRestore = ({ desired, observed }, snapshot) => {
	const hosts = observed.hosts.map((host) => (hasUnitInUse(host) ? host : { ...host, binaries: {} }));
	const { minor, isMinorGuessed } = (0,point_of_no_return/* oldestAcceptedMinor */.U7)(desired, { ...observed, hosts });
	return minor === '' || isMinorGuessed ? snapshot.minor : minor;
};
const installedRelease = ({ desired, observed }, snapshot) => {
	// A destroy removes the unit, but leaves the release that ran the renamed data directory ("old data").
	const ranOldData = (version) => snapshot.isOldData === true && (0,cluster_version/* minorOf */.Hs)(version) === snapshot.minor && (0,releases_upgrade/* canBumpRevision */.qK)(version);
	const hosts = desired.members.map((member) => (0,state_hosts/* hostOf */.w)(observed, member));
	const installed = (hosts.some(hasUnitInUse) ? hosts.filter(hasUnitInUse) : hosts).flatMap(({ service, binaries }) => {
		const version = binaries.etcd?.version;
		return version && (service.unit !== undefined || ranOldData(version)) ? version : [];
	});
	const compatible = installed.filter((version) => (0,cluster_version/* compareMinors */.I2)(version, `${snapshot.minor}.0`) >= 0);
	return (0,cluster_version/* lowestVersion */.fN)(compatible.length > 0 ? compatible : installed);
};
const restoreVersion = (situation, snapshot) => {
	const { release, minor } = snapshot;
	const installed = installedRelease(situation, snapshot);
	// An upgrade is paused if the cluster and the snapshot are still at one minor version, and the installed
	// release is of a later one. Staying at the earlier one needs a known patch of it. Only `version` undoes an
	// upgrade that another tool has made.
	const wouldUpgrade = minor === minorBeforeRestore(situation, snapshot) &&
		minor in upgrade_rules/* BEST_PATCH */.Gd &&
		(0,cluster_version/* compareMinors */.I2)(installed, `${minor}.0`) > 0 &&
		!situation.observed.hosts.some((host) => (0,installation/* installationOn */.ae)(host).foreignBinary?.version === installed);
	// In a paused upgrade, the member that took the snapshot may run a later minor version than its data has.
	// Its release would complete the upgrade.
	const isReleaseUsable = (0,releases_upgrade/* canBumpRevision */.qK)(release) && ['', (0,cluster_version/* minorOf */.Hs)(release)].includes(minor);
	return (situation.desired.release.version ||
		(0,old_cluster/* uncommittedRestore */.On)(situation)?.version ||
		(!wouldUpgrade && installed) ||
		(isReleaseUsable && release) ||
		(upgrade_rules/* BEST_PATCH */.Gd[minor] ?? releases_release/* RECOMMENDED_VERSION */.zG));
};
const upgradeCompletedByRestore = (situation, snapshot) => {
	const [from, to] = [minorBeforeRestore(situation, snapshot), situation.desired.release.version];
	return from !== '' && (0,cluster_version/* compareMinors */.I2)(to, `${from}.0`) > 0 ? { from, to, removed: [] } : undefined;
};
const stopAfterFindings = (situation, snapshot) => {
	const { desired, observed } = situation;
	if (!(0,point_of_no_return/* holdsMembersBack */.Bt)(desired, observed))
		return [];
	const { version } = desired.release;
	const withoutVersion = { ...desired, release: { ...desired.release, version: '' } };
	const fallback = restoreVersion({ ...situation, desired: withoutVersion }, snapshot);
	// To undo the upgrade, advise the release chosen without `version`, or a patch of it that can restore.
	const undoVersion = (0,releases_upgrade/* canBumpRevision */.qK)(fallback) ? fallback : (upgrade_rules/* BEST_PATCH */.Gd[(0,cluster_version/* minorOf */.Hs)(fallback)] ?? fallback);
	const canDowngrade = (0,cluster_version/* isDowngrade */.qk)([version], undoVersion);
	const undoAdvice = canDowngrade ? `restore with version ${undoVersion}` : undefined;
	const upgrade = upgradeCompletedByRestore(situation, snapshot);
	if (upgrade) {
		const advice = (0,cluster_version/* minorOf */.Hs)(undoVersion) === upgrade.from ? undoAdvice : undefined;
		return [(0,point_of_no_return/* stopAfterExceededFinding */.Xf)(upgrade, version, advice)];
	}
	// A patch upgrade is refused only if it can be undone by a restore with the installed release.
	return (0,plan_findings/* when */.z)(canDowngrade && undoVersion === installedRelease(situation, snapshot), {
		kind: 'stage-cannot-pause',
		about: (0,plan_plan/* aboutInput */.qj)('stop-after'),
		problem: `cannot pause a restore, which would upgrade every member to ${version}`,
		next: `to complete the upgrade, run without stop-after; to undo it, ${undoAdvice}`,
		advice: { set: { 'stop-after': '' } },
	});
};
const nextMinor = (minor) => `3.${Number(minor.split('.')[1]) + 1}`;
const releaseFindings = (version, { minor }) => {
	const adviceForMinor = (targetMinor) => `set version to ${upgrade_rules/* BEST_PATCH */.Gd[targetMinor] ?? targetMinor}` +
		(targetMinor === '3.5' && minor === '3.4'
			? `; ${upgrade_rules/* BEST_PATCH */.Gd[minor]} would do too, but 3.4 is at its end of life`
			: '');
	const about = (0,plan_plan/* aboutInput */.qj)('version');
	const minorsAhead = (0,cluster_version/* parseVersion */.ot)(`${minor}.0`) ? (0,cluster_version/* compareMinors */.I2)(version, `${minor}.0`) : 0;
	if (minorsAhead < 0) {
		const problem = `etcd ${version} is older than the snapshot, which comes from etcd ${minor}`;
		return [{ kind: 'snapshot-too-new', about, problem, next: adviceForMinor(minor) }];
	}
	if (minorsAhead > 1) {
		const problem = `etcd ${version} would skip a minor release: the snapshot comes from etcd ${minor}`;
		const next = nextMinor(minor) in upgrade_rules/* BEST_PATCH */.Gd
			? adviceForMinor(nextMinor(minor))
			: `restore it manually with etcd ${minor}, upgrade that cluster to 3.3 or later, and take a new snapshot`;
		return [{ kind: 'snapshot-too-old', about, problem, next }];
	}
	return (0,plan_findings/* when */.z)(!(0,releases_upgrade/* canBumpRevision */.qK)(version), {
		kind: 'release-cannot-bump',
		about,
		problem: `etcd ${version} cannot raise the revision of a snapshot, so clients would see it go backwards`,
		next: adviceForMinor((0,cluster_version/* minorOf */.Hs)(version) === '3.4' && minor === '3.4' ? '3.5' : (0,cluster_version/* minorOf */.Hs)(version)),
	});
};

;// CONCATENATED MODULE: ./src/plan/restore/adopted-release.ts







const lacksRelease = (host, version) => (0,adopted/* isAdopted */.YP)(host) && host.binaries.etcd?.version !== version;
const planDropInForRelease = (host, version) => (0,drop_in/* planDropIn */.A)((0,adopted/* startConfigOf */.uk)(host), {
	dropInDir: (0,cluster_paths/* overridePaths */.zY)(host.adopted.layout).dir,
	runningVersion: host.binaries.etcd?.version || version,
	version,
	program: `${host.adopted.layout.binDir}/etcd`,
});
const flagsOfNextStart = (host, { files }) => {
	const start = (0,adopted/* startConfigOf */.uk)(host);
	const { units } = files ? (0,drop_in/* startAfterDropIn */.J)(start, (0,cluster_paths/* overridePaths */.zY)(host.adopted.layout).dir, files) : start;
	return (0,foreign_start/* execStartFlags */.ZX)(start, (0,foreign_start/* parseStartLine */.oy)(units)).flatMap(({ name, value }) => value === undefined ? [] : { name, value });
};
const planReleaseChange = (host, version) => {
	const { member, binaries, adopted } = host;
	const plan = planDropInForRelease(host, version);
	const { dropIn: text = '', config } = plan.files ?? {};
	const difference = (aspect, detail) => ({
		member,
		aspect,
		fixedBy: 'start',
		detail,
	});
	return {
		differences: [
			difference('release', (0,differences/* describeNewRelease */.pD)(adopted.layout, binaries.etcd?.version, version)),
			...(0,plan_findings/* when */.z)(text !== '', difference('unit', (0,differences/* describeNewDropIn */.q0)(adopted.layout, plan))),
		],
		dropIn: { member, text, config, flags: flagsOfNextStart(host, plan) },
		files: text === '' ? [] : (0,differences/* dropInFileChanges */.Qk)(host, text, config),
	};
};
const releaseChangeFindings = ({ desired, observed: { hosts } }, host, snapshot) => {
	const { version } = desired.release;
	if (!lacksRelease(host, version))
		return [];
	const installed = host.binaries.etcd?.version ?? '';
	const canKeep = snapshot !== undefined &&
		installed !== '' &&
		hosts.every(({ binaries }) => binaries.etcd?.version === installed) &&
		releaseFindings(installed, snapshot).length === 0;
	return planDropInForRelease(host, version).findings.map(({ problem }) => ({
		kind: 'restore-keeps-release',
		problem: `has ${installed ? `etcd ${installed}` : 'no working etcd'}, and cannot be given ${version}: ${problem}`,
		...(canKeep
			? { next: `set version to ${installed}`, advice: { set: { version: installed } } }
			: { next: 'correct that on the host, or restore to blank hosts' }),
	}));
};

var copies = __webpack_require__(54988);
;// CONCATENATED MODULE: ./src/plan/restore/space.ts










const temporaryCopies = ({ stateDir: fact }, size) => ({
	file: { path: cluster_paths/* SCRATCH_PARENT */.OR, fact, bytes: size, why: 'it holds a copy of the snapshot' },
	etcd: { path: cluster_paths/* SCRATCH_PARENT */.OR, fact, bytes: (0,cluster_sizes/* spaceForScratch */.kM)(size), why: 'a temporary etcd opens it' },
});
const shortagesOn = ({ desired, observed }, member, copies, tasks = []) => (0,space/* shortages */.JM)({
	desired: (0,cluster_desired/* desiredFor */.ER)(desired, member),
	observed,
	host: (0,state_hosts/* hostOf */.w)(observed, member),
	tasks: new Set(tasks),
	copies,
}, 'free up space there');
const isStoppedCluster = ({ hosts }) => hosts.some(({ hasMemberData }) => hasMemberData) &&
	hosts.filter(({ service }) => service.activeState === 'active').length < (0,cluster_member/* quorumOf */.NI)(hosts.length);
const restoreSpaceFindings = (situation, member, { size }, installsRelease) => {
	const { layout, snapshot, members } = (0,cluster_desired/* desiredFor */.ER)(situation.desired, member);
	const host = (0,state_hosts/* hostOf */.w)(situation.observed, member);
	const isFirst = member.name === members[0].name;
	// The new data of an interrupted restore is deleted first, so it counts as free.
	const leftoverBytes = situation.hostFacts.find((facts) => facts.member === member.name)?.leftoverBytes ?? 0;
	const why = 'the new data is built beside the old';
	const newData = [
		{ path: layout.dataDir, fact: host.dataDir, bytes: size - leftoverBytes, why },
		{ ...(0,copies/* directoryOfWal */.FX)(layout, host), bytes: (0,cluster_sizes/* spaceForScratch */.kM)(0), why },
	];
	const { file, etcd } = temporaryCopies(host, size);
	const isResumed = (0,old_cluster/* uncommittedRestore */.On)(situation) !== undefined;
	const check = (steps, mayUseReserve = false) => shortagesOn(situation, member, { steps, dbSize: size, mayUseReserve }, (0,plan_findings/* when */.z)(installsRelease, 'install'));
	// While the old cluster is down, only a disk that would really fill blocks the restore.
	const isDown = isResumed || isStoppedCluster(situation.observed);
	const findings = check([[file, ...newData], isFirst ? [file, etcd] : []], isDown);
	if (findings.length > 0 || !isFirst || isResumed || snapshot.when === 'never')
		return findings;
	const bytes = (0,cluster_sizes/* spaceForSnapshot */.QR)(size, snapshot.verify);
	const backup = { path: snapshot.dir, fact: host.snapshotDir, bytes, why: 'the restore ends with a backup' };
	return check([[...newData, backup]]).map((finding) => ({
		...finding,
		next: `set snapshot to never to skip that backup, or ${finding.next}`,
	}));
};
const databaseOf = ({ cluster }, name) => cluster?.statuses?.find(({ member }) => member === name)?.dbSize ?? 0;
const openSnapshotSpaceFindings = (desired, observed, member, { size }, installsRelease) => {
	const { file, etcd } = temporaryCopies((0,state_hosts/* hostOf */.w)(observed, member), size);
	const copies = { steps: [[file, etcd]], dbSize: databaseOf(observed, member.name) };
	const findings = shortagesOn({ desired, observed }, member, copies, (0,plan_findings/* when */.z)(installsRelease, 'install'));
	return (0,plan_findings/* withSubject */.t)((0,plan_plan/* aboutMembers */.zp)(member.name), findings);
};
const addedKeysSpaceFindings = (desired, observed, bytes, opened) => desired.members.flatMap((member) => {
	const host = observed.hosts.find((one) => one.member === member.name);
	if (host === undefined || bytes === 0)
		return [];
	const path = (0,cluster_desired/* desiredFor */.ER)(desired, member).layout.dataDir;
	const keys = { path, fact: host.dataDir, bytes, why: 'the keys enlarge the database' };
	const { file, etcd } = temporaryCopies(host, opened.size);
	const steps = [host.member === opened.member ? [file, etcd, keys] : [keys]];
	const findings = shortagesOn({ desired, observed }, member, { steps, dbSize: 0, mayUseReserve: true });
	return (0,plan_findings/* withSubject */.t)((0,plan_plan/* aboutMembers */.zp)(host.member), findings);
});

;// CONCATENATED MODULE: ./src/plan/restore/hosts.ts


























const nextStartValue = (host, flag) => (0,settings_settings/* unitSettings */.Ys)(host)?.get(flag).value;
const hasOutdatedRetiredUnit = ({ layout }, host) => (0,bootstrap_evidence/* hasRetiredUnit */.YC)(host) &&
	(nextStartValue(host, 'data-dir') !== layout.dataDir ||
		(nextStartValue(host, 'wal-dir') ?? '') !== (0,cluster_paths/* walDirFlag */.iE)(layout));
const planRestoredHost = ({ desired, observed }, member, now) => {
	const host = (0,state_hosts/* hostOf */.w)(observed, member);
	const currentUnit = host.service.unit?.text ?? '';
	const unchanged = { member, host, unit: currentUnit, quota: (0,settings_quota/* quotaFor */.Sv)(nextStartValue(host, settings_quota/* QUOTA_FLAG */.EM)) };
	if ((0,cluster_desired/* layoutOf */.aH)(desired, member).adopted) {
		const { version } = desired.release;
		const releaseChange = lacksRelease(host, version) ? planReleaseChange(host, version) : undefined;
		return { ...unchanged, releaseChange, differences: releaseChange?.differences ?? [], hasOtherCa: false };
	}
	const keepsAddress = nextStartValue(host, 'advertise-client-urls') === member.clientUrl && (0,read_unit/* hasAddressesOf */.m_)(currentUnit, member);
	const keepsUnit = !hasOutdatedRetiredUnit(desired, host) &&
		!(0,cluster_desired/* setsEtcdArgs */.FT)(desired.etcd) &&
		!(0,cluster_desired/* setsSystemdSettings */.US)(desired.etcd) &&
		nextStartValue(host, 'name') === member.name &&
		keepsAddress &&
		nextStartValue(host, 'listen-peer-urls')?.endsWith(`:${desired.etcd.peerPort}`) === true;
	// Plan for the host as it will be when the member starts: it has the restored data, and no process.
	const unit = keepsUnit
		? currentUnit
		: (0,differences_unit/* unitForExistingMember */.$9)(desired, member, { ...host, hasMemberData: true }, undefined);
	const allDifferences = (0,differences_differences/* differencesOf */.g6)(desired, member, { ...host, process: undefined }, { phase: 'starting', unit, now }).filter(({ aspect }) => aspect !== 'certificate' || !(0,issuer_change/* mustKeepCertificate */.f)(desired, observed, member, now));
	const hasOtherCa = currentUnit !== '' && host.files.ca !== undefined && allDifferences.some(({ aspect }) => aspect === 'ca');
	const canIssueCertificates = !hasOtherCa && desired.certificates.caPem !== '';
	const destroyedHadAddress = currentUnit === '' && (0,read_unit/* hasAddressesOf */.m_)(host.destroyed?.unitText ?? '', member);
	// Without a CA to issue new ones, a complete and unexpired set of TLS files stays at the same address.
	const keepsTlsFiles = !canIssueCertificates &&
		(keepsAddress || destroyedHadAddress) &&
		!hasExpiredCertificate(host, now) &&
		Object.values(host.files).every((file) => file !== undefined);
	return {
		...unchanged,
		...(!keepsUnit && { unit, quota: (0,read_unit/* settingsFromUnit */.u1)(unit).quota }),
		hasOtherCa,
		differences: allDifferences.filter(({ aspect }) => !(keepsTlsFiles && TLS_ASPECTS.includes(aspect))),
	};
};
const hasExpiredCertificate = ({ files }, now) => [files.serverCertificate, files.peerCertificate].some((file) => ((0,certificate/* readCertificate */.w$)(file?.text ?? '')?.notAfter ?? now) < now);
const TLS_ASPECTS = ['ca', 'certificate', 'modes'];
const certificateFindings = ({ certificates, mode }, hosts) => {
	const otherCaHost = hosts.find(({ hasOtherCa }) => hasOtherCa);
	const canSign = mode === 'plan' ? certificates.caPem !== '' : certificates.issuerPem !== undefined;
	if (canSign && otherCaHost === undefined)
		return [];
	return hosts.flatMap(({ member, differences }) => {
		const tlsDifference = differences.find(({ aspect }) => TLS_ASPECTS.includes(aspect));
		if (tlsDifference === undefined)
			return [];
		return {
			kind: 'certificate-needed',
			about: (0,plan_plan/* aboutMembers */.zp)(member.name),
			problem: `needs a new certificate: ${tlsDifference.detail}`,
			next: otherCaHost
				? `set ca-cert to the CA file of ${otherCaHost.member.name}: a restore does not change the CA`
				: 'set ca-cert, and ca-key or ca-sign-command',
		};
	});
};
const isUnprepared = (desired, { member, host, differences }) => differences.length > 0 ||
	(!(0,cluster_desired/* layoutOf */.aH)(desired, member).adopted && (0,differences_differences/* directoryDifferences */.C6)(desired, host).length > 0);
const unchangeableFindings = ({ desired, observed, }) => observed.hosts.flatMap((host) => {
	const { member, container, adopted } = host;
	return (0,plan_findings/* withSubject */.t)((0,plan_plan/* aboutMembers */.zp)(member), [
		...(0,remarks/* unsafeDataDirectoryFindings */.oD)(host),
		...(0,plan_findings/* when */.z)(container !== undefined, {
			kind: 'not-ours-to-change',
			problem: `is run by ${container}, which this action cannot stop and start`,
			next: 'restore it with the tool that runs it, restore to other hosts, or use restore-keys',
		}),
		...(0,plan_findings/* when */.z)(adopted && !(0,cluster_desired/* layoutOf */.aH)(desired, { name: member }).adopted, {
			kind: 'restore-keeps-layout',
			problem: 'has an adopted layout, which a restore does not change',
			next: 'leave layout out, and deploy with it afterwards',
			advice: { set: { layout: '' } },
		}),
	]);
});
const ownershipFindings = ({ desired, observed }) => (0,cluster_desired/* stayingAndLeavingMembers */.KB)(desired).flatMap((member) => {
	const host = (0,state_hosts/* hostOf */.w)(observed, member);
	// A leaving host starts nothing. Only its data is moved aside.
	if (!desired.members.includes(member) && !host.hasMemberData)
		return [];
	const findings = (0,other_services/* otherServiceFindings */.Q)((0,cluster_desired/* desiredFor */.ER)(desired, member), member, host);
	return (0,plan_findings/* withSubject */.t)((0,plan_plan/* aboutMembers */.zp)(member.name), findings);
});
const existingUnitFindings = ({ desired, observed }, { member, host, unit }) => unit === host.service.unit?.text
	? environment/* settingsCheck */.O0.find({ desired: (0,cluster_desired/* desiredFor */.ER)(desired, member), observed, host, tasks: new Set(['start']) })
	: [];
const restoreHostFindings = (situation, snapshot, now) => {
	const { desired, observed } = situation;
	// For a member that is not adopted, `ourLayoutRestoreFindings` checks the installation.
	const getsOtherRelease = (member) => lacksRelease((0,state_hosts/* hostOf */.w)(observed, member), desired.release.version);
	const checkStayingMember = (member) => [
		...((0,cluster_desired/* layoutOf */.aH)(desired, member).adopted
			? adoptedRestoreFindings(situation, member, now)
			: ourLayoutRestoreFindings(situation, member, now)),
		...(0,checks/* checkHost */.RC)({
			desired: (0,cluster_desired/* desiredFor */.ER)(desired, member),
			observed,
			host: (0,state_hosts/* hostOf */.w)(observed, member),
			tasks: new Set(['restore', ...(0,plan_findings/* when */.z)(getsOtherRelease(member), 'install')]),
		}),
		...releaseChangeFindings(situation, (0,state_hosts/* hostOf */.w)(observed, member), snapshot),
	];
	const withBudget = (member) => {
		const installsRelease = (0,stages_bootstrap/* needsRelease */.Do)(planRestoredHost(situation, member, now));
		const shortages = restoreSpaceFindings(situation, member, snapshot, installsRelease);
		// The other checks know only a part of what the restore writes, so their figures would be too low.
		const others = checkStayingMember(member).filter(({ kind }) => kind !== 'no-space' || shortages.length === 0);
		return [...others, ...shortages];
	};
	return [
		...(0,cluster_desired/* stayingAndLeavingMembers */.KB)(desired).flatMap((member) => (0,plan_findings/* withSubject */.t)((0,plan_plan/* aboutMembers */.zp)(member.name), [
			...restoreDirectoryFindings(situation, member),
			...(desired.members.includes(member) ? withBudget(member) : []),
		])),
		...(0,bootstrap/* reachabilityFindings */.ei)(desired.members, observed),
	];
};
const restoreDirectoryFindings = ({ desired, observed, hostFacts }, member) => {
	const [layout, host] = [(0,cluster_desired/* layoutOf */.aH)(desired, member), (0,state_hosts/* hostOf */.w)(observed, member)];
	const { unrenamable = [], unwritable = [] } = hostFacts.find((facts) => facts.member === member.name) ?? {};
	const { serviceUser, adopted } = layout;
	const settings = adopted ? undefined : (0,settings_settings/* unitSettings */.Ys)(host);
	const inUnit = settings && {
		...(0,found_start/* directoryInputs */.fl)(settings),
		walDir: nextStartValue(host, 'wal-dir') ?? '',
		serviceUser: (0,read_unit/* inputsFromUnit */.Ae)(host.service.unit?.text ?? '').serviceUser,
	};
	const wanted = { ...layout, walDir: (0,cluster_paths/* walDirFlag */.iE)(layout) };
	const inputs = {
		binDir: 'bin-dir',
		caDir: 'ca-dir',
		dataDir: 'data-dir',
		walDir: 'wal-dir',
		serviceUser: 'service-user',
	};
	const changed = Object.keys(inputs).filter((key) => inUnit && inUnit[key] !== wanted[key] && !hasOutdatedRetiredUnit(desired, host));
	return [
		...(0,plan_findings/* when */.z)(changed.length > 0, {
			kind: 'restore-keeps-places',
			problem: `its unit has another ${changed.map((key) => inputs[key]).join(' and ')}, which a restore does not change`,
			next: haveSameDirectories(observed.hosts)
				? 'restore with the values in the unit, and deploy the new ones afterwards'
				: 'the members have different directories: first deploy with move-data; if the cluster cannot run, stop etcd on this host, leave it out of hosts and list its member in gone-members',
		}),
		...unrenamable.map((path) => ({
			kind: 'data-not-renamable',
			problem: `${path} is a link or a mount point, so it cannot be renamed`,
			next: `mount or link that disk at ${(0,cluster_paths/* parentOf */.gN)(path)} instead, or restore to other hosts`,
		})),
		// Unwritable directories matter only if another tool chose them. A restore creates and corrects ours.
		...(host.adopted || (host.hasMemberData && layout.inheritsDirectories) ? unwritable : []).map((path) => ({
			kind: 'not-writable',
			problem: `the user ${serviceUser} cannot write to ${path}`,
			next: `mount its disk, or run ${(0,advised_command/* shell */.vf) `install -d -m 700 -o ${serviceUser} ${path}`} there`,
		})),
	];
};
const haveSameDirectories = (hosts) => {
	const inUse = hosts.filter((host) => host.service.unit && !(0,bootstrap_evidence/* hasRetiredUnit */.YC)(host));
	return ['data-dir', 'wal-dir'].every((flag) => new Set(inUse.map((host) => nextStartValue(host, flag))).size < 2);
};
const ourLayoutRestoreFindings = (situation, member, now) => {
	const { desired, observed } = situation;
	const { service, hasMemberData } = (0,state_hosts/* hostOf */.w)(observed, member);
	// An existing member or an earlier restore explains files in the data directories.
	const expectsFiles = service.unit !== undefined || (0,old_cluster/* restoreRecordOn */.xE)(situation, member.name) !== undefined;
	const asNewMember = (0,bootstrap/* newMemberFindings */.vF)(desired, observed, member, { expectsFiles });
	const forExistingUnit = existingUnitFindings(situation, planRestoredHost(situation, member, now));
	const findings = [
		...asNewMember,
		...(0,plain_listeners/* inheritedListenerFindings */.$)(desired, member),
		...forExistingUnit.filter(({ kind }) => !asNewMember.some((one) => one.kind === kind)),
	];
	if (findings.length > 0 || hasMemberData || expectsFiles)
		return findings;
	const evidence = (0,bootstrap_evidence/* stoppedEtcdEvidence */.fh)(desired, observed, member, other_etcds/* otherEtcdsBeforeBootstrap */.bk) ??
		(0,bootstrap_evidence/* classifyHost */.R)(desired, observed, member);
	return (0,plan_findings/* when */.z)(evidence.kind === 'foreign', {
		kind: 'other-etcd',
		problem: evidence.clause,
		next: evidence.next ?? 'choose another host',
	});
};
const adoptedRestoreFindings = ({ desired, observed }, member, now) => {
	const host = (0,state_hosts/* hostOf */.w)(observed, member);
	if (host.adopted === undefined) {
		const problem = 'has no etcd service, and the other members were set up by another tool';
		const next = 'restore without this host, then add it with deploy';
		return [{ kind: 'restore-needs-service', problem, next }];
	}
	return [
		...(0,checks/* checkHost */.RC)({ desired: (0,cluster_desired/* desiredFor */.ER)(desired, member), observed, host, tasks: new Set(['start']) }),
		...(0,plan_findings/* when */.z)(hasExpiredCertificate(host, now), {
			kind: 'certificate-expired',
			problem: 'its certificate has expired, so the restored members could not connect',
			next: 'renew it first',
		}),
	];
};

;// CONCATENATED MODULE: ./src/apply/restore-state.ts

const withTimeToLoadSnapshot = (context) => {
	const { isTimeoutOmitted, ...health } = context.desired.health;
	const loadMs = (0,cluster_sizes/* timeForDatabase */.eH)(context.restore.record.snapshot.size) - (isTimeoutOmitted ? 0 : (0,cluster_sizes/* timeForDatabase */.eH)(0));
	return {
		...context,
		desired: { ...context.desired, health: { ...health, timeoutMs: health.timeoutMs + loadMs } },
	};
};
const withAllScopes = async (items, scope, work) => {
	let close = () => { };
	const closing = new Promise((resolve) => (close = resolve));
	const scopes = [];
	const open = (item) => new Promise((resolve, reject) => {
		const use = (value) => {
			resolve(value);
			return closing;
		};
		scopes.push(scope(item, use).catch(reject));
	});
	const release = async () => {
		close();
		await Promise.all(scopes);
	};
	try {
		return await work(await Promise.all(items.map(open)), release);
	}
	finally {
		await release();
	}
};

var rpc = __webpack_require__(51462);
var token_client = __webpack_require__(53481);
;// CONCATENATED MODULE: ./src/apply/revoke-leases.ts
/*
 * Revokes many leases in a restored member over one forwarded connection. etcdctl needs a process for each
 * lease, so thousands of leases would take minutes, during which no client is served.
 */






const TIMEOUT_MS = 30_000;
const PARALLEL_REQUESTS = 128;
const revokeOverConnection = async (site, [ca, cert, key], ids, signal) => {
	const { stdout } = await (0,run_script/* runScript */.j3)(site, {
		label: 'read the port of the new member',
		script: scripts.sh['print-file'],
		args: [`${cluster_paths/* STATE_DIR */.e$}/${site.layout.serviceName}/restore-port`],
		timeoutMs: TIMEOUT_MS,
	});
	const client = (0,token_client/* tokenClient */.P3)(`https://127.0.0.1:${Number(stdout)}`, { ca, cert, key }, undefined, site);
	const remaining = ids.values();
	await client.withConnection(TIMEOUT_MS, (send) => {
		const revokeRemaining = async () => {
			for (const id of remaining) {
				signal.throwIfAborted();
				await send((0,rpc/* revokeLeaseRpc */.Kp)(id)).catch((error) => {
					if (!(error instanceof token_client/* RpcError */.Qc) || error.message.endsWith(answers/* DEADLINE_EXCEEDED */.ro))
						throw error;
				});
			}
		};
		return Promise.all(Array.from({ length: PARALLEL_REQUESTS }, revokeRemaining));
	});
};

;// CONCATENATED MODULE: ./src/apply/trial-start.ts
/*
 * The trial start of restored members. They run outside their units and accept only a certificate of this
 * run, so no client can read or write data that may still be discarded.
 */
















const verifyRestoredMembers = (start) => withAllScopes(start.members, (restored, whileRunning) => (0,host_restore/* withIsolatedMember */.Ss)(restored.site, trialStartCommand(restored, start.record.version), whileRunning), async () => {
	// No client is served meanwhile, so requests that do not depend on each other are sent together.
	const serving = start.members.map((restored) => waitForRestoredStatus(start, restored));
	const hashing = start.members.map(async (restored, index) => {
		await serving[index];
		// The keys are hashed before leases can expire.
		return requireRestoredAnswer(start, restored, HASH, readHash);
	});
	const [hashes, statuses] = await Promise.all([
		Promise.all(hashing),
		Promise.all(serving).then((all) => requireRestoredIdentity(start, all)),
	]);
	await clearDowngradeAndAlarms(start, statuses);
	await (0,apply_context/* awaitAllThenThrowFirst */.DP)([
		requireSnapshotData(start, hashes),
		requireRestoredAnswer(start, start.members[0], ['put', PROBE_KEY, 'written'], () => undefined),
	]);
	if (start.record.revokesLeases)
		await revokeLeases(start);
	// A member responds only after it has applied all earlier entries.
	await requireAllRestoredAnswers(start, ['del', PROBE_KEY], String);
	start.say('the new members have a leader and no alarm, and accept writes');
});
const PROBE_KEY = 'etcd-deploy/probe/restore';
const trialStartCommand = ({ member, observed, binaries }, version) => {
	const { name, clientUrl } = member;
	const keptPeerUrls = !(0,layout_policy/* policyOn */.Gn)(observed).setsAddresses && nextStartValue(observed, 'listen-peer-urls');
	const given = nextStartValue(observed, 'election-timeout') ?? '';
	const electionMs = /^\d{1,9}$/.test(given) ? Number(given) : 1000;
	return [
		binaries.etcd,
		`--name=${name}`,
		`--listen-peer-urls=${keptPeerUrls || (0,flags/* listenPeerUrls */.ys)(member)}`,
		`--advertise-client-urls=${clientUrl}`,
		// A host may reach the others from any of its addresses.
		`--${(0,cluster_version/* compareMinors */.I2)(version, '3.6.0') < 0 ? 'experimental-' : ''}peer-skip-client-san-verification`,
		'--enable-grpc-gateway=false',
		'--quota-backend-bytes=-1',
		// The timeout must suit the members' network and disks. The first election waits for two heartbeats at
		// least (server/etcdserver/server.go, adjustTicks), and etcd wants five of them in a timeout.
		`--election-timeout=${electionMs}`,
		`--heartbeat-interval=${Math.min(20, Math.floor(electionMs / 5))}`,
	];
};
const restoreCheckFailure = (why, where, step = (0,src_failure/* retryAfter */.P9)('check the disks of the hosts (dmesg)')) => new src_failure/* Failure */.HR({ what: 'the restored members failed their check', where, why, ...step });
const queryRestoredMember = async (restored, args, parse, ms) => {
	const result = await (0,host_restore/* queryIsolatedMember */.om)(restored.site, [restored.binaries.etcdctl, ...args], ms);
	if (result.code !== host_restore/* EXIT_ETCD_STOPPED */.wc)
		return (0,replies/* toAnswer */.Gl)(result, parse);
	throw restoreCheckFailure(`etcd exited: ${(0,exit_reason/* mainLoggedError */.IT)(result.stderr) || 'it logged no reason'}`, restored.member.name, (0,src_failure/* retryAfter */.P9)('fix that'));
};
const wholeDatabaseTimeoutMs = ({ contents }) => (0,cluster_sizes/* timeForDatabase */.eH)(contents.sizeBytes);
const requireRestoredAnswer = async (start, restored, args, parse) => {
	const answer = await queryRestoredMember(restored, args, parse, wholeDatabaseTimeoutMs(start));
	if (answer.ok)
		return answer.value;
	throw restoreCheckFailure(`etcdctl ${args.join(' ')}: ${answer.reason}`, restored.member.name, src_failure/* RETRY */.p6);
};
const requireAllRestoredAnswers = (start, args, parse) => Promise.all(start.members.map((restored) => requireRestoredAnswer(start, restored, args, parse)));
const firstRowParser = (parse) => (stdout) => {
	const [row] = parse(stdout);
	if (row === undefined)
		throw (0,replies/* unreadableReply */.KF)('endpoint', stdout);
	return row;
};
const [STATUS, HASH] = [
	['endpoint', 'status'],
	['endpoint', 'hashkv'],
];
const [trial_start_readStatus, readHash] = [firstRowParser(replies/* parseEndpointStatus */.Nf), firstRowParser(replies/* parseEndpointHashKv */.CM)];
const waitForRestoredStatus = async (start, restored) => {
	const { timeoutMs, signal } = start;
	const observe = () => queryRestoredMember(restored, STATUS, trial_start_readStatus, 3000);
	const status = await (0,poll/* pollUntil */.g)(observe, ({ ok }) => ok, { timeoutMs, everyMs: 100, signal });
	if (status.ok)
		return status.value;
	throw restoreCheckFailure(`it did not join the others: ${status.reason}`, restored.member.name, {
		next: 'check that the peer port is open between the hosts, or raise health-timeout',
	});
};
const requireRestoredIdentity = async (start, statuses) => {
	const { members, record } = start;
	const list = await requireRestoredAnswer(start, members[0], ['member', 'list'], replies/* parseMemberList */.Gv);
	const [listed, found] = [list.members.map(({ id }) => id), statuses.map(({ memberId }) => memberId)].map((ids) => ids.sort().join(', '));
	if (listed !== found)
		throw restoreCheckFailure(`the member list has ${listed}, but the hosts run ${found}`);
	const oldRevision = (0,restore_record/* highestKnownRevision */.XM)([record.oldRevision, record.revision]);
	for (const [index, { clusterId, revision }] of statuses.entries()) {
		const { name } = members[index].member;
		if (clusterId !== record.clusterId)
			throw restoreCheckFailure(`it belongs to cluster ${clusterId} instead of ${record.clusterId}`, name);
		if (BigInt(revision) <= BigInt(oldRevision))
			throw restoreCheckFailure(`its revision ${revision} is not above the old one, ${oldRevision}`, name);
	}
	return statuses;
};
const clearDowngradeAndAlarms = async (start, statuses) => {
	const { members, contents, quota, say } = start;
	if (statuses.some(({ downgradeTo }) => downgradeTo)) {
		await requireRestoredAnswer(start, members[0], ['downgrade', 'cancel'], String);
		say('the downgrade that was enabled in the snapshot is cancelled');
	}
	const isFull = contents.alarms.includes('NOSPACE') || (0,cluster_sizes/* isNearQuota */.Bw)(contents.sizeBytes, quota);
	if (!isFull && statuses.every(({ errors }) => errors.length === 0))
		return;
	if (isFull) {
		// A defragmentation writes a second database, which takes the space of the snapshot's copy.
		await start.deleteCopies();
		// Each member has been compacting since its start. This request fails, but only once that is finished
		// (server/storage/mvcc/kvstore.go, updateCompactRev).
		await Promise.all(members.map((restored) => queryRestoredMember(restored, ['compact', '--physical', '1'], String, wholeDatabaseTimeoutMs(start))));
		await requireAllRestoredAnswers(start, ['defrag'], String);
	}
	await requireRestoredAnswer(start, members[0], ['alarm', 'disarm'], String);
	const size = Math.max(...(await requireAllRestoredAnswers(start, STATUS, trial_start_readStatus)).map(({ dbSize }) => dbSize));
	if (size >= quota)
		throw restoreCheckFailure(`without its history the database still holds ${(0,cluster_sizes/* inMebibytes */.Ko)(size)}, and the quota is ${(0,cluster_sizes/* inMebibytes */.Ko)(quota)}`, undefined, (0,src_failure/* retryWithOtherInputs */.OC)('raise --quota-backend-bytes'));
	say(`the database holds ${(0,cluster_sizes/* inMebibytes */.Ko)(size)}, and all alarms are disarmed`);
};
const trial_start_listLeases = async (start) => {
	// A member lists leases from its local state, so this linearizable read first makes it catch up.
	await requireAllRestoredAnswers(start, ['get', PROBE_KEY], String);
	return [...new Set((await requireAllRestoredAnswers(start, ['lease', 'list'], transactions/* parseLeases */.t9)).flat())];
};
const LEASES_PER_CALL = 128;
const revokeLeasesFromAllHosts = async ({ members }, ids) => {
	const remaining = [...ids];
	const batchSize = Math.min(LEASES_PER_CALL, Math.ceil(ids.length / members.length));
	let lastError = '';
	await (0,apply_context/* awaitAllThenThrowFirst */.DP)(members.map(async (restored) => {
		while (remaining.length > 0) {
			const output = await (0,host_restore/* revokeLeasesWithEtcdctl */.tn)(restored.site, restored.binaries.etcdctl, remaining.splice(0, batchSize));
			lastError = output.trim().split('\n').at(-1) || lastError;
		}
	}));
	return (0,src_text/* visibleLine */.P8)(lastError);
};
const revokeLeases = async (start) => {
	const { members, trialPems, say, signal } = start;
	const all = await trial_start_listLeases(start);
	if (all.length === 0)
		return say('there is no lease to revoke');
	await revokeOverConnection(members[0].site, trialPems(), all, signal).catch((error) => {
		if (signal.aborted)
			throw error;
		say(`leases are revoked with etcdctl, which is slow if there are many: ${(0,src_failure/* errorClause */.Y7)(error)}`);
	});
	let remaining = await trial_start_listLeases(start);
	if (remaining.length > 0) {
		const lastError = await revokeLeasesFromAllHosts(start, remaining);
		remaining = await trial_start_listLeases(start);
		const why = `${remaining.length} of ${(0,src_text/* count */.U9)(all.length, 'lease')} could not be revoked: ${lastError}`;
		if (remaining.length > 0)
			throw restoreCheckFailure(why, undefined, src_failure/* RETRY */.p6);
	}
	say(`revoked ${(0,src_text/* count */.U9)(all.length, 'lease')}, and no member has one left`);
};
const parseKeyCount = (stdout) => (0,replies/* asNumber */.i)((0,replies/* asFields */.qI)((0,replies/* parseExactJson */.lQ)(stdout, 'get'))['count']) ?? 0;
const requireSnapshotData = async (start, firstHashes) => {
	const { members, expectedContents, say } = start;
	const restoredAt = firstHashes[0].compactRevision;
	// This read also waits until each member has caught up with the others.
	const counts = await requireAllRestoredAnswers(start, ['get', '--from-key', '', '--keys-only', '--limit=1', `--rev=${restoredAt}`], parseKeyCount);
	// Expired leases may have advanced the revision, and older releases cannot hash a compacted revision.
	const hashedAt = (0,restore_record/* highestKnownRevision */.XM)(firstHashes.map(({ revision }) => revision));
	const hashes = hashedAt === restoredAt
		? firstHashes
		: await requireAllRestoredAnswers(start, [...HASH, `--rev=${hashedAt}`], readHash);
	const isComparable = hashedAt === restoredAt && expectedContents.hash !== '';
	const expected = isComparable ? expectedContents.hash : hashes[0].hash;
	for (const [index, { member }] of members.entries()) {
		const [keys, { hash }] = [counts[index], hashes[index]];
		if (hash !== expected)
			throw restoreCheckFailure(`its keys hash to ${hash} instead of ${expected}`, member.name);
		if (keys !== start.contents.keys)
			throw restoreCheckFailure(`it has ${(0,src_text/* count */.U9)(keys, 'key')}, and the snapshot has ${start.contents.keys}`, member.name);
	}
	say(`every member has the snapshot's ${(0,src_text/* count */.U9)(start.contents.keys, 'key')}, and HashKV ${expected} at revision ${hashedAt}${isComparable ? ', like the test restore' : ''}`);
};

;// CONCATENATED MODULE: ./src/apply/stages/restore.ts
/*
 * The stages of a restore. The new data keeps a temporary name until every host has recorded the commit, and
 * no service can start in between. So whenever a run dies, clients find either the old data or the new.
 */


























const restoreSourceOf = (context) => {
	const { source } = context.restore;
	if (source === undefined)
		throw new Error('this restore has no snapshot');
	return source;
};
const staysInCluster = ({ desired }, { member }) => desired.members.some(({ name }) => name === member.name);
const awaitOnEachHost = ({ signal }, hosts, work) => (0,apply_context/* awaitAll */.AV)(hosts.map(async (host, index) => void (await work(host, index))), { signal });
const restoreRecordFor = (context, name, phase) => {
	const { record, stateBeforeRestore } = context.restore;
	return { ...record, ...stateBeforeRestore(name), phase };
};
const isPlannedAfterCommit = ({ plan }, { member }, act) => plan.stages.some((stage) => stage.kind === 'restore-install' &&
	stage.items.some((item) => item.member === member.name && item.act === act));
const restoreBinDirOn = async (context, host) => {
	const [{ binDir }, { version }] = [host.site.layout, context.desired.release];
	if (!isPlannedAfterCommit(context, host, 'install-release'))
		return binDir;
	const { sha256 } = await context.fileProvider.archiveFor(host.machine, version);
	return (0,host_release/* releasePath */.bD)({ binDir, version, sha256 });
};
const restoreBinariesOn = async (context, host) => {
	const clientTools = (0,as_member/* clientToolsOf */.KS)(host.site);
	if (clientTools && !isPlannedAfterCommit(context, host, 'install-release')) {
		const { etcd, etcdctl, etcdutl } = clientTools.programs;
		return { etcd, etcdctl, tool: etcdutl || etcdctl };
	}
	const binDir = await restoreBinDirOn(context, host);
	return {
		etcd: `${binDir}/etcd`,
		etcdctl: `${binDir}/etcdctl`,
		tool: `${binDir}/${(0,storage_data/* snapshotTool */.xz)(context.desired.release.version)}`,
	};
};
const prepareRestoreHosts = (items, context) => awaitOnEachHost(context, (0,apply_context/* hostsOfItems */.hP)(context, items), async (host) => {
	const { desired, fileProvider } = context;
	const { site, member } = host;
	const { layout } = site;
	if (!(0,state_hosts/* hostOf */.w)(context.observed, member).userExists)
		await (0,files/* ensureUser */.yw)(site, layout.serviceUser);
	await (0,files/* ensureDirectories */.m5)(site);
	if (desired.maxFsyncMs !== undefined)
		await checkDisk(context, host);
	const release = isPlannedAfterCommit(context, host, 'install-release')
		? await sendRelease(context, host)
		: undefined;
	const flags = flagsToTry(host.unit());
	await (0,host_release/* tryFlags */.VI)(site, { binary: etcdBinary(layout, release), version: desired.release.version, flags });
	if (isPlannedAfterCommit(context, host, 'place-certificates'))
		await requireEtcdAcceptsNewPair(context, host, await fileProvider.certificateFor(member), {
			release,
			caPem: desired.certificates.caPem,
		});
});
const buildRestoreData = (items, context) => buildRestoreDataOn(context, (0,apply_context/* hostsOfItems */.hP)(context, items));
const expectedContentsWith = async (context, bump, host) => {
	const { contents, testedBump, readBumpedContents } = restoreSourceOf(context);
	if (bump === testedBump)
		return contents;
	// The plan has allowed space for the temporary etcd or for the new data, but not for both.
	await (0,host_restore/* discardUnrecordedData */.MO)(host.site, { evenIfBegun: true });
	return readBumpedContents(bump, await restoreBinDirOn(context, host));
};
const buildRestoreDataOn = async (context, hosts) => {
	const { restore } = context;
	const { copyToHosts, trialPems } = restoreSourceOf(context);
	const { token, snapshot, members } = restore.record;
	const bump = (0,restore_record/* revisionBump */.wv)(restore.record);
	restore.expectedContents = await expectedContentsWith(context, bump, hosts[0]);
	const files = await copyToHosts();
	const buildOne = async (host, file) => {
		const command = [
			(await restoreBinariesOn(context, host)).tool,
			`--name=${host.member.name}`,
			`--initial-advertise-peer-urls=${host.member.peerUrl}`,
			`--initial-cluster=${Object.entries(members)
				.map((entry) => entry.join('='))
				.join(',')}`,
			`--bump-revision=${bump}`,
			'--mark-compacted',
			...(snapshot.hasHash ? [] : ['--skip-hash-check']),
		];
		await (0,host_restore/* buildRestoredData */.$p)(host.site, {
			file,
			token,
			command,
			pems: trialPems,
			workMs: (0,cluster_sizes/* timeForDatabase */.eH)(snapshot.size),
		});
	};
	await awaitOnEachHost(context, hosts, (host, index) => (0,apply_context/* logDuration */.NQ)(context, host, `new data, with the revision raised by ${bump}, built`, () => buildOne(host, files[index])));
};
const stopOldMembers = async (items, context) => {
	const [restore, hosts] = [context.restore, (0,apply_context/* hostsOfItems */.hP)(context, items)];
	await restoreSourceOf(context).protectFromDeletion();
	restore.membersPastBeforeHook = [];
	for (const { member } of hosts) {
		await context.restoreHook('before', member);
		restore.membersPastBeforeHook.push(member);
	}
	restore.hasBegun = true;
	// This takes a reload of systemd, so it is done on all hosts while the members still serve.
	await awaitOnEachHost(context, hosts, (host) => (0,host_restore/* blockStartForRestore */.pS)(host.site, restoreRecordFor(context, host.member.name, 'begun')));
	const leader = context.observed.cluster?.statuses?.find(({ isLeader }) => isLeader)?.member;
	const leads = ({ member }) => member.name === leader;
	if (leader !== undefined)
		restore.stoppedAt = performance.now();
	// A stopping leader would wait for a follower that is stopping too (server/etcdserver/server.go, Stop).
	for (const group of [hosts.filter((host) => !leads(host)), hosts.filter(leads)])
		await awaitOnEachHost(context, group, (host) => {
			// A rollback reads only the database, which with this setting can be seconds behind until etcd exits.
			const batchInterval = nextStartValue((0,state_hosts/* hostOf */.w)(context.observed, host.member), 'backend-batch-interval');
			return (0,host_restore/* stopForRestore */.Q6)(host.site, batchInterval ? 'wait' : 'kill');
		});
};
const moveAllOldDataAside = async (items, context) => {
	const [restore, hosts] = [context.restore, (0,apply_context/* hostsOfItems */.hP)(context, items)];
	const builtBump = (0,restore_record/* revisionBump */.wv)(restore.record);
	await awaitOnEachHost(context, hosts, async (host) => {
		const { member, site } = host;
		const record = restoreRecordFor(context, member.name, 'begun');
		const revision = await (0,host_restore/* moveOldDataAside */.Xu)(site, record);
		restore.record = {
			...restore.record,
			oldRevision: (0,restore_record/* highestKnownRevision */.XM)([restore.record.oldRevision, revision]),
		};
		if (revision !== undefined || (0,state_hosts/* hostOf */.w)(context.observed, member).hasMemberData)
			context.say(`${member.name}: its old data (revision ${revision ?? 'unreadable'}) is kept as ${site.layout.dataDir}/member.${record.suffix}`);
	});
	if ((0,restore_record/* revisionBump */.wv)(restore.record) !== builtBump)
		await buildRestoreDataOn(context, hosts.filter((host) => staysInCluster(context, host)));
};
const runRestoreTrial = async (items, context) => {
	const { say, signal, observed } = context;
	const { record, expectedContents } = context.restore;
	if (expectedContents === undefined)
		throw new Error('the new data was not built');
	const members = await Promise.all((0,apply_context/* hostsOfItems */.hP)(context, items).map(async (host) => ({
		...host,
		observed: (0,state_hosts/* hostOf */.w)(observed, host.member),
		binaries: await restoreBinariesOn(context, host),
	})));
	await verifyRestoredMembers({
		...restoreSourceOf(context),
		members,
		record,
		expectedContents,
		say,
		signal,
		timeoutMs: withTimeToLoadSnapshot(context).desired.health.timeoutMs,
	});
};
const commitRestore = async (items, context) => {
	const hosts = (0,apply_context/* hostsOfItems */.hP)(context, items);
	// The record lists only the hosts that stay, so they commit first. Otherwise a cancel could miss a commit.
	for (const isStaying of [true, false]) {
		const group = hosts.filter((host) => staysInCluster(context, host) === isStaying);
		await awaitOnEachHost(context, group, (host) => (0,host_restore/* writeRestoreRecord */.hZ)(host.site, restoreRecordFor(context, host.member.name, 'committed')));
	}
};
const startRestoredMembers = async (items, restoreContext) => {
	const context = withTimeToLoadSnapshot(restoreContext);
	const [{ record }, hosts] = [context.restore, (0,apply_context/* hostsOfItems */.hP)(context, items)];
	// A committed restore no longer reads its snapshot. Once the members have started, no run has to continue
	// the restore, so a later step might never lift the protection.
	await awaitOnEachHost(context, hosts, ({ site }) => (0,stored_snapshots/* unprotectSnapshots */.sS)(site, context.desired.snapshot.dir));
	const enqueue = newStartQueue(context);
	await awaitOnEachHost(context, hosts, async (host) => {
		const opened = restoreRecordFor(context, host.member.name, 'open');
		// Another tool's service that was running may be disabled on purpose.
		const how = !staysInCluster(context, host)
			? 'disable'
			: !(0,layout_policy/* policyOf */.US)(host.site.layout).managesService && opened.wasRunning
				? 'start'
				: 'enable';
		await enqueue(host.site, () => (0,host_restore/* activateRestoredData */.U0)(host.site, opened, how));
		void context.audit(host, `${roll_history/* RESTORED_ENTRY */.AZ} ${record.snapshot.name} as cluster ${record.clusterId}`);
	});
	// If members are missing, the plan has no health check, and the others may lack a quorum.
	if ((0,stage/* membersIn */.Jp)(context.plan.stages, 'verify').length > 0)
		await waitAndReportDowntime(context, hosts.filter((host) => staysInCluster(context, host)));
	for (const { member } of hosts)
		await context.restoreHook('after', member);
	// The first backup needs their space. Deleting large files is slow, so it waits until clients are served.
	await context.restore.source?.deleteCopies();
};
const waitAndReportDowntime = async (context, hosts) => {
	const { desired, observed, signal, restore } = context;
	let firstServedAt;
	const isActiveEarly = ({ member }) => (0,adopted/* isActiveBeforeServing */.KS)((0,state_hosts/* hostOf */.w)(observed, member));
	const onActive = (host) => {
		if (!isActiveEarly(host))
			firstServedAt ??= performance.now();
	};
	// The trial start has shown that the members reach each other, so the usual advice would mislead.
	await waitUntilActive({ ...context, hosts }, onActive, {
		next: `etcd is still starting and may only need more time: check its journal in the log, then ${restore_record/* FINISH_RESTORE */.XI}`,
	});
	const serves = async (host) => {
		const isServing = (await servingHosts(context, [host])).length > 0;
		if (isServing)
			firstServedAt ??= performance.now();
		return isServing;
	};
	// If such a member never serves, the health check says so.
	const pollOptions = { timeoutMs: desired.health.timeoutMs, everyMs: 100, signal };
	await (0,poll/* pollEach */.j)(hosts.filter(isActiveEarly), serves, pollOptions);
	if (restore.stoppedAt === undefined || firstServedAt === undefined)
		return;
	const ms = Math.ceil(firstServedAt - restore.stoppedAt);
	context.say(`no member served for ${(0,format/* formatDuration */.a3)(ms)}`);
	context.record.downtime(ms);
};
const finishRestore = async (items, context) => {
	const hosts = (0,apply_context/* hostsOfItems */.hP)(context, items);
	await awaitOnEachHost(context, hosts, (host) => (0,host_restore/* writeRestoreRecord */.hZ)(host.site, restoreRecordFor(context, host.member.name, 'done')));
};
const undoRestore = async (context, error) => {
	const { desired, cleanupSites, warn } = context;
	const { hasBegun, membersPastBeforeHook } = context.restore;
	const failedHosts = [];
	const enqueue = newStartQueue(context);
	await Promise.all(cleanupSites.map((site) => {
		const { member: name } = site;
		const restoreOldData = () => (0,host_restore/* rollBackRestore */.jR)(site, restoreRecordFor(context, name, 'begun'));
		return (hasBegun ? enqueue(site, restoreOldData) : restoreOldData()).catch((reason) => {
			failedHosts.push(name);
			warn((0,src_failure/* errorSentence */.O8)(reason));
		});
	}));
	if (failedHosts.length === 0 && (hasBegun || membersPastBeforeHook))
		await Promise.allSettled(cleanupSites.map((site) => (0,stored_snapshots/* unprotectSnapshots */.sS)(site, desired.snapshot.dir)));
	for (const member of hasBegun ? context.hosts.map(({ member }) => member) : (membersPastBeforeHook ?? []))
		await context
			.restoreHook('after', member)
			.catch((reason) => warn(`after-member did not complete for ${member.name}: ${(0,src_failure/* errorSentence */.O8)(reason)}`));
	if (!hasBegun)
		return (0,apply_context/* withState */.Q2)(error, 'no member was stopped, and no old data was touched');
	if (failedHosts.length === 0 || !(error instanceof src_failure/* Failure */.HR))
		return (0,apply_context/* withState */.Q2)(error, 'the old data is back in place, and the members that ran before were started again');
	return error
		.withState(`the old data is back in place except on ${failedHosts.sort().join(', ')}, where etcd may be unable to start`)
		.withFacts({
		next: restore_record/* CANCEL_OR_FINISH_RESTORE */.CK.next,
		advice: [restore_record/* CANCEL_OR_FINISH_RESTORE */.CK.advice],
		kinds: [...(error.facts.kinds ?? []), 'restore-unfinished'],
	});
};

var added_tls = __webpack_require__(38451);
;// CONCATENATED MODULE: ./src/apply/stages/tls-files.ts






const issueFirstPair = (context, host) => context.fileProvider.issue(host.member, (0,added_tls/* firstCertificateRequest */.R_)((0,request/* withLayouts */.E)(context.desired), host.member, (0,adopted/* adoptedHostOf */.nU)(context.observed, host.member)));
const placeTlsFiles = (items, context) => {
	const install = async (host) => {
		const { site } = host;
		const { serviceName, serviceUser } = site.layout;
		const { ca, serverCertificate, serverKey } = (0,added_tls/* addedTlsFiles */.dw)((0,adopted/* adoptedHostOf */.nU)(context.observed, host.member));
		const pair = await issueFirstPair(context, host);
		const caDir = (0,cluster_paths/* parentOf */.gN)(ca);
		const layout = { serviceName, serviceUser, caDir, binDir: (0,cluster_paths/* parentOf */.gN)(caDir), dataDir: '', walDir: '' };
		await (0,files/* ensureDirectories */.m5)({ ...site, layout });
		const forAll = { mode: '644', owner: 'root', group: 'root' };
		const forEtcd = { mode: '600', owner: serviceUser, group: (0,cluster_paths/* serviceGroupOf */._h)(site.layout) };
		await (0,files/* putFiles */.po)(site, [
			{ ...forAll, path: ca, content: context.desired.certificates.caPem },
			{ ...forEtcd, path: serverKey, content: pair.privateKeyPem() },
			{ ...forAll, path: serverCertificate, content: pair.certificatePem },
		]);
	};
	return (0,apply_context/* onAllHosts */.ko)((0,apply_context/* hostsOfItems */.hP)(context, items), 'the members run as before', (host) => (0,apply_context/* logDuration */.NQ)(context, host, 'certificates installed', () => install(host)), context.signal);
};

var users = __webpack_require__(46501);
var api_users = __webpack_require__(70333);
var host_users = __webpack_require__(52950);
var memoize = __webpack_require__(89710);
var forward = __webpack_require__(5587);
var gateway = __webpack_require__(59594);
var user_calls = __webpack_require__(66893);
;// CONCATENATED MODULE: ./src/observe/logins.ts











const TEST_KEY_SUFFIX = 'etcd-deploy-trial';
const testKey = (prefix) => (0,keys_keys/* prefixRange */.EE)(`${prefix}${TEST_KEY_SUFFIX}`).from;
const accessChecksFor = (user, all) => {
	if (user.isRoot)
		return [{ action: 'use the permissions of the role root', isAllowed: true }];
	const prefixesFor = (permission) => user.grants.filter((grant) => (0,users/* grantsAccess */.C8)(grant, permission)).map(({ prefix }) => prefix);
	const candidates = [...[user, ...all].flatMap(({ grants }) => grants.map(({ prefix }) => prefix)), '/', '~'];
	const deniedChecks = (permission) => {
		const allowed = prefixesFor(permission);
		const prefix = candidates.find((candidate) => !allowed.some((granted) => `${candidate}${TEST_KEY_SUFFIX}`.startsWith(granted)));
		if (prefix === undefined)
			return [];
		const testKeys = [testKey(prefix)];
		const keys = permission === 'read' ? { reads: testKeys, deletes: [] } : { reads: [], deletes: testKeys };
		return [{ action: `${permission} ${(0,keys_keys/* showPrefix */.a0)(`${prefix}${TEST_KEY_SUFFIX}`)}`, isAllowed: false, keys }];
	};
	const keys = { reads: prefixesFor('read').map(testKey), deletes: prefixesFor('write').map(testKey) };
	return [
		{ action: 'use its keys', isAllowed: true, keys },
		...deniedChecks('read'),
		...deniedChecks('write'),
	];
};
const accessProblem = ({ action, isAllowed }, error) => {
	if (error === undefined)
		return isAllowed ? undefined : `can ${action}, which should be denied`;
	if (isAllowed)
		return `cannot ${action}: ${error}`;
	return (0,answers/* authenticationRefusal */.dz)(error)?.cause === 'no-role' ? undefined : `cannot try to ${action}: ${error}`;
};
const testLogins = async (target, credentials, tlsOf, progress = {}) => {
	const all = credentials.map(({ user }) => user);
	const users = credentials.map((credential) => ({
		...credential,
		checks: accessChecksFor(credential.user, all),
	}));
	const problems = await testOverGrpc(target, users, tlsOf, progress).catch((error) => [
		(0,src_failure/* errorClause */.Y7)(error),
	]);
	if (problems.length > 0)
		return { problems };
	const results = await testOverGateway(target, users, tlsOf, progress);
	progress.activity?.clear(target.member.name);
	return results;
};
const tlsOfPairs = (caPems) => {
	const ca = [...new Set(caPems.map((pem) => pem.trim()))].join('\n');
	return (0,memoize/* memoize */.B)((pair) => ({ ca, ...(pair && { cert: pair.certificatePem, key: pair.privateKeyPem() }) }));
};
const LABEL = 'test the logins';
const testOverGrpc = async (target, users, tlsOf, { activity, debug }) => {
	const calls = users.flatMap(({ user, password, pair, checks }) => checks.map(({ keys }) => ({
		...(keys ? api_users/* AUTH */.J$.testPermissions(keys) : api_users/* AUTH */.J$.listUsers()),
		...(password ? { login: { user: user.name, password } } : { pair }),
		user: user.name,
		toleratedError: '',
	})));
	const tlsFor = (call) => {
		const { pair } = users.find(({ user }) => user.name === call.user);
		return pair && tlsOf(pair);
	};
	const run = (0,user_calls/* callRunnerOn */.U)(target, LABEL, { tlsFor, activity, debug });
	// These calls go through raft, so the member has applied the changes before any user is tested.
	const [userList, status] = await run([api_users/* AUTH */.J$.listUsers(), api_users/* AUTH */.J$.status()]);
	if (!status)
		return [`this action cannot log in: ${userList ? (0,replies/* etcdctlError */.W3)(userList) : 'etcdctl did not run'}`];
	const authStatus = (0,replies/* toAnswer */.Gl)(status, api_users/* parseAuthStatus */.Ih);
	if (!authStatus.ok || !authStatus.value)
		return [authStatus.ok ? 'authentication is off' : authStatus.reason];
	const results = [...(await run(calls))];
	return users.flatMap(({ user, password, checks }) => {
		const problems = checks.flatMap((check) => {
			const result = results.shift();
			const error = result === undefined ? 'etcdctl did not run' : result.code === 0 ? undefined : (0,replies/* etcdctlError */.W3)(result);
			return accessProblem(check, error) ?? [];
		});
		return problems
			.slice(0, 1)
			.map((problem) => `${user.name}, with ${password ? 'its password' : 'a certificate'}, ${problem}`);
	});
};
const toGatewayRequest = ({ keys }) => {
	if (!keys)
		return ['/v3/auth/user/list', {}];
	const range = (key) => ({ key: Buffer.from(key, 'latin1').toString('base64') });
	const success = keys.reads.map((key) => ({ request_range: range(key) }));
	return [
		'/v3/kv/txn',
		{ success, failure: keys.deletes.map((key) => ({ request_delete_range: range(key) })) },
	];
};
const testOverGateway = async ({ member, site }, users, tlsOf, { activity }) => {
	const problems = [];
	let servesWithoutLogin = false;
	for (const [done, { user, password, pair, checks }] of users.entries()) {
		if (!password)
			continue;
		activity?.set(`${member.name}: ${LABEL} at the JSON gateway, ${done} of ${users.length} users`, member.name);
		const { address, clientUrl } = member;
		const agent = (0,forward/* forwardedAgent */.cH)(site, address, (0,cluster_member/* portOf */.HM)(clientUrl), clientUrl.startsWith('https:') ? tlsOf(pair) : undefined);
		const post = (0,gateway/* gatewayPost */.pZ)(agent, clientUrl, undefined, { user: user.name, password });
		try {
			for (const check of checks) {
				const error = await post(...toGatewayRequest(check)).then(() => undefined, src_failure/* errorClause */.Y7);
				if (error !== undefined && !(0,answers/* authenticationRefusal */.dz)(error))
					return { problems, gatewaySkipReason: error };
				const problem = accessProblem(check, error);
				if (problem === undefined)
					continue;
				problems.push(`${user.name}, at the JSON gateway, ${problem}`);
				break;
			}
			// This request has no token and no Accept header (plan/users/gateway-identity.ts).
			if (!user.isRoot && !servesWithoutLogin)
				servesWithoutLogin = await (0,gateway/* gatewayPost */.pZ)(agent, clientUrl)(...toGatewayRequest(checks[0])).then(() => true, () => false);
		}
		finally {
			agent.destroy();
		}
	}
	return { problems, ...(servesWithoutLogin && { servesWithoutLogin }) };
};

;// CONCATENATED MODULE: ./src/apply/stages/users.ts















const callsForUserChange = (change, password) => {
	const { user, account, addsRole, grants, revokes, gains, loses } = change;
	const role = (0,users/* roleOfUser */.dV)(user);
	const unlessExisting = (request) => ({
		...request,
		toleratedError: 'already exists',
	});
	const ifGranted = (request) => ({ ...request, toleratedError: 'not granted' });
	const accountCalls = {
		add: [unlessExisting(api_users/* AUTH */.J$.addUserWithoutPassword(user))],
		'add-with-password': [unlessExisting(api_users/* AUTH */.J$.addUser(user, password))],
		password: [api_users/* AUTH */.J$.setPassword(user, password)],
		replace: [
			{ ...api_users/* AUTH */.J$.deleteUser(user), toleratedError: 'user name not found' },
			unlessExisting(api_users/* AUTH */.J$.addUser(user, password)),
		],
	};
	return [
		...(addsRole ? [unlessExisting(api_users/* AUTH */.J$.addRole(role))] : []),
		...grants.map((grant) => api_users/* AUTH */.J$.grantPermission(role, grant)),
		...(account ? accountCalls[account] : []),
		...gains.map((gained) => api_users/* AUTH */.J$.grantRole(user, gained)),
		...revokes.map((range) => ifGranted(api_users/* AUTH */.J$.revokePermission(role, range))),
		...loses.map((lost) => ifGranted(api_users/* AUTH */.J$.revokeRole(user, lost))),
	].map((call) => ({ ...call, user }));
};
const runUserCalls = async ({ site, currentMember: member }, label, calls, options) => {
	const results = await (0,user_calls/* callRunnerOn */.U)({ member, site }, label, options)(calls);
	calls.forEach(({ args, toleratedError }, at) => {
		const result = results[at];
		if (result?.code === 0 || (toleratedError !== undefined && result?.stderr.includes(toleratedError)))
			return;
		const why = `etcdctl ${args.slice(0, 2).join(' ')}: ${result ? (0,replies/* etcdctlError */.W3)(result) : 'it did not run'}`;
		throw new src_failure/* Failure */.HR({ what: `cannot ${label}`, where: (0,run_script/* describeHost */.Ys)(site), why });
	});
};
const withCleanupSite = ({ cleanupSites }, host) => ({
	...host,
	site: cleanupSites.find(({ member }) => member === host.member.name) ?? host.site,
});
const changeUsers = async (items, context) => {
	const [host] = (0,apply_context/* hostsOfItems */.hP)(context, items);
	const passwordOf = ({ user: name, account = 'add' }) => {
		const declared = context.credentials.find(({ user }) => user.name === name);
		const password = (declared ?? host.site.login)?.password?.();
		if (account !== 'add' && !password)
			throw new Error(`there is no password for ${name}`);
		return password ?? '';
	};
	try {
		if (context.observed.users?.isOn && (0,stage/* membersIn */.Jp)(context.plan.stages, 'logins').length > 0)
			await (0,files/* writeUsersMarker */.MU)(host.site);
		await runUserCalls(host, 'change the users', items.flatMap((item) => callsForUserChange(item, passwordOf(item))), context.callOptions?.(host.site));
	}
	catch (error) {
		throw (0,apply_context/* withState */.Q2)(error, 'some users may be changed already, and the next run continues from there');
	}
	const names = items.map(({ user }) => user).join(', ');
	context.say(`${(0,src_text/* count */.U9)(items.length, 'user')} set up: ${names}`);
	await context.audit(host, `set up users of etcd: ${names}`);
};
const SECONDS_FOR_USER = 5;
const timerSeconds = ({ desired, credentials }) => Math.ceil(desired.health.timeoutMs / 1000) + SECONDS_FOR_USER * credentials.length;
const switchAuthentication = async (items, context) => {
	const [{ item, host }] = (0,apply_context/* itemsWithHosts */._n)(context, items);
	if (!item.isOn) {
		await runUserCalls(host, 'disable authentication', [api_users/* AUTH */.J$.disable()]);
		context.say('authentication is off');
		return context.audit(host, 'switched authentication off');
	}
	const [endpoint, seconds] = [host.currentMember.clientUrl, timerSeconds(context)];
	const clusterId = context.observed.cluster?.clusterId ?? (await readClusterId(host));
	try {
		await (0,host_users/* enableAuthWithTimer */.FK)(host.site, { endpoint, clusterId, seconds });
	}
	catch (error) {
		throw (0,apply_context/* withState */.Q2)(error, await rollBackAndDescribe(context, host));
	}
	const time = (0,format/* formatDuration */.a3)(seconds * 1000);
	context.say(`authentication is on; ${item.member} disables it in ${time} unless all logins work`);
};
const readClusterId = async ({ site, currentMember }) => {
	const where = { label: 'read the ID of the cluster', endpoint: currentMember.clientUrl };
	const [result] = await (0,host_users/* runEtcdctlCalls */.A8)(site, where, [{ args: ['member', 'list'] }]);
	const answer = result && (0,replies/* toAnswer */.Gl)(result, replies/* parseMemberList */.Gv);
	if (answer?.ok)
		return answer.value.clusterId;
	const state = 'authentication is still off';
	throw new src_failure/* Failure */.HR({ what: `cannot ${where.label}`, where: (0,run_script/* describeHost */.Ys)(site), why: answer?.reason, state });
};
const rollBackAuthentication = async (context, host) => {
	const { site } = withCleanupSite(context, host);
	if (await (0,host_users/* endAuthTimer */.nz)(site, 'undo'))
		return;
	await Promise.any(context.hosts.map((any) => runUserCalls(withCleanupSite(context, any), 'disable authentication', [api_users/* AUTH */.J$.disable()]))).catch(({ errors }) => {
		const next = 'bring the members back if they are down, and set etcd-user and etcd-password as the earlier run did';
		throw errors[0] instanceof src_failure/* Failure */.HR ? errors[0].withFacts({ next }) : errors[0];
	});
	await (0,host_users/* endAuthTimer */.nz)(site, 'forget');
};
const rollBackAndDescribe = (context, host) => rollBackAuthentication(context, host).then(() => 'authentication is off again, and the users stay', (error) => `authentication may still be on (${(0,src_failure/* errorClause */.Y7)(error)}), until the timer on ${host.member.name} or the next deploy disables it`);
const rollBackUnverifiedAuthentication = async (items, context) => {
	for (const { item, host } of (0,apply_context/* itemsWithHosts */._n)(context, items)) {
		// An outdated item belongs to another cluster than the host has now, so only its timer is removed.
		await (item.isOutdated ? (0,host_users/* endAuthTimer */.nz)(host.site, 'forget') : rollBackAuthentication(context, host));
		if (!item.isOutdated)
			context.notice('authentication is off again: an earlier run did not verify the logins');
	}
};
const SERVES_WITHOUT_LOGIN = "its JSON gateway serves a client that has not logged in, because the name (CN) in the member's certificate is a user (docs/authentication.md)";
const requireLogins = async (hosts, context) => {
	const { credentials, desired, observed, signal } = context;
	const tlsOf = tlsOfPairs([
		desired.certificates.caPem,
		...observed.hosts.map(({ files }) => files.ca?.text ?? ''),
	]);
	const results = await Promise.all(hosts.map(async ({ currentMember: member, site }) => {
		let tries = 0;
		// A second attempt covers a leader election.
		const result = await (0,poll/* pollUntil */.g)(() => testLogins({ member, site }, credentials, tlsOf, context), ({ problems }) => problems.length === 0 || ++tries === 2, { timeoutMs: Infinity, everyMs: 1000, signal });
		return { name: member.name, ...result };
	}));
	signal.throwIfAborted();
	const bypassable = results.flatMap(({ name, servesWithoutLogin }) => servesWithoutLogin ? { where: name, what: SERVES_WITHOUT_LOGIN } : []);
	const failed = [
		...results.flatMap(({ name, problems }) => problems.map((what) => ({ where: name, what }))),
		// A cluster that already allowed this bypass must still be able to change its passwords.
		...((0,stage/* membersIn */.Jp)(context.plan.stages, 'authentication').length > 0 ? bypassable : []),
	];
	if (failed.length > 0) {
		const step = (0,src_failure/* retryAfter */.P9)("look for the cause in these members' settings and journals");
		throw new src_failure/* Failure */.HR({
			what: 'not every login works as declared',
			...step,
			...(0,src_failure/* listOfProblems */.wV)(failed),
			kinds: ['login-failed'],
		});
	}
	const untried = results.filter(({ gatewaySkipReason }) => gatewaySkipReason !== undefined);
	if (untried.length > 0) {
		const names = untried.map(({ name }) => name).join(', ');
		context.warn(`passwords were not tested at the JSON gateway of ${names}, only over gRPC: ${untried[0].gatewaySkipReason}`);
	}
	const who = [...credentials.map(({ user }) => user.name), 'this action'].join(', ');
	for (const { where, what } of bypassable)
		context.warn((0,message/* ofMember */.mB)(where, what));
	const but = bypassable.length > 0 ? '; but they can be bypassed at the JSON gateway' : '';
	context.say(`logins and permissions are as declared on ${(0,src_text/* count */.U9)(hosts.length, 'member')}: ${who}${but}`);
};
const verifyLogins = async (items, context) => {
	const { plan, observed, hosts } = context;
	const hostsIn = (names) => hosts.filter(({ member }) => names.includes(member.name));
	const [timerHost] = hostsIn((0,stage/* membersIn */.Jp)(plan.stages, 'authentication'));
	try {
		await requireLogins((0,apply_context/* hostsOfItems */.hP)(context, items), context);
	}
	catch (error) {
		const stays = 'the users are changed, authentication stays on, and the next deploy tests the logins again';
		throw (0,apply_context/* withState */.Q2)(error, timerHost ? await rollBackAndDescribe(context, timerHost) : stays);
	}
	if (timerHost)
		await confirmAuthentication(context, timerHost);
	const marked = [
		...observed.hosts.flatMap(({ member, hasUnverifiedUsers }) => (hasUnverifiedUsers ? member : [])),
		...(timerHost ? [] : (0,stage/* membersIn */.Jp)(plan.stages, 'users')),
	];
	await Promise.all(hostsIn(marked).map(({ site }) => (0,files/* removeUsersMarker */.xE)(site)));
};
const confirmAuthentication = async (context, host) => {
	const isInTime = await (0,host_users/* endAuthTimer */.nz)(withCleanupSite(context, host).site, 'confirm').catch((error) => {
		throw (0,apply_context/* withState */.Q2)(error, 'all logins work, but the timer may still disable authentication');
	});
	if (isInTime)
		return context.audit(host, 'switched authentication on');
	throw new src_failure/* Failure */.HR({
		what: `the logins were not verified within ${(0,format/* formatDuration */.a3)(timerSeconds(context) * 1000)}`,
		where: (0,run_script/* describeHost */.Ys)(host.site),
		state: await rollBackAndDescribe(context, host),
		...(0,src_failure/* retryWithOtherInputs */.OC)('raise health-timeout'),
	});
};

;// CONCATENATED MODULE: ./src/apply/apply-stages.ts
// Applies the stages of a plan. A stage is one kind of work on a list of members. `EXECUTORS` maps each to
// its function, and `applyStages` calls them in order. A rolling upgrade is mainly `staging` and `roll`.





























const CLEANUP_AFTER_CANCEL_MS = 1200;
const clearStagedOnFailure = async ({ cleanupSites, signal }, work) => {
	try {
		return await work();
	}
	catch (error) {
		const clearing = Promise.allSettled(cleanupSites.map((site) => (0,staged_files/* clearStaged */.Qf)(site)));
		await ((0,abort/* mustHurry */.AA)(signal) ? (0,abort/* waitAtMost */._R)(clearing, CLEANUP_AFTER_CANCEL_MS) : clearing);
		throw error;
	}
};
const verify = (_, context) => context.verify();
const RESTART_AND_REBOOT_STAGES = {
	'cancel-downgrade': cancelLeftoverDowngrade,
	'finish-turns': finishRestartTurns,
	'save-snapshots': saveRaftSnapshots,
	verify,
	'forget-turns': forgetTurns,
};
const EXECUTORS = {
	deploy: {
		'restore-cancel': cancelRestore,
		'revert-leftovers': resolveEarlierChanges,
		// `applyStages` does this work after any stage that starts a member.
		resume: () => Promise.resolve(),
		'revert-authentication': rollBackUnverifiedAuthentication,
		disband: retireOtherMembers,
		force: rebuildFromOneMember,
		fetch: fetchReleases,
		prepare: prepareHosts,
		bootstrap: startNewCluster,
		guard: requireWalOnceActive,
		'new-places': prepareNewLayout,
		'tls-files': placeTlsFiles,
		correct: correctHosts,
		tools: installTools,
		certificates: renewCertificatesBeforeRestarts,
		start: startStoppedMembers,
		'finish-turns': finishTurns,
		'cancel-downgrade': cancelLeftoverDowngrade,
		'save-snapshots': saveRaftSnapshots,
		'member-rows': completeStoredMemberLists,
		snapshot: takePlannedSnapshots,
		staging: stageFilesForRestarts,
		'take-out': removeFaultyMembers,
		'make-ready': prepareJoiningHosts,
		join: joinMembers,
		remove: removeRunningMembers,
		retire: retireRemovedMembers,
		readdress: updatePeerUrls,
		relocate: relocate,
		'enable-downgrade': lowerStorageVersion,
		roll: applyRollingRestart,
		prune: pruneOldReleases,
		'end-downgrade': finishDowngrade,
		'late-save-snapshots': saveRaftSnapshots,
		'late-certificates': renewCertificatesAfterRestarts,
		verify,
		confirm: removeBootstrapMarkers,
		users: changeUsers,
		authentication: switchAuthentication,
		logins: verifyLogins,
	},
	backup: { snapshot: takePlannedSnapshots, 'remove-old-data': removeOldData },
	defrag: {
		'finish-turns': finishTurns,
		compact: compactHistory,
		defragment: defragment,
		disarm: disarmNoSpaceAlarm,
		verify,
	},
	restart: {
		...RESTART_AND_REBOOT_STAGES,
		thaw: resumeSuspendedMembers,
		restart: restartInTurn,
	},
	reboot: { ...RESTART_AND_REBOOT_STAGES, reboot: restartInTurn },
	restore: {
		fetch: fetchReleases,
		'restore-prepare': prepareRestoreHosts,
		'restore-build': buildRestoreData,
		'restore-stop': stopOldMembers,
		'restore-set-aside': moveAllOldDataAside,
		'restore-prove': runRestoreTrial,
		'restore-commit': commitRestore,
		'restore-install': prepareHosts,
		'restore-open': startRestoredMembers,
		verify,
		snapshot: takePlannedSnapshots,
		'restore-finish': finishRestore,
	},
	'restore-keys': { 'write-keys': writeKeys, verify },
	destroy: { 'shut-down': shutDownMembers, dispose: disposeOfAllData },
};
const removeAbandonedFiles = async ({ desired, observed, cleanupSites, }) => {
	const isRestoring = observed.hosts.some(({ restoring }) => restoring);
	const endsRestore = !isRestoring && observed.hosts.some(({ hasNewData }) => hasNewData);
	await Promise.allSettled(cleanupSites.flatMap((site) => {
		const host = observed.hosts.find(({ member }) => member === site.member);
		// A step that moves a member has the new layout, but the leftovers may be in the old one.
		const layouts = [site.layout, ...(host?.destination ? [(0,installation/* layoutOn */.Ob)(host, site.layout)] : [])];
		const removeFiles = async () => {
			await (0,staged_files/* clearStaged */.Qf)(site).catch(() => { });
			for (const layout of layouts)
				await (0,temporary/* removeTemporaryFiles */.v)({ ...site, layout }, desired.snapshot.dir);
		};
		return [
			...(host?.hasLeftoverFiles || host?.destination?.hasLeftoverFiles ? [removeFiles()] : []),
			...(host?.hasNewData && !isRestoring ? [(0,host_restore/* discardUnrecordedData */.MO)(site)] : []),
			...(endsRestore ? [(0,stored_snapshots/* unprotectSnapshots */.sS)(site, desired.snapshot.dir)] : []),
		];
	}));
};
const isRollingRestart = ({ kind }) => kind === 'roll';
const isPreparation = ({ kind }) => ['snapshot', 'staging', 'enable-downgrade'].includes(kind);
const STARTS_MEMBERS = ['deploy', 'restart', 'reboot', 'restore'];
const applyStages = async (operation, stages, context) => {
	// The cast is safe, because the loop below runs only this operation's stages.
	const executors = EXECUTORS[operation];
	const call = ({ kind, items }) => executors[kind](items, context);
	const execute = (stage) => {
		if ((0,planners/* membersChangedBy */.zx)(stage).length > 0)
			context.markChanged(stage);
		return call(stage);
	};
	const probe = stages.some(isRollingRestart) ? context.preparationProbe : undefined;
	try {
		for (const group of (0,planners/* stageGroupsOf */.O)(operation)) {
			const planned = stages.filter(({ kind }) => group.stages.some((record) => record.kind === kind));
			if (planned.length === 0)
				continue;
			// The rolling restart takes over the write probe. Any other stage may change the members it writes to.
			if (planned.some(isPreparation))
				await probe?.start();
			else if (!planned.some(isRollingRestart))
				await probe?.stop();
			await applyStageGroup(group, planned, context, execute);
		}
	}
	finally {
		await probe?.stop();
	}
	await resumeDependentsAfterStages(stages, context);
	if (STARTS_MEMBERS.includes(operation))
		await recordWhatMembersLoaded(stages, context);
};
const applyStageGroup = ({ title, parallel }, stages, context, execute) => {
	const work = async () => {
		if (parallel)
			await (0,apply_context/* awaitAllThenThrowFirst */.DP)(stages.map(execute));
		else
			for (const stage of stages)
				await execute(stage);
	};
	const changesHosts = stages.some((stage) => (0,planners/* membersChangedBy */.zx)(stage).length > 0);
	const runInLogGroup = () => title ? context.group(title(stages[0]?.items.length ?? 0), work, changesHosts) : work();
	// The cleanup wraps the whole log group, because a cancelled run fails before the group's work begins.
	return stages.some(({ kind }) => planners/* STAGES */.an[kind].leavesStagedFiles)
		? clearStagedOnFailure(context, runInLogGroup)
		: runInLogGroup();
};

var backup = __webpack_require__(87924);
var make_plan = __webpack_require__(90653);
;// CONCATENATED MODULE: ./src/apply/turn-markers.ts
// Stores the marker files of unfinished turns on the hosts. A turn is one member's part of a rollout.



const sshTurnMarkers = ({ desired, observed, sites }) => {
	const unfinished = new Map((0,unfinished_turns/* recordedTurns */.d)(observed).map((turn) => [turn.member, turn]));
	const writeOrDelete = (turn, marker) => {
		const site = sites.find(({ member }) => member === turn.host);
		// If the turn renames the service, the next run may find the member under either name.
		const host = observed.hosts.find(({ member }) => member === turn.host);
		const services = new Set([site.layout, (0,installation/* layoutOn */.Ob)(host, site.layout)].map(({ serviceName }) => serviceName));
		return (0,turn_marker/* putTurnMarker */.TK)(site, [...services].map((service) => (0,turn_marker/* turnMarkerPath */.$O)(service, turn)), marker);
	};
	const hostThatStays = (leaving) => {
		const staying = desired.members.map(({ name }) => name).filter((name) => name !== leaving);
		const answers = (name) => observed.cluster?.statuses?.some(({ member }) => member === name);
		return staying.find(answers) ?? staying[0] ?? leaving;
	};
	return ({ task, members }) => {
		// A removal is recorded on a host that stays, because the member's host may be gone by the next run.
		const withMarkerHost = (turn) => {
			const earlier = unfinished.get(turn.member);
			if (earlier?.removal)
				return { ...turn, host: earlier.host, removal: earlier.removal };
			const id = task.members.find(({ name }) => name === turn.member)?.leavingId;
			if (id === undefined)
				return { ...turn, host: turn.member };
			const endpoint = members.find(({ name }) => name === turn.member)?.clientUrl ?? '';
			return { ...turn, host: hostThatStays(turn.member), removal: { id, endpoint } };
		};
		return {
			unfinished,
			save: async (turn) => {
				const recorded = withMarkerHost(turn);
				await writeOrDelete(recorded, recorded);
				unfinished.set(turn.member, recorded);
			},
			rememberSaved: (turn) => void unfinished.set(turn.member, { ...turn, host: turn.member }),
			delete: async (member) => {
				await writeOrDelete(unfinished.get(member), undefined);
				unfinished.delete(member);
			},
		};
	};
};

var port = __webpack_require__(27549);
var phases = __webpack_require__(62568);
;// CONCATENATED MODULE: ./src/report/turn.ts


const turnLine = (turn) => {
	const timeline = {
		span: (phase) => turn.spans.find((span) => span.phase === phase),
		at: (ms) => `at ${(0,format/* formatTimeOfDay */.qY)(new Date(turn.clockZero + ms))}`,
	};
	const events = [...changeClauses(turn, timeline), ...rollbackClauses(timeline)];
	if (events.length === 0)
		return undefined;
	const gap = turn.gapMs === undefined ? '' : `; longest write gap ${(0,format/* formatDuration */.a3)(turn.gapMs)}`;
	return `${turn.member}: ${events.join(', ')}${gap}`;
};
const changeClauses = (turn, timeline) => {
	const { span, at } = timeline;
	const [restart, defragment, remove, move] = ['restart', 'defragment', 'remove', 'move'].map(span);
	if (turn.isRenewal)
		return renewalClauses(timeline);
	if (restart) {
		const what = !span('join') ? 'asked to restart' : turn.wasDown ? 'was down, restarted' : 'stopped';
		const unconfirmed = span('confirm')?.ok === false ? ['not confirmed'] : [];
		return [`${what} ${at(restart.from)}`, ...recoveryClauses(timeline, restart), ...unconfirmed];
	}
	const reboot = span('reboot');
	if (reboot) {
		const requestClause = `its host was asked to reboot ${at(reboot.from)}`;
		if (!reboot.ok)
			return [requestClause, 'not seen back'];
		return [requestClause, `back ${at(reboot.to)} with a new boot ID`, ...recoveryClauses(timeline, reboot)];
	}
	if (defragment) {
		const { sizes } = turn;
		return [
			`began to defragment ${at(defragment.from)}`,
			...recoveryClauses(timeline, defragment),
			...(sizes
				? [`its database went from ${(0,cluster_sizes/* inMebibytes */.Ko)(sizes.before)} to ${(0,cluster_sizes/* inMebibytes */.Ko)(sizes.after)}`]
				: []),
		];
	}
	if (remove && span('gate after'))
		return [`removed from the member list ${at(remove.to)} (ID ${turn.leavingId})`];
	if (move && span('gate after'))
		return [`began to move ${at(move.from)}`, `served again ${at(move.to)} ${describeElapsed(move, move.to)}`];
	return joinClauses(timeline);
};
const describeElapsed = ({ from }, ms) => `(after ${(0,format/* formatDuration */.a3)(ms - from)})`;
const recoveryClauses = ({ span, at }, outage) => {
	const soak = span('soak');
	if (soak === undefined)
		return ['not seen healthy'];
	const healthy = `healthy again ${at(soak.from)} ${describeElapsed(outage, soak.from)}`;
	return soak.verdict?.ok === false ? [healthy, 'but not for long'] : [healthy];
};
const renewalClauses = ({ span, at }) => {
	const [swap, confirm] = [span('swap'), span('confirm')];
	if (swap === undefined || span('prove') === undefined)
		return [];
	return [
		`new certificate in place ${at(swap.to)}`,
		...(confirm?.ok ? [`accepted and confirmed ${at(confirm.to)}`] : []),
	];
};
const joinClauses = ({ span, at }) => {
	const [add, voting] = [span('add'), span('join')];
	if (!add?.ok)
		return [];
	const vote = voting
		? `became a voter ${at(voting.from)} ${describeElapsed(add, voting.from)}`
		: 'no vote yet';
	return [`joined as a learner ${at(add.to)}`, vote];
};
const rollbackClauses = ({ span, at }) => {
	const rollback = span('revert');
	if (rollback === undefined)
		return [];
	// Only a successful rollback is followed by a health check.
	if (rollback.verdict === undefined)
		return [`rollback attempted ${at(rollback.from)}`];
	return [
		`rolled back ${at(rollback.from)}`,
		rollback.ok ? `seen healthy ${at(rollback.to)}` : 'not healthy after that',
	];
};

var runner_files = __webpack_require__(40869);
var client_tls = __webpack_require__(51055);
var ending_cancel = __webpack_require__(60603);
var why_it_failed = __webpack_require__(67443);
var run_run = __webpack_require__(19240);
var shell = __webpack_require__(40924);
;// CONCATENATED MODULE: ./src/run/context/hooks.ts

const HOOK_MS = 600_000;
const STEPS = {
	roll: 'roll',
	renew: 'roll',
	restart: 'roll',
	reboot: 'reboot',
	defragment: 'defrag',
	join: 'join',
	remove: 'remove',
	move: 'move',
};
const hookStepOf = (kind = 'roll') => STEPS[kind];
const runMemberHook = async (run, when, member, variables) => {
	const { beforeMember, afterMember } = run.desired.roll;
	const command = when === 'before' ? beforeMember : afterMember;
	if (command === '')
		return false;
	await (0,shell/* runHook */.DB)(command, {
		name: `${when}-member`,
		member: member.name,
		endpoint: member.clientUrl,
		...variables,
		timeoutMs: HOOK_MS,
		log: (line) => run.ci.info(line),
		signal: run.signal,
	});
	return true;
};
const installedVersion = ({ hosts }, name) => hosts.find(({ member }) => member === name)?.binaries.etcd?.version;
const turnVariables = (name, { observed, task, unfinished }) => {
	const planned = task.members.find((member) => member.name === name && member.needsChange);
	// A member that this task does not change finishes an earlier turn, which may be another operation's.
	const kind = (planned ? undefined : unfinished.get(name)?.act) ?? task.kind;
	const step = hookStepOf(kind);
	if (kind === 'remove')
		return { step, version: '' };
	const running = observed.cluster?.statuses?.find(({ member }) => member === name)?.version;
	const installed = installedVersion(observed, name);
	// A member that is started again gets the installed binary, which may be newer than its process.
	const isStarted = planned !== undefined && kind !== 'defragment';
	return {
		step,
		version: planned?.version || (isStarted ? installed || running : running || installed) || '',
	};
};
const runTurnHook = (run, when, member, turn) => runMemberHook(run, when, member, turnVariables(member.name, turn));
const runRestoreHook = (run, when, member, observed) => {
	const { operation, release } = run.desired;
	const version = (operation === 'restore' && release.version) || installedVersion(observed, member.name) || '';
	return runMemberHook(run, when, member, { step: 'restore', version });
};

var issue = __webpack_require__(79863);
var new_ca = __webpack_require__(9731);
var certificates_issue = __webpack_require__(89201);
var release_archive = __webpack_require__(79371);
;// CONCATENATED MODULE: ./src/run/context/file-provider.ts













const signCertificatesInAdvance = async (run, stages, context) => {
	const members = (0,planners/* membersWithNewCertificate */.pw)(stages);
	if (!run.inputs.issuer || members.length === 0)
		return;
	await run.group(`Have the certificates of ${(0,src_text/* count */.U9)(members.length, 'member')} signed`, async () => {
		const waiting = context.hosts.filter(({ member }) => members.includes(member.name));
		const outcomes = await Promise.allSettled(waiting.map((host) => {
			if ((0,stage/* membersIn */.Jp)(stages, 'tls-files').includes(host.member.name))
				return issueFirstPair(context, host);
			const installation = (0,stage/* membersIn */.Jp)(stages, 'join').includes(host.member.name) && host.unit().adoptedSetup?.installation;
			return installation
				? issuePairFiles(context, host, installation)
				: installerFor(host.site).issueNewPairs(context, host.member);
		}));
		const failed = outcomes.find((outcome) => outcome.status === 'rejected');
		if (!failed)
			return run.ci.info(`signed for ${members.join(', ')}`);
		const reason = failed.reason;
		const state = run.progress.changed ? 'no certificate was sent' : src_failure/* NOTHING_CHANGED */.Dh;
		throw reason instanceof src_failure/* Failure */.HR ? reason.withState(state) : reason;
	});
};
const createFileProvider = (run) => {
	const { desired } = run;
	return {
		// In shared mode every member asks for the same certificate.
		certificateFor: file_provider_memoize((member) => (desired.certificates.mode === 'shared' ? '' : member.name), (member) => certificateFor(run, member)),
		issue: file_provider_memoize((member, request) => JSON.stringify([member.name, request]), (member, request) => (0,certificates_issue/* issuePair */.w)(run, { holder: { member: member.name }, request })),
		archiveFor: file_provider_memoize((machine, version) => `${machine} ${version}`, (machine, version) => archiveFor(run, machine, version)),
		createScratchKeyPair: async () => {
			// etcd takes the user from a client's certificate. If authentication is on, the user root exists and
			// may read everything (server/auth/store.go, AuthEnable). Only the temporary etcd trusts this one.
			const { certificatePem, privateKeyPem } = await (0,new_ca/* createCa */.x)(new Date(), 'root', 'ecdsa-p256');
			return () => certificatePem + privateKeyPem();
		},
	};
};
const file_provider_memoize = (nameOf, make) => {
	const made = new Map();
	return (...key) => {
		const name = nameOf(...key);
		const value = made.get(name) ?? make(...key);
		made.set(name, value);
		return value;
	};
};
const certificateFor = (run, member) => {
	const { members, certificates } = run.desired;
	const request = (0,issue/* memberCertificateRequest */.vK)({ member, members, certificates });
	return (0,certificates_issue/* issuePair */.w)(run, { holder: { member: member.name }, request });
};
const archiveFor = async (run, machine, version) => {
	const arch = (0,releases_release/* archOfMachine */.J4)(machine);
	const { path, sha256 } = await (0,release_archive/* obtainRelease */.v)(run, { version, arch });
	return { path, sha256, arch, size: (await (0,external_node_fs_promises_.stat)(path)).size };
};

;// CONCATENATED MODULE: ./src/apply/congestion.ts

const PING_EVERY_MS = 25;
const LATE_BY_MS = 100;
const watchCongestion = async (links) => {
	const fastestMs = new Map();
	const fastestOn = (link) => fastestMs.get(link) ?? Infinity;
	const ping = async (link) => {
		const began = performance.now();
		// The pause is part of the measured time, so that a blocked event loop makes the ping late too.
		await Promise.allSettled([link.ping(), (0,promises_.setTimeout)(PING_EVERY_MS, undefined, { ref: false })]);
		fastestMs.set(link, Math.min(fastestOn(link), performance.now() - began));
	};
	await Promise.all(links.map(ping));
	let pending;
	let finishedMs = 0;
	let isStopped = false;
	const totalMs = () => {
		if (!pending)
			return finishedMs;
		const ms = performance.now() - pending.began;
		return finishedMs + (ms > fastestOn(pending.link) + LATE_BY_MS ? ms : 0);
	};
	const follow = (link) => {
		if (isStopped)
			return;
		finishedMs = totalMs();
		const current = { link, began: performance.now() };
		pending = current;
		void ping(link).then(() => {
			if (pending === current)
				follow(link);
		});
	};
	const stop = () => {
		finishedMs = totalMs();
		pending = undefined;
		isStopped = true;
	};
	return { follow, totalMs, stop };
};

;// CONCATENATED MODULE: ./src/apply/write-gaps.ts
const newWriteGaps = (now) => ({
	lastAt: now,
	longestMs: 0,
	longestFrom: now,
	turnMs: 0,
	failed: 0,
});
const withAcknowledgedWrite = (gaps, now) => ({
	...gaps,
	lastAt: Math.max(gaps.lastAt, now),
	longestMs: Math.max(gaps.longestMs, now - gaps.lastAt),
	longestFrom: now - gaps.lastAt > gaps.longestMs ? gaps.lastAt : gaps.longestFrom,
	turnMs: Math.max(gaps.turnMs, now - gaps.lastAt),
});
const withFailedWrite = (gaps) => ({ ...gaps, failed: gaps.failed + 1 });
const withIgnoredTime = (gaps, ms, now) => ({
	...gaps,
	lastAt: Math.min(gaps.lastAt + ms, now),
});
const withTurnGapReset = (gaps) => ({ ...gaps, turnMs: 0 });
const longestGapInTurn = ({ lastAt, turnMs }, now) => Math.max(turnMs, now - lastAt);
const writeGapSoFar = (gaps, now) => {
	const { longestMs, longestFrom, failed } = withAcknowledgedWrite(gaps, now);
	return { longestMs, from: longestFrom, failed };
};

;// CONCATENATED MODULE: ./src/apply/write-probe.ts
// The write probe: writes one key in a loop during a rollout, to measure the write gaps that clients see.







class LeasedKey {
	#options;
	#key = `etcd-deploy/canary/${(0,external_node_crypto_.randomBytes)(8).toString('hex')}`;
	#leases = [];
	#failovers = 0;
	#writes = 0;
	#renewedAt = 0;
	#renewing;
	constructor(options) {
		this.#options = options;
	}
	async begin() {
		const { endpoints, tryMs } = this.#options;
		const reasons = [];
		for (const { member } of endpoints) {
			try {
				await (0,abort/* rejectIfLate */.fF)(this.#renew(), tryMs);
				await (0,abort/* rejectIfLate */.fF)(this.#put(), tryMs);
				return undefined;
			}
			catch (error) {
				reasons.push(`${member}: ${(0,src_failure/* withoutPeriod */.Kx)((0,src_failure/* errorSentence */.O8)(error))}`);
				this.#failOver();
			}
		}
		return reasons;
	}
	renewWhenDue() {
		const dueMs = (this.#options.leaseSeconds * 1000) / 3;
		if (performance.now() - this.#renewedAt > dueMs)
			this.#renew().catch(() => { });
	}
	async write() {
		const { endpoints, tryMs, isStopped } = this.#options;
		for (let tried = 0; tried < endpoints.length && !isStopped(); tried++) {
			try {
				await this.#put().catch(async (error) => {
					if (!(0,gateway/* isLeaseGone */.AI)(error))
						throw error;
					await (0,abort/* rejectIfLate */.fF)(this.#renew(), tryMs);
					await this.#put();
				});
				return true;
			}
			catch {
				if (isStopped())
					return false;
				this.#failOver();
			}
		}
		return false;
	}
	settled() {
		return Promise.allSettled([this.#renewing]);
	}
	async remove() {
		const { endpoints, tryMs } = this.#options;
		await (0,abort/* waitAtMost */._R)(this.#revokeLeases(), endpoints.length * tryMs);
		for (const endpoint of endpoints)
			endpoint.close();
	}
	currentEndpoint() {
		const { endpoints } = this.#options;
		return endpoints[this.#failovers % endpoints.length];
	}
	#writer() {
		return this.currentEndpoint().writer;
	}
	#failOver() {
		this.#failovers++;
		this.#renewing = undefined;
		this.#options.onFailover(this.currentEndpoint());
	}
	#renew() {
		if (this.#renewing)
			return this.#renewing;
		const granting = this.#writer()
			.grant(this.#options.leaseSeconds)
			.then((lease) => {
			this.#leases.push(lease);
			this.#renewedAt = performance.now();
		})
			.finally(() => {
			if (this.#renewing === granting)
				this.#renewing = undefined;
		});
		this.#renewing = granting;
		return granting;
	}
	async #put() {
		const lease = this.#leases.at(-1) ?? '';
		await (0,abort/* rejectIfLate */.fF)(this.#writer().put(this.#key, String(++this.#writes), lease), this.#options.tryMs);
		for (const old of this.#leases.splice(0, this.#leases.indexOf(lease))) {
			this.#writer()
				.revoke(old)
				.catch(() => { });
		}
	}
	async #revokeLeases() {
		const { endpoints, tryMs } = this.#options;
		for (const lease of this.#leases.splice(0)) {
			for (let tried = 0; tried < endpoints.length; tried++) {
				if (await (0,abort/* rejectIfLate */.fF)(this.#writer().revoke(lease), tryMs).then(() => true, gateway/* isLeaseGone */.AI))
					break;
				this.#failOver();
			}
		}
	}
}
const INTERVAL_MS = 25;
const writeProbeInterval = ({ members, roll }) => roll.maxWriteGapMs === undefined ? Math.round(INTERVAL_MS * Math.max(1, members.length / 3)) : INTERVAL_MS;
const startWriteProbe = async ({ endpoints, everyMs = INTERVAL_MS, tryMs = 1000, leaseSeconds = 60, }) => {
	let stoppedAt;
	let congestion;
	const key = new LeasedKey({
		endpoints,
		tryMs,
		leaseSeconds,
		isStopped: () => stoppedAt !== undefined,
		onFailover: (next) => congestion?.follow(next),
	});
	const reasons = await key.begin();
	if (reasons) {
		await key.remove();
		const denied = reasons.find((reason) => (0,answers/* authenticationRefusal */.dz)(reason) !== undefined);
		return denied ? { kind: 'denied', reason: denied } : { kind: 'unusable', reason: reasons.join('; ') };
	}
	let gaps = newWriteGaps(performance.now());
	let limitedGaps = gaps;
	let wake = () => { };
	const clock = () => stoppedAt ?? performance.now();
	let ignoredMs = 0;
	const ignoreCongestion = () => {
		const newMs = (congestion?.totalMs() ?? 0) - ignoredMs;
		ignoredMs += newMs;
		gaps = withIgnoredTime(gaps, newMs, clock());
		return newMs > 0;
	};
	const loop = async () => {
		while (stoppedAt === undefined) {
			const began = performance.now();
			key.renewWhenDue();
			const acknowledged = await key.write();
			if (stoppedAt !== undefined)
				return;
			const wasCongested = ignoreCongestion();
			const now = performance.now();
			if (acknowledged) {
				gaps = withAcknowledgedWrite(gaps, now);
				limitedGaps = withAcknowledgedWrite(limitedGaps, now);
			}
			else if (!wasCongested)
				gaps = withFailedWrite(gaps);
			const restMs = Math.max(0, began + everyMs - performance.now());
			await new Promise((resolve) => {
				wake = resolve;
				setTimeout(resolve, restMs).unref();
			});
		}
	};
	const looping = loop();
	return {
		kind: 'running',
		writeProbe: {
			gap: () => writeGapSoFar(gaps, clock()),
			gapSincePreparation: () => writeGapSoFar(limitedGaps, clock()),
			beginPreparation: async () => {
				congestion = await watchCongestion(endpoints);
				congestion.follow(key.currentEndpoint());
			},
			endPreparation: () => {
				congestion?.stop();
				limitedGaps = newWriteGaps(clock());
			},
			ignoredMs: () => ignoredMs,
			takeTurnGap: () => {
				const ms = longestGapInTurn(gaps, clock());
				gaps = withTurnGapReset(gaps);
				return ms;
			},
			stop: async () => {
				if (stoppedAt !== undefined)
					return;
				stoppedAt = performance.now();
				congestion?.stop();
				ignoreCongestion();
				wake();
				await (0,abort/* waitAtMost */._R)(Promise.allSettled([looping, key.settled()]), tryMs);
				await key.remove();
			},
		},
	};
};

;// CONCATENATED MODULE: ./src/run/context/connect-write-probe.ts





const BY_ETCDCTL = { everyMs: 500, tryMs: 5000 };
const ETCDCTL_TIMEOUT_MS = 2000;
const connectWriteProbe = async (run, sites, tls, atOldAddresses) => {
	const members = [...(0,gateway/* memberSites */.$f)({ members: atOldAddresses }, sites), ...(0,gateway/* memberSites */.$f)(run.desired, sites)];
	if (members.length === 0)
		return undefined;
	const first = (0,flags/* gatewayIsOff */.Im)(run.desired)
		? { kind: 'unusable', reason: 'the inputs disable the JSON gateway' }
		: await startGatewayProbe(members, tls, writeProbeInterval(run.desired));
	if (first.kind !== 'unusable')
		return probeOrReason(first);
	run.ci.info(`The write probe uses etcdctl on the hosts, ${1000 / BY_ETCDCTL.everyMs} times a second at most, so its gaps are coarse: ${first.reason}`);
	return probeOrReason(await startEtcdctlProbe(members));
};
const startGatewayProbe = async (members, tls, everyMs) => {
	if (!tls)
		return { kind: 'unusable', reason: 'this machine has no client certificate that every member accepts' };
	const endpoints = members.map(({ member, site }) => {
		const agent = (0,gateway/* memberAgent */.wF)(site, member, tls);
		return {
			member: member.name,
			writer: (0,gateway/* gatewayWriter */.K1)(agent, member.clientUrl, undefined, site.login),
			ping: site.ping,
			close: () => agent.destroy(),
		};
	});
	return startWriteProbe({ endpoints, everyMs });
};
const startEtcdctlProbe = (members) => {
	const endpoints = members.map(({ member, site }) => {
		const access = { endpoint: member.clientUrl, commandTimeoutMs: ETCDCTL_TIMEOUT_MS };
		return {
			member: member.name,
			writer: (0,commit_probe/* etcdctlWriter */.r)({ run: (0,etcdctl/* etcdctlOn */.z$)(site), access }),
			ping: site.ping,
			close: () => { },
		};
	});
	return startWriteProbe({ endpoints, ...BY_ETCDCTL });
};
const probeOrReason = (start) => {
	if (start.kind === 'running')
		return start.writeProbe;
	return start.kind === 'denied'
		? `No write probe: authentication is on and does not let it write (${start.reason}), so the write gap is not measured.`
		: `No write probe, so the write gap is not measured: ${start.reason}`;
};

;// CONCATENATED MODULE: ./src/run/context/rollout-probe.ts






const rollout_probe_STOP_MS = 1200;
const phaseOfGap = (gap, spans) => {
	const overlap = ({ from, to }) => Math.min(to, gap.to) - Math.max(from, gap.from);
	const [span] = spans.filter((one) => overlap(one) > 0).sort((a, b) => overlap(b) - overlap(a));
	return span && { member: span.member, phase: span.phase };
};
const startRolloutProbe = async (run, { clusterId, membersNearQuota = [] }, { sites, tls, atOldAddresses, isEarly }) => {
	if (!run.desired.roll.canary || clusterId === '')
		return undefined;
	const probeOrReason = membersNearQuota.length === 0
		? await connectWriteProbe(run, sites, tls, atOldAddresses)
		: `No write probe, so the write gap is not measured: the database of ${membersNearQuota.join(', ')} is near its quota, so a write could raise the NOSPACE alarm`;
	if (typeof probeOrReason === 'string') {
		// The rolling restart tries again, and logs the reason then.
		if (!isEarly)
			run.ci.info(probeOrReason);
		return undefined;
	}
	const writeProbe = probeOrReason;
	if (!writeProbe)
		return undefined;
	const from = performance.now();
	if (isEarly)
		await writeProbe.beginPreparation();
	let preparedAt = isEarly ? Infinity : from;
	return {
		writeProbe,
		endPreparation: () => {
			preparedAt = performance.now();
			writeProbe.endPreparation();
		},
		stop: async (turns = []) => {
			const stopping = writeProbe.stop();
			await ((0,abort/* mustHurry */.AA)(run.signal) ? (0,abort/* waitAtMost */._R)(stopping, rollout_probe_STOP_MS) : stopping);
			const { longestMs, from: gapFrom, failed } = writeProbe.gap();
			const during = phaseOfGap({ from: gapFrom, to: gapFrom + longestMs }, [
				{ member: '', phase: 'preparation', from, to: preparedAt },
				...(run.progress.phases ?? []),
			]);
			recordWriteGap(run, {
				longestMs,
				during,
				failed,
				unmeasuredMs: Math.ceil(writeProbe.ignoredMs()),
				turns,
			});
		},
	};
};
const recordWriteGap = ({ ci, desired, progress }, gap) => {
	const before = progress.writeGap;
	const { longestMs, during } = before && before.longestMs > gap.longestMs ? before : gap;
	progress.writeGap = {
		longestMs,
		during,
		failed: gap.failed + (before?.failed ?? 0),
		unmeasuredMs: (gap.unmeasuredMs ?? 0) + (before?.unmeasuredMs ?? 0),
		limitMs: desired.roll.maxWriteGapMs,
		turns: [...(before?.turns ?? []), ...(gap.turns ?? [])],
	};
	const phase = gap.during ? ` (${(0,phases/* describePhase */.$)(gap.during)})` : '';
	const longest = (0,format/* formatDuration */.a3)(Math.ceil(gap.longestMs));
	ci.info(`total: longest write gap ${longest}${phase}, ${(0,src_text/* count */.U9)(gap.failed, 'failed write')}`);
	if (gap.unmeasuredMs)
		(0,port/* logDetail */.Sg)(ci, `The write gap was not measured for ${(0,format/* formatDuration */.a3)(gap.unmeasuredMs)} of the preparation, because the SSH connections were congested`);
};
const preparationProbe = (start) => {
	let running;
	const handOver = () => {
		const probe = running;
		running = undefined;
		probe?.endPreparation();
		return probe;
	};
	return {
		start: async () => void (running ??= await start()),
		stop: async () => handOver()?.stop(),
		handOver,
	};
};

;// CONCATENATED MODULE: ./src/run/context/context.ts
// Builds what the code that changes hosts needs from a run. A run has steps, each planned from one
// observation of the hosts, and a step has stages, such as a snapshot or a rolling restart. Rolling stages
// use the engine, which changes one member at a time, in that member's "turn". Meanwhile, the write probe
// keeps writing a key to measure write gaps: the times in which the cluster accepts no write.
//
// There is one write probe at a time. A `RolloutProbe` wraps it to report its measurements. It starts with
// the engine, or earlier (`isEarly`) for the preparation: the snapshot and uploads that precede the restarts.
// `preparationProbe` holds such an early probe until it hands the probe over to the engine.
//
// A `Site` is an SSH session to a member's host, with the member's paths and ports there.




























const rolloutListener = (run, writeProbe, task) => {
	let activity = '';
	let currentMember = '';
	let spans = [];
	let wasDown = false;
	const turnGaps = [];
	const endTurn = (member, gapMs) => {
		if (gapMs !== undefined)
			turnGaps.push({ name: member, ms: gapMs });
		const line = turnLine({
			member,
			spans,
			// The epoch time at which `performance.now()`, the clock of the spans, was 0.
			clockZero: Date.now() - performance.now(),
			isRenewal: task.kind === 'renew',
			wasDown,
			leavingId: task.members.find(({ name }) => name === member)?.leavingId,
			sizes: run.progress.defragmented?.find((sizes) => sizes.member === member),
			gapMs,
		});
		if (line !== undefined)
			run.ci.info(line);
	};
	const switchTurn = (member) => {
		if (member === currentMember)
			return;
		const gapMs = writeProbe?.takeTurnGap();
		if (currentMember !== '')
			endTurn(currentMember, gapMs);
		currentMember = member;
		spans = [];
	};
	const listener = {
		began: (member, phase) => {
			switchTurn(member);
			if (phase === 'restart')
				wasDown = run.progress.lastSeen?.find((seen) => seen.member === member)?.version === '';
			activity = (0,phases/* describePhase */.$)({ member, phase });
			run.activity.clear();
			run.activity.set(activity);
		},
		waiting: (reason) => run.activity.set(reason === '' ? activity : `${activity}: ${reason}`),
		ended: (span) => {
			run.activity.clear();
			spans.push(span);
			const rounded = { ...span, from: Math.round(span.from), to: Math.round(span.to) };
			run.progress.phases = [...(run.progress.phases ?? []), rounded];
		},
		observed: ({ members }) => {
			run.progress.lastSeen = members.map(({ name, status, ready, activeState, subState }) => ({
				member: name,
				version: status?.version ?? '',
				isLeader: status !== undefined && status.leader === status.memberId,
				ready,
				state: activeState === '' ? '' : `${activeState}/${subState}`,
			}));
		},
		defragmented: (sizes) => {
			run.progress.defragmented = [...(run.progress.defragmented ?? []), sizes];
		},
		checkSkipped: (text) => {
			run.ci.warning(text);
			run.progress.skippedChecks = [...(run.progress.skippedChecks ?? []), text];
		},
		decided: (what) => run.ci.info(`${what} at ${(0,format/* formatTimeOfDay */.qY)(new Date())}`),
	};
	return {
		listener,
		finish: () => {
			switchTurn('');
			return turnGaps;
		},
	};
};
const context_POLL_MS = 100;
const CANCEL_GRACE_MS = ending_cancel/* SHUTDOWN_MS */.O0 / 2;
const REPORT_MS = 1500;
const CANCEL_DEADLINE_MS = ending_cancel/* SHUTDOWN_MS */.O0 - REPORT_MS;
const runEngineOverSsh = async (run, { observed, turnMarkers, cleanupSites, rolledBack = [], memberCas, requestMs, atOldAddresses = [], down = [], runningProbe, }, task, engine, rules = DEFAULT_RULES) => {
	const { desired } = run;
	const memberSites = cleanupSites.filter(({ member }) => desired.members.some(({ name }) => name === member));
	const tls = await (0,client_tls/* clientTls */.lR)(run, memberCas, cleanupSites);
	// Connections to etcd's HTTP/JSON gateway, which stay open and so are faster than etcdctl.
	const gateways = (0,gateway/* openGateways */.KZ)(desired, memberSites, tls);
	const metricsClients = new Map(memberSites.map((site) => [site.member, (0,metrics_client/* keepAliveClient */.KB)(site)]));
	const rolloutProbe = runningProbe ?? (await startRolloutProbe(run, task, { sites: memberSites, tls, atOldAddresses }));
	const writeProbe = rolloutProbe?.writeProbe;
	const { listener, finish } = rolloutListener(run, writeProbe, task);
	// An open connection cannot verify a new certificate. The renewed member is therefore queried with etcdctl,
	// which connects for each call.
	let renewedMember = '';
	try {
		const driver = sshDriver({
			members: desired.members,
			down,
			atOldAddresses,
			requestMs,
			sites: memberSites,
			gatewayOf: (name) => (name === renewedMember ? undefined : gateways.readerFor(name)),
			metricsClientOf: (name) => metricsClients.get(name),
			run: { url: run.environment.runUrl, actor: run.environment.actor },
			turnMarkers,
			runHook: (when, member) => runTurnHook(run, when, member, { observed, task, unfinished: turnMarkers.unfinished }),
			writeGap: () => writeProbe?.gapSincePreparation(),
			readExitReason: (site) => (0,why_it_failed/* showLastStart */._6)(run, site),
			say: (line) => run.ci.info(line),
		});
		const swapFiles = (member) => {
			renewedMember = task.kind === 'renew' ? member : '';
			return driver.swapFiles(member);
		};
		const trackingDriver = { ...driver, swapFiles };
		return await engine({ ...task, rolledBack }, rolloutPolicy(run, observed, task.kind), trackingDriver, run.signal, rules, listener);
	}
	catch (error) {
		const isRestartOrRenewal = hookStepOf(task.kind) === 'roll';
		if (error instanceof RolloutFailure && isRestartOrRenewal)
			run.progress.roll = error.result;
		throw error;
	}
	finally {
		gateways.close();
		for (const client of metricsClients.values())
			client.close();
		const turnGaps = finish();
		await rolloutProbe?.stop(turnGaps);
	}
};
const rolloutPolicy = ({ desired, signal }, observed, kind) => ({
	timeoutMs: desired.health.timeoutMs,
	// A renewal starts no member, so its rollback timer stays short.
	extraStartMs: kind === 'renew' ? 0 : (0,database/* extraTimeToStart */.f6)(desired.health, observed),
	activeBeforeServing: observed.hosts.filter(adopted/* isActiveBeforeServing */.KS).map(({ member }) => member),
	soakMs: desired.roll.soakMs,
	maxWriteGapMs: desired.roll.maxWriteGapMs,
	pollMs: context_POLL_MS,
	// These are getters, because a CI runner's cancel has a deadline, whereas Ctrl-C at a terminal has none.
	get cancelGraceMs() {
		return (0,abort/* mustHurry */.AA)(signal) ? CANCEL_GRACE_MS : Math.max(CANCEL_GRACE_MS, desired.health.timeoutMs);
	},
	get cancelDeadlineMs() {
		return (0,abort/* mustHurry */.AA)(signal) ? CANCEL_DEADLINE_MS : undefined;
	},
	allowDowntime: desired.roll.allowDowntime,
	hasBeforeHook: desired.roll.beforeMember !== '',
	hasAfterHook: desired.roll.afterMember !== '',
});
const plannedUnit = ({ units }, { name }) => {
	const unit = units.find(({ member }) => member === name);
	if (unit === undefined)
		throw new Error(`no unit was planned for ${name}`);
	return unit;
};
const createStageContext = ({ ci, progress, environment, desired, activity, signal, startedAt, group }, hosts) => ({
	...hosts,
	desired,
	activity,
	signal,
	startedAt,
	group,
	say: (line) => ci.info(line),
	detail: (line) => (0,port/* logDetail */.Sg)(ci, line),
	debug: (line) => ci.debug(line),
	notice: (text) => ci.notice(text),
	warn: (message) => ci.warning(message),
	audit: ({ member, site }, what) => (0,host_service/* writeAuditEntry */.v3)(site, { what, run: environment.runUrl, actor: environment.actor }).catch((error) => ci.info(`${member.name}: could not write the audit line to its journal: ${(0,src_failure/* errorSentence */.O8)(error)}`)),
	markChanged: (stage) => {
		progress.changed = true;
		progress.begunStages = [...(progress.begunStages ?? []), stage];
	},
});
const createApplyContext = (run, plan, { observed, sites, cleanupSites, rolledBack, unchangedState }) => {
	const { progress, desired } = run;
	// The observed address is outdated for a member that this step has restarted or set up again.
	const atRequestedAddress = new Set();
	const withCurrentAddress = (member) => {
		const host = observed.hosts.find((candidate) => candidate.member === member.name);
		return host && !atRequestedAddress.has(member.name) ? (0,settings_settings/* atCurrentAddress */.D2)(member, host) : member;
	};
	const memberCas = observed.hosts.map(({ files }) => files.ca?.text ?? '');
	const requestMs = (0,api_etcdctl/* requestTimeoutMs */.Hl)(desired, observed.hosts);
	const turnMarkersFor = sshTurnMarkers({ desired, observed, sites: cleanupSites });
	const hosts = (0,cluster_desired/* stayingAndLeavingMembers */.KB)(desired).flatMap((member) => {
		const site = sites.find((candidate) => candidate.member === member.name);
		const host = observed.hosts.find((candidate) => candidate.member === member.name);
		const unit = () => plannedUnit(plan, member);
		if (!site || !host)
			return [];
		const known = { member, site, machine: host.machine, unit };
		return {
			...known,
			get currentMember() {
				return withCurrentAddress(member);
			},
		};
	});
	const stillAtOldAddresses = (members) => members.filter((member) => withCurrentAddress(member) !== member).map(withCurrentAddress);
	let comparedForSnapshot = [];
	const earlyProbe = preparationProbe(async () => {
		const { members } = desired;
		const joining = (0,stage/* membersIn */.Jp)(plan.stages, 'join');
		const serving = cleanupSites.filter(({ member }) => !joining.includes(member));
		const tls = await (0,client_tls/* clientTls */.lR)(run, memberCas, cleanupSites);
		const task = rollingRestartTask({ desired, observed, plan });
		const atOldAddresses = stillAtOldAddresses(members);
		return startRolloutProbe(run, task, { sites: serving, tls, atOldAddresses, isEarly: true });
	});
	return {
		...createStageContext(run, { observed, hosts, cleanupSites }),
		preparationProbe: earlyProbe,
		hosts,
		plan,
		unchangedState,
		fileProvider: createFileProvider(run),
		restoreHook: (when, member) => runRestoreHook(run, when, member, observed),
		encrypt: (plain) => (0,runner_files/* encryptStream */.UO)(desired.snapshot.encryptTo, plain),
		// The last parameter selects the members whose health is `checked`, and those that are known to be
		// `down`.
		runEngine: (task, engine, rules, { checked: members, down } = { checked: desired.members }) => {
			const engineHosts = {
				observed,
				cleanupSites,
				rolledBack,
				memberCas,
				requestMs,
				down,
				atOldAddresses: stillAtOldAddresses(members),
				runningProbe: earlyProbe.handOver(),
				turnMarkers: turnMarkersFor({ task, members: [...members, ...(down ?? [])] }),
			};
			const narrowedRun = (0,run_run/* withDesired */.Be)(run, { ...desired, members });
			const fullTask = { ...task, comparedForSnapshot };
			// This engine may restart members, so a later one compares all keys again.
			comparedForSnapshot = [];
			return runEngineOverSsh(narrowedRun, engineHosts, fullTask, engine, rules);
		},
		record: {
			snapshot: (taken) => {
				progress.snapshot = taken;
				comparedForSnapshot = [taken.member, ...taken.comparedWith];
			},
			rollout: (result) => {
				progress.roll = result;
				for (const name of result.rolled)
					atRequestedAddress.add(name);
			},
			joining: (members) => members.forEach((name) => atRequestedAddress.add(name)),
			downtime: (ms) => void (progress.downtimeMs = ms),
			rolledBack: (members) => void rolledBack.push(...members),
		},
	};
};

var decide = __webpack_require__(32384);
var old_data = __webpack_require__(23703);
;// CONCATENATED MODULE: ./src/observe/old-data.ts




const listOldData = async (session, ...where) => {
	const directories = (await listOldDirectories(session, ...where)).filter(({ path }) => (0,old_data/* oldDataTime */.XQ)(path) !== '');
	const suffixOf = ({ path }) => path.slice((0,old_data/* formerPath */.n2)(path).length);
	return directories.map((directory) => {
		const { path, size, isShared } = directory;
		// With wal-dir, the cluster ID is in another directory that has the same suffix.
		const siblings = [directory, ...directories.filter((other) => suffixOf(other) === suffixOf(directory))];
		return {
			member: session.member,
			name: path.slice(path.lastIndexOf('/') + 1),
			path,
			time: (0,old_data/* oldDataTime */.XQ)(path),
			size,
			clusterId: siblings.flatMap(({ walHead }) => (0,wal/* walIdentity */.h8)(walHead)?.clusterId ?? [])[0] ?? '',
			...lastRevisionAndIndex(directory),
			...(isShared && { isShared }),
		};
	});
};
const revisionOfDatabaseKey = (key) => key?.[0] === 0 && key.toString('latin1', 8, 9) === '_' ? key.readBigUInt64BE(0) : 1n;
const lastRevisionAndIndex = ({ databasePages, lastKeys, }) => {
	const bucket = (0,storage_database/* readDatabase */.SY)(databasePages);
	const meta = bucket('meta');
	if (meta === undefined)
		return { revision: '', index: '' };
	const inline = [...(bucket('key')?.keys() ?? [])].map((key) => Buffer.from(key, 'latin1'));
	const revisions = [...lastKeys, ...inline, meta.get('scheduledCompactRev')].map(revisionOfDatabaseKey);
	const index = meta.get('consistent_index');
	return {
		revision: String(revisions.reduce((highest, one) => (one > highest ? one : highest))),
		index: String(index?.length === 8 ? index.readBigUInt64BE(0) : 0n),
	};
};

var blocked = __webpack_require__(81199);
var guards = __webpack_require__(38491);
var identity = __webpack_require__(46754);
var planned_work = __webpack_require__(32459);
;// CONCATENATED MODULE: ./src/plan/state/outdated-rows.ts


const peerAddressesOf = ({ peerUrls }) => peerUrls.map((peerUrl) => (0,cluster_member/* canonicalAddress */.Z5)((0,cluster_addresses/* peerAddressOf */.uN)({ peerUrl })));
const isNameless = (row) => ['', row.id, ...peerAddressesOf(row)].includes(row.name);
const ranOnHost = ({ member, hasRecordOfName, addresses }, row, rows) => {
	if (hasRecordOfName && row.name === member.name)
		return true;
	const hostAddresses = [...(0,cluster_addresses/* allAddressesOf */.dG)(member), (0,cluster_addresses/* peerAddressOf */.uN)(member), ...addresses].map(cluster_member/* canonicalAddress */.Z5);
	const isAtHost = (one) => peerAddressesOf(one).some((at) => hostAddresses.includes(at));
	const alsoMatches = (other) => other.id !== row.id && (other.name === member.name || isAtHost(other));
	return isNameless(row) && isAtHost(row) && !rows.some(alsoMatches);
};
const isInGoneMembers = (gone, { id, name }) => gone.includes(name) || gone.includes(id);
const goneMembersAdvice = (listed, { id, name }) => {
	const isNameTaken = listed.some((member) => member.name === name);
	const rename = isNameTaken && id === '' ? `give ${name} a new name= in hosts and ` : '';
	const entry = isNameTaken ? id || name : name || id;
	return `if its host is permanently lost, or is already in hosts with a new address, ${rename}add ${entry} to gone-members`;
};

;// CONCATENATED MODULE: ./src/plan/data/destroy.ts















const CANNOT_DESTROY = 'the cluster cannot be destroyed';
const NOTHING_OBSERVED = { hosts: [], links: [], cluster: undefined };
const withDestroyedEtcds = (present, destroyed) => [
	...present,
	...destroyed.filter(({ serviceName }) => !present.some((etcd) => etcd.serviceName === serviceName)),
];
const isPlainPath = (path) => /^\/./.test(path) && !/[$%\p{Cc}]|\/\.\.(?:\/|$)/u.test(path);
const serviceAndDirectoriesOf = (member, etcd) => {
	const { serviceName, running, owner } = etcd;
	const settings = (0,found_start/* startSettings */.Y_)(etcd);
	const refusal = { about: (0,plan_plan/* aboutMembers */.zp)(member), next: 'remove it with the tool that set it up' };
	if (!serviceName || settings === undefined)
		return {
			...refusal,
			kind: 'destroy-container',
			problem: `is run by ${owner}, which this action never changes`,
		};
	const { path, value } = settings;
	const dataDir = running?.dataDir ?? settings.dataDir;
	const walDir = (0,cluster_paths/* isWithin */.UO)(path('wal-dir'), `${dataDir}/member`) ? '' : path('wal-dir');
	if (!isPlainPath(dataDir) || (walDir !== '' && (!isPlainPath(walDir) || (0,cluster_paths/* isWithin */.UO)(dataDir, walDir))))
		return {
			...refusal,
			kind: 'destroy-unknown-data',
			problem: `the settings of ${owner} do not show which directories hold only its data`,
		};
	const [peerUrls, clientUrls] = [value('initial-advertise-peer-urls'), value('advertise-client-urls')];
	return { serviceName, dataDir, logDir: walDir, peerUrls, clientUrls }; // `logDir` is `--wal-dir`.
};
const etcdsSharingDataDir = (memberPaths, etcds) => etcds
	.filter(({ serviceName }) => serviceName !== memberPaths.serviceName)
	// A destroyed etcd has neither a process nor a unit, so both fields are absent.
	.filter(({ running, enabled }) => (running ?? enabled) !== undefined)
	// A path inside a container is not that of the host.
	.filter(({ running }) => !running?.process.container)
	.filter((etcd) => (etcd.running?.dataDir ?? (0,found_start/* startSettings */.Y_)(etcd)?.dataDir) === memberPaths.dataDir)
	.map(({ owner, running, enabled }) => ({ owner, isInUse: running !== undefined || enabled === true }));
const planDestroy = (desired, found) => {
	const { confirm = '', removeData = false } = desired.destroy ?? {};
	const clusterId = clusterIdToDestroy(found, confirm);
	const refusal = (0,guards/* refusalByGuards */._)(desired, {
		cluster: clusterId === '' ? undefined : { clusterId },
		hosts: found.map(({ member, isMoving }) => ({ member, ...(isMoving && { isMovingData: true }) })),
	});
	if (refusal)
		return refusal;
	const findings = [
		...(clusterId === '' ? [] : (0,identity/* confirmFindings */.N0)(confirm, clusterId)),
		...found.flatMap((one) => destroyFindings(one, clusterId)),
		...unlistedMemberFindings(desired, found, clusterId),
	];
	if (findings.length > 0)
		return (0,blocked/* blocked */.Z5)(CANNOT_DESTROY, { findings });
	const willDelete = (path) => removeData && path.includes(`.removed-${clusterId || confirm}-`);
	const act = removeData ? 'delete' : 'set-aside';
	const destructions = found.flatMap(({ member, home, isOurUnit, ...state }) => {
		const paths = [...state.data, ...state.oldData.filter(willDelete)];
		// A destroyed member can still start if another tool's unit is only disabled, and not blocked.
		// `unit` is the path of the unit file, or empty if there is none.
		const canStart = state.unit !== '' && state.recordedClusterId !== '' && !state.isStartBlocked;
		const hasWorkLeft = paths.length > 0 || isOurUnit || canStart || state.isActive || state.isEnabled || state.hasOurFiles;
		return hasWorkLeft ? { member, home, act, isOurUnit, reason: listPaths(paths) || 'no data is left' } : [];
	});
	const dataAction = removeData ? 'delete the data permanently' : 'rename and keep the data';
	const observed = NOTHING_OBSERVED;
	const stages = (0,planners/* planStages */.VC)({ ...planned_work/* NO_WORK */.I, desired, observed, destructions, skipsVerify: true });
	const clientEffects = (0,dependents/* dependentEffects */._9)(stages, found.map((one) => ({ member: one.member, service: one })));
	return {
		kind: 'ready',
		stages,
		...(clientEffects.length > 0 && { clientEffects }),
		summary: destructions.length === 0
			? 'there is nothing to destroy'
			: `destroy ${(0,cluster_observed/* clusterNamed */.Q)(clusterId)}: stop ${(0,src_text/* count */.U9)(destructions.length, 'member')}, and ${dataAction}`,
		units: [],
		...(clusterId !== '' && { clusterId, needsConfirm: clusterId }),
		warnings: destructions.length === 0 ? [] : found.flatMap(dependentWarnings),
		notes: [
			...(destructions.length === 0 ? [] : generalDestroyNotes(clusterId, confirm)),
			...desired.members.flatMap(({ name }) => destroyNotesForHost(found.find(({ member }) => member === name), willDelete).map((note) => (0,message/* ofMember */.mB)(name, note))),
		],
	};
};
const listPaths = (paths) => (0,src_text/* visibleLine */.P8)(paths.join(', '), 1000);
const clusterIdToDestroy = (found, confirm) => {
	const inWals = found.flatMap(({ clusterId }) => clusterId || []);
	const ids = inWals.length > 0 ? inWals : found.flatMap(({ recordedClusterId }) => recordedClusterId || []);
	return ids.includes(confirm) ? confirm : (ids[0] ?? '');
};
const destroyFindings = (toDestroy, clusterId) => (0,plan_findings/* withSubject */.t)((0,plan_plan/* aboutMembers */.zp)(toDestroy.member), [
	...toDestroy.unrenamable.map((path) => ({
		kind: 'destroy-fixed-data',
		problem: `${(0,src_text/* visibleLine */.P8)(path)} cannot be renamed: it is a link or a mount point, is read-only, or another user controls the path to it`,
		next: 'correct that, or stop the member and remove its data manually',
	})),
	...sharedDataFindings(toDestroy),
	...(0,plan_findings/* when */.z)(toDestroy.clusterId !== '' && toDestroy.clusterId !== clusterId, {
		kind: 'destroy-mixed',
		problem: `has data of cluster ${toDestroy.clusterId}, not of cluster ${clusterId}`,
		next: 'destroy each cluster in a run of its own',
	}),
	...(0,plan_findings/* when */.z)(clusterId === '' && (toDestroy.isActive || toDestroy.data.length > 0), {
		kind: 'destroy-unknown-id',
		problem: "runs or has data, but no member has a readable log with the cluster's ID",
		next: 'stop the member and remove its data manually',
	}),
]);
const sharedDataFindings = (toDestroy) => {
	// A migration to a new unit leaves the old one disabled. That is harmless unless the member has no unit.
	const sharer = toDestroy.dataDirSharers.find(({ isInUse }) => isInUse || toDestroy.unit === '');
	if (sharer === undefined)
		return [];
	return (0,plan_findings/* when */.z)(toDestroy.data.length > 0, {
		kind: 'destroy-shared-data',
		problem: `${(0,src_text/* visibleLine */.P8)(toDestroy.home.dataDir)} is the data directory of ${(0,src_text/* visibleLine */.P8)(sharer.owner)} too`,
		next: 'if that is the cluster you mean, set service-name to its name; if both run the same member, stop and disable one of them',
	});
};
const unlistedMemberFindings = ({ members, destroy }, found, clusterId) => {
	// A listed member counts as found if its peer URL is on one of the hosts. `ranOnHost` alone would miss
	// hosts whose data has no readable ID, and it matches by address only members without a name.
	const urls = [
		...members.map(({ peerUrl }) => peerUrl),
		...found.flatMap(({ home }) => home.peerUrls.split(',')),
	];
	const hostnames = urls.map(cluster_member/* urlHostname */.ry);
	// The list of a stopped member may be out of date.
	const running = found.filter((one) => one.isActive && one.members.length > 0);
	const memberList = (running.length > 0 ? running : found).flatMap((one) => one.members);
	const emptyHosts = found
		.filter(({ data }) => data.length === 0)
		.map(({ member, recordedClusterId, addresses }) => ({
		member: members.find(({ name }) => name === member),
		hasRecordOfName: recordedClusterId === clusterId, // A record of this cluster shows that it ran here.
		addresses,
	}));
	return [...new Map(memberList.map((row) => [row.id, row])).values()]
		.filter(({ id }) => !found.some(({ memberId }) => memberId === id))
		.filter(({ peerUrls }) => !peerUrls.some((url) => hostnames.includes((0,cluster_member/* urlHostname */.ry)(url))))
		.filter((row) => !isInGoneMembers(destroy?.gone ?? [], row) &&
		!emptyHosts.some((host) => ranOnHost(host, row, memberList)))
		.map((row) => ({
		kind: 'destroy-unlisted',
		about: { kind: 'listed-member', row },
		problem: 'is a member, but is not in hosts',
		next: `add it to hosts; ${goneMembersAdvice(members, row)}`,
	}));
};
const dependentWarnings = ({ member, home, wantedBy: wantingUnits }) => wantingUnits.map((unit) => (0,message/* ofMember */.mB)(member, `${(0,src_text/* visibleLine */.P8)(unit)} wants ${home.serviceName}.service, and will not be able to start it`));
const generalDestroyNotes = (clusterId, confirm) => [
	'snapshots, certificates, releases and the service user stay on the hosts',
	...(0,plan_findings/* when */.z)(confirm === '', clusterId === '' ? 'no host has data, so confirm accepts any ID' : `destroy needs confirm: ${clusterId}`),
];
const destroyNotesForHost = (toDestroy, willDelete) => {
	if (toDestroy === undefined)
		return ['no service of this cluster was found, so nothing is changed there'];
	const remaining = toDestroy.oldData.filter((path) => !willDelete(path));
	return [
		...(0,plan_findings/* when */.z)(remaining.length > 0, `old data from earlier runs stays, and only rm -r deletes it afterwards: ${listPaths(remaining)}`),
		...(toDestroy.unit !== '' && !toDestroy.isOurUnit
			? [
				`${toDestroy.unit} belongs to another tool and stays; remove it before deploy bootstraps a new cluster there`,
				`the drop-in etcd-deploy-destroyed.conf keeps ${toDestroy.home.serviceName}.service from starting; restore and deploy remove it, but another tool does not`,
			]
			: []),
		...(0,plan_findings/* when */.z)(toDestroy.keepsDropIn, 'the drop-in zz-etcd-deploy.conf stays, so that a restore finds the release and the TLS settings that this action gave it; remove it before a new cluster is set up there'),
	];
};

;// CONCATENATED MODULE: ./src/plan/data/old-data-paths.ts




const directoriesWithOldData = ({ dataDir, logDir, }) => [
	`${dataDir}/member`,
	`${dataDir}/member/wal`,
	...(0,plan_findings/* when */.z)(logDir !== '', logDir),
];
const directoriesOfEtcd = (etcd) => {
	// The directories of a container count too, as they often have the same paths on its host.
	const paths = serviceAndDirectoriesOf('', { ...etcd, serviceName: etcd.serviceName ?? etcd.owner });
	return 'problem' in paths ? [] : directoriesWithOldData(paths);
};
const oldDataLocations = (layout, own, etcds) => {
	const serviceName = own?.serviceName ?? layout.serviceName;
	const isOwn = (etcd) => own !== undefined && etcd.serviceName === serviceName;
	const ownDirs = etcds.filter(isOwn).flatMap(directoriesOfEtcd);
	// A migration to a new unit leaves the member's former unit disabled.
	const isFormerUnit = (etcd) => etcd.enabled === false && !etcd.running && ownDirs.includes(directoriesOfEtcd(etcd)[0] ?? '');
	const others = etcds.filter((etcd) => !isOwn(etcd) && (0,found_start/* startSettings */.Y_)(etcd) && !isFormerUnit(etcd));
	const inInputs = others.length > 0 ? [] : directoriesWithOldData({ ...layout, logDir: (0,cluster_paths/* walDirFlag */.iE)(layout) });
	return { serviceName, dirs: [...ownDirs, ...inInputs], otherServiceDirs: others.flatMap(directoriesOfEtcd) };
};

var choose_cluster = __webpack_require__(51394);
var search = __webpack_require__(47434);
;// CONCATENATED MODULE: ./src/run/locate/old-data.ts










const findOldData = async (run, sessions, dataDirs = []) => {
	const { ci, signal, startedAt } = run;
	const [desired, { explicitLayout }] = [(0,request/* withLayouts */.E)(run.desired), run.inputs];
	const warn = (error) => {
		signal.throwIfAborted();
		ci.warning((0,src_failure/* errorSentence */.O8)(error));
		return [];
	};
	const searches = (0,cluster_desired/* stayingAndLeavingMembers */.KB)(desired).map(async (member) => {
		const session = sessions.find((one) => one.member === member.name);
		if (session === undefined)
			return [];
		const { etcds: present, destroyed } = await (0,search/* searchHost */.r0)(session, member, { withDestroyed: true });
		// The cluster is chosen among `etcds`: the present ones, plus each destroyed one whose service name has
		// not been reused. `allEtcds` has every destroyed one, to tell which directories belong to other
		// services.
		const etcds = withDestroyedEtcds(present, destroyed);
		return { member, session, etcds, allEtcds: [...present, ...destroyed] };
	});
	const hosts = (await Promise.all(searches.map((search) => search.catch(warn)))).flat();
	const choice = (0,choose_cluster/* chooseCluster */.mV)(hosts, explicitLayout, 'running or stopped');
	if (choice.kind === 'several')
		ci.warning(`no old data is listed: ${choice.facts.what}; ${choice.facts.next}`);
	const listings = hosts.map(async ({ session, etcds, allEtcds }, index) => {
		// If no etcd matches the inputs, the host's address may have changed. Then select the etcd with the
		// requested service name, unless the inputs identify the cluster by a port.
		const maySelectByName = choice.kind === 'none' && (explicitLayout.peerPort ?? explicitLayout.clientPort) === undefined;
		const named = etcds.find(({ serviceName }) => maySelectByName && serviceName === desired.layout.serviceName);
		const selected = choice.kind === 'found' ? choice.etcds[index] : named;
		const { serviceName, otherServiceDirs, dirs } = oldDataLocations(desired.layout, selected, allEtcds);
		const listed = await listOldData(session, { serviceName, directories: [...dirs, ...dataDirs] });
		// Data is shared if another service has used the path that the directory had before it was renamed.
		const found = listed.map((one) => otherServiceDirs.includes((0,old_data/* formerPath */.n2)(one.path)) ? { ...one, isShared: true } : one);
		// Only old data of the service that the run has locked may be deleted.
		const isLocked = serviceName === (session.discovery?.serviceName ?? desired.layout.serviceName);
		return { member: session.member, serviceName, isLocked, found };
	});
	const results = (await Promise.all(listings.map((listing) => listing.catch(warn)))).flat();
	return {
		found: results.flatMap(({ found }) => found).sort((a, b) => Date.parse(b.time) - Date.parse(a.time)),
		// By member, the service whose old data this run may delete.
		services: Object.fromEntries(results.filter((one) => one.isLocked).map((one) => [one.member, one.serviceName])),
		unread: desired.members.flatMap(({ name }) => results.some(({ member }) => member === name) ? [] : name),
		now: startedAt.toISOString(),
	};
};
const withRequestedDirectories = (run) => {
	const { serviceName } = (0,request/* withLayouts */.E)(run.desired).layout;
	return (0,run_run/* withDesired */.Be)(run, { ...run.desired, layout: { ...run.inputs.request.requestedLayout, serviceName } });
};

var run_observation = __webpack_require__(14975);
var run_sessions = __webpack_require__(62853);
;// CONCATENATED MODULE: ./src/run/backup/comparison.ts




const withComparison = (observed, provider, compared) => {
	const { divergence } = compared;
	const cluster = { ...observed, ...(divergence && { divergence }) };
	const [member = provider] = (divergence && (0,backup/* agreeingMajority */.I_)(cluster)) ?? [];
	return { cluster, source: comparisonOfSource(member, compared) };
};
const failIfDiverged = ({ progress: { snapshot } }, cluster) => {
	if (cluster?.divergence === undefined)
		return;
	throw new src_failure/* Failure */.HR({
		what: divergence/* DIVERGED */.TL,
		why: (0,divergence/* describeDivergence */.SB)(cluster.divergence),
		...(snapshot
			? {
				state: `the snapshot of ${snapshot.member}, which agrees with the majority, was kept as ${snapshot.path || snapshot.copy}`,
			}
			: src_failure/* NOTHING_CHANGED */.Dh),
		...divergence/* DIVERGED_STEP */.oJ,
		kinds: ['data-diverged'],
	});
};

var external_node_fs_ = __webpack_require__(73024);
var external_node_os_ = __webpack_require__(48161);
var external_node_stream_promises_ = __webpack_require__(46466);
var byte_order = __webpack_require__(42801);
var health_probe = __webpack_require__(34737);
var health_advice = __webpack_require__(16888);
var health_verdict = __webpack_require__(10415);
var alarms = __webpack_require__(86439);
var snapshot_host = __webpack_require__(5878);
;// CONCATENATED MODULE: ./src/plan/data/backup-endpoints.ts











const evaluateEndpoints = (answers, clusterId) => {
	const health = (0,evaluate/* evaluateAnswers */.l6)(answers, { members: undefined, maxLatencyMs: undefined, clusterId });
	const endpoints = health.endpoints.map((one) => ({ ...one, name: one.name || one.endpoint }));
	const statuses = answers.endpoints.flatMap(({ status }, index) => {
		if (!status.ok)
			return [];
		const { version, storageVersion, dbSize, revision } = status.value;
		const { name, isLeader } = endpoints[index];
		return { member: name, version, storageVersion, isLeader, dbSize, revision };
	});
	const { members, alarms } = health;
	return {
		verdict: { ...health, endpoints },
		cluster: { clusterId: health.clusterId, members, statuses, ...(alarms && { alarms }) },
	};
};
const endpointsWithData = ({ verdict, cluster }) => {
	const agreeing = (0,backup/* agreeingMajority */.I_)(cluster);
	return verdict.endpoints.filter(({ name, down, version, isLearner }) => !down && version !== '' && !isLearner && (agreeing?.includes(name) ?? true));
};
const sourceEndpoint = (observed) => (0,snapshot_host/* followersFirst */.mN)(endpointsWithData(observed))[0];
const planBackupFromEndpoints = (observed, directory) => {
	const { verdict, cluster } = observed;
	const agreeing = (0,backup/* agreeingMajority */.I_)(cluster);
	const diverged = agreeing ? undefined : (0,blocked/* refusalOfDivergence */.SM)({ hosts: [], links: [], cluster });
	if (diverged !== undefined)
		return diverged;
	const source = sourceEndpoint(observed);
	const findings = endpointFindings(observed, source !== undefined);
	if (source === undefined || findings.length > 0)
		return (0,blocked/* blocked */.Z5)('no snapshot can be taken', { findings });
	const reason = source.isLeader ? 'no other endpoint is healthy' : 'it is a follower';
	const warnings = [
		...verdict.endpoints.flatMap(({ endpoint, down, error }) => down ? `${endpoint} does not answer: ${error}` : []),
		...(cluster.alarms ?? []).map((alarm) => `the cluster has raised ${(0,status_alarms/* describeAlarm */.Dd)(alarm)}`),
		...(0,backup/* divergenceWarnings */.I)(cluster, agreeing ?? []),
		...(0,backup/* restoreReleaseWarnings */.pb)(source.version),
	];
	return {
		kind: 'ready',
		stages: [{ kind: 'snapshot', items: [{ member: source.name, reason }] }],
		summary: `stream a snapshot of ${(0,cluster_observed/* clusterNamed */.Q)(cluster.clusterId)} from ${(0,health_verdict/* describeEndpoint */.N2)(source)} to ${directory} on this machine`,
		units: [],
		clusterId: cluster.clusterId,
		notes: [
			...(0,backup/* comparisonNotes */.$r)(observed, source.name),
			'no copy stays on a host, and no older snapshot is deleted',
		],
		...(warnings.length > 0 && { warnings }),
	};
};
const endpointFindings = ({ verdict, cluster, denial }, hasSource) => {
	const finding = (kind, problem, next = '') => ({
		kind,
		about: plan_plan/* ABOUT_CLUSTER */.Dw,
		problem,
		next,
	});
	const advice = (0,health_advice/* healthAdvice */.z8)(verdict, { queriedFrom: 'runner' });
	return [
		...verdict.problems.flatMap(({ kind, text }) => {
			if (kind === 'cluster')
				return finding(kind, text, 'list the endpoints of one cluster, and check expect-cluster-id');
			return hasSource || kind === 'alarm' ? [] : finding(kind, text, advice);
		}),
		...(0,alarms/* alarmFindings */.u)({
			...cluster,
			alarms: cluster.alarms?.filter(({ alarm }) => alarm === 'CORRUPT') ?? [],
		}),
		...(denial === undefined
			? []
			: [
				finding('authentication', `gives a snapshot only to a user with the role root (${denial})`, (0,answers/* adviceOnAuthenticationError */.Y4)(denial)),
			]),
	];
};

;// CONCATENATED MODULE: ./src/runner/unpack-errors.ts


const ZLIB_DAMAGE = ['Z_DATA_ERROR', 'Z_BUF_ERROR'];
const DAMAGE = {
	age: /^(?:invalid (?:tag|header|stanza|non-ASCII|ciphertext)|final chunk is empty|stream ended)/,
	tar: /^(?:Unexpected end of data|Invalid tar header\. Maybe)/,
	zip: /signature|^(?:not enough|too many) bytes|^unexpected EOF/,
	// XZ_DATA_ERROR and XZ_BUF_ERROR in `enum xz_ret` (XZ Embedded, xz.h).
	xz: /error code [78]$/,
	zstd: /^(?:invalid (?:zstd data|block type)|FSE accuracy|match distance|unexpected EOF)/,
};
const XZ_LIMITS = new Map([
	['get_next_output failed with error code 4', 'its dictionary is larger than 64 MiB'],
	['get_next_output failed with error code 6', 'its filter or integrity check is not supported'],
]);
const explainUnpackError = (packing, error) => {
	const failed = `it cannot be ${packing === 'age' ? 'decrypted' : `unpacked as ${packing}`}`;
	const byHand = packing === 'age' ? 'decrypt it first with age --decrypt' : snapshot_file/* UNPACK_FIRST_ADVICE */.fs;
	const next = `the file may be intact, so ${byHand}`;
	const reason = (0,src_failure/* errorClause */.Y7)(error);
	if (error instanceof TypeError || error instanceof ReferenceError)
		return { why: `${failed} because of a bug in etcd-deploy (${error.name}: ${reason})`, next };
	const code = error instanceof Error && 'code' in error ? String(error.code) : '';
	return ZLIB_DAMAGE.includes(code) || DAMAGE[packing]?.test(reason)
		? { why: `${failed}, because it is cut off or altered`, next: snapshot_file/* ANOTHER_COPY */.YP }
		: { why: `${failed} (${XZ_LIMITS.get(reason) ?? reason})`, next };
};

var external_node_stream_ = __webpack_require__(57075);
var web_ = __webpack_require__(37830);
var external_node_zlib_ = __webpack_require__(38522);
;// CONCATENATED MODULE: ./src/runner/zstd-frames.ts
const MAGIC = 0xfd2fb528;
const SKIPPABLE_MAGIC = 0x184d2a50;
const [SINGLE_SEGMENT, HAS_CHECKSUM] = [0x20, 0x04];
const RLE_BLOCK = 1;
function* readNumber(size) {
	return (yield { read: size }).reduceRight((sum, byte) => sum * 256 + byte, 0);
}
function* readFrameHeader(flags) {
	const isSingleSegment = (flags & SINGLE_SEGMENT) !== 0;
	const window = yield* readNumber(isSingleSegment ? 0 : 1);
	const dictionary = yield* readNumber([0, 1, 2, 4][flags & 3]);
	const sizeBytes = [isSingleSegment ? 1 : 0, 2, 4, 8][flags >> 6];
	const contentSize = (yield* readNumber(sizeBytes)) + (sizeBytes === 2 ? 256 : 0);
	const [exponent, mantissa] = [window >> 3, window & 7];
	return {
		windowBytes: isSingleSegment ? contentSize : 2 ** (10 + exponent) * (1 + mantissa / 8),
		needsDictionary: dictionary !== 0,
	};
}
function* skipBlocks() {
	for (let isLast = false; !isLast;) {
		const header = yield* readNumber(3);
		isLast = (header & 1) !== 0;
		yield { skip: ((header >> 1) & 3) === RLE_BLOCK ? 1 : header >> 3, read: 0 };
	}
}
function* readFrames(onFrame) {
	for (;;) {
		const magic = yield* readNumber(4);
		if (magic === MAGIC) {
			const flags = yield* readNumber(1);
			onFrame(yield* readFrameHeader(flags));
			yield* skipBlocks();
			if (flags & HAS_CHECKSUM)
				yield { read: 4 };
		}
		else if ((magic & ~0xf) === SKIPPABLE_MAGIC)
			yield { skip: yield* readNumber(4), read: 0 };
		else
			return;
	}
}
const zstdFrameScanner = (onFrame) => {
	const parser = readFrames(onFrame);
	let request = parser.next();
	let pending = Buffer.alloc(0);
	let offset = 0;
	return (chunk) => {
		if (request.done)
			return;
		const bytes = Buffer.concat([pending, chunk]);
		while (!request.done && offset + request.value.read <= bytes.length) {
			const end = offset + request.value.read;
			request = parser.next(bytes.subarray(offset, end));
			offset = end + (request.value?.skip ?? 0);
		}
		pending = bytes.subarray(offset);
		offset = Math.max(0, offset - bytes.length);
	};
};

;// CONCATENATED MODULE: ./src/runner/unpack.ts







class Unsupported extends Error {
	problem;
	constructor(problem) {
		super(problem.why);
		this.problem = problem;
	}
}
const CHUNK_BYTES = 256 * 1024;
const MIB = 1024 * 1024;
const decodedContent = (outer, decode, name = outer.name) => ({
	name,
	async *read() {
		const source = outer.read();
		try {
			yield* decode(source);
		}
		finally {
			await source.return(undefined);
		}
	},
});
const asWebStream = (source) => new web_.ReadableStream({
	pull: async (controller) => {
		const chunk = await source.next();
		if (chunk.done)
			controller.close();
		else
			controller.enqueue(chunk.value);
	},
});
const zlibDecompressor = (create) => async function* (source) {
	const transform = create({ chunkSize: CHUNK_BYTES });
	// The reader gets every error, so the callback has nothing to do.
	yield* (0,external_node_stream_.pipeline)(source, transform, () => undefined);
};
const XZ_BOUNDARY = Buffer.from('YZ\xfd7zXZ\0', 'latin1');
async function* singleXzStream(source) {
	let previous = new Uint8Array();
	for await (const chunk of source) {
		if (Buffer.concat([previous.subarray(-XZ_BOUNDARY.length), chunk]).includes(XZ_BOUNDARY))
			throw new Unsupported({ why: 'it consists of several xz streams', next: snapshot_file/* UNPACK_FIRST_ADVICE */.fs });
		// One chunk is held back, because a boundary may start at its end.
		if (previous.length > 0)
			yield previous;
		previous = chunk;
	}
	yield previous;
}
async function* decompressXz(source) {
	const { XzReadableStream } = await __webpack_require__.e(/* import() */ 642).then(__webpack_require__.t.bind(__webpack_require__, 36642, 23));
	const stream = new XzReadableStream(asWebStream(singleXzStream(source)));
	try {
		yield* stream.values({ preventCancel: true });
	}
	finally {
		// The library throws if it is cancelled after it has decoded its last chunk.
		await stream.cancel().catch(() => undefined);
	}
}
const MAX_ZSTD_WINDOW = 32 * MIB;
const ZSTD_PIECE_BYTES = 1024;
const requireSupportedFrame = ({ windowBytes, needsDictionary }) => {
	if (windowBytes > MAX_ZSTD_WINDOW)
		throw new Unsupported({
			why: 'it is compressed with zstd and a window above 32 MiB',
			next: snapshot_file/* UNPACK_FIRST_ADVICE */.fs,
		});
	if (needsDictionary)
		throw new Unsupported({ why: 'it is compressed with a zstd dictionary', next: snapshot_file/* UNPACK_FIRST_ADVICE */.fs });
};
async function* decompressZstd(source) {
	const { Decompress } = await __webpack_require__.e(/* import() */ 339).then(__webpack_require__.bind(__webpack_require__, 68339));
	const blocks = [];
	const decoder = new Decompress((block) => void blocks.push(block));
	const scanFrames = zstdFrameScanner(requireSupportedFrame);
	for await (const chunk of source) {
		scanFrames(chunk);
		for (let at = 0; at < chunk.length; at += ZSTD_PIECE_BYTES) {
			decoder.push(chunk.subarray(at, at + ZSTD_PIECE_BYTES));
			if (blocks.length > 0)
				yield* blocks.splice(0);
		}
	}
	decoder.push(new Uint8Array(), true);
	yield* blocks;
}
const MAX_ENTRIES = 1000;
const SHOWN_NAMES = 5;
const tooManyEntriesError = () => new Unsupported({
	why: `it is an archive with more than ${MAX_ENTRIES} entries`,
	next: snapshot_file/* UNPACK_FIRST_ADVICE */.fs,
});
const BOLT_PAGE_BYTES = 4096;
const NEVER_A_SNAPSHOT = /^(?:\.|[\da-f]{16}-[\da-f]{16}\.(?:snap|wal)$|[01]\.tmp$)/;
const pickSnapshot = (all) => {
	const files = all.filter(({ name }) => !NEVER_A_SNAPSHOT.test(external_node_path_.posix.basename(name)));
	const likely = files.filter(({ name, size }) => (0,snapshot_file/* hasDigestBySize */.hr)(size, BOLT_PAGE_BYTES) || /\.(?:db|age|gz|zst|xz|zip)$/.test(name));
	const candidates = likely.length > 0 ? likely : files;
	if (candidates.length === 1)
		return candidates[0];
	const names = candidates.slice(0, SHOWN_NAMES).map(({ name }) => name);
	const listed = `${names.join(', ')}${candidates.length > SHOWN_NAMES ? ', ...' : ''}`;
	throw new Unsupported({
		why: `it is an archive with ${(0,src_text/* count */.U9)(candidates.length, 'file')} that could be the snapshot${listed && ` (${listed})`}`,
		next: snapshot_file/* UNPACK_FIRST_ADVICE */.fs,
	});
};
async function* tarEntries(source) {
	const { extract } = await __webpack_require__.e(/* import() */ 118).then(__webpack_require__.t.bind(__webpack_require__, 56118, 19));
	const entries = extract();
	(0,external_node_stream_.pipeline)(external_node_stream_.Readable.from(source), entries, () => undefined);
	yield* entries;
}
const snapshotInTar = async (archive) => {
	const files = [];
	const listing = archive.read();
	let entries = 0;
	try {
		for await (const entry of tarEntries(listing)) {
			const { type, name, size = 0 } = entry.header;
			if (type === 'file')
				files.push({ name, size, index: entries });
			if (++entries > MAX_ENTRIES)
				throw tooManyEntriesError();
			entry.resume();
		}
	}
	finally {
		await listing.return(undefined);
	}
	const { name, index } = pickSnapshot(files);
	async function* readEntry(source) {
		let skipped = 0;
		for await (const entry of tarEntries(source)) {
			if (skipped++ === index)
				return yield* entry;
			entry.resume();
		}
	}
	return decodedContent(archive, readEntry, name);
};
async function* byteRange(source, start, end) {
	let at = 0;
	for await (const chunk of source) {
		if (at + chunk.length > start)
			yield chunk.subarray(Math.max(0, start - at), end - at);
		if ((at += chunk.length) >= end)
			return;
	}
}
const snapshotInZip = async (archive) => {
	const { default: yauzl } = await __webpack_require__.e(/* import() */ 663).then(__webpack_require__.t.bind(__webpack_require__, 20663, 19));
	let [size, tail] = [0, Buffer.alloc(0)];
	for await (const chunk of archive.read()) {
		size += chunk.length;
		tail = Buffer.concat([tail.subarray(-MIB), chunk]);
	}
	const tailStart = size - tail.length;
	const reader = Object.assign(new (class extends yauzl.RandomAccessReader {
	})(), {
		_readStreamForRange: (start, end) => external_node_stream_.Readable.from(start >= tailStart
			? [tail.subarray(start - tailStart, end - tailStart)]
			: byteRange(archive.read(), start, end), { objectMode: false }),
	});
	const zip = await yauzl.fromRandomAccessReaderPromise(reader, size, { autoClose: false });
	if (zip.entryCount > MAX_ENTRIES)
		throw tooManyEntriesError();
	const files = [];
	for await (const entry of zip.eachEntry())
		if (!entry.fileName.endsWith('/'))
			files.push({ name: entry.fileName, size: entry.uncompressedSize, entry });
	const { name, entry } = pickSnapshot(files);
	if (!entry.canDecodeFileData())
		throw new Unsupported({
			why: 'it is a zip archive with a password or an unusual compression',
			next: snapshot_file/* UNPACK_FIRST_ADVICE */.fs,
		});
	return {
		name,
		async *read() {
			yield* await zip.openReadStreamPromise(entry);
		},
	};
};
const UNPACKERS = {
	gzip: (content) => decodedContent(content, zlibDecompressor(external_node_zlib_.createGunzip)),
	zlib: (content) => decodedContent(content, zlibDecompressor(external_node_zlib_.createInflate)),
	xz: (content) => decodedContent(content, decompressXz),
	zstd: (content) => decodedContent(content, decompressZstd),
	tar: snapshotInTar,
	zip: snapshotInZip,
};

;// CONCATENATED MODULE: ./src/runner/snapshot-file.ts








const MAX_LAYERS = 4;
const unusableSnapshotFailure = (path, problem) => new src_failure/* Failure */.HR({ what: `cannot restore from ${path}`, ...problem });
const unreadableSnapshotFailure = (path, error) => unusableSnapshotFailure(path, {
	why: (0,src_failure/* errorClause */.Y7)(error),
	next: 'make it readable for the user who runs this',
});
const findSnapshotFiles = async (path, isBackup) => {
	const fail = (error) => Promise.reject(unreadableSnapshotFailure(path, error));
	const found = await (0,external_node_fs_promises_.stat)(path).catch(fail);
	if (found.isFile())
		return [path];
	if (!found.isDirectory())
		throw unusableSnapshotFailure(path, {
			why: 'it is a pipe or a device',
			next: 'save the snapshot in a file',
		});
	const names = (await (0,external_node_fs_promises_.readdir)(path).catch(fail)).filter((name) => !name.startsWith('.'));
	if (names.length === 1)
		return findSnapshotFiles((0,external_node_path_.join)(path, names[0]), isBackup);
	const backups = names.filter(isBackup);
	if (backups.length > 0)
		return backups.map((name) => (0,external_node_path_.join)(path, name));
	throw unusableSnapshotFailure(path, {
		why: `it is a directory with ${(0,src_text/* count */.U9)(names.length, 'entry', 'entries')}, and no file has the name that backup gives`,
		next: 'give the path of one snapshot',
	});
};
async function* readChunks({ path, signal }) {
	try {
		yield* (0,external_node_fs_.createReadStream)(path, { highWaterMark: CHUNK_BYTES, signal });
	}
	catch (error) {
		signal.throwIfAborted();
		throw unreadableSnapshotFailure(path, error);
	}
}
const readLeadingBytes = async ({ read }) => {
	let head = Buffer.alloc(0);
	for await (const chunk of read())
		if ((head = Buffer.concat([head, chunk])).length >= snapshot_file/* HEAD_BYTES */.Lq)
			break;
	return head.subarray(0, snapshot_file/* HEAD_BYTES */.Lq);
};
const decryptWithAge = (content, identities) => {
	const next = 'set snapshot-identity to the identity of a recipient in snapshot-encrypt-to';
	if (identities.length === 0)
		throw new Unsupported({ why: 'it is encrypted with age', next });
	return decodedContent(content, async function* (source) {
		const { Decrypter } = await __webpack_require__.e(/* import() */ 689).then(__webpack_require__.bind(__webpack_require__, 10689));
		const decrypter = new Decrypter();
		for (const identity of identities)
			decrypter.addIdentity(identity);
		yield* await decrypter.decrypt(asWebStream(source)).catch((error) => {
			if (!(0,src_failure/* errorClause */.Y7)(error).startsWith('no identity matched'))
				throw error;
			throw new Unsupported({ why: 'it is encrypted for another key than snapshot-identity', next });
		});
	});
};
const decryptOrUnpackOnce = async (content, packing, file) => {
	const explain = (error) => {
		if (error instanceof src_failure/* Failure */.HR || file.signal.aborted)
			return error;
		if (error instanceof Unsupported)
			return unusableSnapshotFailure(file.path, error.problem);
		return unusableSnapshotFailure(file.path, explainUnpackError(packing, error));
	};
	try {
		const inner = packing === 'age' ? decryptWithAge(content, file.identities) : await UNPACKERS[packing](content);
		return decodedContent(inner, async function* (source) {
			try {
				yield* source;
			}
			catch (error) {
				throw explain(error);
			}
		});
	}
	catch (error) {
		throw explain(error);
	}
};
const openSnapshotFile = async (file) => {
	let content = { name: file.path, read: () => readChunks(file) };
	for (const layers = [];;) {
		const head = await readLeadingBytes(content);
		const packing = (0,snapshot_file/* packingOf */.bp)(head);
		if (packing === undefined)
			return { ...content, name: (0,external_node_path_.basename)(content.name), facts: await (0,snapshot_file/* scanSnapshot */.S8)(head, content.read()) };
		// The xz library decodes one stream at a time, so nested xz would deadlock.
		if (layers.length === MAX_LAYERS || (packing === 'xz' && layers.includes('xz'))) {
			const why = `it is still ${(0,snapshot_file/* describePacking */.PA)(packing)} after ${layers.join(', ')} were taken off`;
			throw unusableSnapshotFailure(file.path, { why, next: snapshot_file/* UNPACK_FIRST_ADVICE */.fs });
		}
		content = await decryptOrUnpackOnce(content, packing, file);
		layers.push(packing);
	}
};

var refused_digest = __webpack_require__(57732);
var expected_plan = __webpack_require__(12346);
;// CONCATENATED MODULE: ./src/run/deploy/show-plan.ts





const showPlan = (run, observed, plan) => run.group('Plan', () => {
	const desired = (0,request/* withLayouts */.E)(run.desired);
	const target = { ...desired, laterTargets: [], isFinal: true };
	const digest = (0,decide/* publishPlan */.JL)(run, observed, { plan, target, logLines: [] });
	run.progress.recorded = undefined;
	if (plan.kind === 'blocked')
		throw (0,blocked/* blockedFailure */.Lg)(plan);
	const approved = (0,expected_plan/* approvedPlan */.XB)(run, observed, { plan, target });
	if (!approved)
		throw (0,refused_digest/* refusedDigestFailure */.r)(plan, digest, desired);
	return Promise.resolve(approved);
});

var runner_tools = __webpack_require__(63840);
;// CONCATENATED MODULE: ./src/run/backup/from-runner.ts































const backupFromRunner = (run) => (0,runner_tools/* withRunnerTools */.cS)(run, async (tools) => {
	const { mode, snapshot } = run.desired;
	const readSnapshot = await (0,runner_tools/* findSnapshotReader */.nD)(run);
	const inspected = await run.group('Inspect the endpoints', () => (0,abort/* untilAborted */.Eu)(observeEndpoints(run, tools.etcdctl), run.signal));
	const observed = { hosts: [], links: [], cluster: inspected.cluster };
	await showPlan(run, observed, planBackupFromEndpoints(inspected, snapshot.download));
	const source = sourceEndpoint(inspected);
	await run.group('Check the space on this machine', () => requireSpaceFor(run, tools.tempDir, source.dbSize));
	if (mode === 'plan')
		return failIfDiverged(run, inspected.cluster);
	const { cluster } = await backUpMajority(run, { ...tools, readSnapshot }, inspected);
	failIfDiverged(run, cluster);
});
const backUpMajority = async (run, tools, inspected) => {
	const source = sourceEndpoint(inspected);
	const compared = await withUnlinkedFile(tools.tempDir, async (path) => {
		const saved = await run.group('Take the snapshot', () => streamSnapshot(run, { ...tools, path }, inspected, source));
		const result = inspected.source
			? inspected
			: await run.group("Compare the members' data", () => withAllKeysCompared(run, tools.etcdctl, inspected, path));
		if (endpointsWithData(result).includes(source) && planBackupFromEndpoints(result, '').kind === 'ready')
			await run.group('Store the snapshot', () => keepSnapshot(run, path, result, { ...saved, source }));
		return result;
	});
	if (run.progress.snapshot)
		return compared;
	const observed = { hosts: [], links: [], cluster: compared.cluster };
	await showPlan(run, observed, planBackupFromEndpoints(compared, run.desired.snapshot.download));
	return backUpMajority(run, tools, compared);
};
const observeEndpoints = async ({ desired }, etcdctl) => {
	const endpoints = desired.endpoints.map((endpoint) => ({ endpoint, name: '' }));
	const probe = { endpoints, etcdctls: [etcdctl] };
	const answers = await (0,health_probe/* probeHealth */.v_)(probe);
	const first = evaluateEndpoints(answers, desired.health.expectClusterId);
	const { endpoint, name = '' } = sourceEndpoint(first) ?? {};
	if (endpoint === undefined || first.cluster.clusterId === '')
		return first;
	const denial = await (0,query/* probeRootAccess */.z6)(etcdctl, endpoint);
	if (denial !== undefined)
		return { ...first, denial };
	const checked = await (0,observe_data/* checkData */.TG)((0,health_probe/* comparableMembers */.Y7)(probe, answers));
	const { cluster, source } = withComparison(first.cluster, name, checked);
	return { ...first, cluster, ...(checked.keys !== undefined && { source }) };
};
const withAllKeysCompared = async ({ signal }, etcdctl, inspected, path) => {
	const source = sourceEndpoint(inspected);
	const members = endpointsWithData(inspected).map((one) => ({
		name: one.name,
		route: { run: etcdctl, access: { endpoint: one.endpoint } },
		sample: one === source ? (dbSize) => (0,runner_tools/* sampleLocalKeys */.aL)(path, dbSize) : undefined,
	}));
	const options = { voters: (0,answers/* countVoters */.Tu)(inspected.cluster.members), signal };
	const compared = await compareSnapshotSource(source.name, members, options);
	return { ...inspected, ...withComparison(inspected.cluster, source.name, compared) };
};
const NO_FILE = 'no member was touched, and no file was left on this machine';
const requireSpaceFor = (run, dir, size) => (0,host_snapshot/* requireRunnerSpace */.MB)(dir, size).catch((cause) => {
	throw new src_failure/* Failure */.HR({
		what: 'no snapshot can be taken',
		why: (0,src_failure/* errorClause */.Y7)(cause),
		state: NO_FILE,
		next: `free some space in ${run.environment.tempDir}`,
	});
});
const withUnlinkedFile = async (dir, work) => {
	const path = (0,external_node_path_.join)(dir, 'snapshot.db');
	const file = await (0,external_node_fs_promises_.open)(path, 'wx+', 0o600);
	try {
		await (0,external_node_fs_promises_.unlink)(path);
		await (0,external_node_fs_promises_.symlink)(`/proc/${process.pid}/fd/${file.fd}`, `${path}.part`);
		return await work(path);
	}
	finally {
		await Promise.all([file.close(), (0,external_node_fs_promises_.rm)(path, { force: true })]);
	}
};
const streamSnapshot = async (run, { etcdctl, readSnapshot, path }, { cluster }, source) => {
	const { name, endpoint, dbSize, version } = source;
	const fail = (what, why, step = src_failure/* RETRY */.p6) => new src_failure/* Failure */.HR({ what, where: name, why, state: NO_FILE, ...step });
	const valueOrThrow = async (what, pending) => {
		const answer = await (0,abort/* untilAborted */.Eu)(pending, run.signal);
		if (answer.ok)
			return answer.value;
		const failure = fail(what, (0,snapshots/* withoutQuotedRecord */.gy)(answer.reason), (0,answers/* stepOnAuthenticationError */.e2)(answer.reason));
		throw (0,snapshots/* isDamagedSnapshotError */.M2)(answer.reason)
			? failure.withFacts({ next: DAMAGED_ADVICE, kinds: [DAMAGED_KIND] })
			: failure;
	};
	run.activity.set(`receiving the snapshot of ${name}, whose database has ${(0,format/* formatByteProgress */.d9)(dbSize, undefined)}`);
	const save = (0,api_etcdctl/* snapshotSave */.ol)({ endpoint, commandTimeoutMs: (0,cluster_sizes/* timeForBytes */.iR)(dbSize, MIN_SAVE_BYTES_PER_S) }, path);
	await valueOrThrow('cannot save a snapshot', (0,query/* runAndParse */._P)(etcdctl, save, (result) => (0,replies/* toAnswer */.Gl)(result, String)));
	const route = { run: etcdctl, access: { endpoint } };
	const after = await valueOrThrow(NOT_COMPARED, (0,query/* queryEndpoint */._L)(route, query/* STATUS */.XQ));
	if (after.memberId !== source.memberId)
		throw fail(NOT_COMPARED, `another member answers at ${endpoint} now`, {
			next: "list each member's own URL in endpoints",
		});
	run.activity.set('checking the snapshot');
	const { facts } = await openSnapshotFile({ path, identities: [], signal: run.signal });
	const problem = (0,snapshot_file/* snapshotFileProblem */.eV)(facts, false);
	if (problem !== undefined)
		throw fail('the snapshot download is incomplete', problem.why);
	const mismatch = (0,byte_order/* byteOrderMismatch */.h)((0,snapshot_file/* isBigEndianSnapshot */.Ui)(facts), (0,external_node_os_.machine)());
	if (mismatch)
		throw fail('cannot verify the snapshot on this machine', mismatch, {
			next: 'set hosts instead of endpoints',
		});
	const { revision } = await valueOrThrow('the snapshot cannot be read back', (0,query/* runAndParse */._P)(readSnapshot, (0,storage_data/* snapshotStatus */.xL)(version, path), (result) => (0,replies/* toAnswer */.Gl)(result, storage_data/* parseSnapshotStatus */.C7)));
	const before = cluster.statuses.find(({ member }) => member === name).revision;
	const freshness = await checkSnapshotRevision(revision, {
		before,
		after: after.revision,
		isCompacted: () => valueOrThrow(NOT_COMPARED, (0,compare_pages/* hasCompactedTo */.ei)(route, before)),
	});
	if (typeof freshness === 'object')
		throw fail('the snapshot does not match the data of its member', freshness.wrong);
	return { facts, revision, freshness };
};
const keepSnapshot = async (run, path, { cluster, source: comparison }, saved) => {
	const { facts, revision, freshness } = saved;
	const { name, version } = saved.source;
	const copy = await storeSnapshot(run, path, {
		...facts,
		name: (0,storage_data/* snapshotName */.aN)(cluster.clusterId, run.startedAt, revision),
	});
	const comparedWith = comparison?.kind === 'same' ? comparison.members.filter((other) => other !== name) : [];
	const unchecked = [
		...(comparison?.kind === 'unknown'
			? [`its data was not compared with another member (${comparison.reason})`]
			: []),
		...(comparedWith.length === 0 && (0,cluster_version/* compareMinors */.I2)(version, '3.6.0') < 0 ? [NO_TEST_RESTORE] : []),
		...(freshness === 'unsure'
			? [`its revision does not show that it is current, because ${name} has compacted a later deletion`]
			: []),
	];
	run.progress.snapshot = {
		path: '',
		member: name,
		sha256: facts.sha256,
		revision,
		copy,
		comparedWith,
		unchecked,
	};
	run.ci.info(`snapshot of ${name}: ${facts.size} bytes`);
	if (comparison?.kind === 'same')
		run.ci.info(`${name} had the same data as ${comparedWith.join(', ')}${(0,backup/* describeExtent */.EF)(comparison)}`);
	// A single member has nothing to be compared with, so it gets no warning.
	for (const clause of unchecked)
		run.ci[cluster.members.length > 1 ? 'warning' : 'info'](`snapshot of ${name}: ${clause}`);
};
const NOT_COMPARED = 'cannot check the snapshot against the data of its member';
const NO_TEST_RESTORE = 'no test restore showed that etcd can read it (that needs hosts)';
const storeSnapshot = async ({ desired, ci, activity, signal }, path, { name, sha256, size }) => {
	const { download, encryptTo } = desired.snapshot;
	const isEncrypted = encryptTo.length > 0;
	const to = (0,external_node_path_.join)(download, `${name}${isEncrypted ? '.age' : ''}`);
	try {
		await (0,external_node_fs_promises_.mkdir)(download, { recursive: true });
		return await (0,host_snapshot/* storeOnRunner */.Vm)({
			to,
			sha256,
			size,
			encrypt: isEncrypted ? (plain) => (0,runner_files/* encryptStream */.UO)(encryptTo, plain) : undefined,
			warn: (message) => ci.warning(message),
			onProgress: (bytes) => activity.set(`writing ${to}: ${(0,format/* formatByteProgress */.d9)(bytes, size)}`),
		}, 
		// An error destroys the stream, which fails the copy.
		(content) => (0,external_node_stream_promises_.pipeline)((0,external_node_fs_.createReadStream)(path), content, { signal }).catch(() => undefined));
	}
	catch (cause) {
		signal.throwIfAborted();
		const next = 'free some space on this machine, or set snapshot-download to another directory';
		throw new src_failure/* Failure */.HR({ what: `cannot write ${to}`, why: (0,src_failure/* errorClause */.Y7)(cause), state: NO_FILE, next, cause });
	}
};

var backup_snapshots = __webpack_require__(38941);
;// CONCATENATED MODULE: ./src/run/backup/backup.ts


















const decideBackup = async (run, sites) => {
	const { members, snapshot, ...desired } = run.desired;
	const reached = members.filter(({ name }) => sites.some(({ member }) => member === name));
	// The input `snapshot` only applies to changes. A backup always takes one.
	const always = { ...snapshot, when: 'always' };
	const runOnReached = (0,run_run/* withDesired */.Be)(run, { ...desired, members: reached, snapshot: always });
	const hostsAndCluster = await (0,run_observation/* observeHosts */.Aq)(runOnReached, sites);
	return run.group('Plan', async () => {
		// The stored snapshots decide which member provides the next one.
		const snapshots = await (0,backup_snapshots/* snapshotsForPlan */.al)(run, sites);
		const [compared, oldData] = await Promise.all([
			withSourceCompared(run, sites, { ...hostsAndCluster, snapshots }),
			desired.removeOldDataMs === undefined ? undefined : findOldData(withRequestedDirectories(run), sites),
		]);
		const observed = { ...compared, ...(oldData && { oldData }) };
		return { observed, ...(0,decide/* decideNextStep */.Ay)(run, observed) };
	});
};
const withSourceCompared = async (run, sites, observed) => {
	const { desired } = run;
	const { cluster } = observed;
	const plan = (0,make_plan/* makePlan */.Cs)((0,request/* withLayouts */.E)(desired), observed, { now: run.startedAt });
	const [name] = plan.kind === 'ready' ? (0,stage/* membersIn */.Jp)(plan.stages, 'snapshot') : [];
	const reached = desired.members.flatMap((member) => sites.filter((site) => site.member === member.name).map((site) => ({ member, site })));
	const provider = reached.find(({ member }) => member.name === name);
	if (cluster === undefined || provider === undefined)
		return observed;
	const earlier = (0,observe_data/* observedComparison */.KQ)(observed);
	if (earlier?.keys !== undefined)
		return { ...observed, ...withComparison(cluster, provider.member.name, earlier) };
	const agreeing = (0,backup/* agreeingMajority */.I_)(cluster);
	const members = [
		...reached.map(({ member, site }) => (0,observe_data/* dataSourceOn */.ZO)(site, member)),
		...unreachedMembers(cluster, reached.map(({ member }) => member), provider.site),
	].filter((member) => agreeing?.includes(member.name) ?? true);
	const options = { voters: (0,answers/* countVoters */.Tu)(cluster.members), signal: run.signal };
	const compared = await compareSnapshotSource(provider.member.name, members, options);
	return { ...observed, ...withComparison(cluster, provider.member.name, compared) };
};
const showBackupPlan = (initialRun) => initialRun.desired.endpoints.length > 0
	? backupFromRunner(initialRun)
	: (0,run_sessions/* withLocatedMembers */.uA)(initialRun, async (run, sites) => {
		const { observed } = await decideBackup(run, sites);
		failIfDiverged(run, observed.cluster);
	});
const backup_backup = (initialRun) => initialRun.desired.endpoints.length > 0
	? backupFromRunner(initialRun)
	: (0,run_sessions/* withLocatedMembers */.uA)(initialRun, async (run, sites, cleanupSites) => {
		const { observed, plan } = await decideBackup(run, sites);
		const hosts = { observed, sites, cleanupSites, rolledBack: [], unchangedState: src_failure/* NOTHING_CHANGED */.Dh };
		await applyStages('backup', plan.stages, createApplyContext(run, plan, hosts));
		failIfDiverged(run, observed.cluster);
	});

var report_snapshots = __webpack_require__(59171);
;// CONCATENATED MODULE: ./src/run/backup/list.ts




const listSnapshotsAndOldData = (run) => (0,run_sessions/* withReachableHosts */.ZV)(run, async (sessions) => {
	// A pipe gets one line for each row, so that it can be searched.
	const width = process.stdout.isTTY ? process.stdout.columns || undefined : Infinity;
	const found = await run.group('List the snapshots', () => (0,backup_snapshots/* collectSnapshots */.Iq)(run, (0,backup_snapshots/* startSnapshotLists */.Al)(run, sessions)));
	for (const line of (0,report_snapshots/* snapshotLines */.kR)(found, width))
		run.ci.info(line);
	const { found: oldData } = await run.group('List the old data', () => findOldData(run, sessions));
	run.progress.oldData = oldData;
	for (const line of (0,report_snapshots/* oldDataLines */.HH)(oldData, width))
		run.ci.info(line);
});

var deploy_credentials = __webpack_require__(82759);
;// CONCATENATED MODULE: ./src/run/deploy/sandbox.ts


const withSandboxRatings = async ({ ci, progress }, stages, sites, work) => {
	const isRated = ({ member }) => (0,stage/* membersInNewLayout */.XL)(stages).includes(member);
	const rated = sites.before.filter(isRated);
	if (rated.length === 0)
		return work();
	const before = await Promise.all(rated.map(rateSandbox));
	await work();
	const after = await Promise.all(sites.after.filter(isRated).map(rateSandbox));
	progress.exposure = rated.map(({ member }, index) => ({
		member,
		before: before[index],
		after: after[index],
	}));
	for (const one of progress.exposure)
		ci.info(`${one.member}: systemd-analyze security: ${one.before} before, ${one.after} after`);
};

;// CONCATENATED MODULE: ./src/run/deploy/apply-step.ts






const applyStep = async (run, step) => {
	const { plan, stages, sitesBefore, verify, ...hosts } = step;
	const credentials = await (0,deploy_credentials/* credentialsFor */.O)(run, stages, hosts.unchangedState);
	const callOptions = (site) => (0,client_tls/* userCallOptions */.Ge)(run, site);
	const context = { ...createApplyContext(run, plan, hosts), verify, credentials, callOptions };
	await removeAbandonedFiles(context);
	await signCertificatesInAdvance(run, stages, context);
	await withSandboxRatings(run, stages, { before: sitesBefore, after: hosts.sites }, () => applyStages(run.desired.operation === 'defrag' ? 'defrag' : 'deploy', stages, context));
};

var unit = __webpack_require__(25427);
var locate_sites = __webpack_require__(33680);
;// CONCATENATED MODULE: ./src/run/destroy.ts



















const destroy_destroy = (initialRun) => {
	const { leaving = [], ...given } = initialRun.desired;
	const run = (0,run_run/* withDesired */.Be)(initialRun, { ...given, members: [...given.members, ...leaving] });
	return (0,run_sessions/* withSessions */.sH)(run, async (sessions, cleanupSessions) => {
		const located = await findMembersToDestroy(run, sessions);
		const work = () => planAndDestroy(run, located, { sessions, cleanupSessions });
		const locks = located.map(({ session, home: { serviceName } }) => ({ session, serviceName }));
		return given.mode === 'plan' ? work() : (0,run_sessions/* withLocks */.X6)(run, locks, work);
	});
};
const findMembersToDestroy = async (run, sessions) => {
	const { desired } = run;
	const { explicitLayout } = run.inputs;
	const hosts = await run.group('Find the members', () => Promise.all(sessions.map(async (session, index) => {
		const { member, etcds, destroyed } = await (0,search/* searchHost */.r0)(session, desired.members[index], {
			withDestroyed: true,
		});
		return { member, etcds: withDestroyedEtcds(etcds, destroyed) };
	})));
	if (hosts.every(({ etcds }) => etcds.every((etcd) => (0,found_start/* startSettings */.Y_)(etcd) === undefined)))
		return [];
	const choice = (0,choose_cluster/* chooseCluster */.mV)(hosts, explicitLayout, 'running or stopped');
	if (choice.kind !== 'found')
		throw (0,search/* failureBeforeAnyChange */.IZ)(choice.facts);
	const matches = sessions.flatMap((session, index) => {
		const etcd = choice.etcds[index];
		return etcd
			? { session, home: serviceAndDirectoriesOf(session.member, etcd), etcds: hosts[index].etcds }
			: [];
	});
	const findings = matches.flatMap(({ home }) => ('problem' in home ? home : []));
	if (findings.length > 0)
		await showPlan(run, NOTHING_OBSERVED, (0,blocked/* blocked */.Z5)(CANNOT_DESTROY, { findings }));
	const located = matches.flatMap(({ session, home, etcds }) => 'problem' in home ? [] : { session, home, dataDirSharers: etcdsSharingDataDir(home, etcds) });
	for (const { session, home } of located)
		if ((explicitLayout.dataDir ?? home.dataDir) !== home.dataDir)
			run.ci.warning((0,message/* ofMember */.mB)(session.member, `data-dir is not used, because its service has ${home.dataDir}`));
	return located;
};
const inspectMemberToDestroy = async ({ session, home, dataDirSharers, }) => {
	const { unitText, walHead, pages, ...state } = await (0,destroy/* inspectServiceAndData */.v_)(session, home);
	const { clusterId = '', memberId = '' } = (0,wal/* walIdentity */.h8)(walHead) ?? {};
	const { members } = (0,storage_database/* membersInDatabase */.IQ)(pages, memberId);
	return {
		...state,
		member: session.member,
		home,
		dataDirSharers,
		isOurUnit: (0,unit/* isOurUnit */.ru)(unitText),
		clusterId,
		memberId,
		members,
	};
};
const planAndDestroy = async (run, located, opened) => {
	const { desired } = run;
	const inspected = await run.group('Inspect the hosts', () => Promise.all(located.map(inspectMemberToDestroy)));
	const plan = await showPlan(run, NOTHING_OBSERVED, planDestroy((0,request/* withLayouts */.E)(desired), inspected));
	if (desired.mode === 'plan')
		return;
	const { sites } = (0,locate_sites/* locatedByInputs */.r1)((0,request/* withLayouts */.E)(desired), opened.sessions);
	const cleanupSites = (0,locate_sites/* overSessions */.ok)(sites, opened.cleanupSessions);
	const hosts = desired.members.map((member, index) => ({ member, site: sites[index] }));
	await applyStages('destroy', plan.stages, createStageContext(run, { observed: NOTHING_OBSERVED, hosts, cleanupSites }));
	if (desired.destroy?.removeData) {
		const remaining = await findOldData(run, opened.sessions);
		run.progress.oldData = remaining.found.filter(({ isShared }) => !isShared);
	}
	else if (inspected.some(({ data }) => data.length > 0))
		run.progress.undoInputs = { name: `member.removed-${plan.clusterId}-${(0,format/* fileTimestamp */.NQ)(run.startedAt)}` };
};

var causes = __webpack_require__(93504);
var health_format = __webpack_require__(69627);
var cluster_id = __webpack_require__(5654);
var vital_signs = __webpack_require__(77584);
var external_node_buffer_ = __webpack_require__(4573);
;// CONCATENATED MODULE: ./src/cluster/keys/key-table.ts
const MAX_SLOTS = 1_300_000;
const MAX_LOAD = 0.85;
const hashOfKey = (key, seed) => {
	let [a, b] = [0xdeadbeef ^ seed, 0x41c6ce57 ^ seed];
	for (let at = 0; at < key.length; at++) {
		a = Math.imul(a ^ key.charCodeAt(at), 2654435761);
		b = Math.imul(b ^ key.charCodeAt(at), 1597334677);
	}
	a = Math.imul(a ^ (a >>> 16), 2246822507) ^ Math.imul(b ^ (b >>> 13), 3266489909);
	b = Math.imul(b ^ (b >>> 16), 2246822507) ^ Math.imul(a ^ (a >>> 13), 3266489909);
	return 2 ** 32 * (b & 0x1fffff) + (a >>> 0) || 1;
};
const keyTable = (keys) => {
	const slots = Math.min(MAX_SLOTS, Math.ceil(keys / MAX_LOAD) + 2);
	const [hashes, newest] = [new Float64Array(slots), new Float64Array(slots)];
	const [revisions, live, leases] = [new Uint32Array(slots), new Uint32Array(slots), new Uint32Array(slots)];
	const [allBytes, nodes] = [new Float32Array(slots), new Uint16Array(slots)];
	const columns = [hashes, newest, revisions, live, leases, allBytes, nodes];
	let [used, sampleRate] = [0, 1];
	const isKept = (hash) => Math.floor(hash / 2 ** 32) % sampleRate === 0;
	const slotOf = (hash) => {
		let slot = (hash >>> 0) % slots;
		while (hashes[slot] !== 0 && hashes[slot] !== hash)
			slot = (slot + 1) % slots;
		return slot;
	};
	const thinOut = () => {
		sampleRate *= 2;
		const gap = hashes.indexOf(0);
		for (let step = 1; step < slots; step++) {
			const from = (gap + step) % slots;
			const hash = hashes[from];
			if (hash === 0)
				continue;
			const to = isKept(hash) ? slotOf(hash) : undefined;
			if (to === from)
				continue;
			if (to === undefined)
				used--;
			for (const column of columns) {
				if (to !== undefined)
					column[to] = column[from];
				column[from] = 0;
			}
		}
	};
	const tallyAt = (slot) => ({
		revisions: revisions[slot],
		allBytes: allBytes[slot],
		liveBytes: live[slot],
		lease: leases[slot],
		node: nodes[slot],
	});
	return {
		add: (hash, row) => {
			if (used >= slots * MAX_LOAD)
				thinOut();
			if (!isKept(hash))
				return undefined;
			const slot = slotOf(hash);
			if (hashes[slot] === 0)
				used++;
			hashes[slot] = hash;
			revisions[slot]++;
			allBytes[slot] += row.bytes;
			if (row.revision >= newest[slot]) {
				newest[slot] = row.revision;
				live[slot] = row.isDeletion ? 0 : row.bytes;
				// Zeroed memory is allocated only when it is written, and most keys have no lease.
				if (leases[slot] !== row.lease)
					leases[slot] = row.lease;
				nodes[slot] = row.node;
			}
			return tallyAt(slot);
		},
		forEach: (visit) => {
			for (let slot = 0; slot < slots; slot++)
				if (hashes[slot] !== 0)
					visit(tallyAt(slot));
		},
		leasesInUse: () => {
			const leased = new Uint32Array(leases.reduce((sum, lease) => sum + Number(lease !== 0), 0));
			let next = 0;
			for (const lease of leases)
				if (lease !== 0)
					leased[next++] = lease;
			return leased.sort().reduce((sum, lease, at) => sum + Number(lease !== leased[at - 1]), 0);
		},
		oneIn: () => sampleRate,
	};
};

;// CONCATENATED MODULE: ./src/cluster/keys/prefix-tree.ts
const MAX_DEPTH = 6;
const MAX_PREFIX_LENGTH = 120;
const EXACT_NODES = 10_000;
const MAX_NODES = 60_000;
const SAMPLED_NODES = 4000;
const KUBERNETES = '/registry/';
const prefixLengths = (key) => {
	const lengths = [];
	const separators = key.startsWith('/') ? '/' : '/:|';
	const end = Math.min(key.length, MAX_PREFIX_LENGTH);
	for (let at = 1; at < end && lengths.length < MAX_DEPTH; at++)
		if (separators.includes(key.charAt(at)))
			lengths.push(at + 1);
	if (key.startsWith(KUBERNETES))
		return lengths.slice(0, key.slice(0, lengths[1]).includes('.') ? 3 : 2);
	if (lengths.length > 0)
		return lengths;
	const word = /^[/_.]?[A-Z]{1,40}(?:[-_.#]|(?=\d))/i.exec(key);
	return word ? [word[0].length] : [];
};
const prefixTree = (dbSize) => {
	const nodes = [];
	const addNode = (prefix) => {
		const counts = { bytes: 0, revisions: 0, liveBytes: 0, keys: 0 };
		nodes.push({ id: nodes.length, prefix, children: new Map(), ...counts, isCrowded: false });
		return nodes.at(-1);
	};
	const root = addNode('');
	const add = (key, bytes, random) => {
		const isSampled = random * dbSize < bytes * SAMPLED_NODES;
		const mayGrow = nodes.length < (isSampled ? MAX_NODES : EXACT_NODES);
		let node = root;
		for (const length of prefixLengths(key)) {
			const prefix = key.slice(0, length);
			let child = node.children.get(prefix);
			if (child === undefined && !mayGrow) {
				node.isCrowded = true;
				break;
			}
			if (child === undefined) {
				// A slice would keep the whole key in memory.
				child = addNode(Buffer.from(prefix, 'latin1').toString('latin1'));
				node.children.set(child.prefix, child);
			}
			node = child;
		}
		node.bytes += bytes;
		node.revisions++;
		return node;
	};
	return { nodes: nodes, add };
};
const MAX_ROWS = 20;
const sumOfRows = (prefix, rows) => ({
	prefix,
	bytes: rows.reduce((sum, row) => sum + row.bytes, 0),
	liveBytes: rows.reduce((sum, row) => sum + row.liveBytes, 0),
	keys: rows.reduce((sum, row) => sum + row.keys, 0),
});
const largestFirst = (a, b) => b.bytes - a.bytes || (a.prefix < b.prefix ? -1 : 1);
const choosePrefixes = (nodes) => {
	const totals = [];
	// A child is created after its parent, so reverse order visits children first.
	for (const node of nodes.toReversed())
		totals[node.id] = sumOfRows(node.prefix, [
			node,
			...[...node.children.values()].map(({ id }) => totals[id]),
		]);
	let isEstimate = false;
	const divide = (node) => {
		const whole = totals[node.id];
		const children = [...node.children.values()];
		const tenth = whole.bytes / 10;
		const standsOut = children.some(({ id }) => totals[id].bytes > tenth);
		const isLarge = whole.bytes >= totals[0].bytes / 10;
		const isDivided = node.prefix === '' || node.prefix.startsWith(KUBERNETES) || (isLarge && standsOut && node.bytes < tenth);
		if (!isDivided)
			return [whole];
		isEstimate ||= node.isCrowded;
		return [sumOfRows(node.prefix, [node]), ...children.flatMap(divide)];
	};
	const all = divide(nodes[0])
		.filter(({ bytes }) => bytes > 0)
		.sort(largestFirst);
	const largest = all.slice(0, MAX_ROWS).map(({ prefix }) => prefix);
	const longestFirst = [...new Set([...largest, ''])].sort((a, b) => b.length - a.length);
	const ownerOfRow = all.map(({ prefix }) => longestFirst.find((owner) => prefix.startsWith(owner)));
	const rows = longestFirst.map((owner) => sumOfRows(owner, all.filter((_, at) => ownerOfRow[at] === owner)));
	return { rows: rows.filter(({ bytes }) => bytes > 0).sort(largestFirst), isEstimate };
};

;// CONCATENATED MODULE: ./src/etcd/storage/key-sizes.ts



const TOP = 10;
const MAX_SHOWN_BYTES = 200;
const MIN_ROW_BYTES = 42;
const ALARMS = { 1: 'NOSPACE', 2: 'CORRUPT' };
const printableKey = (key) => {
	const whole = Buffer.from(key, 'latin1');
	const isText = (0,external_node_buffer_.isUtf8)(whole);
	const encoding = isText ? 'utf8' : 'latin1';
	const escaped = (character) => Buffer.from(character, encoding).toString('hex').replace(/../g, '\\x$&');
	const text = whole.toString(encoding, 0, MAX_SHOWN_BYTES);
	const shown = text.replace(isText ? /[\p{C}\p{Zl}\p{Zp}\\]/gu : /[^ -[\]-~]/g, escaped);
	return whole.length > MAX_SHOWN_BYTES ? `${shown.replace(/\ufffd$/, '')}\u2026` : shown;
};
const topKeys = () => {
	const top = [];
	const offer = (hash, key, score, bytes) => {
		if (top.length === TOP && score <= top[TOP - 1].score)
			return;
		const known = top.find((entry) => entry.hash === hash);
		if (known === undefined)
			top.push({ hash, key, score, bytes });
		else if (score > known.score)
			Object.assign(known, { score, bytes });
		top.sort((a, b) => b.score - a.score).splice(TOP);
	};
	return { top, offer };
};
const emptyTotals = (dbSize, maxTrackedKeys) => ({
	tree: prefixTree(dbSize),
	table: keyTable(maxTrackedKeys),
	rewritten: topKeys(),
	largest: topKeys(),
	alarms: new Set(),
	counts: { revision: 0, compacted: 0, leases: 0, longestTtl: 0, leasedRevisions: 0, truncatedKeys: 0 },
});
const wholeNumber = (text = '') => (Number.isSafeInteger(Number(text)) ? Number(text) : 0);
const SCRATCH = Buffer.alloc(8192);
const countRow = ({ tree, table, rewritten, largest, counts }, fields) => {
	const numbers = fields.slice(1, 6).map(wholeNumber);
	const [revision = 0, valueBytes = 0, lease = 0, keyBytes = 0, keyOffset = 0] = numbers;
	if (keyBytes < 1)
		return;
	const decoded = SCRATCH.write(fields[6] ?? '', 'base64');
	const key = SCRATCH.toString('latin1', keyOffset, Math.min(decoded, keyOffset + keyBytes));
	const bytes = keyBytes + Math.max(0, valueBytes);
	const hash = hashOfKey(key, keyBytes);
	// The tree samples prefixes with a pseudo-random number. The golden ratio varies it between revisions.
	const { id: node } = tree.add(key, bytes, (hash / 2 ** 53 + revision * 0.618033988749895) % 1);
	const keyStats = table.add(hash, { revision, bytes, isDeletion: valueBytes < 0, lease, node });
	if (keyStats && keyStats.revisions > 1)
		rewritten.offer(hash, key, keyStats.revisions, keyStats.allBytes);
	if (valueBytes > 0)
		largest.offer(hash, key, valueBytes, valueBytes);
	counts.revision = Math.max(counts.revision, revision);
	if (lease !== 0)
		counts.leasedRevisions++;
	if (key.length < keyBytes)
		counts.truncatedKeys++;
};
const countLiveKeys = (nodes, table) => {
	const samples = nodes.map(() => ({ keys: 0, liveBytes: 0, revisions: 0, bytes: 0 }));
	table.forEach(({ node, liveBytes, revisions, allBytes }) => {
		const sample = samples[node];
		sample.keys += Number(liveBytes > 0);
		sample.liveBytes += liveBytes;
		sample.revisions += revisions;
		sample.bytes += allBytes;
	});
	const extrapolate = (part, whole, all) => table.oneIn() === 1 ? part : Math.min(all, Math.round(whole === 0 ? all : (all * part) / whole));
	for (const node of nodes) {
		const { keys, liveBytes, revisions, bytes } = samples[node.id];
		node.keys = extrapolate(keys, revisions, node.revisions);
		node.liveBytes = extrapolate(liveBytes, bytes, node.bytes);
	}
};
const summarizeTotals = (totals, isConsistent) => {
	const { tree, table, counts } = totals;
	countLiveKeys(tree.nodes, table);
	const { rows, isEstimate } = choosePrefixes(tree.nodes);
	const sum = (field) => tree.nodes.reduce((total, node) => total + node[field], 0);
	const isSampled = table.oneIn() > 1;
	const leasesInUse = isSampled ? counts.leasedRevisions : table.leasesInUse();
	const estimates = [
		!isConsistent &&
			'all key statistics, because the database changed while it was read, or a page could not be read',
		isSampled &&
			`the numbers of keys, the shares of history and the keys most often rewritten, which come from one key in ${table.oneIn()}`,
		isEstimate && 'the bytes of each prefix, which may be a little low, because there are very many prefixes',
		counts.truncatedKeys > 0 &&
			'the history of keys with names over 4 KiB, which are told apart only by their start',
	];
	return {
		revision: counts.revision,
		compactedRevision: counts.compacted,
		keys: sum('keys'),
		revisions: sum('revisions'),
		liveBytes: sum('liveBytes'),
		historyBytes: sum('bytes') - sum('liveBytes'),
		prefixes: rows.map(({ prefix, keys, bytes, liveBytes }) => ({
			prefix: printableKey(prefix),
			// The figures leave out keys that a longer prefix in the list covers.
			isRest: rows.some((other) => other.prefix !== prefix && other.prefix.startsWith(prefix)),
			keys,
			liveBytes,
			historyBytes: bytes - liveBytes,
		})),
		mostRewritten: totals.rewritten.top.map(({ key, score, bytes }) => ({
			key: printableKey(key),
			revisions: score,
			bytes,
		})),
		largestValues: totals.largest.top.map(({ key, bytes }) => ({ key: printableKey(key), bytes })),
		leases: {
			count: counts.leases,
			withoutKeys: Math.max(0, counts.leases - leasesInUse),
			longestTtlSeconds: counts.longestTtl,
		},
		alarms: [...totals.alarms],
		estimates: estimates.filter((estimate) => estimate !== false),
	};
};
const keySizesReader = (dbSize, maxTrackedKeys = 1000 + dbSize / MIN_ROW_BYTES) => {
	let totals;
	// Set by the `end` line: true if no write disturbed the scan.
	let isConsistent;
	const take = (line) => {
		const fields = line.split(' ', 7);
		const [lineKind, first = ''] = fields;
		if (lineKind === 'start')
			return void ([totals, isConsistent] = [undefined, undefined]);
		if (!['row', 'revision', 'lease', 'alarm', 'compacted', 'end'].includes(lineKind))
			return;
		totals ??= emptyTotals(dbSize, maxTrackedKeys);
		const { counts } = totals;
		if (lineKind === 'row')
			countRow(totals, fields);
		else if (lineKind === 'revision')
			counts.revision = Math.max(counts.revision, wholeNumber(first));
		else if (lineKind === 'compacted')
			counts.compacted = wholeNumber(first);
		else if (lineKind === 'end')
			isConsistent = first === '1';
		else if (lineKind === 'alarm' && Object.hasOwn(ALARMS, first))
			totals.alarms.add(ALARMS[first]);
		else if (lineKind === 'lease') {
			counts.leases++;
			counts.longestTtl = Math.max(counts.longestTtl, wholeNumber(first));
		}
	};
	const contents = () => totals && isConsistent !== undefined ? summarizeTotals(totals, isConsistent) : undefined;
	const soFar = () => totals && summarizeTotals(totals, false);
	return { take, contents, soFar };
};

var health_host_readings = __webpack_require__(85018);
var diagnosis = __webpack_require__(49795);
;// CONCATENATED MODULE: ./src/observe/health/examine.ts











const unknownMember = ({ name }, why) => ({
	name,
	role: 'unknown',
	why,
	...vital_signs/* DEFAULT_TIMEOUTS */.Rh,
});
const figuresFromMetrics = ({ role, version = '', dbSize = 0, dbSizeInUse = 0, quota = 0, compactedAgoMs, speed, }) => ({
	role,
	version,
	dbSize,
	dbSizeInUse,
	quota,
	...(compactedAgoMs !== undefined && { compactedAgoMs }),
	speed,
});
const figuresFromStatus = (status) => {
	if (!status.ok) {
		if ((0,answers/* authenticationRefusal */.dz)(status.reason))
			return { role: 'running' };
		return { role: 'unknown', why: `it reports neither metrics nor status: ${status.reason}` };
	}
	const { leader, memberId, isLearner, version, dbSize, dbSizeInUse } = status.value;
	const role = leader === '' ? 'no leader' : leader === memberId ? 'leader' : isLearner ? 'learner' : 'follower';
	return { role, version, dbSize, dbSizeInUse };
};
const examineMember = (member, status, { host, metrics, settings, quota } = {}) => {
	const disks = (0,health_host_readings/* hostReading */.Z)({ host }, 'disks');
	const freeBytes = disks?.ok ? disks.value[0]?.freeBytes : undefined;
	const setting = (name) => (0,cluster_desired/* lastFlag */.p3)(settings ?? [], name) ?? '';
	const retention = setting('auto-compaction-retention');
	const mode = setting('auto-compaction-mode') || 'periodic';
	// A bare number means hours.
	const retentionWithUnit = mode === 'periodic' && Number(retention) ? `${retention}h` : retention;
	return {
		name: member.name,
		...(quota !== undefined && { quota }),
		...(metrics?.ok ? figuresFromMetrics(metrics.value) : figuresFromStatus(status)),
		...(freeBytes !== undefined && { diskFreeBytes: freeBytes }),
		...(0,vital_signs/* timeoutsInSettings */.pP)(settings ?? []),
		...(settings && {
			autoCompaction: /[1-9]/.test(retention) ? (0,src_text/* visibleLine */.P8)(`${mode} ${retentionWithUnit}`, 40) : '',
		}),
	};
};
const LARGE_DATABASE = 8 * 1024 ** 3;
const measureDatabase = async (site, { dbSize = LARGE_DATABASE }, onRows) => {
	const reader = keySizesReader(dbSize);
	const end = performance.now() + (0,diagnosis/* scanLimitMs */.Jz)(dbSize);
	let rows = 0;
	try {
		await (0,diagnosis/* streamKeySizes */.g4)(site, dbSize, (line) => {
			reader.take(line);
			if (++rows % 1000 === 0)
				onRows(rows);
		});
	}
	catch (error) {
		if (performance.now() >= end)
			return {
				ok: false,
				reason: describeStoppedScan((0,diagnosis/* scanLimitMs */.Jz)(dbSize), reader.soFar()),
				hasTimedOut: true,
			};
		return { ok: false, reason: (error instanceof src_failure/* Failure */.HR && error.facts.why) || (0,src_failure/* errorClause */.Y7)(error) };
	}
	const value = reader.contents();
	return value ? { ok: true, value } : { ok: false, reason: 'the read was interrupted' };
};
const describeStoppedScan = (limitMs, part) => {
	const stopped = `the scan was stopped after ${(0,format/* formatAge */.nV)(limitMs)}, because the host is too busy`;
	if (!part?.prefixes.length)
		return stopped;
	const bytesOf = (usage) => (0,cluster_sizes/* shortSize */.Q$)(usage.liveBytes + usage.historyBytes);
	const largest = part.prefixes.slice(0, 3).map((usage) => `${(0,causes/* describePrefix */.YF)(usage)} has ${bytesOf(usage)}`);
	return `${stopped}; of the ${bytesOf(part)} that it read, ${largest.join(', ')}`;
};

var report_diagnosis = __webpack_require__(12471);
var check = __webpack_require__(94517);
var host_collector = __webpack_require__(46902);
;// CONCATENATED MODULE: ./src/run/health/diagnose.ts


















const WINDOW_MS = 5000;
const QUICK_SCAN_MS = 3000;
const guardDiagnosis = async ({ desired }, sites) => {
	const { expectClusterId } = desired.health;
	if (expectClusterId === '')
		return [];
	const members = await Promise.all(desired.members.map(async (member) => {
		const site = sites.find((one) => one.member === member.name);
		const clusterId = site && (await (0,cluster_id/* readClusterId */.m)(site, member));
		return clusterId ? { name: member.name, clusterId } : [];
	}));
	const known = members.flat();
	for (const { name, clusterId } of known) {
		const refusal = (0,guards/* refusalByGuards */._)((0,request/* withLayouts */.E)(desired), { cluster: { clusterId }, hosts: [] });
		if (refusal)
			throw (0,blocked/* blockedFailure */.Lg)(refusal).withFacts({ where: name });
	}
	return known.length > 0
		? []
		: [`whether this is cluster ${expectClusterId}: no member reports its cluster ID`];
};
const checkOnce = (run, sites) => {
	const { desired } = run;
	const withoutWaiting = (0,run_run/* withDesired */.Be)(run, { ...desired, health: { ...desired.health, timeoutMs: 0 } });
	return (0,check/* assessHealth */.XH)(withoutWaiting, (0,host_collector/* hostCollector */.k)(run, sites, WINDOW_MS));
};
const examineMembers = async (run, sites, readings) => {
	const examined = run.desired.members.map((member, index) => sites.some((site) => site.member === member.name)
		? examineMember(member, readings.answers.endpoints[index].status, readings.members?.[index])
		: unknownMember(member, 'this run could not log in to its host'));
	const silent = examined.filter(({ role }) => role === 'unknown').map(({ name }) => name);
	const down = await (0,why_it_failed/* downMembers */.ec)(sites.filter(({ member }) => silent.includes(member)));
	return examined.map((one) => {
		const why = down.find(({ member }) => member === one.name)?.why;
		return why === undefined ? one : { ...one, role: 'down', why };
	});
};
const isRefusedLogin = ({ kind }) => kind === 'authentication';
const uncheckedOnMembers = (verdict, members) => {
	const refusal = verdict.findings.find(isRefusedLogin);
	return [
		...(refusal ? [`what needs a login to etcd, such as a read on each member: ${refusal.next}`] : []),
		...(0,health_verdict/* uncheckedItems */.Xj)(verdict),
		...members
			.filter(({ role, autoCompaction }) => autoCompaction === undefined && role !== 'down' && role !== 'unknown')
			.map(({ name }) => `the timeouts and the compaction of ${name}: its settings could not be read`),
	];
};
const alarmsSeenByCheck = ({ verdict, readings }) => [
	...(verdict.alarms ?? []),
	...(readings.answers?.endpoints ?? []).flatMap(({ status }) => status.ok ? (0,status_alarms/* parseAlarms */.ci)(status.value.errors) : []),
].map(({ alarm }) => alarm);
const longestWindowMs = ({ members = [] }) => Math.max(WINDOW_MS, ...members.map(({ metrics }) => (metrics?.ok ? 1000 * Math.floor(metrics.value.windowMs / 1000) : 0)));
const ROLE_PREFERENCE = [
	'follower',
	'leader',
	'running',
	'learner',
	'no leader',
	'unknown',
	'down',
];
const readOneDatabase = async (run, sites, members) => {
	const reasons = [];
	const syncMs = ({ speed }) => speed?.logSyncs.window.medianMs ?? 0;
	const ranked = members.toSorted((a, b) => ROLE_PREFERENCE.indexOf(a.role) - ROLE_PREFERENCE.indexOf(b.role) || syncMs(a) - syncMs(b));
	for (const member of ranked) {
		const site = sites.find((one) => one.member === member.name && (0,host_site/* siteDataDir */.H1)(one) !== '');
		if (site === undefined)
			continue;
		run.activity.set(`${member.name}: reading the database`);
		const answer = await measureDatabase(site, member, (rows) => run.activity.set(`${member.name}: ${(0,health_format/* withCommas */.rX)(rows)} revisions read`));
		run.signal.throwIfAborted();
		if (!answer.ok) {
			reasons.push(`${member.name}: ${answer.reason}`);
			// The time limit is for the whole diagnosis.
			if (answer.hasTimedOut)
				break;
			continue;
		}
		const isCurrent = member.role === 'follower' || member.role === 'leader';
		const unchecked = [
			...reasons.map((reason) => `the database of ${reason}`),
			...(isCurrent ? [] : [`whether the database of ${member.name}, which was read, is up to date`]),
		];
		return { database: { member: member.name, ...answer.value }, unchecked };
	}
	return { unchecked: [`what fills the database: ${reasons.join('; ') || 'no data directory is known'}`] };
};
const diagnose = (initialRun) => (0,run_sessions/* withLocatedMembers */.uA)(initialRun, async (run, sites) => {
	const unverified = await guardDiagnosis(run, sites);
	// The database is read afterwards, so that reading it does not distort the members' measurements.
	const health = await run.group(`Watch the members for ${(0,format/* formatAge */.nV)(WINDOW_MS)}`, () => checkOnce(run, sites));
	const members = await examineMembers(run, sites, health.readings);
	const findings = health.verdict.findings.filter((finding) => !isRefusedLogin(finding));
	const diagnosisWith = ({ database, unchecked }) => {
		const examination = {
			windowMs: longestWindowMs(health.readings),
			members,
			alarms: [...new Set([...alarmsSeenByCheck(health), ...(database?.alarms ?? [])])],
			...(database && { database }),
			unchecked: [...unverified, ...uncheckedOnMembers(health.verdict, members), ...unchecked],
		};
		return (0,causes/* findCauses */.il)(examination, findings, run.inputs);
	};
	const { database, unchecked } = await run.group('Measure the keys', async () => {
		// A slow scan must not hold back what is known already. A quick one would only print it twice.
		const timer = setTimeout(() => {
			run.ci.info('the scan of the database is still running; this is known so far:');
			for (const line of (0,report_diagnosis/* earlyDiagnosisLines */.cz)(diagnosisWith({ unchecked: [] })))
				run.ci.info(line);
		}, QUICK_SCAN_MS);
		return readOneDatabase(run, sites, members).finally(() => clearTimeout(timer));
	});
	if (database === undefined && members.every(({ dbSize }) => dbSize === undefined)) {
		const { each, problems } = (0,src_failure/* listOfProblems */.wV)(members.map(({ name, why }) => ({ where: name, what: why || 'its service is not active' })));
		throw new src_failure/* Failure */.HR({
			what: 'there is nothing to diagnose',
			why: 'no member answers, and no database could be read',
			next: 'check hosts, and run the health operation, which shows how to recover the members',
			nextRun: (0,src_failure/* advisedRun */.oF)('health'),
			each: [...each, ...unchecked],
			problems,
			kinds: ['no-member-answers'],
		});
	}
	const diagnosis = diagnosisWith({ ...(database && { database }), unchecked });
	run.progress.diagnosis = { ...diagnosis, notes: [...diagnosis.notes, ...(health.verdict.notes ?? [])] };
	run.progress.findings = (0,causes/* allFindings */.c4)(diagnosis, findings);
});

var final_checks = __webpack_require__(85532);
var upgrade_evidence = __webpack_require__(89183);
var for_changes = __webpack_require__(38470);
;// CONCATENATED MODULE: ./src/run/restart.ts

















const ownBootId = () => (0,external_node_fs_promises_.readFile)('/proc/sys/kernel/random/boot_id', 'utf8').then((text) => text.trim(), () => '');
const withBootFacts = async (operation, { run, sites, observed }) => {
	const runnerBootId = await ownBootId();
	const boots = sites.map(async (site) => {
		const paths = (0,start_obstacles/* pathsNeededToStart */.H)((0,request/* withLayouts */.E)(run.desired), (0,state_hosts/* hostOf */.w)(observed, { name: site.member }));
		const facts = await (0,restarts/* readBootFacts */.eC)(site, operation, paths);
		// `runsAction` marks the host on which etcd-deploy itself is running.
		return facts.bootId === runnerBootId ? { ...facts, runsAction: true } : facts;
	});
	return { ...observed, boots: await Promise.all(boots) };
};
const locksOfOtherEtcds = ({ run, sites, observed }) => sites.flatMap((session) => (0,neighbours/* otherEtcdUnits */.Ew)((0,state_hosts/* hostOf */.w)(observed, { name: session.member }))
	.map((unit) => ({ session, serviceName: unit.slice(0, -'.service'.length) }))
	.filter(({ serviceName }) => [...run.locks].every((held) => held.target !== session.target || held.serviceName !== serviceName)));
const restart_restartOrReboot = (operation) => (initialRun) => (0,run_observation/* withCluster */.Bq)(initialRun, async (observe) => {
	const observation = await observe();
	// `cleanupSites` are SSH sessions to the same hosts that survive a cancel.
	const { sites, cleanupSites } = observation;
	const { observed, plan, target } = await initialRun.group('Plan', async () => {
		const withBoots = await withBootFacts(operation, observation);
		const { restartsOnlyCrashed } = initialRun.desired;
		const observed = restartsOnlyCrashed ? await (0,upgrade_evidence/* withMemberHistories */.X)(withBoots, sites) : withBoots;
		return { observed, ...(0,decide/* decideNextStep */.Ay)(observation.run, observed) };
	});
	if (target.mode === 'plan')
		return;
	const run = (0,run_run/* withDesired */.Be)(observation.run, target);
	const checks = (0,final_checks/* finalChecks */.e)(run, { plan, observed, sites });
	const hosts = { observed, sites, cleanupSites, rolledBack: [], unchangedState: src_failure/* NOTHING_CHANGED */.Dh };
	const find = (0,for_changes/* createMemberFinder */.T)((0,run_run/* withDesired */.Be)(initialRun, (0,request/* withLayouts */.E)(initialRun.desired)), sites);
	const observeAgain = async () => {
		const { desired, ...found } = await find();
		return {
			desired,
			observed: await withBootFacts(operation, { ...found, run: (0,run_run/* withDesired */.Be)(initialRun, desired) }),
		};
	};
	const context = {
		...createApplyContext(run, plan, hosts),
		verify: checks.verify,
		operation,
		locks: run.locks,
		caller: { run: run.environment.runUrl, actor: run.environment.actor },
		observeAgain,
	};
	const otherLocks = (0,stage/* membersIn */.Jp)(plan.stages, 'reboot').length > 0 ? locksOfOtherEtcds(observation) : [];
	await (0,run_sessions/* withLocks */.X6)(run, otherLocks, () => applyStages(operation, plan.stages, context));
	await checks.finish();
});
const restart = restart_restartOrReboot('restart');
const reboot = restart_restartOrReboot('reboot');

var keys_prefixes = __webpack_require__(53935);
;// CONCATENATED MODULE: ./src/observe/compare-keys.ts





async function* pairKeys(savedKeys, liveKeys) {
	const next = async (keys) => (await keys.next()).value;
	let [saved, live] = await Promise.all([next(savedKeys), next(liveKeys)]);
	for (;;) {
		if (live && (!saved || live.key < saved.key)) {
			yield { saved: undefined, live };
			live = await next(liveKeys);
		}
		else if (!saved)
			return;
		else if (saved.key === live?.key) {
			yield { saved, live };
			[saved, live] = await Promise.all([next(savedKeys), next(liveKeys)]);
		}
		else {
			yield { saved, live: undefined };
			saved = await next(savedKeys);
		}
	}
}
const MAX_COMPARED_BYTES = 32 * 1024 * 1024;
const LOADED_BYTES = 32 * 1024 * 1024;
const keysPerPage = (keyCount, bytes) => Math.min(MAX_PAGE_KEYS, Math.max(FIRST_PAGE_KEYS, Math.ceil((keyCount * LOADED_BYTES) / (bytes + 1))));
async function* scanForClients({ contents, keys }, version, counter) {
	const maxKeys = keysPerPage(contents.keys, contents.sizeInUseBytes);
	// Since 3.7, a keys-only read comes from etcd's index, which has no leases. Sorting by value bypasses the
	// index (server/etcdserver/txn/range.go, FastKeysOnly), so each page is read again with that order.
	const hidesLeases = (0,cluster_version/* compareMinors */.I2)(version, '3.7.0') >= 0;
	const withLeases = async (page) => {
		if (!hidesLeases || page.length === 0)
			return page;
		const range = { from: page[0].key, to: `${page.at(-1).key}\0` };
		const reply = await readPages(keys, [range], { limit: page.length, withValues: false, isByValue: true });
		if (reply === undefined)
			throw valueTooLargeFailure(keys);
		return reply.pages[0].keys;
	};
	const page = [];
	const countPage = async () => {
		for (const { key, lease } of await withLeases(page.splice(0)))
			counter.add(key, lease !== '');
	};
	for await (const key of scanKeys(keys, { ranges: [keys_keys/* ALL_KEYS */.nX], withValues: false, maxKeys })) {
		if (page.push(key) === maxKeys)
			await countPage();
		yield key;
	}
	await countPage();
}
const countRestoreLoss = async ({ contents, keys }, site, clientUrl, { savedKeys, onGone } = {}) => {
	try {
		const { status, keys: cluster } = await servingMemberKeys(site, clientUrl);
		const liveBytes = status.dbSizeInUse || status.dbSize;
		const withValues = Math.max(contents.sizeInUseBytes, liveBytes) <= MAX_COMPARED_BYTES;
		const all = { ranges: [keys_keys/* ALL_KEYS */.nX], withValues };
		const maxKeys = keysPerPage(contents.keys, contents.sizeInUseBytes);
		const isSame = (a, b) => withValues
			? a.value === b.value
			: a.modRevision === b.modRevision && a.createRevision === b.createRevision;
		const counter = (0,keys_keys/* lossCounter */.gC)();
		const pairs = pairKeys(savedKeys && !withValues ? savedKeys : scanKeys(keys, { ...all, maxKeys }), scanKeys({ ...cluster, isSerializable: true }, all));
		for await (const { saved, live } of pairs) {
			if (!saved) {
				counter.add(live.key, 'gone');
				onGone?.(live.key);
			}
			else if (!live)
				counter.add(saved.key, 'back');
			else if (!isSame(saved, live))
				counter.add(saved.key, 'older');
		}
		return { ok: true, value: { ...counter.result(status.revision), isEstimate: !withValues } };
	}
	catch (error) {
		return { ok: false, reason: (0,src_failure/* errorClause */.Y7)(error) };
	}
};
const newTally = (prefix) => ({
	prefix,
	range: (0,keys_keys/* prefixRange */.EE)(prefix),
	same: keys_keys/* NO_KEYS */.vu,
	missing: keys_keys/* NO_KEYS */.vu,
	different: keys_keys/* NO_KEYS */.vu,
	leased: keys_keys/* NO_KEYS */.vu,
	expired: keys_keys/* NO_KEYS */.vu,
	added: 0,
	bytes: 0,
	writes: new Map(),
	hash: (0,external_node_crypto_.createHash)('sha256'),
});
const surveyPrefixes = async ({ snapshot, cluster }, prefixes, { overwrite, leases }) => {
	let liveLeases;
	const stateOf = async (saved, live) => {
		if (saved.value === live?.value)
			return 'same';
		if (live && !overwrite)
			return 'different';
		if (saved.lease !== '' && !(liveLeases ??= await listLeases(cluster)).has(saved.lease))
			return 'expired';
		// A live lease does not show that the key is wanted: a client keeps its lease when it releases a lock.
		if (leases !== 'keep' && (saved.lease || live?.lease))
			return 'leased';
		return live ? 'different' : 'missing';
	};
	const tallies = prefixes.map(newTally).sort((a, b) => (a.range.from < b.range.from ? -1 : 1));
	const readOptions = { ranges: tallies.map(({ range }) => range), withValues: true };
	let index = 0;
	for await (const { saved, live } of pairKeys(scanKeys(snapshot, readOptions), scanKeys(cluster, readOptions))) {
		while (!(saved ?? live).key.startsWith(tallies[index].range.from))
			index++;
		const tally = tallies[index];
		if (saved === undefined) {
			tally.added++;
			continue;
		}
		const state = await stateOf(saved, live);
		tally[state] = (0,keys_keys/* sampleWithKey */.gY)(tally[state], saved.key);
		if (state !== 'missing' && !(state === 'different' && overwrite))
			continue;
		const ifRevision = live?.modRevision ?? '0';
		tally.writes.set(saved.key, ifRevision);
		tally.bytes += saved.key.length + saved.value.length;
		// The digest is published, so it covers no value: a short one could be guessed from it.
		tally.hash.update(JSON.stringify([saved.key, ifRevision]));
	}
	return tallies.map(({ hash, ...survey }) => ({ ...survey, sha256: hash.digest('hex') }));
};

var unfinished_restore = __webpack_require__(87514);
;// CONCATENATED MODULE: ./src/plan/restore/binaries.ts



const chooseBinariesForSnapshot = ({ release }, observed, member, snapshot) => {
	const runningVersion = observed.cluster?.statuses?.find((status) => status.member === member)?.version ?? '';
	const isRefused = (0,cluster_version/* compareMinors */.I2)(runningVersion, '3.6.0') >= 0 && (0,cluster_version/* compareMinors */.I2)(`${snapshot.minor}.0`, runningVersion) > 0;
	const version = [release.version, snapshot.release, upgrade_rules/* BEST_PATCH */.Gd[snapshot.minor] ?? ''].find((candidate) => (0,cluster_version/* minorOf */.Hs)(candidate) === snapshot.minor);
	return isRefused && version ? { machine: (0,state_hosts/* hostOf */.w)(observed, { name: member }).machine, version } : 'installed';
};

;// CONCATENATED MODULE: ./src/plan/restore/keys.ts

















const REFUSED = 'no keys can be restored';
const PURPOSE = 'restore keys';
const writableMembers = (desired, observed) => observed.cluster ? (0,backup/* snapshotSources */.V6)(desired, observed, observed.cluster).map(({ member }) => member) : [];
const refusalOfWrites = (desired, observed) => {
	const { cluster } = observed;
	const refusal = (0,guards/* refusalByGuards */._)(desired, observed) ?? (0,blocked/* refusalOfDivergence */.SM)(observed);
	if (refusal)
		return refusal;
	if (cluster === undefined || writableMembers(desired, observed).length === 0) {
		const ifDown = 'restore-keys needs a cluster with a quorum';
		const down = (0,backup/* refusalWithoutSource */.ED)(desired, observed, { purpose: PURPOSE, ifDenied: REFUSED, ifDown });
		return (0,unfinished_restore/* withUnfinishedRestore */.kQ)(down, observed);
	}
	const findings = [
		...(0,identity/* confirmFindings */.N0)(desired.restore?.confirm ?? '', cluster.clusterId),
		...(0,backup/* snapshotClusterFindings */.Z$)(observed, { ...cluster, alarms: [] }, PURPOSE),
		...(0,alarms/* alarmFindings */.u)(cluster),
	];
	return (0,blocked/* blockedIfAny */.mV)(REFUSED, findings);
};
const refusalToOpenSnapshot = (desired, observed, member, snapshot) => {
	const installsRelease = chooseBinariesForSnapshot(desired, observed, member.name, snapshot) !== 'installed';
	return (0,blocked/* blockedIfAny */.mV)(REFUSED, openSnapshotSpaceFindings(desired, observed, member, snapshot, installsRelease));
};
const NOTHING_IN_LATEST = 'no key comes back: if a backup has run since the mistake, pause the backups, and set restore-from to a time before it (the snapshots operation lists them)';
const planRestoreKeys = (desired, observed, comparison) => {
	const { member, snapshot, unresolvedLines, surveys } = comparison;
	const { clusterId = '', members: listed = [] } = observed.cluster ?? {};
	const overwrite = desired.restore?.overwrite === true;
	const emptyPrefixes = surveys.filter(hasNoKeysInSnapshot);
	const noKeys = (0,plan_findings/* when */.z)(emptyPrefixes.length > 0, emptyPrefixesFinding(emptyPrefixes));
	// A value that is slightly larger than a page takes two.
	const addedBytes = 2 * surveys.reduce((sum, { bytes, writes }) => sum + bytes + ROW_BYTES * writes.size, 0);
	const findings = [
		...unresolvedLines.map(ambiguousLineFinding),
		...(emptyPrefixes.length === surveys.length ? noKeys : []),
		...keysOverQuotaFindings(observed, addedBytes),
		...addedKeysSpaceFindings(desired, observed, addedBytes, { member, size: snapshot.size }),
	];
	if (findings.length > 0)
		return (0,blocked/* blocked */.Z5)(REFUSED, { findings });
	const keysToWrite = groupForDisplay(surveys.filter(({ writes }) => writes.size > 0)).flatMap((group) => {
		const reason = describeKeysToWrite(group, overwrite);
		return group.map(({ prefix, sha256: hashOfKeys }) => ({
			member,
			prefix,
			snapshot: snapshot.sha256,
			keys: hashOfKeys,
			reason,
			...(group.length > 1 && { among: group.length }), // How many prefixes share this `reason`.
		}));
	});
	const leaseNotes = leasedKeyNotes(surveys);
	const omitsLeasedOnRequest = desired.restore?.leases === 'revoke';
	const total = surveys.reduce((sum, { writes }) => sum + writes.size, 0);
	const skipsVerify = !doAllMembersServe(desired, observed);
	// A snapshot whose name has a cluster ID was already checked when it was chosen.
	const isForeign = snapshot.clusterId === '' &&
		!comparison.contents.members.some(({ id }) => listed.some((row) => row.id === id));
	const plan = {
		kind: 'ready',
		stages: (0,planners/* planStages */.VC)({ ...planned_work/* NO_WORK */.I, desired, observed, keysToWrite, skipsVerify }),
		summary: total === 0
			? `no key of ${snapshot.name} needs to be restored into ${(0,cluster_observed/* clusterNamed */.Q)(clusterId)}`
			: `restore ${(0,src_text/* count */.U9)(total, 'key')} from ${snapshot.name} into ${(0,cluster_observed/* clusterNamed */.Q)(clusterId)}, without a restart`,
		units: [],
		clusterId,
		notes: [...changedKeyNotes(surveys, overwrite), ...(omitsLeasedOnRequest ? leaseNotes : [])],
		warnings: [
			...(0,plan_findings/* when */.z)(isForeign, `${snapshot.name} is probably from another cluster: it has none of this one's members`),
			...(0,plan_findings/* when */.z)(skipsVerify, 'not every member answers, so the run ends without a health check'),
			...noKeys.map(({ problem }) => problem),
			...(0,plan_findings/* when */.z)(total === 0 && desired.restore?.from.kind === 'latest', NOTHING_IN_LATEST),
			...(omitsLeasedOnRequest ? [] : leaseNotes),
		],
	};
	return (0,unfinished_restore/* withUnfinishedRestore */.kQ)(plan, observed);
};
const doAllMembersServe = (desired, observed) => {
	const { length } = writableMembers(desired, observed);
	return length === desired.members.length && length === observed.cluster?.members.length;
};
const hasNoKeysInSnapshot = ({ same, missing, different, leased, expired }) => same.count + missing.count + different.count + leased.count + expired.count === 0;
const ambiguousLineFinding = ({ line, bothMatch, narrow, wide }) => {
	const [asNarrow, asWide] = [narrow, wide].map((prefixes) => JSON.stringify(prefixes));
	return {
		kind: 'unclear-prefix',
		about: (0,plan_plan/* aboutInput */.qj)('restore-keys'),
		problem: bothMatch
			? `the line ${(0,keys_keys/* showPrefix */.a0)(line)} can be read in two ways, and the snapshot has keys for both`
			: `the snapshot has no key that begins with ${narrow.map(keys_keys/* showPrefix */.a0).join(' or ')}, and a part of that line would match other keys`,
		next: `write that line as a JSON list, whose strings are taken as they are: ${asNarrow} or ${asWide}`,
	};
};
const emptyPrefixesFinding = (surveys) => ({
	kind: 'no-such-keys',
	about: (0,plan_plan/* aboutInput */.qj)('restore-keys'),
	problem: `the snapshot has no key that begins with ${(0,keys_keys/* listSample */.no)((0,keys_keys/* joinSamples */.Az)(surveys.map(({ prefix }) => ({ count: 1, names: [(0,keys_keys/* showPrefix */.a0)(prefix)] }))))}`,
	next: 'check the prefix, or set restore-from to a time before the keys were deleted',
});
const ROW_BYTES = 80;
const keysOverQuotaFindings = (observed, neededBytes) => (observed.cluster?.statuses ?? []).flatMap(({ member, dbSize = 0 }) => {
	const quota = (0,risks/* quotaOfMember */.i)(observed, member);
	if (neededBytes === 0 || dbSize + neededBytes < quota)
		return [];
	return {
		kind: 'keys-exceed-quota',
		about: (0,plan_plan/* aboutMembers */.zp)(member),
		problem: `the keys need up to ${(0,cluster_sizes/* inMebibytes */.Ko)(neededBytes)}, and its database has ${(0,cluster_sizes/* inMebibytes */.Ko)(dbSize)} of its quota of ${(0,cluster_sizes/* inMebibytes */.Ko)(quota)}`,
		next: 'run the defrag operation, raise --quota-backend-bytes in etcd-args, or restore fewer keys',
	};
});
const MAX_GROUPS = 10;
const groupForDisplay = (surveys) => surveys.slice(0, MAX_GROUPS).map((survey, at) => (at < MAX_GROUPS - 1 ? [survey] : surveys.slice(at)));
const describeKeysToWrite = (group, overwrite) => {
	const total = (state) => group.reduce((sum, survey) => sum + survey[state].count, 0);
	return `${total('missing')} missing${overwrite ? `, ${total('different')} with another value` : ''}`;
};
const keySamplesInState = (surveys, state) => groupForDisplay(surveys.filter((survey) => survey[state].count > 0)).map((group) => (0,keys_keys/* listSample */.no)((0,keys_keys/* joinSamples */.Az)(group.map((survey) => survey[state]))));
const changedKeyNotes = (surveys, overwrite) => {
	const label = overwrite
		? 'values to replace'
		: 'values that differ are kept, unless restore-overwrite is true';
	return [
		...keySamplesInState(surveys, 'missing').map((keys) => `missing keys: ${keys}`),
		...keySamplesInState(surveys, 'different').map((keys) => `${label}: ${keys}`),
	];
};
const leasedKeyNotes = (surveys) => [
	...keySamplesInState(surveys, 'leased').map((keys) => `keys with a lease, such as locks and leader keys, are not restored unless restore-leases is keep: ${keys}`),
	...keySamplesInState(surveys, 'expired').map((keys) => `keys whose lease has ended are not restored: ${keys}`),
];

;// CONCATENATED MODULE: ./src/run/restore/scratch.ts
// Opens a snapshot in a scratch member: a temporary etcd on a host, outside the cluster.






const MIN_BYTES_PER_S = 50_000;
const scratch_PROGRESS_KEY = 'temporary etcd';
const withScratchMember = async (run, site, { binaries, ...snapshot }, work) => {
	const fileProvider = createFileProvider(run);
	const tlsPair = await fileProvider.createScratchKeyPair();
	const open = (clientTools) => (0,scratch_member/* withScratchEtcd */.De)(site, { ...snapshot, clientTools, tlsPair }, async (etcd) => {
		const server = await examineSnapshotEtcd(site, etcd);
		run.activity.clear(scratch_PROGRESS_KEY);
		return work({ ...server, tryLogin: etcd.tryLogin });
	});
	run.activity.set(`${site.member}: opening the snapshot in a temporary etcd`, scratch_PROGRESS_KEY);
	const { binDir } = site.layout;
	if (binaries === 'installed')
		return open(installedClientTools(site));
	if ('folder' in binaries)
		return open((0,scratch_member/* unprivilegedTools */.AA)(binaries.folder));
	const { machine, version } = binaries;
	const { path: archive, ...facts } = await fileProvider.archiveFor(machine, version);
	const release = { ...facts, archive, binDir, version, timeoutMs: (0,cluster_sizes/* timeForBytes */.iR)(facts.size, MIN_BYTES_PER_S) };
	return (0,scratch_member/* withScratchRelease */.sI)(site, release, (dir) => open((0,scratch_member/* unprivilegedTools */.AA)(dir)));
};
const installedClientTools = (site) => {
	const toolsOrReason = site.discovery?.toolsOrReason ?? (0,scratch_member/* unprivilegedTools */.AA)(site.layout.binDir);
	if (typeof toolsOrReason !== 'string' && toolsOrReason.programs.etcd !== '')
		return toolsOrReason;
	throw new src_failure/* Failure */.HR({
		what: 'cannot open the snapshot in a temporary etcd',
		where: (0,run_script/* describeHost */.Ys)(site),
		why: typeof toolsOrReason === 'string' ? toolsOrReason : 'the etcd binary was not found',
		next: 'set bin-dir to the directory with etcd, etcdctl and etcdutl',
	});
};

;// CONCATENATED MODULE: ./src/apply/snapshot-source.ts



const makeSnapshotSource = (snapshot, read, activity, holder) => {
	async function* readWithProgress() {
		let bytes = 0;
		for await (const chunk of read()) {
			activity.set(`copying the snapshot: ${(0,format/* formatByteProgress */.d9)((bytes += chunk.length), snapshot.size)}`);
			yield chunk;
		}
	}
	return {
		snapshot,
		copyToHosts: (to) => (0,stored_snapshots/* deliverSnapshot */.Uu)(snapshot, to, readWithProgress).finally(() => activity.clear()),
		protectFromDeletion: async () => holder && (0,stored_snapshots/* protectSnapshot */.Yr)(holder, (0,cluster_paths/* parentOf */.gN)(snapshot.path), snapshot.name),
	};
};

var choose_snapshot = __webpack_require__(134);
var data_old_data = __webpack_require__(7886);
;// CONCATENATED MODULE: ./src/run/restore/source-on-host.ts








const namedHost = ({ desired }, sessions, given) => {
	const name = (0,cluster_desired/* stayingAndLeavingMembers */.KB)(desired).find(({ address }) => address === given)?.name ?? given;
	const session = sessions.find(({ member }) => member === name);
	if (session)
		return session;
	throw new src_failure/* Failure */.HR({
		what: 'cannot choose a snapshot',
		why: `restore-from names ${given}, which is not one of the hosts that were reached`,
		next: `name one of ${sessions.map(({ member }) => member).join(', ')}`,
	});
};
const findInOldData = async (run, sessions, wanted) => {
	const dataDirs = wanted.folder.startsWith('/') ? [(0,old_data/* formerPath */.n2)(wanted.folder)] : [];
	const { chosen, others } = (0,data_old_data/* chooseOldData */.J)((await findOldData(run, sessions, dataDirs)).found, wanted);
	const { name, member, clusterId, revision, time, size } = chosen;
	for (const other of others)
		run.ci.info(`${other.member}:${other.path} has revision ${other.revision}, and got no further`);
	const holder = sessions.find((session) => session.member === member);
	const path = (0,old_data/* databaseIn */.j6)(chosen.path);
	const found = { name, member, path, clusterId, revision, time, isOldData: true };
	return { holder, facts: await (0,stored_snapshots/* inspectSnapshot */.XA)(holder, { path, size }), found };
};
const findByPath = async ({ progress }, sessions, path) => {
	const reads = sessions.map(async (holder) => {
		const file = await (0,stored_snapshots/* findSnapshotOnHost */.Z0)(holder, path);
		if (file === undefined)
			return [];
		const found = { name: (0,external_node_path_.basename)(path), member: holder.member, path: file.path };
		return { holder, facts: await (0,stored_snapshots/* inspectSnapshot */.XA)(holder, file), found };
	});
	const copies = (await Promise.all(reads)).flat();
	const [first] = copies;
	if (first === undefined) {
		progress.hasInvalidInput = true;
		const why = `there is no such file on this machine, nor on ${sessions.map(({ member }) => member).join(', ')}`;
		throw unusableSnapshotFailure(path, {
			why,
			next: 'check the path, and the step that should have written the file',
		});
	}
	if (copies.every(({ facts }) => facts.sha256 === first.facts.sha256))
		return first;
	const descriptions = copies.map(({ holder, facts }) => ({
		where: holder.member,
		what: `${facts.size} bytes, SHA-256 ${facts.sha256}`,
	}));
	throw unusableSnapshotFailure(path, {
		why: `${copies.length} hosts have a file there, and these differ`,
		next: `choose one, as in restore-from: ${first.holder.member}:${path}`,
	}).withFacts((0,src_failure/* listOfProblems */.wV)(descriptions));
};

;// CONCATENATED MODULE: ./src/run/restore/source.ts
















const requireIntactSnapshot = (found, facts, { allowUnhashed }) => {
	const { name, member, path, release } = found;
	const { sha256, size, digestMatches: hasHash } = facts;
	const isReplaced = found.sha256 !== '' && found.sha256 !== sha256;
	const problem = (0,snapshot_file/* snapshotFileProblem */.eV)(facts, allowUnhashed) ??
		(isReplaced && { why: 'it is not the file that was saved under this name', next: snapshot_file/* ANOTHER_COPY */.YP });
	if (problem)
		throw unusableSnapshotFailure(path, problem).withFacts({ where: member || undefined });
	const minor = (0,snapshot_file/* minorOfDatabase */.u$)(facts.pages);
	const snapshot = { name, member, path, sha256, size, hasHash, minor, release, ...(0,choose_snapshot/* parseSnapshotName */.FZ)(name) };
	return { ...snapshot, ...((0,snapshot_file/* isBigEndianSnapshot */.Ui)(facts) && { isBigEndian: true }) };
};
const requireSameByteOrder = (snapshot, { machines = [] }) => {
	const why = machines
		.map((machine) => (0,byte_order/* byteOrderMismatch */.h)(snapshot.isBigEndian === true, machine))
		.find(Boolean);
	const next = 'restore it on hosts with the architecture that it was taken on';
	if (why)
		throw unusableSnapshotFailure(snapshot.path, { why, next });
};
const sourceOnRunner = async (run, request, path) => {
	const file = { path, identities: run.inputs.secrets.snapshotIdentities, signal: run.signal };
	const { name, facts, read } = await openSnapshotFile(file);
	const snapshot = requireIntactSnapshot({ name, member: '', path, release: '', sha256: '' }, facts, request);
	return makeSnapshotSource(snapshot, read, run.activity);
};
const peerUrlsInSnapshot = ({ pages }) => (0,storage_database/* membersInDatabase */.IQ)(pages, '').rows.flatMap(({ peerUrls }) => peerUrls);
const sourceInSnapshotDir = async (run, request, sessions, wanted, { clusterId, destroyedId, restoredPeers }) => {
	const files = (await Promise.all(sessions.map((session) => (0,backup_snapshots/* storedSnapshotsOn */.Cv)(session, wanted.dir)))).flat();
	const holderOf = (file) => sessions.find(({ member }) => member === file.member);
	const stored = (0,choose_snapshot/* chooseSnapshot */.Ip)(files, wanted);
	const holder = holderOf(stored);
	const facts = await (0,stored_snapshots/* inspectSnapshot */.XA)(holder, stored);
	if (restoredPeers && wanted.from.kind !== 'name') {
		// A snapshot with an unknown cluster ID may belong to a second cluster on the same hosts.
		if (![clusterId, destroyedId].includes(stored.clusterId))
			(0,choose_snapshot/* refuseSnapshotOfNeighbour */.j8)(stored, peerUrlsInSnapshot(facts), restoredPeers);
		// Without a cluster ID, the destroyed cluster's snapshot is chosen. But a successor may have run on these
		// hosts since, and lost its data. Then the user must choose between the two clusters.
		const newer = wanted.clusterId === '' ? (0,choose_snapshot/* newestSnapshotsOfLaterClusters */.kI)(files, stored.clusterId) : [];
		for (const file of newer) {
			const peerUrls = peerUrlsInSnapshot(await (0,stored_snapshots/* inspectSnapshot */.XA)(holderOf(file), file));
			(0,choose_snapshot/* refuseSnapshotOfSuccessor */.M)(file, peerUrls, restoredPeers);
		}
	}
	const snapshot = requireIntactSnapshot(stored, facts, request);
	return makeSnapshotSource(snapshot, () => (0,stored_snapshots/* readStoredSnapshot */._Z)(holder, snapshot), run.activity, holder);
};
const sourceAtHostPath = async (run, request, sessions, { path, member }) => {
	const onlyHost = member === undefined ? undefined : namedHost(run, sessions, member);
	const oldDataDir = (0,old_data/* parseOldDataDirectory */.UH)(path);
	const { holder, facts, found } = await (oldDataDir === ''
		? findByPath(run, onlyHost ? [onlyHost] : sessions, path)
		: findInOldData(run, sessions, { folder: oldDataDir, member: onlyHost?.member }));
	// Old data never had a digest, and never left its disk. Its member would have started from this very file.
	const allowUnhashed = request.allowUnhashed || oldDataDir !== '';
	const snapshot = {
		...requireIntactSnapshot({ ...found, release: '', sha256: '' }, facts, { ...request, allowUnhashed }),
		...found,
	};
	// A backup may delete files in `snapshot-dir`, so such a file must be protected on its host.
	const protectOn = (0,cluster_paths/* parentOf */.gN)(snapshot.path) === run.desired.snapshot.dir ? holder : undefined;
	return makeSnapshotSource(snapshot, () => (0,stored_snapshots/* readStoredSnapshot */._Z)(holder, snapshot), run.activity, protectOn);
};
const openAndLogSnapshotSource = (run, state, open) => run.group('Check the snapshot', async () => {
	const source = await open().catch((error) => {
		throw (0,apply_context/* withState */.Q2)(error, state);
	});
	const { snapshot } = source;
	run.progress.restored = { snapshot };
	for (const line of (0,report_snapshots/* describeChosenSnapshot */.oQ)(snapshot, run.startedAt.toISOString()))
		run.ci.info(line);
	return source;
});
const warnAboutChosenSnapshot = ({ ci }, { from }, snapshot, clusterId) => {
	const { name } = snapshot;
	if (from.kind === 'time')
		ci.notice(`${name} was taken ${(0,format/* formatAge */.nV)((0,snapshots/* ageAt */.h_)(snapshot, from.time))} before ${from.time}`);
	if (snapshot.isOldData)
		ci.warning(`${name} is not a snapshot: it has no checksum, and if etcd was killed, it may lack the last writes`);
	else if (!snapshot.hasHash)
		ci.warning(`${name} has no checksum, so damage in it could go unnoticed`);
	if (clusterId !== '' && snapshot.clusterId !== '' && snapshot.clusterId !== clusterId)
		ci.warning(`${name} is from cluster ${snapshot.clusterId}, not from cluster ${clusterId}`);
};
const requireUnchanged = (source, earlier) => {
	if (earlier === undefined || earlier.sha256 === source.snapshot.sha256)
		return source;
	const why = 'it has changed since an earlier run of this restore used it';
	throw unusableSnapshotFailure(source.snapshot.path, { why, next: snapshot_file/* ANOTHER_COPY */.YP });
};
const unreadMembers = (run, sessions) => run.desired.members
	.map(({ name }) => name)
	.filter((name) => !sessions.some(({ member }) => member === name));
const describeUnreadHosts = (members) => `newer snapshots may be on hosts that cannot be read: ${members.join(', ')}`;
const refuseKeysOfOlderSnapshot = ({ name }, unread) => {
	if (unread.length === 0)
		return;
	throw new src_failure/* Failure */.HR({
		what: 'cannot choose a snapshot',
		why: describeUnreadHosts(unread),
		next: `run again when those hosts are reachable, or set restore-from to ${name}, the best match on the other hosts`,
	});
};
const prepareSource = async (run) => {
	const { restore: request, health, snapshot: policy } = run.desired;
	if (request === undefined)
		throw new Error('only a restore has a source');
	const { from } = request;
	// The inputs `confirm` and `expect-cluster-id` come first: after a restore, the hosts have a new cluster
	// ID.
	const selectedClusterId = ({ clusterId }) => request.confirm || health.expectClusterId || clusterId;
	if (from.kind === 'file') {
		const state = 'no host was contacted and nothing was changed';
		const isBackup = (name) => (0,choose_snapshot/* parseSnapshotName */.FZ)(name).clusterId !== '';
		const paths = await findSnapshotFiles(from.path, isBackup).catch((error) => {
			throw (0,apply_context/* withState */.Q2)(error, state);
		});
		const onlyFile = paths.length === 1 &&
			(await openAndLogSnapshotSource(run, state, () => sourceOnRunner(run, request, paths[0])));
		const openNewest = async (context) => {
			const { earlierChoice, destroyedId = '' } = context;
			const path = earlierChoice?.path ?? (0,choose_snapshot/* chooseDownloadedSnapshot */.T5)(paths, selectedClusterId(context) || destroyedId);
			return requireUnchanged(await sourceOnRunner(run, request, path), earlierChoice);
		};
		return async (_, context) => {
			const source = onlyFile || (await openAndLogSnapshotSource(run, src_failure/* NOTHING_CHANGED */.Dh, () => openNewest(context)));
			requireSameByteOrder(source.snapshot, context);
			warnAboutChosenSnapshot(run, request, source.snapshot, selectedClusterId(context));
			return source;
		};
	}
	return (sessions, context) => openAndLogSnapshotSource(run, src_failure/* NOTHING_CHANGED */.Dh, async () => {
		const { locatedRun = run, earlierChoice, destroyedId } = context;
		const clusterId = selectedClusterId(context);
		const open = () => {
			if (from.kind === 'path')
				return sourceAtHostPath(locatedRun, request, sessions, earlierChoice ?? from);
			if (from.kind === 'name' && (0,old_data/* parseOldDataDirectory */.UH)(from.name) !== '')
				return sourceAtHostPath(locatedRun, request, sessions, earlierChoice ?? { path: from.name });
			const choice = earlierChoice ? { kind: 'name', name: earlierChoice.name } : from;
			const wanted = { from: choice, clusterId, destroyedId, dir: policy.dir };
			return sourceInSnapshotDir(run, request, sessions, wanted, context);
		};
		// A snapshot stays on one host, so a choice by time depends on all of them.
		const choosesByTime = !earlierChoice && ['latest', 'time'].includes(from.kind);
		const unread = unreadMembers(locatedRun, sessions);
		const unreadOrGone = [...unread, ...request.gone];
		if (choosesByTime && unreadOrGone.length > 0)
			run.ci.warning(describeUnreadHosts(unreadOrGone));
		const source = await open();
		if (choosesByTime && request.keys.length > 0)
			refuseKeysOfOlderSnapshot(source.snapshot, unread);
		requireUnchanged(source, earlierChoice);
		requireSameByteOrder(source.snapshot, context);
		warnAboutChosenSnapshot(run, request, source.snapshot, earlierChoice ? '' : clusterId);
		return source;
	});
};

;// CONCATENATED MODULE: ./src/run/restore/keys.ts




















const restoreKeys = async (initialRun) => {
	const chooseSource = await prepareSource(initialRun);
	return (0,run_sessions/* withLocatedMembers */.uA)(initialRun, async (run, sites, cleanupSites) => {
		const { desired } = run;
		const members = desired.members.filter(({ name }) => sites.some(({ member }) => member === name));
		const observed = await (0,run_observation/* observeHosts */.Aq)((0,run_run/* withDesired */.Be)(run, { ...desired, members }), sites);
		const refusal = refusalOfWrites((0,request/* withLayouts */.E)(desired), observed);
		if (refusal)
			await showPlan(run, observed, refusal);
		const source = await chooseSource(sites, {
			locatedRun: run,
			clusterId: observed.cluster?.clusterId ?? '',
			machines: observed.hosts.map(({ machine }) => machine),
		});
		const observation = { run, sites, cleanupSites, observed };
		const target = chooseHostForKeyRestore(observation, source.snapshot);
		const lackOfSpace = refusalToOpenSnapshot((0,request/* withLayouts */.E)(desired), observed, target.member, source.snapshot);
		if (lackOfSpace)
			await showPlan(run, observed, lackOfSpace);
		await withOpenSnapshot(observation, target, source, (scratch) => planAndWriteKeys(observation, target, source.snapshot, scratch)).catch((error) => {
			throw run.progress.plan === undefined ? (0,apply_context/* withState */.Q2)(error, src_failure/* NOTHING_CHANGED */.Dh) : error;
		});
	});
};
const chooseHostForKeyRestore = ({ run, sites, observed }, snapshot) => {
	const candidates = writableMembers((0,request/* withLayouts */.E)(run.desired), observed).map((member) => ({
		member,
		site: sites.find((site) => site.member === member.name),
	}));
	const usable = candidates
		.filter(({ site }) => (0,as_member/* canQuery */.Nt)(site))
		.toSorted((a, b) => Number(b.member.name === snapshot.member) - Number(a.member.name === snapshot.member));
	const hasSpace = ({ member }) => !refusalToOpenSnapshot((0,request/* withLayouts */.E)(run.desired), observed, member, snapshot);
	return usable.find(hasSpace) ?? usable[0] ?? candidates[0];
};
const withOpenSnapshot = ({ run, observed }, { site }, source, work) => {
	const { snapshot } = source;
	const binaries = chooseBinariesForSnapshot(run.desired, observed, site.member, snapshot);
	const open = (path, isTemporary) => {
		run.ci.info(`${site.member}: opening the snapshot in a temporary etcd`);
		return withScratchMember(run, site, { path, isTemporary, binaries, skipHash: !snapshot.hasHash }, work);
	};
	// Old data (a renamed data directory) is copied too, because etcd's Unix user could swap it for another
	// file.
	if (snapshot.member === site.member && !snapshot.isOldData)
		return open(snapshot.path, false);
	return (0,scratch_member/* withScratchDir */.Cc)(site, async (dir) => {
		const path = `${dir}/snapshot.db`;
		await run.group('Send the snapshot', () => source.copyToHosts([{ session: site, path }]));
		return open(path, true);
	});
};
const compareRequestedKeys = async (snapshot, { site, member }, request) => {
	const { keys, unclear = [] } = request;
	const candidates = (0,keys_prefixes/* candidatePrefixes */.O)(unclear);
	const totals = await countKeysInRanges(snapshot, candidates.map(keys_keys/* prefixRange */.EE));
	const withKeys = new Set(candidates.filter((_, at) => totals[at] > 0));
	const { prefixes, unresolvedLines } = (0,keys_prefixes/* resolvePrefixes */.z)(keys, unclear, (prefix) => withKeys.has(prefix));
	const compared = unresolvedLines.length > 0 ? [] : (0,keys_keys/* widestPrefixes */.Hj)(prefixes);
	const cluster = await servingMemberKeysIn(site, member.clientUrl, compared.map(keys_keys/* prefixRange */.EE), snapshot);
	const stores = { snapshot, cluster };
	return { stores, unresolvedLines, surveys: await surveyPrefixes(stores, compared, request) };
};
const planAndWriteKeys = async ({ run, ...hosts }, { member, site }, snapshot, { contents, keys }) => {
	const { desired } = run;
	const { observed } = hosts;
	run.ci.info(`${snapshot.name}: ${(0,keys_keys/* describeSnapshotContents */.s0)(contents)}`);
	const { stores, unresolvedLines, surveys } = await run.group('Compare the keys', () => compareRequestedKeys(keys, { member, site }, desired.restore));
	const differences = surveys.map(({ prefix, added, missing, different }) => ({
		prefix,
		onlyInCluster: added,
		onlyInSnapshot: missing.count,
		changed: different.count,
	}));
	const onWritten = (keysWritten) => {
		run.progress.restored = { snapshot, revision: contents.revision, differences, keysWritten };
	};
	onWritten(0);
	const surveyed = { member: member.name, snapshot, contents, unresolvedLines, surveys };
	const plan = await showPlan(run, observed, planRestoreKeys((0,request/* withLayouts */.E)(desired), observed, surveyed));
	if (desired.mode === 'plan')
		return;
	const { verify, finish } = (0,final_checks/* finalChecks */.e)(run, { ...hosts, plan });
	const context = createApplyContext(run, plan, { ...hosts, rolledBack: [], unchangedState: src_failure/* NOTHING_CHANGED */.Dh });
	await applyStages('restore-keys', plan.stages, { ...context, verify, stores, surveys, onWritten });
	if (doAllMembersServe((0,request/* withLayouts */.E)(desired), observed))
		await finish();
};

var data_history = __webpack_require__(1907);
var other_etcds_neighbours = __webpack_require__(54374);
var empty_hosts = __webpack_require__(32354);
var foreign_files = __webpack_require__(48775);
var networks = __webpack_require__(91455);
var release_and_token = __webpack_require__(18860);
var common_name = __webpack_require__(34293);
var peer_names = __webpack_require__(729);
;// CONCATENATED MODULE: ./src/plan/restore/access.ts









const accountChanges = (noun, current, restored) => {
	if (current === undefined || restored === undefined)
		return [`the ${noun} could not be compared`];
	const clause = (verb, names) => (0,plan_findings/* when */.z)(names.length > 0, `${noun} that ${verb}: ${(0,keys_keys/* listSample */.no)(names.reduce(keys_keys/* sampleWithKey */.gY, keys_keys/* NO_KEYS */.vu))}`);
	const [before, after] = [[...current.keys()], [...restored.keys()]];
	return [
		...clause('come back', after.filter((name) => !current.has(name))),
		...clause('go', before.filter((name) => !restored.has(name))),
		...clause('change', before.filter((name) => restored.has(name) && restored.get(name) !== current.get(name))),
	];
};
const AUTH_DISABLED = 'the restore disables authentication, because it is off in the snapshot: every certificate of the CA can then read and write all keys; ' +
	'restore a later snapshot, or deploy with authentication set to true at once';
const AUTH_ENABLED = 'authentication is on in the snapshot: users, passwords and roles will be those of that time';
const accessWarnings = (old, snapshot) => {
	const current = old.find(({ isOn }) => isOn) ?? old[0];
	const names = (0,keys_keys/* listSample */.no)([...(snapshot.users?.keys() ?? [])].reduce(keys_keys/* sampleWithKey */.gY, keys_keys/* NO_KEYS */.vu));
	const userWarnings = (0,plan_findings/* when */.z)(names !== '', `the snapshot brings these users, with their passwords and permissions of that time: ${names}`);
	if (!snapshot.isOn && !current?.isOn)
		return userWarnings;
	const changes = current && [
		...accountChanges('users', current.users, snapshot.users),
		...accountChanges('roles', current.roles, snapshot.roles),
	];
	return [
		snapshot.isOn ? AUTH_ENABLED : AUTH_DISABLED,
		...(0,plan_findings/* when */.z)(current?.isOn === false, 'the restore enables authentication: clients without a user are locked out'),
		...(changes?.length ? [changes.join('; ')] : []),
		...userWarnings,
	];
};
const mayAcceptMemberCertificates = ({ desired, observed }, users) => desired.members.some((member) => {
	const host = (0,state_hosts/* hostOf */.w)(observed, member);
	if ((0,cluster_member/* isPlainUrl */.Aj)(member.clientUrl) || !(0,installation/* installationOn */.ae)(host).acceptsCertificateLogin)
		return false;
	// If the inputs decide the subject, the restore replaces a certificate that has another one.
	const retained = (0,layout_policy/* policyOn */.Gn)(host).setsCertificate
		? []
		: [host.files.serverCertificate, host.files.peerCertificate];
	const names = [
		...retained.map((file) => (0,common_name/* commonNameOf */.K)(file?.text ?? '')),
		(0,peer_names/* commonNameIn */.cp)(desired.certificates.subject),
	];
	return names.some((name) => name !== '' && (users?.has(Buffer.from(name).toString('latin1')) ?? true));
});
const lockedOutFindings = (situation, { isOn, users }, refusal) => {
	const { etcdUser } = situation.desired;
	const setsSubject = situation.observed.hosts.every((host) => (0,layout_policy/* policyOn */.Gn)(host).setsCertificate);
	const isRefused = etcdUser === undefined ? !mayAcceptMemberCertificates(situation, users) : refusal !== undefined;
	const why = refusal
		? `rejects the user ${etcdUser}: ${refusal.message}`
		: 'has no user for the certificates of the members';
	return (0,plan_findings/* when */.z)(isOn && isRefused, {
		kind: 'authentication',
		about: plan_plan/* ABOUT_CLUSTER */.Dw,
		problem: `authentication is on in the snapshot, and ${why}; the restored cluster could not be checked`,
		next: `set etcd-user and etcd-password to a user with the role root, with the password that it had when the snapshot was taken${setsSubject ? '; or omit both, and set certificate-subject: CN=root' : ''}`,
	});
};

;// CONCATENATED MODULE: ./src/plan/restore/outsiders.ts









const isOnHosts = ({ desired, observed }, row) => (0,cluster_desired/* stayingAndLeavingMembers */.KB)(desired).some(({ peerUrl }) => (0,cluster_member/* hasPeerAddress */.l0)(row, peerUrl)) ||
	observed.hosts.some(({ dataIdentity }) => dataIdentity?.memberId === row.id);
const hostsWithoutData = ({ desired, observed }) => (0,cluster_desired/* stayingAndLeavingMembers */.KB)(desired).flatMap((member) => {
	const { hasMemberData, service, destroyed, addresses = [] } = (0,state_hosts/* hostOf */.w)(observed, member);
	if (hasMemberData)
		return [];
	const { name, settings } = (0,read_unit/* inputsFromUnit */.Ae)(service.unit?.text ?? destroyed?.unitText ?? '');
	const hasRecordOfName = name === member.name;
	// After a change of address, this flag keeps the old URL, unless `hosts` sets `listen=` or `peer=`.
	const initialUrls = hasRecordOfName ? settings.urls('initial-advertise-peer-urls') : [];
	const oldAddresses = initialUrls.map((peerUrl) => (0,cluster_addresses/* peerAddressOf */.uN)({ peerUrl }));
	return { member, hasRecordOfName, addresses: [...addresses, ...oldAddresses] };
});
const oldMembersNotInHosts = (situation, inSnapshot) => {
	const { cluster, offlineData = [] } = situation.observed;
	const recorded = (0,old_cluster/* uncommittedRestore */.On)(situation)?.members ?? {};
	const knownRows = [
		...(cluster?.members ?? offlineData.flatMap(({ members }) => members)),
		...(0,old_cluster/* recordedMembersWithHosts */.hJ)(situation, recorded)
			.filter(({ host }) => host === undefined)
			.map(({ name, peerUrl }) => ({ id: '', name, peerUrls: [peerUrl], clientUrls: [], isLearner: false })),
	];
	const hasNoList = knownRows.length === 0 && Object.keys(recorded).length === 0;
	const rows = hasNoList && inSnapshot.some((row) => isOnHosts(situation, row)) ? inSnapshot : knownRows;
	const elsewhere = rows.filter((row) => !isOnHosts(situation, row));
	const emptyHosts = hostsWithoutData(situation);
	return [...new Map(elsewhere.map((row) => [row.peerUrls.join(), row])).values()].map((row) => ({
		...row,
		ranOnHosts: emptyHosts.some((host) => ranOnHost(host, row, rows)),
	}));
};
const outsiderFindings = ({ desired, restoreRequest }, found) => found
	.filter((row) => row.isReachable || !(isInGoneMembers(restoreRequest.gone, row) || row.ranOnHosts))
	.map((row) => {
	const about = (0,plan_plan/* aboutMembers */.zp)(row.name || row.id);
	const problem = `is an old member at ${(0,src_text/* visibleLine */.P8)(row.peerUrls.join(', '))} whose host is not listed in hosts`;
	const next = 'add its host to hosts, marked leave if it is not to be a member';
	return row.isReachable
		? { kind: 'unlisted-member-answers', about, problem: `${problem}, and something answers there`, next }
		: {
			kind: 'member-may-return',
			about,
			problem: `${problem}, and it could come back with the old data`,
			next: `${next}; ${goneMembersAdvice((0,cluster_desired/* stayingAndLeavingMembers */.KB)(desired), row)}`,
		};
});

;// CONCATENATED MODULE: ./src/plan/restore/clients.ts






const listLeasedPrefixes = ({ leased }) => leased.map(({ prefix, keys }) => `${prefix} (${(0,src_text/* count */.U9)(keys, 'key')})`).join(', ');
const leaseEffect = (clients, leases) => leases === 'revoke'
	? `all leases are revoked, which deletes their keys, so clients must take locks and register again: ${listLeasedPrefixes(clients)}`
	: `keys with a lease come back, so locks and leader keys belong to their holders of that time until the lease runs out: ${listLeasedPrefixes(clients)}`;
const MAX_SHOWN_SCOPES = 10;
const describePatroni = ({ patroni }) => `Patroni (${(0,keys_keys/* listSample */.no)({ count: patroni.length, names: patroni.slice(0, MAX_SHOWN_SCOPES) })})`;
const patroniSteps = (isServing) => isServing
	? 'to keep the primary, run patronictl pause --wait, stop Patroni on the replicas, and restore with restore-leases: revoke; ' +
		'once patronictl list shows the leader, start Patroni on the replicas, and run patronictl resume if it is still paused'
	: 'Patroni cannot be paused while etcd has no leader: keep it running on all nodes, and restore with restore-leases: revoke, so that they elect a node with the newest data';
const PATRONI_DOCS = 'see docs/restore.md#patroni';
const patroniEffect = (clients, isServing) => `${describePatroni(clients)} gets its settings of that time, and fails over to the primary of that time if its leader key comes back; ${patroniSteps(isServing)}; ${PATRONI_DOCS}`;
const patroniFindings = (situation, { snapshot, contents, clients }, isServing) => {
	if (clients.patroni.length === 0 || situation.restoreRequest.leases !== undefined)
		return [];
	// No Patroni uses a new clone, such as that of a drill.
	const isNewClone = (0,old_cluster/* hostsWithMember */.kq)(situation).length === 0 && !contents.members.some((row) => isOnHosts(situation, row));
	const interrupted = (0,old_cluster/* uncommittedRestore */.On)(situation);
	const hasChosenToKeep = interrupted?.snapshot.sha256 === snapshot.sha256 && !interrupted.revokesLeases;
	return (0,plan_findings/* when */.z)(!isNewClone && !hasChosenToKeep, {
		kind: 'leases-not-chosen',
		about: (0,plan_plan/* aboutInput */.qj)('restore-leases'),
		problem: `is not set, and ${describePatroni(clients)} would follow the restored leader key, which can restart PostgreSQL or promote a former primary that lacks commits`,
		next: `${patroniSteps(isServing)}; to accept a failover instead, restore with restore-leases: keep; ${PATRONI_DOCS}`,
	});
};
const clientEffects = (clients, { leases }, isServing) => {
	const { leased, patroni, hasKubernetes, hasApisix, hasOthers, incompleteReason } = clients;
	const isAnyKnown = patroni.length > 0 || hasKubernetes || hasApisix;
	return [
		...(0,plan_findings/* when */.z)(leased.length > 0, leaseEffect(clients, leases)),
		...(0,plan_findings/* when */.z)(patroni.length > 0, patroniEffect(clients, isServing)),
		...(0,plan_findings/* when */.z)(hasKubernetes, 'Kubernetes needs the encryption keys of that time, a restart of its controllers, and a check of its nodes: see docs/restore.md#kubernetes'),
		// APISIX reloads when its watch is compacted (apisix/core/config_etcd.lua).
		...(0,plan_findings/* when */.z)(hasApisix, 'APISIX reads its configuration again by itself, and then serves the routes, consumers and certificates of that time'),
		...(0,plan_findings/* when */.z)(hasOthers || incompleteReason !== undefined, `${isAnyKnown ? 'other clients' : 'clients'} lose their watches, and the leases that they got after the snapshot: restart those that do not read their keys again by themselves`),
	];
};
const leaseWarnings = (clients, { leases }) => [
	...(0,plan_findings/* when */.z)(clients.incompleteReason !== undefined, `the plan may not name all clients, locks and leader keys of the snapshot: ${clients.incompleteReason}`),
	...(0,plan_findings/* when */.z)(leases === undefined && clients.leased.length > 0, `keys with a lease, such as old locks and leader keys, become valid again: ${listLeasedPrefixes(clients)}; set restore-leases to revoke to leave them out, or to keep if they are wanted`),
];

var certificates_common_name = __webpack_require__(77251);
;// CONCATENATED MODULE: ./src/plan/restore/peer-names.ts





const withPeerNamesAllowed = (desired, hosts) => {
	if (!(0,layout_policy/* clusterPolicy */.Zt)(desired).setsAllFlags)
		return hosts;
	const names = hosts.map(({ host, differences }) => differences.some(({ aspect }) => aspect === 'certificate')
		? (0,peer_names/* commonNameIn */.cp)(desired.certificates.subject)
		: ((0,certificates_common_name/* peerNameOn */.t9)(host) ?? ''));
	const flag = (value) => (0,parse_unit/* quoteArgument */.on)(`--${peer_names/* ALLOWED_CN */.Dz}=${value}`);
	return hosts.map((restored) => {
		const { member, unit, differences } = restored;
		const allowed = (0,read_unit/* settingsFromUnit */.u1)(unit).value(peer_names/* ALLOWED_CN */.Dz);
		if (names.every((name) => (0,peer_names/* admitsName */.i4)(allowed, name)))
			return restored;
		const detail = `its unit differs: --${peer_names/* ALLOWED_CN */.Dz}: ${allowed} -> ${(0,peer_names/* allowedCnValue */.Xm)(names)}`;
		return {
			...restored,
			unit: unit.replace(flag(allowed), () => flag((0,peer_names/* allowedCnValue */.Xm)(names))),
			differences: [...differences, { member: member.name, aspect: 'unit', fixedBy: 'start', detail }],
		};
	});
};
const restoredPeerNameFindings = (desired, observed) => (0,layout_policy/* clusterPolicy */.Zt)(desired).setsAllFlags
	? [...(0,certificates_common_name/* peerNameFindings */.W8)(desired, observed), ...(0,certificates_common_name/* multipleCnFindings */.q5)(desired, desired)]
	: [];

;// CONCATENATED MODULE: ./src/plan/restore/restore.ts


























const refusalOfRestore = (findings) => (0,blocked/* blockedIfAny */.mV)('the snapshot cannot be restored now', findings);
const withRestoreTarget = (situation, { version, token }) => {
	const { observed } = situation;
	const desired = (0,networks/* withRetainedSourceAddresses */.E7)(situation.desired, observed);
	const withClusterToken = (0,release_and_token/* withToken */.ub)(desired, desired.etcd.clusterToken || token);
	const withFlags = (0,release_and_token/* withRetainedFlags */.wp)(withClusterToken, desired, observed);
	return { ...situation, desired: { ...withFlags, release: { ...desired.release, version } } };
};
const planRestoredHosts = (situation, now) => withPeerNamesAllowed(situation.desired, situation.desired.members.map((member) => planRestoredHost(situation, member, now)));
const preflightFindings = (situation, snapshot, now) => {
	const { desired, observed } = situation;
	// Reuse deploy's check of `etcd-args`, which adds its findings to a plan: here an empty one.
	const flagCheck = (0,release_and_token/* blockNewUnsafeFlags */.BU)((0,blocked/* blocked */.Z5)('', {}), { ...desired, operation: 'deploy' }, observed);
	return [
		...releaseFindings(desired.release.version, snapshot),
		...stopAfterFindings(situation, snapshot),
		...(0,release_and_token/* unknownFlagFindings */.z$)(desired, desired.release.version),
		...restoredPeerNameFindings(desired, observed),
		...(flagCheck.kind === 'blocked' && !(0,old_cluster/* uncommittedRestore */.On)(situation) ? flagCheck.findings : []),
		...((0,old_cluster/* uncommittedRestore */.On)(situation) ? [] : (0,v2_keys/* v2RestoreFindings */.Le)(desired, observed)),
		...(0,networks/* networkFindings */.n)(desired, { ...observed, links: [] }),
		...restoreHostFindings(situation, snapshot, now),
		...certificateFindings(desired, planRestoredHosts(situation, now)),
	];
};
const planRestore = (situation, verified, now) => {
	const { desired } = situation;
	const { snapshot, contents } = verified;
	const hosts = planRestoredHosts(situation, now);
	const isServing = situation.observed.cluster?.statuses?.some(({ isLeader }) => isLeader) ?? false;
	const refusal = refusalOfRestore([
		...outsiderFindings(situation, verified.outsiders),
		...snapshotQuotaFindings(hosts, contents),
		...emptySnapshotFindings(situation, verified),
		...lockedOutFindings(situation, contents.authState, verified.loginRefusal),
		...patroniFindings(situation, verified, isServing),
	]);
	if (refusal)
		return refusal;
	const allNames = (0,cluster_desired/* stayingAndLeavingMembers */.KB)(desired).map(({ name }) => name);
	const clusterId = (0,old_cluster/* oldClusterId */.Rk)(situation);
	const effects = clientEffects(verified.clients, situation.restoreRequest, isServing);
	const completesUpgrade = upgradeCompletedByRestore(situation, snapshot);
	const plan = {
		...readyRestorePlan(situation, hosts, {
			sha256: snapshot.sha256,
			revokesLeases: situation.restoreRequest.leases === 'revoke',
			// The members that need each stage, in order: install files, build the new data, stop the old member,
			// commit (`closed`: the service cannot start before that), and start on the new data (`opening`).
			unprepared: hosts.filter((one) => isUnprepared(desired, one)).map(({ member }) => member.name),
			building: desired.members.map(({ name }) => name),
			stopping: allNames,
			closed: allNames,
			opening: allNames,
		}),
		summary: `restore ${snapshot.name} to ${(0,cluster_desired/* describeCluster */.K$)(desired)}${clusterId ? `, in place of cluster ${clusterId}` : ''}`,
		...(clusterId && { clusterId, needsConfirm: clusterId }),
		...(completesUpgrade && { completesUpgrade }),
		...(effects.length > 0 && { clientEffects: effects }),
		notes: [...lossNotes(situation, verified, now), ...inputNotes(situation, hosts)],
		warnings: restoreWarnings(situation, verified),
	};
	return (0,foreign_files/* blockForeignFiles */.b)((0,empty_hosts/* blockEmptyHosts */.k)(plan, desired), {
		target: desired,
		observed: situation.observed,
		now,
	});
};
const readyRestorePlan = ({ desired, observed }, firstStartHosts, restore, hasAllMembers = true) => {
	const backsUp = hasAllMembers && restore.opening.length > 0 && desired.snapshot.when !== 'never';
	const snapshotOn = backsUp
		? { member: desired.members[0].name, reason: 'the first backup of the restored cluster' }
		: undefined;
	const skipsVerify = !hasAllMembers;
	const files = firstStartHosts.flatMap(({ releaseChange }) => releaseChange?.files ?? []);
	return {
		kind: 'ready',
		stages: (0,planners/* planStages */.VC)({ ...planned_work/* NO_WORK */.I, desired, observed, firstStartHosts, restore, snapshotOn, skipsVerify }),
		...(files.length > 0 && { files }),
		units: firstStartHosts.map(({ member, unit, releaseChange }) => releaseChange?.dropIn ?? { member: member.name, text: unit }),
	};
};
const snapshotQuotaFindings = (hosts, { sizeInUseBytes, alarms }) => hosts
	.filter(({ quota }) => sizeInUseBytes >= quota && !alarms.includes('NOSPACE'))
	.map(({ member, quota }) => ({
	kind: 'snapshot-above-quota',
	about: (0,plan_plan/* aboutMembers */.zp)(member.name),
	problem: `has a quota of ${(0,cluster_sizes/* inMebibytes */.Ko)(quota)}, and the snapshot holds ${(0,cluster_sizes/* inMebibytes */.Ko)(sizeInUseBytes)}`,
	next: 'raise --quota-backend-bytes',
}));
const describeLossToEmptySnapshot = (situation, { snapshot, contents, lostKeyCount }) => contents.keys > 0 || lostKeyCount === 0 || (0,old_cluster/* hostsWithMember */.kq)(situation).length === 0
	? undefined
	: `${snapshot.name} has no keys, so the cluster would lose ${lostKeyCount ? `all of its ${(0,src_text/* count */.U9)(lostKeyCount, 'key')}` : 'all that it has'}`;
const emptySnapshotFindings = (situation, verified) => {
	const problem = ['latest', 'time'].includes(situation.restoreRequest.from.kind) &&
		describeLossToEmptySnapshot(situation, verified);
	const next = 'set it to the name of an earlier snapshot, or to this name if the cluster is to be empty';
	return problem ? [{ kind: 'snapshot-empty', about: (0,plan_plan/* aboutInput */.qj)('restore-from'), problem, next }] : [];
};
const lossNotes = (situation, { snapshot, contents: { revision, keys }, loss }, now) => {
	const minutes = Math.max(0, Math.round((now.getTime() - Date.parse(snapshot.time)) / 60_000));
	const lost = (0,restore_record/* lostRevisions */.LY)({
		snapshot,
		revision,
		oldClusterId: (0,old_cluster/* oldClusterId */.Rk)(situation) ?? '',
		oldRevision: (0,old_cluster/* oldRevision */.hz)(situation, snapshot) ?? '',
	});
	const age = snapshot.time && `, and was taken ${(0,src_text/* count */.U9)(minutes, 'minute')} ago`;
	return [
		`the snapshot has ${(0,src_text/* count */.U9)(keys, 'key')} at revision ${revision}${age}`,
		...(0,plan_findings/* when */.z)((0,old_cluster/* hostsWithMember */.kq)(situation).length > 0, `all later writes are lost${lost === undefined ? '' : ` (${(0,src_text/* count */.U9)(Number(lost), 'revision')} so far)`}, and keys that were deleted since come back`),
		...loss,
	];
};
const inputNotes = (situation, hosts) => {
	const id = (0,old_cluster/* oldClusterId */.Rk)(situation);
	const destroyed = (0,data_history/* firstDestroyedMember */.O)(situation.observed.hosts);
	return [
		...(0,plan_findings/* when */.z)(Boolean(destroyed?.unitText) && hosts.every(({ host }) => host.service.unit === undefined), `cluster ${destroyed?.clusterId} was destroyed on these hosts: the members get its directories, ports and etcd-args unless inputs set others`),
		...(0,plan_findings/* when */.z)((0,old_cluster/* uncommittedRestore */.On)(situation) !== undefined, 'an earlier restore was interrupted before it was committed: this one takes its place'),
		...(0,plan_findings/* when */.z)(id !== undefined && situation.restoreRequest.confirm === '', `the restore needs confirm: ${id}`),
		...(0,plan_findings/* when */.z)(hosts.some(({ unit, host }) => unit === host.service.unit?.text) &&
			hosts.every(({ releaseChange }) => !releaseChange?.files.length), 'existing members keep their settings: only a deploy changes those'),
		...(0,plan_findings/* when */.z)(hosts.some(({ hasOtherCa }) => hasOtherCa), 'the members keep their CA, which is not ca-cert: only a deploy changes it'),
		'the cluster gets a new ID from a random token: update expect-cluster-id wherever it is set',
	];
};
const restoreWarnings = (situation, verified) => {
	const { snapshot, contents } = verified;
	const { release } = situation.desired;
	const isClone = !contents.members.some((row) => isOnHosts(situation, row));
	const onDeletedFiles = situation.observed.hosts.filter(({ process, hasMemberData }) => process && !hasMemberData);
	return [
		...[describeLossToEmptySnapshot(situation, verified) ?? []].flat(),
		...(0,v2_keys/* v2RestoreWarnings */._m)(situation.observed),
		...(0,plan_findings/* when */.z)(isClone, 'the snapshot comes from other hosts: this cluster will hold all their secrets, and applications that use it act on the same real systems; give a clone its own CA'),
		...accessWarnings(situation.hostFacts.flatMap(({ oldAuthState }) => oldAuthState ?? []), contents.authState),
		...leaseWarnings(verified.clients, situation.restoreRequest),
		...(0,plan_findings/* when */.z)(!isClone && contents.members.some(({ peerUrls }) => peerUrls.length > 1), 'each restored member is listed with one peer URL, at its address in hosts: add the others with etcdctl member update'),
		...(0,plan_findings/* when */.z)(contents.alarms.includes('NOSPACE'), 'the snapshot has the alarm NOSPACE: the new data is compacted and defragmented, and the alarm disarmed'),
		...(0,plan_findings/* when */.z)(contents.alarms.includes('CORRUPT'), 'the snapshot has the alarm CORRUPT, which is disarmed: it may come from the member whose data was wrong'),
		...(0,plan_findings/* when */.z)(
		// A member of a later minor version writes the format of its cluster until the upgrade is complete.
		(0,cluster_version/* minorOf */.Hs)(snapshot.release) === (0,cluster_version/* minorOf */.Hs)(release.version) &&
			(0,cluster_version/* isDowngrade */.qk)([snapshot.release], release.version), `the snapshot comes from etcd ${snapshot.release}, a later patch than ${release.version}`),
		...(0,plan_findings/* when */.z)(!isClone && (0,old_cluster/* hostsWithMember */.kq)(situation).length === 0 && (0,old_cluster/* oldRevision */.hz)(situation) === undefined, 'no old data shows the last revision: it is raised by a billion or more, but restart all clients if they may have seen a higher one'),
		...onDeletedFiles.map(({ member }) => `${member} runs on deleted files: its data is lost when it stops, and cannot be recovered`),
	];
};
const newRestoreRecord = (situation, { snapshot, contents }, token) => {
	const { members, release } = situation.desired;
	return {
		token,
		clusterId: (0,storage_data/* computeClusterId */.rt)(members.map(({ peerUrl }) => (0,storage_data/* bootstrapMemberId */.up)([peerUrl], token))),
		oldClusterId: (0,old_cluster/* oldClusterId */.Rk)(situation) ?? '',
		confirm: situation.restoreRequest.confirm,
		expectClusterId: situation.desired.health.expectClusterId,
		from: situation.restoreFromKey,
		snapshot,
		digest: '',
		version: release.version,
		members: Object.fromEntries(members.map(({ name, peerUrl }) => [name, peerUrl])),
		...(situation.restoreRequest.leases === 'revoke' && { revokesLeases: true }),
		revision: contents.revision,
		oldRevision: (0,old_cluster/* oldRevision */.hz)(situation, snapshot) ?? '',
	};
};
const stateBeforeRestore = (situation, name, { token, now }) => {
	const record = (0,old_cluster/* restoreRecordOn */.xE)(situation, name);
	if (record && ((0,restore_record/* isRestoreUnfinished */.sz)(record) || record.token === token))
		return { suffix: record.suffix, wasRunning: record.wasRunning };
	const { dataIdentity, service } = (0,state_hosts/* hostOf */.w)(situation.observed, { name });
	return {
		suffix: `removed-${dataIdentity?.memberId ?? 'unknown'}-${(0,format/* fileTimestamp */.NQ)(now)}`,
		wasRunning: ['active', 'activating'].includes(service.activeState),
	};
};

;// CONCATENATED MODULE: ./src/plan/restore/resume.ts









const planResumedRestore = (situation, record, now) => {
	const refusal = refusalOfRestore((0,old_cluster/* continuedIdentityFindings */.s5)(situation, record));
	if (refusal)
		return refusal;
	const { desired } = situation;
	const { clusterId, snapshot } = record;
	const participants = situation.hostFacts.filter((facts) => facts.record?.token === record.token);
	const pending = participants
		.filter((facts) => (0,restore_record/* isRestoreUnfinished */.sz)(facts.record))
		.map(({ member }) => member);
	const isDone = pending.length === 0 && participants.some((facts) => facts.record?.phase === 'done');
	const hosts = planRestoredHosts(situation, now).filter(({ member }) => pending.includes(member.name));
	const findings = isDone
		? []
		: [
			...otherInputFindings(situation, record, pending),
			...certificateFindings(desired, hosts),
			...hosts.flatMap((one) => (0,plan_findings/* withSubject */.t)((0,plan_plan/* aboutMembers */.zp)(one.member.name), [
				...existingUnitFindings(situation, one),
				...releaseChangeFindings(situation, one.host),
			])),
		];
	if (findings.length > 0)
		return (0,blocked/* blocked */.Z5)('an earlier restore must be finished first', { findings });
	const toStart = isDone ? [] : participants.map(({ member }) => member);
	const missing = isDone ? [] : Object.keys(record.members).filter((name) => !toStart.includes(name));
	// The hosts that still need each stage. Only the last two stages remain: to commit (`closed`, because the
	// service cannot start before that), and to start etcd on the new data (`opening`).
	const remaining = { unprepared: [], building: [], stopping: [], closed: pending, opening: toStart };
	const hasAllMembers = missing.length === 0;
	const plan = {
		...readyRestorePlan(situation, hosts, { sha256: snapshot.sha256, ...remaining }, hasAllMembers),
		clusterId,
		summary: isDone
			? `cluster ${clusterId} was already restored from ${snapshot.name}`
			: `finish the restore of ${snapshot.name} as cluster ${clusterId}`,
		...(!isDone && record.oldClusterId !== '' && { needsConfirm: record.oldClusterId }),
		warnings: [
			...(0,plan_findings/* when */.z)(isDone, `nothing is restored, because a restore with these inputs has just ended: to restore again, which loses all writes since then, set confirm: ${clusterId}`),
			...missing.map((name) => `${name} is not started, because its host is not listed or has lost its disk: replace it with deploy`),
		],
	};
	return (0,foreign_files/* blockForeignFiles */.b)(plan, { target: desired, observed: situation.observed, now });
};
const otherInputFindings = (situation, record, pending) => {
	const otherInput = (input, problem) => ({
		kind: 'restore-has-other-inputs',
		about: (0,plan_plan/* aboutInput */.qj)(input),
		problem,
		next: 'run it again with its own inputs; another restore can follow',
	});
	const urlOf = (name) => situation.desired.members.find((member) => member.name === name)?.peerUrl;
	const recorded = Object.entries(record.members).map(([name, url]) => `${name} at ${url}`);
	const hasOtherHosts = pending.some((name) => urlOf(name) !== record.members[name]) ||
		(0,old_cluster/* hostsWithMember */.kq)(situation).some(({ member, id }) => !pending.includes(member) && id !== record.clusterId);
	const leases = record.revokesLeases ? 'revoke' : 'keep';
	const confirm = record.oldClusterId && ` with confirm: ${record.oldClusterId}`;
	return [
		...(0,plan_findings/* when */.z)(!(0,old_cluster/* asksForSameRestore */.y1)(situation, record), otherInput('restore-from', `the earlier restore is of ${record.snapshot.name}${confirm}`)),
		...(0,plan_findings/* when */.z)((situation.restoreRequest.leases ?? leases) !== leases, otherInput('restore-leases', `the earlier restore has built its data with ${leases}`)),
		...(0,plan_findings/* when */.z)(hasOtherHosts, otherInput('hosts', `the earlier restore has the members ${recorded.join(', ')}`)),
	];
};

var restore = __webpack_require__(27909);
var digest = __webpack_require__(29453);
var client_files = __webpack_require__(85904);
;// CONCATENATED MODULE: ./src/cluster/keys/clients.ts

const clients_KUBERNETES = /^\/registry\/|^compact_rev_key$/;
const APISIX = /^\/apisix\//;
const ETCD_DEPLOY = /^etcd-deploy\//;
const PATRONI = /^(.{1,200}?)\/(?:(initialize|config|leader|failover|history|status|sync|failsafe|optime\/leader)|members\/[^/]+)$/s;
const MAX_PATRONI_SCOPES = 10_000;
const clientCounter = () => {
	const found = { hasKubernetes: false, hasApisix: false, hasOthers: false };
	const namesByScope = new Map();
	// `lossCounter` groups keys by prefix. Only its count `back` is used here, and no revision.
	const leased = (0,keys_keys/* lossCounter */.gC)();
	const addPatroniKey = (key) => {
		const [, scope, name = 'members'] = PATRONI.exec(key) ?? [];
		if (!scope || (namesByScope.size >= MAX_PATRONI_SCOPES && !namesByScope.has(scope)))
			return false;
		namesByScope.set(scope, (namesByScope.get(scope) ?? new Set()).add(name));
		return true;
	};
	return {
		add: (key, isLeased = false) => {
			if (ETCD_DEPLOY.test(key))
				return;
			if (isLeased)
				leased.add(key, 'back');
			if (clients_KUBERNETES.test(key))
				found.hasKubernetes = true;
			else if (APISIX.test(key))
				found.hasApisix = true;
			else if (!addPatroniKey(key))
				found.hasOthers = true;
		},
		result: () => {
			// Many programs have keys named `config` or `leader`, so these keys alone do not identify Patroni.
			const scopes = [...namesByScope].filter(([, names]) => names.has('initialize') && names.size > 1);
			return {
				...found,
				hasOthers: found.hasOthers || scopes.length < namesByScope.size,
				patroni: scopes.map(([scope]) => (0,keys_keys/* showKey */.Nh)(scope)).sort(),
				leased: leased.result('').prefixes.map(({ prefix, back }) => ({ prefix, keys: back })),
			};
		},
	};
};

var key_sample = __webpack_require__(72204);
var offline_data = __webpack_require__(21356);
var pki_authority = __webpack_require__(3133);
;// CONCATENATED MODULE: ./src/run/restore/test-snapshot.ts





















const predictedBump = (situation, snapshot) => {
	const old = (0,old_cluster/* oldRevision */.hz)(situation, snapshot) ?? '0';
	return (0,restore_record/* revisionBump */.wv)({ revision: snapshot.revision || old, oldRevision: old });
};
const testSnapshotBeforeRestore = async (situation, { snapshot, copyToHosts }, copy) => {
	const { run, desired } = situation;
	await copyToHosts([copy]);
	const firstHost = planRestoredHosts(situation, run.startedAt)[0];
	const binaries = (0,stages_bootstrap/* needsRelease */.Do)(firstHost)
		? { machine: firstHost.host.machine, version: desired.release.version }
		: 'installed';
	const bumpRevisionBy = predictedBump(situation, snapshot);
	return withScratchMember(run, copy.session, { path: copy.path, isTemporary: true, binaries, bumpRevisionBy, skipHash: !snapshot.hasHash }, async (scratch) => {
		const { contents } = scratch;
		const probes = oldMembersNotInHosts(situation, contents.members).map(async (row) => ({
			...row,
			isReachable: (await (0,offline_data/* idIfReachable */.Q)(copy.session, row)).length > 0,
		}));
		const { login } = copy.session;
		const loginResult = login && contents.authState.isOn ? await scratch.tryLogin(login) : undefined;
		return {
			snapshot,
			contents,
			loginRefusal: loginResult && (0,answers/* authenticationRefusal */.dz)(loginResult.stderr),
			outsiders: await Promise.all(probes),
			...(await readClientsAndKeyLoss(situation, await test_snapshot_withCheapRanges(scratch, copy))),
		};
	});
};
const MANY_KEYS = 200_000;
const test_snapshot_withCheapRanges = async (scratch, { session, path }) => {
	const { contents, keys } = scratch;
	if (contents.keys <= MANY_KEYS)
		return scratch;
	const sample = await (0,key_sample/* sampleKeys */.nu)(session, contents.sizeBytes, path).catch(() => []);
	return { ...scratch, keys: { ...keys, cheapRanges: (0,keys_ranges/* rangesFromSamples */.IY)([sample]) } };
};
const readClientsAndKeyLoss = async (situation, scratch) => {
	const counter = clientCounter();
	let incompleteness = {};
	async function* scanOnce() {
		try {
			yield* scanForClients(scratch, situation.desired.release.version, counter);
		}
		catch (error) {
			incompleteness = { incompleteReason: (0,src_failure/* errorClause */.Y7)(error) };
			throw error;
		}
	}
	// Reading all keys is the slowest part, so the comparison shares this scan. The rest is read afterwards.
	const savedKeys = scanOnce();
	const compared = await compareKeys(situation, scratch, { savedKeys, onGone: counter.add });
	await (0,external_node_stream_promises_.finished)(external_node_stream_.Readable.from(savedKeys).resume()).catch(() => undefined);
	return { ...compared, clients: { ...counter.result(), ...incompleteness } };
};
const compareKeys = async ({ run, desired, observed, sites }, scratch, options) => {
	const member = desired.members.find((one) => (0,state_hosts/* hostOf */.w)(observed, one).service.activeState === 'active');
	if (member === undefined)
		return { loss: [] };
	const { clientUrl } = (0,settings_settings/* atCurrentAddress */.D2)(member, (0,state_hosts/* hostOf */.w)(observed, member));
	const site = sites[desired.members.indexOf(member)];
	const loss = await countRestoreLoss(scratch, site, clientUrl, options);
	if (!loss.ok)
		return { loss: [`its keys could not be compared with those of the cluster: ${loss.reason}`] };
	const differences = loss.value.prefixes.map((counts) => ({
		prefix: counts.prefix,
		onlyInCluster: counts.gone,
		changed: counts.older,
		onlyInSnapshot: counts.back,
	}));
	run.progress.restored &&= { ...run.progress.restored, differences };
	return { loss: (0,keys_keys/* lossLines */.Tj)(loss.value), lostKeyCount: loss.value.gone };
};
const makeRestoreSource = async (situation, { snapshot, contents, copyToHosts, protectFromDeletion }, copies, deleteCopies) => {
	const { run, desired } = situation;
	const { session: site, path } = copies[0];
	const hosts = planRestoredHosts(situation, run.startedAt);
	return {
		contents,
		testedBump: predictedBump(situation, snapshot),
		protectFromDeletion,
		deleteCopies,
		quota: Math.min(...hosts.map(({ quota }) => quota)),
		trialPems: await createTrialCredentials(run, desired),
		copyToHosts: async () => {
			if (copies.length > 1)
				await copyToHosts(copies.slice(1));
			return copies.map((copy) => copy.path);
		},
		readBumpedContents: (bumpRevisionBy, binDir) => {
			// The binaries of a member that another tool installed need not be in one directory.
			const binaries = site.discovery && !(0,stages_bootstrap/* needsRelease */.Do)(hosts[0]) ? 'installed' : { folder: binDir };
			const toOpen = {
				path,
				isTemporary: true,
				bumpRevisionBy,
				binaries,
				skipHash: !snapshot.hasHash,
			};
			return withScratchMember(run, site, toOpen, (scratch) => Promise.resolve(scratch.contents));
		},
	};
};
const createTrialCredentials = async (run, { members, certificates }) => {
	const [now, key] = [new Date(), 'ecdsa-p256'];
	const ca = await (0,new_ca/* createCa */.x)(now, 'etcd-deploy restore', key);
	const { authority } = (0,pki_authority/* checkAuthority */.Q)(ca.certificatePem, ca.privateKeyPem(), now);
	const request = (0,issue/* memberCertificateRequest */.vK)({
		member: members[0],
		members,
		certificates: { ...certificates, mode: 'shared', sans: ['127.0.0.1'] },
	});
	const rootRequest = { ...request, key, subject: [['CN', 'root']] };
	const pair = await (0,issue/* issueForRequest */.Ed)(authority, rootRequest, { days: 1, now });
	run.maskSecret(pair.privateKeyPem());
	return () => [ca.certificatePem, pair.certificatePem, pair.privateKeyPem()];
};

;// CONCATENATED MODULE: ./src/run/restore/restore.ts









































const restore_restore = async (initialRun) => {
	const chooseSource = await prepareSource(initialRun);
	await (0,run_observation/* withCluster */.Bq)(initialRun, async (observe) => {
		const observation = await observe();
		const inputsDigest = (0,digest/* restoreInputsDigest */.Mr)((0,request/* withLayouts */.E)(initialRun.desired));
		const situation = await readRestoreSituation(observation, inputsDigest);
		const record = (0,old_cluster/* committedRestore */.Hz)(situation) ?? (0,old_cluster/* repeatedRestore */.Zf)(situation);
		return record
			? continueRestore(withRestoreTarget(situation, record), record)
			: beginRestore(situation, chooseSource);
	});
};
const readRestoreSituation = async (observation, inputsDigest) => {
	const { progress } = observation.run;
	const desired = (0,request/* withLayouts */.E)(observation.run.desired);
	const restoreRequest = desired.restore;
	// A file on the runner is identified by its hash, because its path or content may differ in the next run.
	const restoreFromKey = progress.restored?.snapshot.sha256 ?? JSON.stringify(restoreRequest.from);
	const situation = { ...observation, desired, restoreRequest, restoreFromKey, inputsDigest, hostFacts: [] };
	const refusal = (0,guards/* refusalByGuards */._)(desired, observation.observed);
	if (refusal)
		publishRestorePlan(situation, refusal);
	refuseRestoreOnFindings(situation, unchangeableFindings(situation));
	return {
		...situation,
		hostFacts: await Promise.all(observation.sites.map((site) => readRestoreFactsOfHost(situation, site))),
	};
};
const readRestoreFactsOfHost = async ({ desired, observed }, site) => {
	const { destroyed, restored, hasMemberData } = (0,state_hosts/* hostOf */.w)(observed, { name: site.member });
	const [hostFacts, sinceRestore, destroyedRevision, oldAuthState] = await Promise.all([
		(0,host_restore/* readRestoreHostFacts */.X0)(site),
		restored &&
			(0,host_history/* readTimeSinceRestore */.cx)(site, {
				...restored,
				serviceName: site.layout.serviceName,
				snapshotDir: desired.snapshot.dir,
			}),
		destroyed && readPastRevision(site, destroyed),
		// A restore is the fix for a damaged database, so it must work even if this read fails.
		hasMemberData ? (0,data/* readMemberPages */.VM)(site).then(storage_database/* authenticationInDatabase */.hj, () => undefined) : undefined,
	]);
	return {
		...hostFacts,
		...(sinceRestore && { sinceRestore }),
		...(destroyedRevision && { destroyedRevision }),
		...(oldAuthState && { oldAuthState }),
	};
};
const unchangedStateOfRestore = ({ hostFacts }) => {
	if (!hostFacts.some(({ record }) => (0,restore_record/* isRestoreUnfinished */.sz)(record)))
		return src_failure/* NOTHING_CHANGED */.Dh;
	const state = 'this run changed nothing, and the earlier restore is still unfinished';
	return hostFacts.some(({ record }) => record?.phase === 'committed')
		? { state }
		: {
			state: `${state} (while no host has committed it, deploy with cancel-restore: true keeps the old cluster)`,
		};
};
const publishRestorePlan = (situation, plan) => {
	// Unlike a deploy, a restore reaches its desired state in a single step.
	const target = { ...situation.desired, laterTargets: [], isFinal: true };
	const digest = (0,decide/* publishPlan */.JL)(situation.run, situation.observed, { plan, target, logLines: [] });
	// `etcd-deploy replay` cannot make this plan again without the snapshot, so no facts are recorded for it.
	situation.run.progress.recorded = undefined;
	if (plan.kind === 'blocked')
		throw (0,blocked/* blockedFailure */.Lg)(plan, unchangedStateOfRestore(situation));
	return { plan, digest };
};
const refuseRestoreOnFindings = (situation, findings) => {
	const refusal = refusalOfRestore(findings);
	if (refusal)
		publishRestorePlan(situation, refusal);
};
const publishAndCheckApproval = (situation, plan, resumed) => situation.run.group('Plan', async () => {
	const { run, observed, desired } = situation;
	const { expectPlan } = desired;
	const published = publishRestorePlan(situation, plan);
	const isStillApproved = expectPlan === resumed?.digest && [undefined, situation.inputsDigest].includes(resumed.settings);
	if (!isStillApproved && !(0,expected_plan/* approvedPlan */.XB)(run, observed, { plan: published.plan, target: desired }))
		throw (0,refused_digest/* refusedDigestFailure */.r)(published.plan, published.digest, desired);
	await run.terminal?.checkNewHosts(run, published.plan, observed);
	return { ...published, digest: expectPlan || published.digest };
});
const recordRestoreForReport = ({ progress }, record) => {
	const { snapshot, revision } = record;
	progress.restored = { ...progress.restored, snapshot, revision, lostRevisions: (0,restore_record/* lostRevisions */.LY)(record) };
};
const continueRestore = async (situation, record) => {
	const { run, desired } = situation;
	const { plan } = await publishAndCheckApproval(situation, planResumedRestore(situation, record, run.startedAt), record);
	recordRestoreForReport(run, record);
	if (desired.mode === 'do')
		await applyRestore(situation, plan, { record });
};
const beginRestore = async (initial, chooseSource) => {
	const { run, sites } = initial;
	refuseRestoreOnFindings(initial, ownershipFindings(initial));
	refuseRestoreOnFindings(initial, (0,old_cluster/* identityFindings */.XN)(initial));
	const interrupted = (0,old_cluster/* uncommittedRestore */.On)(initial);
	const earlierChoice = interrupted && (0,old_cluster/* asksForSameRestore */.y1)(initial, interrupted) ? interrupted.snapshot : undefined;
	const source = await chooseSource(sites, { ...factsForSnapshotChoice(initial), earlierChoice });
	const token = (0,external_node_crypto_.randomBytes)(16).toString('hex');
	const situation = withRestoreTarget(initial, { version: restoreVersion(initial, source.snapshot), token });
	refuseRestoreOnFindings(situation, preflightFindings(situation, source.snapshot, run.startedAt));
	const { members, mode } = situation.desired;
	const receivers = sites.slice(0, mode === 'plan' ? 1 : members.length);
	await withAllScopes(receivers, scratch_member/* withScratchDir */.Cc, async (dirs, deleteDirs) => {
		const copies = receivers.map((session, index) => ({ session, path: `${dirs[index]}/snapshot.db` }));
		const verified = await run.group('Test the snapshot in a temporary etcd', () => testSnapshotBeforeRestore(situation, source, copies[0]).catch((error) => {
			throw (0,apply_context/* withState */.Q2)(error, unchangedStateOfRestore(situation));
		}));
		const record = newRestoreRecord(situation, verified, token);
		recordRestoreForReport(run, record);
		const resumed = interrupted && isSameRestore(interrupted, record) ? interrupted : undefined;
		const { plan, digest } = await publishAndCheckApproval(situation, planRestore(situation, verified, run.startedAt), resumed);
		if (mode === 'plan')
			return;
		await applyRestore(situation, plan, {
			record: { ...record, digest, settings: situation.inputsDigest },
			source: await makeRestoreSource(situation, { ...source, ...verified }, copies, deleteDirs),
		});
	});
};
const factsForSnapshotChoice = (situation) => {
	const [{ members }, { hosts }] = [situation.desired, situation.observed];
	const addresses = [
		...members.flatMap((member) => [member.address, (0,cluster_addresses/* peerAddressOf */.uN)(member)]),
		...hosts.flatMap(other_etcds_neighbours/* etcdsOn */.vD).flatMap((etcd) => etcd.addresses),
	];
	const unitPeerUrls = hosts.flatMap((host) => ['initial-advertise-peer-urls', 'listen-peer-urls'].flatMap((flag) => (0,settings_settings/* unitSettings */.Ys)(host)?.urls(flag) ?? []));
	return {
		locatedRun: (0,run_run/* withDesired */.Be)(situation.run, situation.desired),
		clusterId: (0,old_cluster/* oldClusterId */.Rk)(situation) ?? '',
		machines: hosts.map(({ machine }) => machine),
		destroyedId: (0,data_history/* firstDestroyedMember */.O)(hosts)?.clusterId,
		restoredPeers: { peerUrls: members.map(({ peerUrl }) => peerUrl), addresses, unitPeerUrls },
	};
};
const isSameRestore = (...records) => new Set(records.map(({ snapshot, members, version, revokesLeases }) => JSON.stringify([snapshot.sha256, members, version, revokesLeases]))).size === 1;
const suffixHasMemberId = (suffix) => !suffix.startsWith('removed-unknown-');
const withBinariesInBinDir = (site) => {
	const [{ discovery, layout }, tools] = [site, (0,as_member/* clientToolsOf */.KS)(site)];
	if (!discovery || !tools)
		return site;
	const { programs } = (0,scratch_member/* unprivilegedTools */.AA)(layout.binDir);
	return { ...site, discovery: { ...discovery, toolsOrReason: { ...tools, programs } } };
};
const applyRestore = async (situation, plan, prepared) => {
	const { desired, observed, sites } = situation;
	const { clusterId: expectClusterId, token } = prepared.record;
	const run = (0,run_run/* withDesired */.Be)(situation.run, { ...desired, health: { ...desired.health, expectClusterId } });
	const state = {
		...prepared,
		hasBegun: (0,old_cluster/* uncommittedRestore */.On)(situation) !== undefined,
		stateBeforeRestore: (name) => stateBeforeRestore(situation, name, { token, now: run.startedAt }),
	};
	const checks = (0,final_checks/* finalChecks */.e)(run, { plan, observed, sites });
	const unchangedState = unchangedStateOfRestore(situation);
	const base = createApplyContext(run, plan, { ...situation, rolledBack: [], unchangedState });
	const withNewRelease = (0,stage/* membersIn */.Jp)(plan.stages, 'fetch');
	// The restored members have the addresses in `hosts`, whatever the old ones had.
	const context = {
		...base,
		verify: checks.verify,
		restore: state,
		hosts: base.hosts.map((host) => ({
			...host,
			currentMember: host.member,
			site: withNewRelease.includes(host.member.name) ? withBinariesInBinDir(host.site) : host.site,
		})),
	};
	await signCertificatesInAdvance(run, plan.stages, context);
	const reversible = plan.stages.filter(({ kind }) => prepared.source && restore/* REVERSIBLE_STAGES */.kd.includes(kind));
	await applyStages('restore', reversible, context).catch(async (error) => {
		throw await undoRestore(context, error);
	});
	recordRestoreForReport(run, state.record);
	const suffix = observed.hosts
		.map(({ member }) => state.stateBeforeRestore(member).suffix)
		.find(suffixHasMemberId);
	if (suffix)
		run.progress.undoInputs = { name: `member.${suffix}`, confirm: expectClusterId };
	await applyStages('restore', plan.stages.slice(reversible.length), context).catch((error) => {
		throw withStateAfterCommit(error, run);
	});
	// An interrupted restore leaves its copy of the snapshot behind.
	await removeAbandonedFiles(context);
	if (plan.stages.length > 0 && (0,stage/* membersIn */.Jp)(plan.stages, 'verify').length === 0)
		return;
	await checks.finish();
	await (0,client_files/* issueClientCertificates */.d)(run, sites);
};
const withStateAfterCommit = (error, { progress }) => error instanceof src_failure/* Failure */.HR
	? error.withFacts({
		state: progress.verdict?.healthy
			? 'the cluster is restored and serves clients'
			: 'the restore is unfinished: any member that runs has the new data, and the old data is kept in a renamed directory',
		...((0,src_failure/* nextStepOf */.Vt)(error.facts) ?? { next: restore_record/* FINISH_RESTORE */.XI }),
	})
	: error;

;// CONCATENATED MODULE: ./src/run/executors.ts
/** Everything that load-executors.ts loads together with the executors of stages. */












/***/ })

};
;
if (globalThis.etcdDeployBuild !== 'aa9cbc0be772f312765f13b61e37b7956add92869ac99f7a20c2bbab7eaa38fb') throw new Error('etcd-deploy was updated during this run; run it again');
