# Made from action.yml by script/generate. How to use it: docs/other-ci.md
# Not inputs, but CI/CD variables of the project, masked (as base64 of the file) or of type File:
#   ETCD_DEPLOY_SSH_PRIVATE_KEY (secret)
#   ETCD_DEPLOY_SSH_PASSPHRASE (secret)
#   ETCD_DEPLOY_SSH_CERTIFICATE
#   ETCD_DEPLOY_CA_CERT
#   ETCD_DEPLOY_CA_KEY (secret)
#   ETCD_DEPLOY_CLIENT_CERT
#   ETCD_DEPLOY_CLIENT_KEY (secret)
#   ETCD_DEPLOY_ETCD_PASSWORD (secret)
#   ETCD_DEPLOY_USER_PASSWORDS (secret)
#   ETCD_DEPLOY_SNAPSHOT_IDENTITY (secret)
#   ETCD_DEPLOY_SSH_KNOWN_HOSTS
spec:
  inputs:
    job-name:
      description: Name of the job.
      default: etcd-deploy
    stage:
      description: Stage of the job.
      default: deploy
    image:
      description: Container image made from the Dockerfile of etcd-deploy, with its tag or digest.
    resource-group:
      description: Jobs of one group run one after the other; give each cluster its own.
      default: etcd-deploy
    git-strategy:
      description: GIT_STRATEGY of the job. Set it to fetch with cluster or config, which read a file of the repository.
      default: none
    operation:
      description: "`deploy` bootstraps a new cluster or updates an existing one, changes only what differs, and finishes with
        a health check of every endpoint. `plan` shows what `deploy` would do, with a digest for `expect-plan`, and
        changes nothing. `health` checks every endpoint, changes nothing, and fails unless all are healthy. `status`
        does the same without waiting, and prints only a table of the members. `diagnose` finds out why the cluster is
        full or slow, changes nothing, and passes whatever it finds. `backup` takes a snapshot of a healthy member,
        verifies and keeps it, and restarts nothing. `defrag` reclaims unused space in the databases, one member at a
        time, the leader last. `restart` restarts etcd in the same way, and `reboot` the hosts. `snapshots` lists the
        snapshots and the old data on all hosts. `restore` makes the hosts a cluster with the data of a snapshot.
        `restore-keys` writes single keys of a snapshot into the running cluster. `destroy` stops and disables all
        members, and sets their data aside. `plan-backup`, `plan-defrag`, `plan-restart`, `plan-reboot`, `plan-restore`,
        `plan-restore-keys` and `plan-destroy` show what these would do. `clusters` checks all of `etcd-clusters.yml`
        without a host, and names its waves. `overview` makes one page from the reports of all clusters."
      default: deploy
    cluster:
      description: The name of a cluster in `etcd-clusters.yml`, which then gives every input that is not set here. Check out
        the repository first. May be omitted if `config` is set and that file has one cluster.
      default: ""
    config:
      description: The path of the file that describes the clusters. If only `cluster` is set, it is `etcd-clusters.yml`.
      default: ""
    reports:
      description: "For `overview`: the folder with the JSON reports of other runs, at any depth. A cluster without one is
        red. Default: `reports`."
      default: ""
    hosts:
      description: "The members, one per line: `ADDRESS [name=NAME] [ssh=[USER@]HOST[:PORT]] [listen=IP[+IP…]] [peer=ADDRESS]
        [leave]`. ADDRESS is what etcd listens on and advertises (IPv4, IPv6 or DNS name). NAME defaults to
        `etcd-ADDRESS`. `ssh=` is needed only if SSH reaches the host at another address, user or port. `listen=` says
        where etcd listens for clients instead, as behind NAT, and `peer=` gives it another address for the other
        members; a member keeps both if they are omitted. A new line adds a member to a running cluster; `leave` removes
        the member of its line and stops etcd there. `#` starts a comment."
      default: ""
    endpoints:
      description: "For `health`, `status` and `backup` without SSH, instead of `hosts`: client URLs such as
        `https://192.168.1.1:2379`, one per line, asked from the runner with `ca-cert`, `client-cert` and `client-key`."
      default: ""
    allow-even-members:
      description: "`true` allows an even number of hosts. An even number tolerates no more failures than one host fewer (4
        members tolerate one, as 3 do), so `deploy` refuses it by default. Default: `false`."
      default: ""
    prune:
      description: "`true` removes members that are not listed in `hosts`, for example because their hosts no longer exist.
        Otherwise `deploy` lists them and changes nothing. Default: `false`."
      default: ""
    expect-cluster-id:
      description: Refuses to change or report on any cluster other than this one. Cluster ID in hexadecimal, as in the
        `cluster-id` output.
      default: ""
    ssh-user:
      description: "SSH user for lines of `hosts` and `ssh-jump` that do not name one. A non-root user works through `sudo -n`
        and needs a passwordless sudo rule. Only `health` also works without, through the metrics port. Default:
        `root`."
      default: ""
    ssh-port:
      description: "SSH port for lines of `hosts` and `ssh-jump` that do not name one. Default: `22`."
      default: ""
    ssh-host-key-checking:
      description: "`strict`: only keys in `ssh-known-hosts`. `accept-new`: accepts the key of an unlisted host and logs it,
        so the first connection is open to impersonation; a key that differs is still refused. Default: `strict`."
      default: ""
    ssh-jump:
      description: "Jump hosts, in order, one per line: `[USER@]HOST[:PORT]`."
      default: ""
    ssh-proxy-command:
      description: Command on the runner whose stdin and stdout are the connection, like OpenSSH's ProxyCommand, for AWS SSM,
        Google IAP, cloudflared and the like. `%h` is the host, `%p` the port, `%r` the SSH user, `%%` a percent sign.
        With `ssh-jump` it connects to the first jump host.
      default: ""
    ca-sign-command:
      description: Command on the runner that signs instead of `ca-key`, for Vault, step-ca, AWS Private CA and the like. It
        gets a certificate request in PEM on stdin and prints the certificate in PEM, within one minute. Put the CA that
        signs first in `ca-cert`.
      default: ""
    ca-rotation:
      description: "How far `deploy` goes when `ca-cert` replaces the cluster's CA. `pause`: every member trusts both the old
        and the new CA, and nothing changes for clients. `finish`: members get certificates from the new CA, then trust
        only that one. Before that, every client must trust the new CA and have a certificate from it. Default:
        `pause`."
      default: ""
    etcd-user:
      description: The user that this action logs in to etcd as, if authentication is on and works with passwords. It needs
        the role root. If omitted, etcd knows the action by the name (CN) in the members' certificates, or in
        `client-cert`.
      default: ""
    users:
      description: "The users that `deploy` sets up in etcd, as a YAML mapping such as `app: { readwrite: [/app/] }`. Each has
        lists of prefixes in `read`, `write` and `readwrite`, or `root: true`. With `login: password` it logs in with a
        password, and otherwise the name (CN) in its certificate counts. Users that are not listed are left alone."
      default: ""
    authentication:
      description: "`true`: `deploy` switches etcd's authentication on, which locks out every client without a user, and tries
        the login of each of the `users`. If one fails, it goes off again. `false` switches it off. If omitted, it stays
        as it is."
      default: ""
    client-certificates:
      description: "Client certificates to issue after a successful `deploy` or `health`, one `NAME=FOLDER` per line, for
        example for an API server or a backup job. NAME is the common name (CN). FOLDER, on the runner and outside the
        job's workspace, gets `ca.crt`, `client.crt` and `client.key`, readable only by their owner. Needs `ca-key` or
        `ca-sign-command`. With `login=password` after FOLDER, or `login: password` in `users`, the certificate has no
        CN, as clients of the JSON gateway need it, such as Patroni and APISIX."
      default: ""
    certificate-mode:
      description: "`per-member`: each member has its own key and certificate, which names its own addresses, 127.0.0.1 and
        localhost. `shared`: all members use one certificate that names every one of them. If omitted, a cluster keeps
        what it has, and a new one gets `per-member`."
      default: ""
    certificate-subject:
      description: Subject of the members' certificates, `C=..,ST=..,L=..,O=..,OU=..,CN=..` in the desired order. Write a
        comma inside a value as `\,`. The peer port of a new cluster admits only certificates with this CN. If omitted,
        a cluster keeps what it has, and a new one gets `C=CN,ST=HangZhou,L=XS,O=k8s,OU=System,CN=etcd`.
      default: ""
    certificate-sans:
      description: Additional names and addresses for the members' certificates, one per line, for example the name of a load
        balancer, or `none`. If omitted, a cluster keeps what it has, and a new one gets `none`.
      default: ""
    certificate-key:
      description: "Key type for the members' certificates: `rsa-2048`, `rsa-3072`, `rsa-4096`, `ecdsa-p256` or `ecdsa-p384`.
        If omitted, a cluster keeps what it has, and a new one gets `rsa-2048`."
      default: ""
    certificate-days:
      description: "Validity of the members' certificates in days; never beyond the CA's own expiry. Default: `3650`."
      default: ""
    renew-before:
      description: "Renews a member's certificate when it expires within this time, for example `30d`. Default: `30d`."
      default: ""
    version:
      description: etcd version to run, `X.Y.Z`, 3.4.0 or later. If it is several minors ahead, the same run upgrades minor by
        minor. If omitted, an existing cluster keeps the version its members run, and a new one gets the release that
        this version of the action recommends, 3.6.15.
      default: ""
    download-base-url:
      description: "Where the runner downloads releases from, through `HTTPS_PROXY` if that is set. A mirror needs the
        upstream layout: `BASE/vX.Y.Z/etcd-vX.Y.Z-linux-ARCH.tar.gz` and `BASE/vX.Y.Z/SHA256SUMS`. The digests of known
        releases are built into the action, so a mirror cannot alter them. Default:
        `https://github.com/etcd-io/etcd/releases/download`."
      default: ""
    archive:
      description: Path of a release archive on the runner, used instead of a download (air gap). `{arch}` in the name is
        replaced per host (amd64, arm64, ppc64le or s390x), and `{version}` by X.Y.Z, for a run that goes through
        several releases. Set `version` as well.
      default: ""
    archive-sha256:
      description: Expected SHA-256 of the archive, in hexadecimal. For a run that goes through several releases, one `X.Y.Z
        DIGEST` or `X.Y.Z/ARCH DIGEST` per line, or the lines that `sha256sum` prints for the archives. It takes
        precedence over the built-in digest and over SHA256SUMS. If omitted, the built-in digest of a known release
        applies, otherwise the mirror's SHA256SUMS, with a warning.
      default: ""
    layout:
      description: "`own` gives the members of another tool's cluster this action's unit, programs, certificates, user and
        sandbox, one member at a time. They keep their settings, URLs and data. If omitted, they keep their layout."
      default: ""
    tls:
      description: "Moves a cluster from plain HTTP to TLS, one member at a time. `both`: members use TLS with each other, and
        clients may use either. `only`: plain HTTP ends. If omitted, a cluster stays as it is. None goes back to plain
        HTTP."
      default: ""
    bin-dir:
      description: Directory for `etcd`, `etcdctl` and `etcdutl`. If omitted, a cluster keeps what it has, and a new one gets
        `/opt/kube/bin`.
      default: ""
    ca-dir:
      description: Directory for `ca.pem`, `etcd.pem` and `etcd-key.pem`. If omitted, a cluster keeps what it has, and a new
        one gets `/etc/kubernetes/ssl`.
      default: ""
    data-dir:
      description: Data directory of etcd, mode 0700. Nothing else may use it. If omitted, a cluster keeps what it has, and a
        new one gets `/var/lib/etcd`.
      default: ""
    wal-dir:
      description: "Directory for the write-ahead log, which is kept in `wal` below it; a separate disk makes writes faster.
        `none`: the log is inside `data-dir`. If omitted, a cluster keeps what it has, and a new one gets `none`."
      default: ""
    move-data:
      description: "`true` moves the members' data to a changed `data-dir` or `wal-dir`, one member at a time, each stopped
        while its data is moved. Otherwise `deploy` refuses and says where the data is. Default: `false`."
      default: ""
    service-name:
      description: Name of the systemd unit, without `.service`. If omitted, a cluster keeps what it has, and a new one gets `etcd`.
      default: ""
    service-user:
      description: System user that runs etcd; created if missing. `root` is allowed but not needed. If omitted, a cluster
        keeps what it has, and a new one gets `etcd`.
      default: ""
    hardening:
      description: "`true` adds systemd sandboxing to the unit. If omitted, a cluster keeps what it has, and a new one gets `true`."
      default: ""
    client-port:
      description: Port for clients. 2381 is reserved for etcd's metrics. If omitted, a cluster keeps what it has, and a new
        one gets `2379`.
      default: ""
    peer-port:
      description: Port for the other members. 2381 is reserved for etcd's metrics. If omitted, a cluster keeps what it has,
        and a new one gets `2380`.
      default: ""
    cluster-token:
      description: Token that a new cluster's ID is derived from, together with its members' addresses. If omitted, each
        bootstrap generates its own, so a cluster that is created again at the same addresses gets a different ID. An
        existing cluster keeps its token.
      default: ""
    cluster-state:
      description: "`auto`: bootstraps only if no host has data and no peer port answers. `new`: fails if a cluster exists.
        `existing`: never bootstraps. Default: `auto`."
      default: ""
    local-http-listener:
      description: "`true` adds `http://127.0.0.1:CLIENT-PORT` without TLS. Every local user of the host can then read and
        write everything. If omitted, a cluster keeps what it has, and a new one gets `false`."
      default: ""
    metrics-urls:
      description: "URLs at which etcd serves its metrics, one per line, for example `http://{address}:2381` with each
        member's own address, or `http://0.0.0.0:2381`. `http://127.0.0.1:2381` is always served too, because this
        action reads the metrics there; a second cluster on the same hosts gets another port. `none`: only that URL. If
        omitted, a cluster keeps what it has, and a new one gets `http://127.0.0.1:2381`."
      default: ""
    keep-proxy:
      description: "`true` lets etcd inherit proxy variables (`HTTPS_PROXY` and the like) from systemd or a drop-in, and
        connect to the other members through that proxy. By default the unit removes them (`UnsetEnvironment=`).
        Default: `false`."
      default: ""
    etcd-args:
      description: Additional etcd flags, one per line, `--flag=value`. They override the default tuning
        (`--snapshot-count=50000`, `--auto-compaction-mode=periodic`, `--auto-compaction-retention=1`,
        `--max-request-bytes=10485760`, `--quota-backend-bytes=8589934592`). A flag is rejected if another input
        controls it, if it exposes etcd or risks its data, or if the release does not know it. Members that already run
        with a risky flag may keep it.
      default: ""
    health-timeout:
      description: "How long members may take to become healthy, for example `60s`. Default: `60s`."
      default: ""
    max-latency:
      description: "The health check fails if an endpoint takes longer than this, for example `100ms`. Default: no limit."
      default: ""
    commit-probe:
      description: "Number of keys that `health` writes through each endpoint to report the real commit latency in
        `commit-latencies`. A lease removes them. 0 writes nothing. Default: `0`."
      default: ""
    max-fsync:
      description: Refuses to put a member on a disk that takes longer than this to sync a write of etcd's log (p99), such as
        `20ms`. Each new member's disk is measured while its release is sent, with a warning above 10 ms. No limit by
        default.
      default: ""
    allow-downtime:
      description: "`true` allows a run to take a member out of service even if that interrupts writes. Required to restart,
        reboot, defragment or move a member of a cluster with one or two members. Default: `false`."
      default: ""
    allow-downgrade:
      description: "`true` lets `deploy` go back one minor version, from 3.7 to 3.6 or from 3.6 to 3.5, if `version` asks for
        that. It is for one run, and cannot stand in `etcd-clusters.yml`. Default: `false`."
      default: ""
    soak:
      description: "How long each member must stay healthy before the next one is changed, for example `5s`. Default: `5s`."
      default: ""
    max-write-gap:
      description: "Stops a rolling restart before the next member if no write succeeded for longer than this, for example
        `2s`. Needs `canary`. Default: no limit."
      default: ""
    canary:
      description: "`true` writes a leased key throughout a rolling restart and measures the longest interval without a
        successful write. Default: `true`."
      default: ""
    before-member:
      description: Shell command to run on the runner before each member is restarted, rebooted, defragmented, added, removed
        or moved, for example to drain a load balancer. `ETCD_DEPLOY_MEMBER`, `ETCD_DEPLOY_ENDPOINT` and
        `ETCD_DEPLOY_STEP` (`roll`, `reboot`, `defrag`, `join`, `remove`, `move` or `restore`) are in its environment.
        It has 10 minutes. If it fails, the run stops before that member is touched.
      default: ""
    after-member:
      description: Like `before-member`, but run after each member is healthy again.
      default: ""
    reboot-when:
      description: "Which hosts `reboot` reboots. `needed`: those that ask for it, as after an update of the kernel. With
        `before-member`, each host is asked after that has run, so the hook can install updates. `always`: all. Default:
        `needed`."
      default: ""
    reboot-timeout:
      description: "How long `reboot` waits for a host to go down and come back. If it does not, the run stops. Default: `15m`."
      default: ""
    expect-plan:
      description: Digest of an approved plan, from the `plan-digest` output. An operation that changes something fails if its
        plan no longer has this digest.
      default: ""
    snapshot:
      description: "When `deploy` takes a snapshot. `auto`: before it changes the version, and before it adds or removes
        members. `always`: also before every other rolling restart. `never`: none. Default: `auto`."
      default: ""
    snapshot-dir:
      description: "Directory on the host for snapshots. Default: `/var/backups/etcd`."
      default: ""
    snapshot-keep:
      description: Number of snapshots of the cluster to keep there. Older ones are deleted once the new one is verified. If
        omitted, the number that was last given for this cluster counts. If there is none, `backup` keeps 5, and other
        operations delete no snapshot that a backup took.
      default: ""
    snapshot-download:
      description: Directory on the runner to copy the snapshot to; the `snapshot-file` output has its path. If omitted, it
        stays on the host only. Required by `backup` with `endpoints`.
      default: ""
    snapshot-encrypt-to:
      description: age recipients (`age1…`, one per line) for whom the copy on the runner is encrypted, so that it can be
        uploaded as an artifact. From a host it is never written there unencrypted; with `endpoints`, only to a file
        without a name.
      default: ""
    snapshot-verify:
      description: "`digest`: verifies that the snapshot arrived complete. `restore`: also restores it into a scratch member
        on its host, at low priority, and compares the data with the member it came from. This needs space for another
        copy of the database. Default: `digest`."
      default: ""
    max-snapshot-age:
      description: "`health` fails if the cluster's newest complete snapshot in `snapshot-dir` is older than this, for example
        `26h`. Default: no limit."
      default: ""
    restore-from:
      description: "The snapshot for `restore`: `latest`; a time such as `2026-12-24T03:00Z`, for the newest snapshot up to
        then; a name that `snapshots` lists, of a snapshot or of old data; a file on the runner (also encrypted with
        age, compressed or in an archive) or a folder with only that file; or a file on a host, as `/path` or
        `MEMBER:/path`. `latest` and a time choose only among the cluster's own snapshots."
      default: ""
    allow-unhashed-snapshot:
      description: "`true` allows `restore` from a database without etcd's digest at its end, such as a copy of
        `member/snap/db`. Damage in such a file can go unnoticed. Default: `false`."
      default: ""
    restore-keys:
      description: Key prefixes for the operation `restore-keys`, one per line or as a JSON list. It writes the keys with
        these prefixes that the snapshot has and the cluster lacks. `restore` does the same if this is set.
      default: ""
    restore-overwrite:
      description: "`true` makes `restore-keys` also replace values that differ from those in the snapshot. Default: `false`."
      default: ""
    restore-leases:
      description: "What happens to the snapshot's keys that have a lease, such as locks and leader keys. `keep` brings them
        back, single keys only if their lease still exists. `revoke` leaves them out: `restore` revokes their leases
        before clients are let in. If omitted, `restore` keeps them with a warning, and `restore-keys` only lists them."
      default: ""
    allow-v2-loss:
      description: "`true` allows a run that makes keys of etcd's v2 API unreachable: a `restore`, because no snapshot has
        them, or a `deploy` that switches that API off. Default: `false`."
      default: ""
    cancel-restore:
      description: "`true` lets `deploy` put the old cluster back after an interrupted restore that has not committed.
        Default: `false`."
      default: ""
    remove-data:
      description: "`true` makes `destroy` delete the data of the members instead of setting it aside."
      default: "false"
    remove-old-data:
      description: After a verified `backup`, deletes the data that this action set aside on the hosts longer ago than this,
        for example `30d`. `snapshots` lists such data. If omitted, none is deleted.
      default: ""
    defrag-threshold:
      description: "`defrag` skips a database with less unused space than this share of the file, or less than 100 MiB. `40%
        10MiB` sets the minimum size too. Default: `40%`."
      default: ""
    recover-space:
      description: "`true` allows `defrag` to recover a database that has reached its quota (alarm NOSPACE): it compacts the
        history, defragments every member, disarms the alarm and writes a key. Every key keeps its latest value.
        Default: `false`."
      default: ""
    force-new-cluster:
      description: "After a permanent loss of quorum: name of the member whose data `deploy` rebuilds the cluster from. The
        other hosts rejoin with empty data; writes that only the lost members had are lost. `plan` and `health` say
        which member has the newest data. Does nothing while there is a quorum. Needs `confirm`."
      default: ""
    confirm:
      description: ID of the cluster that is on the hosts now, as reported by the plans and `health`. Required by
        `force-new-cluster`, by `destroy`, and by `restore` if any host has data.
      default: ""
    gone-members:
      description: With `force-new-cluster`, `restore` or `destroy`, the names of members whose hosts are permanently lost and
        not listed in `hosts`. If one came back with its data, it could revive the old cluster alongside the new one.
      default: ""
    summary:
      description: "`false` adds no page to the job summary. The log, outputs and JSON report are unaffected. Default: `true`."
      default: ""
---
'$[[ inputs.job-name ]]':
  stage: '$[[ inputs.stage ]]'
  image:
    name: '$[[ inputs.image ]]'
    entrypoint: ['']
  resource_group: '$[[ inputs.resource-group ]]'
  variables:
    GIT_STRATEGY: '$[[ inputs.git-strategy ]]'
    XDG_CACHE_HOME: '$CI_PROJECT_DIR/.cache'
    ETCD_DEPLOY_OPERATION: '$[[ inputs.operation ]]'
    ETCD_DEPLOY_CLUSTER: '$[[ inputs.cluster ]]'
    ETCD_DEPLOY_CONFIG: '$[[ inputs.config ]]'
    ETCD_DEPLOY_REPORTS: '$[[ inputs.reports ]]'
    ETCD_DEPLOY_HOSTS: '$[[ inputs.hosts ]]'
    ETCD_DEPLOY_ENDPOINTS: '$[[ inputs.endpoints ]]'
    ETCD_DEPLOY_ALLOW_EVEN_MEMBERS: '$[[ inputs.allow-even-members ]]'
    ETCD_DEPLOY_PRUNE: '$[[ inputs.prune ]]'
    ETCD_DEPLOY_EXPECT_CLUSTER_ID: '$[[ inputs.expect-cluster-id ]]'
    ETCD_DEPLOY_SSH_USER: '$[[ inputs.ssh-user ]]'
    ETCD_DEPLOY_SSH_PORT: '$[[ inputs.ssh-port ]]'
    ETCD_DEPLOY_SSH_HOST_KEY_CHECKING: '$[[ inputs.ssh-host-key-checking ]]'
    ETCD_DEPLOY_SSH_JUMP: '$[[ inputs.ssh-jump ]]'
    ETCD_DEPLOY_SSH_PROXY_COMMAND: { value: '$[[ inputs.ssh-proxy-command ]]', expand: false }
    ETCD_DEPLOY_CA_SIGN_COMMAND: { value: '$[[ inputs.ca-sign-command ]]', expand: false }
    ETCD_DEPLOY_CA_ROTATION: '$[[ inputs.ca-rotation ]]'
    ETCD_DEPLOY_ETCD_USER: '$[[ inputs.etcd-user ]]'
    ETCD_DEPLOY_USERS: '$[[ inputs.users ]]'
    ETCD_DEPLOY_AUTHENTICATION: '$[[ inputs.authentication ]]'
    ETCD_DEPLOY_CLIENT_CERTIFICATES: '$[[ inputs.client-certificates ]]'
    ETCD_DEPLOY_CERTIFICATE_MODE: '$[[ inputs.certificate-mode ]]'
    ETCD_DEPLOY_CERTIFICATE_SUBJECT: '$[[ inputs.certificate-subject ]]'
    ETCD_DEPLOY_CERTIFICATE_SANS: '$[[ inputs.certificate-sans ]]'
    ETCD_DEPLOY_CERTIFICATE_KEY: '$[[ inputs.certificate-key ]]'
    ETCD_DEPLOY_CERTIFICATE_DAYS: '$[[ inputs.certificate-days ]]'
    ETCD_DEPLOY_RENEW_BEFORE: '$[[ inputs.renew-before ]]'
    ETCD_DEPLOY_VERSION: '$[[ inputs.version ]]'
    ETCD_DEPLOY_DOWNLOAD_BASE_URL: '$[[ inputs.download-base-url ]]'
    ETCD_DEPLOY_ARCHIVE: '$[[ inputs.archive ]]'
    ETCD_DEPLOY_ARCHIVE_SHA256: '$[[ inputs.archive-sha256 ]]'
    ETCD_DEPLOY_LAYOUT: '$[[ inputs.layout ]]'
    ETCD_DEPLOY_TLS: '$[[ inputs.tls ]]'
    ETCD_DEPLOY_BIN_DIR: '$[[ inputs.bin-dir ]]'
    ETCD_DEPLOY_CA_DIR: '$[[ inputs.ca-dir ]]'
    ETCD_DEPLOY_DATA_DIR: '$[[ inputs.data-dir ]]'
    ETCD_DEPLOY_WAL_DIR: '$[[ inputs.wal-dir ]]'
    ETCD_DEPLOY_MOVE_DATA: '$[[ inputs.move-data ]]'
    ETCD_DEPLOY_SERVICE_NAME: '$[[ inputs.service-name ]]'
    ETCD_DEPLOY_SERVICE_USER: '$[[ inputs.service-user ]]'
    ETCD_DEPLOY_HARDENING: '$[[ inputs.hardening ]]'
    ETCD_DEPLOY_CLIENT_PORT: '$[[ inputs.client-port ]]'
    ETCD_DEPLOY_PEER_PORT: '$[[ inputs.peer-port ]]'
    ETCD_DEPLOY_CLUSTER_TOKEN: '$[[ inputs.cluster-token ]]'
    ETCD_DEPLOY_CLUSTER_STATE: '$[[ inputs.cluster-state ]]'
    ETCD_DEPLOY_LOCAL_HTTP_LISTENER: '$[[ inputs.local-http-listener ]]'
    ETCD_DEPLOY_METRICS_URLS: '$[[ inputs.metrics-urls ]]'
    ETCD_DEPLOY_KEEP_PROXY: '$[[ inputs.keep-proxy ]]'
    ETCD_DEPLOY_ETCD_ARGS: '$[[ inputs.etcd-args ]]'
    ETCD_DEPLOY_HEALTH_TIMEOUT: '$[[ inputs.health-timeout ]]'
    ETCD_DEPLOY_MAX_LATENCY: '$[[ inputs.max-latency ]]'
    ETCD_DEPLOY_COMMIT_PROBE: '$[[ inputs.commit-probe ]]'
    ETCD_DEPLOY_MAX_FSYNC: '$[[ inputs.max-fsync ]]'
    ETCD_DEPLOY_ALLOW_DOWNTIME: '$[[ inputs.allow-downtime ]]'
    ETCD_DEPLOY_ALLOW_DOWNGRADE: '$[[ inputs.allow-downgrade ]]'
    ETCD_DEPLOY_SOAK: '$[[ inputs.soak ]]'
    ETCD_DEPLOY_MAX_WRITE_GAP: '$[[ inputs.max-write-gap ]]'
    ETCD_DEPLOY_CANARY: '$[[ inputs.canary ]]'
    ETCD_DEPLOY_BEFORE_MEMBER: { value: '$[[ inputs.before-member ]]', expand: false }
    ETCD_DEPLOY_AFTER_MEMBER: { value: '$[[ inputs.after-member ]]', expand: false }
    ETCD_DEPLOY_REBOOT_WHEN: '$[[ inputs.reboot-when ]]'
    ETCD_DEPLOY_REBOOT_TIMEOUT: '$[[ inputs.reboot-timeout ]]'
    ETCD_DEPLOY_EXPECT_PLAN: '$[[ inputs.expect-plan ]]'
    ETCD_DEPLOY_SNAPSHOT: '$[[ inputs.snapshot ]]'
    ETCD_DEPLOY_SNAPSHOT_DIR: '$[[ inputs.snapshot-dir ]]'
    ETCD_DEPLOY_SNAPSHOT_KEEP: '$[[ inputs.snapshot-keep ]]'
    ETCD_DEPLOY_SNAPSHOT_DOWNLOAD: '$[[ inputs.snapshot-download ]]'
    ETCD_DEPLOY_SNAPSHOT_ENCRYPT_TO: '$[[ inputs.snapshot-encrypt-to ]]'
    ETCD_DEPLOY_SNAPSHOT_VERIFY: '$[[ inputs.snapshot-verify ]]'
    ETCD_DEPLOY_MAX_SNAPSHOT_AGE: '$[[ inputs.max-snapshot-age ]]'
    ETCD_DEPLOY_RESTORE_FROM: '$[[ inputs.restore-from ]]'
    ETCD_DEPLOY_ALLOW_UNHASHED_SNAPSHOT: '$[[ inputs.allow-unhashed-snapshot ]]'
    ETCD_DEPLOY_RESTORE_KEYS: { value: '$[[ inputs.restore-keys ]]', expand: false }
    ETCD_DEPLOY_RESTORE_OVERWRITE: '$[[ inputs.restore-overwrite ]]'
    ETCD_DEPLOY_RESTORE_LEASES: '$[[ inputs.restore-leases ]]'
    ETCD_DEPLOY_ALLOW_V2_LOSS: '$[[ inputs.allow-v2-loss ]]'
    ETCD_DEPLOY_CANCEL_RESTORE: '$[[ inputs.cancel-restore ]]'
    ETCD_DEPLOY_REMOVE_DATA: '$[[ inputs.remove-data ]]'
    ETCD_DEPLOY_REMOVE_OLD_DATA: '$[[ inputs.remove-old-data ]]'
    ETCD_DEPLOY_DEFRAG_THRESHOLD: '$[[ inputs.defrag-threshold ]]'
    ETCD_DEPLOY_RECOVER_SPACE: '$[[ inputs.recover-space ]]'
    ETCD_DEPLOY_FORCE_NEW_CLUSTER: '$[[ inputs.force-new-cluster ]]'
    ETCD_DEPLOY_CONFIRM: '$[[ inputs.confirm ]]'
    ETCD_DEPLOY_GONE_MEMBERS: '$[[ inputs.gone-members ]]'
    ETCD_DEPLOY_SUMMARY: '$[[ inputs.summary ]]'
  script:
    - etcd-deploy
  cache:
    key: etcd-deploy
    paths: [.cache/etcd-deploy]
  artifacts:
    when: always
    paths: [etcd-deploy-summary.md, etcd-deploy-report-*.json]
    reports:
      dotenv: etcd-deploy.env
      junit: etcd-deploy-junit.xml
