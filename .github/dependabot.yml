version: 2
updates:
  # Bundled dependencies are updated individually. Run script/build before you merge such an update.
  - package-ecosystem: npm
    directory: /
    schedule:
      interval: weekly
    cooldown:
      default-days: 7
    groups:
      development:
        # Every package that is not bundled in dist/.
        exclude-patterns:
          [
            '@actions/*',
            '@bufbuild/protobuf',
            '@scure/base',
            age-encryption,
            diff,
            fast-wrap-ansi,
            fastest-levenshtein,
            fzstd,
            ipaddr.js,
            node-forge,
            node-ssh,
            ssh2,
            tar-stream,
            xz-decompress,
            yaml,
            yauzl,
          ]
        update-types: [minor, patch]

  # The parser of diagrams in tests.
  - package-ecosystem: npm
    directory: /script/mermaid
    schedule:
      interval: weekly
    cooldown:
      default-days: 7
    groups:
      mermaid:
        patterns: ['*']

  # The runner of the GitLab examples in tests.
  - package-ecosystem: npm
    directory: /script/gitlab
    schedule:
      interval: weekly
    cooldown:
      default-days: 7

  - package-ecosystem: github-actions
    directories: [/, /.github/actions/set-up]
    schedule:
      interval: weekly
    cooldown:
      default-days: 7
    groups:
      actions:
        patterns: ['*']

  # The linters of workflows and host scripts.
  - package-ecosystem: pip
    directory: /.github
    schedule:
      interval: weekly
    cooldown:
      default-days: 7

  # The campaign's linearizability checker.
  - package-ecosystem: gomod
    directory: /campaign/linearizable
    schedule:
      interval: weekly
    cooldown:
      default-days: 7
