name: Feature request
description: Suggest a task that etcd-deploy should support
labels: [enhancement]
body:
  - type: textarea
    id: want
    attributes:
      label: What do you want to do?
      description: Describe your use case rather than a new input, and include the number of clusters and members.
    validations:
      required: true
  - type: textarea
    id: now
    attributes:
      label: How do you do it today?
      description: Describe any manual steps or other tools that you use.
    validations:
      required: true
  - type: textarea
    id: risk
    attributes:
      label: What are the risks?
      description: Consider data, quorum and secrets. When should the operation refuse to run?
