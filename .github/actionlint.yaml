paths:
  .github/workflows/fleet.yml:
    ignore:
      # GitHub provides these two properties, but actionlint does not know them yet.
      - 'property "workflow_(repository|sha)" is not defined in object type \{check_run_id'
