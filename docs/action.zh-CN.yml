# Chinese translations of the descriptions in action.yml. script/generate builds docs/inputs.zh-CN.md from both files, and
# takes the defaults, order and groups from action.yml. A missing translation falls back to English and fails a test.
heads:
  inputs: [输入, 默认值, 说明]
  outputs: [输出, 内容]

titles:
  Operation and target: 操作与目标
  SSH: SSH
  Certificates: 证书
  Release: 版本与二进制包
  Layout on the hosts: 主机上的目录与服务
  etcd: etcd
  Health: 健康检查
  Changing a running cluster: 变更运行中的集群
  Snapshots: 快照
  Restore and destroy: 恢复与销毁
  Restore: 恢复
  Defragmentation: 碎片整理
  Lost quorum: 失去多数派（quorum）
  Results: 结果
  Run result: 运行结果
  Cluster: 集群
  Many clusters: 多个集群
  Latency: 延迟
  Plan: 计划
  Rolling restarts and backups: 滚动更新与备份

inputs:
  # 操作与目标
  operation: >-
    要执行的操作：`deploy`、`health`、`status`、`diagnose`、`backup`、`snapshots`、`restore`、`restore-keys`、`defrag`、`restart`、`reboot`、`destroy`、`clusters` 或
    `overview`。预演请用 `plan`（对应 `deploy`）、`plan-backup`、`plan-restore`、`plan-restore-keys`、`plan-defrag`、`plan-restart`、`plan-reboot` 或
    `plan-destroy`。各操作的说明见 docs/cli.md#commands（英文）。
  cluster: '`etcd-clusters.yml` 中某个集群的名称；此处未设置的输入都取自该文件。请先检出仓库。若设置了 `config` 且文件中只有一个集群，可以省略。'
  config: '描述各集群的文件的路径。只设置 `cluster` 时为 `etcd-clusters.yml`。'
  reports: '用于 `overview`：存放其他运行的 JSON 报告的目录，层级不限。没有报告的集群显示为红色。'
  hosts: >-
    集群成员，每行一个：`ADDRESS [name=NAME] [ssh=[USER@]HOST[:PORT]] [listen=IP[+IP…]] [peer=ADDRESS] [leave]`。ADDRESS 是 etcd 监听并对外通告（advertise）的地址（IPv4、IPv6
    或域名）。NAME 默认为 `etcd-ADDRESS`。只有 SSH 的地址、用户或端口不同时才需要 `ssh=`。`listen=` 指定 etcd 改在哪些地址上监听客户端（如位于 NAT 之后），`peer=` 指定供其他成员使用的地址；不写时成员保持现状。对运行中的集群，新增一行即增加一个成员；行尾写 `leave`
    则移除该成员，并停止该主机上的 etcd。`#` 之后是注释。也可以是 INI 或 YAML 格式的 Ansible inventory，此时使用其中的 `etcd` 组。
  endpoints: >-
    仅用于不经 SSH 的 `health`、`status` 和 `backup`，代替 `hosts`：客户端 URL，如 `https://192.168.1.1:2379`，每行一个，由 runner 使用
    `ca-cert`、`client-cert` 和 `client-key` 直接访问。
  allow-even-members: >-
    `true`：允许偶数个成员。偶数个成员的容错能力并不比少一个时更强（4 个和 3 个都只能容忍 1 个故障），所以 `deploy` 默认拒绝。
  prune: >-
    `true`：移除 `hosts` 中没有列出的成员，例如主机已不存在的成员。否则 `deploy` 只列出这些成员，不做任何修改。
  expect-cluster-id: 集群 ID（十六进制），见输出 `cluster-id`。拒绝修改或检查其他集群。`none` 覆盖集群文件中的 ID，供无法读取 ID 的非 root 健康检查使用。`snapshots` 忽略此输入，列出所有集群的文件及其 ID。

  # SSH
  ssh-user: '`hosts` 和 `ssh-jump` 中未指定用户时使用的 SSH 用户。非 root 用户需要 sudo 权限，参见 `sudo-password`。只有 `health` 没有 sudo 也能运行，此时通过 metrics 端口检查。'
  ssh-port: '`hosts` 和 `ssh-jump` 中未指定端口时使用的 SSH 端口。'
  ssh-private-key: >-
    Secret。SSH 登录私钥：整个文件的内容，包括 BEGIN 和 END 行（也接受 base64 编码）。不填时使用 `SSH_AUTH_SOCK` 指向的 ssh-agent。使用 Tailscale SSH 的主机两者都不需要。
  ssh-passphrase: Secret。`ssh-private-key` 的口令（如果有）。
  sudo-password: Secret。SSH 用户不是 root 且 sudo 要求输入密码时使用的密码。错误的密码在每台主机上只尝试一次。
  ssh-certificate: >-
    与 `ssh-private-key`（或 ssh-agent 中的私钥）配套的 OpenSSH 用户证书，即 `*-cert.pub` 文件的内容。ssh-agent 中已有的证书无需填写即可使用。
  ssh-known-hosts: >-
    所有主机和跳板机的 known_hosts 行（主机名可以是明文或哈希，其他端口写作 `[host]:port`）。在可信网络中用 `ssh-keyscan HOST`
    获取，并在主机上核对指纹。主机未列出或公钥不一致时，在发送任何内容之前就会拒绝连接。在 CI 中使用 SSH 时必填，除非 `ssh-host-key-checking` 为 `accept-new`。
  ssh-host-key-checking: >-
    `strict`：只接受 `ssh-known-hosts` 中的公钥。`accept-new`：接受未列出主机的公钥并写入日志，因此首次连接无法识别冒充的主机；公钥不一致时仍然拒绝。
  ssh-jump: 跳板机，按经过的顺序每行一个：`[USER@]HOST[:PORT]`。
  ssh-proxy-command: >-
    在 runner 上执行的命令，以其标准输入和标准输出作为 SSH 连接，与 OpenSSH 的 ProxyCommand 相同，适用于 AWS SSM、Google IAP、cloudflared 等。`%h`
    为主机，`%p` 为端口，`%r` 为 SSH 用户，`%%` 为百分号。设置了 `ssh-jump` 时，用它连接第一台跳板机。
  wait-for-hosts: >-
    主机无法连接或仍在启动时，首次连接最多重试多久，例如在 `terraform apply` 之后设为 `5m`。密钥被拒绝或主机公钥不符时不会重试。默认值：`0s`。

  # 证书
  ca-cert: >-
    签发成员证书的 CA 证书，PEM 格式（也接受 base64 编码）。可以包含多个证书，由与 `ca-key` 匹配的那一个签发。`deploy` 和
    `plan` 必填（其他工具创建的集群不使用 CA 时除外）；使用 https 的 `endpoints` 时也必填。
  ca-key: >-
    Secret。CA 私钥，PEM 格式：PKCS#1、PKCS#8 或 EC，不带口令（也接受 base64 编码）。除非设置了 `ca-sign-command`，否则 `deploy`
    必填（其他工具创建的集群只在签发证书时需要）。只保存在 runner 的内存中：不写入磁盘，不发送到主机，不出现在命令行和日志中。
  ca-sign-command: >-
    在 runner 上执行的签发命令，代替 `ca-key`，适用于 Vault、step-ca、AWS Private CA 等。它从标准输入读取证书请求（PEM），须在一分钟内把证书（PEM）打印到标准输出。签发证书的
    CA 必须放在 `ca-cert` 的第一个。
  ca-rotation: >-
    用 `ca-cert` 更换集群的 CA 时，`deploy` 执行到哪一步。`pause`：所有成员同时信任新旧两个 CA，客户端不受任何影响。`finish`：成员换用新 CA
    签发的证书，最后只信任新 CA。在此之前，每个客户端都必须信任新 CA，并持有由它签发的证书。
  client-cert: 客户端证书，PEM 格式，用于没有 `ca-key` 的运行。使用 https 的 `endpoints` 且未设置 `etcd-user` 时必填。
  client-key: Secret。`client-cert` 的私钥，PEM 格式。
  etcd-user: >-
    集群已开启基于密码的认证时，本 action 登录 etcd 所用的用户，需要 root 角色。不填时，etcd 按成员证书或 `client-cert` 中的名称（CN）识别本 action。
  etcd-password: Secret。`etcd-user` 的密码。
  users: >-
    `deploy` 在 etcd 中建立的用户，写成 YAML 映射，例如 `app: { readwrite: [/app/] }`。每个用户在 `read`、`write` 和 `readwrite` 下列出前缀，或写
    `root: true`。写 `login: password` 时用密码登录，否则按其证书中的名称（CN）识别。未列出的用户保持不变。
  user-passwords: >-
    Secret。每行一个 `NAME=PASSWORD`，用于 `users` 中写有 `login: password` 的用户。没有它时，`plan` 无法判断密码是否不同，因此计划逐个设置。
  authentication: >-
    `true`：`deploy` 开启 etcd 的认证，没有用户的客户端都将被拒绝；随后逐个尝试 `users` 中每个用户的登录，有一个失败就重新关闭认证。`false`：关闭认证。不填时保持现状。
  client-certificates: >-
    `deploy` 或 `health` 成功后签发的客户端证书，每行一个 `NAME=DIR`，例如供 API server 或备份任务使用。NAME 是证书的通用名称（CN）。DIR 是
    runner 上的目录，必须位于作业工作区之外，其中会写入 `ca.crt`、`client.crt` 和 `client.key`，仅所有者可读。需要 `ca-key` 或 `ca-sign-command`。
    `login=password` 写在 DIR 之后，或 `users` 中写有 `login: password` 时，证书就不含 CN；Patroni、APISIX 等 JSON 网关的客户端需要这样的证书。
  certificate-mode: >-
    `per-member`：每个成员有自己的私钥和证书，证书包含该成员的地址、127.0.0.1 和 localhost。`shared`：所有成员共用一张包含全部成员地址的证书。不填时，已有集群保持现状，新集群使用 `per-member`。
  certificate-subject: 成员证书的主题，按所需顺序写成 `C=..,ST=..,L=..,O=..,OU=..,CN=..`。值里的逗号写作 `\,`。新集群的 peer 端口只接受带有该 CN 的证书。不填时，已有集群保持现状，新集群使用 `C=CN,ST=HangZhou,L=XS,O=k8s,OU=System,CN=etcd`。
  certificate-sans: 成员证书中额外的域名和地址，每行一个，例如负载均衡器的域名；`none` 表示没有。不填时，已有集群保持现状，新集群使用 `none`。
  certificate-key: 成员证书的密钥类型：`rsa-2048`、`rsa-3072`、`rsa-4096`、`ecdsa-p256` 或 `ecdsa-p384`。不填时，已有集群保持现状，新集群使用 `rsa-2048`。
  certificate-days: 新签发的成员证书和客户端证书的有效期（天），不会超过 CA 自身的到期时间。
  renew-before: 成员证书的剩余有效期少于此值时续签，例如 `30d`。

  # 版本与二进制包
  version: >-
    要运行的 etcd 版本，`X.Y.Z`，3.4.0 或更高。高出多个次版本时，会在同一次运行中逐个次版本升级。不填时，已有集群保持成员当前运行的版本，新集群使用本 action
    推荐的版本 3.6.18。
  download-base-url: >-
    runner 下载 etcd 二进制包的地址；设置了 `HTTPS_PROXY` 时经由该代理。镜像的目录结构须与上游一致：`BASE/vX.Y.Z/etcd-vX.Y.Z-linux-ARCH.tar.gz` 和
    `BASE/vX.Y.Z/SHA256SUMS`。已知版本的 SHA-256 内置在 action 中，镜像无法篡改。镜像需要登录时，写成 `https://USER:PASSWORD@HOST/PATH`，登录信息会被屏蔽。
  archive: >-
    runner 上的二进制包路径，代替下载，用于离线环境。文件名中的 `{arch}` 会按主机架构替换为 amd64、arm64、ppc64le 或 s390x；`{version}` 会替换为
    X.Y.Z，用于一次经过多个版本的运行。需要同时填写 `version`。
  archive-sha256: >-
    二进制包应有的 SHA-256，十六进制，优先于内置值和 SHA256SUMS。一次经过多个版本时，每行写一个 `X.Y.Z DIGEST` 或 `X.Y.Z/ARCH
    DIGEST`，也可以直接使用 `sha256sum` 输出的各行。不填时，已知版本使用内置值，其他版本使用镜像的 SHA256SUMS 并给出警告。

  # 主机上的目录与服务
  layout: >-
    `own`：让其他工具部署的集群改用本 action 的 unit 文件、程序、证书、用户和沙箱，一次一个成员。成员的配置、URL 和数据保持不变。不填时保持原有布局。
  tls: >-
    把使用明文 HTTP 的集群改为 TLS，一次一个成员。`both`：成员之间使用 TLS，客户端两种方式都可以用。`only`：不再提供明文 HTTP。不填时保持现状。集群不会退回明文 HTTP。
  bin-dir: >-
    `etcd`、`etcdctl` 和 `etcdutl` 所在目录。不填时，已有集群保持现状，新集群使用 `/opt/kube/bin`。
  ca-dir: >-
    `ca.pem`、`etcd.pem` 和 `etcd-key.pem` 所在目录。不填时，已有集群保持现状，新集群使用 `/etc/kubernetes/ssl`。
  data-dir: >-
    etcd 的数据目录，权限 0700，不能与其他程序共用。不填时，已有集群保持现状，新集群使用 `/var/lib/etcd`。
  wal-dir: 预写日志（WAL）的目录，日志保存在其下的 `wal` 中；放在单独的磁盘上可以加快写入。`none`：日志位于 `data-dir` 内。不填时，已有集群保持现状，新集群使用 `none`。
  move-data: >-
    `true`：`data-dir` 或 `wal-dir` 改变时，把各成员的数据移到新目录，一次一个成员，移动期间该成员停止运行。否则 `deploy` 会拒绝，并说明数据在哪里。
  service-name: >-
    systemd unit 的名称，不含 `.service`。不填时，已有集群保持现状，新集群使用 `etcd`。
  service-user: >-
    运行 etcd 的系统用户，不存在时自动创建。可以使用 `root`，但没有必要。不填时，已有集群保持现状，新集群使用 `etcd`。
  hardening: '`true`：在 systemd unit 文件中加入沙箱选项。不填时，已有集群保持现状，新集群使用 `true`。'

  # etcd
  client-port: >-
    客户端端口。2381 已用于 etcd 的监控指标。不填时，已有集群保持现状，新集群使用 `2379`。
  peer-port: >-
    成员之间通信的端口。2381 已用于 etcd 的监控指标。不填时，已有集群保持现状，新集群使用 `2380`。
  cluster-token: >-
    新集群的 ID 由该 token 和各成员的地址生成。不填时，每次新建都会生成新的 token，因此在相同地址上重建的集群会得到不同的 ID。已有集群保持原来的 token。
  cluster-state: >-
    `auto`：只在没有任何集群痕迹的主机上新建集群。`new`：即使主机上留有旧集群的快照或状态也新建集群，已有集群时失败；请只为单次运行设置。`existing`：从不新建集群；CLI 新建集群后会把它写入集群文件。
  local-http-listener: '`true`：增加不加密的 `http://127.0.0.1:CLIENT-PORT`，主机上的任何本地用户都能借此读写全部数据。不填时，已有集群保持现状，新集群使用 `false`。'
  metrics-urls: >-
    etcd 提供监控指标的 URL，每行一个，例如 `http://{address}:2381`（替换为各成员自己的地址）或
    `http://0.0.0.0:2381`。`http://127.0.0.1:2381` 始终可用，因为本 action 从那里读取指标；同一批主机上的第二个集群使用另一个端口。`none`：只提供该 URL。不填时，已有集群保持现状，新集群使用 `http://127.0.0.1:2381`。
  keep-proxy: >-
    `true`：允许 etcd 从 systemd 或 drop-in 继承代理变量（`HTTPS_PROXY` 等），并通过该代理连接其他成员。默认由 unit 文件清除这些变量（`UnsetEnvironment=`）。
  etcd-args: >-
    额外的 etcd 启动参数，每行一个，`--flag=value`。它们会覆盖默认的调优参数（`--snapshot-count=50000`、`--auto-compaction-mode=periodic`、`--auto-compaction-retention=1`、`--max-request-bytes=10485760`、`--quota-backend-bytes=8589934592`）。由其他输入控制的参数、可能使
    etcd 暴露或危及数据的参数，以及该版本不支持的参数都会被拒绝。成员已在使用的有风险的参数可以保留。该列表会替换上一次的列表，`none` 表示移除其中的全部参数。不填时，已有集群保留现有参数。
  systemd-settings: >-
    写入 etcd 的 unit 文件 `[Service]` 段的设置，每行一个 `Name=value`：环境变量、优先级、资源限制和可写路径，例如 `Environment=GOMEMLIMIT=4GiB`。其他设置会被拒绝。该列表会替换上一次的列表，`none` 表示移除其中的全部设置。不填时，已有集群保留现有设置。

  # 健康检查
  health-timeout: 等待成员恢复健康的最长时间，例如 `60s`。如果省略，则为 60 秒，且重启后仍在启动的成员会根据数据库大小获得更多时间。
  max-latency: 任一 endpoint 的响应时间超过此值时，健康检查失败，例如 `500ms`。该限制针对输出 `latencies`。默认不限制。
  fail-on: 使 `health` 和 `status` 失败的问题，可以写成列表。错误总会导致失败。`risk` 加上不处理就不会消失的警告，`warning` 加上所有警告，`certificates` 等问题类型则加上该类型的警告。有关 etcd 新版本的提示不算问题。
  commit-probe: '`health` 通过每个 endpoint 写入的 key 数量，用来测量写入耗时（见输出 `commit-latencies`）。这些 key 由租约自动删除。同时设置 `ca-key`，或 `client-cert` 和 `client-key` 时，测量更快、更准确。0 表示不写入。'
  max-fsync: >-
    新成员所在磁盘同步一次 etcd 日志写入的耗时（p99）超过此值时，拒绝在该磁盘上创建成员，例如 `20ms`。每个新成员的磁盘都会在发送二进制包的同时测量，超过
    10 ms 时给出警告。默认不限制。

  # 变更运行中的集群
  allow-downtime: >-
    `true`：即使会中断写入，也允许让成员暂停服务。只有一个或两个成员的集群，重启成员或其主机、整理或迁移成员时必须设置。
  allow-downgrade: >-
    `true`：当 `version` 要求时，允许 `deploy` 回退一个次版本（从 3.7 到 3.6，或从 3.6 到 3.5），或回退到比其他工具所安装版本更低的补丁版本。它只针对一次运行，不能写在 `etcd-clusters.yml` 中。
  soak: 每个成员需要持续健康多久，才会开始处理下一个，例如 `5s`。
  stop-after: 分阶段发布变更：填成员数量或 `all-but-one`。达到所需版本和配置的成员数满足该值后，`deploy` 即成功，不再重启其他成员。该值是总数，因此重复运行不会产生变更，改小也不会回退。如果 `deploy` 或 `restore` 会越过该限制而完成次版本升级，则会被拒绝。默认变更全部成员。对 `restart` 只有 `crashed` 有效：仅重启因崩溃而阻止发布的成员，并接受该崩溃。
  max-write-gap: 写入中断超过此值时，滚动更新在处理下一个成员之前停止，例如 `2s`。需要启用 `canary`。此限制不适用于重启前的快照和上传。默认不限制。
  canary: '`true`：在滚动更新及其准备阶段持续写入一个带租约的 key，并测量最长写入中断时间。'
  before-member: >-
    在每个成员重启、主机重启、碎片整理、加入、移除或迁移之前，在 runner 上执行的 shell 命令，例如从负载均衡器摘除该成员。环境变量中有
    `ETCD_DEPLOY_MEMBER`、`ETCD_DEPLOY_ENDPOINT`、`ETCD_DEPLOY_VERSION` 和 `ETCD_DEPLOY_STEP`（`roll`、`reboot`、`defrag`、`join`、`remove`、`move` 或 `restore`）。最长执行 10
    分钟。命令失败时，作业会在改动该成员之前终止。
  after-member: 与 `before-member` 相同，但在每个成员恢复健康之后执行。如果命令失败，或作业在执行它之前终止，下一次运行会先执行它，再改动其他成员。
  reboot-when: >-
    `reboot` 重启哪些主机。`needed`：需要重启的主机，例如内核更新之后。设置了 `before-member` 时，在它执行之后才询问每台主机，因此可以在其中安装更新。`always`：所有主机。
  reboot-timeout: '`reboot` 等待一台主机关机并重新启动的最长时间。超时则本次运行停止。'
  expect-plan: 已审批计划的 digest，来自输出 `plan-digest`。当前计划要做的工作与它不同时，会做出变更的操作将失败；删除的内容不会超出已审批的计划。空值会被拒绝；`none` 表示放行任何计划。设为 `pull-request` 时，digest 取自已合并的拉取请求中的计划评论，前提是另一个人在该评论最后一次修改之后批准了它。计划操作设为 `pull-request` 时，如果该部署会拒绝现有的批准，计划就会失败。两者都需要 `github-token`。

  # 快照
  snapshot: '`deploy` 何时创建快照。`auto`：改变版本之前，以及增减成员之前。`always`：其他滚动更新之前也创建。`never`：不创建。'
  snapshot-dir: 主机上保存快照的目录。
  snapshot-keep: >-
    在每台主机的该目录中保留的本集群快照数量。新快照通过校验后，才会删除旧快照。不填时，沿用上一次为本集群给出的数量；如果没有，`backup` 保留 5 个，其他操作不会删除 `backup` 创建的快照。
  snapshot-download: 将快照复制到 runner 上的这个目录，路径见输出 `snapshot-file`。目录位于 git 仓库内时，快照会被加入该目录的 `.gitignore`。不填时，快照只保存在主机上。`backup` 使用 `endpoints` 时必填。
  snapshot-encrypt-to: >-
    age 公钥（`age1…`，每行一个）。runner 上的快照副本会用它们加密，从不以明文落盘，因此可以作为构件（artifact）上传。使用 `endpoints` 时，快照在加密之前保存在一个没有名字的临时文件中。空值会被拒绝；`none` 表示不加密。
  snapshot-verify: >-
    `digest`：校验快照是否完整送达。`restore`：另外在其主机上以低优先级恢复出一个临时成员，核对其数据与来源成员一致；需要能再容纳一份数据库的空间。
  max-snapshot-age: 本集群在 `snapshot-dir` 中最新的完整快照超过此时长时，`health` 失败，例如 `48h`。默认不限制。

  # 恢复与销毁
  restore-from: >-
    `restore` 使用的快照：`latest`；一个时间，例如 `2026-12-24T03:00Z`，表示截至该时间的最新快照；`snapshots` 列出的快照或旧数据的名称；runner 上的文件（可以用 age
    加密、压缩或打包）或目录（使用其中唯一的文件，或本集群最新的备份）；或主机上的文件，写作 `/path` 或 `MEMBER:/path`。`latest` 和时间只在本集群的快照中选择。
  snapshot-identity: >-
    Secret。用于解密 `restore-from` 文件的 age 私钥，即 `age-keygen` 写出的文本（也接受 base64 编码）。解密后的快照从不写入 runner 的磁盘。
  allow-unhashed-snapshot: >-
    `true`：允许 `restore` 使用末尾没有 etcd 校验值的数据库，例如 `member/snap/db` 的副本。这类文件即使损坏也可能无法发现。
  restore-keys: 操作 `restore-keys` 使用的 key 前缀，每行一个，或写成 JSON 列表。只写入这些前缀下快照中有而集群中没有的 key。设置后，`restore` 的行为与之相同。空值会被拒绝。
  restore-overwrite: '`true`：`restore-keys` 也会覆盖与快照不同的值。'
  restore-leases: >-
    如何处理快照中带租约（lease）的 key，例如锁和 leader key。`keep`：恢复它们（恢复部分 key 时，要求其租约仍然存在）。`revoke`：不恢复；`restore` 在允许客户端连接之前撤销这些租约。如果 Patroni 使用该集群，`restore` 必须填写此项；其他情况下不填时，`restore`
    保留它们并给出警告，`restore-keys` 只列出而不写入。
  allow-v2-loss: '`true`：允许会使 etcd v2 API 的 key 无法再访问的运行：`restore`（快照中没有这些 key），或关闭该 API 的 `deploy`。'
  cancel-restore: '`true`：恢复在提交之前被中断时，允许 `deploy` 把旧集群放回原处。'
  remove-data: '`true`：`destroy` 删除成员的数据，而不是移到一旁保留。'
  remove-old-data: >-
    `backup` 通过校验后，删除本 action 在主机上移到一旁、且早于这个时长的数据，例如 `30d`。`snapshots` 会列出这些数据。不填时不删除。

  # 碎片整理
  defrag-threshold: >-
    未使用空间低于文件的这个比例，或者少于 100 MiB 的数据库，`defrag` 会跳过。`40% 10MiB` 可以同时指定最小空间。
  recover-space: >-
    `true`：允许 `defrag` 恢复已达到配额（NOSPACE 告警）的数据库：压缩历史版本，对每个成员做碎片整理，解除告警，并写入一个 key 以确认。每个 key 都保留其最新的值。

  # 失去多数派
  force-new-cluster: >-
    多数派永久丢失后，以哪个成员的数据重建集群（填成员名称）。其他主机清空后重新加入；只存在于丢失成员上的写入无法恢复。`plan` 和 `health`
    会说明哪个成员的数据最新。集群仍有多数派时不起作用。必须同时设置 `confirm`。
  confirm: 主机上现有集群的 ID，见各种计划和 `health` 的输出。`force-new-cluster` 和 `destroy` 必须设置；任一主机有数据时，`restore` 也必须设置。
  gone-members: >-
    与 `force-new-cluster`、`restore` 或 `destroy` 一起使用：主机已永久丢失、并且不在 `hosts` 中的成员的名称。`restore` 和 `destroy` 也接受成员 ID。这样的成员如果带着数据重新上线，可能会使旧集群与新集群同时运行。

  # 结果
  summary: '`false`：不在作业摘要（job summary）中添加页面。日志、输出和 JSON 报告不受影响。'
  notify: 在 GitHub、Gitea 或 Forgejo 的仓库中报告结果。`comment`：在拉取请求中维护一条包含计划的评论。`issue`：只要该操作在该集群上失败，或 `health`、`status` 发现持续性风险，就保持一个 issue 处于打开状态。需要 `github-token`。通知发送失败会产生警告；如果通知的内容是持续性风险，则步骤失败。
  github-token: >-
    Secret。供 `notify` 和 `expect-plan: pull-request` 使用的令牌，通常是工作流的 `github.token`。评论需要 `pull-requests: write` 权限，issue 需要 `issues: write`，审批需要 `pull-requests: read` 和 `contents: read`。令牌只会发送给 `GITHUB_API_URL` 所指的服务器。

outputs:
  # 检查结论
  healthy: 所有 endpoint 都健康且彼此一致时为 `true`，否则为 `false`。`backup`、`snapshots`、`destroy` 和各种计划不做检查，此时为空。其他操作只要失败即为 `false`，即使运行在检查集群之前就被拒绝。
  failure: 用一句话说明的失败原因；成功时为空。
  findings: 健康规则发现的问题，JSON 列表，每项包含 `kind`、`severity`（`error` 或 `warning`）、`member` 和 `message`。问题持续期间 `kind` 和 `member` 保持不变，可用于告警去重。问题涉及整个集群时 `member` 为空；使用 `endpoints` 时为 URL。如果运行在健康检查之前失败，列表为空。
  diagnosis: >-
    `diagnose` 的结果，JSON：`findings`（kind、members、cause、evidence、next）、`prefixes`（prefix、keys、liveBytes、historyBytes，最大的在前）以及其余所有数据。包含 key 的名称，但不含 value。
  changed: 对任何主机做过修改时为 `true`，否则为 `false`。
  report: 本次运行的 JSON 报告的路径，位于 `RUNNER_TEMP` 下。

  # 集群
  cluster-id: 集群 ID，与 etcd 显示的一样，为小写十六进制。
  leader: 各成员一致认定的 leader 的成员 ID。
  version: 各 endpoint 运行的 etcd 版本中最低的一个。
  members: 成员列表，JSON：id、name、peerUrls、clientUrls、isLearner。
  endpoints: >-
    JSON 列表，顺序与 `hosts` 相同：endpoint、name、memberId、healthy、tookMs、latencyMethod、isLeader、isLearner、version、dbSize、raftTerm、raftIndex、alarms、error。`tookMs` 是在新连接上完成一次健康检查的耗时。
  certificate-days-left: 各成员的证书链（包括中间证书和 CA）中最早到期的证书还剩多少整天。过期后为负数。没有 sudo 的 `health` 不输出此值。

  # 延迟
  latencies: JSON 对象：每个 endpoint 的线性一致读耗时中位数，毫秒，不含建立连接和从 runner 到成员的网络耗时。如果该 endpoint 的 `latencyMethod` 不是 `reads`，该值只是上限，或是检查放弃之前等待的时间。无法查询的成员没有条目。
  max-latency-ms: '`latencies` 中的最大值，毫秒。'
  metrics: Prometheus 文本格式的健康状态、问题、延迟、证书剩余天数和数据库大小，检查失败时也会输出。不做健康检查的操作为空。使用结果文件时，该文本写入 `etcd-deploy.prom`，而不是 `etcd-deploy.env`。
  commit-latencies: JSON 对象：通过每个 endpoint 实际写入的 p50、p99 和最大延迟，毫秒；见 `commit-probe`。不含进程启动、建立连接和从 runner 到成员的网络耗时，带有 `isUpperBound` 的条目除外。

  # 计划
  plan: 计划，JSON：`kind`、`summary`、`stages`（各阶段及其原因）、`differences`（差异）和 `findings`（发现的问题）。
  plan-kind: 计划的结果：`none`（无需改动）、`bootstrap`（新建）、`change`（变更）或 `blocked`（被阻止）。本次运行没有生成计划时为空。
  plan-digest: 计划的 digest（64 位十六进制数字），供 `expect-plan` 使用；计划被阻止时为空。
  plan-summary: 用一行文字概括的计划。
  plan-markdown: >-
    `plan` 或其他 `plan-` 操作的计划页面，Markdown 格式，长度适合作为拉取请求（pull request）的评论。其他操作时为空。

  # 滚动更新
  remaining: JSON 列表：`deploy` 之后（对 `plan` 而言是执行该计划之后）仍需变更的成员；见 `stop-after`。没有则为 `[]`。运行失败或计划无法显示完整过程时为 `null`。其他操作为空。
  max-write-gap-ms: 滚动更新及其准备阶段的最长写入中断时间，毫秒；见 `canary`。
  failed-writes: 写入探测失败的次数。
  snapshot: 快照在主机上的路径；使用 `endpoints` 时为空。
  snapshot-sha256: 快照的 SHA-256。
  snapshot-revision: 快照所含数据的 etcd revision。
  snapshot-file: 快照在 runner 上的副本的路径；见 `snapshot-download`。

  # 恢复
  snapshots: >-
    `snapshots` 或 `max-snapshot-age` 列出的快照，JSON，最新的在前：name、member、path、clusterId、revision、time、size、release、sha256、proven、complete。
  restored-revision: '`restore` 或 `plan-restore` 所用快照中最新的 revision。'
  data-age-s: 从该快照到本次运行开始的秒数；文件名中没有创建时间时为空。
  lost-revisions: 旧集群在该快照之后产生的 revision 数量；未知时为空。
  restore-time-s: 成功的 `restore` 所用的秒数；没有做任何修改时为空。
  downtime-ms: '`restore` 期间没有任何成员提供服务的毫秒数；运行开始时旧集群已不提供服务则为空。'

  # 多个集群
  clusters: '来自操作 `clusters`：`etcd-clusters.yml` 中各集群名称的 JSON 列表，按批次排列。'
  waves: '来自操作 `clusters`：JSON 列表，每个批次一个名称列表。超过 256 个集群的批次放不进一个 matrix，会分成多个列表。'
