rules:
  unpinned-uses:
    config:
      policies:
        # The placeholder in docs/examples/, which has no commit to pin until the repository has an owner.
        your-org/etcd-deploy/*: ref-pin
        '*': hash-pin
  self-repository:
    # This audit requires `uses: $/…`, which actionlint rejects.
    ignore: [campaign.yml, ci.yml, fleet.yml, release.yml]
