name: etcd-deploy
description: Deploys a TLS etcd cluster over SSH as systemd services, and fails the job unless every endpoint is healthy.
author: etcd-deploy authors
branding:
  icon: database
  color: blue

# The runner passes a `default:` as if the user had set it, which would override etcd-clusters.yml. Inputs that can be
# set in that file therefore declare their default in the last sentence of the description. script/generate derives the
# runtime defaults, the CLI help and docs/inputs.md from this file, and docs/inputs.zh-CN.md from docs/action.zh-CN.yml.
#
# A safeguard is refused if it is empty. Its default `(omitted)` lets the action tell an omitted input from an empty one.
inputs:
  # Operation and target
  operation:
    description: >-
      The operation to run: `deploy`, `health`, `status`, `diagnose`, `backup`, `snapshots`, `restore`, `restore-keys`,
      `defrag`, `restart`, `reboot`, `destroy`, `clusters` or `overview`. For a dry run, use `plan` (for `deploy`),
      `plan-backup`, `plan-restore`, `plan-restore-keys`, `plan-defrag`, `plan-restart`, `plan-reboot` or
      `plan-destroy`. Each operation is described in docs/cli.md#commands.
    default: deploy
  cluster:
    description: >-
      Name of a cluster in `etcd-clusters.yml`. The file supplies every input that you do not set directly, so check out
      the repository first. You can omit the name if `config` points to a file with only one cluster.
  config:
    description: Path of the cluster file. If you set only `cluster`, the path is `etcd-clusters.yml`.
  reports:
    description: >-
      Directory that `overview` searches recursively for the JSON reports of other runs. A cluster without a report is
      shown as failed. Default: `reports`.
  hosts:
    description: >-
      The cluster's members, one per line:
      `ADDRESS [name=NAME] [ssh=[USER@]HOST[:PORT]] [listen=IP[+IP…]] [peer=ADDRESS] [leave]`. ADDRESS is the IPv4
      address, IPv6 address or DNS name that etcd listens on and advertises. NAME defaults to `etcd-ADDRESS`. Use `ssh=`
      if SSH needs a different address, user or port. `listen=` overrides the client listen addresses, for example
      behind NAT, and `peer=` sets a separate address for peer traffic. An existing member keeps both settings if you
      omit them. Add a line to add a member to a running cluster. Append `leave` to remove a member and stop etcd on its
      host. `#` starts a comment. Also accepts an Ansible inventory in INI or YAML format, and uses its group `etcd`.
  endpoints:
    description: >-
      Client URLs such as `https://192.168.1.1:2379`, one per line. Set them instead of `hosts` to run `health`,
      `status` or `backup` without SSH. The connection is made from the runner with `ca-cert`, `client-cert` and
      `client-key`.
  allow-even-members:
    description: >-
      Allows an even number of members. `deploy` refuses an even number by default because the extra member adds no
      fault tolerance: both 3 and 4 members tolerate one failure. Default: `false`.
  prune:
    description: >-
      Removes members that are not listed in `hosts`, for example because their hosts no longer exist. Without `prune`,
      `deploy` reports those members and changes nothing. Default: `false`.
  expect-cluster-id:
    description: >-
      Expected cluster ID, in hexadecimal as in the `cluster-id` output. The run fails if it finds a different cluster.
      `none` overrides an ID in the cluster file, for a health check without root, which cannot read the ID.
      `snapshots` ignores this input and lists the files of all clusters with their IDs.
    default: (omitted)

  # SSH
  ssh-user:
    description: >-
      SSH user for entries in `hosts` and `ssh-jump` that do not specify a user. A non-root user needs sudo; see
      `sudo-password`. Only `health` works without sudo, by using etcd's metrics port. Default: `root`.
  ssh-port:
    description: >-
      SSH port for entries in `hosts` and `ssh-jump` that do not specify a port. Default: `22`.
  ssh-private-key:
    description: >-
      Secret. Private key for the SSH login: the whole file, including its BEGIN and END lines (base64-encoded is also
      accepted). If omitted, the agent at `SSH_AUTH_SOCK` is used. Hosts with Tailscale SSH need neither.
  ssh-passphrase:
    description: Secret. Passphrase of `ssh-private-key`, if it has one.
  sudo-password:
    description: >-
      Secret. Password for sudo, if the SSH user is not root and sudo asks for one. A wrong password is tried only once
      on each host.
  ssh-certificate:
    description: >-
      OpenSSH user certificate for `ssh-private-key` or for a key in the agent: the contents of the `*-cert.pub` file.
      Certificates that are loaded into the agent are used automatically.
  ssh-known-hosts:
    description: >-
      The known_hosts entries for every host and jump host. Required for SSH in CI unless `ssh-host-key-checking` is
      `accept-new`. Names can be plain or hashed; use `[host]:port` for a port other than 22. Run `ssh-keyscan HOST` on
      a network that you trust, and compare the fingerprints with those on the host. If a host is not listed or its key
      differs, the connection is closed before any credentials or data are sent.
  ssh-host-key-checking:
    description: >-
      How host keys are verified. `strict` accepts only the keys in `ssh-known-hosts`. `accept-new` also accepts and
      logs the key of an unlisted host, so that host could be impersonated. Both modes reject a key that differs from
      the listed key. Default: `strict`.
  ssh-jump:
    description: >-
      Jump hosts (bastions) in connection order, one per line: `[USER@]HOST[:PORT]`.
  ssh-proxy-command:
    description: >-
      Command that carries the SSH connection over its stdin and stdout, like OpenSSH's ProxyCommand. It runs on the
      runner. Use it for tunnels such as AWS SSM, Google IAP or cloudflared. `%h` expands to the host, `%p` to the port,
      `%r` to the SSH user and `%%` to a percent sign. With `ssh-jump`, the command connects to the first jump host.
  wait-for-hosts:
    description: >-
      How long to retry the first connection while a host is unreachable or still booting, such as `5m` after
      `terraform apply`. A rejected key or a wrong host key is never retried. Default: `0s`.

  # Certificates
  ca-cert:
    description: >-
      Certificate of the CA that signs the member certificates, in PEM format (optionally base64-encoded). In a bundle,
      the certificate that matches `ca-key` is the issuer. Required by `deploy` and `plan`, except for an adopted
      cluster that has no CA. Also required with https `endpoints`.
  ca-key:
    description: >-
      Secret. Private key of the CA in PEM format (optionally base64-encoded): PKCS#1, PKCS#8 or EC, without a
      passphrase. Required by `deploy` unless `ca-sign-command` is set. An adopted cluster needs the key only when a
      certificate must be issued. The key stays in the runner's memory and never appears on a disk, on a host, on a
      command line or in a log.
  ca-sign-command:
    description: >-
      Command that signs certificates in place of `ca-key`, for an external CA such as Vault, step-ca or AWS Private CA.
      It runs on the runner, reads a PEM certificate request from stdin, and must print the PEM certificate within one
      minute. The issuing CA must be the first certificate in `ca-cert`.
  ca-rotation:
    description: >-
      Where `deploy` stops when `ca-cert` replaces the cluster's CA. With `pause`, every member trusts both the old and
      the new CA, and clients are unaffected. With `finish`, members get certificates from the new CA and then stop
      trusting the old CA. Before you use `finish`, every client must trust the new CA and have a certificate issued by
      it. Default: `pause`.
  client-cert:
    description: >-
      Client certificate in PEM format, for runs without `ca-key`. Required with https `endpoints` unless `etcd-user` is
      set.
  client-key:
    description: Secret. Private key of `client-cert`, in PEM format.
  etcd-user:
    description: >-
      The etcd user to log in as on a cluster with password authentication. The user needs the root role. If omitted,
      etcd identifies the action by the common name (CN) in the member certificates or in `client-cert`.
  etcd-password:
    description: Secret. The password of `etcd-user`.
  users:
    description: >-
      The etcd users that `deploy` manages, as a YAML mapping such as `app: { readwrite: [/app/] }`. Give each user
      lists of key prefixes under `read`, `write` and `readwrite`, or set `root: true`. A user authenticates with the
      common name (CN) of a client certificate, or with a password if you set `login: password`. Users that are not
      listed are not changed.
  user-passwords:
    description: >-
      Secret. Passwords for the `users` that have `login: password`, one `NAME=PASSWORD` per line. Without this input,
      `plan` cannot compare the passwords and lists each of them as a change.
  authentication:
    description: >-
      Whether `deploy` enables (`true`) or disables (`false`) etcd authentication. Enabling it locks out every client
      that has no etcd user. `deploy` then tests the login of each of the `users`, and disables authentication again if
      a login fails. If omitted, the cluster keeps its setting.
  client-certificates:
    description: >-
      Client certificates to issue after a successful `deploy` or `health`, one `NAME=DIR` per line. NAME is the
      common name (CN). DIR is a directory on the runner, outside the job's workspace. It receives `ca.crt`,
      `client.crt` and `client.key`, readable only by their owner. Requires `ca-key` or `ca-sign-command`. Clients that
      log in through etcd's JSON gateway, such as Patroni and APISIX, need a certificate without a CN: add
      `login=password` after DIR, or set `login: password` in `users`.
  certificate-mode:
    description: >-
      Whether members share a certificate. With `per-member`, each member has its own key and a certificate for its
      addresses, 127.0.0.1 and localhost. With `shared`, one certificate covers all members. If omitted, an existing
      cluster keeps its setting and a new one gets `per-member`.
  certificate-subject:
    description: >-
      Subject of the member certificates, as `C=..,ST=..,L=..,O=..,OU=..,CN=..` in the order that you want. Escape a
      comma in a value as `\,`. The peer port of a new cluster accepts only certificates with this CN. If omitted, an
      existing cluster keeps its setting and a new one gets `C=CN,ST=HangZhou,L=XS,O=k8s,OU=System,CN=etcd`.
  certificate-sans:
    description: >-
      Additional subject alternative names (SANs) for the member certificates, such as the name of a load balancer. List
      one DNS name or IP address per line, or use `none`. If omitted, an existing cluster keeps its setting and a new
      one gets `none`.
  certificate-key:
    description: >-
      Key type of the member certificates: `rsa-2048`, `rsa-3072`, `rsa-4096`, `ecdsa-p256` or `ecdsa-p384`. If omitted,
      an existing cluster keeps its setting and a new one gets `rsa-2048`.
  certificate-days:
    description: >-
      Validity of new member and client certificates, in days. A certificate never outlasts its CA. Default: `3650`.
  renew-before:
    description: >-
      `deploy` renews a member certificate that expires within this time. Default: `30d`.

  # Release
  version:
    description: >-
      The etcd version to run, as `X.Y.Z` (3.4.0 or later). An upgrade across several minor versions goes through each
      of them in one run. If omitted, an existing cluster keeps its version and a new one gets the release that this
      version of the action recommends, 3.6.18.
  download-base-url:
    description: >-
      Base URL from which the runner downloads etcd releases, through `HTTPS_PROXY` if it is set. A mirror must use the
      upstream layout: `BASE/vX.Y.Z/etcd-vX.Y.Z-linux-ARCH.tar.gz` and `BASE/vX.Y.Z/SHA256SUMS`. The checksums of known
      releases are built into the action, so a mirror cannot tamper with those releases. If the mirror needs a login,
      use `https://USER:PASSWORD@HOST/PATH`; the login is masked.
      Default: `https://github.com/etcd-io/etcd/releases/download`.
  archive:
    description: >-
      Path of an etcd release archive on the runner, for air-gapped installations. `{arch}` in the path expands to each
      host's architecture (amd64, arm64, ppc64le or s390x). `{version}` expands to X.Y.Z, for upgrades that go through
      several releases. Set `version` as well.
  archive-sha256:
    description: >-
      Expected SHA-256 checksum of the archive, in hexadecimal. For several archives, list one `X.Y.Z DIGEST` or
      `X.Y.Z/ARCH DIGEST` per line, or paste the output of `sha256sum`. This input takes precedence over the built-in
      checksums and SHA256SUMS. If omitted, known releases are verified against the built-in checksums, and other
      releases against the mirror's SHA256SUMS, with a warning.
    default: (omitted)

  # Layout on the hosts
  layout:
    description: >-
      Set to `own` to migrate an adopted cluster to this action's systemd unit, binaries, certificates, service user and
      sandbox, one member at a time. Members keep their settings, URLs and data. If omitted, the layout is not changed.
  tls:
    description: >-
      Migrates a cluster from plain HTTP to TLS, one member at a time. With `both`, peers use TLS and clients can use
      TLS or plain HTTP. With `only`, clients must use TLS too. TLS cannot be disabled again. If omitted, the cluster
      keeps its setting.
  bin-dir:
    description: >-
      Directory for the `etcd`, `etcdctl` and `etcdutl` binaries. If omitted, an existing cluster keeps its setting and
      a new one gets `/opt/kube/bin`.
  ca-dir:
    description: >-
      Directory for `ca.pem`, `etcd.pem` and `etcd-key.pem`. If omitted, an existing cluster keeps its setting and a new
      one gets `/etc/kubernetes/ssl`.
  data-dir:
    description: >-
      The etcd data directory. It has mode 0700 and must not be used for anything else. If omitted, an existing cluster
      keeps its setting and a new one gets `/var/lib/etcd`.
  wal-dir:
    description: >-
      Directory for the write-ahead log (WAL), which is stored in its `wal` subdirectory. A separate disk makes writes
      faster. Use `none` to store the log in `data-dir`. If omitted, an existing cluster keeps its setting and a new one
      gets `none`.
  move-data:
    description: >-
      Allows `deploy` to move the data when `data-dir` or `wal-dir` changes. Members are stopped and moved one at a
      time. Without `move-data`, `deploy` refuses the change and reports where the data is. Default: `false`.
  service-name:
    description: >-
      Name of the systemd unit, without `.service`. If omitted, an existing cluster keeps its setting and a new one gets
      `etcd`.
  service-user:
    description: >-
      System user that runs etcd. The user is created if it does not exist. `root` is allowed but not needed. If
      omitted, an existing cluster keeps its setting and a new one gets `etcd`.
  hardening:
    description: >-
      Adds systemd sandboxing options to the unit. If omitted, an existing cluster keeps its setting and a new one gets
      `true`.

  # etcd
  client-port:
    description: >-
      Port for client traffic. Port 2381 is reserved for metrics. If omitted, an existing cluster keeps its setting and
      a new one gets `2379`.
  peer-port:
    description: >-
      Port for traffic between members. Port 2381 is reserved for metrics. If omitted, an existing cluster keeps its
      setting and a new one gets `2380`.
  cluster-token:
    description: >-
      Initial cluster token. etcd derives a new cluster's ID from the token and the member addresses. If omitted, each
      bootstrap generates a token, so a cluster that is recreated at the same addresses gets a different ID. An existing
      cluster keeps its token.
  cluster-state:
    description: >-
      Whether `deploy` may bootstrap a cluster. `auto` bootstraps only on hosts that have no trace of a cluster. `new`
      also bootstraps where a former cluster has left snapshots or state, and fails if a cluster exists, so set it for
      one run. `existing` never creates a cluster, and the CLI sets it in the cluster file after a bootstrap.
      Default: `auto`.
    default: (omitted)
  local-http-listener:
    description: >-
      Adds a listener without TLS at `http://127.0.0.1:CLIENT-PORT`. This exposes the data to every local user on the
      host, for reading and writing. If omitted, an existing cluster keeps its setting and a new one gets `false`.
  metrics-urls:
    description: >-
      URLs on which etcd serves metrics, one per line, such as `http://0.0.0.0:2381` or `http://{address}:2381`.
      `{address}` expands to each member's address. The action reads metrics from `http://127.0.0.1:2381`, so that URL
      is always served; a second cluster on the same hosts gets another port. Use `none` to serve only the loopback URL.
      If omitted, an existing cluster keeps its setting and a new one gets `http://127.0.0.1:2381`.
  keep-proxy:
    description: >-
      Lets etcd inherit proxy variables such as `HTTPS_PROXY` from systemd or a drop-in, and connect to its peers
      through that proxy. By default, the unit removes these variables with `UnsetEnvironment=`. Default: `false`.
  etcd-args:
    description: >-
      Additional etcd flags, one `--flag=value` per line. They override the default tuning (`--snapshot-count=50000`,
      `--auto-compaction-mode=periodic`, `--auto-compaction-retention=1`, `--max-request-bytes=10485760`,
      `--quota-backend-bytes=8589934592`). A flag is rejected if another input controls it, if it exposes etcd or puts
      data at risk, or if the etcd version does not support it. Members that already run with a risky flag can keep it.
      The list replaces the previous one, and `none` removes all of its flags. If omitted, an existing cluster keeps its
      flags.
  systemd-settings:
    description: >-
      Settings for the `[Service]` section of etcd's unit, one `Name=value` per line: environment variables, priorities,
      resource limits and writable paths, such as `Environment=GOMEMLIMIT=4GiB`. Other settings are rejected. The list
      replaces the previous one, and `none` removes all of its settings. If omitted, an existing cluster keeps them.

  # Health
  health-timeout:
    description: >-
      How long to wait for members to become healthy. If omitted, the limit is 60 seconds, and a restarted member that is
      still starting gets more time, depending on the size of its database.
  max-latency:
    description: >-
      Fails the health check if an endpoint takes longer than this, for example `500ms`. The limit applies to the
      `latencies` output. There is no limit by default.
    default: (omitted)
  fail-on:
    description: >-
      The findings that fail `health` and `status`, as a list. Errors always do. `risk` adds the warnings that last until
      someone acts, `warning` adds all warnings, and a kind such as `certificates` adds the warnings of that kind. The
      advisory about a newer etcd release is not a finding. Default: `error`.
  commit-probe:
    description: >-
      Number of test writes that `health` times through each endpoint for the `commit-latencies` output. The keys have a
      lease and are removed afterwards. The probe is faster and more accurate with `ca-key`, or `client-cert` and
      `client-key`. `0` disables the probe. Default: `0`.
  max-fsync:
    description: >-
      Highest acceptable fsync latency (p99) of a new member's WAL disk, for example `20ms`. `deploy` measures each new
      member's disk while it uploads the release, warns above 10 ms, and refuses a disk that exceeds this limit. There
      is no limit by default.
    default: (omitted)

  # Changing a running cluster
  allow-downtime:
    description: >-
      Allows a run to take a member out of service even if that interrupts writes. Required to restart, reboot,
      defragment or move a member of a cluster with one or two members. Default: `false`.
  allow-downgrade:
    description: >-
      Allows `deploy` to downgrade to `version` by one minor version, from 3.7 to 3.6 or from 3.6 to 3.5, or below a
      patch release that another tool has installed. This input applies to one run and cannot be set in
      `etcd-clusters.yml`. Default: `false`.
  soak:
    description: >-
      How long each member must stay healthy before the next member is changed. Default: `5s`.
  stop-after:
    description: >-
      Rolls a change out in stages: a number of members, or `all-but-one`. `deploy` succeeds once that many members have
      the requested version and settings, and restarts no others. The number is a total, so repeating a run changes
      nothing, and a lower number undoes nothing. A `deploy` or `restore` that would complete a minor upgrade in spite of
      the limit is refused. By default, all members are changed. For `restart`, only the value `crashed` has an effect: it
      restarts just the members whose crash holds up a rollout, which accepts that crash.
    default: (omitted)
  max-write-gap:
    description: >-
      Stops a rolling restart before the next member if writes were interrupted for longer than this, for example `2s`.
      Requires `canary`. The limit does not apply to the snapshot and upload before the restarts. There is no limit by
      default.
    default: (omitted)
  canary:
    description: >-
      Runs a write probe during rolling restarts and their preparation. The probe repeatedly writes a leased key and
      measures the longest interval without a successful write. Default: `true`.
  before-member:
    description: >-
      Shell command to run on the runner before each member is restarted, rebooted, defragmented, added, removed or
      moved, for example to drain a load balancer. The command receives the environment variables `ETCD_DEPLOY_MEMBER`,
      `ETCD_DEPLOY_ENDPOINT`, `ETCD_DEPLOY_VERSION` and `ETCD_DEPLOY_STEP` (`roll`, `reboot`, `defrag`, `join`,
      `remove`, `move` or `restore`), and times out after 10 minutes. If it fails, the run stops before changing that
      member.
  after-member:
    description: >-
      Shell command to run after each member is healthy again. It has the same environment and timeout as
      `before-member`. If it fails or the run stops before it, the next run calls it before changing another member.
  reboot-when:
    description: >-
      Which hosts the `reboot` operation reboots. `needed` selects hosts that report a pending reboot, for example after
      a kernel update. Each host is checked after `before-member` has run, so that hook can install updates. `always`
      selects every host. Default: `needed`.
  reboot-timeout:
    description: >-
      How long `reboot` waits for a host to shut down and come back before the run fails. Default: `15m`.
  expect-plan:
    description: >-
      Digest of an approved plan, from the `plan-digest` output. An operation that makes changes fails if its current
      plan has other work, and deletes no more than the approved plan. An empty value is refused, and `none` allows any
      plan. With `pull-request`, the digest comes from the plan comment of the merged pull request, if a second person
      approved after that comment was last changed. A plan with `pull-request` fails if that deploy would reject the
      existing approvals. Both need `github-token`.
    default: (omitted)

  # Snapshots
  snapshot:
    description: >-
      When `deploy` takes a snapshot. `auto` takes a snapshot before a version change and before members are added or
      removed. `always` also takes one before any other rolling restart. `never` disables these snapshots.
      Default: `auto`.
  snapshot-dir:
    description: >-
      Directory on the host for snapshots. Default: `/var/backups/etcd`.
  snapshot-keep:
    description: >-
      Number of this cluster's snapshots to keep in `snapshot-dir` on each host. Older snapshots are deleted after the
      new one is verified. If omitted, the last value used for this cluster applies. If no value was ever set, `backup`
      keeps 5 snapshots, and other operations never delete a snapshot taken by `backup`.
  snapshot-download:
    description: >-
      Directory on the runner to download the snapshot to. The `snapshot-file` output contains the file's path. Inside a
      git repository, snapshots are added to the directory's `.gitignore`. If omitted, the snapshot is stored only on
      the host. Required by `backup` with `endpoints`.
  snapshot-encrypt-to:
    description: >-
      The age recipients (`age1…`, one per line) to encrypt the downloaded snapshot for, so that you can upload it as an
      artifact. With `hosts`, unencrypted data never reaches the runner's disk. With `endpoints`, it is written only to
      an unlinked temporary file. An empty value is refused, and `none` disables encryption.
    default: (omitted)
  snapshot-verify:
    description: >-
      How a new snapshot is verified. `digest` verifies its checksum. `restore` also runs a test restore into a
      temporary, low-priority member on the same host and compares the data with the source member. The test restore
      needs disk space for another copy of the database. Default: `digest`.
  max-snapshot-age:
    description: >-
      Fails `health` if the cluster's newest complete snapshot in `snapshot-dir` is older than this, for example `48h`.
      There is no limit by default.
    default: (omitted)

  # Restore and destroy
  restore-from:
    description: >-
      The snapshot to restore. Use `latest`, or a time such as `2026-12-24T03:00Z` for the newest snapshot up to that
      time; both consider only this cluster's snapshots. You can also use the name of a snapshot or old data directory
      that `snapshots` lists, a file on a host (`/path` or `MEMBER:/path`), or a file on the runner. A file on the
      runner can be age-encrypted, compressed or inside an archive, and a directory selects its only file or this
      cluster's newest backup in it.
  snapshot-identity:
    description: >-
      Secret. The age identity that decrypts the file in `restore-from`, as written by `age-keygen` (optionally
      base64-encoded). The decrypted snapshot is never written to the runner's disk.
  allow-unhashed-snapshot:
    description: >-
      Allows `restore` to use a database that lacks etcd's trailing checksum, such as a copy of `member/snap/db`.
      Corruption in such a file can go undetected. Default: `false`.
  restore-keys:
    description: >-
      Key prefixes for the `restore-keys` operation, one per line or as a JSON list. The operation writes the matching
      keys that are in the snapshot but missing from the cluster. If this input is set, `restore` behaves like
      `restore-keys`. An empty value is refused.
    default: (omitted)
  restore-overwrite:
    description: >-
      Makes `restore-keys` also overwrite keys whose values differ from the snapshot. Default: `false`.
  restore-leases:
    description: >-
      How to restore keys that have a lease, such as locks and leader election keys. `keep` restores them, although
      `restore-keys` can do so only if the lease still exists. `revoke` omits them: `restore` revokes their leases
      before clients can connect. `restore` requires this input if Patroni uses the cluster. Otherwise, if it is
      omitted, `restore` keeps these keys with a warning, and `restore-keys` lists them without writing them.
  allow-v2-loss:
    description: >-
      Allows a run that makes keys in etcd's v2 store unreachable. This applies to `restore`, because snapshots do not
      contain v2 keys, and to a `deploy` that disables the v2 API. Default: `false`.
  cancel-restore:
    description: >-
      Lets `deploy` roll back to the old cluster after a restore was interrupted before its commit point.
      Default: `false`.
  remove-data:
    description: Makes `destroy` delete the members' data instead of keeping it under a new name.
    default: 'false'
  remove-old-data:
    description: >-
      Retention time for the old data directories that this action renamed and kept on the hosts, for example `30d`. A
      verified `backup` deletes those that have been kept for longer. `snapshots` lists them. If omitted, old data is
      never deleted.

  # Defragmentation
  defrag-threshold:
    description: >-
      `defrag` skips a database whose unused space is below this percentage of the file or below 100 MiB. To change the
      minimum size too, use a value such as `40% 10MiB`. Default: `40%`.
  recover-space:
    description: >-
      Allows `defrag` to recover a database that has reached its quota (the NOSPACE alarm). The run compacts the
      history, defragments every member, disarms the alarm and makes a test write. Every key keeps its latest value.
      Default: `false`.

  # Lost quorum
  force-new-cluster:
    description: >-
      Name of the member from whose data `deploy` rebuilds the cluster after a permanent loss of quorum. The other hosts
      rejoin with empty data, so writes that never reached this member are lost. `plan` and `health` report which member
      has the newest data. Requires `confirm`, and has no effect while the cluster has a quorum.
  confirm:
    description: >-
      ID of the cluster that is currently on the hosts, to confirm a destructive operation. Plans and `health` report
      the ID. Required by `force-new-cluster` and `destroy`, and by `restore` if any host has data.
  gone-members:
    description: >-
      Names of members whose hosts are permanently lost and not listed in `hosts`, for `force-new-cluster`, `restore`
      and `destroy`. `restore` and `destroy` also accept member IDs. Make sure that these hosts never return with their
      data, because they could revive the old cluster alongside the new one.

  # Results
  summary:
    description: >-
      Adds a page to the job summary. This input does not affect the log, the outputs or the JSON report.
      Default: `true`.
  notify:
    description: >-
      Reports the result in the repository, on GitHub, Gitea or Forgejo. `comment` keeps one comment with the plan on
      the pull request. `issue` keeps one issue open while this operation fails on this cluster, or while `health` or
      `status` finds a lasting risk. Requires `github-token`. A notification that cannot be sent causes a warning, or
      fails the step if it was about a lasting risk.
  github-token:
    description: >-
      Secret. Token for `notify` and `expect-plan: pull-request`, usually the workflow's `github.token`. A comment needs
      the permission `pull-requests: write`, an issue needs `issues: write`, and an approval needs `pull-requests: read`
      and `contents: read`. The token is sent only to the server in `GITHUB_API_URL`.

outputs:
  # Run result
  healthy:
    description: >-
      `true` if every endpoint is healthy and all members agree on the cluster's state, otherwise `false`. Empty for
      `backup`, `snapshots`, `destroy` and plans, which run no health check. For the other operations, any failure
      gives `false`, even if the run was refused before it checked the cluster.
  failure:
    description: The error message of a failed run. Empty on success.
  findings:
    description: >-
      JSON list of what the health rules found, each with `kind`, `severity` (`error` or `warning`), `member` and
      `message`. `kind` and `member` do not change while a problem lasts, so use them to deduplicate alerts. `member` is
      empty for the whole cluster, and a URL with `endpoints`. The list is empty if the run failed before its health
      check.
  diagnosis:
    description: >-
      JSON result of `diagnose`, with `findings` (kind, members, cause, evidence, next), `prefixes` (prefix, keys,
      liveBytes, historyBytes; largest first) and all other measurements. It contains key names, but no values.
  changed:
    description: >-
      `true` if anything was changed on a host, otherwise `false`.
  report:
    description: Path of the JSON report of the run, under `RUNNER_TEMP`.

  # Cluster
  cluster-id:
    description: Cluster ID, in lower-case hexadecimal as etcd prints it.
  leader:
    description: Member ID of the leader that all members agree on.
  version:
    description: Lowest etcd version that any endpoint runs.
  members:
    description: 'JSON list of the members: id, name, peerUrls, clientUrls, isLearner.'
  endpoints:
    description: >-
      JSON list in the order of `hosts`: endpoint, name, memberId, healthy, tookMs, latencyMethod, isLeader, isLearner,
      version, dbSize, raftTerm, raftIndex, alarms, error. `tookMs` is the time of a health check on a new connection.
  certificate-days-left:
    description: >-
      Whole days until the first certificate in any member's chain expires, including intermediates and the CA. Negative
      after expiry. Empty for `health` without sudo.

  # Latency
  latencies:
    description: >-
      JSON object that maps each endpoint to the median time of a linearizable read, in milliseconds, without connection
      setup or the network path from the runner. If the endpoint's `latencyMethod` is not `reads`, the value is only an
      upper bound, or the time until the check gave up. A member that could not be asked has no entry.
  max-latency-ms:
    description: Highest value in `latencies`, in milliseconds.
  metrics:
    description: >-
      Health, findings, latencies, certificate days and database sizes in the Prometheus text format, also if the check
      fails. Empty for operations without a health check. With result files, the text is in `etcd-deploy.prom` instead
      of `etcd-deploy.env`.
  commit-latencies:
    description: >-
      JSON object that maps each endpoint to the p50, p99 and max duration of the `commit-probe` writes, in
      milliseconds. Process startup, connection setup and the network path from the runner are excluded, unless the
      entry has `isUpperBound`.

  # Plan
  plan:
    description: >-
      The plan as JSON: `kind`, `summary`, `stages` with their reasons, `differences` and `findings`.
  plan-kind:
    description: >-
      Result of the plan: `none` (nothing to change), `bootstrap`, `change` or `blocked`. Empty if the run made no plan.
  plan-digest:
    description: Digest of the plan (64 hexadecimal digits), for `expect-plan`. Empty if the plan is blocked.
  plan-summary:
    description: One-line summary of the plan.
  plan-markdown:
    description: >-
      The plan as Markdown, short enough for a pull request comment. Set only by `plan` and the `plan-` operations.

  # Rolling restarts and backups
  remaining:
    description: >-
      JSON list of the members that still need the requested change after a `deploy`, or after the plan that `plan`
      shows; see `stop-after`. `[]` if none does. `null` if the run failed, or if the plan cannot show the whole run.
      Empty for other operations.
  max-write-gap-ms:
    description: >-
      Longest interval without a successful write during the restarts and their preparation, in milliseconds; see
      `canary`.
  failed-writes:
    description: Number of failed writes of the write probe; see `canary`.
  snapshot:
    description: Path of the snapshot on its host; empty with `endpoints`.
  snapshot-sha256:
    description: SHA-256 checksum of the snapshot.
  snapshot-revision:
    description: The etcd revision of the snapshot.
  snapshot-file:
    description: Path of the downloaded snapshot on the runner; see `snapshot-download`.

  # Restore
  snapshots:
    description: >-
      JSON list of snapshots, newest first: name, member, path, clusterId, revision, time, size, release, sha256, proven
      (passed a test restore), complete. Set by `snapshots`, and by `health` with `max-snapshot-age`.
  restored-revision:
    description: Latest revision in the snapshot that `restore` or `plan-restore` selected.
  data-age-s:
    description: >-
      Age of the selected snapshot at the start of the run, in seconds. Empty if its file name contains no timestamp.
  lost-revisions:
    description: Number of revisions that the old cluster wrote after the selected snapshot. Empty if unknown.
  restore-time-s:
    description: Duration of a successful `restore`, in seconds. Empty if the restore changed nothing.
  downtime-ms:
    description: >-
      How long no member served clients during a `restore`, in milliseconds. Empty if the old cluster was already down
      when the run started.

  # Many clusters
  clusters:
    description: >-
      JSON list of the cluster names in `etcd-clusters.yml`, in wave order. Set by the `clusters` operation.
  waves:
    description: >-
      JSON list that contains a list of cluster names for each wave. A wave that exceeds GitHub's matrix limit of 256
      jobs is split into several lists. Set by the `clusters` operation.
runs:
  using: node20
  main: dist/index.js
  post: dist/post.js
  post-if: always()
