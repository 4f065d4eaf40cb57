name: Set up for tests on hosts
description: Node, the npm packages, and the lab's base system and releases, all from caches where possible.
inputs:
  node:
    description: Major version of Node. GitHub runs `node20` actions on Node 24.
    default: '24'
  full:
    description: Whether the lab gets all the releases that the shards deploy.
    default: 'false'
runs:
  using: composite
  steps:
    - name: Set up Node
      uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
      with:
        node-version: ${{ inputs.node }}
        cache: npm
    # Ansible, the reference for the inventory parsers, needs a newer Python than the runner's own.
    - name: Set up Python
      id: python
      if: inputs.full == 'true'
      uses: actions/setup-python@6d4fd22b20465ccc0f7354476588e8df7c9ca0e0 # v7.1.0
      with:
        python-version: '3.15'
    # The key names Python's version, because the cached virtual environments link to its directory.
    - name: Restore the tools and the lab
      uses: actions/cache@55cc8345863c7cc4c66a329aec7e433d2d1c52a9 # v6.1.0
      with:
        path: ~/.cache/etcd-deploy
        key: >-
          lab-${{ github.job }}-${{ github.event_name == 'schedule' }}-${{ steps.python.outputs.python-version }}-${{
          hashFiles('lab/lib/base.sh', 'lab/lib/release.sh',
          '__tests__/e2e/support/lab.ts', 'src/etcd/releases/upgrade-rules.ts', 'script/lib/tools', '.github/requirements.txt') }}
    # Cache an archive, because actions/cache does not preserve the owners of the lab's files.
    - name: Set up the lab
      shell: bash
      env:
        WORD: ${{ inputs.full == 'true' && 'full' || '' }}
      run: |
        archive=~/.cache/etcd-deploy/lab.tar lab=/var/cache/etcd-deploy-lab
        sudo mkdir -p "$lab"
        mkdir -p ~/.cache/etcd-deploy
        [ ! -f "$archive" ] || sudo tar --numeric-owner -C "$lab" -xf "$archive"
        script/setup "$WORD"
        [ -f "$archive" ] || sudo tar --numeric-owner -C "$lab" -cf "$archive" base mirror releases
