blank_issues_enabled: false
contact_links:
  - name: Security vulnerability
    url: https://github.com/your-org/etcd-deploy/security/advisories/new
    about: Report vulnerabilities privately. SECURITY.md describes the process.
