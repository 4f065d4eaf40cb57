"use strict";
exports.id = 432;
exports.ids = [432,128];
exports.modules = {

/***/ 64483:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {

__webpack_require__.d(__webpack_exports__, {
LH: function() { return /* binding */ withRetries; },
Nd: function() { return /* binding */ openApi; },
cU: function() { return /* binding */ explainApiError; },
qi: function() { return /* binding */ unlessDenied; }
});
/* unused harmony export ApiFailure */
var node_stream_consumers__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(38321);
var node_stream_consumers__WEBPACK_IMPORTED_MODULE_0___default = /*#__PURE__*/__webpack_require__.n(node_stream_consumers__WEBPACK_IMPORTED_MODULE_0__);
var _actions_http_client__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(44942);
var _failure_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(1633);
var _runner_proxy_js__WEBPACK_IMPORTED_MODULE_3__ = __webpack_require__(5558);
var _text_js__WEBPACK_IMPORTED_MODULE_6__ = __webpack_require__(48992);
var _time_abort_js__WEBPACK_IMPORTED_MODULE_4__ = __webpack_require__(2343);
var _time_format_js__WEBPACK_IMPORTED_MODULE_5__ = __webpack_require__(56622);







const TIMEOUT_MS = 20_000;
const MAX_REDIRECTS = 3;
const PAGE_SIZE = 100;
const MAX_PAGES = 100;
const ATTEMPTS = 3;
const FIRST_BACKOFF_MS = 1000;
const MAX_WAIT_MS = 60_000;
class ApiFailure extends _failure_js__WEBPACK_IMPORTED_MODULE_2__/* .Failure */ .HR {
	status;
	retryAfterMs;
	constructor(why, 
	status = 0, 
	retryAfterMs) {
		super({ what: 'an API request failed', why });
		this.status = status;
		this.retryAfterMs = retryAfterMs;
	}
	get isDenied() {
		return this.retryAfterMs === undefined && [403, 404, 410].includes(this.status);
	}
}
const openApi = (settings) => {
	const base = new URL(`${(0,_text_js__WEBPACK_IMPORTED_MODULE_6__/* .trimEndMatching */ .ff)(settings.url, /\//)}/`);
	const isGitea = base.pathname.endsWith('/api/v1/');
	const call = async (method, path, body) => {
		const url = new URL(path, base);
		const label = `${method} ${url.origin}${url.pathname}`;
		const reply = await sendWithinServer(settings, method, url, body).catch((error) => {
			settings.signal?.throwIfAborted();
			throw new ApiFailure(`${label}: ${(0,_text_js__WEBPACK_IMPORTED_MODULE_6__/* .visibleLine */ .P8)((0,_failure_js__WEBPACK_IMPORTED_MODULE_2__/* .errorSentence */ .O8)(error))}`, 0, 0);
		});
		return { data: parseReply(label, reply), link: String(reply.headers['link'] ?? '') };
	};
	return {
		isGitea,
		request: async (method, path, body) => (await call(method, path, body)).data,
		list: async (path, query = {}) => {
			const items = new Map();
			for (let page = 1; page <= MAX_PAGES; page++) {
				const paging = { [isGitea ? 'limit' : 'per_page']: String(PAGE_SIZE), page: String(page) };
				const search = new URLSearchParams({ ...query, ...paging }).toString();
				// Gitea has null for some empty lists.
				const { data, link } = await call('GET', `${path}?${search}`);
				if (data !== null && !Array.isArray(data))
					throw new ApiFailure(`${path} is not a list`);
				const sizeBefore = items.size;
				for (const item of (data ?? []))
					items.set(item.id, item);
				// Some of Gitea's lists have no Link header, and others ignore the page number.
				if (isGitea ? items.size === sizeBefore : !link.includes('rel="next"'))
					return [...items.values()];
			}
			throw new ApiFailure(`${path} has more than ${MAX_PAGES} pages`);
		},
	};
};
const sendWithinServer = async ({ token, signal }, method, first, body) => {
	const client = new _actions_http_client__WEBPACK_IMPORTED_MODULE_1__.HttpClient('etcd-deploy', [], { allowRedirects: false, socketTimeout: 2 * TIMEOUT_MS });
	const headers = {
		accept: 'application/vnd.github+json',
		authorization: `Bearer ${token}`,
		...(body && { 'content-type': 'application/json' }),
	};
	const send = async (url) => {
		const response = await (0,_runner_proxy_js__WEBPACK_IMPORTED_MODULE_3__/* .withProxyVariables */ .w3)(url, () => client.request(method, url.href, body ? JSON.stringify(body) : null, headers));
		const { statusCode: status = 0, headers: received } = response.message;
		return { status, headers: received, text: await (0,node_stream_consumers__WEBPACK_IMPORTED_MODULE_0__.text)(response.message) };
	};
	for (let [url, redirects] = [first, 0];; redirects++) {
		const reply = await (0,_time_abort_js__WEBPACK_IMPORTED_MODULE_4__/* .untilAborted */ .Eu)((0,_time_abort_js__WEBPACK_IMPORTED_MODULE_4__/* .rejectIfLate */ .fF)(send(url), TIMEOUT_MS), signal);
		const { location } = reply.headers;
		if (![301, 302, 307, 308].includes(reply.status) || !location || redirects === MAX_REDIRECTS)
			return reply;
		url = new URL(location, url);
		if (url.origin !== first.origin)
			return reply;
	}
};
const parseReply = (label, reply) => {
	const { status, text } = reply;
	const outcome = `${label} returned ${status}`;
	if (status >= 400) {
		const { message } = (0,_text_js__WEBPACK_IMPORTED_MODULE_6__/* .jsonFields */ .yX)(text);
		const detail = typeof message === 'string' && message !== '' ? ` (${(0,_text_js__WEBPACK_IMPORTED_MODULE_6__/* .visibleLine */ .P8)(message)})` : '';
		const waitMs = rateLimitWaitMs(reply);
		if (waitMs === undefined)
			throw new ApiFailure(outcome + detail, status, status >= 500 ? 0 : undefined);
		throw new ApiFailure(`${outcome}: the rate limit ends in ${(0,_time_format_js__WEBPACK_IMPORTED_MODULE_5__/* .formatDuration */ .a3)(waitMs)}`, status, waitMs);
	}
	if (status >= 300)
		throw new ApiFailure(`${outcome}, a redirect to another server or in a loop`, status);
	try {
		return JSON.parse(text);
	}
	catch {
		throw new ApiFailure(`${outcome} without JSON`, status);
	}
};
const rateLimitWaitMs = ({ status, headers, text }) => {
	if (status !== 403 && status !== 429)
		return undefined;
	const after = Number(headers['retry-after']);
	if (after >= 0)
		return after * 1000;
	const reset = Number(headers['x-ratelimit-reset']);
	if (headers['x-ratelimit-remaining'] === '0' && reset > 0)
		return Math.max(0, reset * 1000 - Date.now());
	return status === 429 || /rate limit/i.test(text) ? MAX_WAIT_MS : undefined;
};
const withRetries = async (work, { log, signal }) => {
	for (let attempt = 1;; attempt++) {
		try {
			return await work();
		}
		catch (error) {
			if (!(error instanceof ApiFailure) || attempt === ATTEMPTS)
				throw error;
			if (error.retryAfterMs === undefined || error.retryAfterMs > MAX_WAIT_MS)
				throw error;
			const waitMs = Math.max(error.retryAfterMs, FIRST_BACKOFF_MS * 2 ** (attempt - 1));
			log(`${error.facts.why}. Retrying in ${(0,_time_format_js__WEBPACK_IMPORTED_MODULE_5__/* .formatDuration */ .a3)(waitMs)}.`);
			await (0,_time_abort_js__WEBPACK_IMPORTED_MODULE_4__/* .pause */ .v7)(waitMs, signal);
		}
	}
};
const unlessDenied = (request) => request.catch((error) => {
	if (error instanceof ApiFailure && error.isDenied)
		return undefined;
	throw error;
});
const ENABLE_ISSUES = "enable issues in the repository's settings";
const explainApiError = (error, permissions) => {
	const why = (error instanceof ApiFailure && error.facts.why) || (0,_failure_js__WEBPACK_IMPORTED_MODULE_2__/* .errorSentence */ .O8)(error).replace(/\.$/, '');
	if (!(error instanceof ApiFailure))
		return { why, next: "check the runner's GITHUB_ variables" };
	if (error.status === 401)
		return { why, next: 'check that github-token is valid for this server' };
	if (error.status === 410)
		return { why, next: ENABLE_ISSUES };
	// Gitea answers 404 if issues are disabled.
	const otherwise = error.status === 404 && permissions.includes('issues') ? `, or ${ENABLE_ISSUES}` : '';
	if (error.isDenied)
		return { why, next: `add ${permissions} to the job's permissions${otherwise}` };
	if (error.status < 400)
		return {
			why,
			next: 'check that the runner reaches GITHUB_API_URL; set HTTPS_PROXY for a proxy, and NODE_EXTRA_CA_CERTS for a private CA',
		};
	const isTemporary = error.retryAfterMs !== undefined;
	return {
		why,
		next: isTemporary ? 'run the workflow again later' : 'fix the problem that the server reports',
	};
};


/***/ }),

/***/ 34911:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {


// EXPORTS
__webpack_require__.d(__webpack_exports__, {
  checkBeforeMerge: function() { return /* binding */ checkBeforeMerge; },
  findApproval: function() { return /* binding */ findApproval; }
});

var failure = __webpack_require__(1633);
var abort = __webpack_require__(2343);
var forge_api = __webpack_require__(64483);
var forge_repository = __webpack_require__(32983);
;// CONCATENATED MODULE: ./src/forge/branch.ts


const readBranch = async ({ api, path }, name) => {
	const branch = await (0,forge_api/* unlessDenied */.qi)(api.request('GET', `${path}/branches/${(0,forge_repository/* encodePath */.O0)(name)}`));
	return branch && { ...branch, tip: branch.commit?.sha ?? branch.commit?.id };
};
const protectionWarning = async ({ api, path }, { base, number }, { branch, isPusherKnown }) => {
	const rule = api.isGitea ? 'Dismiss stale approvals' : 'Require approval of the most recent reviewable push';
	const advice = `In the protection of ${base.ref}, require an approval and enable "${rule}".`;
	if (branch === undefined)
		return `The protection of ${base.ref} could not be read. ${advice}`;
	const rulesUrl = `${path}/rules/branches/${(0,forge_repository/* encodePath */.O0)(base.ref)}?per_page=100`;
	const rules = api.isGitea ? [] : ((await (0,forge_api/* unlessDenied */.qi)(api.request('GET', rulesUrl))) ?? []);
	const excludesPusher = rules.some(({ parameters }) => parameters?.require_last_push_approval);
	const requiresReview = api.isGitea
		? branch.required_approvals !== 0
		: branch.protection?.enabled ||
			rules.some(({ parameters }) => parameters?.required_approving_review_count);
	if (!branch.protected || !(requiresReview || excludesPusher))
		return `The branch ${base.ref} requires no review, so anyone who can push to it can remove expect-plan from the workflow. ${advice}`;
	if (isPusherKnown || excludesPusher)
		return undefined;
	return `The server does not report who last pushed to pull request #${number}, so the reviewer may have approved their own change. ${advice}`;
};

var plan_comment = __webpack_require__(94036);
var reviews = __webpack_require__(86011);
;// CONCATENATED MODULE: ./src/forge/approval.ts







const INDEX_WAITS_MS = [2000, 4000, 8000, 16_000, 30_000];
class NotApproved extends failure/* Failure */.HR {
	constructor(why, facts = {}) {
		super({ what: 'expect-plan found no approved plan', why, ...facts });
	}
}
const resultOrRefusal = async (check, { ci, signal }) => {
	try {
		return await (0,forge_api/* withRetries */.LH)(check, { log: (line) => ci.info(line), signal });
	}
	catch (error) {
		signal?.throwIfAborted();
		if (error instanceof NotApproved)
			return { unmet: error.facts };
		const explained = (0,forge_api/* explainApiError */.cU)(error, '"pull-requests: read" and "contents: read"');
		return { unverified: { what: 'expect-plan could not verify the approval', ...explained } };
	}
};
const findApproval = (request, access) => resultOrRefusal(() => verify(request, access), access);
const checkBeforeMerge = ({ subject, ...plan }, access) => resultOrRefusal(async () => {
	const { number } = (await (0,forge_repository/* pullRequestOfEvent */.My)(access.env)) ?? {};
	if (number === undefined)
		return undefined;
	const repository = await (0,forge_repository/* openRepository */.h_)(access);
	const what = 'the deploy would be refused after the merge';
	const comment = await (0,plan_comment/* findPlanComment */.iv)(repository, number, [subject]);
	if (comment === undefined || !(0,plan_comment/* hasPlan */.k3)(comment, plan))
		throw new NotApproved(`pull request #${number} has no comment with this plan`, {
			what,
			next: 'set notify: comment, or fix the cause in its warning, and re-run this job',
		});
	const pull = await repository.api.request('GET', `${repository.path}/pulls/${number}`);
	const result = await (0,reviews/* findApprover */.x)(repository, pull, comment);
	if ('reviewer' in result || !result.allowsMerge)
		return undefined;
	throw new NotApproved(`no review of pull request #${number} approves this plan`, {
		what,
		each: result.objections,
		next: 'have a second person approve the plan in the comment, and then re-run this job',
	});
}, access);
const verify = async (request, access) => {
	const repository = await (0,forge_repository/* openRepository */.h_)(access);
	const { commit, pull, comment } = await findPlannedMerge(repository, request, access);
	const digest = (0,plan_comment/* parsePlanMarker */.Bk)(comment.body ?? '')?.digest;
	if (!digest)
		throw new NotApproved(`the last plan of pull request #${pull.number} failed`);
	const result = await (0,reviews/* findApprover */.x)(repository, pull, comment);
	if ('objections' in result)
		throw result.objections.length === 0
			? new NotApproved(`nobody approved pull request #${pull.number}`)
			: new NotApproved(`no review of pull request #${pull.number} counts as an approval`, {
				each: result.objections,
			});
	const branch = await readBranch(repository, pull.base.ref);
	await refuseIfOutdated(repository, { files: request.files, commit, tip: branch?.tip }, access.env);
	const warning = await protectionWarning(repository, pull, { branch, isPusherKnown: result.isPusherKnown });
	return { digest, reviewer: result.reviewer, pull: pull.number, warning };
};
const shortSha = (commit) => commit.slice(0, 7);
const findPlannedMerge = async (repository, { subject, indexWaitsMs = INDEX_WAITS_MS }, access) => {
	const { env } = access;
	const isPush = env['GITHUB_EVENT_NAME'] === 'push';
	const event = isPush && !repository.api.isGitea ? await (0,forge_repository/* readEvent */.j_)(env) : undefined;
	const pushedCommits = (event?.['commits'] ?? []).map(({ id }) => id);
	let reason;
	for (const commit of new Set([(0,forge_repository/* requireVariable */.q_)(env, 'GITHUB_SHA'), ...pushedCommits.toReversed()])) {
		const pull = await findMergedPull(repository, commit, event ? indexWaitsMs : [], access);
		if (pull === undefined) {
			const branch = (0,forge_repository/* requireVariable */.q_)(env, 'GITHUB_REF').replace(/^refs\/heads\//, '');
			throw new NotApproved(reason ?? `commit ${shortSha(commit)} is not from a pull request that was merged into ${branch}`, event && { next: 're-run this job if GitHub was slow to record a merge' });
		}
		const comment = await (0,plan_comment/* findPlanComment */.iv)(repository, pull.number, [subject]);
		if (comment !== undefined)
			return { commit, pull, comment };
		reason ??= `pull request #${pull.number} has no comment by ${repository.login} with the ${subject}`;
	}
	throw new NotApproved(reason);
};
const findMergedPull = async ({ api, path }, commit, waitsMs, { env, ci, signal }) => {
	const ref = (0,forge_repository/* requireVariable */.q_)(env, 'GITHUB_REF');
	for (let attempt = 0;; attempt++) {
		// Gitea also answers 404 if the commit has no pull request.
		const pulls = api.isGitea
			? [await (0,forge_api/* unlessDenied */.qi)(api.request('GET', `${path}/commits/${commit}/pull`))]
			: await api.list(`${path}/commits/${commit}/pulls`);
		// Other branches may have weaker protection.
		const pull = pulls.find((each) => each?.merged_at && `refs/heads/${each.base.ref}` === ref);
		if (pull !== undefined || attempt === waitsMs.length)
			return pull;
		if (attempt === 0)
			ci.info(`Waiting for GitHub to list the pull request of commit ${shortSha(commit)}.`);
		await (0,abort/* pause */.v7)(waitsMs[attempt], signal);
	}
};
const refuseIfOutdated = async ({ api, path }, { files, commit, tip }, env) => {
	const blobAt = async (ref, file) => {
		const url = `${path}/contents/${(0,forge_repository/* encodePath */.O0)(file)}?ref=${ref}`;
		return (await (0,forge_api/* unlessDenied */.qi)(api.request('GET', url)))?.sha;
	};
	const blobsAt = (ref) => Promise.all(files.map((file) => blobAt(ref, file)));
	const laterCommits = new Set([(0,forge_repository/* requireVariable */.q_)(env, 'GITHUB_SHA'), tip].filter((each) => each !== commit));
	if (laterCommits.size === 0)
		return;
	const approvedBlobs = await blobsAt(commit);
	for (const ref of laterCommits) {
		const blobs = ref === undefined ? approvedBlobs : await blobsAt(ref);
		const changed = files.filter((_, index) => blobs[index] !== approvedBlobs[index]);
		if (ref !== undefined && changed.length > 0)
			throw new NotApproved(`the approval is for commit ${shortSha(commit)}, and a later commit has changed ${changed.join(', ')}`, { next: `do nothing if the deploy of commit ${shortSha(ref)} succeeds` });
	}
	if (Number(env['GITHUB_RUN_ATTEMPT']) > 1 && (tip === undefined || approvedBlobs[0] === undefined))
		throw new NotApproved(`this is a re-run of commit ${shortSha(commit)}, and the server does not show whether a later commit has changed the cluster's settings`);
};


/***/ }),

/***/ 1476:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {


// EXPORTS
__webpack_require__.d(__webpack_exports__, {
  notify: function() { return /* binding */ notify; }
});

var forge_repository = __webpack_require__(32983);
;// CONCATENATED MODULE: ./src/forge/alert-issue.ts

const findOpenIssues = async (repository, subjects) => {
	const { api, path, login } = repository;
	// Gitea cannot filter by the account of its workflows.
	const filter = api.isGitea ? { type: 'issues' } : { creator: login };
	const open = await api.list(`${path}/issues`, { state: 'open', ...filter });
	return (0,forge_repository/* ownPosts */.Iq)(repository, open, subjects).filter((issue) => !issue.pull_request);
};
const RECORD = /^.*\r?\n<!-- findings: (\S*) -->/;
const recordLine = (findings) => {
	const entries = findings.map(({ kind, member, source, isPartial }) => [kind, Buffer.from(member).toString('hex'), source, isPartial ? 'partial' : 'full'].join('/'));
	return `<!-- findings: ${[...new Set(entries)].join(',')} -->`;
};
const recordedFindings = (issue) => (RECORD.exec(issue?.body ?? '')?.[1]?.match(/[^,]+/g) ?? []).map((entry) => {
	const [kind = '', member = '', source = '', extent] = entry.split('/');
	return { kind, member: Buffer.from(member, 'hex').toString(), source, isPartial: extent === 'partial' };
});
const covers = (coverage, { kind, source, isPartial }) => coverage !== undefined &&
	[source, 'hosts'].includes(coverage.source) &&
	(isPartial || !coverage.uncheckedKinds.includes(kind));
const uncheckedKinds = (issue, coverage) => [
	...new Set(recordedFindings(issue).flatMap((finding) => (covers(coverage, finding) ? [] : finding.kind))),
];
const withRecord = (body, findings) => {
	if (findings.length === 0)
		return body;
	const [marker = ''] = /^.*/.exec(body) ?? [];
	return `${marker}\n${recordLine(findings)}${body.slice((RECORD.exec(body)?.[0] ?? marker).length)}`;
};
const updateIssue = async ({ subjects, problem, coverage }, access) => {
	const repository = await (0,forge_repository/* openRepository */.h_)(access);
	const issues = await findOpenIssues(repository, subjects);
	if (problem)
		return report({ subject: subjects[0], problem, coverage }, issues.at(-1), repository, access);
	for (const issue of issues) {
		const unchecked = uncheckedKinds(issue, coverage);
		if (unchecked.length > 0) {
			access.ci.info(`The issue stays open, because this run could not check all that it reports (${unchecked.join(', ')}). If that is fixed, close it: ${issue.html_url}`);
			continue;
		}
		const recovered = `Recovered: [this run](${await (0,forge_repository/* runUrl */.Vp)(repository, access.env)}) passed.`;
		await commentAndEdit(repository, issue, recovered, { state: 'closed' });
		access.ci.info(`Closed the issue: ${issue.html_url}`);
	}
};
const commentAndEdit = async ({ api, path }, { number }, body, edit) => {
	await api.request('POST', `${path}/issues/${number}/comments`, { body });
	await api.request('PATCH', `${path}/issues/${number}`, edit);
};
const report = async ({ subject, problem, coverage }, issue, repository, { ci, env }) => {
	const { api, path } = repository;
	const { fingerprint, markdown, findings = [], isOnlyRisk } = problem;
	const marker = `${(0,forge_repository/* markerOf */.we)(subject)} ${fingerprint} -->`;
	const result = isOnlyRisk ? 'found a lasting risk' : 'failed';
	const lead = `[This run](${await (0,forge_repository/* runUrl */.Vp)(repository, env)}) ${result}, and its log has the full output:`;
	const text = [marker, lead, markdown].join('\n\n');
	const recorded = recordedFindings(issue);
	const record = [...recorded, ...findings];
	const title = `etcd ${subject} ${isOnlyRisk ? 'found a risk' : 'failed'}`;
	const body = withRecord(text, record);
	if (issue === undefined) {
		const opened = await api.request('POST', `${path}/issues`, { title, body });
		return ci.info(`Opened an issue: ${opened.html_url}`);
	}
	const present = issue.body ?? '';
	// A run that passed must not replace the description of a problem that it could not check.
	const keepsText = isOnlyRisk && uncheckedKinds(issue, coverage).length > 0;
	const hasNewFinding = findings.some(({ kind, member }) => !recorded.some((old) => old.kind === kind && old.member === member));
	if (hasNewFinding || (!keepsText && !present.startsWith(marker))) {
		await commentAndEdit(repository, issue, text, keepsText ? { body: withRecord(present, record) } : { title, body });
		return ci.info(`Updated the issue: ${issue.html_url}`);
	}
	// A risk can last for weeks. An edit keeps its figures current, and notifies nobody.
	if (isOnlyRisk && !keepsText && !present.includes(markdown.trim()))
		await api.request('PATCH', `${path}/issues/${issue.number}`, { body });
	ci.info(`The issue already reports this: ${issue.html_url}`);
};

var api = __webpack_require__(64483);
var plan_comment = __webpack_require__(94036);
var reviews = __webpack_require__(86011);
;// CONCATENATED MODULE: ./src/forge/notify.ts
// Posts the plan comment, or opens and closes the alert issue. The post step bundles this file too.





const KINDS = {
	comment: { what: 'The plan comment could not be posted', permissions: '"pull-requests: write"' },
	issue: { what: 'The issue could not be opened, updated or closed', permissions: '"issues: write"' },
};
const notify = async (notification, access, failJob = (message) => access.ci.warning(message)) => {
	const { ci, signal } = access;
	const send = () => notification.kind === 'comment' ? updateComment(notification, access) : updateIssue(notification, access);
	try {
		await (0,api/* withRetries */.LH)(send, { log: (line) => ci.info(line), signal });
	}
	catch (error) {
		if (signal?.aborted)
			return false;
		const { what, permissions } = KINDS[notification.kind];
		const { why, next } = (0,api/* explainApiError */.cU)(error, permissions);
		const message = (state) => `${what}.\n  Cause: ${why}.\n  State: ${state}.\n  Next:  ${next}.`;
		if (notification.kind === 'issue' && notification.problem?.isOnlyRisk)
			failJob(message('the check passed, but its warnings include a lasting risk, so the job fails instead'));
		else
			ci.warning(message("the operation's result is not affected"));
	}
	return true;
};
const updateComment = async (notification, access) => {
	const { cluster, subjects, digest, markdown } = notification;
	const { ci, env } = access;
	const pull = await (0,forge_repository/* pullRequestOfEvent */.My)(env);
	if (pull === undefined)
		return ci.warning('No plan comment was posted, because no pull request started this run.');
	const repository = await (0,forge_repository/* openRepository */.h_)(access);
	const { api, path } = repository;
	const existing = await (0,plan_comment/* findPlanComment */.iv)(repository, pull.number, subjects);
	const isSamePlan = existing && (0,plan_comment/* hasPlan */.k3)(existing, notification);
	if (isSamePlan && (await (0,reviews/* isCommentApproved */.Q)(repository, pull, existing)))
		return ci.info(`The plan is unchanged, so its comment and its approval stay: ${existing.html_url}`);
	const body = [
		(0,plan_comment/* planMarker */.YH)(subjects[0], { commit: pull.commit, digest }),
		`Cluster \`${cluster}\` after merging ${pull.commit} ([log](${await (0,forge_repository/* runUrl */.Vp)(repository, env)})):`,
		markdown,
	].join('\n\n');
	const comment = existing
		? await api.request('PATCH', `${path}/issues/comments/${existing.id}`, { body })
		: await api.request('POST', `${path}/issues/${pull.number}/comments`, { body });
	ci.info(`${existing ? 'Updated' : 'Posted'} the plan comment: ${comment.html_url}`);
};


/***/ }),

/***/ 94036:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {

__webpack_require__.d(__webpack_exports__, {
Bk: function() { return /* binding */ parsePlanMarker; },
YH: function() { return /* binding */ planMarker; },
iv: function() { return /* binding */ findPlanComment; },
k3: function() { return /* binding */ hasPlan; }
});
var _repository_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(32983);

const planMarker = (subject, { commit, digest }) => `${(0,_repository_js__WEBPACK_IMPORTED_MODULE_0__/* .markerOf */ .we)(subject)} ${commit} ${digest} -->`;
const parsePlanMarker = (body) => {
	const [, commit, digest = ''] = /^<!-- etcd [^:\n]+: ([0-9a-f]{40,64}) ([0-9a-f]{64})? -->/.exec(body) ?? [];
	return commit === undefined ? undefined : { commit, digest };
};
const hasPlan = ({ body }, { digest, equivalentDigests = [] }) => digest !== '' && [digest, ...equivalentDigests].includes(parsePlanMarker(body ?? '')?.digest ?? '');
const findPlanComment = async (repository, pull, subjects) => {
	const comments = await repository.api.list(`${repository.path}/issues/${pull}/comments`);
	return (0,_repository_js__WEBPACK_IMPORTED_MODULE_0__/* .ownPosts */ .Iq)(repository, comments, subjects).at(-1);
};


/***/ }),

/***/ 32983:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {

__webpack_require__.d(__webpack_exports__, {
Iq: function() { return /* binding */ ownPosts; },
My: function() { return /* binding */ pullRequestOfEvent; },
O0: function() { return /* binding */ encodePath; },
Vp: function() { return /* binding */ runUrl; },
h_: function() { return /* binding */ openRepository; },
j_: function() { return /* binding */ readEvent; },
q_: function() { return /* binding */ requireVariable; },
we: function() { return /* binding */ markerOf; }
});
var node_fs_promises__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(51455);
var node_fs_promises__WEBPACK_IMPORTED_MODULE_0___default = /*#__PURE__*/__webpack_require__.n(node_fs_promises__WEBPACK_IMPORTED_MODULE_0__);
var _ci_run_url_js__WEBPACK_IMPORTED_MODULE_3__ = __webpack_require__(5629);
var _text_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(48992);
var _api_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(64483);




const requireVariable = (env, name) => {
	const value = env[name];
	if (!value)
		throw new Error(`the runner did not set ${name}`);
	return value;
};
const readEvent = async (env) => (0,_text_js__WEBPACK_IMPORTED_MODULE_2__/* .jsonFields */ .yX)(await (0,node_fs_promises__WEBPACK_IMPORTED_MODULE_0__.readFile)(requireVariable(env, 'GITHUB_EVENT_PATH'), 'utf8'));
const pullRequestOfEvent = async (env) => {
	const event = await readEvent(env);
	const { number, head } = (event['pull_request'] ?? {});
	return number && head?.sha ? { number, commit: head.sha } : undefined;
};
const encodePath = (name) => name.split('/').map(encodeURIComponent).join('/');
const openRepository = async ({ env, token, signal }) => {
	const url = requireVariable(env, 'GITHUB_API_URL');
	const path = `repos/${requireVariable(env, 'GITHUB_REPOSITORY')}`;
	const api = (0,_api_js__WEBPACK_IMPORTED_MODULE_1__/* .openApi */ .Nd)({ url, token, signal });
	return { api, path, login: await ownLogin(api, url, env) };
};
const ownLogin = async (api, url, env) => {
	const user = await (0,_api_js__WEBPACK_IMPORTED_MODULE_1__/* .unlessDenied */ .qi)(api.request('GET', 'user'));
	if (user !== undefined)
		return user.login;
	if (api.isGitea)
		return env['FORGEJO_ACTIONS'] === 'true' ? 'forgejo-actions' : 'gitea-actions';
	const graphql = /\/api\/v3\/?$/.test(url) ? '../graphql' : 'graphql';
	const reply = await (0,_api_js__WEBPACK_IMPORTED_MODULE_1__/* .unlessDenied */ .qi)(api.request('POST', graphql, { query: '{ viewer { login } }' }));
	return `${(reply?.data?.viewer?.login ?? 'github-actions').replace(/\[bot\]$/, '')}[bot]`;
};
const runUrl = async ({ api }, env) => {
	const server = api.isGitea
		? await (0,_api_js__WEBPACK_IMPORTED_MODULE_1__/* .unlessDenied */ .qi)(api.request('GET', 'version'))
		: undefined;
	return (0,_ci_run_url_js__WEBPACK_IMPORTED_MODULE_3__/* .githubRunUrl */ .G)(env, server?.version);
};
const markerOf = (subject) => `<!-- etcd ${subject}:`;
const ownPosts = ({ login }, posts, subjects) => posts.filter(({ user, body }) => user?.login === login && subjects.some((each) => body?.startsWith(markerOf(each))));


/***/ }),

/***/ 86011:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {


// EXPORTS
__webpack_require__.d(__webpack_exports__, {
  x: function() { return /* binding */ findApprover; },
  Q: function() { return /* binding */ isCommentApproved; }
});

var plan_comment = __webpack_require__(94036);
var src_text = __webpack_require__(48992);
var api = __webpack_require__(64483);
;// CONCATENATED MODULE: ./src/forge/pushes.ts


const pusherOf = (repository, pull, commit) => (0,api/* unlessDenied */.qi)((repository.api.isGitea ? pusherInTimeline : pusherInActivity)(repository, pull, commit));
const pusherInActivity = async ({ api, path }, { head }, commit) => {
	const query = new URLSearchParams({ ref: `refs/heads/${head.ref}`, per_page: '100' }).toString();
	const newestFirst = await api.request('GET', `${path}/activity?${query}`);
	// Restoring a deleted branch is a later activity with the same commit.
	return newestFirst.findLast(({ after }) => after === commit)?.actor?.login;
};
const pusherInTimeline = async ({ api, path }, { number }, commit) => {
	const events = await api.list(`${path}/issues/${number}/timeline`);
	const push = events.find(({ type, body }) => {
		const commits = type === 'pull_push' && (0,src_text/* jsonFields */.yX)(body)['commit_ids'];
		return Array.isArray(commits) && commits.includes(commit);
	});
	return push?.user?.login;
};

;// CONCATENATED MODULE: ./src/forge/reviews.ts


const DECISIONS = ['APPROVED', 'DISMISSED', 'CHANGES_REQUESTED', 'REQUEST_CHANGES'];
const latestReviews = async ({ api, path }, pull) => {
	const reviews = await api.list(`${path}/pulls/${pull}/reviews`);
	return new Map(reviews.flatMap((review) => review.user && DECISIONS.includes(review.state) ? [[review.user.login, review]] : []));
};
const isApproval = ({ state, dismissed }) => state === 'APPROVED' && !dismissed;
const coversCommit = (review, head) => review.commit_id === head || review.stale === false;
const followsComment = (review, comment) => Date.parse(review.submitted_at ?? '') > Date.parse(comment.updated_at);
const isCommentApproved = async (repository, { number, commit }, comment) => [...(await latestReviews(repository, number)).values()].some((review) => isApproval(review) && coversCommit(review, commit) && followsComment(review, comment));
const findApprover = async (repository, pull, comment) => {
	const plannedCommit = (0,plan_comment/* parsePlanMarker */.Bk)(comment.body ?? '')?.commit;
	const objections = [];
	let allowsMerge = false;
	let hasOwnPush = false;
	for (const [login, review] of await latestReviews(repository, pull.number)) {
		// GitHub may have moved the review to a commit of someone who only updated the branch.
		const commits = new Set([review.commit_id ?? pull.head.sha, plannedCommit ?? pull.head.sha]);
		const pushers = await Promise.all([...commits].map((commit) => pusherOf(repository, pull, commit)));
		const isValidForServer = isApproval(review) && (await canWrite(repository, login, review));
		const objection = objectionTo(review, { pull, comment, pushers }, repository.login) ??
			(isValidForServer ? undefined : 'has no write access');
		if (objection === undefined)
			return { reviewer: login, isPusherKnown: !pushers.includes(undefined) };
		objections.push(`${login} ${objection}`);
		allowsMerge ||= isValidForServer;
		hasOwnPush ||= objection === APPROVED_OWN_PUSH;
	}
	return { objections: hasOwnPush ? [...objections, UPDATE_ADVICE] : objections, allowsMerge };
};
const APPROVED_OWN_PUSH = 'pushed the commit that they approved';
const UPDATE_ADVICE = '"Update branch" counts as a push, so let the author update the branch, or have a third person approve';
const objectionTo = (review, { pull, comment, pushers }, tokenLogin) => {
	const { user, state } = review;
	if (state === 'DISMISSED' || review.dismissed)
		return 'submitted a review that was dismissed';
	if (state !== 'APPROVED')
		return 'requested changes';
	if (user?.login === pull.user?.login)
		return 'is the author of the pull request';
	if (!coversCommit(review, pull.head.sha))
		return 'approved an earlier commit';
	if (pushers.includes(user?.login))
		return APPROVED_OWN_PUSH;
	if (user?.login === tokenLogin)
		return 'is the account that posts the plan';
	if (user?.type === 'Bot')
		return 'is a bot';
	return followsComment(review, comment) ? undefined : 'approved before the plan comment was last changed';
};
const canWrite = async ({ api, path }, login, review) => {
	if (api.isGitea)
		return review.official === true;
	const { permission } = await api.request('GET', `${path}/collaborators/${encodeURIComponent(login)}/permission`);
	return permission === 'admin' || permission === 'write';
};


/***/ }),

/***/ 57128:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {

__webpack_require__.d(__webpack_exports__, {
k: function() { return /* binding */ ProxyAgent; }
});
class ProxyAgent {
	constructor() {
		throw new Error('undici is not in this bundle');
	}
}


/***/ })

};
;
if (globalThis.etcdDeployBuild !== 'aa9cbc0be772f312765f13b61e37b7956add92869ac99f7a20c2bbab7eaa38fb') throw new Error('etcd-deploy was updated during this run; run it again');
