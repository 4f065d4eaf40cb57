# yaml-language-server: $schema=https://raw.githubusercontent.com/your-org/etcd-deploy/v1/docs/clusters.schema.json
# The cluster file for the example workflows. Put it in your repository root, or generate it with `etcd-deploy init`.
defaults:
  bin-dir: /usr/local/bin
  ca-dir: /etc/etcd/pki
  certificate-subject: CN=etcd

clusters:
  staging:
    hosts: [192.168.2.1, 192.168.2.2, 192.168.2.3]
    version: 3.6.18
    ssh-known-hosts: '@staging/known_hosts'
    ca-cert: '@staging/ca.pem'

  production:
    wave: 2 # fleet-wide runs deploy this cluster only after staging succeeds
    hosts: [192.168.1.1, 192.168.1.2, 192.168.1.3]
    version: 3.6.18
    ssh-known-hosts: '@production/known_hosts'
    ca-cert: '@production/ca.pem'
