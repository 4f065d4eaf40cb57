version: 2
updates:
  # What runs in people's jobs comes one by one; dist/ is built again (script/build) before such a change lands.
  - package-ecosystem: npm
    directory: /
    schedule:
      interval: weekly
    cooldown:
      default-days: 7
    groups:
      development:
        # All but the packages that dist/ holds.
        exclude-patterns:
          ['@actions/*', '@scure/base', age-encryption, fastest-levenshtein, node-forge, node-ssh, ssh2, yaml]
        update-types: [minor, patch]

  - package-ecosystem: github-actions
    directories: [/, /.github/actions/set-up]
    schedule:
      interval: weekly
    cooldown:
      default-days: 7
    groups:
      actions:
        patterns: ['*']

  # The linters of workflows and of the scripts for hosts.
  - package-ecosystem: pip
    directory: /.github
    schedule:
      interval: weekly
    cooldown:
      default-days: 7
