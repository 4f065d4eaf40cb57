rules:
  unpinned-uses:
    config:
      policies:
        # The placeholder in docs/examples/: there is no commit to name before there is an owner.
        your-org/etcd-deploy/*: ref-pin
        '*': hash-pin
  self-repository:
    # It asks for `uses: $/…`, which actionlint rejects.
    ignore: [campaign.yml, ci.yml, fleet.yml]
