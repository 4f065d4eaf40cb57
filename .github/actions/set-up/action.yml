name: Set up for tests on hosts
description: Node, the npm packages, and the lab's base system and releases, all from caches where possible.
inputs:
  full:
    description: Whether the lab gets all the releases that the shards deploy.
    default: 'false'
  cache:
    description: Whether to use caches. A release does not, because other workflows can write to them.
    default: 'true'
runs:
  using: composite
  steps:
    - name: Set up Node
      uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
      with:
        node-version: 26
        cache: ${{ inputs.cache == 'true' && 'npm' || '' }}
        package-manager-cache: false
    # Ansible, the reference for the inventory parsers, needs a newer Python than the runner's own.
    - name: Set up Python
      id: python
      if: inputs.full == 'true'
      uses: actions/setup-python@6d4fd22b20465ccc0f7354476588e8df7c9ca0e0 # v7.1.0
      with:
        python-version: '3.15'
    # The key names Python's version, because the cached virtual environments link to its directory.
    - name: Restore the tools and the lab
      if: inputs.cache == 'true'
      uses: actions/cache@55cc8345863c7cc4c66a329aec7e433d2d1c52a9 # v6.1.0
      with:
        path: ~/.cache/etcd-deploy
        key: >-
          lab-${{ github.job }}-${{ github.event_name == 'schedule' }}-${{ steps.python.outputs.python-version }}-${{
          hashFiles('lab/lib/base.sh', 'lab/lib/release.sh',
          '__tests__/e2e/support/lab.ts', 'src/etcd/releases/upgrade-rules.ts', 'script/lib/tools', '.github/requirements.txt') }}
    # script/lib/tools needs it for bash 4.4 and kube-apiserver. The runner has only conda.
    - name: Install micromamba
      if: inputs.full == 'true'
      shell: bash
      run: |
        binary=~/.cache/etcd-deploy/tools/micromamba prefix=$RUNNER_TEMP/micromamba
        [ ! -x "$binary" ] || exit 0
        conda create --yes --quiet --prefix "$prefix" --override-channels --channel conda-forge micromamba=2.9.0
        install -D "$prefix/bin/micromamba" "$binary"
    # Cache an archive, because actions/cache does not preserve the owners of the lab's files.
    - name: Set up the lab
      shell: bash
      env:
        WORD: ${{ inputs.full == 'true' && 'full' || '' }}
        CACHE: ${{ inputs.cache }}
      run: |
        archive=~/.cache/etcd-deploy/lab.tar lab=/var/cache/etcd-deploy-lab
        sudo mkdir -p "$lab"
        mkdir -p ~/.cache/etcd-deploy
        [ ! -f "$archive" ] || sudo tar --numeric-owner -C "$lab" -xf "$archive"
        script/setup "$WORD"
        [ "$CACHE" != true ] || [ -f "$archive" ] || sudo tar --numeric-owner -C "$lab" -cf "$archive" base mirror releases
