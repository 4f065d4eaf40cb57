paths:
  .github/workflows/fleet.yml:
    ignore:
      # GitHub provides these two properties, but actionlint does not know them yet.
      - 'property "workflow_(repository|sha)" is not defined in object type \{check_run_id'
  docs/examples/fleet.yml:
    ignore:
      # The user copies this file from docs/examples/. fleet.test.ts checks the call.
      - 'could not read reusable workflow file for "\./\.github/workflows/fleet-jobs\.yml"'
