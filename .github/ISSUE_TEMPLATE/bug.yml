name: Bug report
description: A run failed or behaved unexpectedly
labels: [bug]
body:
  - type: markdown
    attributes:
      value: |
        If a cluster is down, read the last message in the job's log. It reports the cluster's state and the next step.
        docs/emergency.md has the first steps, and docs/troubleshooting.md explains the messages.

        **Do not include secrets** such as private keys or passphrases. The action redacts them in its log and report,
        but check before you paste. If you replace addresses or names, replace them consistently.
  - type: textarea
    id: failure
    attributes:
      label: Error message
      description: The job's error annotation, which is also the `failure` output. If the run succeeded, describe the problem.
      render: text
    validations:
      required: true
  - type: input
    id: action
    attributes:
      label: etcd-deploy version
      description: The tag or commit after `@` in `uses:`, or the output of `etcd-deploy --version`
      placeholder: v1.3.0
    validations:
      required: true
  - type: input
    id: etcd
    attributes:
      label: etcd version
      description: The version that was running and the version that you requested
      placeholder: 3.5.30 to 3.6.18
    validations:
      required: true
  - type: input
    id: system
    attributes:
      label: Runner and hosts
      description: Hosted or self-hosted runner, or another CI system; operating system and architecture of the hosts
      placeholder: ubuntu-24.04 hosted runner, three Debian 12 amd64 hosts behind a bastion
    validations:
      required: true
  - type: textarea
    id: step
    attributes:
      label: Workflow step or CLI command
      description: Include `uses:` and `with:`, and leave secrets as `${{ secrets.NAME }}`
      render: yaml
    validations:
      required: true
  - type: textarea
    id: report
    attributes:
      label: Report or log
      description: The JSON file from the `report` output, or the log of the step
      render: json
  - type: checkboxes
    id: secrets
    attributes:
      label: Secrets
      options:
        - label: I have checked that this report contains no secrets
          required: true
